//! Plays seeded demos through the page's messages, and judges every request by the textbook alone: a strict quorum
//! needs W or R live replicas within the client's reach, and a sloppy one that many live nodes.

use super::live::{click, replicas, request, workbench};
use crate::app::{ClientMsg, ClusterMsg, Model};
use crate::checked::narrow;
use crate::depiction::End;
use crate::dynamo::message::Outcome;
use crate::dynamo::policy::System;
use crate::effort;
use crate::sim::random::{Stream, StreamPurpose};
use crate::text::log;
use std::collections::BTreeMap;

const DEMOS: u64 = 2_000;
/// The sampling interval for the random demos. An ordinary test run plays only one in this many.
const STRIDE: usize = 25;
const ACTIONS: usize = 24;
const CLIENTS: usize = 2;
/// The most tries that a request may need, if it times out while its coordinator discovers dead nodes.
const TRIES: usize = 3;
/// The largest number of nodes at which Dynamo still discovers all dead nodes within one request's time-out.
const SMALL_RING: usize = 8;

/// The known reasons why a request's outcome may differ from what the textbook's quorum rules predict.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Exception {
    /// A node discovers a dead peer only by waiting for it in vain (Dynamo, section 4.8.3), and those waits add up.
    FindsTheDead,
    /// One Riak node can stand in for several replicas, and counts once for each (`riak_core_apl:get_apl_ann`).
    CountsTwice,
    /// A Cassandra read asks R replicas and at most one more (`AbstractReadExecutor`). It avoids a dead replica only after
    /// its heartbeats have been missing for long enough (`FailureDetector`).
    AsksOneMore,
}

impl Exception {
    /// Returns the words with which a headline names this exception.
    const fn reason(self) -> &'static str {
        match self {
            Self::FindsTheDead => log::SEARCH_TOOK_TOO_LONG,
            Self::CountsTwice => log::COUNTS_TWICE,
            Self::AsksOneMore => log::ASKS_ONE_MORE,
        }
    }
}

/// A randomly generated lecture demo, as a class would see it: the settings, and what the lecturer did.
struct Demo {
    model: Model,
    system: System,
    is_sloppy: bool,
    r: usize,
    w: usize,
    replicas: Vec<usize>,
    is_alive: Vec<bool>,
    /// The side of the network partition that each node is on, followed by each client's side. All are equal without a
    /// partition.
    sides: Vec<u64>,
    /// The link and the messages so far, for a failure's report.
    story: Vec<String>,
}

impl Demo {
    fn new(system: System, dice: &mut Stream) -> Self {
        let nodes = 3 + dice.below(14);
        // Half of the demos have the usual three replicas.
        let n = if dice.below(2) == 0 { 3 } else { 1 + dice.below(nodes) };
        let r = 1 + dice.below(n);
        let w = 1 + dice.below(n);
        // Cassandra has no sloppy quorum.
        let is_sloppy = system != System::Cassandra && dice.below(2) == 0;
        let sloppy = if is_sloppy { "on" } else { "off" };
        let link =
            format!("preset={}&nodes={nodes}&n={n}&r={r}&w={w}&sloppy={sloppy}", system.name());
        let model = workbench(&link);
        Self {
            replicas: replicas(&model).into_iter().map(usize::from).collect(),
            model,
            system,
            is_sloppy,
            r: narrow(r),
            w: narrow(w),
            is_alive: vec![true; narrow(nodes)],
            sides: vec![0; narrow::<usize>(nodes) + CLIENTS],
            story: vec![link],
        }
    }

    fn send(&mut self, msg: ClusterMsg) {
        self.story.push(format!("{msg:?}"));
        click(&mut self.model, msg);
    }

    fn kill(&mut self, node: usize) {
        if std::mem::replace(&mut self.is_alive[node], false) {
            self.send(ClusterMsg::Crash(narrow(node)));
        }
    }

    fn restart_one(&mut self, dice: &mut Stream) {
        let dead = Vec::from_iter((0..self.is_alive.len()).filter(|node| !self.is_alive[*node]));
        if !dead.is_empty() {
            let node = dead[pick(dice, dead.len())];
            self.is_alive[node] = true;
            self.send(ClusterMsg::restart(narrow(node)));
        }
    }

