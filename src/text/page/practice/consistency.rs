//! The words of a question about the strongest model that a history meets.

use crate::check::consistency::Consistency;

pub(crate) const ASK: &str = "What is the strongest model that this history meets?";

pub(crate) fn say(lanes: &[String]) -> String {
    format!("Keys start at 0, W writes, R reads, and @ gives the times. {}.", lanes.join("; "))
}

/// Returns the feedback for a wrong answer. For both arguments, `None` means that no consistency model holds.
pub(crate) fn because(answer: Option<Consistency>, right: Option<Consistency>) -> String {
    match answer {
        Some(model) if right.is_none_or(|right| model < right) => {
            let name = crate::text::history::name(model);
            format!("{name} consistency doesn't hold here.")
        }
        _ => "A stronger model holds.".to_owned(),
    }
}

/// Explains the right answer: why the next stronger model fails, and why the model `right` holds.
pub(crate) fn after(right: Option<Consistency>, order: &[String]) -> String {
    let order = order.join(", ");
    match right {
        Some(Consistency::Linearizable) => format!("This order explains every read, and keeps real time: {order}."),
        Some(Consistency::Sequential) => format!("No order keeps real time, but this one keeps each client's own: {order}."),
        Some(Consistency::Causal) => {
            "No single order explains all reads. But each reader has an order of its own, with causes before their effects.".to_owned()
        }
        Some(Consistency::Pram) => {
            "A client sees a write, but misses another client's write that led to it. Each writer's own order still holds.".to_owned()
        }
        None => "For one reader, no order explains its reads and keeps each client's own order.".to_owned(),
    }
}
