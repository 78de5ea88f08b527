//! The workbench: headline, stage, bar, side column and timeline. The column keeps its width when
//! empty so that the stage doesn't shift when a card appears.

mod presenter;
mod sheet;
mod verdicts;

use super::App;
use crate::app::{ClusterMsg, DemoPanel, DemoState, Panel, WhyMsg};
use crate::scene::{Knob, MemberStatus, NodeGlyph, NodeState, Scene, StageView};
use crate::text::page::views::Picture;
use crate::text::page::{self, labels};
use crate::text::why;
use crate::ui::components::icons::{Icon, icon};
use crate::ui::components::{
    BarForm, Caption, ClusterCard, CompareButton, CompareCard, DemoCard, FoldButtons, HoldAllBar,
    KeysCard, LoadCard, MessageInspector, NodeInspector, Notices, OwnClocks, OwnHistory, OwnRing,
    PanelSwitch, PlacesCard, QuorumDetails, RepairCard, ReplayOn, ReplicasCard, RequestCard,
    ShopCard, Side, SystemCard, ValueChoice, VersionColors, VersionList, ViewSwitch,
    ViewSwitchProps, WHY_BUTTON, WaitingList, WatchButton, WhyCard, WorkbenchBar,
    own_history_button,
};
use crate::ui::folds::Fold;
use crate::ui::screen::ViewsPlace;
use crate::ui::stage::overflow_style;
use std::rc::Rc;
use verdicts::VerdictsCard;
use yew::prelude::*;

impl App {
    pub(super) fn workbench(&self) -> Html {
        let scene = &*self.model.scene();
        let panel = self.shown_panel();
        // A typed history has nothing to do with the run.
        let demo = self.demo_panel().filter(|_| panel != Panel::OwnHistory);
        let content = if self.presents {
            self.presenter_parts(scene, panel, demo)
        } else {
            self.workbench_parts(scene, panel, demo)
        };
        let name = if self.presents { "presenter" } else { "workbench" };
        html! {
            <div key={name} class={classes!("page", name)} ~style={overflow_style(&scene.stage)} data-panel={panel.name()} data-presents={self.presents.then_some("")}
                data-in-scene={self.model.is_in_demo().then_some("")} data-tone={scene.headline.as_ref().map(|headline| headline.tone.class())}
                data-explains={self.model.why().map(|_| "")} data-folded={self.is_folded(scene).then_some("")}
                data-blank={self.is_blank().then_some("")}>
                <ContextProvider<VersionColors> context={VersionColors(scene.versions.clone())}>{ content }</ContextProvider<VersionColors>>
            </div>
        }
    }

    fn workbench_parts(&self, scene: &Scene, panel: Panel, demo: Option<DemoPanel>) -> Html {
        let has_timeline = self.unfolded.has(Fold::Timeline);
        let is_folded = self.is_folded(scene);
        let views = Some(self.views()).filter(|it| it.place != ViewsPlace::Header);
        let has_cards = matches!(panel, Panel::Cards | Panel::Client(_))
            && !self.is_blank()
            && self.model.why().is_none();
        html! {
            <>
                { self.top_bar() }
                <main class="middle" aria-label={labels::STAGE}>
                    <div class="caption-row">
                        { self.caption(scene, panel, demo.as_ref()) }
                        <div class="stage-tools">
                            <div>{ for views.map(|views| html! { <ViewSwitch ..views /> }) }</div>
                            <div>{ self.remedies(scene) }{ self.why_button(scene) }</div>
                        </div>
                    </div>
                    { self.page_view(scene, None) }
                </main>
                // The bar comes first so that keyboard users don't have to tab through the log.
                { self.bar(scene, if is_folded { self.unfold_button() } else { Html::default() }) }
                <section class="time" hidden={!has_timeline} aria-label={page::lesson::TIMELINE}>
                    <div class="time-lanes">{ for has_timeline.then(|| self.timeline(scene)) }</div>
                    { self.timeline_tools(None) }
                </section>
                <aside class="side" aria-label={labels::RIGHT}>
                    <div>{ for demo.map(|panel| html! { <DemoCard {panel} /> }) }</div>
                    <PanelSwitch shown={panel} on_choose={&self.callbacks.on_panel}>{ for self.fold_button(scene) }</PanelSwitch>
                    { self.side(scene, panel) }
                    <Notices notices={self.model.notices().to_vec()} button={self.model.notice_button()} />
                    <VerdictsCard lines={self.model.verdicts()} {panel}
                        has_room={!self.has_short_menus() && scene.node.is_none() && scene.message.is_none()} />
                    <FoldButtons unfolded={self.unfolded} {has_cards} on_fold={&self.callbacks.on_fold} />
                </aside>
            </>
        }
    }

