//! Says why a view can't show this cluster. The nodes and the clients stay, so the run can go on.

use super::Arranged;
use super::sheet::{Sheet, Style, VALUE};
use crate::depiction::{Anchor, Area, Drawing};
use crate::projection::block::{ALL, Block};
use crate::projection::layout::{ClientStyle, Layout, Lineup};

/// The height of a line of text, in unscaled CSS pixels.
const LINE: f64 = 19.0;
const WIDTH_MAX: f64 = 380.0;

pub(super) fn draw(stage: &Layout, text: &str) -> Arranged {
    let Some((layout, room)) = stage.fit(&[()], 1, |layout, ()| above_discs(layout, 6.0 * LINE))
    else {
        return Arranged::new(stage.clone(), Drawing::default());
    };
    let mut sheet = Sheet::new(&layout, room);
    let whole = sheet.whole();
    let style = Style { weight: 550, ..VALUE };
    let lines = sheet.wrapped(style, text, whole.width.min(WIDTH_MAX));
    let top = (whole.height - LINE * lines.len() as f64) / 2.0;
    for (line, at) in lines.iter().zip(0..) {
        sheet.text(whole.band(top + LINE * f64::from(at), LINE), Anchor::Middle, style, &[line]);
    }
    let drawing = sheet.finish(text.to_owned());
    Arranged::new(layout, drawing)
}

/// Lines the nodes up at the bottom. Returns the room above them, which is at least `least` unscaled pixels high.
pub(super) fn above_discs(layout: &mut Layout, least: f64) -> Option<Area> {
    layout.place_clients(ClientStyle::Line)?;
    let width = layout.region.width;
    let gap = layout.units(4.0);
    let mut room = Area::default();
    let mut discs = Lineup::of_others(layout, &[], width);
    let rows = vec![
        Block::leaf(0..=ALL, layout.units(least)..=ALL).at(&mut room),
        discs.block(width, gap..=9 * gap, gap),
    ];
    layout.arrange(Block::column(gap, rows))?;
    discs.place(layout);
    layout.headroom = 6 * gap;
    Some(room)
}
