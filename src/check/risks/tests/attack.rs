//! Tries to disprove every "No" answer and fault-tolerance number, using random faults, rules and data centers. The
//! judge here knows only the clients' replies and the nodes' stores. `RISK_SEEDS=5000` tries more.

use super::{assess, setup};
use crate::check::risks::{Assessment, Risk, RiskAnswer};
use crate::dynamo::data_centers::{DataCenter, DataCenters, Rack};
use crate::dynamo::ids::{ClientId, Endpoint, NodeId, OpId};
use crate::dynamo::policy::{Coordinator, Knob, PRESETS, Policy, Quorum, QuorumMode, Versioning};
use crate::dynamo::quorum::level::{Level, Needed};
use crate::dynamo::value::Value;
use crate::dynamo::version::Record;
use crate::sim::command::{ClientOp, Command, Invocation, WriteContext};
use crate::sim::faults::{LinkEffect, LinkRule};
use crate::sim::history::History;
use crate::sim::ledger::{Ledger, OpRecord};
use crate::sim::network_preset::NetworkPreset;
use crate::sim::random::{Stream, StreamPurpose};
use crate::sim::setup::Setup;
use crate::sim::story::with_replies;
use crate::sim::world::World;
use crate::time::{SimDuration, SimTime};
use std::collections::BTreeSet;
use std::rc::Rc;

const KEY: &str = "x";
const CLIENTS: usize = 3;

struct Dice(Stream);

impl Dice {
    fn new(seed: u64) -> Self {
        Self(Stream::new(seed, StreamPurpose::Tokens))
    }

    fn below(&mut self, limit: usize) -> usize {
        self.0.below(limit as u64) as usize
    }

    fn pick<T: Clone>(&mut self, all: &[T]) -> T {
        all[self.below(all.len())].clone()
    }

    fn nodes(&mut self, count: usize, of: usize) -> Vec<NodeId> {
        let mut all = Vec::from_iter((0..of as u16).map(NodeId));
        (0..count).map(|_| all.swap_remove(self.below(all.len()))).collect()
    }
}

/// Returns Cassandra in two or three data centers of uneven sizes.
fn random_centers(dice: &mut Dice, seed: u64) -> Setup {
    use Level::{All, Any, EachQuorum, LocalOne, LocalQuorum, One};
    let sizes = Vec::from_iter((0..2 + dice.below(2)).map(|_| 1 + dice.below(3)));
    let nodes = sizes.iter().sum::<usize>() as u8;
    let mut setup = setup(Policy::of_new_cluster("cassandra"), nodes, seed);
    let (mut names, mut centers, mut racks) = (setup.names.nodes.iter(), Vec::new(), Vec::new());
    for (center, size) in (0..).zip(sizes) {
        let (name, n) = (Rc::from(format!("dc{center}")), (size - dice.below(size.min(2))) as u8);
        let listed = names.by_ref().take(size).cloned().collect();
        racks.push(Rack { name: Rc::clone(&name), center, listed });
        centers.push(DataCenter { name, n });
    }
    let n = centers.iter().map(|it| it.n).sum();
    let mut all = DataCenters::new(centers, racks, vec![0, 1, 0]);
    setup.names.nodes.iter().for_each(|it| all.add_node(it));
    let r = dice.pick(&[One, LocalOne, LocalQuorum, Level::Quorum, EachQuorum, All]);
    let w = dice.pick(&[Any, LocalOne, LocalQuorum, Level::Quorum, EachQuorum, All]);
    setup.policy.quorum = Quorum { r, w, centers: all.copies(), ..Quorum::of(n, 1, 1) };
    setup.data_centers = Some(Rc::new(all));
    setup
}

