//! Reads links that people write by hand, such as `preset=cassandra&nodes=5&r=1`, and explains their mistakes.

use super::{LoadedStory, TypedWords, story, story_in};
use crate::depiction::{PracticeKind, ValueKind};
use crate::limits::LINK_SETTINGS_MAX;
use crate::link::{self, LinkFault, Opens, PageLink};
use crate::notation;
use crate::scenario::{self, Scenario, Setting};
use crate::sim::names::without_overrides;
use crate::sort::Sorted;
use crate::text::link as words;
use crate::text::page::problem::NOT_A_STORY;
use percent_encoding::percent_decode_str;

/// The parts of a link that say how to show a run, and so may follow a story.
const LATE_OPTIONS: [&str; 5] = ["at", "theme", "present", "view", "embed"];

/// A parsed link, with advice for the user about any parts of the link that were ignored.
pub(crate) struct ReadLink {
    pub link: PageLink,
    pub advice: String,
    pub values: Option<ValueKind>,
    /// The story that the link holds as text, if it does. `link` then opens that story's file.
    pub story: Option<Box<LoadedStory>>,
    /// The story to open as a problem instead, if the link has `problem=1`.
    pub problem: Option<String>,
}

/// Splits a link whose last part is `story=TEXT` into the options before that part, and `TEXT`.
fn split_story(text: &str) -> Option<(&str, &str)> {
    let text = text.trim().trim_start_matches('#');
    let starts = [0].into_iter().chain(text.match_indices('&').map(|it| it.0 + 1));
    let mut parts = starts.map(|at| (&text[..at], text[at..].trim_start_matches("amp;")));
    let is_named = |part: &str, name: &str| {
        part.get(..name.len()).is_some_and(|it| it.eq_ignore_ascii_case(name))
    };
    // A scenario may contain anything.
    let (options, part) =
        parts.find(|it| ["story=", "run=", "{"].iter().any(|name| is_named(it.1, name)))?;
    is_named(part, "story=").then(|| (options, &part["story=".len()..]))
}

/// Decodes an address's fragment. A `%` that begins no escape stays. In a story without spaces, `+` stands for a space
/// and `%2B` for a plus sign.
pub(crate) fn decode_fragment(fragment: &str) -> String {
    let spaced = match split_story(fragment) {
        Some((options, story)) if !story.contains(' ') && !story.contains("%20") => {
            format!("{options}story={}", story.replace('+', " "))
        }
        _ => fragment.to_owned(),
    };
    percent_decode_str(&spaced).decode_utf8().map_or_else(|_| spaced.clone(), String::from)
}

/// Moves the options that follow a story, such as `&present=1`, to those before it.
fn gather_options<'a>(before: &str, mut story: &'a str) -> (String, &'a str) {
    let mut options = before.to_owned();
    while let Some((rest, last)) = story.rsplit_once('&')
        && last.split_once('=').is_some_and(|it| LATE_OPTIONS.contains(&it.0))
        && !last.contains([' ', ';', '\n', '"', '”'])
    {
        options = format!("{options}{last}&");
        story = rest;
    }
    (options, story)
}

impl ReadLink {
    /// Returns a link that opens `story` at its end. `options` is empty, or ends in `&`.
    pub fn of_story(options: &str, story: LoadedStory) -> Result<Self, String> {
        let file = story.json(TypedWords::Kept);
        let mut link = link::read(&format!("{options}run={file}")).map_err(|it| it.to_string())?;
        link.at.get_or_insert(story.run.played.ends_at);
        let (read, reading) = (with_advice(link, Vec::new()), &story.reading);
        let values = read.values.or(Some(reading.values).filter(|_| reading.lines.is_empty()));
        Ok(Self { values, story: Some(Box::new(story)), ..read })
    }
}

