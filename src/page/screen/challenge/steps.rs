//! The numbered steps of a ladder, and the way to free play.

use crate::components::{Popover, icons, session_button};
use crate::context::{PageContext, use_page_context};
use crate::platform::viewport::use_is_narrow_layout;
use crate::shell::run_layout::LayoutProps;
use crate::state::PageState;
use crate::texts;
use bivalent_wire::words::Phrase;
use bivalent_wire::{HOME_LADDER, Ladder, phrase, say};
use yew::prelude::*;

const CHALLENGES: Phrase = phrase!("Challenges", "挑战");
const FREE_PLAY: Phrase = phrase!("Free play", "自由探索");
const NESTING: Phrase = phrase!("Each model includes those inside it", "外层的模型包含内层的模型");

/// The steps and *Free play*. On a phone, one button opens a list of them.
#[component]
pub fn Steps(LayoutProps { state }: &LayoutProps) -> Html {
    let page = &use_page_context();
    let language = page.language;
    let is_narrow = use_is_narrow_layout();
    let is_open = use_state_eq(|| false);
    let Some(ladder) = state.ladder() else { return Html::default() };

    if ladder.steps.iter().all(|step| !step.rung.is_empty()) {
        return rungs(page, state, ladder);
    }
    // Such a ladder has no algorithm to play freely.
    if ladder.title.is_some() {
        return step_buttons(page, state, Html::default());
    }

    let current = state.open_challenge().map(|challenge| challenge.index as usize);
    let algorithm = match state.run_view() {
        Some(view) if ladder.name == HOME_LADDER => view.protocol.clone(),
        _ => ladder.name.clone(),
    };
    let session = page.session.clone();
    let free_play = html! {
        <button type="button" class="free-play" aria-current={current.is_none().then_some("true")}
            onclick={move |_| session.go_to_free_play(&algorithm)}>{ FREE_PLAY.say(language) }</button>
    };
    if !is_narrow {
        return step_buttons(page, state, free_play);
    }

    let count = ladder.steps.len();
    let (icon, label) = match current {
        Some(index) => (mark(state, ladder, index), say!(language, "of {count}", "共 {count} 个")),
        None => (Html::default(), CHALLENGES.say(language).to_owned()),
    };
    let row = |index: usize| {
        let content = html! { <>{ mark(state, ladder, index) }{ &ladder.steps[index].title }</> };
        session_button(&page.session, "row", content, move |it| it.go_to_challenge(index))
    };
    let (toggle, close) = (is_open.setter(), is_open.setter());
    html! {
        <nav class="steps" aria-label={CHALLENGES.say(language)}>
            <Popover class="current-step" {icon} {label} is_open={*is_open} ontoggle={move |opens| toggle.set(opens)}>
                <div class="screen-menu" onclick={move |_| close.set(false)}>{ for (0..count).map(row) }{ free_play }</div>
            </Popover>
        </nav>
    }
}

/// Renders a button for each challenge of the open ladder, and then `last`.
pub fn step_buttons(page: &PageContext, state: &PageState, last: Html) -> Html {
    let Some(ladder) = state.ladder() else { return Html::default() };
    let buttons = (0..ladder.steps.len()).map(|index| step_button(page, state, ladder, index));
    html! { <nav class="steps" aria-label={CHALLENGES.say(page.language)}>{ for buttons }{ last }</nav> }
}

/// Renders the ladder of failure models, each with an outline around those that it includes.
fn rungs(page: &PageContext, state: &PageState, ladder: &Ladder) -> Html {
    let button = |index| step_button(page, state, ladder, index);

    // The first rung is a cause of failures and not a model, so it stands outside.
    let mut nest = Html::default();
    for index in 1..ladder.steps.len() {
        nest = html! { <div class="nest">{ nest }{ button(index) }</div> };
    }
    html! {
        <nav class="steps rungs" aria-label={CHALLENGES.say(page.language)}>
            { button(0) }{ nest }<p>{ NESTING.say(page.language) }</p>
        </nav>
    }
}

fn step_button(page: &PageContext, state: &PageState, ladder: &Ladder, index: usize) -> Html {
    let language = page.language;
    let (number, step) = (index + 1, &ladder.steps[index]);
    let is_current = state.open_challenge().is_some_and(|open| open.index as usize == index);

    let title = &step.title;
    let is_solved = state.challenge.is_solved(step);
    let label = if !step.rung.is_empty() {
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

    let session = page.session.clone();
    html! {
        <button type="button" aria-label={label} title={title.clone()} aria-current={is_current.then_some("step")}
            onclick={move |_| session.go_to_challenge(index)}>
            { mark(state, ladder, index) }
            if !step.rung.is_empty() {
                <span>{ &step.rung }</span>
                if is_solved { <span class="hidden">{ texts::SOLVED.say(language) }</span> }
            }
        </button>
    }
}

/// Renders the number of a challenge, or its star.
fn mark(state: &PageState, ladder: &Ladder, index: usize) -> Html {
    let is_solved = state.challenge.is_solved(&ladder.steps[index]);
    html! {
        <i class={classes!("step-mark", is_solved.then_some("is-solved"))}>
            if is_solved { { icons::star() }<span class="hidden">{ index + 1 }</span> } else { { index + 1 } }
        </i>
    }
}
