//! A PBFT replica's request timer (section 4.4 of the paper) and status timer.

use super::messages::Timer;
use super::replica::ReplicaStep;

impl ReplicaStep<'_> {
    /// Sets and cancels timers after each event.
    pub fn update_timers(&mut self) {
        self.update_request_timer();
        self.update_status_timer();
    }

    /// Section 4.4: runs the timer while a request is waiting to execute. It times the first
    /// request in the queue, so a primary cannot starve one client by serving the others.
    fn update_request_timer(&mut self) {
        let replica = &self.state;
        let first = if replica.active { replica.waiting.first().map(|(id, _)| *id) } else { None };
        if first == replica.timed_request {
            return;
        }

        if first.is_some() {
            // The paper gives the primary no timer. Without one, a correct primary would be stuck
            // if fewer than f+1 backups had left its view and the rest had executed everything. The
            // primary therefore also runs a timer, twice as long.
            let doublings = replica.view_change_attempts + u32::from(self.is_primary());
            let timeout = self.config.view_change_timeout(doublings);
            self.fx.set_timer(Timer::Request, timeout, timeout);
        } else {
            self.fx.cancel_timer(Timer::Request);
        }
        self.state_mut().timed_request = first;
    }

    /// Runs the status timer while the replica is missing messages.
    fn update_status_timer(&mut self) {
        let is_needed = self.is_missing_messages();
        if is_needed == self.state.is_status_timer_set {
            return;
        }

        if is_needed {
            self.set_status_timer();
        } else {
            self.fx.cancel_timer(Timer::Status);
        }
        self.state_mut().is_status_timer_set = is_needed;
    }

    /// Resumes after a crash. The timers were lost, so they are set again as needed.
    pub fn resume_after_crash(&mut self) {
        let replica = self.state_mut();
        (replica.timed_request, replica.is_view_change_timer_set, replica.is_status_timer_set) =
            (None, false, false);
        self.check_view_change_quorum();
    }

    pub fn set_status_timer(&mut self) {
        let (sent, view_changes) = (self.state.status_attempts, self.state.view_change_attempts);
        let interval = self.config.status_interval(sent, view_changes);
        self.fx.set_timer(Timer::Status, interval, interval);
    }

    fn is_missing_messages(&self) -> bool {
        let replica = &self.state;
        let mut after = replica.log.range(replica.last_executed + 1..);
        !replica.active
            || !replica.waiting.is_empty()
            || replica.fetch_target.is_some()
            || self.latest_certified_checkpoint().is_some()
            || replica.view_start > replica.low_water_mark
            || after.any(|(_, entry)| {
                let votes = entry.prepares.len().max(entry.commits.len()) as u32;
                entry.pre_prepare.is_some() || votes >= self.config.weak_quorum()
            })
    }
}
