//! Answers "What could happen now?" for Paxos: which values can still be chosen, and who knows the
//! chosen one.

use super::messages::{Message, Vote};
use super::process::{PaxosProcess, ProposerState, quorums};
use bivalent_engine::check::{Ballot, Consensus, Value, majority};
use bivalent_engine::sim::{GlobalState, ProcessId};
use bivalent_wire::compact::CompactSort;
use bivalent_wire::words::{Clause, Language, list, one_of};
use bivalent_wire::{SummaryLineView, SummarySectionView, SummaryView, say};

/// Returns the answers, unless their reasons are void.
pub fn summary(
    all: &dyn GlobalState<PaxosProcess>,
    chosen: Option<Value>,
    language: Language,
) -> Option<SummaryView> {
    let outlook = Outlook::new(all, language)?;
    let chosen = chosen.or_else(|| outlook.chosen());
    let parts = [outlook.possible_values(chosen), chosen.map(|value| outlook.who_knows(value))];
    let parts: Vec<_> = parts.into_iter().flatten().collect();
    let title = say!(language, "What could happen now?", "现在可能发生什么？");
    (!parts.is_empty()).then_some(SummaryView { title, parts })
}

/// Says which value is chosen, or that none is and which still can be, if the votes show that.
pub fn describe_votes(
    all: &dyn GlobalState<PaxosProcess>,
    locked: Option<Value>,
    language: Language,
) -> Option<(Clause, String)> {
    let outlook = Outlook::new(all, language)?;
    if let Some(value) = locked.or_else(|| outlook.chosen()) {
        let chosen = say!(language, "{value} is chosen", "{value} 已被选定");
        let why = outlook.only(value).and_then(|(_, mut lines)| lines.pop());
        let why = why.map_or_default(|line| line.text);
        return Some((Clause::starting_with_name(chosen), why));
    }

    let none = Clause::new(say!(language, "no value is chosen yet", "还没有值被选定"));
    let possible = outlook.possible_values(None).and_then(|section| section.answer);
    let possible = possible
        .map(|values| say!(language, "{values} can still be chosen.", "{values} 仍有可能被选定。"));
    Some((none, possible.unwrap_or_default()))
}

struct Outlook<'a> {
    all: &'a dyn GlobalState<PaxosProcess>,
    /// The size of a majority.
    need: usize,
    language: Language,
}

/// A ballot and its value, which is `None` if the proposer is still free to pick one.
type PossibleVote = (Ballot, Option<Value>);

fn possible(vote: Vote) -> PossibleVote {
    (vote.ballot, Some(vote.value))
}

fn line(text: String) -> SummaryLineView {
    SummaryLineView { who: None, text, mark: None }
}

impl<'a> Outlook<'a> {
    /// Returns `None` if there is an injected bug, a lost disk, or a quorum that is no majority.
    fn new(all: &'a dyn GlobalState<PaxosProcess>, language: Language) -> Option<Self> {
        let is_sound = PaxosProcess::guarantees_agreement(all)
            && all.storage_losses().is_empty()
            && quorums(all).are_majorities(all.processes());
        is_sound.then(|| Self { all, need: majority(all.processes()) as usize, language })
    }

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

    fn messages_to(&self, p: ProcessId) -> impl Iterator<Item = Message> {
        self.all.messages_to(p).map(|it| *it.message)
    }

    /// True if `p` will promise `ballot` when the request in flight arrives.
    fn may_promise(&self, p: ProcessId, ballot: Ballot) -> bool {
        self.all.state_of(p).stable.promised < Some(ballot)
            && self.messages_to(p).any(|it| it == Message::Prepare(ballot))
    }

    fn may_vote(&self, p: ProcessId, ballot: Ballot) -> bool {
        let state = self.all.state_of(p);
        match state.process.config.strict {
            true => state.stable.promised == Some(ballot) || self.may_promise(p, ballot),
            false => state.stable.promised <= Some(ballot),
        }
    }

    /// Returns the votes that a new ballot may adopt, cast or still possible, oldest first.
    fn adoptable(&self) -> Vec<PossibleVote> {
        let mut votes = Vec::new();
        let mut preparing = Vec::new();
        for p in self.all.ids() {
            votes.extend(self.vote(p).map(|vote| (p, possible(vote))));
            for message in self.messages_to(p) {
                if let Message::Accept(ballot, value) = message
                    && self.may_vote(p, ballot)
                {
                    votes.push((p, (ballot, Some(value))));
                }
            }
            let state = self.all.state_of(p);
            // A ballot above all votes can adopt no more than a new one.
            if let ProposerState::Preparing { ballot, .. } = state.process.proposer
                && !state.status.is_down()
                && self.votes().any(|vote| vote.ballot > ballot)
            {
                preparing.push(ballot);
            }
        }
        preparing.compact_sort();
        for ballot in preparing {
            for value in self.proposable(ballot, &votes) {
                let voters = self.all.ids().filter(|p| self.may_vote(*p, ballot));
                votes.extend(voters.map(|p| (p, (ballot, value))));
            }
        }
        let mut votes: Vec<PossibleVote> = votes.into_iter().map(|(_, vote)| vote).collect();
        votes.compact_sort();
        votes.dedup();
        votes.retain(|(ballot, _)| self.can_be_highest(*ballot));
        votes
    }

