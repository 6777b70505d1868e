//! Seed ranges: parsing, sharding across machines, and parallel execution on all cores.

use super::{CommandResult, OutputFormat, print_notice};
use bivalent_wire::words::{Language, group_digits};
use bivalent_wire::{phrase, say};
use indicatif::{ProgressBar, ProgressStyle};
use serde::{Deserialize, Serialize};
use signal_hook::consts::SIGINT;
use signal_hook::flag::{register, register_conditional_shutdown};
use std::cell::Cell;
use std::fmt;
use std::str::FromStr;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, LazyLock, Mutex};

/// An inclusive range of seeds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SeedRange {
    pub first: u64,
    pub last: u64,
}

/// One of several equal parts of a seed range: `2/5` is the second of five.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Shard {
    nth: u64,
    of: u64,
}

/// An invalid seed range or shard.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum SeedRangeError {
    #[error("expected A..B or A..=B, as in 0..1000, with whole numbers between 0 and {max}", max = u64::MAX)]
    Syntax,
    #[error("the seed range is empty: its end must come after its start")]
    Empty,
    #[error("expected I/N, as in 1/4, with I from 1 to N")]
    Shard,
    #[error("{0} seeds cannot be divided into {1} parts")]
    TooFewSeeds(u64, u64),
}

impl FromStr for SeedRange {
    type Err = SeedRangeError;

    fn from_str(text: &str) -> Result<Self, SeedRangeError> {
        let (first, end) = text.split_once("..").ok_or(SeedRangeError::Syntax)?;
        let number = |text: &str| text.parse::<u64>().map_err(|_| SeedRangeError::Syntax);
        let first = number(first)?;
        let last = match end.strip_prefix('=') {
            Some(last) => number(last)?,
            None => number(end)?.checked_sub(1).ok_or(SeedRangeError::Empty)?,
        };
        if last < first { Err(SeedRangeError::Empty) } else { Ok(Self { first, last }) }
    }
}

impl FromStr for Shard {
    type Err = SeedRangeError;

    fn from_str(text: &str) -> Result<Self, SeedRangeError> {
        let numbers =
            text.split_once('/').and_then(|(i, n)| Some((i.parse().ok()?, n.parse().ok()?)));
        let (nth, of) = numbers.ok_or(SeedRangeError::Shard)?;
        if (1..=of).contains(&nth) { Ok(Self { nth, of }) } else { Err(SeedRangeError::Shard) }
    }
}

impl fmt::Display for SeedRange {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}..={}", self.first, self.last)
    }
}

impl SeedRange {
    /// Returns the range of `count` seeds that starts at `first`.
    ///
    /// # Errors
    /// Returns an error if `count` is 0 or the range overflows.
    pub fn starting_at(first: u64, count: u64) -> Result<Self, SeedRangeError> {
        let last = count.checked_sub(1).ok_or(SeedRangeError::Empty)?;
        Ok(Self { first, last: first.checked_add(last).ok_or(SeedRangeError::Syntax)? })
    }

    fn count(self) -> u128 {
        u128::from(self.last - self.first) + 1
    }

    /// Returns the seeds of `shard`, or all seeds if it is `None`.
    ///
    /// # Errors
    /// Returns an error if there are more shards than seeds.
    pub fn select_shard(self, shard: Option<Shard>) -> Result<Self, SeedRangeError> {
        let Some(Shard { nth, of }) = shard else { return Ok(self) };
        let count = self.count();
        if u128::from(of) > count {
            return Err(SeedRangeError::TooFewSeeds(count as u64, of));
        }
        let before = |part: u64| (count * u128::from(part) / u128::from(of)) as u64;
        let last = count * u128::from(nth) / u128::from(of) - 1;
        Ok(Self { first: self.first + before(nth - 1), last: self.first + last as u64 })
    }

    /// Joins this range with `next`. Returns `None` unless `next` directly follows it.
    pub fn concat(self, next: Self) -> Option<Self> {
        (self.last.checked_add(1) == Some(next.first)).then_some(Self { last: next.last, ..self })
    }

    /// Calls `run_seed` for every seed on all cores, and combines the results with `merge` in any
    /// order. Also returns the seeds that were run, which after an interrupt are a prefix of the
    /// range.
    ///
    /// # Errors
    /// Returns an error from `run_seed`, if any.
    pub fn run_in_parallel<S, T: Default + Send, E: Send>(
        self,
        language: Language,
        init: impl Fn() -> S + Sync + Send,
        run_seed: impl Fn(&mut S, u64) -> Result<T, E> + Sync + Send,
        merge: impl Fn(T, T) -> T + Sync + Send,
    ) -> Result<(Self, T), E> {
        install_panic_hook();
        let stop = interrupt_flag();
        let bar = progress_bar(self, language);
        // Seeds are taken in order, so the started seeds always form a prefix of the range.
        let next = Mutex::new(Some(self.first));
        let take = || {
            let mut next = next.lock().ok()?;
            let seed = next.filter(|&seed| seed == self.first || !stop.load(Ordering::Relaxed))?;
            *next = seed.checked_add(1).filter(|after| *after <= self.last);
            Some(seed)
        };
        let parts: Vec<Result<(u64, T), E>> = rayon::broadcast(|_| {
            let mut state = None;
            let mut sum = T::default();
            let mut last = self.first;
            while let Some(seed) = take() {
                CURRENT_RUN.set(Some(format!("seed {seed}")));
                let result = run_seed(state.get_or_insert_with(&init), seed);
                CURRENT_RUN.set(None);
                bar.inc(1);
                let result = result.inspect_err(|_| stop.store(true, Ordering::Relaxed))?;
                (sum, last) = (merge(sum, result), seed);
            }
            Ok((last, sum))
        });
        bar.finish_and_clear();
        let mut done = self.first;
        let mut all = T::default();
        for part in parts {
            let (last, sum) = part?;
            (done, all) = (done.max(last), merge(all, sum));
        }
        if done < self.last {
            let count = group_digits(done - self.first + 1);
            let rest = Self { first: done + 1, ..self };
            print_notice(&say!(
                language,
                "Interrupted after {count} runs. The rest: --seeds {rest}",
                "运行 {count} 次后中断。其余部分：--seeds {rest}",
            ));
        }
        Ok((Self { last: done, ..self }, all))
    }
}

