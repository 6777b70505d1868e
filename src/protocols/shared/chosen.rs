//! The safety requirement of Paxos: only a single value is chosen (*Paxos Made Simple*, 2.1).
//!
//! A value is chosen once a quorum has accepted it in one ballot, whether or not any process has
//! learned that. Acceptors keep only their latest vote, so the monitor remembers the earlier ones.

use super::phase_quorums::PhaseQuorums;
use bivalent_engine::check::{Monitor, PropertyVerdict};
use bivalent_engine::sim::{GlobalState, LocalState, MessageId, Process, ProcessId, digest_of};
use bivalent_wire::words::{Clause, Language, Phrase, list};
use bivalent_wire::{phrase, say};
use std::collections::BTreeMap;
use std::fmt::Display;
use std::hash::Hash;

/// A value proposed for a slot in a ballot: (slot, value, ballot).
pub type Proposal<P> = (u32, <P as Acceptor>::Value, <P as Acceptor>::Ballot);

/// The last step of an acceptor.
pub struct AcceptorStep<'a, P: Process> {
    pub state: LocalState<'a, P>,
    pub outputs: &'a [P::Output],
    /// True if the step sent a message. `None` in a search, whose monitors see no messages.
    pub has_sent: Option<bool>,
}

/// A process that accepts proposals.
pub trait Acceptor: Process {
    type Ballot: Copy + Ord + Hash + Display + Send + Sync;
    type Value: Copy + Ord + Hash + Send + Sync;

    /// False if there is only one slot.
    const HAS_SLOTS: bool;

    /// Returns the proposals that one of `n` acceptors has accepted in its last step, and possibly
    /// earlier ones. The slots up to `settled` may be left out.
    fn accepted(step: AcceptorStep<'_, Self>, n: u32, settled: u32) -> Vec<Proposal<Self>>;

    /// Returns the slot up to which the acceptor accepts nothing new.
    fn settled(&self) -> u32 {
        0
    }

    /// Returns the quorum sizes among `n` acceptors.
    fn quorums(&self, n: u32) -> PhaseQuorums {
        PhaseQuorums::majorities(n)
    }

    fn describe_value(value: Self::Value, language: Language) -> String;
}

/// Returns the monitor that checks that at most one value is chosen in each slot.
pub fn one_value_chosen<P: Acceptor>() -> Box<dyn Monitor<P>> {
    Box::new(OneValueChosen::<P> {
        settled: Vec::new(),
        outputs: Vec::new(),
        has_sent: None,
        open: BTreeMap::new(),
        chosen: BTreeMap::new(),
        conflict: None,
    })
}

/// The acceptors of a proposal in increasing order, each with the step at which it accepted.
type Votes = Vec<(ProcessId, u32)>;

/// A proposal with the quorum that accepted it.
type Choice<P> = (Proposal<P>, Votes);

#[derive(Clone)]
struct OneValueChosen<P: Acceptor> {
    /// [`Acceptor::settled`] of each process. Empty until the number of processes is known.
    settled: Vec<u32>,
    /// The outputs of the current step.
    outputs: Vec<P::Output>,
    has_sent: Option<bool>,
    /// The proposals whose values are not chosen. Votes for a chosen value no longer matter, and
    /// keeping them would multiply the states of a search.
    open: BTreeMap<Proposal<P>, Votes>,
    /// The first choice in each slot.
    chosen: BTreeMap<u32, Choice<P>>,
    /// The first choice of a second value in a slot.
    conflict: Option<Choice<P>>,
}

impl<P: Acceptor> OneValueChosen<P> {
    fn record(&mut self, step: u32, p: ProcessId, proposal: Proposal<P>, quorum: u32) {
        let (slot, value, _) = proposal;
        let known = self.chosen.get(&slot).map(|((_, known, _), _)| *known);
        if known == Some(value) || self.conflict.is_some() {
            return;
        }
        let votes = self.open.entry(proposal).or_default();
        let Err(index) = votes.binary_search_by_key(&p, |(q, _)| *q) else { return };
        votes.insert(index, (p, step));
        if votes.len() < quorum as usize {
            return;
        }
        let choice = (proposal, std::mem::take(votes));
        self.open.retain(|(at, other, _), _| (*at, *other) != (slot, value));
        match known {
            Some(_) => self.conflict = Some(choice),
            None => _ = self.chosen.insert(slot, choice),
        }
    }
}

/// Describes a choice as a clause: `a majority (p0 and p1) accepted X in ballot 1 by step 7`.
fn describe<P: Acceptor>(
    ((_, value, ballot), votes): &Choice<P>,
    quorum: &str,
    language: Language,
) -> String {
    let who = list(language, votes.iter().map(|(p, _)| p));
    let value = P::describe_value(*value, language);
    let when = match votes.iter().map(|(_, step)| *step).max().unwrap_or_default() {
        0 => say!(language, "before the run", "运行开始之前"),
        step => say!(language, "by step {step}", "到第 {step} 步"),
    };
    let ballot = match P::HAS_SLOTS {
        true => say!(language, "ballot {ballot}", "轮次 {ballot} "),
        false => say!(language, "ballot {ballot}", "第 {ballot} 轮"),
    };
    say!(
        language,
        "a {quorum} ({who}) accepted {value} in {ballot} {when}",
        "{when}，{quorum}（{who}）已在{ballot}接受 {value}"
    )
}

impl<P: Acceptor> Monitor<P> for OneValueChosen<P> {
    fn property(&self) -> (&'static str, Phrase) {
        let title = match P::HAS_SLOTS {
            true => phrase!("one value chosen per slot", "每个槽位只选定一个值"),
            false => phrase!("one value chosen", "只选定一个值"),
        };
        (bivalent_wire::property::ONE_CHOSEN, title)
    }

