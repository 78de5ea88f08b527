//! Standalone SVG of the stage, for export and snapshot tests. Equal scenes give identical bytes.

use crate::scene::{
    Arc, ArcPart, FlightGlyph, FlightPath, FlightRole, FlightShape, FlightStatus, KeyMark, Label,
    Mark, NodeColor, NodeGlyph, NodeState, Point, Scene, Stage, point_attr, px,
};
use crate::text::{log, page};
use std::fmt::Write;

const STYLE: &str = include_str!("svg.css");

/// Renders the scene's stage as an SVG document.
#[must_use]
pub fn svg(scene: &Scene) -> String {
    let stage = &scene.stage;
    let (width, height) = (px(stage.size.width), px(stage.size.height));
    let title = escape(&log::picture(&log::length(scene.now.since(Default::default()))));
    let mut out = Out(format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {width} {height}\" \
         width=\"{width}\" height=\"{height}\" role=\"img\"><title>{title}</title>\n\
         <style>{STYLE}</style>\n\
         <rect class=\"ground\" width=\"{width}\" height=\"{height}\"/>\n"
    ));
    out.stage(stage);
    out.0.push_str("</svg>\n");
    out.0
}

struct Out(String);

impl Out {
    fn line(&mut self, text: std::fmt::Arguments<'_>) {
        // Writing to a string cannot fail.
        let _ = writeln!(self.0, "{text}");
    }

    fn label(&mut self, label: &Label) {
        let Label { place, size, weight, role, .. } = label;
        let anchor = label.anchor.word();
        let (x, y, size, text) = (px(place.x), px(place.y), px(*size), escape(&label.text));
        self.line(format_args!(
            "<text class=\"{role}\" x=\"{x}\" y=\"{y}\" text-anchor=\"{anchor}\" \
             font-size=\"{size}\" font-weight=\"{weight}\">{text}</text>"
        ));
    }

    fn mark(&mut self, mark: &Mark) {
        match mark {
            Mark::Box { area, corner, role } => self.line(format_args!(
                "<rect class=\"{role}\" x=\"{}\" y=\"{}\" width=\"{}\" height=\"{}\" rx=\"{}\"/>",
                px(area.left),
                px(area.top),
                px(area.width),
                px(area.height),
                px(*corner)
            )),
            Mark::Path { path, role } => {
                self.line(format_args!("<path class=\"{role}\" d=\"{path}\"/>"));
            }
            Mark::Text(label) => self.label(label),
        }
    }

    fn group(&mut self, class: &str, marks: &[Mark]) {
        self.line(format_args!("<g class=\"{class}\">"));
        marks.iter().for_each(|mark| self.mark(mark));
        self.line(format_args!("</g>"));
    }

    fn stage(&mut self, stage: &Stage) {
        for group in stage.groups.iter() {
            self.line(format_args!(
                "<path class=\"area group-{}\" d=\"{}\"/>",
                group.number % 3,
                group.path
            ));
        }
        for cut in stage.cuts.iter() {
            self.line(format_args!("<path class=\"cut\" d=\"{}{}\"/>", cut.path, cut.arrows));
        }
        let thickness = px(stage.band.thickness);
        for arc in &stage.band.arcs {
            self.arc(arc, &thickness);
        }
        if let Some(mark) = &stage.key {
            self.key(mark, &thickness);
        }
        for number in &stage.band.numbers {
            let (at, radius) = (number.area.middle(), px(number.area.width / 2));
            let (x, y, color) = (px(at.x), px(at.y), color(number.color));
            self.line(format_args!(
                "<circle class=\"number {color}\" cx=\"{x}\" cy=\"{y}\" r=\"{radius}\"/>"
            ));
            self.label(&number.label);
        }
        stage.ring_words().for_each(|label| self.label(label));
        stage.flight_paths.iter().for_each(|flight_path| self.flight_path(flight_path));
        if let Some(tag) = &stage.partition_tag {
            self.group("parted", &tag.marks);
        }
        let flights = stage.flights.iter().zip(stage.places.iter());
        flights.for_each(|(flight, place)| self.flight(flight, *place, stage.letters));
        stage.nodes.iter().for_each(|node| self.node(node));
        stage.clients.iter().for_each(|client| self.group("client", &client.marks));
    }

