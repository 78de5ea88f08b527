//! Property tests: no message sequence panics, and the depiction depends only on the run, playhead and selection,
//! not on navigation history or caching.

mod badges;
mod balance;
mod bar;
mod branches;
mod calm;
mod captions;
mod carts;
mod cassandra;
mod changes;
mod claims;
mod clocks;
mod conflicts;
mod coordinators;
mod copies;
mod course;
mod direct;
mod focus;
mod guide;
mod history;
mod key_drag;
mod kills;
mod lecture;
mod live;
mod load;
mod merging;
mod messages;
mod model;
mod notices;
mod overwrites;
mod pieces;
mod puzzles;
mod random_kills;
mod reopening;
mod repairs;
mod scene_causes;
mod seats;
mod shop;
mod stand_ins;
mod stored_carts;
mod story;
mod strip;
mod textbook;
mod time_moves_on;
mod timeline;
mod titles;
mod values;
mod waits;
mod what_ifs;
mod wording;

use super::change::ChangeMsg;
use super::risks::ShowRisk;
use super::story::{RowEdit, StoryMsg};
use super::{
    BranchMsg, ClientMsg, ClusterDraft, ClusterMsg, FileMsg, MergeChoice, MessageMsg, Model, Msg,
    PutAnswer, Speed, TimeMsg, ViewMsg, WindowMove, update,
};
use crate::check::risks::Risk;
use crate::depiction::{Chance, End, Extras, LinkChange, Route, Size};
use crate::dynamo::policy::PRESETS;
use crate::effort;
use crate::export::svg;
use crate::projection::{DepictionCache, View};
use crate::sim::latency::LatencyKind;
use crate::sim::network_preset::NetworkPreset;
use crate::sim::story::{Direction, StepId, Timing};
use crate::time::SimTime;
use proptest::prelude::*;
use proptest::test_runner::{RngAlgorithm, RngSeed, TestRng, TestRunner};
use std::cell::Cell;
use std::rc::Rc;

fn client() -> impl Strategy<Value = u16> {
    prop_oneof![8 => 0_u16..2, 1 => any::<u16>()]
}

fn node() -> impl Strategy<Value = u16> {
    prop_oneof![8 => 0_u16..6, 1 => any::<u16>()]
}

fn item() -> impl Strategy<Value = String> {
    prop_oneof![Just("eggs"), Just("jam"), Just(" "), Just("<&>")].prop_map(str::to_owned)
}

fn key() -> impl Strategy<Value = String> {
    prop_oneof![4 => Just("cart:42".to_owned()), 1 => Just(String::new()), 1 => "[a-z]{1,70}"]
}

fn size() -> impl Strategy<Value = Size> {
    (0_i32..20_000, -5_i32..20_000).prop_map(|(width, height)| Size { width, height })
}

pub(super) fn time_messages() -> impl Strategy<Value = TimeMsg> {
    prop_oneof![
        8 => (0_u64..400_000).prop_map(TimeMsg::Frame),
        1 => any::<u64>().prop_map(TimeMsg::Frame),
        2 => Just(TimeMsg::Tick),
        1 => Just(TimeMsg::TogglePlay),
        2 => Just(TimeMsg::Play),
        1 => Just(TimeMsg::Pause),
        4 => Just(TimeMsg::StepForward),
        4 => Just(TimeMsg::StepBack),
        1 => Just(TimeMsg::JumpToStart),
        2 => Just(TimeMsg::JumpToEnd),
        2 => (0_u64..900_000).prop_map(|us| TimeMsg::SeekTo(SimTime(us))),
        1 => any::<u64>().prop_map(|us| TimeMsg::SeekTo(SimTime(us))),
        1 => (0_u32..300).prop_map(TimeMsg::SeekToEvent),
        1 => Just(TimeMsg::Faster),
        1 => Just(TimeMsg::Slower),
        1 => any::<u8>().prop_map(|gear| TimeMsg::SetSpeed(Speed(gear))),
        1 => (0_u32..300).prop_map(TimeMsg::InspectEvent),
    ]
}

