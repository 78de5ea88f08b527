//! The Versions view of a set or a counter: the copies that differ, and what merging them gives.
//!
//! Once the copies have merged, the picture keeps showing that merge until the next update.

mod columns;
mod tags;

use super::ViewMoment;
use crate::check::merging::{Updates, surviving};
use crate::depiction::{Anchor, Drawing, Hue, Omit, Role};
use crate::dynamo::crdt::{Crdt, DataType};
use crate::dynamo::ids::NodeId;
use crate::projection::facts::{Facts, stored};
use crate::projection::merging::Side;
use crate::projection::views::sheet::{NOTE, Sheet, Slot, Style, VALUE};
use crate::sim::names::Names;
use crate::sort::Sorted;
use crate::text::page::merging as words;
use std::rc::Rc;

/// The picture's maximum width. Like all sizes here, it's in unscaled CSS pixels.
const WIDTH_MAX: f64 = 600.0;
const LINE: f64 = 17.0;
const TITLE: Style = Style { size: 17.0, weight: 700, ..VALUE };
const REASON: Style = Style { weight: 600, ..VALUE };
const CONTRAST: Style = REASON.hued(Hue::Warning);

/// The copies of a set or a counter that the view shows, and the result of merging them.
struct Copies<'a> {
    names: &'a Names,
    updates: Updates<'a>,
    /// The copies that differ, or a single one if they all agree. Never empty.
    sides: Vec<Side>,
    merged: Rc<Crdt>,
    /// Whether some node holds `merged`.
    has_merged: bool,
    /// Whether `sides` has several copies, none of which includes all the others.
    is_concurrent: bool,
    /// Whether a lesson hides the result of the merge, for example because the learner has yet to predict it.
    is_withheld: bool,
    has_sentences: bool,
}

/// Draws the key's copies if it's a set or a counter. Returns `None` for any other key.
pub(super) fn draw(moment: ViewMoment<'_>, facts: &Facts, mut sheet: Sheet<'_>) -> Option<Drawing> {
    let until = moment.history.world().trace_length();
    let data_type = moment.index.ledger.data_type(moment.key.id, until);
    if data_type == DataType::Plain {
        return None;
    }
    let whole = sheet.whole();
    let whole =
        Slot::around(whole.middle(), whole.width.min(WIDTH_MAX), whole.height).inset(2.0, 1.0);
    let description = match (Copies::of(moment, facts, data_type), data_type) {
        (Some(copies), DataType::Set) => tags::draw(&mut sheet, whole, &copies),
        (Some(copies), _) => columns::draw(&mut sheet, whole, &copies, moment, facts),
        (None, _) => {
            paragraph(
                &mut sheet,
                whole.band(whole.height / 2.0 - LINE, 2.0 * LINE),
                Anchor::Middle,
                &[(NOTE, words::NO_COPY.to_owned())],
            );
            words::NO_COPY.to_owned()
        }
    };
    Some(sheet.finish(description))
}

/// Returns each distinct state of the key's set or counter, with the nodes that hold it.
fn held(moment: ViewMoment<'_>, facts: &Facts) -> Vec<Side> {
    let (world, key) = (moment.history.world(), moment.key.id);
    let mut sides: Vec<Side> = Vec::new();
    for host in world.hosts() {
        let node = host.node.id();
        if facts.is_down(node) && !world.cluster().view.members.contains(&node) {
            continue;
        }
        for copy in stored::copies(world, node, key) {
            let Some(state) = &copy.crdt else { continue };
            let last = copy.siblings.last().and_then(|it| moment.index.ledger.get(it.origin));
            match sides.iter_mut().find(|side| side.state == *state) {
                Some(side) if side.nodes.contains(&node) => {}
                Some(side) => side.nodes.push(node),
                None => {
                    let (state, client) = (Rc::clone(state), last.map(|op| op.client));
                    sides.push(Side { state, nodes: vec![node], client });
                }
            }
        }
    }
    sides
}

fn merge_of(sides: &[Side]) -> Option<Rc<Crdt>> {
    sides.iter().map(|side| Rc::clone(&side.state)).reduce(|sum, one| Rc::new(sum.merged(&one)))
}

