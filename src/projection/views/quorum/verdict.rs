//! Says whether the two bands overlap, and what that meant for the read.

use super::super::ViewMoment;
use super::band::{Band, Bands, Member, ReplyContent};
use crate::depiction::{Hue, NodeState, Omit};
use crate::dynamo::ids::NodeId;
use crate::dynamo::message::{MessageKind, Outcome};
use crate::dynamo::version::Record;
use crate::projection::facts::Facts;
use crate::sim::client::OpKind;
use crate::sim::ledger::OpRecord;
use crate::sim::names::Names;
use crate::sim::trace::find;
use crate::sim::world::World;
use crate::sort::Sorted;
use crate::text::log;
use crate::text::page::quorum::{self as words, Finding, NextRead, Progress, Request};

/// The Quorum view's conclusion about a write's quorum and a read's quorum, in one or two sentences. The first sentence can
/// stand alone.
pub(super) struct Conclusion {
    pub sentences: Vec<String>,
    pub hue: Hue,
}

impl Conclusion {
    pub fn of(moment: ViewMoment<'_>, facts: &Facts, bands: &Bands<'_>) -> Self {
        let world = moment.history.world();
        let names = world.names();
        let (hue, sentences) = match (&bands.write, &bands.read) {
            _ if moment.selection.key.is_empty() => {
                (Hue::Neutral, words::no_key(moment.extras.purpose.is_export()))
            }
            _ if moment.omitted.answer.is_some() => (Hue::Neutral, words::meaning()),
            (None, None) if moment.omitted.has(Omit::Verdict) => (Hue::Neutral, Vec::new()),
            (Some(write), None)
                if moment.omitted.has(Omit::Verdict) || moment.omitted.has(Omit::Outlook) =>
            {
                status(world, write)
            }
            (_, Some(last)) | (Some(last), None) if !moment.index.interprets => {
                (Hue::Neutral, status(world, last).1)
            }
            (None, None) => (Hue::Neutral, words::no_request()),
            (Some(write), None) => write_alone(moment, facts, write),
            (Some(write), Some(read)) if bands.is_read_first() => {
                let (hue, mut sentences) = write_alone(moment, facts, write);
                sentences.truncate(1);
                sentences.push(words::read_first(request(names, read)));
                (hue, sentences)
            }
            (Some(write), Some(read)) if !has_failed(read) => {
                Pair { names, bands, write, read }.verdict(moment)
            }
            (_, Some(read)) => read_alone(world, read),
        };
        Self { sentences, hue }
    }
}

pub(super) fn request<'a>(names: &'a Names, band: &Band<'_>) -> Request<'a> {
    Request { client: names.client(band.record.client), kind: band.record.kind }
}

pub(super) fn holders<'a, 'b: 'a>(
    names: &'a Names,
    members: impl IntoIterator<Item = &'a Member<'b>>,
) -> Vec<&'a str> {
    let mut nodes: Vec<_> = members.into_iter().map(|member| member.replica.holder).collect();
    nodes.order();
    nodes.dedup();
    nodes.into_iter().map(|node| &**names.node(node)).collect()
}

/// Returns a copy's values.
pub(super) fn values(record: Option<&Record>) -> Vec<String> {
    let siblings = record.into_iter().flat_map(|record| &record.siblings);
    siblings.map(|version| log::value(&version.value)).collect()
}

pub(super) const fn hue_of_failure(progress: Progress) -> Option<Hue> {
    match progress {
        Progress::Waiting | Progress::Met => None,
        Progress::TimedOut => Some(Hue::Warning),
        Progress::Unsent | Progress::Refused(_) => Some(Hue::Bad),
    }
}

fn has_failed(band: &Band<'_>) -> bool {
    hue_of_failure(band.progress).is_some() || band.ended.is_some_and(|(_, it)| it != Outcome::Ok)
}

/// Returns the values that a read returned to its client, in quotes. Returns `None` unless the read has succeeded.
pub(super) fn result(read: &Band<'_>) -> Option<String> {
    let live = read.record.record.as_deref().filter(|record| !record.is_deleted());
    read.ended.filter(|(_, it)| *it == Outcome::Ok).map(|_| words::quoted(&values(live)))
}

fn status(world: &World, band: &Band<'_>) -> (Hue, Vec<String>) {
    let (names, centers) = (world.names(), world.several_centers());
    let (request, members) = (request(names, band), holders(names, &band.members));
    let answers = (band.members.len(), band.needed);
    let mut sentences = vec![words::status(request, band.progress, &members, answers, centers)];
    if band.progress == Progress::Met && has_failed(band) {
        sentences.push(words::reply_missed(request.client));
        return (Hue::Warning, sentences);
    }
    (hue_of_failure(band.progress).unwrap_or(Hue::Neutral), sentences)
}

