//! The result of a search in two lines: its outcome, and then its cause or its reach.

use super::schedule::{UNLIMITED, describe_unreached_handlers};
use crate::property::{AGREEMENT, NO_ERRORS, as_noun};
use crate::words::{Language, Phrase, first_sentence, group_digits, join_sentences, list, one_of};
use crate::{
    Counterexample, Coverage, FaultBudget, FindingKind, LossBound, PropertyResult, PropertyRow,
    ResultTable, RunView, SearchScope, SimulatedRuns, StuckCause, ViolationView, phrase, say,
};

const NO_PROOF: Phrase =
    phrase!("No counterexample found, but no proof.", "没有找到反例，但这不是证明。");
const CUTS_STAY: Phrase = phrase!("The cut links stayed cut.", "被切断的链路始终没有恢复。");
const NO_COMMANDS: Phrase =
    phrase!("This covers no new commands or requests.", "其中不包括新的命令或请求。");
const HAS_BUG: Phrase = phrase!(
    "The injected bug may need larger bounds.",
    "注入的缺陷可能需要更大的搜索范围才会显现。"
);
const NO_CRASH: Phrase = phrase!(
    "The assumptions allow no crash in a system this small.",
    "系统规模太小，按假设不允许任何节点崩溃。"
);
const NO_LEADER_CHANGE: Phrase = phrase!(
    "The exhaustive search had too few timeouts for a change of leader.",
    "穷举搜索允许的超时次数太少，不足以更换领导者。"
);
const NO_TIMER: Phrase = phrase!(
    "The program sets a timer, but the exhaustive search let none fire.",
    "程序设置了定时器，但穷举搜索没有让任何定时器触发。"
);

/// The outcome of a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Conclusion {
    Refuted,
    /// A run made no progress, which may or may not be a fault of the algorithm.
    Suspected,
    /// An exhaustive search that included the tolerated faults found no violation.
    Verified,
    Unproved,
}

/// The result of a search, as the app and the command show it first.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SearchSummary {
    pub conclusion: Conclusion,
    pub headline: String,
    /// The cause of a finding, or the runs that were tried.
    pub text: String,
}

impl SearchSummary {
    pub fn of_finding(finding: &Counterexample) -> Self {
        let conclusion =
            if finding.is_conclusive() { Conclusion::Refuted } else { Conclusion::Suspected };
        Self { conclusion, headline: finding.headline.clone(), text: finding.cause.clone() }
    }

    pub fn unproved(text: String, language: Language) -> Self {
        Self { conclusion: Conclusion::Unproved, headline: NO_PROOF.say(language).to_owned(), text }
    }

    /// Summarizes a search that found a stuck run, without naming its cause.
    pub fn stuck(language: Language) -> Self {
        Self::of_stuck_run(None, language)
    }

    /// Summarizes a search that found a stuck run, but no counterexample.
    pub fn of_stuck_run(cause: Option<&StuckCause>, language: Language) -> Self {
        let headline = match cause.and_then(|cause| cause.deadlock_line) {
            Some(_) => say!(language, "It can deadlock.", "可能死锁。"),
            None => say!(language, "A run can get stuck.", "运行可能卡住。"),
        };
        let safety = say!(language, "No safety violation was found.", "没有发现违反安全性的运行。");
        let text = join_sentences(&[cause.map_or("", |cause| &cause.text), &safety], language);
        Self { conclusion: Conclusion::Suspected, headline, text }
    }

    /// Summarizes a search without a counterexample, which included `samples` random searches.
    pub fn of_table(
        table: &ResultTable,
        scope: &SearchScope,
        samples: u64,
        simulated: Option<&SimulatedRuns>,
        language: Language,
    ) -> Self {
        if let Some(stall) = simulated.and_then(|runs| runs.stall.as_ref()) {
            return Self::of_finding(stall);
        }
        if let Some(row) = table.properties.iter().find(|row| row.result == PropertyResult::Refuted)
        {
            let title = as_noun(&row.name, &row.title, language);
            let headline = say!(language, "Refuted: {title}.", "{title}不成立。");
            return Self { conclusion: Conclusion::Refuted, headline, text: row.note.clone() };
        }
        if let Some(runs) = simulated.filter(|_| table.searches.is_empty()) {
            let mut summary = Self::unproved(runs.describe(language), language);
            if runs.skipped.is_some() {
                summary.headline = say!(language, "Not checked.", "未检查。");
            } else if runs.proof.is_some() {
                summary.headline = say!(language, "No counterexample found.", "没有找到反例。");
            }
            return summary;
        }
        let is_simulated =
            |row: &&PropertyRow| simulated.is_some_and(|runs| runs.properties.contains(&row.name));
        let rows: Vec<_> = table.asked_properties().filter(|row| !is_simulated(row)).collect();
        let reach = Reach { table, scope, language };
        let summary = reach.verified(&rows).unwrap_or_else(|| {
            if let Some(partial) = table.describe_partial_proof(scope, language) {
                let text = join_sentences(&[&partial, &reach.describe(samples)], language);
                return Self::unproved(text, language);
            }
            let reason = match obstacle(&rows, scope) {
                Some(row) => explain(row, language),
                None => reach.shortcoming().map_or("", |it| it.say(language)).to_owned(),
            };
            Self::unproved(join_sentences(&[&reach.describe(samples), &reason], language), language)
        });

        // A handler that never runs often means a misspelled message, which no property notices.
        let unreached = describe_unreached_handlers(&table.unreached, language);
        Self { text: join_sentences(&[&summary.text, &unreached], language), ..summary }
    }
}

