//! The sentences about what an action does to logical clocks.

use super::Wording;
use crate::outcome::cursor::Cursor;
use bivalent_engine::run::{Protocol, ProtocolText};
use bivalent_engine::sim::{Action, ProcessId};
use bivalent_wire::property::CLOCK_CONDITION;
use bivalent_wire::say;
use bivalent_wire::words::{Clause, list};

/// The maximum number of clocks whose readings are listed.
const MAX_LISTED: u32 = 6;

impl Wording<'_> {
    /// Says what has become of the clocks, if the run is about them.
    pub(super) fn logical_clocks(&self) -> Option<String> {
        if self.now.state.monitors().first()?.name() != CLOCK_CONDITION {
            return None;
        }

        let text = self.join([self.effect_on_clocks(), self.readings()]);
        (!text.is_empty()).then_some(text)
    }

    fn effect_on_clocks(&self) -> Option<String> {
        let (language, step) = (self.language, self.analysis.start.step());
        Some(match self.analysis.action()? {
            Action::Input(..) => {
                let log = self.replay()?.tree.current_run().log();
                let event = log.reactions(step).next()?;
                Clause::new(self.now.protocol().describe_step(&event, language)?).sentence(language)
            }
            Action::Crash(p) | Action::Pause(p) => {
                let clock = reading(&Cursor::at(self.run, step - 1), *p)?;
                say!(language, "{p}'s clock stops at {clock}.", "{p} 的时钟停在 {clock}。")
            }
            Action::Recover(p, _) | Action::Resume(p) => {
                let clock = reading(&self.analysis.start, *p)?;
                say!(language, "{p} counts on from {clock}.", "{p} 从 {clock} 接着计数。")
            }
            action if action.is_repair() => return None,
            Action::Drop(_) => say!(
                language,
                "The lost message does not advance its receiver's clock.",
                "丢失的消息不会推进接收者的时钟。"
            ),
            Action::Partition(_) => say!(
                language,
                "Each side of the partition counts on by itself.",
                "分区两侧各自计数，互不影响。"
            ),
            Action::Lag(..) | Action::Slow(..) | Action::Move(..) => say!(
                language,
                "A logical clock counts events, however long the messages take.",
                "逻辑时钟只为事件计数，不管消息要走多久。"
            ),
            _ => return None,
        })
    }

    /// Lists the clocks of the running processes.
    fn readings(&self) -> Option<String> {
        let (language, running) = (self.language, self.now.running());
        if !(1..=MAX_LISTED).contains(&running.len()) {
            return None;
        }

        let mut readings = Vec::new();
        for p in running.iter() {
            let clock = reading(self.now, p)?;
            readings.push(say!(language, "{clock} at {p}", "{p} 为 {clock}"));
        }
        let readings = list(language, &readings);
        Some(say!(language, "The time is now {readings}.", "现在的逻辑时间：{readings}。"))
    }
}

fn reading(now: &Cursor, p: ProcessId) -> Option<u64> {
    now.protocol().logical_clock(&now.engine().configuration().state_of(p).process)
}
