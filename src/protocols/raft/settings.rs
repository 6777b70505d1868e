//! The parameters of Raft, and the server configuration derived from them.

use super::bugs::Bug;
use super::clients::ReadMode;
use super::initial_logs;
use super::process::Config;
use crate::shared::access::Workload;
use crate::shared::labels;
use bivalent_engine::run::{EnumOption, Parameter, ProtocolSettings, option_names};
use bivalent_wire::ParameterGroup;
use bivalent_wire::phrase;

pub const BUGS: [EnumOption<Bug>; 28] = [
    (Bug::None, "none", labels::NO_BUG),
    (
        Bug::CountOldTerms,
        "count-old-terms",
        phrase!(
            "entries from earlier terms are committed by counting replicas",
            "仅凭副本数就提交以前任期的条目"
        ),
    ),
    (Bug::ForgetVote, "forget-vote", phrase!("votedFor is not persisted", "votedFor 没有持久化")),
    (
        Bug::ForgetTerm,
        "forget-term",
        phrase!("currentTerm is not persisted", "currentTerm 没有持久化"),
    ),
    (
        Bug::AnswerBeforeDisk,
        "answer-before-disk",
        phrase!("entries are acknowledged before they are persisted", "条目还没持久化就确认"),
    ),
    (
        Bug::LongestLogWins,
        "longest-log-wins",
        phrase!("voters compare only log lengths", "投票时只比较日志的长度"),
    ),
    (
        Bug::NoLogCheckOnVote,
        "vote-for-anybody",
        phrase!("voters do not check the candidate's log", "投票时不检查候选人的日志"),
    ),
    (
        Bug::AlwaysTruncate,
        "cut-always",
        phrase!(
            "followers truncate their log even without a conflict",
            "即使没有冲突，跟随者也截断日志"
        ),
    ),
    (
        Bug::CommitsUncheckedEntries,
        "commit-unsent",
        phrase!(
            "followers apply entries up to leaderCommit without checking that they match",
            "跟随者不核对条目是否匹配，就执行到 leaderCommit"
        ),
    ),
    (
        Bug::HeartbeatUnchecked,
        "heartbeat-unchecked",
        phrase!("heartbeats skip the consistency check", "心跳跳过一致性检查"),
    ),
    (
        Bug::AckWholeLog,
        "ack-whole-log",
        phrase!("followers acknowledge their whole log", "跟随者确认自己的整个日志"),
    ),
    (
        Bug::MatchFromNow,
        "match-from-now",
        phrase!(
            "the leader sets matchIndex from its current log, not the request",
            "领导者按当前日志而不是原请求设置已匹配索引"
        ),
    ),
    (
        Bug::OldRepliesCount,
        "old-replies-count",
        phrase!("replies from earlier terms still count", "以前任期的应答仍然算数"),
    ),
    (
        Bug::CountDuplicateVotes,
        "count-votes",
        phrase!("duplicate votes are counted twice", "收到两次的票算两票"),
    ),
    (
        Bug::VotesSurvive,
        "votes-survive",
        phrase!("votes from earlier terms still count", "以前任期的票仍然算数"),
    ),
    (
        Bug::VoteForgottenOnHeartbeat,
        "vote-forgotten-on-heartbeat",
        phrase!("a message from the leader clears votedFor", "收到领导者的消息就清除 votedFor"),
    ),
    (
        Bug::RelabelledEntry,
        "relabelled-entry",
        phrase!(
            "a deposed leader appends one more entry under the new term",
            "被取代的领导者又以新任期追加一个条目"
        ),
    ),
    (
        Bug::TimerByAnyRequest,
        "timer-by-any-request",
        phrase!("rejecting a vote resets the election timer", "拒绝投票也会重置选举定时器"),
    ),
    (
        Bug::IgnoreStalePreVote,
        "prevote-deaf",
        phrase!(
            "a PreVote from an earlier term gets no reply",
            "来自以前任期的预投票请求得不到应答"
        ),
    ),
    (
        Bug::ExecutesTwice,
        "run-twice",
        phrase!("retried client requests are executed again", "客户端重发的请求会再执行一次"),
    ),
    (
        Bug::ReadLocal,
        "read-local",
        phrase!(
            "the leader serves reads without confirming its leadership",
            "领导者不确认领导权就应答读取"
        ),
    ),
    (
        Bug::ReadIndexEarly,
        "read-index-early",
        phrase!(
            "a new leader serves reads before it knows the commit index",
            "新的领导者还不知道提交索引，就应答读取"
        ),
    ),
    (
        Bug::LeaseAfterTransfer,
        "lease-after-transfer",
        phrase!(
            "a leader keeps its lease after sending TimeoutNow",
            "领导者发送“立即选举”之后仍保留租约"
        ),
    ),
    (
        Bug::MembersTooSoon,
        "members-too-soon",
        phrase!(
            "a new leader changes membership before committing an entry",
            "新的领导者还没提交过条目就变更成员"
        ),
    ),
    (
        Bug::MembersWhenApplied,
        "members-when-applied",
        phrase!(
            "membership changes take effect only when applied, and may overlap",
            "成员变更执行之后才生效，且可以同时进行"
        ),
    ),
    (
        Bug::SnapshotCutsTail,
        "snapshot-cuts-tail",
        phrase!("InstallSnapshot always discards the whole log", "安装快照时总是丢弃整个日志"),
    ),
    (
        Bug::SnapshotKeepsConflict,
        "snapshot-keeps-conflict",
        phrase!(
            "InstallSnapshot keeps an entry that conflicts with the snapshot",
            "安装快照时保留与快照冲突的条目"
        ),
    ),
    (
        Bug::SameNameNewDisk,
        "same-name-new-disk",
        phrase!(
            "a replaced server rejoins with its old ID and an empty disk",
            "已被替换的服务器沿用旧 ID，带着空磁盘重新加入"
        ),
    ),
];

