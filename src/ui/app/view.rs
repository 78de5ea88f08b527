//! Where everything stands: the grid of the page, and which part of what is shown goes where.

use super::App;
use crate::app::{ClusterMsg, Draft, FileMsg, LeftTab, PageView, Panel, Playhead};
use crate::scene::{ClientPanel, LessonList, LessonScene, Scene};
use crate::text::page::{labels, link_code};
use crate::ui::components::icons::{Icon, icon};
use crate::ui::components::{
    Account, Blank, BlankScreen, Caption, ClientCard, ClientName, FlightList, HandBar, Help,
    LeftColumn, LeftTabs, Lessons, LinkCode, LiveRegion, MessageInspector, NetworkCard,
    NodeInspector, Notices, PanelSwitch, PartitionCard, QuorumCard, ReplicasCard, RequestCard,
    RulesCard, SystemCard, TopBar, Transport, VersionsCard, WaitCard, WaitingList,
};
use crate::ui::link::AppLink;
use crate::ui::motion::Motion;
use crate::ui::stage::Stage;
use crate::ui::timeline::Timeline;
use std::rc::Rc;
use yew::prelude::*;

impl App {
    /// Draws the page that the model is on, and what all pages share.
    pub(super) fn layout(&self) -> Html {
        let page = if let Some(scene) = self.model.first_minute() {
            self.first_minute_page(scene)
        } else if let Some(list) = self.model.lesson_list() {
            self.lesson_list(list)
        } else if let Some(lesson) = self.model.lesson() {
            self.lesson_page(&lesson)
        } else {
            self.workbench()
        };
        html! {
            <ContextProvider<AppLink> context={self.callbacks.link.clone()}>
                <div class="pages">{ page }</div>
                <LiveRegion text={self.announcement.clone()} />
                { self.help() }
                <div class="covers">
                    { for self.blank.map(|blank| self.blank(blank)) }
                    { for self.code.iter().map(|link| self.code(link)) }
                </div>
                <Motion is_moving={self.model.is_moving() && !self.model.shows_list()} />
            </ContextProvider<AppLink>>
        }
    }

    /// The log comes after the timeline, so that nobody tabs through all of it to get there.
    fn workbench(&self) -> Html {
        let (scene, position) = (&*self.model.scene(), self.model.position());
        html! {
            <div key="workbench" class="page" data-panel={self.model.panels().small.name()} data-presents={self.presents.then_some("")}>
                { self.top_bar() }
                { self.left(scene) }
                { self.middle(scene, position) }
                { self.right(scene) }
                { self.panel_switch(scene) }
                { self.time(scene, position) }
                <div class="account-area">
                    <Account lines={scene.account.clone()} has_details={self.has_details}
                        on_details={&self.callbacks.on_details} />
                </div>
            </div>
        }
    }

    fn lesson_list(&self, list: LessonList) -> Html {
        html! {
            <div key="list" class="page">
                { self.top_bar() }
                <Lessons {list} />
                <Notices notices={self.model.notices().to_vec()} />
            </div>
        }
    }

    pub(super) fn top_bar(&self) -> Html {
        html! {
            <TopBar tab={self.model.tab()} has_run={!self.model.shows_list()} can_replay={self.model.can_replay()} title={self.model.title().to_owned()} system={self.model.system()} settings={self.settings}
                on_settings={&self.callbacks.on_settings} on_file={&self.callbacks.on_file}
                on_help={&self.callbacks.on_help} on_show={&self.callbacks.on_show}
                on_present={&self.callbacks.on_present} />
        }
    }

