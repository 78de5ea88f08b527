//! Lets the user edit a finished message by selecting its arrow. All arrows share one invisible path for the pointer,
//! and one tab stop.

mod drag;
mod menu;

pub(super) use drag::DragLayer;

use crate::app::change::{ChangeMsg, ChangePanel};
use crate::app::sequence::SequenceMsg;
use crate::depiction::{Piece, Point, Sequence, Subject, polyline};
use crate::text::page::change as words;
use crate::ui::attributes::aria_bool;
use crate::ui::browser;
use crate::ui::link::use_link;
use menu::ChangeMenu;
use std::rc::Rc;
use yew::prelude::*;

const CHOOSER: &str = "change-chooser";
/// How much of the diagram stays visible beside a chosen arrow, in tenths of a pixel.
const MARGIN: i32 = 600;

/// The arrows that the stage shows.
#[derive(Clone, PartialEq)]
pub(super) enum Arrows {
    Ring(Rc<[Piece]>),
    Sequence(Rc<Sequence>),
}

/// A message's ID, and the points of its arrow from tail to head. There is at least one point.
struct ArrowPath {
    message: u64,
    points: Rc<[Point]>,
}

impl ArrowPath {
    fn head(&self) -> Point {
        self.points[self.points.len() - 1]
    }

    /// Returns the squared distance from a point to this arrow.
    fn distance(&self, to: Point) -> i64 {
        let of_segment = |ends: &[Point]| to.squared_distance_to([ends[0], ends[1]]);
        self.points.windows(2).map(of_segment).min().unwrap_or(i64::MAX)
    }
}

impl Arrows {
    fn paths(&self) -> Vec<ArrowPath> {
        let of_piece = |piece: &Piece| match &piece.subject {
            Subject::Arrow { message, points, .. } if !points.is_empty() => {
                Some(ArrowPath { message: (*message)?, points: Rc::clone(points) })
            }
            _ => None,
        };
        match self {
            Self::Ring(pieces) => pieces.iter().filter_map(of_piece).collect(),
            Self::Sequence(sequence) => (sequence.arrows.iter())
                .map(|it| ArrowPath { message: it.message, points: Rc::new([it.tail, it.head]) })
                .collect(),
        }
    }

    fn nearest(&self, to: Point) -> Option<u64> {
        self.paths().iter().min_by_key(|it| it.distance(to)).map(|it| it.message)
    }

    /// Draws the invisible path that catches clicks on the arrows, and highlights the arrow of the message `picked`.
    fn view(&self, picked: Option<u64>) -> Html {
        let paths = self.paths();
        let all: String = paths.iter().map(|it| polyline(&it.points)).collect();
        let picked = paths.iter().find(|it| Some(it.message) == picked);
        html! {
            <>
                <path class="change-picked" d={picked.map(|it| polyline(&it.points))} />
                <path class="change-ways" d={all} data-testid="change-ways" />
            </>
        }
    }

    /// Returns the arrow after or before that of the message `from`. Without `from`, returns the newest arrow.
    fn neighbor(&self, from: Option<u64>, is_later: bool) -> Option<ArrowPath> {
        let paths = self.paths().into_iter();
        match from {
            Some(from) if is_later => {
                paths.filter(|it| it.message > from).min_by_key(|it| it.message)
            }
            _ => paths
                .filter(|it| from.is_none_or(|from| it.message < from))
                .max_by_key(|it| it.message),
        }
    }

    /// Returns the message that scrolls the Sequence view to show `path`. Without a path, it scrolls half a window: to
    /// the right if `is_later`, or else to the left.
    fn reveal(&self, path: Option<&ArrowPath>, is_later: bool) -> Option<SequenceMsg> {
        let Self::Sequence(sequence) = self else { return None };
        let window = sequence.window;
        let by = match path.map(|it| it.points[0].x) {
            Some(x) => x - x.min(window.right() - 2 * MARGIN).max(window.left + MARGIN),
            None if is_later => window.width / 2,
            None => -window.width / 2,
        };
        scroll_by(sequence, by)
    }
}

fn scroll_by(sequence: &Sequence, by: i32) -> Option<SequenceMsg> {
    let to = (sequence.offset + by).min(sequence.offset_max).max(0);
    (to != sequence.offset).then_some(SequenceMsg::ScrollTo(to))
}

fn place_on_stage(event: &MouseEvent) -> Option<Point> {
    let stage = event.target_dyn_into::<web_sys::Element>()?.closest(".stage").ok()??;
    Some(browser::place_in(event, &stage))
}

#[derive(Properties, PartialEq)]
pub(super) struct ChangeProps {
    pub arrows: Arrows,
    pub panel: ChangePanel,
}

impl ChangeProps {
    fn picked(&self) -> Option<u64> {
        self.panel.picked.as_ref().map(|it| it.message)
    }
}

/// Renders the click targets of the Ring view's arrows. The targets are a layer of the picture, so anything drawn over an
/// arrow still receives its own clicks.
#[component]
pub(super) fn RingTargets(props: &ChangeProps) -> Html {
    let arrows = props.arrows.clone();
    let onclick = use_link().reads(move |event: MouseEvent| {
        let place = place_on_stage(&event)?;
        Some(ChangeMsg::Pick(arrows.nearest(place)?, Some(place)).into())
    });
    html! { <g {onclick}>{ props.arrows.view(props.picked()) }</g> }
}

/// Renders the focusable element for picking an arrow by keyboard, and the picked message's menu.
#[component]
pub(super) fn ChangeControls(props: &ChangeProps) -> Html {
    let link = use_link();
    let (picked, message) = (props.panel.picked.as_ref(), props.picked());
    let menu = picked.and_then(|it| Some((Rc::clone(it), it.menu?)));
    let onkeydown = {
        let (link, arrows) = (link.clone(), props.arrows.clone());
        move |event: KeyboardEvent| {
            let is_later = match event.key().as_str() {
                "ArrowDown" => true,
                "ArrowUp" => false,
                _ => return,
            };
            event.prevent_default();
            let path = arrows.neighbor(message, is_later);
            if let Some(scroll) = arrows.reveal(path.as_ref(), is_later) {
                link.send(scroll);
            }
            if let Some(path) = path {
                link.send(ChangeMsg::Pick(path.message, None));
            }
        }
    };
    let arrows = props.arrows.clone();
    let onclick = link.reads(move |_: MouseEvent| {
        let path = arrows
            .paths()
            .into_iter()
            .max_by_key(|it| (Some(it.message) == message, it.message))?;
        Some(ChangeMsg::Pick(path.message, Some(path.head())).into())
    });
    let is_choosing = picked.is_some() && menu.is_none();
    let onblur = link.reads(move |_: FocusEvent| is_choosing.then(|| ChangeMsg::Close.into()));
    let name = picked.map(|it| Rc::clone(&it.name));
    html! {
        <>
            <button id={CHOOSER} class="change-label change-chooser" hidden={props.arrows.paths().is_empty()}
                aria-expanded={aria_bool(menu.is_some())} data-testid={CHOOSER} {onkeydown} {onclick} {onblur}>
                { name.clone().unwrap_or_else(|| words::CHOOSE.into()) }
            </button>
            <span class="visually-hidden" aria-live={name.is_some().then_some("polite")}>{ name.clone() }</span>
            if let Some((picked, place)) = menu {
                <ChangeMenu key={picked.message} picked={picked.clone()} {place} />
            }
        </>
    }
}
