//! The moments of two-phase commit, from which the chapters of a recovery are chosen.

use super::messages::{AbortCause, CommitOutput, Message, Outcome, TransactionState};
use super::process::{COORDINATOR, CommitProcess};
use bivalent_engine::run::{Moment, MomentKind, Transition, Trigger};
use bivalent_engine::sim::{ProcessId, ProcessSet};
use bivalent_wire::say;
use bivalent_wire::words::{Language, list};

const VOTING: &[&str] = &["prepare", "yes", "no"];
const DECISION: &[&str] = &["commit", "abort"];
const ASKING: &[&str] = &["ask", "commit", "abort"];
const BOTH_PHASES: &[&str] = &["prepare", "yes", "no", "commit", "abort", "acknowledgement"];

const RESTARTS: MomentKind = MomentKind::new(1, "recover", BOTH_PHASES, ASKING);
const PASSES_ON: MomentKind = MomentKind::new(2, "help", &["ask"], DECISION);
const ASKS: MomentKind = MomentKind::new(3, "wait", BOTH_PHASES, &["ask"]).retry();
const DOES_NOT_KNOW: MomentKind = MomentKind::new(4, "help", &["ask"], &["ask"]).retry();
const MISSES_VOTE: MomentKind = MomentKind::new(5, "decide", VOTING, DECISION);
const MISSES_PREPARE: MomentKind = MomentKind::new(6, "wait", VOTING, VOTING);
const REPEATS_COMMIT: MomentKind = MomentKind::new(7, "announce", BOTH_PHASES, DECISION).retry();

/// The most processes whose missing votes a sentence names.
const MAX_NAMED: u32 = 3;

/// Returns the moment of a step, if it has one.
pub fn of_step(transition: &Transition<'_, CommitProcess>) -> Option<Moment> {
    let Transition { step, before, language, .. } = *transition;
    let sent = step.messages().next().copied();
    let abort = step.outputs.iter().find_map(|output| match **output {
        CommitOutput::UnilateralAbort(cause) => Some(cause),
        _ => None,
    });

    match step.trigger {
        Trigger::Restart => restart(step.process, sent, abort.is_some(), language),
        Trigger::Timer(_) if abort == Some(AbortCause::Timeout) => Some(impatience(transition)),
        Trigger::Timer(_) => repetition(sent?, language),
        Trigger::Message(from, Message::DecisionRequest) => match sent {
            Some(Message::Outcome(outcome)) => {
                Some(answer(from, outcome, abort.is_some(), language))
            }
            _ => (before.record.stage == TransactionState::Prepared).then(|| ignorance(language)),
        },
        _ => None,
    }
}

fn decision_name(outcome: Outcome, language: Language) -> String {
    match outcome {
        Outcome::Commit => say!(language, "Commit", "“提交”"),
        Outcome::Abort => say!(language, "Abort", "“中止”"),
    }
}

fn restart(
    p: ProcessId,
    sent: Option<Message>,
    aborts: bool,
    language: Language,
) -> Option<Moment> {
    let (predicate, reason) = match sent {
        _ if aborts && p == COORDINATOR => (
            say!(language, "restarts without a decision, and aborts", "重启后找不到决定，中止事务"),
            say!(
                language,
                "It always writes a decision to disk before it sends it. So it has told no one to commit.",
                "决定总是先写入磁盘再发出，可见它从未通知任何进程提交。"
            ),
        ),
        _ if aborts => (
            say!(language, "restarts without a vote, and aborts", "重启后找不到投票，中止事务"),
            say!(
                language,
                "It always writes a yes to disk before it sends it. So {COORDINATOR} cannot have committed.",
                "它总是先把赞成票写入磁盘再发出，所以 {COORDINATOR} 不可能已经提交。"
            ),
        ),
        Some(Message::DecisionRequest) => (
            say!(
                language,
                "restarts in doubt, and asks the others",
                "重启后不知道结果，询问其他进程"
            ),
            say!(
                language,
                "Its disk says that it voted yes, so it may not decide on its own.",
                "磁盘上记着它投过赞成票，所以它不能自行决定。"
            ),
        ),
        Some(Message::Outcome(outcome)) => {
            let decision = decision_name(outcome, language);
            (
                say!(language, "restarts, and sends {decision} again", "重启，重新发送{decision}"),
                say!(
                    language,
                    "The decision is on its disk, but not who has received it.",
                    "磁盘上有这个决定，却没有记录谁已经收到。"
                ),
            )
        }
        _ => return None,
    };
    Some(Moment::new(&RESTARTS, predicate, reason))
}

