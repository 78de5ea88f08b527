//! The shop's state: when the next visit begins, the visits under way, and the totals.

mod observe;
mod visit;

pub(in crate::sim) use visit::{Next, Request};

use super::carts::{self, Cart};
use super::totals::Seconds;
use super::{FIRST_SHOPPER, Fate, Phase, Second, Totals, Traffic};
use crate::checked::narrow;
use crate::dynamo::ids::{Key, KeyId, NodeId};
use crate::dynamo::op_set::OpSet;
use crate::sim::client::Client;
use crate::sim::random::{Stream, StreamPurpose};
use crate::time::{SimDuration, SimTime};
use observe::Observed;
use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;
use visit::Visit;

/// Estimated size of a cart, including the added items that it tracks.
const CART_BYTES: usize = 384;
/// Estimated size of a visit under way, with its pending request.
const VISIT_BYTES: usize = 512;

/// Why the shop stopped letting shoppers in.
#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub(crate) enum Closing {
    Command,
    /// The shop has had [`crate::limits::VISITS_MAX`] visits.
    Visits,
    /// [`crate::limits::SHOPPERS_MAX`] shoppers were waiting at once.
    Shoppers,
    /// More than [`crate::limits::BACKLOG_MAX`] hints and messages were waiting.
    Backlog,
    /// Shoppers began visits in more than [`crate::limits::SHOP_SECONDS_MAX`] different seconds.
    Seconds,
    /// A shopper read more than [`crate::limits::CART_SIBLINGS_MAX`] siblings.
    Siblings,
    /// A shopper read a clock with more than [`crate::limits::CART_CLOCK_MAX`] entries.
    Clock,
}

/// A request that ended recently. The stage draws it as a dot.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Trip {
    pub ended: SimTime,
    /// The last node that the shopper asked.
    pub node: NodeId,
    pub key: Key,
    pub phase: Phase,
    /// How the request ended: `Saved` for any request that went well, even a read, and `NotSaved` for any that failed.
    pub fate: Fate,
}

impl Trip {
    /// How long the shop remembers a finished request, so that the page can draw it.
    pub(crate) const KEPT: SimDuration = SimDuration::from_ms(1_200);
}

/// The background traffic: a steady stream of visits by simulated clients, the shoppers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Shop {
    traffic: Traffic,
    /// The time and trace event of the last command that opened the shop or changed its settings.
    opened: (SimTime, u32),
    closed: Option<(SimTime, Closing)>,
    /// When a resource limit last stopped the shoppers' traffic, and which limit it was. Reopening the shop doesn't clear
    /// this.
    limited: Option<(SimTime, Closing)>,
    /// The number of visits scheduled since `opened`.
    slots: u64,
    begun: u32,
    /// The random stream that decides when visits begin and which carts they take. Nothing else draws from it, so the
    /// cluster's settings don't change the visits.
    stream: Stream,
    /// Sends all shoppers' requests, like a load balancer: a node that fails one shopper is avoided by all.
    pub(in crate::sim) front: Client,
    pub(in crate::sim) links: BTreeMap<u32, Stream>,
    /// Whether each shopper's reload goes to the last data center. All other requests go to the first.
    pub(in crate::sim) reloads_far: bool,
    visits: BTreeMap<u32, Visit>,
    /// The puts that were acknowledged.
    saved: OpSet,
    carts: Rc<Vec<Rc<Cart>>>,
    /// Each key's index in `carts`, indexed by key ID.
    places: Rc<Vec<Option<u16>>>,
    items: Rc<[Rc<str>]>,
    seconds: Seconds,
    trips: VecDeque<Trip>,
    observed: Observed,
}

impl Shop {
    pub(in crate::sim) fn new(seed: u64) -> Self {
        Self {
            traffic: Traffic::default(),
            opened: (SimTime::ZERO, 0),
            closed: None,
            limited: None,
            slots: 0,
            begun: 0,
            stream: Stream::new(seed, StreamPurpose::Traffic),
            front: Client::new(FIRST_SHOPPER, seed),
            links: BTreeMap::new(),
            reloads_far: false,
            visits: BTreeMap::new(),
            saved: OpSet::default(),
            carts: Rc::default(),
            places: Rc::default(),
            items: carts::item_names(),
            seconds: Seconds::default(),
            trips: VecDeque::new(),
            observed: Observed::default(),
        }
    }

    /// Returns the latest settings, also after the shop has closed.
    pub(crate) fn traffic(&self) -> Traffic {
        self.traffic
    }

    pub(crate) fn is_open(&self) -> bool {
        self.closed.is_none()
    }

    pub(crate) fn closed(&self) -> Option<(SimTime, Closing)> {
        self.closed
    }

    /// Returns when a resource limit last stopped the shoppers' traffic, and which limit it was. Reopening the shop doesn't
    /// clear this.
    pub(crate) fn closed_at_limit(&self) -> Option<(SimTime, Closing)> {
        self.limited
    }

    /// Returns true while new shoppers may arrive, or one is still finishing its visit.
    pub(crate) fn is_busy(&self) -> bool {
        self.is_open() || !self.visits.is_empty()
    }

    /// Returns the number of shoppers that have begun a visit.
    pub(crate) fn begun(&self) -> u32 {
        self.begun
    }

