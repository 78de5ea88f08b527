//! What the Load view claims. Replays check it by watching the queues, and never read the engine's own sums.

use super::{Claim, Claims, actions, labels, numbers};
use crate::app::tests::load::{pass, visits};
use crate::app::{ClusterMsg, FileMsg, LoadMsg, Model, Msg, ViewMsg, update};
use crate::checked::narrow;
use crate::depiction::StageView;
use crate::dynamo::policy::PRESETS;
use crate::projection::load::load;
use crate::sim::command::Command;
use crate::sim::history::History;
use crate::sim::random::{Stream, StreamPurpose};
use crate::sim::trace::Trace;
use crate::sim::world::{Health, World};
use crate::text::page::workbench::split;
use crate::time::SimTime;
use std::ops::Range;
use std::rc::Rc;

const ACTIONS: u32 = 3;
/// The least percentage of the time that a node must have been busy, if the page calls it full.
const FULL_PERCENT: u64 = 79;

/// Replays a run with each command changed by `edit`. Returns, for each node, the percentage of `seconds` that it spent
/// serving a job.
fn busy(
    run: &History,
    seconds: &Range<u64>,
    edit: impl Fn(Command) -> Option<Command>,
) -> Vec<u64> {
    let (from, to) = (SimTime(seconds.start * 1_000_000), SimTime(seconds.end * 1_000_000));
    let (mut world, mut trace) = (World::clone(run.beginning()), Trace::muted());
    let (mut commands, mut busy_us) =
        (run.done().iter().peekable(), vec![0; run.world().hosts().len()]);
    while world.now() < to {
        let due = world.next_event_at().unwrap_or(SimTime(u64::MAX));
        let command = commands.next_if(|it| it.at < due);
        let next = command.map_or(due, |it| it.at);
        for (sum, host) in busy_us.iter_mut().zip(world.hosts()) {
            let is_serving = host.health == Health::Up && !host.jobs.is_empty();
            *sum += u64::from(is_serving) * next.min(to).since(world.now().max(from)).as_us();
        }
        match command {
            Some(it) => {
                let edited =
                    edit(Command::clone(&it.command)).unwrap_or(Command::Compact(Vec::new()));
                world.apply(it.at, &Rc::new(edited), &mut trace);
            }
            None if world.step(&mut trace).is_none() => break,
            None => {}
        }
    }
    busy_us
        .into_iter()
        .map(|us| (us * 100 + to.since(from).as_us() / 2) / to.since(from).as_us())
        .collect()
}

fn next(dice: &mut Stream) -> Msg {
    let node = narrow::<u16>(dice.below(6));
    match dice.below(10) {
        0..=2 => LoadMsg::ToggleSlow(node).into(),
        3 | 4 => visits(20, 100),
        5 | 6 => visits(*actions::pick(dice, &[5, 15, 45, 60]).expect("a rate"), 0),
        7 => ClusterMsg::AddNode.into(),
        8 => ClusterMsg::Crash(node).into(),
        _ => ClusterMsg::pause(node).into(),
    }
}

impl Claims {
    pub(super) fn play_load(&mut self, seed: u64) {
        let (mut model, mut dice) = (Model::new(), Stream::new(seed, StreamPurpose::Practice));
        let preset = PRESETS[narrow::<usize>(seed / 4) % PRESETS.len()].name;
        self.place = format!("seed {seed} under load: {preset}");
        update(&mut model, FileMsg::ChoosePreset(preset));
        update(&mut model, ViewMsg::ShowView(StageView::Load));
        update(&mut model, LoadMsg::SetCapacity(Some(40)));
        update(&mut model, LoadMsg::Begin);
        for _ in 0..ACTIONS {
            let msg = next(&mut dice);
            self.place += &format!(" {msg:?}");
            update(&mut model, msg);
            pass(&mut model, 3_100);
            self.load(&model);
            self.words(&model);
        }
    }

    fn load(&mut self, model: &Model) {
        let (depiction, run, seconds) =
            (model.depiction(), model.history(), load(model.history()).seconds);
        let (real, world) = (busy(run, &seconds, Some), run.world());
        let described = &*depiction.stage.drawing.description;
        let shown = described.split(". ").map(|sentence| numbers(sentence)[0]);
        let is_true = shown.zip(&real).all(|(shown, real)| shown.abs_diff(*real) <= 1);
        self.check(Claim::BarsShowBusyTime, is_true, &format!("{described} {real:?}"));
        if labels(&depiction).iter().any(|it| it.contains("applies every write")) {
            let copies = usize::from(world.cluster().policy.quorum.n);
            self.check(
                Claim::EveryNodeTakesEveryWrite,
                copies == world.cluster().view.members.len(),
                described,
            );
        }
        let Some(headline) = &depiction.headline else { return };
        let said = split(&headline.text).0;
        let is_named = |name: &str| said.split([' ', ',', '.']).any(|word| word == name);
        let named: Vec<usize> =
            (0..real.len()).filter(|at| is_named(&world.names().nodes[*at])).collect();
        let sum = |all: &[u64]| named.iter().map(|at| all[*at]).sum::<u64>();
        if said.contains("full") || said.contains("fills") {
            let full = real.iter().filter(|it| **it >= FULL_PERCENT).count();
            let up = world.hosts().iter().filter(|host| host.health == Health::Up).count();
            let least = match numbers(said).last() {
                _ if said.contains("ring is") || said.contains("cluster is") => up,
                Some(count) if said.contains(&format!("{count} nodes")) => narrow(*count),
                _ if named.is_empty() => up / 2 + 1,
                _ => named.len(),
            };
            let is_true = full >= least && named.iter().all(|at| real[*at] >= FULL_PERCENT);
            self.check(Claim::NodesAreFull, is_true, &format!("{said} {real:?}"));
        }
        if said.contains("slow") && !named.is_empty() {
            let fast = busy(run, &seconds, |it| {
                Some(it).filter(|it| !matches!(it, Command::Capacity(..)))
            });
            self.check(
                Claim::SlownessIsTheCause,
                sum(&fast) < sum(&real),
                &format!("{said} {fast:?}"),
            );
        }
        if said.contains("hot cart") && !named.is_empty() {
            let even = busy(run, &seconds, |mut it| {
                if let Command::Traffic(Some(traffic)) = &mut it {
                    traffic.hot_percent = 0;
                }
                Some(it)
            });
            self.check(
                Claim::HotCartIsTheCause,
                sum(&even) < sum(&real),
                &format!("{said} {even:?}"),
            );
        }
    }
}
