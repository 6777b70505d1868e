//! A table of the names and values of state variables.

use super::mark::ValueBadge;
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
        return html! { <p class="quiet">{ texts::EMPTY_STATE_TEXT.say(language) }</p> };
    }
    html! { <dl class="fields">{ for fields.iter().map(|field| row(field, language)) }</dl> }
}

fn row(field: &StateField, language: Language) -> Html {
    html! {
        <div class={classes!("field", field.changed.then_some("changed"))}>
            <dt>{ &field.title }</dt>
            <dd>
                if let Some(was) = &field.was {
                    <span class="hidden">{ BEFORE.say(language) }</span>
                    <span class="was">{ was }</span>
                    <span aria-hidden="true">{ " → " }</span>
                    <span class="hidden">{ NOW.say(language) }</span>
                }
                if let Some(value) = field.mark { <ValueBadge {value} /> }
                <span>{ &field.value }</span>
                if field.changed && field.was.is_none() {
                    <span class="changed-word">{ texts::FIELD_CHANGED_LABEL.say(language) }</span>
                }
            </dd>
        </div>
    }
}
