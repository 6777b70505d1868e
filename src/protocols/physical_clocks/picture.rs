//! The course of each clock relative to real time, for the chart.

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
struct Course {
    hardware: LocalClock,
    correction: i64,
    is_down: bool,
    jumps: Vec<Jump>,
}

impl Course {
    fn offset(&self, time: Time) -> i64 {
        corrected_time(self.hardware.reading(time), self.correction).saturating_sub_unsigned(time.0)
    }
}

/// The courses of all clocks up to the latest step.
#[derive(Clone, Debug, Default)]
pub struct ClockCourses {
    now: Time,
    courses: Vec<Course>,
}

impl ClockCourses {
    pub fn record(&mut self, all: &dyn GlobalState<Node>) {
        self.now = all.now();
        let limit = (MAX_JUMPS / all.processes() as usize).max(4);
        for p in all.ids() {
            let state = all.state_of(p);
            let is_down = state.status.is_down();
            let correction = if is_down { *state.stable } else { state.process.correction };
            let hardware = all.clock(p);
            if self.courses.len() <= p.0 as usize {
                self.courses.push(Course { hardware, correction, is_down, jumps: Vec::new() });
            }
            let course = &mut self.courses[p.0 as usize];
            let before = course.offset(self.now);
            let is_changed = (course.hardware, course.correction) != (hardware, correction);
            (course.hardware, course.correction, course.is_down) = (hardware, correction, is_down);
            if is_changed || course.jumps.is_empty() {
                let after = course.offset(self.now);
                course.jumps.push(Jump { time: self.now.0, before, after });
            }
            // Every point that stays is still a true reading, and recent ones stay the longest.
            if course.jumps.len() > limit {
                let mut index = 0;
                course.jumps.retain(|_| {
                    index += 1;
                    index % 2 == 1 || index > limit / 2
                });
            }
        }
    }

    /// Returns each clock's offset from real time.
    pub fn series(&self) -> Vec<Series> {
        let series = |(process, course): (u32, &Course)| {
            let jumps =
                course.jumps.iter().flat_map(|it| [(it.time, it.before), (it.time, it.after)]);
            Series {
                process,
                points: jumps.chain([(self.now.0, course.offset(self.now))]).collect(),
                drift: course.hardware.drift,
                is_down: course.is_down,
            }
        };
        (0..).zip(&self.courses).map(series).collect()
    }
}
