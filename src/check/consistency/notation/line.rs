//! Splits lines into names and requests.

use super::call::Call;
use super::cursor::Cursor;
use super::name::is_title;
use super::start::{StatedStarts, is_start_line};
use super::{Mistake, NotationError, Place};
use crate::check::consistency::{CLIENTS_MAX, REQUESTS_MAX};

pub(super) struct Entry<'a> {
    pub place: Place<'a>,
    pub name: Option<&'a str>,
    pub call: Call<'a>,
    /// Whether the entry's line begins to the right of the name above it.
    pub is_indented: bool,
}

/// Everything that was read from the text, with names and values still as they were typed.
#[derive(Default)]
pub(super) struct Draft<'a> {
    pub entries: Vec<Entry<'a>>,
    pub starts: StatedStarts<'a>,
    /// The client names that have no request after them on their line.
    pub lone_names: Vec<&'a str>,
    /// The names typed without a colon. Each may really be a request, which can only be decided once the keys are
    /// known.
    pub bare_names: Vec<Place<'a>>,
    /// The latest name, if it stood alone on its line. The lines below it belong to that client.
    heading: Option<&'a str>,
    /// The text column of the latest client name that began a line.
    name_column: Option<u64>,
}

impl<'a> Draft<'a> {
    pub fn read(text: &'a str) -> Result<Self, NotationError> {
        let mut draft = Self::default();
        for (line, found) in (1..).zip(text.lines()) {
            let mut cursor = Cursor::new(found).after_filler();
            cursor.attempt(Cursor::list_mark);
            cursor.skip_filler();
            if cursor.is_at_end() || is_time_axis(cursor) {
                continue;
            }
            if is_start_line(cursor.rest) {
                let error = || Place { line, found }.error(Mistake::Initial);
                draft.starts.read(cursor).ok_or_else(error)?;
            } else {
                draft.read_line(line, cursor)?;
            }
        }
        Ok(draft)
    }

    fn read_line(&mut self, line: usize, mut cursor: Cursor<'a>) -> Result<(), NotationError> {
        let start = Place { line, found: cursor.rest };
        let column = cursor.column();
        let before_name = cursor;
        let mut name = cursor.first_name();
        let mut waiting = name;
        if let Some(found) = name {
            if !before_name.until(cursor).ends_with(':') {
                self.bare_names.push(Place { line, found });
            }
            self.heading = None;
            self.name_column = Some(column);
        } else if !cursor.is_at_bar() {
            name = self.heading;
        }
        let is_indented = self.name_column.is_some_and(|it| it < column);
        loop {
            cursor.skip_filler();
            let place = Place { line, found: cursor.rest };
            if cursor.is_at_end() {
                break;
            }
            if let Some(next) = cursor.attempt(Cursor::short_name) {
                match waiting {
                    Some(title) if is_title(title) => self.add_lone_name(title, start)?,
                    Some(_) => return Err(start.error(Mistake::Table)),
                    None => {}
                }
                name = Some(next);
                waiting = name;
                continue;
            }
            let call = cursor.timed_call(name.is_some()).map_err(|it| place.error(it))?;
            if self.entries.len() == REQUESTS_MAX {
                return Err(place.error(Mistake::TooManyRequests));
            }
            self.entries.push(Entry { place, name, call, is_indented });
            waiting = None;
        }
        waiting.map_or(Ok(()), |name| self.add_lone_name(name, start))
    }

    fn add_lone_name(&mut self, name: &'a str, place: Place<'_>) -> Result<(), NotationError> {
        if is_title(name) {
            self.name_column = None;
            let is_first = self.entries.is_empty();
            return if is_first { Ok(()) } else { Err(place.error(Mistake::SecondHistory)) };
        }
        self.heading = Some(name);
        if super::number(&mut self.lone_names, name) == CLIENTS_MAX {
            return Err(place.error(Mistake::TooManyClients));
        }
        Ok(())
    }
}

/// Returns true for a diagram's "time --->".
fn is_time_axis(mut cursor: Cursor<'_>) -> bool {
    let has_label = cursor.word_among(&["time"]).is_some();
    cursor.eat(":");
    has_label && cursor.after_filler().is_at_end()
}
