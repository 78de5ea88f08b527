//! In a partition, each token of the ring stands on the ground of its node's side.

use super::lecture::open;
use crate::app::{Model, ViewMsg, update};
use crate::scene::{Mark, Point, Size, StageNeeds};

/// Returns true if a point is inside a polygon, given as an SVG path.
fn is_inside(path: &str, point: Point) -> bool {
    let numbers: Vec<f64> =
        path.split(['M', 'L', 'z', ' ']).filter_map(|it| it.parse().ok()).collect();
    let (x, y) = (f64::from(point.x) / 10.0, f64::from(point.y) / 10.0);
    let edges = numbers.chunks(2).zip(numbers.chunks(2).cycle().skip(1));
    let crossed = edges.filter(|(a, b)| {
        (a[1] > y) != (b[1] > y) && x < a[0] + (y - a[1]) / (b[1] - a[1]) * (b[0] - a[0])
    });
    crossed.count() % 2 == 1
}

#[test]
fn each_token_stands_on_the_ground_of_its_side() {
    for seed in 1..=30 {
        let mut model = Model::new();
        open(&mut model, format!("practice=partition&seed={seed}"));
        for (width, height) in [(3_900, 3_000), (5_200, 4_000), (10_400, 7_600)] {
            update(&mut model, ViewMsg::FitStage(Size { width, height }, StageNeeds::default()));
            let stage = &model.scene().stage;
            for node in stage.nodes.iter() {
                let mut marks = stage.drawing.above.iter().flat_map(|it| &it.marks);
                let token = marks.find_map(|mark| match mark {
                    Mark::Text(label) if label.text == node.name => Some(label.area.middle()),
                    _ => None,
                });
                let token = token.expect("a token");
                let ground = stage.collar.iter().find(|it| is_inside(&it.path, token));
                assert_eq!(ground.map(|it| it.number), node.group, "{seed}: {}", node.name);
            }
        }
    }
}
