//! Writes the short status note beside a node, and the status labels on its copies.

use crate::depiction::{NodeState, NodeStatus, Role};
use crate::dynamo::ids::NodeId;
use crate::projection::facts::{Facts, NodeRow, StoredCart};
use crate::projection::typeset::Font;
use crate::text::page::{self, Texts, pieces as words};

/// One thing to say about a node or a copy.
#[derive(Clone, Debug)]
pub(crate) struct Remark {
    pub texts: Texts,
    pub role: Role,
    /// Whether even the shortest note includes this remark.
    pub is_essential: bool,
}

impl Remark {
    pub fn essential(texts: Texts, role: Role) -> Self {
        Self { texts, role, is_essential: true }
    }

    pub fn optional(texts: Texts, role: Role) -> Self {
        Self { texts, role, is_essential: false }
    }

    /// Returns the remark's longest wording that fits the width `room`, or its shortest if none fits.
    pub fn worded(&self, font: Font, room: i32) -> Option<&str> {
        self.texts
            .iter()
            .find(|text| font.width(text) <= room)
            .or(self.texts.last())
            .map(String::as_str)
    }
}

/// Returns a node's remarks, most important first.
pub(in crate::projection) fn remarks(facts: &Facts, row: &NodeRow) -> Vec<Remark> {
    let word = |text: &str| vec![text.to_owned()];
    let node = &row.glyph;
    let mut remarks = Vec::new();
    match &node.status {
        Some(status @ NodeStatus::Down) => {
            remarks.push(Remark::essential(page::node_status(status), Role::StatusBad))
        }
        Some(status @ (NodeStatus::Paused(_) | NodeStatus::Changes(_))) => {
            remarks.push(Remark::essential(page::node_status(status), Role::StatusWarning));
        }
        Some(status @ NodeStatus::Refused { up: Some(_), .. }) if row.coordinates => {
            remarks.push(Remark::essential(page::node_status(status), Role::StatusBad));
        }
        _ if node.role.leads => {
            remarks.push(Remark::optional(word(page::leader(true)), Role::StatusActive))
        }
        _ if row.coordinates && !facts.avoids_terms => {
            remarks.push(Remark::optional(word(words::COORDINATES), Role::StatusActive));
        }
        _ => {}
    }
    if !facts.avoids_terms {
        remarks.extend(
            row.errands.iter().map(|it| Remark::essential(words::errand(*it), Role::StatusActive)),
        );
    }
    remarks.extend(duty(facts, row).map(|texts| Remark::essential(texts, Role::StatusWarning)));
    if let Some(window) = row.missed_window {
        let texts = words::no_hint(window, node.state == NodeState::Down);
        remarks.push(Remark::essential(texts.into(), Role::StatusWarning));
    }
    if let Some(days) = row.days_away {
        remarks.push(Remark::essential(words::back_after(days).into(), Role::StatusWarning));
    }
    if node.offset_us != 0 {
        remarks.push(Remark::optional(vec![page::clock_badge(node.offset_us)], Role::ClockOffset));
    }
    if remarks.len() < 2 {
        remarks.extend(background(facts, row));
    }
    remarks
}

/// Returns the status labels of one copy. They go on that copy's chip, so they can't be mistaken for the node's own
/// state.
pub(in crate::projection) fn states(
    facts: &Facts,
    row: &NodeRow,
    cart: &StoredCart,
) -> Vec<Remark> {
    let essential = |text: &str| Remark::essential(vec![text.to_owned()], Role::Status);
    let optional = |text: &str| Remark { is_essential: false, ..essential(text) };
    let mut states = Vec::new();
    if !cart.kept_for.is_empty() && row.has_mixed_carts() {
        states.push(essential(&words::meant_for(&facts.names(&cart.kept_for))));
    }
    if cart.is_old {
        states.push(essential(words::OLD));
    } else if facts.request.as_ref().is_some_and(|it| it.result.has_failed() && it.op == cart.write)
    {
        states.push(optional(words::KEPT_ANYWAY));
    } else if let Some(errand) = cart.came_by
        && !facts.avoids_terms
    {
        let is_essential = row.carts.len() == 1;
        states.push(Remark { texts: words::errand(errand), role: Role::Status, is_essential });
    } else if row.answered.is_some() && row.carts.len() == 1 && !cart.value.is_expired {
        states.push(optional(words::NOW));
    }
    states
}

