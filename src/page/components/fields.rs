//! A table of the names and values of state variables.

use super::{hidden_span, optional_badge, quiet_line};
use crate::texts;
use bivalent_wire::StateField;
use bivalent_wire::phrase;
use bivalent_wire::words::{Language, Phrase};
use yew::prelude::*;

const BEFORE: Phrase = phrase!("before:", "之前：");
const NOW: Phrase = phrase!("now:", "现在：");

/// Labelled values in two columns. Values that changed in this step are marked and show their
/// previous value.
pub fn state_fields(fields: &[StateField], language: Language) -> Html {
    if fields.is_empty() {
        return quiet_line(texts::EMPTY_STATE_TEXT.say(language));
    }
    html! { <dl class="fields">{ for fields.iter().map(|field| row(field, language)) }</dl> }
}

fn row(field: &StateField, language: Language) -> Html {
    html! {
        <div class={classes!("field", field.changed.then_some("changed"))}>
            <dt>{ &field.title }</dt>
            <dd>
                if let Some(was) = &field.was {
                    { hidden_span(BEFORE.say(language)) }
                    <span class="was">{ was }</span>
                    <span aria-hidden="true">{ " → " }</span>
                    { hidden_span(NOW.say(language)) }
                }
                { optional_badge(field.mark) }
                <span>{ &field.value }</span>
                if field.changed && field.was.is_none() {
                    <span class="changed-word">{ texts::FIELD_CHANGED_LABEL.say(language) }</span>
                }
            </dd>
        </div>
    }
}
