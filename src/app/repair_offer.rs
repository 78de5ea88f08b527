//! Offers to turn anti-entropy back on when a wait ends without a repair.

use super::{Msg, TimeMsg};
use crate::app::document::Document;
use crate::depiction::{Cure, Depiction};
use crate::dynamo::policy::Knob;

pub(crate) struct RepairOffer {
    /// The two messages to send if the user accepts the offer: one switches anti-entropy on, and the other plays to the
    /// first repair.
    pub messages: [Msg; 2],
}

impl RepairOffer {
    pub(crate) fn of(depiction: &Depiction, document: &Document) -> Option<Self> {
        if depiction.headline.as_ref()?.cure != Some(Cure::AntiEntropy) {
            return None;
        }
        let switch = document.switch_on(Knob::AntiEntropy)?;
        Some(Self { messages: [switch.into(), TimeMsg::Play.into()] })
    }
}
