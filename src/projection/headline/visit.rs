//! The headline of a watched visit. Once its fate is decided, other visits to the cart can't take its place.

use super::Headlines;
use crate::check::why::Question;
use crate::depiction::{CardTone, Headline};
use crate::dynamo::note::Note;
use crate::projection::trace_index::Subject;
use crate::sim::trace::TraceKind;
use crate::sim::traffic::{Fate, Sample};
use crate::text::page::visit as words;
use crate::text::why::Wording;

impl Headlines<'_> {
    /// Returns the headline that says how the watched shopper's read, put and reload ended. Returns `None` before that end,
    /// and after the next command.
    pub(super) fn of_visit(self, fate: Fate, sample: Sample) -> Option<Headline> {
        let mut since = self.history.trace().iter().rev().take_while(|it| it.at > sample.ended);
        if !self.history.has_passed(sample.ended)
            || since.any(|event| matches!(event.kind, TraceKind::Commanded(_)))
        {
            return None;
        }
        match fate {
            Fate::Lost => Some(self.of_loss(sample)),
            _ => self.of_request(sample.op),
        }
    }

    fn of_loss(self, Sample { op, ended, .. }: Sample) -> Headline {
        let (world, ledger) = (self.history.world(), &self.index.ledger);
        let words = Wording::new(world, ledger);
        // The shop follows one item, and the checkers whole puts. They can blame different puts that had it.
        let events = self.history.trace().iter().rev().take_while(|event| event.at >= ended);
        let holder = events.clone().find_map(|event| match event.kind {
            TraceKind::Noted(node, Note::Stored { .. }) if event.at == ended => Some(node),
            _ => None,
        });
        let just_now = events.last().map_or(u32::MAX, |event| event.number);
        let pin = self.index.pins.before(world.trace_length()).iter().rfind(|pin| {
            matches!(pin.subject, Subject::LostUpdate(write) if write == op || pin.event >= just_now)
        });
        if let Some(pin) = pin {
            return self.of_pin(pin);
        }
        let lost = Question::LostWrite(op);
        let (text, question) = match self.lost_by_rank(Subject::LostWrite(op)) {
            Some((_, text)) => (text, lost),
            None if self.holds(lost) => (words::lost_write(&words.written(op)), lost),
            None => {
                let copy = holder.map(|node| Question::Copy { node, key: self.key });
                (words::lost_item(&words.written(op)), copy.unwrap_or(Question::Reply(op)))
            }
        };
        Headline { cure: None, text: text.into(), tone: CardTone::Bad, question: Some(question) }
    }
}
