//! The lesson page: text on the left, the stage on the right, a thin timeline below, and one panel if the
//! step needs it.

use super::App;
use crate::app::lesson_mode;
use crate::app::rules_switched_off;
use crate::app::{ClusterMsg, LessonMsg, MoveWord};
use crate::depiction::{Depiction, LessonDepiction, LessonPanel, LessonPart, NodeState, Pad};
use crate::text::page::{labels, lesson as words, switched_off, with_mode};
use crate::ui::attributes::aria_bool;
use crate::ui::components::{
    ClientCard, ClientPad, CutRow, HoldAllBar, LessonCard, LessonNav, MessageInspector, Notices,
    PuzzleRules, QuorumCard, ReplicasCard, RequestCard, ThinTransport, WaitCard, WaitingList,
    WhyCard, part_name,
};
use crate::ui::components::{contents_button, contents_menu};
use crate::ui::stage::overflow_style;
use std::rc::Rc;

use yew::prelude::*;

impl App {
    pub(super) fn lesson_page(&self, lesson: &LessonDepiction) -> Html {
        let depiction = &*self.model.depiction();
        let is_question = matches!(lesson.card.part, LessonPart::Asks(_) | LessonPart::Reveals(_));
        let (offer, task) = (self.model.run().offer(), self.model.task_status());
        let counts = words::counts(self.model.system().quorum, offer.counts);
        let counts = with_mode(counts, lesson_mode(self.model.run()));
        let rules_off =
            switched_off::list(&rules_switched_off(self.model.run()), !counts.is_empty());
        let overflow = match self.model.run().lesson_table() {
            None => overflow_style(&depiction.stage),
            Some(_) => String::new(),
        };
        let has_table = self.model.run().lesson_table().is_some();
        let lead = self
            .model
            .lesson_slot()
            .filter(|_| lesson.card.step == 1)
            .and_then(|slot| slot.question.clone());
        let earlier = if self.presents { Vec::new() } else { self.model.earlier_attempts() };
        let may_heal = !has_table && !is_question && offer.has(MoveWord::Heal);
        html! {
            <div key="lesson" class="page lesson-page" ~style={overflow} data-lesson={part_name(&lesson.card.part)}
                data-presents={self.presents.then_some("")} data-has-panel={(lesson.panel.is_some() && lesson.pad.is_none()).then_some("")}
                data-has-pad={lesson.pad.is_some().then_some("")} data-holds={lesson.card.held.is_some().then_some("")}
                data-practice={lesson.card.practice.map(|practice| practice.kind.name())}>
                { self.top_bar() }
                <div class="lesson-side">
                    <LessonCard card={lesson.card.clone()} task={task.clone()} {earlier} {lead} note={self.note_on_page(&lesson.card)}>
                        if lesson.pad.is_none() { { for self.anti_entropy(depiction, lesson) } }
                    </LessonCard>
                    <div class="lesson-why-slot">{ for self.model.run().overlays().why().map(|panel| html! { <WhyCard {panel} /> }) }</div>
                    { self.side_panel(depiction, lesson) }
                </div>
                <LessonNav card={lesson.card.clone()} is_playing={self.model.is_moving()} {task} onward={self.model.onward_in_lecture()}>{ self.speaker_tool(&lesson.card) }</LessonNav>
                <main class="lesson-stage" aria-label={labels::STAGE}>
                    <div class={classes!("lesson-toolbar", lesson.has_counts.then_some("has-counts"))} hidden={has_table && !self.presents}>
                        <p key="quorum" class="lesson-quorum" data-testid="lesson-quorum">
                            if !has_table {
                                { for (!counts.is_empty()).then_some(counts) }
                                { for rules_off.map(|text| html! { <span data-testid="lesson-rules-off">{ text }</span> }) }
                            }
                        </p>
                        { for (depiction.stage.is_partitioned && may_heal).then(|| self.heal_all()) }
                        <HoldAllBar key="hand" flights={depiction.stage.flights.clone()} holds_all={depiction.network.is_yours} />
                        { self.lecture_contents() }
                        { for self.presents.then(|| self.presenter_buttons()) }
                    </div>
                    { self.model.run().lesson_table().map_or_else(|| self.page_view(depiction, Some(lesson)), |rows| table(&rows)) }
                    <Notices notices={self.model.notices().to_vec()} />
                </main>
                <section class="lesson-time" aria-label={labels::TIME}>
                    <div>{ for lesson.has_diagram.then(|| self.timeline(depiction)) }</div>
                    <ThinTransport position={self.model.position()} picture={depiction.timeline.clone()}
                        is_unfolded={lesson.has_diagram} />
                </section>
            </div>
        }
    }

