//! The visitor's stars in the switcher, the header and the steps of a ladder.

use crate::components::icons;
use crate::state::ChallengeState;
use bivalent_wire::words::Language;
use bivalent_wire::{Ladder, LadderStep, say};
use yew::prelude::*;

fn solved_count(count: usize, total: usize, language: Language) -> String {
    say!(language, "{count} of {total} solved", "已完成 {count} 个，共 {total} 个")
}

/// Says how many of a ladder's challenges are solved.
pub fn ladder_progress(ladder: &Ladder, progress: &ChallengeState, language: Language) -> String {
    let count = ladder.steps.iter().filter(|step| progress.is_solved(step)).count();
    solved_count(count, ladder.steps.len(), language)
}

/// Renders a star for each challenge of a ladder. Those of the solved ones are filled.
pub fn ladder_stars(ladder: &Ladder, progress: &ChallengeState) -> Html {
    let star = |step: &LadderStep| {
        html! { <i class={classes!(progress.is_solved(step).then_some("is-solved"))}>{ icons::star() }</i> }
    };
    html! { <span class="ladder-stars">{ for ladder.steps.iter().map(star) }</span> }
}

/// Renders the number of a challenge, or its star.
pub fn step_mark(ladder: &Ladder, index: usize, progress: &ChallengeState) -> Html {
    let is_solved = progress.is_solved(&ladder.steps[index]);
    html! {
        <i class={classes!("step-mark", is_solved.then_some("is-solved"))}>
            if is_solved { { icons::star() }<span class="hidden">{ index + 1 }</span> } else { { index + 1 } }
        </i>
    }
}

/// Renders how many of all challenges are solved.
pub(super) fn total(ladders: &[Ladder], progress: &ChallengeState, language: Language) -> Html {
    let (count, total) = progress.count(ladders);
    html! { <p class="star-total">{ icons::star() }{ solved_count(count, total, language) }</p> }
}
