//! The data goes last. On small and odd stages, every lesson and scene keeps readable text, and what it's about.

use crate::app::examples::LECTURE;
use crate::app::{ClientMsg, ClusterMsg, FileMsg, LessonMsg, Model, Msg, TimeMsg, ViewMsg, update};
use crate::depiction::{
    Depiction, End, Label, LessonPart, Mark, NodeGlyph, NodeState, Point, Size, Stage, StageNeeds,
    StageView,
};
use crate::effort;
use crate::tests::it::stage_boxes::{STAGES, VIEWS, faults, stages, texts};
use crate::tests::scenarios::{files_of, read};
use rand_core::RngCore;
use rand_pcg::Pcg32;
use std::collections::BTreeMap;

type Room = (Size, bool, StageNeeds);

fn plain(width: u32, height: u32) -> Room {
    let [width, height] = [width, height].map(|it| i32::try_from(it * 10).expect("a small number"));
    (Size { width, height }, false, StageNeeds::default())
}

/// Adds more stage sizes to `rooms`: that of a lesson in a 360 x 560 window, and some random larger ones.
fn with_odd(mut rooms: Vec<Room>, dice: &mut Pcg32) -> Vec<Room> {
    rooms.push(plain(360, 213));
    let odd = |_| plain(360 + dice.next_u32() % 800, 213 + dice.next_u32() % 500);
    rooms.extend((0..10 / effort::stride()).map(odd));
    rooms
}

fn resize(model: &mut Model, (size, is_large, needs): Room) {
    update(model, ViewMsg::FitStage(size, needs));
    update(model, ViewMsg::Enlarge(is_large));
}

fn value_lines(node: &NodeGlyph) -> Vec<&str> {
    texts(&node.marks).filter(|it| it.role == "value").map(|it| &*it.text).collect()
}

/// Returns true if the node's card shows every item of its short values (up to three items). A sibling may instead show
/// only how it differs, with + and −.
fn is_whole(node: &NodeGlyph) -> bool {
    let shown = value_lines(node).join(" ");
    let mut named = node.holds.iter().take(if node.holds.len() > 2 { 1 } else { 2 });
    named.all(|value| {
        let differs = value.writer.is_some() && shown.contains(['+', '−']);
        value.items.len() > 3 || differs || value.items.iter().all(|item| shown.contains(&**item))
    })
}

/// Returns true if the node's lane shows the items of its first value, or some of them and a count of the rest. Also true
/// if the node isn't running or holds nothing.
fn is_on_lane(node: &NodeGlyph, picture: &[&Label]) -> bool {
    let mut lane = picture
        .iter()
        .filter(|it| (it.area.middle().y - node.area.middle().y).abs() < node.area.height);
    let has_value = |label: &&Label| {
        let mut items = node.holds.iter().take(1).flat_map(|it| &it.items);
        if label.text.ends_with("more") {
            items.any(|it| label.text.contains(&**it))
        } else {
            items.all(|it| label.text.contains(&**it))
        }
    };
    node.state != NodeState::Up || node.holds.is_empty() || lane.any(has_value)
}

/// Returns the texts that the view's picture must have, from the depiction's panels and counts.
fn expected(depiction: &Depiction) -> Vec<String> {
    let stage = &depiction.stage;
    match stage.view {
        StageView::Keys => stage
            .drawing
            .bars
            .iter()
            .filter(|bar| bar.keys > 0)
            .map(|bar| bar.keys.to_string())
            .collect(),
        StageView::Versions => {
            let live = depiction.versions.versions.iter().filter(|it| it.live && !it.mixed);
            live.flat_map(|it| {
                it.clock
                    .entries
                    .iter()
                    .map(|entry| entry.actor.to_string() + ":" + &entry.counter.to_string())
            })
            .collect()
        }
        // `gossip_view.rs` checks the description against the engine.
        StageView::Gossip => {
            let words: Vec<&str> = stage.drawing.description.split(' ').collect();
            let count = words.windows(3).find(|it| it[1] == "of" && it[0].parse::<u16>().is_ok());
            Vec::from_iter(count.map(|it| it.join(" ")))
        }
        _ => Vec::new(),
    }
}

/// Returns true if a clock's entry, such as "Sx:2", is a 2 in the column that is headed Sx.
fn is_in_table(entry: &str, picture: &[&Label]) -> bool {
    let Some((actor, counter)) = entry.split_once(':') else { return false };
    let places = |text| picture.iter().filter(move |it| &*it.text == text).map(|it| it.place);
    places(actor).any(|head| places(counter).any(|cell| cell.x == head.x && cell.y > head.y))
}

