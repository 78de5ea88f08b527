//! Draws the lanes, the columns and the messages of one or two transactions. Lengths are unscaled CSS pixels.

mod ballots;

use super::ViewMoment;
use super::caption::{client_of, result};
use super::rounds::{LEAD, Round, Transaction};
use crate::checked::narrow;
use crate::depiction::conditions::CrashAt;
use crate::depiction::{Anchor, Hue, Role, StageAction};
use crate::dynamo::ids::NodeId;
use crate::dynamo::message::Outcome;
use crate::dynamo::paxos::Phase;
use crate::projection::facts::{Facts, stored};
use crate::projection::pieces::disc;
use crate::projection::pieces::slots::{self, Tally};
use crate::projection::trace_index::End;
use crate::projection::views::sheet::{NAME, NOTE, Sheet, Slot, Style, VALUE};
use crate::sim::client::OpKind;
use crate::sim::ledger::OpRecord;
use crate::sim::trace::{TraceKind, find};
use crate::sort::Sorted;
use crate::text::page::conditions::{self as words, Topic};
use crate::time::SimTime;

const LINE: f64 = 17.0;
/// The least and the most space between two lanes.
const PITCH: (f64, f64) = (19.0, 50.0);
/// The least width at which the picture gets a column on the right for the requests' results.
const WIDE: f64 = 560.0;
const RESULTS: f64 = 124.0;
const BUTTON: f64 = 26.0;
/// The least column width at which two requests' arrows can still be told apart.
const ARROWS_LEAST: f64 = 50.0;
const SLOT: f64 = 8.0;
const HEAD: f64 = 7.5;
/// The three possible heights of a column heading: with only the ballot, with the phase's name too, and also with what the
/// phase asks.
const HEADINGS: [f64; 3] = [22.0, 22.0 + LINE, 23.0 + 2.0 * LINE];

/// The heights of the rows around the lanes.
struct Heights {
    heading: f64,
    buttons: f64,
    /// The height of the caption's row, below the lanes.
    under: f64,
}

/// The positions and sizes of the picture's lanes, columns, headings and buttons.
struct Grid {
    whole: Slot,
    nodes: Vec<NodeId>,
    /// The x of the lanes' left edge.
    left: f64,
    column: f64,
    /// The right edge of the lanes.
    right: f64,
    top: f64,
    /// The height of the column headings: one of [`HEADINGS`].
    heading: f64,
    pitch: f64,
    /// The height of the row of buttons, or zero.
    buttons: f64,
}

impl Grid {
    fn x(&self, columns: f64) -> f64 {
        self.left + self.column * columns
    }

    fn lane(&self, row: usize) -> f64 {
        self.top + self.heading + self.pitch * (f64::from(narrow::<u32>(row)) + 0.3)
    }

    /// Returns the y of a node's lane, or the middle of all lanes if the node has none.
    fn node(&self, node: NodeId) -> f64 {
        let middle = self.lane(0).midpoint(self.client(true));
        self.nodes.iter().position(|it| *it == node).map_or(middle, |at| self.lane(at + 1))
    }

    fn client(&self, is_second: bool) -> f64 {
        self.lane(if is_second { self.nodes.len() + 1 } else { 0 })
    }
}

struct Painter<'a, 'b> {
    sheet: &'a mut Sheet<'b>,
    moment: ViewMoment<'a>,
    facts: &'a Facts,
    grid: Grid,
    /// The number of trace events up to the cursor.
    now: u32,
    is_pair: bool,
}

/// Returns the nodes that need a lane: coordinators that aren't replicas, then the replicas.
fn nodes(moment: ViewMoment<'_>, transactions: &[Transaction<'_>]) -> Vec<NodeId> {
    let names = moment.history.edge_world().names();
    let key = names.key_or_unused(&moment.selection.key);
    let mut nodes = stored::replicas(moment.history.world(), key);
    nodes.order();
    for (transaction, at) in transactions.iter().zip(0..) {
        for node in transaction
            .rounds
            .iter()
            .map(|it| it.node)
            .chain(transaction.record.asked.last().copied())
        {
            if !nodes.contains(&node) && moment.history.world().node(node).is_some() {
                nodes.insert(if at == 0 { 0 } else { nodes.len() }, node);
            }
        }
    }
    nodes
}

