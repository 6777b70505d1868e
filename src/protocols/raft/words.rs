//! The display texts and views of Raft.

use super::Raft;
use super::fate::{Fate, Stretch, stretches};
use super::given::impossible_election;
use super::log;
use super::members::Change;
use super::messages::{
    Answer, Content, Disk, Entry, Input, Message, Notice, Position, Reason, Timer,
};
use super::process::{Role, Server, voters};
use super::settings::{LOGS, rules};
use crate::access;
use crate::given;
use crate::logs::{self, Cell, Log};
use crate::service;
use bivalent_engine::check::Value;
use bivalent_engine::run::{self, Entry as Field, Portrait, Settings, Words};
use bivalent_engine::sim::{GlobalState, ProcessId};
use bivalent_wire::words::{Language, Phrase, list, or_dash, row, spaced};
use bivalent_wire::{AccountView, LedgerView, LineView};
use bivalent_wire::{phrase, say};

/// Formats the terms of a log's last entries, such as `1 1 2`.
fn terms(log: &log::Log) -> String {
    logs::numbers(log.start().index, log.length(), |index| Some(log.get(index)?.term))
}

fn part(server: &Server, language: Language) -> String {
    match server.role {
        Role::Follower => say!(language, "follower", "跟随者"),
        Role::Asking { .. } => say!(language, "asks for support", "预投票"),
        Role::Candidate { .. } => say!(language, "candidate", "候选人"),
        Role::Leader { .. } => say!(language, "leader", "领导者"),
    }
}

fn disk(disk: &Disk) -> Vec<Field> {
    vec![
        Field::new(phrase!("term", "任期"), disk.term),
        Field::new(phrase!("voted for", "投给"), or_dash(disk.voted)),
        Field::new(phrase!("terms in the log", "日志中的任期"), terms(&disk.log)),
    ]
}

fn content(entry: Entry, language: Language) -> String {
    match entry.content {
        Content::Command(value) => value.to_string(),
        Content::Empty => say!(language, "empty", "空"),
        Content::Request(request) => service::entry(request, language),
        Content::Change(Change::Add(p)) => say!(language, "with {p}", "加入 {p}"),
        Content::Change(Change::Remove(p)) => say!(language, "without {p}", "移除 {p}"),
        Content::Change(Change::Replace(new, old)) => {
            say!(language, "{new} for {old}", "{new} 换下 {old}")
        }
        Content::Change(Change::Settle) => say!(language, "new servers only", "只由新成员决定"),
    }
}

fn place(Position { term, index }: Position, language: Language) -> String {
    match index {
        0 => say!(language, "the beginning", "开头"),
        _ => say!(language, "entry {index} of term {term}", "任期 {term} 的条目 {index}"),
    }
}

const DIFFERS: Phrase =
    phrase!("not the entry of the server with the latest term", "与任期最新的服务器不同");

fn who_could_win(all: &dyn GlobalState<Server>, language: Language) -> (Phrase, Vec<LineView>) {
    let line = |p: ProcessId| {
        let (votes, members) = (voters(all, p), all.slot(p).process.members(all.processes()));
        let who = list(language, votes.iter());
        let text = match members.agree(votes) {
            true => say!(language, "yes, with the votes of {who}", "能，得到 {who} 的票"),
            false if votes.is_empty() => say!(language, "no", "不能"),
            false => {
                let need = members.now.len() / 2 + 1;
                say!(
                    language,
                    "no: only {who} would vote for it, and {need} votes are needed",
                    "不能：只有 {who} 会投给它，而需要 {need} 票"
                )
            }
        };
        LineView { who: Some(p.0), text, mark: None }
    };
    let title = phrase!(
        "Who could win an election, if all who are up hear each other?",
        "如果没有崩溃的服务器都能互相通信，谁能当选？"
    );
    let is_up = |p: &ProcessId| !all.slot(*p).status.is_down();
    (title, all.ids().filter(is_up).map(line).collect())
}