impl ResultTable {
    /// Says which properties of a program hold and why another is not proved, if there are both.
    pub fn describe_partial_proof(
        &self,
        scope: &SearchScope,
        language: Language,
    ) -> Option<String> {
        let reach = Reach { table: self, scope, language };
        if !scope.is_program || !scope.is_tested_by(reach.budget(Coverage::Exhaustive)?) {
            return None;
        }

        let with = |result| self.properties.iter().filter(move |row| row.result == result);
        let open = with(PropertyResult::NotProved).find(|row| !row.note.is_empty())?;
        let proved =
            with(PropertyResult::Holds).map(|row| as_noun(&row.name, &row.title, language));
        let proved = Some(one_of(language, proved)).filter(|titles| !titles.is_empty())?;
        Some(join_sentences(
            &[&describe_proved(&proved, language), &explain(open, language)],
            language,
        ))
    }
}

fn describe_proved(titles: &str, language: Language) -> String {
    say!(
        language,
        "No run within the bounds breaks {titles}.",
        "搜索范围内的运行都不违反{titles}。"
    )
}

impl Counterexample {
    /// Takes the headline and the cause from the view of its replay. If the protocol recognizes no
    /// cause, the injected bug that is at fault stands in for it.
    pub fn explained_by(self, replay: &RunView, language: Language) -> Self {
        let violation = replay.script.violation.as_ref().filter(|it| self.ends_in(it));
        let finding = match violation {
            Some(violation) => self.with_cause(violation, language),
            None => self,
        };

        let has_cause = violation.is_some_and(|it| it.cause.is_some());
        // The adversary's delays keep the correct algorithm from deciding too.
        let is_due_to_bug = finding.is_rule_at_fault && finding.kind != FindingKind::ReplayedLoop;
        if has_cause || !is_due_to_bug {
            return finding;
        }

        let bugs = replay.broken_rules.iter().map(|bug| bug.title.as_str());
        let bugs: Vec<_> = bugs.map(|bug| say!(language, "{bug}.", "{bug}。")).collect();
        let repeats_headline = violation.is_some_and(|it| has_only_decisions(it, replay));
        let evidence = if repeats_headline { "" } else { &finding.cause };
        Self { cause: join_sentences(&[&bugs.join(language.gap()), evidence], language), ..finding }
    }

    /// True if the violation is this counterexample's own, and does not precede it.
    fn ends_in(&self, violation: &ViolationView) -> bool {
        let start = self.last_step.saturating_sub(self.steps);
        let is_earlier = start > 0 && violation.step <= start;
        !self.is_liveness && !is_earlier
    }

    /// Takes the headline and the cause from the violation of its replay, if that is its own.
    pub fn with_cause(self, violation: &ViolationView, language: Language) -> Self {
        if !self.ends_in(violation) {
            return self;
        }
        let ViolationView { title, explanation, data_flow, .. } = violation;
        // The cause of a program's own property has the same values as its explanation.
        let is_repeated = data_flow.as_ref().is_some_and(|flow| !flow.variables.is_empty());
        let explanation = if is_repeated { "" } else { first_sentence(explanation) };
        let cause = violation.cause.as_ref().map(|cause| say!(language, "{cause}.", "{cause}。"));
        Self {
            headline: say!(language, "Counterexample: {title}.", "找到反例：{title}。"),
            cause: join_sentences(&[&cause.unwrap_or_default(), explanation], language),
            ..self
        }
    }
}

