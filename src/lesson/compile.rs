//! Compiles a lesson. It continues in the script's scope, so operation ids carry over from step to step.

mod measure;
mod puzzle;

use super::keys::StepKeys;
use super::stop::Stop;
use super::table;
use super::text::Text;
use super::{Act, Lesson, LessonQuestion, Look, NarratedStep, Other, OtherSource, Puzzle, Task};
use super::{Press, Recap};
use crate::checked::saturate;
use crate::dynamo::ids::Endpoint;
use crate::limits::{LESSON_HIGHLIGHTS_MAX, LESSON_MINUTES_MAX};
use crate::scenario::format::{LessonStep, OtherAnswer, PlayUntil};
use crate::scenario::{self, LessonParts, Place, Problem, ProblemKind, Scope, Script};
use measure::{literal, measure};

/// Parses and validates a lesson without playing it.
///
/// # Errors
/// Returns the first problem found, with its location.
pub fn parse(text: &str) -> Result<Lesson, Problem> {
    let (lesson, mut problems) = read(text)?;
    match problems.iter().position(|problem| problem.kind() == ProblemKind::Error) {
        Some(first) => Err(problems.swap_remove(first)),
        None => lesson.ok_or_else(|| {
            let sentence = "the file has no lesson; add \"lesson\": {\"question\": ...}";
            scenario::problem_at(text, &Place::Root, ProblemKind::Error, sentence)
        }),
    }
}

/// Returns the file's lesson, if any, and the problems found while compiling.
pub(super) fn read(text: &str) -> Result<(Option<Lesson>, Vec<Problem>), Problem> {
    let (scenario, lesson, problems) = scenario::read_lesson(text, compile)?;
    let lesson = lesson.flatten().map(|told| {
        let LessonBody { question, needs, steps, puzzle, point, table, recap, has_leader_replay } =
            told;
        Lesson {
            scenario,
            question,
            needs,
            steps,
            puzzle,
            point,
            table,
            recap,
            has_leader_replay,
            is_reseeded: false,
        }
    });
    Ok((lesson, problems))
}

/// A lesson without its scenario.
struct LessonBody {
    question: String,
    needs: Vec<String>,
    steps: Vec<NarratedStep>,
    puzzle: Option<Puzzle>,
    point: Option<Text>,
    table: Option<table::Table>,
    recap: Option<Recap>,
    has_leader_replay: bool,
}

fn compile(scope: &mut Scope<'_>, parts: LessonParts<'_>) -> Option<LessonBody> {
    let place = &Place::Root.field("lesson");
    // Compile the puzzle first: it starts where the script ends and can't see the lesson's steps.
    let puzzle = parts.puzzle.as_ref();
    let puzzle = puzzle.and_then(|given| puzzle::puzzle(scope, given, &place.field("puzzle")));
    // The point follows the puzzle's run, so it can't see the steps either.
    let point = parts.head.as_ref().and_then(|head| head.point.as_deref());
    let point = point.map(|text| Text::brief(text, scope, &place.field("point")));
    let recap = parts.head.as_ref().and_then(|head| head.recap.as_ref());
    let recap = recap.map(|given| Recap::compile(scope, given, &place.field("recap")));
    let all = &place.field("steps");
    let mut steps = Vec::with_capacity(parts.steps.len());
    for (at, step) in parts.steps.iter().enumerate() {
        match step {
            Ok(step) => steps.extend(self::step(scope, step, at, &all.item(at))),
            Err(text) => scope.pass_over_lesson_step(text),
        }
    }
    let head = parts.head?;
    let table = head.table.as_ref().map(|rows| table::compile(rows, scope, &place.field("table")));
    if parts.steps.is_empty() {
        scope.error(
            all,
            "a lesson needs at least one step, such as {\"say\": \"Alice reads her cart.\"}",
        );
    }
    if !(1..=LESSON_MINUTES_MAX).contains(&head.minutes) {
        let sentence = format!("a lesson must take 1 to {LESSON_MINUTES_MAX} minutes");
        scope.error(&place.field("minutes"), sentence);
    }
    Text::brief(&head.question, scope, &place.field("question"));
    Some(LessonBody {
        question: head.question,
        needs: head.needs.unwrap_or_default(),
        has_leader_replay: head.beside_one_leader == Some(true),
        steps,
        puzzle,
        point,
        table,
        recap,
    })
}

