//! The depiction matches the engine at every step of every file: coordinators, quorum progress, contacted
//! replicas, deadlines and messages.

use crate::depiction::{
    AskedPart, CoordinationPanel, Depiction, FlightStatus, HopEnd, LogLine, ReplicaAnswer,
    ReplicaProgress, RequestKind, RequestOutcome, RequestPanel, Wait,
};
use crate::dynamo::ids::{Endpoint, NodeId, OpId};
use crate::dynamo::message::{self, Message, Part};
use crate::dynamo::node::{Coordination, Node, RequestInFlight};
use crate::dynamo::note::Note;
use crate::dynamo::quorum::put;
use crate::effort;
use crate::projection::{DepictionCache, Selection, View};
use crate::sim::flight::FlightId;
use crate::sim::history::{Cursor, History};
use crate::sim::job::JobStep;
use crate::sim::ledger::{Ledger, OpRecord};
use crate::sim::trace::{TraceEvent, TraceKind};
use crate::sim::world::{Host, World};
use crate::tests::it::traced_files;
use crate::tests::it::wording::count_lines;
use crate::text::log;
use crate::{limits, scenario};
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::rc::Rc;

#[test]
fn the_depiction_matches_the_engine_at_every_step_of_every_file() {
    let paths: Vec<PathBuf> = effort::sample(traced_files(), effort::small_or(120, 4), 0).collect();
    let differs = |path: &&PathBuf| std::panic::catch_unwind(|| compare_all(path)).is_err();
    let differing: Vec<&PathBuf> = paths.iter().filter(differs).collect();
    assert!(differing.is_empty(), "{differing:?}");
}

#[test]
fn the_depiction_matches_the_engine_when_clients_coordinate() {
    compare_all(&Path::new(env!("CARGO_MANIFEST_DIR")).join("runs/textbook.json"));
}

fn compare_all(path: &Path) {
    let text = std::fs::read_to_string(path).expect("a readable file");
    let mut history = scenario::play(&scenario::parse(&text).expect("a well-formed file")).history;
    let last = history.edge();
    let (mut cache, mut selection) = (DepictionCache::default(), Selection::default());
    let (mut before, mut ledger) = (None, Ledger::default());
    for step in 0..=last.0 {
        history.seek(Cursor(step));
        let place = format!("{} at step {step}", path.display());
        selection.request = None;
        let depiction = picture(&mut cache, &history, &selection);
        let ops = live(history.world());
        ledger.catch_up(history.trace());
        let shown = depiction.request.as_ref().map(|request| OpId(request.op));
        for op in ops.into_iter().chain(shown).collect::<BTreeSet<OpId>>() {
            selection.request = Some(op.0);
            let depiction = picture(&mut cache, &history, &selection);
            let request = depiction.request.as_ref().expect("it was asked");
            compare_request(&history, &ledger, request, &place);
            compare_gauges(&history, &depiction, request, &place);
        }
        compare_messages(&history, &depiction, &place);
        let happened = history.trace();
        if let Some((before, length)) = before.replace((fates(&depiction), happened.len())) {
            compare_fates(&before, &happened[length..], &place);
        }
    }
    selection.request = None;
    compare_log(&history, &picture(&mut cache, &history, &selection), path);
}

/// Checks that the log has at most one warning of a possible duplicate for each restart of a request.
fn compare_log(history: &History, depiction: &Depiction, path: &Path) {
    let mut begun: BTreeMap<(OpId, bool), usize> = BTreeMap::new();
    let mut asked_again = 0;
    for event in history.trace() {
        match &event.kind {
            TraceKind::Noted(_, Note::Coordinates { request, part, .. })
                if *part != Part::ReadsBack =>
            {
                *begun.entry((request.op, *part == Part::Writes)).or_default() += 1;
            }
            TraceKind::AsksAnother(..) => asked_again += 1,
            _ => {}
        }
    }
    let anew: usize = begun.values().map(|times| times - 1).sum();
    let templates = [RequestKind::Put, RequestKind::Get, RequestKind::Delete].map(|kind| {
        let ask = log::RequestSubject { client: "*", kind, key: "*" };
        let (same, other) =
            (log::coordinates_too("*", ask, "*"), log::coordinates_too("*", ask, "**"));
        [log::asks_again(ask, "*", "*"), same, other]
    });
    let templates: BTreeSet<&String> = templates.iter().flatten().collect();
    let told: usize = templates.iter().map(|one| count_lines(&depiction.account, one)).sum();
    assert!(told <= anew + asked_again, "{}: {told} of {anew} and {asked_again}", path.display());
    // A request that needs no answers shouldn't mention a quorum.
    let is_empty = |line: &&LogLine| line.text.contains("of 0 ");
    assert_eq!(depiction.account.iter().find(is_empty), None, "{}", path.display());
}

