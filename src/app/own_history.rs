//! The History view's state: the selected guarantee, and a typed history that the user can also edit in the picture.

use super::{Msg, Panel, Request};
use crate::app::open_run::OpenRun;
use crate::app::outbox::Outbox;
use crate::check::consistency::notation::{self, TypedHistory};
use crate::check::consistency::{Access, Consistency, Judged, LADDER, PAGE_STEPS_MAX, readable};
use crate::depiction::{
    BarEnd, Depiction, Guarantee, Handle, HistoryAction, HistoryFocus, Point, RungChoice,
    StageAction, StageView,
};
use crate::link;
use crate::text::history as words;
use crate::text::page::history::EXAMPLE;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The furthest that a bar's end moves when it steps to an adjacent time that no request uses yet. In tenths of a pixel.
const STEP: i32 = 160;
/// The most requests in a history that gets the full limit of search steps. Longer ones get fewer, because each step
/// looks at every request, and every key press starts a search.
const QUICK_REQUESTS: usize = 40;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum HistoryMsg {
    /// Shows the card for typing a history.
    Open,
    Type(String),
    Share,
    /// Shows the run's history, with the reason why it isn't linearizable.
    ShowClash,
    Choose(RungChoice),
    NextValue(usize),
    /// Moves one end of a request's bar to the next later time. If the flag is false, moves it to the next earlier time.
    Nudge(Handle, bool),
    /// Moves a bar's end to the time under the pointer.
    Drag(Handle, Point),
    Release,
}

