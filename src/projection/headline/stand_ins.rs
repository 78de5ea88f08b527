//! Says so when a stand-in decided a request's result. The rules of a strict quorum would predict another.

use super::Headlines;
use crate::dynamo::ids::{NodeId, OpId, by_number};
use crate::sim::history::History;
use crate::sim::ledger::OpRecord;
use crate::sim::world::Health;
use crate::sort::Sorted;
use crate::text::{log, page};
use std::rc::Rc;

impl<'a> Headlines<'a> {
    /// Rewrites `text`, the headline of request `op`, to name the sloppy quorum. `line` is the log's line about the result.
    /// Returns `None` if no stand-in decided it.
    pub(super) fn with_stand_ins(self, op: OpId, text: &str, line: &str) -> Option<String> {
        let request = self.index.ledger.get(op).filter(|it| it.is_acknowledged())?;
        let (first, rest) = page::workbench::split(text);
        // A headline that says more than the log has its cause in the second sentence.
        let (fault, details) = if text == line { ("", rest) } else { page::workbench::split(rest) };
        let Some(Absence { nodes, are_down, needed, n }) = self.absence(request) else {
            return Some(format!("{first} {}{fault}", self.missed_overlap(request)?));
        };
        let names = self.history.world().names();
        let mut stand_ins = Vec::from_iter(request.told_by.iter().filter(|it| it.is_stand_in()));
        stand_ins.order_by_key(|it| it.primary);
        let mut holders = Vec::from_iter(stand_ins.iter().map(|it| names.node(it.holder)));
        holders.dedup();
        let replaced = self.named(stand_ins.iter().map(|it| it.primary).collect());
        let cause = log::sloppy_stand_ins(&holders, &replaced);
        Some(if request.is_write() {
            let saved = log::saved_despite_absence(&self.named(nodes), are_down, needed, n);
            format!("{saved} {cause}")
        } else if are_down && self.index.stale.contains_key(&op) {
            // The picture shows which nodes are down.
            format!("{first} {cause}{details}")
        } else {
            format!("{first} {cause}{rest}")
        })
    }

    /// Returns the replicas that `request` had to do without, if the others were too few for its quorum.
    fn absence(self, request: &OpRecord) -> Option<Absence> {
        let is_helped = request.told_by.iter().any(|it| it.is_stand_in());
        if !is_helped || self.index.withholds_verdicts || self.index.is_transaction(request.op) {
            return None;
        }
        let (operation, coordinator) =
            (self.index.operations.get(&request.op)?, request.coordinator?);
        let mut then = History::aside(self.history);
        then.seek_event(request.completed_event?);
        let world = then.world();
        let (policy, ring) = (&world.cluster().policy, &world.cluster().view.ring);
        let mut nodes = ring.primaries(operation.request.key, policy.quorum.n);
        let replicas = nodes.len();
        // A stand-in may overtake a replica that is only slow, and the strict quorum would have waited for that one.
        nodes.retain(|node| {
            !world.can_reach(coordinator, *node)
                && !request.told_by.iter().any(|it| it.holder == *node)
        });
        let needed = operation.request.required(policy).answers;
        let is_down = |node: &NodeId| world.hosts()[usize::from(node.0)].health == Health::Down;
        (policy.uses_stand_ins() && replicas - nodes.len() < needed.into()).then(|| Absence {
            are_down: nodes.iter().all(is_down),
            nodes,
            needed,
            n: policy.quorum.n,
        })
    }

    /// Explains a stale read that missed a put only because stand-ins counted toward a quorum. Without them, the two
    /// quorums would have overlapped.
    fn missed_overlap(self, read: &OpRecord) -> Option<String> {
        let put = self.index.ledger.get(self.index.stale.get(&read.op)?.missed.write)?;
        let policy = &self.history.world().cluster().policy;
        let counted = || put.told_by.iter().chain(&read.told_by);
        let is_shared = put.told_by.iter().any(|it| !it.is_stand_in() && read.told_by.contains(it));
        let stand_ins =
            self.named(counted().filter(|it| it.is_stand_in()).map(|it| it.holder).collect());
        let exceeds_n = policy.quorum.overlap() > 0 && counted().count() > policy.quorum.n.into();
        (exceeds_n && policy.hints_count && !is_shared && !stand_ins.is_empty())
            .then(|| log::stand_ins_counted(&stand_ins))
    }

    /// Names each of `nodes` once, in the order of their numbers.
    fn named(self, nodes: Vec<NodeId>) -> Vec<&'a Rc<str>> {
        let mut nodes = by_number(nodes);
        nodes.dedup();
        nodes.into_iter().map(|node| self.history.world().names().node(node)).collect()
    }
}

/// The replicas that a coordinator couldn't reach, and the quorum that it still met.
struct Absence {
    nodes: Vec<NodeId>,
    are_down: bool,
    needed: u8,
    n: u8,
}
