//! Every answer has a short explanation, and taking away any of its causes changes the answer.
//! Each proof is replayed from the start in a plain world, without the fork's shortcuts.

use crate::check::durability::lost_writes;
use crate::check::why::{Answer, Change, Fact, Inquiry, Question, Trial};
use crate::effort;
use crate::lab::swarm;
use crate::scenario;
use crate::sim::history::History;
use crate::sim::ledger::Ledger;
use crate::sim::trace::Trace;
use crate::sim::world::World;
use crate::tests::scenarios;
use crate::tests::swarm::truth;
use crate::text::why::Wording;

#[derive(Debug, Default)]
struct Tally {
    questions: u64,
    causes: u64,
    background: u64,
    without_cause: u64,
    overlapping: u64,
    claims: truth::Claims,
}

/// Returns every reply and lost write, and all questions about the first key's nodes.
fn questions(history: &History) -> Vec<Question> {
    let (world, ledger) = (history.world(), Ledger::of(history.trace()));
    let mut all: Vec<_> = ledger.iter().map(|request| Question::Reply(request.op)).collect();
    for (_, key) in world.names().keys() {
        all.extend(
            lost_writes(&ledger, world, world.now(), key).into_iter().map(Question::LostWrite),
        );
    }
    for (_, key) in world.names().keys().take(1) {
        for host in world.hosts() {
            all.extend(Question::about(host.node.id(), key, &ledger, world, world.now()));
        }
    }
    all
}

pub fn replay(history: &History, trial: &Trial) -> Answer {
    let (mut world, mut trace) = (World::clone(history.beginning()), Trace::new());
    let commands = trial.commands.iter().map(|(at, command)| (*at, Some(command)));
    for (at, command) in commands.chain([(trial.end, None)]) {
        while world.next_event_at().is_some_and(|next| next <= at) {
            world.step(&mut trace);
        }
        if let Some(command) = command {
            world.apply(at, command, &mut trace);
        }
    }
    let ledger = Ledger::of(trace.events());
    trial.question.map_or(Answer::Absent, |question| question.answer(&ledger, &world, trial.end))
}

/// Checks every headline of the run, and its explanations. An ordinary test run checks only one in every `one_in`
/// explanations.
fn check(name: &str, history: &History, one_in: usize, tally: &mut Tally) {
    let world = history.world();
    truth::check_headlines(name, history, &mut tally.claims);
    let questions = effort::sample(questions(history), one_in, history.commands().len());
    for (number, question) in questions.enumerate() {
        let place = format!("{name}, {question:?}");
        let mut inquiry = Inquiry::explain(history, world.now(), question).expect(&place);
        let steps = inquiry.steps().unwrap();
        let background = steps.iter().filter(|step| step.is_background()).count();
        assert!((1..=5).contains(&steps.len()), "{place}: {steps:#?}");
        for step in steps {
            let sentence = Wording::new(world, inquiry.ledger()).step(step);
            assert!(sentence.ends_with('.') && !step.places.is_empty(), "{place}: {step:?}");
            let Some(proof) = &step.proof else { continue };
            let trial = inquiry.trial(proof).unwrap();
            let answer = replay(history, trial);
            assert_ne!(answer, *inquiry.answer(), "{place}: {sentence}");
            assert_eq!(Some(answer), trial.answer, "{place}: {sentence}");
            if let Fact::Without(rule) = step.fact {
                assert_eq!(*proof, Change::Rule(rule), "{place}");
            }
            tally.causes += 1;
            tally.overlapping += u64::from(step.fact == Fact::OverlappingFaults);
        }
        truth::check_explanation(&place, history, &inquiry, &mut tally.claims);
        tally.questions += 1;
        tally.background += background as u64;
        tally.without_cause += u64::from(background == steps.len());
        // A fork that drifted from its run by itself would confirm anything.
        if number % 8 == 0 {
            let nothing = Change::Skip(Vec::new());
            inquiry.suggest(nothing.clone());
            while !inquiry.is_done() {
                inquiry.advance(history, u32::MAX);
            }
            assert!(
                !inquiry.trial(&nothing).unwrap().differs,
                "{place}: an unchanged fork differs"
            );
        }
    }
}

/// Checks that every claim in the explanations is true. In a full test run, it also checks that more than four in five
/// explanations name a cause. The others only list events that no replay confirmed as a cause.
fn assert_mostly_confirmed(tally: &Tally) {
    tally.claims.assert_all_are_true();
    if effort::is_small() {
        return;
    }
    tally.claims.assert_every_kind_was_met();
    println!("{tally:?}");
    assert!(5 * tally.without_cause < tally.questions, "{tally:?}");
}

#[test]
fn every_answer_of_every_file_is_explained() {
    let mut tally = Tally::default();
    for path in effort::thinned(scenarios::files(), 31) {
        let played = scenario::play(&scenario::parse(&scenarios::read(&path)).unwrap());
        check(&path.display().to_string(), &played.history, 6, &mut tally);
    }
    assert_mostly_confirmed(&tally);
}

#[test]
fn every_answer_of_every_seed_is_explained() {
    let mut tally = Tally::default();
    // Seed 41 has a rare headline: a stale read whose replicas never got the write.
    for seed in (0..crate::tests::swarm::how_many(300)).chain([41]) {
        check(&format!("seed {seed}"), &swarm::history_of(seed), 8, &mut tally);
        if seed % 500 == 499 {
            println!("{} seeds passed: {tally:?}", seed + 1);
        }
    }
    assert_mostly_confirmed(&tally);
}

#[test]
#[ignore = "slow: `cargo xtask test --native` runs it"]
fn a_fork_repeats_commands_on_messages_that_were_pruned_from_the_trace() {
    let mut tally = Tally::default();
    check("seed 771", &swarm::history_of(771), 1, &mut tally);
    tally.claims.assert_all_are_true();
}

#[test]
#[ignore = "slow: `cargo xtask test --native` runs it"]
fn a_lost_writes_headline_repeats_no_outdated_count_of_siblings() {
    let mut tally = Tally::default();
    check("seed 210", &swarm::history_of(210), 1, &mut tally);
    tally.claims.assert_all_are_true();
}

#[test]
#[ignore = "slow: `cargo xtask test --native` runs it"]
fn a_delete_that_found_nothing_is_explained() {
    let mut tally = Tally::default();
    check("seed 134", &swarm::history_of(134), 1, &mut tally);
    tally.claims.assert_all_are_true();
}

#[test]
#[ignore = "slow: `cargo xtask test --native` runs it"]
fn a_result_keeps_its_question_when_a_repair_interrupts_the_next_request() {
    let mut claims = truth::Claims::default();
    truth::check_headlines("seed 57", &swarm::history_of(57), &mut claims);
    claims.assert_all_are_true();
}

#[test]
fn a_rewound_headline_does_not_ask_about_a_later_catch_up() {
    let mut claims = truth::Claims::default();
    truth::check_headlines("seed 231", &swarm::history_of(231), &mut claims);
    claims.assert_all_are_true();
}
