//! The display text of Raft's servers, messages and logs.

use super::Raft;
use super::durability::{Durability, EntryRange, durability_ranges};
use super::explanation;
use super::initial_logs::explain_impossible_election;
use super::log;
use super::membership::{self, MembershipChange};
use super::messages::{
    AppendResult, Disk, Entry, EntryPayload, Input, LogPosition, Message, Reason, ServerOutput,
    Timer,
};
use super::moments;
use super::picture;
use super::process::{Role, Server, possible_voters};
use super::rules;
use super::settings::{INITIAL_LOGS, server_config};
use crate::shared::access;
use crate::shared::initial_logs;
use crate::shared::labels;
use crate::shared::logs::{self, LogCell, LogRow};
use crate::shared::picture::picture_hooks;
use crate::shared::service;
use bivalent_engine::check::{Value, majority};
use bivalent_engine::run::{
    self, Goal, LazyTrace, Moment, ProcessSummary, ProtocolSettings, ProtocolText, Purpose,
    Scenario, StateEntry, Transition, Voice,
};
use bivalent_engine::run::{Cause, Explanation, Step};
use bivalent_engine::sim::{GlobalState, ProcessId};
use bivalent_wire::words::{Language, Phrase, join_or_dash, list, or_dash};
use bivalent_wire::{MessageLabel, ReplicatedLogView, SummaryLineView, SummaryView};
use bivalent_wire::{phrase, say};

/// Formats the terms of a log's last entries, such as `1 1 2`.
fn terms(log: &log::Log) -> String {
    logs::format_terms(log.snapshot_position().index, log.length(), |index| {
        Some(log.get(index)?.term)
    })
}

/// Names the role of a server, with its term.
fn describe_role(server: &Server, language: Language) -> String {
    let role = match server.role {
        Role::Follower => say!(language, "follower", "跟随者"),
        Role::PreCandidate { .. } => say!(language, "pre-candidate", "预投票"),
        Role::Candidate { .. } => say!(language, "candidate", "候选人"),
        Role::Leader { .. } => say!(language, "leader", "领导者"),
    };
    let term = server.disk.current_term;
    say!(language, "{role}, term {term}", "{role}，任期 {term}")
}

fn disk_fields(disk: &Disk) -> Vec<StateEntry> {
    vec![
        StateEntry::new(phrase!("currentTerm", "任期 currentTerm"), disk.current_term)
            .with_name(phrase!("term", "任期")),
        StateEntry::new(phrase!("votedFor", "投给 votedFor"), or_dash(disk.voted_for))
            .with_name(phrase!("voted for", "投给")),
        StateEntry::new(phrase!("log (terms)", "日志（任期）"), terms(&disk.log))
            .with_name(phrase!("terms in the log", "日志中的任期")),
    ]
}

fn describe_entry(entry: Entry, language: Language) -> String {
    match entry.content {
        EntryPayload::Command(value) => value.to_string(),
        EntryPayload::NoOp => say!(language, "no-op", "空操作"),
        EntryPayload::Request(request) => service::describe_entry(request, language),
        EntryPayload::Change(MembershipChange::Add(p)) => say!(language, "add {p}", "加入 {p}"),
        EntryPayload::Change(MembershipChange::Remove(p)) => {
            say!(language, "remove {p}", "移除 {p}")
        }
        EntryPayload::Change(MembershipChange::Replace(new, old)) => {
            say!(language, "{new} replaces {old}", "{new} 替换 {old}")
        }
        EntryPayload::Change(MembershipChange::LeaveJoint) => {
            say!(language, "new members only", "仅新成员")
        }
    }
}

fn describe_position(LogPosition { term, index }: LogPosition, language: Language) -> String {
    match index {
        0 => say!(language, "index 0", "索引 0"),
        _ => say!(language, "entry {index} of term {term}", "任期 {term} 的条目 {index}"),
    }
}

