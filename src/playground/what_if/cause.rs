//! Shows the cause of a program's failure in a figure: as a sentence, as marks, and as a what-if.

use crate::notation::shortened;
use crate::{Link, Session};
use bivalent_engine::run::Scenario;
use bivalent_wire::link::figure::{Figure, MAX_CAPTION_CHARS, MAX_POINT_CHARS, OfferedComparison};
use bivalent_wire::link::fragment::LinkFragment;
use bivalent_wire::link::what_if::WhatIf;
use bivalent_wire::words::Language;
use bivalent_wire::{CheckedCause, say};

/// The first cause of a failing run, with the safe run as its what-if.
pub struct ShownCause {
    pub cause: CheckedCause,
    pub safe_run: WhatIf,
    /// The failing run, without its author's texts.
    failing: Scenario,
}

impl ShownCause {
    /// Finds the cause of the failure at the current step.
    pub fn of(run: &Session, language: Language) -> Option<Self> {
        // The sentence and the safe run could name what the author hides.
        if !run.figure().hidden.is_empty() {
            return None;
        }
        let cause = run.driver().find_causes(1, language).pop()?;
        let safe = Link::read(&cause.link).ok()?.scenario;

        let Scenario { mut interventions, at, .. } = run.link().scenario;
        interventions.retain(|intervention| intervention.step <= at);
        let failing = Scenario { interventions, at, ..safe.clone() };

        let fields =
            |scenario| LinkFragment::read(&Link { scenario, checks: Vec::new() }.write()).ok();
        let (before, after) = (fields(failing.clone())?, fields(safe)?);
        let safe_run = WhatIf::between(&before, &after, cause.fork, &cause.question);
        Some(Self { cause, safe_run, failing })
    }

    /// Adds the sentence and the marks to a figure, unless its author has written some.
    pub fn add_to(&self, figure: &mut Figure) {
        let sentence = shortened(&self.cause.text.replace('`', ""), MAX_CAPTION_CHARS - 1);
        figure.about.get_or_insert(sentence);

        if figure.points.is_empty() {
            for mark in &self.cause.marks {
                figure.set_point(mark.step, &shortened(&mark.text, MAX_POINT_CHARS - 1));
            }
        }
    }

    /// Returns the failing run beside the safe one.
    pub fn comparison(&self, language: Language) -> OfferedComparison {
        let title = say!(language, "With and without the cause", "有无起因的对比");
        let mut scenario = self.failing.clone();
        self.add_to(&mut scenario.figure);
        scenario.figure.title = Some(title.clone());
        scenario.figure.comparison = Some(say!(language, "The counterexample", "反例"));
        scenario.figure.what_ifs = Some(vec![self.safe_run.clone()]);
        OfferedComparison { title, link: Link { scenario, checks: Vec::new() }.write() }
    }
}
