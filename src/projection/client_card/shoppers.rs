//! The one card that stands for all shoppers.

use super::{CardText, drawing};
use crate::projection::layout::Layout;
use crate::scene::{Activity, CardTone, ClientForm, ClientGlyph, Size};
use crate::sim::traffic::FIRST_SHOPPER;
use crate::sim::world::World;
use crate::text::page::shop as words;

/// Draws the card, if the layout has one.
#[expect(deprecated, reason = "fills in released fields")]
pub(in crate::projection) fn shoppers(world: &World, layout: &Layout) -> Option<ClientGlyph> {
    let area = *layout.clients.get(world.clients().len())?;
    let content = match world.shop().filter(|shop| shop.is_open()).map(|shop| shop.traffic()) {
        Some(traffic) => {
            CardText::of(words::rate(traffic.visits_per_second).into(), CardTone::Active)
        }
        None => CardText::of(vec![words::CLOSED.to_owned()], CardTone::Idle),
    };
    let client_form = if layout.client_form == ClientForm::Controls {
        ClientForm::Card
    } else {
        layout.client_form
    };
    let layout = Layout { client_form, ..layout.clone() };
    Some(ClientGlyph {
        id: FIRST_SHOPPER.0,
        name: words::SHOPPERS.into(),
        area,
        marks: drawing::marks(&layout, area, words::SHOPPERS, &content, 0, false),
        group: None,
        tone: content.tone,
        activity: Activity::Idle,
        offset_us: 0,
        place: area.middle(),
        size: Size { width: area.width, height: area.height },
    })
}
