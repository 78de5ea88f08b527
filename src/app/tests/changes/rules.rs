//! Another rule for conflicts, another client or another system, with the same run.

use super::{GET, delay_bobs_copy, deliveries, opened, with_quorum};
use crate::app::change::{ChangeLine, ChangeMsg};
use crate::app::story::StoryMsg;
use crate::app::tests::live::{ALICE, BOB, click, replicas, request};
use crate::app::tests::run_forks;
use crate::app::{
    BranchMsg, ClientMsg, ClusterMsg, MergeChoice, Model, Msg, ReplayMsg, TimeMsg, ViewMsg, WhyMsg,
    update,
};
use crate::check::why::Question;
use crate::depiction::{CardTone, End, Mark, Size, Stage, StageNeeds, StageView};
use crate::dynamo::ids::OpId;
use crate::dynamo::message::Outcome;
use crate::dynamo::policy::{Knob, KnobValue, Policy};
use crate::export::svg;
use crate::scenario;
use crate::sim::ledger::Ledger;
use crate::text::page::carts::in_whole_ms;
use crate::text::page::ring::Errand;
use crate::text::page::{clock_offset, pieces};

#[derive(Clone, Copy, PartialEq)]
enum Rule {
    Clocks,
    LastWrite,
    FastAlice,
}

/// Switches the setup to `rule`. Each setting that this changes is a separate edit.
fn choose(model: &mut Model, rule: Rule) {
    let usual = Knob::Versioning.value(&Policy::default());
    let value = if rule == Rule::Clocks { usual } else { KnobValue::Word("last-write-wins") };
    update(model, Msg::from(ClusterMsg::SetKnob(Knob::Versioning, value)).for_setup());
    if rule == Rule::FastAlice {
        update(model, StoryMsg::FastClock(Some(ALICE)));
    }
}

fn has_clocks(model: &Model) -> bool {
    model.history().world().cluster().policy.has_clocks()
}

fn conflict(is_split: bool) -> Model {
    let mut model = Model::new();
    if is_split {
        let side =
            |nodes: [u16; 3], client| [&nodes.map(End::Node)[..], &[End::Client(client)]].concat();
        let groups = vec![side([0, 1, 5], ALICE), side([2, 3, 4], BOB)];
        click(&mut model, ClusterMsg::Partition { groups, one_way: false });
    }
    request(&mut model, ALICE, ClientMsg::Put);
    request(&mut model, BOB, ClientMsg::Put);
    model
}

fn healed() -> Model {
    let mut model = conflict(true);
    click(&mut model, ClusterMsg::heal());
    model
}

