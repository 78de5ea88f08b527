//! Draws a request's value and result outside its lane in an excerpt, so that they don't widen the diagram.

use super::context::DiagramContext;
use super::labels::{LARGE, Label, PADDING};
use super::lanes::OUTSIDE;
use super::painter::{LINE, Painter};
use super::spacing::OVERHANG;
use super::window::overlaps;
use crate::check::findings::Finding;
use crate::depiction::{Hue, QuorumResult, Role};
use crate::dynamo::ids::{Endpoint, OpId};
use crate::dynamo::message::RequestBody;
use crate::dynamo::precedence::replaces;
use crate::dynamo::version::Version;
use crate::projection::facts::key_trace::Call;
use crate::projection::views::sheet::{Slot, Style};
use crate::projection::why::end;
use crate::text::page::sequence as words;

/// Returns a caption's width. Neighboring parts share the padding between them.
pub(super) fn caption_width(parts: &[(Label, Style)]) -> f64 {
    parts.iter().map(|(label, _)| label.width() - PADDING).sum()
}

impl<'a> DiagramContext<'a> {
    /// Returns the version that a get found, if it found exactly one and that isn't a tombstone.
    fn found(self, call: &Call) -> Option<&'a Version> {
        let record = self.moment.index.ledger.get(call.request.op)?.record.as_ref()?;
        match (call.quorum.as_ref()?.result, &record.siblings[..]) {
            (QuorumResult::Found(1) | QuorumResult::Stale, [only]) if !record.is_deleted() => {
                Some(only)
            }
            _ => None,
        }
    }

    /// Returns true if a get found an older version than the get before it. If the diagram shows only an excerpt of the
    /// run, both gets must be from the same client.
    pub fn went_back(self, call: &Call) -> bool {
        if !self.moment.index.interprets {
            return false;
        }
        // Clocks alone can't always tell, because a seeded version may have none.
        let is_lesson = self.excerpt.is_some_and(|it| !it.is_example);
        let verdict = self.moment.index.odd_read(call.request.op).filter(|_| !is_lesson);
        if matches!(verdict, Some(Finding::BackwardRead { .. })) {
            return true;
        }
        let mut earlier = self.key_trace.calls.iter().rev().filter(|it| {
            (self.excerpt.is_none() || it.request.client == call.request.client)
                && it.span.end.is_some_and(|end| end < call.span.start)
        });
        let versioning = call.cluster.policy.versioning_of_copies();
        let pair =
            self.found(call).and_then(|own| Some((earlier.find_map(|it| self.found(it))?, own)));
        pair.is_some_and(|(new, old)| new.value != old.value && replaces(versioning, new, old))
    }

    /// Returns a request's caption: its value, and its result as of the first `past` columns of the diagram.
    pub fn caption(self, call: &Call, past: usize, is_lost: bool) -> Vec<(Label, Style)> {
        let has_ended = call.span.end.is_some_and(|it| it < past);
        let found = self.found(call).filter(|_| has_ended);
        let colored = |label, write: OpId| (label, LARGE.hued(self.hue(write)));
        let mut parts =
            Vec::from_iter(found.map(|it| colored(self.of_value("", &it.value), it.origin)));
        let mut asked = self.asked(call, past);
        if let RequestBody::Put { value, .. } = &call.request.ask
            && asked.value.is_some()
            && call.request.update().is_none()
            && call.request.condition().is_none()
        {
            asked.before = self.of_value("", value).before;
        }
        if asked.value.is_some() || call.is_merge {
            parts.push(colored(asked, call.request.op));
        }
        let Some(result) = call.quorum.as_ref().filter(|_| has_ended).map(|it| it.result) else {
            parts.push((Label::plain(words::WAITING), LARGE.hued(Hue::Accent)));
            return parts;
        };
        let verdict = match found {
            _ if is_lost => Some(Label::plain(words::LOST[0])),
            Some(_) if result == QuorumResult::Stale => Some(Label::plain(words::STALE)),
            Some(_) => self.went_back(call).then(|| Label::plain(words::OLDER)),
            None => Some(self.result(call)),
        };
        let hue = self.result_hue(call, result, is_lost);
        parts.extend(verdict.map(|it| (it, LARGE.hued(hue))));
        if let Some(end) = call.span.end
            && self.excerpt.is_some_and(|it| it.shows_waits)
        {
            let [start, end] = [call.span.start, end].map(|it| self.key_trace.columns[it].at);
            parts.push((Label::plain(words::took(end.since(start))), LARGE.hued(Hue::Neutral)));
        }
        parts
    }
}

impl Painter<'_> {
    /// Draws the requests' captions. Each starts where its bar does, unless the next caption or the window's edge
    /// pushes it left.
    pub fn draw_captions(&mut self) {
        let (context, window, visible) = (self.context, self.window, self.visible.clone());
        for (at, lane) in self.lanes.all.iter().enumerate() {
            let top = if at == 0 { lane.top() - OUTSIDE } else { lane.bottom() + OUTSIDE - LINE };
            let mut limit = window.right + PADDING;
            let calls = context.key_trace.calls.iter().rev().filter(|it| {
                end(Endpoint::Client(it.request.client)) == lane.owner
                    && overlaps(it.span, &visible)
            });
            for call in calls {
                let mut parts =
                    context.caption(call, window.columns.end, context.is_lost(call.request.op));
                while !parts.is_empty() && caption_width(&parts) > limit - window.left {
                    parts.pop();
                }
                let (start, width) = (window.x(call.span.start) - OVERHANG, caption_width(&parts));
                let mut left = start.max(window.left).min(limit - width);
                limit = left - PADDING;
                self.taken.push(Slot { left, top, width, height: LINE });
                for (label, style) in parts {
                    let room =
                        Slot { left: left - PADDING, top, width: label.width(), height: LINE };
                    self.write(&label, room, style, Some(Role::Backing));
                    left = room.right();
                }
            }
        }
    }
}
