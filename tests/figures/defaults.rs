//! The title, stops, view and poster that a run gets if its link sets none.

use super::fields::{ask, open, run};
use crate::simulator::actions::{button, opening, play};
use bivalent::export::Film;
use bivalent::protocols::AnyProtocol;
use bivalent::session::gallery;
use bivalent::wire::MoveRules::FreePlay;
use bivalent::wire::presentation::ViewKind;
use bivalent::wire::{Answer, ColourTheme, Command, Move, Story};
use bivalent::words::Language::{self, Chinese, English};
use bivalent::worker::Worker;
use bivalent_testing::{sample, sample_size};

const PARTITION: &str = "raft?do=62:split.3-4;ask.3.command.3;114:ask.2.command.5;145:join&at=190";

fn story_in(language: Language, link: &str, end: Option<u32>) -> Story {
    let mut worker = Worker::default();
    ask(&mut worker, Command::SetLanguage { language });
    match ask(&mut worker, Command::Story { link: link.to_owned(), end }) {
        Answer::Story(story) => *story,
        other => panic!("{link}: {other:?}"),
    }
}

fn story(run: &str, end: Option<u32>) -> Story {
    story_in(English, &format!("#v1/{run}"), end)
}

#[test]
fn a_story_that_stops_before_its_outcome_has_a_forecast() {
    for (link, end, ending, forecast) in [
        (
            "paxos?proposers=1&do=3:crash.4",
            3,
            ", and no value is chosen yet",
            Some("If the run goes on, X is chosen."),
        ),
        (
            "commit?n=3&do=5:drop.0-4;7:crash.0",
            7,
            ": p0's “commit” to p2 is lost, coordinator p0 crashes, and p0 and p1 committed so far",
            Some("If the run goes on, every running process learns that the transaction commits."),
        ),
        // The participants are blocked only once they have voted.
        (
            "commit?n=3&do=crash.0",
            1,
            ": coordinator p0 crashes",
            Some("If the run goes on, p1 and p2 are blocked."),
        ),
        ("commit?n=3&do=3:crash.0", 3, ", and p1 and p2 are blocked", None),
        (
            "commit?n=3&do=3:crash.0;12:recover.0",
            5,
            ", and p1 and p2 are blocked",
            Some("If the run goes on as recorded, the transaction aborts."),
        ),
        (
            "raft?name=opening&do=31:crash.3",
            31,
            ": leader p3 crashes",
            Some("If the run goes on, p0 takes over."),
        ),
    ] {
        let told = story(link, Some(end));
        assert!(told.title.ends_with(ending), "{link}: {}", told.title);
        assert_eq!(told.forecast.map(|it| it.headline).as_deref(), forecast, "{link}");
    }
}

#[test]
fn a_title_of_several_actions_names_them_and_does_not_judge_by_the_last() {
    const RIVAL: &str =
        "paxos?n=3&proposers=1&backoff=on&do=6:drop.0-6;drop.0-7;10:ask.2.propose.2;drop.2-2";
    let title = story(RIVAL, None).title;
    assert!(title.starts_with("Paxos: p0's “accept” to p1 and p2 is lost, p2's "), "{title}");
    assert!(!title.contains("but") && !title.contains("anyway"), "{title}");

    const LIE: &str = "pbft?n=9&clients=2&do=turn.0.hand;4:forge.0-1.request.7;forge.0-3.request.7";
    assert_eq!(story(LIE, Some(6)).title, "PBFT: p0 sends a forged “pre-prepare” to p1 and p3");
}

#[test]
fn a_retry_counts_the_votes_of_the_failed_ballot_unless_a_bug_is_injected() {
    // p0 is cut off as it proposes, so it gets only its own vote.
    let retry = |bug: &str| {
        let told = story(&format!("paxos?n=3&proposers=1&bug={bug}&do=6:split.0"), None);
        told.stops[1].caption.clone()
    };
    let title = "p0 tries again, with ballot 4.";
    let reason = "Ballot 1 needed two votes, and only one came in time.";
    assert_eq!(retry("none"), format!("{title} {reason}"));
    assert_eq!(retry("count-by-value"), title);
}

/// Three messages of p0 are delayed, two of them on their way to p2.
const THREE_DELAYS: &str = "lamport?n=3&pattern=quiet&name=opening&do=ask.0.event;ask.0.send.1;\
    4:ask.2.send.1;6:ask.0.send.2;delay.0-2.70;ask.0.send.2;11:ask.0.send.2;delay.0-4.70;\
    ask.0.send.2;16:ask.0.send.1;delay.0-6.70;ask.0.send.1&at=20";

