//! The displayed versions, clocks, timestamps, contexts, offsets, stale reads and lost writes match the
//! engine after every step of every scenario.

mod graph;

use crate::check::judge;
use crate::check::staleness::missed_by;
use crate::depiction::{
    Activity, Agreement, ClockEntry, Depiction, NodeState, Replaces, Sibling, VersionClock,
    VersionGlyph,
};
use crate::dynamo::clock::{Dot, VectorClock};
use crate::dynamo::ids::{Key, NodeId, OpId};
use crate::dynamo::message::Outcome;
use crate::dynamo::note::Note;
use crate::dynamo::policy::Versioning;
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::reconcile;
use crate::dynamo::value::Value;
use crate::dynamo::version::{Record, Version};
use crate::effort;
use crate::projection::{DepictionCache, Selection, View};
use crate::scenario;
use crate::sim::client::OpKind;
use crate::sim::command::Command;
use crate::sim::history::{Cursor, History};
use crate::sim::ledger::Ledger;
use crate::sim::names::Names;
use crate::sim::trace::TraceKind;
use crate::sim::world::{Health, World};
use crate::tests::it::traced_files;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// The versions of each write. There are several if more than one node coordinated it.
type Known = BTreeMap<OpId, Vec<Rc<Version>>>;

/// What the page draws and what the engine holds, for one key at one step.
struct ShownRun<'a> {
    history: &'a History,
    world: &'a World,
    ledger: &'a Ledger,
    initial: Option<Value>,
    key: Key,
    versions: &'a Known,
    /// The result of reconciling the copies on all nodes that are up.
    whole: Option<Rc<Record>>,
    depiction: Depiction,
    what: String,
}

#[test]
fn displayed_versions_match_the_engine() {
    let mut seen = BTreeSet::new();
    for path in effort::thinned(traced_files(), 31) {
        let text = std::fs::read_to_string(&path).expect("a readable file");
        let mut history = scenario::play(&scenario::parse(&text).expect("well formed")).history;
        let file = path.file_stem().unwrap_or_default().to_string_lossy().into_owned();
        watch(&file, &mut history, &mut seen);
    }
    // Each case must occur in some scenario, or the checks above would be vacuous.
    let all = ["apart", "list", "shared", "time", "offset", "stale", "lost", "lost to", "siblings"];
    let missing: Vec<_> = all.into_iter().filter(|one| !seen.contains(one)).collect();
    assert!(effort::is_small() || missing.is_empty(), "no scenario shows {missing:?}");
}

fn watch(file: &str, history: &mut History, seen: &mut BTreeSet<&'static str>) {
    let names: Vec<(Rc<str>, Key)> =
        history.edge_world().names().keys().map(|(name, key)| (Rc::clone(name), key)).collect();
    let initial = |(name, _): &(Rc<str>, Key)| judge::initial(history.commands(), name);
    let initials: Vec<Option<Value>> = names.iter().map(initial).collect();
    let mut caches: Vec<DepictionCache> = names.iter().map(|_| DepictionCache::default()).collect();
    let mut letters = vec![BTreeMap::new(); names.len()];
    let (mut ledger, mut versions, mut read) = (Ledger::default(), BTreeMap::new(), 0);
    let stride = effort::stride() as u64;
    for step in 0..=history.edge().0 {
        history.seek(Cursor(step));
        ledger.catch_up(history.trace());
        for event in &history.trace()[read..] {
            if let TraceKind::Noted(_, note) = &event.kind {
                remark(note, &mut versions);
            }
        }
        // Seeded values produce no notes.
        for host in history.world().hosts() {
            host.node.store().own().for_each(|(_, record)| collect(record, &mut versions));
        }
        read = history.trace().len();
        if !(history.edge().0 - step).is_multiple_of(stride) {
            continue;
        }
        let each = names.iter().zip(&initials).zip(caches.iter_mut().zip(&mut letters));
        for (((name, key), initial), (cache, letters)) in each {
            if history.world().names().find_key(name).is_none() {
                continue;
            }
            let selection = Selection { key: Rc::clone(name), ..Selection::default() };
            let time = history.world().now();
            let depiction = cache.depiction(&View { history, time, selection: &selection });
            let moment = ShownRun {
                history,
                world: history.world(),
                ledger: &ledger,
                initial: initial.clone(),
                key: *key,
                versions: &versions,
                whole: whole(history.world(), *key),
                depiction,
                what: format!("{file}, step {step}, key {name}"),
            };
            moment.check(seen);
            moment.check_letters(letters);
        }
    }
}

