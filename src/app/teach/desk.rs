//! The teacher's drafts. Opening one never replaces another.

use crate::app::lectures::notes::NotesOrigin;
use crate::app::lectures::plan::LecturePlan;
use crate::scenario::{self, json};
use crate::text::page::teach as words;
use serde::{Deserialize, Serialize};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum DraftKind {
    Lecture,
    /// A lesson from the form that releases before 0.9 had. It can be saved as a file.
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
    #[serde(default, skip_serializing_if = "Option::is_none")]
    notes: Option<NotesOrigin>,
}

impl StoredDraft {
    fn of(id: u32, plan: &LecturePlan) -> Self {
        Self {
            id,
            kind: DraftKind::Lecture,
            title: plan.title.clone(),
            text: plan.text(),
            muted: Vec::new(),
            notes: plan.origin.clone(),
        }
    }

    /// Returns the name of the file of notes that the draft was made of, and whether it has been edited since.
    pub fn origin(&self) -> Option<(&str, bool)> {
        self.notes.as_ref().map(|it| (it.name.as_str(), !it.gave(&self.text)))
    }

    fn lecture(&self) -> Option<LecturePlan> {
        let mut plan = self.as_stored()?;
        plan.move_texts_into_stories();
        Some(plan)
    }

    fn as_stored(&self) -> Option<LecturePlan> {
        if self.kind != DraftKind::Lecture {
            return None;
        }
        let mut plan = LecturePlan::parse_as_stored(&self.text).ok()?;
        plan.origin.clone_from(&self.notes);
        Some(plan)
    }

    /// Returns a lesson's draft as a file. A question that was switched off isn't asked, and its texts become a comment.
    pub(super) fn lesson_file(&self) -> String {
        let Some(mut file) = scenario::fields_of(&self.text) else { return self.text.clone() };
        for (at, step) in file.lesson.iter_mut().flat_map(|it| &mut it.steps).enumerate() {
            if self.muted.contains(&at) {
                step.measure = None;
                let reasons = step.others.take().into_iter().flatten().map(|it| it.because);
                let texts = Vec::from_iter(
                    step.comment.take().into_iter().chain(step.ask.take()).chain(reasons),
                );
                step.comment = Some(words::unasked(&texts));
            }
            for text in [&mut step.say, &mut step.ask, &mut step.after, &mut step.note] {
                text.take_if(|it| it.trim().is_empty());
            }
        }
        scenario::written_for_people(&file)
    }
}

#[derive(Debug, Default)]
pub(crate) struct Desk {
    /// The stored drafts, with the most recently opened one first.
    pub drafts: Vec<StoredDraft>,
    /// The open draft's number and lecture.
    pub(in crate::app) open: Option<(u32, LecturePlan)>,
    /// A draft as it was before the last removal, kept for undo. What was removed is either the whole draft or one of its
    /// parts.
    pub removed: Option<StoredDraft>,
    /// The index of the part that was removed last. `None` if new notes replaced all parts.
    removed_at: Option<usize>,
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
            .and_then(StoredDraft::lecture)
            .map(|plan| (id, plan));
        self.open.is_some()
    }

    /// Opens a stored lecture without converting its parts, so that a run which an earlier release opened finds its own.
    pub(super) fn resume_as_stored(&mut self, id: u32) -> Option<&mut LecturePlan> {
        let draft = self.drafts.iter().find(|draft| draft.id == id);
        self.open = draft.and_then(StoredDraft::as_stored).map(|plan| (id, plan));
        self.lecture()
    }

    pub(super) fn resume_latest(&mut self) -> bool {
        self.drafts
            .iter()
            .find(|draft| draft.kind == DraftKind::Lecture)
            .map(|draft| draft.id)
            .is_some_and(|id| self.resume(id))
    }

    /// Opens a lecture as a new draft. If an equal draft is already stored, reuses that one.
    pub(super) fn begin(&mut self, mut plan: LecturePlan) {
        let text = plan.text();
        let equal = self.drafts.iter().find(|draft| draft.text == text);
        plan.origin = plan.origin.or_else(|| equal?.notes.clone());
        let unused = self
            .drafts
            .iter()
            .chain(&self.removed)
            .map(|draft| draft.id)
            .max()
            .unwrap_or(0)
            .saturating_add(1);
        self.open = Some((equal.map_or(unused, |it| it.id), plan));
    }

    /// Returns the name of a file of notes, if the open lecture has just had its first edit since that file gave it. Ask before
    /// [`Self::keep`].
    pub(in crate::app) fn just_left_notes(&self) -> Option<&str> {
        let (name, was_edited) = self.current()?.origin()?;
        let plan = &self.open.as_ref()?.1;
        let is_edited = !plan.origin.as_ref()?.gave(&plan.text());
        if is_edited && !was_edited { Some(name) } else { None }
    }

    /// Saves the open lecture as its draft. Returns true if that changed the drafts.
    pub(in crate::app) fn keep(&mut self) -> bool {
        let draft = self.open.as_ref().map(|(id, plan)| StoredDraft::of(*id, plan));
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
        (self.removed, self.removed_at) = (self.current().cloned(), Some(at));
        if let Some(plan) = self.lecture().filter(|plan| at < plan.parts.len()) {
            plan.parts.remove(at);
        }
    }

    /// Returns the former index of the part that was last removed from the open lecture. Returns `None` unless that removal
    /// can still be undone.
    pub(in crate::app) fn removed_part(&self) -> Option<usize> {
        let index = self.removed_at?;
        if self.can_restore_open() { Some(index) } else { None }
    }

    /// Returns true if new notes have just replaced the open lecture, and that can still be undone.
    pub(in crate::app) fn is_updated(&self) -> bool {
        self.removed_at.is_none() && self.can_restore_open()
    }

    fn can_restore_open(&self) -> bool {
        self.removed
            .as_ref()
            .zip(self.open.as_ref())
            .is_some_and(|(removed, open)| removed.id == open.0)
    }

    /// Opens a lecture that was made of notes. It replaces an unedited draft with the same file name and title, which holds
    /// nothing but that file's earlier text.
    pub(super) fn begin_or_update(&mut self, plan: LecturePlan) {
        let name = plan.origin.as_ref().map(|it| &it.name).filter(|it| !it.is_empty());
        let old = self.drafts.iter().find(|draft| {
            let is_unedited = |it: &NotesOrigin| Some(&it.name) == name && it.gave(&draft.text);
            draft.title == plan.title && draft.notes.as_ref().is_some_and(is_unedited)
        });
        let Some(old) = old.cloned() else { return self.begin(plan) };
        let (id, is_new) = (old.id, old != StoredDraft::of(old.id, &plan));
        if is_new {
            (self.removed, self.removed_at) = (Some(old), None);
        }
        self.open = Some((id, plan));
    }

    pub(super) fn restore(&mut self) {
        if let Some(draft) = self.removed.take() {
            self.open = draft.lecture().map(|plan| (draft.id, plan));
            if self.open.is_none() {
                self.put_first(draft);
            }
        }
    }

    pub(in crate::app) fn lecture(&mut self) -> Option<&mut LecturePlan> {
        Some(&mut self.open.as_mut()?.1)
    }
}
