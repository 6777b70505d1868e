//! `explore`: a search for a run that breaks a promise.

use super::merge::Part;
use super::seeds::{Seeds, Shard};
use super::widen::{SECONDS, widen};
use super::{Format, Outcome, Report, VIOLATED, remark, text};
use bivalent_playground::{Link, Plan, Reductions, Session, arrive};
use bivalent_wire::say;
use bivalent_wire::widening::NO_BYZANTINE;
use bivalent_wire::words::{Language, Phrase, grouped};
use bivalent_wire::{Explored, Faults, MistakeView, Sought};
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::error::Error;

/// So many configurations are visited at once.
const PIECE: u32 = 100_000;

/// So many are visited between two words on the progress.
const TOLD: u64 = 1_000_000;

#[derive(clap::Args)]
pub struct Arguments {
    /// The run: a URL, or what follows its #; the search begins at the step that it looks at. Without any other option it
    /// allows ever more faults by itself
    link: String,
    /// For how many seconds it goes on by itself at most
    #[arg(long, value_name = "N", default_value_t = SECONDS)]
    seconds: u32,
    /// How often a process may crash and come back
    #[arg(long, value_name = "N")]
    crashes: Option<u8>,
    /// How many timers may fire
    #[arg(long, value_name = "N")]
    timeouts: Option<u8>,
    /// How many messages may arrive twice
    #[arg(long, value_name = "N")]
    duplicates: Option<u8>,
    /// How often one process may lie, where the algorithm knows traitors
    #[arg(long, value_name = "N")]
    lies: Option<u8>,
    /// Searches for a decision for another value than this, not for a violation
    #[arg(long, value_name = "VALUE", conflicts_with = "random")]
    other_than: Option<u32>,
    /// Goes on after a run was found, until none can be shorter or the memory is full
    #[arg(long, conflicts_with_all = ["random", "other_than"])]
    shortest: bool,
    /// Follows every run to its end before it takes another one, instead of looking for the shortest
    #[arg(long, conflicts_with = "random")]
    depth_first: bool,
    /// What may be left out because it changes no verdict: merging, symmetry, order; or none
    #[arg(long, value_name = "LIST", value_parser = reductions, conflicts_with = "random")]
    reduce: Option<Reductions>,
    /// Makes so many small searches at random instead of visiting everything
    #[arg(long, value_name = "N")]
    random: Option<u64>,
    /// The seed of the first random search
    #[arg(long, value_name = "SEED", default_value_t = 0, requires = "random")]
    from: u64,
    /// Only this part of the random searches: I/N; `merge` puts the results of all N together
    #[arg(long, value_name = "I/N", requires = "random")]
    shard: Option<Shard>,
    #[cfg(feature = "cluster")]
    #[command(flatten)]
    cluster: super::cluster::Cluster,
    #[command(flatten)]
    format: Format,
}

/// Reads a list of reductions.
fn reductions(text: &str) -> Result<Reductions, String> {
    let mut all = Reductions::NONE;
    for name in text.split(',').filter(|name| *name != "none") {
        let known = match name {
            "merging" => &mut all.merging,
            "symmetry" => &mut all.symmetry,
            "order" => &mut all.order,
            _ => {
                return Err(format!(
                    "{name:?} is no reduction: there are merging, symmetry and order"
                ));
            }
        };
        *known = true;
    }
    Ok(all)
}

impl Arguments {
    /// Whether somebody says how to search, or for what.
    fn is_limited(&self) -> bool {
        let faults = [self.crashes, self.timeouts, self.duplicates, self.lies];
        #[cfg(feature = "cluster")]
        let is_shared = self.cluster.is_asked();
        #[cfg(not(feature = "cluster"))]
        let is_shared = false;
        faults.iter().any(Option::is_some)
            || self.other_than.is_some()
            || self.random.is_some()
            || self.reduce.is_some()
            || self.shortest
            || self.depth_first
            || is_shared
    }
}