    fn on_step_start(&mut self, _: Option<ProcessId>) {
        self.has_sent = Some(false);
    }

    fn on_send(&mut self, _: u32, _: MessageId) {
        self.has_sent = Some(true);
    }

    fn on_output(&mut self, _: u32, _: ProcessId, output: &P::Output) {
        self.outputs.push(output.clone());
    }

    fn on_state(&mut self, step: u32, p: ProcessId, state: LocalState<'_, P>) {
        let outputs = std::mem::take(&mut self.outputs);
        let n = self.settled.len() as u32;
        let Some(settled) = self.settled.get_mut(p.0 as usize) else { return };
        let quorum = state.process.quorums(n).votes;
        let now = state.process.settled();
        let settled = std::mem::replace(settled, now).min(now);
        let last = AcceptorStep { state, outputs: &outputs, has_sent: self.has_sent };
        for proposal in P::accepted(last, n, settled) {
            self.record(step, p, proposal, quorum);
        }
    }

    fn on_step_end(&mut self, all: &dyn GlobalState<P>) {
        self.has_sent = None;
        if self.settled.is_empty() {
            self.settled = vec![0; all.processes() as usize];
            all.ids().for_each(|p| self.on_state(all.step_count(), p, all.state_of(p)));
        }
    }

    fn input_digest(&self, outputs: &[P::Output], state: LocalState<'_, P>) -> Option<u128> {
        let last = AcceptorStep { state, outputs, has_sent: None };
        let accepted = P::accepted(last, self.settled.len() as u32, 0);
        (P::HAS_SLOTS || !accepted.is_empty())
            .then(|| digest_of(&(accepted, state.process.settled())))
    }

    fn is_violated(&self) -> Option<bool> {
        Some(self.conflict.is_some())
    }

    fn verdict(&self, all: &dyn GlobalState<P>, language: Language) -> PropertyVerdict {
        let status = self.status(all);
        let n = all.processes();
        let quorum = all.state_of(ProcessId(0)).process.quorums(n).noun(n).say(language);
        let first = match &self.conflict {
            Some(((slot, ..), _)) => self.chosen.get(slot),
            None => self.chosen.values().next_back(),
        };
        let Some(first @ ((slot, value, _), votes)) = first else {
            let why = say!(
                language,
                "No value is chosen yet: no {quorum} has accepted one in the same ballot.",
                "还没有值被选定：尚无{quorum}在同一轮次接受同一个值。"
            );
            return PropertyVerdict { status, why, witness: Vec::new() };
        };
        let place = match P::HAS_SLOTS {
            true => say!(language, " in slot {slot}", "槽位 {slot} "),
            false => String::new(),
        };
        let how = describe::<P>(first, quorum, language);
        let why = match &self.conflict {
            Some(second) => {
                let again = describe::<P>(second, quorum, language);
                let [value, other] = [*value, second.0.1].map(|it| P::describe_value(it, language));
                let place =
                    if P::HAS_SLOTS { place + &say!(language, "", "中，") } else { place };
                say!(
                    language,
                    "Both {value} and {other} are chosen{place}: {how}, and {again}.",
                    "{place}{value} 和 {other} 都被选定：{how}；{again}。"
                )
            }
            None => {
                let value = P::describe_value(*value, language);
                say!(
                    language,
                    "Only {value} is chosen{place}: {how}.",
                    "{place}只有 {value} 被选定：{how}。"
                )
            }
        };
        let later = self.conflict.iter().flat_map(|(_, votes)| votes);
        let witness: Vec<u32> = votes.iter().chain(later).map(|(_, step)| *step).collect();
        PropertyVerdict::new(status, why, &witness)
    }

    /// Says what is chosen. Unlike the acceptors' state, this is right even with an injected bug.
    fn summary(&self, all: &dyn GlobalState<P>, language: Language) -> Option<(Clause, String)> {
        if P::HAS_SLOTS || self.conflict.is_some() {
            return None;
        }
        let Some(choice @ ((_, value, _), _)) = self.chosen.values().next() else {
            let none = say!(language, "no value is chosen yet", "还没有值被选定");
            return Some((Clause::new(none), String::new()));
        };

        let n = all.processes();
        let quorum = all.state_of(ProcessId(0)).process.quorums(n).noun(n).say(language);
        let how = Clause::new(describe::<P>(choice, quorum, language)).sentence(language);
        let value = P::describe_value(*value, language);
        let chosen = say!(language, "{value} is chosen", "{value} 已被选定");
        Some((Clause::starting_with_name(chosen), how))
    }

    fn fingerprint(&self) -> u128 {
        let voters = |votes: &Votes| votes.iter().map(|(p, _)| *p).collect::<Vec<_>>();
        let open: Vec<_> = self.open.iter().map(|(it, votes)| (it, voters(votes))).collect();
        let chosen: Vec<_> =
            self.chosen.values().map(|((slot, value, _), _)| (slot, value)).collect();
        digest_of(&(open, chosen, self.conflict.is_some(), &self.settled))
    }
}
