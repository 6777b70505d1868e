//! The failure table: which protocol tolerates which failure model. Each cell makes one process
//! fail in many random runs and observes the others.

use crate::{Session, open};
use bivalent_engine::sim::{Action, KeyedRng, ProcessId, RecoveredState, RngStream};
use bivalent_wire::property::TERMINATION;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{FailureCell, FailureRow, VerdictStatus};
use bivalent_wire::{phrase, say};

/// The number of random runs for each pair of a protocol and a failure model.
const RUNS: u32 = 24;

/// The maximum number of steps before and after the failure.
const MAX_STEPS_PER_PHASE: u32 = 2000;

/// A column of the failure table: a protocol in which one of the first `processes` processes fails.
struct Column {
    link: &'static str,
    title: Phrase,
    processes: u32,
    /// The reason why the other processes may block although the fault bound is respected.
    blocking_reason: Option<Phrase>,
    /// A sequence of user actions, in URL syntax, that violates a property if a process recovers
    /// with an empty disk.
    amnesia_counterexample: Option<&'static str>,
}

const COLUMNS: [Column; 7] = [
    Column {
        link: "#v1/commit?n=3",
        title: phrase!("two-phase commit", "两阶段提交"),
        processes: 3,
        blocking_reason: Some(phrase!(
            "A participant that has voted yes waits for the coordinator.",
            "投了赞成票的参与者要等待协调者。"
        )),
        amnesia_counterexample: None,
    },
    Column {
        link: "#v1/paxos?n=3",
        title: phrase!("Paxos", "Paxos"),
        processes: 3,
        blocking_reason: None,
        amnesia_counterexample: Some(
            "next.0-1;next.1-2;next.0-4;next.1-4;next.0-3;next.1-3;next.2-1;next.0-5;next.0-8;next.2-2;next.1-6;\
             next.1-8;next.1-5;crashduring.2.1;next.1-7;recover.2;next.0-7;next.2-3;next.0-9",
        ),
    },
    Column {
        link: "#v1/raft?n=3",
        title: phrase!("Raft", "Raft"),
        processes: 3,
        blocking_reason: Some(phrase!(
            "A server that receives no heartbeats starts an election, and deposes the leader that the others follow.",
            "收不到心跳的服务器会发起选举，迫使其他服务器所跟随的领导者退位。"
        )),
        // p1 forgets that it has voted, and votes again in the same term.
        amnesia_counterexample: Some(
            "fire.0-1;next.0-1;next.1-1;crash.1;recover.1;fire.2-1;next.2-2;next.1-2",
        ),
    },
    Column {
        link: "#v1/ben-or?n=3",
        title: phrase!("Ben-Or", "Ben-Or"),
        processes: 3,
        blocking_reason: None,
        amnesia_counterexample: Some(
            "next.0-1;next.0-2;next.1-1;next.1-3;next.0-3;choose.0.1;choose.1.1;next.0-5;next.1-5;next.1-7;crash.0;\
             recover.0;next.2-1;next.2-3",
        ),
    },
    Column {
        link: "#v1/chandra-toueg?n=3",
        title: phrase!("Chandra-Toueg", "Chandra-Toueg"),
        processes: 3,
        blocking_reason: Some(phrase!(
            "A coordinator that receives no messages still sends heartbeats. So no process suspects it, and its round does not end.",
            "收不到任何消息的协调者仍会发送心跳，所以没有进程怀疑它，它那一轮也就结束不了。"
        )),
        amnesia_counterexample: Some(
            "next.1-1;next.0-1;next.0-2;next.1-2;crash.0;recover.0;next.2-1;next.2-2",
        ),
    },
    Column {
        link: "#v1/dls?n=3",
        title: phrase!("Dwork et al.", "Dwork 等"),
        processes: 3,
        blocking_reason: None,
        amnesia_counterexample: Some(
            "next.2-1;fire.0-1;next.0-1;fire.1-2;next.1-2;fire.1-3;next.1-4;crash.1;recover.1;fire.2-2;next.2-4;\
             fire.1-6;next.1-7;fire.2-4;next.2-5",
        ),
    },
    // The last process is a client.
    Column {
        link: "#v1/pbft?n=5",
        title: phrase!("PBFT", "PBFT"),
        processes: 4,
        blocking_reason: None,
        amnesia_counterexample: None,
    },
];

