//! Shows the selected request: its route, the replicas' replies and any pending waits.

use super::clock::pip_button;
use super::data::variant;
use super::stale::stale_note;
use super::why::why_button;
use crate::depiction::{
    AskedPart, CoordinationPanel, Hop, HopChain, HopEnd, NodeColor, ReplicaAnswer, ReplicaProgress,
    RequestEnding, RequestOutcome, RequestPanel, Wait, conditions::Undecided,
};
use crate::text::page::{self, labels};
use crate::ui::link::{AppLink, use_link};
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct RequestCardProps {
    /// The request's details. `None` before the first request.
    pub panel: Option<Rc<RequestPanel>>,
}

#[component]
pub(crate) fn RequestCard(props: &RequestCardProps) -> Html {
    let link = use_link();
    html! {
        <section id="inspected-request" class="card request-card" data-testid="request">
            { props.panel.as_ref().map_or_else(nothing_yet, |panel| request(panel, &link)) }
        </section>
    }
}

fn nothing_yet() -> Html {
    html! {
        <div key="empty">
            <div class="card-head"><h2 class="card-title">{ labels::REQUEST }</h2></div>
            <p class="empty">{ labels::REQUEST_EMPTY }</p>
        </div>
    }
}

fn request(panel: &RequestPanel, link: &AppLink) -> Html {
    let meaning = page::request_meaning(panel);
    let is_in_time = matches!(
        panel.ending,
        RequestEnding::Undecided(Undecided::Outvoted | Undecided::Uncommitted)
    );
    let how = if is_in_time { RequestOutcome::Ok } else { panel.outcome };
    let times = page::request_times(panel.invoked, panel.completed, how);
    let is_one = panel.coordinations.len() == 1;
    let coordinations = panel.coordinations.iter().enumerate();
    let coordinations = coordinations.map(|(number, one)| coordination(number, one, is_one, link));
    html! {
        <div key="request">
            { head(panel) }
            <ul class="ways" data-testid="request-path">
                { for panel.path.iter().enumerate().map(|(number, way)| path(number, way, link)) }
            </ul>
            <div class="coordinations">{ for coordinations }</div>
            <ul class="request-waits" data-testid="request-waits">
                { for panel.waits.iter().enumerate().map(wait) }
            </ul>
            <div class="row request-end">
                <p class="muted request-times">{ times }</p>
                <span class="spring"></span>
                <span hidden={panel.completed.is_none()}>{ why_button(panel.op, link) }</span>
            </div>
            <p class="request-meaning" hidden={meaning.is_empty()}>{ meaning }</p>
            { for panel.stale.iter().map(|stale| stale_note(stale, link)) }
        </div>
    }
}

fn head(panel: &RequestPanel) -> Html {
    let outcome = if panel.stale.is_some() { "stale".to_owned() } else { variant(panel.outcome) };
    let class = match panel.outcome {
        RequestOutcome::Pending => "tag tag-active",
        RequestOutcome::Unknown | RequestOutcome::Refused => "tag tag-wait",
        RequestOutcome::Ok if panel.stale.is_some() => "tag tag-wait",
        RequestOutcome::Ok => "tag tag-good",
        RequestOutcome::Unavailable | RequestOutcome::NotLeader => "tag tag-bad",
    };
    html! {
        <div class="card-head">
            <h2 class="card-title">{ page::controls::request(panel) }</h2>
            <span class="mono" translate="no">{ panel.key.clone() }</span>
            <span class="spring"></span>
            <span {class} data-testid="request-outcome" data-outcome={outcome}
                data-kind={variant(panel.kind)} data-ending={variant(panel.ending)}>
                { page::request_outcome(panel) }
            </span>
        </div>
    }
}

fn wait((number, wait): (usize, &Wait)) -> Html {
    html! { <li key={number}>{ page::wait(wait) }</li> }
}

