//! Writes trace events as text. Fingerprints hash this text, so existing lines must not change.

mod routing;

use super::{Connection, TraceEvent, TraceKind, name};
use crate::dynamo::ids::NodeId;
use crate::dynamo::message::{Outcome, Part};
use crate::dynamo::note::Note;
use crate::dynamo::quorum::level::Shortfall;
use crate::dynamo::quorum::plan::Replica;
use crate::sim::command::List;
use crate::sim::flight::Flight;
use crate::time::SimTime;
use std::fmt;

impl fmt::Display for TraceEvent {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{} ", self.at.as_us())?;
        match self.cause {
            Some(cause) => write!(formatter, "<{cause} ")?,
            None => formatter.write_str("- ")?,
        }
        self.kind.fmt(formatter)
    }
}

impl fmt::Display for TraceKind {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Commanded(command) => write!(formatter, "command {command}"),
            Self::Invoked(request, node) => {
                write!(formatter, "invoke {} {} via {node}", request.op, request.key.id)
            }
            Self::Sent(flight) => {
                let Flight { id, envelope, ends_at, .. } = flight.as_ref();
                let kind = envelope.message.kind().name();
                write!(formatter, "send m{} {} {} {kind}", id.0, envelope.from, envelope.to)?;
                write_end(formatter, *ends_at)?;
                envelope.message.record().map_or(Ok(()), |record| write!(formatter, " {record}"))
            }
            Self::Delivered(flight) => write!(formatter, "deliver m{}", flight.id.0),
            Self::Lost(flight, loss) => write!(formatter, "lose m{} {loss}", flight.id.0),
            Self::Handled(flight, handling) => {
                write!(formatter, "{handling} m{}", flight.id.0)?;
                write_end(formatter, flight.ends_at)
            }
            Self::Job(job, step) => write!(formatter, "{} {job}", <&str>::from(step)),
            Self::Fired(node, timer) => write!(formatter, "fire {node} {timer}"),
            Self::Noted(node, note) => write_note(formatter, *node, note),
            Self::Answered(client, reply, awaited) => {
                write!(formatter, "answer {client} {} {} {awaited}", reply.op, name(reply.outcome))
            }
            Self::AsksAnother(request, node) => {
                write!(formatter, "ask {} {} via {node}", request.op, request.attempt)
            }
            Self::Connects(Connection { from, to, op, until }) => {
                write!(formatter, "connect {from} {to} for {op} until {}", until.as_us())
            }
            Self::Waited(length) => write!(formatter, "waited {}us", length.as_us()),
            Self::NoConnection(Connection { from, to, op, .. }) => {
                write!(formatter, "no connection {from} {to} for {op}")
            }
            Self::GaveUp(client, op, Outcome::Unknown) => {
                write!(formatter, "give up {client} {op}")
            }
            Self::GaveUp(client, op, outcome) => {
                write!(formatter, "give up {client} {op} {}", name(*outcome))
            }
        }
    }
}

fn write_end(formatter: &mut fmt::Formatter<'_>, ends_at: Option<SimTime>) -> fmt::Result {
    match ends_at {
        Some(at) => write!(formatter, " until {}", at.as_us()),
        None => formatter.write_str(" held"),
    }
}

fn write_replicas(formatter: &mut fmt::Formatter<'_>, replicas: &[Replica]) -> fmt::Result {
    for replica in replicas {
        write!(formatter, " {}/{}", replica.holder, replica.primary)?;
    }
    Ok(())
}

