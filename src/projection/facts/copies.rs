//! Reads every copy of one key, and judges which versions are old.

use crate::depiction::HeldValue;
use crate::dynamo::ids::{NodeId, OpId};
use crate::dynamo::precedence::replaces;
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::reconcile;
use crate::dynamo::value::Value;
use crate::dynamo::version::{Record, Version};
use crate::projection::live_versions::{LiveVersions, Source};
use crate::sort::Sorted;
use crate::text::page::{self, ring::Errand};
use std::rc::Rc;

/// One version on one node.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct StoredCart {
    pub value: HeldValue,
    pub write: OpId,
    /// Whether some node, even a dead one, has a version that replaces this one.
    pub is_old: bool,
    /// Whether this version replaced siblings.
    pub is_merge: bool,
    /// The replicas that the node keeps this version for. Empty if it's in the node's own copy.
    pub kept_for: Vec<NodeId>,
    /// The kind of repair that brought the version to this node, if one did since the last action.
    pub came_by: Option<Errand>,
    /// Whether this version's items are a row's cells.
    pub is_row: bool,
}

impl StoredCart {
    /// Returns a placeholder for a value that is hidden because a question asks about it.
    pub fn hidden() -> Self {
        Self {
            value: HeldValue::plain(page::HIDDEN_VALUE.into()),
            write: OpId(0),
            is_old: false,
            is_merge: false,
            kept_for: Vec::new(),
            came_by: None,
            is_row: false,
        }
    }
}

struct Stored<'a> {
    replica: Replica,
    record: &'a Rc<Record>,
    /// Whether this is a coordinator's hint, which holds one write and not the whole value.
    is_hint: bool,
}

pub(crate) struct Copies<'a> {
    source: Source<'a>,
    live: &'a LiveVersions,
    all: Vec<Stored<'a>>,
    /// The versions that would remain if all copies were merged.
    newest: Vec<Rc<Version>>,
}

impl<'a> Copies<'a> {
    pub fn of(source: Source<'a>, live: &'a LiveVersions) -> Self {
        let Source { world, key, .. } = source;
        let policy = &world.cluster().policy;
        let mut all = Vec::new();
        for host in world.hosts() {
            let holder = host.node.id();
            let store = host.node.store();
            let mut add = |primary, record, is_hint| {
                all.push(Stored { replica: Replica { holder, primary }, record, is_hint });
            };
            if let Some(own) = store.get(key, Replica::own(holder)) {
                add(holder, own, false);
            }
            for (primary, _, record) in store.hinted().filter(|(_, of, _)| *of == key) {
                add(primary, record, false);
            }
            // A leader's log for a follower isn't a hint.
            if !policy.has_leaders() {
                for hint in
                    world.valid_hints(&host.node, world.now()).filter(|hint| hint.key.id == key)
                {
                    add(hint.target, &hint.record, true);
                }
            }
        }
        let merged =
            reconcile::of_answers(policy.versioning_of_copies(), all.iter().map(|it| it.record));
        let newest = merged.map(|it| it.siblings.to_vec()).unwrap_or_default();
        Self { source, live, all, newest }
    }

    fn on(&self, node: NodeId) -> impl DoubleEndedIterator<Item = &Stored<'a>> {
        self.all.iter().filter(move |it| it.replica.holder == node)
    }

    /// Lists each version that the node holds, without duplicates. Hints that the node keeps as a coordinator are left out,
    /// unless it has no copy. In that case the latest hint is listed.
    pub fn carts(&self, node: NodeId) -> Vec<StoredCart> {
        let mut shown: Vec<&Stored<'_>> = self.on(node).filter(|it| !it.is_hint).collect();
        if shown.is_empty() {
            shown.extend(self.on(node).next_back());
        }
        let mut found: Vec<(&Rc<Version>, StoredCart)> = Vec::new();
        for copy in shown {
            for version in &copy.record.siblings {
                match found.iter_mut().find(|(known, _)| known.same_as(version)) {
                    Some((_, cart)) if cart.kept_for.is_empty() => {}
                    Some((_, cart)) => cart.kept_for.push(copy.replica.primary),
                    None => found.push((version, self.cart(copy, version))),
                }
            }
        }
        let mut carts: Vec<StoredCart> = found.into_iter().map(|(_, cart)| cart).collect();
        carts.order_by_key(|cart| (!cart.kept_for.is_empty(), cart.value.color));
        carts
    }

    fn cart(&self, copy: &Stored<'_>, version: &Version) -> StoredCart {
        let policy = &self.source.world.cluster().policy;
        let mut newest = self.newest.iter();
        let is_old = if copy.is_hint {
            newest.any(|it| {
                replaces(policy.versioning_of_copies(), it, version) && !it.holds_of(version)
            })
        } else {
            // A delete that loses by its timestamp changes a row, but not its cart.
            !newest.any(|it| {
                it.same_as(version)
                    || it.row.is_some() && it.origin == version.origin && it.value == version.value
            })
        };
        let has_rival = !is_old && self.newest.len() > 1 && !policy.has_leaders();
        let mut value = self.live.value_in(self.source, version, copy.record, has_rival);
        value.is_expired = self.source.world.has_expired(copy.replica.holder, version);
        let is_merge = self.source.index.is_merge(version.origin);
        // Only their clocks tell two versions of the same cart apart.
        let mut stored =
            self.all.iter().filter(|it| !it.is_hint).flat_map(|it| &it.record.siblings);
        let has_duplicate =
            stored.any(|it| it.origin != version.origin && it.value == version.value);
        if has_duplicate || is_merge && !is_old || self.live.keeps_clocks() {
            value.clock = self.live.value_in(self.source, version, copy.record, true).clock;
        }
        let kept_for =
            if copy.replica.is_stand_in() { vec![copy.replica.primary] } else { Vec::new() };
        let is_row = matches!(version.value, Value::Row(_));
        StoredCart {
            value,
            write: version.origin,
            is_old: is_old && self.source.index.interprets,
            is_merge,
            kept_for,
            came_by: None,
            is_row,
        }
    }

    pub fn kept_for(&self, node: NodeId) -> Vec<NodeId> {
        let kept = self.on(node).filter(|it| !it.is_hint && it.replica.is_stand_in());
        kept.map(|it| it.replica.primary).collect()
    }

    pub fn hints_for(&self, node: NodeId) -> Vec<NodeId> {
        let mut targets: Vec<NodeId> =
            self.on(node).filter(|it| it.is_hint).map(|it| it.replica.primary).collect();
        targets.order();
        targets.dedup();
        targets
    }
}
