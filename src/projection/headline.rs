//! Writes the headline, together with the question that **Why?** asks, so that both have one subject. `sources` ranks
//! everything that can write one. This file ranks what the run itself has to say.

mod captions;
mod causes;
mod data_centers;
mod epochs;
mod loss;
mod pending;
mod question;
mod repairs;
mod sources;
mod stand_ins;
mod visit;
mod wait;

pub(crate) use sources::{Highlight, LastCue, Medium, Occasion, Sources};
pub(crate) use wait::{lapses_of_wait, wait_under_way};

use super::trace_index::{Pin, Subject, TraceIndex};
use crate::check::why::Question;
use crate::depiction::{CardTone, Cure, Headline, LogLine, LostWrite};
use crate::dynamo::ids::{Key, OpId};
use crate::sim::command::Command;
use crate::sim::history::History;
use crate::sim::trace::{TraceKind, find};
use crate::sim::world::Health;
use crate::text::why::Wording;
use crate::text::{log, page};
use std::rc::Rc;

/// The inputs for writing headlines: a run at its cursor, and the key on display.
#[derive(Clone, Copy)]
pub(crate) struct Headlines<'a> {
    pub index: &'a TraceIndex,
    pub history: &'a History,
    pub key: Key,
    /// The key's lost writes.
    pub lost: &'a [LostWrite],
    /// True if the page offers to switch anti-entropy back on.
    pub offers_repair: bool,
}

impl<'a> Headlines<'a> {
    pub fn current(self) -> Option<Headline> {
        let mut news = self.latest()?;
        if let Some(text) = self.with_new_epoch(&news.text) {
            news.text = text.into();
        }
        Some(self.of_fresh_loss(&news).unwrap_or(news))
    }

    fn latest(self) -> Option<Headline> {
        let summary = match self.history.watched_visit() {
            Some((fate, sample)) => self.of_visit(fate, sample),
            None => self.of_wait().or_else(|| self.of_standing_pin()),
        };
        summary.or_else(|| Some(self.of_line(self.last_line()?)))
    }

    /// Returns the headline about the pinned line, and about the repairs since.
    fn of_standing_pin(self) -> Option<Headline> {
        let pin = self.standing_pin()?;
        let Headline { text, tone, question, cure } = self.of_pin(pin);
        let text = self.with_repeated_node(&text).map_or(text, Into::into);
        let text = self.with_repairs(pin, &text).map_or(text, Into::into);
        Some(Headline { text, tone, question, cure })
    }

