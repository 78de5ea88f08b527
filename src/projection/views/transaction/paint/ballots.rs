//! Writes each attempt's ballot and its end, the proposals that replicas still hold, and the time between requests.

use super::super::caption::client_of;
use super::super::rounds::{LEAD, Round, Transaction, number};
use super::{LINE, Painter, hue_of};
use crate::depiction::conditions::seat_number;
use crate::depiction::{Anchor, Hue, Role};
use crate::dynamo::paxos::{Phase, writer_of};
use crate::projection::facts::stored::unfinished_on;
use crate::projection::views::sheet::{NAME, NOTE, Slot};
use crate::text::page::conditions::{self as words, AttemptEnd};
use crate::text::page::seat;

impl Painter<'_, '_> {
    pub(super) fn ballots(&mut self, transaction: &Transaction<'_>, is_second: bool) {
        let mut attempts =
            transaction.begun(self.now).chunk_by(|one, next| one.ballot == next.ballot).peekable();
        while let Some(rounds) = attempts.next() {
            let (first, last) = (&rounds[0], &rounds[rounds.len() - 1]);
            let end = self.end_of(last);
            let hue = match end {
                AttemptEnd::Rejected => Hue::Warning,
                AttemptEnd::Wins => Hue::Good,
                _ => hue_of(is_second),
            };
            let texts = words::ballot(number(self.moment, first.ballot), end);
            let band = self.band((first.left, last.right), is_second);
            let (edge, top) = if is_second {
                (band.height + 1.0, band.height + 3.0)
            } else {
                (-1.0, -LINE - 2.0)
            };
            self.sheet.line(
                &[(band.left, band.top + edge), (band.right(), band.top + edge)],
                Role::Line,
                hue,
            );
            let until = self
                .grid
                .x(attempts.peek().map_or(transaction.width() + LEAD, |next| next[0].left));
            self.whole_text(
                Slot { width: until - band.left - 2.0, ..band.band(top, LINE) },
                NAME.hued(hue),
                &texts,
            );
        }
    }

    /// Draws a Paxos round trip as one stroke, with a mark on each replica that answered. Separate arrows for two requests
    /// would be unreadable in narrow columns.
    pub(super) fn votes(&mut self, round: &Round<'_>, is_second: bool) {
        let (x, start) =
            (self.grid.x(round.left.midpoint(round.right)), self.grid.client(is_second));
        let now = self.now;
        let unheard = round
            .acceptors
            .iter()
            .filter(|(event, node)| *event < now && round.answers(now).all(|it| it.from != *node));
        let heard = round.answers(now).map(|it| (it.from, it.rival));
        for (node, rival) in heard.chain(unheard.map(|(_, node)| (*node, None))) {
            let (y, hue) = (self.grid.node(node), hue_of(is_second));
            self.sheet.line(&[(x, start), (x, y)], Role::ThinLine, hue);
            match rival {
                Some(_) => self.cross((x, y), Hue::Warning),
                None => self.sheet.dots([(x, y)].into_iter(), super::SLOT, hue),
            }
        }
    }

    fn end_of(&self, last: &Round<'_>) -> AttemptEnd<'_> {
        match (last.rival(self.now), last.inherited, last.phase) {
            (Some(_), ..) => AttemptEnd::Rejected,
            (_, Some(writer), _) => AttemptEnd::Finishes(client_of(self.moment, writer)),
            (.., Phase::Commit) => AttemptEnd::Wins,
            (.., Phase::Propose) if last.value.is_none() => AttemptEnd::Empty,
            _ => AttemptEnd::Open,
        }
    }

    pub(super) fn notes(&mut self, transactions: &[Transaction<'_>]) {
        let corner =
            Slot { left: 0.0, top: self.grid.top, width: self.grid.x(LEAD) - 4.0, height: LINE };
        self.whole_text(
            corner,
            NAME,
            seat_number(&self.moment.selection.key).map(seat::name).as_slice(),
        );
        if let [_, second] = transactions
            && let Some(pause) = second.pause
        {
            let (left, top) = (self.grid.x(second.left - LEAD), self.grid.client(false) - LINE);
            self.sheet.line(
                &[(left, top), (left, self.grid.client(true))],
                Role::DashedLine,
                Hue::Neutral,
            );
            self.whole_text(
                Slot { left: left + 6.0, top, width: self.grid.right - left - 6.0, height: LINE },
                NOTE,
                &[words::later(pause)],
            );
        }
        // A dead node keeps a proposal that the others have finished.
        let mut rounds = transactions.iter().flat_map(|transaction| transaction.begun(self.now));
        if rounds.any(|it| it.inherited.is_some() && it.phase == Phase::Commit) {
            return;
        }
        for node in self.grid.nodes.clone() {
            let writer = unfinished_on(self.moment, node).and_then(writer_of);
            let Some(transaction) =
                transactions.iter().find(|transaction| Some(transaction.record.op) == writer)
            else {
                continue;
            };
            let Some(round) =
                transaction.begun(self.now).iter().rfind(|it| it.phase == Phase::Propose)
            else {
                continue;
            };
            let (text, x) =
                (words::done(Phase::Propose), self.grid.x(round.left.midpoint(round.right)));
            let pill = Slot::around(
                (x, self.grid.node(node)),
                self.sheet.width(NOTE, text) + 8.0,
                LINE - 1.0,
            );
            self.sheet.boxed(pill, 6.0, Role::Panel, Hue::Neutral);
            self.sheet.text(pill, Anchor::Middle, NOTE, &[text]);
        }
    }
}
