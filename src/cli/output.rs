//! Writes the file that `--output` names. A write that fails leaves the old file as it was.

mod guard;

pub(super) use guard::{OldFile, Replaceable, read};

use crate::text::program::output as words;
use std::fs::{self, File, Metadata};
use std::io::{self, ErrorKind, Read, Seek, Write};
use std::path::{Path, PathBuf, is_separator};
use tempfile::{Builder, NamedTempFile};

/// The most symbolic links that are followed in one path. Linux has the same limit.
const LINKS_MAX: usize = 40;

/// The file that `--output` names, checked to be writable when the command began. Only [`Self::guard`] leads to a write.
pub(super) struct OutputFile<'a> {
    pub path: &'a Path,
    /// The regular file at the end of any symbolic links, which may be new. `None` for a pipe or a device.
    target: Option<PathBuf>,
}

impl<'a> OutputFile<'a> {
    /// Fails if the path can't be written, so that no work is done in vain. Changes nothing.
    pub fn check(path: &'a Path) -> Result<Self, String> {
        let target = match fs::metadata(path) {
            Ok(about) if about.is_dir() => return Err(words::a_folder(path)),
            Ok(about) if about.is_file() => {
                File::options().write(true).open(path).map_err(|it| failure(path, &it))?;
                behind_links(path)
            }
            Err(error) if is_out_of_reach(&error) => {
                let target = behind_links(path).unwrap_or_else(|| path.to_owned());
                temporary_beside(&target).map_err(|error| match error.kind() {
                    ErrorKind::NotFound | ErrorKind::NotADirectory => {
                        words::no_folder(path, folder_of(&target))
                    }
                    _ => failure(path, &error),
                })?;
                Some(target)
            }
            // Opening a pipe would wait for its reader, and Windows has no metadata for a device.
            _ => None,
        };
        Ok(Self { path, target })
    }

    /// Returns true if both paths lead to one regular file.
    pub fn is(&self, other: &Path) -> bool {
        self.path.is_file()
            && other.is_file()
            && same_file::is_same_file(self.path, other).unwrap_or_default()
    }
}

fn is_out_of_reach(error: &io::Error) -> bool {
    use ErrorKind::{NotADirectory, NotFound, PermissionDenied};
    matches!(error.kind(), NotFound | NotADirectory | PermissionDenied)
}

fn is_out_of_room(error: &io::Error) -> bool {
    use ErrorKind::{FileTooLarge, QuotaExceeded, StorageFull};
    matches!(error.kind(), FileTooLarge | QuotaExceeded | StorageFull)
}

fn failure(path: &Path, error: &io::Error) -> String {
    let advice = if is_out_of_room(error) { words::MAKE_ROOM } else { words::ANOTHER_PATH };
    words::failed(path, error, advice)
}

pub(super) fn folder_of(path: &Path) -> &Path {
    // `parent` ignores a final slash.
    if path.to_string_lossy().ends_with(is_separator) {
        return path;
    }
    path.parent().filter(|it| !it.as_os_str().is_empty()).unwrap_or(Path::new("."))
}

/// Returns the path at the end of any symbolic links, even if no file is there. Returns `None` for an open descriptor
/// such as `/dev/stdout`, because the process that holds it would never see a replacement file.
fn behind_links(path: &Path) -> Option<PathBuf> {
    let mut path = path.to_owned();
    for _ in 0..=LINKS_MAX {
        let folder = fs::canonicalize(folder_of(&path)).unwrap_or_default();
        if folder.starts_with("/proc") || folder.starts_with("/dev/fd") {
            break;
        }
        let Ok(next) = fs::read_link(&path) else { return Some(path) };
        path = folder_of(&path).join(next);
    }
    None
}

/// Creates a temporary file in the folder of `path`, with the usual permissions of a new file. By default, `tempfile`
/// allows only the owner.
fn temporary_beside(path: &Path) -> io::Result<NamedTempFile> {
    Builder::new().prefix(".quorumscope-").make_in(folder_of(path), |it| File::create_new(it))
}

/// Writes `bytes` to a temporary file and renames it over `path`. If that fails, as in a read-only folder or for a mounted
/// file, overwrites `path` in place. It also does so if renaming would change the file's owner, access or links.
fn replace(path: &Path, bytes: &[u8]) -> io::Result<()> {
    let old = fs::metadata(path).ok();
    let or_overwrite = |error| if old.is_some() { overwrite(path, bytes) } else { Err(error) };
    let mut new = match temporary_beside(path) {
        Ok(new) => new,
        Err(error) => return or_overwrite(error),
    };
    let can_rename = |old: &Metadata| {
        lacks_access_list(path) && lacks_access_list(new.path()) && take_over(new.as_file(), old)
    };
    if !old.as_ref().is_none_or(can_rename) {
        return overwrite(path, bytes);
    }
    fill(new.as_file_mut(), bytes)?;
    new.persist(path).map(drop).or_else(|failed| or_overwrite(failed.error))
}

/// Returns true if the file has no access control list, so that its mode alone says who may use it. Even a new file may
/// inherit a list from its folder.
#[cfg(target_os = "linux")]
fn lacks_access_list(path: &Path) -> bool {
    // Linux allows 64 KiB of names.
    let mut names = vec![0_u8; 1 << 16];
    match rustix::fs::listxattr(path, &mut names[..]) {
        // POSIX, NFS and SMB lists are all attributes of this class.
        Ok(end) => !names[..end].split(|it| *it == 0).any(|it| it.starts_with(b"system.")),
        Err(error) => error == rustix::io::Errno::NOTSUP,
    }
}

/// Always returns false. Every file on Windows has an access list, and macOS doesn't show it among the attributes.
#[cfg(not(target_os = "linux"))]
const fn lacks_access_list(_: &Path) -> bool {
    false
}

/// Gives `new` the owner and permissions of the old file. Returns false if that fails, or if the old file has other
/// hard links.
fn take_over(new: &File, old: &Metadata) -> bool {
    #[cfg(unix)]
    {
        use std::os::unix::fs::{MetadataExt, fchown};
        if old.nlink() > 1 || fchown(new, Some(old.uid()), Some(old.gid())).is_err() {
            return false;
        }
    }
    new.set_permissions(old.permissions()).is_ok()
}

/// Writes in place, and puts the old bytes back if that fails. The file isn't truncated first, so the old bytes keep
/// their room on the disk.
fn overwrite(path: &Path, bytes: &[u8]) -> io::Result<()> {
    let Ok(mut file) = File::options().read(true).write(true).open(path) else {
        return fs::write(path, bytes);
    };
    let mut old = Vec::new();
    file.read_to_end(&mut old)?;
    fill(&mut file, bytes).inspect_err(|_| {
        // The first error is the one to report.
        let _ = fill(&mut file, &old);
    })
}

fn fill(file: &mut File, bytes: &[u8]) -> io::Result<()> {
    file.rewind()?;
    file.write_all(bytes)?;
    file.set_len(bytes.len() as u64)?;
    // A network drive may report a full disk only now, and some can't sync at all.
    file.sync_all().or_else(|error| if is_out_of_room(&error) { Err(error) } else { Ok(()) })
}
