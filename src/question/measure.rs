//! Reads what an `Answer:` line says to measure.

use super::Moment;
use crate::scenario::format::QuorumWord;
use crate::sim::command::{ClientOp, Invocation};

/// What an `Answer:` line measures. Names are as the teacher typed them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum StoryMeasure {
    /// The values that a get returns.
    Read(Subject),
    /// The values that the node with this name stores.
    Held(String),
    /// Whether a request is acknowledged.
    Success(Subject),
    Replicas,
    /// The nodes that a join or a leave makes replicas of a key.
    Gainers,
    /// The nodes that it relieves of the key.
    Losers,
    /// The replicas that answer a request.
    Answerers(Subject),
    Holders(Subject),
    /// The nodes that keep a hint for the node with this name.
    Hints(String),
    Clock(Subject),
    Order(Subject, Subject),
    Siblings,
    Quorum(QuorumWord),
    /// Whether every read quorum shares a replica with every write quorum.
    Overlap,
}

/// A step that a question names. A request goes by its client, or by the value that it writes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Subject {
    Request(String, RequestKind),
    Value(String),
    /// The nearest join, leave or replacement.
    NewMembers,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::EnumString, strum::IntoStaticStr)]
#[strum(ascii_case_insensitive)]
pub(crate) enum RequestKind {
    #[strum(to_string = "get", serialize = "read")]
    Get,
    #[strum(to_string = "put", serialize = "write")]
    Put,
    #[strum(to_string = "merge")]
    Merge,
    #[strum(to_string = "delete")]
    Delete,
}

impl RequestKind {
    pub fn of(request: &Invocation) -> Self {
        match &request.operation {
            ClientOp::Merge(_) => Self::Merge,
            operation if operation.is_read() => Self::Get,
            operation if operation.written().is_some_and(|it| it.is_tombstone()) => Self::Delete,
            _ => Self::Put,
        }
    }
}

type Build = fn(&[&str]) -> StoryMeasure;

/// The wordings, in lower case. Each `*` stands for a name, and the first wording that fits counts.
const FORMS: [(&str, Build); 23] = [
    ("what * reads", |it| StoryMeasure::Read(Subject::Request(unquoted(it[0]), RequestKind::Get))),
    ("what * gets", |it| StoryMeasure::Read(Subject::Request(unquoted(it[0]), RequestKind::Get))),
    ("what * holds", |it| StoryMeasure::Held(unquoted(it[0]))),
    ("whether * is saved", |it| StoryMeasure::Success(Subject::read(it[0]))),
    ("whether * is acknowledged", |it| StoryMeasure::Success(Subject::read(it[0]))),
    ("whether * succeeds", |it| StoryMeasure::Success(Subject::read(it[0]))),
    ("replicas", |_| StoryMeasure::Replicas),
    ("who answers *", |it| StoryMeasure::Answerers(Subject::read(it[0]))),
    ("who holds a hint for *", |it| StoryMeasure::Hints(unquoted(it[0]))),
    ("who holds *", |it| StoryMeasure::Holders(Subject::read(it[0]))),
    ("clock of *", |it| StoryMeasure::Clock(Subject::read(it[0]))),
    ("vector clock of *", |it| StoryMeasure::Clock(Subject::read(it[0]))),
    ("how * and * compare", |it| StoryMeasure::Order(Subject::read(it[0]), Subject::read(it[1]))),
    ("number of siblings", |_| StoryMeasure::Siblings),
    ("how many siblings", |_| StoryMeasure::Siblings),
    ("whether the quorums overlap", |_| StoryMeasure::Overlap),
    ("whether quorums overlap", |_| StoryMeasure::Overlap),
    ("smallest r", |_| StoryMeasure::Quorum(QuorumWord::SmallestR)),
    ("smallest w", |_| StoryMeasure::Quorum(QuorumWord::SmallestW)),
    ("how many may be down for puts", |_| StoryMeasure::Quorum(QuorumWord::SpareForPuts)),
    ("how many may be down for writes", |_| StoryMeasure::Quorum(QuorumWord::SpareForPuts)),
    ("how many may be down for gets", |_| StoryMeasure::Quorum(QuorumWord::SpareForGets)),
    ("how many may be down for reads", |_| StoryMeasure::Quorum(QuorumWord::SpareForGets)),
];

