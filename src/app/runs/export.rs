//! Exports the run at the playhead.

use crate::app::{ExportMsg, ExportPreview, ExportSettings, ExportedFile, Model, Request};
use crate::export::{Content, FORMATS, Series, SeriesKind, SlideStyle};
use crate::projection::View;
use crate::text::page::export::file_name;
use std::rc::Rc;

/// The index in `FORMATS` of the stage as a PNG.
const STAGE_PNG: usize = 0;

impl Model {
    pub(in crate::app) fn update_export(&mut self, msg: ExportMsg) -> Vec<Request> {
        let mut settings = self.export_settings;
        match msg {
            ExportMsg::Open => {}
            ExportMsg::OpenPicture => (settings.choice.format, settings.series) = (STAGE_PNG, None),
            ExportMsg::OpenSeries(kind) => settings.series = Some(kind),
            ExportMsg::Choose(chosen) => settings = chosen,
        }
        Vec::from_iter(self.preview_export(settings).map(Request::Exports))
    }

    /// Pauses the run and renders an export, remembering the settings for next time.
    fn preview_export(&mut self, settings: ExportSettings) -> Option<ExportPreview> {
        let ExportSettings { choice, series: kind, omits_caption } = settings;
        let format = FORMATS.get(kind.map_or(choice.format, |_| STAGE_PNG))?;
        self.pause();
        self.export_settings = settings;
        let view = View { history: &self.history, time: self.time, selection: &self.selection };
        let style = SlideStyle {
            look: choice.look,
            has_caption: !omits_caption,
            history: self.history_focus(),
        };
        let series = kind.map(|kind| Series::plan(kind, &view, 0, style.clone()).map(Rc::new));
        let content = match &series {
            Some(Ok(series)) => Content::Png(series.last_picture()),
            _ => format.render_with(&view, style),
        };
        let name = file_name(self.time, kind.map_or(format.name, SeriesKind::name));
        let file = Rc::new(ExportedFile { choice, at: self.time, name, content });
        Some(ExportPreview { settings, file, series, offers_caption: format.has_caption() })
    }
}
