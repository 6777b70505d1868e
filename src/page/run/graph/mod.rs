//! The graph of configurations, on which the user plays the adversary of the FLP proof.

mod actions;
mod commentary;

pub use actions::{game_actions, game_buttons};
pub use commentary::{GameCommentary, game_sentence};

use self::commentary::game_status;
use crate::components::{format_tenths, render_svg_element};
use crate::context::use_page_context;
use crate::platform::viewport::use_element_size;
use crate::platform::{browser, focus, timers};
use crate::session::SessionHandle;
use crate::state::{GameAction, GameState, IdentityRc, PageState};
use bivalent_draw::{GraphOptions, Size, draw_graph};
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::words::Phrase;
use bivalent_wire::{Answer, Command, RunView, phrase};
use std::cell::Cell;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

/// The number of states that the worker visits for one request. Other commands wait that long.
const STATES_PER_REQUEST: u32 = 20_000;

/// The delay before each move of the proof, so that the user can see its choice.
const PROOF_PAUSE_MS: i32 = 1100;

/// The size beyond which the simple screen magnifies the graph, and the limit of that.
const SIMPLE_SIZE: Size = Size { width: 720.0, height: 360.0 };
const MAX_SCALE: f64 = 1.5;

const LOADING: Phrase = phrase!("Loading the search …", "正在加载模型检测器……");

#[derive(PartialEq, Properties)]
pub struct GameProps {
    pub view: IdentityRc<RunView>,
    pub game: GameState,
}

/// Keeps the graph in the page's state up to date, and makes the moves of the proof. It renders
/// nothing.
#[component]
pub fn GraphSearch(GameProps { view, game }: &GameProps) -> Html {
    let page = use_page_context();
    let session = page.session.clone();
    use_effect_with((), move |()| move || session.dispatch(GameAction::Leave));
    let session = page.session.clone();
    let position = (view.digest.clone(), view.link.clone(), page.language);
    use_effect_with(position, move |_| {
        let is_wanted = Rc::new(Cell::new(true));
        search(&session, is_wanted.clone());
        move || is_wanted.set(false)
    });
    let graph = game.current_graph(view).filter(|_| game.is_proof_playing);
    let planned = graph.and_then(|graph| graph.moves.iter().find(|it| it.is_planned));
    use_effect_with(planned.map(|it| (view.digest.clone(), it.act.clone())), move |planned| {
        let timer = planned.clone().map(|(_, act)| {
            timers::set_cancellable_timeout(PROOF_PAUSE_MS, move || make_move(&page.session, act))
        });
        move || drop(timer)
    });
    Html::default()
}

/// Requests the graph, again and again until its searches have finished.
fn search(session: &SessionHandle, is_wanted: Rc<Cell<bool>>) {
    let command = Command::Graph { more: STATES_PER_REQUEST };
    session.send_request_then(command, move |handle, answer| {
        let Answer::Graph(graph) = answer else { return };
        if is_wanted.get() {
            handle.dispatch(GameAction::Show((**graph).clone()));
            if graph.is_searching {
                search(handle, is_wanted);
            }
        }
    });
}

fn make_move(session: &SessionHandle, act: String) {
    session.pause();
    session.send_request_then(Command::Act { act }, move |handle, answer| {
        if matches!(answer, Answer::Error { .. }) {
            handle.dispatch(GameAction::PlayProof(false));
        }
    });
}

/// Renders the graph. It hides the valencies that would give away the answer to a question.
pub fn render_graph(state: &PageState, view: &IdentityRc<RunView>) -> Html {
    let mut game = state.game.clone();
    game.hides_valencies |= state.course.has_unanswered_question();
    html! { <Graph view={view.clone()} {game} /> }
}

#[component]
fn Graph(GameProps { view, game }: &GameProps) -> Html {
    let page = use_page_context();
    let language = page.language;
    let room = use_node_ref();
    let shown = use_element_size(&room);
    let fit = SIMPLE_SIZE.zoom_into(shown);
    let scale = if page.session.state().shows_card() { fit.clamp(1.0, MAX_SCALE) } else { 1.0 };
    let size = Size::new(shown.width / scale, shown.height / scale);
    // A move removes its own button, so the focus passes to the first move of the next graph.
    let passes_focus = use_mut_ref(|| false);
    use_effect_with(game.graph.clone(), {
        let passes_focus = passes_focus.clone();
        move |graph| {
            let is_final = graph.as_ref().is_none_or(|it| !it.is_searching);
            if *passes_focus.borrow() && focus::is_focus_lost() {
                let has_moves = browser::has_element(".graph-move");
                let next = if has_moves { ".graph-move" } else { ".graph-node:nth-last-child(2)" };
                focus::focus(next);
            }
            *passes_focus.borrow_mut() &= !is_final;
        }
    });
    let is_current = game.current_graph(view).is_some();
    let activate = Callback::from(move |(target, by_key): (Option<Element>, bool)| {
        let button = target.and_then(|it| it.closest("[data-act], [data-step]").ok()?);
        let Some(button) = button.filter(|_| is_current) else { return };
        *passes_focus.borrow_mut() = by_key;
        page.session.dispatch(GameAction::PlayProof(false));
        if let Some(act) = button.get_attribute("data-act") {
            make_move(&page.session, act);
        } else if let Some(step) = button.get_attribute("data-step").and_then(|it| it.parse().ok())
        {
            page.session.seek(step);
        }
    });
    let onclick = activate.reform(|event: MouseEvent| (event.target_dyn_into(), false));
    let onkeydown = move |event: KeyboardEvent| {
        if matches!(event.key().as_str(), "Enter" | " ") {
            event.prevent_default();
            event.stop_propagation();
            activate.emit((event.target_dyn_into(), true));
        }
    };
    let options = GraphOptions {
        size,
        values: &view.values,
        language,
        hides_valencies: game.hides_valencies,
        shows_plan: game.shows_plan(),
        is_interactive: true,
    };
    let picture =
        game.graph.as_ref().filter(|_| size.width > 0.0).map(|it| draw_graph(it, options));
    let is_busy = game.current_graph(view).is_none_or(|graph| graph.is_searching);
    html! {
        <section class="graph-panel" aria-label={ViewKind::Game.title().say(language)} aria-busy={is_busy.to_string()}>
            <div class="graph-room" ref={room}>
                if let Some(picture) = picture {
                    <svg viewBox={format!("0 0 {} {}", format_tenths(picture.size.width), format_tenths(picture.size.height))}
                        {onclick} {onkeydown}>{ render_svg_element(&picture.element) }</svg>
                } else {
                    <p class="quiet" role="status">{ LOADING.say(language) }</p>
                }
            </div>
            { game_status(view, game, language) }
        </section>
    }
}
