//! Random kills: draws the next kill or restart from the run's seed. It becomes an ordinary command, so a replay needs
//! nothing from here.

use crate::checked::{narrow, saturate};
use crate::dynamo::ids::NodeId;
use crate::dynamo::policy::Topology;
use crate::limits::SCRIPT_STEPS_MAX;
use crate::sim::command::Command;
use crate::sim::history::History;
use crate::sim::random::{Stream, StreamPurpose};
use crate::sim::world::{Health, World};
use crate::time::SimTime;

/// Random kills stop at this many commands, which leaves most of a file's steps to the user.
pub(crate) const COMMANDS_MAX: usize = SCRIPT_STEPS_MAX as usize / 4;
/// The pauses between two commands, in seconds. A failing visit needs about two to show.
const PAUSES_S: [u64; 3] = [3, 4, 5];
/// While more nodes may die, one command in this many restarts a node instead.
const RESTART_ODDS: u64 = 5;
const SECOND_US: u64 = 1_000_000;

/// Returns the next kill or restart at the end of `run`, and its time. That's a whole second, and not before `now`. Returns
/// `None` if the cluster has no node to spare.
pub(crate) fn next_kill(run: &History, seed: u64, now: SimTime) -> Option<(SimTime, Command)> {
    let (world, commands) = (run.edge_world(), run.commands());
    let mut random = Stream::new(seed, StreamPurpose::Kills(saturate(commands.len())));
    let last = commands.last().map_or(0, |it| it.at.as_us().div_ceil(SECOND_US));
    let second = (last + pick(&mut random, &PAUSES_S)?).max(now.as_us().div_ceil(SECOND_US));
    Some((SimTime(second * SECOND_US), choose(world, &mut random)?))
}

fn choose(world: &World, random: &mut Stream) -> Option<Command> {
    let (policy, members) = (&world.cluster().policy, &world.cluster().view.members);
    let those = |health: Health| {
        let has_health = |node: &NodeId| world.hosts()[usize::from(node.0)].health == health;
        Vec::from_iter(members.iter().copied().filter(has_health))
    };
    let (mut up, down) = (those(Health::Up), those(Health::Down));
    let is_last_up = up.len() <= 1;
    // Nothing would promote a follower.
    if policy.topology == Topology::SingleLeader {
        up.retain(|node| world.node(*node).is_some_and(|it| !it.leads()));
    }
    if down.len() >= policy.quorum.n.into() || is_last_up || up.is_empty() {
        return (!down.is_empty()).then_some(Command::Restart(down));
    }
    if !down.is_empty() && random.below(RESTART_ODDS) == 0 {
        return Some(Command::Restart(vec![pick(random, &down)?]));
    }
    Some(Command::Kill(vec![pick(random, &up)?]))
}

fn pick<T: Copy>(random: &mut Stream, all: &[T]) -> Option<T> {
    all.get(narrow::<usize>(random.below(all.len() as u64))).copied()
}