fn picture(cache: &mut DepictionCache, history: &History, selection: &Selection) -> Depiction {
    cache.depiction(&View { history, time: history.world().now(), selection })
}

/// Returns the requests that are pending at a client or a node.
fn live(world: &World) -> BTreeSet<OpId> {
    let pending = world.clients().iter().flat_map(|client| client.pending.keys().copied());
    let works = world.hosts().iter().flat_map(|host| host.node.work().keys().copied());
    pending.chain(works).collect()
}

fn compare_request(history: &History, ledger: &Ledger, request: &RequestPanel, place: &str) {
    let world = history.world();
    let op = OpId(request.op);
    let place = format!("{place}, request {op}");
    let record = ledger.get(op).expect("it was asked");
    let ended = record.outcome.map_or(RequestOutcome::Pending, shown_outcome);
    assert_eq!(request.outcome, ended, "{place}");
    assert_eq!(request.completed, record.completed_at, "{place}");
    let is_decided = history
        .trace()
        .iter()
        .any(|event| matches!(&event.kind, TraceKind::Noted(_, Note::Decides(of, _)) if *of == op));

    for host in world.hosts() {
        let name = world.names().node(host.node.id());
        let work = host.node.work().get(&op);
        let shown = request.coordinations.iter().rev().find(|one| one.node == *name);
        match (work, shown) {
            (Some(work), Some(shown)) => {
                compare_work(world, work, shown, &place);
                let led_here = request.path.iter().any(|way| {
                    let mut hops = way.hops.iter().filter(|hop| hop.to == *name);
                    hops.any(|hop| hop.end == HopEnd::Arrived && hop.coordinates)
                        || (way.coordinates && way.from == *name)
                });
                assert!(led_here, "{place}: {:?}", request.path);
            }
            // Paxos keeps its own state, which only a crash loses.
            (None, Some(shown)) if is_decided && !world.cluster().policy.has_leaders() => {
                let is_lost =
                    shown.outcome == RequestOutcome::Pending && host.since > request.invoked;
                assert_eq!(shown.forgotten, is_lost, "{place}");
            }
            (None, Some(shown)) => {
                assert_eq!(shown.forgotten, shown.outcome == RequestOutcome::Pending, "{place}");
            }
            (work, None) => assert!(work.is_none(), "{place}: {name} coordinates unseen"),
        }
        if is_decided && !world.cluster().policy.has_leaders() {
            let is_open =
                shown.is_some_and(|it| it.outcome == RequestOutcome::Pending && !it.forgotten);
            assert!(
                is_open || request.waits.iter().all(|wait| wait.who != *name),
                "{place}: {name}"
            );
        } else {
            compare_wait_of(world, host, request, &place);
        }
    }
    // A conditional put asks nobody while it waits in its leader's queue, nor does a remove that finds no item.
    let asks_nobody = is_decided
        || history.trace().iter().any(|event| matches!(&event.kind, TraceKind::Noted(_, Note::NoItem { op: of }) if *of == op));
    if let Some(coordinator) =
        record.coordinator.filter(|_| !asks_nobody || !request.coordinations.is_empty())
    {
        // With several coordinators, use the one that reached a quorum, or else the last.
        let name = world.names().node(coordinator);
        let all = &request.coordinations;
        let met =
            all.iter().filter(|one| one.outcome == RequestOutcome::Ok).any(|one| one.node == *name);
        let last = all.last().unwrap_or_else(|| panic!("{place}: nobody coordinates"));
        assert!(
            met || (last.node == *name && last.outcome != RequestOutcome::Ok),
            "{place}: {all:?}"
        );
    }
    compare_path(history, request, &place);
    compare_wait_of_client(world, record, request, &place);
}

