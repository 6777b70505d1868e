//! `sweep`: runs one scenario with many seeds.
//!
//! The runs are independent and execute in parallel. Only counts and the violation with the
//! smallest seed are kept, so memory does not grow with the number of seeds and the result does not
//! depend on thread timing. The violation is then replayed from its seed.

use super::seeds::{SeedRange, Shard, ShardResult};
use super::{CommandResult, OutputFormat, Report, VIOLATED, text};
use bivalent_engine::check::VerdictStatus;
use bivalent_playground::{Link, MAX_STEPS, OpenError, open_at_start};
use bivalent_wire::link::fragment::seal;
use bivalent_wire::words::{Language, Phrase, group_digits};
use bivalent_wire::{PropertyStatus, RunView};
use bivalent_wire::{phrase, say};
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::collections::BTreeMap;

/// The number of steps per run if neither the scenario URL nor an option gives one.
const DEFAULT_STEPS: u32 = 2000;

#[derive(clap::Args)]
pub struct Arguments {
    /// The scenario: a URL, the part after its #, or a file
    pub link: String,
    /// The seed range: A..B excludes B, A..=B includes it
    #[arg(long, value_name = "A..B")]
    seeds: SeedRange,
    /// Runs only shard I of N of the seeds; `merge` combines the results of all N
    #[arg(long, value_name = "I/N")]
    shard: Option<Shard>,
    /// Maximum number of steps per run [default: the link's `at`, or else 2000]
    #[arg(long, value_name = "N")]
    steps: Option<u32>,
    #[command(flatten)]
    format: OutputFormat,
}

/// The first step of a run at which a property is violated.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct Violation {
    seed: u64,
    step: u32,
    #[serde(rename = "lane")]
    property: String,
}

/// The number of runs that ended with each verdict on one property.
#[derive(Serialize, Deserialize)]
struct VerdictCounts {
    name: String,
    verdicts: BTreeMap<VerdictStatus, u64>,
}

/// The statistics and first violation from running one scenario with a range of seeds.
#[derive(Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct SweepResult {
    link: String,
    seeds: SeedRange,
    /// The step limit of each run.
    steps_each: u32,
    #[serde(flatten)]
    totals: SweepTotals,
}

/// Statistics of one or more runs.
#[derive(Default, Serialize, Deserialize)]
struct SweepTotals {
    runs: u64,
    steps: u64,
    /// The number of runs that had no events left before they reached the step or memory limit.
    ended: u64,
    tally: BTreeMap<String, u64>,
    #[serde(rename = "lanes")]
    properties: Vec<VerdictCounts>,
    /// The violation with the smallest seed.
    violation: Option<Violation>,
}

impl SweepTotals {
    fn merge(mut self, other: Self) -> Self {
        self.runs += other.runs;
        self.steps += other.steps;
        self.ended += other.ended;
        add(&mut self.tally, other.tally);
        for property in other.properties {
            match self.properties.iter_mut().find(|known| known.name == property.name) {
                Some(known) => add(&mut known.verdicts, property.verdicts),
                None => self.properties.push(property),
            }
        }
        let violations = self.violation.into_iter().chain(other.violation);
        self.violation = violations.min_by_key(|violation| violation.seed);
        self
    }
}

fn add<K: Ord>(counts: &mut BTreeMap<K, u64>, more: BTreeMap<K, u64>) {
    more.into_iter().for_each(|(name, count)| *counts.entry(name).or_default() += count);
}

/// Runs the scenario with every seed, and reports statistics and the first violation.
pub fn sweep_seeds(arguments: &Arguments, language: Language) -> CommandResult {
    let link = without_seed_specifics(Link::read(&arguments.link)?);
    let steps_each = arguments.steps.unwrap_or(match link.scenario.at {
        0 => DEFAULT_STEPS,
        at => at,
    });
    // No run exceeds `MAX_STEPS`, so a run that reaches it must not count as ended.
    let steps_each = steps_each.min(MAX_STEPS);
    let asked = arguments.seeds.select_shard(arguments.shard)?;
    // An invalid link fails with every seed, so report it before the progress bar appears.
    open_at_start(link_with_seed(&link, asked.first))?;
    let one = |(): &mut (), seed| run_one(link_with_seed(&link, seed), steps_each, language);
    let (seeds, totals) = asked.run_in_parallel(language, || (), one, SweepTotals::merge)?;
    let swept = SweepResult { link: link.write(), seeds, steps_each, totals };
    Ok(swept.report(&arguments.format, language)?.interrupted(seeds != asked))
}

impl ShardResult for SweepResult {
    fn seeds(&self) -> SeedRange {
        self.seeds
    }

    fn merge(self, next: Self) -> Option<Self> {
        let is_same = (&self.link, self.steps_each) == (&next.link, next.steps_each);
        let seeds = self.seeds.concat(next.seeds).filter(|_| is_same)?;
        Some(Self { seeds, totals: self.totals.merge(next.totals), ..self })
    }

    fn report(&self, format: &OutputFormat, language: Language) -> CommandResult {
        let link = Link::read(&self.link)?;
        let sample = open_at_start(link_with_seed(&link, self.seeds.first))?.view(language);
        let found = match &self.totals.violation {
            Some(violation) => Some((violation, replay(&link, violation, language)?)),
            None => None,
        };
        let code = if found.is_some() { VIOLATED } else { 0 };
        let text = match format.json {
            true => text::format_json(&self.as_json(found.as_ref())?)?,
            false => {
                let counts = counts(&self.totals, &sample, language);
                self.heading(language) + &counts + &conclusion(&self.totals, found, language)
            }
        };
        Ok(Report { text, notices: Vec::new(), code })
    }
}

