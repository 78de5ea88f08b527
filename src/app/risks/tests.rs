mod own_run;
mod settings;

use super::ShowRisk;
use crate::app::story::StoryMsg;
use crate::app::tests::run_forks;
use crate::app::{
    BranchMsg, ClientMsg, ClusterMsg, CompareMsg, FileMsg, Model, Msg, Panel, TimeMsg, ViewMsg,
    WhyMsg, update,
};
use crate::check::risks::{Fault, Risk, RiskAnswer};
use crate::depiction::{Size, StageNeeds, StageView, ValueKind};
use crate::dynamo::ids::Endpoint;
use crate::dynamo::message::{ClientReply, Outcome, RequestBody};
use crate::dynamo::quorum::level::Level;
use crate::dynamo::quorum::plan::Replica;
use crate::effort;
use crate::sim::history::History;
use crate::sim::trace::TraceKind;
use crate::text::page::sequence;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use strum::VariantArray;

/// The presenter view's stage at 1280 x 720, alone and beside the panel, in tenths of a pixel.
const PRESENTED: [Size; 2] =
    [Size { width: 12_800, height: 5_770 }, Size { width: 8_730, height: 5_770 }];

/// The stage's size above the panel on a 390 x 664 phone screen, in tenths of a pixel.
const PHONE: Size = Size { width: 3_900, height: 3_560 };

fn page(link: &str) -> Model {
    let mut model = Model::new();
    update(&mut model, FileMsg::OpenText(link.to_owned()));
    update(&mut model, TimeMsg::JumpToEnd);
    assert!(!model.outbox.notices.has_error(), "{link}: {:?}", model.notices());
    model
}

fn file(cluster: &Value, script: &Value) -> String {
    json!({"version": 1, "cluster": cluster, "clients": ["Zoë"], "script": script}).to_string()
}

fn answers(model: &mut Model) -> Vec<RiskAnswer> {
    update(model, ViewMsg::OpenPanel(Panel::Risks));
    while model.risk_panel().is_some_and(|it| it.is_searching) {
        update(model, CompareMsg::Work);
    }
    let panel = model.risk_panel().expect("an open panel");
    assert_eq!(panel.rows.len(), Risk::VARIANTS.len(), "{:?}", panel.notes);
    panel.rows.iter().map(|it| it.answer).collect()
}

fn show(model: &mut Model, risk: Risk) {
    answers(model);
    update(model, ShowRisk(risk));
    for _ in 0..100_000 {
        if !model.is_moving() {
            return;
        }
        update(model, TimeMsg::Frame(100_000));
    }
    panic!("{risk:?} never ends");
}

/// A request as its client saw it. Its start and end are given as trace event numbers.
struct Exchange {
    client: u16,
    began: u32,
    written: Option<String>,
    /// The reply's trace event and the values in it. `None` unless the request succeeded.
    reply: Option<(u32, BTreeSet<String>)>,
}

fn exchanges(run: &History) -> Vec<Exchange> {
    let text = crate::text::log::value;
    let reply = |op| {
        run.whole_trace().iter().find_map(|event| match &event.kind {
            TraceKind::Answered(_, reply, true)
                if reply.op == op && reply.outcome == Outcome::Ok =>
            {
                let ClientReply { record, .. } = &**reply;
                Some((event.number, record.iter().flat_map(|it| it.values()).map(text).collect()))
            }
            _ => None,
        })
    };
    let requests = run.whole_trace().iter().filter_map(|event| {
        let TraceKind::Invoked(request, _) = &event.kind else { return None };
        let written = if let RequestBody::Put { value, .. } = &request.ask {
            Some(text(value))
        } else {
            None
        };
        Some(Exchange {
            client: request.client.0,
            began: event.number,
            written,
            reply: reply(request.op),
        })
    });
    requests.collect()
}

fn stored(run: &History) -> BTreeSet<String> {
    let world = run.edge_world();
    let mut values = BTreeSet::new();
    for (host, (_, key)) in
        world.hosts().iter().flat_map(|host| world.names().keys().map(move |key| (host, key)))
    {
        let store = host.node.store();
        let hints = store.hinted().map(|it| it.2).chain(store.hints().iter().map(|it| &it.record));
        let copies = hints.chain(store.get(key.id, Replica::own(host.node.id())));
        values.extend(copies.flat_map(|it| it.values()).map(crate::text::log::value));
    }
    values
}

