//! The one way to get a file that can be written. It lets a command replace only what that command recognizes.

use super::{OutputFile, failure, replace};
use crate::text::program::output as words;
use std::fs::{self, File};
use std::io::{self, Read};
use std::path::Path;

/// How much of an old file is read. That's more than any sheet, story or published notes.
const READ_BYTES_MAX: u64 = 64 << 20;

/// A file with content, which the output would replace.
pub(in crate::cli) struct OldFile<'a> {
    pub output: &'a OutputFile<'a>,
    pub size: u64,
    /// Its content, or the start of it if it's very large.
    pub bytes: Vec<u8>,
}

/// An output file that holds nobody's work.
pub(in crate::cli) struct Replaceable<'a>(OutputFile<'a>);

impl<'a> OutputFile<'a> {
    /// Lets a new file, an empty one, a pipe and a device pass. Any other file passes only if `rule` accepts it.
    pub(in crate::cli) fn guard(
        self,
        rule: impl FnOnce(&OldFile<'_>) -> Result<(), String>,
    ) -> Result<Replaceable<'a>, String> {
        if let Some(about) = fs::metadata(self.path).ok().filter(|it| it.is_file() && it.len() > 0)
        {
            let bytes = read(self.path).map_err(|it| words::unread(self.path, &it))?;
            if about.len() > READ_BYTES_MAX || !bytes.trim_ascii().is_empty() {
                rule(&OldFile { output: &self, size: about.len(), bytes })?;
            }
        }
        Ok(Replaceable(self))
    }
}

impl OldFile<'_> {
    /// Returns true if the file at the end of any symbolic links has this extension.
    pub fn has_extension(&self, extension: &str) -> bool {
        let own = self.output.target.as_deref().and_then(Path::extension);
        own.is_some_and(|it| it.eq_ignore_ascii_case(extension))
    }
}

impl Replaceable<'_> {
    pub fn path(&self) -> &Path {
        self.0.path
    }

    pub fn write(&self, bytes: &[u8]) -> Result<(), String> {
        let written = match &self.0.target {
            Some(target) => replace(target, bytes),
            None => fs::write(self.0.path, bytes),
        };
        written.map_err(|error| failure(self.0.path, &error))
    }
}

/// Reads a regular file, or the start of a very large one.
pub(in crate::cli) fn read(path: &Path) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    File::open(path)?.take(READ_BYTES_MAX).read_to_end(&mut bytes)?;
    Ok(bytes)
}
