//! Queues and serves the jobs of nodes that have a capacity. A message that waits in a queue has arrived, but
//! is delivered only when its job ends.

use super::{Event, Health, Host, World};
use crate::checked::narrow;
use crate::dynamo::capacity::JobKind;
use crate::dynamo::ids::NodeId;
use crate::dynamo::node::Input;
use crate::sim::flight::{Flight, Loss};
use crate::sim::job::{Job, JobStep, Work};
use crate::sim::trace::{Trace, TraceKind};
use crate::sim::traffic::{Second, Shop};
use crate::sim::usage::{NodeUsage, Usage};
use crate::time::{SimDuration, SimTime};
use std::ops::Range;
use std::rc::Rc;

impl World {
    pub(crate) fn usage(&self) -> &Usage {
        &self.usage
    }

    /// Sums each node's work in these seconds, up to the present.
    pub(crate) fn usage_so_far(&self, seconds: Range<u64>) -> Vec<NodeUsage> {
        let mut past = self.usage.clone();
        for host in self.hosts.iter().filter(|host| host.health == Health::Up) {
            if let Some(job) = host.jobs.serving() {
                past.refund(job.node, job.kind, self.now..host.jobs.ends_at);
            }
        }
        past.during(seconds, self.hosts.len())
    }

    /// Returns the messages that wait in a queue or are being served.
    pub(crate) fn queued(&self) -> impl Iterator<Item = &Rc<Flight>> {
        self.hosts.iter().flat_map(|host| host.jobs.iter()).filter_map(Job::flight)
    }

    pub(super) fn set_capacity(&mut self, node: NodeId, per_second: Option<u32>) {
        let capacities = &mut Rc::make_mut(&mut self.cluster).capacities;
        match per_second {
            Some(per_second) => capacities.insert(node, per_second),
            None => capacities.remove(&node),
        };
    }

    /// Adds a job to a running node's queue, or drops it without telling anybody.
    #[inline(never)]
    pub(super) fn enqueue(
        &mut self,
        node: NodeId,
        work: Work,
        kind: JobKind,
        cause: u32,
        trace: &mut Trace,
    ) {
        let jobs = &self.hosts[usize::from(node.0)].jobs;
        let has_room = jobs.has_room(kind, self.cluster.capacity_of(node));
        let (is_idle, waiting) = (jobs.is_empty(), narrow(jobs.waiting()));
        let job = Job { node, work, kind, arrived: self.now, waiting, event: self.next_event };
        if has_room || kind != JobKind::Handoff {
            let hot = self.shop().and_then(Shop::hot_cart);
            let used = self.usage.at(Second::number_at(self.now), node);
            used.jobs += 1;
            used.hot += u32::from(hot.is_some_and(|hot| job.key() == Some(hot.id)));
            used.dropped += u32::from(!has_room);
            used.handoffs += u32::from(kind == JobKind::Handoff);
            used.met_waiting += u64::from(waiting);
        }
        let step = if has_room { JobStep::Queued } else { JobStep::Dropped };
        self.record(Some(cause), TraceKind::Job(job.clone(), step), trace);
        if has_room {
            self.hosts[usize::from(node.0)].jobs.push(job);
            if is_idle {
                self.begin_job(node, None);
            }
        } else if let Some(flight) = job.flight() {
            self.lose(flight, Loss::Overload, trace);
        }
    }

    /// Starts serving the first job in the node's queue. `left` is the job's remaining time, if it was interrupted.
    pub(super) fn begin_job(&mut self, node: NodeId, left: Option<SimDuration>) {
        let jobs = &mut self.hosts[usize::from(node.0)].jobs;
        let Some(kind) = jobs.serving().map(|job| job.kind) else { return };
        let length = left.unwrap_or_else(|| jobs.next_length(self.cluster.capacity_of(node)));
        jobs.ends_at = self.now + length;
        self.usage.book(node, kind, self.now..jobs.ends_at);
        self.queue.insert(jobs.ends_at, Event::JobDone(node));
    }

    pub(super) fn end_job(&mut self, node: NodeId, trace: &mut Trace) {
        let Some(job) = self.hosts[usize::from(node.0)].jobs.pop() else { return };
        self.begin_job(node, None);
        let served =
            self.record(Some(job.event), TraceKind::Job(job.clone(), JobStep::Served), trace);
        match &job.work {
            Work::Message(flight) => self.deliver(node, flight, trace),
            Work::Own(write) => self.run_node(node, Input::Served(write), served, trace),
        }
    }

    /// Interrupts the job that a running node is serving. The queue stays as it is.
    pub(super) fn stop_job(&mut self, node: NodeId) {
        let Host { jobs, health, .. } = &self.hosts[usize::from(node.0)];
        if let Some(job) = jobs.serving().filter(|_| *health == Health::Up) {
            self.usage.refund(node, job.kind, self.now..jobs.ends_at);
            self.queue.retain(|event| *event != Event::JobDone(node));
        }
    }

    /// Continues the job that a node was serving when it was paused.
    pub(super) fn resume_job(&mut self, node: NodeId, paused_at: SimTime) {
        let left = self.hosts[usize::from(node.0)].jobs.ends_at.since(paused_at);
        self.begin_job(node, Some(left));
    }

    /// Empties a crashed node's queue.
    pub(super) fn wipe_jobs(&mut self, node: NodeId, trace: &mut Trace) {
        while let Some(job) = self.hosts[usize::from(node.0)].jobs.pop() {
            self.record(Some(job.event), TraceKind::Job(job.clone(), JobStep::Wiped), trace);
            job.flight().into_iter().for_each(|flight| self.lose_to_crash(flight, node, trace));
        }
    }
}
