//! The content of a client's card: its name and the result of its last request, with the cart or the reason
//! for failure.

mod in_lesson;
mod shoppers;

pub(super) use shoppers::shoppers;

use super::clocks;
use super::facts::ClientRow;
use super::live_versions::{LiveVersions, Source};
use super::nodes::{activity, activity_of, request_kind};
use super::partition::Groups;
use super::request::Coordinator;
use super::trace_index::{Subject, TraceIndex};
use super::view::Selection;
use crate::check::why::returned_items;
use crate::depiction::conditions::seat_number;
use crate::depiction::{
    Activity, Area, CardTone, ClientGlyph, Focus, HeldValue, Purpose, RequestKind, RequestOutcome,
};
use crate::dynamo::ids::{ClientId, Endpoint, KeyId, OpId};
use crate::dynamo::message::{Outcome, RequestBody};
use crate::dynamo::quorum::level::Shortfall;
use crate::dynamo::value::Value;
use crate::sim::client::{Client, Ended};
use crate::sim::trace::TraceEvent;
use crate::sim::world::World;
use crate::text::page::{self, ClientResult, Texts};
use crate::time::{SimDuration, SimTime};

pub struct ClientCards<'a> {
    pub index: &'a TraceIndex,
    pub world: &'a World,
    pub now: SimTime,
    /// The selected key. Its versions are in the `live` field.
    pub key: KeyId,
    pub live: &'a LiveVersions,
    pub trace: &'a [TraceEvent],
    /// The acknowledged writes of the selected key that no node holds anymore.
    pub lost: &'a [OpId],
    pub selection: &'a Selection,
    pub(crate) focus: &'a Focus,
    pub(crate) purpose: Purpose,
}

/// Minimum time a failure stays visible, even if another request starts: 1.3 s at normal speed.
const FAILURE: SimDuration = SimDuration::from_ms(13);

/// Returns the time until which a client's card must keep showing that a request failed or was stale. Returns `None` for
/// any other request.
fn failure_until(index: &TraceIndex, ended: Ended) -> Option<SimTime> {
    let has_failed = ended.outcome != Outcome::Ok || index.stale.contains_key(&ended.op);
    let at = index.ledger.get(ended.op)?.completed_at.filter(|_| has_failed)?;
    Some(at + FAILURE)
}

/// Returns the next time at which a client's card stops showing a failure and shows the client's pending request instead.
pub fn next_change(index: &TraceIndex, world: &World, time: SimTime) -> Option<SimTime> {
    let waiting = world.clients().iter().filter(|client| !client.pending.is_empty());
    let until = waiting.filter_map(|client| failure_until(index, client.ended?));
    until.filter(|until| *until > time).min()
}

#[derive(Clone, Debug, PartialEq)]
pub(super) struct CardText {
    pub result: Texts,
    pub why: Texts,
    /// The values written or read. A failure shows `why` instead.
    pub carts: Vec<HeldValue>,
    pub tone: CardTone,
    /// Whether `result` is incomplete without the value after it: true for "reads", false for "saved".
    needs_value: bool,
}