/// Returns true if the example's replies and stored copies show the risk, without using the checkers. In every example,
/// the value 2 is put after the value 1.
fn has_happened(risk: Risk, run: &History) -> bool {
    let all = exchanges(run);
    let last = all.last().expect("a request");
    let ended_before = |it: &&Exchange| it.reply.as_ref().is_some_and(|(end, _)| *end < last.began);
    let misses = |value: &str| {
        last.written.is_none() && last.reply.as_ref().is_some_and(|it| !it.1.contains(value))
    };
    let saved = || all.iter().filter(|it| it.reply.is_some()).filter_map(|it| it.written.as_ref());
    match risk {
        Risk::PutFails => last.written.is_some() && last.reply.is_none(),
        Risk::GetFails => last.written.is_none() && last.reply.is_none(),
        Risk::StaleRead => all
            .iter()
            .filter(ended_before)
            .filter_map(|it| it.written.as_deref())
            .next_back()
            .is_some_and(misses),
        Risk::BackInTime => all.iter().filter(ended_before).any(|it| {
            let has_read =
                it.written.is_none() && it.reply.as_ref().is_some_and(|it| it.1.contains("2"));
            it.client == last.client && has_read && misses("2")
        }),
        Risk::LostUpdate => {
            let has_two_writers = all[0].client != all[1].client && saved().count() == 2;
            has_two_writers && saved().any(|it| stored(run).iter().all(|cart| !cart.contains(it)))
        }
        Risk::LostWrite => {
            saved().next_back().is_some_and(|it| !stored(run).contains(it) && misses(it))
        }
    }
}

fn clusters() -> Vec<Value> {
    let nodes = json!(["Oslo", "Lima", "Pune", "Graz", "Kobe", "Cork"]);
    let mut all = Vec::new();
    for preset in ["dynamo", "riak", "cassandra", "dynamodb", "mysql"] {
        all.push(json!({"preset": preset, "nodes": nodes}));
    }
    for (r, w) in (1..=3).flat_map(|r| (1..=3).map(move |w| (r, w))) {
        let quorum = json!({"n": 3, "r": r, "w": w});
        all.extend(
            ["strict", "sloppy"]
                .map(|mode| json!({"nodes": nodes, "quorum": quorum, "quorum_mode": mode})),
        );
        all.push(json!({"preset": "cassandra", "nodes": nodes, "quorum": quorum}));
    }
    all
}

#[test]
fn the_example_of_a_vanished_put_ends_under_that_loss() {
    let mut model = page("workbench");
    show(&mut model, Risk::LostWrite);
    let headline = model.depiction().headline.clone().expect("a headline");
    let is_loss = matches!(headline.question, Some(crate::check::why::Question::LostWrite(_)));
    assert!(is_loss && !headline.text.starts_with("Stale read"), "{headline:?}");
}

#[test]
fn each_example_replays_from_its_link_and_shows_what_it_claims() {
    for cluster in effort::thinned(clusters(), 3) {
        let mut model = page(&file(&cluster, &json!([])));
        update(&mut model, ViewMsg::Enlarge(true));
        model.run.selection.needs = StageNeeds { controls: false, least_letters: 189 };
        for (risk, answer) in Risk::VARIANTS.iter().copied().zip(answers(&mut model)) {
            show(&mut model, risk);
            let case = format!("{risk:?} of {cluster}");
            let replayed = page(&model.link());
            assert!(replayed.notices().is_empty(), "{case}: {:?}", replayed.notices());
            assert_eq!(
                has_happened(risk, replayed.history()),
                matches!(answer, RiskAnswer::Yes(..)),
                "{case}"
            );
            assert!(
                model.run().outline().step_list().rows.len() <= 10
                    && model.run().editing().lock().is_none(),
                "{case}"
            );
            let [alone, beside] = PRESENTED.map(|size| {
                model.resize_stage(size);
                model.depiction().stage.sequence.clone().expect("the Sequence view")
            });
            assert_eq!(alone.offset_max, 0, "{case}");
            let is_preset = cluster.get("quorum").is_none();
            assert!(!is_preset || beside.hidden == [0, 0], "{case}");
            if risk == Risk::BackInTime && matches!(answer, RiskAnswer::Yes(..)) {
                let picture = crate::export::svg(&model.depiction());
                let marks = [sequence::WENT_BACK, sequence::read(true)[1]];
                assert!(marks.iter().any(|it| picture.contains(it)), "{case}");
            }
            assert_eq!(model.history().world().names().nodes[0].as_ref(), "Oslo");
        }
    }
}

#[test]
fn a_phone_shows_the_whole_of_each_example() {
    for mode in ["sloppy", "strict"] {
        let cluster = json!({"nodes": 6, "quorum_mode": mode});
        let mut model = page(&json!({"version": 1, "cluster": cluster}).to_string());
        model.resize_stage(PHONE);
        for &risk in Risk::VARIANTS {
            show(&mut model, risk);
            let diagram = model.depiction().stage.sequence.clone().expect("the Sequence view");
            assert_eq!((diagram.offset_max, diagram.hidden), (0, [0, 0]), "{risk:?}, {mode}");
        }
    }
}

