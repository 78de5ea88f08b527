//! Stores initial data directly on the nodes' disks, without messages.

use super::World;
use crate::dynamo::ids::{Key, NodeId, OpId};
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::reconcile;
use crate::dynamo::version::Record;
use crate::limits::KEYS_MAX;
use crate::sim::command::{Command, Seed};
use crate::sim::fill::{self, Filled};
use crate::sim::traffic;
use std::rc::Rc;

impl World {
    pub(crate) fn filled(&self) -> &Filled {
        &self.filled
    }

    /// Returns the key to show by default.
    pub(crate) fn first_key(&self) -> Option<&Rc<str>> {
        self.names.first_key(&self.filled)
    }

    /// Returns false if the command would take the run past its limit on keys.
    pub(crate) fn has_keys_for(&self, command: &Command) -> bool {
        let is_new = |name: &Rc<str>| self.names.find_key(name).is_none();
        let new = match command {
            Command::Fill(count) => (1..=*count).map(fill::name).filter(is_new).count(),
            Command::Traffic(Some(traffic)) => {
                (1..=traffic.keys).map(traffic::cart_name).filter(is_new).count()
            }
            Command::Invoke(asked) => usize::from(is_new(&asked.key)),
            _ => 0,
        };
        new == 0 || self.names.key_count() + new <= KEYS_MAX as usize
    }

    pub(super) fn seed(&mut self, seed: &Seed) {
        let (key, op) = (self.key(&seed.key), self.take_op());
        let n = self.cluster.policy.quorum.n;
        let on = seed.on.clone().unwrap_or_else(|| self.cluster.view.ring.primaries(key, n));
        self.store_seed(seed, key, op, &on);
        for host in &mut self.hosts {
            Rc::make_mut(&mut host.node).has_counted(key.id, &seed.clock);
        }
    }

    /// Stores these carts under one operation ID. During a change of members the carts go to both the old and the new
    /// owners, as a write does, because an old owner may have finished streaming its keys.
    pub(super) fn fill(&mut self, carts: &[u16]) {
        let (op, cluster) = (self.take_op(), Rc::clone(&self.cluster));
        let (view, n) = (&cluster.view, cluster.policy.quorum.n);
        for cart in carts {
            let seed = fill::seed(*cart, cluster.policy.has_clocks());
            let key = self.key(&seed.key);
            let on = [view.ring.primaries(key, n), view.besides(key, n)].concat();
            self.store_seed(&seed, key, op, &on);
        }
    }

    fn take_op(&mut self) -> OpId {
        self.next_op += 1;
        OpId(self.next_op - 1)
    }

    fn store_seed(&mut self, seed: &Seed, key: Key, op: OpId, on: &[NodeId]) {
        let policy = &self.cluster.policy;
        let record = Rc::new(Record {
            clock: seed.clock.clone(),
            siblings: vec![Rc::new(seed.version(policy.versioning, op, self.now))],
            ..Record::default()
        });
        for node in on {
            if let Some(host) = self.hosts.get_mut(usize::from(node.0)) {
                let store = Rc::make_mut(&mut host.node).store_mut();
                let replica = Replica::own(*node);
                // Existing versions become siblings, unless one supersedes the other.
                let (_, whole) = store.absorb(policy.versioning_of_copies(), key, replica, &record);
                if policy.has_leaders() && whole.siblings.len() > 1 {
                    store.put(key, replica, Rc::new(reconcile::one_version(&whole)));
                }
            }
        }
    }
}
