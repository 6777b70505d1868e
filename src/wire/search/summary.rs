//! The result of a search in two lines: its outcome, and then its cause or its reach.

use super::budget::UNLIMITED;
use crate::property::{AGREEMENT, NO_ERRORS, as_noun, describe_unanswered_call};
use crate::words::{Language, Phrase, first_sentence, group_digits, join_sentences, list, one_of};
use crate::{
    Counterexample, Coverage, Doubt, FaultBudget, FindingKind, LossBound, PropertyResult,
    PropertyRow, ResultTable, RunView, SearchEvidence, SearchScope, SimulatedRuns, StuckCause,
    Verdict, ViolationView, phrase, say,
};

const NO_PROOF: Phrase =
    phrase!("No counterexample found, but no proof.", "没有找到反例，但这不是证明。");
const CUTS_STAY: Phrase = phrase!("The cut links stayed cut.", "被切断的链路始终没有恢复。");
const NO_COMMANDS: Phrase =
    phrase!("This covers no new commands or requests.", "其中不包括新的命令或请求。");
const SAMPLED_LIES: Phrase =
    phrase!("The values of the lies are only a sample.", "篡改所用的值只是一部分样本。");
const FEW_SAMPLES: Phrase = phrase!(
    "The search stopped before its first random searches with more faults had ended.",
    "包含更多故障的首批随机搜索还没有结束，搜索就停止了。"
);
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

    /// Adds where the search began, and with which settings, unless that is the program as written.
    pub fn with_start(self, scope: &SearchScope, language: Language) -> Self {
        Self {
            text: join_sentences(&[&self.text, &scope.describe_start(language)], language),
            ..self
        }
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
}

impl SearchScope {
    /// Says that the search began at a later step, or with changed settings; empty if it did neither.
    pub fn describe_start(&self, language: Language) -> String {
        let step = self.first_step;
        let settings = list(language, self.changed_settings.iter().map(|it| format!("`{it}`")));
        match (step, settings.is_empty()) {
            (0, true) => String::new(),
            (0, false) => {
                say!(language, "The search used {settings}.", "搜索时设置了 {settings}。")
            }
            (_, true) => {
                say!(language, "The search began at step {step}.", "搜索从第 {step} 步开始。")
            }
            (_, false) => say!(
                language,
                "The search began at step {step}, with {settings}.",
                "搜索从第 {step} 步开始，并设置了 {settings}。"
            ),
        }
    }

    /// States the bounds of an exhaustive search within `budget` that are no counts of faults.
    fn describe_further_bounds(
        &self,
        budget: FaultBudget,
        presses: u8,
        language: Language,
    ) -> String {
        let has_lies = (1..UNLIMITED).contains(&budget.lies);
        let lies = match self.made_up_messages {
            0 if has_lies => SAMPLED_LIES.say(language).to_owned(),
            0 => String::new(),
            count => describe_made_up_messages(count, language),
        };

        let rounds = match self.rounds {
            0 => String::new(),
            count => say!(
                language,
                "A run had at most {count} rounds of periodic maintenance, over all nodes.",
                "每次运行中，所有节点的周期性维护合计最多 {count} 次。"
            ),
        };

        let presses = match presses {
            _ if !self.has_buttons => String::new(),
            0 => say!(language, "No further button was pressed.", "其中不包括再次按下按钮。"),
            _ => say!(
                language,
                "Button presses per process: at most {presses}, each with a process's number.",
                "每个进程最多按 {presses} 次按钮，所带的数为进程编号。"
            ),
        };
        join_sentences(&[&lies, &rounds, &presses], language)
    }
}

/// States how many messages a proof lets Byzantine processes make up.
pub fn describe_made_up_messages(count: u8, language: Language) -> String {
    say!(
        language,
        "At most {count} messages per run were made up, and the values of all lies are only a sample.",
        "每次运行最多凭空伪造 {count} 条消息，伪造和篡改所用的值只是一部分样本。"
    )
}

