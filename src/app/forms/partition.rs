//! The partition form: group assignments and their validation.

use crate::app::ClusterMsg;
use crate::depiction::{End, PartitionPanel, PartitionProblem, StandingGroup};
use std::collections::BTreeMap;

/// The form's input. Unassigned endpoints belong to the first group.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PartitionDraft {
    chosen: BTreeMap<End, u8>,
    /// Whether to cut only traffic from the first group to the second.
    pub is_one_way: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Sides {
    pub groups: Vec<Vec<End>>,
    pub is_one_way: bool,
}

impl PartitionDraft {
    pub const GROUPS: [u8; 3] = [1, 2, 3];

    /// Creates a form with a partition's groups filled in. Groups after the third are ignored.
    pub fn of(groups: &[Vec<End>], is_one_way: bool) -> Self {
        let numbered = Self::GROUPS.into_iter().zip(groups);
        let chosen = numbered.flat_map(|(group, ends)| ends.iter().map(move |end| (*end, group)));
        Self { chosen: chosen.collect(), is_one_way }
    }

    /// Fills the form from the current partition, if any.
    pub fn standing(panel: &PartitionPanel) -> Self {
        let members = |group: &StandingGroup| group.members.iter().map(|one| one.end).collect();
        let mut groups: Vec<Vec<End>> = panel.groups.iter().map(members).collect();
        let reaches: Vec<bool> =
            panel.groups.iter().map(|group| group.cannot_reach.is_empty()).collect();
        let is_one_way = matches!(reaches.as_slice(), [true, false] | [false, true]);
        if reaches == [true, false] {
            groups.reverse();
        }
        Self::of(&groups, is_one_way)
    }

    pub fn group_of(&self, end: End) -> u8 {
        self.chosen.get(&end).copied().unwrap_or(1)
    }

    /// Returns a copy with `end` moved to `group`.
    #[must_use]
    pub fn with(&self, end: End, group: u8) -> Self {
        let mut next = self.clone();
        next.chosen.insert(end, group);
        next
    }

    #[must_use]
    pub fn one_way(&self, is_one_way: bool) -> Self {
        Self { is_one_way, ..self.clone() }
    }

    /// Returns the numbers of the non-empty groups.
    pub fn used(&self, panel: &PartitionPanel) -> Vec<u8> {
        let is_used = |group: &u8| panel.ends.iter().any(|one| self.group_of(one.end) == *group);
        Self::GROUPS.into_iter().filter(is_used).collect()
    }

    /// Returns the members of each non-empty group.
    pub fn groups(&self, panel: &PartitionPanel) -> Vec<Vec<End>> {
        let of_group = |group: u8| {
            let ends = panel.ends.iter().map(|one| one.end);
            ends.filter(|end| self.group_of(*end) == group).collect()
        };
        self.used(panel).into_iter().map(of_group).collect()
    }

    /// Returns the reason the form can't be applied, if any.
    pub fn problem(&self, panel: &PartitionPanel) -> Option<PartitionProblem> {
        let groups = self.groups(panel);
        match groups.as_slice() {
            [] | [_] => Some(PartitionProblem::OneGroup),
            [_, _, _, ..] if self.is_one_way => Some(PartitionProblem::OneWayOfMany),
            _ => {
                let pairs = groups.iter().enumerate().flat_map(|(at, from)| {
                    let others = groups.iter().enumerate();
                    let others = others.filter(move |(other, _)| at != *other);
                    others.map(move |(other, to)| (at, from, other, to))
                });
                let is_asked = |at: usize, other: usize| !self.is_one_way || at < other;
                let mut asked = pairs.filter(|(at, _, other, _)| is_asked(*at, *other));
                let are_apart = |from: &[End], to: &[End]| {
                    from.iter().all(|from| to.iter().all(|to| is_apart(panel, *from, *to)))
                };
                asked
                    .all(|(_, from, _, to)| are_apart(from, to))
                    .then_some(PartitionProblem::ApartAlready)
            }
        }
    }

