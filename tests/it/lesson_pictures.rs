//! Generates `www/lesson-pictures.svg`. Each lesson's thumbnail is a close-up of the stage after one step.
//!
//! `lesson_pictures.json` selects the step and positions the parts. Their contents and the arrows between
//! them come from the run. Colors use the page's design tokens, inherited through `<use>`.

use crate::app::{LessonMsg, Model, TimeMsg, ViewMsg, update};
use crate::depiction::{
    Area, Depiction, FlightRole, Hue, Label, Mark, NodeColor, NodeGlyph, NodeState, Onward, Point,
    Size, Stage, StageView, VersionGlyph, VersionsPanel, point_attr, px,
};
use crate::scenario;
use crate::tests::it::app_lessons::{card, open};
use crate::tests::it::stage_boxes::{cart_stack, is_disc};
use crate::tests::scenarios::{files_of, read};
use crate::tests::snapshot;
use serde::Deserialize;
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

const FILE: &str = "../www/lesson-pictures.svg";
const ARROWHEAD: &str = "M-8 -5L0 0L-8 5";

#[derive(Deserialize)]
struct Recipes {
    pictures: BTreeMap<String, Recipe>,
    /// SVG attributes by mark role. The content security policy forbids inline styles.
    paints: BTreeMap<String, BTreeMap<String, String>>,
}

#[derive(Deserialize)]
struct Recipe {
    step: u32,
    /// The size of the stage that the parts are taken from, in pixels.
    stage: Option<[i32; 2]>,
    /// The center and width of each part (a node, a client, `ring`, `keys`, `versions` or `visits`) on a
    /// 400 by 220 canvas.
    parts: BTreeMap<String, [i32; 3]>,
}

/// Plays the lesson's step that `recipe` names. Returns the model, and the (sender, receiver) pair of each request message.
fn play(lesson: &str, recipe: &Recipe) -> (Model, BTreeSet<(String, String)>) {
    let mut model = Model::new();
    open(&mut model, &format!("lesson={lesson}&step={}", recipe.step));
    let [width, height] = recipe.stage.unwrap_or([900, 600]).map(|pixels| pixels * 10);
    model.resize_stage(Size { width, height });
    // The recipes place cards of the ring view's shape.
    if !["keys", "gossip", "trees", "load", "dots", "history"]
        .iter()
        .any(|view| recipe.parts.contains_key(*view))
    {
        update(&mut model, ViewMsg::ShowView(StageView::Ring));
        // On a low stage, every cart stands beside its disc.
        if recipe.stage.is_none() && model.depiction().stage.key_dot().is_some() {
            model.resize_stage(Size { width, height: 3_400 });
        }
    }
    let mut requests = BTreeSet::new();
    while card(&model).onward != Onward::Next {
        update(&mut model, LessonMsg::Onward);
        while model.is_moving() {
            update(&mut model, TimeMsg::Frame(50_000));
            for flight in model.depiction().stage.flights.iter() {
                let (from, to) = (flight.from.to_string(), flight.to.to_string());
                if flight.role != FlightRole::Reply
                    && !requests.contains(&(to.clone(), from.clone()))
                {
                    requests.insert((from, to));
                }
            }
        }
    }
    (model, requests)
}

/// Returns a box of a card's proportions around a disc, its carts and its note.
fn around_cart_stack(node: &NodeGlyph) -> Area {
    let edge = |of: fn(Area) -> i32| {
        cart_stack(&node.marks).map(of).fold(of(node.area.grown(50)), i32::max)
    };
    let left = -edge(|it| -it.left);
    let top = -edge(|it| -it.top);
    let tight =
        Area { left, top, width: edge(Area::right) - left, height: edge(Area::bottom) - top };
    Area::around(
        tight.middle(),
        tight.width.max(3 * node.area.width).max(5 * tight.height / 2),
        tight.height,
    )
}

fn hue(color: NodeColor) -> String {
    format!("var(--node-{})", color.0)
}

fn disc(at: Point, radius: i32, fill: &str) -> String {
    let (x, y, radius) = (px(at.x), px(at.y), px(radius));
    format!(
        "<circle cx='{x}' cy='{y}' r='{radius}' fill='{fill}' stroke='var(--panel)' stroke-width='1.5'/>\n"
    )
}

