//! Tests of one scenario under two protocols.

use bivalent_session::{open_url, run_side_by_side};
use bivalent_wire::words::Language;
use bivalent_wire::{SceneView, SideBySideRun};

#[test]
fn figure_8_entry_is_committed_by_paxos_but_not_by_raft() {
    let run = open_url("#v1/raft?name=figure-8").expect("it opens");
    // The second log entry of each server, and whether any server considers it committed.
    let second = |SceneView { log, .. }: &SceneView| {
        let cells = &log.rows[1].cells;
        let commands = cells.iter().map(|it| it.mark.unwrap_or_default().to_string());
        let is_committed = cells.iter().any(|it| it.stage as usize == log.stages.len());
        commands.collect::<String>() + if is_committed { "!" } else { "" }
    };
    let summarize = |telling: &SideBySideRun| telling.scenes.iter().map(second).collect::<Vec<_>>();
    let both: Vec<_> = run_side_by_side(&run, Language::English).iter().map(summarize).collect();
    assert_eq!(
        both,
        [["22000", "22003", "22203", "23333"], ["22000", "22003", "22203!", "22222!"]]
    );
}
