//! Answers "What could happen now?" for Paxos: which values can still be chosen, and who knows the
//! chosen one.

use super::messages::{Message, Vote};
use super::process::{PaxosProcess, ProposerState, majority};
use super::value_text;
use bivalent_engine::check::{Ballot, Consensus, Value};
use bivalent_engine::sim::{GlobalState, ProcessId};
use bivalent_wire::compact::CompactSort;
use bivalent_wire::words::{Language, list, one_of};
use bivalent_wire::{SummaryLineView, SummarySectionView, SummaryView, say};

/// Returns the answers, or `None` after an injected bug or a lost disk has voided their reasons.
pub fn summary(all: &dyn GlobalState<PaxosProcess>, language: Language) -> Option<SummaryView> {
    if !PaxosProcess::guarantees_agreement(all) || !all.storage_losses().is_empty() {
        return None;
    }
    let outlook = Outlook { all, need: majority(all.processes()) as usize, language };
    let chosen = outlook.chosen();
    let parts = [outlook.possible_values(chosen), chosen.map(|value| outlook.who_knows(value))];
    let parts: Vec<_> = parts.into_iter().flatten().collect();
    let title = say!(language, "What could happen now?", "现在可能发生什么？");
    (!parts.is_empty()).then_some(SummaryView { title, parts })
}

struct Outlook<'a> {
    all: &'a dyn GlobalState<PaxosProcess>,
    /// The size of a majority.
    need: usize,
    language: Language,
}

fn line(text: String) -> SummaryLineView {
    SummaryLineView { who: None, text, mark: None }
}

