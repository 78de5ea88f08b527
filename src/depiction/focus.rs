//! What a lesson's step is about. The stage shows that, instead of the last step's result.

use super::{HistoryFocus, Load, Omissions, ScalePlot};
use crate::dynamo::ids::{ClientId, NodeId, OpId};
use crate::sim::command::{Command, Invocation};
use crate::sim::traffic::{LatencyGoal, Traffic};
use crate::stage_view::{Chart, StageView};
use std::rc::Rc;

/// The inputs to the cluster's picture other than the run and the user's selection.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Extras {
    /// The IDs of messages to leave out. A slide that shows one round of messages hides those of later rounds.
    pub hidden_messages: Vec<u64>,
    pub plot: Option<Rc<ScalePlot>>,
    /// The result of replaying the run on a single-leader cluster, as (name of the original run's preset, load in the
    /// replay).
    pub leader_replay: Option<(&'static str, Rc<Load>)>,
    pub focus: Focus,
    /// The kind of value, such as a cart, that clients would write to a key that has none yet.
    pub values: super::ValueKind,
    pub history: HistoryFocus,
    pub sequence: super::SequenceFocus,
    pub purpose: Purpose,
}

impl Extras {
    /// Returns true if the Sequence view shows only the part of the run that the text beside it is about.
    pub(crate) const fn has_excerpt(&self) -> bool {
        self.purpose.is_lesson() || self.purpose.is_figure() && self.focus.first_event.is_some()
    }
}

/// What a picture is for. The presenter view shows `Workbench` and `Lesson` pictures in large type.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Purpose {
    #[default]
    Workbench,
    Lesson,
    /// An exported picture, on its own or as part of a series.
    Slide,
    /// The still picture that the link to a lecture's scene shows while the page loads.
    #[cfg_attr(target_arch = "wasm32", expect(dead_code, reason = "the program draws them"))]
    Poster,
    /// The diagram alone, for a page: no cards, hints or messages between discs.
    Figure,
}

impl Purpose {
    /// Returns true if the picture goes into a file, where nobody can click.
    pub(crate) const fn is_export(self) -> bool {
        !matches!(self, Self::Workbench | Self::Lesson)
    }

    pub(crate) const fn is_figure(self) -> bool {
        matches!(self, Self::Figure)
    }

    /// Returns false if the clients would only be cards in a figure. In the Sequence view, they have lanes.
    pub(crate) const fn shows_clients(self, view: StageView) -> bool {
        !self.is_figure() || matches!(view, StageView::Sequence)
    }

    pub(crate) const fn is_lesson(self) -> bool {
        matches!(self, Self::Lesson)
    }
}

/// What a lesson's step tells the cluster's picture to show or leave out. The default hides nothing and adds nothing.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Focus {
    /// The commands that the lesson step has yet to issue.
    pub upcoming: Vec<Command>,
    /// The clients that act before a story's next stop. They have a lane before they do.
    pub expected_clients: Vec<ClientId>,
    /// The number of requests that were sent before this lesson step and its setup began.
    pub earlier_requests: u32,
    /// The first trace event after the setup of the current lesson step or puzzle has played.
    pub first_event: Option<u32>,
    /// The earliest request that the lesson's step highlights or sends.
    pub first_request: Option<OpId>,
    pub omitted: Omissions,
    /// The ID of the message that decides the result of the lesson's step. Set only while playback is paused at that
    /// message.
    pub deciding: Option<u64>,
    /// The nodes that hold a copy in any step of the lesson. The picture has room for them from the first step on.
    pub holders: Vec<NodeId>,
    /// Whether a client's card says how long its request took.
    pub shows_waits: bool,
    pub chart: Option<Chart>,
    pub goal: Option<LatencyGoal>,
    /// Whether a practice question is about two clocks, so the Versions view shows only their counters.
    pub compares_clocks: bool,
    /// Whether the lesson's step highlights the key. If so, the ring shows the key's hash and which copies moved.
    pub explains_placement: bool,
    /// The two writes whose clocks the Versions view compares.
    pub compared: Option<[OpId; 2]>,
}

impl Focus {
    pub(crate) const fn is_earlier(&self, op: OpId) -> bool {
        op.0 < self.earlier_requests
    }

    pub(crate) fn upcoming_requests(&self) -> impl Iterator<Item = &Invocation> {
        self.upcoming.iter().filter_map(Command::request)
    }

    /// Returns true if an upcoming request will push an earlier one out of the Quorum view. `is_read` selects the key's
    /// last read, and otherwise its last write. An upcoming write replaces both, but an upcoming read replaces only the
    /// read.
    pub(crate) fn replaces_earlier(&self, key: &str, is_read: bool) -> bool {
        self.upcoming_requests().any(|it| *it.key == *key && (is_read || !it.operation.is_read()))
    }

    /// Returns the lesson step's next command that starts background traffic, as (index in `upcoming`, traffic settings).
    pub(crate) fn upcoming_traffic(&self) -> Option<(usize, Traffic)> {
        self.upcoming.iter().enumerate().find_map(|(at, command)| match command {
            Command::Traffic(traffic) => Some((at, (*traffic)?)),
            _ => None,
        })
    }
}
