//! Selects what a card says and emphasizes. The app, embeds and recorded figures all read it.

use crate::property::{RING_INVARIANTS, is_assumption, is_named};
use crate::words::Language;
use crate::{Focus, PropertyStatus, RunView, Stop, StopKind, VerdictStatus, say};

/// The reason why a picture fades the messages in flight.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Emphasis {
    /// The run is at a violation. These processes contradict each other, if the property names any.
    Violation(Vec<u32>),
    /// The run is at the outcome of its last action.
    Outcome,
}

impl RunView {
    /// Returns the property that the engine reports as failed.
    pub fn failure(&self) -> Option<&PropertyStatus> {
        let name = self.failed_property.as_ref()?;
        self.properties.iter().find(|property| property.name == *name)
    }

    /// Returns the emphasis of a step at which the run reaches its result, or ends with it.
    pub fn emphasis(&self) -> Option<Emphasis> {
        let violated = self.failure().filter(|it| it.verdict == VerdictStatus::Violated);

        // Until a challenge's verdict, the visitor still needs the messages. A win has its own marks.
        if let Some(challenge) = &self.challenge {
            let is_judged = challenge.verdict.as_ref().is_some_and(|it| it.step == self.step);
            return (is_judged && violated.is_some()).then(|| Emphasis::Violation(Vec::new()));
        }

        let ends_script = self.step == self.script.length && !self.script.is_changed;
        if let Some(property) = violated {
            let is_new = property.timeline.contains(&(self.step, VerdictStatus::Violated));
            let conflicting = property.conflicting.clone().unwrap_or_default();
            return (is_new || ends_script).then_some(Emphasis::Violation(conflicting));
        }

        let outcome = self.outcome.as_ref().filter(|it| it.is_shown_at(self.step))?;
        (outcome.step == self.step || ends_script).then_some(Emphasis::Outcome)
    }

    /// Returns what the pictures highlight: the key steps of a violation, or else a stop's focus.
    pub fn focus(&self) -> Focus {
        let reached = || self.script.stops.iter().filter(|stop| stop.step <= self.step);
        let is_derived = |stop: &&Stop| matches!(stop.kind, StopKind::Cause | StopKind::Event);
        let steps: Vec<u32> = reached().filter(is_derived).map(|stop| stop.step).collect();

        let is_violation = self.script.violation.as_ref().is_some_and(|it| it.step == self.step);
        if is_violation && steps.len() > 1 {
            return Focus { view: None, steps };
        }
        reached().find(|it| it.step == self.step).map_or_default(|it| it.focus.clone())
    }

    /// Returns the step of the event that the sentence tells of. It is the current one, unless the
    /// user has edited a message further back.
    pub fn told_step(&self) -> u32 {
        let shown = self.outcome.as_ref().filter(|outcome| outcome.is_shown_at(self.step));
        shown.and_then(|outcome| outcome.edited_step).unwrap_or(self.step)
    }

    /// Returns the properties that a card names: the `chosen` ones, or else the main ones and a
    /// failed one. If playback `is_passing`, the latter is left out, because it may vanish again.
    pub fn card_properties(
        &self,
        chosen: Option<&[String]>,
        is_passing: bool,
        language: Language,
    ) -> Vec<PropertyStatus> {
        let ring = self.ring_property(language).filter(|_| chosen.is_none());
        let mut main = self.main_properties.clone();
        if let Some(ring) = &ring
            && let Some(name) = main.iter_mut().find(|name| **name == RING_INVARIANTS[0])
        {
            name.clone_from(&ring.name);
        }

        // An overlay's properties fail independently, so no violation stands for another.
        if self.overlay.is_some() && !is_passing {
            let violated =
                self.properties.iter().filter(|it| it.verdict == VerdictStatus::Violated);
            let names = violated.map(|it| it.name.clone());
            main.extend(names.filter(|name| !RING_INVARIANTS.contains(&name.as_str())));
        }

        let impossible = self.properties.iter().find(|it| it.verdict == VerdictStatus::Impossible);
        let failed = self.failure().or(impossible).filter(|_| !is_passing);

        let retitle = |property: &PropertyStatus| match &ring {
            Some(ring) if ring.name == property.name => ring.clone(),
            // One-Hop has several assumptions. The reason says which one is broken.
            _ if is_assumption(&property.name) => PropertyStatus {
                title: say!(language, "assumptions", "前提"),
                ..property.clone()
            },
            _ => property.clone(),
        };
        select_properties(&self.properties, chosen, &main, failed)
            .into_iter()
            .map(retitle)
            .collect()
    }

