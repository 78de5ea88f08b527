//! How busy each node was, second by second. Like the shop's totals, it outlives the events behind it.

use super::traffic::Second;
use crate::checked::narrow;
use crate::dynamo::capacity::JobKind;
use crate::dynamo::ids::NodeId;
use crate::time::SimTime;
use std::ops::Range;
use std::rc::Rc;

/// The work that one node did in some period, such as one second.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct NodeUsage {
    pub reads_us: u64,
    pub writes_us: u64,
    /// How many jobs arrived, not counting the handoffs that were turned away.
    pub jobs: u32,
    /// How many of `jobs` were for the hot cart, which gets a fixed share of the shoppers' traffic.
    pub hot: u32,
    /// How many of `jobs` found the queue full.
    pub dropped: u32,
    /// How many of `jobs` were handoffs: hints, or entries that a leader resent from its log.
    pub handoffs: u32,
    /// How many jobs were already waiting when each of `jobs` arrived, summed over all arrivals.
    pub met_waiting: u64,
}

impl NodeUsage {
    pub(crate) fn busy_us(self) -> u64 {
        self.reads_us + self.writes_us
    }

    pub(crate) fn add(&mut self, other: Self) {
        self.reads_us += other.reads_us;
        self.writes_us += other.writes_us;
        self.jobs += other.jobs;
        self.hot += other.hot;
        self.dropped += other.dropped;
        self.handoffs += other.handoffs;
        self.met_waiting += other.met_waiting;
    }

    fn time_mut(&mut self, kind: JobKind) -> &mut u64 {
        if kind == JobKind::Read { &mut self.reads_us } else { &mut self.writes_us }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct UsedSecond {
    number: u64,
    /// Each node's work, indexed by node ID. Nodes at the end are left out if they had no jobs.
    nodes: Vec<NodeUsage>,
}

/// The nodes' work in each second, in order. Seconds without a job are left out. Checkpoints share the seconds that didn't
/// change.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Usage(Rc<Vec<Rc<UsedSecond>>>);

impl Usage {
    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns the total work in these seconds for each of the first `nodes` nodes. A job's whole duration is counted as
    /// soon as the job begins.
    pub(crate) fn during(&self, seconds: Range<u64>, nodes: usize) -> Vec<NodeUsage> {
        let mut sums = vec![NodeUsage::default(); nodes];
        let first = self.0.partition_point(|second| second.number < seconds.start);
        for second in self.0[first..].iter().take_while(|second| second.number < seconds.end) {
            sums.iter_mut().zip(&second.nodes).for_each(|(sum, used)| sum.add(*used));
        }
        sums
    }

    pub(super) fn at(&mut self, number: u64, node: NodeId) -> &mut NodeUsage {
        let all = Rc::make_mut(&mut self.0);
        let place = all.iter().rposition(|it| it.number <= number);
        let place = place.filter(|place| all[*place].number == number).unwrap_or_else(|| {
            let next = place.map_or(0, |before| before + 1);
            all.insert(next, Rc::new(UsedSecond { number, nodes: Vec::new() }));
            next
        });
        let (nodes, id) = (&mut Rc::make_mut(&mut all[place]).nodes, usize::from(node.0));
        if nodes.len() <= id {
            nodes.resize(id + 1, NodeUsage::default());
        }
        &mut nodes[id]
    }

    /// Adds the time that a node spends on a job to each second that `period` overlaps.
    pub(super) fn book(&mut self, node: NodeId, kind: JobKind, period: Range<SimTime>) {
        by_second(period).for_each(|(second, us)| *self.at(second, node).time_mut(kind) += us);
    }

    /// Subtracts `period` from a node's busy time. `period` is the rest of a job that a crash or a pause cut short.
    pub(super) fn refund(&mut self, node: NodeId, kind: JobKind, period: Range<SimTime>) {
        by_second(period).for_each(|(second, us)| *self.at(second, node).time_mut(kind) -= us);
    }

    /// Estimates the bytes of this usage record that aren't shared with `earlier`.
    pub(super) fn bytes_beside(&self, earlier: &Self) -> u64 {
        if Rc::ptr_eq(&self.0, &earlier.0) {
            return 0;
        }
        let shared = self.0.iter().zip(&*earlier.0).take_while(|(it, old)| Rc::ptr_eq(it, old));
        let own = self.0[shared.count()..].iter();
        let own = own.map(|second| size_of::<UsedSecond>() + size_of_val(&second.nodes[..]));
        narrow(size_of_val(&self.0[..]) + own.sum::<usize>())
    }
}

/// Splits a period at whole seconds. Yields each second's number, and the period's microseconds in it.
fn by_second(Range { mut start, end }: Range<SimTime>) -> impl Iterator<Item = (u64, u64)> {
    std::iter::from_fn(move || {
        let second = Second::number_at(start);
        let until = end.min(SimTime((second + 1) * Second::LENGTH.as_us()));
        let us = until.since(std::mem::replace(&mut start, until)).as_us();
        (us > 0).then_some((second, us))
    })
}