#[test]
fn a_title_tells_several_delayed_messages_from_one_that_is_delayed_twice() {
    let title = story(THREE_DELAYS, None).title;
    assert!(title.contains("p0's messages to p1 and p2 are delayed"), "{title}");

    let twice = "lamport?n=3&pattern=quiet&do=ask.0.send.1;delay.0-1.70;delay.0-1.70";
    let title = story(twice, None).title;
    assert!(title.contains("p0's message to p1 is delayed more than once"), "{title}");
}

#[test]
fn the_formulas_of_a_poster_keep_apart_from_each_other_and_from_its_edge() {
    // The width of `max(5, 3) + 1` in DejaVu Sans, the widest of the usual typefaces.
    const WIDTH: f64 = 77.0;
    const GAP: f64 = 6.0;

    let film = Film::record(&format!("#v1/{THREE_DELAYS}"), English).expect("it plays");
    let svg = film.bare_poster(ColourTheme::Light);
    let coordinate = |tag: &str, name: &str| -> f64 {
        let (_, rest) = tag.split_once(&format!(" {name}=\"")).expect(tag);
        rest.split('"').next().expect(tag).parse().expect(tag)
    };
    let formulas = svg.split("<text").filter(|tag| tag.contains(">max("));
    let mut centres: Vec<_> =
        formulas.map(|tag| (coordinate(tag, "x"), coordinate(tag, "y"))).collect();
    // Each text is also drawn as its own outline.
    centres.dedup();
    assert_eq!(centres.len(), 8);

    for (index, (x, y)) in centres.iter().enumerate() {
        assert!(x + WIDTH / 2.0 + GAP <= f64::from(film.size().0), "{centres:?}");
        let mut beside = centres[..index].iter().filter(|(_, other)| (other - y).abs() < 11.0);
        assert!(beside.all(|(other, _)| (other - x).abs() >= WIDTH + 2.0 * GAP), "{centres:?}");
    }
}

#[test]
fn a_title_says_what_was_done_and_what_came_of_it() {
    for (link, ending) in [
        (PARTITION, "Raft: leader p3 is cut off, and its entry is overwritten"),
        ("commit?n=3&do=3:crash.0", ": coordinator p0 crashes, and p1 and p2 are blocked"),
        ("pbft?do=5:crash.4", ": p4 crashes, and no process is left to make a request"),
        (
            "pbft?do=crash.1;crash.2;crash.4",
            "PBFT: p1, p2 and p4 crash, and no process is left to make a request",
        ),
        (
            "pbft?do=turn.1-2-3.equivocate",
            "tolerates one; but p4 gets an answer before any lie by p1, p2 and p3",
        ),
        (
            "paxos?n=3&do=crash.1;recover.1;crash.2",
            ": proposer p1 crashes and restarts, p2 crashes, and Y is chosen",
        ),
        (
            "paxos?do=lag.1.900;lag.1.0;lag.2.900",
            ": proposer p1 is slow for a while, p2 is slow, and Y is chosen",
        ),
        ("pbft?do=crash.0", ": primary p0 crashes, and p1 is the new primary"),
        (
            "paxos?proposers=1&learn=off&do=3:crash.0",
            "crashes, and no process has a value to propose",
        ),
        ("paxos?proposers=1&do=4:split.4", ": p4 is cut off, and X is chosen, but not all know it"),
        ("pbft?do=lag.1.2000;lag.2.2000", "PBFT: p1 and p2 are slow, and p3 is the new primary"),
        (
            "attempts?n=1&do=3:pause.0;resume.0;6:fails.0.omission",
            "p0 pauses for a while, and X is decided",
        ),
        // Only the description lists so many faults.
        (
            "paxos?proposers=1&do=3:crash.4;pause.3;lag.2.10;drop.0-2;move.1.10.10",
            "Paxos: after earlier faults, p1 is moved, and X is chosen",
        ),
        (
            "paxos?n=3&do=crash.1;crash.2&fig-names=A,B,C",
            ": B and C crash, and no majority is left",
        ),
        (
            "pbft?do=turn.1-2.silent",
            "Two of four replicas are Byzantine, and PBFT tolerates one: no quorum is left",
        ),
        ("chandra-toueg?n=3&do=split.1;13:join", ": p1 is cut off for a while, and Z is decided"),
        (
            "ring?numbers=rising&beginners=1&do=crash.4;6:recover.4;11:split.3",
            ": p4 crashes and restarts, p3 is cut off, and the system is blocked",
        ),
        // The partition comes after the violation.
        (
            "attempts?n=3&rule=all-but-one&values=odd-one-out&do=6:lag.0.600;8:split.1",
            ": p0 is slow, and agreement is violated",
        ),
        // The second crash and the drop are refused.
        ("commit?n=3&do=3:crash.0;crash.0;drop.0-9", "crashes, and p1 and p2 are blocked"),
    ] {
        let title = story(link, None).title;
        assert!(title.ends_with(ending), "{link}: {title}");
    }
}

