//! Finds a hand-in's student in a gradebook. Where the clues disagree, it picks nobody.

mod claims;
mod objections;

use super::Gradebook;
use crate::homework::marking::MarkedRow;
use crate::homework::roster::{Heading, Issuer, Sender};
use crate::homework::roster::{joined_names, name_key, names_agree, words};
use crate::homework::sheet::{Row, whole};
use crate::sim::names::unaccented;
use crate::sort::Gather;
use std::collections::{BTreeMap, BTreeSet};

/// The result of looking for a hand-in's student. Each number is the index of a row in the sheet.
pub(super) enum Match {
    Student(usize),
    /// The id matches, and no name confirms or contradicts it.
    OnlyId(usize),
    /// The name matches, but an id or an address contradicts it.
    OtherId(usize),
    /// Something matches, but this name contradicts it.
    OtherName(usize, String),
    Group(Vec<usize>),
    Nobody,
    Namesakes,
    Conflict,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Clue {
    Issued(Issuer),
    Id,
    /// An id without its leading zeros, which spreadsheets drop.
    UnpaddedId,
    Name,
    UnaccentedName,
    JoinedName,
    /// One word of a name.
    Word,
    Group,
}

impl Clue {
    /// Normalizes a name or an id for comparison. The rules depend on the variant: `UnpaddedId` drops leading zeros, for
    /// example.
    fn key(self, text: &str) -> String {
        match self {
            Self::Issued(_) | Self::Id => {
                text.trim_start_matches('#').to_lowercase().replace(char::is_whitespace, "")
            }
            Self::UnpaddedId => Self::Id.key(text).trim_start_matches('0').to_owned(),
            Self::JoinedName => words(&unaccented(text)).concat(),
            Self::Name => name_key(text),
            Self::UnaccentedName | Self::Word => name_key(&unaccented(text)),
            Self::Group if words(text).is_empty() => text.to_owned(),
            // Moodle removes some punctuation from its paths.
            Self::Group => words(text).concat(),
        }
    }
}

pub(super) struct Index<'a> {
    book: &'a Gradebook,
    /// The sheet's rows for each kind of clue and its text, in ascending order.
    rows: BTreeMap<(Clue, String), Vec<usize>>,
    /// The learning systems, such as Moodle, whose student ids the sheet contains.
    issuers: Vec<Issuer>,
    group_column: Option<usize>,
}

impl<'a> Index<'a> {
    pub fn new(book: &'a Gradebook, column: usize, handed_in: &[MarkedRow]) -> Self {
        let group_column = group_column(book, column, handed_in);
        let mut index = Self { book, rows: BTreeMap::new(), issuers: Vec::new(), group_column };
        let roster = &book.roster;
        let has_numbers = roster.headings.contains(&Some(Heading::StudentNumber));
        for &at in &book.students {
            let row = &book.sheet.rows[at];
            for issuer in [Issuer::Moodle, Issuer::Canvas, Issuer::Blackboard] {
                let Some(id) = roster.issued(row, issuer) else { continue };
                index.add(Clue::Issued(issuer), id, at);
                if !index.issuers.contains(&issuer) {
                    index.issuers.push(issuer);
                }
            }
            let mut ids = roster.ids(row);
            if !has_numbers {
                ids.extend(roster.cells(row, Heading::RecordId).map(whole));
            }
            for id in ids {
                index.add(Clue::Id, id, at);
                index.add(Clue::UnpaddedId, id, at);
            }
            let name = roster.name(row);
            index.add(Clue::Name, &name, at);
            index.add(Clue::UnaccentedName, &name, at);
            joined_names(&name).iter().for_each(|it| index.add(Clue::JoinedName, it, at));
            words(&name).iter().for_each(|it| index.add(Clue::Word, it, at));
            index.add(Clue::Group, index.group(at), at);
        }
        index
    }

    fn add(&mut self, clue: Clue, text: &str, at: usize) {
        let key = clue.key(text);
        if !key.is_empty() {
            let rows = self.rows.entry((clue, key)).or_default();
            if rows.last() != Some(&at) {
                rows.push(at);
            }
        }
    }

    fn get(&self, clue: Clue, text: &str) -> &[usize] {
        self.rows.get(&(clue, clue.key(text))).map_or(&[], Vec::as_slice)
    }

