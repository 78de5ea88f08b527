//! Reads the lines that describe a story's figure. They can stand anywhere, and play nothing.

use super::Remarks;
use super::tokens::{Label, Statement, split_comment};
use crate::scenario::did_you_mean;
use crate::scene::StageView;
use crate::text::notation as words;

#[derive(Default)]
pub(super) struct FigureLines {
    pub view: Option<StageView>,
    pub caption: Option<String>,
}

impl FigureLines {
    /// Removes the `View:` and `Caption:` lines from `all`, and reads them. The last view counts.
    pub fn take(all: &mut Vec<Statement>, remarks: &mut Remarks) -> Self {
        let mut figure = Self::default();
        all.retain(|Statement { line, labeled, .. }| {
            match labeled {
                Some((Label::View, name)) => match view_named(name) {
                    Ok(view) => figure.view = Some(view),
                    Err(sentence) => remarks.error(*line, sentence),
                },
                Some((Label::Caption, _)) if figure.caption.is_some() => {
                    remarks.error(*line, words::SECOND_CAPTION);
                }
                Some((Label::Caption, text)) => {
                    figure.caption = Some(text.clone()).filter(|it| !it.is_empty())
                }
                Some((Label::Title, _)) | None => return true,
            }
            false
        });
        figure
    }
}

fn view_named(text: &str) -> Result<StageView, String> {
    let name = split_comment(text).0.trim().trim_end_matches('.').to_lowercase();
    let names = Vec::from_iter(StageView::ALL.iter().map(|it| it.name()));
    let view = StageView::ALL.iter().find(|it| it.name() == name);
    view.copied().ok_or_else(|| words::unknown_view(&name, &names, &did_you_mean(&name, &names)))
}
