//! A process of the protocol for initially dead processes, and the analysis of whether it can still
//! decide.

use super::messages::{Disk, Input, Message, Reason, Report, RetryTimer};
use bivalent_engine::check::{Ballot, ConsensusEvent, Value, majority};
use bivalent_engine::sim::{Context, Effects, Process, ProcessId, ProcessSet, Time};
use std::collections::BTreeMap;

/// The time that a process waits before it requests retransmissions.
const RETRY_TIMEOUT: Time = Time::millis(400);

/// A bug that can be deliberately injected into the protocol for initially dead processes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Bug {
    None,
    /// Decides before it has the reports of all its ancestors (the processes that it heard from,
    /// directly or indirectly).
    DecidesEarly,
    /// Waits for one process too few in stage 1, so that two cliques can form.
    TooFew,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Config {
    pub bug: Bug,
    pub proposal: Value,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct InitiallyDeadProcess {
    pub(super) config: Config,
    pub state: Disk,
}

/// Returns `of` and its known ancestors: the transitive closure of the `heard` relation.
pub(super) fn ancestors(of: ProcessId, heard: impl Fn(ProcessId) -> ProcessSet) -> ProcessSet {
    let mut all = ProcessSet::from_iter([of]);
    loop {
        let more = all.iter().fold(all, |more, p| more.union(heard(p)));
        if more == all {
            return all;
        }
        all = more;
    }
}

/// Returns the initial clique: the processes that are ancestors of all others and heard only from
/// each other. It is unique, so every process computes the same one.
fn initial_clique(me: ProcessId, reports: &BTreeMap<ProcessId, Report>) -> ProcessSet {
    let heard = |p: ProcessId| reports.get(&p).map_or_default(|it| it.heard);
    let of = |p: ProcessId| ancestors(p, heard);
    of(me).iter().filter(|p| of(*p).iter().all(|other| of(other).contains(*p))).collect()
}

impl InitiallyDeadProcess {
    pub fn new(config: Config) -> Self {
        Self { config, state: Disk::default() }
    }

    pub(super) fn stage_one_quorum(&self, n: u32) -> u32 {
        majority(n) - 1 - u32::from(self.config.bug == Bug::TooFew && majority(n) > 1)
    }

    /// Returns the processes whose reports are still needed for a decision.
    pub fn missing_reports(&self, me: ProcessId) -> ProcessSet {
        let Disk { heard, reports, .. } = &self.state;
        let known = |p: ProcessId| reports.get(&p).map_or_default(|it| it.heard);
        let all = ancestors(me, known).union(*heard);
        all.without(reports.keys().copied().collect()).without([me].into_iter().collect())
    }

    fn try_advance(&mut self, cx: Context, fx: &mut Effects<Self>) {
        let need = self.stage_one_quorum(cx.processes);
        let Some(value) = self.state.proposed else { return };
        if self.state.heard.len() >= need && !self.state.reports.contains_key(&cx.me) {
            let report = Report { value, heard: self.state.heard };
            self.state.reports.insert(cx.me, report);
            fx.send_all(cx.others(), &Message::Report(report));
        }
        let is_hasty =
            self.config.bug == Bug::DecidesEarly && self.state.reports.len() as u32 > need;
        let is_done = self.state.reports.contains_key(&cx.me)
            && (self.missing_reports(cx.me).is_empty() || is_hasty)
            && self.state.decided.is_none();
        if is_done {
            let clique = initial_clique(cx.me, &self.state.reports);
            let first = clique.iter().find_map(|p| self.state.reports.get(&p));
            let value = first.map_or(value, |report| report.value);
            self.state.decided = Some(value);
            let ballot = Ballot::new(0, cx.me);
            let voters = ProcessSet::default();
            fx.output(ConsensusEvent::Decided { value, ballot, voters });
            fx.cancel_timer(RetryTimer);
        }
    }

    /// Returns the last message that this process broadcast: `Alive`, or its report once it has
    /// one.
    fn latest_message(&self, me: ProcessId) -> Message {
        self.state.reports.get(&me).map_or(Message::Alive, |reports| Message::Report(*reports))
    }

    fn request_resend(&self, cx: Context, fx: &mut Effects<Self>) {
        let is_second = self.state.reports.contains_key(&cx.me);
        let silent = cx.others().filter(|p| !self.state.heard.contains(*p)).collect();
        let whom = if is_second { self.missing_reports(cx.me) } else { silent };
        fx.send_all(whom.iter(), &Message::Resend);
        fx.set_timer(RetryTimer, RETRY_TIMEOUT, RETRY_TIMEOUT);
    }
}

impl Process for InitiallyDeadProcess {
    type Message = Message;
    type Timer = RetryTimer;
    type Stable = Disk;
    type Input = Input;
    type Output = ConsensusEvent;
    type Reason = Reason;

    fn start(&mut self, cx: Context, fx: &mut Effects<Self>) {
        self.state.proposed = Some(self.config.proposal);
        fx.output(ConsensusEvent::Proposed(self.config.proposal));
        fx.send_all(cx.others(), &Message::Alive);
        fx.set_timer(RetryTimer, RETRY_TIMEOUT, RETRY_TIMEOUT);
        self.try_advance(cx, fx);
        fx.persist_first(self.state.clone());
    }

    fn receive(&mut self, cx: Context, from: ProcessId, message: &Message, fx: &mut Effects<Self>) {
        if *message == Message::Resend {
            return fx.send(from, self.latest_message(cx.me));
        }
        if let Some(value) = self.state.decided {
            return fx.ignored(Reason::AlreadyDecided(value));
        }
        let is_first = !self.state.reports.contains_key(&cx.me);
        let is_new = is_first && self.state.heard.insert(from);
        // A process that lost its disk may send a different report later. The first one stays.
        let is_new_report = match message {
            Message::Report(is_new_report) if !self.state.reports.contains_key(&from) => {
                self.state.reports.insert(from, *is_new_report).is_none()
            }
            _ => false,
        };
        if !is_new && !is_new_report {
            return fx.ignored(Reason::Redundant);
        }
        self.try_advance(cx, fx);
        fx.persist_first(self.state.clone());
    }

    fn timer(&mut self, cx: Context, _: RetryTimer, fx: &mut Effects<Self>) {
        self.request_resend(cx, fx);
    }

    fn rebooted(&self) -> Self {
        Self::new(self.config)
    }

    fn recover(&mut self, cx: Context, state: &Disk, fx: &mut Effects<Self>) {
        self.state = state.clone();
        match (self.state.proposed, self.state.decided) {
            (None, _) => self.start(cx, fx),
            (_, Some(_)) => {}
            _ => self.request_resend(cx, fx),
        }
    }
}
