//! Editing a run's steps and its setup.

mod acts;
mod by_hand;
mod frozen;
mod kept_text;
mod line;
mod meaning;
mod moves;
mod past;
mod released;
mod saved;
mod slow_waits;
mod text;
mod typed;
mod whole;
mod why_agrees;

use super::live::{ALICE, BOB, click, replicas, request, workbench};
use crate::app::change::ChangeLine;
use crate::app::state::steps::StepRow;
use crate::app::story::{Offered, RowEdit, StoryMsg};
use crate::app::{
    BranchMsg, ClientMsg, ClusterDraft, ClusterMsg, FileMsg, MergeChoice, Model, Msg, WaitMsg,
    WhyMsg, update,
};
use crate::depiction::{Action, CardTone, Lock};
use crate::dynamo::ids::OpId;
use crate::dynamo::message::Outcome;
use crate::dynamo::policy::{Knob, KnobValue};
use crate::limits::BRANCHES_MAX;
use crate::sim::ledger::{Ledger, OpRecord};
use crate::sim::story::Timing;
use crate::text::log;
use crate::time::SimDuration;
use std::rc::Rc;
use strum::VariantArray;

const DAY: SimDuration = SimDuration::from_s(86_400);

fn rows(model: &Model) -> Rc<[Rc<StepRow>]> {
    model.run().outline().step_list().rows
}

fn edit(model: &mut Model, row: usize, edit: RowEdit) {
    let id = rows(model)[row].id;
    update(model, StoryMsg::Edit(id, edit));
}

fn set_up(model: &mut Model, msg: impl Into<Msg>) {
    update(model, msg.into().for_setup());
}

fn with_nodes(nodes: &str) -> FileMsg {
    FileMsg::BuildCluster(ClusterDraft { nodes: nodes.to_owned(), ..ClusterDraft::default() })
}

fn requests(model: &Model) -> Vec<OpRecord> {
    Ledger::of(model.history().whole_trace()).iter().cloned().collect()
}

/// Returns the values that the last request's reply had.
fn last_reply(model: &Model) -> Vec<String> {
    let record = requests(model).pop().and_then(|it| it.record);
    record
        .iter()
        .flat_map(|it| it.values())
        .filter(|it| !it.is_tombstone())
        .map(log::value)
        .collect()
}

fn verdicts(model: &Model) -> Vec<&'static str> {
    rows(model).iter().filter_map(|row| Some(row.verdict.as_ref()?.kind)).collect()
}

fn skipped(model: &Model) -> Vec<usize> {
    rows(model).iter().enumerate().filter(|(_, row)| row.skipped.is_some()).map(|it| it.0).collect()
}

fn carts(model: &Model) -> Vec<String> {
    model.drafts().iter().map(|it| it.items.join(", ")).collect()
}

fn add_and_put(model: &mut Model, client: u16, item: &str) {
    update(model, Msg::Client(client, ClientMsg::AddItem(item.to_owned())));
    request(model, client, ClientMsg::Put);
}

fn via(node: u16, msg: ClientMsg) -> ClientMsg {
    ClientMsg::AskOnce(node, Box::new(msg))
}

fn merged_siblings() -> Model {
    let mut model = workbench("workbench");
    request(&mut model, ALICE, ClientMsg::Put);
    request(&mut model, BOB, ClientMsg::Put);
    request(&mut model, ALICE, ClientMsg::Get);
    request(&mut model, ALICE, ClientMsg::Merge(MergeChoice::Union));
    model
}

/// Returns a model with a stale read at R = 1. A node is down during Alice's second put, and Bob then reads through that
/// node.
fn stale_read() -> Model {
    let mut model = workbench("workbench");
    click(&mut model, ClusterMsg::SetSloppy(false));
    click(&mut model, ClusterMsg::SetQuorum { n: 3, r: 1, w: 2 });
    set_up(&mut model, ClusterMsg::SetKnob(Knob::HintedHandoff, KnobValue::Flag(false)));
    set_up(&mut model, ClusterMsg::SetKnob(Knob::AntiEntropy, KnobValue::Duration(None)));
    let behind = replicas(&model)[1];
    request(&mut model, ALICE, ClientMsg::Put);
    click(&mut model, ClusterMsg::Crash(behind));
    add_and_put(&mut model, ALICE, "eggs");
    click(&mut model, ClusterMsg::restart(behind));
    request(&mut model, BOB, via(behind, ClientMsg::Get));
    model
}