/// Describes the arguments of an AppendEntries message.
fn describe_append(
    term: u32,
    prev_log: LogPosition,
    entries: &[Entry],
    language: Language,
) -> String {
    let LogPosition { term: prev_term, index: prev_index } = prev_log;
    let first = prev_index + 1;
    let text = match entries {
        [] => say!(
            language,
            "term {term}, prevLogIndex {prev_index}",
            "任期 {term}，前一索引 {prev_index}"
        ),
        [only] => {
            let what = describe_entry(*only, language);
            say!(
                language,
                "term {term}, entry {first}: {what}",
                "任期 {term}，条目 {first}：{what}"
            )
        }
        _ => {
            let last = prev_index + entries.len() as u32;
            say!(
                language,
                "term {term}, entries {first}–{last}",
                "任期 {term}，条目 {first}–{last}"
            )
        }
    };
    match prev_index {
        0 => text,
        _ => say!(language, "{text}, prevLogTerm {prev_term}", "{text}，前一任期 {prev_term}"),
    }
}

const DIFFERS: Phrase =
    phrase!("differs from the server with the highest term", "与任期最大的服务器不同");

fn who_could_win(all: &dyn GlobalState<Server>, language: Language) -> logs::Question {
    let line = |p: ProcessId| {
        let votes = possible_voters(all, p);
        let members = all.state_of(p).process.members(all.processes());
        let who = list(language, votes.iter());
        let text = match members.is_quorum(votes) {
            true => say!(language, "yes, with votes from {who}", "能，得到 {who} 的票"),
            false if votes.is_empty() => say!(language, "no", "不能"),
            false => {
                let need = members.current.len() / 2 + 1;
                say!(
                    language,
                    "no: only {who} would vote for it, and {need} votes are needed",
                    "不能：只有 {who} 会投给它，而需要 {need} 票"
                )
            }
        };
        SummaryLineView { who: Some(p.0), text, mark: None }
    };
    let title = phrase!(
        "Who could win an election if all running servers can communicate?",
        "如果没有崩溃的服务器都能互相通信，谁能当选？"
    );
    let wins = |p: &ProcessId| {
        all.state_of(*p).process.members(all.processes()).is_quorum(possible_voters(all, *p))
    };
    let winners = all.running().filter(wins).map(|p| p.to_string()).collect();
    (title, logs::short_answer(winners, language), all.running().map(line).collect())
}

fn what_could_be_lost(all: &dyn GlobalState<Server>, language: Language) -> logs::Question {
    let line = |EntryRange { first, last, term, durability }: EntryRange| {
        let which = match first == last {
            true => say!(language, "entry {last} of term {term}", "任期 {term} 的条目 {last}"),
            false => say!(
                language,
                "entries {first} to {last}, the last of term {term}",
                "条目 {first} 至 {last}（末条任期 {term}）"
            ),
        };
        let text = match durability {
            Durability::Safe => say!(
                language,
                "{which}: no, every server that can still be elected has it",
                "{which}：不会，还能当选的服务器都有它"
            ),
            Durability::CanBeLost(p, votes) => {
                let who = list(language, votes.iter());
                say!(
                    language,
                    "{which}: yes, {p} could be elected without it, with votes from {who}",
                    "{which}：会，{p} 没有它，也能凭 {who} 的票当选"
                )
            }
            Durability::Undetermined => say!(
                language,
                "{which}: only through a message that is still in flight",
                "{which}：只有在途消息才可能使它丢失"
            ),
        };
        SummaryLineView { who: None, text, mark: None }
    };
    let title = phrase!(
        "Which entries can still be lost, assuming no bugs and no disk loss?",
        "如果没有缺陷且磁盘完好，哪些条目还会丢失？"
    );
    let ranges = durability_ranges(all, logs::MAX_SHOWN_ENTRIES).unwrap_or_default();
    let at_risk = ranges.iter().filter(|range| !matches!(range.durability, Durability::Safe));
    let at_risk = at_risk.map(|EntryRange { first, last, term, .. }| {
        let indexes = if first == last { last.to_string() } else { format!("{first}–{last}") };
        say!(language, "{indexes} (term {term})", "{indexes}（任期 {term}）")
    });
    let answer = logs::short_answer(at_risk.collect(), language);
    (title, answer, ranges.into_iter().map(line).collect())
}

