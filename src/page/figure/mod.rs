//! The parts of a figure that the embed, the story page and the workbench share.

pub mod picture;
pub mod playback;
pub mod what_ifs;

use crate::components::icons;
use crate::state::PageState;
use bivalent_wire::figure::Figure;
use bivalent_wire::{RunView, VerdictStatus};
use yew::prelude::*;

/// A property by name, with the icon of its verdict.
pub fn verdict_chip((status, text): (VerdictStatus, String)) -> Html {
    html! {
        <span class={format!("figure-verdict is-{status}")}>{ icons::verdict(status) }<span>{ text }{ " " }</span></span>
    }
}

/// Returns the verdicts that a figure shows for its run, or for the open what-if.
pub fn run_verdicts(
    state: &PageState,
    figure: &Figure,
    run: &RunView,
) -> Vec<(VerdictStatus, String)> {
    let mut verdicts = figure.verdicts(&run.lanes, &run.main_properties, state.language);
    if let Some(alternative) = state.figure.alternative() {
        alternative.withhold_ticks(&mut verdicts);
    }
    verdicts
}
