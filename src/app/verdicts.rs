//! What the checkers found, in words.

use crate::app::open_run::OpenRun;
use crate::check::findings::{Finding, Findings};
use crate::check::why::Question;
use crate::depiction::{Depiction, LostWrite};
use crate::dynamo::ids::{KeyId, OpId};
use crate::dynamo::message::Outcome;
use crate::sim::history::History;
use crate::sim::ledger::{Ledger, OpRecord};
use crate::sim::world::World;
use crate::text::page::workbench as words;
use crate::text::why::Wording;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct VerdictLine {
    pub op: u32,
    /// A name for the kind of finding. Tests use it to identify the line.
    pub kind: &'static str,
    pub title: &'static str,
    pub text: String,
    pub question: Question,
    /// The requests that no order can explain, as intervals to draw. Empty for other findings.
    pub intervals: Vec<Interval>,
}

/// The lesson on how to prevent a lost update.
pub(crate) const CURE_LESSON: &str = "last-seat";

impl VerdictLine {
    pub(crate) const fn has_cure(&self) -> bool {
        matches!(self.question, Question::LostUpdate(_))
    }

    /// Returns the short form of this verdict. The list of steps shows it in the request's row.
    pub(crate) const fn remark(&self) -> &'static str {
        match self.question {
            Question::LostUpdate(_) => words::CAUSED_LOSS,
            _ => self.title,
        }
    }
}

/// A request drawn as a bar from its start to its reply. Positions are percentages that show order, not duration.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Interval {
    pub op: u32,
    pub label: String,
    pub start: usize,
    /// Where the request's bar ends, in percent. `None` for a write that was still unacknowledged when the last read ended.
    pub end: Option<usize>,
}

/// Returns the last few findings up to the cursor, newest first.
pub(super) fn newest(run: &OpenRun, depiction: &Depiction) -> Vec<VerdictLine> {
    let names = run.document.world().names();
    let Some(key) = names.find_key(&run.selection.key) else { return Vec::new() };
    let mut cache = run.caches.depiction.borrow_mut();
    let findings = &mut run.caches.findings.borrow_mut();
    lines(
        run.document.history(),
        cache.ledger(run.document.history()),
        findings,
        key.id,
        &depiction.versions.lost,
    )
}

/// Returns a key's last few findings. `lost` lists its lost writes.
pub(crate) fn lines(
    history: &History,
    ledger: &Ledger,
    findings: &mut Findings,
    key: KeyId,
    lost: &[LostWrite],
) -> Vec<VerdictLine> {
    // The ledger has only a few of the requests for a shop's cart, and the checkers need them all.
    if history.world().shop().is_some_and(|shop| shop.has_key(key)) {
        return Vec::new();
    }
    let lost: Vec<_> = lost.iter().map(|lost| OpId(lost.op)).collect();
    let wording = Wording::new(history.world(), ledger);
    let found = findings.newest(history, ledger, key, &lost);
    found.iter().map(|(op, finding)| line(*op, finding, wording, history.world())).collect()
}

pub(super) fn line(
    op: OpId,
    finding: &Finding,
    wording: Wording<'_>,
    world: &World,
) -> VerdictLine {
    let (title, text) = words::finding(op, finding, wording, world);
    let (question, intervals) = match finding {
        Finding::Merging(fault) if fault.is_loss() => (Question::LostWrite(op), Vec::new()),
        Finding::LostWrite => (Question::LostWrite(op), Vec::new()),
        Finding::LostUpdate { write, .. } => (Question::LostUpdate(*write), Vec::new()),
        Finding::ImpossibleOrder(ops) => (Question::Reply(op), intervals(ops, op, wording, world)),
        _ => (Question::Reply(op), Vec::new()),
    };
    VerdictLine { op: op.0, kind: finding.into(), title, text, question, intervals }
}

fn intervals(ops: &[OpId], violation: OpId, wording: Wording<'_>, world: &World) -> Vec<Interval> {
    let last = wording.ledger.get(violation).and_then(|read| read.completed_event);
    let end = |op: &OpRecord| {
        op.completed_event.filter(|end| Some(*end) <= last && op.outcome == Some(Outcome::Ok))
    };
    let ops = || ops.iter().filter_map(|op| wording.ledger.get(*op));
    let events: Vec<u32> = ops().map(|op| op.began().1).chain(ops().filter_map(end)).collect();
    let percent =
        |event| 100 * events.iter().filter(|other| **other < event).count() / events.len();
    let interval = |op: &OpRecord| Interval {
        op: op.op.0,
        label: words::interval(op.op, end(op).is_some(), wording, world),
        start: percent(op.began().1),
        end: end(op).map(percent),
    };
    ops().map(interval).collect()
}
