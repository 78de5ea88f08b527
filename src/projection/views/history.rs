//! The History view: a lane for each client, a bar for each request, and a ladder of guarantees. It has no
//! discs and no messages.

mod axis;
mod bars;
mod ladder;
mod paint;
mod place;
mod proof;
mod replicas;

use super::{Arranged, Memo, ViewMoment};
use crate::check::consistency::{LADDER, RunHistory};
use crate::check::why::Question;
use crate::depiction::{CardTone, Drawing, Guarantee, Headline, HistoryAction, Omit};
use crate::dynamo::ids::{KeyId, OpId};
use crate::projection::facts::Facts;
use crate::projection::layout::Layout;
use crate::sim::history::BranchId;
use crate::sim::ledger::OpRecord;
use crate::sort::Sorted;
use crate::text::page::history::{self as words, RungAnswer};
use bars::{Bars, Ending};
use proof::{Proof, Row};
use replicas::Replicas;
use std::rc::Rc;

/// The most bars to draw. A longer history shows only the requests that break the chosen guarantee, or its latest
/// requests.
const BARS_MAX: usize = 40;

/// Caches the verdicts on a run, so it's judged again only when one of its requests has begun or ended.
#[derive(Debug, Default)]
pub(super) struct HistoryCache(Memo<(BranchId, usize, Vec<KeyId>, KeyId), Rc<RunHistory>>);

/// All the data that the History view draws.
struct Subject {
    bars: Bars,
    ending: Option<Ending>,
    rows: Vec<Row>,
    /// The selection, as (index in the view's list of guarantees, index of that guarantee's proof to draw).
    chosen: Option<(usize, usize)>,
    /// The guarantees to hide from the view's list until they have a verdict. The list still reserves room for their rows.
    fresh: Vec<Guarantee>,
    /// What each replica held over time. It's drawn only in a lesson that shows none of the four consistency models.
    replicas: Option<Replicas>,
    /// Whether a lesson's step shows all four consistency models, with requests on different sides of a partition.
    is_about_partition: bool,
}

impl Subject {
    fn of(moment: ViewMoment<'_>, facts: &Facts, cache: &mut HistoryCache) -> Self {
        let focus = &moment.extras.history;
        let mut replicas = None;
        let (bars, mut rows) = match &focus.typed {
            Some(typed) => {
                let bars = Bars::typed(&typed.history, focus.is_editable);
                let rows = proof::of_typed(typed, &bars, moment.extras.purpose.is_export());
                (bars, rows)
            }
            None => {
                let run = cache.run(moment);
                let bars = Bars::of_run(moment, facts, &run);
                let rows = proof::of_run(moment, &run, &bars);
                if !focus.rungs.is_empty() && !focus.rungs.iter().copied().any(ladder::is_model) {
                    replicas = Replicas::of(moment, &run);
                }
                (bars, rows)
            }
        };
        rows.retain(|row| focus.rungs.is_empty() || focus.rungs.contains(&row.guarantee));
        let (fresh, ending) = (focus.fresh.clone(), Ending::of(moment));
        let is_about_partition = !moment.omitted.has(Omit::Outlook)
            && focus.rungs.iter().copied().filter(|it| ladder::is_model(*it)).count()
                == LADDER.len()
            && (1..bars.clients.len())
                .any(|other| (0..other).any(|one| bars.are_apart(one, other)));
        if moment.omitted.has(Omit::Verdict) || !bars.has_results {
            rows.iter_mut().for_each(|row| row.answer = RungAnswer::Hidden);
            return Self { bars, ending, rows, chosen: None, fresh, replicas, is_about_partition };
        }
        let picked = focus.choice.and_then(|choice| {
            let at = rows.iter().position(|row| row.guarantee == choice.guarantee)?;
            Some((at, choice.proof % rows[at].proofs.len()))
        });
        // The weakest failure explains the others. Replicas differ all the time, so that's no news.
        let fails =
            |row: &Row| row.answer == RungAnswer::No && row.guarantee != Guarantee::Converged;
        let telling = rows.iter().rposition(fails).or_else(|| {
            let is_news =
                |row: &Row| matches!(row.answer, RungAnswer::Yes | RungAnswer::Inapplicable);
            rows.iter().position(is_news).or((!rows.is_empty()).then_some(0))
        });
        // A store can keep a guarantee by refusing to answer.
        if let Some(last) = bars.all.last().filter(|it| it.has_failed) {
            let kept = rows.iter_mut().filter(|row| row.answer == RungAnswer::Yes);
            for row in kept.filter(|row| row.proofs.len() == 1) {
                let (failure, proof) =
                    (words::failed_last(&bars.clients[last.client]), &mut row.proofs[0]);
                let rest =
                    if proof.order.is_empty() { &proof.sentence } else { words::OTHERS_ORDERED };
                proof.sentence = format!("{failure} {rest}");
            }
        }
        let chosen = picked.or(telling.map(|at| (at, 0)));
        Self { bars, ending, rows, chosen, fresh, replicas, is_about_partition }
    }

