//! Words the rules that a problem's answers depend on, and that its settings don't give.

use crate::dynamo::message::Outcome;
use crate::dynamo::policy::Versioning;
use crate::question::{Assumptions, Solution, StoryMeasure};
use crate::sim::command::{Area, ClientOp, Command, MergeRule};
use crate::sim::story::{PlayedRun, Story};
use crate::text::page::statement as words;

pub(super) fn has_faults(story: &Story) -> bool {
    let mut areas = story.steps().iter().map(|it| it.command.area());
    areas.any(|it| {
        matches!(it, Area::Health | Area::Partition | Area::Link | Area::Belief | Area::Delivery)
    })
}

pub(super) fn rules(
    run: &PlayedRun,
    assumptions: &Assumptions,
    solutions: &[&Solution],
) -> Vec<String> {
    let story = &run.played.story;
    let policy = &story.setup.policy;
    let mut all = Vec::from_iter(assumptions.repairs.iter().map(|it| it.sentence(policy)));
    let asks = |fits: fn(&StoryMeasure) -> bool| solutions.iter().any(|it| fits(&it.measure));
    let has_failed_put =
        run.ledger().iter().any(|it| it.is_write() && it.outcome == Some(Outcome::Unknown));
    // The rule mustn't tell whether a put fails, if that is asked for.
    let may_fail =
        has_failed_put || asks(|it| matches!(it, StoryMeasure::Success(_))) && has_faults(story);
    if may_fail && asks(StoryMeasure::is_about_values) && !policy.has_leaders() {
        all.push(words::FAILED_PUT_STAYS.to_owned());
    }
    if asks(StoryMeasure::is_about_values) {
        // This ignores R and the form of each answer, so that it gives neither away.
        let nodes_coordinate = !policy.has_leaders() && !policy.clients_ask_replicas();
        let has_get = run.ledger().iter().any(|it| !it.is_write());
        if nodes_coordinate && has_get && has_faults(story) {
            all.push(words::OWN_COPY_FIRST.to_owned());
        }
        all.extend(about_carts(story));
        all.extend(about_timestamps(run));
    }
    if assumptions.needs_suspicions {
        all.push(words::KNOWN_FAILURES.to_owned());
    }
    if assumptions.needs_dots {
        all.push(words::REPLACES_WHAT_WAS_SEEN.to_owned());
    }
    all
}

/// Says what the steps mean that don't give the value that they put.
fn about_carts(story: &Story) -> Vec<String> {
    let mut all = Vec::new();
    if story.steps().iter().any(|it| it.cart_change().is_some()) {
        all.push(words::CART_CHANGE.to_owned());
    }
    let mut requests = story.steps().iter().filter_map(|it| it.command.request());
    if requests.any(|it| matches!(it.operation, ClientOp::Merge(MergeRule::Union))) {
        all.push(words::UNION.to_owned());
    }
    all
}

/// Says whose clock stamps a put, and how far apart the puts are, if a wrong clock can decide which wins.
fn about_timestamps(run: &PlayedRun) -> Option<String> {
    let story = &run.played.story;
    let commands = || story.steps().iter().map(|it| &*it.command);
    let has_wrong_clock = commands().any(|it| it.area() == Area::Clock);
    if story.setup.policy.versioning_of_copies() != Versioning::LastWriteWins || !has_wrong_clock {
        return None;
    }
    let mut puts = run.ledger().iter().filter(|it| it.is_write());
    let (first, last) = (puts.next()?, puts.next_back()?);
    let during = run
        .history
        .commands()
        .iter()
        .filter(|it| (first.invoked_at..last.invoked_at).contains(&it.at));
    let waits = during.filter_map(|it| match *it.command {
        Command::Wait(length) => Some(length.as_us()),
        _ => None,
    });
    let waited_us: u64 = waits.sum();
    let apart_us = last.invoked_at.since(first.invoked_at).as_us().saturating_sub(waited_us);
    let by_client = story.setup.policy.clients_ask_replicas();
    Some(words::timestamps(by_client, apart_us / 1_000_000 + 1, waited_us > 0))
}
