//! The workbench: headline, stage, bar, side column and timeline.

mod column;
mod presenter;
mod sheet;

pub(super) use column::Column;

use super::App;
use crate::app::ShopPanel;
use crate::app::change::ChangeLine;
use crate::app::story::StoryMsg;
use crate::app::{ClusterMsg, DemoPanel, DemoState, WhyMsg};
use crate::depiction::{
    Depiction, Knob, MemberStatus, NodeGlyph, NodeState, SpotTarget, StageView,
};
use crate::text::page::views::Picture;
use crate::text::page::{self, labels};
use crate::text::why;
use crate::ui::components::icons::{Icon, icon};
use crate::ui::components::{
    BarForm, Caption, CureButton, DemoCard, FoldButtons, HoldAllBar, Notices, VersionColors,
    ViewSwitch, ViewSwitchProps, WHY_BUTTON, WorkbenchBar,
};
use crate::ui::folds::Fold;
use crate::ui::screen::ViewsPlace;
use crate::ui::stage::overflow_style;
use std::rc::Rc;
use yew::prelude::*;

impl App {
    pub(super) fn workbench(&self) -> Html {
        let depiction = &*self.model.depiction();
        let panel = self.column(depiction);
        // A typed history has nothing to do with the run.
        let demo = self.demo_panel().filter(|_| panel != Column::OwnHistory);
        let content = if self.presents {
            self.presenter_parts(depiction, panel, demo)
        } else {
            self.workbench_parts(depiction, panel, demo)
        };
        let name = if self.presents { "presenter" } else { "workbench" };
        html! {
            <div key={name} class={classes!("page", name)} ~style={overflow_style(&depiction.stage)} data-panel={<&str>::from(panel)} data-presents={self.presents.then_some("")}
                data-in-scene={self.model.is_in_demo().then_some("")} data-tone={depiction.headline.as_ref().map(|headline| headline.tone.class())}
                data-folded={self.is_folded(depiction).then_some("")}
                data-blank={self.model.document().is_blank().then_some("")}>
                <ContextProvider<VersionColors> context={VersionColors(depiction.versions.clone())}>{ content }</ContextProvider<VersionColors>>
            </div>
        }
    }

    fn workbench_parts(
        &self,
        depiction: &Depiction,
        panel: Column,
        demo: Option<DemoPanel>,
    ) -> Html {
        let has_timeline = self.unfolded.has(Fold::Timeline);
        let is_folded = self.is_folded(depiction);
        let views = Some(self.views()).filter(|it| it.place != ViewsPlace::Header);
        html! {
            <>
                { self.top_bar() }
                <main class="middle" aria-label={labels::STAGE}>
                    <div class="caption-row">
                        { self.caption(depiction, panel, demo.as_ref()) }
                        <div class="stage-tools">
                            <div>{ for views.map(|views| html! { <ViewSwitch ..views /> }) }</div>
                            <div>{ self.remedies(depiction) }{ self.why_button(depiction) }</div>
                        </div>
                    </div>
                    { self.page_view(depiction, None) }
                </main>
                // The bar comes first so that keyboard users don't have to tab through the log.
                { self.bar(depiction, if is_folded { self.unfold_button() } else { Html::default() }) }
                <section class="time" hidden={!has_timeline} aria-label={page::lesson::TIMELINE}>
                    <div class="time-lanes">{ for has_timeline.then(|| self.timeline(depiction)) }</div>
                    { self.timeline_tools(None) }
                </section>
                <aside class="side" aria-label={labels::RIGHT}>
                    <div>{ for demo.map(|panel| html! { <DemoCard {panel} /> }) }</div>
                    { self.side(depiction, panel) }
                    <Notices notices={self.model.notices().to_vec()} button={self.model.notice_button()} />
                    <FoldButtons unfolded={self.unfolded} shows_log={panel == Column::Log} on_fold={&self.callbacks.on_fold}
                        has_key_on_stage={depiction.stage.drawing.spots.iter().any(|it| it.target == SpotTarget::Key)}>
                        { self.fold_button(depiction).unwrap_or_default() }
                    </FoldButtons>
                </aside>
            </>
        }
    }

    fn caption(&self, depiction: &Depiction, panel: Column, demo: Option<&DemoPanel>) -> Html {
        let has_run = panel != Column::OwnHistory;
        let is_new_system =
            panel == Column::Setup && self.model.document().is_blank() && !self.presents;
        let words =
            demo.and_then(|card| self.model.answer_with_verdict().or(card.question.clone()));
        let watch = words.or_else(|| {
            is_new_system.then(|| page::workbench::cluster(&self.model.system()).into())
        });
        let in_past = self.model.position().in_past
            && has_run
            && self.model.run().overlays().why().is_none()
            && demo.is_none_or(|card| {
                !matches!(card.state, DemoState::Waiting(_) | DemoState::Playing)
            });
        let has_offers = self.bar_form() != BarForm::Phone;
        let line = if has_run { ChangeLine::of(self.model.run()) } else { None };
        let offer = self.model.cure_offer();
        let offer = offer.filter(|_| has_offers && watch.is_none() && line.is_none());
        let headline = depiction.headline.clone();
        let is_lost_update = headline.as_ref().is_some_and(|it| it.is_about_lost_update());
        let links_to_cure = is_lost_update && self.bar_form() == BarForm::Desk && demo.is_none();
        html! {
            <Caption key="caption" {headline} {watch} {in_past} {line} {has_offers} {offer} {links_to_cure} />
        }
    }

