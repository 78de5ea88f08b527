//! The ring positions that a scenario gives to nodes and keys.

use super::letters::letter_name;
use super::names::Names;
use crate::dynamo::ids::Position;
use crate::dynamo::ring::given::GivenRing;
use std::rc::Rc;

/// What a scenario places on the ring itself, by name.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) enum Positions {
    /// The simulator places the tokens and hashes the keys.
    #[default]
    Automatic,
    /// The scenario places some keys, on a ring whose tokens the simulator places.
    Keys(Rc<GivenRing>),
    /// The scenario gives the whole ring. Keys without a position are hashed into its range.
    Ring(Rc<GivenRing>),
}

impl Positions {
    pub fn given_ring(&self) -> Option<&Rc<GivenRing>> {
        match self {
            Self::Ring(given) => Some(given),
            Self::Automatic | Self::Keys(_) => None,
        }
    }

    /// Returns the given ring if it lists the nodes' tokens. Only then does the stage show positions as numbers.
    pub fn numbered_ring(&self) -> Option<&Rc<GivenRing>> {
        self.given_ring().filter(|given| !given.tokens.is_empty())
    }

    /// Converts a ring position to the scenario's own numbering. Returns `None` if the scenario gives no ring.
    pub fn number_at(&self, position: Position) -> Option<i64> {
        self.given_ring().map(|given| given.number_at(position))
    }

    /// Returns the keys that the scenario places, with their numbers on the ring, sorted by name.
    pub fn keys(&self) -> &[(Rc<str>, i64)] {
        match self {
            Self::Automatic => &[],
            Self::Keys(given) | Self::Ring(given) => &given.positions,
        }
    }

    /// Returns true if the scenario gives this key its position.
    pub fn has_key(&self, name: &str) -> bool {
        self.keys().binary_search_by(|(key, _)| (**key).cmp(name)).is_ok()
    }

    /// Returns the position of the key with this name and hash.
    pub fn of_key(&self, name: &str, hash: Position) -> Position {
        match self {
            Self::Ring(given) => given.key_position(name, hash),
            Self::Keys(given) if self.has_key(name) => given.key_position(name, hash),
            Self::Keys(_) | Self::Automatic => hash,
        }
    }

    /// Returns the names for joining nodes that aren't in `used`: first those on the given ring, then the default letters.
    pub fn free_node_names<'a>(&'a self, used: &'a Names) -> impl Iterator<Item = Rc<str>> + 'a {
        let given =
            || self.given_ring().into_iter().flat_map(|ring| &ring.tokens).map(|(name, _)| name);
        let letters = (0..=u16::MAX).map(|node| Rc::from(letter_name(node)));
        let names =
            given().cloned().chain(letters.filter(move |it| given().all(|name| name != it)));
        names.filter(|name| !used.nodes.contains(name) && !used.clients.contains(name))
    }
}
