//! Gets the story of the link with which a reader arrived, and goes to its first picture.

use crate::context::PageContext;
use crate::figure::story::use_story;
use crate::session::SessionHandle;
use crate::state::{IdentityRc, PageState};
use bivalent_wire::{Command, Story};
use yew::prelude::*;

/// The run as it was opened. Playback and what-ifs then change the open link.
#[derive(Default)]
struct Arrival {
    link: Option<String>,
    /// The last step; `None` for that of the outcome.
    end: Option<u32>,
    /// True if the story opens at its poster instead of the link's step.
    shows_poster: bool,
}

impl Arrival {
    fn of(session: &SessionHandle, state: &PageState) -> Self {
        let Some(view) = state.run_view() else { return Self::default() };
        let (figure, asks_for_story) = (state.open_figure(), session.address_asks_for_story());
        let has_outcome = Story::has_actions(view) && figure.to.is_none();
        // Only older links ask to play on beyond their step, with `?story=1`.
        let plays_on = asks_for_story && has_outcome && !figure.tells_a_story();
        Self {
            link: Some(view.link.clone()),
            end: (!plays_on).then_some(view.ends.shared),
            shows_poster: asks_for_story || figure.title.is_some() || has_outcome && view.step == 0,
        }
    }
}

/// Returns the story of the original run, once the engine has answered.
#[hook]
pub fn use_original_story(page: &PageContext, state: &PageState) -> Option<IdentityRc<Story>> {
    let session = &page.session;
    let arrival = use_memo((), |()| Arrival::of(session, state));
    let story = use_story(page, arrival.link.clone(), arrival.end);
    let is_first = use_mut_ref(|| true);
    use_effect_with((session.clone(), story.clone()), move |(session, story)| {
        session.pause();
        let state = session.state();
        let Some((story, view)) = story.as_ref().zip(state.run_view()) else { return };
        let end = state.figure.alternative().map_or(story.end, |alternative| alternative.end);
        let shows_poster = is_first.replace(false) && arrival.shows_poster;
        // The picture needs the whole run.
        for step in [end, if shows_poster { story.poster } else { view.step }] {
            session.send_request(Command::Seek { step });
        }
    });
    story
}
