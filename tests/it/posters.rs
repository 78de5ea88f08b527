//! The pictures that a scene's link shows while the page loads.

use crate::app::examples::LECTURE;
use crate::app::lectures::poster::Poster;
use crate::app::{FileMsg, Model, ViewMsg, update};
use serde_json::{Value, json};

#[test]
#[ignore = "slow: `cargo xtask test --native` runs it"]
fn each_link_of_a_poster_opens_its_question_and_its_picture() {
    let posters: Vec<Value> = serde_json::from_value(json!(Poster::all())).unwrap();
    assert_eq!(posters.len(), LECTURE.len());
    for poster in &posters {
        let pictures = poster["pictures"].as_array().unwrap();
        for link in poster["links"].as_array().unwrap() {
            let mut model = Model::new();
            update(&mut model, FileMsg::OpenText(link.as_str().unwrap().to_owned()));
            assert_eq!(
                poster["question"],
                *model.run().cues().lecture().unwrap().watch.unwrap(),
                "{link}"
            );
            for (is_large, field) in [(false, "view"), (true, "projected_view")] {
                update(&mut model, ViewMsg::Enlarge(is_large));
                let view = json!(model.page_view());
                assert_eq!(poster[field], view, "{link}");
                let picture = pictures.iter().find(|picture| picture["view"] == view).unwrap();
                let drawn = picture["description"].as_str().unwrap();
                let shown = model.depiction().stage.drawing.description.to_string();
                let (_, more) = drawn.split_once(shown.trim()).expect(drawn);
                // Only an exported diagram describes more. Elsewhere, it would be a verdict that the question hides.
                assert_eq!(more.is_empty(), view != "sequence", "{link}: {more}");
            }
        }
    }
}