/// Returns the picture's minimum height: all lanes, the shortest headings, and one line of text below.
pub(super) fn least_height(moment: ViewMoment<'_>, transactions: &[Transaction<'_>]) -> f64 {
    2.0 * HEADINGS[0]
        + LINE
        + PITCH.0 * (transactions.len() + nodes(moment, transactions).len()) as f64
}

pub(super) fn paint(
    sheet: &mut Sheet<'_>,
    moment: ViewMoment<'_>,
    facts: &Facts,
    transactions: &[Transaction<'_>],
    caption: &str,
) {
    let whole = sheet.whole();
    let is_pair = transactions.len() > 1;
    let count = |items: usize| f64::from(narrow::<u32>(items));
    let style = if whole.width < WIDE { NAME } else { Style { size: 14.5, ..NAME } };
    let left = if whole.width < WIDE { 50.0 } else { 60.0 };
    let results = if whole.width < WIDE { 0.0 } else { RESULTS };
    let right = whole.width - results;
    let column =
        (right - left) / (transactions.iter().map(Transaction::width).fold(0.0, f64::max) + LEAD);
    let mut lines = sheet.wrapped(style, caption, whole.width);
    let has_names = Phase::ALL.iter().all(|it| {
        sheet.width(NAME, &words::heading(*it)[1]) <= column - 4.0 - 2.0 * padding(column - 4.0)
    });
    let [least, named, full] = if has_names { HEADINGS } else { [HEADINGS[0]; 3] };
    let nodes = nodes(moment, transactions);
    let sides = count(transactions.len());
    let lanes = count(nodes.len()) + sides - 0.4;
    let offers = moment.selection.offers_settings && !moment.selection.is_figure && !is_pair;
    // With several regions, the caption also says which of them vote.
    let voters = if moment.history.world().several_centers().is_some() { LINE } else { 0.0 };
    let under = LINE * if whole.width < 700.0 { 2.0 } else { 1.0 } + voters + 10.0;
    let choices = [
        Heights { heading: full, buttons: BUTTON + 4.0, under },
        Heights { heading: named, buttons: BUTTON + 4.0, under },
        Heights { heading: full, buttons: 0.0, under },
        Heights { heading: named, buttons: 0.0, under },
        Heights { heading: named, buttons: 0.0, under: 10.0 + LINE },
        Heights { heading: least, buttons: 0.0, under },
    ];
    let spare = |it: &Heights| whole.height - it.heading * sides - it.buttons - it.under;
    let mut choices = choices.into_iter().filter(|it| offers || it.buttons == 0.0);
    let fitting = choices.find(|choice| spare(choice) >= PITCH.0 * lanes);
    let choice = fitting.unwrap_or(Heights { heading: least, buttons: 0.0, under: 0.0 });
    let Heights { heading, buttons, under } = choice;
    let pitch = (spare(&choice) / lanes).min(PITCH.1);
    let height = heading * sides + pitch * lanes + buttons + under;
    let top = (whole.height - height) / 2.0;
    let grid = Grid { whole, nodes, left, column, right, top, heading, pitch, buttons };
    let now = moment.history.world().trace_length();
    let mut painter = Painter { sheet, moment, facts, grid, now, is_pair };
    painter.draw(transactions);
    if count(lines.len()) * LINE > under {
        lines.clear();
    }
    for (line, at) in lines.iter().zip(0..) {
        let slot = whole.band(top + height - under + 10.0 + LINE * f64::from(at), LINE);
        sheet.text(slot, Anchor::Middle, style, &[line]);
    }
}

fn padding(width: f64) -> f64 {
    (width / 14.0).min(10.0)
}

const fn hue_of(is_second: bool) -> Hue {
    if is_second { Hue::Version(crate::depiction::VersionLetter(1)) } else { Hue::Accent }
}

impl Painter<'_, '_> {
    fn draw(&mut self, transactions: &[Transaction<'_>]) {
        let sided = || transactions.iter().zip([false, true]);
        for (transaction, is_second) in sided() {
            self.columns(transaction, is_second);
        }
        self.lanes(transactions);
        for (transaction, is_second) in sided() {
            self.messages(transaction, is_second);
        }
        for (transaction, is_second) in sided() {
            self.ballots(transaction, is_second);
        }
        self.notes(transactions);
        if self.grid.buttons > 0.0
            && let Some(transaction) = transactions.first()
        {
            self.buttons(transaction);
        }
    }

    /// Returns the area of the column between `left` and `right`. With two transactions, it covers only the heading and
    /// the lane of one client.
    fn band(&self, (left, right): (f64, f64), is_second: bool) -> Slot {
        let grid = &self.grid;
        let first = grid.client(false);
        let margin = grid.pitch * 0.3;
        let below_ballots = grid.top + LINE + 2.0;
        let second = grid.client(true);
        let (top, bottom) = match (self.is_pair, is_second) {
            (true, true) => (second - margin, second + margin + grid.heading - LINE - 2.0),
            (true, false) => (below_ballots, first + margin),
            (false, _) => (below_ballots, grid.lane(grid.nodes.len()) + margin),
        };
        let left = grid.x(left);
        let right = grid.x(right);
        Slot { left, top, width: right - left, height: bottom - top }.inset(2.0, 0.0)
    }

    fn columns(&mut self, transaction: &Transaction<'_>, is_second: bool) {
        let begun = transaction.begun(self.now);
        for round in begun {
            let topic = match (round.rival(self.now), round.inherited) {
                (Some(rival), _) => Topic::Overtaken(client_of(self.moment, rival)),
                (_, Some(writer)) => Topic::Inherited(client_of(self.moment, writer)),
                _ => Topic::Own(round.value),
            };
            let hue =
                if matches!(topic, Topic::Overtaken(_)) { Hue::Warning } else { hue_of(is_second) };
            let band = self.band((round.left, round.right), is_second);
            self.sheet.boxed(band, 8.0, Role::Soft, hue);
            self.heading(band, round.phase, topic, hue, is_second);
            self.slots(band, round, is_second);
        }
        let last = begun.last();
        let is_over = last.is_some_and(|it| it.rival(self.now).is_some() || it.inherited.is_some());
        if is_over {
            return;
        }
        let mut left = last.map_or(transaction.left, |last| last.right);
        let next = last.map_or(0, |last| last.phase as usize + 1);
        let changes_nothing = transaction.record.kind == OpKind::Get
            || last.is_some_and(|last| last.phase == Phase::Propose && last.value.is_none());
        for phase in Phase::ALL.into_iter().skip(next) {
            let is_skipped = phase == Phase::Commit && changes_nothing;
            let band = self.band((left, left + 1.0), is_second);
            self.sheet.boxed(band, 8.0, Role::Ghost, Hue::Neutral);
            let topic = if is_skipped { Topic::Skipped } else { Topic::Planned };
            self.heading(band, phase, topic, Hue::Neutral, is_second);
            left += 1.0;
        }
    }

    fn heading(&mut self, band: Slot, phase: Phase, topic: Topic<'_>, hue: Hue, is_second: bool) {
        if self.grid.heading < HEADINGS[1] {
            return;
        }
        let down = if is_second { band.height - self.grid.heading + LINE + 2.0 } else { 2.0 };
        let line = band.inset(padding(band.width), 0.0).band(down, LINE);
        let style =
            if hue == Hue::Neutral { Style { weight: 650, ..NOTE } } else { NAME.hued(hue) };
        self.whole_text(line, style, &words::heading(phase));
        if self.grid.heading > HEADINGS[1] {
            self.whole_text(
                line.band(LINE, LINE),
                Style { role: Role::Ink, ..NOTE },
                &words::gist(phase, topic),
            );
        }
    }

    /// Writes the first text that fits without being cut.
    fn whole_text(&mut self, slot: Slot, style: Style, texts: &[String]) {
        if let Some(text) = texts.iter().find(|text| self.sheet.width(style, text) <= slot.width) {
            self.sheet.text(slot, Anchor::Start, style, &[text]);
        }
    }

    /// Draws one slot for each answer that the round trip needs, on the lane of the transaction's client.
    fn slots(&mut self, band: Slot, round: &Round<'_>, is_second: bool) {
        let step = ((band.width - 8.0) / f64::from(round.needed.max(1)))
            .min(0.6 * self.grid.pitch + 1.0)
            .min(20.0);
        let mut counted = round.answers(self.now).filter(|it| it.rival.is_none()).map(|it| it.from);
        let tally = Tally { has_failed: round.rival(self.now).is_some(), ..Tally::default() };
        for at in 0..round.needed {
            let x = band.right() - 4.0 - step * (f64::from(round.needed - at) - 0.5);
            let size = step - 2.0;
            let slot = Slot::around((x, self.grid.client(is_second)), size, size);
            let piece = slots::slot(
                self.sheet.layout,
                self.facts,
                counted.next(),
                self.sheet.area(slot),
                tally,
            );
            self.sheet.add_piece(piece.marks);
        }
    }

    fn lanes(&mut self, transactions: &[Transaction<'_>]) {
        let Grid { left, right, .. } = self.grid;
        let label = |y| Slot { left: 0.0, top: y - LINE / 2.0, width: left - 4.0, height: LINE };
        let width = self.grid.whole.width - right - 8.0;
        let note = |y| Slot { left: right + 8.0, width, ..label(y) };
        for node in self.grid.nodes.clone() {
            let y = self.grid.node(node);
            let size = (self.grid.pitch - 2.0).min(26.0);
            let is_down = self.facts.is_down(node);
            let line = if is_down { Role::DashedLine } else { Role::ThinLine };
            self.sheet.line(&[(left, y), (right, y)], line, Hue::Neutral);
            let area = self.sheet.area(Slot::around(label(y).middle(), size, size));
            self.sheet.add_piece(disc::marks(self.sheet.layout, area, self.facts.row(node)));
        }
        for (transaction, is_second) in transactions.iter().zip([false, true]) {
            let y = self.grid.client(is_second);
            let name = client_of(self.moment, transaction.record.op);
            self.sheet.text(label(y), Anchor::Middle, VALUE.hued(hue_of(is_second)), &[name]);
            if let Some((outcome, took)) = result(self.moment, transaction) {
                let (word, hue) = ending(self.moment, outcome, transaction.record);
                self.whole_text(note(y), VALUE.hued(hue), &words::result(word, took));
            }
        }
    }

    fn messages(&mut self, transaction: &Transaction<'_>, is_second: bool) {
        if self.grid.nodes.is_empty() || transaction.record.invoked_event >= self.now {
            return;
        }
        let begun = transaction.begun(self.now);
        let client = self.grid.client(is_second);
        let asked = transaction.record.asked.last().copied().unwrap_or_default();
        let first = transaction.rounds.first();
        let left = first.map_or(transaction.left, |it| it.left);
        let node = first.map_or(asked, |it| it.node);
        let request =
            [(self.grid.x(left - LEAD * 0.9), client), (self.grid.x(left), self.grid.node(node))];
        self.sheet.hued_arrow(&request, HEAD, (Role::Line, hue_of(is_second)));
        for round in begun {
            if self.is_pair && self.grid.column < ARROWS_LEAST {
                self.votes(round, is_second);
                continue;
            }
            for to in round.asked.iter().filter(|to| **to != round.node) {
                self.exchange(round, *to, hue_of(is_second));
            }
        }
        if got_reply(self.moment, transaction)
            && let Some((outcome, _)) = result(self.moment, transaction)
        {
            let last = begun.last();
            let left = last.map_or(left, |it| it.right).max(transaction.replies_after);
            let node = last.map_or(node, |it| it.node);
            let reply = [
                (self.grid.x(left), self.grid.node(node)),
                (self.grid.x(left + LEAD * 0.9), client),
            ];
            self.sheet.hued_arrow(
                &reply,
                HEAD,
                (Role::Line, ending(self.moment, outcome, transaction.record).1),
            );
        }
    }

    /// Draws a round trip's message to the replica `to`, and the reply if the coordinator has counted it.
    fn exchange(&mut self, round: &Round<'_>, to: NodeId, hue: Hue) {
        if !self.grid.nodes.contains(&to) {
            return;
        }
        let at = |part: f64| self.grid.x(round.left + (round.right - round.left) * part);
        let own = self.grid.node(round.node);
        let other = self.grid.node(to);
        let out = [(at(0.06), own), (at(0.48), other)];
        let back = [(at(0.52), other), (at(0.94), own)];
        if let Some(answer) = round.answers(self.now).find(|answer| answer.from == to) {
            let answered = if answer.rival.is_some() { Hue::Warning } else { hue };
            let role = if self.is_pair { Role::ThinLine } else { Role::Line };
            self.sheet.hued_arrow(&out, HEAD, (role, hue));
            return self.sheet.hued_arrow(&back, HEAD, (role, answered));
        }
        let message = round.message_to(to);
        let end = message.map(|it| {
            let has_ended = it.end_event.is_some_and(|end| end < self.now);
            if has_ended { it.end } else { End::Open }
        });
        let half = (out[0].0.midpoint(out[1].0), own.midpoint(other));
        match end {
            Some(End::Arrived) => self.sheet.hued_arrow(&out, HEAD, (Role::ThinLine, Hue::Neutral)),
            Some(End::Lost) => {
                // Halfway could be on another replica's lane.
                let end = (at(0.4), own + (other - own) * 0.8);
                self.sheet.line(&[out[0], end], Role::ThinLine, Hue::Neutral);
                self.cross(end, Hue::Bad);
            }
            Some(End::Open) => self.sheet.line(&[out[0], half], Role::DashedLine, hue),
            // A relay passes it on.
            None => {}
        }
    }

    fn cross(&mut self, (x, y): (f64, f64), hue: Hue) {
        for down in [-4.0, 4.0] {
            self.sheet.line(&[(x - 4.0, y - down), (x + 4.0, y + down)], Role::Line, hue);
        }
    }

    /// Adds buttons that kill the coordinator just before a phase of the transaction. Each phase that has begun gets one,
    /// except the first. A button that doesn't fit is left out.
    fn buttons(&mut self, transaction: &Transaction<'_>) {
        let names = self.moment.history.world().names();
        for pair in transaction.begun(self.now).windows(2) {
            let before = &pair[0];
            let round = &pair[1];
            if before.node != round.node || before.began.1 >= round.began.1 {
                continue;
            }
            let name = names.node(round.node);
            let texts = words::kill(name);
            let widths = texts.iter().map(|text| (text, self.sheet.width(NAME, text) + 16.0));
            let Some((text, width)) = widths.into_iter().find(|it| it.1 < self.grid.column - 4.0)
            else {
                continue;
            };
            let band = self.band((round.left, round.right), false);
            let y = band.top + band.height + self.grid.buttons - BUTTON / 2.0;
            let slot = Slot::around((self.grid.x(round.left), y), width, BUTTON);
            let crash = CrashAt { node: round.node.0, at: SimTime(round.began.1.as_us() - 1) };
            let label = words::kill_before(name, round.phase);
            self.sheet.action(slot, label, StageAction::CrashAt(crash), |sheet| {
                sheet.boxed(slot, 7.0, Role::Panel, Hue::Neutral);
                sheet.text(slot, Anchor::Middle, NAME, &[text]);
            });
        }
    }
}

/// Returns true if the client got a reply, rather than giving up by itself.
fn got_reply(moment: ViewMoment<'_>, transaction: &Transaction<'_>) -> bool {
    let end = transaction.record.completed_event.and_then(|end| find(moment.history.trace(), end));
    end.is_some_and(|end| matches!(end.kind, TraceKind::Answered(..)))
}

fn ending(moment: ViewMoment<'_>, outcome: Outcome, record: &OpRecord) -> (&'static str, Hue) {
    let is_wrong =
        moment.index.stale.contains_key(&record.op) || moment.index.odd_read(record.op).is_some();
    match (outcome, record.kind) {
        _ if record.is_unsent() => (crate::text::page::NOT_SENT, Hue::Bad),
        (Outcome::Ok, OpKind::Get) if is_wrong => (words::READ, Hue::Warning),
        (Outcome::Ok, OpKind::Get) => (words::READ, Hue::Good),
        (Outcome::Ok, _) => (words::SAVED, Hue::Good),
        (Outcome::Refused, _) => (words::NOT_SAVED, Hue::Warning),
        (Outcome::Unknown, OpKind::Get) => (words::NO_ANSWER, Hue::Warning),
        (Outcome::Unknown, _) => (words::MAYBE_SAVED, Hue::Warning),
        (Outcome::Unavailable | Outcome::NotLeader, _) => (words::REFUSED, Hue::Bad),
    }
}
