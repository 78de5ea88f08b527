//! Values that have expired by one node's clock. They look like tombstones there, but another clock may still
//! see them (`nowInSec` of Cassandra's `ReadCommand`).

use super::{Cell, Content, Row};
use crate::dynamo::ids::OpId;
use crate::dynamo::version::{Record, Version};
use std::collections::BTreeMap;
use std::rc::Rc;

impl Row {
    /// Merges `cell` into the row. Expired cells are compared by their content from before they expired, so the winner
    /// doesn't depend on any node's clock. For `cell`, that content is `lapsed`.
    pub(super) fn write_as_on_disk(
        &mut self,
        name: &Rc<str>,
        cell: Cell,
        lapsed: Option<&Content>,
    ) {
        let rank = |cell: &Cell, lapsed: Option<&Content>| {
            let content = lapsed.unwrap_or(&cell.content).clone();
            (cell.timestamp_us, content, lapsed.is_some(), cell.written_at, cell.origin)
        };
        let kept = self.cells.get(name).map(|kept| rank(kept, self.lapsed.get(name)));
        if Some(rank(&cell, lapsed)) > kept {
            self.cells.insert(Rc::clone(name), cell);
            match lapsed {
                Some(content) => self.lapsed.insert(Rc::clone(name), content.clone()),
                None => self.lapsed.remove(name),
            };
        }
    }

    pub(super) fn drop_unused_lapsed(&mut self) {
        self.lapsed.retain(|name, _| self.cells.contains_key(name));
    }
}

impl Record {
    fn rows(&self) -> impl Iterator<Item = &Row> {
        self.siblings.iter().filter_map(|version| version.row.as_deref())
    }

    fn has_lapsed(&self) -> bool {
        self.rows().any(|row| !row.lapsed.is_empty())
    }

    fn with_row(&self, row: Row) -> Rc<Self> {
        Rc::new(Self { siblings: vec![Rc::new(Version::of_row(row))], ..self.clone() })
    }

    /// Returns the writes whose values have expired in this copy.
    pub(crate) fn lapsed_writes(&self) -> impl Iterator<Item = OpId> {
        let cells = self.rows().flat_map(|row| row.lapsed.keys().map(|name| &row.cells[name]));
        cells.map(|cell| cell.origin)
    }

    /// Brings back the values that haven't expired yet on a clock that shows `clock_us`.
    pub(crate) fn revived(self: &Rc<Self>, clock_us: i64) -> Rc<Self> {
        if !self.has_lapsed() {
            return Rc::clone(self);
        }
        let mut row = self.to_row();
        let is_ahead = |content: &Content| {
            matches!(content, Content::Expiring { expires_at, .. }
                if i128::from(expires_at.as_us()) > i128::from(clock_us))
        };
        let (back, over): (BTreeMap<_, _>, _) =
            row.lapsed.into_iter().partition(|(_, content)| is_ahead(content));
        row.lapsed = over;
        if back.is_empty() {
            return Rc::clone(self);
        }
        for (name, content) in back {
            row.cells.entry(name).and_modify(|cell| cell.content = content);
        }
        self.with_row(row)
    }

    /// Turns expired values into tombstones for good, as compaction does (`AbstractCell.purge`).
    pub(crate) fn without_lapsed(self: &Rc<Self>) -> Rc<Self> {
        match self.has_lapsed() {
            true => self.with_row(Row { lapsed: BTreeMap::new(), ..self.to_row() }),
            false => Rc::clone(self),
        }
    }
}
