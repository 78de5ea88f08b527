//! The data that **Why?** captures from the run when the question is asked.

use super::onset::Onset;
use super::{Answer, Question};
use crate::check::merging::Updates;
use crate::dynamo::ids::{Key, KeyId, OpId};
use crate::dynamo::message::Outcome;
use crate::dynamo::value::Value;
use crate::dynamo::version::{Record, TAKEN_MAX, Version};
use crate::sim::command::Command;
use crate::sim::flight::Flight;
use crate::sim::history::{History, Logged};
use crate::sim::ledger::{Ledger, OpRecord, Resolution};
use crate::sim::story::{CartChange, EVENTS_MAX, PlayedStory, STEPS_MAX};
use crate::sim::trace::TraceKind;
use crate::sim::world::World;
use crate::sort::Gather;
use crate::time::SimTime;
use std::collections::BTreeMap;
use std::rc::Rc;

#[derive(Debug)]
pub(super) struct Evidence {
    /// The question to explain. A [`Question::Delay`] is stored as a question about that request's reply, with
    /// `is_about_delay` set.
    pub question: Question,
    pub is_about_delay: bool,
    pub key: Option<Key>,
    pub now: SimTime,
    pub world: Rc<World>,
    pub ledger: Rc<Ledger>,
    pub script: Vec<Scripted>,
    pub answer: Answer,
    /// The question's answer once all events due at `now` have run. The run can be paused between events of the same time,
    /// but a fork can't. So a fork's answer is compared with this one too.
    final_answer: Answer,
    /// The items that came back in the merge being explained, or that survived a remove.
    restored: Vec<Rc<str>>,
}

/// What the asker already knows about the run. An inquiry works out the rest itself, which takes a replay.
#[derive(Default)]
pub(crate) struct Precomputed<'a> {
    /// The run's story. Forks then follow what its steps wait for, and which items its puts add or remove.
    pub story: Option<&'a PlayedStory>,
    /// The requests of the whole branch.
    pub ledger: Option<Rc<Ledger>>,
}

/// One of the run's commands, with what a replay needs to know about it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Scripted {
    pub event: u32,
    pub at: SimTime,
    pub command: Rc<Command>,
    /// The ID of the request or the initial value that the command created.
    pub op: Option<OpId>,
    /// The message that the command delivered, dropped or held.
    pub flight: Option<Rc<Flight>>,
    pub onset: Onset,
    /// The request whose reply came right before the command.
    pub after: Option<OpId>,
    /// The earlier request whose reply supplies this command's context, if the command names one.
    pub context_source: Option<OpId>,
    /// The items that a put added to its client's cart and removed from it. `None` if it puts a whole value.
    pub cart_change: Option<CartChange>,
}

impl Evidence {
    pub fn new(
        history: &History,
        now: SimTime,
        question: Question,
        known: Precomputed<'_>,
    ) -> Option<Self> {
        let world = Rc::clone(history.world());
        let ledger = known.ledger.filter(|_| history.is_at_edge());
        let ledger = ledger.unwrap_or_else(|| Rc::new(Ledger::of(history.trace())));
        let (question, is_about_delay) = match question {
            Question::Delay(op) => (Question::Reply(op), true),
            other => (other, false),
        };
        let restored = match question {
            Question::Reply(op) | Question::Merge(op) if !is_about_delay => {
                let merge = ledger
                    .get(op)
                    .filter(|it| it.is_acknowledged() || question == Question::Merge(op));
                merge.map(|merge| returned_items(&ledger, merge)).unwrap_or_default()
            }
            _ => Vec::new(),
        };
        let question =
            question.op().filter(|_| !restored.is_empty()).map_or(question, Question::Merge);
        let restored = surviving_item(&ledger, question).map_or(restored, |item| vec![item]);
        let answer = question.answer(&ledger, &world, now);
        if matches!(answer, Answer::Absent | Answer::Holds(false)) {
            return None;
        }
        let mut final_answer = answer.clone();
        let is_due = |world: &World| world.next_event_at().is_some_and(|next| next <= now);
        if is_due(&world) {
            let (mut world, mut ledger, mut rest) =
                ((*world).clone(), (*ledger).clone(), history.new_trace());
            while is_due(&world) {
                world.step(&mut rest);
            }
            ledger.catch_up(rest.events());
            final_answer = question.answer(&ledger, &world, now);
        }
        let story = known.story.filter(|_| world.shop().is_none());
        let (key, script) = (question.key(&ledger, &world), script(history, &ledger, story));
        Some(Self {
            question,
            is_about_delay,
            key,
            now,
            world,
            ledger,
            script,
            answer,
            final_answer,
            restored,
        })
    }

