//! What reopens beside a run's steps: the playhead, the clients' forms, the view, named branches, a lecturer's
//! changes to a demo, and how far Undo may go.

use crate::app::Draft;
use crate::app::document::{Document, Edit, StoredBranch};
use crate::app::lectures::state::{Bookmark, Slot};
use crate::app::lectures::stored::StoredWhatIf;
use crate::app::mode::Mode;
use crate::app::open_run::OpenRun;
use crate::app::outbox::Outbox;
use crate::app::risks::StoredExample;
use crate::app::state::header::Header;
use crate::app::state::run::played;
use crate::depiction::{StageView, ValueKind};
use crate::dynamo::ids::OpId;
use crate::scenario::{self, json};
use crate::sim::history::Cursor;
use crate::sim::story::Stop;
use crate::time::SimTime;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use serde::{Deserialize, Serialize};
use std::rc::Rc;

#[derive(Debug, Serialize, Deserialize)]
pub(in crate::app) struct Place {
    at_us: u64,
    /// The playhead's cursor, if more happens at the same instant. A step can begin just as the one before it ends.
    #[serde(skip_serializing_if = "Option::is_none")]
    cursor: Option<u64>,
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
    #[serde(skip_serializing_if = "Option::is_none")]
    what_if: Option<StoredWhatIf>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    branches: Vec<StoredBranch>,
    /// The screen at which a teacher's story waits in a lecture.
    #[serde(skip_serializing_if = "Option::is_none")]
    screen: Option<usize>,
    /// Whether the run began as an example of "What can go wrong?".
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_example: bool,
    /// The example with the user's run behind it. Only a reload keeps it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub example: Option<StoredExample>,
    /// The index of the open row in Steps. Only a reload keeps it.
    #[serde(skip_serializing_if = "Option::is_none")]
    open_row: Option<usize>,
}

impl Place {
    pub(in crate::app) fn of(run: &OpenRun, bookmark: Option<&Bookmark>) -> Self {
        let what_if = StoredWhatIf::of(run, bookmark);
        let bookmark = run.cues().way_back(bookmark).or_else(|| bookmark.cloned());
        let bookmark = bookmark.filter(|it| !it.slot.is_in_lecture);
        let (history, time) = (run.document.history(), run.document.time());
        let is_within_instant = !history.is_at_edge() && history.next_at() == Some(time);
        Self {
            at_us: time.as_us(),
            cursor: is_within_instant.then_some(history.cursor().0),
            drafts: run.editor.drafts().to_vec(),
            view: Some(run.selection.view),
            key: Some(Rc::clone(&run.selection.key)),
            blind_clients: run.selection.blind_clients.clone(),
            connections: run.editor.connections(),
            edited: run.document.editions().commands_at_edit(run.document.history()),
            branches: run.document.named_branches(),
            what_if,
            screen: run.mode.demo().and_then(|it| it.screen_at(run.document.here())),
            scene: bookmark.and_then(|it| Some((it.slot.demo?, it.at.as_us()))),
            is_example: false,
            example: None,
            open_row: None,
        }
    }

    /// Returns the place with what a tab keeps only for its own reload.
    pub(in crate::app) fn for_reload(
        run: &OpenRun,
        bookmark: Option<&Bookmark>,
        example: Option<StoredExample>,
    ) -> Self {
        let index = |id| run.outline().step_list().rows.iter().position(|it| it.id == id);
        Self { example, open_row: run.steps.open.and_then(index), ..Self::of(run, bookmark) }
    }

    pub(in crate::app) fn text(&self) -> String {
        json::or_panic(json::compact(self))
    }

    /// Returns the text that the browser stores for the scenario `run` at this place. It's a link with one more part.
    pub(in crate::app) fn stored_with(&self, run: &str) -> String {
        format!("place={}&at={}&run={run}", URL_SAFE_NO_PAD.encode(self.text()), self.at_us)
    }
}

