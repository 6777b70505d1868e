//! Describes the result and bounds of a search that found no counterexample.

use crate::SearchPortfolio;
use bivalent_wire::words::{Language, Phrase, group_digits, join_sentences, list, one_of};
use bivalent_wire::{
    PropertyResult, PropertyRow, SearchBounds, SearchScope, SearchSummary, SearchTarget,
};
use bivalent_wire::{
    ResultTable, SearchEvidence, UNLIMITED, Verdict, describe_unreached_handlers, phrase, say,
};

const NO_FURTHER_REQUESTS: Phrase =
    phrase!(", as long as no further request is made", "只要不再有新的请求，");
const NO_BUTTON_PRESSES: Phrase =
    phrase!(", as long as no button is pressed", "只要不按任何按钮，");
const LOSSY: Phrase =
    phrase!("whichever messages are delayed or lost", "无论消息多晚到达、丢失哪些");
const LOSSLESS: Phrase = phrase!("however long messages are delayed", "无论消息多晚到达");
const DECLARED: Phrase =
    phrase!("in any order of events that the assumptions allow", "在假设所允许的任何事件顺序下");

const FULL: Phrase = phrase!(
    "Where memory ran out, the search continued at random.",
    "内存不够逐一检查的部分，改用了随机搜索。",
);
const PRESSED: Phrase = phrase!(
    "Random searches pressed buttons up to three times at each process.",
    "随机搜索在每个进程上最多按了三次按钮。",
);
const NO_LOSS: Phrase =
    phrase!("Not searched: lost messages on FIFO links.", "未搜索：FIFO 链路上的消息丢失。");
const UNMODELLED: Phrase = phrase!(
    "Not covered: Byzantine processes, and crashes in the middle of a step.",
    "未覆盖：拜占庭节点，以及一步执行到中途时的崩溃。",
);

/// The warning for a search that allows Byzantine faults in a protocol that has none.
pub const NO_BYZANTINE_PROCESS_WARNING: Phrase = phrase!(
    "Warning: no process can be Byzantine here, so no Byzantine actions were searched.",
    "警告：这里没有进程能成为拜占庭节点，所以没有搜索任何拜占庭行为。",
);

fn when(condition: bool, sentence: Phrase, language: Language) -> &'static str {
    if condition { sentence.say(language) } else { "" }
}

/// Names the assumptions of a search and the runs that it leaves out, whatever its fault budget.
pub fn describe_omitted_runs(scope: &SearchScope, language: Language) -> String {
    let is_undeclared_program = scope.is_program && scope.max_faults.is_none();
    let notes = [
        &scope.assumptions,
        &scope.model_bounds,
        when(scope.is_lossless, NO_LOSS, language),
        when(is_undeclared_program, UNMODELLED, language),
    ];
    join_sentences(&notes, language)
}

/// Names the properties that a search for a violation does not check, if there are any.
pub fn describe_unchecked_properties(scope: &SearchScope, language: Language) -> String {
    match scope.unchecked.as_str() {
        "" => String::new(),
        titles => say!(
            language,
            "The search for counterexamples does not check {titles}.",
            "反例搜索不检查{titles}。"
        ),
    }
}

impl SearchPortfolio {
    fn evidence<'a>(&'a self, table: Option<&'a ResultTable>) -> SearchEvidence<'a> {
        SearchEvidence {
            finding: self.counterexample(),
            is_stuck: self.stuck().is_some(),
            stuck_cause: self.stuck_cause(),
            table,
            scope: &self.scope,
            simulated: self.simulated(),
            samples: self.samples,
            presses: 0,
            awaits_samples: self.awaits_samples(),
        }
    }

    /// Returns the mark so far, with its reason. Its indexes refer to [`Self::table`].
    pub fn verdict(&self) -> Verdict {
        self.evidence(self.table(Language::English).as_ref()).judge()
    }

