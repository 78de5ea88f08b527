//! What the views have in common, and what the Versions view says about contexts and clocks.

use crate::app::tests::live::{ALICE, BOB, replicas, request, workbench};
use crate::app::{
    ClientMsg, ClusterMsg, FileMsg, LessonMsg, MergeChoice, Model, Msg, ViewMsg, update,
};
use crate::depiction::{Area, End, Hue, Mark, Role, Size, StageView};

fn versions(link: &str, width: i32, height: i32) -> Model {
    let mut model = workbench(link);
    model.resize_stage(Size { width, height });
    update(&mut model, ViewMsg::ShowView(StageView::Versions));
    model
}

fn boxes(model: &Model, wanted: Role) -> Vec<Area> {
    let area = |mark: &Mark| match mark {
        Mark::Box { area, role, .. } if *role == wanted.class() => Some(*area),
        _ => None,
    };
    model.depiction().stage.drawing.marks().filter_map(area).collect()
}

/// Returns the versions that the Versions view marks as this client's context. The client's pin either touches them or
/// brackets them. Versions are numbered in the order they were written.
fn pinned(model: &Model, client: &str) -> Vec<usize> {
    let drawing = &model.depiction().stage.drawing;
    let name = |mark: &Mark| match mark {
        Mark::Text(label) if label.role == Role::OnSolid.class() && label.text.contains(client) => {
            Some(label.area)
        }
        _ => None,
    };
    let parts = boxes(model, Role::Pin);
    let touching = |others: Vec<Area>| {
        parts
            .iter()
            .copied()
            .filter(|it| others.iter().any(|other| other.grown(1).meets(*it)))
            .collect()
    };
    // From the name to the pin's head, its stem and a bracket's spine.
    let pin: Vec<Area> = touching(touching(touching(drawing.marks().filter_map(name).collect())));
    let marks = |part: Area, cart: Area| {
        let is_level = part.top <= cart.top && cart.bottom() <= part.bottom();
        part.meets(cart) || is_level && (0..1_200).contains(&(part.left - cart.right()))
    };
    (0..drawing.buttons.len())
        .filter(|at| pin.iter().any(|it| marks(it.grown(5), drawing.buttons[*at].area)))
        .collect()
}

#[test]
fn pins_follow_the_contexts_through_a_fork_and_a_merge() {
    for (width, height) in [(3_900, 4_110), (10_960, 6_760)] {
        let mut model = versions("nodes=3", width, height);
        let pins = |model: &Model| ["Alice", "Bob"].map(|client| pinned(model, client));
        request(&mut model, ALICE, ClientMsg::Put);
        assert_eq!(pins(&model), [vec![0], vec![]]);
        request(&mut model, BOB, ClientMsg::Get);
        request(&mut model, ALICE, ClientMsg::Put);
        assert_eq!(pins(&model), [vec![1], vec![0]]);
        request(&mut model, BOB, ClientMsg::Put);
        assert_eq!(pins(&model), [vec![1], vec![2]]);
        request(&mut model, ALICE, ClientMsg::Get);
        assert_eq!(pins(&model), [vec![1, 2], vec![2]]);
        request(&mut model, ALICE, ClientMsg::Merge(MergeChoice::Union));
        assert_eq!(pins(&model), [vec![3], vec![2]]);

        // Bob's put grows from his sibling, so it stands in the merge's generation.
        update(&mut model, Msg::Client(BOB, ClientMsg::Put));
        let merge = model.depiction().stage.drawing.buttons[3].area;
        assert!(
            matches!(boxes(&model, Role::Ghost)[..], [put] if put.left == merge.left && put.top != merge.top)
        );
    }
}

#[test]
fn only_a_wrong_clocks_line_slants() {
    let mut model = versions("preset=cassandra&nodes=3", 8_000, 6_000);
    update(&mut model, ClusterMsg::set_clock(End::Client(ALICE), 5_000_000));
    for client in [BOB, ALICE, BOB] {
        request(&mut model, client, ClientMsg::Put);
    }
    let slant = |mark: &Mark| {
        let Mark::Path { path, .. } = mark else { return None };
        let [_, from, _, to, _] = Vec::from_iter(path.split(['M', 'L', ' ']))[..] else {
            return None;
        };
        Some(from != to)
    };
    assert_eq!(
        Vec::from_iter(model.depiction().stage.drawing.marks().filter_map(slant)),
        [false, true, false]
    );
}

