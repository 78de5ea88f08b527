//! Reads the cells of Excel's and OpenDocument's sheets as text.

use super::archive::Entry;
use crate::homework::sheet::Row;
use roxmltree::{Document, Node};

/// Both formats can skip to any column, and forms have far fewer.
const COLUMNS_MAX: usize = 256;
/// A text that many cells share is copied for each, so the sheets stop being read beyond this.
const TEXT_BYTES_MAX: usize = 50_000_000;

/// Returns the rows of each sheet, or none for another kind of document.
pub(super) fn sheets(entries: &[Entry<'_>]) -> Vec<Vec<Row>> {
    let (mut strings, mut sheets) = (Vec::new(), Vec::new());
    let read = |start: &str, take: &mut dyn FnMut(Node<'_, '_>)| {
        for bytes in
            entries.iter().filter(|it| it.name.starts_with(start)).filter_map(|it| it.bytes().ok())
        {
            Document::parse(&String::from_utf8_lossy(&bytes)).iter().for_each(|it| take(it.root()));
        }
    };
    read("xl/sharedStrings", &mut |root| strings.extend(named(root, "si").map(text)));
    let mut bytes = 0;
    let mut row = |line: usize, cells: &mut dyn Iterator<Item = String>| {
        let fits = |cell: String| {
            bytes += cell.len() + size_of::<String>();
            Some(cell).filter(|_| bytes <= TEXT_BYTES_MAX)
        };
        Some(Row::new(line, cells.take(COLUMNS_MAX).map(fits).collect::<Option<_>>()?))
    };
    read("xl/worksheets/sheet", &mut |root| {
        let rows = named(root, "row").zip(1..).map(|(it, line)| {
            row(
                it.attribute("r").and_then(|it| it.parse().ok()).unwrap_or(line),
                &mut excel_cells(it, &strings),
            )
        });
        sheets.push(rows.collect::<Option<Vec<Row>>>());
    });
    read("content.xml", &mut |root| {
        for table in named(root, "table") {
            sheets.push(
                named(table, "table-row")
                    .zip(1..)
                    .map(|(it, line)| row(line, &mut open_cells(it)))
                    .collect(),
            );
        }
    });
    sheets.into_iter().collect::<Option<_>>().unwrap_or_default()
}

fn named<'a, 'x>(node: Node<'a, 'x>, name: &'static str) -> impl Iterator<Item = Node<'a, 'x>> {
    node.descendants().filter(move |it| it.tag_name().name() == name)
}

fn text(node: Node<'_, '_>) -> String {
    node.descendants()
        .filter(Node::is_text)
        .filter_map(|it| it.text())
        .collect::<String>()
        .trim()
        .to_owned()
}

fn excel_cells(row: Node<'_, '_>, strings: &[String]) -> impl Iterator<Item = String> {
    let mut filled = 0;
    named(row, "c").flat_map(move |cell| {
        // A reference such as "AB7" counts columns in letters.
        let letters = cell
            .attribute("r")
            .unwrap_or_default()
            .bytes()
            .take_while(u8::is_ascii_uppercase)
            .take(3);
        let column = letters.fold(0, |sum, letter| sum * 26 + usize::from(letter - b'A') + 1);
        let skipped = column.saturating_sub(filled + 1);
        filled += skipped + 1;
        let value = text(cell);
        let shared = value.parse().ok().filter(|_| cell.attribute("t") == Some("s"));
        let value = shared.and_then(|at: usize| strings.get(at).cloned()).unwrap_or(value);
        std::iter::repeat_n(String::new(), skipped).chain([value])
    })
}

fn open_cells(row: Node<'_, '_>) -> impl Iterator<Item = String> {
    let repeated = |cell: Node<'_, '_>| {
        let count = cell.attributes().find(|it| it.name() == "number-columns-repeated");
        std::iter::repeat_n(text(cell), count.and_then(|it| it.value().parse().ok()).unwrap_or(1))
    };
    named(row, "table-cell").flat_map(repeated)
}
