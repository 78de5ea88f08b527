//! Guided runs other than lessons: the first-minute intro and the lecture scenes.

mod first_minute;
mod scene;

pub(in crate::app) use scene::own_cues;