impl SearchEvidence<'_> {
    /// Words the verdict of [`Self::judge`].
    pub fn summarize(&self, language: Language) -> SearchSummary {
        let verdict = self.judge();
        if let (Verdict::Counterexample | Verdict::Stalled, Some(finding)) = (verdict, self.stall())
        {
            return SearchSummary::of_finding(finding);
        }
        if matches!(verdict, Verdict::Stuck | Verdict::Deadlock { .. }) {
            return SearchSummary::of_stuck_run(self.stuck_cause, language);
        }
        let Some(table) = self.table else {
            let text = say!(
                language,
                "The search stopped before its first result.",
                "搜索在得到第一个结果之前就停止了。"
            );
            return SearchSummary::unproved(text, language);
        };

        let reach = Reach { table, scope: self.scope, presses: self.presses, language };
        let summary = match (verdict, self.simulated) {
            (Verdict::Refuted { row }, _) => {
                let PropertyRow { name, title, note, .. } = &table.properties[row];
                let title = as_noun(name, title, language);
                let headline = say!(language, "Refuted: {title}.", "{title}不成立。");
                let conclusion = verdict.conclusion();
                return SearchSummary { conclusion, headline, text: note.clone() };
            }
            (_, Some(runs)) if table.searches.is_empty() => {
                return summarize_simulation(runs, language);
            }
            (Verdict::Proved { search }, _) => {
                let rows: Vec<_> = self.rows().map(|(_, row)| row).collect();
                reach.summarize_proof(&rows, table.budgets[search])
            }
            (Verdict::Unproved(doubt), _) => reach.summarize_doubt(doubt, self.samples),
            _ => SearchSummary::unproved(String::new(), language),
        };

        // A handler that never runs often means a misspelled message, which no property notices.
        let unreached = describe_unreached_handlers(&table.unreached, language);
        SearchSummary { text: join_sentences(&[&summary.text, &unreached], language), ..summary }
    }
}

/// Summarizes a search of simulated runs only.
fn summarize_simulation(runs: &SimulatedRuns, language: Language) -> SearchSummary {
    let mut summary = SearchSummary::unproved(runs.describe(language), language);
    if runs.skipped.is_some() {
        summary.headline = say!(language, "Not checked.", "未检查。");
    } else if runs.proof.is_some() {
        summary.headline = say!(language, "No counterexample found.", "没有找到反例。");
    }
    summary
}

impl ResultTable {
    /// Says which properties of a program hold and why that in `row` is not proved, if there are both.
    pub fn describe_partial_proof(
        &self,
        row: usize,
        scope: &SearchScope,
        language: Language,
    ) -> Option<String> {
        let (_, budget) = self.first_search(Coverage::Exhaustive)?;
        let open = &self.properties[row];
        if !scope.is_program || !scope.is_tested_by(budget) || open.note.is_empty() {
            return None;
        }

        let proved = self.properties.iter().filter(|row| row.result == PropertyResult::Holds);
        let proved = proved.map(|row| as_noun(&row.name, &row.title, language));
        let proved = Some(one_of(language, proved)).filter(|titles| !titles.is_empty())?;
        let sentences = [describe_proved(&proved, language), open.explain(language)];
        Some(join_sentences(&[&sentences[0], &sentences[1]], language))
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
        let explanation = match is_repeated {
            true => "",
            // The message of an error ends with its advice.
            false if self.property == NO_ERRORS => explanation,
            false => first_sentence(explanation),
        };
        let cause = violation.cause.as_ref().map(|cause| say!(language, "{cause}.", "{cause}。"));
        let timing = self.timing.map_or_default(|it| it.describe(language));
        Self {
            headline: say!(language, "Counterexample: {title}.", "找到反例：{title}。"),
            cause: join_sentences(&[&cause.unwrap_or_default(), explanation, &timing], language),
            ..self
        }
    }
}

/// True if the only evidence of a violation is the two decisions that its title names.
fn has_only_decisions(violation: &ViolationView, replay: &RunView) -> bool {
    let Some(agreement) = replay.properties.iter().find(|it| it.name == AGREEMENT) else {
        return false;
    };
    let decides_once = replay.processes.iter().any(|it| it.decided.is_some());
    decides_once && matches!(agreement.witness[..], [_, second] if second == violation.step)
}

impl PropertyRow {
    /// Says why the property is not proved; empty if the row gives no reason.
    pub fn explain(&self, language: Language) -> String {
        let (title, note) = (as_noun(&self.name, &self.title, language), &self.note);
        match self.result {
            _ if note.is_empty() => String::new(),
            PropertyResult::NotChecked => {
                say!(language, "Not checked: {title}. {note}", "未检查：{title}。{note}")
            }
            _ => say!(language, "Not proved: {title}. {note}", "未证明：{title}。{note}"),
        }
    }
}