fn random_setup(dice: &mut Dice, seed: u64) -> (&'static str, Setup) {
    if dice.below(5) == 0 {
        return ("cassandra", random_centers(dice, seed));
    }
    let preset = PRESETS[dice.pick(&[0, 0, 0, 1, 2, 2, 3, 3, 4])].name;
    let (mut policy, nodes) = (Policy::of_new_cluster(preset), 1 + dice.below(7));
    let n = if preset == "mysql" { nodes } else { 1 + dice.below(nodes.min(5)) };
    // A No needs large quorums.
    let mut count = || 1 + dice.below(n).max(dice.below(n)) as u8;
    policy.quorum = Quorum::of(n as u8, count(), count());
    let (pr, pw) = (Level::Count(count()), Level::Count(count()));
    if matches!(preset, "dynamo" | "riak") {
        (policy.quorum.pr, policy.quorum.pw) =
            (dice.pick(&[None, Some(pr)]), dice.pick(&[None, Some(pw)]));
        policy.notfound_ok = dice.below(5) > 0;
        policy.basic_quorum = dice.below(3) == 0;
    }
    if policy.has_leaders() && dice.below(2) == 0 {
        policy.quorum.r = Level::Leader;
    }
    let rows = [
        Knob::QuorumMode,
        Knob::Versioning,
        Knob::ReadRepair,
        Knob::HintedHandoff,
        Knob::AntiEntropy,
    ];
    for knob in rows {
        if !policy.has_leaders() && dice.below(2) == 0 {
            let value = dice.pick(&knob.choices(&policy));
            knob.set(&mut policy, value);
        }
    }
    if preset == "dynamo" && seed.is_multiple_of(3) {
        policy.coordinator = Coordinator::Client;
        policy.fit_to_clients();
    }
    policy.virtual_nodes = dice.pick(&[1, 8]);
    (preset, setup(policy, nodes as u8, seed))
}

struct Attack<'a> {
    dice: &'a mut Dice,
    run: History,
    now: SimTime,
    nodes: usize,
}

impl<'a> Attack<'a> {
    fn new(setup: &Setup, dice: &'a mut Dice) -> Self {
        Self { dice, run: History::new(setup), now: SimTime::ZERO, nodes: setup.names.nodes.len() }
    }

    fn act(&mut self, command: Command) {
        assert!(self.run.act(self.now, command));
    }

    fn pass(&mut self, ms: u64, mut watch: impl FnMut(&World)) {
        self.now += SimDuration::from_ms(ms);
        while self.run.next_at().is_some_and(|next| next <= self.now) && self.run.step() {
            watch(self.run.world());
        }
    }

    fn node(&mut self) -> NodeId {
        NodeId(self.dice.below(self.nodes) as u16)
    }

    fn request(&mut self, client: usize, via: NodeId, value: Option<Value>) {
        let operation =
            value.map_or(ClientOp::GET, |value| ClientOp::put(value, WriteContext::Last));
        let (client, key, needed) = (ClientId(client as u16), KEY.into(), Needed::default());
        self.act(Command::Invoke(Invocation {
            client,
            key,
            via: Some(via),
            fails_over: false,
            operation,
            needed,
        }));
    }

    /// Applies a random fault or recovery. It never loses a disk or changes the members.
    fn fault(&mut self) {
        let (one, other, size) = (self.node(), self.node(), self.dice.below(self.nodes + 1));
        let mut sides =
            Vec::from_iter(self.dice.nodes(self.nodes, self.nodes).into_iter().map(Endpoint::from));
        let delay = LinkEffect::Delay(SimDuration::from_ms(self.dice.pick(&[30, 70, 150, 400])));
        let (mut from, mut to) = (Endpoint::from(one), Endpoint::from(other));
        if self.run.world().cluster().policy.clients_ask_replicas() {
            let client = Endpoint::Client(ClientId(self.dice.below(CLIENTS) as u16));
            (from, to) = self.dice.pick(&[(from, to), (client, to), (from, client)]);
        }
        let link = |effect| Command::Link(LinkRule { from, to, kind: None, effect });
        let offset_us = self.dice.pick(&[-5_000_000, 100_000, 5_000_000]);
        let command = match self.dice.below(17) {
            0 => Command::Kill(vec![one]),
            1 => Command::Crash(vec![one]),
            2 | 3 => Command::Restart((0..self.nodes as u16).map(NodeId).collect()),
            4 => Command::Partition(vec![sides.split_off(size), sides]),
            5 | 6 => Command::Heal,
            7..=9 => link(delay),
            10 => link(LinkEffect::Drop),
            11 => Command::Network(Box::new(self.dice.pick(&NetworkPreset::ALL).network())),
            14 => Command::Pause(vec![one]),
            15 | 16 => Command::Resume((0..self.nodes as u16).map(NodeId).collect()),
            12 => Command::Skew(one.into(), offset_us),
            _ => Command::Skew(
                Endpoint::Client(ClientId(self.dice.below(CLIENTS) as u16)),
                offset_us,
            ),
        };
        self.act(command);
    }

