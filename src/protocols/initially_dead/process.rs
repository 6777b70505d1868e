//! A process of the protocol for initially dead processes, and the analysis of whether it can still
//! decide.

use super::messages::{Disk, Input, Message, Reason, Report, RetryTimer};
use bivalent_engine::check::{
    Ballot, Consensus, ConsensusEvent, DecisionProspect, MessageWait, ProgressObstacle, Value,
    WaitingFor, senders_in_transit,
};
use bivalent_engine::sim::{
    Context, Effects, GlobalState, LocalState, Process, ProcessId, ProcessSet, Time,
};
use bivalent_wire::words::{Language, list};
use bivalent_wire::{phrase, say};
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
    config: Config,
    pub state: Disk,
}

/// Returns the number of processes that must be alive: more than half.
pub fn majority(n: u32) -> u32 {
    n / 2 + 1
}

/// Returns `of` and its known ancestors: the transitive closure of the `heard` relation.
fn ancestors(of: ProcessId, heard: impl Fn(ProcessId) -> ProcessSet) -> ProcessSet {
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
    let heard = |p: ProcessId| reports.get(&p).map_or(ProcessSet::default(), |it| it.heard);
    let of = |p: ProcessId| ancestors(p, heard);
    of(me).iter().filter(|p| of(*p).iter().all(|other| of(other).contains(*p))).collect()
}

impl InitiallyDeadProcess {
    pub fn new(config: Config) -> Self {
        Self { config, state: Disk::default() }
    }

    fn stage_one_quorum(&self, n: u32) -> u32 {
        majority(n) - 1 - u32::from(self.config.bug == Bug::TooFew && majority(n) > 1)
    }