#[test]
fn a_title_says_what_the_votes_have_chosen_by_its_last_step() {
    const TABLE: &str = "paxos?n=3&schedule=async&proposers=0&learn=off\
        &do=ask.0.propose.X.r1;next.0-1;next.0-2;next.0-4;next.1-1;next.0-5;next.0-6";
    for (end, result) in [(6, "no value is chosen yet"), (7, "X is chosen")] {
        let title = story(TABLE, Some(end)).title;
        assert_eq!(title, format!("Paxos: {result}"));
    }
}

#[test]
fn a_run_whose_steps_were_all_chosen_has_no_forecast() {
    const SCRIPT: &str = "commit?n=3&schedule=async&do=next.0-1;next.0-2;crash.1&at=3";
    for end in [2, 3] {
        assert_eq!(story(SCRIPT, Some(end)).forecast, None, "{end}");
    }
}

#[test]
fn a_title_names_a_proposal_only_if_it_loses() {
    for (actions, title) in [
        ("3:crash.0;13:ask.1.propose.Y", "proposer p0 crashes, and Y is chosen"),
        ("3:crash.0;ask.1.propose.Y", "proposer p0 crashes, and Y is chosen"),
        ("ask.1.propose.1;5:crash.0", "p0 crashes, and X is chosen"),
        (
            "3:crash.0;13:ask.1.propose.Y;28:ask.4.propose.Z",
            "proposer p0 crashes, and Y is chosen, although p4 wanted Z",
        ),
    ] {
        let link = format!("paxos?proposers=1&backoff=on&name=opening&do={actions}");
        assert_eq!(story(&link, None).title, format!("Paxos: {title}"));
    }
}

#[test]
fn a_story_ends_where_a_slow_follower_first_deposes_the_leader() {
    const DRAG: &str = "raft?name=opening&do=31:lag.1.600;ask.3.command.7";
    let told = story(DRAG, None);
    assert_eq!(told.title, "Raft: p1 is slow, and deposes the leader");
    assert_eq!(told.poster, told.end);

    let leader_at = |step: u32| {
        let view = run(open(&format!("#v1/{DRAG}&at={step}")).1);
        view.leader().map(|leader| leader.id)
    };
    assert_eq!((leader_at(told.end - 1), leader_at(told.end)), (Some(3), None));
    assert_eq!(story(DRAG, Some(told.end - 1)).title, "Raft: p1 is slow");
}

#[test]
fn a_title_repeats_no_clause() {
    let link = "paxos?n=3&proposers=1&do=link.all.500.0.0;8:link.all.0.0.0&at=24";
    let title = story(link, Some(24)).title;
    assert_eq!(title.matches("links").count(), 1, "{title}");
}

#[test]
fn a_repeated_action_has_one_sentence() {
    let link = "lamport?n=3&pattern=quiet&name=opening\
        &do=ask.0.event;ask.0.send.1;4:ask.2.send.1;6:ask.0.send.2;ask.0.send.2;ask.0.send.2";
    let told = story(link, None);
    assert_eq!(told.title, "Logical clocks: the clock condition still holds");

    let repeated = "p0 is asked to send to p2 (3 times).";
    assert!(told.captions.iter().any(|it| it.text == repeated), "{:?}", told.captions);
}

#[test]
fn key_explains_the_marks_that_the_poster_has_and_no_others() {
    let entries =
        ["Cut off by a partition", "Dashed: not known", "A majority voted", "Solid: held now"];
    for (link, explained) in [
        (
            "raft?name=opening&do=32:split.3;ask.3.command.901&at=50&fig-view=network,log",
            [true, true, false, false],
        ),
        (
            "paxos?proposers=1&name=opening&do=3:crash.4&fig-view=network,grid",
            [false, false, true, false],
        ),
        (
            "register?n=3&operations=0&do=ask.0.write&at=9&fig-view=grid",
            [false, false, false, true],
        ),
    ] {
        let film = Film::record(&format!("#v1/{link}"), English).expect("it plays");
        let svg = film.frame(film.poster, ColourTheme::Light).svg;
        assert_eq!(entries.map(|entry| svg.contains(entry)), explained, "{link}");
    }
}

