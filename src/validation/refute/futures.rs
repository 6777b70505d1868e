//! Checks liveness verdicts by trying many continuations of a run.

use super::deeds::Inputs;
use super::{Halt, Patience, Wrong, deeds};
use bivalent_engine::check::Status;
use bivalent_engine::run::{Machine, Moment, Protocol, Words};
use bivalent_engine::sim::{
    Action, Dice, Event, LinkQuality, LocalClock, Memory, Part, ProcessId, Recovery, Schedule,
    Status as Life, Time,
};
use bivalent_modelcheck::explore::{Budget, Progress, Search};
use bivalent_wire::property::{ASSUMPTIONS, TERMINATION};
use bivalent_wire::words::Language;
use std::collections::BTreeMap;

/// The number of continuations tried for a pending property. One that satisfies it is enough, but
/// sometimes few do.
const WAYS: u32 = 2000;
/// For an impossible property, every third of this many continuations is tried: checking more runs
/// finds more than trying more continuations.
const FEW_WAYS: u32 = 34;
/// The number of initial continuations that have no random interventions.
const GUIDED: u32 = 16;
/// The maximum number of random interventions in a continuation, and of steps after each.
const DEEDS: u32 = 12;
const PAUSE: u32 = 5;
/// After all faults are healed, a continuation runs `ROUNDS` rounds of `STEPS_PER_ROUND` steps.
/// Between rounds every process gets a client request.
const REST: u32 = 500;
const ROUNDS: u32 = 3;
/// The interval, in steps, at which some continuations reboot all processes.
const GIVE_UP: u32 = 50;
/// Some continuations send the same request to most processes for a multiple of this many steps.
const INSISTING: u32 = 40;
/// The number of steps without intervention within which guaranteed progress must occur.
const PATIENCE: u32 = 30_000;

/// The number of states model-checked for an impossible property, which is exhaustive for small
/// runs.
const SMALL: usize = 3000;
const A_FEW: usize = 100;
const FAULTS: Budget = Budget { crashes: 1, timeouts: 1, duplicates: 1, lies: 0 };

/// The oracle for liveness verdicts. It remembers each property's previous status.
pub struct Futures<'a> {
    /// True if the algorithm is as published, without a seeded bug.
    is_correct: bool,
    inputs: Inputs,
    patience: Patience<'a>,
    before: BTreeMap<&'static str, Status>,
}

impl<'a> Futures<'a> {
    pub fn new(is_correct: bool, inputs: Inputs, patience: Patience<'a>) -> Self {
        Self { is_correct, inputs, patience, before: BTreeMap::new() }
    }

    /// Tries to refute the liveness verdicts of the current step.
    pub fn look<P: Protocol + Words>(&mut self, machine: &Machine<P>) -> Result<(), Halt> {
        for (lane, status) in machine.moment().statuses() {
            let before = self.before.insert(lane, status);
            let asked = matches!(
                machine.log().record(machine.step()).map(|record| &record.event),
                Some(Event::Act(action)) if matches!(**action, Action::Input(..))
            );
            if lane == TERMINATION
                && before == Some(Status::Holds)
                && status != Status::Holds
                && !asked
            {
                let told = format!("{lane} held one step before, and is {}", status.name());
                return Err(Wrong { claim: "what held for good", told }.into());
            }
            if status == Status::Impossible && before != Some(Status::Impossible) {
                self.is_impossible(machine, lane)?;
            }
        }
        Ok(())
    }

    /// Tries to refute the liveness verdicts of the last step.
    pub fn end<P: Protocol + Words>(&self, machine: &Machine<P>) -> Result<(), Halt> {
        for (lane, status) in machine.moment().statuses() {
            if status == Status::Impossible {
                self.is_impossible(machine, lane)?;
            }
        }
        if !self.is_correct {
            return Ok(());
        }
        let now = machine.moment();
        let is = |lane, wanted| status(now, lane) == Some(wanted);
        if is(ASSUMPTIONS, Status::Holds) && !is(TERMINATION, Status::Holds) {
            let Some(mut moment) = only(now, TERMINATION) else { return Ok(()) };
            let mut steps = 0;
            while steps < PATIENCE && !has_come(&moment) && moment.step() {
                self.patience.check()?;
                steps += 1;
            }
            if !has_come(&moment) {
                let told =
                    format!("progress is promised, and {steps} steps later nothing has come");
                return Err(Wrong { claim: "a promise", told }.into());
            }
        }
        // A process that will crash during its next event does not count as failed yet.
        let engine = machine.engine();
        let is_doomed = engine.configuration().ids().any(|p| engine.doom(p).is_some());
        if is_doomed || is(ASSUMPTIONS, Status::Impossible) {
            return Ok(());
        }
        self.check_pending(now, WAYS)
    }