/// True if the only evidence of a violation is the two decisions that its title names.
fn has_only_decisions(violation: &ViolationView, replay: &RunView) -> bool {
    let Some(agreement) = replay.lanes.iter().find(|it| it.name == AGREEMENT) else { return false };
    let decides_once = replay.processes.iter().any(|it| it.decided.is_some());
    decides_once && matches!(agreement.witness[..], [_, second] if second == violation.step)
}

/// Returns a row that keeps the others from counting as a proof.
fn obstacle<'a>(rows: &[&'a PropertyRow], scope: &SearchScope) -> Option<&'a PropertyRow> {
    let with = |result| rows.iter().copied().filter(move |row| row.result == result);
    let is_implicit = |row: &PropertyRow| row.name == NO_ERRORS && !scope.has_assertions;
    let proves_nothing = with(PropertyResult::Holds).all(is_implicit);
    with(PropertyResult::NotProved)
        .chain(with(PropertyResult::NotChecked).filter(|_| proves_nothing))
        .next()
}

/// Says why the property of `row` is not proved.
fn explain(row: &PropertyRow, language: Language) -> String {
    let (title, note) = (as_noun(&row.name, &row.title, language), &row.note);
    match note.is_empty() {
        true => String::new(),
        false => say!(language, "Not proved: {title}. {note}", "未证明：{title}。{note}"),
    }
}

impl SearchScope {
    /// True if a search within `budget` includes the faults that the protocol exists to tolerate.
    pub fn is_tested_by(&self, budget: FaultBudget) -> bool {
        let has_lies = self.tolerated.lies == 0 || budget.lies < UNLIMITED;
        self.tolerated.is_within(budget) && has_lies && !self.stops_timers(budget)
    }

    /// True if a program sets a timer, and a search that has covered `budget` let none fire. Without
    /// timers, the covered timeouts are unlimited.
    fn stops_timers(&self, budget: FaultBudget) -> bool {
        // A timer that is on time counts as a timeout only if it loses a message.
        self.is_program && budget.timeouts == 0 && self.loss != LossBound::Timeouts
    }
}

/// The runs that a search has tried.
struct Reach<'a> {
    table: &'a ResultTable,
    scope: &'a SearchScope,
    language: Language,
}

