//! Reads a request's times: a bar around it, or numbers after it.

use super::Mistake;
use super::call::Call;
use super::cursor::{Cursor, DASHES};
use crate::check::consistency::Span;

impl<'a> Cursor<'a> {
    pub fn is_at_bar(self) -> bool {
        self.rest.starts_with(['|', '['])
    }

    pub fn timed_call(&mut self, is_expected: bool) -> Result<Call<'a>, Mistake> {
        if self.is_at_bar() {
            return self.bar();
        }
        let mut call = self.call(is_expected).ok_or(Mistake::NotARequest)?;
        if self.eat("@") {
            call.span = Some(self.span().ok_or(Mistake::Times)?);
        }
        Ok(call)
    }

    fn bar(&mut self) -> Result<Call<'a>, Mistake> {
        let start = self.column();
        let close = if self.rest.starts_with('[') { ']' } else { '|' };
        self.rest = &self.rest[1..];
        self.skip_filler();
        let mut call = self.call(true).ok_or(Mistake::Bar)?;
        self.skip_filler();
        call.span = Some(Span { call: start, reply: Some(self.column()) });
        let after = self.rest.strip_prefix(close).ok_or(Mistake::Bar)?;
        // One stroke can end a bar and begin the next.
        let is_shared = close == '|'
            && after.starts_with(DASHES)
            && Self::new(after).after_filler().call(true).is_some();
        if !is_shared {
            self.rest = after;
        }
        Ok(call)
    }

    fn span(&mut self) -> Option<Span> {
        let call = self.time()?;
        let instant = Span { call, reply: Some(call) };
        let Some(after) = self.rest.trim_start().strip_prefix(DASHES) else { return Some(instant) };
        if !after.trim_start().starts_with(|it: char| it.is_ascii_digit() || it == '?') {
            // "@3-" lacks its end, but a longer line or an arrow is filler.
            let is_filler = !self.rest.starts_with(DASHES)
                || after.starts_with(DASHES)
                || after.starts_with('>');
            return is_filler.then_some(instant);
        }
        self.rest = after;
        let reply = if self.eat("?") { None } else { Some(self.time().filter(|it| *it >= call)?) };
        Some(Span { call, reply })
    }

    fn time(&mut self) -> Option<u64> {
        self.skip_spaces();
        self.take_while(|it| it.is_ascii_digit() || it == '.').trim_end_matches('.').parse().ok()
    }
}
