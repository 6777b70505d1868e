//! Opens a fenced block, whose text `embed/embed.js` passes in the fragment of the frame's address.

use crate::figure::picture::{MIN_WIDTH, render_diagram};
use crate::platform::browser;
use crate::platform::viewport::use_element_size;
use crate::session::SessionHandle;
use crate::shell::preferences::preferred_language;
use crate::state::PageState;
use crate::{script, texts};
use bivalent_draw::{PictureOptions, draw_run};
use bivalent_wire::block::{Block, BlockError};
use bivalent_wire::figure::Figure;
use bivalent_wire::{Command, DiagramAxis, say};
use yew::prelude::*;

/// Replaces a block in the address by its link and its options.
///
/// # Errors
/// Returns the block's error, with its line.
pub fn resolve() -> Result<(), String> {
    let fragment = browser::url_fragment();
    let Some(encoded) = fragment.strip_prefix("#block=") else { return Ok(()) };
    let text = js_sys::decode_uri_component(encoded).map(String::from).unwrap_or_default();
    let language = preferred_language();
    let (mut block, _) =
        Block::parse(&text, language).map_err(|BlockError { line, message }| match line {
            0 => message,
            _ => say!(language, "line {line}: {message}", "第 {line} 行：{message}"),
        })?;
    // The figure ends where its recording would.
    let (at, figure) = (block.at(), &mut block.figure);
    let noted = figure.captions.last().map(|caption| caption.step).max(figure.poster);
    if figure.to.is_none() && at.unwrap_or(0) > figure.from.unwrap_or(0) {
        figure.to = at.max(noted);
    }
    let options = block.attributes.iter().filter(|(_, value)| value != "auto");
    let mut query: Vec<_> = options.map(|(name, value)| (*name, Some(value.as_str()))).collect();
    query.push(("block", Some("")));
    browser::replace_url(&browser::url_with_changes(&query, &block.link()), 0);
    block.attributes.extend(block.figure.title.map(|title| ("label", title)));
    script::emit_attributes(&block.attributes);
    Ok(())
}

/// Opens a block at its poster, as its recording would, and returns there from a what-if.
#[hook]
pub fn use_poster(session: &SessionHandle, state: &PageState, figure: &Figure, autoplay: bool) {
    let is_restoring = use_mut_ref(|| browser::query_parameter("restore").is_some());
    let is_shown = state.figure.is_block
        && state.run_view().is_some()
        && state.figure.what_if.is_none()
        && state.course.open_question.is_none();
    let (session, end) = (session.clone(), state.figure_end(figure));
    let poster = if autoplay { figure.from.or(Some(0)) } else { figure.poster };
    use_effect_with(is_shown, move |is_shown| {
        if *is_shown && !is_restoring.take() {
            // The diagram shows only the steps that have been simulated.
            for step in [end].into_iter().chain(poster.filter(|poster| *poster < end)) {
                session.send_request(Command::Seek { step });
            }
        }
    });
}

#[derive(PartialEq, Properties)]
pub struct WholeDiagramProps {
    pub state: PageState,
    pub figure: Figure,
    pub has_phases: bool,
}

/// The diagram at the height that it needs, because a block has no recorded height to fit into.
#[component]
pub fn WholeDiagram(WholeDiagramProps { state, figure, has_phases }: &WholeDiagramProps) -> Html {
    let room = use_node_ref();
    let measured = use_element_size(&room).width;
    let width = measured.max(MIN_WIDTH).floor();
    let axis = if *has_phases { DiagramAxis::Phase } else { DiagramAxis::Causal };
    let fork = state.figure.alternative().map(|it| it.what_if.fork);
    let whole = state.figure.whole.as_ref().or(state.run_view()).cloned();
    let diagram = use_memo((whole, state.log.clone(), width, fork), |(whole, log, ..)| {
        let options = PictureOptions::new(figure, width, state.language);
        Some(draw_run(whole.as_ref()?, log, &PictureOptions { axis, fork, ..options }))
    });
    // Until the room is measured, the narrowest layout would be stretched to a great height.
    let shown = (*diagram).as_ref().filter(|_| measured > 0.0).zip(state.run_view());
    html! {
        <div ref={room} class="embed-diagram" role="img" aria-label={texts::DIAGRAM_TITLE.say(state.language)}>
            { for shown.map(|(diagram, run)| render_diagram(diagram, run.step)) }
        </div>
    }
}
