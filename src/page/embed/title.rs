//! The title of an embed, and the story that it comes from.

use super::EmbedContext;
use crate::context::PageContext;
use crate::figure::story::use_story;
use crate::state::{IdentityRc, PageState};
use bivalent_wire::{Story, say};
use yew::prelude::*;

/// Returns the story of the author's run, which a figure of the same link tells too.
#[hook]
pub fn use_authors_story(page: &PageContext, state: &PageState) -> Option<IdentityRc<Story>> {
    let first_run = use_memo(state.has_open_document(), |_| {
        // A story could give away the answer to a question.
        let run = state.run_view().filter(|_| !state.is_reading())?;
        let is_told = Story::has_actions(run) || Story::is_prepared(run);
        is_told.then(|| (run.link.clone(), run.ends.shared))
    });
    let (link, end) = (*first_run).clone().unzip();
    use_story(page, link, end)
}

/// Renders the title that the figure's poster has, until the reader changes the run.
pub fn title(embed: &EmbedContext<'_>) -> Html {
    let (state, is_fix) = (embed.state, embed.options.attacked.is_some());
    let question = state.figure.alternative().map(|it| &it.what_if.question);
    let own = question.or(embed.figure.title.as_ref().filter(|_| embed.is_authors || is_fix));
    let usual = state.document.as_ref().map_or("", |document| document.title());
    let title = own.or(embed.story.map(|story| &story.title)).map_or(usual, String::as_str);

    let text = match is_fix {
        true => say!(state.language, "With the fix: {title}", "修复之后：{title}"),
        false => title.to_owned(),
    };
    html! { <p class="embed-title" title={text.clone()}>{ text }</p> }
}