/// Returns a flag that the first SIGINT sets. A second SIGINT ends the process at once.
pub fn interrupt_flag() -> Arc<AtomicBool> {
    static INTERRUPTED: LazyLock<Arc<AtomicBool>> = LazyLock::new(|| {
        let flag = Arc::new(AtomicBool::new(false));
        // If the handlers cannot be registered, the first signal ends the process.
        let _ = register_conditional_shutdown(SIGINT, super::INTERRUPTED.into(), flag.clone())
            .and_then(|_| register(SIGINT, flag.clone()));
        flag
    });
    INTERRUPTED.clone()
}

thread_local! {
    /// The seed or the link of this thread's run, for the message of a panic.
    pub static CURRENT_RUN: Cell<Option<String>> = const { Cell::new(None) };
}

/// Installs a panic hook that prints the current run, which is needed to reproduce a failed
/// assertion.
pub fn install_panic_hook() {
    let hook = std::panic::take_hook();
    std::panic::set_hook(Box::new(move |info| {
        hook(info);
        if let Some(run) = CURRENT_RUN.take() {
            print_notice(&format!("this happened with {run}"));
        }
    }));
}

/// Creates a progress bar on standard error. It is hidden if there is no terminal.
fn progress_bar(seeds: SeedRange, language: Language) -> ProgressBar {
    let template = phrase!(
        "{wide_bar} {human_pos}/{human_len} runs, {eta} left",
        "{wide_bar} {human_pos}/{human_len} 次运行，剩余 {eta}",
    );
    let style = ProgressStyle::with_template(template.say(language));
    let style = style.unwrap_or_else(|_| ProgressStyle::default_bar());
    ProgressBar::new(seeds.count().try_into().unwrap_or(u64::MAX)).with_style(style)
}

/// The result of a command for one range of seeds. Merging the results of all ranges gives the same
/// result as one command over all seeds.
pub trait ShardResult: Sized {
    fn seeds(&self) -> SeedRange;

    /// Merges this result with that of the next seed range. Returns `None` if the ranges are not
    /// adjacent, or the scenarios or options differ.
    fn merge(self, next: Self) -> Option<Self>;

    fn report(&self, format: &OutputFormat, language: Language) -> CommandResult;
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn seed_ranges_parse_half_open_or_closed_and_reject_empty() {
        let seeds = |first, last| Ok(SeedRange { first, last });
        assert_eq!("0..10".parse(), seeds(0, 9));
        assert_eq!("3..=3".parse(), seeds(3, 3));
        assert_eq!("0..=18446744073709551615".parse(), seeds(0, u64::MAX));
        for empty in ["5..5", "0..0", "7..=6", "9..2"] {
            assert_eq!(empty.parse::<SeedRange>(), Err(SeedRangeError::Empty), "{empty}");
        }
        for bad in ["", "5", "..", "1..", "..4", "a..b", "-1..4", "0..=", "0..18446744073709551616"]
        {
            assert_eq!(bad.parse::<SeedRange>(), Err(SeedRangeError::Syntax), "{bad}");
        }
    }

    #[test]
    fn interrupted_run_returns_results_for_a_prefix_of_the_seeds() {
        let asked = SeedRange { first: 3, last: u64::MAX };
        let one = |(): &mut (), seed| {
            if seed == 500 {
                signal_hook::low_level::raise(SIGINT)?;
            }
            Ok::<_, std::io::Error>(vec![seed])
        };
        let (done, mut seeds) = asked
            .run_in_parallel(Language::English, || (), one, |a, b| [a, b].concat())
            .expect("the signal can be sent");
        seeds.sort_unstable();
        assert!(done.last >= 500);
        assert_eq!(seeds, (3..=done.last).collect::<Vec<u64>>());
    }

    #[test]
    fn shards_partition_the_seed_range() {
        for (text, parts) in [("0..10", 3), ("7..=7", 1), ("0..=18446744073709551615", 7)] {
            let all: SeedRange = text.parse().expect("a range");
            let part =
                |nth| all.select_shard(Some(Shard { nth, of: parts })).expect("there are enough");
            let whole =
                (2..=parts).fold(part(1), |sum, nth| sum.concat(part(nth)).expect("it follows"));
            assert_eq!(whole, all);
        }
        let one: SeedRange = "3..=3".parse().expect("a range");
        assert_eq!(
            one.select_shard(Some(Shard { nth: 1, of: 2 })),
            Err(SeedRangeError::TooFewSeeds(1, 2))
        );
        for bad in ["", "1", "0/2", "3/2", "1/0", "a/b"] {
            assert_eq!(bad.parse::<Shard>(), Err(SeedRangeError::Shard), "{bad}");
        }
    }
}
