//! A phone's bottom sheet. Folded, it has one client's controls and leaves the rest of the screen to the
//! stage. Unfolded, it has all that a desk's side column has.

use crate::app::{Panel, ViewMsg};
use crate::scene::Scene;
use crate::text::page::{controls as words, workbench};
use crate::ui::app::App;
use crate::ui::browser;
use crate::ui::components::ClientSheet;
use crate::ui::components::icons::{Icon, icon};
use crate::ui::folds::Fold;
use yew::prelude::*;

/// The ID of the button that folds or unfolds the sheet.
const TOGGLE: &str = "sheet-toggle";

impl App {
    /// Returns the client whose controls the sheet shows, if it's folded.
    pub(super) fn folded_client(&self, scene: &Scene) -> Option<u16> {
        let needs_room = self.unfolded.has(Fold::Sheet)
            || self.unfolded.has(Fold::Timeline)
            || scene.node.is_some()
            || scene.message.is_some()
            || self.model.why().is_some();
        match self.shown_panel(scene) {
            Panel::Client(client) if self.is_phone && !self.presents && !needs_room => Some(client),
            _ => None,
        }
    }

    pub(super) fn folded_sheet(&self, scene: &Scene, client: u16) -> Html {
        let mut clients = scene.clients.iter().zip(self.model.drafts());
        let verdicts = self.model.verdicts().len();
        html! {
            <div class="sheet" data-testid="sheet">
                { self.panel_switch(scene, Panel::Client(client)) }
                if let Some((panel, draft)) = clients.find(|(panel, _)| panel.id == client) {
                    <ClientSheet panel={panel.clone()} draft={draft.clone()} versions={scene.versions.clone()} />
                }
                <button id={TOGGLE} class="button sheet-more" aria-expanded="false" aria-label={words::more(verdicts)}
                    data-testid="sheet-more" onclick={self.callbacks.on_fold.reform(|_| Fold::Sheet)}>
                    { icon(Icon::Earlier) }{ workbench::MORE }
                    <span class="tag tag-wait" hidden={verdicts == 0}>{ verdicts }</span>
                </button>
            </div>
        }
    }

    pub(super) fn fold_button(&self) -> Html {
        html! {
            <button id={TOGGLE} class="icon-button sheet-less" aria-expanded="true" aria-label={words::LESS}
                data-testid="sheet-less" onclick={self.callbacks.on_fold.reform(|_| Fold::Sheet)}>{ icon(Icon::Later) }</button>
        }
    }

    /// Unfolds the sheet, or closes everything that keeps it unfolded.
    pub(in crate::ui::app) fn toggle_sheet(&mut self, context: &Context<Self>) {
        let was_folded = self.folded_client(&self.model.scene()).is_some();
        self.unfolded.set(Fold::Sheet, was_folded);
        if !was_folded {
            let client = if let Panel::Client(client) = self.model.panel() { client } else { 0 };
            self.unfolded.set(Fold::Timeline, false);
            self.apply(ViewMsg::SelectNode(None), context);
            self.apply(ViewMsg::SelectMessage(None), context);
            self.apply(ViewMsg::OpenPanel(Panel::Client(client)), context);
        }
        browser::after_render(|| browser::focus(TOGGLE));
    }
}
