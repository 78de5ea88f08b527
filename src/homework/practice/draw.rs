//! What the generators share: random draws, and the lesson file around a question.

use crate::checked::narrow;
use crate::depiction::Withheld;
use crate::sim::random::{Stream, StreamPurpose};
use serde_json::{Value, json};

pub(super) const NODES: [&str; 10] = ["A", "B", "C", "D", "E", "F", "G", "H", "I", "J"];
pub(super) const KEY: &str = "cart";
pub(super) const CLIENTS: [&str; 2] = ["Alice", "Bob"];

/// The random choices behind one question.
pub(super) struct Draw(Stream);

impl Draw {
    pub fn new(seed: u32) -> Self {
        Self(Stream::new(seed.into(), StreamPurpose::Practice))
    }

    /// Returns a number from `least` to `most`, both included.
    pub fn between(&mut self, least: usize, most: usize) -> usize {
        least + narrow::<usize>(self.0.below((most - least + 1) as u64))
    }

    pub fn one_of<T: Copy>(&mut self, choices: &[T]) -> T {
        choices[self.between(0, choices.len() - 1)]
    }

    pub fn shuffle<T>(&mut self, items: &mut [T]) {
        for last in (1..items.len()).rev() {
            items.swap(last, self.between(0, last));
        }
    }
}

/// The parts of a lesson file that differ between questions.
pub(super) struct Draft {
    pub withheld: Withheld,
    pub cluster: Value,
    pub clients: &'static [&'static str],
    pub script: Vec<Value>,
    pub step: Value,
}

impl Draft {
    pub fn file(&self, title: &str, seed: u32) -> String {
        let file = json!({
            "version": 1,
            "title": title,
            "seed": seed,
            "cluster": self.cluster,
            "network": {"latency": {"fixed": "10ms"}, "client_latency": {"fixed": "5ms"}},
            "clients": self.clients,
            "script": self.script,
            "lesson": {"question": title, "minutes": 1, "steps": [self.step]},
        });
        file.to_string()
    }
}

/// Returns a wrong answer and its reason, for a question's `others`. The lesson drops it if it's the right answer, or
/// repeats an earlier entry.
pub(super) fn mistake(answer: impl Into<Value>, because: &str) -> Value {
    json!({"answer": answer.into(), "because": because})
}

pub(super) fn until_idle() -> Value {
    json!({"run_until": "idle"})
}
