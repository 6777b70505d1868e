//! The buttons beside the sentence of a challenge, and its stars.

use super::guided::GuidedBar;
use super::sentence::sentence;
use crate::components::sentence::{Sentence, SentenceProps};
use crate::components::{StateProps, text_button};
use crate::context::{PageContext, use_page_context};
use crate::platform::viewport::use_is_narrow_layout;
use crate::screen::lies::send_button;
use crate::session::SessionHandle;
use crate::state::{ChallengeAction, ChallengeStage, PageState, Screen};
use crate::texts;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{ChallengeView, Gesture, HOME_LADDER, Ladder, phrase, say};
use yew::prelude::*;

const FIRST_CHALLENGE: Phrase = phrase!("First challenge", "第一个挑战");
pub(super) const HINT: Phrase = phrase!("Hint", "提示");
const SHOW_ME: Phrase = phrase!("Show me", "演示给我看");
pub(super) const TRY_AGAIN: Phrase = phrase!("Try again", "再试一次");
const TRY_IT: Phrase = phrase!("Try it yourself", "自己试试");
const NEXT_CHALLENGE: Phrase = phrase!("Next challenge", "下一个挑战");
const LESSON: Phrase = phrase!("Take the lesson", "去上这一课");
const NEXT: Phrase = phrase!("Next", "下一个");

pub(super) const PRIMARY: &str = "button primary";
pub(super) const SECONDARY: &str = "button";

/// The class of a secondary button that a phone shows too.
const WAY_ON: &str = "button way-on";

/// The sentence of the open challenge. It awards the stars that the run has earned.
#[component]
pub fn ChallengeBar(StateProps { state }: &StateProps) -> Html {
    let page = &use_page_context();
    let is_narrow = use_is_narrow_layout();
    use_effect_with((page.session.clone(), earned_star(state)), |(session, name)| {
        if let Some(name) = name {
            session.dispatch(ChallengeAction::Award(name.clone()));
        }
    });
    let Some((ladder, challenge)) = state.ladder().zip(state.open_challenge()) else {
        return Html::default();
    };

    if challenge.is_guided {
        return html! { <GuidedBar state={state.clone()} /> };
    }

    let (session, language) = (&page.session, page.language);
    let bar = Bar { page, session, state, ladder, challenge, language, is_narrow };
    let props = SentenceProps { children: bar.buttons(), ..sentence(state, challenge) };
    html! { <Sentence ..props /> }
}

/// Renders the button of an opening run that starts the first challenge.
pub fn invitation_button(session: &SessionHandle, language: Language) -> Html {
    text_button(PRIMARY, FIRST_CHALLENGE.say(language), on_challenge(session, 0))
}

/// Returns an event handler that starts the challenge at `index` of the open ladder.
pub(super) fn on_challenge(session: &SessionHandle, index: usize) -> Callback<MouseEvent> {
    session.callback(move |session| session.go_to_challenge(index))
}

/// Returns the name of the challenge that the visitor's own run has solved by now.
fn earned_star(state: &PageState) -> Option<String> {
    let is_own = state.challenge.stage != ChallengeStage::Demonstration;
    let is_won = is_own && state.reached_verdict()?.is_solved;
    is_won.then_some(state.listed_challenge()?.name.clone())
}

struct Bar<'a> {
    page: &'a PageContext,
    session: &'a SessionHandle,
    state: &'a PageState,
    ladder: &'a Ladder,
    challenge: &'a ChallengeView,
    language: Language,
    is_narrow: bool,
}