/// Names entries as the cells of the log do, if all of them are commands.
fn name_commands(entries: &[Entry], language: Language) -> Option<String> {
    let commands = entries.iter().map(|entry| Some(entry.command()?.to_string()));
    let commands = commands.collect::<Option<Vec<_>>>()?.join(phrase!(", ", "、").say(language));
    Some(say!(language, "cmd {commands}", "命令 {commands}"))
}

impl ProtocolText for Raft {
    fn process_summary(
        &self,
        server: &Server,
        stable: &Disk,
        n: u32,
        language: Language,
    ) -> ProcessSummary {
        let term = server.disk.current_term;
        let now = StateEntry::new(phrase!("role", "角色"), describe_role(server, language));
        // Only candidates are labelled: the diagram already marks the leader, and the rest are
        // followers.
        let standing = match server.role {
            Role::Candidate { .. } => say!(language, "{term}, candidate", "{term}，候选人"),
            _ => term.to_string(),
        };
        let standing = StateEntry::new(phrase!("term", "任期"), standing);
        let log = StateEntry::new(phrase!("log", "日志"), terms(&server.disk.log));
        let commit = StateEntry::new(phrase!("commitIndex", "提交索引"), server.commit_index)
            .with_name(phrase!("committed to", "已提交到"));
        let mut state = vec![now, commit.clone()];
        state
            .push(StateEntry::new(phrase!("known leader", "已知的领导者"), or_dash(server.leader)));
        state.extend(disk_fields(&server.disk).into_iter().skip(1));
        if let (Role::Leader { next_index, match_index }, Some(me)) = (&server.role, server.leader)
        {
            let followers = || server.members(n).voters().iter().filter(move |p| *p != me);
            let by_follower = |indexes: &[u32]| {
                join_or_dash(followers().map(|p| format!("{p}: {}", indexes[p.0 as usize])), ", ")
            };
            let (next, matched) = (by_follower(next_index), by_follower(match_index));
            state.push(StateEntry::new(phrase!("nextIndex", "下一个索引 nextIndex"), next));
            state.push(StateEntry::new(phrase!("matchIndex", "已匹配索引 matchIndex"), matched));
        }
        if server.config.read_mode.is_some() {
            state.extend(server.client.state_entries(&server.store, language));
        }
        let quorum = match &server.role {
            Role::Candidate { votes, .. } | Role::PreCandidate { votes } => {
                let title = phrase!("votes", "得票");
                let need = majority(server.members(n).current.len());
                Some(run::quorum_progress(title, votes.iter(), need, None, language))
            }
            _ => None,
        };
        ProcessSummary {
            highlights: vec![standing, log, commit],
            state,
            stable: disk_fields(stable),
            quorum,
            decided: None,
        }
    }

    fn message_label(&self, message: &Message, language: Language) -> MessageLabel {
        let plain = MessageLabel::default();
        let term = message.term().unwrap_or_default();
        match message {
            Message::AppendEntries { entries, .. } if entries.is_empty() => plain.routine(),
            Message::AppendEntries { entries, .. } => {
                let terms = entries.iter().map(|entry| entry.term).collect();
                MessageLabel { terms, detail: name_commands(entries, language), ..plain }
            }
            Message::AppendEntriesReply { result, .. } => {
                let label = match result {
                    AppendResult::Success(index) => MessageLabel::acknowledgement()
                        .with_detail(say!(language, "matchIndex {index}", "匹配到 {index}")),
                    _ => MessageLabel::reply(false).with_detail(say!(language, "rejected", "拒绝")),
                };
                MessageLabel { name: Some(say!(language, "reply", "应答")), ..label }
            }
            Message::RequestVote { .. } | Message::RequestTransferVote { .. } => {
                plain.with_detail(say!(language, "term {term}", "任期 {term}"))
            }
            Message::RequestVoteReply { granted, .. } | Message::PreVoteReply { granted, .. } => {
                MessageLabel::reply(*granted)
            }
            Message::ConfirmLeaderReply { .. } | Message::ClientReply { .. } => {
                MessageLabel::reply(true)
            }
            Message::NotLeader { .. } => MessageLabel::reply(false),
            _ => plain,
        }
    }

