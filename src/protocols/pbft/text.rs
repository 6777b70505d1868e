//! The display texts for PBFT's processes, messages and outputs.

use super::Pbft;
use super::byzantine::BEHAVIOURS;
use super::client::Client;
use super::digest::{Digest, REQUEST_MARK, display_value};
use super::explanation;
use super::lies;
use super::messages::{
    FetchTarget, Input, Message, Output, Phase, PreparedClaim, Reason, ReplyResult, SignedRequest,
    Timer, ViewChange, Vote,
};
use super::moments;
use super::monitors::{ReplicationEvent, RequestId, RequestedOperation};
use super::picture;
use super::process::{Disk, PbftProcess, run_config};
use super::replica::{Replica, supporters};
use super::rules;
use super::state::{LogEntry as Logged, ReplicaState};
use super::views::{self, PHASE_LABELS};
use crate::shared::picture::picture_hooks;
use bivalent_engine::check::{KEY_COUNT, Value};
use bivalent_engine::run::{self, LazyTrace, ProcessSummary, ProtocolText, StateEntry, Transition};
use bivalent_engine::run::{Cause, Explanation, Moment};
use bivalent_engine::run::{Goal, GoalText, Purpose, Scenario, Sketch, Step};
use bivalent_engine::sim::{GlobalState, ProcessId, Signed};
use bivalent_wire::words::{Language, Phrase, join_or_dash, list, or_dash};
use bivalent_wire::{MessageComplexityView, QuorumProgress, ReplicatedLogView};
use bivalent_wire::{phrase, say};
use std::sync::Arc;

/// Returns a request in the form that a view replaces by its letter in the pictures.
pub(super) fn request_name(digest: Digest) -> String {
    match display_value(digest) {
        Some(Value(number)) => format!("{REQUEST_MARK}{number}"),
        None => digest.to_string(),
    }
}

/// Describes a request by its name and its operation.
fn describe_request(request: &SignedRequest, language: Language) -> String {
    let (name, operation) = (request_name(Digest::of_request(request)), request.operation);
    say!(language, "{name}: {operation}", "{name}：{operation}")
}

/// Describes a log entry: its sequence number, its request and the phase that it has reached.
fn describe_entry(
    replica_state: &ReplicaState,
    sequence: u32,
    entry: &Logged,
    language: Language,
) -> String {
    let word = match views::completed_phases(replica_state, sequence).checked_sub(1) {
        Some(stage) => PHASE_LABELS[stage as usize],
        None => phrase!("unknown", "未知"),
    };
    let what = entry.digest().map_or_else(|| "?".to_owned(), request_name);
    format!("{sequence}: {what} {}", word.say(language))
}

fn describe_log(replica_state: &ReplicaState, language: Language) -> String {
    let places = replica_state.log.iter();
    let entries = places.map(|(at, entry)| describe_entry(replica_state, *at, entry, language));
    join_or_dash(entries, "; ")
}

/// Returns the progress toward the next quorum that the replica needs: for its view change, or for
/// the first unexecuted sequence number.
fn quorum_progress(replica: &Replica, language: Language) -> Option<QuorumProgress> {
    let replica_state = &replica.state;
    let need = replica.config.quorum;
    if !replica_state.active {
        let have = replica_state.view_change_senders(replica_state.view).iter();
        let title = phrase!("view-changes", "视图切换");
        return Some(run::quorum_progress(title, have, need, None, language));
    }
    let entry = replica_state.log.get(&(replica_state.last_executed + 1))?;
    let proposal = entry.pre_prepare?;

    let (title, have) = match entry.is_prepared_in(replica_state.view) {
        true => (phrase!("commits", "提交"), supporters(&entry.commits, &proposal)),
        false => {
            let mut have = supporters(&entry.prepares, &proposal);
            have.insert(proposal.signer());
            (phrase!("prepares", "准备"), have)
        }
    };
    Some(run::quorum_progress(title, have.iter(), need, display_value(proposal.digest), language))
}

