//! Screen reader announcements in the workbench: one sentence at a time, slowly enough to be read
//! aloud. On the simple screen, the card's sentence is a live region instead.

use crate::context::use_page_context;
use crate::platform::timers;
use crate::state::IdentityRc;
use crate::state::pacing::shows_individual_events;
use bivalent_wire::say;
use bivalent_wire::words::Language;
use bivalent_wire::{PropertyStatus, RunView, VerdictStatus};
use yew::prelude::*;

/// The delay before a sentence is announced, so that a newer one can replace it.
const DEBOUNCE_MS: f64 = 250.0;

/// The minimum time between two announcements.
const MIN_INTERVAL_MS: f64 = 2000.0;

#[derive(PartialEq, Properties)]
pub struct NarratorProps {
    pub view: IdentityRc<RunView>,
    /// True during playback.
    pub playing: bool,
    /// The playback speed, as an index into [`PLAYBACK_SPEEDS`](crate::state::pacing::PLAYBACK_SPEEDS).
    pub speed: usize,
}

/// The next screen reader announcement, and the state needed to choose the one after it.
#[derive(Default)]
struct Announcer {
    /// The verdicts of the previous view, if there is one.
    verdicts: Option<Vec<(String, VerdictStatus)>>,
    pending: String,
    /// True if the pending sentence is a verdict. Later events do not replace it.
    is_verdict: bool,
    last_announced_at: f64,
    is_timer_set: bool,
}

impl Announcer {
    /// Chooses the sentence to announce for a new view. In order of priority, that is an outcome,
    /// a property's changed verdict, or the event.
    fn observe(&mut self, view: &RunView, language: Language, is_followed: bool) {
        let changed = self.changed_property(view);
        if let Some(outcome) =
            view.outcome.as_ref().filter(|it| it.step == view.step && view.script.is_changed)
        {
            (self.pending, self.is_verdict) = (outcome.text(language), true);
        } else if let Some(property) = changed {
            (self.pending, self.is_verdict) = (verdict(property, language), true);
        } else if is_followed && !self.is_verdict {
            self.pending.clone_from(&view.happened);
        }
    }

    /// Returns the property with the most severe verdict change since the previous view.
    fn changed_property<'a>(&mut self, view: &'a RunView) -> Option<&'a PropertyStatus> {
        let pair = |property: &PropertyStatus| (property.name.clone(), property.verdict);
        let now: Vec<_> = view.properties.iter().map(pair).collect();
        let before = self.verdicts.replace(now)?;
        let is_new = |property: &&PropertyStatus| !before.contains(&pair(property));
        let severity = |property: &&PropertyStatus| match property.verdict {
            VerdictStatus::Violated => 0,
            VerdictStatus::Impossible => 1,
            VerdictStatus::Holds => 2,
            _ => 3,
        };
        let changed = view.properties.iter().filter(is_new).min_by_key(severity);
        changed.filter(|property| property.verdict != VerdictStatus::Pending)
    }

    /// Takes the pending sentence if it is due. Otherwise the error holds the milliseconds to wait,
    /// or `None` if no sentence is pending.
    fn poll(&mut self, now: f64) -> Result<String, Option<f64>> {
        if self.pending.is_empty() {
            return Err(None);
        }
        let wait = self.last_announced_at + MIN_INTERVAL_MS - now;
        if wait > 0.0 {
            return Err(Some(wait));
        }
        (self.last_announced_at, self.is_verdict) = (now, false);
        Ok(std::mem::take(&mut self.pending))
    }
}

fn verdict(property: &PropertyStatus, language: Language) -> String {
    let title = &property.title;
    let word = &property.verdict_title;
    let why = &property.why;
    say!(language, "{title}: {word}. {why}", "{title}：{word}。{why}")
}

/// A live region that announces verdict changes, and each step unless playback is too fast to
/// follow.
#[component]
pub fn Narrator(props: &NarratorProps) -> Html {
    let page = &use_page_context();
    let said = use_state_eq(String::new);
    let announcer = use_mut_ref(Announcer::default);
    let is_followed = !props.playing || shows_individual_events(props.speed);
    let saying = said.setter();
    let language = page.language;
    use_effect_with((props.view.clone(), is_followed), move |(view, is_followed)| {
        announcer.borrow_mut().observe(view, language, *is_followed);
        let is_waking = std::mem::replace(&mut announcer.borrow_mut().is_timer_set, true);
        if !is_waking {
            schedule_announcement(announcer, move |sentence| saying.set(sentence), DEBOUNCE_MS);
        }
    });
    html! { <p class="hidden narration" aria-live="polite">{ (*said).clone() }</p> }
}

/// Announces the pending sentence after a delay, and repeats until none is left.
fn schedule_announcement(
    announcer: std::rc::Rc<std::cell::RefCell<Announcer>>,
    say: impl Fn(String) + 'static,
    milliseconds: f64,
) {
    timers::set_timeout(milliseconds.ceil() as i32, move || {
        let announcement = announcer.borrow_mut().poll(timers::now_ms());
        match announcement {
            Ok(sentence) => {
                say(sentence);
                schedule_announcement(announcer, say, MIN_INTERVAL_MS);
            }
            Err(Some(wait)) => schedule_announcement(announcer, say, wait),
            Err(None) => announcer.borrow_mut().is_timer_set = false,
        }
    });
}

#[cfg(test)]
mod tests {
    use super::*;
    use bivalent_wire::BranchView;

    fn view(happened: &str, verdict: VerdictStatus) -> RunView {
        let property = PropertyStatus {
            name: "agreement".to_owned(),
            title: "agreement".to_owned(),
            verdict,
            verdict_title: verdict.to_string(),
            why: "p0 decided 1, p1 decided 2".to_owned(),
            ..PropertyStatus::default()
        };
        let branch = BranchView {
            id: 0,
            parent: None,
            at: 0,
            title: String::new(),
            steps: 1,
            current: true,
        };
        RunView {
            happened: happened.to_owned(),
            properties: vec![property],
            branches: vec![branch],
            ..RunView::default()
        }
    }

    #[test]
    fn verdict_change_takes_priority_over_later_events() {
        let mut announcer =
            Announcer { last_announced_at: f64::NEG_INFINITY, ..Announcer::default() };
        announcer.observe(&view("one.", VerdictStatus::Holds), Language::English, true);
        assert_eq!(announcer.poll(0.0), Ok("one.".to_owned()));
        announcer.observe(&view("two.", VerdictStatus::Violated), Language::English, true);
        announcer.observe(&view("three.", VerdictStatus::Violated), Language::English, true);
        assert_eq!(announcer.poll(100.0), Err(Some(1900.0)));
        let verdict = "agreement: violated. p0 decided 1, p1 decided 2".to_owned();
        assert_eq!(announcer.poll(2000.0), Ok(verdict));
        assert_eq!(announcer.poll(4000.0), Err(None));
    }

    #[test]
    fn fast_playback_announces_only_verdicts() {
        let mut announcer =
            Announcer { last_announced_at: f64::NEG_INFINITY, ..Announcer::default() };
        announcer.observe(&view("one.", VerdictStatus::Holds), Language::English, false);
        assert_eq!(announcer.poll(0.0), Err(None));
        announcer.observe(&view("two.", VerdictStatus::Violated), Language::Chinese, false);
        assert!(
            announcer
                .poll(0.0)
                .is_ok_and(|announcement| announcement.starts_with("agreement：violated"))
        );
    }
}
