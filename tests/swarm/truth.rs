//! Checks what headlines and explanations claim against the world and the raw trace, and that each system
//! gets its own words. Nothing here uses the ledger's notes on stores, or the code that finds causes.

mod facts;
mod headlines;

pub use facts::check_explanation;
pub use headlines::check_headlines;

use quorumscope::dynamo::ids::{NodeId, OpId};
use quorumscope::dynamo::note::Note;
use quorumscope::dynamo::policy::{Policy, Topology};
use quorumscope::dynamo::value::Value;
use quorumscope::dynamo::version::Record;
use quorumscope::sim::command::{ClientOp, Command};
use quorumscope::sim::history::History;
use quorumscope::sim::trace::TraceKind;
use std::collections::BTreeMap;

/// How often each kind of claim was checked.
#[derive(Debug, Default)]
pub struct Claims(BTreeMap<&'static str, u64>);

impl Claims {
    fn check(&mut self, kind: &'static str, is_true: bool, place: &str, text: &str) {
        assert!(is_true, "{place}: false claim ({kind}) in: {text}");
        *self.0.entry(kind).or_default() += 1;
    }

    /// Headlines are read by their wording, so a rewording must not turn a check off unnoticed.
    pub fn assert_all_kinds_were_checked(&self) {
        let unchecked = |kind: &&&str| !self.0.contains_key(**kind);
        assert_eq!(headlines::KINDS.iter().find(unchecked), None, "{self:?}");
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

/// Returns a word in `text` that belongs to none of the policies that the run has had.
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
                ClientOp::Put { value: Value::Cart(_), .. } | ClientOp::Merge(_)
            )
        }
        _ => false,
    });
    let own = [
        ("hint", ever(|it| !it.has_leaders())),
        ("sibling", has_siblings),
        ("vector clock", has_siblings),
        ("context", has_siblings || ever(Policy::reads_before_deletes)),
        (
            "stand-in",
            ever(Policy::uses_stand_ins) || ever(|it| it.quorum.pw.or(it.quorum.pr).is_some()),
        ),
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
