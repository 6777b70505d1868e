//! The what-ifs of built-in scenarios.

use crate::run::Run;
use bivalent_engine::run::WhatIfSpec;
use bivalent_wire::link::what_if::WhatIf;
use bivalent_wire::words::Language;
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};

/// Returns the what-ifs of the built-in scenario, unless the run differs from it.
pub(super) fn built_in_what_ifs(run: &Run, language: Language) -> Vec<WhatIf> {
    let specs = run.script.spec.map_or(&[][..], |it| it.what_ifs);
    let original = run.script.built_in.as_ref().filter(|_| !specs.is_empty());
    if original.is_none_or(|it| it.parts_from(run.scenario()).is_some()) {
        return Vec::new();
    }
    let what_if = |spec: &WhatIfSpec| {
        let [question, answer] =
            [spec.question, spec.answer].map(|it| run.with_names(it.say(language).to_owned()));
        let until = spec.until.to_string();
        let note = format!("{until}:{}", utf8_percent_encode(&answer, NON_ALPHANUMERIC));
        let end = [("at", until.as_str()), ("notes", note.as_str())];
        let changes = spec.changes.iter().chain(&end);
        let changes = changes.map(|&(key, value)| (key.to_owned(), value.to_owned())).collect();
        WhatIf { question, fork: spec.fork, changes }
    };
    specs.iter().map(what_if).collect()
}
