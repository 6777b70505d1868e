//! Says why a Raft server acted as it did in a step, and what it still waits for.

use super::log::Log;
use super::messages::{AppendResult, Entry, Input, LogPosition, Message, Timer};
use super::picture::entry_range;
use super::process::{Role, Server};
use super::rules::concedes;
use crate::shared::tally::tally;
use bivalent_engine::run::{Explanation, Transition, Trigger};
use bivalent_engine::sim::{ProcessId, ProcessSet};
use bivalent_wire::words::{Language, Phrase, list};
use bivalent_wire::{phrase, say};

pub fn of_step(transition: &Transition<'_, Server>) -> Explanation {
    let step = transition.step;
    match step.trigger {
        Trigger::Message(from, message) => {
            let mut explanation = of_message(transition, from, message);
            if concedes(step) {
                explanation.reasons.insert(0, lost_election(transition, from));
            }
            explanation
        }
        Trigger::Timer(timer) => Explanation::because(of_timer(transition, timer)),
        Trigger::Input(Input::Command(_)) => Explanation::because(new_entry(transition)),
        Trigger::Restart => Explanation::because([recovered(transition)]),
        _ => Explanation::default(),
    }
}

fn of_message(
    transition: &Transition<'_, Server>,
    from: ProcessId,
    message: &Message,
) -> Explanation {
    let Transition { step, before, after, language, .. } = *transition;
    let own_term = before.disk.current_term;
    let term = message.term().unwrap_or(own_term);

    // The event line already has the reason for turning a message down.
    if step.is_rejected && term < own_term {
        let sender =
            say!(language, "{from} sent it in term {term}.", "{from} 发出它时处于任期 {term}。");
        return Explanation::because([sender]);
    }
    let is_reply = matches!(
        message,
        Message::RequestVoteReply { .. }
            | Message::AppendEntriesReply { .. }
            | Message::PreVoteReply { .. }
    );
    if is_reply && term > own_term {
        return Explanation::because([say!(
            language,
            "The reply shows that a later term has begun.",
            "这个应答表明更高的任期已经开始。"
        )]);
    }
    if step.is_ignored || step.is_rejected {
        return Explanation::default();
    }

    match message {
        Message::RequestVote { last_log, .. } | Message::RequestTransferVote { last_log, .. } => {
            vote(transition, from, *last_log)
        }
        Message::RequestVoteReply { .. } | Message::PreVoteReply { .. } => {
            Explanation::because(count_votes(transition, from))
        }
        Message::AppendEntries { prev_log, entries, leader_commit, .. } => {
            let log = append(transition, *prev_log, entries);
            let commit = learned_commit(transition, *leader_commit);
            Explanation::because([log].into_iter().chain(commit))
        }
        Message::AppendEntriesReply { result: AppendResult::Success(_), .. } => {
            count_copies(transition, from).unwrap_or_default()
        }
        Message::AppendEntriesReply { .. } => go_back(transition, from).unwrap_or_default(),
        Message::PreVote { .. } => Explanation::because([say!(
            language,
            "It would vote for {from}, whose log is not behind its own.",
            "它愿意投给 {from}，因为对方的日志不比自己的旧。"
        )]),
        Message::ClientRequest(_) if !after.is_leader() => Explanation::because([say!(
            language,
            "Only the leader serves requests.",
            "只有领导者才处理请求。"
        )]),
        Message::ClientRequest(_) => Explanation::because(new_entry(transition)),
        _ => Explanation::default(),
    }
}

fn of_timer(transition: &Transition<'_, Server>, timer: Timer) -> Option<String> {
    let Transition { step, before, after, language, .. } = *transition;

    match timer {
        Timer::Election if !step.sent.is_empty() => Some(timed_out(before, language)),
        Timer::Heartbeat => heartbeats(transition),
        Timer::CheckQuorum if before.is_leader() && !after.is_leader() => {
            Some(lost_quorum(language))
        }
        Timer::ClientRetry if !step.sent.is_empty() => Some(say!(
            language,
            "Its client has no result yet, and tries the next server.",
            "它的客户端还没有得到结果，改试下一台服务器。"
        )),
        _ => None,
    }
}

/// Says why a server starts an election. `before` is the server before its timeout.
pub fn timed_out(before: &Server, language: Language) -> String {
    match before.is_campaigning() {
        true => say!(
            language,
            "Its last attempt did not get a majority in time.",
            "它上一次竞选没能按时得到多数派的票。"
        ),
        false => {
            say!(language, "It has heard from no leader in time.", "它没有按时收到领导者的消息。")
        }
    }
}

/// Says why CheckQuorum makes a leader step down.
pub fn lost_quorum(language: Language) -> String {
    say!(
        language,
        "No majority has replied since its last check.",
        "自上次检查以来，应答的服务器不到多数派。"
    )
}

