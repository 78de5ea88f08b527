//! Finds the tokens that the key's walk meets. Angles are in turns, clockwise from the top.

use crate::checked::saturate;
use crate::depiction::ArcPart;
use crate::projection::facts::RingFacts;
use crate::projection::ring::turn;

#[derive(Debug, Default)]
pub(super) struct Walk {
    /// The key's angle. `None` if no key is selected.
    pub begins: Option<f64>,
    /// The index of the first token clockwise from the key.
    pub first: usize,
    /// What the clockwise walk from the key does at each token, from the first token up to the last replica or stand-in.
    parts: Vec<ArcPart>,
    tokens: usize,
    /// Whether the scenario file lists the replicas explicitly. If so, the ring's order doesn't explain them.
    pub is_fixed: bool,
}

impl Walk {
    pub fn of(facts: &RingFacts) -> Self {
        let RingFacts { ring, key, replicas, .. } = facts;
        let tokens = ring.tokens();
        if facts.key_name.is_empty() {
            return Self { tokens: tokens.len(), ..Self::default() };
        }
        let first = ring.first_token(key.position) as usize;
        let is_fixed = ring.fixed_walk(key.id).is_some();
        let (mut parts, mut met, mut waiting) = (Vec::new(), Vec::new(), facts.stand_ins.clone());
        waiting.retain(|node| tokens.iter().any(|token| token.owner == *node));
        for owner in tokens.iter().cycle().skip(first).take(tokens.len()).map(|token| token.owner) {
            let is_complete = met.len() == replicas.len();
            if is_complete && waiting.is_empty() {
                break;
            }
            let may_stand_in = is_complete || !replicas.contains(&owner);
            let duty = waiting.iter().position(|node| may_stand_in && *node == owner);
            parts.push(if let Some(at) = duty {
                waiting.remove(at);
                ArcPart::StandIn
            } else if met.contains(&owner) {
                if is_complete || is_fixed { ArcPart::Outside } else { ArcPart::Skipped }
            } else if let Some(at) = replicas.iter().position(|replica| *replica == owner) {
                met.push(owner);
                ArcPart::Replica(saturate(at + 1))
            } else {
                ArcPart::Outside
            });
        }
        Self { begins: Some(turn(key.position)), first, parts, tokens: tokens.len(), is_fixed }
    }

    /// Counts the tokens between the key and the token at index `token`, going clockwise.
    pub fn step(&self, token: usize) -> usize {
        (token + self.tokens - self.first) % self.tokens
    }

    /// Returns the role of the token with this index in the clockwise walk from the key, such as being skipped or lying
    /// beyond the walk's end.
    pub fn part(&self, token: usize) -> ArcPart {
        self.parts.get(self.step(token)).copied().unwrap_or(ArcPart::Outside)
    }
}
