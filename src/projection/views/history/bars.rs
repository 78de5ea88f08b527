//! The requests of a typed history or of a run, in the same form.

use super::{BARS_MAX, ViewMoment};
use crate::check::consistency::notation::TypedHistory;
use crate::check::consistency::{Access, Request, RunHistory};
use crate::checked::narrow;
use crate::depiction::{HistoryAction, Hue, Omit, VersionLetter};
use crate::dynamo::ids::{Endpoint, NodeId, OpId};
use crate::dynamo::message::Outcome;
use crate::dynamo::value::Value;
use crate::projection::facts::Facts;
use crate::projection::partition::Groups;
use crate::sim::client::OpKind;
use crate::sim::command::{ClientOp, Command, Invocation};
use crate::sim::ledger::OpRecord;
use crate::sim::names::Names;
use crate::sim::world::World;
use crate::sort::Sorted;
use crate::text::page::history::{self as words, Said};
use crate::text::{history, log};

/// The number of different colors for versions.
const COLORS: usize = 4;
const IDLE_LANES_MAX: usize = 3;

#[derive(Default)]
pub(super) struct Bar {
    pub op: Option<OpId>,
    pub client: usize,
    /// The bar's label in two halves. A narrow bar breaks the line between them.
    pub words: [String; 2],
    /// A note on which nodes served the request.
    pub note: String,
    /// The names of the nodes that served the request, as a shorter form of `note`.
    pub nodes: String,
    /// The value that the request wrote or read, worded for use in a sentence.
    pub value: String,
    pub color: Option<VersionLetter>,
    pub call: u64,
    /// When the request ended. `None` while it may still take effect.
    pub end: Option<u64>,
    /// Whether the request has neither an effect nor a result.
    pub is_void: bool,
    pub has_failed: bool,
    pub action: Option<HistoryAction>,
    /// The side of the current partition that the request went to. `None` unless the partition began before the
    /// request.
    pub side: Option<u16>,
}

pub(super) struct Bars {
    /// The bars, each at the index of its request. The requests that a lesson has yet to send come last.
    pub all: Vec<Bar>,
    /// Whether the history has results to judge yet. If not, the History view shows no verdicts.
    pub has_results: bool,
    pub clients: Vec<String>,
    /// Whether a client has a lane even before its first request, so that the layout doesn't shift when that request
    /// starts.
    pub has_idle_lanes: bool,
    pub has_times: bool,
    pub faults: Vec<String>,
    /// A note that says what the picture leaves out.
    pub remark: Option<String>,
}

/// The contents of the last picture in an exported series. Earlier pictures reserve room for these contents, so nothing
/// moves as the series builds up.
pub(super) struct Ending {
    pub bars: Vec<Bar>,
    pub fault_lines: usize,
}

impl Ending {
    /// Returns the contents of the last picture in an exported series. Returns `None` outside a series, or if one picture
    /// can't hold all of the run's requests.
    pub fn of(ViewMoment { index, history, extras, .. }: ViewMoment<'_>) -> Option<Self> {
        extras.sequence.series_start?;
        let ops = Vec::from_iter(index.ledger.iter().filter(|op| !op.is_partial));
        let has_keys = ops.windows(2).any(|pair| pair[0].key != pair[1].key);
        let bar = |op: &&OpRecord| {
            let is_open = op.is_write() && op.outcome == Some(Outcome::Unknown);
            Bar {
                client: op.client.0.into(),
                call: op.began().1.into(),
                end: op.completed_event.filter(|_| !is_open).map(u64::from),
                ..described(history.edge_world().names(), op, has_keys)
            }
        };
        let has_faults = history.commands().iter().any(|it| {
            matches!(
                *it.command,
                Command::Kill(_) | Command::Crash(_) | Command::Partition(_) | Command::Cut(..)
            )
        });
        ((1..=BARS_MAX).contains(&ops.len()) && history.watched().is_none())
            .then(|| Self { bars: ops.iter().map(bar).collect(), fault_lines: has_faults.into() })
    }
}

impl Bar {
    pub fn label(&self) -> String {
        self.words.join(" ").trim_end().to_owned()
    }

    pub fn hue(&self) -> Hue {
        self.color.map_or(Hue::Neutral, Hue::Version)
    }
}

/// Returns a request's color. A read takes its color from the first write of the same value.
fn color(all: &[Request], of: &Request) -> Option<VersionLetter> {
    let mut written = all.iter().filter_map(|it| Some((it.key, it.access.written()?)));
    let place = written.position(|it| (it.0, Some(it.1)) == (of.key, of.access.value()))?;
    Some(VersionLetter(narrow(place % COLORS)))
}

/// Returns the color of the version that a request wrote or read, as in the list of versions. If several writes share a
/// color, only the newest write's version gets it.
fn version_color(moment: ViewMoment<'_>, ops: &[OpRecord], of: &OpRecord) -> Option<VersionLetter> {
    let letter = |write: OpId| {
        let mut versions = moment.index.versions.get(&of.key)?.iter();
        Some(versions.find(|it| !it.mixed && it.version.origin == write)?.letter)
    };
    let write = match of.record.as_deref().map(|it| &it.siblings[..]) {
        _ if of.is_write() => of.op,
        Some([only]) => only.origin,
        _ => return None,
    };
    let own = letter(write)?;
    let mut writes = ops.iter().rev().filter(|it| it.is_write());
    (writes.find(|it| letter(it.op) == Some(own))?.op == write).then_some(own)
}

