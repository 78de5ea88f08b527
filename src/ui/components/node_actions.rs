//! A node's action buttons, shared by the workbench panel and the lesson menu.

use super::clock_offset::ClockOffset;
use super::disk_restore::DiskRestore;
use super::icons::{Icon, icon};
use crate::app::{ClientMsg, ClusterMsg, DataType, MoveWord, Msg};
use crate::depiction::{End, LeaderRole, MemberStatus, NodeState};
use crate::text::page::{self, labels, lesson};
use crate::ui::link::AppLink;
use std::borrow::Cow;
use std::rc::Rc;
use yew::prelude::*;

/// The ID of the button container.
pub(crate) const NODE_ACTIONS: &str = "node-menu";

/// The node that the actions apply to.
pub(crate) struct Target<'a> {
    pub id: u16,
    pub name: &'a Rc<str>,
    pub offset_us: i64,
    pub state: NodeState,
    pub member_status: MemberStatus,
    pub role: LeaderRole,
    pub can_clean_up: bool,
    /// The clients that can use the node as a coordinator, as (ID, name).
    pub clients: &'a [(u16, Rc<str>)],
    /// The peers that the node can run anti-entropy with, as (ID, name).
    pub peers: &'a [(u16, Rc<str>)],
}

struct NodeAction {
    /// The test ID.
    name: &'static str,
    title: Cow<'static, str>,
    tip: &'static str,
    picture: Icon,
    word: MoveWord,
    msg: ClusterMsg,
}

/// Renders the few actions of a touchscreen's menu, with Kill or Restart first.
pub(crate) fn common_actions(target: &Target<'_>, is_partitioned: bool, link: &AppLink) -> Html {
    let mut actions = run_actions(target);
    for action in &mut actions {
        action.title = page::controls::on_node(&action.title, target.name).into();
    }
    actions.push(network_action(target.id, is_partitioned));
    actions.into_iter().map(|action| button(target.id, action, link)).collect()
}

/// The node actions that the presenter view leaves out.
const RARE: [MoveWord; 5] =
    [MoveWord::Replace, MoveWord::Wipe, MoveWord::Compact, MoveWord::Leave, MoveWord::Restore];

pub(crate) fn node_actions(
    target: &Target<'_>,
    is_partitioned: bool,
    presents: bool,
    link: &AppLink,
) -> Html {
    let offers = |word| link.offers(word) && !(presents && RARE.contains(&word));
    let is_down = target.state == NodeState::Down;
    let is_gone = is_down && target.member_status.may_leave();
    let actions = run_actions(target)
        .into_iter()
        .chain(is_gone.then(|| replace(target.id)))
        .chain([network_action(target.id, is_partitioned), wipe(target.id)])
        .chain(target.can_clean_up.then(|| clean_up(target.id)))
        .chain(leader_actions(target, link.offer.has_unfenced))
        .chain(target.member_status.may_leave().then(|| leave(target.id)));
    let actions: Vec<NodeAction> = actions.filter(|action| offers(action.word)).collect();
    let has_clock = link.offers(MoveWord::Skew);
    let can_restore = is_down && offers(MoveWord::Restore);
    let can_ask = !target.clients.is_empty()
        && !presents
        && [MoveWord::Put, MoveWord::Get, MoveWord::Add, MoveWord::Increment]
            .into_iter()
            .any(|word| link.offers(word));
    let can_compare = target.state == NodeState::Up
        && !target.peers.is_empty()
        && link.offers(MoveWord::AntiEntropy);
    if actions.is_empty() && !(has_clock || can_restore || can_ask || can_compare) {
        // A button takes the menu's focus, and a click on it closes the menu.
        return html! { <button class="button is-small is-note" data-testid="no-move">{ lesson::NO_MOVE_HERE }</button> };
    }
    html! {
        <>
            { for actions.into_iter().map(|action| button(target.id, action, link)) }
            { for has_clock.then(|| html! {
                <ClockOffset key="clock" of={End::Node(target.id)} name={target.name.clone()} offset_us={target.offset_us} />
            }) }
            { for can_restore.then(|| html! { <DiskRestore key="restore" node={target.id} /> }) }
            { for can_ask.then(|| asked_by(target, link)) }
            { for can_compare.then(|| comparisons(target, link)) }
        </>
    }
}

