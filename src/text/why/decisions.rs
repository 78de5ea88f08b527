//! The steps that explain a conditional put or a serial read.

use super::{Wording, quoted, value_or_none};
use crate::check::why::{Deciding, Step};
use crate::dynamo::note::Reason;
use crate::text::log;

impl Wording<'_> {
    /// Words one step of an explanation: how a conditional put or a serial read was decided. `who` names the nodes or
    /// clients that the step is about.
    pub(super) fn deciding(self, who: &str, step: &Step, deciding: &Deciding) -> String {
        match deciding {
            Deciding::Held(found) => format!(
                "{who} checked the condition, and found {} as expected.",
                value_or_none(found.as_ref())
            ),
            Deciding::Failed { expected, found } => format!(
                "The condition expected {}, but {who} found {}.",
                value_or_none(expected.as_ref()),
                value_or_none(found.as_ref())
            ),
            Deciding::FailedOnItself => format!(
                "{who} found the value from this put's first attempt. A retry is a new request."
            ),
            Deciding::Read(Some(value)) => format!("{who} read {} from a majority.", quoted(value)),
            Deciding::Read(None) => format!("{who} asked a majority, and found no value."),
            Deciding::BackedOff => {
                format!("The time ran out while {who} waited to start Paxos over.")
            }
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
            Deciding::Stopped { phase, needed } => {
                let heard = match step.reason() {
                    Some(Reason::Heard(roll)) => {
                        format!(", and heard it from {}", log::only_present(self.names, roll))
                    }
                    _ => String::new(),
                };
                format!(
                    "Paxos got no further than its {} phase. {who} needed a yes from {needed} of the replicas{heard}.",
                    phase.name()
                )
            }
            Deciding::Accepted(put) => format!(
                "{who} accepted {} as a proposal. Plain reads see only commits, but a later transaction may finish it.",
                self.written(*put)
            ),
            Deciding::FinishedBy { put, by } => format!(
                "During {}, {who} found {} as an unfinished proposal, and committed it.",
                self.request(*by),
                self.written(*put)
            ),
            Deciding::FarVote { needed, one_way } => format!(
                "Paxos needed {needed} of all the replicas, whatever R and W are. It waited for {who} in {}, {} away (one way).",
                self.center_of(step.places[0]),
                log::length(*one_way)
            ),
        }
    }
}