    fn split_or_heal(&mut self, dice: &mut Stream) {
        if self.sides.contains(&1) {
            self.sides.fill(0);
            return self.send(ClusterMsg::heal());
        }
        let nodes = self.is_alive.len();
        self.sides.fill_with(|| dice.below(2));
        // Each side has a node.
        let first = pick(dice, nodes);
        self.sides[first] = 0;
        self.sides[(first + 1) % nodes] = 1;
        let mut groups = vec![Vec::new(), Vec::new()];
        for (at, side) in self.sides.iter().enumerate() {
            let end = match at.checked_sub(nodes) {
                Some(client) => End::Client(narrow(client)),
                None => End::Node(narrow(at)),
            };
            groups[narrow::<usize>(*side)].push(end);
        }
        self.send(ClusterMsg::Partition { groups, one_way: false });
    }

    /// Counts the live nodes that a client can reach and that may count toward its quorum.
    fn within_reach(&self, client: usize) -> usize {
        let side = self.sides[self.is_alive.len() + client];
        let counts = |node: &usize| self.is_sloppy || self.replicas.contains(node);
        let nodes = (0..self.is_alive.len()).filter(counts);
        nodes.filter(|node| self.is_alive[*node] && self.sides[*node] == side).count()
    }

    fn outcome(&mut self, client: usize, msg: &ClientMsg) -> Outcome {
        self.story.push(format!("client {client}: {msg:?}"));
        request(&mut self.model, narrow(client), msg.clone())
    }

    /// Sends a request and compares its outcome with what the textbook's quorum rules predict. Returns the known exception
    /// that explains a difference, if any. Panics unless the page's headline names that exception.
    fn judge(&mut self, client: usize, msg: &ClientMsg) -> Option<Exception> {
        let is_get = *msg == ClientMsg::Get;
        let reached = self.within_reach(client);
        let should_succeed = reached >= if is_get { self.r } else { self.w };
        let mut excuse = None;
        for _ in 0..TRIES {
            let outcome = self.outcome(client, msg);
            if (outcome == Outcome::Ok) == should_succeed {
                return excuse;
            }
            let is_small = self.is_alive.len() <= SMALL_RING;
            let exception = match (self.system, outcome) {
                (System::Dynamo, _) if is_small => None,
                (System::Riak, Outcome::Ok) if self.is_sloppy && reached > 0 => {
                    Some(Exception::CountsTwice)
                }
                (System::Cassandra, Outcome::Unknown) if is_get => Some(Exception::AsksOneMore),
                (_, Outcome::Unknown) => Some(Exception::FindsTheDead),
                _ => None,
            };
            let headline = self.model.depiction().headline.clone().expect("a headline").text;
            assert!(
                exception.is_some_and(|it| headline.contains(it.reason())),
                "{outcome:?} with {reached} within reach: {headline} {:#?}",
                self.story
            );
            excuse = exception;
            if excuse != Some(Exception::FindsTheDead) {
                return excuse;
            }
        }
        panic!("no success in {TRIES} tries: {:#?}", self.story)
    }
}

fn pick(dice: &mut Stream, count: usize) -> usize {
    narrow(dice.below(narrow(count)))
}

/// Plays random demos on `system`, and prints how many requests fell under each `Exception` to the textbook.
fn play(system: System) {
    let mut counts = BTreeMap::<Option<Exception>, u32>::new();
    for seed in effort::thinned(effort::sample(0..DEMOS, STRIDE, 0), 8) {
        let dice = &mut Stream::new(seed, StreamPurpose::Practice);
        let mut demo = Demo::new(system, dice);
        let nodes = demo.is_alive.len();
        for _ in 0..ACTIONS {
            match dice.below(16) {
                0..=1 => demo.kill(demo.replicas[pick(dice, demo.replicas.len())]),
                2 => demo.kill(pick(dice, nodes)),
                3 => (0..pick(dice, 2 * nodes)).for_each(|_| demo.kill(pick(dice, nodes))),
                4..=5 => (0..=pick(dice, 3)).for_each(|_| demo.restart_one(dice)),
                6 => demo.split_or_heal(dice),
                roll => {
                    let msg = if roll < 12 { ClientMsg::Put } else { ClientMsg::Get };
                    *counts.entry(demo.judge(pick(dice, CLIENTS), &msg)).or_default() += 1;
                }
            }
        }
    }
    println!("{system:?}: {counts:?}");
}

#[test]
fn dynamo_follows_the_textbook() {
    play(System::Dynamo);
}

#[test]
fn riak_follows_the_textbook() {
    play(System::Riak);
}

#[test]
fn cassandra_follows_the_textbook() {
    play(System::Cassandra);
}