    /// Plays random gets, puts and faults. Each put adds a new item to all the items that its client has seen, so no
    /// item is ever removed on purpose.
    fn shop(mut self) -> History {
        for turn in 0..40 {
            let (client, via) = (self.dice.below(CLIENTS), self.node());
            match self.dice.below(5) {
                0 => self.fault(),
                1 | 2 => self.request(client, via, None),
                _ => {
                    let ledger = Ledger::of(self.run.trace());
                    let own = ledger.iter().filter(|it| usize::from(it.client.0) == client);
                    let mut cart: BTreeSet<Rc<str>> = own.flat_map(seen).collect();
                    cart.insert(format!("i{turn}").into());
                    self.request(client, via, Some(Value::cart(cart.iter().map(AsRef::as_ref))));
                }
            }
            let gap = self.dice.pick(&[3, 20, 50, 50, 120, 600]);
            self.pass(gap, |_| {});
        }
        self.pass(1_500, |_| {});
        self.run
    }
}

fn items(record: &Record) -> impl Iterator<Item = Rc<str>> {
    record.values().flat_map(Value::items).cloned()
}

/// Returns the items that a put wrote, or that a get returned.
fn seen(request: &OpRecord) -> BTreeSet<Rc<str>> {
    match &request.value {
        Some(value) => value.items().iter().cloned().collect(),
        None => request.record.iter().flat_map(|it| items(it)).collect(),
    }
}

/// Returns the items on each disk, hints included.
fn disks(world: &World) -> Vec<BTreeSet<Rc<str>>> {
    let key = world.names().key_or_unused(KEY).id;
    let on_disk = |host: &crate::sim::world::Host| {
        let store = host.node.store();
        let own = store.get(key, crate::dynamo::quorum::plan::Replica::own(host.node.id()));
        let hinted = store.hinted().map(|(_, _, record)| record);
        let hints = (0..world.hosts().len() as u16).flat_map(|it| store.hints().of(NodeId(it)));
        own.into_iter()
            .chain(hinted)
            .chain(hints.map(|it| &it.record))
            .flat_map(|it| items(it))
            .collect()
    };
    world.hosts().iter().map(on_disk).collect()
}

fn precedes(first: &OpRecord, second: &OpRecord) -> bool {
    first.is_acknowledged() && first.completed_event < Some(second.invoked_event)
}

fn has_happened(risk: Risk, run: &History) -> bool {
    let (ledger, policy) = (Ledger::of(run.trace()), &run.world().cluster().policy);
    let done = |is_write| {
        ledger.iter().filter(move |it| it.is_acknowledged() && it.is_write() == is_write)
    };
    let version = |get: &OpRecord| get.record.as_ref().and_then(|it| it.siblings.first().cloned());
    let source = |get: &OpRecord| version(get).and_then(|it| ledger.get(it.origin));
    // A store without siblings returns one put. Last write wins orders them by timestamp, and a leader by time.
    let lacks = |get: &OpRecord, known: &OpRecord| match policy.versioning {
        _ if policy.has_leaders() => {
            let put = if known.is_write() { Some(known) } else { source(known) };
            put.is_some_and(|put| source(get).is_none_or(|old| precedes(old, put)))
        }
        Versioning::LastWriteWins => {
            version(get).map(|it| it.timestamp_us) < version(known).map(|it| it.timestamp_us)
        }
        _ => !seen(known).is_subset(&seen(get)),
    };
    match risk {
        Risk::StaleRead => {
            done(false).any(|get| done(true).any(|put| precedes(put, get) && lacks(get, put)))
        }
        Risk::BackInTime => done(false).any(|get| {
            done(false).any(|old| old.client == get.client && precedes(old, get) && lacks(get, old))
        }),
        _ => {
            let stored: BTreeSet<Rc<str>> = disks(run.world()).into_iter().flatten().collect();
            done(true).any(|put| !seen(put).is_subset(&stored))
        }
    }
}

/// Returns true if a request already fails with only `count - 1` nodes down, even though every running node suspects the
/// nodes that are down.
fn fails_sooner(risk: Risk, count: usize, mut attack: Attack<'_>) -> bool {
    let mut up = attack.dice.nodes(attack.nodes, attack.nodes);
    let down = up.split_off(attack.nodes + 1 - count);
    attack.act(Command::Kill(down.clone()));
    for (node, peer) in up.iter().flat_map(|node| down.iter().map(move |peer| (*node, *peer))) {
        attack.act(Command::Suspect(node, peer));
    }
    let (world, is_put) = (Rc::clone(attack.run.world()), risk == Risk::PutFails);
    // A follower sends the client on to its leader.
    let walk = world.cluster().view.nodes_from(world.names().key_or_unused(KEY));
    let leader = walk
        .into_iter()
        .find(|it| up.contains(it))
        .filter(|_| world.cluster().policy.has_leaders());
    attack.request(0, leader.unwrap_or(up[0]), is_put.then(|| Value::cart(["milk"])));
    let run = with_replies(attack.run);
    !Ledger::of(run.trace()).get(OpId(0)).is_some_and(OpRecord::is_acknowledged)
}

