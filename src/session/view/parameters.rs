//! The parameters of a scenario, with their display texts.

use bivalent_engine::run::{
    FLAG_OPTIONS, MAX_PROCESSES, NODE_COUNTS, Scenario, localize_options, seed_parameter_view,
};
use bivalent_wire::words::{Language, Phrase, verbatim};
use bivalent_wire::{ParameterGroup, ParameterView, phrase};

/// The values of the `fifo` parameter in a scenario URL, in the order of [`FLAG_OPTIONS`].
const FIFO_VALUES: [&str; 2] = ["0", "1"];

const SCHEDULES: [(&str, Phrase); 2] =
    [("timed", phrase!("timed", "定时")), ("async", phrase!("asynchronous", "异步"))];

const CRASHES: [(&str, Phrase); 3] = [
    ("stop", phrase!("crash-stop", "崩溃-停止")),
    ("stable", phrase!("crash-recovery", "崩溃-恢复")),
    ("amnesia", phrase!("crash-recovery, amnesia", "崩溃-恢复（健忘）")),
];

/// Describes a change of a parameter. Only the titles of options name processes; a text value, or
/// the name of a program's setting, is the user's own.
pub(super) fn describe_setting(
    parameter: &ParameterView,
    value: &str,
    language: Language,
) -> String {
    let text = parameter.set_to(value, language);
    if parameter.flag || parameter.options.is_empty() { verbatim(text) } else { text }
}

/// Returns the parameters of a scenario, each with its texts, value and allowed range. The
/// protocol's own parameters follow the number of processes.
pub fn parameter_views(scenario: &Scenario, language: Language) -> Vec<ParameterView> {
    let plain = scenario.defaults();
    let base_view =
        |name: &str, title: Phrase, help: Phrase, group: ParameterGroup| ParameterView {
            name: name.to_owned(),
            title: title.say(language).to_owned(),
            help: help.say(language).to_owned(),
            group,
            value: scenario.common(name),
            usual: plain.common(name),
            ..ParameterView::default()
        };
    let number = |name, title, help, group, (low, high): (u32, u32)| ParameterView {
        low: low.into(),
        high: high.into(),
        ..base_view(name, title, help, group)
    };
    let share = |name, title, help| ParameterView {
        per_mille: true,
        ..number(name, title, help, ParameterGroup::Network, (0, 1000))
    };
    let choice = |name, title, help, group, all: &[(&str, Phrase)]| {
        let view = base_view(name, title, help, group);
        // The settings form offers only the part of the value before the first dot.
        let first = |value: &str| {
            let word = value.split('.').next().unwrap_or_default();
            let is_known = all.iter().any(|(option, _)| *option == word);
            if is_known { word.to_owned() } else { value.to_owned() }
        };
        let value = first(&view.value);
        let usual = first(&view.usual);
        ParameterView { value, usual, options: localize_options(all, language), ..view }
    };
    let (title, help, range) = match scenario.pinned.contains(&"n") {
        true => (
            phrase!("nodes", "节点数"),
            phrase!(
                "The number of nodes, including those that join later.",
                "节点的数量，包括稍后加入的节点。"
            ),
            NODE_COUNTS,
        ),
        false => (
            phrase!("processes", "进程数"),
            phrase!("The number of processes.", "一共有多少个进程。"),
            (1, MAX_PROCESSES),
        ),
    };
    let processes = number("n", title, help, ParameterGroup::Basics, range);
    let flag = FLAG_OPTIONS.iter().map(|(_, words)| *words);
    let in_order: Vec<_> = FIFO_VALUES.into_iter().zip(flag).collect();
    let others = [
        seed_parameter_view(scenario.seed, language),
        share(
            "loss",
            phrase!("lost messages", "消息丢失率"),
            phrase!("The share of messages that are lost.", "消息丢失的比例。"),
        ),
        share(
            "dup",
            phrase!("duplicated messages", "消息重复率"),
            phrase!("The share of messages that arrive twice.", "消息到达两次的比例。"),
        ),
        share(
            "reorder",
            phrase!("reordered messages", "消息乱序率"),
            phrase!(
                "The share of messages that later ones may overtake.",
                "可能比后发的消息更晚到达的消息所占的比例。"
            ),
        ),
        ParameterView {
            flag: true,
            ..choice(
                "fifo",
                phrase!("FIFO links", "FIFO 链路"),
                phrase!(
                    "Whether links deliver messages in the order they were sent.",
                    "链路是否按发送的次序送达消息（先进先出）。"
                ),
                ParameterGroup::Network,
                &in_order,
            )
        },
        choice(
            "schedule",
            phrase!("schedule", "调度"),
            phrase!("How the next event is chosen.", "如何选出下一个事件。"),
            ParameterGroup::Timing,
            &SCHEDULES,
        ),
        number(
            "jitter",
            phrase!("jitter (ms)", "抖动（毫秒）"),
            phrase!(
                "The maximum random delay added to a message's latency.",
                "消息延迟随机增加的上限。"
            ),
            ParameterGroup::Timing,
            (0, 10_000),
        ),
        choice(
            "crashes",
            phrase!("failure model", "故障模型"),
            phrase!(
                "Whether a crashed process can restart, and whether its disk survives.",
                "崩溃的进程能否重启，磁盘上的数据是否还在。"
            ),
            ParameterGroup::Failures,
            &CRASHES,
        ),
        number(
            "storm",
            phrase!("random faults", "随机故障数"),
            phrase!("The number of faults injected at random.", "随机注入的故障数。"),
            ParameterGroup::Failures,
            (0, 1000),
        ),
    ];
    let own = scenario.settings.parameter_views(scenario.processes, language);
    [processes].into_iter().chain(own).chain(others).collect()
}
