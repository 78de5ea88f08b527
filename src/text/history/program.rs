//! The words that only the command line uses.

use super::{doubt, kept, name};
use crate::check::consistency::{Consistency, Rung};

pub(crate) const ABOUT: &str =
    "Judge a history of reads and writes against four consistency models";
pub(crate) const FILE: &str =
    "One line for each client, such as \"P1: W(x)a R(x)b\", or - for standard input";
pub(crate) const JSON: &str = "Print one JSON object";
pub(crate) const AS_ABOVE: &str = "It follows from the model above.";

pub(crate) fn verdict(model: Consistency, holds: Option<bool>, reason: &str) -> String {
    let answer = holds.map_or("not decided", |holds| if holds { "yes" } else { "no" });
    format!("{}: {answer}. {reason}", name(model))
}

pub(crate) fn reason(model: Consistency, rung: &Rung) -> String {
    let kept = kept(model);
    match rung {
        Rung::Holds(orders) if orders.iter().all(|it| it.client.is_none()) => {
            format!("This order explains every read, and keeps {kept}.")
        }
        Rung::Holds(_) => {
            format!("Each reader has an order that explains its reads, and keeps {kept}.")
        }
        Rung::Clash(clash) if clash.len() == 1 => {
            "No write explains what this request found.".to_owned()
        }
        Rung::Clash(_) if model < Consistency::Causal => {
            format!("No order of these requests explains their reads and keeps {kept}.")
        }
        Rung::Clash(_) => {
            format!("For some reader here, no order explains its reads and keeps {kept}.")
        }
        Rung::Undecided(why) => doubt(*why).to_owned(),
    }
}

pub(crate) fn seen_by(client: &str, order: &str) -> String {
    format!("For {client}: {order}")
}