fn client_messages() -> impl Strategy<Value = Msg> {
    let merge_rule = prop_oneof![Just(MergeChoice::Union), (0_u32..9).prop_map(MergeChoice::Keep)];
    let msg = prop_oneof![
        8 => Just(ClientMsg::Get),
        12 => Just(ClientMsg::Put),
        4 => Just(ClientMsg::PutOrAsk),
        2 => prop::sample::select(&[PutAnswer::Merge, PutAnswer::KeepMine, PutAnswer::Cancel][..]).prop_map(ClientMsg::AnswerPut),
        2 => Just(ClientMsg::Delete),
        4 => merge_rule.prop_map(ClientMsg::Merge),
        1 => key().prop_map(ClientMsg::TypeKey),
        2 => item().prop_map(ClientMsg::AddItem),
        1 => item().prop_map(ClientMsg::RemoveItem),
        2 => prop::option::of(node()).prop_map(ClientMsg::ChooseCoordinator),
        1 => Just(ClientMsg::ForgetContext),
    ];
    (client(), msg).prop_map(|(client, msg)| Msg::Client(client, msg))
}

fn end() -> impl Strategy<Value = End> {
    prop_oneof![3 => node().prop_map(End::Node), 1 => client().prop_map(End::Client)]
}

fn ends() -> impl Strategy<Value = Vec<End>> {
    prop::collection::vec(end(), 0..5)
}

fn offset() -> impl Strategy<Value = String> {
    prop_oneof![
        4 => (-9_000_i32..9_000).prop_map(|offset| format!("{offset} ms")),
        1 => any::<String>(),
        1 => any::<i64>().prop_map(|offset| format!("{offset}s")),
    ]
}

fn fault_messages() -> impl Strategy<Value = ClusterMsg> {
    let groups = prop::collection::vec(ends(), 0..4);
    prop_oneof![
        2 => node().prop_map(ClusterMsg::wipe),
        3 => (groups, prop::bool::weighted(0.3))
            .prop_map(|(groups, one_way)| ClusterMsg::Partition { groups, one_way }),
        2 => ends().prop_map(ClusterMsg::heal_ends),
        2 => (end(), -9_000_000_i64..9_000_000)
            .prop_map(|(of, offset_us)| ClusterMsg::set_clock(of, offset_us)),
        1 => (end(), any::<i64>()).prop_map(|(of, offset_us)| ClusterMsg::set_clock(of, offset_us)),
        1 => (end(), offset()).prop_map(|(of, text)| ClusterMsg::TypeClock { of, text }),
    ]
}

fn network_messages() -> impl Strategy<Value = ClusterMsg> {
    let route = || prop_oneof![Just(Route::Nodes), Just(Route::Clients)];
    let text = prop_oneof![Just("2 ms"), Just("30ms"), Just("-1 s"), Just("soon"), Just("9 d")];
    let kinds =
        [LatencyKind::Fixed, LatencyKind::Uniform, LatencyKind::Exponential, LatencyKind::Table];
    let chance = prop_oneof![Just(Chance::Loss), Just(Chance::Duplicate)];
    let share = prop_oneof![Just("0"), Just("20 %"), Just("1/3"), Just("2/1"), Just("")];
    prop_oneof![
        prop::sample::select(&NetworkPreset::ALL[..]).prop_map(ClusterMsg::ChooseWeather),
        (route(), prop::sample::select(kinds.to_vec()))
            .prop_map(|(route, kind)| ClusterMsg::ChooseLaw(route, kind)),
        (route(), 0_usize..3, text).prop_map(|(route, place, text)| ClusterMsg::TypeLatency {
            route,
            place,
            text: text.to_owned(),
        }),
        (node(), end(), prop::sample::select(&LinkChange::ALL[..])).prop_map(
            |(from, to, change)| {
                let (from, text) =
                    (End::Node(from), change.example().unwrap_or_default().to_owned());
                ClusterMsg::ChangeLink { from, to, change, text }
            }
        ),
        (node(), end()).prop_map(|(from, to)| ClusterMsg::clear_link(End::Node(from), to)),
        (chance, share).prop_map(|(chance, text)| ClusterMsg::TypeShare(chance, text.to_owned())),
    ]
}