pub const BUG: Parameter = Parameter::new_bug_choice(&option_names(BUGS)).implying(&[
    // A new leader's own entry is sent along with all older ones, which would mask these two bugs.
    ("count-old-terms", &[("no-op", "off"), ("commands", "0")]),
    ("ack-whole-log", &[("no-op", "off"), ("commands", "0")]),
    ("members-too-soon", &[("members", "4")]),
    ("same-name-new-disk", &[("members", "3")]),
]);

pub const NO_OP_PARAMETER: Parameter = Parameter::new_flag(
    "no-op",
    phrase!("no-op on election", "当选后追加空操作"),
    phrase!(
        "Whether a new leader appends a no-op (an empty entry) to commit entries from earlier terms.",
        "新的领导者是否先追加一个空操作（no-op）条目，借此提交以前任期的条目。"
    ),
)
.on_by_default();

pub const COMMANDS_PER_LEADER: Parameter = Parameter::new_number(
    "commands",
    phrase!("commands", "命令数"),
    phrase!("How many commands each new leader receives.", "每个新领导者收到多少条命令。"),
    (0, 100_000),
    1,
)
.in_group(ParameterGroup::Basics);

pub const ELECTION_TIMEOUT: Parameter = Parameter::new_number(
    "timeout",
    phrase!("election timeout (ms)", "选举超时（毫秒）"),
    phrase!(
        "The minimum time without a leader before a server starts an election. Heartbeats are sent three times as often.",
        "服务器至少多久收不到领导者的消息才发起选举。心跳间隔是这段时间的三分之一。"
    ),
    (3, 60_000),
    150,
)
.in_group(ParameterGroup::Timing);

pub const ELECTION_TIMEOUT_JITTER: Parameter = Parameter::new_number(
    "spread",
    phrase!("timeout jitter (ms)", "超时抖动（毫秒）"),
    phrase!(
        "The maximum random time added to the election timeout. Without it, servers time out together and split the vote.",
        "在选举超时上随机增加的最长时间。没有它，各服务器会同时超时，瓜分选票。"
    ),
    (0, 60_000),
    150,
)
.in_group(ParameterGroup::Timing);

pub const INITIAL_LOGS: Parameter = Parameter::new_text(
    "logs",
    phrase!("initial logs", "初始日志"),
    phrase!(
        "The terms of the initial entries of p0, p1, ... For example, 1 1 2 / 1 3 gives p0 three entries and p1 two.",
        "p0、p1……开始时各条目的任期。1 1 2 / 1 3 表示 p0 有三个条目，p1 有两个。"
    ),
    initial_logs::INITIAL_LOGS_SYNTAX,
)
.in_group(ParameterGroup::Basics);

pub const PRE_VOTE: Parameter = Parameter::new_flag(
    "pre-vote",
    phrase!("PreVote", "预投票"),
    phrase!(
        "Whether a server first asks who would vote for it, and increments its term only if a majority would.",
        "服务器是否先询问谁会投给自己，多数派同意才提高任期。"
    ),
);

