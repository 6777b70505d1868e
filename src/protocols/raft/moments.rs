//! The moments of Raft, from which the chapters of a recovery are chosen.
//!
//! A chapter stands beside a picture of the present, and a message can be much older. A moment that
//! speaks of a message's sender therefore looks at that sender as it is now.

use super::explanation::{first_lost_index, lost_quorum, recovered, timed_out};
use super::messages::{EntryPayload, Input, Message, Timer};
use super::picture::entry_range;
use super::process::Server;
use bivalent_engine::check::can_hear_from;
use bivalent_engine::run::{Moment, MomentKind, Transition, Trigger};
use bivalent_engine::sim::{GlobalState, ProcessId};
use bivalent_wire::say;
use bivalent_wire::words::spell_count;

const ELECTION: &[&str] = &["request-vote", "vote", "pre-vote", "pre-voted"];
const APPENDS: &[&str] = &["append", "heartbeat", "install"];
const REPLICATION: &[&str] = &["append", "heartbeat", "install", "appended"];
const WITH_TERMS: &[&str] = &["request-vote", "vote", "append", "heartbeat", "appended"];

const OVERWRITES: MomentKind = MomentKind::new(1, "append", REPLICATION, REPLICATION);
const STEPS_DOWN: MomentKind = MomentKind::new(2, "term", WITH_TERMS, WITH_TERMS);
const REFUSES_OLD_LOG: MomentKind = MomentKind::new(3, "vote", ELECTION, ELECTION);
const WINS: MomentKind = MomentKind::new(4, "win", ELECTION, APPENDS);
const TIMES_OUT: MomentKind = MomentKind::new(5, "campaign", WITH_TERMS, ELECTION);
const REJECTS_GAP: MomentKind = MomentKind::new(6, "append", REPLICATION, REPLICATION);
const LACKS_MAJORITY: MomentKind = MomentKind::new(7, "commit", APPENDS, APPENDS);
const RETRIES: MomentKind = MomentKind::new(8, "campaign", ELECTION, ELECTION).retry();
const REJECTS_OLD_TERM: MomentKind = MomentKind::new(9, "term", APPENDS, REPLICATION);
const REFUSES_SECOND_VOTE: MomentKind = MomentKind::new(10, "vote", ELECTION, ELECTION);
const RESTARTS: MomentKind = MomentKind::new(11, "remember", APPENDS, APPENDS);
const CATCHES_UP: MomentKind = MomentKind::new(12, "replicate", REPLICATION, REPLICATION).routine();

/// A leader that steps down for lack of replies follows no listed rule.
const GIVES_UP: MomentKind = MomentKind { rule: "", ..STEPS_DOWN };

/// Returns the moments of a step.
pub fn of_step(transition: &Transition<'_, Server>) -> Vec<Moment> {
    let Transition { step, all, language, .. } = *transition;
    let of_trigger = match step.trigger {
        Trigger::Message(from, Message::RequestVote { term, .. }) if step.is_rejected => {
            refusal(transition, from, *term)
        }
        Trigger::Message(from, Message::AppendEntries { term, leader_commit, .. }) => {
            let still_leads = unless_down(all, from)
                .is_some_and(|sender| sender.is_leader() && sender.disk.current_term == *term);
            match (step.is_rejected, still_leads) {
                (true, true) => Some(rejection(transition, from, *term)),
                (true, false) => None,
                (false, true) => {
                    overwrite(transition, None).or_else(|| catching_up(transition, *leader_commit))
                }
                (false, false) => overwrite(transition, Some(from)),
            }
        }
        Trigger::Timer(Timer::Election) => campaign(transition),
        Trigger::Input(Input::Command(_)) => stranded_command(transition),
        Trigger::Restart => {
            Some(Moment::new(&RESTARTS, say!(language, "restarts", "重启"), recovered(transition)))
        }
        _ => None,
    };
    [stepping_down(transition), of_trigger, victory(transition)].into_iter().flatten().collect()
}

/// Returns a server, unless it has crashed.
fn unless_down(all: &dyn GlobalState<Server>, p: ProcessId) -> Option<&Server> {
    let state = all.state_of(p);
    (!state.status.is_down()).then_some(state.process)
}

