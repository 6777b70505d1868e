//! A modal dialog.

use super::button::IconButton;
use super::icons;
use crate::context::use_page_context;
use crate::texts;
use web_sys::HtmlDialogElement;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct DialogProps {
    pub title: AttrValue,
    #[prop_or_default]
    pub class: Classes,
    pub children: Html,
    pub onclose: Callback<()>,
}

/// A native modal `<dialog>`, which traps the focus and closes on Escape.
#[component]
pub fn Dialog(props: &DialogProps) -> Html {
    let page = &use_page_context();
    let node = use_node_ref();
    use_effect_with(node.clone(), |node| {
        if let Some(dialog) = node.cast::<HtmlDialogElement>() {
            // This fails only if the dialog is already open.
            let _ = dialog.show_modal();
        }
        let node = node.clone();
        // Closing the dialog before it is removed restores the previous focus.
        move || {
            if let Some(dialog) = node.cast::<HtmlDialogElement>() {
                dialog.close();
            }
        }
    });
    let onclick = {
        let node = node.clone();
        let onclose = props.onclose.clone();
        Callback::from(move |event: MouseEvent| {
            // A click on the backdrop targets the dialog itself, and a click on the content targets
            // a child.
            let dialog = node.cast::<web_sys::Node>();
            if dialog.is_some() && event.target_dyn_into::<web_sys::Node>() == dialog {
                onclose.emit(());
            }
        })
    };
    html! {
        <dialog ref={node} class={classes!("sheet", props.class.clone())} aria-label={props.title.clone()}
            onclose={props.onclose.reform(|_| ())} {onclick}>
            <div class="sheet-body">
                <header class="sheet-head">
                    <h2>{ &props.title }</h2>
                    <IconButton icon={icons::close()} label={texts::CLOSE_LABEL.say(page.language)}
                        key_hint="Esc" onclick={props.onclose.clone()} />
                </header>
                { props.children.clone() }
            </div>
        </dialog>
    }
}
