//! Tokenizes JSON and rewrites the tokens in nonstandard ways.

/// A string, number, word, bracket, comma, colon or run of whitespace.
#[derive(Clone, Debug)]
pub struct Token {
    pub text: String,
    is_name: bool,
    /// The field whose value contains this token.
    field: String,
}

/// Fields that take a keyword.
const OF_WORDS: [&str; 17] = [
    "preset",
    "hash",
    "boundary",
    "repeats",
    "quorum_mode",
    "versioning",
    "read_repair",
    "read_contacts",
    "hint_holder",
    "detector",
    "run_until",
    "outcome",
    "rule",
    "is",
    "kind",
    "of",
    "play",
];

/// Splits valid JSON into tokens.
pub fn of(text: &str) -> Vec<Token> {
    let (mut rest, mut tokens, mut field) = (text, Vec::<Token>::new(), String::new());
    while let Some(first) = rest.chars().next() {
        let length = match first {
            '"' => {
                let mut is_escaped = false;
                let end = rest[1..].find(|letter| {
                    let is_end = letter == '"' && !is_escaped;
                    is_escaped = letter == '\\' && !is_escaped;
                    is_end
                });
                end.expect("a quote") + 2
            }
            '{' | '}' | '[' | ']' | ',' | ':' => 1,
            _ => {
                let is_blank = first.is_whitespace();
                let is_other = |letter: char| {
                    letter.is_whitespace() != is_blank || "{}[],:\"".contains(letter)
                };
                rest.find(is_other).unwrap_or(rest.len())
            }
        };
        let (text, behind) = rest.split_at(length);
        let is_name = first == '"' && behind.trim_start().starts_with(':');
        if is_name {
            field = text.trim_matches('"').to_owned();
        }
        tokens.push(Token { text: text.to_owned(), is_name, field: field.clone() });
        rest = behind;
    }
    tokens
}

/// Formats each token with `write` and joins the results.
pub fn joined(tokens: &[Token], write: impl Fn(&Token) -> String) -> String {
    tokens.iter().map(write).collect()
}

/// Returns the original text.
pub fn plain(tokens: &[Token]) -> String {
    joined(tokens, |token| token.text.clone())
}

/// Adds a trailing comma to every nonempty array and object.
pub fn with_commas(tokens: &[Token]) -> String {
    let mut text = String::new();
    for token in tokens {
        let is_end = matches!(&*token.text, "}" | "]");
        text += if is_end && !text.trim_end().ends_with(['{', '[']) { "," } else { "" };
        text += &token.text;
    }
    text
}

/// Drops the commas that can be inferred: between fields, and between objects in an array.
pub fn without_commas(tokens: &[Token]) -> String {
    let is_blank = |token: &&Token| token.text.trim().is_empty();
    let mut text = String::new();
    for (at, token) in tokens.iter().enumerate() {
        let next = tokens[at + 1..].iter().find(|token| !is_blank(token));
        let is_before_field = next.is_some_and(|next| next.is_name);
        let is_between = text.ends_with('}') && next.is_some_and(|next| next.text == "{");
        text += &token.behind(",", if is_before_field || is_between { " " } else { "," });
    }
    text
}

/// Returns the line and column where `name` starts, including its opening quote.
pub fn place_of(text: &str, name: &str) -> (usize, usize) {
    let at = text.find(name).expect("the name");
    let before = text[..at].trim_end_matches(['"', '\'', '\u{201c}', '\u{201e}']);
    let before = before.replace("\r\n", "\n").replace('\r', "\n");
    let column = before.rsplit('\n').next().unwrap_or_default().chars().count() + 1;
    (before.matches('\n').count() + 1, column)
}

impl Token {
    /// Returns the contents of a nonempty string token.
    fn content(&self) -> Option<&str> {
        let word = self.text.strip_prefix('"')?.strip_suffix('"')?;
        (!word.is_empty()).then_some(word)
    }

    /// Returns `other` if this token is `text`, and the token's text otherwise.
    pub fn behind(&self, text: &str, other: &str) -> String {
        if self.text == text { other.to_owned() } else { self.text.clone() }
    }

    /// Changes a string's quotes, unless it contains quotes or escapes.
    pub fn quoted(&self, opening: char, closing: char) -> String {
        let quotes = ['\'', '\\', '\u{2019}', '\u{201c}', '\u{201d}'];
        match self.content().filter(|text| !text.contains(quotes)) {
            Some(text) => format!("{opening}{text}{closing}"),
            None => self.text.clone(),
        }
    }

    /// Removes the quotes from a field name or a one-word value.
    pub fn bare(&self, is_name: bool) -> String {
        let is_word = |text: &&str| {
            text.starts_with(|first: char| first.is_ascii_alphabetic())
                && text
                    .chars()
                    .all(|letter| letter.is_ascii_alphanumeric() || "_-".contains(letter))
        };
        match self.content().filter(is_word) {
            Some(word) if self.is_name == is_name => word.to_owned(),
            _ => self.text.clone(),
        }
    }

    /// Rewrites an integer with `write`.
    pub fn number(&self, write: impl Fn(&str) -> String) -> String {
        let is_number = self.text.bytes().all(|byte| byte.is_ascii_digit());
        if is_number { write(&self.text) } else { self.text.clone() }
    }

    /// Inserts `between` before a duration's unit.
    pub fn duration(&self, between: &str) -> String {
        let Some(text) = self.content() else { return self.text.clone() };
        let digits = text.trim_end_matches(|letter: char| letter.is_ascii_lowercase());
        let is_duration = !digits.is_empty()
            && digits.bytes().all(|byte| byte.is_ascii_digit())
            && ["us", "ms", "s", "m", "h", "d"].contains(&&text[digits.len()..]);
        match is_duration {
            true => format!("\"{digits}{between}{}\"", &text[digits.len()..]),
            false => self.text.clone(),
        }
    }

    /// Uppercases a duration's unit.
    pub fn loud_duration(&self) -> String {
        let is_duration = self.duration(" ") != self.text;
        if is_duration { self.text.to_uppercase() } else { self.text.clone() }
    }

    /// Returns the token's text, rewritten with `write` if it's the value of a field that takes a keyword, such as
    /// `quorum_mode`.
    pub fn word(&self, write: impl Fn(&str) -> String) -> String {
        match self.content() {
            Some(word) if !self.is_name && OF_WORDS.contains(&&*self.field) => {
                format!("\"{}\"", write(word))
            }
            _ => self.text.clone(),
        }
    }

    /// Converts a field name to camel case, such as `quorumMode`.
    pub fn camel_case(&self) -> String {
        if !self.is_name {
            return self.text.clone();
        }
        let mut parts = self.text.split('_');
        let first = parts.next().unwrap_or_default().to_owned();
        parts.fold(first, |name, part| {
            let (initial, rest) = part.split_at(1);
            name + &initial.to_uppercase() + rest
        })
    }

    /// Converts a comma or colon to the full-width form that Chinese keyboards type.
    pub fn full_width(&self) -> String {
        match &*self.text {
            "," => "\u{ff0c}".to_owned(),
            ":" => "\u{ff1a}".to_owned(),
            _ => self.text.clone(),
        }
    }
}
