//! The headline names the cause of an outcome.

use crate::app::{ClientMsg, ClusterMsg, FileMsg, Model, Msg, TimeMsg, WhyMsg, update};
use crate::depiction::{End, Size};
use crate::tests::it::stage_boxes::faults;
use crate::tests::snapshot;

/// Runs each action to completion. In the default cluster, B, C and D are the cart's replicas.
fn after(actions: &[Msg]) -> Model {
    let mut model = Model::new();
    for action in actions {
        update(&mut model, action.clone());
        update(&mut model, TimeMsg::JumpToEnd);
    }
    model
}

#[test]
fn outcomes_name_their_causes() {
    let put = || Msg::Client(0, ClientMsg::AskOnce(2, Box::new(ClientMsg::Put)));
    let all_copies = |is_sloppy| {
        let rules = [
            ClusterMsg::SetQuorum { n: 3, r: 2, w: 3 },
            ClusterMsg::SetSloppy(is_sloppy),
            ClusterMsg::Crash(1),
        ];
        rules.map(Msg::from).into_iter().chain([put()]).collect()
    };
    let groups = vec![[0, 1, 3, 4, 5].map(End::Node).to_vec(), vec![End::Node(2), End::Client(0)]];
    let mysql = |faults: &[ClusterMsg]| {
        let start = [FileMsg::ChoosePreset("mysql").into(), Msg::Client(0, ClientMsg::Put)];
        start.into_iter().chain(faults.iter().cloned().map(Msg::from)).collect::<Vec<_>>()
    };
    let write = || vec![Msg::Client(0, ClientMsg::Put)];
    let (kill, promote) = (ClusterMsg::Crash(0), ClusterMsg::promote(1, true));
    let lonely_write = [mysql(&[ClusterMsg::Crash(1)]), write()].concat();
    let failover = [ClusterMsg::restart(1), promote.clone()].map(Msg::from).to_vec();
    let cases = [
        ("a dead leader", mysql(std::slice::from_ref(&kill)), "leader"),
        ("a promotion", mysql(&[kill.clone(), promote]), "leader"),
        ("a dead follower", lonely_write.clone(), "leader"),
        (
            "a discarded write",
            [lonely_write, vec![kill.into()], failover, vec![ClusterMsg::Follow(2).into()]]
                .concat(),
            "1 write",
        ),
        ("a stand-in", all_copies(true), " B"),
        ("no stand-in", all_copies(false), " B"),
        (
            "a one-way cut",
            vec![ClusterMsg::Partition { groups, one_way: true }.into(), put()],
            "partition",
        ),
        ("a join", vec![put(), ClusterMsg::AddNode.into()], "G"),
        (
            "a read after a lost write",
            vec![
                FileMsg::OpenText("example=fast-clock".into()).into(),
                Msg::Client(1, ClientMsg::Get),
            ],
            "+5 s",
        ),
    ];
    for (name, actions, cause) in cases {
        let text = after(&actions).depiction().headline.clone().expect("a headline").text;
        snapshot::sentence(&format!("headlines: {name}"), &text, &[cause]);
    }
}

#[test]
fn siblings_fit_the_cards_of_the_narrowest_phone() {
    let mut model = Model::new();
    update(&mut model, FileMsg::OpenText("example=two-carts&at=390000".into()));
    model.resize_stage(Size { width: 3_200, height: 2_550 });
    assert_eq!(faults(&model.depiction().stage), [""; 0]);
}

#[test]
fn why_asks_about_the_headline() {
    let put = |client, item: &str| {
        [ClientMsg::AddItem(item.into()), ClientMsg::Put].map(|it| Msg::Client(client, it))
    };
    let (get, delete) =
        (|client| Msg::Client(client, ClientMsg::Get), Msg::Client(1, ClientMsg::Delete));
    let then = |more: &[Msg]| [&put(0, "tea"), more].concat();
    let cassandra =
        |steps: Vec<Msg>| [vec![FileMsg::ChoosePreset("cassandra").into()], steps].concat();
    let [kill_b, kill_c] = [1, 2].map(|node| Msg::from(ClusterMsg::Crash(node)));
    let cases = [
        ("a put", then(&[]), Some("reply"), vec![]),
        ("a crash", then(std::slice::from_ref(&kill_b)), None, vec![]),
        ("a conflict", then(&put(1, "jam")), Some("copy"), vec![]),
        ("a read of a cart and a tombstone", then(&[delete, get(0)]), Some("reply"), vec![]),
        ("a join", then(&[ClusterMsg::AddNode.into()]), Some("replica"), vec![]),
        (
            "a lost update",
            cassandra(then(&put(1, "jam"))),
            Some("lost-update"),
            vec!["lost-update"],
        ),
        (
            "a stored hint",
            [vec![kill_b.clone(), kill_c], then(&[])].concat(),
            Some("reply"),
            vec![],
        ),
        (
            "a delivered hint",
            [vec![kill_b], then(&[ClusterMsg::restart(1).into()])].concat(),
            Some("catch-up"),
            vec![],
        ),
    ];
    for (name, actions, question, verdicts) in cases {
        let mut model = after(&actions);
        assert_eq!(
            model.verdicts().iter().map(|line| line.kind).collect::<Vec<_>>(),
            verdicts,
            "{name}"
        );
        let headline = model.depiction().headline.clone().expect("a headline");
        assert_eq!(headline.question.map(<&str>::from), question, "{name}: {}", headline.text);
        update(&mut model, WhyMsg::AskAboutStage);
        assert_eq!(
            model.run().overlays().why().map(|panel| panel.asked.question),
            headline.question,
            "{name}"
        );
        snapshot::sentence(&format!("headlines: subject, {name}"), &headline.text, &[]);
    }
}
