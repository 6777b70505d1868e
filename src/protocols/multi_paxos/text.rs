//! The display texts and views of Multi-Paxos.

use super::MultiPaxos;
use super::durability::{ClusterLogs, Durability};
use super::messages::{Disk, Input, Log, Message, Reason, ServerOutput, SlotValue, Timer};
use super::picture;
use super::process::{Role, Server};
use super::settings::INITIAL_LOGS;
use crate::shared::access;
use crate::shared::initial_logs;
use crate::shared::labels;
use crate::shared::logs::{self, LogCell};
use crate::shared::picture::picture_hooks;
use crate::shared::service;
use bivalent_engine::check::{Value, majority};
use bivalent_engine::run::Cause;
use bivalent_engine::run::{
    self, Goal, LazyTrace, ProcessSummary, ProtocolSettings, ProtocolText, Purpose, Scenario,
    StateEntry, Voice,
};
use bivalent_engine::sim::{GlobalState, ProcessId};
use bivalent_wire::words::{Language, Phrase, concat_spaced, list, or_dash};
use bivalent_wire::{MessageLabel, ReplicatedLogView, SummaryLineView, SummaryView};
use bivalent_wire::{phrase, say};

const DIFFERS: Phrase =
    phrase!("differs from the current or last leader's entry", "与现任或最近的领导者不同");

fn describe_role(server: &Server, language: Language) -> String {
    match server.role {
        Role::Follower => say!(language, "follower", "跟随者"),
        Role::Preparing { ballot, .. } => {
            say!(language, "phase 1 of ballot {ballot}", "轮次 {ballot} 的第一阶段")
        }
        Role::Leading { ballot, .. } => {
            say!(language, "leader of ballot {ballot}", "轮次 {ballot} 的领导者")
        }
    }
}

/// Formats the ballots of a log's last entries, such as `1 · 6`.
fn ballots(log: &Log) -> String {
    logs::format_terms(0, log.length(), |index| Some(log.get(index)?.ballot))
}

fn disk_fields(disk: &Disk) -> Vec<StateEntry> {
    let promised = (disk.promised > 0).then_some(disk.promised);
    vec![
        StateEntry::new(phrase!("promised", "已承诺"), or_dash(promised)),
        StateEntry::new(phrase!("log (ballots)", "日志（轮次）"), ballots(&disk.log))
            .with_name(phrase!("ballots in the log", "日志中的轮次")),
    ]
}

pub fn describe_value(content: SlotValue, language: Language) -> String {
    match content {
        SlotValue::Command(value) => value.to_string(),
        SlotValue::NoOp => say!(language, "no-op", "空操作"),
        SlotValue::Request(request) => service::describe_entry(request, language),
    }
}

fn who_could_lead(all: &dyn GlobalState<Server>, language: Language) -> logs::Question {
    let up: Vec<ProcessId> = all.running().collect();
    let count = up.len();
    let need = majority(all.processes());
    let last =
        up.iter().map(|p| all.state_of(*p).process.disk.log.length()).max().unwrap_or_default();
    let line = |p: &ProcessId| {
        let first = all.state_of(*p).process.applied + 1;
        let text = match count >= need as usize {
            false => say!(
                language,
                "no: it needs promises from {need} servers, and {count} are up",
                "不能：需要 {need} 台服务器承诺，而没有崩溃的只有 {count} 台"
            ),
            true if first > last => say!(language, "yes", "能"),
            true if first == last => say!(
                language,
                "yes, after phase 1 for slot {last}",
                "能，它会先对槽位 {last} 执行第一阶段"
            ),
            true => say!(
                language,
                "yes, after phase 1 for slots {first} to {last}",
                "能，它会先对槽位 {first} 至 {last} 执行第一阶段"
            ),
        };
        SummaryLineView { who: Some(p.0), text, mark: None }
    };
    let title = phrase!(
        "Who could become leader if all running servers can communicate?",
        "如果没有崩溃的服务器都能互相通信，谁能成为领导者？"
    );
    let able = up.iter().filter(|_| count >= need as usize).map(ToString::to_string).collect();
    (title, logs::short_answer(able, language), up.iter().map(line).collect())
}