fn cluster_messages() -> impl Strategy<Value = ClusterMsg> {
    prop_oneof![
        7 => fault_messages(),
        2 => network_messages(),
        2 => node().prop_map(ClusterMsg::Crash),
        2 => node().prop_map(ClusterMsg::restart),
        1 => node().prop_map(ClusterMsg::pause),
        1 => node().prop_map(ClusterMsg::resume),
        1 => prop::collection::vec(node(), 0..4).prop_map(ClusterMsg::CutOff),
        1 => Just(ClusterMsg::heal()),
        2 => (node(), node()).prop_map(|(node, peer)| ClusterMsg::Compare { node, peer }),
        1 => any::<bool>().prop_map(ClusterMsg::hold_all),
        1 => Just(ClusterMsg::DeliverNext),
        1 => (0_u8..9, 0_u8..9, 0_u8..9).prop_map(|(n, r, w)| ClusterMsg::SetQuorum { n, r, w }),
        1 => any::<bool>().prop_map(ClusterMsg::SetSloppy),
    ]
}

fn view_messages() -> impl Strategy<Value = ViewMsg> {
    prop_oneof![
        1 => prop::option::of(node()).prop_map(ViewMsg::SelectNode),
        1 => prop::option::of(0_u64..60).prop_map(ViewMsg::SelectMessage),
        1 => prop::option::of(0_u32..9).prop_map(ViewMsg::SelectRequest),
        1 => any::<bool>().prop_map(ViewMsg::ShowBackground),
        1 => size().prop_map(|size| ViewMsg::FitStage(size, crate::depiction::StageNeeds::default())),
        1 => size().prop_map(ViewMsg::ResizeTimeline),
        1 => (0_u32..9).prop_map(ViewMsg::DismissNotice),
        4 => window_moves().prop_map(ViewMsg::MoveWindow),
    ]
}

fn window_moves() -> impl Strategy<Value = WindowMove> {
    let time = || prop_oneof![4 => 0_u64..900_000, 1 => any::<u64>()].prop_map(SimTime);
    let width = || prop_oneof![4 => 1_u32..20_000, 1 => any::<u32>()];
    prop_oneof![
        2 => (any::<i16>(), width(), width())
            .prop_map(|(x, before, after)| WindowMove::Zoom { x: x.into(), before, after }),
        2 => any::<bool>().prop_map(WindowMove::Closer),
        2 => prop_oneof![4 => -9_000_i32..9_000, 1 => any::<i32>()].prop_map(WindowMove::Pan),
        1 => time().prop_map(WindowMove::Begin),
        1 => (time(), time()).prop_map(|(from, to)| WindowMove::Span(from, to)),
        2 => Just(WindowMove::Fit),
    ]
}

fn delivery_messages() -> impl Strategy<Value = Msg> {
    let arrival =
        prop_oneof![Just("+20 ms"), Just("0.3 s"), Just("0 s"), Just("later"), Just("+-1")];
    let msg = prop_oneof![
        3 => Just(MessageMsg::Deliver),
        2 => Just(MessageMsg::Drop),
        2 => Just(MessageMsg::Hold),
        2 => Just(MessageMsg::Release),
        1 => Just(MessageMsg::Duplicate),
        2 => arrival.prop_map(|text| MessageMsg::TypeArrival(text.to_owned())),
        1 => Just(MessageMsg::NeverHappened),
    ];
    (0_u64..90, msg).prop_map(|(id, msg)| Msg::Message(id, msg))
}

