//! The sentence for a request's longest wait.

use super::Wording;
use crate::check::why::{Step, Wait};
use crate::dynamo::message::MessageKind;
use crate::text::log;
use crate::time::SimDuration;

impl Wording<'_> {
    pub(super) fn waited(self, who: &str, step: &Step, wait: &Wait, length: SimDuration) -> String {
        let who = if step.places.len() > 1 { &format!("{who} each") } else { who };
        let (long, node) = (log::length(length), |node| self.names.node(node));
        let what = match wait {
            Wait::Message { from, kind } => {
                // A replica's "copy" would read as the write's.
                let is_answer = *kind == MessageKind::GetReply;
                let message = if is_answer { "read's answer" } else { self.terms().message(*kind) };
                let from = self.names.endpoint(*from);
                format!("{who} got the {message} from {from} only after {long}")
            }
            Wait::Connection(to) => {
                format!("{who} spent {long} trying to connect to {}", node(*to))
            }
            Wait::TimeOut(silent) if silent.is_empty() => {
                format!("{who} waited {long} for a time-out")
            }
            Wait::TimeOut(silent) => {
                format!("{who} waited {long} for {}, in vain", self.nodes(silent))
            }
        };
        what + "."
    }
}
