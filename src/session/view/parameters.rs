//! The parameters of a scenario, with their display texts.

use bivalent_engine::run::{FLAG_OPTIONS, MAX_PROCESSES, Scenario, option_views, seed_view};
use bivalent_wire::phrase;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{ParameterGroup, ParameterView};

/// The values of the `fifo` parameter in a link, for the options of [`FLAG_OPTIONS`].
const FIFO_VALUES: [&str; 2] = ["0", "1"];

const SCHEDULES: [(&str, Phrase); 2] =
    [("timed", phrase!("timed", "定时")), ("async", phrase!("asynchronous", "异步"))];

const CRASHES: [(&str, Phrase); 3] = [
    ("stop", phrase!("crash-stop", "崩溃-停止")),
    ("stable", phrase!("crash-recovery", "崩溃可恢复")),
    ("amnesia", phrase!("crash-recovery, disk lost", "崩溃可恢复，数据全丢")),
];

/// Returns the parameters of a scenario, each with its texts, value and allowed range. The
/// protocol's own parameters follow the number of processes.
pub fn parameters(scenario: &Scenario, language: Language) -> Vec<ParameterView> {
    let plain = Scenario::new(scenario.protocol, &[]);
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
        ParameterView { value, usual, options: option_views(all, language), ..view }
    };
    let processes = number(
        "n",
        phrase!("processes", "进程数"),
        phrase!("How many processes there are.", "一共有多少个进程。"),
        ParameterGroup::Basics,
        (1, MAX_PROCESSES),
    );
    let flag = FLAG_OPTIONS.iter().map(|(_, words)| *words);
    let in_order: Vec<_> = FIFO_VALUES.into_iter().zip(flag).collect();
    let others = [
        seed_view(scenario.seed, language),
        share(
            "loss",
            phrase!("lost messages", "丢失的消息"),
            phrase!("How many messages are lost.", "有多少消息会丢失。"),
        ),
        share(
            "dup",
            phrase!("duplicated messages", "重复的消息"),
            phrase!("How many messages arrive twice.", "有多少消息会到达两次。"),
        ),
        share(
            "reorder",
            phrase!("overtaken messages", "乱序的消息"),
            phrase!(
                "How many messages may be overtaken by later ones.",
                "有多少消息会被后发的消息超过。"
            ),
        ),
        ParameterView {
            flag: true,
            ..choice(
                "fifo",
                phrase!("in order", "按序送达"),
                phrase!(
                    "Whether links deliver messages in the order they were sent.",
                    "链路是否按发送的次序送达消息。"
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
            phrase!("The most that chance adds to a latency.", "随机因素最多使延迟增加多少。"),
            ParameterGroup::Timing,
            (0, 10_000),
        ),
        choice(
            "crashes",
            phrase!("crashes", "崩溃模型"),
            phrase!(
                "Whether a crashed process can come back, and whether its disk survives.",
                "崩溃的进程能否恢复，磁盘上的数据是否还在。"
            ),
            ParameterGroup::Failures,
            &CRASHES,
        ),
        number(
            "storm",
            phrase!("random faults", "随机故障数"),
            phrase!("How many faults happen at random.", "随机发生多少次故障。"),
            ParameterGroup::Failures,
            (0, 1000),
        ),
    ];
    let own = scenario.settings.view(scenario.processes, language);
    [processes].into_iter().chain(own).chain(others).collect()
}
