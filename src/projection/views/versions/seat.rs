//! The Versions view of a seat under a leader: who has it, and what each client asked and heard.

use super::ViewMoment;
use crate::checked::truncate;
use crate::depiction::conditions::seat_number;
use crate::depiction::{Anchor, Drawing, Hue, Role};
use crate::dynamo::message::Outcome;
use crate::dynamo::version::Record;
use crate::projection::views::sheet::{NOTE, Sheet, Slot, Style, VALUE};
use crate::sim::client::OpKind;
use crate::sim::ledger::OpRecord;
use crate::text::log;
use crate::text::page::seat as words;

/// The picture's maximum width. Like all sizes here, it's in unscaled CSS pixels.
const WIDTH_MAX: f64 = 400.0;
const SEAT: f64 = 112.0;
const LINE: f64 = 17.0;
const ROW: f64 = 2.0 * LINE + 6.0;
const LARGE: Style = Style { size: 17.0, weight: 700, ..VALUE };

/// A request, its result and the result's hue.
type Row = (String, String, Hue);

pub(super) fn draw(moment: ViewMoment<'_>, mut sheet: Sheet<'_>) -> Option<Drawing> {
    let has_leaders = moment.history.world().cluster().policy.has_leaders();
    let is_one_log = has_leaders && moment.live.siblings().next().is_none();
    let name = words::name(seat_number(&moment.selection.key).filter(|_| is_one_log)?);
    let (whole, holder) = (sheet.whole(), holder(moment.live.whole().map(AsRef::as_ref)));
    let whole = Slot::around(whole.middle(), whole.width.min(WIDTH_MAX) - 16.0, whole.height);
    draw_seat(
        &mut sheet,
        Slot::around(whole.column(0.0, SEAT).middle(), SEAT, 122.0),
        &name,
        holder.as_deref(),
    );
    let mut rows = rows(moment);
    let heading = if ROW * rows.len() as f64 > whole.height { LINE } else { 0.0 };
    let shown = rows.split_off(rows.len().saturating_sub(truncate((whole.height - heading) / ROW)));
    let list = whole.column(SEAT + 22.0, whole.width - SEAT - 22.0);
    let list = list.inset(0.0, (list.height - heading - ROW * shown.len() as f64) / 2.0);
    if !rows.is_empty() {
        sheet.text(list.band(0.0, LINE), Anchor::Start, NOTE, &[words::hidden(rows.len())]);
    }
    let mut description = vec![format!("{name}: {}.", holder.as_deref().unwrap_or(words::FREE))];
    for (at, (request, result, hue)) in shown.into_iter().enumerate() {
        let row = list.band(heading + ROW * at as f64 + 3.0, 2.0 * LINE);
        let text = row.column(11.0, row.width - 11.0);
        sheet.boxed(row.column(0.0, 4.0), 2.0, Role::Solid, hue);
        sheet.text(text.band(0.0, LINE), Anchor::Start, VALUE, &[&request]);
        sheet.text(text.band(LINE, LINE), Anchor::Start, VALUE.hued(hue), &[&result]);
        description.push(format!("{request}: {result}."));
    }
    Some(sheet.finish(description.join(" ")))
}

fn holder(copy: Option<&Record>) -> Option<String> {
    copy?.values().next().map(log::value)
}

fn draw_seat(sheet: &mut Sheet<'_>, room: Slot, name: &str, holder: Option<&str>) {
    let hue = if holder.is_some() { Hue::Accent } else { Hue::Neutral };
    let (back, arms, legs) =
        (room.band(26.0, 58.0).inset(14.0, 0.0), room.band(62.0, 44.0), room.band(108.0, 13.0));
    sheet.text(room.band(0.0, 22.0), Anchor::Middle, LARGE, &[name]);
    sheet.boxed(back, 14.0, Role::Wash, hue);
    for part in [back.band(61.0, 19.0), arms.column(0.0, 11.0), arms.column(SEAT - 11.0, 11.0)] {
        sheet.boxed(part, 5.0, Role::Wash, hue);
    }
    for across in [22.0, SEAT - 27.0] {
        sheet.boxed(legs.column(across, 5.0), 2.0, Role::Solid, hue);
    }
    sheet.text(back.inset(4.0, 0.0), Anchor::Middle, LARGE, &[holder.unwrap_or(words::FREE)]);
}

/// Lists the requests so far for the shown key, which stands for a seat to book. The upcoming requests of a lesson's step
/// follow.
fn rows(moment: ViewMoment<'_>) -> Vec<Row> {
    let world = moment.history.world();
    let sent = moment
        .index
        .ledger
        .iter()
        .filter(|it| it.key == moment.key.id && it.invoked_event < world.trace_length());
    let upcoming =
        moment.extras.focus.upcoming_requests().filter(|it| it.key == moment.selection.key).map(
            |it| {
                let has_condition = it.operation.has_condition();
                (
                    words::request(
                        world.names().client(it.client),
                        it.operation.is_read(),
                        has_condition,
                    ),
                    words::OPEN.to_owned(),
                    Hue::Neutral,
                )
            },
        );
    sent.map(|request| row(moment, request)).chain(upcoming).collect()
}

fn row(moment: ViewMoment<'_>, request: &OpRecord) -> Row {
    let (world, is_read) = (moment.history.world(), request.kind == OpKind::Get);
    let client = world.names().client(request.client);
    let asks = if request.is_delete() {
        words::cancels(client)
    } else {
        words::request(client, is_read, request.condition().is_some())
    };
    match request.completed_event.filter(|end| *end < world.trace_length()).and(request.outcome) {
        None => (asks, words::OPEN.to_owned(), Hue::Neutral),
        Some(_) if moment.live.has_overwritten(request) => {
            (asks, words::OVERWRITTEN[0].to_owned(), Hue::Bad)
        }
        Some(_) if request.is_unsent() => {
            (asks, crate::text::page::NOT_SENT.to_owned(), Hue::Warning)
        }
        Some(outcome) => {
            let hue = match outcome {
                Outcome::Ok if is_read => Hue::Neutral,
                Outcome::Ok => Hue::Good,
                _ => Hue::Warning,
            };
            (
                asks,
                words::result(outcome, is_read, holder(request.record.as_deref()).as_deref()),
                hue,
            )
        }
    }
}
