//! Tests that the command opens the addresses that the app opens.
#![cfg(feature = "cli")]

use bivalent::session::Link;
use bivalent::wire::fragment::LinkEncoding;
use std::process::Command;

/// Returns what `bivalent run` prints, or `None` if it refuses the address.
fn run(address: &str) -> Option<String> {
    let output = Command::new(env!("CARGO_BIN_EXE_bivalent")).args(["run", address]).output();
    let output = output.expect("the command starts");
    (output.status.code() != Some(2)).then(|| String::from_utf8_lossy(&output.stdout).into_owned())
}

#[test]
fn name_of_an_algorithm_opens_its_run() {
    for address in ["#v1/2pc", "#Two-Phase-Commit.", "https://example.org/?lang=en&algorithm=2pc"] {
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
