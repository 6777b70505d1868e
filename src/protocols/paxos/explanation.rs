//! Says why a Paxos process acted as it did in a step, and what it still waits for.

use super::messages::{Disk, Message, Timer, Vote};
use super::process::{PaxosProcess, ProposerState};
use crate::shared::tally::tally;
use bivalent_engine::check::{Ballot, ConsensusEvent};
use bivalent_engine::run::{Transition, Trigger};
use bivalent_wire::words::{Language, list};
use bivalent_wire::{phrase, say};

pub fn of_step(transition: &Transition<'_, PaxosProcess>) -> Option<String> {
    let Transition { step, before, after, language, .. } = *transition;

    // The event line already has the reason for ignoring an event.
    if step.is_ignored {
        return None;
    }

    match step.trigger {
        Trigger::Message(from, message) => match *message {
            Message::Prepare(_) => Some(promise(before.disk.accepted, language)),
            Message::Promise(_, vote) => count_promises(transition, vote),
            Message::Accept(ballot, _) => Some(vote(before, ballot, language)),
            Message::Accepted(ballot, value) => count_votes(transition, Vote { ballot, value }),
            Message::Chosen(_, value, _) => Some(say!(
                language,
                "{from} has counted the votes for {value}.",
                "{from} 已经统计过投给 {value} 的票。"
            )),
            Message::Heartbeat | Message::Forward(_) => None,
        },
        Trigger::Timer(Timer::Retry) => retry(before, language),
        Trigger::Timer(Timer::Election) => Some(say!(
            language,
            "The heartbeats of a higher process have not come in time.",
            "它没有按时收到编号更大的进程的心跳。"
        )),
        Trigger::Restart => Some(recovered(after.disk, language)),
        _ => None,
    }
}

fn promise(last_vote: Option<Vote>, language: Language) -> String {
    match last_vote {
        Some(Vote { ballot, value }) => say!(
            language,
            "It holds no higher promise, and reports its vote for {value} in ballot {ballot}.",
            "它没有更高的承诺，并报告自己在第 {ballot} 轮投给过 {value}。"
        ),
        None => say!(
            language,
            "It holds no higher promise, and has no vote to report.",
            "它没有更高的承诺，也没有可报告的投票。"
        ),
    }
}

fn count_promises(
    &Transition { before, after, language, .. }: &Transition<'_, PaxosProcess>,
    reported: Option<Vote>,
) -> Option<String> {
    if let ProposerState::Preparing { promises, count, .. } = after.proposer {
        let need = after.config.quorums.promises;
        return Some(tally((count, need), phrase!("promises", "个承诺"), promises, language));
    }

    // The step's label says which reported vote is adopted, if there is one.
    let ProposerState::Preparing { highest_vote, .. } = before.proposer else { return None };
    let is_free = highest_vote.or(reported).is_none();
    is_free.then(|| say!(language, "No promise reports a vote.", "收到的承诺里都没有投票记录。"))
}

fn vote(before: &PaxosProcess, ballot: Ballot, language: Language) -> String {
    match before.disk.promised.filter(|promised| *promised > ballot) {
        Some(promised) => say!(
            language,
            "That breaks its promise for ballot {promised}.",
            "这违背了它对第 {promised} 轮的承诺。"
        ),
        None => say!(language, "It holds no higher promise.", "它没有更高的承诺。"),
    }
}

fn count_votes(
    &Transition { step, after, language, .. }: &Transition<'_, PaxosProcess>,
    Vote { ballot, value }: Vote,
) -> Option<String> {
    let need = after.config.quorums.votes;
    let adds_up_ballots = after.config.bug.counts_votes_across_ballots();
    let decided_by = step.outputs.iter().find_map(|output| match output {
        ConsensusEvent::Decided { voters, .. } => Some(*voters),
        _ => None,
    });

    let Some(voters) = decided_by else {
        let (count, voters) = if adds_up_ballots {
            let (_, voters) = after.tally.iter().find(|(other, _)| *other == value)?;
            (voters.len(), *voters)
        } else {
            let ProposerState::Proposing { votes, count, .. } = after.proposer else { return None };
            (count, votes)
        };
        return Some(tally((count, need), phrase!("votes", "票"), voters, language));
    };

    let (count, n, who) = (voters.len(), step.processes, list(language, voters.iter()));
    Some(if adds_up_ballots {
        say!(
            language,
            "Whatever their ballots, it counts votes for {value} from {count} of {n}: {who}.",
            "它不区分轮次，算出 {n} 个接受者中有 {count} 个投给了 {value}：{who}。"
        )
    } else if count < need {
        say!(
            language,
            "It has counted a vote twice: the votes are only from {who}.",
            "它重复计入了一票：这些票只来自 {who}。"
        )
    } else {
        say!(
            language,
            "{value} has the votes of {count} of {n} in ballot {ballot}, which is enough: {who}.",
            "第 {ballot} 轮中，{n} 个接受者里有 {count} 个投给了 {value}，票数已够：{who}。"
        )
    })
}

fn retry(before: &PaxosProcess, language: Language) -> Option<String> {
    let quorums = before.config.quorums;
    let (ballot, count, need, what) = match before.proposer {
        ProposerState::Preparing { ballot, count, .. } => {
            (ballot, count, quorums.promises, phrase!("promises", "个承诺"))
        }
        ProposerState::Proposing { ballot, votes, .. } => {
            (ballot, votes.len(), quorums.votes, phrase!("votes", "票"))
        }
        ProposerState::Idle if before.own_value.is_some() => return None,
        ProposerState::Idle => {
            return Some(say!(
                language,
                "It has no value of its own, and wants to learn whether one was chosen.",
                "它自己没有要提议的值，只想知道是否已有值被选定。"
            ));
        }
    };

    let what = what.say(language);
    Some(say!(
        language,
        "For ballot {ballot}, only {count} of {need} {what} came in time.",
        "第 {ballot} 轮需要 {need} {what}，按时到达的只有 {count} {what}。"
    ))
}

pub(super) fn recovered(disk: Disk, language: Language) -> String {
    let promise = match disk.promised {
        Some(ballot) => say!(language, "a promise for ballot {ballot}", "有第 {ballot} 轮的承诺"),
        None => say!(language, "no promise", "没有承诺"),
    };
    let vote = match disk.accepted {
        Some(Vote { ballot, value }) => say!(
            language,
            "a vote for {value} in ballot {ballot}",
            "有第 {ballot} 轮投给 {value} 的票"
        ),
        None => say!(language, "no vote", "没有投票"),
    };
    say!(language, "Its disk holds {promise}, and {vote}.", "它的磁盘上{promise}，{vote}。")
}
