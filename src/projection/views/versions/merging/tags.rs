//! Draws a set's copies as lists of items with their tags, and says why each disputed item stays or goes.

use super::{CONTRAST, Copies, LINE, REASON, heading, paragraph};
use crate::checked::truncate;
use crate::depiction::{Anchor, Hue, Role};
use crate::dynamo::clock::Dot;
use crate::dynamo::crdt::Crdt;
use crate::projection::merging::{Decision, Fate, decisions, point};
use crate::projection::views::sheet::{NAME, NOTE, Sheet, Slot, Style, VALUE};
use crate::sort::Sorted;
use crate::text::page::merging as words;
use std::rc::Rc;

/// The height of the label at the top of a copy's box.
const HEAD: f64 = 22.0;
const ROW: f64 = 21.0;
const FOOT: f64 = 5.0;
const GAP: f64 = 10.0;
/// The width between the copies' boxes and the merged box, where the arrows go.
const BETWEEN: f64 = 64.0;
const BOX_WIDTH: f64 = 184.0;
/// The minimum width at which the copies are drawn one above the other, with the reasons next to them.
const STACKED_WIDTH: f64 = 470.0;
const ROWS_MAX: usize = 6;
const REASONS_MAX: usize = 2;

struct Row {
    item: Rc<str>,
    tags: Vec<Dot>,
    is_removed: bool,
}

/// The box that lists the items in one copy of a set.
struct List {
    labels: Vec<String>,
    /// The copy's items. `None` while a lesson hides them.
    rows: Option<Vec<Row>>,
    outline: (Role, Hue),
}

fn height(rows: usize) -> f64 {
    HEAD + ROW * rows.max(1) as f64 + FOOT
}

/// Returns how many rows fit into a box of this height.
fn rows_in(height: f64) -> usize {
    truncate::<usize>((height - HEAD - FOOT + 0.5) / ROW).min(ROWS_MAX)
}

/// Lists the rows of a set's copy: its items in the order they were first added, including the removed items for which
/// `shows_removed` is true.
fn rows(copies: &Copies<'_>, state: &Crdt, shows_removed: impl Fn(&str) -> bool) -> Vec<Row> {
    let mut rows: Vec<Row> = Vec::new();
    for item in copies.updates.all().filter_map(|op| op.update()?.item()) {
        let Some(set) = state.set().filter(|_| rows.iter().all(|row| row.item != *item)) else {
            continue;
        };
        let (mut tags, is_removed) = (set.tags(item).to_vec(), set.tags(item).is_empty());
        if is_removed && shows_removed(item) {
            let waiting = set.waiting().find(|(of, _)| *of == item).map(|(_, seen)| seen);
            let mut added =
                copies.updates.adds(item).filter_map(|(_, run)| run.applied.effect.dot());
            let is_seen = |tag: &Dot| {
                set.clock().contains(*tag) || waiting.is_some_and(|it| it.contains(*tag))
            };
            tags.extend(added.rfind(is_seen));
        }
        if !tags.is_empty() {
            rows.push(Row { item: Rc::clone(item), tags, is_removed });
        }
    }
    rows
}

fn reasons(copies: &Copies<'_>, decisions: &[Decision]) -> Vec<(Style, String)> {
    let reason = |Decision { fate, item, tag }: &Decision| {
        let tag = words::tag(copies.names, *tag);
        match *fate {
            Fate::AddWins(client) => words::remove_missed(copies.names.client(client), &tag, item),
            Fate::Removed(client) => words::remove_counts(copies.names.client(client), &tag, item),
            Fate::New => words::tag_is_new(&tag, item),
        }
    };
    let removed = decisions.iter().find(|it| matches!(it.fate, Fate::Removed(_)));
    let contrast =
        removed.filter(|_| copies.is_concurrent).map(|it| words::union_restores(&it.item));
    let reasons = decisions.iter().take(REASONS_MAX).map(|it| (REASON, reason(it)));
    reasons.chain(contrast.map(|text| (CONTRAST, text))).collect()
}