    fn standing_pin(self) -> Option<&'a Pin> {
        self.index.pins.standing(self.history.world().trace_length()).filter(|pin| {
            !(matches!(pin.subject, Subject::CatchUp(..)) && self.interrupts_request(pin.event))
        })
    }

    /// Returns the log's steps up to the cursor.
    fn past(self) -> &'a [LogLine] {
        let (steps, happened) = (&self.index.steps, self.history.world().trace_length());
        &steps[..steps.partition_point(|line| line.event < happened)]
    }

    fn last_line(self) -> Option<&'a LogLine> {
        self.past().iter().rfind(|line| !self.interrupts_request(line.event))
    }

    fn of_line(self, line: &LogLine) -> Headline {
        let question = self.index.pins.subject_at(line.event).and_then(|it| self.question(it));
        match self.crashed_leader(line.event) {
            Some(leader) => Headline {
                cure: None,
                text: log::leader_crashed(leader).into(),
                tone: CardTone::Warning,
                question,
            },
            None => Headline {
                cure: None,
                text: self
                    .failed_connections(line.event)
                    .map_or_else(|| line.text.clone(), Into::into),
                tone: CardTone::Idle,
                question,
            },
        }
    }

    /// Returns the headline about a request's result, even if another headline has replaced it.
    pub fn of_request(self, op: OpId) -> Option<Headline> {
        self.index.pins.result_of(op).map(|pin| self.of_pin(pin))
    }

    /// Returns a headline that says what `cue` did, and what the latest of its clients was told.
    fn of_cue(self, cue: &LastCue) -> Headline {
        let world = self.history.world();
        let requests = self.index.ledger.before(world.next_op());
        let results = requests
            .filter(|it| it.op >= cue.first_request)
            .filter_map(|it| self.index.pins.result_of(it.op));
        let latest = results.filter(|it| it.event < world.trace_length()).max_by_key(|it| it.event);
        let text = match latest {
            Some(result) => {
                format!("{} {}", cue.steps, page::workbench::split(&result.text).0).into()
            }
            None => Rc::clone(&cue.steps),
        };
        Headline { text, tone: CardTone::Idle, question: None, cure: None }
    }

    /// Returns the headline about the key's latest lost write or lost update.
    pub fn of_last_loss(self) -> Option<Headline> {
        let is_loss = |pin: &&Pin| {
            matches!(pin.subject, Subject::LostUpdate(write) | Subject::LostWrite(write)
                if self.index.ledger.get(write).is_some_and(|it| it.key == self.key.id))
        };
        match self.index.pins.before(self.history.world().trace_length()).iter().rfind(is_loss) {
            Some(pin) => Some(self.of_pin(pin)),
            None => {
                self.of_request(OpId(self.lost.last()?.op)).filter(|it| it.tone == CardTone::Bad)
            }
        }
    }

    fn of_pin(self, pin: &Pin) -> Headline {
        if let Some((write, text)) = self.lost_by_rank(pin.subject) {
            return Headline {
                cure: None,
                text: text.into(),
                tone: if pin.subject == Subject::Request(write) { CardTone::Bad } else { pin.tone },
                question: Some(Question::LostWrite(write)),
            };
        }
        let with_cause = match pin.subject {
            Subject::Request(op) => self.with_cause(op, pin),
            _ => None,
        };
        let text = with_cause.map_or_else(|| pin.text.clone(), Rc::from);
        let sloppy = match pin.subject {
            Subject::Request(op) => self.with_stand_ins(op, &text, &pin.text),
            _ => None,
        };
        let cure = sloppy.is_some().then_some(Cure::Strict);
        let text = sloppy.map_or(text, Into::into);
        if let Subject::Request(op) = pin.subject
            && let Some(finding) = self.index.odd_read(op)
            && let Some(read) = self.index.ledger.get(op)
        {
            let client = self.history.world().names().client(read.client);
            let (text, question) = (
                page::odd_reads::headline(finding, client, &text).into(),
                self.question(pin.subject),
            );
            return Headline { cure, text, tone: CardTone::Warning, question };
        }
        Headline { cure, text, tone: pin.tone, question: self.question(pin.subject) }
    }

    /// Returns the lost write that `subject` is about, and a headline for it. Returns `None` unless the write lost to
    /// another write's timestamp or to a higher vector clock counter.
    fn lost_by_rank(self, subject: Subject) -> Option<(OpId, String)> {
        let write = match subject {
            Subject::LostWrite(write) => write,
            // A put's reply can come after the last copy of its value has lost.
            Subject::Request(op) => self.index.stale.get(&op).map_or(op, |it| it.missed.write),
            _ => return None,
        };
        let lost = self.lost.iter().find(|lost| lost.op == write.0)?;
        let words = Wording::new(self.history.world(), &self.index.ledger);
        let by_time = || page::lost_to_timestamp(lost, self.wrong_clock(write, lost));
        let by_tie = || {
            // A read's own line names the tie, and has the result too.
            let is_read = matches!(subject, Subject::Request(op) if op != write);
            lost.by.as_ref().filter(|by| by.stamp_us == by.lost_stamp_us && !is_read)?;
            let mut past = self.index.ledger.before(self.history.world().next_op());
            past.find_map(|other| words.lost_tie(write, other.op))
        };
        Some((write, words.lost_by_skip(write).or_else(by_time).or_else(by_tie)?))
    }

    /// Returns the single leader's name if `event` crashed it and no other node takes writes.
    fn crashed_leader(&self, event: u32) -> Option<&str> {
        let TraceKind::Commanded(command) = &find(self.history.trace(), event)?.kind else {
            return None;
        };
        let (Command::Crash(nodes) | Command::Kill(nodes)) = &**command else { return None };
        let world = self.history.world();
        if world.hosts().iter().any(|host| host.node.leads() && host.health != Health::Down) {
            return None;
        }
        let leader =
            nodes.iter().find(|node| world.node(**node).is_some_and(|node| node.leads()))?;
        Some(world.names().node(*leader))
    }
}
