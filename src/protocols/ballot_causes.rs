//! Finds the rule of Paxos whose violation let two values be chosen. Single-decree Paxos and each
//! slot of Multi-Paxos are described by the same facts.

use bivalent_engine::run::{Cause, Restarts};
use bivalent_engine::sim::{ProcessId, ProcessSet};
use bivalent_wire::say;
use bivalent_wire::words::Language;
use std::fmt;

/// A ballot number, with its proposer if the protocol writes ballots as `round.proposer`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct BallotNumber(pub u32, pub Option<u32>);

impl fmt::Display for BallotNumber {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.0)?;
        self.1.map_or(Ok(()), |proposer| write!(f, ".{proposer}"))
    }
}

/// A ballot and the digest of its value.
pub type Proposal = (BallotNumber, u128);

/// One action of a process in the choice of a value.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Fact {
    /// An acceptor promises a ballot and reports the proposal that it has accepted.
    Promises(BallotNumber, Option<Proposal>),
    /// A proposer receives the promise of an acceptor.
    GetsPromise(ProcessId, BallotNumber, Option<Proposal>),
    Proposes(Proposal),
    Accepts(Proposal),
    /// A proposer learns that an acceptor has accepted its ballot.
    GetsVote(ProcessId, BallotNumber),
    Decides(u128),
}

/// A fact with its step and process.
pub type Record = (u32, ProcessId, Fact);

/// The facts about one value, in any order.
pub struct Instance<'a> {
    pub facts: Vec<Record>,
    pub processes: u32,
    pub restarts: &'a Restarts,
    pub language: Language,
}

