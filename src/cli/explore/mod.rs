//! `explore`: model-checks a run, searching for a counterexample to a property.

mod random;
mod report;
mod result_table;

pub use random::RandomSearchResult;
pub use report::counterexample_link;

use super::portfolio::{DEFAULT_TIME_LIMIT_SECONDS, Resources, run_portfolio_search};
use super::program::{ProgramText, format_warnings};
use super::seeds::{SeedRange, Shard, ShardResult, interrupt_flag};
use super::start::SearchStart;
use super::{BAD_INPUT, CommandResult, OutputFormat, Report, VIOLATED, exhaustive, print_notice};
use bivalent_playground::{
    EarlyStop, ParallelOptions, ParallelResult, Reductions, SearchStrategy, Session,
    with_late_start,
};
use bivalent_portfolio::tuning::{MAX_BOUNDED_SEARCH_BYTES, MIN_SIMULATED_ROUNDS};
use bivalent_portfolio::{NO_BYZANTINE_PROCESS_WARNING, SearchPortfolio};
use bivalent_protocols::python::Difference;
use bivalent_wire::say;
use bivalent_wire::words::{Language, join_sentences, one_of};
use bivalent_wire::{ExplorationStatus, FaultBudget, RunWarning, SearchSummary, SearchTarget};
use random::explore_randomly;
use report::SearchReport;
use serde_json::json;
use std::error::Error;
use std::num::NonZero;
use std::sync::atomic::Ordering;

/// The default memory limit of an exhaustive search. It is fixed, so that the result is the same on
/// every machine.
const DEFAULT_MEMORY_BYTES: u64 = 2 << 30;

#[derive(clap::Args)]
pub struct Arguments {
    /// The run: a URL, the part after its #, or a file. The search starts at the link's current step.
    /// Without other options, it raises the fault budget automatically
    pub link: String,
    /// Time limit of the automatic search, in seconds
    #[arg(long, value_name = "N", default_value_t = DEFAULT_TIME_LIMIT_SECONDS)]
    seconds: u32,
    /// Limits the automatic search to N rounds. Tests give it the editor's budget with this
    #[arg(long, value_name = "N", hide = true)]
    rounds: Option<u32>,
    /// Checks only this property. With `termination`, also tries runs that break the algorithm's
    /// liveness assumptions
    #[arg(long, value_name = "NAME", conflicts_with = "other_than")]
    property: Option<String>,
    /// Also prints the result for each property, the bounds, and what was not searched
    #[arg(long)]
    details: bool,
    /// Exits with code 4 if the search ends with neither a counterexample nor a ✓
    #[arg(long, conflicts_with_all = ["random", "other_than"])]
    require_proof: bool,
    /// Maximum number of crashes. Once one kind of fault has a maximum, that of the others defaults to 0
    #[arg(long, value_name = "N", value_parser = bound())]
    crashes: Option<u8>,
    /// Maximum number of timers that fire
    #[arg(long, value_name = "N", value_parser = bound())]
    timeouts: Option<u8>,
    /// Maximum number of duplicated messages
    #[arg(long, value_name = "N", value_parser = bound())]
    duplicates: Option<u8>,
    /// Maximum number of Byzantine actions by one process, if the protocol models Byzantine faults
    #[arg(long, value_name = "N", value_parser = bound())]
    lies: Option<u8>,
    /// Searches for a decision on a value other than VALUE (a name such as X, or a number), instead
    /// of a violation
    #[arg(long, value_name = "VALUE", conflicts_with = "random")]
    other_than: Option<String>,
    /// Continues after the first counterexample until it is known to be a shortest one or memory
    /// runs out. Without bounds, it keeps to the faults with which the automatic search finds one
    #[arg(long, conflicts_with_all = ["random", "other_than"])]
    shortest: bool,
    /// Searches depth first; the counterexample may not be a shortest one
    #[arg(long, conflicts_with = "random")]
    depth_first: bool,
    /// State-space reductions, which preserve verdicts: merging (bisimulation), symmetry, order
    /// (partial-order); or none
    #[arg(long, value_name = "LIST", value_delimiter = ',', conflicts_with = "random",
          value_parser = ["merging", "symmetry", "order", "none"], hide_possible_values = true)]
    reduce: Vec<String>,
    /// Number of threads [default: all cores]
    #[arg(long, value_name = "N", conflicts_with = "depth_first",
          value_parser = clap::value_parser!(u16).range(1..=1024))]
    workers: Option<u16>,
    /// Memory limit of each process, in megabytes or as in 8G [default: 2G]. The automatic search divides
    /// it between its threads and the proof of a program
    #[arg(long, value_name = "SIZE", value_parser = super::text::parse_size, conflicts_with = "random")]
    memory: Option<u64>,
    /// Runs N short random searches instead of an exhaustive one
    #[arg(long, value_name = "N")]
    random: Option<u64>,
    /// The seed of the first random search
    #[arg(long, value_name = "SEED", default_value_t = 0, requires = "random")]
    from: u64,
    /// Runs only shard I of N of the random searches; `merge` combines the results of all N
    #[arg(long, value_name = "I/N", requires = "random")]
    shard: Option<Shard>,
    #[cfg(feature = "cluster")]
    #[command(flatten)]
    cluster: super::cluster::ClusterArguments,
    #[command(flatten)]
    format: OutputFormat,
}