#[test]
fn grid_of_the_register_shows_the_replies_to_a_read() {
    let link = "#v1/register?n=3&operations=0&do=ask.0.write;9:ask.2.read&at=19";
    let mut session = bivalent::session::open(link).expect("it opens");
    session.seek(19);
    let grid = session.view(English).grid.expect("a grid");
    let read = grid.groups.last().expect("a column");
    let cells: Vec<_> = read.cells.iter().map(|cell| (&*cell.text, &*cell.note)).collect();
    assert_eq!(read.title, "Read");
    assert_eq!(cells, [("value 1", "tag 1"); 2]);
    assert_eq!(read.quorums[0].members.len(), 2);
    assert_eq!(
        Vec::from_iter(read.footer.iter().map(|it| &it.text)),
        ["writes it back", "returns 1"]
    );
}

/// Returns the story of an opening after some of its buttons.
fn story_after(protocol: &str, buttons: &[&str]) -> Story {
    let mut openings = AnyProtocol::ALL.iter().filter_map(|it| Some(it.opening()?.scenario));
    let mut session = opening(protocol);
    session.seek(openings.find(|it| it.protocol == protocol).expect(protocol).at);
    for name in buttons {
        play(&mut session, &button(name));
    }
    story_in(English, &session.link().write(), None)
}

#[test]
fn line_below_the_title_tells_of_the_fault_before_the_last_move() {
    for (protocol, buttons, about) in [
        ("lamport", ["delay", "send"], "timestamp 3, and a later one has overtaken it."),
        ("pbft", ["byzantine", "crash-primary"], "one thing, and p3 another. The lie failed."),
        ("raft", ["crash-leader", "command"], "p0 has replaced p3 as the leader."),
    ] {
        let told = story_after(protocol, &buttons).about.expect(protocol);
        assert!(told.ends_with(about), "{told}");
    }
}

#[test]
fn title_calls_a_successor_the_leader_while_the_old_one_is_cut_off() {
    let title = story_after("raft", &["cut-off-leader", "crash-leader"]).title;
    assert!(title.contains("leader p3 is cut off, leader p0 crashes"), "{title}");
}

#[test]
fn figure_of_a_view_change_has_the_phases_alone() {
    let story = story_after("pbft", &["crash-primary"]);
    assert_eq!((story.view, story.second_view), (ViewKind::Phases, None));
}

#[test]
fn two_actions_without_a_result_make_a_sentence() {
    let title = story("commit?n=3&do=drop.0-1;crash.0", Some(2)).title;
    assert!(title.ends_with("is lost, and coordinator p0 crashes"), "{title}");
}

#[test]
fn an_overlay_ends_with_what_its_picture_shows() {
    const PASTRY: &str = "pastry?ids=0010,0210,1020,1300,2001,2130,2210,2302,2320,2331,3110,3300\
        &joins=2333&do=ask.12.join-via.1";
    const ONE_HOP: &str = "one-hop?n=24&do=crash.1;ask.0.keep-alive";
    const CHORD: &str = "chord?n=24&do=ask.1.lookup.54";
    for (link, end, title) in [
        (ONE_HOP, 74, "One-Hop: N2 crashes, and every node learns that N2 is gone"),
        (ONE_HOP, 20, "One-Hop: N2 crashes"),
        (CHORD, 8, "Chord: a lookup of key 54 finds its owner N54"),
        (CHORD, 2, "Chord: a lookup of key 54 is in progress"),
        ("chord?n=24&do=ask.1.lookup.54;9:crash.5", 9, "Chord: N14 crashes"),
        (PASTRY, 2, "Pastry: node 2333 is asked to join"),
        (PASTRY, 32, "Pastry: node 2333 joins, and the new node copies its tables from 0210, 2001"),
    ] {
        let story = story(link, Some(end));
        assert!(story.title.starts_with(title), "{}", story.title);
        assert_eq!(story.title.contains(", and "), title.contains(", and "), "{}", story.title);
        assert_eq!(story.poster, end, "{title}");
    }
}

#[test]
fn an_overlay_has_a_verdict_on_its_data_only_if_it_stores_some() {
    for (request, has_verdict) in [("lookup", false), ("put", true)] {
        let link = format!("#v1/chord?n=8&do=ask.1.{request}.54&at=9");
        let frame = Film::record(&link, English).expect("it plays").frame(9, ColourTheme::Light);
        assert_eq!(frame.svg.contains("Retrievable data"), has_verdict, "{request}");
    }
}