    picture_hooks!(labels, arrow_label);

    fn rules(&self, step: &Step<'_, Server>, after: &Server) -> Vec<&'static str> {
        rules::of_step(step, after)
    }

    fn explains_steps(&self) -> bool {
        true
    }

    fn explain_step(&self, transition: &Transition<'_, Server>) -> Explanation {
        explanation::of_step(transition)
    }

    fn has_moments(&self) -> bool {
        true
    }

    fn moments<'a>(
        &self,
        transition: &Transition<'_, Server>,
        _: impl Iterator<Item = Step<'a, Server>>,
    ) -> Vec<Moment> {
        moments::of_step(transition)
    }

    fn kind_of(&self, message: &Message) -> usize {
        match message {
            Message::RequestVote { .. } | Message::RequestTransferVote { .. } => 0,
            Message::RequestVoteReply { .. } => 1,
            Message::AppendEntries { entries, .. } if !entries.is_empty() => 2,
            Message::AppendEntries { .. } => 3,
            Message::AppendEntriesReply { .. } => 4,
            Message::PreVote { .. } => 5,
            Message::PreVoteReply { .. } => 6,
            Message::TimeoutNow { .. } => 7,
            Message::ConfirmLeader { .. } => 8,
            Message::ConfirmLeaderReply { .. } => 9,
            Message::InstallSnapshot { .. } => 10,
            Message::ClientRequest(_) => 11,
            Message::ClientReply { .. } => 12,
            Message::NotLeader { .. } => 13,
        }
    }

    fn describe_message(&self, message: &Message, language: Language) -> String {
        let term = message.term().unwrap_or_default();
        match message {
            Message::RequestVote { last_log, .. }
            | Message::RequestTransferVote { last_log, .. } => {
                let last_log = describe_position(*last_log, language);
                say!(
                    language,
                    "term {term}, log ends at {last_log}",
                    "任期 {term}，日志到{last_log}"
                )
            }
            Message::RequestVoteReply { granted: true, .. } => {
                say!(language, "granted, term {term}", "同意，任期 {term}")
            }
            Message::AppendEntries { prev_log, entries, .. } => {
                describe_append(term, *prev_log, entries, language)
            }
            Message::AppendEntriesReply { result: AppendResult::Success(index), .. } => {
                say!(
                    language,
                    "matchIndex {index}, term {term}",
                    "已匹配到索引 {index}，任期 {term}"
                )
            }
            Message::AppendEntriesReply { .. } => {
                say!(language, "rejected, term {term}", "拒绝，任期 {term}")
            }
            Message::PreVote { term, last_log } => {
                let last_log = describe_position(*last_log, language);
                say!(
                    language,
                    "for term {term}, log ends at {last_log}",
                    "针对任期 {term}，日志到{last_log}"
                )
            }
            Message::PreVoteReply { term, granted: true } => {
                say!(language, "granted for term {term}", "同意，针对任期 {term}")
            }
            Message::RequestVoteReply { .. } | Message::PreVoteReply { .. } => {
                say!(language, "denied, term {term}", "拒绝，任期 {term}")
            }
            Message::TimeoutNow { .. } => {
                say!(language, "start an election now, term {term}", "立即发起选举，任期 {term}")
            }
            Message::ConfirmLeader { round, .. } => {
                say!(language, "term {term}, round {round}", "任期 {term}，第 {round} 轮")
            }
            Message::ConfirmLeaderReply { round, .. } => {
                say!(language, "round {round}, term {term}", "第 {round} 轮，任期 {term}")
            }
            Message::InstallSnapshot { last_included: last_log, .. } => {
                let last_log = describe_position(*last_log, language);
                say!(language, "state up to {last_log}", "到{last_log} 为止的全部状态")
            }
            Message::ClientRequest(request) => service::describe_request(*request, language),
            Message::ClientReply { number, value } => {
                service::describe_reply(*number, *value, language)
            }
            Message::NotLeader { leader, .. } => service::describe_redirect(*leader, language),
        }
    }

