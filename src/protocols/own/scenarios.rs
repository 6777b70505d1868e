//! The built-in example programs and exercises.

use super::{CODE, Own};
use bivalent_engine::check::VerdictStatus;
use bivalent_engine::run::{BuiltInScenario, Protocol, Scenario};
use bivalent_language::{EXAMPLES, Example};
use bivalent_wire::fragment::{pack, unpack};
use bivalent_wire::phrase;
use bivalent_wire::words::{Language, Phrase};
use std::sync::OnceLock;

const RUN: Phrase = phrase!("Programs to run and edit", "可以运行和修改的程序");
const FINISH: Phrase = phrase!("Write it yourself", "自己动手写");

const READ: Phrase = phrase!(
    "Change a line of the program, and the run changes with it.",
    "改动程序的任何一行，运行也随之改变。"
);
const MISSING: Phrase = phrase!(
    "This program is incomplete. Complete it, and click “Check the program” below the program.",
    "这个程序还不完整。请补全，然后点击程序下方的“检查程序”。"
);

/// Returns the scenario with the default program.
pub fn default_scenario() -> Scenario {
    let about = Own.info();
    let mut scenario = Scenario::new(about.name, about.parameters);
    let set = scenario.set(CODE.name, &pack(&EXAMPLES[0].source(Language::English)));
    debug_assert!(set.is_ok(), "{set:?}");
    scenario
}

/// The source of a blank program.
const EMPTY: &str = "def on_start():\n    pass\n";

/// For each built-in program: its name, the interventions, the step at which it is checked, and the
/// properties violated there. All others hold.
const EXPECTATIONS: [(&str, &str, u32, &[&str]); 18] = [
    ("lamport-clocks", "", 60, &[]),
    ("ring-election", "", 8, &[]),
    ("two-phase-commit", "", 9, &[]),
    ("failure-detector", "", 60, &[]),
    ("broadcast", "1:ask.0.tell.7", 6, &[]),
    ("total-order", CONCURRENT_BROADCASTS, 10, &[]),
    ("lamport-order", CONCURRENT_BROADCASTS, 14, &[]),
    ("snapshot", "", 120, &[]),
    (REORDERED_SNAPSHOT, "", 70, &["never_miscounted"]),
    ("raft-election", "", 60, &[]),
    ("raft-log", "", 60, &[]),
    ("paxos", "", 26, &[]),
    ("empty", "", 0, &[]),
    ("write-lamport-clocks", "", 60, &["clock-condition"]),
    ("write-two-phase-commit", "", 15, &["agreement", "integrity", "never_overruled"]),
    ("write-lamport-order", CONCURRENT_BROADCASTS, 8, &["total-order"]),
    ("write-raft-election", "", 60, &["never_two_leaders_in_a_term"]),
    ("write-paxos", "", 33, &["agreement", "integrity"]),
];

/// Two processes broadcast concurrently.
const CONCURRENT_BROADCASTS: &str = "1:ask.0.say.7;ask.1.say.8";

/// The name of the snapshot scenario with non-FIFO channels.
const REORDERED_SNAPSHOT: &str = "snapshot-overtaken";

/// The network and program settings of each scenario that needs any.
const SETTINGS: [(&str, &[(&str, &str)]); 5] = [
    ("write-two-phase-commit", &[("against", "1")]),
    ("lamport-order", &[("fifo", "1")]),
    ("write-lamport-order", &[("fifo", "1")]),
    ("snapshot", &[("fifo", "1")]),
    (REORDERED_SNAPSHOT, &[("reorder", "500"), ("seed", "7")]),
];

