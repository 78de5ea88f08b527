//! Lists the editable fields of the step that is open in the list of steps.

use super::teacher_lines::step_past_lines;
use crate::app::state::steps::{NodeChoice, OpenStep, StepField};
use crate::app::story::Outline;
use crate::app::time_travel::naming::event_of;
use crate::dynamo::ids::NodeId;
use crate::dynamo::value::Value;
use crate::projection::headline::lapses_of_wait;
use crate::sim::command::{ClientOp, Command};
use crate::sim::faults::{LinkEffect, LinkRule};
use crate::sim::names::Names;
use crate::sim::story::{Direction, StepId};
use crate::text::log;
use std::rc::Rc;

/// Lists a command's editable fields. `own` gives the names for the IDs in the command, and `nodes` has the cluster's
/// nodes at the command's time.
fn fields(command: &Command, own: &Names, nodes: &[Rc<str>]) -> Vec<StepField> {
    let choice = |node: Option<NodeId>| NodeChoice {
        chosen: node.map(|it| Rc::clone(own.node(it))),
        nodes: nodes.to_vec(),
    };
    let mut fields = Vec::from_iter(
        command.clone().only_node_mut().map(|it| StepField::Node(choice(Some(*it)))),
    );
    match command {
        Command::Invoke(request) => {
            if let ClientOp::Put { value, .. } = &request.operation {
                fields.extend(match value {
                    Value::Cart(items) => Some(StepField::Value(items.join(", "))),
                    Value::Text(text) => Some(StepField::Value(text.to_string())),
                    Value::Row(_) | Value::Tombstone => None,
                });
            }
            fields.push(StepField::Via(choice(request.via)));
        }
        Command::Wait(length) => fields.push(StepField::Wait(*length)),
        Command::Link(LinkRule { effect: LinkEffect::Delay(delay), .. })
        | Command::Lag(_, Some(delay)) => fields.push(StepField::Delay(*delay)),
        Command::Partition(sides) => {
            let names =
                |side: &Vec<_>| side.iter().map(|it| Rc::clone(own.endpoint(*it))).collect();
            fields.push(StepField::Sides(sides.iter().map(names).collect()));
        }
        Command::Skew(_, offset_us) => fields.push(StepField::Offset(*offset_us)),
        Command::Drift(_, us_per_day) => fields.push(StepField::Rate(*us_per_day)),
        _ => {}
    }
    fields
}

impl Outline<'_> {
    pub(super) fn open_step(&self, id: StepId) -> OpenStep {
        let read_only = OpenStep {
            id,
            fields: Vec::new(),
            timing: None,
            can_move: [false; 2],
            is_setting: false,
            note: None,
        };
        if !self.editing().can_edit() {
            return read_only;
        }
        self.editable_step(id).unwrap_or(read_only)
    }

    fn editable_step(&self, id: StepId) -> Option<OpenStep> {
        let original = self.editing().original()?;
        let (run, played) = (&original.run.history, &original.run.played);
        let (at, steps) = (played.story.index_of(id)?, played.story.steps());
        let (step, logged) = (&steps[at], played.steps[at].command.map(|it| &run.commands()[it]));
        let world = logged.map_or_else(|| Rc::clone(run.edge_world()), |it| run.world_at(it.after));
        let members = &world.cluster().view.members;
        let nodes = Vec::from_iter(members.iter().map(|it| Rc::clone(world.names().node(*it))));
        let (command, names) =
            logged.map_or((&step.command, &step.origin.names), |it| (&it.command, world.names()));
        let wait = logged
            .filter(|it| matches!(*it.command, Command::Wait(_)))
            .and_then(|it| event_of(run, it));
        let can_move = |direction| {
            played.story.swapped_by_move(at, direction).is_some()
                || step_past_lines(original.header.lines(), &played.story, at, direction).is_some()
        };
        Some(OpenStep {
            id,
            fields: fields(command, names, &nodes),
            timing: step.timing().filter(|_| at > 0),
            can_move: [Direction::Earlier, Direction::Later].map(can_move),
            is_setting: logged.is_some()
                && matches!(**command, Command::Set(_) | Command::Network(_)),
            note: wait.and_then(|at| lapses_of_wait(run, at)).and_then(log::lapsed),
        })
    }
}
