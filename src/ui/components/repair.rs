//! The Repair view's card: picking two replicas, comparing them, and giving them something to find.

use super::choice::{Choice, SelectOption};
use crate::app::{ClusterMsg, Msg, ViewMsg};
use crate::depiction::{Knob, KnobRow, NodeName, ShownTrees, TreePlace};
use crate::text::page::{self, keys::card::store, repair::card as words};
use crate::ui::link::{AppLink, use_link};
use std::rc::Rc;
use yew::prelude::*;

/// How many carts the fill button stores. Two of six nodes share a third of them, which is enough to fill most of a Merkle
/// tree's eight leaves.
const CARTS: u16 = 100;

#[derive(Properties, PartialEq)]
pub(crate) struct RepairCardProps {
    pub trees: Rc<ShownTrees>,
    pub nodes: Rc<[NodeName]>,
    pub shape: Option<KnobRow>,
    /// Whether the left replica is up, so that it can start a comparison.
    pub can_compare: bool,
    pub has_client: bool,
    /// How many carts the cluster was preloaded with.
    pub filled: u16,
}

#[component]
pub(crate) fn RepairCard(props: &RepairCardProps) -> Html {
    let (link, trees) = (use_link(), &props.trees);
    // A disabled button would drop the focus.
    let button = |label: String, name: &'static str, is_primary: bool, msg: Option<ClusterMsg>| {
        html! {
            <button class={classes!("button", is_primary.then_some("is-primary"))} data-testid={name}
                aria-disabled={msg.is_none().then_some("true")} onclick={msg.map(|msg| link.sends(msg))}>
                <span>{ label }</span>
            </button>
        }
    };
    let ([node, peer], has_key) = (trees.pair, trees.key.is_some());
    let compare =
        (props.can_compare && !trees.is_comparing).then_some(ClusterMsg::Compare { node, peer });
    let change = (has_key && props.has_client).then_some(ClusterMsg::ChangeShownKey);
    let right = props.nodes.iter().find(|it| it.id == peer).map_or("", |it| &it.name);
    let is_empty = !has_key && trees.pinned.is_none();
    html! {
        <section class="card keys-card repair-card" aria-label={words::TITLE} data-testid="repair-card">
            <div class="keys-row">
                { replica(props, 0, &link) }
                <span>{ words::AND }</span>
                { replica(props, 1, &link) }
                { button(words::COMPARE.to_owned(), "compare-trees", !is_empty, compare) }
            </div>
            <div class="keys-row">
                { button(store(link.values, CARTS), "store-carts", is_empty, (props.filled < CARTS).then_some(ClusterMsg::Fill(CARTS))) }
                { hashes(trees, &link) }
            </div>
            <div class="keys-row">
                { button(words::change(trees.key.as_deref().unwrap_or(&link.values.about_keys(words::NO_CART))), "change-cart", false, change) }
                { button(words::wipe(right), "wipe-cart", false, trees.right_has_key.then_some(ClusterMsg::WipeShownKey)) }
            </div>
            <div class="keys-row">{ for props.shape.iter().map(|row| shapes(row, &link)) }</div>
            <p class="keys-note">{ link.values.about_keys(if is_empty { words::NOTE_EMPTY } else { words::NOTE }) }</p>
        </section>
    }
}

/// Renders a dropdown of `texts`. Choosing one sends the message at the same index in `msgs`.
fn list(
    (label, name): (&'static str, &'static str),
    (texts, chosen): (Vec<String>, Option<usize>),
    msgs: Vec<Msg>,
    link: &AppLink,
) -> Html {
    let option = |(at, text): (usize, String)| SelectOption {
        value: at.to_string().into(),
        text: text.into(),
    };
    let options: Vec<SelectOption> = texts.into_iter().enumerate().map(option).collect();
    let on_choose =
        link.reads(move |value: String| msgs.get(value.parse::<usize>().ok()?).cloned());
    html! { <Choice {label} {name} chosen={chosen.unwrap_or(0).to_string()} {options} {on_choose} /> }
}

/// Renders the menu that picks the left (`side` 0) or the right replica. Picking the other side's replica swaps the
/// two.
fn replica(props: &RepairCardProps, side: usize, link: &AppLink) -> Html {
    let (nodes, now) = (&props.nodes, props.trees.pair);
    let choose = |node: &NodeName| {
        let mut pair = if node.id == now[1 - side] { [now[1], now[0]] } else { now };
        pair[side] = node.id;
        ViewMsg::ChoosePair(pair).into()
    };
    let texts = nodes.iter().map(|node| node.name.to_string()).collect();
    let chosen = nodes.iter().position(|node| node.id == now[side]);
    let name = ["left-replica", "right-replica"][side];
    list((words::REPLICAS[side], name), (texts, chosen), nodes.iter().map(choose).collect(), link)
}

fn hashes(trees: &ShownTrees, link: &AppLink) -> Html {
    let places = || [None].into_iter().chain(trees.places.iter().copied().map(Some));
    let text = |place: Option<TreePlace>| place.map_or(words::NO_HASH.to_owned(), words::hash);
    let shown = (places().map(text).collect(), places().position(|place| place == trees.pinned));
    let msgs = places().map(|place| ViewMsg::PinHash(place).into()).collect();
    list((words::HASH, "pinned-hash"), shown, msgs, link)
}

fn shapes(row: &KnobRow, link: &AppLink) -> Html {
    let (knob, choices) = (Knob::MerkleTree, &row.choices);
    let texts = choices.iter().map(|value| page::knob_value(knob, *value).into_owned()).collect();
    let chosen = choices.iter().position(|value| *value == row.value);
    let msgs = choices.iter().map(|value| ClusterMsg::SetKnob(knob, *value).into()).collect();
    list((page::knob(knob).0, "tree-shape"), (texts, chosen), msgs, link)
}
