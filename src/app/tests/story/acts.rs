//! Random steps, and how a user enters them by hand.

use super::{requests, workbench};
use crate::app::{
    ClientMsg, ClusterMsg, MergeChoice, Model, Msg, PutAnswer, TimeMsg, UpdateMsg, WaitMsg, update,
};
use crate::depiction::{Chance, End, ValueKind};
use crate::dynamo::message::Outcome;
use crate::scenario;
use crate::sim::history::History;
use crate::sim::random::Stream;
use crate::sim::story::Timing;
use crate::time::{SimDuration, SimTime};

/// Steps name only these nodes, and every setup has them.
pub(super) const NAMES: [&str; 5] = ["A", "B", "C", "D", "E"];

#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Request {
    /// A put. The number is the value to put, or identifies the item to add.
    Put(u32),
    Get,
    Delete,
    Merge,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Act {
    Ask {
        client: u16,
        via: u16,
        request: Request,
    },
    Kill(u16),
    Restart(u16),
    Wipe(u16),
    CutOff(u16),
    /// Splits the network. The bits select the one or two nodes on Bob's side.
    Split(u8),
    Heal,
    Wait(u64),
    StoreCarts,
    /// Makes the network duplicate this percentage of the messages.
    Duplicates(u32),
}

#[derive(Clone)]
pub(super) struct Dice(pub Stream);

impl Dice {
    pub fn below(&mut self, count: usize) -> usize {
        self.0.below(count as u64) as usize
    }

    pub fn node(&mut self) -> u16 {
        self.below(NAMES.len()) as u16
    }

    /// Picks a random act. It never changes the network's settings twice in a row, since the two changes would merge
    /// into one step.
    pub fn act_after(&mut self, previous: Option<Act>) -> Act {
        let (client, via) = (self.below(2) as u16, self.node());
        let request = match self.below(25) {
            0..6 => Request::Put(self.0.next_u32()),
            6..11 => Request::Get,
            11 => Request::Delete,
            12 => Request::Merge,
            13 | 14 => return Act::Kill(via),
            15 => return Act::Restart(via),
            16 => return Act::Wipe(via),
            17 => return Act::CutOff(via),
            18 => return Act::Heal,
            19 | 20 => return Act::Split(1 << via),
            21 => return Act::StoreCarts,
            22 if !matches!(previous, Some(Act::Duplicates(_))) => {
                return Act::Duplicates(11 + self.below(30) as u32);
            }
            _ => return Act::Wait([1, 60][self.below(2)]),
        };
        Act::Ask { client, via, request }
    }
}

/// Returns true if a request can name its coordinator. With a single leader, clients pick their nodes themselves.
pub(super) fn has_via(model: &Model) -> bool {
    model.header().preset != "mysql"
}

fn ask(model: &mut Model, client: u16, via: u16, request: Request) {
    let via = Some(via).filter(|_| has_via(model));
    let has_siblings = model.depiction().clients[usize::from(client)].siblings.len() > 1;
    let typed = |number: u32| match model.values() {
        ValueKind::Numbers => UpdateMsg::TypeItem(number.to_string()).into(),
        ValueKind::Carts => ClientMsg::AddItem(number.to_string()),
    };
    let messages = match request {
        Request::Put(number) => {
            vec![typed(number), ClientMsg::PutOrAsk, ClientMsg::AnswerPut(PutAnswer::Merge)]
        }
        Request::Get => vec![ClientMsg::Get],
        Request::Delete => vec![ClientMsg::Delete],
        Request::Merge => {
            Vec::from_iter(has_siblings.then_some(ClientMsg::Merge(MergeChoice::Union)))
        }
    };
    for msg in [ClientMsg::ChooseCoordinator(via)].into_iter().chain(messages) {
        update(model, Msg::Client(client, msg));
    }
}

fn split(model: &Model, far: u8) -> ClusterMsg {
    let nodes = 0..model.history().world().hosts().len() as u16;
    let side = |client: u16| {
        let own = nodes.clone().filter(|it| u16::from(far) >> it & 1 == client);
        own.map(End::Node).chain([End::Client(client)]).collect()
    };
    ClusterMsg::Partition { groups: vec![side(0), side(1)], one_way: false }
}

