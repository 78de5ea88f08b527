//! The table that a lesson can end with.

use crate::limits::{LESSON_CELL_LETTERS_MAX, LESSON_TABLE_MAX};
use crate::scenario::{Place, Scope};
use crate::sim::names::without_overrides;
use std::rc::Rc;

/// Rows of cells. The first row and the first column are headings.
pub(crate) type Table = Rc<[Vec<String>]>;

pub(super) fn compile(rows: &[Vec<String>], scope: &mut Scope<'_>, place: &Place<'_>) -> Table {
    let (sizes, columns) = (2..=LESSON_TABLE_MAX, rows.first().map_or(0, Vec::len));
    if !sizes.contains(&rows.len()) || !sizes.contains(&columns) {
        let sentence =
            format!("a table needs 2 to {LESSON_TABLE_MAX} rows and columns, headings included");
        scope.error(place, sentence);
    }
    for (at, row) in rows.iter().enumerate() {
        if row.len() != columns {
            let sentence =
                format!("this row has {} cells; give it {columns}, like the first", row.len());
            scope.error(&place.item(at), sentence);
        }
        let is_unfit = |cell: &String| {
            cell.is_empty() || without_overrides(cell).chars().count() > LESSON_CELL_LETTERS_MAX
        };
        if let Some(column) = row.iter().position(is_unfit) {
            let sentence = format!("a cell needs 1 to {LESSON_CELL_LETTERS_MAX} characters");
            scope.error(&place.item(at).item(column), sentence);
        }
    }
    rows.into()
}