    /// Returns the values with which a ballot can complete phase 1, given each acceptor's possible
    /// votes. Its promises may report votes that later ones have replaced.
    fn proposable(
        &self,
        ballot: Ballot,
        votes: &[(ProcessId, PossibleVote)],
    ) -> Vec<Option<Value>> {
        let ProposerState::Preparing { promises, highest_vote, .. } =
            self.all.state_of(ballot.leader).process.proposer
        else {
            return Vec::new();
        };
        let counted = highest_vote.map(possible);
        let mut reports = Vec::new();
        for (_, envelope) in self.all.messages() {
            let p = envelope.to;
            match *envelope.message {
                Message::Promise(of, vote) if of == ballot => {
                    reports.push((envelope.id.from, vote.map(possible)))
                }
                Message::Prepare(of)
                    if of == ballot && self.all.state_of(p).stable.promised < Some(ballot) =>
                {
                    reports.push((p, self.vote(p).map(possible)));
                    let earlier = votes.iter().filter(|(q, vote)| *q == p && vote.0 < ballot);
                    reports.extend(earlier.map(|(_, vote)| (p, Some(*vote))));
                }
                _ => {}
            }
        }
        let mut highest: Vec<_> = reports.iter().map(|(_, vote)| counted.max(*vote)).collect();
        highest.compact_sort();
        highest.dedup();
        highest.retain(|vote| {
            let lower = reports.iter().filter(|(_, other)| other <= vote).map(|(p, _)| *p);
            promises.union(lower.collect()).len() as usize >= self.need
        });
        let mut values: Vec<_> = highest.into_iter().map(|vote| vote?.1).collect();
        values.compact_sort();
        values.dedup();
        values
    }

    /// Answers which values can still be chosen, unless permanent crashes leave that open.
    fn possible_values(&self, chosen: Option<Value>) -> Option<SummarySectionView> {
        let (language, left) = (self.language, self.all.surviving());
        let free: Vec<ProcessId> = self.all.ids().filter(|p| self.vote(*p).is_none()).collect();
        let (answer, lines) = if let Some(value) = chosen {
            self.only(value)?
        } else if free.len() >= self.need {
            let free: Vec<_> = free.into_iter().filter(|p| left.contains(*p)).collect();
            (free.len() >= self.need).then(|| self.any(free))?
        } else if (left.len() as usize) < self.need {
            return None;
        } else {
            let votes = self.adoptable();
            match votes.first()?.1.filter(|first| votes.iter().all(|vote| vote.1 == Some(*first))) {
                Some(value) => self.only(value)?,
                None => (left.len() == self.all.processes()).then(|| self.several(&votes))?,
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
                    "{who} 还没有投票。得到它们的承诺后，提案者可以提议自己的值。"
                )
            }
        };
        (say!(language, "Any value", "任何值"), vec![line(why)])
    }

    fn only(&self, value: Value) -> Option<(String, Vec<SummaryLineView>)> {
        let language = self.language;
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

    fn several(&self, votes: &[PossibleVote]) -> (String, Vec<SummaryLineView>) {
        let language = self.language;
        let mut newest: Vec<Vote> = Vec::new();
        for &(ballot, value) in votes {
            let Some(value) = value else {
                let why = say!(
                    language,
                    "Ballot {ballot} can still propose any value, and a vote in it can be the highest in a majority.",
                    "第 {ballot} 轮仍然可以提议任何值，而这一轮的票可能是某个多数派中轮次最高的。"
                );
                return (say!(language, "Any value", "任何值"), vec![line(why)]);
            };
            newest.retain(|it| it.value != value);
            newest.push(Vote { ballot, value });
        }
        let why = |&Vote { ballot, value }: &Vote| {
            line(say!(
                language,
                "A vote for {value} in ballot {ballot} can be the highest in a majority.",
                "第 {ballot} 轮投给 {value} 的票，可能是某个多数派中轮次最高的。"
            ))
        };
        let answer = one_of(language, newest.iter().map(|vote| vote.value.to_string()));
        (answer, newest.iter().map(why).collect())
    }

    fn who_knows(&self, value: Value) -> SummarySectionView {
        let (language, need) = (self.language, self.need);
        let knows = |p: &ProcessId| self.all.state_of(*p).stable.outcome.is_some();
        let (informed, others): (Vec<_>, Vec<_>) = self.all.ids().partition(knows);
        let count = |p: &ProcessId| {
            let state = self.all.state_of(*p);
            let ProposerState::Proposing { ballot, count, value: proposed, .. } =
                state.process.proposer
            else {
                return None;
            };
            let is_running = !state.status.is_down() && proposed == value;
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
                "提案者从多数派的应答中得知结果，再通知其他进程。"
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
