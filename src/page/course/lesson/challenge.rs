//! The task of a section that has a challenge, and the rules that it is about.

use crate::components::StateProps;
use crate::context::use_page_context;
use crate::platform::{browser, focus};
use crate::rules::{RULES, some_rules};
use crate::state::{ChallengeStage, CourseAction, OpenLesson};
use yew::prelude::*;

/// The challenge's title and, after the first move, the section's rules. A win completes the section.
#[component]
pub fn ChallengeTask(StateProps { state }: &StateProps) -> Html {
    let page = &use_page_context();
    let challenge = state.section_challenge();
    let is_won = challenge.is_some() && state.has_won_challenge();

    let (session, is_guided) = (page.session.clone(), state.is_guided());
    let is_shown = state.challenge.stage == ChallengeStage::Demonstration;
    use_effect_with((is_won, is_shown), move |(is_won, is_shown)| {
        if *is_won {
            session.dispatch(CourseAction::Progress(match is_shown {
                true => |progress| progress.is_shown = true,
                false => |progress| progress.is_shown = false,
            }));
            session.dispatch(CourseAction::Progress(|progress| progress.is_solved = true));
        }
        // Nothing is left to do in the card, and the way on precedes it in the order of the Tab key.
        let is_by_keyboard = !is_shown && browser::has_element(".card-picture :focus-visible");
        if *is_won && (is_guided || is_by_keyboard) {
            focus::focus(".lesson-next");
        }
    });

    let section = state.course.open_lesson.as_ref().and_then(OpenLesson::section);
    let has_moved = is_won || challenge.is_some_and(|challenge| challenge.spent > 0);
    let keys = section.map(|section| &section.rules).filter(|keys| has_moved && !keys.is_empty());
    html! {
        <div class="challenge-task">
            <h2>{ challenge.map_or("", |challenge| &challenge.title) }</h2>
            if let Some(keys) = keys {
                // The rules may use terms that only later sections introduce, so they start collapsed.
                <details class="section-rules">
                    <summary>{ RULES.say(page.language) }</summary>
                    { some_rules(page, state, keys) }
                </details>
            }
        </div>
    }
}
