//! Places the ring's words: the key's name, notes at tokens, and the rule in the middle.

use super::Facts;
use super::band::hash;
use super::discs::{Disc, Discs, are_dots};
use super::numbers::Numbers;
use super::walk::Walk;
use crate::checked::truncate;
use crate::projection::layout::{Layout, PointF, sine_cosine, tenths};
use crate::projection::route::Route;
use crate::projection::typeset::Font;
use crate::scene::{
    Anchor, ArcPart, Area, Drawing, Hue, Label, Mark, Point, Role, Shape, Spot, SpotTarget,
};
use crate::text::page::{self, ranges, ring as words};
use std::rc::Rc;

/// Adds the words to the drawing. Returns the key's labels and the lines in the middle.
pub(super) fn draw(
    facts: &Facts,
    layout: &Layout,
    walk: &Walk,
    discs: &Discs,
    drawing: &mut Drawing,
) -> (Vec<Label>, Vec<Label>) {
    let numbers = Numbers::place(facts, layout, walk, discs);
    numbers.draw(facts, drawing);
    if let Some(shop) = &facts.shop {
        return (
            Vec::new(),
            shop.middle(&facts.ring, layout, layout.radius - discs.radius - 2.0, drawing),
        );
    }
    let Some(begins) = walk.begins else {
        drawing.description = words::WITHOUT_KEY.into();
        return (Vec::new(), Vec::new());
    };
    let replicas: Vec<Rc<str>> =
        walk.replicas.iter().map(|node| Rc::clone(facts.name(*node))).collect();
    drawing.description = words::description(&facts.key_name, &replicas, walk.is_fixed).into();
    let cards =
        layout.nodes.iter().chain(&layout.clients).map(|card| card.grown(layout.units(2.0)));
    let taken = cards.chain(discs.shown.iter().map(|disc| disc.area)).chain(discs.key);
    let taken = taken.chain(numbers.taken(facts.key_number)).collect();
    let stem = |disc: &Disc| {
        let from = disc.area.middle();
        let to = layout.nodes.get(usize::from(disc.owner.0))?.nearest(from);
        Some(Route { from: from.into(), to: to.into() })
    };
    let mut rim = Rim { layout, taken, stems: discs.shown.iter().filter_map(stem).collect() };
    let name = (&*facts.key_name, layout.font(13.0, 700), Role::KeyName);
    let position =
        page::hash(&facts.key_number.map_or_else(|| hash(facts), |number| number.to_string()));
    let position = (&*position, layout.font(11.0, 500), Role::KeyHash);
    let short = name.1.fitted_name(name.0, layout.units(90.0));
    let name = (&*short, name.1, name.2);
    let clear = discs.radius * 0.6;
    let key = match facts.key_number.and_then(|number| numbers.reach(number)) {
        Some(reach) => rim.place(&[name], begins, reach),
        None => rim
            .place(&[name, position], begins, clear)
            .or_else(|| rim.place(&[name], begins, clear)),
    };
    let key = key.unwrap_or_default();
    drawing.spots.extend(key.first().map(|name| Spot { area: name.area, target: SpotTarget::Key }));
    drawing
        .above
        .push(Shape { hue: Hue::Accent, marks: key.iter().cloned().map(Mark::Text).collect() });
    for disc in discs.shown.iter().filter(|_| !are_dots(facts)) {
        let (text, hue) = match disc.part {
            ArcPart::Skipped => (words::SKIP, Hue::Neutral),
            ArcPart::StandIn => (words::STAND_IN, Hue::Warning),
            ArcPart::Replica(_) | ArcPart::Outside => continue,
        };
        let reach = facts.token_number(disc.token).and_then(|number| numbers.reach(number));
        let note = rim.place(
            &[(text, layout.font(11.5, 600), Role::Hued)],
            disc.turn,
            reach.unwrap_or(discs.radius),
        );
        drawing
            .above
            .push(Shape { hue, marks: note.into_iter().flatten().map(Mark::Text).collect() });
    }
    let middle = middle(facts, &rim, walk, discs, (&replicas, key.is_empty()));
    (key, middle)
}

/// The free space just outside the ring.
struct Rim<'a> {
    layout: &'a Layout,
    taken: Vec<Area>,
    /// Labels cross these only as a last resort.
    stems: Vec<Route>,
}

