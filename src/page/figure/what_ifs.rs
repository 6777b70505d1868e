//! The buttons that open what-ifs, and the comparison of their endings with the original's.

use super::verdict_chip;
use crate::components::icons;
use crate::components::sentence::{Sentence, Tone};
use crate::platform::focus;
use crate::session::SessionHandle;
use crate::state::{Document, PageState};
use bivalent_wire::VerdictStatus;
use bivalent_wire::link::what_if::{
    BACK_TO_ORIGINAL, CHECKED_EARLIER, ComparedEnding, JudgedFix, NOW, ORIGINAL, SEARCH_AGAIN,
};
use bivalent_wire::words::{Language, Phrase, join_sentences};
use yew::prelude::*;

/// Returns the questions of the open document, or of its original.
fn questions(state: &PageState) -> Vec<String> {
    if let Some((alternatives, _)) = &state.figure.what_if {
        return alternatives.all.iter().map(|it| it.what_if.question.clone()).collect();
    }
    let written = state.open_figure().playable_what_ifs();
    let all = written.as_deref().or(match &state.document {
        Some(Document::History(view)) => Some(&view.what_ifs[..]),
        _ => state.script().map(|script| script.what_ifs_until(state.compared_step())),
    });
    all.into_iter().flatten().map(|what_if| what_if.question.clone()).collect()
}

/// A button for each what-if. Lessons and questions have none, because they would give answers away.
pub fn what_if_buttons(session: &SessionHandle, state: &PageState) -> Option<Html> {
    let questions = questions(state);
    if questions.is_empty() || state.is_reading() || state.figure.recording.is_some() {
        return None;
    }
    let open = state.figure.what_if.as_ref().map(|(_, index)| *index);
    let button = |(index, question): (usize, String)| {
        let (session, is_open) = (session.clone(), open == Some(index));
        let onclick =
            move |_| if is_open { session.close_what_if() } else { session.open_what_if(index) };
        html! {
            <button type="button" class="button what-if" aria-pressed={is_open.to_string()} {onclick}>
                { icons::branches() }{ question }
            </button>
        }
    };
    let close = session.callback(|session| {
        focus::pass_to(".what-if[aria-pressed=true]");
        session.close_what_if();
    });
    Some(html! {
        <div class="what-ifs">
            { for questions.into_iter().enumerate().map(button) }
            if open.is_some() {
                <button type="button" class="tool" onclick={close}>
                    { icons::undo() }{ BACK_TO_ORIGINAL.say(state.language) }
                </button>
            }
        </div>
    })
}

/// The comparison of the open what-if with its original, or the search's result for a fix, once it
/// has played to its end unchanged.
pub fn what_if_comparison(state: &PageState) -> Option<Html> {
    let alternative = state.ended_what_if()?;
    Some(match &alternative.fix {
        Some(fix) => fix_result(fix, state.language),
        None => comparison(&alternative.endings, state.language),
    })
}

/// Renders a stored result like that of a search. Searching again opens the app, because an embed
/// has no search.
fn fix_result(fix: &JudgedFix, language: Language) -> Html {
    let tone = match fix.status {
        VerdictStatus::Holds => Tone::Survived,
        VerdictStatus::Violated => Tone::Broken,
        _ => Tone::Open,
    };
    let sentences: [&str; 4] =
        [&fix.text, &fix.difference, &fix.bounds, CHECKED_EARLIER.say(language)];
    let text = join_sentences(&sentences, language);
    html! {
        <Sentence {tone} headline={fix.headline.clone()} {text} is_stacked=true>
            <a class="button" href={SessionHandle::search_address(&fix.start)} target="_blank" rel="noopener">
                { SEARCH_AGAIN.say(language) }
            </a>
        </Sentence>
    }
}

fn comparison(endings: &[ComparedEnding; 2], language: Language) -> Html {
    let row = |(label, ComparedEnding { text, verdict }): (&Phrase, &ComparedEnding)| {
        let status = verdict.as_ref().map(|(status, _)| status.title().say(language));
        html! {
            <>
                <b>{ label.say(language) }</b>
                <p>{ text }</p>
                <span>{ verdict.clone().map(verdict_chip) }<span class="hidden">{ status }</span></span>
            </>
        }
    };
    html! {
        <div class="endings" role="status" tabindex="0">{ for [ORIGINAL, NOW].iter().zip(endings).map(row) }</div>
    }
}
