//! Gives a new file the owner, the group and the permissions of the one that it will replace.

use std::fs::{File, Metadata};
use std::io;
use std::path::Path;

/// Creates a file. If it `is_replacement`, nobody else can open it until it has its permissions.
pub fn create(path: &Path, is_replacement: bool) -> io::Result<File> {
    let mut options = File::options();
    options.write(true).create_new(true);
    if is_replacement {
        #[cfg(unix)]
        std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
    }
    options.open(path)
}

/// Copies who may use the `old` file at `path` to `file`. Returns false, and opens `file` to nobody
/// else, if it cannot have that group or access list.
#[cfg(unix)]
pub fn copy(path: &Path, old: &Metadata, file: &File) -> io::Result<bool> {
    use std::os::unix::fs::{MetadataExt, fchown};

    // A member of the group may set it, but only the superuser may give a file away.
    let _ = fchown(file, None, Some(old.gid()));
    if file.metadata()?.gid() != old.gid() || !copy_access_list(path, file) {
        return Ok(false);
    }
    let _ = fchown(file, Some(old.uid()), None);

    // Some file systems have no permissions.
    let _ = file.set_permissions(old.permissions());
    Ok(true)
}

#[cfg(not(unix))]
pub fn copy(_: &Path, old: &Metadata, file: &File) -> io::Result<bool> {
    Ok(file.set_permissions(old.permissions()).is_ok())
}

/// Copies an access list, or its absence. Without it, its mask would become the group's permissions.
#[cfg(target_os = "linux")]
fn copy_access_list(path: &Path, file: &File) -> bool {
    use rustix::fs::{XattrFlags, fremovexattr, fsetxattr, getxattr};
    use rustix::io::Errno;
    const NAME: &str = "system.posix_acl_access";
    const MAX_BYTES: usize = 64 * 1024;

    let mut list = vec![0; MAX_BYTES];
    match getxattr(path, NAME, &mut list[..]) {
        Ok(length) => fsetxattr(file, NAME, &list[..length], XattrFlags::empty()).is_ok(),
        // The new file may have inherited a list from its folder.
        Err(Errno::NODATA) => matches!(fremovexattr(file, NAME), Ok(()) | Err(Errno::NODATA)),
        Err(error) => error == Errno::NOTSUP,
    }
}

#[cfg(all(unix, not(target_os = "linux")))]
fn copy_access_list(_: &Path, _: &File) -> bool {
    true
}