#[test]
fn a_count_is_what_its_example_takes_away() {
    use crate::sim::command::Command;
    for cluster in effort::thinned(clusters(), 3) {
        let mut model = page(&file(&cluster, &json!([])));
        for (at, risk) in [(0, Risk::PutFails), (1, Risk::GetFails), (5, Risk::LostWrite)] {
            show(&mut model, risk);
            let taken = model.history().commands().iter().rev().find_map(|it| match &*it.command {
                Command::Kill(nodes) | Command::Wipe(nodes, _) => Some(nodes.len()),
                _ => None,
            });
            let report =
                model.risks.known.as_ref().and_then(|it| it.report.as_ref()).expect("a report");
            assert_eq!(report.assessments()[at].count, taken, "{risk:?} of {cluster}");
        }
    }
}

#[test]
fn the_answers_follow_the_settings_and_a_closed_panel_keeps_none() {
    let mut model = Model::new();
    assert!(model.risks.known.is_none());
    assert!(matches!(answers(&mut model)[2], RiskAnswer::Yes(Fault::Mild, _)));
    update(&mut model, ClusterMsg::SetSloppy(false));
    assert!(matches!(answers(&mut model)[2], RiskAnswer::No(_)));
    update(&mut model, Msg::Client(0, ClientMsg::Put));
    update(&mut model, TimeMsg::JumpToEnd);
    update(&mut model, ClusterMsg::SetQuorum { n: 3, r: 1, w: 2 });
    assert!(matches!(answers(&mut model)[2], RiskAnswer::Yes(..)));
    update(&mut model, BranchMsg::Undo);
    assert!(matches!(answers(&mut model)[2], RiskAnswer::No(_)));
    update(&mut model, ViewMsg::OpenPanel(Panel::Home));
    assert!(model.risks.known.is_none());
}

#[test]
fn undo_returns_to_the_users_run_after_any_examples_and_edits() {
    for has_put in [false, true] {
        let mut model = Model::new();
        update(&mut model, ClusterMsg::SetSloppy(false));
        update(&mut model, ClusterMsg::SetQuorum { n: 3, r: 1, w: 2 });
        if has_put {
            update(&mut model, Msg::Client(0, ClientMsg::Put));
            update(&mut model, TimeMsg::JumpToEnd);
        }
        let own = model.saved_run();
        show(&mut model, Risk::PutFails);
        show(&mut model, Risk::StaleRead);
        assert_eq!(
            (model.shown_risk(), model.values()),
            (Some(Risk::StaleRead), ValueKind::Numbers)
        );
        let higher_r =
            || StoryMsg::FromStart(Box::new(ClusterMsg::SetQuorum { n: 3, r: 2, w: 2 }.into()));
        update(&mut model, higher_r());
        assert!(!has_happened(Risk::StaleRead, model.history()) && model.shown_risk().is_none());
        update(&mut model, BranchMsg::Undo);
        assert!(has_happened(Risk::StaleRead, model.history()));
        if has_put {
            update(&mut model, higher_r());
            show(&mut model, Risk::BackInTime);
        }
        update(&mut model, BranchMsg::Undo);
        assert_eq!((model.saved_run(), model.values()), (own, ValueKind::Carts));
        assert_eq!(model.run.selection.view, StageView::default());
    }
}

#[test]
fn an_example_that_the_user_has_continued_is_kept() {
    let mut model = page("example=two-carts");
    show(&mut model, Risk::StaleRead);
    update(&mut model, Msg::Client(0, ClientMsg::Get));
    update(&mut model, TimeMsg::JumpToEnd);
    let continued = model.saved_run();
    show(&mut model, Risk::LostWrite);
    update(&mut model, BranchMsg::Undo);
    assert_eq!(model.saved_run(), continued);
}

#[test]
fn the_examples_use_the_members_that_the_run_has_come_to() {
    let racks = json!({"east": {"n": 2, "racks": {"r1": ["A", "B"], "r2": ["C", "G"]}}, "west": {"n": 2, "racks": {"r3": ["D", "E"]}}});
    let tokens = json!({"A": 10, "B": 30, "C": 50, "D": 70, "E": 90});
    let five = json!(["A", "B", "C", "D", "E"]);
    let script = json!([{"join": ["G"]}, {"advance": "20s"}, {"leave": ["A"]}, {"advance": "20s"}]);
    for cluster in [
        json!({"nodes": 5}),
        json!({"nodes": 5, "preset": "mysql", "leader": "B"}),
        json!({"nodes": 5, "preference": {"*": ["A", "B", "C"]}}),
        json!({"nodes": five, "ring": {"from": 0, "to": 99}, "tokens": tokens, "positions": {"k": 5}}),
        json!({"preset": "cassandra", "nodes": five, "data_centers": racks}),
    ] {
        let mut model = page(&file(&cluster, &script));
        let policy = model.history().world().cluster().policy.clone();
        show(&mut model, Risk::PutFails);
        let world = model.history().world();
        let names = BTreeSet::from_iter(
            world
                .cluster()
                .view
                .members
                .iter()
                .map(|it| &**world.names().endpoint(Endpoint::Node(*it))),
        );
        assert_eq!(names, BTreeSet::from(["B", "C", "D", "E", "G"]), "{cluster}");
        assert_eq!(world.cluster().policy.quorum, policy.quorum, "{cluster}");
    }
}