/// Tells of a process that aborts at its timeout.
fn impatience(transition: &Transition<'_, CommitProcess>) -> Moment {
    let Transition { step, before, language, .. } = *transition;
    let predicate = say!(language, "times out, and aborts", "超时，中止事务");
    if step.process != COORDINATOR {
        let reason = say!(
            language,
            "It has not voted, so {COORDINATOR} cannot have committed.",
            "它还没有投票，所以 {COORDINATOR} 不可能已经提交。"
        );
        return Moment::new(&MISSES_PREPARE, predicate, reason);
    }

    let missing = ProcessSet::from_count(step.processes).without(before.votes);
    let who = match missing.len() {
        ..=MAX_NAMED => list(language, missing.iter()),
        count => say!(language, "{count} participants", "{count} 个参与者"),
    };
    let reason = say!(
        language,
        "It has no vote from {who}, and may commit only if all vote yes.",
        "它没有收到 {who} 的投票，而只有全体赞成才能提交。"
    );
    Moment::new(&MISSES_VOTE, predicate, reason)
}

/// Tells of a process that sends `message` at its timeout, and goes on waiting.
fn repetition(message: Message, language: Language) -> Option<Moment> {
    match message {
        Message::DecisionRequest => {
            let predicate = say!(language, "times out, and asks the others", "超时，询问其他进程");
            let reason = say!(
                language,
                "It voted yes, so it must not abort. For all it knows, {COORDINATOR} has committed.",
                "它投过赞成票，不能自行中止，因为 {COORDINATOR} 可能已经提交。"
            );
            let one = Moment::new(&ASKS, predicate, reason);
            let several = say!(language, "time out, and ask the others", "超时，询问其他进程");
            let plural_reason = say!(
                language,
                "They voted yes, so they must not abort. For all they know, {COORDINATOR} has committed.",
                "它们投过赞成票，不能自行中止，因为 {COORDINATOR} 可能已经提交。"
            );
            Some(one.with_plural(0_u32, several, plural_reason))
        }
        Message::Outcome(Outcome::Commit) => Some(Moment::new(
            &REPEATS_COMMIT,
            say!(language, "sends Commit again", "重新发送“提交”"),
            say!(
                language,
                "It repeats the decision until every participant has acknowledged it.",
                "它会一直重发这个决定，直到所有参与者都确认。"
            ),
        )),
        _ => None,
    }
}

/// Tells of the answer to a query. `aborts` is true if the query has made the process abort.
fn answer(asker: ProcessId, outcome: Outcome, aborts: bool, language: Language) -> Moment {
    if aborts {
        let predicate = say!(language, "aborts, and tells {asker}", "中止，并告诉 {asker}");
        let reason = say!(
            language,
            "It has not voted, so {COORDINATOR} cannot have committed.",
            "它还没有投票，所以 {COORDINATOR} 不可能已经提交。"
        );
        return Moment::new(&PASSES_ON, predicate, reason);
    }

    let decision = decision_name(outcome, language);
    let predicate = say!(language, "answers {asker} with {decision}", "答复 {asker}：{decision}");
    let reason = say!(
        language,
        "All must decide alike, so any process that knows the decision may pass it on.",
        "所有进程的决定必须相同，所以知道决定的进程都可以转告别人。"
    );
    Moment::new(&PASSES_ON, predicate, reason)
}

fn ignorance(language: Language) -> Moment {
    let predicate = say!(language, "does not know the decision", "不知道最终的决定");
    let reason = say!(
        language,
        "It voted yes, but must not commit. For all it knows, {COORDINATOR} has aborted.",
        "它投过赞成票，但不能自行提交，因为 {COORDINATOR} 可能已经中止。"
    );
    let one = Moment::new(&DOES_NOT_KNOW, predicate, reason);
    let several = say!(language, "do not know the decision", "都不知道最终的决定");
    let plural_reason = say!(
        language,
        "They must not commit either. For all they know, {COORDINATOR} has aborted.",
        "它们也不能自行提交，因为 {COORDINATOR} 可能已经中止。"
    );
    one.with_plural(0_u32, several, plural_reason)
}
