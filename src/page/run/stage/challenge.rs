//! The parts that a challenge adds to the network: the buttons of timeouts and of batches of
//! messages, and the marks of a win.

use crate::components::render_svg_element;
use crate::context::PageContext;
use crate::platform::media;
use crate::state::{PageState, Selection};
use bivalent_draw::{StageLayout, SvgElement, draw_win};
use bivalent_wire::intervention::{Action, TimerId};
use bivalent_wire::words::{Language, capitalize};
use bivalent_wire::{ChallengeView, Gesture, ProcessView, RunView, say};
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
    if state.only_possible_value().is_some() {
        return Html::default();
    }

    let (view, language) = (&*picture.view, page.language);
    let button = |process: &ProcessView| {
        let batch = Button::of_batch(&state, view, challenge, process, language);
        batch.or_else(|| Button::of_timeout(challenge, process, language))
    };
    let buttons: Vec<Button> = view.processes.iter().filter_map(button).collect();

    let position = |process| picture.position_of_process(process).unwrap_or_default();
    let callouts: Vec<_> = buttons.iter().map(|it| (position(it.process), &*it.text)).collect();
    let pills = picture.draw_callouts(&callouts, picture.viewport.radius + BUTTON_GAP);

    let hinted = state.hinted_item();
    let render = |(button, pill): (Button, &SvgElement)| {
        let is_hinted = hinted == Some(Selection::Process(button.process));
        button.render(page, pill, is_hinted)
    };
    buttons.into_iter().zip(&pills).map(render).collect()
}

/// A button beside a process.
struct Button {
    process: u32,
    text: String,
    /// The name for screen readers, which includes that of the process.
    label: String,
    /// The move, in the syntax of links.
    act: String,
}

impl Button {
    /// Returns the button that fires the next timer of a process, if it has one.
    fn of_timeout(
        challenge: &ChallengeView,
        process: &ProcessView,
        language: Language,
    ) -> Option<Self> {
        let timer = process.timers.iter().min_by_key(|timer| timer.due);
        let timer = TimerId::parse(&timer.filter(|_| challenge.accepts(Gesture::Timeout))?.id)?;

        let name = &process.name;
        Some(Self {
            process: process.id,
            text: say!(language, "Time out", "超时"),
            label: say!(language, "Time out {name}", "让 {name} 超时"),
            act: Action::Fire(timer).to_string(),
        })
    }

    /// Returns the button that delivers the messages which a guided challenge has for a process.
    fn of_batch(
        state: &PageState,
        view: &RunView,
        challenge: &ChallengeView,
        process: &ProcessView,
        language: Language,
    ) -> Option<Self> {
        let act = challenge.click_on(process.id).filter(|_| challenge.is_guided)?;
        let batch: Vec<_> = view.messages.iter().filter(|it| it.to == process.id).collect();
        let first = batch.first()?;
        if state.selection.pending_effects.contains(&Selection::Message(first.id.clone())) {
            return None;
        }

        let (name, title) = (&process.name, capitalize(&first.title));
        let text = match batch.len() {
            1 => say!(language, "Deliver {title}", "送达“{title}”"),
            count => say!(language, "Deliver {count} {title}s", "送达 {count} 条“{title}”"),
        };
        let label = say!(language, "{name}: {text}", "{name}：{text}");

        // On a phone, several long buttons would cover the labels of the processes.
        let text = match batch.len() {
            count @ 2.. if media::is_narrow_layout() => {
                say!(language, "Deliver {count}", "送达 {count} 条")
            }
            _ => text,
        };
        Some(Self { process: process.id, text, label, act: act.to_owned() })
    }

    fn render(self, page: &PageContext, pill: &SvgElement, is_hinted: bool) -> Html {
        let Self { process, label, act, .. } = self;
        let session = page.session.clone();
        let press = Callback::from(move |event: Event| {
            event.stop_propagation();
            event.prevent_default();
            session.apply_action_text(act.clone());
        });
        let onclick = press.reform(|event: MouseEvent| event.into());
        let onkeydown = move |event: KeyboardEvent| {
            if matches!(event.key().as_str(), "Enter" | " ") {
                press.emit(event.into());
            }
        };

        let class = classes!("stage-button", is_hinted.then_some("hinted"));
        html! {
            <g key={process} {class} role="button" tabindex="0" data-once="" aria-label={label} {onclick} {onkeydown}>
                { render_svg_element(pill) }
            </g>
        }
    }
}