/// Collects the versions from a coordinator's or replica's note.
fn remark(note: &Note, versions: &mut Known) {
    if let Note::Coordinates { writes: Some(record), .. } | Note::Stored { record, .. } = note {
        collect(record, versions);
    }
}

fn collect(record: &Record, versions: &mut Known) {
    for version in record.siblings.iter().filter(|version| version.writers().len() == 1) {
        let known = versions.entry(version.origin).or_default();
        let is_same = |other: &Rc<Version>| {
            (other.dot, other.timestamp_us) == (version.dot, version.timestamp_us)
        };
        if !known.iter().any(is_same) {
            known.push(Rc::clone(version));
        }
    }
}

fn whole(world: &World, key: Key) -> Option<Rc<Record>> {
    let up = world.hosts().iter().filter(|host| host.health != Health::Down);
    let records = up.flat_map(|host| {
        let own = host.node.store().own().filter(|(own, _)| *own == key.id);
        let hinted = host.node.store().hinted().filter(|(_, of, _)| *of == key.id);
        own.map(|(_, record)| record).chain(hinted.map(|(_, _, record)| record))
    });
    reconcile::of_answers(world.cluster().policy.versioning_of_copies(), records)
}

impl ShownRun<'_> {
    fn check(&self, seen: &mut BTreeSet<&'static str>) {
        let panel = &self.depiction.versions;
        if self.copies().iter().any(|copy| copy.crdt.is_some()) {
            return assert!(
                panel.versions.is_empty(),
                "{}: a set or a counter has no versions",
                self.what
            );
        }
        self.check_live(panel, seen);
        self.check_clocks(panel, seen);
        self.check_lost(panel, seen);
        self.check_clients(seen);
        self.check_offsets(seen);
        self.check_rows(seen);
    }

    fn version(&self, glyph: &VersionGlyph) -> Option<&Rc<Version>> {
        let is_shown = |version: &&Rc<Version>| {
            let has_stamp = glyph.stamp_us.is_none_or(|stamp| stamp == version.timestamp_us);
            has_stamp && shows(self.world.names(), &glyph.clock, version)
        };
        let Some(op) = glyph.op else {
            // Seeded values have no request.
            return self.versions.values().flatten().find(is_shown);
        };
        let all = self.versions.get(&OpId(op)).filter(|_| !glyph.mixed)?;
        // A live row may keep the tombstone of the row it replaced.
        let stands = self.whole.iter().filter(|_| glyph.live).flat_map(|whole| &whole.siblings);
        let mut rows = stands.filter(|version| version.row.is_some());
        if let Some(row) = rows.find(|version| Some(version.origin.0) == glyph.op) {
            return Some(row);
        }
        // A request coordinated twice has two versions. The clock and timestamp identify the one shown.
        match all.as_slice() {
            [only] => Some(only),
            all => {
                let shown = all.iter().find(is_shown);
                assert!(shown.is_some(), "{}: {glyph:?} is none of {all:?}", self.what);
                shown
            }
        }
    }

    /// Returns the versions on all nodes that are up, including stand-ins.
    fn held(&self) -> Vec<&Rc<Version>> {
        self.copies().into_iter().flat_map(|record| &record.siblings).collect()
    }

    fn copies(&self) -> Vec<&Rc<Record>> {
        let up = self.world.hosts().iter().filter(|host| host.health != Health::Down);
        let records = up.flat_map(|host| {
            let store = host.node.store();
            let own = store.own().filter(|(key, _)| *key == self.key.id).map(|(_, record)| record);
            let kept = store.hinted().filter(|(_, key, _)| *key == self.key.id);
            own.chain(kept.map(|(_, _, record)| record))
        });
        records.collect()
    }

    fn check_clients(&self, seen: &mut BTreeSet<&'static str>) {
        let ShownRun { what, world, ledger, key, depiction, .. } = self;
        for (client, card) in world.clients().iter().zip(&depiction.clients) {
            assert_eq!(card.key, depiction.versions.key, "{what}");
            if !world.cluster().policy.has_leaders() {
                assert_eq!(card.context, entries(world.names(), &client.context(key.id)), "{what}");
            }
            let held = client.held.get(&key.id);
            assert_eq!(card.has_read, held.is_some(), "{what}");
            let siblings = held.map_or(&[][..], |held| &held.siblings);
            assert_siblings(world, &card.siblings, siblings, what);
            match &card.replaces {
                Replaces::Seen(values) | Replaces::SeenIfNothingElse(values) => {
                    let context = client.context(key.id);
                    let is_named = |version: &&Rc<Version>| {
                        version.dot.is_none_or(|dot| context.contains(dot))
                    };
                    let named = siblings.iter().filter(is_named).count();
                    assert_eq!(values.len(), named, "{what}");
                    let has_read = client.ended.is_some_and(|it| {
                        (it.kind, it.key, it.outcome) == (OpKind::Get, key.id, Outcome::Ok)
                    });
                    assert!(!has_read || named == siblings.len(), "{what}");
                }
                Replaces::Nothing => assert!(card.context.is_empty(), "{what}"),
                Replaces::LowerClocks => {
                    assert_eq!(world.cluster().policy.versioning, Versioning::ClockPerVersion);
                }
                Replaces::NothingThere => assert!(siblings.is_empty(), "{what}"),
                Replaces::Older | Replaces::Anything => {
                    let policy = &world.cluster().policy;
                    assert!(!policy.has_clocks() || policy.has_leaders(), "{what}");
                }
            }
            let ended = client.ended.filter(|_| client.pending.is_empty());
            let own = ended.filter(|ended| ended.key == key.id);
            let missed = own.and_then(|own| missed_by(ledger, own.op, self.initial.as_ref()));
            let shown = card.stale.as_ref().map(|stale| (OpId(stale.missed), stale.before));
            assert_eq!(shown, missed.map(|missed| (missed.write, missed.before)), "{what}");
            if let Some(own) = own {
                assert_eq!(card.activity == Activity::Stale, missed.is_some(), "{what}");
                let told_by = card.stale.iter().flat_map(|stale| &stale.answered);
                let told_by: Vec<u16> = told_by.map(|(node, _, _)| *node).collect();
                let heard = ledger.get(own.op).map_or(&[][..], |read| &read.told_by);
                let heard: Vec<u16> = heard.iter().map(|replica| replica.holder.0).collect();
                assert!(missed.is_none() || told_by == heard, "{what}");
                seen.extend(missed.map(|_| "stale"));
            }
        }
    }

    /// Returns how many microseconds a node's clock has gained since its drift rate was set, rounded to a whole
    /// millisecond.
    fn drifted_us(&self, node: NodeId) -> i64 {
        let latest = self.history.done().iter().rev().find_map(|it| match *it.command {
            Command::Drift(of, us_per_day) if of == node.into() => Some((it.at, us_per_day)),
            _ => None,
        });
        latest.map_or(0, |(at, us_per_day)| {
            let days = self.world.now().since(at).as_us() as f64 / 86_400e6;
            (days * us_per_day as f64 / 1e3).round() as i64 * 1_000
        })
    }

    fn check_offsets(&self, seen: &mut BTreeSet<&'static str>) {
        let ShownRun { what, world, depiction, .. } = self;
        for (host, glyph) in world.hosts().iter().zip(depiction.stage.nodes.iter()) {
            let offset_us = host.node.skew_us() + self.drifted_us(host.node.id());
            assert_eq!(glyph.offset_us, offset_us, "{what}");
            seen.extend((glyph.offset_us != 0).then_some("offset"));
        }
        let cards = depiction.clients.iter().zip(depiction.stage.clients.iter());
        for (client, (card, glyph)) in world.clients().iter().zip(cards) {
            assert_eq!(
                (card.offset_us, glyph.offset_us),
                (client.skew_us, client.skew_us),
                "{what}"
            );
        }
    }

    fn check_rows(&self, _: &mut BTreeSet<&'static str>) {
        let ShownRun { what, world, key, depiction, .. } = self;
        let panel = &depiction.replicas;
        let holds_nothing = panel.rows.iter().all(|row| row.siblings.is_empty());
        // A stand-in may have a version that no primary has.
        let mut primaries = panel.rows.iter().filter(|row| row.stands_in_for.is_none());
        let primary = primaries.find(|row| row.state != NodeState::Down);
        let has_all = primary.is_none_or(|row| {
            let store = world.hosts()[usize::from(row.node)].node.store();
            let copy = store.get(key.id, Replica::own(NodeId(row.node)));
            self.whole.as_ref().is_none_or(|whole| copy.is_some_and(|copy| copy.same_as(whole)))
        });
        let is_level = judge::has_converged(world, *key) && has_all;
        let expected = match (holds_nothing, is_level) {
            (true, _) => Agreement::Nothing,
            (false, true) => Agreement::Converged,
            (false, false) => Agreement::Diverged,
        };
        assert_eq!(panel.agreement, expected, "{what}");
        for row in panel.rows.iter().filter(|row| row.stands_in_for.is_none()) {
            let store = world.hosts()[usize::from(row.node)].node.store();
            let own = store.own().find(|(own, _)| *own == key.id);
            let record: Option<&Rc<Record>> = own.map(|(_, record)| record);
            let siblings = record.map_or(&[][..], |record| &record.siblings);
            assert_siblings(world, &row.siblings, siblings, what);
        }
    }
}

