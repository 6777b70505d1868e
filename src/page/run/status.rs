//! The status line below the panes, and the notes and warnings of the current step.

use super::narration::wording;
use super::note::step_notes;
use super::properties::PropertySummary;
use crate::components::sentence::Sentence;
use crate::components::{icons, outcome_button, quiet_line, quiet_span};
use crate::context::use_page_context;
use crate::manual::{ManualPage, manual_links};
use crate::state::narration::{Line, Place, narrate};
use crate::state::remark::stop_captions;
use crate::state::{IdentityRc, PropertyHighlight};
use crate::texts;
use bivalent_wire::property::is_assumption;
use bivalent_wire::words::Language;
use bivalent_wire::{RunView, VerdictStatus};
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct StatusLineProps {
    pub view: IdentityRc<RunView>,
    pub highlight: Option<PropertyHighlight>,
    pub playing: bool,
    /// True if the Play tab, which has the outcome otherwise, is hidden.
    pub shows_outcome: bool,
}

/// One line with the summary of the properties, and the current event. During playback, the latest
/// stop or action takes the event's place.
#[component]
pub fn StatusLine(props: &StatusLineProps) -> Html {
    let page = use_page_context();
    let (language, view, state) = (page.language, &props.view, page.session.state());
    let captions = &state.script().map_or_default(|_| stop_captions(view));
    let (line, _) = narrate(&state, view, Place { captions, ..Place::default() });
    let sentence = wording(&state, view, &line);
    let text = match line {
        _ if !props.playing => view.happened.clone().into(),
        Line::Headline(_) => sentence.headline.clone(),
        _ => sentence.text.clone(),
    };
    html! {
        <>
            if let (Line::Outcome(outcome), true) = (line, props.shows_outcome) {
                <Sentence children={outcome_button(&page.session, view, outcome)} ..sentence />
            }
            <div class="status-line">
                <p class={classes!("happened", (!props.playing).then_some("is-paused"))} title={text.clone()}>
                    { quiet_span(&texts::format_virtual_time(language, view.now)) }{ " " }
                    { &text }
                    if view.program.is_some() && !props.playing { { changed_variables(view) } }
                    if view.quiescent && view.trace.is_none() {
                        <span class="quiet">{ language.gap() }{ texts::RUN_FINISHED_NOTICE.say(language) }</span>
                    }
                </p>
                <PropertySummary view={view.clone()} highlight={props.highlight.clone()} />
            </div>
        </>
    }
}

/// Lists the variables that the current step has changed.
fn changed_variables(view: &RunView) -> Html {
    let changed = view.processes.iter().flat_map(|it| &it.state).filter(|it| it.changed);
    let all: Vec<_> = changed.map(|it| format!("{} = {:.60}", it.title, it.value)).collect();
    html! { <span class="quiet">{ " " }{ all.join(", ") }</span> }
}

/// Renders the notes on the current step, the protocol's assumptions if they no longer hold, and
/// warnings.
pub fn notices(view: &RunView, language: Language) -> Html {
    let mut assumptions = view.properties.iter().filter(|property| is_assumption(&property.name));
    let exceeded = assumptions.find(|property| property.verdict == VerdictStatus::Impossible);
    html! {
        <div class="caption notices">
            { step_notes(view, view.step, language) }
            if let Some(notice) = texts::omitted_messages_notice(language, view) { { quiet_line(&notice) } }
            if let Some(property) = exceeded {
                <p class="premises warning">{ icons::verdict(property.verdict) }<span>{ &property.why }</span></p>
            }
            { for view.warnings.iter().map(|warning| html! { <p class="warning">{ warning }</p> }) }
            if !view.warnings.is_empty() { { manual_links(&[ManualPage::Warnings], language) } }
        </div>
    }
}
