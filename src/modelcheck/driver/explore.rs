//! The search for a run from here that breaks a promise, piece by piece and in words.

use super::Driver;
use crate::explore::{Budget, Found, Progress, Reductions, Search};
use bivalent_engine::check::{Monitor, Verdict};
use bivalent_engine::run::{Moment, Protocol, Words};
use bivalent_engine::sim::{FailureModel, GlobalState, Process, ProcessId};
use bivalent_protocols::{AnyProcess, AnyProtocol};
use bivalent_wire::widening::tuning::{
    MAX_EXHAUSTIVE_PRESSES, MAX_LIVENESS_STATES, MAX_MESSAGES_IN_FLIGHT, MAX_REDUCTION_CALLS,
    MAX_STANDALONE_BYTES, REDUCTION_ATTEMPTS,
};
use bivalent_wire::widening::{scope_notes, unchecked, unreached};
use bivalent_wire::words::{Language, Phrase, grouped, list};
use bivalent_wire::{Explored, Faults, Sought, Status};
use bivalent_wire::{phrase, say};

const TOO_MANY: Phrase = phrase!(
    "There are too many messages under way for a search. Try it with fewer processes.",
    "在途的消息太多，无法搜索。请减少进程数再试。",
);
pub(super) const NO_PROPERTY: Phrase = phrase!(
    "There is no property here that a search could find violated.",
    "这里没有可以通过搜索来破坏的性质。",
);
pub(super) const DISAGREES: Phrase = phrase!(
    "The search found something that an ordinary run does not repeat. That is a mistake of ours: please report it, with the link of this run.",
    "搜索发现的问题在普通运行中无法重现。这是我们的错误：请连同此运行的链接一起报告。",
);

/// From which branch and step a search is asked for, for what, and with which faults.
type Asked = (u32, u32, Sought, Faults);

/// A search that may go on.
pub struct Exploration {
    asked: Asked,
    search: Search<AnyProtocol>,
    /// How many configurations were visited before it began anew.
    before: usize,
    /// How often it was tried to count as one what nobody can tell apart.
    tries: usize,
    /// What was found, while a shorter run is looked for.
    found: Option<Found>,
}

impl Exploration {
    fn new(asked: Asked, search: Search<AnyProtocol>) -> Self {
        Self { asked, search, before: 0, tries: 0, found: None }
    }

    /// A search that goes by somebody's plan, and never begins anew.
    #[cfg(feature = "cli")]
    pub(super) fn planned(asked: Asked, search: Search<AnyProtocol>) -> Self {
        Self { tries: REDUCTION_ATTEMPTS.len(), ..Self::new(asked, search) }
    }

    /// Begins anew with another search.
    fn change(&mut self, search: Search<AnyProtocol>) {
        self.before += self.search.visited();
        self.search = search;
    }
}