impl From<HistoryMsg> for Msg {
    fn from(msg: HistoryMsg) -> Self {
        Self::History(msg)
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct HistoryForm {
    pub text: String,
    /// The last valid history, with its verdicts. It stays on the stage while the text is invalid, so that the picture
    /// doesn't flicker during typing.
    judged: Option<Rc<Judged>>,
    pub problem: Option<String>,
    /// Maps each time in the history to its position in the picture when the drag began. The positions are saved because
    /// the picture changes during the drag.
    drag: Option<BTreeMap<u64, i32>>,
}

/// What the page shows to confirm how it understood a typed history.
pub(crate) struct Reading {
    pub summary: String,
    /// One line for each client, listing its requests. Empty if that would only repeat the typed text.
    pub lanes: Vec<String>,
    pub notes: Vec<String>,
}

impl HistoryForm {
    fn type_text(&mut self, text: String) {
        match notation::read(&text) {
            Ok(history) => self.show(history),
            Err(error) => self.problem = Some(error.to_string()),
        }
        self.text = text;
    }

    fn show(&mut self, history: TypedHistory) {
        let steps = PAGE_STEPS_MAX * QUICK_REQUESTS / history.requests.len().max(QUICK_REQUESTS);
        self.judged = Some(Rc::new(Judged::of(history, steps)));
        self.problem = None;
    }

    /// Applies `change` to the typed history and rewrites the text to match. Does nothing while the text has an error, so
    /// that the user's unfinished typing isn't overwritten.
    fn edit(&mut self, change: impl FnOnce(&mut TypedHistory) -> Option<()>) -> Option<()> {
        let old = &self.judged.as_ref().filter(|_| self.problem.is_none())?.history;
        let mut history = old.clone();
        change(&mut history).filter(|()| history != *old)?;
        let comments = self.text.lines().filter(|it| notation::is_comment(it)).map(str::to_owned);
        self.text = Vec::from_iter(comments.chain([words::written(&history)])).join("\n");
        self.show(history);
        Some(())
    }

    fn next_value(&mut self, read: usize) -> Option<()> {
        self.edit(|history| {
            let values = readable(&history.requests, history.requests.get(read)?.key);
            let access = &mut history.requests[read].access;
            let next = values.iter().find(|it| Some(**it) > access.value()).or(values.first())?;
            access.written().is_none().then(|| *access = Access::Read(*next))
        })
    }

    /// Moves a request's call or reply to `time`, as far as possible. A client's requests keep their order, and a reply
    /// never comes before its call.
    fn move_end(&mut self, Handle { request, end, .. }: Handle, time: u64) -> Option<()> {
        self.edit(|history| {
            let all = &history.requests;
            let own = history.requests.get(request)?;
            let mut span = own.span?;
            let others =
                all.iter().enumerate().filter(|(at, it)| *at != request && it.client == own.client);
            let others = others.filter_map(|(_, it)| it.span);
            match end {
                BarEnd::Call => {
                    let earliest =
                        others.filter_map(|it| it.reply).filter(|it| *it <= span.call).max();
                    span.call = time.max(earliest.unwrap_or(0)).min(span.reply.unwrap_or(u64::MAX));
                }
                BarEnd::Reply => {
                    let latest =
                        others.map(|it| it.call).filter(|it| Some(*it) >= span.reply).min();
                    span.reply = Some(time.min(latest.unwrap_or(u64::MAX)).max(span.call));
                }
            }
            history.requests[request].span = Some(span);
            Some(())
        })
    }

    pub fn link(&self) -> String {
        link::to_history(&self.text)
    }

    pub fn reading(&self) -> Option<Reading> {
        if self.problem.is_some() {
            return None;
        }
        let history = &self.judged.as_ref()?.history;
        let mut lanes = words::lanes(history, &|_| true);
        if lanes.iter().all(|lane| self.text.lines().any(|it| it.trim() == lane)) {
            lanes.clear();
        }
        Some(Reading { summary: words::summary(history), lanes, notes: words::notes(history) })
    }

    /// Lists the reads whose result the user left unspecified. Each pair holds a heading, and the results that each of the
    /// four consistency models allows.
    pub fn open_reads(&self) -> Vec<(String, [String; 4])> {
        let Some(judged) = &self.judged else { return Vec::new() };
        let reads = judged.open_reads().map(|choices| {
            let allowed = LADDER.map(|model| words::allowed(judged, choices, model));
            (words::open_read(&judged.history, choices[0].read), allowed)
        });
        reads.collect()
    }

    /// Opens the card for typing a history, with `text` in it. If `text` is empty, the card keeps what was typed before, or
    /// shows the example if nothing was.
    pub(super) fn open(&mut self, text: &str, run: &mut OpenRun) {
        if !text.is_empty() || self.text.is_empty() {
            *self = Self::default();
            self.type_text(if text.is_empty() { EXAMPLE } else { text }.to_owned());
        }
        run.playback.pause();
        run.close_panels();
        run.overlays.why = None;
        run.show_view(StageView::History);
        run.panel = Panel::OwnHistory;
    }

    /// Returns what the History view shows: the typed history while its card is open, and otherwise the run's.
    pub(super) fn focus(&self, run: &OpenRun) -> HistoryFocus {
        let choice = run.selection.rung;
        if run.shows_own_history() {
            let nothing = || Rc::new(Judged::of(TypedHistory::default(), PAGE_STEPS_MAX));
            let typed = Some(self.judged.clone().unwrap_or_else(nothing));
            return HistoryFocus {
                choice,
                typed,
                is_editable: self.problem.is_none(),
                ..HistoryFocus::default()
            };
        }
        let rungs = if run.cues().is_demo_as_written() {
            LADDER.map(Guarantee::Model).to_vec()
        } else {
            Vec::new()
        };
        let own = HistoryFocus { rungs, ..HistoryFocus::default() };
        let focus = run.mode.history_focus().unwrap_or(own);
        HistoryFocus { choice: choice.or(focus.choice), ..focus }
    }

    /// `depiction` is the picture in which the user acted.
    pub(super) fn update(
        &mut self,
        msg: HistoryMsg,
        depiction: &Depiction,
        run: &mut OpenRun,
        outbox: &mut Outbox,
    ) {
        match msg {
            HistoryMsg::Open => self.open("", run),
            HistoryMsg::Type(text) => self.type_text(text),
            HistoryMsg::Share => outbox.requests.push(Request::CopyLink(self.link())),
            HistoryMsg::ShowClash => {
                run.close_panels();
                run.show_view(StageView::History);
                let guarantee = Guarantee::Model(Consistency::Linearizable);
                run.selection.rung = Some(RungChoice { guarantee, proof: 0 });
            }
            HistoryMsg::Choose(choice) => run.selection.rung = Some(choice),
            HistoryMsg::NextValue(read) => _ = self.next_value(read),
            HistoryMsg::Nudge(handle, is_later) => {
                let mut times = times_in(depiction).into_keys();
                let next = if is_later {
                    times.find(|it| *it > handle.time)
                } else {
                    times.rfind(|it| *it < handle.time)
                };
                next.and_then(|time| self.move_end(handle, time));
            }
            HistoryMsg::Drag(handle, to) => {
                let times = self.drag.take().unwrap_or_else(|| times_in(depiction));
                let place = if handle.is_upright { to.y } else { to.x };
                let nearest = times.iter().min_by_key(|it| it.1.abs_diff(place));
                nearest.and_then(|(time, _)| self.move_end(handle, *time));
                self.drag = Some(times);
            }
            HistoryMsg::Release => self.drag = None,
        }
    }
}

/// Returns the times that one end of a request's bar can move to, each with its position in the picture. They're the
/// times already in the history, plus one unit before and after each.
fn times_in(depiction: &Depiction) -> BTreeMap<u64, i32> {
    let mut used = BTreeMap::new();
    for button in &depiction.stage.drawing.buttons {
        if let StageAction::History(HistoryAction::Move(handle)) = button.action {
            used.entry(handle.time).or_insert(handle.place);
        }
    }
    let mut times = used.clone();
    for (&time, &place) in &used {
        let step = |next: Option<(&u64, &i32)>| {
            next.map_or(STEP, |it| ((it.1 - place).abs() / 3).min(STEP))
        };
        times.entry(time.saturating_sub(1)).or_insert(place - step(used.range(..time).next_back()));
        let later = time.saturating_add(1);
        times.entry(later).or_insert(place + step(used.range(later..).next()));
    }
    times
}