#[test]
fn a_longer_wait_brings_the_deleted_value_back() {
    let mut model = workbench("preset=cassandra&values=numbers&nodes=3");
    request(&mut model, ALICE, via(0, ClientMsg::Put));
    click(&mut model, ClusterMsg::Crash(2));
    request(&mut model, ALICE, via(0, ClientMsg::Delete));
    click(&mut model, Msg::Wait(WaitMsg(DAY)));
    click(&mut model, ClusterMsg::restart(2));
    request(&mut model, BOB, via(2, ClientMsg::Get));
    assert_eq!(last_reply(&model), [""; 0]);
    edit(&mut model, 3, RowEdit::ChooseLength(SimDuration::from_s(864_000)));
    assert_eq!(last_reply(&model), ["1"]);
    assert!(verdicts(&model).contains(&"returned-key"));
    let changed = Vec::from_iter(rows(&model).iter().map(|it| it.old_result.is_some()));
    assert!(changed[5] && !changed[0]);
    assert_eq!(model.depiction().headline.as_ref().map(|it| it.tone), Some(CardTone::Warning));
    let wait = rows(&model)[3].id;
    update(&mut model, StoryMsg::Toggle(wait));
    assert!(
        model.run().outline().step_list().open.unwrap().note.is_some(),
        "the row says what expired"
    );
}

#[test]
fn a_higher_r_makes_the_read_fresh_and_keeps_the_items_of_a_later_put() {
    let mut model = stale_read();
    assert_eq!(
        (last_reply(&model), verdicts(&model)),
        (vec!["milk".to_owned()], vec!["stale-read"])
    );
    add_and_put(&mut model, BOB, "jam");
    set_up(&mut model, ClusterMsg::SetQuorum { n: 3, r: 2, w: 2 });
    assert_eq!(
        (last_reply(&model), verdicts(&model)),
        (vec!["milk, eggs, jam".to_owned()], vec![])
    );
    assert_eq!(carts(&model)[1], "milk, eggs, jam");
    update(&mut model, BranchMsg::Undo);
    assert_eq!(carts(&model)[1], "milk, jam");
}

#[test]
fn the_merge_is_back_after_any_other_system() {
    for preset in ["cassandra", "riak", "dynamodb", "mysql"] {
        let mut model = merged_siblings();
        set_up(&mut model, ClusterMsg::SetSloppy(false));
        let before = (model.history().fingerprint(), carts(&model));
        set_up(&mut model, FileMsg::ChoosePreset(preset));
        assert_eq!(model.system().preset, preset);
        assert_eq!(skipped(&model), if preset == "riak" { vec![] } else { vec![3] }, "{preset}");
        assert_eq!(verdicts(&model).contains(&"lost-update"), preset != "riak", "{preset}");
        set_up(&mut model, FileMsg::ChoosePreset("dynamo"));
        assert_eq!((model.history().fingerprint(), carts(&model)), before, "{preset}");
    }
}

#[test]
fn the_merge_is_back_after_a_rule_a_clock_and_an_undo() {
    let mut model = merged_siblings();
    let (before, clocks) =
        (model.history().fingerprint(), Knob::Versioning.value(&model.header().setup.policy));
    set_up(&mut model, ClusterMsg::SetKnob(Knob::Versioning, KnobValue::Word("last-write-wins")));
    update(&mut model, StoryMsg::FastClock(Some(ALICE)));
    assert_eq!(last_reply(&model), ["milk"]);
    update(&mut model, BranchMsg::Undo);
    assert_eq!(last_reply(&model), ["bread"]);
    set_up(&mut model, ClusterMsg::SetKnob(Knob::Versioning, clocks));
    assert_eq!(model.history().fingerprint(), before);
}