    /// Renders a button that compares the two trees on the stage, if the puzzle allows that move.
    fn anti_entropy(&self, depiction: &Depiction, lesson: &LessonDepiction) -> Option<Html> {
        let is_allowed = matches!(lesson.card.part, LessonPart::Puzzles(_))
            && self.model.run().offer().has(MoveWord::AntiEntropy);
        let [node, peer] = depiction.stage.drawing.trees.as_ref().filter(|_| is_allowed)?.pair;
        let glyph = |id: u16| depiction.stage.nodes.get(usize::from(id));
        let (one, other) = (glyph(node)?, glyph(peer)?);
        Some(html! {
            <button class="button" disabled={one.state != NodeState::Up} data-testid="lesson-anti-entropy"
                onclick={self.callbacks.link.sends(ClusterMsg::Compare { node, peer })}>
                { words::anti_entropy(&one.name, &other.name) }
            </button>
        })
    }

    /// Renders the step's panel, or the message inspector if a message is selected.
    fn side_panel(&self, depiction: &Depiction, lesson: &LessonDepiction) -> Html {
        let has_message = depiction.message.is_some();
        if let Some(pad) = &lesson.pad
            && !has_message
        {
            return self.pad(pad, depiction, lesson);
        }
        let tab = |panel: &LessonPanel| {
            let (id, title) = name(*panel, depiction);
            html! {
                <button key={id.clone()} class="panel-tab" aria-pressed={aria_bool(lesson.panel == Some(*panel))}
                    data-testid={format!("panel-{id}")}
                    onclick={self.callbacks.link.sends(LessonMsg::OpenPanel(*panel))}>{ title }</button>
            }
        };
        let card = match has_message {
            true => {
                Some(html! { <MessageInspector key="message" panel={depiction.message.clone()} /> })
            }
            false if self.model.run().overlays().why().is_some() => None,
            false => lesson.panel.map(|panel| self.panel_card(panel, depiction)),
        };
        html! {
            <aside class="lesson-panel" tabindex="0" hidden={card.is_none()} aria-label={labels::PANELS} data-testid="lesson-panel">
                <div class="lesson-tabs" hidden={has_message || lesson.uses.len() < 2}>{ for lesson.uses.iter().map(tab) }</div>
                <div class="lesson-cards">{ for card }</div>
            </aside>
        }
    }

    fn pad(&self, pad: &Rc<Pad>, depiction: &Depiction, lesson: &LessonDepiction) -> Html {
        let clients = depiction.clients.iter().zip(self.model.drafts());
        let rows = clients.filter(|(panel, _)| pad.clients.contains(&panel.id)).map(|(panel, draft)| {
            html! {
                <ClientPad key={panel.id} pad={pad.clone()} panel={panel.clone()} draft={draft.clone()}
                    coordinators={depiction.coordinators.clone()} />
            }
        });
        html! {
            <aside class="pad" aria-label={labels::PANELS} data-testid="lesson-panel">
                if pad.has_settings {
                    { self.panel_card(LessonPanel::Quorum, depiction) }
                }
                if pad.has_cut {
                    <CutRow nodes={depiction.coordinators.clone()} is_partitioned={depiction.stage.is_partitioned} />
                }
                { for rows }
                { for self.anti_entropy(depiction, lesson) }
            </aside>
        }
    }

