//! Adds a client or a clock's actor to a run, as if the setup had listed it. No event depends on an unused name.

use super::History;
use crate::sim::names::Names;
use crate::sim::world::World;
use std::collections::BTreeMap;
use std::rc::Rc;

impl History {
    /// Applies `add` to the names at every moment of every branch. `add` may only append clients and actors.
    pub(crate) fn add_names(&mut self, add: &dyn Fn(&mut Names)) {
        // What was shared stays shared. The maps keep the old values alive, so that no address is reused.
        let (mut worlds, mut names) = (BTreeMap::new(), BTreeMap::new());
        let mut amend = |world: &mut Rc<World>| {
            let (_, amended) = worlds.entry(Rc::as_ptr(world)).or_insert_with(|| {
                let (_, longer) = names.entry(Rc::as_ptr(world.names())).or_insert_with(|| {
                    let mut longer = Names::clone(world.names());
                    add(&mut longer);
                    (Rc::clone(world.names()), Rc::new(longer))
                });
                (Rc::clone(world), Rc::new(world.with_names(Rc::clone(longer))))
            });
            *world = Rc::clone(amended);
        };
        amend(&mut self.here);
        for branch in &mut self.branches {
            branch.checkpoints.worlds_mut().chain(&mut branch.edge).for_each(&mut amend);
        }
    }
}