/// Draws a set's copies as lists, and returns a description for screen readers.
pub(super) fn draw(sheet: &mut Sheet<'_>, room: Slot, copies: &Copies<'_>) -> String {
    let disputed = decisions(copies.updates, &copies.sides, &copies.merged);
    let told = if copies.is_withheld { &[][..] } else { &disputed };
    let (title, reasons) = (point(told, &copies.merged), reasons(copies, told));
    let rule = if copies.is_withheld { &words::SET_RULE[2..] } else { &words::SET_RULE[..] };
    let is_disputed = |item: &str| disputed.iter().any(|it| *it.item == *item);
    let side = |side| List {
        labels: vec![copies.label(side)],
        rows: Some(rows(copies, &side.state, |item| !copies.is_merge() || is_disputed(item))),
        outline: (Role::Panel, Hue::Neutral),
    };
    let mut lists: Vec<List> = copies.sides.iter().map(side).collect();
    if copies.is_merge() {
        let (labels, role) = copies.result();
        lists.push(List {
            labels: labels.iter().map(ToString::to_string).collect(),
            rows: (!copies.is_withheld).then(|| rows(copies, &copies.merged, |_| false)),
            outline: (role, Hue::Good),
        });
    }
    let most = lists.iter().flat_map(|list| &list.rows).map(Vec::len).max().unwrap_or(0);
    let most = most.clamp(3, ROWS_MAX);
    let stacked = 2.0 * height(3) + GAP;
    let is_stacked = room.width >= STACKED_WIDTH && room.height >= stacked + 22.0;
    let needed = if is_stacked { stacked } else { height(3) + 2.0 * LINE + 4.0 };
    let used = room.height.min(
        46.0 + if is_stacked { 2.0 * height(most) + 3.0 * GAP } else { height(most) + 5.0 * LINE },
    );
    let mut room = room.inset(0.0, (room.height - used) / 2.0);
    if copies.has_sentences {
        room = heading(sheet, room, needed, title.as_deref(), rule);
    } else if !is_stacked {
        room = room.inset(0.0, (room.height - height(most) - 3.0 * LINE).max(0.0) / 2.0);
    }
    let (boxes, below) = match &lists[..] {
        [_, _, _] if is_stacked => stack(sheet, room, &lists),
        _ => line_up(sheet, room, lists.len(), most),
    };
    for (list, at) in lists.iter().zip(boxes) {
        list.draw(sheet, at, copies, &is_disputed);
    }
    if copies.has_sentences {
        paragraph(sheet, below, Anchor::Start, &reasons);
    }
    let spoken = lists.iter().map(|list| list.spoken(copies));
    let all = title.into_iter().chain(spoken).chain(reasons.into_iter().map(|(_, text)| text));
    all.collect::<Vec<_>>().join(" ")
}

/// Places the boxes of two copies one above the other, and draws arrows to the merged copy's box at their right. Returns
/// the three boxes, and the area left for explanations.
fn stack(sheet: &mut Sheet<'_>, room: Slot, lists: &[List]) -> (Vec<Slot>, Slot) {
    let fitted =
        |list: &List, most: f64| height(list.rows.as_ref().map_or(1, Vec::len).min(rows_in(most)));
    let half = (room.height - GAP) / 2.0;
    let right = room.column(BOX_WIDTH + BETWEEN, room.width - BOX_WIDTH - BETWEEN);
    let own = fitted(&lists[2], room.height - 4.0 * LINE);
    let down =
        ((room.height - own) / 2.0 - LINE).min(room.height - own - 4.0 * LINE - GAP).max(0.0);
    let merged = right.column(0.0, BOX_WIDTH).band(down, own);
    let mut boxes = Vec::new();
    for (list, (top, lean)) in lists.iter().zip([(0.0, -8.0), (half + GAP, 8.0)]) {
        let own = fitted(list, half);
        let at = room.column(0.0, BOX_WIDTH).band(top + (half - own) / 2.0, own);
        let tip = (merged.left - 3.0, merged.middle().1 + lean);
        sheet.arrow(&[(at.right() + 2.0, at.middle().1), tip], 8.0);
        boxes.push(at);
    }
    boxes.push(merged);
    let used = down + own + GAP;
    (boxes, right.band(used, room.height - used))
}

