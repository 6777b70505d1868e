//! `refute`: tests Bivalent itself, by looking for random runs on which it reports a wrong verdict.
#![allow(clippy::disallowed_types, reason = "the time limit does not affect a run")]

use super::seeds::{install_seed_panic_hook, interrupt_flag, with_seed};
use super::{CommandResult, OutputFormat, Report, VIOLATED, print_notice, text};
use bivalent_playground::Link;
use bivalent_validation::refute::{Refutation, check_random_run_until, check_scenario_verdicts};
use bivalent_wire::say;
use bivalent_wire::words::Language;
use indicatif::{ProgressBar, ProgressStyle};
use serde_json::json;
use std::collections::BTreeMap;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

/// The interval between progress lines when there is no terminal for a progress bar.
const PROGRESS_INTERVAL: Duration = Duration::from_secs(10);

/// The maximum number of wrong verdicts printed for each kind of verdict.
const MAX_PRINTED: usize = 3;

#[derive(clap::Args)]
pub struct Arguments {
    /// Checks this link instead of random runs
    #[arg(conflicts_with_all = ["minutes", "from", "runs"])]
    link: Option<String>,
    /// Time limit, in minutes
    #[arg(long, value_name = "N", default_value_t = 1)]
    minutes: u64,
    /// The first seed; a seed always gives the same run
    #[arg(long, value_name = "SEED", default_value_t = 0)]
    from: u64,
    /// Number of runs, instead of a time limit
    #[arg(long, value_name = "N", conflicts_with = "minutes")]
    runs: Option<u64>,
    #[command(flatten)]
    format: OutputFormat,
}

/// Evidence that a verdict is wrong, and the seed of the run that produced it.
type SeededRefutation = (u64, Box<Refutation>);

/// Tracks the deadline and reports progress.
struct ProgressTracker {
    language: Language,
    deadline: Option<Instant>,
    /// Set by SIGINT.
    is_interrupted: Arc<AtomicBool>,
    runs: AtomicU64,
    refuted: AtomicU64,
    bar: ProgressBar,
    /// The time at which the next progress line is due.
    next_line: Mutex<Instant>,
}

impl ProgressTracker {
    fn new(deadline: Option<Instant>, language: Language) -> Self {
        let bar = ProgressBar::new_spinner();
        let style = ProgressStyle::with_template("{spinner} {elapsed} {msg}");
        bar.set_style(style.unwrap_or_else(|_| ProgressStyle::default_spinner()));
        bar.enable_steady_tick(Duration::from_millis(200));
        let runs = AtomicU64::new(0);
        let refuted = AtomicU64::new(0);
        let is_interrupted = interrupt_flag();
        let next_line = Mutex::new(Instant::now());
        let tracker = Self { language, deadline, is_interrupted, runs, refuted, bar, next_line };
        tracker.print_progress();
        tracker
    }

    fn print_progress(&self) {
        let is_hidden = self.bar.is_hidden();
        if is_hidden && !self.is_line_due() {
            return;
        }
        let runs = self.runs.load(Ordering::Relaxed);
        let refuted = self.refuted.load(Ordering::Relaxed);
        let line = say!(
            self.language,
            "{runs} runs, {refuted} refuted",
            "{runs} 次运行，{refuted} 次发现错误结论"
        );
        if is_hidden { print_notice(&line) } else { self.bar.set_message(line) }
    }

    /// Returns true if a progress line is due, and then schedules the next one.
    fn is_line_due(&self) -> bool {
        let (Ok(mut due), now) = (self.next_line.try_lock(), Instant::now()) else { return false };
        let is_due = *due <= now;
        if is_due {
            *due = now + PROGRESS_INTERVAL;
        }
        is_due
    }

    fn is_over(&self) -> bool {
        self.print_progress();
        self.is_interrupted.load(Ordering::Relaxed)
            || self.deadline.is_some_and(|until| until <= Instant::now())
    }

    fn count(&self, is_refuted: bool) {
        self.runs.fetch_add(1, Ordering::Relaxed);
        self.refuted.fetch_add(is_refuted.into(), Ordering::Relaxed);
    }
}