    /// Works like [`Self::problem`], but for a form that replaces the current partitions instead of adding one. Such a
    /// form is also valid if it only reconnects some sides.
    pub(crate) fn problem_of_sides(&self, panel: &PartitionPanel) -> Option<PartitionProblem> {
        let is_standing = || {
            let (standing, own) = (Self::standing(panel), self.groups(panel));
            standing.is_one_way == self.is_one_way
                && panel.groups.len() <= Self::GROUPS.len()
                && standing.groups(panel).iter().all(|it| own.contains(it))
        };
        self.problem(panel).filter(|it| *it != PartitionProblem::ApartAlready || is_standing())
    }

    /// Returns the message that replaces all current partitions with the one in the form.
    pub(crate) fn sides(&self, panel: &PartitionPanel) -> ClusterMsg {
        ClusterMsg::Sides(Sides { groups: self.groups(panel), is_one_way: self.is_one_way })
    }
}

/// Returns true if `from` currently can't reach `to`.
fn is_apart(panel: &PartitionPanel, from: End, to: End) -> bool {
    let group_of = |end: End| -> Option<&StandingGroup> {
        panel.groups.iter().find(|group| group.members.iter().any(|member| member.end == end))
    };
    match (group_of(from), group_of(to)) {
        (Some(from), Some(to)) => from.cannot_reach.contains(&to.number),
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::depiction::NamedEnd;
    use std::rc::Rc;

    fn named(end: End) -> NamedEnd {
        NamedEnd { end, name: Rc::from("") }
    }

    fn panel() -> PartitionPanel {
        let ends = (0..4).map(End::Node).chain([End::Client(0)]).map(named).collect();
        PartitionPanel { ends, groups: Vec::new() }
    }

    #[test]
    fn invalid_partitions_report_a_reason() {
        let panel = panel();
        let draft = PartitionDraft::default();
        assert_eq!(draft.problem(&panel), Some(PartitionProblem::OneGroup));
        let two = draft.with(End::Node(3), 3);
        assert_eq!(two.problem(&panel), None);
        assert_eq!(two.one_way(true).problem(&panel), None);
        let three = two.with(End::Node(1), 2);
        assert_eq!(three.problem(&panel), None);
        assert_eq!(three.one_way(true).problem(&panel), Some(PartitionProblem::OneWayOfMany));
    }

    #[test]
    fn an_existing_partition_is_rejected() {
        let mut panel = panel();
        let draft = PartitionDraft::default().with(End::Node(3), 2);
        let [first, second] = draft.groups(&panel).try_into().expect("two groups");
        let group = |number, ends: &[End], cannot_reach: &[u16]| StandingGroup {
            number,
            members: ends.iter().copied().map(named).collect(),
            cannot_reach: cannot_reach.to_vec(),
            cannot_hear: Vec::new(),
        };
        panel.groups = vec![group(1, &first, &[2]), group(2, &second, &[])];
        assert_eq!(draft.one_way(true).problem(&panel), Some(PartitionProblem::ApartAlready));
        assert_eq!(draft.problem(&panel), None, "the other way is still open");
        panel.groups[1].cannot_reach = vec![1];
        assert_eq!(draft.problem(&panel), Some(PartitionProblem::ApartAlready));
        assert_eq!(draft.with(End::Node(2), 2).problem(&panel), None);
    }

    #[test]
    fn the_form_is_filled_from_groups() {
        let groups = [vec![End::Client(0), End::Node(1)], vec![End::Node(0)], vec![End::Node(2)]];
        let draft = PartitionDraft::of(&groups, true);
        assert!(draft.is_one_way);
        let ends = [End::Client(0), End::Node(0), End::Node(1), End::Node(2)];
        assert_eq!(ends.map(|end| draft.group_of(end)), [1, 2, 1, 3]);
    }
}
