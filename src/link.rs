//! Reads and writes URL fragments (the part after `#`) for both the page and the CLI. All text here is
//! already percent-decoded.
//!
//! Parts are joined by `&`. One of them selects what to open:
//!
//! - `run=`: a scenario as text. It must be the last part.
//! - `z=`: a compressed scenario (deflate, then base64url).
//! - `example=`: a built-in example.
//! - `lesson=`: a built-in lesson, with an optional `step=`.
//! - `receipt=`: a lesson receipt.
//! - `lessons`: the list of lessons.
//! - `workbench`: the workbench as it was left.
//!
//! The options are `at=` (microseconds), `theme=`, `present=1` (for a projector) and `fp=` (the run's
//! fingerprint).

use crate::limits::SCENARIO_BYTES_MAX;
use crate::time::SimTime;
use base64::Engine;
use base64::alphabet::URL_SAFE;
use base64::engine::{DecodePaddingMode, GeneralPurpose, GeneralPurposeConfig};
use miniz_oxide::deflate::compress_to_vec;
use miniz_oxide::inflate::{TINFLStatus, decompress_to_vec_with_limit};
use std::fmt;

/// Links up to this many characters aren't compressed.
const READABLE_MAX: usize = 1_500;
/// The maximum length of a compressed run. Incompressible data grows by just over a third in base64.
const PACKED_MAX: usize = 2 * SCENARIO_BYTES_MAX as usize;
/// The compression level, out of 10.
const EFFORT: u8 = 9;
/// How many ignored parts are reported, and how many characters of each.
const LEFT_OUT_MAX: usize = 8;
const LETTERS_MAX: usize = 60;

/// Padding is optional, because email clients and chat apps may add or strip it.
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
    pub theme: Option<Theme>,
    /// Whether to open in presentation mode.
    pub presents: bool,
    /// The run's fingerprint when the link was created.
    pub fingerprint: Option<u64>,
    /// The parts ignored as unknown, invalid or repeated.
    pub left_out: Vec<String>,
}

/// What a link opens.
#[derive(Clone, Debug, PartialEq, Eq)]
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
        /// 1-based.
        step: u32,
    },
    /// An encoded record of a learner's answers and actions.
    Receipt(String),
    /// The workbench as it was left.
    Nothing,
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
    #[must_use]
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
    #[must_use]
    pub const fn to(opens: Opens) -> Self {
        Self {
            opens,
            step: None,
            at: None,
            theme: None,
            presents: false,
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
            // A scenario may contain `&`, so `run=` takes the rest of the text.
            let cut = if text.starts_with("run=") { None } else { text.split_once('&') };
            let (part, further) = cut.map_or((text, None), |(part, rest)| (part, Some(rest)));
            reader.take(part)?;
            rest = further;
        }
    }
    let step = reader.take_step();
    let PartReader { opens, step: _, at, theme, presents, workbench, fingerprint, left_out } =
        reader;
    let is_of_view = theme.is_some() || presents.is_some() || workbench.is_some();
    let opens = opens.or(is_of_view.then_some(Opens::Nothing)).ok_or(LinkFault::NoRun)?;
    Ok(PageLink { opens, step, at, theme, presents: presents.is_some(), fingerprint, left_out })
}

/// The names of the parts of a link.
const PARTS: [&str; 12] = [
    "run", "z", "example", "lesson", "lessons", "receipt", "step", "at", "theme", "present", "fp",
    WORKBENCH,
];

/// Returns true if `text` is a URL fragment rather than a scenario.
#[must_use]
pub fn is_meant(text: &str) -> bool {
    let text = text.trim().trim_start_matches('#');
    let name = text.split(['=', '&']).next().unwrap_or_default();
    PARTS.contains(&name)
}

/// The link that opens the workbench, even on a first visit.
pub const WORKBENCH: &str = "workbench";

/// The link that opens the list of lessons.
pub const LESSONS: &str = "lessons";

/// Writes the link that opens a step of a lesson.
#[must_use]
pub fn to_lesson(name: &str, step: u32) -> String {
    match step {
        0 | 1 => format!("lesson={name}"),
        _ => format!("lesson={name}&step={step}"),
    }
}

/// Writes a link that embeds a custom lesson and opens it at `step`.
#[must_use]
pub fn to_own_lesson(text: &str, step: u32) -> String {
    let link = if step > 1 { format!("step={step}&") } else { String::new() };
    let readable = format!("{link}run={text}");
    shorter(link, text, readable)
}

