//! The parts of a figure that the embed, the simple screen and the workbench share.

pub mod evidence;
pub mod faults;
pub mod picture;
pub mod playback;
pub mod shared;
pub mod story;
pub mod what_ifs;

use crate::components::icons;
use bivalent_wire::VerdictStatus;
use yew::prelude::*;

/// A property by name, with the icon of its verdict.
pub fn verdict_chip((status, text): (VerdictStatus, String)) -> Html {
    html! {
        <span class={format!("figure-verdict is-{status}")}>{ icons::verdict(status) }<span>{ text }{ " " }</span></span>
    }
}
