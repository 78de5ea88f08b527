//! Shows an edited story's run, alone or beside the run as it was.

use super::teacher_lines::follow;
use super::{Original, Revised};
use crate::app::document::Document;
use crate::app::document::Edit;
use crate::app::state::notices::Topic;
use crate::app::state::side_by_side::{self, Replay, SideBySide};
use crate::app::time_travel::travel::Reviser;
use crate::projection::Selection;
use crate::projection::systems;
use crate::sim::command::Command;
use crate::sim::history::Logged;
use crate::sim::story::with_replies;
use crate::text::page::setup as words;
use std::collections::VecDeque;
use std::rc::Rc;

impl Reviser<'_> {
    /// Has `revised`, an edit of `original`, played, and shows the new run. Returns `None` if the current run stays.
    pub(in crate::app) fn replay_story(
        &mut self,
        original: &Original,
        mut revised: Revised,
    ) -> Option<()> {
        let Revised { story, header, description } = &mut revised;
        let (old_lines, open) =
            (original.header.lines(), self.steps.open_line_place(self.document));
        let followed = || follow(old_lines, [original.story(), story], open);
        let lines = description.lines.take().unwrap_or_else(followed);
        if header.lines() != lines {
            *header = Rc::new(header.with_lines(lines));
        }
        (story.preset, story.setup) = (header.preset, header.setup.clone());
        if story == original.story() && header.lines() == old_lines {
            return None;
        }
        self.show_edition(Edit::Replay(original, Box::new(revised)))
    }

    /// Applies an edit that makes a new edition, and shows it. Undo leads back to the old one.
    pub(super) fn show_edition(&mut self, edit: Edit<'_>) -> Option<()> {
        let open = self.steps.open;
        if !self.travel(edit) {
            return None;
        }
        // The next action plays on.
        self.playback.hold();
        self.outbox.notices.withdraw(Topic::Branches);
        self.outbox.notices.withdraw(Topic::Time);
        self.steps.open = open.filter(|id| self.document.story().step(*id).is_some());
        (self.steps.open_line, self.steps.question_place) = (None, None);
        Some(())
    }
}

/// Returns the run before and after its last edit, side by side.
pub(in crate::app) fn beside_last_edition(
    document: &Document,
    selection: &Selection,
) -> Option<SideBySide> {
    let edit = Rc::clone(document.editions().last_action(document.history())?);
    let mut old = with_replies(document.history().copy_of(edit.before.position)?);
    // A setting after the last request affected nothing, and its headline would misname the run.
    let is_setting = |it: &Logged| matches!(*it.command, Command::Set(_) | Command::Network(_));
    while old.commands().last().is_some_and(is_setting) && old.retract() {}
    let new = document.history().copy_of(document.history().position())?;
    let presets = [
        document.editions().header(document.history().root_of(edit.before.position)?)?.preset,
        document.header().preset,
    ];
    let end = old.world().now().max(new.world().now());
    let selection = selection.without_picks();
    let mut sides =
        SideBySide::new([old, new].map(|it| Replay::new(it, VecDeque::new())), end, selection);
    let runs = sides.runs.each_mut().map(|Replay { history, cache, .. }| systems::Side {
        ledger: cache.ledger(history),
        history,
    });
    let both = systems::Both {
        presets,
        sides: runs,
        counterparts: &edit.summary.counterparts,
        remarks: &[],
    };
    let (difference, counterparts) = both.first_difference().unzip();
    let summary = side_by_side::Summary {
        change: words::SIDES_TITLE.into(),
        difference,
        outcomes: both.outcomes(),
    };
    (sides.differing, sides.summary) = (counterparts.unwrap_or_default(), Some(summary));
    sides.draw();
    Some(sides)
}
