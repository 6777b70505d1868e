//! The picture of a story.

use crate::figure::picture::{MIN_WIDTH, render_diagram, render_picture};
use crate::overlay::embedded::EmbeddedRing;
use crate::platform::viewport::use_element_size;
use crate::state::{Document, PageState};
use bivalent_draw::{PictureOptions, draw_history, draw_run};
use bivalent_wire::figure::Figure;
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::{DiagramAxis, RunView, StepNote, Stop};
use yew::prelude::*;

/// A diagram is enlarged by up to `ZOOM` where it is wider than an article.
const ARTICLE_WIDTH: f64 = 700.0;
const ZOOM: f64 = 1.1;

#[derive(PartialEq, Properties)]
pub struct StoryPictureProps {
    pub state: PageState,
    pub figure: Figure,
    /// The frame of a history or a large overlay; `None` for the last.
    pub frame: Option<u32>,
    pub captions: Vec<StepNote>,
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

/// Returns the captions of a run, or else the key steps of its counterexample, or else its faults.
pub fn captions_of(run: &RunView, figure: &Figure) -> Vec<StepNote> {
    let key_step = |stop: &Stop| StepNote { step: stop.step, text: stop.title.clone() };
    let mut captions = match run.notes.is_empty() && run.script.is_counterexample {
        true => run.script.stops.iter().map(key_step).collect(),
        false => Figure::captions_of(run),
    };
    if captions.is_empty() && !run.script.faults.is_empty() {
        captions.extend(run.script.stops.iter().filter(|stop| !stop.is_milestone).map(key_step));
    }
    captions.retain(|it| figure.from <= Some(it.step) && Some(it.step) <= figure.to);
    captions
}

#[component]
pub fn StoryPicture(
    StoryPictureProps { state, figure, frame, captions }: &StoryPictureProps,
) -> Html {
    let whole = state.figure.whole.as_ref().or(state.run_view());
    let view = whole.map(|run| view_of(run, figure));
    let axis = match view {
        Some(ViewKind::Diagram) => Some(DiagramAxis::Causal),
        Some(ViewKind::Phases) => Some(DiagramAxis::Phase),
        _ => None,
    };
    let room = use_node_ref();
    let width = use_element_size(&room).width;
    let width = (width / ZOOM).max(width.min(ARTICLE_WIDTH)).max(MIN_WIDTH).floor();
    let options = PictureOptions::new(figure, width, state.language);
    let fork = state.figure.alternative().map(|it| it.what_if.fork);
    let diagram = use_memo((whole.cloned(), state.log.clone(), width, fork), |(whole, log, ..)| {
        let options = PictureOptions { axis: axis?, bands: captions, fork, ..options };
        Some(draw_run(whole.as_ref()?, log, &options))
    });
    let now = state.run_view().map(|run| run.step).or(*frame).unwrap_or(u32::MAX);
    let picture = match &state.document {
        Some(Document::Run(run)) => match &*diagram {
            Some(diagram) => render_diagram(diagram, run.step),
            None => render_picture(state, run, view.unwrap_or_default()),
        },
        Some(Document::Overlay(overlay)) => html! {
            <EmbeddedRing theme={state.theme} overlay={overlay.clone()} readonly=true frame={*frame} />
        },
        Some(Document::History(view)) => render_diagram(&draw_history(view, &options), now),
        None => Html::default(),
    };
    html! { <div ref={room} class="story-picture">{ picture }</div> }
}