pub(super) fn branch_messages() -> impl Strategy<Value = BranchMsg> {
    prop_oneof![
        6 => Just(BranchMsg::Undo),
        4 => Just(BranchMsg::Redo),
        2 => (0_u32..9).prop_map(BranchMsg::Switch),
        1 => (0_u32..9, "[ab ]{0,3}").prop_map(|(branch, name)| BranchMsg::Rename(branch, name)),
    ]
}

pub(super) fn acting() -> impl Strategy<Value = Msg> {
    prop_oneof![
        20 => client_messages(),
        14 => cluster_messages().prop_map(Msg::Cluster),
        6 => delivery_messages(),
    ]
}

fn change_messages() -> impl Strategy<Value = ChangeMsg> {
    let message = || prop_oneof![8 => 0_u64..24, 1 => any::<u64>()];
    prop_oneof![
        1 => message().prop_map(|message| ChangeMsg::Pick(message, None)),
        1 => Just(ChangeMsg::Close),
        4 => message().prop_map(ChangeMsg::Drop),
        4 => (message(), 0_u32..300).prop_map(|(message, after)| ChangeMsg::Delay { message, after }),
        1 => Just(ChangeMsg::AddClient),
    ]
}

fn story_messages() -> impl Strategy<Value = Msg> {
    let step = || (0_usize..8).prop_map(StepId);
    let edit = prop_oneof![
        Just(RowEdit::Remove),
        Just(RowEdit::Move(Direction::Earlier)),
        Just(RowEdit::Retime(Timing::RightAfter)),
        Just(RowEdit::ToSetup),
        offset().prop_map(RowEdit::TypeStart),
        item().prop_map(RowEdit::TypeValue),
        "[A-H]".prop_map(|it| RowEdit::ChooseNode(it.into())),
    ];
    let nodes =
        (1_u8..9).prop_map(|it| ClusterDraft { nodes: it.to_string(), ..ClusterDraft::default() });
    prop_oneof![
        4 => (step(), edit).prop_map(|(id, edit)| StoryMsg::Edit(id, edit).into()),
        2 => step().prop_map(|id| StoryMsg::Toggle(id).into()),
        1 => Just(StoryMsg::RemoveLater.into()),
        1 => Just(StoryMsg::OnlyFromNow.into()),
        1 => prop::option::of(client()).prop_map(|it| StoryMsg::FastClock(it).into()),
        1 => (0..PRESETS.len()).prop_map(|it| Msg::File(FileMsg::ChoosePreset(PRESETS[it].name)).for_setup()),
        1 => nodes.prop_map(|it| Msg::File(FileMsg::BuildCluster(it)).for_setup()),
        2 => acting().prop_map(Msg::for_setup),
    ]
}

fn risk_messages() -> impl Strategy<Value = Msg> {
    prop::sample::select(<Risk as strum::VariantArray>::VARIANTS).prop_map(|it| ShowRisk(it).into())
}

/// Sends `msg` to the model. A `Delay` names an event to wait for, and a random event number is rarely valid. So this first
/// replaces that number with one that the page offers.
fn send(model: &mut Model, mut msg: Msg) {
    if let Msg::Change(ChangeMsg::Delay { message, after }) = &mut msg
        && let Some(picked) = changes::pick(model, *message).filter(|it| !it.places.is_empty())
    {
        *after = picked.places[*after as usize % picked.places.len()].0;
    }
    if matches!(msg, Msg::Risk(_)) {
        update(model, ViewMsg::OpenPanel(super::Panel::Risks));
        while model.risk_panel().is_some_and(|it| it.is_searching) {
            update(model, super::CompareMsg::Work);
        }
    }
    update(model, msg);
}

/// Generates lists of random messages. `changes` is the relative frequency of messages that edit the user's steps or a
/// finished network message. The other kinds' weights add up to 34.
fn messages(changes: u32) -> impl Strategy<Value = Vec<Msg>> {
    let any = prop_oneof![
        changes => prop_oneof![change_messages().prop_map(Msg::Change), story_messages()],
        12 => time_messages().prop_map(Msg::Time),
        14 => acting(),
        3 => branch_messages().prop_map(Msg::Branch),
        1 => (0_u32..9).prop_map(|branch| Msg::Branch(BranchMsg::Delete(branch))),
        3 => view_messages().prop_map(Msg::View),
        1 => prop_oneof![Just(Msg::File(FileMsg::Share)), risk_messages()],
    ];
    prop::collection::vec(any, 1..60)
}

