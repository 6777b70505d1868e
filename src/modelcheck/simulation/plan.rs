//! Random faults and requests within a guarantee. A plan stays within it if items are removed.

use super::Simulation;
use super::run::Run;
use crate::explore::{ShrinkableMove, shrink_list, system_model};
use bivalent_engine::run::Protocol;
use bivalent_engine::sim::{Action, KeyedRng, LinkQuality, ProcessId, Recovery, Schedule, Timing};
use bivalent_session::request_targets;

/// The maximum number of phases of a plan. Each has one fault.
const MAX_PHASES: u32 = 6;

/// The limits on the steps of a phase, per process. Each plan draws one.
const PHASE_STEPS: [u32; 3] = [3, 10, 10];

/// The loss rates, in thousandths. Each plan draws one.
const LOSS_RATES: [u16; 5] = [0, 0, 100, 300, 500];

#[derive(Clone)]
pub(super) enum Item {
    Steps(u32),
    Act(Action),
    /// A request, whose receiver and argument are drawn from this seed.
    Request(u32),
    /// A read, whose receiver is drawn from this seed.
    Read(u32),
    /// A crash, and a restart with an empty disk.
    LoseDisk(ProcessId),
    /// See [`Run::reconnect`].
    Reconnect,
    /// See [`Run::stop`].
    Stop(ProcessId, usize),
}