/// Performs the act through the page's controls. Returns true if it was possible.
fn press(model: &mut Model, act: Act) -> bool {
    let before = model.history().commands().len();
    let msg: Msg = match act {
        Act::Ask { client, via, request } => {
            ask(model, client, via, request);
            return model.history().commands().len() > before;
        }
        Act::Kill(node) => ClusterMsg::Crash(node).into(),
        Act::Restart(node) => ClusterMsg::restart(node).into(),
        Act::Wipe(node) => ClusterMsg::wipe(node).into(),
        Act::CutOff(node) => ClusterMsg::CutOff(vec![node]).into(),
        Act::Split(far) => split(model, far).into(),
        Act::Heal => ClusterMsg::heal().into(),
        Act::Wait(seconds) => Msg::Wait(WaitMsg(SimDuration::from_s(seconds))),
        Act::StoreCarts => ClusterMsg::Fill(45).into(),
        Act::Duplicates(percent) => {
            ClusterMsg::TypeShare(Chance::Duplicate, percent.to_string()).into()
        }
    };
    update(model, msg);
    model.history().commands().len() > before
}

/// Performs `act` through the page's controls, and plays to the end. Returns true if the act was possible.
pub(super) fn enter(model: &mut Model, act: Act) -> bool {
    let was_possible = press(model, act);
    if was_possible {
        update(model, TimeMsg::JumpToEnd);
    }
    was_possible
}

/// Opens a workbench whose clients have empty carts.
pub(super) fn empty(link: &str) -> Model {
    let mut model = workbench(link);
    for (client, item) in [(0, "milk"), (1, "bread")] {
        update(&mut model, Msg::Client(client, ClientMsg::RemoveItem(item.to_owned())));
    }
    model
}

pub(super) type Reply = (u16, Option<Outcome>, Vec<Vec<String>>);

pub(super) fn replies(model: &Model) -> Vec<Reply> {
    let reply = |it: crate::sim::ledger::OpRecord| {
        let items = |value| {
            let mut items =
                Vec::from_iter(crate::text::log::value(value).split(", ").map(str::to_owned));
            items.sort();
            items
        };
        let mut values = Vec::from_iter(it.record.iter().flat_map(|it| it.values()).map(items));
        values.sort();
        (it.client.0, it.outcome, values)
    };
    requests(model).into_iter().map(reply).collect()
}

/// Plays until a step with this timing is due. `previous` is when the step before it began.
fn await_turn(model: &mut Model, timing: Timing, previous: SimTime) {
    let is_busy = |model: &Model| {
        let world = model.history().world();
        world.wait_end().is_some() || world.clients().iter().any(|it| !it.pending.is_empty())
    };
    let due = match timing {
        Timing::WhenQuiet => {
            update(model, TimeMsg::JumpToEnd);
            return;
        }
        Timing::RightAfter => {
            while is_busy(model) {
                assert!(model.run.playhead().step());
            }
            model.history().world().now()
        }
        Timing::During(delay) => previous + delay,
    };
    let due = due.max(model.time());
    while model.history().next_at().is_some_and(|next| next <= due) {
        model.run.playhead().step();
    }
    model.run.playhead().rest_until(due);
    model.player().follow_story();
    model.run.refresh();
}

/// Performs the acts one by one in a new workbench that has the setup of `edited`, and returns the clients' replies.
pub(super) fn by_hand(edited: &Model, acts: &[(Act, Timing)]) -> Vec<Reply> {
    let blank = scenario::save(edited.header().scenario(), &History::new(&edited.header().setup));
    let mut model = empty(&blank);
    model.run.begin_with_values(edited.values());
    let mut previous = SimTime::ZERO;
    for (act, timing) in acts {
        await_turn(&mut model, *timing, previous);
        previous = model.time();
        press(&mut model, *act);
    }
    update(&mut model, TimeMsg::JumpToEnd);
    replies(&model)
}
