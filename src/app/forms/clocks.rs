//! Reads vector clocks as exams write them: `D3 = [Sx:2, Sy:1]`, `(2,1,0)` or `D3([Sx,2],[Sy,1])`.

mod tokens;

use crate::checked::narrow;
use crate::dynamo::clock::{Actor, Entry, VectorClock};
use crate::text::page::own_clocks::Mistake;
use crate::time::SimTime;
use tokens::Token::{self, Assign, Close, Number, Open, Word};

const VERSIONS_MAX: usize = 16;
const NODES_MAX: usize = 12;

#[derive(Debug, Default, PartialEq, Eq)]
pub(in crate::app) struct TypedClocks {
    /// The names of the actors: `Actor::Named(0)` is the first.
    pub nodes: Vec<String>,
    /// Whether the clocks were typed as plain lists of counters, such as `(2,1,0)`, so that the node names are made up.
    pub is_positional: bool,
    pub versions: Vec<(String, VectorClock)>,
}

/// One entry of a typed clock: the node's name and its counter. A plain list such as `(2,1,0)` has no names.
type Counter<'a> = (Option<&'a str>, u64);

/// Returns a line without its comment.
pub(in crate::app) fn uncommented(line: &str) -> &str {
    line.split_once('#').map_or(line, |(before, _)| before)
}

impl TypedClocks {
    /// Parses the typed clocks. Fails with the first mistake and its line, counted from 1.
    pub fn parse(text: &str) -> Result<Self, (usize, Mistake)> {
        let mut typed = Self::default();
        for (line, number) in text.lines().zip(1..) {
            typed.read_line(uncommented(line)).map_err(|mistake| (number, mistake))?;
        }
        if typed.versions.is_empty() { Err((1, Mistake::Empty)) } else { Ok(typed) }
    }

    fn read_line(&mut self, line: &str) -> Result<(), Mistake> {
        let (mut label, statements) = tokens::of_line(line)?;
        for statement in statements {
            let mut rest = &statement[..];
            let mut was_named = false;
            while !rest.is_empty() {
                let (version, further) = rest.split_at(first_version(rest));
                let (name, body) = split_name(version);
                if was_named && name.is_none() {
                    return Err(Mistake::Unclear);
                }
                rest = further;
                was_named = name.is_some();
                let label = label.take();
                self.add(name.or(label), &counters(body)?)?;
            }
        }
        Ok(())
    }

