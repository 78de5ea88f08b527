//! Logs the jobs in the nodes' queues, and keeps how long each took for the timeline.

use super::{EventContext, TraceIndex};
use crate::depiction::Importance;
use crate::sim::job::{Job, JobStep};
use crate::text::log;
use crate::text::terms::Terms;
use crate::time::SimTime;

/// The period that one job spends at its node. A node's jobs end in the order in which they began.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Stay {
    pub from: SimTime,
    pub to: Option<SimTime>,
}

impl TraceIndex {
    pub(super) fn on_job(&mut self, context: &EventContext<'_>, job: &Job, step: JobStep) {
        let stays = self.stays.entry(job.node).or_default();
        let oldest = stays.partition_point(|stay| stay.to.is_some());
        match (step, stays.get_mut(oldest)) {
            (JobStep::Queued, _) => stays.push(Stay { from: context.at, to: None }),
            (JobStep::Served | JobStep::Wiped, Some(stay)) => stay.to = Some(context.at),
            _ => {}
        }
        if let (Some(flight), JobStep::Queued) = (job.flight(), step) {
            self.queue_track(flight, context.at);
        }
        let from = job.flight().map(|flight| &**context.names.endpoint(flight.envelope.from));
        let name = log::the_job(Terms::of_policy(&self.policy).message(job.message_kind()), from);
        let (node, took) = (context.node(job.node), context.at.since(job.arrived));
        let (importance, text) = match step {
            JobStep::Queued if job.waiting == 0 => return,
            JobStep::Queued => (Importance::Step, log::job_waits(node, &name, job.waiting)),
            JobStep::Dropped => (Importance::Step, log::job_dropped(node, &name, job.waiting)),
            JobStep::Served => (Importance::Detail, log::job_served(node, &name, took)),
            JobStep::Wiped => (Importance::Detail, log::job_wiped(node, &name)),
        };
        job.op().into_iter().for_each(|op| _ = self.attach_event(context, op));
        self.push_line(context, importance, text);
    }
}
