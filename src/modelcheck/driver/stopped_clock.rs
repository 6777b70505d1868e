//! The second search of a program that calls `now()`, in which the clock always reads 0.
//!
//! Clocks stand still in a search, so a correct program can seem to wait forever. The first search
//! therefore checks no goal and no lock of a program with a clock. With a stopped clock every check
//! applies, but proves nothing, and a failure counts only if the clock has no part in it.

use super::Driver;
use crate::explore::TracedRun;
use bivalent_engine::check::VerdictStatus;
use bivalent_engine::sim::{Action, MessageId, TimerId, Timing};
use bivalent_portfolio::tuning::ORDINARY_RUN_STEPS;
use bivalent_protocols::AnyProtocol;
use bivalent_protocols::python::{RACING_CLOCK, STOPPED_CLOCK, TASK_CLOCK, scripts};
use bivalent_session::{OpenRun, open_at_link_step};
use bivalent_wire::RoundResult;
use bivalent_wire::words::Phrase;

impl Driver<'_> {
    /// Runs `search` with a stopped clock if the program's clock may have hidden a failure from
    /// `result`, and enters that failure.
    pub(super) fn add_failure_with_stopped_clock(
        &self,
        result: &mut RoundResult,
        search: impl FnOnce(&Driver) -> Result<RoundResult, Phrase>,
    ) {
        if result.finding.is_some() || !self.may_clock_hide_failure() {
            return;
        }
        let Some(run) = self.run_with_clock(STOPPED_CLOCK) else { return };
        let stopped = Driver::new(&run, self.assumed).with_limits(self.limits);
        let Ok(found) = search(&stopped) else { return };

        if let Some(finding) = found.finding {
            if self.fails_with_any_clock(&stopped, &finding.trace, Some(&finding.property)) {
                result.finding = Some(finding);
                result.sampled = found.sampled.or(found.excluded);
            }
        } else if let Some(actions) = found.stuck
            && result.stuck.is_none()
            && self.fails_with_any_clock(&stopped, &actions, None)
        {
            result.stuck = Some(actions);
            result.stuck_cause = found.stuck_cause;
            result.besides = found.besides;
        }
    }

    fn may_clock_hide_failure(&self) -> bool {
        let model = self.system_model();
        if !model.reads_clocks {
            return false;
        }

        let has_goals = self.goals().next().is_some();
        // Such timers advance the clocks of a replay, whose messages then carry other times.
        let may_fail_to_replay = model.timing == Timing::OnTime;
        has_goals || self.takes_locks() || may_fail_to_replay
    }

    /// Opens the run at its current step, with another value of [`TASK_CLOCK`].
    fn run_with_clock(&self, clock: &str) -> Option<Box<OpenRun>> {
        let mut link = self.run.link();
        link.scenario.set(TASK_CLOCK.name, clock).ok()?;
        open_at_link_step(link).ok()
    }

    /// True if `actions`, which fail with the `stopped` clock, have the same effects with the run's
    /// own clock and with one that passes every deadline at once.
    fn fails_with_any_clock(
        &self,
        stopped: &Driver,
        actions: &str,
        property: Option<&str>,
    ) -> bool {
        let actions: Result<Vec<_>, _> = actions.split_terminator(';').map(str::parse).collect();
        let (Ok(actions), Some(racing)) = (actions, self.run_with_clock(RACING_CLOCK)) else {
            return false;
        };
        let racing = Driver::new(&racing, self.assumed);
        let Some(expected) = stopped.replay(&actions, property, Timers::AtOnce) else {
            return false;
        };

        let replays =
            [(self, Timers::AtOnce), (self, Timers::AtDeadline), (&racing, Timers::AtOnce)];
        replays.into_iter().all(|(driver, timers)| {
            driver.replay(&actions, property, timers).is_some_and(|it| expected.starts_with(&it))
        })
    }

    /// Returns the outline of each state of a replay, or `None` if an action is impossible.
    fn replay(
        &self,
        actions: &[Action<String>],
        property: Option<&str>,
        timers: Timers,
    ) -> Option<Vec<Outline>> {
        let mut replay = TracedRun::new(self.start());
        let mut outlines = vec![Outline::of(&replay, property)];
        for action in actions {
            if let (Action::Fire(timer), Timers::AtDeadline) = (action, timers) {
                replay.run.advance_to_deadline(*timer);
            }
            replay.apply(action.clone())?;
            outlines.push(Outline::of(&replay, property));
        }

        // A deadline may take effect only after the last action. A replay that has waited for its
        // timers would continue in another order, whatever its clock.
        if timers == Timers::AtOnce {
            for _ in 0..ORDINARY_RUN_STEPS {
                if !replay.run.step() {
                    break;
                }
                outlines.push(Outline::of(&replay, property));
            }
        }
        Some(outlines)
    }
}

/// The time at which a replay fires the timers that its actions name.
#[derive(Clone, Copy, PartialEq)]
enum Timers {
    AtOnce,
    AtDeadline,
}

/// The parts of a global state that stay the same if a program only records the time.
#[derive(PartialEq)]
struct Outline {
    messages: Vec<MessageId>,
    timers: Vec<TimerId>,
    /// The verdicts on the goals, and on the property that fails.
    verdicts: Vec<VerdictStatus>,
    /// The numbers whose remainders each process has taken. No sample of readings could rule out
    /// that it waits for a short phase of a period, as in `now() % 60_000 < 10`.
    dividends: Vec<u64>,
}

impl Outline {
    fn of(replay: &TracedRun<AnyProtocol>, property: Option<&str>) -> Self {
        let engine = replay.run.engine();
        let all = engine.configuration();
        let timers = all.process_ids().flat_map(|process| {
            all.state_of(process).timers.iter().map(move |it| TimerId { process, nth: it.nth })
        });
        let monitors = replay.run.monitors().iter();
        let judged = monitors.filter(|it| it.must_hold_eventually() || Some(it.name()) == property);
        Self {
            messages: all.buffer.iter().map(|(_, it)| it.id).collect(),
            timers: timers.collect(),
            verdicts: judged.map(|it| it.status(engine)).collect(),
            dividends: scripts(engine).iter().map(|it| it.inner.dividends).collect(),
        }
    }
}
