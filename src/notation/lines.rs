//! Reads the lines after the setup in order, because each may introduce names for the next.

use super::Remarks;
use super::known::{Known, Role};
use super::parse::{self, Parsed, are_alike, without_aside};
use super::settings::{self, Given};
use super::suggest;
use super::tokens::{Label, Statement, Token, joined};
use crate::limits::CLIENTS_MAX;
use crate::text::forms::Form;
use crate::text::notation as words;

/// How many bad lines get a suggested correction. Finding one takes many tries, so later lines get none.
const SUGGESTIONS_MAX: usize = 20;
/// Words that begin a heading such as "Stale reads", which also reads as a request.
const HEADING_STARTS: &str = "lost/stale/dirty/concurrent/conflicting/failed/quorum/monotonic/consistent/\
    inconsistent/blind/partial/late/delayed/dropped/simple/basic/two/three/lww/repeated/parallel";
/// Words that end such a heading.
const HEADING_ENDS: &str = "demo/example/scenario/exercise/anomaly/problem/conflict";

/// Parses the statements that follow the setup. If `continues_run`, a setting counts as a step even without "From now
/// on".
pub(super) fn read_steps(
    statements: &[Statement],
    known: &mut Known,
    continues_run: bool,
    remarks: &mut Remarks,
) -> Vec<Parsed> {
    let heading = if continues_run { None } else { heading_client(statements, known) };
    let settings = Vec::from_iter(statements.iter().map(|it| settings::read(&it.tokens)));
    let others = statements.iter().zip(&settings).skip(usize::from(heading.is_some()));
    find_clients(others.filter(|it| it.1.is_none()).map(|it| it.0), known, remarks);
    let is_setup_bad = remarks.first_error().is_some() || heading.is_some();
    let mut reader = LineReader {
        known,
        remarks,
        continues_run,
        is_setup_bad,
        bad_words: Vec::new(),
        steps: Vec::new(),
    };
    for (at, (statement, setting)) in statements.iter().zip(settings).enumerate() {
        let result = match &heading {
            Some(client) if at == 0 => Err(words::like_heading(&joined(&statement.tokens), client)),
            _ => reader.read(statement, setting),
        };
        reader.keep(statement, result);
    }
    let steps = reader.steps;
    warn_of_misplaced_names(&steps, known, remarks);
    steps
}

/// Warns of a client whose name is one of the story's keys or items. It may be meant, as when a user claims their own name,
/// so it takes more evidence: the name is in lower case, and another client's isn't.
fn warn_of_misplaced_names(steps: &[Parsed], known: &Known, remarks: &mut Remarks) {
    if !known.clients().iter().any(|it| it.starts_with(char::is_uppercase)) {
        return;
    }
    for client in known.clients().iter().filter(|it| it.starts_with(char::is_lowercase)) {
        let is_data = |step: &Parsed| step.key.iter().chain(&step.items).any(|it| it == client);
        if let Some(first) = steps.iter().find(|it| it.client.as_ref() == Some(client))
            && steps.iter().any(is_data)
        {
            remarks.warn(first.line, words::client_like_data(client));
        }
    }
}

/// Returns the client of the first statement, if that is worded like a heading and nothing else names the client.
fn heading_client(statements: &[Statement], known: &Known) -> Option<String> {
    let (first, others) = statements.split_first()?;
    let (start, end) = (first.tokens.first()?, first.tokens.last()?);
    let has_number = first.tokens.iter().any(|it| it.text.contains(char::is_numeric));
    let is_named_again = || others.iter().flat_map(|it| &it.tokens).any(|it| it.text == start.text);
    if !start.is(HEADING_STARTS) && !end.is(HEADING_ENDS)
        || has_number
        || others.is_empty()
        || is_named_again()
    {
        return None;
    }
    parse::client_of(&first.tokens, known).filter(|it| known.find(it).is_none())
}

/// Adds the clients of all statements to `known` in advance, because a partition may name a client before its first
/// request.
fn find_clients<'a>(
    statements: impl Iterator<Item = &'a Statement>,
    known: &mut Known,
    remarks: &mut Remarks,
) {
    for Statement { line, tokens, .. } in statements {
        // Most lines are another request by a known client, and needn't be parsed twice.
        if let [name, verb, ..] = &tokens[..]
            && verb.is("puts/gets/writes/reads")
            && known.clients().contains(&name.text)
        {
            continue;
        }
        let Some(client) = parse::client_of(tokens, known) else { continue };
        if known.find(&client).is_some() {
            continue;
        }
        if known.clients().len() >= CLIENTS_MAX.into() {
            return remarks.error(*line, words::too_many_clients(CLIENTS_MAX));
        }
        if let Some(other) = known.clients().iter().find(|it| are_alike(it, &client)) {
            remarks.warn(*line, words::alike_clients(&client, other));
        }
        known.add(Role::Client, &client);
    }
}

