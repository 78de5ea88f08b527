//! What the class sees of a teacher's story between two presses: its stops, its results and its answers.

use crate::depiction::{StageView, Withheld};
use crate::dynamo::ids::OpId;
use crate::question::{Review, Solver, StoryMeasure, StoryQuestion};
use crate::scenario::format::QuorumWord;
use crate::scenario::{LineLabel, TeacherLine};
use crate::sim::history::History;
use crate::sim::ledger::Ledger;
use crate::sim::story::{PlayedStory, Stop};
use crate::text::question as words;
use std::rc::Rc;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::app) enum Shows {
    /// The run's own headline, after a cue has played.
    Result,
    /// The words of the `Say:` or `Ask:` with this index among the teacher's lines.
    Stop(usize),
    /// The answer to the `Ask:` with this index.
    Answer(usize),
}

#[derive(Clone, Copy, Debug)]
pub(in crate::app) struct Screen {
    /// The index of the demo's pause at which it's shown.
    pub cue: usize,
    pub shows: Shows,
    view: Option<StageView>,
}

/// A story's screens in order, and the one that is shown. A story without a stop has none.
#[derive(Debug, Default)]
pub(in crate::app) struct Screens {
    pub all: Vec<Screen>,
    pub shown: usize,
    lines: Vec<TeacherLine>,
    review: Review,
    /// The request that each question of `review` names, if any.
    requests: Vec<Option<OpId>>,
}

/// Returns where `run` is just before the step that follows the first `steps`.
pub(super) fn place_after(steps: usize, run: &History, played: &PlayedStory) -> Stop {
    let next = played.steps.iter().skip(steps).filter_map(|it| it.command).min();
    next.map_or_else(|| Stop::at_edge(run), |it| Stop::before(&run.commands()[it]))
}

impl Screens {
    /// `pauses` has where the demo waits: before each cue from the first stop on, and at the end.
    pub fn of(lines: &[TeacherLine], pauses: &[Stop], run: &History, played: &PlayedStory) -> Self {
        let mut screens = Self { lines: lines.to_vec(), ..Self::default() };
        if !screens.lines.is_empty() {
            let ledger = Ledger::of(run.whole_trace());
            let solver = Solver { run, played, ledger: &ledger };
            screens.review = solver.review(lines);
            screens.find_requests(&solver);
        }
        let cue_of = |steps: usize| {
            pauses.partition_point(|it| *it <= place_after(steps, run, played)).saturating_sub(1)
        };
        // An answer may be settled in the middle of a cue.
        let cue_after = |steps: usize| {
            pauses.partition_point(|it| *it < place_after(steps, run, played)).min(pauses.len() - 1)
        };
        let has_views = lines.iter().any(|it| it.view().is_some());
        let mut view = if has_views { Some(StageView::Sequence) } else { None };
        let mut lines =
            lines.iter().enumerate().map(|(at, line)| (cue_of(line.after), at, line)).peekable();
        let answers = Vec::from_iter(
            screens.review.questions.iter().map(|it| (cue_after(it.steps.end), it.ask)),
        );
        let mut asked = Vec::new();
        for cue in 0..pauses.len() {
            let first = screens.all.len();
            let mut reveal = |all: &mut Vec<Screen>, new: Option<usize>, view| {
                asked.extend(new);
                let is_due = |ask: &mut usize| answers.contains(&(cue, *ask));
                all.extend(asked.extract_if(.., is_due).map(|ask| Screen {
                    cue,
                    shows: Shows::Answer(ask),
                    view,
                }));
            };
            reveal(&mut screens.all, None, view);
            if cue > 0 && screens.all.len() == first {
                screens.all.push(Screen { cue, shows: Shows::Result, view });
            }
            while let Some((_, at, line)) = lines.next_if(|it| it.0 <= cue) {
                view = line.view().or(view);
                if line.is_stop() {
                    screens.all.push(Screen { cue, shows: Shows::Stop(at), view });
                    reveal(&mut screens.all, Some(at), view);
                }
            }
            // A view below the last stop here is in place before the next step plays.
            screens.all[first..].iter_mut().rev().take(1).for_each(|it| it.view = view);
        }
        screens
    }