    fn arc(&mut self, arc: &Arc, thickness: &str) {
        let part = match arc.part {
            ArcPart::Outside | ArcPart::Skipped => "",
            ArcPart::Replica(_) => " replica",
            ArcPart::StandIn => " stand-in",
        };
        let broken = if arc.is_broken { " broken" } else { "" };
        let color = color(arc.color);
        self.line(format_args!(
            "<path class=\"arc {color}{part}{broken}\" stroke-width=\"{thickness}\" d=\"{}\"/>",
            arc.path
        ));
    }

    fn key(&mut self, mark: &KeyMark, thickness: &str) {
        if !mark.walk.is_empty() {
            self.line(format_args!(
                "<defs><marker id=\"arrow\" markerWidth=\"9\" markerHeight=\"9\" refX=\"6\" \
                 refY=\"4\" orient=\"auto\" markerUnits=\"userSpaceOnUse\">\
                 <path class=\"arrow\" d=\"M0 0L8 4L0 8Z\"/></marker></defs>\n\
                 <path class=\"walk\" marker-end=\"url(#arrow)\" d=\"{}\"/>",
                mark.walk
            ));
        }
        let at = point_attr(mark.place);
        self.line(format_args!("<path class=\"key\" stroke-width=\"{thickness}\" d=\"M{at}h0\"/>"));
    }

    fn flight_path(&mut self, flight_path: &FlightPath) {
        let (path, role) = (flight_path.wire(), role(flight_path.role));
        self.line(format_args!("<path class=\"wire {role}\" d=\"{path}\"/>"));
    }

    fn flight(&mut self, flight: &FlightGlyph, place: Point, letters: i32) {
        let Point { x, y } = place;
        if flight.status == FlightStatus::Lost {
            let (left, right, top, bottom) = (px(x - 60), px(x + 60), px(y - 60), px(y + 60));
            return self.line(format_args!(
                "<path class=\"cross\" d=\"M{left} {top}L{right} {bottom}M{right} {top}L{left} {bottom}\"/>"
            ));
        }
        if flight.shape != FlightShape::Pill {
            let (x, y) = (px(x), px(y));
            let role = role(flight.role);
            return self.line(format_args!(
                "<circle class=\"pill{role}\" cx=\"{x}\" cy=\"{y}\" r=\"5\"/>"
            ));
        }
        let held = match flight.status {
            FlightStatus::Held | FlightStatus::Waiting => " held",
            FlightStatus::Doomed => " doomed",
            FlightStatus::Flying | FlightStatus::Lost => "",
        };
        let (width, height) = (flight.width, letters * 19 / 10);
        self.line(format_args!(
            "<rect class=\"pill{}{held}\" x=\"{}\" y=\"{}\" width=\"{}\" height=\"{}\" rx=\"{}\"/>",
            role(flight.role),
            px(x - width / 2),
            px(y - height / 2),
            px(width),
            px(height),
            px(height / 2)
        ));
        let (x, y, size) = (px(x), px(y + letters * 35 / 100), px(letters));
        let carried = flight.versions.iter().map(|version| {
            format!(
                " <tspan class=\"letter version-{}\">{}</tspan>",
                version.0 % 4,
                version.letter()
            )
        });
        let text = escape(&page::pill(&flight.label, flight.status)).to_string()
            + &carried.collect::<String>();
        self.line(format_args!(
            "<text class=\"label\" x=\"{x}\" y=\"{y}\" font-size=\"{size}\">{text}</text>"
        ));
    }

    fn node(&mut self, node: &NodeGlyph) {
        let state = match node.state {
            NodeState::Up => "",
            NodeState::Down => " down",
            NodeState::Paused => " paused",
        };
        let keeper = if node.replica.is_some() { " keeper" } else { "" };
        self.group(&format!("node {}{state}{keeper}", color(node.color)), &node.marks);
    }
}

fn color(color: NodeColor) -> String {
    format!("hue-{}", color.0)
}

const fn role(role: FlightRole) -> &'static str {
    match role {
        FlightRole::Request => "",
        FlightRole::Reply => " reply",
        FlightRole::Hint => " hint",
        FlightRole::Repair => " repair",
        FlightRole::Gossip => " gossip",
    }
}

/// Escapes text for XML.
fn escape(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    for letter in text.chars() {
        match letter {
            '&' => out.push_str("&amp;"),
            '<' => out.push_str("&lt;"),
            '>' => out.push_str("&gt;"),
            '"' => out.push_str("&quot;"),
            // XML forbids most control characters.
            letter if letter.is_control() => out.push(' '),
            letter => out.push(letter),
        }
    }
    out
}
