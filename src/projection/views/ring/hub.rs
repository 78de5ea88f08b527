//! Draws the hub (the middle of the ring), which shows a request's quorum slots and outcome. Between requests it names
//! the replicas, and under traffic it gives the share of saved visits.

use super::band::sector;
use super::geometry::Geometry;
use crate::checked::narrow;
use crate::depiction::{
    Anchor, Area, CardTone, Hue, Label, Piece, Point, QuorumResult, Role, Shape, Subject,
};
use crate::dynamo::ids::NodeId;
use crate::projection::facts::{Facts, RingFacts, ShopFacts, Tokens};
use crate::projection::layout::tenths;
use crate::projection::pieces::{GAP, GAP_SMALL, TEXT_LARGE, TEXT_SMALL, slots};
use crate::projection::request::QuorumProgress;
use crate::projection::typeset::Font;
use crate::text::page::odd_reads;
use crate::text::page::{self, Texts, pieces as words, ranges, ring, shop};
use crate::time::SimTime;
use std::ops::Range;

/// The hub uses its smallest text up to this radius. A hub also names the client once its radius reaches `ROOMY_RADIUS`, or
/// `ROOMY_WIDE_RADIUS` in a wide layout. All three radii are in unscaled CSS pixels.
const PLAIN_RADIUS: f64 = 52.0;
const ROOMY_RADIUS: f64 = 58.0;
const ROOMY_WIDE_RADIUS: f64 = 56.0;

#[derive(Default)]
pub(super) struct Hub {
    pub pieces: Vec<Piece>,
    pub words: Vec<Label>,
    /// The contents of the hub as text, for screen readers.
    pub description: String,
}

/// One line of text in the hub, with wordings of several lengths.
struct Line {
    texts: Texts,
    letters: f64,
    role: Role,
}

impl Line {
    const fn caption(texts: Texts) -> Self {
        Self { texts, letters: TEXT_SMALL, role: Role::KeptBy }
    }

    const fn strong(texts: Texts, role: Role) -> Self {
        Self { texts, letters: TEXT_LARGE, role }
    }
}

impl Geometry {
    pub(super) fn hub(&self, ring: &RingFacts, facts: &Facts) -> Hub {
        let mut hub = match (&ring.shop, &facts.request) {
            (Some(shop), _) => self.shop_hub(ring, shop),
            (None, Some(request)) => self.request_hub(facts, request),
            (None, None) => self.idle_hub(ring, facts),
        };
        let role = match facts.request.as_ref().map(QuorumProgress::tone) {
            Some(CardTone::Good) => Role::HubGood,
            Some(CardTone::Warning) => Role::HubWarning,
            Some(CardTone::Bad) => Role::HubBad,
            _ => Role::Hub,
        };
        let area = self.hub_area();
        let corner =
            if self.frame.banner.is_some() { self.layout.units(7.0) } else { area.height / 2 };
        if !hub.words.is_empty() {
            hub.pieces.insert(0, Piece::new(Subject::Hub, area, vec![role.boxed(area, corner)]));
        }
        if ring.shop.is_none() {
            let is_fixed = ring.ring.fixed_walk(ring.key.id).is_some();
            let placement = match &*ring.key_name {
                "" => ring::WITHOUT_KEY.to_owned(),
                key => ring::description(key, &facts.names(&ring.replicas), is_fixed),
            };
            hub.description = format!("{placement} {}", hub.description).trim_end().to_owned();
        }
        hub
    }

    pub(super) fn hub_area(&self) -> Area {
        self.frame.banner.unwrap_or_else(|| {
            Area::around(self.layout.center.point(), 0, 0).grown(tenths(self.frame.hub))
        })
    }

    /// Returns how much larger than usual the contents of the hub are drawn.
    fn hub_zoom(&self) -> f64 {
        (self.frame.hub / self.layout.scale / PLAIN_RADIUS).clamp(1.0, 1.25)
    }

    /// Returns the free width inside the hub, at the distance `reach` above or below its middle. `reach` and the result are
    /// in tenths of a pixel.
    fn chord(&self, reach: i32) -> i32 {
        let radius = self.frame.hub * 0.92;
        tenths(2.0 * (radius.powi(2) - (f64::from(reach) / 10.0).powi(2)).max(0.0).sqrt())
    }

    fn pitch(&self, line: &Line) -> i32 {
        tenths(self.layout.font(line.letters * self.hub_zoom(), 700).size * 1.22)
    }

