//! What a client's card says in a lesson instead of its last result.

use super::{CardText, ClientCards};
use crate::depiction::CardTone;
use crate::dynamo::message::Outcome;
use crate::dynamo::precedence::replaces;
use crate::projection::live_versions::LiveVersions;
use crate::sim::client::{Client, Ended, OpKind};
use crate::sim::command::ClientOp;
use crate::sim::ledger::OpRecord;
use crate::text::log;
use crate::text::page::{self, ClientResult};

impl ClientCards<'_> {
    pub(super) fn in_lesson(&self, client: &Client) -> Option<CardText> {
        match client.ended {
            _ if !self.purpose.is_lesson() || !client.pending.is_empty() => None,
            Some(ended) if !self.focus.is_earlier(ended.op) => self.odd_read(client, ended),
            _ => self.before_its_turn(client),
        }
    }

    /// Adds the duration of a successful request to the client's card, if the lesson is about waiting times.
    pub(super) fn add_wait(&self, client: &Client, content: &mut CardText) {
        let ended =
            client.ended.filter(|_| self.focus.shows_waits && content.tone == CardTone::Good);
        if let Some(request) = ended.and_then(|it| self.index.ledger.get(it.op))
            && let Some(end) = request.completed_at
        {
            content.result.insert(
                0,
                page::result_with_time(&content.result[0], end.since(request.invoked_at)),
            );
        }
    }

    /// Returns the text for a client's card before a lesson step plays: its upcoming request, or else "idle". Returns
    /// `None` if the card should stay unchanged. For example, it stays after a write to the shown key, if that write may
    /// have been stored.
    fn before_its_turn(&self, client: &Client) -> Option<CardText> {
        let Some(next) = self.focus.upcoming_requests().find(|it| it.client == client.id) else {
            let matters = |it: &Ended| {
                it.key == self.key
                    && it.kind != OpKind::Get
                    && matches!(it.outcome, Outcome::Ok | Outcome::Unknown)
            };
            let idle =
                |_| CardText::of(page::client_result(&ClientResult::Idle, ""), CardTone::Idle);
            return client.ended.filter(|it| !matters(it)).map(idle);
        };
        let carts = match &next.operation {
            ClientOp::Put { value, .. } if !value.is_tombstone() => {
                vec![LiveVersions::default().bare(value)]
            }
            _ => Vec::new(),
        };
        let via = next.via.and_then(|node| self.world.names().nodes.get(usize::from(node.0)));
        Some(CardText {
            carts,
            ..CardText::of(page::upcoming(&next.operation, via.map(AsRef::as_ref)), CardTone::Idle)
        })
    }

    /// Returns the text for a client's card after a surprising read. Such a read returned an older value than the client's
    /// previous read, or was the stale one among concurrent reads.
    fn odd_read(&self, client: &Client, ended: Ended) -> Option<CardText> {
        let is_read = |it: &&OpRecord| {
            (it.client, it.key, it.kind, it.outcome)
                == (client.id, self.key, OpKind::Get, Some(Outcome::Ok))
        };
        let last = self.index.ledger.get(ended.op).filter(is_read)?;
        let others = || {
            self.index
                .ledger
                .iter()
                .filter(is_read)
                .filter(|it| it.completed_event < last.completed_event)
        };
        let is_before = |it: &&OpRecord| it.completed_event < Some(last.invoked_event);
        if let Some(stale) =
            others().find(|it| !is_before(it) && self.index.stale.contains_key(&it.op))
        {
            return Some(self.stale(client, Ended { op: stale.op, ..ended }));
        }
        let previous = others().rfind(is_before)?;
        let ([newer], [older]) =
            (&previous.record.as_ref()?.siblings[..], &last.record.as_ref()?.siblings[..])
        else {
            return None;
        };
        let is_backward = newer.value != older.value
            && replaces(self.world.cluster().policy.versioning_of_copies(), newer, older);
        let (result, why) = page::went_back(&log::value(&newer.value), &log::value(&older.value));
        is_backward.then(|| CardText { why, ..CardText::of(result, CardTone::Warning) })
    }
}
