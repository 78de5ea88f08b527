//! The numbers that the picture and its headline share, and which of them the headline is about.

use super::ViewMoment;
use crate::checked::ExpectOrDefault;
use crate::depiction::{CardTone, Copies, Headline, KeysChoice, Omit, ValueKind};
use crate::dynamo::ids::NodeId;
use crate::dynamo::membership::RingVersion;
use crate::dynamo::ring::spread::Moved;
use crate::projection::shop;
use crate::sim::command::Command;
use crate::sim::history::History;
use crate::sim::preview::{Placed, TypicalLoads};
use crate::text::page::keys::{
    self as words, Busiest, Missing, Move, Outage, Reach, Tense, Typical,
};

/// How many nodes the description lists.
const DESCRIBED_MAX: usize = 32;
/// The minimum number of keys at which the percentage of moved keys is meaningful. With fewer, it's mostly chance.
const SAMPLE_MIN: usize = 20;

pub(super) struct KeyStats<'a> {
    pub placed: &'a Placed<'a>,
    pub values: ValueKind,
    /// The number of copies shown by each node's bar, by node ID.
    pub loads: Vec<usize>,
    /// How many copies each node keeps only until a cleanup, by node ID.
    pub leftovers: Vec<usize>,
    /// The total number of copies in the chart's bars, once every replica has its copy.
    pub copies: usize,
    pub fair_share: usize,
    pub moves: Option<Move<'a>>,
    /// The data that the membership change would move if keys were placed by hash mod N. `None` if nodes both join and
    /// leave.
    pub by_modulo: Option<Moved>,
    /// The members that aren't up, and how many keys that affects. `None` if every member is up.
    pub outage: Option<Outage<'a>>,
    /// The status of each key during an outage: its replicas can still serve it, it needs stand-ins, or it has no quorum.
    /// Empty if there's no outage.
    pub reaches: Vec<Reach>,
    /// The copies that should be on the disks but aren't. `None` in a preview, and if nothing is missing.
    pub missing: Option<Missing>,
    /// The typical balance over many random rings, while a preview shows random tokens. `None` in a lesson, which
    /// discusses only its own ring.
    pub typical: Option<Typical>,
    /// The load that each node would have with only one random token, for comparison. Set while a preview shows several
    /// tokens per node and `typical` is `None`.
    pub with_one_token: Option<Vec<usize>>,
    /// How many keys lack a quorum on the run's real ring. Set only while a lesson previews a different number of
    /// tokens.
    pub own_outage: Option<usize>,
    /// Whether to count the carts with at least one moved copy, rather than the moved copies. A lesson's question counts
    /// carts, and so do the picture's dots.
    pub counts_carts: bool,
    /// How many copies of each cart the bars count. Set only if the caption in the ring's middle mentions that number.
    pub copies_each: Option<usize>,
}

fn tense(placed: &Placed<'_>) -> Tense {
    match placed.world.cluster().view.is_settled() {
        _ if placed.choice.is_preview() => Tense::Preview,
        true => Tense::Done,
        false => Tense::Running,
    }
}