fn button(id: u16, action: NodeAction, link: &AppLink) -> Html {
    let NodeAction { name, title, tip, picture, msg, .. } = action;
    // An action and its opposite share a key so that the button keeps focus.
    let key = match name {
        "restart" => "kill",
        "resume" => "pause",
        "heal" => "cut-off",
        name => name,
    };
    html! {
        <button {key} class="button is-small" title={tip} data-testid={format!("{name}-{id}")}
            onclick={link.sends(msg)}>
            { icon(picture) }{ title }
        </button>
    }
}

/// Returns whichever of kill, restart, pause and resume apply.
fn run_actions(target: &Target<'_>) -> Vec<NodeAction> {
    let id = target.id;
    let restart = || NodeAction {
        name: "restart",
        title: labels::RESTART.into(),
        tip: labels::RESTART_TIP,
        picture: Icon::Restart,
        word: MoveWord::Restart,
        msg: ClusterMsg::restart(id),
    };
    let kill = || NodeAction {
        name: "kill",
        title: labels::KILL.into(),
        tip: labels::KILL_TIP,
        picture: Icon::Kill,
        word: MoveWord::Crash,
        msg: ClusterMsg::Crash(id),
    };
    let pause = || NodeAction {
        name: "pause",
        title: labels::PAUSE_NODE.into(),
        tip: labels::PAUSE_NODE_TIP,
        picture: Icon::Pause,
        word: MoveWord::Pause,
        msg: ClusterMsg::pause(id),
    };
    let resume = || NodeAction {
        name: "resume",
        title: labels::RESUME_NODE.into(),
        tip: labels::RESUME_NODE_TIP,
        picture: Icon::Play,
        word: MoveWord::Resume,
        msg: ClusterMsg::resume(id),
    };
    match target.state {
        NodeState::Down => vec![restart()],
        NodeState::Up => vec![kill(), pause()],
        NodeState::Paused => vec![kill(), resume()],
    }
}

fn wipe(id: u16) -> NodeAction {
    NodeAction {
        name: "wipe",
        title: labels::WIPE.into(),
        tip: labels::WIPE_TIP,
        picture: Icon::Delete,
        word: MoveWord::Wipe,
        msg: ClusterMsg::wipe(id),
    }
}

fn clean_up(id: u16) -> NodeAction {
    NodeAction {
        name: "cleanup",
        title: labels::CLEANUP.into(),
        tip: labels::CLEANUP_TIP,
        picture: Icon::Delete,
        word: MoveWord::Compact,
        msg: ClusterMsg::clean_up(id),
    }
}

fn replace(id: u16) -> NodeAction {
    NodeAction {
        name: "replace",
        title: labels::REPLACE.into(),
        tip: labels::REPLACE_TIP,
        picture: Icon::Plus,
        word: MoveWord::Replace,
        msg: ClusterMsg::Replace(id),
    }
}

fn leave(id: u16) -> NodeAction {
    NodeAction {
        name: "leave",
        title: labels::LEAVE.into(),
        tip: labels::LEAVE_TIP,
        picture: Icon::Cross,
        word: MoveWord::Leave,
        msg: ClusterMsg::Leave(id),
    }
}