pub fn recovered(&Transition { after, language, .. }: &Transition<'_, Server>) -> String {
    let disk = &after.disk;
    let term = disk.current_term;
    let vote = match disk.voted_for {
        Some(p) => say!(language, "a vote for {p}", "投给了 {p}"),
        None => say!(language, "no vote", "没有投票"),
    };
    let log = match disk.log.length() {
        0 => say!(language, "an empty log", "日志为空"),
        last => say!(language, "a log up to entry {last}", "日志写到第 {last} 条"),
    };
    say!(
        language,
        "Its disk holds term {term}, {vote} and {log}.",
        "磁盘上的记录是：任期 {term}，{vote}，{log}。"
    )
}

// Elections

fn vote(
    &Transition { after, language, .. }: &Transition<'_, Server>,
    candidate: ProcessId,
    last_log: LogPosition,
) -> Explanation {
    let disk = &after.disk;
    let term = disk.current_term;
    let reason = if last_log < disk.log.last() {
        say!(
            language,
            "It does so although {candidate}'s log is behind its own.",
            "尽管 {candidate} 的日志比自己的旧，它仍然投了票。"
        )
    } else {
        say!(
            language,
            "It remembers no other vote in term {term}, and {candidate}'s log is not behind its own.",
            "它在任期 {term} 没有投给别人的记录，{candidate} 的日志也不比自己的旧。"
        )
    };

    Explanation {
        actions: vec![say!(language, "votes for {candidate}", "投票给 {candidate}")],
        covers_messages: true,
        ..Explanation::because([reason])
    }
}

fn lost_election(transition: &Transition<'_, Server>, leader: ProcessId) -> String {
    let Transition { after, language, .. } = *transition;
    let term = after.disk.current_term;
    say!(
        language,
        "It gives up its campaign, because {leader} has already won term {term}.",
        "{leader} 已经赢得任期 {term} 的选举，所以它放弃竞选。"
    )
}

fn count_votes(transition: &Transition<'_, Server>, voter: ProcessId) -> Option<String> {
    let Transition { step, before, after, language, .. } = *transition;
    let members = before.members(step.processes);
    let waiting = |votes: ProcessSet, what: Phrase| {
        // One number cannot describe the two majorities of a membership change.
        if members.old.is_some() {
            return say!(
                language,
                "It needs majorities of both the old and the new members.",
                "它需要同时得到新旧两组成员的多数派。"
            );
        }
        let votes = votes.intersection(members.current);
        tally((votes.len(), members.current.len() / 2 + 1), what, votes, language)
    };

    match (&before.role, &after.role) {
        (Role::Candidate { .. }, Role::Candidate { votes, .. }) => {
            Some(waiting(*votes, phrase!("votes", "票")))
        }
        (_, Role::PreCandidate { votes }) => {
            Some(waiting(*votes, phrase!("pre-votes", "张预选票")))
        }
        (Role::Candidate { votes, .. }, Role::Leader { .. })
        | (Role::PreCandidate { votes }, Role::Candidate { .. }) => {
            let mut votes = *votes;
            votes.insert(voter);
            let votes = votes.intersection(members.voters());
            let (count, n) = (votes.len(), members.voters().len());
            let who = list(language, votes.iter());
            Some(say!(
                language,
                "It counts the support of {count} of {n} servers: {who}.",
                "按它的统计，{n} 台服务器中有 {count} 台支持它：{who}。"
            ))
        }
        _ => None,
    }
}

// Replication at a follower

/// Returns the first index whose entry a step has overwritten or deleted. Entries that the step has
/// moved into a snapshot are not lost.
pub fn first_lost_index(old: &Log, new: &Log) -> Option<u32> {
    let kept = old.common_prefix_end(new, 0);
    (kept < old.length()).then_some(kept + 1)
}

/// Says what an accepted AppendEntries has done to the log.
fn append(transition: &Transition<'_, Server>, prev_log: LogPosition, entries: &[Entry]) -> String {
    let Transition { before, after, language, .. } = *transition;
    let (old, new) = (&before.disk.log, &after.disk.log);

    if let Some(first) = first_lost_index(old, new) {
        let lost = entry_range(first, old.length(), language);
        return match new.get(first) {
            Some(Entry { term, .. }) => say!(
                language,
                "It overwrites {lost} of its log, because the leader's entry {first} is of term {term}.",
                "它覆盖了自己日志中的{lost}，因为领导者的条目 {first} 属于任期 {term}。"
            ),
            None => say!(
                language,
                "It deletes {lost} of its log, although there is no conflict.",
                "虽然没有冲突，它却删除了自己日志中的{lost}。"
            ),
        };
    }

    if new.length() > old.length() {
        let added = entry_range(old.length() + 1, new.length(), language);
        return match prev_log.index {
            0 => say!(language, "It adds {added} to its log.", "它在日志中追加{added}。"),
            prev => say!(
                language,
                "The logs agree up to entry {prev}, so it adds {added}.",
                "双方日志到条目 {prev} 都一致，于是它追加{added}。"
            ),
        };
    }

    if entries.is_empty() {
        say!(language, "That restarts its election timer.", "它的选举定时器因此重新计时。")
    } else {
        say!(language, "Its log already has all of that.", "这些条目它的日志里都已经有了。")
    }
}

