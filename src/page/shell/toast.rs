//! A transient error message.

use crate::components::{error_text, icon_button, icons};
use crate::context::use_page_context;
use crate::manual::{ManualPage, manual_links};
use crate::state::{PageAction, PageState};
use crate::texts;
use yew::prelude::*;

/// Renders the transient error notification, if there is one.
pub fn render_error_toast(state: &PageState) -> Html {
    let Some((number, message)) = state.toast.clone() else { return html! {} };
    html! { <Toast {number} {message} help={state.toast_help} /> }
}

#[derive(PartialEq, Properties)]
struct ToastProps {
    number: u32,
    message: AttrValue,
    help: Option<ManualPage>,
}

#[component]
fn Toast(props: &ToastProps) -> Html {
    let page = &use_page_context();
    use_effect_with((page.session.clone(), props.number), |(session, number)| {
        session.dismiss_toast_later(*number);
    });
    let number = props.number;
    let onclick =
        page.session.callback(move |session| session.dispatch(PageAction::DismissToast(number)));
    html! {
        <div class="toast" role="alert">
            <div>
                <p>{ error_text(&props.message) }</p>
                { manual_links(props.help.as_slice(), page.language) }
            </div>
            { icon_button(icons::close(), texts::CLOSE_LABEL.say(page.language), onclick) }
        </div>
    }
}
