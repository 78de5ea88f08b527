//! Speeds up playback while a request only waits for dead nodes. Every message to them, and every retried
//! hint, would otherwise take seconds on screen.

use super::play::WAITING;
use crate::app::time_travel::motion::Motion;
use crate::dynamo::note::Note;
use crate::projection::CROSS;
use crate::sim::flight::Loss;
use crate::sim::trace::{TraceKind, find};

/// The playback speed multiplier while a request sends messages to more dead nodes, after it has already run into one.
const ASKING: u64 = 4;
/// The playback speed multiplier while a request waits for a dead node to time out.
const TIMING_OUT: u64 = 3 * WAITING;
/// Playback speeds up each time a client has made this many connection attempts. A large ring can take dozens of attempts.
const FASTER_EVERY: u64 = 4;

/// What the newest request is doing to find live nodes, after it has run into a dead one.
#[derive(Clone, Copy)]
pub(super) enum Search {
    Connecting { attempts: u64 },
    Asking,
    Waiting,
}

impl Search {
    /// Returns how many times faster playback runs during this stage of a request's search for live nodes.
    pub(super) fn pace(self) -> u64 {
        match self {
            Self::Connecting { attempts } => WAITING * attempts.div_ceil(FASTER_EVERY),
            Self::Asking => ASKING,
            Self::Waiting => TIMING_OUT,
        }
    }
}

impl Motion<'_> {
    /// Returns how the newest request is searching for live nodes. Returns `None` if there's something else to watch,
    /// and in lessons, which set their own pace.
    pub(super) fn search(&self) -> Option<Search> {
        if self.mode.is_lesson() || self.mode.is_first_minute() {
            return None;
        }
        let world = self.document.world();
        let op = *world.clients().iter().flat_map(|client| client.pending.keys()).max()?;
        let mut is_asking = false;
        for flight in world.flights().filter(|flight| self.shows(flight)) {
            if world.loss_ahead(flight) != Some(Loss::Down) {
                return None;
            }
            is_asking |= flight.envelope.message.op().is_some();
        }
        let trace = self.document.history().trace();
        for event in trace.iter().rev().take_while(|event| event.at + CROSS > self.document.time())
        {
            match &event.kind {
                TraceKind::Lost(flight, Loss::Down) => {
                    is_asking |= flight.envelope.message.op().is_some()
                }
                TraceKind::Lost(..) => return None,
                _ => {}
            }
        }
        let mut cache = self.cache.borrow_mut();
        let events = &cache.index(self.document.history()).operations.get(&op)?.events;
        let mut attempts = 0;
        let mut search = None;
        for event in events.iter().filter_map(|event| find(trace, *event)) {
            match event.kind {
                TraceKind::Connects(_) => {
                    attempts += 1;
                    search = Some(Search::Connecting { attempts });
                }
                TraceKind::NoConnection(_) | TraceKind::Noted(_, Note::Silent { .. }) => {
                    search = Some(Search::Waiting)
                }
                _ => {}
            }
        }
        if is_asking && search.is_some() { Some(Search::Asking) } else { search }
    }

    pub(super) fn is_connecting(&self) -> bool {
        matches!(self.search(), Some(Search::Connecting { .. }))
    }
}