/// Returns the display entry for the sequence number in progress, or for the last one executed.
fn current_entry(replica_state: &ReplicaState, language: Language) -> StateEntry {
    let sequence = replica_state.last_executed + 1;
    let Some(digest) = replica_state.log.get(&sequence).and_then(|entry| entry.digest()) else {
        return StateEntry::new(phrase!("executed", "执行到"), replica_state.last_executed);
    };
    let stage = views::completed_phases(replica_state, sequence).checked_sub(1);
    let stage = stage.and_then(|stage| PHASE_LABELS.get(stage as usize));
    let stage = stage.map_or("", |stage| stage.say(language));
    let what = request_name(digest);
    StateEntry::new(
        phrase!("seq", "序号"),
        say!(language, "{sequence}: {what} {stage}", "{sequence}：{what} {stage}"),
    )
    .with_name(phrase!("number", "序号"))
    .with_proposed_value(display_value(digest))
}

/// Describes the view without naming its primary, which the diagram already marks.
fn describe_view(&ReplicaState { view, active, .. }: &ReplicaState, language: Language) -> String {
    match active {
        true => view.to_string(),
        false => say!(language, "{view}, view change", "{view}，切换中"),
    }
}

fn role(replica: &Replica, language: Language) -> String {
    let replica_state = &replica.state;
    let (view, primary) = (replica_state.view, replica.config.primary(replica_state.view));
    match replica_state.active {
        true => say!(language, "{view}, primary {primary}", "{view}，主节点 {primary}"),
        false => say!(language, "changing to {view} ({primary})", "正在切换到 {view}（{primary}）"),
    }
}

fn replica_summary(replica: &Replica, language: Language) -> ProcessSummary {
    let replica_state = &replica.state;
    let (low, high) = replica.water_marks();
    let waiting = replica_state.waiting.iter().map(|(_, digest)| request_name(*digest));
    let waiting = join_or_dash(waiting, " ");
    let state =
        replica_state.tentative.as_ref().map_or(&replica_state.service, |ahead| &ahead.state);
    let ReplicaState { view_changes, checkpoints, .. } = &**replica_state;
    let asked: Vec<String> =
        view_changes.iter().map(|(p, change)| format!("{p}: {}", change.view)).collect();
    let held: Vec<String> =
        checkpoints.iter().map(|(sequence, (digest, _))| format!("{sequence}: {digest}")).collect();
    let mut entries = vec![
        StateEntry::new(phrase!("view", "视图"), role(replica, language)),
        StateEntry::new(phrase!("executed", "已执行到"), replica_state.last_executed),
        StateEntry::new(phrase!("store", "存储"), state.store),
        StateEntry::new(phrase!("state digest", "状态摘要"), Digest::of_state(state)),
        StateEntry::new(phrase!("water marks", "水位"), format!("{low} – {high}")),
        StateEntry::new(phrase!("log", "日志"), describe_log(replica_state, language)),
        StateEntry::new(phrase!("pending requests", "待执行的请求"), waiting)
            .with_name(phrase!("waiting", "等待执行")),
        StateEntry::new(phrase!("checkpoints", "检查点"), held.join("; ")),
    ];
    if !asked.is_empty() {
        entries.push(
            StateEntry::new(phrase!("VIEW-CHANGEs", "收到的视图切换"), asked.join("; "))
                .with_name(phrase!("asked for views", "要求的视图")),
        );
    }
    ProcessSummary {
        highlights: vec![
            StateEntry::new(phrase!("view", "视图"), describe_view(replica_state, language)),
            current_entry(replica_state, language),
            StateEntry::new(phrase!("store", "存储"), state.store),
        ],
        state: entries,
        quorum: quorum_progress(replica, language),
        ..ProcessSummary::default()
    }
}