/// Checks Bivalent's verdicts on random runs until the time is up or the command is interrupted,
/// and reports the wrong ones.
pub fn fuzz_verdicts(arguments: &Arguments, language: Language) -> CommandResult {
    if let Some(link) = &arguments.link {
        let scenario = Link::read(link)?.scenario;
        let found =
            check_scenario_verdicts(&scenario).err().map(|refutation| (scenario.seed, refutation));
        return report(1, &Vec::from_iter(found), arguments, language);
    }
    install_seed_panic_hook();
    let time = Duration::from_secs(arguments.minutes.saturating_mul(60));
    let until = Instant::now().checked_add(time).filter(|_| arguments.runs.is_none());
    let tracker = ProgressTracker::new(until, language);
    let next = AtomicU64::new(0);
    let seeds = || {
        let nth = next.fetch_add(1, Ordering::Relaxed);
        let is_left = arguments.runs.is_none_or(|most| nth < most) && !tracker.is_over();
        arguments.from.checked_add(nth).filter(|_| is_left)
    };
    let work = |_: rayon::BroadcastContext<'_>| {
        let mut found = Vec::new();
        while let Some(seed) = seeds() {
            let result = with_seed(seed, || check_random_run_until(seed, &|| tracker.is_over()));
            let Some(result) = result else { break };
            tracker.count(result.is_err());
            found.extend(result.err().map(|refutation| (seed, refutation)));
        }
        found
    };
    let mut found: Vec<SeededRefutation> = rayon::broadcast(work).into_iter().flatten().collect();
    found.sort_by_key(|(seed, _)| *seed);
    tracker.bar.finish_and_clear();
    let is_interrupted = tracker.is_interrupted.load(Ordering::Relaxed);
    let report = report(tracker.runs.into_inner(), &found, arguments, language)?;
    Ok(report.interrupted(is_interrupted))
}

fn report(
    runs: u64,
    found: &[SeededRefutation],
    arguments: &Arguments,
    language: Language,
) -> CommandResult {
    let code = if found.is_empty() { 0 } else { VIOLATED };
    let text = match arguments.format.json {
        true => text::format_json(&as_json(runs, found))?,
        false => format_refutations(runs, found, language),
    };
    Ok(Report { text, notices: Vec::new(), code })
}

fn link(refutation: &Refutation) -> String {
    Link { scenario: refutation.scenario.clone(), checks: Vec::new() }.write()
}

fn format_refutations(runs: u64, found: &[SeededRefutation], language: Language) -> String {
    let mut kinds: BTreeMap<&str, Vec<&SeededRefutation>> = BTreeMap::new();
    for one in found {
        kinds.entry(one.1.claim).or_default().push(one);
    }
    let mut output = String::new();
    for (claim, mut all) in kinds {
        all.sort_by_key(|(seed, it)| (it.scenario.interventions.len(), it.scenario.at, *seed));
        let count = all.len();
        output +=
            &say!(language, "{claim}: refuted {count} times\n", "{claim}：{count} 次被证伪\n");
        for (seed, one) in all.into_iter().take(MAX_PRINTED) {
            let what = &one.description;
            let link = link(one);
            output += &say!(
                language,
                "  seed {seed}: {what}\n  {link}\n",
                "  种子 {seed}：{what}\n  {link}\n"
            );
        }
    }
    match found.is_empty() {
        true if runs == 1 => {
            say!(language, "Nothing was refuted in this run.\n", "此次运行中没有结论被证伪。\n")
        }
        true => say!(
            language,
            "Nothing was refuted in {runs} runs.\n",
            "在 {runs} 次运行中没有结论被证伪。\n",
        ),
        false => output,
    }
}

fn as_json(runs: u64, found: &[SeededRefutation]) -> serde_json::Value {
    let one = |(seed, it): &SeededRefutation| json!({ "seed": seed, "claim": it.claim, "told": it.description, "link": link(it) });
    json!({ "runs": runs, "refuted": found.iter().map(one).collect::<Vec<_>>() })
}
