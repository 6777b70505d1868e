//! Form fields shared by all kinds of question.

use crate::components::{LinkField, on_text};
use crate::course::exercises::{AddToWorksheet, local_address_notice};
use crate::course::status_line;
use crate::platform::location;
use crate::share::ShareTarget;
use bivalent_wire::phrase;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{MAX_QUESTION_TEXT, Question};
use yew::prelude::*;

pub const OPTIONAL_PLACEHOLDER: Phrase = phrase!("optional", "可以留空");
const SIGNED: Phrase = phrase!("Solutions include a name", "解答需要署名");
const SIGNED_WITH: Phrase = phrase!("Label of the name field", "姓名栏的标签");
const SIGNED_DEFAULT: Phrase = phrase!("Your student number", "你的学号");

/// The textarea for the text of the question or task.
pub fn text_field(title: &str, text: &str, example: &str, oninput: Callback<String>) -> Html {
    let oninput = on_input_value(oninput);
    html! {
        <label class="ask-text">
            { title.to_owned() }
            <textarea rows="2" maxlength={MAX_QUESTION_TEXT.to_string()} placeholder={example.to_owned()}
                value={text.to_owned()} {oninput} />
        </label>
    }
}

/// Returns a callback that updates the form's draft by calling `set` with the draft and the
/// callback's argument.
pub fn update_draft_callback<D: Clone + 'static, T>(
    draft: &UseStateHandle<D>,
    set: impl Fn(&mut D, T) + 'static,
) -> Callback<T> {
    let draft = draft.clone();
    Callback::from(move |value| {
        let mut changed = (*draft).clone();
        set(&mut changed, value);
        draft.set(changed);
    })
}

/// Wraps `then` in an input event handler that passes it the field's value.
pub fn on_input_value(then: Callback<String>) -> Callback<InputEvent> {
    on_text(move |text| then.emit(text))
}

/// A labelled checkbox.
pub fn checkbox(title: &str, is_on: bool, onset: Callback<bool>) -> Html {
    let onchange = Callback::from(move |_: Event| onset.emit(!is_on));
    html! {
        <label class="choice">
            <input type="checkbox" checked={is_on} {onchange} />{ title.to_owned() }
        </label>
    }
}

/// Renders the checkbox that requires students to sign their solutions, and the field for the label
/// that they will see.
pub fn signature_option(
    language: Language,
    signed: Option<&String>,
    onset: Callback<Option<String>>,
) -> Html {
    let onsign =
        onset.reform(move |is_on: bool| is_on.then(|| SIGNED_DEFAULT.say(language).to_owned()));
    html! {
        <>
            { checkbox(SIGNED.say(language), signed.is_some(), onsign) }
            if let Some(label) = signed {
                <input type="text" maxlength="100" aria-label={SIGNED_WITH.say(language)} value={label.clone()}
                    oninput={on_input_value(onset.reform(Some))} />
            }
        </>
    }
}

/// Renders the shareable URL that contains the question, or the message `missing` if the question
/// is incomplete.
pub fn render_question_url(
    given: &ShareTarget,
    question: Question,
    start: &str,
    missing: Phrase,
    language: Language,
) -> Html {
    match question.in_link(start) {
        Some(link) => html! {
            <>
                <LinkField title={given.title.clone()} address={location::page_url() + &link} />
                { local_address_notice(language) }
                <AddToWorksheet {link} />
            </>
        },
        None => status_line(missing.say(language)),
    }
}
