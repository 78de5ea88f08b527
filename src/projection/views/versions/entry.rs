//! One version in the Versions view: its clock, its fate and how it's labeled.

use crate::depiction::Hue;
use crate::dynamo::clock::VectorClock;
use crate::dynamo::version::Version;
use crate::projection::trace_index::WrittenVersion;
use crate::projection::views::sheet::{NOTE, Style};
use crate::text::log;
use crate::text::page::version_view::Fate;

/// One version, ready to draw.
pub(super) struct Entry<'a> {
    /// The version's index in `Lineage::all`.
    pub place: usize,
    pub written: &'a WrittenVersion,
    pub version: &'a Version,
    pub clock: VectorClock,
    /// Whether the version has been written by the moment on screen. If not, it isn't drawn, but still takes up space.
    pub is_written: bool,
    pub is_compared: bool,
    pub fate: Fate,
}

impl Entry<'_> {
    pub fn hue(&self) -> Hue {
        Hue::Version(self.written.letter)
    }

    pub fn value(&self) -> String {
        log::value(&self.version.value)
    }

    /// Returns the value as `[full text, short text]`. The short text is the write's change if that's shorter, and
    /// otherwise the full text.
    pub fn values(&self) -> [String; 2] {
        let (value, short) = (self.value(), self.written.short.to_string());
        if short.len() < value.len() { [value, short] } else { [value.clone(), value] }
    }

    pub fn is_old(&self) -> bool {
        matches!(self.fate, Fate::Replaced | Fate::Lost | Fate::Outdated)
    }

    pub fn fate_style(&self) -> Style {
        let strong = Style { weight: 650, ..NOTE };
        match self.fate {
            Fate::Wins | Fate::Current | Fate::PartlyKept => strong.hued(Hue::Good),
            Fate::Sibling | Fate::Diverged | Fate::Stranded | Fate::Outdated => {
                strong.hued(Hue::Warning)
            }
            Fate::Lost => strong.hued(Hue::Bad),
            Fate::Replaced | Fate::Unknown => NOTE,
        }
    }
}
