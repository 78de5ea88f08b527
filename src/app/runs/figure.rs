//! Links to and from a figure, which is a run shown with `embed=1`.

use crate::app::examples::LECTURE;
use crate::app::model::Model;

impl Model {
    /// Returns the link for embedding the run in another page. An unchanged lecture demo is linked by name, so that it
    /// keeps its cues (the points where playback stops).
    pub(in crate::app) fn embed_link(&self) -> String {
        if let Some(lesson) = self.lesson_link() {
            return lesson;
        }
        let link = match self.lecture().filter(|demo| demo.cue.is_some() || demo.is_over) {
            Some(demo) => {
                let at = demo.watch.is_none().then(|| format!("at={}&", self.time.as_us()));
                let name = LECTURE[demo.number].example.name;
                self.in_current_view(&format!("{}example={name}", at.unwrap_or_default()))
            }
            None => self.shortest_link(),
        };
        format!("embed=1&{link}")
    }
}

/// Returns the full-page link for `text`, a link to an embedded figure. It opens the same run and view. Returns `None` for
/// any other link.
#[cfg(any(test, target_arch = "wasm32"))]
pub(crate) fn full_page_link(text: &str) -> Option<String> {
    use super::hand_written::{ReadLink, read_link, with_values};
    use crate::link::{self, Opens};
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
