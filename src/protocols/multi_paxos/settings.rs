//! The parameters of Multi-Paxos, and the server configuration derived from them.

use super::initial_logs;
use super::process::{Bug, Config};
use crate::shared::access::Workload;
use crate::shared::labels;
use bivalent_engine::run::{EnumOption, Parameter, ProtocolSettings, option_names};
use bivalent_wire::ParameterGroup;
use bivalent_wire::phrase;

pub const BUGS: [EnumOption<Bug>; 11] = [
    (Bug::None, "none", labels::NO_BUG),
    (
        Bug::PromiseAmnesia,
        "promise-amnesia",
        phrase!("promises are not persisted", "承诺没有持久化"),
    ),
    (
        Bug::VoteAmnesia,
        "vote-amnesia",
        phrase!("accepted entries are not persisted", "已接受的条目没有持久化"),
    ),
    (
        Bug::BallotReuse,
        "ballot-reuse",
        phrase!(
            "a leader persists nothing and reuses its ballot after a crash",
            "领导者不做持久化，崩溃后重复使用同一轮次"
        ),
    ),
    (
        Bug::PicksOldestValue,
        "wrong-pick",
        phrase!(
            "a new leader re-proposes the oldest accepted entry, not the newest",
            "新的领导者重新提议最旧的已接受条目，而不是最新的"
        ),
    ),
    (
        Bug::AcceptKeepsPromise,
        "no-raise",
        phrase!(
            "accepting an entry does not raise the promised ballot",
            "接受条目时不提高已承诺的轮次"
        ),
    ),
    (
        Bug::SkipPrepare,
        "skip-prepare",
        phrase!(
            "a rejected leader moves to a higher ballot without phase 1",
            "领导者被拒绝后换用更高的轮次，却跳过第一阶段"
        ),
    ),
    (
        Bug::MarkUnchecked,
        "mark-unchecked",
        phrase!(
            "followers mark their own entry as chosen without checking its ballot",
            "跟随者不核对轮次，就把自己接受的条目标为已选定"
        ),
    ),
    (
        Bug::SkipGaps,
        "skip-gaps",
        phrase!("servers skip gaps when they apply the log", "服务器越过空缺，直接执行后面的条目"),
    ),
    (
        Bug::LeaveGaps,
        "leave-gaps",
        phrase!("a new leader does not fill gaps", "新的领导者不填补空缺"),
    ),
    (
        Bug::ExecutesTwice,
        "run-twice",
        phrase!("retried client requests are executed again", "客户端重发的请求会再执行一次"),
    ),
];

pub const BUG: Parameter = Parameter::new_bug_choice(&option_names(BUGS));

pub const COMMANDS: Parameter = Parameter::new_number(
    "commands",
    phrase!("commands", "命令数"),
    phrase!("How many commands each new leader receives.", "每个新领导者收到多少条命令。"),
    (0, 1000),
    1,
)
.in_group(ParameterGroup::Basics);

pub const INITIAL_LOGS: Parameter = Parameter::new_text(
    "logs",
    phrase!("initial logs", "初始日志"),
    phrase!(
        "The ballots of the initial entries of p0, p1, ..., with 0 for a gap. 42/402/102 gives p0 two entries and leaves p1's slot 2 empty.",
        "p0、p1……各初始条目的轮次，0 表示空缺。42/402/102 表示 p0 有两个条目，p1 的槽位 2 为空。"
    ),
    initial_logs::LOGS_SYNTAX,
)
.in_group(ParameterGroup::Basics);

pub const CLIENTS: Parameter = Parameter::new_choice(
    "clients",
    phrase!("clients", "客户端"),
    phrase!(
        "Whether each server has a client that reads and writes a register.",
        "每台服务器旁是否有客户端读写一个寄存器。"
    ),
    &option_names(ALL_CLIENTS),
);

const ALL_CLIENTS: [EnumOption<bool>; 2] = [
    (false, "none", phrase!("none", "没有")),
    (true, "log", phrase!("reads go through the log", "读取也写入日志")),
];

pub const OPERATIONS: Parameter = Parameter::new_operation_count(3);

pub const TIMEOUT: Parameter = Parameter::new_number(
    "timeout",
    phrase!("leader timeout (ms)", "领导者超时（毫秒）"),
    phrase!(
        "How long the highest-numbered server waits for a leader before it starts a ballot. Each lower one waits a fifth longer than the next.",
        "编号最高的服务器多久收不到领导者的消息就发起新的一轮。其他服务器依次多等五分之一。"
    ),
    (3, 60_000),
    150,
)
.in_group(ParameterGroup::Timing);

pub const BACKOFF: Parameter = Parameter::new_flag(
    "backoff",
    phrase!("exponential backoff", "指数退避"),
    phrase!(
        "Whether the leader timeout doubles in each round that fails to choose an entry.",
        "每有一轮没能选定条目，领导者超时是否加倍。"
    ),
)
.in_group(ParameterGroup::Timing)
.curing(phrase!(
    "Servers start new ballots before the last one can finish, because their timeout never grows.",
    "超时时间从不增加，上一轮还没完成，服务器就发起了新的一轮。"
));

pub const HEARTBEATS: Parameter = Parameter::new_flag(
    "heartbeats",
    phrase!("heartbeats", "心跳"),
    phrase!(
        "Whether an idle leader sends heartbeats. In a run driven by hand they only get in the way.",
        "领导者空闲时是否发送心跳。手动驱动运行时，这些消息只会碍事。"
    ),
)
.on_by_default();

/// True if the run has clients. The bug `run-twice` needs them and enables them.
pub fn has_clients(settings: &ProtocolSettings) -> bool {
    settings.selected_option(&CLIENTS, &ALL_CLIENTS)
        || settings.selected_option(&BUG, &BUGS) == Bug::ExecutesTwice
}

pub fn server_config(settings: &ProtocolSettings) -> Config {
    let has_clients = has_clients(settings);
    Config {
        bug: settings.selected_option(&BUG, &BUGS),
        commands: settings.get(&COMMANDS),
        timeout: settings.get(&TIMEOUT),
        backoff: settings.is_on(&BACKOFF),
        heartbeats: settings.is_on(&HEARTBEATS),
        has_clients,
        workload: match has_clients {
            true => Workload::from_settings(settings, &OPERATIONS),
            false => Workload::default(),
        },
    }
}
