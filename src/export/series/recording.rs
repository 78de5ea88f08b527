//! Draws and encodes a series' pictures.

use super::{Encoded, Rasterizer, Series, SeriesKind, copy};
use crate::export::gif::Animation;
use crate::export::stage::Slide;
use crate::export::zip;
use crate::projection::Selection;
use crate::sim::history::History;
use crate::text::page::export as words;
use std::rc::Rc;

enum Output {
    Files(Vec<(String, Vec<u8>)>),
    Gif(Animation),
}

/// An export in progress. It builds the file for a series of pictures one picture at a time, so that the page stays
/// responsive. A first pass over the pictures finds the slide's size.
pub(crate) struct Recording {
    series: Rc<Series>,
    run: History,
    selection: Selection,
    slide: Slide,
    measured: usize,
    drawn: usize,
    output: Output,
}

impl Recording {
    pub fn new(series: Rc<Series>) -> Self {
        let output = match series.kind {
            SeriesKind::Steps | SeriesKind::Rounds => Output::Files(Vec::new()),
            SeriesKind::RequestGif | SeriesKind::RunGif => Output::Gif(Animation::default()),
        };
        Self {
            run: copy(&series.run),
            selection: series.selection.clone(),
            slide: series.slide(),
            series,
            measured: 0,
            drawn: 0,
            output,
        }
    }

    pub fn percent(&self) -> usize {
        (10 * self.measured + 90 * self.drawn) / self.series.shots.len()
    }

    pub fn is_done(&self) -> bool {
        self.drawn == self.series.shots.len()
    }

    /// Measures the next picture, or draws the next few, if any are left.
    pub fn advance<R: Rasterizer>(&mut self, rasterizer: &R) -> Encoded<()> {
        let Series { kind, shots, hidden, skipped, .. } = &*self.series;
        if let Some(shot) = shots.get(self.measured) {
            self.slide.make_room(&shot.view(&mut self.run, &mut self.selection));
            self.measured += 1;
            return Ok(());
        }
        let batch = self.drawn..shots.len().min(self.drawn + R::BATCH);
        self.drawn = batch.end;
        let pictures = Vec::from_iter(batch.clone().map(|at| {
            self.slide.hide_messages(hidden.get(at).map_or(&[], Vec::as_slice));
            self.slide.draw(&shots[at].view(&mut self.run, &mut self.selection), shots[at].step)
        }));
        match &mut self.output {
            Output::Files(files) => {
                let name = |at: usize| match kind {
                    SeriesKind::Rounds => words::round_file(at + 1, shots.len()),
                    _ => words::step_file(skipped + at + 1, skipped + shots.len()),
                };
                files.extend(batch.map(name).zip(rasterizer.pngs(&pictures)?));
                Ok(())
            }
            Output::Gif(animation) => {
                let delays = shots[batch].iter().map(|shot| shot.delay);
                animation.add(pictures.into_iter().zip(delays), rasterizer)
            }
        }
    }

    pub fn file(&self) -> Encoded {
        match &self.output {
            Output::Files(files) => zip::pack(files),
            Output::Gif(animation) => animation.file(),
        }
    }
}
