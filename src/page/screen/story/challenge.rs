//! The parts of a story whose address names the challenge that its run comes from.

use crate::components::session_button;
use crate::context::{PageContext, use_page_context};
use crate::platform::browser;
use crate::platform::client::WorkerConnection;
use crate::session::SessionHandle;
use crate::state::address::EXERCISE;
use crate::state::outcome::challenge_in;
use bivalent_wire::words::Phrase;
use bivalent_wire::{Answer, Command, Ladder, phrase, say};
use yew::prelude::*;

const SENDERS_MOVES: Phrase = phrase!("These are the sender's moves.", "这些是分享者的操作。");
const TRY_CHALLENGE: Phrase = phrase!("Try the challenge yourself", "自己试试这个挑战");

/// The challenge that a story leads to.
#[derive(Clone, PartialEq, Properties)]
pub struct StoryChallenge {
    ladder: Ladder,
    index: usize,
}

impl StoryChallenge {
    /// Returns the challenge that the address names.
    pub fn addressed(page: &PageContext) -> Option<Self> {
        let name = browser::query_parameter(EXERCISE)?;
        let (ladder, index) = page.catalog.as_ref()?.challenge(&name)?;
        Some(Self { ladder: ladder.clone(), index })
    }

    /// Returns the challenge's goal.
    pub fn title(&self) -> &str {
        &self.ladder.steps[self.index].title
    }

    /// Renders the button that starts the challenge.
    pub fn invitation(self, page: &PageContext) -> Html {
        let label = TRY_CHALLENGE.say(page.language);
        let start =
            move |session: &SessionHandle| session.start_challenge(&self.ladder, self.index);
        html! { <p class="story-challenge">{ session_button(&page.session, "button primary", label.into(), start) }</p> }
    }
}

/// The line that says whose moves a story shows, and whether they solve the challenge.
#[component]
pub fn Attribution(challenge: &StoryChallenge) -> Html {
    let language = use_page_context().language;
    let is_win = use_state_eq(|| false);
    let set_is_win = is_win.setter();

    // Another worker judges the run, so that the open one has no challenge, and earns no star.
    use_effect_with((challenge.ladder.name.clone(), challenge.index), move |(ladder, index)| {
        let link = Some(browser::url_fragment());
        let judge = Command::Challenge { ladder: ladder.clone(), index: *index as u32, link };
        let engine = WorkerConnection::for_commands(language, vec![judge], move |answer| {
            let Ok(answer) = answer else { return };
            let step = if let Answer::View(view) = &answer { view.step } else { 0 };
            let verdict = challenge_in(&answer).and_then(|challenge| challenge.verdict.as_ref());
            set_is_win.set(verdict.is_some_and(|it| it.is_solved && it.step <= step));
        });
        move || drop(engine)
    });

    let goal = challenge.title().trim_end_matches(['.', '。']);
    let text = if *is_win {
        say!(
            language,
            "These are the sender's moves. They solve the challenge “{goal}”.",
            "这些是分享者的操作，它们完成了挑战“{goal}”。"
        )
    } else {
        SENDERS_MOVES.say(language).to_owned()
    };
    html! { <p class="screen-about">{ text }</p> }
}
