//! The notes below a counterexample: its loop, its assumptions, and the declarations that would rule
//! it out.

use super::play::{replay_button, replay_buttons};
use super::search_after;
use crate::components::text_button;
use crate::context::PageContext;
use crate::glossary;
use crate::session::SessionHandle;
use bivalent_wire::words::Phrase;
use bivalent_wire::{Command, Counterexample, FindingKind, SuggestedAssumption, phrase, say};
use yew::prelude::*;

const PLAY_LOOP: Phrase = phrase!("Play the loop", "播放循环");
const AFTER_LOOP: Phrase = phrase!(
    "One repetition is shown. After it, messages arrive in time again.",
    "这里只显示一遍循环。此后消息恢复按时送达。"
);
const ADD_LINE: Phrase = phrase!("Add this line", "添加这一行");

/// Shows the assumptions that a counterexample keeps to, and offers those that it breaks.
pub fn assumption_notes(page: &PageContext, finding: &Counterexample) -> Html {
    let state = page.session.state();
    // A task fixes its assumptions.
    let has_offers = !finding.suggestions.is_empty() && state.course.open_question.is_none();
    html! {
        <>
            if !finding.assumptions.is_empty() { <p class="quiet small">{ &finding.assumptions }</p> }
            if has_offers { { for finding.suggestions.iter().map(|it| offer(page, it)) } }
        </>
    }
}

fn offer(page: &PageContext, suggestion: &SuggestedAssumption) -> Html {
    let owned = suggestion.clone();
    let add = move |session: &SessionHandle| {
        let state = session.state();
        let Some(program) = state.run_view().and_then(|view| view.program.as_ref()) else { return };
        let source = owned.add_to(&program.source);
        // The new program would otherwise replay the counterexample's faults.
        if state.current_counterexample().is_some() {
            session.send_request(Command::Undo);
        }
        session.set_typed_text(None);
        search_after(session, Command::Program { source });
    };
    html! {
        <div class="suggested-assumption">
            <p>{ &suggestion.description }</p>
            <code translate="no">{ &suggestion.line }</code>
            { text_button("button", ADD_LINE.say(page.language), page.session.callback(add)) }
        </div>
    }
}

/// Shows the prefix and the loop of a counterexample to a liveness property, and replays them.
pub fn liveness_replays(page: &PageContext, finding: &Counterexample) -> Html {
    let end = finding.last_step;
    let (start, entry) = (end - finding.steps, end - finding.loop_steps);
    let first = entry + 1;
    let parts = say!(
        page.language,
        "Prefix: up to step {entry}. Loop: steps {first} to {end}.",
        "前缀：到第 {entry} 步为止。循环：第 {first} 步到第 {end} 步。"
    );
    html! {
        <>
            if entry < end { <p class="loop">{ parts }</p> }
            if finding.kind == FindingKind::ReplayedLoop { <p class="quiet small">{ AFTER_LOOP.say(page.language) }</p> }
            <div class="replays">
                if entry < end { { replay_button(page, PLAY_LOOP, entry, end) } }
                if start < end { { replay_buttons(page, end, Some(finding)) } }
            </div>
            if !finding.background.is_empty() { <p class="background">{ glossary::text(page, &finding.background) }</p> }
        </>
    }
}
