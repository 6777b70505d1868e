//! `refute`: fuzzes the verdicts that the page reports.
#![allow(
    clippy::disallowed_types,
    reason = "it stops after so many minutes; the runs know nothing of that"
)]

use super::seeds::{interruption, name_the_seed_in_panics, under};
use super::{Format, Outcome, Report, VIOLATED, remark, text};
use bivalent_playground::Link;
use bivalent_validation::refute::{Refutation, examine, refute_until};
use bivalent_wire::say;
use bivalent_wire::words::Language;
use indicatif::{ProgressBar, ProgressStyle};
use serde_json::json;
use std::collections::BTreeMap;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

/// The interval between progress lines when there is no terminal for a progress bar.
const BETWEEN_LINES: Duration = Duration::from_secs(10);

/// The maximum number of refutations printed per kind of claim.
const TOLD: usize = 3;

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
    format: Format,
}

/// A refutation and the seed that produced it.
type Found = (u64, Box<Refutation>);

/// Tracks the deadline and reports progress.
struct Watch {
    language: Language,
    until: Option<Instant>,
    /// Set by SIGINT.
    is_interrupted: Arc<AtomicBool>,
    runs: AtomicU64,
    refuted: AtomicU64,
    bar: ProgressBar,
    /// The time at which the next progress line is due.
    next_line: Mutex<Instant>,
}

impl Watch {
    fn new(until: Option<Instant>, language: Language) -> Self {
        let bar = ProgressBar::new_spinner();
        let style = ProgressStyle::with_template("{spinner} {elapsed} {msg}");
        bar.set_style(style.unwrap_or_else(|_| ProgressStyle::default_spinner()));
        bar.enable_steady_tick(Duration::from_millis(200));
        let (runs, refuted) = (AtomicU64::new(0), AtomicU64::new(0));
        let (is_interrupted, next_line) = (interruption(), Mutex::new(Instant::now()));
        let watch = Self { language, until, is_interrupted, runs, refuted, bar, next_line };
        watch.tell();
        watch
    }

    fn tell(&self) {
        let is_hidden = self.bar.is_hidden();
        if is_hidden && !self.is_line_due() {
            return;
        }
        let (runs, refuted) =
            (self.runs.load(Ordering::Relaxed), self.refuted.load(Ordering::Relaxed));
        let line = say!(
            self.language,
            "{runs} runs, {refuted} refuted",
            "{runs} 次运行，{refuted} 次被驳倒"
        );
        if is_hidden { remark(&line) } else { self.bar.set_message(line) }
    }

    /// Returns true if a progress line is due, and then schedules the next one.
    fn is_line_due(&self) -> bool {
        let (Ok(mut due), now) = (self.next_line.try_lock(), Instant::now()) else { return false };
        let is_due = *due <= now;
        if is_due {
            *due = now + BETWEEN_LINES;
        }
        is_due
    }

    fn is_over(&self) -> bool {
        self.tell();
        self.is_interrupted.load(Ordering::Relaxed)
            || self.until.is_some_and(|until| until <= Instant::now())
    }

    fn count(&self, is_refuted: bool) {
        self.runs.fetch_add(1, Ordering::Relaxed);
        self.refuted.fetch_add(is_refuted.into(), Ordering::Relaxed);
    }
}

/// Checks random runs until the time is up or the command is interrupted, and reports the
/// refutations.
pub fn refute(arguments: &Arguments, language: Language) -> Outcome {
    if let Some(link) = &arguments.link {
        let scenario = Link::read(link)?.scenario;
        let found = examine(&scenario).err().map(|refutation| (scenario.seed, refutation));
        return report(1, &Vec::from_iter(found), arguments, language);
    }
    name_the_seed_in_panics();
    let time = Duration::from_secs(arguments.minutes.saturating_mul(60));
    let until = Instant::now().checked_add(time).filter(|_| arguments.runs.is_none());
    let (watch, next) = (Watch::new(until, language), AtomicU64::new(0));
    let seeds = || {
        let nth = next.fetch_add(1, Ordering::Relaxed);
        let is_left = arguments.runs.is_none_or(|most| nth < most) && !watch.is_over();
        arguments.from.checked_add(nth).filter(|_| is_left)
    };
    let work = |_: rayon::BroadcastContext<'_>| {
        let mut found = Vec::new();
        while let Some(seed) = seeds() {
            let result = under(seed, || refute_until(seed, &|| watch.is_over()));
            let Some(result) = result else { break };
            watch.count(result.is_err());
            found.extend(result.err().map(|refutation| (seed, refutation)));
        }
        found
    };
    let mut found: Vec<Found> = rayon::broadcast(work).into_iter().flatten().collect();
    found.sort_by_key(|(seed, _)| *seed);
    watch.bar.finish_and_clear();
    let is_interrupted = watch.is_interrupted.load(Ordering::Relaxed);
    let report = report(watch.runs.into_inner(), &found, arguments, language)?;
    Ok(report.interrupted(is_interrupted))
}

fn report(runs: u64, found: &[Found], arguments: &Arguments, language: Language) -> Outcome {
    let code = if found.is_empty() { 0 } else { VIOLATED };
    let text = match arguments.format.json {
        true => text::json(&as_json(runs, found))?,
        false => told(runs, found, language),
    };
    Ok(Report { text, remarks: Vec::new(), code })
}

fn link(refutation: &Refutation) -> String {
    Link { scenario: refutation.scenario.clone(), checks: Vec::new() }.write()
}

fn told(runs: u64, found: &[Found], language: Language) -> String {
    let mut kinds: BTreeMap<&str, Vec<&Found>> = BTreeMap::new();
    for one in found {
        kinds.entry(one.1.claim).or_default().push(one);
    }
    let mut told = String::new();
    for (claim, mut all) in kinds {
        all.sort_by_key(|(seed, it)| (it.scenario.interventions.len(), it.scenario.at, *seed));
        let count = all.len();
        told += &say!(language, "{claim}: refuted {count} times\n", "{claim}：被驳倒 {count} 次\n");
        for (seed, one) in all.into_iter().take(TOLD) {
            let (what, link) = (&one.told, link(one));
            told += &say!(
                language,
                "  seed {seed}: {what}\n  {link}\n",
                "  种子 {seed}：{what}\n  {link}\n"
            );
        }
    }
    match found.is_empty() {
        true if runs == 1 => {
            say!(language, "Nothing was refuted in this run.\n", "此次运行中没有任何说法被驳倒。\n")
        }
        true => say!(
            language,
            "Nothing was refuted in {runs} runs.\n",
            "在 {runs} 次运行中没有任何说法被驳倒。\n",
        ),
        false => told,
    }
}

fn as_json(runs: u64, found: &[Found]) -> serde_json::Value {
    let one = |(seed, it): &Found| json!({ "seed": seed, "claim": it.claim, "told": it.told, "link": link(it) });
    json!({ "runs": runs, "refuted": found.iter().map(one).collect::<Vec<_>>() })
}
