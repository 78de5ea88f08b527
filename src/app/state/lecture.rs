//! The playback state of a lecture scene.

use crate::time::SimTime;
use std::rc::Rc;

#[derive(Debug)]
pub(in crate::app) struct Lecture {
    pub number: usize,
    pub watch: Rc<str>,
    /// The number of scripted commands. Any further commands were issued by the lecturer.
    pub commands: usize,
    /// Where playback stops: right before each cue, and at the end.
    pub stops: Vec<SimTime>,
    /// The end of the current cue.
    pub until: Option<SimTime>,
}