    fn proposed_value(&self, message: &Message) -> Option<Value> {
        match message {
            Message::AppendEntries { entries, .. } => entries.iter().rev().find_map(Entry::command),
            Message::ClientRequest(request) => request.writes,
            _ => None,
        }
    }

    fn is_timer_prominent(&self, timer: Timer) -> bool {
        matches!(timer, Timer::Election)
    }

    fn timer_title(&self, timer: Timer) -> Phrase {
        match timer {
            Timer::Election => phrase!("election timeout", "选举超时"),
            Timer::Heartbeat => phrase!("heartbeat", "心跳"),
            Timer::LeaderContact => phrase!("leader contact lost", "与领导者失联"),
            Timer::CheckQuorum => phrase!("CheckQuorum", "检查多数派"),
            Timer::Lease => phrase!("lease expiry", "租约到期"),
            Timer::Transfer => phrase!("transfer timeout", "转移超时"),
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
            Input::Transfer(to) => say!(
                language,
                "{p} is asked to transfer leadership to {to}",
                "要求 {p} 把领导权转移给 {to}"
            ),
            Input::Add(new) => say!(language, "{p} is asked to add {new}", "要求 {p} 加入 {new}"),
            Input::Remove(old) => {
                say!(language, "{p} is asked to remove {old}", "要求 {p} 移除 {old}")
            }
            Input::Replace(old) => {
                say!(language, "{p} is asked to replace {old}", "要求 {p} 替换 {old}")
            }
            Input::Client(input) => access::describe_input(p, *input, language),
        }
    }

    fn describe_output(&self, notice: &ServerOutput, language: Language) -> Option<String> {
        notice.describe(language)
    }

    fn marks_correction(&self, notice: &ServerOutput) -> bool {
        *notice == ServerOutput::Corrected
    }

    fn warnings(&self, settings: &ProtocolSettings, n: u32, language: Language) -> Vec<String> {
        let logs = initial_logs::parse_or_empty(settings.text_value(&INITIAL_LOGS));
        let members = server_config(settings).initial_members.min(n);
        let warning = initial_logs::extra_logs_warning(&logs, n, language);
        Vec::from_iter(warning.or_else(|| explain_impossible_election(&logs, members, language)))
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
        let newest =
            &servers.iter().max_by_key(|(_, it)| (it.is_leader(), it.disk.current_term))?.1.disk;
        let cell = |server: &Server, index: u32| {
            let entry = server.disk.log.get(index)?;
            let differs = newest.log.get(index).is_some_and(|other| other != entry);
            Some(LogCell {
                number: entry.term,
                label: describe_entry(entry, language),
                mark: entry.command(),
                is_committed: index <= server.commit_index,
                note: differs.then_some(DIFFERS),
            })
        };
        let leaders =
            servers.iter().filter(|(p, it)| it.is_leader() && !all.state_of(*p).status.is_down());
        let leader = leaders.max_by_key(|(_, it)| it.disk.current_term);
        let progress = |p: ProcessId| {
            let (_, leader) = leader.filter(|(leader, _)| *leader != p)?;
            let Role::Leader { next_index, match_index } = &leader.role else { return None };
            let is_member = leader.members(all.processes()).voters().contains(p);
            is_member.then(|| (next_index[p.0 as usize], match_index[p.0 as usize]))
        };
        let logs = servers.iter().map(|(p, server)| LogRow {
            p: *p,
            role: describe_role(server, language),
            is_leader: server.is_leader(),
            length: server.disk.log.length(),
            commit_index: server.commit_index,
            progress: progress(*p),
            cell: Box::new(|index| cell(server, index)),
        });
        let words = [
            phrase!("term", "任期"),
            phrase!("log index", "日志索引"),
            phrase!("commitIndex", "提交索引"),
        ];
        Some(logs::log_table_view(words, &logs.collect::<Vec<_>>(), language))
    }