    fn caption(&self, scene: &Scene, panel: Panel, demo: Option<&DemoPanel>) -> Html {
        let has_run = panel != Panel::OwnHistory;
        let is_new_system = panel == Panel::Rules && self.is_blank() && !self.presents;
        let watch = demo.and_then(|card| card.question.clone()).or_else(|| {
            is_new_system.then(|| page::workbench::cluster(&self.model.system()).into())
        });
        let in_past = self.model.position().in_past
            && has_run
            && self.model.why().is_none()
            && demo.is_none_or(|card| {
                !matches!(card.state, DemoState::Waiting(_) | DemoState::Playing)
            });
        html! {
            <Caption key="caption" headline={scene.headline.clone()} {watch} {in_past}
                comparison={self.model.change_panel().filter(|_| has_run).and_then(|it| it.comparison)} />
        }
    }

    /// Renders the buttons that end a fault, while there is one.
    fn remedies(&self, scene: &Scene) -> Html {
        // Elsewhere the bar has it.
        let has_heal = scene.stage.is_partitioned && self.bar_form() == BarForm::Phone;
        html! {
            <key="remedies">
                { self.restart_all(scene) }
                { for has_heal.then(|| self.heal_all()) }
                { for self.gossip_switch(scene) }
                <HoldAllBar key="hand" flights={scene.stage.flights.clone()} holds_all={scene.network.is_yours} />
            </>
        }
    }

    fn gossip_switch(&self, scene: &Scene) -> Option<Html> {
        let is_shown = scene.stage.view == StageView::Gossip;
        let switch = is_shown.then(|| self.model.switch_on(Knob::Gossip)).flatten()?;
        Some(html! {
            <button key="gossip" class="button restart-all" data-testid="switch-gossip-on"
                onclick={self.callbacks.link.sends(switch)}>{ page::switched_off::SWITCH_GOSSIP_ON }</button>
        })
    }

    fn invitation_to_change(&self, scene: &Scene) -> Option<Html> {
        scene.stage.sequence.as_ref().filter(|it| !it.arrows.is_empty() && !self.presents)?;
        self.model.change_panel()?;
        Some(html! { <p class="change-invitation">{ page::change::INVITATION }</p> })
    }

    /// Returns true if nothing has happened in this run, on any branch.
    fn is_blank(&self) -> bool {
        let position = self.model.position();
        position.at_start && position.at_edge && self.model.branches().branches.len() == 1
    }

    fn why_button(&self, scene: &Scene) -> Html {
        // A demo's question takes the place of the headline that Why? would explain.
        let headline = scene.headline.as_ref().filter(|_| self.model.demo_question().is_none());
        let has_question = headline.is_some_and(|line| line.question.is_some());
        html! {
            <button key="why" id={WHY_BUTTON} class="button ask-why" disabled={!has_question} data-testid="ask-why"
                onclick={self.callbacks.link.sends(WhyMsg::AskAboutStage)}>{ why::WHY }</button>
        }
    }

    fn restart_all(&self, scene: &Scene) -> Html {
        let is_down = |node: &Rc<NodeGlyph>| {
            node.state == NodeState::Down && node.member_status != MemberStatus::Left
        };
        // A demo as written keeps the room for its headline.
        let is_scripted = self.model.is_in_demo() && self.model.way_back().is_none();
        let is_offered = scene.stage.nodes.iter().any(is_down) && !is_scripted;
        let label = page::workbench::RESTART_ALL;
        html! {
            <button key="restart" class="button restart-all" hidden={!is_offered} aria-label={label}
                title={page::workbench::RESTART_ALL_TIP} data-testid="restart-all"
                onclick={self.callbacks.link.sends(ClusterMsg::RESTART_ALL)}>
                { icon(Icon::Restart) }<span class="heal-word">{ label }</span>
            </button>
        }
    }

