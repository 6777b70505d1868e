//! Tests that event lines state changes of role, term, view and ballot.

use crate::support::variants::run_link;
use bivalent::protocols::AnyProtocol;
use bivalent::run::Protocol;
use bivalent::session::open;
use bivalent::wire::{EventKind, EventView};
use bivalent::words::Language::{self, Chinese, English};

fn event(link: &str, step: u32, language: Language) -> EventView {
    let mut run = open(link).expect("it opens");
    run.seek(step);
    run.events(step, step + 1, language).events.remove(0)
}

#[test]
fn reply_that_deposes_a_leader_is_not_ignored() {
    let link = "#v1/raft?n=3&do=30:split.2;130:join";
    let deposed = event(link, 136, English);
    let effects = "steps down as leader, becomes a follower and raises its term from 2 to 8.";
    assert!(deposed.text.ends_with(&format!("from p2, {effects}")), "{}", deposed.text);
    assert_eq!(deposed.ignored, None);
    let chinese = event(link, 136, Chinese).text;
    assert!(chinese.ends_with("，不再是领导者，成为跟随者，任期从 2 升到 8。"), "{chinese}");
    let timeout = event(link, 140, English).text;
    assert!(timeout.contains("so p2 raises its term from 8 to 9 and sends"), "{timeout}");

    let mut run = open(link).expect("it opens");
    run.seek(135);
    assert!(run.view(English).coming.is_some_and(|step| step.matters));
}

#[test]
fn paxos_states_its_ballots() {
    let link = "#v1/paxos?n=3&proposers=0&bug=promise-amnesia&do=ask.0.propose.1;next.0-2;crash.1;recover.1";
    for (step, effects) in [
        (1, "so it becomes a proposer, starts ballot 1, wants 1"),
        (2, "from p0, promises ballot 1 and replies with promise."),
        (4, "restarts and forgets its promise for ballot 1."),
    ] {
        let text = event(link, step, English).text;
        assert!(text.contains(effects), "{text}");
    }
}

/// Returns the part of an English line that follows its cause, without a repeated subject.
fn effects(line: &str) -> &str {
    let is_outside = |at: usize| line[..at].matches('(').count() == line[..at].matches(')').count();
    let ends = [", ", " and "].into_iter().flat_map(|it| line.match_indices(it));
    let end = ends.filter(|(at, _)| is_outside(*at)).min();
    let rest = end.map_or("", |(at, separator)| &line[at + separator.len()..]);
    let rest = rest.trim_start_matches("and ");
    rest.strip_prefix("so ").and_then(|it| it.split_once(' ')).map_or(rest, |it| it.1)
}

/// Compares the lines with the roles that the network drawing shows before and after each step.
#[test]
fn every_change_of_a_displayed_role_or_term_comes_first() {
    const OPENINGS: [&str; 8] =
        ["steps down", "becomes", "enters", "starts", "stops", "is ", "raises", "falls"];
    let mut changes = 0;
    for protocol in AnyProtocol::ALL {
        let link = run_link(protocol.info().name, "seed=3&storm=12&loss=50");
        let mut run = open(&link).expect("it opens");
        let mut before = run.view(English).processes;
        while run.at() < 120 && before.iter().any(|it| it.role.is_some()) && run.step(1) > 0 {
            let after = run.view(English).processes;
            let event = run.events(run.at(), run.at() + 1, English).events.remove(0);
            for (old, new) in before.iter().zip(&after) {
                let [old, new] = [old, new].map(|it| it.role.clone().map(|it| (it.title, it.term)));
                if old == new || event.turn.is_some() || event.kind == EventKind::Refused {
                    continue;
                }
                let effects = effects(&event.text);
                let is_first = OPENINGS.iter().any(|it| effects.starts_with(it));
                assert!(is_first && event.ignored.is_none(), "{link}: {}", event.text);
                let term = new.and_then(|(_, term)| term);
                if let Some((number, _)) =
                    term.filter(|it| old.is_some_and(|old| old.1.as_ref() != Some(it)))
                {
                    assert!(effects.contains(&format!(" {number}")), "{link}: {}", event.text);
                }
                changes += 1;
            }
            before = after;
        }
    }
    assert!(changes > 30, "{changes}");
}
