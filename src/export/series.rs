//! Exports with many pictures: a PNG for each step or round, or an animation. All pictures of a series share one layout.

mod rounds;
mod shots;

pub(crate) use shots::Step;

use super::gif::Animation;
use super::stage::Slide;
use super::{Picture, SlideStyle, zip};
use crate::projection::{Selection, View};
use crate::sim::flight::FlightId;
use crate::sim::history::History;
use crate::text::page::export as words;
use shots::Shot;
use std::rc::Rc;

const PICTURES_MAX: usize = 200;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum SeriesKind {
    Steps,
    Rounds,
    RequestGif,
    RunGif,
}

impl SeriesKind {
    pub const ALL: [Self; 4] = [Self::Steps, Self::Rounds, Self::RequestGif, Self::RunGif];

    /// Returns the value of `--to`, and the end of a download's file name.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Steps => "steps.zip",
            Self::Rounds => "rounds.zip",
            Self::RequestGif => "request.gif",
            Self::RunGif => "run.gif",
        }
    }
}

/// Why a run doesn't make a series.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Refusal {
    NoSteps,
    NoRequest,
    TooManySteps { most: usize },
    TooManyRounds { most: usize },
    LongRequest,
    LongRun,
}

/// Turns pictures into pixels: with a canvas on the page, and with resvg in the program.
pub(crate) trait Rasterizer {
    fn png(&self, picture: &Picture) -> Encoded;
    fn rgba(&self, picture: &Picture, size: [u16; 2]) -> Encoded;
}

/// A file or pixels, or else the error of whichever library failed to make them.
pub(crate) type Encoded<T = Vec<u8>> = Result<T, Box<dyn std::error::Error>>;

/// The moments to export.
#[derive(Debug)]
pub(crate) struct Series {
    kind: SeriesKind,
    /// Ends with the last picture, so that no view leaves room for what comes later.
    run: History,
    selection: Selection,
    style: SlideStyle,
    /// Never empty.
    shots: Vec<Shot>,
    /// The messages that each of the first shots leaves out.
    hidden: Vec<Vec<FlightId>>,
    skipped: usize,
    /// The trace's length in the first picture.
    start: u32,
    /// Where a diagram begins.
    first_event: u32,
}

/// Runs are too large to compare, so a series equals only itself.
impl PartialEq for Series {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}

impl Eq for Series {}

impl Series {
    /// Plans the pictures up to the playhead, without the first `skipped` steps.
    pub fn plan(
        kind: SeriesKind,
        view: &View<'_>,
        skipped: usize,
        style: SlideStyle,
    ) -> Result<Self, Refusal> {
        let steps = Step::all(view.history, view.time);
        let has_run = style.history.typed.is_none();
        let steps =
            steps.get(skipped..).filter(|it| has_run && !it.is_empty()).ok_or(Refusal::NoSteps)?;
        let first_event = if skipped > 0 { steps[0].event(view.history) } else { 0 };
        let mut hidden = Vec::new();
        let mut shots: Vec<Shot> = match kind {
            SeriesKind::Steps if steps.len() > PICTURES_MAX => {
                return Err(Refusal::TooManySteps { most: PICTURES_MAX });
            }
            SeriesKind::Steps => steps.iter().map(|step| step.result(view.history)).collect(),
            SeriesKind::Rounds => {
                let shots: Vec<Shot>;
                (shots, hidden) = rounds::shots(view.history, steps).into_iter().unzip();
                match shots.len() {
                    0 => return Err(Refusal::NoRequest),
                    1..=PICTURES_MAX => shots,
                    _ => return Err(Refusal::TooManyRounds { most: PICTURES_MAX }),
                }
            }
            SeriesKind::RequestGif => {
                let steps = shots::last_request(view, steps).ok_or(Refusal::NoRequest)?;
                shots::animate(view, steps).ok_or(Refusal::LongRequest)?
            }
            SeriesKind::RunGif => shots::animate(view, steps).ok_or(Refusal::LongRun)?,
        };
        // A fault keeps the key of the request before it, or else takes the first request's.
        let mut key = shots.iter().find_map(|it| it.key);
        for shot in &mut shots {
            // The GIF of one request stays with it, whatever else begins meanwhile.
            if kind != SeriesKind::RequestGif {
                key = shot.key.or(key);
            }
            shot.key = key;
        }
        let mut selection = Selection { request: None, ..view.selection.clone() };
        let mut run = copy(view.history);
        let start = shots[0].view(&mut run, &mut selection).history.world().trace_length();
        let run = copy(shots[shots.len() - 1].view(&mut run, &mut selection).history);
        Ok(Self { kind, run, selection, style, shots, hidden, skipped, start, first_event })
    }

