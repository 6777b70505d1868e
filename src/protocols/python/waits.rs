//! Finds the tasks of a program that wait for each other, also across processes.

use super::messages::Message;
use super::process::ScriptProcess;
use bivalent_engine::sim::ProcessId;
use bivalent_python::{self as language, Wait};

/// Returns the waits for locks that can never end. `in_transit` has each message after its sender
/// and its receiver.
pub fn deadlocked_waits(
    scripts: &[&ScriptProcess],
    in_transit: &[(ProcessId, ProcessId, &Message)],
) -> Vec<(ProcessId, Wait)> {
    // Even while one handler of a call waits, another may answer a duplicate of its request.
    let may_end = |(caller, callee, number): (u32, u32, u32)| {
        let has_message = in_transit.iter().any(|(from, to, message)| {
            let is_reply = language::answered_kind(&message.inner.kind).is_some();
            let link = if is_reply { (callee, caller) } else { (caller, callee) };
            (from.0, to.0) == link && message.inner.call == Some(number)
        });
        has_message || scripts[caller as usize].has_call_timeout(number)
    };

    let processes: Vec<_> = scripts.iter().map(|script| &script.inner).collect();
    let waits = language::deadlocked_waits(&processes, &may_end);
    waits.into_iter().map(|(p, wait)| (ProcessId(p), wait)).collect()
}
