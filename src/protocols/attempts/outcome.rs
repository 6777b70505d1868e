//! Explains why a naive algorithm is blocked or disagrees.

use super::process::{APPOINTED, NaiveProcess, Strategy};
use bivalent_engine::check::{Value, majority};
use bivalent_engine::sim::{GlobalState, ProcessId, ProcessSet};
use bivalent_wire::say;
use bivalent_wire::words::{Language, list};
use std::collections::BTreeMap;

type State<'a> = &'a dyn GlobalState<NaiveProcess>;

/// Says what the waiting processes of a silent run lack.
pub(super) fn explain_blocking(
    all: State<'_>,
    waiting: ProcessSet,
    language: Language,
) -> Option<String> {
    let first = waiting.iter().next().filter(|_| all.is_quiescent())?;
    let rule = all.state_of(first).process.strategy();
    if let Some(need) = rule.values_needed(all.processes()) {
        let is_unheard = |q: &ProcessId| {
            waiting.iter().all(|p| !all.state_of(p).process.state.received.contains_key(q))
        };
        let unheard: Vec<ProcessId> = all.ids().filter(is_unheard).collect();
        let (who, whom) = (list(language, waiting.iter()), list(language, &unheard));
        let needs = if waiting.len() == 1 { "needs" } else { "need" };
        return (!unheard.is_empty()).then(|| {
            say!(
                language,
                "{who} {needs} {need} values, and none will come from {whom}.",
                "{who} 要等齐 {need} 个值，而 {whom} 的值不会再来。"
            )
        });
    }
    match rule {
        Strategy::VoteOnce => describe_split_vote(all, language),
        Strategy::Appointed if all.state_of(APPOINTED).status.is_down() => Some(say!(
            language,
            "Only {APPOINTED} may choose, and it is down.",
            "只有 {APPOINTED} 可以做选择，而它已崩溃。"
        )),
        _ => None,
    }
}

fn describe_split_vote(all: State<'_>, language: Language) -> Option<String> {
    let mut voters: BTreeMap<Value, ProcessSet> = BTreeMap::new();
    for p in all.running() {
        voters.entry(all.state_of(p).process.state.accepted?).or_default().insert(p);
    }
    let is_split =
        voters.len() > 1 && voters.values().all(|who| who.len() < majority(all.processes()));
    let votes = voters.iter().map(|(value, who)| {
        let who = list(language, who.iter());
        say!(language, "{who} voted for {value}, ", "{who} 投给了 {value}，")
    });
    let votes: String = votes.collect();
    is_split.then(|| {
        say!(language, "{votes}and no process may vote twice.", "{votes}而每个进程只能投一次票。")
    })
}

/// Names a process that decided without having heard of another's decision.
pub(super) fn explain_decision(all: State<'_>, language: Language) -> Option<(ProcessId, String)> {
    let disk = |p| &all.state_of(p).process.state;
    all.ids().find_map(|p| {
        all.state_of(p).process.strategy().values_needed(all.processes())?;
        let own = disk(p).decided?;
        let is_unheard = |value: &Value| {
            *value != own
                && disk(p).proposed != Some(*value)
                && !disk(p).received.values().any(|known| known == value)
        };
        let other = all.ids().find_map(|q| disk(q).decided.filter(is_unheard))?;
        let who = list(language, all.ids().filter(|q| disk(*q).decided == Some(other)));
        let reason = say!(
            language,
            "{who} decided {other}, but {p} decided {own} without having heard of {other}.",
            "{who} 决定了 {other}，而 {p} 还不知道有 {other}，就决定了 {own}。"
        );
        Some((p, reason))
    })
}
