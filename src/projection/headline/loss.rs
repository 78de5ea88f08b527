//! Headlines about a write whose last copy a fault or an operator has removed.

use super::Headlines;
use crate::check::durability::lost_writes;
use crate::check::why::Question;
use crate::depiction::{CardTone, Headline};
use crate::dynamo::ids::OpId;
use crate::projection::trace_index::Subject;
use crate::sim::command::Command;
use crate::sim::trace::TraceKind;
use crate::text::log;
use crate::text::why::Wording;

impl Headlines<'_> {
    /// Returns the headline about a write that was just lost, unless `news`, the latest event, is as bad.
    pub(super) fn of_fresh_loss(self, news: &Headline) -> Option<Headline> {
        let (write, fault) = self.just_lost()?;
        if news.tone == CardTone::Bad || self.is_problem_since(news, fault) {
            return None;
        }
        Some(self.of_lost_write(write, news))
    }

    /// Returns the headline about the key's last lost write, however many requests have followed.
    pub(super) fn of_lasting_loss(self) -> Option<Headline> {
        if self.index.withholds_verdicts {
            return None;
        }
        let write = OpId(self.lost.last()?.op);
        let news = self.latest()?;
        if news.tone == CardTone::Bad { None } else { Some(self.of_lost_write(write, &news)) }
    }

    fn of_lost_write(self, write: OpId, news: &Headline) -> Headline {
        let words = Wording::new(self.history.world(), &self.index.ledger);
        // A pinned count of siblings may be older than the loss, and no longer true.
        let counts_siblings =
            self.standing_pin().is_some_and(|pin| matches!(pin.subject, Subject::Siblings(..)));
        let news = if counts_siblings { None } else { Some(&*news.text) };
        Headline {
            cure: None,
            text: log::last_copy_gone(&words.written(write), news).into(),
            tone: CardTone::Bad,
            question: Some(Question::LostWrite(write)),
        }
    }

    /// Returns true if `headline` is a warning about a reply, and that reply arrived after the trace event `event`.
    fn is_problem_since(self, headline: &Headline, event: u32) -> bool {
        let Some(Question::Reply(op)) = headline.question else { return false };
        let replied = self.index.ledger.get(op).and_then(|it| it.completed_event);
        headline.tone == CardTone::Warning && replied > Some(event)
    }

    /// Returns a write that was lost since the user's last command, and that command's event number. Returns `None` if the
    /// command was a request. Waits, restarts, resumes and heals are ignored, so the page still reports the loss after
    /// them.
    fn just_lost(self) -> Option<(OpId, u32)> {
        let newest = OpId(self.lost.last().filter(|_| !self.index.withholds_verdicts)?.op);
        let (event, command) = self.history.trace().iter().rev().find_map(|event| {
            let TraceKind::Commanded(command) = &event.kind else { return None };
            let is_passive = matches!(
                **command,
                Command::Wait(_) | Command::Restart(_) | Command::Resume(_) | Command::Heal
            );
            (!is_passive).then_some((event, command))
        })?;
        if command.request().is_some() || self.history.world().shop().is_some() {
            return None;
        }
        let before = self.history.world_with_events(event.number);
        let known = lost_writes(&self.index.ledger, &before, event.at, self.key);
        (!known.contains(&newest)).then_some((newest, event.number))
    }
}
