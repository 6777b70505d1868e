//! What can still come: many ways on from where a run stands.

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

/// How many ways on are tried where something is called pending: one that leads to it is enough, and at times few do.
const WAYS: u32 = 2000;
/// Where something is called impossible, every third of so many is tried: many runs find more than many ways on.
const FEW_WAYS: u32 = 34;
/// On so many ways nothing is done at random.
const GUIDED: u32 = 16;
/// How many random things are done on such a way at most, and how many steps are taken after each.
const DEEDS: u32 = 12;
const PAUSE: u32 = 5;
/// How many steps a way goes on after everything was done that helps, and how often: in between everybody is asked
/// something.
const REST: u32 = 500;
const ROUNDS: u32 = 3;
/// After so many steps everybody crashes again, on ways on which that helps.
const GIVE_UP: u32 = 50;
/// For a few times so many steps everybody is asked for the same thing, on ways on which that helps.
const INSISTING: u32 = 40;
/// After so many steps without a hand, what is promised has come.
const PATIENCE: u32 = 30_000;

/// So many configurations are visited where something is called impossible: all of them, if a run is small.
const SMALL: usize = 3000;
const A_FEW: usize = 100;
const FAULTS: Budget = Budget { crashes: 1, timeouts: 1, duplicates: 1, lies: 0 };

/// What was said of the future so far.
pub struct Futures<'a> {
    /// Whether the algorithm is as its paper describes it.
    is_correct: bool,
    inputs: Inputs,
    patience: Patience<'a>,
    before: BTreeMap<&'static str, Status>,
}

impl<'a> Futures<'a> {
    pub fn new(is_correct: bool, inputs: Inputs, patience: Patience<'a>) -> Self {
        Self { is_correct, inputs, patience, before: BTreeMap::new() }
    }

    /// Tries to refute what is said at the present step of what will be.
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

    /// Tries to refute what is said at the last step.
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
        // Who is to crash within its next event is not counted out before.
        let engine = machine.engine();
        let is_doomed = engine.configuration().ids().any(|p| engine.doom(p).is_some());
        if is_doomed || is(ASSUMPTIONS, Status::Impossible) {
            return Ok(());
        }
        self.check_pending(now, WAYS)
    }

    /// Checks that each pending property holds on at least one of so many continuations.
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
        // A search asks nothing of processes, and some runs are too large for it.
        let ways = (0..FEW_WAYS).step_by(3);
        let Some(way) = self.find_way(machine.moment(), lane, ways, Status::Impossible)? else {
            return Ok(());
        };
        let lanes = machine.lanes(Language::English);
        let why = lanes.into_iter().find(|it| it.name == lane).map(|it| it.verdict.why);
        let told = format!("{lane} is called impossible, and comes on way {way}: {why:?}");
        Err(Wrong { claim: "impossible", told }.into())
    }

    /// The first of these ways on which `lane` holds somewhere.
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

/// The same moment with a single lane: steps from it are taken faster.
pub fn only<P: Protocol>(moment: &Moment<P>, lane: &str) -> Option<Moment<P>> {
    let monitor = moment.monitors().iter().find(|monitor| monitor.name() == lane)?;
    Some(moment.judged_by(monitor.clone()))
}

/// Whether the single lane of a moment holds.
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

/// Goes a way on that the failure model allows; whether the only lane holds anywhere on it.
///
/// For a pending `verdict` it is enough that each process that waits now is served, though others may wait by then.
///
/// No process fails permanently in the continuation, since liveness would then hold for it vacuously. Where a protocol
/// has Byzantine faults, losing the disk counts as one.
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
    // On every second way messages arrive before any timer fires, and on half of them all coins fall alike.
    let (is_prompt, coin) = (way % 2 == 1, Some(way / 4 % 2).filter(|_| way / 2 % 2 == 1));
    // Where nothing can be asked, more of the same seldom brings what is called impossible.
    let rounds = if verdict == Status::Impossible && inputs.is_empty() { 1 } else { ROUNDS };
    for round in 0..rounds {
        if failed(&moment) > before {
            return false;
        }
        for step in 0..REST {
            if has_come(&moment) {
                return true;
            }
            // Who crashes gives up what it was at.
            if way % 8 == 3 && step % GIVE_UP == 0 {
                reboot(&mut moment);
            }
            // Who is asked for something simple again and again has no time for what it would do by itself.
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

/// Asks almost everybody for the same thing.
fn ask_most<P: Protocol>(moment: &mut Moment<P>, inputs: Inputs, nth: u32, dice: &mut Dice) {
    let Some(form) = inputs.get(nth as usize % inputs.len().max(1)) else { return };
    let number = form.number.map(|_| ".0").unwrap_or_default();
    for p in moment.engine().configuration().ids().filter(|_| dice.below(8) > 0) {
        act(moment, &Action::Input(p, format!("{}{number}", form.name)));
    }
}

/// Has everybody crash and come back with its disk who can.
fn reboot<P: Protocol>(moment: &mut Moment<P>) {
    for p in moment.engine().configuration().ids() {
        act(moment, &Action::Resume(p));
        if moment.engine().crashes_of(p).recovery != Recovery::Never {
            act(moment, &Action::Crash(p));
        }
        act(moment, &Action::Recover(p, Some(Memory::Stable)));
    }
}

/// Has processes begin anew with an empty disk: everybody who can, with no old message under way, or some of them, with
/// the oldest of these messages.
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

/// Loses what those have sent who crashed for good: whoever heard of them may wait for more.
fn silence_dead<P: Protocol>(moment: &mut Moment<P>) {
    let configuration = moment.engine().configuration();
    let is_dead = |p: ProcessId| configuration.slot(p).status == Life::Stopped;
    let messages = configuration.buffer.iter().map(|(_, envelope)| envelope.id);
    let lost: Vec<_> = messages.filter(|id| is_dead(id.from)).collect();
    lost.into_iter().for_each(|id| act(moment, &Action::Drop(id)));
}

/// Has all coins that are in the air fall on this side.
fn toss<P: Protocol>(moment: &mut Moment<P>, side: u32) {
    for p in moment.engine().configuration().ids() {
        let action = Action::Choose(p, side);
        if moment.engine().possible(&action).is_ok() {
            moment.act(action);
        }
    }
}

/// How many have crashed for good.
fn failed<P: Protocol>(moment: &Moment<P>) -> usize {
    let configuration = moment.engine().configuration();
    configuration.ids().filter(|p| configuration.slot(*p).status == Life::Stopped).count()
}

/// Has the message that was sent first arrive, if one is under way.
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

/// Does everything that helps: the network is as good as it can be, and everybody is there.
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

/// Has everybody be there who can come back.
pub fn revive<P: Protocol>(moment: &mut Moment<P>) {
    for p in moment.engine().configuration().ids() {
        if moment.engine().configuration().slot(p).status != Life::Up {
            act(moment, &Action::Resume(p));
            act(moment, &Action::Recover(p, Some(Memory::Stable)));
        }
    }
}
