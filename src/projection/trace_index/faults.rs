//! Logs injected faults and operator commands.

use super::pins::Subject;
use super::{EventContext, Outage, TraceIndex};
use crate::depiction::{Importance, LandmarkKind, NodeState};
use crate::dynamo::ids::{Endpoint, NodeId, OpId};
use crate::dynamo::note::Reason;
use crate::dynamo::policy::{Knob, Policy};
use crate::sim::command::{Command, Seed};
use crate::sim::faults::{self, LinkEffect, LinkRule};
use crate::sim::fill;
use crate::sim::trace::TraceKind;
use crate::text::log;
use crate::text::terms::Terms;
use std::rc::Rc;

/// Returns the log line and landmark kind for a new link rule.
fn link_ruled(
    context: &EventContext<'_>,
    rule: &LinkRule,
    terms: &Terms,
) -> (String, Option<LandmarkKind>) {
    let (from, to) = (context.names.endpoint(rule.from), context.names.endpoint(rule.to));
    let kind = match rule.effect {
        LinkEffect::Hold => None,
        LinkEffect::Usual => Some(LandmarkKind::Healed),
        LinkEffect::Delay(_) | LinkEffect::Drop | LinkEffect::Travel(_) => {
            Some(LandmarkKind::Fault)
        }
    };
    (log::link_ruled(from, to, rule, terms), kind)
}

/// Returns the log line for a kill or a crash. The line also says if a request's message was lost because its sender went
/// down.
fn went_down(context: &EventContext<'_>, nodes: &[NodeId]) -> String {
    let mut effects = context.rest.iter().skip(1).take_while(|event| {
        event.at == context.at && !matches!(event.kind, TraceKind::Commanded(_))
    });
    let was_sending = effects.any(|event| match (&event.kind, event.reason.as_deref()) {
        (TraceKind::Lost(flight, _), Some(Reason::Down(node))) => {
            flight.envelope.to != Endpoint::Node(*node) && flight.envelope.message.op().is_some()
        }
        _ => false,
    });
    let names = context.nodes(nodes);
    if was_sending { log::crashed_while_sending(&names) } else { log::crashed(&names) }
}

fn fault(text: String) -> (String, Option<LandmarkKind>) {
    (text, Some(LandmarkKind::Fault))
}

fn healed(text: String) -> (String, Option<LandmarkKind>) {
    (text, Some(LandmarkKind::Healed))
}

impl TraceIndex {
    pub(super) fn on_command(&mut self, context: &EventContext<'_>, command: &Command) {
        // After a partial heal, the next partition's log line doesn't mention any remaining cuts.
        self.is_cut &= !matches!(command, Command::Heal | Command::HealEnds(_));
        let (text, kind) = match command {
            // Logged by the `Invoked` event.
            Command::Invoke(_) => return,
            Command::Seed(seed) => {
                self.on_seed(context, seed);
                if fill::is_own_cart(command) {
                    self.own_carts += 1;
                    return;
                }
                let holders = seed.on.as_ref().map(|it| log::list(&context.nodes(it)));
                (log::seeded(&seed.key, &log::value(&seed.value), holders.as_deref()), None)
            }
            Command::Fill(count) => return self.on_fill(context, *count),
            Command::Wait(length) => (log::wait_begins(*length), None),
            Command::Traffic(traffic) => (log::traffic_set(*traffic), None),
            Command::Capacity(node, jobs) => {
                let text = log::own_capacity_set(context.node(*node), *jobs);
                if jobs.is_some() { fault(text) } else { healed(text) }
            }
            Command::Set(policy) => return self.on_policy(context, policy),
            Command::Join(_) | Command::Leave(_) | Command::Replace(..) => {
                return self.on_change(context, command);
            }
            Command::Crash(nodes) | Command::Kill(nodes) => {
                nodes.iter().for_each(|node| self.begin_outage(context, *node, NodeState::Down));
                fault(went_down(context, nodes))
            }
            Command::Pause(nodes) => {
                nodes.iter().for_each(|node| self.begin_outage(context, *node, NodeState::Paused));
                fault(log::paused(&context.nodes(nodes)))
            }
            Command::Restart(nodes)
                if nodes.iter().all(|node| self.open_outage(*node).is_none()) =>
            {
                (log::was_up_already(&context.nodes(nodes)), None)
            }
            Command::Restart(nodes) => {
                nodes.iter().for_each(|node| self.end_outage(context, *node, NodeState::Down));
                healed(log::restarted(&context.nodes(nodes)))
            }
            Command::Resume(nodes) => {
                nodes.iter().for_each(|node| self.end_outage(context, *node, NodeState::Paused));
                healed(log::resumed(&context.nodes(nodes)))
            }
            Command::Wipe(..) | Command::Restore(_) => fault(disk(context, command)),
            Command::Skew(of, offset) => fault(log::skewed(context.names.endpoint(*of), *offset)),
            Command::Drift(of, rate) => fault(log::drifts(context.names.endpoint(*of), *rate)),
            _ => match self
                .network_change(context, command)
                .or_else(|| self.manual_action(context, command))
            {
                Some(told) => told,
                None => return,
            },
        };
        match kind {
            Some(kind) => self.push_landmark(context, Importance::Outcome, kind, text),
            None => self.push_line(context, Importance::Step, text),
        }
        subject(command).into_iter().for_each(|subject| self.set_subject(subject));
    }