/// The runs that a search has tried.
struct Reach<'a> {
    table: &'a ResultTable,
    scope: &'a SearchScope,
    presses: u8,
    language: Language,
}

impl Reach<'_> {
    fn budget(&self, coverage: Coverage) -> Option<FaultBudget> {
        self.table.first_search(coverage).map(|(_, budget)| budget)
    }

    fn summarize_doubt(&self, doubt: Doubt, samples: u64) -> SearchSummary {
        let (table, language) = (self.table, self.language);
        let tried = self.describe(samples);
        let reason = match doubt {
            Doubt::Property { row } | Doubt::UnreachedAssertion { row } => {
                if let Some(partial) = table.describe_partial_proof(row, self.scope, language) {
                    let text = join_sentences(&[&partial, &tried], language);
                    return SearchSummary::unproved(text, language);
                }
                table.properties[row].explain(language)
            }
            // The description of the runs makes these plain.
            Doubt::NoExhaustiveSearch | Doubt::TooFewFaults => String::new(),
            Doubt::NoLeaderChange => NO_LEADER_CHANGE.say(language).to_owned(),
            Doubt::NoTimer => NO_TIMER.say(language).to_owned(),
            Doubt::NoCrash => NO_CRASH.say(language).to_owned(),
            Doubt::InjectedBug => HAS_BUG.say(language).to_owned(),
            Doubt::FewSamples => FEW_SAMPLES.say(language).to_owned(),
            Doubt::Breach => {
                let breach = self.scope.breach.clone().unwrap_or_default();
                return SearchSummary::unproved(breach, language);
            }
        };
        SearchSummary::unproved(join_sentences(&[&tried, &reason], language), language)
    }

    fn summarize_proof(&self, rows: &[&PropertyRow], budget: FaultBudget) -> SearchSummary {
        let language = self.language;
        let nouns = |result| {
            let selected = rows.iter().filter(move |row| row.result == result);
            let own = selected.filter(|row| !row.is_unreached_assertion());
            one_of(language, own.map(|row| as_noun(&row.name, &row.title, language)))
        };

        let orders = self.describe_exhaustive(budget);
        let tried = say!(language, "Tried {orders}.", "已尝试{orders}。");
        let commands = if self.scope.omits_commands { NO_COMMANDS.say(language) } else { "" };
        let cuts = if self.scope.has_cuts { CUTS_STAY.say(language) } else { "" };
        let unchecked = match nouns(PropertyResult::NotChecked) {
            titles if titles.is_empty() => titles,
            titles => say!(language, "The search does not check {titles}.", "搜索不检查{titles}。"),
        };
        let further = self.scope.describe_further_bounds(budget, self.presses, language);
        let mut sentences =
            vec![&*tried, &further, commands, &self.scope.assumptions, cuts, &unchecked];

        let assertions = rows.iter().filter(|row| row.is_unreached_assertion());
        let call = self.table.observed.unanswered_call_line;
        let remarks: Vec<_> = assertions
            .map(|row| row.explain(language))
            .chain(call.map(|line| describe_unanswered_call(line, language)))
            .collect();
        sentences.extend(remarks.iter().map(String::as_str));

        SearchSummary {
            conclusion: Conclusion::Verified,
            headline: describe_proved(&nouns(PropertyResult::Holds), language),
            text: join_sentences(&sentences, language),
        }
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
        let is_lacking = [budget.crashes == 0, budget.timeouts == 0, lacks_lies];
        match one_of(language, name_faults(is_lacking, language)) {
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
    let all = kinds.into_iter().zip(selected);
    all.filter_map(move |(kind, is_selected)| is_selected.then_some(kind.say(language)))
}

/// Returns a warning that names the handlers of a user's program that a search never ran, if there
/// are any.
pub fn describe_unreached_handlers(handlers: &[String], language: Language) -> String {
    match list(language, handlers.iter().map(|name| format!("`{name}`"))) {
        names if names.is_empty() => names,
        names => say!(
            language,
            "Warning: the search never reached {names}.",
            "警告：搜索从未执行到 {names}。"
        ),
    }
}