    /// Returns true if a replay's `answer` differs from the original run's in a way that matters to the question.
    pub fn differs(&self, answer: &Answer) -> bool {
        match answer {
            Answer::Values(values) if !self.restored.is_empty() => {
                !values.iter().flat_map(Value::items).any(|item| self.restored.contains(item))
            }
            // Failing earlier doesn't say why a condition was false.
            Answer::Outcome(outcome) if self.answer == Answer::Outcome(Some(Outcome::Refused)) => {
                *outcome == Some(Outcome::Ok)
            }
            _ => !self.is_alike(answer, &self.answer) && !self.is_alike(answer, &self.final_answer),
        }
    }

    /// Returns true if two answers count as the same. For "Why 2 siblings?", only the number of siblings matters, not
    /// their values.
    fn is_alike(&self, one: &Answer, other: &Answer) -> bool {
        let counts = matches!(self.question, Question::Reply(_) | Question::Copy { .. });
        match (one, other) {
            (Answer::Values(one), Answer::Values(other)) if counts && one.len() > 1 => {
                one.len() == other.len()
            }
            _ => one == other,
        }
    }

    /// Returns the trace event of the reply being explained. For other questions, returns the trace's length.
    pub fn last_event(&self) -> u32 {
        let request = self.question.op().filter(|op| self.question == Question::Reply(*op));
        request
            .and_then(|op| self.ledger.get(op)?.completed_event)
            .unwrap_or(self.world.trace_length())
    }

    /// Returns true if the request had ended before this trace event.
    pub fn had_ended(&self, op: OpId, event: u32) -> bool {
        self.ledger.get(op).and_then(|it| it.completed_event).is_some_and(|end| end < event)
    }

    pub fn command_of(&self, op: OpId) -> Option<&Scripted> {
        self.script.iter().rfind(|scripted| scripted.op == Some(op))
    }

    /// Returns the commands up to an event, the newest first.
    pub fn commands_until(&self, event: u32) -> impl Iterator<Item = &Scripted> {
        self.script[..self.script.partition_point(|scripted| scripted.event <= event)].iter().rev()
    }
}

/// Returns the item that a read found in a set although a client had removed it.
fn surviving_item(ledger: &Ledger, question: Question) -> Option<Rc<str>> {
    let Question::Reply(op) = question else { return None };
    let read = ledger.get(op).filter(|read| read.update().is_none())?;
    let survivors = Updates::of_read(ledger, read).survivors(read.record.as_ref()?.crdt.as_ref()?);
    survivors.first()?.0.update()?.item().cloned()
}

fn script(history: &History, ledger: &Ledger, story: Option<&PlayedStory>) -> Vec<Scripted> {
    let steps: BTreeMap<_, _> = (story.into_iter().flat_map(PlayedStory::iter))
        .filter_map(|(step, played)| Some((played.command?, step)))
        .gather();
    let replies: BTreeMap<_, _> = ledger
        .iter()
        .filter_map(|it| Some(((it.completed_at?, it.completed_event?), it.op)))
        .gather();
    let is_story = history.done().len() <= STEPS_MAX && history.world().shop().is_none();
    let mut ops = (0..).map(OpId);
    let mut script = Vec::<Scripted>::new();
    let is_short = is_story && history.cursor().0 <= EVENTS_MAX;
    let events = history.trace().iter().filter(|it| matches!(it.kind, TraceKind::Commanded(_)));
    for (event, logged) in events.zip(history.commands()) {
        let Logged { command, after, .. } = logged;
        let (op, flight) = match **command {
            Command::Invoke(_) | Command::Seed(_) | Command::Fill(_) => (ops.next(), None),
            Command::Deliver(id) | Command::Drop(id) | Command::Handle(id, _) => {
                // Old background messages are pruned from the trace, so ask the world.
                (None, history.world_at(*after).in_hand(id).cloned())
            }
            _ => (None, None),
        };
        let put = command.request().filter(|it| is_story && !it.operation.is_read());
        let step = steps.get(&script.len());
        let cart_change = match step {
            Some(step) => step.cart_change().cloned(),
            None => put.and_then(|it| CartChange::guess(it, ledger, &history.world_at(*after))),
        };
        let (command, at, event) = (Rc::clone(command), event.at, event.number);
        let after = replies.range((at, 0)..(at, event)).next_back().map(|(_, op)| *op);
        let context_source = match (op, &*command) {
            (Some(op), Command::Invoke(write)) => history.named_contexts().source(op, write),
            _ => None,
        };
        let previous = script.last().map(|it| (&history.commands()[script.len() - 1], &it.onset));
        let onset = match step.zip(story) {
            Some((step, story)) => Onset::of_step(step, story),
            None if is_short => Onset::of(history, logged, after.is_some(), previous),
            None => Onset::OnTime,
        };
        script.push(Scripted {
            event,
            at,
            command,
            op,
            flight,
            onset,
            after,
            context_source,
            cart_change,
        });
    }
    script
}

