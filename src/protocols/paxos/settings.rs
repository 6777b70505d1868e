//! The parameters of Paxos, and the configuration of a process derived from them.

use super::bugs::BUGS;
use super::process::Config;
use crate::shared::phase_quorums::PhaseQuorums;
use crate::shared::proposals::{self, DISTINCT_PROPOSALS, IDENTICAL_PROPOSALS, Proposal};
use bivalent_engine::check::{Value, majority};
use bivalent_engine::run::{EnumOption, Parameter, ProtocolSettings, option_names};
use bivalent_engine::sim::ProcessId;
use bivalent_wire::{ParameterGroup, phrase};

const ACCEPTORS: [EnumOption<bool>; 2] = [
    (false, "simple", phrase!("unless they promised a higher ballot", "除非已承诺更高的轮次")),
    (true, "strict", phrase!("only in the ballot they last promised", "只在最近承诺的那一轮")),
];

const NOTATIONS: [EnumOption<bool>; 2] = [
    (false, "numbers", phrase!("1, 2, 3", "1、2、3")),
    (true, "pairs", phrase!("1.1, 1.2, 2.1", "1.1、1.2、2.1")),
];

pub const PROPOSALS: [EnumOption<Proposal>; 2] =
    [DISTINCT_PROPOSALS, (IDENTICAL_PROPOSALS.0, "same", phrase!("all X", "全部为 X"))];

pub const PROPOSERS: Parameter = Parameter::new_process_count(
    "proposers",
    phrase!("proposers", "提案者数"),
    phrase!(
        "How many processes propose a value when they start.",
        "启动时有多少个进程提议自己的值。",
    ),
    2,
)
.in_group(ParameterGroup::Basics)
.giving_work();

pub const VALUES: Parameter = proposals::values_parameter(&option_names(PROPOSALS));

pub const BUG: Parameter = Parameter::new_bug_choice(&option_names(BUGS));

pub const ELECT: Parameter = Parameter::new_flag(
    "elect",
    phrase!("distinguished proposer", "主提案者"),
    phrase!(
        "Whether only an elected process starts ballots.",
        "是否只有当选的进程才发起新的一轮。"
    ),
);

pub const LEARN: Parameter = Parameter::new_flag(
    "learn",
    phrase!("learn the outcome", "主动询问结果"),
    phrase!(
        "Whether a process that does not know the chosen value starts a ballot to learn it.",
        "还不知道结果的进程是否自行发起一轮，以获知结果。",
    ),
)
.on_by_default();

pub const ACCEPTOR: Parameter = Parameter::new_choice(
    "acceptor",
    phrase!("acceptors accept", "接受者何时接受"),
    phrase!(
        "Paxos Made Simple has the first rule, The Part-Time Parliament the second.",
        "前一条出自《Paxos Made Simple》，后一条出自《The Part-Time Parliament》。",
    ),
    &option_names(ACCEPTORS),
);

pub const PROMISE_QUORUM: Parameter = Parameter::new_process_count(
    "q1",
    phrase!("phase 1 quorum (0: a majority)", "第一阶段法定人数（0：多数派）"),
    phrase!("How many promises a proposer needs.", "提案者需要多少个承诺。"),
    0,
);

pub const VOTE_QUORUM: Parameter = Parameter::new_process_count(
    "q2",
    phrase!("phase 2 quorum (0: a majority)", "第二阶段法定人数（0：多数派）"),
    phrase!(
        "How many votes choose a value. Paxos is safe if the two quorums add up to more than the number of processes.",
        "选定一个值需要多少票。两个法定人数之和大于进程数时，Paxos 才是安全的。"
    ),
    0,
);

pub const BALLOTS: Parameter = Parameter::new_choice(
    "ballots",
    phrase!("ballot numbers", "提案编号"),
    phrase!(
        "A pair is a counter and the number of the proposer, from 1.",
        "两段式编号由计数器和提案者的序号（从 1 开始）组成。"
    ),
    &option_names(NOTATIONS),
);

pub const RETRY: Parameter = Parameter::new_number(
    "retry",
    phrase!("retry after (ms)", "重试间隔（毫秒）"),
    phrase!("The minimum wait before a new ballot.", "发起下一轮之前的最短等待时间。"),
    (1, 60_000),
    150,
)
.in_group(ParameterGroup::Timing);

pub const SPREAD: Parameter = Parameter::new_number(
    "spread",
    phrase!("retry jitter (ms)", "重试抖动（毫秒）"),
    phrase!("The maximum random delay added to that wait.", "在等待时间上随机增加的最大延迟。"),
    (0, 60_000),
    150,
)
.in_group(ParameterGroup::Timing);

pub const BACKOFF: Parameter = Parameter::new_flag(
    "backoff",
    phrase!("exponential backoff", "指数退避"),
    phrase!(
        "Whether the wait before a new ballot doubles in each round.",
        "发起下一轮之前的等待时间是否逐轮加倍。"
    ),
)
.in_group(ParameterGroup::Timing)
.curing(phrase!(
    "A new ballot always starts before the last one can finish, because the wait between ballots never grows.",
    "两轮之间的等待时间从不增加，上一轮还没完成，下一轮就开始了。"
));

/// Returns the quorum sizes of the two phases among `n` processes.
pub fn configured_quorums(settings: &ProtocolSettings, n: u32) -> PhaseQuorums {
    let size = |parameter: &Parameter| match settings.get(parameter) {
        0 => majority(n),
        size => size.min(n),
    };
    PhaseQuorums { promises: size(&PROMISE_QUORUM), votes: size(&VOTE_QUORUM) }
}

/// Returns the configuration of process `p` of `n`.
pub fn process_config(p: ProcessId, n: u32, settings: &ProtocolSettings) -> Config {
    let value = settings.selected_option(&VALUES, &PROPOSALS)(p);
    let retry = settings.get(&RETRY);
    let spread = settings.get(&SPREAD);
    Config {
        bug: settings.selected_option(&BUG, &BUGS),
        quorums: configured_quorums(settings, n),
        retry: (retry, retry + spread),
        backoff: settings.is_on(&BACKOFF),
        learn: settings.is_on(&LEARN),
        elect: settings.is_on(&ELECT),
        strict: settings.selected_option(&ACCEPTOR, &ACCEPTORS),
        has_pairs: settings.selected_option(&BALLOTS, &NOTATIONS),
        proposal: (p.0 < settings.get(&PROPOSERS)).then_some(Value(value)),
    }
}
