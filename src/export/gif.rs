//! Builds an animated GIF. Each frame holds only the pixels that changed, with a palette of its own.

use super::{Element, Encoded, Picture, Rasterizer};
use crate::checked::{narrow, saturate};
use crate::sort::Sorted;
use gif::{DisposalMethod, Encoder, Frame, Repeat};

/// A GIF's usual and maximum widths, in pixels. It's wider than usual only if the picture had to grow to fit its contents.
const WIDTHS: (u16, u16) = (1_280, 1_920);
/// The palette index of a pixel that didn't change. It's transparent, and comes after the colors.
const UNCHANGED: u8 = u8::MAX;
/// How many of a frame's commonest colors get an exact palette entry, so that flat areas never show patches.
const EXACT: usize = 48;

type Rgba = [u8; 4];

#[derive(Default)]
pub(super) struct Animation {
    size: [u16; 2],
    /// The frames so far, with their pixels already compressed.
    frames: Vec<Frame<'static>>,
    last_elements: Vec<Element>,
    last_pixels: Vec<u8>,
}

impl Animation {
    /// Shows each picture for its delay, in hundredths of a second. All pictures of an animation have one size.
    pub fn add(
        &mut self,
        pictures: impl Iterator<Item = (Picture, u16)>,
        rasterizer: &impl Rasterizer,
    ) -> Encoded<()> {
        // A picture that repeats the one before it isn't painted again.
        let (mut distinct, mut delays) = (Vec::new(), Vec::new());
        for (picture, delay) in pictures {
            let is_new = picture.elements != self.last_elements;
            delays.push((is_new, delay));
            if is_new {
                let width = saturate::<u16>(picture.size.width / 10).clamp(WIDTHS.0, WIDTHS.1);
                self.size = [width, width / 16 * 9];
                self.last_elements.clone_from(&picture.elements);
                distinct.push(picture);
            }
        }
        let mut painted = rasterizer.rgba(&distinct, self.size)?.into_iter();
        for (is_new, delay) in delays {
            if is_new && let Some(pixels) = painted.next() {
                let (before, after) = (self.last_pixels.as_chunks().0, pixels.as_chunks().0);
                self.frames.extend(changes(before, after, self.size[0]));
                self.last_pixels = pixels;
            }
            if let Some(frame) = self.frames.last_mut() {
                frame.delay += delay;
            }
        }
        Ok(())
    }

    pub fn file(&self) -> Encoded {
        let mut encoder = Encoder::new(Vec::new(), self.size[0], self.size[1], &[])?;
        encoder.set_repeat(Repeat::Infinite)?;
        for frame in &self.frames {
            encoder.write_lzw_pre_encoded_frame(frame)?;
        }
        Ok(encoder.into_inner()?)
    }
}

/// Returns a frame that covers the rows in which `after` differs from `before`, or `None` if no pixel differs.
fn changes(before: &[Rgba], after: &[Rgba], width: u16) -> Option<Frame<'static>> {
    let length = usize::from(width);
    let mut changed = Vec::new();
    for (row, pixels) in after.chunks(length).enumerate() {
        let places = row * length..(row + 1) * length;
        if before.get(places.clone()) != Some(pixels) {
            changed.extend(places.filter(|at| before.get(*at) != after.get(*at)));
        }
    }
    let rows = changed.first()? / length..changed.last()? / length + 1;
    let is_alike = |one: &usize, other: &usize| after[*one] == after[*other];
    let mut runs = Vec::from_iter(changed.chunk_by(is_alike));
    runs.order_by_key(|run| u32::from_le_bytes(after[run[0]]));
    let mut colors =
        Vec::from_iter(runs.chunk_by(|one, other| is_alike(&one[0], &other[0])).map(|runs| {
            (after[runs[0][0]], runs.iter().map(|run| run.len()).sum::<usize>(), runs)
        }));
    colors.order_by(|one, other| other.1.cmp(&one.1));
    let palette = palette(&Vec::from_iter(colors.iter().map(|it| it.0)));
    let mut indexes = vec![UNCHANGED; rows.len() * length];
    for (color, _, runs) in colors {
        let nearest = narrow((0..palette.len()).min_by_key(|at| distance(palette[*at], color))?);
        for at in runs.iter().copied().flatten() {
            indexes[at - rows.start * length] = nearest;
        }
    }
    let mut table = vec![0; 3 * (usize::from(UNCHANGED) + 1)];
    for (entry, color) in table.chunks_mut(3).zip(&palette) {
        entry.copy_from_slice(&color[..3]);
    }
    let mut frame = Frame {
        dispose: DisposalMethod::Keep,
        transparent: Some(UNCHANGED),
        top: narrow(rows.start),
        width,
        height: narrow(rows.len()),
        palette: Some(table),
        buffer: indexes.into(),
        ..Frame::default()
    };
    frame.make_lzw_pre_encoded();
    Some(frame)
}

/// Reduces `colors`, which are sorted commonest first, to a GIF's palette by dropping similar ones. The library's
/// quantizer won't do: it's made for photos, and shifts flat colors.
fn palette(colors: &[Rgba]) -> Vec<Rgba> {
    let mut tolerance = 0;
    'coarser: loop {
        let mut palette = Vec::new();
        for &color in colors {
            if palette.len() < EXACT || palette.iter().all(|it| distance(*it, color) > tolerance) {
                palette.push(color);
            }
            if palette.len() > usize::from(UNCHANGED) {
                tolerance += 3;
                continue 'coarser;
            }
        }
        return palette;
    }
}

fn distance(one: Rgba, other: Rgba) -> u8 {
    one[0].abs_diff(other[0]).max(one[1].abs_diff(other[1])).max(one[2].abs_diff(other[2]))
}
