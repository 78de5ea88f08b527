//! Installs tools into a cache shared by all clones.
//!
//! Each tool is installed in a temporary folder and then renamed, so an interrupted install never looks
//! complete. A file lock prevents two clones from building the same tool at once.

use crate::workspace;
use anyhow::{Context, Result, bail};
use std::fs::{self, File, TryLockError};
use std::io;
use std::path::{Path, PathBuf};

/// Returns the path of a cache entry, which may not exist yet.
pub fn place(name: &str) -> Result<PathBuf> {
    Ok(workspace::tool_cache()?.join(name))
}

/// Returns a cache entry's path, running `install` first unless it's `complete`.
///
/// # Errors
/// Fails if the cache isn't writable or the installation fails.
pub fn folder(
    name: &str,
    complete: impl Fn(&Path) -> bool,
    install: impl FnOnce(&Path) -> Result<()>,
) -> Result<PathBuf> {
    folder_in(&workspace::tool_cache()?, name, complete, install)
}

fn folder_in(
    cache: &Path,
    name: &str,
    complete: impl Fn(&Path) -> bool,
    install: impl FnOnce(&Path) -> Result<()>,
) -> Result<PathBuf> {
    let place = cache.join(name);
    if complete(&place) {
        return Ok(place);
    }
    let cannot_write = || format!("cannot write in {}", cache.display());
    fs::create_dir_all(cache).with_context(cannot_write)?;
    let lock = File::create(cache.join(format!("{name}.lock"))).with_context(cannot_write)?;
    let wait = || {
        println!("Another process is installing {name}; waiting for it.");
        lock.lock()
    };
    lock_once(lock.try_lock(), wait).with_context(cannot_write)?;
    if complete(&place) {
        return Ok(place);
    }
    let partial = cache.join(format!("{name}.partial"));
    remove(&partial)?;
    fs::create_dir_all(&partial).with_context(cannot_write)?;
    install(&partial)?;
    if !complete(&partial) {
        bail!("{name} was installed in {} but does not run there", partial.display());
    }
    remove(&place)?;
    fs::rename(&partial, &place).with_context(cannot_write)?;
    Ok(place)
}

/// Calls `wait` only if `attempt` failed because another process holds the lock. On Windows, locking a file twice would
/// block forever.
fn lock_once(
    attempt: Result<(), TryLockError>,
    wait: impl FnOnce() -> io::Result<()>,
) -> io::Result<()> {
    match attempt {
        Ok(()) => Ok(()),
        Err(TryLockError::WouldBlock) => wait(),
        Err(TryLockError::Error(error)) => Err(error),
    }
}

fn remove(folder: &Path) -> Result<()> {
    if !folder.exists() {
        return Ok(());
    }
    fs::remove_dir_all(folder).with_context(|| format!("cannot remove {}", folder.display()))
}

#[cfg(test)]
mod tests {
    use super::{folder_in, lock_once};
    use anyhow::{Result, bail};
    use std::fs;
    use std::path::{Path, PathBuf};

    fn empty_cache(name: &str) -> PathBuf {
        let cache = std::env::temp_dir().join(format!("xtask-{name}-{}", std::process::id()));
        let _ = fs::remove_dir_all(&cache);
        cache
    }

    fn complete(folder: &Path) -> bool {
        folder.join("program").is_file()
    }

    fn write_program(folder: &Path) -> Result<()> {
        Ok(fs::write(folder.join("program"), "")?)
    }

    #[test]
    fn waits_only_for_a_lock_that_another_process_holds() {
        for (attempt, should_wait) in [(Ok(()), false), (Err(fs::TryLockError::WouldBlock), true)] {
            let mut has_waited = false;
            let wait = || {
                has_waited = true;
                Ok(())
            };
            lock_once(attempt, wait).expect("locks");
            assert_eq!(has_waited, should_wait);
        }
    }

    #[test]
    fn installs_once() {
        let cache = empty_cache("once");
        let place = folder_in(&cache, "tool-1", complete, write_program).expect("installs");
        assert_eq!(place, cache.join("tool-1"));
        let again = folder_in(&cache, "tool-1", complete, |_| bail!("ran twice"));
        assert_eq!(again.expect("is there"), place);
        fs::remove_dir_all(cache).expect("cleans up");
    }

    #[test]
    fn a_failed_installation_leaves_nothing_that_looks_finished() {
        let cache = empty_cache("failed");
        let failed = folder_in(&cache, "tool-1", complete, |_| bail!("no network"));
        assert_eq!(failed.expect_err("fails").to_string(), "no network");
        assert!(!cache.join("tool-1").exists());
        assert!(folder_in(&cache, "tool-1", complete, write_program).is_ok());
        fs::remove_dir_all(cache).expect("cleans up");
    }

    #[test]
    fn replaces_a_folder_that_is_not_complete() {
        let cache = empty_cache("incomplete");
        fs::create_dir_all(cache.join("tool-1")).expect("prepares");
        let place = folder_in(&cache, "tool-1", complete, write_program).expect("installs");
        assert!(complete(&place));
        fs::remove_dir_all(cache).expect("cleans up");
    }

    #[test]
    fn two_calls_at_once_install_once() {
        let cache = empty_cache("both");
        let installations = std::sync::atomic::AtomicU32::new(0);
        std::thread::scope(|scope| {
            for _ in 0..2 {
                scope.spawn(|| {
                    folder_in(&cache, "tool-1", complete, |folder| {
                        installations.fetch_add(1, std::sync::atomic::Ordering::SeqCst);
                        std::thread::sleep(std::time::Duration::from_millis(50));
                        write_program(folder)
                    })
                });
            }
        });
        assert_eq!(installations.into_inner(), 1);
        fs::remove_dir_all(cache).expect("cleans up");
    }
}
