//! Tests what the card says after a move in free play.

use super::visit::Visit;
use crate::state::narration::{Button, Line};
use crate::state::outcome::keeps_running;
use bivalent_wire::MoveRules::FreePlay;
use bivalent_wire::{Command, Move};

fn perform(visit: &mut Visit, act: &str) {
    visit.send(Command::Perform { action: Move::Gesture(act.to_owned()), rules: FreePlay });
}

fn visit_at(algorithm: &str, step: u32) -> Visit {
    let mut visit = Visit::new();
    visit.open_opening(algorithm);
    visit.send(Command::Seek { step });
    visit
}

#[test]
fn a_new_run_is_announced_before_anything_else() {
    let visit = &mut visit_at("paxos", 24);
    perform(visit, "crash.2");

    let said = visit.watch();
    assert_eq!(said[0].text, "Run 2, with p2 down.");
    assert!(said[0].milliseconds >= 1500, "{said:?}");
    visit.read(|_, text, _| assert!(text.starts_with("Run 2: X is chosen anyway."), "{text}"));
}

#[test]
fn a_lookup_in_a_healed_overlay_plays_to_its_own_result() {
    let visit = &mut visit_at("pastry", 7);
    for act in ["lag.4.600", "lag.4.0"] {
        perform(visit, act);
        visit.watch();
    }

    visit.send(Command::Perform { action: Move::Button("lookup".to_owned()), rules: FreePlay });
    assert!(!visit.watch().is_empty());
    visit.read(|_, text, _| assert!(text.starts_with("The lookup finds"), "{text}"));
}

#[test]
fn a_card_offers_no_earlier_step() {
    let visit = &mut visit_at("commit", 6);
    perform(visit, "drop.2-2");
    visit.read(|line, text, button| {
        assert!(matches!(line, Line::Outcome(_)) && text.starts_with("Too late."), "{text}");
        assert!(!matches!(button, Some(Button::Outcome(_))));
    });
}

#[test]
fn heartbeats_go_on_under_a_partition_while_the_result_stays() {
    for (algorithm, step, act) in [("raft", 31, "split.3"), ("multi-paxos", 40, "split.4")] {
        let visit = &mut visit_at(algorithm, step);
        perform(visit, act);
        visit.watch();
        let result = visit.read(|_, text, _| text);

        visit.send(Command::Step { steps: 100 });
        assert!(keeps_running(&visit.view()) && !visit.view().quiescent, "{algorithm}");
        assert_eq!(visit.read(|_, text, _| text), result);
    }
}

#[test]
fn replay_fires_the_same_timers_although_the_rule_sets_others() {
    let visit = &mut Visit::new();
    visit.open(
        "#v1/one-hop?ids=1,6,11,17,22,27,33,38,43,49,54&joins=59&bug=no-recovery&name=opening\
         &do=ask.11.join;43:ask.5.keep-alive;crash.4;fire.5-2;next.5-4;ask.10.keep-alive;next.3-4;\
         fire.3-6;next.3-5;crash.9;fire.10-4;fire.10-5;fire.10-6;next.10-7;fire.10-7;next.9-5;\
         next.3-6;next.10-9;next.8-3;next.10-8;next.11-6;fire.3-5;fire.8-3;next.8-4;next.7-3;\
         fire.7-3;next.7-4;next.6-2;fire.3-8;next.3-7;next.3-8;next.2-3;next.5-5;fire.2-3;next.2-4;\
         fire.1-3;next.1-3;next.1-4;next.0-3;ask.6.lookup.22;fire.6-1;next.6-4;next.5-6;next.6-5;\
         next.10-10&at=86",
    );
    visit.send(Command::Seek { step: 86 });
    visit.restore_rule();

    visit.watch();
    let difference = visit.read(|_, text, _| text);
    assert!(difference.contains("Slice update (N49 is gone, N59 joined)"), "{difference}");

    visit.watch();
    let result = visit.read(|_, text, _| text);
    assert!(result.starts_with("With the rule, there is no violation"), "{result}");
}

#[test]
fn drag_in_a_scripted_replay_mentions_its_cut_links() {
    let visit = &mut Visit::new();
    visit.open_opening("pbft");
    visit.switch_off("commit-on-prepared");
    visit.show_me();
    visit.restore_rule();
    visit.send(Command::Seek { step: 17 });
    perform(visit, "move.2.1000.877;lag.2.4800");

    let reason = visit.view().outcome.clone().unwrap().reason;
    assert!(reason.starts_with("14 links are cut."), "{reason}");
}

#[test]
fn algorithm_without_a_clause_is_not_described_as_correct() {
    let visit = &mut Visit::new();
    visit.open_opening("paxos");
    visit.switch_off("ignore-votes");
    visit.show_me();
    visit.restore_rule();
    visit.watch();
    visit.switch_off("ignore-votes");

    for step in 0..10 {
        visit.send(Command::Seek { step });
        visit.read(|_, text, _| assert!(!text.contains("no two values"), "{text}"));
    }
}