    fn proof(&self) -> Option<&Proof> {
        self.chosen.map(|(row, proof)| &self.rows[row].proofs[proof])
    }

    fn has_failed(&self) -> bool {
        self.chosen.is_some_and(|(row, _)| self.rows[row].answer == RungAnswer::No)
    }

    /// Lists the sets of bars to try to fit on the stage, the largest first. Each set is a list of indexes.
    fn selections(&self) -> Vec<Vec<usize>> {
        let count = self.bars.all.len();
        let clash = self.proof().map(|it| it.clash.clone()).filter(|it| !it.is_empty());
        let mut by_time = Vec::from_iter(0..count);
        by_time.order_by_key(|at| self.bars.all[*at].call);
        let ends = [BARS_MAX, 12, 4, 1].map(|most| by_time[count.saturating_sub(most)..].to_vec());
        let mut all = Vec::from(ends);
        if let Some(clash) = clash {
            all.insert(usize::from(count <= BARS_MAX), clash);
        }
        all.dedup();
        all
    }

    fn headline(&self) -> Option<Headline> {
        let proof = self.proof()?;
        let asked = proof.culprits.last().map_or(self.bars.all.last(), |at| self.bars.all.get(*at));
        let question = match asked?.action {
            Some(HistoryAction::Ask(op)) => Some(Question::Reply(OpId(op))),
            _ => None,
        };
        let tone = if self.has_failed() { CardTone::Warning } else { CardTone::Idle };
        Some(Headline { text: proof.sentence.as_str().into(), tone, question, cure: None })
    }

    fn description(&self) -> String {
        if self.bars.all.is_empty() {
            return words::EMPTY.to_owned();
        }
        let last = &self.bars.all[self.bars.all.len().saturating_sub(BARS_MAX)..];
        let lanes = self.bars.clients.iter().enumerate().filter_map(|(client, name)| {
            let own =
                Vec::from_iter(last.iter().filter(|it| it.client == client).map(|it| it.label()));
            (!own.is_empty()).then(|| words::lane(name, &own))
        });
        let held = self.replicas.iter().flat_map(Replicas::description);
        Vec::from_iter(lanes.chain(held).chain(self.proof().map(|it| it.sentence.clone())))
            .join(" ")
    }
}

impl HistoryCache {
    fn run(
        &mut self,
        ViewMoment { index, history, key, extras, omitted, .. }: ViewMoment<'_>,
    ) -> Rc<RunHistory> {
        let (until, focus) = (history.world().trace_length(), &extras.focus);
        let ops = || index.ledger.iter().filter(|op| op.invoked_event < until);
        let changes = |op: &OpRecord| {
            let events = [op.sent.map(|it| it.1), op.completed_event, op.expired.map(|it| it.1)];
            1 + events.into_iter().flatten().filter(|event| *event < until).count()
        };
        // A lesson's step is about the keys of its own requests. An empty list means all.
        let mut keys = Vec::new();
        if omitted.has(Omit::EarlierRequests) && focus.earlier_requests > 0 {
            let upcoming = focus
                .upcoming_requests()
                .map(|it| history.world().names().key_or_unused(&it.key).id);
            keys.extend(
                ops().filter(|op| !focus.is_earlier(op.op)).map(|op| op.key).chain(upcoming),
            );
        }
        let state = (history.current(), ops().map(changes).sum(), keys, key.id);
        self.0.get(state, |(_, _, keys, key)| {
            Rc::new(RunHistory::of(
                history,
                &|it| keys.is_empty() || keys.contains(&it),
                Some(*key),
            ))
        })
    }
}

pub(super) fn draw(
    moment: ViewMoment<'_>,
    facts: &Facts,
    stage: &Layout,
    cache: &mut HistoryCache,
) -> Arranged {
    let subject = Subject::of(moment, facts, cache);
    let stage = Layout { nodes: Vec::new(), ..stage.clone() };
    let mut drawing = Drawing { description: subject.description().into(), ..Drawing::default() };
    let fitted = subject
        .selections()
        .into_iter()
        .find_map(|shown| place::place(&stage, &subject, &shown, &moment.extras.history));
    let mut layout = fitted.map_or(stage, |(layout, parts)| {
        ladder::draw(&layout, &subject, &parts.rungs, &mut drawing);
        paint::draw(&layout, &subject, &parts, &mut drawing);
        replicas::draw(&layout, &subject, &parts, &mut drawing);
        layout
    });
    // The lanes name the clients.
    layout.clients.clear();
    layout.has_shoppers = false;
    Arranged { headline: subject.headline(), ..Arranged::new(layout, drawing) }
}