/// Rewrites each disc in an SVG path as a zero-length stroke, which a round line cap draws as a dot. The result takes a
/// quarter of the bytes.
fn dots(path: &str) -> Option<String> {
    let dot = |disc: &str| Some(format!("M{}h0", disc.split_once('m')?.0));
    path.split('M').skip(1).map(dot).collect()
}

/// Draws an arrow between two parts of a lesson's picture, such as nodes or clients. Returns `None` if the arrow would be
/// too short or cross another part.
fn arrow(from: Area, to: Area, parts: &BTreeMap<&String, Area>) -> Option<String> {
    let start = from.grown(50).edge_towards(to.middle());
    let end = to.grown(50).edge_towards(from.middle());
    let (dx, dy) = (end.x - start.x, end.y - start.y);
    let middle = Area::around(Point { x: start.x + dx / 2, y: start.y + dy / 2 }, 150, 150);
    let angle = f64::from(dy).atan2(f64::from(dx)).to_degrees();
    let (start, end) = (point_attr(start), point_attr(end));
    parts.values().all(|part| !part.meets(middle)).then(|| {
        format!(
            "<g stroke='var(--accent)' stroke-width='2.5' stroke-linecap='round'><path d='M{start}L{end}'/>\
             <path transform='translate({end}) rotate({angle:.0})' d='{ARROWHEAD}'/></g>\n"
        )
    })
}

/// Draws a bar for each second of shop traffic. Shoppers' visits that read a stale cart are at the top of the bar.
fn visits(model: &Model) -> (Area, String) {
    let played = scenario::play(&scenario::parse(&model.saved_run()).expect("a run"));
    let report = serde_json::json!(scenario::report(&played));
    let seconds = report["traffic"]["seconds"].as_array().expect("traffic");
    let mut out = String::new();
    for (second, x) in seconds.iter().zip((0..).step_by(25)) {
        let count = |name: &str| second[name].as_u64().expect("a count");
        let Some(stale) = (160 * count("stale")).checked_div(count("visits")) else { continue };
        out += &format!(
            "<path d='M{x} 0h21v{stale}h-21z' fill='var(--warn-line)'/>\
             <path d='M{x} {stale}h21V160h-21z' fill='var(--good)' opacity='0.42'/>\n"
        );
    }
    let width = 250 * i32::try_from(seconds.len()).expect("a few seconds");
    (Area { left: 0, top: 0, width, height: 1_600 }, out)
}

impl Recipes {
    fn paint(&self, role: &str) -> String {
        let paints = role.split(' ').chain([role]).filter_map(|word| self.paints.get(word));
        let mut attributes = BTreeMap::new();
        attributes.extend(paints.flatten());
        assert!(!attributes.is_empty(), "lesson_pictures.json has no paint for \"{role}\"");
        attributes.iter().map(|(name, value)| format!(" {name}='{value}'")).collect()
    }

    fn label(&self, label: &Label) -> String {
        let (x, y, size) = (px(label.place.x), px(label.place.y), px(label.size));
        let (anchor, weight, paint) = (label.anchor.word(), label.weight, self.paint(label.role));
        let text = label.text.replace('&', "&amp;").replace('<', "&lt;");
        format!(
            "<text x='{x}' y='{y}' text-anchor='{anchor}' font-size='{size}' font-weight='{weight}'{paint}>{text}</text>\n"
        )
    }

    fn mark(&self, mark: &Mark) -> String {
        match mark {
            Mark::Box { area, corner, role } => {
                let [x, y, width, height, corner] =
                    [area.left, area.top, area.width, area.height, *corner].map(px);
                let paint = self.paint(role);
                format!(
                    "<rect x='{x}' y='{y}' width='{width}' height='{height}' rx='{corner}'{paint}/>\n"
                )
            }
            Mark::Path { path, role } => format!("<path d='{path}'{}/>\n", self.paint(role)),
            Mark::Text(label) => self.label(label),
        }
    }

    fn card(&self, attributes: &str, marks: &[Mark]) -> String {
        let marks: String = marks.iter().map(|mark| self.mark(mark)).collect();
        format!("<g {attributes}>\n{marks}</g>\n")
    }