fn compare_wait_of_client(world: &World, record: &OpRecord, request: &RequestPanel, place: &str) {
    let op = record.op;
    let client = &world.clients()[usize::from(record.client.0)];
    let wait = request.waits.iter().find(|wait| wait.who == *world.names().client(client.id));
    assert_eq!(wait.is_some(), client.pending.contains_key(&op), "{place}");
    if let (Some(wait), Some(pending)) = (wait, client.pending.get(&op)) {
        // A client that coordinates its own request waits for the replicas, as a node would.
        if pending.asked.client().is_some() {
            let node = world.node(pending.asked).expect("the client's coordinator");
            let work = &node.work()[&op];
            compare_work(world, work, request.coordinations.last().expect("a panel"), place);
            return compare_awaited(world, node, work, wait, place);
        }
        let whom: Vec<_> = wait.whom.iter().map(|(name, _)| name).collect();
        assert_eq!(whom, [world.names().node(pending.asked)], "{place}");
        let end = Endpoint::Client(client.id);
        let ahead = world.ahead();
        let connecting = ahead.connecting.iter().filter(|one| one.from == end && one.op == op);
        let mine = (client.id, op);
        let patience = ahead.patience.iter().filter(|(_, of, other)| (*of, *other) == mine);
        let times = connecting.map(|one| one.until).chain(patience.map(|(at, ..)| *at));
        assert_eq!(wait.until, times.min(), "{place}");
        assert_eq!(wait.until.is_none(), world.is_manual(), "{place}");
        assert!(wait.until.is_none_or(|until| until >= world.now()), "{place}");
    }
}

/// Compares a coordinator's state with its panel.
fn compare_work(world: &World, work: &RequestInFlight, shown: &CoordinationPanel, place: &str) {
    assert_eq!((shown.needed, shown.filled), work.progress(), "{place}");
    assert!(!shown.forgotten, "{place}");
    assert_eq!(work.part, shown.part, "{place}");
    // No client waits for a delete's read-back, so it has no outcome until it finishes.
    if work.part != Part::ReadsBack {
        assert_eq!(work.replied, shown.outcome != RequestOutcome::Pending, "{place}");
    }
    let asked: Vec<_> = work.asked().iter().map(|one| one.replica).collect();
    assert_eq!(shown.replicas.len(), asked.len(), "{place}: {asked:?}");
    let ring = &work.view.ring;
    let primaries = ring.primaries(work.request.key, limits::REPLICAS_MAX);
    for (one, row) in work.asked().iter().zip(&shown.replicas) {
        assert_eq!(row.node, *world.names().node(one.replica.holder), "{place}");
        assert_eq!(state(row), one.state, "{place}: {row:?}");
        match &row.part {
            AskedPart::StandsInFor(primary) => {
                assert_eq!(primary, world.names().node(one.replica.primary), "{place}");
            }
            AskedPart::Replica { place: number, .. } => {
                let at = primaries.iter().position(|node| *node == one.replica.holder);
                assert_eq!(at.map(|at| at + 1), Some(usize::from(*number)), "{place}");
            }
            AskedPart::OwnCopy => assert_eq!(row.node, shown.node, "{place}"),
            AskedPart::Change => assert!(work.view.change.is_some(), "{place}"),
        }
    }
    let counts =
        shown.replicas.iter().filter(|row| state(row) == put::Asked::Answered && row.counts);
    let mends = matches!(&work.coordination, Coordination::Get { repairing: Some(_), .. });
    if !mends {
        assert_eq!(counts.count(), usize::from(shown.filled), "{place}: {:?}", shown.replicas);
    }
}

fn state(row: &ReplicaProgress) -> put::Asked {
    match row.answer {
        ReplicaAnswer::Awaited => put::Asked::Waiting,
        ReplicaAnswer::Stored(_)
        | ReplicaAnswer::KeptItsOwn(_)
        | ReplicaAnswer::Sent(..)
        | ReplicaAnswer::Digest(_) => put::Asked::Answered,
        ReplicaAnswer::Silent => put::Asked::Silent,
        ReplicaAnswer::Refused => put::Asked::Refused,
        _ => unreachable!("only Paxos has votes"),
    }
}