/// Returns the parser of a bound on faults. Results use 255 for "any number", which no bound proves.
fn bound() -> clap::builder::RangedI64ValueParser<u8> {
    clap::value_parser!(u8).range(0..=254)
}

impl Arguments {
    fn reductions(&self) -> Reductions {
        let has = |name: &str| self.reduce.iter().any(|given| given == name);
        Reductions { merging: has("merging"), symmetry: has("symmetry"), order: has("order") }
    }

    fn target(&self, run: &Session, language: Language) -> Result<SearchTarget, String> {
        let Some(text) = &self.other_than else { return Ok(SearchTarget::Violation) };
        let names = run.value_names(language);
        let named = (0..).zip(&names).find(|(_, name)| name.eq_ignore_ascii_case(text));
        let value = text.parse().ok().or(named.map(|(value, _)| value));
        value.map(SearchTarget::DecisionOtherThan).ok_or_else(|| {
            let names = names.iter().filter(|name| name.parse::<u32>().is_err()).cloned();
            let known = one_of(language, names.chain([say!(language, "a number", "数字")]));
            say!(
                language,
                "--other-than: this run has no value `{text}`; expected {known}",
                "--other-than：这次运行没有值 `{text}`；应为 {known}"
            )
        })
    }

    fn faults(&self) -> FaultBudget {
        let [crashes, timeouts, duplicates, lies] = self.bounds().map(Option::unwrap_or_default);
        FaultBudget { crashes, timeouts, duplicates, lies }
    }

    fn bounds(&self) -> [Option<u8>; 4] {
        [self.crashes, self.timeouts, self.duplicates, self.lies]
    }

    /// True if an option sets the fault budget or strategy, which disables the automatic search.
    fn is_manual(&self) -> bool {
        // With `--shortest`, a strategy applies to the search that follows the automatic one.
        let fixes_strategy = self.has_state_search_option() && !self.shortest;
        self.bounds().iter().any(Option::is_some) || fixes_strategy || self.is_shared()
    }

    /// True if an option is given that simulated runs ignore.
    fn has_state_search_option(&self) -> bool {
        self.timeouts.or(self.duplicates).is_some()
            || self.random.is_some()
            || !self.reduce.is_empty()
            || self.shortest
            || self.depth_first
            || self.is_shared()
    }

    /// True if several processes share the search.
    fn is_shared(&self) -> bool {
        #[cfg(feature = "cluster")]
        return self.cluster.is_enabled();
        #[cfg(not(feature = "cluster"))]
        false
    }

    /// Divides the memory among the threads, each of which runs one round at a time. The proof of a
    /// program gets the rest, which is at least half.
    fn resources(&self, is_program: bool) -> Resources {
        let memory = self.memory.unwrap_or(DEFAULT_MEMORY_BYTES).max(MAX_BOUNDED_SEARCH_BYTES);
        let for_rounds = if is_program { memory / 2 } else { memory };
        let affordable = (for_rounds / MAX_BOUNDED_SEARCH_BYTES).max(1) as usize;
        let cores = std::thread::available_parallelism().map_or(1, NonZero::get);
        let wanted = self.workers.map_or(cores, usize::from);

        // One thread makes the counts of a search with explicit bounds reproducible.
        let threads = if self.is_manual() { 1 } else { wanted.min(affordable) };
        let rest = memory - threads as u64 * MAX_BOUNDED_SEARCH_BYTES;
        Resources {
            seconds: self.seconds,
            threads,
            proof_bytes: rest.max(MAX_BOUNDED_SEARCH_BYTES),
        }
    }
}