impl Bar<'_> {
    fn buttons(&self) -> Html {
        let state = self.state;
        let verdict = state.reached_verdict();

        if verdict.is_some_and(|verdict| verdict.is_solved || verdict.is_repaired) {
            self.after_win()
        } else if verdict.is_some() || state.only_possible_value().is_some() {
            html! { <>{ self.help() }{ self.try_again() }</> }
        } else if state.is_time_stopped() && self.challenge.gestures.contains(&Gesture::Lie) {
            html! { <>{ self.help() }{ send_button(self.session, self.language) }</> }
        } else if state.is_time_stopped() {
            self.help()
        } else if state.challenge.stage == ChallengeStage::Introduction {
            self.restart_button(PRIMARY, TRY_IT)
        } else {
            Html::default()
        }
    }

    fn try_again(&self) -> Html {
        // A visitor who has begun the solution only lacks a further move.
        let is_on_the_way = self.challenge.next_move.is_some();
        self.restart_button(if is_on_the_way { SECONDARY } else { PRIMARY }, TRY_AGAIN)
    }

    /// Renders the button for the hint, or after the hint that for the solution.
    fn help(&self) -> Html {
        let Self { session, language, .. } = *self;
        if self.state.challenge.stage == ChallengeStage::Demonstration {
            self.restart_button(PRIMARY, TRY_IT)
        } else if self.state.challenge.shows_hint() {
            let show = session.callback(SessionHandle::show_solution);
            text_button(SECONDARY, SHOW_ME.say(language), show)
        } else {
            let hint = session.callback(|it| it.dispatch(ChallengeAction::Hint));
            text_button(SECONDARY, HINT.say(language), hint)
        }
    }

    /// Renders the replay, which is the main button until it has been seen, and the way on.
    fn after_win(&self) -> Html {
        let is_demonstration = self.state.challenge.stage == ChallengeStage::Demonstration;
        let replay = self.challenge.repair.as_ref().map(|label| {
            let class = if is_demonstration { WAY_ON } else { PRIMARY };
            text_button(class, label, self.session.callback(SessionHandle::replay_with_rule))
        });
        let is_main = replay.is_none();

        let way_on = if is_demonstration {
            self.restart_button(PRIMARY, TRY_IT)
        } else if self.state.screen == Screen::Lesson {
            // The lesson has its own way on.
            Html::default()
        } else if let Some(next) = self.state.next_challenge() {
            let (class, label) = (if is_main { PRIMARY } else { WAY_ON }, NEXT_CHALLENGE);
            self.next_button(class, label.say(self.language), on_challenge(self.session, next))
        } else {
            self.final_buttons(is_main)
        };
        html! { <>{ replay }{ way_on }</> }
    }

    /// Renders the ways on from a finished ladder: its lesson, and the next unfinished ladder.
    fn final_buttons(&self, is_main: bool) -> Html {
        let (language, catalog) = (self.language, self.page.catalog.as_deref());
        let algorithm = catalog.and_then(|catalog| catalog.algorithm(&self.ladder.name));
        let has_lesson = algorithm.is_some_and(|algorithm| !algorithm.lessons.is_empty());

        // A ladder that continues this one's subject comes before the lesson.
        let leads_to_lesson = has_lesson && self.ladder.next.is_none();

        let next = catalog.and_then(|catalog| {
            let name = match &self.ladder.next {
                Some(name) => name,
                None => &self.state.challenge.next_ladder(catalog, &self.ladder.name)?.name,
            };
            let algorithm = catalog.algorithm(name)?;
            let (name, title) = (algorithm.name.clone(), &algorithm.title);
            let label = say!(language, "Next: {title}", "下一个：{title}");

            // The home page's last challenge has already shown Paxos at work.
            let is_new = self.ladder.name != HOME_LADDER
                && self.state.challenge.begins_with_opening(catalog.ladder(&name)?);
            let open = move |session: &SessionHandle| match is_new {
                true => session.go_to_algorithm(&name),
                false => session.go_to_first_unsolved(&name),
            };
            let class = if is_main && !leads_to_lesson { PRIMARY } else { WAY_ON };
            Some(self.next_button(class, &label, self.session.callback(open)))
        });

        let lesson = |class| {
            let name = self.ladder.name.clone();
            let open = self.session.callback(move |it| it.go_to_lesson_of(&name));
            text_button(class, LESSON.say(language), open)
        };
        if leads_to_lesson {
            html! { <>{ next }{ lesson(if is_main { PRIMARY } else { SECONDARY }) }</> }
        } else if has_lesson {
            html! { <>{ lesson(SECONDARY) }{ next }</> }
        } else {
            let share = self.session.callback(SessionHandle::open_share_dialog);
            html! { <>{ text_button(SECONDARY, texts::SHARE_LABEL.say(language), share) }{ next }</> }
        }
    }

    /// Renders the way on. On a phone, the lesson needs the room of a longer label.
    fn next_button(&self, class: &'static str, label: &str, open: Callback<MouseEvent>) -> Html {
        text_button(class, if self.is_narrow { NEXT.say(self.language) } else { label }, open)
    }

    fn restart_button(&self, class: &'static str, label: Phrase) -> Html {
        let index = self.challenge.index as usize;
        text_button(class, label.say(self.language), on_challenge(self.session, index))
    }
}
