//! Checks that different processes, values and commands have different names.

use bivalent::run::{Epoch, Protocol, ProtocolText, Purpose, Scenario};
use bivalent::session::{Link, Session, open_at_link_step};
use bivalent::sim::ProcessId;
use bivalent::words::Language::English;
use std::collections::{BTreeMap, BTreeSet};

/// The number of steps for which logs are followed beyond the run's end, to include later leaders.
const EXTRA_STEPS: u32 = 200;

/// Returns a name that stands for two things in a run.
///
/// This is no part of `check_verdicts`, because a link's author may use a number twice.
pub fn find_shared_name(scenario: &Scenario) -> Option<String> {
    let mut run =
        open_at_link_step(Link { scenario: scenario.clone(), checks: Vec::new() }).ok()?;
    let view = run.view_without_outcome(English);

    let processes = view.processes.into_iter().map(|process| process.name);
    repeated(processes)
        .or_else(|| repeated(view.values))
        .or_else(|| shared_command(&mut run, scenario.at + EXTRA_STEPS))
}

fn repeated(names: impl IntoIterator<Item = String>) -> Option<String> {
    let mut seen = BTreeSet::new();
    names.into_iter().find(|name| !seen.insert(name.clone()))
}

/// Returns a command that two entries of a replicated log hold, at any steps up to `end`.
fn shared_command(run: &mut Session, end: u32) -> Option<String> {
    let (protocol, engine) = (*run.protocol(), run.tree().current_run().engine());
    if protocol.goal(run.scenario(), engine).purpose != Purpose::Log {
        return None;
    }

    // Unlike a term, an entry's ballot changes when a new leader proposes it again.
    let first = &engine.configuration().state_of(ProcessId(0)).process;
    let epoch = protocol.standing(first, ProcessId(0), run.scenario().processes).epoch;
    let has_terms = matches!(epoch, Some(Epoch::Term(_)));

    let mut entries = BTreeMap::new();
    for step in 0..=end {
        run.seek(step);
        for row in protocol.replicated_log(run.tree().current_run().engine(), English)?.rows {
            for cell in row.cells {
                let Some(command) = cell.mark else { continue };
                let entry = (row.index, cell.term.filter(|_| has_terms));
                if *entries.entry(command).or_insert(entry) != entry {
                    return Some(format!("command {command}"));
                }
            }
        }
    }
    None
}
