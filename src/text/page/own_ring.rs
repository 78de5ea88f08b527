//! The form for typing a ring, and its error messages.

use super::ranges::number;

pub(crate) const EXAMPLE: &str =
    "ring: -8 to 7\nn1: -6\nn2: -5, 7\nn3: -2, 4\nkey row: 0\ncopies: 2";
pub(crate) const TITLE: &str = "Your own ring";
pub(crate) const BEGUN: &str = "Started a new run with your ring. Undo brings back the old one.";

#[cfg(target_arch = "wasm32")]
pub(crate) mod labels {
    pub(crate) const OPEN: &str = "Type your own ring";
    pub(crate) const PROMPT: &str = "List the nodes and keys from your book or exam.";
    pub(crate) const HELP: &str =
        "A node owns a key on its token. For a later node, write \"join n5: -4, 9\".";
    pub(crate) const USE: &str = "Use this ring";
}

pub(crate) fn summary(from: i64, to: i64, copies: u8) -> String {
    let copies = if copies == 1 { "1 copy".to_owned() } else { format!("{copies} copies") };
    format!("The ring runs from {} to {}. Each key has {copies}.", number(from), number(to))
}

pub(crate) fn kept(key: &str, position: i64, replicas: &[&str]) -> String {
    format!("{}: {}", super::ranges::key_at(key, position), replicas.join(", "))
}

pub(crate) fn join(node: &str) -> String {
    format!("Let {node} join")
}

/// Something wrong in a typed ring.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Mistake {
    NoNodes,
    Symbol(char),
    OpenQuote,
    /// A dash that could be a minus sign or a separator.
    LooseDash,
    NotWhole(String),
    Thousands,
    Misspelled {
        word: String,
        meant: &'static str,
    },
    TooLarge(String),
    NoName,
    NoNumber(String),
    SeveralWords(Vec<String>),
    LongName(u32),
    RangeOfTokens,
    BadRange,
    NotOneNumber(String),
    Repeated(String),
    TakenToken {
        token: i64,
        owner: String,
    },
    Outside {
        position: i64,
        from: i64,
        to: i64,
    },
    AlreadyMember(String),
    TooMany {
        what: &'static str,
        most: u32,
    },
    /// A count that isn't between 1 and `most`.
    Count {
        name: String,
        most: usize,
    },
}

/// Says what is wrong and what to write instead. Lines count from 1.
pub(crate) fn mistake(line: Option<usize>, mistake: &Mistake) -> String {
    let text = match mistake {
        Mistake::NoNodes => "The ring has no nodes. Add a line such as \"A: 10\".".to_owned(),
        Mistake::Symbol(symbol) => {
            format!("Can't read \"{symbol}\". Write a name and its numbers, as in \"A: 10, 40\".")
        }
        Mistake::OpenQuote => "A quotation mark is missing. Close the name's quotes.".to_owned(),
        Mistake::LooseDash => {
            "This dash may be a minus sign. Write \"A: 10\" or \"A: -10\".".to_owned()
        }
        Mistake::NotWhole(text) => {
            format!("\"{text}\" isn't a plain whole number. Write one such as 25, -3 or 1000.")
        }
        Mistake::Thousands => "Commas separate tokens. Write 1000 instead of 1,000.".to_owned(),
        Mistake::Misspelled { word, meant } => {
            format!("Did you mean \"{meant}\"? If it's a node, write \"node {word}\".")
        }
        Mistake::TooLarge(text) => {
            format!("{text} is too large. Use numbers from -2^63 to 2^63-1.")
        }
        Mistake::NoName => "A name is missing. Put it first, as in \"A: 10, 40\".".to_owned(),
        Mistake::NoNumber(name) => format!("\"{name}\" has no number. Write \"{name}: 2\"."),
        Mistake::SeveralWords(words) => format!(
            "Can't read \"{}\". Use a one-word name, with \"key\" or \"join\" before it if needed.",
            words.join(" ")
        ),
        Mistake::LongName(most) => format!("This name is too long. Use at most {most} bytes."),
        Mistake::RangeOfTokens => {
            "Only the ring takes a range. List single positions, as in \"A: 10, 40\".".to_owned()
        }
        Mistake::BadRange => {
            "The ring needs its lowest and its highest number. Write \"ring: 0 to 99\".".to_owned()
        }
        Mistake::NotOneNumber(name) => format!("\"{name}\" takes one number. Remove the others."),
        Mistake::Repeated(name) => format!("\"{name}\" is given twice. Remove one."),
        Mistake::TakenToken { token, owner } => {
            format!("{owner} already has the token {}. Choose a free position.", number(*token))
        }
        Mistake::Outside { position, from, to } => {
            let [position, from, to] = [*position, *from, *to].map(number);
            format!("{position} is outside the ring. Use {from} to {to}, or widen the ring.")
        }
        Mistake::AlreadyMember(name) => {
            format!("{name} can't both start on the ring and join it. Rename one.")
        }
        Mistake::TooMany { what, most } => {
            format!("There are too many {what}. Use at most {most}.")
        }
        Mistake::Count { name, most } if name.len() == 1 => {
            format!("{name} must be from 1 to {most} here. If it's a node, write \"node {name}\".")
        }
        Mistake::Count { name, most } => {
            format!("\"{name}\" must be from 1 to {most} here. Change it, or add nodes.")
        }
    };
    line.map_or_else(|| text.clone(), |line| format!("Line {line}: {text}"))
}
