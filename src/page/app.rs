//! The root component of the page: creates the state and the session, and shows the open document.

use crate::context::Page;
use crate::course::lesson::{Beside, LessonPanel};
use crate::course::question::question;
use crate::history::Lab;
use crate::overlay::RingPage;
use crate::platform::browser;
use crate::platform::viewport::use_narrow;
use crate::run::announcer::Narrator;
use crate::run::flp_game::is_game;
use crate::run::suggestions::Prompts;
use crate::session::{Handle, import};
use crate::shell::dialogs::SheetOver;
use crate::shell::engine_error::Failure;
use crate::shell::header::{Header, heading};
use crate::shell::keyboard;
use crate::shell::preferences::{dress, language, theme};
use crate::shell::run_layout::{Places, beat};
use crate::shell::toast::toast;
use crate::shell::update::Update;
use crate::state::{Document, LayoutAction, LayoutState, State};
use wasm_bindgen::{JsCast, closure::Closure};
use yew::prelude::*;

#[component]
pub fn App() -> Html {
    let state = use_reducer(|| State::new(language(), theme()));
    let session = use_memo((), |()| Handle::start(state.clone()));
    let page =
        Page { session: (*session).clone(), language: state.language, values: state.values() };
    use_effect_with(page.session.clone(), |session| {
        keyboard::listen(session);
        import::listen(session);
        listen_to_address(session);
        listen_to_screen(session);
    });
    use_effect_with((state.language, state.theme), |(language, theme)| dress(*language, *theme));
    use_effect_with(state.layout.clone(), LayoutState::save);
    let has_cover =
        state.selection.menu || state.layout.has_dialog_or_drawer() || state.layout.alone.is_some();
    use_effect_with((page.session.clone(), has_cover), |(session, is)| session.cover(*is));
    // The header is minimal when the run is shown without panels, a lesson or a question.
    let is_narrow = use_narrow();
    let is_free =
        state.course.reading.is_none() && state.overlay().is_none() && state.course.asked.is_none();
    let has_program = state.view().is_some_and(|view| view.program.is_some());
    let is_bare = state.layout.panes.is_empty() && !has_program;
    let is_calm = is_free && (is_narrow || is_bare || state.layout.is_presenting());
    let heading = heading(&state);
    if !state.is_open() && state.toast.is_none() && state.failure.is_none() {
        return Html::from_html_unchecked(browser::first_picture().trim().to_owned().into());
    }
    let session = page.session.clone();
    let light = move |_: MouseEvent| session.dispatch(LayoutAction::Black(false));
    html! {
        <ContextProvider<Page> context={page}>
            { question(&state) }
            <Header theme={state.theme} {heading} {is_calm}>
                if let Some(view) = state.view().cloned().filter(|view| is_free && !is_game(view)) {
                    <Prompts {view} is_found={state.finding().is_some()} playing={state.playback.playing} />
                }
            </Header>
            <Update />
            <>{ document(&state) }</>
            if let Some(view) = state.view() {
                <Narrator view={view.clone()} playing={state.playback.playing} speed={state.playback.speed} />
            }
            if state.layout.dialog.is_none() { { toast(&state) } }
            if let Some(failure) = state.failure.clone() {
                <Failure {failure} link={link(&state)} />
            }
            if state.layout.black { <div class="black" onclick={light} /> }
            // This comes last because it may be empty. Yew panics if a node is inserted before an
            // empty component while the node after it is removed (yewstack/yew#4092).
            <SheetOver state={(*state).clone()} />
        </ContextProvider<Page>>
    }
}

/// The views of the open document.
fn document(state: &State) -> Html {
    let course = &state.course;
    match &state.document {
        Some(Document::Overlay(overlay)) => html! {
            <RingPage key={beat(state)} theme={state.theme} overlay={overlay.clone()}
                reading={course.reading.clone()} />
        },
        Some(Document::History(view)) => html! {
            <main class="lab-places">
                <Lab view={view.clone()} waits={course.awaits_answer() || course.awaits_prediction()} />
                if let Some(reading) = course.reading.clone() {
                    <div class="reasons reading"><LessonPanel {reading} beside={Beside::lab(view)} /></div>
                }
            </main>
        },
        Some(Document::Run(_)) | None => html! { <Places state={state.clone()} /> },
    }
}

fn link(state: &State) -> AttrValue {
    // Until a run is open, the link that failed is the URL fragment.
    state.link().cloned().unwrap_or_else(browser::fragment).into()
}

/// Follows history navigation and links entered in the address bar.
fn listen_to_address(session: &Handle) {
    let session = session.clone();
    browser::on("popstate", move |_: Event| session.follow_address());
}

/// Restores all views when the user leaves full screen with the browser's own key.
fn listen_to_screen(session: &Handle) {
    let session = session.clone();
    let hear = Closure::<dyn Fn()>::new(move || {
        if !browser::fills_screen() {
            session.dispatch(LayoutAction::Alone(None));
        }
    });
    if let Some(document) = browser::document() {
        document.set_onfullscreenchange(Some(hear.as_ref().unchecked_ref()));
        hear.forget();
    }
}
