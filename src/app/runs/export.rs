//! Exports the run at the playhead.

use crate::app::{ExportMsg, ExportPreview, ExportSettings, ExportedFile};
use crate::export::{Content, FORMATS, Series, SeriesKind, SlideStyle};
use crate::projection::View;
use crate::scene::HistoryFocus;
use crate::text::page::export::file_name;
use std::rc::Rc;

/// The index in `FORMATS` of the stage as a PNG.
const STAGE_PNG: usize = 0;

impl ExportSettings {
    pub(in crate::app) fn preview(
        &mut self,
        msg: ExportMsg,
        view: &View<'_>,
        history: HistoryFocus,
    ) -> Option<ExportPreview> {
        let mut settings = *self;
        match msg {
            ExportMsg::Open => {}
            ExportMsg::OpenPicture => (settings.choice.format, settings.series) = (STAGE_PNG, None),
            ExportMsg::OpenSeries(kind) => settings.series = Some(kind),
            ExportMsg::Choose(chosen) => settings = chosen,
        }
        self.render(settings, view, history)
    }

    /// Renders an export, remembering the settings for next time.
    fn render(
        &mut self,
        settings: Self,
        view: &View<'_>,
        history: HistoryFocus,
    ) -> Option<ExportPreview> {
        let Self { choice, series: kind, omits_caption } = settings;
        let format = FORMATS.get(kind.map_or(choice.format, |_| STAGE_PNG))?;
        *self = settings;
        let style = SlideStyle { look: choice.look, has_caption: !omits_caption, history };
        let series = kind.map(|kind| Series::plan(kind, view, 0, style.clone()).map(Rc::new));
        let content = match &series {
            Some(Ok(series)) => Content::Png(series.last_picture()),
            _ => format.render_with(view, style),
        };
        let name = file_name(view.time, kind.map_or(format.name, SeriesKind::name));
        let file = Rc::new(ExportedFile { choice, at: view.time, name, content });
        Some(ExportPreview { settings, file, series, offers_caption: format.has_caption() })
    }
}
