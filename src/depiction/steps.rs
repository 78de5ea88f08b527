//! The kinds of step that a user can add, and why a list of steps can't be edited.

use strum::{IntoStaticStr, VariantArray};

#[derive(Clone, Copy, Debug, PartialEq, Eq, IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub(crate) enum Lock {
    /// The run is a prepared lecture scene. Listing its steps would give away what happens next.
    Scene,
    Traffic,
    ManualDelivery,
    TooLong,
}

/// A kind of step that a user can add, in the order that the page lists them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, IntoStaticStr, VariantArray)]
#[strum(serialize_all = "kebab-case")]
pub(crate) enum Action {
    Put,
    Get,
    Delete,
    Merge,
    Kill,
    Restart,
    Pause,
    Resume,
    Slow,
    Wipe,
    Restore,
    Clock,
    Split,
    CutOff,
    Partition,
    Heal,
    Link,
    Network,
    Messages,
    Join,
    Leave,
    Replace,
    Compare,
    CleanUp,
    Promote,
    Follow,
    Place,
    AskClass,
    Wait,
    Rule,
    StoreCarts,
    Shop,
    AddClient,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ActionGroup {
    Requests,
    Nodes,
    Network,
    Cluster,
    Other,
}

impl Action {
    pub const fn group(self) -> ActionGroup {
        use Action as A;
        match self {
            A::Put | A::Get | A::Delete | A::Merge => ActionGroup::Requests,
            A::Kill
            | A::Restart
            | A::Pause
            | A::Resume
            | A::Slow
            | A::Wipe
            | A::Restore
            | A::Clock => ActionGroup::Nodes,
            A::Split | A::CutOff | A::Partition | A::Heal | A::Link | A::Network | A::Messages => {
                ActionGroup::Network
            }
            A::Join
            | A::Leave
            | A::Replace
            | A::Compare
            | A::CleanUp
            | A::Promote
            | A::Follow
            | A::Place => ActionGroup::Cluster,
            A::AskClass | A::Wait | A::Rule | A::StoreCarts | A::Shop | A::AddClient => {
                ActionGroup::Other
            }
        }
    }
}
