//! What the version graph says above each version, and how it draws the arrows to it.

use super::family::Family;
use super::lineage::Lineage;
use super::verdict;
use crate::depiction::{Hue, Omit, Role};
use crate::projection::pieces::TEXT_SMALL;
use crate::projection::views::sheet::{NAME, Style};
use crate::text::page::version_view::{self as words, Fate};
use crate::text::page::{is_setup, pieces};

pub(super) const SMALL: Style = Style { size: TEXT_SMALL, ..NAME };

impl Family<'_> {
    pub fn arrow_style(&self, child: usize) -> (Role, Hue) {
        match self.entries.get(child).filter(|it| it.is_written) {
            Some(entry) if entry.is_old() => (Role::Line, Hue::Neutral),
            Some(entry) => (Role::Line, entry.hue()),
            None => (Role::DashedLine, Hue::Neutral),
        }
    }

    /// Returns true if a version's clock is more than one write ahead of the clocks of its parents in the graph.
    fn skips_writes(&self, place: usize) -> bool {
        let Family { entries, parents, .. } = self;
        let ahead = entries[place].clock.entries().iter().map(|own| {
            let before =
                parents[place].iter().map(|at| entries[*at].clock.counter(own.actor)).max();
            own.counter.saturating_sub(before.unwrap_or(own.counter))
        });
        ahead.fold(0, u64::saturating_add) > 1
    }

    /// Returns the wordings and the style of a version's caption. It names the writer, or warns of dropped counters or
    /// of an item that came back.
    pub fn caption(&self, lineage: &Lineage<'_>, at: usize) -> (Vec<String>, Style) {
        self.warning(lineage, at).unwrap_or_else(|| self.writer(lineage, at))
    }

    pub fn warning(&self, lineage: &Lineage<'_>, at: usize) -> Option<(Vec<String>, Style)> {
        let entry = &self.entries[at];
        let dropped = lineage.dropped_counters(entry);
        if !dropped.is_empty() {
            return Some((words::dropped(&dropped), SMALL.hued(Hue::Bad)));
        }
        if !lineage.moment.omitted.has(Omit::Sentences) || entry.fate != Fate::Current {
            return None;
        }
        let (item, _) = verdict::returned(lineage, entry)?;
        Some((pieces::came_back(&[item.into()]), SMALL.hued(Hue::Warning)))
    }

    pub fn writer(&self, lineage: &Lineage<'_>, at: usize) -> (Vec<String>, Style) {
        let entry = &self.entries[at];
        let writer = &entry.written.author;
        let style = if entry.is_old() {
            Style { role: Role::Muted, ..SMALL }
        } else {
            SMALL.hued(entry.hue())
        };
        let texts = match entry.version.dot {
            Some(dot) if is_setup(lineage.world.names(), dot.actor) => {
                vec![words::ALREADY_STORED.to_owned()]
            }
            _ if **writer == *crate::text::log::seed_author()
                && lineage.request(entry).is_none() =>
            {
                vec![words::ALREADY_STORED.to_owned()]
            }
            _ if lineage.request(entry).is_none() || lineage.readings.is_empty() => {
                vec![writer.to_string()]
            }
            Some(_) if lineage.shares_clock(entry) => words::shares_clock(writer),
            Some(dot) if !entry.version.is_contiguous() => {
                words::took_next_number(writer, &lineage.actor(dot.actor))
            }
            Some(_) if self.skips_writes(at) => words::after_others(writer),
            Some(dot) => words::raised(writer, &lineage.actor(dot.actor)),
            None => vec![writer.to_string()],
        };
        (texts, style)
    }
}
