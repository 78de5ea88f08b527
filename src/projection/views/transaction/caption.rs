//! The sentence under a transaction's picture, and its description for screen readers.

use super::Moment;
use super::rounds::Story;
use crate::dynamo::ids::OpId;
use crate::dynamo::message::Outcome;
use crate::dynamo::paxos::{Phase, writer_of};
use crate::projection::facts::stored::unfinished_on;
use crate::projection::voters::voters;
use crate::scene::Omit;
use crate::text::page::conditions as words;
use crate::time::SimDuration;

pub(super) fn client_of(moment: Moment<'_>, op: OpId) -> &str {
    let names = moment.history.world().names();
    moment.index.ledger.get(op).map_or("", |record| names.client(record.client))
}

/// Returns how a request ended for its client and how long it took, as of the cursor.
pub(super) fn result(moment: Moment<'_>, story: &Story<'_>) -> Option<(Outcome, SimDuration)> {
    let record = story.record;
    record.completed_event.filter(|end| *end < moment.history.world().trace_length())?;
    Some((record.outcome?, record.completed_at?.since(record.invoked_at)))
}

pub(super) fn of(moment: Moment<'_>, stories: &[Story<'_>]) -> String {
    let point = || {
        let of_rival = stories.iter().rev().find_map(|story| rivalry(moment, story));
        let of_own = || stories.iter().find_map(|story| ending(moment, story));
        let stuck = stories.iter().find_map(|story| abandoned(moment, story));
        stuck.or(of_rival).or_else(of_own)
    };
    let point = (!moment.omitted.has(Omit::Verdict)).then(point).flatten();
    let point = point.unwrap_or_else(|| words::RULE.to_owned());
    match stories.last().and_then(|story| voters_of(moment, story)) {
        Some(voters) => format!("{point} {voters}"),
        None => point,
    }
}

fn voters_of(moment: Moment<'_>, story: &Story<'_>) -> Option<String> {
    let names = moment.history.edge_world().names();
    let operation = moment.index.operations.get(&story.record.op)?;
    let center = names.several_centers()?.center_of(operation.coordinator?);
    voters(names, operation.votes_locally.then_some(center))
}

/// Says that a proposal is left over, if its coordinator has dropped it and nobody has committed it.
fn abandoned(moment: Moment<'_>, story: &Story<'_>) -> Option<String> {
    let (world, op) = (moment.history.world(), story.record.op);
    let round = story.begun(world.trace_length()).last()?;
    let is_made = story.record.made.is_some_and(|(_, event)| event < world.trace_length());
    let mut holders = round.asked.iter().filter_map(|node| unfinished_on(moment, *node));
    let is_left = world.node(round.node)?.transaction(op).is_none() && !is_made;
    (is_left && holders.any(|update| writer_of(update) == Some(op)))
        .then(|| words::unfinished(client_of(moment, op)))
}

fn rivalry(moment: Moment<'_>, story: &Story<'_>) -> Option<String> {
    let (now, client) = (moment.history.world().trace_length(), client_of(moment, story.record.op));
    let other = |op: OpId| Some(client_of(moment, op)).filter(|other| *other != client);
    let rounds = story.begun(now).iter();
    let finished = rounds.clone().find_map(|round| other(round.inherited?));
    let overtaken = || rounds.clone().find_map(|round| other(round.rival(now)?));
    let overtaken = || overtaken().map(|rival| words::overtook(rival, client));
    finished.map(|writer| words::finished(client, writer)).or_else(overtaken)
}

fn ending(moment: Moment<'_>, story: &Story<'_>) -> Option<String> {
    let (outcome, took) = result(moment, story)?;
    let commit = story.rounds.last().filter(|last| last.phase == Phase::Commit);
    match (outcome, commit) {
        (Outcome::Ok, Some(commit)) if commit.needed == 0 => Some(words::COMMIT_AT_ANY.to_owned()),
        (Outcome::Ok, Some(commit)) if story.record.asked.len() == 1 => {
            let agreeing = commit.began.1.since(story.began?);
            let plain = SimDuration::from_us(took.as_us().saturating_sub(agreeing.as_us()));
            Some(words::cost(story.count, took, plain))
        }
        (Outcome::Ok | Outcome::Refused, None) => Some(words::NO_COMMIT.to_owned()),
        (Outcome::Unavailable, _) => {
            let shortfall = moment.index.operations.get(&story.record.op)?.shortfall?;
            (shortfall == crate::dynamo::quorum::level::Shortfall::Majority)
                .then(|| words::NO_MAJORITY.to_owned())
        }
        _ => None,
    }
}

pub(super) fn description(moment: Moment<'_>, stories: &[Story<'_>], caption: &str) -> String {
    let (world, mut sentences) = (moment.history.world(), Vec::new());
    for story in stories {
        let client = client_of(moment, story.record.op);
        sentences.extend(story.begun(world.trace_length()).iter().map(|round| {
            let count = (round.filled(world.trace_length()), round.needed);
            words::spoken(client, world.names().node(round.node), round.phase, count)
        }));
    }
    sentences.push(caption.to_owned());
    sentences.join(" ")
}
