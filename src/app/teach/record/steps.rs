//! Turns a run's commands into a lesson's steps.

use crate::app::time_travel::naming::command_name;
use crate::scenario::format::{Action, FactWord, LessonStep, Prediction, Step};
use crate::sim::history::History;
use crate::text::page::recording as words;
use crate::time::{SimDuration, SimTime};

/// Splits a run into lesson steps. A new step begins with each command that finds the cluster idle. `script` is the run's
/// saved script.
pub(super) fn split(script: Vec<Step>, run: &History) -> Vec<LessonStep> {
    let mut beats = Vec::<(String, Vec<Step>)>::new();
    let mut last = SimTime::ZERO;
    for (logged, step) in run.commands().iter().zip(script) {
        let name = command_name(run, logged);
        let gap = logged.at.since(last);
        match beats.last_mut().filter(|_| !run.world_at(logged.after).is_quiet()) {
            Some((action, script)) => {
                *action = words::and(action, &name);
                script.push(Step {
                    at: None,
                    after: Some(gap).filter(|gap| *gap > SimDuration::ZERO),
                    ..step
                });
            }
            None => beats.push((name, vec![Step { at: None, after: None, ..step }])),
        }
        last = logged.at;
    }
    let step = |(at, (action, script)): (usize, (String, Vec<Step>))| {
        let mut step = LessonStep {
            say: Some(words::say(&action)),
            script: Some(script),
            ..LessonStep::default()
        };
        // With its id set now, the script stays comparable with a later recording of the same run.
        measure(&mut step, at);
        step
    };
    beats.into_iter().enumerate().map(step).collect()
}

/// Returns a prediction question about the step's last request: the values of a get, or the outcome of a write. Gives that
/// request an id if it has none.
pub(super) fn measure(step: &mut LessonStep, at: usize) -> Option<Prediction> {
    let (id, fact) =
        step.script.as_mut()?.iter_mut().rev().find_map(|step| match &mut step.action {
            Action::Put(put) | Action::Delete(put) => Some((&mut put.id, FactWord::Outcome)),
            Action::Add(it) | Action::Remove(it) => Some((&mut it.id, FactWord::Outcome)),
            Action::Increment(it) => Some((&mut it.id, FactWord::Outcome)),
            Action::Merge(merge) => Some((&mut merge.id, FactWord::Outcome)),
            Action::Get(get) => Some((&mut get.id, FactWord::Values)),
            _ => None,
        })?;
    let op = id.get_or_insert_with(|| format!("step{}", at + 1)).clone();
    Some(Prediction { op: Some(op), of: Some(fact), ..Prediction::default() })
}
