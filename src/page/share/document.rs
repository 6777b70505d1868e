//! Shares the open run, overlay network or history, or the challenge, lesson or exercise around it.

use super::SharePanel;
use super::assignment::{Assignment, addressed_challenge, captions_of_win, heading};
use super::content::{OpenViews, ShareTarget};
use super::data::DataTab;
use super::figure::{SharedFigure, Shot, outgoing_link, use_recorded};
use super::link::{OfferedLink, state_checkbox};
use super::poster::{picture_choice, title_field};
use super::presentation::{Presentation, use_is_settled};
use super::preview::{address_at, preview_page, use_preview_page};
use crate::components::{icons, session_button, subheading, use_kept_state};
use crate::context::use_page_context;
use crate::figure::shared::{SharedLink, use_shared_link};
use crate::platform::location;
use crate::platform::theme::Theme;
use crate::session::SessionHandle;
use crate::state::PageState;
use crate::state::outcome::opens_as_story;
use bivalent_wire::link::figure::{Figure, FigureViews};
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
use yew::prelude::*;

const ABOUT_VIEW: Phrase =
    phrase!("It opens exactly what you see now.", "对方看到的内容和你现在看到的完全相同。");
const ABOUT_END: Phrase = phrase!(
    "It opens at the end of this run. Pause first to share one moment.",
    "对方会看到这次运行的结尾。想分享某个时刻，请先暂停。"
);
const ABOUT_STORY: Phrase = phrase!(
    "It replays your run, and its reader can take over.",
    "对方可以重放你的运行，也可以接着操作。"
);
const ABOUT_WIN: Phrase = phrase!(
    "It shows your solution, and invites its reader to try the challenge.",
    "对方会看到你的解法，然后可以自己试试这个挑战。"
);
const ABOUT_FAILURE: Phrase = phrase!(
    "You are sharing the run that fails without the rule, and not its replay.",
    "分享的是缺少这条规则时出错的那次运行，而不是恢复规则后的重放。"
);
const CAPTIONS: Phrase = phrase!("Captions", "说明文字");
const ABOUT_CAPTIONS: Phrase = phrase!(
    "The editor adds a title, captions and what-ifs to this run.",
    "在编辑器里，可以为这次运行添加标题、说明文字和假设情形。"
);
const EDIT: Phrase = phrase!("Open in the editor", "在编辑器中打开");
const QUESTION: Phrase = phrase!("A question for students", "给学生出题");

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

    let lesson = state.course.open_lesson.as_ref();
    let chosen_views = use_state_eq(|| None::<FigureViews>);
    // Most parts of a lesson require moves, so having made some is no sign of wanting to share them.
    let omits_moves = use_state_eq(|| lesson.is_some());
    let typed_title = use_kept_state("title", || None::<AttrValue>);

    let fragment = match &target.finding {
        Some(finding) => finding.shared_link(&target.link),
        None => target.link.to_string(),
    };
    let shared = use_shared_link(state, fragment.clone());
    let heading = heading(state);
    let usual_title =
        heading.clone().map_or_else(|| derived_title(target, &fragment, &shared), AttrValue::from);
    let preview = use_preview_page(Some(&fragment), Figure::of_link(&fragment).title, language);

    let assignment = Assignment::of(state);
    let choice = match &assignment {
        Some(it) if it.has_moves => state_checkbox(it.choice.say(language), &omits_moves),
        _ => Html::default(),
    };
    let assignment = assignment.filter(|it| !it.has_moves || *omits_moves);

    // An assignment has its own title.
    let own_title = typed_title.as_deref().and_then(Presentation::title_of);
    let own_title = own_title.filter(|_| assignment.is_none());
    let is_settled = use_is_settled(own_title.clone());

    // The link of a question has its author's pictures.
    let question = assignment.as_ref().and_then(|it| it.question.clone());
    let usual = target.open_views.map(|open| usual_views(open, &shared));
    let choosable = target.open_views.zip(usual).zip(target.run.as_ref());
    let pictures = choosable.filter(|_| question.is_none()).map(|((open, usual), run)| {
        picture_choice(usual.views, open.views, run, &chosen_views, language)
    });
    let pictures = pictures.unwrap_or_default();
    let views = chosen_views.map(|views| OpenViews { views, are_chosen: true }).or(usual);

    let of_figure = Presentation {
        title: own_title.clone().or(heading),
        views: views.map(|it| it.views),
        captions: captions_of_win(state, shared.story.as_deref()),
    };
    let title = own_title.map_or_else(|| usual_title.clone(), AttrValue::from);
    let are_chosen = views.is_some_and(|it| it.are_chosen);
    let of_link = link_presentation(state, &of_figure, &title, shared.is_story, are_chosen);
    let is_story = shared.is_story || of_link.title.is_some();
    let of_run = run_link(state, title, &of_link.apply(&fragment), is_story);

    // The picture of an assignment is its reader's first one, which does not show how the run ends.
    let opening = assignment.as_ref().zip(target.run.as_ref()).map(|(assignment, run)| {
        let view = run.screen.pictures.first().copied().unwrap_or(run.opens.0);
        Shot { link: target.link.clone(), frame: Some((view, assignment.start)) }
    });
    // A thumbnail has no title, so it stays while the author types one.
    let untitled =
        Presentation { views: of_figure.views, ..Presentation::default() }.apply(&fragment);
    let link_shot = opening.unwrap_or(Shot { link: untitled.into(), frame: None });
    let thumbnail = use_recorded((!shared.awaits_story).then(|| link_shot.clone()));

    // An embed asks the question itself, whereas files and pictures have it as their title.
    let (title, pictured) = match question.as_ref().zip(assignment.as_ref()) {
        Some((question, assignment)) => {
            let title = Presentation::title_of(&assignment.link.title);
            let titled = Presentation { title: title.clone(), ..Presentation::default() };
            (AttrValue::from(title.unwrap_or_default()), titled.apply(question))
        }
        None => (of_run.title.clone(), of_figure.apply(&fragment)),
    };
    let pictured = AttrValue::from(pictured);
    let figure_shot = Shot { link: pictured.clone(), frame: None };
    let is_same_shot = figure_shot == link_shot;
    let files =
        use_recorded((is_settled && !is_same_shot && !shared.awaits_story).then_some(figure_shot));
    let files = if is_same_shot { thumbnail.clone() } else { files.filter(|_| is_settled) };
    // A question needs its whole run, which goes on after the answer.
    let fragment = question.map_or_else(|| outgoing_link(&files, &pictured), AttrValue::from);
    let figure = SharedFigure {
        title,
        link: fragment.clone(),
        pictured,
        block: fragment,
        files,
        what_if: None,
        page_language: language,
    };

    let task = assignment.as_ref().map(|assignment| assignment.task);
    let title_field = task.is_none().then(|| title_field(&usual_title, &typed_title, language));
    let mut link = assignment.map_or(of_run, |assignment| assignment.link);
    let preview = match lesson.filter(|_| task.is_some()) {
        Some(lesson) => Some(preview_page(&format!("lesson-{}", lesson.id), language)),
        None => preview,
    };
    link.address = address_at(preview, link.address.to_string()).into();
    if shared.awaits_story {
        link.address = AttrValue::default();
    }

    let edit = html! { <>{ EDIT.say(language) }{ icons::step_forward() }</> };
    let edited = if state.shows_card() { of_figure } else { of_link };
    let failing_link = failing_target.as_ref().map(|target| target.link.clone());
    let open_editor = move |session: &SessionHandle| {
        let (presentation, failing_link) = (edited.clone(), failing_link.clone());
        session
            .edit_figure(move |link| presentation.apply(failing_link.as_deref().unwrap_or(link)));
    };
    let annotation = html! {
        <>
            { subheading(CAPTIONS.say(language)) }
            <p>{ ABOUT_CAPTIONS.say(language) }</p>
            { session_button(&page.session, "button what-if", edit, open_editor) }
            { subheading(QUESTION.say(language)) }
            { question_form.clone() }
        </>
    };
    html! {
        <SharePanel {link} {thumbnail} {choice} embeds_choice=true {figure} {title_field} {pictures} {notice} {task} {data} annotation={Some(annotation)} />
    }
}