/// Compiles one step of a lesson and reports its errors. Returns `None` if its action can't be compiled.
fn step(
    scope: &mut Scope<'_>,
    given: &LessonStep,
    number: usize,
    place: &Place<'_>,
) -> Option<NarratedStep> {
    check_field_combinations(scope, given, place);
    let setup = given.setup.as_deref().map(|steps| written(scope, steps, &place.field("setup")));
    let mut brief = |text: &Option<String>, name| {
        let text = text.as_deref();
        text.map(|text| Text::brief(text, scope, &place.field(name)))
    };
    let (say, asked, you) =
        (brief(&given.say, "say"), brief(&given.ask, "ask"), brief(&given.you, "you"));
    let hint = brief(&given.hint, "hint");
    let note = given.note.as_deref();
    let note = note.map(|note| Text::read(note, scope, &place.field("note")));
    // The `if` steps of wrong answers run before `do`, so compile them first.
    let others = given.others.as_deref().unwrap_or_default();
    let changed = others.iter().enumerate().map(|(at, other)| {
        let place = &place.field("others");
        changed(scope, other, &place.item(at))
    });
    let changed: Vec<Option<Script>> = changed.collect();
    let script = given.script.as_deref().map(|steps| written(scope, steps, &place.field("do")));
    let script = match (script, &given.play) {
        (None, None) => None,
        (script, play) => {
            let script = script.unwrap_or_else(|| scope.script(&[], place));
            Some(scope.played_until(script, play.as_ref(), &place.field("play")))
        }
    };
    let press = if given.press == Some(true) {
        Press::compile(scope, script.as_ref(), &place.field("press"))
    } else {
        None
    };
    let look = look(scope, given.look.as_deref().unwrap_or_default(), &place.field("look"));
    let act = match (asked, you) {
        (Some(text), _) => {
            let script = script.unwrap_or_else(|| scope.script(&[], place));
            let measure = measure(scope, given.measure.as_ref()?, &place.field("measure"))?;
            let wrong = wrong_answers(scope, &measure, others, changed, place);
            let number = saturate::<u16>(number);
            Act::Ask(LessonQuestion { text, script, measure, others: wrong, number })
        }
        (None, Some(text)) => Act::You(task(scope, given, text, hint, place)?),
        (None, None) => script.map_or(Act::Tell, Act::Do),
    };
    let after = given.after.as_deref();
    let after = after.map(|text| Text::brief(text, scope, &place.field("after")));
    let step = NarratedStep {
        say,
        view: given.view,
        chart: given.chart,
        rungs: given.rungs.clone(),
        keys: StepKeys::compile(scope, given, place),
        shows: given.shows.clone(),
        press,
        stop: given.stop.as_ref().map(|stop| Stop::compile(scope, stop, &place.field("stop"))),
        is_twist: given.twist == Some(true),
        see: given.see.clone(),
        look,
        note,
        setup,
        act,
        after,
        fixed_seed: given.fixed_seed.clone(),
    };
    Some(step.reading_its_keys())
}

/// Compiles a question's wrong answers. `changed` has, for each answer, the compiled steps of its `if` field.
fn wrong_answers(
    scope: &mut Scope<'_>,
    measure: &super::LessonMeasure,
    others: &[OtherAnswer],
    changed: Vec<Option<Script>>,
    place: &Place<'_>,
) -> Vec<Other> {
    let mut wrong = Vec::with_capacity(others.len());
    for (at, (other, changed)) in others.iter().zip(changed).enumerate() {
        let place = place.field("others");
        let place = &place.item(at);
        let because = Text::brief(&other.because, scope, &place.field("because"));
        let source = match (changed, &other.answer) {
            (Some(script), _) => Some(OtherSource::Changed(script)),
            (None, Some(given)) => {
                let answer = literal(scope, measure, given, &place.field("answer"));
                answer.map(OtherSource::Given)
            }
            (None, None) => None,
        };
        wrong.extend(source.map(|source| Other { source, because }));
    }
    wrong
}

/// Compiles a step that asks the learner to act.
fn task(
    scope: &mut Scope<'_>,
    given: &LessonStep,
    text: Text,
    hint: Option<Text>,
    place: &Place<'_>,
) -> Option<Task> {
    let until = scope.claims(given.until.as_ref()?, &place.field("until"))?;
    let steps = given.show.as_deref()?;
    require_non_empty(scope, steps, &place.field("show"));
    if let Some(allow) = &given.allow {
        puzzle::count_moves(scope, allow, steps, &place.field("show"));
    }
    let show = scope.aside(|scope| {
        let script = scope.script(steps, &place.field("show"));
        scope.played_until(script, Some(&PlayUntil::IDLE), place)
    });
    Some(Task { text, hint, show, allow: given.allow.clone(), until })
}

/// Compiles a list of steps that must not be empty.
pub(super) fn written(
    scope: &mut Scope<'_>,
    steps: &[crate::scenario::format::ScenarioStep],
    place: &Place<'_>,
) -> Script {
    require_non_empty(scope, steps, place);
    scope.script(steps, place)
}

