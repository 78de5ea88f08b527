//! The sentences of an explanation that name a consistency level or a distance.

use super::Wording;
use crate::check::why::{Fact, Step};
use crate::dynamo::ids::{Endpoint, OpId, by_number};
use crate::dynamo::quorum::level::Level;
use crate::text::log::{length, level_name};
use crate::time::SimDuration;

impl Wording<'_> {
    /// Describes one step of an explanation, in a cluster with several data centers. Returns `None` if the wording for a
    /// single data center fits.
    pub(super) fn across_centers(self, who: &str, step: &Step) -> Option<String> {
        let all = self.several_centers()?;
        let center = |end: Endpoint| all.name(all.center_of(end));
        if let Fact::NoReply(op) = step.fact {
            let request =
                self.ledger.get(op).filter(|it| it.sent.is_none() && it.asked.len() > 1)?;
            let tried = center((*request.asked.last()?).into());
            return Some(format!(
                "{who} couldn't connect in {tried}, so nothing was sent. Clients don't try another data center."
            ));
        }
        let counting = step.counting.filter(|it| it.level.word().is_some())?;
        let (level, local) = (level_name(counting.level), all.name(counting.local));
        let text = match step.fact {
            Fact::Stored { .. } => format!("{who} stored it, which is enough for {level}."),
            Fact::Confirmed { .. } => format!("{who} confirmed it, which is enough for {level}."),
            Fact::Acknowledged { write, .. } => {
                let told_by = &self.ledger.get(write).filter(|it| !it.told_by.is_empty())?.told_by;
                let by = self.nodes(&by_number(told_by.iter().map(|it| it.holder).collect()));
                format!(
                    "At {level}, {} was acknowledged once {by} confirmed it.",
                    self.written(write)
                )
            }
            Fact::Answered { .. } => format!("At {level}, the read heard from {who}."),
            Fact::NoOverlap { .. } => {
                format!("At {level}, the read heard only from {who}, outside the write's quorum.")
            }
            _ => return None,
        };
        Some(match counting.is_local() {
            true => format!("{text} That level counts only {local}."),
            false => text,
        })
    }

    pub(super) fn center_of(self, end: Endpoint) -> String {
        self.centers.map(|all| all.name(all.center_of(end)).to_owned()).unwrap_or_default()
    }

    pub(super) fn relayed(self, relay: Endpoint, one_way: Option<SimDuration>) -> String {
        let far = one_way.map(|it| format!(", {} away", length(it))).unwrap_or_default();
        format!(
            "One copy left for {}{far}. {} was to pass it on there.",
            self.center_of(relay),
            self.names.endpoint(relay)
        )
    }

    /// Says that a request waited for another data center. If the request's consistency level made the wait unavoidable,
    /// also says why.
    pub(super) fn distant(self, step: &Step, op: OpId, one_way: SimDuration) -> String {
        let (who, far) = (self.ends(&step.places), self.center_of(step.places[0]));
        let rule = step.counting.zip(self.several_centers()).and_then(|(counting, all)| {
            let (local, needed) = (&all.centers[usize::from(counting.local)], counting.total());
            let level = if counting.level.word().is_some() {
                level_name(counting.level)
            } else {
                "It".to_owned()
            };
            if counting.level == Level::EachQuorum {
                return Some(format!("{level} needs a majority in {far} too. "));
            }
            (needed > local.n).then(|| {
                format!(
                    "{level} needs {needed} replicas, and {} has only {}. ",
                    local.name, local.n
                )
            })
        });
        format!(
            "{}{} waited for {who} in {far}, {} away (one way).",
            rule.unwrap_or_default(),
            self.request(op),
            length(one_way)
        )
    }
}
