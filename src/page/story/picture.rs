//! The picture of a story, with its captions.

use crate::context::use_page_context;
use crate::figure::picture::render_picture;
use crate::history::HistoryEditor;
use crate::overlay::embedded::EmbeddedRing;
use crate::state::{Document, PageState};
use bivalent_wire::figure::Figure;
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::{RunView, StepNote, Stop};
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct StoryPictureProps {
    pub state: PageState,
    pub figure: Figure,
}

/// Returns the author's view, or else one that shows the whole run at once.
fn view_of(run: &RunView, figure: &Figure) -> ViewKind {
    figure.view.filter(|view| view.is_available(run)).unwrap_or(match ViewKind::default_for(run) {
        usual if run.overlay.is_some() => usual,
        ViewKind::Network | ViewKind::Program => ViewKind::Diagram,
        _ if run.script.is_counterexample && run.notes.is_empty() => ViewKind::Diagram,
        usual => usual,
    })
}

/// Returns the captions of a run, or else the key steps of its counterexample.
fn captions_of(run: &RunView, figure: &Figure) -> Vec<StepNote> {
    let key_step = |stop: &Stop| StepNote { step: stop.step, text: stop.title.clone() };
    let mut captions = match run.notes.is_empty() && run.script.is_counterexample {
        true => run.script.stops.iter().map(key_step).collect(),
        false => Figure::captions_of(run),
    };
    captions.retain(|it| figure.from <= Some(it.step) && Some(it.step) <= figure.to);
    captions
}

#[component]
pub fn StoryPicture(StoryPictureProps { state, figure }: &StoryPictureProps) -> Html {
    let session = use_page_context().session;
    let whole = state.figure.whole.as_ref().or(state.run_view());
    let captions = whole.map_or_else(|| figure.captions.clone(), |run| captions_of(run, figure));
    let picture = match &state.document {
        Some(Document::Run(run)) => {
            render_picture(state, run, view_of(whole.unwrap_or(run), figure))
        }
        Some(Document::Overlay(overlay)) => html! {
            <EmbeddedRing theme={state.theme} overlay={overlay.clone()} readonly=true />
        },
        Some(Document::History(view)) => {
            html! { <HistoryEditor view={view.clone()} waits=false /> }
        }
        None => Html::default(),
    };
    let now = state.run_view().map(|run| run.step);
    let current = captions.iter().rposition(|caption| Some(caption.step) <= now);
    let caption = |(index, &StepNote { step, ref text }): (usize, &StepNote)| {
        let session = session.clone();
        html! {
            <li>
                <button type="button" disabled={now.is_none()} onclick={move |_| session.seek(step)}
                    aria-current={(current == Some(index)).then_some("step")}>
                    <span class="figure-stop" aria-hidden="true">{ Stop::letter(index) }</span>{ text }
                </button>
            </li>
        }
    };
    html! {
        <>
            <div class="story-picture" inert=true>{ picture }</div>
            <ol class="plain story-captions">{ for captions.iter().enumerate().map(caption) }</ol>
        </>
    }
}
