//! The one card that stands for all shoppers.

use super::{CardText, ClientCards, drawing};
use crate::projection::layout::Layout;
use crate::scene::{Activity, CardTone, ClientForm, ClientGlyph, Size};
use crate::sim::client::{Client, Ended};
use crate::sim::traffic::{FIRST_SHOPPER, is_shopper};
use crate::text::page::shop as words;

/// Returns the inspected request's shopper, as a client that has made only this request.
fn watched_shopper(cards: &ClientCards<'_>) -> Option<Client> {
    let request = cards.index.ledger.get(cards.request?).filter(|it| is_shopper(it.client))?;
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

/// Draws the card, if the layout has one.
#[expect(deprecated, reason = "fills in released fields")]
pub(in crate::projection) fn shoppers(cards: &ClientCards<'_>) -> Option<ClientGlyph> {
    let ClientCards { world, layout, .. } = *cards;
    let area = *layout.clients.get(world.clients().len())?;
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
    let client_form = if layout.client_form == ClientForm::Controls {
        ClientForm::Card
    } else {
        layout.client_form
    };
    let layout = Layout { client_form, ..layout.clone() };
    Some(ClientGlyph {
        id: FIRST_SHOPPER.0,
        name: name.into(),
        area,
        marks: drawing::marks(&layout, area, name, &content, 0, 0.0),
        group: None,
        tone: content.tone,
        activity,
        offset_us: 0,
        place: area.middle(),
        size: Size { width: area.width, height: area.height },
    })
}
