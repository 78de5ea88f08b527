//! The wording of the Load view.

use super::keys::number;
use crate::check::leader_replay::LeaderReplay;
use crate::depiction::{Bottleneck, Load, NodeLoad, Score};
use crate::dynamo::ids::NodeId;
use crate::sim::traffic::{LatencyGoal, Traffic};
use crate::text::log::{self, many};
use crate::time::SimDuration;

pub(crate) const READS: &str = "reads";
pub(crate) const WRITES: &str = "writes";
pub(crate) const WAITING: &str = "waiting";
pub(crate) const DROPPED: &str = "dropped";
/// The most nodes that a headline names. If there are more, it counts them.
const NAMES_MAX: usize = 4;

pub(crate) mod card {
    pub(crate) const TITLE: &str = "Load";
    pub(crate) const ABOUT: &str =
        "A job is one stored read or write. A node serves one at a time.";
    pub(crate) const BEGIN: &str = "Set a capacity and open the shop";
    pub(crate) const CAPACITY: &str = "Jobs a second per node";
    pub(crate) const UNLIMITED: &str = "no limit";
    pub(crate) const ADD: &str = "Add a node";
    pub(crate) const HEAT: &str = "Heat up one cart";
    pub(crate) const HEAT_TIP: &str = "Half of all visits go to one cart";
    pub(crate) const SLOW_TIP: &str =
        "A fifth of its jobs a second. Select another node to slow that one";

    pub(crate) fn slow(node: &str) -> String {
        format!("Slow down {node}")
    }
}

pub(crate) fn leader_replay_title() -> String {
    format!("One leader ({})", super::preset(LeaderReplay::SYSTEM.name()).0)
}

pub(crate) fn own_title(preset: &str) -> String {
    format!("A ring ({})", super::preset(preset).0)
}

/// Says how many shoppers' visits failed. If there's no `score` yet, describes the `next` traffic. Returns several
/// wordings, longest first.
pub(crate) fn score(
    cluster: Option<&str>,
    score: Option<Score>,
    next: Option<Traffic>,
) -> Vec<String> {
    let texts = match (score, next) {
        (Some(Score { saved, failed: 0, .. }), _) => {
            [format!("{saved} of {saved} visits saved"), "all saved".into()]
        }
        (Some(Score { saved, failed, .. }), _) => {
            let all = saved + failed;
            let share = super::compare::share(crate::check::sweep::Rate { count: failed, of: all });
            [
                format!("{failed} of {all} visits failed ({share})"),
                format!("{failed} of {all} failed"),
            ]
        }
        (None, Some(next)) => {
            let rate = format!("{} a second", many(next.visits_per_second.into(), "visit"));
            let carts = if next.hot_percent == 100 {
                "one cart".into()
            } else {
                format!("{} carts", number(next.keys.into()))
            };
            [format!("{rate} will go to {carts}"), rate]
        }
        (None, None) => [super::visits::NONE_YET.into(), "no visits".into()],
    };
    match cluster {
        Some(cluster) => {
            texts.iter().map(|text| format!("{cluster}: {text}")).chain([cluster.into()]).collect()
        }
        None => texts.into(),
    }
}

/// Returns a line that compares the `found` latency with its goal, in two wordings, longest first.
pub(crate) fn against_goal(goal: LatencyGoal, found: Option<SimDuration>) -> Vec<String> {
    let (request, found) = (super::visits::request(goal.is_get), super::compare::whole_ms(found));
    let what =
        if goal.is_tail { format!("99 in 100 {request}s") } else { format!("Median {request}") };
    ["at most ", ""]
        .map(|most| format!("{what}: {found} ms. Goal: {most}{} ms.", goal.most_ms))
        .into()
}

/// Returns the name of the data center that contains all of `nodes`, if there is one. The flag is true if they're its only
/// working nodes.
fn center_of<'a>(load: &'a Load, nodes: &[NodeId]) -> Option<(&'a str, bool)> {
    let of = |node: &NodeId| load.nodes[usize::from(node.0)].center.as_deref();
    let center = of(nodes.first()?).filter(|first| nodes.iter().all(|it| of(it) == Some(first)))?;
    let all = load.nodes.iter().filter(|it| it.is_working && it.center.as_deref() == Some(center));
    Some((center, all.count() == nodes.len()))
}

pub(crate) fn unlimited() -> Vec<String> {
    let sentences = [
        "These nodes are infinitely fast, so they're never busy.",
        "These nodes are infinitely fast.",
    ];
    sentences.map(String::from).into()
}

fn names(load: &Load, nodes: &[NodeId]) -> String {
    match nodes.len() {
        ..=NAMES_MAX => {
            log::list(&Vec::from_iter(nodes.iter().map(|it| &load.nodes[usize::from(it.0)].name)))
        }
        count => many(count, "node"),
    }
}

fn percent(node: &NodeLoad) -> u32 {
    (node.busy() + 5) / 10
}

