//! The event log, newest line last. Clicking a line seeks to its event.

use crate::app::TimeMsg;
use crate::depiction::{Importance, LogLine};
use crate::text::page::{self, labels};
use crate::ui::browser;
use crate::ui::link::use_link;
use std::rc::Rc;
use yew::prelude::*;

/// The maximum number of lines shown. Older events are still reachable on the timeline.
const SHOWN_MAX: usize = 200;

#[derive(Properties, PartialEq)]
pub(crate) struct EventLogProps {
    pub lines: Rc<Vec<LogLine>>,
    /// Whether to list every message as well as the main steps.
    pub has_details: bool,
    pub on_details: Callback<bool>,
}

#[component]
pub(crate) fn EventLog(props: &EventLogProps) -> Html {
    let link = use_link();
    let on_seek = use_callback(link, |event, link| link.send(TimeMsg::InspectEvent(event)));
    let least = if props.has_details { Importance::Detail } else { Importance::Step };
    let wanted = || props.lines.iter().filter(|line| line.importance >= least);
    let older = wanted().count().saturating_sub(SHOWN_MAX);
    html! {
        <section id="log" class="card log-card" aria-labelledby="log-title" data-testid="account">
            { head(props) }
            <p class="empty" hidden={wanted().next().is_some()}>{ labels::LOG_EMPTY }</p>
            // The style sheet keeps this scrolled to the newest line.
            <div class="log-lines" tabindex="0" role="group" aria-labelledby="log-title">
                <ol>{ for rows(wanted().skip(older), &on_seek) }</ol>
            </div>
        </section>
    }
}

fn head(props: &EventLogProps) -> Html {
    let onchange = props.on_details.reform(|event: Event| browser::is_checked(&event));
    html! {
        <div class="log-head">
            <h2 id="log-title" class="card-title">{ labels::LOG }</h2>
            <span class="spring"></span>
            <label class="check">
                <input type="checkbox" checked={props.has_details} {onchange} />
                { labels::LOG_DETAILS }
            </label>
        </div>
    }
}

/// Renders the log's lines. Lines that share a trace event get distinct Yew keys.
fn rows<'a>(lines: impl Iterator<Item = &'a LogLine>, on_seek: &Callback<u32>) -> Vec<Html> {
    let (mut event, mut place) = (None, 0);
    let row = |line: &LogLine| {
        place = if event == Some(line.event) { place + 1 } else { 0 };
        event = Some(line.event);
        let key = u64::from(line.event) << 8 | place;
        html! { <LogLineItem {key} line={line.clone()} on_seek={on_seek.clone()} /> }
    };
    lines.map(row).collect()
}

#[derive(Properties, PartialEq)]
struct LogLineItemProps {
    line: LogLine,
    /// Called with the line's event number.
    on_seek: Callback<u32>,
}

#[component]
fn LogLineItem(props: &LogLineItemProps) -> Html {
    let line = &props.line;
    let class = match line.importance {
        Importance::Detail => "log-line is-detail",
        Importance::Step => "log-line is-step",
        Importance::Outcome => "log-line is-outcome",
    };
    let event = line.event;
    let onclick = props.on_seek.reform(move |_| event);
    html! {
        <li>
            <button {class} {onclick}>
                <span class="log-time" translate="no">{ page::time(line.at) }</span>
                <span class="log-text">{ line.text.clone() }</span>
            </button>
        </li>
    }
}
