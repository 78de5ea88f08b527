//! How far a scene of the lecture has been played.

use crate::time::SimTime;
use std::rc::Rc;

/// The scene on the stage.
#[derive(Debug)]
pub(in crate::app) struct Lecture {
    pub number: usize,
    pub watch: Rc<str>,
    /// The commands of the file. More mean that the lecturer has acted.
    pub commands: usize,
    /// Where playback stops: right before each cue, and at the end.
    pub stops: Vec<SimTime>,
    /// Where the cue that is playing ends.
    pub until: Option<SimTime>,
}
