//! `quorumscope history`: judges a typed history, and prints each verdict's proof.

use super::CommandOutput;
use super::source::{LoadError, Source, Why};
use crate::check::consistency::{Judged, LADDER, Order, Rung, STEPS_MAX, notation};
use crate::text::history as words;
use serde_json::{Value, json};

/// The JSON names of the consistency models, in the order of `LADDER`.
const FIELDS: [&str; 4] = ["linearizable", "sequential", "causal", "pram"];

pub(super) fn history(file: &str, json: bool) -> CommandOutput {
    let read = Source::read_text(file).and_then(|source| {
        if source.is_notes() {
            return Err(source.not_one_run());
        }
        let Source { name, text, .. } = source;
        notation::read(&text)
            .map_err(|error| LoadError { name, why: Why::Unread(error.to_string()) })
    });
    match read.map(|history| Judged::of(history, STEPS_MAX)) {
        Ok(report) if json => CommandOutput::default().with_json(&report.json()),
        Ok(report) => {
            CommandOutput { output: report.lines().join("\n") + "\n", ..CommandOutput::default() }
        }
        Err(error) => error.into(),
    }
}

impl Judged {
    /// Returns the report's lines. They begin with the history as it was understood, in a form that can be read in
    /// again.
    fn lines(&self) -> Vec<String> {
        let mut lines =
            vec![format!("# {}", words::summary(&self.history)), words::written(&self.history)];
        lines.extend(words::notes(&self.history).iter().map(|note| format!("# {note}")));
        let mut add = |heading, details: Vec<String>| {
            lines.extend([String::new(), heading]);
            lines.extend(details.iter().map(|it| format!("  {it}")));
        };
        for (at, (rung, model)) in self.rungs.iter().zip(LADDER).enumerate() {
            let reason = words::reason(model, rung);
            let (reason, proof) = match rung {
                Rung::Holds(_) if self.rungs[..at].contains(rung) => (words::AS_ABOVE, Vec::new()),
                Rung::Holds(orders) => (&*reason, orders.iter().map(|it| self.order(it)).collect()),
                Rung::Clash(clash) => {
                    (&*reason, words::lanes(&self.history, &|at| clash.contains(&at)))
                }
                Rung::Undecided(_) => (&*reason, Vec::new()),
            };
            add(words::verdict(model, rung.holds(), reason), proof);
        }
        for choices in self.open_reads() {
            let allowed = LADDER.map(|model| words::allowed(self, choices, model));
            add(words::open_read(&self.history, choices[0].read), allowed.into());
        }
        lines
    }

    fn json(&self) -> Value {
        let client = |client| words::client(&self.history, client);
        let requests = self.history.requests.iter().map(
            |it| json!({"client": client(it.client), "request": words::request(&self.history, it)}),
        );
        let mut report = json!({"requests": Value::from_iter(requests)});
        for (key, start) in self.history.keys.iter().zip(&self.history.starts) {
            report["initial"][key] = json!(start.value);
        }
        report["notes"] = json!(words::notes(&self.history));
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
                    [Some(true), None].map(|it| self.values(choices, LADDER[at], it));
                json!({"request": choices[0].read, "allowed": allowed, "undecided": undecided})
            }));
        }
        report
    }

    fn order(&self, order: &Order) -> String {
        let requests =
            Vec::from_iter(order.requests.iter().map(|at| words::named(&self.history, *at)))
                .join(", ");
        match order.client {
            Some(client) => words::seen_by(&words::client(&self.history, client), &requests),
            None => requests,
        }
    }
}