impl Rim<'_> {
    /// Places lines of text outside the ring at `turn`, or very near it. `clear` is the radius of the thing
    /// they name, in CSS pixels.
    fn place(&mut self, lines: &[(&str, Font, Role)], turn: f64, clear: f64) -> Option<Vec<Label>> {
        let layout = self.layout;
        let width = lines.iter().map(|(text, font, _)| font.width(text)).max()?;
        let step = tenths(lines[0].1.size * 1.15);
        let height = step * i32::try_from(lines.len()).ok()?;
        let anchor = layout.at(turn, layout.radius);
        let is_free = |area: &Area| {
            let nearest = PointF::from(area.nearest(layout.center.point()));
            layout.stage().contains(*area)
                && nearest.distance(layout.center) > layout.radius + layout.thickness / 2.0
                && !self.taken.iter().any(|other| other.meets(*area))
        };
        let candidates = [3.0, 9.0].into_iter().flat_map(|gap| {
            [0.0, -0.05, 0.05, -0.1, 0.1, -0.15, 0.15].map(|aside| {
                let (sine, cosine) = sine_cosine(turn + aside);
                let near = anchor.at_turn(turn + aside, clear + gap * layout.scale).point();
                let shift = |length: i32, part: f64| {
                    truncate::<i32>(f64::from(length) / 2.0 * (part * 1.6).clamp(-1.0, 1.0))
                };
                let middle =
                    Point { x: near.x + shift(width, sine), y: near.y - shift(height, cosine) };
                Area::around(middle, width + 4, height)
            })
        });
        let is_crossed =
            |area: &Area| self.stems.iter().any(|stem| stem.part_within(*area).is_some());
        let area = candidates.filter(is_free).min_by_key(is_crossed)?;
        self.taken.push(area);
        // The first line stays next to the ring.
        let is_above = area.middle().y < anchor.point().y;
        let labels = lines.iter().zip(0..).map(|((text, font, role), row)| {
            let down = step * row + step / 2;
            let y = if is_above { area.bottom() - down } else { area.top + down };
            font.label(text, Point { y, ..area.middle() }, Anchor::Middle, *role)
        });
        Some(labels.collect())
    }
}

/// Returns the fullest statement of the rule that fits inside the arrow. It names the key if nothing else does.
fn middle(
    facts: &Facts,
    Rim { layout, taken, .. }: &Rim<'_>,
    walk: &Walk,
    discs: &Discs,
    (replicas, needs_name): (&[Rc<str>], bool),
) -> Vec<Label> {
    let room = discs.arrow_radius - 3.0;
    let [_, names] = match facts.hides_walk {
        true => page::kept_by(&facts.key_name, &[words::UNKNOWN.into()]),
        false => page::kept_by(&facts.key_name, replicas),
    };
    let is_free = |label: &Label| {
        let far = |middle: f64, from: i32, to: i32| {
            (f64::from(from) / 10.0 - middle).abs().max((f64::from(to) / 10.0 - middle).abs())
        };
        let area = label.area;
        let corner = PointF {
            x: far(layout.center.x, area.left, area.right()),
            y: far(layout.center.y, area.top, area.bottom()),
        };
        corner.distance(PointF::default()) <= room && !taken.iter().any(|other| other.meets(area))
    };
    let subject = match facts.key_number.filter(|_| facts.numbered.is_some()) {
        Some(number) => ranges::key_at(&facts.key_name, number),
        None => facts.key_name.to_string(),
    };
    let captions = match replicas.len() {
        count @ 2.. if !walk.is_fixed && facts.has_virtual_nodes() => {
            words::distinct_captions(&subject, count)
        }
        count => words::captions(&subject, count, walk.is_fixed),
    };
    let named = vec![facts.key_name.to_string(), words::KEPT_BY.to_owned()];
    let captions = captions.into_iter().chain(needs_name.then_some(named));
    let captions = captions.chain([vec![words::KEPT_BY.to_owned()]]);
    let mut choices = captions.flat_map(|caption| {
        [(12.0, 15.0), (11.0, 12.0)].map(|(small, large)| {
            let (small, large) = (layout.font(small, 500), layout.font(large, 700));
            // A line that doesn't fit rules the choice out, so it's never cut.
            let fitting = names[..2].iter().find(|text| large.width(text) <= tenths(room * 1.7));
            let names = fitting.unwrap_or(&names[0]);
            let lines = caption.iter().map(|text| match **text == *facts.key_name {
                true => (text.as_str(), Font { weight: 700, ..small }, Role::KeyName),
                false => (text.as_str(), small, Role::KeptBy),
            });
            let lines = lines.chain([(names.as_str(), large, Role::Keepers)]);
            let mut y =
                layout.center.y - lines.clone().map(|(_, font, _)| font.size * 0.6).sum::<f64>();
            let labels = lines.map(|(text, font, role)| {
                y += font.size * 1.2;
                let at = PointF { y: y - font.size * 0.6, ..layout.center };
                font.label(text, at.point(), Anchor::Middle, role)
            });
            labels.collect::<Vec<Label>>()
        })
    });
    choices.find(|labels| labels.iter().all(is_free)).unwrap_or_default()
}
