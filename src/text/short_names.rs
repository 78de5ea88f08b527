//! Shortens names without making two of them alike.

use super::excerpt::could_mean;
use crate::sort::Sorted;
use std::cell::OnceCell;
use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::rc::Rc;
use unicode_segmentation::UnicodeSegmentation;

/// The longest name that a clock or a note shows in full, in letters.
const SPELLED_MAX: usize = 10;
/// About how many letters fit on a node's disc. A name that has no form this short gets a number instead.
const DISC_LETTERS: usize = 3;

/// The names that can appear together in one picture, each with short forms that tell it from the others.
#[derive(Debug)]
pub(crate) struct ShortNames {
    names: Vec<Rc<str>>,
    /// Each name's short forms. They're computed on first use, because most pictures have room for every name.
    forms: OnceCell<Vec<Vec<String>>>,
}

impl PartialEq for ShortNames {
    fn eq(&self, other: &Self) -> bool {
        self.names == other.names
    }
}

impl ShortNames {
    pub fn of<T: Into<Rc<str>>>(names: impl IntoIterator<Item = T>) -> Self {
        Self { names: names.into_iter().map(Into::into).collect(), forms: OnceCell::new() }
    }

    pub fn all(&self) -> &[Rc<str>] {
        &self.names
    }

    pub fn has(&self, name: &str) -> bool {
        self.names.iter().any(|it| **it == *name)
    }

    /// Returns a name's short forms, the most informative first. No other name has any of them.
    pub fn forms(&self, name: &str) -> &[String] {
        let at = self.names.iter().position(|it| **it == *name);
        at.map_or(&[], |at| &self.forms.get_or_init(|| all_forms(&self.names))[at])
    }

    /// Returns the most informative short form of `name` that fits on a node's disc, or else its last short form.
    pub fn brief<'a>(&'a self, name: &'a str) -> &'a str {
        let forms = self.forms(name);
        forms.iter().find(|it| letters(it) <= DISC_LETTERS).or(forms.last()).map_or(name, |it| it)
    }

    /// Returns true if `cut`, a form of `name` with an ellipsis, can't be mistaken for any other name.
    pub fn is_clear(&self, cut: &str, name: &str) -> bool {
        self.names.iter().all(|other| **other == *name || !could_mean(cut, other))
    }

    /// Shortens the long names in a text, such as a clock.
    pub fn within(&self, text: &str) -> String {
        let is_long = |name: &str| name.len() > SPELLED_MAX && letters(name) > SPELLED_MAX;
        let mut long =
            Vec::from_iter(self.names.iter().filter(|it| is_long(it) && text.contains(&***it)));
        // One name can contain another, as 192.168.0.10 does 192.168.0.1.
        long.order_by_key(|name| Reverse(name.len()));
        long.into_iter().fold(text.to_owned(), |text, name| {
            match self.forms(name).iter().find(|form| !is_long(form)) {
                Some(form) => text.replace(&**name, form),
                None => text,
            }
        })
    }
}

/// Returns true for one word and a number, such as "Client 1" or "node12".
pub(crate) fn is_numbered_word(name: &str) -> bool {
    let digits = number(name);
    let word = name[..name.len() - digits.len()].trim_end_matches(is_separator);
    !digits.is_empty() && !word.is_empty() && word.chars().all(char::is_alphabetic)
}

fn all_forms(names: &[Rc<str>]) -> Vec<Vec<String>> {
    let split = Vec::from_iter(names.iter().map(|name| words(name)));
    let cores = Vec::from_iter(split.iter().map(|own| core(own, &split)));
    let wishes =
        Vec::from_iter(names.iter().zip(&cores).map(|(name, own)| candidates(name, own, &cores)));
    // A form that two names want goes to neither.
    let mut owners: BTreeMap<&str, Option<&str>> = BTreeMap::new();
    for (name, forms) in names.iter().zip(&wishes) {
        for form in forms.iter().map(String::as_str).chain([&**name]) {
            let owner = owners.entry(form).or_insert(Some(&**name));
            *owner = owner.filter(|it| **it == **name);
        }
    }
    let granted = |(at, forms): (usize, &Vec<String>)| {
        let mut forms = forms.clone();
        forms.retain(|form| !form.is_empty() && owners[form.as_str()].is_some());
        let number = format!("#{}", at + 1);
        if forms.iter().all(|it| letters(it) > DISC_LETTERS) && !owners.contains_key(&*number) {
            forms.push(number);
        }
        forms
    };
    wishes.iter().enumerate().map(granted).collect()
}