fn what_could_be_lost(
    all: &dyn GlobalState<Server>,
    language: Language,
) -> (Phrase, Vec<LineView>) {
    let line = |Stretch { first, last, term, fate }: Stretch| {
        let which = match first == last {
            true => say!(language, "entry {last} of term {term}", "任期 {term} 的条目 {last}"),
            false => say!(
                language,
                "entries {first} to {last}, the last of term {term}",
                "条目 {first} 至 {last}（末条任期 {term}）"
            ),
        };
        let text = match fate {
            Fate::Stays => say!(
                language,
                "{which}: no, whoever can still be elected has it",
                "{which}：不会，还能当选的服务器都有它"
            ),
            Fate::CanBeLost(p, votes) => {
                let who = list(language, votes.iter());
                say!(
                    language,
                    "{which}: yes, {p} could be elected without it, by {who}",
                    "{which}：会，{p} 没有它也能当选，得到 {who} 的票"
                )
            }
            Fate::Depends => say!(
                language,
                "{which}: only if a message helps that is still under way",
                "{which}：只有还在途中的消息才可能使它丢失"
            ),
        };
        LineView { who: None, text, mark: None }
    };
    let title = phrase!(
        "Which entries can still be lost, if all keep the rules and their disks?",
        "如果大家都遵守规则且磁盘完好，哪些条目还会丢失？"
    );
    (title, stretches(all, logs::MOST).into_iter().flatten().map(line).collect())
}

impl Words for Raft {
    fn portrait(&self, server: &Server, stable: &Disk, n: u32, language: Language) -> Portrait {
        let term = server.disk.term;
        let part = part(server, language);
        let now = say!(language, "{part}, term {term}", "{part}，任期 {term}");
        let now = Field::new(phrase!("role", "角色"), now);
        // Only candidates are labelled: the diagram already marks the leader, and the rest are
        // followers.
        let standing = match server.role {
            Role::Candidate { .. } => say!(language, "{term}, candidate", "{term}，候选人"),
            _ => term.to_string(),
        };
        let standing = Field::new(phrase!("term", "任期"), standing);
        let log = Field::new(phrase!("log", "日志"), terms(&server.disk.log));
        let commit = Field::new(phrase!("committed to", "已提交到"), server.commit);
        let mut state = vec![now, commit.clone()];
        state.push(Field::new(phrase!("known leader", "已知的领导者"), or_dash(server.leader)));
        state.extend(disk(&server.disk).into_iter().skip(1));
        if let (Role::Leader { next, matched }, Some(me)) = (&server.role, server.leader) {
            let followers = || server.members(n).all().iter().filter(move |p| *p != me);
            let by_follower = |indexes: &[u32]| {
                row(followers().map(|p| format!("{p}: {}", indexes[p.0 as usize])), ", ")
            };
            state.push(Field::new(phrase!("nextIndex", "下一个索引 nextIndex"), by_follower(next)));
            state.push(Field::new(
                phrase!("matchIndex", "已匹配索引 matchIndex"),
                by_follower(matched),
            ));
        }
        if server.rules.reads.is_some() {
            state.extend(server.client.portrait(&server.store, language));
        }
        let votes = match &server.role {
            Role::Candidate { votes, .. } | Role::Asking { votes } => Some(*votes),
            _ => None,
        };
        let title = phrase!("votes", "得票");
        Portrait {
            glance: vec![standing, log, commit],
            state,
            stable: disk(stable),
            gathering: votes.map(|votes| {
                run::gathering(
                    title,
                    votes.iter(),
                    server.members(n).now.len() / 2 + 1,
                    None,
                    language,
                )
            }),
            decided: None,
            clock: None,
        }
    }

    fn kind_of(&self, message: &Message) -> usize {
        match message {
            Message::RequestVote { .. } => 0,
            Message::Vote { .. } => 1,
            Message::Append { entries, .. } if !entries.is_empty() => 2,
            Message::Append { .. } => 3,
            Message::Appended { .. } => 4,
            Message::PreVote { .. } => 5,
            Message::PreVoted { .. } => 6,
            Message::TimeoutNow { .. } => 7,
            Message::RequestSuccession { .. } => 0,
            Message::Confirm { .. } => 8,
            Message::Confirmed { .. } => 9,
            Message::Install { .. } => 10,
            Message::Ask(_) => 11,
            Message::Done { .. } => 12,
            Message::Elsewhere { .. } => 13,
        }
    }

