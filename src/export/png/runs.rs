//! Moves characters that the page's font lacks into separate text elements.

use crate::checked::truncate;
use crate::depiction::{Anchor, Label, Point};
use crate::export::{Element, Picture};
use crate::text::width::{Weight, is_in_font, width};
use std::ops::Range;
use unicode_segmentation::UnicodeSegmentation;

/// Returns the picture with each label split where its font changes. `measure` takes a picture with a single text, and
/// returns that text's width in pixels.
pub(super) fn split(picture: &Picture, measure: &dyn Fn(&Picture) -> Option<f32>) -> Picture {
    let with =
        |elements| Picture { size: picture.size, title: String::new(), elements, page_width: None };
    let mut elements = Vec::new();
    for element in &picture.elements {
        let (label, color) = match element {
            Element::Text(label, color) if !is_in_font(&label.text) => (label, *color),
            Element::Group(by, members) => {
                elements.push(Element::Group(*by, split(&with(members.clone()), measure).elements));
                continue;
            }
            _ => {
                elements.push(element.clone());
                continue;
            }
        };
        let part = |text: &str, x: i32| {
            let place = Point { x, ..label.place };
            Element::Text(
                Label { text: text.into(), place, anchor: Anchor::Start, ..label.clone() },
                color,
            )
        };
        let advance = |text: &str| {
            let measured =
                if is_in_font(text) { None } else { measure(&with(vec![part(text, 0)])) };
            // The SVG has its weight in whole hundreds.
            let known = width(text, label.size as f32, Weight(label.weight / 100 * 100));
            truncate::<i32>(measured.map_or(known, |pixels| 10.0 * pixels).round().into())
        };
        let runs = Vec::from_iter(runs(&label.text).into_iter().map(|run| (run, advance(run))));
        let whole: i32 = runs.iter().map(|(_, width)| width).sum();
        let mut x = match label.anchor {
            Anchor::Start => label.place.x,
            Anchor::Middle => label.place.x - whole / 2,
            Anchor::End => label.place.x - whole,
        };
        for (run, width) in runs {
            // SVG drops a text's leading spaces.
            let (spaces, text) = run.split_at(run.len() - run.trim_start_matches(' ').len());
            elements.push(part(text, x + advance(spaces)));
            x += width;
        }
    }
    with(elements)
}

/// Splits a text where its font changes. A phrase that reads from right to left stays whole, to keep its order.
fn runs(text: &str) -> Vec<&str> {
    let mut runs: Vec<(Range<usize>, bool)> = Vec::new();
    let mut phrase = None;
    for (at, letter) in text.grapheme_indices(true) {
        let is_leftward = letter.starts_with(|it| matches!(it, '\u{590}'..='\u{8ff}'));
        if let Some(count) = phrase.filter(|_| is_leftward) {
            runs.truncate(count);
        }
        let (end, is_known) = (at + letter.len(), is_in_font(letter));
        match runs.last_mut() {
            Some((run, was_known)) if *was_known == is_known => run.end = end,
            _ => runs.push((at..end, is_known)),
        }
        if letter.starts_with(char::is_alphabetic) {
            phrase = is_leftward.then_some(runs.len());
        }
    }
    runs.into_iter().map(|(run, _)| &text[run]).collect()
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_run_ends_where_the_font_changes() {
        assert_eq!(super::runs("y₃ is שלום עולם."), ["y", "₃", " is ", "שלום עולם", "."]);
    }
}
