//! Formats a message's payload for the labels on the message and its arrow.

use super::live_versions::{LiveVersions, Source};
use super::messages::label;
use super::pieces::cart::CART_LINES_MAX;
use super::pieces::listing::clarified;
use super::trace_index::TraceIndex;
use crate::depiction::{FlightLabel, HeldValue, RequestKind, RequestOutcome};
use crate::dynamo::message::{Envelope, ExchangeStep, Message, RequestBody};
use crate::sim::world::World;
use crate::text::page::{self, carts};
use std::rc::Rc;

/// A message with more siblings than this shows how many it carries, instead of their values.
const SIBLINGS_MAX: usize = 3;

/// Returns the values to show on a message. Returns none for a put's acknowledgment or a client's delete request.
pub fn carried(
    index: &TraceIndex,
    world: &World,
    live: &LiveVersions,
    (message, label): (&Message, &FlightLabel),
) -> Vec<HeldValue> {
    let is_read = *label == FlightLabel::ClientReply(RequestKind::Get, RequestOutcome::Ok);
    let (key, record) = match message.without_relay() {
        Message::Request(request) => {
            return match &request.ask {
                RequestBody::Put { value, .. } if !value.is_tombstone() => vec![live.bare(value)],
                _ => Vec::new(),
            };
        }
        Message::ReplicaPut { key, record, .. } => (key, Some(record)),
        Message::ReplicaGetDone { key, record, .. }
        | Message::Compare {
            step: ExchangeStep::Copy(key, record) | ExchangeStep::CopyDone(key, record),
            ..
        } => (key, record.as_ref()),
        Message::Paxos(message) => (&message.key, message.record()),
        Message::Reply(reply) if is_read => (&reply.key, reply.record.as_ref()),
        _ => return Vec::new(),
    };
    let few = record.filter(|record| record.siblings.len() <= SIBLINGS_MAX);
    let source = Source { index, world, key: key.id };
    few.map(|record| live.values(source, record)).unwrap_or_default()
}

/// Returns the name of the key that a transfer or repair carries, if it isn't the `shown` key and the run has many keys.
/// Without that name, the values would look like versions of the shown key.
pub(super) fn other_key<'a>(
    world: &'a World,
    message: &Message,
    shown: &str,
) -> Option<&'a Rc<str>> {
    let names = world.names();
    let key = message.key().filter(|_| message.op().is_none() && names.has_many_keys())?;
    (names.find_key(shown) != Some(key)).then(|| names.key(key.id))
}

/// Lists the values in full.
pub fn whole(values: &[HeldValue]) -> String {
    values.iter().map(page::held).collect::<Vec<_>>().join(carts::BETWEEN_SIBLINGS)
}

/// Returns alternative labels for the values that a message carries, longest first. Empty if there are no values.
pub fn texts(label: &FlightLabel, values: &[HeldValue]) -> Vec<String> {
    let mut bodies = match values {
        [] => return Vec::new(),
        [only] => only.clock.iter().map(|clock| carts::with_clock(&whole(values), clock)).collect(),
        _ => Vec::new(),
    };
    bodies.push(whole(values));
    bodies.push(values.iter().map(gist).collect::<Vec<_>>().join(carts::BETWEEN_SIBLINGS));
    bodies.dedup();
    let prefixes = carts::cargo_prefixes(label);
    let prefixed =
        |body: &String| prefixes.iter().map(|prefix| format!("{prefix}{body}")).collect::<Vec<_>>();
    bodies.iter().flat_map(prefixed).collect()
}

/// Returns alternative labels for a message's arrow on the timeline, longest first. The last is the message's plain label.
pub(crate) fn arrow_texts(index: &TraceIndex, world: &World, envelope: &Envelope) -> Vec<String> {
    let label = label(index, world.names(), envelope);
    let values = carried(index, world, &LiveVersions::default(), (&envelope.message, &label));
    let mut texts = texts(&label, &values);
    texts.push(page::flight(&label).into_owned());
    texts
}

/// Returns the shortest text that still distinguishes a version from its siblings. A cart with few items isn't shortened.
fn gist(value: &HeldValue) -> String {
    match value.telling_items() {
        items if items.len() > CART_LINES_MAX => {
            let counted = carts::counted_items(items, 1);
            let fits = |text: &str| text.chars().count() <= counted.chars().count();
            clarified(value, std::slice::from_ref(&counted), &fits).unwrap_or(counted)
        }
        _ if value.difference.is_empty() => page::held(value).into_owned(),
        items => items.join(", "),
    }
}