fn fresh(model: &Model) -> crate::depiction::Depiction {
    let (history, selection) = (model.history(), &model.run.selection);
    let mut cache = DepictionCache::default();
    cache.show(Extras { values: model.values(), ..model.extras() });
    cache.depiction_for(&View { history, time: model.time(), selection }, model.occasion())
}

fn carts(model: &Model) -> Vec<Vec<Rc<str>>> {
    model.drafts().iter().map(|it| it.items.clone()).collect()
}

#[test]
fn undo_and_redo_restore_the_carts() {
    let cases = effort::small_or(8, 160);
    let config = ProptestConfig { cases, failure_persistence: None, ..ProptestConfig::default() };
    let random = TestRng::deterministic_rng(RngAlgorithm::ChaCha);
    let followed = Cell::new(0);
    let result = TestRunner::new_with_rng(config, random).run(&messages(100), |all| {
        let mut model = changes::bob_reads_two_items();
        for msg in all {
            send(&mut model, msg);
            let before = carts(&model);
            if !model.has_replaced_run() && !update(&mut model, BranchMsg::Undo).is_empty() {
                followed.set(followed.get() + u32::from(carts(&model) != before));
                update(&mut model, BranchMsg::Redo);
                prop_assert_eq!(carts(&model), before);
            }
        }
        Ok(())
    });
    result.unwrap();
    assert!(followed.get() > 0, "no Undo changed a cart");
}

proptest! {
    #![proptest_config(ProptestConfig { cases: effort::small_or(8, 160), rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn no_message_panics_and_cached_depictions_match_fresh_ones(all in messages(8)) {
        let mut model = Model::new();
        for msg in all {
            send(&mut model, msg);
            let kept = model.run().outline().step_list().rows;
            model.run.steps.forget_rows();
            prop_assert_eq!(kept, model.run().outline().step_list().rows);
            let world = model.history().world();
            prop_assert!(world.now() <= model.time());
            prop_assert!(model.history().next_at().is_none_or(|next| model.time() <= next));
            prop_assert_eq!(&*model.depiction(), &fresh(&model));
        }
        let (before, now, window) = (model.depiction(), model.position().now, model.run.selection.window);
        let cursor = model.history().cursor();
        update(&mut model, TimeMsg::JumpToStart);
        let _ = model.depiction();
        model.run.playhead().seek(crate::sim::story::Stop { at: now, cursor });
        model.run.selection.window = window;
        model.run.refresh();
        prop_assert_eq!(&*model.depiction(), &*before);
        prop_assert_eq!(svg(&model.depiction()), svg(&before));
    }

    #[test]
    fn a_saved_run_opens_as_the_same_run(all in prop::collection::vec(prop_oneof![time_messages().prop_map(Msg::Time), acting()], 1..30)) {
        let mut model = Model::new();
        for msg in all {
            update(&mut model, msg);
        }
        update(&mut model, TimeMsg::Pause);
        let link = model.link();
        let mut other = Model::new();
        update(&mut other, FileMsg::OpenText(link.clone()));
        prop_assert!(other.notices().is_empty(), "{:?} {}", other.notices(), link);
        let events = |model: &Model| -> Vec<String> {
            model.history().trace().iter().map(ToString::to_string).collect()
        };
        let (mine, theirs) = (events(&model), events(&other));
        let same = mine.len().min(theirs.len());
        prop_assert_eq!(&mine[..same], &theirs[..same]);
    }
}

pub(super) fn run_forks(model: &mut Model) {
    while model.run().overlays().has_forks_to_run() {
        update(model, super::WhyMsg::Work);
    }
}