    fn row(&self, at: usize) -> &'a Row {
        &self.book.sheet.rows[at]
    }

    fn name(&self, at: usize) -> String {
        self.book.roster.name(self.row(at))
    }

    fn group(&self, at: usize) -> &'a str {
        self.group_column.map_or("", |column| self.row(at).cell(column))
    }

    /// Returns the gradebook rows that match `name`. It also tries `name` as an id, since a student may have given that
    /// instead.
    fn called(&self, name: &str) -> &[usize] {
        let clues = [Clue::Id, Clue::Name, Clue::UnaccentedName].into_iter();
        clues.map(|clue| self.get(clue, name)).find(|rows| !rows.is_empty()).unwrap_or_default()
    }

    /// Finds a hand-in's rows in the grade sheet by student id. A learning system such as Blackboard put that id in `path`.
    fn issued(&self, sender: &Sender, path: &str) -> &[usize] {
        let clue = Clue::Issued(sender.issuer);
        if sender.issuer != Issuer::Blackboard || !sender.name.is_empty() {
            return self.get(clue, sender.id());
        }
        let clue = if self.issuers.contains(&Issuer::Blackboard) { clue } else { Clue::Id };
        // Without Blackboard's record, only the sheet can tell that `Lab_d_ray` ends in "d_ray", not in "ray".
        let (start, _) = path.split_once("_attempt_").unwrap_or_default();
        let mut endings = start.match_indices('_').map(|(at, _)| self.get(clue, &start[at + 1..]));
        endings.find(|rows| !rows.is_empty()).unwrap_or_default()
    }

    pub fn find(&self, row: &MarkedRow) -> Match {
        self.unless_contradicted(row, self.candidate(row))
    }

    fn candidate(&self, MarkedRow { sender, student, file, .. }: &MarkedRow) -> Match {
        let issued = self.issued(sender, file);
        let is_moodles = sender.issuer == Issuer::Moodle;
        let is_group = is_moodles && !self.get(Clue::Group, &sender.name).is_empty();
        if let [only] = *issued {
            // A similar name will do only if no classmate or group has this very one.
            let named = self.get(Clue::UnaccentedName, &sender.name);
            let is_free = named.is_empty() && !is_group;
            if named.binary_search(&only).is_ok()
                || is_free && names_agree(&sender.name, &self.name(only))
            {
                return Match::Student(only);
            }
        }
        if is_group {
            return self.members(&sender.name);
        }
        match *issued {
            // Where the sheet has this system's ids, a namesake with another id is somebody else.
            [] if self.issuers.contains(&sender.issuer) && sender.ids.len() == 1 => {
                match self.by_names(sender, &[], student) {
                    Match::Student(at) if self.only_looks_like_canvas(sender, at) => {
                        Match::Student(at)
                    }
                    _ => Match::Nobody,
                }
            }
            [] => self.by_claims(sender, student),
            [only] if self.is_anonymous(sender, only) => Match::Student(only),
            [only]
                if is_moodles
                    && self.name(only).is_empty()
                    && !names_agree(&sender.name, student) =>
            {
                Match::OnlyId(only)
            }
            [only] if self.lacks_name(sender, only) => Match::Student(only),
            // The path and the sheet give this id different names.
            [_] => match self.by_claims(sender, student) {
                Match::Student(at) | Match::OtherId(at) => Match::OtherId(at),
                _ => Match::Conflict,
            },
            _ => Match::Namesakes,
        }
    }

    /// Returns true if the sender's Canvas id matches row `at` only by coincidence. That happens with a file such as
    /// `cs_101_2026_hw`, or a teacher's own "ID" column. Real Canvas file names begin with the student's name, and real
    /// Canvas sheets have a row of maximum marks.
    fn only_looks_like_canvas(&self, sender: &Sender, at: usize) -> bool {
        let has_maxima = self.book.students.first() != Some(&self.book.roster.body());
        let own = self.book.roster.issued(self.row(at), Issuer::Canvas).unwrap_or_default();
        let is_own_column = !has_maxima && own.len().abs_diff(sender.id().len()) > 1;
        sender.issuer == Issuer::Canvas
            && (is_own_column || !names_agree(&sender.name, &self.name(at)))
    }

    /// Returns true if the sender's path gives no real name. In Moodle's anonymous marking, everyone is called
    /// "Participant".
    fn is_anonymous(&self, sender: &Sender, at: usize) -> bool {
        let letters = |text: &str| words(text).concat().replace(|it: char| it.is_ascii_digit(), "");
        let mut records = self.book.roster.cells(self.row(at), Heading::RecordId).map(letters);
        sender.name.is_empty() || records.any(|it| !it.is_empty() && it == letters(&sender.name))
    }

    /// Returns true if the row's name is empty, or is a single word that also appears in the sender's name.
    fn lacks_name(&self, sender: &Sender, at: usize) -> bool {
        match &words(&self.name(at))[..] {
            [] => true,
            [only] => words(&sender.name).contains(only),
            _ => false,
        }
    }

    fn members(&self, group: &str) -> Match {
        let mut members = self.get(Clue::Group, group).to_vec();
        // "Team 1.1" and "Team 11" share a key.
        if members.windows(2).any(|pair| self.group(pair[0]) != self.group(pair[1])) {
            members.retain(|at| self.group(*at) == group);
        }
        if members.is_empty() { Match::Namesakes } else { Match::Group(members) }
    }
}

/// Finds the gradebook's column of group names, and returns its index. It picks the eligible column with the most cells
/// that match a Moodle folder's name. In Moodle's worksheet, every column before index `marks` is eligible.
fn group_column(book: &Gradebook, marks: usize, handed_in: &[MarkedRow]) -> Option<usize> {
    let senders = handed_in.iter().map(|it| &it.sender).filter(|it| it.issuer == Issuer::Moodle);
    let mut folders: BTreeSet<String> = senders.map(|it| Clue::Group.key(&it.name)).gather();
    folders.remove("");
    let hits = |column: &usize| {
        let cells = book.students.iter().map(|at| book.sheet.rows[*at].cell(*column));
        cells.filter(|it| folders.contains(&Clue::Group.key(it))).count()
    };
    let may_be_groups = |(at, title): &(usize, &str)| {
        *at < marks && book.is_moodles() || matches!(&*title.to_lowercase(), "group" | "groups")
    };
    book.columns().filter(may_be_groups).map(|(at, _)| at).max_by_key(hits)
}
