//! A chronological list of the papers behind the protocols, each with a lesson or a run.

use super::data::catalog_notice;
use super::scenarios::{list_button, open_scenario};
use crate::components::quiet_line;
use crate::context::{PageContext, use_page_context};
use crate::platform::focus;
use crate::session::lesson;
use crate::state::address::LessonAddress;
use bivalent_wire::compact::CompactSort;
use bivalent_wire::navigation::catalog::PAPERS_ABOUT;
use bivalent_wire::{MilestoneTarget, MilestoneView};
use yew::prelude::*;

/// Lists the papers behind the protocols by year. Each entry opens a lesson or a run.
#[component]
pub fn PaperList() -> Html {
    let page = &use_page_context();
    let state = page.session.state();
    let Some(gallery) = &state.gallery else { return catalog_notice(page) };

    let mut stops: Vec<_> = gallery.all().flat_map(|one| &one.milestones).collect();
    stops.compact_sort_by_key(|stop| stop.year);
    html! {
        <div class="tour">
            { quiet_line(PAPERS_ABOUT.say(page.language)) }
            <ol class="plain lesson-list">{ for stops.into_iter().map(|stop| entry(page, stop)) }</ol>
        </div>
    }
}

fn entry(page: &PageContext, stop: &MilestoneView) -> Html {
    let MilestoneView { year, idea, paper, play } = stop.clone();
    let onclick = page.session.callback(move |session| match &play {
        MilestoneTarget::Lesson(name) => {
            let (id, part) = name.split_once('#').unwrap_or((name, ""));
            focus::close_open_dialog();
            lesson::open_lesson(session, LessonAddress::new(id, part));
        }
        MilestoneTarget::Link(link) => open_scenario(session, link),
    });
    let paper = html! { <span class="scenario-expect" lang="en">{ paper }</span> };
    html! { <li>{ list_button(&year.to_string(), &idea, paper, false, onclick) }</li> }
}