pub const CHECK_QUORUM: Parameter = Parameter::new_flag(
    "check-quorum",
    phrase!("CheckQuorum", "CheckQuorum"),
    phrase!(
        "Whether a leader steps down when a majority stops responding.",
        "领导者得不到多数派应答时是否退位。"
    ),
);

pub const LEADER_STICKINESS: Parameter = Parameter::new_flag(
    "loyal",
    phrase!("leader stickiness", "领导者粘性"),
    phrase!(
        "Whether servers that hear from a leader ignore RequestVote.",
        "能收到领导者消息的服务器是否忽略 RequestVote（请求投票）。"
    ),
);

pub const READ_MODE_PARAMETER: Parameter = Parameter::new_choice(
    "clients",
    phrase!("clients", "客户端"),
    phrase!(
        "Whether each server has a client that reads and writes a register, and how the leader serves reads.",
        "每台服务器旁是否有客户端读写一个寄存器，以及领导者怎样应答读取。"
    ),
    &option_names(READ_MODES),
);

pub const READ_MODES: [EnumOption<Option<ReadMode>>; 4] = [
    (None, "none", phrase!("none", "没有")),
    (Some(ReadMode::Log), "log", phrase!("reads go through the log", "读取也写入日志")),
    (
        Some(ReadMode::ReadIndex),
        "index",
        phrase!("ReadIndex: the leader asks a majority", "ReadIndex：先询问多数派"),
    ),
    (
        Some(ReadMode::Lease),
        "lease",
        phrase!("lease reads: the leader answers locally", "租约读：领导者在本地应答"),
    ),
];

pub const OPERATIONS_PER_CLIENT: Parameter = Parameter::new_operation_count(3);

pub const SNAPSHOT_INTERVAL: Parameter = Parameter::new_number(
    "snapshots",
    phrase!("entries per snapshot", "每个快照的条目数"),
    phrase!(
        "How many entries a server applies before it compacts them into a snapshot; 0 means never.",
        "服务器每执行多少个条目就把它们压缩成快照；0 表示从不。"
    ),
    (0, 100_000),
    0,
);

pub const INITIAL_MEMBERS: Parameter = Parameter::new_process_count(
    "members",
    phrase!("initial members", "初始成员数"),
    phrase!(
        "How many servers are in the cluster at the start. The others can be added later.",
        "集群起初有多少台服务器。其余的可以后来加入。"
    ),
    100,
);

/// Returns the read mode, or `None` if there are no clients. Injected bugs that need clients enable
/// them.
pub fn read_mode(settings: &ProtocolSettings) -> Option<ReadMode> {
    let reads = settings.selected_option(&READ_MODE_PARAMETER, &READ_MODES);
    match settings.selected_option(&BUG, &BUGS) {
        Bug::ExecutesTwice | Bug::ReadLocal => reads.or(Some(ReadMode::Log)),
        Bug::ReadIndexEarly => Some(ReadMode::ReadIndex),
        Bug::LeaseAfterTransfer => Some(ReadMode::Lease),
        _ => reads,
    }
}

pub fn server_config(settings: &ProtocolSettings) -> Config {
    let timeout = settings.get(&ELECTION_TIMEOUT);
    let bug = settings.selected_option(&BUG, &BUGS);
    let reads = read_mode(settings);
    let needs_snapshots = matches!(bug, Bug::SnapshotCutsTail | Bug::SnapshotKeepsConflict);
    Config {
        bug,
        no_op: settings.is_on(&NO_OP_PARAMETER),
        commands: settings.get(&COMMANDS_PER_LEADER),
        election_timeout: (timeout, timeout + settings.get(&ELECTION_TIMEOUT_JITTER)),
        pre_vote: settings.is_on(&PRE_VOTE) || bug == Bug::IgnoreStalePreVote,
        check_quorum: settings.is_on(&CHECK_QUORUM),
        // A lease is safe only with leader stickiness.
        leader_stickiness: settings.is_on(&LEADER_STICKINESS) || reads == Some(ReadMode::Lease),
        read_mode: reads,
        workload: match reads {
            Some(_) => Workload::from_settings(settings, &OPERATIONS_PER_CLIENT),
            None => Workload::default(),
        },
        snapshot_interval: settings.get(&SNAPSHOT_INTERVAL).max(u32::from(needs_snapshots)),
        initial_members: settings.get(&INITIAL_MEMBERS).max(1),
    }
}
