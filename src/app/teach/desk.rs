//! The teacher's drafts of lectures and lessons. Opening one never replaces another.

use super::record::Recording;
use crate::app::lectures::plan::LecturePlan;
use crate::scenario::{self, json};
use serde::{Deserialize, Serialize};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum DraftKind {
    Lecture,
    Lesson,
}

/// A draft of a teacher's form, in the format that the browser stores.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct StoredDraft {
    pub id: u32,
    pub kind: DraftKind,
    pub title: String,
    text: String,
    /// The indexes of a lesson's steps whose questions are switched off.
    muted: Vec<usize>,
}

#[derive(Debug)]
pub(in crate::app) enum Form {
    Lecture(LecturePlan),
    Lesson(Box<Recording>),
}

impl Form {
    fn read(draft: &StoredDraft) -> Option<Self> {
        Some(match draft.kind {
            DraftKind::Lecture => Self::Lecture(LecturePlan::parse(&draft.text).ok()?),
            DraftKind::Lesson => Self::Lesson(Recording::open(
                scenario::fields_of(&draft.text)?,
                draft.muted.clone(),
            )?),
        })
    }

    fn stored(&self, id: u32) -> StoredDraft {
        let (kind, title, text, muted) = match self {
            Self::Lecture(plan) => (DraftKind::Lecture, &*plan.title, plan.text(), Vec::new()),
            Self::Lesson(lesson) => {
                (DraftKind::Lesson, lesson.title(), lesson.draft(), lesson.muted.clone())
            }
        };
        StoredDraft { id, kind, title: title.to_owned(), text, muted }
    }
}

#[derive(Debug, Default)]
pub(crate) struct Desk {
    /// The stored drafts, with the most recently opened one first.
    pub drafts: Vec<StoredDraft>,
    /// The open draft's number and form.
    pub(in crate::app) open: Option<(u32, Form)>,
    /// A draft as it was before the last removal, kept for undo. What was removed is either the whole draft or one of its
    /// parts.
    pub removed: Option<StoredDraft>,
    /// The index of the part that was removed last.
    removed_at: usize,
    /// The built-in lesson that is being fetched for editing.
    pub(in crate::app) awaited: Option<String>,
    /// The drafts as last read from the browser's storage, still serialized.
    recalled: String,
}

impl Desk {
    pub fn write(&self) -> String {
        json::or_panic(json::compact(&self.drafts))
    }

    /// Loads the drafts that this or another tab has stored. Does nothing if the stored text is unchanged, so that a
    /// failed store doesn't roll back any edits.
    pub(in crate::app) fn recall(&mut self, stored: String) {
        if stored != self.recalled
            && let Ok(drafts) = serde_json::from_str(&stored)
        {
            let before = self.current().cloned();
            self.drafts = drafts;
            self.recalled = stored;
            if let Some(id) =
                self.current().filter(|now| Some(*now) != before.as_ref()).map(|it| it.id)
            {
                self.resume(id);
            }
        }
    }

    fn current(&self) -> Option<&StoredDraft> {
        let (id, _) = self.open.as_ref()?;
        self.drafts.iter().find(|draft| draft.id == *id)
    }

    /// Opens a stored draft. Returns false if there's none with this number.
    pub(in crate::app) fn resume(&mut self, id: u32) -> bool {
        self.open = self
            .drafts
            .iter()
            .find(|draft| draft.id == id)
            .and_then(Form::read)
            .map(|form| (id, form));
        self.open.is_some()
    }

    pub(super) fn resume_latest(&mut self, kind: DraftKind) -> bool {
        self.drafts
            .iter()
            .find(|draft| draft.kind == kind)
            .map(|draft| draft.id)
            .is_some_and(|id| self.resume(id))
    }

    /// Opens a form as a new draft. If an equal draft is already stored, reuses that one.
    pub(super) fn begin(&mut self, form: Form) {
        let text = form.stored(0).text;
        let unused = self
            .drafts
            .iter()
            .chain(&self.removed)
            .map(|draft| draft.id)
            .max()
            .unwrap_or(0)
            .saturating_add(1);
        self.open = Some((
            self.drafts.iter().find(|draft| draft.text == text).map_or(unused, |it| it.id),
            form,
        ));
    }

    /// Saves the open form's contents as its draft. Returns true if that changed the drafts.
    pub(in crate::app) fn keep(&mut self) -> bool {
        let draft = self.open.as_ref().map(|(id, form)| form.stored(*id));
        let Some(draft) = draft.filter(|it| Some(it) != self.drafts.first()) else { return false };
        // Bringing a part back would undo what was typed since.
        let before = self.current().cloned();
        self.removed.take_if(|it| it.id == draft.id && Some(&*it) != before.as_ref());
        self.put_first(draft);
        true
    }

    fn put_first(&mut self, draft: StoredDraft) {
        self.drafts.retain(|other| other.id != draft.id);
        self.drafts.insert(0, draft);
    }

    pub(super) fn remove(&mut self, id: u32) {
        self.removed =
            self.drafts.iter().position(|draft| draft.id == id).map(|at| self.drafts.remove(at));
        self.open = None;
    }

    pub(super) fn remove_part(&mut self, at: usize) {
        (self.removed, self.removed_at) = (self.current().cloned(), at);
        if let Some(plan) = self.lecture().filter(|plan| at < plan.parts.len()) {
            plan.parts.remove(at);
        }
    }

    /// Returns the former index of the part that was last removed from the open lecture. Returns `None` unless that removal
    /// can still be undone.
    pub(in crate::app) fn removed_part(&self) -> Option<usize> {
        (self.removed.as_ref()?.id == self.open.as_ref()?.0).then_some(self.removed_at)
    }

    pub(super) fn restore(&mut self) {
        if let Some(draft) = self.removed.take() {
            self.open = Form::read(&draft).map(|form| (draft.id, form));
        }
    }

    pub(in crate::app) fn lecture(&mut self) -> Option<&mut LecturePlan> {
        if let (_, Form::Lecture(plan)) = self.open.as_mut()? { Some(plan) } else { None }
    }

    pub(in crate::app) fn lesson(&mut self) -> Option<&mut Recording> {
        if let (_, Form::Lesson(lesson)) = self.open.as_mut()? { Some(lesson) } else { None }
    }
}
