//! Reads and writes URL fragments (the part after `#`) for both the page and the CLI. All text here is
//! already percent-decoded.
//!
//! Parts are joined by `&`. One of them selects what to open:
//!
//! - `run=`: a scenario as text. It must be the last part.
//! - `z=`: a compressed scenario (deflate, then base64url).
//! - `example=`: a built-in example.
//! - `lesson=`: a built-in lesson, with an optional `step=`.
//! - `practice=`: a kind of practice question, with an optional `seed=`.
//! - `clocks=`: vector clocks to compare, as typed.
//! - `history=`: a history to judge, as typed or compressed.
//! - `receipt=`: a lesson receipt.
//! - `homework`, `assignment=`, `handin=`, `marks`, `print=`, `revision`: the pages of homework.
//! - `lecture=`, with an optional `part=`; `teach` and `draft=`: a teacher's lecture and tools.
//! - `lessons`: the list of lessons.
//! - `workbench`: the workbench as it was left.
//!
//! The options are `at=` (microseconds), `view=`, `preview=`, `theme=`, `present=1` (for a projector), `embed=1` (for a
//! figure in another page) and `fp=` (the run's fingerprint). `app` reads `values=`, `story=` (a story's
//! text, as the last part), and the cluster settings of hand-written links, such as `preset=riak&r=1`.

mod teaching;

pub use teaching::{TeachingLink, TeachingPage};

use crate::checked::ExpectOrDefault;
use crate::limits::{LINK_PACKED_MAX, SCENARIO_BYTES_MAX};
use crate::stage_view::StageView;
use crate::time::SimTime;
use base64::Engine;
use base64::alphabet::URL_SAFE;
use base64::engine::{DecodePaddingMode, GeneralPurpose, GeneralPurposeConfig};
use miniz_oxide::deflate::compress_to_vec;
use miniz_oxide::inflate::{TINFLStatus, decompress_to_vec_with_limit};
use std::fmt;

/// Links up to this many characters aren't compressed.
const READABLE_MAX: usize = 1_500;
/// The compression level, out of 10.
const EFFORT: u8 = 9;
/// A deflate block without data (RFC 1951, section 3.2.4).
const EMPTY_BLOCK: [u8; 5] = [0, 0, 0, 0xFF, 0xFF];
/// How many of a link's ignored parts the message to the user lists at most. Each is cut to `LETTERS_MAX` characters.
const LEFT_OUT_MAX: usize = 8;
const LETTERS_MAX: usize = 60;

/// The base64 codec for links. Padding is optional, because email clients and chat apps may add or strip it.
const BASE64: GeneralPurpose = GeneralPurpose::new(
    &URL_SAFE,
    GeneralPurposeConfig::new()
        .with_encode_padding(false)
        .with_decode_padding_mode(DecodePaddingMode::Indifferent),
);

/// A parsed link.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PageLink {
    pub opens: Opens,
    /// The 1-based step of a lesson embedded in the link.
    pub step: Option<u32>,
    /// The time at which to open the run.
    pub at: Option<SimTime>,
    /// The view to open the run in, instead of the run's own.
    pub view: Option<StageView>,
    /// The settings for the Keys view, as the link's unparsed text.
    pub preview: Option<String>,
    pub theme: Option<Theme>,
    /// Whether to open in presentation mode.
    pub presents: bool,
    /// Whether to show the run as an embedded figure, without the full simulator's panels.
    pub embeds: bool,
    /// The run's fingerprint when the link was created.
    pub fingerprint: Option<u64>,
    /// The parts of the link that were ignored as unknown, invalid or repeated.
    pub left_out: Vec<String>,
}

/// What a link opens.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Opens {
    /// A scenario, as text.
    Run(String),
    /// A built-in example, by name.
    Example(String),
    /// The list of lessons.
    Lessons,
    /// A lesson at one of its steps.
    Lesson {
        name: String,
        /// The step's number, counted from 1.
        step: u32,
    },
    /// A practice question.
    Practice {
        /// The kind of question, as written in the link. Empty if the link names none.
        kind: String,
        /// The question's seed. `None` asks for a fresh question.
        seed: Option<u32>,
    },
    /// Vector clocks to compare, as typed.
    Clocks(String),
    /// A history of reads and writes to check for consistency, as the user typed it.
    History(String),
    /// An encoded record of a learner's answers and actions.
    Receipt(String),
    /// The link opens nothing new, so the page shows the user's run as it was left.
    Nothing,
    /// A lecture, or a page of homework or of the teacher's tools.
    Teaching(TeachingLink),
}

/// The page's color scheme.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Theme {
    /// Follows the system setting.
    System,
    Light,
    Dark,
}