fn what_could_change(all: &dyn GlobalState<Server>, language: Language) -> logs::Question {
    let cluster = ClusterLogs::new(all);
    let length = cluster.max_length();
    let shown = length.saturating_sub(logs::MAX_SHOWN_ENTRIES) + 1..=length;
    let mut durabilities = Vec::new();
    for index in shown {
        for entry in cluster.distinct_entries(index) {
            durabilities.push((index, entry, cluster.durability(index, entry.content)));
        }
    }
    // The chosen prefix of the log shares one line.
    let firm = durabilities.iter().take_while(|(.., it)| *it == Durability::Chosen).count();
    let line = |text| SummaryLineView { who: None, text, mark: None };
    let one = |(index, entry, durability): &(u32, super::messages::Entry, Durability)| {
        let what = describe_value(entry.content, language);
        let which = say!(language, "{what} in slot {index}", "槽位 {index} 的“{what}”");
        line(match durability {
            Durability::Chosen => say!(
                language,
                "{which}: no, a majority has accepted it in one ballot",
                "{which}：不会，多数派已在同一轮次接受它"
            ),
            Durability::Lost => say!(
                language,
                "{which}: already lost, another entry was chosen in that slot",
                "{which}：已经丢失，该槽位选定了别的条目"
            ),
            Durability::CanChange(free) => {
                let who = list(language, free.iter());
                say!(
                    language,
                    "{which}: yes, a leader with promises from {who} need not re-propose it",
                    "{which}：会，得到 {who} 承诺的领导者不必沿用它"
                )
            }
            Durability::Undetermined => say!(
                language,
                "{which}: not chosen yet, but any leader that runs phase 1 now must re-propose it",
                "{which}：尚未选定，但现在执行第一阶段的领导者都必须重新提议它"
            ),
        })
    };
    let first = durabilities.get(..firm).and_then(<[_]>::last).map(|(index, ..)| match index {
        1 => line(say!(
            language,
            "slot 1: no, a majority has accepted it in one ballot",
            "槽位 1：不会，多数派已在同一轮次接受它"
        )),
        _ => line(say!(
            language,
            "slots 1 to {index}: no, in each a majority has accepted one entry in one ballot",
            "槽位 1 至 {index}：不会，每个槽位都有多数派在同一轮次接受了同一条目"
        )),
    });
    let title = phrase!(
        "Which entries can still change, assuming no bugs and no disk loss?",
        "如果没有缺陷且磁盘完好，哪些条目还会改变？"
    );
    let open = durabilities
        .iter()
        .filter(|(.., it)| matches!(it, Durability::CanChange(_) | Durability::Undetermined));
    let open = open.map(|(index, ..)| say!(language, "slot {index}", "槽位 {index}")).collect();
    let lines = first.into_iter().chain(durabilities[firm..].iter().map(one));
    (title, logs::short_answer(open, language), lines.collect())
}

impl ProtocolText for MultiPaxos {
    fn process_summary(
        &self,
        server: &Server,
        stable: &Disk,
        n: u32,
        language: Language,
    ) -> ProcessSummary {
        let now = StateEntry::new(phrase!("role", "角色"), describe_role(server, language));
        let promised = (server.disk.promised > 0).then_some(server.disk.promised);
        let standing =
            StateEntry::new(phrase!("ballot", "轮次"), or_dash(server.ballot().or(promised)));
        let log = StateEntry::new(phrase!("log", "日志"), ballots(&server.disk.log));
        let applied = StateEntry::new(phrase!("last applied", "已应用到"), server.applied)
            .with_name(phrase!("applied to", "已执行到"));
        let mut state = vec![now, applied.clone()];
        state
            .push(StateEntry::new(phrase!("known leader", "已知的领导者"), or_dash(server.leader)));
        state.extend(disk_fields(&server.disk));
        if server.config.has_clients {
            state.extend(server.client.state_entries(&server.store, language));
        }
        let need = majority(n);
        let quorum = match &server.role {
            Role::Follower => None,
            Role::Preparing { promises, .. } => {
                let title = phrase!("promises", "承诺");
                Some(run::quorum_progress(title, promises.iter(), need, None, language))
            }
            Role::Leading { votes, .. } => votes.first_key_value().map(|(index, voters)| {
                let mark = server.disk.log.get(*index).and_then(|entry| entry.content.command());
                let title = phrase!("accepted by", "已接受的服务器");
                run::quorum_progress(title, voters.iter(), need, mark, language)
            }),
        };
        ProcessSummary {
            highlights: vec![standing, log, applied],
            state,
            stable: disk_fields(stable),
            quorum,
            decided: None,
        }
    }

