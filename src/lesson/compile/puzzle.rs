//! Compiles a puzzle. Each attempt gets a separate scope.

use super::require_non_empty;
use crate::lesson::puzzle::Mistake;
use crate::lesson::text::Text;
use crate::lesson::{Puzzle, Rule};
use crate::scenario::format::{self, Action, Expect, MoveWord, PlayUntil, ScenarioStep};
use crate::scenario::{Place, Scope, Script};

/// Compiles a puzzle and reports its errors. Returns `None` if it can't be compiled.
pub(super) fn puzzle(
    scope: &mut Scope<'_>,
    given: &format::Puzzle,
    place: &Place<'_>,
) -> Option<Puzzle> {
    let goal = Text::brief(&given.goal, scope, &place.field("goal"));
    let after = given.after.as_deref().map(|text| Text::brief(text, scope, &place.field("after")));
    let hints = given.hints.iter().flatten().enumerate();
    let hints = hints.map(|(at, hint)| Text::brief(hint, scope, &place.field("hints").item(at)));
    let hints = hints.collect();
    let not_yet = not_yet(scope, given, &place.field("not_yet"));
    if given.moves == 0 {
        scope.error(&place.field("moves"), "a puzzle needs at least one move; write 1 or more");
    }
    for (name, lists) in [("against", &given.against), ("near_misses", &given.near_misses)] {
        if let Some(lists) = lists {
            require_non_empty(scope, lists, &place.field(name));
        }
    }
    if let Some(board) = &given.board {
        require_non_empty(scope, board, &place.field("board"));
    }
    let to_rest = |scope: &mut Scope<'_>, steps: &[ScenarioStep], place: &Place<'_>| {
        let script = scope.script(steps, place);
        scope.played_until(script, Some(&PlayUntil::IDLE), place)
    };
    // Names defined on the board are visible to every attempt.
    scope.aside(|scope| {
        let board =
            to_rest(scope, given.board.as_deref().unwrap_or_default(), &place.field("board"));
        let expects = (given.expect.as_slice(), &place.field("expect"));
        let expect = match &given.against {
            None => scope.claims(expects.0, expects.1),
            Some(lists) => scope.claims_against((lists, &place.field("against")), expects),
        };
        let solution = &place.field("solution");
        require_non_empty(scope, &given.solution, solution);
        are_allowed(scope, given, &given.solution, solution);
        let solved = scope.aside(|scope| to_rest(scope, &given.solution, solution));
        let near_misses = given.near_misses.iter().flatten().enumerate();
        let near_misses: Vec<Script> = near_misses
            .map(|(at, steps)| {
                let place = place.field("near_misses");
                let place = &place.item(at);
                require_non_empty(scope, steps, place);
                are_allowed(scope, given, steps, place);
                scope.aside(|scope| to_rest(scope, steps, place))
            })
            .collect();
        let expect = expect?;
        Some(Puzzle {
            chart: given.chart,
            shows: given.shows.clone().unwrap_or_default(),
            mistakes: mistakes(scope, given, &place.field("mistakes")),
            rungs: given.rungs.clone(),
            rules: rules(scope, given, &place.field("rules")),
            tests: tests(scope, given, expect.trial_scripts(0).len(), &place.field("tests")),
            goal,
            after,
            view: given.view,
            moves: given.moves,
            allow: given.allow.clone(),
            hints,
            fixed_seed: given.fixed_seed.clone(),
            board,
            expect,
            names: names(given),
            not_yet,
            solution: solved,
            near_misses,
        })
    })
}

fn mistakes(scope: &mut Scope<'_>, given: &format::Puzzle, place: &Place<'_>) -> Vec<Mistake> {
    let mistake = |(at, given): (usize, &format::Mistake)| {
        let place = &place.item(at);
        let say = Text::brief(&given.say, scope, &place.field("say"));
        Some(Mistake { signs: scope.claims(&given.signs, &place.field("if"))?, say })
    };
    given.mistakes.iter().flatten().enumerate().filter_map(mistake).collect()
}

fn rules(scope: &mut Scope<'_>, given: &format::Puzzle, place: &Place<'_>) -> Vec<Rule> {
    let Some(names) = &given.rules else { return Vec::new() };
    if names.is_empty() {
        scope.error(place, "the list is empty; name a setting, such as \"w\", or remove the list");
    } else if !given.allow.contains(&MoveWord::Set) {
        scope.error(place, "the learner can't change these; add \"set\" to \"allow\"");
    }
    let rule = |(at, name): (usize, &String)| {
        let found = Rule::all().find(|rule| rule.name().eq_ignore_ascii_case(name));
        if found.is_none() {
            let known = Vec::from_iter(Rule::all().map(Rule::name));
            scope.error(&place.item(at), crate::scenario::unknown("rule", name, &known));
        }
        found
    };
    names.iter().enumerate().filter_map(rule).collect()
}

