//! Where somebody was in a run: the moment, and what was typed and not yet put. A reload brings it back.

use crate::app::Draft;
use crate::app::model::Model;
use crate::app::time_travel::play::JUMP_MAX;
use crate::scenario::json;
use crate::time::SimTime;
use serde::{Deserialize, Serialize};
use std::rc::Rc;

#[derive(Serialize, Deserialize)]
struct Place {
    at_us: u64,
    drafts: Vec<Rc<Draft>>,
}

impl Model {
    /// Where somebody is, as text for the browser to keep.
    #[must_use]
    pub fn place(&self) -> String {
        let place = Place { at_us: self.time.as_us(), drafts: self.drafts.clone() };
        json::or_panic(json::compact(&place))
    }

    /// Goes back to where somebody was in this run. What is no such text changes nothing.
    pub(in crate::app) fn return_to(&mut self, text: &str) {
        let Ok(place) = serde_json::from_str::<Place>(text) else { return };
        if place.drafts.len() == self.drafts.len() {
            self.keep_drafts(&place.drafts);
        }
        let at = SimTime(place.at_us);
        // What the browser keeps of the run ends with the last thing that was done.
        self.history.seek(self.history.edge());
        for _ in 0..JUMP_MAX {
            if self.history.next_at().is_none_or(|next| next > at) || !self.history.step() {
                break;
            }
        }
        self.seek_to(at);
    }
}
