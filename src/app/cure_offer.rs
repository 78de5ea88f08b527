//! The button that goes with a headline's remedy, such as switching anti-entropy back on.

use super::open_run::OpenRun;
use super::{ClusterMsg, Msg, TimeMsg};
use crate::depiction::{Cure, Depiction};
use crate::dynamo::policy::Knob;
use crate::text::page::{controls, switched_off};

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct CureOffer {
    pub label: &'static str,
    /// The button's test ID.
    pub name: &'static str,
    /// The messages to send if the user accepts the offer.
    pub messages: Vec<Msg>,
}

impl CureOffer {
    pub(crate) fn of(depiction: &Depiction, run: &OpenRun) -> Option<Self> {
        let strict = Msg::from(ClusterMsg::SetSloppy(false));
        match depiction.headline.as_ref()?.cure? {
            // The headline itself links to the lesson.
            Cure::Conditions => None,
            Cure::AntiEntropy => Some(Self {
                label: switched_off::SWITCH_ON,
                name: "switch-repair-on",
                messages: vec![
                    run.document.switch_on(Knob::AntiEntropy)?.into(),
                    TimeMsg::Play.into(),
                ],
            }),
            Cure::Strict => {
                let is_from_setup = run.document.header().setup.policy.uses_stand_ins();
                (is_from_setup && run.editing().adds_steps()).then(|| Self {
                    label: controls::TRY_STRICT,
                    name: "try-strict",
                    messages: vec![strict.for_setup()],
                })
            }
            Cure::StrictFromNow => run.selection.offers_settings.then(|| Self {
                label: controls::STRICT_FROM_NOW,
                name: "strict-from-now",
                messages: vec![strict],
            }),
        }
    }
}