    fn add(&mut self, name: Option<String>, counters: &[Counter<'_>]) -> Result<(), Mistake> {
        let name = name.unwrap_or_else(|| format!("V{}", self.versions.len() + 1));
        if self.versions.iter().any(|(other, _)| *other == name) {
            return Err(Mistake::RepeatedName(name));
        }
        if self.versions.len() == VERSIONS_MAX {
            return Err(Mistake::TooMany { what: "clocks", most: VERSIONS_MAX });
        }
        if let Some((node, _)) = counters.first() {
            let found = counters.len();
            let expected = self.nodes.len();
            if expected > 0 && self.is_positional != node.is_none() {
                return Err(Mistake::MixedForms);
            }
            if self.is_positional && found != expected {
                return Err(Mistake::Length { found, expected });
            }
            self.is_positional = node.is_none();
        }
        let mut entries = Vec::new();
        for (at, (node, counter)) in counters.iter().enumerate() {
            let text = node.map_or_else(|| format!("P{}", at + 1), str::to_owned);
            if node.is_some() && counters[..at].iter().any(|(other, _)| other == node) {
                return Err(Mistake::RepeatedNode(text));
            }
            let actor = Actor::Named(narrow(self.node(text)?));
            let counter = *counter;
            entries.extend((counter > 0).then_some(Entry { actor, counter, stamp: SimTime(0) }));
        }
        self.versions.push((name, VectorClock::from_entries(entries)));
        Ok(())
    }

    /// Returns a node's index, adding the node if it's new.
    fn node(&mut self, name: String) -> Result<usize, Mistake> {
        match self.nodes.iter().position(|known| known.eq_ignore_ascii_case(&name)) {
            Some(at) if self.nodes[at] == name => Ok(at),
            Some(at) => Err(Mistake::Spelling(name, self.nodes[at].clone())),
            None if self.nodes.len() == NODES_MAX => {
                Err(Mistake::TooMany { what: "nodes", most: NODES_MAX })
            }
            None => {
                self.nodes.push(name);
                Ok(self.nodes.len() - 1)
            }
        }
    }
}

/// Returns how many tokens belong to the first version. A version ends at its outermost closing bracket, unless that
/// bracket only ends a name such as `VC(a)`, or a pair such as `[Sx,2]` that is followed by another pair.
fn first_version(tokens: &[Token]) -> usize {
    let mut depth = 0;
    for (at, token) in tokens.iter().enumerate() {
        depth += i32::from(*token == Open) - i32::from(*token == Close);
        let goes_on = matches!(
            tokens.split_at(at),
            (_, [_, Assign, ..]) | ([.., Open, Word(_), Number(_)], [_, Open, ..])
        );
        if *token == Close && depth == 0 && !goes_on {
            return at + 1;
        }
    }
    tokens.len()
}

/// Splits the tokens of one typed version into its name, if it has one, and the tokens of its clock.
fn split_name(tokens: &[Token]) -> (Option<String>, &[Token]) {
    let after_brackets = tokens.windows(2).position(|pair| pair == [Close, Assign]);
    let open = after_brackets.map(|at| at + 2).or(tokens.iter().position(|it| *it == Open));
    let length = open.unwrap_or(match tokens {
        [_, Assign, Word(_), ..] | [Word(_), Assign, Number(_), Number(_), ..] => 2,
        [Word(_), Word(_), Assign, ..] => 1,
        _ => 0,
    });
    let (name, body) = tokens.split_at(length);
    let name = name.strip_suffix(&[Assign]).unwrap_or(name);
    // What looks like `A:1 (B:2)` has no name, and `counters` refuses it.
    if name.contains(&Assign) || body.is_empty() {
        return (None, tokens);
    }
    let words = name.iter().filter_map(|token| match token {
        Word(word) => Some(word.clone()),
        Number(number) => Some(number.to_string()),
        _ => None,
    });
    (Some(Vec::from_iter(words).join(" ")).filter(|name| !name.is_empty()), body)
}

fn counters(body: &[Token]) -> Result<Vec<Counter<'_>>, Mistake> {
    let opens = body.iter().filter(|token| **token == Open).count();
    let mut counters = Vec::<Counter<'_>>::new();
    let mut rest = body;
    loop {
        let counter;
        (counter, rest) = match rest {
            [] => return Ok(counters),
            [Open | Close, further @ ..] => (None, further),
            [Word(node), Assign, Number(counter), further @ ..]
            | [Word(node), Number(counter), further @ ..] => {
                (Some((Some(&node[..]), *counter)), further)
            }
            [Number(counter), further @ ..] => (Some((None, *counter)), further),
            [Word(node), ..] => return Err(Mistake::NoCounter(node.clone())),
            [Assign, ..] => return Err(Mistake::Symbol(':')),
        };
        let Some((node, number)) = counter else { continue };
        // Several pairs of brackets must each hold one node and its counter.
        let is_alone = node.is_some() && rest.first() == Some(&Close);
        if opens > 1 && !is_alone || opens == 1 && body[0] != Open {
            return Err(Mistake::Unclear);
        }
        match counters.first() {
            Some((None, first)) if node.is_some() => return Err(Mistake::NoNode(*first)),
            Some((Some(_), _)) if node.is_none() => return Err(Mistake::NoNode(number)),
            _ => counters.push((node, number)),
        }
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
