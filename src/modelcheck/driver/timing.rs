//! The timing of a program's failing run: its slow messages, or its timers that fire out of order.

use super::Driver;
use bivalent_engine::run::{Intervention, LoggedEffect, TimeMachine};
use bivalent_engine::sim::{Action, LinkQuality, ProcessStatus, Schedule, Time, TimerId, Timing};
use bivalent_protocols::AnyProtocol;
use bivalent_wire::TimingCause;
use std::collections::BTreeMap;

impl Driver<'_> {
    /// True if one of these interventions fires a timer of a program, whatever its deadline. The
    /// times of such a run mean nothing.
    pub fn forces_timer(&self, interventions: &[Intervention]) -> bool {
        let has_fire = interventions.iter().any(|it| matches!(it.action, Action::Fire(_)));
        has_fire && self.program().is_some() && self.system_model().timing != Timing::OnTime
    }

    /// Describes the timing of a program's run up to the current step. Returns `None` if time plays
    /// no part in it, or if it has interventions that a [`TimingCause`] cannot express.
    pub fn timing_cause(&self) -> Option<TimingCause> {
        self.program()?;
        if self.system_model().timing == Timing::OnTime || !self.uses_time() {
            return None;
        }

        let scenario = self.past_scenario();
        let mut machine = TimeMachine::new(*self.run.protocol(), &scenario).ok()?;
        // Links that fail at random add faults that no intervention names.
        let is_reliable = machine.engine().network().quality == LinkQuality::default();
        let mut has_true_times = is_reliable && self.start().engine().is_timed();

        let mut latencies = BTreeMap::new();
        let (mut crashes, mut losses, mut duplicates) = (0, 0, 0);
        for Intervention { step, action } in &scenario.interventions {
            machine.seek(step.saturating_sub(1));
            let engine = machine.engine();
            match *action {
                Action::Fire(id) if overtakes_shorter_timer(&machine, id) => {
                    return Some(TimingCause::TimersOutOfOrder);
                }
                Action::Delay(id, by) => {
                    let delivery = engine.delivery_state(engine.configuration().buffer.find(id)?);
                    latencies.insert(id, (delivery.due + by).since(delivery.sent));
                }
                // The message then does not take the time of its delay.
                Action::Deliver(id) | Action::Hurry(id, _) => {
                    has_true_times &= !latencies.contains_key(&id);
                }
                Action::Crash(_) | Action::CrashDuring(..) | Action::CrashDuringRestart(..) => {
                    crashes += 1
                }
                Action::Drop(_) => losses += 1,
                Action::Duplicate(_) => duplicates += 1,
                Action::Choose(..) | Action::Input(..) | Action::Recover(..) => {}
                Action::SetSchedule(Schedule::Timed) if *step == 1 => {}
                _ => has_true_times = false,
            }
        }

        let count = latencies.len() as u32;
        let faults = crashes + losses + duplicates;
        // An error that needs nothing unusual is a slip in the program, and no matter of timing.
        if count + faults == 0 && self.start().has_runtime_error() {
            return None;
        }

        let millis = latencies.into_values().max().map_or(0, |slowest| slowest.0 / 1000) as u32;
        has_true_times.then_some(match faults {
            0 => TimingCause::SlowMessages { count, millis },
            _ => TimingCause::Faults { crashes, losses, duplicates, count, millis },
        })
    }

    /// True if the run has set a timer or read a clock.
    fn uses_time(&self) -> bool {
        self.has_read_clock() || self.has_effect(&|it| matches!(it, LoggedEffect::TimerSet))
    }
}

/// True if another pending timer was started no later than the timer `id`, and always runs out
/// before it.
pub(super) fn overtakes_shorter_timer(machine: &TimeMachine<AnyProtocol>, id: TimerId) -> bool {
    let all = machine.engine().configuration();
    let own = all.get(id.process).and_then(|it| it.timers.iter().find(|it| it.nth == id.nth));
    let Some(fired) = own else {
        return false;
    };
    let start = |origin| machine.log().step_of_effect(origin);
    let earliest = fired.due.since(Time(fired.slack[0].into()));

    let states = all.process_ids().map(|p| all.state_of(p));
    let mut others = states.filter(|it| it.status == ProcessStatus::Up).flat_map(|it| &it.timers);
    others.any(|other| {
        let latest = other.due + Time(other.slack[1].into());
        latest < earliest && start(other.origin) <= start(fired.origin)
    })
}
