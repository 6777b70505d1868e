//! The numbered steps of a ladder.

use crate::components::{hidden_span, session_button};
use crate::context::PageContext;
use crate::gallery::stars::step_mark;
use crate::session::layout::show_menu;
use crate::state::{Menu, PageState};
use crate::texts::{self, CHALLENGES_LABEL};
use bivalent_wire::words::Phrase;
use bivalent_wire::{Ladder, phrase, say};
use yew::prelude::*;

const NESTING: Phrase = phrase!("Each model includes those inside it", "外层的模型包含内层的模型");

/// Renders the steps beside a challenge's title. If `is_narrow`, one button opens the header's list.
pub fn steps(page: &PageContext, state: &PageState, is_narrow: bool) -> Option<Html> {
    let (ladder, challenge) = (state.ladder()?, state.listed_challenge()?);
    if !is_narrow {
        return Some(step_buttons(page, state));
    }

    let count = ladder.steps.len();
    let mark = step_mark(ladder, challenge.index as usize, &state.challenge);
    let content =
        html! { <>{ mark }<span>{ say!(page.language, "of {count}", "共 {count} 个") }</span></> };
    Some(html! {
        <nav class="steps" aria-label={CHALLENGES_LABEL.say(page.language)}>
            { session_button(&page.session, "current-step", content, |it| show_menu(it, Menu::Challenges, true)) }
        </nav>
    })
}

/// Renders a button for each challenge of the open ladder.
pub fn step_buttons(page: &PageContext, state: &PageState) -> Html {
    let Some(ladder) = state.ladder() else { return Html::default() };
    let buttons = (0..ladder.steps.len()).map(|index| step_button(page, state, ladder, index));
    html! { <nav class="steps" aria-label={CHALLENGES_LABEL.say(page.language)}>{ for buttons }</nav> }
}

/// Renders the ladder of failure models, each with an outline around those that it includes.
/// Returns `None` for any other ladder.
pub fn rungs(page: &PageContext, state: &PageState) -> Option<Html> {
    let ladder =
        state.ladder().filter(|it| it.steps.iter().all(|step| !step.failure_model.is_empty()))?;
    let button = |index| step_button(page, state, ladder, index);

    // The first rung is a cause of failures and not a model, so it stands outside.
    let mut nest = Html::default();
    for index in 1..ladder.steps.len() {
        nest = html! { <div class="nest">{ nest }{ button(index) }</div> };
    }
    Some(html! {
        <nav class="steps rungs" aria-label={CHALLENGES_LABEL.say(page.language)}>
            { button(0) }{ nest }<p>{ NESTING.say(page.language) }</p>
        </nav>
    })
}

fn step_button(page: &PageContext, state: &PageState, ladder: &Ladder, index: usize) -> Html {
    let language = page.language;
    let (number, step) = (index + 1, &ladder.steps[index]);
    let is_current = state.open_challenge().is_some_and(|open| open.index as usize == index);

    let title = &step.title;
    let is_solved = state.challenge.is_solved(step);
    let label = if !step.failure_model.is_empty() {
        // A rung is named by its visible text.
        None
    } else if is_solved {
        Some(say!(
            language,
            "Challenge {number}, solved: {title}",
            "挑战 {number}（已完成）：{title}"
        ))
    } else {
        Some(say!(language, "Challenge {number}: {title}", "挑战 {number}：{title}"))
    };

    html! {
        <button type="button" aria-label={label} title={title.clone()} aria-current={is_current.then_some("step")}
            onclick={page.session.callback(move |session| session.go_to_challenge(index))}>
            { step_mark(ladder, index, &state.challenge) }
            if !step.failure_model.is_empty() {
                <span>{ &step.failure_model }</span>
                if is_solved { { hidden_span(texts::SOLVED.say(language)) } }
            }
        </button>
    }
}
