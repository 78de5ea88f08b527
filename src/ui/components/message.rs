//! Shows the selected message's payload, cause, outcome and actions. Takes no space if no message is
//! selected.

use super::clock::{shared_clock, sibling_lines};
use super::data::variant;
use super::icons::{Icon, icon};
use super::inspector::{close_button, fact, text};
use crate::app::{MessageMsg, MoveWord, Msg, TimeMsg, ViewMsg};
use crate::depiction::{MessageCause, MessageEnd, MessagePanel};
use crate::text::page::{self, labels};
use crate::ui::browser;
use crate::ui::link::{AppLink, use_link};
use std::rc::Rc;
use yew::prelude::*;

/// The card's ID. It receives focus when the focused button disappears.
pub(crate) const MESSAGE_CARD: &str = "message-card";

#[derive(Properties, PartialEq)]
pub(crate) struct MessageInspectorProps {
    pub panel: Option<Rc<MessagePanel>>,
}

#[component]
pub(crate) fn MessageInspector(props: &MessageInspectorProps) -> Html {
    let link = use_link();
    let card = |panel: &Rc<MessagePanel>| message_card(panel, &link);
    html! { <div class="inspector-slot">{ for props.panel.iter().map(card) }</div> }
}

fn message_card(message: &MessagePanel, link: &AppLink) -> Html {
    let id = message.id;
    html! {
        <section key={id} id={MESSAGE_CARD} class="card message-card" tabindex="-1"
            aria-labelledby="message-title" data-testid="message-inspector">
            <div class="card-head">
                <h2 id="message-title" class="card-title">{ page::flight(&message.label) }</h2>
                <span class="mono" translate="no">{ page::way(&message.from, &message.to) }</span>
                { close_button(link, ViewMsg::SelectMessage(None)) }
            </div>
            <dl class="facts">{ facts(message, link) }</dl>
            <div class="message-hand" hidden={!message.in_hand}>
                { hand(message, link) }
                <DelayForm key={id} {id} />
            </div>
            <div class="message-past" hidden={!message.has_happened}>
                { button("never-happened", page::NEVER_HAPPENED, page::NEVER_HAPPENED_MEANING, Icon::Fork, id, MessageMsg::NeverHappened, link) }
                <p class="muted">{ page::NEVER_HAPPENED_MEANING }</p>
            </div>
        </section>
    }
}

fn facts(message: &MessagePanel, link: &AppLink) -> Html {
    let (ends, end) = page::message_end(message.end, &message.to);
    let loss = match message.end {
        MessageEnd::Doomed(loss) | MessageEnd::Lost(loss) => Some(variant(loss)),
        _ => None,
    };
    let end = html! {
        <span data-testid="message-end" data-end={variant(message.end)} data-loss={loss}>{ end }</span>
    };
    let carries = if message.carries.is_empty() {
        html! { <span class="muted">{ labels::CARRIES_NOTHING }</span> }
    } else {
        html! {
            <span class="carried">
                { sibling_lines(&message.carries) }
                { shared_clock(&message.shared_clock) }
            </span>
        }
    };
    html! {
        <>
            { fact(labels::SENT, text(page::time(message.sent))) }
            { fact(ends, end) }
            { fact(labels::CARRIES, carries) }
            { for message.why.iter().map(|why| fact(labels::WHY, text(why.clone()))) }
            { for message.cause.iter().map(|one| fact(page::SENT_FOR, cause(one, link))) }
        </>
    }
}

/// Renders a button that seeks to the message's cause.
fn cause(cause: &MessageCause, link: &AppLink) -> Html {
    html! {
        <button class="text-button message-cause" data-testid="message-cause"
            onclick={link.sends(TimeMsg::InspectEvent(cause.event))}>
            { page::cause(&cause.text, cause.at) }
        </button>
    }
}

/// Renders the actions for a message that is still in flight or held.
fn hand(message: &MessagePanel, link: &AppLink) -> Html {
    let id = message.id;
    let (name, title, picture, msg) = if message.is_held_by_itself {
        ("release", page::LET_GO, Icon::Play, MessageMsg::Release)
    } else {
        ("hold", page::HOLD, Icon::Pause, MessageMsg::Hold)
    };
    let is_held = message.end == MessageEnd::Held && !message.is_held_by_itself;
    html! {
        <div class="row">
            { button("deliver", page::DELIVER, page::DELIVER, Icon::Check, id, MessageMsg::Deliver, link) }
            { button("drop", page::DROP, page::DROP, Icon::Cross, id, MessageMsg::Drop, link) }
            <span hidden={is_held}>{ button(name, title, page::HOLD_TIP, picture, id, msg, link) }</span>
            { button("duplicate", page::TWICE, page::TWICE_TIP, Icon::Plus, id, MessageMsg::Duplicate, link) }
        </div>
    }
}

fn button(
    name: &'static str,
    word: &'static str,
    tip: &'static str,
    picture: Icon,
    id: u64,
    msg: MessageMsg,
    link: &AppLink,
) -> Html {
    let kind = match msg {
        MessageMsg::Deliver => MoveWord::Deliver,
        MessageMsg::Drop | MessageMsg::NeverHappened => MoveWord::Drop,
        MessageMsg::Hold => MoveWord::Hold,
        MessageMsg::Release => MoveWord::Release,
        MessageMsg::Duplicate => MoveWord::Duplicate,
        MessageMsg::TypeArrival(_) => MoveWord::Delay,
    };
    let class = classes!("button", "is-small", (name == "deliver").then_some("is-primary"));
    html! {
        <button {class} hidden={!link.offers(kind)} title={tip} data-testid={name} onclick={link.sends(Msg::Message(id, msg))}>
            { icon(picture) }{ word }
        </button>
    }
}

#[derive(Properties, PartialEq)]
struct DelayFormProps {
    id: u64,
}

/// Renders the delay form. It re-renders only when the message changes, so typed input isn't lost.
#[component]
fn DelayForm(props: &DelayFormProps) -> Html {
    let link = use_link();
    let (id, field) = (props.id, use_node_ref());
    let (typed, is_offered) = (field.clone(), link.offers(MoveWord::Delay));
    let onsubmit = move |event: SubmitEvent| {
        event.prevent_default();
        if let Some(text) = browser::text_in(&typed) {
            link.send(Msg::Message(id, MessageMsg::TypeArrival(text)));
        }
    };
    html! {
        <form class="row delay-form" hidden={!is_offered} title={page::DELAY_TIP} {onsubmit}>
            <input ref={field} class="field delay-field" aria-label={page::DELAY_FIELD}
                autocomplete="off" spellcheck="false" enterkeyhint="done" data-testid="delay-field"
                value={page::DELAY_FIRST} />
            <button class="button is-small" type="submit" data-testid="delay">{ page::DELAY }</button>
        </form>
    }
}
