//! The exhaustive search of `explore`: its threads, memory limit and progress display.

use super::print_notice;
use super::seeds::interrupt_flag;
use super::start::SearchStart;
use bivalent_playground::{
    Cluster, EarlyStop, ParallelOptions, ParallelResult, Reductions, SearchProgress,
};
use bivalent_wire::words::{Language, group_digits};
use bivalent_wire::{ExplorationStatus, say};
use indicatif::ProgressBar;
use std::error::Error;
use std::num::NonZero;
use std::sync::atomic::Ordering;
use std::sync::mpsc::{self, RecvTimeoutError};
use std::time::Duration;

/// The stack size of a search thread. It is that of a main thread, which interpreted programs need.
const STACK_BYTES: usize = 8 << 20;

/// The time between two progress reports, on a terminal and in a log.
const TERMINAL_INTERVAL: Duration = Duration::from_millis(200);
const LOG_INTERVAL: Duration = Duration::from_secs(2);

/// After Ctrl-C, a search that is silent for this long is abandoned. It cannot stop while
/// it computes reductions.
const POLL_INTERVAL: Duration = Duration::from_millis(350);

enum Update {
    Progress(SearchProgress),
    Done(Result<Box<ParallelResult>, String>),
}

/// Runs an exhaustive search on `threads` threads, or on all cores, and shows its progress.
pub fn search(
    start: &SearchStart,
    options: ParallelOptions,
    threads: Option<usize>,
    cluster: Cluster,
    language: Language,
) -> Result<ParallelResult, Box<dyn Error>> {
    let cores = std::thread::available_parallelism().map_or(1, NonZero::get);
    let pool = rayon::ThreadPoolBuilder::new()
        .num_threads(threads.unwrap_or(cores))
        .stack_size(STACK_BYTES)
        .build()?;
    let interrupted = interrupt_flag();
    let mut display = ProgressDisplay::new(language);
    let (sender, updates) = mpsc::channel();
    let (start, stop) = (start.clone(), interrupted.clone());
    pool.spawn(move || {
        let mut on_progress = |progress| {
            sender.send(Update::Progress(progress)).is_ok() && !stop.load(Ordering::Relaxed)
        };
        let result = start.open().map_err(|error| error.to_string()).and_then(|run| {
            run.driver()
                .search_in_parallel(options, cluster, language, &mut on_progress)
                .map_err(|why| why.say(language).to_owned())
        });
        let _ = sender.send(Update::Done(result.map(Box::new)));
    });
    let mut progress = SearchProgress::default();
    let result = loop {
        let was_interrupted = interrupted.load(Ordering::Relaxed);
        match updates.recv_timeout(POLL_INTERVAL) {
            Ok(Update::Done(result)) => break result,
            Ok(Update::Progress(latest)) => progress = latest,
            Err(RecvTimeoutError::Timeout) if was_interrupted => {
                display.spinner.finish_and_clear();
                return Ok(abandoned(progress, language));
            }
            Err(RecvTimeoutError::Timeout) => {}
            Err(error) => break Err(error.to_string()),
        }
        display.show(progress);
    };
    display.spinner.finish_and_clear();
    let result = *result?;
    let has_counterexample = result.status.trace.is_some() && !result.status.is_stuck;
    let is_as_asked = options.strategy.is_none_or(|it| it.reductions == result.reductions);
    if !is_as_asked && !has_counterexample {
        print_notice(&say!(
            language,
            "Not every reduction applies here; the result lists those that were used.",
            "并非每种约简都适用于此；结果会列出实际使用的约简。"
        ));
    }
    if result.early_stop == Some(EarlyStop::MemoryLimit) {
        let limit = format_size(options.max_bytes);
        print_notice(&say!(
            language,
            "The search reached its memory limit of {limit}. Raise it with --memory.",
            "搜索达到了 {limit} 的内存上限。可以用 --memory 提高上限。"
        ));
    }
    Ok(result)
}

/// Returns the result of an interrupted search that could not report what it had covered.
fn abandoned(progress: SearchProgress, language: Language) -> ParallelResult {
    let SearchProgress { states: configurations, depth: steps, .. } = progress;
    let count = group_digits(configurations);
    let description = Some(say!(
        language,
        "Interrupted after {count} states. The search was not exhaustive.",
        "检查 {count} 个状态后被中断。搜索没有穷尽所有状态。"
    ));
    let status = ExplorationStatus { configurations, steps, description, ..Default::default() };
    let early_stop = Some(EarlyStop::Interrupted);
    ParallelResult { status, early_stop, omits_runs: true, ..Default::default() }
}

/// Shows progress on standard error: in place on a terminal, and otherwise line by line.
struct ProgressDisplay {
    spinner: ProgressBar,
    language: Language,
    /// The time and the number of states of the last report.
    last: (Duration, u64),
}

impl ProgressDisplay {
    fn new(language: Language) -> Self {
        let spinner = ProgressBar::new_spinner();
        if !spinner.is_hidden() {
            spinner.set_message(say!(language, "Preparing the search", "正在准备搜索"));
            spinner.enable_steady_tick(TERMINAL_INTERVAL);
        }
        Self { spinner, language, last: (Duration::ZERO, 0) }
    }

    fn show(&mut self, progress: SearchProgress) {
        let (now, is_log) = (self.spinner.elapsed(), self.spinner.is_hidden());
        let interval = now.saturating_sub(self.last.0);
        if interval < if is_log { LOG_INTERVAL } else { TERMINAL_INTERVAL } {
            return;
        }
        let line = match progress.states {
            0 => say!(self.language, "Preparing the search", "正在准备搜索"),
            _ => describe_progress(progress, self.last.1, interval, self.language),
        };
        self.last = (now, progress.states);
        if is_log { print_notice(&line) } else { self.spinner.set_message(line) }
    }
}

/// Describes the progress of a search that had `earlier_states` before the last `interval`.
fn describe_progress(
    SearchProgress { states, depth, bytes }: SearchProgress,
    earlier_states: u64,
    interval: Duration,
    language: Language,
) -> String {
    let rate = (states - earlier_states) as f64 / interval.as_secs_f64();
    let (states, rate, memory) =
        (group_digits(states), group_digits(rate as u64), format_size(bytes));
    say!(
        language,
        "{states} states, {rate} per second, depth {depth}, {memory}",
        "{states} 个状态，每秒 {rate} 个，深度 {depth}，内存 {memory}"
    )
}

fn format_size(bytes: u64) -> String {
    match bytes.div_ceil(1 << 20) {
        mebibytes @ ..1024 => format!("{mebibytes} MiB"),
        mebibytes => format!("{:.1} GiB", mebibytes as f64 / 1024.0),
    }
}

/// Returns the names of reductions, as `--reduce` takes them.
pub fn reduction_names(Reductions { merging, symmetry, order }: Reductions) -> Vec<&'static str> {
    let all = [(merging, "merging"), (symmetry, "symmetry"), (order, "order")];
    all.into_iter().filter_map(|(is_used, name)| is_used.then_some(name)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn progress_shows_states_rate_depth_and_memory() {
        let progress = SearchProgress { states: 5_000_000, depth: 17, bytes: 3 << 29 };
        assert_eq!(
            describe_progress(progress, 1_000_000, Duration::from_secs(2), Language::English),
            "5,000,000 states, 2,000,000 per second, depth 17, 1.5 GiB"
        );
    }
}