/// Returns true if a point is inside a polygon, given as an SVG path.
pub fn is_inside(path: &str, point: Point) -> bool {
    let numbers: Vec<f64> =
        path.split(['M', 'L', 'z', ' ']).filter_map(|it| it.parse().ok()).collect();
    let (x, y) = (f64::from(point.x) / 10.0, f64::from(point.y) / 10.0);
    let edges = numbers.chunks(2).zip(numbers.chunks(2).cycle().skip(1));
    let crossed = edges.filter(|(a, b)| {
        (a[1] > y) != (b[1] > y) && x < a[0] + (y - a[1]) / (b[1] - a[1]) * (b[0] - a[0])
    });
    crossed.count() % 2 == 1
}

/// Returns true if every node's disc stands on the tinted area of its own side of the partition, and on no other side's.
fn has_grounds(stage: &Stage) -> bool {
    let place = |node: &NodeGlyph| match stage.view {
        // The present is at the right end of a lane, and every replica has one.
        StageView::Sequence => node
            .replica
            .map(|_| Point { x: stage.size.width - node.area.width / 2, ..node.area.middle() }),
        _ => Some(node.area.middle()),
    };
    stage.nodes.iter().filter_map(|it| Some((it.group, place(it)?))).all(|(side, place)| {
        let mut under = stage.groups.iter().filter(|it| is_inside(&it.path, place)).peekable();
        side.is_none() || under.peek().is_some() && under.all(|it| Some(it.number) == side)
    })
}

fn losses(depiction: &Depiction) -> Vec<String> {
    let (stage, mut found) = (&depiction.stage, faults(&depiction.stage));
    let shapes = stage.drawing.below.iter().chain(&stage.drawing.above);
    let picture: Vec<_> =
        shapes.flat_map(|it| texts(&it.marks)).chain(stage.middle.iter()).collect();
    let cards =
        stage.nodes.iter().map(|it| &it.marks).chain(stage.clients.iter().map(|it| &it.marks));
    for label in cards.flat_map(|marks| texts(marks)).chain(picture.iter().copied()) {
        found.extend((label.size < 110).then(|| format!("a {} is too small", label.role)));
        found.extend(
            (label.text.ends_with('…') && &*label.text != "saving…")
                .then(|| format!("the {} {} is cut", label.role, label.text)),
        );
    }
    let has_picture = match stage.view {
        // A lesson's chart has dots, or the frame that awaits them.
        StageView::Load if stage.drawing.below.is_empty() => stage.drawing.marks().any(|it| {
            matches!(it, Mark::Box { role: "ghost", .. })
                || matches!(it, Mark::Path { path, role: "solid" } if !path.is_empty())
        }),
        // A track, its reads and its writes.
        StageView::Load => {
            stage.drawing.marks().filter(|it| matches!(it, Mark::Box { .. })).count()
                >= 3 * stage.nodes.len()
        }
        _ => !picture.is_empty(),
    };
    found.extend((!has_picture).then(|| "no picture".to_owned()));
    found.extend((!has_grounds(stage)).then(|| "a card is off its ground".to_owned()));
    let lacking = expected(depiction).into_iter().filter(|text| {
        picture
            .iter()
            .all(|it| !format!(" {} ", it.text.replace(',', "")).contains(&format!(" {text} ")))
    });
    let lacking = lacking.filter(|text| !is_in_table(text, &picture));
    found.extend(lacking.map(|text| format!("{text} is missing")));
    let holders =
        stage.nodes.iter().filter(|node| node.replica.is_some() || stage.view == StageView::Ring);
    found.extend(
        holders
            .filter(|node| match stage.view {
                // Until a visit is watched, it has a notice in place of its lanes.
                StageView::Sequence if depiction.strip.is_some() => false,
                StageView::Sequence => !is_on_lane(node, &picture),
                _ => !is_whole(node),
            })
            .map(|node| format!("{} reads {:?}", node.holds[0].text, value_lines(node))),
    );
    found
}

/// Draws the scene at each stage size in `rooms`, and records every drawing problem in `found`, with a description of where
/// it occurs.
fn check(model: &mut Model, rooms: Vec<Room>, name: &str, found: &mut BTreeMap<String, String>) {
    for room in rooms {
        resize(model, room);
        let depiction = model.depiction();
        let place =
            format!("{name} on {} x {}, {:?}", room.0.width, room.0.height, depiction.stage.view);
        found.extend(losses(&depiction).into_iter().map(|loss| (loss, place.clone())));
    }
}

