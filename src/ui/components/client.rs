//! A client's panel: its key, its whole cart, its context and its last reply. In a lesson it also has the requests.

use super::BarForm;
use super::clock::clock;
use super::clock_offset::ClockOffset;
use super::data::variant;
use super::switch::Switch;
use crate::app::{ClientMsg, DataType, Draft, MoveWord, Msg};
use crate::depiction::conditions::seat_number;
use crate::depiction::{Activity, ClientPanel, End, NodeName, Replaces, RequestOutcome, ValueKind};
use crate::text::page::{self, controls, labels};
use crate::text::values::controls as words;
use crate::ui::link::{AppLink, use_link};
use std::rc::Rc;
use yew::prelude::*;

mod ask;
mod bar;
mod cart;
mod condition;
mod merging;
mod number;
mod pad;
mod siblings;
mod target;

use ask::AskButton;
pub(crate) use bar::BarClient;
pub(crate) use pad::ClientPad;
use target::CoordinatorChoice;

#[derive(Properties, PartialEq)]
pub(crate) struct ClientCardProps {
    pub panel: Rc<ClientPanel>,
    pub draft: Rc<Draft>,
    pub coordinators: Rc<[NodeName]>,
    pub is_shown: bool,
    /// The control bar's layout, so that the client's card can leave out controls that the bar already has. `None` in a
    /// lesson, which has no control bar.
    #[prop_or_default]
    pub bar: Option<BarForm>,
}

#[component]
pub(crate) fn ClientCard(props: &ClientCardProps) -> Html {
    let link = use_link();
    let (panel, draft) = (&props.panel, &props.draft);
    let heading = format!("client-{}", panel.id);
    let has_fields = !props.bar.is_some_and(BarForm::has_value);
    let has_buttons = props.bar.is_none();
    let via = (!props.bar.is_some_and(BarForm::has_via)).then(|| {
        html! { <CoordinatorChoice client={panel.id} chosen={draft.coordinator} coordinators={props.coordinators.clone()}
            asks_directly={panel.asks_directly} /> }
    });
    let is_conditional = condition::is_on(panel, draft, &link);
    let data_type = draft.data_type(&panel.form);
    let is_plain = data_type == DataType::Plain;
    let sends = !is_plain
        || [MoveWord::Put, MoveWord::Get, MoveWord::Delete].iter().any(|word| link.offers(*word));
    let may_put = is_plain && link.offers(MoveWord::Put);
    let buttons = || match data_type {
        DataType::Plain => html! {
            <>
                { for has_buttons.then(|| put_and_get(panel.id, draft, is_conditional, false)) }
                <span class="spring"></span>
                <AskButton client={panel.id} msg={ClientMsg::Delete} name="delete" title={labels::DELETE}
                    tip={draft.values.about_value(labels::DELETE_TIP)} class="button is-quiet" />
            </>
        },
        _ if has_buttons => merging::requests(panel.id, draft, data_type, &link),
        DataType::Set if has_fields => merging::item_field(panel.id, draft, &link),
        DataType::Set | DataType::Counter => Html::default(),
    };
    let value = || match draft.values {
        ValueKind::Carts => cart::cart(panel.id, &draft.items, has_fields, &link),
        ValueKind::Numbers => html! {
            <div class="cart" hidden={!has_fields}>{ for has_fields.then(|| number::field(panel.id, "value", draft, &link)) }</div>
        },
    };
    html! {
        <section class={classes!("card", "client-card", props.bar.map(|_| "is-compact"), seat_number(&draft.key).map(|_| "is-seat"))} hidden={!props.is_shown} aria-labelledby={heading.clone()} data-testid={heading.clone()}>
            { head(panel, heading) }
            <div class="client-where" hidden={!sends}>
                <span class="key-label" aria-hidden="true">{ labels::KEY }</span>
                { target::key_field(panel.id, &draft.key, &link) }
                <>{ for via }</>
                { for merging::type_choice(panel, draft, &link) }
            </div>
            <>{ for (!is_plain).then(|| merging::last_reply(panel, &link)) }</>
            <>{ for may_put.then(value) }</>
            <div class="row">{ for sends.then(buttons) }</div>
            <div class="client-condition">{ for condition::controls(panel, is_conditional, has_buttons, &link).filter(|_| is_plain) }</div>
            <>{ for (may_put && link.offer.has_context).then(|| context(panel, has_buttons, &link)) }</>
            <div class="client-blind">{ for (may_put && !has_buttons).then(|| blind_switch(panel, draft, &link)) }</div>
            <div class="client-clock">{ for clock_offset(panel).filter(|_| link.offers(MoveWord::Skew)) }</div>
            <div class="client-siblings">
                { for (panel.siblings.len() > 1).then(|| siblings::siblings(panel, draft, has_buttons, &link)) }
            </div>
        </section>
    }
}

