//! The versions that a client's context stands for.

use crate::dynamo::clock::VectorClock;
use crate::dynamo::ids::OpId;
use crate::dynamo::message::RequestBody;
use crate::dynamo::version::Version;
use crate::projection::views::ViewMoment;
use crate::sim::client::{Client, OpKind, covers};
use crate::sim::command::{ClientOp, WriteContext};
use crate::text::page::version_view::Knowledge;
use std::rc::Rc;

pub(crate) struct Reading {
    pub client: Rc<str>,
    /// The newest versions that the client's context covers.
    pub versions: Vec<Rc<Version>>,
    pub knowledge: Knowledge,
    /// Whether the client has a put under way that will make a new version from this context.
    pub is_writing: bool,
    /// The put that uses this context, once it has been sent.
    pub put: Option<OpId>,
}

impl Reading {
    pub(in crate::projection) fn of(moment: ViewMoment<'_>, client: &Client) -> Self {
        let ViewMoment { index, history, selection, key, extras, .. } = moment;
        let now = history.world().trace_length();
        let last = client.context(key.id);
        let pending = client.pending.values().rfind(|it| it.key == key.id);
        let put = pending.map(|it| it.request.op);
        let upcoming = extras
            .focus
            .upcoming_requests()
            .find(|it| it.client == client.id && it.key == selection.key);
        let sent = match (pending.map(|it| &it.request.ask), upcoming.map(|it| &it.operation)) {
            (Some(RequestBody::Put { context, .. }), _)
            | (None, Some(ClientOp::Put { context: WriteContext::Given(context), .. })) => {
                Some(context)
            }
            (None, Some(ClientOp::Put { condition: None, .. })) => Some(&last),
            _ => None,
        };
        let given = sent.filter(|context| **context != last);
        let versions = match given {
            Some(context) => newest_in(moment, context),
            None if sent.is_none() && selection.blind_clients.contains(&client.id.0) => Vec::new(),
            // A clock has no gaps, so it may cover none of the siblings in a put's reply.
            None if !last.is_empty() && client.covered(key.id).next().is_none() => {
                newest_in(moment, &last)
            }
            None => client.covered(key.id).cloned().collect(),
        };
        let mut answered = index.ledger.iter().filter(|it| {
            it.client == client.id
                && it.key == key.id
                && it.is_acknowledged()
                && it.completed_event < Some(now)
        });
        let is_made =
            put.and_then(|op| index.ledger.get(op)?.made).is_some_and(|(_, event)| event < now);
        let has_got =
            !versions.is_empty() && answered.next_back().is_some_and(|it| it.kind == OpKind::Get);
        let is_own = |version: &Rc<Version>| {
            index.ledger.get(version.origin).is_some_and(|it| it.client == client.id)
        };
        let knowledge =
            if has_got && (given.is_none() || given == Some(&client.whole_context(key.id))) {
                Knowledge::Read
            } else if versions.iter().all(is_own) {
                Knowledge::Wrote
            } else {
                Knowledge::Seen
            };
        Self {
            client: Rc::clone(history.world().names().client(client.id)),
            versions,
            knowledge,
            is_writing: sent.is_some() && !is_made,
            put,
        }
    }
}

fn newest_in(moment: ViewMoment<'_>, context: &VectorClock) -> Vec<Rc<Version>> {
    let mut newest: Vec<Rc<Version>> = Vec::new();
    for written in moment.index.versions.get(&moment.key.id).into_iter().flatten() {
        if written.event < moment.history.world().trace_length()
            && covers(context, &written.version)
        {
            let is_skipped = |older: &Version| {
                let skip = moment.index.ledger.get(older.origin).and_then(|it| it.skipped);
                skip.is_some_and(|it| it.by == written.version.origin)
            };
            newest.retain(|older| !written.version.has_seen(older) && !is_skipped(older));
            newest.push(Rc::clone(&written.version));
        }
    }
    newest
}