/// Returns the pictures that show what happened, unless the user has opened others.
fn usual_views(open: OpenViews, shared: &SharedLink) -> OpenViews {
    match shared.story.as_ref().filter(|_| !open.are_chosen) {
        Some(story) => OpenViews { views: story.views(), are_chosen: false },
        None => open,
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
    // The page of a challenge's link explains the win itself, so the link need not carry the conclusion.
    if addressed_challenge(state).is_some() {
        return Presentation { captions: None, ..of_figure.clone() };
    }

    // The link of an exercise's run has no question, and so may open as a story too.
    let is_told = is_story || state.run_view().is_some_and(|run| opens_as_story(run));
    if is_told || of_figure.title.is_some() {
        return of_figure.clone();
    }
    if !are_views_chosen {
        return Presentation::default();
    }

    // Other views than the screen's would open the workbench. With a title, they open on the card.
    let title = Presentation::title_of(title).filter(|_| state.shows_card());
    Presentation { title, ..of_figure.clone() }
}

/// Returns the title that the figure of `fragment` has by itself.
fn derived_title(target: &ShareTarget, fragment: &str, shared: &SharedLink) -> AttrValue {
    let told = shared.story.as_ref().map(|story| story.title.clone());
    let title = told.or_else(|| Figure::of_link(fragment).title);
    title.map_or_else(|| target.title.clone(), AttrValue::from)
}

/// Returns the link of the document itself. That of a win also names its challenge.
fn run_link(state: &PageState, title: AttrValue, fragment: &str, is_story: bool) -> OfferedLink {
    let is_won = state.reached_verdict().is_some_and(|verdict| verdict.is_solved);
    if let Some(challenge) = addressed_challenge(state).filter(|_| is_won) {
        let address = SessionHandle::challenge_address(&challenge.name, fragment);
        return OfferedLink { title, address: address.into(), about: ABOUT_WIN };
    }

    let of_step = if state.layout.before_share.is_some() { ABOUT_END } else { ABOUT_VIEW };
    let about = if is_story { ABOUT_STORY } else { of_step };
    OfferedLink { title, address: (location::page_url() + fragment).into(), about }
}