fn shown_outcome(outcome: message::Outcome) -> RequestOutcome {
    match outcome {
        message::Outcome::Ok => RequestOutcome::Ok,
        message::Outcome::Unavailable => RequestOutcome::Unavailable,
        message::Outcome::Unknown => RequestOutcome::Unknown,
        message::Outcome::NotLeader => RequestOutcome::NotLeader,
        message::Outcome::Refused => RequestOutcome::Refused,
    }
}

/// Checks that a coordinator that hasn't replied is shown waiting for the missing answers.
fn compare_wait_of(world: &World, host: &Host, request: &RequestPanel, place: &str) {
    let name = world.names().node(host.node.id());
    let op = OpId(request.op);
    let work = host.node.work().get(&op).filter(|work| !work.replied);
    let forwarded_under = host.node.forwarded_under().find(|(other, _)| *other == op);
    let mut waits = request.waits.iter().filter(|wait| wait.who == *name);
    if let Some((_, forwarded)) = forwarded_under {
        let wait = waits.next().expect("a forwarding node waits");
        assert_eq!(wait.whom[0].0, *world.names().node(forwarded.to()), "{place}: {name}");
        assert!(wait.until.is_some_and(|until| until <= forwarded.until()), "{place}: {name}");
    }
    if let Some((seat, waiting)) = host.node.seats().waiting(op) {
        let wait = waits.next().expect("a candidate waits for the others");
        let group = host.node.group(seat.key, world.cluster().policy.quorum.n);
        let silent = group.iter().filter(|node| !seat.have_spoken().contains(node));
        let silent: Vec<_> = silent.map(|node| Rc::clone(world.names().node(*node))).collect();
        let whom: Vec<_> = wait.whom.iter().map(|(name, _)| Rc::clone(name)).collect();
        assert_eq!(whom, silent, "{place}: {name}");
        assert!(!whom.is_empty(), "{place}: {name} waits for nobody");
        assert!(wait.until.is_none_or(|until| until == waiting.until), "{place}: {name}");
    }
    let wait = waits.next();
    assert_eq!(wait.is_some(), work.is_some(), "{place}: {name}");
    assert!(waits.next().is_none(), "{place}: {name}");
    if let (Some(wait), Some(work)) = (wait, work) {
        compare_awaited(world, &host.node, work, wait, place);
    }
}

/// Checks that `wait` names exactly the replicas whose answers the coordinator `node` still lacks.
fn compare_awaited(world: &World, node: &Node, work: &RequestInFlight, wait: &Wait, place: &str) {
    let (name, op) = (&wait.who, work.request.op);
    let whom: BTreeSet<_> = wait.whom.iter().map(|(name, _)| Rc::clone(name)).collect();
    let awaited: BTreeSet<NodeId> = match &work.coordination {
        Coordination::Get { repairing: Some(repairing), .. } => {
            repairing.open.iter().map(|repair| repair.replica.holder).collect()
        }
        _ => {
            let waiting = work.asked().iter().filter(|one| one.state == put::Asked::Waiting);
            waiting.map(|one| one.replica.holder).collect()
        }
    };
    let (key, n) = (work.request.key, work.request.counts_by(&world.cluster().policy).n);
    let unconfirmed = node.unconfirmed(op, key, n);
    let awaited: BTreeSet<NodeId> = awaited.into_iter().chain(unconfirmed).collect();
    let names = awaited.iter().map(|node| Rc::clone(world.names().node(*node)));
    assert_eq!(whom, names.collect(), "{place}: {name}");
    assert!(wait.until.is_none_or(|until| until <= work.deadline), "{place}: {name}");
}