    /// Works the answers out for a run that may have the lecturer's changes. Returns the index of the screen of the first
    /// question whose answer has changed.
    pub fn solve(&mut self, solver: &Solver<'_>) -> Option<usize> {
        let review = solver.review_again(&self.review, &self.lines);
        let before = std::mem::replace(&mut self.review, review);
        self.find_requests(solver);
        let answer = |it: &StoryQuestion| Some(it.solution.as_ref().ok()?.right.answer.clone());
        let mut both = before.questions.iter().zip(&self.review.questions);
        let (changed, _) = both.find(|(old, new)| answer(old) != answer(new))?;
        self.all.iter().position(|it| it.shows == Shows::Stop(changed.ask))
    }

    fn find_requests(&mut self, solver: &Solver<'_>) {
        let questions = self.review.questions.iter();
        self.requests = questions.map(|it| solver.request_of(it, &self.lines)).collect();
    }

    /// Returns the request that the shown answer is about.
    pub fn answered_request(&self) -> Option<OpId> {
        let Shows::Answer(ask) = self.current()?.shows else { return None };
        self.requests[self.review.questions.iter().position(|it| it.ask == ask)?]
    }

    pub fn current(&self) -> Option<Screen> {
        self.all.get(self.shown).copied()
    }

    pub fn view(&self) -> Option<StageView> {
        self.current()?.view
    }

    /// Returns the index of the screen of the stop that the shown one belongs to.
    pub fn home(&self) -> Option<usize> {
        match self.current()?.shows {
            Shows::Answer(ask) => self.all.iter().position(|it| it.shows == Shows::Stop(ask)),
            _ => self.all[..=self.shown].iter().rposition(|it| matches!(it.shows, Shows::Stop(_))),
        }
    }

    fn home_line(&self) -> Option<usize> {
        if let Shows::Stop(line) = self.all[self.home()?].shows { Some(line) } else { None }
    }

    /// Returns the index of the screen of the story's stop with this number, counted from 1.
    pub fn of_stop(&self, number: usize) -> Option<usize> {
        let mut stops =
            self.all.iter().enumerate().filter(|it| matches!(it.1.shows, Shows::Stop(_)));
        Some(stops.nth(number.checked_sub(1)?)?.0)
    }

    /// Returns how many of the story's stops have been reached.
    pub fn stops_reached(&self) -> usize {
        let shown = self.all.iter().take(self.shown + 1);
        shown.filter(|it| matches!(it.shows, Shows::Stop(_))).count()
    }

    /// Returns the teacher's words, if a stop is shown.
    pub fn words(&self) -> Option<Rc<str>> {
        let Shows::Stop(line) = self.current()?.shows else { return None };
        Some(self.lines[line].text.as_str().into())
    }

    /// Returns the question that the shown screen belongs to.
    pub fn question(&self) -> Option<Rc<str>> {
        let line = &self.lines[self.home_line()?];
        if line.label == LineLabel::Ask { Some(line.text.as_str().into()) } else { None }
    }

    /// Returns the headline that gives an answer, if one is shown.
    pub fn answer(&self) -> Option<Rc<str>> {
        let Shows::Answer(ask) = self.current()?.shows else { return None };
        let headline = match &self.review.questions.iter().find(|it| it.ask == ask)?.solution {
            Ok(solution) => words::revealed(&solution.right.text),
            Err(cause) => words::not_revealed(cause),
        };
        Some(headline.into())
    }

    fn measure_at(&self, screen: &Screen) -> Option<&StoryMeasure> {
        let Shows::Stop(ask) = screen.shows else { return None };
        Some(
            &self.review.questions.iter().find(|it| it.ask == ask)?.solution.as_ref().ok()?.measure,
        )
    }

