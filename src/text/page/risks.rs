//! The words of "What can go wrong?", for the page, the program and the guide.

use crate::check::risks::{
    Assessment, Cause, Fault, Margins, Outages, Risk, RiskAnswer, Safeguard,
};
use crate::dynamo::policy::Policy;
use crate::text::log;

pub(crate) const BACK_TO_MY_RUN: &str = "Back to my run";
pub(crate) const TITLE: &str = "What can go wrong?";
pub(crate) const ASSUMPTIONS: &str =
    "“No” assumes fixed members and settings, no lost disk, and no deletes or expiry.";
#[cfg(target_arch = "wasm32")]
pub(crate) mod labels {
    pub(crate) const SHOW: &str = "Show me";
    pub(crate) const SHOW_AGAIN: &str = "Replay";
    pub(crate) const EXAMPLE_TIP: &str = "Plays an example. Undo returns to your run";
    pub(crate) const ATTEMPT_TIP: &str = "Plays an attempt that fails. Undo returns to your run";
    pub(crate) const PENDING: &str = "Trying…";
    pub(crate) const HOW_OFTEN: &str = "How often?";
}

#[cfg(not(target_arch = "wasm32"))]
pub(crate) mod program {
    pub(crate) const ABOUT: &str =
        "Say what can go wrong with a run's final settings, such as a stale read or a lost write";
    pub(crate) const JSON: &str = "Print the answers as one JSON object, each with its scenario";
}

/// Returns the warning "R + W > N isn't strong consistency here", which goes under the answers. Returns `None` unless the
/// assessment found that a get can miss a put or go back in time.
pub(crate) fn not_strong(assessment: &Assessment) -> Option<String> {
    let flaw = match (assessment.risk, assessment.answer) {
        (Risk::StaleRead, RiskAnswer::Yes(Fault::WrongClock, _)) => {
            "a wrong clock can hide a saved put"
        }
        (Risk::StaleRead, RiskAnswer::Yes(..)) => "a get can miss a saved put",
        (Risk::BackInTime, RiskAnswer::Yes(..)) => "a get can go back in time",
        _ => return None,
    };
    Some(format!("R + W > N isn't strong consistency here: {flaw}."))
}

pub(crate) const fn question(risk: Risk) -> &'static str {
    match risk {
        Risk::PutFails => "Can a put fail?",
        Risk::GetFails => "Can a get fail?",
        Risk::StaleRead => "Can a get miss a saved put?",
        Risk::BackInTime => "Can a get go back in time?",
        Risk::LostUpdate => "Can one writer erase another?",
        Risk::LostWrite => "Can a saved put vanish?",
    }
}

fn counted(count: usize, noun: &str) -> String {
    format!("{count} {noun}{}", if count == 1 { "" } else { "s" })
}

/// Returns "Yes", "No" or "Unknown" for a risk. A "Yes" also names the fault needed to cause the risk, unless slow messages
/// are enough.
pub(crate) fn answer(assessment: &Assessment, members: usize) -> String {
    let fault = match assessment.answer {
        RiskAnswer::Yes(fault, _) => fault,
        RiskAnswer::No(_) => return "No".to_owned(),
        RiskAnswer::Unknown => return "Unknown".to_owned(),
    };
    match (fault, assessment.count) {
        (Fault::Mild, _) => "Yes".to_owned(),
        (Fault::PutUnderWay, _) => "Yes, while a put is under way".to_owned(),
        (Fault::NodesDown, Some(0)) => "Yes, with all nodes up".to_owned(),
        (Fault::NodesDown, Some(count)) => {
            format!("Yes, with {count} of {} down", counted(members, "node"))
        }
        (Fault::NodesDown, None) => "Yes, with nodes down".to_owned(),
        (Fault::Failover, _) => "Yes, after a failover".to_owned(),
        (Fault::WrongClock, _) => "Yes, with a wrong clock".to_owned(),
        (Fault::LostDisks, Some(count)) => format!("Yes, with {} lost", counted(count, "disk")),
        (Fault::LostDisks, None) => "Yes, with disks lost".to_owned(),
    }
}

pub(crate) fn reason(assessment: &Assessment, policy: &Policy) -> String {
    match assessment.answer {
        RiskAnswer::Yes(_, why) => cause(assessment.risk, why, policy),
        RiskAnswer::No(why) => safeguard(why, policy),
        RiskAnswer::Unknown => "No example found.".to_owned(),
    }
}

