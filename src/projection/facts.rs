//! The table of facts: what is true of each node and client at one step. Pictures draw from it, so they can't
//! disagree. Health and copies come from the world. Roles and counts come from the trace.

mod answers;
mod copies;
mod hops;
pub(super) mod key_trace;
mod reading;
mod ring;
pub(super) mod stored;

pub(super) use copies::{Copies, StoredCart};
pub(super) use hops::Hop;
pub(super) use reading::Reading;
pub(super) use ring::{RingFacts, ShopFacts, Tokens};

use super::client_card::{CardText, ClientCards, shoppers};
use super::live_versions::LiveVersions;
use super::nodes::NodeReader;
use super::partition::Groups;
use super::request::{QuorumProgress, RequestView};
use super::shop;
use super::views::ViewMoment;
use crate::depiction::{
    Activity, Area, ClientGlyph, HeldValue, Mark, MemberStatus, NodeGlyph, NodeLook, NodeState,
    NodeStatus, Omissions, Omit, Purpose, QuorumResult, StageView, Withheld,
};
use crate::dynamo::ids::{NodeId, OpId};
use crate::sim::command::Command;
use crate::sim::trace::{TraceKind, place};
use crate::text::page::ring::Errand;
use crate::time::SimDuration;
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Facts {
    /// Indexed by node ID.
    pub nodes: Vec<NodeRow>,
    /// The clients, indexed by client ID. Shoppers (the clients that generate background traffic) come last, if this branch
    /// has any.
    pub clients: Vec<ClientRow>,
    /// The key's replicas, in order of preference.
    pub replicas: Vec<NodeId>,
    /// The blocked directions between a partition's sides, as (from, to).
    pub blocked: Vec<(u16, u16)>,
    /// The quorum progress of the request on screen. It's set when the request starts. After the request ends, the user's
    /// next action clears it.
    pub request: Option<QuorumProgress>,
    /// Whether another client's request ran at the same time as `request`.
    pub has_rival: bool,
    /// The messages whose arrows stay in the picture after they've arrived or been lost.
    pub hops: Vec<Hop>,
    /// Whether the texts avoid technical terms, because the learner hasn't met them yet.
    pub avoids_terms: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub(super) struct NodeRow {
    /// The node's health, its status, and which side of a partition it's on. The glyph's position and marks aren't set yet.
    pub glyph: NodeGlyph,
    /// The node's own versions of the key, followed by those that it keeps for other nodes.
    pub carts: Vec<StoredCart>,
    /// What the node answered to the get on screen. Set only if that answer counted, and the node's copy has changed since.
    pub answered: Option<HeldValue>,
    /// The replicas that this node stands in for. It keeps a copy of the key for each.
    pub keeps_for: Vec<NodeId>,
    /// The replicas for which this node, as a coordinator, holds a hint for the key.
    pub hints_for: Vec<NodeId>,
    /// The length of the hint window. Set only if the node missed a write of the key because it was away for longer than
    /// that.
    pub missed_window: Option<SimDuration>,
    /// How many whole days the node was away, if it has just returned and no headline says so.
    pub days_away: Option<u64>,
    /// The replicas that this node was asked to stand in for in the shown request.
    pub asked_for: Vec<NodeId>,
    pub coordinates: bool,
    /// What the node has done besides reading and storing, such as forwarding or a handoff.
    pub errands: Vec<Errand>,
    /// The node's percentage of the traffic's messages.
    pub load: Option<u32>,
    pub shows_key_count: bool,
    /// How many keys the node should store. Set only while it has fewer after a wipe.
    pub keys_due: Option<usize>,
}

#[derive(Clone, Debug, PartialEq)]
pub(super) struct ClientRow {
    /// The client's symbol in the cluster's picture. Its position and marks aren't set yet.
    pub glyph: ClientGlyph,
    pub text: CardText,
    /// The context that the client's pending put has sent, or else the one that its next put would send.
    pub context: Option<String>,
    pub latest: Option<OpId>,
    /// The quorum progress of the client's pending request, for its card. `None` if the main picture already shows that
    /// request.
    pub waits_for: Option<QuorumProgress>,
}

/// Returns the request that the picture is about. Returns `None` for an old failure that isn't selected, or if a lesson
/// has moved past all requests so far.
fn latest_request(moment: ViewMoment<'_>) -> Option<RequestView<'_>> {
    let ViewMoment { index, history, selection, extras, .. } = moment;
    let latest = RequestView::of(index, history.trace(), selection.request)?;
    let is_old_failure =
        selection.request.is_none() && latest.is_old_failure(index, history.trace());
    let is_earlier = history.world().next_op().0 <= extras.focus.earlier_requests;
    (!is_old_failure && !is_earlier).then_some(latest)
}

impl Facts {
    pub fn of(moment: ViewMoment<'_>, groups: &Groups) -> Self {
        let ViewMoment { index, history, selection, key, lost, now, extras, .. } = moment;
        let world = history.world();
        let trace = history.trace();
        let focus = &extras.focus;
        let latest = latest_request(moment);
        let shows_load = selection.view == StageView::Ring && shop::on_stage(history).is_some();
        let hides_copies =
            shows_load || moment.omitted.answer.is_some_and(|it| it != Withheld::Sides);
        let is_blank = match selection.view {
            StageView::Keys | StageView::Repair | StageView::Gossip | StageView::Load => true,
            _ => hides_copies,
        };
        let no_versions = LiveVersions::default();
        let live = if hides_copies { &no_versions } else { moment.live };
        let nodes = NodeReader {
            index,
            world,
            key,
            live,
            now,
            selected: selection.node,
            coordinators: RequestView::all_coordinators(index, world, trace, latest.as_ref()),
            shows_load,
            is_lesson: moment.extras.purpose.is_lesson(),
            marks_hidden: moment.omitted.answer == Some(Withheld::Value),
        };
        let clients = ClientCards {
            purpose: moment.extras.purpose,
            index,
            trace,
            world,
            now,
            key: key.id,
            live,
            lost,
            selection,
            focus,
        };
        let mut facts = Self {
            nodes: nodes.rows(groups, is_blank),
            clients: clients.rows(groups),
            replicas: stored::replicas(world, key),
            blocked: groups.blocked_pairs(world.faults()),
            request: None,
            has_rival: false,
            hops: Vec::new(),
            avoids_terms: selection.key_alias.is_some(),
        };
        facts.add_keys_due(moment);
        if history.edge_world().shop().is_some() {
            facts.clients.push(shoppers(&clients));
        }
        if !is_blank {
            let request = latest.map(|it| it.quorum(index, world));
            facts.request = request.filter(|it| it.key == key.id && is_current(moment, it.op));
            facts.add_roles(moment);
        }
        facts.omit(moment.omitted, selection.view);
        if !is_blank && !facts.avoids_terms {
            facts.add_answers(moment);
            for row in &mut facts.nodes {
                row.missed_window = index.missed_window(world, key.id, NodeId(row.glyph.id));
                row.days_away = days_away(moment, row.glyph.id);
            }
        }
        if !index.interprets {
            facts.hide_lacks();
        }
        facts.fit_to(selection.view, extras.purpose);
        facts
    }

    fn fit_to(&mut self, view: StageView, purpose: Purpose) {
        if view == StageView::Versions {
            self.hide_clocks();
        }
        if !purpose.shows_clients(view) {
            self.clients.clear();
            self.hops.clear();
        }
    }

    /// Removes the clocks from the nodes' carts, because the Versions view draws them in its own picture.
    fn hide_clocks(&mut self) {
        for cart in self.nodes.iter_mut().flat_map(|row| &mut row.carts) {
            cart.value.clock = None;
        }
    }

    /// Removes the status of each node whose copy is behind. That a node has no copy stays, because nothing else shows it.
    fn hide_lacks(&mut self) {
        for row in self.nodes.iter_mut().filter(|row| !row.carts.is_empty()) {
            row.glyph.status.take_if(|it| matches!(it, NodeStatus::Lacks { .. }));
        }
    }

    fn add_keys_due(&mut self, moment: ViewMoment<'_>) {
        for row in self.nodes.iter_mut().filter(|row| row.shows_key_count) {
            let counts = super::key_count::after_wipe(moment.history, NodeId(row.glyph.id));
            row.keys_due = counts.map(|(_, due)| due);
        }
    }

    fn omit(&mut self, omitted: Omissions, view: StageView) {
        if omitted.has(Omit::Quorum) && view == StageView::Ring {
            self.request = None;
        }
        for row in &mut self.nodes {
            row.coordinates &= !omitted.has(Omit::Coordinator);
            if omitted.has(Omit::Suspicion)
                && matches!(row.glyph.status, Some(NodeStatus::Suspected(_)))
            {
                row.glyph.status = None;
            }
        }
    }

    fn add_roles(&mut self, moment: ViewMoment<'_>) {
        let world = moment.history.world();
        let kept_hops = hops::KeptHops::read(moment, self.request.as_ref());
        self.hops = kept_hops.hops;
        for (node, errand) in kept_hops.errands {
            let errands = &mut self.nodes[usize::from(node.0)].errands;
            if !errands.contains(&errand) {
                errands.push(errand);
            }
        }
        if moment.extras.purpose.is_lesson()
            && kept_hops.arrivals.iter().any(|it| it.2 == Errand::Transfer)
        {
            for node in &self.replicas {
                let carts = self.nodes[usize::from(node.0)].carts.iter_mut();
                let moved =
                    carts.filter(|cart| kept_hops.arrivals.iter().any(|it| it.1 == cart.write));
                moved.for_each(|cart| cart.came_by = Some(Errand::Stay));
            }
        }
        for (node, write, errand) in kept_hops.arrivals {
            let carts = self.nodes[usize::from(node.0)].carts.iter_mut();
            carts.filter(|cart| cart.write == write).for_each(|cart| cart.came_by = Some(errand));
        }
        if let Some(request) = &self.request {
            if let Some(node) = request.coordinator
                && request.result != QuorumResult::NotLeader
                && let Some(row) = self.nodes.get_mut(usize::from(node.0))
            {
                row.coordinates = true;
            }
            for stand_in in &request.stand_ins {
                self.nodes[usize::from(stand_in.holder.0)].asked_for.push(stand_in.primary);
            }
        }
        let shown = self.request.as_ref().map(|it| it.op);
        let events = |op| {
            let request = moment.index.ledger.get(op)?;
            Some(request.invoked_event..request.completed_event.unwrap_or(u32::MAX))
        };
        if let Some(own) = shown.and_then(events)
            && !moment.extras.purpose.is_lesson()
        {
            let others = self.clients.iter().filter(|row| row.latest != shown);
            self.has_rival = others
                .filter_map(|row| events(row.latest?))
                .any(|other| other.start < own.end && own.start < other.end);
        }
        for (row, client) in self.clients.iter_mut().zip(world.clients()) {
            let other = client.pending.keys().rfind(|op| Some(**op) != shown);
            let view = other
                .and_then(|op| RequestView::of(moment.index, moment.history.trace(), Some(op.0)));
            let other = view.map(|it| it.quorum(moment.index, world));
            let is_on_card = matches!(row.glyph.activity, Activity::Waiting(_));
            row.waits_for = other.clone().filter(|it| is_on_card && row.latest == Some(it.op));
            let rival =
                other.filter(|it| it.key == moment.key.id && it.result != QuorumResult::NotLeader);
            if self.has_rival
                && let Some(node) = rival.and_then(|it| it.coordinator)
                && let Some(row) = self.nodes.get_mut(usize::from(node.0))
            {
                row.coordinates = true;
            }
        }
    }

    pub fn row(&self, node: NodeId) -> &NodeRow {
        &self.nodes[usize::from(node.0)]
    }

    pub fn is_down(&self, node: NodeId) -> bool {
        self.row(node).glyph.state == NodeState::Down
    }

    pub fn name(&self, node: NodeId) -> &Rc<str> {
        &self.nodes[usize::from(node.0)].glyph.name
    }

    pub fn names(&self, nodes: &[NodeId]) -> Vec<Rc<str>> {
        nodes.iter().map(|node| Rc::clone(self.name(*node))).collect()
    }
}

/// Returns how many whole days a node's last outage lasted. Returns `None` if it lasted less than a day, if the node isn't
/// back yet, or if two requests have begun since its return.
fn days_away(ViewMoment { index, history, omitted, .. }: ViewMoment<'_>, node: u16) -> Option<u64> {
    const DAY_US: u64 = 86_400_000_000;
    let world = history.world();
    let outages = index.outages.get(usize::from(node)).filter(|_| omitted.has(Omit::Panels))?;
    let outage = outages.iter().rfind(|it| it.events.0 < world.trace_length())?;
    let end = outage.events.1.filter(|it| *it < world.trace_length())?;
    let last_but_one = world.next_op().0.checked_sub(2).and_then(|op| index.ledger.get(OpId(op)));
    let days = outage.to?.since(outage.from).as_us() / DAY_US;
    (days > 0 && last_but_one.is_none_or(|it| it.invoked_event < end)).then_some(days)
}

/// Returns true if the request still matters to the picture. That's so while it's running or selected, if the last command
/// was any request, or if the user hasn't acted since it ended.
fn is_current(ViewMoment { index, history, selection, .. }: ViewMoment<'_>, op: OpId) -> bool {
    let is_last_command = history.last_done().is_some_and(|it| it.command.request().is_some());
    let Some(end) = index.ledger.get(op).and_then(|it| it.completed_event) else { return true };
    if is_last_command || selection.request == Some(op.0) {
        return true;
    }
    let trace = history.trace();
    let mut later = trace[place(trace, end)..].iter();
    !later.any(|event| matches!(&event.kind, TraceKind::Commanded(command) if is_action(command)))
}

/// Returns false if the command only steers what is already under way, such as delivering or dropping a message, or forcing
/// a time-out. Returns true for any other command.
const fn is_action(command: &Command) -> bool {
    !matches!(
        command,
        Command::Deliver(_)
            | Command::Drop(_)
            | Command::Handle(..)
            | Command::TimeOut(_)
            | Command::Finish(_)
            | Command::ReleaseAll
    )
}

impl NodeRow {
    pub fn look(&self) -> NodeLook {
        match self.glyph.state {
            _ if self.glyph.member_status == MemberStatus::Left => NodeLook::Left,
            NodeState::Down => NodeLook::Down,
            NodeState::Paused => NodeLook::Paused,
            NodeState::Up if self.glyph.replica.is_some() => NodeLook::Replica,
            NodeState::Up if self.keeps_for.is_empty() && self.asked_for.is_empty() => {
                NodeLook::Plain
            }
            NodeState::Up => NodeLook::StandIn,
        }
    }

    /// Returns true if the node holds versions of the key on behalf of several replicas. For example, one is in its own
    /// copy and it keeps another as a stand-in.
    pub fn has_mixed_carts(&self) -> bool {
        self.carts.windows(2).any(|pair| pair[0].kept_for != pair[1].kept_for)
    }

    /// Returns true if the node has a copy of the key, or should have one.
    pub fn is_holder(&self) -> bool {
        self.glyph.replica.is_some() || !self.carts.is_empty()
    }

    pub fn drawn(&self, area: Area, marks: Vec<Mark>) -> Rc<NodeGlyph> {
        Rc::new(NodeGlyph { area, marks, ..self.glyph.clone() })
    }
}

impl ClientRow {
    pub fn drawn(&self, area: Area, marks: Vec<Mark>) -> Rc<ClientGlyph> {
        Rc::new(ClientGlyph { area, marks, ..self.glyph.clone() })
    }
}