/// A row of the failure table: one way in which a process fails.
struct FailureMode {
    title: Phrase,
    about: Phrase,
    needed: Phrase,
    /// The crash semantics, as a value of the `crashes` URL parameter.
    crashes: &'static str,
    /// Returns the action that makes process `p` fail, chosen at random if there are several.
    fail: fn(p: ProcessId, dice: &mut KeyedRng) -> Action,
    /// Returns the action that makes the failed process recover. `None` if failures are permanent.
    recover: Option<fn(p: ProcessId) -> Action>,
}

/// The names of the Byzantine behaviours that a PBFT replica performs without the user forging
/// messages.
const BYZANTINE_BEHAVIOURS: [&str; 6] =
    ["silent", "equivocate", "digest", "lie", "reply", "exclude"];

/// The rows. Each is named for the one fault that it tries, because a failure model allows more:
/// under crash-recovery, a process may also stay down.
const MODELS: [FailureMode; 8] = [
    FailureMode {
        title: phrase!("Lies or stays silent", "说谎或沉默"),
        about: phrase!(
            "A Byzantine process follows one of six attacks.",
            "拜占庭节点采用六种攻击方式之一。"
        ),
        needed: phrase!("4", "4"),
        crashes: "stable",
        fail: |p, dice| {
            let lie = BYZANTINE_BEHAVIOURS[dice.below(BYZANTINE_BEHAVIOURS.len() as u32) as usize];
            Action::SetBehaviour(vec![p], lie.to_owned())
        },
        recover: None,
    },
    FailureMode {
        title: phrase!("Restarts with an empty disk", "重启后磁盘为空"),
        about: phrase!(
            "The process comes back with amnesia.",
            "健忘：进程恢复运行，但状态全部丢失。"
        ),
        needed: phrase!("", ""),
        crashes: "amnesia",
        fail: |p, _| Action::Crash(p),
        recover: Some(|p| Action::Recover(p, Some(RecoveredState::Nothing))),
    },
    FailureMode {
        title: phrase!("Crashes and restarts", "崩溃后重启"),
        about: phrase!(
            "The process always comes back, with its persisted state.",
            "进程一定会恢复运行，已持久化的数据还在。"
        ),
        needed: phrase!("3", "3"),
        crashes: "stable",
        fail: |p, _| Action::Crash(p),
        recover: Some(|p| Action::Recover(p, None)),
    },
    FailureMode {
        title: phrase!("Cannot send", "发不出消息"),
        about: phrase!(
            "Send omission: every message from the process is lost.",
            "发送遗漏：进程发出的消息全部丢失。"
        ),
        needed: phrase!("3", "3"),
        crashes: "stable",
        fail: |p, _| Action::Mute(p),
        recover: None,
    },
    FailureMode {
        title: phrase!("Cannot receive", "收不到消息"),
        about: phrase!(
            "Receive omission: every message to the process is lost.",
            "接收遗漏：发给该进程的消息全部丢失。"
        ),
        needed: phrase!("3", "3"),
        crashes: "stable",
        fail: |p, _| Action::Deafen(p),
        recover: None,
    },
    FailureMode {
        title: phrase!("Pauses and resumes", "停顿后继续"),
        about: phrase!(
            "Timing failure: the process is slower than the others expect.",
            "时序故障：进程比其他进程预期的慢。"
        ),
        needed: phrase!("3", "3"),
        crashes: "stable",
        fail: |p, _| Action::Pause(p),
        recover: Some(Action::Resume),
    },
    FailureMode {
        title: phrase!("Crashes permanently", "永久崩溃"),
        about: phrase!("Crash-stop: the process never restarts.", "崩溃-停止：进程不再重启。"),
        needed: phrase!("3", "3"),
        crashes: "stop",
        fail: |p, _| Action::Crash(p),
        recover: None,
    },
    FailureMode {
        title: phrase!("Never starts", "从未启动"),
        about: phrase!(
            "The process is initially dead, and takes no step.",
            "进程从未执行任何一步。"
        ),
        needed: phrase!("3", "3"),
        // The messages that it sent at startup are lost with it.
        crashes: "stop.lost.lost.lost",
        fail: |p, _| Action::Crash(p),
        recover: None,
    },
];

