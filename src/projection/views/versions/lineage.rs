//! The key's versions on the whole branch, and what the engine says about them at the cursor.

use super::ViewMoment;
use super::entry::Entry;
use super::verdict::needs_dots;
use crate::checked::narrow;
use crate::depiction::{HeldValue, Omit, Order};
use crate::dynamo::clock::{Actor, Dot, Relation, VectorClock};
use crate::dynamo::message::{Outcome, RequestBody};
use crate::dynamo::policy::Versioning;
use crate::dynamo::precedence::{has_replaced, replaces};
use crate::dynamo::version::{Version, joined_clock};
use crate::projection::clocks::{clock_entry, counters, order, time_stamp, version_clock};
use crate::projection::facts::{Facts, Reading, stored};
use crate::projection::live_versions::Source;
use crate::projection::trace_index::WrittenVersion;
use crate::projection::views::sheet::{Sheet, Slot};
use crate::sim::ledger::OpRecord;
use crate::sim::world::World;
use crate::sort::Sorted;
use crate::text::log;
use crate::text::page::{self, version_view as words, version_view::Fate};
use crate::time::SimTime;
use std::cmp::Reverse;
use std::rc::Rc;

/// Replicas that haven't written yet also get a counter in a drawn clock, but only if it then has at most this many.
const IDLE_COUNTERS_MAX: usize = 4;

