//! The results of the searches that run on the simulator, such as the check of termination.

use crate::link::figure::{Figure, MAX_CAPTION_CHARS, MAX_TITLE_CHARS};
use crate::link::fragment::{LinkFragment, write};
use crate::words::{Language, group_digits, join_sentences, list};
use crate::{Counterexample, say};
use serde::{Deserialize, Serialize};

/// The evidence that a counterexample gives.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum FindingKind {
    /// A safety property is violated.
    #[default]
    Violation,
    /// No continuation can satisfy the property.
    Impossible,
    /// The run ends without satisfying the property.
    Stuck,
    /// A fair loop returns to its first state.
    Loop,
    /// The property stayed unsatisfied for many steps after the faults ended.
    Stall,
    /// The same moves were repeated many times, while round numbers grew.
    ReplayedLoop,
}

impl FindingKind {
    pub fn is_proof(self) -> bool {
        !matches!(self, Self::Stall | Self::ReplayedLoop)
    }
}

/// The timing of one failing run of a program. Other runs may fail with shorter delays.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum TimingCause {
    /// The run has no fault but `count` slow messages, of which the slowest takes `millis`.
    /// Both may be 0.
    SlowMessages { count: u32, millis: u32 },
    /// The same for a run that also has other faults.
    Faults { crashes: u32, losses: u32, duplicates: u32, count: u32, millis: u32 },
    /// A timer fires although a shorter one that was started no later is still pending.
    TimersOutOfOrder,
}

impl TimingCause {
    pub fn describe(self, language: Language) -> String {
        let (faults, count, millis) = match self {
            Self::SlowMessages { count, millis } => (String::new(), count, millis),
            Self::Faults { crashes, losses, duplicates, count, millis } => {
                (describe_faults([crashes, losses, duplicates], language), count, millis)
            }
            Self::TimersOutOfOrder => {
                return say!(
                    language,
                    "This run needs a longer timer to fire before a shorter one, as when a process pauses. Other runs may fail without that.",
                    "这次运行需要较长的定时器先于较短的定时器触发，例如进程发生了停顿。其他运行即使没有这种情况，也可能出错。"
                );
            }
        };

        let start = match faults.is_empty() {
            true => say!(language, "It", ""),
            false => say!(language, "With {faults}, it", "在发生 {faults}的情况下，"),
        };
        let time = describe_latency(millis, language);
        match count {
            0 => say!(
                language,
                "{start} fails without any slow message.",
                "{start}即使没有消息变慢，也会出错。"
            ),
            1 => say!(
                language,
                "{start} fails if a message takes {time}. Shorter delays may be enough.",
                "{start}如果一条消息耗时 {time}，就会出错。更短的延迟也可能导致出错。"
            ),
            _ => say!(
                language,
                "{start} fails if {count} messages take up to {time}. Shorter delays may be enough.",
                "{start}如果 {count} 条消息变慢，最长耗时 {time}，就会出错。更短的延迟也可能导致出错。"
            ),
        }
    }
}

/// Formats the time that a message takes, with seconds rounded to tenths: `300 ms`, `1.4 s`, `3 s`.
pub fn describe_latency(millis: u32, language: Language) -> String {
    let tenths = millis.saturating_add(50) / 100;
    match (tenths / 10, tenths % 10) {
        _ if millis < 1000 => say!(language, "{millis} ms", "{millis} 毫秒"),
        (seconds, 0) => say!(language, "{seconds} s", "{seconds} 秒"),
        (seconds, tenth) => say!(language, "{seconds}.{tenth} s", "{seconds}.{tenth} 秒"),
    }
}

/// Lists the numbers of crashes, losses and duplicates: `1 crash and 2 lost messages`.
fn describe_faults(counts: [u32; 3], language: Language) -> String {
    let names = [
        ("crash", "crashes", "崩溃"),
        ("lost message", "lost messages", "消息丢失"),
        ("duplicate", "duplicates", "消息重复"),
    ];
    let present = counts.into_iter().zip(names).filter(|(count, _)| *count > 0);
    let described = present.map(|(count, (one, many, chinese))| match language {
        Language::English if count == 1 => format!("1 {one}"),
        Language::English => format!("{count} {many}"),
        Language::Chinese => format!("{count} 次{chinese}"),
    });
    list(language, described)
}

