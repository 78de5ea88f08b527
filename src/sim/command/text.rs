//! Formats a command as one line, using the terms of scenario files. These lines feed the run's fingerprint,
//! so they are spelled out here: renaming a variant or field must not change them.

use super::{ClientOp, Command, Invocation, MergeRule, Seed, WriteContext};
use crate::dynamo::quorum::level::Needed;
use crate::sim::faults::{LinkConditions, LinkEffect, LinkRule};
use crate::sim::flight::Handling;
use crate::sim::setup::{Network, Probability};
use crate::sim::traffic::Traffic;
use std::fmt::{self, Display};

impl Display for Command {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Invoke(invocation) => invocation.fmt(formatter),
            Self::Seed(seed) => seed.fmt(formatter),
            Self::Fill(count) => write!(formatter, "fill {count}"),
            Self::Traffic(None) => formatter.write_str("traffic off"),
            Self::Traffic(Some(traffic)) => traffic.fmt(formatter),
            Self::Capacity(node, None) => write!(formatter, "capacity {node} null"),
            Self::Capacity(node, Some(jobs)) => write!(formatter, "capacity {node} {jobs}/s"),
            Self::Kill(nodes) => write!(formatter, "kill {}", List(nodes)),
            Self::Crash(nodes) => write!(formatter, "crash {}", List(nodes)),
            Self::Restart(nodes) => write!(formatter, "restart {}", List(nodes)),
            Self::Wipe(nodes, key) => {
                write!(formatter, "wipe {}", List(nodes))?;
                key.iter().try_for_each(|key| write!(formatter, " key={key:?}"))
            }
            Self::Restore(disks) => {
                write!(
                    formatter,
                    "restore {} as_of={}us",
                    List(&disks.nodes()),
                    disks.as_of.as_us()
                )?;
                disks.key.iter().try_for_each(|key| write!(formatter, " key={key:?}"))
            }
            Self::Pause(nodes) => write!(formatter, "pause {}", List(nodes)),
            Self::Resume(nodes) => write!(formatter, "resume {}", List(nodes)),
            Self::Partition(groups) => {
                formatter.write_str("partition")?;
                groups.iter().try_for_each(|group| write!(formatter, " {}", List(group)))
            }
            Self::Cut(from, to) => write!(formatter, "partition {} to {}", List(from), List(to)),
            Self::Wait(length) => write!(formatter, "wait {}us", length.as_us()),
            Self::Heal => formatter.write_str("heal"),
            Self::HealEnds(ends) => write!(formatter, "heal {}", List(ends)),
            Self::Lag(node, Some(lag)) => write!(formatter, "lag {node} {lag}"),
            Self::Lag(node, None) => write!(formatter, "lag {node} null"),
            Self::Link(rule) => rule.fmt(formatter),
            Self::ClearLink(from, to) => write!(formatter, "link {from} {to} clear"),
            Self::HoldAll => formatter.write_str("hold all"),
            Self::ReleaseAll => formatter.write_str("release all"),
            Self::Network(network) => network.fmt(formatter),
            Self::Suspect(node, peer) => write!(formatter, "suspect {node} {peer}"),
            Self::Trust(node, peer) => write!(formatter, "trust {node} {peer}"),
            Self::Skew(of, offset_us) => write!(formatter, "skew {of} {offset_us}us"),
            Self::Drift(of, us_per_day) => write!(formatter, "drift {of} {us_per_day}us/day"),
            Self::Join(names) => write!(formatter, "join {names:?}"),
            Self::Leave(nodes) => write!(formatter, "leave {}", List(nodes)),
            Self::Replace(node, name) => write!(formatter, "replace {node} by {name:?}"),
            Self::Set(policy) => write!(formatter, "set {policy}"),
            Self::Deliver(flight) => write!(formatter, "deliver m{}", flight.0),
            Self::Drop(flight) => write!(formatter, "drop m{}", flight.0),
            Self::Handle(flight, handling) => {
                write!(formatter, "{handling} m{}", flight.0)?;
                match handling {
                    Handling::Delay(until) => write!(formatter, " until {}", until.as_us()),
                    Handling::Hold | Handling::Release | Handling::Duplicate => Ok(()),
                }
            }
            Self::TimeOut(op) => write!(formatter, "timeout {op}"),
            Self::Finish(op) => write!(formatter, "finish {op}"),
            Self::HandOff(from, to) => write!(formatter, "handoff {from} {to}"),
            Self::Promote(node, fence) => write!(formatter, "promote {node} fence={fence}"),
            Self::Follow(node, leader) => write!(formatter, "follow {node} {leader}"),
            Self::AntiEntropy(from, to) => write!(formatter, "anti_entropy {from} {to}"),
            Self::Cleanup(nodes) => write!(formatter, "cleanup {}", List(nodes)),
            Self::Compact(nodes) => write!(formatter, "compact {}", List(nodes)),
        }
    }
}

