//! Tests which picture and which properties a figure has if its author chose none.

use super::fields::ask;
use super::story::{built_in, scenarios};
use bivalent::export::Film;
use bivalent::wire::link::figure::FigureViews;
use bivalent::wire::link::fragment::LinkFragment;
use bivalent::wire::presentation::ViewKind;
use bivalent::wire::{Answer, ColourTheme, Command, FileContent};
use bivalent::words::Language::English;
use bivalent::worker::Worker;
use bivalent_testing::sample;

/// Returns the pictures that *Share* writes into a link.
fn shared_views(link: &str) -> FigureViews {
    match ask(&mut Worker::default(), Command::Story { link: link.to_owned(), end: None }) {
        Answer::Story(story) => story.views(),
        other => panic!("{link}: {other:?}"),
    }
}

pub fn poster(link: &str) -> String {
    let film = Film::record(link, English).expect(link);
    match film.poster_file(ColourTheme::Light).content {
        FileContent::Text(svg) => svg,
        FileContent::Bytes(_) => panic!("{link} has no SVG"),
    }
}

pub fn link_of(scenario: &str) -> String {
    built_in(scenario).link().write()
}

#[test]
fn picture_follows_from_what_happened() {
    for (link, views) in [
        (link_of("paxos/flexible"), "grid"),
        (link_of("multi-paxos/given-logs"), "logs"),
        (link_of("paxos/ignore-promise"), "diagram"),
        (link_of("raft/leader-crashes"), "diagram"),
        (link_of("total-order/own-first"), "logs"),
        (link_of("physical-clocks/together"), "plot"),
        ("#v1/paxos?proposers=1&backoff=on&name=opening".to_owned(), "grid"),
        ("#v1/pbft?name=opening".to_owned(), "phases"),
        ("#v1/paxos?proposers=1&backoff=on&name=opening&do=15:ask.4.propose.2".to_owned(), "grid"),
        ("#v1/commit?n=3&name=opening&do=4:crash.0".to_owned(), "diagram"),
        ("#v1/raft?do=24:crash.3;71:recover.3&at=420".to_owned(), "network,logs"),
        ("#v1/paxos?n=3&do=4:crash.2&fig-view=network".to_owned(), "network"),
    ] {
        assert_eq!(Some(shared_views(&link)), FigureViews::parse(views), "{link}");
    }
}

#[test]
fn bare_link_has_the_picture_that_share_names() {
    for scenario in ["paxos/flexible", "paxos/ignore-promise", "commit/blocked"] {
        let link = link_of(scenario);
        let named = format!("{link}&fig-view={}", shared_views(&link).first.name());
        assert_eq!(poster(&link), poster(&named), "{scenario}");
    }
}

#[test]
fn no_scenario_shows_an_empty_log_or_a_network_beside_its_diagram() {
    let is_run = |link: &str| LinkFragment::read(link).is_ok_and(|it| !it.is_large_overlay());
    let runs = scenarios().into_iter().filter(|(_, scenario)| is_run(&scenario.link));
    for (name, scenario) in sample(runs) {
        let Ok(mut run) = bivalent::session::open(&scenario.link) else { continue };
        let views = shared_views(&scenario.link);
        assert!(!views.contains(ViewKind::Diagram) || views.second.is_none(), "{name}");

        let end = run.shared_end();
        run.seek(end);
        let log = run.view(English).log.into_iter().flat_map(|log| log.rows);
        let has_entries = log.flat_map(|row| row.cells).any(|cell| cell.what.is_some());
        assert!(has_entries || !views.contains(ViewKind::Log), "{name}");
    }
}

#[test]
fn failed_run_names_one_property_and_needs_no_key() {
    let link = link_of("paxos/ignore-promise");
    let svg = poster(&link);
    assert!(svg.contains("Agreement: violated"));
    for words in ["Validity", "Termination", "violation of", "promises ballot", "in a message"] {
        assert!(!svg.contains(words), "{words}");
    }
    assert!(poster(&format!("{link}&fig-show=agreement,validity")).contains("Validity"));
}

#[test]
fn openings_and_ballots_label_their_marks_in_place() {
    const ADOPTION: &str = "paxos?proposers=1&backoff=on&name=opening&do=15:ask.4.propose.2";
    const CLOCKS: &str = "lamport?n=3&pattern=quiet&do=ask.0.event;ask.0.send.1&at=3";
    for (link, labels) in [
        (ADOPTION, &["majority", "not counted", "voted X", "in ballot 1"][..]),
        (CLOCKS, &["timestamp", "Timestamps grow along every path"]),
    ] {
        let svg = poster(&format!("#v1/{link}"));
        for label in labels {
            assert!(svg.contains(&format!(">{label}<")), "{link}: {label}");
        }
    }
}

#[test]
fn what_if_names_the_originals_property_unless_another_fails() {
    const RUN: &str = "#v1/attempts?n=3&rule=own&at=6";
    for (change, named) in [("rule=all/at=9", "agreement"), ("rule=constant", "validity")] {
        let film = Film::record(&format!("{RUN}&fig-if=Why/0/{change}"), English).expect(change);
        let FileContent::Text(player) = film.player_file().content else { panic!("no player") };

        // The verdicts of the last step come last in the player's data.
        let (_, last) = player.rsplit_once("\"verdicts\":").expect("verdicts");
        let (verdicts, _) = last.split_once("]]").expect("a list");
        let names = ["agreement", "validity", "termination"].into_iter();
        let shown = names.filter(|name| verdicts.to_lowercase().contains(name));
        assert_eq!(Vec::from_iter(shown), [named], "{change}: {verdicts}");
    }
}

#[test]
fn no_label_hides_another() {
    for (scenario, labels) in [
        ("commit/by-hand", ["commits", "crash"]),
        ("attempts/constant", ["proposes X", "decides 0"]),
        ("raft/commit-unsent", ["apply cmd 1", "commit cmd 2"]),
    ] {
        let svg = poster(&link_of(scenario));
        assert!(labels.iter().all(|label| svg.contains(&format!(">{label}<"))), "{scenario}");
    }

    // The second vote is that of p2, which crashes before it has persisted it.
    assert_eq!(poster(&link_of("paxos/late-persist")).matches(">vote X in 1<").count(), 2);
}

#[test]
fn measurement_is_plotted_unless_the_link_names_the_ring() {
    const LINK: &str = "#v1/chord?nodes=64&do=kill.3;lookups.50";
    let svg = poster(LINK);
    for words in ["Nodes that are down: 1 of 64.", "50 of 50 lookups reach", "Hops to the key"] {
        assert!(svg.contains(words), "{words}");
    }
    assert!(!poster(&format!("{LINK}&fig-view=route")).contains("Hops to the key"));
    assert!(Film::record("#v1/chord?nodes=64&fig-view=plot", English).is_err());
    assert!(poster("#v1/physical-clocks?n=2&at=20").contains("Clock minus real time"));
}
