//! Says why a replay cannot perform the rest of its table.

use super::super::bugs::BUGS;
use super::replay::TableRun;
use super::{Entry, Event, TableError};
use bivalent_engine::check::{Ballot, Value};
use bivalent_engine::sim::ProcessId;
use bivalent_wire::say;
use bivalent_wire::words::{Language, clip, one_of};

/// A rule of Paxos that an entry breaks.
struct BrokenRule {
    text: String,
    /// The injected bugs that remove the rule, the narrowest first.
    bugs: &'static [&'static str],
}

const KEEP_PROMISE: &[&str] = &["no-raise", "promise-amnesia", "ignore-promise"];
const ADOPT_HIGHEST_VOTE: &[&str] = &["wrong-pick", "vote-amnesia", "ignore-votes"];
const ONE_VALUE_PER_BALLOT: &[&str] = &["ballot-reuse"];
const MAJORITY_OF_PROMISES: &[&str] = &["stale-replies", "count-twice"];
const MAJORITY_OF_VOTES: &[&str] = &["count-by-value", "count-twice"];

/// Names the leftmost entry that breaks a rule, as opposed to those that only wait for it.
pub fn explain(replay: &TableRun<'_>) -> TableError {
    let table = replay.table;
    let next = replay.next_entries();
    let waiting = (0..table.entries.len()).filter(|index| !replay.is_done[*index]);
    let rule = |index: usize, language| Rules { replay, language }.broken_by(index);
    let forbidden =
        next.iter().copied().chain(waiting).find(|it| rule(*it, Language::English).is_some());
    let is_open = |index: &usize| matches!(table.entries[*index].event, Event::Accept(_, None));
    let index = forbidden.or(next.iter().copied().find(is_open)).unwrap_or(next[0]);
    let names = rule(index, Language::English).map_or(&[][..], |rule| rule.bugs);
    let others =
        names.iter().filter_map(|name| BUGS.iter().position(|(_, known, _)| known == name));
    let allowing =
        others.map(|bug| (bug, TableRun::of(table, bug))).filter(|(_, run)| run.is_done[index]);
    let bug = allowing.min_by_key(|(_, run)| (run.added_restarts, !run.is_complete()));
    let entry = &table.entries[index];
    TableError::new(entry.line, |language| {
        let rules = Rules { replay, language };
        let (Entry { text, .. }, who) = (entry, rules.name(entry.acceptor));
        let Some(BrokenRule { text: mut rule, .. }) = rule(index, language) else {
            let why = rules.obstacle(entry);
            return say!(language, "`{text}` at {who} {why}", "{who} 的 `{text}` {why}");
        };
        if table.has_inferred_promises {
            rule +=
                &say!(language, " (if the table lists every vote)", "（前提是表中列出了所有投票）");
        }
        let advice = match &bug {
            Some((bug, run)) => {
                let (name, title) = (BUGS[*bug].1, BUGS[*bug].2.say(language));
                let after = (run.added_restarts > 0)
                    .then(|| say!(language, " after a restart", "在重启之后"));
                let after = after.unwrap_or_default();
                say!(
                    language,
                    "The injected bug `{name}` ({title}) would allow it{after}. To inject it, add the line `bug: {name}`",
                    "注入缺陷 `{name}`（{title}）{after}会允许这一步。要注入它，请加一行 `bug: {name}`"
                )
            }
            None => say!(
                language,
                "No run with an injected bug was found for it",
                "也没有找到能允许这一步的注入缺陷"
            ),
        };
        say!(
            language,
            "Paxos forbids `{text}` at {who}: {rule}. {advice}",
            "Paxos 不允许 {who} 的 `{text}`：{rule}。{advice}"
        )
    })
}

struct Rules<'a> {
    replay: &'a TableRun<'a>,
    language: Language,
}

