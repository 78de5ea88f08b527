//! The workbench in the presenter view: a headline, the stage and one bar. Panels open on demand.

use super::VerdictsCard;
use crate::app::{DemoPanel, Panel};
use crate::scene::{BranchPanel, Scene, px};
use crate::text::page::{labels, presenter as words};
use crate::ui::app::App;
use crate::ui::attributes::aria_bool;
use crate::ui::components::{
    BackToLesson, BarClient, ClusterItems, DemoCard, MORE_MENU, NamedViewMenu, Notices,
    ReplayItems, RulesPlace, RunItems, ScreenItems, Undo, more_button, seek_row, step_buttons,
};
use crate::ui::folds::Fold;
use crate::ui::menu;
use std::rc::Rc;
use yew::prelude::*;

impl App {
    pub(super) fn presenter_parts(
        &self,
        scene: &Scene,
        panel: Panel,
        demo: Option<DemoPanel>,
    ) -> Html {
        let branches = Rc::new(self.model.branches());
        html! {
            <>
                <header class="caption-row">
                    <h1 class="visually-hidden">{ labels::PRODUCT }</h1>
                    { self.caption(scene, panel, demo.as_ref()) }
                    <div class="presenter-tools">
                        <div>
                            { self.why_button(scene) }
                            <NamedViewMenu ..self.views() />
                            { more_button() }
                            { self.presenter_menu(scene, &branches) }
                        </div>
                        <div>{ self.remedies(scene) }{ self.view_controls_button(scene, panel) }</div>
                    </div>
                </header>
                <main class="presenter-stage" aria-label={labels::STAGE}>
                    { self.page_view(scene, None) }
                    <Notices notices={self.model.presenter_notices()} button={self.model.notice_button()} />
                </main>
                { self.presenter_panel(scene, panel) }
                <section class="presenter-foot" aria-label={words::BAR}>
                    <div>{ for demo.map(|panel| html! { <DemoCard {panel} /> }) }</div>
                    <div>{ for self.has_left_lesson().then(|| html! { <BackToLesson /> }) }</div>
                    { self.presenter_bar(scene, panel, branches) }
                </section>
            </>
        }
    }

    pub(super) fn shows_details(&self, panel: Panel) -> bool {
        panel == Panel::Cards && self.unfolded.has(Fold::Details)
    }

    pub(super) fn has_view_controls(scene: &Scene) -> bool {
        Self::shows_keys(scene)
            || Self::shows_load(scene)
            || scene.strip.is_some()
            || !scene.stage.drawing.place_buttons.is_empty()
    }

    fn view_controls_button(&self, scene: &Scene, panel: Panel) -> Html {
        html! {
            <button class="button opener" hidden={!Self::has_view_controls(scene)} aria-expanded={aria_bool(self.shows_details(panel))}
                data-testid="view-controls" onclick={self.callbacks.on_fold.reform(|_| Fold::Details)}>{ words::VIEW_CONTROLS }</button>
        }
    }

    /// A client's card floats in the client's corner. Any other panel takes a column, so that it covers nothing.
    fn presenter_panel(&self, scene: &Scene, panel: Panel) -> Html {
        let inspects =
            self.model.why().is_some() || scene.node.is_some() || scene.message.is_some();
        let has_details = self.shows_details(panel);
        let hidden = panel == Panel::Cards && !inspects && !has_details;
        let floats = matches!(panel, Panel::Client(_)) && !inspects;
        let client = scene.stage.clients.iter().find(|client| panel == Panel::Client(client.id));
        let is_high =
            client.is_some_and(|client| 2 * client.area.middle().y < scene.stage.size.height);
        let style = client.map(|client| format!("--client-left:{}px", px(client.area.left)));
        html! {
            <aside {hidden} class={classes!("side", floats.then_some("is-floating"), is_high.then_some("is-high"))} ~style={style.unwrap_or_default()} aria-label={labels::RIGHT}>
                { self.side(scene, panel) }
                <VerdictsCard lines={if has_details { self.model.verdicts() } else { Vec::new() }} {panel} has_room=false />
            </aside>
        }
    }

    fn presenter_bar(&self, scene: &Scene, panel: Panel, branches: Rc<BranchPanel>) -> Html {
        let clients = scene.clients.iter().zip(self.model.drafts()).map(|(client, draft)| {
            html! {
                <BarClient key={client.id} panel={client.clone()} draft={draft.clone()}
                    is_open={panel == Panel::Client(client.id)} on_panel={&self.callbacks.on_panel} />
            }
        });
        html! {
            <div class="presenter-bar" data-testid="presenter-bar">
                <div class="bar-clients">{ for clients }</div>
                { self.quorum_bar(scene, RulesPlace::NamedMenu(self.model.system().preset)) }
                <div class="bar-playback">
                    <Undo panel={branches} has_redo=false />
                    { step_buttons(self.model.position()) }
                </div>
            </div>
        }
    }

    fn presenter_menu(&self, scene: &Scene, branches: &Rc<BranchPanel>) -> Html {
        let callbacks = &self.callbacks;
        let is_partitioned = scene.stage.is_partitioned;
        html! {
            <div id={MORE_MENU} popover="auto" class="menu menu-presenter" data-testid={MORE_MENU}
                onclick={|event| menu::close_after_choice(MORE_MENU, &event)}>
                <div class="menu-columns" onkeydown={|event| menu::on_key(&event)}>
                    <ClusterItems can_split={!is_partitioned && scene.coordinators.len() > 1} can_heal={is_partitioned}
                        can_add_client={self.model.can_add_client()} shop={self.model.shop_panel()} on_panel={&callbacks.on_panel} />
                    <RunItems can_redo={branches.redo.is_some()} demo={self.model.lecture().map(|card| card.number)}
                        on_fold={&callbacks.on_fold} />
                    <div>
                        <ScreenItems on_notes={self.model.is_in_demo().then(|| self.notes_switch(false).1)}
                            on_blank={&callbacks.on_blank} on_present={&callbacks.on_present} />
                        <ReplayItems presets={self.model.other_systems()} />
                    </div>
                </div>
                { seek_row(self.model.position(), &scene.timeline, branches.clone()) }
            </div>
        }
    }
}
