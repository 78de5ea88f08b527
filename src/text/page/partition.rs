//! Labels for partitions and clock skew.

use super::network::exact_length;
use crate::depiction::{NamedEnd, PartitionProblem, StandingGroup};
use crate::text::log::list;

pub fn group(number: u16) -> String {
    format!("group {number}")
}

pub fn members(group: &StandingGroup) -> String {
    group.members.iter().map(|member| member.name.as_ref()).collect::<Vec<&str>>().join(", ")
}

pub fn reach(group: &StandingGroup) -> String {
    let groups = |numbers: &[u16]| {
        let numbers: Vec<String> = numbers.iter().map(ToString::to_string).collect();
        format!("{} {}", if numbers.len() == 1 { "group" } else { "groups" }, list(&numbers))
    };
    let mut parts = Vec::new();
    if !group.cannot_reach.is_empty() {
        parts.push(format!("can't reach {}", groups(&group.cannot_reach)));
    }
    if !group.cannot_hear.is_empty() {
        parts.push(format!("can reach {}, but gets nothing back", groups(&group.cannot_hear)));
    }
    parts.join("; ")
}

pub fn heal_group(group: &StandingGroup) -> String {
    format!("Heal group {}: {}", group.number, members(group))
}

pub fn groups_standing(count: usize) -> String {
    match count {
        1 => "1 group".to_owned(),
        _ => format!("{count} groups"),
    }
}

pub fn group_of(end: &NamedEnd) -> String {
    format!("Group of {}", end.name)
}

pub const fn partition_problem(problem: PartitionProblem) -> &'static str {
    match problem {
        PartitionProblem::OneGroup => "Put at least one node into another group.",
        PartitionProblem::OneWayOfMany => "A one-way partition needs exactly two groups.",
        PartitionProblem::ApartAlready => {
            "These groups are already separated. Heal them to change the cut."
        }
    }
}

pub fn partition_meaning(groups: &[u8], one_way: bool) -> String {
    let numbers: Vec<String> = groups.iter().map(ToString::to_string).collect();
    match (numbers.as_slice(), one_way) {
        ([from, to], true) => {
            format!("Blocks messages from group {from} to group {to}, but not the other way.")
        }
        _ => format!("Blocks all messages between groups {}.", list(&numbers)),
    }
}

/// Previews the partition that the user is drawing.
pub fn drawn_cut(sides: &[Vec<&str>; 2]) -> String {
    match sides.each_ref().map(|side| side.join(", ")) {
        [one, other] if one.is_empty() || other.is_empty() => {
            "Draw the line between nodes to separate them.".to_owned()
        }
        [one, other] => format!("Release to cut {one} off from {other}."),
    }
}

pub fn clock_of(name: &str) -> String {
    format!("{name}'s clock")
}

/// Formats a clock offset, given in microseconds, with its sign and without rounding.
pub fn clock_field(us: i64) -> String {
    let sign = match us {
        0 => "",
        1.. => "+",
        _ => "\u{2212}",
    };
    format!("{sign}{}", exact_length(us.unsigned_abs()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_offset_is_written_exactly() {
        for (us, text) in [
            (0, "0 s"),
            (5_000_000, "+5 s"),
            (-200_000, "\u{2212}200 ms"),
            (1_500_000, "+1500 ms"),
            (14_165, "+14.165 ms"),
            (1_050, "+1.05 ms"),
            (-7, "\u{2212}7 µs"),
        ] {
            assert_eq!(clock_field(us), text);
        }
    }
}