fn write_note(formatter: &mut fmt::Formatter<'_>, node: NodeId, note: &Note) -> fmt::Result {
    match note {
        Note::Coordinates { .. }
        | Note::Forwards { .. }
        | Note::Relays { .. }
        | Note::Unheard { .. }
        | Note::GoesOn { .. }
        | Note::AsksStandIn { .. } => routing::write_routing(formatter, node, note),
        Note::Answered { .. }
        | Note::HeardDigest { .. }
        | Note::DigestsDiffer { .. }
        | Note::Refused { .. }
        | Note::Silent { .. }
        | Note::WaitsNoMore { .. }
        | Note::Repairs { .. }
        | Note::Mended { .. } => write_answer(formatter, node, note),
        Note::QuorumMet { op, filled } => write!(formatter, "{node} met {op} with {filled}"),
        Note::QuorumFailed { op, outcome, filled, needed, shortfall } => {
            write!(formatter, "{node} failed {op} {filled}/{needed} {}", name(*outcome))?;
            write_shortfall(formatter, *shortfall)
        }
        Note::NoTerm { op } => write!(formatter, "{node} has no term for {op}"),
        Note::Stored { key, replica, record, .. } => {
            write!(formatter, "{node} stores {key} for {}: {record}", replica.primary)
        }
        Note::HasRead { .. }
        | Note::HasReadBack { .. }
        | Note::Reaps { .. }
        | Note::Reaped { .. }
        | Note::Expired { .. }
        | Note::Purged { .. } => write_delete(formatter, node, note),
        Note::HintDelivered { .. } | Note::Hint { .. } => write_hint(formatter, node, note),
        Note::Leads { .. }
        | Note::StepsDown { .. }
        | Note::DiscardsLog { .. }
        | Note::Follows { .. }
        | Note::Detaches { .. }
        | Note::SemiSync { .. }
        | Note::SettlesFor { .. }
        | Note::TakesOver { .. }
        | Note::LeadsKey { .. }
        | Note::Deposed { .. }
        | Note::BeginsAnew { .. }
        | Note::Withholds { .. }
        | Note::Shows { .. }
        | Note::Defers { .. }
        | Note::Ignores { .. } => write_leadership(formatter, node, note),
        Note::Compares(_)
        | Note::HashesDiffer { .. }
        | Note::KeysDiffer { .. }
        | Note::StreamsLeaves { .. }
        | Note::ExchangeDone { .. }
        | Note::ExchangeGivenUp(_) => write_exchange(formatter, node, note),
        Note::Moved { .. }
        | Note::MovesDone(_)
        | Note::Forgot { .. }
        | Note::KeepsLeftover { .. }
        | Note::ServesLeftover { .. }
        | Note::DropsJoiner(_)
        | Note::ChangeWaits(_)
        | Note::RingChanged { .. }
        | Note::LearnsRing { .. } => write_members(formatter, node, note),
        Note::Suspects(peer) => write!(formatter, "{node} suspects {peer}"),
        Note::Applied(it) => write!(formatter, "{node} applies {}: {}", it.op, it.after),
        Note::NoItem { op } => write!(formatter, "{node} has no item for {op}"),
        Note::Trusts { peer, .. } => write!(formatter, "{node} trusts {peer}"),
        Note::Decides(op, decision) => write!(formatter, "{node} decides {op}: {decision}"),
    }
}

fn write_hint(formatter: &mut fmt::Formatter<'_>, node: NodeId, note: &Note) -> fmt::Result {
    match note {
        Note::HintDelivered { key, replica } => {
            write!(formatter, "{node} delivered {key} to {}", replica.primary)
        }
        Note::Hint { key, target, fate, .. } => {
            write!(formatter, "{node} hint {key} for {target} {fate}")
        }
        _ => Ok(()),
    }
}

/// Returns the verb that the trace prints for this request phase.
const fn coordinates(part: Part) -> &'static str {
    match part {
        Part::Request | Part::Writes => "coordinates",
        Part::ReadsFirst => "reads before",
        Part::ReadsBack => "reads back",
    }
}

/// Writes why a quorum failed, unless it simply had too few answers.
fn write_shortfall(formatter: &mut fmt::Formatter<'_>, shortfall: Shortfall) -> fmt::Result {
    match shortfall {
        Shortfall::Answers | Shortfall::Majority => Ok(()),
        Shortfall::Primaries { filled, needed } => {
            write!(formatter, " primaries {filled}/{needed}")
        }
        Shortfall::DataCenter { center, filled, needed } => {
            write!(formatter, " center {center} {filled}/{needed}")
        }
        Shortfall::PendingReplicas => formatter.write_str(" pending replicas"),
        Shortfall::Commit => formatter.write_str(" commit"),
        Shortfall::Siblings { most } => write!(formatter, " over {most} siblings"),
        Shortfall::MoreThanN { n, asked } => write!(formatter, " {asked} of n={n}"),
    }
}

fn write_delete(formatter: &mut fmt::Formatter<'_>, node: NodeId, note: &Note) -> fmt::Result {
    match note {
        Note::HasRead { op, record } => {
            write!(formatter, "{node} has read before {op}:")?;
            record.as_ref().map_or(Ok(()), |record| write!(formatter, " {record}"))
        }
        Note::HasReadBack { op, is_everywhere } => {
            write!(formatter, "{node} has read back {op}, everywhere: {is_everywhere}")
        }
        Note::Reaps { op, key } => write!(formatter, "{node} reaps {key} after {op}"),
        Note::Reaped { key, replica } => {
            write!(formatter, "{node} reaped {key} of {}", replica.primary)
        }
        Note::Expired { key, record, .. } => {
            write!(formatter, "{node} sees {key} expire: {record}")
        }
        Note::Purged { key } => write!(formatter, "{node} purges {key}"),
        _ => Ok(()),
    }
}

