//! How a mark is painted. A new role needs a rule in `www/stage.css` or `www/pieces.css`, and an arm in
//! `export/stage/roles.rs`.

use super::{Area, CardTone, Mark};
use std::rc::Rc;

/// The purpose of a drawn shape or text, which decides its style. A depiction stores the role as a string of CSS classes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::IntoStaticStr, strum::EnumString)]
#[strum(serialize_all = "kebab-case")]
pub(crate) enum Role {
    // Shapes of a view, in the shape's hue.
    /// A box with a thin neutral outline.
    #[strum(serialize = "panel-box")]
    Panel,
    /// A box outlined in its shape's hue.
    Frame,
    /// A dashed outline: something missing or down.
    Ghost,
    /// A translucent, outlined box. Overlapping washes show through each other.
    Wash,
    /// A translucent fill without an outline.
    Tint,
    /// A rack's fill. It's pale enough that an outdated cart's gray stands out on it.
    Rack,
    /// A pale fill.
    Soft,
    /// A fill in the full, opaque hue. Arrowheads use it too.
    Solid,
    /// A ring's arc in a pale hue.
    Faint,
    /// A fill in the picture's background color. It makes a shape or text stand out from what is behind it.
    Backing,
    Line,
    ThinLine,
    DashedLine,
    FaintLine,
    ThinDashes,
    /// Text in the page's normal text color.
    Ink,
    Muted,
    /// Text in the same hue as its shape.
    Hued,
    /// Text on a `Solid` box.
    OnSolid,

    // The pieces.
    Crown,
    Person,
    ClientName,
    /// The marker that shows which versions a client's context covers.
    Pin,
    #[strum(serialize = "chip version-0")]
    Chip0,
    #[strum(serialize = "chip version-1")]
    Chip1,
    #[strum(serialize = "chip version-2")]
    Chip2,
    #[strum(serialize = "chip version-3")]
    Chip3,
    /// A writer's name, in its version's color.
    #[strum(serialize = "letter version-0")]
    Letter0,
    #[strum(serialize = "letter version-1")]
    Letter1,
    #[strum(serialize = "letter version-2")]
    Letter2,
    #[strum(serialize = "letter version-3")]
    Letter3,
    Value,
    Place,
    Why,
    Status,
    #[strum(serialize = "status is-idle")]
    StatusIdle,
    #[strum(serialize = "status is-active")]
    StatusActive,
    #[strum(serialize = "status is-good")]
    StatusGood,
    #[strum(serialize = "status is-warning")]
    StatusWarning,
    #[strum(serialize = "status is-bad")]
    StatusBad,
    #[strum(serialize = "status is-warning clock-offset")]
    ClockOffset,

    Disc,
    #[strum(serialize = "disc is-replica")]
    DiscReplica,
    #[strum(serialize = "disc is-stand-in")]
    DiscStandIn,
    #[strum(serialize = "disc is-down")]
    DiscDown,
    #[strum(serialize = "disc is-paused")]
    DiscPaused,
    #[strum(serialize = "disc is-gone")]
    DiscLeft,
    #[strum(serialize = "name disc-name")]
    DiscName,
    #[strum(serialize = "name disc-name on-disc")]
    DiscNameOnFill,
    #[strum(serialize = "name disc-name is-stand-in")]
    DiscNameStandIn,
    #[strum(serialize = "name disc-name is-down")]
    DiscNameDown,
    CoordinatorRing,
    #[strum(serialize = "chip is-old")]
    ChipOld,
    /// The label for the value that a node answered with, before its copy changed.
    #[strum(serialize = "chip is-answer")]
    ChipAnswer,
    /// The label for a value that doesn't belong to a single version.
    #[strum(serialize = "chip is-unversioned")]
    ChipPlain,

    /// The line under a counter on which two siblings disagree.
    Disputed,
    /// A line from a node to its carts, when they didn't fit right beside it.
    Tether,
    #[strum(serialize = "card client-plate")]
    ClientPlate,
    Hub,
    #[strum(serialize = "hub is-good")]
    HubGood,
    #[strum(serialize = "hub is-warning")]
    HubWarning,
    #[strum(serialize = "hub is-bad")]
    HubBad,
    QuorumSlot,
    #[strum(serialize = "quorum-slot is-filled")]
    QuorumSlotFilled,
    #[strum(serialize = "quorum-slot is-missed")]
    QuorumSlotMissed,
    #[strum(serialize = "hop-arrow role-request")]
    ArrowRequest,
    #[strum(serialize = "hop-arrow role-reply")]
    ArrowReply,
    #[strum(serialize = "hop-arrow is-error")]
    ArrowError,
    #[strum(serialize = "hop-arrow role-hint")]
    ArrowHint,
    #[strum(serialize = "hop-arrow role-repair")]
    ArrowRepair,
    LossMark,

    // The ring.
    RingTrack,
    KeyWalk,
    StandInWalk,
    KeyName,
    KeyHash,
    KeptBy,
    Keepers,
    ArcOwner,
    NumberText,

    // Partitions and links.
    Tag,
    TagText,
    TagCross,
    LinkWord,
    LinkText,
}

impl Role {
    pub(crate) const fn status(tone: CardTone) -> Self {
        match tone {
            CardTone::Idle => Self::StatusIdle,
            CardTone::Active => Self::StatusActive,
            CardTone::Good => Self::StatusGood,
            CardTone::Warning => Self::StatusWarning,
            CardTone::Bad => Self::StatusBad,
        }
    }

    pub(crate) fn class(self) -> &'static str {
        self.into()
    }

    /// Returns a rounded box with this role's style.
    pub(crate) fn boxed(self, area: Area, corner: i32) -> Mark {
        Mark::Box { area, corner, role: self.class() }
    }

    /// Returns an SVG path with this role's style.
    pub(crate) fn path(self, path: impl Into<Rc<str>>) -> Mark {
        Mark::Path { path: path.into(), role: self.class() }
    }
}