    fn message_label(&self, message: &Message, language: Language) -> MessageLabel {
        let slot = |index: &u32| say!(language, "slot {index}", "槽位 {index}");
        match message {
            Message::Accept { ballot, index, .. } => {
                MessageLabel { terms: vec![*ballot], ..MessageLabel::default() }
                    .with_detail(slot(index))
            }
            Message::Accepted { index, .. } => MessageLabel::reply(true).with_detail(slot(index)),
            Message::Heartbeat { .. } => MessageLabel::default().routine(),
            Message::Promise { .. } | Message::ClientReply { .. } => MessageLabel::reply(true),
            Message::Rejected { .. } | Message::NotLeader { .. } => MessageLabel::reply(false),
            _ => MessageLabel::default(),
        }
    }

    picture_hooks!(labels_in_run, arrow_label);

    fn kind_of(&self, message: &Message) -> usize {
        match message {
            Message::Prepare { .. } => 0,
            Message::Promise { .. } => 1,
            Message::Accept { .. } => 2,
            Message::Accepted { .. } => 3,
            Message::Rejected { .. } => 4,
            Message::Heartbeat { .. } => 5,
            Message::CatchUp { .. } => 6,
            Message::Chosen { .. } => 7,
            Message::ClientRequest(_) => 8,
            Message::ClientReply { .. } => 9,
            Message::NotLeader { .. } => 10,
        }
    }

    fn describe_message(&self, message: &Message, language: Language) -> String {
        match message {
            Message::Prepare { ballot, after } => {
                let first = after + 1;
                say!(
                    language,
                    "ballot {ballot}, all slots from {first} on",
                    "轮次 {ballot}，从 {first} 起的所有槽位"
                )
            }
            Message::Promise { ballot, entries } => match &entries[..] {
                [] => say!(
                    language,
                    "ballot {ballot}, no accepted entries",
                    "轮次 {ballot}，没有已接受的条目"
                ),
                [(index, entry)] => {
                    let what = describe_value(entry.content, language);
                    let of = entry.ballot;
                    let did = concat_spaced("接受过", &what);
                    say!(
                        language,
                        "ballot {ballot}, accepted {what} for slot {index} in ballot {of}",
                        "轮次 {ballot}，曾在轮次 {of} 于槽位 {index} {did}"
                    )
                }
                many => {
                    let count = many.len();
                    say!(
                        language,
                        "ballot {ballot}, {count} accepted entries",
                        "轮次 {ballot}，{count} 个已接受的条目"
                    )
                }
            },
            Message::Accept { ballot, index, content: what, .. } => {
                let what = describe_value(*what, language);
                say!(
                    language,
                    "ballot {ballot}, slot {index}: {what}",
                    "轮次 {ballot}，槽位 {index}：{what}"
                )
            }
            Message::Accepted { ballot, index } => {
                say!(language, "ballot {ballot}, slot {index}", "轮次 {ballot}，槽位 {index}")
            }
            Message::Rejected { promised } => {
                say!(language, "has promised ballot {promised}", "已承诺轮次 {promised}")
            }
            Message::Heartbeat { ballot, chosen } => say!(
                language,
                "ballot {ballot}, chosen up to slot {chosen}",
                "轮次 {ballot}，已选定到槽位 {chosen}"
            ),
            Message::CatchUp { after } => {
                let first = after + 1;
                say!(
                    language,
                    "chosen entries from slot {first} on",
                    "从槽位 {first} 起已选定的条目"
                )
            }
            Message::Chosen { entries } => match (entries.first(), entries.last()) {
                (Some((first, _)), Some((last, _))) if first != last => {
                    say!(language, "slots {first} to {last}", "槽位 {first} 至 {last}")
                }
                (Some((index, entry)), _) => {
                    let what = describe_value(entry.content, language);
                    say!(language, "slot {index}: {what}", "槽位 {index}：{what}")
                }
                _ => say!(language, "nothing", "没有"),
            },
            Message::ClientRequest(request) => service::describe_request(*request, language),
            Message::ClientReply { number, value } => {
                service::describe_reply(*number, *value, language)
            }
            Message::NotLeader { leader, .. } => service::describe_redirect(*leader, language),
        }
    }

    fn proposed_value(&self, message: &Message) -> Option<Value> {
        match message {
            Message::Accept { content, .. } => content.command(),
            Message::ClientRequest(request) => request.writes,
            _ => None,
        }
    }