    fn message(&self, message: &Message, language: Language) -> String {
        let term = message.term().unwrap_or_default();
        match message {
            Message::RequestVote { last, .. } | Message::RequestSuccession { last, .. } => {
                let last = place(*last, language);
                say!(language, "term {term}, log up to {last}", "任期 {term}，日志到{last}")
            }
            Message::Vote { granted: true, .. } => {
                say!(language, "yes, term {term}", "同意，任期 {term}")
            }
            Message::Vote { .. } => say!(language, "no, term {term}", "拒绝，任期 {term}"),
            Message::Append { previous, entries, .. } => {
                let after = place(*previous, language);
                match entries.len() {
                    0 => {
                        say!(language, "term {term}, after {after}", "任期 {term}，接在{after}之后")
                    }
                    1 if entries[0].content == Content::Empty => say!(
                        language,
                        "term {term}, an empty entry after {after}",
                        "任期 {term}，把空条目接在{after}之后"
                    ),
                    1 => {
                        let what = content(entries[0], language);
                        let put = spaced(&spaced("把", &what), "接在");
                        say!(
                            language,
                            "term {term}, {what} after {after}",
                            "任期 {term}，{put}{after}之后"
                        )
                    }
                    count => say!(
                        language,
                        "term {term}, {count} entries after {after}",
                        "任期 {term}，把 {count} 个条目接在{after}之后"
                    ),
                }
            }
            Message::Appended { answer: Answer::Matches(index), .. } => {
                say!(
                    language,
                    "same up to {index}, term {term}",
                    "到 {index} 为止一致，任期 {term}"
                )
            }
            Message::Appended { .. } => say!(language, "no, term {term}", "拒绝，任期 {term}"),
            Message::PreVote { term, last } => {
                let last = place(*last, language);
                say!(
                    language,
                    "would you vote in term {term}? log up to {last}",
                    "任期 {term} 会投给我吗？日志到{last}"
                )
            }
            Message::PreVoted { term, granted: true } => {
                say!(language, "would vote in term {term}", "任期 {term} 会投给你")
            }
            Message::PreVoted { .. } => {
                say!(language, "would not, term {term}", "不会，任期 {term}")
            }
            Message::TimeoutNow { .. } => {
                say!(language, "stand for election now, term {term}", "现在就参选，任期 {term}")
            }
            Message::Confirm { round, .. } => {
                say!(language, "term {term}, round {round}", "任期 {term}，第 {round} 轮")
            }
            Message::Confirmed { round, .. } => {
                say!(language, "round {round}, term {term}", "第 {round} 轮，任期 {term}")
            }
            Message::Install { last, .. } => {
                let last = place(*last, language);
                say!(language, "all up to {last}", "到{last}为止的全部状态")
            }
            Message::Ask(request) => service::asked(*request, language),
            Message::Done { number, value } => service::answered(*number, *value, language),
            Message::Elsewhere { leader, .. } => service::sent_on(*leader, language),
        }
    }

    fn mark(&self, message: &Message) -> Option<Value> {
        match message {
            Message::Append { entries, .. } => entries.iter().rev().find_map(Entry::command),
            Message::Ask(request) => request.writes,
            _ => None,
        }
    }

    fn timer(&self, timer: Timer) -> Phrase {
        match timer {
            Timer::Election => phrase!("stand for election", "参选"),
            Timer::Heartbeat => phrase!("heartbeat", "心跳"),
            Timer::Silence => phrase!("hears no leader", "听不到领导者"),
            Timer::Quorum => phrase!("count who answers", "清点应答者"),
            Timer::Lease => phrase!("end of the lease", "租约到期"),
            Timer::Transfer => phrase!("give up handing over", "放弃移交"),
            Timer::Next => phrase!("next operation", "下一次操作"),
            Timer::Again => phrase!("asking again", "再次询问"),
        }
    }

    fn input(&self, p: ProcessId, input: &Input, language: Language) -> String {
        match input {
            Input::Command(value) => service::given(p, *value, language),
            Input::Transfer(to) => {
                say!(language, "{p} is to hand over to {to}", "要求 {p} 移交给 {to}")
            }
            Input::Add(new) => say!(language, "{p} is to add {new}", "要求 {p} 加入 {new}"),
            Input::Remove(old) => say!(language, "{p} is to remove {old}", "要求 {p} 移除 {old}"),
            Input::Replace(old) => {
                say!(language, "{p} is to replace {old}", "要求 {p} 换下 {old}")
            }
            Input::Client(input) => access::asked(p, *input, language),
        }
    }

    fn output(&self, _: ProcessId, notice: &Notice, language: Language) -> Option<String> {
        notice.told(language)
    }