/// Removes a scenario link's state digests and notes, which apply only to its original seed.
fn without_seed_specifics(mut link: Link) -> Link {
    link.checks.clear();
    link.scenario.notes.clear();
    link
}

fn link_with_seed(link: &Link, seed: u64) -> Link {
    let mut link = link.clone();
    link.scenario.seed = seed;
    link
}

fn run_one(link: Link, steps: u32, language: Language) -> Result<SweepTotals, OpenError> {
    let seed = link.scenario.seed;
    let mut session = open_at_start(link)?;
    let taken = session.step(steps);
    let properties = session.verdicts(language).into_iter().map(|(name, verdict)| {
        let count = |status| (status, u64::from(status == verdict.status));
        VerdictCounts { name: name.to_owned(), verdicts: VerdictStatus::ALL.map(count).into() }
    });
    let violated = session.first_property_with_status(VerdictStatus::Violated);
    let violation = violated.map(|(name, step)| Violation { seed, step, property: name.into() });
    Ok(SweepTotals {
        runs: 1,
        steps: taken.into(),
        ended: (taken < steps && session.memory_limit_warning(language).is_none()).into(),
        tally: session.event_counts().into_iter().map(|(name, n)| (name.to_owned(), n)).collect(),
        properties: properties.collect(),
        violation,
    })
}

/// Replays a violating run up to the step of the violation.
fn replay(link: &Link, violation: &Violation, language: Language) -> Result<RunView, OpenError> {
    let mut session = open_at_start(link_with_seed(link, violation.seed))?;
    session.seek(violation.step);
    Ok(session.view_without_outcome(language))
}

fn property<'a>(view: &'a RunView, name: &str) -> Option<&'a PropertyStatus> {
    view.properties.iter().find(|property| property.name == name)
}

fn title<'a>(view: &'a RunView, name: &'a str) -> &'a str {
    property(view, name).map_or(name, |status| &status.title)
}

fn why<'a>(view: &'a RunView, name: &str) -> &'a str {
    property(view, name).map_or("", |status| &status.why)
}

impl SweepResult {
    fn heading(&self, language: Language) -> String {
        let Self { link, seeds, steps_each, totals } = self;
        let link = seal(link);
        let [runs, steps, ended] = [totals.runs, totals.steps, totals.ended].map(group_digits);
        let steps_each = group_digits((*steps_each).into());
        say!(
            language,
            "{link}\n{runs} runs, seeds {seeds}, up to {steps_each} steps each: {steps} steps in total; {ended} of the runs terminated\n\n",
            "{link}\n{runs} 次运行，种子 {seeds}，每次最多 {steps_each} 步：共 {steps} 步；\
             其中 {ended} 次自行结束\n\n",
        )
    }

    fn as_json(
        &self,
        found: Option<&(&Violation, RunView)>,
    ) -> serde_json::Result<serde_json::Value> {
        let mut whole = serde_json::to_value(self)?;
        if let Some((Violation { property, .. }, view)) = found {
            whole["violation"]["why"] = json!(why(view, property));
            whole["violation"]["link"] = json!(view.link);
        }
        Ok(whole)
    }
}

/// The key and label of each event counter, in printing order.
const COUNTERS: [(&str, Phrase); 9] = [
    ("delivered", phrase!("messages delivered", "送达的消息")),
    ("lost", phrase!("messages lost", "丢失的消息")),
    ("duplicated", phrase!("messages duplicated", "重复的消息")),
    ("timers", phrase!("timers fired", "触发的定时器")),
    ("crashes", phrase!("crashes", "崩溃")),
    ("recoveries", phrase!("recoveries", "恢复")),
    ("partitions", phrase!("partitions", "网络分区")),
    ("decisions", phrase!("decisions", "决定")),
    ("ignored", phrase!("events ignored", "被忽略的事件")),
];

fn counts(totals: &SweepTotals, sample: &RunView, language: Language) -> String {
    let row = |(name, title): &(&str, Phrase)| {
        let count = totals.tally.get(*name)?;
        Some(vec![title.say(language).to_owned(), group_digits(*count)])
    };
    let tally: Vec<Vec<String>> = COUNTERS.iter().filter_map(row).collect();
    let property = |VerdictCounts { name, verdicts }: &VerdictCounts| {
        let counts = verdicts.iter().filter(|(_, count)| **count > 0);
        let counts = counts
            .map(|(status, n)| format!("{} {}", status.title().say(language), group_digits(*n)));
        [title(sample, name).to_owned()].into_iter().chain(counts).collect()
    };
    let properties: Vec<Vec<String>> = totals.properties.iter().map(property).collect();
    format!("{}\n{}\n", text::align_columns(0, &tally), text::align_columns(0, &properties))
}

fn conclusion(
    totals: &SweepTotals,
    found: Option<(&Violation, RunView)>,
    language: Language,
) -> String {
    let runs = group_digits(totals.runs);
    let Some((Violation { seed, step, property }, view)) = found else {
        return say!(
            language,
            "No property was violated in these {runs} runs.\n",
            "这 {runs} 次运行均未违反任何性质。\n",
        );
    };
    let (property, why, link) = (title(&view, property), why(&view, property), seal(&view.link));
    say!(
        language,
        "First violation, by smallest seed: {property}, seed {seed}, step {step}\n{why}\n{link}\n",
        "种子最小的违反：{property}，种子 {seed}，第 {step} 步\n{why}\n{link}\n",
    )
}