/// Parses any link. One without a run of its own applies its settings to the default cluster.
///
/// # Errors
/// Returns the reason if there is nothing to open.
pub(crate) fn link(text: &str) -> Result<ReadLink, String> {
    let Some(own) = without_problem_option(text) else { return read_plain_link(text) };
    let read = read_plain_link(own)?;
    let text = match (&read.story, &read.link.opens) {
        (Some(story), _) => Some(story.text.clone()),
        (None, Opens::Run(file)) => scenario::parse(file).ok().and_then(|it| story_in(&it)),
        _ => None,
    };
    Ok(ReadLink { problem: Some(text.ok_or(NOT_A_STORY)?), ..read })
}

/// Returns how a link wants to be shown, without playing its story. An empty file stands for that story.
pub(crate) fn link_options(text: &str) -> Option<PageLink> {
    let Some((options, story)) = split_story(text) else {
        return Some(read_plain_link(text).ok()?.link);
    };
    let (options, story) = gather_options(options, story);
    notation::from_link(story).ok()?;
    link::read(&format!("{options}run={{}}")).ok()
}

pub(crate) fn is_problem_link(text: &str) -> bool {
    without_problem_option(text).is_some()
}

fn without_problem_option(text: &str) -> Option<&str> {
    let bare = text.trim().trim_start_matches('#');
    bare.strip_prefix("problem=1&").or_else(|| bare.strip_suffix("&problem=1"))
}

fn read_plain_link(text: &str) -> Result<ReadLink, String> {
    if let Some((options, typed)) = split_story(text) {
        let (options, typed) = gather_options(options, typed);
        return ReadLink::of_story(&options, story(&notation::from_link(typed)?));
    }
    let text = &without_overrides_around_run(text);
    match link::read(text) {
        Ok(link) if link.opens != Opens::Nothing => Ok(with_advice(link, Vec::new())),
        Ok(_) | Err(LinkFault::NoRun) => read_settings(text),
        Err(fault) => Err(fault.to_string()),
    }
}

/// Removes the Unicode direction controls that a pasted link can bring along. Those inside a run's JSON stay, since its
/// author may have put them there.
fn without_overrides_around_run(text: &str) -> String {
    let (before, rest) = text.split_at(text.find('{').unwrap_or(text.len()));
    let (run, after) = rest.split_at(rest.rfind('}').unwrap_or_default());
    [&without_overrides(before), run, &without_overrides(after)].concat()
}

fn read_settings(text: &str) -> Result<ReadLink, String> {
    let (options, parts): (Vec<_>, Vec<_>) =
        split(text).partition(|part| link::starts_with_part(part));
    let (mut built, mut refused) = apply(&parts[..parts.len().min(LINK_SETTINGS_MAX)]);
    if let Some(kind) = options.iter().find_map(|part| values_in(part)) {
        let cluster = built.unwrap_or_else(Scenario::of_workbench);
        built = Some(cluster.with_position_of(kind.other().usual_key(), kind.usual_key()));
    }
    let run = built.map(|scenario| scenario.blank_text());
    refused.extend(parts.get(LINK_SETTINGS_MAX).map(|part| (*part, words::TOO_MANY.to_owned())));
    let mut options = options.join("&");
    options.extend(run.map(|run| format!("&run={run}")));
    let (parts, reasons): (Vec<_>, Vec<_>) = refused.into_iter().unzip();
    let link = link::read(&options).map_err(|fault| match parts.is_empty() {
        true => fault.to_string(),
        false => {
            words::not_understood(&link::listed(&parts).join(", "), &sentences(reasons.clone()))
        }
    })?;
    let mut read = with_advice(link, reasons);
    read.link.left_out.extend(link::listed(&parts));
    Ok(read)
}

