//! Icons on a 24x24 grid. They inherit the text color.

use super::data::variant;
use yew::prelude::*;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Icon {
    Start,
    Back,
    Play,
    Pause,
    Forward,
    End,
    Share,
    NewTab,
    Save,
    Lessons,
    Ring,
    View,
    Speak,
    More,
    Blank,
    Code,
    Close,
    Delete,
    Plus,
    Minus,
    Kill,
    Restart,
    CutOff,
    Heal,
    Check,
    Cross,
    Hint,
    Repair,
    Fork,
    Merge,
    Stale,
    Undo,
    Redo,
    Fit,
    Earlier,
    Later,
    Swap,
}

impl Icon {
    fn path(self) -> &'static str {
        match self {
            Self::Start => "M4 6v12M13 7l-5 5 5 5M20 7l-5 5 5 5",
            Self::Back => "M13 6l-8 6 8 6zM18 6v12",
            Self::NewTab => "M14 5h5v5M19 5l-8 8M10 6H5v13h13v-5",
            Self::Play => "M8 5.5l11 6.5-11 6.5z",
            Self::Pause => "M8 6v12M16 6v12",
            Self::Forward => "M11 6l8 6-8 6zM6 6v12",
            Self::End => "M20 6v12M11 7l5 5-5 5M4 7l5 5-5 5",
            Self::Share => "M12 15V4M8 7.5L12 4l4 3.5M6 12v7h12v-7",
            Self::Save => "M12 4v11M8 11.5l4 3.5 4-3.5M5 19h14",
            // An open book.
            Self::Lessons => {
                "M12 7c-2-1.500-4.500-2-8-2v12.500c3.500 0 6 .500 8 2 2-1.500 4.500-2 8-2V5c-3.500 0-6 .500-8 2v12.500"
            }
            Self::Ring => {
                "M12 4.500a7.500 7.500 0 1 0 0 15 7.500 7.500 0 0 0 0-15M12 3v3M18.500 15l-2.500-1.500M5.500 15L8 13.500"
            }
            // Stacked layers.
            Self::View => "M12 4l8 4-8 4-8-4zM4 12l8 4 8-4M4 16l8 4 8-4",
            // A lectern.
            Self::Speak => "M5 9h14l-2 5H7zM12 14v5M8 19.500h8M12 9V5.500",
            Self::More => "M5 11.500v1h1v-1zM11.500 11.500v1h1v-1zM18 11.500v1h1v-1z",
            // A screen, crossed out.
            Self::Blank => "M4 6h16v10H4zM9 19.500h6M5 19.500L19 3.500",
            // A QR code.
            Self::Code => "M5 5h5v5H5zM14 5h5v5h-5zM5 14h5v5H5zM14 14v2M18 14h1M16 18h3M14 19v.100",
            Self::Close | Self::Cross => "M6 6l12 12M18 6L6 18",
            Self::Delete => "M5 7h14M10 7V4.500h4V7M7 7l1 13h8l1-13",
            Self::Plus => "M12 6v12M6 12h12",
            Self::Minus => "M6 12h12",
            Self::Kill => "M12 4v8M7.500 6.800a7 7 0 1 0 9 0",
            Self::Restart => "M18.500 12a6.500 6.500 0 1 1-2-4.700M17 3.500v4h-4",
            Self::CutOff => "M4 12h5M15 12h5M12 4v3M12 17v3M10 9.500l4 5",
            // Two joined connectors.
            Self::Heal => "M3 12h5M16 12h5M11 7.500a4 4.500 0 1 0 0 9zM13 7.500a4 4.500 0 1 1 0 9z",
            Self::Check => "M5 12.500l4.500 4.500L19 7.500",
            Self::Hint => "M7 20V5h10l-3 3.500 3 3.500H7",
            Self::Repair => {
                "M18.500 12a6.500 6.500 0 0 1-12 3.500M5.500 12a6.500 6.500 0 0 1 12-3.500M18 4.500v4h-4M6 19.500v-4h4"
            }
            Self::Fork => "M6 12h5c4 0 4-6 8-6M11 12c4 0 4 6 8 6",
            Self::Merge => "M5 6c4 0 4 6 8 6h6M5 18c4 0 4-6 8-6",
            Self::Undo => "M9 5.500L4.500 10 9 14.500M5 10h9a5 5 0 0 1 0 10h-3",
            Self::Redo => "M15 5.500L19.500 10 15 14.500M19 10h-9a5 5 0 0 0 0 10h3",
            Self::Fit => "M4 9V5h4M20 9V5h-4M4 15v4h4M20 15v4h-4",
            Self::Swap => "M5 8.500h14l-3.500-3.500M19 15.500H5L8.500 19",
            Self::Earlier => "M14.500 6l-6 6 6 6",
            Self::Later => "M9.500 6l6 6-6 6",
            // A clock.
            Self::Stale => "M12 4a8 8 0 1 0 0 16 8 8 0 0 0 0-16M12 7.500v5l3 2",
        }
    }
}

/// Draws a decorative icon. The enclosing button provides the accessible name.
pub(crate) fn icon(icon: Icon) -> Html {
    html! {
        <svg class="icon" viewBox="0 0 24 24" aria-hidden="true" data-icon={variant(icon)}>
            <path d={icon.path()} />
        </svg>
    }
}
