//! Waiting as a step of the workbench.

use crate::app::{
    BranchMsg, ClientMsg, ClusterDraft, ClusterMsg, FileMsg, Model, Msg, TimeMsg, WaitMsg, update,
};
use crate::check::why::{Change, Fact, Inquiry, Question, Rule};
use crate::depiction::{CardTone, Cure, Headline, Mark};
use crate::dynamo::ids::NodeId;
use crate::text::log::{self, Lapses};
use crate::text::page::pieces::no_hint;
use crate::time::SimDuration;

const MINUTE: SimDuration = SimDuration::from_s(60);
const TEN_DAYS: SimDuration = SimDuration::from_s(864_000);

fn act(model: &mut Model, msg: impl Into<Msg>) {
    update(model, msg);
    update(model, TimeMsg::JumpToEnd);
}

fn wait(model: &mut Model, length: SimDuration) {
    update(model, Msg::Wait(WaitMsg(length)));
}

fn headline(model: &Model) -> Headline {
    model.depiction().headline.clone().expect("a headline")
}

/// Returns a cluster in which C is down and has missed a delete.
fn after_missed_delete() -> Model {
    let mut model = Model::new();
    update(&mut model, FileMsg::OpenText("preset=cassandra&values=numbers&nodes=3".to_owned()));
    update(&mut model, Msg::Client(0, ClientMsg::ChooseCoordinator(Some(0))));
    act(&mut model, Msg::Client(0, ClientMsg::Put));
    act(&mut model, ClusterMsg::Crash(2));
    act(&mut model, Msg::Client(0, ClientMsg::Delete));
    model
}

fn expired_copies(model: &Model) -> usize {
    let depiction = model.depiction();
    depiction.stage.nodes.iter().flat_map(|node| &node.holds).filter(|it| it.is_expired).count()
}

#[test]
fn a_wait_ends_at_once_and_shows_what_expired() {
    let mut model = after_missed_delete();
    let before = model.time();
    assert_eq!(expired_copies(&model), 0);
    wait(&mut model, TEN_DAYS);
    assert_eq!(model.time(), before + TEN_DAYS);
    assert!(!model.is_moving());
    let lapsed = log::lapsed(Lapses { tombstones: 2, hints: 1, ..Lapses::default() });
    assert!(headline(&model).text.ends_with(&lapsed.expect("words")), "{}", headline(&model).text);
    assert_eq!(expired_copies(&model), 2);

    act(&mut model, ClusterMsg::restart(2));
    act(&mut model, Msg::Client(1, ClientMsg::AskOnce(2, Box::new(ClientMsg::Get))));
    let (Headline { text, tone, .. }, c) =
        (headline(&model), model.history().world().names().node(NodeId(2)));
    assert!(text.starts_with(&log::deleted_but_back("Bob", "“1”", 2, &[c])), "{text}");
    assert_eq!(tone, CardTone::Warning);
}

#[test]
fn undo_takes_a_wait_back() {
    let mut model = after_missed_delete();
    let before = model.time();
    wait(&mut model, TEN_DAYS);
    update(&mut model, BranchMsg::Undo);
    assert_eq!((model.time(), expired_copies(&model)), (before, 0));
    update(&mut model, BranchMsg::Redo);
    assert_eq!((model.time(), expired_copies(&model)), (before + TEN_DAYS, 2));
}

#[test]
fn a_wait_in_the_past_starts_there() {
    let mut model = after_missed_delete();
    let commands = model.history().commands().len();
    let last = model.history().world().trace_length() - 1;
    act(&mut model, ClusterMsg::restart(2));
    update(&mut model, TimeMsg::SeekToEvent(last));
    let past = model.time();
    wait(&mut model, MINUTE);
    assert_eq!(model.time(), past + MINUTE);
    assert_eq!(model.history().commands().len(), commands + 2, "the restart stays as a later step");
    assert!(headline(&model).text.ends_with(log::NOTHING_LAPSED), "{}", headline(&model).text);
}

#[test]
fn playback_crosses_a_recorded_wait_in_moments() {
    let mut model = after_missed_delete();
    let before = model.time();
    wait(&mut model, TEN_DAYS);
    update(&mut model, TimeMsg::SeekTo(before));
    update(&mut model, TimeMsg::Play);
    for _ in 0..600 {
        update(&mut model, TimeMsg::Frame(16_667));
    }
    assert!(model.time() >= before + TEN_DAYS, "{}", model.time());
}

