//! Tests that the sentence of an outcome agrees with the badges of the properties beside it.

use crate::simulator::actions::{button, gesture, opening, play};
use bivalent::protocols::AnyProtocol;
use bivalent::run::Protocol;
use bivalent::session::{Session, open};
use bivalent::wire::MoveRules::FreePlay;
use bivalent::wire::{
    Move, Outcome, OutcomeKind, PropertyStatus, RepairResult, RunView, VerdictStatus,
};
use bivalent::words::Language::English;
use bivalent_testing::sample;
use bivalent_wire::property::{RING_INVARIANTS, is_assumption};

fn finished_opening(protocol: &str) -> Box<Session> {
    let mut run = opening(protocol);
    let length = run.view(English).script.length;
    run.seek(length);
    run
}

fn red_badges(view: &RunView) -> Vec<PropertyStatus> {
    let mut badges = view.card_properties(None, false, English);
    badges.retain(|it| matches!(it.icon(), VerdictStatus::Violated | VerdictStatus::Impossible));
    badges
}

fn is_green(outcome: &Outcome) -> bool {
    matches!(outcome.kind, OutcomeKind::Survived | OutcomeKind::Unchanged)
        && !outcome.is_unproved
        && outcome.repair != Some(RepairResult::Failed)
}

fn mentions(outcome: &Outcome, property: &PropertyStatus) -> bool {
    let text = outcome.text(English).to_lowercase();
    let reason = property.why.to_lowercase();
    match is_assumption(&property.name) {
        true => ["assum", "tolerate", &reason].iter().any(|words| text.contains(words)),
        false => text.contains(&property.title.to_lowercase()),
    }
}

/// Makes a move and plays to its outcome. Returns the ways in which the card then misleads.
fn faults_of(run: &mut Session, action: &Move) -> Vec<String> {
    let earlier = red_badges(&run.view_without_outcome(English));
    if run.perform(action, FreePlay, English).is_err() {
        return Vec::new();
    }
    let outcome = run.outcome(English).expect("a move has an outcome");
    run.seek(outcome.step);

    let view = run.view(English);
    let (outcome, red) = (view.outcome.as_ref().expect("it is reached"), red_badges(&view));
    let mut faults = Vec::new();
    for badge in red.iter().filter(|it| is_green(outcome) && !mentions(outcome, it)) {
        faults.push(format!("{} is not mentioned", badge.name));
    }

    // Chord's invariants share one badge.
    let badge_of = |it: &PropertyStatus| match RING_INVARIANTS.contains(&it.name.as_str()) {
        true => RING_INVARIANTS[0].to_owned(),
        false => it.name.clone(),
    };
    for property in view.properties.iter().filter(|it| it.verdict == VerdictStatus::Violated) {
        let is_among =
            |all: &[PropertyStatus]| all.iter().any(|it| badge_of(it) == badge_of(property));
        if is_among(&earlier) && !is_among(&red) {
            faults.push(format!("the badge of {} vanishes", property.name));
        }
    }

    let text = outcome.text(English);
    faults.iter().map(|fault| format!("{fault}: {}\n{text}", outcome.link)).collect()
}

/// Checks each sequence of moves on a first screen.
fn check(protocol: &str, sequences: impl IntoIterator<Item = Vec<Move>>) -> Vec<String> {
    let mut faults = Vec::new();
    for sequence in sequences {
        let mut run = finished_opening(protocol);
        faults.extend(sequence.iter().flat_map(|action| faults_of(&mut run, action)));
    }
    faults
}

fn buttons(run: &mut Session) -> Vec<Move> {
    run.view(English).screen.buttons.iter().map(|it| button(&it.name)).collect()
}

#[test]
#[ignore = "more"]
fn green_sentence_mentions_each_red_badge_after_every_pair_of_buttons() {
    let mut faults = Vec::new();
    for protocol in AnyProtocol::ALL.iter().filter(|it| it.screen().is_some()) {
        let name = protocol.info().name;
        for first in buttons(&mut finished_opening(name)) {
            let mut run = finished_opening(name);
            faults.extend(faults_of(&mut run, &first));

            let step = run.current_step();
            for second in buttons(&mut run) {
                let before = run.link();
                faults.extend(faults_of(&mut run, &second));
                if run.link() != before {
                    run.undo();
                    run.seek(step);
                }
            }
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n\n"));
}

#[test]
#[ignore = "slow"]
fn green_sentence_mentions_each_red_badge_after_a_crash_and_a_partition() {
    let mut faults = Vec::new();
    for protocol in ["chord", "pastry", "kademlia", "one-hop"] {
        let n = opening(protocol).view(English).processes.len();
        let moves = |(p, q): (usize, usize)| {
            let side = format!("split.{q}-{}-{}", (q + 1) % n, (q + 2) % n);
            let faults = [format!("crash.{p}"), side, "join".to_owned()].map(|it| gesture(&it));
            [&faults[..], &[button("lookup")]].concat()
        };
        let pairs = (0..n).flat_map(|p| (0..n).map(move |q| (p, q)));
        faults.extend(check(protocol, sample(pairs).map(moves)));
    }
    assert!(faults.is_empty(), "{}", faults.join("\n\n"));
}

fn names(badges: &[PropertyStatus]) -> Vec<&str> {
    badges.iter().map(|it| it.name.as_str()).collect()
}

#[test]
fn healing_tells_of_the_wrong_lookup_that_it_has_repeated() {
    let link = "#v1/one-hop?n=12&ids=1,6,11,17,22,27,33,38,43,49,54&joins=59&name=opening\
        &do=ask.11.join;38:crash.6;ask.11.lookup.33;81:split.8-9-10;ask.1.lookup.43;92:join;\
        126:ask.8.keep-alive;ask.10.keep-alive;217:ask.1.lookup.43";
    let mut run = open(link).expect("it is a link");
    run.seek(219);

    let view = run.view(English);
    let (outcome, red) = (view.outcome.as_ref().expect("it has one"), red_badges(&view));
    let expected = "A lookup from N6 finds N43. The previous lookup found N59 instead of N43.";
    assert!(outcome.text(English).starts_with(expected), "{outcome:?}");
    assert_eq!(names(&red), ["one-leader", "correct-delivery"]);
    assert!(!is_green(outcome) && red.iter().all(|it| mentions(outcome, it)), "{outcome:?}");
}

#[test]
fn red_sentence_of_an_overlay_has_its_own_badge_and_names_the_others() {
    let mut run = finished_opening("one-hop");
    let outcomes = ["crash.0", "split.3-4-5", "join"].map(|it| play(&mut run, &gesture(it)));
    let [.., outcome] = &outcomes;

    let red = red_badges(&run.view(English));
    assert_eq!(names(&red), ["one-leader", "correct-delivery"], "{outcome:?}");
    assert!(outcome.headline.contains("leader") && mentions(outcome, &red[1]), "{outcome:?}");
}
