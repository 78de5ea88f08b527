//! The words of the Quorum view and the quorum card for several data centers.

use crate::dynamo::quorum::counting::Counting;
use crate::dynamo::quorum::level::Level;
use crate::sim::client::OpKind;
use crate::text::log::level_name;

/// One data center's part in a request's quorum.
#[derive(Clone, Copy)]
pub(crate) enum Share {
    /// There's no request yet.
    Unused,
    /// The request's consistency level counts only the answers from another data center.
    Ignored(OpKind),
    Needs {
        filled: usize,
        needed: u8,
    },
    /// This many answers from the data center count toward a total for all data centers.
    Adds(usize),
}

/// Returns the wordings of a data center's label, longest first.
pub(crate) fn share(center: &str, share: Share) -> Vec<String> {
    let (long, short) = match share {
        Share::Unused => return vec![center.to_owned()],
        Share::Ignored(OpKind::Get) => ("not asked".to_owned(), "–".to_owned()),
        Share::Ignored(_) => ("not waited for".to_owned(), "–".to_owned()),
        Share::Needs { filled, needed } => {
            (format!("{filled} of {needed}"), format!("{filled}/{needed}"))
        }
        Share::Adds(filled) => (format!("{filled} counted"), filled.to_string()),
    };
    vec![format!("{center}: {long}"), format!("{center}: {short}"), center.to_owned()]
}

/// Names a request's consistency level and the answers that it needs, as in "QUORUM: any 4 of 6". A level that counts
/// by data center gets only its name.
pub(crate) fn needs(counting: Counting) -> String {
    let (name, total, n) = (level_name(counting.level), counting.total(), counting.quorum.n);
    match counting.level {
        level if level.names_data_centers() => name,
        Level::Count(_) => format!("any {total} of {n}"),
        _ if total >= n => name,
        _ => format!("{name}: any {total} of {n}"),
    }
}

/// Says whether every read at `level` must reach one of the replicas that stored a write. `missing` names a data center
/// whose reads can miss them all.
pub(crate) fn next_read(level: Level, missing: Option<&str>) -> String {
    let level = level_name(level);
    match missing {
        Some(center) => format!("At {level}, a read in {center} can miss this group."),
        None => format!("At {level}, every read must overlap this group."),
    }
}