/// Computes the table of which protocol tolerates which failure model, in English and in Chinese.
pub fn failure_tables() -> [Vec<FailureRow>; 2] {
    use rayon::prelude::*;
    let lengths: Vec<_> = COLUMNS.par_iter().map(lengths_without_failure).collect();
    let row = |model: &FailureMode| -> Vec<Sample> {
        COLUMNS.iter().zip(&lengths).map(|(column, it)| sample(model, column, it)).collect()
    };
    let samples: Vec<_> = MODELS.par_iter().map(row).collect();
    [Language::English, Language::Chinese].map(|language| {
        MODELS.iter().zip(&samples).map(|(model, row)| describe_row(model, row, language)).collect()
    })
}

/// The link and the result of each random run of one cell.
type Sample = Vec<(String, VerdictStatus)>;

/// Returns for each seed the steps of the run in which no process fails.
fn lengths_without_failure(column: &Column) -> Vec<u32> {
    let run = |seed| open(&format!("{}&seed={seed}", column.link));
    (0..RUNS).map(|seed| run(seed).map_or(0, |mut run| run.step(MAX_STEPS_PER_PHASE))).collect()
}

fn sample(model: &FailureMode, column: &Column, lengths: &[u32]) -> Sample {
    (0..).zip(lengths).filter_map(|(seed, length)| simulate(model, column, seed, *length)).collect()
}

fn describe_row(model: &FailureMode, samples: &[Sample], language: Language) -> FailureRow {
    let words = |phrase: Phrase| phrase.say(language).to_owned();
    let columns = COLUMNS.iter().zip(samples);
    FailureRow {
        title: words(model.title),
        about: words(model.about),
        needed: words(model.needed),
        cells: columns.map(|(column, runs)| cell(model, column, runs, language)).collect(),
    }
}

fn cell(model: &FailureMode, column: &Column, runs: &Sample, language: Language) -> FailureCell {
    let count = |outcome| runs.iter().filter(|(_, other)| *other == outcome).count();
    let broken = count(VerdictStatus::Violated);
    let waiting = count(VerdictStatus::Pending);
    let found = if model.crashes == "amnesia" { amnesia_link(column) } else { None };
    let (fate, description) = match found {
        _ if runs.is_empty() => {
            let text = say!(
                language,
                "No process can be made Byzantine here: this protocol is designed for crash failures only.",
                "这里不能设置拜占庭节点：这个协议只考虑崩溃故障。"
            );
            (None, text)
        }
        _ if broken > 0 => {
            let text = say!(
                language,
                "In {broken} of {RUNS} runs a property was violated.",
                "{RUNS} 次运行中，有 {broken} 次违反了性质。"
            );
            (Some(VerdictStatus::Violated), text)
        }
        Some(_) => {
            let text = say!(
                language,
                "None of {RUNS} random runs violated a property, but this run does.",
                "{RUNS} 次随机运行都没有违反性质，但这一次违反了。"
            );
            (Some(VerdictStatus::Violated), text)
        }
        None if waiting > 0 => {
            let text = say!(
                language,
                "In {waiting} of {RUNS} runs the others were still waiting at the end, or after {MAX_STEPS_PER_PHASE} steps.",
                "{RUNS} 次运行中有 {waiting} 次，其余进程在运行结束时或 {MAX_STEPS_PER_PHASE} 步之后仍在等待。"
            );
            let why =
                column.blocking_reason.map_or_default(|why| format!(" {}", why.say(language)));
            (Some(VerdictStatus::Pending), text + &why)
        }
        None => {
            let text = say!(
                language,
                "In all {RUNS} runs the other processes finished.",
                "在全部 {RUNS} 次运行中，其余进程都顺利完成。"
            );
            (Some(VerdictStatus::Holds), text)
        }
    };
    let example = runs.iter().find(|(_, other)| Some(*other) == fate).map(|(link, _)| link.clone());
    let link = example.or(found).unwrap_or_default();
    FailureCell { protocol: column.title.say(language).to_owned(), fate, description, link }
}