/// Writes a link to a run. Compresses a long run if that shortens the link.
#[must_use]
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
#[must_use]
pub fn write_shortest(run: &str, at: SimTime) -> String {
    let link = format!("at={}&", at.as_us());
    let readable = format!("{link}run={run}");
    shorter(link, run, readable)
}

/// Returns the readable or the compressed link, whichever is shorter after percent-encoding.
fn shorter(link: String, run: &str, readable: String) -> String {
    let packed = format!("{link}z={}", pack(run));
    if packed.len() < encoded_length(&readable) { packed } else { readable }
}

/// Writes a link to a receipt.
#[must_use]
pub fn to_receipt(text: &str) -> String {
    format!("receipt={}", pack(text))
}

/// Returns the length of `text` after percent-encoding.
fn encoded_length(text: &str) -> usize {
    let is_plain =
        |byte: u8| byte.is_ascii_alphanumeric() || b"-_.!~*'();/?:@&=+$,#".contains(&byte);
    text.bytes().map(|byte| if is_plain(byte) { 1 } else { 3 }).sum()
}

/// Compresses text and encodes it as base64url.
#[must_use]
pub fn pack(run: &str) -> String {
    BASE64.encode(compress_to_vec(run.as_bytes(), EFFORT))
}

/// Reverses [`pack`], stopping at the scenario size limit.
///
/// # Errors
/// Fails if the data is corrupt or exceeds the limit.
pub fn unpack(packed: &str) -> Result<String, LinkFault> {
    if packed.len() > PACKED_MAX {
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
    /// Left unparsed until we know what the link opens.
    step: Option<String>,
    at: Option<SimTime>,
    theme: Option<Theme>,
    presents: Option<()>,
    workbench: Option<()>,
    fingerprint: Option<u64>,
    left_out: Vec<String>,
}

impl PartReader {
    /// Parses one part. If an option or link target is repeated, the first valid value wins.
    fn take(&mut self, part: &str) -> Result<(), LinkFault> {
        let (name, value) = part.split_once('=').unwrap_or((part, ""));
        let is_taken = match name {
            "run" if self.opens.is_none() => {
                self.opens = Some(Opens::Run(value.to_owned()));
                true
            }
            "z" if self.opens.is_none() => {
                self.opens = Some(Opens::Run(unpack(value)?));
                true
            }
            "example" if self.opens.is_none() => {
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
            "receipt" if self.opens.is_none() => {
                self.opens = Some(Opens::Receipt(value.to_owned()));
                true
            }
            WORKBENCH => set(&mut self.workbench, value.is_empty().then_some(())),
            "step" => set(&mut self.step, Some(value.to_owned())),
            "at" => set(&mut self.at, value.parse().ok().map(SimTime)),
            "theme" => {
                set(&mut self.theme, Theme::ALL.into_iter().find(|known| known.name() == value))
            }
            "present" => set(&mut self.presents, (value == "1").then_some(())),
            "fp" => set(&mut self.fingerprint, u64::from_str_radix(value, 16).ok()),
            _ => part.is_empty(),
        };
        if !is_taken {
            self.leave_out(part);
        }
        Ok(())
    }

    /// Applies `step=` to a built-in lesson, or returns it for an embedded one.
    fn take_step(&mut self) -> Option<u32> {
        let written = self.step.take()?;
        match (&mut self.opens, written.parse()) {
            (Some(Opens::Lesson { step, .. }), Ok(number @ 1..)) => *step = number,
            (Some(Opens::Run(_)), Ok(number @ 1..)) => return Some(number),
            _ => self.leave_out(&format!("step={written}")),
        }
        None
    }

    fn leave_out(&mut self, part: &str) {
        let mut letters = part.chars();
        let mut shown: String = letters.by_ref().take(LETTERS_MAX).collect();
        if letters.next().is_some() {
            shown.push_str("...");
        }
        match self.left_out.len() {
            LEFT_OUT_MAX => self.left_out.push("...".to_owned()),
            0..LEFT_OUT_MAX => self.left_out.push(shown),
            _ => {}
        }
    }
}

/// Stores `value` if it's present and the slot is empty. Returns true if it was stored.
fn set<T>(into: &mut Option<T>, value: Option<T>) -> bool {
    let is_taken = into.is_none() && value.is_some();
    if is_taken {
        *into = value;
    }
    is_taken
}

#[cfg(test)]
mod tests {
    use super::*;

    fn run_of(text: &str) -> Result<String, LinkFault> {
        read(text).map(|link| match link.opens {
            Opens::Run(run) => run,
            other => panic!("expected a run, found {other:?}"),
        })
    }

    #[test]
    fn a_short_run_stays_readable_and_a_long_one_is_packed() {
        let short = write("{\"version\":1}", Some(SimTime(7)), Some(10));
        assert_eq!(short, "at=7&fp=000000000000000a&run={\"version\":1}");
        let long = format!("{{{}}}", "\"a\": \"b & c\", ".repeat(400));
        let link = write(&long, None, None);
        assert!(link.starts_with("z=") && link.len() < 200, "{link}");
        assert_eq!(run_of(&link), Ok(long));
    }

    #[test]
    fn incompressible_runs_stay_readable() {
        // Random characters, so base64 adds more than compression saves.
        let mut state = 1_u64;
        let letters = (0..3_000).map(|_| {
            state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
            char::from(
                b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_"
                    [(state >> 58) as usize],
            )
        });
        let link = write(&letters.collect::<String>(), None, None);
        assert!(link.starts_with("run="));
    }

    #[test]
    fn parses_options_and_reports_ignored_parts() {
        let link =
            read("#theme=dark&at=5&fp=ff&at=6&speed=9&&example=x&z=AA&run={}").expect("a link");
        assert_eq!(link.opens, Opens::Example("x".to_owned()));
        assert_eq!((link.at, link.theme), (Some(SimTime(5)), Some(Theme::Dark)));
        assert_eq!(link.fingerprint, Some(255));
        assert_eq!(link.left_out, ["at=6", "speed=9", "z=AA", "run={}"]);
        let bad = read("at=-1&theme=pink&fp=xyz&present&run={\"a\":\"b&c=d\"}").expect("a link");
        assert_eq!(bad.opens, Opens::Run("{\"a\":\"b&c=d\"}".to_owned()));
        assert_eq!(bad.left_out, ["at=-1", "theme=pink", "fp=xyz", "present"]);
        let many = read(&format!("{}run={{}}", "x&".repeat(100_000))).expect("a link");
        assert_eq!(many.left_out.len(), LEFT_OUT_MAX + 1);
    }

    #[test]
    fn a_lesson_is_opened_at_its_step_and_no_other_link_has_one() {
        let opens = |text: &str| read(text).map(|link| (link.opens, link.left_out));
        let siblings = |step| Opens::Lesson { name: "siblings".to_owned(), step };
        assert_eq!(opens("#step=4&lesson=siblings"), Ok((siblings(4), vec![])));
        assert_eq!(opens(&to_lesson("siblings", 1)), Ok((siblings(1), vec![])));
        assert_eq!(opens(&to_lesson("siblings", 12)), Ok((siblings(12), vec![])));
        assert_eq!(opens("lesson=siblings&step=0"), Ok((siblings(1), vec!["step=0".to_owned()])));
        assert_eq!(opens("lessons&step=2"), Ok((Opens::Lessons, vec!["step=2".to_owned()])));
        assert_eq!(opens("receipt=AB"), Ok((Opens::Receipt("AB".to_owned()), vec![])));
        assert_eq!(opens("lesson="), Err(LinkFault::NoRun));
        assert_eq!(opens("present=1"), Ok((Opens::Nothing, vec![])));
    }

    #[test]
    fn a_damaged_packed_run_is_a_fault_wherever_it_was_cut_or_changed() {
        let run = "{\"version\": 1, \"clients\": [\"Alice\"]}".repeat(60);
        let packed = pack(&run);
        assert_eq!(unpack(&packed).as_deref(), Ok(run.as_str()));
        for length in 0..packed.len() {
            assert_eq!(unpack(&packed[..length]), Err(LinkFault::Damaged), "{length}");
        }
        for at in 0..packed.len() {
            let changed = format!("{}%{}", &packed[..at], &packed[at + 1..]);
            assert_eq!(unpack(&changed), Err(LinkFault::Damaged), "{at}");
        }
        assert_eq!(unpack(&BASE64.encode(compress_to_vec(&[0xFF; 9], 9))), Err(LinkFault::Damaged));
        let zlib = BASE64.encode(miniz_oxide::deflate::compress_to_vec_zlib(b"{}", 9));
        assert_eq!(unpack(&zlib), Err(LinkFault::Damaged));
    }

    #[test]
    fn rejects_decompression_bombs() {
        let most = SCENARIO_BYTES_MAX as usize;
        let bomb = BASE64.encode(compress_to_vec(&vec![b' '; 200 * most], 9));
        assert!(bomb.len() < most);
        assert_eq!(unpack(&bomb), Err(LinkFault::TooLarge));
        assert_eq!(unpack(&"A".repeat(PACKED_MAX + 1)), Err(LinkFault::TooLarge));
        assert_eq!(unpack(&pack(&" ".repeat(most))).map(|run| run.len()), Ok(most));
    }
}
