//! Says which of two versions came first, and why. The engine's precedence rules decide.

use super::entry::Entry;
use super::lineage::Lineage;
use super::times::real_time_us;
use crate::checked::truncate;
use crate::depiction::{Anchor, Hue, Omit, Order, Role};
use crate::dynamo::clock::Relation;
use crate::dynamo::policy::Versioning;
use crate::dynamo::version::Version;
use crate::projection::facts::stored;
use crate::projection::trace_index::WrittenVersion;
use crate::projection::views::sheet::{NOTE, Sheet, Slot, Style, VALUE};
use crate::text::page::version_view::{self as words, VersionRelation};
use std::rc::Rc;

const LINE: f64 = 15.5;

/// Returns the height to reserve at this width for the text that compares two versions. It's enough for any pair of the
/// key's versions.
pub(super) fn height(lineage: &Lineage<'_>, width: f64) -> f64 {
    let lines = match width {
        300.0.. if is_brief(lineage) => return LINE,
        450.0.. => 2.0,
        300.0.. => 3.0,
        _ => 5.0,
    };
    LINE * if lineage.has_skipped_numbers() { lines + 1.0 } else { lines }
}

/// Returns true if the comparison of two versions needs only its title, because a lesson's own text gives the reason.
fn is_brief(lineage: &Lineage<'_>) -> bool {
    lineage.lined_up.is_some()
        && lineage.moment.omitted.has(Omit::Sentences)
        && !defies_counters(lineage)
}

/// Returns true if the two compared versions are concurrent, although their clocks' counters alone would put one before the
/// other.
pub(super) fn defies_counters(lineage: &Lineage<'_>) -> bool {
    lineage.pair.is_some_and(|pair| needs_dots(lineage, pair))
}

pub(super) fn needs_dots(lineage: &Lineage<'_>, pair: [usize; 2]) -> bool {
    let [one, other] = pair.map(|place| lineage.entry(place).version);
    by_clocks(lineage.versioning, one, other).0 == VersionRelation::ConcurrentByDots
}

/// Returns the height to reserve for the text that compares two versions, or 0 if a lesson omits that text.
pub(super) fn room(lineage: &Lineage<'_>, width: f64) -> f64 {
    if lineage.moment.omitted.has(Omit::Sentences) { 0.0 } else { height(lineage, width) }
}

/// The text that says how two compared versions are related, and why.
#[derive(Default)]
pub(super) struct Comparison {
    pub title: String,
    pub reason: String,
    /// Whether the result may surprise: a conflict, or an order that misleads.
    is_warning: bool,
}

impl Comparison {
    pub fn of(lineage: &Lineage<'_>) -> Self {
        let Some(pair) = lineage.pair else {
            let (title, reason) = (words::ONLY_VERSION.to_owned(), words::rule(lineage.order));
            return Self { title, reason: reason.to_owned(), is_warning: false };
        };
        let mut pair = pair.map(|place| lineage.entry(place));
        let (verdict, is_reversed) = judge(lineage, &pair[0], &pair[1]);
        let mut names = names(lineage, &pair);
        if is_reversed {
            pair.reverse();
            names.reverse();
        }
        let [one, other] = &pair;
        let ahead = |one: &Entry<'_>, other: &Entry<'_>| -> Vec<Rc<str>> {
            let own = one.clock.entries().iter();
            let own = own.filter(|own| own.counter > other.clock.counter(own.actor));
            own.map(|own| lineage.actor(own.actor)).collect()
        };
        let dot = one.version.dot.map(|dot| lineage.dot(dot)).unwrap_or_default();
        let (title, reason) =
            words::verdict(verdict, &names, &[ahead(one, other), ahead(other, one)], &dot);
        let is_plain = matches!(
            verdict,
            VersionRelation::Before
                | VersionRelation::Logged
                | VersionRelation::Arrival
                | VersionRelation::LaterWins
                | VersionRelation::Cells
        );
        Self { title, reason, is_warning: !is_plain }
    }