impl<'a> KeyStats<'a> {
    pub(super) fn of(
        placed: &'a Placed<'a>,
        moment: ViewMoment<'_>,
        known: &mut TypicalLoads,
    ) -> Self {
        let (ViewMoment { history, omitted, .. }, values) = (moment, moment.all_values());
        let names = |nodes: &[NodeId]| nodes.iter().map(|node| name(placed, *node)).collect();
        let choice = placed.choice;
        let (cluster, tense) = (placed.world.cluster(), tense(placed));
        let has_share = placed.keys.len() >= SAMPLE_MIN;
        let moves = placed.change.as_ref().zip(placed.moved()).map(|(change, moved)| {
            let joins = names(&change.joins);
            let leaves = names(&change.leaves);
            Move { values, joins, leaves, tense, copies: choice.copies, moved, has_share }
        });
        let resizes = moves.as_ref().is_some_and(|it| it.joins.is_empty() != it.leaves.is_empty());
        let mut down = placed.members.nodes.clone();
        down.retain(|node| placed.is_down(*node));
        let has_outage = !down.is_empty() && !placed.keys.is_empty() && !omitted.has(Omit::Verdict);
        let reaches = if has_outage { reaches(placed) } else { Vec::new() };
        let worst = reaches.iter().copied().max().filter(|it| *it != Reach::Replicas);
        let outage = has_outage.then(|| Outage {
            values,
            down: names(&down),
            worst: worst.unwrap_or(Reach::Replicas),
            count: reaches.iter().filter(|it| Some(**it) == worst).count(),
            of: placed.keys.len(),
            needed: placed.needed(),
            is_by_center: cluster.policy.quorum.counts_by_center(),
            is_split: !placed.world.faults().cuts.is_empty(),
        });
        let has_extras = !omitted.has(Omit::Panels);
        let is_about_balance =
            !choice.is_modulo && moves.is_none() && outage.is_none() && has_share;
        let typical = choice.tokens.filter(|_| is_about_balance && has_extras).and_then(|tokens| {
            let busiest = known.busiest(placed, tokens)?;
            Some(Typical { tokens, busiest, with_one: known.busiest(placed, 1)? })
        });
        let has_tokens = choice.tokens > Some(1) && is_about_balance && typical.is_none();
        let copies = placed.copies();
        let one_token = || Placed::of(history, KeysChoice { tokens: Some(1), ..choice }).loads();
        let counts_carts = omitted.has(Omit::Panels) && choice.copies == Copies::All;
        let own_outage =
            (omitted.has(Omit::Panels) && has_outage && choice.tokens.is_some()).then(|| {
                let own = Placed::of(history, KeysChoice { tokens: None, ..choice });
                (0..own.keys.len()).filter(|at| own.lacks_quorum(*at)).count()
            });
        Self {
            values,
            own_outage,
            counts_carts,
            missing: if omitted.has(Omit::Verdict) { None } else { missing(placed, values) },
            typical,
            with_one_token: has_tokens.then(one_token),
            copies_each: copies
                .checked_div(placed.keys.len())
                .filter(|each| *each > 1 && has_extras),
            placed,
            loads: placed.loads(),
            leftovers: Vec::from_iter(
                (0..).map(NodeId).take(placed.names.len()).map(|node| placed.leftovers(node)),
            ),
            copies,
            fair_share: placed.fair_share(),
            moves,
            by_modulo: if resizes && has_share && !choice.is_modulo && !counts_carts {
                placed.moved_by_modulo()
            } else {
                None
            },
            outage,
            reaches,
        }
    }

    /// Counts the copies that nodes keep only until a cleanup. Returns `None` if there are none.
    pub(super) fn all_leftovers(&self) -> Option<usize> {
        Some(self.leftovers.iter().sum()).filter(|count| *count > 0)
    }