    fn panel_card(&self, panel: LessonPanel, depiction: &Depiction) -> Html {
        match panel {
            LessonPanel::Client(id) => {
                let client = depiction.clients.iter().zip(self.model.drafts()).nth(id.into());
                client.map_or_else(Html::default, |(panel, draft)| {
                    html! {
                        <ClientCard key={id} panel={panel.clone()} draft={draft.clone()}
                            coordinators={depiction.coordinators.clone()} is_shown=true />
                    }
                })
            }
            LessonPanel::Quorum => {
                html! {
                    <QuorumCard panel={depiction.quorum.clone()} caveat={self.model.document().quorum_caveat()}>
                        <PuzzleRules panel={self.model.system()} />
                    </QuorumCard>
                }
            }
            LessonPanel::Request => html! { <RequestCard panel={depiction.request.clone()} /> },
            LessonPanel::Replicas => html! { <ReplicasCard panel={depiction.replicas.clone()} /> },
            LessonPanel::Messages => html! {
                <key="messages">
                    <WaitingList flights={depiction.stage.flights.clone()} holds_all={depiction.network.is_yours} />
                    { Self::flight_list(depiction) }
                </>
            },
            LessonPanel::Rules => self.rules(),
            LessonPanel::Network => html! {
                <key="network-and-time">
                    { self.network(depiction) }
                    <WaitCard />
                </>
            },
            LessonPanel::Key | LessonPanel::Diagram => Html::default(),
        }
    }

    /// Renders the way to a lecture's other parts, if the lesson is one of them.
    fn lecture_contents(&self) -> Html {
        let Some(slot) = self.model.lesson_slot() else { return Html::default() };
        let Some(contents) = &slot.contents else { return Html::default() };
        html! { <div key="contents">{ contents_button(&slot.untitled) }{ contents_menu(contents, &self.callbacks.link) }</div> }
    }
}

/// Renders a lesson's closing table. The first row and the first column are headings.
fn table(rows: &[Vec<String>]) -> Html {
    let Some((headings, rows)) = rows.split_first() else { return Html::default() };
    let row = |cells: &Vec<String>| {
        let cell = |(at, text): (usize, &String)| match at {
            0 => html! { <th scope="row" dir="auto">{ text.clone() }</th> },
            _ => html! { <td dir="auto">{ text.clone() }</td> },
        };
        html! { <tr>{ for cells.iter().enumerate().map(cell) }</tr> }
    };
    html! {
        <div class="lesson-table" role="region" tabindex="0" aria-label={words::TABLE} data-testid="lesson-table">
            <table>
                <thead><tr>{ for headings.iter().map(|text| html! { <th scope="col" dir="auto">{ text.clone() }</th> }) }</tr></thead>
                <tbody>{ for rows.iter().map(row) }</tbody>
            </table>
        </div>
    }
}

/// Returns a panel's test ID and tab label.
fn name(panel: LessonPanel, depiction: &Depiction) -> (String, AttrValue) {
    let (id, title) = match panel {
        LessonPanel::Client(id) => {
            let name = depiction.clients.get(usize::from(id)).map(|client| client.name.clone());
            return (format!("client-{id}"), name.unwrap_or_default().into());
        }
        LessonPanel::Key => ("key", labels::KEY),
        LessonPanel::Messages => ("messages", labels::IN_FLIGHT),
        LessonPanel::Quorum => ("quorum", labels::QUORUM),
        LessonPanel::Request => ("request", labels::REQUEST),
        LessonPanel::Replicas => ("replicas", labels::REPLICAS),
        LessonPanel::Diagram => ("diagram", words::TIMELINE),
        LessonPanel::Rules => ("rules", labels::RULES),
        LessonPanel::Network => ("network", labels::NETWORK_TAB),
    };
    (id.to_owned(), title.into())
}
