//! Converts commands to script steps.

use super::name_of;
use crate::dynamo::clock::VectorClock;
use crate::dynamo::ids::{Endpoint, NodeId};
use crate::dynamo::intent::Condition;
use crate::dynamo::value::Value;
use crate::scenario::DriftRate;
use crate::scenario::duration::SignedDuration;
use crate::scenario::format::{
    self, Action, AllMessages, AmongCount, AntiEntropy, Belief, Clock, Cluster, Delay, Deliver,
    Drift, Drop, Finish, Follow, Get, Handoff, Heal, HeldMessages, Link, Merge, MergeWord,
    OfMessage, OfOperation, OneWay, Partition, Promote, Put, ReadCount, Replace, Restore, Skew,
    Switch, Wipe, WriteCount,
};
use crate::sim::command::{ClientOp, Command, Invocation, MergeRule, Seed, WriteContext};
use crate::sim::faults::{LinkConditions, LinkEffect, LinkRule};
use crate::sim::flight::{FlightId, Handling};
use crate::sim::names::Names;
use crate::sim::traffic::Traffic;
use crate::time::SimDuration;
use std::rc::Rc;

/// Converts a command to a script action. `has_clocks` says whether the cluster uses vector clocks at that time. If so, a
/// `seed` action (initial data) always spells out its clock, even an empty one.
pub(crate) fn action_under(names: &Names, command: &Command, has_clocks: bool) -> Action {
    let mut action = action(names, command);
    if let (Action::Seed(seed), true) = (&mut action, has_clocks) {
        // A seed without this field would get the default clock, and not an empty one.
        seed.clock.get_or_insert_default();
    }
    action
}

fn action(names: &Names, command: &Command) -> Action {
    let write = Writer(names);
    match command {
        Command::Invoke(invocation) => write.invoke(invocation),
        Command::Seed(seed) => Action::Seed(Box::new(write.seed(seed))),
        Command::Fill(count) => Action::Fill(u32::from(*count)),
        Command::Traffic(traffic) => {
            Action::Traffic(traffic.map_or(format::Shop::Switch(false), shop))
        }
        Command::Capacity(node, jobs) => Action::Capacity(write.capacity(*node, *jobs)),
        Command::Crash(nodes) => Action::Crash(write.nodes(nodes)),
        Command::Kill(nodes) => Action::Kill(write.nodes(nodes)),
        Command::Restart(nodes) => Action::Restart(write.nodes(nodes)),
        Command::Pause(nodes) => Action::Pause(write.nodes(nodes)),
        Command::Resume(nodes) => Action::Resume(write.nodes(nodes)),
        Command::Wipe(nodes, key) => {
            let key = key.as_ref().map(ToString::to_string);
            Action::Wipe(Wipe { nodes: Some(write.nodes(nodes)), key })
        }
        Command::Restore(disks) => Action::Restore(Restore {
            nodes: write.nodes(&disks.nodes()),
            as_of: SimDuration::from_us(disks.as_of.as_us()),
            key: disks.key.as_ref().map(ToString::to_string),
        }),
        Command::Partition(groups) => {
            let groups = groups.iter().map(|group| write.endpoints(group)).collect();
            Action::Partition(Partition::Groups(groups))
        }
        Command::Cut(from, to) => Action::Partition(Partition::OneWay(OneWay {
            from: write.endpoints(from),
            to: write.endpoints(to),
        })),
        Command::Wait(length) => Action::Wait(*length),
        Command::Heal => Action::Heal(Heal::All(Switch::On(true))),
        Command::HealEnds(ends) => Action::Heal(Heal::Ends(write.endpoints(ends))),
        Command::Lag(node, by) => Action::Lag(write.lag(*node, *by)),
        Command::Link(rule) => Action::Link(Box::new(write.link(rule))),
        Command::ClearLink(from, to) => {
            let (from, to) = (write.endpoint(*from), write.endpoint(*to));
            Action::Link(Box::new(Link { from, to, clear: Some(true), ..Link::default() }))
        }
        Command::HoldAll => Action::Hold(HeldMessages::All(AllMessages::All)),
        Command::ReleaseAll => Action::Release(HeldMessages::All(AllMessages::All)),
        Command::Network(network) => Action::Network(Box::new(super::network::network(network))),
        Command::Suspect(node, peer) => Action::Suspect(write.belief(*node, *peer)),
        Command::Trust(node, peer) => Action::Trust(write.belief(*node, *peer)),
        Command::Skew(of, us) => Action::Skew(write.skew(*of, *us)),
        Command::Drift(of, us_per_day) => Action::Drift(write.drift(*of, *us_per_day)),
        Command::Join(names) => Action::Join(texts(names)),
        Command::Leave(nodes) => Action::Leave(write.nodes(nodes)),
        Command::Replace(node, name) => {
            Action::Replace(Replace { node: write.node(*node), by: Some(name.to_string()) })
        }
        Command::Set(policy) => Action::Set(Box::new(Cluster::rules_of(policy))),
        Command::Deliver(flight) => {
            Action::Deliver(Deliver { message: Some(flight.0), ..Deliver::default() })
        }
        Command::Drop(flight) => Action::Drop(Drop { message: Some(flight.0), ..Drop::default() }),
        Command::Handle(flight, handling) => handled(*flight, *handling),
        Command::HandOff(from, to) => Action::Handoff(write.handoff(*from, *to)),
        Command::Promote(node, fence) => Action::Promote(write.promotion(*node, *fence)),
        Command::Follow(node, leader) => {
            Action::Follow(Follow { node: write.node(*node), leader: write.node(*leader) })
        }
        Command::AntiEntropy(from, to) => Action::AntiEntropy(write.comparison(*from, *to)),
        Command::Cleanup(nodes) => Action::Cleanup(write.nodes(nodes)),
        Command::Compact(nodes) => Action::Compact(write.nodes(nodes)),
        Command::TimeOut(op) => Action::Timeout(OfOperation { op: name_of(*op) }),
        Command::Finish(op) => Action::Finish(Finish { op: name_of(*op), ..Finish::default() }),
    }
}

