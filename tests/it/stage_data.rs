//! The data goes last. On small and odd stages, every lesson keeps readable text, and its replicas keep their carts.

use crate::scenarios::{files_of, read};
use crate::stage_boxes::{faults, texts};
use quorumscope::app::{ClientMsg, FileMsg, LessonMsg, Model, Msg, TimeMsg, ViewMsg, update};
use quorumscope::scene::{LessonPart, NodeGlyph, Size, Stage, StageView};
use rand_core::RngCore;
use std::collections::BTreeMap;

/// A lesson's stage in windows of 360 x 560, 390 x 664 and 750 x 342.
const PHONES: [(u32, u32); 3] = [(360, 213), (390, 300), (390, 275)];

fn resize(model: &mut Model, (width, height): (u32, u32)) {
    let [width, height] = [width, height].map(|it| i32::try_from(it * 10).expect("a small number"));
    update(model, ViewMsg::ResizeStage(Size { width, height }));
}

fn value_lines(node: &NodeGlyph) -> Vec<&str> {
    texts(&node.marks).filter(|it| it.role == "value").map(|it| &*it.text).collect()
}

/// Returns true unless a card cuts its only value, which has at most three items. A sibling may list how it differs.
fn is_whole(node: &NodeGlyph) -> bool {
    let shown = value_lines(node).join(" ");
    match &node.holds[..] {
        [only] if only.writer.is_some() && shown.starts_with(['+', '−']) => !shown.contains('…'),
        [only] if only.items.len() <= 3 => only.items.iter().all(|item| shown.contains(&**item)),
        _ => true,
    }
}

fn losses(stage: &Stage) -> Vec<String> {
    let cards =
        stage.nodes.iter().map(|it| &it.marks).chain(stage.clients.iter().map(|it| &it.marks));
    let shapes = stage.drawing.below.iter().chain(&stage.drawing.above).map(|it| &it.marks);
    let labels =
        cards.chain(shapes.clone()).flat_map(|marks| texts(marks)).chain(stage.ring_words());
    let mut found: Vec<String> =
        labels.filter(|it| it.size < 110).map(|it| format!("a {} is too small", it.role)).collect();
    // These views measure their contents, so they hold on any stage.
    if matches!(stage.view, StageView::Quorum | StageView::Versions | StageView::Load) {
        found.extend(faults(stage));
        found.extend(
            (shapes.flat_map(|marks| texts(marks)).count() == 0).then(|| "no picture".to_owned()),
        );
        let cut = stage.nodes.iter().filter(|node| node.replica.is_some() && !is_whole(node));
        found.extend(
            cut.map(|node| format!("{} reads {:?}", node.holds[0].text, value_lines(node))),
        );
    }
    found
}

#[test]
fn every_step_of_every_lesson_keeps_its_data() {
    let (mut dice, mut found) = (rand_pcg::Pcg32::new(69, 1), BTreeMap::new());
    for path in files_of("lessons") {
        let mut model = Model::new();
        update(&mut model, FileMsg::OpenText(read(&path)));
        while !matches!(model.lesson().expect("a lesson").card.part, LessonPart::Ends(_)) {
            let odd = (360 + dice.next_u32() % 800, 213 + dice.next_u32() % 500);
            for size in PHONES.into_iter().chain([odd]) {
                resize(&mut model, size);
                let stage = &model.scene().stage;
                let place = format!("{:?} on {size:?}, {:?}", path.file_stem(), stage.view);
                found.extend(losses(stage).into_iter().map(|loss| (loss, place.clone())));
            }
            update(&mut model, LessonMsg::Onward);
        }
    }
    assert!(found.is_empty(), "{found:#?}");
}

#[test]
fn on_a_phone_a_cart_wraps_and_a_long_one_counts_the_rest() {
    for view in [StageView::Ring, StageView::Quorum, StageView::Versions] {
        let mut model = Model::new();
        resize(&mut model, PHONES[1]);
        update(&mut model, ViewMsg::ShowView(view));
        // The cart begins with milk.
        for (item, count) in
            ["bread", "tea", "rice", "beans", "jam", "oats", "salt", "figs"].into_iter().zip(2..)
        {
            update(&mut model, Msg::Client(0, ClientMsg::AddItem(item.into())));
            update(&mut model, Msg::Client(0, ClientMsg::Put));
            update(&mut model, TimeMsg::JumpToEnd);
            let scene = model.scene();
            let node =
                scene.stage.nodes.iter().find(|it| it.replica == Some(1)).expect("a replica");
            let shown = value_lines(node).join(" ");
            let has_clock = |clock| texts(&node.marks).any(|it| it.text == clock);
            assert!(node.holds[0].clock.clone().is_none_or(has_clock), "{view:?}: {shown}");
            let named = node.holds[0].items.iter().filter(|item| shown.contains(&***item)).count();
            let hidden = shown.split(' ').find_map(|word| word.parse::<usize>().ok());
            assert!(is_whole(node) && named + hidden.unwrap_or(0) == count, "{view:?}: {shown}");
        }
    }
}

#[test]
fn the_versions_view_keeps_each_side_of_a_partition_together() {
    for lesson in ["counting-likes&step=2", "merging-cart&step=3", "merging-cart&step=4"] {
        let mut model = Model::new();
        crate::app_lessons::open(&mut model, &format!("lesson={lesson}"));
        for size in PHONES {
            resize(&mut model, size);
            let stage = &model.scene().stage;
            let nodes = stage.nodes.iter().map(|it| (it.group, it.area));
            let cards = nodes.chain(stage.clients.iter().map(|it| (it.group, it.area)));
            let (left, right): (Vec<_>, Vec<_>) =
                cards.partition(|it| it.0 == stage.clients[0].group);
            let cut = right.iter().map(|it| it.1.left).min().expect("another side");
            assert!(left.iter().all(|it| it.1.right() < cut), "{lesson} on {size:?}");
        }
    }
}
