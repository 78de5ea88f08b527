//! One client's row of buttons in a puzzle or a task.

use super::{handle, merging, number};
use crate::app::{ClientMsg, Draft, MergeChoice, Msg};
use crate::depiction::{ClientPanel, NodeName, Pad, PadButton, ValueKind};
use crate::text::page::{self, conditions, labels, lesson, workbench};
use crate::ui::link::{AppLink, use_link};
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct ClientPadProps {
    pub pad: Rc<Pad>,
    pub panel: Rc<ClientPanel>,
    pub draft: Rc<Draft>,
    pub coordinators: Rc<[NodeName]>,
}

#[component]
pub(crate) fn ClientPad(props: &ClientPadProps) -> Html {
    let link = use_link();
    let ClientPadProps { pad, panel, draft, coordinators } = props;
    html! {
        <div class="pad-row" role="group" aria-label={panel.name.clone()}
            aria-description={page::activity(panel.activity).to_string()} data-testid={handle("client", panel.id)}>
            <b class="pad-name" translate="no">{ panel.name.clone() }</b>
            { for key_switch(panel.id, &draft.key, &pad.keys, &link) }
            if pad.names_key {
                <span class="pad-key" data-testid={handle("key", panel.id)}>{ draft.key.clone() }</span>
            }
            if pad.has_via && !panel.asks_directly {
                { super::target::next_coordinator(panel.id, draft.coordinator, coordinators, &link) }
            }
            { for pad.buttons.iter().map(|it| button(*it, panel, draft, &link)) }
        </div>
    }
}

fn key_switch(client: u16, key: &Rc<str>, keys: &[Rc<str>], link: &AppLink) -> Option<Html> {
    let next = keys.iter().skip_while(|it| *it != key).nth(1).or(keys.first())?;
    Some(html! {
        <button class="via-next" aria-label={lesson::switch_key(key, next)} data-testid={handle("key", client)}
            onclick={link.sends(Msg::Client(client, ClientMsg::TypeKey(next.to_string())))}>{ key.clone() }</button>
    })
}

fn button(button: PadButton, panel: &ClientPanel, draft: &Draft, link: &AppLink) -> Html {
    let client = panel.id;
    let (name, title, msg) = match button {
        PadButton::Remove => return merging::last_reply(panel, link),
        PadButton::Put => ("put", labels::PUT, ClientMsg::PutOrAsk),
        PadButton::PutIf => ("put-if", conditions::PUT_IF, ClientMsg::Put),
        PadButton::Get => ("get", labels::GET, ClientMsg::Get),
        PadButton::SerialGet => ("serial-get", conditions::SERIAL_GET, ClientMsg::SerialGet),
        PadButton::Delete => ("delete", labels::DELETE, ClientMsg::Delete),
        PadButton::Forget => ("forget", labels::FORGET, ClientMsg::ForgetContext),
        PadButton::Merge if draft.values == ValueKind::Numbers => {
            return number::pick(panel, draft, link);
        }
        PadButton::Merge => ("merge", workbench::MERGE, ClientMsg::Merge(MergeChoice::Union)),
    };
    let is_merge = button == PadButton::Merge;
    let disabled =
        is_merge && !panel.can_merge || button == PadButton::Forget && panel.context.is_empty();
    let link = link.clone();
    let onclick = move |_| {
        let condition = ClientMsg::SetConditional(button == PadButton::PutIf);
        link.send(Msg::Client(client, condition));
        link.send(Msg::Client(client, msg.clone()));
    };
    html! {
        <button class={classes!("button", (is_merge && !disabled).then_some("is-primary"))} {disabled}
            data-testid={handle(name, client)} {onclick}>{ title }</button>
    }
}