fn campaign(&Transition { step, before, language, .. }: &Transition<'_, Server>) -> Option<Moment> {
    let (term, is_pre_vote) = step.messages().find_map(|message| match *message {
        Message::RequestVote { term, .. } => Some((term, false)),
        Message::PreVote { term, .. } => Some((term, true)),
        _ => None,
    })?;

    let reason = timed_out(before, language);
    if before.is_campaigning() {
        let predicate =
            say!(language, "tries again, for term {term}", "再次发起选举，竞选任期 {term}");
        return Some(Moment::new(&RETRIES, predicate, reason).in_attempt(term));
    }

    let [one, several] = ["asks", "ask"].map(|asks| match is_pre_vote {
        true => say!(language, "{asks} for pre-votes for term {term}", "为任期 {term} 发起预投票"),
        false => say!(language, "{asks} for votes in term {term}", "发起任期 {term} 的选举"),
    });
    let plural_reason = say!(
        language,
        "They have heard from no leader in time.",
        "它们都没有按时收到领导者的消息。"
    );
    let moment = Moment::new(&TIMES_OUT, one, reason).in_attempt(term);
    Some(moment.with_plural(term, several, plural_reason))
}

/// Tells why a server refuses its vote to one that is still a candidate.
fn refusal(transition: &Transition<'_, Server>, candidate: ProcessId, term: u32) -> Option<Moment> {
    let Transition { step, after, all, language, .. } = *transition;
    let sender = unless_down(all, candidate).filter(|sender| sender.is_campaigning())?;
    if term < after.disk.current_term {
        return None;
    }
    let one = say!(language, "refuses to vote for {candidate}", "拒绝投票给 {candidate}");
    let several = say!(language, "refuse to vote for {candidate}", "都拒绝投票给 {candidate}");

    match after.disk.voted_for.filter(|other| *other != candidate) {
        // That rivals refuse each other is no news.
        Some(other) if other == step.process => None,
        // A vote counts only in its term.
        Some(_) if sender.disk.current_term != term => None,
        Some(other) => {
            let principle = say!(
                language,
                "With one vote each, a term cannot have two leaders.",
                "每台服务器每个任期只投一票，所以选不出两个领导者。"
            );
            let reason = say!(
                language,
                "It has voted for {other}. {principle}",
                "它已经投给了 {other}。{principle}"
            );
            let plural_reason = say!(
                language,
                "They have voted for {other}. {principle}",
                "它们已经投给了 {other}。{principle}"
            );

            let rivals = (u64::from(candidate.0) << 32) | u64::from(other.0);
            let moment = Moment::new(&REFUSES_SECOND_VOTE, one, reason).in_attempt(term);
            Some(moment.with_plural(rivals, several, plural_reason))
        }
        // A slow candidate is often in a later term by now, where the same log keeps it from winning.
        None if sender.disk.log.last() < after.disk.log.last() => {
            let reason = say!(
                language,
                "The log of {candidate} is behind, so it may lack committed entries.",
                "{candidate} 的日志较旧，可能缺少已提交的条目。"
            );
            let moment = Moment::new(&REFUSES_OLD_LOG, one, reason.clone()).in_attempt(term);
            Some(moment.with_plural(candidate.0, several, reason))
        }
        None => None,
    }
}

fn victory(transition: &Transition<'_, Server>) -> Option<Moment> {
    let Transition { step, before, after, language, .. } = *transition;

    if before.is_leader() || !after.is_leader() {
        return None;
    }

    // One number cannot describe the two majorities of a membership change.
    let members = before.members(step.processes);
    let count = if members.old.is_some() || members.current.len() == 1 {
        say!(language, "It has the votes that it needs.", "它已得到所需的票数。")
    } else {
        let n = members.current.len();
        let [votes, n] = [n / 2 + 1, n].map(|count| spell_count(count, language));
        say!(language, "It has {votes} votes of {n}.", "它得到了 {n} 票中的 {votes} 票。")
    };
    let reason = say!(
        language,
        "{count} A server votes only for a candidate whose log is not behind its own.",
        "{count}服务器只投票给日志不比自己旧的候选人。"
    );

    let term = after.disk.current_term;
    let predicate = say!(language, "wins term {term}", "赢得任期 {term} 的选举");
    Some(Moment::new(&WINS, predicate, reason).in_attempt(term))
}

fn stepping_down(transition: &Transition<'_, Server>) -> Option<Moment> {
    let Transition { step, before, after, language, .. } = *transition;

    if !before.is_leader() || after.is_leader() {
        return None;
    }

    let term = after.disk.current_term;
    let (kind, reason) = match step.trigger {
        Trigger::Message(..) if term > before.disk.current_term => (
            &STEPS_DOWN,
            say!(language, "It has seen a later term, {term}.", "它看到了更高的任期 {term}。"),
        ),
        Trigger::Timer(Timer::CheckQuorum) => (&GIVES_UP, lost_quorum(language)),
        _ => return None,
    };
    Some(Moment::new(kind, say!(language, "steps down", "退为跟随者"), reason).in_attempt(term))
}