#[test]
fn removing_a_kill_saves_the_put_and_strikes_out_the_restart() {
    let mut model = workbench("workbench");
    click(&mut model, ClusterMsg::SetSloppy(false));
    click(&mut model, ClusterMsg::SetQuorum { n: 3, r: 1, w: 3 });
    let node = replicas(&model)[2];
    click(&mut model, ClusterMsg::Crash(node));
    assert_ne!(request(&mut model, ALICE, ClientMsg::Put), Outcome::Ok);
    click(&mut model, ClusterMsg::restart(node));
    edit(&mut model, 0, RowEdit::Remove);
    assert!(requests(&model)[0].is_acknowledged());
    assert_eq!((skipped(&model), model.history().commands().len()), (vec![1], 1));
    assert_eq!(Vec::from_iter(rows(&model).iter().map(|it| it.number)), [Some(1), None]);
}

#[test]
fn two_puts_can_overlap_and_part_again() {
    let mut model = merged_siblings();
    let overlaps = |model: &Model| {
        let all = requests(model);
        assert!(Some(all[2].invoked_at) >= all[0].completed_at.max(all[1].completed_at));
        assert_eq!(rows(model)[1].is_during, Some(all[1].invoked_at) < all[0].completed_at);
        rows(model)[1].is_during
    };
    edit(&mut model, 1, RowEdit::Retime(Timing::During(SimDuration::from_ms(5))));
    assert!(overlaps(&model));
    edit(&mut model, 1, RowEdit::TypeStart("7 ms".to_owned()));
    assert_eq!(requests(&model)[1].invoked_at.as_us(), 7_000);
    edit(&mut model, 1, RowEdit::Retime(Timing::RightAfter));
    assert!(!overlaps(&model));
    assert_eq!(Some(requests(&model)[1].invoked_at), requests(&model)[0].completed_at);
}