    /// Shows one key in all pictures, instead of each request's own.
    #[cfg(not(target_arch = "wasm32"))]
    pub fn of_key(mut self, selection: &Selection) -> Self {
        if self.kind != SeriesKind::RequestGif {
            self.shots.iter_mut().for_each(|shot| shot.key = None);
            self.selection = selection.clone();
        }
        self
    }

    fn slide(&self) -> Slide {
        let mut slide = Slide::new(self.style.clone(), Some(self.start), self.first_event);
        slide.is_film = matches!(self.kind, SeriesKind::RequestGif | SeriesKind::RunGif);
        slide
    }

    pub fn last_picture(&self) -> Picture {
        let (mut slide, last) = (self.slide(), self.shots[self.shots.len() - 1]);
        let view = View { history: &self.run, time: last.time, selection: &self.selection };
        slide.make_room(&view);
        slide.draw(&view, last.step)
    }

    /// Says how long the series is.
    #[cfg(target_arch = "wasm32")]
    pub fn summary(&self) -> String {
        match self.kind {
            SeriesKind::Steps | SeriesKind::Rounds => words::pictures(self.shots.len()),
            SeriesKind::RequestGif | SeriesKind::RunGif => {
                words::seconds(self.shots.iter().map(|it| it.delay).sum::<u16>().div_ceil(100))
            }
        }
    }
}

/// Copies the run up to its cursor, with the visit that is being watched.
fn copy(history: &History) -> History {
    let mut run = history.aside();
    if let Some((_, sample)) = history.watched_visit() {
        run.watch(sample);
    }
    run
}

enum Output {
    Files(Vec<(String, Vec<u8>)>),
    Gif(Animation),
}

/// Makes a series' file a picture at a time, so that the page stays responsive. A first pass finds the slide's size.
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

    /// Measures or draws the next picture, if one is left.
    pub fn advance(&mut self, rasterizer: &impl Rasterizer) -> Encoded<()> {
        let Series { kind, shots, hidden, skipped, .. } = &*self.series;
        if let Some(shot) = shots.get(self.measured) {
            self.slide.make_room(&shot.view(&mut self.run, &mut self.selection));
            self.measured += 1;
            return Ok(());
        }
        let Some(shot) = shots.get(self.drawn) else { return Ok(()) };
        self.slide.hide_messages(hidden.get(self.drawn).map_or(&[], Vec::as_slice));
        let picture = self.slide.draw(&shot.view(&mut self.run, &mut self.selection), shot.step);
        self.drawn += 1;
        match &mut self.output {
            Output::Files(files) => {
                let name = match kind {
                    SeriesKind::Rounds => words::round_file(self.drawn, shots.len()),
                    _ => words::step_file(skipped + self.drawn, skipped + shots.len()),
                };
                files.push((name, rasterizer.png(&picture)?));
                Ok(())
            }
            Output::Gif(animation) => animation.add(picture, shot.delay, rasterizer),
        }
    }

    pub fn file(&self) -> Encoded {
        match &self.output {
            Output::Files(files) => zip::pack(files),
            Output::Gif(animation) => animation.file(),
        }
    }
}

#[cfg(not(target_arch = "wasm32"))]
#[cfg(test)]
mod tests;