    fn marks_correction(&self, notice: &Notice) -> bool {
        *notice == Notice::Corrected
    }

    fn warnings(&self, settings: &Settings, n: u32, language: Language) -> Vec<String> {
        let logs = given::read(settings.text(&LOGS));
        let members = rules(settings).members.min(n);
        let warning = given::surplus(&logs, n, language);
        Vec::from_iter(warning.or_else(|| impossible_election(&logs, members, language)))
    }

    fn settles(&self, notice: &Notice) -> Option<Value> {
        notice.settles()
    }

    fn ledger(&self, all: &dyn GlobalState<Server>, language: Language) -> Option<LedgerView> {
        let servers: Vec<(ProcessId, &Server)> =
            all.ids().map(|p| (p, all.slot(p).process)).collect();
        let newest = &servers.iter().max_by_key(|(_, it)| (it.leads(), it.disk.term))?.1.disk;
        let cell = |server: &Server, index: u32| {
            let entry = server.disk.log.get(index)?;
            let differs = newest.log.get(index).is_some_and(|other| other != entry);
            Some(Cell {
                number: entry.term,
                what: content(entry, language),
                mark: entry.command(),
                is_committed: index <= server.commit,
                note: differs.then_some(DIFFERS),
            })
        };
        let logs = servers.iter().map(|(p, server)| {
            let (part, term) = (part(server, language), server.disk.term);
            Log {
                p: *p,
                part: say!(language, "{part}, term {term}", "{part}，任期 {term}"),
                leads: server.leads(),
                length: server.disk.log.length(),
                cell: Box::new(|index| cell(server, index)),
            }
        });
        Some(logs::side_by_side(phrase!("term", "任期"), &logs.collect::<Vec<_>>(), language))
    }

    fn account(&self, all: &dyn GlobalState<Server>, language: Language) -> Option<AccountView> {
        let questions = [who_could_win(all, language), what_could_be_lost(all, language)];
        Some(logs::account(questions, language))
    }

    fn reason(&self, reason: &Reason, language: Language) -> String {
        match reason {
            Reason::Stale(term) => {
                say!(
                    language,
                    "this is an answer of term {term}, which is over",
                    "这是任期 {term} 的应答，那个任期已经过去"
                )
            }
            Reason::NoCandidate => say!(language, "it asks for no votes any more", "它已不再拉票"),
            Reason::Loyal => say!(
                language,
                "it leads or hears a leader, and listens to nobody else",
                "它是领导者或听得到领导者，不理会别人拉票"
            ),
            Reason::Leaves(to) => {
                say!(language, "it is handing over to {to}", "它正在移交给 {to}")
            }
            Reason::NotYet => say!(
                language,
                "it has to commit the last change, and an entry of its own term, first",
                "它必须先提交上一次变更和一个自己任期的条目"
            ),
            Reason::NoChange => {
                say!(language, "that would change nothing", "这不会改变什么")
            }
            Reason::OtherPreVote(term) => say!(
                language,
                "this pre-vote is for term {term}, and it now asks about another",
                "这是对任期 {term} 的预投票，而它现在询问的是另一个任期"
            ),
            Reason::InTerm(term) => {
                say!(language, "it is already in term {term}", "它已处于任期 {term}")
            }
            Reason::Voted(p) => {
                say!(language, "it has voted for {p} in this term", "它在本任期已投票给 {p}")
            }
            Reason::NewerLog(last) => {
                let last = place(*last, language);
                say!(
                    language,
                    "its log is more up to date (it ends with {last})",
                    "它的日志更新（最后是{last}）"
                )
            }
            Reason::HasLeader => say!(
                language,
                "it leads or has recently heard from a leader",
                "它是领导者，或刚收到过领导者的消息"
            ),
            Reason::Lacks(entry, found) => {
                let entry = place(*entry, language);
                match found {
                    Some(term) => say!(
                        language,
                        "it lacks {entry} (its entry at that index is of term {term})",
                        "它没有{entry}（它在该索引处的条目属于任期 {term}）"
                    ),
                    None => say!(
                        language,
                        "it lacks {entry} (its log is shorter)",
                        "它没有{entry}（它的日志更短）"
                    ),
                }
            }
            Reason::Client(why) => why.told(language),
            Reason::NoLeader(leader) => service::no_leader(*leader, language),
        }
    }
}