fn client_summary(client: &Client, language: Language) -> ProcessSummary {
    let client_state = &client.state;
    let pending = client_state.pending.as_ref();
    let asks = or_dash(pending.map(|pending| describe_request(&pending.request, language)));
    // The client forgets an answered request, and with it the digest that gives it its letter.
    let result = or_dash(client_state.accepted.map(|(RequestId { timestamp, .. }, result)| {
        say!(language, "{result} (request {timestamp})", "{result}（请求 {timestamp}）")
    }));
    let replies = or_dash(pending.map(|pending| {
        let one = |reply: &Signed<super::messages::Reply>| match reply.outcome {
            ReplyResult::Full(result) => format!("{}: {result}", reply.signer()),
            ReplyResult::Digest(_) => {
                let replica = reply.signer();
                say!(language, "{replica}: hash", "{replica}: 摘要")
            }
        };
        pending.replies.iter().map(one).collect::<Vec<_>>().join(" ")
    }));
    let quorum = pending.map(|pending| {
        let config = &client.config;
        let need = if pending.request.read_only { config.quorum } else { config.reply_quorum() };
        let have = pending.replies.iter().map(Signed::signer);
        let mark = display_value(Digest::of_request(&pending.request));
        run::quorum_progress(phrase!("replies", "应答"), have, need, mark, language)
    });
    let request = pending.and_then(|pending| display_value(Digest::of_request(&pending.request)));
    let highlights = vec![
        StateEntry::new(phrase!("request", "请求"), asks)
            .with_name(phrase!("asks", "请求"))
            .with_proposed_value(request),
        StateEntry::new(phrase!("result", "结果"), result),
    ];
    let mut state = highlights.clone();
    state.push(StateEntry::new(phrase!("replies", "应答"), replies));
    state.push(StateEntry::new(phrase!("view", "视图"), client_state.view));
    ProcessSummary { highlights, state, quorum, ..ProcessSummary::default() }
}

fn disk_entries(disk: &Disk) -> Vec<StateEntry> {
    match disk {
        Disk::Blank => Vec::new(),
        Disk::Replica(replica_state) => vec![
            StateEntry::new(phrase!("view", "视图"), replica_state.view),
            StateEntry::new(phrase!("executed", "已执行到"), replica_state.last_executed),
            StateEntry::new(phrase!("log entries", "日志条目数"), replica_state.log.len()),
        ],
        Disk::Client(client_state) => {
            vec![StateEntry::new(phrase!("timestamp", "时间戳"), client_state.timestamp)]
        }
    }
}

fn describe_vote(vote: &Vote, language: Language) -> String {
    let (Vote { view, sequence, .. }, name) = (vote, request_name(vote.digest));
    say!(
        language,
        "{name} as number {sequence}, view {view}",
        "{name}，序号 {sequence}，视图 {view}"
    )
}

/// Lists requests with their sequence numbers.
fn describe_order(order: impl Iterator<Item = (u32, Digest)>, language: Language) -> String {
    let one = |(sequence, digest): (u32, Digest)| {
        let name = request_name(digest);
        say!(language, "{name} as number {sequence}", "序号 {sequence} 为 {name}")
    };
    list(language, order.map(one))
}

fn describe_view_change(change: &ViewChange, language: Language) -> String {
    let view = match (change.view, change.stable) {
        (view, 0) => say!(language, "view {view}", "视图 {view}"),
        (view, stable) => {
            say!(language, "view {view}, checkpoint {stable}", "视图 {view}，检查点 {stable}")
        }
    };
    if change.prepared.is_empty() {
        return say!(language, "{view}, nothing prepared", "{view}，没有已准备的请求");
    }

    let one = |claim: &Arc<PreparedClaim>| {
        let PreparedClaim { view, sequence, digest, .. } = **claim;
        let name = request_name(digest);
        say!(
            language,
            "{name} as number {sequence} in view {view}",
            "视图 {view} 中序号 {sequence} 为 {name}"
        )
    };
    let prepared = list(language, change.prepared.iter().map(one));
    say!(language, "{view}, prepared {prepared}", "{view}，已准备：{prepared}")
}