impl Theme {
    /// All themes, in menu order.
    pub const ALL: [Self; 3] = [Self::System, Self::Light, Self::Dark];

    /// Returns the name used in storage, CSS and links.
    pub fn name(self) -> &'static str {
        match self {
            Self::System => "system",
            Self::Light => "light",
            Self::Dark => "dark",
        }
    }
}

/// Why a link can't be opened.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum LinkFault {
    /// The link has nothing to open.
    NoRun,
    /// The compressed run can't be decoded.
    Damaged,
    /// The compressed run exceeds the scenario size limit.
    TooLarge,
}

impl fmt::Display for LinkFault {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NoRun => formatter
                .write_str("this link has no run; copy the whole link again, or open a file"),
            Self::Damaged => {
                formatter.write_str("z: the link is damaged or cut off; copy the whole link again")
            }
            Self::TooLarge => write!(
                formatter,
                "z: the run in this link exceeds the limit of {SCENARIO_BYTES_MAX} bytes"
            ),
        }
    }
}

impl PageLink {
    /// Creates a link without options.
    pub const fn to(opens: Opens) -> Self {
        Self {
            opens,
            step: None,
            at: None,
            view: None,
            preview: None,
            theme: None,
            presents: false,
            embeds: false,
            fingerprint: None,
            left_out: Vec::new(),
        }
    }
}

/// Parses a URL fragment or a bare scenario.
///
/// # Errors
/// Fails if there is nothing to open, or the compressed run is corrupt or too large.
pub fn read(text: &str) -> Result<PageLink, LinkFault> {
    let text = text.trim().trim_start_matches('#');
    let mut reader = PartReader::default();
    if text.starts_with('{') {
        reader.opens = Some(Opens::Run(text.to_owned()));
    } else {
        let mut rest = Some(text);
        while let Some(text) = rest {
            // A link copied from HTML source has `&amp;` for `&`.
            let text = text.strip_prefix("amp;").unwrap_or(text);
            // A scenario may contain `&`, so `run=` takes the rest of the text.
            let cut = if text.starts_with("run=") { None } else { text.split_once('&') };
            let (part, further) = cut.map_or((text, None), |(part, rest)| (part, Some(rest)));
            reader.take(part)?;
            rest = further;
        }
    }
    let step = reader.take_step();
    reader.take_seed();
    let (presents, embeds) = (reader.presents.is_some(), reader.embeds.is_some());
    let PartReader { opens, at, view, preview, theme, workbench, fingerprint, left_out, .. } =
        reader;
    let is_of_view = view.is_some() || theme.is_some() || presents || embeds || workbench.is_some();
    let opens = opens.or(is_of_view.then_some(Opens::Nothing)).ok_or(LinkFault::NoRun)?;
    Ok(PageLink { opens, step, at, view, preview, theme, presents, embeds, fingerprint, left_out })
}

/// The names of the parts of a link.
pub(crate) const PARTS: [&str; 21] = [
    "clocks", "history", "run", "z", "example", "scene", "lesson", "lessons", "receipt", "step",
    "at", "theme", "present", "fp", "view", "embed", "practice", "preview", "values", "story",
    WORKBENCH,
];

/// Returns true if `text` starts with the name of a link's part.
pub(crate) fn starts_with_part(text: &str) -> bool {
    let text = text.trim().trim_start_matches('#');
    let name = text.split(['=', '&']).next().expect_or_default();
    PARTS.iter().any(|part| part.eq_ignore_ascii_case(name.trim()))
        || name.trim().to_ascii_lowercase().parse::<TeachingPage>().is_ok()
}

/// The link that opens the workbench, even on a first visit.
pub(crate) const WORKBENCH: &str = "workbench";

/// The link that opens the list of lessons.
pub(crate) const LESSONS: &str = "lessons";

/// Makes a link open in `view`. Options go first, because `run=` must be last.
pub(crate) fn with_view(link: &str, view: Option<StageView>) -> String {
    view.map_or_else(|| link.to_owned(), |view| format!("view={}&{link}", view.name()))
}

/// Adds the Keys view's settings, `preview`, to a link. An empty `preview` leaves the link as it is.
pub(crate) fn with_preview(link: String, preview: &str) -> String {
    if preview.is_empty() { link } else { format!("preview={preview}&{link}") }
}

/// Writes the link that opens a step of a lesson.
pub(crate) fn to_lesson(name: &str, step: u32) -> String {
    match step {
        0 | 1 => format!("lesson={name}"),
        _ => format!("lesson={name}&step={step}"),
    }
}

/// Writes the link that opens a practice question.
pub(crate) fn to_practice(kind: &str, seed: u32) -> String {
    format!("practice={kind}&seed={seed}")
}