/// Tells of a command for which the leader can collect no majority in the present network.
fn stranded_command(transition: &Transition<'_, Server>) -> Option<Moment> {
    let Transition { step, after, all, language, .. } = *transition;
    let Trigger::Input(Input::Command(command)) = step.trigger else { return None };
    let leader = step.process;
    let can_answer = |p: &ProcessId| can_hear_from(all, leader, *p, false);
    let has_majority =
        after.members(step.processes).is_quorum(all.ids().filter(can_answer).collect());
    if step.is_ignored || !after.is_leader() || has_majority {
        return None;
    }

    let predicate = say!(
        language,
        "stores command {command}, but cannot commit it",
        "追加了命令 {command}，却无法提交"
    );
    let reason = say!(
        language,
        "It still acts as leader, but no majority can answer it.",
        "它仍认为自己是领导者，但得不到多数派的应答。"
    );
    Some(Moment::new(&LACKS_MAJORITY, predicate, reason).in_attempt(after.disk.current_term))
}

/// Tells why a server rejects an AppendEntries that `leader` sent in `term`.
fn rejection(transition: &Transition<'_, Server>, leader: ProcessId, term: u32) -> Moment {
    let Transition { after, language, .. } = *transition;
    let own_term = after.disk.current_term;
    let [one, several] = ["rejects", "reject"].map(|rejects| {
        say!(language, "{rejects} an AppendEntries from {leader}", "拒绝了 {leader} 的追加请求")
    });
    let (kind, reason) = if term < own_term {
        let reason = say!(
            language,
            "It is from term {term}, and term {own_term} has begun.",
            "这个请求属于任期 {term}，而任期 {own_term} 已经开始。"
        );
        (&REJECTS_OLD_TERM, reason)
    } else {
        let reason = say!(
            language,
            "The logs differ before the new entries, so the leader must start further back.",
            "新条目之前的日志对不上，领导者必须从更早的位置重发。"
        );
        (&REJECTS_GAP, reason)
    };
    Moment::new(kind, one, reason.clone()).in_attempt(term).with_plural(own_term, several, reason)
}

/// Tells of an entry that gives way to the leader's, or to that of a `former_leader`.
fn overwrite(
    &Transition { before, after, language, .. }: &Transition<'_, Server>,
    former_leader: Option<ProcessId>,
) -> Option<Moment> {
    let (old, new) = (&before.disk.log, &after.disk.log);
    let index = first_lost_index(old, new)?;
    let replacement = new.get(index)?;
    let lost = old.get(index).filter(|lost| lost.term != replacement.term)?;

    let predicate = match lost.content {
        EntryPayload::Command(command) => {
            say!(language, "overwrites command {command}", "覆盖了命令 {command}")
        }
        _ => say!(language, "overwrites an entry", "覆盖了一个条目"),
    };
    let reason = match former_leader {
        None => say!(
            language,
            "The leader's entry {index} is different. The old entry was never committed.",
            "领导者的条目 {index} 与它的不同，而旧条目从未提交。"
        ),
        Some(p) => say!(
            language,
            "Entry {index} from {p} is different. The old entry was never committed.",
            "{p} 发来的条目 {index} 与它的不同，而旧条目从未提交。"
        ),
    };
    Some(Moment::new(&OVERWRITES, predicate, reason).in_attempt(after.disk.current_term))
}

/// Tells of a follower that gets entries which were committed without it.
fn catching_up(transition: &Transition<'_, Server>, leader_commit: u32) -> Option<Moment> {
    let Transition { before, after, language, .. } = *transition;
    let (first, last) = (before.disk.log.length() + 1, after.disk.log.length());
    if first > last.min(leader_commit) {
        return None;
    }

    let entries = entry_range(first, last, language);
    let reason = say!(
        language,
        "The leader keeps sending what a follower lacks, here {entries}.",
        "跟随者缺什么，领导者就补发什么，这次是{entries}。"
    );
    let moment = Moment::new(&CATCHES_UP, say!(language, "catches up", "补齐日志"), reason);
    Some(moment.in_attempt(after.disk.current_term))
}
