//! Changes one thing and keeps the run: a message that has already arrived, the rule for conflicts, or the clients.
//! The first two replay the run on a new branch.

mod client;
mod rule;

#[cfg(target_arch = "wasm32")]
pub(crate) use rule::ConflictPanel;
#[cfg(any(test, target_arch = "wasm32"))]
pub(crate) use rule::ConflictRule;
pub(crate) use rule::RuleChange;

use super::sequence::{Scroll, SequenceMsg};
pub(crate) use super::state::change::Picked;
use super::state::change::{Basis, Change, ChangeKind, Summary};
use super::state::notices::Topic;
use super::state::run::Undone;
use super::{Model, Msg, Tone};
use crate::check::contrast::{Contrast, Ending};
use crate::limits::BRANCHES_MAX;
use crate::projection::Headlines;
use crate::scene::{Ghost, Headline, LostWrite, Point, StageView};
use crate::sim::flight::FlightId;
use crate::sim::history::{History, TakenBack};
use crate::sim::variation::{Fate, Journey, Milestone, Variation, with_replies};
use crate::text::log;
use crate::text::page::change as words;
use crate::text::why::Wording;
use crate::time::SimTime;
use std::rc::Rc;

/// A menu lists only the nearest places.
const PLACES_MAX: usize = 50;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ChangeMsg {
    /// Pauses and marks a message. With a place on the stage, it also opens the menu there.
    Pick(u64, Option<Point>),
    Close,
    Drop(u64),
    /// `after` is the trace event of one of [`Picked::places`].
    Delay {
        message: u64,
        after: u32,
    },
    Rule(RuleChange),
    AddClient,
}

impl From<ChangeMsg> for Msg {
    fn from(msg: ChangeMsg) -> Self {
        Self::Change(msg)
    }
}

/// What the stage needs while its messages can be changed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ChangePanel {
    pub picked: Option<Rc<Picked>>,
    /// Compares the results with those before the last change.
    pub comparison: Option<Rc<str>>,
}

impl Model {
    /// A lesson's questions depend on its script, and the trace lacks the traffic's messages.
    fn offers_changes(&self) -> bool {
        !self.is_in_lesson() && self.history.edge_world().shop().is_none() && !self.is_opening()
    }

    pub(crate) fn change_panel(&self) -> Option<ChangePanel> {
        if !self.offers_changes() {
            return None;
        }
        let picked = self.changes.picked.as_ref().filter(|(at, _)| *at == self.history.position());
        Some(ChangePanel {
            picked: picked.map(|(_, picked)| Rc::clone(picked)),
            comparison: self.compared_change().map(|it| Rc::clone(&it.summary.comparison)),
        })
    }

    /// Returns the change that the caption is about. Other views may have a headline of their own.
    fn compared_change(&self) -> Option<&Change> {
        let has_arrows = matches!(self.selection.view, StageView::Ring | StageView::Sequence);
        let has_copies = matches!(self.selection.view, StageView::Quorum | StageView::Versions);
        self.changes.last_action(&self.history).filter(|it| {
            (has_arrows || has_copies && it.summary.kind == ChangeKind::Rule)
                && it.ending.contains(&self.time)
        })
    }

    /// Returns the new result that the comparison goes with.
    pub(super) fn changed_result(&self, lost: &[LostWrite]) -> Option<Headline> {
        let change = &self.compared_change()?.summary;
        let (history, mut cache) = (&self.history, self.cache.borrow_mut());
        let key = history.world().names().key_or_unused(&self.selection.key);
        let headlines = Headlines { index: cache.index(history), history, key, lost };
        let loss = if change.kind == ChangeKind::Rule { headlines.of_last_loss() } else { None };
        loss.or_else(|| headlines.of_request(change.request?))
    }

    /// Returns true if the run changed.
    #[inline(never)]
    pub(super) fn update_change(&mut self, msg: ChangeMsg) -> bool {
        self.changes.picked = None;
        match msg {
            ChangeMsg::AddClient => return self.add_client(),
            _ if !self.offers_changes() => {}
            ChangeMsg::Close => {}
            ChangeMsg::Rule(change) => return self.change_rule(change).is_some(),
            ChangeMsg::Pick(message, menu) => {
                // The next action plays on.
                if !self.playback.is_paused() {
                    self.playback.hold();
                }
                let picked = self.pick(message, menu);
                self.changes.picked = picked.map(|it| (self.history.position(), Rc::new(it)));
            }
            ChangeMsg::Drop(message) => return self.vary_message(message, None).is_some(),
            ChangeMsg::Delay { message, after } => {
                return self.vary_message(message, Some(after)).is_some();
            }
        }
        false
    }

    fn pick(&self, message: u64, menu: Option<Point>) -> Option<Picked> {
        let journey = Journey::of(&self.history, FlightId(message))?;
        let mut cache = self.cache.borrow_mut();
        let (names, ledger) = (self.history.world().names(), cache.ledger(&self.history));
        let key = names.key_or_unused(&self.selection.key).id;
        let is_shown = |milestone: &Milestone| match milestone {
            Milestone::Reply(op) => ledger.get(*op).is_some_and(|it| it.key == key),
            Milestone::Fault(_) | Milestone::Arrival(_) => true,
        };
        let can_change = journey.catch(&self.history).is_some();
        let wording = Wording { names, ledger };
        let places: Vec<_> = journey
            .milestones()
            .filter(|(_, it)| can_change && is_shown(it))
            .take(PLACES_MAX)
            .map(|(event, it)| (event, words::place(wording, &it).into()))
            .collect();
        let note = if can_change { words::NOTHING_LATER } else { words::INSTANT };
        Some(Picked {
            message,
            name: words::title(wording, journey.flight).into(),
            can_drop: can_change && !journey.is_lost(),
            note: places.is_empty().then_some(note),
            places,
            menu,
        })
    }