/// Makes one put amid random faults. Returns true if, at some moment after the put is acknowledged, fewer than `count`
/// disks hold it.
fn has_fewer_copies(count: usize, mut attack: Attack<'_>) -> bool {
    (0..attack.dice.below(10)).for_each(|_| attack.fault());
    let via = attack.node();
    attack.request(0, via, Some(Value::cart(["milk"])));
    let mut holders = Vec::new();
    for _ in 0..8 {
        let gap = attack.dice.pick(&[10, 70, 200, 500]);
        attack.pass(gap, |world| {
            holders.push((
                world.trace_length(),
                disks(world).iter().filter(|it| !it.is_empty()).count(),
            ))
        });
        attack.fault();
    }
    let ledger = Ledger::of(attack.run.trace());
    let saved = ledger.iter().find(|it| it.is_acknowledged()).and_then(|it| it.completed_event);
    saved.is_some_and(|saved| holders.iter().any(|(event, held)| *event > saved && *held < count))
}

fn is_beaten(claim: &Assessment, setup: &Setup, dice: &mut Dice) -> bool {
    let attack = Attack::new(setup, dice);
    match (claim.risk, claim.answer, claim.count) {
        (risk, RiskAnswer::No(_), _) => has_happened(risk, &attack.shop()),
        (Risk::LostWrite, _, Some(count)) => has_fewer_copies(count, attack),
        (risk, _, Some(count @ 1..)) => fails_sooner(risk, count, attack),
        _ => false,
    }
}

#[test]
fn random_faults_beat_no_answer() {
    let usual = crate::effort::small_or(60, 400);
    let seeds = std::env::var("RISK_SEEDS").map_or(usual, |it| it.parse().expect("a number"));
    let (mut beaten, mut attacked) = (Vec::new(), [0; 6]);
    for seed in 0..seeds {
        let mut dice = Dice::new(seed);
        let (preset, setup) = random_setup(&mut dice, seed);
        for (claim, attacks) in assess(preset, &setup).iter().zip(&mut attacked) {
            *attacks +=
                u64::from(claim.count.is_some() || matches!(claim.answer, RiskAnswer::No(_)));
            if (0..3).any(|_| is_beaten(claim, &setup, &mut dice)) {
                let Policy { quorum, versioning, .. } = setup.policy;
                let (nodes, is_sloppy) = (setup.names.nodes.len(), setup.policy.uses_stand_ins());
                beaten.push(format!(
                    "seed {seed}: {:?} {:?} {:?} on {preset}, {nodes} nodes, {quorum:?} {versioning:?} sloppy={is_sloppy}",
                    claim.risk, claim.answer, claim.count
                ));
            }
        }
    }
    assert!(beaten.is_empty(), "{beaten:#?}");
    assert!(attacked.iter().all(|it| *it > seeds / 5), "{attacked:?}");
}

#[test]
fn random_faults_beat_planted_answers() {
    let cluster = |mode, r, w| setup(super::dynamo(mode, 3, r, w), 6, 1);
    let strict = |r, w| cluster(QuorumMode::Strict, r, w);
    let mut by_time = strict(2, 2);
    by_time.policy.versioning = Versioning::LastWriteWins;
    // Each answer for the first cluster is planted in the second.
    let cases = [
        (Risk::StaleRead, strict(2, 2), cluster(QuorumMode::Sloppy, 2, 2)),
        (Risk::BackInTime, strict(3, 1), strict(1, 1)),
        (Risk::LostUpdate, strict(2, 2), by_time),
        (Risk::PutFails, strict(2, 2), strict(2, 3)),
        (Risk::GetFails, strict(2, 2), strict(3, 2)),
        (Risk::LostWrite, strict(2, 2), strict(2, 1)),
    ];
    for (risk, honest, other) in cases {
        let claims = assess("dynamo", &honest);
        let claim = claims.iter().find(|it| it.risk == risk).expect("an answer");
        assert!((0..300).any(|seed| is_beaten(claim, &other, &mut Dice::new(seed))), "{risk:?}");
    }
}
