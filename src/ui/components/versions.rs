//! The selected key's version graph. Arrows point from a version to those that supersede it.

use super::clock::{card_head, shared_clock};
use super::data::{counters, variant};
use super::icons::{Icon, icon};
use crate::app::ViewMsg;
use crate::scene::{LostWrite, Point, Size, VersionGlyph, VersionLetter, VersionsPanel, px};
use crate::text::page::{self, labels};
use crate::ui::attributes::{color_class, cut, version_class, view_box};
use crate::ui::hooks::use_size;
use crate::ui::link::{AppLink, use_link};
use std::rc::Rc;
use yew::prelude::*;

/// The width of a character in a version's box, in tenths of a pixel.
const LETTER: i32 = 66;
/// The box's total horizontal padding, in tenths of a pixel.
const BORDER: i32 = 120;
/// The scale in projector mode. The graph is laid out narrower and then scaled up, so text and boxes grow
/// together.
const PROJECTOR_PERCENT: i32 = 125;

#[derive(Properties, PartialEq)]
pub(crate) struct VersionsCardProps {
    pub panel: Rc<VersionsPanel>,
    pub is_projected: bool,
}

#[component]
pub(crate) fn VersionsCard(props: &VersionsCardProps) -> Html {
    let link = use_link();
    let room = use_node_ref();
    let on_size =
        use_callback((link.clone(), props.is_projected), |size: Size, (link, is_projected)| {
            let percent = if *is_projected { PROJECTOR_PERCENT } else { 100 };
            link.send(ViewMsg::ResizeVersions(Size { width: size.width * 100 / percent, ..size }));
        });
    use_size(&room, on_size);
    let panel = &props.panel;
    html! {
        <section class="card versions-card" aria-labelledby="versions-title" data-testid="versions"
            data-order={variant(panel.order)} data-live={panel.live.to_string()}>
            { card_head("versions-title", labels::VERSIONS, &panel.key, live_tag(panel)) }
            // The graph's height depends on its width, so observing the graph itself would cause a resize
            // loop.
            <div ref={room} class="versions-width"></div>
            <div class="versions-room">
                <p class="empty" hidden={!panel.versions.is_empty()}>{ labels::VERSIONS_EMPTY }</p>
                <div class="versions-drawing">
                    { graph(panel) }
                    <ul aria-label={labels::VERSIONS}>
                        { for panel.versions.iter().map(|version| in_words(version, panel.size, &link)) }
                    </ul>
                </div>
            </div>
            { meaning(panel) }
            <ul class="lost-writes" data-testid="lost-writes">{ for panel.lost.iter().map(lost) }</ul>
        </section>
    }
}

/// Renders the number of live versions.
fn live_tag(panel: &VersionsPanel) -> Html {
    let class = match panel.live {
        0 => "tag tag-idle",
        1 => "tag tag-good",
        _ => "tag tag-wait",
    };
    html! { <span {class} data-testid="live-versions">{ page::versions_tag(panel.live, panel.order) }</span> }
}

/// Renders the graph's caption, including the number of omitted versions.
fn meaning(panel: &VersionsPanel) -> Html {
    let shown = u32::try_from(panel.versions.len()).unwrap_or(u32::MAX);
    let known = shown.saturating_add(panel.left_out);
    html! {
        <p class="muted versions-meaning">
            { page::versions_meaning(panel.live, known, panel.order) }
            <span hidden={panel.astray == 0}>{ page::versions_astray(panel.astray) }</span>
            <span hidden={panel.left_out == 0}>{ page::versions_left_out(panel.left_out) }</span>
            { shared_clock(&panel.shared_clock) }
        </p>
    }
}

fn graph(panel: &VersionsPanel) -> Html {
    let edges = panel.edges.iter().map(|(from, to, path)| {
        let key = u64::from(*from) << 32 | u64::from(*to);
        html! { <path {key} class="version-edge" d={path.clone()} /> }
    });
    html! {
        <svg class="versions-graph" translate="no" viewBox={view_box(panel.size)} aria-hidden="true">
            <defs>
                <marker id="version-arrow" class="version-arrow" markerWidth="7" markerHeight="7"
                    refX="6" refY="3.5" orient="auto" markerUnits="userSpaceOnUse">
                    <path d="M0 .5L6.5 3.5L0 6.5z" />
                </marker>
            </defs>
            <g>{ for edges }</g>
            <g>{ for panel.versions.iter().map(version) }</g>
        </svg>
    }
}

/// Renders an acknowledged write that was lost.
fn lost(lost: &LostWrite) -> Html {
    html! {
        <li key={lost.op} class="lost-write">
            { icon(Icon::Cross) }
            <span>{ page::lost_write(lost) }</span>
        </li>
    }
}

/// Renders an accessible button over a version's box. Clicking it selects the originating request.
fn in_words(version: &VersionGlyph, drawing: Size, link: &AppLink) -> Html {
    let words = page::version(version);
    let Some(op) = version.op else {
        return html! { <li key={version.id} class="visually-hidden">{ words }</li> };
    };
    // Rounded up, or a box of the minimum target size would get a smaller button.
    let part = |length: i32, whole: i32| px((length * 1_000 + whole - 1) / whole.max(1));
    let (x, y) = (part(version.place.x, drawing.width), part(version.place.y, drawing.height));
    let width = part(version.size.width, drawing.width);
    let height = part(version.size.height, drawing.height);
    let place = format!("--x:{x}%;--y:{y}%;--width:{width}%;--height:{height}%");
    html! {
        <li key={version.id}>
            <button class="version-button" ~style={place} aria-label={words} title={labels::VERSION_TIP}
                data-testid={format!("version-{}", version.id)} data-live={version.live.to_string()}
                data-clock={counters(&version.clock.entries)} data-event={counters(version.clock.event.as_slice())}
                onclick={link.inspects(ViewMsg::SelectRequest(Some(op)))}></button>
        </li>
    }
}

/// The first line's offset from the top of a box, and the line height.
const TITLE: i32 = 165;
const LINE: i32 = 140;

fn version(version: &VersionGlyph) -> Html {
    let (place, size) = (version.place, version.size);
    let class = classes!(
        "version",
        version.color.map(color_class),
        version.live.then_some("is-live"),
        version.lost.then_some("is-lost"),
        version.tombstone.then_some("is-tombstone"),
    );
    let room = usize::try_from((size.width - BORDER) / LETTER).unwrap_or_default();
    let titles = version.title.iter().map(|text| ("version-text", cut(text, room)));
    let lines = version.lines.iter().map(|text| ("version-clock", text.to_string()));
    let middle = px(place.x + size.width / 2);
    let line = |((class, text), number): ((&'static str, String), i32)| {
        let y = px(place.y + TITLE + LINE * number);
        html! { <text key={number} {class} x={middle.clone()} {y}>{ text }</text> }
    };
    html! {
        <g key={version.id} class={classes!(class, version.letter.map(version_class))}>
            <rect x={px(place.x)} y={px(place.y)} width={px(size.width)} height={px(size.height)} rx="8" />
            <g>{ for version.letter.map(|letter| letter_tag(letter, place)) }</g>
            <g>{ for titles.chain(lines).zip(0..).map(line) }</g>
        </g>
    }
}

/// Draws a sibling's letter in the corner of its box.
fn letter_tag(letter: VersionLetter, Point { x, y }: Point) -> Html {
    html! {
        <g key="letter" class={classes!("version-letter", version_class(letter))}>
            <circle cx={px(x + 35)} cy={px(y + 35)} r="6.5" />
            <text x={px(x + 35)} y={px(y + 70)}>{ letter.letter() }</text>
        </g>
    }
}