    /// Returns true if the view is about many keys, and has a card of its own.
    fn shows_keys(scene: &Scene) -> bool {
        let has_keys = scene.stage.view == StageView::Keys && !scene.quorum.is_n_fixed;
        has_keys || scene.stage.drawing.trees.is_some()
    }

    fn shows_load(scene: &Scene) -> bool {
        scene.stage.view == StageView::Load
    }

    fn view_card(&self, scene: &Scene) -> Html {
        let panel = self.model.keys_panel();
        let Some(trees) = scene.stage.drawing.trees.clone() else {
            return html! { <KeysCard {panel} /> };
        };
        let shape =
            self.model.system().knobs.iter().find(|row| row.knob == Knob::MerkleTree).cloned();
        let left = scene.stage.nodes.get(usize::from(trees.pair[0]));
        html! {
            <RepairCard {trees} nodes={scene.coordinators.clone()} {shape} filled={panel.filled}
                can_compare={left.is_some_and(|node| node.state == NodeState::Up)} has_client={!scene.clients.is_empty()} />
        }
    }

    fn shown_panel(&self) -> Panel {
        match self.model.panel() {
            Panel::Home => Panel::Cards,
            panel => panel,
        }
    }

    pub(super) fn workbench_bar(&self) -> WorkbenchBar {
        let scene = self.model.scene();
        WorkbenchBar {
            system: self.model.system(),
            network: scene.network.clone(),
            is_partitioned: scene.stage.is_partitioned,
            views: self.views(),
            branches: Rc::new(self.model.branches()),
            panel: self.model.panel(),
            demo: self.model.lecture().map(|card| card.number),
            is_blank: self.is_blank(),
            can_replay: self.model.can_replay(),
            earlier_runs: self.earlier_runs.others(),
            on_reopen: self.callbacks.on_reopen.clone(),
        }
    }

    fn views(&self) -> ViewSwitchProps {
        let picture = match &*self.model.scene().quorum {
            quorum if quorum.is_n_fixed => Picture::Leader,
            quorum if quorum.n_by_center.is_empty() => Picture::Ring,
            _ => Picture::Places,
        };
        ViewSwitchProps {
            shown: self.model.page_view(),
            picture,
            has_load: self.model.offers_load(),
            shop: self.model.shop_panel(),
            place: if self.presents { ViewsPlace::Menu } else { self.screen.views },
        }
    }

    fn side(&self, scene: &Scene, panel: Panel) -> Html {
        if let Some(panel) = self.model.why() {
            return html! { <div class="right"><WhyCard {panel} /></div> };
        }
        let settings = match panel {
            Panel::Rules => Some(self.all_rules(scene)),
            Panel::Network => Some(self.network(scene)),
            Panel::Compare => {
                Some(html! { <CompareCard key="compare" panel={self.model.compare_panel()} /> })
            }
            Panel::OwnClocks => Some(
                html! { <OwnClocks key="own-clocks" form={self.model.own_clocks().clone()} /> },
            ),
            Panel::OwnHistory => self
                .model
                .own_history()
                .map(|form| html! { <OwnHistory key="own-history" form={form.clone()} /> }),
            Panel::OwnRing => {
                Some(html! { <OwnRing key="own-ring" card={self.model.own_ring()} /> })
            }
            _ => None,
        };
        let has_cards = settings.is_none() && (!self.presents || self.shows_details(panel));
        let place_buttons = &scene.stage.drawing.place_buttons;
        let has_places = !place_buttons.is_empty();
        let offers_own_history =
            has_cards && scene.stage.view == StageView::History && !self.presents;
        // An inspector has its own button.
        let can_close = (self.presents || panel != Panel::Cards)
            && scene.node.is_none()
            && scene.message.is_none();
        html! {
            <Side {panel} {can_close}
                step={(scene.request.clone(), scene.versions.clone(), scene.clients.clone())}
                is_empty={self.is_blank() && panel == Panel::Cards && !Self::shows_keys(scene) && !Self::shows_load(scene) && !offers_own_history} on_panel={&self.callbacks.on_panel}>
                <NodeInspector panel={scene.node.clone()}
                    prompts={scene.node.as_ref().map(|node| self.model.prompts(node.id)).unwrap_or_default()}
                    is_partitioned={scene.stage.is_partitioned}
                    presents={self.presents} on_close={&self.callbacks.on_node_close} />
                <MessageInspector panel={scene.message.clone()} />
                { self.client_panels(scene) }
                <div class="cards">{ for settings.or_else(|| self.invitation_to_change(scene)) }</div>
                <div class="cards">{ for offers_own_history.then(|| own_history_button(&self.callbacks.link)) }</div>
                <div class="cards" hidden={!has_cards}>
                    { for Self::shows_keys(scene).then(|| self.view_card(scene)) }
                </div>
                <div class="cards" hidden={!has_cards}>
                    { for has_places.then(|| html! { <PlacesCard buttons={place_buttons.clone()} /> }) }
                </div>
                <div class="cards" hidden={!has_cards}>{ self.cards(scene) }</div>
            </Side>
        }
    }

