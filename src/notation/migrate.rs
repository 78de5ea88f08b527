//! Rewords a story of an earlier edition, so that today's reader gives it the meaning that it had.
//!
//! Every change to what a line means adds its step here. Nothing else knows how an earlier edition was read.

use super::draft::Draft;
use super::known::Role;
use super::print::unmoved;
use super::tokens::{
    Label, Token, has_words, labeled_line, retyped, split_comment, with_quoted, without_markers,
};
use super::{Reading, Remarks, line_of, preamble_of, read, spoken, statements, with_words};
use crate::limits::{LINK_SETTINGS_MAX, RUN_BYTES_MAX};
use crate::question::Solver;
use crate::scenario::{self, Edition, Scenario, TeacherLine};
use crate::sim::story::{PlayedRun, Story};

/// Returns `text`, which was stored in `edition`, in the current edition. Lines that mean the same in both stay as they are.
pub(crate) fn migrated(text: &str, edition: Edition) -> String {
    match edition {
        Edition::First => with_stated_moments(with_same_run(text)),
        Edition::Second => text.to_owned(),
    }
}

/// Works like [`migrated`] for the text that a saved run keeps beside its `scenario` and its `story`.
///
/// In the first edition, the run lacked the text's first bad line and those below it, and could have pressed steps instead. If
/// those lines can be read now, they would seem to be removed rows. So what the run lacks is kept in comments.
pub(super) fn migrated_beside(
    stored: &str,
    edition: Edition,
    scenario: &Scenario,
    story: &Story,
) -> String {
    let text = migrated(stored, edition);
    if edition != Edition::First {
        return text;
    }
    let reading = read(&text);
    let rows = [story, &reading.story]
        .map(|story| Vec::from_iter(story.steps().iter().map(|it| line_of(it, true))));
    let [played, typed] = rows.each_ref().map(|it| Vec::from_iter(it.iter().map(String::as_str)));
    let places = unmoved(&played, &typed);
    let steps = places.iter().rposition(Option::is_some).map_or(0, |it| it + 1);
    let lacking = lacking_lines(&reading, &places, scenario);
    let (mut lines, mut rest) = (Vec::new(), text.split('\n'));
    let end = first_unplayed(&text, &reading, scenario, steps).unwrap_or(usize::MAX);
    for (number, line) in (1..end).zip(&mut rest) {
        // A later line may refer to this one, so it stays until the text follows the run.
        lines.extend(lacking.contains(&number).then(|| as_comment(line)));
        lines.push(line.to_owned());
    }
    let stored = stored.replace("\r\n", "\n");
    let stored = Vec::from_iter(stored.split(['\n', '\r']));
    let later = &stored[stored.len().saturating_sub(rest.count())..];
    lines.extend(later.iter().map(|it| as_comment(it)));
    lines.join("\n")
}

fn as_comment(line: &str) -> String {
    if has_words(line) { format!("# {line}") } else { line.to_owned() }
}

/// Returns the numbers of the lines with a step that has no place in the run, or with a teacher's line below such a step that
/// `scenario` lacks.
fn lacking_lines(reading: &Reading, places: &[Option<usize>], scenario: &Scenario) -> Vec<usize> {
    let steps = reading.lines.iter().zip(places).filter(|it| it.1.is_none());
    let mut numbers = Vec::from_iter(steps.map(|it| *it.0));
    let first = numbers.first().copied().unwrap_or(usize::MAX);
    for (number, line) in reading.teacher_lines.iter().filter(|it| it.0 > first) {
        if !scenario.lines().iter().any(|it| it.label == line.label && it.text == line.text) {
            numbers.push(*number);
        }
    }
    numbers
}

/// Returns the line of `text` from which on the run has nothing. `reading` is the text's, and the last of its steps that the
/// run has is among the first `steps`.
fn first_unplayed(
    text: &str,
    reading: &Reading,
    scenario: &Scenario,
    steps: usize,
) -> Option<usize> {
    let has_same_cluster = |read: &Reading| {
        let [own, stored] = [&read.scenario, scenario].map(Scenario::setup);
        (&own.names.nodes, &own.preference, &own.network, own.policy.topology)
            == (&stored.names.nodes, &stored.preference, &stored.network, stored.policy.topology)
    };
    let next_step = reading.lines.get(steps).copied();
    if has_same_cluster(reading) {
        return next_step;
    }
    let setup_end = next_step.map_or(usize::MAX, |it| it - 1).min(LINK_SETTINGS_MAX);
    let lines = Vec::from_iter(text.split('\n').take(setup_end));
    let last_played = steps.checked_sub(1).map_or(0, |it| reading.lines[it]);
    let fits = |count: &usize| has_same_cluster(&read(&lines[..*count].join("\n")));
    (last_played..lines.len()).rev().find(fits).map(|it| it + 1).or(next_step)
}

/// Rewords a text of the first edition so that it gives the same run. Its questions get today's readings.
pub(crate) fn with_same_run(text: &str) -> String {
    let text = text.replace("\r\n", "\n");
    let lines = text.split(['\n', '\r']).map(|it| with_quoted_words(&without_vary(it)));
    let lines = Vec::from_iter(lines.map(|it| reworded(&it, &with_earlier_words)));
    // A line whose client was in doubt may also have such a key.
    with_fixed_quorums(with_meant_names(with_meant_names(lines))).join("\n")
}