impl Bars {
    pub fn said(&self, at: usize) -> Said<'_> {
        (&self.clients[self.all[at].client], &self.all[at].value)
    }

    /// Returns true if a partition kept the clients `one` and `other` apart. Each must have sent all its requests to its
    /// own side.
    pub fn are_apart(&self, one: usize, other: usize) -> bool {
        let side = |client: usize| {
            let mut sides = self.all.iter().filter(|it| it.client == client).map(|it| it.side);
            sides.next()?.filter(|first| sides.all(|it| it == Some(*first)))
        };
        side(one).zip(side(other)).is_some_and(|(one, other)| one != other)
    }

    pub fn typed(typed: &TypedHistory, is_editable: bool) -> Self {
        let all = &typed.requests;
        let bar = |(at, request): (usize, &Request)| {
            // Without times, each client's requests simply follow each other.
            let turn = 2 * all[..at].iter().filter(|it| it.client == request.client).count() as u64;
            let key = (typed.keys.len() > 1).then(|| &*typed.keys[request.key]);
            let value =
                request.access.value().map_or(words::UNKNOWN, |it| typed.value(request.key, it));
            let is_read = matches!(request.access, Access::Read(_) | Access::OpenRead);
            Bar {
                client: request.client,
                words: [history::access(typed, request), String::new()],
                value: words::typed_value(key, value),
                color: color(all, request),
                call: request.span.map_or(turn, |it| it.call),
                end: request.span.map_or(Some(turn + 1), |it| it.reply),
                is_void: request.access == Access::OpenRead,
                action: (is_editable && is_read && request.is_answered())
                    .then_some(HistoryAction::NextValue(at)),
                ..Bar::default()
            }
        };
        Self {
            all: all.iter().enumerate().map(bar).collect(),
            clients: (0..typed.clients.len()).map(|it| history::client(typed, it)).collect(),
            has_times: all.iter().all(|it| it.span.is_some()),
            has_results: !all.is_empty(),
            has_idle_lanes: false,
            faults: Vec::new(),
            remark: if is_editable { history::start_advice(typed) } else { None },
        }
    }

    pub fn of_run(moment: ViewMoment<'_>, facts: &Facts, run: &RunHistory) -> Self {
        let (world, focus) = (moment.history.world(), &moment.extras.focus);
        let names = world.names();
        let keys = run.ops.iter().map(|op| &**names.key(op.key));
        let mut keys = keys.chain(focus.upcoming_requests().map(|it| &*it.key));
        let first = keys.next();
        let has_keys = keys.any(|key| Some(key) != first);
        let groups = Groups::of(world);
        let split =
            moment.history.done().iter().rfind(|it| matches!(*it.command, Command::Partition(_)));
        let bar = |(op, request): (&OpRecord, &Request)| {
            let asked = op.asked.last().filter(|_| split.is_some_and(|it| it.at <= op.invoked_at));
            let is_void = request.access == Access::OpenRead;
            let can_ask = op.outcome.is_some() && !moment.omitted.has(Omit::Verdict);
            let end = op.completed_event.filter(|_| is_void || request.is_answered());
            // A step's script may wait for this reply before it sends the requests to come.
            let is_awaited = op.outcome.is_none()
                && focus.upcoming_requests().next().is_some()
                && focus.first_event.is_some_and(|first| first <= op.invoked_event);
            // A lesson lists no versions beside the picture, so each value can have a color of its own.
            let color = match moment.omitted.has(Omit::Panels) {
                true => color(&run.requests, request),
                false => version_color(moment, &run.ops, op),
            };
            Bar {
                client: request.client,
                color: color.filter(|_| !op.has_failed_condition()),
                call: op.began().1.into(),
                end: end.or(is_awaited.then(|| world.trace_length())).map(u64::from),
                is_void: is_void || is_awaited,
                action: can_ask.then_some(HistoryAction::Ask(op.op.0)),
                side: asked.and_then(|node| groups.number((*node).into())),
                ..described(names, op, has_keys)
            }
        };
        let mut all = Vec::from_iter(run.ops.iter().zip(&run.requests).map(bar));
        let times = (u64::from(world.trace_length()) + 1..).step_by(2);
        for (request, call) in focus.upcoming_requests().zip(times) {
            let side = request.via.and_then(|node| groups.number(Endpoint::Node(node)));
            all.push(Bar { call, end: Some(call + 1), side, ..upcoming(names, request, has_keys) });
        }
        Self {
            all,
            has_results: run.ops.iter().any(|op| op.outcome.is_some())
                && focus.upcoming_requests().next().is_none(),
            clients: names.clients.iter().map(ToString::to_string).collect(),
            has_idle_lanes: !moment.omitted.has(Omit::IdleClients)
                && names.clients.len() <= IDLE_LANES_MAX,
            has_times: true,
            faults: faults(world, facts, &groups).collect(),
            remark: (run.is_narrowed.then(|| words::only_key(&moment.selection.key)))
                .or_else(|| world.shop().map(|_| words::WITHOUT_SHOP.to_owned())),
        }
    }
}

