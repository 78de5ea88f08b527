//! `quorumscope export`: writes a picture or the log of a run.

use super::CommandOutput;
use super::source::{LoadError, Source};
use crate::export::{Content, FORMATS, Format, Look};
use crate::projection::{Selection, View};
use crate::scenario::{self, parse_time};
use crate::scene::{KeysChoice, StageView};
use crate::text::program;
use crate::time::SimTime;
use clap::builder::{PossibleValuesParser, TypedValueParser};
use std::error::Error;
use std::io::{ErrorKind, IsTerminal, Write, stdout};
use std::path::PathBuf;
use std::rc::Rc;

#[derive(Debug, clap::Args)]
pub(super) struct Options {
    #[arg(help = program::FILE)]
    file: String,
    #[arg(long, value_name = "FORMAT", value_parser = formats(), help = program::EXPORT_TO)]
    to: &'static Format,
    #[arg(long, value_name = "T", value_parser = parse_time, help = program::EXPORT_AT)]
    at: Option<SimTime>,
    #[arg(long, value_enum, default_value_t, help = program::EXPORT_COLORS)]
    colors: Look,
    #[arg(long, value_enum, help = program::EXPORT_VIEW)]
    view: Option<StageView>,
    #[arg(long, help = program::EXPORT_KEY)]
    key: Option<String>,
    #[arg(short, long, value_name = "PATH", help = program::EXPORT_OUTPUT)]
    output: Option<PathBuf>,
}

fn formats() -> impl TypedValueParser<Value = &'static Format> {
    PossibleValuesParser::new(FORMATS.iter().map(|format| format.name))
        .try_map(|name| FORMATS.iter().find(|format| format.name == name).ok_or(name))
}

pub(super) fn export(options: &Options) -> CommandOutput {
    match render(options).map(|content| write(content, options)) {
        Ok(Ok(())) => CommandOutput::default(),
        Ok(Err(error)) => CommandOutput::default().unwritten(&*error),
        Err(error) => error.into(),
    }
}

fn render(options: &Options) -> Result<Content, LoadError> {
    let source = Source::read(&options.file)?;
    let scenario = source.scenario()?;
    let mut history = scenario::play(&scenario).history;
    let end = history.edge_world().now();
    let link = source.link.as_ref().map(|read| &read.link);
    let time = options.at.or(link.and_then(|link| link.at)).map_or(end, |at| at.min(end));
    history.seek_time(time);
    let first_key = history.edge_world().first_key().cloned();
    let key = options.key.as_deref().map(Rc::from).or(first_key).unwrap_or_default();
    let view =
        options.view.or(link.and_then(|link| link.view)).or(scenario.view()).unwrap_or_default();
    let keys = link.and_then(|link| KeysChoice::read(link.preview.as_ref()?)).unwrap_or_default();
    let selection = Selection { keys, ..Selection::of_key(&history, key, view) };
    Ok((options.to.render)(
        &View { history: &history, time, selection: &selection },
        options.colors,
    ))
}

fn write(content: Content, options: &Options) -> Result<(), Box<dyn Error>> {
    let bytes = match content {
        Content::Text(text) => text.into_bytes(),
        Content::Svg(picture) => picture.svg().into_bytes(),
        Content::Png(_) if options.output.is_none() && stdout().is_terminal() => {
            return Err(program::PNG_IN_TERMINAL.into());
        }
        Content::Png(picture) => picture.png()?,
    };
    if let Some(path) = &options.output {
        return std::fs::write(path, bytes)
            .map_err(|error| format!("{}: {error}", path.display()).into());
    }
    match stdout().write_all(&bytes).and_then(|()| stdout().flush()) {
        Err(error) if error.kind() != ErrorKind::BrokenPipe => Err(error.into()),
        _ => Ok(()),
    }
}
