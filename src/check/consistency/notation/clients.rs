//! Assigns each request to a client, using the client's name, the request's number, or else its line.

use super::line::{Draft, Entry};
use super::name::{has_title_word, is_title};
use super::{Assumption, ClientName, Mistake, NotationError, TypedHistory};
use crate::check::consistency::CLIENTS_MAX;

/// Returns true if two names mean one client. "P1", "p 1" and "P_1" do, but the single letters "p" and "P" don't.
fn is_same(one: &str, other: &str) -> bool {
    let letters = |name: &str| {
        name.to_lowercase().replace(|it: char| it.is_whitespace() || "_{}".contains(it), "")
    };
    one == other || one.chars().nth(1).is_some() && letters(one) == letters(other)
}

/// Returns the first number in a name.
fn number_in(name: &str) -> Option<u64> {
    name.split(|it: char| !it.is_ascii_digit()).find_map(|it| it.parse().ok())
}

/// Fills in the history's list of clients, and returns the index of each entry's client.
pub(super) fn settle(
    draft: &Draft<'_>,
    history: &mut TypedHistory,
) -> Result<Vec<usize>, NotationError> {
    let all = &draft.entries;
    // As in "H: W1(x)a R2(x)a".
    let has_only_title = all[0].name.is_some_and(is_title)
        && all.iter().all(|it| it.name.is_none() || it.name == all[0].name)
        && all.iter().all(|it| it.call.number.is_some());
    let ignores_numbers = !has_only_title && numbers_cross_names(all);
    // "History A: W1(x)a R2(x)a" above "History B: …" isn't a client.
    let has_client_names = all.iter().filter_map(|it| it.name).any(|it| !has_title_word(it));
    let is_by_number = |entry: &Entry<'_>| {
        entry.call.number.is_some() && !ignores_numbers && (has_only_title || entry.name.is_none())
    };
    let mut owners = Vec::new();
    for entry in all {
        let client = match (entry.name, entry.call.number) {
            (_, Some(number)) if has_only_title => Ok(ClientName::Given(format!("P{number}"))),
            (Some(name), Some(number))
                if number_in(name).is_some_and(|own| own != number)
                    || ignores_numbers && !has_client_names =>
            {
                Err(Mistake::ClientNumber)
            }
            (Some(name), _) => Ok(ClientName::Given(name.to_owned())),
            (None, Some(number)) if !ignores_numbers => by_number(all, number),
            (None, None) if all.iter().any(is_by_number) => Err(Mistake::NoClient),
            (None, _) => Ok(ClientName::Line(entry.place.line)),
        };
        let client = client.map_err(|it| entry.place.error(it))?;
        let known = match &client {
            ClientName::Given(name) => find(&history.clients, name),
            ClientName::Line(_) => None,
        };
        owners.push(known.unwrap_or_else(|| super::number(&mut history.clients, client)));
        if history.clients.len() > CLIENTS_MAX {
            return Err(entry.place.error(Mistake::TooManyClients));
        }
    }
    let idle = draft.lone_names.iter().filter(|it| find(&history.clients, it).is_none());
    history.unused.extend(idle.map(|it| (*it).to_owned()));
    let splits_line = |pair: &[Entry<'_>]| {
        pair.iter().all(is_by_number)
            && pair[0].place.line == pair[1].place.line
            && pair[0].call.number != pair[1].call.number
    };
    let indented = all.iter().find(|it| {
        it.is_indented && it.name.is_none() && it.call.span.is_none() && !is_by_number(it)
    });
    let assumptions = [
        ignores_numbers.then_some(Assumption::NamesOverNumbers),
        (all.windows(2).any(splits_line) && may_count_requests(all))
            .then_some(Assumption::NumbersAreClients),
        indented.map(|it| Assumption::IndentedClient(it.place.line)),
    ];
    history.assumptions.extend(assumptions.into_iter().flatten());
    Ok(owners)
}

fn find(clients: &[ClientName], name: &str) -> Option<usize> {
    clients.iter().position(|it| matches!(it, ClientName::Given(known) if is_same(known, name)))
}

/// Returns true if one client name appears with two request numbers, or one number with two names. The numbers, as in
/// "W1", then count requests, not clients.
fn numbers_cross_names(all: &[Entry<'_>]) -> bool {
    let mut pairs = Vec::new();
    all.iter().filter_map(|it| it.name.zip(it.call.number)).any(|(name, number)| {
        super::number(&mut pairs, (name, number));
        pairs.iter().any(|(other, its_number)| is_same(other, name) != (*its_number == number))
    })
}

/// Returns true if the number in a request such as "W1" could be the request's own number instead of its client's. It can't
/// be if one line has two reads or two writes with the same number.
fn may_count_requests(all: &[Entry<'_>]) -> bool {
    !all.iter().enumerate().any(|(at, entry)| {
        all[..at]
            .iter()
            .any(|it| it.place.line == entry.place.line && it.call.repeats_number(&entry.call))
    })
}

fn by_number(all: &[Entry<'_>], number: u64) -> Result<ClientName, Mistake> {
    let has_it = |it: &&Entry<'_>| it.call.number.or(it.name.and_then(number_in)) == Some(number);
    let mut names = all.iter().filter(has_it).filter_map(|it| it.name);
    match names.next() {
        None => Ok(ClientName::Given(format!("P{number}"))),
        Some(name) if names.all(|it| is_same(it, name)) => Ok(ClientName::Given(name.to_owned())),
        Some(_) => Err(Mistake::NoClient),
    }
}