    fn ring(&self, stage: &Stage) -> (Area, String) {
        let (center, radius) = stage.circle;
        let mut out = self.card(
            "color='var(--accent)'",
            &Vec::from_iter(
                stage.drawing.marks().filter(|it| !matches!(it, Mark::Text(_))).cloned(),
            ),
        );
        out.extend(stage.nodes.iter().map(|node| self.card("", &node.marks[..2])));

        let size = 2 * radius + stage.nodes[0].area.width;
        (Area::around(center, size, size), out)
    }

    /// Draws the Keys view's ring, dots and bars. Of the view's texts, it keeps only the large number, because the others
    /// would be too small to read.
    fn keys(&self, stage: &Stage) -> (Area, String) {
        let mut out = String::new();
        for shape in &stage.drawing.below {
            let color = match shape.hue {
                Hue::Node(color) => hue(color),
                Hue::Warning => "var(--warn)".to_owned(),
                _ => "var(--ink-3)".to_owned(),
            };
            let mut marks = shape.marks.clone();
            marks.retain(|mark| match mark {
                Mark::Text(label) => label.size >= 160,
                Mark::Box { role, .. } | Mark::Path { role, .. } => *role != "panel-box",
            });
            if let [Mark::Path { path, role }] = &marks[..]
                && let Some(dots) = dots(path)
            {
                let opacity = if *role == "faint" { 0.35 } else { 1.0 };
                out += &format!(
                    "<path d='{dots}' stroke='{color}' stroke-width='5' stroke-linecap='round' opacity='{opacity}'/>\n"
                );
            } else if !marks.is_empty() {
                out += &self.card(&format!("color='{color}'"), &marks);
            }
        }
        (Area { left: 0, top: 0, width: stage.size.width, height: stage.size.height }, out)
    }

    /// Draws the Load view's bars and queues. Its texts would be too small to read.
    fn load(&self, stage: &Stage) -> (Area, String) {
        let (mut out, mut boxes) = (String::new(), Vec::new());
        for shape in &stage.drawing.below {
            let color = match shape.hue {
                Hue::Accent => "var(--accent)",
                Hue::Warning => "var(--warn)",
                _ => "var(--line-3)",
            };
            let mut marks = shape.marks.clone();
            marks.retain_mut(|mark| match mark {
                Mark::Text(_) => false,
                Mark::Path { path, .. } => !path.is_empty(),
                Mark::Box { area, role, .. } => {
                    boxes.push(*area);
                    *role = if *role == "panel-box" { "faint" } else { role };
                    area.height > 0
                }
            });
            if !marks.is_empty() {
                out += &self.card(&format!("color='{color}'"), &marks);
            }
        }
        let edge = |of: fn(Area) -> i32| boxes.iter().map(|area| of(*area)).max().expect("a bar");
        // The clients' row is left out.
        let (top, margin) = (500, 80);
        (
            Area {
                left: 0,
                top,
                width: edge(Area::right) + 2 * margin,
                height: edge(Area::bottom) - top + margin,
            },
            out,
        )
    }

    /// Draws a chart's dots.
    fn dots(&self, stage: &Stage) -> (Area, String) {
        let dots = stage.drawing.above.iter().map(|shape| {
        let is_dots = |mark: &&Mark| matches!(mark, Mark::Path { path, role: "solid" } if !path.is_empty());
        self.card("color='var(--accent)'", &Vec::from_iter(shape.marks.iter().filter(is_dots).cloned()))
    });
        (
            Area { left: 0, top: 0, width: stage.size.width, height: stage.nodes[0].area.top },
            dots.collect(),
        )
    }

    /// Draws the History view's lanes and bars, without its sentence and its ladder of consistency models.
    fn history(&self, stage: &Stage) -> (Area, String) {
        let bars = stage.drawing.buttons.iter().filter(|it| it.is_pressed.is_none());
        let edge = |of: fn(Area) -> i32| bars.clone().map(|it| of(it.area)).max().expect("a bar");
        let top = -edge(|area| -area.top) - 100;
        let lanes =
            Area { left: 0, top, width: stage.size.width, height: edge(Area::bottom) + 100 - top };
        let shapes = stage.drawing.below.iter().chain(&stage.drawing.above).map(|shape| {
            let color = match shape.hue {
                Hue::Warning => "var(--warn)",
                Hue::Good => "var(--good)",
                Hue::Version(letter) if letter.0 % 2 == 0 => "var(--version-a)",
                Hue::Version(_) => "var(--version-b)",
                _ => "var(--line-3)",
            };
            let is_inside = |mark: &&Mark| match mark {
                Mark::Box { area, .. } | Mark::Text(Label { area, .. }) => lanes.contains(*area),
                Mark::Path { .. } => shape.hue != Hue::Neutral || shape.marks.len() == 1,
            };
            let marks = Vec::from_iter(shape.marks.iter().filter(is_inside).cloned());
            (!marks.is_empty()).then(|| self.card(&format!("color='{color}'"), &marks))
        });
        (lanes, shapes.flatten().collect())
    }