fn learned_commit(transition: &Transition<'_, Server>, leader_commit: u32) -> Option<String> {
    let Transition { before, after, language, .. } = *transition;
    (after.commit_index > before.commit_index).then(|| {
        say!(
            language,
            "The leader has committed up to entry {leader_commit}.",
            "领导者已提交到条目 {leader_commit}。"
        )
    })
}

// Replication at the leader

fn new_entry(transition: &Transition<'_, Server>) -> Option<String> {
    let Transition { before, after, language, .. } = *transition;
    let index = after.disk.log.length();
    let is_waiting = index > before.disk.log.length() && index > after.commit_index;
    is_waiting.then(|| {
        say!(
            language,
            "It adds entry {index} to its log, and waits for a majority to store it.",
            "它在日志中追加条目 {index}，等待多数派存下它。"
        )
    })
}

fn heartbeats(&Transition { step, language, .. }: &Transition<'_, Server>) -> Option<String> {
    let mut behind = ProcessSet::default();
    for (to, message) in &step.sent {
        if matches!(message, Message::AppendEntries { entries, .. } if !entries.is_empty()) {
            behind.insert(*to);
        }
    }

    let who = list(language, behind.iter());
    (!step.sent.is_empty()).then(|| match behind.is_empty() {
        true => say!(
            language,
            "Its messages keep the followers from starting an election.",
            "它靠这些消息阻止跟随者发起选举。"
        ),
        false => say!(
            language,
            "It still waits for its entries to be confirmed by {who}.",
            "尚未确认全部条目的还有 {who}。"
        ),
    })
}

/// Explains a successful reply: what it commits, or why it commits nothing.
fn count_copies(transition: &Transition<'_, Server>, follower: ProcessId) -> Option<Explanation> {
    let Transition { step, before, after, language, .. } = *transition;
    let members = before.members(step.processes);

    // A leader that commits its own removal steps down, and forgets `matchIndex`.
    let leader = if after.is_leader() { after } else { before };
    let Role::Leader { match_index, .. } = &leader.role else { return None };
    let holders = |index: u32| -> ProcessSet {
        let is_known = |p: &ProcessId| *p == step.process || (*p == follower && !after.is_leader());
        let has_entry = |p: &ProcessId| is_known(p) || match_index[p.0 as usize] >= index;
        members.voters().iter().filter(has_entry).collect()
    };
    let count = |index: u32| {
        let (count, n) = (holders(index).len(), members.voters().len());
        let who = list(language, holders(index).iter());
        say!(
            language,
            "By its count, entry {index} is on {count} of {n} servers: {who}.",
            "按它的统计，{n} 台服务器中有 {count} 台存有条目 {index}：{who}。"
        )
    };

    let committed = after.commit_index;
    if committed > before.commit_index {
        let entries = entry_range(before.commit_index + 1, committed, language);
        let applies = match committed - before.commit_index {
            1 => say!(language, "applies it", "随即执行"),
            _ => say!(language, "applies them", "随即执行"),
        };
        return Some(Explanation {
            actions: vec![say!(language, "commits {entries}", "提交{entries}"), applies],
            ..Explanation::because([count(committed)])
        });
    }

    let index = match_index[follower.0 as usize].min(after.disk.log.length());
    let term = after.disk.current_term;
    let reasons = if index == 0 {
        vec![say!(language, "The reply confirms no entry.", "这个应答没有确认任何条目。")]
    } else if index <= committed {
        vec![say!(language, "Entry {index} is already committed.", "条目 {index} 此前已经提交。")]
    } else if !members.is_quorum(holders(index)) {
        vec![count(index), say!(language, "It waits for more.", "它还要继续等待。")]
    } else if after.disk.log.position_at(index).term < term {
        vec![say!(
            language,
            "A majority stores entry {index}, but it is of an earlier term. Only an entry of term {term} can commit it.",
            "多数派存有条目 {index}，但它属于更早的任期，只能随任期 {term} 的条目一起提交。"
        )]
    } else {
        return None;
    };
    Some(Explanation::because(reasons))
}

/// Explains the leader's answer to a rejected AppendEntries.
fn go_back(transition: &Transition<'_, Server>, follower: ProcessId) -> Option<Explanation> {
    let Transition { step, before, language, .. } = *transition;
    let Message::AppendEntries { prev_log, entries, .. } = step.messages().next()? else {
        return None;
    };
    let Role::Leader { next_index, .. } = &before.role else { return None };
    if entries.is_empty() {
        return None;
    }

    let first = prev_log.index + 1;
    let moves = match first < next_index[follower.0 as usize] {
        true => say!(language, "goes back", "回退"),
        false => say!(language, "tries again", "再试一次"),
    };
    let entries = entry_range(first, prev_log.index + entries.len() as u32, language);
    Some(Explanation {
        actions: vec![moves, say!(language, "sends {entries}", "发送{entries}")],
        covers_messages: true,
        ..Explanation::because([say!(
            language,
            "It is looking for the last entry on which their logs agree.",
            "它在寻找双方日志一致的最后一个条目。"
        )])
    })
}