impl StoryMeasure {
    /// Reads an `Answer:` line's words. Also returns the key that they pick, if any.
    pub(super) fn read(text: &str) -> Option<(Self, Option<String>)> {
        let text = text.replace(['’', '‘'], "'").replace(['“', '”'], "\"");
        let text = Vec::from_iter(text.split_whitespace()).join(" ");
        let text = text.trim_end_matches(['.', '?']);
        let text = fit("the *", text).map_or(text, |it| it[0]);
        for (form, measure) in [
            ("replicas of *", Self::Replicas),
            ("who gains *", Self::Gainers),
            ("who loses *", Self::Losers),
        ] {
            if let Some(names) = fit(form, text) {
                return Some((measure, Some(unquoted(names[0]))));
            }
        }
        let with_key = text.rsplit_once(" for ").filter(|it| it.1.matches('"').count() % 2 == 0);
        FORMS.iter().find_map(|(form, build)| {
            if let Some((own, key)) = with_key
                && let Some(names) = fit(form, own)
            {
                return Some((build(&names), Some(unquoted(key))));
            }
            Some((build(&fit(form, text)?), None))
        })
    }

    /// Returns true if an `Answer:` line with these words has one of the known forms.
    pub(crate) fn is_known(text: &str) -> bool {
        Self::read(Moment::split(text).0).is_some()
    }

    /// Returns true if the measure asks where a key is on the ring.
    pub(crate) fn is_about_ring(&self) -> bool {
        matches!(self, Self::Replicas | Self::Gainers | Self::Losers)
    }

    /// Returns true if the measure asks which values nodes hold, or a client finds.
    pub(crate) fn is_about_values(&self) -> bool {
        matches!(
            self,
            Self::Read(_) | Self::Held(_) | Self::Holders(_) | Self::Hints(_) | Self::Siblings
        )
    }

    /// Returns true if the measure may depend on the R or W that `smallest` asks for.
    pub(crate) fn may_need(&self, smallest: QuorumWord) -> bool {
        match self {
            Self::Quorum(QuorumWord::SmallestW | QuorumWord::SpareForGets) => {
                smallest == QuorumWord::SmallestR
            }
            Self::Quorum(QuorumWord::SmallestR | QuorumWord::SpareForPuts) => {
                smallest == QuorumWord::SmallestW
            }
            other => !other.is_about_ring(),
        }
    }

    /// Returns true if the ring and the settings decide the measure, whatever the requests do.
    pub(crate) fn follows_from_setup(&self) -> bool {
        self.is_about_ring() || matches!(self, Self::Quorum(_) | Self::Overlap)
    }

    /// Lists the steps that the measure names.
    pub(super) fn subjects(&self) -> Vec<&Subject> {
        match self {
            Self::Read(it)
            | Self::Success(it)
            | Self::Answerers(it)
            | Self::Holders(it)
            | Self::Clock(it) => vec![it],
            Self::Order(one, other) => vec![one, other],
            Self::Gainers | Self::Losers => vec![&Subject::NewMembers],
            Self::Held(_)
            | Self::Replicas
            | Self::Hints(_)
            | Self::Siblings
            | Self::Quorum(_)
            | Self::Overlap => Vec::new(),
        }
    }
}

impl Subject {
    fn read(text: &str) -> Self {
        let request = text.rsplit_once("'s ").or_else(|| text.rsplit_once("' "));
        match request.map(|(client, kind)| (client, kind.parse())) {
            Some((client, Ok(kind))) => Self::Request(unquoted(client), kind),
            _ => Self::Value(unquoted(text)),
        }
    }

    /// Returns the words that name the request in a sentence.
    pub(super) fn name(&self) -> String {
        match self {
            Self::Request(client, kind) => crate::text::question::request(client, kind.into()),
            Self::Value(value) => value.clone(),
            Self::NewMembers => crate::text::question::NEW_MEMBERS.to_owned(),
        }
    }
}

fn unquoted(name: &str) -> String {
    name.strip_prefix('"').and_then(|it| it.strip_suffix('"')).unwrap_or(name).to_owned()
}

/// Returns what each `*` of `form` stands for in `text`, or `None` if the other words differ.
fn fit<'a>(form: &str, text: &'a str) -> Option<Vec<&'a str>> {
    // Only ASCII letters change, so both texts have the same offsets.
    let lower = text.to_ascii_lowercase();
    let mut parts = form.split('*').peekable();
    let mut at = parts.next().filter(|it| lower.starts_with(it))?.len();
    let mut names = Vec::new();
    while let Some(part) = parts.next() {
        let rest = &lower[at..];
        let length =
            if parts.peek().is_some() { rest.find(part)? } else { rest.strip_suffix(part)?.len() };
        names.push(&text[at..at + length]);
        at += length + part.len();
    }
    if at == text.len() && !names.contains(&"") { Some(names) } else { None }
}
