//! The parts of a story whose address names the challenge that its run comes from.

use crate::components::session_button;
use crate::context::{PageContext, use_page_context};
use crate::platform::client::WorkerConnection;
use crate::platform::location;
use crate::session::SessionHandle;
use crate::state::address::EXERCISE;
use crate::state::outcome::challenge_in;
use bivalent_wire::words::{Language, Phrase, join_sentences};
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
        let name = location::query_parameter(EXERCISE)?;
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

/// What the judge of a challenge says about a story's run.
#[derive(Default, PartialEq)]
struct Judgement {
    is_win: bool,
    /// The reason for the win in a history. The card of a run has a sentence of its own.
    conclusion: Option<String>,
    /// The sentences of the sender's moves, if the run also has steps that set the challenge's scene.
    own_moves: Vec<String>,
}

impl Judgement {
    fn of(answer: &Answer, language: Language) -> Self {
        let Some(challenge) = challenge_in(answer) else { return Self::default() };
        let (step, acted) = match answer {
            Answer::View(view) => (view.step, &view.screen.acted[..]),
            _ => (0, &[][..]),
        };

        let win = challenge.verdict.as_ref().filter(|it| it.is_solved && it.step <= step);
        let conclusion = win
            .filter(|_| matches!(answer, Answer::History(_)))
            .map(|win| join_sentences(&[&win.headline, &win.text], language));
        let listed = if challenge.start > 0 { acted } else { &[] };
        let own_moves = listed.iter().map(|action| action.text.clone()).collect();
        Self { is_win: win.is_some(), conclusion, own_moves }
    }
}

/// The line that says whose moves a story shows, and how they solve the challenge.
#[component]
pub fn Attribution(challenge: &StoryChallenge) -> Html {
    let language = use_page_context().language;
    let judgement = use_state_eq(Judgement::default);
    let set_judgement = judgement.setter();

    // Another worker judges the run, so that the open one has no challenge, and earns no star.
    let inputs = (challenge.ladder.name.clone(), challenge.index, language);
    use_effect_with(inputs, move |(ladder, index, _)| {
        let link = Some(location::url_fragment());
        let judge = Command::Challenge { ladder: ladder.clone(), index: *index as u32, link };
        let receive = Callback::from(move |answer| {
            if let Ok(answer) = answer {
                set_judgement.set(Judgement::of(&answer, language));
            }
        });
        let engine = WorkerConnection::for_commands(language, vec![judge], receive);
        move || drop(engine)
    });

    let goal = challenge.title().trim_end_matches(['.', '。']);
    let moves = judgement.own_moves.join(language.gap());
    let whose = if moves.is_empty() {
        SENDERS_MOVES.say(language).to_owned()
    } else {
        say!(
            language,
            "The challenge sets the scene. These are the sender's moves: {moves}",
            "开局由挑战给定，分享者的操作是：{moves}"
        )
    };

    let result =
        say!(language, "They solve the challenge “{goal}”.", "这些操作完成了挑战“{goal}”。");
    html! {
        <p class="screen-about">
            { whose }
            if judgement.is_win { { language.gap() }{ result } }
            if let Some(conclusion) = &judgement.conclusion { { language.gap() }{ conclusion } }
        </p>
    }
}