    fn timer_title(&self, timer: Timer) -> Phrase {
        match timer {
            Timer::Election => phrase!("leader timeout", "领导者超时"),
            Timer::Heartbeat => phrase!("heartbeat", "心跳"),
            Timer::NextOperation => labels::NEXT_OPERATION_TIMER,
            Timer::ClientRetry => labels::RETRY_TIMER,
        }
    }

    fn input_voice(&self, input: &Input) -> Voice {
        if matches!(input, Input::Command(_)) { Voice::Active } else { Voice::Passive }
    }

    fn describe_input(&self, p: ProcessId, input: &Input, language: Language) -> String {
        match input {
            Input::Command(value) => service::describe_command(p, *value, language),
            Input::Lead => say!(language, "{p} is asked to start phase 1", "要求 {p} 发起第一阶段"),
            Input::Client(input) => access::describe_input(p, *input, language),
        }
    }

    fn describe_output(&self, notice: &ServerOutput, language: Language) -> Option<String> {
        notice.describe(language)
    }

    fn final_value(&self, notice: &ServerOutput) -> Option<Value> {
        notice.result_value()
    }

    fn replicated_log(
        &self,
        all: &dyn GlobalState<Server>,
        language: Language,
    ) -> Option<ReplicatedLogView> {
        let servers: Vec<(ProcessId, &Server)> =
            all.ids().map(|p| (p, all.state_of(p).process)).collect();
        let newest = servers.iter().max_by_key(|(_, it)| (it.is_leader(), it.disk.promised))?.1;
        let cell = |server: &Server, index: u32| {
            let entry = server.disk.log.get(index)?;
            let other = newest.disk.log.get(index);
            let differs = other.is_some_and(|other| other.content != entry.content);
            Some(LogCell {
                number: entry.ballot,
                label: describe_value(entry.content, language),
                mark: entry.content.command(),
                is_committed: entry.is_chosen,
                note: differs.then_some(DIFFERS),
            })
        };
        let logs = servers.iter().map(|(p, server)| logs::LogRow {
            p: *p,
            role: describe_role(server, language),
            is_leader: server.is_leader(),
            length: server.disk.log.length(),
            commit_index: server.applied,
            progress: None,
            cell: Box::new(|index| cell(server, index)),
        });
        let words = [
            phrase!("ballot", "轮次"),
            phrase!("slot", "槽位"),
            phrase!("last applied", "已执行到"),
        ];
        Some(logs::log_table_view(words, &logs.collect::<Vec<_>>(), language))
    }

    fn progress_summary(
        &self,
        all: &dyn GlobalState<Server>,
        _: Option<Value>,
        language: Language,
    ) -> Option<SummaryView> {
        let questions = [who_could_lead(all, language), what_could_change(all, language)];
        Some(logs::analysis_view(questions, language))
    }

    fn warnings(&self, settings: &ProtocolSettings, n: u32, language: Language) -> Vec<String> {
        let logs = initial_logs::parse_or_empty(settings.text_value(&INITIAL_LOGS));
        Vec::from_iter(initial_logs::extra_logs_warning(&logs, n, language))
    }

    fn goal(&self, scenario: &Scenario, _: &dyn GlobalState<Self::Process>) -> Goal {
        Goal::new(Purpose::Log)
            .with_request("command")
            .with_majority(scenario.processes)
            .changing_leader_after(2)
    }

    fn describe_reason(&self, reason: &Reason, language: Language) -> String {
        match reason {
            Reason::Stale(ballot) => {
                say!(language, "ballot {ballot} is stale", "轮次 {ballot} 已过期")
            }
            Reason::EarlierBallotRejected => {
                say!(language, "the rejection is for an earlier ballot", "被拒绝的是更早的轮次")
            }
            Reason::QuorumReached => {
                say!(language, "a quorum has already replied", "多数派已经应答")
            }
            Reason::Client(why) => why.describe(language),
            Reason::NotLeader(leader) => service::describe_not_leader(*leader, language),
        }
    }

    fn find_cause(&self, trace: LazyTrace<'_, Server>, language: Language) -> Option<Cause> {
        super::causes::find(&trace(), language)
    }

    fn bugs_that_need_restarts(&self) -> &'static [&'static str] {
        super::causes::NEED_RESTARTS
    }
}