    /// Checks that each pending property holds in at least one of `count` continuations.
    pub fn check_pending<P: Protocol>(&self, now: &Moment<P>, ways: u32) -> Result<(), Halt> {
        // Timeliness can depend on the distances between processes, which no continuation here changes.
        let is_pending = |(lane, status): &_| *status == Status::Pending && *lane != ASSUMPTIONS;
        for (lane, _) in now.statuses().filter(is_pending) {
            if self.find_way(now, lane, 0..ways, Status::Pending)?.is_none() {
                let told = format!("{lane} is pending, and holds in none of {ways} continuations");
                return Err(Wrong { claim: "pending", told }.into());
            }
        }
        Ok(())
    }

    fn is_impossible<P: Protocol + Words>(
        &self,
        machine: &Machine<P>,
        lane: &'static str,
    ) -> Result<(), Halt> {
        if lane == TERMINATION
            && let Some(mut search) = Search::for_arrival(machine.moment(), FAULTS, false)
        {
            for _ in 0..SMALL / A_FEW {
                self.patience.check()?;
                if let Progress::Broken(_) = search.go_on(A_FEW) {
                    let told =
                        format!("{lane} is called impossible, and a search found how it comes");
                    return Err(Wrong { claim: "impossible", told }.into());
                }
            }
        }
        // The model checker issues no client requests, and some runs are too large for it.
        let ways = (0..FEW_WAYS).step_by(3);
        let Some(way) = self.find_way(machine.moment(), lane, ways, Status::Impossible)? else {
            return Ok(());
        };
        let lanes = machine.lanes(Language::English);
        let why = lanes.into_iter().find(|it| it.name == lane).map(|it| it.verdict.why);
        let told = format!("{lane} is called impossible, and comes on way {way}: {why:?}");
        Err(Wrong { claim: "impossible", told }.into())
    }

    /// Returns the first of these continuations in which the property holds at some step.
    fn find_way<P: Protocol>(
        &self,
        now: &Moment<P>,
        lane: &str,
        ways: impl Iterator<Item = u32>,
        verdict: Status,
    ) -> Result<Option<u32>, Halt> {
        let Some(now) = only(now, lane) else { return Ok(None) };
        for way in ways {
            self.patience.check()?;
            if try_way(&now, self.inputs, way, verdict) {
                return Ok(Some(way));
            }
        }
        Ok(None)
    }
}

fn status<P: Protocol>(moment: &Moment<P>, lane: &str) -> Option<Status> {
    let monitor = moment.monitors().iter().find(|monitor| monitor.name() == lane)?;
    Some(monitor.status(moment.engine()))
}

/// Returns the same state with only one property monitored, which makes steps faster.
pub fn only<P: Protocol>(moment: &Moment<P>, lane: &str) -> Option<Moment<P>> {
    let monitor = moment.monitors().iter().find(|monitor| monitor.name() == lane)?;
    Some(moment.judged_by(monitor.clone()))
}

/// True if the only monitored property is satisfied.
fn has_come<P: Protocol>(moment: &Moment<P>) -> bool {
    moment.monitors().first().is_some_and(|monitor| {
        let is_awaited = monitor.has_come();
        is_awaited.unwrap_or_else(|| monitor.status(moment.engine()) == Status::Holds)
    })
}

pub fn act<P: Protocol>(moment: &mut Moment<P>, deed: &Action) {
    if let Some(action) = deeds::read(moment.protocol(), deed)
        && moment.engine().possible(&action).is_ok()
    {
        moment.act(action);
    }
}

