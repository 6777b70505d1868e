//! The story and the pictures that the reader of a shared run gets.

use super::story::use_story;
use crate::context::use_page_context;
use crate::state::outcome::{ends_counterexample, opens_as_story};
use crate::state::{FigureAction, IdentityRc, PageState};
use bivalent_wire::link::figure::Figure;
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::{RunEnds, Story};
use yew::prelude::*;

pub struct SharedLink {
    /// True if the link opens as a story.
    pub is_story: bool,
    /// The story of a run, with its title and its last step, once the engine has told it.
    pub story: Option<IdentityRc<Story>>,
    /// True until the engine has told that story, on which the link's pictures depend.
    pub awaits_story: bool,
}

/// Returns what a reader gets from `link`, a fragment of the open document at its current step.
///
/// `SessionHandle::open_share_dialog` has gone to the step at which the link should end.
#[hook]
pub fn use_shared_link(state: &PageState, link: String) -> SharedLink {
    let figure = Figure::of_link(&link);
    let run = state.run_view();

    let is_told = run.is_some_and(|run| ends_counterexample(run) || opens_as_story(run));
    let is_story = state.course.open_question.is_none() && (figure.tells_a_story() || is_told);

    let has_title =
        run.is_some_and(|run| is_story || run.scenario.is_some() || Story::has_actions(run));
    let told_link = has_title.then(|| link.clone());
    let page = &use_page_context();
    let end = run.and_then(|run| RunEnds::written(&figure, run.step));
    let story = use_story(page, told_link, end);
    SharedLink { is_story, awaits_story: has_title && story.is_none(), story }
}

#[derive(PartialEq, Properties)]
pub struct ShownPicturesProps {
    pub pictures: Vec<ViewKind>,
}

/// Tells *Share* which pictures a card has. It renders nothing.
#[component]
pub fn ShownPictures(ShownPicturesProps { pictures }: &ShownPicturesProps) -> Html {
    let session = use_page_context().session;
    use_effect_with(pictures.clone(), move |pictures| {
        session.dispatch(FigureAction::Show(pictures.clone()))
    });
    Html::default()
}