impl Driver<'_> {
    /// Visits so many more configurations in search of a run from here.
    ///
    /// # Errors
    /// Why there is nothing to search.
    pub fn explore(
        &self,
        exploration: &mut Option<Exploration>,
        sought: Sought,
        faults: Faults,
        more: u32,
        language: Language,
    ) -> Result<Explored, Phrase> {
        let asked = self.asked(sought, faults);
        let going = exploration.take().filter(|exploration| exploration.asked == asked);
        let mut it = match going {
            Some(going) => going,
            None => Exploration::new(asked, self.begin_pressing(asked, true)?),
        };
        let progress = it.search.go_on(more as usize);
        let so_far = Explored {
            configurations: (it.before + it.search.visited()) as u64,
            steps: it.search.depth(),
            ..Explored::default()
        };
        let mut explored = match it.found.take() {
            None => self.first_find(&mut it, progress, so_far, language)?,
            Some(found) => self.shorten(&mut it, found, progress, so_far, language)?,
        };
        if explored.told.is_none() || explored.goes_on {
            *exploration = Some(it);
        }
        if let Some(told) = explored.told.as_mut().filter(|_| sought == Sought::Violation)
            && let Some(violated) = self.already_violated(language)
        {
            told.insert_str(0, &(violated + language.gap()));
        }
        Ok(explored)
    }

    /// What comes of a search that has found nothing before.
    fn first_find(
        &self,
        it: &mut Exploration,
        progress: Progress,
        so_far: Explored,
        language: Language,
    ) -> Result<Explored, Phrase> {
        let (_, _, sought, faults) = it.asked;
        match progress {
            Progress::Broken(to) => {
                let found = it.search.way(to).ok_or(DISAGREES)?;
                let least = it.search.is_whole().then_some(so_far.steps + 1);
                let goes_on = least.is_none() && sought == Sought::Violation;
                let told = Some(reached(sought, &found, least, language));
                let way = Some(found.acts());
                if goes_on {
                    self.search_shorter(it)?;
                    it.found = Some(found);
                }
                Ok(Explored { told, way, goes_on, ..so_far })
            }
            Progress::Exhausted if it.search.left_out() => {
                let mut search = self.begin_pressing(it.asked, false)?;
                search.reduce(Reductions::MERGING, MAX_REDUCTION_CALLS);
                it.change(search);
                it.tries = REDUCTION_ATTEMPTS.len();
                Ok(so_far)
            }
            Progress::Exhausted => {
                let covered = self.covered(&it.search, faults, language);
                let reduced = reduced(it.search.reductions(), language);
                let (besides, way) = self.besides(
                    (sought, faults),
                    MAX_EXHAUSTIVE_PRESSES,
                    MAX_LIVENESS_STATES,
                    language,
                );
                // Searches before this one saw only some of these.
                let configurations = it.search.visited() as u64;
                let is_lossless = self.scope(language).is_lossless;
                let properties = it.search.properties();
                let mut told =
                    exhausted(sought, &properties, configurations, is_lossless, language);
                told += &say!(language, "{covered}.", "{covered}。");
                told += &reduced;
                told += &self.omissions(&it.search, language);
                told += &besides;
                Ok(Explored { told: Some(told), is_stuck: way.is_some(), way, ..so_far })
            }
            Progress::Going if self.merge_late(it)? => {
                it.search.deepen();
                Ok(so_far)
            }
            Progress::Going if it.search.bytes() > MAX_STANDALONE_BYTES => {
                let (besides, way) = self.besides(
                    (sought, faults),
                    MAX_EXHAUSTIVE_PRESSES,
                    MAX_LIVENESS_STATES,
                    language,
                );
                let (reductions, is_deep) = (it.search.reductions(), it.search.is_deep());
                let covered = self.covered(&it.search, faults, language);
                let mut told = broken_off(&so_far, &covered, reductions, is_deep, language);
                told += &self.omissions(&it.search, language);
                told += &besides;
                Ok(Explored { told: Some(told), is_stuck: way.is_some(), way, ..so_far })
            }
            Progress::Going => Ok(so_far),
        }
    }

    /// What comes of the search for a shorter run than the one that was found: it ends when none can be shorter.
    fn shorten(
        &self,
        it: &mut Exploration,
        mut found: Found,
        progress: Progress,
        so_far: Explored,
        language: Language,
    ) -> Result<Explored, Phrase> {
        let (_, _, sought, _) = it.asked;
        if let Progress::Broken(to) = progress {
            let other = it.search.way(to).ok_or(DISAGREES)?;
            found = if other.way.len() < found.way.len() { other } else { found };
        }
        let least = so_far.steps + 1;
        let is_over = progress != Progress::Going || least as usize >= found.way.len();
        let least = Some(least).filter(|_| is_over && it.search.is_whole());
        let told = Some(reached(sought, &found, least, language));
        let way = Some(found.acts());
        let goes_on = least.is_none() && it.search.bytes() <= MAX_STANDALONE_BYTES;
        if goes_on {
            if is_over {
                self.search_shorter(it)?;
            } else {
                self.merge_late(it)?;
            }
            it.found = Some(found);
        }
        Ok(Explored { told, way, goes_on, ..so_far })
    }

    /// Begins anew with a search that finds shorter runs and takes longer.
    fn search_shorter(&self, it: &mut Exploration) -> Result<(), Phrase> {
        it.change(self.begin_pressing(it.asked, it.search.is_deep())?);
        it.tries = 0;
        Ok(())
    }

    /// Begins anew where a search takes long, if it can count as one what nobody can tell apart; whether it does.
    fn merge_late(&self, it: &mut Exploration) -> Result<bool, Phrase> {
        let Some((visited, questions)) = REDUCTION_ATTEMPTS.get(it.tries) else { return Ok(false) };
        if it.search.visited() < *visited {
            return Ok(false);
        }
        it.tries += 1;
        let mut search = self.begin_pressing(it.asked, it.search.is_own_first())?;
        search.reduce(Reductions::MERGING, *questions);
        let is_merged = search.reductions().merging;
        if is_merged {
            it.change(search);
            it.tries = REDUCTION_ATTEMPTS.len();
        }
        Ok(is_merged)
    }

    /// From where and for what a search is asked for.
    pub(super) fn asked(&self, sought: Sought, faults: Faults) -> Asked {
        (self.run.tree().current().id, self.run.tree().machine().step(), sought, faults)
    }

    pub(super) fn begin(
        &self,
        (_, _, sought, faults): Asked,
        own_first: bool,
    ) -> Result<Search<AnyProtocol>, Phrase> {
        let moment = searchable(self.run.tree().machine().moment())?;
        let search = match sought {
            Sought::Violation => Search::new(moment, budget(faults), own_first),
            Sought::DecisionOtherThan(value) => {
                let moment =
                    moment.judged_by(Box::new(Decision::other_than(moment.protocol(), value)));
                Search::for_arrival(&moment, budget(faults), own_first)
            }
        };
        search.map(|search| self.restrict(search)).ok_or(NO_PROPERTY)
    }

    /// Begins a search within limits, which presses the buttons of a user's program.
    pub(super) fn begin_pressing(
        &self,
        asked: Asked,
        own_first: bool,
    ) -> Result<Search<AnyProtocol>, Phrase> {
        Ok(self.begin(asked, own_first)?.pressing(self.buttons(), MAX_EXHAUSTIVE_PRESSES))
    }

    /// Names the runs, properties and handlers that a search has left out. Each sentence follows a gap.
    fn omissions(&self, search: &Search<AnyProtocol>, language: Language) -> String {
        let (scope, handlers) = (self.scope(language), self.unreached(&search.reached_handlers()));
        let all = [
            scope_notes(&scope, language),
            unreached(&handlers, language),
            unchecked(&scope, language),
        ];
        all.iter().filter(|it| !it.is_empty()).flat_map(|it| [language.gap(), it]).collect()
    }

    /// Within which limits everything was visited, in words.
    fn covered(&self, search: &Search<AnyProtocol>, faults: Faults, language: Language) -> String {
        let Budget { crashes, timeouts, duplicates, lies } = search.covered(budget(faults));
        let within = Faults { crashes, timeouts, duplicates, lies }.limits(language);
        let engine = self.run.tree().machine().engine();
        let mut models = engine.configuration().ids().map(|p| engine.failures(p));
        let limited = models.any(|model| model != FailureModel::Any).then(|| {
            say!(
                language,
                "each process failing only as its model allows",
                "每个进程只会按各自的故障模型出错"
            )
        });
        let inputs = self.run.protocol().inputs(&self.run.tree().current().scenario.settings);
        let requests = (!inputs.is_empty()).then(|| match self.code() {
            Some(_) => say!(
                language,
                "with at most one button press at each process",
                "每个进程最多按一次按钮"
            ),
            None => {
                say!(language, "as long as nobody makes another request", "且没有人再发出新的请求")
            }
        });
        let all = [within].into_iter().filter(|it| !it.is_empty()).chain(limited).chain(requests);
        all.map(|it| say!(language, ", {it}", "，{it}")).collect()
    }
}

