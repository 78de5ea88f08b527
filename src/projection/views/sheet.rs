//! The views' drawing kit. Its functions make marks on the stage. A sheet applies them to one part of it, in
//! unscaled CSS pixels from that part's upper left corner.

use crate::depiction::{
    Anchor, Area, Drawing, Hue, Mark, Point, Role, Shape, Spot, SpotTarget, StageAction,
    StageButton, point_attr, push_point, px,
};
use crate::projection::layout::{Layout, PointF, tenths};
use crate::projection::pieces::TEXT;
use crate::projection::pieces::cart::Chip;
use crate::projection::route::Route;
use crate::projection::typeset::{Font, anchored};
use crate::text::width::wrap;

#[derive(Clone, Copy, Debug)]
pub(super) struct Slot {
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

    pub fn bottom(self) -> f64 {
        self.top + self.height
    }

    pub fn meets(self, other: Self) -> bool {
        self.left < other.right()
            && other.left < self.right()
            && self.top < other.bottom()
            && other.top < self.bottom()
    }

    pub fn right(self) -> f64 {
        self.left + self.width
    }
}

/// A text's font size, weight and color.
#[derive(Clone, Copy, Debug)]
pub(super) struct Style {
    pub size: f64,
    pub weight: u16,
    pub role: Role,
    pub hue: Hue,
}

pub(super) const NOTE: Style =
    Style { size: TEXT, weight: 500, role: Role::Muted, hue: Hue::Neutral };
pub(super) const NAME: Style = Style { weight: 650, role: Role::Ink, ..NOTE };
pub(super) const VALUE: Style = Style { size: 13.0, ..NAME };

impl Style {
    pub const fn hued(self, hue: Hue) -> Self {
        Self { role: Role::Hued, hue, ..self }
    }
}

pub(super) struct Sheet<'a> {
    pub layout: &'a Layout,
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
        let (width, height) =
            (self.layout.unscaled(self.room.width), self.layout.unscaled(self.room.height));
        Slot { left: 0.0, top: 0.0, width, height }
    }

    pub fn point(&self, (x, y): (f64, f64)) -> Point {
        Point { x: self.room.left + self.layout.units(x), y: self.room.top + self.layout.units(y) }
    }

    pub fn area(&self, slot: Slot) -> Area {
        let Point { x: left, y: top } = self.point((slot.left, slot.top));
        let (width, height) = (self.layout.units(slot.width), self.layout.units(slot.height));
        Area { left, top, width, height }
    }

    fn font(&self, style: Style) -> Font {
        self.layout.font(style.size, style.weight)
    }

    /// Measures a text, with a little slack for rounding.
    pub fn width(&self, style: Style, text: &str) -> f64 {
        self.layout.unscaled(self.font(style).width(text) + 2)
    }

    fn push(&mut self, hue: Hue, mark: Mark) {
        add(&mut self.drawing.above, hue, mark);
    }

    /// Adds the marks of a small drawing, such as a chip or a cross. They have their own colors, so no hue is applied.
    pub fn add_piece(&mut self, marks: Vec<Mark>) {
        self.drawing.above.push(Shape { hue: Hue::Neutral, marks });
    }

    /// Returns the rectangle that `chip` covers when centered on `middle`.
    pub fn chip_slot(&self, chip: &Chip, middle: (f64, f64)) -> Slot {
        Slot::around(
            middle,
            self.layout.unscaled(chip.size.width),
            self.layout.unscaled(chip.size.height),
        )
    }

    pub fn chip(&mut self, chip: &Chip, slot: Slot) {
        self.add_piece(chip.marks(self.point((slot.left, slot.top))));
    }

    /// Writes the first of `texts` that fits the slot's width, or shortens the last.
    pub fn text<T: AsRef<str>>(&mut self, slot: Slot, anchor: Anchor, style: Style, texts: &[T]) {
        let font = self.font(style);
        let text = self.layout.fitted(font, texts, self.layout.units(slot.width));
        let (middle, y) = slot.middle();
        let x = anchored(anchor, [slot.left, middle, slot.right()]);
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
        self.push(hue, polyline(points.iter().map(|at| self.point(*at)), role));
    }

    /// Draws many dots as one path.
    pub fn dots(&mut self, middles: impl Iterator<Item = (f64, f64)>, size: f64, hue: Hue) {
        let mut path = String::new();
        middles.for_each(|at| add_dot(&mut path, self.point(at), self.layout.units(size / 2.0)));
        self.push(hue, Role::Solid.path(path));
    }

    /// Makes the rectangle `slot` clickable. Pressing it acts like pressing the disc of `node`.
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
        let scaled = Layout { scale: self.layout.scale * head / HEAD, ..self.layout.clone() };
        self.push(hue, arrowhead(&scaled, from, tip));
    }

    /// Adds a button, which `paint` draws. That drawing isn't part of the picture, so exports leave it out.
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

    /// Adds a button that picks version `id` for comparison.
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

