//! Shortens a row to the cells that distinguish it from similar rows. An ellipsis never joins parts of two cells.

use super::{REST, numbered, of_text};
use crate::sort::Sorted;

const BETWEEN: &str = ", ";
/// The greatest and the least length to which a cell is shortened, in characters.
const LETTERS: (usize, usize) = (40, 4);

fn split(text: &str) -> Vec<&str> {
    let (mut cells, mut start) = (Vec::new(), 0);
    for (end, _) in text.match_indices(BETWEEN) {
        let next = end + BETWEEN.len();
        // A cell's value may have commas too.
        if text[next..].split(BETWEEN).next().is_some_and(|it| it.contains('=')) {
            cells.push(&text[start..end]);
            start = next;
        }
    }
    cells.push(&text[start..]);
    cells
}

/// Returns the cells of a text such as "city=Oslo, zip=0150", or `None` unless it has several.
pub(super) fn cells(text: &str) -> Option<Vec<&str>> {
    Some(split(text)).filter(|cells| cells.len() > 1 && cells[0].contains('='))
}

pub(super) fn excerpt(
    text: &str,
    cells: &[&str],
    all: &[&str],
    fits: &dyn Fn(&str) -> bool,
) -> String {
    let rows = Vec::from_iter(all.iter().map(|it| split(it)));
    let Some(telling) = telling(cells, &rows) else { return numbered(text, all, fits) };
    let mut known = rows.concat();
    known.order();
    known.dedup();
    let rest = if telling.len() < cells.len() { [BETWEEN, REST].concat() } else { String::new() };
    let cut = |most: usize| {
        let is_short = |text: &str| text.chars().count() <= most;
        let cut = |cell: &&str| match is_short(cell) {
            true => (*cell).to_owned(),
            false => of_text(cell, &known, &is_short),
        };
        Vec::from_iter(telling.iter().map(cut)).join(BETWEEN) + &rest
    };
    let longest = telling.iter().map(|it| it.chars().count()).max().unwrap_or(0);
    let lengths = (LETTERS.1..longest.min(LETTERS.0)).rev();
    let found = [longest].into_iter().chain(lengths).map(cut).find(|it| fits(it));
    found.unwrap_or_else(|| numbered(text, all, fits))
}

/// Picks a few of `cells` that together distinguish this row from all other `rows`. Returns `None` if another row contains
/// every one of `cells`.
fn telling<'a>(cells: &[&'a str], rows: &[Vec<&str>]) -> Option<Vec<&'a str>> {
    let mut alike = Vec::from_iter(rows.iter().filter(|row| row[..] != *cells));
    let mut picked = Vec::new();
    while picked.is_empty() || !alike.is_empty() {
        let left = cells.iter().filter(|cell| !picked.contains(*cell));
        let rarest =
            *left.min_by_key(|cell| alike.iter().filter(|it| it.contains(cell)).count())?;
        alike.retain(|row| row.contains(&rarest));
        picked.push(rarest);
    }
    Some(cells.iter().copied().filter(|cell| picked.contains(cell)).collect())
}

#[cfg(test)]
mod tests {
    use crate::text::excerpt::{could_mean, excerpt};
    use std::collections::BTreeMap;

    #[test]
    fn each_part_of_an_excerpt_lies_in_one_cell_and_no_two_rows_read_alike() {
        let cities = ["city=Copenhagen", "city=Cape Town"];
        let streets = ["street=Harbour Road North", "street=Harbour Road South"];
        let rows = Vec::from_iter(cities.iter().flat_map(|it| streets.map(|street| [*it, street])));
        let texts = Vec::from_iter(rows.iter().map(|it| it.join(", ")));
        let all = Vec::from_iter(texts.iter().map(String::as_str));
        let mut meanings = BTreeMap::new();
        for room in 3..40 {
            for (text, cells) in all.iter().zip(&rows) {
                let shown = excerpt(text, &all, &|it| it.chars().count() <= room);
                assert!(shown.chars().count() <= room, "{shown}");
                assert!(room < 30 || !shown.contains('#'), "{shown}");
                for part in shown.split(", ").filter(|it| !it.contains('#')) {
                    assert!(cells.iter().any(|cell| could_mean(part, cell)), "{shown}");
                }
                assert_eq!(*meanings.entry(shown).or_insert(text), text);
            }
        }
    }
}