impl Outlook<'_> {
    fn vote(&self, p: ProcessId) -> Option<Vote> {
        self.all.state_of(p).stable.accepted
    }

    fn votes(&self) -> impl Iterator<Item = Vote> {
        self.all.ids().filter_map(|p| self.vote(p))
    }

    /// Returns the chosen value, if a decision or the acceptors' latest votes show it.
    fn chosen(&self) -> Option<Value> {
        let has_majority = |vote: &Vote| self.votes().filter(|it| it == vote).count() >= self.need;
        let decided = self.all.ids().find_map(|p| self.all.state_of(p).stable.outcome);
        decided.or_else(|| Some(self.votes().find(has_majority)?.value))
    }

    /// True if some majority has no vote above `ballot`, so that a vote in it can still be adopted.
    fn can_be_highest(&self, ballot: Ballot) -> bool {
        let higher = self.votes().filter(|vote| vote.ballot > ballot).count();
        self.all.processes() as usize - higher >= self.need
    }

    /// Returns the votes that a new ballot may adopt, cast or still possible, oldest first.
    fn adoptable(&self) -> Vec<Vote> {
        let messages = || self.all.messages().map(|(_, envelope)| envelope);
        let will_vote = |p, ballot| {
            let state = self.all.state_of(p);
            let is_asked =
                || messages().any(|it| it.to == p && *it.message == Message::Prepare(ballot));
            let promised = state.stable.promised;
            promised == Some(ballot)
                || promised < Some(ballot) && (!state.process.config.strict || is_asked())
        };
        let mut votes: Vec<Vote> = self.votes().collect();
        for envelope in messages() {
            if let Message::Accept(ballot, value) = *envelope.message
                && !votes.contains(&Vote { ballot, value })
                && will_vote(envelope.to, ballot)
            {
                votes.push(Vote { ballot, value });
            }
        }
        votes.compact_sort();
        votes.dedup();
        votes.retain(|vote| self.can_be_highest(vote.ballot));
        votes
    }

    /// True if a proposer may still complete phase 1 with promises that later votes have outdated.
    /// Its value then does not follow from the acceptors' state.
    fn has_outdated_promises(&self) -> bool {
        self.all.ids().any(|p| {
            let state = self.all.state_of(p);
            matches!(state.process.proposer, ProposerState::Preparing { ballot, .. }
                if !state.status.is_down()
                    && self.can_be_highest(ballot)
                    && self.votes().any(|vote| vote.ballot > ballot))
        })
    }

    /// Answers which values can still be chosen, unless the state leaves that open.
    fn possible_values(&self, chosen: Option<Value>) -> Option<SummarySectionView> {
        let (language, left) = (self.language, self.all.surviving());
        let free: Vec<ProcessId> = self.all.ids().filter(|p| self.vote(*p).is_none()).collect();
        let (answer, lines) = if let Some(value) = chosen {
            self.only(value)?
        } else if free.len() >= self.need {
            let free: Vec<_> = free.into_iter().filter(|p| left.contains(*p)).collect();
            (free.len() >= self.need).then(|| self.any(free))?
        } else if self.has_outdated_promises() || (left.len() as usize) < self.need {
            return None;
        } else {
            let votes = self.adoptable();
            let first = votes.first()?.value;
            match votes.iter().all(|vote| vote.value == first) {
                true => self.only(first)?,
                false => (left.len() == self.all.processes()).then(|| self.several(&votes))?,
            }
        };
        let title = say!(language, "Which values can still be chosen?", "哪些值还可能被选定？");
        Some(SummarySectionView { title, answer: Some(answer), lines })
    }

    fn any(&self, free: Vec<ProcessId>) -> (String, Vec<SummaryLineView>) {
        let language = self.language;
        let why = match self.votes().next() {
            None => say!(language, "No acceptor has voted yet.", "还没有接受者投过票。"),
            Some(_) => {
                let who = list(language, free);
                say!(
                    language,
                    "{who} have not voted. With their promises, a proposer may use its own value.",
                    "{who} 还没有投票。得到它们的承诺后，提案者可以提出自己的值。"
                )
            }
        };
        (say!(language, "Any value", "任何值"), vec![line(why)])
    }

    fn only(&self, value: Value) -> Option<(String, Vec<SummaryLineView>)> {
        let (language, value) = (self.language, value_text(value));
        let binds = |p: &ProcessId| self.vote(*p).is_some_and(|it| self.can_be_highest(it.ballot));
        let who = self.all.ids().filter(binds).collect::<Vec<_>>();
        let who = (!who.is_empty()).then(|| one_of(language, who))?;
        let why = say!(
            language,
            "Every majority includes {who}, so its highest vote is for {value}, unless a disk is lost.",
            "每个多数派都包含 {who}，所以只要磁盘数据不丢失，其中轮次最高的一票就是 {value}。"
        );
        Some((say!(language, "Only {value}", "只有 {value}"), vec![line(why)]))
    }

    fn several(&self, votes: &[Vote]) -> (String, Vec<SummaryLineView>) {
        let language = self.language;
        let mut newest: Vec<Vote> = Vec::new();
        for vote in votes {
            newest.retain(|it| it.value != vote.value);
            newest.push(*vote);
        }
        let why = |&Vote { ballot, value }: &Vote| {
            let value = value_text(value);
            line(say!(
                language,
                "A vote for {value} in ballot {ballot} can be the highest in a majority.",
                "第 {ballot} 轮投给 {value} 的票，可能是某个多数派中轮次最高的。"
            ))
        };
        let answer = one_of(language, newest.iter().map(|vote| value_text(vote.value)));
        (answer, newest.iter().map(why).collect())
    }

    fn who_knows(&self, value: Value) -> SummarySectionView {
        let (language, need, value) = (self.language, self.need, value_text(value));
        let knows = |p: &ProcessId| self.all.state_of(*p).stable.outcome.is_some();
        let (informed, others): (Vec<_>, Vec<_>) = self.all.ids().partition(knows);
        let count = |p: &ProcessId| {
            let state = self.all.state_of(*p);
            let ProposerState::Proposing { ballot, count, value, .. } = state.process.proposer
            else {
                return None;
            };
            let is_running = !state.status.is_down() && Some(value) == self.chosen();
            is_running.then(|| line(say!(
                language,
                "{p} has heard of {count} of the {need} votes that it needs in ballot {ballot}.",
                "{p} 在第 {ballot} 轮需要 {need} 票，已得知 {count} 票。"
            )))
        };
        let mut lines: Vec<_> = others.iter().filter(|_| need > 1).filter_map(count).collect();
        if lines.is_empty() {
            lines.push(line(say!(
                language,
                "A proposer learns it from the replies of a majority, and then tells the others.",
                "提案者从多数派的答复中得知结果，再通知其他进程。"
            )));
        }
        let answer = match (informed.len(), others.len()) {
            (0, _) => say!(language, "No process yet", "还没有进程知道"),
            (_, 0) => say!(language, "Every process", "所有进程"),
            _ => list(language, informed),
        };
        let title =
            say!(language, "Who knows that {value} is chosen?", "谁知道 {value} 已被选定？");
        SummarySectionView { title, answer: Some(answer), lines }
    }
}