/// Returns a remark on the hints or copies that a node keeps for other replicas, or on whom it stands in for.
fn duty(facts: &Facts, row: &NodeRow) -> Option<Texts> {
    let has_own = row.carts.iter().any(|cart| cart.kept_for.is_empty());
    if !row.hints_for.is_empty() {
        Some(words::hint_for(&facts.names(&row.hints_for)))
    } else if row.has_mixed_carts() {
        // Each cart names its replica.
        None
    } else if !row.keeps_for.is_empty() {
        let texts = if has_own { words::hint_for } else { words::kept_for };
        Some(texts(&facts.names(&row.keeps_for)))
    } else if !row.asked_for.is_empty() && row.glyph.status != Some(NodeStatus::Down) {
        let node = NodeId(row.glyph.id).into();
        let is_unreached = facts.hops.iter().any(|hop| hop.to == node && hop.loss.is_some());
        let texts = if is_unreached { words::tried_for } else { words::stands_in_for };
        Some(texts(&facts.names(&row.asked_for)))
    } else if row.load.is_some() && !row.glyph.hints_for.is_empty() {
        Some(page::shop::keeps_for(&row.glyph.hints_for).into())
    } else {
        None
    }
}

/// Returns a low-priority remark about a node, such as its load or that it has no copy.
fn background(facts: &Facts, row: &NodeRow) -> Option<Remark> {
    let node = &row.glyph;
    if let Some(percent) = row.load {
        return Some(Remark::optional(page::shop::load(percent).into(), Role::Status));
    }
    match &node.status {
        Some(NodeStatus::Lacks { is_coming: false, .. }) if row.carts.is_empty() => {
            Some(Remark::optional(vec![words::NO_COPY.to_owned()], Role::Status))
        }
        // A partition's sides explain themselves.
        Some(NodeStatus::Lacks { is_coming: false, .. })
            if node.group.is_none()
                && !facts.avoids_terms
                && row.carts.iter().any(|it| it.value.letter.is_some()) =>
        {
            Some(Remark::optional(words::LACKS_A_SIBLING.map(str::to_owned).into(), Role::Status))
        }
        Some(
            status @ (NodeStatus::AwaitsFollow
            | NodeStatus::LogsFor(_)
            | NodeStatus::OldRing
            | NodeStatus::Suspected(_)),
        ) if !facts.avoids_terms => {
            Some(Remark::optional(page::status_of(&node.name, status), Role::StatusWarning))
        }
        _ if row.shows_key_count => {
            let count = node.key_count?;
            Some(match row.keys_due {
                Some(due) => Remark::optional(
                    page::carts::keys_of_due(count, due).into(),
                    Role::StatusWarning,
                ),
                None => Remark::optional(page::carts::key_counts(count).into(), Role::Status),
            })
        }
        _ => None,
    }
}

/// Turns remarks into lines for the width `room`. A neutral remark joins the previous line if it fits there.
pub(crate) fn lines(remarks: &[&Remark], font: Font, room: i32) -> Vec<(String, Role)> {
    let mut lines: Vec<(String, Role)> = Vec::new();
    for remark in remarks {
        let Some(text) = remark.worded(font, room) else { continue };
        if remark.role == Role::Status
            && let Some((last, Role::StatusBad | Role::StatusWarning | Role::Status)) =
                lines.last_mut()
            && join(last, text, font, room)
        {
            continue;
        }
        lines.push((text.to_owned(), remark.role));
    }
    lines
}

/// Appends `text` to `line` if the result fits the width `room`. Returns true if it was appended.
pub(super) fn join(line: &mut String, text: &str, font: Font, room: i32) -> bool {
    let joined = [line.as_str(), text].join(words::BETWEEN_NOTES);
    let fits = font.width(&joined) <= room;
    if fits {
        *line = joined;
    }
    fits
}