fn is_separator(letter: char) -> bool {
    letter.is_ascii_punctuation() || letter.is_whitespace()
}

/// Splits a name into words, each with the separator after it.
fn words(name: &str) -> Vec<&str> {
    name.split_inclusive(is_separator).collect()
}

/// Returns the words of the name `own` that set it apart from other names with as many words. For "db1.example.org" beside
/// "db2.example.org", it returns "db1".
fn core(own: &[&str], all: &[Vec<&str>]) -> String {
    let varies = |at: &usize| all.iter().any(|it| it.len() == own.len() && it[*at] != own[*at]);
    let mut core: String = (0..own.len()).filter(varies).map(|at| own[at]).collect();
    if core.is_empty() {
        let numbered = own.iter().rfind(|word| word.contains(|it: char| it.is_ascii_digit()));
        core.extend(numbered.or(own.first()).copied());
    }
    core.trim_matches(is_separator).to_owned()
}

fn candidates(name: &str, core: &str, cores: &[String]) -> Vec<String> {
    let (parts, digits) = (words(core), number(core));
    let mut forms = if parts.len() > 1 {
        vec![core.to_owned(), initials(&parts)]
    } else if digits == core && name.starts_with(char::is_alphabetic) {
        vec![start(name, 1) + core, core.to_owned()]
    } else if digits == core {
        vec![core.to_owned()]
    } else if digits.is_empty() {
        vec![core.to_owned(), start(core, 3), start(core, 2), start(core, 1)]
    } else {
        vec![core.to_owned(), start(core, 1) + digits, digits.to_owned()]
    };
    // "serverA" and "serverB" differ inside a word, and so do 101 and 102.
    let initial = start(core, 1);
    let alike = cores.iter().filter(|other| *other != core && other.starts_with(&initial));
    let shared = alike.map(|other| {
        core.graphemes(true).zip(other.graphemes(true)).take_while(|(a, b)| a == b).count()
    });
    if let Some(shared) = shared.min().filter(|_| parts.len() == 1) {
        let rest: String = core.graphemes(true).skip(shared).collect();
        if digits.is_empty() {
            forms.push(initial + &start(&rest, 1));
        }
        if shared > 1 && letters(&rest) <= 2 {
            forms.push(rest);
        }
    }
    forms
}

/// Abbreviates each word to its first letter and any digits at its end. A separator stays only between two numbers.
fn initials(words: &[&str]) -> String {
    let (mut short, mut separator) = (String::new(), "");
    for whole in words {
        let word = whole.trim_end_matches(is_separator);
        let digits = number(word);
        if word.starts_with(|it: char| it.is_ascii_digit()) {
            short.extend([separator, word]);
        } else {
            short.extend([&*start(word, 1), digits]);
        }
        separator = if digits.is_empty() { "" } else { &whole[word.len()..] };
    }
    short
}

/// Returns the digits at a word's end.
fn number(word: &str) -> &str {
    &word[word.trim_end_matches(|it: char| it.is_ascii_digit()).len()..]
}

fn start(text: &str, count: usize) -> String {
    text.graphemes(true).take(count).collect()
}

fn letters(text: &str) -> usize {
    text.graphemes(true).count()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_short_name_is_the_part_that_differs() {
        for (names, expected) in [
            ("kv1.shop.net kv2.shop.net A", "kv1 kv2 A"),
            ("dev1@127.0.0.1 dev2@127.0.0.1", "d1 d2"),
            ("10.0.1.5 10.0.2.5 10.0.1.6", "1.5 2.5 1.6"),
            ("node-1 node-12", "n1 n12"),
            ("us-east-1 us-west-1 eu-west-2", "ue1 uw1 ew2"),
            ("serverA serverB Tokyo", "sA sB Tok"),
        ] {
            let all = ShortNames::of(names.split(' '));
            let on_disc = |name| all.brief(name);
            assert_eq!(Vec::from_iter(names.split(' ').map(on_disc)).join(" "), expected);
        }
    }

    #[test]
    fn a_name_inside_another_is_shortened_separately() {
        let names = ShortNames::of(["192.168.0.1", "192.168.0.10", "192.168.1.1"]);
        assert_eq!(names.within("192.168.0.10:2 192.168.0.1:3"), "0.10:2 0.1:3");
    }
}
