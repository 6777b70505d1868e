//! Gives each request of PBFT a short number and a name of its own, in their order of appearance.
//!
//! The protocol identifies a request by its digest, because no process knows that order.

use super::Run;
use bivalent_engine::run::{LoggedEffect, Protocol, ProtocolText};
use bivalent_protocols::pbft::digest::preferred_number;
use bivalent_wire::words::VALUE_LETTERS;
use std::cell::RefCell;

/// The last step at which a request gets a short number. Later ones keep their identifiers, because
/// reading all of a longer log would replay the run.
const LAST_NUMBERED_STEP: u32 = 20_000;

/// The first number that no request prefers.
const FIRST_SPARE_NUMBER: u32 = 100;

/// The requests in the first steps of a run.
#[derive(Clone, Default)]
pub(super) struct Requests {
    /// The identifier and the number of each request.
    numbered: Vec<(u32, u32)>,
    steps_read: u32,
}

impl Requests {
    /// Returns the number of a request, or the one that it would get if it were sent next. Any
    /// other value is its own number.
    pub fn number(&self, value: u32) -> u32 {
        if let Some(number) = self.find(value) {
            return number;
        }

        let is_full = self.steps_read > LAST_NUMBERED_STEP;
        let Some(preferred) = preferred_number(value).filter(|_| !is_full) else { return value };
        let is_taken = self.numbered.iter().any(|(_, number)| *number == preferred);
        if is_taken { FIRST_SPARE_NUMBER + self.numbered.len() as u32 } else { preferred }
    }

    /// Returns the letters of the first requests, with their numbers.
    pub fn letters(&self) -> impl Iterator<Item = (char, usize)> {
        VALUE_LETTERS.chars().zip(self.numbered.iter().map(|(_, number)| *number as usize))
    }

    fn find(&self, identifier: u32) -> Option<u32> {
        self.numbered.iter().rfind(|(known, _)| *known == identifier).map(|(_, number)| *number)
    }
}

/// The requests read so far, with their branch and the digest of the last step read.
#[derive(Default)]
pub(crate) struct RequestCache(RefCell<(Requests, (u32, u16))>);

impl Run {
    /// Returns the requests of the current branch, if its protocol identifies them by digests.
    pub(super) fn requests(&self) -> Option<Requests> {
        if !self.protocol().info().presentation.has_phases() {
            return None;
        }

        let log = self.log();
        let last = log.last_step().min(LAST_NUMBERED_STEP);
        let key_at = |step| (self.branch_id(), log.digest(step));

        let (requests, key) = &mut *self.requests.0.borrow_mut();
        let last_read = requests.steps_read.saturating_sub(1);
        if last_read > last || *key != key_at(last_read) {
            *requests = Requests::default();
        }

        for effect in (requests.steps_read..=last).flat_map(|step| log.effects(step)) {
            if let LoggedEffect::Sent { message, .. } | LoggedEffect::Lost { message, .. } = effect
                && let Some(value) = log.protocol().proposed_value(message)
                && requests.find(value.0).is_none()
            {
                requests.numbered.push((value.0, requests.number(value.0)));
            }
        }
        (requests.steps_read, *key) = (last + 1, key_at(last));
        Some(requests.clone())
    }
}
