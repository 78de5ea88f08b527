//! `quorumscope notes`: writes course notes with a figure or a problem in place of each story.

use super::output::OutputFile;
use super::source::{LoadError, Source};
use super::{CommandOutput, FAULT};
use crate::export::{FigureWidth, Picture, Resvg};
use crate::notes::{self, Edition, MARKER, Notes, Published};
use crate::scenario;
use crate::text::program::{self, notes as words, output};
use clap::ValueEnum;
use std::error::Error;
use std::fs;
use std::path::{Path, PathBuf, is_separator};

#[derive(Debug, clap::Args)]
pub(super) struct Options {
    #[arg(help = words::FILE)]
    file: String,
    #[arg(short, long, value_name = "PATH", help = words::OUTPUT)]
    output: PathBuf,
    #[arg(long, help = words::ANSWERS)]
    answers: bool,
    #[arg(long, value_name = "URL", help = words::BASE)]
    base: Option<String>,
    #[arg(long, value_name = "FORMAT", value_enum, default_value_t, help = words::TO)]
    to: PictureFormat,
    #[arg(long, help = program::EXPORT_WIDTH)]
    width: Option<FigureWidth>,
}

#[derive(Clone, Copy, Debug, Default, ValueEnum)]
enum PictureFormat {
    #[default]
    Svg,
    Png,
}

impl PictureFormat {
    const fn extension(self) -> &'static str {
        match self {
            Self::Svg => "svg",
            Self::Png => "png",
        }
    }

    fn encode(self, pictures: &[Picture]) -> Result<Vec<Vec<u8>>, Box<dyn Error>> {
        match self {
            Self::Svg => Ok(pictures.iter().map(notes::marked_svg).collect()),
            Self::Png => Resvg::new()?.commented_pngs(pictures, MARKER),
        }
    }

    fn beside(self, output: &Path, stem: &str) -> PathBuf {
        output.with_file_name(format!("{stem}.{}", self.extension()))
    }
}

pub(super) fn notes(options: &Options) -> CommandOutput {
    let Published { markdown, pictures, withheld } = match published(options) {
        Ok(published) => published,
        Err(error) => return error.into(),
    };
    let (path, figures) = (&options.output, pictures.len());
    let mut said = CommandOutput::default();
    match write(options, markdown, pictures) {
        Ok(changed) => said.output = words::summary(path, figures, changed) + "\n",
        Err(refusals) => {
            said.code = FAULT;
            said.diagnostics = refusals.iter().map(|it| program::unwritten(it) + "\n").collect();
        }
    }
    for format in PictureFormat::value_variants() {
        let old = withheld.iter().map(|it| format.beside(path, it)).filter(|it| is_ours(it));
        said.diagnostics.extend(old.map(|it| program::warning(&words::old_solution(&it)) + "\n"));
    }
    said
}

fn published(options: &Options) -> Result<Published, LoadError> {
    let source = Source::read_text(&options.file)?;
    let notes = Notes::check(&source.text).map_err(|it| source.mistakes(it))?;
    source.warn(&notes.warnings);
    let edition = Edition {
        has_answers: options.answers,
        base: options.base.as_deref(),
        width: options.width.unwrap_or_default(),
        name: &options.output.file_stem().unwrap_or_default().to_string_lossy(),
        extension: options.to.extension(),
    };
    let mut published =
        notes::publish(&source.text, &notes, &edition).map_err(|it| source.mistakes(it))?;
    if source.has_byte_order_mark {
        published.markdown.insert(0, '\u{feff}');
    }
    Ok(published)
}

/// Writes the files that differ, and returns their number. Writes none if one of them is refused.
fn write(
    options: &Options,
    markdown: String,
    pictures: Vec<(String, Picture)>,
) -> Result<usize, Vec<String>> {
    let path = &options.output;
    let (stems, pictures): (Vec<String>, Vec<Picture>) = pictures.into_iter().unzip();
    let encoded =
        options.to.encode(&pictures).map_err(|it| vec![program::not_drawn(&it.to_string())])?;
    prepare(path).map_err(|it| vec![it])?;
    let mut files = Vec::from_iter(stems.iter().map(|it| options.to.beside(path, it)).zip(encoded));
    let is_foreign = |it: &&PathBuf| fs::symlink_metadata(it).is_ok() && !is_ours(it);
    let foreign = files.iter().map(|it| &it.0).filter(is_foreign);
    let refusals = Vec::from_iter(foreign.map(|it| words::not_our_picture(it)));
    if !refusals.is_empty() {
        return Err(refusals);
    }
    // The Markdown comes last, so that it never shows a missing picture.
    files.push((path.clone(), markdown.into_bytes()));
    files.retain(|(path, new)| !fs::read(path).is_ok_and(|old| old == *new));
    let checked: Result<Vec<_>, _> = files.iter().map(|it| OutputFile::check(&it.0)).collect();
    for (file, (_, bytes)) in checked.map_err(|it| vec![it])?.iter().zip(&files) {
        file.write(bytes).map_err(|it| vec![it])?;
    }
    Ok(files.len())
}

/// Creates the output's folder. Fails if the output isn't a regular file, or holds anyone's notes.
fn prepare(path: &Path) -> Result<(), String> {
    let name = path.to_string_lossy();
    if name == "-" || name.ends_with(is_separator) || path.file_name().is_none() {
        return Err(words::not_a_file(path));
    }
    if let Some(folder) = path.parent() {
        fs::create_dir_all(folder)
            .map_err(|it| output::failed(folder, &it, output::ANOTHER_PATH))?;
    }
    if path.exists() && !path.is_file() {
        return Err(words::not_a_file(path));
    }
    // Published notes have no stories. So this also protects the input, behind any link or pipe.
    let old = fs::read(path).unwrap_or_default();
    if scenario::text_of(&old).is_ok_and(|it| notes::has_story(&it)) {
        return Err(words::has_stories(path));
    }
    Ok(())
}

/// Returns true if the path is a picture that this command wrote. A symbolic link never is, since it may lead out of the
/// folder.
fn is_ours(path: &Path) -> bool {
    let has_marker = |bytes: Vec<u8>| bytes.windows(MARKER.len()).any(|it| it == MARKER.as_bytes());
    fs::symlink_metadata(path).is_ok_and(|it| it.is_file()) && fs::read(path).is_ok_and(has_marker)
}
