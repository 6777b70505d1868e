//! Describes the state of a Paxos process.

use super::messages::{Disk, Vote};
use super::process::{PaxosProcess, ProposerState};
use bivalent_engine::check::{Ballot, Value};
use bivalent_engine::run::{self, ProcessSummary, StateEntry};
use bivalent_engine::sim::ProcessSet;
use bivalent_wire::words::{Language, Phrase, list, or_dash};
use bivalent_wire::{QuorumProgress, phrase, say};

const LAST_TRIED: Phrase = phrase!("last tried", "最近使用的轮次");
const PROMISED: Phrase = phrase!("promised", "已承诺");
const ACCEPTED: Phrase = phrase!("accepted", "已接受");
const CHOSEN: Phrase = phrase!("chosen", "已选定");
const OUTCOME: Phrase = phrase!("outcome", "结果");
const OWN_VALUE: Phrase = phrase!("own value", "自己的值");
const WANTS: Phrase = phrase!("wants", "希望的值");
const BALLOT: Phrase = phrase!("ballot", "当前轮次");

pub fn summary(process: &PaxosProcess, stable: &Disk, language: Language) -> ProcessSummary {
    let mut state = disk_entries(&process.disk, language);
    state.push(StateEntry::of_value(OWN_VALUE, process.own_value).with_name(WANTS));
    let ballot =
        describe_ballot(&process.proposer, |it| it.to_string(), |it| it.to_string(), language);
    state.push(StateEntry::new(BALLOT, ballot));
    if let Some(leader) = process.leader {
        let entry = StateEntry::new(phrase!("distinguished proposer", "主提案者"), leader);
        state.push(entry.with_name(phrase!("distinguished", "主提案者")));
    }
    ProcessSummary {
        highlights: highlight(process, stable, language).into_iter().collect(),
        state,
        stable: disk_entries(stable, language),
        quorum: quorum_progress(process, language),
        decided: stable.outcome,
    }
}

/// Returns the furthest that a process has come: its decision, vote, promise or own value.
fn highlight(process: &PaxosProcess, stable: &Disk, language: Language) -> Option<StateEntry> {
    Some(if stable.outcome.is_some() {
        StateEntry::of_value(phrase!("decided", "已决定"), stable.outcome)
    } else if process.disk.accepted.is_some() {
        vote_entry(phrase!("voted", "投给"), process.disk.accepted, language)
    } else if let Some(ballot) = process.disk.promised {
        StateEntry::new(PROMISED, ballot)
    } else {
        StateEntry::of_value(phrase!("wants", "想提议"), Some(process.own_value?))
    })
}

fn vote_entry(title: Phrase, vote: Option<Vote>, language: Language) -> StateEntry {
    let text = vote.map(|Vote { ballot, value }| {
        say!(language, "{value} in {ballot}", "{value}（第 {ballot} 轮）")
    });
    StateEntry::new(title, or_dash(text)).with_proposed_value(vote.map(|vote| vote.value))
}

fn disk_entries(disk: &Disk, language: Language) -> Vec<StateEntry> {
    vec![
        StateEntry::new(phrase!("ballot counter", "轮次计数器"), disk.last_tried)
            .with_name(LAST_TRIED),
        StateEntry::new(PROMISED, or_dash(disk.promised)),
        vote_entry(ACCEPTED, disk.accepted, language),
        StateEntry::of_value(CHOSEN, disk.outcome).with_name(OUTCOME),
    ]
}

fn describe_ballot(
    attempt: &ProposerState,
    write_ballot: fn(Ballot) -> String,
    write_value: fn(Value) -> String,
    language: Language,
) -> String {
    let voters = |who: ProcessSet| or_dash((!who.is_empty()).then(|| list(language, who.iter())));
    match *attempt {
        ProposerState::Idle => say!(language, "none", "无"),
        ProposerState::Preparing { ballot, promises, .. } => {
            let (ballot, who) = (write_ballot(ballot), voters(promises));
            say!(language, "{ballot}, promises: {who}", "第 {ballot} 轮，承诺：{who}")
        }
        ProposerState::Proposing { ballot, value, votes, .. } => {
            let (ballot, value, who) = (write_ballot(ballot), write_value(value), voters(votes));
            say!(
                language,
                "{ballot} for {value}, votes: {who}",
                "第 {ballot} 轮，值 {value}，得票：{who}"
            )
        }
    }
}

fn quorum_progress(process: &PaxosProcess, language: Language) -> Option<QuorumProgress> {
    let quorums = process.config.quorums;
    let (title, have, need, mark) = match process.proposer {
        ProposerState::Idle => return None,
        ProposerState::Preparing { promises, highest_vote, .. } => {
            let adopted = highest_vote.map(|vote| vote.value);
            (phrase!("promises", "承诺"), promises, quorums.promises, adopted)
        }
        ProposerState::Proposing { votes, value, .. } => {
            (phrase!("votes", "得票"), votes, quorums.votes, Some(value))
        }
    };
    Some(run::quorum_progress(title, have.iter(), need, mark, language))
}

/// Returns the state in the notation of published scripts, where a ballot is `round.process`, a
/// value is a number and a vote is `2.1: 3`.
pub fn script_entries(process: &PaxosProcess, language: Language) -> Vec<StateEntry> {
    let pair = |ballot: Ballot| format!("{}.{}", ballot.round, ballot.leader.0);
    let vote = |Vote { ballot, value }| format!("{}: {}", pair(ballot), value.0);
    let disk = &process.disk;
    let proposer = match process.proposer {
        ProposerState::Preparing { ballot, .. } => {
            Some(StateEntry::new(phrase!("prepares", "正在准备"), pair(ballot)))
        }
        ProposerState::Proposing { ballot, value, .. } => {
            Some(StateEntry::new(phrase!("proposes", "正在提议"), vote(Vote { ballot, value })))
        }
        ProposerState::Idle => (process.own_value.filter(|_| disk.outcome.is_none()))
            .map(|value| StateEntry::new(phrase!("wants", "想提议"), value.0)),
    };
    let ballot = describe_ballot(&process.proposer, pair, |it| it.0.to_string(), language);
    let entries = [
        StateEntry::new(phrase!("last ballot", "最近使用的轮次"), disk.last_tried),
        StateEntry::new(PROMISED, or_dash(disk.promised.map(pair)))
            .with_name(phrase!("promised", "承诺")),
        StateEntry::new(ACCEPTED, or_dash(disk.accepted.map(vote)))
            .with_name(phrase!("accepted", "接受")),
        StateEntry::new(CHOSEN, or_dash(disk.outcome.map(|it| it.0))).with_name(OUTCOME),
        StateEntry::new(OWN_VALUE, or_dash(process.own_value.map(|it| it.0))).with_name(WANTS),
        StateEntry::new(BALLOT, ballot),
    ];
    proposer.into_iter().chain(entries).collect()
}
