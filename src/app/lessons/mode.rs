//! What an open lesson changes on the page. In any other mode, each method gives the workbench's answer or does nothing.

use super::state::open::Answered;
use super::state::phase::Phase;
use super::state::puzzle_test::{PuzzleTest, TestPhase};
use crate::app::Offer;
use crate::app::lessons::state::Hold;
use crate::app::lessons::state::open::Detour;
use crate::app::lessons::state::open::OpenLesson;
use crate::app::lessons::state::open::{Part, ScriptState};
use crate::app::mode::Mode;
use crate::app::state::editor::Editor;
use crate::checked::narrow;
use crate::depiction::Guarantee;
use crate::depiction::HistoryFocus;
use crate::depiction::Pad;
use crate::depiction::RungChoice;
use crate::depiction::conditions::seat_number;
use crate::depiction::{Purpose, StageView, Withheld};
use crate::dynamo::ids::NodeId;
use crate::dynamo::ids::{Endpoint, OpId};
use crate::dynamo::value::Value;
use crate::homework::answer::AnswerDraft;
use crate::homework::answer_key::SavedBoard;
use crate::homework::practice::Exercise;
use crate::lesson::Act;
use crate::lesson::LessonRun;
use crate::lesson::NarratedStep;
use crate::projection::Selection;
use crate::scenario::format::ShowWord;
use crate::sim::command::{ClientOp, Command, Invocation};
use crate::sim::history::History;
use crate::sim::world::{Health, World};
use crate::time::SimTime;
use std::ops::RangeFrom;
use std::rc::Rc;

/// Extra items that make a cart differ from earlier ones. They're short words that no built-in puzzle uses.
const SPARE_ITEMS: [&str; 8] = ["rice", "figs", "ham", "oil", "nuts", "salt", "peas", "corn"];

impl Mode {
    /// Returns true while a homework question waits for the student's first answer, which is the one that is marked. During
    /// that time, an action in the run could change or reveal the right answer.
    pub(in crate::app) fn awaits_first_answer(&self) -> bool {
        self.lesson().is_some_and(|open| {
            let is_asking =
                matches!(open.part(), Part::Step(NarratedStep { act: Act::Ask(_), .. }));
            open.is_unattempted && is_asking && matches!(open.script_state, ScriptState::Ready)
        })
    }

    /// Returns false if undo would remove part of a puzzle's setup, or of a practice question.
    pub(in crate::app) fn may_undo(&self, history: &History) -> bool {
        let open = self.lesson();
        open.is_none_or(|open| open.phase.board().is_none() && open.exercise.is_none())
            && !self.awaits_first_answer()
            || open.is_some_and(|open| open.moves_made(history) > 0 && open.test().is_none())
    }

    pub(in crate::app) fn purpose(&self) -> Purpose {
        match self.lesson().filter(|open| open.exercise.is_none()) {
            Some(_) => Purpose::Lesson,
            None => Purpose::Workbench,
        }
    }

    /// Returns the table that the open lesson ends with, if it's at its end.
    pub(in crate::app) fn table(&self) -> Option<Rc<[Vec<String>]>> {
        let open = self.lesson().filter(|open| open.phase.review().is_none())?;
        if matches!(open.part(), Part::End) { open.lesson.table.clone() } else { None }
    }

    /// Notes that the learner made a move.
    pub(in crate::app) fn note_move(&mut self) {
        if let Some(open) = self.lesson_mut() {
            open.prompts.is_hint_fresh = false;
            open.prompts.is_nudged = false;
            // A move that replaces the last one has the same place in the run.
            open.judged = None;
            if let Some(board) = open.phase.board_mut() {
                (board.foreseen, board.tested) = (None, None);
            }
        }
        if let Some(open) = self.lesson_mut()
            && matches!(open.part(), Part::Step(step) if !matches!(step.act, Act::You(_)))
        {
            open.hold = Hold::default();
            open.detour.get_or_insert(Detour { began_in: open.at, changes_result: false });
        }
    }

    pub(in crate::app) fn hides_repairs(&self) -> bool {
        self.lesson().is_some_and(OpenLesson::hides_repairs)
    }