/// What a search comes to that has visited everything, in words, up to which faults were covered.
fn exhausted(
    sought: Sought,
    properties: &[Phrase],
    configurations: u64,
    is_lossless: bool,
    language: Language,
) -> String {
    let configurations = grouped(configurations);
    let loss = if is_lossless { "" } else { phrase!(", or get lost", "或丢失").say(language) };
    let result = match sought {
        Sought::Violation => {
            let titles = list(language, properties.iter().map(|title| title.say(language)));
            say!(language, "Nothing breaks {titles}.", "没有什么能破坏{titles}。")
        }
        Sought::DecisionOtherThan(value) => {
            say!(language, "Only {value} can be decided now.", "现在只可能决定 {value}。")
        }
    };
    say!(
        language,
        "{result} All {configurations} configurations were visited: every order in which messages can arrive{loss}",
        "{result}全部 {configurations} 个配置都已检查：消息到达{loss}的每一种顺序",
    )
}

/// What a search comes to for which there was no more room, in words.
fn broken_off(
    so_far: &Explored,
    covered: &str,
    reductions: Reductions,
    is_deep: bool,
    language: Language,
) -> String {
    let (configurations, steps) = (grouped(so_far.configurations), so_far.steps);
    let mut told = say!(
        language,
        "Nothing was found among {configurations} configurations{covered}. There are more.",
        "在 {configurations} 个配置中没有发现问题{covered}。但这不是全部。",
    );
    told += &reduced(reductions, language);
    if !is_deep {
        told += &say!(
            language,
            " Runs of more than {steps} steps from here were not searched.",
            "从这里起超过 {steps} 步的运行没有搜索。",
        );
    }
    told
}

