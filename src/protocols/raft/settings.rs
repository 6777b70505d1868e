//! The parameters of Raft, and the server configuration derived from them.

use super::clients::ReadMode;
use super::initial_logs;
use super::process::{Bug, Config};
use crate::access::Workload;
use crate::labels;
use bivalent_engine::run::{EnumOption, Parameter, ProtocolSettings, option_names};
use bivalent_wire::ParameterGroup;
use bivalent_wire::phrase;

pub const BUGS: [EnumOption<Bug>; 28] = [
    (Bug::None, "none", labels::NO_BUG),
    (
        Bug::CountOldTerms,
        "count-old-terms",
        phrase!(
            "entries of earlier terms are committed by counting copies",
            "只数副本就提交以前任期的条目"
        ),
    ),
    (Bug::ForgetVote, "forget-vote", phrase!("votes are not written to disk", "投票没有写入磁盘")),
    (Bug::ForgetTerm, "forget-term", phrase!("terms are not written to disk", "任期没有写入磁盘")),
    (
        Bug::AnswerBeforeDisk,
        "answer-before-disk",
        phrase!("entries are acknowledged before they are on disk", "条目还没写入磁盘就确认"),
    ),
    (
        Bug::LongestLogWins,
        "longest-log-wins",
        phrase!("voters compare only the lengths of logs", "投票时只比较日志的长度"),
    ),
    (
        Bug::NoLogCheckOnVote,
        "vote-for-anybody",
        phrase!("voters do not look at the candidate's log", "投票时不看候选人的日志"),
    ),
    (
        Bug::AlwaysTruncate,
        "cut-always",
        phrase!(
            "a follower cuts its log behind what it is sent, conflict or not",
            "不管是否冲突，跟随者都截掉收到的条目之后的日志"
        ),
    ),
    (
        Bug::CommitsUncheckedEntries,
        "commit-unsent",
        phrase!(
            "a follower applies what the leader committed, though it may have something else there",
            "领导者提交到哪里，跟随者就执行到哪里，尽管那里可能是别的条目"
        ),
    ),
    (
        Bug::HeartbeatUnchecked,
        "heartbeat-unchecked",
        phrase!("heartbeats are always answered with yes", "对心跳一律回答“一致”"),
    ),
    (
        Bug::AckWholeLog,
        "ack-whole-log",
        phrase!("a follower acknowledges all that it has", "跟随者确认自己的整个日志"),
    ),
    (
        Bug::MatchFromNow,
        "match-from-now",
        phrase!(
            "the leader takes an answer for one about its log as it is now",
            "领导者把应答当作针对自己现在的日志"
        ),
    ),
    (
        Bug::OldRepliesCount,
        "old-replies-count",
        phrase!("answers of earlier terms still count", "以前任期的应答仍然算数"),
    ),
    (
        Bug::CountDuplicateVotes,
        "count-votes",
        phrase!("a vote that arrives twice counts twice", "收到两次的票算两票"),
    ),
    (
        Bug::VotesSurvive,
        "votes-survive",
        phrase!("votes of earlier terms still count", "以前任期的票仍然算数"),
    ),
    (
        Bug::VoteForgottenOnHeartbeat,
        "vote-forgotten-on-heartbeat",
        phrase!("who hears a leader forgets its vote", "听到领导者就忘掉自己投过的票"),
    ),
    (
        Bug::RelabelledEntry,
        "relabelled-entry",
        phrase!(
            "a leader that is replaced appends one more entry, under the new term",
            "被取代的领导者又以新任期追加一个条目"
        ),
    ),
    (
        Bug::TimerByAnyRequest,
        "timer-by-any-request",
        phrase!(
            "who refuses a candidate waits anew before it stands itself",
            "拒绝候选人之后，自己也要重新等待才参选"
        ),
    ),
    (
        Bug::IgnoreStalePreVote,
        "prevote-deaf",
        phrase!(
            "who asks for votes from an earlier term gets no answer",
            "来自以前任期的预投票请求得不到应答"
        ),
    ),
    (
        Bug::ExecutesTwice,
        "run-twice",
        phrase!("what a client repeats is executed again", "客户端重发的请求会再执行一次"),
    ),
    (
        Bug::ReadLocal,
        "read-local",
        phrase!("the leader answers reads without asking anybody", "领导者谁也不问就应答读取"),
    ),
    (
        Bug::ReadIndexEarly,
        "read-index-early",
        phrase!(
            "a new leader answers reads before it knows what is committed",
            "新的领导者还不知道哪些已提交，就应答读取"
        ),
    ),
    (
        Bug::LeaseAfterTransfer,
        "lease-after-transfer",
        phrase!(
            "a leader keeps its lease after it told another to stand",
            "领导者让别人参选之后仍保留租约"
        ),
    ),
    (
        Bug::MembersTooSoon,
        "members-too-soon",
        phrase!(
            "a new leader changes the servers before it has committed anything",
            "新的领导者还没提交过条目就变更成员"
        ),
    ),
    (
        Bug::MembersWhenApplied,
        "members-when-applied",
        phrase!(
            "changes of the servers count only once they are applied, and do not wait for each other",
            "成员变更要等执行之后才算数，也不必一次一个"
        ),
    ),
    (
        Bug::SnapshotCutsTail,
        "snapshot-cuts-tail",
        phrase!("who gets a snapshot throws its whole log away", "收到快照就丢掉整个日志"),
    ),
    (
        Bug::SnapshotKeepsConflict,
        "snapshot-keeps-conflict",
        phrase!(
            "who gets a snapshot keeps an entry that differs from its last one",
            "收到快照后仍保留与其末尾不同的条目"
        ),
    ),
    (
        Bug::SameNameNewDisk,
        "same-name-new-disk",
        phrase!(
            "a server that was replaced comes back under its old name with an empty disk",
            "已被换下的服务器沿用旧名字，带着空磁盘回来"
        ),
    ),
];

