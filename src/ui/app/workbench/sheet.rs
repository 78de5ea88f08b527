//! The bottom sheet on phones, with the same content as the desktop's side column. Folded, it leaves the screen to the
//! stage and the bar.

use crate::app::story::TextMsg;
use crate::app::{Panel, ViewMsg};
use crate::depiction::Depiction;
use crate::text::page::{controls as words, steps};
use crate::ui::app::App;
use crate::ui::browser;
use crate::ui::components::icons::{Icon, icon};
use crate::ui::folds::Fold;
use yew::prelude::*;

/// The ID of the button that folds or unfolds the sheet.
const TOGGLE: &str = "sheet-toggle";

impl App {
    /// Returns true if a phone's bottom sheet can be folded. It can't while it holds the controls of a lecture scene or of
    /// the current view.
    fn can_fold(&self, depiction: &Depiction) -> bool {
        let has_own_controls = self.model.is_in_demo()
            || Self::shows_keys(depiction)
            || Self::shows_load(depiction)
            || depiction.strip.is_some();
        self.screen.is_phone && !self.presents && !has_own_controls
    }

    pub(super) fn is_folded(&self, depiction: &Depiction) -> bool {
        let needs_room = self.unfolded.has(Fold::Sheet)
            || self.unfolded.has(Fold::Timeline)
            || self.column(depiction) != super::Column::Steps;
        self.can_fold(depiction) && self.model.run().panel() == Panel::Home && !needs_room
    }

    pub(super) fn unfold_button(&self) -> Html {
        let verdicts = self.model.verdicts().len();
        html! {
            <button id={TOGGLE} class="button sheet-more" aria-expanded="false" aria-label={words::more(verdicts)}
                data-testid="sheet-more" onclick={self.callbacks.on_fold.reform(|_| Fold::Sheet)}>
                { icon(Icon::Earlier) }{ steps::TITLE }
                <span class="tag tag-wait" hidden={verdicts == 0}>{ verdicts }</span>
            </button>
        }
    }

    pub(super) fn fold_button(&self, depiction: &Depiction) -> Option<Html> {
        (self.can_fold(depiction) && !self.is_folded(depiction)).then(|| html! {
            <button id={TOGGLE} class="icon-button sheet-less" aria-expanded="true" aria-label={words::LESS}
                data-testid="sheet-less" onclick={self.callbacks.on_fold.reform(|_| Fold::Sheet)}>{ icon(Icon::Later) }</button>
        })
    }

    /// Unfolds the bottom sheet on a phone. If it's already unfolded, closes everything that keeps it open.
    pub(in crate::ui::app) fn toggle_sheet(&mut self, context: &Context<Self>) {
        let was_folded = self.is_folded(&self.model.depiction());
        self.unfolded.set(Fold::Sheet, was_folded);
        if !was_folded {
            self.unfolded.set(Fold::Timeline, false);
            self.apply(ViewMsg::SelectNode(None), context);
            self.apply(ViewMsg::SelectMessage(None), context);
            self.apply(TextMsg::Close, context);
            self.unfolded.close_panel();
            self.apply(ViewMsg::OpenPanel(Panel::Home), context);
        }
        browser::after_render(|| browser::focus(TOGGLE));
    }
}