/// Returns an actor's name as the page shows it. Files call the writers of initial data "seed" and "fill", but the page has
/// one name for both.
fn shown_name(names: &Names, actor: crate::dynamo::clock::Actor) -> Rc<str> {
    let name = names.actor(actor);
    if ["seed", "fill"].contains(&&*name) { crate::text::log::seed_author().into() } else { name }
}

fn entries(names: &Names, clock: &VectorClock) -> Vec<ClockEntry> {
    let shown = clock.entries().iter().map(|entry| ClockEntry {
        actor: shown_name(names, entry.actor),
        color: match entry.actor {
            crate::dynamo::clock::Actor::Node(node, _) => {
                Some(crate::depiction::NodeColor(u8::try_from(node.0 % 8).unwrap_or(0)))
            }
            _ => None,
        },
        counter: entry.counter,
    });
    shown.collect()
}

/// Returns true if the displayed clock matches `version`.
fn shows(names: &Names, shown: &VersionClock, version: &Version) -> bool {
    let Some(dot) = version.dot else { return *shown == VersionClock::default() };
    match &shown.event {
        Some(event) => event.actor == shown_name(names, dot.actor) && event.counter == dot.counter,
        None => shown.entries == entries(names, &version.clock()),
    }
}

/// Asserts that the displayed clock is exactly the version's context plus its dot.
fn assert_clock(
    world: &World,
    shown: &VersionClock,
    version: &Version,
    what: &str,
    seen: &mut BTreeSet<&'static str>,
) {
    let Some(Dot { actor, counter }) = version.dot else {
        assert_eq!(*shown, VersionClock::default(), "{what}");
        return;
    };
    let (names, past) = (world.names(), version.past());
    let has_dots = world.cluster().policy.versioning_of_copies() == Versioning::DottedVersionVector;
    match &shown.event {
        None => {
            seen.insert("list");
            // A plain clock can't say that its writer skipped a number.
            assert!(!has_dots || past.counter(actor) + 1 == counter, "{what}: {version:?}");
            assert_eq!(shown.entries, entries(names, &version.clock()), "{what}");
        }
        Some(event) => {
            seen.insert("apart");
            assert!(has_dots, "{what}");
            assert_ne!(past.counter(actor) + 1, counter, "{what}: {version:?}");
            assert_eq!(
                (&event.actor, event.counter),
                (&shown_name(names, actor), counter),
                "{what}"
            );
            assert_eq!(shown.entries, entries(names, past), "{what}");
            let unseen =
                (past.counter(actor) + 1 < counter).then(|| (past.counter(actor) + 1, counter - 1));
            assert_eq!(shown.unseen, unseen, "{what}");
        }
    }
}

fn assert_siblings(world: &World, shown: &[Sibling], held: &[Rc<Version>], what: &str) {
    let newest = held.len().saturating_sub(shown.len());
    assert!(shown.len() == held.len() || shown.len() == 40, "{what}");
    let policy = &world.cluster().policy;
    let mut none = BTreeSet::new();
    for (shown, version) in shown.iter().zip(&held[newest..]) {
        assert_eq!(shown.id, version.origin.0, "{what}");
        let of_copies = policy.versioning_of_copies();
        let by_time = !policy.has_leaders()
            && matches!(of_copies, Versioning::LastWriteWins | Versioning::LastArrivalWins);
        assert_eq!(shown.stamp_us, by_time.then_some(version.timestamp_us), "{what}");
        let shares = policy.versioning == Versioning::VectorClock && held.len() > 1;
        if shares || policy.has_leaders() {
            assert_eq!(shown.clock, VersionClock::default(), "{what}");
        } else {
            assert_clock(world, &shown.clock, version, what, &mut none);
        }
    }
}
