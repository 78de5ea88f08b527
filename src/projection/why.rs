//! Builds the card for a **Why?** explanation, and compares a fork with its run.

use crate::check::why::{Cargo, Fact, Inquiry, Question, Step, Trial};
use crate::depiction::{
    Alternative, Cause, Difference, End, FlightRole, LessonPanel, OutcomeRow, Prompt, Spotlight,
    StoryMessage, WhyPanel,
};
use crate::dynamo::ids::{Endpoint, Key, NodeId, OpId};
use crate::dynamo::message::{Envelope, MessageKind};
use crate::dynamo::note::Note;
use crate::dynamo::value::Value;
use crate::sim::command::Command;
use crate::sim::history::History;
use crate::sim::ledger::Ledger;
use crate::sim::trace::{TraceEvent, TraceKind};
use crate::sim::traffic::FIRST_SHOPPER;
use crate::sim::world::World;
use crate::text::terms::Terms;
use crate::text::why::{self as words, Wording};
use crate::time::SimTime;

const RELATED_MAX: usize = 2;
const OUTCOME_ROWS_MAX: usize = 3;

pub fn panel(inquiry: &Inquiry, history: &History) -> WhyPanel {
    let (question, world) = (inquiry.question(), inquiry.world());
    let words = Wording::new(world, inquiry.ledger());
    let steps = inquiry.steps().unwrap_or_default();
    let cause = |(number, step): (u8, &Step)| Cause {
        number,
        event: step.event,
        at: step.at,
        places: step.places.iter().copied().map(end).collect(),
        text: words.step(step).into(),
        is_background: step.is_background(),
        is_lasting: step.is_lasting(),
    };
    let causes: Vec<Cause> = (1..).zip(steps).map(cause).collect();
    let story: Vec<StoryMessage> =
        steps.iter().flat_map(|it| undelivered(it, question, history.trace())).collect();
    let subject = match question {
        Question::Copy { node, .. }
        | Question::Missing { node, .. }
        | Question::CatchUp { node, .. }
        | Question::Replica { node, .. } => Some(End::Node(node.0)),
        _ => question
            .op()
            .and_then(|op| words.ledger.get(op))
            .map(|op| end(Endpoint::Client(op.client))),
    };
    let ends = story.iter().flat_map(|message| [message.from, message.to]).chain(subject);
    let mut light = spotlight(causes.iter().flat_map(|cause| cause.places.clone()).chain(ends));
    light.panels.extend(
        matches!(question, Question::Replicas(_) | Question::Replica { .. })
            .then_some(LessonPanel::Key),
    );
    let alternatives =
        words.what_ifs(inquiry, history.whole_trace()).into_iter().map(|(label, trial)| {
            Alternative {
                change: label.into(),
                result: Some(words.result(inquiry, trial).into()),
                differs: trial.differs,
                can_open: trial.answer.is_some(),
            }
        });
    let delay = inquiry.second_question().map(|question| Prompt {
        question,
        text: words.question(question, inquiry.answer()).into(),
    });
    let behind = inquiry.key().map(|key| related(inquiry, key));
    WhyPanel {
        asked: Prompt { question, text: words.asked(inquiry).into() },
        setting: inquiry.setting().map(|setting| words.setting(&setting).into()),
        lead: words.lead(inquiry).map(Into::into),
        is_trying: !inquiry.is_done(),
        light: Spotlight {
            events: steps.iter().map(|step| step.event).collect(),
            causes,
            story,
            ..light
        },
        alternatives: alternatives.collect(),
        related: delay.into_iter().chain(behind.unwrap_or_default()).collect(),
    }
}

/// Returns follow-up questions about the replicas that lack a write. Skips replicas that the explanation already covers.
fn related(inquiry: &Inquiry, key: Key) -> Vec<Prompt> {
    let (world, steps) = (inquiry.world(), inquiry.steps().unwrap_or_default());
    let mut replicas = world.cluster().view.ring.primaries(key, world.cluster().policy.quorum.n);
    replicas.retain(|node| !steps.iter().any(|step| step.places.contains(&(*node).into())));
    let all = replicas
        .into_iter()
        .flat_map(|node| prompts(node, key, inquiry.ledger(), world, world.now()));
    all.filter(|prompt| matches!(prompt.question, Question::Missing { .. }))
        .take(RELATED_MAX)
        .collect()
}

