//! Finds the cues in a teacher's own run.

use crate::app::time_travel::naming::command_name;
use crate::sim::command::{Area, Command};
use crate::sim::history::History;
use crate::sim::story::Stop;
use crate::text::page::lecture as words;
use crate::time::SimTime;
use std::rc::Rc;

/// Splits a teacher's own run into cues. Returns each cue's start position, and each cue's label. A request starts a new
/// cue, and so does any command that comes later in time than the previous one. No cue starts while a client is waiting.
/// The run's opening settings get no cue. Whatever the commands, one starts at each of `stops`.
pub(super) fn own_cues(run: &History, stops: &[Stop]) -> (Vec<Stop>, Vec<Rc<str>>) {
    let is_setting = |it: &Command| {
        it.is_setting()
            || matches!(it.area(), Area::InitialData | Area::Capacity)
            || matches!(it, Command::Link(_) | Command::Lag(_, Some(_)))
    };
    let mut cues: Vec<(Stop, Vec<String>)> = Vec::new();
    let mut last = SimTime::ZERO;
    let has_stop = |logged| stops.contains(&Stop::before(logged));
    for logged in run.commands().iter().skip_while(|it| is_setting(&it.command) && !has_stop(*it)) {
        let is_idle =
            || run.world_at(logged.after).clients().iter().all(|it| it.pending.is_empty());
        let is_request = matches!(*logged.command, Command::Invoke(_));
        let action = command_name(run, logged);
        let continues_cue = !has_stop(logged) && ((logged.at == last && !is_request) || !is_idle());
        match cues.last_mut() {
            Some((_, actions)) if continues_cue => actions.push(action),
            _ => cues.push((Stop::before(logged), vec![action])),
        }
        last = logged.at;
    }
    cues.into_iter().map(|(stop, actions)| (stop, words::cue(&actions).into())).unzip()
}