    fn vary_message(&mut self, message: u64, after: Option<u32>) -> Option<()> {
        let journey = Journey::of(&self.history, FlightId(message))?;
        let fate = match after {
            Some(event) => Fate::After(journey.milestones().find(|(it, _)| *it == event)?.1),
            None if journey.is_lost() => return None,
            None => Fate::Dropped,
        };
        let (flight, catch) = (Rc::clone(journey.flight), journey.catch(&self.history)?);
        let ghost = (!journey.is_lost()).then_some(Ghost { message, arrived: journey.end.at });
        let (original, before) = self.replay_on_branch(&mut |run, history| {
            Variation::of_message(run, history, catch, flight.id, fate.clone()).history
        })?;
        let (old, new) = (Ending::of(&original), Ending::of(&self.history));
        let name = words::action(old.world.names(), &flight, &fate);
        let contrast = old.contrast(&new);
        let request = match contrast {
            Contrast::Answer { op, .. } | Contrast::Version { op, .. } => {
                old.ledger.get(op).and_then(|it| new.twin_of(it, &old))
            }
            _ => new.ledger.iter().next_back(),
        };
        let decided = new.ledger.iter().filter_map(|it| it.completed_at).fold(catch.at, Ord::max);
        let summary = Summary {
            name: name.into(),
            comparison: words::comparison(&contrast, &old, &flight, &fate).into(),
            request: request.map(|it| it.op),
            ghost,
            kind: ChangeKind::Message,
        };
        self.record_change(summary, before, decided, None)
    }

    /// Records the replay that has just ended, and names its branch. Its last result came at `decided`.
    fn record_change(
        &mut self,
        summary: Summary,
        before: (TakenBack, SimTime),
        decided: SimTime,
        basis: Option<Box<Basis>>,
    ) -> Option<()> {
        let (last, earlier) = self.history.commands().split_last()?;
        let last = (earlier.len(), Rc::downgrade(&last.command));
        let branch = log::branch_with(&summary.name);
        self.changes.add(Change { last, before, ending: decided..=self.time, summary }, basis);
        self.name_branch(&branch);
        Some(())
    }

    /// Shows the end of the branch that `play` adds. Returns the original run, and where Undo goes.
    fn replay_on_branch(
        &mut self,
        play: &mut dyn FnMut(&History, History) -> History,
    ) -> Option<(History, (TakenBack, SimTime))> {
        if self.history.has_all_branches() {
            self.notify(Tone::Warning, log::no_more_branches(BRANCHES_MAX));
            return None;
        }
        let before = (self.history.position(), self.time);
        let offset = self.scroll.and_then(|it| it.offset(&self.history));
        let original = self.run_to_vary();
        let history = std::mem::replace(&mut self.history, original.restarted());
        self.history = play(&original, history);
        if self.history.is_full() {
            self.history.delete(self.history.current());
            self.history.do_again(before.0);
            self.notify(Tone::Error, log::full());
            return None;
        }
        self.playback.hold();
        self.time = self.history.world().now();
        self.undone.clear();
        // The changed arrow stays in sight.
        self.scroll = offset.and_then(|it| Scroll::after(SequenceMsg::ScrollTo(it), &self.history));
        (self.selection.message, self.selection.request) = (None, None);
        self.apply_completed_reads();
        self.editor.follow_replay(original.world(), self.history.world());
        self.notices.withdraw(Topic::Branches);
        Some((original, before))
    }

    /// Returns a copy of the branch with all its results. A demo's later cues stay a surprise.
    fn run_to_vary(&mut self) -> History {
        if !self.has_cue_ahead() {
            self.history.seek(self.history.edge());
        }
        let run = self.history.aside();
        if run.world().held().next().is_some() { run } else { with_replies(run) }
    }

    /// Returns the change that Undo would take back.
    pub(super) fn change_to_undo(&self) -> Option<&Change> {
        let change = self.changes.last_action(&self.history)?;
        self.history.name_of(change.before.0.branch()).map(|_| change)
    }

    /// Goes back to the run as it was before a change. Returns true on success.
    pub(super) fn undo_change(&mut self, change: Change) -> bool {
        let (taken, time) = (self.history.position(), self.time);
        let changed = Rc::clone(self.history.world());
        if !self.history.do_again(change.before.0) {
            self.notify(Tone::Warning, log::no_more_branches(BRANCHES_MAX));
            return false;
        }
        self.pause();
        self.time = change.before.1;
        let before = self.editor.drafts().to_vec();
        self.editor.follow_replay(&changed, self.history.world());
        let drafts = before.into_iter().zip(self.editor.drafts().iter().cloned()).collect();
        let undone = Undone { taken, time, action: change.summary.name, drafts };
        (self.selection.message, self.selection.request) = (None, None);
        if self.history.branch_name().is_empty() {
            self.name_branch(&log::branch_without(&undone.action));
        }
        self.notify_of_branch(words::undone(&undone.action));
        self.undone.push(undone);
        true
    }
}