/// Lists the **Why?** questions that the page offers about a node.
pub fn prompts(
    node: NodeId,
    key: Key,
    ledger: &Ledger,
    world: &World,
    now: SimTime,
) -> Vec<Prompt> {
    let words = Wording::new(world, ledger);
    let prompt = |question: Question| {
        let text = words.question(question, &question.answer(ledger, world, now)).into();
        Prompt { question, text }
    };
    Question::about(node, key, ledger, world, now).into_iter().map(prompt).collect()
}

/// Returns the messages that were sent but didn't arrive, for one step of an explanation. They're drawn as arrows. If
/// nobody sent a node the write that it missed, there's no arrow.
fn undelivered(step: &Step, question: Question, trace: &[TraceEvent]) -> Vec<StoryMessage> {
    let Fact::Unreached { cargo, .. } = step.fact else { return Vec::new() };
    let subject = step.write.or(question.op());
    let was_tried = |ends: (Endpoint, Endpoint)| {
        trace.iter().rev().any(|event| match &event.kind {
            TraceKind::Sent(flight) => {
                let Envelope { from, to, message, .. } = &flight.envelope;
                (*from, *to) == ends
                    && !message.kind().is_background()
                    && message.op().zip(subject).is_none_or(|(op, subject)| op == subject)
            }
            TraceKind::NoConnection(link) => (link.from, link.to.into()) == ends,
            _ => false,
        })
    };
    let message = |&(peer, place): &(Endpoint, Endpoint)| {
        let (ends, role) = match cargo {
            Cargo::Answer if was_tried((place, peer)) => ((place, peer), FlightRole::Reply),
            Cargo::Hint => ((peer, place), FlightRole::Hint),
            _ => ((peer, place), FlightRole::Request),
        };
        (peer != place && was_tried(ends)).then(|| StoryMessage {
            from: end(ends.0),
            to: end(ends.1),
            role,
        })
    };
    step.links.iter().filter_map(message).collect()
}

pub(crate) fn end(endpoint: Endpoint) -> End {
    match endpoint {
        Endpoint::Node(node) => End::Node(node.0),
        // All shoppers share one card.
        Endpoint::Client(client) => End::Client(client.min(FIRST_SHOPPER).0),
    }
}

fn spotlight(ends: impl IntoIterator<Item = End>) -> Spotlight {
    let mut light = Spotlight::default();
    for end in ends {
        match end {
            End::Node(id) => light.nodes.push(id),
            End::Client(id) => light.clients.push(id),
        }
    }
    light
}

/// Compares a run with its fork. Returns a row for each of the last requests before the question, then a row for the
/// question's answer. `played` has both runs at the same moment, so a request can't look unfinished in one just because
/// less time has passed there.
pub fn outcomes(
    inquiry: &Inquiry,
    trial: &Trial,
    played: [(&World, &Ledger); 2],
) -> Vec<OutcomeRow> {
    let question = inquiry.question();
    let words = Wording::new(inquiry.world(), inquiry.ledger());
    let [(run, run_ledger), (fork, fork_ledger)] = played;
    let row = |op: OpId| {
        let answers = [(op, run_ledger, run), (*trial.ops.get(&op)?, fork_ledger, fork)];
        let values = answers.map(|(op, ledger, _)| ledger.get(op).and_then(|it| it.value.as_ref()));
        let is_same = values[0] == values[1];
        let answers = answers.map(|(op, ledger, world)| {
            let outcome = Wording { ledger, ..words }.outcome(op, world);
            let value = ledger.get(op).and_then(|it| it.value.as_ref()).filter(|_| !is_same);
            value
                .map_or_else(|| outcome.clone(), |value| words::outcome_with(&outcome, value))
                .into()
        });
        let subject = if is_same { words.detailed(op) } else { words.request(op) };
        Some(OutcomeRow { subject: subject.into(), answers })
    };
    let last = if let Question::Reply(op) = question { Some(op) } else { None };
    let result = trial.answer.as_ref().filter(|_| last.is_none()).map(|answer| OutcomeRow {
        subject: match question {
            Question::LostWrite(op) => words.written(op).into(),
            _ => words::RESULT.into(),
        },
        answers: [inquiry.answer(), answer].map(|answer| words.answer(question, answer).into()),
    });
    let requests = words.ledger.iter().rev().filter(|op| {
        inquiry.key().is_some_and(|key| key.id == op.key) && last.is_none_or(|last| op.op <= last)
    });
    let rows = result.into_iter().chain(requests.filter_map(|request| row(request.op)));
    let mut rows: Vec<_> = rows.take(OUTCOME_ROWS_MAX).collect();
    rows.reverse();
    rows
}

