//! The read-only methods of [`Run`].

use super::{Reply, Run, Sibling, position};
use crate::check::Verdict;
use crate::check::why::{Inquiry, Question};
use crate::checked::narrow;
use crate::dynamo::ids::NodeId;
use crate::dynamo::quorum::plan::Replica;
use crate::export;
use crate::projection::{Selection, View};
use crate::scenario::{self, CommandLog, Problem};
use crate::sim::history::History;
use crate::sim::names::composed;
use crate::stage_view::StageView;
use crate::text::run as words;
use std::rc::Rc;

/// # Look inside
///
/// Looking sends no message and takes no time.
impl Run {
    /// Returns the N nodes that should store a key, in the order of its preference list.
    pub fn replicas(&self, key: &str) -> Vec<String> {
        let run = self.script.observed();
        run.names(&run.primaries(&composed(key)))
    }

    /// Returns a node's own copy of a key, even if the node is down. What it holds for others is in
    /// [`hints`](Self::hints).
    pub fn stored(&self, node: &str, key: &str) -> Result<Vec<Sibling>, Problem> {
        let run = self.script.observed();
        let copy = run.held(&composed(key), Replica::own(self.node(node)?));
        Ok(copy.map(|record| Sibling::all(record, run)).unwrap_or_default())
    }

    /// Returns, for each hint that a node holds, the replica that it's meant for.
    pub fn hints(&self, node: &str) -> Result<Vec<String>, Problem> {
        let run = self.script.observed();
        Ok(run.names(&run.hints(self.node(node)?)))
    }

    /// Looks up a request by the `id` that it has in the script or in a [`step`](Self::step).
    pub fn request(&self, id: &str) -> Result<Reply, Problem> {
        Ok(Reply::of(self.script.request(id)?, self.script.observed()))
    }

    /// Checks a key for stale reads, lost writes, linearizability and convergence. Fails for an unused key.
    pub fn verdict(&self, key: &str) -> Result<Verdict, Problem> {
        let run = self.script.observed();
        let keys: Vec<_> = run.world().names().keys().map(|(name, _)| Rc::clone(name)).collect();
        let key = &keys[position("key", key, &keys)?];
        run.verdict(key).ok_or_else(|| Problem::without_place(words::no_verdict(key)))
    }

    /// Explains one of this run's replies in English, as **Why?** does on the page. The wording can change.
    pub fn why(&self, reply: &Reply) -> Result<String, Problem> {
        let own =
            self.script.ledger().get(reply.op).map(|it| Reply::of(it, self.script.observed()));
        let inquiry = if own
            .is_some_and(|own| own.latency == reply.latency && own.siblings == reply.siblings)
        {
            Inquiry::explain(self.history(), self.script.now(), Question::Reply(reply.op))
        } else {
            None
        };
        let inquiry = inquiry.ok_or_else(|| Problem::without_place(words::NO_EXPLANATION))?;
        Ok(inquiry.to_string())
    }

    /// Draws the cluster and its copies of a key, as an SVG document for a 16:9 slide.
    ///
    /// The views are `ring`, `sequence`, `quorum`, `versions`, `keys`, `repair`, `gossip`, `load` and `history`.
    pub fn svg(&self, key: &str, view: &str) -> Result<String, Problem> {
        let views: Vec<_> = StageView::ALL.iter().map(|view| Rc::from(view.name())).collect();
        let view = StageView::ALL[position("view", &view.to_lowercase(), &views)?];
        let history = self.history();
        let selection = Selection::of_key(history, composed(key).into(), view);
        Ok(export::slide(&View { history, time: self.script.now(), selection: &selection }).svg())
    }

    /// Saves the run as a scenario, which the page and [`from_json`](Self::from_json) replay exactly.
    /// Ids of requests and [connections](Self::connect) aren't saved.
    ///
    /// Fails if the file would be too large to open, which is over 1 MB.
    pub fn to_json(&self) -> Result<String, Problem> {
        let log = CommandLog::of(self.history()).until(self.script.now());
        let text = log.text(self.script.scenario());
        scenario::parse(&text)?;
        Ok(text)
    }

    /// Returns the likely mistakes so far, such as a step whose time had already passed.
    pub fn warnings(&self) -> &[Problem] {
        self.script.warnings()
    }

    /// Returns the simulator's own record of the run, with every message.
    pub fn history(&self) -> &History {
        self.script.observed().history()
    }

    fn node(&self, name: &str) -> Result<NodeId, Problem> {
        let index = position("node", name, &self.history().world().names().nodes)?;
        Ok(NodeId(narrow(index)))
    }
}
