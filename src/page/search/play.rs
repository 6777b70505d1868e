//! The summary of a run in the side panel: its title or the cause of its violation, its stops, and the search.

use super::cause::Cause;
use super::details::nontermination_button;
use super::notes::{assumption_notes, liveness_replays};
use super::result::SearchResult;
use crate::components::data_flow::quoted_lines;
use crate::components::{
    icons, outcome_button, session_button, stop_class, subheading, text_button,
};
use crate::context::{PageContext, use_page_context};
use crate::glossary;
use crate::platform::viewport::use_is_narrow_layout;
use crate::rules::{REPLAY_WITH_RULE, difference_sentence};
use crate::session::SessionHandle;
use crate::state::outcome::reached_outcome;
use crate::state::{IdentityRc, LayoutAction, PageState};
use crate::texts;
use bivalent_wire::words::Phrase;
use bivalent_wire::{Command, Counterexample, RunView, ScriptView, Stop, StopKind, phrase};
use yew::prelude::*;

const KEY_STEPS: Phrase = phrase!("Key steps", "关键步骤");
const STOPS: Phrase = phrase!("Stops", "暂停点");
const REPLAY: Phrase = phrase!("Replay", "重放");
const FROM_START: Phrase = phrase!("Play from the start", "从头播放");
const NEEDS_RESTART: Phrase = phrase!(
    "This bug shows only after a restart, and in the crash-stop model no process restarts.",
    "这个缺陷只有在重启之后才会显现，而崩溃-停止模型下进程不会重启。"
);
const ALLOW_RESTARTS: Phrase = phrase!("Allow restarts", "允许重启");

#[derive(PartialEq, Properties)]
pub struct RunSummaryProps {
    pub state: PageState,
    pub view: IdentityRc<RunView>,
}

#[component]
pub fn RunSummary(RunSummaryProps { state, view }: &RunSummaryProps) -> Html {
    let page = &use_page_context();
    let is_narrow = use_is_narrow_layout();
    let no_script = ScriptView::default();
    let script = state.script().unwrap_or(&no_script);
    let found = state.current_counterexample();
    let reached =
        reached_outcome(view).filter(|_| state.plays_to_outcome() && !state.awaits_difference());
    // The title of a scenario stays unless its run has failed.
    let failure = view.conclusion.as_ref().filter(|_| view.failed_property.is_some());
    let outcome = reached.or(failure).map(|it| (it.headline.clone(), it.reason.clone()));
    let violation = script
        .violation
        .as_ref()
        .filter(|it| found.map_or(it.step <= view.step, |found| !found.is_liveness));
    let cause = violation.and_then(|it| Some((it.cause.as_ref()?, &it.explanation)));
    let (verdict, about) = match outcome {
        _ if let Some(sentence) = difference_sentence(state, view) => {
            (sentence.headline.to_string(), sentence.text.to_string())
        }
        Some(outcome) => outcome,
        None => (view.title.clone(), view.about.clone()),
    };
    let (title, about) = cause.unwrap_or((&verdict, &about));
    let is_searching = state.search.is_some() && found.is_none();
    let is_reached = |step: u32| !is_searching && (found.is_some() || step <= view.step);
    let of_program = script.failure().filter(|it| view.program.is_some() && is_reached(it.step));
    let branch = view.branches.iter().find(|branch| branch.current).map(|branch| branch.id);
    html! {
        <div class="play-tab">
            if let Some(search) = &state.search {
                // On a phone and beside a question, the result stands above the status line.
                if !is_narrow && state.course.open_question.is_none() { <SearchResult state={state.clone()} /> }
                <div class="replays">{ nontermination_button(page, "button", search) }</div>
            } else {
                <div class="play-head">
                    if cause.is_some() {
                        <p class="violation">{ icons::close() }{ &verdict }</p>
                    }
                    <h2 class="headline">{ title }</h2>
                    <p class="about">{ glossary::text(page, about) }</p>
                    if let Some(outcome) = reached.filter(|_| violation.is_none()) {
                        <div class="replays">{ outcome_button(&page.session, view, outcome) }</div>
                    }
                </div>
            }
            if let Some(failure) = of_program {
                <Cause {branch} step={failure.step} flow={failure.data_flow.clone()} />
            }
            if let Some(value) = &script.allow_restarts { { restart_offer(page, value) } }
            if !script.stops.is_empty() && !is_searching && found.is_none_or(|it| !it.is_liveness) {
                { stop_list(page, view, violation.is_some()) }
            }
            if let Some(violation) = violation.filter(|_| !is_searching) {
                <div class="replays">
                    { replay_buttons(page, violation.step, found) }
                </div>
            }
            if let Some(finding) = found {
                if finding.is_liveness { { liveness_replays(page, finding) } }
                { assumption_notes(page, finding) }
            }
        </div>
    }
}