/// Runs one continuation that the failure model allows. Returns true if the only monitored property
/// holds at some step.
///
/// For a pending `verdict` it is enough that each process that is waiting now is served, even if
/// others are waiting by then.
///
/// No process fails permanently in the continuation, since liveness would then hold for it
/// vacuously. If a protocol has Byzantine faults, losing the disk counts as one.
fn try_way<P: Protocol>(now: &Moment<P>, inputs: Inputs, way: u32, verdict: Status) -> bool {
    let mut moment = now.clone();
    let mut dice = Dice::keyed(u64::from(way), Part::Workload, 8, u64::from(now.engine().steps()));
    let before = failed(now);
    let waiting = |moment: &Moment<P>| moment.monitors()[0].waiting();
    let mut unserved = Some(waiting(now)).filter(|it| verdict == Status::Pending && !it.is_empty());
    let mut has_come = |moment: &Moment<P>| {
        unserved = unserved.map(|it| it.and(waiting(moment)));
        (has_come(moment) || unserved.is_some_and(|it| it.is_empty())) && failed(moment) == before
    };
    if way / 8 % 2 == 1 {
        silence_dead(&mut moment);
    }
    let deeds = if way < GUIDED { 0 } else { dice.below(DEEDS) };
    for _ in 0..deeds {
        let deed = deeds::any(&moment, inputs, &mut dice);
        let engine = moment.engine();
        let mut all = engine.configuration().ids();
        let is_amnesia = all.any(|p| engine.crashes_of(p).recovery == Recovery::Amnesia);
        let forgets = |deed: &Action| match deed {
            Action::Recover(_, memory) => is_amnesia || *memory == Some(Memory::Nothing),
            _ => false,
        };
        let knows_traitors = !moment.engine().configuration().conducts().is_empty();
        let is_allowed = |deed: &Action| {
            let is_of_the_model = matches!(
                deed,
                Action::SetCrashSemantics(_) | Action::SetFailures(..) | Action::Turn(..)
            );
            !(is_of_the_model || knows_traitors && forgets(deed))
        };
        if let Some(deed) = deed.filter(is_allowed) {
            act(&mut moment, &deed);
        }
        for _ in 0..dice.below(PAUSE) {
            moment.step();
        }
        if has_come(&moment) {
            return true;
        }
    }
    let knows_traitors = !moment.engine().configuration().conducts().is_empty();
    if way % 8 == 7 && !knows_traitors {
        start_over(&mut moment, &mut dice, way / 8);
    }
    help(&mut moment);
    // In every second continuation messages arrive before any timer fires, and in half of them all
    // coins show the same side.
    let (is_prompt, coin) = (way % 2 == 1, Some(way / 4 % 2).filter(|_| way / 2 % 2 == 1));
    // Without client requests, further rounds seldom satisfy a property that is reported as
    // impossible.
    let rounds = if verdict == Status::Impossible && inputs.is_empty() { 1 } else { ROUNDS };
    for round in 0..rounds {
        if failed(&moment) > before {
            return false;
        }
        for step in 0..REST {
            if has_come(&moment) {
                return true;
            }
            // A process that crashes abandons its current operation.
            if way % 8 == 3 && step % GIVE_UP == 0 {
                reboot(&mut moment);
            }
            // A process that keeps getting a simple request has no time for its own workload.
            if [4, 9].contains(&(way % 16)) && step < INSISTING * (1 + way / 16 % 8) {
                ask_most(&mut moment, inputs, way / 16, &mut dice);
            }
            coin.iter().for_each(|side| toss(&mut moment, *side));
            let moved = is_prompt && deliver(&mut moment) || moment.step();
            if !moved {
                break;
            }
        }
        if round + 1 < rounds {
            for p in moment.engine().configuration().ids() {
                if let Some(question) = deeds::question(inputs, p.0, &mut dice) {
                    act(&mut moment, &question);
                }
            }
        }
    }
    has_come(&moment)
}

/// Sends the same request to almost all processes.
fn ask_most<P: Protocol>(moment: &mut Moment<P>, inputs: Inputs, nth: u32, dice: &mut Dice) {
    let Some(form) = inputs.get(nth as usize % inputs.len().max(1)) else { return };
    let number = form.number.map(|_| ".0").unwrap_or_default();
    for p in moment.engine().configuration().ids().filter(|_| dice.below(8) > 0) {
        act(moment, &Action::Input(p, format!("{}{number}", form.name)));
    }
}

/// Crashes and recovers every process that can recover, keeping its disk.
fn reboot<P: Protocol>(moment: &mut Moment<P>) {
    for p in moment.engine().configuration().ids() {
        act(moment, &Action::Resume(p));
        if moment.engine().crashes_of(p).recovery != Recovery::Never {
            act(moment, &Action::Crash(p));
        }
        act(moment, &Action::Recover(p, Some(Memory::Stable)));
    }
}