#[test]
fn a_crash_in_an_overlay_is_not_lost_among_requests() {
    let link = "kademlia?n=16&bits=4&k=2&do=ask.5.put.1011;22:crash.11;ask.0.get.1011";
    let story = story(link, None);
    assert!(story.title.starts_with("Kademlia: node 1011 crashes, and "), "{}", story.title);
    assert!(story.captions[0].text.contains("put a value under key 1011"), "{:?}", story.captions);
}

#[test]
fn a_figure_has_its_story_and_shows_its_last_step() {
    let story = story(PARTITION, Some(190));
    assert_eq!((story.view, story.second_view), (ViewKind::Diagram, None));
    assert_eq!(
        story.outcome.as_ref().expect("an outcome").headline,
        "p3's command 3 is overwritten."
    );
    let film = Film::record(&format!("#v1/{PARTITION}"), English).expect("it plays");
    assert_eq!((&film.title, film.poster, film.frame_count()), (&story.title, 190, 191));
    assert!(film.stops().eq(story.captions.iter().map(|caption| caption.step as usize)));
    for told in [
        "cuts off p3 and p4",
        "p2 wins term",
        "cannot commit it",
        "partition heals",
        "is overwritten",
    ] {
        assert!(story.captions.iter().any(|caption| caption.text.contains(told)), "{told}");
    }
}

#[test]
fn a_story_tells_nothing_that_comes_after_its_end() {
    assert_eq!(story(PARTITION, Some(30)).title, "Raft");
    assert_eq!(story(PARTITION, Some(64)).title, "Raft: leader p3 is cut off");
    assert!(story(PARTITION, Some(140)).title.contains("p2 commits a new command"));
}

#[test]
fn an_injected_bug_is_named_in_the_title_or_beside_the_authors() {
    let link = "paxos?n=3&bug=wrong-pick&do=5:crash.0";
    let derived = story(link, None);
    let titled = story(&format!("{link}&fig-title=Mine"), None);
    let bug = titled.bugs[0].title.trim_start_matches("Injected bug: ");
    assert!(derived.title.contains(&format!("an injected bug ({bug})")), "{}", derived.title);
    assert!(derived.bugs.is_empty());
}

#[test]
fn a_clause_that_is_off_is_struck_out_in_place_of_its_bug() {
    for (settings, language, clause) in [
        ("bug=stale-replies", English, "for this ballot"),
        ("bug=stale-replies&fig-title=Mine", Chinese, "对本轮"),
        ("q1=1&q2=1", Chinese, "超过"),
    ] {
        let link = format!("#v1/paxos?n=3&{settings}&do=crash.2&at=4");
        assert_eq!(story_in(language, &link, Some(4)).bugs, []);

        let film = Film::record(&link, language).expect("it plays");
        let svg = film.frame(0, ColourTheme::Light).svg;
        assert!(svg.contains(&format!("\"line-through\">{clause}</tspan>")), "{link}");
        assert!(film.description.contains(&format!("“{clause}”")), "{}", film.description);
        let player = String::from_utf8_lossy(film.player_file().content.bytes()).into_owned();
        assert!(player.contains(&format!("[\"{clause}\",true]")), "{link}");
    }

    let title = story("paxos?n=3&bug=stale-replies&do=crash.2", Some(4)).title;
    assert!(title.starts_with("Paxos without part of rule 2: p2 crashes"), "{title}");
}

#[test]
fn an_opening_has_the_headline_of_its_screen_and_its_telling_pictures() {
    for link in ["pbft?name=opening&at=29", "pbft?n=8&name=opening&at=29"] {
        let (told, screen) = (story(link, Some(29)), run(open(&format!("#v1/{link}")).1).screen);
        assert_eq!(told.title, screen.promise);
        assert_eq!(told.views(), ViewKind::Phases.into(), "{link}");
    }

    let pastry = run(open("#v1/pastry?n=8").1).screen.opening;
    let poster = Film::record(&pastry, English).expect("it plays").bare_poster(ColourTheme::Light);
    assert!(poster.contains(">Key ") && poster.contains(" → "), "the hops are listed");
}

#[test]
fn a_story_names_the_property_that_has_failed_by_its_end() {
    let failed = story("attempts?n=3&rule=own", Some(6)).failed_property;
    assert_eq!(failed.as_deref(), Some("agreement"));
    assert_eq!(story("paxos?n=3", Some(6)).failed_property, None);
}

