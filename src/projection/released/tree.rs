//! Describes a node's anti-entropy exchange for library users, in native builds only. The page draws it in
//! `views/repair.rs`.

use crate::dynamo::ids::NodeId;
use crate::dynamo::merkle::{Exchange, TreeQuestion};
use crate::scene::{TreeCell, TreeFound, TreePanel};
use crate::sim::world::World;
use std::rc::Rc;

/// The widest level that is listed. A tree can have a million leaves.
const ROW_MAX: u32 = 16;

/// Returns the panel for the node's current or most recent anti-entropy exchange, if it has had one.
pub fn tree(world: &World, node: NodeId) -> Option<TreePanel> {
    let names = world.names();
    let exchanges = world.hosts().iter().filter_map(|host| {
        let began = host.node.id();
        let last = host.node.anti_entropy().last();
        last.filter(|one| began == node || one.peer == node).map(|one| (began, one))
    });
    let (began, one) = exchanges.max_by_key(|(_, one)| one.begun_at)?;
    let shape = one.exchange.local().shape();
    let has_room = |level: &u8| shape.nodes_on(*level) <= ROW_MAX;
    let level = |level: u8| {
        let indices = 0..shape.nodes_on(level);
        indices.map(|index| cell(&one.exchange, level, index)).collect()
    };
    let differences = one.exchange.differences().iter();
    Some(TreePanel {
        node: Rc::clone(names.node(began)),
        peer: Rc::clone(names.node(one.peer)),
        begun: one.begun_at,
        progress: one.progress,
        levels: (0..shape.levels()).take_while(has_room).map(level).collect(),
        keys: differences.map(|found| (Rc::clone(names.key(found.key().id)), *found)).collect(),
    })
}

fn cell(exchange: &Exchange, level: u8, index: u32) -> TreeCell {
    let hash = exchange.local().hash_at(level, index);
    let compared = exchange.compared().iter().find(|one| one.level == level && one.index == index);
    let found = match compared {
        Some(one) if one.remote == hash => TreeFound::Equal,
        Some(one) => TreeFound::Different(one.remote),
        None if exchange.ask() == Some(TreeQuestion::Hash { level, index }) => TreeFound::Asked,
        None => TreeFound::Nothing,
    };
    TreeCell { hash, found }
}
