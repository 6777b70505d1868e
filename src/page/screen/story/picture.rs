//! One picture of a story.

use crate::figure::picture::{MIN_WIDTH, render_diagram, render_picture};
use crate::overlay::embedded::EmbeddedRing;
use crate::platform::viewport::use_element_size;
use crate::platform::{browser, scroll};
use crate::run::diagram::DiagramWithoutStops;
use crate::state::{Document, PageState};
use bivalent_draw::{Look, PictureOptions, draw_history, draw_run};
use bivalent_wire::StepNote;
use bivalent_wire::link::figure::{Figure, FigureViews};
use bivalent_wire::presentation::ViewKind;
use web_sys::HtmlElement;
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
    /// The view, if the document is a run.
    pub view: ViewKind,
    pub look: Look,
    /// The captions beside a diagram.
    pub bands: Vec<StepNote>,
}

#[component]
pub fn StoryPicture(
    StoryPictureProps { state, figure, frame, view, look, bands }: &StoryPictureProps,
) -> Html {
    let whole = state.figure.whole.as_ref().or(state.run_view());
    let view = whole.map(|run| if view.is_available(run) { *view } else { ViewKind::Diagram });
    // A whole diagram would have to turn to fit beside the network, unlike the one that its sender saw.
    let named = super::senders_views(state).filter(|views| views.second.is_some());
    let of_screen = whole.and_then(|run| FigureViews::among(&run.screen.pictures, run));
    let is_senders_card = named.is_some() && named == of_screen && state.fits_simple_screen();
    let is_whole_diagram = view == Some(ViewKind::Diagram) && !is_senders_card;
    let room = use_node_ref();
    let width = use_element_size(&room).width;
    // A history has few lines, so it is enlarged until it fills the card's width.
    let is_history = matches!(state.document, Some(Document::History(_)));
    let article = width.min(ARTICLE_WIDTH);
    let width = if is_history { article } else { article.max(width / ZOOM) };
    let width = width.max(MIN_WIDTH).floor();
    let options = PictureOptions::new(figure, width, state.language);
    let fork = state.figure.alternative().map(|it| it.what_if.fork);
    let diagram = use_memo(
        (whole.cloned(), state.log.clone(), width, fork, bands.clone()),
        |(whole, log, ..)| {
            let options = PictureOptions { bands, fork, ..options };
            Some(draw_run(whole.as_ref().filter(|_| is_whole_diagram)?, log, &options))
        },
    );
    let now = state.run_view().map(|run| run.step).or(*frame).unwrap_or(u32::MAX);

    // A tall diagram keeps its current step in view. Beside a second picture, that would hide the other.
    let (size, own_room) = ((*diagram).as_ref().map(|diagram| diagram.size), room.clone());
    use_effect_with((now, width, size), move |_| {
        pin_names_below_verdicts(&own_room);
        if size.is_some() {
            scroll::scroll_to_selector(".card-picture:only-child .current-step", ".story");
        }
    });

    let picture = match &state.document {
        Some(Document::Run(run)) => match &*diagram {
            Some(diagram) => render_diagram(diagram, run.step),
            None if view == Some(ViewKind::Diagram) => html! {
                <DiagramWithoutStops theme={state.theme} view={run.clone()} log={state.log.clone()} {fork}
                    hovered_step={state.selection.hovered_step}
                    highlight={state.selection.highlight.clone()} />
            },
            None => render_picture(state, run, view.unwrap_or_default(), *look),
        },
        Some(Document::Overlay(overlay)) => html! {
            <EmbeddedRing theme={state.theme} overlay={overlay.clone()} readonly=true frame={*frame} />
        },
        Some(Document::History(view)) => render_diagram(&draw_history(view, &options), now),
        None => Html::default(),
    };
    html! { <div ref={room} class="story-picture">{ picture }</div> }
}

/// Tells the style sheet the height of the card's head, which depends on the verdicts in it.
fn pin_names_below_verdicts(room: &NodeRef) {
    let head = browser::find(".story .card-head");
    if let Some((room, head)) = room.cast::<HtmlElement>().zip(head) {
        browser::set_style(&room, "--head-height", &format!("{}px", head.client_height()));
    }
}
