//! Writes a file wherever the shell's `>` would, but either whole or not at all.

use same_file::Handle;
use signal_hook::consts::{SIGINT, SIGTERM};
use signal_hook::flag::{register_conditional_default, register_usize};
use signal_hook::low_level::emulate_default_handler;
use std::fs::{self, File};
use std::io::{self, ErrorKind, Write};
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::sync::{Arc, LazyLock, Mutex, PoisonError};

/// Writes to whatever `path` leads to: a new file, an old one, a device or a pipe.
pub fn write(path: &Path, bytes: &[u8]) -> io::Result<()> {
    if let Some(stream) = standard_stream(path) {
        return stream.as_file().write_all(bytes);
    }

    // Whoever has opened a descriptor would keep the old file after a rename.
    let is_descriptor = path.starts_with("/dev/fd") || path.starts_with("/proc");
    match fs::metadata(path) {
        Ok(old) if is_descriptor || !old.is_file() => fs::write(path, bytes),
        Ok(_) => {
            // Renaming would ignore that the file is read-only.
            File::options().write(true).open(path)?;
            replace(path, bytes)
        }
        Err(error) if error.kind() == ErrorKind::NotFound => replace(path, bytes),
        Err(error) => Err(error),
    }
}

/// Returns standard output or standard error, if it is redirected to the file that `path` leads to,
/// as `/dev/stdout` does. The caller's script has written to that file, and will go on.
pub fn standard_stream(path: &Path) -> Option<Handle> {
    // Opening a named pipe would wait forever.
    let file = path.is_file().then(|| Handle::from_path(path).ok())??;
    [Handle::stdout(), Handle::stderr()].into_iter().flatten().find(|stream| *stream == file)
}

/// Writes a temporary file and renames it, so that a failure leaves the old file intact.
fn replace(path: &Path, bytes: &[u8]) -> io::Result<()> {
    let path = link_target(&std::path::absolute(path)?);
    let folder = path.parent().unwrap_or(&path);

    without_interruption(|| {
        // The builder's own files would be readable only by their owner.
        let create = |path: &Path| File::create_new(path);
        let created = tempfile::Builder::new().prefix(".bivalent-").make_in(folder, create);
        let mut file = created.map_err(|error| blame_folder(error, folder))?;

        if let Ok(old) = fs::metadata(&path) {
            // Only the superuser may give a file away, and some file systems have no permissions.
            #[cfg(unix)]
            {
                use std::os::unix::fs::{MetadataExt, fchown};
                let _ = fchown(file.as_file(), Some(old.uid()), Some(old.gid()));
            }
            let _ = file.as_file().set_permissions(old.permissions());
        }
        file.as_file_mut().write_all(bytes)?;

        // A network file system may report a full disk only now.
        file.as_file().sync_all()?;
        file.persist(&path)?;
        Ok(())
    })
}

/// Follows symbolic links to a file that need not exist. The caller has ruled out a cycle.
fn link_target(path: &Path) -> PathBuf {
    let mut path = path.to_owned();
    while let Ok(target) = fs::read_link(&path) {
        path.pop();
        path.push(target);
    }
    path
}

/// Names the folder in which no file could be created, since the output itself may be writable.
fn blame_folder(error: io::Error, folder: &Path) -> io::Error {
    let problem = match error.kind() {
        ErrorKind::PermissionDenied | ErrorKind::ReadOnlyFilesystem => "is read-only",
        ErrorKind::NotFound => "does not exist",
        _ => return error,
    };
    io::Error::new(error.kind(), format!("the folder {} {problem}", folder.display()))
}

/// The state that the signal handlers share with the thread that writes.
struct Interrupts {
    /// True while a signal may end the process at once.
    are_allowed: Arc<AtomicBool>,
    /// The signal that has arrived, or 0.
    pending: Arc<AtomicUsize>,
}

/// Lets an interrupt end the process only after `work`, which then has removed its temporary file.
fn without_interruption(work: impl FnOnce() -> io::Result<()>) -> io::Result<()> {
    static INTERRUPTS: LazyLock<Mutex<Interrupts>> = LazyLock::new(|| {
        let (are_allowed, pending) = (Arc::new(AtomicBool::new(true)), Arc::default());
        for signal in [SIGINT, SIGTERM] {
            // Without the handlers, a signal ends the process at once.
            let _ = register_usize(signal, Arc::clone(&pending), signal as usize)
                .and_then(|_| register_conditional_default(signal, Arc::clone(&are_allowed)));
        }
        Mutex::new(Interrupts { are_allowed, pending })
    });

    let interrupts = INTERRUPTS.lock().unwrap_or_else(PoisonError::into_inner);
    interrupts.are_allowed.store(false, Ordering::SeqCst);
    let result = work();
    interrupts.are_allowed.store(true, Ordering::SeqCst);

    match interrupts.pending.load(Ordering::SeqCst) {
        0 => result,
        signal => emulate_default_handler(signal as i32),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn read_only_folder_is_named_as_the_cause() {
        for kind in [ErrorKind::PermissionDenied, ErrorKind::ReadOnlyFilesystem] {
            let error = blame_folder(kind.into(), Path::new("figures"));
            assert_eq!(error.to_string(), "the folder figures is read-only");
        }
    }
}