fn cause(risk: Risk, cause: Cause, policy: &Policy) -> String {
    let quorum = policy.quorum;
    let letter = if risk == Risk::GetFails { "R" } else { "W" };
    let replicas = |needed: usize, of: usize| match of {
        1 => "It needs the key's only replica".to_owned(),
        _ => format!("It needs {needed} of the key's {of} replicas"),
    };
    let sentence = match cause {
        Cause::TooFewReplicas { needed, of } => return format!("{}.", replicas(needed, of)),
        Cause::TooFewPrimaries { needed, of } => {
            return format!("{} (P{letter} = {needed}).", replicas(needed, of));
        }
        Cause::TooFewInCenter { needed, of } => {
            return format!("{} in one data center.", replicas(needed, of));
        }
        Cause::TooFewNodes { needed, of } => {
            return format!(
                "It needs any {needed} of {}: stand-ins fill {letter}.",
                counted(of, "node")
            );
        }
        Cause::NoHintHolder { replicas } => match policy.hint_window().map(log::length) {
            Some(window) => {
                return format!(
                    "Any node can keep a hint. After the hint window of {window}, {replicas} down can fail it."
                );
            }
            None => "Any node can keep a hint.",
        },
        Cause::TooFewNotFound(needed) => {
            return format!(
                "For a missing key, it needs {} of “not found”.",
                counted(needed, "answer")
            );
        }
        Cause::OnlyNode => "The cluster has no other node.",
        Cause::OutOfReach => "These settings ask for more than the nodes can give.",
        Cause::NoLeader => "It needs the leader, and failover is manual.",
        Cause::NoMajority => "A leader needs a majority of the replicas.",
        Cause::OnlyHint => "A hint is enough, and gets can't see hints.",
        Cause::Gap => "The two quorums needn't share a replica.",
        Cause::OlderCopyWins => "The quorums share a replica, but the older copy can win.",
        Cause::EarlyNotFound => "Answers of “not found” can end a get early.",
        Cause::StandIns if policy.hints_count => "Stand-ins count toward R and W.",
        Cause::StandIns => "Stand-ins count toward R.",
        Cause::OtherCenter => "Copies take time to cross data centers.",
        Cause::FollowerBehind => "It can ask a follower that is behind.",
        Cause::LeaderBehind => "The new leader may lack the put.",
        Cause::OtherReplicas => "The next get can ask nodes that lack it.",
        Cause::OlderPutWins => "An earlier put has the higher timestamp.",
        Cause::HigherTimestamp => "Only the higher timestamp stays.",
        Cause::HigherCounter => "One node's higher counter replaces its lower one.",
        Cause::LaterArrival => "A put replaces whatever is stored.",
        Cause::FewCopies(_) if quorum.stored() == 0 && policy.keeps_hints() => {
            "A put counts as saved once one copy or hint is stored."
        }
        Cause::FewCopies(count) => {
            let copies =
                if count == 1 { "one copy is".to_owned() } else { format!("{count} copies are") };
            let needs_more = |center| usize::from(quorum.at(center).stored()) > count;
            let put = match quorum.centers.ids().any(needs_more) {
                true => "In the data center with the fewest replicas, a put",
                false => "A put",
            };
            return format!("{put} counts as saved once {copies} stored.");
        }
        Cause::NodeCountsTwice => "One node can stand in for several replicas.",
        Cause::ReplicaCountsTwice => "A slow replica and its stand-in can both count.",
        Cause::SemiSyncTimeout => "After a time-out, the leader saves it alone.",
    };
    sentence.to_owned()
}

pub(crate) fn safeguard(safeguard: Safeguard, policy: &Policy) -> String {
    let quorum = policy.quorum;
    let (n, r, w) = (quorum.n, quorum.reads(), quorum.writes());
    let sentence = match safeguard {
        Safeguard::Overlap if quorum.counts_by_center() || r + w <= n => {
            "The two quorums always share a replica."
        }
        Safeguard::Overlap if w == n => "A saved put is on every replica.",
        Safeguard::Overlap if r == n => "A get hears from every replica.",
        Safeguard::Overlap if r == w => {
            return format!("Any two sets of {r} out of {n} share a replica.");
        }
        Safeguard::Overlap => return format!("Any {w} and any {r} of {n} share a replica."),
        Safeguard::FewStandIns => "Even with stand-ins, the quorums share a replica.",
        Safeguard::Leader => "The leader answers, and has every saved put.",
        Safeguard::EveryReplica => "Every get hears from every replica.",
        Safeguard::RepairsFirst => "A get repairs its quorum before it answers.",
        Safeguard::Siblings => "Both stay, as siblings.",
        Safeguard::NoPutSucceeds => "No put is ever saved.",
        Safeguard::NoGetSucceeds => "No get ever succeeds.",
    };
    sentence.to_owned()
}

/// Says how many racks and data centers can fail, if there are several.
pub(crate) fn places(margins: Margins) -> Vec<String> {
    let mut lines = Vec::new();
    for (requests, outages) in ["Puts", "Gets"].into_iter().zip(margins.outages) {
        let Outages { racks, data_centers, lacks_nodes: false } = outages else { continue };
        let places = [(racks, "rack"), (data_centers, "data center")];
        let spare = places.map(|(count, noun)| Some(counted(count.filter(|it| *it > 0)?, noun)));
        let spare = Vec::from_iter(spare.into_iter().flatten()).join(" or ");
        let works =
            (!spare.is_empty()).then(|| format!("{requests} still work with {spare} down."));
        let fails = places.into_iter().find(|it| it.0 == Some(0)).map(|(_, noun)| match works {
            Some(_) if noun == "rack" => "One rack in the client's own can fail them.".to_owned(),
            Some(_) => format!("One {noun} down can fail them."),
            None => format!("{requests} can fail with one {noun} down."),
        });
        let line = Vec::from_iter(works.into_iter().chain(fails)).join(" ");
        lines.extend((!line.is_empty()).then_some(line));
    }
    if margins.outages[0].data_centers.is_some() {
        lines.push(
            "Before gossip notices, a put that must cross can hit a dead node and fail.".to_owned(),
        );
        lines.push("Clients of a dead data center aren't served by another.".to_owned());
    }
    lines
}

pub(crate) fn not_tried(problem: &str) -> String {
    format!("Couldn't start a run with these members and settings: {problem}")
}
