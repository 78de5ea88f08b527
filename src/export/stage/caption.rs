//! Draws the band below an exported stage: the headline on the left, and the key and N, R and W on the right.

use crate::checked::narrow;
use crate::depiction::{Anchor, CardTone, Depiction, Point};
use crate::dynamo::policy::Policy;
use crate::export::palette::Palette;
use crate::export::picture::{WEIGHT, label};
use crate::export::{Paint, Picture};
use crate::text::page;
use crate::text::width::{shortened, width, without_middle, wrap};

/// The headline's font sizes, as (size, number of lines that fit in the caption). A size of 100 is a ninth of the picture's
/// height.
const SIZES: [(i32, usize); 4] = [(33, 2), (28, 2), (24, 3), (19, 4)];

const SHORT_WORD_BYTES: usize = 4;

/// Returns the caption band's height. `unit` is a ninth of the picture's height.
pub(super) const fn height(unit: i32) -> i32 {
    unit * 11 / 10
}

/// Returns the height of the band below the stage when it shows only the key's name.
pub(super) const fn height_of_key(unit: i32) -> i32 {
    unit / 2
}

const fn small_print(unit: i32) -> i32 {
    unit * 27 / 100
}

/// Names the picture's key at the right margin, and returns the label's left edge.
pub(super) fn name_key(out: &mut Picture, key: &str, y: i32, unit: i32, colors: &Palette) -> i32 {
    let (text, size) = (page::export::key(key), small_print(unit));
    let text = without_middle(&text, size as f32, WEIGHT, (5 * unit) as f32);
    let name = label(&text, Point { x: out.size.width - unit / 3, y }, Anchor::End, size);
    out.text(&name, colors.ink);
    name.area.left
}

pub(super) fn draw(
    out: &mut Picture,
    depiction: &Depiction,
    (policy, key): (Option<&Policy>, Option<&str>),
    unit: i32,
    colors: &Palette,
) {
    let (top, margin) = (out.size.height - height(unit), unit / 3);
    let (right, middle) = (out.size.width - margin, top + height(unit) / 2);
    let rule = [Point { x: margin, y: top }, Point { x: right, y: top }];
    out.line(&rule, Paint::line(colors.tint(colors.muted, 45), 10));
    let (size, mut left) = (small_print(unit), right);
    let mut rules = Vec::new();
    if let Some(policy) = policy {
        rules.push(page::lesson::quorum((policy.quorum.n, policy.quorum.r, policy.quorum.w)));
        rules.extend(policy.effective_mode().map(|mode| page::quorum_mode(mode).to_owned()));
    }
    // The band has room for two lines of small print.
    if key.is_some() && rules.len() > 1 {
        rules = vec![rules.join(page::export::BETWEEN_RULES)];
    }
    let (lines, step) = (narrow::<i32>(rules.len()) + i32::from(key.is_some()), size * 6 / 5);
    let mut y = middle - step * (lines - 1) / 2;
    if let Some(key) = key {
        left = name_key(out, key, y, unit, colors);
        y += step;
    }
    for line in &rules {
        let line = label(line, Point { x: right, y }, Anchor::End, size);
        out.text(&line, colors.muted);
        left = left.min(line.area.left);
        y += step;
    }
    let Some(headline) = &depiction.headline else { return };
    let ink = match headline.tone {
        CardTone::Warning => colors.warn,
        CardTone::Bad => colors.bad,
        CardTone::Idle | CardTone::Active | CardTone::Good => colors.ink,
    };
    let (size, lines) = fitted(&headline.text, unit, left - 3 * margin);
    let step = size * 5 / 4;
    let mut y = middle - step * (narrow::<i32>(lines.len()) - 1) / 2;
    for line in &lines {
        out.text(&label(line, Point { x: margin, y }, Anchor::Start, size), ink);
        y += step;
    }
}

/// Returns the largest font size at which `text` fits the caption, and the text wrapped into lines of width `room`.
fn fitted(text: &str, unit: i32, room: i32) -> (i32, Vec<String>) {
    let sized = SIZES.map(|(share, most)| (unit * share / 100, most));
    let fits = |(size, most): &(i32, usize)| wrapped(text, *size, room).len() <= *most;
    let (size, most) = sized.into_iter().find(fits).unwrap_or(sized[sized.len() - 1]);
    let mut lines = wrapped(text, size, room);
    let rest = lines.split_off(lines.len().min(most - 1)).join(" ");
    lines.extend((!rest.is_empty()).then_some(rest.as_str()));
    let cut = |line: &str| shortened(line, size as f32, WEIGHT, room as f32).into_owned();
    (size, lines.into_iter().map(cut).collect())
}

/// Wraps `text`. A short last word, such as "3.", takes the word before it along.
fn wrapped(text: &str, size: i32, room: i32) -> Vec<&str> {
    let fits = |line: &str| width(line, size as f32, WEIGHT) <= room as f32;
    let mut lines = wrap(text, " ", &fits);
    if let [.., above, last] = &mut lines[..]
        && last.len() <= SHORT_WORD_BYTES
        && let Some((kept, moved)) = above.rsplit_once(' ')
    {
        (*above, *last) = (kept, &text[text.len() - last.len() - moved.len() - 1..]);
    }
    lines
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_width_leaves_a_number_alone_on_a_line() {
        let text = "A has stored the put, and waits for answer 2 of 3.";
        for room in (1_000..6_000).step_by(50) {
            let lines = wrapped(text, 200, room);
            assert_eq!(lines.join(" "), text);
            assert_ne!(lines.last(), Some(&"3."), "{room}");
        }
    }
}