fn read_alone(world: &World, read: &Band<'_>) -> (Hue, Vec<String>) {
    let (hue, mut sentences) = status(world, read);
    sentences
        .extend(result(read).map(|got| words::gets(request(world.names(), read).client, &got)));
    (hue, sentences)
}

fn write_alone(moment: ViewMoment<'_>, facts: &Facts, write: &Band<'_>) -> (Hue, Vec<String>) {
    let world = moment.history.world();
    let (hue, mut sentences) = status(world, write);
    let (policy, replicas) = (&world.cluster().policy, &facts.replicas);
    let counted = replicas.iter().filter(|node| write.has(**node)).count();
    // A leader, or the only replica, leaves a read no choice of nodes.
    let has_choice = replicas.len() > 1 && !policy.has_leaders();
    let has_choice = has_choice && usize::from(policy.quorum.reads()) <= replicas.len();
    match write.progress {
        Progress::Met if sentences.len() == 1 && counted > 0 && has_choice => {
            let r = policy.quorum.r.of(policy.quorum.n);
            let is_up = |node: &&NodeId| facts.row(**node).glyph.state == NodeState::Up;
            let next = match policy.uses_stand_ins() {
                false if replicas.iter().filter(is_up).count() < r.into() => NextRead::TooFewUp,
                _ if counted + usize::from(r) <= replicas.len() => NextRead::CanMiss,
                true => NextRead::StandInsMiss,
                false => NextRead::MustOverlap,
            };
            let by_center = super::centers::next_read(moment, write, replicas);
            sentences.push(by_center.unwrap_or_else(|| words::next_read(r, replicas.len(), next)));
        }
        Progress::TimedOut if !write.members.is_empty() => sentences.push(words::not_undone()),
        _ => {}
    }
    (hue, sentences)
}

/// Returns true if a copy reflects the write.
fn shows(copy: Option<&Record>, write: &OpRecord) -> bool {
    let is_gone = write.kind == OpKind::Delete && copy.is_none_or(Record::is_deleted);
    let mut siblings = copy.into_iter().flat_map(|record| &record.siblings);
    is_gone
        || copy.is_some_and(|copy| write.is_in(copy))
        || siblings.any(|version| version.standing().contains(&write.op))
}

/// A write and a read to compare. The read hasn't failed, and it didn't end before the write began.
struct Pair<'a> {
    names: &'a Names,
    bands: &'a Bands<'a>,
    write: &'a Band<'a>,
    read: &'a Band<'a>,
}

