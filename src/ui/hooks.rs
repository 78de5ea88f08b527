//! Hooks for what Yew has none for: the size of an element, animation frames, media queries, the end
//! of a drag, a column that stands still, and zoom by wheel.

mod brief;
mod escape;
mod frame;
mod media;
mod size;
mod steady;
mod wheel;

pub(crate) use brief::use_brief_opening;
pub(crate) use escape::use_escape;
pub(crate) use frame::use_frame;
pub(crate) use media::use_media;
pub(crate) use size::use_size;
pub(crate) use steady::use_steady;
pub(crate) use wheel::use_wheel_zoom;
