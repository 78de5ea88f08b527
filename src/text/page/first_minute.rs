//! Text for the first-minute introduction. Names and numbers come from the run.

use crate::depiction::Beat;

pub const SKIP: &str = "Skip to the workbench";
#[cfg(target_arch = "wasm32")]
pub(crate) const WORKBENCH: &str = "Open the workbench";
pub const REPLAY: &str = "Replay the first minute";

/// The item Alice adds while a replica is down.
pub const FIRST_ITEM: &str = "eggs";
/// The items Alice and Bob add concurrently.
pub const RIVAL_ITEMS: [&str; 2] = ["jam", "tea"];

/// The names and numbers that the introduction mentions.
#[derive(Clone, Copy, Debug)]
pub struct Facts<'a> {
    /// The number of replicas, N.
    pub copies: usize,
    /// The number of answers that a write needs, W.
    pub needed: usize,
    pub clients: [&'a str; 2],
    /// The replica that was killed, or the one to suggest killing.
    pub victim: &'a str,
    pub stand_in: &'a str,
    /// The name of a node that the visitor clicked, if that node has no copy of the key.
    pub miss: Option<&'a str>,
    /// Whether the visitor has an earlier run to return to.
    pub is_replay: bool,
}

/// Returns the headline and the line below it for one stage (`beat`) of the introduction.
pub fn lines(beat: Beat, facts: &Facts<'_>) -> [String; 2] {
    let Facts { clients: [alice, bob], victim, stand_in, miss, .. } = *facts;
    let [copies, needed] = [facts.copies, facts.needed].map(spelled);
    let (all, [hers, his]) = (copies.to_lowercase(), RIVAL_ITEMS);
    match beat {
        Beat::Invite => [
            format!("The ring picks {all} servers to keep {alice}'s cart."),
            miss.map_or(format!("Kill one of the {all}."), |miss| {
                format!("{miss} has no copy. Try {victim}.")
            }),
        ],
        Beat::Saving => [
            format!("{victim} is down. {alice} adds {FIRST_ITEM}."),
            "Will her cart be saved?".to_owned(),
        ],
        Beat::Saved => [
            format!("{alice} added {FIRST_ITEM}. Saved anyway."),
            format!(
                "{needed} of {all} copies are enough. {stand_in} keeps {victim}'s copy until {victim} is back."
            ),
        ],
        Beat::Returning => [
            format!("{victim} is back, but it missed the {FIRST_ITEM}."),
            format!("Watch {stand_in}."),
        ],
        Beat::Returned => [
            format!("{victim} has caught up."),
            format!("{stand_in} handed over the copy it kept."),
        ],
        Beat::Opening => {
            [format!("{bob} opens the same cart."), format!("{alice} still has it open too.")]
        }
        Beat::Editing | Beat::Reading => [
            format!("{alice} adds {hers}. At the same moment, {bob} adds {his}."),
            "Whose cart wins?".to_owned(),
        ],
        Beat::Conflict => [
            "Nobody wins. The servers keep both carts.".to_owned(),
            format!("{alice} added {hers} and {bob} added {his}. Neither saw the other's change."),
        ],
        Beat::Merging => {
            [format!("{alice} merges the two carts."), "The new cart replaces both.".to_owned()]
        }
        Beat::Merged => [
            "Nothing was lost, and no server was in charge.".to_owned(),
            format!(
                "This is how Amazon's Dynamo and Riak store data.{}",
                if facts.is_replay { " Your own run is unchanged." } else { "" }
            ),
        ],
    }
}

/// Returns the key's label on the ring, as in "Alice's cart".
pub(crate) fn cart(client: &str) -> String {
    format!("{client}'s cart")
}

/// Returns the label of the button that advances the introduction.
pub fn onward(beat: Beat, facts: &Facts<'_>) -> Option<String> {
    Some(match beat {
        Beat::Invite => return None,
        Beat::Saved => format!("Bring {} back", facts.victim),
        Beat::Returned => format!("Let {} edit the cart too", facts.clients[1]),
        Beat::Conflict => "Merge them".to_owned(),
        Beat::Merged => "Start the lessons".to_owned(),
        _ => "Skip ahead".to_owned(),
    })
}

/// Spells a number for the start of a sentence.
fn spelled(number: usize) -> String {
    let words = ["No", "One", "Two", "Three", "Four", "Five", "Six", "Seven", "Eight", "Nine"];
    words.get(number).map_or_else(|| number.to_string(), |word| (*word).to_owned())
}