    fn progress_summary(
        &self,
        all: &dyn GlobalState<Server>,
        _: Option<Value>,
        language: Language,
    ) -> Option<SummaryView> {
        let questions = [who_could_win(all, language), what_could_be_lost(all, language)];
        Some(logs::analysis_view(questions, language))
    }

    fn is_accepted_by_default(&self, message: &Message) -> bool {
        matches!(message, Message::AppendEntries { .. })
    }

    fn goal(&self, _: &Scenario, all: &dyn GlobalState<Self::Process>) -> Goal {
        let goal = Goal::new(Purpose::Log).with_request("command").changing_leader_after(2);
        let quorum = membership::current_quorum(all);
        Goal { calming_flag: Some(super::settings::PRE_VOTE.name), quorum, ..goal }
    }

    fn describe_reason(&self, reason: &Reason, language: Language) -> String {
        match reason {
            Reason::StaleTerm(term) => say!(
                language,
                "this is a stale reply from term {term}",
                "这是任期 {term} 的过期应答"
            ),
            Reason::NotCandidate => say!(language, "it is no longer a candidate", "它已不是候选人"),
            Reason::LeaderStickiness => say!(
                language,
                "it is the leader or hears from one, so it ignores candidates",
                "它是领导者或能收到领导者的消息，不理会候选人"
            ),
            Reason::TransferInProgress(to) => {
                say!(language, "it is transferring leadership to {to}", "它正在把领导权转移给 {to}")
            }
            Reason::ChangeNotAllowedYet => say!(
                language,
                "it must first commit the previous change and an entry from its own term",
                "它必须先提交上一次变更和一个本任期的条目"
            ),
            Reason::NoChange => {
                say!(language, "that would change nothing", "这不会带来任何变化")
            }
            Reason::WrongPreVoteTerm(term) => say!(
                language,
                "this pre-vote is for term {term}, and it now asks about another",
                "这是对任期 {term} 的预投票，而它现在询问的是另一个任期"
            ),
            Reason::TermTooLow(term) => {
                say!(language, "it is already in term {term}", "它已处于任期 {term}")
            }
            Reason::AlreadyVoted(p) => {
                say!(language, "it has voted for {p} in this term", "它在本任期已投票给 {p}")
            }
            Reason::NewerLog(last) => {
                let last = describe_position(*last, language);
                say!(
                    language,
                    "its log is more up to date (it ends with {last})",
                    "它的日志比候选人的新（最后是{last}）"
                )
            }
            Reason::HasRecentLeader => say!(
                language,
                "it is the leader or has recently heard from one",
                "它是领导者，或刚收到过领导者的消息"
            ),
            Reason::LogMismatch(entry, found) => {
                let entry = describe_position(*entry, language);
                match found {
                    Some(term) => say!(
                        language,
                        "it lacks {entry} (its entry at that index has term {term})",
                        "它没有{entry}（它在该索引处的条目属于任期 {term}）"
                    ),
                    None => say!(
                        language,
                        "it lacks {entry} (its log is shorter)",
                        "它没有{entry}（它的日志更短）"
                    ),
                }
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
