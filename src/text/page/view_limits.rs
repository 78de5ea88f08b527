//! Why a view can't show a cluster.

pub(crate) const TOO_NARROW: &str =
    "This window is too narrow to show this cluster here. Widen it, or choose another view.";
pub(crate) const TOO_LARGE: &str = "This view has no room for this cluster.";
pub(crate) const LEADER_HAS_ALL_KEYS: &str =
    "With a single leader, every node stores every key. There is no ring to divide them.";
pub(crate) const LEADER_HAS_NO_TREES: &str =
    "Followers catch up from the leader's log. They have no Merkle trees to compare.";
pub(crate) const NOTHING_TO_COMPARE: &str =
    "Repair compares two replicas, and this cluster has only one node.";
