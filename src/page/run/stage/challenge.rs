//! The parts that a challenge adds to the network: the buttons of timeouts, and the marks of a win.

use crate::components::render_svg_element;
use crate::context::PageContext;
use bivalent_draw::{StageLayout, draw_callout, draw_win};
use bivalent_wire::intervention::{Action, TimerId};
use bivalent_wire::{Gesture, ProcessView, say};
use yew::prelude::*;

/// The distance from the outline of a process to its button, which clears the arcs of a quorum.
const BUTTON_GAP: f64 = 16.0;

/// Renders the buttons while the challenge waits, and the marks at the step that wins it.
pub(super) fn challenge_marks(page: &PageContext, picture: &StageLayout) -> Html {
    let state = page.session.state();
    let Some(challenge) = state.open_challenge() else { return Html::default() };

    let win = state.reached_verdict().filter(|verdict| verdict.is_solved);
    if let Some(verdict) = win.filter(|verdict| verdict.step == picture.view.step) {
        return render_svg_element(&draw_win(picture, &verdict.ring, &verdict.callout));
    }
    if !challenge.accepts(Gesture::Timeout) || state.only_possible_value().is_some() {
        return Html::default();
    }
    picture.view.processes.iter().filter_map(|it| timeout_button(page, picture, it)).collect()
}

/// Renders the button that fires the next timer of a process, if it has one.
fn timeout_button(
    page: &PageContext,
    picture: &StageLayout,
    process: &ProcessView,
) -> Option<Html> {
    let timer = process.timers.iter().min_by_key(|timer| timer.due)?;
    let timer = TimerId::parse(&timer.id)?;

    let (language, name) = (page.language, &process.name);
    let at = picture.position_of_process(process.id)?;
    let text = say!(language, "Time out", "超时");
    let pill = draw_callout(picture, at, picture.viewport.radius + BUTTON_GAP, &text);
    let label = say!(language, "Time out {name}", "让 {name} 超时");

    let session = page.session.clone();
    let fire = Callback::from(move |event: Event| {
        event.stop_propagation();
        event.prevent_default();
        session.apply_actions(&[Action::Fire(timer)]);
    });
    let onclick = fire.reform(|event: MouseEvent| event.into());
    let onkeydown = move |event: KeyboardEvent| {
        if matches!(event.key().as_str(), "Enter" | " ") {
            fire.emit(event.into());
        }
    };
    Some(html! {
        <g key={process.id} class="timeout-button" role="button" tabindex="0" aria-label={label} {onclick} {onkeydown}>
            { render_svg_element(&pill) }
        </g>
    })
}
