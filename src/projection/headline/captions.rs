//! Adapts a headline to its picture, so that it's about the displayed key or the slide's step.

use super::Headlines;
use crate::depiction::{CardTone, Headline};
use crate::dynamo::ids::{KeyId, OpId};
use crate::projection::trace_index::Subject;
use crate::sim::command::Command;
use crate::sim::flight::Loss;
use crate::sim::trace::{TraceKind, find};
use crate::text::page::export as words;

/// The search for a log line's request covers only this many of the latest requests.
const REQUESTS_MAX: usize = 64;
/// The most dropped messages that a caption names.
const DROPS_MAX: usize = 2;

impl Headlines<'_> {
    /// Returns the current headline, to go with a picture of the key `name`. If the headline is about another key, it gets
    /// a remark that says so.
    pub(crate) fn beside_key(self, name: &str) -> Option<Headline> {
        Some(self.marked(self.current()?, self.current_key(), name))
    }

    /// Returns the caption for a still picture of the key. That's normally the current headline. If the headline is about
    /// another key, it's this key's last result.
    pub(crate) fn of_key(self, name: &str) -> Option<Headline> {
        let world = self.history.world();
        let last_result = || {
            let past = self.index.ledger.before(world.next_op());
            let ended = past.filter(|it| it.key == self.key.id).filter_map(|it| {
                Some((it.completed_event.filter(|end| *end < world.trace_length())?, it.op))
            });
            self.of_request(ended.max()?.1)
        };
        let replaced = self.is_other(self.current_key()).then(last_result).flatten();
        let caption = replaced.or_else(|| self.beside_key(name))?;
        let request = self.index.ledger.before(world.next_op()).next_back();
        let mut since =
            self.history.done().iter().rev().take_while(|it| it.command.request().is_none());
        let is_latest =
            since.all(|it| matches!(*it.command, Command::Drop(_) | Command::Deliver(_)));
        Some(match request.filter(|it| is_latest && it.key == self.key.id) {
            Some(request) => self.with_drops(caption, request.invoked_event),
            None => caption,
        })
    }

    /// Extends `caption` with the messages that were dropped on purpose since the trace event `event`. The caption must
    /// name them, because a slide has no log.
    fn with_drops(self, caption: Headline, event: u32) -> Headline {
        let past = self.past();
        let drops = past[past.partition_point(|line| line.event < event)..].iter().filter(|line| {
            matches!(find(self.history.trace(), line.event).map(|it| &it.kind),
                Some(TraceKind::Lost(flight, Loss::Dropped)) if !flight.envelope.message.kind().is_background())
        });
        drops.take(DROPS_MAX).fold(caption, |caption, line| {
            match caption.text.contains(&*line.text) {
                true => caption,
                false => {
                    Headline { text: format!("{} {}", caption.text, line.text).into(), ..caption }
                }
            }
        })
    }

    /// Returns the caption for one step. `event` is the trace event of the step's command. `name` is the key's name, if the
    /// picture shows only one key.
    pub(crate) fn of_step(self, event: u32, name: Option<&str>) -> Option<Headline> {
        let TraceKind::Commanded(command) = &find(self.history.trace(), event)?.kind else {
            return None;
        };
        // A wait's headline already sums it up.
        if matches!(**command, Command::Wait(_)) {
            return self.beside_key(name.unwrap_or_default());
        }
        let past = self.past();
        let since = &past[past.partition_point(|line| line.event < event)..];
        let first = since.first()?;
        let request = command.request().and_then(|_| self.request_at(first.event));
        let pin = self.standing_pin().filter(|pin| pin.event >= event);
        let key = request.and_then(|op| self.key_of(Subject::Request(op)));
        let is_foreign = match (key, self.current_key()) {
            (Some(own), Some(other)) => own != other,
            (None, other) => name.is_some() && self.is_other(other),
            (Some(_), None) => false,
        };
        let news = pin.filter(|_| !is_foreign).and_then(|_| self.current());
        let result = request.filter(|op| self.has_ended(*op)).and_then(|op| self.of_request(op));
        let caption = match (result, pin.map(|it| it.subject)) {
            (Some(own), Some(Subject::Request(op))) if Some(op) != request => {
                joined(own, news.filter(|it| it.tone != CardTone::Idle))
            }
            (Some(own), _) => news.unwrap_or(own),
            (None, _) => {
                // A change of settings can take several lines.
                let lines = since.iter().skip(1).take_while(|line| line.event == first.event);
                let add = |own, line| joined(own, Some(self.of_line(line)));
                joined(lines.fold(self.of_line(first), add), news)
            }
        };
        Some(self.marked(self.with_drops(caption, event), key, name.unwrap_or_default()))
    }

    fn has_ended(self, op: OpId) -> bool {
        let end = self.index.ledger.get(op).and_then(|it| it.completed_event);
        end.is_some_and(|end| end < self.history.world().trace_length())
    }

    fn is_other(self, key: Option<KeyId>) -> bool {
        key.is_some_and(|key| key != self.key.id)
    }

    fn marked(self, headline: Headline, about: Option<KeyId>, name: &str) -> Headline {
        match self.is_other(about) && !name.is_empty() {
            true => Headline { text: words::other_key(&headline.text, name).into(), ..headline },
            false => headline,
        }
    }

    /// Returns the key that the current headline is about, if it's about one.
    fn current_key(self) -> Option<KeyId> {
        if self.history.watched_visit().is_some() || self.of_wait().is_some() {
            return None;
        }
        if let Some(pin) = self.standing_pin() {
            return self.key_of(pin.subject);
        }
        let event = self.last_line()?.event;
        let subject = self.index.pins.subject_at(event);
        self.key_of(subject.or_else(|| self.request_at(event).map(Subject::Request))?)
    }

    fn key_of(self, subject: Subject) -> Option<KeyId> {
        match subject {
            Subject::Request(op)
            | Subject::Merge(op)
            | Subject::LostWrite(op)
            | Subject::LostUpdate(op) => Some(self.index.ledger.get(op)?.key),
            Subject::Siblings(_, key) | Subject::CatchUp(_, key) => Some(key),
            _ => None,
        }
    }

    fn request_at(self, event: u32) -> Option<OpId> {
        let past = self.index.operations.range(..self.history.world().next_op());
        let mut recent = past.rev().take(REQUESTS_MAX);
        recent.find(|(_, it)| it.events.contains(&event)).map(|(op, _)| *op)
    }
}

/// Appends `news`, the headline about a step's result, to `own`, the sentence that describes the step.
fn joined(own: Headline, news: Option<Headline>) -> Headline {
    let Some(news) = news else { return own };
    if news.text.contains(&*own.text) {
        return news;
    }
    let tone = if news.tone == CardTone::Idle { own.tone } else { news.tone };
    Headline { text: format!("{} {}", own.text, news.text).into(), tone, ..own }
}