#[test]
fn every_scene_and_saved_scenario_gets_its_answers() {
    let folder = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/scenarios");
    let mut paths = Vec::from_iter(std::fs::read_dir(folder).unwrap().map(|it| it.unwrap().path()));
    paths.retain(|it| it.extension().is_some_and(|it| it == "json"));
    paths.sort();
    let files = effort::sample(paths, effort::small_or(40, 5), 0)
        .map(|it| std::fs::read_to_string(it).unwrap());
    for text in
        crate::app::examples::LECTURE.iter().map(|it| it.example.text.to_owned()).chain(files)
    {
        let scenario = crate::scenario::parse(&text).expect("a scenario");
        let run = crate::scenario::play(&scenario).history;
        let report = super::RiskReport::begin(&scenario, run.edge_world(), "x");
        // MySQL keeps its W when followers leave, but no run can start like that.
        let quorum = run.edge_world().cluster().policy.quorum;
        if matches!(quorum.w, Level::Count(w) if w > quorum.n) {
            assert!(report.is_err(), "{text}");
            continue;
        }
        let report = report.unwrap_or_else(|problem| panic!("{problem}: {text}")).finished();
        assert_eq!(
            report.start.setup().policy.quorum,
            run.edge_world().cluster().policy.quorum,
            "{text}"
        );
        for file in report.assessments().iter().filter_map(|it| report.file(it)) {
            let example = serde_json::to_string(&file).unwrap();
            assert!(crate::scenario::parse(&example).is_ok(), "{example}");
        }
    }
}

#[test]
fn a_headline_names_the_stand_in_that_counted() {
    let headline =
        |model: &Model| model.depiction().headline.as_ref().expect("a headline").text.to_string();
    let mut model = page(&file(&clusters()[0], &json!([])));
    show(&mut model, Risk::StaleRead);
    let ledger = crate::sim::ledger::Ledger::of(model.history().trace());
    let put = ledger.iter().next().expect("a put");
    let stand_in = put.told_by.iter().find(|it| it.is_stand_in()).expect("a stand-in");
    assert!(headline(&model).contains(&**model.history().world().names().node(stand_in.holder)));
}

#[test]
fn a_what_if_lists_an_unfinished_put_as_both_pictures_end() {
    let cluster = json!({"nodes": 6, "quorum_mode": "strict"});
    let mut model = page(&file(&cluster, &json!([])));
    show(&mut model, Risk::BackInTime);
    let report = model.risks.known.as_ref().and_then(|it| it.report.as_ref()).expect("a report");
    let backward = report.assessments().iter().find(|it| it.risk == Risk::BackInTime);
    let note = backward.and_then(super::words::not_strong).expect("a note");
    assert_eq!(model.risk_panel().expect("an open panel").notes, [note]);
    update(&mut model, WhyMsg::AskAboutStage);
    run_forks(&mut model);
    update(&mut model, WhyMsg::Compare(0));
    run_forks(&mut model);
    let outcomes = &model.run().overlays().comparison().expect("two runs").outcomes;
    let [put, _, last] = &outcomes[..] else { panic!("{outcomes:?}") };
    assert_eq!(put.answers[0], put.answers[1]);
    assert_ne!(last.answers[0], last.answers[1]);
}

#[test]
fn an_example_offers_the_way_back_even_after_an_edit() {
    use crate::app::story::{RowEdit, StoryMsg};
    let mut model = page(&file(&json!({}), &json!([{"put": {"value": "7"}}])));
    let own = model.saved_run();
    show(&mut model, Risk::PutFails);
    assert_eq!(model.branches().undo.as_deref(), Some(crate::text::log::new_run()));
    let first = model.run().outline().step_list().rows[0].id;
    update(&mut model, StoryMsg::Edit(first, RowEdit::Remove));
    assert!(model.has_run_behind_example());
    update(&mut model, StoryMsg::BackToOwnRun);
    assert_eq!((model.saved_run(), model.has_run_behind_example()), (own, false));
}