impl Counterexample {
    /// Returns the link to share for the run at `link`. A finite run does not show that it never
    /// terminates, so such a link carries this finding as its title and sentence.
    pub fn shared_link(&self, link: &str) -> String {
        let fragment = LinkFragment::read(link)
            .ok()
            .filter(|it| self.is_liveness && it.field("fig-title").is_none());
        let Some(fragment) = fragment else { return link.to_owned() };
        let sentences = |text: &str, most: usize| {
            let parts = text.split_inclusive(". ").flat_map(|it| it.split_inclusive('。'));
            let mut length = 0;
            let fits = |part: &&str| {
                length += part.chars().count();
                length <= most
            };
            parts.take_while(fits).collect::<String>()
        };
        let title = sentences(self.description.trim_end_matches(['.', '。']), MAX_TITLE_CHARS);
        let about = sentences(&self.why, MAX_CAPTION_CHARS);
        // The broken assumption would otherwise take the place of the property.
        let properties = (self.broken_assumption.is_some() && fragment.field("fig-show").is_none())
            .then(|| vec![self.property.clone()]);
        let figure =
            Figure { title: Some(title), about: Some(about), properties, ..Figure::default() };
        let kept = fragment.fields().filter(|(key, _)| *key != "fig-about");
        let own = kept.map(|(key, value)| format!("{key}={value}"));
        write(fragment.form, fragment.name(), &own.chain(figure.fields()).collect::<Vec<_>>())
    }

    /// False for a stall that nothing explains. The algorithm may only be slow.
    pub fn is_conclusive(&self) -> bool {
        self.kind != FindingKind::Stall || self.is_rule_at_fault || self.is_explained
    }
}

/// The runs that were simulated without a conclusive counterexample.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct SimulatedRuns {
    /// The names of the properties.
    pub properties: Vec<String>,
    /// The properties, as a list for display.
    pub titles: String,
    pub is_liveness: bool,
    pub runs: u32,
    /// The further runs that broke an assumption or reached the memory limit.
    #[serde(default)]
    pub discarded: u32,
    /// The faults in the runs, as a list for display.
    pub faults: String,
    /// The reason why no run was simulated, as a sentence.
    pub skipped: Option<String>,
    /// The claim of an exhaustive search of all fair runs, as a sentence.
    pub proof: Option<String>,
    /// A run that made no progress, for no known reason.
    pub stall: Option<Counterexample>,
}

impl SimulatedRuns {
    /// Adds the runs of another round.
    pub fn merge(self, other: Self) -> Self {
        let stalls = self.stall.into_iter().chain(other.stall);
        Self {
            runs: self.runs + other.runs,
            discarded: self.discarded + other.discarded,
            proof: self.proof.or(other.proof),
            stall: stalls.min_by_key(|it| (it.steps, it.trace.clone())),
            ..other
        }
    }

    pub fn describe(&self, language: Language) -> String {
        let (Self { titles, faults, .. }, runs) = (self, group_digits(self.runs.into()));
        let sampled = match (&self.skipped, &self.stall) {
            (_, Some(stall)) => {
                let stall = stall.full_description(language);
                return say!(language, "Warning: {stall}", "警告：{stall}");
            }
            (Some(why), _) => return why.clone(),
            _ if self.runs == 0 => String::new(),
            _ if self.is_liveness => say!(
                language,
                "All {runs} runs recovered from {faults}, and satisfied {titles}. Not a proof.",
                "{runs} 次运行在经历{faults}之后全部恢复，满足了{titles}。这不是证明。"
            ),
            _ => say!(
                language,
                "None of {runs} runs with {faults} violated {titles}. Not a proof.",
                "{runs} 次包含{faults}的运行都没有违反{titles}。这不是证明。"
            ),
        };
        self.proof.clone().unwrap_or_else(|| {
            join_sentences(&[&sampled, &self.describe_discarded(language)], language)
        })
    }

    fn describe_discarded(&self, language: Language) -> String {
        match self.discarded {
            0 => String::new(),
            count => say!(
                language,
                "Runs discarded because they broke an assumption or grew too large: {count}.",
                "另有 {count} 次运行因不满足假设或规模过大而未计入。"
            ),
        }
    }
}
