//! Decides whose each request is: by its name, by its number, or else by its line.

use super::line::{Draft, Entry};
use super::name::is_title;
use super::{ClientName, Mistake, NotationError, TypedHistory};
use crate::check::consistency::CLIENTS_MAX;

/// "P1", "p 1" and "P_1" are one client, but "p" and "P" are two.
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

/// Fills in the history's clients, and returns each entry's.
pub(super) fn settle(
    draft: &Draft<'_>,
    history: &mut TypedHistory,
) -> Result<Vec<usize>, NotationError> {
    let all = &draft.entries;
    // As in "H: W1(x)a R2(x)a".
    let has_only_title = all[0].name.is_some_and(is_title)
        && all.iter().all(|it| it.name.is_none() || it.name == all[0].name)
        && all.iter().all(|it| it.call.number.is_some());
    let mut owners = Vec::new();
    for (at, entry) in all.iter().enumerate() {
        let client = match (entry.name, entry.call.number) {
            (_, Some(number)) if has_only_title => Ok(ClientName::Given(format!("P{number}"))),
            (Some(name), Some(number)) if contradicts(&all[..at], name, number) => {
                Err(Mistake::ClientNumber)
            }
            (Some(name), _) => Ok(ClientName::Given(name.to_owned())),
            (None, Some(number)) => by_number(all, number),
            (None, None) if all.iter().any(|it| it.name.is_none() && it.call.number.is_some()) => {
                Err(Mistake::NoClient)
            }
            (None, None) => Ok(ClientName::Line(entry.place.line)),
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
    Ok(owners)
}

fn find(clients: &[ClientName], name: &str) -> Option<usize> {
    clients.iter().position(|it| matches!(it, ClientName::Given(known) if is_same(known, name)))
}

/// A client has one number, and a number has one client.
fn contradicts(earlier: &[Entry<'_>], name: &str, number: u64) -> bool {
    let mut pairs = earlier.iter().filter_map(|it| it.name.zip(it.call.number));
    number_in(name).is_some_and(|own| own != number)
        || pairs.any(|(other, its_number)| is_same(other, name) != (its_number == number))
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
