//! The number of faults of each kind that a search may inject.

use crate::compact::CompactSort;
use crate::words::{Language, Phrase, concat_spaced, list};
use crate::{SearchScope, phrase, say};
use serde::{Deserialize, Serialize};

/// The fault budget of a search for counterexamples when none is given.
pub const DEFAULT_FAULT_BUDGET: FaultBudget =
    FaultBudget { crashes: 2, timeouts: 30, duplicates: 1, lies: 2 };

/// A fault count that means "any number": this kind of fault has no effect or cannot occur.
pub const UNLIMITED: u8 = u8::MAX;

const CRASHES: Phrase = phrase!("crashes", "崩溃");
const TIMEOUTS: Phrase = phrase!("timeouts", "超时");
const DUPLICATES: Phrase = phrase!("duplicated messages", "重复的消息");
const LIES: Phrase = phrase!("Byzantine actions", "拜占庭行为");
const BYZANTINE: Phrase = phrase!("Byzantine processes", "拜占庭节点");

/// The fault budget of a search. Messages may always be late or lost.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(default)]
pub struct FaultBudget {
    /// The maximum number of crashes with recovery.
    pub crashes: u8,
    /// The maximum number of timers that fire.
    pub timeouts: u8,
    /// The maximum number of duplicated messages.
    pub duplicates: u8,
    /// The maximum number of Byzantine actions by one process.
    #[cfg_attr(test, ts(optional, as = "Option<_>"))]
    pub lies: u8,
}

impl FaultBudget {
    /// Returns the total number of faults, ignoring unlimited kinds.
    pub fn sum(self) -> u8 {
        let counts = [self.crashes, self.timeouts, self.duplicates, self.lies];
        counts.into_iter().filter(|count| *count < UNLIMITED).fold(0, u8::saturating_add)
    }

    /// True if `other` allows at least as many faults of every kind.
    pub fn is_within(self, other: Self) -> bool {
        self.union(other) == other
    }

    /// Restricts the budget to the largest one that a declared system model allows. In place of the
    /// default budget, the declared numbers of crashes and Byzantine processes apply in full.
    pub fn within_model(self, max: Self) -> Self {
        let is_default = self == DEFAULT_FAULT_BUDGET;
        let limit =
            |count: u8, max| if is_default && max < UNLIMITED { max } else { count.min(max) };
        self.combine(max, limit)
    }

    /// Describes the budget: `with at most 2 timeouts`. Unlimited kinds are omitted.
    pub fn describe_limits(self, language: Language) -> String {
        self.describe_limits_in(&SearchScope::default(), language)
    }

    /// Like [`Self::describe_limits`], for a search with the given scope.
    pub fn describe_limits_in(self, scope: &SearchScope, language: Language) -> String {
        let Self { crashes, timeouts, duplicates, lies } = self;
        let kinds = [
            (
                crashes,
                CRASHES,
                say!(language, "one crash", "一次崩溃"),
                say!(language, "{crashes} crashes", "{crashes} 次崩溃"),
            ),
            (
                timeouts,
                TIMEOUTS,
                say!(language, "one timeout", "一次超时"),
                say!(language, "{timeouts} timeouts", "{timeouts} 次超时"),
            ),
            (
                duplicates,
                DUPLICATES,
                say!(language, "one duplicated message", "一条重复的消息"),
                say!(language, "{duplicates} duplicated messages", "{duplicates} 条重复的消息"),
            ),
            match scope.max_faults {
                Some(_) => (
                    lies,
                    BYZANTINE,
                    say!(language, "one Byzantine process", "一个拜占庭节点"),
                    say!(language, "{lies} Byzantine processes", "{lies} 个拜占庭节点"),
                ),
                None => (
                    lies,
                    LIES,
                    say!(language, "one Byzantine action", "一次拜占庭行为"),
                    say!(
                        language,
                        "{lies} Byzantine actions by one process",
                        "同一进程的 {lies} 次拜占庭行为"
                    ),
                ),
            },
        ];
        let possible = || kinds.iter().filter(|(count, ..)| *count < UNLIMITED);
        let some = possible().filter(|(count, ..)| *count > 0);
        let some: Vec<&str> =
            some.map(|(count, _, one, more)| if *count == 1 { &**one } else { &**more }).collect();
        if some.is_empty() {
            let none = list(language, possible().map(|(_, kind, ..)| kind.say(language)));
            return match none.is_empty() {
                true => none,
                false => say!(language, "without {none}", "没有{none}"),
            };
        }
        let some = list(language, some);
        match language {
            Language::English => format!("with at most {some}"),
            Language::Chinese => concat_spaced("最多有", &some),
        }
    }

    /// Describes the budget as a label: `1 crash, 2 timeouts`. Unlimited kinds are omitted.
    pub fn label_in(self, scope: &SearchScope, language: Language) -> String {
        match self.counts_in(scope, language).join(phrase!(", ", "，").say(language)) {
            label if label.is_empty() => say!(language, "Message order only", "只改变消息顺序"),
            label => label,
        }
    }

    /// Describes each kind of fault that the budget allows a limited number of: `2 timeouts`.
    pub fn counts_in(self, scope: &SearchScope, language: Language) -> Vec<String> {
        let kinds = [
            (self.crashes, "crash", CRASHES, "次崩溃"),
            (self.timeouts, "timeout", TIMEOUTS, "次超时"),
            (self.duplicates, "duplicate", phrase!("duplicates", "重复"), "次重复"),
            match scope.max_faults {
                Some(_) => (self.lies, "Byzantine process", BYZANTINE, "个拜占庭节点"),
                None => (self.lies, "Byzantine action", LIES, "次拜占庭行为"),
            },
        ];
        let some = kinds.into_iter().filter(|(count, ..)| (1..UNLIMITED).contains(count));
        let some = some.map(|(count, one, many, chinese)| match language {
            Language::English if count == 1 => format!("1 {one}"),
            Language::English => format!("{count} {}", many.en),
            Language::Chinese => format!("{count} {chinese}"),
        });
        some.collect()
    }

    /// Returns all budgets within `limits` that have at most `most` faults in total, smallest
    /// first.
    pub fn up_to(most: u8, limits: Self) -> Vec<Self> {
        let counts = |limit: u8| (0..=limit.min(most)).rev();
        let mut all = Vec::new();
        for timeouts in counts(limits.timeouts) {
            for crashes in counts(limits.crashes) {
                for duplicates in counts(limits.duplicates) {
                    for lies in counts(limits.lies) {
                        all.push(Self { crashes, timeouts, duplicates, lies });
                    }
                }
            }
        }

        all.retain(|faults| faults.sum() <= most);
        all.compact_sort_by_key(|faults| faults.sum());
        all
    }

    /// Returns the smallest budget that includes both.
    pub fn union(self, other: Self) -> Self {
        self.combine(other, u8::max)
    }

    /// Returns the budget whose count of each kind is `pick` of the two budgets' counts.
    pub fn combine(self, other: Self, pick: impl Fn(u8, u8) -> u8) -> Self {
        Self {
            crashes: pick(self.crashes, other.crashes),
            timeouts: pick(self.timeouts, other.timeouts),
            duplicates: pick(self.duplicates, other.duplicates),
            lies: pick(self.lies, other.lies),
        }
    }
}
