//! Announces outcomes and faults to screen readers, at most one every 1.5 seconds so that they don't
//! interrupt each other.

use crate::app::Model;
use crate::app::announcement;
use crate::depiction::Importance;
use std::rc::Rc;
use yew::prelude::*;

/// The minimum time between announcements.
pub(crate) const BETWEEN_MS: u32 = 1_500;
/// The queue limit. Older announcements are dropped so that speech keeps up with the stage.
const WAITING_MAX: usize = 3;

#[derive(Properties, PartialEq)]
pub(crate) struct LiveRegionProps {
    pub text: Rc<str>,
}

#[component]
pub(crate) fn LiveRegion(props: &LiveRegionProps) -> Html {
    html! {
        <div class="visually-hidden" role="status" aria-live="polite" data-testid="announcer">
            { props.text.clone() }
        </div>
    }
}

/// Appends a no-break space to repeated text, because live regions only announce changes.
pub(crate) fn audible(text: Rc<str>, before: &str) -> Rc<str> {
    if *text != *before { text } else { Rc::from([&*text, "\u{a0}"].concat()) }
}

/// A queue of announcements.
#[derive(Default)]
pub(crate) struct Announcer {
    known: usize,
    heard: Option<u32>,
    waiting: Vec<Rc<str>>,
    /// The last text passed to `tell`.
    told: Option<Rc<str>>,
}

impl Announcer {
    /// Replaces the queue with this text, unless it repeats the previous call.
    pub(crate) fn tell(&mut self, text: Rc<str>) {
        if self.told.as_ref() != Some(&text) {
            self.waiting.clear();
            self.waiting.push(Rc::clone(&text));
            self.told = Some(text);
        }
    }

    pub(crate) fn hush(&mut self) {
        self.waiting.clear();
        self.told = None;
    }

    /// Queues new outcomes from the log.
    pub(crate) fn listen(&mut self, model: &Model) {
        let depiction = model.depiction();
        let lines = &depiction.account;
        let outcomes = || lines.iter().rev().filter(|line| line.importance == Importance::Outcome);
        let latest = outcomes().next().map(|line| line.event);
        // Don't announce anything when rewinding.
        if lines.len() > self.known && latest != self.heard {
            let heard = self.heard;
            let fresh = outcomes()
                .take(WAITING_MAX)
                .filter(|line| heard.is_none_or(|heard| line.event > heard));
            let before = self.waiting.len();
            self.waiting.extend(fresh.map(|line| announcement(model.run(), line)));
            self.waiting[before..].reverse();
            let late = self.waiting.len().saturating_sub(WAITING_MAX);
            self.waiting.drain(..late);
        }
        self.known = lines.len();
        self.heard = latest;
    }

    pub(crate) fn next(&mut self) -> Option<Rc<str>> {
        (!self.waiting.is_empty()).then(|| self.waiting.remove(0))
    }
}
