//! The guided runs besides lessons: the first minute, and the scenes of a lecture.

mod first_minute;
mod lecture;
