//! The title of an embed.

use crate::figure::story::use_story;
use crate::state::PageState;
use bivalent_wire::{Story, say};
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct TitleProps {
    pub state: PageState,
    /// The title in the link.
    pub written: Option<String>,
    pub is_authors: bool,
    /// True if the reader attacks a fix, which `written` names.
    pub is_fix: bool,
}

/// The title that the figure's poster has. It tells of the author's run, and so goes with that.
#[component]
pub fn Title(TitleProps { state, written, is_authors, is_fix }: &TitleProps) -> Html {
    let first_run = use_memo((), |()| {
        // A derived title could give away the answer to a question.
        let run = state.run_view().filter(|_| written.is_none() && !state.is_reading())?;
        let end = state.open_figure().to.or((run.target > 0).then_some(run.target));
        (Story::has_actions(run) || Story::is_plain_opening(run)).then(|| (run.link.clone(), end))
    });
    let (link, end) = (*first_run).clone().unzip();
    let story = use_story(link, end.flatten());

    let question = state.figure.alternative().map(|it| &it.what_if.question);
    let authors = written.as_ref().or(story.as_ref().map(|story| &story.title));
    let own = question.or(authors.filter(|_| *is_authors || *is_fix));
    let usual = state.document.as_ref().map_or("", |document| document.title());
    let title = own.map_or(usual, String::as_str);

    let text = match is_fix {
        true => say!(state.language, "With the fix: {title}", "修复之后：{title}"),
        false => title.to_owned(),
    };
    html! { <p class="embed-title" title={text.clone()}>{ text }</p> }
}
