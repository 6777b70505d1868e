//! Asks the engine for the story of a run.

use crate::context::PageContext;
use crate::state::IdentityRc;
use bivalent_wire::{Answer, Command, Story};
use yew::prelude::*;

/// Returns the story of the run at `link`, up to step `end` or else to its outcome. After a change,
/// the previous story stays until the engine has answered.
#[hook]
pub fn use_story(
    page: &PageContext,
    link: Option<String>,
    end: Option<u32>,
) -> Option<IdentityRc<Story>> {
    let page = page.clone();
    let story = use_state_eq(|| None);
    let set_story = story.setter();
    use_effect_with((link, end, page.language), move |(link, ..)| {
        let Some(link) = link.clone() else { return set_story.set(None) };
        page.session.send_request_then(Command::Story { link, end }, move |_, answer| {
            if let Answer::Story(story) = answer {
                set_story.set(Some(IdentityRc::new((**story).clone())));
            }
        });
    });
    (*story).clone()
}