#[test]
fn every_step_of_every_lesson_keeps_its_data() {
    let (mut dice, mut found) = (Pcg32::new(69, 1), BTreeMap::new());
    let mut rooms = stages(|row| vec![row.lesson[0]]);
    rooms.iter_mut().for_each(|room| room.2 = StageNeeds::default());
    for path in effort::thinned(files_of("lessons"), 40) {
        let mut model = Model::new();
        update(&mut model, FileMsg::OpenText(read(&path)));
        while !matches!(model.lesson().expect("a lesson").card.part, LessonPart::Ends(_)) {
            check(
                &mut model,
                with_odd(rooms.clone(), &mut dice),
                &format!("{:?}", path.file_stem()),
                &mut found,
            );
            update(&mut model, LessonMsg::Onward);
        }
    }
    assert!(found.is_empty(), "{found:#?}");
}

/// Checks that siblings still show their items on a cramped stage. At these sizes, a client's card and the partition's
/// border leave no room outside the ring for a stand-in's carts.
#[test]
fn a_cornered_sibling_keeps_its_items() {
    let mut found = BTreeMap::new();
    let mut model = Model::new();
    update(&mut model, FileMsg::OpenText(include_str!("../../lessons/tour.json").into()));
    while !matches!(model.lesson().expect("a lesson").card.part, LessonPart::Ends(_)) {
        let rooms = vec![plain(432, 259), plain(492, 322), plain(752, 220)];
        check(&mut model, rooms, "the tour", &mut found);
        update(&mut model, LessonMsg::Onward);
    }
    assert!(found.is_empty(), "{found:#?}");
}

#[test]
fn every_cue_of_every_scene_keeps_its_data_in_every_view() {
    let (mut dice, mut found) = (Pcg32::new(69, 2), BTreeMap::new());
    for name in effort::thinned(LECTURE.iter().map(|scene| scene.example.name), 20) {
        let mut model = crate::tests::it::playing::opened(&format!("example={name}"));
        loop {
            let (own, has_strip) =
                (model.depiction().stage.view, model.depiction().strip.is_some());
            let rooms =
                if has_strip { stages(|row| vec![row.above_strip]) } else { STAGES.clone() };
            for view in VIEWS.into_iter().filter(|view| *view != own).chain([own]) {
                update(&mut model, ViewMsg::ShowView(view));
                check(&mut model, with_odd(rooms.clone(), &mut dice), name, &mut found);
            }
            for room in rooms.into_iter().filter(|room| room.1) {
                resize(&mut model, room);
                found.extend(
                    (model.depiction().stage.size != room.0)
                        .then(|| (format!("{name} scrolls"), format!("{room:?}"))),
                );
            }
            if model.run().cues().lecture().expect("a scene").cue.is_none() {
                break;
            }
            update(&mut model, TimeMsg::Cue);
            if model.is_moving() {
                update(&mut model, TimeMsg::Cue);
            }
        }
    }
    assert!(found.is_empty(), "{found:#?}");
}

#[test]
fn replicas_keep_their_carts_in_any_system_of_any_size() {
    let (mut dice, mut found) = (Pcg32::new(69, 3), BTreeMap::new());
    for (preset, nodes) in [
        ("dynamo", 3),
        ("dynamo", 12),
        ("cassandra", 20),
        ("riak", 5),
        ("dynamodb", 9),
        ("mysql", 4),
        ("dynamo", 64),
    ] {
        let mut model =
            crate::tests::it::playing::opened(&format!("preset={preset}&nodes={nodes}"));
        for message in [
            ClientMsg::AddItem("marmalade".into()),
            ClientMsg::AddItem("tea".into()),
            ClientMsg::Put,
        ] {
            update(&mut model, Msg::Client(0, message));
        }
        update(&mut model, TimeMsg::JumpToEnd);
        assert!(
            model
                .depiction()
                .stage
                .nodes
                .iter()
                .flat_map(|it| &it.holds)
                .any(|it| it.items.len() == 3)
        );
        for view in [StageView::Ring, StageView::Quorum, StageView::Versions] {
            update(&mut model, ViewMsg::ShowView(view));
            check(
                &mut model,
                with_odd(STAGES.clone(), &mut dice),
                &format!("{nodes} of {preset}"),
                &mut found,
            );
        }
    }
    assert!(found.is_empty(), "{found:#?}");
}

