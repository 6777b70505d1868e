//! The display texts and views of Multi-Paxos.

use super::MultiPaxos;
use super::durability::{ClusterLogs, Durability};
use super::messages::{Disk, Input, Log, Message, Reason, ServerOutput, SlotValue, Timer};
use super::process::{Role, Server, majority};
use super::settings::LOGS;
use crate::access;
use crate::initial_logs;
use crate::labels;
use crate::logs::{self, LogCell};
use crate::service;
use bivalent_engine::check::Value;
use bivalent_engine::run::{self, ProcessSummary, ProtocolSettings, ProtocolText, StateEntry};
use bivalent_engine::sim::{GlobalState, ProcessId};
use bivalent_wire::words::{Language, Phrase, concat_spaced, list, or_dash};
use bivalent_wire::{ReplicatedLogView, SummaryLineView, SummaryView};
use bivalent_wire::{phrase, say};

const DIFFERS: Phrase =
    phrase!("not the entry of the server that leads or led last", "与现任或最近的领导者不同");

fn describe_role(server: &Server, language: Language) -> String {
    match server.role {
        Role::Follower => say!(language, "follower", "跟随者"),
        Role::Preparing { ballot, .. } => {
            say!(language, "prepares ballot {ballot}", "准备轮次 {ballot}")
        }
        Role::Leading { ballot, .. } => {
            say!(language, "leads ballot {ballot}", "领导轮次 {ballot}")
        }
    }
}

/// Formats the ballots of a log's last entries, such as `1 · 6`.
fn ballots(log: &Log) -> String {
    logs::format_terms(0, log.length(), |index| Some(log.get(index)?.ballot))
}

fn disk_fields(disk: &Disk) -> Vec<StateEntry> {
    vec![
        StateEntry::new(
            phrase!("promised", "已承诺"),
            or_dash((disk.promised > 0).then_some(disk.promised)),
        ),
        StateEntry::new(phrase!("ballots in the log", "日志中的轮次"), ballots(&disk.log)),
    ]
}

fn describe_value(content: SlotValue, language: Language) -> String {
    match content {
        SlotValue::Command(value) => value.to_string(),
        SlotValue::NoOp => say!(language, "empty", "空"),
        SlotValue::Request(request) => service::describe_entry(request, language),
    }
}

fn who_could_lead(
    all: &dyn GlobalState<Server>,
    language: Language,
) -> (Phrase, Vec<SummaryLineView>) {
    let up: Vec<ProcessId> = all.ids().filter(|p| !all.state_of(*p).status.is_down()).collect();
    let count = up.len();
    let need = majority(all.processes());
    let last =
        up.iter().map(|p| all.state_of(*p).process.disk.log.length()).max().unwrap_or_default();
    let line = |p: &ProcessId| {
        let first = all.state_of(*p).process.applied + 1;
        let text = match count >= need as usize {
            false => say!(
                language,
                "no: {need} servers have to promise, and {count} are up",
                "不能：需要 {need} 个服务器承诺，而没有崩溃的只有 {count} 个"
            ),
            true if first > last => say!(language, "yes", "能"),
            true if first == last => say!(
                language,
                "yes, and it would first ask what was accepted at index {last}",
                "能，它会先询问索引 {last} 处接受过什么"
            ),
            true => say!(
                language,
                "yes, and it would first ask what was accepted at indexes {first} to {last}",
                "能，它会先询问索引 {first} 至 {last} 处接受过什么"
            ),
        };
        SummaryLineView { who: Some(p.0), text, mark: None }
    };
    let title = phrase!(
        "Who could lead, if all who are up hear each other?",
        "如果没有崩溃的服务器都能互相通信，谁能领导？"
    );
    (title, up.iter().map(line).collect())
}

