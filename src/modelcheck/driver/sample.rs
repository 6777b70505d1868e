//! One small search at random: what a seed makes of a method.

use super::Driver;
use crate::explore::{Beam, Episodes, Guide, Sampled, Search};
use bivalent_engine::run::Protocol;
use bivalent_engine::sim::Dice;
use bivalent_protocols::AnyProtocol;
use bivalent_wire::widening::tuning::{
    BEAM_WIDTHS, GUIDED_EPISODE_STEPS, MAX_BEAM_CALLS, MAX_BEAM_DEPTH, MAX_EPISODE_STEPS,
    MAX_REQUESTS_PER_PROCESS, MAX_ROUND_BYTES, MAX_WALK_STEPS,
};
use bivalent_wire::words::Phrase;
use bivalent_wire::{Faults, Method, Sought};

const GUIDES: &[Guide] = {
    use Guide::{Contrasts, None, Variety};
    &[None, None, None, Contrasts, Contrasts, Contrasts, Variety, Variety]
};

impl Driver<'_> {
    /// Searches from here with some of the faults that the limits allow.
    ///
    /// # Errors
    /// Why there is nothing to search.
    pub(super) fn sample(
        &self,
        sought: Sought,
        (method, limits): (Method, Faults),
        seed: u64,
    ) -> Result<(Search<AnyProtocol>, Sampled), Phrase> {
        let dice = &mut Dice::new(seed, 0);
        let configuration = self.run.tree().machine().engine().configuration();
        let is_byzantine = !configuration.conducts().is_empty();
        let faults = allowed(method, limits, dice);
        let mut search =
            self.begin(self.asked(sought, faults), method == Method::Beam)?.seeded(seed);
        if method != Method::Episodes && !is_byzantine && dice.chance(600) {
            search.form_blocs(seed);
        }
        let guide = if method == Method::Episodes { *dice.pick(GUIDES) } else { Guide::None };
        // What clients are told shows only once they ask. Elsewhere it would only take long.
        let asks = guide == Guide::Variety
            || dice.chance(if method == Method::Episodes { 750 } else { 400 });
        if asks && sought == Sought::Violation && self.run.protocol().about().answers {
            search = search.asking(guide != Guide::Variety);
        }
        if asks && !self.buttons().is_empty() {
            search = search.pressing(self.buttons(), MAX_REQUESTS_PER_PROCESS);
        }
        let mut search = search.within(MAX_ROUND_BYTES);
        let sampled = match method {
            Method::Beam => {
                let width = *dice.pick(BEAM_WIDTHS);
                let wandered = search.beam(Beam {
                    width,
                    depth: MAX_BEAM_DEPTH,
                    answers: MAX_BEAM_CALLS,
                    seed,
                });
                search.sampled(wandered)
            }
            Method::Walks => {
                let wandered = search.wander(MAX_WALK_STEPS);
                search.sampled(wandered)
            }
            Method::Episodes => {
                let steps = if guide == Guide::None {
                    MAX_EPISODE_STEPS
                } else {
                    *dice.pick(GUIDED_EPISODE_STEPS)
                };
                search.episodes(Episodes { guide, steps })
            }
        };
        Ok((search, sampled))
    }
}

/// Some faults within limits. Those that a violation does not need only hide it.
fn allowed(method: Method, limits: Faults, dice: &mut Dice) -> Faults {
    let timeouts: &[u8] = match method {
        Method::Beam => &[0, 1, 1, 2, 2, 3, 4],
        Method::Walks => &[0, 1, 2, 4, 12, 12],
        Method::Episodes => &[u8::MAX],
    };
    // Episodes commit these only where they make a difference.
    let (duplicates, lies): (&[u8], &[u8]) = match method {
        Method::Episodes => (&[0, 1, 1], &[0, 1, 2, 2]),
        Method::Beam | Method::Walks => (&[0, 0, 1], &[0, 0, 1, 2]),
    };
    let mut any = |counts: &[u8], limit: u8| limit.min(*dice.pick(counts));
    Faults {
        crashes: any(&[0, 0, 1, 2], limits.crashes),
        timeouts: any(timeouts, limits.timeouts),
        duplicates: any(duplicates, limits.duplicates),
        lies: any(lies, limits.lies),
    }
}
