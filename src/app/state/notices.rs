//! The notices on screen, and how long each lasts.
//!
//! A notice answers the use of a control, and ends with its subject. A refusal ends when that control is used again, and a
//! confirmation when any control is. Both end when another run takes the stage.

use crate::app::story::{RowEdit, StoryMsg, TextMsg};
use crate::app::{ClientMsg, ClusterMsg, MessageMsg, Msg, Notice, Tone, ViewMsg};
use crate::sim::names::contained;
use std::mem::{Discriminant, discriminant};
use std::rc::Rc;
use strum::EnumCount;

/// The maximum number of notices shown at once.
const NOTICES_MAX: usize = 5;

/// The subject of a notice. Each subject has at most one notice, so code can withdraw it without knowing its text.
#[derive(Clone, Copy, Debug, EnumCount)]
pub(in crate::app) enum Topic {
    Branches,
    /// The notice that a practice question must be answered first.
    AnswerFirst,
    /// The notice that says how much simulated time was skipped, or why none was.
    Time,
    /// The notice that a new run has replaced the old one, and that Undo brings the old one back. It's valid only until the
    /// user's next action.
    NewRun,
    /// The notice that choosing one of the classic quorum settings has turned sloppy quorums off.
    Sloppy,
    /// The notice that a dragged key has sprung back.
    Key,
    /// The notice that a long run is loading.
    Loading,
    /// What the user should know about the link that the browser is copying.
    Link,
}

/// A button or field that acts on the run, identified by the kind of message that it sends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::app) enum Control {
    Client(Discriminant<ClientMsg>),
    Cluster(Discriminant<ClusterMsg>),
    Message(Discriminant<MessageMsg>),
    Row(Discriminant<RowEdit>),
    Other(Discriminant<Msg>),
}

impl Control {
    /// Returns `None` if `msg` doesn't act on the run, such as one that plays it, looks at it or opens a file.
    pub fn of(msg: &Msg) -> Option<Self> {
        match msg {
            Msg::Client(_, msg) => Some(Self::Client(discriminant(msg))),
            Msg::Cluster(msg) => Some(Self::Cluster(discriminant(msg))),
            Msg::Message(_, msg) => Some(Self::Message(discriminant(msg))),
            Msg::Story(StoryMsg::Edit(_, edit)) => Some(Self::Row(discriminant(edit))),
            Msg::Story(StoryMsg::FromStart(msg)) => Self::of(msg),
            Msg::Story(StoryMsg::Text(text)) if *text != TextMsg::AddSteps => None,
            Msg::Story(_)
            | Msg::Branch(_)
            | Msg::Change(_)
            | Msg::Replay(_)
            | Msg::Risk(_)
            | Msg::Shop(_)
            | Msg::Values(_)
            | Msg::Wait(_) => Some(Self::Other(discriminant(msg))),
            _ => None,
        }
    }
}

/// A button in a notice.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct NoticeButton {
    /// The notice's ID.
    pub notice: u32,
    pub label: &'static str,
    pub messages: Vec<Msg>,
}

#[derive(Debug, Default)]
pub(in crate::app) struct Notices {
    shown: Vec<Notice>,
    next_id: u32,
    /// The ID of the latest notice about each `Topic`.
    latest: [Option<u32>; Topic::COUNT],
    /// The ID of the latest notice that says how much time passed.
    passed_time: Option<u32>,
    button: Option<NoticeButton>,
    /// The control whose message is being handled.
    control: Option<Control>,
    /// The ID of the first notice about the message that is being handled.
    first_new: u32,
    /// The control that each notice answers, by the notice's ID.
    answers: Vec<(u32, Control)>,
}

impl Notices {
    /// Returns the notices, oldest first.
    pub fn all(&self) -> &[Notice] {
        &self.shown
    }

    pub fn about(&self, topic: Topic) -> Option<&Notice> {
        self.shown.iter().find(|notice| Some(notice.id) == self.latest[topic as usize])
    }

    pub fn has_error(&self) -> bool {
        self.shown.iter().any(|notice| notice.tone == Tone::Error)
    }

    /// Makes the next notices answer `control`, and ends those that its use outdates.
    pub fn answer(&mut self, control: Option<Control>) {
        (self.control, self.first_new) = (control, self.next_id);
        let Some(used) = control else { return };
        for (id, answered) in &self.answers {
            self.shown.retain(|notice| {
                notice.id != *id || (*answered != used && notice.tone != Tone::Information)
            });
        }
        self.answers.retain(|(id, _)| self.shown.iter().any(|notice| notice.id == *id));
    }

