//! Reads the fences of code blocks.

pub(super) const LANGUAGE: &str = "story";
const FENCES: [&str; 2] = ["```", "~~~"];

/// A line with a fence, wherever in the line that is.
pub(super) struct Fence<'a> {
    pub before: &'a str,
    /// What follows the fence.
    pub info: &'a str,
}

impl<'a> Fence<'a> {
    pub fn in_line(line: &'a str) -> Option<Self> {
        let (before, rest) = line.split_at(FENCES.iter().filter_map(|it| line.find(it)).min()?);
        Some(Self { before, info: rest.trim_start_matches(['`', '~']) })
    }
}

/// Returns the first word after a fence. pandoc puts it in braces, and others add options after a comma or another sign.
pub(super) fn language(info: &str) -> &str {
    let info = info.trim_start_matches(|it: char| it.is_whitespace() || matches!(it, '{' | '.'));
    let name = info.split(|it: char| it.is_whitespace() || ",{}[:=".contains(it)).next();
    name.unwrap_or_default().trim_start_matches("language-")
}

/// Returns true if `info`, which follows a fence, marks a story.
pub(super) fn marks_story(info: &str) -> bool {
    let info = info.to_ascii_lowercase();
    let (braces, rest) =
        info.split_once('{').unwrap_or_default().1.split_once('}').unwrap_or_default();
    // pandoc takes a class anywhere in the braces.
    let mut classes = braces.split('"').step_by(2).flat_map(|it| it.split([' ', '\t', ',']));
    language(&info) == LANGUAGE
        || classes.any(|it| it.starts_with('.') && language(it) == LANGUAGE)
        || braces.split_once("class=").is_some_and(|it| language(&it.1.replace(['"', '\''], " ")) == LANGUAGE)
        // MyST writes "{code-block} story".
        || braces.contains("code") && language(rest) == LANGUAGE
}

/// Returns true if the line is an opening fence marked `story`.
pub(super) fn opens_story(line: &str) -> bool {
    Fence::in_line(line).is_some_and(|it| it.before.trim().is_empty() && marks_story(it.info))
}

/// Returns true if some line has a fence marked `story`. It doesn't parse the text, so the fence may be quoted.
pub(super) fn has_story_fence(text: &str) -> bool {
    text.split(['\n', '\r']).filter_map(Fence::in_line).any(|it| marks_story(it.info))
}