pub(crate) fn key_of(world: &World, id: KeyId) -> Option<Key> {
    world.names().find_key(world.names().key(id))
}

/// Returns true if a copy holds a write, or a later write that was entitled to replace it.
pub(super) fn includes(ledger: &Ledger, copy: &Record, write: &OpRecord) -> bool {
    if write.update().is_some() {
        return write.is_in(copy);
    }
    // A leader's copy lists the writes in its history, until the list is full.
    if let Some(taken) = copy.taken.as_ref().filter(|it| it.len() < TAKEN_MAX)
        && write.resolution == Some(Resolution::Leader)
        && write.dot.is_none()
        && !write.is_delete()
        && write.ttl.is_none()
    {
        return taken.iter().any(|it| it.split_attempt().0 == write.op);
    }
    let replaces = |other: &OpRecord| {
        let is_later = write.completed_event.is_some_and(|end| end < other.invoked_event);
        other.covers(write) || (write.dot.is_none() && is_later)
    };
    let mut writers = copy.siblings.iter().flat_map(|version| version.standing());
    writers.any(|op| op == write.op || ledger.get(op).is_some_and(replaces))
}

/// Returns the copy that `write` was based on. That's the copy in its client's last reply for the key, before the write.
pub(super) fn basis<'a>(ledger: &'a Ledger, write: &OpRecord) -> Option<&'a Rc<Record>> {
    last_reply(ledger, write)?.record.as_ref()
}

fn last_reply<'a>(ledger: &'a Ledger, write: &OpRecord) -> Option<&'a OpRecord> {
    let is_basis = |op: &&OpRecord| {
        (op.client, op.key, op.outcome) == (write.client, write.key, Some(Outcome::Ok))
            && op.completed_event < Some(write.invoked_event)
    };
    ledger.iter().rfind(is_basis)
}

/// Returns the versions in `reply` that the client knew about when it later sent `write`. A put's reply also lists other
/// clients' siblings, but those count only if the client merges them.
fn known_in<'a>(
    ledger: &'a Ledger,
    reply: &'a OpRecord,
    write: &'a OpRecord,
) -> impl Iterator<Item = &'a Rc<Version>> {
    let is_known = move |version: &&Rc<Version>| {
        !reply.is_write()
            || version.dot.is_none_or(|dot| write.context.contains(dot))
            || ledger.get(version.origin).is_some_and(|it| it.client == write.client)
    };
    reply.record.iter().flat_map(|copy| &copy.siblings).filter(is_known)
}

/// Returns the client's last successful read of the same key, among those that finished before it sent `request`.
pub(super) fn last_read<'a>(ledger: &'a Ledger, request: &OpRecord) -> Option<&'a OpRecord> {
    ledger.before(request.op).rfind(|op| {
        (op.client, op.key) == (request.client, request.key)
            && op.value.is_none()
            && op.is_acknowledged()
            && op.completed_event < Some(request.invoked_event)
    })
}

/// Returns true if the client had seen the write `other` in a reply before it sent `write`.
pub(crate) fn has_received(ledger: &Ledger, write: &OpRecord, other: OpId) -> bool {
    let own = ledger.before(write.op).filter(|op| (op.client, op.key) == (write.client, write.key));
    let replies =
        own.filter(|op| op.is_acknowledged() && op.completed_event < Some(write.invoked_event));
    let mut versions = replies.flat_map(|op| known_in(ledger, op, write));
    versions.any(|version| version.origin == other)
}

/// Returns the items that a write removed: its client had seen them in the cart, but the write leaves them out.
pub fn removed_items(ledger: &Ledger, write: &OpRecord) -> Vec<Rc<str>> {
    let kept = write.value.as_ref().map_or(&[][..], Value::items);
    let known =
        last_reply(ledger, write).into_iter().flat_map(|reply| known_in(ledger, reply, write));
    let seen = known.flat_map(|version| version.value.items());
    Value::cart(seen.filter(|item| !kept.contains(item)).map(AsRef::as_ref)).items().to_vec()
}

/// Returns the items that a merge brought back after one sibling had removed them (section 4.4 of
/// the Dynamo paper).
pub fn returned_items(ledger: &Ledger, merge: &OpRecord) -> Vec<Rc<str>> {
    let Some(seen) = basis(ledger, merge).filter(|copy| copy.siblings.len() > 1) else {
        return Vec::new();
    };
    let writes = seen.siblings.iter().filter_map(|version| ledger.get(version.origin));
    let removed: Vec<_> = writes.flat_map(|write| removed_items(ledger, write)).collect();
    let survived = |item: &&Rc<str>| seen.values().any(|value| value.items().contains(item));
    let merged = merge.value.iter().flat_map(Value::items).filter(survived);
    merged.filter(|item| removed.contains(item)).cloned().collect()
}