fn built_in(
    title: Phrase,
    source: &str,
    name: String,
    about: Phrase,
    idea: Phrase,
) -> BuiltInScenario {
    let name = super::InternedName::new(&name).0;
    let judged = EXPECTATIONS.iter().find(|(of, ..)| *of == name);
    let (_, interventions, at, broken) = judged.copied().unwrap_or_default();
    let code = pack(source);
    let settings = SETTINGS.iter().find(|(of, _)| *of == name);
    let settings = settings.map_or(&[][..], |(_, set)| set);
    let set = [&[("n", "3"), (CODE.name, &*code)], settings].concat();
    let scenario = Own.scripted_scenario(&set, interventions, at);
    let status = |property| {
        if broken.contains(&property) { VerdictStatus::Violated } else { VerdictStatus::Holds }
    };
    let monitors = Own.monitors(&scenario.settings);
    let expect = monitors.iter().map(|one| (one.name(), status(one.name()))).collect();
    BuiltInScenario::new(name, title, about, idea, scenario, expect)
}

pub fn all() -> Vec<BuiltInScenario> {
    // Cached, because every view of a run searches these for its title, and packing a program takes
    // longer than a step.
    static ALL: OnceLock<Vec<BuiltInScenario>> = OnceLock::new();
    ALL.get_or_init(build).clone()
}

fn build() -> Vec<BuiltInScenario> {
    let name = |example: &Example| example.name.replace('_', "-");
    let run = EXAMPLES.iter().map(|example| {
        built_in(example.title, &example.source(Language::English), name(example), READ, RUN)
    });
    let finish = EXAMPLES.iter().filter_map(|example| {
        let source = example.exercise_source(Language::English)?;
        let name = format!("write-{}", name(example));
        Some(built_in(example.title, &source, name, MISSING, FINISH))
    });
    let title = phrase!("An empty program", "空白程序");
    let about = phrase!(
        "Write the event handlers of a process. See “Language reference” below the program.",
        "写出进程的事件处理函数。参见程序下方的“语言参考”。"
    );
    let empty = built_in(title, EMPTY, "empty".to_owned(), about, FINISH);
    let counts = EXAMPLES.iter().find(|example| example.name == "snapshot");
    let overtaken = counts.map(|example| {
        let title = phrase!("An inconsistent snapshot", "不一致的快照");
        let about = phrase!(
            "Here coins and markers overtake each other. The snapshot algorithm requires FIFO links.",
            "这里硬币和标记会互相超越。快照算法要求链路是 FIFO（先进先出）的。"
        );
        let source = example.source(Language::English);
        built_in(title, &source, REORDERED_SNAPSHOT.to_owned(), about, RUN)
    });
    run.chain(overtaken).chain([empty]).chain(finish).collect()
}

/// Maps a protocol to the exercise that implements it.
const EXERCISES: [(&str, &str); 5] = [
    ("lamport", "write-lamport-clocks"),
    ("commit", "write-two-phase-commit"),
    ("paxos", "write-paxos"),
    ("raft", "write-raft-election"),
    ("total-order", "write-lamport-order"),
];

/// Returns the programming exercise for a protocol, if there is one.
pub fn exercise_on(protocol: &str) -> Option<BuiltInScenario> {
    let (_, name) = EXERCISES.iter().find(|(of, _)| *of == protocol)?;
    all().into_iter().find(|one| one.name == *name)
}

/// Returns the scenario with the comments of a built-in program translated to `language`. Other
/// programs are unchanged.
pub fn in_language(scenario: &Scenario, language: Language) -> Scenario {
    let mut scenario = scenario.clone();
    if !crate::parts::own::PART.is_linked() {
        return scenario;
    }
    let code = scenario.settings.text_value(&CODE);
    if code.is_empty() {
        return scenario;
    }
    let Ok(source) = unpack(code) else { return scenario };
    let texts = |language| {
        let both = move |one: &'static Example| {
            [Some(one.source(language)), one.exercise_source(language)]
        };
        EXAMPLES.iter().flat_map(both)
    };
    let same = texts(Language::English).position(|text| text.as_ref() == Some(&source));
    if let Some(text) = same.and_then(|index| texts(language).nth(index)).flatten() {
        let set = scenario.set(CODE.name, &pack(&text));
        debug_assert!(set.is_ok(), "{set:?}");
    }
    scenario
}
