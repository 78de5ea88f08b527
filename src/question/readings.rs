//! Decides when each question is answered. In a lecture, a question stands above the steps that answer it, and in an exam
//! below them. Teachers mix both styles, so a question is refused if the story leaves two readings with different answers.

use super::measure::StoryMeasure;
use super::scope::Scope;
use super::{Moment, Rewrite, Solution, Solver, StoryQuestion};
use crate::dynamo::ids::OpId;
use crate::scenario::{LineLabel, TeacherLine};
use crate::text::question as words;
use std::ops::Range;

/// An `Ask:` and its `Answer:`, by their indices among the teacher's lines. An open question has no answer.
#[derive(Clone, Copy)]
pub(super) struct AskedLines {
    pub ask: usize,
    pub answer: Option<usize>,
}

/// A question as it's answered at one moment.
#[derive(Clone)]
pub(super) struct Reading {
    moment: Moment,
    pub steps: Range<usize>,
    pub solution: Result<Solution, String>,
    /// The steps that it names, such as Bob's get.
    named: Vec<usize>,
}

impl Reading {
    fn differs_from(&self, other: &Self) -> bool {
        match (&self.solution, &other.solution) {
            (Ok(one), Ok(other)) => one.right.answer != other.right.answer,
            _ => false,
        }
    }
}

/// One question, to be read at any moment.
pub(super) struct Reader<'a> {
    pub solver: &'a Solver<'a>,
    pub lines: &'a [TeacherLine],
    pub ask: usize,
    pub answer: usize,
}

/// What the questions below one question tell about it.
#[derive(Default)]
struct Below {
    has_question: bool,
    /// The steps that they may be about.
    named: Vec<usize>,
    /// Whether the next one could be an exam's question, which would claim the steps above it.
    may_be_exam: bool,
    /// The place and the words of the next one, if it's answered right where it's asked.
    at_once: Option<(usize, String)>,
}

/// A question's reading, with the rival that keeps it from being certain.
struct Decision {
    reading: Reading,
    rivals: Option<[Reading; 2]>,
    may_be_exam: bool,
    /// The steps that it may be about.
    named: Vec<usize>,
}

impl Decision {
    fn certain(reading: Reading) -> Self {
        let may_be_exam = reading.moment == Moment::Here && reading.steps.is_empty();
        Self { may_be_exam, named: reading.named.clone(), reading, rivals: None }
    }
}

impl Solver<'_> {
    /// Answers the questions `asked` of `lines`. It starts with the last, whose style is the plainest to see.
    pub(super) fn read_all(
        &self,
        lines: &[TeacherLine],
        asked: &[AskedLines],
    ) -> Vec<StoryQuestion> {
        let (mut questions, mut below) = (Vec::new(), Below::default());
        for (at, &AskedLines { ask, answer }) in asked.iter().enumerate().rev() {
            let place = lines[ask].after;
            let has_steps = !self.scope_below(lines, ask).own.is_empty();
            let Some(answer) = answer else {
                below.may_be_exam |= !has_steps;
                (below.has_question, below.at_once) = (true, None);
                continue;
            };
            let reader = Reader { solver: self, lines, ask, answer };
            let Decision { reading, rivals, may_be_exam, named } =
                reader.decide(&asked[..at], &below);
            let is_at_once = rivals.is_none()
                && reading.steps.is_empty()
                && (reading.moment == Moment::Here || !has_steps);
            below.at_once = is_at_once.then(|| (place, reader.measures().to_owned()));
            (below.has_question, below.may_be_exam) = (true, may_be_exam);
            below.named.extend(named);
            questions.push(reader.question(reading, rivals));
        }
        questions.reverse();
        questions
    }

    /// Returns the last request that `question` names.
    pub fn request_of(&self, question: &StoryQuestion, lines: &[TeacherLine]) -> Option<OpId> {
        let reader = Reader { solver: self, lines, ask: question.ask, answer: question.answer };
        let named = self.named_steps(reader.measures(), &reader.scope(question.moment));
        self.played.steps[named.into_iter().max()?].op
    }

    fn scope_below(&self, lines: &[TeacherLine], ask: usize) -> Scope {
        Scope::below(lines[ask].after, &lines[ask + 1..], self.played.steps.len())
    }
}