impl<'a> Copies<'a> {
    fn of(moment: ViewMoment<'a>, facts: &Facts, data_type: DataType) -> Option<Self> {
        let (world, key) = (moment.history.world(), moment.key.id);
        let updates = Updates { ledger: &moment.index.ledger, key, until: world.trace_length() };
        let all = held(moment, facts);
        let merged = match world.cluster().policy.has_leaders() {
            true => surviving(world, world.now(), key)?.crdt.clone()?,
            false => merge_of(&all)?,
        };
        let has_merged = all.iter().any(|side| side.state == merged);
        let meetings = moment.index.merges.get(&key).map_or(&[][..], |it| &it.meetings);
        // A question starts from the merged copy, not from the last step's merge. A puzzle is about the copies now.
        let focus = &moment.extras.focus;
        let since = focus.first_event.filter(|_| moment.omitted.has(Omit::Verdict)).unwrap_or(0);
        let meeting = meetings.iter().rfind(|it| {
            (since..updates.until).contains(&it.event) && !moment.omitted.has(Omit::Meetings)
        });
        let is_behind = |one: &Side| {
            all.iter().any(|it| it.state != one.state && it.state.includes(&one.state))
        };
        let (behind, mut sides): (Vec<Side>, Vec<Side>) = all.iter().cloned().partition(is_behind);
        if let Some(meeting) = meeting.filter(|it| has_merged && it.merged == merged) {
            sides.clone_from(&meeting.sides);
        }
        let is_concurrent = sides.len() > 1;
        sides.extend(behind.into_iter().next().filter(|_| !is_concurrent));
        sides
            .iter_mut()
            .filter(|_| moment.omitted.has(Omit::Meetings))
            .for_each(|side| side.client = None);
        sides.order_by_key(|side| side.client);
        let most = if data_type == DataType::Set { 2 } else { 3 };
        if sides.len() > most {
            let state = merge_of(&sides.split_off(most - 1))?;
            sides.push(Side { state, nodes: Vec::new(), client: None });
        }
        let is_withheld =
            moment.omitted.has(Omit::Verdict) || moment.omitted.has(Omit::Merge) && !has_merged;
        Some(Self {
            names: world.names(),
            updates,
            sides,
            merged,
            has_merged,
            is_concurrent,
            is_withheld,
            has_sentences: !moment.omitted.has(Omit::Sentences),
        })
    }

    fn is_merge(&self) -> bool {
        self.sides.len() > 1
    }

    /// Returns a copy's label. If the copies are concurrent and have different last writers, the label names this copy's
    /// last writer. Otherwise it names the nodes that hold the copy.
    fn label(&self, side: &Side) -> String {
        let is_own = self.sides.windows(2).all(|pair| pair[0].client != pair[1].client);
        let name = |node: &NodeId| self.names.node(*node);
        match side.client.filter(|_| is_own && self.is_concurrent) {
            Some(client) => words::side_of(self.names.client(client)),
            None if side.nodes.is_empty() => words::OTHER_COPIES.to_owned(),
            None => {
                // A node that lost its disk has held two sides, one after the other.
                let later = self.sides.iter().skip_while(|other| !std::ptr::eq(*other, side));
                let is_earlier = later.skip(1).any(|other| other.nodes == side.nodes);
                words::copy_on(&side.nodes.iter().map(name).collect::<Vec<_>>(), is_earlier)
            }
        }
    }

    /// Returns the alternative labels for the merged copy, and the style of its outline, which is dashed until the merge
    /// happens.
    fn result(&self) -> (&'static [&'static str], Role) {
        match self.has_merged && self.is_concurrent {
            true => (&[words::MERGED], Role::Frame),
            false => (&words::ONCE_MERGED, Role::Ghost),
        }
    }
}

/// Draws the title and the merge rule at the top of `room`. To leave the height `needed` below them, it omits the title
/// first, and then the rule. Returns the remaining room.
fn heading(
    sheet: &mut Sheet<'_>,
    room: Slot,
    needed: f64,
    title: Option<&str>,
    rule: &[&str],
) -> Slot {
    const HEIGHTS: [f64; 2] = [24.0, 22.0];
    let spare = room.height - needed;
    let has_title = spare >= HEIGHTS[0] + HEIGHTS[1];
    let mut down = 0.0;
    if has_title {
        sheet.text(room.band(0.0, HEIGHTS[0]), Anchor::Start, TITLE, title.as_slice());
        down += HEIGHTS[0];
    }
    if spare >= HEIGHTS[1] {
        sheet.text(room.band(down, 16.0), Anchor::Start, Style { size: 13.0, ..NOTE }, rule);
        down += HEIGHTS[1];
    }
    room.band(down, room.height - down)
}

/// Draws as many whole sentences as fit into `room`, wrapping each to its width.
fn paragraph(sheet: &mut Sheet<'_>, room: Slot, anchor: Anchor, sentences: &[(Style, String)]) {
    let mut down = 0.0;
    for (style, sentence) in sentences {
        let lines = sheet.wrapped(*style, sentence, room.width);
        if down + LINE * lines.len() as f64 > room.height + 0.5 {
            return;
        }
        for line in lines {
            sheet.text(room.band(down, LINE), anchor, *style, &[line]);
            down += LINE;
        }
    }
}
