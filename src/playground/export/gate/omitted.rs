//! Removes the captions and the notes that a figure cannot show, and words the warnings about them.

use crate::export::{ExportWarning, WarningSubject};
use bivalent_wire::words::{Language, clip};
use bivalent_wire::{StepNote, say};
use std::ops::RangeInclusive;

/// A caption or a note that has left a link.
#[derive(Clone, Debug)]
pub struct OmittedText {
    pub subject: WarningSubject,
    pub note: StepNote,
    pub reason: Reason,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reason {
    /// The figure starts later, at this step.
    StartsAt(u32),
    /// The figure ends earlier, at this step.
    EndsAt(u32),
    NoDiagram,
}

impl Reason {
    /// Returns the reason why a figure with these `steps` does not show `step`, if it does not.
    pub fn outside(steps: &RangeInclusive<u32>, step: u32) -> Option<Self> {
        if step < *steps.start() {
            return Some(Self::StartsAt(*steps.start()));
        }
        (step > *steps.end()).then_some(Self::EndsAt(*steps.end()))
    }
}

/// Removes and returns the `notes` whose steps have a `reason`.
pub fn take(
    notes: &mut Vec<StepNote>,
    subject: fn(u32) -> WarningSubject,
    reason: &dyn Fn(u32) -> Option<Reason>,
) -> Vec<OmittedText> {
    let mut omitted = Vec::new();
    for note in std::mem::take(notes) {
        match reason(note.step) {
            Some(reason) => omitted.push(OmittedText { subject: subject(note.step), note, reason }),
            None => notes.push(note),
        }
    }
    omitted
}

impl OmittedText {
    pub fn warning(&self, language: Language) -> ExportWarning {
        let why = match self.reason {
            Reason::StartsAt(first) => {
                say!(language, "the figure starts at step {first}", "插图从第 {first} 步开始")
            }
            Reason::EndsAt(last) => {
                say!(language, "the figure ends at step {last}", "插图到第 {last} 步结束")
            }
            Reason::NoDiagram => {
                say!(language, "it needs the view `diagram`", "它需要 `diagram` 视图")
            }
        };

        let (step, text) = (self.note.step, clip(&self.note.text));
        let text = match self.subject {
            WarningSubject::Point(_) => say!(
                language,
                "The note “{text}” of step {step} is not shown, because {why}.",
                "第 {step} 步的标注“{text}”不会显示，因为{why}。"
            ),
            _ => say!(
                language,
                "The caption “{text}” of step {step} is not shown, because {why}.",
                "第 {step} 步的说明文字“{text}”不会显示，因为{why}。"
            ),
        };
        ExportWarning { subject: self.subject.clone(), text }
    }
}
