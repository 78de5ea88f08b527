//! Client panels. Each one shows the key entered for that client.

use super::clocks::{clock, order};
use super::nodes::activity;
use super::panels::siblings;
use super::stale::stale_read;
use super::trace_index::TraceIndex;
use super::view::Selection;
use super::voters::next_voters;
use crate::depiction::Order;
use crate::depiction::conditions::{ConditionPanel, VotersSwitch, next_condition, seat_number};
use crate::depiction::{ClientPanel, KeyForm, Replaces};
use crate::dynamo::crdt::DataType;
use crate::dynamo::ids::{Endpoint, KeyId};
use crate::dynamo::message::Outcome;
use crate::dynamo::policy::{KnobValue, Replacing, SerialConsistency};
use crate::sim::client::Client;
use crate::sim::world::World;
use crate::text::{log, page};
use std::rc::Rc;

pub fn clients(index: &TraceIndex, world: &World, selection: &Selection) -> Vec<Rc<ClientPanel>> {
    let card = |client: &Rc<Client>| Rc::new(card(index, world, selection, client));
    world.clients().iter().map(card).collect()
}

fn card(index: &TraceIndex, world: &World, selection: &Selection, client: &Client) -> ClientPanel {
    let names = world.names();
    let own_key = selection.client_keys.get(usize::from(client.id.0));
    let name = own_key.unwrap_or(&selection.key);
    let key = world.names().key_or_unused(name);
    let held = client.held.get(&key.id);
    let ended = client.ended.filter(|ended| ended.key == key.id && client.pending.is_empty());
    let has_forgotten = selection.blind_clients.contains(&client.id.0);
    let has_context = !has_forgotten && !world.cluster().policy.has_leaders();
    let context = if has_context { clock(names, &client.context(key.id)) } else { Vec::new() };
    ClientPanel {
        id: client.id.0,
        name: Rc::clone(names.client(client.id)),
        activity: activity(index, client),
        key: Rc::clone(name),
        siblings: held.map_or_else(Vec::new, |held| siblings(index, world, key, held)),
        can_merge: client.key_to_merge() == Some(key.id),
        has_read: held.is_some(),
        replaces: replaces(world, client, key.id, context.is_empty()),
        context,
        offset_us: client.clock().rounded_offset_us(world.now()),
        form: key_form(index, world, client.id.0, name),
        asks_directly: world.cluster().policy.client_coordinates(false),
        clock_decides: world.cluster().policy.replacing() == Replacing::Older,
        stale: ended.and_then(|ended| stale_read(index, world, ended.op)),
        condition: world.cluster().policy.checks_conditions().then(|| ConditionPanel {
            title: seat_number(name).map_or(page::conditions::SWITCH, |_| page::seat::SWITCH),
            meaning: page::conditions::switch_meaning(
                name,
                &next_condition(name, held.map(Rc::as_ref)),
            ),
            has_failed: ended.is_some_and(|ended| ended.outcome == Outcome::Refused),
            has_serial_reads: world.cluster().policy.runs_paxos(),
            voters: next_voters(world, Endpoint::Client(client.id)).map(|meaning| {
                let is_local =
                    world.cluster().policy.serial_consistency == SerialConsistency::LocalSerial;
                let other = if is_local {
                    SerialConsistency::Serial
                } else {
                    SerialConsistency::LocalSerial
                };
                VotersSwitch { meaning, is_local, other: KnobValue::Word(other.into()) }
            }),
        }),
    }
}

/// Determines what the client's next put would overwrite. `is_blind` is true if the put will carry no context, even if the
/// client has read the key.
fn replaces(world: &World, client: &Client, key: KeyId, is_blind: bool) -> Replaces {
    let seen = || {
        let siblings = client.covered(key);
        siblings.map(|version| Rc::from(log::value(&version.value))).collect::<Vec<Rc<str>>>()
    };
    match (world.cluster().policy.replacing(), client.held.get(&key)) {
        (Replacing::Older, _) => Replaces::Older,
        (Replacing::Anything, _) => Replaces::Anything,
        _ if order(world) == Order::VersionClocks => Replaces::LowerClocks,
        (_, Some(held)) if held.siblings.is_empty() => Replaces::NothingThere,
        _ if is_blind => Replaces::Nothing,
        (Replacing::Seen, _) => Replaces::Seen(seen()),
        (Replacing::SeenIfNothingElse, _) => Replaces::SeenIfNothingElse(seen()),
    }
}

pub(super) fn key_form(index: &TraceIndex, world: &World, client: u16, key: &str) -> KeyForm {
    let (key, policy) = (world.names().key_or_unused(key).id, &world.cluster().policy);
    let held = world.clients().get(usize::from(client)).and_then(|client| client.held.get(&key));
    let state = held.and_then(|held| held.crdt.as_ref());
    let all = [DataType::Plain, DataType::Set, DataType::Counter];
    KeyForm {
        offered: all.into_iter().filter(|it| policy.offers_type(*it)).collect(),
        written: Some(index.ledger.data_type(key, world.trace_length()))
            .filter(|it| *it != DataType::Plain),
        items: state
            .and_then(|it| it.set())
            .into_iter()
            .flat_map(|set| set.items().cloned())
            .collect(),
        total: state.and_then(|it| Some(it.counter()?.total())),
    }
}