/// Returns the test ID of a client's control.
fn handle(name: &str, client: u16) -> String {
    format!("{name}-{client}")
}

fn head(panel: &ClientPanel, heading: String) -> Html {
    let initial: String = panel.name.chars().take(1).collect();
    let offset =
        if panel.offset_us == 0 { String::new() } else { page::clock_badge(panel.offset_us) };
    html! {
        <div class="card-head">
            <span class="pip pip-client" aria-hidden="true" translate="no">{ initial }</span>
            <h2 id={heading} class="card-title" tabindex="-1" translate="no">{ panel.name.clone() }</h2>
            <span class="tag tag-clock" hidden={panel.offset_us == 0}>{ offset }</span>
            <span class="spring"></span>
            <span class={classes!("tag", activity_class(panel.activity))}
                data-testid={handle("activity", panel.id)} data-activity={activity_name(panel.activity)}>
                { page::activity(panel.activity) }
            </span>
        </div>
    }
}

fn activity_name(activity: Activity) -> String {
    match activity {
        Activity::Ended(_, outcome) => variant(outcome),
        other => variant(other),
    }
}

fn activity_class(activity: Activity) -> &'static str {
    match activity {
        Activity::Idle => "tag-idle",
        Activity::Waiting(_) => "tag-active",
        Activity::Stale | Activity::Ended(_, RequestOutcome::Unknown | RequestOutcome::Refused) => {
            "tag-wait"
        }
        Activity::Ended(_, RequestOutcome::Ok | RequestOutcome::Pending) => "tag-good",
        Activity::Ended(_, RequestOutcome::Unavailable | RequestOutcome::NotLeader) => "tag-bad",
    }
}

/// Renders the Put and Get buttons. Put's label includes the next value, unless `has_field` says that a field beside it
/// already shows that.
fn put_and_get(client: u16, draft: &Draft, is_conditional: bool, has_field: bool) -> Html {
    let title = match draft.next_text().filter(|_| !has_field) {
        _ if is_conditional => page::conditions::PUT_IF.to_owned(),
        Some(text) => words::put(&text),
        None => labels::PUT.to_owned(),
    };
    html! {
        <>
            <AskButton {client} msg={ClientMsg::PutProposed} name="put" {title} tip={labels::ASK_TIP}
                class="button is-primary" />
            <AskButton {client} msg={ClientMsg::Get} name="get" title={labels::GET} tip={labels::ASK_TIP}
                class="button" />
        </>
    }
}

/// Renders the clock offset if the client's timestamps resolve conflicts or its clock is already skewed.
fn clock_offset(panel: &ClientPanel) -> Option<Html> {
    let matters = panel.clock_decides || panel.offset_us != 0;
    matters.then(|| {
        html! {
            <ClockOffset of={End::Client(panel.id)} name={panel.name.clone()}
                offset_us={panel.offset_us} />
        }
    })
}

fn uses_context(panel: &ClientPanel) -> bool {
    !matches!(panel.replaces, Replaces::Older | Replaces::Anything)
}

fn blind_switch(panel: &ClientPanel, draft: &Draft, link: &AppLink) -> Html {
    let toggle = ClientMsg::SetBlind(!draft.is_blind);
    html! {
        <Switch name={handle("blind", panel.id)} title={controls::NO_CONTEXT} meaning={controls::NO_CONTEXT_MEANING}
            is_on={draft.is_blind} idle={(!uses_context(panel)).then_some(controls::IGNORES_CONTEXTS)}
            on_press={link.sends(Msg::Client(panel.id, toggle))} />
    }
}

/// Renders the context that the client's next put will send. `has_forget` adds a button that clears the client's current
/// context.
fn context(panel: &ClientPanel, has_forget: bool, link: &AppLink) -> Html {
    let held = if panel.context.is_empty() {
        html! { <span class="muted">{ labels::CONTEXT_EMPTY }</span> }
    } else {
        clock(&panel.context)
    };
    let can_forget = match panel.replaces {
        Replaces::Seen(_) | Replaces::SeenIfNothingElse(_) => true,
        Replaces::LowerClocks => !panel.context.is_empty(),
        _ => false,
    };
    let uses_context = uses_context(panel);
    let forget = link.sends(Msg::Client(panel.id, ClientMsg::ForgetContext));
    html! {
        <div class="context" data-testid={handle("context", panel.id)}>
            <span class="context-word" hidden={!uses_context} title={labels::CONTEXT_TIP}>{ labels::CONTEXT }</span>
            <span class="context-held" hidden={!uses_context}>{ held }</span>
            <button class="text-button" hidden={!can_forget || !has_forget} title={labels::FORGET_TIP} onclick={forget}>
                { labels::FORGET }
            </button>
            <p class="replaces" data-testid={handle("replaces", panel.id)} data-replaces={variant(&panel.replaces)}>
                { page::replaces(&panel.replaces) }
            </p>
        </div>
    }
}