/// Says that the failure model rules the injected bug out, and offers to change the model.
fn restart_offer(page: &PageContext, crashes: &str) -> Html {
    let command = Command::Set { parameter: "crashes".to_owned(), value: crashes.to_owned() };
    let allow = move |session: &SessionHandle| match session.state().search {
        Some(_) => super::search_after(session, command.clone()),
        None => session.execute_command(command.clone()),
    };
    html! {
        <div class="ruled-out" role="status">
            <p>{ NEEDS_RESTART.say(page.language) }</p>
            { text_button("button primary", ALLOW_RESTARTS.say(page.language), page.session.callback(allow)) }
        </div>
    }
}

/// Lists the stops. The current one shows its caption, except among the key steps of a violation.
fn stop_list(page: &PageContext, view: &RunView, is_violated: bool) -> Html {
    let (script, language) = (&view.script, page.language);
    let current = script.current_stop(view.step);
    let is_key = is_violated && script.stops.iter().all(|stop| stop.kind != StopKind::Caption);
    let row = |(index, stop): (usize, &Stop)| {
        let (session, step) = (page.session.clone(), stop.step);
        let onclick = Callback::from(move |_: MouseEvent| session.seek(step));
        let is_current = current == Some(index);
        // A note is its author's text, and its title only repeats its beginning.
        let is_note = stop.kind == StopKind::Note;
        let is_open = is_current && (!is_key || is_note);
        let title = if is_note && is_open { texts::NOTE_LABEL.say(language) } else { &stop.title };
        html! {
            <li class={classes!(is_open.then_some("open"), is_current.then_some("current"))}>
                <button type="button" {onclick} aria-current={is_current.then_some("step")}>
                    <span class={stop_class(view, index)}>{ script.letter_at(step).unwrap_or('·') }</span>
                    <span class="stop-title">{ title }</span>
                    <span class="count">{ texts::format_step_number(language, step) }</span>
                    { quoted_lines(script, step, language) }
                </button>
                if is_current && !stop.caption.is_empty() { <p>{ glossary::text(page, &stop.caption) }</p> }
            </li>
        }
    };
    let title = if is_key { KEY_STEPS } else { STOPS }.say(language);
    html! {
        <>
            if is_key { { subheading(title) } }
            <ol class={classes!("stops", is_key.then_some("tight"))} aria-label={title}>
                { for script.stops.iter().enumerate().map(row) }
            </ol>
        </>
    }
}

/// The buttons that replay a violation at `step`, or the counterexample that leads to it.
pub(super) fn replay_buttons(
    page: &PageContext,
    step: u32,
    found: Option<&Counterexample>,
) -> Html {
    let (start, end) = found.map_or((0, step), |it| (it.last_step - it.steps, it.last_step));
    let label = if found.is_some() { REPLAY } else { FROM_START };
    let lacks_rule = !page.session.state().restoring_settings().is_empty();
    html! {
        <>
            { replay_button(page, label, start, end) }
            if lacks_rule && found.is_none() {
                { text_button("button", REPLAY_WITH_RULE.say(page.language), page.session.callback(SessionHandle::replay_with_rule)) }
            }
        </>
    }
}

/// Renders a button that replays the steps from `start` to `end`.
pub(super) fn replay_button(page: &PageContext, label: Phrase, start: u32, end: u32) -> Html {
    let content = html! { <>{ icons::play() }{ label.say(page.language) }</> };
    session_button(&page.session, "button", content, move |session| {
        // On a phone, the side panel covers the picture.
        session.dispatch(LayoutAction::Close);
        session.replay(start, end);
    })
}
