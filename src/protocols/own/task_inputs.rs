//! The parameters with which the grader of a task supplies a program's inputs.
//!
//! They are part of a link, so a run that refutes a solution replays with the student's own text.

use super::CODE;
use bivalent_engine::run::{
    EnumOption, Parameter, ProtocolSettings, Scenario, SettingError, TextError, TextSyntax,
    option_names,
};
use bivalent_engine::sim::ProcessId;
use bivalent_language::{Clock, SuppliedInputs};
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

pub const STOPPED_CLOCK: &str = "stopped";
pub const RACING_CLOCK: &str = "racing";

const CLOCKS: [EnumOption<Clock>; 3] = [
    (Clock::Real, "real", phrase!("real", "真实")),
    (Clock::Stopped, STOPPED_CLOCK, phrase!("stopped", "停止")),
    (Clock::Racing, RACING_CLOCK, phrase!("racing", "跳跃")),
];

pub const TASK_CLOCK: Parameter = Parameter::new_choice(
    "task-clock",
    phrase!("clock of a task", "题目的时钟"),
    phrase!(
        "The clock of `now()`. A racing one jumps by 1,000 s before each step that reads it.",
        "`now()` 读取的时钟。跳跃的时钟在每个读取它的步骤之前前进 1,000 秒。"
    ),
    &option_names(CLOCKS),
);

fn parse_proposals(text: &str) -> Option<Vec<Vec<u32>>> {
    let of_process = |part: &str| -> Option<Vec<u32>> {
        part.split_terminator('.').map(|it| it.parse().ok()).collect()
    };
    text.split('/').map(of_process).collect()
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
        clock: settings.selected_option(&TASK_CLOCK, &CLOCKS),
    }
}

/// Removes the supplied inputs if the `given` parameters are a new program without them. They would
/// otherwise override the student's next attempt.
pub fn reset_after_edit(scenario: &mut Scenario, given: &[&str]) -> Result<(), SettingError> {
    for parameter in [TASK_PROPOSALS, TASK_CLOCK] {
        if given.contains(&CODE.name) && !given.contains(&parameter.name) {
            scenario.settings.set(parameter.name, &parameter.format(parameter.default))?;
        }
    }
    Ok(())
}