struct LineReader<'a> {
    known: &'a mut Known,
    remarks: &'a mut Remarks,
    continues_run: bool,
    /// Whether a line before the first step is bad. Later lines may be right for the setup that was meant.
    is_setup_bad: bool,
    /// The words of bad lines that might have added a node.
    bad_words: Vec<String>,
    steps: Vec<Parsed>,
}

impl LineReader<'_> {
    fn is_in_setup(&self) -> bool {
        !self.continues_run && self.steps.iter().all(|it| it.is_seed() || it.suggestion.is_some())
    }

    /// Returns a statement's step, or its error. Returns `None` if it has no step, or if an earlier error may be why it
    /// can't be read. `setting` is what it says as a list of settings.
    fn read(
        &mut self,
        statement: &Statement,
        setting: Option<Result<Vec<Given>, String>>,
    ) -> Result<Option<Parsed>, String> {
        let Statement { line, tokens, labeled } = statement;
        let goes_on =
            self.steps.last().is_some_and(|it| it.line == *line && it.form == Some(Form::Set));
        let begins_with_network = tokens.first().is_some_and(|it| it.is("network"));
        let setting = if begins_with_network { None } else { setting };
        let is_above_steps = self.is_setup_bad && self.is_in_setup();
        match setting {
            _ if labeled.is_some() && is_above_steps => Ok(None),
            _ if labeled.as_ref().is_some_and(|it| it.0 != Label::Title) => {
                Err(words::ONLY_IN_TEXT.to_owned())
            }
            _ if labeled.is_some() => Err(words::LATE_TITLE.to_owned()),
            Some(Ok(settings)) if settings.is_empty() || is_above_steps => Ok(None),
            Some(Ok(settings)) if self.continues_run || goes_on => {
                Ok(Some(Parsed { form: Some(Form::Set), settings, ..Parsed::default() }))
            }
            Some(Ok(given)) if given.iter().all(Given::can_change) => {
                Err(words::late_setting(&joined(tokens)))
            }
            Some(Ok(_)) => Err(words::ONLY_AT_START.to_owned()),
            Some(Err(sentence)) => {
                parse::step(tokens, self.known).unwrap_or(Err(sentence)).map(Some)
            }
            None => self.read_step(*line, tokens),
        }
    }

    fn read_step(&mut self, line: usize, tokens: &[Token]) -> Result<Option<Parsed>, String> {
        let mut result = parse::step(tokens, self.known);
        if result.is_none()
            && let Some((own, warning)) = without_aside(tokens)
        {
            result = parse::step(own, self.known);
            if own.is_empty() || result.is_some() {
                self.remarks.warn(line, warning);
            }
            if own.is_empty() {
                return Ok(None);
            }
        }
        let follows_error =
            || self.is_setup_bad || tokens.iter().skip(1).any(|it| self.is_bad_word(it));
        match result {
            Some(Err(_)) if follows_error() => Ok(None),
            Some(result) => result.map(Some),
            None => {
                let suggested = self.steps.iter().filter(|it| it.suggestion.is_some()).count();
                let has_time = self.remarks.errors().count() + suggested < SUGGESTIONS_MAX;
                let is_first = !self.continues_run && self.steps.is_empty() && !self.is_setup_bad;
                suggest::nearest(tokens, self.known, is_first, has_time).map(Some)
            }
        }
    }

    fn is_bad_word(&self, token: &Token) -> bool {
        self.known.find(&token.text).is_none() && self.bad_words.contains(&token.text)
    }

    fn keep(&mut self, statement: &Statement, result: Result<Option<Parsed>, String>) {
        match result {
            Ok(None) => {}
            Ok(Some(parsed)) => {
                let nodes = parsed.new_nodes().into_iter().map(|it| (Role::Node, it));
                let client = if parsed.suggestion.is_some() { parsed.client.clone() } else { None };
                for (role, name) in nodes.chain(client.map(|it| (Role::Client, it))) {
                    if self.known.find(&name).is_none() {
                        self.known.add(role, &name);
                    }
                }
                parsed.key.iter().for_each(|it| self.known.add_key(it));
                self.is_setup_bad |= parsed.suggestion.is_some()
                    && parsed.form == Some(Form::Network)
                    && self.is_in_setup();
                self.steps.push(Parsed { line: statement.line, ..parsed });
            }
            Err(sentence) => {
                let is_step = parse::is_worded(statement) || parse::has_request(statement);
                self.is_setup_bad |= !is_step && self.is_in_setup();
                if statement.tokens.iter().any(|it| it.is("add/join/joins/replace")) {
                    self.bad_words.extend(statement.tokens.iter().map(|it| it.text.clone()));
                }
                self.remarks.error(statement.line, sentence);
            }
        }
    }
}
