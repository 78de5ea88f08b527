//! The steps that explain a conditional put or a serial read.

use super::{Wording, quoted};
use crate::check::why::Deciding;

impl Wording<'_> {
    /// `who` names the step's places.
    pub(super) fn deciding(self, who: &str, step: &Deciding) -> String {
        match step {
            Deciding::Held => format!("{who} checked the condition, and it was true."),
            Deciding::Failed(Some(value)) => {
                format!("{who} checked the condition, and found {} instead.", quoted(value))
            }
            Deciding::Failed(None) => {
                format!("{who} checked the condition, but the key had no value.")
            }
            Deciding::FailedOnItself => format!(
                "{who} found the value from this put's first attempt. A retry is a new request."
            ),
            Deciding::Read(Some(value)) => format!("{who} read {} from a majority.", quoted(value)),
            Deciding::Read(None) => format!("{who} asked a majority, and found no value."),
            Deciding::Queued => {
                format!(
                    "{who} held the put back. An earlier write to the key wasn't confirmed yet."
                )
            }
            Deciding::LeftQueue => {
                format!("The put timed out at {who}, still waiting for that write.")
            }
            Deciding::RoundTrips(count) => {
                format!("{who} needed {count} round trips for Paxos. A plain request needs one.")
            }
            Deciding::OvertakenBy(rival) => {
                format!("{who} was overtaken: {} had a higher ballot.", self.request(*rival))
            }
            Deciding::Finished(put) => {
                format!("{who} first had to finish {}, and then started over.", self.request(*put))
            }
            Deciding::Stopped { phase, needed } => format!(
                "{who} got no further than the {} phase. That needs {needed} of the replicas to agree.",
                phase.name()
            ),
            Deciding::Accepted => {
                format!("{who} accepted the proposal. A later transaction can still finish it.")
            }
            Deciding::FinishedBy(other) => format!(
                "{who} found the proposal during {}, and committed it.",
                self.request(*other)
            ),
        }
    }
}