    pub(in crate::app) fn history_focus(&self) -> Option<HistoryFocus> {
        let OpenLesson { lesson, at, .. } = self.lesson()?;
        let rungs = |part| lesson.rungs(part).iter().map(|it| Guarantee::ALL[*it as usize]);
        let is_fresh = |rung: &Guarantee| !(0..*at).flat_map(rungs).any(|it| it == *rung);
        let asked = lesson.asked_model(*at).map(Guarantee::Model);
        Some(HistoryFocus {
            choice: asked.map(|guarantee| RungChoice { guarantee, proof: 0 }),
            typed: lesson.typed_history(*at),
            rungs: rungs(*at).collect(),
            fresh: rungs(*at).filter(is_fresh).collect(),
            has_caption: lesson.shows(ShowWord::Sentences, *at, true),
            is_editable: false,
        })
    }

    /// Selects the puzzle's key again, if the lesson's steps have since selected another key.
    pub(in crate::app) fn recall_puzzle_key(&self, selection: &mut Selection) {
        let Some(lesson) = self.lesson().map(|open| &open.lesson) else {
            return;
        };
        let commands = lesson.puzzle().map(|it| it.solution.commands()).unwrap_or_default();
        let keys = Vec::from_iter(commands.iter().filter_map(Command::request).map(|it| &it.key));
        // Finding a new key can be the puzzle.
        let known = keys.first().filter(|key| lesson.has_key(key));
        if let Some(key) = known.filter(|_| !keys.contains(&&selection.key)) {
            selection.key = Rc::clone(key);
        }
    }

    pub(in crate::app) fn receipt_link(&self) -> Option<String> {
        self.lesson()?.as_receipt().link()
    }

    /// Fills in the learner's earlier answer to the open part of the lesson. If that part is a puzzle that they solved,
    /// returns the replayed run of their solution, and otherwise `None`.
    pub(in crate::app) fn resume_part(&mut self, world: &World) -> Option<LessonRun> {
        let open = self.lesson_mut().filter(|open| open.keeps_answers())?;
        if let Some(Answered { said: Some(said), .. }) = open.answers.get(&open.at)
            && let Phase::Question(quiz) = &mut open.phase
        {
            quiz.draft = AnswerDraft::of(said, &quiz.prediction, world).unwrap_or_default();
        }
        let Part::Puzzle(puzzle) = open.part() else { return None };
        let solution = open.solution.as_ref()?;
        let played = SavedBoard::of(&open.lesson, puzzle).replay(solution)?;
        Some(LessonRun {
            history: played.history,
            at: played.ended_at,
            operations: open.operations.clone(),
        })
    }

    /// Takes the answers out of the open lesson. They stay in the browser's storage.
    pub(in crate::app) fn start_afresh(&mut self) {
        if let Some(open) = self.lesson_mut()
            && open.keeps_answers()
        {
            open.answers.clear();
            open.solution = None;
        }
    }

    /// Returns the controls and terms that the current lesson part may show. Outside a lesson, that's all of them.
    pub(in crate::app) fn offer(&self) -> Offer {
        let open = self.lesson();
        open.map_or_else(Offer::default, |open| match open.exercise {
            Some(exercise) => Offer { counts: exercise.counts(open.is_over()), ..open.offer },
            None => open.offer,
        })
    }

    /// Returns true if the lesson shows how the same run would go with a single leader.
    pub(in crate::app) fn shows_leader_replay(&self) -> bool {
        let open = self.lesson();
        open.is_some_and(|open| open.lesson.shows_leader_replay(open.at))
    }

    /// Returns true if the views must hide their verdicts, such as "stale". A verdict could give away the answer to this
    /// lesson step's question, or the next step's.
    pub(in crate::app) fn hides_verdict(&self, world: &World) -> bool {
        self.lesson().is_some_and(|open| {
            let asks = matches!(open.part(), Part::Step(NarratedStep { act: Act::Ask(_), .. }));
            // Keys and traffic are worth watching while they move, and the learner has answered by then.
            let has_shop = world.shop().is_some();
            let shows_moves = (has_shop || open.lesson.view(open.at) == StageView::Keys)
                && !matches!(open.script_state, ScriptState::Ready);
            asks && !open.is_over() && !shows_moves || open.lesson.asks_order(open.at + 1)
        })
    }

