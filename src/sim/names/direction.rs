//! Unicode's direction controls (UAX #9). Prose needs them to mix scripts, but one that is left open reverses
//! the words that follow it.

const END_EMBEDDING: char = '\u{202c}';
/// The Unicode character that opens a bidirectional isolate. The isolated text takes the direction of its first letter.
const ISOLATE: char = '\u{2068}';
const END_ISOLATE: char = '\u{2069}';

/// Returns true for a Unicode character that opens or closes a text direction override, embedding or isolate.
pub(crate) fn is_direction_control(letter: char) -> bool {
    matches!(letter, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}')
}

/// Removes Unicode direction controls from `text`. They're invisible, so keys, names, items or answers that differ only in
/// them must count as equal.
pub(crate) fn without_overrides(text: &str) -> String {
    text.replace(is_direction_control, "")
}

/// Returns the Unicode control that closes the direction override, embedding or isolate that `letter` opens. Returns `None`
/// for any other character.
fn end_of(letter: char) -> Option<char> {
    match letter {
        '\u{202a}' | '\u{202b}' | '\u{202d}' | '\u{202e}' => Some(END_EMBEDDING),
        '\u{2066}'..='\u{2068}' => Some(END_ISOLATE),
        _ => None,
    }
}

/// Closes the Unicode direction controls that an author left open, and drops closing controls that have no opening one.
pub(crate) fn balanced(prose: &str) -> String {
    let (mut text, mut ends) = (String::new(), Vec::new());
    for letter in prose.chars() {
        if let Some(end) = end_of(letter) {
            ends.push(end);
        } else if is_direction_control(letter) && ends.pop_if(|end| *end == letter).is_none() {
            continue;
        }
        text.push(letter);
    }
    text.extend(ends.iter().rev());
    text
}

/// Wraps an author's text in a direction isolate if it could reorder the sentence around it. This is for plain text,
/// where no HTML element can set the direction.
pub(crate) fn isolated(prose: &str) -> String {
    // The range has Hebrew, Arabic and their neighbors, which run from right to left.
    let turns = |letter| is_direction_control(letter) || ('\u{590}'..='\u{8ff}').contains(&letter);
    match prose.contains(turns) {
        true => format!("{ISOLATE}{}{END_ISOLATE}", balanced(prose)),
        false => prose.to_owned(),
    }
}

/// Keeps Unicode direction controls (such as right-to-left overrides) in quoted text from affecting the rest of `output`.
/// Isolates each pair of controls within a line. Drops unpaired ones, because it's no longer known where their text ends.
pub(crate) fn contained(output: &str) -> String {
    if !output.contains(is_direction_control) {
        return output.to_owned();
    }
    let (mut text, mut depth) = (String::new(), 0_usize);
    for letter in output.split_inclusive('\n').flat_map(without_unpaired) {
        let end = end_of(letter);
        text.extend((depth == 0 && end == Some(END_EMBEDDING)).then_some(ISOLATE));
        text.push(letter);
        if end.is_some() {
            depth += 1;
        } else if is_direction_control(letter) {
            depth -= 1;
            text.extend((depth == 0 && letter == END_EMBEDDING).then_some(END_ISOLATE));
        }
    }
    text
}

fn without_unpaired(line: &str) -> impl Iterator<Item = char> {
    let (mut kept, mut open) = (Vec::new(), Vec::new());
    for letter in line.chars() {
        if let Some(end) = end_of(letter) {
            open.push((kept.len(), end));
        } else if is_direction_control(letter) && open.pop_if(|(_, end)| *end == letter).is_none() {
            continue;
        }
        kept.push(Some(letter));
    }
    for (at, _) in open {
        kept[at] = None;
    }
    kept.into_iter().flatten()
}

#[cfg(test)]
mod tests {
    use super::{balanced, contained};

    /// Replaces `<` and `>` with the controls of an embedding, and `[` and `]` with those of an isolate.
    fn spelled(text: &str) -> String {
        let controls = [('<', "\u{202b}"), ('>', "\u{202c}"), ('[', "\u{2068}"), (']', "\u{2069}")];
        controls.iter().fold(text.to_owned(), |text, (sign, control)| text.replace(*sign, control))
    }

    #[test]
    fn no_control_reaches_past_its_text() {
        for case in [
            ["a", "a", "a"],
            ["a<b>c", "a<b>c", "a[<b>]c"],
            ["[<a>]", "[<a>]", "[<a>]"],
            ["<a[b", "<a[b]>", "ab"],
            ["]a>", "a", "a"],
            ["<a<b>", "<a<b>>", "a[<b>]"],
            ["[a>b]", "[ab]", "[ab]"],
            ["<a\nb>", "<a\nb>", "a\nb"],
        ] {
            let [text, prose, output] = case.map(spelled);
            assert_eq!([balanced(&text), contained(&text)], [prose, output], "{case:?}");
        }
    }
}