    /// Returns what the picture must leave out, because the shown question asks for it.
    pub fn withheld(&self) -> Option<Withheld> {
        match self.measure_at(&self.current()?)? {
            StoryMeasure::Replicas => Some(Withheld::Replicas),
            StoryMeasure::Overlap => Some(Withheld::Overlap),
            StoryMeasure::Order(..) => Some(Withheld::Order),
            StoryMeasure::Quorum(QuorumWord::SmallestR) => Some(Withheld::R),
            StoryMeasure::Quorum(QuorumWord::SmallestW) => Some(Withheld::W),
            _ => None,
        }
    }

    fn is_question(&self, screen: &Screen) -> bool {
        matches!(screen.shows, Shows::Stop(line) if self.lines[line].label == LineLabel::Ask)
    }

    pub fn has_question(&self) -> bool {
        self.all.iter().any(|it| self.is_question(it))
    }

    /// Returns true if a question is open, or the run is leading up to one. `is_waiting` is false while the steps below the
    /// shown screen play.
    pub fn awaits_answer(&self, is_waiting: bool) -> bool {
        let Some(current) = self.current() else { return false };
        let (seen, later) = self.all.split_at(self.shown + 1);
        let is_open = |it: &Screen| matches!(it.shows, Shows::Answer(ask) if seen.iter().any(|it| it.shows == Shows::Stop(ask)));
        if is_waiting && self.is_question(&current) || later.iter().any(is_open) {
            return true;
        }
        let is_remark = |it: &&Screen| matches!(it.shows, Shows::Stop(_)) && !self.is_question(it);
        let mut later = later.iter();
        let next = match current.shows {
            Shows::Answer(_) if is_waiting => later.next(),
            Shows::Stop(_) if is_waiting => later.find(|it| !is_remark(it)),
            _ => later.skip_while(|it| it.shows == Shows::Result).find(|it| !is_remark(it)),
        };
        next.is_some_and(|it| self.is_question(it))
    }

    /// Returns the index of the pause at which the next stop is shown that has steps above it.
    pub fn cue_of_next_stop(&self) -> Option<usize> {
        let (current, later) = self.all.get(self.shown..)?.split_first()?;
        let own = self.all[..=self.shown].iter().rfind(|it| matches!(it.shows, Shows::Stop(_)));
        let stops = later.iter().filter(|it| matches!(it.shows, Shows::Stop(_)));
        stops.map(|it| it.cue).find(|cue| *cue > own.unwrap_or(current).cue)
    }

    /// Returns the index of the pause at which the shown question is answered.
    pub fn cue_of_answer(&self) -> Option<usize> {
        let Shows::Stop(ask) = self.current()?.shows else { return None };
        Some(self.all.iter().find(|it| it.shows == Shows::Answer(ask))?.cue)
    }

    /// Returns the index of the screen of the story's last question, if no question is left to answer.
    pub fn last_question(&self) -> Option<usize> {
        let last = self.all.iter().rposition(|it| self.is_question(it))?;
        let mut later = self.all[self.shown + 1..].iter();
        let is_over = last < self.shown && !later.any(|it| matches!(it.shows, Shows::Answer(_)));
        is_over.then_some(last)
    }

    /// Returns the speaker notes of the shown screen's stop. The first stop also has those above it.
    pub fn note(&self) -> Option<Rc<str>> {
        let stop = self.home_line()?;
        let above = if self.home() == Some(0) { &self.lines[..stop] } else { &[] };
        let lines =
            above.iter().chain(self.lines[stop + 1..].iter().take_while(|it| !it.is_stop()));
        let notes = Vec::from_iter(
            lines.filter(|it| it.label == LineLabel::Note).map(|it| it.text.as_str()),
        );
        if notes.is_empty() { None } else { Some(notes.join("\n").into()) }
    }
}
