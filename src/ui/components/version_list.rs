//! Lists a key's latest versions with their writers and clocks. The Versions view draws how they relate.

use super::clock::{shared_clock, version_clock};
use super::data::{counters, variant};
use super::icons::{Icon, icon};
use crate::app::ViewMsg;
use crate::scene::{LostWrite, Order, VersionGlyph, VersionsPanel};
use crate::text::page::{self, labels};
use crate::ui::attributes::version_class;
use crate::ui::link::{AppLink, use_link};
use std::rc::Rc;
use yew::prelude::*;

/// Older superseded versions are hidden once the list exceeds this length.
const ROWS: usize = 5;

#[derive(Properties, PartialEq)]
pub(crate) struct VersionListProps {
    pub panel: Rc<VersionsPanel>,
    /// Whether to explain lost writes, and let each version open the request that wrote it.
    #[prop_or_default]
    pub is_detailed: bool,
}

#[component]
pub(crate) fn VersionList(props: &VersionListProps) -> Html {
    let link = use_link();
    let (panel, link) = (&props.panel, props.is_detailed.then_some(&link));
    let title =
        if panel.order == Order::Leader { labels::VERSIONS } else { page::workbench::VERSIONS };
    let older = panel.versions.len().saturating_sub(ROWS);
    let shown =
        panel.versions.iter().enumerate().filter(|(at, one)| *at >= older || one.live || one.lost);
    let lost = panel.lost.iter().filter(|_| props.is_detailed).map(lost_write);
    html! {
        <section class="card version-list" aria-label={labels::VERSIONS} data-testid="versions"
            data-order={variant(panel.order)} data-live={panel.live.to_string()}>
            <h2 id="versions-title" class="card-title" tabindex="-1">{ title }</h2>
            <ol>{ for shown.map(|(_, version)| row(version, link)) }</ol>
            { shared_clock(&panel.shared_clock) }
            <ul class="lost-writes" data-testid="lost-writes" hidden={!props.is_detailed || panel.lost.is_empty()}>{ for lost }</ul>
        </section>
    }
}

fn row(version: &VersionGlyph, link: Option<&AppLink>) -> Html {
    let class = classes!(
        "version-row",
        version.letter.map(version_class),
        version.lost.then_some("is-lost"),
        version.tombstone.then_some("is-tombstone"),
    );
    let writer = page::version_view::writer(&version.author);
    let name = html! { <><b>{ writer }</b>{ " " }{ version.text.clone() }</> };
    let cart = match link.zip(version.op) {
        Some((link, op)) => html! {
            <button class="version-cart" translate="no" title={labels::VERSION_TIP}
                onclick={link.inspects(ViewMsg::SelectRequest(Some(op)))}>{ name }</button>
        },
        None => html! { <span class="version-cart" translate="no">{ name }</span> },
    };
    html! {
        <li key={version.id} {class} aria-label={page::version(version)} data-live={version.live.to_string()}
            data-clock={counters(&version.clock.entries)} data-event={counters(version.clock.event.as_slice())}>
            { cart }
            { version_clock(&version.clock) }
            <span class="time-stamp">{ version.stamp_us.map(page::workbench::stamped) }</span>
        </li>
    }
}

fn lost_write(lost: &LostWrite) -> Html {
    html! {
        <li key={lost.op} class="lost-write">
            { icon(Icon::Cross) }
            <span>{ page::lost_write(lost) }</span>
        </li>
    }
}