    fn all_rules(&self, scene: &Scene) -> Html {
        html! {
            <key="all-rules">
                <SystemCard panel={self.model.system()}><ReplayOn presets={self.model.other_systems()} /></SystemCard>
                <div class="cards">{ for (!self.presents).then(|| html! { <ValueChoice /> }) }</div>
                <QuorumDetails panel={scene.quorum.clone()} caveat={self.model.quorum_caveat()} has_levels={self.model.has_levels()} />
                <ClusterCard panel={self.model.system()} />
                { self.rules() }
            </>
        }
    }

    /// Renders the cards that have content or that the user expanded.
    fn cards(&self, scene: &Scene) -> Html {
        let has_versions = (self.presents || self.unfolded.has(Fold::Versions))
            && !scene.versions.versions.is_empty();
        // The presenter's panel opens on demand, so it mustn't be empty.
        let needs_card = self.presents && !Self::has_view_controls(scene);
        let has_request =
            (scene.request.is_some() || needs_card) && self.model.demo_question().is_none();
        let is_open = |fold| self.unfolded.has(fold) && !self.presents;
        // An audience can't scroll, so the list that the lecturer asked for comes first.
        let has_audience = self.presents || self.model.is_in_demo();
        let versions =
            || html! { <VersionList panel={scene.versions.clone()} is_detailed={!has_audience} /> };
        let waiting = || html! { <WaitingList flights={scene.stage.flights.clone()} holds_all={scene.network.is_yours} /> };
        let cards = [
            self.shop_card(scene),
            (has_versions && has_audience).then(versions),
            (!self.presents).then(waiting),
            has_request.then(|| html! { <RequestCard panel={scene.request.clone()} /> }),
            (has_versions && !has_audience).then(versions),
            is_open(Fold::Replicas)
                .then(|| html! { <ReplicasCard panel={scene.replicas.clone()} /> }),
            is_open(Fold::Log).then(|| self.event_log(scene)),
            // Last, because its height changes with every message.
            is_open(Fold::Messages).then(|| Self::flight_list(scene)),
        ];
        let slots = cards
            .into_iter()
            .enumerate()
            .filter_map(|(slot, card)| card.map(|card| html! { <key={slot}>{ card }</> }));
        slots.collect()
    }

    fn shop_card(&self, scene: &Scene) -> Option<Html> {
        if Self::shows_load(scene) {
            return Some(html! {
                <LoadCard panel={self.model.load_panel()}>
                    <ReplayOn presets={self.model.other_systems()} in_shop=true />
                    { for scene.strip.as_ref().map(|strip| html! { <WatchButton worst={strip.worst} /> }) }
                </LoadCard>
            });
        }
        let worst = scene.strip.as_ref()?.worst;
        Some(html! {
            <ShopCard panel={self.model.shop_panel()}>
                <CompareButton />
                <ReplayOn presets={self.model.other_systems()} in_shop=true />
                <WatchButton {worst} />
            </ShopCard>
        })
    }
}
