//! `refute`: tests Bivalent itself, by looking for random runs on which it reports a wrong verdict.
#![allow(clippy::disallowed_types, reason = "the time limit does not affect a run")]

use super::seeds::{CURRENT_RUN, install_panic_hook, interrupt_flag};
use super::{CommandResult, OutputFormat, Report, VIOLATED, print_notice, text};
use bivalent_engine::run::Scenario;
use bivalent_playground::Link;
use bivalent_validation::refute::{CheckResult, Refutation, check_verdicts, random_run};
use bivalent_wire::link::fragment::seal;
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
    pub link: Option<String>,
    /// Time limit, in minutes
    #[arg(long, value_name = "N", default_value_t = 1)]
    minutes: u64,
    /// The first seed. Another version may make other runs from it, so keep the links of findings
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

/// The results of the checks that did not confirm their runs.
#[derive(Default)]
struct Findings {
    refuted: Vec<SeededRefutation>,
    /// The runs whose checks reached the work limit.
    unfinished: Vec<String>,
}

impl Findings {
    fn record(&mut self, seed: u64, scenario: &Scenario, result: CheckResult) {
        match result {
            CheckResult::Refuted(refutation) => self.refuted.push((seed, refutation)),
            CheckResult::OverBudget => self.unfinished.push(link(scenario)),
            CheckResult::Confirmed | CheckResult::Stopped => {}
        }
    }
}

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
        let mut found = Findings::default();
        found.record(scenario.seed, &scenario, check_verdicts(&scenario, &|| false));
        return report(1, &found, arguments, language);
    }
    install_panic_hook();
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
        let mut found = Findings::default();
        while let Some(seed) = seeds() {
            CURRENT_RUN.set(Some(format!("seed {seed}")));
            let scenario = random_run(seed);
            CURRENT_RUN.set(Some(link(&scenario)));
            let result = check_verdicts(&scenario, &|| tracker.is_over());
            if result == CheckResult::Stopped {
                break;
            }
            tracker.count(matches!(result, CheckResult::Refuted(_)));
            found.record(seed, &scenario, result);
        }
        found
    };
    let mut found = Findings::default();
    for part in rayon::broadcast(work) {
        found.refuted.extend(part.refuted);
        found.unfinished.extend(part.unfinished);
    }
    found.refuted.sort_by_key(|(seed, _)| *seed);
    found.unfinished.sort();
    tracker.bar.finish_and_clear();
    let is_interrupted = tracker.is_interrupted.load(Ordering::Relaxed);
    let report = report(tracker.runs.into_inner(), &found, arguments, language)?;
    Ok(report.interrupted(is_interrupted))
}

fn report(runs: u64, found: &Findings, arguments: &Arguments, language: Language) -> CommandResult {
    let code = if found.refuted.is_empty() { 0 } else { VIOLATED };
    let text = match arguments.format.json {
        true => text::format_json(&as_json(runs, found))?,
        false => {
            format_refutations(runs, &found.refuted, language)
                + &format_unfinished(&found.unfinished, language)
        }
    };
    Ok(Report { text, notices: Vec::new(), code })
}

fn link(scenario: &Scenario) -> String {
    seal(&Link { scenario: scenario.clone(), checks: Vec::new() }.write())
}

fn format_unfinished(links: &[String], language: Language) -> String {
    let line = |link: &String| {
        say!(
            language,
            "Not fully checked, because it reached the work limit: {link}\n",
            "达到工作量上限，没有检查完：{link}\n"
        )
    };
    links.iter().map(line).collect()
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
        for (_, one) in all.into_iter().take(MAX_PRINTED) {
            output += &format!("  {}\n  {}\n", one.description, link(&one.scenario));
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

fn as_json(runs: u64, found: &Findings) -> serde_json::Value {
    let one = |(seed, it): &SeededRefutation| json!({ "seed": seed, "claim": it.claim, "told": it.description, "link": link(&it.scenario) });
    let refuted: Vec<_> = found.refuted.iter().map(one).collect();
    json!({ "runs": runs, "refuted": refuted, "unfinished": found.unfinished })
}
