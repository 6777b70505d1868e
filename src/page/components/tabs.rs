//! A tab bar.

use crate::platform::focus;
use web_sys::HtmlElement;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct TabsProps {
    /// The accessible name of the tab bar.
    pub label: AttrValue,
    pub words: Vec<AttrValue>,
    /// The index of the active tab.
    pub open: usize,
    /// Called with the index of the tab that the user selects.
    pub onopen: Callback<usize>,
}

/// A row of tabs that the arrow keys can navigate.
#[component]
pub fn Tabs(props: &TabsProps) -> Html {
    let row = use_node_ref();
    let onkeydown = {
        let row = row.clone();
        let open = props.open;
        let count = props.words.len();
        let onopen = props.onopen.clone();
        Callback::from(move |event: KeyboardEvent| {
            let to = match event.key().as_str() {
                "ArrowRight" => (open + 1) % count,
                "ArrowLeft" => (open + count - 1) % count,
                "Home" => 0,
                "End" => count - 1,
                _ => return,
            };
            event.prevent_default();
            onopen.emit(to);
            let row = row.cast::<HtmlElement>();
            let tab = row.and_then(|row| row.children().item(to as u32));
            if let Some(tab) = tab {
                focus::focus_on(&tab);
            }
        })
    };
    let tab = |(index, word): (usize, &AttrValue)| {
        let onclick = props.onopen.reform(move |_| index);
        let open = index == props.open;
        html! {
            <button type="button" role="tab" class="tab" aria-selected={open.to_string()}
                tabindex={if open { "0" } else { "-1" }} {onclick}>{ word }</button>
        }
    };
    html! {
        <div ref={row} class="tab-row" role="tablist" aria-label={props.label.clone()} {onkeydown}>
            { for props.words.iter().enumerate().map(tab) }
        </div>
    }
}