/// Adds a mark on top of `shapes`. Consecutive marks of one hue share a shape.
pub(super) fn add(shapes: &mut Vec<Shape>, hue: Hue, mark: Mark) {
    match shapes.last_mut() {
        Some(last) if last.hue == hue => last.marks.push(mark),
        _ => shapes.push(Shape { hue, marks: vec![mark] }),
    }
}

/// Returns a plain disc that covers the ring and `rim` CSS pixels around it. During a network partition it hides the sides'
/// tints, because the ring's hashes belong to no side.
pub(super) fn island(layout: &Layout, rim: f64) -> Shape {
    let radius = tenths(layout.radius + rim);
    let area = Area::around(layout.center.point(), 2 * radius, 2 * radius);
    Shape { hue: Hue::Neutral, marks: vec![Role::Backing.boxed(area, radius)] }
}

/// Appends a disc to an SVG path.
pub(super) fn add_dot(path: &mut String, middle: Point, radius: i32) {
    add_dots(path, &[middle], radius);
}

/// Appends discs of one size to an SVG path. Their shared outline is formatted only once, because a queue draws hundreds of
/// discs on every frame.
pub(super) fn add_dots(path: &mut String, middles: &[Point], radius: i32) {
    let outline = format!("a{0} {0} 0 1 0 {1} 0a{0} {0} 0 1 0 -{1} 0", px(radius), px(2 * radius));
    for middle in middles {
        path.push('M');
        push_point(path, Point { x: middle.x - radius, ..*middle });
        path.push_str(&outline);
    }
}

pub(super) fn line(from: Point, to: Point, role: Role) -> Mark {
    polyline([from, to], role)
}

pub(super) fn polyline(points: impl IntoIterator<Item = Point>, role: Role) -> Mark {
    role.path(crate::depiction::polyline(&Vec::from_iter(points)))
}

/// Returns a line with an arrowhead at `to`.
pub(super) fn arrow(layout: &Layout, from: Point, to: Point, role: Role) -> [Mark; 2] {
    let route = Route { from: from.into(), to: to.into() };
    let neck = route.beside(route.to, -HEAD * layout.scale, 0.0);
    [line(from, neck.point(), role), arrowhead(layout, route.from, route.to)]
}

/// An arrowhead's length in unscaled CSS pixels.
pub(super) const HEAD: f64 = 9.0;

/// Returns an arrowhead at `tip` that points away from `from`.
pub(super) fn arrowhead(layout: &Layout, from: PointF, tip: PointF) -> Mark {
    let (route, length) = (Route { from, to: tip }, HEAD * layout.scale);
    let barb = |side: f64| point_attr(route.beside(tip, -length, side * length * 0.55).point());
    Role::Solid.path(format!("M{}L{}L{}z", barb(1.0), point_attr(tip.point()), barb(-1.0)))
}

/// Returns a mark for the first of `texts` that fits into `area`, or `None` if none fits.
pub(super) fn text(
    font: Font,
    texts: &[impl AsRef<str>],
    area: Area,
    anchor: Anchor,
    role: Role,
) -> Option<Mark> {
    let fits =
        |text: &&str| font.width(text) <= area.width && tenths(font.size * 1.05) <= area.height;
    let text = texts.iter().map(AsRef::as_ref).find(fits)?;
    let x = anchored(anchor, [area.left, area.middle().x, area.right()]);
    Some(Mark::Text(font.label(text, Point { x, ..area.middle() }, anchor, role)))
}

/// Cuts `height` off the top of `room` and returns it.
pub(super) fn take_top(room: &mut Area, height: i32) -> Area {
    let taken = Area { height: height.min(room.height), ..*room };
    *room = Area { top: taken.bottom(), height: room.height - taken.height, ..*room };
    taken
}
