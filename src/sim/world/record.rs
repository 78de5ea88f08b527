//! Numbers events and writes them to the trace. The shop and a wait see each one first.

use super::World;
use crate::sim::trace::{Trace, TraceEvent, TraceKind};
use crate::sim::traffic::Shop;

impl World {
    #[inline]
    pub(super) fn record(&mut self, cause: Option<u32>, kind: TraceKind, trace: &mut Trace) -> u32 {
        let (number, at) = (self.next_event, self.now);
        self.next_event += 1;
        if let Some(wait) = &mut self.wait {
            wait.observe(&kind, at);
        }
        match &mut self.shop {
            Some(shop) => {
                record_with_shop(shop, TraceEvent { number, at, cause, kind, reason: None }, trace)
            }
            None => trace.push(TraceEvent { number, at, cause, kind, reason: None }),
        }
        number
    }
}

/// Lets the shop observe an event, and then adds the event to the trace, either as shop traffic or as a normal event. This
/// function isn't inlined, so that runs without traffic can write each event straight into the trace.
#[inline(never)]
fn record_with_shop(shop: &mut Shop, event: TraceEvent, trace: &mut Trace) {
    match shop.observe(&event) {
        true => trace.push_traffic(event),
        false => trace.push(event),
    }
}