impl ClientCards<'_> {
    pub fn activity(&self, client: &Client) -> Activity {
        let ended = client.ended.filter(|_| self.shows_failure(client));
        ended.map_or_else(|| activity(self.index, client), |ended| activity_of(self.index, ended))
    }

    /// Returns true if the last request failed less than [`FAILURE`] ago.
    fn shows_failure(&self, client: &Client) -> bool {
        let ended = client.ended.filter(|it| !self.focus.is_earlier(it.op));
        let until = ended.and_then(|ended| failure_until(self.index, ended));
        until.is_some_and(|until| self.now < until)
    }

    pub(super) fn rows(&self, groups: &Groups) -> Vec<ClientRow> {
        self.world.clients().iter().map(|client| self.row(client, groups)).collect()
    }

    fn row(&self, client: &Client, groups: &Groups) -> ClientRow {
        let activity = self.activity(client);
        let text = self.in_lesson(client).unwrap_or_else(|| self.latest_result(client, activity));
        let mut row = plain_row(client.id, self.world.names().client(client.id), activity, text);
        row.glyph.group = groups.number(Endpoint::Client(client.id));
        row.glyph.offset_us = client.clock().rounded_offset_us(self.now);
        row.context = self.context(client);
        row.latest = client.pending.keys().next_back().copied().or(client.ended.map(|it| it.op));
        row
    }

    fn latest_result(&self, client: &Client, activity: Activity) -> CardText {
        let mut content = self.content(client, activity);
        self.add_wait(client, &mut content);
        let is_result = client.pending.is_empty() || self.shows_failure(client);
        if let Some(ended) = client.ended.filter(|ended| is_result && ended.key != self.key) {
            content.result = page::of_other_key(self.world.names().key(ended.key), content.result);
        }
        content
    }

    fn context(&self, client: &Client) -> Option<String> {
        let has_clocks = clocks::order(self.world).has_clocks();
        let is_untaught = self.purpose.is_lesson()
            && self.selection.view != crate::depiction::StageView::Versions;
        if !has_clocks
            || is_untaught
            || self.selection.withheld.is_some()
            || self.selection.key_alias.is_some()
        {
            return None;
        }
        let pending = client.pending.values().rfind(|it| it.key == self.key);
        let context = match pending.map(|it| &it.request.ask) {
            Some(RequestBody::Put { context, .. }) => context.clone(),
            _ if self.selection.blind_clients.contains(&client.id.0) => return None,
            _ => client.context(self.key),
        };
        let entries: Vec<String> =
            clocks::clock(self.world.names(), &context).iter().map(page::clock_entry).collect();
        (!entries.is_empty()).then(|| entries.join(" "))
    }

    fn content(&self, client: &Client, activity: Activity) -> CardText {
        if let Some((_, pending)) = client.pending.last_key_value()
            && !self.shows_failure(client)
        {
            let waiting = ClientResult::Waiting(request_kind(pending.kind));
            let node = Some(pending.asked).filter(|it| it.client().is_none());
            let result =
                page::client_result(&waiting, node.map_or("", |it| self.world.names().node(it)));
            let result = page::pieces::with_other_requests(result, client.pending.len() - 1);
            let carts = self.written(pending.request.op).into_iter().collect();
            return CardText { carts, ..CardText::of(result, CardTone::Active) };
        }
        let Some(ended) = client.ended else {
            return CardText::of(page::client_result(&ClientResult::Idle, ""), CardTone::Idle);
        };
        let (kind, outcome) = (request_kind(ended.kind), super::messages::outcome(ended.outcome));
        if activity == Activity::Stale {
            return self.stale(client, ended);
        }
        if (kind, outcome) == (RequestKind::Get, RequestOutcome::Ok) {
            return self.found(client, ended);
        }
        if outcome == RequestOutcome::Refused {
            let current = client.held.get(&ended.key).and_then(|held| held.values().next());
            let why = page::conditions::current(current);
            return CardText { why, ..CardText::of(page::conditions::failed(), CardTone::Warning) };
        }
        let cart = self.written(ended.op);
        let is_seat =
            ended.key == self.key && seat_number(self.world.names().key(ended.key)).is_some();
        if is_seat
            && self.index.interprets
            && self.index.ledger.get(ended.op).is_some_and(|put| self.live.has_overwritten(put))
        {
            return CardText::of(page::seat::OVERWRITTEN.map(String::from).into(), CardTone::Bad);
        }
        let (result, tone) = match outcome {
            _ if self.is_lost(ended.op) => (ClientResult::Lost(kind), CardTone::Bad),
            RequestOutcome::Ok | RequestOutcome::Pending => {
                (ClientResult::Ended(kind, outcome), CardTone::Good)
            }
            RequestOutcome::Unknown => (ClientResult::Ended(kind, outcome), CardTone::Warning),
            _ => (ClientResult::Ended(kind, outcome), CardTone::Bad),
        };
        let saved = self.index.ledger.get(ended.op).filter(|_| {
            tone == CardTone::Good && self.index.interprets && !self.purpose.is_lesson()
        });
        let returned = saved.map(|it| returned_items(&self.index.ledger, it)).unwrap_or_default();
        if !returned.is_empty() {
            let text = CardText::of(page::pieces::came_back(&returned), CardTone::Warning);
            return CardText { carts: cart.into_iter().collect(), ..text };
        }
        let what = cart.as_ref().map_or(self.world.names().key(ended.key), |cart| &cart.text);
        let result = page::client_result(&result, what);
        CardText {
            why: self.why(ended, kind, outcome),
            carts: cart.into_iter().collect(),
            ..CardText::of(result, tone)
        }
    }

    fn is_lost(&self, write: OpId) -> bool {
        let mut pins = self.index.pins.before(self.world.trace_length()).iter();
        self.lost.contains(&write)
            || !self.purpose.is_lesson()
                && pins.any(|pin| pin.subject == Subject::LostUpdate(write))
    }

    /// Returns the versions in a read response.
    fn read(&self, client: &Client, ended: Ended) -> Vec<HeldValue> {
        let none = LiveVersions::default();
        let live = if ended.key == self.key { self.live } else { &none };
        let source = Source { index: self.index, world: self.world, key: ended.key };
        client.held.get(&ended.key).map(|held| live.values(source, held)).unwrap_or_default()
    }

    fn found(&self, client: &Client, ended: Ended) -> CardText {
        let mut carts = self.read(client, ended);
        if carts.iter().all(|cart| cart.tombstone) {
            carts.clear();
        }
        if let Some(finding) = self.index.odd_read(ended.op) {
            let text = CardText::of(page::odd_reads::on_card(finding), CardTone::Warning);
            return CardText { carts, ..text };
        }
        let result = page::client_result(&ClientResult::Found(carts.len()), "");
        let is_conflict = carts.len() > 1 && self.index.interprets;
        let tone = if is_conflict { CardTone::Warning } else { CardTone::Good };
        CardText { carts, needs_value: true, ..CardText::of(result, tone) }
    }

    /// Describes a stale read: the items it missed and who wrote them.
    fn stale(&self, client: &Client, ended: Ended) -> CardText {
        // No replica is behind if the missed write is gone from all of them.
        let lost = self
            .index
            .stale
            .get(&ended.op)
            .map(|it| it.missed.write)
            .filter(|it| self.lost.contains(it));
        if let Some(write) = lost.and_then(|it| self.index.ledger.get(it)) {
            // What a lost delete has let back in says more than the loss.
            if write.is_delete() {
                return CardText { tone: CardTone::Warning, ..self.found(client, ended) };
            }
            let result = match write.client == client.id {
                true => page::client_result(&ClientResult::Lost(request_kind(write.kind)), ""),
                false => page::pieces::lacks_lost_write(self.world.names().client(write.client)),
            };
            return CardText::of(result, CardTone::Warning);
        }
        let read = self.read(client, ended);
        let why = self.index.stale.get(&ended.op).and_then(|stale| {
            let write = stale.missed.write;
            let writer = self.index.operations.get(&write)?.request.client;
            let mut missed = self.written(write).map(|cart| cart.items).unwrap_or_default();
            missed.retain(|item| !read.iter().any(|cart| cart.items.contains(item)));
            Some(page::misses(self.world.names().client(writer), &missed))
        });
        let answered = self.index.ledger.get(ended.op).into_iter().flat_map(|read| &read.told_by);
        let answered: Vec<&str> =
            answered.map(|replica| &**self.world.names().node(replica.holder)).collect();
        let result = if read.iter().all(|cart| cart.tombstone) {
            ClientResult::Found(0)
        } else {
            ClientResult::Stale
        };
        let mut values = client.held.get(&ended.key).into_iter().flat_map(|held| held.values());
        let is_plain = values.any(|value| !matches!(value, Value::Cart(_)));
        let result = match is_plain {
            true => page::old_value(&answered.join(", ")),
            false => page::client_result(&result, &answered.join(", ")),
        };
        // The old value says more than a line about what it lacks, if it's seen from afar or lacks no items.
        let missed = self.index.stale.get(&ended.op).map(|it| it.missed.write);
        let lacks_items = !is_plain && missed.and_then(|it| self.written(it)).is_some();
        let shows_value = self.selection.presents() || !lacks_items && !self.purpose.is_lesson();
        let carts = read.into_iter().filter(|it| shows_value && !it.tombstone).collect();
        CardText { why: why.unwrap_or_default(), carts, ..CardText::of(result, CardTone::Warning) }
    }

    /// Returns the cart that a put wrote.
    fn written(&self, op: OpId) -> Option<HeldValue> {
        let value =
            self.index.ledger.get(op)?.value.as_ref().filter(|value| !value.is_tombstone())?;
        let is_made = self.index.ledger.get(op)?.made_event() < self.world.trace_length();
        let color = if is_made { self.index.color_of(op) } else { None };
        let put = self.index.ledger.get(op).filter(|it| is_made && it.key == self.key);
        let clock = put.and_then(|it| self.live.stamp(it.written.as_ref()?));
        let is_named =
            self.index.ledger.get(op)?.key == self.key && matches!(value, Value::Text(_));
        let key = is_named.then(|| self.selection.key.clone());
        let cart = HeldValue { color, clock, key, ..self.live.only_peers().bare(value) };
        let version = self.live.siblings().find(|version| version.origin == op);
        let source = Source { index: self.index, world: self.world, key: self.key };
        let reply = put.filter(|it| it.completed_event < Some(self.world.trace_length()));
        let sibling = version.map(|one| match reply.and_then(|it| it.record.as_deref()) {
            Some(copy) => self.live.value_in(source, one, copy, false),
            None => self.live.value(source, one, false),
        });
        // The card already names the writer.
        Some(sibling.map_or(cart, |sibling| HeldValue { writer: None, ..sibling }))
    }

    /// Explains why a request failed.
    fn why(&self, ended: Ended, kind: RequestKind, outcome: RequestOutcome) -> Texts {
        let coordinator = Coordinator::of(self.index, self.trace, ended.op);
        let Some(Coordinator { node, gauge, seemed_up, .. }) = coordinator else {
            let has_failed = outcome == RequestOutcome::Unavailable;
            return if has_failed { page::no_connection() } else { Vec::new() };
        };
        let shortfall = self.index.operations.get(&ended.op).and_then(|it| it.shortfall);
        let is_paxos = shortfall == Some(Shortfall::Majority)
            && self.index.is_transaction(ended.op)
            && gauge.outcome == outcome;
        match outcome {
            _ if matches!(shortfall, Some(Shortfall::Siblings { .. })) => page::too_many_siblings(),
            _ if shortfall == Some(Shortfall::PendingReplicas) => page::conditions::replicas_move(),
            _ if shortfall == Some(Shortfall::Commit) => page::conditions::uncommitted(),
            RequestOutcome::Unavailable if is_paxos => {
                page::conditions::needs_majority(gauge.needed)
            }
            RequestOutcome::Unknown if is_paxos => page::conditions::no_majority(),
            RequestOutcome::Unavailable => page::needs(gauge.needed, seemed_up),
            RequestOutcome::Unknown if gauge.outcome == RequestOutcome::Unknown => {
                page::too_few(kind, gauge.filled, gauge.needed)
            }
            RequestOutcome::Unknown => page::no_answer(self.world.names().node(node)),
            RequestOutcome::NotLeader => page::asked_no_leader(self.world.names().node(node)),
            _ => Vec::new(),
        }
    }
}

fn plain_row(id: ClientId, name: &str, activity: Activity, text: CardText) -> ClientRow {
    let glyph = ClientGlyph {
        id: id.0,
        name: name.into(),
        area: Area::default(),
        marks: Vec::new(),
        group: None,
        tone: text.tone,
        activity,
        offset_us: 0,
    };
    ClientRow { glyph, text, context: None, latest: None, waits_for: None }
}

impl CardText {
    const fn of(result: Texts, tone: CardTone) -> Self {
        Self { result, why: Vec::new(), carts: Vec::new(), tone, needs_value: false }
    }

    /// Returns a one-line form of the card's text. If the card has only one value, that value becomes part of the result
    /// text.
    pub fn in_one_line(&self) -> Self {
        let mut result = self.result.clone();
        if let [only] = &self.carts[..]
            && (self.tone == CardTone::Good || self.needs_value)
        {
            if self.needs_value {
                // The last wording may be cut, so it's never the value.
                if only.items.len() > 1 {
                    result = vec![page::pieces::reads_items(only.items.len())];
                }
                result.insert(0, only.text.to_string());
            }
            result.insert(0, page::result_with_value(&self.result[0], &only.text));
        }
        Self::of(result, self.tone)
    }
}
