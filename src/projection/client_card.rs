//! What is on a client's card: its name, the result of its last request with its cart, and why it ended
//! so. It stays until the next request.

mod drawing;

use super::cache::find_key;
use super::layout::Layout;
use super::live_versions::{LiveVersions, items};
use super::node_status::reachable;
use super::nodes::{activity, activity_of, request_kind};
use super::request::Coordinator;
use super::trace_index::TraceIndex;
use crate::dynamo::ids::{KeyId, OpId};
use crate::dynamo::message::Outcome;
use crate::scene::{
    Activity, Area, CardTone, HeldValue, LostWrite, Mark, RequestKind, RequestOutcome,
};
use crate::sim::client::{Client, Ended};
use crate::sim::trace::TraceEvent;
use crate::sim::world::World;
use crate::text::log;
use crate::text::page::{self, ClientResult, Texts};
use crate::time::{SimDuration, SimTime};
use std::rc::Rc;

/// What the clients' cards are made of.
pub struct ClientCards<'a> {
    pub index: &'a TraceIndex,
    pub world: &'a World,
    pub layout: &'a Layout,
    pub now: SimTime,
    /// The key on the ring, of whose versions there are letters.
    pub key: KeyId,
    pub live: &'a LiveVersions,
    pub trace: &'a [TraceEvent],
    /// The acknowledged writes of that key that no node has any more.
    pub lost: &'a [LostWrite],
}

/// For so long a failure is shown even where the next request begins at once: 1.3 s at the common speed.
const FAILURE: SimDuration = SimDuration::from_ms(13);

/// Returns until when the failure of a client's last request is shown.
fn failure_until(index: &TraceIndex, ended: Ended) -> Option<SimTime> {
    let has_failed = ended.outcome != Outcome::Ok || index.stale.contains_key(&ended.op);
    let at = index.ledger.get(ended.op)?.completed_at.filter(|_| has_failed)?;
    Some(at + FAILURE)
}

/// Returns when the next of these failures makes room for the request that has begun since.
#[must_use]
pub fn next_change(index: &TraceIndex, world: &World, time: SimTime) -> Option<SimTime> {
    let waiting = world.clients().iter().filter(|client| !client.pending.is_empty());
    let until = waiting.filter_map(|client| failure_until(index, client.ended?));
    until.filter(|until| *until > time).min()
}

/// What a card says.
struct Said {
    result: Texts,
    why: Texts,
    /// What it wrote or read. A reason takes its place.
    carts: Vec<HeldValue>,
    tone: CardTone,
}

