//! Maps shortcuts to the same messages that the buttons send.

use super::App;
use crate::app::WatchedVisit;
use crate::app::{
    BranchMsg, ClientMsg, ClusterMsg, DemoState, FileMsg, FirstMinuteMsg, LessonMsg, Msg, Panel,
    Tab, TimeMsg, ViewMsg, VisitMsg, WhyMsg, WindowMove,
};
use crate::depiction::NodeState;
use crate::text::page::help::ShortcutAction;
use crate::ui::browser;
use crate::ui::components::{ACTION_SEARCH, Blank, open_demo, previous_demo, resume_demo};
use yew::Context;

fn is_about_screen(act: ShortcutAction) -> bool {
    use ShortcutAction::{Darken, Help, Present, Whiten};
    matches!(act, Present | Darken | Whiten | Help)
}

impl App {
    /// Runs a shortcut's action. Does nothing if the action has no target.
    pub(super) fn act(&mut self, act: ShortcutAction, key: &str, context: &Context<Self>) {
        let get = |client| Msg::Client(client, ClientMsg::Get);
        let put = |client| Msg::Client(client, ClientMsg::PutProposed);
        let msg = match act {
            ShortcutAction::StepForward | ShortcutAction::TogglePlay
                if self.model.is_in_first_minute() =>
            {
                Some(FirstMinuteMsg::Onward.into())
            }
            // Any other change to the run would contradict the first minute's narration.
            _ if self.model.is_in_first_minute() && !is_about_screen(act) => None,
            ShortcutAction::StepForward if key == "PageDown" => self.onward(),
            ShortcutAction::StepBack if key == "PageUp" => self.backward(),
            ShortcutAction::TogglePlay => Some(TimeMsg::TogglePlay.into()),
            ShortcutAction::StepForward => Some(TimeMsg::StepForward.into()),
            ShortcutAction::StepBack => Some(TimeMsg::StepBack.into()),
            ShortcutAction::ToStart => Some(TimeMsg::JumpToStart.into()),
            ShortcutAction::ToEnd => Some(TimeMsg::JumpToEnd.into()),
            ShortcutAction::StartOver => Some(FileMsg::StartOver.into()),
            ShortcutAction::Darken => self.go_blank(Blank::Black),
            ShortcutAction::Whiten => self.go_blank(Blank::White),
            ShortcutAction::Present => {
                self.present(!self.presents, context);
                None
            }
            ShortcutAction::ShowCode => Some(FileMsg::ShowCode.into()),
            ShortcutAction::Faster => Some(TimeMsg::Faster.into()),
            ShortcutAction::Slower => Some(TimeMsg::Slower.into()),
            ShortcutAction::GetFirst => self.client(0).map(get),
            ShortcutAction::PutFirst => self.client(0).map(put),
            ShortcutAction::GetSecond => self.client(1).map(get),
            ShortcutAction::PutSecond => self.client(1).map(put),
            ShortcutAction::SelectNode => {
                self.numbered_node(key).map(|id| ViewMsg::SelectNode(Some(id)).into())
            }
            ShortcutAction::KillOrRestart => self.kill_or_restart(),
            ShortcutAction::PauseOrResume => self.pause_or_resume(),
            ShortcutAction::CutOff => {
                self.selected_node().map(|(id, _)| ClusterMsg::CutOff(vec![id]).into())
            }
            ShortcutAction::Heal => Some(ClusterMsg::heal().into()),
            ShortcutAction::NextMessage => self.next_message(),
            ShortcutAction::BeNetwork => {
                let holds_all = self.model.depiction().network.is_yours;
                Some(ClusterMsg::hold_all(!holds_all).into())
            }
            ShortcutAction::DeliverNext => Some(ClusterMsg::DeliverNext.into()),
            ShortcutAction::AddStep if self.model.is_in_lesson() => None,
            ShortcutAction::AddStep => {
                self.open_panel(Panel::Network, context);
                browser::after_event(|| browser::focus(ACTION_SEARCH));
                None
            }
            ShortcutAction::Undo => Some(BranchMsg::Undo.into()),
            ShortcutAction::Redo => Some(BranchMsg::Redo.into()),
            ShortcutAction::FitTimeline => Some(ViewMsg::MoveWindow(WindowMove::Fit).into()),
            ShortcutAction::Help => {
                self.show_help(true);
                None
            }
            ShortcutAction::Escape => {
                self.close_topmost(context);
                None
            }
        };
        if let Some(msg) = msg {
            self.apply(msg, context);
        }
    }