    /// Returns the log line and landmark kind for a command that changes the network, or `None` for any other command.
    fn network_change(
        &mut self,
        context: &EventContext<'_>,
        command: &Command,
    ) -> Option<(String, Option<LandmarkKind>)> {
        Some(match command {
            Command::Partition(groups) => {
                let bridges: Vec<Endpoint> = faults::bridges(groups).into_iter().collect();
                let groups: Vec<String> =
                    groups.iter().map(|group| log::list(&context.ends(group))).collect();
                let is_further = std::mem::replace(&mut self.is_cut, true);
                fault(log::partitioned(&groups, &context.ends(&bridges), is_further))
            }
            Command::Cut(from, to) => {
                self.is_cut = true;
                fault(log::cut(&context.ends(from), &context.ends(to)))
            }
            Command::Heal => healed(log::healed().to_owned()),
            Command::HealEnds(ends) => healed(log::reunited(&context.ends(ends))),
            Command::Network(network) => fault(log::network_changed(network)),
            Command::Link(rule) => link_ruled(context, rule, Terms::of_policy(&self.policy)),
            Command::ClearLink(from, to) => {
                let (from, to) = (context.names.endpoint(*from), context.names.endpoint(*to));
                healed(log::link_cleared(from, to))
            }
            Command::Lag(node, Some(by)) => fault(log::lags(context.node(*node), *by)),
            Command::Lag(node, None) => healed(log::catches_up(context.node(*node))),
            Command::HoldAll => fault(log::holds_all().to_owned()),
            Command::ReleaseAll => healed(log::releases_all().to_owned()),
            _ => return None,
        })
    }

