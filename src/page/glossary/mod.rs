//! Underlines the glossary's terms in a text, and explains the one that the user selects.

mod definition;
mod marking;

pub use definition::TermDefinition;

use crate::context::PageContext;
use marking::{Marker, TERM_CLASS};
use yew::prelude::*;

/// Renders plain text with its terms underlined. The result must not be placed in a button or link.
pub fn text(page: &PageContext, text: &str) -> Html {
    let escaped = text.replace('&', "&amp;").replace('<', "&lt;");
    let marked = mark(page, &escaped);
    match marked.len() == escaped.len() {
        true => html! { { text.to_owned() } },
        false => Html::from_html_unchecked(marked.into()),
    }
}

/// Renders trusted HTML, such as a lesson's, with its terms underlined.
pub fn html(page: &PageContext, html: &str) -> Html {
    Html::from_html_unchecked(mark(page, html).into())
}

fn mark(page: &PageContext, html: &str) -> String {
    Marker::new(page.catalog.as_ref().map_or(&[], |catalog| &catalog.terms)).mark(html)
}
