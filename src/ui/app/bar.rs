//! The control bar, with the actions that are currently available. Every view has it, in the workbench, the presenter
//! view and a large figure.

use super::{App, PageMsg};
use crate::app::{Panel, ShopPanel};
use crate::checked::narrow;
use crate::depiction::{ClientPanel, Depiction};
use crate::text::page::{self, controls as words};
use crate::ui::components::icons::{Icon, icon};
use crate::ui::components::{
    BarClient, BarForm, ClientCard, KillsButton, QuorumBar, SplitSwitch, TrafficButton, WaitMenu,
    seek, step_buttons,
};
use crate::ui::screen::ViewsPlace;
use yew::prelude::*;

impl App {
    pub(super) fn bar_form(&self) -> BarForm {
        match self.screen.is_phone {
            _ if self.presents => BarForm::Presenter,
            true => BarForm::Phone,
            false => BarForm::Desk,
        }
    }

    /// Renders the control bar. `last` goes at the end of the row of playback buttons.
    pub(super) fn bar(&self, depiction: &Depiction, last: Html) -> Html {
        let (form, position) = (self.bar_form(), self.model.position());
        let waits = (depiction.in_flight == 0
            && !depiction.stage.nodes.is_empty()
            && !depiction.waits.is_empty())
        .then(|| page::waits(&depiction.waits));
        let shop = ShopPanel::of(self.model.run());
        // A phone has these in the header's menu.
        let faults = (form != BarForm::Phone).then(|| {
            html! {
                <>
                    <SplitSwitch is_partitioned={depiction.stage.is_partitioned} can_split={depiction.coordinators.len() > 1} />
                    <WaitMenu />
                </>
            }
        });
        html! {
            <section class="bar" aria-label={words::BAR} data-form={<&str>::from(form)} data-testid="bar">
                <div class="bar-clients">{ for self.bar_clients(depiction, form) }</div>
                <QuorumBar panel={depiction.quorum.clone()} has_levels={self.model.document().has_levels()} idle_sloppy={self.model.document().why_sloppy_is_idle()}
                    has_other_rule={self.model.document().has_other_rule()} preset={self.model.system().preset} {form} on_panel={&self.callbacks.on_panel} />
                <div class="bar-time" role="group" aria-label={page::labels::TIME}>
                    <>if form == BarForm::Desk { <KillsButton panel={shop} /><TrafficButton panel={shop} /> }</>
                    <>{ for faults }</>
                    { step_buttons(position, form) }
                    <>{ last }</>
                </div>
                <div class="bar-backdrop" />
                <div class="bar-seek">{ for (form == BarForm::Desk).then(|| seek(position.now, &depiction.timeline)) }</div>
                <span class="flight-count muted">{ waits }</span>
            </section>
        }
    }

    fn bar_clients(&self, depiction: &Depiction, form: BarForm) -> impl Iterator<Item = Html> {
        let count = depiction.clients.len();
        let only = (form == BarForm::Phone).then(|| usize::from(self.phone_client) % count.max(1));
        let room = match form {
            BarForm::Desk if count <= 2 && self.screen.views == ViewsPlace::Row => 25,
            BarForm::Desk if count <= 2 => 20,
            BarForm::Phone => 18,
            _ => 16,
        };
        let clients = depiction.clients.iter().zip(self.model.drafts()).enumerate();
        clients.filter(move |(at, _)| only.is_none_or(|it| it == *at)).map(move |(at, (panel, draft))| {
            let next = only.filter(|_| count > 1).map(|_| &depiction.clients[(at + 1) % count]);
            // On a phone, one element serves all clients, so that its button for the next keeps the focus.
            let key = if only.is_some() { 0 } else { at };
            html! {
                <BarClient {key} panel={panel.clone()} draft={draft.clone()} coordinators={depiction.coordinators.clone()}
                    proposal={self.model.run().forms().proposed_item(narrow(at))} {form} {room} has_conflict={depiction.versions.live > 1}
                    is_open={self.model.run().panel() == Panel::Client(panel.id)} on_panel={&self.callbacks.on_panel}>
                    { for next.map(|next| self.turn_button(next)) }
                </BarClient>
            }
        })
    }

    fn turn_button(&self, next: &ClientPanel) -> Html {
        let (id, label) = (next.id, words::turn_to(&next.name));
        html! {
            <button class="button bar-turn" aria-label={label.clone()} title={label} data-testid={format!("turn-to-{id}")}
                onclick={self.callbacks.on_page.reform(move |_| PageMsg::TurnTo(id))}>
                { icon(Icon::Swap) }<span translate="no">{ next.name.clone() }</span>
            </button>
        }
    }

    pub(super) fn client_panel(&self, depiction: &Depiction) -> Html {
        let mut clients = depiction.clients.iter().zip(self.model.drafts());
        let Some((client, draft)) =
            clients.find(|it| self.model.run().panel() == Panel::Client(it.0.id))
        else {
            return Html::default();
        };
        html! {
            <ClientCard key={client.name.clone()} panel={client.clone()} draft={draft.clone()} bar={self.bar_form()}
                coordinators={depiction.coordinators.clone()} is_shown=true />
        }
    }
}