    /// Ends the notices about the run that is leaving the stage. Warnings about a link, a file or the browser stay.
    pub fn leave_run(&mut self) {
        self.shown.retain(|notice| {
            let is_answer = self.answers.iter().any(|(id, _)| *id == notice.id);
            notice.id >= self.first_new || !(is_answer || notice.tone == Tone::Information)
        });
    }

    /// Adds a notice. It replaces an identical one, or else the oldest if there is no room.
    pub fn show(&mut self, tone: Tone, text: Rc<str>) {
        // An error can quote a file.
        let text: Rc<str> = contained(&text).into();
        let id = self.next_id;
        self.next_id = id.wrapping_add(1);
        self.shown.retain(|notice| notice.text != text);
        self.shown.push(Notice { id, tone, text });
        self.answers.extend(self.control.map(|control| (id, control)));
        let excess = self.shown.len().saturating_sub(NOTICES_MAX);
        self.shown.drain(..excess);
    }

    /// Adds a notice unless it's on screen, so that a recurring failure isn't announced again.
    pub fn show_once(&mut self, tone: Tone, text: &str) {
        if self.shown.iter().all(|notice| *notice.text != *text) {
            self.show(tone, text.into());
        }
    }

    /// Adds a notice in place of the previous one about `topic`.
    pub fn show_about(&mut self, topic: Topic, tone: Tone, text: Rc<str>) {
        self.withdraw(topic);
        self.latest[topic as usize] = Some(self.next_id);
        self.show(tone, text);
        // Loading goes on, whatever the user does next.
        if matches!(topic, Topic::Loading) && self.control.is_some() {
            self.answers.pop();
        }
    }

    /// Says that a link was copied. The page shows one notice at a time, so this one takes in what was said about that link.
    pub fn show_copied(&mut self, tone: Tone, text: &str) {
        let Some(remark) = self.about(Topic::Link).cloned() else {
            return self.show(tone, text.into());
        };
        self.withdraw(Topic::Link);
        let tone = if remark.tone == Tone::Information { tone } else { remark.tone };
        self.show(tone, format!("{text} {}", remark.text).into());
        if let Some(button) = self.button.take_if(|it| it.notice == remark.id) {
            // The first message dismisses the old notice.
            self.add_button(button.label, button.messages[1..].to_vec());
        }
    }

    /// Adds a button to the newest notice. Pressing it sends these messages and dismisses the notice.
    pub fn add_button(&mut self, label: &'static str, mut messages: Vec<Msg>) {
        let Some(notice) = self.shown.last().map(|it| it.id) else { return };
        messages.insert(0, ViewMsg::DismissNotice(notice).into());
        self.button = Some(NoticeButton { notice, label, messages });
    }

    #[cfg(any(target_arch = "wasm32", test))]
    pub fn button(&self) -> Option<&NoticeButton> {
        self.button.as_ref().filter(|button| self.shown.iter().any(|it| it.id == button.notice))
    }

    pub fn show_passed_time(&mut self, text: Rc<str>) {
        self.passed_time = Some(self.next_id);
        self.show_about(Topic::Time, Tone::Information, text);
    }

    pub fn without_passed_time(&self) -> Vec<Notice> {
        self.shown.iter().filter(|notice| Some(notice.id) != self.passed_time).cloned().collect()
    }

    pub fn withdraw(&mut self, topic: Topic) {
        if let Some(id) = self.latest[topic as usize].take() {
            self.dismiss(id);
        }
    }

    pub fn dismiss(&mut self, id: u32) {
        self.shown.retain(|notice| notice.id != id);
    }

    pub fn dismiss_errors(&mut self) {
        self.shown.retain(|notice| notice.tone != Tone::Error);
    }

    pub fn clear(&mut self) {
        self.shown.clear();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_topic_has_one_notice_whatever_its_text() {
        let mut notices = Notices::default();
        notices.show_about(Topic::AnswerFirst, Tone::Warning, "one".into());
        notices.show_about(Topic::Branches, Tone::Information, "two".into());
        notices.show_about(Topic::Branches, Tone::Information, "three".into());
        notices.show(Tone::Error, "four".into());
        notices.withdraw(Topic::AnswerFirst);
        let texts: Vec<&str> = notices.all().iter().map(|notice| &*notice.text).collect();
        assert_eq!(texts, ["three", "four"]);
    }
}
