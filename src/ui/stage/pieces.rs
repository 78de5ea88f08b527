//! Draws the pieces, and moves them: a new one comes from its origin, and siblings run together when they
//! merge. Without motion, the picture is the same.

use super::marks::marks;
use crate::depiction::{Area, Mark, Piece, Point, Size, Subject, px};
use crate::ui::hooks::{Glide, use_glide};
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct PiecesProps {
    pub pieces: Rc<[Piece]>,
    pub size: Size,
    /// The position of the parent element. When the parent moves, the shapes and texts inside it glide along.
    #[prop_or_default]
    pub anchor: Point,
}

/// Returns a stable name for `pieces[at]`, such as a drawn cart. The name stays the same from picture to picture, as long
/// as the piece represents the same thing.
fn identity(pieces: &[Piece], at: usize) -> String {
    let name = |piece: &Piece| match piece.subject {
        Subject::Cart { write, .. } => format!("cart-{write}"),
        Subject::Slot { row, node: Some(node) } => format!("answer-{row}-{node}"),
        ref other => kind(other).to_owned(),
    };
    let own = name(&pieces[at]);
    let duplicates = pieces[..at].iter().filter(|other| name(other) == own).count();
    format!("{own}.{duplicates}")
}

const fn kind(subject: &Subject) -> &'static str {
    match subject {
        Subject::Disc(_) => "disc",
        Subject::Coordinator => "coordinator",
        Subject::Cart { .. } => "cart",
        Subject::Answered => "answered",
        Subject::Note => "note",
        Subject::Hub => "hub",
        Subject::Slot { node: Some(_), .. } => "answer",
        Subject::Slot { node: None, .. } => "slot",
        Subject::Arrow { .. } => "arrow",
    }
}

fn offset(from: Point, to: Point) -> String {
    format!("--from-x:{}px;--from-y:{}px", px(from.x - to.x), px(from.y - to.y))
}

#[component]
pub(super) fn Pieces(props: &PiecesProps) -> Html {
    let PiecesProps { pieces, size, anchor } = props;
    let before = Before(use_mut_ref(|| None).replace(Some(Rc::clone(pieces))));
    let piece = |(at, piece): (usize, &Piece)| {
        html! { <PieceView key={identity(pieces, at)} piece={piece.clone()} size={*size} anchor={*anchor} before={before.clone()} /> }
    };
    pieces.iter().enumerate().map(piece).collect()
}

#[derive(Properties, PartialEq)]
struct PieceViewProps {
    piece: Piece,
    size: Size,
    anchor: Point,
    before: Before,
}

/// The pieces (drawn shapes and texts) of the previous picture. Animations start from them. `None` for the first picture,
/// in which nothing moves.
#[derive(Clone)]
struct Before(Option<Rc<[Piece]>>);

/// Treats all values as equal, so that a change here causes no re-render. A piece (a drawn shape or text) reads the
/// previous pieces only when it first appears.
impl PartialEq for Before {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

#[component]
fn PieceView(props: &PieceViewProps) -> Html {
    let Piece { subject, area, origin, .. } = &props.piece;
    let entrance =
        use_memo((), |()| props.before.0.as_ref().and(*origin).map(|it| offset(it, area.middle())));
    let merged = use_memo((), |()| {
        merged_siblings(&props.piece, props.before.0.as_deref().unwrap_or_default())
    });
    // Only carts make way for each other. A note's words change in place.
    let place = match subject {
        Subject::Cart { .. } => {
            Area { left: area.left - props.anchor.x, top: area.top - props.anchor.y, ..*area }
        }
        _ => Area::default(),
    };
    let Glide { class, style } = use_glide(place, props.size);
    html! {
        <g {class} ~style={style} data-piece={kind(subject)}>
            { (*merged).clone() }
            <g class={entrance.is_some().then_some("enters")} ~style={(*entrance).clone().unwrap_or_default()}>{ marks(&props.piece.marks) }</g>
        </g>
    }
}

/// Renders the outlines of the siblings that a new cart replaces. The outlines slide into the new cart and vanish.
fn merged_siblings(piece: &Piece, before: &[Piece]) -> Html {
    let is_merge = matches!(piece.subject, Subject::Cart { is_merge: true, .. });
    let outline = |sibling: &Piece| {
        let (Subject::Cart { .. }, Some(Mark::Box { area, corner, .. })) =
            (&sibling.subject, sibling.marks.first())
        else {
            return None;
        };
        Some(html! {
            <rect class="merges" ~style={offset(piece.area.middle(), area.middle())} x={px(area.left)} y={px(area.top)}
                width={px(area.width)} height={px(area.height)} rx={px(*corner)} />
        })
    };
    if is_merge { before.iter().filter_map(outline).collect() } else { Html::default() }
}

#[derive(Properties, PartialEq)]
pub(super) struct ArrowLayerProps {
    pub arrows: Rc<[Piece]>,
}

#[component]
pub(super) fn ArrowLayer(props: &ArrowLayerProps) -> Html {
    let arrow =
        |piece: &Piece| html! { <g data-piece={kind(&piece.subject)}>{ marks(&piece.marks) }</g> };
    html! { <g class="hop-arrows">{ for props.arrows.iter().map(arrow) }</g> }
}
