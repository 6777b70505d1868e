//! Writes a file wherever the shell's `>` would, but either whole or not at all.

mod access;
mod signals;

use same_file::Handle;
use signals::without_interruption;
use std::fs::{self, File};
use std::io::{self, ErrorKind, Write};
use std::path::{Path, PathBuf};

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
        let old = fs::metadata(&path).ok();
        let create = |path: &Path| access::create(path, old.is_some());
        let created = tempfile::Builder::new().prefix(".bivalent-").make_in(folder, create);
        let mut file = created.map_err(|error| blame_folder(error, folder))?;

        let has_same_access = match &old {
            Some(old) => access::copy(&path, old, file.as_file())?,
            None => true,
        };
        file.as_file_mut().write_all(bytes)?;

        // A network file system may report a full disk only now.
        match file.as_file().sync_all() {
            Err(error) if !cannot_sync(&error) => return Err(error),
            _ => {}
        }
        if has_same_access {
            file.persist(&path)?;
            return Ok(());
        }

        // Only the old file itself can keep its readers. The copy has shown that there is room.
        drop(file);
        fs::write(&path, bytes)
    })
}

/// True for the errors of a file system that does not support syncing, such as SMB on macOS.
fn cannot_sync(error: &io::Error) -> bool {
    #[cfg(unix)]
    if let Some(errno) = rustix::io::Errno::from_io_error(error) {
        use rustix::io::Errno;
        return [Errno::NOTSUP, Errno::OPNOTSUPP, Errno::NOSYS, Errno::INVAL, Errno::NOTTY]
            .contains(&errno);
    }
    error.kind() == ErrorKind::Unsupported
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    #[cfg(unix)]
    fn only_a_missing_sync_is_no_error() {
        use rustix::io::Errno;
        let errors = [Errno::NOTSUP, Errno::INVAL, Errno::NOTTY, Errno::NOSPC, Errno::IO];
        assert_eq!(errors.map(|it| cannot_sync(&it.into())), [true, true, true, false, false]);
    }

    #[test]
    fn read_only_folder_is_named_as_the_cause() {
        for kind in [ErrorKind::PermissionDenied, ErrorKind::ReadOnlyFilesystem] {
            let error = blame_folder(kind.into(), Path::new("figures"));
            assert_eq!(error.to_string(), "the folder figures is read-only");
        }
    }
}