    /// Writes lines downward from the top of `column`. Returns their labels, and whether all of them fit.
    fn write(&self, lines: &[Line], column: Area) -> (Vec<Label>, bool) {
        let mut labels = Vec::new();
        let mut all_fit = true;
        let mut top = column.top;
        for line in lines {
            let at = Point { y: top + self.pitch(line) / 2, ..column.middle() };
            let room = |font: Font| match self.frame.banner {
                Some(_) => column.width,
                None => self
                    .chord((at.y - self.layout.center.point().y).abs() + tenths(0.36 * font.size)),
            };
            let weight = if line.role == Role::KeptBy { 600 } else { 700 };
            let fonts = [line.letters * self.hub_zoom(), line.letters, TEXT_SMALL]
                .map(|it| self.layout.font(it, weight));
            let mut options = line.texts.iter().flat_map(|text| fonts.map(|font| (text, font)));
            let fitting = options.clone().find(|(text, font)| font.width(text) <= room(*font));
            all_fit &= fitting.is_some();
            if let Some((text, font)) = fitting.or_else(|| options.next_back()) {
                labels.push(font.label(
                    &self.layout.fitted(font, &[text], column.width),
                    at,
                    Anchor::Middle,
                    line.role,
                ));
            }
            top += self.pitch(line);
        }
        (labels, all_fit)
    }

    fn height(&self, lines: &[Line]) -> i32 {
        lines.iter().map(|line| self.pitch(line)).sum()
    }

    /// Writes the first set of lines in `choices` that fits in the hub. If none fits, writes the last. The text is
    /// centered.
    fn write_fullest(&self, choices: &[Vec<Line>]) -> Vec<Label> {
        let room = self.hub_area().grown(-self.layout.units(GAP_SMALL));
        let mut written = Vec::new();
        for lines in choices {
            let (labels, all_fit) =
                self.write(lines, Area::around(room.middle(), room.width, self.height(lines)));
            written = labels;
            let is_even = written
                .windows(2)
                .all(|pair| pair[0].role != pair[1].role || pair[0].size == pair[1].size);
            if all_fit && is_even && self.height(lines) <= room.height {
                break;
            }
        }
        written
    }

    fn idle_hub(&self, ring: &RingFacts, facts: &Facts) -> Hub {
        if ring.key_name.is_empty() {
            return Hub::default();
        }
        let count = ring.replicas.len();
        let replicas =
            if count == 0 { vec![ring::UNKNOWN.into()] } else { facts.names(&ring.replicas) };
        let subject = match ring.key_number {
            Some(number) if ring.numbered.is_some() => ranges::key_at(&ring.key_name, number),
            _ => ring.key_name.to_string(),
        };
        let [kept_by, names] = page::kept_by(&subject, &replicas);
        if facts.avoids_terms {
            let lines = vec![
                Line::caption(vec![ring::KEPT_BY.to_owned()]),
                Line::strong(names, Role::Keepers),
            ];
            return Hub { words: self.write_fullest(&[lines]), ..Hub::default() };
        }
        let is_fixed = ring.ring.fixed_walk(ring.key.id).is_some();
        let captions = if count > 1 && !is_fixed && ring.tokens != Tokens::AtDiscs {
            ring::distinct_captions(&subject, count)
        } else {
            ring::captions(&subject, count, is_fixed)
        };
        let mut choices: Vec<Vec<Line>> = Vec::new();
        for caption in captions {
            let lines = caption.into_iter().map(|text| Line::caption(vec![text]));
            choices.push(lines.chain([Line::strong(names[..2].to_vec(), Role::Keepers)]).collect());
        }
        choices.push(vec![Line::caption(kept_by), Line::strong(names, Role::Keepers)]);
        Hub { words: self.write_fullest(&choices), ..Hub::default() }
    }

    fn shop_hub(&self, ring: &RingFacts, facts: &ShopFacts) -> Hub {
        let failing = facts.failing_carts(&ring.ring);
        let mut lines = match &facts.saved {
            Some(saved) => {
                let role = if saved.is_nearly_all { Role::StatusGood } else { Role::StatusBad };
                let share = Line::strong(vec![saved.percent.clone()], role);
                let letters = if self.frame.banner.is_some() { TEXT_LARGE } else { 22.0 };
                vec![
                    Line { letters, ..share },
                    Line::caption(words::saved_during(&saved.seconds).into()),
                ]
            }
            None => shop::visited(facts.carts.len()).map(|text| Line::caption(vec![text])).into(),
        };
        if failing > 0 && self.frame.banner.is_none() {
            lines.push(Line {
                role: Role::StatusBad,
                ..Line::caption(words::without_quorum(failing))
            });
        }
        Hub {
            words: self.write_fullest(&[lines]),
            description: shop::describe(facts.carts.len(), failing),
            pieces: Vec::new(),
        }
    }

