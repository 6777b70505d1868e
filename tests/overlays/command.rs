//! Tests the behaviour of `bivalent overlay` and `bivalent figures` that scripts rely on, using the
//! real binary.
#![cfg(feature = "cli")]

use serde_json::Value;
use std::process::{Command, Output};

fn bivalent(arguments: &[&str]) -> Output {
    let done = Command::new(env!("CARGO_BIN_EXE_bivalent")).args(arguments).output();
    done.expect("the command starts")
}

fn text(bytes: &[u8]) -> String {
    String::from_utf8_lossy(bytes).into_owned()
}

fn json(arguments: &[&str]) -> Value {
    let output = bivalent(arguments);
    assert_eq!(output.status.code(), Some(0), "{arguments:?}: {}", text(&output.stderr));
    serde_json::from_slice(&output.stdout).unwrap_or_else(|e| panic!("{arguments:?}: {e}"))
}

fn number(value: &Value) -> f64 {
    let text = value.as_str().map(ToOwned::to_owned).unwrap_or_else(|| value.to_string());
    text.parse().unwrap_or_else(|_| panic!("not a number: {value}"))
}

#[test]
#[ignore = "slow"]
fn overlay_output_is_deterministic() {
    for (overlay, key) in
        [("one-hop", "seconds_to_hear"), ("chord", "mean_path"), ("kademlia", "mean_depth")]
    {
        let arguments = ["overlay", overlay, "--nodes", "200", "--json"];
        let first = json(&arguments);
        assert!(number(&first[key]) > 1.0, "{overlay}: {first}");
        assert_eq!(first, json(&arguments), "{overlay}");
    }
    let churning =
        ["overlay", "chord", "--nodes", "100", "--session", "600", "--time", "300", "--json"];
    assert!(number(&json(&churning)["changes"]) > 20.0);
}

#[test]
fn compare_reports_all_four_overlays() {
    let arguments =
        ["overlay", "compare", "--nodes", "500", "--lookups", "500", "--dead", "100", "--json"];
    let compared = json(&arguments);
    let compared = compared.as_array().expect("a list");
    let names: Vec<&str> = compared.iter().filter_map(|one| one["overlay"].as_str()).collect();
    assert_eq!(names, ["pastry", "one-hop", "chord", "kademlia"]);
    for one in compared {
        assert!(number(&one["met_a_dead_node"]) > 10.0 && number(&one["mean_hops"]) > 0.9, "{one}");
    }
}

#[test]
fn one_hop_event_path_is_printed_message_by_message() {
    let arguments = [
        "overlay",
        "one-hop",
        "--nodes",
        "30",
        "--slices",
        "3",
        "--units",
        "3",
        "--session",
        "600",
        "--event",
        "0",
    ];
    let stdout = text(&bivalent(&arguments).stdout);
    for part in ["report", "across", "to unit", "keep-alive", "->"] {
        assert!(stdout.contains(part), "{part} is missing in {stdout}");
    }
}

#[test]
fn figures_prints_published_values_and_writes_plots() {
    let folder = std::env::temp_dir().join(format!("bivalent-figures-{}", std::process::id()));
    let path = folder.to_string_lossy().into_owned();
    let output = bivalent(&["figures", "chord-figure-10b", "--small", "--out", &path]);
    assert_eq!(output.status.code(), Some(0), "{}", text(&output.stdout));
    assert!(text(&output.stdout).contains("(0.2254)"));
    let drawn = std::fs::read_to_string(folder.join("chord-figure-10b.svg"));
    std::fs::remove_dir_all(&folder).expect("it was made");
    assert!(drawn.is_ok_and(|drawn| drawn.contains("class=\"mark\"")));
    assert_eq!(bivalent(&["figures", "nothing"]).status.code(), Some(2));
}

#[test]
fn unpromised_properties_are_searched_only_on_request() {
    let link = "#v1/chord?ids=8,24,40,56&joins=16&keys=20";
    let search = ["explore", link, "--crashes", "1", "--random", "3", "--workers", "1"];
    let report = text(&bivalent(&search).stdout);
    assert!(report.contains("no counterexample"), "{report}");
    for (property, reason) in
        [("correct-delivery", "belongs to N16"), ("retrievable", "20 is lost")]
    {
        let output = bivalent(&["explore", link, "--property", property, "--workers", "1"]);
        assert!(text(&output.stdout).contains(reason), "{}", text(&output.stdout));
    }
}

#[test]
fn one_hop_does_not_count_its_spare_nodes() {
    let printed = text(&bivalent(&["run", "#v1/one-hop?nodes=1000"]).stdout);
    assert!(printed.contains("\n1,000 nodes online\n"), "{printed}");
}
