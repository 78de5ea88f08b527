//! Markup shared by the cards: clocks, versions, node badges and headers.

use super::icons::{Icon, icon};
use crate::app::ViewMsg;
use crate::depiction::{ClockEntry, NodeColor, Sibling, VersionClock, VersionsPanel};
use crate::text::page::{self, labels};
use crate::ui::attributes::{color_class, version_class};
use crate::ui::link::AppLink;
use std::rc::Rc;
use yew::prelude::*;

pub(crate) fn clock(entries: &[ClockEntry]) -> Html {
    let entry = |entry: &ClockEntry| {
        html! {
            <span class="clock-entry" translate="no">{ page::clock_entry(entry) }</span>
        }
    };
    html! { <span class="clock" title={labels::CLOCK_TIP}>{ for entries.iter().map(entry) }</span> }
}

/// Renders a version's vector clock. The counters may suggest writes that the writer hadn't seen. In that case, the
/// writer's context is shown below the clock.
pub(crate) fn version_clock(shown: &VersionClock) -> Html {
    if shown.event.is_none() {
        return clock(&shown.entries);
    }
    html! {
        <span class="clock is-dotted">
            { clock(&shown.counters()) }
            <span class="clock-word" title={labels::EVENT_TIP} translate="no">{ page::saw(&shown.entries) }</span>
        </span>
    }
}

/// Renders a version's timestamp if timestamps resolve conflicts.
fn time_stamp(sibling: &Sibling) -> Html {
    let text = sibling.stamp_us.map(page::time_stamp).unwrap_or_default();
    html! {
        <span class="time-stamp" title={labels::TIME_STAMP} hidden={text.is_empty()}>
            { icon(Icon::Stale) }
            <span translate="no">{ text }</span>
        </span>
    }
}

/// Renders the clock that all siblings share.
pub(crate) fn shared_clock(entries: &[ClockEntry]) -> Html {
    html! {
        <span class="shared-clock" hidden={entries.is_empty()}>
            <span class="clock-word">{ labels::SHARED_CLOCK }</span>
            { clock(entries) }
        </span>
    }
}

/// Formats a version's value on one line.
pub(crate) fn sibling_text(sibling: &Sibling) -> Rc<str> {
    if sibling.tombstone && sibling.items.is_empty() {
        Rc::from(labels::TOMBSTONE)
    } else if sibling.items.is_empty() {
        Rc::from(labels::EMPTY_CART)
    } else {
        Rc::from(sibling.items.join(", "))
    }
}

/// Renders one chip per version.
pub(crate) fn sibling_lines(siblings: &[Sibling]) -> Html {
    let chip = |sibling: &Sibling| html! { <VersionChip sibling={sibling.clone()} /> };
    html! { <span class="sibling-lines">{ for siblings.iter().map(chip) }</span> }
}

/// The versions of the key on display. The panels use them to color each version's label as in the cluster's picture.
#[derive(Clone, PartialEq)]
pub(crate) struct VersionColors(pub Rc<VersionsPanel>);

#[derive(Properties, PartialEq)]
pub(crate) struct VersionChipProps {
    pub sibling: Sibling,
}

/// Draws a version as the stage does: in its color, or gray once it's old.
#[component]
pub(crate) fn VersionChip(VersionChipProps { sibling }: &VersionChipProps) -> Html {
    let colors = use_context::<VersionColors>();
    let mut versions = colors.iter().flat_map(|it| &it.0.versions);
    let look = versions.find(|it| it.op == Some(sibling.id)).and_then(|it| match it.live {
        true => it.letter.map(version_class),
        false => Some("is-old"),
    });
    html! {
        <span class={classes!("version-chip", look, sibling.tombstone.then_some("is-tombstone"))}>
            <span class="sibling-items" translate="no">{ sibling_text(sibling) }</span>
            { version_clock(&sibling.clock) }
            { time_stamp(sibling) }
        </span>
    }
}

/// Renders a node's name in a colored badge.
pub(crate) fn pip(name: &Rc<str>, color: NodeColor) -> Html {
    html! { <span class={classes!("pip", color_class(color))} translate="no">{ name.clone() }</span> }
}

/// Renders a node's badge as a button that opens its inspector.
pub(crate) fn pip_button(node: u16, name: &Rc<str>, color: NodeColor, link: &AppLink) -> Html {
    let onclick = link.inspects(ViewMsg::SelectNode(Some(node)));
    html! {
        <button key={node} class="pip-button" aria-label={page::look_at_node(name)} title={page::look_at_node(name)}
            {onclick}>
            { pip(name, color) }
        </button>
    }
}

/// Renders a card's header: title, key and status tag.
pub(crate) fn card_head(id: &'static str, title: &'static str, key: &Rc<str>, tag: Html) -> Html {
    html! {
        <div class="card-head">
            <h2 {id} class="card-title" tabindex="-1">{ title }</h2>
            <span class="mono" translate="no">{ key.clone() }</span>
            <span class="spring"></span>
            { tag }
        </div>
    }
}
