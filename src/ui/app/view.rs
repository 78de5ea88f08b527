//! Selects the current page and renders the shared layout.

use super::App;
use crate::app::change::ChangePanel;
use crate::app::{ClusterMsg, FileMsg, Tab, WatchedVisit};
use crate::depiction::{Depiction, LessonDepiction, Onward};
use crate::text::page::{labels, link_code};
use crate::ui::components::homework::homework;
use crate::ui::components::icons::{Icon, icon};
use crate::ui::components::{
    Blank, BlankScreen, ComparisonView, Editable, FlightList, Help, Lessons, LinkCode, LiveRegion,
    NetworkCard, Notices, PartitionCard, PutDialog, RulesCard, ShareDialog, TopBar, TrafficStrip,
};
use crate::ui::link::AppLink;
use crate::ui::motion::Motion;
use crate::ui::stage::Stage;
use yew::prelude::*;

impl App {
    /// Renders the current page and the shared overlays.
    pub(super) fn layout(&self) -> Html {
        let page = if let Some(depiction) = self.model.first_minute() {
            self.first_minute_page(depiction)
        } else if let Some(full_page) = self.model.full_page_link().filter(|_| self.is_figure) {
            self.figure_page(full_page)
        } else if let Some(view) = self.model.homework() {
            self.list_page(homework(&view, &self.callbacks.link))
        } else if let Some(list) = self.model.lesson_list() {
            self.list_page(html! { <Lessons {list} needs_reload={self.model.needs_reload()} /> })
        } else if self.model.run().overlays().shares_clock() {
            let (comparison, replay) = (
                self.model.run().overlays().comparison(),
                self.model.run().overlays().system_replay(),
            );
            html! { <ComparisonView key="comparison" {comparison} {replay} editions={self.model.run().overlays().compared_editions(self.model.document())} presents={self.presents} /> }
        } else if let Some(lesson) = self.model.lesson() {
            self.lesson_page(&lesson)
        } else {
            self.workbench()
        };
        html! {
            <ContextProvider<AppLink> context={self.callbacks.link.offering(self.model.run().offer(), self.model.run().forms().data_types()).with_values(self.model.values())}>
                <div class="pages">{ page }</div>
                <LiveRegion text={self.announcement.clone()} />
                { self.help() }
                <div class="covers">
                    { for self.blank.map(|blank| self.blank(blank)) }
                    { for self.code.iter().map(|link| self.code(link)) }
                    { for self.shared.clone().map(|shared| html! { <ShareDialog {shared} on_close={&self.callbacks.on_code_close} /> }) }
                </div>
                <div class="covers">{ for self.model.run().forms().put_choice().map(|choice| html! { <PutDialog {choice} /> }) }</div>
                <div hidden=true>{ for self.notes_window() }</div>
                <Motion has_forks={self.model.run().overlays().has_forks_to_run()} is_comparing={self.model.run().is_comparing() || self.model.run().is_measuring() || self.model.risk_panel().is_some_and(|it| it.is_searching)}
                    is_moving={self.model.is_moving() && !self.model.shows_list()} />
            </ContextProvider<AppLink>>
        }
    }

    fn list_page(&self, content: Html) -> Html {
        html! {
            <div key="list" class="page">
                { self.top_bar() }
                { content }
                <Notices notices={self.model.notices().to_vec()} />
            </div>
        }
    }

    pub(super) fn top_bar(&self) -> Html {
        html! {
            <TopBar has_run={!self.model.shows_list()} title={self.model.document().title().to_owned()} settings={self.settings} screen={self.screen}
                has_own_title={self.model.document().has_own_title() && !self.model.is_in_demo()} editable={self.editable()}
                workbench={(self.model.tab() == Tab::Sandbox).then(|| self.workbench_bar())}
                on_settings={&self.callbacks.on_settings} on_file={&self.callbacks.on_file}
                on_help={&self.callbacks.on_help}
                on_present={&self.callbacks.on_present} />
        }
    }

    fn editable(&self) -> Editable {
        match self.demo_panel() {
            _ if self.model.task_status().is_some() => Editable::Nothing,
            _ if self.model.is_in_lesson() => Editable::Lesson,
            Some(scene) if scene.slot.is_in_lecture => Editable::Lecture,
            _ => Editable::Run,
        }
    }

    pub(super) fn network(&self, depiction: &Depiction) -> Html {
        let callbacks = &self.callbacks;
        html! {
            <key="network">
                <NetworkCard panel={depiction.network.clone()} draft={self.link_draft.clone()}
                    on_draft={&callbacks.on_link_draft}>
                    <PartitionCard panel={depiction.partition.clone()} draft={self.partition_draft.clone()}
                        on_draft={&callbacks.on_partition_draft} />
                </NetworkCard>
            </>
        }
    }

    pub(super) fn rules(&self) -> Html {
        html! { <RulesCard key="rules" panel={self.model.system()} /> }
    }

    pub(super) fn page_view(
        &self,
        depiction: &Depiction,
        lesson: Option<&LessonDepiction>,
    ) -> Html {
        let view = html! {
            <Stage stage={depiction.stage.clone()} inspected={depiction.node.clone()} menu={self.menu}
                is_workbench={lesson.is_none()} change={ChangePanel::of(self.model.run())} pointed={self.pointed.clone()} presents={self.presents}
                light={lesson.map(|lesson| lesson.light.clone()).or_else(|| Some(self.model.run().overlays().why()?.light.clone())).unwrap_or_default()}
                chosen={lesson.and_then(|lesson| lesson.card.chosen_nodes())}
                invitation={lesson.filter(|it| it.card.onward == Onward::Play).and_then(|it| it.card.invitation.clone())}
                passing={lesson.and_then(|lesson| lesson.passing.clone())}
                on_menu={&self.callbacks.on_menu} on_show={&self.callbacks.on_show} />
        };
        with_strip(view, depiction, lesson.is_none(), WatchedVisit::of(self.model.run()))
    }

    /// Renders the button that heals all partitions.
    pub(super) fn heal_all(&self) -> Html {
        let onclick = self.callbacks.link.sends(ClusterMsg::heal());
        html! {
            <button key="heal" class="button heal-all" title={labels::HEAL_TIP} aria-label={labels::HEAL_ALL}
                data-testid="heal-all" {onclick}>
                { icon(Icon::Heal) }<span class="heal-word">{ labels::HEAL_ALL }</span>
            </button>
        }
    }

    /// Renders a presented lesson's buttons: QR code, blank screen and exit.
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

    pub(super) fn flight_list(depiction: &Depiction) -> Html {
        html! {
            <FlightList flights={depiction.stage.flights.clone()} in_flight={depiction.in_flight}
                holds_all={(!depiction.network.weathers.is_empty()).then_some(depiction.network.is_yours)} />
        }
    }

    fn blank(&self, blank: Blank) -> Html {
        html! { <BlankScreen {blank} on_blank={&self.callbacks.on_blank} /> }
    }

    /// Renders the link as a full-screen QR code.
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

/// Adds the traffic strip (a chart with one bar a second) under `view`, if the run has one.
pub(super) fn with_strip(
    view: Html,
    depiction: &Depiction,
    offers_visits: bool,
    visit: Option<WatchedVisit>,
) -> Html {
    match depiction.strip.clone() {
        Some(strip) => {
            html! { <div class="with-strip">{ view }<TrafficStrip {strip} {offers_visits} {visit} /></div> }
        }
        None => view,
    }
}