impl Simulation<'_> {
    /// The number of further processes that may become faulty.
    pub(super) fn spare_faults(&self) -> u32 {
        self.guarantee.max_faulty.saturating_sub(self.faulty_servers(&self.start).len())
    }

    /// The number of further processes that a run may crash permanently.
    pub fn max_stops(&self) -> u32 {
        self.spare_faults().min(self.limits.crashes.into())
    }

    pub(super) fn may_restart(&self, p: ProcessId) -> bool {
        let keeps_disk = self.start.engine().crash_semantics_of(p).recovery == Recovery::Stable;
        self.limits.crashes > 0
            && (self.guarantee.tolerates_loss && keeps_disk || self.may_lose_disk(p))
    }

    /// True if the link lets `p` lose its disk. Every liveness guarantee assumes that it does not.
    fn may_lose_disk(&self, p: ProcessId) -> bool {
        !self.guarantee.is_liveness
            && self.start.engine().crash_semantics_of(p).recovery == Recovery::Amnesia
    }

    /// Returns the verb of a read, if the property is about what clients read.
    pub fn read_verb(&self) -> Option<&'static str> {
        let info = self.open.protocol().info();
        let read = info.inputs.iter().find(|input| input.number.is_none())?;
        (info.is_store && !self.guarantee.is_liveness).then_some(read.name)
    }

    pub(super) fn may_lie(&self) -> bool {
        self.limits.lies > 0 && self.spare_faults() > 0 && !self.guarantee.behaviours.is_empty()
    }

    /// The servers that are not faulty at the start.
    pub(super) fn correct_servers(&self) -> Vec<ProcessId> {
        self.servers().without(self.faulty_servers(&self.start)).iter().collect()
    }

    pub(super) fn draw_plan(&self, seed: u64) -> Vec<Item> {
        let rng = &mut KeyedRng::new(seed, 0);
        let mut plan = Vec::new();
        let is_asynchronous = system_model(&self.start.state).timing == Timing::Undeclared;
        if is_asynchronous && rng.chance(500) {
            plan.push(Item::Act(Action::SetSchedule(Schedule::Asynchronous)));
        }
        let loss = *rng.pick(&LOSS_RATES);
        if self.guarantee.tolerates_loss && loss > 0 {
            plan.push(Item::Act(Action::SetLink(None, LinkQuality { loss, ..Default::default() })));
        }
        let mut faulty = self.draw_faulty(rng);
        if self.may_lie()
            && rng.chance(250)
            && let Some(p) = faulty.pop()
        {
            let behaviour = rng.pick(self.guarantee.behaviours).to_string();
            plan.push(Item::Act(Action::SetBehaviour(vec![p], behaviour)));
        }
        faulty.truncate(if rng.chance(800) { self.max_stops() as usize } else { 0 });
        let mut restarts = u32::from(self.limits.crashes) - faulty.len() as u32;
        let mut requests = self.guarantee.requests.map_or(0, |(_, max)| max);
        let max_steps = self.scenario.processes * rng.pick(&PHASE_STEPS);
        for _ in 0..=rng.below(MAX_PHASES) {
            if rng.chance(750) {
                plan.push(Item::Reconnect);
            }
            if is_asynchronous {
                plan.push(match self.draw_fault(&mut restarts, rng) {
                    Action::Crash(p) if self.may_lose_disk(p) => Item::LoseDisk(p),
                    fault => Item::Act(fault),
                });
            }
            while requests > 0 && rng.chance(400) {
                plan.push(Item::Request(rng.next_u32()));
                requests -= 1;
            }
            plan.push(Item::Steps(rng.below(max_steps + 1)));
            if self.read_verb().is_some() {
                plan.extend([Item::Read(rng.next_u32()), Item::Steps(rng.below(max_steps + 1))]);
            }
        }
        plan.push(Item::Reconnect);
        let sent = *rng.pick(&[0, 1, 2, usize::MAX]);
        plan.extend(faulty.into_iter().map(|p| Item::Stop(p, sent)));
        plan
    }

    /// Draws as many servers as may become faulty, but spares one that must survive.
    fn draw_faulty(&self, rng: &mut KeyedRng) -> Vec<ProcessId> {
        let mut all = self.correct_servers();
        rng.shuffle(&mut all);
        let needed = self.guarantee.survivor.map_or_default(|it| it.among);
        if let Some(index) = all.iter().rposition(|p| needed.contains(*p)) {
            all.remove(index);
        }
        all.truncate(self.spare_faults() as usize);
        all
    }

    fn draw_fault(&self, restarts: &mut u32, rng: &mut KeyedRng) -> Action {
        let [p, q] = [(); 2].map(|()| ProcessId(rng.below(self.scenario.processes)));
        match rng.below(10) {
            0 => Action::Pause(p),
            1 if *restarts > 0 && self.may_restart(p) => {
                *restarts -= 1;
                Action::Crash(p)
            }
            _ if !self.guarantee.tolerates_loss => Action::Pause(p),
            2 => Action::Cut(p, q),
            3 | 4 => Action::Mute(p),
            5 => Action::Deafen(p),
            6 | 7 if p != q => Action::Partition(vec![p.min(q), p.max(q)]),
            _ => Action::Partition(vec![p]),
        }
    }

    /// Runs a plan, and then ends its faults.
    pub(super) fn execute(&self, plan: &[Item]) -> Run {
        let mut run = self.start.clone();
        if !self.guarantee.tolerates_loss {
            run.stabilize();
        }
        for item in plan {
            match item {
                Item::Steps(steps) => _ = run.run_until(*steps, |run| self.is_violated(run)),
                Item::Act(action) => _ = run.act(action.clone()),
                Item::Request(seed) => self.request(&mut run, *seed),
                Item::Read(seed) => self.ask(&mut run, self.read_verb(), *seed),
                Item::LoseDisk(p) => {
                    _ = run.act(Action::Crash(*p)) && run.act(Action::Recover(*p, None))
                }
                Item::Reconnect => run.reconnect(),
                Item::Stop(p, sent) => run.stop(*p, *sent),
            }
            if self.is_violated(&run) {
                return run;
            }
        }
        run.stabilize();
        run
    }

    /// Makes a request at a client if there is one, or else at a leader, or else anywhere.
    pub(super) fn request(&self, run: &mut Run, seed: u32) {
        self.ask(run, self.guarantee.requests.map(|(verb, _)| verb), seed);
    }

    fn ask(&self, run: &mut Run, verb: Option<&str>, seed: u32) {
        let Some(verb) = verb else { return };
        let (protocol, all) = (self.open.protocol(), run.engine().configuration());
        let group = request_targets(&run.state);
        let rng = &mut KeyedRng::new(seed.into(), 0);
        let Some(p) = group.iter().nth(rng.below(group.len().max(1)) as usize) else { return };
        let spec = protocol.info().inputs.iter().find(|it| it.name == verb && it.number.is_some());
        let text = match spec {
            Some(spec) if spec.is_process => format!("{verb}.{}", rng.below(all.process_count())),
            Some(spec) => format!("{verb}.{}", rng.below(spec.high.min(99) + 1)),
            None => verb.to_owned(),
        };
        run.act(Action::Input(p, text));
    }
}

/// Removes items and steps from a plan as long as it still `fails`.
pub(super) fn shrink(plan: Vec<Item>, fails: impl Fn(&[Item]) -> bool) -> Vec<Item> {
    shrink_list(plan, &mut |plan| fails(&plan).then_some(plan))
}

impl ShrinkableMove for Item {
    fn weight(&self) -> usize {
        self.simpler().map_or(0, |it| it.weight() + 1)
    }

    fn simpler(&self) -> Option<Self> {
        match *self {
            Item::Steps(steps @ 2..) => Some(Item::Steps(steps / 2)),
            Item::Stop(p, ..usize::MAX) => Some(Item::Stop(p, usize::MAX)),
            _ => None,
        }
    }
}
