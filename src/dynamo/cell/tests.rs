//! Tests that rows converge regardless of merge order.

use super::*;
use proptest::prelude::*;

/// Returns the value a read sees at `now`, or `None` if it's deleted or expired.
fn value_at(cell: &Cell, now: SimTime) -> Option<&Value> {
    match &cell.content {
        Content::Live(value) => Some(value),
        Content::Expiring { expires_at, value } => (now < *expires_at).then_some(value),
        Content::Tombstone => None,
    }
}

fn text(value: u8) -> Value {
    Value::Text(Rc::from(value.to_string()))
}

fn cells() -> impl Strategy<Value = Cell> {
    let content = prop_oneof![
        (0u8..3).prop_map(|value| Content::Live(text(value))),
        (0u64..3, 0u8..3).prop_map(|(us, value)| Content::Expiring {
            expires_at: SimTime(us),
            value: text(value)
        }),
        Just(Content::Tombstone),
    ];
    (0i64..3, content, 0u64..3, 0u32..3).prop_map(|(timestamp_us, content, us, op)| Cell {
        timestamp_us,
        content,
        written_at: SimTime(us),
        origin: OpId(op),
    })
}

#[test]
fn an_empty_row_is_not_a_tombstone() {
    let row = Row::default();
    assert_eq!(row.value(), Value::Row(Rc::default()));
    let deleted = Row { deletion: Some(Stamp::default()), ..row };
    assert_eq!(deleted.value(), Value::Tombstone);
}

fn stamps() -> impl Strategy<Value = Stamp> {
    (0i64..3, 0u64..3, 0u32..3).prop_map(|(timestamp_us, us, op)| Stamp {
        timestamp_us,
        written_at: SimTime(us),
        origin: OpId(op),
    })
}

fn rows() -> impl Strategy<Value = Row> {
    let cells = prop::collection::vec((0u8..3, cells()), 0..6);
    (cells, prop::option::of(stamps())).prop_map(|(cells, deletion)| {
        let mut row = Row::default();
        for (name, cell) in cells {
            row.write(&Rc::from(name.to_string()), cell);
        }
        deletion.into_iter().for_each(|deletion| row.delete(deletion));
        row
    })
}

fn merged(mut a: Row, b: &Row) -> Row {
    a.merge(b);
    a
}

proptest! {
    #[test]
    fn rows_agree_whatever_the_order_of_arrival(a in rows(), b in rows(), c in rows()) {
        prop_assert_eq!(merged(a.clone(), &b), merged(b.clone(), &a));
        let left = merged(merged(a.clone(), &b), &c);
        let right = merged(a.clone(), &merged(b, &c));
        prop_assert_eq!(left, right);
        prop_assert_eq!(merged(a.clone(), &a), a);
    }

    #[test]
    fn cells_agree_whatever_the_order_of_arrival(a in cells(), b in cells()) {
        let (mut left, mut right) = (a.clone(), b.clone());
        left.merge(b);
        right.merge(a);
        prop_assert_eq!(left, right);
    }

    #[test]
    fn a_merged_row_is_identified_by_one_of_its_writers(a in rows(), b in rows()) {
        let row = merged(a, &b);
        prop_assert!(row.is_empty() || row.writers().contains(&row.newest().origin));
    }

    /// Checks that purging removes only old tombstones and doesn't change what readers see.
    #[test]
    fn purging_removes_only_old_tombstones(row in rows(), now in 0u64..6, grace in 0u64..3) {
        let (now, grace) = (SimTime(now), SimDuration::from_us(grace));
        let is_old = |at: SimTime| at + grace < now;
        let mut purged = row.clone();
        purged.purge(now, grace);
        prop_assert_eq!(purged.deletion(), row.deletion().filter(|it| !is_old(it.written_at)));
        for (name, cell) in row.cells().iter() {
            let gone = match &cell.content {
                Content::Live(_) => false,
                Content::Expiring { expires_at, .. } => is_old(*expires_at),
                Content::Tombstone => is_old(cell.written_at),
            };
            prop_assert_eq!(purged.cells().contains_key(name), !gone);
            prop_assert!(!gone || value_at(cell, now).is_none());
        }
    }
}

fn live(timestamp_us: i64, value: u8) -> Cell {
    let content = Content::Live(text(value));
    Cell { timestamp_us, content, written_at: SimTime::ZERO, origin: OpId(0) }
}

#[test]
fn equal_timestamps_can_leave_a_row_that_nobody_wrote() {
    let mut row = Row::default();
    for (name, value) in [("x", 1), ("y", 2), ("x", 2), ("y", 1)] {
        row.write(&Rc::from(name), live(1, value));
    }
    let values: Vec<_> =
        row.cells().values().map(|cell| value_at(cell, SimTime::ZERO).cloned()).collect();
    assert_eq!(values, [Some(text(2)), Some(text(2))]);
    assert_eq!(row.value().to_string(), "(x=2, y=2)");
    assert_eq!(row.deletion(), None);
}

#[test]
fn a_deletion_of_the_row_swallows_cells_up_to_its_own_timestamp() {
    let mut row = Row::default();
    let deletion = Stamp { timestamp_us: 5, ..Stamp::default() };
    row.delete(deletion);
    for timestamp_us in [4, 5, 6] {
        row.write(&Rc::from(timestamp_us.to_string()), live(timestamp_us, 1));
    }
    let names: Vec<&str> = row.cells().keys().map(AsRef::as_ref).collect();
    assert_eq!(names, ["6"]);
    assert_eq!(row.deletion(), Some(deletion));
    assert_eq!(row.newest().timestamp_us, 6);
    let of = |stamp| Row::written(&Value::Tombstone, stamp);
    let other = Stamp { origin: OpId(7), ..deletion };
    assert!(!row.holds_of(&of(deletion)) && row.standing() == [OpId(0)], "a cell survives");
    row.delete(Stamp { timestamp_us: 6, ..other });
    assert!(row.holds_of(&of(Stamp { timestamp_us: 6, ..deletion })));
    assert!(!row.holds_of(&of(deletion)) && row.standing() == [OpId(7)]);
}

#[test]
fn a_plain_value_coexists_with_named_cells() {
    let stamp = |timestamp_us| Stamp { timestamp_us, ..Stamp::default() };
    let mut row = Row::written(&text(7), stamp(2));
    assert_eq!(row.value(), text(7));
    row.write(&Rc::from("c"), live(1, 1));
    assert_eq!(row.value().to_string(), "(=7, c=1)");
    row.delete(stamp(1));
    assert_eq!(row.value(), text(7));
    row.delete(stamp(2));
    assert_eq!(row.value(), Value::Tombstone);
}

#[test]
fn a_value_expires_and_a_tombstone_is_kept_for_the_grace_period() {
    let s = |seconds: u64| SimTime(seconds * 1_000_000);
    let (grace, expires_at) = (SimDuration::from_s(864_000), s(10));
    let expiring = Content::Expiring { expires_at, value: text(1) };
    let expiring = Cell { content: expiring, ..live(0, 1) };
    assert_eq!(value_at(&expiring, s(9)), Some(&text(1)));
    assert_eq!(value_at(&expiring, s(10)), None);
    let tombstone = Cell { content: Content::Tombstone, written_at: s(10), ..live(0, 1) };
    assert_eq!(value_at(&tombstone, s(0)), None);
    assert!(!tombstone.is_purgeable_at(s(864_010), grace));
    assert!(tombstone.is_purgeable_at(s(864_011), grace));
    assert!(!live(0, 1).is_purgeable_at(SimTime(u64::MAX), SimDuration::ZERO));
}
