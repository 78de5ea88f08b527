//! Turns a sketch, such as the ring of a problem's statement, into a picture.

use super::stage::roles::Card;
use super::{FigureWidth, Look, Picture, printable};
use crate::checked::saturate;
use crate::depiction::Sketch;

/// Draws `sketch` on white, at its own size. `title` is the alternative text.
pub(crate) fn sketch(sketch: &Sketch, title: &str) -> Picture {
    let colors = Look::White.palette();
    let mut picture = Picture::new(sketch.size, printable(title), colors.ground);
    for shape in &sketch.shapes {
        Card::shape(shape.hue, colors).draw(&shape.marks, &mut picture);
    }
    Picture { page_width: Some(FigureWidth::Pixels(saturate(sketch.size.width / 10))), ..picture }
}