/// Returns `line` with `edit` applied to each of its statements. Its list marker and its comment stay.
fn reworded(line: &str, edit: &dyn Fn(&[Token]) -> Vec<Token>) -> String {
    let all = statements(line, &mut Remarks::default());
    if all.iter().all(|it| edit(&it.tokens) == it.tokens) {
        return line.to_owned();
    }
    let (own, comment) = split_comment(line);
    let marker = &own[..own.len() - without_markers(own).len()];
    let words = Vec::from_iter(all.iter().map(|it| retyped(&edit(&it.tokens))));
    format!("{marker}{}{comment}", words.join("; "))
}

/// In the first edition, "only to A" and "only from A" meant "only via A". In "nodes are A", "are" was a name.
fn with_earlier_words(tokens: &[Token]) -> Vec<Token> {
    let mut all = tokens.to_vec();
    for (at, pair) in tokens.windows(2).enumerate() {
        if pair[0].is("only") && pair[1].is("to/from") {
            all[at + 1] = Token::word("via");
        } else if pair[0].is("nodes/servers/clients") && pair[1].is("are") {
            all = with_quoted(&all, &pair[1].text);
        }
    }
    all
}

/// Quotes the names that would now be in doubt, and the placed keys that would now match one in another letter case.
fn with_meant_names(mut lines: Vec<String>) -> Vec<String> {
    let text = lines.join("\n");
    let Draft { known, mut doubts, .. } = Draft::of_text(&text, None);
    let preamble = preamble_of(&text);
    for (line, place) in preamble.places() {
        let is_variant =
            |it: &str| it != place.name && it.to_lowercase() == place.name.to_lowercase();
        let has_variant = known.key(&place.name).is_some_and(is_variant)
            || preamble.places().any(|it| is_variant(&it.1.name));
        let is_node =
            place.name != "x" && known.find(&place.name).is_some_and(|it| it.0 == Role::Node);
        if has_variant && !is_node {
            doubts.push((line, place.name.clone()));
        }
    }
    for (line, name) in doubts {
        lines[line - 1] = reworded(&lines[line - 1], &|it| with_quoted(it, &name));
    }
    lines
}

/// Returns `scenario` with its teacher's lines in the current edition.
pub(crate) fn migrated_scenario(mut scenario: Scenario) -> Scenario {
    if scenario.has_earlier_answers() {
        let history = scenario::play_within(&scenario, RUN_BYTES_MAX).history;
        let played = scenario.story_of(&history);
        let run = PlayedRun::recorded(history, played);
        scenario.set_lines(Solver::of(&run).with_usual_readings(scenario.lines(), &|_| true));
    }
    scenario
}

/// Says when a question is answered, where that is no longer plain. In the first edition, each had the usual reading,
/// wherever its `Answer:` stood.
fn with_stated_moments(text: String) -> String {
    let mut reading = read(&text);
    if !reading.scenario.lines().iter().any(TeacherLine::is_answer) {
        return text;
    }
    let run = reading.play();
    let stated = Solver::of(&run).with_usual_readings(reading.scenario.lines(), &|_| true);
    let changes = reading.teacher_lines.iter().zip(&stated).filter(|(old, new)| old.1 != **new);
    changes.fold(text, |text, ((number, _), new)| with_words(&text, *number, &new.text))
}

/// In the first edition, `vary:x` was a name, and any other line with that label was a mistake.
fn without_vary(line: &str) -> String {
    if labeled_line(line).is_none_or(|it| it.0 != Label::Vary) {
        return line.to_owned();
    }
    let words = without_markers(line);
    match words.split_at(words.find([' ', '=']).unwrap_or(words.len())) {
        (name, rest) if name.contains(':') && !name.ends_with(':') => format!("\"{name}\"{rest}"),
        _ => format!("# {line}"),
    }
}

/// Quotes the words of a `Say:` or `Ask:` that seem to go on with a private part. In the first edition, they ran to the line's
/// end.
fn with_quoted_words(line: &str) -> String {
    let Some((Label::Line(label), words)) = labeled_line(line) else { return line.to_owned() };
    let text = spoken::typed(label, &words);
    if text == words { line.to_owned() } else { TeacherLine::new(0, label, &text).to_string() }
}

/// Spells out an R or W that would now follow N. In the first edition, it kept the preset's number.
fn with_fixed_quorums(mut lines: Vec<String>) -> Vec<String> {
    let text = lines.join("\n");
    let preamble = preamble_of(&text);
    let given = preamble.cluster(&mut Remarks::default()).setup().policy.quorum;
    let usual = read(&text).scenario.setup().policy.quorum;
    let mut fixed = Vec::new();
    for (name, old, new) in [("W", given.w, usual.w), ("R", given.r, usual.r)] {
        if old != new {
            fixed.push(format!("{name} = {}", old.of(given.n)));
        }
    }
    if let Some(line) = preamble.first_line()
        && !fixed.is_empty()
    {
        lines.insert(line - 1, fixed.join(", "));
    }
    lines
}
