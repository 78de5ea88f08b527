//! Explains why a small set of requests has no legal order.

use super::order::Precedence;
use super::{Access, Consistency, INITIAL, Request};
use std::collections::VecDeque;

/// Why one request has to come before another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Link {
    OwnOrder,
    /// The later request read the value that the earlier one wrote.
    Source,
    RealTime,
    /// A read returned the value from before a write, so the read must come before that write.
    Missed,
}

/// Why some requests have no legal order. Requests are given by their index in the history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Conflict {
    /// No write explains what this request found.
    Unwritten(usize),
    /// A read missed `write` and returned an older value. `links` is the chain of ordering constraints from the write to
    /// the read. Each comes with the request that it leads to.
    Missed {
        write: usize,
        links: Vec<(Link, usize)>,
        /// Set if the client of `write` had read the returned value, which proves that value older than `write`. Holds
        /// `[the write of the older value, the read that saw it]`.
        cause: Option<[usize; 2]>,
    },
    /// A read is ordered before the only write that could have supplied its value.
    Early {
        read: usize,
        write: usize,
        link: Link,
    },
    /// Two clients each read the same two values, in opposite orders. Each pair is one client's two reads, in its
    /// order.
    Opposite([[usize; 2]; 2]),
    /// Two clients each wrote, and then missed the other's write. Each pair is a read and the write that it missed.
    Crossed([[usize; 2]; 2]),
    Other,
}

struct Clash<'a> {
    requests: &'a [Request],
    among: &'a [usize],
    before: Precedence,
}

impl Conflict {
    pub fn of(requests: &[Request], model: Consistency, among: &[usize]) -> Self {
        if let [only] = among {
            return Self::Unwritten(*only);
        }
        let clash = Clash { requests, among, before: Precedence::of(requests, model) };
        clash
            .missed()
            .or_else(|| clash.early())
            .or_else(|| clash.disagreement())
            .unwrap_or(Self::Other)
    }
}

impl Clash<'_> {
    fn reads(&self) -> impl Iterator<Item = usize> {
        self.among.iter().copied().filter(|at| matches!(self.requests[*at].access, Access::Read(_)))
    }

    fn writes_for(&self, read: usize) -> impl Iterator<Item = usize> {
        self.among.iter().copied().filter(move |at| {
            let write = self.requests[*at];
            write.key == self.requests[read].key && write.access.written().is_some()
        })
    }

    /// Returns the write that a read saw, or `Some(None)` for the initial value. Returns `None` unless there is exactly
    /// one candidate.
    fn source(&self, read: usize) -> Option<Option<usize>> {
        let Access::Read(value) = self.requests[read].access else { return None };
        let writes =
            self.writes_for(read).filter(|at| self.requests[*at].access.value() == Some(value));
        let mut sources = writes.map(Some).chain((value == INITIAL).then_some(None));
        sources.next().filter(|_| sources.next().is_none())
    }

    fn link(&self, from: usize, to: usize) -> Option<Link> {
        let is_own = self.requests[from].client == self.requests[to].client;
        match self.before.holds(from, to) {
            true if is_own => Some(Link::OwnOrder),
            true => Some(Link::RealTime),
            false => (self.source(to) == Some(Some(from))).then_some(Link::Source),
        }
    }

    /// Returns the shortest chain of ordering constraints (`Link`s) that puts `from` before `to`. Each comes with the
    /// request that it leads to.
    fn path(&self, from: usize, to: usize) -> Option<Vec<(Link, usize)>> {
        let (mut open, mut reached) = (VecDeque::from([(from, Vec::new())]), vec![from]);
        while let Some((at, links)) = open.pop_front() {
            for &next in self.among {
                let Some(link) = self.link(at, next).filter(|_| !reached.contains(&next)) else {
                    continue;
                };
                let links = [&links[..], &[(link, next)]].concat();
                if next == to {
                    return Some(links);
                }
                reached.push(next);
                open.push_back((next, links));
            }
        }
        None
    }

    fn missed(&self) -> Option<Conflict> {
        self.reads().find_map(|read| {
            let source = self.source(read)?;
            self.writes_for(read).filter(|write| Some(*write) != source).find_map(|write| {
                let cause = match source {
                    Some(older) => match self.path(older, write)?[..] {
                        [(Link::Source, seen), (Link::OwnOrder, _)] => Some([older, seen]),
                        _ => None,
                    },
                    None => None,
                };
                Some(Conflict::Missed { write, links: self.path(write, read)?, cause })
            })
        })
    }

    fn early(&self) -> Option<Conflict> {
        self.reads().find_map(|read| {
            let write = self.source(read)??;
            Some(Conflict::Early { read, write, link: self.link(read, write)? })
        })
    }

    fn disagreement(&self) -> Option<Conflict> {
        let (reads, request) = (Vec::from_iter(self.reads()), |at: usize| self.requests[at]);
        let is_own_order = |first, second| self.link(first, second) == Some(Link::OwnOrder);
        if let [one, other] = reads[..] {
            let missed = |read: usize, rival: usize| {
                let write = self.writes_for(read).find(|write| is_own_order(*write, rival))?;
                (self.source(read) == Some(None)).then_some([read, write])
            };
            return Some(Conflict::Crossed([missed(one, other)?, missed(other, one)?]));
        }
        let pairs =
            reads.iter().flat_map(|first| reads.iter().map(move |second| [*first, *second]));
        let pairs = Vec::from_iter(pairs.filter(|[first, second]| is_own_order(*first, *second)));
        let seen = |at: usize| (request(at).key, request(at).access);
        match pairs[..] {
            [one, other] if seen(one[0]) == seen(other[1]) && seen(one[1]) == seen(other[0]) => {
                (request(one[0]).key == request(one[1]).key)
                    .then_some(Conflict::Opposite([one, other]))
            }
            _ => None,
        }
    }
}
