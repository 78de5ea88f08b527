//! A figure's width on its page.

use crate::text::page::export as words;
use std::fmt;
use std::ops::RangeInclusive;
use std::str::FromStr;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum FigureWidth {
    Millimeters(u16),
    Pixels(u16),
}

const MILLIMETERS: RangeInclusive<u16> = 50..=1_000;
const PIXELS: RangeInclusive<u16> = 200..=4_000;

/// The width of the text on an A4 or letter page.
impl Default for FigureWidth {
    fn default() -> Self {
        Self::Millimeters(160)
    }
}

impl FigureWidth {
    pub const PHONE: Self = Self::Pixels(390);

    /// Returns the width in tenths of a CSS pixel, of which an inch has 960.
    pub fn length(self) -> i32 {
        match self {
            Self::Millimeters(count) => i32::from(count) * 9_600 / 254,
            Self::Pixels(count) => i32::from(count) * 10,
        }
    }

    /// Lists ever larger round widths in the same unit, up to the largest.
    pub fn wider(self) -> impl Iterator<Item = Self> {
        let larger = |count: u16| (count + count / 16 + 1).next_multiple_of(10);
        let next = move |width: &Self| match *width {
            Self::Millimeters(count) => {
                let wider = larger(count);
                if MILLIMETERS.contains(&wider) { Some(Self::Millimeters(wider)) } else { None }
            }
            Self::Pixels(count) => {
                let wider = larger(count);
                if PIXELS.contains(&wider) { Some(Self::Pixels(wider)) } else { None }
            }
        };
        std::iter::successors(next(&self), next)
    }
}

/// Writes the width as `--width` and SVG take it.
impl fmt::Display for FigureWidth {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Millimeters(count) => write!(formatter, "{count}mm"),
            Self::Pixels(count) => write!(formatter, "{count}px"),
        }
    }
}

impl FromStr for FigureWidth {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let text = text.trim().to_ascii_lowercase();
        let count = |unit: &str, range: RangeInclusive<u16>| {
            text.strip_suffix(unit)?.trim_end().parse().ok().filter(|it| range.contains(it))
        };
        let width = count("mm", MILLIMETERS)
            .map(Self::Millimeters)
            .or(count("px", PIXELS).map(Self::Pixels));
        width.ok_or_else(|| words::not_a_width(&MILLIMETERS, &PIXELS))
    }
}
