//! Text with code between backticks.

use bivalent_wire::words::sentence_case;
use yew::prelude::*;

/// Renders plain text, with the parts between pairs of backticks as code.
pub fn with_code(text: &str) -> Html {
    let count = text.matches('`').count();
    let part = |(nth, part): (usize, &str)| match nth % 2 {
        0 => html! { { part.to_owned() } },
        _ => html! { <code translate="no">{ part.to_owned() }</code> },
    };
    text.splitn(1 + count - count % 2, '`').enumerate().map(part).collect()
}

/// Renders an error. The engine's begin in lower case, because the command prints them after a prefix.
pub fn error_text(message: &str) -> Html {
    with_code(&sentence_case(message))
}