fn faults(world: &World, facts: &Facts, groups: &Groups) -> impl Iterator<Item = String> {
    let name = |node: NodeId| &**world.names().node(node);
    let down = world.hosts().iter().filter(|host| facts.is_down(host.node.id()));
    let down = Vec::from_iter(down.map(|host| name(host.node.id())));
    let nodes = |group: &Vec<Endpoint>| {
        let nodes = group.iter().filter_map(|end| match end {
            Endpoint::Node(node) => Some(name(*node)),
            Endpoint::Client(_) => None,
        });
        Some(Vec::from_iter(nodes)).filter(|it| !it.is_empty())
    };
    let sides = || Vec::from_iter(groups.all().iter().filter_map(nodes));
    let split = (!world.faults().cuts.is_empty()).then(|| words::split(&sides()));
    (!down.is_empty()).then(|| words::down(&down)).into_iter().chain(split)
}

/// Returns two wordings of a value: one for a bar's label, and one for a sentence.
fn named(value: Option<&Value>) -> [String; 2] {
    match value.and_then(Value::living).map(log::value) {
        Some(text) => [text.clone(), words::quoted(&text)],
        None => [words::NOTHING; 2].map(str::to_owned),
    }
}

/// Returns a request's bar with only its texts filled in.
fn described(names: &Names, op: &OpRecord, has_keys: bool) -> Bar {
    let verb = match op.kind {
        OpKind::Get => words::GET,
        OpKind::Put if op.condition().is_some() => words::PUT_IF,
        OpKind::Put => words::PUT,
        OpKind::Delete => words::DELETE,
        OpKind::Add | OpKind::Remove | OpKind::Increment => words::UPDATE,
    };
    let has_failed = matches!(op.outcome, Some(Outcome::Unavailable | Outcome::NotLeader))
        || op.outcome == Some(Outcome::Unknown) && !op.is_write();
    let read = op.record.as_deref().filter(|_| !op.is_write());
    let [shown, value] = match read.map_or(0, |it| it.siblings.len()) {
        _ if has_failed => [words::FAILED; 2].map(str::to_owned),
        _ if op.is_write() => named(op.value.as_ref()),
        _ if op.outcome.is_none() => [words::UNKNOWN; 2].map(str::to_owned),
        0 | 1 => named(read.and_then(|it| it.values().next())),
        count => [words::siblings(count), words::siblings(count)],
    };
    let mut served = Vec::from_iter(op.told_by.iter().map(|it| &**names.node(it.holder)));
    served.order();
    served.dedup();
    let is_refused = op.has_failed_condition() && op.condition().is_some();
    let note = match op.outcome {
        _ if is_refused && !op.is_write() => words::found(&shown),
        Some(Outcome::Ok) if !served.is_empty() => words::served_by(op.is_write(), &served),
        Some(Outcome::Unknown) => words::NO_REPLY.to_owned(),
        None => words::PENDING.to_owned(),
        _ => op
            .asked
            .last()
            .filter(|it| it.client().is_none())
            .map(|node| words::via(names.node(*node)))
            .unwrap_or_default(),
    };
    let (key, is_plain) = (has_keys.then(|| &**names.key(op.key)), op.is_write() && !has_failed);
    let words = match op.kind {
        _ if is_refused => [words::verb(verb, key, true), words::REFUSED.to_owned()],
        OpKind::Put if is_plain => [words::verb(verb, key, has_keys), shown],
        OpKind::Get => [words::verb(verb, key, true), shown],
        _ if has_failed => [words::verb(verb, key, true), shown],
        _ => [words::verb(verb, key, false), String::new()],
    };
    let nodes = if op.outcome == Some(Outcome::Ok) { served.join(", ") } else { String::new() };
    Bar { op: Some(op.op), words, note, nodes, value, has_failed, ..Bar::default() }
}

/// Returns the bar for a request that a lesson hasn't sent yet. The bar has its texts but no times.
fn upcoming(names: &Names, request: &Invocation, has_keys: bool) -> Bar {
    let (verb, value) = match &request.operation {
        ClientOp::Get { .. } => (words::GET, words::UNKNOWN.to_owned()),
        ClientOp::Put { value, .. } => (words::PUT, log::value(value)),
        ClientOp::Merge(_) | ClientOp::Update(_) => (words::UPDATE, String::new()),
    };
    let has_colon = request.operation.is_read() || has_keys && !value.is_empty();
    let name = |node: NodeId| names.nodes.get(usize::from(node.0));
    Bar {
        client: request.client.0.into(),
        words: [words::verb(verb, has_keys.then_some(&*request.key), has_colon), value],
        note: request.via.and_then(name).map(|node| words::via(node)).unwrap_or_default(),
        is_void: true,
        ..Bar::default()
    }
}