fn leader_actions(target: &Target<'_>, has_unfenced: bool) -> impl Iterator<Item = NodeAction> {
    let (id, role) = (target.id, target.role);
    let promote = role.may_lead.then_some(NodeAction {
        name: "promote",
        title: labels::PROMOTE.into(),
        tip: labels::PROMOTE_TIP,
        picture: Icon::Check,
        word: MoveWord::Promote,
        msg: ClusterMsg::promote(id, true),
    });
    let promote_unfenced = (role.may_lead && has_unfenced).then_some(NodeAction {
        name: "promote-unfenced",
        title: labels::PROMOTE_UNFENCED.into(),
        tip: labels::PROMOTE_UNFENCED_TIP,
        picture: Icon::Fork,
        word: MoveWord::Promote,
        msg: ClusterMsg::promote(id, false),
    });
    let follow = role.may_follow.then_some(NodeAction {
        name: "follow",
        title: page::follow(role.discards).into(),
        tip: labels::FOLLOW_TIP,
        picture: Icon::Merge,
        word: MoveWord::Follow,
        msg: ClusterMsg::Follow(id),
    });
    promote.into_iter().chain(promote_unfenced).chain(follow)
}

fn network_action(id: u16, is_partitioned: bool) -> NodeAction {
    if is_partitioned {
        return NodeAction {
            name: "heal",
            title: labels::HEAL.into(),
            tip: labels::HEAL_TIP,
            picture: Icon::Heal,
            word: MoveWord::Heal,
            msg: ClusterMsg::heal(),
        };
    }
    NodeAction {
        name: "cut-off",
        title: labels::CUT_OFF.into(),
        tip: labels::CUT_OFF_TIP,
        picture: Icon::CutOff,
        word: MoveWord::Partition,
        msg: ClusterMsg::CutOff(vec![id]),
    }
}

/// Renders a Put and a Get button per client, with this node as coordinator.
fn asked_by(target: &Target<'_>, link: &AppLink) -> Html {
    let node = target.id;
    let ask = |client: u16, name: &str, title: &'static str, handle: &str, msg: ClientMsg| {
        let onclick = link.sends(Msg::Client(client, ClientMsg::AskOnce(node, Box::new(msg))));
        html! {
            <button class="button is-small" aria-label={page::ask_through(name, title, target.name)}
                data-testid={format!("{handle}-{client}-through-{node}")} {onclick}>{ title }</button>
        }
    };
    let row = |(client, name): &(u16, Rc<str>)| {
        let (word, title) = match link.data_types.get(usize::from(*client)) {
            Some(DataType::Set) => (MoveWord::Add, page::merging::ADD),
            Some(DataType::Counter) => (MoveWord::Increment, page::merging::PLUS_ONE),
            _ => (MoveWord::Put, labels::PUT),
        };
        html! {
            <div key={*client} class="asker">
                <span class="asker-name" translate="no" title={name.clone()}>{ name.clone() }</span>
                { for link.offers(word).then(|| ask(*client, name, title, "put", ClientMsg::PutProposed)) }
                { for link.offers(MoveWord::Get).then(|| ask(*client, name, labels::GET, "get", ClientMsg::Get)) }
            </div>
        }
    };
    html! {
        <div key="asked-by" class="askers" role="group" aria-label={labels::ASKED_BY}>
            <span class="node-menu-title">{ labels::ASKED_BY }</span>
            { for target.clients.iter().map(row) }
        </div>
    }
}

/// Renders an anti-entropy button per peer.
fn comparisons(target: &Target<'_>, link: &AppLink) -> Html {
    let id = target.id;
    let peer = |(peer, name): &(u16, Rc<str>)| {
        html! {
            <button key={*peer} class="button is-small" aria-label={page::compare_with(name)}
                data-testid={format!("compare-{id}-{peer}")} onclick={link.sends(ClusterMsg::Compare { node: id, peer: *peer })}>
                { name.clone() }
            </button>
        }
    };
    html! {
        <key="compare">
            <span class="node-menu-title" title={labels::COMPARE_WITH_TIP}>{ labels::COMPARE_WITH }</span>
            <div class="row">{ for target.peers.iter().map(peer) }</div>
        </>
    }
}
