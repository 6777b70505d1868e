//! The history of each clock relative to real time, for the chart.

use super::process::{Node, corrected_time};
use bivalent_engine::sim::{GlobalState, LocalClock, Time};
use bivalent_wire::Series;

/// The number of jumps that are kept, of all clocks together.
const MAX_JUMPS: usize = 600;

/// A change of a clock. Its offsets from real time are in microseconds.
#[derive(Clone, Copy, Debug)]
struct Jump {
    time: u64,
    before: i64,
    after: i64,
}

/// One clock. Between two jumps, its offset changes at a constant rate.
#[derive(Clone, Debug)]
struct ClockHistory {
    hardware: LocalClock,
    correction: i64,
    is_down: bool,
    jumps: Vec<Jump>,
}

impl ClockHistory {
    fn offset(&self, time: Time) -> i64 {
        corrected_time(self.hardware.reading(time), self.correction).saturating_sub_unsigned(time.0)
    }
}

/// The histories of all clocks up to the latest step.
#[derive(Clone, Debug, Default)]
pub struct ClockHistories {
    now: Time,
    histories: Vec<ClockHistory>,
}

impl ClockHistories {
    pub fn record(&mut self, all: &dyn GlobalState<Node>) {
        self.now = all.now();
        let limit = (MAX_JUMPS / all.processes() as usize).max(4);
        for p in all.ids() {
            let state = all.state_of(p);
            let is_down = state.status.is_down();
            let correction = if is_down { *state.stable } else { state.process.correction };
            let hardware = all.clock(p);
            if self.histories.len() <= p.0 as usize {
                let history = ClockHistory { hardware, correction, is_down, jumps: Vec::new() };
                self.histories.push(history);
            }
            let history = &mut self.histories[p.0 as usize];
            let before = history.offset(self.now);
            let is_changed = (history.hardware, history.correction) != (hardware, correction);
            (history.hardware, history.correction, history.is_down) =
                (hardware, correction, is_down);
            if is_changed || history.jumps.is_empty() {
                let after = history.offset(self.now);
                history.jumps.push(Jump { time: self.now.0, before, after });
            }
            // Every point that stays is still a true reading, and recent ones stay the longest.
            if history.jumps.len() > limit {
                let mut index = 0;
                history.jumps.retain(|_| {
                    index += 1;
                    index % 2 == 1 || index > limit / 2
                });
            }
        }
    }

    /// Returns each clock's offset from real time.
    pub fn series(&self) -> Vec<Series> {
        let series = |(process, history): (u32, &ClockHistory)| {
            let jumps =
                history.jumps.iter().flat_map(|it| [(it.time, it.before), (it.time, it.after)]);
            Series {
                process,
                points: jumps.chain([(self.now.0, history.offset(self.now))]).collect(),
                drift: history.hardware.drift,
                is_down: history.is_down,
            }
        };
        (0..).zip(&self.histories).map(series).collect()
    }
}
