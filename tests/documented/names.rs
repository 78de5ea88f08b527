//! The documented names that no row of the guide's table needs.

use crate::FILE;
use quorumscope::check::Verdict;
use quorumscope::check::why::{Change, Fact, Step};
use quorumscope::dynamo::message::Message;
use quorumscope::dynamo::note::Note;
use quorumscope::dynamo::policy::Policy;
use quorumscope::scenario::format::{Action, File};
use quorumscope::scenario::{self, Problem};
use quorumscope::sim::setup::Setup;
use quorumscope::sim::trace::TraceKind;
use quorumscope::{Run, cli};
use std::process::ExitCode;

const _: fn(&Step) -> (&Fact, Option<&Change>) = |step| (&step.fact, step.proof.as_ref());

#[test]
fn a_setup_and_a_verdict_have_fields() -> Result<(), Problem> {
    let mut setup: Setup = scenario::parse(FILE)?.setup().clone();
    let policy: &mut Policy = &mut setup.policy;
    assert_eq!(policy.quorum.n, 3);
    let verdict: Verdict = Run::from_json(FILE)?.verdict("cart")?;
    assert!(verdict.lost_acknowledged_writes.is_empty());
    Ok(())
}

#[test]
fn the_trace_has_messages_and_notes() -> Result<(), Problem> {
    let run = Run::from_json(FILE)?;
    let (mut messages, mut notes) = (Vec::<&Message>::new(), Vec::<&Note>::new());
    for event in run.history().trace() {
        match &event.kind {
            TraceKind::Sent(flight) => messages.push(&flight.envelope.message),
            TraceKind::Noted(_, note) => notes.push(note),
            _ => {}
        }
    }
    assert!(!messages.is_empty() && !notes.is_empty());
    Ok(())
}

#[test]
fn the_format_works_with_serde() -> serde_json::Result<()> {
    let file: File = serde_json::from_str(FILE)?;
    assert_eq!(serde_json::to_value(file)?["clients"][0], "Alice");
    let action: Action = serde_json::from_str(r#"{"pause": ["C"]}"#)?;
    assert!(matches!(action, Action::Pause(..)));
    Ok(())
}

#[test]
fn a_limit_on_steps_ends_a_run_early() -> Result<(), Problem> {
    let scenario = scenario::parse(FILE)?;
    let [cut, whole] = [scenario::play_at_most(&scenario, 3), scenario::play(&scenario)];
    assert!(cut.history.trace().len() < whole.history.trace().len());
    Ok(())
}

#[test]
fn replay_fails_on_a_missing_file() {
    assert_eq!(cli::replay("no-such-file.json"), ExitCode::from(2));
}
