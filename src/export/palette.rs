//! The colors of exported pictures. They repeat `www/tokens.css`, because slide programs can't resolve CSS
//! variables.

use crate::scene::{FlightRole, NodeColor};
use std::fmt;

/// The background that a picture is drawn for.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[cfg_attr(not(target_arch = "wasm32"), derive(clap::ValueEnum))]
pub enum Look {
    #[default]
    White,
    Black,
    /// Black and gray on white.
    Print,
}

impl Look {
    pub const ALL: [Self; 3] = [Self::White, Self::Black, Self::Print];

    pub(super) fn palette(self) -> &'static Palette {
        match self {
            Self::White => &WHITE,
            Self::Black => &BLACK,
            Self::Print => &PRINT,
        }
    }
}

/// An opaque sRGB color, displayed as `#rrggbb`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Color(u32);

impl fmt::Display for Color {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "#{:06x}", self.0)
    }
}

pub(super) struct Palette {
    pub ground: Color,
    pub ink: Color,
    pub muted: Color,
    pub accent: Color,
    pub good: Color,
    pub warn: Color,
    pub warn_line: Color,
    pub bad: Color,
    pub repair: Color,
    nodes: [u32; 8],
    versions: [u32; 4],
}

const WHITE: Palette = Palette {
    ground: Color(0xffffff),
    ink: Color(0x1a2130),
    muted: Color(0x626c7d),
    accent: Color(0x2457d6),
    good: Color(0x00694f),
    warn: Color(0x8a4f00),
    warn_line: Color(0xc27a14),
    bad: Color(0xb3261e),
    repair: Color(0x8540a8),
    nodes: [0x0072b2, 0xbf5700, 0x00755a, 0xa8487f, 0x806600, 0x3f4a5c, 0x5b3fc4, 0x8f5a1e],
    versions: [0x007c89, 0x7a3cd6, 0x5f7d00, 0xb8288d],
};

const BLACK: Palette = Palette {
    ground: Color(0),
    ink: Color(0xeaeef6),
    muted: Color(0x98a2b4),
    accent: Color(0x8aabff),
    good: Color(0x55d6aa),
    warn: Color(0xf2bd60),
    warn_line: Color(0xd9a040),
    bad: Color(0xff8f85),
    repair: Color(0xcf9bea),
    nodes: [0x5ab2ee, 0xf2954a, 0x41cf9f, 0xe391c0, 0xe2c443, 0xc3cbda, 0xa996ff, 0xd9b07c],
    versions: [0x52d0de, 0xb79bff, 0xb5d552, 0xff8fd0],
};

const PRINT: Palette = Palette {
    ground: Color(0xffffff),
    ink: Color(0),
    muted: Color(0x555555),
    accent: Color(0),
    good: Color(0),
    warn: Color(0),
    warn_line: Color(0x555555),
    bad: Color(0),
    repair: Color(0),
    nodes: [0x333333; 8],
    versions: [0; 4],
};

impl Palette {
    pub fn node(&self, color: NodeColor) -> Color {
        Color(self.nodes[usize::from(color.0) % self.nodes.len()])
    }

    pub fn version(&self, index: usize) -> Color {
        Color(self.versions[index % self.versions.len()])
    }

    /// Returns the hue of a partition's side.
    pub fn side(&self, number: u16) -> Color {
        let [second, fourth, fifth, sixth] = [0, 2, 5, 6].map(|it| self.node(NodeColor(it)));
        let hues = [sixth, self.warn_line, second, self.repair, fourth, fifth];
        hues[usize::from(number) % hues.len()]
    }

    /// Returns a message's color, and a dash pattern that identifies its role without color.
    pub fn message(&self, role: FlightRole) -> (Color, &'static [u8]) {
        match role {
            FlightRole::Request => (self.accent, &[]),
            FlightRole::Reply => (self.good, &[5, 3]),
            FlightRole::Hint => (self.warn_line, &[12, 4]),
            FlightRole::Repair => (self.repair, &[9, 3, 2, 3]),
            FlightRole::Gossip => (self.muted, &[2, 3]),
        }
    }

    /// Mixes `percent` of a color into the background.
    pub fn tint(&self, color: Color, percent: u32) -> Color {
        let channel = |shift: u32| {
            let (over, under) = ((color.0 >> shift) & 0xff, (self.ground.0 >> shift) & 0xff);
            ((over * percent + under * (100 - percent)) / 100) << shift
        };
        Color(channel(16) | channel(8) | channel(0))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the value of a token's first definition.
    fn token<'a>(css: &'a str, name: &str) -> &'a str {
        let (_, rest) = css.split_once(&format!("--{name}: ")).expect(name);
        rest.split_once(';').expect(name).0
    }

    #[test]
    fn colors_match_the_style_sheet() {
        let mut blocks = include_str!("../../www/tokens.css").split(":root").skip(1);
        // The dark theme has two blocks: one for the system's choice, and one for the user's.
        for palette in [WHITE, BLACK, BLACK] {
            let css = blocks.next().expect("a theme");
            let roles = [
                ("ink", palette.ink),
                ("ink-3", palette.muted),
                ("accent", palette.accent),
                ("good", palette.good),
                ("warn", palette.warn),
                ("warn-line", palette.warn_line),
                ("bad", palette.bad),
                ("role-repair", palette.repair),
            ];
            let nodes = (0..).zip(palette.nodes).map(|(at, hue)| (format!("node-{at}"), hue));
            let versions =
                ('a'..).zip(palette.versions).map(|(at, hue)| (format!("version-{at}"), hue));
            let roles = roles.map(|(name, color)| (name.to_owned(), color.0));
            for (name, color) in nodes.chain(versions).chain(roles) {
                assert_eq!(Color(color).to_string(), token(css, &name), "{name}");
            }
        }
    }
}