    /// Returns the first of Chord's ring invariants that does not hold, or else one property for all.
    fn ring_property(&self, language: Language) -> Option<PropertyStatus> {
        let is_invariant = |it: &&PropertyStatus| RING_INVARIANTS.contains(&it.name.as_str());
        let mut all =
            self.properties.iter().filter(|_| self.overlay.is_some()).filter(is_invariant);
        if let Some(broken) = all.clone().find(|it| it.verdict != VerdictStatus::Holds) {
            return Some(broken.clone());
        }

        let why = all.clone().map(|it| it.why.as_str()).collect::<Vec<_>>().join(language.gap());
        let title = say!(language, "one ordered ring", "环唯一且有序");
        Some(PropertyStatus { title, why, ..all.next()?.clone() })
    }
}

/// Returns the `chosen` properties, or else the `main` ones. The `failed` one comes before those,
/// unless one of them has the same verdict.
pub(crate) fn select_properties<'a>(
    all: &'a [PropertyStatus],
    chosen: Option<&[String]>,
    main: &[String],
    failed: Option<&'a PropertyStatus>,
) -> Vec<&'a PropertyStatus> {
    let names = chosen.unwrap_or(main);
    let named = all.iter().filter(|it| names.iter().any(|name| is_named(&it.name, name)));

    let is_news = |failed: &&PropertyStatus| named.clone().all(|it| it.verdict != failed.verdict);
    let other = failed.filter(|_| chosen.is_none()).filter(is_news);
    other.into_iter().chain(named).collect()
}

impl PropertyStatus {
    /// Returns the verdict whose icon the property gets. A goal that is stuck looks impossible, and
    /// one that all running processes have reached looks as if it held.
    pub fn icon(&self) -> VerdictStatus {
        match self.shown_verdict() {
            VerdictStatus::Pending if self.is_shown_as_stuck() => VerdictStatus::Impossible,
            VerdictStatus::Pending if self.holds_for_running() => VerdictStatus::Holds,
            verdict => verdict,
        }
    }

    /// Returns the words beside the property's title: the limit of its tick, its progress, or else
    /// its verdict.
    pub fn remark(&self, language: Language) -> String {
        if self.holds_for_running() {
            return say!(language, "for survivors", "对运行中的进程成立");
        }
        self.progress.clone().unwrap_or_else(|| self.shown_verdict_title(language))
    }

    /// Returns the reason for the property's icon. That of a tick for the survivors precedes the
    /// reason why the verdict is pending.
    pub fn reason(&self, language: Language) -> String {
        let why = &self.why;
        if !self.holds_for_running() {
            return why.clone();
        }
        say!(
            language,
            "Every running process is done, and only crashed ones are missing. {why}",
            "运行中的进程都已完成，只差已崩溃的进程。{why}"
        )
    }

    /// Returns the icon and the title, with the remark unless the icon says as much.
    pub fn label(&self, language: Language) -> (VerdictStatus, String) {
        let (title, remark) = (&self.title, self.remark(language));
        let is_qualified = self.progress.is_some() || self.holds_for_running();
        let text = match self.icon() {
            VerdictStatus::Holds | VerdictStatus::Pending if is_qualified => {
                say!(language, "{title} ({remark})", "{title}（{remark}）")
            }
            VerdictStatus::Holds | VerdictStatus::Pending => title.clone(),
            _ => say!(language, "{title}: {remark}", "{title}：{remark}"),
        };
        (self.icon(), text)
    }
}
