//! The Quorum view of a Paxos transaction: one lane for each client and node, and one column for each round
//! trip. A rival gets its own row of columns below the lanes. The nodes stay at the bottom, as in the Versions
//! view.

mod caption;
mod paint;
mod rounds;

use super::sheet::Sheet;
use super::{Arranged, ViewMoment, footer};
use crate::depiction::Omit;
use crate::projection::facts::Facts;
use crate::projection::layout::Layout;
use crate::sim::client::OpKind;
use crate::sim::ledger::OpRecord;
use crate::sort::Sorted;
use rounds::Transaction;

pub(super) fn draw(
    moment: ViewMoment<'_>,
    facts: &Facts,
    stage: &Layout,
    transactions: &[Transaction<'_>],
) -> Option<Arranged> {
    let (layout, room) =
        footer::place(moment, facts, stage, &|_| paint::least_height(moment, transactions))?;
    let caption = caption::of(moment, transactions);
    let mut sheet = Sheet::new(&layout, room);
    let written = if moment.omitted.has(Omit::Sentences) { "" } else { &caption };
    paint::paint(&mut sheet, moment, facts, transactions, written);
    let drawing = sheet.finish(caption::description(moment, transactions, &caption));
    Some(Arranged::new(layout, drawing))
}

/// Picks the transaction to show and the one that competes with it, in the order they began. It starts from the inspected
/// request, or else the key's last write or serial read. Returns `None` if that request doesn't use Paxos.
pub(super) fn shown(moment: ViewMoment<'_>) -> Option<Vec<Transaction<'_>>> {
    let ViewMoment { index, history, selection, .. } = moment;
    if !history.beginning().cluster().policy.offers.paxos {
        return None;
    }
    // The key may not be in use yet at the cursor.
    let key = history.edge_world().names().find_key(&selection.key)?.id;
    let now = history.world().trace_length();
    let all = || index.ledger.iter().filter(|it| it.key == key);
    // A puzzle keeps its proposals in view, to show that plain requests pass them by.
    let shows_puts = !moment.omitted.has(Omit::PlainPuts);
    let matters =
        |it: &&OpRecord| index.is_transaction(it.op) || it.kind != OpKind::Get && shows_puts;
    let begun = || all().filter(|it| it.invoked_event < now);
    let chosen = selection.request.and_then(|op| begun().find(|it| it.op.0 == op));
    let shown = chosen.or_else(|| begun().rfind(matters)).or_else(|| all().find(matters))?;
    let transaction =
        Transaction::of(moment, Some(shown).filter(|it| index.is_transaction(it.op))?)?;
    let overlaps = |it: &&OpRecord| {
        let outlasts = |one: &OpRecord, other: &OpRecord| {
            one.completed_event.is_none_or(|end| end > other.invoked_event)
        };
        it.op != shown.op
            && index.is_transaction(it.op)
            && outlasts(it, shown)
            && outlasts(shown, it)
    };
    let met = transaction.rounds.iter().find_map(|round| round.inherited.or(round.rival(u32::MAX)));
    let rival = met.filter(|op| *op != shown.op).and_then(|op| index.ledger.get(op));
    let rival = rival.or_else(|| all().rfind(overlaps));
    let mut transactions = vec![transaction];
    transactions.extend(rival.and_then(|rival| Transaction::of(moment, rival)));
    transactions.order_by_key(|transaction| transaction.record.op);
    rounds::place(&mut transactions);
    Some(transactions)
}
