//! A chronological list of the papers behind the protocols, each with a lesson or a run.

use super::scenarios::{list_button, open_scenario};
use crate::context::PageContext;
use crate::platform::browser;
use crate::session::lesson;
use bivalent_wire::compact::CompactSort;
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
use bivalent_wire::{Gallery, MilestoneTarget, MilestoneView};
use yew::prelude::*;

const TITLE: Phrase = phrase!("The field, paper by paper", "从论文看这个领域的历史");

/// Lists the papers behind the protocols by year. Each entry opens a lesson or a run.
pub fn paper_list(page: &PageContext, gallery: &Gallery) -> Html {
    let mut stops: Vec<_> = gallery.all().flat_map(|one| &one.milestones).collect();
    stops.compact_sort_by_key(|stop| stop.year);
    html! {
        <section class="tour">
            <h3>{ TITLE.say(page.language) }</h3>
            <ol class="plain lesson-list">{ for stops.into_iter().map(|stop| entry(page, stop)) }</ol>
        </section>
    }
}

fn entry(page: &PageContext, stop: &MilestoneView) -> Html {
    let MilestoneView { year, idea, paper, play } = stop.clone();
    let session = page.session.clone();
    let onclick = Callback::from(move |_: MouseEvent| match &play {
        MilestoneTarget::Lesson(name) => {
            browser::close_open_dialog();
            lesson::open_lesson(&session, name, 0);
        }
        MilestoneTarget::Link(link) => open_scenario(&session, link),
    });
    let paper = html! { <span class="scenario-expect" lang="en">{ paper }</span> };
    html! { <li>{ list_button(&year.to_string(), &idea, paper, false, onclick) }</li> }
}
