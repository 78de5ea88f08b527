//! The workbench in the presenter view: a headline, the stage and one bar. Panels open on demand.

use super::Column;
use crate::app::{DemoPanel, Panel};
use crate::scene::{BranchPanel, Scene, px};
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
        scene: &Scene,
        panel: Column,
        demo: Option<DemoPanel>,
    ) -> Html {
        let branches = Rc::new(self.model.branches());
        html! {
            <>
                <header class="caption-row">
                    <h1 class="visually-hidden">{ labels::PRODUCT }</h1>
                    { self.caption(scene, panel, demo.as_ref()) }
                    <div class="stage-tools">
                        <div>
                            { self.why_button(scene) }
                            <Undo panel={branches.clone()} has_redo=false />
                            <ViewSwitch ..self.views() />
                            { more_button() }
                            { self.presenter_menu(scene, &branches) }
                        </div>
                        <div>{ self.remedies(scene) }{ self.steps_button(scene) }</div>
                    </div>
                </header>
                <main class="presenter-stage" aria-label={labels::STAGE}>
                    { self.page_view(scene, None) }
                    <Notices notices={self.model.presenter_notices()} button={self.model.notice_button()} />
                </main>
                { self.presenter_panel(scene, panel) }
                <footer class="presenter-foot">
                    <div>{ for demo.map(|panel| html! { <DemoCard {panel} /> }) }</div>
                    <div>{ for self.has_left_lesson().then(|| html! { <BackToLesson /> }) }</div>
                    { self.bar(scene, Html::default()) }
                </footer>
            </>
        }
    }

    fn steps_button(&self, scene: &Scene) -> Html {
        let has_view_controls = Self::shows_keys(scene)
            || Self::shows_load(scene)
            || scene.strip.is_some()
            || !scene.stage.drawing.place_buttons.is_empty();
        html! {
            <button id="open-steps" class="button" aria-expanded={aria_bool(self.unfolded.has(Fold::Details))} data-testid="open-steps"
                onclick={self.callbacks.on_fold.reform(|_| Fold::Details)}>
                { if has_view_controls { words::VIEW_CONTROLS } else { steps::TITLE } }
            </button>
        }
    }

    /// Renders the open panel. A client's card floats in the client's corner. Any other panel takes a column, so that
    /// it covers nothing.
    fn presenter_panel(&self, scene: &Scene, panel: Column) -> Html {
        let hidden =
            matches!(panel, Column::Steps | Column::Text) && !self.unfolded.has(Fold::Details);
        let floats = panel == Column::Client && !self.unfolded.has(Fold::Details);
        let client = scene
            .stage
            .clients
            .iter()
            .find(|client| self.model.run().panel() == Panel::Client(client.id));
        let is_high =
            client.is_some_and(|client| 2 * client.area.middle().y < scene.stage.size.height);
        let style = client.map(|client| format!("--client-left:{}px", px(client.area.left)));
        html! {
            <aside {hidden} class={classes!("side", floats.then_some("is-floating"), is_high.then_some("is-high"))} ~style={style.unwrap_or_default()} aria-label={labels::RIGHT}>
                { for (!hidden).then(|| self.side(scene, panel)) }
            </aside>
        }
    }

    fn presenter_menu(&self, scene: &Scene, branches: &Rc<BranchPanel>) -> Html {
        let callbacks = &self.callbacks;
        html! {
            <div id={MORE_MENU} popover="auto" class="menu menu-presenter" data-testid={MORE_MENU}
                onclick={|event| menu::close_after_choice(MORE_MENU, &event)}>
                <div class="menu-columns" onkeydown={|event| menu::on_key(&event)}>
                    <RunItems can_redo={branches.redo.is_some()} demo={self.model.run().cues().lecture().map(|card| card.number)} on_panel={&callbacks.on_panel} />
                    <ScreenItems on_notes={self.model.is_in_demo().then(|| self.notes_switch(false).1)}
                        on_blank={&callbacks.on_blank} on_present={&callbacks.on_present} />
                </div>
                { self.timeline_tools(Some(scene.timeline.clone())) }
            </div>
        }
    }
}