/// Places `count` boxes side by side, with up to `most` rows each. Returns the boxes, and the area below them for
/// explanations.
fn line_up(sheet: &mut Sheet<'_>, room: Slot, count: usize, most: usize) -> (Vec<Slot>, Slot) {
    const ARROW: f64 = 16.0;
    let below = if count > 1 { 2.0 * LINE + 4.0 } else { 0.0 };
    let rows = rows_in(room.height - below).max(rows_in(room.height).min(2)).min(most);
    let width = ((room.width - ARROW - 4.0) / count as f64).min(BOX_WIDTH * 1.2);
    let boxes = room.band(0.0, height(rows));
    let lefts = [0.0, width + 4.0, 2.0 * width + 4.0 + ARROW];
    if count > 1 {
        let (x, y) = (room.left + lefts[2], boxes.middle().1);
        sheet.arrow(&[(x - ARROW + 2.0, y), (x - 2.0, y)], 7.0);
    }
    let used = boxes.height + 4.0;
    let boxes = lefts[..count].iter().map(|left| boxes.column(*left, width)).collect();
    (boxes, room.band(used, room.height - used))
}

impl List {
    fn draw(
        &self,
        sheet: &mut Sheet<'_>,
        at: Slot,
        copies: &Copies<'_>,
        is_disputed: &dyn Fn(&str) -> bool,
    ) {
        sheet.boxed(at, 9.0, self.outline.0, self.outline.1);
        let inner = at.inset((at.width / 18.0).min(10.0), 0.0);
        let line = |place: usize| inner.band(HEAD + ROW * place as f64, ROW);
        sheet.text(
            inner.band(4.0, HEAD - 4.0),
            Anchor::Start,
            Style { weight: 600, ..NOTE },
            &self.labels,
        );
        let rows = match &self.rows {
            None => return sheet.text(line(0), Anchor::Middle, VALUE, &[words::UNKNOWN]),
            Some(rows) if rows.is_empty() => {
                return sheet.text(line(0), Anchor::Start, NOTE, &[words::NO_ITEMS]);
            }
            Some(rows) => rows,
        };
        let room = rows_in(at.height);
        let kept = if rows.len() > room { (room - 1).max(1) } else { rows.len() };
        // Items that every side has give way first, and then removed ones.
        let mut shown: Vec<usize> = (0..rows.len()).collect();
        shown.order_by_key(|at| (!is_disputed(&rows[*at].item), rows[*at].is_removed));
        shown.truncate(kept);
        shown.order();
        for (place, at) in shown.into_iter().enumerate() {
            rows[at].draw(sheet, line(place), copies);
        }
        if kept < rows.len().min(room) {
            sheet.text(line(kept), Anchor::Start, NOTE, &[words::more(rows.len() - kept)]);
        }
    }

    fn spoken(&self, copies: &Copies<'_>) -> String {
        let row = |row: &Row| {
            let tags = row.tags.iter().map(|tag| words::tag(copies.names, *tag));
            let fate = row.is_removed.then(|| words::REMOVED.to_owned());
            [row.item.to_string()].into_iter().chain(tags).chain(fate).collect::<Vec<_>>().join(" ")
        };
        let rows = self.rows.as_ref().map(|rows| rows.iter().map(row).collect());
        words::spoken(&self.labels[0], &rows.unwrap_or_else(|| vec![words::UNKNOWN.to_owned()]))
    }
}

impl Row {
    fn draw(&self, sheet: &mut Sheet<'_>, mut at: Slot, copies: &Copies<'_>) {
        let least = at.width * 0.35;
        for tag in self.tags.iter().rev() {
            let text = words::tag(copies.names, *tag);
            let width = sheet.width(NAME, &text) + 8.0;
            if at.width - width < least {
                break;
            }
            let chip = at.column(at.width - width, width).inset(0.0, 2.0);
            sheet.boxed(chip, 5.0, Role::Soft, Hue::Neutral);
            sheet.text(chip, Anchor::Middle, NAME, &[text]);
            at.width -= width + 3.0;
        }
        let style = if self.is_removed { Style { role: Role::Muted, ..VALUE } } else { VALUE };
        sheet.text(at, Anchor::Start, style, &[&self.item]);
        if self.is_removed {
            let (width, y) = (sheet.width(style, &self.item).min(at.width), at.middle().1 + 1.0);
            sheet.line(
                &[(at.left - 2.0, y), (at.left + width + 2.0, y)],
                Role::ThinLine,
                Hue::Neutral,
            );
            let rest = at.column(width + 6.0, at.width - width - 6.0);
            if sheet.width(NOTE, words::REMOVED) <= rest.width {
                sheet.text(rest, Anchor::Start, NOTE, &[words::REMOVED]);
            }
        }
    }
}