pub const BUG: Parameter = Parameter::seeded_bug(&option_names(BUGS));

pub const NO_OP: Parameter = Parameter {
    default: 1,
    ..Parameter::flag(
        "no-op",
        phrase!("empty first entry", "先追加空条目"),
        phrase!(
            "Whether a new leader appends an empty entry, to commit what it inherited.",
            "新的领导者是否先追加一个空条目，借此提交前任留下的条目。"
        ),
    )
};

pub const COMMANDS: Parameter = Parameter::number(
    "commands",
    phrase!("commands", "命令数"),
    phrase!("How many commands each new leader is given.", "每个新领导者收到多少条命令。"),
    (0, 100_000),
    1,
)
.in_group(ParameterGroup::Basics);

pub const TIMEOUT: Parameter = Parameter::number(
    "timeout",
    phrase!("election timeout (ms)", "选举超时（毫秒）"),
    phrase!(
        "The shortest time without a leader before a server stands for election. Heartbeats come three times as often.",
        "至少多久听不到领导者，服务器才参选。心跳的频率是它的三倍。"
    ),
    (3, 60_000),
    150,
)
.in_group(ParameterGroup::Timing);

pub const SPREAD: Parameter = Parameter::number(
    "spread",
    phrase!("timeout spread (ms)", "超时随机量（毫秒）"),
    phrase!(
        "The most that chance adds to it. Without that, servers stand at the same time and split the votes.",
        "随机因素最多再增加多少。没有它，各服务器会同时参选，瓜分选票。"
    ),
    (0, 60_000),
    150,
)
.in_group(ParameterGroup::Timing);

pub const LOGS: Parameter = Parameter::text(
    "logs",
    phrase!("given logs", "给定的日志"),
    phrase!(
        "The terms of the entries that p0, p1, ... begin with. 1112/113 gives p0 four entries and p1 three.",
        "p0、p1……开始时各条目的任期。1112/113 表示 p0 有四个条目，p1 有三个。"
    ),
    initial_logs::FORM,
)
.in_group(ParameterGroup::Basics);

pub const PRE_VOTE: Parameter = Parameter::flag(
    "pre-vote",
    phrase!("pre-vote", "预投票"),
    phrase!(
        "Whether a server first asks who would vote for it, and raises the term only if a majority would.",
        "服务器是否先询问谁会投给自己，多数同意才提高任期。"
    ),
);