/// Splits a link's text into settings at each `&`. A comma, semicolon or space also splits it, if `name=` comes next.
fn split(text: &str) -> impl Iterator<Item = &str> {
    let is_gap = |letter| matches!(letter, ',' | ';' | ' ');
    let mut parts = Vec::new();
    for mut rest in text.trim().trim_start_matches(['#', '?', '/']).split('&') {
        rest = rest.strip_prefix("amp;").unwrap_or(rest);
        let gap = |rest: &str| {
            let value = rest.find('=')? + 1;
            let name = rest[value..].split_once('=')?.0.trim_end();
            Some(value + name.rfind(is_gap)?)
        };
        while let Some(at) = gap(rest) {
            parts.push(&rest[..at]);
            rest = &rest[at..];
        }
        parts.push(rest);
    }
    parts.into_iter().map(move |part| part.trim_matches(is_gap)).filter(|part| !part.is_empty())
}

/// Applies a link's settings to the default cluster. Returns the scenario, if any setting was understood, and each
/// refused setting with the reason.
fn apply<'a>(parts: &[&'a str]) -> (Option<Scenario>, Vec<(&'a str, String)>) {
    let mut settings: Vec<_> = parts.iter().map(|part| (*part, Setting::read(part))).collect();
    settings.order_by_key(|(_, setting)| setting.rank());
    let mut built = None;
    let mut taken = Vec::new();
    let mut refused = Vec::new();
    for (part, setting) in settings {
        let name = &setting.name;
        let outcome = if !setting.is_known() {
            Err(words::unknown(&link::shortened(name), &setting.suggestion(&link::PARTS)))
        } else if taken.contains(name) {
            Err(words::repeated(name))
        } else {
            let before = built.clone().unwrap_or_else(Scenario::of_workbench);
            let keeps_n = taken.iter().any(|name| name == "n");
            setting.apply(&before, keeps_n).map_err(|why| words::invalid(&why))
        };
        match outcome {
            Ok(scenario) => {
                built = Some(scenario);
                taken.push(setting.name);
            }
            Err(why) => refused.push((part, why)),
        }
    }
    let with_quorums = |scenario: Scenario| {
        let n = scenario.setup().policy.quorum.n;
        scenario.with_usual_quorums(n, &|name| taken.iter().any(|it| it == name))
    };
    (built.map(with_quorums), refused)
}

fn values_in(part: &str) -> Option<ValueKind> {
    let setting = Setting::read(part);
    let is_meant = |kind: &ValueKind| kind.name().eq_ignore_ascii_case(setting.value);
    ValueKind::ALL.into_iter().find(is_meant).filter(|_| setting.name == "values")
}

fn with_advice(mut link: PageLink, reasons: Vec<String>) -> ReadLink {
    if let Opens::Practice { kind, .. } = &link.opens
        && PracticeKind::meant(kind).is_none()
    {
        link.left_out.insert(0, link::shortened(&format!("practice={kind}")));
    }
    let values = link.left_out.iter().find_map(|part| values_in(part));
    link.left_out.retain(|part| values.is_none() || values_in(part) != values);
    let is_practice = matches!(link.opens, Opens::Practice { .. });
    let advise = |part: &String| {
        let setting = Setting::read(part);
        match words::option(&setting.name) {
            Some(advice) => advice,
            None if is_practice && setting.name == "practice" => words::PRACTICE_KINDS.to_owned(),
            None if is_practice && setting.name == "seed" => words::PRACTICE_SEED.to_owned(),
            None if link::starts_with_part(part) => words::ONE_TARGET.to_owned(),
            None if setting.is_known() => words::SETTINGS_ALONE.to_owned(),
            None => words::unknown(&setting.name, &setting.suggestion(&link::PARTS)),
        }
    };
    let advice = sentences(link.left_out.iter().map(advise).chain(reasons).collect());
    ReadLink { link, advice, values, story: None, problem: None }
}

/// Joins the first four sentences, skipping duplicates.
fn sentences(all: Vec<String>) -> String {
    let different = all.iter().enumerate().filter(|(at, one)| !all[..*at].contains(one));
    different.map(|(_, one)| one.as_str()).take(4).collect::<Vec<_>>().join(" ")
}