/// Searches by itself, or as the options say until something is found, everything is visited, or the memory is full.
pub fn explore(arguments: &Arguments, language: Language) -> Outcome {
    let Arguments { crashes, timeouts, duplicates, lies, .. } = *arguments;
    let [crashes, timeouts, duplicates, lies] =
        [crashes, timeouts, duplicates, lies].map(Option::unwrap_or_default);
    let faults = Faults { crashes, timeouts, duplicates, lies };
    let link = Link::read(&arguments.link)?;
    let mut run = arrive(link.clone())?;
    warn(&run, faults, language);
    let violated = run.already_violated(language).filter(|_| arguments.other_than.is_none());
    if let Some(told) = violated.clone().filter(|_| run.search_limits(faults, language).is_err()) {
        let explored = Explored { told: Some(told), ..Explored::default() };
        return report(&mut run, explored, Sought::Violation, &arguments.format, language);
    }
    if !arguments.is_limited() {
        return by_itself(&link, arguments, language);
    }
    if let Some(count) = arguments.random {
        let seeds = Seeds::from(arguments.from, count)?.part(arguments.shard)?;
        let searched = at_random(&link, faults, seeds, language)?;
        let is_part = searched.seeds != seeds;
        return Ok(searched.report(&arguments.format, language)?.interrupted(is_part));
    }
    let sought = arguments.other_than.map_or(Sought::Violation, Sought::DecisionOtherThan);
    if arguments.depth_first || arguments.reduce.is_some() {
        let reductions = arguments.reduce.unwrap_or(Reductions::MERGING);
        let plan = Plan { reductions, is_deep: arguments.depth_first };
        let used = run.plan(sought, faults, plan).map_err(|why| why.say(language))?;
        if arguments.reduce.is_some_and(|asked| asked != used) {
            remark(&say!(
                language,
                "Not every reduction can be used here; the result says which are.",
                "这里并非每种化简都能用；结果会说明用了哪些。"
            ));
        }
    }
    #[cfg(feature = "cluster")]
    let together = arguments.cluster.search(&link, faults, language)?;
    #[cfg(not(feature = "cluster"))]
    let together: Option<Explored> = None;
    let explored = match together {
        Some(explored) => {
            let told =
                Some(after(violated, explored.told.as_deref().unwrap_or_default(), language));
            Explored { told, ..explored }
        }
        None => alone(&mut run, sought, faults, arguments.shortest, language)?,
    };
    report(&mut run, explored, sought, &arguments.format, language)
}

/// Prints the warnings that apply before a search.
fn warn(run: &Session, faults: Faults, language: Language) {
    for MistakeView { line, text, .. } in run.program_warnings(language) {
        let text = text::printable(&text);
        remark(&say!(language, "Warning: line {line}: {text}", "警告：第 {line} 行：{text}"));
    }
    if faults.lies > 0 && !run.can_lie() {
        remark(NO_BYZANTINE.say(language));
    }
}

/// Puts the result of a search after the violations that were there at its start.
fn after(violated: Option<String>, told: &str, language: Language) -> String {
    violated.map(|it| it + language.gap()).unwrap_or_default() + told
}

/// Formats the result of a search that began where `run` stands.
fn report(
    run: &mut Session,
    explored: Explored,
    sought: Sought,
    format: &Format,
    language: Language,
) -> Outcome {
    let Explored { configurations, steps, told, way, is_stuck, .. } = explored;
    let told = told.unwrap_or_default();
    let was_violated = sought == Sought::Violation && run.already_violated(language).is_some();
    let link = match way {
        Some(way) => Some(broken(run, &way)?),
        None => was_violated.then(|| run.link().text()),
    };
    let text = match (&link, format.json) {
        (_, true) => text::json(&json!({
            "configurations": configurations,
            "steps": steps,
            "told": told,
            "link": link,
            "stuck": is_stuck,
            "already_violated": was_violated,
        }))?,
        (Some(link), _) => format!("{}\n{link}\n", text::printable(&told)),
        (None, _) => format!("{}\n", text::printable(&told)),
    };
    let is_violated = link.is_some() && sought == Sought::Violation && !is_stuck;
    let code = if is_violated || was_violated { VIOLATED } else { 0 };
    Ok(Report { text, remarks: Vec::new(), code })
}

/// Searches with ever more faults, and tells what came of it.
fn by_itself(link: &Link, arguments: &Arguments, language: Language) -> Outcome {
    let search = widen(link, arguments.seconds, language)?;
    let (finding, mut run) = (search.finding(), arrive(link.clone())?);
    let way = finding.map(|finding| &*finding.way).or(search.stuck()).map(str::to_owned);
    let told = match finding {
        Some(finding) => finding.explained(language),
        None => Some(search.told(language))
            .filter(|told| !told.is_empty())
            .unwrap_or_else(|| search.cut_off(language)),
    };
    let explored = Explored {
        configurations: search.configurations(),
        steps: finding.map_or(0, |finding| finding.steps),
        told: Some(after(run.already_violated(language), &told, language)),
        is_stuck: finding.is_none() && way.is_some(),
        way,
        goes_on: false,
    };
    report(&mut run, explored, Sought::Violation, &arguments.format, language)
}

/// Searches in this process, and says how far it is.
fn alone(
    run: &mut Session,
    sought: Sought,
    faults: Faults,
    shortest: bool,
    language: Language,
) -> Result<Explored, Box<dyn Error>> {
    let mut told = 0;
    loop {
        let explored =
            run.explore(sought, faults, PIECE, language).map_err(|why| why.say(language))?;
        if explored.told.is_some() && !(shortest && explored.goes_on) {
            return Ok(explored);
        }
        let Explored { configurations, steps, .. } = explored;
        if configurations / TOLD == told {
            continue;
        }
        told = configurations / TOLD;
        let configurations = grouped(configurations);
        remark(&say!(
            language,
            "{configurations} configurations, up to {steps} steps from here",
            "{configurations} 个配置，最远 {steps} 步"
        ));
    }
}

