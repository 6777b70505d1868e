//! Finds the cause of a violation in a run of Multi-Paxos.

use super::messages::{Entry, Message};
use super::process::Server;
use crate::shared::ballot_causes::{Fact, Instance, Proposal, Record};
use crate::shared::chosen::Acceptor;
use crate::shared::phase_quorums::PhaseQuorums;
use bivalent_engine::check::Ballot;
use bivalent_engine::run::{Cause, Trace};
use bivalent_engine::sim::{ProcessId, digest_of};
use bivalent_wire::property::ONE_CHOSEN;
use bivalent_wire::say;
use bivalent_wire::words::Language;

pub const NEED_RESTARTS: &[&str] = &["promise-amnesia", "vote-amnesia", "ballot-reuse"];

pub fn find(run: &Trace<Server>, language: Language) -> Option<Cause> {
    let &(step, p, last) = run.states.last()?;
    let chosen = |server: &Server, slot| server.disk.log.get(slot).filter(|it| it.is_chosen);
    let is_disputed = |slot: &u32| {
        let Some(own) = chosen(last, *slot) else { return false };
        let mut all = run.states.iter().filter_map(|(.., server)| chosen(server, *slot));
        all.any(|other| other.content != own.content)
    };
    let (processes, restarts) = (run.processes, &run.restarts);
    let quorums = PhaseQuorums::majorities(processes);
    let cause_in = |slot| {
        let name = &|digest| {
            let stored =
                run.states.iter().filter_map(|(.., it)| Some(it.disk.log.get(slot)?.content));
            let proposed = run.sent.iter().filter_map(|sent| match sent.message {
                Message::Accept { content, .. } => Some(*content),
                _ => None,
            });
            let content = stored.chain(proposed).find(|content| digest_of(content) == digest);
            content.map_or_default(|it| Server::describe_value(it, language))
        };
        let facts = slot_facts(run, slot);
        Instance { facts, processes, quorums, restarts, name, language }.find_cause()
    };
    if let Some(slot) = (1..=last.disk.log.length()).find(is_disputed) {
        return cause_in(slot);
    }
    if run.property == ONE_CHOSEN {
        return last.disk.log.entries_after(last.applied).find_map(|(slot, _)| cause_in(slot));
    }
    let gap = (1..last.applied).find(|slot| chosen(last, *slot).is_none())?;
    let title = say!(language, "{p} skipped slot {gap}", "{p} 跳过了槽位 {gap}");
    let explanation = say!(
        language,
        "It applied a later slot before it knew the value of slot {gap}, so the servers apply different sequences.",
        "它还不知道槽位 {gap} 的值就执行了后面的槽位，于是各服务器执行的序列不同。"
    );
    let cause = Cause::new(title, explanation);
    Some(cause.blame(step, say!(language, "{p} applies past the gap", "{p} 越过空缺继续执行")))
}

fn number(ballot: u32) -> Ballot {
    Ballot::new(ballot, ProcessId(0))
}

fn proposal(entry: Entry) -> Proposal {
    (number(entry.ballot), digest_of(&entry.content))
}

/// Describes one slot as an instance of single-decree Paxos.
fn slot_facts(run: &Trace<Server>, slot: u32) -> Vec<Record> {
    let report = |entries: &[(u32, Entry)]| {
        entries.iter().find(|(index, _)| *index == slot).map(|(_, entry)| proposal(*entry))
    };
    let mut facts = Vec::new();
    for sent in &run.sent {
        let (step, p) = (sent.step, sent.from);
        let state = run.states.iter().find(|(at, q, _)| (*at, *q) == (step, p));
        let stored = state.and_then(|(.., server)| server.disk.log.get(slot)).map(proposal);
        match sent.message {
            // A proposer is also an acceptor, and sends no messages to itself.
            Message::Prepare { ballot, .. } => {
                facts.push((step, p, Fact::Promises(number(*ballot), stored)));
                facts.push((step, p, Fact::GetsPromise(p, number(*ballot), stored)));
            }
            Message::Promise { ballot, .. } => {
                facts.push((step, p, Fact::Promises(number(*ballot), stored)));
            }
            Message::Accept { ballot, index, content, .. } if *index == slot => {
                let proposed = (number(*ballot), digest_of(content));
                facts.push((step, p, Fact::Proposes(proposed)));
                facts.push((step, p, Fact::Accepts(proposed)));
            }
            _ => {}
        }
    }
    for got in &run.received {
        let is_answered = || {
            let mut sent = run.sent.iter().filter(|it| it.step == got.step);
            sent.any(|it| matches!(it.message, Message::Accepted { .. }))
        };
        let fact = match got.message {
            Message::Promise { ballot, entries } => {
                Fact::GetsPromise(got.from, number(*ballot), report(entries))
            }
            Message::Accept { ballot, index, content, .. } if *index == slot && is_answered() => {
                Fact::Accepts((number(*ballot), digest_of(content)))
            }
            Message::Accepted { ballot, index } if *index == slot => {
                Fact::GetsVote(got.from, number(*ballot))
            }
            _ => continue,
        };
        facts.push((got.step, got.to, fact));
    }
    for &(step, p, server) in &run.states {
        let Some(entry) = server.disk.log.get(slot) else { continue };
        if step == 0 {
            facts.push((step, p, Fact::Accepts(proposal(entry))));
        }
        let decision = Fact::Decides(digest_of(&entry.content));
        if entry.is_chosen && !facts.iter().any(|(.., fact)| *fact == decision) {
            facts.push((step, p, decision));
        }
    }
    facts
}
