//! A helper that runs a check on many seeds.

use std::collections::BTreeMap;
use std::ops::Range;
use std::panic::{AssertUnwindSafe, catch_unwind};

/// Event counts, by name.
pub type EventCounts<Name> = BTreeMap<Name, u64>;

/// The number of threads.
const WORKERS: usize = 2;

/// The maximum number of failures reported.
const MAX_REPORTED: usize = 10;

/// Returns the seeds `0..default_count`, unless `BIVALENT_SEED_START` and `BIVALENT_SWEEP` override
/// the start and the count.
pub fn seeds(default_count: u64) -> Range<u64> {
    let asked = |name| {
        let text = std::env::var(name).ok()?;
        Some(text.parse().unwrap_or_else(|_| panic!("{name} must be a whole number, not `{text}`")))
    };
    let start: u64 = asked("BIVALENT_SEED_START").unwrap_or(0);
    start..start + asked("BIVALENT_SWEEP").unwrap_or(default_count)
}

/// Calls `play` for every seed, and panics if any call fails. Returns the number of seeds and the
/// total event counts.
pub fn sweep<Name: Ord + Send>(
    default_count: u64,
    play: impl Fn(u64, &mut EventCounts<Name>) -> Result<(), String> + Sync,
) -> (u64, EventCounts<Name>) {
    let seeds = seeds(default_count);
    let work = |worker: usize| {
        let (mut sums, mut errors) = (EventCounts::new(), Vec::new());
        for seed in seeds.clone().skip(worker).step_by(WORKERS) {
            let error = play(seed, &mut sums).err();
            errors.extend(error.map(|error| format!("seed {seed}: {error}")));
        }
        (sums, errors)
    };
    let (mut sums, mut errors) = (EventCounts::new(), Vec::new());
    std::thread::scope(|scope| {
        let work = &work;
        let workers: Vec<_> =
            (0..WORKERS).map(|worker| scope.spawn(move || work(worker))).collect();
        for worker in workers {
            let (more, bad) = worker.join().expect("`play` tells what is wrong");
            more.into_iter().for_each(|(name, count)| *sums.entry(name).or_default() += count);
            errors.extend(bad);
        }
    });
    let (total, failures) = (seeds.end - seeds.start, errors.len());
    errors.truncate(MAX_REPORTED);
    assert!(
        errors.is_empty(),
        "{failures} of {total} seeds fail; for one of them alone set BIVALENT_SEED_START to it and \
        BIVALENT_SWEEP to 1\n\n{}",
        errors.join("\n\n")
    );
    (total, sums)
}

/// Calls `action`, and converts a panic into an error with its message.
pub fn catch_panic<T>(action: impl FnOnce() -> T) -> Result<T, String> {
    catch_unwind(AssertUnwindSafe(action)).map_err(|cause| {
        let text = cause.downcast_ref::<String>().map(String::as_str);
        let text = text.or_else(|| cause.downcast_ref::<&str>().copied());
        text.unwrap_or("a panic without words").to_owned()
    })
}
