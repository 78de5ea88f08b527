//! Labels that are built from several parts.

use crate::depiction::{MemberStatus, NodeState};
use crate::tests::snapshot;
use crate::text::page;

#[test]
fn a_node_button_says_what_the_marks_say() {
    let said = |status| page::node_button("E", NodeState::Down, Some(3), 0, false, status);
    snapshot::sentence("stage: a dead replica", &said(MemberStatus::Member), &["E", "3"]);
    let leaves = MemberStatus::Leaving { moved: 1, of: 4 };
    snapshot::sentence("stage: a dead replica that leaves", &said(leaves), &["E", "1", "4", "3"]);
}
