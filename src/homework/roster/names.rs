//! Compares people's names.

use crate::sim::names::{composed, unaccented};
use crate::sort::Sorted;

/// The most words to take from a name. Comparing takes quadratic time, and no real name has more.
const WORDS_MAX: usize = 20;

/// Returns a text's words in lower case, without punctuation.
pub(in crate::homework) fn words(text: &str) -> Vec<String> {
    let text = composed(text).to_lowercase();
    let words = text.split(|it: char| !it.is_alphanumeric()).filter(|it| !it.is_empty());
    words.take(WORDS_MAX).map(str::to_owned).collect()
}

/// Normalizes a name for comparison, so that "Quill, Ada" equals "ada quill".
pub(in crate::homework) fn name_key(name: &str) -> String {
    let mut words = words(name);
    words.order();
    words.join(" ")
}

/// Returns every rotation of the name's words, joined without spaces or accents. Canvas's paths write Ada Quill as
/// "quillada".
pub(in crate::homework) fn joined_names(name: &str) -> Vec<String> {
    let words = words(&unaccented(name));
    (0..words.len()).map(|at| words[at..].concat() + &words[..at].concat()).collect()
}

/// Returns true if two spellings can be one person's. One may lack a middle name, its accents or its spaces.
pub(in crate::homework) fn names_agree(one: &str, other: &str) -> bool {
    // Some systems leave accented letters out of paths.
    let only_ascii = |name: &str| composed(name).replace(|it: char| !it.is_ascii(), "");
    let agree = |one: &str, other: &str| {
        let [one, other] = [one, other].map(words);
        spells(&one, &other) || spells(&other, &one)
    };
    agree(&unaccented(one), &unaccented(other))
        || joined_names(other).iter().any(|it| it == one)
        || one.is_ascii() && agree(one, &only_ascii(other))
}

/// Returns true unless just one of the names is in Latin letters. Spelling then says nothing about who is meant.
pub(in crate::homework) fn are_comparable(one: &str, other: &str) -> bool {
    let is_latin = |name: &str| unaccented(name).contains(|it: char| it.is_ascii_alphabetic());
    !one.is_empty() && is_latin(one) == is_latin(other)
}

/// Returns true if `other` is made of the words and initials of `listed`, and at most one nickname, such as "Bob" for
/// Robert. A single letter is no name, and passes too.
pub(in crate::homework) fn may_be_called(listed: &str, other: &str) -> bool {
    // Persian keyboards have their own yeh and kaf.
    let fold =
        |name: &str| unaccented(name).replace('\u{6cc}', "\u{64a}").replace('\u{6a9}', "\u{643}");
    let [listed, other] = [listed, other].map(|name| words(&fold(name)));
    let is_initial = |word: &str| {
        word.len() == 1 && (other.len() == 1 || listed.iter().any(|it| it.starts_with(word)))
    };
    let new = Vec::from_iter(other.iter().filter(|it| !listed.contains(it) && !is_initial(it)));
    match new[..] {
        [] => true,
        [nickname] => listed.iter().any(|it| !other.contains(it) && start_alike(it, nickname)),
        _ => false,
    }
}

/// Returns true if the words' first three letters share a pair, as in Annie and Ann, Ted and Ed, or Bill and William.
fn start_alike(one: &str, other: &str) -> bool {
    let [one, other] = [one, other].map(|word| Vec::from_iter(word.chars().take(3)));
    one.windows(2).any(|pair| other.windows(2).any(|it| it == pair))
}

/// Returns true if `name` can be put together from `words`, using each word at most once. At least two words must be used,
/// unless `words` has only one.
fn spells(name: &[String], words: &[String]) -> bool {
    let mut unused = Vec::from_iter(words);
    for mut rest in name.iter().map(String::as_str) {
        while !rest.is_empty() {
            let fitting = (0..unused.len()).filter(|at| rest.starts_with(unused[*at]));
            let Some(longest) = fitting.max_by_key(|at| unused[*at].len()) else { return false };
            rest = &rest[unused.swap_remove(longest).len()..];
        }
    }
    words.len() - unused.len() >= words.len().clamp(1, 2)
}