    /// Renders the buttons that end the current faults, such as one that restarts all nodes. Also renders other shortcuts
    /// that apply now, such as switching repair on.
    fn remedies(&self, depiction: &Depiction) -> Html {
        // Elsewhere the bar has it.
        let has_heal = depiction.stage.is_partitioned && self.bar_form() == BarForm::Phone;
        html! {
            <key="remedies">
                { self.restart_all(depiction) }
                { for has_heal.then(|| self.heal_all()) }
                { for self.gossip_switch(depiction) }
                { for self.cure_button() }
                { for self.offer_of_setting() }
                { for self.way_back_from_example().filter(|_| self.bar_form() != BarForm::Phone) }
                <HoldAllBar key="hand" flights={depiction.stage.flights.clone()} holds_all={depiction.network.is_yours} />
            </>
        }
    }

    fn gossip_switch(&self, depiction: &Depiction) -> Option<Html> {
        if depiction.stage.view != StageView::Gossip {
            return None;
        }
        let switch = self.model.document().switch_on(Knob::Gossip)?;
        Some(html! {
            <button key="gossip" class="button restart-all" data-testid="switch-gossip-on"
                onclick={self.callbacks.link.sends(switch)}>{ page::switched_off::SWITCH_GOSSIP_ON }</button>
        })
    }

    /// Renders the button of the headline's remedy on a phone. Other screens show it in the headline.
    fn cure_button(&self) -> Option<Html> {
        let offer = self.model.cure_offer().filter(|_| self.bar_form() == BarForm::Phone)?;
        Some(html! { <CureButton key="cure" {offer} class="button restart-all cure-button" /> })
    }

    /// Renders a button for the first follow-up action that the page suggests after a setting changes. It's only for
    /// phones: other screens show this button in the headline.
    fn offer_of_setting(&self) -> Option<Html> {
        let line = ChangeLine::of(self.model.run())
            .filter(|it| it.is_headline && self.bar_form() == BarForm::Phone)?;
        let (label, msg) = line.offers.first()?;
        Some(html! {
            <button key="setting" class="button restart-all" data-testid="from-the-start"
                onclick={self.callbacks.link.sends(msg.clone())}>{ *label }</button>
        })
    }

    /// Renders the button that leaves a risk's example run and returns to the user's own run. On a phone it's beside the
    /// question, because the headline needs its whole row.
    fn way_back_from_example(&self) -> Option<Html> {
        self.model.has_run_behind_example().then(|| html! {
            <button key="own-run" class="button restart-all" data-testid="back-to-my-run"
                onclick={self.callbacks.link.sends(StoryMsg::BackToOwnRun)}>{ page::risks::BACK_TO_MY_RUN }</button>
        })
    }

    fn why_button(&self, depiction: &Depiction) -> Html {
        // A demo's question takes the place of the headline that Why? would explain.
        let has_question = depiction.headline.as_ref().is_some_and(|headline| {
            self.model.run().cues().demo_question().is_none() && headline.question.is_some()
        });
        html! {
            <button key="why" id={WHY_BUTTON} class="button ask-why" disabled={!has_question} data-testid="ask-why"
                onclick={self.callbacks.link.sends(WhyMsg::AskAboutStage)}>{ why::WHY }</button>
        }
    }

    fn restart_all(&self, depiction: &Depiction) -> Html {
        let is_down = |node: &Rc<NodeGlyph>| {
            node.state == NodeState::Down && node.member_status != MemberStatus::Left
        };
        // A demo as written keeps the room for its headline.
        let is_scripted = self.model.is_in_demo() && self.model.way_back().is_none();
        let is_offered = depiction.stage.nodes.iter().any(is_down)
            && !is_scripted
            && !self.model.has_run_behind_example();
        let label = page::workbench::RESTART_ALL;
        html! {
            <button key="restart" class="button restart-all" hidden={!is_offered} aria-label={label}
                title={page::workbench::RESTART_ALL_TIP} data-testid="restart-all"
                onclick={self.callbacks.link.sends(ClusterMsg::RestartAll)}>
                { icon(Icon::Restart) }<span class="heal-word">{ label }</span>
            </button>
        }
    }

    /// Returns true if the current view is about many keys and has its own card: the Keys view when N can be changed, or a
    /// view of Merkle trees.
    fn shows_keys(depiction: &Depiction) -> bool {
        let has_keys = depiction.stage.view == StageView::Keys && !depiction.quorum.is_n_fixed;
        has_keys || depiction.stage.drawing.trees.is_some()
    }

    fn shows_load(depiction: &Depiction) -> bool {
        depiction.stage.view == StageView::Load
    }

    pub(super) fn workbench_bar(&self) -> WorkbenchBar {
        let depiction = self.model.depiction();
        WorkbenchBar {
            is_partitioned: depiction.stage.is_partitioned,
            shop: ShopPanel::of(self.model.run()),
            views: self.views(),
            branches: Rc::new(self.model.branches()),
            demo: self.model.run().cues().lecture().map(|card| card.number),
            is_blank: self.model.document().is_blank(),
            can_replay: self.model.run().can_replay(),
            earlier_runs: self.earlier_runs.others(),
            on_reopen: self.callbacks.on_reopen.clone(),
        }
    }

    fn views(&self) -> ViewSwitchProps {
        let picture = match &*self.model.depiction().quorum {
            quorum if quorum.is_n_fixed => Picture::Leader,
            quorum if quorum.n_by_center.is_empty() => Picture::Ring,
            _ => Picture::Places,
        };
        ViewSwitchProps {
            shown: self.model.page_view(),
            picture,
            has_load: self.model.document().offers_load(),
            place: if self.presents { ViewsPlace::Menu } else { self.screen.views },
        }
    }
}
