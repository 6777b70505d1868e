//! Runs outside the assumptions: crashes that block, and timeouts that always expire too early.

use super::assumptions::Broken;
use super::recovery::RECOVERY_STEPS;
use super::run::Run;
use super::{Ending, Finding, Simulation};
use crate::flp;
use bivalent_engine::sim::Action;

/// The number of steps, per process, at which blocking crashes are tried.
const CRASH_POINTS_PER_PROCESS: u32 = 4;

/// The steps spent on each number of crashes.
const STEPS_PER_CRASH_COUNT: u64 = 200_000;

impl Simulation<'_> {
    /// Looks for a run that never terminates, with as few crashes as possible or else in a loop.
    pub fn find_nontermination(&self) -> Option<Finding> {
        let start = self.execute(&[]);
        let max_crashes = self.correct_servers().len().min(self.limits.crashes.into());
        (self.with_scripted_requests(&start).and_then(|run| find_livelock(&run)))
            .or_else(|| self.judge_start(&start))
            .or_else(|| {
                (1..=max_crashes).find_map(|count| self.find_blocking_crashes(&start, count))
            })
            .or_else(|| find_livelock(&start))
    }

    /// Makes the script's first two requests at once, if nothing happens without them.
    fn with_scripted_requests(&self, start: &Run) -> Option<Run> {
        let mut run = start.engine().is_quiescent().then(|| start.clone())?;
        let later =
            self.open.scenario().interventions.iter().filter(|it| it.step > self.scenario.at);
        for request in later.filter(|it| matches!(it.action, Action::Input(..))).take(2) {
            run.act(request.action.clone());
        }
        Some(run)
    }

    /// Returns the start itself if it makes no progress, so that no added fault gets the blame.
    fn judge_start(&self, start: &Run) -> Option<Finding> {
        let mut finding = self.blocked(start.clone())?;
        if !finding.is_conclusive()
            && (finding.broken.is_some() || self.known_flaw(start).is_some())
        {
            finding.ending = Ending::StalledAtStart;
        }
        Some(finding)
    }

    fn blocked(&self, run: Run) -> Option<Finding> {
        let mut later = run.clone();
        later.run(CRASH_POINTS_PER_PROCESS * self.scenario.processes);
        if later.run_until(RECOVERY_STEPS, Run::is_satisfied) {
            return None;
        }
        self.judge(run).ok()
    }

    /// Crashes `count` consecutive servers at each early step. Only if that never blocks the run do
    /// the crashes also interrupt a broadcast.
    fn find_blocking_crashes(&self, start: &Run, count: usize) -> Option<Finding> {
        let (servers, end) = (self.correct_servers(), self.work() + STEPS_PER_CRASH_COUNT);
        let points = 0..CRASH_POINTS_PER_PROCESS * self.scenario.processes;
        let crashes = [usize::MAX, 1, 0]
            .into_iter()
            .flat_map(|sent| points.clone().map(move |at| (sent, at)));
        let crashes = crashes.flat_map(|it| (0..servers.len()).map(move |first| (it, first)));
        crashes.take_while(|_| self.work() < end).find_map(|((sent, at), first)| {
            let mut run = start.clone();
            run.run(at);
            servers.iter().cycle().skip(first).take(count).for_each(|p| run.stop(*p, sent));
            self.blocked(run).filter(Finding::is_conclusive)
        })
    }
}

fn find_livelock(start: &Run) -> Option<Finding> {
    flp::livelocks(*start.state.protocol(), start.engine()).find_map(|livelock| {
        let mut run = start.clone();
        let mut shown = None;
        for (index, action) in livelock.actions.into_iter().enumerate() {
            if index == livelock.prefix + livelock.period {
                shown = Some(run.clone());
            }
            if !run.act(action) || index >= livelock.prefix && run.is_satisfied() {
                return None;
            }
        }
        let ending = Ending::ReplayedLoop {
            steps: livelock.period as u32,
            delays_leaders: livelock.delays_leaders,
        };
        Some(Finding { run: shown?, ending, broken: Some(Broken::Timing) })
    })
}