/// Checks that the route shown for a request starts at its client, and matches the messages in the trace.
fn compare_path(history: &History, request: &RequestPanel, place: &str) {
    let world = history.world();
    let mut sent = BTreeSet::new();
    for event in history.trace() {
        if let TraceKind::Sent(flight) = &event.kind
            && let Message::Request(other) = &flight.envelope.message
            && other.op.0 == request.op
        {
            let names = world.names();
            sent.insert((
                Rc::clone(names.endpoint(flight.envelope.from)),
                Rc::clone(names.endpoint(flight.envelope.to)),
            ));
        }
        if let TraceKind::Connects(one) = &event.kind
            && one.op.0 == request.op
        {
            let names = world.names();
            sent.insert((Rc::clone(names.endpoint(one.from)), Rc::clone(names.node(one.to))));
        }
    }
    let mut shown = BTreeSet::new();
    for way in &request.path {
        let mut from = &way.from;
        for hop in &way.hops {
            shown.insert((Rc::clone(from), Rc::clone(&hop.to)));
            from = &hop.to;
        }
    }
    assert_eq!(shown, sent, "{place}");
    assert!(request.path.first().is_none_or(|way| way.from == request.client), "{place}");
}

fn compare_gauges(history: &History, depiction: &Depiction, request: &RequestPanel, place: &str) {
    let world = history.world();
    for (host, glyph) in world.hosts().iter().zip(depiction.stage.nodes.iter()) {
        let Some(gauge) = &glyph.gauge else { continue };
        let progress = (gauge.needed, gauge.filled);
        let shown = request.coordinations.iter().filter(|one| one.node == glyph.name);
        let told = shown.map(|one| (one.needed, one.filled));
        let works = host.node.work().values().map(RequestInFlight::progress);
        let mut all = told.chain(works).chain(host.node.paxos_progress());
        assert!(all.any(|one| one == progress), "{place}");
    }
}

/// Returns the messages that the trace has put into a node's queue, and not taken out again.
fn queued(history: &History) -> BTreeSet<u64> {
    let mut queued = BTreeSet::new();
    for event in history.trace() {
        let TraceKind::Job(job, step) = &event.kind else { continue };
        // A job is opaque, but a message's job prints as "m12 at ...".
        let text = job.to_string();
        let id =
            text.strip_prefix('m').and_then(|rest| rest.split(' ').next()?.parse::<u64>().ok());
        match step {
            JobStep::Queued => queued.extend(id),
            _ => queued.retain(|other| Some(*other) != id),
        }
    }
    queued
}

/// Checks the displayed status of every in-flight, stalled, queued and held message.
fn compare_messages(history: &History, depiction: &Depiction, place: &str) {
    let world = history.world();
    let under_way = world.flights().chain(world.held()).chain(world.stalled());
    let told = under_way.filter(|flight| !flight.envelope.message.kind().is_background());
    let engine: BTreeSet<u64> = told.map(|flight| flight.id.0).chain(queued(history)).collect();
    let flights =
        depiction.stage.flights.iter().filter(|flight| flight.status != FlightStatus::Lost);
    assert_eq!(flights.map(|flight| flight.id).collect::<BTreeSet<u64>>(), engine, "{place}");
    let arriving = world.flights().chain(world.held()).filter(|flight| {
        !flight.envelope.message.kind().is_background() && world.loss_ahead(flight).is_none()
    });
    assert_eq!(depiction.in_flight, arriving.count(), "{place}");
}

fn fates(depiction: &Depiction) -> BTreeMap<u64, FlightStatus> {
    depiction.stage.flights.iter().map(|flight| (flight.id, flight.status)).collect()
}

/// Checks that messages arrive or get lost as the depiction predicted.
fn compare_fates(before: &BTreeMap<u64, FlightStatus>, happened: &[TraceEvent], place: &str) {
    if happened.iter().any(|event| matches!(event.kind, TraceKind::Commanded(_))) {
        return;
    }
    let was = |id: FlightId| before.get(&id.0).copied();
    for event in happened {
        match &event.kind {
            TraceKind::Lost(flight, _) => {
                assert!(
                    was(flight.id).is_none_or(|status| status == FlightStatus::Doomed),
                    "{place}"
                );
            }
            TraceKind::Delivered(flight) => {
                assert!(
                    was(flight.id).is_none_or(|status| status != FlightStatus::Doomed),
                    "{place}"
                );
            }
            _ => {}
        }
    }
}