impl Display for Traffic {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { visits_per_second, keys, pause, hot_percent } = self;
        let pause = pause.as_us();
        write!(
            formatter,
            "traffic {visits_per_second}/s keys={keys} pause={pause}us hot={hot_percent}%"
        )
    }
}

impl Display for Invocation {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { client, key, via, fails_over, operation, needed } = self;
        write!(formatter, "{operation} client={client} key={key:?}")?;
        via.iter().try_for_each(|via| write!(formatter, " via={via}"))?;
        if *fails_over {
            formatter.write_str(" fail-over")?;
        }
        needed.fmt(formatter)
    }
}

impl Display for ClientOp {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Get { contact, cells, is_serial } => {
                formatter.write_str(if *is_serial { "get serial" } else { "get" })?;
                contact.iter().try_for_each(|only| write!(formatter, " contact={}", List(only)))?;
                cells.iter().try_for_each(|only| write!(formatter, " cells={only:?}"))
            }
            Self::Put { value, context, timestamp_us, ttl, condition } => {
                write!(formatter, "put {value}")?;
                match (condition, context) {
                    (Some(condition), _) => write!(formatter, " if {condition}")?,
                    (None, WriteContext::Last) => formatter.write_str(" context=last")?,
                    (None, WriteContext::Given(clock)) => write!(formatter, " context={clock}")?,
                }
                timestamp_us.iter().try_for_each(|us| write!(formatter, " timestamp={us}us"))?;
                ttl.iter().try_for_each(|ttl| write!(formatter, " ttl={ttl}"))
            }
            Self::Update(update) => update.fmt(formatter),
            Self::Merge(MergeRule::Union) => formatter.write_str("merge union"),
            Self::Merge(MergeRule::Keep(value)) => write!(formatter, "merge keep {value}"),
        }
    }
}

impl Display for Needed {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { answers, primaries, stored } = self;
        for (name, level) in [("needs", answers), ("primaries", primaries), ("stored", stored)] {
            level.iter().try_for_each(|level| write!(formatter, " {name}={level}"))?;
        }
        Ok(())
    }
}

impl Display for Network {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { latency, client_latency, remote_latency, loss, duplicate } = self;
        let ((lost, of), (doubled, among)) =
            ((loss.of, loss.out_of), (duplicate.of, duplicate.out_of));
        write!(formatter, "network latency={latency} client_latency={client_latency}")?;
        remote_latency.iter().try_for_each(|far| write!(formatter, " remote_latency={far}"))?;
        write!(formatter, " loss={lost}/{of} duplicate={doubled}/{among}")
    }
}

impl Display for Seed {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { key, value, on, clock, dot, timestamp_us } = self;
        write!(formatter, "seed {value} key={key:?}")?;
        on.iter().try_for_each(|on| write!(formatter, " on={}", List(on)))?;
        write!(formatter, " clock={clock}")?;
        dot.iter().try_for_each(|dot| write!(formatter, " dot={}:{}", dot.actor, dot.counter))?;
        match *timestamp_us {
            Seed::OLDEST_US => Ok(()),
            us => write!(formatter, " timestamp={us}us"),
        }
    }
}

impl Display for LinkRule {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "link {} {}", self.from, self.to)?;
        self.kind.iter().try_for_each(|kind| write!(formatter, " kind={}", kind.name()))?;
        match &self.effect {
            LinkEffect::Delay(delay) => write!(formatter, " delay={delay}"),
            LinkEffect::Drop => formatter.write_str(" drop"),
            LinkEffect::Hold => formatter.write_str(" hold"),
            LinkEffect::Travel(conditions) => conditions.fmt(formatter),
            LinkEffect::Usual => formatter.write_str(" clear"),
        }
    }
}

impl Display for LinkConditions {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { latency, loss, duplicate } = self;
        latency.iter().try_for_each(|latency| write!(formatter, " latency={latency}"))?;
        for (name, share) in [("loss", loss), ("duplicate", duplicate)] {
            if let Some(Probability { of, out_of }) = share {
                write!(formatter, " {name}={of}/{out_of}")?;
            }
        }
        Ok(())
    }
}

/// Displays a slice as a comma-separated list.
pub(in crate::sim) struct List<'a, T>(pub &'a [T]);

impl<T: Display> Display for List<'_, T> {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (at, item) in self.0.iter().enumerate() {
            formatter.write_str(if at == 0 { "" } else { "," })?;
            item.fmt(formatter)?;
        }
        Ok(())
    }
}