#[test]
fn a_step_about_a_missing_node_returns_with_its_node() {
    let mut model = workbench("workbench");
    click(&mut model, ClusterMsg::Crash(5));
    click(&mut model, ClusterMsg::AddNode);
    click(&mut model, ClusterMsg::wipe(6));
    request(&mut model, ALICE, ClientMsg::Put);
    let before = model.history().fingerprint();
    set_up(&mut model, with_nodes("4"));
    assert_eq!(skipped(&model), [0]);
    assert!(model.saved_run().contains(r#""wipe":{"nodes":["G"]"#), "{}", model.saved_run());
    request(&mut model, BOB, ClientMsg::Get);
    update(&mut model, BranchMsg::Undo);
    set_up(&mut model, with_nodes("6"));
    assert_eq!((skipped(&model), model.history().fingerprint()), (vec![], before));
    set_up(&mut model, with_nodes("Sx, Sy, Sz, Su, Sv, Sw"));
    assert!(skipped(&model).is_empty() && model.saved_run().contains(r#""kill":["Sw"]"#));
}

#[test]
fn more_tokens_leave_the_key_where_it_is() {
    let mut model = merged_siblings();
    let position = |model: &Model| model.history().world().names().position_of("cart:42");
    let before = position(&model);
    for tokens in [16, 2] {
        let draft = ClusterDraft { tokens: tokens.to_string(), ..ClusterDraft::default() };
        set_up(&mut model, FileMsg::BuildCluster(draft));
        assert_eq!(model.history().world().cluster().view.ring.tokens().len(), 6 * tokens);
        assert_eq!((position(&model), rows(&model).len()), (before, 4));
    }
}

#[test]
fn new_nodes_never_bridge_a_partition() {
    let mut model = workbench("workbench");
    click(&mut model, ClusterMsg::Split);
    set_up(&mut model, with_nodes("8"));
    let world = model.history().world();
    for node in world.cluster().view.members.iter() {
        let clients = world.clients().iter().map(|it| crate::dynamo::ids::Endpoint::Client(it.id));
        assert_eq!(clients.filter(|it| !world.faults().blocks(*it, (*node).into())).count(), 1);
    }
}

#[test]
fn settings_in_the_bar_make_one_row_and_can_move_to_the_setup_and_back() {
    let mut model = workbench("workbench");
    let w = |model: &Model| {
        [model.history().beginning(), model.history().edge_world()]
            .map(|it| it.cluster().policy.quorum.writes())
    };
    click(&mut model, ClusterMsg::SetQuorum { n: 3, r: 2, w: 1 });
    assert_eq!((rows(&model).len(), w(&model)), (0, [1, 1]));
    request(&mut model, ALICE, ClientMsg::Put);
    let branches = model.history().branches().count();
    for (w, count) in [(2, 2), (1, 1), (2, 2), (3, 2)] {
        click(&mut model, ClusterMsg::SetQuorum { n: 3, r: 2, w });
        assert_eq!((rows(&model).len(), model.history().branches().count()), (count, branches));
    }
    let offer = |model: &Model| ChangeLine::of(model.run()).unwrap().offers.pop().unwrap().1;
    let from_start = offer(&model);
    update(&mut model, from_start);
    assert_eq!((rows(&model).len(), w(&model)), (1, [3, 3]));
    set_up(&mut model, ClusterMsg::SetQuorum { n: 3, r: 2, w: 2 });
    let from_now = offer(&model);
    update(&mut model, from_now);
    assert_eq!((rows(&model).len(), w(&model)), (2, [3, 2]));
}

#[test]
fn presses_on_one_clock_make_one_row() {
    let mut model = merged_siblings();
    for (offset_us, count) in [(1_000_000, 5), (2_000_000, 5), (0, 4)] {
        click(&mut model, ClusterMsg::set_clock(crate::depiction::End::Node(1), offset_us));
        assert_eq!(rows(&model).len(), count);
    }
}

#[test]
fn a_replay_shows_its_end_even_if_an_earlier_result_changed() {
    let mut model = stale_read();
    request(&mut model, ALICE, ClientMsg::Put);
    set_up(&mut model, ClusterMsg::SetQuorum { n: 3, r: 2, w: 2 });
    assert_eq!(model.depiction().request.as_ref().map(|it| it.op), Some(3));
    assert!(model.occasion().highlight.is_none());
    assert!(rows(&model).iter().any(|it| it.request == Some(2) && it.old_result.is_some()));
}

#[test]
fn the_first_step_ends_the_notice_of_a_new_run() {
    let mut model = merged_siblings();
    update(&mut model, FileMsg::StartOver);
    assert_eq!(model.notices().len(), 1);
    request(&mut model, ALICE, ClientMsg::Put);
    assert!(model.notices().is_empty());
}

#[test]
fn side_by_side_pairs_requests_by_their_steps() {
    let mut model = merged_siblings();
    edit(&mut model, 0, RowEdit::Remove);
    update(&mut model, StoryMsg::SideBySide);
    let outcomes = model.run().overlays().comparison().expect("two runs").outcomes.clone();
    let differs = Vec::from_iter(outcomes.iter().map(|it| it.answers[0] != it.answers[1]));
    assert_eq!(differs, [true, false, true, true]);
    update(&mut model, WhyMsg::Close);
    assert!(!model.run().overlays().shares_clock());
}

#[test]
fn a_switch_of_branches_brings_its_setup_and_its_carts() {
    let mut model = merged_siblings();
    let state = |it: &Model| {
        (it.saved_run(), carts(it), rows(it).len(), it.run().outline().setup_panel().system.preset)
    };
    let (branch, before) = (model.history().current().0, state(&model));
    set_up(&mut model, FileMsg::ChoosePreset("cassandra"));
    assert_ne!(state(&model).1, before.1);
    update(&mut model, BranchMsg::Switch(branch));
    assert_eq!(state(&model), before);
}

#[test]
fn edits_never_run_out_of_branches() {
    let mut model = merged_siblings();
    for round in 0..BRANCHES_MAX + 5 {
        edit(&mut model, 0, RowEdit::TypeValue(format!("item {round}")));
        assert_eq!(
            requests(&model)[0].value.as_ref().map(log::value),
            Some(format!("item {round}"))
        );
    }
    update(&mut model, BranchMsg::Switch(0));
    assert_eq!(requests(&model)[0].value.as_ref().map(log::value), Some("milk".to_owned()));
}

#[test]
fn bad_input_is_refused_and_changes_nothing() {
    let mut model = workbench("preset=dynamo&values=numbers");
    request(&mut model, ALICE, ClientMsg::Put);
    request(&mut model, BOB, ClientMsg::Get);
    let before = model.saved_run();
    let long = RowEdit::TypeValue("x".repeat(1 << 20));
    for (row, bad) in [
        (0, RowEdit::TypeValue(" ".to_owned())),
        (0, long),
        (1, RowEdit::TypeStart("soon".to_owned())),
    ] {
        model.outbox.notices.clear();
        edit(&mut model, row, bad);
        assert_eq!((model.notices().len(), &model.saved_run()), (1, &before));
    }
}

#[test]
fn a_run_that_cannot_be_replayed_takes_settings_from_now_on() {
    let Offered::AtOnce(shop) = Offered::of(Model::new().run(), Action::Shop) else {
        panic!("no shop")
    };
    for (msg, lock) in
        [(ClusterMsg::hold_all(true).into(), Lock::ManualDelivery), (shop, Lock::Traffic)]
    {
        let mut model = merged_siblings();
        update(&mut model, msg);
        assert_eq!(model.run().outline().step_list().lock, Some(lock));
        edit(&mut model, 0, RowEdit::Remove);
        set_up(&mut model, ClusterMsg::SetSloppy(false));
        assert_eq!((model.history().commands().len(), model.history().branches().count()), (6, 1));
    }
}

#[test]
fn a_long_run_lists_the_steps_around_the_playhead() {
    let mut model = workbench("workbench");
    for round in 0..101 {
        update(&mut model, ClusterMsg::pause(0));
        assert_eq!(model.run().outline().step_list().lock.is_some(), round == 100);
        update(&mut model, ClusterMsg::resume(0));
    }
    let list = model.run().outline().step_list();
    assert_eq!(
        (list.rows.last().unwrap().number, list.unlisted[0] + list.rows.len()),
        (Some(202), 202)
    );
}

#[test]
fn every_choice_of_every_action_adds_a_step() {
    let eventful = |link| {
        let mut model = workbench(link);
        for (client, msg) in
            [(ALICE, ClientMsg::Put), (BOB, ClientMsg::Put), (ALICE, ClientMsg::Get)]
        {
            request(&mut model, client, msg);
        }
        update(&mut model, ClusterMsg::Crash(4));
        update(&mut model, ClusterMsg::pause(5));
        model
    };
    let mut unused = Action::VARIANTS.to_vec();
    unused.retain(|it| ![Action::Heal, Action::AddClient, Action::Place].contains(it));
    for link in ["workbench", "preset=mysql&nodes=6"] {
        for action in unused.clone() {
            let mut model = eventful(link);
            let msg = match Offered::of(model.run(), action) {
                Offered::AtOnce(msg) => Some(msg),
                Offered::Choices(all) if all.is_empty() => continue,
                Offered::Choices(mut all) => all.pop().map(|it| it.1),
                Offered::Form => None,
            };
            unused.retain(|it| *it != action);
            if let Some(msg) = msg {
                update(&mut model, msg);
                assert!(
                    rows(&model).len() == 6 || model.run().forms().put_choice().is_some(),
                    "{action:?}"
                );
            }
        }
    }
    assert_eq!(unused, []);
}

#[test]
fn a_row_has_its_part_of_the_sequence_view() {
    let mut model = merged_siblings();
    update(&mut model, crate::app::ViewMsg::ShowView(crate::depiction::StageView::Sequence));
    let sequence = model.depiction().stage.sequence.clone().expect("a diagram");
    for (row, request) in rows(&model).iter().zip(requests(&model)) {
        let area = sequence.area_of(&row.events);
        let reply = sequence.x_of(request.completed_event.expect("a reply"));
        assert_eq!(row.request.map(OpId), Some(request.op));
        assert_eq!(
            (area.left..=area.left + area.width).contains(&reply),
            reply >= sequence.window.left
        );
    }
}

#[test]
fn a_slow_node_delays_a_put_that_needs_it() {
    let duration = |is_slow: bool| {
        let mut model = workbench("w=3&sloppy=off");
        let Offered::Choices(nodes) = Offered::of(model.run(), Action::Slow) else { panic!() };
        if is_slow {
            click(&mut model, nodes[3].1.clone());
        }
        request(&mut model, ALICE, ClientMsg::Put);
        let put = requests(&model).pop().expect("a put");
        put.completed_at.expect("a reply").since(put.invoked_at)
    };
    assert!(duration(true) > duration(false));
}
