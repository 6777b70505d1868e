//! Shares the open run, overlay network or history, or the challenge, lesson or exercise around it.

use super::SharePanel;
use super::content::{OpenViews, ShareTarget};
use super::data::DataTab;
use super::embed::Task;
use super::figure::{SharedFigure, Shot, use_recorded};
use super::link::{OfferedLink, link_choice};
use super::poster::{picture_choice, title_field};
use super::presentation::{Presentation, use_is_settled};
use super::preview::{address_at, use_preview_page};
use crate::components::{icons, session_button};
use crate::context::use_page_context;
use crate::figure::shared::{SharedLink, use_shared_link};
use crate::platform::browser;
use crate::platform::theme::Theme;
use crate::session::SessionHandle;
use crate::state::PageState;
use crate::state::outcome::opens_as_story;
use bivalent_wire::figure::Figure;
use bivalent_wire::presentation::ViewKind;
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
const ABOUT_FAILURE: Phrase = phrase!(
    "You are sharing the run that fails without the rule, and not its replay.",
    "分享的是缺少这条规则时出错的那次运行，而不是恢复规则后的重放。"
);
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
    task: Task,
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
                task: Task::Challenge,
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
                task: Task::Lesson,
                choice: ONLY_LESSON,
                start: if has_moves { 0 } else { run.map_or(0, |run| run.step) },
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
    let (open, language) = (page.session.state(), page.language);
    let data = html! { <DataTab theme={*theme} target={target.clone()} /> };

    // A replay with the rule makes no point without the failure, whose reader can replay it too.
    let failing = open.before_replay();
    let failing_target = failing.as_ref().and_then(ShareTarget::from_page_state);
    let state = failing.as_ref().unwrap_or(&open);
    let target = failing_target.as_ref().unwrap_or(target);
    let notice = failing.is_some().then_some(ABOUT_FAILURE);

    let wants_diagram = use_state_eq(|| false);
    let omits_moves = use_state_eq(|| false);
    let typed_title = use_state_eq(|| None::<AttrValue>);

    let fragment = match &target.finding {
        Some(finding) => finding.shared_link(&target.link),
        None => target.link.to_string(),
    };
    let shared = use_shared_link(state, fragment.clone());
    let usual_title = usual_title(state, target, &fragment, &shared);
    let preview = use_preview_page(Some(&fragment), Figure::of_link(&fragment).title, language);

    let assignment = Assignment::of(state);
    let choice = match &assignment {
        Some(it) if it.has_moves => link_choice(it.choice.say(language), &omits_moves),
        _ => Html::default(),
    };
    let assignment = assignment.filter(|it| !it.has_moves || *omits_moves);

    // An assignment has its own title.
    let own_title = typed_title.as_deref().and_then(Presentation::title_of);
    let own_title = own_title.filter(|_| assignment.is_none());
    let is_settled = use_is_settled(own_title.clone());

    let diagram = OpenViews { views: ViewKind::Diagram.into(), are_chosen: true };
    let has_alternative =
        assignment.is_none() && target.open_views.is_some_and(|it| it.views != diagram.views);
    let pictures = html! { if has_alternative { { picture_choice(&wants_diagram, language) } } };
    let views = if has_alternative && *wants_diagram { Some(diagram) } else { target.open_views };

    let of_figure = Presentation { title: own_title.clone(), views: views.map(|it| it.views) };
    let title = own_title.map_or_else(|| usual_title.clone(), AttrValue::from);
    let are_chosen = views.is_some_and(|it| it.are_chosen);
    let of_link = link_presentation(state, &of_figure, &title, shared.is_story, are_chosen);
    let of_run = run_link(
        state,
        title,
        &of_link.apply(&fragment),
        shared.is_story || of_link.title.is_some(),
    );

    // The picture of an assignment is its reader's first one, which does not show how the run ends.
    let opening = assignment.as_ref().zip(target.run.as_ref()).map(|(assignment, run)| {
        let view = run.screen.pictures.first().copied().unwrap_or(run.opens.0);
        Shot { link: target.link.clone(), frame: Some((view, assignment.start)) }
    });
    // A thumbnail has no title, so it stays while the author types one.
    let untitled = Presentation { title: None, ..of_figure.clone() }.apply(&fragment);
    let link_shot = opening.unwrap_or(Shot { link: untitled.into(), frame: None });
    let thumbnail = use_recorded(Some(link_shot.clone()));

    let (title, fragment) = match &assignment {
        Some(Assignment { question: Some(question), link, .. }) => {
            (link.title.clone(), question.clone())
        }
        _ => (of_run.title.clone(), of_figure.apply(&fragment)),
    };
    let fragment = AttrValue::from(fragment);
    let figure_shot = Shot { link: fragment.clone(), frame: None };
    let is_same_shot = figure_shot == link_shot;
    let files = use_recorded((is_settled && !is_same_shot).then_some(figure_shot));
    let files = if is_same_shot { thumbnail.clone() } else { files.filter(|_| is_settled) };
    let figure = SharedFigure {
        title,
        link: fragment.clone(),
        block: fragment,
        files,
        what_if: None,
        page_language: language,
    };

    let task = assignment.as_ref().map(|assignment| assignment.task);
    let title_field = task.is_none().then(|| title_field(&usual_title, &typed_title, language));
    let mut link = assignment.map_or(of_run, |assignment| assignment.link);
    link.address = address_at(preview, link.address.to_string()).into();

    let edit = html! { <>{ EDIT.say(language) }{ icons::step_forward() }</> };
    let edited = if state.is_simple() { of_figure } else { of_link };
    let failing_link = failing_target.as_ref().map(|target| target.link.clone());
    let open_editor = move |session: &SessionHandle| {
        let (presentation, failing_link) = (edited.clone(), failing_link.clone());
        session.edit_figure_with(move |link| {
            presentation.apply(failing_link.as_deref().unwrap_or(link))
        });
    };
    let annotation = html! {
        <>
            <h3>{ CAPTIONS.say(language) }</h3>
            <p>{ ABOUT_CAPTIONS.say(language) }</p>
            { session_button(&page.session, "button what-if", edit, open_editor) }
            <h3>{ QUESTION.say(language) }</h3>
            { question_form.clone() }
        </>
    };
    html! {
        <SharePanel {link} {thumbnail} {choice} embeds_choice=true {figure} {title_field} {pictures} {notice} {task} {data} annotation={Some(annotation)} />
    }
}

