//! Tests that the command opens the addresses that the app opens.
#![cfg(feature = "cli")]

use super::files::Folder;
use bivalent::session::Link;
use bivalent::wire::link::fragment::LinkEncoding;
use std::process::Command;

/// Returns what `bivalent run` prints, or `None` if it refuses the address.
fn run(address: &str) -> Option<String> {
    let output = Command::new(env!("CARGO_BIN_EXE_bivalent")).args(["run", address]).output();
    let output = output.expect("the command starts");
    (output.status.code() != Some(2)).then(|| String::from_utf8_lossy(&output.stdout).into_owned())
}

#[test]
fn name_of_an_algorithm_opens_its_run() {
    for address in [
        "commit",
        "commit?n=4",
        "2pc",
        "#v1/2pc",
        "#Two-Phase-Commit.",
        "https://example.org/?lang=en&algorithm=2pc",
    ] {
        assert!(run(address).expect(address).contains("Two-phase commit"), "{address}");
    }
    assert_eq!(run("#v1/4pc"), None);
}

#[test]
fn punctuation_after_a_link_is_ignored() {
    let readable = "#v1/commit?n=3&do=3:crash.0&at=5";
    let packed = Link::read(readable).expect("a link").write_as(LinkEncoding::Packed);
    for link in [readable, &packed] {
        let expected = run(link).expect(link);
        for end in [".", ").", "。"] {
            assert_eq!(run(&format!("{link}{end}")).as_ref(), Some(&expected), "{link}{end}");
        }
    }
    assert_eq!(run("#v1/commit?n=3&do=3:crash."), None, "a truncated link is still refused");
}

#[test]
fn every_printed_link_has_both_marks() {
    let folder = Folder::new("marks");
    let (run, broken) = ("#v1/commit?n=3&do=crash.0&at=1", "#v1/commit?n=2&bug=impatient");
    folder.write("a.py", "twice: setting = False\ndef on_start():\n    pass\n");
    let mut lines = Vec::new();
    for (line, code) in [
        (format!("run {run}"), 0),
        ("run #v1/register?n=3&at=30".to_owned(), 0),
        ("run #v1/history?ops=0.w1.0-4;1.r1.6-10".to_owned(), 0),
        ("run #v1/chord?nodes=50&do=lookups.3".to_owned(), 0),
        (format!("explore {broken} --timeouts 1"), 1),
        (format!("explore {broken} --timeouts 1 --random 50"), 1),
        ("sweep #v1/attempts?n=3&rule=own&at=9 --seeds 0..2".to_owned(), 1),
        ("adversary #v1/paxos?n=3 --stages 1".to_owned(), 0),
        ("program a.py".to_owned(), 0),
        ("list commit".to_owned(), 0),
    ] {
        lines.extend([(format!("{line} --json"), code), (line, code)]);
    }
    for format in ["text", "mermaid", "plantuml", "json", "html"] {
        lines.push((format!("export {run} --format {format}"), 0));
    }

    for (line, code) in lines {
        let printed = folder.run(&line, code).replace("&amp;", "&");
        let words = printed.split([' ', '\n', '"', '<', '>']);
        let links: Vec<_> = words.filter(|it| it.starts_with("#v1/") && it.contains('?')).collect();
        assert!(!links.is_empty(), "{line}: {printed}");
        for link in links {
            assert!(link.contains("?begin&") && link.ends_with("&.end"), "{line}: {link}");
        }
    }
}

#[test]
fn bare_name_is_reported_as_built_in_with_the_file_that_it_resembles() {
    let folder = std::path::Path::new(env!("CARGO_TARGET_TMPDIR")).join("bare-names");
    std::fs::create_dir_all(&folder).expect("the folder is created");
    for file in ["history.edn", "commit.py"] {
        std::fs::write(folder.join(file), "").expect("the file is written");
    }
    let notices = |arguments: [&str; 2]| {
        let mut command = Command::new(env!("CARGO_BIN_EXE_bivalent"));
        let output = command.args(arguments).current_dir(&folder).output().expect("it starts");
        String::from_utf8_lossy(&output.stderr).into_owned()
    };

    assert!(notices(["check", "history"]).contains("built-in example `history`, not history.edn."));
    assert!(notices(["run", "commit"]).contains("built-in example `commit`, not commit.py."));
    assert!(notices(["run", "bully"]).contains("built-in example `bully`."));
    for address in ["#v1/commit", "nothing"] {
        assert!(!notices(["run", address]).contains("built-in"), "{address}");
    }
}