/// Runs the automatic search, or the one given by the options, until a counterexample is found, the
/// state space is exhausted or memory runs out.
pub fn run_model_checker(
    arguments: &Arguments,
    program: Option<&ProgramText>,
    language: Language,
) -> CommandResult {
    let faults = arguments.faults();
    let mut start = SearchStart::new(&arguments.link, arguments.property.as_deref(), language)?;
    let mut run = start.open()?;
    let may_crash = !arguments.is_manual() || faults.crashes > 0;
    if may_crash && let Some(late) = with_late_start(&run) {
        start.link = late.link();
        run = start.open()?;
    }

    let known_warnings = format_warnings(&run, program, &run.run_warnings(language), language);
    known_warnings.iter().for_each(|warning| print_notice(warning));
    if faults.lies > 0 && !run.driver().has_byzantine_candidate() {
        print_notice(NO_BYZANTINE_PROCESS_WARNING.say(language));
    }

    let target = arguments.target(&run, language)?;
    let search = Search { run: &run, start: &start, target, arguments, language };
    let mut of_search = Vec::new();
    let mut report = match search.explore()? {
        Searched::Randomly(report) => report,
        Searched::Systematically(result) => {
            of_search
                .extend(result.status.table.iter().flat_map(|it| it.observed.warnings.clone()));

            // The verdict on a fix has its own bounds, and covers every property.
            let is_narrowed =
                arguments.is_manual() || start.property.is_some() || arguments.other_than.is_some();
            let judged = program.filter(|_| !is_narrowed && !result.is_interrupted);
            result.print(&mut run, judged, arguments, language)?
        }
    };

    // Some warnings appear only when the program runs.
    let of_runs = run_warnings(&run, of_search, language);
    let all_warnings = format_warnings(&run, program, &of_runs, language).into_iter();
    report.notices.extend(all_warnings.filter(|warning| !known_warnings.contains(warning)));

    let is_malformed = of_runs.iter().any(|it| it.kind == Difference::MalformedProperty as u32);
    if is_malformed && report.code != VIOLATED {
        report.code = BAD_INPUT;
    }
    Ok(report)
}

/// The result of a search. That of `--random` has a format of its own, which `merge` reads.
enum Searched {
    Systematically(Box<SearchReport>),
    Randomly(Report),
}

impl From<SearchReport> for Searched {
    fn from(report: SearchReport) -> Self {
        Self::Systematically(Box::new(report))
    }
}

/// A search from the current step of `run`, which was opened from `start`.
#[derive(Clone, Copy)]
struct Search<'a> {
    run: &'a Session,
    start: &'a SearchStart,
    target: SearchTarget,
    arguments: &'a Arguments,
    language: Language,
}

