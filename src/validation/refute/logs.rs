//! Reads the logs of Raft and Multi-Paxos from their servers, because a view has only the last rows.

use super::State;
use bivalent_engine::check::Value;
use bivalent_engine::sim::{ProcessId, ProcessSet};
use bivalent_protocols::AnyProcess;

/// Returns the servers of Raft whose logs are more up to date than the candidate's.
pub fn servers_ahead_of(state: &State, candidate: ProcessId) -> ProcessSet {
    let all = state.engine().configuration();
    let last_entry = |p: ProcessId| match &all.state_of(p).process {
        AnyProcess::Raft(server) => Some(server.process.disk.log.last()),
        _ => None,
    };
    all.process_ids().filter(|p| last_entry(*p) > last_entry(candidate)).collect()
}

/// True if some log holds the command at an index at which no server has committed it. An older
/// entry may have the same number.
pub fn is_waiting(state: &State, command: u32) -> bool {
    let all = state.engine().configuration();
    let of_server = |p| copies(&all.state_of(p).process, Value(command));
    let copies: Vec<(u32, bool)> = all.process_ids().flat_map(of_server).collect();
    copies.iter().any(|(index, _)| !copies.contains(&(*index, true)))
}

/// Returns each index at which a server holds the command, and whether it knows that to be committed.
fn copies(process: &AnyProcess, command: Value) -> Vec<(u32, bool)> {
    match process {
        AnyProcess::Raft(server) => {
            let (log, committed) = (&server.process.disk.log, server.process.commit_index);
            let holds = |index: &u32| log.get(*index).and_then(|it| it.command()) == Some(command);
            (1..=log.length()).filter(holds).map(|index| (index, index <= committed)).collect()
        }
        AnyProcess::MultiPaxos(server) => {
            let entries = server.process.disk.log.entries_after(0);
            let copies = entries.filter(|(_, entry)| entry.content.command() == Some(command));
            copies.map(|(index, entry)| (index, entry.is_chosen)).collect()
        }
        _ => Vec::new(),
    }
}
