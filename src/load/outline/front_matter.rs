//! Reads the title in YAML or TOML front matter.

use pulldown_cmark::{Event, Options, Parser, Tag};

/// Returns where the front matter ends, and its title. Only the first block counts, because Marp separates slides with
/// the same three dashes.
pub(super) fn read(text: &str) -> (usize, String) {
    if !text.starts_with("---") && !text.starts_with("+++") {
        return (0, String::new());
    }
    let options = Options::ENABLE_YAML_STYLE_METADATA_BLOCKS
        | Options::ENABLE_PLUSES_DELIMITED_METADATA_BLOCKS;
    let Some((Event::Start(Tag::MetadataBlock(_)), range)) =
        Parser::new_ext(text, options).into_offset_iter().next()
    else {
        return (0, String::new());
    };
    let title = text[range.clone()].lines().find_map(|line| {
        scalar(line.strip_prefix("title")?.trim_start().strip_prefix([':', '='])?.trim())
    });
    (range.end, title.unwrap_or_default())
}

/// Returns a value without its quotes and its comment. Returns `None` if it has several lines.
fn scalar(value: &str) -> Option<String> {
    let mut letters = value.chars();
    let quote = match letters.next()? {
        '>' | '|' | '#' => return None,
        quote @ ('"' | '\'') => quote,
        _ => return value.replace('\t', " ").split(" #").next().map(|it| it.trim_end().to_owned()),
    };
    let mut inside = String::new();
    loop {
        let letter = letters.next()?;
        if quote == '"' && letter == '\\' {
            inside.extend([letter, letters.next()?]);
        } else if letter != quote {
            inside.push(letter);
        } else if quote == '"' {
            // The usual escapes are JSON's.
            return Some(serde_json::from_str(&format!("\"{inside}\"")).unwrap_or(inside));
        } else if letters.next() == Some(quote) {
            inside.push(quote);
        } else {
            return Some(inside);
        }
    }
}
