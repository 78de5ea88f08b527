//! The sentence under a transaction's picture, and its description for screen readers.

use super::ViewMoment;
use super::rounds::Transaction;
use crate::depiction::Omit;
use crate::dynamo::ids::OpId;
use crate::dynamo::message::Outcome;
use crate::dynamo::paxos::{Phase, writer_of};
use crate::projection::facts::stored::unfinished_on;
use crate::projection::voters::voters;
use crate::text::page::conditions as words;
use crate::time::SimDuration;

pub(super) fn client_of(moment: ViewMoment<'_>, op: OpId) -> &str {
    let names = moment.history.world().names();
    moment.index.ledger.get(op).map_or("", |record| names.client(record.client))
}

/// Returns how a request ended for its client and how long it took, as of the moment on screen.
pub(super) fn result(
    moment: ViewMoment<'_>,
    transaction: &Transaction<'_>,
) -> Option<(Outcome, SimDuration)> {
    let record = transaction.record;
    record.completed_event.filter(|end| *end < moment.history.world().trace_length())?;
    Some((record.outcome?, record.completed_at?.since(record.invoked_at)))
}

pub(super) fn of(moment: ViewMoment<'_>, transactions: &[Transaction<'_>]) -> String {
    let point = || {
        let of_rival =
            transactions.iter().rev().find_map(|transaction| rivalry(moment, transaction));
        let of_own = || transactions.iter().find_map(|transaction| ending(moment, transaction));
        let stuck = transactions.iter().find_map(|transaction| abandoned(moment, transaction));
        stuck.or(of_rival).or_else(of_own)
    };
    let point = (!moment.omitted.has(Omit::Verdict)).then(point).flatten();
    let point = point.unwrap_or_else(|| words::RULE.to_owned());
    match transactions.last().and_then(|transaction| voters_of(moment, transaction)) {
        Some(voters) => format!("{point} {voters}"),
        None => point,
    }
}

fn voters_of(moment: ViewMoment<'_>, transaction: &Transaction<'_>) -> Option<String> {
    let all = moment.history.edge_world().several_centers()?;
    let operation = moment.index.operations.get(&transaction.record.op)?;
    let center = all.center_of(operation.coordinator?);
    Some(voters(all, if operation.votes_locally { Some(center) } else { None }))
}

/// Returns a sentence saying that the transaction's Paxos proposal is unfinished. Returns `None` unless a replica still
/// holds the proposal, the coordinator has dropped the transaction, and nobody has committed the proposal.
fn abandoned(moment: ViewMoment<'_>, transaction: &Transaction<'_>) -> Option<String> {
    let (world, op) = (moment.history.world(), transaction.record.op);
    let round = transaction.begun(world.trace_length()).last()?;
    let is_made = transaction.record.made.is_some_and(|(_, event)| event < world.trace_length());
    let mut holders = round.asked.iter().filter_map(|node| unfinished_on(moment, *node));
    let is_left = world.node(round.node)?.transaction(op).is_none() && !is_made;
    (is_left && holders.any(|update| writer_of(update) == Some(op)))
        .then(|| words::unfinished(client_of(moment, op)))
}

fn rivalry(moment: ViewMoment<'_>, transaction: &Transaction<'_>) -> Option<String> {
    let (now, client) =
        (moment.history.world().trace_length(), client_of(moment, transaction.record.op));
    let other = |op: OpId| Some(client_of(moment, op)).filter(|other| *other != client);
    let rounds = transaction.begun(now).iter();
    let finished = rounds.clone().find_map(|round| other(round.inherited?));
    let overtaken = || rounds.clone().find_map(|round| other(round.rival(now)?));
    let overtaken = || overtaken().map(|rival| words::overtook(rival, client));
    finished.map(|writer| words::finished(client, writer)).or_else(overtaken)
}

fn ending(moment: ViewMoment<'_>, transaction: &Transaction<'_>) -> Option<String> {
    let (outcome, took) = result(moment, transaction)?;
    let commit = transaction.rounds.last().filter(|last| last.phase == Phase::Commit);
    match (outcome, commit) {
        (Outcome::Ok, Some(commit)) if commit.needed == 0 => Some(words::COMMIT_AT_ANY.to_owned()),
        (Outcome::Ok, Some(commit)) if transaction.record.asked.len() == 1 => {
            let agreeing = commit.began.1.since(transaction.began?);
            let plain = SimDuration::from_us(took.as_us().saturating_sub(agreeing.as_us()));
            Some(words::cost(transaction.count, took, plain))
        }
        (Outcome::Ok | Outcome::Refused, None) => Some(words::NO_COMMIT.to_owned()),
        (Outcome::Unavailable, _) => {
            let shortfall = moment.index.operations.get(&transaction.record.op)?.shortfall?;
            (shortfall == crate::dynamo::quorum::level::Shortfall::Majority)
                .then(|| words::NO_MAJORITY.to_owned())
        }
        _ => None,
    }
}

pub(super) fn description(
    moment: ViewMoment<'_>,
    transactions: &[Transaction<'_>],
    caption: &str,
) -> String {
    let (world, mut sentences) = (moment.history.world(), Vec::new());
    for transaction in transactions {
        let client = client_of(moment, transaction.record.op);
        sentences.extend(transaction.begun(world.trace_length()).iter().map(|round| {
            let count = (round.filled(world.trace_length()), round.needed);
            words::spoken(client, world.names().node(round.node), round.phase, count)
        }));
    }
    sentences.push(caption.to_owned());
    sentences.join(" ")
}
