//! Links to and from a figure, which is a run shown with `embed=1`.

use super::open::{is_lesson, with_values};
use crate::link::{self, Opens, PageLink};
use crate::load::ReadLink;

fn is_figure(link: &PageLink) -> bool {
    link.embeds && !is_lesson(&link.opens)
}

/// Returns true if the link `text` opens an embedded figure.
#[cfg(any(test, target_arch = "wasm32"))]
pub(crate) fn opens_figure(text: &str) -> bool {
    !crate::load::is_problem_link(text)
        && crate::load::link_options(text).is_some_and(|it| is_figure(&it))
}

/// Returns the link that opens the run and the view of an embedded figure in the full page. Returns `None` for any other
/// link.
pub(in crate::app) fn full_page_link(
    ReadLink { link: read, values, .. }: &ReadLink,
) -> Option<String> {
    if !is_figure(read) {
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
    let target = with_values(target, *values);
    Some(link::with_preview(
        link::with_view(&target, read.view),
        read.preview.as_deref().unwrap_or_default(),
    ))
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
