//! Checks what headlines and explanations claim against the world and the raw trace, and that each system
//! gets its own words. Nothing here uses the ledger's notes on stores, or the code that finds causes.

mod facts;
mod headlines;

pub use facts::check_explanation;
pub use headlines::check_headlines;

use crate::dynamo::ids::{NodeId, OpId};
use crate::dynamo::note::Note;
use crate::dynamo::policy::{Policy, Topology};
use crate::dynamo::value::Value;
use crate::dynamo::version::Record;
use crate::sim::command::{ClientOp, Command};
use crate::sim::history::History;
use crate::sim::trace::TraceKind;
use std::collections::BTreeMap;

#[derive(Debug, Default)]
pub struct Claims {
    /// How often each kind of claim was checked.
    checked: BTreeMap<&'static str, u64>,
    false_ones: Vec<String>,
}

impl Claims {
    fn check(&mut self, kind: &'static str, is_true: bool, place: &str, text: &str) {
        self.false_ones.extend((!is_true).then(|| format!("{place}: {kind}: {text}")));
        *self.checked.entry(kind).or_default() += 1;
    }

    fn check_words(&mut self, history: &History, place: &str, text: &str) {
        // The user picked these rules and kinds of messages by name.
        let is_chosen = text.starts_with("Rules changed") || text.starts_with("Messages (");
        let foreign = foreign_word(history, text).filter(|_| !is_chosen);
        self.check(foreign.unwrap_or("own words"), foreign.is_none(), place, text);
    }

    /// Asserts that none of the checked claims was false.
    pub fn assert_all_are_true(&self) {
        assert!(self.false_ones.is_empty(), "{}", self.false_ones.join("\n"));
    }

    /// Asserts that every kind of headline was checked at least once. Headlines are recognized by their wording, so
    /// rewording one could otherwise turn its check off unnoticed.
    pub fn assert_every_kind_was_met(&self) {
        let unchecked = |kind: &&&str| !self.checked.contains_key(**kind);
        assert_eq!(headlines::KINDS.iter().find(unchecked), None, "{:?}", self.checked);
    }
}

fn notes(history: &History, until: u32) -> impl Iterator<Item = (NodeId, &Note)> {
    let past = history.whole_trace().iter().take_while(move |event| event.number < until);
    past.filter_map(|event| match &event.kind {
        TraceKind::Noted(node, note) => Some((*node, note)),
        _ => None,
    })
}

fn holds(copy: &Record, write: OpId) -> bool {
    copy.siblings.iter().any(|version| version.writers().contains(&write))
}

fn has_stored(history: &History, node: NodeId, write: OpId, until: u32) -> bool {
    notes(history, until).any(|(_, note)| {
        matches!(note, Note::Stored { replica, record, .. } if replica.holder == node && holds(record, write))
    })
}

fn has_answered(history: &History, node: NodeId, request: OpId, until: u32) -> bool {
    notes(history, until).any(|(_, note)| {
        matches!(note, Note::Answered { op, replica, .. } | Note::HeardDigest { op, replica, .. }
            if (*op, replica.holder) == (request, node))
    })
}

/// Finds a term in `text` that fits none of the run's policies so far. An example is "sibling" in a run without vector
/// clocks.
fn foreign_word(history: &History, text: &str) -> Option<&'static str> {
    let commands = || history.commands().iter().map(|logged| &*logged.command);
    let later =
        commands().filter_map(|it| if let Command::Set(to) = it { Some(&**to) } else { None });
    let policies: Vec<&Policy> = later.chain([&history.beginning().cluster().policy]).collect();
    let ever = |fits: fn(&Policy) -> bool| policies.iter().any(|policy| fits(policy));
    let has_siblings = ever(|it| it.has_clocks() && !it.has_leaders());
    let has_carts = commands().any(|command| match command {
        Command::Seed(seed) => matches!(seed.value, Value::Cart(_)),
        Command::Invoke(request) => {
            matches!(
                request.operation,
                ClientOp::Put { value: Value::Cart(_), condition: None, .. } | ClientOp::Merge(_)
            )
        }
        _ => false,
    });
    let counts_primaries = ever(|it| it.quorum.pw.or(it.quorum.pr).is_some())
        || commands()
            .any(|it| matches!(it, Command::Invoke(request) if request.needed.primaries.is_some()));
    let own = [
        ("hint", ever(|it| !it.has_leaders())),
        ("sibling", has_siblings),
        ("vector clock", has_siblings),
        ("context", has_siblings || ever(Policy::reads_before_deletes)),
        ("stand-in", ever(Policy::uses_stand_ins) || counts_primaries),
        ("stood in", ever(Policy::uses_stand_ins)),
        (" ring", ever(|it| it.topology != Topology::SingleLeader)),
        ("leader", ever(Policy::has_leaders)),
        (" log", ever(Policy::has_leaders)),
        ("timestamp", ever(|it| !it.has_clocks())),
        (
            "cart",
            has_carts || history.edge_world().names().keys().any(|(name, _)| name.contains("cart")),
        ),
    ];
    let text = text.to_lowercase();
    own.into_iter().find(|(word, is_own)| !is_own && text.contains(word)).map(|(word, _)| word)
}
