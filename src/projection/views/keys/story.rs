//! The numbers that the picture and its headline share, and which of them the headline is about.

use super::Moment;
use crate::dynamo::ids::NodeId;
use crate::dynamo::policy::QuorumMode;
use crate::dynamo::ring::spread::Moved;
use crate::scene::{CardTone, Copies, Headline, KeysChoice};
use crate::sim::command::Command;
use crate::sim::history::History;
use crate::sim::preview::Placed;
use crate::text::page::keys::{self as words, Busiest, Move, Outage, Tense};

/// How many nodes the description lists.
const DESCRIBED_MAX: usize = 32;

pub(super) struct Story<'a> {
    pub placed: &'a Placed<'a>,
    /// By node ID.
    pub loads: Vec<usize>,
    /// The number of counted copies once every replica has its own.
    pub copies: usize,
    pub fair_share: usize,
    pub moves: Option<Move<'a>>,
    /// What the change moves under hash mod N. `None` if nodes both join and leave.
    pub by_modulo: Option<Moved>,
    /// `None` if every member is up.
    pub outage: Option<Outage<'a>>,
}

impl<'a> Story<'a> {
    pub(super) fn of(placed: &'a Placed<'a>, hides_verdict: bool) -> Self {
        let names = |nodes: &[NodeId]| nodes.iter().map(|node| name(placed, *node)).collect();
        let (choice, cluster) = (placed.choice, placed.world.cluster());
        let tense = match cluster.view.is_settled() {
            _ if choice.is_preview() => Tense::Preview,
            true => Tense::Done,
            false => Tense::Running,
        };
        let moves = placed.change.as_ref().zip(placed.moved()).map(|(change, moved)| {
            let (joins, leaves) = (names(&change.joins), names(&change.leaves));
            Move { joins, leaves, tense, copies: choice.copies, moved }
        });
        let resizes = moves.as_ref().is_some_and(|it| it.joins.is_empty() != it.leaves.is_empty());
        let mut down = placed.members.nodes.clone();
        down.retain(|node| placed.is_down(*node));
        let has_outage = !down.is_empty() && !placed.keys.is_empty() && !hides_verdict;
        let outage = has_outage.then(|| Outage {
            down: names(&down),
            count: placed.without_quorum(),
            of: placed.keys.len(),
            needed: placed.needed(),
            is_sloppy: cluster.policy.quorum_mode == QuorumMode::Sloppy,
        });
        Self {
            placed,
            loads: placed.loads(),
            copies: placed.copies(),
            fair_share: placed.fair_share(),
            moves,
            by_modulo: (resizes && !choice.is_modulo).then(|| placed.moved_by_modulo()).flatten(),
            outage,
        }
    }

    pub(super) fn name(&self, node: NodeId) -> &'a str {
        name(self.placed, node)
    }

    /// Returns the outage if the picture marks it. A change of members wins unless some key lacks its quorum.
    pub(super) fn shown_outage(&self) -> Option<&Outage<'a>> {
        self.outage.as_ref().filter(|outage| self.moves.is_none() || outage.count > 0)
    }

    /// Returns `None` if the latest action isn't about all keys, so that its own headline stays.
    pub(super) fn headline(
        &self,
        Moment { history, selection, .. }: Moment<'_>,
    ) -> Option<Headline> {
        let line = |text: String, tone| Some(Headline { text: text.into(), tone, question: None });
        let (last, is_preview) = (history.last_command(), self.placed.choice.is_preview());
        if self.placed.keys.is_empty() {
            let can_store = last.is_none() && history.is_at_edge() && selection.offers_settings;
            return line(words::START.to_owned(), CardTone::Idle).filter(|_| can_store);
        }
        let changes_health = matches!(
            last,
            Some(Command::Crash(_) | Command::Restart(_) | Command::Pause(_) | Command::Resume(_))
        );
        let changes_members = last.is_some_and(Command::changes_members);
        match (self.shown_outage(), &self.moves) {
            (Some(outage), _) if is_preview || changes_health => line(
                outage.headline(),
                if outage.count > 0 { CardTone::Warning } else { CardTone::Idle },
            ),
            // The run's own headline says if a change has to wait for a node that is down.
            (_, Some(moves)) if moves.tense == Tense::Running && self.outage.is_some() => None,
            (_, Some(moves)) if is_preview || changes_members => {
                line(self.moves_headline(history, moves), CardTone::Idle)
            }
            _ if is_preview || matches!(last, Some(Command::Fill(_))) => {
                line(self.load_headline(history), CardTone::Idle)
            }
            _ => None,
        }
    }

    fn moves_headline(&self, history: &History, moves: &Move<'_>) -> String {
        let choice = self.placed.choice;
        let beside = match choice.is_modulo {
            true => {
                let on_ring = Placed::of(history, KeysChoice { is_modulo: false, ..choice });
                on_ring.moved().map(|moved| moves.beside_ring(moved))
            }
            false => self.by_modulo.map(|moved| moves.beside_modulo(moved)),
        };
        Vec::from_iter([moves.headline()].into_iter().chain(beside)).join(" ")
    }

    fn load_headline(&self, history: &History) -> String {
        let (choice, most) = (self.placed.choice, |loads: &[usize]| loads.iter().copied().max());
        let count = most(&self.loads).unwrap_or_default();
        let busiest = Busiest { count, of: self.copies, copies: choice.copies };
        match choice.tokens {
            _ if choice.is_modulo => busiest.by_modulo(self.placed.members.nodes.len()),
            None => busiest.in_run(self.fair_share),
            Some(1) => busiest.with_one_token(self.fair_share),
            Some(tokens) => {
                let with_one = Placed::of(history, KeysChoice { tokens: Some(1), ..choice });
                busiest.with_tokens(tokens, most(&with_one.loads()).unwrap_or_default())
            }
        }
    }

    pub(super) fn description(&self) -> String {
        if self.placed.keys.is_empty() {
            return words::NO_CARTS.to_owned();
        }
        let members = self.placed.members.nodes.iter().take(DESCRIBED_MAX);
        let loads: Vec<_> =
            members.map(|node| (self.name(*node), self.loads[usize::from(node.0)])).collect();
        let bars = words::describe(self.placed.choice.copies, &loads, self.fair_share);
        let moves = self.moves.iter().map(Move::headline);
        let sentences = moves.chain(self.outage.iter().map(Outage::headline));
        Vec::from_iter(sentences.chain([bars])).join(" ")
    }

    /// Returns the node that the change of members moves this key to.
    pub(super) fn gainer(&self, at: usize) -> Option<NodeId> {
        let Placed { spread, change, choice, .. } = self.placed;
        spread.gained(&change.as_ref()?.before, at, choice.copies).next()
    }

    pub(super) fn first_replica(&self, at: usize) -> NodeId {
        self.placed.spread.replicas(at, Copies::First)[0]
    }
}

fn name<'a>(placed: &'a Placed<'_>, node: NodeId) -> &'a str {
    &placed.names[usize::from(node.0)]
}