/// Returns the parts of a figure that its link must name. `title` is the one that the figure shows.
fn link_presentation(
    state: &PageState,
    of_figure: &Presentation,
    title: &str,
    is_story: bool,
    are_views_chosen: bool,
) -> Presentation {
    // The link of an exercise's run has no question, and so may open as a story too.
    let is_told = is_story || state.run_view().is_some_and(|run| opens_as_story(run));
    if is_told || of_figure.title.is_some() {
        return of_figure.clone();
    }
    if !are_views_chosen {
        return Presentation::default();
    }

    // Other views than the screen's would open the workbench. With a title, they open on the card.
    let title = Presentation::title_of(title).filter(|_| state.is_simple());
    Presentation { title, ..of_figure.clone() }
}

/// Returns the open challenge, unless its address is that of a lesson's part.
fn addressed_challenge(state: &PageState) -> Option<&ChallengeView> {
    state.open_challenge().filter(|_| state.course.open_lesson.is_none())
}

/// Returns the title that the document has unless its author types another.
fn usual_title(
    state: &PageState,
    target: &ShareTarget,
    fragment: &str,
    shared: &SharedLink,
) -> AttrValue {
    match (&shared.story, state.open_challenge()) {
        (Some(story), _) => story.title.clone().into(),
        (None, Some(challenge)) => challenge.title.clone().into(),
        (None, None) => {
            Figure::of_link(fragment).title.map_or_else(|| target.title.clone(), AttrValue::from)
        }
    }
}

/// Returns the link of the document itself. That of a win also names its challenge.
fn run_link(state: &PageState, title: AttrValue, fragment: &str, is_story: bool) -> OfferedLink {
    let verdict = state.reached_verdict();
    let (address, about) = match addressed_challenge(state) {
        Some(challenge) if verdict.is_some_and(|verdict| verdict.is_solved) => {
            (SessionHandle::challenge_address(&challenge.name, fragment), ABOUT_WIN)
        }
        _ if is_story => (browser::page_url() + fragment, ABOUT_STORY),
        _ => (browser::page_url() + fragment, ABOUT_VIEW),
    };
    OfferedLink { title, address: address.into(), about }
}