impl Reader<'_> {
    pub(super) fn measures(&self) -> &str {
        Moment::split(&self.lines[self.answer].text).0
    }

    /// Returns the moment that the `Answer:` line states, by its last words or by standing below steps.
    fn stated(&self) -> Option<Moment> {
        let is_below_steps = self.lines[self.answer].after > self.lines[self.ask].after;
        Moment::split(&self.lines[self.answer].text).1.or(is_below_steps.then_some(Moment::Here))
    }

    pub(super) fn scope(&self, moment: Moment) -> Scope {
        let usual = self.solver.scope_below(self.lines, self.ask);
        let (start, steps) = (usual.own.start, self.solver.played.story.steps());
        match moment {
            Moment::Usual => usual,
            Moment::AfterSteps => Scope::of(usual.shared),
            Moment::Here => {
                let mut end = self.lines[self.answer].after.clamp(start, steps.len());
                // A message's line belongs to the request above it.
                while end > start && steps.get(end).is_some_and(|it| it.target().is_some()) {
                    end += 1;
                }
                Scope { has_fixed_end: true, ..Scope::of(start..end) }
            }
            Moment::BeforeNextQuestion => {
                let mut later = self.lines[self.ask + 1..].iter();
                let next = later.find(|it| it.label == LineLabel::Ask && it.after > start);
                Scope::of(start..next.map_or(steps.len(), |it| it.after.min(steps.len())))
            }
        }
    }

    pub(super) fn read(&self, moment: Moment) -> Reading {
        let scope = self.scope(moment);
        let (steps, solution) = self.solver.solve(self.measures(), &scope);
        Reading { moment, steps, solution, named: self.solver.named_steps(self.measures(), &scope) }
    }

    pub(super) fn question(&self, reading: Reading, rivals: Option<[Reading; 2]>) -> StoryQuestion {
        let rewrite = |it: Reading| {
            let result = it.solution.ok()?.right.text;
            Some(Rewrite { moment: it.moment, words: it.moment.added_to(self.measures()), result })
        };
        let rewrites = Vec::from_iter(rivals.into_iter().flatten().filter_map(rewrite));
        let solution = match &rewrites[..] {
            [one, other] => {
                Err(words::two_readings([one, other].map(|it| (it.moment.ending(), &*it.result))))
            }
            _ => reading.solution,
        };
        let Self { ask, answer, .. } = *self;
        StoryQuestion {
            ask,
            answer,
            moment: reading.moment,
            steps: reading.steps,
            solution,
            rewrites,
        }
    }

    fn decide(&self, above: &[AskedLines], below: &Below) -> Decision {
        if let Some(moment) = self.stated() {
            return Decision::certain(self.read(moment));
        }
        let (scope, usual) = (self.scope(Moment::Usual), self.read(Moment::Usual));
        let mut decision = if scope.shared.is_empty() {
            Decision { may_be_exam: true, ..Decision::certain(usual) }
        } else if scope.own.is_empty() && usual.steps.is_empty() {
            self.decide_in_stack(usual, above)
        } else {
            self.decide_above_steps(usual, &scope, below)
        };
        if decision.rivals.is_none() {
            decision.rivals = self.rivals_beyond_say(&decision.reading, &scope, below);
        }
        decision
    }

    /// Decides for a question that stands directly above another, and needs none of the steps below both.
    fn decide_in_stack(&self, usual: Reading, above: &[AskedLines]) -> Decision {
        let here = self.read(Moment::Here);
        let plays_steps = |it: &AskedLines| {
            let Some(answer) = it.answer else { return false };
            let other = Reader { ask: it.ask, answer, ..*self };
            !other.read(other.stated().unwrap_or(Moment::Usual)).steps.is_empty()
        };
        let place = self.lines[self.ask].after;
        let mut stack = above.iter().rev().take_while(|it| self.lines[it.ask].after == place);
        // The usual reading takes its key from the steps below.
        let has_other_key = here.differs_from(&usual);
        let mut decision = Decision { may_be_exam: true, ..Decision::certain(usual) };
        if has_other_key || stack.any(plays_steps) {
            let after = self.read(Moment::AfterSteps);
            if here.differs_from(&after) {
                decision.rivals = Some([here, after]);
            } else if has_other_key {
                decision.reading = here;
            }
        }
        decision
    }

    fn decide_above_steps(&self, usual: Reading, scope: &Scope, below: &Below) -> Decision {
        let here = self.read(Moment::Here);
        let may_be_exam = here.solution.is_ok() && (scope.own.is_empty() || below.may_be_exam);
        let mut decision = Decision { may_be_exam, ..Decision::certain(usual) };
        let usual = &decision.reading;
        if may_be_exam {
            decision.named.extend(&here.named);
        }
        if !here.differs_from(usual) || !below.has_question {
            return decision;
        }
        let own_requests =
            Vec::from_iter(usual.named.iter().filter(|it| scope.shared.contains(it)));
        if own_requests.is_empty() && self.is_first_of_pair(scope, below) {
            return Decision::certain(here);
        }
        let is_lecture = !own_requests.is_empty()
            && !may_be_exam
            && own_requests.iter().all(|it| !below.named.contains(it));
        if !is_lecture {
            decision.rivals = Some([here, Reading { moment: Moment::AfterSteps, ..usual.clone() }]);
        }
        decision
    }

    /// Returns true if the next question asks the same right below this one's steps. The two then mean before and after.
    fn is_first_of_pair(&self, scope: &Scope, below: &Below) -> bool {
        below.at_once.as_ref().is_some_and(|(place, measures)| {
            *place == scope.own.end
                && StoryMeasure::read(measures) == StoryMeasure::read(self.measures())
        })
    }

    /// Returns both readings if the request that `reading` finds above also fits below a `Say:`, where nobody asks about it.
    fn rivals_beyond_say(
        &self,
        reading: &Reading,
        scope: &Scope,
        below: &Below,
    ) -> Option<[Reading; 2]> {
        let is_above = |step: &usize| *step < scope.own.start;
        if !reading.named.iter().any(is_above)
            || self.scope(Moment::BeforeNextQuestion).own.end <= scope.shared.end
        {
            return None;
        }
        let beyond = self.read(Moment::BeforeNextQuestion);
        let is_unclaimed = |step: &usize| *step >= scope.shared.end && !below.named.contains(step);
        if !beyond.named.iter().any(is_unclaimed) || !beyond.differs_from(reading) {
            return None;
        }
        let moment = if reading.steps.is_empty() { Moment::Here } else { Moment::AfterSteps };
        Some([Reading { moment, ..reading.clone() }, beyond])
    }

    /// Returns words for the `Answer:` line that state the moment of its usual reading.
    pub(super) fn usual_in_words(&self) -> String {
        let usual = self.scope(Moment::Usual);
        if !usual.own.is_empty() || !self.read(Moment::Usual).steps.is_empty() {
            return Moment::AfterSteps.added_to(self.measures());
        }
        let key = self.solver.usual_key(&usual).ok();
        let has_other_key = self.read(Moment::Here).solution != self.read(Moment::Usual).solution;
        match key.filter(|_| has_other_key) {
            Some(key) => Moment::Here.added_to(&words::for_key(self.measures(), key)),
            None => Moment::Here.added_to(self.measures()),
        }
    }
}
