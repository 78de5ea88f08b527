//! Offers to turn anti-entropy back on when a wait ends without a repair.

use super::{Model, Msg, TimeMsg};
use crate::dynamo::policy::Knob;
use crate::scene::Cure;

pub(crate) struct RepairOffer {
    /// The two messages to send if the user accepts the offer: one switches anti-entropy on, and the other plays to the
    /// first repair.
    pub messages: [Msg; 2],
}

impl Model {
    pub(crate) fn repair_offer(&self) -> Option<RepairOffer> {
        if self.scene().headline.as_ref()?.cure != Some(Cure::AntiEntropy) {
            return None;
        }
        let switch = self.switch_on(Knob::AntiEntropy)?;
        Some(RepairOffer { messages: [switch.into(), TimeMsg::Play.into()] })
    }
}