pub const CHECK_QUORUM: Parameter = Parameter::flag(
    "check-quorum",
    phrase!("check quorum", "检查多数"),
    phrase!(
        "Whether a leader steps down that no majority answers any more.",
        "领导者得不到多数应答时是否退位。"
    ),
);

pub const LEADER_STICKINESS: Parameter = Parameter::flag(
    "loyal",
    phrase!("loyal followers", "忠于领导者"),
    phrase!(
        "Whether servers that hear a leader ignore whoever asks for votes.",
        "听得到领导者的服务器是否不理会拉票。"
    ),
);

pub const READS: Parameter = Parameter::choice(
    "clients",
    phrase!("clients", "客户端"),
    phrase!(
        "Whether a client beside each server reads and writes a register, and how the leader answers reads.",
        "每个服务器旁是否有客户端读写一个寄存器，以及领导者怎样应答读取。"
    ),
    &option_names(READ_MODES),
);

pub const READ_MODES: [EnumOption<Option<ReadMode>>; 4] = [
    (None, "none", phrase!("none", "没有")),
    (Some(ReadMode::Log), "log", phrase!("reads go through the log", "读取也写入日志")),
    (
        Some(ReadMode::ReadIndex),
        "index",
        phrase!("for a read the leader asks a majority", "每次读取，领导者先询问多数"),
    ),
    (
        Some(ReadMode::Lease),
        "lease",
        phrase!("the leader reads alone while it has a lease", "领导者有租约时独自应答读取"),
    ),
];

pub const OPERATIONS: Parameter = Parameter::operations(3);

pub const SNAPSHOTS: Parameter = Parameter::number(
    "snapshots",
    phrase!("entries per snapshot", "每个快照的条目数"),
    phrase!(
        "After how many applied entries a server replaces them by a snapshot; 0 is never.",
        "服务器每执行多少个条目就用快照代替它们；0 表示从不。"
    ),
    (0, 100_000),
    0,
);

pub const MEMBERS: Parameter = Parameter::processes(
    "members",
    phrase!("servers at first", "起初的服务器"),
    phrase!(
        "How many servers take part at first. The others can be added.",
        "起初有多少个服务器参与。其余的可以后来加入。"
    ),
    100,
);

/// Returns the read mode, or `None` if there are no clients. Seeded bugs that need clients enable
/// them.
pub fn read_mode(settings: &ProtocolSettings) -> Option<ReadMode> {
    let reads = settings.choice(&READS, &READ_MODES);
    match settings.choice(&BUG, &BUGS) {
        Bug::ExecutesTwice | Bug::ReadLocal => reads.or(Some(ReadMode::Log)),
        Bug::ReadIndexEarly => Some(ReadMode::ReadIndex),
        Bug::LeaseAfterTransfer => Some(ReadMode::Lease),
        _ => reads,
    }
}

pub fn config(settings: &ProtocolSettings) -> Config {
    let timeout = settings.get(&TIMEOUT);
    let bug = settings.choice(&BUG, &BUGS);
    let reads = read_mode(settings);
    let needs_snapshots = matches!(bug, Bug::SnapshotCutsTail | Bug::SnapshotKeepsConflict);
    Config {
        bug,
        no_op: settings.is_on(&NO_OP),
        commands: settings.get(&COMMANDS),
        election_timeout: (timeout, timeout + settings.get(&SPREAD)),
        pre_vote: settings.is_on(&PRE_VOTE) || bug == Bug::IgnoreStalePreVote,
        check_quorum: settings.is_on(&CHECK_QUORUM),
        // A lease is safe only with leader stickiness.
        leader_stickiness: settings.is_on(&LEADER_STICKINESS) || reads == Some(ReadMode::Lease),
        read_mode: reads,
        workload: match reads {
            Some(_) => Workload::from_settings(settings, &OPERATIONS),
            None => Workload::default(),
        },
        snapshot_interval: settings.get(&SNAPSHOTS).max(u32::from(needs_snapshots)),
        initial_members: settings.get(&MEMBERS).max(1),
    }
}