impl Instance<'_> {
    /// Returns the cause of two different decisions, if there are two.
    pub fn find_cause(&self) -> Option<Cause> {
        let language = self.language;
        let decisions = || self.facts.iter().filter(|(.., fact)| matches!(fact, Fact::Decides(_)));
        let &(first, p, value) = decisions().min_by_key(|(step, ..)| *step)?;
        let &(second, q, _) = decisions().find(|(.., other)| *other != value)?;
        let rules: [fn(&Self, Record) -> Option<Cause>; 6] = [
            Self::reused_ballot,
            Self::lower_ballot_accepted,
            Self::forgotten_vote,
            Self::wrong_value_proposed,
            Self::too_few_promises,
            Self::too_few_votes,
        ];
        let cause =
            rules.iter().find_map(|rule| self.facts.iter().find_map(|it| rule(self, *it)))?;
        let cause = cause.show(first, say!(language, "{p} decides a value", "{p} 决定一个值"));
        Some(cause.show(second, say!(language, "{q} decides another", "{q} 决定另一个值")))
    }

    /// Returns the facts about `p` up to and including `step`.
    fn past(&self, p: ProcessId, step: u32) -> impl Iterator<Item = (u32, Fact)> {
        let own = self.facts.iter().filter(move |(at, q, _)| *q == p && *at <= step);
        own.map(|(at, _, fact)| (*at, *fact))
    }

    fn is_majority(&self, processes: ProcessSet) -> bool {
        2 * processes.len() > self.processes
    }

    fn proposes(&self, p: ProcessId, b: BallotNumber) -> String {
        say!(self.language, "{p} proposes in ballot {b}", "{p} 在轮次 {b} 提案")
    }

    fn accepts(&self, p: ProcessId, b: BallotNumber) -> String {
        say!(self.language, "{p} accepts ballot {b}", "{p} 接受轮次 {b}")
    }

    fn reused_ballot(&self, (step, p, fact): Record) -> Option<Cause> {
        let (Fact::Proposes((b, value)), language) = (fact, self.language) else { return None };
        let (first, _) = self.past(p, step).find(
            |(_, it)| matches!(it, Fact::Proposes((same, other)) if *same == b && *other != value),
        )?;
        let cause = Cause::new(
            say!(language, "{p} used ballot {b} twice", "{p} 两次使用了轮次 {b}"),
            say!(
                language,
                "It proposed two different values in one ballot. Paxos relies on each ballot having only one.",
                "它在同一轮次提出了两个不同的值，而 Paxos 的前提是每个轮次只有一个值。"
            ),
        );
        let again = say!(language, "{p} proposes another value", "{p} 提出另一个值");
        let cause = cause.blame(first, self.proposes(p, b)).blame(step, again);
        Some(cause.show_restart(self.restarts.between(p, first, step), p, language))
    }

    fn lower_ballot_accepted(&self, (step, p, fact): Record) -> Option<Cause> {
        let (Fact::Accepts((b, _)), language) = (fact, self.language) else { return None };
        let (first, title, earlier) = self.past(p, step).find_map(|(at, it)| match it {
            Fact::Promises(high, _) if high > b => Some((
                at,
                say!(language, "{p} broke its promise", "{p} 违背了承诺"),
                say!(language, "{p} promises ballot {high}", "{p} 承诺轮次 {high}"),
            )),
            Fact::Accepts((high, _)) if high > b => Some((
                at,
                say!(language, "{p} went back to a lower ballot", "{p} 退回到更低的轮次"),
                self.accepts(p, high),
            )),
            _ => None,
        })?;
        let restart = self.restarts.between(p, first, step);
        let after = restart.map(|_| say!(language, "After a restart, ", "重启之后，"));
        let after = after.unwrap_or_default();
        let explanation = say!(
            language,
            "{after}{p} accepted ballot {b}, although it had taken part in a higher one. So both ballots could choose a value.",
            "{after}{p} 接受了轮次 {b}，尽管它已参与更高的轮次。于是两个轮次各自选定了值。"
        );
        let cause = Cause::new(title, explanation).blame(first, earlier);
        Some(cause.blame(step, self.accepts(p, b)).show_restart(restart, p, language))
    }

    fn forgotten_vote(&self, (step, p, fact): Record) -> Option<Cause> {
        let (Fact::Promises(high, reported), language) = (fact, self.language) else { return None };
        let (first, b, restart) = self.past(p, step).find_map(|(at, it)| match it {
            Fact::Accepts((b, _)) if reported.is_none_or(|(known, _)| known < b) => {
                Some((at, b, self.restarts.between(p, at, step)?))
            }
            _ => None,
        })?;
        let cause = Cause::new(
            say!(language, "{p} forgot the value it had accepted", "{p} 忘了已接受的值"),
            say!(
                language,
                "After a restart, its promise for ballot {high} omitted its vote in ballot {b}. So the new proposer was free to pick another value.",
                "重启之后，它对轮次 {high} 的承诺没有提到在轮次 {b} 接受的值，新的提案者于是可以另选一个值。"
            ),
        );
        let omits = say!(language, "{p}'s promise omits it", "{p} 的承诺漏掉了它");
        let cause = cause.blame(first, self.accepts(p, b)).blame(step, omits);
        Some(cause.show_restart(Some(restart), p, language))
    }

    fn wrong_value_proposed(&self, (step, p, fact): Record) -> Option<Cause> {
        let (Fact::Proposes((b, value)), language) = (fact, self.language) else { return None };
        let reports = self.past(p, step).filter_map(|(at, it)| match it {
            Fact::GetsPromise(_, promised, reported) if promised == b => Some((at, reported?)),
            _ => None,
        });
        let newest = reports.max_by_key(|(_, (ballot, _))| *ballot);
        let (first, (old, _)) = newest.filter(|(_, (_, accepted))| *accepted != value)?;
        let cause = Cause::new(
            say!(language, "{p} ignored the newest accepted value", "{p} 忽略了最新的已接受值"),
            say!(
                language,
                "A promise reported the value of ballot {old}, the highest so far. {p} had to propose it in ballot {b}, but proposed another.",
                "有承诺报告了轮次 {old} 的值，这是其中最高的轮次。{p} 本应在轮次 {b} 提出它，却提出了另一个值。"
            ),
        );
        let learns = say!(language, "{p} learns of ballot {old}", "{p} 得知轮次 {old}");
        Some(cause.blame(step, self.proposes(p, b)).show(first, learns))
    }

    fn too_few_promises(&self, (step, p, fact): Record) -> Option<Cause> {
        let (Fact::Proposes((b, _)), language) = (fact, self.language) else { return None };
        let promised = self.past(p, step).filter_map(|(_, it)| match it {
            Fact::GetsPromise(from, promised, _) if promised == b => Some(from),
            _ => None,
        });
        let promised: ProcessSet = promised.collect();
        if self.is_majority(promised) {
            return None;
        }
        let (count, n) = (promised.len(), self.processes);
        let cause = Cause::new(
            say!(
                language,
                "{p} proposed without a quorum of promises",
                "{p} 没有多数派的承诺就提案"
            ),
            say!(
                language,
                "It had promises for ballot {b} from {count} of {n} acceptors. Only a majority is sure to report a value that is already chosen.",
                "{n} 个接受者中只有 {count} 个向它承诺了轮次 {b}。只有多数派才一定会报告已选定的值。"
            ),
        );
        let mut cause = cause.blame(step, self.proposes(p, b));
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

    fn too_few_votes(&self, (step, p, fact): Record) -> Option<Cause> {
        let (Fact::Decides(value), language) = (fact, self.language) else { return None };
        let so_far = || self.facts.iter().filter(|(at, ..)| *at <= step);
        let is_chosen = so_far().any(|(.., vote)| {
            matches!(vote, Fact::Accepts((_, accepted)) if *accepted == value)
                && self.is_majority(so_far().filter(|it| it.2 == *vote).map(|it| it.1).collect())
        });
        if is_chosen {
            return None;
        }
        let explanation = say!(
            language,
            "No majority had accepted that value in one ballot, so another value could be chosen.",
            "并没有多数派在同一轮次接受这个值，所以另一个值也能被选定。"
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
                say!(language, "{p} decided a value that was not chosen", "{p} 决定了未被选定的值"),
                explanation,
            ),
        };
        Some(cause.blame(step, say!(language, "{p} decides too early", "{p} 过早做出决定")))
    }
}