    /// Returns true if the learner may act while messages are in flight.
    pub(in crate::app) fn is_learners_turn(&self, history: &History) -> bool {
        let Some(open) = self.lesson() else { return false };
        match (&open.script_state, open.part()) {
            _ if open.phase.review().is_some() => false,
            (ScriptState::Ready, Part::Puzzle(puzzle)) => {
                open.moves_made(history) < usize::from(puzzle.moves)
            }
            (ScriptState::Ready, Part::Step(step)) => matches!(step.act, Act::You(_)),
            _ => false,
        }
    }

    fn pad(&self) -> Option<&Pad> {
        self.lesson()?.pad.as_deref()
    }

    /// Gives each client a coordinator that it can reach. Does nothing unless the lesson's buttons let the learner choose
    /// coordinators.
    pub(in crate::app) fn prepare_coordinators(
        &self,
        editor: &mut Editor,
        world: &World,
        view: StageView,
    ) {
        if !self.pad().is_some_and(|pad| pad.has_via) {
            return;
        }
        for client in world.clients() {
            let running = world.hosts().iter().filter(|host| host.health == Health::Up);
            let is_near = |node: &NodeId| {
                !world.faults().blocks(Endpoint::Client(client.id), Endpoint::Node(*node))
            };
            // Siblings through one node have clocks with gaps, which no lesson teaches.
            let has_clocks = view == StageView::Versions && !world.cluster().policy.has_leaders();
            let skipped = if has_clocks { usize::from(client.id.0) } else { 0 };
            let node = running.map(|host| host.node.id()).filter(is_near).take(skipped + 1).last();
            editor.choose_coordinator(client.id.0, node.map(|it| it.0), world);
        }
    }

    /// Changes the cart that the client is about to put, if an equal cart was written before. Two equal carts would look
    /// like one version. The learner can't change the cart, because the lesson's buttons include no field for items.
    pub(in crate::app) fn vary_cart(&self, client: u16, editor: &mut Editor, history: &History) {
        let Some(open) = self.lesson().filter(|open| open.pad.is_some()) else { return };
        let solution = open.script().map(|it| it.commands()).unwrap_or_default();
        let written: Vec<&Value> = history
            .done()
            .iter()
            .filter_map(|logged| match &*logged.command {
                Command::Invoke(Invocation {
                    operation: ClientOp::Put { value, condition: None, .. },
                    ..
                }) => Some(value),
                Command::Seed(seed) => Some(&seed.value),
                _ => None,
            })
            .collect();
        let Some(draft) = editor.draft_mut(client) else { return };
        let is_repeated = written.contains(&&Value::cart(draft.items.iter().map(AsRef::as_ref)));
        let is_unused =
            |spare: &&str| written.iter().flat_map(|it| it.items()).all(|item| **item != **spare);
        if !is_repeated || seat_number(&draft.key).is_some() {
            return;
        }
        let mut own =
            solution.iter().filter_map(Command::request).filter(|it| it.client.0 == client);
        // The solution's cart mustn't drop an item that the client has read since.
        let planned = own.find_map(|request| match &request.operation {
            ClientOp::Put { value: value @ Value::Cart(items), condition: None, .. }
                if !written.contains(&value) && draft.items.iter().all(|it| items.contains(it)) =>
            {
                Some(items)
            }
            _ => None,
        });
        if let Some(items) = planned {
            draft.items = items.to_vec();
        } else if let Some(spare) = SPARE_ITEMS.into_iter().find(is_unused) {
            draft.items.truncate(2);
            draft.items.push(spare.into());
        }
    }

    /// Returns true if the page still shows the moment at which a lesson's script ended.
    pub(in crate::app) fn is_at_step_end(&self, history: &History, time: SimTime) -> bool {
        let open = self.lesson();
        open.and_then(|open| open.described(history)).is_some_and(|run| run.at == time)
    }

    pub(in crate::app) fn shown_exercise(&self) -> Option<(&OpenLesson, Exercise)> {
        let open = self.lesson()?;
        Some((open, open.exercise?))
    }

    /// Returns what the stage must hide while a practice question is open.
    pub(in crate::app) fn withheld(&self) -> Option<Withheld> {
        self.shown_exercise().filter(|(open, _)| !open.is_over()).map(|(_, it)| it.withheld)
    }