/// The kinds of messages, as (identifier, title).
pub const MESSAGE_KINDS: &[(&str, Phrase)] = &[
    ("request", phrase!("request", "请求")),
    ("pre-prepare", phrase!("pre-prepare", "预准备")),
    ("prepare", phrase!("prepare", "准备")),
    ("commit", phrase!("commit", "提交")),
    ("reply", phrase!("reply", "应答")),
    ("checkpoint", phrase!("checkpoint", "检查点")),
    ("view-change", phrase!("view-change", "视图切换")),
    ("new-view", phrase!("new-view", "新视图")),
    ("status", phrase!("status", "状态")),
    ("fetch", phrase!("fetch", "获取")),
    ("body", phrase!("fetched request", "补发的请求")),
    ("state", phrase!("fetched state", "补发的状态")),
];

impl ProtocolText for Pbft {
    fn process_summary(
        &self,
        node: &PbftProcess,
        stable: &Disk,
        _: u32,
        language: Language,
    ) -> ProcessSummary {
        let summary = match node {
            PbftProcess::Replica(replica) => replica_summary(replica, language),
            PbftProcess::Client(client) => client_summary(client, language),
        };
        ProcessSummary { stable: disk_entries(stable), ..summary }
    }

    picture_hooks!(labels, arrow_label);

    fn lie(&self, sender: &PbftProcess, message: &Message) -> Option<(&'static str, u32)> {
        lies::lie(sender, message)
    }

    fn claim(&self, message: &Message, language: Language) -> Option<String> {
        lies::claim(message, language)
    }

    fn sketch(&self, process: &PbftProcess, outputs: &[&Output]) -> Option<Sketch> {
        lies::sketch(process, outputs)
    }

    fn rules(&self, step: &Step<'_, PbftProcess>, after: &PbftProcess) -> Vec<&'static str> {
        rules::of_step(step, after)
    }

    fn rules_note(&self, all: &dyn GlobalState<PbftProcess>, language: Language) -> Option<String> {
        Some(rules::note(run_config(all), language))
    }

    fn explains_steps(&self) -> bool {
        true
    }

    fn explain_step(&self, transition: &Transition<'_, PbftProcess>) -> Explanation {
        explanation::of_step(transition)
    }

    fn has_moments(&self) -> bool {
        true
    }

    fn moments<'a>(
        &self,
        transition: &Transition<'_, PbftProcess>,
        _: impl Iterator<Item = Step<'a, PbftProcess>>,
    ) -> Vec<Moment> {
        moments::of_step(transition)
    }

    fn kind_of(&self, message: &Message) -> usize {
        match message {
            Message::Request(_) => 0,
            Message::PrePrepare(..) => 1,
            Message::Vote(vote) if vote.phase == Phase::Prepare => 2,
            Message::Vote(_) => 3,
            Message::Reply(_) => 4,
            Message::Checkpoint(_) => 5,
            Message::ViewChange(_) => 6,
            Message::NewView(_) => 7,
            Message::Status(_) => 8,
            Message::Fetch(_) => 9,
            Message::Body(_) => 10,
            Message::State(..) => 11,
        }
    }