    /// Draws how far the news has spread in the Gossip view, without the view's heading and small texts.
    fn gossip(&self, stage: &Stage) -> (Area, String) {
        let news = stage.drawing.below.iter().filter(|shape| shape.hue == Hue::Accent);
        let mut marks: Vec<Mark> = news.flat_map(|shape| shape.marks.clone()).collect();
        marks.retain(|mark| !matches!(mark, Mark::Text(label) if label.size < 160));
        let mut out = self.card("color='var(--accent)'", &marks);
        for node in stage.nodes.iter() {
            out += &disc(node.area.middle(), node.area.width / 2, &hue(node.color));
            out += &self.card("", &node.marks[1..]);
        }
        let top = stage.nodes[0].area.top - stage.nodes[0].area.height * 3 / 4;
        (Area { left: 0, top, width: stage.size.width, height: stage.size.height - top }, out)
    }

    /// Draws the Repair view's Merkle trees. The hashes' digits would be too small to read, so only colors and signs show
    /// which hashes differ.
    fn trees(&self, stage: &Stage) -> (Area, String) {
        let spots = || stage.drawing.spots.iter().map(|spot| spot.area);
        let top = spots().map(|area| area.top).min().expect("hashes") - 150;
        let height = spots().map(Area::bottom).max().expect("hashes") - top;
        let mut marks: BTreeMap<&str, Vec<Mark>> = BTreeMap::new();
        for shape in stage.drawing.below.iter().chain(&stage.drawing.above) {
            let color = match shape.hue {
                Hue::Warning => "var(--warn-line)",
                Hue::Good => "var(--good)",
                _ => "var(--line-3)",
            };
            marks.entry(color).or_default().extend(shape.marks.iter().filter_map(
                |mark| match *mark {
                    Mark::Box { area, corner, role }
                        if role != "wash" && area.top < top + height =>
                    {
                        Some(Mark::Box { area, corner, role: "card" })
                    }
                    Mark::Path { .. } => Some(mark.clone()),
                    Mark::Box { .. } | Mark::Text(_) => None,
                },
            ));
        }
        let out = ["var(--line-3)", "var(--good)", "var(--warn-line)"]
            .map(|color| self.card(&format!("color='{color}'"), &marks[color]));
        (Area { left: 0, top, width: stage.size.width, height }, out.concat())
    }

    /// Draws each live version's clock below the versions it superseded.
    fn versions(&self, panel: &VersionsPanel) -> (Area, String) {
        let precedes = |old: &VersionGlyph, new: &VersionGlyph| {
            old.id != new.id
                && old.clock.entries.iter().all(|seen| {
                    let mut own = new.clock.entries.iter();
                    own.any(|own| own.actor == seen.actor && own.counter >= seen.counter)
                })
        };
        let mut edges = Vec::new();
        for live in panel.versions.iter().filter(|it| it.live) {
            let older = Vec::from_iter(panel.versions.iter().filter(|it| precedes(it, live)));
            let parents = older.iter().filter(|it| !older.iter().any(|other| precedes(it, other)));
            edges.extend(parents.map(|parent| (parent.id, live.id)));
        }
        let rows: [BTreeSet<u32>; 2] =
            [edges.iter().map(|edge| edge.0).collect(), edges.iter().map(|edge| edge.1).collect()];
        let whole = Area { left: 0, top: 0, width: 3_700, height: 1_800 };
        let (mut out, mut areas) = (String::new(), BTreeMap::new());
        for (row, y) in rows.iter().zip([320, 1_480]) {
            let room = whole.width / i32::try_from(row.len()).expect("a few versions");
            let versions = panel.versions.iter().filter(|one| row.contains(&one.id));
            for (version, place) in versions.zip(0..) {
                let area = Area::around(Point { x: room * place + room / 2, y }, 1_720, 640);
                out += &self.card(
                    "color='var(--line-3)'",
                    &[Mark::Box { area, corner: 110, role: "card" }],
                );
                let counters = version.clock.entries.iter().map(|entry| {
                    let color = hue(entry.color.expect("a node's counter"));
                    format!("<tspan fill='{color}'>{}:{}</tspan>", entry.actor, entry.counter)
                });
                let (clock, at) =
                    (counters.collect::<Vec<_>>().join(" "), point_attr(area.middle()));
                out += &format!(
                    "<g transform='translate({at})' text-anchor='middle' font-weight='650'>\
                     <text y='-9' font-size='14' fill='var(--ink-2)'>{}</text>\
                     <text y='18' font-size='21'>{clock}</text></g>\n",
                    version.text
                );
                areas.insert(version.id, area);
            }
        }
        out.extend(
            edges.iter().filter_map(|(from, to)| arrow(areas[from], areas[to], &BTreeMap::new())),
        );
        (whole, out)
    }

