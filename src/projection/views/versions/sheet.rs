//! The picture's drawing surface. Its coordinates are unscaled CSS pixels from its upper left corner.

use crate::projection::layout::{Layout, PointF};
use crate::projection::typeset::Font;
use crate::projection::views::sketch;
use crate::scene::{
    Anchor, Area, Drawing, Hue, Mark, Point, Role, Spot, SpotTarget, StageAction, StageButton,
};
use crate::text::width::wrap;

#[derive(Clone, Copy, Debug)]
pub(in crate::projection::views) struct Slot {
    pub left: f64,
    pub top: f64,
    pub width: f64,
    pub height: f64,
}

impl Slot {
    pub fn around((x, y): (f64, f64), width: f64, height: f64) -> Self {
        Self { left: x - width / 2.0, top: y - height / 2.0, width, height }
    }

    /// Returns the full-width part that starts `down` below the top.
    pub fn band(self, down: f64, height: f64) -> Self {
        Self { top: self.top + down, height, ..self }
    }

    /// Returns the full-height part that starts `across` from the left.
    pub fn column(self, across: f64, width: f64) -> Self {
        Self { left: self.left + across, width, ..self }
    }

    pub fn inset(self, across: f64, down: f64) -> Self {
        Self::around(self.middle(), self.width - 2.0 * across, self.height - 2.0 * down)
    }

    pub fn middle(self) -> (f64, f64) {
        (self.left + self.width / 2.0, self.top + self.height / 2.0)
    }

    pub fn right(self) -> f64 {
        self.left + self.width
    }
}

/// How a text is set.
#[derive(Clone, Copy, Debug)]
pub(in crate::projection::views) struct Style {
    pub size: f64,
    pub weight: u16,
    pub role: Role,
    pub hue: Hue,
}

pub(in crate::projection::views) const NOTE: Style =
    Style { size: 12.0, weight: 500, role: Role::Muted, hue: Hue::Neutral };
pub(in crate::projection::views) const NAME: Style = Style { weight: 650, role: Role::Ink, ..NOTE };
pub(in crate::projection::views) const VALUE: Style = Style { size: 13.0, ..NAME };

impl Style {
    pub const fn hued(self, hue: Hue) -> Self {
        Self { role: Role::Hued, hue, ..self }
    }
}

pub(in crate::projection::views) struct Sheet<'a> {
    layout: &'a Layout,
    room: Area,
    drawing: Drawing,
}

impl<'a> Sheet<'a> {
    pub fn new(layout: &'a Layout, room: Area) -> Self {
        Self { layout, room, drawing: Drawing::default() }
    }

    pub fn finish(self, description: String) -> Drawing {
        Drawing { description: description.into(), ..self.drawing }
    }

    pub fn whole(&self) -> Slot {
        let (width, height) = (self.length(self.room.width), self.length(self.room.height));
        Slot { left: 0.0, top: 0.0, width, height }
    }

    fn length(&self, tenths: i32) -> f64 {
        f64::from(tenths) / 10.0 / self.layout.scale
    }

    fn point(&self, (x, y): (f64, f64)) -> Point {
        Point { x: self.room.left + self.layout.units(x), y: self.room.top + self.layout.units(y) }
    }

    fn area(&self, slot: Slot) -> Area {
        let Point { x: left, y: top } = self.point((slot.left, slot.top));
        let (width, height) = (self.layout.units(slot.width), self.layout.units(slot.height));
        Area { left, top, width, height }
    }

    fn font(&self, style: Style) -> Font {
        self.layout.font(style.size, style.weight)
    }

    /// Measures a text, with a little slack for rounding.
    pub fn width(&self, style: Style, text: &str) -> f64 {
        self.length(self.font(style).width(text) + 2)
    }

    fn push(&mut self, hue: Hue, mark: Mark) {
        sketch::add(&mut self.drawing.above, hue, mark);
    }

    /// Writes the first of `texts` that fits the slot's width, or shortens the last.
    pub fn text<T: AsRef<str>>(&mut self, slot: Slot, anchor: Anchor, style: Style, texts: &[T]) {
        let font = self.font(style);
        let text = font.fitted(texts, self.layout.units(slot.width));
        let (middle, y) = slot.middle();
        let x = sketch::anchored(anchor, [slot.left, middle, slot.right()]);
        if !text.is_empty() && text != "…" {
            let label = font.label(&text, self.point((x, y)), anchor, style.role);
            self.push(style.hue, Mark::Text(label));
        }
    }

    /// Breaks a text into lines at spaces.
    pub fn wrapped(&self, style: Style, text: &str, width: f64) -> Vec<String> {
        let lines = wrap(text, " ", &|line| self.width(style, line) <= width);
        lines.into_iter().map(str::to_owned).collect()
    }

    pub fn boxed(&mut self, slot: Slot, corner: f64, role: Role, hue: Hue) {
        self.push(hue, role.boxed(self.area(slot), self.layout.units(corner)));
    }

    pub fn line(&mut self, points: &[(f64, f64)], role: Role, hue: Hue) {
        self.push(hue, sketch::polyline(points.iter().map(|at| self.point(*at)), role));
    }

    /// Draws many dots as one path.
    pub fn dots(&mut self, middles: impl Iterator<Item = (f64, f64)>, size: f64, hue: Hue) {
        let mut path = String::new();
        middles.for_each(|at| {
            sketch::add_dot(&mut path, self.point(at), self.layout.units(size / 2.0))
        });
        self.push(hue, Role::Solid.path(path));
    }

    /// Lets a press on `slot` act like one on the node's card.
    pub fn node_spot(&mut self, slot: Slot, node: u16) {
        self.drawing.spots.push(Spot { area: self.area(slot), target: SpotTarget::Node(node) });
    }

    /// Draws a line through at least two points, with an arrowhead at the last.
    pub fn arrow(&mut self, points: &[(f64, f64)], head: f64) {
        self.hued_arrow(points, head, (Role::ThinLine, Hue::Neutral));
    }

    pub fn hued_arrow(&mut self, points: &[(f64, f64)], head: f64, (role, hue): (Role, Hue)) {
        let [.., from, tip] = *points else { return };
        self.line(points, role, hue);
        let [from, tip] = [from, tip].map(|at| PointF::from(self.point(at)));
        let scaled =
            Layout { scale: self.layout.scale * head / sketch::HEAD, ..self.layout.clone() };
        self.push(hue, sketch::arrowhead(&scaled, from, tip));
    }

    /// Adds a button whose face is what `paint` draws, so that exports leave it out.
    pub fn action(
        &mut self,
        slot: Slot,
        label: String,
        action: StageAction,
        paint: impl FnOnce(&mut Self),
    ) {
        let picture = std::mem::take(&mut self.drawing.above);
        paint(self);
        let face = std::mem::replace(&mut self.drawing.above, picture);
        let (area, label) = (self.area(slot), label.into());
        let button = StageButton { area, label, face, is_pressed: None, is_enabled: true, action };
        self.drawing.buttons.push(button);
    }

    /// Adds the button that picks a version.
    pub fn button(&mut self, slot: Slot, id: u32, label: String, is_picked: bool) {
        self.drawing.buttons.push(StageButton {
            area: self.area(slot),
            label: label.into(),
            face: Vec::new(),
            is_pressed: Some(is_picked),
            is_enabled: true,
            action: StageAction::CompareVersion(id),
        });
    }
}