    fn describe_message(&self, message: &Message, language: Language) -> String {
        match message {
            Message::Request(request) | Message::Body(request) => {
                describe_request(request, language)
            }
            // Only a forged pre-prepare carries another request than the one that it names.
            Message::PrePrepare(vote, Some(request))
                if Digest::of_request(request) != vote.digest =>
            {
                let (said, request) =
                    (describe_vote(vote, language), describe_request(request, language));
                say!(language, "{said}, carrying {request}", "{said}，随附 {request}")
            }
            Message::PrePrepare(vote, _) | Message::Vote(vote) => describe_vote(vote, language),
            Message::Reply(reply) => {
                let result = match reply.outcome {
                    ReplyResult::Full(result) => say!(language, "result {result}", "结果 {result}"),
                    ReplyResult::Digest(_) => say!(language, "hash of the result", "结果的摘要"),
                };
                match reply.tentative {
                    true => say!(language, "{result}, tentative", "{result}，试探"),
                    false => result,
                }
            }
            Message::Checkpoint(vote) => {
                let sequence = vote.sequence;
                say!(language, "after number {sequence}", "序号 {sequence}")
            }
            Message::ViewChange(change) => describe_view_change(change, language),
            Message::NewView(new_view) => {
                let view = new_view.view;
                if new_view.pre_prepares.is_empty() {
                    return say!(language, "view {view}", "视图 {view}");
                }
                let order = new_view.pre_prepares.iter().map(|vote| (vote.sequence, vote.digest));
                let order = describe_order(order, language);
                say!(language, "view {view}: {order}", "视图 {view}：{order}")
            }
            Message::Status(status) => {
                let view = status.view;
                let executed = status.executed;
                say!(language, "view {view}, executed {executed}", "视图 {view}，执行到 {executed}",)
            }
            Message::Fetch(missing) => match **missing {
                FetchTarget::Request(digest) => {
                    let name = request_name(digest);
                    say!(language, "request {name}", "请求 {name}")
                }
                FetchTarget::State(sequence) => {
                    say!(language, "state at {sequence}", "序号 {sequence} 的状态")
                }
            },
            Message::State(sequence, state) => format!("{sequence}: {}", state.store),
        }
    }

    fn proposed_value(&self, message: &Message) -> Option<Value> {
        match message {
            Message::Request(request) | Message::Body(request) => {
                display_value(Digest::of_request(request))
            }
            Message::PrePrepare(vote, _) | Message::Vote(vote) => display_value(vote.digest),
            _ => None,
        }
    }

    fn timer_title(&self, timer: Timer) -> Phrase {
        match timer {
            Timer::Request => phrase!("suspect the primary", "怀疑主节点"),
            Timer::ViewChange => phrase!("view-change timeout", "视图切换超时"),
            Timer::Status => phrase!("report progress", "报告进度"),
            Timer::Retry => phrase!("retransmit to all", "向所有副本重发"),
            Timer::DelayedProposal => phrase!("delayed pre-prepare", "延迟的预准备"),
        }
    }

    fn describe_input(&self, p: ProcessId, Input(operation): &Input, language: Language) -> String {
        say!(language, "{p} is asked to request {operation}", "要求 {p} 执行 {operation}")
    }

    fn describe_output(&self, output: &Output, language: Language) -> Option<String> {
        Some(match output {
            Output::Event(event) => return describe_event(event, language),
            Output::Prepared(_, _, digest) => {
                let name = request_name(*digest);
                say!(language, "is prepared for {name}", "对 {name} 进入已准备状态")
            }
            Output::Tentative(sequence) => {
                say!(language, "executes {sequence} tentatively", "试探执行序号 {sequence}")
            }
            Output::RolledBack(sequence) => {
                say!(language, "rolls back {sequence}", "回滚序号 {sequence} 的试探执行")
            }
            Output::StartedViewChange(_) | Output::EnteredView(_) => return None,
            Output::CheckpointStable(sequence) => {
                say!(language, "has a stable checkpoint at {sequence}", "检查点 {sequence} 已稳定")
            }
        })
    }

    fn values(&self, output: &Output) -> (Option<Value>, Option<Value>) {
        match output {
            Output::Event(ReplicationEvent::Executed { sequence, .. }) => {
                (Some(Value(*sequence)), None)
            }
            _ => (None, None),
        }
    }

    fn final_value(&self, output: &Output) -> Option<Value> {
        match output {
            Output::Event(ReplicationEvent::Accepted { result, .. }) => Some(Value(*result)),
            _ => None,
        }
    }

    fn replicated_log(
        &self,
        configuration: &dyn GlobalState<PbftProcess>,
        language: Language,
    ) -> Option<ReplicatedLogView> {
        views::log_table(configuration, language)
    }

    /// Returns the number of messages that one request costs on n replicas without faults: 2n² - n + 1,
    /// broken down by kind.
    fn message_complexity(
        &self,
        configuration: &dyn GlobalState<PbftProcess>,
    ) -> Option<MessageComplexityView> {
        let n = run_config(configuration).replicas;
        let prices = [
            (0, "1", 1),
            (1, "n − 1", n - 1),
            (2, "(n − 1)²", (n - 1) * (n - 1)),
            (3, "n(n − 1)", n * (n - 1)),
            (4, "n", n),
        ];
        Some(MessageComplexityView::new("2n² − n + 1", &prices))
    }

