//! Offers to turn anti-entropy back on when a wait ends without a repair.

use super::{Model, Msg, TimeMsg};
use crate::dynamo::policy::Knob;
use crate::scene::{Cure, Headline};
use crate::text::page::switched_off;

pub(crate) struct RepairOffer {
    /// The sentence that says what just happened, reworded to say that anti-entropy is off in this run.
    pub headline: Headline,
    /// The two messages to send if the user accepts the offer: one switches anti-entropy on, and the other plays to the
    /// first repair.
    pub messages: [Msg; 2],
}

impl Model {
    pub(crate) fn repair_offer(&self) -> Option<RepairOffer> {
        let scene = self.scene();
        let headline = scene.headline.as_ref().filter(|it| it.cure == Some(Cure::AntiEntropy))?;
        let switch = self.switch_on(Knob::AntiEntropy)?;
        let text = switched_off::by_us(&headline.text).into();
        Some(RepairOffer {
            headline: Headline { text, ..headline.clone() },
            messages: [switch.into(), TimeMsg::Play.into()],
        })
    }
}