    /// Describes what a merge did, if a merge wrote the current version and the user hasn't picked two to compare.
    pub fn of_merge(lineage: &Lineage<'_>) -> Option<Self> {
        let (merge, moment) = (lineage.entry(lineage.written.checked_sub(1)?), lineage.moment);
        let all = moment.index.versions.get(&moment.key.id)?;
        let siblings = Vec::from_iter(merge.written.parents.iter().map(|at| &all[*at]));
        let is_merge =
            siblings.len() > 1 && siblings.iter().all(|it| merge.version.has_seen(&it.version));
        let has_clocks = lineage.order.has_clocks();
        if !is_merge
            || !has_clocks
            || merge.fate != words::Fate::Current
            || !moment.selection.compared.is_empty()
        {
            return None;
        }
        let returned = returned(lineage, &merge).map(|(item, by)| words::returned(item, by));
        let is_warning = returned.is_some();
        let (title, reason) =
            returned.unwrap_or_else(|| words::merged(&merge.written.author, siblings.len()));
        Some(Self { title, reason, is_warning })
    }

    pub fn draw(&self, sheet: &mut Sheet<'_>, room: Slot) {
        let title = if self.is_warning { VALUE.hued(Hue::Warning) } else { VALUE };
        let texts = [(title, &self.title), (Style { role: Role::Ink, ..NOTE }, &self.reason)];
        let most = truncate::<usize>((room.height + 0.5) / LINE);
        let mut lines: Vec<(Style, String)> = Vec::new();
        for (style, text) in texts.into_iter().take(most) {
            lines.extend(
                sheet.wrapped(style, text, room.width).into_iter().map(|line| (style, line)),
            );
        }
        // The last line takes what is left, and ends in an ellipsis.
        let rest = lines.split_off(most.min(lines.len()));
        if let Some((_, last)) = lines.last_mut() {
            rest.iter().for_each(|(_, line)| *last = format!("{last} {line}"));
        }
        let room = room.inset(0.0, (room.height - LINE * lines.len() as f64) / 2.0);
        for ((style, line), at) in lines.into_iter().zip(0..) {
            sheet.text(room.band(LINE * f64::from(at), LINE), Anchor::Middle, style, &[line]);
        }
    }
}

/// Finds an item that came back into the cart when siblings were merged. Returns the item, and the name of the client that
/// had removed it.
pub(super) fn returned<'a>(lineage: &Lineage<'a>, merge: &Entry<'a>) -> Option<(&'a str, &'a str)> {
    let all = lineage.moment.index.versions.get(&lineage.moment.key.id)?;
    let siblings = || merge.written.parents.iter().map(|at| &all[*at]);
    merge.version.value.items().iter().find_map(|item| {
        let has = |it: &WrittenVersion| it.version.value.items().contains(item);
        let had_seen = |it: &WrittenVersion| {
            it.parents.iter().any(|at| has(&all[*at]) && it.version.has_seen(&all[*at].version))
        };
        let remover = siblings().find(|it| !has(it) && had_seen(it))?;
        siblings().any(has).then_some((&**item, &*remover.author))
    })
}

/// Names two versions by their writers, or else by their values, or else by their clocks.
fn names(lineage: &Lineage<'_>, pair: &[Entry<'_>; 2]) -> [String; 2] {
    let has_writers = pair.iter().all(|entry| {
        // Students read "Alice's version" as her newest one.
        let is_earlier = lineage.lined_up.is_some() && entry.is_old();
        lineage.request(entry).is_some()
            && lineage.siblings_by(&entry.written.author) < 2
            && !is_earlier
    });
    let choices = [
        pair.each_ref().map(|entry| words::by_writer(&entry.written.author)),
        pair.each_ref().map(|entry| words::by_value(&entry.value())),
        pair.each_ref()
            .map(|entry| words::by_clock(lineage.order, lineage.cart(entry).clock.as_deref())),
    ];
    let is_clear = |[one, other]: &[String; 2]| {
        one != other && one.chars().count() + other.chars().count() <= words::NAMES_MAX
    };
    let found = choices.into_iter().skip(usize::from(!has_writers)).find(is_clear);
    found.unwrap_or_else(|| words::BY_AGE.map(str::to_owned))
}

