//! `quorumscope history`: judges a typed history, and prints each verdict's proof.

use super::CommandOutput;
use super::source::{LoadError, Source, Why};
use crate::check::consistency::notation::{self, TypedHistory};
use crate::check::consistency::{Choice, LADDER, Order, Rung, choices, judge};
use crate::text::history as words;
use serde_json::{Value, json};

/// The JSON names of the ladder's models.
const FIELDS: [&str; 4] = ["linearizable", "sequential", "causal", "pram"];

pub(super) fn history(file: &str, json: bool) -> CommandOutput {
    let read = Source::read(file).and_then(|Source { name, text, .. }| {
        notation::read(&text)
            .map_err(|error| LoadError { name, why: Why::Unread(words::error(&error)) })
    });
    match read.map(Report::of) {
        Ok(report) if json => CommandOutput::default().with_json(&report.json()),
        Ok(report) => {
            CommandOutput { output: report.lines().join("\n") + "\n", ..CommandOutput::default() }
        }
        Err(error) => error.into(),
    }
}

struct Report {
    history: TypedHistory,
    rungs: [Rung; 4],
    choices: Vec<Choice>,
}

impl Report {
    fn of(history: TypedHistory) -> Self {
        Self { rungs: judge(&history.requests), choices: choices(&history.requests), history }
    }

    /// Begins with what was understood, because pasting can move a bar's columns.
    fn lines(&self) -> Vec<String> {
        let mut lines = self.lanes(&Vec::from_iter(0..self.history.requests.len()));
        let mut add = |heading, details: Vec<String>| {
            lines.extend([String::new(), heading]);
            lines.extend(details.iter().map(|it| format!("  {it}")));
        };
        for (at, (rung, model)) in self.rungs.iter().zip(LADDER).enumerate() {
            let reason = words::reason(model, rung);
            let (reason, proof) = match rung {
                Rung::Holds(_) if self.rungs[..at].contains(rung) => (words::AS_ABOVE, Vec::new()),
                Rung::Holds(orders) => (&*reason, orders.iter().map(|it| self.order(it)).collect()),
                Rung::Clash(clash) => (&*reason, self.lanes(clash)),
                Rung::Undecided(_) => (&*reason, Vec::new()),
            };
            add(words::verdict(model, rung.holds(), reason), proof);
        }
        for choices in self.open_reads() {
            let allowed = |(at, model)| {
                words::allowed(
                    model,
                    &self.values(choices, at, Some(true)),
                    &self.values(choices, at, None),
                )
            };
            add(
                words::open_read(&self.named(choices[0].read)),
                LADDER.into_iter().enumerate().map(allowed).collect(),
            );
        }
        lines
    }

    fn json(&self) -> Value {
        let client = |client| words::client(&self.history, client);
        let requests = self.history.requests.iter().map(
            |it| json!({"client": client(it.client), "request": words::request(&self.history, it)}),
        );
        let mut report = json!({"requests": Value::from_iter(requests)});
        for (at, rung) in self.rungs.iter().enumerate() {
            let verdict = &mut report[FIELDS[at]];
            *verdict = json!({"holds": rung.holds(), "why": words::reason(LADDER[at], rung)});
            match rung {
                Rung::Holds(orders) => {
                    for order in orders {
                        match order.client {
                            Some(reader) => {
                                verdict["orders"][client(reader)] = json!(order.requests)
                            }
                            None => verdict["order"] = json!(order.requests),
                        }
                    }
                }
                Rung::Clash(clash) => verdict["clash"] = json!(clash),
                Rung::Undecided(_) => {}
            }
            verdict["open_reads"] = Value::from_iter(self.open_reads().map(|choices| {
                let [allowed, undecided] =
                    [Some(true), None].map(|it| self.values(choices, at, it));
                json!({"request": choices[0].read, "allowed": allowed, "undecided": undecided})
            }));
        }
        report
    }

    fn open_reads(&self) -> impl Iterator<Item = &[Choice]> {
        self.choices.chunk_by(|one, other| one.read == other.read)
    }

    fn values(&self, choices: &[Choice], rung: usize, holds: Option<bool>) -> Vec<&str> {
        choices
            .iter()
            .filter(|it| it.holds[rung] == holds)
            .map(|it| &*self.history.values[it.value])
            .collect()
    }

    fn named(&self, at: usize) -> String {
        let request = &self.history.requests[at];
        format!(
            "{} {}",
            words::client(&self.history, request.client),
            words::request(&self.history, request)
        )
    }

    fn order(&self, order: &Order) -> String {
        let requests = Vec::from_iter(order.requests.iter().map(|at| self.named(*at))).join(", ");
        match order.client {
            Some(client) => words::seen_by(&words::client(&self.history, client), &requests),
            None => requests,
        }
    }

    /// Writes some of the requests in the notation.
    fn lanes(&self, shown: &[usize]) -> Vec<String> {
        let history = &self.history;
        let lane = |client| {
            let own =
                shown.iter().map(|at| &history.requests[*at]).filter(|it| it.client == client);
            let own = Vec::from_iter(own.map(|it| words::request(history, it)));
            (!own.is_empty())
                .then(|| format!("{}: {}", words::client(history, client), own.join(" ")))
        };
        (0..history.clients.len()).filter_map(lane).collect()
    }
}