/// Renders one chain of nodes through which a request was forwarded.
fn path(number: usize, way: &HopChain, link: &AppLink) -> Html {
    html! {
        <li key={number} class="way" data-coordinates={way.coordinates.then_some("")}>
            <span class="way-from" translate="no">{ way.from.clone() }</span>
            { for way.hops.iter().enumerate().map(|(number, hop)| stop(number, hop, link)) }
            <span class="way-word" hidden={!way.coordinates}>{ page::COORDINATES_ITSELF }</span>
        </li>
    }
}

/// Renders one node in the chain through which a request was forwarded.
fn stop(number: usize, hop: &Hop, link: &AppLink) -> Html {
    let class = match hop.end {
        HopEnd::Arrived => "way-hop",
        HopEnd::UnderWay | HopEnd::Waits | HopEnd::Connecting => "way-hop is-open",
        HopEnd::Lost | HopEnd::NoConnection => "way-hop is-lost",
    };
    html! {
        <span key={number} {class} data-end={variant(hop.end)}
            data-coordinates={hop.coordinates.then_some("")}>
            <span class="way-arrow">{ page::ARROW }</span>
            { pip_button(hop.node, &hop.to, hop.color, link) }
            <span class="way-word">{ page::hop(hop) }</span>
        </span>
    }
}

/// Renders one coordinator's progress on a request. `is_one` is true if the request has no other coordinator.
fn coordination(number: usize, one: &CoordinationPanel, is_one: bool, link: &AppLink) -> Html {
    let skipped = |(id, name, color, why): &(u16, Rc<str>, NodeColor, &'static str)| {
        html! {
            <li class="skipped-row">{ pip_button(*id, name, *color, link) }{ *why }</li>
        }
    };
    html! {
        <div key={number} class={one.forgotten.then_some("is-forgotten")} data-testid="coordination"
            data-needed={one.needed.to_string()} data-filled={one.filled.min(one.needed).to_string()}>
            <p class="coordination-head" hidden={!page::says_who(one, is_one)}>
                { page::coordination(one) }
            </p>
            <ul hidden={one.skipped.is_empty()}>{ for one.skipped.iter().map(skipped) }</ul>
            <ul class="asked">{ for one.replicas.iter().enumerate().map(|(number, replica)| asked(number, replica, link)) }</ul>
        </div>
    }
}

/// Renders one contacted replica and its reply.
fn asked(number: usize, replica: &ReplicaProgress, link: &AppLink) -> Html {
    let (place, is_former) = match replica.part {
        AskedPart::Replica { place, still } => (Some(place.to_string()), !still),
        _ => (None, false),
    };
    let class = match replica.answer {
        ReplicaAnswer::Awaited | ReplicaAnswer::KeptItsOwn(_) => "tag tag-idle",
        ReplicaAnswer::Stored(_) | ReplicaAnswer::Sent(..) | ReplicaAnswer::Digest(_)
            if !replica.counts || replica.is_late =>
        {
            "tag tag-idle"
        }
        ReplicaAnswer::Stored(_) | ReplicaAnswer::Sent(..) | ReplicaAnswer::Digest(_) => {
            "tag tag-good"
        }
        ReplicaAnswer::Silent | ReplicaAnswer::Unheard(_) => "tag tag-wait",
        ReplicaAnswer::Agreed(..) if replica.is_late => "tag tag-idle",
        ReplicaAnswer::Agreed(..) => "tag tag-good",
        ReplicaAnswer::Refused | ReplicaAnswer::Rejected => "tag tag-bad",
    };
    html! {
        <li key={number} class="asked-row" data-place={place} data-former={is_former.then_some("")}
            data-stands-in={matches!(replica.part, AskedPart::StandsInFor(_)).then_some("")} data-late={replica.is_late.then_some("")}>
            { pip_button(replica.id, &replica.node, replica.color, link) }
            <span {class}>{ page::answer(replica.answer) }</span>
            <span class="asked-part">{ page::replica_part(replica) }</span>
        </li>
    }
}
