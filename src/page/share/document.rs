//! Shares the open run, overlay network or history, or the challenge, lesson or exercise around it.

use super::SharePanel;
use super::content::ShareTarget;
use super::data::DataTab;
use super::figure::{SharedFigure, Shot, use_recorded};
use super::link::{OfferedLink, link_choice};
use super::preview::{address_at, use_preview_page};
use crate::components::{icons, session_button};
use crate::context::use_page_context;
use crate::figure::shared::{SharedLink, use_shared_link};
use crate::platform::theme::Theme;
use crate::session::SessionHandle;
use crate::state::PageState;
use bivalent_wire::figure::Figure;
use bivalent_wire::words::Phrase;
use bivalent_wire::{ChallengeView, phrase};
use yew::prelude::*;

const ABOUT_VIEW: Phrase =
    phrase!("It opens exactly what you see now.", "对方看到的内容和你现在看到的完全相同。");
const ABOUT_STORY: Phrase = phrase!(
    "It replays your run, and its reader can take over.",
    "对方可以重放你的运行，也可以接着操作。"
);
const ABOUT_WIN: Phrase = phrase!(
    "It shows your solution, and invites its reader to try the challenge.",
    "对方会看到你的解法，然后可以自己试试这个挑战。"
);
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
const CAPTIONS: Phrase = phrase!("Captions", "说明文字");
const ABOUT_CAPTIONS: Phrase = phrase!(
    "The editor adds a title, captions and what-ifs to this run.",
    "在编辑器里，可以为这次运行添加标题、说明文字和假设情形。"
);
const EDIT: Phrase = phrase!("Open in the editor", "在编辑器中打开");
const QUESTION: Phrase = phrase!("A question for students", "给学生出题");

/// The challenge, lesson or exercise in which a run is open.
struct Assignment {
    link: OfferedLink,
    /// The label of the checkbox that chooses it instead of the run.
    choice: Phrase,
    /// The step at which its reader begins.
    start: u32,
    /// The link with the question, if an embed can ask it.
    question: Option<String>,
    has_moves: bool,
}

impl Assignment {
    fn of(state: &PageState) -> Option<Self> {
        let run = state.run_view();
        let has_moves = run.is_some_and(|run| run.script.is_changed);
        let link = |title: &str, address: String, about| OfferedLink {
            title: title.to_owned().into(),
            address: address.into(),
            about,
        };

        if let Some(challenge) = addressed_challenge(state) {
            let title = [&*challenge.premise, &challenge.title].join(state.language.gap());
            let address = SessionHandle::challenge_address(&challenge.name, "");
            return Some(Self {
                link: link(&title, address, ABOUT_CHALLENGE),
                choice: ONLY_CHALLENGE,
                start: challenge.start,
                question: None,
                has_moves: challenge.spent > 0,
            });
        }
        if let Some(open) = &state.course.open_lesson {
            return Some(Self {
                link: link(
                    &open.lesson.as_ref()?.title,
                    SessionHandle::own_address(),
                    ABOUT_LESSON,
                ),
                choice: ONLY_LESSON,
                start: if has_moves { 0 } else { run.map_or(0, |run| run.step) },
                question: None,
                has_moves,
            });
        }

        let asked = state.course.open_question.as_ref()?;
        Some(Self {
            link: link(&asked.question.text, SessionHandle::own_address(), ABOUT_EXERCISE),
            choice: ONLY_EXERCISE,
            start: asked.start.as_ref().map_or(0, |start| start.step),
            question: Some(asked.link.clone()),
            has_moves,
        })
    }
}

#[derive(PartialEq, Properties)]
pub struct DocumentShareProps {
    pub theme: Theme,
    pub target: ShareTarget,
    /// The form that turns the document into a question for students.
    pub question_form: Html,
}

#[component]
pub fn DocumentShare(
    DocumentShareProps { theme, target, question_form }: &DocumentShareProps,
) -> Html {
    let page = &use_page_context();
    let (state, language) = (page.session.state(), page.language);
    let omits_moves = use_state_eq(|| false);

    let fragment = match &target.finding {
        Some(finding) => finding.shared_link(&target.link),
        None => target.link.to_string(),
    };
    let shared = use_shared_link(fragment.clone());
    let of_run = run_link(&state, target, &fragment, shared);
    let preview = use_preview_page(Some(&fragment), Figure::of_link(&fragment).title, language);

    let assignment = Assignment::of(&state);
    let choice = match &assignment {
        Some(it) if it.has_moves => link_choice(it.choice.say(language), &omits_moves),
        _ => Html::default(),
    };
    let assignment = assignment.filter(|it| !it.has_moves || *omits_moves);

    // The picture of an assignment is its reader's first one, which does not show how the run ends.
    let opening = assignment.as_ref().zip(target.run.as_ref()).map(|(assignment, run)| {
        let view = run.screen.pictures.first().copied().unwrap_or(run.opens.0);
        Shot { link: target.link.clone(), frame: Some((view, assignment.start)) }
    });
    let has_opening = opening.is_some();
    let opening = use_recorded(opening);

    let (title, fragment) = match &assignment {
        Some(Assignment { question: Some(question), link, .. }) => {
            (link.title.clone(), question.clone())
        }
        _ => (of_run.title.clone(), fragment),
    };
    let fragment = AttrValue::from(fragment);
    let files = use_recorded(Some(Shot { link: fragment.clone(), frame: None }));
    let thumbnail = if has_opening { opening } else { files.clone() };
    let figure = SharedFigure {
        title,
        link: fragment.clone(),
        block: fragment,
        files,
        what_if: None,
        page_language: language,
    };

    let mut link = assignment.map_or(of_run, |assignment| assignment.link);
    link.address = address_at(preview, link.address.to_string()).into();

    let data = html! { <DataTab theme={*theme} target={target.clone()} /> };
    let edit = html! { <>{ EDIT.say(language) }{ icons::step_forward() }</> };
    let annotation = html! {
        <>
            <h3>{ CAPTIONS.say(language) }</h3>
            <p>{ ABOUT_CAPTIONS.say(language) }</p>
            { session_button(&page.session, "button what-if", edit, SessionHandle::edit_figure) }
            <h3>{ QUESTION.say(language) }</h3>
            { question_form.clone() }
        </>
    };
    html! { <SharePanel {link} {thumbnail} {choice} {figure} {data} annotation={Some(annotation)} /> }
}

/// Returns the open challenge, unless its address is that of a lesson's part.
fn addressed_challenge(state: &PageState) -> Option<&ChallengeView> {
    state.open_challenge().filter(|_| state.course.open_lesson.is_none())
}

/// Returns the link of the document itself. That of a win also names its challenge.
fn run_link(
    state: &PageState,
    target: &ShareTarget,
    fragment: &str,
    shared: SharedLink,
) -> OfferedLink {
    let title = match (shared.story, state.open_challenge()) {
        (Some(story), _) => story.title.clone().into(),
        (None, Some(challenge)) => challenge.title.clone().into(),
        (None, None) => {
            Figure::of_link(fragment).title.map_or_else(|| target.title.clone(), AttrValue::from)
        }
    };

    let verdict = state.reached_verdict();
    let (address, about) = match addressed_challenge(state) {
        Some(challenge) if verdict.is_some_and(|verdict| verdict.is_solved) => {
            (SessionHandle::challenge_address(&challenge.name, fragment), ABOUT_WIN)
        }
        _ if shared.is_story => (shared.address, ABOUT_STORY),
        _ => (shared.address, ABOUT_VIEW),
    };
    OfferedLink { title, address: address.into(), about }
}