impl Pair<'_> {
    fn verdict(&self, moment: ViewMoment<'_>) -> (Hue, Vec<String>) {
        let Self { names, bands, write, read } = *self;
        let (writing, reader) = (request(names, write), request(names, read).client);
        let got = result(read);
        if let Progress::Unsent | Progress::Refused(_) = write.progress {
            let (hue, mut sentences) = status(moment.history.world(), write);
            sentences.extend(got.map(|got| words::gets(reader, &got)));
            return (hue, sentences);
        }
        let shared = holders(names, bands.shared());
        let senders = holders(names, read.members.iter().filter(|it| self.sent_write(it)));
        let stand_ins = [write, read]
            .map(|band| holders(names, band.members.iter().filter(|it| it.replica.is_stand_in())));
        let is_final = read.progress == Progress::Met && write.progress != Progress::Waiting;
        let (hue, finding) = match &got {
            None if senders.is_empty() => (Hue::Neutral, Finding::Open { is_final }),
            None => (Hue::Neutral, Finding::Sent { by: &senders, is_final }),
            Some(got) if shows(read.record.record.as_deref(), write.record) => {
                // The read can show this write and still miss another.
                let is_wrong = moment.index.stale.contains_key(&read.record.op)
                    || read.quorum.verdict.is_some();
                let hue = if is_wrong { Hue::Warning } else { Hue::Good };
                let is_due_to_overlap = bands.shared().any(|it| {
                    self.sent_write(it)
                        || (matches!(it.answer, ReplyContent::Digest) && !self.is_early(it))
                });
                match is_due_to_overlap {
                    true => (hue, Finding::SeenByOverlap(got)),
                    false if self.is_due_to_repair(moment) => {
                        (hue, Finding::SeenByRepair(got, &senders))
                    }
                    false => (hue, Finding::SeenAnyway(got, &senders)),
                }
            }
            Some(got) => self.unseen(moment, got, &senders, &stand_ins),
        };
        let mut sentences = words::finding(writing, reader, &shared, finding);
        if let (Finding::Missed(_), Some(all), Some(it)) =
            (finding, moment.history.world().several_centers(), read.counting)
            && it.is_local()
            && all.count_in(it.local, write.members.iter().map(|it| it.replica.holder)) == 0
        {
            sentences[1] = log::counts_only(it.level, all.name(it.local));
        }
        (hue, sentences)
    }

    /// Explains why a read's result doesn't include the write.
    fn unseen<'a>(
        &'a self,
        moment: ViewMoment<'_>,
        got: &'a str,
        senders: &'a [&'a str],
        [for_write, for_read]: &'a [Vec<&'a str>; 2],
    ) -> (Hue, Finding<'a>) {
        let Self { bands, write, read, .. } = *self;
        let versions = read.record.record.iter().flat_map(|record| &record.siblings);
        let mut writes = versions.filter_map(|version| moment.index.ledger.get(version.origin));
        let is_stale = moment.index.stale.contains_key(&read.record.op);
        let is_replaced = writes.any(|it| it.op > write.record.op || it.covers(write.record));
        if read.record.is_partial || (is_replaced && !is_stale) {
            return (Hue::Neutral, Finding::Other { got, is_later: is_replaced });
        }
        if read.record.invoked_event < write.record.invoked_event && !is_stale {
            return (Hue::Neutral, Finding::BeganFirst(got));
        }
        let is_saved = write
            .ended
            .is_some_and(|(end, how)| how == Outcome::Ok && end < read.record.invoked_event);
        let finding = if !senders.is_empty() {
            Finding::Outvoted(got, senders)
        } else if bands.shared().next().is_some() {
            let has_stored =
                |it: &Member<'_>| write.record.was_stored_on(it.replica.holder, it.event);
            match bands.shared().any(has_stored) {
                true => Finding::NotReturned { got, is_saved },
                false if bands.shared().all(|it| self.is_early(it)) => Finding::AnsweredEarly,
                false => Finding::KeptAnother(got),
            }
        } else if !is_saved {
            self.earlier_witness(moment)
                .map_or(Finding::MissedUnconfirmed, Finding::MissedAfterSeen)
        } else if !for_write.is_empty() {
            Finding::MissedByStandIns(for_write, 'W')
        } else if !for_read.is_empty() {
            Finding::MissedByStandIns(for_read, 'R')
        } else {
            Finding::Missed(got)
        };
        (Hue::Warning, finding)
    }

    /// Returns the name of a client that saw the write before this pair's read began. If several reads saw it, uses the
    /// latest.
    fn earlier_witness(&self, moment: ViewMoment<'_>) -> Option<&str> {
        let (write, read) = (self.write.record, self.read.record);
        let has_it = |copy: &Record| match copy.crdt {
            Some(_) => write.is_in(copy),
            None => copy.siblings.iter().any(|version| version.standing().contains(&write.op)),
        };
        let saw_it = |it: &&OpRecord| {
            (it.kind, it.key, it.outcome) == (OpKind::Get, read.key, Some(Outcome::Ok))
                && it.completed_event.is_some_and(|end| end < read.invoked_event)
                // Finding nothing doesn't prove that a read saw a delete.
                && it.record.iter().any(|copy| has_it(copy))
        };
        Some(self.names.client(moment.index.ledger.iter().rfind(saw_it)?.client))
    }

    /// Returns true if the read saw the write only thanks to read repair: every node that returned it had got it that way.
    fn is_due_to_repair(&self, moment: ViewMoment<'_>) -> bool {
        let trace = moment.history.trace();
        let carrier = |member: &Member<'_>| {
            let stores = self.write.record.stores_before(member.event);
            let store = stores.filter(|it| it.node == member.replica.holder).last()?;
            let delivery = find(trace, find(trace, store.event)?.cause?)?;
            Some(delivery.flight()?.envelope.message.kind())
        };
        let mut senders = self.read.members.iter().filter(|it| self.sent_write(it)).peekable();
        senders.peek().is_some() && senders.all(|it| carrier(it) == Some(MessageKind::Repair))
    }

    fn sent_write(&self, member: &Member<'_>) -> bool {
        matches!(member.answer, ReplyContent::Copy(copy @ Some(_)) if shows(copy, self.write.record))
    }

    /// Returns true if the node stored the write, but only after it had answered the read.
    fn is_early(&self, member: &Member<'_>) -> bool {
        let (node, write) = (member.replica.holder, self.write.record);
        write.was_stored_on(node, u32::MAX) && !write.was_stored_on(node, member.event)
    }
}
