//! The one card that stands for all shoppers.

use super::{CardText, ClientCards, plain_row};
use crate::depiction::{Activity, CardTone};
use crate::dynamo::ids::OpId;
use crate::projection::facts::ClientRow;
use crate::sim::client::{Client, Ended};
use crate::sim::traffic::{FIRST_SHOPPER, is_shopper};
use crate::text::page::shop as words;

/// Returns the shopper who sent the request that the user is inspecting. The returned `Client` has made only that request.
fn watched_shopper(cards: &ClientCards<'_>) -> Option<Client> {
    let request = cards
        .index
        .ledger
        .get(OpId(cards.selection.request?))
        .filter(|it| is_shopper(it.client))?;
    let (op, kind, key) = (request.op, request.kind, request.key);
    let mut shopper = Client::new(request.client, 0);
    match cards.world.pending(request.client, op) {
        Some(pending) => _ = shopper.pending.insert(op, pending.clone()),
        None => {
            request.completed_event.filter(|end| *end < cards.world.trace_length())?;
            shopper.ended = Some(Ended { op, kind, key, outcome: request.outcome? });
            shopper.held.extend(request.record.clone().map(|copy| (key, copy)));
        }
    }
    Some(shopper)
}

pub(in crate::projection) fn shoppers(cards: &ClientCards<'_>) -> ClientRow {
    let world = cards.world;
    let shopper = watched_shopper(cards);
    let name = shopper.as_ref().map_or(words::SHOPPERS, |it| world.names().client(it.id));
    let activity = shopper.as_ref().map_or(Activity::Idle, |it| cards.activity(it));
    let content =
        match (&shopper, world.shop().filter(|shop| shop.is_open()).map(|shop| shop.traffic())) {
            (Some(shopper), _) => cards.content(shopper, activity),
            (None, Some(traffic)) => {
                CardText::of(words::rate(traffic.visits_per_second).into(), CardTone::Active)
            }
            (None, None) => CardText::of(vec![words::CLOSED.to_owned()], CardTone::Idle),
        };
    // Shoppers always count as active.
    ClientRow { latest: Some(OpId(u32::MAX)), ..plain_row(FIRST_SHOPPER, name, activity, content) }
}
