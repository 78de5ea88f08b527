//! The inputs to a depiction.

use super::timeline::{TimeWindow, Zoom};
use crate::depiction::RungChoice;
use crate::depiction::{
    FlightRole, HeldKey, KeysChoice, RepairChoice, Size, StageNeeds, StageView, Withheld,
};
use crate::sim::history::History;
use crate::time::SimTime;
use std::rc::Rc;

/// A run, a time and a selection.
#[derive(Clone, Copy, Debug)]
pub struct View<'a> {
    /// The run. Its cursor must be at the last step at or before `time`.
    pub history: &'a History,
    /// The playhead. It can fall between steps, which is how messages are animated.
    pub time: SimTime,
    pub selection: &'a Selection,
}

/// The user's selection and display settings.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Selection {
    /// The key on the ring and in the inspectors.
    pub key: Rc<str>,
    /// A plain name that the ring shows instead of the key's, for people who don't know about keys yet. Setting it also
    /// hides clocks.
    pub key_alias: Option<Rc<str>>,
    /// Set while the user drags the key around the ring.
    pub held_key: Option<HeldKey>,
    pub view: StageView,
    /// The guarantee that the user has picked in the History view.
    pub rung: Option<RungChoice>,
    /// The versions picked for comparison, oldest pick first.
    pub compared: Vec<u32>,
    pub keys: KeysChoice,
    pub repair: RepairChoice,
    /// Whether a view may add buttons that change settings, such as R and W.
    pub offers_settings: bool,
    /// Whether nodes die and restart by themselves while the shop is open.
    pub has_random_kills: bool,
    /// Whether the run is shown as a figure embedded in another page. Its stage then has no buttons.
    pub is_figure: bool,
    /// Whether the Versions view hides its verdict and its rule. It does so while a lesson waits for the learner's answer.
    pub hides_verdict: bool,
    /// Whether the page says only what was done, because the class has a question to answer. It then calls nothing stale,
    /// lost, old or in conflict.
    pub shows_only_facts: bool,
    /// What the stage must not show, because an open practice question asks for it.
    pub withheld: Option<Withheld>,
    pub node: Option<u16>,
    pub message: Option<u64>,
    /// The inspected request. Defaults to the newest.
    pub request: Option<u32>,
    /// The key entered for each client.
    pub client_keys: Vec<Rc<str>>,
    /// Clients that discarded their context, so their next put is blind.
    pub blind_clients: Vec<u16>,
    /// Whether to draw background traffic, such as gossip and anti-entropy.
    pub show_background: bool,
    pub stage: Size,
    /// Whether to use large text for presenting.
    pub is_large: bool,
    pub needs: StageNeeds,
    /// A message role to hide on the stage and the timeline.
    pub hidden: Option<FlightRole>,
    /// The size of the timeline's lanes.
    pub timeline: Size,
    pub window: TimeWindow,
}

impl Selection {
    /// Selects one key for the view and for every client of the run.
    pub(crate) fn of_key(history: &History, key: Rc<str>, view: StageView) -> Self {
        let client_keys = vec![Rc::clone(&key); history.world().clients().len()];
        Self { key, view, client_keys, ..Self::default() }
    }

    /// Returns a copy with no request, node, message or versions picked, since another run may not have them.
    pub(crate) fn without_picks(&self) -> Self {
        Self { request: None, node: None, message: None, compared: Vec::new(), ..self.clone() }
    }

    /// Picks a version for comparison, or unpicks it if it's already picked. Picking a third version drops the oldest pick.
    pub(crate) fn compare(&mut self, version: u32) {
        match self.compared.iter().position(|picked| *picked == version) {
            Some(at) => drop(self.compared.remove(at)),
            None => self.compared.push(version),
        }
        self.compared.drain(..self.compared.len().saturating_sub(2));
    }

    /// Returns true if the selections are equal apart from `window`.
    pub fn differs_in_window_alone(&self, other: &Self) -> bool {
        let window = other.window;
        *other == Self { window, ..self.clone() }
    }
}

impl Default for Selection {
    fn default() -> Self {
        Self {
            is_large: false,
            needs: StageNeeds::default(),
            hidden: None,
            key: Rc::from(""),
            key_alias: None,
            held_key: None,
            has_random_kills: false,
            view: StageView::default(),
            rung: None,
            compared: Vec::new(),
            keys: KeysChoice::default(),
            repair: RepairChoice::default(),
            offers_settings: false,
            is_figure: false,
            hides_verdict: false,
            shows_only_facts: false,
            withheld: None,
            node: None,
            message: None,
            request: None,
            client_keys: Vec::new(),
            blind_clients: Vec::new(),
            show_background: false,
            stage: Size { width: 8_000, height: 6_000 },
            timeline: Size { width: 13_400, height: 1_920 },
            window: TimeWindow::Page(Zoom::COMMON),
        }
    }
}