#[test]
fn a_stale_reads_headline_leads_with_its_value_and_the_card_shows_it() {
    for length in [MINUTE, TEN_DAYS] {
        let mut model = after_missed_delete();
        wait(&mut model, length);
        act(&mut model, ClusterMsg::Crash(0));
        if length == MINUTE {
            act(&mut model, ClusterMsg::Crash(1));
            act(&mut model, ClusterMsg::SetQuorum { n: 3, r: 1, w: 2 });
        }
        act(&mut model, ClusterMsg::restart(2));
        update(&mut model, Msg::Client(1, ClientMsg::ChooseCoordinator(Some(2))));
        act(&mut model, Msg::Client(1, ClientMsg::Get));
        let text = headline(&model).text;
        assert!(crate::text::page::workbench::split(&text).0.contains("“1”"), "{text}");
        let depiction = model.depiction();
        let has_value = |mark: &Mark| matches!(mark, Mark::Text(it) if it.text.ends_with('1'));
        assert!(depiction.stage.clients[1].marks.iter().any(has_value), "{text}");
    }
}

fn after_wipe_and_wait(link: &str) -> (Model, NodeId) {
    let mut model = Model::new();
    update(&mut model, FileMsg::OpenText(link.to_owned()));
    act(&mut model, Msg::Client(0, ClientMsg::Put));
    let holder =
        model.depiction().stage.nodes.iter().find(|it| !it.holds.is_empty()).map(|it| it.id);
    let holder = holder.expect("a replica");
    act(&mut model, ClusterMsg::wipe(holder));
    wait(&mut model, TEN_DAYS);
    (model, NodeId(holder))
}

#[test]
fn a_wait_without_repair_offers_the_anti_entropy_that_we_switched_off() {
    let (mut model, wiped) = after_wipe_and_wait("anti_entropy=off");
    let question = headline(&model).question.expect("a question");
    assert!(matches!(question, Question::Missing { node, .. } if node == wiped));
    let mut inquiry = Inquiry::new(model.history(), model.time(), question).expect("an inquiry");
    while !inquiry.is_done() {
        inquiry.advance(model.history(), u32::MAX);
    }
    let mut steps = inquiry.steps().expect("steps").iter();
    assert!(steps.any(|it| matches!(it.fact, Fact::Without(Rule::AntiEntropy(_)))));
    let first = inquiry.alternatives().next().map(|it| it.0);
    assert!(matches!(first, Some(Change::Rule(Rule::AntiEntropy(_)))), "{first:?}");

    assert!(headline(&model).text.ends_with("We switched anti-entropy off."));
    let messages = model.cure_offer().expect("an offer").messages;
    let [switch, play] = messages.try_into().expect("two messages");
    update(&mut model, switch);
    super::live::click(&mut model, play);
    assert!(!model.depiction().stage.nodes[usize::from(wiped.0)].holds.is_empty());
    assert!(model.cure_offer().is_none());
}

#[test]
fn a_system_that_runs_no_anti_entropy_names_it_but_gets_no_offer() {
    let (model, _) = after_wipe_and_wait("preset=cassandra");
    assert_eq!(headline(&model).cure, Some(Cure::AntiEntropy));
    assert!(model.cure_offer().is_none());
}

#[test]
fn a_replica_says_that_it_got_no_hint_until_it_has_the_write() {
    let says_so = |model: &Model| {
        let depiction = model.depiction();
        let mut marks = depiction.stage.nodes[2].marks.iter();
        let notes = [true, false].map(|is_down| no_hint(SimDuration::from_s(3 * 3_600), is_down));
        marks.any(|mark| {
            matches!(mark, Mark::Text(it) if notes.iter().flatten().any(|note| it.text.contains(note)))
        })
    };
    let mut model = after_missed_delete();
    assert!(!says_so(&model));
    wait(&mut model, SimDuration::from_s(86_400));
    act(&mut model, Msg::Client(0, ClientMsg::Put));
    assert!(says_so(&model));
    act(&mut model, ClusterMsg::restart(2));
    wait(&mut model, MINUTE);
    assert!(says_so(&model));
    act(&mut model, Msg::Client(1, ClientMsg::AskOnce(2, Box::new(ClientMsg::Get))));
    assert!(!says_so(&model));
}

#[test]
fn setup_offers_riak_the_partitions_that_its_ring_gets() {
    let mut model = Model::new();
    update(&mut model, FileMsg::OpenText("preset=riak".to_owned()));
    let tokens_on_ring = |model: &Model| model.history().world().cluster().view.ring.tokens().len();
    for size in [64, 128, 16, 64] {
        let choices = model.system().partitions.clone().expect("sizes").choices;
        let (_, tokens) = choices.iter().find(|it| it.0 == size).expect("a choice");
        let draft = ClusterDraft { tokens: tokens.to_string(), ..ClusterDraft::default() };
        update(&mut model, FileMsg::BuildCluster(draft));
        assert_eq!(tokens_on_ring(&model), usize::from(size));
    }
}