    /// Returns the result so far in two lines.
    pub fn summary(&self, language: Language) -> SearchSummary {
        let has_run = self.counterexample().is_some() || self.stuck().is_some();
        if self.target != SearchTarget::Violation && !has_run {
            return SearchSummary {
                headline: say!(language, "No other decision found.", "没有找到其他决定。"),
                ..SearchSummary::unproved(self.describe(language), language)
            };
        }

        let summary = self.evidence(self.table(language).as_ref()).summarize(language);
        if has_run || self.scope.breach.is_some() {
            return summary;
        }
        let sentences = [&summary.text, self.delay_limits(), &self.describe_open_budget(language)];
        SearchSummary { text: join_sentences(&sentences, language), ..summary }
    }

    /// Names the budget that the proof of a program has not finished; empty if there is none.
    fn describe_open_budget(&self, language: Language) -> String {
        let Some(mut open) = self.open_budget().filter(|_| self.has_proof()) else {
            return String::new();
        };
        // A program has Byzantine processes only if it declares them.
        open.lies = self.scope.tolerated.lies;
        match list(language, open.counts_in(&self.scope, language)) {
            faults if faults.is_empty() => {
                say!(language, "The exhaustive search did not finish.", "穷举搜索没有完成。")
            }
            faults => say!(
                language,
                "The exhaustive search with {faults} did not finish.",
                "包含 {faults}的穷举搜索没有完成。"
            ),
        }
    }

    /// Describes what neither the summary nor the table says: assumptions, limits and warnings.
    pub fn describe_notes(&self, language: Language) -> String {
        let remark = if self.scope.is_program { self.remark() } else { "" };
        let full = when(self.was_full && !self.is_exhausted(), FULL, language);
        join_sentences(&[full, &self.notes(language), remark], language)
    }

    /// Describes the fault budgets that were searched exhaustively so far, and the randomized
    /// searches.
    pub fn describe(&self, language: Language) -> String {
        let is_program = self.scope.is_program;
        let unchecked = describe_unchecked_properties(&self.scope, language);
        let sentences: [&str; 8] = [
            &self.describe_verified(language),
            if is_program { "" } else { self.remark() },
            &self.sampled_runs(language),
            when(self.was_full && !self.is_exhausted(), FULL, language),
            &self.simulated().map_or_default(|it| it.describe(language)),
            &self.notes(language),
            if is_program { &unchecked } else { "" },
            if is_program { self.remark() } else { "" },
        ];
        join_sentences(&sentences, language)
    }

    /// Describes the orders of events that an exhaustive search covers.
    fn covered_orders(&self) -> Phrase {
        match self.scope.max_faults {
            Some(_) => DECLARED,
            None if self.scope.is_lossless => LOSSLESS,
            None => LOSSY,
        }
    }

    /// Returns a short form of the result, for a table of grades.
    pub fn summarize_bounds(&self, language: Language) -> SearchBounds {
        let is_complete = self.is_exhausted();
        let result = if is_complete {
            self.describe_verified(language)
        } else {
            self.describe_early_stop(language)
        };
        let notes = describe_omitted_runs(&self.scope, language);
        let others = describe_unchecked_properties(&self.scope, language);
        let is_complete =
            is_complete && self.table(language).is_none_or(|it| !it.has(PropertyResult::NotProved));
        SearchBounds {
            description: join_sentences(&[&result, &notes, &others], language),
            is_complete,
        }
    }

    /// Returns a sentence saying that the search stopped early and is no proof; empty if it was
    /// complete.
    pub fn describe_early_stop(&self, language: Language) -> String {
        if self.is_exhausted() {
            return String::new();
        }
        let count = group_digits(self.configurations);
        let limits = self.sampled_limits(language);
        say!(
            language,
            "No counterexample within {count} states{limits}. The search was stopped early, so this is not a proof.",
            "在 {count} 个状态内没有发现反例{limits}。搜索没有完成，所以这不是证明。"
        )
    }

    /// Returns the description of a stuck state, or else a remark that is true of all verified
    /// budgets.
    fn remark(&self) -> &str {
        if let Some(stuck) = self.stuck() {
            return &stuck.description;
        }
        let mut all = self.remarks.iter().filter(|(faults, _)| self.verified.contains(faults));
        let first = all.next().map_or("", |(_, remark)| remark);
        if all.all(|(_, remark)| remark == first) { first } else { "" }
    }