/// What a search left out without missing anything, in words.
fn reduced(reductions: Reductions, language: Language) -> String {
    let mut told = String::new();
    if reductions.merging {
        told += &say!(
            language,
            " Configurations that nobody can tell apart counted as one.",
            "无法区分的配置只算作一个。",
        );
    }
    #[cfg(feature = "cli")]
    if reductions.symmetry {
        told += &say!(
            language,
            " Configurations in which processes have only swapped places counted as one.",
            "仅仅是进程互换了位置的配置只算作一个。",
        );
    }
    #[cfg(feature = "cli")]
    if reductions.order {
        told += &say!(
            language,
            " Steps that do not affect each other were taken in one order only.",
            "互不影响的步骤只按一种顺序执行。",
        );
    }
    told
}

/// Where a run stands, if a search can begin there.
pub(super) fn searchable(moment: &Moment<AnyProtocol>) -> Result<&Moment<AnyProtocol>, Phrase> {
    let is_small = moment.engine().configuration().buffer.len() <= MAX_MESSAGES_IN_FLIGHT;
    if is_small { Ok(moment) } else { Err(TOO_MANY) }
}

pub(super) fn budget(faults: Faults) -> Budget {
    let Faults { crashes, timeouts, duplicates, lies } = faults;
    Budget { crashes, timeouts, duplicates, lies }
}

/// What a search has found, in words, and how many steps it takes at least, if that is known.
pub(super) fn reached(
    sought: Sought,
    found: &Found,
    least: Option<u32>,
    language: Language,
) -> String {
    let steps = found.way.len();
    let mut told = match sought {
        Sought::Violation => found.told(language),
        Sought::DecisionOtherThan(value) => say!(
            language,
            "Found: another value than {value} is decided {steps} steps from here.",
            "找到了：再走 {steps} 步，决定的就不是 {value}。"
        ),
    };
    if let Some(least) = least {
        told += &match steps > least as usize {
            true => say!(
                language,
                " Within these limits at least {least} are needed.",
                "在这些限制内，至少需要 {least} 步。"
            ),
            false => say!(
                language,
                " Within these limits no run does it in fewer.",
                "在这些限制内，没有更短的运行。"
            ),
        };
    }
    told
}

/// Waits until somebody decides another value than one.
#[derive(Clone)]
struct Decision {
    protocol: AnyProtocol,
    other_than: u32,
    has_come: bool,
}

impl Decision {
    fn other_than(protocol: &AnyProtocol, value: u32) -> Self {
        Self { protocol: *protocol, other_than: value, has_come: false }
    }
}

impl Monitor<AnyProcess> for Decision {
    fn name(&self) -> &'static str {
        "decision"
    }

    fn title(&self) -> Phrase {
        phrase!("another decision", "另一个决定")
    }

    fn output(&mut self, _: u32, _: ProcessId, output: &<AnyProcess as Process>::Output) {
        self.has_come |=
            self.protocol.values(output).0.is_some_and(|value| value.0 != self.other_than);
    }

    fn has_come(&self) -> Option<bool> {
        Some(self.has_come)
    }

    fn verdict(&self, _: &dyn GlobalState<AnyProcess>, language: Language) -> Verdict {
        let status = if self.has_come { Status::Holds } else { Status::Pending };
        let title = Monitor::<AnyProcess>::title(self);
        Verdict { status, why: title.say(language).to_owned(), witness: Vec::new() }
    }

    fn memory(&self) -> u128 {
        u128::from(self.has_come)
    }

    fn boxed(&self) -> Box<dyn Monitor<AnyProcess>> {
        Box::new(self.clone())
    }
}
