//! Teaching: lessons, questions, exercises and worksheets.
//!
//! `authoring/` has the forms in which a teacher writes a question; `question/` shows it to a student.

mod attempt;
pub mod authoring;
pub mod comparison;
pub mod exercises;
pub mod lesson;
mod print;
pub mod proof_figure;
pub mod question;
mod worksheet;

use crate::components::on_text;
use yew::prelude::*;

/// The properties of a component that depends only on a task.
#[derive(PartialEq, Properties)]
pub struct TaskLinkProps {
    /// The scenario URL that encodes the task.
    pub link: String,
}

/// Renders secondary text whose changes screen readers announce.
fn status_line(text: &str) -> Html {
    html! { <p class="quiet" role="status">{ text }</p> }
}

/// Renders a warning that screen readers announce without interrupting.
fn warning_line(text: &str) -> Html {
    html! { <p class="warning" role="status">{ text }</p> }
}

/// Renders a labelled field for one line of text.
fn line_field(
    label: &str,
    text: &str,
    maxlength: Option<&'static str>,
    placeholder: Option<&'static str>,
    onedit: Callback<String>,
) -> Html {
    let oninput = on_text(move |text| onedit.emit(text));
    html! { <label class="ask-text">{ label }<input type="text" {maxlength} {placeholder} value={text.to_owned()} {oninput} /></label> }
}
