//! The title of a run that began as a built-in scenario and was changed.

use bivalent_wire::ParameterView;
use bivalent_wire::say;
use bivalent_wire::words::{Language, Phrase};

/// The maximum number of changes listed.
const TOLD: usize = 3;

/// Returns the title and description of a scenario with these changes.
pub fn retitled(original: Phrase, changes: &[String], language: Language) -> (String, String) {
    let original = original.say(language);
    let title = say!(language, "{original}, changed", "{original}（已修改）");
    let told = changes.iter().take(TOLD).map(String::as_str).collect::<Vec<_>>();
    let told = told.join(say!(language, "; ", "；").as_str());
    let about = match changes.len().saturating_sub(TOLD) {
        0 => told,
        more => say!(language, "{told}; and {more} more", "{told}；另有 {more} 处修改"),
    };
    (title, about)
}

/// Describes the parameters whose values changed.
pub fn reset(before: &[ParameterView], now: &[ParameterView], language: Language) -> Vec<String> {
    let differ = before.iter().zip(now).filter(|(before, now)| before.value != now.value);
    differ.map(|(_, now)| now.set_to(&now.value, language)).collect()
}