impl Rules<'_> {
    fn name(&self, p: ProcessId) -> &str {
        &self.replay.table.names[p.0 as usize]
    }

    fn value(&self, value: Option<Value>) -> String {
        match value {
            Some(Value(index)) => clip(&self.replay.table.values[index as usize]),
            None => say!(self.language, "the proposer's own value", "提案者自己的值"),
        }
    }

    fn choices(&self, ballot: Ballot) -> String {
        let values = self.replay.choices(ballot).into_keys().rev();
        one_of(self.language, values.map(|it| self.value(it)))
    }

    /// Returns the rule that an entry breaks, whatever else happens first.
    fn broken_by(&self, index: usize) -> Option<BrokenRule> {
        let Self { replay, language } = *self;
        let Entry { acceptor: p, event, is_rejected, ref text, .. } = replay.table.entries[index];
        let (who, is_next) = (self.name(p), replay.next_entries().contains(&index));
        if is_next && replay.is_down(p) {
            return Some(BrokenRule {
                text: say!(
                    language,
                    "{who} is down, so `reboot` must come first",
                    "{who} 已经崩溃，必须先 `reboot`"
                ),
                bugs: &[],
            });
        }
        if let Event::Decide(value) = event {
            let is_chosen = |ballot| {
                let is_vote = |it| {
                    it == Event::Accept(ballot, Some(value)) || it == Event::Accept(ballot, None)
                };
                replay.table.granting(is_vote) >= replay.majority()
            };
            let mut ballots = replay.table.entries.iter().filter_map(|it| it.event.ballot());
            let value = self.value(Some(value));
            return (!ballots.any(is_chosen)).then(|| BrokenRule {
                text: say!(
                    language,
                    "no majority accepts {value} in one ballot",
                    "没有多数派在同一轮接受 {value}"
                ),
                bugs: MAJORITY_OF_VOTES,
            });
        }
        let ballot = event.ballot()?;
        let past =
            replay.table.entries[..index].iter().filter(|it| it.acceptor == p && !it.is_rejected);
        let promised = match is_next || replay.table.bug > 0 {
            true => replay.process(p).disk.promised,
            false => past.filter_map(|it| it.event.ballot()).max(),
        };
        match (promised.filter(|it| *it > ballot || event == Event::Prepare(*it)), event) {
            (Some(high), _) if !is_rejected => Some(BrokenRule {
                text: say!(
                    language,
                    "{who} has already taken part in ballot {high} (for a request that it refuses, write `{text} (rejected)`)",
                    "{who} 已经参与了第 {high} 轮（被拒绝的请求请写成 `{text} (拒绝)`）"
                ),
                bugs: KEEP_PROMISE,
            }),
            (None, _) if is_rejected => Some(BrokenRule {
                text: say!(
                    language,
                    "{who} has promised no higher ballot, so it does not reject this request",
                    "{who} 没有承诺过更高的轮次，不会拒绝这个请求"
                ),
                bugs: &[],
            }),
            (_, Event::Accept(_, value)) => self.broken_by_proposal(ballot, value),
            _ => None,
        }
    }

    fn broken_by_proposal(&self, ballot: Ballot, value: Option<Value>) -> Option<BrokenRule> {
        let Self { replay, language } = *self;
        if let Some(&sent) = replay.proposed.get(&ballot) {
            let name = self.value(Some(sent));
            return (value? != sent).then(|| BrokenRule {
                text: say!(
                    language,
                    "ballot {ballot} already has the value {name}",
                    "第 {ballot} 轮的值已经是 {name}"
                ),
                bugs: ONE_VALUE_PER_BALLOT,
            });
        }
        let (have, need) =
            (replay.table.granting(|it| it == Event::Prepare(ballot)), replay.majority());
        if have < need {
            return Some(BrokenRule {
                text: say!(
                    language,
                    "ballot {ballot} has {have} of the {need} promises that it needs",
                    "第 {ballot} 轮需要 {need} 个承诺，却只有 {have} 个"
                ),
                bugs: MAJORITY_OF_PROMISES,
            });
        }
        let mut all = replay.table.entries.iter().zip(&replay.is_done);
        let has_all = all
            .all(|(it, is_done)| *is_done || it.is_rejected || it.event != Event::Prepare(ballot));
        let choices = replay.choices(ballot);
        let is_possible =
            value.is_none() || choices.contains_key(&value) || choices.contains_key(&None);
        (has_all && !is_possible && !choices.is_empty()).then(|| {
            let values = self.choices(ballot);
            BrokenRule { text: say!(
                language,
                "ballot {ballot} must propose {values}, the value of the highest vote that a majority reports",
                "第 {ballot} 轮必须提议 {values}，即多数派报告的投票中轮次最高的值"
            ), bugs: ADOPT_HIGHEST_VOTE }
        })
    }

    /// Says why an entry cannot be performed although it breaks no rule.
    fn obstacle(&self, entry: &Entry) -> String {
        let language = self.language;
        if let Event::Accept(ballot, None) = entry.event
            && !self.replay.choices(ballot).is_empty()
        {
            let values = self.choices(ballot);
            return say!(
                language,
                "can have {values}. Write a value in place of `?`",
                "的值可以是 {values}。请把 `?` 换成一个值"
            );
        }
        say!(
            language,
            "cannot be scheduled: it needs a later entry, or a proposer that has crashed. The acceptors own the ballots 1, 2, 3 and so on in turn. To choose a proposer, write ballots as 3.1 (round 3, first line)",
            "无法安排：它依赖后面的表项，或者依赖已经崩溃的提案者。第 1、2、3……轮依次由各个接受者发起；要指定提案者，请把编号写成 3.1（计数为 3，由第一行发起）"
        )
    }
}
