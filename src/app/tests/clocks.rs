//! A read's result follows from the clocks that are drawn, by the textbook's rule, or the page says what else decided.

use super::live::workbench;
use crate::app::{Model, TimeMsg, ViewMsg, update};
use crate::check::why::{Fact, Inquiry, Question};
use crate::depiction::StageView;
use crate::dynamo::ids::OpId;
use crate::dynamo::note::Note;
use crate::dynamo::version::Version;
use crate::effort;
use crate::sim::ledger::Ledger;
use crate::sim::random::{Stream, StreamPurpose};
use crate::sim::trace::TraceKind;
use std::collections::BTreeSet;
use std::rc::Rc;

const NODES: [&str; 4] = ["A", "B", "C", "D"];

/// Returns a story whose puts miss some replicas, and whose last get asks them all.
fn story(seed: u64) -> String {
    let mut random = Stream::new(seed, StreamPurpose::Practice);
    let mut pick = |count: usize| random.below(count as u64) as usize;
    let limit = 1 + pick(3);
    let mut lines =
        vec![format!("4 nodes, N = 4, clock limit {limit}, W = 1, R = 4, strict, read repair off")];
    lines.push("anti-entropy off".to_owned());
    let absent = pick(4);
    for value in 0..3 + pick(3) {
        let via = if value == 0 { pick(4) } else { (absent + 1 + pick(3)) % 4 };
        lines.push(format!("{} puts v{value} via {}", ["Ann", "Ann", "Bo"][pick(3)], NODES[via]));
        if value > 0 {
            lines.push(format!("Drop the write to {}", NODES[absent]));
        }
    }
    lines.push(format!("Wait 1 min\nCy gets via {}", NODES[pick(4)]));
    lines.join("\n")
}

/// Lists the versions that the replicas sent for `read`, without those that another's counters outrank.
fn by_the_textbook(model: &Model, read: OpId) -> Vec<Rc<Version>> {
    let mut sent = Vec::new();
    for event in model.history().trace() {
        if let TraceKind::Noted(_, Note::Answered { op, record: Some(copy), .. }) = &event.kind
            && *op == read
        {
            sent.extend(copy.siblings.iter().cloned());
        }
    }
    let is_outranked = |it: &Version| sent.iter().any(|other| other.clock().dominates(&it.clock()));
    sent.iter().filter(|it| !is_outranked(it)).cloned().collect()
}

#[test]
fn a_version_that_its_clock_would_keep_is_read_or_accounted_for() {
    let mut surprises = 0;
    for seed in 0..effort::small_or(25, 150) {
        let story = story(seed);
        let mut model = workbench(&format!("story={story}"));
        update(&mut model, TimeMsg::JumpToEnd);
        let ledger = Ledger::of(model.history().trace());
        let read = ledger.iter().next_back().unwrap();
        let result = &read.record.as_ref().expect(&story).siblings;
        let mut missing = by_the_textbook(&model, read.op);
        missing.retain(|it| result.iter().all(|kept| !kept.same_as(it)));
        let inquiry = Inquiry::explain(model.history(), model.time(), Question::Reply(read.op));
        let steps = inquiry.as_ref().and_then(Inquiry::steps).unwrap();
        let named = steps.iter().find_map(|step| match step.fact {
            Fact::Remembered(write) => Some(write),
            _ => None,
        });
        if missing.is_empty() {
            continue;
        }
        surprises += 1;
        assert!(named.is_some(), "Why? is silent:\n{story}");
        update(&mut model, ViewMsg::ShowView(StageView::Ring));
        let headline = model.depiction().headline.clone().unwrap().text;
        let values =
            BTreeSet::from_iter(missing.iter().map(|it| crate::text::log::value(&it.value)));
        assert!(values.iter().any(|it| headline.contains(it)), "{headline}\n{story}");
    }
    assert!(surprises > 2, "only {surprises} reads");
}