fn what_could_change(
    all: &dyn GlobalState<Server>,
    language: Language,
) -> (Phrase, Vec<SummaryLineView>) {
    let cluster = ClusterLogs::new(all);
    let length = cluster.length();
    let shown = length.saturating_sub(logs::MAX_SHOWN_ENTRIES) + 1..=length;
    let durabilities = shown.flat_map(|index| {
        let contents = cluster.contents(index).into_iter();
        contents.map(|it| (index, it, cluster.durability(index, it.content))).collect::<Vec<_>>()
    });
    let durabilities: Vec<_> = durabilities.collect();
    // The chosen prefix of the log shares one line.
    let firm = durabilities
        .iter()
        .take_while(|(.., durability)| *durability == Durability::Chosen)
        .count();
    let line = |text| SummaryLineView { who: None, text, mark: None };
    let one = |(index, entry, durability): &(u32, super::messages::Entry, Durability)| {
        let what = describe_value(entry.content, language);
        let which = say!(language, "{what} at index {index}", "索引 {index} 处的“{what}”");
        line(match durability {
            Durability::Chosen => say!(
                language,
                "{which}: no, a majority has accepted it in one ballot",
                "{which}：不会，多数已在同一轮次接受它"
            ),
            Durability::Lost => say!(
                language,
                "{which}: it is lost already, another entry was chosen there",
                "{which}：已经丢失，那里选定了别的条目"
            ),
            Durability::CanChange(free) => {
                let who = list(language, free.iter());
                say!(
                    language,
                    "{which}: yes, a leader with the promises of {who} would not be bound to it",
                    "{which}：会，得到 {who} 承诺的领导者不必沿用它"
                )
            }
            Durability::Undetermined => say!(
                language,
                "{which}: not chosen yet, but whoever asks a majority now has to propose it again",
                "{which}：还没有选定，但现在去询问多数的服务器必须重新提出它"
            ),
        })
    };
    let first = durabilities.get(..firm).and_then(<[_]>::last).map(|(index, ..)| match index {
        1 => line(say!(
            language,
            "index 1: no, a majority has accepted it in one ballot",
            "索引 1：不会，多数已在同一轮次接受它"
        )),
        _ => line(say!(
            language,
            "indexes 1 to {index}: no, for each a majority has accepted one entry in one ballot",
            "索引 1 至 {index}：不会，每一处都有多数在同一轮次接受了同一个条目"
        )),
    });
    let title = phrase!(
        "Which entries can still change, if all keep the rules and their disks?",
        "如果大家都遵守规则且磁盘完好，哪些条目还会改变？"
    );
    (title, first.into_iter().chain(durabilities[firm..].iter().map(one)).collect())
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
        let standing = match server.ballot() {
            Some(ballot) => ballot.to_string(),
            None => or_dash((server.disk.promised > 0).then_some(server.disk.promised)),
        };
        let standing = StateEntry::new(phrase!("ballot", "轮次"), standing);
        let log = StateEntry::new(phrase!("log", "日志"), ballots(&server.disk.log));
        let applied = StateEntry::new(phrase!("applied to", "已执行到"), server.applied);
        let mut state = vec![now, applied.clone()];
        state
            .push(StateEntry::new(phrase!("known leader", "已知的领导者"), or_dash(server.leader)));
        state.extend(disk_fields(&server.disk));
        if server.config.has_clients {
            state.extend(server.client.summary(&server.store, language));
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
                run::quorum_progress(
                    phrase!("accepted by", "已接受的服务器"),
                    voters.iter(),
                    need,
                    mark,
                    language,
                )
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
                    "ballot {ballot}, all from index {first} on",
                    "轮次 {ballot}，从索引 {first} 起的所有位置"
                )
            }
            Message::Promise { ballot, entries } => match &entries[..] {
                [] => say!(
                    language,
                    "ballot {ballot}, nothing accepted there",
                    "轮次 {ballot}，那里什么也没接受过"
                ),
                [(index, entry)] => {
                    let what = describe_value(entry.content, language);
                    let of = entry.ballot;
                    let did = concat_spaced("接受过", &what);
                    say!(
                        language,
                        "ballot {ballot}, accepted {what} at index {index} in ballot {of}",
                        "轮次 {ballot}，曾在轮次 {of} 于索引 {index} 处{did}"
                    )
                }
                many => {
                    let count = many.len();
                    say!(
                        language,
                        "ballot {ballot}, accepted {count} entries there",
                        "轮次 {ballot}，那里接受过 {count} 个条目"
                    )
                }
            },
            Message::Accept { ballot, index, content: what, .. } => {
                let what = describe_value(*what, language);
                say!(
                    language,
                    "ballot {ballot}, index {index}: {what}",
                    "轮次 {ballot}，索引 {index}：{what}"
                )
            }
            Message::Accepted { ballot, index } => {
                say!(language, "ballot {ballot}, index {index}", "轮次 {ballot}，索引 {index}")
            }
            Message::Rejected { promised } => {
                say!(language, "has promised ballot {promised}", "已承诺轮次 {promised}")
            }
            Message::Heartbeat { ballot, chosen } => say!(
                language,
                "ballot {ballot}, all chosen up to {chosen}",
                "轮次 {ballot}，到 {chosen} 为止全部选定"
            ),
            Message::CatchUp { after } => {
                let first = after + 1;
                say!(
                    language,
                    "what was chosen from index {first} on?",
                    "从索引 {first} 起选定了什么？"
                )
            }
            Message::Chosen { entries } => match (entries.first(), entries.last()) {
                (Some((first, _)), Some((last, _))) if first != last => {
                    say!(language, "indexes {first} to {last}", "索引 {first} 至 {last}")
                }
                (Some((index, entry)), _) => {
                    let what = describe_value(entry.content, language);
                    say!(language, "index {index}: {what}", "索引 {index}：{what}")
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
            Timer::Election => phrase!("take the lead", "开始领导"),
            Timer::Heartbeat => phrase!("heartbeat", "心跳"),
            Timer::NextOperation => labels::NEXT_OPERATION,
            Timer::ClientRetry => labels::RETRY,
        }
    }

    fn describe_input(&self, p: ProcessId, input: &Input, language: Language) -> String {
        match input {
            Input::Command(value) => service::describe_command(p, *value, language),
            Input::Lead => say!(language, "{p} is to lead", "要求 {p} 领导"),
            Input::Client(input) => access::describe_input(p, *input, language),
        }
    }

    fn describe_output(
        &self,
        _: ProcessId,
        notice: &ServerOutput,
        language: Language,
    ) -> Option<String> {
        match notice {
            ServerOutput::BecameLeader(ballot) => {
                Some(say!(language, "leads ballot {ballot}", "领导轮次 {ballot}"))
            }
            _ => notice.describe(language),
        }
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
            cell: Box::new(|index| cell(server, index)),
        });
        Some(logs::side_by_side(phrase!("ballot", "轮次"), &logs.collect::<Vec<_>>(), language))
    }

    fn progress_summary(
        &self,
        all: &dyn GlobalState<Server>,
        language: Language,
    ) -> Option<SummaryView> {
        let questions = [who_could_lead(all, language), what_could_change(all, language)];
        Some(logs::analysis_view(questions, language))
    }

    fn warnings(&self, settings: &ProtocolSettings, n: u32, language: Language) -> Vec<String> {
        Vec::from_iter(initial_logs::extra_logs_warning(
            &initial_logs::read(settings.text(&LOGS)),
            n,
            language,
        ))
    }

    fn describe_reason(&self, reason: &Reason, language: Language) -> String {
        match reason {
            Reason::Stale(ballot) => say!(
                language,
                "this is about ballot {ballot}, which is over here",
                "这是关于轮次 {ballot} 的，它在这里已经结束"
            ),
            Reason::QuorumReached => {
                say!(language, "enough others have answered already", "已有足够多的服务器应答")
            }
            Reason::Client(why) => why.describe(language),
            Reason::NotLeader(leader) => service::describe_not_leader(*leader, language),
        }
    }
}
