//! A random tester for the built-in algorithms. It exists only in the tests.
//!
//! A subtle mistake, such as counting a stale vote, violates a property only after several more
//! coincidences, which random runs almost never produce. It breaks a step of the algorithm's proof
//! at once. The tester therefore checks the [`Lemmas`] of that proof after every step, besides the
//! properties that users see.
//!
//! A seed determines one run:
//!
//! 1. `options.rs` draws the algorithm's settings from its list of parameters.
//! 2. `faults.rs` drives the run through partitions, held messages, restarts and requests. Each run
//!    leaves out some kinds of fault and request, so that they cannot mask the others (swarm
//!    testing).
//! 3. `run.rs` executes each step, and checks persistence, the lemmas and the properties.
//! 4. `recovery.rs` ends the faults, and checks that the algorithm makes progress again.
//! 5. `shrink.rs` removes the steps that a failure does not need.

mod faults;
mod lemmas;
mod options;
mod recovery;
mod run;
mod shrink;
mod synod;
mod tests;

pub use lemmas::{Checked, Lemmas, Transition, is_majority, require};
pub use synod::Synod;

use bivalent_engine::sim::{KeyedRng, RngStream};
use run::{Failure, Run};

/// Makes the random run of `seed`, with some settings `fixed`. Returns it if it fails.
fn find_failure<L: Lemmas>(seed: u64, fixed: &[(&str, &str)]) -> Option<(Run<L>, Failure)> {
    let mut rng = KeyedRng::keyed(seed, RngStream::Schedule, 0, 0);
    let scenario = options::draw_scenario::<L>(&mut rng, fixed);

    let mut run = Run::new(scenario);
    let result = run.start().and_then(|()| faults::inject(&mut run, rng));
    let failure = result.and_then(|()| recovery::check(&mut run, L::RECOVERY_PERIODS)).err()?;
    (!run.is_excused(failure)).then_some((run, failure))
}