/// Reports an error if the list is empty.
pub(super) fn require_non_empty<T>(scope: &mut Scope<'_>, list: &[T], place: &Place<'_>) {
    if list.is_empty() {
        scope.error(place, "the list is empty; add a step or remove the list");
    }
}

/// Reports missing or conflicting fields, such as `ask` without `measure`.
fn check_field_combinations(scope: &mut Scope<'_>, given: &LessonStep, place: &Place<'_>) {
    let LessonStep { say, ask, you, script, measure, others, until, hint, show, .. } = given;
    if say.is_none() && ask.is_none() && you.is_none() {
        scope.error(place, "a lesson step needs \"say\", \"ask\" or \"you\"");
    }
    if ask.is_some() && you.is_some() {
        scope.error(
            &place.field("you"),
            "a step can't have both \"ask\" and \"you\"; split it in two",
        );
    }
    let (is_asked, is_acted) = (ask.is_some(), you.is_some());
    let parts = [
        ("measure", measure.is_some(), "ask", is_asked, true),
        ("others", others.is_some(), "ask", is_asked, true),
        ("until", until.is_some(), "you", is_acted, true),
        ("show", show.is_some(), "you", is_acted, true),
        ("allow", given.allow.is_some(), "you", is_acted, false),
        ("hint", hint.is_some(), "you", is_acted, false),
    ];
    for (name, is_given, head, has_head, is_needed) in parts {
        if is_given && !has_head {
            let sentence =
                format!("\"{name}\" only works with \"{head}\"; add \"{head}\" or remove this");
            scope.error(&place.field(name), sentence);
        } else if !is_given && has_head && is_needed {
            let sentence = format!("\"{head}\" also needs \"{name}\": {}", needed_for(name));
            scope.error(&place.field(head), sentence);
        }
    }
    if others.as_ref().is_some_and(Vec::is_empty) {
        let sentence = "a question needs a wrong answer, such as {\"answer\": \"unavailable\", \
                        \"because\": \"One node is down.\"}";
        scope.error(&place.field("others"), sentence);
    }
    if is_acted && (script.is_some() || given.play.is_some()) {
        let sentence = "the learner acts in this step; move scripted actions to a separate step";
        let name = if script.is_some() { "do" } else { "play" };
        scope.error(&place.field(name), sentence);
    }
    if given.after.is_some() && script.is_none() && !is_asked && !is_acted && given.play.is_none() {
        scope.error(
            &place.field("after"),
            "nothing happens in this step; move this text to \"say\"",
        );
    }
}

/// Describes a missing field for an error message.
fn needed_for(name: &str) -> &'static str {
    match name {
        "measure" => "what the learner predicts, such as {\"op\": \"g1\", \"of\": \"values\"}",
        "others" => "the wrong answers, each with a \"because\"",
        "until" => {
            "the conditions that complete the task, such as [{\"live_versions\": {\"is\": 1}}]"
        }
        _ => "the steps that \"show me\" plays",
    }
}

/// Compiles a wrong answer's `if` steps.
fn changed(scope: &mut Scope<'_>, given: &OtherAnswer, place: &Place<'_>) -> Option<Script> {
    match (&given.changed, &given.answer) {
        (Some(steps), None) => {
            require_non_empty(scope, steps, &place.field("if"));
            Some(scope.aside(|scope| scope.script(steps, &place.field("if"))))
        }
        (None, Some(_)) => None,
        _ => {
            scope.error(
                place,
                "use exactly one of \"if\" (steps that change the run) and \"answer\"",
            );
            None
        }
    }
}

fn look(scope: &mut Scope<'_>, given: &[String], place: &Place<'_>) -> Vec<Look> {
    if given.len() > LESSON_HIGHLIGHTS_MAX {
        let sentence =
            format!("too many highlights: {}; the limit is {LESSON_HIGHLIGHTS_MAX}", given.len());
        scope.error(place, sentence);
    }
    let mut lit = Vec::with_capacity(given.len());
    for (at, name) in given.iter().enumerate() {
        lit.push(match name.as_str() {
            "key" => Look::Key,
            "quorum" => Look::Quorum,
            "request" => Look::Request,
            "versions" => Look::Versions,
            "replicas" => Look::Replicas,
            "diagram" => Look::Diagram,
            name => match (scope.find_endpoint(name), scope.find_op(name)) {
                (Some(Endpoint::Node(node)), _) => Look::Node(node),
                (Some(Endpoint::Client(client)), _) => Look::Client(client),
                (None, Some(op)) => Look::Messages(op),
                (None, None) => {
                    let sentence = format!(
                        "can't highlight \"{name}\"; name a node, a client or an operation, or \
                         use key, quorum, request, versions, replicas or diagram"
                    );
                    scope.error(&place.item(at), sentence);
                    continue;
                }
            },
        });
    }
    lit
}
