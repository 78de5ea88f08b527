//! Reads a text with links: one student's, or a list of a whole class.

use super::links::Link;
use super::{Cause, Content, Found, Inbox, Submission, has_several_names};
use crate::homework::roster::{Issuer, Sender, is_address};
use crate::homework::work::same_name;
use std::collections::{BTreeMap, BTreeSet};

/// A line of text that contains the start of at least one link.
struct Line {
    number: usize,
    sender: Sender,
    contents: Vec<Content>,
}

impl Inbox {
    pub(super) fn read_list(&mut self, file: &str, text: &str) -> Found {
        let mut lines = lines(text, self.links.read(text));
        if lines.is_empty() {
            return Found::unread(file, Cause::without_link(text));
        }
        let read = |line: Line| row(file, Some(line.number), &line.sender, line.contents);
        if Sender::of_path(file).is_none() && is_class(&lines) {
            lines.extend(missing(text, &lines));
            return Found::each(file, lines, read);
        }
        // One student's work may be spread over the file. A damaged link beside it may be someone else's.
        let is_alone = lines.len() == 1;
        let mut own = Vec::new();
        let mut damaged = Vec::new();
        let mut label = None;
        for line in lines {
            if is_alone || line.contents.iter().any(Content::is_work) {
                label.get_or_insert_with(|| line.sender.name.clone());
                own.extend(line.contents);
            } else {
                damaged.push(line);
            }
        }
        if own.is_empty() {
            return Found::each(file, damaged, read);
        }
        let mut found = row(file, None, &Sender::default(), own);
        // The words beside the link don't say who sent it, but they may contradict the name inside.
        found.iter_mut().for_each(|it| it.sender.label = label.clone().unwrap_or_default());
        damaged.into_iter().for_each(|line| found.add(read(line)));
        found
    }
}

/// Groups `links` into submissions: one for each student named in the hand-ins, one for all receipts, and one for each
/// unreadable link.
pub(super) fn row(file: &str, line: Option<usize>, sender: &Sender, links: Vec<Content>) -> Found {
    let mut merged: Vec<Content> = Vec::new();
    let mut places = BTreeMap::new();
    let mut seen = BTreeSet::new();
    let is_alone = links.len() == 1;
    for content in links {
        if is_alone || !content.is_work() {
            merged.push(content);
        } else if seen.insert(content.key()) {
            let place = *places.entry(content.student().map(same_name)).or_insert(merged.len());
            match (merged.get_mut(place), content) {
                (Some(Content::HandIns(all)), Content::HandIns(more)) => all.extend(more),
                (Some(Content::Receipts(all)), Content::Receipts(more)) => all.extend(more),
                (_, content) => merged.push(content),
            }
        }
    }
    Found::each(file, merged, |content| {
        let mut sender = sender.clone();
        // The name in a hand-in is surer than the words around its link.
        if sender.issuer == Issuer::List && content.student().is_some() {
            sender.label = std::mem::take(&mut sender.name);
        }
        Submission { file: file.to_owned(), line, sender, content }.into()
    })
}

fn split_lines(text: &str) -> impl Iterator<Item = (usize, &str)> {
    (1..).zip(text.split_inclusive(if text.contains('\n') { '\n' } else { '\r' }))
}

fn lines(text: &str, links: Vec<Link>) -> Vec<Line> {
    let mut links = links.into_iter().peekable();
    let mut lines = Vec::new();
    let mut end = 0;
    for (number, line) in split_lines(text) {
        end += line.len();
        let mut contents = Vec::new();
        while let Some(link) = links.next_if(|link| link.at < end) {
            contents.push(link.content);
        }
        if !contents.is_empty() {
            lines.push(Line { number, sender: label(line), contents });
        }
    }
    lines
}

/// Finds the lines that name a student but have no link, such as "Bo Li: to follow". Finds none unless most of the
/// text's lines have links.
fn missing(text: &str, listed: &[Line]) -> Vec<Line> {
    if text.lines().filter(|it| !it.trim().is_empty()).count() >= 2 * listed.len() {
        return Vec::new();
    }
    let mut missing = Vec::new();
    for (number, line) in split_lines(text) {
        let Err(place) = listed.binary_search_by_key(&number, |it| it.number) else { continue };
        let is_title = place == 0 && !line.contains("://");
        if line.contains([':', '\t']) && !is_title && !line.trim().is_empty() {
            let contents = vec![Content::Unread(Cause::without_link(line))];
            missing.push(Line { number, sender: label(line), contents });
        }
    }
    missing
}

/// Returns true if the lines come from several students: they have different names or hand-ins, or distinct receipts
/// for one lesson. Comparing hand-ins tells apart students with the same name.
fn is_class(lines: &[Line]) -> bool {
    let mut lessons = BTreeMap::new();
    let mut labeled_work = BTreeSet::new();
    for line in lines {
        if line.sender.is_known() && line.contents[0].student().is_some() {
            labeled_work.insert(line.contents[0].key());
        }
        let Some(Content::Receipts(receipts)) = line.contents.first() else { continue };
        let lesson = receipts[0].text.as_ref().unwrap_or(&receipts[0].lesson);
        let Some(earlier) = lessons.insert(lesson, line) else { continue };
        let are_named = earlier.sender.is_known() && line.sender.is_known();
        if earlier.contents != line.contents || are_named && earlier.sender != line.sender {
            return true;
        }
    }
    labeled_work.len() > 1 || has_several_names(lines.iter().flat_map(|line| &line.contents))
}

/// Returns the sender of a line, read from the line's words and email addresses. Ignores its links and dates.
pub(super) fn label(line: &str) -> Sender {
    // In "Bo Li: my answers", only the start is a name.
    let named = line.split_once(": ").map_or(line, |(start, _)| start);
    let words = named.split([' ', '\t', ',', ';', '|']);
    let words =
        words.map(|it| it.trim().trim_matches([':', '-', '"', '<', '>', '(', ')', '\u{feff}']));
    let (addresses, name): (Vec<&str>, Vec<&str>) = words
        .filter(|word| !word.is_empty() && !word.contains(['=', '/', ':']))
        .partition(|word| is_address(word));
    Sender::new(Issuer::List, &name.join(" "), &addresses)
}
