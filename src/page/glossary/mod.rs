//! Underlines the glossary's terms in a text, and explains the one that the user selects.

mod definition;
mod marking;

pub use definition::TermDefinition;

use crate::context::{PageContext, use_page_context};
use bivalent_draw::escape_markup;
use marking::{Marker, TERM_CLASS};
use yew::prelude::*;

/// Renders plain text with its terms underlined. The result must not be placed in a button or link.
pub fn text(page: &PageContext, text: &str) -> Html {
    if text.contains('`') {
        return crate::components::with_code(text);
    }
    let escaped = escape_markup(text);
    let marked = mark(page, &escaped);
    match marked.len() == escaped.len() {
        true => html! { { text.to_owned() } },
        false => Html::from_html_unchecked(marked.into()),
    }
}

#[derive(PartialEq, Properties)]
pub struct ProseProps {
    /// Trusted HTML, such as a lesson's.
    pub html: AttrValue,
}

/// A block of text with its terms underlined.
#[component]
pub fn Prose(props: &ProseProps) -> Html {
    let marked = mark(&use_page_context(), &props.html);
    html! { <div class="prose">{ Html::from_html_unchecked(marked.into()) }</div> }
}

fn mark(page: &PageContext, html: &str) -> String {
    let state = page.session.state();
    let subjects = [
        state.lesson_subject().map(|algorithm| algorithm.name.as_str()),
        state.run_view().map(|view| view.protocol.as_str()),
    ];
    let words = html.to_ascii_lowercase();
    let is_about =
        |algorithm: &str| subjects.contains(&Some(algorithm)) || words.contains(algorithm);
    Marker::new(page.catalog.as_ref().map_or(&[], |catalog| &catalog.terms), is_about).mark(html)
}
