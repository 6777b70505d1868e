//! The title of a run that began as a built-in scenario and was changed.

use bivalent_wire::ParameterView;
use bivalent_wire::say;
use bivalent_wire::words::{Language, Phrase};

/// The maximum number of changes listed in the description of a changed built-in scenario.
const MAX_LISTED: usize = 3;

/// Returns the title of a built-in scenario that the user has changed.
pub fn changed_title(original: Phrase, language: Language) -> String {
    let original = original.say(language);
    say!(language, "{original}, changed", "{original}（已修改）")
}

/// Returns the title and description of a large overlay's scenario that the user has changed.
pub fn title_with_changes(
    original: Phrase,
    changes: &[String],
    language: Language,
) -> (String, String) {
    let title = changed_title(original, language);
    let listed = changes.iter().take(MAX_LISTED).map(String::as_str).collect::<Vec<_>>();
    let listed = listed.join(say!(language, "; ", "；").as_str());
    let about = match changes.len().saturating_sub(MAX_LISTED) {
        0 => listed,
        more => say!(language, "{listed}; and {more} more", "{listed}；另有 {more} 处修改"),
    };
    (title, about)
}

/// Describes the parameters whose values changed.
pub fn describe_changed_parameters(
    before: &[ParameterView],
    now: &[ParameterView],
    language: Language,
) -> Vec<String> {
    let differ = before.iter().zip(now).filter(|(before, now)| before.value != now.value);
    differ.map(|(_, now)| now.set_to(&now.value, language)).collect()
}