impl Reach<'_> {
    /// Returns the budget of the first search of this kind, which is the most telling.
    fn budget(&self, coverage: Coverage) -> Option<FaultBudget> {
        let index = self.table.searches.iter().position(|search| *search == coverage)?;
        self.table.budgets.get(index).copied()
    }

    /// Returns the reason why an exhaustive search proves too little, unless its bounds make
    /// that plain.
    fn shortcoming(&self) -> Option<Phrase> {
        let budget = self.budget(Coverage::Exhaustive)?;
        if budget.timeouts < self.scope.leader_change_timeouts {
            return Some(NO_LEADER_CHANGE);
        }
        if self.scope.stops_timers(budget) {
            return Some(NO_TIMER);
        }
        if self.lacks_tolerated_crash(budget) {
            return Some(NO_CRASH);
        }
        self.scope.has_bug.then_some(HAS_BUG)
    }

    /// True if a built-in protocol tolerates crashes, but its own assumptions rule out every one.
    fn lacks_tolerated_crash(&self, budget: FaultBudget) -> bool {
        let scope = self.scope;
        let is_declared = !scope.is_program && scope.max_faults.is_some();
        is_declared && scope.tolerated.crashes > 0 && budget.crashes == UNLIMITED
    }

    /// Grants the tick, for the app, the command, figures and fixes alike. A check that has given up
    /// leaves a row that is not proved, and so prevents it.
    fn verified(&self, rows: &[&PropertyRow]) -> Option<SearchSummary> {
        let language = self.language;
        let budget = self.budget(Coverage::Exhaustive)?;
        let nouns = |result| {
            let selected = rows.iter().filter(move |row| row.result == result);
            selected.map(|row| as_noun(&row.name, &row.title, language))
        };
        let proved = one_of(language, nouns(PropertyResult::Holds));
        let is_demanding = self.scope.is_tested_by(budget) && self.shortcoming().is_none();
        if proved.is_empty() || obstacle(rows, self.scope).is_some() || !is_demanding {
            return None;
        }
        let orders = self.describe_exhaustive(budget);
        let tried = say!(language, "Tried {orders}.", "已尝试{orders}。");
        let unchecked = match one_of(language, nouns(PropertyResult::NotChecked)) {
            titles if titles.is_empty() => titles,
            titles => say!(language, "The search does not check {titles}.", "搜索不检查{titles}。"),
        };
        let cuts = if self.scope.has_cuts { CUTS_STAY.say(language) } else { "" };
        let commands = if self.scope.omits_commands { NO_COMMANDS.say(language) } else { "" };
        let sentences: [&str; 5] = [&tried, commands, &self.scope.assumptions, cuts, &unchecked];
        Some(SearchSummary {
            conclusion: Conclusion::Verified,
            headline: describe_proved(&proved, language),
            text: join_sentences(&sentences, language),
        })
    }

    fn describe(&self, samples: u64) -> String {
        let language = self.language;
        let exhaustive =
            self.budget(Coverage::Exhaustive).map(|budget| self.describe_exhaustive(budget));
        let random =
            self.budget(Coverage::Random).map(|budget| self.describe_random(budget, samples));

        // Samples with a Byzantine process say more about such a protocol than all runs without one.
        let has_lies =
            |coverage| self.budget(coverage).is_some_and(|it| (1..UNLIMITED).contains(&it.lies));
        let leads_with_random = has_lies(Coverage::Random) && !has_lies(Coverage::Exhaustive);
        match (exhaustive, random) {
            (Some(orders), Some(random)) if leads_with_random => {
                say!(
                    language,
                    "Ran {random}. Also tried {orders}.",
                    "已进行{random}，另外尝试了{orders}。"
                )
            }
            (Some(orders), Some(random)) => {
                say!(
                    language,
                    "Tried {orders}. Also ran {random}.",
                    "已尝试{orders}，以及{random}。"
                )
            }
            (Some(runs), None) | (None, Some(runs)) => {
                say!(language, "Tried {runs}.", "已尝试{runs}。")
            }
            (None, None) => say!(
                language,
                "The search stopped early, so it was not exhaustive.",
                "搜索提前停止，没有穷尽所有状态。"
            ),
        }
    }

    /// Describes an exhaustive search as a noun phrase, with the important faults that it lacks.
    fn describe_exhaustive(&self, budget: FaultBudget) -> String {
        let (scope, language) = (self.scope, self.language);
        let processes = match (scope.processes - scope.clients, scope.clients) {
            (1, 0) => say!(language, "1 process", "1 个进程"),
            (count, 0) => say!(language, "{count} processes", "{count} 个进程"),
            (count, 1) => {
                say!(language, "{count} replicas, 1 client", "{count} 个副本、1 个客户端")
            }
            (count, clients) => say!(
                language,
                "{count} replicas, {clients} clients",
                "{count} 个副本、{clients} 个客户端"
            ),
        };
        let losses = (scope.loss == LossBound::Any)
            .then(|| say!(language, "any lost messages", "任意丢失消息"));
        let counts = budget.counts_in(scope, language);
        let included = list(language, [processes].into_iter().chain(losses).chain(counts));
        let lacks_lies = scope.tolerated.lies > 0 && matches!(budget.lies, 0 | UNLIMITED);
        match one_of(
            language,
            name_faults([budget.crashes == 0, budget.timeouts == 0, lacks_lies], language),
        ) {
            lacking if lacking.is_empty() => say!(
                language,
                "every order of events with {included}",
                "所有事件顺序（{included}）"
            ),
            lacking => say!(
                language,
                "every order of events with {included}, but no {lacking}",
                "所有事件顺序（{included}，但不含{lacking}）"
            ),
        }
    }

    fn describe_random(&self, budget: FaultBudget, samples: u64) -> String {
        let language = self.language;
        let (count, plural) = (group_digits(samples), if samples == 1 { "" } else { "es" });
        let included = [budget.crashes, budget.timeouts, budget.lies]
            .map(|limit| (1..UNLIMITED).contains(&limit));
        match list(language, name_faults(included, language)) {
            faults if faults.is_empty() => {
                say!(language, "{count} random search{plural}", "随机搜索 {count} 次")
            }
            faults => say!(
                language,
                "{count} random search{plural} with {faults}",
                "包含{faults}的 {count} 次随机搜索"
            ),
        }
    }
}

/// Names the selected kinds among crashes, timeouts and Byzantine faults.
fn name_faults(selected: [bool; 3], language: Language) -> impl Iterator<Item = &'static str> {
    let kinds = [
        phrase!("crashes", "崩溃"),
        phrase!("timeouts", "超时"),
        phrase!("Byzantine faults", "拜占庭故障"),
    ];
    kinds
        .into_iter()
        .zip(selected)
        .filter_map(move |(kind, is_selected)| is_selected.then_some(kind.say(language)))
}
