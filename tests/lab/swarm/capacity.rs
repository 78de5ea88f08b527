//! Clusters whose nodes have capacities. They have their own range of seeds, so that the other seeds keep
//! their meaning.
//!
//! - *queues*: a node serves its jobs one at a time and in order, each for its full time. It drops a job
//!   exactly when it has no room, and serves nothing while it's paused or down.

use super::dice::Dice;
use super::{CheckResult, Violation};
use crate::dynamo::ids::NodeId;
use crate::dynamo::message::MessageKind;
use crate::sim::command::Command;
use crate::sim::job::{Job, JobStep};
use crate::sim::trace::{TraceEvent, TraceKind};
use crate::sim::world::{Health, World};
use crate::time::SimTime;
use serde_json::Value;
use std::collections::{BTreeMap, VecDeque};
use std::ops::Range;

pub const SEEDS: Range<u64> = 2_000_000_000..3_000_000_000;

/// Returns true if this seed's run has data centers as well as capacities. That holds for every fifth seed.
pub fn has_data_centers(seed: u64) -> bool {
    seed.is_multiple_of(5)
}

/// Gives a scenario's nodes a random capacity. With a low capacity it always restores the default time-outs, because
/// time-outs must outlast a job or no read would ever repair anything.
pub fn add_to(scenario: &mut Value, dice: &mut Dice) {
    let cluster = &mut scenario["cluster"];
    let capacity = *dice.pick(&[12, 30, 100, 100, 300, 3_000]);
    cluster["capacity"] = capacity.into();
    if let Some(fields) = cluster.as_object_mut().filter(|_| capacity < 100 || dice.percent(50)) {
        fields.retain(|name, _| name != "request_timeout" && name != "replica_timeout");
    }
}

/// Sometimes changes one node's capacity, or the cluster's.
pub fn act(world: &World, dice: &mut Dice) -> Option<Command> {
    let rate = *dice.pick(&[None, Some(1), Some(5), Some(20), Some(1_000_000)]);
    match dice.below(40) {
        0..3 => Some(Command::Capacity(dice.pick(world.hosts()).node.id(), rate)),
        3 => {
            let mut policy = world.cluster().policy.clone();
            policy.capacity = *dice.pick(&[None, Some(100), Some(700)]);
            Some(Command::Set(Box::new(policy)))
        }
        _ => None,
    }
}

/// Returns the commands that give every node the cluster's capacity again.
pub fn healing(world: &World) -> Vec<Command> {
    world.cluster().capacities.keys().map(|node| Command::Capacity(*node, None)).collect()
}

/// One node's job queue, rebuilt from the trace.
#[derive(Default)]
struct Line {
    /// The queued jobs, each as the number of the trace event at which it arrived.
    jobs: VecDeque<u32>,
    /// The earliest time at which the first queued job may finish.
    due: SimTime,
}

/// Each node's job queue, rebuilt from the trace in order to check that the node serves its jobs correctly.
#[derive(Default)]
pub struct Queues(BTreeMap<NodeId, Line>);

impl Queues {
    pub fn observe(&mut self, news: &[TraceEvent], world: &World) -> CheckResult {
        for event in news {
            if let TraceKind::Job(job, step) = &event.kind
                && !self.0.entry(job.node).or_default().allows(event, (job, *step), world)
            {
                return Err(Violation::new("queues", format!("{event} breaks the queue's rules")));
            }
        }
        Ok(())
    }
}

impl Line {
    fn allows(&mut self, event: &TraceEvent, (job, step): (&Job, JobStep), world: &World) -> bool {
        let capacity = world.cluster().capacity_of(job.node).map(u64::from);
        let health = world.hosts()[usize::from(job.node.0)].health;
        let (waiting, due) = (self.jobs.len().saturating_sub(1) as u64, self.due);
        let is_handoff = job.message_kind() == MessageKind::Handoff;
        let has_room = capacity.is_none_or(|per_second| {
            waiting * if is_handoff { 2 } else { 1 } < (per_second / 4).max(1)
        });
        if step == JobStep::Served || self.jobs.is_empty() {
            self.due = SimTime(event.at.as_us() + capacity.map_or(0, |it| 1_000_000 / it));
        }
        match step {
            JobStep::Queued => {
                self.jobs.push_back(event.number);
                has_room && u64::from(job.waiting) == waiting
            }
            JobStep::Dropped => !has_room,
            JobStep::Served => {
                self.jobs.pop_front() == event.cause && event.at >= due && health == Health::Up
            }
            JobStep::Wiped => self.jobs.pop_front() == event.cause && health == Health::Down,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Checks that the seeds produce every kind of job event. The invariants would hold trivially if no queue ever
    /// filled.
    #[test]
    #[ignore = "slow: `cargo xtask test --native` runs it"]
    fn the_seeds_take_jobs_through_every_step() {
        let mut seen: BTreeMap<&str, u32> = BTreeMap::new();
        for seed in SEEDS.take(60) {
            for event in crate::lab::swarm::trace_of(seed, true).events() {
                if let TraceKind::Job(_, step) = &event.kind {
                    *seen.entry(step.into()).or_default() += 1;
                }
            }
        }
        assert!(seen.len() == 4 && seen.values().all(|count| *count >= 10), "{seen:?}");
    }
}
