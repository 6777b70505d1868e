//! The verdicts on a history that is only an excerpt of a file, when the file itself is gone.
//!
//! The operations that were left out can change a verdict either way. So an excerpt gets none,
//! except for the violation that it was chosen to show.

use bivalent_wire::words::{Language, Phrase, group_digits};
use bivalent_wire::{ConsistencyVerdictView, VerdictStatus, phrase, say};

/// The reason why an excerpt is neither checked nor exported for other checkers.
pub const ONLY_EXCERPT: Phrase = phrase!(
    "this link holds only an excerpt of a history: use the file that it comes from",
    "这个链接只含操作历史的节选：请使用原始文件"
);

pub(super) const TITLE: Phrase = phrase!("An excerpt of a history", "操作历史的节选");

/// The suffix in a link of an excerpt that shows its file's violation.
const VIOLATED: &str = ".violated";

/// The facts that an excerpt keeps about its file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Excerpt {
    /// The number of operations in the file that did not fail.
    pub total: u64,
    /// True if the file violates the strongest model that applies, for the same reason as the excerpt.
    pub shows_violation: bool,
}

impl Excerpt {
    /// Parses the output of [`Self::text`].
    pub fn read(text: &str) -> Self {
        let total = text.split('.').next().and_then(|it| it.parse().ok()).unwrap_or_default();
        Self { total, shows_violation: text.ends_with(VIOLATED) }
    }

    /// Returns the value of the link's field, such as `101` or `101.violated`.
    pub fn text(self) -> String {
        format!("{}{}", self.total, if self.shows_violation { VIOLATED } else { "" })
    }

    pub fn description(self, language: Language) -> String {
        let total = group_digits(self.total);
        say!(
            language,
            "The file has {total} operations to check. Open it to check all of them.",
            "文件中有 {total} 个操作需要检查。打开原始文件，即可全部检查。"
        )
    }

    /// Replaces the verdicts on the excerpt, the strongest first, by those that hold for the file.
    pub fn restrict<'a>(
        self,
        verdicts: impl Iterator<Item = &'a mut ConsistencyVerdictView>,
        language: Language,
    ) {
        for (index, verdict) in verdicts.enumerate() {
            if index == 0 && self.shows_violation && verdict.status == VerdictStatus::Violated {
                let why = &verdict.why;
                verdict.why = say!(
                    language,
                    "{why} This is an excerpt, and the whole file has the same verdict.",
                    "{why}这里只是节选，整个文件的结论与此相同。"
                );
                continue;
            }

            verdict.status = VerdictStatus::Unknown;
            verdict.why = say!(
                language,
                "Only an excerpt of the file is here, and it cannot decide this.",
                "这里只有文件的节选，无法据此判断。"
            );
            verdict.order.clear();
            verdict.conflict.clear();
            verdict.arrows.clear();
        }
    }
}
