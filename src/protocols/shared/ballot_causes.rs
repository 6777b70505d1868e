//! Finds the rule of Paxos whose violation let two values be chosen. Single-decree Paxos and each
//! slot of Multi-Paxos are described by the same facts.

use super::phase_quorums::PhaseQuorums;
use bivalent_engine::check::Ballot;
use bivalent_engine::run::{Cause, Restarts};
use bivalent_engine::sim::{ProcessId, ProcessSet};
use bivalent_wire::say;
use bivalent_wire::words::{Language, list};

/// A ballot and the digest of its value.
pub type Proposal = (Ballot, u128);

/// One action of a process in the choice of a value.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Fact {
    /// An acceptor promises a ballot and reports the proposal that it has accepted.
    Promises(Ballot, Option<Proposal>),
    /// A proposer receives the promise of an acceptor.
    GetsPromise(ProcessId, Ballot, Option<Proposal>),
    Proposes(Proposal),
    Accepts(Proposal),
    /// A proposer learns that an acceptor has accepted its ballot.
    GetsVote(ProcessId, Ballot),
    Decides(u128),
}

/// A fact with its step and process.
pub type Record = (u32, ProcessId, Fact);

/// The facts about one value, in any order.
pub struct Instance<'a> {
    pub facts: Vec<Record>,
    pub processes: u32,
    pub quorums: PhaseQuorums,
    pub restarts: &'a Restarts,
    /// Returns the name of the value with a digest.
    pub name: &'a dyn Fn(u128) -> String,
    pub language: Language,
}