/// Splits a stored run into its place and its link. The link opens even if the place is damaged or missing.
pub(in crate::app) fn split_stored(text: &str) -> (Option<String>, &str) {
    let Some((place, link)) = text.strip_prefix("place=").and_then(|it| it.split_once('&')) else {
        return (None, text);
    };
    (URL_SAFE_NO_PAD.decode(place).ok().and_then(|it| String::from_utf8(it).ok()), link)
}

impl Place {
    /// Returns the way back to the built-in scene that the run came from.
    fn bookmark(&self) -> Option<Bookmark> {
        let (scene, at_us) = self.scene?;
        Some(Bookmark { slot: Rc::new(Slot::of_demo(scene)?), at: SimTime(at_us), screen: None })
    }

    /// Plays the built-in scene that `stored` is a what-if of, and makes the lecturer's changes again. Returns `None` unless
    /// that gives the stored run, which a later version of the scene may not.
    pub(in crate::app) fn reopen_scene(&self, stored: &Document) -> Option<Box<OpenRun>> {
        let (what_if, slot) = (self.what_if.as_ref()?, self.bookmark()?.slot);
        let scenario = scenario::parse(slot.built_in()?.example.text).ok()?;
        let history = played(&scenario);
        let header = Rc::new(Header::of(scenario).in_place_of(stored.header()));
        let mut run =
            OpenRun::new(Document::of_script(header, history, SimTime::ZERO), Mode::Workbench);
        let outbox = &mut Outbox::default();
        let mut player = run.demo_player(outbox);
        player.begin_demo(slot);
        player.document.edit(Edit::RestoreStory, player.outbox);
        player.repeat(what_if)?;
        let [own, other] = [&run.document, stored].map(|it| {
            let commands = it.history().commands().iter();
            (&it.header().setup.policy, Vec::from_iter(commands.map(Stop::before)))
        });
        if own == other { Some(run) } else { None }
    }

    /// Brings `run` to this place. `bookmark` gets the way back to the demo that the run is a what-if of.
    pub(in crate::app) fn restore(
        mut self,
        run: &mut OpenRun,
        bookmark: &mut Option<Bookmark>,
        outbox: &mut Outbox,
    ) {
        if let Some(what_if) = &self.what_if
            && let Some(way_back) = run.demo_player(outbox).repeat(what_if)
        {
            *bookmark = Some(way_back);
        } else if let Some(way_back) = self.bookmark()
            && run.cues().written_demo().is_none()
        {
            *bookmark = Some(way_back);
        }
        run.refresh();
        run.document.edit(Edit::Reopen { edited: self.edited, branches: self.branches }, outbox);
        run.show_view(self.view.unwrap_or(run.selection.view));
        run.playback.pause();
        run.playhead().run_on_to(SimTime(self.at_us));
        run.demo_player(outbox).seek_to_cue();
        self.cursor.into_iter().for_each(|it| run.playhead().seek_within_instant(Cursor(it)));
        self.screen.into_iter().for_each(|it| run.demo_player(outbox).show_screen(it));
        // Up to 0.5.0, a client drafted a cart even for a key that holds text. That becomes the text to put.
        for draft in self.drafts.iter_mut().filter(|draft| draft.values == ValueKind::Carts) {
            if ValueKind::of_key(run.document.history(), &draft.key) == Some(ValueKind::Numbers) {
                Rc::make_mut(draft).item = draft.items.join(", ").into();
            }
        }
        if self.drafts.len() == run.editor.drafts().len() {
            let world = run.document.world();
            run.editor.restore(&self.drafts, world, &mut run.selection);
            if !run.mode.has_scripted_carts(run.document.history()) {
                run.editor.keep_carts(
                    run.caches.depiction.get_mut().ledger(run.document.history()),
                    world,
                );
            }
            for (client, op) in self.connections {
                run.editor.await_connection(client, OpId(op));
            }
            run.selection.blind_clients = self.blind_clients;
        }
        if let Some(key) = self.key {
            run.selection.key = key;
        }
        if let Some(row) = self.open_row {
            run.steps.open = run.outline().step_list().rows.get(row).map(|it| it.id);
        }
    }
}
