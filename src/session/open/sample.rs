//! One small search at random: what a seed makes of a method.

use super::Session;
use crate::explore::{Beam, Episodes, Search, Wandered};
use crate::protocols::AnyProtocol;
use crate::run::Protocol;
use crate::sim::Dice;
use crate::wire::{Faults, Method, Sought};
use crate::words::Phrase;

/// How many steps deep a beam searches, with how many answers of the protocol, and how wide.
const DEPTH: usize = 80;
const ANSWERS: u64 = 20_000;
const WIDTHS: &[usize] = &[20, 20, 60, 150];

/// How many steps a search takes: by walks, by episodes, and by episodes that learn from those before.
const WALKED: u64 = 1_500;
const PLAYED: u64 = 2_000;
const GUIDED: &[u64] = &[4_000, 4_000, 16_000];

impl Session {
    /// Searches from here with some of the faults that the limits allow.
    ///
    /// # Errors
    /// Why there is nothing to search.
    pub(super) fn sample(
        &self,
        sought: Sought,
        (method, limits): (Method, Faults),
        seed: u64,
    ) -> Result<(Search<AnyProtocol>, Wandered), Phrase> {
        let dice = &mut Dice::new(seed, 0);
        let configuration = self.tree.machine().engine().configuration();
        let n = configuration.processes() as usize;
        // Who reckons with liars needs more than a majority.
        let is_byzantine = !configuration.conducts().is_empty();
        // Where all talk to all, the other methods lose themselves in the orders of one phase.
        let method = if is_byzantine && dice.chance(700) { Method::Episodes } else { method };
        let faults = allowed(method, limits, dice);
        let mut search =
            self.begin(self.asked(sought, faults), method == Method::Beam)?.seeded(seed);
        if method != Method::Episodes && !is_byzantine && dice.chance(600) {
            search.form_blocs(seed);
        }
        // What clients are told shows only once they ask. Elsewhere it would only take long.
        let asks = dice.chance(if method == Method::Episodes { 750 } else { 400 });
        if asks && sought == Sought::Violation && self.protocol().about().answers {
            search = search.asking();
        }
        let wandered = match method {
            Method::Beam => search.beam(Beam {
                width: pick(WIDTHS, dice),
                depth: DEPTH,
                answers: ANSWERS,
                seed,
            }),
            Method::Walks => search.wander(WALKED),
            Method::Episodes => {
                let quorum = if is_byzantine { n - n / 4 } else { n / 2 + 1 };
                let group = if dice.chance(900) { quorum } else { n };
                let is_guided = dice.chance(if is_byzantine { 400 } else { 650 });
                let steps = if is_guided { pick(GUIDED, dice) } else { PLAYED };
                search.episodes(Episodes { group, is_guided, steps })
            }
        };
        Ok((search, wandered))
    }
}

fn pick<T: Copy>(all: &[T], dice: &mut Dice) -> T {
    all[dice.below(all.len() as u32) as usize]
}

/// Some faults within limits. Those that a violation does not need only hide it.
fn allowed(method: Method, limits: Faults, dice: &mut Dice) -> Faults {
    let timeouts: &[u8] = match method {
        Method::Beam => &[0, 1, 1, 2, 2, 3, 4],
        Method::Walks => &[0, 1, 2, 4, 12, 12],
        Method::Episodes => &[u8::MAX],
    };
    Faults {
        crashes: pick(&[0, 0, 1, 2], dice).min(limits.crashes),
        timeouts: pick(timeouts, dice).min(limits.timeouts),
        duplicates: pick(&[0, 0, 1], dice).min(limits.duplicates),
        lies: pick(&[0, 0, 1, 2], dice).min(limits.lies),
    }
}
