//! Tests that the commands write files wherever the shell's `>` would, and never in part.
#![cfg(all(feature = "cli", unix))]

use std::fs;
use std::os::unix::fs::{PermissionsExt, symlink};
use std::path::{Path, PathBuf};
use std::process::{Command, Output, Stdio};
use tempfile::tempdir;

const BIVALENT: &str = env!("CARGO_BIN_EXE_bivalent");
const DRAW: &str = "\"$0\" draw v1/commit --svg";

/// Runs a script in a folder. `$0` is the command.
fn shell(folder: &Path, script: &str) -> Output {
    let output = Command::new("sh").args(["-c", script, BIVALENT]).current_dir(folder).output();
    output.expect("the shell starts")
}

fn read(path: PathBuf) -> String {
    fs::read_to_string(path).expect("the file exists")
}

fn has_temporary_file(folder: &Path) -> bool {
    let mut files = fs::read_dir(folder).expect("the folder exists").flatten();
    files.any(|file| file.file_name().to_string_lossy().starts_with(".bivalent-"))
}

#[test]
fn standard_streams_keep_the_other_output_of_a_script() {
    for (device, number) in [("/dev/stdout", 1), ("/dev/fd/1", 1), ("/dev/stderr", 2)] {
        let folder = tempdir().unwrap();
        let draw = format!("{DRAW} {device}");
        let script = format!(
            "exec {number}>log; echo first >&{number}; {draw} && {draw} && echo last >&{number}"
        );
        assert!(shell(folder.path(), &script).status.success(), "{device}");

        let log = read(folder.path().join("log"));
        assert!(log.starts_with("first\n<svg") && log.ends_with("last\n"), "{device}: {log}");
        assert_eq!(log.matches("</svg>").count(), 2, "{device}");
    }
}

#[test]
fn open_descriptor_receives_the_output() {
    let folder = tempdir().unwrap();
    let output = shell(folder.path(), &format!("exec 3>log 4<log; {DRAW} /dev/fd/3 && cat <&4"));
    assert!(output.stdout.starts_with(b"<svg"), "{output:?}");
}

#[test]
fn symbolic_links_stay_and_their_targets_are_written() {
    for exists in [false, true] {
        let folder = tempdir().unwrap();
        let path = |name| folder.path().join(name);
        fs::create_dir(path("inner")).unwrap();
        symlink("inner/b.svg", path("a.svg")).unwrap();
        symlink("c.svg", path("inner/b.svg")).unwrap();
        if exists {
            fs::write(path("inner/c.svg"), "<svg>old").unwrap();
        }

        assert!(shell(folder.path(), &format!("{DRAW} a.svg")).status.success());
        assert!(path("a.svg").is_symlink() && path("inner/b.svg").is_symlink());
        assert!(read(path("inner/c.svg")).starts_with("<svg xmlns"));
    }

    let folder = tempdir().unwrap();
    symlink("a.svg", folder.path().join("a.svg")).unwrap();
    assert_eq!(shell(folder.path(), &format!("{DRAW} a.svg")).status.code(), Some(3));
}

#[test]
fn new_file_follows_the_umask_and_an_old_one_keeps_its_permissions() {
    let folder = tempdir().unwrap();
    let script =
        format!("umask 027; {DRAW} new.svg; {DRAW} old.svg; chmod 604 old.svg; {DRAW} old.svg");
    assert!(shell(folder.path(), &script).status.success());

    let mode = |name| folder.path().join(name).metadata().unwrap().permissions().mode() & 0o777;
    assert_eq!([mode("new.svg"), mode("old.svg")], [0o640, 0o604]);
}

#[test]
#[cfg(target_os = "linux")]
fn replaced_file_keeps_its_access_list_and_gains_none() {
    use rustix::fs::{XattrFlags, getxattr, setxattr};
    const ACCESS: &str = "system.posix_acl_access";

    // The owner, user 1234 and the mask may read and write. The group and the others may not.
    let mut list = 2_u32.to_le_bytes().to_vec();
    let none = u32::MAX;
    for (tag, rights, id) in
        [(1_u16, 6_u16, none), (2, 6, 1234), (4, 0, none), (16, 6, none), (32, 0, none)]
    {
        list.extend([&tag.to_le_bytes()[..], &rights.to_le_bytes(), &id.to_le_bytes()].concat());
    }

    let folder = tempdir().unwrap();
    let [listed, plain] = ["listed.svg", "plain.svg"].map(|name| folder.path().join(name));
    assert!(shell(folder.path(), "touch listed.svg plain.svg").status.success());
    match setxattr(&listed, ACCESS, &list, XattrFlags::empty()) {
        Err(rustix::io::Errno::NOTSUP) => return,
        result => result.unwrap(),
    }
    setxattr(folder.path(), "system.posix_acl_default", &list, XattrFlags::empty()).unwrap();
    assert!(
        shell(folder.path(), &format!("{DRAW} listed.svg && {DRAW} plain.svg")).status.success()
    );

    let list_of = |path: &Path| {
        let mut bytes = [0; 100];
        getxattr(path, ACCESS, &mut bytes).ok().map(|length| bytes[..length].to_vec())
    };
    assert_eq!([list_of(&listed), list_of(&plain)], [Some(list), None]);
}

#[test]
fn hangup_does_not_end_a_command_that_ignores_it() {
    let folder = tempdir().unwrap();
    // The command has written the first page when it opens the second, and then waits at the third.
    let script = "trap '' HUP; touch a.md b.md c.md; mkdir out; mkfifo out/b.md out/c.md
        \"$0\" markdown a.md b.md c.md --out out --force & command=$!
        cat out/b.md; kill -HUP $command; exec 3<>out/c.md; wait $command";
    assert!(shell(folder.path(), script).status.success());
}

#[test]
fn previews_exit_with_3_if_an_image_cannot_be_written() {
    let folder = tempdir().unwrap();
    for name in ["lessons", "out/bivalent.png"] {
        fs::create_dir_all(folder.path().join(name)).unwrap();
    }
    let output = shell(folder.path(), "\"$0\" previews lessons --out out --only none");
    assert_eq!(output.status.code(), Some(3), "{output:?}");
}

#[test]
fn interrupt_leaves_no_temporary_file() {
    let lessons = tempdir().unwrap();
    let hangup = cfg!(target_os = "linux").then_some("HUP");
    for signal in ["INT", "TERM"].into_iter().chain(hangup) {
        let folder = tempdir().unwrap();
        let mut command = Command::new(BIVALENT);
        command.arg("previews").arg(lessons.path()).arg("--out").arg(folder.path());
        let mut child = command.spawn().expect("the command starts");

        // The command writes many files in a row, so the signal most likely arrives during a write.
        let is_empty = || fs::read_dir(folder.path()).unwrap().next().is_none();
        let waiting = format!("read go; kill -{signal} {}", child.id());
        let mut killer =
            Command::new("sh").args(["-c", &waiting]).stdin(Stdio::piped()).spawn().unwrap();
        while is_empty() && child.try_wait().unwrap().is_none() {
            std::thread::yield_now();
        }
        // Waiting closes the shell's input.
        killer.wait().unwrap();

        assert!(!child.wait().unwrap().success(), "{signal}");
        assert!(!is_empty() && !has_temporary_file(folder.path()), "{signal}");
    }
}