    /// Describes the result of the completed exhaustive searches.
    fn describe_verified(&self, language: Language) -> String {
        if self.verified.is_empty() {
            return String::new();
        }
        let rows = self.merged_rows(language);
        let proved = PropertyRow::titles(&rows, PropertyResult::Holds, language);
        let properties = if proved.is_empty() { &self.properties } else { &proved };
        let budgets = self.listed_budgets();
        let all = budgets.iter().map(|it| it.describe_limits_in(&self.scope, language));
        let all = one_of(language, all.filter(|description| !description.is_empty()));
        let all = match (all.is_empty(), language) {
            (true, _) => all,
            (false, Language::English) => format!(" {all}"),
            (false, Language::Chinese) => format!("{all}时，"),
        };
        let unasked = if self.scope.is_program { NO_BUTTON_PRESSES } else { NO_FURTHER_REQUESTS };
        let unasked = when(self.omits_requests, unasked, language);
        let links = self.covered_orders().say(language);
        match self.target {
            SearchTarget::Violation if proved.is_empty() && !rows.is_empty() => say!(
                language,
                "The runs{all} gave no counterexample, but prove no property{unasked}.",
                "{unasked}{all}没有发现反例，但也没有证明任何性质。"
            ),
            SearchTarget::Violation => say!(
                language,
                "No run{all} violates {properties}, {links}{unasked}.",
                "{unasked}{all}{links}，任何运行都不会违反{properties}。"
            ),
            SearchTarget::DecisionOtherThan(value) => {
                let name = self.scope.values.get(value as usize).cloned();
                let value = name.unwrap_or_else(|| value.to_string());
                say!(
                    language,
                    "No run{all} decides a value other than {value}, {links}{unasked}.",
                    "{unasked}{all}{links}，都只可能决定 {value}。"
                )
            }
        }
    }

    /// Describes the result of the randomized searches, unless the exhaustive ones make it
    /// irrelevant.
    fn sampled_runs(&self, language: Language) -> String {
        let samples = group_digits(self.samples);
        let limits = self.sampled_limits(language);
        match self.verified.is_empty() {
            _ if self.samples == 0 || self.is_exhausted() => String::new(),
            true => say!(
                language,
                "No counterexample in {samples} random searches{limits}. This is not a proof: they may have missed some runs.",
                "{samples} 次随机搜索{limits}没有发现反例。这不是证明：可能还有没搜索到的运行。"
            ),
            false => say!(
                language,
                "Beyond that, no counterexample in {samples} random searches{limits}, which is not a proof.",
                "除此之外，{samples} 次随机搜索{limits}没有发现反例，但这不是证明。"
            ),
        }
    }

    /// Describes the fault budget of the randomized searches in parentheses; empty before the first
    /// of them.
    fn sampled_limits(&self, language: Language) -> String {
        let limits = self.sampled.map(|faults| faults.describe_limits_in(&self.scope, language));
        match limits.filter(|limits| !limits.is_empty()) {
            Some(limits) => say!(language, " ({limits})", "（{limits}）"),
            None => String::new(),
        }
    }

    /// Returns the handlers of a user's program that no round has run.
    pub(super) fn unreached_handlers(&self) -> &[String] {
        // The first round has no faults, and so says nothing about the handlers of timeouts.
        let has_only_begun = !self.is_over() && self.samples == 0;
        if has_only_begun { &[] } else { self.unreached.as_deref().unwrap_or_default() }
    }

    fn notes(&self, language: Language) -> String {
        let wants_byzantine = !self.is_automatic && self.limits.lies > 0;
        let cannot_lie = self.verified.iter().chain(&self.sampled).any(|it| it.lies == UNLIMITED);
        let sentences: [&str; 4] = [
            when(self.scope.has_buttons && self.samples > 0, PRESSED, language),
            &describe_omitted_runs(&self.scope, language),
            when(wants_byzantine && cannot_lie, NO_BYZANTINE_PROCESS_WARNING, language),
            &describe_unreached_handlers(self.unreached_handlers(), language),
        ];
        join_sentences(&sentences, language)
    }
}
