//! Formats the notes about which nodes a request goes to.

use super::{List, NodeId, Note, Replica, coordinates, write_replicas};
use std::fmt;

pub(super) fn write_routing(
    formatter: &mut fmt::Formatter<'_>,
    node: NodeId,
    note: &Note,
) -> fmt::Result {
    match note {
        Note::Coordinates { request, part, plan, needed, .. } => {
            write!(formatter, "{node} {} {} needs {needed}:", coordinates(*part), request.op)?;
            write_replicas(formatter, plan)
        }
        Note::Forwards { op, to } => write!(formatter, "{node} forwards {op} to {to}"),
        Note::Relays { op, relay, others } => {
            write!(formatter, "{node} relays {op} through {relay} to {}", List(others))
        }
        Note::Unheard { op, peer } => write!(formatter, "{node} hears nothing of {peer} of {op}"),
        Note::GoesOn { op, asked, filled, needed, .. } => {
            write!(formatter, "{node} goes on with {op} {filled}/{needed}:")?;
            write_replicas(formatter, asked)
        }
        Note::AsksStandIn { op, replica: Replica { holder, primary } } => {
            write!(formatter, "{node} asks {holder}/{primary} for {op}")
        }
        _ => Ok(()),
    }
}
