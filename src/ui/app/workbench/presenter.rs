//! The workbench in the presenter view: a headline, the stage and one bar. Panels open on demand.

use super::Column;
use crate::app::{DemoPanel, Panel, ShopPanel};
use crate::depiction::{BranchPanel, Depiction, px};
use crate::text::page::{labels, presenter as words, steps};
use crate::ui::app::App;
use crate::ui::attributes::aria_bool;
use crate::ui::components::{
    BackToLesson, DemoCard, MORE_MENU, Notices, RunItems, ScreenItems, Undo, ViewSwitch,
    more_button,
};
use crate::ui::folds::Fold;
use crate::ui::menu;
use std::rc::Rc;
use yew::prelude::*;

impl App {
    pub(super) fn presenter_parts(
        &self,
        depiction: &Depiction,
        panel: Column,
        demo: Option<DemoPanel>,
    ) -> Html {
        let branches = Rc::new(self.model.branches());
        html! {
            <>
                <header class="caption-row">
                    <h1 class="visually-hidden">{ labels::PRODUCT }</h1>
                    { self.caption(depiction, panel, demo.as_ref()) }
                    <div class="stage-tools">
                        <div>
                            { self.why_button(depiction) }
                            <Undo panel={branches.clone()} has_redo=false />
                            <ViewSwitch ..self.views() />
                            { more_button() }
                            { self.presenter_menu(depiction, &branches) }
                        </div>
                        <div>{ self.remedies(depiction) }{ self.steps_button(depiction) }</div>
                    </div>
                </header>
                <main class="presenter-stage" aria-label={labels::STAGE}>
                    { self.page_view(depiction, None) }
                    <Notices notices={self.model.presenter_notices()} button={self.model.notice_button()} />
                </main>
                { self.presenter_panel(depiction, panel) }
                <footer class="presenter-foot">
                    <div>{ for demo.map(|panel| html! { <DemoCard {panel} /> }) }</div>
                    <div>{ for self.has_left_lesson().then(|| html! { <BackToLesson /> }) }</div>
                    { self.bar(depiction, Html::default()) }
                </footer>
            </>
        }
    }

    fn steps_button(&self, depiction: &Depiction) -> Html {
        let has_view_controls = Self::shows_keys(depiction)
            || Self::shows_load(depiction)
            || depiction.strip.is_some()
            || !depiction.stage.drawing.place_buttons.is_empty();
        html! {
            <button id="open-steps" class="button" aria-expanded={aria_bool(self.unfolded.has(Fold::Details))} data-testid="open-steps"
                onclick={self.callbacks.on_fold.reform(|_| Fold::Details)}>
                { if has_view_controls { words::VIEW_CONTROLS } else { steps::TITLE } }
            </button>
        }
    }

    /// Renders the open panel. A client's card floats in the client's corner. Any other panel takes a column, so that
    /// it covers nothing.
    fn presenter_panel(&self, depiction: &Depiction, panel: Column) -> Html {
        let hidden =
            matches!(panel, Column::Steps | Column::Text) && !self.unfolded.has(Fold::Details);
        let floats = panel == Column::Client && !self.unfolded.has(Fold::Details);
        let client = depiction
            .stage
            .clients
            .iter()
            .find(|client| self.model.run().panel() == Panel::Client(client.id));
        let is_high =
            client.is_some_and(|client| 2 * client.area.middle().y < depiction.stage.size.height);
        let style = client.map(|client| format!("--client-left:{}px", px(client.area.left)));
        html! {
            <aside {hidden} class={classes!("side", floats.then_some("is-floating"), is_high.then_some("is-high"))} ~style={style.unwrap_or_default()} aria-label={labels::RIGHT}>
                { for (!hidden).then(|| self.side(depiction, panel)) }
            </aside>
        }
    }

    fn presenter_menu(&self, depiction: &Depiction, branches: &Rc<BranchPanel>) -> Html {
        let callbacks = &self.callbacks;
        html! {
            <div id={MORE_MENU} popover="auto" class="menu menu-presenter" data-testid={MORE_MENU}
                onclick={|event| menu::close_after_choice(MORE_MENU, &event)}>
                <div class="menu-columns" onkeydown={|event| menu::on_key(&event)}>
                    <RunItems can_redo={branches.redo.is_some()} demo={self.model.run().cues().lecture().map(|card| card.number)}
                        shop={ShopPanel::of(self.model.run())} on_panel={&callbacks.on_panel} />
                    <ScreenItems on_notes={self.model.is_in_demo().then(|| self.notes_switch(false).1)}
                        on_blank={&callbacks.on_blank} on_present={&callbacks.on_present} />
                </div>
                { self.timeline_tools(Some(depiction.timeline.clone())) }
            </div>
        }
    }
}