impl Instance<'_> {
    /// Returns the cause of two different decisions or chosen values, if there are two.
    pub fn find_cause(&self) -> Option<Cause> {
        let (outcome, [first, second]) = self.two_decisions().or_else(|| self.two_choices())?;
        let rules: [fn(&Self, Record) -> Option<Cause>; 7] = [
            Self::reused_ballot,
            Self::lower_ballot_accepted,
            Self::forgotten_vote,
            Self::wrong_value_proposed,
            Self::too_few_promises,
            Self::too_few_votes,
            Self::disjoint_quorums,
        ];
        let mut cause =
            rules.iter().find_map(|rule| self.facts.iter().find_map(|it| rule(self, *it)))?;
        cause.explanation += self.language.gap();
        cause.explanation += &outcome;
        Some(cause.show(first.0, first.1).show(second.0, second.1))
    }

    /// Describes two different decisions, in a sentence and as two steps with their titles.
    fn two_decisions(&self) -> Option<(String, [(u32, String); 2])> {
        let language = self.language;
        let decisions = || {
            self.facts.iter().filter_map(|&(step, p, fact)| match fact {
                Fact::Decides(value) => Some((step, p, value)),
                _ => None,
            })
        };
        let (first, p, value) = decisions().min_by_key(|(step, ..)| *step)?;
        let (second, q, other) = decisions().find(|(.., other)| *other != value)?;
        let [x, y] = [value, other].map(self.name);
        let decides = |p, x: &str| say!(language, "{p} decides {x}", "{p} 决定 {x}");
        Some((
            say!(language, "Both {x} and {y} are decided.", "于是出现了 {x} 和 {y} 两个决定。"),
            [(first, decides(p, &x)), (second, decides(q, &y))],
        ))
    }

    /// Describes the choice of two different values, in a sentence and as two steps with their
    /// titles.
    fn two_choices(&self) -> Option<(String, [(u32, String); 2])> {
        let language = self.language;
        let choices = || {
            self.facts.iter().filter_map(|&(step, _, fact)| match fact {
                Fact::Accepts(proposal) if self.is_chosen(proposal, step) => Some((step, proposal)),
                _ => None,
            })
        };
        let (first, (a, value)) = choices().min()?;
        let (second, (b, other)) = choices().filter(|(_, (_, other))| *other != value).min()?;
        let [x, y] = [value, other].map(self.name);
        let chosen =
            |x: &str, b| say!(language, "{x} is chosen in ballot {b}", "{x} 在第 {b} 轮被选定");
        Some((
            say!(language, "Both {x} and {y} are chosen.", "于是 {x} 和 {y} 都被选定。"),
            [(first, chosen(&x, a)), (second, chosen(&y, b))],
        ))
    }

    /// True if a quorum has accepted the proposal by `step`.
    fn is_chosen(&self, proposal: Proposal, step: u32) -> bool {
        self.voters(proposal, step).len() >= self.quorums.votes
    }

    /// Returns the acceptors that have accepted the proposal by `step`.
    fn voters(&self, proposal: Proposal, step: u32) -> ProcessSet {
        let votes = self.facts.iter().filter(|it| it.0 <= step && it.2 == Fact::Accepts(proposal));
        votes.map(|(_, p, _)| *p).collect()
    }

    /// Returns the acceptors whose promises for a ballot `p` has received by `step`.
    fn promisers(&self, p: ProcessId, ballot: Ballot, step: u32) -> ProcessSet {
        let promiser = |(_, fact)| match fact {
            Fact::GetsPromise(from, promised, _) if promised == ballot => Some(from),
            _ => None,
        };
        self.past(p, step).filter_map(promiser).collect()
    }

    /// Returns the facts about `p` up to and including `step`.
    fn past(&self, p: ProcessId, step: u32) -> impl Iterator<Item = (u32, Fact)> {
        let own = self.facts.iter().filter(move |(at, q, _)| *q == p && *at <= step);
        own.map(|(at, _, fact)| (*at, *fact))
    }

    fn proposes(&self, p: ProcessId, (b, value): Proposal) -> String {
        let x = (self.name)(value);
        say!(self.language, "{p} proposes {x} in ballot {b}", "{p} 在第 {b} 轮提议 {x}")
    }

    fn votes(&self, p: ProcessId, (b, value): Proposal) -> String {
        let x = (self.name)(value);
        say!(self.language, "{p} votes for {x} in ballot {b}", "{p} 在第 {b} 轮投票给 {x}")
    }

    fn reused_ballot(&self, (step, p, fact): Record) -> Option<Cause> {
        let (Fact::Proposes((b, value)), language) = (fact, self.language) else { return None };
        let (first, earlier) = self.past(p, step).find_map(|(at, it)| match it {
            Fact::Proposes((same, other)) if same == b && other != value => Some((at, other)),
            _ => None,
        })?;
        let [x, y] = [earlier, value].map(self.name);
        let title = say!(language, "{p} used ballot {b} twice", "{p} 两次使用了轮次 {b}");
        let explanation = say!(
            language,
            "It proposed {x} and then {y} in one ballot. Paxos relies on each ballot having only one value.",
            "它在同一轮先后提议了 {x} 和 {y}，而 Paxos 的前提是每一轮只有一个值。"
        );
        let cause = Cause::new(title, explanation).blame(first, self.proposes(p, (b, earlier)));
        let cause = cause.blame(step, self.proposes(p, (b, value)));
        Some(cause.show_restart(self.restarts.between(p, first, step), p, language))
    }

    fn lower_ballot_accepted(&self, (step, p, fact): Record) -> Option<Cause> {
        let (Fact::Accepts((b, value)), language) = (fact, self.language) else { return None };
        let (first, high, title, earlier) = self.past(p, step).find_map(|(at, it)| match it {
            Fact::Promises(high, _) if high > b => Some((
                at,
                high,
                say!(language, "{p} broke its promise", "{p} 违背了承诺"),
                say!(language, "{p} promises ballot {high}", "{p} 承诺第 {high} 轮"),
            )),
            Fact::Accepts(vote @ (high, _)) if high > b => Some((
                at,
                high,
                say!(language, "{p} went back to a lower ballot", "{p} 退回到更低的轮次"),
                self.votes(p, vote),
            )),
            _ => None,
        })?;
        let restart = self.restarts.between(p, first, step);
        let after = restart.map(|_| say!(language, "After a restart, ", "重启之后，"));
        let (after, x) = (after.unwrap_or_default(), (self.name)(value));
        let explanation = say!(
            language,
            "{after}{p} voted for {x} in ballot {b}, although it had taken part in ballot {high}.",
            "{after}{p} 虽已参与第 {high} 轮，却仍在第 {b} 轮投给了 {x}。"
        );
        let cause = Cause::new(title, explanation).blame(first, earlier);
        Some(cause.blame(step, self.votes(p, (b, value))).show_restart(restart, p, language))
    }

    fn forgotten_vote(&self, (step, p, fact): Record) -> Option<Cause> {
        let (Fact::Promises(high, reported), language) = (fact, self.language) else { return None };
        let (first, (b, value), restart) = self.past(p, step).find_map(|(at, it)| match it {
            Fact::Accepts(vote) if reported.is_none_or(|(known, _)| known < vote.0) => {
                Some((at, vote, self.restarts.between(p, at, step)?))
            }
            _ => None,
        })?;
        let x = (self.name)(value);
        let title = say!(language, "{p} forgot its vote for {x}", "{p} 忘了自己投给过 {x}");
        let explanation = say!(
            language,
            "After a restart, its promise for ballot {high} omitted its vote in ballot {b}. So the new proposer was free to pick another value.",
            "重启之后，它对第 {high} 轮的承诺没有提到第 {b} 轮的投票，新的提案者于是可以另选一个值。"
        );
        let cause = Cause::new(title, explanation);
        let omits = say!(language, "{p}'s promise omits {x}", "{p} 的承诺漏掉了 {x}");
        let cause = cause.blame(first, self.votes(p, (b, value))).blame(step, omits);
        Some(cause.show_restart(Some(restart), p, language))
    }

    fn wrong_value_proposed(&self, (step, p, fact): Record) -> Option<Cause> {
        let (Fact::Proposes((b, value)), language) = (fact, self.language) else { return None };
        let reports = || {
            self.past(p, step).filter_map(|(_, it)| match it {
                Fact::GetsPromise(from, promised, vote) if promised == b => Some((from, vote?)),
                _ => None,
            })
        };
        let (_, (high, newest)) = reports().max_by_key(|(_, (ballot, _))| *ballot)?;
        if newest == value {
            return None;
        }
        let [x, y] = [value, newest].map(self.name);
        let older = reports().find(|(_, (_, reported))| *reported == value);
        let (title, explanation, wrong_step) = match older {
            Some((_, (low, _))) => (
                say!(language, "{p} adopted {x} instead of {y}", "{p} 沿用了 {x}，而不是 {y}"),
                say!(
                    language,
                    "{p} knew of votes for {x} in ballot {low} and for {y} in ballot {high}. It had to adopt the newer one, but took the older.",
                    "{p} 知道第 {low} 轮有票投给 {x}，第 {high} 轮有票投给 {y}。它本应沿用较新的，却选了较旧的。"
                ),
                say!(language, "{p} adopts {x} instead of {y}", "{p} 沿用 {x}，而不是 {y}"),
            ),
            None => (
                say!(language, "{p} proposed {x} instead of {y}", "{p} 提议了 {x}，而不是 {y}"),
                say!(
                    language,
                    "A promise reported a vote for {y} in ballot {high}, the highest so far. {p} had to propose that value in ballot {b}.",
                    "有承诺报告了第 {high} 轮投给 {y} 的票，这是其中最高的轮次。{p} 本应在第 {b} 轮提议这个值。"
                ),
                say!(language, "{p} proposes {x} instead of {y}", "{p} 提议 {x}，而不是 {y}"),
            ),
        };
        let cause = Cause::new(title, explanation).blame(step, wrong_step);
        let (voter, vote) = older.or_else(|| reports().find(|(_, it)| *it == (high, newest)))?;
        Some(match self.past(voter, step).find(|(at, it)| *at > 0 && *it == Fact::Accepts(vote)) {
            Some((at, _)) => cause.show(at, self.votes(voter, vote)),
            None => cause,
        })
    }

    fn too_few_promises(&self, (step, p, fact): Record) -> Option<Cause> {
        let (Fact::Proposes((b, value)), language) = (fact, self.language) else { return None };
        let promised = self.promisers(p, b, step);
        if promised.len() >= self.quorums.promises {
            return None;
        }
        let (count, n) = (promised.len(), self.processes);
        let title = say!(
            language,
            "{p} proposed without a quorum of promises",
            "{p} 未获多数派承诺就发出提案"
        );
        let explanation = say!(
            language,
            "It had promises for ballot {b} from {count} of {n} acceptors. Only a majority is sure to report a value that is already chosen.",
            "{n} 个接受者中只有 {count} 个向它承诺了轮次 {b}。只有多数派才一定会报告已选定的值。"
        );
        let mut cause = Cause::new(title, explanation).blame(step, self.proposes(p, (b, value)));
        let stale = self.past(p, step).find_map(|(at, it)| match it {
            Fact::GetsPromise(v, other, _) if at == step && other != b => Some((v, other)),
            _ => None,
        });
        if let Some((v, other)) = stale {
            cause.explanation += &say!(
                language,
                " It counted {v}'s promise for ballot {other}.",
                "它把 {v} 对轮次 {other} 的承诺也算上了。"
            );
        }
        Some(cause)
    }

    fn disjoint_quorums(&self, (step, p, fact): Record) -> Option<Cause> {
        let (Fact::Proposes((b, value)), language) = (fact, self.language) else { return None };
        if self.quorums.intersect(self.processes) {
            return None;
        }
        let promisers = self.promisers(p, b, step);
        let (earlier, voters) = self.facts.iter().find_map(|&(at, _, fact)| {
            let Fact::Accepts(vote @ (low, other)) = fact else { return None };
            let voters = (low < b && other != value).then(|| self.voters(vote, at))?;
            (voters.len() >= self.quorums.votes && voters.intersection(promisers).is_empty())
                .then_some((other, voters))
        })?;
        let [voters, promisers] = [voters, promisers].map(|group| list(language, group.iter()));
        let x = (self.name)(earlier);
        let title = say!(language, "Two quorums do not intersect", "两个法定人数集合没有交集");
        let explanation = say!(
            language,
            "{voters} chose {x}, but {p} needed promises only from {promisers}, so it never heard of those votes.",
            "{voters} 选定了 {x}，而 {p} 只需要 {promisers} 的承诺，所以对这些投票一无所知。"
        );
        Some(Cause::new(title, explanation).blame(step, self.proposes(p, (b, value))))
    }

    fn too_few_votes(&self, (step, p, fact): Record) -> Option<Cause> {
        let (Fact::Decides(value), language) = (fact, self.language) else { return None };
        let is_chosen = self.facts.iter().any(|(.., vote)| {
            matches!(*vote, Fact::Accepts(it) if it.1 == value && self.is_chosen(it, step))
        });
        if is_chosen {
            return None;
        }
        let x = (self.name)(value);
        let explanation = say!(
            language,
            "No majority had voted for {x} in one ballot, so another value could be chosen.",
            "并没有多数派在同一轮投票给 {x}，所以另一个值也能被选定。"
        );
        let votes = || self.past(p, step).filter(|(_, it)| matches!(it, Fact::GetsVote(..)));
        let last = votes().find(|(at, _)| *at == step).map(|(_, vote)| vote);
        let cause = match votes().find(|(at, vote)| *at < step && Some(*vote) == last) {
            Some((first, Fact::GetsVote(v, _))) => Cause::new(
                say!(language, "{p} counted {v}'s vote twice", "{p} 把 {v} 的票算了两次"),
                explanation,
            )
            .blame(first, say!(language, "{p} counts {v}'s vote", "{p} 计入 {v} 的票")),
            _ => Cause::new(
                say!(language, "{p} decided {x}, which was not chosen", "{p} 决定了未被选定的 {x}"),
                explanation,
            ),
        };
        Some(cause.blame(step, say!(language, "{p} decides {x} too early", "{p} 过早决定 {x}")))
    }
}