/// Writes a link that embeds a custom lesson and opens it at `step`.
pub(crate) fn to_own_lesson(text: &str, step: u32) -> String {
    let link = if step > 1 { format!("step={step}&") } else { String::new() };
    let readable = format!("{link}run={text}");
    shorter(link, text, readable)
}

/// Writes a link to a run. Compresses a long run if that shortens the link.
pub fn write(run: &str, at: Option<SimTime>, fingerprint: Option<u64>) -> String {
    let mut link = String::new();
    if let Some(at) = at {
        link = format!("at={}&", at.as_us());
    }
    if let Some(fingerprint) = fingerprint {
        link = format!("{link}fp={fingerprint:016x}&");
    }
    let readable = format!("{link}run={run}");
    if encoded_length(&readable) > READABLE_MAX { shorter(link, run, readable) } else { readable }
}

/// Writes the shortest link to a run at time `at`, for a QR code.
pub(crate) fn write_shortest(run: &str, at: SimTime) -> String {
    let link = format!("at={}&", at.as_us());
    let readable = format!("{link}run={run}");
    shorter(link, run, readable)
}

/// Returns the readable or the compressed link, whichever is shorter after percent-encoding.
fn shorter(link: String, run: &str, readable: String) -> String {
    let packed = format!("{link}z={}", pack(run));
    if packed.len() < encoded_length(&readable) { packed } else { readable }
}

pub(crate) fn to_history(text: &str) -> String {
    format!("history={}", pack(text))
}

/// Writes a link that carries `text`, a student's homework receipt.
pub(crate) fn to_receipt(text: &str) -> String {
    format!("receipt={}", pack(text))
}

/// Returns the length of `text` after percent-encoding.
fn encoded_length(text: &str) -> usize {
    let is_plain =
        |byte: u8| byte.is_ascii_alphanumeric() || b"-_.!~*'();/?:@&=+$,#".contains(&byte);
    text.bytes().map(|byte| if is_plain(byte) { 1 } else { 3 }).sum()
}

/// Compresses text and encodes it as base64url. The result ends in a letter or digit, because Markdown and
/// chat apps cut punctuation off the end of a link.
pub(crate) fn pack(run: &str) -> String {
    let bytes = compress_to_vec(run.as_bytes(), EFFORT);
    let packed = BASE64.encode(&bytes);
    if !packed.ends_with(['_', '-']) {
        return packed;
    }
    // Only a full group of three bytes can end like that, and five more bytes leave the last group short.
    BASE64.encode([&EMPTY_BLOCK[..], &bytes].concat())
}

/// Reverses [`pack`], stopping at the scenario size limit.
///
/// # Errors
/// Fails if the data is corrupt or exceeds the limit.
pub(crate) fn unpack(packed: &str) -> Result<String, LinkFault> {
    if packed.len() > LINK_PACKED_MAX {
        return Err(LinkFault::TooLarge);
    }
    let bytes = BASE64.decode(packed).map_err(|_| LinkFault::Damaged)?;
    let run = decompress_to_vec_with_limit(&bytes, SCENARIO_BYTES_MAX as usize);
    let run = run.map_err(|error| match error.status {
        TINFLStatus::HasMoreOutput => LinkFault::TooLarge,
        _ => LinkFault::Damaged,
    })?;
    String::from_utf8(run).map_err(|_| LinkFault::Damaged)
}

/// The parts parsed so far.
#[derive(Default)]
struct PartReader {
    opens: Option<Opens>,
    /// The link's `step=`, left unparsed until we know what the link opens.
    step: Option<String>,
    /// The link's whole `seed=` part, left unparsed until we know what the link opens.
    seed: Option<String>,
    at: Option<SimTime>,
    theme: Option<Theme>,
    view: Option<StageView>,
    preview: Option<String>,
    presents: Option<()>,
    embeds: Option<()>,
    workbench: Option<()>,
    fingerprint: Option<u64>,
    left_out: Vec<String>,
}

