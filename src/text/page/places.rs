//! The picture of racks and data centers, and the buttons that act on them.

use crate::depiction::{Place, PlaceAction};
use crate::sim::latency::Latency;
use crate::text::log;

#[cfg(target_arch = "wasm32")]
pub(crate) mod card {
    use crate::depiction::Places;

    pub(crate) const TITLE: &str = "Racks and regions";
    pub(crate) const NOTE: &str = "Racks and regions use Cassandra, and start a new run.";

    pub(crate) const CHOICES: [(Places, &str); 3] = [
        (Places::OneDataCenter, "One data center"),
        (Places::ThreeRacks, "Three racks"),
        (Places::TwoRegions, "Two regions"),
    ];

    /// Shows how N is split, as in "3 + 3 copies".
    pub(crate) fn copies(each: &[u8]) -> String {
        let each: Vec<String> = each.iter().map(u8::to_string).collect();
        format!("N = {}: the copies of each cart", each.join(" + "))
    }
}

pub(crate) const DOWN: &str = "down";

pub(crate) fn copies(n: u8) -> String {
    if n == 1 { "1 copy".to_owned() } else { format!("{n} copies") }
}

/// Returns two wordings of the label on the link between data centers, the longer one first.
pub(crate) fn distance(remote: &Latency) -> [String; 2] {
    [format!("{} each way", log::delay(remote)), log::delay(remote)]
}

/// Returns the text of a button beside a rack's or data center's name on the stage. `is_pair` is true if there are
/// exactly two data centers.
pub(crate) const fn verb(action: PlaceAction, is_pair: bool) -> &'static str {
    match action {
        PlaceAction::Kill(_) => "Kill",
        PlaceAction::Restart(_) => "Restart",
        PlaceAction::CutOff(_) if is_pair => "Cut the link",
        PlaceAction::Reconnect(_) if is_pair => "Heal the link",
        PlaceAction::CutOff(_) => "Cut off",
        PlaceAction::Reconnect(_) => "Reconnect",
    }
}

pub(crate) fn named(verb: &str, place: &str) -> String {
    format!("{verb} {place}")
}

/// Returns a panel button's visible text and its accessible name. `name` is the rack or data center that the button acts
/// on.
pub(crate) fn button(action: PlaceAction, is_pair: bool, name: &str, center: &str) -> [String; 2] {
    let verb = verb(action, is_pair);
    let text = named(verb, name);
    match action {
        PlaceAction::Kill(Place::Rack(_)) | PlaceAction::Restart(Place::Rack(_)) => {
            [text.clone(), format!("{text} in {center}")]
        }
        PlaceAction::CutOff(_) | PlaceAction::Reconnect(_) if is_pair => {
            [verb, verb].map(str::to_owned)
        }
        _ => [text.clone(), text],
    }
}

/// Describes one rack for screen readers.
pub(crate) fn rack_description(center: &str, rack: &str, nodes: &[&str]) -> String {
    format!("{center}, {rack}: {}. ", log::list(nodes))
}
