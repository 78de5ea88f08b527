//! An explanation's words, and its line about the key's replicas. `lab::tests::truth` checks its steps.

use super::Claims;
use crate::check::why::{Inquiry, Question, Setting};
use crate::dynamo::ids::Endpoint;
use crate::sim::history::History;
use crate::sim::world::{Health, World};
use crate::text::why::Wording;

pub fn check_explanation(place: &str, history: &History, inquiry: &Inquiry, claims: &mut Claims) {
    let words = Wording::new(history.world(), inquiry.ledger());
    let run = Run { history, inquiry, now: history.world().trace_length() };
    let mut texts = vec![words.question(inquiry.question(), inquiry.answer())];
    texts.extend(inquiry.steps().unwrap().iter().map(|step| words.step(step)));
    if let Some(setting) = inquiry.setting() {
        texts.push(words.setting(&setting));
        claims.check("setting", run.judge_setting(&setting), place, &words.setting(&setting));
    }
    for text in texts {
        claims.check_words(history, place, &text);
    }
}

struct Run<'a> {
    history: &'a History,
    inquiry: &'a Inquiry,
    now: u32,
}

fn is(world: &World, end: Endpoint, health: Health) -> bool {
    world.hosts().iter().any(|host| end == host.node.id().into() && host.health == health)
}

fn is_cut(world: &World, one: Endpoint, other: Endpoint) -> bool {
    world.faults().blocks(one, other) || world.faults().blocks(other, one)
}

impl Run<'_> {
    /// Returns true if all of an explanation's `setting` held at one moment. The setting lists the replicas, and which are
    /// down, paused or cut off. For a question about a reply, any moment during the request counts. Otherwise only the
    /// present does.
    fn judge_setting(&self, setting: &Setting) -> bool {
        let fits = |world: &World| {
            let (cluster, from) = (world.cluster(), setting.viewpoint.map(Endpoint::Node));
            let mut replicas =
                cluster.view.ring.primaries(self.inquiry.key().unwrap(), cluster.policy.quorum.n);
            replicas.sort();
            replicas == setting.replicas
                && setting.down.iter().all(|node| is(world, (*node).into(), Health::Down))
                && setting.paused.iter().all(|node| is(world, (*node).into(), Health::Paused))
                && setting.cut_off.iter().all(|node| is_cut(world, from.unwrap(), (*node).into()))
        };
        let Question::Reply(op) = self.inquiry.question() else {
            return fits(self.history.world());
        };
        let request = self.inquiry.ledger().get(op).unwrap();
        let open = request.invoked_event..=request.completed_event.unwrap_or(self.now - 1);
        open.rev().any(|event| fits(&self.history.world_with_events(event + 1)))
    }
}
