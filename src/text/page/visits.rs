//! The words of a lesson's charts of visits. Lists of wordings go from longest to shortest.

use super::compare::whole_ms;
use crate::depiction::Chart;
use crate::dynamo::policy::{Policy, ReadContacts};
use crate::text::log;
use crate::time::SimDuration;

pub(crate) const NONE_YET: &str = "No visits yet";

pub(crate) const fn request(is_get: bool) -> &'static str {
    if is_get { "get" } else { "put" }
}

/// Names the settings and the faults that matter for this chart.
pub(crate) fn title(
    chart: Chart,
    policy: &Policy,
    pause: SimDuration,
    [down, slow]: [&[&str]; 2],
) -> [String; 2] {
    let (r, w) = super::levels(policy.quorum.r, policy.quorum.w);
    let asks_all = policy.read_contacts == ReadContacts::All;
    let setting = match chart {
        Chart::PutLatency => format!("W = {w}"),
        Chart::GetLatency if asks_all => format!("R = {r}, asking all {}", policy.quorum.n),
        Chart::GetLatency => format!("R = {r}, asking {}", policy.quorum.reads()),
        Chart::Load | Chart::Visits => format!("R = {r}, W = {w}"),
    };
    let are = |nodes: &[&str]| {
        format!("{} {}", log::list(nodes), if nodes.len() == 1 { "is" } else { "are" })
    };
    let state = match (down, slow, chart) {
        ([_, ..], ..) => format!("{} down", are(down)),
        (_, [_, ..], _) => format!("{} slow", are(slow)),
        (.., Chart::Visits) if pause == SimDuration::ZERO => "reload at once".to_owned(),
        (.., Chart::Visits) => format!("reload after {}", log::length(pause)),
        _ => "all nodes healthy".to_owned(),
    };
    [format!("{setting} · {state}"), setting]
}

pub(crate) fn ms(latency: SimDuration) -> String {
    format!("{} ms", whole_ms(Some(latency)))
}

pub(crate) fn median(latency: SimDuration) -> String {
    format!("median {}", ms(latency))
}

pub(crate) fn tail(latency: SimDuration) -> String {
    format!("99 in 100 within {}", ms(latency))
}

pub(crate) fn goal(most_ms: u64) -> String {
    format!("goal: {most_ms} ms")
}

pub(crate) fn latency_legend(is_get: bool) -> [String; 2] {
    let dot = format!("Each dot is one {}.", request(is_get));
    [format!("{dot} Further right is slower."), dot]
}

pub(crate) fn visits_legend(each: u32) -> [String; 2] {
    let dot = if each == 1 {
        "Each mark is one visit".to_owned()
    } else {
        format!("Each mark is {each} visits")
    };
    [format!("{dot}: read, save and reload a cart."), format!("{dot}.")]
}

pub(crate) fn fates([failed, stale, fresh]: [u32; 3]) -> [String; 3] {
    [format!("{failed} failed"), format!("{stale} stale"), format!("{fresh} up to date")]
}
