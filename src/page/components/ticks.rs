//! Checkboxes for selecting processes.

use std::collections::BTreeSet;
use yew::prelude::*;

/// The ids of the checked processes.
pub type CheckedProcesses = BTreeSet<u32>;

/// Renders a checkbox that adds `process` to the set `ticked` or removes it.
pub fn process_checkbox(
    ticked: &UseStateHandle<CheckedProcesses>,
    process: u32,
    name: &str,
) -> Html {
    let checked = ticked.contains(&process);
    let ticked = ticked.clone();
    let onchange = Callback::from(move |_: Event| {
        let mut now = (*ticked).clone();
        if !now.remove(&process) {
            now.insert(process);
        }
        ticked.set(now);
    });
    html! {
        <label class="tick">
            <input type="checkbox" {checked} {onchange} /><span>{ name.to_owned() }</span>
        </label>
    }
}
