//! A client's controls for conditional puts.

use super::{AskButton, handle};
use crate::app::{ClientMsg, ClusterMsg, Draft, MoveWord, Msg};
use crate::depiction::conditions::ConditionPanel;
use crate::depiction::{ClientPanel, Knob};
use crate::text::page::conditions as words;
use crate::ui::components::switch::Switch;
use crate::ui::link::AppLink;
use yew::prelude::*;

fn offered<'a>(panel: &'a ClientPanel, link: &AppLink) -> Option<&'a ConditionPanel> {
    panel.condition.as_ref().filter(|_| link.offer.has_conditions && link.offers(MoveWord::Put))
}

pub(super) fn is_on(panel: &ClientPanel, draft: &Draft, link: &AppLink) -> bool {
    draft.is_conditional && offered(panel, link).is_some()
}

fn sends(panel: &ClientPanel, msg: ClientMsg, link: &AppLink) -> Callback<MouseEvent> {
    link.sends(Msg::Client(panel.id, msg))
}

pub(super) fn controls(
    panel: &ClientPanel,
    is_on: bool,
    has_buttons: bool,
    link: &AppLink,
) -> Option<Html> {
    let condition = offered(panel, link)?;
    let is_in_sight = is_on || link.offer.features_serial_get;
    let serial = (is_in_sight && condition.has_serial_reads).then(|| {
        html! {
            <AskButton client={panel.id} msg={ClientMsg::SerialGet} name="serial-get"
                title={words::SERIAL_GET} tip={words::SERIAL_GET_TIP} class="button is-small" />
        }
    });
    let toggle = sends(panel, ClientMsg::SetConditional(!is_on), link);
    let conditional = html! {
        <Switch name={handle("conditional", panel.id)} title={condition.title} meaning={condition.meaning.to_string()} {is_on} on_press={toggle} />
    };
    let local = condition.voters.as_ref().filter(|_| is_on).map(|voters| {
        html! {
            <Switch name={handle("local-serial", panel.id)} title={words::LOCAL_SWITCH} meaning={voters.meaning.to_string()}
                is_on={voters.is_local} on_press={link.sends(ClusterMsg::SetKnob(Knob::SerialConsistency, voters.other))} />
        }
    });
    Some(html! {
        <div key="condition">
            { conditional }
            <div>{ for local }</div>
            <div class="row">{ for serial.into_iter().chain(try_again(panel, link).filter(|_| has_buttons)) }</div>
        </div>
    })
}

pub(super) fn try_again(panel: &ClientPanel, link: &AppLink) -> Option<Html> {
    offered(panel, link).filter(|it| it.has_failed).map(|_| html! {
        <button class="button is-small" title={words::TRY_AGAIN_TIP} data-testid={handle("try-again", panel.id)}
            onclick={sends(panel, ClientMsg::TryAgain, link)}>{ words::TRY_AGAIN }</button>
    })
}