#[test]
fn equal_timestamps_stand_together() {
    let mut model = versions("preset=cassandra&nodes=3", 8_000, 6_000);
    for client in [ALICE, BOB] {
        update(&mut model, ClusterMsg::set_clock(End::Client(client), 5_000_000));
    }
    update(&mut model, Msg::Client(ALICE, ClientMsg::Put));
    request(&mut model, BOB, ClientMsg::Put);
    let depiction = model.depiction();
    assert_eq!(depiction.stage.drawing.buttons.len(), 2);
    let stamps = depiction
        .stage
        .drawing
        .marks()
        .filter(|it| matches!(it, Mark::Text(label) if label.text.starts_with("5.0")));
    assert_eq!(stamps.count(), 1);
}

#[test]
fn a_context_that_cannot_cover_its_own_write_stays_on_what_was_read() {
    let mut model = versions("nodes=3", 8_000, 6_000);
    let alices = model.drafts()[0].coordinator;
    update(&mut model, Msg::Client(BOB, ClientMsg::ChooseCoordinator(alices)));
    for (client, message) in [
        (ALICE, ClientMsg::Put),
        (BOB, ClientMsg::Get),
        (ALICE, ClientMsg::Put),
        (BOB, ClientMsg::Put),
    ] {
        request(&mut model, client, message);
    }
    assert_eq!(pinned(&model, "Bob"), [0]);
}

#[test]
fn every_border_between_two_sides_in_a_row_is_dashed() {
    let mut model = workbench("nodes=3");
    update(&mut model, ViewMsg::ShowView(StageView::Quorum));
    let groups = vec![vec![End::Node(0), End::Node(2)], vec![End::Node(1)]];
    update(&mut model, ClusterMsg::Partition { groups, one_way: false });
    let depiction = model.depiction();
    let mut places = Vec::from_iter(
        depiction.stage.cuts[0].path.split('M').skip(1).map(|dash| dash.split(' ').next()),
    );
    places.dedup();
    assert_eq!(places.len(), 2);
}

#[test]
fn a_circle_of_requests_has_all_four_arrows_on_a_phone() {
    let mut model = Model::new();
    model.resize_stage(Size { width: 3_900, height: 2_800 });
    update(&mut model, FileMsg::OpenText("practice=consistency&seed=1142".to_owned()));
    while model.run().withheld().is_some() {
        update(&mut model, LessonMsg::Onward);
    }
    let drawing = &model.depiction().stage.drawing;
    let marks = drawing
        .below
        .iter()
        .chain(&drawing.above)
        .filter(|it| it.hue == Hue::Warning)
        .flat_map(|it| &it.marks);
    assert_eq!(marks.filter(|it| matches!(it, Mark::Path { role: "solid", .. })).count(), 4);
}

#[test]
fn a_client_that_is_cut_off_alone_gets_a_cut() {
    let mut model = versions("nodes=3", 8_000, 6_000);
    let groups = vec![vec![End::Client(ALICE)], (0..3).map(End::Node).collect()];
    update(&mut model, ClusterMsg::Partition { groups, one_way: true });
    assert!(!model.depiction().stage.cuts[0].arrows.is_empty());
}

#[test]
fn two_clocks_keep_their_rows_after_the_answer() {
    let is_alice_above = |model: &Model| {
        let labels = crate::app::tests::focus::labels(model);
        let top =
            |name: &str| labels.iter().find(|it| it.text.starts_with(name)).expect(name).area.top;
        top("Alice") < top("Bob")
    };
    let mut model = Model::new();
    model.resize_stage(Size { width: 3_900, height: 2_800 });
    update(&mut model, FileMsg::OpenText("practice=clocks&seed=6673".to_owned()));
    assert!(is_alice_above(&model));
    while model.run().withheld().is_some() {
        update(&mut model, LessonMsg::Onward);
    }
    assert!(is_alice_above(&model));
}