impl Search<'_> {
    /// Runs the search that the options select.
    fn explore(self) -> Result<Searched, Box<dyn Error>> {
        let Self { run, start, target, arguments, language } = self;
        let faults = arguments.faults();
        let without_search = |description| {
            let status = ExplorationStatus { description, ..ExplorationStatus::default() };
            Ok(SearchReport::new(status, target).into())
        };

        if target == SearchTarget::Violation
            && let breach @ Some(_) = run.driver().describe_breach(language)
        {
            return without_search(breach);
        }
        if target == SearchTarget::Violation && run.driver().needs_simulation() {
            let has_limits = arguments.crashes.or(arguments.lies).is_some();
            let mut portfolio = SearchPortfolio::simulation_only(has_limits.then_some(faults));
            if arguments.has_state_search_option() {
                print_notice(&say!(
                    language,
                    "This search simulates runs. Of its options, only --crashes, --lies and --seconds apply.",
                    "这项搜索通过模拟运行来进行，只有 --crashes、--lies 和 --seconds 选项有效。"
                ));
            }
            if arguments.is_manual() || arguments.shortest {
                portfolio = portfolio.with_max_searches(MIN_SIMULATED_ROUNDS);
            }
            return Ok(self.explore_automatically(portfolio)?.into());
        }

        let violated = run.driver().describe_existing_violations(language);
        let is_refuted = violated.is_some() && target == SearchTarget::Violation;
        if is_refuted && run.driver().describe_search_limits(faults, language).is_err() {
            return without_search(violated);
        }

        // More faults cannot change a decision or a chosen value.
        let is_settled = matches!(target, SearchTarget::DecisionOtherThan(value)
            if run.driver().is_final(value) || run.driver().describe_other_decision(value, language).is_some());
        if !arguments.is_manual() && !is_settled {
            let mut portfolio = SearchPortfolio::new(target, None)
                .with_simulated_rounds()
                .with_early_proof(run.driver().early_proof());
            if let Some(rounds) = arguments.rounds {
                portfolio = portfolio.with_max_searches(rounds);
            }
            let mut report = self.explore_automatically(portfolio)?;
            if arguments.shortest {
                report = self.shorten(report)?;
            }
            return Ok(report.into());
        }
        if let Some(count) = arguments.random {
            if let Some(threads) = arguments.workers {
                rayon::ThreadPoolBuilder::new().num_threads(threads.into()).build_global()?;
            }
            let seeds =
                SeedRange::starting_at(arguments.from, count)?.select_shard(arguments.shard)?;
            let searched = explore_randomly(start, faults, seeds, language)?;
            let is_part = searched.seeds() != seeds;
            let report = searched.print(&arguments.format, arguments.details, language)?;
            return Ok(Searched::Randomly(report.interrupted(is_part)));
        }
        Ok(self.explore_exhaustively(faults)?.into())
    }

    /// Replaces the counterexample of the automatic search by a shortest one within the same budget.
    fn shorten(self, mut found: SearchReport) -> Result<SearchReport, Box<dyn Error>> {
        let Self { run, language, .. } = self;
        let ExplorationStatus { finding: Some(first), table: Some(table), .. } = &found.status
        else {
            return Ok(found);
        };
        let Some(&FaultBudget { crashes, timeouts, duplicates, lies }) = table.budgets.first()
        else {
            return Ok(found);
        };
        // The largest count marks a fault that cannot occur.
        let [crashes, timeouts, duplicates, lies] = [crashes, timeouts, duplicates, lies]
            .map(|count| if count == u8::MAX { 0 } else { count });
        let faults = FaultBudget { crashes, timeouts, duplicates, lies };
        let budget = faults.label_in(&run.driver().scope(language), language);
        let budget = say!(language, "Fault budget: {budget}.", "故障上限：{budget}。");

        // This search may run out of memory, and it omits some runs of the random and simulated rounds.
        let mut shortest = self.explore_exhaustively(faults)?;
        let finding = shortest.status.finding.as_ref();
        if finding.is_some_and(|it| it.is_conclusive() && it.steps <= first.steps) {
            shortest.notes = join_sentences(&[&budget, &shortest.notes], language);
            return Ok(shortest);
        }
        let doubt = say!(
            language,
            "No shorter run was found, but one may exist.",
            "没有找到更短的运行，但不能排除它存在。"
        );
        found.notes = join_sentences(&[&budget, &found.notes, &doubt], language);
        Ok(found)
    }

    /// Searches all runs within the fault budget.
    fn explore_exhaustively(self, faults: FaultBudget) -> Result<SearchReport, Box<dyn Error>> {
        let Self { start, target, arguments, language, .. } = self;
        let strategy = (arguments.depth_first || !arguments.reduce.is_empty()).then(|| {
            SearchStrategy { reductions: arguments.reductions(), is_deep: arguments.depth_first }
        });
        let max_bytes = arguments.memory.unwrap_or(DEFAULT_MEMORY_BYTES);
        let finds_shortest = arguments.shortest;
        let options = ParallelOptions { target, faults, strategy, finds_shortest, max_bytes };
        #[cfg(feature = "cluster")]
        let cluster = arguments.cluster.connect(
            &start.link.write(),
            &format_options(options, arguments.property.as_deref()),
            language,
        )?;
        #[cfg(not(feature = "cluster"))]
        let cluster = bivalent_playground::Cluster::default();
        let threads = arguments.workers.map(usize::from);
        let result = exhaustive::search(start, options, threads, cluster, language)?;
        Ok(SearchReport {
            keys: bounded_search_keys(&result),
            is_inconclusive: result.early_stop.is_some(),
            is_interrupted: result.early_stop == Some(EarlyStop::Interrupted),
            ..SearchReport::new(result.status, target)
        })
    }

    /// Tries several search strategies with growing fault budgets, and reports the result.
    fn explore_automatically(
        self,
        portfolio: SearchPortfolio,
    ) -> Result<SearchReport, Box<dyn Error>> {
        let Self { start, target, arguments, language, .. } = self;
        if arguments.memory.is_some_and(|bytes| bytes < MAX_BOUNDED_SEARCH_BYTES) {
            let megabytes = MAX_BOUNDED_SEARCH_BYTES / 1_000_000;
            print_notice(&say!(
                language,
                "The automatic search may use {megabytes} MB, which exceeds --memory. To keep to that limit, set bounds such as --timeouts 1.",
                "自动搜索可能占用 {megabytes} MB 内存，超过 --memory 的上限。要遵守这个上限，请指定搜索范围，例如 --timeouts 1。"
            ));
        }
        let run = start.open()?;
        let resources = arguments.resources(run.driver().scope(language).is_program);
        let search = run_portfolio_search(start, portfolio, target, resources, language)?;
        let stall = search.simulated().and_then(|it| it.stall.as_ref());
        let refined = search
            .counterexample()
            .map(|found| run.driver().refine(found.clone(), language).finding);
        let finding = refined.as_ref();
        let trace =
            finding.map(|finding| &*finding.trace).or(search.stuck_trace()).map(str::to_owned);
        let description = match finding {
            Some(finding) => finding.full_description(language),
            None => Some(search.describe(language))
                .filter(|description| !description.is_empty())
                .unwrap_or_else(|| search.describe_early_stop(language)),
        };
        let violations = run.driver().describe_existing_violations(language);
        let violations =
            violations.filter(|_| target == SearchTarget::Violation).unwrap_or_default();
        let status = ExplorationStatus {
            configurations: search.visited_state_count(),
            steps: finding.map_or(0, |finding| finding.steps),
            description: Some(join_sentences(&[&violations, &description], language)),
            is_stuck: finding.map_or(trace.is_some(), |it| {
                it.is_liveness && search.scope().has_liveness_assumptions
            }),
            finding: finding.or(stall).cloned().map(Box::new),
            simulated: search.simulated().cloned().map(Box::new),
            trace,
            table: search.table(language).map(Box::new),
            stuck_cause: search.stuck_cause().cloned(),
        };
        let is_interrupted = interrupt_flag().load(Ordering::Relaxed);
        // Scripts that pass these options may read the keys of a search within fixed bounds.
        let has_all_keys = arguments.other_than.is_some()
            || arguments.workers.is_some()
            || arguments.memory.is_some()
            || arguments.shortest;
        let as_bounded = ParallelResult {
            distinct_states: status.configurations,
            early_stop: is_interrupted.then_some(EarlyStop::Interrupted),
            omits_runs: true,
            ..ParallelResult::default()
        };
        let keys = if has_all_keys { bounded_search_keys(&as_bounded) } else { json!({}) };
        let is_unchecked =
            run.driver().needs_simulation() && search.simulated().is_none_or(|it| it.runs == 0);
        let summary =
            Some(finding.map_or_else(|| search.summary(language), SearchSummary::of_finding));
        let notes = if finding.is_some() { description } else { search.describe_notes(language) };
        let is_inconclusive = start.property.is_some() && (stall.is_some() || is_unchecked);
        Ok(SearchReport { status, target, summary, notes, keys, is_inconclusive, is_interrupted })
    }
}

