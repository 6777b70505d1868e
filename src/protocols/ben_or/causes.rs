//! Finds the reason why a run of Ben-Or's protocol does not decide.

use super::process::{BenOrProcess, Bug};
use bivalent_engine::sim::{GlobalState, ProcessId};
use bivalent_wire::say;
use bivalent_wire::words::Language;

/// Names two running processes that keep different values, if no process flips a coin.
pub fn explain_stall(all: &dyn GlobalState<BenOrProcess>, language: Language) -> Option<String> {
    if all.state_of(ProcessId(0)).process.config.bug != Bug::NoCoin {
        return None;
    }

    let running = all.ids().filter(|p| !all.state_of(*p).status.is_down());
    let mut values = running.filter_map(|p| Some((p, all.state_of(p).process.state.value?)));
    let (p, x) = values.next()?;
    let (q, y) = values.find(|(_, value)| *value != x)?;
    Some(say!(
        language,
        "Round after round, {p} keeps {x} and {q} keeps {y}, so neither value gets enough votes.",
        "一轮又一轮，{p} 坚持 {x}，{q} 坚持 {y}，哪个值都得不到足够的票。"
    ))
}
