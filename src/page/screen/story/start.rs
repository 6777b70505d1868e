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
        let (figure, is_shared) = (state.open_figure(), session.address_asks_for_story());
        let is_written = figure.tells_a_story() || figure.to.is_some();
        // A written story has its own end, unless its link names none.
        let has_what_ifs = figure.what_ifs.as_ref().is_some_and(|all| !all.is_empty());
        let is_open_ended = view.target == 0 && figure.to.is_none() && !has_what_ifs;
        // Any other ends at its `at`. Only older links ask to play on, with `?story=1`.
        let is_unfinished = if is_written { is_open_ended } else { is_shared || view.target == 0 };
        let plays_on = is_unfinished && Story::has_actions(view);
        Self {
            link: Some(view.link.clone()),
            end: (!plays_on).then(|| state.figure_end(&figure)),
            shows_poster: is_shared || figure.title.is_some() || plays_on && view.step == 0,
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
