//! The challenge, lesson or exercise around a shared run, and the words that it gives the run's figure.

use super::embed::Task;
use super::link::OfferedLink;
use super::presentation::{Presentation, shortened};
use crate::session::SessionHandle;
use crate::state::{Document, PageState};
use bivalent_wire::link::figure::MAX_CAPTION_CHARS;
use bivalent_wire::words::{Language, Phrase, join_sentences};
use bivalent_wire::{ChallengeView, StepNote, Story, phrase};

const ABOUT_CHALLENGE: Phrase =
    phrase!("It opens this challenge at its start.", "对方会从头开始这个挑战。");
const ABOUT_LESSON: Phrase =
    phrase!("It opens this part of the lesson.", "对方会打开课程的这一节。");
const ABOUT_EXERCISE: Phrase = phrase!("It opens this exercise.", "对方会打开这道练习。");
const ONLY_CHALLENGE: Phrase =
    phrase!("Send only the challenge, without my moves", "只发送挑战，不带我的操作");
const ONLY_LESSON: Phrase = phrase!("Send the lesson, without my moves", "发送课程，不带我的操作");
const ONLY_EXERCISE: Phrase =
    phrase!("Send only the exercise, without my moves", "只发送练习，不带我的操作");

/// The challenge, lesson or exercise in which a run is open.
pub struct Assignment {
    pub task: Task,
    pub link: OfferedLink,
    /// The label of the checkbox that chooses it instead of the run.
    pub choice: Phrase,
    /// The step at which its reader begins.
    pub start: u32,
    /// The link with the question, if an embed can ask it.
    pub question: Option<String>,
    pub has_moves: bool,
}

impl Assignment {
    pub fn of(state: &PageState) -> Option<Self> {
        let run = state.run_view();
        let has_moves = match state.open_challenge() {
            Some(challenge) => challenge.spent > 0,
            None => run.is_some_and(|run| run.script.is_changed),
        };
        let link = |title: &str, address: String, about| OfferedLink {
            title: title.to_owned().into(),
            address: address.into(),
            about,
        };

        if let Some(challenge) = addressed_challenge(state) {
            let title = challenge_heading(challenge, state.language);
            let address = SessionHandle::challenge_address(&challenge.name, "");
            return Some(Self {
                link: link(&title, address, ABOUT_CHALLENGE),
                task: Task::Challenge,
                choice: ONLY_CHALLENGE,
                start: challenge.start,
                question: None,
                has_moves,
            });
        }
        if let Some(open) = &state.course.open_lesson {
            let title = &open.lesson.as_ref()?.title;
            return Some(Self {
                link: link(title, SessionHandle::own_address(), ABOUT_LESSON),
                task: Task::Lesson,
                choice: ONLY_LESSON,
                start: match state.open_challenge() {
                    Some(challenge) => challenge.start,
                    None if has_moves => 0,
                    None => run.map_or(0, |run| run.step),
                },
                question: None,
                has_moves,
            });
        }

        let asked = state.course.open_question.as_ref()?;
        Some(Self {
            link: link(&asked.question.text, SessionHandle::own_address(), ABOUT_EXERCISE),
            task: Task::Question,
            choice: ONLY_EXERCISE,
            start: asked.start.as_ref().map_or(0, |start| start.step),
            question: Some(asked.link.clone()),
            has_moves,
        })
    }
}

/// Returns the open challenge, unless its address is that of a lesson's part.
pub fn addressed_challenge(state: &PageState) -> Option<&ChallengeView> {
    state.open_challenge().filter(|_| state.course.open_lesson.is_none())
}

fn challenge_heading(challenge: &ChallengeView, language: Language) -> String {
    [&*challenge.premise, &challenge.title].join(language.gap())
}

/// Returns the heading of the lesson's part or of the challenge. A title that is derived from the run
/// would narrate the hidden moves that set its scene.
pub fn heading(state: &PageState) -> Option<String> {
    match &state.course.open_lesson {
        Some(reading) => Presentation::title_of(&reading.section()?.title),
        None => Presentation::title_of(&challenge_heading(state.open_challenge()?, state.language)),
    }
}

/// Returns the captions of a won challenge: the story's from the challenge's start on, and then the
/// conclusion.
pub fn captions_of_win(state: &PageState, story: Option<&Story>) -> Option<Vec<StepNote>> {
    let start = state.open_challenge()?.start;
    let verdict = state.reached_verdict().filter(|verdict| verdict.is_solved)?;
    let end = match &state.document {
        // The figure of a history has a frame for each operation.
        Some(Document::History(view)) => view.operations.len() as u32,
        _ => verdict.step,
    };

    let mut captions = story.map_or_default(|story| story.captions.clone());
    captions.retain(|caption| start < caption.step && caption.step < end);
    let text = join_sentences(&[&verdict.headline, &verdict.text], state.language);
    captions.push(StepNote { step: end, text });
    for caption in &mut captions {
        caption.text = shortened(&caption.text, MAX_CAPTION_CHARS);
    }
    Some(captions)
}