fn write_members(formatter: &mut fmt::Formatter<'_>, node: NodeId, note: &Note) -> fmt::Result {
    match note {
        Note::Moved { key, to } => write!(formatter, "{node} moved {key} to {to}"),
        Note::MovesDone(version) => write!(formatter, "{node} is done with {}", version.0),
        Note::Forgot { key, replica } => {
            write!(formatter, "{node} forgot {key} of {}", replica.primary)
        }
        Note::KeepsLeftover { key } => write!(formatter, "{node} keeps leftover {key}"),
        Note::ServesLeftover { key } => write!(formatter, "{node} serves leftover {key}"),
        Note::DropsJoiner(joiner) => write!(formatter, "{node} drops joiner {joiner}"),
        Note::ChangeWaits(nodes) => write!(formatter, "{node} waits for {}", List(nodes)),
        Note::RingChanged { version, .. } => write!(formatter, "{node} makes ring {}", version.0),
        Note::LearnsRing { version, .. } => write!(formatter, "{node} learns ring {}", version.0),
        _ => Ok(()),
    }
}

fn write_answer(formatter: &mut fmt::Formatter<'_>, node: NodeId, note: &Note) -> fmt::Result {
    match note {
        Note::Answered { op, replica, .. } => {
            write!(formatter, "{node} hears {}/{} of {op}", replica.holder, replica.primary)
        }
        Note::HeardDigest { op, replica, .. } => {
            let (holder, primary) = (replica.holder, replica.primary);
            write!(formatter, "{node} hears a digest of {holder}/{primary} of {op}")
        }
        Note::DigestsDiffer { op } => write!(formatter, "{node} reads {op} again"),
        Note::Refused { op, replica } => {
            write!(formatter, "{node} is refused {op} by {}/{}", replica.holder, replica.primary)
        }
        Note::Silent { op, replica } => {
            write!(formatter, "{node} misses {}/{} of {op}", replica.holder, replica.primary)
        }
        Note::WaitsNoMore { op, replicas } => {
            write!(formatter, "{node} waits no more for {op}:")?;
            write_replicas(formatter, replicas)
        }
        Note::Repairs { op, replicas, .. } => {
            write!(formatter, "{node} repairs after {op}:")?;
            write_replicas(formatter, replicas)
        }
        Note::Mended { op, replica, filled } => {
            write!(
                formatter,
                "{node} mended {}/{} for {op}: {filled}",
                replica.holder, replica.primary
            )
        }
        _ => Ok(()),
    }
}

fn write_exchange(formatter: &mut fmt::Formatter<'_>, node: NodeId, note: &Note) -> fmt::Result {
    match note {
        Note::Compares(peer) => write!(formatter, "{node} compares with {peer}"),
        Note::HashesDiffer { peer, level, index } => {
            write!(formatter, "{node} differs from {peer} at {level}.{index}")
        }
        Note::KeysDiffer { peer, keys } => {
            write!(formatter, "{node} differs from {peer} in {}", keys.len())
        }
        Note::ExchangeDone { peer, keys } => {
            write!(formatter, "{node} has mended {keys} with {peer}")
        }
        Note::StreamsLeaves { peer, keys } => write!(formatter, "{node} adds {keys} for {peer}"),
        Note::ExchangeGivenUp(peer) => write!(formatter, "{node} gives up {peer}"),
        _ => Ok(()),
    }
}

fn write_leadership(formatter: &mut fmt::Formatter<'_>, node: NodeId, note: &Note) -> fmt::Result {
    match note {
        Note::Leads { term } => write!(formatter, "{node} leads in term {term}"),
        Note::StepsDown { leader } => write!(formatter, "{node} steps down for {leader}"),
        Note::DiscardsLog { leader, dropped } => {
            write!(formatter, "{node} discards {dropped} for {leader}")
        }
        Note::Follows { leader, dropped } => {
            write!(formatter, "{node} follows {leader} without {dropped}")
        }
        Note::Detaches { leader, writes } => {
            write!(formatter, "{node} keeps {writes} that {leader} lacks")
        }
        Note::SemiSync { is_on: true } => write!(formatter, "{node} waits for followers again"),
        Note::SemiSync { is_on: false } => write!(formatter, "{node} waits for no follower"),
        Note::SettlesFor { op, needed } => write!(formatter, "{node} settles {op} for {needed}"),
        Note::Defers { key, missing, .. } => write!(formatter, "{node} defers {key} for {missing}"),
        Note::Ignores { key, from } => write!(formatter, "{node} ignores {key} of {from}"),
        Note::TakesOver { key, term } => write!(formatter, "{node} takes over {key} in {term}"),
        Note::LeadsKey { key, term } => write!(formatter, "{node} leads {key} in {term}"),
        Note::Deposed { key, term } => write!(formatter, "{node} is deposed of {key} by {term}"),
        Note::BeginsAnew { key } => write!(formatter, "{node} begins {key} anew"),
        Note::Withholds { op, key } => write!(formatter, "{node} withholds {key} from {op}"),
        Note::Shows { op, key } => write!(formatter, "{node} shows {key} of {op}"),
        _ => Ok(()),
    }
}