fn scripted(cluster: &str, first: &str) -> Model {
    putting([r#""1""#, r#""two""#], cluster, first)
}

/// Returns a model with two puts, of which the second drops an item that its client never saw.
fn scripted_carts() -> Model {
    putting([r#"["1"]"#, r#"["two"]"#], "", "")
}

fn putting([one, other]: [&str; 2], cluster: &str, first: &str) -> Model {
    let mut model = opened(format!(
        r#"{{"version": 1, "cluster": {{"nodes": 3 {cluster}}}, "clients": ["Ann", "Carol"], "script": [{first}
        {{"at": "1ms", "put": {{"client": "Ann", "key": "x", "value": {one}, "via": "A"}}}},
        {{"at": "200ms", "put": {{"client": "Carol", "key": "x", "value": {other}, "via": "B"}}}},
        {{"run_until": {{"time": "400ms"}}}}]}}"#
    ));
    update(&mut model, TimeMsg::JumpToEnd);
    model
}

fn question(model: &Model) -> Option<Question> {
    model.depiction().headline.as_ref()?.question
}

fn assert_reopens(model: &Model) {
    let saved = model.saved_run();
    let again = scenario::play(&scenario::parse(&saved).expect(&saved)).history;
    assert_eq!(again.fingerprint_when_over(), model.history().fingerprint_when_over(), "{saved}");
    assert_eq!(again.world().clients(), model.history().edge_world().clients());
}

#[test]
fn a_replay_under_last_write_wins_shows_the_loser_and_can_be_undone() {
    let cases = [
        (Rule::LastWrite, Question::LostUpdate(OpId(0)), ALICE),
        (Rule::FastAlice, Question::LostWrite(OpId(1)), BOB),
    ];
    for mut model in [conflict(false), healed(), scripted_carts()] {
        let before = model.saved_run();
        for (change, loss, loser) in cases {
            choose(&mut model, change);
            assert_eq!(question(&model), Some(loss), "{before}");
            assert_eq!(model.depiction().stage.clients[usize::from(loser)].tone, CardTone::Bad);
            assert!(ChangeLine::of(model.run()).is_some());
            assert!(!has_clocks(&model));
            assert_reopens(&model);
            for _ in 0..=usize::from(change == Rule::FastAlice) {
                update(&mut model, BranchMsg::Undo);
            }
            assert_eq!(model.saved_run(), before);
        }
    }
}

#[test]
fn conflicting_copies_show_their_timestamps() {
    let mut model = conflict(true);
    choose(&mut model, Rule::FastAlice);
    for view in [StageView::Ring, StageView::Quorum, StageView::Sequence] {
        update(&mut model, ViewMsg::ShowView(view));
        let picture = svg(&model.depiction());
        for write in Ledger::of(model.history().trace()).iter() {
            let stamp = crate::text::page::time_stamp(in_whole_ms(
                write.written.as_ref().unwrap().timestamp_us,
            ));
            assert!(picture.contains(&stamp), "{view:?} lacks {stamp}");
        }
    }
}

#[test]
fn switching_back_brings_back_a_skipped_merge() {
    let mut model = conflict(false);
    request(&mut model, ALICE, ClientMsg::Get);
    request(&mut model, ALICE, ClientMsg::Merge(MergeChoice::Union));
    let before = model.history().fingerprint();
    choose(&mut model, Rule::Clocks);
    assert_eq!(model.history().branches().count(), 1, "the rule is chosen already");
    choose(&mut model, Rule::LastWrite);
    assert_eq!(model.history().world().next_op(), OpId(3));
    choose(&mut model, Rule::Clocks);
    assert_eq!(model.history().fingerprint(), before);
}

#[test]
fn replays_of_seeds_settings_and_deliveries_by_hand_can_be_saved() {
    let seed = r#"{"seed": {"key": "x", "value": "0"}},"#;
    let seeded = ["", r#", "versioning": "last-write-wins""#].map(|it| scripted(it, seed));
    for mut model in deliveries().map(|it| with_quorum(it, 1, 2)).into_iter().chain(seeded) {
        for change in [Rule::FastAlice, Rule::Clocks] {
            choose(&mut model, change);
            assert_eq!(has_clocks(&model), change == Rule::Clocks);
            let ledger = Ledger::of(model.history().trace());
            assert!(ledger.iter().all(|it| it.is_acknowledged()), "{}", model.saved_run());
            assert_reopens(&model);
        }
    }
}

#[test]
fn a_get_after_a_switch_in_mid_run_reports_the_lost_update() {
    for mut model in [healed(), scripted_carts()] {
        click(
            &mut model,
            ClusterMsg::SetKnob(Knob::Versioning, KnobValue::Word("last-write-wins")),
        );
        request(&mut model, ALICE, ClientMsg::Get);
        assert_eq!(question(&model), Some(Question::LostUpdate(OpId(0))));
        assert!(model.verdicts().iter().any(|it| it.has_cure()));
        update(&mut model, WhyMsg::AskAboutStage);
        run_forks(&mut model);
        assert!(!model.run().overlays().why().unwrap().light.causes.is_empty());
        choose(&mut model, Rule::LastWrite);
        assert_eq!(model.history().branches().count(), 2, "the rule didn't hold from the start");
    }
}

#[test]
fn a_new_client_keeps_the_events_the_drafts_and_undo() {
    for mut model in [conflict(true), scripted("", "")] {
        let original = model.history().fingerprint();
        assert!(
            (0..9).any(|message| model
                .run
                .update_change(ChangeMsg::Drop(message), &mut model.outbox))
        );
        let state = |it: &Model| {
            (
                it.history().fingerprint(),
                it.drafts()[..2].to_vec(),
                it.branches(),
                ChangeLine::of(it.run()),
            )
        };
        let before = state(&model);
        update(&mut model, ChangeMsg::AddClient);
        assert_eq!(state(&model), before);
        let [new, old] = [2, 0].map(|at| (&model.drafts()[at].key, model.drafts()[at].next_text()));
        assert_eq!(new, old);
        assert_reopens(&model);
        update(&mut model, BranchMsg::Undo);
        assert_eq!(model.history().fingerprint(), original);
        assert_eq!(request(&mut model, 2, ClientMsg::Get), Outcome::Ok);
        assert_reopens(&model);
        update(&mut model, TimeMsg::JumpToStart);
        assert_eq!(model.depiction().stage.clients.len(), 3);
    }
}

#[test]
fn the_most_clients_still_make_a_valid_file() {
    let mut model = Model::new();
    while model.run().editing().can_add_client() {
        update(&mut model, ChangeMsg::AddClient);
    }
    update(&mut model, ChangeMsg::AddClient);
    assert_reopens(&model);
}

#[test]
fn the_first_difference_shows_its_request_during_the_partition() {
    let mut model = healed();
    request(&mut model, ALICE, ClientMsg::Get);
    update(&mut model, ReplayMsg::On("cassandra"));
    run_forks(&mut model);
    let at = model.run().overlays().comparison().unwrap().difference.as_ref().unwrap().at;
    update(&mut model, WhyMsg::Seek(at));
    let (shown, replay) =
        (model.run().overlays().comparison().unwrap(), model.run().overlays().system_replay());
    assert_eq!(shown.deciding_row(replay.as_ref()), shown.outcomes.first());
    for (stage, _) in &shown.stages {
        assert!(stage.is_partitioned);
        assert_eq!(stage.clients[usize::from(BOB)].tone, CardTone::Idle);
    }
}

fn presented(model: &mut Model) -> Stage {
    let needs = StageNeeds { controls: false, least_letters: 189 };
    update(model, ViewMsg::Enlarge(true));
    update(model, ViewMsg::FitStage(Size { width: 12_800, height: 5_560 }, needs));
    model.depiction().stage.clone()
}

fn says(marks: &[Mark], text: &str) -> bool {
    marks.iter().any(|it| matches!(it, Mark::Text(label) if label.text.contains(text)))
}

#[test]
fn a_presented_client_shows_its_fast_clock() {
    let mut model = conflict(false);
    choose(&mut model, Rule::FastAlice);
    let alice = &presented(&mut model).clients[0];
    assert!(says(&alice.marks, &clock_offset(alice.offset_us)));
}

#[test]
fn only_the_node_of_a_delayed_message_says_so() {
    let mut model = with_quorum(Model::new(), 1, 2);
    delay_bobs_copy(&mut model, GET);
    let texts = pieces::errand(Errand::LateArrival);
    for node in presented(&mut model).nodes.iter() {
        let is_late = texts.iter().any(|it| says(&node.marks, it));
        assert_eq!(is_late, node.id == replicas(&model)[1], "{}", node.name);
    }
}

#[test]
fn the_client_that_merges_shows_the_item_that_came_back() {
    let mut model = Model::new();
    for (client, msg) in [
        (ALICE, ClientMsg::Put),
        (BOB, ClientMsg::Get),
        (ALICE, ClientMsg::RemoveItem("milk".to_owned())),
        (ALICE, ClientMsg::Put),
        (BOB, ClientMsg::Put),
        (ALICE, ClientMsg::Get),
        (ALICE, ClientMsg::Merge(MergeChoice::Union)),
    ] {
        request(&mut model, client, msg);
    }
    let alice = &presented(&mut model).clients[0];
    assert_eq!(alice.tone, CardTone::Warning);
    assert!(says(&alice.marks, &pieces::came_back(&["milk".into()])[0]));
}
