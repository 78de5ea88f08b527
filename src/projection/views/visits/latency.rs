//! Draws each request as a dot on a time axis, with the median and the 99th percentile.

use super::super::sheet::{NAME, NOTE, Sheet, Slot, Style, VALUE};
use super::{LINE, Opening};
use crate::checked::truncate;
use crate::depiction::{Anchor, Hue, Role};
use crate::sim::traffic::{LatencyGoal, Percentiles, Totals};
use crate::text::page::visits as words;
use crate::time::SimDuration;

/// The sizes to try for one dot with its spacing, largest first.
const PITCHES: [f64; 5] = [8.0, 7.0, 6.0, 5.0, 4.0];
/// The latency axis ends at a multiple of this, so it rarely rescales as new points arrive.
const STEP_US: u64 = 100_000;

/// The latency axis, which all panels share.
pub(super) struct Axis {
    is_get: bool,
    end_us: u64,
    goal_us: Option<u64>,
}

impl Axis {
    pub(super) fn of(openings: &[Opening], is_get: bool, goal: Option<LatencyGoal>) -> Self {
        let goal_us =
            goal.filter(|it| it.is_get == is_get).map(|it| it.most_ms.min(u32::MAX.into()) * 1_000);
        let all =
            openings.iter().flat_map(|it| latencies(&it.totals, is_get).0).map(|us| u64::from(*us));
        Self {
            is_get,
            goal_us,
            end_us: all.chain(goal_us).fold(1, u64::max).next_multiple_of(STEP_US),
        }
    }

    /// Draws one panel's latency dots and percentiles. Returns the text of the numbers that it has drawn.
    pub(super) fn draw(
        &self,
        sheet: &mut Sheet<'_>,
        body: Slot,
        totals: &Totals,
        hides_tail: bool,
    ) -> Vec<String> {
        let (plot, mut below) =
            (body.band(0.0, body.height - LINE - 2.0), body.band(body.height - LINE + 1.0, LINE));
        let (base, x) = (plot.top + plot.height, |us: u64| {
            plot.left + plot.width * us as f64 / self.end_us as f64
        });
        sheet.line(&[(plot.left, base), (plot.right(), base)], Role::ThinLine, Hue::Neutral);
        let (all, Some(Percentiles { typical, p99 })) = latencies(totals, self.is_get) else {
            return Vec::new();
        };
        let stacked = PITCHES.map(|pitch| (pitch, self.stack(all, plot.width / pitch)));
        let tallest = |dots: &[(usize, u32)]| {
            dots.iter().map(|(_, below)| f64::from(below + 1)).fold(1.0, f64::max)
        };
        let fitting = stacked.iter().find(|(pitch, dots)| pitch * tallest(dots) <= plot.height);
        let (pitch, dots) = fitting.unwrap_or(&stacked[PITCHES.len() - 1]);
        let rise = pitch.min((plot.height - pitch) / tallest(dots));
        let place = |(column, below): &(usize, u32)| {
            (
                plot.left + pitch * (*column as f64 + 0.5),
                base - 1.0 - pitch / 2.0 - rise * f64::from(*below),
            )
        };
        sheet.dots(dots.iter().map(place), pitch * 0.88, Hue::Accent);
        let (middle, mut told) = (x(typical.as_us()), vec![words::median(typical)]);
        sheet.line(&[(middle, base), (middle, base + 4.0)], Role::Line, Hue::Neutral);
        label(sheet, &mut below, middle, NAME, &told[0]);
        if let Some(goal) = self.goal_us {
            sheet.line(
                &[(x(goal), plot.top + LINE), (x(goal), base + 4.0)],
                Role::DashedLine,
                Hue::Neutral,
            );
            label(sheet, &mut below, x(goal), NOTE, &words::goal(goal / 1_000));
        }
        if !hides_tail {
            let (at, text) = (x(p99.as_us()), words::tail(p99));
            // A goal counts whole milliseconds.
            let style = self.goal_us.map_or(VALUE, |goal| {
                VALUE.hued(if p99.as_us() < goal + 500 { Hue::Good } else { Hue::Bad })
            });
            sheet.line(&[(at, plot.top + LINE), (at, base)], Role::Line, style.hue);
            // The dots pile up left of the line.
            label(
                sheet,
                &mut plot.band(0.0, LINE),
                at + sheet.width(style, &text) / 2.0,
                style,
                &text,
            );
            told.push(text);
        }
        told
    }

    /// Returns the column of each latency in `all`, and how many dots are stacked below it there.
    fn stack(&self, all: &[u32], columns: f64) -> Vec<(usize, u32)> {
        let mut heights = vec![0; truncate::<usize>(columns) + 1];
        let add = |us: &u32| {
            let column = truncate::<usize>(f64::from(*us) / self.end_us as f64 * columns);
            heights[column] += 1;
            (column, heights[column] - 1)
        };
        all.iter().map(add).collect()
    }

    pub(super) fn legend(&self, sheet: &mut Sheet<'_>, line: Slot) {
        let [start, end] = [0, self.end_us].map(|us| words::ms(SimDuration::from_us(us)));
        let between = line.inset(sheet.width(NOTE, &end) + 8.0, 0.0);
        sheet.text(line, Anchor::Start, NOTE, &[start]);
        sheet.text(between, Anchor::Middle, NOTE, &words::latency_legend(self.is_get));
        sheet.text(line, Anchor::End, NOTE, &[end]);
    }
}

fn latencies(totals: &Totals, is_get: bool) -> (&[u32], Option<Percentiles>) {
    if is_get {
        (&totals.gets_us, totals.get_latency())
    } else {
        (&totals.puts_us, totals.put_latency())
    }
}

/// Draws a text centered on `x`, shifted if needed to stay inside `line`. Then shrinks `line` to the part right of the
/// text.
fn label(sheet: &mut Sheet<'_>, line: &mut Slot, x: f64, style: Style, text: &str) {
    let width = sheet.width(style, text);
    let across = (x - line.left - width / 2.0).min(line.width - width).max(0.0);
    sheet.text(line.column(across, line.width - across), Anchor::Start, style, &[text]);
    *line = line.column(across + width + 10.0, line.width - across - width - 10.0);
}
