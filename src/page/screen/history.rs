//! The card of a history of operations, in a challenge or with the buttons that edit it.

use super::card::{Card, picture};
use super::challenge::ChallengeBar;
use super::heading;
use super::title_tools::TitleTools;
use crate::components::sentence::Sentence;
use crate::components::{ACTIONS, icon_button, icons, labelled, on_set, plain_button};
use crate::context::use_page_context;
use crate::figure::verdict_chip;
use crate::history::{
    DRAG_HINT, Editor, InitialField, ORDER_HINT, challenge_board, initial_state_text, legend,
    use_editor, verdict_word,
};
use crate::state::{IdentityRc, PageState};
use crate::texts;
use bivalent_wire::words::{Phrase, capitalize};
use bivalent_wire::{
    ChallengeView, Command, ConsistencyVerdictView, HistoryView, VerdictStatus, phrase, say,
};
use yew::prelude::*;

const CLOSE: Phrase = phrase!("Close the form", "关闭表单");

/// Renders the simple screen of a history.
pub(super) fn screen(state: &PageState, view: &IdentityRc<HistoryView>) -> Html {
    let (title, card) = match state.open_challenge() {
        Some(open) => {
            (heading(&open.premise, &open.title, state.language), challenge_card(state, view, open))
        }
        None => (
            heading(&view.title, "", state.language),
            html! { <HistoryCard state={state.clone()} view={view.clone()} /> },
        ),
    };
    html! {
        <main class="screen">
            <div class="screen-head">{ title }<TitleTools state={state.clone()} /></div>
            { card }
        </main>
    }
}

/// Renders the card of a challenge. Its verdicts are no buttons, because their reasons would give
/// the answer.
pub(super) fn challenge_card(
    state: &PageState,
    view: &IdentityRc<HistoryView>,
    open: &ChallengeView,
) -> Html {
    let chip = |verdict: &ConsistencyVerdictView| {
        let (model, language) = (&verdict.title, state.language);
        let word = verdict_word(verdict.status).say(language);
        verdict_chip((verdict.status, say!(language, "{model}: {word}", "{model}：{word}")))
    };
    let is_shown = |verdict: &&ConsistencyVerdictView| {
        state.core_properties().is_none_or(|names| names.contains(&verdict.name))
    };
    let card = Card {
        tools: crate::run::legend::legend(open, false, state.language),
        properties: view.properties.iter().filter(is_shown).map(chip).collect(),
        pictures: picture(challenge_board(state, view, open), false),
        sentence: html! { <ChallengeBar state={state.clone()} /> },
        ..Card::default()
    };
    html! { <div class="history-card">{ card.render() }</div> }
}

#[derive(PartialEq, Properties)]
pub struct HistoryCardProps {
    pub state: PageState,
    pub view: IdentityRc<HistoryView>,
}

#[component]
pub fn HistoryCard(HistoryCardProps { state, view }: &HistoryCardProps) -> Html {
    let page = &use_page_context();
    let language = page.language;
    let waits = state.course.has_unanswered_question() || state.course.awaits_prediction();
    let editor = &use_editor(view.clone(), waits);

    let close = icon_button(icons::close(), CLOSE.say(language), on_set(&editor.chosen, None));
    let undo = labelled(icons::undo(), texts::UNDO_LABEL.say(language));
    let verdicts = view.properties.iter().map(|verdict| verdict_button(state, editor, verdict));
    let card = Card {
        // A history cannot be changed before its question is answered.
        tools: html! { if !state.course.has_unanswered_question() { <p class="history-hint">{ DRAG_HINT.say(language) }</p> } },
        properties: html! {
            if !waits {
                <section class="verdicts" aria-label={texts::PROPERTIES_TITLE.say(language)}>
                    <ul class="plain">{ for verdicts }</ul>
                </section>
            }
        },
        pictures: picture(editor.board(true), false),
        sentence: sentence(state, editor),
        track: html! {
            if let Some(form) = editor.form() {
                { form }{ close }
            } else if view.asks_for_initial {
                <InitialField text={view.initial_text.clone()} />
            }
        },
        ..Card::default()
    };

    html! {
        <div class="history-card">
            { card.render() }
            if !waits {
                <div class="screen-actions" role="group" aria-label={ACTIONS.say(language)}>
                    { editor.buttons(page, "button move") }
                    { plain_button("button history-undo", undo, view.can_undo, page.session.on_command(Command::Undo)) }
                </div>
            }
        </div>
    }
}

/// Renders a consistency model with its verdict. A click makes the picture and the sentence explain it.
fn verdict_button(state: &PageState, editor: &Editor, verdict: &ConsistencyVerdictView) -> Html {
    let status = verdict.status;
    let word = classes!(
        "verdict-word",
        format!("verdict-{status}"),
        (status == VerdictStatus::Holds).then_some("hidden")
    );
    html! {
        <li class="lane" key={verdict.name.clone()}>
            <button type="button" class="lane-head" aria-pressed={editor.explains(verdict).to_string()} onclick={editor.explain(verdict)}>
                { icons::verdict(status) }
                <span class="lane-title">{ &verdict.title }</span>
                <span class={word}>{ verdict_word(status).say(state.language) }</span>
            </button>
        </li>
    }
}

/// Renders the reason for the verdict that the picture explains, above what helps to read the picture.
fn sentence(state: &PageState, editor: &Editor) -> Html {
    let (view, language) = (&editor.view, state.language);
    let verdict = editor.explained();
    let headline = verdict.map_or_default(|it| capitalize(&it.why));

    // The description of a built-in history could give away an answer.
    let may_describe = view.scenario.is_some() && !state.is_reading();
    let text = if editor.is_picking() {
        ORDER_HINT.say(language).to_owned()
    } else if may_describe || view.is_excerpt {
        view.about.clone()
    } else {
        let legend = verdict.and_then(|verdict| legend(view, verdict));
        initial_state_text(view, language) + legend.map_or("", |it| it.say(language))
    };
    html! { <Sentence {headline} {text} is_stacked={verdict.is_some()} /> }
}