    /// The clients, the quorum and the partitions.
    fn left(&self, scene: &Scene) -> Html {
        let panels = self.model.panels();
        let card = |(panel, draft): (&Rc<ClientPanel>, &Rc<Draft>)| {
            html! {
                <ClientCard key={panel.name.clone()} panel={panel.clone()} draft={draft.clone()}
                    coordinators={scene.coordinators.clone()}
                    is_shown={panels.small == Panel::Client(panel.id)} />
            }
        };
        html! {
            <LeftColumn tab={panels.left} clients={scene.clients.clone()} drafts={self.model.drafts().to_vec()}>
                <LeftTabs key="tabs" shown={panels.left} on_choose={&self.callbacks.on_left} />
                { for scene.clients.iter().zip(self.model.drafts()).map(card) }
                <SystemCard key="system" panel={self.model.system()} />
                <QuorumCard key="quorum" panel={scene.quorum.clone()} />
                { for self.shows(LeftTab::Network).then(|| self.network(scene)) }
                { for self.shows(LeftTab::System).then(|| self.rules()) }
            </LeftColumn>
        }
    }

    /// Whether the large cards of a tab can be seen, there or on a small screen: what cannot is not drawn.
    fn shows(&self, tab: LeftTab) -> bool {
        let panels = self.model.panels();
        panels.left == tab || panels.small == Panel::Quorum
    }

    pub(super) fn network(&self, scene: &Scene) -> Html {
        let callbacks = &self.callbacks;
        html! {
            <key="network">
                <NetworkCard panel={scene.network.clone()} draft={self.link_draft.clone()}
                    on_draft={&callbacks.on_link_draft} />
                <PartitionCard panel={scene.partition.clone()} draft={self.partition_draft.clone()}
                    on_draft={&callbacks.on_partition_draft} />
                <WaitCard />
            </>
        }
    }

    pub(super) fn rules(&self) -> Html {
        html! { <RulesCard key="rules" panel={self.model.system()} /> }
    }

    /// What happens.
    fn middle(&self, scene: &Scene, position: Playhead) -> Html {
        html! {
            <main class="middle" aria-label={labels::STAGE}>
                <div class="caption-row">
                    { self.caption(scene, position.in_past) }
                    { for scene.stage.partition_tag.as_ref().map(|_| self.heal_all()) }
                    { for self.presents.then(|| self.presenter_buttons()) }
                    <HandBar key="hand" flights={scene.stage.flights.clone()} is_yours={scene.network.is_yours} />
                </div>
                { self.page_view(scene, None) }
                <Notices notices={self.model.notices().to_vec()} />
            </main>
        }
    }

    pub(super) fn page_view(&self, scene: &Scene, lesson: Option<&LessonScene>) -> Html {
        match self.model.page_view() {
            PageView::Ring => html! {
                <Stage stage={scene.stage.clone()} inspected={scene.node.clone()} menu={self.menu}
                    light={lesson.map(|lesson| lesson.light.clone()).unwrap_or_default()}
                    chosen={lesson.and_then(|lesson| lesson.card.chosen_nodes())}
                    passing={lesson.and_then(|lesson| lesson.passing.clone())}
                    on_menu={&self.callbacks.on_menu} on_show={&self.callbacks.on_show} />
            },
        }
    }

    /// While a partition stands, the way out of it.
    pub(super) fn heal_all(&self) -> Html {
        let onclick = self.callbacks.link.sends(ClusterMsg::HealPartitions);
        html! {
            <button key="heal" class="button heal-all" title={labels::HEAL_TIP} aria-label={labels::HEAL_ALL}
                data-testid="heal-all" {onclick}>
                { icon(Icon::Heal) }<span class="heal-word">{ labels::HEAL_ALL }</span>
            </button>
        }
    }

