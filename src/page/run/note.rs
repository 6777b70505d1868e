//! The dialog for the user's notes on steps. Notes are stored in the scenario URL.

use crate::components::{
    ViewProps, on_form_submit, plain_list, subheading, text_button, use_field_value,
};
use crate::context::{PageContext, use_page_context};
use crate::state::LayoutAction;
use crate::texts;
use bivalent_wire::phrase;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{RunView, StepNote};
use yew::prelude::*;

/// The maximum length of a note, in characters.
const MAX_NOTE_CHARS: &str = "500";

const ABOUT: Phrase =
    phrase!("Anyone who opens the link sees it at this step.", "打开链接的人会在这一步看到它。");
const SAVE: Phrase = phrase!("Save", "保存");
const REMOVE: Phrase = phrase!("Remove", "删除");
const OTHERS: Phrase = phrase!("All notes of this run", "这次运行的全部备注");

/// Edits the note on the current step and lists all notes of the run.
#[component]
pub fn NoteForm(props: &ViewProps) -> Html {
    let page = &use_page_context();
    let language = page.language;
    let view = &props.view;
    let here = view.notes.iter().find(|note| note.step == view.step);
    let text = use_field_value(here.map_or_default(|note| note.text.clone()));
    let session = page.session.clone();
    let onsubmit = on_form_submit([&text], move |[text]| {
        session.set_note(&text);
        session.dispatch(LayoutAction::Close);
    });
    let onremove = page.session.callback(move |session| {
        session.set_note("");
        session.dispatch(LayoutAction::Close);
    });
    html! {
        <form class="note-form" {onsubmit}>
            <label for="note-text">{ texts::format_step_number(language, view.step) }</label>
            <textarea id="note-text" ref={text} rows="4" maxlength={MAX_NOTE_CHARS} autofocus=true
                aria-describedby="note-about" />
            <p class="quiet" id="note-about">{ ABOUT.say(language) }</p>
            <div class="buttons">
                <button class="button primary">{ SAVE.say(language) }</button>
                if here.is_some() {
                    { text_button("button", REMOVE.say(language), onremove) }
                }
            </div>
            if !view.notes.is_empty() {
                { subheading(OTHERS.say(language)) }
                { plain_list(view.notes.iter().map(|note| row(page, note)).collect()) }
            }
        </form>
    }
}

fn row(page: &PageContext, note: &StepNote) -> Html {
    let step = note.step;
    let onclick = page.session.callback(move |session| {
        session.dispatch(LayoutAction::Close);
        session.seek(step);
    });
    step_row(page.language, step, Some(note.text.clone()), onclick)
}

/// Renders a step as an item of a list: its number and a text.
pub(super) fn step_row(
    language: Language,
    step: u32,
    text: Option<String>,
    onclick: Callback<MouseEvent>,
) -> Html {
    html! {
        <li key={step}>
            <button type="button" class="row told" {onclick}>
                <span class="event-step">{ texts::format_step_number(language, step) }</span>
                <span>{ text }</span>
            </button>
        </li>
    }
}

/// Renders the notes on a step.
pub(super) fn step_notes(view: &RunView, step: u32, language: Language) -> Html {
    let notes = view.notes.iter().filter(|note| note.step == step);
    html! { for note in notes { <p class="note"><b>{ texts::NOTE_LABEL.say(language) }</b>{ " " }{ &note.text }</p> } }
}