    /// Returns a part's bounding box in local coordinates, and its SVG markup.
    fn part(&self, name: &str, depiction: &Depiction) -> (Area, String) {
        let stage = &depiction.stage;
        if let Some(node) = stage.nodes.iter().find(|node| *node.name == *name) {
            if is_disc(&node.marks) {
                return (around_cart_stack(node), self.card("", &node.marks));
            }
            let attributes = match node.state {
                NodeState::Up => format!("color='{}'", hue(node.color)),
                _ => "color='var(--line-3)' stroke-dasharray='5 4'".to_owned(),
            };
            return (node.area, self.card(&attributes, &node.marks));
        }
        match (name, stage.clients.iter().find(|client| *client.name == *name)) {
            (_, Some(client)) => (client.area, self.card("color='var(--line-3)'", &client.marks)),
            ("ring", _) => self.ring(stage),
            ("keys", _) => self.keys(stage),
            ("load", _) => self.load(stage),
            ("dots", _) => self.dots(stage),
            ("trees", _) => self.trees(stage),
            ("history", _) => self.history(stage),
            ("gossip", _) => self.gossip(stage),
            ("versions", _) => self.versions(&depiction.versions),
            _ => panic!("nothing on the stage is called {name}"),
        }
    }

    fn symbol(&self, lesson: &str) -> String {
        let recipe = self.pictures.get(lesson);
        let recipe = recipe.unwrap_or_else(|| panic!("lesson_pictures.json lacks {lesson}"));
        let (model, requests) = play(lesson, recipe);
        let mut out = format!("<symbol id='{lesson}' viewBox='0 0 400 220' fill='none'>\n");
        let mut placed: BTreeMap<&String, Area> = BTreeMap::new();
        for (name, place) in &recipe.parts {
            let [x, y, width] = place.map(|pixels| pixels * 10);
            let (own, drawing) =
                if name == "visits" { visits(&model) } else { self.part(name, &model.depiction()) };
            let area = Area::around(Point { x, y }, width, own.height * width / own.width);
            assert!(
                placed.values().all(|other| !other.meets(area)),
                "{lesson}: {name} covers a part"
            );
            let (to, from) = (point_attr(area.middle()), own.middle());
            let (scale, x, y) = (f64::from(width) / f64::from(own.width), px(from.x), px(from.y));
            out += &format!(
                "<g transform='translate({to}) scale({scale:.3}) translate(-{x} -{y})'>\n{drawing}</g>\n"
            );
            placed.insert(name, area);
        }
        out.extend(
            requests
                .iter()
                .filter_map(|(from, to)| arrow(*placed.get(from)?, *placed.get(to)?, &placed)),
        );
        out + "</symbol>\n"
    }
}

#[test]
#[ignore = "slow: `cargo xtask test --native` runs it"]
fn the_list_pictures_each_lesson_as_it_runs() {
    let tests = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests");
    let recipes: Recipes =
        serde_json::from_str(&read(&tests.join("it/lesson_pictures.json"))).expect("recipes");
    let mut out = "<svg xmlns='http://www.w3.org/2000/svg'>\n\
                   <!-- Generated by tests/it/lesson_pictures.rs. -->\n"
        .to_owned();
    for path in files_of("lessons") {
        out += &recipes.symbol(&path.file_stem().expect("a name").to_string_lossy());
    }
    snapshot::file(snapshot::Kind::Data, FILE, &(out + "</svg>\n"));
}