    /// Returns the message for the Next button of a presenter's remote. Next advances the lesson or lecture, or else steps
    /// the run forward.
    fn onward(&self) -> Option<Msg> {
        Some(match self.demo_panel() {
            _ if self.model.is_in_lesson() => LessonMsg::Onward.into(),
            Some(_) if self.model.run().overlays().shares_clock() => WhyMsg::Close.into(),
            Some(demo) => match demo.state {
                DemoState::Waiting(_) | DemoState::Playing | DemoState::Changed => {
                    TimeMsg::Cue.into()
                }
                DemoState::Left => resume_demo(&demo.way_back?),
                DemoState::Over => open_demo(demo.slot.next.as_ref()?),
            },
            None if self.has_left_lesson() => LessonMsg::ShowTab(Tab::Lessons).into(),
            None => TimeMsg::StepForward.into(),
        })
    }

    /// Returns the message for the Back button of a presenter's remote. Back undoes a press of Next.
    fn backward(&self) -> Option<Msg> {
        Some(match self.demo_panel() {
            _ if self.model.is_in_lesson() => LessonMsg::Back.into(),
            Some(_) if self.model.run().overlays().shares_clock() => WhyMsg::Close.into(),
            Some(demo) => match demo.way_back.or(self.model.run().cues().earlier_stop()) {
                Some(bookmark) => resume_demo(&bookmark),
                None => previous_demo(&demo.slot)?,
            },
            None => TimeMsg::StepBack.into(),
        })
    }

    /// Blanks the screen and returns the message that pauses the run.
    fn go_blank(&mut self, blank: Blank) -> Option<Msg> {
        self.blank = Some(blank);
        // The first minute has no Play button and pauses automatically.
        (!self.model.is_in_first_minute()).then_some(TimeMsg::Pause.into())
    }

    fn client(&self, place: usize) -> Option<u16> {
        self.model.depiction().clients.get(place).map(|client| client.id)
    }

    /// Returns the node for a digit key, counting from 1.
    fn numbered_node(&self, key: &str) -> Option<u16> {
        let number: usize = key.parse().ok()?;
        let depiction = self.model.depiction();
        depiction.stage.nodes.get(number.checked_sub(1)?).map(|node| node.id)
    }

    fn selected_node(&self) -> Option<(u16, NodeState)> {
        let depiction = self.model.depiction();
        if let Some(node) = &depiction.node {
            return Some((node.id, node.state));
        }
        if !self.has_short_menus() {
            return None;
        }
        let node = depiction.stage.nodes.iter().find(|node| Some(node.id) == self.menu)?;
        Some((node.id, node.state))
    }

    fn kill_or_restart(&self) -> Option<Msg> {
        let (id, state) = self.selected_node()?;
        Some(match state {
            NodeState::Down => ClusterMsg::restart(id).into(),
            NodeState::Up | NodeState::Paused => ClusterMsg::Crash(id).into(),
        })
    }

    fn pause_or_resume(&self) -> Option<Msg> {
        let (id, state) = self.selected_node()?;
        match state {
            NodeState::Up => Some(ClusterMsg::pause(id).into()),
            NodeState::Paused => Some(ClusterMsg::resume(id).into()),
            NodeState::Down => None,
        }
    }

    /// Returns the action that selects the next in-flight message on the stage. After the last message, it wraps around to
    /// the first.
    fn next_message(&self) -> Option<Msg> {
        let depiction = self.model.depiction();
        let flights = &depiction.stage.flights;
        let selected = flights.iter().position(|flight| flight.selected);
        let next = selected.map_or(0, |place| (place + 1) % flights.len());
        flights.get(next).map(|flight| ViewMsg::SelectMessage(Some(flight.id)).into())
    }

    /// Closes the selected message, or else the selected node, or else the open panel.
    fn close_topmost(&mut self, context: &Context<Self>) {
        let depiction = self.model.depiction();
        if self.model.run().overlays().why().is_some() || self.model.run().overlays().shares_clock()
        {
            self.apply(WhyMsg::Close, context);
        } else if depiction.message.is_some() {
            self.apply(ViewMsg::SelectMessage(None), context);
        } else if depiction.node.is_some() {
            self.show_actions(None, context);
            self.apply(ViewMsg::SelectNode(None), context);
        } else if WatchedVisit::of(self.model.run()).is_some()
            && matches!(self.model.run().panel(), Panel::Home | Panel::Cards)
        {
            self.apply(VisitMsg::Leave, context);
        } else {
            self.leave_panel(context);
        }
    }
}