impl ClientCards<'_> {
    /// Returns what a client's card shows that it does.
    #[must_use]
    pub fn activity(&self, client: &Client) -> Activity {
        let ended = client.ended.filter(|_| self.shows_failure(client));
        ended.map_or_else(|| activity(self.index, client), |ended| activity_of(self.index, ended))
    }

    /// Whether the last failure is still shown, though the next request has begun.
    fn shows_failure(&self, client: &Client) -> bool {
        let until = client.ended.and_then(|ended| failure_until(self.index, ended));
        until.is_some_and(|until| self.now < until)
    }

    /// Returns the marks of a client's card, and its tone.
    #[must_use]
    pub fn draw(&self, client: &Client, activity: Activity, area: Area) -> (Vec<Mark>, CardTone) {
        let said = self.said(client, activity);
        let name = self.world.names().client(client.id);
        let can_merge = client.held.values().any(|held| held.siblings.len() > 1);
        (drawing::marks(self.layout, area, name, &said, client.skew_us, can_merge), said.tone)
    }

    fn said(&self, client: &Client, activity: Activity) -> Said {
        if let Some((_, pending)) = client.pending.last_key_value()
            && !self.shows_failure(client)
        {
            let waiting = ClientResult::Waiting(request_kind(pending.kind));
            let result = page::client_result(&waiting, self.world.names().node(pending.asked));
            let carts = self.written(pending.request.op).into_iter().collect();
            return Said { carts, ..Said::of(result, CardTone::Active) };
        }
        let Some(ended) = client.ended else {
            return Said::of(page::client_result(&ClientResult::Idle, ""), CardTone::Idle);
        };
        let (kind, outcome) = (request_kind(ended.kind), super::messages::outcome(ended.outcome));
        if activity == Activity::Stale {
            return self.stale(client, ended);
        }
        if (kind, outcome) == (RequestKind::Get, RequestOutcome::Ok) {
            return self.found(client, ended);
        }
        let cart = self.written(ended.op);
        let (result, tone) = match outcome {
            _ if self.lost.iter().any(|lost| lost.op == ended.op.0) => {
                (ClientResult::Lost, CardTone::Bad)
            }
            RequestOutcome::Ok | RequestOutcome::Pending => {
                (ClientResult::Ended(kind, outcome), CardTone::Good)
            }
            RequestOutcome::Unknown => (ClientResult::Ended(kind, outcome), CardTone::Warning),
            _ => (ClientResult::Ended(kind, outcome), CardTone::Bad),
        };
        let what = cart.as_ref().map_or(self.world.names().key(ended.key), |cart| &cart.text);
        let result = page::client_result(&result, what);
        Said {
            result,
            why: self.why(ended, kind, outcome),
            carts: cart.into_iter().collect(),
            tone,
        }
    }

    /// Returns the versions in the answer to a read.
    fn read(&self, client: &Client, ended: Ended) -> Vec<HeldValue> {
        let none = LiveVersions::default();
        let live = if ended.key == self.key { self.live } else { &none };
        client.held.get(&ended.key).map(|held| live.values(&held.siblings)).unwrap_or_default()
    }

    fn found(&self, client: &Client, ended: Ended) -> Said {
        let mut carts = self.read(client, ended);
        if carts.iter().all(|cart| cart.tombstone) {
            carts.clear();
        }
        let result = page::client_result(&ClientResult::Found(carts.len()), "");
        let tone = if carts.len() > 1 { CardTone::Warning } else { CardTone::Good };
        Said { carts, ..Said::of(result, tone) }
    }

    /// Says which items of whose write a stale read lacks.
    fn stale(&self, client: &Client, ended: Ended) -> Said {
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
        let result = page::client_result(&result, &answered.join(", "));
        Said { why: why.unwrap_or_default(), ..Said::of(result, CardTone::Warning) }
    }

    /// Returns the cart that a put wrote.
    fn written(&self, op: OpId) -> Option<HeldValue> {
        let value =
            self.index.ledger.get(op)?.value.as_ref().filter(|value| !value.is_tombstone())?;
        let (text, letter) = (Rc::from(log::value(value)), self.live.letter_of_write(op));
        Some(HeldValue { text, items: items(value), letter, tombstone: false })
    }

    /// Why a request ended so.
    fn why(&self, ended: Ended, kind: RequestKind, outcome: RequestOutcome) -> Texts {
        let coordinator = Coordinator::of(self.index, self.trace, ended.op);
        let Some(Coordinator { node, gauge, .. }) = coordinator else {
            let has_failed = outcome == RequestOutcome::Unavailable;
            return if has_failed { page::no_connection() } else { Vec::new() };
        };
        let host = self.world.hosts().get(usize::from(node.0));
        match outcome {
            RequestOutcome::Unavailable => {
                let key = find_key(self.world, self.world.names().key(ended.key));
                let cluster = self.world.cluster();
                let primaries = cluster.view.ring.primaries(key, cluster.policy.quorum.n);
                let up = host.map(|host| reachable(self.world, host, &primaries));
                page::needs(gauge.needed, up.filter(|up| *up < gauge.needed))
            }
            RequestOutcome::Unknown if gauge.outcome == RequestOutcome::Unknown => {
                page::too_few(kind, gauge.filled, gauge.needed)
            }
            RequestOutcome::Unknown => page::no_answer(self.world.names().node(node)),
            RequestOutcome::NotLeader => page::asked_no_leader(self.world.names().node(node)),
            _ => Vec::new(),
        }
    }
}

impl Said {
    const fn of(result: Texts, tone: CardTone) -> Self {
        Self { result, why: Vec::new(), carts: Vec::new(), tone }
    }
}