/// Compiles the titles of a puzzle's `count` tests.
fn tests(
    scope: &mut Scope<'_>,
    given: &format::Puzzle,
    count: usize,
    place: &Place<'_>,
) -> Vec<Text> {
    let Some(titles) = &given.tests else { return Vec::new() };
    if titles.len() != count {
        let sentence = format!(
            "expected one title per trial or entry in \"against\" ({count}), found {}",
            titles.len()
        );
        scope.error(place, sentence);
    }
    titles
        .iter()
        .enumerate()
        .map(|(at, title)| Text::brief(title, scope, &place.item(at)))
        .collect()
}

/// Compiles `not_yet`, the feedback for an unsolved puzzle. It needs one sentence per entry in `against`, or per entry in
/// `expect` if there's no `against`.
fn not_yet(scope: &mut Scope<'_>, given: &format::Puzzle, place: &Place<'_>) -> Vec<Text> {
    let Some(sentences) = &given.not_yet else { return Vec::new() };
    let (list, findings) = match &given.against {
        None => ("expect", given.expect.len()),
        Some(lists) => ("against", lists.len()),
    };
    if sentences.len() != findings {
        let sentence = format!(
            "expected one sentence per entry in \"{list}\" ({findings}), found {}",
            sentences.len()
        );
        scope.error(place, sentence);
    }
    let sentences = sentences.iter().enumerate();
    sentences.map(|(at, sentence)| Text::brief(sentence, scope, &place.item(at))).collect()
}

/// Returns the number of allowed moves in `steps`, and reports the others.
pub(super) fn count_moves(
    scope: &mut Scope<'_>,
    allow: &[MoveWord],
    steps: &[ScenarioStep],
    place: &Place<'_>,
) -> usize {
    let allowed: Vec<&str> = allow.iter().map(Into::into).collect();
    let mut moves = 0;
    for (at, step) in steps.iter().enumerate() {
        let name: &str = (&step.action).into();
        match &step.action {
            Action::Advance(_) | Action::RunUntil(_) => continue,
            _ if allowed.contains(&name) => moves += 1,
            _ if <MoveWord as strum::VariantNames>::VARIANTS.contains(&name) => {
                let sentence =
                    format!("this move isn't in \"allow\", which lists {}", allowed.join(", "));
                scope.error(&place.item(at).field(name), sentence);
            }
            _ => scope.error(
                &place.item(at).field(name),
                "learners can't take this step; use a move from \"allow\"",
            ),
        }
    }
    moves
}

/// Reports moves that aren't allowed or exceed the limit.
fn are_allowed(
    scope: &mut Scope<'_>,
    given: &format::Puzzle,
    steps: &[ScenarioStep],
    place: &Place<'_>,
) {
    let moves = count_moves(scope, &given.allow, steps, place);
    if moves > usize::from(given.moves) {
        let sentence =
            format!("this takes {moves} moves, but \"moves\" allows only {}", given.moves);
        scope.error(place, sentence);
    }
}

/// Returns a short label for each entry in the puzzle's `against`, or else in its `expect`.
fn names(given: &format::Puzzle) -> Vec<String> {
    match &given.against {
        None => given.expect.iter().map(name_of).collect(),
        Some(lists) => lists.iter().map(|steps| tried(steps)).collect(),
    }
}

fn name_of(form: &Expect) -> String {
    let fields = format::field_names(form);
    let head = Expect::FORMS.iter().find(|form| fields.iter().any(|field| field == form.head));
    let name = head.map(|form| form.head.replace('_', " ")).unwrap_or_default();
    // "once", "always" and "not" aren't descriptive enough, so append the inner label.
    let within = [&form.once, &form.always, &form.not].into_iter().flatten().next();
    within.map_or(name.clone(), |within| format!("{name} {}", name_of(within)))
}

/// Summarizes steps, as in "after crash A, B".
fn tried(steps: &[ScenarioStep]) -> String {
    let steps = steps.iter().filter(|step| !matches!(step.action, Action::RunUntil(_)));
    let steps = steps.map(|step| {
        let name: &str = (&step.action).into();
        let name = name.replace('_', " ");
        match &step.action {
            Action::Crash(nodes)
            | Action::Kill(nodes)
            | Action::Restart(nodes)
            | Action::Leave(nodes) => {
                format!("{name} {}", nodes.join(", "))
            }
            _ => name,
        }
    });
    format!("after {}", steps.collect::<Vec<String>>().join(", "))
}
