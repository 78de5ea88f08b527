//! Preserves the playhead, drafts and view across a reload, and how far Undo may go.

use crate::app::Draft;
use crate::app::model::Model;
use crate::scenario::json;
use crate::scene::{StageView, ValueKind};
use crate::time::SimTime;
use serde::{Deserialize, Serialize};
use std::rc::Rc;

#[derive(Serialize, Deserialize)]
struct Place {
    at_us: u64,
    drafts: Vec<Rc<Draft>>,
    view: Option<StageView>,
    /// How many commands the run had at its last edit.
    #[serde(skip_serializing_if = "Option::is_none")]
    edited: Option<usize>,
}

impl Model {
    /// Serializes the playhead, drafts and view.
    pub fn place(&self) -> String {
        if let Some(place) = self.opening.as_ref().and_then(|it| it.place.clone()) {
            return place;
        }
        if let Some(place) = self.risks.stored_place(&self.header) {
            return place.clone();
        }
        let view = Some(self.selection.view);
        let (drafts, edited) =
            (self.editor.drafts().to_vec(), self.editions.commands_at_edit(&self.history));
        let place = Place { at_us: self.time.as_us(), drafts, view, edited };
        json::or_panic(json::compact(&place))
    }

    /// Restores the playhead, drafts and view from `text`, which `place` produced. If a run is still loading, they're
    /// restored once it has loaded. Ignores invalid text.
    pub(in crate::app) fn return_to(&mut self, text: &str) {
        if let Some(opening) = &mut self.opening {
            opening.place = Some(text.to_owned());
            return;
        }
        let Ok(mut place) = serde_json::from_str::<Place>(text) else { return };
        self.editions.edited_before_reload = place.edited;
        self.show_view(place.view.unwrap_or(self.selection.view));
        self.run_on_to(SimTime(place.at_us));
        self.seek_to_cue();
        // Up to 0.5.0, a client drafted a cart even for a key that holds text. That becomes the text to put.
        for draft in place.drafts.iter_mut().filter(|draft| draft.values == ValueKind::Carts) {
            if ValueKind::of_key(&self.history, &draft.key) == Some(ValueKind::Numbers) {
                Rc::make_mut(draft).item = draft.items.join(", ").into();
            }
        }
        if place.drafts.len() == self.editor.drafts().len() {
            self.keep_drafts(&place.drafts);
        }
    }
}
