//! Generates random actions of a user who goes off script.

use crate::app::{ClientMsg, ClusterMsg, FileMsg, Model, Msg, ShopMsg, TimeMsg, update};
use crate::checked::narrow;
use crate::depiction::{Places, StageView};
use crate::dynamo::policy::{Knob, KnobValue, PRESETS, QuorumCount};
use crate::dynamo::quorum::level::Level;
use crate::sim::network_preset::NetworkPreset;
use crate::sim::random::Stream;
use crate::sim::traffic::Traffic;
use crate::time::SimDuration;

/// The views to pick from at random. Those that make the most claims come up more often.
pub(super) const VIEWS: [StageView; 10] = {
    use StageView::{Gossip, Keys, Quorum, Repair, Ring, Versions};
    [Keys, Keys, Keys, Quorum, Quorum, Ring, Ring, Versions, Repair, Gossip]
};

pub(super) fn pick<'a, T>(dice: &mut Stream, all: &'a [T]) -> Option<&'a T> {
    all.get(narrow::<usize>(dice.below(all.len().max(1) as u64)))
}

/// Returns the messages of one random action. The action at step 0 picks a system and gives it data.
pub(super) fn next(step: u32, dice: &mut Stream) -> Vec<Msg> {
    if step == 0 {
        return start(dice);
    }
    let node = narrow::<u16>(dice.below(6));
    let [r, w] = [(); 2].map(|()| narrow::<u8>(1 + dice.below(3)));
    let msg = match dice.below(24) {
        0..=4 => ClusterMsg::Crash(node),
        5 | 6 => return [node, (node + 1) % 6].map(|it| ClusterMsg::Crash(it).into()).into(),
        7 | 8 => ClusterMsg::restart(node),
        9 => ClusterMsg::pause(node),
        10 => ClusterMsg::resume(node),
        11 => ClusterMsg::CutOff(vec![node]),
        12 => ClusterMsg::heal(),
        13 | 14 => ClusterMsg::SetQuorum { n: 3, r, w },
        15 => ClusterMsg::SetSloppy(r > 1),
        16 => ClusterMsg::SetKnob(Knob::HintedHandoff, KnobValue::Flag(r > 2)),
        17 => ClusterMsg::SetCount(QuorumCount::Pw, Some(Level::Count(w))),
        18 => ClusterMsg::AddNode,
        19 => ClusterMsg::wipe(node),
        20 => ClusterMsg::ChooseWeather(
            [NetworkPreset::Rain, NetworkPreset::Calm][usize::from(r / 2)],
        ),
        21 => return vec![Msg::Client(node % 2, ClientMsg::Get)],
        _ => return vec![Msg::Client(node % 2, ClientMsg::Put)],
    };
    vec![msg.into()]
}

fn start(dice: &mut Stream) -> Vec<Msg> {
    let system = match PRESETS.get(narrow::<usize>(dice.below(7))) {
        Some(preset) => FileMsg::ChoosePreset(preset.name),
        None if dice.below(2) == 0 => FileMsg::ChoosePlaces(Places::ThreeRacks),
        None => FileMsg::ChoosePreset("dynamo"),
    };
    // Few carts make shoppers overwrite each other.
    let traffic = Traffic { visits_per_second: 20, keys: 6, ..Traffic::default() };
    let data = match dice.below(3) {
        0 => ClusterMsg::Fill(50).into(),
        _ => ShopMsg::Open(traffic).into(),
    };
    vec![system.into(), Msg::Client(0, ClientMsg::Put), data]
}

/// Advances the run by a random time: either 20 ms, or a few seconds so that the shop's headline has a result to report.
pub(super) fn wait(model: &mut Model, dice: &mut Stream) {
    let ms = *pick(dice, &[20, 2_200, 3_100, 5_100]).expect("a length");
    update(model, TimeMsg::LetPass(SimDuration::from_ms(ms)));
    while model.run.playback.fast_forward_end().is_some() && !model.run.playback.is_paused() {
        update(model, TimeMsg::Frame(16_000));
    }
}
