//! Finds the cues in a teacher's own run.

use crate::sim::command::{Area, Command};
use crate::sim::history::{History, Logged};
use crate::sim::ledger::Ledger;
use crate::sim::story::{PlayedStory, Stop};
use crate::sort::Sorted;
use crate::text::forms::{Context, Style};
use crate::time::SimTime;

/// The most nodes that a cue's label lists.
const NAMES_MAX: usize = 6;

/// Splits a teacher's own run into cues, and returns where each starts. A request starts a new cue, and so does any command
/// that comes later in time than the previous one. No cue starts while a client is waiting. The run's opening settings get
/// no cue. Whatever the commands, one starts at each of `stops`.
pub(super) fn own_cues(run: &History, stops: &[Stop]) -> Vec<Stop> {
    let is_setting = |it: &Command| {
        it.is_setting()
            || matches!(it.area(), Area::InitialData | Area::Capacity)
            || matches!(it, Command::Link(_) | Command::Lag(_, Some(_)))
    };
    let (mut cues, mut last) = (Vec::new(), SimTime::ZERO);
    let has_stop = |logged| stops.contains(&Stop::before(logged));
    for logged in run.commands().iter().skip_while(|it| is_setting(&it.command) && !has_stop(*it)) {
        let is_idle =
            || run.world_at(logged.after).clients().iter().all(|it| it.pending.is_empty());
        let is_request = matches!(*logged.command, Command::Invoke(_));
        let continues_cue = !has_stop(logged) && ((logged.at == last && !is_request) || !is_idle());
        if cues.is_empty() || !continues_cue {
            cues.push(Stop::before(logged));
        }
        last = logged.at;
    }
    cues
}

/// Words the steps between each two of `pauses`, as in "Carol puts D4 via Sx".
pub(super) fn labels(run: &History, played: &PlayedStory, pauses: &[Stop]) -> Vec<Vec<String>> {
    let ledger = Ledger::of(run.whole_trace());
    let mut keys = run.commands().iter().filter_map(|it| it.command.request()).map(|it| &it.key);
    let names_keys = keys.next().is_some_and(|first| keys.any(|it| it != first));
    let line = |(index, logged): (usize, &Logged)| {
        let (world, mut command) = (run.world_at(logged.after), Command::clone(&logged.command));
        // The result may depend on the node, even if the teacher didn't choose it.
        if let Command::Invoke(request) = &mut command
            && request.via.is_none()
        {
            let asked = ledger.get(world.next_op()).and_then(|it| it.asked.first().copied());
            request.via = asked.filter(|it| it.client().is_none());
            request.fails_over = true;
        }
        let context = Context::new(run.edge_world().names(), Style::Prose(NAMES_MAX));
        let context = Context { names_keys, ..context.within(&world, &command) };
        played
            .step_of_command(index)
            .into_iter()
            .fold(context, Context::of_step)
            .line(&command)
            .text()
    };
    let steps = |cue: &[Stop]| {
        let commands = run.commands().iter().enumerate();
        let mut own =
            Vec::from_iter(commands.filter(|it| (cue[0]..cue[1]).contains(&Stop::before(it.1))));
        // A message's line stands below its request, even if a later request starts first.
        own.order_by_key(|(index, _)| {
            played.steps.iter().position(|it| it.command == Some(*index)).unwrap_or(usize::MAX)
        });
        own.into_iter().map(line).collect()
    };
    pauses.windows(2).map(steps).collect()
}
