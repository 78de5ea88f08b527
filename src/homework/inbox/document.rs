//! Reads web pages and office documents. Their prose becomes plain text, with a line for each paragraph or table row.

use super::archive::Entry;
use super::markup::{Event, Tag, scan_html};
use super::workbook::{self, Grid};
use super::{Cause, Content, Found, Inbox, Submission, extension, inside, links};
use crate::homework::roster::Roster;
use crate::homework::sheet::Row;
use crate::limits::HAND_IN_BYTES_MAX;
use crate::sort::Gather;
use crate::text::page::marks as words;
use std::collections::BTreeMap;

const DOCUMENTS: [&str; 5] = ["docx", "odt", "xlsx", "ods", "pptx"];
const HTML_SIGNS: [&str; 7] = ["<html", "</a>", "</p>", "</div>", "</td>", "</li>", "<br"];

/// The URL of each hyperlink in one XML file of a document, by the link's id. Office stores them in a separate file.
pub(super) type Targets = BTreeMap<String, String>;

/// Returns true if a zip is a single document, such as a .docx file, rather than an archive of files.
pub(super) fn is_document(file: &str, entries: &[Entry<'_>]) -> bool {
    let is_office = entries.iter().any(|it| it.name == "[Content_Types].xml");
    is_office || DOCUMENTS.contains(&&*extension(file))
}

pub(super) fn is_html(text: &str) -> bool {
    let text = text.to_ascii_lowercase();
    HTML_SIGNS.iter().any(|sign| text.contains(sign))
}

pub(super) fn html_text(html: &str) -> Result<String, Cause> {
    let mut prose = Prose::default();
    let targets = Targets::new();
    scan_html(html, &mut |event| prose.take(event, &targets))?;
    Ok(prose.text)
}

/// Returns true if `target` is a Quorumscope link of any kind, even one that isn't a homework submission.
pub(super) fn is_ours(target: &str) -> bool {
    links::has_link(target) || Cause::without_link(target).is_wrong_link()
}

/// Returns the Quorumscope URLs in an XML tag, each in parentheses. It searches every attribute, because Office moves a
/// URL's fragment to a separate attribute.
pub(super) fn hyperlinks(tag: Tag<'_>, targets: &Targets) -> String {
    let related = tag.get("id").and_then(|id| targets.get(&*id));
    let mut all = Vec::from_iter(related.map(String::as_str));
    if is_ours(tag.0) {
        all.extend(tag.0.split(['"', '\'']).filter(|it| is_ours(it)));
    }
    all.dedup();
    all.into_iter().flat_map(|target| [" (", target, ") "]).collect()
}

#[derive(Default)]
struct Prose {
    text: String,
    is_in_row: bool,
    /// Where the current paragraph begins in the text.
    paragraph: usize,
}

impl Prose {
    fn take(&mut self, event: Event<'_>, targets: &Targets) -> Result<(), Cause> {
        match event {
            Event::Text(text) if self.is_in_row => {
                self.text += &text.replace(['\r', '\n', '\t'], " ")
            }
            // A hyperlink's visible text stays on its target's line.
            Event::Text(text) if self.text.ends_with(") ") => self.text += text.trim_start(),
            Event::Text(text) => self.text += text,
            Event::Open(name, tag) => {
                match &*name.to_ascii_lowercase() {
                    "tr" | "table-row" => {
                        self.end_line();
                        self.is_in_row = true;
                    }
                    "p" | "h" | "div" | "li" | "br" | "line-break" | "meta" | "title" | "body" => {
                        self.begin_paragraph();
                    }
                    "tab" | "s" => self.text.push(' '),
                    _ => {}
                }
                self.text += &hyperlinks(tag, targets);
            }
            Event::Close(name) => match &*name.to_ascii_lowercase() {
                "td" | "th" | "tc" | "table-cell" => {
                    self.text.push('\t');
                    self.paragraph = self.text.len();
                }
                "tr" | "table-row" | "table" => self.is_in_row = false,
                _ => {}
            },
        }
        if self.text.len() as u64 > HAND_IN_BYTES_MAX { Err(Cause::TextTooLarge) } else { Ok(()) }
    }

    /// Starts a paragraph. Inside a table row it stays on the same line, unless the previous paragraph had a link,
    /// because a layout table can hold a whole list in one cell.
    fn begin_paragraph(&mut self) {
        if self.is_in_row && !links::has_link(&self.text[self.paragraph..]) {
            self.text.push(' ');
            self.paragraph = self.text.len();
        } else {
            self.end_line();
        }
    }

    fn end_line(&mut self) {
        if !self.text.is_empty() && !self.text.ends_with('\n') {
            self.text.push('\n');
        }
        self.paragraph = self.text.len();
    }
}

/// The shared strings, cells and prose read so far from a document's XML parts.
#[derive(Default)]
struct Contents {
    strings: Vec<String>,
    grid: Grid,
    prose: Prose,
}

impl Inbox {
    /// Reads every XML part, as a sheet or as prose. A part that fails gets a note, and the others still count.
    pub(super) fn read_document(&mut self, file: &str, entries: &[Entry<'_>]) -> Found {
        let by_name: BTreeMap<&str, &Entry<'_>> = entries.iter().map(|it| (&*it.name, it)).gather();
        let mut contents = Contents::default();
        let mut parts = Vec::new();
        // By name, Excel's shared strings come before its worksheets.
        for (name, entry) in by_name.iter().filter(|(name, _)| name.ends_with(".xml")) {
            let (folder, own) = name.rsplit_once('/').unwrap_or_default();
            let relations = by_name.get(&*format!("{folder}/_rels/{own}.rels")).copied();
            if let Err(cause) = self.read_xml(file, entry, relations, &mut contents) {
                parts.push(Found::unread(&inside(file, name), cause));
            }
        }
        let sheets = contents.grid.into_sheets();
        let has_links = |rows: &[Row]| rows.iter().flat_map(|it| &it.cells).any(|it| is_ours(it));
        let has_work = sheets.iter().any(|rows| has_links(rows));
        for (number, rows) in (1..).zip(&sheets) {
            let path =
                if number == 1 { file.to_owned() } else { inside(file, &words::sheet(number)) };
            let is_extra = (has_work || number > 1)
                && !has_links(rows)
                && !Roster::find(rows, rows.len()).has_known_title;
            parts.push(if is_extra {
                Submission::new(&path, Content::SideFile).into()
            } else {
                self.read_sheet(&path, rows)
            });
        }
        let text = contents.prose.text;
        if parts.is_empty() || links::has_link(&text) {
            parts.push(self.read_plain(file, &text).unwrap_or_else(|it| Found::unread(file, it)));
        }
        Found::each(file, parts, |part| part)
    }

    fn read_sheet(&mut self, file: &str, rows: &[Row]) -> Found {
        if let Some(found) = self.read_table(file, rows, true) {
            return found;
        }
        let lines = Vec::from_iter(rows.iter().map(|row| row.cells.join(", ").replace('\n', " ")));
        let mut found = self.read_list(file, &lines.join("\n"));
        for submission in found.iter_mut() {
            submission.line = submission.line.and_then(|line| Some(rows.get(line - 1)?.line));
        }
        found
    }

    fn read_xml(
        &mut self,
        file: &str,
        entry: &Entry<'_>,
        relations: Option<&Entry<'_>>,
        Contents { strings, grid, prose }: &mut Contents,
    ) -> Result<(), Cause> {
        let targets = relations.map(|it| self.targets(it)).transpose()?.unwrap_or_default();
        let budget = &mut self.budget;
        budget.decode(entry.cost())?;
        if entry.name.starts_with("xl/sharedStrings") {
            workbook::read_strings(entry, strings, budget)
        } else if entry.name.starts_with("xl/worksheets/") {
            workbook::read_excel(entry, strings, &targets, grid, budget)
        } else if entry.name == "content.xml" && extension(file) == "ods" {
            workbook::read_open_document(entry, grid, budget)
        } else {
            prose.end_line();
            let mut unused = targets.clone();
            let scanned = entry.scan(&mut |event| {
                if let Event::Open(_, tag) = event
                    && !unused.is_empty()
                {
                    unused.remove(&*tag.get("id").unwrap_or_default());
                }
                prose.take(event, &targets)
            });
            prose.text.extend(unused.values().flat_map(|target| ["\n", target]));
            scanned
        }
    }

    fn targets(&mut self, relations: &Entry<'_>) -> Result<Targets, Cause> {
        self.budget.decode(relations.cost())?;
        let mut targets = Targets::new();
        relations.scan(&mut |event| {
            if let Event::Open(_, tag) = event
                && let Some(target) = tag.get("Target").filter(|it| is_ours(it))
            {
                self.budget.keep_cell(tag.0)?;
                targets.insert(tag.get("Id").unwrap_or_default().into(), target.into());
            }
            Ok(())
        })?;
        Ok(targets)
    }
}
