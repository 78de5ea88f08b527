//! Checks a match against every name that came with the hand-in. One name of somebody else cancels it.

use super::{Clue, Index, Match};
use crate::homework::marking::MarkedRow;
use crate::homework::roster::{Issuer, are_comparable, is_number, may_be_called, words};

/// The fewest digits that make a file's name an id. Shorter numbers just count the files.
const ID_DIGITS_MIN: usize = 4;

impl Index<'_> {
    /// Returns `found`, unless a name in or around the hand-in contradicts it.
    pub(super) fn unless_contradicted(&self, row: &MarkedRow, found: Match) -> Match {
        let objection = match &found {
            Match::Student(at) | Match::OnlyId(at) => self.other_name(row, *at).map(|it| (*at, it)),
            Match::Group(members) if self.is_outsiders(row, members) => return Match::Conflict,
            _ => None,
        };
        objection.map_or(found, |(at, name)| Match::OtherName(at, name.to_owned()))
    }

    /// Returns a name that came with the hand-in, but isn't that of the student in row `at`.
    fn other_name<'r>(&self, row: &'r MarkedRow, at: usize) -> Option<&'r str> {
        let sender = &row.sender;
        // A name in a path was already compared with its id's row.
        let is_settled = self.issued(sender, &row.file) == [at];
        let listed = if is_settled || sender.is_name_guessed { None } else { Some(&*sender.name) };
        let inside = typed(row).filter(|name| self.is_signed_by_another(name, at));
        inside
            .or_else(|| listed.filter(|name| self.is_anothers(name, at)))
            .or_else(|| self.other_label(row, at))
    }

    /// Returns the words beside the link, or the name of its file or folder, if they name a classmate. Such texts may say
    /// anything, so an unknown name doesn't count.
    fn other_label<'r>(&self, row: &'r MarkedRow, at: usize) -> Option<&'r str> {
        let (mut stem, mut folder) = (None, None);
        if row.sender.issuer == Issuer::List {
            let mut path = row.file.rsplit('/');
            stem = path.next().map(|it| it.rsplit_once('.').map_or(it, |it| it.0));
            folder = path.next().filter(|it| self.is_classmates(it, at));
        }
        // Canvas's name is no longer the sender's if all its files have other names inside.
        let start = stem.and_then(|it| it.split('_').next());
        let labels = [Some(&*row.sender.label), stem, start, folder].into_iter().flatten();
        labels
            .filter(|it| !is_number(it) || it.len() >= ID_DIGITS_MIN)
            .find(|it| self.points_to_classmate(it, at))
    }

    /// Returns true if the name inside a group's hand-in is no member's. The group's own name will do, or a list of members.
    fn is_outsiders(&self, row: &MarkedRow, members: &[usize]) -> bool {
        let Some(name) = typed(row) else { return false };
        let known = members.iter().map(|at| self.name(*at)).chain([row.sender.name.clone()]);
        let known = Vec::from_iter(known.flat_map(|it| words(&it)));
        let is_unrelated = !words(name).iter().any(|it| known.contains(it));
        members.iter().all(|at| {
            self.is_classmates(name, *at) || is_unrelated && self.is_signed_by_another(name, *at)
        })
    }

    /// Returns true if the `name` inside a hand-in is somebody else's. Students may type any word there, so a single one
    /// counts only if it's a classmate's.
    fn is_signed_by_another(&self, name: &str, at: usize) -> bool {
        if words(name).len() > 1 {
            self.is_anothers(name, at)
        } else {
            self.points_to_classmate(name, at)
        }
    }

    /// Returns true if `name` is a classmate's or a stranger's, and can't be a nickname of the student in row `at`.
    fn is_anothers(&self, name: &str, at: usize) -> bool {
        self.points_to_classmate(name, at)
            || super::claims::is_name(name)
                && !self.fits(name, at)
                && are_comparable(&self.name(at), name)
                && !may_be_called(&self.name(at), name)
    }

    /// Returns true if `name` is a classmate's, if only one word of it or without its spaces.
    fn points_to_classmate(&self, name: &str, at: usize) -> bool {
        let is_known = |clue| name.len() > 1 && !self.get(clue, name).is_empty();
        self.is_classmates(name, at)
            || (is_known(Clue::Word) || is_known(Clue::JoinedName)) && !self.fits(name, at)
    }
}

/// Returns the name inside the hand-in, unless it just repeats the sender, as a receipt's row does.
fn typed(MarkedRow { student, sender, .. }: &MarkedRow) -> Option<&str> {
    if *student == sender.name || sender.ids.contains(student) { None } else { Some(student) }
}
