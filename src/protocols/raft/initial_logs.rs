//! Parses and validates the initial Raft logs of a run.

use super::log::Log;
use super::messages::{Disk, Entry, EntryPayload, LogPosition};
use crate::shared::initial_logs;
use bivalent_engine::run::{TextError, TextSyntax};
use bivalent_engine::sim::ProcessId;
use bivalent_wire::words::{Language, list};
use bivalent_wire::{phrase, say};
use std::collections::BTreeMap;

pub const INITIAL_LOGS_SYNTAX: TextSyntax = TextSyntax {
    expected: phrase!(
        "the terms of each server's entries, such as 1 1 2 / 1 3 or 112/13; terms never decrease, and two logs that share a term must match up to its first entry",
        "每个服务器各条目的任期，如 1 1 2 / 1 3 或 112/13；任期不会变小，两份日志都有的任期，其第一个条目及之前必须相同"
    ),
    parse,
    program: None,
};

fn parse(text: &str) -> Result<String, TextError> {
    let (text, logs) = initial_logs::parse_logs(text)?;
    servers(&logs).try_for_each(|(p, log)| check_terms(p, log))?;
    leaders_logs(&logs)?;
    Ok(text)
}

fn servers(logs: &[Vec<u32>]) -> impl Iterator<Item = (ProcessId, &[u32])> {
    (0..).map(ProcessId).zip(logs.iter().map(Vec::as_slice))
}

/// Checks that a log has no gaps, and that its terms never decrease.
fn check_terms(p: ProcessId, log: &[u32]) -> Result<(), TextError> {
    let mut previous = 1;
    for (index, &term) in (1_u32..).zip(log) {
        if term < previous {
            return Err(TextError::from_constraint(|language| match term {
                0 => say!(
                    language,
                    "{p} has term 0 at index {index}, but terms start at 1 and a Raft log has no gaps (write terms from 10 on with dots: 9.10)",
                    "{p} 在索引 {index} 处的任期是 0，但任期从 1 开始，Raft 的日志也没有空缺（任期到 10 以后用点隔开：9.10）"
                ),
                _ => say!(
                    language,
                    "{p} has term {term} at index {index}, after term {previous}, but the terms in a log never decrease",
                    "{p} 在索引 {index} 处的任期是 {term}，前一个条目的任期却是 {previous}，而日志中的任期不会变小"
                ),
            }));
        }
        previous = term;
    }
    Ok(())
}

/// Returns, for each term, the log with which its leader was elected (the entries before that
/// term's first one) and a server that has it. A term has one leader, so all servers must agree on
/// those entries.
fn leaders_logs(logs: &[Vec<u32>]) -> Result<BTreeMap<u32, (ProcessId, &[u32])>, TextError> {
    let mut found = BTreeMap::new();
    for (p, log) in servers(logs) {
        for &term in log {
            let ours = before_term(log, term);
            let (q, theirs) = *found.entry(term).or_insert((p, ours));
            if ours == theirs {
                continue;
            }
            let here = ours.len() + 1;
            let there = theirs.len() + 1;
            let index = 1 + ours.iter().zip(theirs).take_while(|(a, b)| a == b).count();
            return Err(TextError::from_constraint(|language| match here == there {
                true => say!(
                    language,
                    "{q} and {p} both have term {term} at index {here}, but differ at index {index}; by the Log Matching property they must agree on all earlier entries",
                    "{q} 和 {p} 在索引 {here} 处的任期都是 {term}，在索引 {index} 处却不同；根据日志匹配性质，此前的所有条目都必须相同"
                ),
                false => say!(
                    language,
                    "term {term} starts at index {there} for {q} and at index {here} for {p}, but a term has one leader, and all its entries come from that leader's log",
                    "任期 {term} 在 {q} 的日志中从索引 {there} 开始，在 {p} 的日志中却从索引 {here} 开始；而一个任期只有一个领导者，该任期的条目都来自它的日志"
                ),
            }));
        }
    }
    Ok(found)
}

/// The entries of a log that are older than `term`.
fn before_term(log: &[u32], term: u32) -> &[u32] {
    &log[..log.partition_point(|it| *it < term)]
}

fn last(log: &[u32]) -> LogPosition {
    LogPosition { term: log.last().copied().unwrap_or_default(), index: log.len() as u32 }
}