/// Returns the JSON keys that a search within fixed bounds adds to a report.
fn bounded_search_keys(result: &ParallelResult) -> serde_json::Value {
    json!({
        "distinct_states": result.distinct_states,
        "reductions": exhaustive::reduction_names(result.reductions),
        "stopped": result.early_stop.map(|reason| match reason {
            EarlyStop::MemoryLimit => "memory",
            EarlyStop::Interrupted => "interrupted",
        }),
        "completed_depth": result.completed_depth,
        "omits_runs": result.omits_runs,
        "exchanged_bytes": result.exchanged_bytes,
    })
}

/// Writes the options on which the result of a search depends, as flags.
#[cfg(feature = "cluster")]
fn format_options(options: ParallelOptions, property: Option<&str>) -> String {
    let ParallelOptions { target, faults, strategy, finds_shortest, max_bytes } = options;
    let FaultBudget { crashes, timeouts, duplicates, lies } = faults;
    let counts =
        [("crashes", crashes), ("timeouts", timeouts), ("duplicates", duplicates), ("lies", lies)];
    let counts = counts.into_iter().filter(|(_, count)| *count > 0);
    let mut flags: Vec<_> = counts.map(|(name, count)| format!("--{name} {count}")).collect();
    if let SearchTarget::DecisionOtherThan(value) = target {
        flags.push(format!("--other-than {value}"));
    }
    if let Some(strategy) = strategy {
        let names = exhaustive::reduction_names(strategy.reductions).join(",");
        flags.push(format!("--reduce {}", if names.is_empty() { "none" } else { &names }));
    }
    flags.extend(property.map(|name| format!("--property {name}")));
    flags.extend(finds_shortest.then(|| "--shortest".to_owned()));
    flags.push(format!("--memory {}M", max_bytes as f64 / f64::from(1 << 20)));
    flags.join(" ")
}

/// Returns the warnings that `run` has met, and those `of_search`, whose threads have runs of their own.
fn run_warnings(run: &Session, of_search: Vec<RunWarning>, language: Language) -> Vec<RunWarning> {
    let mut all = run.run_warnings(language);
    all.retain(|warning| !of_search.contains(warning));
    all.extend(of_search);
    all
}
