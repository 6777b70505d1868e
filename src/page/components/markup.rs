//! Small pieces of markup that many views have. Each `html!` element adds to the page's download, so
//! they are written once.

use yew::prelude::*;

/// Renders a paragraph of secondary text.
pub fn quiet_line(text: &str) -> Html {
    html! { <p class="quiet">{ text }</p> }
}

/// Renders secondary text within a line.
pub fn quiet_span(text: &str) -> Html {
    html! { <span class="quiet">{ text }</span> }
}

/// Renders text that only screen readers get.
pub fn hidden_span(text: &str) -> Html {
    html! { <span class="hidden">{ text }</span> }
}

/// Renders a warning that screen readers announce at once.
pub fn alert_line(text: &str) -> Html {
    html! { <p class="warning" role="alert">{ text }</p> }
}

/// Renders a list without bullets.
pub fn plain_list(items: Html) -> Html {
    html! { <ul class="plain">{ items }</ul> }
}

pub fn subheading(text: &str) -> Html {
    html! { <h3>{ text }</h3> }
}

pub fn column_heading(text: &str) -> Html {
    html! { <th scope="col">{ text }</th> }
}

/// Renders a table's row that consists of a heading and texts.
pub fn table_row(heading: Html, cells: &[String]) -> Html {
    html! { <tr><th scope="row">{ heading }</th>{ for cells.iter().map(|cell| html! { <td>{ cell }</td> }) }</tr> }
}

/// Renders a form's field after its label, which a style sheet places.
pub fn labelled_field(label: &str, field: Html) -> Html {
    html! { <label><span>{ label }</span>{ field }</label> }
}

/// Renders a form's field on one line with its label.
pub fn inline_field(label: &str, field: Html) -> Html {
    html! { <label>{ label }{ " " }{ field }</label> }
}
