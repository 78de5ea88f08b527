//! Decides which copies read repair updates. `node/read_repair.rs` sends the repairs.

use super::get::GetQuorum;
use super::plan::Replica;
use crate::dynamo::version::Record;
use std::rc::Rc;

/// A stale replica and the reconciled record to send to it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Repair {
    pub replica: Replica,
    pub record: Rc<Record>,
}

impl GetQuorum {
    /// Returns a repair for each copy that differs from the reconciled result.
    pub fn repairs(&self) -> Vec<Repair> {
        let Some(whole) = self.reconciled() else { return Vec::new() };
        self.copies()
            .iter()
            .filter(|(_, copy)| !copy.as_ref().is_some_and(|copy| copy.same_as(&whole)))
            .map(|(replica, _)| Repair { replica: *replica, record: Rc::clone(&whole) })
            .collect()
    }
}
