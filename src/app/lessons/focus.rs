//! Tells the stage what the open step is about.

use super::state::open::{OpenLesson, Part};
use crate::checked::narrow;
use crate::depiction::{Focus, Omissions, Omit};
use crate::dynamo::ids::OpId;
use crate::lesson::{Act, Look};
use crate::scenario::Script;
use crate::scenario::format::ShowWord;
use crate::sim::history::History;

impl OpenLesson {
    pub(in crate::app) fn focus(&self, history: &History) -> Focus {
        let lesson = &self.lesson;
        let at = self.at;
        let focus = Focus {
            shows_waits: self.shows(ShowWord::Waits),
            omitted: self.omitted(),
            deciding: self.hold.message(),
            holders: self.holders.clone(),
            chart: lesson.chart(at),
            ..Focus::default()
        };
        if self.phase.has_recap() {
            return focus;
        }
        let Part::Step(step) = self.part() else {
            let first_event =
                self.begun.get(&lesson.steps().len()).map(|run| run.history.world().trace_length());
            return Focus {
                first_event,
                goal: lesson.puzzle().and_then(|it| it.latency_goal()),
                ..focus
            };
        };
        // A learner who has rewound into an earlier step wants to see it.
        let begun = self
            .begun
            .get(&at)
            .map(|run| &run.history)
            .filter(|it| it.cursor() <= history.cursor());
        let Some(begun) = begun else { return focus };
        let mut upcoming = step.script().map(Script::commands).unwrap_or_default();
        let issued = history.done().len().saturating_sub(begun.done().len());
        // After a move of the learner's, counting commands no longer tells how far the script is.
        let is_unknown = self.detour.is_some() && issued > 0 || self.is_over();
        upcoming.drain(..if is_unknown { upcoming.len() } else { issued.min(upcoming.len()) });
        let earlier_requests =
            begun.world().next_op().0.saturating_sub(narrow(self.own_requests()));
        let highlighted = step.look.iter().filter_map(|look| match look {
            Look::Messages(index) => self.operations.get(*index as usize).copied(),
            _ => None,
        });
        Focus {
            upcoming,
            first_request: highlighted.chain([OpId(earlier_requests)]).min(),
            earlier_requests,
            explains_placement: step.look.contains(&Look::Key),
            compared: step.compared(&self.operations),
            first_event: Some(begun.world().trace_length()),
            ..focus
        }
    }

    fn omitted(&self) -> Omissions {
        let mut omitted = self.omitted_in_part;
        omitted.add_if(Omit::Tail, !self.is_over() && self.lesson.asks_tail(self.at));
        omitted
    }

    /// Decides which details the cluster's picture hides throughout the current lesson part.
    pub(super) fn choose_omissions(&mut self) {
        let mut omitted = Omissions::default();
        for (part, word) in [
            (Omit::Sentences, ShowWord::Sentences),
            (Omit::Quorum, ShowWord::Quorum),
            (Omit::Coordinator, ShowWord::Coordinator),
            (Omit::Suspicion, ShowWord::Suspicion),
            (Omit::Forwarding, ShowWord::Forwarding),
            (Omit::Handoff, ShowWord::Handoff),
            (Omit::Repair, ShowWord::Repair),
        ] {
            omitted.add_if(part, !self.shows(word));
        }
        let is_step = matches!(self.part(), Part::Step(_));
        for part in [Omit::Outlook, Omit::PlainPuts, Omit::Meetings] {
            omitted.add_if(part, !is_step);
        }
        omitted.add_if(Omit::Tail, self.lesson.asks_tail(self.at + 1));
        omitted.add_if(Omit::RepairMessages, self.hides_repairs());
        omitted.add_if(Omit::IdleClients, is_step);
        omitted.add_if(Omit::EarlierRequests, true);
        omitted.add_if(Omit::Panels, true);
        self.omitted_in_part = omitted;
    }

    pub(super) fn hides_repairs(&self) -> bool {
        self.lesson.lists_shown() && !self.shows(ShowWord::Repair)
    }

    /// Counts the earlier requests that stay in the picture while a lesson step plays. These are the requests in the step's
    /// setup. If the step changes nothing, the count also includes the last step that did change something.
    fn own_requests(&self) -> usize {
        let requests = |script: Option<&Script>| {
            script.iter().flat_map(|it| it.commands()).filter(|it| it.request().is_some()).count()
        };
        let mut count = 0;
        for (back, step) in self.lesson.steps()[..=self.at].iter().rev().enumerate() {
            let played =
                if let Act::You(task) = &step.act { Some(&task.show) } else { step.script() };
            count += requests(step.setup.as_ref()) + requests(played.filter(|_| back > 0));
            if step.setup.is_some() || step.script().is_some_and(|it| !it.commands().is_empty()) {
                break;
            }
        }
        count
    }
}
