//! Draws a counter's copies as rows, with one column for each node that counts. A leader has one number
//! instead, so it gets a row for each increment.

use super::super::ViewMoment;
use super::{CONTRAST, Copies, LINE, heading, paragraph};
use crate::check::merging::Fault;
use crate::checked::truncate;
use crate::depiction::{Anchor, Hue, Role};
use crate::dynamo::clock::Actor;
use crate::dynamo::crdt::counter::{Counter, CounterRule};
use crate::dynamo::ids::NodeId;
use crate::projection::facts::Facts;
use crate::projection::pieces::disc;
use crate::projection::views::sheet::{NAME, NOTE, Sheet, Slot, Style, VALUE};
use crate::sort::Sorted;
use crate::text::log;
use crate::text::page::{actor_name, merging as words};

/// The least and greatest height of a row, with the gap below it.
const ROW: (f64, f64) = (21.0, 42.0);
const HEAD: f64 = 26.0;
/// The least width of a column.
const COLUMN: f64 = 38.0;
const LOGGED_MAX: usize = 5;

/// One line of the table.
struct Row {
    labels: Vec<String>,
    /// Each cell's texts, longest first, and its style.
    cells: Vec<([String; 3], Style)>,
    total: String,
    outline: (Role, Hue),
    /// A note between this row and the one above, in a long and a short wording. The first that fits is drawn.
    note: Option<[&'static str; 2]>,
}

struct Table {
    heads: Vec<(String, Option<NodeId>)>,
    rows: Vec<Row>,
}

const LOSER: Style = Style { weight: 500, role: Role::Muted, ..VALUE };

fn plain(text: String, style: Style) -> ([String; 3], Style) {
    ([text.clone(), text.clone(), text], style)
}

/// Draws a counter's copies as a table, and returns a description for screen readers.
pub(super) fn draw(
    sheet: &mut Sheet<'_>,
    room: Slot,
    copies: &Copies<'_>,
    moment: ViewMoment<'_>,
    facts: &Facts,
) -> String {
    let Some(counter) = copies.merged.counter() else { return String::new() };
    let (title, remark) = verdict(copies, counter).filter(|_| !copies.is_withheld).unzip();
    let remark = Vec::from_iter(remark.flatten().map(|text| (CONTRAST, text)));
    let (table, rule) = match counter.rule() {
        CounterRule::Leader => {
            let most = truncate::<usize>((room.height - HEAD - LINE) / ROW.0).clamp(1, LOGGED_MAX);
            (log_table(copies, most), words::LEADER_RULE)
        }
        _ => {
            let most = truncate::<usize>(room.width * 0.5 / COLUMN).max(2);
            (column_table(copies, counter, &actors(facts, counter), most), words::COUNTER_RULE)
        }
    };
    let notes = table.rows.iter().filter(|row| row.note.is_some()).count() as f64 * LINE;
    let height = |row: f64| HEAD + notes + row * table.rows.len() as f64;
    let used = room.height.min(46.0 + height(ROW.1) + LINE + 4.0);
    let mut room = room.inset(0.0, (room.height - used) / 2.0);
    if copies.has_sentences {
        room = heading(sheet, room, height(ROW.0 + 4.0) + LINE, title.as_deref(), &rule);
    }
    let below = if room.height >= height(ROW.0) + LINE { LINE + 4.0 } else { 0.0 };
    let row = ((room.height - below - height(0.0)) / table.rows.len() as f64).clamp(ROW.0, ROW.1);
    let key = copies.names.key(moment.key.id);
    let spoken: Vec<String> = table.rows.iter().map(|row| table.spoken(row)).collect();
    table.draw(sheet, facts, room, row, key);
    if copies.has_sentences {
        paragraph(sheet, room.band(height(row), room.height - height(row)), Anchor::Start, &remark);
    }
    let all = title.into_iter().chain(spoken).chain(remark.into_iter().map(|(_, text)| text));
    all.collect::<Vec<_>>().join(" ")
}

/// Returns the picture's title and the remark below it, if there's something to point out.
fn verdict(copies: &Copies<'_>, counter: &Counter) -> Option<(String, Option<String>)> {
    let mut updates = copies.updates.all().rev();
    let repeated = updates.find_map(|op| Some((op, copies.updates.repeat(op, &copies.merged)?)));
    if let Some((op, Fault::CountedAgain { times })) = repeated {
        let update = log::whose_update(copies.names.client(op.client), op.update()?);
        return Some((words::counts_again(&update, times), Some(words::RETRY_IS_NEW.to_owned())));
    }
    let mut totals: Vec<i64> =
        copies.sides.iter().filter_map(|it| Some(it.state.counter()?.total())).collect();
    totals.order();
    totals.dedup();
    let is_contrast =
        !totals.contains(&counter.total()) && copies.sides.iter().all(|it| !it.nodes.is_empty());
    (copies.is_concurrent && counter.rule() != CounterRule::Leader).then(|| {
        if counter.total() < 0 && totals.iter().all(|total| *total >= 0) {
            return (words::BELOW_ZERO.to_owned(), Some(words::NO_SIDE_BELOW_ZERO.to_owned()));
        }
        (words::BOTH_COUNT.to_owned(), is_contrast.then(|| words::last_write_says(&totals)))
    })
}

/// Returns the actors that get a column: those that have changed the counter, and then the key's other replicas.
fn actors(facts: &Facts, counter: &Counter) -> Vec<Actor> {
    let idle = facts.replicas.iter().map(|node| Actor::Node(*node, 0));
    let mut actors: Vec<Actor> = counter.columns().map(|(actor, _)| actor).collect();
    actors.extend(idle.filter(|actor| counter.column(*actor).version == 0));
    actors
}

fn column_table(copies: &Copies<'_>, merged: &Counter, actors: &[Actor], most: usize) -> Table {
    let mut actors = actors.to_vec();
    let mut rest = actors.split_off(most.min(actors.len()));
    rest.retain(|actor| merged.column(*actor).version > 0);
    if !rest.is_empty() {
        rest.extend(actors.pop());
    }
    actors.order();
    let has_decrements = merged.columns().any(|(_, column)| column.down > 0);
    let row = |labels: Vec<String>, counter: &Counter, outline, note| {
        let cell = |actor: &Actor| {
            let column = counter.column(*actor);
            let has_lost = column != merged.column(*actor) && !copies.is_withheld;
            (
                words::column(column, merged.rule(), has_decrements),
                if has_lost { LOSER } else { VALUE },
            )
        };
        let others =
            rest.iter().map(|it| counter.column(*it).subtotal()).reduce(i64::saturating_add);
        let others = others.map(|sum| plain(words::number(sum), VALUE));
        let cells = actors.iter().map(cell).chain(others).collect();
        Row { labels, cells, total: words::number(counter.total()), outline, note }
    };
    let sides = copies.sides.iter().filter_map(|side| {
        Some(row(
            vec![copies.label(side)],
            side.state.counter()?,
            (Role::Panel, Hue::Neutral),
            None,
        ))
    });
    let mut rows: Vec<Row> = sides.collect();
    if copies.is_merge() {
        let ((labels, role), rule) =
            (copies.result(), words::column_rule(merged.rule(), has_decrements));
        // After a restore, the newer subtotal can be smaller and have fewer increments.
        let mut columns =
            copies.sides.iter().filter_map(|it| it.state.counter()).flat_map(Counter::columns);
        let is_restored = columns.any(|(actor, column)| {
            let kept = merged.column(actor);
            column.clock_us < kept.clock_us
                && (column.version >= kept.version || column.up > kept.up)
        });
        let rule = if is_restored { words::NEWER_SUBTOTAL } else { rule };
        let labels = labels.iter().map(ToString::to_string).collect();
        let mut last = row(labels, merged, (role, Hue::Good), Some(rule));
        if copies.is_withheld {
            last.cells.fill(plain(words::UNKNOWN.to_owned(), LOSER));
            (last.total, last.note) = (words::UNKNOWN.to_owned(), Some([""; 2]));
        }
        rows.push(last);
    }
    let head = |actor: &Actor| {
        let node = if let Actor::Node(node, _) = actor { Some(*node) } else { None };
        (actor_name(copies.names, *actor).to_string(), node)
    };
    let others = rest.first().map(|_| (words::OTHER_COLUMNS.to_owned(), None));
    Table { heads: actors.iter().map(head).chain(others).collect(), rows }
}

/// Returns a table of the last `most` increments that the leader's counter includes, in the order of its log.
fn log_table(copies: &Copies<'_>, most: usize) -> Table {
    let runs = copies.updates.all().flat_map(|op| {
        let runs = op.runs_in(&copies.merged, copies.updates.until).enumerate();
        runs.map(move |(count, run)| (run, op, count > 0))
    });
    let mut runs: Vec<_> = runs.collect();
    runs.order_by_key(|(run, ..)| run.event);
    let last = runs.split_off(runs.len().saturating_sub(most));
    let rows = last.into_iter().filter_map(|(run, op, is_retry)| {
        let (total, by) =
            (run.applied.after.crdt.as_ref()?.counter()?.total(), op.update()?.amount());
        let client = copies.names.client(op.client);
        let (label, style, outline) = match is_retry {
            true => (log::whose(client, words::RETRY), CONTRAST, (Role::Frame, Hue::Warning)),
            false => (client.to_string(), VALUE, (Role::Panel, Hue::Neutral)),
        };
        let before = plain(words::number(total.saturating_sub(by)), LOSER);
        let cells = vec![before, plain(words::signed(by), style)];
        Some(Row { labels: vec![label], cells, total: words::number(total), outline, note: None })
    });
    Table { heads: Vec::new(), rows: rows.collect() }
}

impl Table {
    fn draw(&self, sheet: &mut Sheet<'_>, facts: &Facts, room: Slot, row: f64, key: &str) {
        let inner = room.inset(10.0, 0.0);
        let (label, total) = (inner.width * 0.3, inner.width * 0.15);
        let (equals, count) = (14.0, self.rows.first().map_or(1, |row| row.cells.len()));
        let pitch = (inner.width - label - equals - total) / count as f64;
        let cell =
            |line: Slot, at: usize| line.column(label + pitch * at as f64, pitch).inset(1.0, 0.0);
        let last = |line: Slot| line.column(inner.width - total, total);
        let head = inner.band(0.0, HEAD - 4.0);
        for (at, (name, node)) in self.heads.iter().enumerate() {
            node.iter().for_each(|node| sheet.node_spot(cell(head, at), node.0));
            match node.and_then(|it| facts.nodes.get(usize::from(it.0))) {
                // A node that lost its disk counts under a longer name.
                Some(row) if *row.glyph.name == **name => {
                    let area =
                        sheet.area(Slot::around(cell(head, at).middle(), head.height, head.height));
                    sheet.add_piece(disc::marks(sheet.layout, area, row));
                }
                _ => sheet.text(cell(head, at), Anchor::Middle, NAME, &[name]),
            }
        }
        sheet.text(last(head), Anchor::Middle, Style { weight: 600, ..NOTE }, &[key]);
        let (size, gap) = ((row * 0.44).clamp(13.0, 18.0), (row / 7.0).floor());
        let mut down = HEAD;
        for Row { labels, cells, total, outline, note } in &self.rows {
            if let Some(note) = note {
                sheet.text(inner.band(down - gap / 2.0, LINE), Anchor::Start, NOTE, note);
                down += LINE;
            }
            sheet.boxed(room.band(down, row - gap), 8.0, outline.0, outline.1);
            let line = inner.band(down, row - gap);
            sheet.text(
                line.column(0.0, label),
                Anchor::Start,
                Style { weight: 600, ..LOSER },
                labels,
            );
            for (at, (texts, style)) in cells.iter().enumerate() {
                let fits = sheet.width(Style { size, ..*style }, &texts[0]) <= pitch - 2.0;
                let style = if fits { Style { size, ..*style } } else { *style };
                sheet.text(cell(line, at), Anchor::Middle, style, texts);
            }
            let sign = line.column(label + pitch * count as f64, equals);
            sheet.text(sign, Anchor::Middle, LOSER, &[words::EQUALS]);
            sheet.text(last(line), Anchor::Middle, Style { size, weight: 700, ..VALUE }, &[total]);
            down += row;
        }
    }

    fn spoken(&self, row: &Row) -> String {
        let cell = |(at, (texts, _)): (usize, &([String; 3], Style))| match self.heads.get(at) {
            Some((head, _)) => format!("{head} {}", texts[0]),
            None => texts[0].clone(),
        };
        let cells = row.cells.iter().enumerate().map(cell);
        words::spoken(&row.labels[0], &cells.chain([words::total(&row.total)]).collect::<Vec<_>>())
    }
}