    fn title(&self, facts: &Facts, request: &QuorumProgress, client: &str) -> Vec<Line> {
        let QuorumProgress { kind, phase, needed, .. } = *request;
        let subject = words::request(client, kind);
        let amount =
            if request.is_setting { words::setting(kind, needed) } else { needed.to_string() };
        let roomy = if self.frame.is_wide { ROOMY_WIDE_RADIUS } else { ROOMY_RADIUS };
        let is_roomy = self.frame.hub >= roomy * self.layout.scale && request.conditions.len() == 1;
        if needed == 0 {
            vec![Line::caption([vec![subject], words::title(kind, phase, None)].concat())]
        } else if facts.avoids_terms {
            vec![Line::caption(words::plain_title(kind, needed))]
        } else if is_roomy && phase.is_none() {
            let short = if facts.has_rival {
                vec![client.to_owned()]
            } else {
                words::title(kind, None, None)
            };
            let whose = [vec![subject], short].concat();
            vec![Line::caption(whose), Line::caption(vec![words::needs(&amount)])]
        } else if facts.has_rival {
            vec![Line::caption(words::rival_title(client, kind, phase, &amount))]
        } else {
            vec![Line::caption(words::title(kind, phase, Some(&amount)))]
        }
    }

    fn request_hub(&self, facts: &Facts, request: &QuorumProgress) -> Hub {
        let layout = &self.layout;
        let client = facts.clients.get(usize::from(request.client.0)).or(facts.clients.last());
        let client = client.map_or("", |it| &it.glyph.name);
        let subject = words::request(client, request.kind);
        let title = self.title(facts, request, client);
        let worded = if facts.avoids_terms { words::plain_result } else { words::result };
        let results = match &request.verdict {
            Some(finding) => odd_reads::result(finding),
            None => worded(request.result, request.filled, request.needed),
        };
        let mut result = [Line::strong(results.clone(), Role::status(request.tone()))];
        let rows = narrow::<i32>(request.conditions.len());
        let mut column = self.hub_area().grown(-layout.units(GAP_SMALL));
        let text_height = self.height(&title) + self.height(&result);
        let (room, between) = if self.frame.banner.is_some() {
            let width = column.width - layout.units(68.0);
            column.width -= width;
            let height = if rows > 1 { column.height } else { layout.units(24.0) };
            (
                Area::around(
                    Point { x: column.right() + width / 2, ..column.middle() },
                    width,
                    height,
                ),
                0,
            )
        } else {
            let height = layout.units(self.hub_zoom() * if rows > 1 { 35.0 } else { 26.0 });
            let down = (self.height(&title) - self.height(&result)) / 2;
            let middle = Point { y: column.middle().y + down, ..column.middle() };
            let width = self.chord(down.abs() + if rows > 1 { height * 3 / 4 } else { height / 4 });
            let between =
                if request.needed == 0 { 0 } else { height + layout.units(GAP * self.hub_zoom()) };
            (Area::around(middle, width, height), between)
        };
        let drawn = slots::draw(layout, facts, request, room);
        // A count in place of the slots needn't be said twice.
        if drawn.pieces.is_empty()
            && matches!(request.result, QuorumResult::Waiting | QuorumResult::Met)
        {
            result[0].texts = vec![words::without_count(request.result).to_owned()];
        }
        column.top = column.middle().y - (text_height + between) / 2;
        let mut labels = self.write(&title, column).0;
        labels.extend(drawn.labels);
        column.top += self.height(&title) + between;
        labels.extend(self.write(&result, column).0);
        let counted: Vec<NodeId> = request.counted.iter().map(|it| it.holder).collect();
        let description =
            words::spoken(&subject, request.needed, &facts.names(&counted), &results[0]);
        Hub { pieces: drawn.pieces, words: labels, description }
    }

    /// Draws the time left in `wait` as an arc around the hub. If the layout has a banner instead of a hub, it draws a bar.
    pub(in crate::projection) fn countdown(&self, wait: &Range<SimTime>, now: SimTime) -> Shape {
        let whole = wait.end.since(wait.start).as_us().max(1);
        let left = wait.end.since(now.min(wait.end)).as_us().min(whole) as f64 / whole as f64;
        let thickness = GAP_SMALL * self.layout.scale;
        let mark = match self.frame.banner {
            Some(banner) => {
                let inner = banner.grown(-self.layout.units(GAP));
                let height = tenths(thickness);
                let width = tenths(f64::from(inner.width) / 10.0 * left);
                Role::KeyWalk.boxed(
                    Area { top: banner.bottom() - height / 2, width, height, ..inner },
                    height / 2,
                )
            }
            None => {
                Role::KeyWalk.path(sector(&self.layout, (0.0, left), self.frame.hub, thickness))
            }
        };
        Shape { hue: Hue::Accent, marks: vec![mark] }
    }
}
