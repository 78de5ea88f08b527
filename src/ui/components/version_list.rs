//! Lists versions with their clocks. Replaces the graph, which doesn't fit at presentation size.

use super::clock::{shared_clock, version_clock};
use super::data::counters;
use crate::app::ViewMsg;
use crate::scene::{Order, Size, VersionGlyph, VersionsPanel};
use crate::text::page::{self, labels};
use crate::ui::attributes::version_class;
use crate::ui::link::use_link;
use std::rc::Rc;
use yew::prelude::*;

/// Older superseded versions are hidden once the list exceeds this length.
const ROWS: usize = 5;
/// A generous nominal size, because the panel includes only versions that fit its graph.
const GRAPH: Size = Size { width: 12_000, height: 1_500 };

#[derive(Properties, PartialEq)]
pub(crate) struct VersionListProps {
    pub panel: Rc<VersionsPanel>,
}

#[component]
pub(crate) fn VersionList(props: &VersionListProps) -> Html {
    let link = use_link();
    use_effect_with((), move |()| link.send(ViewMsg::ResizeVersions(GRAPH)));
    let panel = &props.panel;
    let title =
        if panel.order == Order::Leader { labels::VERSIONS } else { page::workbench::VERSIONS };
    let older = panel.versions.len().saturating_sub(ROWS);
    let shown =
        panel.versions.iter().enumerate().filter(|(at, one)| *at >= older || one.live || one.lost);
    html! {
        <section class="card version-list" aria-label={labels::VERSIONS} data-testid="versions" data-live={panel.live.to_string()}>
            <h2 class="card-title">{ title }</h2>
            <ol>{ for shown.map(|(_, version)| row(version)) }</ol>
            { shared_clock(&panel.shared_clock) }
        </section>
    }
}

fn row(version: &VersionGlyph) -> Html {
    let class = classes!(
        "version-row",
        version.letter.map(version_class),
        version.lost.then_some("is-lost")
    );
    html! {
        <li key={version.id} {class} aria-label={page::version(version)} data-live={version.live.to_string()}
            data-clock={counters(&version.clock.entries)}>
            <span class="version-cart" translate="no"><b>{ version.letter.map(|letter| format!("{} ", letter.letter())) }</b>{ version.text.clone() }</span>
            { version_clock(&version.clock) }
            <span class="time-stamp">{ version.stamp_us.map(page::workbench::stamped) }</span>
        </li>
    }
}
