//! Draws the figures of `docs/guide.md` and lists its terms. `UPDATE_EXPECTED=1` writes them to the docs.

mod risks;

use crate::depiction::{Focus, Omit};
use crate::dynamo::ids::OpId;
use crate::export::{Element, FigureStyle, FigureWidth, Picture, figure};
use crate::link;
use crate::projection::{Selection, View};
use crate::scenario;
use crate::text::page::paper::{anchor, sorted_terms};
use serde::Deserialize;
use serde_json::Value;
use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

/// A phone that is 390 px wide shows a figure unscaled.
const WIDTH: FigureWidth = FigureWidth::Pixels(360);
const TERMS_HEADING: &str = "\n## Terms\n";

/// An entry in `docs/guide/figures.json`. The figure shows the end of the run with the same name.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct GuideFigure {
    name: String,
    lesson: String,
    /// How many requests only prepare the run, and are left out of the Sequence view.
    #[serde(default)]
    skips: u32,
    /// The numbers of the two puts whose clocks the figure compares. Requests count from 0.
    compared: Option<[u32; 2]>,
}

impl GuideFigure {
    fn all() -> Vec<Self> {
        serde_json::from_str(&read("docs/guide/figures.json")).unwrap()
    }

    fn draw(&self, played: &scenario::Played, scenario: &scenario::Scenario) -> Picture {
        let history = &played.history;
        let key = history.world().first_key().cloned().unwrap();
        let selection = Selection::of_key(history, key, scenario.view().unwrap());
        let mut focus = Focus {
            first_event: Some(history.world().trace_length()),
            first_request: Some(OpId(self.skips)),
            compared: self.compared.map(|puts| puts.map(OpId)),
            ..Focus::default()
        };
        focus.omitted.add_if(Omit::Suspicion, true);
        focus.omitted.add_if(Omit::EarlierRequests, true);
        let style = FigureStyle { width: WIDTH, focus: Some(focus), ..FigureStyle::default() };
        let view = View { history, time: played.ended_at, selection: &selection };
        figure::draw(&view, &style)
            .unwrap_or_else(|_| panic!("{} is too wide for a phone", self.name))
    }

    fn lesson_title(&self) -> String {
        let file = read(&format!("lessons/{}.json", self.lesson));
        serde_json::from_str::<Value>(&file).unwrap()["title"].as_str().unwrap().to_owned()
    }
}

fn path(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join(name)
}

fn read(name: &str) -> String {
    fs::read_to_string(path(name)).expect(name)
}

fn assert_current(name: &str, text: &str) {
    if fs::read_to_string(path(name)).is_ok_and(|old| old == text) {
        return;
    }
    assert!(
        std::env::var_os("UPDATE_EXPECTED").is_some(),
        "{name} is out of date; run UPDATE_EXPECTED=1 cargo test --lib guide"
    );
    fs::write(path(name), text).unwrap();
}

/// Returns the CSS rules that make a figure's colors follow the theme.
fn color_rules(element: &Element) -> Vec<String> {
    let (fill, stroke) = match element {
        Element::Path(_, paint) => (paint.fill, paint.stroke.map(|it| it.0)),
        Element::Text(_, color) => (Some(*color), None),
        Element::Group(_, members) => return members.iter().flat_map(color_rules).collect(),
    };
    let rules = [("fill", fill), ("stroke", stroke)].into_iter().filter_map(|(property, color)| {
        color.map(|it| format!("[{property}=\"{it}\"] {{ {property}: {}; }}\n", it.themed()))
    });
    rules.collect()
}

/// Checks that the guide's figures and their links are up to date. Also checks each run's expectations, which state what
/// its figure's caption claims.
#[test]
fn the_figures_and_their_links_are_current() {
    let (mut links, mut rules) = (String::new(), BTreeSet::new());
    for figure in GuideFigure::all() {
        let name = &figure.name;
        let run = read(&format!("docs/guide/runs/{name}.json"));
        let scenario = scenario::parse(&run).expect(name);
        let played = scenario::play(&scenario);
        assert!(!played.checked.is_empty() && played.held(), "{name}: {:?}", played.checked);
        let picture = figure.draw(&played, &scenario);
        assert_current(&format!("docs/guide/{name}.svg"), &picture.svg());
        rules.extend(picture.elements.iter().flat_map(color_rules));
        let live = link::write_shortest(&run, played.ended_at);
        links += &format!("{name}\t{live}\t{}\t{}\n", figure.lesson, figure.lesson_title());
    }
    assert_current("docs/guide/links.tsv", &links);
    assert_current("docs/guide/colors.css", &String::from_iter(rules));
}

#[test]
fn the_guide_shows_only_those_figures_and_ends_with_the_revision_sheets_terms() {
    let guide = read("docs/guide.md");
    let shown = guide.split("![").skip(1).filter_map(|it| it.split_once("](")?.1.split(')').next());
    let drawn = GuideFigure::all().into_iter().map(|it| format!("guide/{}.svg", it.name));
    assert_eq!(Vec::from_iter(shown), Vec::from_iter(drawn));

    let (story, _) = guide.split_once(TERMS_HEADING).unwrap();
    let entries = sorted_terms().into_iter().map(|(term, meaning)| {
        format!("\n**{term}**: {meaning}.{}\n", link_to_part(story, term).unwrap_or_default())
    });
    assert_current(
        "docs/guide.md",
        &format!("{story}{TERMS_HEADING}{}", String::from_iter(entries)),
    );
}

/// Returns a sentence that links to the section of `story` where `term` first appears in bold, or `None` if there's no such
/// section.
fn link_to_part(story: &str, term: &str) -> Option<String> {
    let term = term.split(',').next()?.to_lowercase();
    let introduces = |part: &&str| {
        ["", "s"].iter().any(|ending| part.to_lowercase().contains(&format!("**{term}{ending}**")))
    };
    let title = story.split("\n##").skip(1).find(introduces)?.lines().next()?;
    let title = title.trim_start_matches(['#', ' ']);
    Some(format!(" See [{title}](#{}).", anchor(title)))
}
