//! What earlier runs of `notes` left in the output's folder: which files this run may replace, and which pictures are taken.

use crate::cli::output::{self, OldFile, folder_of};
use crate::load::outline;
use crate::notes::{MarkdownStamp, PictureStamp, picture_prefix};
use crate::scenario;
use crate::text::program::notes as words;
use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

pub(super) struct Folder<'a> {
    output: &'a Path,
    /// What begins the names of the output's pictures.
    prefix: String,
    files: Vec<PathBuf>,
    /// The stems of the pictures that other published notes show, if the output's pictures could have them too.
    pub taken: BTreeSet<String>,
}

/// A picture of course notes whose name fits the output.
pub(super) struct OldPicture<'a> {
    pub path: &'a Path,
    pub stem: String,
    pub stamp: PictureStamp,
}

impl<'a> Folder<'a> {
    pub fn of(output: &'a Path) -> Self {
        let entries = fs::read_dir(folder_of(output)).into_iter().flatten().flatten();
        let mut files = Vec::from_iter(entries.map(|it| output.with_file_name(it.file_name())));
        files.retain(|it| it.is_file());
        files.sort();
        let (prefix, own) = (picture_prefix(&stem_of(output)), text_in(output).unwrap_or_default());
        let is_stamped = |text: &str| MarkdownStamp::read(text) != MarkdownStamp::Missing;
        let kept = if is_stamped(&own) { pictures_in(&own, &prefix) } else { BTreeSet::new() };
        let mut taken = BTreeSet::new();
        for other in files.iter().filter(|it| !is_picture(it)) {
            let theirs = picture_prefix(&stem_of(other));
            let may_clash = theirs.starts_with(&prefix) || prefix.starts_with(&theirs);
            if may_clash
                && !same_file::is_same_file(other, output).unwrap_or_default()
                && let Some(text) = text_in(other).filter(|it| !outline::has_story(it))
            {
                // A file without a stamp is from 0.9, or is prose that borrows a picture.
                let is_stamped = is_stamped(&text);
                let shown = pictures_in(&text, &theirs).into_iter();
                taken.extend(shown.filter(|it| is_stamped || !kept.contains(it)));
            }
        }
        Self { output, prefix, files, taken }
    }

    /// Lists the pictures that may be from an earlier run for this output.
    pub fn pictures(&self) -> impl Iterator<Item = OldPicture<'_>> {
        self.files.iter().filter(|it| is_picture(it) && !it.is_symlink()).filter_map(|path| {
            let stem = stem_of(path);
            if !stem.starts_with(&self.prefix) || self.taken.contains(&stem) {
                return None;
            }
            Some(OldPicture { path, stem, stamp: PictureStamp::read(&output::read(path).ok()?)? })
        })
    }

    /// Fails unless the old output is an earlier result, without edits.
    pub fn check_markdown(&self, old: &OldFile<'_>) -> Result<(), String> {
        let text = scenario::text_of(&old.bytes).unwrap_or_default();
        // 0.9 stamped only its pictures, and those name no owner.
        let shows_old_picture = || {
            let shown = pictures_in(&text, &self.prefix);
            self.pictures().any(|it| !it.stamp.has_owner() && shown.contains(&it.stem))
        };
        match MarkdownStamp::read(&text) {
            MarkdownStamp::Intact => Ok(()),
            _ if outline::has_story(&text) => Err(words::has_stories(self.output)),
            MarkdownStamp::Broken => Err(words::edited(self.output)),
            MarkdownStamp::Missing if shows_old_picture() => Ok(()),
            MarkdownStamp::Missing => Err(words::not_our_markdown(self.output)),
        }
    }
}

pub(super) fn stem_of(path: &Path) -> String {
    path.file_stem().unwrap_or_default().to_string_lossy().into_owned()
}

fn is_picture(path: &Path) -> bool {
    path.extension().is_some_and(|it| it == "svg" || it == "png")
}

fn text_in(path: &Path) -> Option<String> {
    // Reading a pipe might never end.
    let bytes = path.is_file().then(|| output::read(path))?.ok()?;
    Some(scenario::text_of(&bytes).ok()?.into_owned())
}

/// Returns the stems of the pictures that the Markdown shows, if they begin with `prefix`.
fn pictures_in(markdown: &str, prefix: &str) -> BTreeSet<String> {
    let names = markdown.split("](").skip(1).filter_map(|it| Some(it.split_once(')')?.0));
    let own = names.filter(|it| it.starts_with(prefix) && !it.contains('/')).map(Path::new);
    own.filter(|it| is_picture(it)).map(stem_of).collect()
}
