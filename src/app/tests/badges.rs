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
