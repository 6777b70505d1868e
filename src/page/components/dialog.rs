//! A modal dialog.

use super::sheet_head;
use crate::context::use_page_context;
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

/// True if an event targets the dialog itself. One on its content targets a child.
fn is_on_backdrop(event: &MouseEvent, dialog: &NodeRef) -> bool {
    dialog.get().is_some_and(|dialog| event.target_dyn_into() == Some(dialog))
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

    // A selection of text that is dragged past the edge also ends with a click on the dialog itself.
    let is_backdrop_pressed = use_mut_ref(|| false);
    let onmousedown = {
        let (node, is_backdrop_pressed) = (node.clone(), is_backdrop_pressed.clone());
        move |event: MouseEvent| *is_backdrop_pressed.borrow_mut() = is_on_backdrop(&event, &node)
    };
    let onclick = {
        let (node, onclose) = (node.clone(), props.onclose.clone());
        move |event: MouseEvent| {
            if is_backdrop_pressed.take() && is_on_backdrop(&event, &node) {
                onclose.emit(());
            }
        }
    };
    html! {
        <dialog ref={node} class={classes!("sheet", props.class.clone())} aria-label={props.title.clone()}
            onclose={props.onclose.reform(|_| ())} {onmousedown} {onclick}>
            <div class="sheet-body">
                { sheet_head(html! { <h2>{ &props.title }</h2> }, page.language, props.onclose.clone()) }
                { props.children.clone() }
            </div>
        </dialog>
    }
}
