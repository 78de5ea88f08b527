//! Matches a student by the ids and names in a form or an email, or in a file path whose id matched nobody.
//!
//! 1. An id given as the student's own fills the cell, unless the name is somebody else's. A nickname gets a warning.
//! 2. A guessed column never overrules a name. Against the name inside the hand-in alone, it cancels the match.
//! 3. Whatever else disagrees is listed.

use super::{Clue, Index, Match};
use crate::homework::roster::{Guess, Issuer, Sender, is_address, is_number};
use crate::homework::roster::{may_be_called, names_agree, words};
use crate::sim::names::unaccented;
use crate::sort::Sorted;

/// Returns true if the text can be a name. Students may type a number or an email address instead.
pub(super) fn is_name(text: &str) -> bool {
    !text.is_empty() && !text.contains(|it: char| it.is_ascii_digit() || it == '@')
}

fn is_full_name(text: &str) -> bool {
    is_name(text) && text.contains(' ')
}

/// Returns the sender's name, or the name `typed` in the hand-in if the sender has none.
fn given_name<'a>(sender: &'a Sender, typed: &'a str) -> &'a str {
    if sender.name.is_empty() { typed } else { &sender.name }
}

impl Index<'_> {
    pub(super) fn by_claims(&self, sender: &Sender, typed: &str) -> Match {
        let (own, guessed) = self.own_and_guessed(sender);
        // A receipt has no name, so its row is named after the first id.
        let typed = if guessed.contains(&typed) { "" } else { typed };
        match self.owners(&own)[..] {
            [] => {
                let found = match self.by_names(sender, &own, typed) {
                    open @ (Match::Nobody | Match::Namesakes) => {
                        self.by_guesses(sender, &own, &guessed, typed).unwrap_or(open)
                    }
                    settled => settled,
                };
                match found {
                    Match::Student(at) | Match::OnlyId(at)
                        if sender.name.is_empty()
                            && self.owners(&guessed).iter().any(|it| *it != at) =>
                    {
                        Match::OtherId(at)
                    }
                    _ => found,
                }
            }
            [owner] => self.by_own_id(sender, owner, typed),
            ref owners => {
                self.only_fit(owners, sender, typed).map_or(Match::Conflict, Match::OtherId)
            }
        }
    }

    fn own_and_guessed<'a>(&self, sender: &'a Sender) -> (Vec<&'a str>, Vec<&'a str>) {
        let is_first_spent = match sender.issuer {
            Issuer::Blackboard => self.issuers.contains(&Issuer::Blackboard),
            issuer => issuer.is_learning_system(),
        };
        let is_confirmed = |guess: &Guess| {
            self.owner(&guess.id).is_some_and(|at| self.book.roster.confirms(self.row(at), guess))
        };
        let ids = sender.ids.iter().skip(usize::from(is_first_spent)).map(String::as_str);
        ids.partition(|id| match sender.issuer {
            // A later address may be a partner's.
            Issuer::List => *id == sender.id(),
            _ => sender.guesses.iter().find(|it| it.id == *id).is_none_or(is_confirmed),
        })
    }

    fn owner(&self, id: &str) -> Option<usize> {
        match (self.get(Clue::Id, id), self.get(Clue::UnpaddedId, id)) {
            ([only], _) | ([], [only]) => Some(*only),
            _ => None,
        }
    }

    fn owners(&self, ids: &[&str]) -> Vec<usize> {
        let mut owners = Vec::from_iter(ids.iter().filter_map(|id| self.owner(id)));
        owners.order();
        owners.dedup();
        owners
    }

    fn by_own_id(&self, sender: &Sender, owner: usize, typed: &str) -> Match {
        let prefers_typed = sender.is_name_guessed && self.fits(typed, owner);
        let name = if prefers_typed { typed } else { given_name(sender, typed) };
        let fits = self.fits(name, owner);
        if self.is_classmates(name, owner) {
            return Match::OtherName(owner, name.to_owned());
        }
        let is_in_path = sender.issuer.is_learning_system();
        let is_named =
            if is_in_path { !sender.name.is_empty() || is_full_name(name) } else { is_name(name) };
        if fits || !is_named || self.name(owner).is_empty() {
            Match::Student(owner)
        } else if is_in_path && !self.sharing_words(name).contains(&owner) {
            Match::Conflict
        } else {
            Match::OnlyId(owner)
        }
    }

    /// Matches a submission's sender to a student's row by the `guessed` ids. Such an id may not be the student's own. It
    /// therefore only chooses among the students whose names fit the sender's, or identifies the student if a name is
    /// missing.
    fn by_guesses(
        &self,
        sender: &Sender,
        own: &[&str],
        guessed: &[&str],
        typed: &str,
    ) -> Option<Match> {
        let owners = self.owners(guessed);
        let first = *owners.first()?;
        let name = given_name(sender, typed);
        let similar = self.sharing_words(name);
        if let Some(at) = self.only_fit(&owners, sender, typed) {
            let shared = similar.iter().filter(|it| **it == at).count();
            let is_clear =
                similar.chunk_by(usize::eq).all(|same| same[0] == at || same.len() < shared);
            return Some(if is_clear { self.named(at, own) } else { Match::OnlyId(at) });
        }
        let is_nameless = sender.name.is_empty() && !is_full_name(typed) && similar.is_empty();
        let is_unopposed = owners.len() == 1
            && (is_nameless || self.name(first).is_empty())
            && matches!(self.named(first, own), Match::Student(_));
        Some(if is_unopposed { Match::OnlyId(first) } else { Match::Conflict })
    }

    pub(super) fn by_names(&self, sender: &Sender, own: &[&str], typed: &str) -> Match {
        let listed = match self.get(Clue::JoinedName, &sender.name) {
            rows @ [_, ..] if sender.issuer == Issuer::Canvas => rows,
            _ => self.called(&sender.name),
        };
        let at = match (listed, self.called(typed)) {
            ([], []) => return Match::Nobody,
            ([only], _) | ([], [only]) => *only,
            (_, [only]) if listed.binary_search(only).is_ok() => *only,
            _ => return Match::Namesakes,
        };
        // Anyone can type a classmate's name, so the sender's own has to support it.
        let is_unsupported = listed.is_empty()
            && is_name(&sender.name)
            && !self.fits(&sender.name, at)
            && !may_be_called(&self.name(at), &sender.name);
        if is_unsupported || self.is_classmates(&sender.name, at) {
            return Match::OtherName(at, sender.name.clone());
        }
        // A guessed column may name a partner, so the typed name has to confirm it.
        if sender.is_name_guessed && is_name(typed) && !self.fits(typed, at) {
            return Match::OtherName(at, typed.to_owned());
        }
        self.named(at, own)
    }

    /// Decides whether a submission belongs to the student in row `at`, whose name matches the sender's. If one of the
    /// sender's `own` ids isn't in the sheet, the sender may be a namesake from another class.
    fn named(&self, at: usize, own: &[&str]) -> Match {
        let listed = self.book.roster.ids(self.row(at));
        let are_alike = |one: &str, other: &str| {
            is_number(one) && is_number(other) && one.len() == other.len()
                || is_address(one) && is_address(other)
        };
        let mut unknown = own.iter().filter(|id| self.get(Clue::Id, id).is_empty());
        if unknown.any(|id| listed.iter().any(|it| are_alike(id, it))) {
            Match::OtherId(at)
        } else {
            Match::Student(at)
        }
    }

    fn only_fit(&self, rows: &[usize], sender: &Sender, typed: &str) -> Option<usize> {
        let name = given_name(sender, typed);
        let mut fitting = rows
            .iter()
            .copied()
            .filter(|at| self.fits(name, *at) && !self.is_classmates(name, *at));
        fitting.next().filter(|_| fitting.next().is_none())
    }

    /// Returns true if `name` is the name or id in row `at`, another spelling of that name, or one word of it.
    pub(super) fn fits(&self, name: &str, at: usize) -> bool {
        self.is_called(name, at)
            || self.get(Clue::Word, name).binary_search(&at).is_ok()
            || names_agree(name, &self.name(at))
    }

    fn is_called(&self, name: &str, at: usize) -> bool {
        [self.called(name), self.get(Clue::UnaccentedName, name)]
            .iter()
            .any(|rows| rows.binary_search(&at).is_ok())
    }

    /// Returns true if `name` belongs to a student other than the one in row `at`, allowing for a missing middle name.
    pub(super) fn is_classmates(&self, name: &str, at: usize) -> bool {
        if !self.called(name).is_empty() {
            return !self.is_called(name, at);
        }
        let agrees = |pair: &[usize]| pair[0] == pair[1] && names_agree(name, &self.name(pair[0]));
        !self.fits(name, at) && self.sharing_words(name).windows(2).any(agrees)
    }

    /// Lists the rows whose names share a word with `name`, in order. A row appears once for each shared word.
    fn sharing_words(&self, name: &str) -> Vec<usize> {
        let words = words(&unaccented(name));
        let mut rows =
            Vec::from_iter(words.iter().flat_map(|it| self.get(Clue::Word, it)).copied());
        rows.order();
        rows
    }
}