    fn starts_request(&self, output: &Output) -> bool {
        matches!(output, Output::Event(ReplicationEvent::Issued { read: false, .. }))
    }

    fn tolerated_faults(&self, configuration: &dyn GlobalState<PbftProcess>) -> Option<u32> {
        Some(run_config(configuration).faults)
    }

    fn behaviour_title(&self, name: &str) -> Option<Phrase> {
        BEHAVIOURS.iter().find(|(_, known, _)| *known == name).map(|(.., title)| *title)
    }

    fn field_title(&self, name: &str) -> Option<Phrase> {
        Some(match name {
            "view" => phrase!("view", "视图"),
            "place" => phrase!("sequence number", "序号"),
            "digest" => phrase!("digest", "摘要"),
            "request" => phrase!("request of client", "改用客户端的请求"),
            "timestamp" => phrase!("timestamp", "时间戳"),
            "key" => phrase!("key", "键"),
            "value" => phrase!("value", "值"),
            "result" => phrase!("result", "结果"),
            "stable" => phrase!("stable checkpoint", "稳定检查点"),
            "omit" => phrase!("hide prepared request at", "隐瞒已准备的序号"),
            "body" => phrase!("attached request of client", "随附客户端的请求"),
            "claim" => phrase!("claim that null prepared at", "谎称空请求已准备的序号"),
            "null" => phrase!("null request at", "改为空请求的序号"),
            "changes" => phrase!("view-changes included", "附带的视图切换消息"),
            "operation" => phrase!("operation", "操作"),
            "read" => phrase!("read-only", "只读"),
            "phase" => phrase!("phase", "阶段"),
            "tentative" => phrase!("tentative", "试探"),
            "vouch" => phrase!("claim that null was proposed at", "谎称提议过空请求的序号"),
            "checkpoint" => phrase!("forged checkpoint at", "伪造检查点的序号"),
            "invent" => phrase!("forged request at", "伪造请求的序号"),
            "leave-out" => phrase!("omit the view-change of", "略去其视图切换消息的副本"),
            "b" => phrase!("value of b", "b 的值"),
            "c" => phrase!("value of c", "c 的值"),
            _ => return None,
        })
    }