/// An event, reduced to what the cluster's picture shows of it. Message and event numbers are left out, because they'd
/// differ between runs for no real reason.
#[derive(Clone, Copy, PartialEq)]
enum Visible<'a> {
    Sends(Endpoint, Endpoint, MessageKind),
    Receives(Endpoint, Endpoint, MessageKind),
    Stores(NodeId, usize, Option<&'a Value>),
    Wiped(NodeId),
    Purges(NodeId),
}

fn visible(event: &TraceEvent) -> Option<(SimTime, Visible<'_>)> {
    let route = event.flight().map(|flight| &flight.envelope);
    let route = route.filter(|it| it.from != it.to && !it.message.kind().is_background());
    let what = match &event.kind {
        TraceKind::Sent(_) => route.map(|it| Visible::Sends(it.from, it.to, it.message.kind()))?,
        TraceKind::Delivered(_) => {
            route.map(|it| Visible::Receives(it.from, it.to, it.message.kind()))?
        }
        TraceKind::Noted(node, Note::Stored { record, .. }) => {
            Visible::Stores(*node, record.siblings.len(), record.values().last())
        }
        TraceKind::Noted(node, Note::Purged { .. } | Note::Reaped { .. }) => Visible::Purges(*node),
        TraceKind::Commanded(command) => match &**command {
            Command::Wipe(nodes, _) => Visible::Wiped(*nodes.first()?),
            Command::Restore(disks) => Visible::Wiped(*disks.nodes().first()?),
            _ => return None,
        },
        _ => return None,
    };
    Some((event.at, what))
}

/// Finds the first event that only one run has. Order within one instant doesn't count.
pub fn first_difference(run: &History, fork: &History) -> Option<Difference> {
    let mut traces = [run, fork].map(|it| it.whole_trace().iter().filter_map(visible).peekable());
    let (at, what, is_in_fork) = loop {
        let at = traces.iter_mut().filter_map(|trace| Some(trace.peek()?.0)).min()?;
        let [original, changed] = traces.each_mut().map(|trace| {
            Vec::from_iter(std::iter::from_fn(|| Some(trace.next_if(|event| event.0 == at)?.1)))
        });
        if let Some(what) = changed.iter().find(|what| !original.contains(what)) {
            break (at, *what, true);
        }
        if let Some(what) = original.iter().find(|what| !changed.contains(what)) {
            break (at, *what, false);
        }
    };
    let name = |end| &**fork.edge_world().names().endpoint(end);
    let owner = if is_in_fork { fork } else { run };
    let terms = Terms::of_policy(&owner.edge_world().cluster().policy);
    let (place, text) = match what {
        Visible::Sends(from, to, kind) => {
            (from, words::sends_named(name(from), terms.message(kind), name(to)))
        }
        Visible::Receives(from, to, kind) => {
            (to, words::receives_named(name(to), terms.message(kind), name(from)))
        }
        Visible::Stores(node, siblings, value) => {
            (node.into(), words::stores(name(node.into()), siblings, value))
        }
        Visible::Wiped(node) => (node.into(), words::loses_data(name(node.into()))),
        Visible::Purges(node) => (node.into(), words::purges(name(node.into()))),
    };
    Some(Difference {
        at,
        text: words::only_in(is_in_fork, &text).into(),
        light: spotlight([end(place)]),
    })
}
