//! The buttons beside the sentence of a challenge, and its stars.

use crate::components::sentence::{Sentence, SentenceProps};
use crate::components::session_button;
use crate::context::{PageContext, use_page_context};
use crate::platform::viewport::use_is_narrow_layout;
use crate::run::narration::{comments_on_game, narrate, stop_captions};
use crate::session::SessionHandle;
use crate::shell::run_layout::LayoutProps;
use crate::state::outcome::reached_verdict;
use crate::state::{ChallengeAction, ChallengeStage, PageState};
use crate::texts;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{ChallengeView, Ladder, Move, RunView, phrase, say};
use yew::prelude::*;

const LET_ME_TRY: Phrase = phrase!("Let me try", "我来试试");
const HINT: Phrase = phrase!("Hint", "提示");
const SHOW_ME: Phrase = phrase!("Show me", "演示给我看");
const TRY_AGAIN: Phrase = phrase!("Try again", "再试一次");
const TRY_IT: Phrase = phrase!("Try it yourself", "自己试试");
const NEXT_CHALLENGE: Phrase = phrase!("Next challenge", "下一个挑战");
const NEXT: Phrase = phrase!("Next", "下一个");

const PRIMARY: &str = "button primary";
const SECONDARY: &str = "button";

/// The sentence of the open challenge. It awards the stars that the run has earned.
#[component]
pub fn ChallengeBar(LayoutProps { state }: &LayoutProps) -> Html {
    let page = &use_page_context();
    let is_narrow = use_is_narrow_layout();
    use_effect_with((page.session.clone(), earned_stars(state)), |(session, names)| {
        names.iter().for_each(|name| session.dispatch(ChallengeAction::Award(name.clone())));
    });
    let Some((view, challenge)) = state.run_view().zip(state.open_challenge()) else {
        return Html::default();
    };
    let Some(ladder) = &view.screen.ladder else { return Html::default() };

    let bar = Bar { page, state, view, ladder, challenge, language: page.language, is_narrow };
    let sentence = narrate(state, view, &stop_captions(view), None);
    let props = SentenceProps { children: bar.buttons(), ..sentence };
    html! { <Sentence ..props /> }
}

/// Returns the names of the challenges that the visitor's own run has solved by now.
fn earned_stars(state: &PageState) -> Vec<String> {
    let earned = || {
        let (view, challenge) = (state.run_view()?, state.open_challenge()?);
        let (verdict, ladder) = (reached_verdict(view)?, view.screen.ladder.as_ref()?);
        let solved =
            verdict.also_solved.iter().chain(verdict.is_solved.then_some(&challenge.index));
        Some(solved.map(|index| ladder.steps[*index as usize].name.clone()).collect::<Vec<_>>())
    };
    let is_own = state.challenge.stage != ChallengeStage::Demonstration;
    earned().filter(|_| is_own).unwrap_or_default()
}

struct Bar<'a> {
    page: &'a PageContext,
    state: &'a PageState,
    view: &'a RunView,
    ladder: &'a Ladder,
    challenge: &'a ChallengeView,
    language: Language,
    is_narrow: bool,
}

impl Bar<'_> {
    fn buttons(&self) -> Html {
        let state = self.state;
        match reached_verdict(self.view) {
            Some(verdict) if verdict.is_solved => self.after_win(),
            _ if comments_on_game(state, self.view) => Html::default(),
            Some(_) => html! { <>{ self.after_miss() }{ self.help() }</> },
            None if state.is_time_stopped() => self.help(),
            None if state.awaits_move() => self.restart_button(TRY_AGAIN),
            None if state.challenge.stage == ChallengeStage::Introduction => {
                self.restart_button(LET_ME_TRY)
            }
            None => Html::default(),
        }
    }

    fn after_miss(&self) -> Html {
        let remedy = self.view.outcome.as_ref().and_then(|outcome| outcome.remedy.as_ref());
        match remedy {
            // The visitor has begun the solution, and only lacks a further move.
            _ if self.challenge.waits && self.challenge.next_move.is_some() => Html::default(),
            _ if self.challenge.waits => self.restart_button(TRY_AGAIN),
            Some(remedy) => self.button(SECONDARY, &remedy.label, |it| it.perform(Move::Remedy)),
            None => Html::default(),
        }
    }

    /// Renders the button for the hint, or after the hint that for the solution.
    fn help(&self) -> Html {
        let language = self.language;
        if self.state.challenge.stage == ChallengeStage::Demonstration {
            self.restart_button(TRY_IT)
        } else if self.state.challenge.shows_hint() {
            self.button(SECONDARY, SHOW_ME.say(language), SessionHandle::show_solution)
        } else {
            self.button(SECONDARY, HINT.say(language), |it| it.dispatch(ChallengeAction::Hint))
        }
    }

    fn after_win(&self) -> Html {
        if self.state.challenge.stage == ChallengeStage::Demonstration {
            return self.restart_button(TRY_IT);
        }
        let Some(next) = self.state.next_challenge() else { return self.final_buttons() };
        self.next_button(NEXT_CHALLENGE.say(self.language), move |it| it.go_to_challenge(next))
    }

    /// Renders *Share*, and the way to the next algorithm that has an unsolved challenge.
    fn final_buttons(&self) -> Html {
        let language = self.language;
        let next = self.page.catalog.as_ref().and_then(|catalog| {
            let ladder = self.state.challenge.next_ladder(catalog, &self.ladder.name)?;
            let algorithm = catalog.algorithm(&ladder.name)?;
            let (name, title) = (algorithm.name.clone(), &algorithm.title);
            let label = say!(language, "Next: {title}", "下一个：{title}");
            Some(self.next_button(&label, move |session| session.go_to_algorithm(&name)))
        });
        let share = self.button(
            SECONDARY,
            texts::SHARE_LABEL.say(language),
            SessionHandle::open_share_dialog,
        );
        html! { <>{ share }{ next }</> }
    }

    /// Renders the way on. On a phone, the lesson needs the room of a longer label.
    fn next_button(&self, label: &str, open: impl Fn(&SessionHandle) + 'static) -> Html {
        self.button(PRIMARY, if self.is_narrow { NEXT.say(self.language) } else { label }, open)
    }

    fn restart_button(&self, label: Phrase) -> Html {
        let index = self.challenge.index as usize;
        self.button(PRIMARY, label.say(self.language), move |it| it.go_to_challenge(index))
    }

    fn button(
        &self,
        class: &'static str,
        label: &str,
        act: impl Fn(&SessionHandle) + 'static,
    ) -> Html {
        session_button(&self.page.session, class, label.into(), act)
    }
}