/// Returns how two versions relate, and a flag for the wording's order. The flag is true to name `other` first, and false
/// to name `one` first.
fn judge(lineage: &Lineage<'_>, one: &Entry<'_>, other: &Entry<'_>) -> (VersionRelation, bool) {
    match lineage.order {
        Order::Arrival => (VersionRelation::Arrival, false),
        Order::Leader if lineage.precedes(one, other) => (VersionRelation::Logged, false),
        Order::Leader if lineage.precedes(other, one) => (VersionRelation::Logged, true),
        Order::Leader => (VersionRelation::NoSharedLog, false),
        Order::Time => {
            let is_reversed = real_time_us(lineage, other) < real_time_us(lineage, one);
            let (early, late) = if is_reversed { (other, one) } else { (one, other) };
            let is_tie = early.version.timestamp_us == late.version.timestamp_us;
            let is_simultaneous = real_time_us(lineage, early) == real_time_us(lineage, late);
            match (lineage.precedes(early, late), lineage.precedes(late, early)) {
                (false, false) if is_simultaneous => (VersionRelation::Unordered, false),
                (false, false) => (VersionRelation::Cells, is_reversed),
                (late_wins, _) if is_tie => (VersionRelation::Tiebreak, is_reversed == late_wins),
                (late_wins, _) if is_simultaneous => (VersionRelation::Simultaneous, !late_wins),
                (true, _) => (VersionRelation::LaterWins, is_reversed),
                (false, true) => (VersionRelation::EarlierWins, is_reversed),
            }
        }
        Order::Clocks if one.clock.relation(&other.clock) == Relation::Equal => {
            (VersionRelation::SharedClock, false)
        }
        Order::Events | Order::Clocks | Order::VersionClocks => {
            match by_clocks(lineage.versioning, one.version, other.version) {
                (VersionRelation::Concurrent, _) if yields_to_copy(lineage, one, other) => {
                    (VersionRelation::BeforeByCopy, false)
                }
                (VersionRelation::Concurrent, _) if yields_to_copy(lineage, other, one) => {
                    (VersionRelation::BeforeByCopy, true)
                }
                (VersionRelation::Concurrent, _) if may_be_truncated(lineage, [one, other]) => {
                    (VersionRelation::Truncated, false)
                }
                (VersionRelation::ConcurrentByDots, is_reversed)
                    if one.written.author == other.written.author =>
                {
                    (VersionRelation::ConcurrentWithOwn, is_reversed)
                }
                found => found,
            }
        }
    }
}

/// Returns true if `new` is live, and the clock of the copies that hold it says that `old` was replaced.
fn yields_to_copy(lineage: &Lineage<'_>, old: &Entry<'_>, new: &Entry<'_>) -> bool {
    lineage.is_live(new.place) && lineage.is_remembered(old.version)
}

/// Finds the only live version, and a replaced one that a node still holds, if their clocks would make them siblings.
pub(super) fn remembered_pair(lineage: &Lineage<'_>) -> Option<[usize; 2]> {
    let [(new, live)] = lineage.live[..] else { return None };
    let nodes = lineage.world.hosts().iter().map(|host| host.node.id());
    let copies = nodes.flat_map(|node| stored::copies(lineage.world, node, lineage.moment.key.id));
    let mut held = copies.flat_map(|copy| &copy.siblings);
    let old = held.find(|it| lineage.is_remembered(it) && !live.clock().descends(&it.clock()))?;
    Some([lineage.place_of(old)?, new])
}

fn may_be_truncated(lineage: &Lineage<'_>, pair: [&Entry<'_>; 2]) -> bool {
    let limit = lineage.world.cluster().policy.clock_limit;
    let longest = pair[0].clock.entries().len().max(pair[1].clock.entries().len());
    limit.is_some_and(|limit| longest >= usize::from(limit))
}

/// Returns how two versions relate by their vector clocks, and a flag for the direction. The flag is true if the relation
/// runs from `other` to `one`, so that the text names `other` first. Where the counters alone would mislead, the relation
/// is a special variant.
fn by_clocks(versioning: Versioning, one: &Version, other: &Version) -> (VersionRelation, bool) {
    let Some(relation) = one.relation(other, versioning) else {
        return (VersionRelation::Unordered, false);
    };
    let counters = one.clock().relation(&other.clock());
    match (relation, counters) {
        (Relation::After, _) | (Relation::Concurrent, Relation::After) => {
            (by_clocks(versioning, other, one).0, true)
        }
        (Relation::Before, Relation::Before) if other.has_seen(one) => {
            (VersionRelation::Before, false)
        }
        (Relation::Before, Relation::Before) => (VersionRelation::BeforeUnseen, false),
        (Relation::Before, _) => (VersionRelation::BeforeByDots, false),
        (_, Relation::Concurrent) => (VersionRelation::Concurrent, false),
        (_, Relation::Before) if !other.has_seen(one) => (VersionRelation::ConcurrentByDots, false),
        _ => (VersionRelation::Reused, false),
    }
}

#[cfg(test)]
mod tests;
