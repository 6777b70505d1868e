//! Finds the cause of a violation in a run of two-phase commit.

use super::TwoPhaseCommit;
use super::messages::{AbortCause, CommitOutput, Message, Outcome, TransactionState};
use super::process::COORDINATOR;
use bivalent_engine::run::{Cause, Protocol, Trace};
use bivalent_engine::sim::ProcessId;
use bivalent_wire::say;
use bivalent_wire::words::Language;

pub const NEED_RESTARTS: &[&str] = &["unlogged-vote", "late-log"];

type Run<'a> = Trace<'a, <TwoPhaseCommit as Protocol>::Process>;

pub fn find(run: &Run, language: Language) -> Option<Cause> {
    let mut outputs = run.outputs.iter();
    let mut cause =
        outputs.find_map(|&(step, p, it)| wrong_decision(run, step, p, *it, language))?;
    for outcome in Outcome::ALL {
        let stage = TransactionState::Decided(outcome);
        let is_it = |output: &CommitOutput| matches!(output, CommitOutput::Decided(it) if it.stage == stage);
        if let Some(&(step, p, _)) = run.outputs.iter().find(|(.., output)| is_it(output)) {
            cause = cause.show(step, decides(p, outcome, language));
        }
    }
    Some(cause)
}

pub fn decides(p: ProcessId, outcome: Outcome, language: Language) -> String {
    match outcome {
        Outcome::Abort => say!(language, "{p} aborts", "{p} 中止"),
        Outcome::Commit => say!(language, "{p} commits", "{p} 提交"),
    }
}

/// Explains a decision that `p` was not entitled to make.
fn wrong_decision(
    run: &Run,
    step: u32,
    p: ProcessId,
    output: CommitOutput,
    language: Language,
) -> Option<Cause> {
    let sent = |message: Message| {
        let mut own = run.sent.iter().filter(|it| it.from == p && it.step <= step);
        own.find(|it| *it.message == message).map(|it| it.step)
    };
    let votes = say!(language, "{p} votes yes", "{p} 投赞成票");
    let aborts = decides(p, Outcome::Abort, language);
    let restarts = say!(language, "{p} restarts and aborts", "{p} 重启后中止");
    match output {
        CommitOutput::UnilateralAbort(AbortCause::EmptyLog) if p == COORDINATOR => {
            let announced = sent(Message::Outcome(Outcome::Commit))?;
            let title =
                say!(language, "{p} forgot that it had sent commit", "{p} 忘了已发出提交消息");
            let explanation = say!(
                language,
                "After a restart its log had no decision, so it aborted a transaction that it had told the others to commit.",
                "重启后它的日志里没有决定，于是中止了已通知其他进程提交的事务。"
            );
            let cause = Cause::new(title, explanation);
            let announces = say!(language, "{p} sends commit", "{p} 发出提交");
            Some(cause.blame(announced, announces).blame(step, restarts))
        }
        CommitOutput::UnilateralAbort(AbortCause::EmptyLog) => {
            let title = say!(language, "{p} forgot its yes vote", "{p} 忘了自己的赞成票");
            let explanation = say!(
                language,
                "After a restart its log had no vote, so it aborted. But the coordinator counted its yes.",
                "重启后它的日志里没有投票记录，于是中止。但协调者计入了它的赞成票。"
            );
            let cause = Cause::new(title, explanation);
            Some(cause.blame(sent(Message::Yes)?, votes).blame(step, restarts))
        }
        CommitOutput::UnilateralAbort(AbortCause::Timeout) => {
            let title = say!(language, "{p} aborted after voting yes", "{p} 投了赞成票却又中止");
            let explanation = say!(
                language,
                "A prepared participant must wait for the decision. A timeout does not tell it whether the coordinator committed.",
                "已准备的参与者必须等待决定。超时并不能说明协调者是否已提交。"
            );
            let cause = Cause::new(title, explanation);
            Some(cause.blame(sent(Message::Yes)?, votes).blame(step, aborts))
        }
        CommitOutput::Decided(record) if record.is_heuristic => {
            let TransactionState::Decided(outcome) = record.stage else { return None };
            let title = say!(language, "An operator decided for {p}", "操作员替 {p} 做了决定");
            let explanation = say!(
                language,
                "A heuristic decision releases the locks, but it may contradict the other processes.",
                "启发式决定能释放锁，但可能与其他进程的决定相反。"
            );
            Some(Cause::new(title, explanation).blame(step, decides(p, outcome, language)))
        }
        CommitOutput::Decided(record)
            if p == COORDINATOR && record.stage == TransactionState::Decided(Outcome::Commit) =>
        {
            let said_yes = |q: &ProcessId| {
                let mut all = run.received.iter().filter(|it| it.from == *q && it.step <= step);
                all.any(|it| *it.message == Message::Yes)
            };
            let q = (1..run.processes).map(ProcessId).find(|q| !said_yes(q))?;
            let title =
                say!(language, "{p} committed without {q}'s yes", "{p} 没有 {q} 的赞成票就提交");
            let explanation = say!(
                language,
                "The coordinator may commit only when every participant has voted yes.",
                "只有每个参与者都投了赞成票，协调者才能提交。"
            );
            Some(Cause::new(title, explanation).blame(step, decides(p, Outcome::Commit, language)))
        }
        _ => None,
    }
}