/// Restarts processes with an empty disk: either all that can recover, dropping all messages in
/// transit, or a random subset, keeping the oldest messages.
fn start_over<P: Protocol>(moment: &mut Moment<P>, dice: &mut Dice, nth: u32) {
    let all = || moment.engine().configuration().ids();
    let can_return = |p: &ProcessId| {
        let is_down = moment.engine().configuration().slot(*p).status == Life::Crashed;
        is_down || moment.engine().crashes_of(*p).recovery != Recovery::Never
    };
    let mut who: Vec<ProcessId> = all().filter(can_return).collect();
    let mut kept = 0;
    if nth.is_multiple_of(2) {
        who.retain(|_| dice.chance(500));
        kept = dice.below(moment.engine().configuration().buffer.iter().count() as u32 + 1);
    }
    for &p in &who {
        act(moment, &Action::Resume(p));
        act(moment, &Action::Crash(p));
    }
    let engine = moment.engine();
    let messages = engine.configuration().buffer.iter();
    let mut messages: Vec<_> =
        messages.map(|(key, envelope)| (engine.flight(key).sent, envelope.id)).collect();
    messages.sort_unstable();
    let newer = messages.into_iter().skip(kept as usize);
    newer.for_each(|(_, id)| act(moment, &Action::Drop(id)));
    who.iter().for_each(|&p| act(moment, &Action::Recover(p, Some(Memory::Nothing))));
}

/// Drops the messages of permanently crashed processes, since their receivers might wait for more
/// from them.
fn silence_dead<P: Protocol>(moment: &mut Moment<P>) {
    let configuration = moment.engine().configuration();
    let is_dead = |p: ProcessId| configuration.slot(p).status == Life::Stopped;
    let messages = configuration.buffer.iter().map(|(_, envelope)| envelope.id);
    let lost: Vec<_> = messages.filter(|id| is_dead(id.from)).collect();
    lost.into_iter().for_each(|id| act(moment, &Action::Drop(id)));
}

/// Resolves all pending coin flips to this side.
fn toss<P: Protocol>(moment: &mut Moment<P>, side: u32) {
    for p in moment.engine().configuration().ids() {
        let action = Action::Choose(p, side);
        if moment.engine().possible(&action).is_ok() {
            moment.act(action);
        }
    }
}

/// Returns the number of permanently crashed processes.
fn failed<P: Protocol>(moment: &Moment<P>) -> usize {
    let configuration = moment.engine().configuration();
    configuration.ids().filter(|p| configuration.slot(*p).status == Life::Stopped).count()
}

/// Delivers the oldest message in transit. Returns false if that is not possible.
fn deliver<P: Protocol>(moment: &mut Moment<P>) -> bool {
    let engine = moment.engine();
    let under_way = engine.configuration().buffer.iter();
    let first = under_way.min_by_key(|(key, envelope)| (engine.flight(*key).sent, envelope.id));
    let Some(action) = first.map(|(_, envelope)| Action::Deliver(envelope.id)) else {
        return false;
    };
    let is_possible = engine.possible(&action).is_ok();
    if is_possible {
        moment.act(action);
    }
    is_possible
}

/// Heals all faults: makes the network reliable and timely, stops clock drift and brings back the
/// processes.
pub fn help<P: Protocol>(moment: &mut Moment<P>) {
    let (engine, mut deeds) = (moment.engine(), Vec::new());
    let network = engine.network();
    let reliable = LinkQuality::default();
    deeds.extend([
        Action::HealAll,
        Action::SetLink(None, reliable),
        Action::Slow(None, Time(0)),
        Action::SetSchedule(Schedule::Timed),
    ]);
    deeds.extend(network.links.keys().map(|link| Action::SetLink(Some(*link), reliable)));
    deeds.extend(network.slow_links.keys().map(|link| Action::Slow(Some(*link), Time(0))));
    let drifting = engine.configuration().ids().filter(|p| engine.clock(*p).drift != 0);
    deeds.extend(drifting.map(|p| Action::SetClock(p, LocalClock::default())));
    let under_way = engine.configuration().buffer.iter();
    let held = under_way.filter(|(key, _)| engine.flight(*key).held);
    deeds.extend(held.map(|(_, envelope)| Action::Release(envelope.id)));
    deeds.iter().for_each(|deed| act(moment, deed));
    revive(moment);
}

/// Resumes or recovers every process that can come back.
pub fn revive<P: Protocol>(moment: &mut Moment<P>) {
    for p in moment.engine().configuration().ids() {
        if moment.engine().configuration().slot(p).status != Life::Up {
            act(moment, &Action::Resume(p));
            act(moment, &Action::Recover(p, Some(Memory::Stable)));
        }
    }
}