    pub(crate) fn is_under_way(&self, visit: u32) -> bool {
        self.visits.contains_key(&visit)
    }

    pub(crate) fn shoppers_inside(&self) -> usize {
        self.visits.len()
    }

    /// Returns the statistics for each second in which a shopper began a visit, in order.
    pub(crate) fn seconds(&self) -> &[Rc<Second>] {
        self.seconds.all()
    }

    pub(crate) fn totals(&self) -> Totals {
        Totals::of(self.seconds())
    }

    /// Returns the shoppers' recently finished requests, oldest first. Above 50 shopper visits a second, only a sample is
    /// kept.
    pub(crate) fn trips(&self) -> impl Iterator<Item = &Trip> {
        self.trips.iter()
    }

    /// Returns the carts that shoppers visit under the latest settings.
    pub(crate) fn carts(&self) -> impl Iterator<Item = Key> {
        self.carts.iter().take(self.traffic.keys.into()).map(|cart| cart.key)
    }

    /// Returns the hot cart: the one that gets a fixed share of the visits, or the shop's only cart.
    pub(crate) fn hot_cart(&self) -> Option<Key> {
        let is_hot = self.traffic.hot_percent > 0 || self.traffic.keys == 1;
        self.carts().next().filter(|_| is_hot)
    }

    /// Returns true if shoppers use this key, or did.
    pub(crate) fn has_key(&self, key: KeyId) -> bool {
        self.place_of(key).is_some()
    }

    fn place_of(&self, key: KeyId) -> Option<usize> {
        self.places.get(key.0 as usize).copied().flatten().map(usize::from)
    }

    fn cart_mut(&mut self, place: usize) -> &mut Cart {
        Rc::make_mut(&mut Rc::make_mut(&mut self.carts)[place])
    }

    pub(in crate::sim) fn cart_count(&self) -> u16 {
        narrow(self.carts.len())
    }

    pub(in crate::sim) fn add_cart(&mut self, key: Key) {
        let (place, id) = (self.cart_count(), key.id.0 as usize);
        let places = Rc::make_mut(&mut self.places);
        places.resize(places.len().max(id + 1), None);
        places[id] = Some(place);
        Rc::make_mut(&mut self.carts).push(Rc::new(Cart::new(key)));
    }

    /// Opens the shop, or changes its settings. `event` is the number of the command's trace event.
    pub(in crate::sim) fn open(&mut self, traffic: Traffic, now: SimTime, event: u32) {
        (self.traffic, self.opened, self.closed, self.slots) = (traffic, (now, event), None, 0);
    }

    pub(in crate::sim) fn close(&mut self, now: SimTime, why: Closing) {
        if self.is_open() {
            self.closed = Some((now, why));
            self.limited = self.closed.filter(|_| why != Closing::Command).or(self.limited);
        }
    }

    /// Returns the trace event of the last command that opened the shop or changed its settings, or `None` if the shop is
    /// closed.
    pub(in crate::sim) fn opening(&self) -> Option<u32> {
        self.is_open().then_some(self.opened.1)
    }

    /// Picks a random start time for the next shopper's visit. Time is divided into equal slots, one per visit, and a visit
    /// begins anywhere in its slot.
    pub(in crate::sim) fn draw_start(&mut self) -> SimTime {
        let second = Second::LENGTH.as_us();
        let offset = self.slots * second + self.stream.below(second);
        self.slots += 1;
        self.opened.0 + SimDuration::from_us(offset / u64::from(self.traffic.visits_per_second))
    }

    fn draw_cart(&mut self) -> usize {
        let (keys, hot) = (u64::from(self.traffic.keys), u64::from(self.traffic.hot_percent));
        let place = match hot > 0 && keys > 1 {
            true if self.stream.below(100) < hot => 0,
            true => 1 + self.stream.below(keys - 1),
            false => self.stream.below(keys),
        };
        narrow(place)
    }

    /// Estimates the bytes that the shop doesn't share with `earlier`.
    pub(in crate::sim) fn bytes_beside(&self, earlier: Option<&Self>) -> usize {
        let own = size_of::<Self>()
            + self.visits.len() * VISIT_BYTES
            + self.trips.len() * size_of::<Trip>()
            + self.saved.bytes();
        let (carts, seconds) = earlier.map_or((&[][..], &[][..]), |it| (&it.carts, it.seconds()));
        own + unshared_bytes(&self.carts, carts, |_| CART_BYTES)
            + unshared_bytes(self.seconds(), seconds, Second::bytes)
    }
}

/// Estimates the bytes of `list` that it doesn't share with `earlier`: the list itself, and each entry that isn't the
/// same `Rc` at the same index.
fn unshared_bytes<T>(list: &[Rc<T>], earlier: &[Rc<T>], bytes: fn(&T) -> usize) -> usize {
    if std::ptr::eq(list, earlier) {
        return 0;
    }
    let is_new =
        |(at, it): &(usize, &Rc<T>)| earlier.get(*at).is_none_or(|old| !Rc::ptr_eq(old, it));
    size_of_val(list) + list.iter().enumerate().filter(is_new).map(|it| bytes(it.1)).sum::<usize>()
}
