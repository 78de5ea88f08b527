//! Links to and from a figure, which is a run shown with `embed=1`.

/// Returns the full-page link for `text`, a link to an embedded figure. It opens the same run and view. Returns `None` for
/// any other link.
#[cfg(any(test, target_arch = "wasm32"))]
pub(crate) fn full_page_link(text: &str) -> Option<String> {
    use super::hand_written::{ReadLink, is_story_link, read_link, with_values};
    use crate::link::{self, Opens};
    // Reading a story's link plays the story.
    if is_story_link(text) && !text.contains("embed") {
        return None;
    }
    let ReadLink { link: read, values, .. } = read_link(text).ok()?;
    if !read.embeds || super::open::is_lesson(&read.opens) {
        return None;
    }
    let target = match &read.opens {
        Opens::Run(run) => link::write(run, read.at, read.fingerprint),
        Opens::Example(name) => match read.at {
            Some(at) => format!("at={}&example={name}", at.as_us()),
            None => format!("example={name}"),
        },
        // Without a run, the full page would open the visitor's own.
        _ => link::write(crate::app::examples::WORKBENCH, None, None),
    };
    let target = with_values(target, values);
    Some(link::with_preview(link::with_view(&target, read.view), &read.preview.unwrap_or_default()))
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
