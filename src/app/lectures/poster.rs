//! What a demo's link shows while the program loads: its question and its opening picture.
//! `www/split/poster.js` reads these. See docs/contributing/performance.md.

use super::plan::LecturePlan;
use crate::app::examples::LECTURE;
use crate::app::{FileMsg, Model, ViewMsg, update};
use crate::checked::ExpectOrDefault;
use crate::depiction::{Extras, HistoryFocus, Size, StageNeeds};
use crate::export::{self, Look};
use crate::projection::headline::{Medium, Occasion};
use crate::projection::{DepictionCache, Selection, View};
use serde::Serialize;

/// The picture sizes for posters, each with its minimum font size. The first is for an upright phone, and the second for a
/// phone on its side or a low frame. The third is for anything larger, which may be a projector.
const STAGES: [(Size, i32); 3] = [
    (Size { width: 3_900, height: 4_800 }, 0),
    (Size { width: 7_500, height: 2_600 }, 0),
    (Size { width: 12_800, height: 5_800 }, 200),
];

#[derive(Serialize)]
pub(crate) struct Poster {
    name: &'static str,
    /// The URL fragments that open the lecture scene, without options.
    links: Vec<String>,
    question: String,
    view: &'static str,
    projected_view: &'static str,
    pictures: Vec<PosterPicture>,
}

#[derive(Serialize)]
struct PosterPicture {
    view: &'static str,
    /// The picture's width in pixels. Its `height` may exceed the one that was asked for.
    width: i32,
    height: i32,
    description: String,
    /// The picture in the light theme, as an SVG document.
    light: String,
    dark: String,
}

impl Poster {
    pub fn all() -> Vec<Self> {
        (0..LECTURE.len()).map(Self::of_demo).collect()
    }

    fn of_demo(index: usize) -> Self {
        let name = LECTURE[index].example.name;
        let mut links = vec![format!("example={name}"), format!("example={}", index + 1)];
        let lecture = LecturePlan::from_code("").ok().expect_or_default();
        let part = lecture.parts.iter().position(|part| part.demo() == Some(index));
        links.extend(part.map(|at| format!("lecture&part={}", at + 1)));
        let mut model = Model::new();
        update(&mut model, FileMsg::OpenText(links[0].clone()));
        let question = model.run.cues().demo_question().expect_or_default().to_string();
        let draw = |model: &Model| STAGES.map(|stage| PosterPicture::of(model, stage));
        let view = model.run.selection.view.name();
        let mut pictures = Vec::from(draw(&model));
        update(&mut model, ViewMsg::Enlarge(true));
        let projected_view = model.run.selection.view.name();
        if projected_view != view {
            pictures.extend(draw(&model));
        }
        Self { name, links, question, view, projected_view, pictures }
    }
}

impl PosterPicture {
    /// Draws the cluster's picture at the size `stage`, without room for controls. `least_letters` is the minimum font
    /// size.
    fn of(model: &Model, (stage, least_letters): (Size, i32)) -> Self {
        let selection = Selection {
            stage,
            is_large: least_letters > 0,
            needs: StageNeeds { controls: false, least_letters },
            offers_settings: false,
            ..model.run.selection.clone()
        };
        let extras = model.extras();
        let history = HistoryFocus { is_editable: false, ..extras.history.clone() };
        let mut cache = DepictionCache::default();
        cache.show(Extras {
            history,
            values: model.values(),
            purpose: crate::depiction::Purpose::Poster,
            ..extras
        });
        let view = View { selection: &selection, ..model.run.view() };
        let depiction =
            cache.depiction_for(&view, Occasion { medium: Medium::Poster, ..Occasion::default() });
        let [light, dark] =
            [Look::White, Look::Black].map(|look| export::transparent(&depiction, look));
        Self {
            view: selection.view.name(),
            width: light.size.width / 10,
            height: light.size.height / 10,
            light: light.svg(),
            dark: dark.svg(),
            description: light.title,
        }
    }
}