    /// Returns the log line and the kind of timeline marker for a manual command, such as delivering a message by hand.
    /// Returns `None` if another event logs the command.
    fn manual_action(
        &mut self,
        context: &EventContext<'_>,
        command: &Command,
    ) -> Option<(String, Option<LandmarkKind>)> {
        Some(match command {
            Command::Suspect(..) | Command::Trust(..) => (told(context, command), None),
            Command::Deliver(_) => match context.rest.get(1).map(|next| &next.kind) {
                Some(TraceKind::Delivered(flight)) => {
                    let message =
                        log::the_message(context.names, Terms::of_policy(&self.policy), flight);
                    (log::delivered_by_hand(&message), None)
                }
                _ => return None,
            },
            // Logged by the resulting message event.
            Command::Drop(_) | Command::Handle(..) => return None,
            Command::TimeOut(op) | Command::Finish(op) => match self.request_text(context, *op) {
                Some(request) => (log::timed_out(&request), None),
                None => return None,
            },
            Command::HandOff(from, to) => {
                let say =
                    if self.policy.has_leaders() { log::told_to_send_log } else { log::handed_off };
                (say(context.node(*from), context.node(*to)), None)
            }
            Command::Promote(node, _) | Command::Follow(node, _)
                if self.open_outage(*node).is_some() =>
            {
                (log::cannot_be_told(context.node(*node)), None)
            }
            Command::Promote(..) | Command::Follow(..) => {
                (leading(context, command), Some(LandmarkKind::Fault))
            }
            Command::AntiEntropy(from, to) => {
                (log::told_to_compare(context.node(*from), context.node(*to)), None)
            }
            Command::Cleanup(nodes) => (log::cleans_up(&context.nodes(nodes)), None),
            Command::Compact(nodes) => (log::compacted(&context.nodes(nodes)), None),
            // Handled in `on_command`.
            Command::Invoke(_)
            | Command::Seed(_)
            | Command::Fill(_)
            | Command::Wait(_)
            | Command::Traffic(_)
            | Command::Capacity(..)
            | Command::Set(_)
            | Command::Join(_)
            | Command::Leave(_)
            | Command::Replace(..)
            | Command::Crash(_)
            | Command::Kill(_)
            | Command::Pause(_)
            | Command::Restart(_)
            | Command::Resume(_)
            | Command::Wipe(..)
            | Command::Restore(_)
            | Command::Partition(_)
            | Command::Cut(..)
            | Command::Heal
            | Command::HealEnds(_)
            | Command::Network(_)
            | Command::Link(_)
            | Command::ClearLink(..)
            | Command::Lag(..)
            | Command::HoldAll
            | Command::ReleaseAll
            | Command::Skew(..)
            | Command::Drift(..) => return None,
        })
    }

    fn request_text(&self, context: &EventContext<'_>, op: OpId) -> Option<String> {
        let operation = self.operations.get(&op)?;
        Some(operation.ask(context.names).of())
    }

    /// Indexes a seeded value. It uses up an operation ID even though no client wrote it.
    fn on_seed(&mut self, context: &EventContext<'_>, seed: &Seed) {
        let origin = self.next_op;
        self.next_op = OpId(origin.0 + 1);
        if let Some(key) = context.names.find_key(&seed.key) {
            let version = Rc::new(seed.version(self.policy.versioning, origin, context.at));
            let all = self.versions.get(&key.id).map_or(&[][..], Vec::as_slice);
            match all.iter().position(|known| known.version.same_as(&version)) {
                // Seeds with the same value and clock are the same version.
                Some(place) => {
                    self.places.insert((origin, version.dot), place);
                }
                None => self.on_version(context, key.id, None, &version),
            }
            let is_asked = self.operations.values().any(|one| one.request.key.id == key.id);
            let known = self.seeds.get(&key.id);
            if !is_asked && known.is_none_or(|known| seed.is_newer_than(known)) {
                self.seeds.insert(key.id, seed.clone());
            }
        }
    }

    /// Indexes the carts that a fill command created. They share one operation ID, and each is its key's first version.
    fn on_fill(&mut self, context: &EventContext<'_>, count: u16) {
        let (origin, carts) = (self.next_op, self.ledger.last_filled().to_vec());
        self.next_op = OpId(origin.0 + 1);
        for cart in &carts {
            let seed = fill::seed(*cart, self.policy.has_clocks());
            let Some(key) = context.names.find_key(&seed.key) else { continue };
            let version = Rc::new(seed.version(self.policy.versioning, origin, context.at));
            self.on_version(context, key.id, None, &version);
            self.seeds.insert(key.id, seed);
        }
        let new = (carts.len() + std::mem::take(&mut self.own_carts)).min(count.into());
        self.push_line(context, Importance::Outcome, log::filled(count, new));
    }

