//! Picks the headline: the last problem since somebody acted, or else the newest step.

use super::node_status::reachable;
use super::trace_index::TraceIndex;
use crate::dynamo::ids::OpId;
use crate::dynamo::message::Outcome;
use crate::scene::{CardTone, Headline, LostWrite};
use crate::sim::world::World;
use crate::text::{log, page};

/// Returns the headline at the cursor. `lost` are the lost writes of the key on the stage.
pub fn headline(index: &TraceIndex, world: &World, lost: &[LostWrite]) -> Option<Headline> {
    let happened = world.trace_length();
    let problems = &index.problems[..index.problems.partition_point(|one| one.event < happened)];
    let standing = problems.last().filter(|one| one.until.is_none_or(|until| until >= happened));
    let Some(problem) = standing else {
        let steps = &index.steps[..index.steps.partition_point(|line| line.event < happened)];
        return steps.last().map(|line| Headline { text: line.text.clone(), tone: CardTone::Idle });
    };
    let reason = problem.op.and_then(|op| match lost.iter().find(|lost| lost.op == op.0) {
        Some(lost) => page::lost_to_timestamp(lost),
        None => too_few_up(index, world, op),
    });
    let text = reason.map_or_else(|| problem.text.clone(), Into::into);
    Some(Headline { text, tone: problem.tone })
}

/// Explains a refusal by the number of servers that its coordinator sees up.
fn too_few_up(index: &TraceIndex, world: &World, op: OpId) -> Option<String> {
    let operation = index.operations.get(&op)?;
    let client = world.clients().get(usize::from(operation.request.client.0))?;
    client.ended.filter(|ended| ended.op == op && ended.outcome == Outcome::Unavailable)?;
    let coordinator = world.hosts().get(usize::from(operation.coordinator?.0))?;
    let cluster = world.cluster();
    let primaries = cluster.view.ring.primaries(operation.request.key, cluster.policy.quorum.n);
    let (needed, up) = (operation.told?.needed, reachable(world, coordinator, &primaries));
    (up < needed).then(|| log::too_few_up(operation.ask(world.names()), needed, up))
}
