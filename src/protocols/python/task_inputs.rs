//! The parameters with which the grader of a task supplies a program's inputs.
//!
//! They are part of a link, so a run that refutes a solution replays with the student's own text.

use super::CODE;
use bivalent_engine::run::{
    EnumOption, Parameter, ProtocolSettings, Scenario, SettingError, TextError, TextSyntax,
    option_names,
};
use bivalent_engine::sim::{ProcessId, Time};
use bivalent_python::{Clock, SuppliedInputs};
use bivalent_wire::phrase;

pub const TASK_PROPOSALS: Parameter = Parameter::new_text(
    "task-proposals",
    phrase!("proposals of a task", "题目的提议值"),
    phrase!(
        "Each process proposes one of these values, whatever it passes to `propose`.",
        "无论传给 `propose` 什么参数，每个进程都从这些值中选一个提议。"
    ),
    TextSyntax {
        expected: phrase!(
            "the values of each process, such as 0.1/0.1/1",
            "各进程的取值，例如 0.1/0.1/1"
        ),
        parse: |text| parse_proposals(text).map(|_| text.to_owned()).ok_or(TextError::Syntax),
        program: None,
    },
);

pub const TASK_ABSENT: Parameter = Parameter::new_text(
    "task-absent",
    phrase!("absent processes of a task", "题目中缺席的进程"),
    phrase!(
        "These processes never run `on_start`, and the program's goals do not see them.",
        "这些进程不执行 `on_start`，程序的目标也不考虑它们。"
    ),
    TextSyntax {
        expected: phrase!("numbers of processes, such as 0.2", "进程的编号，例如 0.2"),
        parse: |text| parse_numbers(text).map(|_| text.to_owned()).ok_or(TextError::Syntax),
        program: None,
    },
);

pub const STOPPED_CLOCK: &str = "stopped";
pub const RACING_CLOCK: &str = "racing";
pub const FAST_CLOCK: &str = "fast";

/// The milliseconds that a fast clock counts in each microsecond, which makes 115 days of a millisecond.
const FAST_MILLIS_PER_MICRO: u64 = 10_000_000;

/// The interpreter's clock for each option, and whether the time that it is given is sped up.
const CLOCKS: [EnumOption<(Clock, bool)>; 4] = [
    ((Clock::Real, false), "real", phrase!("real", "真实")),
    ((Clock::Stopped, false), STOPPED_CLOCK, phrase!("stopped", "停止")),
    ((Clock::Racing, false), RACING_CLOCK, phrase!("racing", "跳跃")),
    ((Clock::Real, true), FAST_CLOCK, phrase!("fast", "飞快")),
];

pub const TASK_CLOCK: Parameter = Parameter::new_choice(
    "task-clock",
    phrase!("clock of a task", "题目的时钟"),
    phrase!(
        "The clock of `now()`. A racing one jumps by at least 1,000 s before each step that reads it, and a fast one counts months in a millisecond.",
        "`now()` 读取的时钟。跳跃的时钟在每个读取它的步骤之前前进至少 1,000 秒；飞快的时钟每毫秒走过几个月。"
    ),
    &option_names(CLOCKS),
);

fn parse_numbers(text: &str) -> Option<Vec<u32>> {
    text.split_terminator('.').map(|it| it.parse().ok()).collect()
}

fn parse_proposals(text: &str) -> Option<Vec<Vec<u32>>> {
    text.split('/').map(parse_numbers).collect()
}

/// Returns the value of [`TASK_PROPOSALS`] for the proposals of each process.
pub fn format_proposals(all: &[Vec<u32>]) -> String {
    let of_process =
        |values: &Vec<u32>| values.iter().map(u32::to_string).collect::<Vec<_>>().join(".");
    all.iter().map(of_process).collect::<Vec<_>>().join("/")
}

pub fn supplied_inputs(settings: &ProtocolSettings, p: ProcessId) -> SuppliedInputs {
    let all = parse_proposals(settings.text_value(&TASK_PROPOSALS)).unwrap_or_default();
    SuppliedInputs {
        proposals: all.into_iter().nth(p.0 as usize).unwrap_or_default(),
        clock: settings.selected_option(&TASK_CLOCK, &CLOCKS).0,
    }
}

/// The part of a task's world that the interpreter does not see. It is constant in a run.
#[derive(Clone, Copy, Debug, Default)]
pub struct Circumstances {
    pub is_absent: bool,
    has_fast_clock: bool,
}

impl Circumstances {
    pub fn of(settings: &ProtocolSettings, p: ProcessId) -> Self {
        let absent = parse_numbers(settings.text_value(&TASK_ABSENT)).unwrap_or_default();
        Self {
            is_absent: absent.contains(&p.0),
            has_fast_clock: settings.selected_option(&TASK_CLOCK, &CLOCKS).1,
        }
    }

    /// Converts a reading of the local clock to the milliseconds that the program sees.
    pub fn millis(self, clock: Time) -> i64 {
        let millis = match self.has_fast_clock {
            true => clock.0.saturating_mul(FAST_MILLIS_PER_MICRO),
            false => clock.0 / Time::millis(1).0,
        };
        i64::try_from(millis).unwrap_or(i64::MAX)
    }
}

/// Removes the supplied inputs if the `given` parameters are a new program without them. They would
/// otherwise override the student's next attempt.
pub fn reset_after_edit(scenario: &mut Scenario, given: &[&str]) -> Result<(), SettingError> {
    for parameter in [TASK_PROPOSALS, TASK_CLOCK, TASK_ABSENT] {
        if given.contains(&CODE.name) && !given.contains(&parameter.name) {
            scenario.settings.set(parameter.name, &parameter.format(parameter.default))?;
        }
    }
    Ok(())
}