/// Explains why no run of `n` servers produces these logs, if the election restriction shows that.
///
/// An entry older than term `t` that still exists was on some server when that server reached term `t`. A server whose log
/// was more up to date than the candidate's refused its vote. Logs of which one is a prefix of the other may have been on
/// a single server then and been replicated later (figure 8), so only logs that conflict count as different servers.
///
/// The condition is necessary, not sufficient: logs that pass may still be impossible.
pub fn explain_impossible_election(
    logs: &[Vec<u32>],
    n: u32,
    language: Language,
) -> Option<String> {
    let logs = &logs[..logs.len().min(n as usize)];
    let majority = n / 2 + 1;
    leaders_logs(logs).ok()?.into_iter().find_map(|(term, (_, leader))| {
        let older = servers(logs).map(|(p, log)| (before_term(log, term), p));
        let mut newer: Vec<_> = older.filter(|(log, _)| last(log) > last(leader)).collect();
        // In this order a log comes directly after one that extends it, if there is one.
        newer.sort_unstable_by(|a, b| b.0.cmp(a.0).then(a.1.cmp(&b.1)));
        newer.dedup_by(|shorter, longer| longer.0.starts_with(shorter.0));
        let votes = n - newer.len() as u32;
        (votes < majority).then(|| {
            let mut holders: Vec<ProcessId> = newer.iter().map(|(_, p)| *p).collect();
            holders.sort_unstable();
            let holders = list(language, holders);
            let index = leader.len() + 1;
            say!(
                language,
                "These logs cannot arise in Raft: no leader of term {term} could have been elected. That term starts at index {index}, so the entries of earlier terms at {holders} were more up to date than its leader's log. The servers that held them would deny their votes, which leaves at most {votes} of the {majority} votes needed.",
                "这些日志不可能在 Raft 中出现：任期 {term} 选不出领导者。该任期从索引 {index} 开始，所以 {holders} 上更早任期的条目比它的领导者的日志更新。当时持有这些条目的服务器会拒绝投票，最多只剩 {votes} 票，而当选需要 {majority} 票。"
            )
        })
    })
}

/// Returns a server's initial disk. Every server is in the highest given term, which has no leader
/// any more, so the next election uses a new term.
pub fn initial_disk(text: &str, server: u32) -> Disk {
    let logs = initial_logs::parse_or_empty(text);
    let current_term = logs.iter().flatten().copied().max().unwrap_or_default();
    let mut log = Log::default();
    for (index, current_term) in (1..).zip(logs.get(server as usize).into_iter().flatten()) {
        let content = EntryPayload::Command(initial_logs::entry_command(*current_term, index));
        log.push(Entry { term: *current_term, content });
    }
    Disk { current_term, log, ..Disk::default() }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;

    #[test]
    fn parser_rejects_impossible_logs() {
        let accepts = |text: &str| parse(text).is_ok();
        // Single logs.
        assert!(!accepts("11322") && accepts("112223") && accepts("11335") && !accepts("1102222"));
        // Followers of a leader whose log is 1 1 3 3 3 5.
        let can = ["11223", "112245", "1166666", "113322", "111111"]
            .map(|follower| accepts(&format!("113335/{follower}")));
        assert_eq!(can, [false, false, true, false, true]);
    }

    #[test]
    fn errors_name_the_server_the_index_and_the_rule() {
        for (text, expected) in [
            ("1/132/1", "p1 has term 2 at index 3, after term 3"),
            ("1/1/102", "p2 has term 0 at index 2"),
            ("13/23", "p0 and p1 both have term 3 at index 2, but differ at index 1"),
            ("1/12/112", "term 2 starts at index 2 for p1 and at index 3 for p2"),
            ("1/1x", "p1 has `x` at index 2"),
        ] {
            let Err(TextError::Rule { en, .. }) = parse(text) else { panic!("{text}") };
            assert!(en.starts_with(expected), "{text}: {en}");
        }
    }

    /// All sorted sets of three logs that elections and replication produce within these bounds.
    fn reachable(terms: u32, longest: usize) -> BTreeSet<Vec<Vec<u32>>> {
        let mut all = BTreeSet::from([vec![Vec::new(); 3]]);
        for term in 1..=terms {
            for (logs, p) in all.clone().iter().flat_map(|logs| (0..3).map(move |p| (logs, p))) {
                if logs.iter().filter(|log| last(log) <= last(&logs[p])).count() < 2 {
                    continue;
                }
                for length in logs[p].len()..=longest {
                    let mut leader = logs[p].clone();
                    leader.resize(length, term);
                    let follow =
                        |q: usize, sent: usize| match logs[q % 3].starts_with(&leader[..sent]) {
                            true => logs[q % 3].clone(),
                            false => leader[..sent].to_vec(),
                        };
                    for (a, b) in (0..=length).flat_map(|a| (0..=length).map(move |b| (a, b))) {
                        let mut next = vec![leader.clone(), follow(p + 1, a), follow(p + 2, b)];
                        next.sort();
                        all.insert(next);
                    }
                }
            }
        }
        all
    }

    #[test]
    #[ignore = "slow"]
    fn warning_agrees_with_an_exhaustive_search_of_three_servers() {
        let is_flagged =
            |logs: &[Vec<u32>]| explain_impossible_election(logs, 3, Language::English).is_some();
        let reachable = reachable(6, 3);
        for logs in &reachable {
            assert!(leaders_logs(logs).is_ok() && !is_flagged(logs), "{logs:?}");
        }
        let pairs = (1..=4).flat_map(|a| (a..=4).map(move |b| vec![a, b]));
        let small: Vec<Vec<u32>> = pairs.chain((1..=4).map(|a| vec![a])).chain([vec![]]).collect();
        let mut flagged = 0;
        for (a, b) in small.iter().flat_map(|a| small.iter().map(move |b| (a, b))) {
            for logs in small.iter().map(|c| vec![a.clone(), b.clone(), c.clone()]) {
                if logs.is_sorted() && leaders_logs(&logs).is_ok() && !reachable.contains(&logs) {
                    assert!(is_flagged(&logs), "{logs:?}");
                    flagged += 1;
                }
            }
        }
        assert_eq!(flagged, 88);
    }
}
