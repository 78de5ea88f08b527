//! What reopens beside a run's steps: the playhead, the clients' forms, the view, and how far Undo may go.

use crate::app::Draft;
use crate::app::lectures::state::{Bookmark, Slot};
use crate::app::model::Model;
use crate::dynamo::ids::OpId;
use crate::scenario::json;
use crate::scene::{StageView, ValueKind};
use crate::time::SimTime;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use serde::{Deserialize, Serialize};
use std::rc::Rc;

#[derive(Debug, Serialize, Deserialize)]
pub(in crate::app) struct Place {
    at_us: u64,
    drafts: Vec<Rc<Draft>>,
    view: Option<StageView>,
    /// The key that the picture shows.
    key: Option<Rc<str>>,
    /// The clients whose next put carries no context.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    blind_clients: Vec<u16>,
    /// The requests that may still fail over to another node, each with its client.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    connections: Vec<(u16, u32)>,
    /// How many commands the run had at its last edit.
    #[serde(skip_serializing_if = "Option::is_none")]
    edited: Option<usize>,
    /// The built-in scene that the run is a what-if of, and the moment at which the lecturer left that scene.
    #[serde(skip_serializing_if = "Option::is_none")]
    scene: Option<(usize, u64)>,
}

impl Place {
    pub(super) fn of(model: &Model) -> Self {
        let bookmark = model.bookmark.as_ref().filter(|it| !it.slot.is_in_lecture);
        Self {
            at_us: model.time.as_us(),
            drafts: model.editor.drafts().to_vec(),
            view: Some(model.selection.view),
            key: Some(Rc::clone(&model.selection.key)),
            blind_clients: model.selection.blind_clients.clone(),
            connections: model.editor.connections(),
            edited: model.editions.commands_at_edit(&model.history),
            scene: bookmark.and_then(|it| Some((it.slot.demo?, it.at.as_us()))),
        }
    }

    fn text(&self) -> String {
        json::or_panic(json::compact(self))
    }

    /// Returns the text that the browser stores for the scenario `run` at this place. It's a link with one more part.
    pub(in crate::app) fn stored_with(&self, run: &str) -> String {
        format!("place={}&at={}&run={run}", URL_SAFE_NO_PAD.encode(self.text()), self.at_us)
    }
}

/// Splits a stored run into its place and its link. The link opens even if the place is damaged or missing.
pub(super) fn split_stored(text: &str) -> (Option<String>, &str) {
    let Some((place, link)) = text.strip_prefix("place=").and_then(|it| it.split_once('&')) else {
        return (None, text);
    };
    (URL_SAFE_NO_PAD.decode(place).ok().and_then(|it| String::from_utf8(it).ok()), link)
}

impl Model {
    /// Serializes the playhead, drafts and view of the run that a reload opens.
    pub fn place(&self) -> String {
        let loading = self.opening.as_ref().and_then(|it| it.place.as_ref());
        let kept = loading.or_else(|| self.risks.stored_place(&self.header));
        kept.cloned().unwrap_or_else(|| Place::of(self).text())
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
        if let Some((scene, at_us)) = place.scene.filter(|_| self.open_demo.is_none()) {
            let bookmark = |slot| Bookmark { slot: Rc::new(slot), at: SimTime(at_us) };
            self.bookmark = Slot::of_demo(scene).map(bookmark);
        }
        // Up to 0.5.0, a client drafted a cart even for a key that holds text. That becomes the text to put.
        for draft in place.drafts.iter_mut().filter(|draft| draft.values == ValueKind::Carts) {
            if ValueKind::of_key(&self.history, &draft.key) == Some(ValueKind::Numbers) {
                Rc::make_mut(draft).item = draft.items.join(", ").into();
            }
        }
        if place.drafts.len() == self.editor.drafts().len() {
            let world = self.history.world();
            self.editor.restore(&place.drafts, world, &mut self.selection);
            if !self.has_scripted_carts() {
                self.editor.keep_carts(self.cache.get_mut().ledger(&self.history), world);
            }
            for (client, op) in place.connections {
                self.editor.await_connection(client, OpId(op));
            }
            self.selection.blind_clients = place.blind_clients;
        }
        if let Some(key) = place.key {
            self.look_at(key);
        }
    }
}
