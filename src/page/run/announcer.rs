//! Screen reader announcements: one sentence at a time, slowly enough to be read aloud.

use crate::context::use_page;
use crate::platform::browser;
use crate::state::pacing::is_followable;
use crate::state::{Shared, branch};
use bivalent_wire::say;
use bivalent_wire::words::Language;
use bivalent_wire::{Lane, Status, View};
use yew::prelude::*;

/// The delay before a sentence is announced, so that a newer one can replace it.
const SETTLE_MS: f64 = 250.0;

/// The minimum time between two announcements.
const BREATH_MS: f64 = 2000.0;

#[derive(PartialEq, Properties)]
pub struct NarratorProps {
    pub view: Shared<View>,
    /// True during playback.
    pub playing: bool,
    /// How fast: a place in [`SPEEDS`](crate::state::pacing::SPEEDS).
    pub speed: usize,
}

/// The pending announcement, and the state needed to choose the next one.
#[derive(Default)]
struct Telling {
    /// The branch and the verdicts of the previous view.
    branch: Option<u32>,
    verdicts: Vec<(String, Status)>,
    next: String,
    /// True if the pending sentence is a verdict. Later events do not replace it.
    is_verdict: bool,
    last: f64,
    is_waking: bool,
}

impl Telling {
    /// Chooses the pending sentence for a new view. A changed verdict takes priority over the
    /// event.
    fn learn(&mut self, view: &View, language: Language, is_followed: bool) {
        let changed = self.changes(view);
        if let Some(lane) = changed {
            (self.next, self.is_verdict) = (verdict(lane, language), true);
        } else if is_followed && !self.is_verdict {
            self.next.clone_from(&view.happened);
        }
    }

    /// Returns the property with the most severe verdict change since the previous view.
    fn changes<'a>(&mut self, view: &'a View) -> Option<&'a Lane> {
        let pair = |lane: &Lane| (lane.name.clone(), lane.verdict);
        let now: Vec<_> = view.lanes.iter().map(pair).collect();
        let is_first = self.branch.is_none();
        let before = std::mem::replace(&mut self.verdicts, now);
        self.branch = Some(branch(view));
        let is_new = |lane: &&Lane| !before.contains(&pair(lane));
        let grave = |lane: &&Lane| match lane.verdict {
            Status::Violated => 0,
            Status::Impossible => 1,
            Status::Holds => 2,
            _ => 3,
        };
        let changed = view.lanes.iter().filter(is_new).min_by_key(grave);
        changed.filter(|lane| !is_first && lane.verdict != Status::Pending)
    }

    /// Takes the pending sentence if it is due. Otherwise the error holds the milliseconds to wait,
    /// or `None` if no sentence is pending.
    fn tell(&mut self, now: f64) -> Result<String, Option<f64>> {
        if self.next.is_empty() {
            return Err(None);
        }
        let wait = self.last + BREATH_MS - now;
        if wait > 0.0 {
            return Err(Some(wait));
        }
        (self.last, self.is_verdict) = (now, false);
        Ok(std::mem::take(&mut self.next))
    }
}

fn verdict(lane: &Lane, language: Language) -> String {
    let (title, word, why) = (&lane.title, &lane.verdict_title, &lane.why);
    say!(language, "{title}: {word}. {why}", "{title}：{word}。{why}")
}

/// A live region that announces verdict changes, and each step unless playback is too fast to
/// follow.
#[component]
pub fn Narrator(props: &NarratorProps) -> Html {
    let page = &use_page();
    let said = use_state_eq(String::new);
    let telling = use_mut_ref(Telling::default);
    let is_followed = !props.playing || is_followable(props.speed);
    let (saying, language) = (said.setter(), page.language);
    use_effect_with((props.view.clone(), is_followed), move |(view, is_followed)| {
        telling.borrow_mut().learn(view, language, *is_followed);
        let is_waking = std::mem::replace(&mut telling.borrow_mut().is_waking, true);
        if !is_waking {
            wake(telling, move |sentence| saying.set(sentence), SETTLE_MS);
        }
    });
    html! { <p class="hidden narration" aria-live="polite">{ (*said).clone() }</p> }
}

/// Announces the pending sentence after a delay, and repeats until none is left.
fn wake(
    telling: std::rc::Rc<std::cell::RefCell<Telling>>,
    say: impl Fn(String) + 'static,
    milliseconds: f64,
) {
    browser::after(milliseconds.ceil() as i32, move || {
        let told = telling.borrow_mut().tell(browser::now());
        match told {
            Ok(sentence) => {
                say(sentence);
                wake(telling, say, BREATH_MS);
            }
            Err(Some(wait)) => wake(telling, say, wait),
            Err(None) => telling.borrow_mut().is_waking = false,
        }
    });
}

#[cfg(test)]
mod tests {
    use super::*;
    use bivalent_wire::BranchView;

    fn view(happened: &str, verdict: Status) -> View {
        let lane = Lane {
            name: "agreement".to_owned(),
            title: "agreement".to_owned(),
            verdict,
            verdict_title: verdict.to_string(),
            why: "p0 decided 1, p1 decided 2".to_owned(),
            ..Lane::default()
        };
        let branch = BranchView {
            id: 0,
            parent: None,
            at: 0,
            title: String::new(),
            steps: 1,
            current: true,
        };
        View {
            happened: happened.to_owned(),
            lanes: vec![lane],
            branches: vec![branch],
            ..View::default()
        }
    }

    #[test]
    fn a_verdict_that_changed_is_told_before_what_happened_after_it() {
        let mut telling = Telling { last: f64::NEG_INFINITY, ..Telling::default() };
        telling.learn(&view("one.", Status::Holds), Language::English, true);
        assert_eq!(telling.tell(0.0), Ok("one.".to_owned()));
        telling.learn(&view("two.", Status::Violated), Language::English, true);
        telling.learn(&view("three.", Status::Violated), Language::English, true);
        assert_eq!(telling.tell(100.0), Err(Some(1900.0)));
        let verdict = "agreement: violated. p0 decided 1, p1 decided 2".to_owned();
        assert_eq!(telling.tell(2000.0), Ok(verdict));
        assert_eq!(telling.tell(4000.0), Err(None));
    }

    #[test]
    fn what_nobody_can_follow_is_not_told_but_verdicts_are() {
        let mut telling = Telling { last: f64::NEG_INFINITY, ..Telling::default() };
        telling.learn(&view("one.", Status::Holds), Language::English, false);
        assert_eq!(telling.tell(0.0), Err(None));
        telling.learn(&view("two.", Status::Violated), Language::Chinese, false);
        assert!(telling.tell(0.0).is_ok_and(|told| told.starts_with("agreement：violated")));
    }
}
