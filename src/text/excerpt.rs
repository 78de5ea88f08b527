//! Shortens a text to the part that distinguishes it from similar texts.

mod row;

use super::page::carts::REST;
use unicode_segmentation::UnicodeSegmentation;

/// Returns true if `shown` can be read as `text`. Each ellipsis stands for at least one character.
pub(crate) fn could_mean(shown: &str, text: &str) -> bool {
    fn after_one(text: &str) -> Option<&str> {
        text.chars().next().map(|first| &text[first.len_utf8()..])
    }
    let mut parts = shown.split('…');
    let (Some(first), Some(last)) = (parts.next(), parts.next_back()) else { return shown == text };
    let middle = text.strip_prefix(first).and_then(|rest| rest.strip_suffix(last));
    let rest = middle.and_then(|middle| {
        parts.try_fold(middle, |rest, part| Some(after_one(rest)?.split_once(part)?.1))
    });
    rest.is_some_and(|rest| !rest.is_empty())
}

/// Returns an excerpt of `text`, such as "Meet…on Friday", that can't be mistaken for another text in `all`. If no such
/// excerpt `fits`, the result includes a number instead: the position of `text` in `all`.
pub(crate) fn excerpt(text: &str, all: &[&str], fits: &dyn Fn(&str) -> bool) -> String {
    match row::cells(text) {
        Some(cells) => row::excerpt(text, &cells, all, fits),
        None => of_text(text, all, fits),
    }
}

fn of_text(text: &str, all: &[&str], fits: &dyn Fn(&str) -> bool) -> String {
    let others = Vec::from_iter(all.iter().copied().filter(|other| *other != text));
    let telling = |pieces: Vec<&str>| Excerpt::of(pieces).telling(text, &others, fits);
    let words = text.split_inclusive(|it: char| it == ' ' || it.is_ascii_punctuation());
    let found = telling(words.collect()).or_else(|| telling(text.graphemes(true).collect()));
    found.unwrap_or_else(|| numbered(text, all, fits))
}

fn numbered(text: &str, all: &[&str], fits: &dyn Fn(&str) -> bool) -> String {
    let number = all.iter().take_while(|other| **other != text).count() + 1;
    let starts = text.grapheme_indices(true).skip(1);
    let cuts = starts.map(|(end, _)| format!("{}{REST}#{number}", text[..end].trim_end()));
    cuts.take_while(|cut| fits(cut)).last().unwrap_or_else(|| format!("#{number}"))
}

/// A text, split into words or letters. Each piece is kept or cut.
struct Excerpt<'a> {
    pieces: Vec<&'a str>,
    is_kept: Vec<bool>,
}

impl<'a> Excerpt<'a> {
    fn of(pieces: Vec<&'a str>) -> Self {
        Self { is_kept: vec![false; pieces.len()], pieces }
    }

    fn written(&self) -> String {
        let mut text = String::new();
        for (at, piece) in self.pieces.iter().enumerate() {
            if self.is_kept[at] {
                text += if text.ends_with(REST) { piece.trim_start() } else { piece };
            } else if at == 0 || self.is_kept[at - 1] {
                text.truncate(text.trim_end_matches([' ', ',', '.']).len());
                text += REST;
            }
        }
        text
    }

    /// Returns the index of the piece that contains this byte offset, or else of the last piece.
    fn piece_at(&self, byte: usize) -> usize {
        let mut end = 0;
        let found = self.pieces.iter().position(|piece| {
            end += piece.len();
            end > byte
        });
        found.unwrap_or(self.pieces.len() - 1)
    }

    /// Returns an excerpt of `text` that can't be mistaken for any of `others`, or `None` if no such excerpt fits. The
    /// excerpt grows by one word or letter at a time. Each time, it finds the most similar text that still matches, and
    /// grows where `text` first differs from it.
    fn telling(
        mut self,
        text: &str,
        others: &[&str],
        fits: &dyn Fn(&str) -> bool,
    ) -> Option<String> {
        let count = self.pieces.len();
        let shared =
            |other: &&str| text.bytes().zip(other.bytes()).take_while(|(a, b)| a == b).count();
        for _ in 0..count {
            let shown = self.written();
            let alike = others.iter().filter(|other| could_mean(&shown, other));
            let Some(byte) = alike.map(shared).max() else { break };
            let fork = self.piece_at(byte);
            let next =
                (0..count).filter(|at| !self.is_kept[*at]).min_by_key(|at| at.abs_diff(fork))?;
            self.is_kept[next] = true;
            if !fits(&self.written()) {
                return None;
            }
        }
        // Context fills the room that is left: the start, then what follows the difference, then what precedes it.
        let first = self.is_kept.iter().position(|it| *it).unwrap_or(0);
        let is_word = self.pieces.first()?.graphemes(true).count() > 1;
        self.widen(&mut (0..usize::from(is_word)), fits);
        self.widen(&mut (first..count), fits);
        self.widen(&mut (0..first).rev(), fits);
        self.is_kept.contains(&true).then(|| self.written())
    }

    fn widen(&mut self, pieces: &mut dyn Iterator<Item = usize>, fits: &dyn Fn(&str) -> bool) {
        for at in pieces {
            if !std::mem::replace(&mut self.is_kept[at], true) && !fits(&self.written()) {
                self.is_kept[at] = false;
                return;
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn excerpts(all: &[&str], room: usize) -> Vec<String> {
        all.iter().map(|text| excerpt(text, all, &|it| it.chars().count() <= room)).collect()
    }

    #[test]
    fn an_excerpt_shows_what_differs() {
        let notes = ["Call the plumber at noon", "Call the plumber at five"];
        assert_eq!(excerpts(&notes, 12), ["Call…at noon", "Call…at five"]);
        assert_eq!(excerpts(&["0000007a0000", "0000008a0000"], 5), ["…7a0…", "…8a0…"]);
        assert_eq!(excerpts(&["aaaaaaaaa", "aaaaaaaaaa"], 6), ["aaa…#1", "aaa…#2"]);
    }

    #[test]
    fn excerpts_of_different_texts_differ_at_any_widths() {
        let texts = Vec::from_iter((1..48).map(|it| format!("{it:b}").replace('0', " é")));
        let all = Vec::from_iter(texts.iter().map(String::as_str));
        let mut meanings = std::collections::BTreeMap::new();
        for room in 3..12 {
            for (shown, text) in excerpts(&all, room).into_iter().zip(&all) {
                assert!(shown.chars().count() <= room, "{shown}");
                assert_eq!(*meanings.entry(shown).or_insert(text), text);
            }
        }
    }
}
