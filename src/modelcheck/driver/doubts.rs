//! The reasons to withhold the tick from a program, although no searched run violates a property.

use super::Driver;
use bivalent_engine::sim::Process;
use bivalent_protocols::python;
use bivalent_wire::words::Language;
use bivalent_wire::{FaultBudget, say};

impl Driver<'_> {
    /// Says why an exhaustive search within `faults` does not prove the program, if it does not.
    pub(super) fn describe_doubt(&self, faults: FaultBudget, language: Language) -> Option<String> {
        let line = self.unsaved_start_line().filter(|_| faults.crashes > 0)?;
        Some(say!(
            language,
            "No crash was tried between line {line} of the program and the disk write after it, because both belong to step 0. To try it, begin `on_start` with `await sleep(1)`.",
            "程序第 {line} 行和随后的写盘都在第 0 步，所以没有尝试在两者之间崩溃。要检查这种情况，请在 `on_start` 开头加上 `await sleep(1)`。"
        ))
    }

    /// Returns a line of step 0 after which a crash would lose a disk write, if the search starts
    /// there. Only a search with [`python::LATE_START`] tries that crash.
    pub fn unsaved_start_line(&self) -> Option<u32> {
        if self.run.current_step() > 0 || !self.may_crash() {
            return None;
        }
        let scripts = python::scripts(self.start().engine());
        scripts.iter().filter(|it| it.may_crash()).find_map(|it| it.unsaved_start_line())
    }
}