    /// What a lecturer needs of the bar that is hidden, and the way back to it.
    pub(super) fn presenter_buttons(&self) -> Html {
        let on_code = self.callbacks.link.sends(FileMsg::ShowCode);
        let on_blank = self.callbacks.on_blank.reform(|_: MouseEvent| Some(Blank::Black));
        let on_end = self.callbacks.on_present.reform(|_: MouseEvent| false);
        let button = |name: &'static str, title: &'static str, picture, onclick| {
            html! {
                <button class="button present-button" {title} aria-label={title} data-testid={name} {onclick}>
                    { icon(picture) }
                </button>
            }
        };
        html! {
            <key="presenter">
                <h1 class="visually-hidden">{ labels::PRODUCT }</h1>
                { button("present-code", link_code::SHOW, Icon::Code, on_code) }
                { button("present-blank", labels::BLANK_BEGIN, Icon::Blank, on_blank) }
                { button("present-end", labels::PRESENT_END, Icon::Close, on_end) }
            </>
        }
    }

    fn caption(&self, scene: &Scene, in_past: bool) -> Html {
        let client =
            scene.clients.first().map_or_else(|| Rc::from(""), |client| client.name.clone());
        let chosen = self.model.drafts().first().and_then(|draft| draft.coordinator);
        let node = scene.stage.nodes.iter().find(|node| Some(node.id) == chosen);
        html! {
            <Caption key="caption" account={scene.account.clone()} {in_past} has_cards={!self.presents} {client}
                coordinator={node.map(|node| node.name.clone())} />
        }
    }

    /// The inspectors.
    fn right(&self, scene: &Scene) -> Html {
        html! {
            <aside class="right" tabindex="0" aria-label={labels::RIGHT}>
                <NodeInspector panel={scene.node.clone()} is_partitioned={scene.stage.partition_tag.is_some()} />
                <MessageInspector panel={scene.message.clone()} />
                <WaitingList flights={scene.stage.flights.clone()} is_yours={scene.network.is_yours} />
                <RequestCard panel={scene.request.clone()} />
                <VersionsCard panel={scene.versions.clone()} is_projected={self.settings.is_projected} />
                <ReplicasCard panel={scene.replicas.clone()} />
                { Self::flight_list(scene) }
            </aside>
        }
    }

    fn panel_switch(&self, scene: &Scene) -> Html {
        let name = |panel: &Rc<ClientPanel>| {
            let (id, name, siblings) = (panel.id, panel.name.clone(), panel.siblings.len());
            ClientName { id, name, siblings, is_stale: panel.stale.is_some() }
        };
        let clients: Vec<ClientName> = scene.clients.iter().map(name).collect();
        html! {
            <PanelSwitch {clients} shown={self.model.panels().small} on_choose={&self.callbacks.on_panel} />
        }
    }

    /// Time in the hand, and the run over time.
    fn time(&self, scene: &Scene, position: Playhead) -> Html {
        html! {
            <section class="time" aria-label={labels::TIME}>
                <Transport {position} in_flight={scene.in_flight}
                    waits={scene.waits.clone()} branches={Rc::new(self.model.branches())} />
                { Self::timeline(scene) }
            </section>
        }
    }

    pub(super) fn timeline(scene: &Scene) -> Html {
        html! {
            <Timeline picture={scene.timeline.clone()} now={scene.now}
                message={scene.message.as_ref().map(|message| message.id)} />
        }
    }

    pub(super) fn flight_list(scene: &Scene) -> Html {
        html! {
            <FlightList flights={scene.stage.flights.clone()} in_flight={scene.in_flight}
                is_yours={(!scene.network.weathers.is_empty()).then_some(scene.network.is_yours)} />
        }
    }

    /// Nothing, filling the screen.
    fn blank(&self, blank: Blank) -> Html {
        html! { <BlankScreen {blank} on_blank={&self.callbacks.on_blank} /> }
    }

    /// The link to the run and moment, filling the screen.
    fn code(&self, link: &str) -> Html {
        html! {
            <LinkCode title={link_code::THIS_MOMENT} link={link.to_owned()} has_file=true
                on_close={&self.callbacks.on_code_close} />
        }
    }

    fn help(&self) -> Html {
        html! {
            <Help is_wanted={self.wants_help} choice={self.keyboard.choice()} on_choice={&self.callbacks.on_keys}
                on_close={&self.callbacks.on_help_close} />
        }
    }
}