impl PartReader {
    /// Parses one part. If an option or link target is repeated, the first valid value wins.
    fn take(&mut self, part: &str) -> Result<(), LinkFault> {
        let (name, value) = part.split_once('=').unwrap_or((part, ""));
        let is_taken = match name.trim().to_ascii_lowercase().as_str() {
            "run" if self.opens.is_none() => {
                self.opens = Some(Opens::Run(value.to_owned()));
                true
            }
            "z" if self.opens.is_none() => {
                self.opens = Some(Opens::Run(unpack(value)?));
                true
            }
            "example" | "scene" if self.opens.is_none() => {
                self.opens = Some(Opens::Example(value.to_owned()));
                true
            }
            "lessons" if self.opens.is_none() && value.is_empty() => {
                self.opens = Some(Opens::Lessons);
                true
            }
            "lesson" if self.opens.is_none() && !value.is_empty() => {
                self.opens = Some(Opens::Lesson { name: value.to_owned(), step: 1 });
                true
            }
            "practice" if self.opens.is_none() => {
                self.opens = Some(Opens::Practice { kind: value.to_owned(), seed: None });
                true
            }
            "clocks" => set(&mut self.opens, Some(Opens::Clocks(value.to_owned()))),
            "history" => {
                let text = unpack(value).unwrap_or_else(|_| value.to_owned());
                set(&mut self.opens, Some(Opens::History(text)))
            }
            "seed" => set(&mut self.seed, Some(part.to_owned())),
            "receipt" if self.opens.is_none() => {
                self.opens = Some(Opens::Receipt(value.to_owned()));
                true
            }
            WORKBENCH => set(&mut self.workbench, value.is_empty().then_some(())),
            "part" => match &mut self.opens {
                Some(Opens::Teaching(link)) => set(&mut link.part, value.parse().ok()),
                _ => false,
            },
            "step" => set(&mut self.step, Some(value.to_owned())),
            "at" => set(&mut self.at, value.parse().ok().map(SimTime)),
            "theme" => {
                let is_meant = |known: &Theme| known.name().eq_ignore_ascii_case(value);
                set(&mut self.theme, Theme::ALL.into_iter().find(is_meant))
            }
            "view" => {
                let is_meant = |known: &StageView| known.name().eq_ignore_ascii_case(value);
                set(&mut self.view, StageView::ALL.iter().copied().find(is_meant))
            }
            "preview" => set(&mut self.preview, Some(value.to_owned())),
            "embed" => set(&mut self.embeds, (value == "1").then_some(())),
            "present" => set(&mut self.presents, (value == "1").then_some(())),
            "fp" => set(&mut self.fingerprint, u64::from_str_radix(value, 16).ok()),
            other => match other.parse() {
                Ok(page) => {
                    // A link at the end of a sentence often takes the punctuation along.
                    let code = value.trim_end_matches(['.', ',', ')']).to_owned();
                    set(
                        &mut self.opens,
                        Some(Opens::Teaching(TeachingLink { page, code, part: None })),
                    )
                }
                Err(_) => part.is_empty(),
            },
        };
        if !is_taken {
            self.leave_out(part);
        }
        Ok(())
    }

    /// Applies the link's `step=` to a built-in lesson. For a lesson embedded in the link, returns the step's number.
    fn take_step(&mut self) -> Option<u32> {
        let written = self.step.take()?;
        match (&mut self.opens, written.parse()) {
            (Some(Opens::Lesson { step, .. }), Ok(number @ 1..)) => *step = number,
            (Some(Opens::Run(_) | Opens::Teaching(_)), Ok(number @ 1..)) => return Some(number),
            _ => self.leave_out(&format!("step={written}")),
        }
        None
    }

    /// Applies the link's `seed=` part to the practice question that the link opens, or else lists the part as ignored.
    fn take_seed(&mut self) {
        let Some(part) = self.seed.take() else { return };
        let value = part.split_once('=').map_or("", |(_, value)| value);
        // A link at the end of a sentence often takes the punctuation along.
        match (&mut self.opens, value.trim_end_matches(['.', ',', ')']).trim().parse()) {
            (Some(Opens::Practice { seed, .. }), Ok(number)) => *seed = Some(number),
            _ => self.leave_out(&part),
        }
    }

    fn leave_out(&mut self, part: &str) {
        list(&mut self.left_out, part);
    }
}

/// Shortens the list of a link's ignored parts, so that it fits in a message to the user.
pub(crate) fn listed(parts: &[&str]) -> Vec<String> {
    let mut shown = Vec::new();
    parts.iter().for_each(|part| list(&mut shown, part));
    shown
}

fn list(shown: &mut Vec<String>, part: &str) {
    match shown.len() {
        LEFT_OUT_MAX => shown.push("...".to_owned()),
        0..LEFT_OUT_MAX => shown.push(shortened(part)),
        _ => {}
    }
}

pub(crate) fn shortened(part: &str) -> String {
    let mut letters = part.chars();
    let mut shown: String = letters.by_ref().take(LETTERS_MAX).collect();
    if letters.next().is_some() {
        shown.push_str("...");
    }
    shown
}

/// Stores `value` in `into`, unless `value` is `None` or `into` already holds a different one. Returns true if it was
/// stored.
fn set<T: PartialEq>(into: &mut Option<T>, value: Option<T>) -> bool {
    let is_taken = value.is_some() && (into.is_none() || *into == value);
    if is_taken {
        *into = value;
    }
    is_taken
}

#[cfg(test)]
mod tests;
