//! Gives a scene the headline that suits its picture, on the page and on a slide.

use super::SceneCache;
use crate::projection::headline::Headlines;
use crate::projection::shop;
use crate::projection::view::{Selection, View};
use crate::scene::{Headline, Scene};

/// Returns the selected key, or `None` if the current view is about all keys.
fn only_key(selection: &Selection) -> Option<&str> {
    selection.view.shows_one_key().then_some(&*selection.key)
}

pub(super) fn on_page(headlines: Headlines<'_>, selection: &Selection) -> Option<Headline> {
    only_key(selection).map_or_else(|| headlines.current(), |name| headlines.beside_key(name))
}

impl SceneCache {
    /// Builds a scene whose headline is a slide's caption. `step` is the trace event of the slide's command.
    pub(crate) fn captioned(&mut self, view: &View<'_>, step: Option<u32>) -> Scene {
        let scene = self.scene(view);
        let View { history, selection, .. } = *view;
        let has_own = self.step.as_ref().is_some_and(|it| it.picture.headline.is_some())
            || shop::on_stage(history).is_some()
            || history.watched_visit().is_some();
        let Some(index) = self.index.as_ref().filter(|_| !has_own) else { return scene };
        let key = history.world().names().key_or_unused(&selection.key);
        let headlines = Headlines { index, history, key, lost: &scene.versions.lost };
        let name = only_key(selection);
        let of_step = step.and_then(|event| headlines.of_step(event, name));
        let caption = of_step.or_else(|| headlines.of_key(name?));
        Scene { headline: caption.or(scene.headline), ..scene }
    }
}
