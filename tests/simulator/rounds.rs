//! Tests of the count of fair rounds.

use bivalent_session::{Link, fair_rounds, open_at_start, recent_events};
use bivalent_wire::words::Language;

fn rounds(link: &str, steps: u32) -> u32 {
    let mut run = open_at_start(Link::read(link).expect("a link")).expect("it opens");
    run.step(steps);
    let processes = run.view(Language::English).processes.len() as u32;
    fair_rounds(processes, &recent_events(&run, u32::MAX, Language::English))
}

#[test]
fn rounds_advance_while_all_messages_arrive_and_all_processes_step() {
    let clocks = "v1/lamport?n=3";
    assert!(rounds(clocks, 200) > 3, "{}", rounds(clocks, 200));
    assert!(rounds(clocks, 400) > rounds(clocks, 200));
}

#[test]
fn no_round_ends_while_a_process_is_paused_crashed_or_muted() {
    for fault in ["1:pause.1", "1:crash.1", "1:mute.1"] {
        let link = format!("v1/lamport?n=3&do={fault}");
        assert_eq!(rounds(&link, 200), rounds(&link, 400), "{fault}");
    }
}