#[test]
fn a_flipped_bit_is_shown_among_the_bits() {
    let told = story("memory?n=3&jitter=0&protection=ecc&do=ask.0.flip.11", Some(1));
    assert_eq!((told.view, told.second_view), (ViewKind::Network, Some(ViewKind::Grid)));
}

#[test]
fn a_refused_intervention_is_not_told_as_done() {
    let link = "paxos?n=3&do=3:drop.0-9&at=8";
    assert_eq!(story(link, Some(8)).captions, []);
    assert_eq!(run(open(&format!("#v1/{link}")).1).screen.acted, []);
}

#[test]
fn every_field_of_the_author_wins() {
    let fields = "fig-title=T&fig-about=A&fig-view=diagram&fig-poster=70&notes=65:N";
    let story = story(&format!("{PARTITION}&{fields}"), Some(190));
    assert_eq!((story.title.as_str(), story.about.as_deref(), story.poster), ("T", Some("A"), 70));
    assert_eq!((story.views(), story.captions.len()), (ViewKind::Diagram.into(), 1));
}

#[test]
fn every_button_of_a_first_screen_gives_a_story_with_its_outcome() {
    let mut told = 0;
    for protocol in sample(gallery(English).protocols) {
        let Answer::View(plain) = open(&format!("#v1/{}?n=5", protocol.name)).1 else { continue };
        if plain.screen.opening.is_empty() {
            continue;
        }
        for button in run(open(&plain.screen.opening).1).screen.buttons {
            let (mut worker, _) = open(&plain.screen.opening);
            let action = Move::Button(button.name);
            let view = run(ask(&mut worker, Command::Perform { action, rules: FreePlay }));
            for language in [English, Chinese] {
                let story = story_in(language, &view.link, None);
                assert!(story.stops.is_sorted_by(|one, next| one.step < next.step), "{story:?}");
                assert!(story.views().iter().all(|shown| shown.is_available(&view)), "{story:?}");
                if let Some(outcome) = &story.outcome {
                    assert_eq!(Some(outcome.kind), view.outcome.as_ref().map(|seen| seen.kind));
                    assert!(story.title.contains([':', '：']) && outcome.step <= story.end);
                    told += 1;
                }
            }
        }
    }
    assert!(told >= sample_size(10, 100), "only {told} stories have an outcome");
}

#[test]
fn timers_fired_by_hand_are_told_and_shown_in_the_diagram() {
    let split_vote = story("raft?n=4&name=opening&do=fire.0-1;fire.1-1", Some(14));
    assert_eq!(split_vote.title, "Raft: p0 and p1 time out");
    assert_eq!((split_vote.view, split_vote.second_view), (ViewKind::Diagram, None));

    let retry = story("paxos?name=opening&do=fire.0-1", Some(20));
    assert!(
        retry.title.starts_with("Paxos: p0's timer “try a new ballot” fires"),
        "{}",
        retry.title
    );
}

#[test]
fn only_timers_outside_a_schedule_are_the_users_actions() {
    let acted = |link: &str| {
        let actions = run(open(link).1).screen.acted;
        actions.into_iter().map(|action| action.act).collect::<Vec<_>>()
    };
    assert_eq!(acted("#v1/raft?n=4&do=fire.0-1;fire.1-1&at=2"), ["fire.0-1", "fire.1-1"]);
    assert_eq!(acted("#v1/raft?n=4&do=fire.0-1;next.0-1&at=2"), [""; 0]);
}

#[test]
fn a_join_in_ones_own_network_adds_no_lookup_and_shows_the_new_nodes_table() {
    let (mut worker, _) = open("#v1/chord?n=9&bits=5&ids=1,4,9,11,14,18,20,21,28");
    let mut perform = |gesture: &str| {
        let action = Move::Gesture(gesture.to_owned());
        let end = run(ask(&mut worker, Command::Perform { action, rules: FreePlay })).outcome;
        run(ask(&mut worker, Command::Seek { step: end.expect("an outcome").step }))
    };
    perform("add-node=7");
    let view = perform("ask.9.upkeep;ask.1.upkeep");
    assert!(!view.link.contains("lookup"), "{}", view.link);

    let film = Film::record(&view.link, English).expect("it can be recorded");
    assert_eq!(film.title, "Chord: N7 joins");
    assert!(film.bare_poster(ColourTheme::Light).contains("N7: Finger table"));
}
