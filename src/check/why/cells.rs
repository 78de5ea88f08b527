//! The facts behind a read whose result was decided cell by cell.

use super::Fact;
use super::candidates::Candidates;
use crate::dynamo::cell::Content;
use crate::dynamo::ids::Endpoint;
use crate::dynamo::note::Note;
use crate::dynamo::version::Record;
use crate::sim::ledger::OpRecord;
use std::rc::Rc;

impl Candidates<'_> {
    /// Adds why the row in `copy` shows some cells of `write` but not others: another write's cells have later timestamps.
    pub fn add_outranked_cells(&mut self, write: &OpRecord, copy: &Record) -> Option<()> {
        let written = write.written.as_ref()?.row.as_ref()?;
        let row = copy.to_row();
        let mut kept = Vec::new();
        let mut lost = Vec::new();
        let mut winner = None;
        for (name, own) in written.cells() {
            let Some(cell) = row.cells().get(name) else { continue };
            if cell.origin == write.op {
                kept.push(Rc::clone(name));
            } else if cell.timestamp_us > own.timestamp_us
                && *winner.get_or_insert(cell.origin) == cell.origin
            {
                lost.push(Rc::clone(name));
            }
        }
        if kept.is_empty() {
            return None;
        }
        let Some(winner) = winner else {
            self.add_origins(copy);
            return None;
        };
        let fact = Fact::CellsOutranked { write: write.op, winner, lost, kept };
        self.add_write(winner);
        self.add(write.made_event(), Endpoint::Client(write.client), fact, []);
        for writer in self.ledger.get(winner).into_iter().chain([write]) {
            self.add_clock(writer, |_| false);
        }
        Some(())
    }

    /// Adds a fact for each replica that answered `read` with a live cell that lost to an expired one.
    pub fn add_hidden_cells(&mut self, read: &OpRecord, result: &Record) {
        let row = result.to_row();
        for (event, _, note) in self.notes(read.invoked_event..self.decided_at(read)) {
            let Note::Answered { op, replica, record: Some(answer), .. } = note else { continue };
            if *op != read.op {
                continue;
            }
            for (name, own) in answer.to_row().cells() {
                let Some(cell) = row.cells().get(name) else { continue };
                let has_expired = cell.content == Content::Tombstone
                    && self.ledger.get(cell.origin).is_some_and(|it| it.expired.is_some());
                if has_expired && own.content != Content::Tombstone && own.origin != cell.origin {
                    let fact = Fact::HiddenByExpired { older: own.origin, expired: cell.origin };
                    self.add(event, replica.holder, fact, []);
                }
            }
        }
    }
}
