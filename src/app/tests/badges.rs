//! Checks that an explanation's numbered badges cover no text, even on a phone.

use crate::app::examples::LECTURE;
use crate::app::tests::run_forks;
use crate::app::{FileMsg, Model, TimeMsg, ViewMsg, WhyMsg, update};
use crate::checked::narrow;
use crate::depiction::{End, Point, Size};

#[test]
fn badges_cover_no_text_on_a_phone() {
    let (mut wrong, mut badges) = (Vec::new(), 0);
    for demo in LECTURE {
        let mut model = Model::new();
        update(&mut model, FileMsg::OpenText(format!("example={}", demo.example.name)));
        model.resize_stage(Size { width: 3_900, height: 3_320 });
        (0..2 * demo.labels.len()).for_each(|_| drop(update(&mut model, TimeMsg::Cue)));
        update(&mut model, WhyMsg::AskAboutStage);
        run_forks(&mut model);
        let Some(why) = model.run().overlays().why() else { continue };
        let (stage, mut taken) = (&model.depiction().stage, Vec::new());
        let nodes = stage.nodes.iter().map(|it| (End::Node(it.id), it.area));
        for (end, card) in nodes.chain(stage.clients.iter().map(|it| (End::Client(it.id), it.area)))
        {
            let count =
                narrow(why.light.causes.iter().filter(|it| it.places.contains(&end)).count());
            let (first, step) = stage.badge_row(card, count, &mut taken);
            for at in (0..count).map(|at| Point { x: first.x + at * step, ..first }) {
                let distance = |to: Point| f64::from(to.x - at.x).hypot(f64::from(to.y - at.y));
                let reach = f64::from(stage.badge_radius()) * 0.8;
                badges += 1;
                if stage.texts().any(|text| distance(text.nearest(at)) < reach) {
                    wrong.push((demo.example.name, end));
                }
            }
        }
    }
    assert!(badges > 0 && wrong.is_empty(), "{wrong:?}");
}

#[test]
fn a_badge_leaves_the_cross_of_a_lost_message_in_sight() {
    for node in ["B", "C"] {
        for (width, height) in [(3_900, 3_320), (7_000, 4_200), (11_000, 6_800)] {
            let story = format!(
                "view=sequence&story=3 nodes, W = 1, R = 1, strict;x starts as 0;Alice puts 1 via A;Drop the write to {node};Bob gets via {node}"
            );
            let mut model = Model::new();
            update(&mut model, FileMsg::OpenText(story));
            model.resize_stage(Size { width, height });
            update(&mut model, TimeMsg::JumpToEnd);
            update(&mut model, WhyMsg::AskAboutStage);
            run_forks(&mut model);
            let why = model.run().overlays().why().expect("an explanation");
            let stage = &model.depiction().stage;
            let sequence = stage.sequence.as_ref().expect("the Sequence view");
            let cross = sequence.arrows.iter().find(|it| it.is_lost).expect("a lost write").head;
            let badges = stage.badges_on_events(sequence, &why.light.causes);
            assert!(!badges.is_empty());
            for (cause, at) in badges {
                let distance = f64::from(cross.x - at.x).hypot(f64::from(cross.y - at.y));
                assert!(distance > f64::from(stage.badge_radius()), "{} at {width}", cause.text);
            }
        }
    }
}