    pub(super) fn name(&self, node: NodeId) -> &'a str {
        name(self.placed, node)
    }

    /// Returns the outage if the picture should mark it. During a membership change, it's marked only if some key is short
    /// of replicas.
    pub(super) fn shown_outage(&self) -> Option<&Outage<'a>> {
        self.outage.as_ref().filter(|outage| self.moves.is_none() || outage.count > 0)
    }

    /// Returns the Keys view's headline. Returns `None` if the latest action isn't about all keys, so that the action's
    /// own headline stays.
    pub(super) fn headline(
        &self,
        ViewMoment { history, selection, extras, .. }: ViewMoment<'_>,
    ) -> Option<Headline> {
        let line = |text: String, tone| {
            Some(Headline { cure: None, text: text.into(), tone, question: None })
        };
        let last = history.last_command();
        let is_preview = self.placed.choice.is_preview();
        if let Some(missing) = self.missing
            && matches!(last, Some(Command::Wipe(..)))
        {
            return line(
                missing.headline(),
                if missing.gone > 0 { CardTone::Bad } else { CardTone::Warning },
            );
        }
        if self.placed.keys.is_empty() {
            let can_store = last.is_none() && history.is_at_edge() && selection.offers_settings;
            if !can_store {
                return None;
            }
            return line(self.values.about_keys(words::START), CardTone::Idle);
        }
        let changes_health = matches!(
            last,
            Some(
                Command::Crash(_)
                    | Command::Kill(_)
                    | Command::Restart(_)
                    | Command::Pause(_)
                    | Command::Resume(_)
            )
        );
        let changes_members = last.is_some_and(Command::changes_members);
        match (self.shown_outage(), &self.moves) {
            (Some(outage), _) if is_preview || changes_health => line(
                outage.headline(self.missing),
                if outage.count > 0 { CardTone::Warning } else { CardTone::Idle },
            ),
            // The run's own headline says if a change has to wait for a node that is down.
            (_, Some(moves)) if moves.tense == Tense::Running && self.outage.is_some() => None,
            (_, Some(moves)) if is_preview || changes_members => {
                line(self.moves_headline(history, moves, selection.offers_settings), CardTone::Idle)
            }
            _ if is_preview || matches!(last, Some(Command::Fill(_))) => {
                line(self.load_headline(extras.purpose.is_export()), CardTone::Idle)
            }
            _ => None,
        }
    }

    fn moves_headline(&self, history: &History, moves: &Move<'_>, can_store: bool) -> String {
        let choice = self.placed.choice;
        if !moves.has_share {
            let mut sentences = vec![moves.headline()];
            sentences.extend(self.all_leftovers().map(words::leftovers));
            sentences.extend((choice.copies == Copies::First).then(|| words::FIRST_ONLY.into()));
            sentences.extend(can_store.then(|| self.values.about_keys(words::TOO_FEW)));
            return sentences.join(" ");
        }
        let beside = match choice.is_modulo {
            true => {
                let on_ring = Placed::of(history, KeysChoice { is_modulo: false, ..choice });
                on_ring.moved().map(|moved| moves.beside_ring(moved))
            }
            false => self.by_modulo.map(|moved| moves.beside_modulo(moved)),
        };
        Vec::from_iter(
            [moves.headline()]
                .into_iter()
                .chain(self.all_leftovers().map(words::leftovers).or(beside)),
        )
        .join(" ")
    }

    fn load_headline(&self, is_export: bool) -> String {
        let choice = self.placed.choice;
        let most = |loads: &[usize]| loads.iter().copied().max();
        let count = most(&self.loads).expect_or_default();
        let busiest = Busiest { count, of: self.copies, copies: choice.copies };
        let given = self.placed.world.positions().given_ring();
        let is_even = given.is_some_and(|ring| ring.tokens.is_empty())
            && self.placed.world.cluster().view.version == RingVersion::default();
        if let Some(typical) = self.typical {
            return busiest.beside_typical(typical);
        }
        match (choice.tokens, self.with_one_token.as_deref().and_then(most)) {
            _ if choice.is_modulo => busiest.by_modulo(self.placed.members.nodes.len(), is_export),
            (Some(tokens), Some(with_one)) => busiest.with_tokens(tokens, with_one),
            (Some(1), None) => busiest.with_one_token(self.fair_share),
            (None, _) if is_even => busiest.evenly_spaced(is_export),
            _ => busiest.in_run(self.fair_share),
        }
    }

    pub(super) fn description(&self) -> String {
        if self.placed.keys.is_empty() {
            return self.values.about_keys(words::NO_CARTS);
        }
        let members = self.placed.members.nodes.iter().take(DESCRIBED_MAX);
        let loads: Vec<_> =
            members.map(|node| (self.name(*node), self.loads[usize::from(node.0)])).collect();
        let bars = words::describe(self.values, self.placed.choice.copies, &loads, self.fair_share);
        let moves = self.moves.iter().map(Move::headline);
        let sentences = moves.chain(self.outage.iter().map(|outage| outage.headline(None)));
        let sentences = sentences.chain(self.missing.map(Missing::headline));
        let sentences = sentences.chain(self.all_leftovers().map(words::leftovers));
        Vec::from_iter(sentences.chain([bars])).join(" ")
    }

    pub(super) fn first_replica(&self, at: usize) -> NodeId {
        self.placed.spread.replicas(at, Copies::First)[0]
    }
}

fn name<'a>(placed: &'a Placed<'_>, node: NodeId) -> &'a str {
    &placed.names[usize::from(node.0)]
}

/// Returns the status of each key: its replicas can serve it, it needs stand-ins, or it has no quorum.
fn reaches(placed: &Placed<'_>) -> Vec<Reach> {
    let cluster = placed.world.cluster();
    let outage = shop::Outage::of(placed.world);
    let ring = if placed.choice.is_preview() { &placed.members.ring } else { &cluster.view.ring };
    let reach = |(at, key)| match placed.lacks_quorum(at) {
        true if cluster.policy.uses_stand_ins() && !outage.fails(ring, key) => Reach::StandIns,
        // A partition's leader needs no majority while W is smaller, and nobody has to be elected.
        true if cluster.policy.has_leaders()
            && !placed.choice.is_preview()
            && !outage.fails(ring, key) =>
        {
            Reach::Replicas
        }
        true => Reach::NoQuorum,
        // PR and PW can ask for more replicas than R and W.
        false if !placed.choice.is_modulo && outage.fails(ring, key) => Reach::NoQuorum,
        false => Reach::Replicas,
    };
    placed.keys.iter().copied().enumerate().map(reach).collect()
}

fn missing(placed: &Placed<'_>, values: ValueKind) -> Option<Missing> {
    if placed.choice.is_preview() {
        return None;
    }
    let stored = placed.keys.len();
    let gone = placed.gone();
    let short = (0..stored).filter(|at| placed.lacks_copy(*at)).count();
    (short + gone > 0).then_some(Missing {
        values,
        short,
        gone,
        of: stored + gone,
        copies: placed.choice.copies,
    })
}
