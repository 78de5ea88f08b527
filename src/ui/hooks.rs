//! Custom hooks for element size, animation frames, media queries, canceling drags and wheel zoom.

mod escape;
mod frame;
mod glide;
mod media;
mod size;
mod wheel;

pub(crate) use escape::use_escape;
pub(crate) use frame::use_frame;
pub(crate) use glide::{Glide, use_glide, use_rescale};
pub(crate) use media::use_media;
pub(crate) use size::use_size;
pub(crate) use wheel::use_wheel_zoom;
