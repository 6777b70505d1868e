//! A button that opens a small form or menu beside it.

use super::on_escape;
use crate::platform::{focus, media};
use wasm_bindgen::JsCast;
use web_sys::Node;
use yew::prelude::*;

/// The selectors of the control that gets the focus.
const FIRST: &str = ".popover :is(select, input, button, .top-tab)";
const FIRST_BY_TOUCH: &str =
    ".popover :is(select, input:not([type=search]), summary, button, .top-tab)";

#[derive(PartialEq, Properties)]
pub struct PopoverProps {
    pub icon: Html,
    pub label: AttrValue,
    /// The classes of the button.
    pub class: &'static str,
    pub is_open: bool,
    /// True if a click currently acts at once and opens nothing.
    #[prop_or_default]
    pub is_direct: bool,
    /// True if the button is the tab of the present screen.
    #[prop_or_default]
    pub is_current: bool,
    /// Called with true to open the popover and with false to close it.
    pub ontoggle: Callback<bool>,
    pub children: Html,
}

/// A popover that takes the focus. It closes on Escape, on a click outside, and when the focus
/// leaves it.
#[component]
pub fn Popover(props: &PopoverProps) -> Html {
    let root = use_node_ref();
    let button = use_node_ref();
    use_effect_with(props.is_open, {
        let button = button.clone();
        move |is_open| {
            let was_open = *is_open;
            if was_open {
                // On a touch screen, the keyboard would cover the list below a filter.
                let first = if media::has_coarse_pointer() { FIRST_BY_TOUCH } else { FIRST };
                focus::focus(first);
            }
            move || {
                if let (true, Some(button)) = (was_open && focus::is_focus_lost(), button.cast()) {
                    focus::focus_on(&button);
                }
            }
        }
    });
    let is_open = props.is_open;
    let onkeydown = on_escape(is_open, props.ontoggle.reform(|()| false));
    let onfocusout = {
        let (root, ontoggle) = (root.clone(), props.ontoggle.clone());
        move |event: FocusEvent| {
            let next = event.related_target().and_then(|next| next.dyn_into::<Node>().ok());
            let is_left =
                root.get().zip(next).is_some_and(|(root, next)| !root.contains(Some(&next)));
            if is_open && is_left {
                ontoggle.emit(false);
            }
        }
    };
    let toggle = props.ontoggle.reform(move |_: MouseEvent| !is_open);
    html! {
        <div ref={root} class="popover-anchor" {onkeydown} {onfocusout}>
            <button ref={button} type="button" class={props.class} aria-haspopup={(!props.is_direct).then_some("dialog")}
                aria-expanded={(!props.is_direct).then(|| is_open.to_string())} aria-current={props.is_current.then_some("page")} onclick={toggle.clone()}>
                { props.icon.clone() }<span>{ &props.label }</span>
            </button>
            if is_open {
                <div class="popover-backdrop" onclick={toggle} />
                // Safari gives the focus of a pressed button to its nearest focusable ancestor.
                <div class="menu popover" role="dialog" tabindex="-1" aria-label={props.label.clone()}>
                    { props.children.clone() }
                </div>
            }
        </div>
    }
}