/// The link of a run that goes the way that was found.
fn broken(run: &mut Session, way: &str) -> Result<String, Box<dyn Error>> {
    run.act(way)?;
    Ok(run.link().text())
}

/// What random searches came to.
#[derive(Serialize, Deserialize)]
pub struct Searched {
    link: String,
    faults: Faults,
    seeds: Seeds,
    #[serde(flatten)]
    totals: Totals,
}

/// What remains of one random search, or of many.
#[derive(Default, Serialize, Deserialize)]
struct Totals {
    searches: u64,
    steps: u64,
    /// How many of the searches found a run that breaks a promise.
    found: u64,
    /// The smallest seed that finds one.
    violation: Option<Find>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct Find {
    seed: u64,
}

impl Totals {
    fn and(self, other: Self) -> Self {
        let finds = self.violation.into_iter().chain(other.violation);
        Self {
            searches: self.searches + other.searches,
            steps: self.steps + other.steps,
            found: self.found + other.found,
            violation: finds.min_by_key(|find| find.seed),
        }
    }
}

/// Searches with every seed.
fn at_random(
    link: &Link,
    faults: Faults,
    seeds: Seeds,
    language: Language,
) -> Result<Searched, Box<dyn Error>> {
    // What is wrong with the link is wrong under every seed: say so before the bar appears.
    arrive(link.clone())?;
    let one = |run: &mut Option<Box<Session>>, seed| {
        let Some(run) = run else { return Ok(Totals::default()) };
        let explored = run.wander(faults, seed, language)?;
        let violation = explored.way.map(|_| Find { seed });
        let (steps, found) = (explored.configurations, violation.is_some().into());
        Ok(Totals { searches: 1, steps, found, violation })
    };
    let totals = seeds.run(language, || arrive(link.clone()).ok(), one, Totals::and);
    let (seeds, totals) = totals.map_err(|why: Phrase| why.say(language))?;
    Ok(Searched { link: link.write(), faults, seeds, totals })
}

impl Part for Searched {
    fn seeds(&self) -> Seeds {
        self.seeds
    }

    fn and(self, next: Self) -> Option<Self> {
        let is_same = (&self.link, self.faults) == (&next.link, next.faults);
        let seeds = self.seeds.and(next.seeds).filter(|_| is_same)?;
        Some(Self { seeds, totals: self.totals.and(next.totals), ..self })
    }

    fn report(&self, format: &Format, language: Language) -> Outcome {
        let Totals { violation, .. } = &self.totals;
        let counts = [self.totals.searches, self.totals.steps, self.totals.found];
        let [searches, steps, found] = counts.map(grouped);
        let mut run = arrive(Link::read(&self.link)?)?;
        let violated = run.already_violated(language);
        let limits = run.search_limits(self.faults, language).map_err(|why| why.say(language))?;
        let first = match violation {
            Some(Find { seed }) => {
                let explored = run.wander(self.faults, *seed, language);
                let Explored { told, way, .. } = explored.map_err(|why| why.say(language))?;
                let link = way.map(|way| broken(&mut run, &way)).transpose()?;
                told.zip(link).map(|(told, link)| (seed, told, link))
            }
            None => None,
        };
        let text = match (first, format.json) {
            (first, true) => {
                let mut whole = serde_json::to_value(self)?;
                if let Some((_, told, link)) = first {
                    whole["violation"]["told"] = json!(told);
                    whole["violation"]["link"] = json!(link);
                }
                if violated.is_some() {
                    whole["already_violated"] = json!(true);
                }
                text::json(&whole)?
            }
            (Some((seed, told, link)), _) => say!(
                language,
                "{found} of {searches} random searches found a violation. The first, by smallest seed ({seed}):\n{told}\n{link}\n",
                "{searches} 次随机搜索中有 {found} 次发现了违反。种子最小（{seed}）的一次：\n{told}\n{link}\n",
            ),
            (None, _) => say!(
                language,
                "{searches} random searches found nothing in {steps} steps, {limits}. That proves nothing: there may be runs that none of them took.\n",
                "{searches} 次随机搜索走了 {steps} 步（{limits}），没有发现问题。这并不能证明什么：可能还有它们没有走到的运行。\n",
            ),
        };
        let code = if violation.is_some() || violated.is_some() { VIOLATED } else { 0 };
        let violated = violated.filter(|_| !format.json).map(|it| text::printable(&it).to_string());
        let text = after(violated, &text, language);
        Ok(Report { text, remarks: Vec::new(), code })
    }
}