    fn on_policy(&mut self, context: &EventContext<'_>, policy: &Policy) {
        let before = std::mem::replace(&mut self.policy, policy.clone());
        let changed = Knob::ALL.iter().filter(|knob| knob.value(&before) != knob.value(policy));
        // The quorum mode is logged together with N, R and W.
        let rules: Vec<String> = changed
            .filter(|knob| **knob != Knob::QuorumMode)
            .map(|knob| log::rule(*knob, knob.value(policy)))
            .collect();
        let counts = |policy: &Policy| (policy.quorum, policy.uses_stand_ins());
        let has_new_capacity = before.capacity != policy.capacity;
        if has_new_capacity {
            self.push_line(context, Importance::Outcome, log::capacity_set(policy.capacity));
        }
        if (rules.is_empty() && !has_new_capacity) || counts(&before) != counts(policy) {
            let text = log::policy_set(policy.quorum, policy.uses_stand_ins());
            self.push_line(context, Importance::Outcome, text);
        }
        if !rules.is_empty() {
            self.push_line(context, Importance::Outcome, log::rules_set(&rules));
        }
    }

    fn begin_outage(&mut self, context: &EventContext<'_>, node: NodeId, state: NodeState) {
        match self.open_outage(node).map(|outage| outage.state) {
            Some(NodeState::Down) => return,
            Some(_) if state == NodeState::Paused => return,
            Some(_) => self.end_outage(context, node, NodeState::Paused),
            None => {}
        }
        if let Some(outages) = self.outages.get_mut(usize::from(node.0)) {
            outages.push(Outage {
                state,
                from: context.at,
                to: None,
                events: (context.event, None),
            });
        }
    }

    fn end_outage(&mut self, context: &EventContext<'_>, node: NodeId, from: NodeState) {
        if let Some(outage) = self.open_outage(node).filter(|outage| outage.state == from) {
            outage.to = Some(context.at);
            outage.events.1 = Some(context.event);
        }
    }
}

/// Returns what the **Why?** button explains after a command. Returns `None` for most commands, which need no explanation.
fn subject(command: &Command) -> Option<Subject> {
    match command {
        Command::Restart(nodes) | Command::Resume(nodes) => {
            nodes.first().copied().map(Subject::Standing)
        }
        Command::Wipe(nodes, _) => nodes.first().copied().map(Subject::Loss),
        Command::Restore(disks) => disks.nodes().first().copied().map(Subject::Loss),
        Command::Suspect(node, peer) => Some(Subject::Suspicion { node: *node, peer: *peer }),
        _ => None,
    }
}

/// Describes a suspect or trust command.
fn told(context: &EventContext<'_>, command: &Command) -> String {
    match command {
        Command::Suspect(node, peer) => {
            log::told_to_suspect(context.node(*node), context.node(*peer))
        }
        Command::Trust(node, peer) => log::told_to_trust(context.node(*node), context.node(*peer)),
        _ => String::new(),
    }
}

/// Describes a wipe or restore command.
fn disk(context: &EventContext<'_>, command: &Command) -> String {
    match command {
        Command::Wipe(nodes, key) => log::wiped(&context.nodes(nodes), key.as_deref()),
        Command::Restore(disks) => {
            log::restored(&context.nodes(&disks.nodes()), disks.as_of, disks.key.as_deref())
        }
        _ => String::new(),
    }
}

/// Describes a promote or follow command.
fn leading(context: &EventContext<'_>, command: &Command) -> String {
    match command {
        Command::Promote(node, fence) => log::promoted(context.node(*node), *fence),
        Command::Follow(node, leader) => {
            log::told_to_follow(context.node(*node), context.node(*leader))
        }
        _ => String::new(),
    }
}

impl<'a> EventContext<'a> {
    fn ends(&self, ends: &[Endpoint]) -> Vec<&'a Rc<str>> {
        ends.iter().map(|end| self.names.endpoint(*end)).collect()
    }
}
