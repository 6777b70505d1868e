//! The root component of the page: creates the state and the session, and shows the open document.

use crate::context::PageContext;
use crate::course::lesson::{LessonPanel, LessonSubject};
use crate::course::question::render_question_panel;
use crate::history::HistoryEditor;
use crate::overlay::OverlayPage;
use crate::platform::browser;
use crate::platform::viewport::use_is_narrow_layout;
use crate::run::announcer::Narrator;
use crate::run::flp_game::is_flp_game;
use crate::run::suggestions::Suggestions;
use crate::session::{SessionHandle, import};
use crate::shell::dialogs::ActiveDialog;
use crate::shell::engine_error::EngineFailureAlert;
use crate::shell::header::{Header, current_heading};
use crate::shell::keyboard;
use crate::shell::preferences::{apply_preferences, preferred_language, preferred_theme};
use crate::shell::run_layout::{RunLayout, lesson_section_key};
use crate::shell::toast::render_error_toast;
use crate::shell::update::UpdateBanner;
use crate::state::{Document, LayoutAction, LayoutState, PageState};
use wasm_bindgen::{JsCast, closure::Closure};
use yew::prelude::*;

#[component]
pub fn App() -> Html {
    let state = use_reducer(|| PageState::new(preferred_language(), preferred_theme()));
    let session = use_memo((), |()| SessionHandle::start(state.clone()));
    let page = PageContext {
        session: (*session).clone(),
        language: state.language,
        values: state.value_names(),
    };
    use_effect_with(page.session.clone(), |session| {
        keyboard::install_shortcuts(session);
        import::listen_for_drop_and_paste(session);
        listen_to_navigation(session);
        listen_to_fullscreen(session);
    });
    use_effect_with((state.language, state.theme), |(language, theme)| {
        apply_preferences(*language, *theme)
    });
    use_effect_with(state.layout.clone(), LayoutState::save_open_panes);
    let has_cover = state.selection.is_menu_open
        || state.layout.has_dialog_or_drawer()
        || state.layout.maximized.is_some();
    use_effect_with((page.session.clone(), has_cover), |(session, is)| {
        session.set_dialog_open(*is)
    });
    // The header is minimal when the run is shown without panels, a lesson or a question.
    let is_narrow = use_is_narrow_layout();
    let is_free = state.course.open_lesson.is_none()
        && state.overlay_network().is_none()
        && state.course.open_question.is_none();
    let has_program = state.run_view().is_some_and(|view| view.program.is_some());
    let is_bare = state.layout.panes.is_empty() && !has_program;
    let is_minimal = is_free && (is_narrow || is_bare || state.layout.is_presenting());
    let heading = current_heading(&state);
    if !state.has_open_document() && state.toast.is_none() && state.failure.is_none() {
        return Html::from_html_unchecked(browser::placeholder_html().trim().to_owned().into());
    }
    let session = page.session.clone();
    let light = move |_: MouseEvent| session.dispatch(LayoutAction::Blackout(false));
    html! {
        <ContextProvider<PageContext> context={page}>
            { render_question_panel(&state) }
            <Header theme={state.theme} {heading} {is_minimal}>
                if let Some(view) = state.run_view().cloned().filter(|view| is_free && !is_flp_game(view)) {
                    <Suggestions {view} is_found={state.current_counterexample().is_some()} playing={state.playback.playing} />
                }
            </Header>
            <UpdateBanner />
            <>{ document(&state) }</>
            if let Some(view) = state.run_view() {
                <Narrator view={view.clone()} playing={state.playback.playing} speed={state.playback.speed} />
            }
            if state.layout.dialog.is_none() { { render_error_toast(&state) } }
            if let Some(failure) = state.failure.clone() {
                <EngineFailureAlert {failure} link={link(&state)} />
            }
            if state.layout.is_blacked_out { <div class="black" onclick={light} /> }
            // This comes last because it may be empty. Yew panics if a node is inserted before an
            // empty component while the node after it is removed (yewstack/yew#4092).
            <ActiveDialog state={(*state).clone()} />
        </ContextProvider<PageContext>>
    }
}

/// Renders the open document: a simulation run, an overlay network or a history of operations.
fn document(state: &PageState) -> Html {
    let course = &state.course;
    match &state.document {
        Some(Document::Overlay(overlay)) => html! {
            <OverlayPage key={lesson_section_key(state)} theme={state.theme} overlay={overlay.clone()}
                reading={course.open_lesson.clone()} />
        },
        Some(Document::History(view)) => html! {
            <main class="lab-places">
                <HistoryEditor view={view.clone()} waits={course.has_unanswered_question() || course.awaits_prediction()} />
                if let Some(reading) = course.open_lesson.clone() {
                    <div class="reasons reading"><LessonPanel {reading} beside={LessonSubject::from_history(view)} /></div>
                }
            </main>
        },
        Some(Document::Run(_)) | None => html! { <RunLayout state={state.clone()} /> },
    }
}

fn link(state: &PageState) -> AttrValue {
    // Until a run is open, the scenario that failed is the one in the URL fragment.
    state.scenario_url().cloned().unwrap_or_else(browser::url_fragment).into()
}

/// Handles the browser's Back and Forward buttons, and URLs entered in the address bar.
fn listen_to_navigation(session: &SessionHandle) {
    let session = session.clone();
    browser::add_permanent_listener("popstate", move |_: Event| session.handle_navigation());
}

/// Restores the normal layout when the user leaves full screen with the browser's own key.
fn listen_to_fullscreen(session: &SessionHandle) {
    let session = session.clone();
    let hear = Closure::<dyn Fn()>::new(move || {
        if !browser::is_fullscreen() {
            session.dispatch(LayoutAction::Maximize(None));
        }
    });
    if let Some(document) = browser::document() {
        document.set_onfullscreenchange(Some(hear.as_ref().unchecked_ref()));
        hear.forget();
    }
}
