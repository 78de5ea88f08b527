//! The colors of exported pictures. Slide programs can't resolve CSS variables, so the compiler reads their
//! values from `www/tokens.css`.

mod tokens;

use crate::depiction::{FlightRole, NodeColor};
use std::fmt;
use tokens::Theme;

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
pub struct Color {
    rgb: u32,
    /// The base color from the palette. This color is `percent` percent of it, mixed into the background.
    hue: u32,
    percent: u32,
}

const fn pure(rgb: u32) -> Color {
    Color { rgb, hue: rgb, percent: 100 }
}

impl fmt::Display for Color {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "#{:06x}", self.rgb)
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

const NODE_TOKENS: [&str; 8] =
    ["node-0", "node-1", "node-2", "node-3", "node-4", "node-5", "node-6", "node-7"];
const VERSION_TOKENS: [&str; 4] = ["version-a", "version-b", "version-c", "version-d"];

const WHITE: Palette = Palette::of(Theme::LIGHT, Theme::LIGHT.color("white"));
const BLACK: Palette = Palette::of(Theme::DARK, Theme::LIGHT.color("black"));

const PRINT: Palette = Palette {
    ground: pure(0xffffff),
    ink: pure(0),
    muted: pure(0x555555),
    accent: pure(0),
    good: pure(0),
    warn: pure(0),
    warn_line: pure(0x555555),
    bad: pure(0),
    repair: pure(0),
    nodes: [0x333333; 8],
    versions: [0; 4],
};

impl Palette {
    const fn of(theme: Theme, ground: u32) -> Self {
        Self {
            ground: pure(ground),
            ink: pure(theme.color("ink")),
            muted: pure(theme.color("ink-3")),
            accent: pure(theme.color("accent")),
            good: pure(theme.color("good")),
            warn: pure(theme.color("warn")),
            warn_line: pure(theme.color("warn-line")),
            bad: pure(theme.color("bad")),
            repair: pure(theme.color("role-repair")),
            nodes: theme.colors(NODE_TOKENS),
            versions: theme.colors(VERSION_TOKENS),
        }
    }

    pub fn node(&self, color: NodeColor) -> Color {
        pure(self.nodes[usize::from(color.0) % self.nodes.len()])
    }

    pub fn version(&self, index: usize) -> Color {
        pure(self.versions[index % self.versions.len()])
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
            let (over, under) = ((color.rgb >> shift) & 0xff, (self.ground.rgb >> shift) & 0xff);
            ((over * percent + under * (100 - percent)) / 100) << shift
        };
        let rgb = channel(16) | channel(8) | channel(0);
        Color { rgb, hue: color.hue, percent: color.percent * percent / 100 }
    }
}

#[cfg(test)]
impl Palette {
    /// Lists the colors, each with the name of its CSS variable in `www/tokens.css`.
    fn tokens(&self) -> Vec<(&'static str, u32)> {
        let roles = [
            ("ink", self.ink),
            ("ink-3", self.muted),
            ("accent", self.accent),
            ("good", self.good),
            ("warn", self.warn),
            ("warn-line", self.warn_line),
            ("bad", self.bad),
            ("role-repair", self.repair),
        ];
        let nodes = NODE_TOKENS.into_iter().zip(self.nodes);
        let versions = VERSION_TOKENS.into_iter().zip(self.versions);
        let roles = roles.map(|(name, color)| (name, color.rgb));
        nodes.chain(versions).chain(roles).collect()
    }
}

#[cfg(test)]
impl Color {
    /// Formats a color of [`Look::White`] in terms of the page's CSS variables, so that it follows the theme.
    pub(crate) fn themed(self) -> String {
        if self.hue == WHITE.ground.rgb {
            return "var(--panel)".to_owned();
        }
        let (name, _) = WHITE.tokens().into_iter().find(|it| it.1 == self.hue).expect("a token");
        match self.percent {
            100 => format!("var(--{name})"),
            percent => format!("color-mix(in srgb, var(--{name}) {percent}%, var(--panel))"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the value in the first definition of the CSS variable `name`.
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
            for (name, color) in palette.tokens() {
                assert_eq!(pure(color).to_string(), token(css, name), "{name}");
            }
        }
    }
}
