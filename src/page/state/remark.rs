//! The remarks that tell a run while it plays: captions, the user's actions and milestones.

use bivalent_wire::words::Language;
use bivalent_wire::{ActionKind, RunView, StepNote, Stop, say};

/// A sentence, and the step from which it applies.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Remark {
    pub step: u32,
    pub text: String,
    pub kind: RemarkKind,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RemarkKind {
    /// The caption with this index.
    Caption(usize),
    /// The sentence with which a demonstration or a new run begins.
    Introduction,
    Action(ActionKind),
    /// A milestone, with a title that can be read in passing: `p0 becomes leader`.
    Milestone(String),
}

impl Remark {
    /// Shortens a milestone to its title, for a reader whose eyes are on the picture.
    pub fn in_passing(self, language: Language) -> Self {
        let RemarkKind::Milestone(title) = &self.kind else { return self };
        Self { text: say!(language, "{title}.", "{title}。"), ..self }
    }
}

/// Returns the captions of the run's stops.
pub fn stop_captions(view: &RunView) -> Vec<StepNote> {
    view.script.lettered_stops().map(Stop::note).collect()
}

/// Returns the latest caption so far or, if `is_free`, a later action or milestone.
pub fn latest_remark(view: &RunView, captions: &[StepNote], is_free: bool) -> Option<Remark> {
    let caption = captions.iter().rposition(|caption| caption.step <= view.step).map(|index| {
        let StepNote { step, text } = captions[index].clone();
        Remark { step, text, kind: RemarkKind::Caption(index) }
    });
    // An author's caption stays until the next one.
    if !is_free || (caption.is_some() && !view.notes.is_empty() && !view.script.is_changed) {
        return caption;
    }

    let action = view.screen.acted.iter().rfind(|action| action.step <= view.step);
    let action = action.map(|action| Remark {
        step: action.step,
        text: action.text.clone(),
        kind: RemarkKind::Action(action.kind),
    });

    let milestone =
        view.script.stops.iter().rfind(|stop| stop.is_milestone && stop.step <= view.step);
    let milestone = milestone.map(|stop| Remark {
        step: stop.step,
        text: stop.note().text,
        kind: RemarkKind::Milestone(stop.title.clone()),
    });

    let announcement = view.screen.announcement.as_ref().filter(|it| it.step <= view.step);
    let announcement = announcement.map(|it| Remark {
        step: it.step,
        text: it.text.clone(),
        kind: RemarkKind::Introduction,
    });

    [milestone, action, caption, announcement].into_iter().flatten().max_by_key(|it| it.step)
}