    /// Returns the processes whose reports are still needed for a decision.
    pub fn missing_reports(&self, me: ProcessId) -> ProcessSet {
        let Disk { heard, reports, .. } = &self.state;
        let known = |p: ProcessId| reports.get(&p).map_or(ProcessSet::default(), |it| it.heard);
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
            let ballot = Ballot { round: 0, leader: cx.me };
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

fn state_of(configuration: &dyn GlobalState<InitiallyDeadProcess>, p: ProcessId) -> &Disk {
    configuration.state_of(p).persistent_state(|process| &process.state)
}

/// Returns the processes for which `p` can still get the reports of all ancestors. A survivor can
/// resend its report, while that of a crashed process must have arrived or be in flight. A process
/// that is still in stage 1, or that restarts with a `wiped` disk, can choose whom it hears from.
fn resolvable(
    configuration: &dyn GlobalState<InitiallyDeadProcess>,
    p: ProcessId,
    wiped: ProcessSet,
) -> ProcessSet {
    let left = configuration.surviving();
    let known = |q: ProcessId| Some(state_of(configuration, q)).filter(|_| !wiped.contains(q));
    // The first report received stays, whatever its sender says after losing its disk.
    let heard_by = |q: ProcessId| known(p)?.reports.get(&q).map(|it| it.heard);
    let reports: ProcessSet = known(p).iter().flat_map(|it| it.reports.keys().copied()).collect();
    let mut signs = vec![left; configuration.processes() as usize];
    for (_, sent) in configuration.messages().filter(|(_, it)| *it.message != Message::Resend) {
        signs[sent.to.0 as usize].insert(sent.id.from);
    }
    let mut all = left.union(reports).union(reports_in_flight(configuration, p));
    loop {
        let is_helpful = |q: &ProcessId| {
            if let Some(heard) = heard_by(*q) {
                return heard.without(all).is_empty();
            }
            let heard = known(*q).map_or(ProcessSet::default(), |it| it.heard);
            let signs = signs[q.0 as usize].intersection(all);
            let need =
                configuration.state_of(*q).process.stage_one_quorum(configuration.processes());
            let can_choose =
                || heard.union(signs).without([*q].into_iter().collect()).len() >= need;
            let has_told = known(*q).is_some_and(|it| it.reports.contains_key(q));
            heard.without(all).is_empty() && (has_told || can_choose())
        };
        let still: ProcessSet = all.iter().filter(is_helpful).collect();
        if still == all {
            return all;
        }
        all = still;
    }
}

/// Returns the senders of the reports in flight to `p`.
fn reports_in_flight(
    configuration: &dyn GlobalState<InitiallyDeadProcess>,
    p: ProcessId,
) -> ProcessSet {
    senders_in_transit(configuration, p, |it| matches!(it, Message::Report(_)))
}

/// True if `p` can still decide, given that the `wiped` processes may restart with empty disks.
fn may_decide(
    configuration: &dyn GlobalState<InitiallyDeadProcess>,
    p: ProcessId,
    wiped: ProcessSet,
) -> bool {
    let InitiallyDeadProcess { config, .. } = &configuration.state_of(p).process;
    let need = configuration.state_of(p).process.stage_one_quorum(configuration.processes());
    let helpful = resolvable(configuration, p, wiped);
    let is_sure = helpful.contains(p) && helpful.len() > need;
    is_sure || config.bug == Bug::DecidesEarly && may_decide_early(configuration, p, wiped)
}

/// True if `p` can get enough reports, from any senders, for `Bug::DecidesEarly`. Reports already
/// sent are resent only on request, and `p` asks only its known ancestors.
fn may_decide_early(
    configuration: &dyn GlobalState<InitiallyDeadProcess>,
    p: ProcessId,
    wiped: ProcessSet,
) -> bool {
    let coming = reports_in_flight(configuration, p);
    let named = |q: ProcessId| {
        let is_told = configuration.surviving().contains(q) || coming.contains(q);
        let reports = state_of(configuration, p).reports.get(&q).map(|it| it.heard);
        reports.unwrap_or(if is_told {
            state_of(configuration, q).heard
        } else {
            ProcessSet::default()
        })
    };
    let asked = ancestors(p, named);
    let has_told = |q: ProcessId| state_of(configuration, q).reports.contains_key(&q);
    let may_hear_of_all = !has_told(p) || wiped.contains(p);
    let gives = |q: &ProcessId| {
        may_hear_of_all || *q == p || !has_told(*q) || wiped.contains(*q) || asked.contains(*q)
    };
    let given: ProcessSet = configuration.surviving().iter().filter(gives).collect();
    let reports: ProcessSet = state_of(configuration, p).reports.keys().copied().collect();
    let all = given.union(reports).union(coming);
    all.len() > configuration.state_of(p).process.stage_one_quorum(configuration.processes())
}

impl Consensus for InitiallyDeadProcess {
    fn consensus_event(output: &ConsensusEvent) -> Option<ConsensusEvent> {
        Some(*output)
    }

    fn decision(local_state: LocalState<'_, Self>) -> Option<Value> {
        local_state.stable.decided
    }

    fn proposal(local_state: LocalState<'_, Self>) -> Option<Value> {
        local_state.stable.proposed
    }

    fn waiting_for(configuration: &dyn GlobalState<Self>, p: ProcessId) -> WaitingFor {
        let member = &configuration.state_of(p).process;
        let Disk { heard, reports, .. } = &member.state;
        let coming = senders_in_transit(configuration, p, |it| *it != Message::Resend);
        let others = configuration.surviving().without([p].into_iter().collect());
        let (kind, need, from) = match reports.contains_key(&p) {
            false => {
                let need =
                    member.stage_one_quorum(configuration.processes()).saturating_sub(heard.len());
                (phrase!("alive message", "个存活信号"), need, others.union(coming).without(*heard))
            }
            true => {
                // A process that has sent its report has fixed its set of predecessors.
                let named = |q: ProcessId| {
                    let own = state_of(configuration, q).reports.get(&q);
                    reports.get(&q).or(own).map_or(ProcessSet::default(), |it| it.heard)
                };
                let from = ancestors(p, named).without(reports.keys().copied().collect());
                let need = match member.config.bug {
                    Bug::DecidesEarly => {
                        member.stage_one_quorum(configuration.processes()) + 1
                            - reports.len() as u32
                    }
                    _ => from.len(),
                };
                (phrase!("report", "份名单"), need, from)
            }
        };
        let wait = MessageWait::new(p, kind, need.max(1), from);
        WaitingFor::Messages(MessageWait { sent: coming.intersection(from), ..wait })
    }

    fn guarantees_agreement(configuration: &dyn GlobalState<Self>) -> bool {
        configuration.ids().all(|p| configuration.state_of(p).process.config.bug == Bug::None)
    }

    /// Returns whether `p` can still decide. A crash during the run can block it, because only the
    /// crashed process knew whom it had heard from.
    fn decision_prospect(configuration: &dyn GlobalState<Self>, p: ProcessId) -> DecisionProspect {
        let left = configuration.surviving();
        match left.len() == configuration.processes() {
            true => DecisionProspect::Possible,
            false if may_decide(configuration, p, ProcessSet::default()) => {
                DecisionProspect::Possible
            }
            false if may_decide(configuration, p, left) => DecisionProspect::IfStorageLost,
            false => DecisionProspect::Impossible,
        }
    }

    fn can_decide_after_storage_loss(
        configuration: &dyn GlobalState<Self>,
        p: ProcessId,
        who: ProcessSet,
    ) -> bool {
        may_decide(configuration, p, who)
    }

    fn explain_obstacle(
        configuration: &dyn GlobalState<Self>,
        p: ProcessId,
        language: Language,
    ) -> ProgressObstacle {
        let heard = |q: ProcessId| state_of(configuration, q).heard;
        let gone = ancestors(p, heard).without(configuration.surviving());
        let lost = gone.without(resolvable(configuration, p, ProcessSet::default()));
        let need = majority(configuration.processes());
        let is_hasty = configuration.state_of(p).process.config.bug == Bug::DecidesEarly;
        if lost.is_empty() || is_hasty {
            let why = say!(
                language,
                "{need} processes must be alive from the start",
                "从一开始就必须有 {need} 个进程存活"
            );
            let all = ProcessSet::from_count(configuration.processes());
            return ProgressObstacle::from_crashes(why, all.without(configuration.surviving()));
        }
        let who = list(language, lost.iter());
        let why = say!(
            language,
            "the decision depends on the predecessors of {who}, which no process can report now: {who} crashed permanently",
            "决定取决于 {who} 的前驱名单，而已没有进程能提供它：{who} 已永久崩溃"
        );
        ProgressObstacle::from_crashes(why, lost)
    }
}