/// Names the bottleneck in one sentence.
pub(crate) fn bottleneck(load: &Load, bottleneck: &Bottleneck) -> String {
    let at = format!("At {} a second", many(load.visits_per_second.into(), "visit"));
    let is = |nodes: &[NodeId]| {
        format!("{} {}", names(load, nodes), if nodes.len() == 1 { "is" } else { "are" })
    };
    match bottleneck {
        Bottleneck::None { busiest } => {
            let node = &load.nodes[usize::from(busiest.0)];
            format!("{at}, the busiest node is {}% busy.", percent(node))
        }
        Bottleneck::Slow(nodes) => {
            format!("{} slow and full, while the others have room.", is(nodes))
        }
        Bottleneck::HotCart(nodes) => format!("One hot cart fills {}.", names(load, nodes)),
        Bottleneck::Retries { .. } => "Retries keep the cluster full.".to_owned(),
        Bottleneck::CatchingUp => {
            "The nodes are full while they catch up on missed writes.".to_owned()
        }
        Bottleneck::Cluster { is_all: false } => format!("{at}, most nodes are full."),
        Bottleneck::Cluster { .. } if load.has_leader => {
            format!("{at}, one leader's cluster is full.")
        }
        Bottleneck::Cluster { .. } => format!("{at}, the ring is full."),
        Bottleneck::Leader(node) => {
            format!("{at}, the leader, {}, is full.", names(load, &[*node]))
        }
        Bottleneck::Nodes(nodes) => match center_of(load, nodes) {
            Some((center, true)) => format!("{at}, {center} is full."),
            Some((center, false)) => format!("{at}, {} full in {center}.", is(nodes)),
            None => format!("{at}, {} full.", is(nodes)),
        },
    }
}

/// Explains what causes the nodes' load, in wordings from longest to shortest. With `adds_result`, it may add whether
/// shoppers' visits fail or are all saved.
pub(crate) fn reason(load: &Load, adds_result: bool) -> Vec<String> {
    let (copies, members) = (usize::from(load.copies), load.members());
    let reason = match &load.bottleneck {
        Some(Bottleneck::Retries { each, usual }) => {
            format!("A visit now costs {each} jobs instead of {usual}.")
        }
        Some(Bottleneck::HotCart(_)) => format!("One cart has only {}.", many(copies, "replica")),
        _ if load.has_outage() => "A node that is down or paused does no jobs.".to_owned(),
        _ if load.has_leader => "Every node applies every write.".to_owned(),
        _ if members <= copies => "Every node stores every cart.".to_owned(),
        _ => format!("Each write goes to {copies} of the {members} nodes."),
    };
    let result = match load.visits {
        _ if load.bottleneck.is_none() => None,
        [_, _, failed] if adds_result && failed > 0 => Some("Visits fail."),
        [visits, saved, _] if adds_result && saved == visits => Some("Every visit is saved."),
        _ => None,
    };
    result.map(|result| format!("{reason} {result}")).into_iter().chain([reason]).collect()
}

pub(crate) fn split() -> Vec<String> {
    ["The network is split. Boxes of one color are on one side.", "The network is split."]
        .map(str::to_owned)
        .into()
}

/// Returns a short tag for a node that differs from the others, such as "leader", "hot" or its own capacity.
pub(crate) fn tag(load: &Load, node: &NodeLoad) -> Option<String> {
    match node.capacity {
        _ if !node.is_member => Some("gone".to_owned()),
        Some(own) if node.capacity != load.capacity => Some(format!("{}/s", number(own as usize))),
        _ if node.leads => Some("leader".to_owned()),
        _ => (node.is_hot && !load.has_leader && load.members() > load.copies.into())
            .then(|| if node.keeps_hot_cart { "hot" } else { "stand-in" }.to_owned())
            .or_else(|| node.center.as_deref().map(str::to_owned)),
    }
}

/// Returns the wordings of the text that explains the bars, longest first. `has_key` is true if a legend beside the
/// bars already names their parts.
pub(crate) fn footer(load: &Load, has_key: bool) -> Vec<String> {
    let what = "A bar shows how busy a node is.";
    let when = match load.is_over && load.visits[0] > 0 && load.score.is_none() {
        true => format!(" This was from {} to {} s.", load.seconds.start, load.seconds.end),
        false => String::new(),
    };
    let full =
        load.capacity.map(|it| format!(" Full is {}.", log::jobs_a_second(it))).unwrap_or_default();
    let parts = "Writes below, reads above. Dots: waiting. ×: dropped.";
    match has_key || !load.has_capacity() {
        true => vec![format!("{what}{full}{when}"), format!("{what}{when}"), what.to_owned()],
        false => vec![
            format!("{what} {parts}"),
            "Bar: busy writing, reading. Dots: waiting. ×: dropped.".to_owned(),
            "Writes below, reads above.".to_owned(),
        ],
    }
}

/// Describes the bars for screen readers.
pub(crate) fn description(load: &Load) -> String {
    if !load.has_capacity() {
        return unlimited().swap_remove(0);
    }
    let one = |node: &NodeLoad| {
        let drops = if node.dropped > 0 {
            format!(", and dropped {}", log::jobs(node.dropped))
        } else {
            String::new()
        };
        format!(
            "{} is {}% busy, {}% with writes{drops}.",
            node.name,
            percent(node),
            (node.writes + 5) / 10
        )
    };
    Vec::from_iter(load.nodes.iter().filter(|node| node.is_member).map(one)).join(" ")
}
