//! The sentences of an explanation that name a consistency level or a distance.

use super::Wording;
use crate::check::why::{Fact, Step};
use crate::dynamo::ids::{Endpoint, OpId, by_number};
use crate::dynamo::quorum::counting::Counting;
use crate::dynamo::quorum::level::{Level, Shortfall};
use crate::text::log::{length, level_name};
use crate::time::SimDuration;

impl Wording<'_> {
    /// Returns `None` if the step reads the same as with one data center.
    pub(super) fn across_centers(self, who: &str, step: &Step) -> Option<String> {
        let all = self.names.several_centers()?;
        let center = |end: Endpoint| all.name(all.center_of(end));
        match step.fact {
            Fact::Relayed { relay, one_way } => {
                let far = one_way.map(|it| format!(", {} away", length(it))).unwrap_or_default();
                let to = center(relay);
                return Some(format!(
                    "One copy left for {to}{far}. {who} was to pass it on there."
                ));
            }
            Fact::NoReply(op) => {
                let request = self.ledger.get(op).filter(|it| it.sent.is_none())?;
                let tried = center((*request.asked.last()?).into());
                return Some(format!(
                    "{who} couldn't connect in {tried}, so nothing was sent. Clients don't try another data center."
                ));
            }
            _ => {}
        }
        let counting = step
            .counting
            .filter(|it| it.level.word().is_some() || matches!(step.fact, Fact::Distant { .. }))?;
        let (level, local) = (level_name(counting.level), all.name(counting.local));
        let text = match step.fact {
            Fact::Distant { op, one_way } => {
                return self.distant(op, counting, center(step.places[0]), one_way);
            }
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
            Fact::TooFew { op, filled, needed, shortfall } => {
                let (there, filled, needed) = match shortfall {
                    Shortfall::DataCenter { center, filled, needed } => {
                        (format!(" in {}", all.name(center)), filled, needed)
                    }
                    Shortfall::Answers => (String::new(), filled, needed),
                    _ => return None,
                };
                let had = match self.is_refusal(op) {
                    true => "saw fewer up. So it didn't try".to_owned(),
                    false => format!("heard from {filled}"),
                };
                return Some(format!(
                    "At {level}, {who} needed {needed} of the replicas{there}, and {had}."
                ));
            }
            _ => return None,
        };
        Some(match counting.is_local() {
            true => format!("{text} That level counts only {local}."),
            false => text,
        })
    }

    /// Says why a request waited for the data center `far`, and how long it took.
    fn distant(
        self,
        op: OpId,
        counting: Counting,
        far: &str,
        one_way: SimDuration,
    ) -> Option<String> {
        let (all, request) = (self.names.several_centers()?, self.ledger.get(op)?);
        let (local, needed) = (&all.centers[usize::from(counting.local)], counting.total());
        let (level, near) = (level_name(counting.level), &local.name);
        let reason = match counting.level {
            Level::EachQuorum => format!("{level} needs a majority in {far} too."),
            _ if needed <= local.n => format!("Too few replicas in {near} answered first."),
            Level::Count(_) => {
                format!("It needs {needed} replicas, and {near} has only {}.", local.n)
            }
            _ => format!("{level} needs {needed} replicas, and {near} has only {}.", local.n),
        };
        let (away, took) =
            (length(one_way), length(request.completed_at?.since(request.invoked_at)));
        Some(format!(
            "{reason} {far} is {away} away (one way), and {} took {took}.",
            self.request(op)
        ))
    }
}
