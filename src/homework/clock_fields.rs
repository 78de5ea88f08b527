//! Chooses the input fields for a vector clock answer.

use crate::checked::narrow;
use crate::depiction::ClockEntry;
use crate::dynamo::clock::Actor;
use crate::dynamo::ids::{ClientId, NodeId};
use crate::lesson::{Answer, Prediction};
use crate::projection::clock_entry;
use crate::scenario::format::Clock;
use crate::sim::world::World;
use crate::sort::Gather;
use std::collections::BTreeSet;
use std::rc::Rc;

/// Returns the input fields for answering with a vector clock, one per member. A possible answer may need another kind of
/// actor, such as a client. Then all actors of that kind get a field, because a single extra field would give the answer
/// away.
pub(crate) fn clock_fields(prediction: &Prediction, set: &Clock, world: &World) -> Vec<ClockEntry> {
    let names = world.names();
    let needed = needed(prediction);
    let is_needed = |actor: &Actor| needed.contains(&*names.actor(*actor));
    let members = &world.cluster().view.members;
    let mut actors: Vec<Actor> = members.iter().map(|node| Actor::Node(*node, 0)).collect();
    for kind in others(&needed, world) {
        if kind.iter().any(is_needed) {
            actors.extend(kind);
        }
    }
    let counter = |name: &str| set.get(name).copied().unwrap_or_default();
    // An answer names its actors as the lesson's file does.
    let field = |actor| {
        let name = names.actor(actor);
        let entry = clock_entry(names, actor, counter(&name));
        ClockEntry { actor: name, ..entry }
    };
    let mut fields: Vec<ClockEntry> = actors.into_iter().map(field).collect();
    // Actors that only appear after the question have no ID yet.
    for name in needed {
        if fields.iter().all(|field| *field.actor != *name) {
            fields.push(ClockEntry { actor: name.into(), color: None, counter: counter(name) });
        }
    }
    fields
}

/// Returns the actors named in any of the question's choices.
fn needed(prediction: &Prediction) -> BTreeSet<&str> {
    let clocks = prediction.choices.iter().filter_map(|choice| match &choice.answer {
        Answer::Clock(clock) => Some(clock),
        _ => None,
    });
    clocks.flat_map(|clock| clock.keys().map(String::as_str)).collect()
}

/// Returns the actors other than the current members, grouped by kind: former members, clients, actors named in the file,
/// and members in later epochs.
fn others(needed: &BTreeSet<&str>, world: &World) -> Vec<Vec<Actor>> {
    let (names, members) = (world.names(), &world.cluster().view.members);
    let numbers = |names: &[Rc<str>]| 0..narrow::<u16>(names.len());
    let former = numbers(&names.nodes).map(NodeId).filter(|node| !members.contains(node));
    let mut kinds = vec![
        former.map(|node| Actor::Node(node, 0)).collect(),
        numbers(&names.clients).map(|client| Actor::Client(ClientId(client))).collect(),
        numbers(&names.actors).map(Actor::Named).collect(),
    ];
    // "A#2" is A's second epoch, with index 1.
    let epochs = needed.iter().filter_map(|name| name.rsplit_once('#')?.1.parse::<u16>().ok());
    let epochs: BTreeSet<u16> = epochs.filter_map(|epoch| epoch.checked_sub(1)).gather();
    let anew = |epoch: u16| members.iter().map(|node| Actor::Node(*node, epoch)).collect();
    kinds.extend(epochs.into_iter().map(anew));
    kinds
}