fn handled(flight: FlightId, handling: Handling) -> Action {
    let message = flight.0;
    match handling {
        Handling::Hold => Action::Hold(HeldMessages::One(OfMessage { message })),
        Handling::Release => Action::Release(HeldMessages::One(OfMessage { message })),
        Handling::Duplicate => Action::Duplicate(OfMessage { message }),
        Handling::Delay(until) => {
            Action::Delay(Delay { message, until: SimDuration::from_us(until.as_us()) })
        }
    }
}

/// Converts ids back to names.
#[derive(Clone, Copy)]
struct Writer<'a>(&'a Names);

impl Writer<'_> {
    fn node(self, node: NodeId) -> String {
        self.0.node(node).to_string()
    }

    fn nodes(self, nodes: &[NodeId]) -> Vec<String> {
        nodes.iter().map(|node| self.node(*node)).collect()
    }

    fn lag(self, node: NodeId, by: Option<SimDuration>) -> format::Lag {
        format::Lag { node: self.node(node), by: format::Nullable(by) }
    }

    fn handoff(self, from: NodeId, to: NodeId) -> Handoff {
        Handoff { from: self.node(from), to: self.node(to) }
    }

    fn capacity(self, node: NodeId, per_second: Option<u32>) -> format::NodeCapacity {
        format::NodeCapacity { node: self.node(node), per_second: per_second.into() }
    }

    fn promotion(self, node: NodeId, fence: bool) -> Promote {
        Promote { node: self.node(node), fence: Some(fence) }
    }

    fn comparison(self, from: NodeId, to: NodeId) -> AntiEntropy {
        AntiEntropy { between: self.nodes(&[from, to]) }
    }

    fn endpoint(self, endpoint: Endpoint) -> String {
        self.0.endpoint(endpoint).to_string()
    }

    fn endpoints(self, endpoints: &[Endpoint]) -> Vec<String> {
        endpoints.iter().map(|endpoint| self.endpoint(*endpoint)).collect()
    }

    fn clock(self, clock: &VectorClock) -> Clock {
        let entries = self.0.clock(clock).into_iter();
        entries.map(|(name, counter)| (name.to_string(), counter)).collect()
    }

    fn skew(&self, of: Endpoint, us: i64) -> Skew {
        let name = Some(self.endpoint(of));
        let (node, client) = match of {
            Endpoint::Node(_) => (name, None),
            Endpoint::Client(_) => (None, name),
        };
        Skew { node, client, offset: SignedDuration { us } }
    }

    fn drift(&self, of: Endpoint, us_per_day: i64) -> Drift {
        let Skew { node, client, .. } = self.skew(of, 0);
        Drift { node, client, rate: DriftRate { us_per_day } }
    }

    fn belief(self, node: NodeId, peer: NodeId) -> Belief {
        Belief { node: self.node(node), peer: self.node(peer) }
    }

    fn link(self, rule: &LinkRule) -> Link {
        let kind = rule.kind.map(|kind| kind.name().to_owned());
        let (from, to) = (self.endpoint(rule.from), self.endpoint(rule.to));
        let link = Link { from, to, kind, ..Link::default() };
        match &rule.effect {
            LinkEffect::Delay(delay) => Link { delay: Some(*delay), ..link },
            LinkEffect::Drop => Link { drop: Some(true), ..link },
            LinkEffect::Hold => Link { hold: Some(true), ..link },
            LinkEffect::Usual => Link { clear: Some(true), ..link },
            LinkEffect::Travel(LinkConditions { latency, loss, duplicate }) => Link {
                latency: latency.as_ref().map(super::network::latency),
                loss: *loss,
                duplicate: *duplicate,
                ..link
            },
        }
    }

    fn seed(self, seed: &Seed) -> format::Seed {
        format::Seed {
            key: Some(seed.key.to_string()),
            value: format::Value::of(&seed.value),
            on: seed.on.as_ref().map(|nodes| self.nodes(nodes)),
            clock: (!seed.clock.is_empty()).then(|| self.clock(&seed.clock)),
            timestamp: (seed.timestamp_us != Seed::OLDEST_US).then_some(seed.timestamp_us),
        }
    }

    fn invoke(self, invocation: &Invocation) -> Action {
        let Invocation { client, key, via, fails_over, operation, needed } = invocation;
        let fail_over = (*fails_over && via.is_some()).then_some(true);
        let client = Some(self.endpoint(Endpoint::Client(*client)));
        let (key, via) = (Some(key.to_string()), via.map(|via| self.node(via)));
        match operation {
            ClientOp::Get { contact, cells, is_serial } => Action::Get(Box::new(Get {
                id: None,
                client,
                key,
                via,
                fail_over,
                r: needed.answers.map(ReadCount::of),
                pr: needed.primaries.map(AmongCount::of),
                contact: contact.as_ref().map(|nodes| self.nodes(nodes)),
                cells: cells.as_ref().map(|cells| texts(cells)),
                serial: if *is_serial { Some(true) } else { None },
            })),
            ClientOp::Put { value, context, timestamp_us, ttl, condition } => {
                let put = Box::new(Put {
                    id: None,
                    client,
                    key,
                    value: format::Value::of(value),
                    via,
                    fail_over,
                    context: match context {
                        WriteContext::Last => None,
                        WriteContext::Given(known) if known.is_empty() => {
                            Some(format::Context::Word("none".to_owned()))
                        }
                        WriteContext::Given(known) => {
                            Some(format::Context::Clock(self.clock(known)))
                        }
                    },
                    w: needed.answers.map(WriteCount::of),
                    pw: needed.primaries.map(AmongCount::of),
                    dw: needed.stored.map(AmongCount::of),
                    timestamp: *timestamp_us,
                    ttl: *ttl,
                    condition: condition.as_ref().map(condition_of),
                });
                if *value == Value::Tombstone { Action::Delete(put) } else { Action::Put(put) }
            }
            ClientOp::Update(update) => {
                super::action(update, [client, key, via], fail_over, *needed)
            }
            ClientOp::Merge(rule) => {
                let (rule, value) = match rule {
                    MergeRule::Union => (MergeWord::Union, None),
                    MergeRule::Keep(value) => (MergeWord::Keep, format::Value::of(value)),
                };
                Action::Merge(Box::new(Merge {
                    id: None,
                    client,
                    key,
                    via,
                    fail_over,
                    rule: Some(rule),
                    value,
                    w: needed.answers.map(WriteCount::of),
                    pw: needed.primaries.map(AmongCount::of),
                    dw: needed.stored.map(AmongCount::of),
                }))
            }
        }
    }
}

fn condition_of(condition: &Condition) -> format::Condition {
    let equals = condition.expected().and_then(format::Value::of);
    format::Condition { absent: if equals.is_none() { Some(true) } else { None }, equals }
}

fn texts(names: &[Rc<str>]) -> Vec<String> {
    names.iter().map(ToString::to_string).collect()
}

fn shop(traffic: Traffic) -> format::Shop {
    format::Shop::Open(format::Traffic {
        visits_per_second: Some(traffic.visits_per_second.into()),
        keys: Some(traffic.keys.into()),
        pause: Some(traffic.pause).filter(|pause| *pause > SimDuration::ZERO),
        hot_percent: (traffic.hot_percent > 0).then_some(format::Percent(traffic.hot_percent)),
    })
}
