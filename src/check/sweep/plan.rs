//! Decides which part of a run is replayed, and which visits count.

use super::Setting;
use crate::dynamo::data_centers::DataCenters;
use crate::sim::command::Command;
use crate::sim::faults::Faults;
use crate::sim::history::{History, Logged};
use crate::sim::traffic::{Second, Shop, Traffic};
use crate::sim::world::{Health, World};
use crate::time::SimTime;
use std::rc::Rc;

/// The minimum number of shoppers' visits in a replay. If the run has fewer, the replay continues until it has this many.
pub(super) const VISITS_LEAST: u32 = 1_000;
/// How many shoppers' visits to replay with the last data center down. Few are needed, because they nearly always all end
/// the same way.
pub(crate) const OUTAGE_VISITS: u32 = 200;
/// The maximum number of shoppers' visits that a comparison counts. A longer run counts only its latest visits, in whole
/// seconds. This and `SECONDS_MOST` bound the work.
const VISITS_MOST: u32 = 5_000;
const SECONDS_MOST: u64 = 600;

/// The input shared by all replays in a comparison of settings. It says which part of the run to replay, and which
/// shoppers' visits count.
#[derive(Debug)]
pub(crate) struct Plan {
    pub settings: Vec<Setting>,
    /// The second of the run at which the replays begin. Shoppers' visits are counted from then on.
    pub first_second: u64,
    /// The number of shoppers' visits that count in the comparison: the run's visits from `first_second` on.
    pub own_visits: u32,
    /// The number of shoppers' visits before `first_second`.
    pub earlier_visits: u32,
    /// The world just before `first_second`, where the replays begin.
    pub(super) start: Rc<World>,
    /// The world at the run's latest moment, wherever the playhead is. A shared URL of the run also ends at that moment.
    pub end: Rc<World>,
    pub(super) commands: Vec<Logged>,
}

impl Plan {
    pub(super) fn new(history: &History) -> Self {
        let end = Rc::clone(history.edge_world());
        if end.several_centers().is_some() {
            return Self {
                settings: Setting::levels(end.cluster().policy.quorum),
                commands: Vec::new(),
                earlier_visits: 0,
                first_second: 0,
                own_visits: 0,
                start: Rc::clone(history.beginning()),
                end,
            };
        }
        let last_second = Second::number_at(end.now());
        let (mut first_second, mut own_visits) = (last_second, 0);
        for second in end.shop().map_or(&[][..], Shop::seconds).iter().rev() {
            let visits = own_visits + second.totals.visits;
            let is_too_many = visits > VISITS_MOST && own_visits > 0;
            if is_too_many || second.number + SECONDS_MOST < last_second {
                break;
            }
            (first_second, own_visits) = (second.number, visits);
        }
        let start = match (first_second * Second::LENGTH.as_us()).checked_sub(1) {
            Some(before) => history.world_as_of(SimTime(before)),
            None => Rc::clone(history.beginning()),
        };
        let later = history.commands().iter().filter(|logged| logged.after.0 >= start.steps());
        Self {
            settings: Setting::choices(&end.cluster().policy),
            commands: later.cloned().collect(),
            earlier_visits: start.shop().map_or(0, Shop::begun),
            first_second,
            own_visits,
            start,
            end,
        }
    }

    /// Returns the data centers, if there are several. The comparison then uses consistency levels instead of numbers.
    pub fn centers(&self) -> Option<&DataCenters> {
        self.start.several_centers()
    }

    /// Returns how many shoppers' visits are replayed under each of the compared settings.
    pub fn visits(&self) -> u32 {
        self.own_visits.max(VISITS_LEAST)
    }

    /// Returns the shop's latest settings, or the default ones if it never opened.
    pub fn traffic(&self) -> Traffic {
        self.end.shop().map(Shop::traffic).unwrap_or_default()
    }

    /// Returns true if a fault is in force when the replays start, or if a later command may cause one.
    pub fn has_faults(&self) -> bool {
        **self.start.faults() != Faults::default()
            || self.start.hosts().iter().any(|host| host.health != Health::Up)
            || !self.commands.iter().all(|logged| is_harmless(&logged.command))
    }

    /// Lists the faults as (time, command). The time is `None` for a fault that is already in force when the replays start.
    pub fn faults(&self) -> impl Iterator<Item = (Option<SimTime>, Rc<Command>)> {
        let nodes = |health| {
            let hosts = self.start.hosts().iter().filter(|host| host.health == health);
            Some(Vec::from_iter(hosts.map(|host| host.node.id()))).filter(|it| !it.is_empty())
        };
        let standing = [
            nodes(Health::Down).map(Command::Crash),
            nodes(Health::Paused).map(Command::Pause),
            self.start.faults().cuts.first().map(|_| Command::Partition(Vec::new())),
        ];
        let later = self.commands.iter().filter(|logged| !is_harmless(&logged.command));
        let standing = standing.into_iter().flatten().map(|command| (None, command.into()));
        standing.chain(later.map(|logged| (Some(logged.at), Rc::clone(&logged.command))))
    }

    /// Returns true if a link has a rule of its own, at the start or later.
    pub fn has_link_faults(&self) -> bool {
        self.start.faults().has_link_faults()
            || self
                .commands
                .iter()
                .any(|it| matches!(*it.command, Command::Link(_) | Command::Lag(..)))
    }

    /// Returns true if the network conditions change while the counted shoppers' visits run. That is, at some time they
    /// differ from the run's final conditions.
    pub fn changes_network(&self) -> bool {
        self.changes_under_traffic(|command| matches!(command, Command::Network(_)))
    }

    pub fn changes_traffic(&self) -> bool {
        self.changes_under_traffic(|command| matches!(command, Command::Traffic(Some(_))))
    }

    /// Returns the largest N that is in force at any time during the replays.
    pub fn largest_n(&self) -> u8 {
        let later = self.commands.iter().filter_map(|logged| match &*logged.command {
            Command::Set(policy) => Some(policy.quorum.n),
            _ => None,
        });
        let first =
            if self.changes_n() { &self.start } else { &self.end }.cluster().policy.quorum.n;
        later.filter(|_| self.changes_n()).fold(first, u8::max)
    }

    pub fn changes_n(&self) -> bool {
        let mut n = self.start.cluster().policy.quorum.n;
        self.changes_under_traffic(|command| match command {
            Command::Set(policy) => std::mem::replace(&mut n, policy.quorum.n) != n,
            _ => false,
        })
    }

    /// Returns true if the run has commands that act on single messages. A replay skips those commands once it differs from
    /// the run.
    pub fn names_messages(&self) -> bool {
        self.commands.iter().any(|logged| names_a_message(&logged.command))
    }

    fn changes_under_traffic(&self, mut is_change: impl FnMut(&Command) -> bool) -> bool {
        let mut has_opened = self.start.shop().is_some_and(Shop::is_open);
        self.commands.iter().any(|Logged { command, .. }| {
            let changes = is_change(command) && has_opened;
            has_opened |= matches!(**command, Command::Traffic(Some(_)));
            changes
        })
    }
}

fn is_harmless(command: &Command) -> bool {
    use Command::{Fill, Invoke, Network, Seed, Set, Traffic};
    matches!(command, Invoke(_) | Seed(_) | Fill(_) | Traffic(_) | Set(_) | Network(_))
}

pub(super) fn names_a_message(command: &Command) -> bool {
    matches!(command, Command::Deliver(_) | Command::Drop(_) | Command::Handle(..))
}