pub(super) struct Lineage<'a> {
    pub moment: ViewMoment<'a>,
    pub facts: &'a Facts,
    /// Each client's context. Empty without clocks.
    pub readings: Vec<Reading>,
    pub world: &'a World,
    pub order: Order,
    pub versioning: Versioning,
    /// The versions that clients wrote, oldest first, each with its index among all the key's versions. Rows
    /// that a replica mixed from several writes are left out.
    all: Vec<(usize, &'a WrittenVersion)>,
    /// How many of the versions in `all` have been written by the moment on screen.
    pub written: usize,
    /// The versions that are still current, each with its index in `all`.
    pub live: Vec<(usize, &'a Version)>,
    picked: Vec<usize>,
    /// The indexes in `all` of the two versions that a lesson's step compares.
    pub lined_up: Option<[usize; 2]>,
    /// The indexes in `all` of the versions that have a pin, which marks a client's context.
    pinned: Vec<usize>,
    /// The indexes in `all` of the two compared versions, in ascending order.
    pub pair: Option<[usize; 2]>,
}

impl<'a> Lineage<'a> {
    pub fn of(moment: ViewMoment<'a>, facts: &'a Facts) -> Self {
        let ViewMoment { index, key, .. } = moment;
        let world: &World = moment.history.world();
        let order = order(world);
        // A write that made no version has no timestamp to draw.
        let is_unstamped = |one: &WrittenVersion| {
            let op = index.ledger.get(one.version.origin);
            order == Order::Time && op.is_some_and(|op| op.written.is_none())
        };
        let all = index.versions.get(&key.id).into_iter().flatten().enumerate();
        let all: Vec<_> = all.filter(|(_, one)| !one.mixed && !is_unstamped(one)).collect();
        let written = all.partition_point(|(_, one)| one.event < world.trace_length());
        let versioning = world.cluster().policy.versioning_of_copies();
        let (live, picked, pair) = (Vec::new(), Vec::new(), None);
        let readers = if order.has_clocks() { world.clients() } else { &[] };
        let readings = readers.iter().map(|client| Reading::of(moment, client)).collect();
        let mut lineage = Self {
            moment,
            facts,
            readings,
            pinned: Vec::new(),
            world,
            order,
            versioning,
            all,
            written,
            live,
            picked,
            lined_up: None,
            pair,
        };
        let placed = |live: &'a Rc<Version>| {
            let found = index.written(key.id, live)?;
            let place =
                lineage.all[..written].iter().position(|(_, one)| std::ptr::eq(*one, found));
            Some((place?, live.as_ref()))
        };
        lineage.live = lineage.siblings().iter().filter_map(placed).collect();
        let picks = moment.selection.compared.iter();
        lineage.picked =
            picks.filter_map(|id| (0..written).find(|place| lineage.id(*place) == *id)).collect();
        let read = lineage.readings.iter().flat_map(|it| &it.versions);
        lineage.pinned = read.filter_map(|read| lineage.place_of(read)).collect();
        lineage.lined_up = lineage.find_lined_up();
        lineage.pair = lineage.choose_pair();
        lineage
    }

    fn find_lined_up(&self) -> Option<[usize; 2]> {
        let written = &self.all[..self.written];
        let place = |op| written.iter().position(|(_, it)| it.version.origin == op);
        let [one, other] = self.moment.extras.focus.compared?;
        self.order.has_clocks().then_some([place(one)?, place(other)?])
    }

    /// Returns the ID of the button that selects the version at index `place`. The ID includes the key, so a selection
    /// never carries over to another key.
    fn id(&self, place: usize) -> u32 {
        self.moment.key.id.0 << 20 ^ narrow::<u32>(self.all[place].0)
    }

    fn siblings(&self) -> &'a [Rc<Version>] {
        self.moment.live.whole().map_or(&[][..], |whole| &whole.siblings)
    }

    /// Picks the two versions to compare. In order of preference, they're the user's picks, the pair that a lesson
    /// compares, the newest siblings, and the newest versions.
    fn choose_pair(&self) -> Option<[usize; 2]> {
        let mut siblings: Vec<usize> = self.live.iter().map(|(place, _)| *place).collect();
        siblings.order_by_key(|place| Reverse(*place));
        // By timestamps, the winner can be older than the last two writes.
        siblings.retain(|_| self.live.len() > 1 || self.order == Order::Time);
        if self.moment.omitted.has(Omit::Panels) {
            // A student most needs to hear about siblings that the counters would order.
            let mut pairs =
                siblings.iter().flat_map(|one| siblings.iter().map(|other| [*one, *other]));
            if let Some(pair) = pairs.find(|pair| needs_dots(self, *pair)) {
                siblings = pair.into();
            }
        }
        if siblings.is_empty() {
            siblings.extend(super::verdict::remembered_pair(self).into_iter().flatten());
        }
        let wanted = self.picked.iter().chain(self.lined_up.iter().flatten());
        let mut choices = wanted.copied().chain(siblings).chain((0..self.written).rev());
        let one = choices.next()?;
        let other = choices.find(|other| *other != one)?;
        Some([one.min(other), one.max(other)])
    }

    /// Counts the versions on this branch of the run, including those written after the moment on screen.
    pub fn count(&self) -> usize {
        self.all.len()
    }

    /// Counts the versions that the picture should always show: those that are current, being compared or just merged.
    pub fn essential(&self) -> usize {
        (0..self.written)
            .filter(|place| {
                self.is_compared(*place) || self.is_live(*place) || self.was_merged(*place)
            })
            .count()
    }

    /// Returns true if the view compares two versions counter by counter. It does once the user has picked two versions
    /// that have clocks, unless a lesson compares its own pair.
    pub fn compares_counters(&self) -> bool {
        self.picked.len() == 2 && self.lined_up.is_none() && self.order.has_clocks()
    }

    pub fn is_picked(&self, entry: &Entry<'_>) -> bool {
        self.picked.contains(&entry.place)
    }

    /// Returns what a version's chip displays, such as its value, color and clock.
    pub fn cart(&self, entry: &Entry<'_>) -> HeldValue {
        let source =
            Source { index: self.moment.index, world: self.world, key: self.moment.key.id };
        let cart = self.moment.live.value(source, entry.version, false);
        let [whole, change] = entry.values();
        let difference = if whole == change { Vec::new() } else { vec![change.into()] };
        let clock = match self.order {
            Order::Clocks if cart.clock.is_some() => {
                Some(counters(self.world, &entry.clock).into())
            }
            _ => cart.clock.clone(),
        };
        let is_expired =
            self.world.hosts().iter().all(|it| self.world.has_expired(it.node.id(), entry.version));
        HeldValue { color: Some(entry.written.letter), difference, clock, is_expired, ..cart }
    }

    /// Returns the vector clock that the store keeps for a version. It can differ from the version's own only if siblings
    /// share one clock. A current version then gets the clock of a copy that holds it. A replaced version gets the joint
    /// clock of all the siblings replaced with it.
    fn stored_clock(&self, place: usize, version: &Version) -> VectorClock {
        if self.order != Order::Clocks {
            return version.clock();
        }
        let (key, number) = (self.moment.key.id, self.all[place].0);
        let hosts = self.world.hosts().iter();
        let copies = hosts.flat_map(|host| stored::copies(self.world, host.node.id(), key));
        let holding = copies.filter(|copy| copy.siblings.iter().any(|it| it.same_as(version)));
        let merge = self.all[..self.written].iter().find(|(_, it)| it.parents.contains(&number));
        match (merge, holding.max_by_key(|copy| copy.siblings.len())) {
            (Some((_, merge)), _) if !self.is_live(place) => {
                let replaced = self.all.iter().filter(|(at, _)| merge.parents.contains(at));
                joined_clock(replaced.map(|(_, it)| &it.version))
            }
            (_, Some(copy)) => copy.clock.clone(),
            _ => version.clock(),
        }
    }

    /// Returns true if clocks order the versions, and another version written so far has the same clock as `entry`.
    pub fn shares_clock(&self, entry: &Entry<'_>) -> bool {
        let is_mate = |place| {
            place != entry.place
                && self.entry(place).clock.relation(&entry.clock) == Relation::Equal
        };
        self.order == Order::Clocks && (0..self.written).any(is_mate)
    }

    /// Returns the write, if any, that replaced `version` without having `version` in its context.
    fn skip_of(&self, version: &Version) -> Option<&'a OpRecord> {
        let ledger = &self.moment.index.ledger;
        let skip = ledger.get(version.origin)?.skipped?;
        ledger.get(skip.by).filter(|_| skip.event < self.world.trace_length())
    }

    pub fn siblings_by(&self, author: &str) -> usize {
        self.live.iter().filter(|(place, _)| *self.all[*place].1.author == *author).count()
    }

    fn was_merged(&self, place: usize) -> bool {
        let [(live, _)] = self.live[..] else { return false };
        let parents = &self.all[live].1.parents;
        parents.len() > 1 && parents.contains(&self.all[place].0)
    }

    /// Returns true if the clock of the live copies says that `version` was replaced.
    pub fn is_remembered(&self, version: &Version) -> bool {
        let (Some(whole), Some(dot)) = (self.moment.live.whole(), version.dot) else {
            return false;
        };
        self.order == Order::Events && has_replaced(whole, dot)
    }

    pub fn place_of(&self, version: &Version) -> Option<usize> {
        self.all[..self.written].iter().rposition(|(_, it)| it.version.same_as(version))
    }

    pub fn is_live(&self, place: usize) -> bool {
        self.live.iter().any(|(live, _)| *live == place)
    }

    fn is_compared(&self, place: usize) -> bool {
        self.pair.is_some_and(|pair| pair.contains(&place))
    }

    /// Picks at most `most` versions to draw, oldest first. Early in a run, these are the branch's first `most` versions,
    /// even those not written yet. Once more have been written, old replaced versions are left out to make room.
    pub fn window(&self, most: usize) -> Vec<Entry<'a>> {
        let mut places: Vec<usize> = (0..self.count().min(most.max(self.written))).collect();
        places.order_by_key(|at| {
            Reverse((
                self.is_compared(*at),
                self.is_live(*at),
                self.was_merged(*at),
                self.pinned.contains(at),
                *at,
            ))
        });
        places.truncate(most);
        places.order();
        places.into_iter().map(|place| self.entry(place)).collect()
    }

    /// Counts the versions that have been written by the moment on screen, but aren't drawn. `window` lists the drawn ones.
    pub fn left_out(&self, window: &[Entry<'_>]) -> usize {
        self.written.saturating_sub(window.len())
    }

    pub fn entry(&self, place: usize) -> Entry<'a> {
        let written = self.all[place].1;
        let live = self.live.iter().find(|(live, _)| *live == place).map(|(_, live)| *live);
        // A row that is written twice can have a later timestamp than the indexed one.
        let version = live.filter(|live| live.row.is_some()).unwrap_or(&written.version);
        let mut siblings = self.siblings().iter();
        let replaces_it =
            |held: &Version| !held.same_as(version) && replaces(self.versioning, held, version);
        let fate = match self.order {
            _ if !self.moment.index.interprets => Fate::Unknown,
            _ if live.is_some() && self.has_down_node(&replaces_it) => Fate::Outdated,
            Order::Time if live.is_some() && self.written == 1 => Fate::Current,
            Order::Time if live.is_some() || siblings.clone().any(|live| live.same_as(version)) => {
                Fate::Wins
            }
            _ if live.is_some() && self.live.len() == 1 => Fate::Current,
            Order::Leader if live.is_some() => Fate::Diverged,
            _ if live.is_some() && self.moment.omitted.has(Omit::Verdict) => Fate::Unknown,
            _ if live.is_some() => Fate::Sibling,
            _ if self.moment.lost.contains(&version.origin) => Fate::Lost,
            Order::Time if self.lost_to_earlier(version) => Fate::Lost,
            _ if self.skip_of(version).is_some() => Fate::Lost,
            _ if siblings.clone().any(|live| live.holds_of(version)) => Fate::PartlyKept,
            _ if siblings.any(|live| replaces(self.versioning, live, version)) => Fate::Replaced,
            _ if self.is_remembered(version) => Fate::Replaced,
            _ if self.has_down_node(&|held| held.same_as(version)) => Fate::Stranded,
            _ => Fate::Unknown,
        };
        let (is_written, is_compared) = (place < self.written, self.is_compared(place));
        let clock = self.stored_clock(place, version);
        Entry { place, written, version, clock, is_written, is_compared, fate }
    }

    /// Returns true if a node that is down holds a version for which `is_meant` is true.
    fn has_down_node(&self, is_meant: &dyn Fn(&Version) -> bool) -> bool {
        let down = self
            .world
            .hosts()
            .iter()
            .map(|host| host.node.id())
            .filter(|node| self.facts.is_down(*node));
        let copies = down.flat_map(|node| stored::copies(self.world, node, self.moment.key.id));
        copies.flat_map(|copy| &copy.siblings).any(|held| is_meant(held))
    }

    /// Returns true if this version lost to an earlier write whose timestamp was at least as high. The checker's list of
    /// lost writes can't answer this, because it drops a write once a later write would have replaced it anyway.
    fn lost_to_earlier(&self, version: &Version) -> bool {
        let request = |version: &Version| self.moment.index.ledger.get(version.origin);
        let made_at = |version: &Version| request(version).map(made_at);
        // An unconfirmed write may sit on one crashed node, where it beats nothing.
        let took_effect = |place: usize, other: &Version| {
            self.is_live(place)
                || request(other).is_none_or(|op| {
                    op.outcome == Some(Outcome::Ok)
                        && op.completed_event.is_some_and(|end| end < self.world.trace_length())
                })
        };
        self.all[..self.written].iter().enumerate().any(|(place, (_, other))| {
            let other = other.version.as_ref();
            other.timestamp_us >= version.timestamp_us
                && made_at(other) < made_at(version)
                && took_effect(place, other)
                && (replaces(self.versioning, other, version)
                    // A row keeps the time of a delete that removed nothing from it.
                    || version.value.is_tombstone() && other.timestamp_us > version.timestamp_us)
        })
    }

    /// Returns the request that wrote a version, or `None` for initial data.
    pub fn request(&self, entry: &Entry<'_>) -> Option<&'a OpRecord> {
        self.moment.index.ledger.get(entry.version.origin)
    }

    /// Returns the label that names a version's writer, or marks it as initial data. It goes in front of the value.
    pub fn writer(&self, entry: &Entry<'_>) -> String {
        let is_initial =
            self.request(entry).is_none() && *entry.written.author == *log::seed_author();
        words::writer(if is_initial { words::AT_START } else { &entry.written.author })
    }

    /// Returns true if `new` follows `old` in the graph of versions, directly or through other versions.
    pub fn precedes(&self, old: &Entry<'_>, new: &Entry<'_>) -> bool {
        match self.order {
            Order::Arrival => new.written.parents.contains(&self.all[old.place].0),
            Order::Leader => self.request(new).is_some_and(|request| {
                self.request(old).is_none()
                    || request.follows.contains(&old.version.origin)
                    || new.version.supersedes(old.version)
            }),
            Order::Time => replaces(self.versioning, new.version, old.version),
            // Plain clocks also order two writes through one server when neither writer saw the other.
            Order::Events | Order::Clocks | Order::VersionClocks => {
                // A context that covers the higher number covers the skipped one too, without having seen it.
                let skip = self.skip_of(old.version).and_then(|it| it.dot);
                new.version.has_seen(old.version)
                    && !skip.is_some_and(|dot| new.version.context.contains(dot))
                    && replaces(self.versioning, new.version, old.version)
            }
        }
    }

    /// Returns the context that a version's writer sent.
    fn sent_context(&self, entry: &Entry<'_>) -> Option<&'a VectorClock> {
        match &self.moment.index.operations.get(&entry.version.origin)?.request.ask {
            RequestBody::Put { context, .. } if entry.version.dot.is_some() => Some(context),
            _ => None,
        }
    }

    /// Returns the owners of the counters that truncation took from a version's clock.
    pub fn dropped_counters(&self, entry: &Entry<'_>) -> Vec<Rc<str>> {
        let sent = self.sent_context(entry).map_or(&[][..], VectorClock::entries).iter();
        sent.filter(|it| entry.clock.counter(it.actor) == 0)
            .map(|it| self.actor(it.actor))
            .collect()
    }

    /// Returns true if `new`'s writer had seen `old`, but `new`'s clock no longer shows this because it was truncated.
    pub fn has_forgotten(&self, old: &Entry<'_>, new: &Entry<'_>) -> bool {
        // A clock that siblings share has the dropped counters again, so each version's own decides.
        let (Some(sent), own) = (self.sent_context(new), new.version.clock()) else { return false };
        match old.version.dot {
            Some(dot) if own.counter(dot.actor) == 0 => sent.contains(dot),
            _ => {
                let seen = old.version.clock();
                sent.descends(&seen)
                    && !own.descends(&seen)
                    && !replaces(self.versioning, new.version, old.version)
            }
        }
    }

    /// Returns the vector clock actors whose counters are drawn for these versions.
    pub fn actors(&self, entries: &[Entry<'_>]) -> Vec<Actor> {
        if !self.order.has_clocks() {
            return Vec::new();
        }
        let used = entries.iter().flat_map(|entry| entry.clock.entries());
        let mut actors: Vec<Actor> = used.map(|entry| entry.actor).collect();

        let mut wider: Vec<Actor> =
            self.facts.replicas.iter().map(|node| Actor::Node(*node, 0)).collect();
        wider.extend(&actors);
        for list in [&mut actors, &mut wider] {
            list.order();
            list.dedup();
        }
        let counts_nodes = actors.iter().any(|actor| matches!(actor, Actor::Node(..)));
        if counts_nodes && wider.len() <= IDLE_COUNTERS_MAX { wider } else { actors }
    }

    pub fn actor(&self, actor: Actor) -> Rc<str> {
        clock_entry(self.world.names(), actor, 0).actor
    }

    pub fn dot(&self, dot: Dot) -> String {
        page::clock_entry(&clock_entry(self.world.names(), dot.actor, dot.counter))
    }

    /// Returns true if any version on this branch has a gap in its clock. Its counters then cover writes that its writer
    /// hadn't seen.
    pub fn has_skipped_numbers(&self) -> bool {
        let ViewMoment { index, history, selection, .. } = self.moment;
        // The key may not be in use yet at the cursor.
        let key = history.edge_world().names().key_or_unused(&selection.key);
        let mut all = index.versions.get(&key.id).into_iter().flatten();
        self.order == Order::Events && all.any(|it| !it.version.is_contiguous())
    }

    /// Describes a version for screen readers.
    pub fn spoken(&self, entry: &Entry<'_>) -> String {
        let clock = match self.order {
            Order::Clocks => counters(self.world, &entry.clock),
            _ => page::version_clock(&version_clock(self.world, entry.version)),
        };
        let stamp = time_stamp(self.world, entry.version);
        words::spoken(&entry.value(), &entry.written.author, &clock, stamp, entry.fate)
    }

    /// Turns the area `slot` into a button that selects this version for comparison.
    pub fn offer(&self, sheet: &mut Sheet<'_>, slot: Slot, entry: &Entry<'_>) {
        let label = words::compare(&self.spoken(entry));
        sheet.button(slot, self.id(entry.place), label, self.is_picked(entry));
    }
}

/// Returns when a coordinator created a request's version.
pub(super) fn made_at(request: &OpRecord) -> SimTime {
    request.made.map_or(request.invoked_at, |(at, _)| at)
}