    fn field_options(&self, name: &str) -> &'static [Phrase] {
        const NAMES: [Phrase; KEY_COUNT] =
            [phrase!("a", "a"), phrase!("b", "b"), phrase!("c", "c")];
        match name {
            "digest" => &[
                phrase!("null request", "空请求"),
                phrase!("forged 1", "伪造 1"),
                phrase!("forged 2", "伪造 2"),
                phrase!("forged 3", "伪造 3"),
            ],
            "key" => &NAMES,
            "operation" => &[phrase!("put", "写入"), phrase!("add", "加"), phrase!("read", "读取")],
            "phase" => &[phrase!("prepare", "准备"), phrase!("commit", "提交")],
            "read" | "tentative" => &[phrase!("no", "否"), phrase!("yes", "是")],
            _ => &[],
        }
    }

    fn goal(&self, scenario: &Scenario, _: &dyn GlobalState<Self::Process>) -> Goal {
        let config = super::Config::new(scenario.processes, &scenario.settings);
        Goal { has_clients: true, ..Goal::new(Purpose::Requests) }
            .with_request("put-a")
            .with_quorum(config.quorum, config.replicas)
            // The others join a view change once f + 1 replicas ask for it.
            .changing_leader_after(u8::try_from(config.weak_quorum()).unwrap_or(u8::MAX))
    }

    fn goal_text(&self) -> &'static dyn GoalText {
        &super::outcome::Replies
    }

    fn describe_reason(&self, reason: &Reason, language: Language) -> String {
        let fixed = match reason {
            Reason::OtherView(view) => {
                return say!(language, "it is in view {view}", "它处于视图 {view}");
            }
            Reason::ChangingView(view) => {
                return say!(language, "it is changing to view {view}", "它正在切换到视图 {view}");
            }
            Reason::OutsideWaterMarks(low, high) => {
                return say!(
                    language,
                    "the sequence number is not between its water marks {low} and {high}",
                    "序号不在水位 {low} 与 {high} 之间",
                );
            }
            Reason::WrongRole => phrase!(
                "the sender's role does not allow this message",
                "发送者的角色无权发送此消息"
            ),
            Reason::ConflictingProposal => phrase!(
                "it has a different pre-prepare for this view and sequence number",
                "它在这个视图和序号上已有别的预准备消息",
            ),
            Reason::WrongDigest => phrase!("the digest does not match", "摘要不符"),
            Reason::AlreadyCounted => phrase!("it has already been counted", "这条消息已经计入"),
            Reason::AlreadyKnown => phrase!("it contains nothing new", "其中没有新的信息"),
            Reason::StaleRequest => phrase!("the request is stale", "请求已过期"),
            Reason::Invalid => phrase!("its proof is invalid", "它的证明无效"),
            Reason::Undecided => phrase!(
                "there is not yet enough information to start the view",
                "已知信息还不足以开始新视图",
            ),
            Reason::InvalidMac => phrase!("its MAC is invalid", "它的 MAC 无效"),
            Reason::WrongRecipient => {
                phrase!("it is not meant for this process", "这条消息与它无关")
            }
            Reason::NotAvailable => {
                phrase!("it does not have the requested data", "它没有对方请求的数据")
            }
            Reason::UnexpectedReply => phrase!("it already has its result", "它已经得到结果"),
        };
        fixed.say(language).to_owned()
    }

    fn explain_stall(
        &self,
        all: &dyn GlobalState<Self::Process>,
        language: Language,
    ) -> Option<String> {
        super::causes::explain_stall(all, language)
    }

    fn find_cause(&self, trace: LazyTrace<'_, PbftProcess>, language: Language) -> Option<Cause> {
        super::causes::find(&trace(), language)
    }
}

/// Describes an event, or returns `None` if it is not worth showing.
fn describe_event(event: &ReplicationEvent, language: Language) -> Option<String> {
    Some(match event {
        ReplicationEvent::Issued { request, operation: RequestedOperation(operation), read } => {
            let name = request_name(Digest::of_operation(*request, *operation, *read));
            say!(language, "requests {name} ({operation})", "发出请求 {name}（{operation}）")
        }
        ReplicationEvent::Assigned { .. } => return None,
        ReplicationEvent::Committed { sequence, .. } => {
            say!(language, "commits sequence number {sequence}", "提交序号 {sequence}")
        }
        ReplicationEvent::Executed { sequence, request: None, .. } => say!(
            language,
            "executes the null request at {sequence}",
            "执行序号 {sequence} 的空请求"
        ),
        ReplicationEvent::Executed {
            request: Some(request), operation: Some(operation), ..
        } => {
            let name = request_name(Digest::of_operation(*request, *operation, false));
            say!(language, "executes {name} ({operation})", "执行 {name}（{operation}）")
        }
        ReplicationEvent::Executed { sequence, operation: None, .. } => say!(
            language,
            "skips the duplicate request at {sequence}",
            "跳过序号 {sequence} 上重复的请求",
        ),
        ReplicationEvent::Restored { sequence } => {
            say!(language, "adopts the state at {sequence}", "采用序号 {sequence} 的状态")
        }
        ReplicationEvent::Accepted { request, operation, read, result } => {
            let name = request_name(Digest::of_operation(*request, *operation, *read));
            say!(
                language,
                "accepts {result} for {name} ({operation})",
                "接受 {name}（{operation}）的结果 {result}"
            )
        }
        ReplicationEvent::LostStorage => {
            say!(language, "has lost its stable storage", "丢失了稳定存储")
        }
    })
}