    pub(in crate::app) fn practices_order(&self) -> bool {
        self.shown_exercise().is_some_and(|(_, it)| it.withheld == Withheld::Order)
    }

    /// Prefills each client's cart with its first put from the puzzle's solution, so that a put by the learner changes
    /// something. Also turns off any conditional puts that earlier steps turned on.
    pub(in crate::app) fn prepare_drafts(&self, editor: &mut Editor) {
        let Some(Part::Puzzle(puzzle)) = self.lesson().map(|open| open.part()) else {
            return;
        };
        for command in puzzle.solution.commands().iter().rev() {
            if let Command::Invoke(request) = command
                && let Some(draft) = editor.draft_mut(request.client.0)
            {
                draft.is_conditional = false;
                if let ClientOp::Put { value: Value::Cart(items), condition: None, .. } =
                    &request.operation
                {
                    draft.items = items.to_vec();
                }
            }
        }
    }

    /// Starts a teacher's puzzle on the keys of its solution: each client on the first that it uses there. A built-in
    /// puzzle's steps lead to its key.
    pub(in crate::app) fn prepare_keys(
        &self,
        editor: &mut Editor,
        world: &World,
        selection: &mut Selection,
    ) {
        let Some(open) = self.lesson().filter(|open| open.name.is_empty()) else { return };
        let Part::Puzzle(puzzle) = open.part() else { return };
        let commands = puzzle.solution.commands();
        let requests = Vec::from_iter(commands.iter().filter_map(Command::request));
        let Some(first) = requests.first() else { return };
        // Among the stored keys of a Merkle tree, finding the right one is the puzzle.
        if selection.view == StageView::Repair && world.names().keys().nth(1).is_some() {
            return;
        }
        for client in world.clients() {
            let own = requests.iter().find(|it| it.client == client.id).unwrap_or(first);
            editor.set_key(client.id.0, Rc::clone(&own.key), selection);
        }
        selection.key = Rc::clone(&first.key);
        editor.fill_in_names(world);
    }

    pub(in crate::app) fn is_in_puzzle(&self) -> bool {
        self.lesson().is_some_and(|open| open.phase.board().is_some())
    }

    /// Returns the IDs of the requests that the learner made in a puzzle. A new get waits for these to finish. Returns
    /// `None` if the solution has a timed move or the puzzle is a teacher's, since the puzzle may then need overlapping
    /// requests.
    pub(in crate::app) fn awaited_by_get(&self, history: &History) -> Option<RangeFrom<OpId>> {
        let open = self.lesson().filter(|open| open.is_being_solved() && !open.name.is_empty())?;
        let Part::Puzzle(puzzle) = open.part() else { return None };
        let given = history.done().iter().take(open.phase.board()?.before);
        let first = OpId(narrow(given.filter(|it| it.command.takes_op()).count()));
        (!puzzle.solution.has_timed_move()).then_some(first..)
    }

    /// Returns true if each puzzle move is delayed until the cluster has recovered from an outage. Returns false if that
    /// delay could matter: the solution has a timed move, the lesson is about suspicions or hints, or a teacher wrote the
    /// puzzle.
    pub(in crate::app) fn waits_for_recovery(&self) -> bool {
        let Some(open) = self.lesson().filter(|open| open.is_being_solved()) else { return false };
        let Part::Puzzle(puzzle) = open.part() else { return false };
        !open.name.is_empty()
            && !puzzle.solution.has_timed_move()
            && !open.shows(ShowWord::Suspicion)
            && !open.shows(ShowWord::Handoff)
    }

    pub(in crate::app) fn puzzle_test(&self) -> Option<&PuzzleTest> {
        self.lesson()?.test()
    }

    pub(in crate::app) fn is_between_cases(&self) -> bool {
        self.puzzle_test().is_some_and(|test| matches!(test.phase, TestPhase::Rests { .. }))
    }

    /// Returns the time of the next event in the running script.
    pub(in crate::app) fn next_performed(
        &self,
        history: &History,
        time: SimTime,
    ) -> Option<SimTime> {
        let open = self.lesson()?;
        match &open.script_state {
            ScriptState::Plays(performance, _) => {
                performance.next_at(history).into_iter().chain(open.hold.next_after(time)).min()
            }
            _ => None,
        }
    }
}
