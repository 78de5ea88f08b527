//! Adds the handle by which the user drags the key, and marks where a dragged key came from.

use super::track::Track;
use crate::checked::truncate;
use crate::depiction::{
    Area, Dial, Drawing, Hue, Role, Spot, SpotTarget, StageAction, StageButton,
};
use crate::projection::pieces::disc::circle;
use crate::projection::ring::turn;
use crate::projection::views::sheet::add;
use crate::text::page::ring as words;

/// The width of the handle, in tenths of a CSS pixel. WCAG 2.5.8 asks for this much.
const HANDLE: i32 = 240;

impl Track<'_> {
    pub fn draw_key_handle(&self, drawing: &mut Drawing) {
        let Some(dot) = self.key_dot() else { return };
        let (facts, layout, zero) =
            (self.facts, &self.geometry.layout, self.geometry.placement.zero);
        if let Some((_, home)) = facts.held_key {
            let middle = layout.at(zero + turn(home), self.geometry.token_radius()).point();
            let ghost = circle(Role::Ghost, Area::around(middle, dot.width, dot.height));
            add(&mut drawing.below, Hue::Accent, ghost);
        }
        let area = Area::around(dot.middle(), HANDLE, HANDLE);
        let Some((given, number)) = facts.dial.as_ref().zip(facts.key_number) else {
            return drawing.spots.push(Spot { area: dot, target: SpotTarget::KeyDot });
        };
        let dial = Dial {
            center: layout.center.point(),
            zero: truncate(zero * f64::from(Dial::TURN)),
            from: given.from,
            to: given.to,
            number,
        };
        let is_placed = facts.is_key_placed || facts.held_key.is_some();
        drawing.buttons.push(StageButton {
            area,
            label: words::key_handle(&facts.key_name, number, is_placed).into(),
            face: Vec::new(),
            is_pressed: None,
            is_enabled: true,
            action: StageAction::MoveKey(dial),
        });
    }
}
