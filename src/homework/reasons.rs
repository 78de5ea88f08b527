//! Explains a problem's answers, each with the lead sentence of **Why?**.

use crate::check::why::{Inquiry, Precomputed, Question};
use crate::load::LoadedStory;
use crate::question::{Review, Solver};
use crate::sim::history::Cursor;
use crate::sim::story::PlayedRun;
use crate::text::why::Wording;

/// Returns a reason for each question of `review`, where **Why?** has one. This replays `story` several times for each.
pub(super) fn reasons(mut story: LoadedStory, review: &Review) -> Vec<Option<String>> {
    let (solver, lines) = (Solver::of(&story.run), story.reading.scenario.lines());
    let asked = Vec::from_iter(review.questions.iter().map(|it| {
        Some((solver.why(it, lines)?, Cursor(solver.world_after(it.steps.end).steps())))
    }));
    asked.into_iter().map(|it| it.and_then(|(why, at)| lead(&mut story.run, why, at))).collect()
}

fn lead(run: &mut PlayedRun, question: Question, at: Cursor) -> Option<String> {
    run.history.seek(at);
    let (history, world) = (&run.history, run.history.world());
    let known = Precomputed { story: Some(&run.played), ledger: None };
    let mut inquiry = Inquiry::knowing(history, world.now(), question, known)?;
    while inquiry.steps().is_none() {
        inquiry.advance(history, u32::MAX);
    }
    // **Why?** may turn to a more surprising question, which the teacher didn't ask.
    let lead = Wording::new(inquiry.world(), inquiry.ledger()).lead(&inquiry);
    lead.filter(|_| inquiry.question() == question)
}
