//! Colors the marks of cards and tags by their roles, as `www/stage.css` does on the page.

use crate::export::palette::Palette;
use crate::export::{Color, Paint, Picture};
use crate::scene::{CardTone, Mark, MemberStatus, NodeGlyph, NodeState};

pub(super) struct Card {
    colors: &'static Palette,
    hue: Color,
    dashes: &'static [u8],
    /// Whether it has the heavy outline and filled name of a replica.
    is_replica: bool,
}

impl Card {
    pub fn tag(colors: &'static Palette) -> Self {
        Self::toned(CardTone::Warning, colors)
    }

    pub fn toned(tone: CardTone, colors: &'static Palette) -> Self {
        let hue = match tone {
            CardTone::Idle => colors.muted,
            CardTone::Active => colors.accent,
            CardTone::Good => colors.good,
            CardTone::Warning => colors.warn_line,
            CardTone::Bad => colors.bad,
        };
        Self { colors, hue, dashes: &[], is_replica: false }
    }

    pub fn node(node: &NodeGlyph, colors: &'static Palette) -> Self {
        let (hue, dashes): (_, &[u8]) = match node.state {
            _ if node.member_status == MemberStatus::Left => (colors.muted, &[2, 3]),
            NodeState::Down => (colors.muted, &[5, 4]),
            NodeState::Paused => (colors.node(node.color), &[12, 4]),
            NodeState::Up => (colors.node(node.color), &[]),
        };
        Self { colors, hue, dashes, is_replica: node.replica.is_some() }
    }

    pub fn draw(&self, marks: &[Mark], out: &mut Picture) {
        for mark in marks {
            match mark {
                Mark::Box { area, corner, role } => out.rectangle(*area, *corner, self.paint(role)),
                Mark::Path { path, role } => out.path(path, self.paint(role)),
                Mark::Text(label) => out.text(label, self.ink(label.role)),
            }
        }
    }

    fn paint(&self, role: &str) -> Paint {
        let Self { colors, hue, dashes, is_replica } = *self;
        if let Some((kind, Ok(index))) =
            role.split_once(" version-").map(|(kind, index)| (kind, index.parse()))
        {
            let color = colors.version(index);
            return match kind {
                "chip" => Paint::line(color, 12).filled(colors.tint(color, 10)),
                _ => Paint::solid(color),
            };
        }
        let outline = Paint::line(hue, if is_replica { 30 } else { 13 }).dashed(dashes);
        let behind_name = if is_replica { hue } else { colors.ground };
        match role {
            "card name-back" => outline.filled(behind_name),
            "name-back" => Paint::line(hue, 13).filled(behind_name),
            "chip" => Paint::solid(colors.tint(colors.muted, 16)),
            "place-back" => Paint::solid(hue),
            "person" => Paint::solid(colors.muted),
            "crown" if dashes.is_empty() => Paint::solid(colors.warn_line),
            "crown" => Paint::line(hue, 10),
            _ => outline.filled(colors.ground),
        }
    }

    /// Returns the color of a text. Later classes in `role` override earlier ones.
    pub fn ink(&self, role: &str) -> Color {
        let colors = self.colors;
        role.split(' ').fold(colors.ink, |ink, class| match class {
            "name" if !self.is_replica => self.hue,
            "name" | "on-badge" => colors.ground,
            "status" | "place" | "why" | "kept-by" => colors.muted,
            "is-active" | "key-name" => colors.accent,
            "is-good" => colors.good,
            "is-warning" | "tag-text" | "link-text" => colors.warn,
            "is-bad" => colors.bad,
            _ => ink,
        })
    }
}