/// Simulates a run in which one process fails within `length` steps. Returns the run's link and the
/// verdict for the other processes, or `None` if the protocol does not support this failure.
fn simulate(
    model: &FailureMode,
    column: &Column,
    seed: u32,
    length: u32,
) -> Option<(String, VerdictStatus)> {
    let mut rng = KeyedRng::keyed(seed.into(), RngStream::Workload, 11, 0);
    let p = seed % column.processes;
    let link = format!("{}&seed={seed}&crashes={}", column.link, model.crashes);
    let mut run = open(&link).ok()?;
    // An initially dead process takes no step.
    let is_dead = model.crashes.ends_with("lost");
    run.step(if is_dead { 0 } else { rng.below(length) });
    run.apply_actions(&[(model.fail)(ProcessId(p), &mut rng)]).ok()?;
    if let Some(returns) = model.recover {
        run.step(1 + rng.below(length));
        run.apply_actions(&[returns(ProcessId(p))]).ok()?;
    }
    run.step(MAX_STEPS_PER_PHASE);
    let outcome = outcome_for_others(run.as_mut(), p);
    Some((run.link().text(), outcome))
}

/// Returns whether the processes other than the failed `p` finished, are still waiting, or violated
/// a property.
fn outcome_for_others(run: &mut Session, p: u32) -> VerdictStatus {
    let verdicts = run.verdicts(Language::English);
    let has = |property| verdicts.iter().any(|(name, verdict)| property == (*name, verdict.status));
    let is_broken = verdicts.iter().any(|(_, verdict)| verdict.status == VerdictStatus::Violated);
    let view = run.view_without_outcome(Language::English);
    let mut others = view.processes.iter().filter(|process| process.id != p);
    // For a replicated log, success means that the other replicas have committed every entry.
    let is_committed = view.log.filter(|log| log.parts).is_some_and(|log| {
        let holders = || log.holders.iter();
        let all = log.rows.iter().flat_map(|row| holders().zip(&row.cells));
        let mut others = all.filter(|(holder, _)| holder.process != p).peekable();
        others.peek().is_some() && others.all(|(_, cell)| cell.stage == log.stages.len() as u32)
    });
    match () {
        () if is_broken => VerdictStatus::Violated,
        () if has((TERMINATION, VerdictStatus::Holds)) => VerdictStatus::Holds,
        () if is_committed || others.all(|process| process.decided.is_some()) => {
            VerdictStatus::Holds
        }
        () => VerdictStatus::Pending,
    }
}

/// Returns the scenario link of a run in which recovery with an empty disk violates a property of
/// the column's protocol, if one is known.
fn amnesia_link(column: &Column) -> Option<String> {
    let mut run = open(&format!("{}&crashes=amnesia", column.link)).ok()?;
    run.act(column.amnesia_counterexample?).ok()?;
    let is_broken = run.first_property_with_status(VerdictStatus::Violated).is_some();
    is_broken.then(|| run.link().text())
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Two-phase commit, Paxos, Raft, Ben-Or, Chandra-Toueg, Dwork-Lynch-Stockmeyer, PBFT.
    #[test]
    #[ignore = "slow"]
    fn protocols_tolerate_the_failures_their_papers_claim() {
        let signs = |row: FailureRow| {
            let sign = |cell: &FailureCell| {
                assert_eq!(cell.link.is_empty(), cell.fate.is_none(), "{cell:?}");
                match cell.fate {
                    Some(VerdictStatus::Holds) => '+',
                    Some(VerdictStatus::Pending) => '.',
                    Some(_) => '!',
                    None => ' ',
                }
            };
            row.cells.iter().map(sign).collect::<String>()
        };
        let [english, _] = failure_tables();
        let rows: Vec<String> = english.into_iter().map(signs).collect();
        // A coordinator that receives nothing still sends heartbeats, so it is never suspected.
        assert_eq!(
            rows,
            [
                "      +", "!!!!!!+", "+++++++", ".++++++", "++.+.++", "+++++++", ".++++++",
                "+++++++"
            ]
        );
    }
}