#[test]
fn on_a_phone_a_cart_wraps_and_a_long_one_counts_the_rest() {
    for view in [StageView::Ring, StageView::Quorum, StageView::Versions] {
        let mut model = Model::new();
        resize(&mut model, plain(390, 300));
        update(&mut model, ViewMsg::ShowView(view));
        // The cart begins with milk.
        for (item, count) in
            ["bread", "tea", "rice", "beans", "jam", "oats", "salt", "figs"].into_iter().zip(2..)
        {
            update(&mut model, Msg::Client(0, ClientMsg::AddItem(item.into())));
            update(&mut model, Msg::Client(0, ClientMsg::Put));
            update(&mut model, TimeMsg::JumpToEnd);
            let depiction = model.depiction();
            let node =
                depiction.stage.nodes.iter().find(|it| it.replica == Some(1)).expect("a replica");
            let shown = value_lines(node).join(" ");
            let graph = depiction.stage.drawing.above.iter().flat_map(|it| texts(&it.marks));
            let has_clock = |clock| texts(&node.marks).chain(graph).any(|it| it.text == clock);
            assert!(node.holds[0].clock.clone().is_none_or(has_clock), "{view:?}: {shown}");
            let named = node.holds[0].items.iter().filter(|item| shown.contains(&***item)).count();
            let hidden = shown.split(' ').find_map(|word| word.parse::<usize>().ok());
            assert!(is_whole(node) && named + hidden.unwrap_or(0) == count, "{view:?}: {shown}");
        }
    }
}

#[test]
fn on_a_phone_the_ring_is_large_and_its_cards_keep_their_columns_through_a_partition() {
    let mut model = crate::tests::it::playing::opened("example=partition");
    resize(&mut model, STAGES[2]);
    let columns = |model: &Model| {
        let stage = &model.depiction().stage;
        assert!(stage.nodes.iter().all(|it| 2 * stage.circle.1 > it.area.width * 5 / 4));
        Vec::from_iter(stage.nodes.iter().map(|it| it.area.left > stage.circle.0.x))
    };
    let before = columns(&model);
    update(&mut model, TimeMsg::Cue);
    update(&mut model, TimeMsg::Cue);
    assert!(model.depiction().stage.partition_tag.is_some());
    assert_eq!(columns(&model), before);
}

fn views_with_cards() -> impl Iterator<Item = StageView> {
    VIEWS.into_iter().filter(|view| !matches!(view, StageView::History | StageView::Sequence))
}

#[test]
fn a_card_that_reaches_both_sides_stands_on_neither() {
    let mut model = Model::new();
    update(
        &mut model,
        ClusterMsg::Partition {
            groups: vec![vec![End::Node(1)], vec![End::Node(3)]],
            one_way: true,
        },
    );
    for view in views_with_cards() {
        update(&mut model, ViewMsg::ShowView(view));
        let stage = &model.depiction().stage;
        assert!(has_grounds(stage), "{view:?}");
        for card in [stage.nodes[2].area, stage.clients[1].area] {
            assert!(stage.groups.iter().all(|it| !is_inside(&it.path, card.middle())), "{view:?}");
        }
    }
}

#[test]
fn every_view_shows_any_two_sides_on_their_grounds() {
    let (mut dice, mut found) = (Pcg32::new(69, 4), Vec::new());
    // Each bit says on which side one of the six nodes is.
    for bits in (1..63).step_by(effort::stride()) {
        let mut model = Model::new();
        let side = |side| {
            (0..6)
                .filter(|node| bits >> node & 1 == side)
                .map(End::Node)
                .chain([End::Client(side)])
                .collect()
        };
        update(
            &mut model,
            ClusterMsg::Partition { groups: vec![side(0), side(1)], one_way: false },
        );
        for (view, room) in with_odd(STAGES.clone(), &mut dice)
            .into_iter()
            .flat_map(|room| views_with_cards().map(move |view| (view, room)))
        {
            update(&mut model, ViewMsg::ShowView(view));
            resize(&mut model, room);
            let stage = &model.depiction().stage;
            if !has_grounds(stage) || !faults(stage).is_empty() {
                found.push(format!("{bits:06b}, {view:?} on {:?}: {:?}", room.0, faults(stage)));
            }
        }
    }
    assert!(found.is_empty(), "{found:#?}");
}

#[test]
fn no_message_gets_across_a_partition() {
    let mut model = crate::tests::it::playing::opened("example=regions");
    let side = |nodes: std::ops::Range<u16>, client| {
        nodes.map(End::Node).chain([End::Client(client)]).collect()
    };
    let groups = vec![side(0..6, 0), side(6..12, 1)];
    update(&mut model, ClusterMsg::Partition { groups, one_way: false });
    update(&mut model, Msg::Client(0, ClientMsg::Put));
    let mut seen = 0;
    while model.is_moving() {
        update(&mut model, TimeMsg::Frame(50_000));
        let stage = &model.depiction().stage;
        let mut beyond =
            stage.groups.iter().filter(|it| it.number != stage.clients[0].group.unwrap());
        seen += stage.flights.iter().filter(|it| !it.status.is_in_flight()).count();
        assert!(!beyond.any(|ground| stage.places.iter().any(|it| is_inside(&ground.path, *it))));
    }
    assert!(seen > 0);
}
