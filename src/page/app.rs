//! The root component of the page: creates the state and the session, and shows the open document.

use crate::context::PageContext;
use crate::editor::{EditorScreen, recording_bar};
use crate::glossary::TermDefinition;
use crate::platform::viewport::use_is_narrow_layout;
use crate::platform::{browser, focus, listeners, media, press};
use crate::run::announcer::Narrator;
use crate::screen;
use crate::session::search::{SearchOptions, search_with};
use crate::session::{SessionHandle, import};
use crate::shell::dialogs::ActiveDialog;
use crate::shell::document::document;
use crate::shell::engine_error::EngineFailureAlert;
use crate::shell::header::{Header, HeaderProps, heading, use_tab_title};
use crate::shell::keyboard;
use crate::shell::preferences::{apply_preferences, preferred_language, preferred_theme};
use crate::shell::side_panel::SidePanel;
use crate::shell::storage::StorageBanner;
use crate::shell::toast::render_error_toast;
use crate::shell::update::UpdateBanner;
use crate::state::{Dialog, LayoutAction, LayoutState, PageState, Screen};
use yew::prelude::*;

/// The window event that tells www/boot.js that the visitor has made a move or left the home page.
const USED_EVENT: &str = "bivalent-used";

#[component]
pub fn App() -> Html {
    let state = use_reducer(|| PageState::new(preferred_language(), preferred_theme()));
    let session = use_memo((), |()| SessionHandle::start(state.clone()));
    let page = PageContext {
        session: (*session).clone(),
        language: state.language,
        values: state.value_names(),
        catalog: state.catalog.clone(),
        is_catalog_unavailable: state.is_catalog_unavailable,
    };
    use_effect_with(page.session.clone(), |session| {
        keyboard::install_shortcuts(session);
        import::listen_for_drop_and_paste(session);
        listen_to_fullscreen(session);
        focus::watch_activations();
        press::watch();
    });
    use_effect(focus::recover_after_render);
    crate::script::use_stop_event(state.playback.is_playing(), state.run_view());
    use_effect_with((state.language, state.theme), |(language, theme)| {
        apply_preferences(*language, *theme)
    });
    use_effect_with(state.layout.is_side_by_side, |is_on| LayoutState::save_side_by_side(*is_on));
    let needs_examples = state.run_view().is_some_and(|view| view.program.is_some())
        && state.open_challenge().is_none()
        && state.catalog.as_ref().is_some_and(|catalog| catalog.lacks_examples);
    use_effect_with((page.session.clone(), needs_examples), |(session, is_needed)| {
        if *is_needed {
            session.load_examples();
        }
    });
    use_effect_with((page.session.clone(), state.run_view().is_some()), |(session, is_open)| {
        if *is_open && session.take_search_request() {
            search_with(session, SearchOptions { step: Some(0), ..SearchOptions::default() });
        }
    });
    let is_editor = state.screen == Screen::Editor;
    let has_left_home = is_editor || state.has_open_document() && state.screen != Screen::Home;
    let has_moved = state.open_challenge().is_some_and(|challenge| challenge.spent > 0);
    use_effect_with(has_left_home || has_moved, |is_used| {
        if *is_used {
            listeners::dispatch_window_event(USED_EVENT);
        }
    });
    let is_narrow = use_is_narrow_layout();
    let has_cover = state.selection.is_menu_open
        || state.layout.dialog.is_some()
        || is_narrow && state.layout.is_side_expanded
        || state.layout.maximized.is_some()
        || state.layout.is_presenting();
    use_effect_with((page.session.clone(), has_cover), |(session, is)| {
        session.set_dialog_open(*is)
    });
    let lists_lessons =
        state.screen == Screen::Home && state.layout.dialog == Some(Dialog::Lessons);
    use_effect_with(lists_lessons.then(|| page.session.clone()), |session| {
        let session = session.clone();
        session.iter().for_each(|session| session.write_lesson_list_url(true));
        move || session.iter().for_each(|session| session.write_lesson_list_url(false))
    });
    let heading = heading(&state);
    // The editor, a story and the first paint set titles of their own.
    let has_own_title = is_editor || state.is_story() || !state.has_open_document();
    let title = heading.as_ref().map_or("Bivalent".to_owned(), |it| format!("{it} · Bivalent"));
    use_tab_title((!has_own_title).then_some(title));

    if is_editor {
        return html! {
            <ContextProvider<PageContext> key="editor" context={page}>
                <EditorScreen editor={state.editor.clone()} theme={state.theme} header={HeaderProps::of(&state)}
                    dialog={state.layout.dialog} />
                <>{ state.layout.dialog.is_none().then(|| render_error_toast(&state)) }</>
                <ActiveDialog state={(*state).clone()} />
            </ContextProvider<PageContext>>
        };
    }
    if !state.has_open_document() && state.toast.is_none() && state.failure.is_none() {
        return Html::from_html_unchecked(browser::placeholder_html().trim().to_owned().into());
    }
    let shows_card = state.shows_card();
    let content = if shows_card { screen::content(&state) } else { document(&page, &state) };
    let recording = state.figure.recording.as_ref().map(|it| recording_bar(&page, it));
    let light = page.session.on_dispatch(LayoutAction::Blackout(false));
    html! {
        <ContextProvider<PageContext> context={page}>
            if !state.layout.is_presenting() { <Header ..HeaderProps::of(&state) /> }
            { recording }
            <UpdateBanner />
            <StorageBanner />
            <TermDefinition />
            if shows_card {
                { content }
            } else {
                <main class="frame">
                    <h1 class="hidden" tabindex="-1">{ heading.unwrap_or_else(|| "Bivalent".to_owned()) }</h1>
                    <>{ side(&state) }</>
                    <>{ content }</>
                </main>
            }
            if let Some(view) = state.run_view().filter(|_| !shows_card) {
                <Narrator view={view.clone()} playing={state.playback.is_playing()} speed={state.playback.speed} />
            }
            if state.layout.dialog.is_none() { { render_error_toast(&state) } }
            if let Some(failure) = state.failure.clone() {
                <EngineFailureAlert {failure} link={session.sealed_link()} />
            }
            if state.layout.is_blacked_out { <div class="black" onclick={light} /> }
            // This comes last because it may be empty. Yew panics if a node is inserted before an
            // empty component while the node after it is removed (yewstack/yew#4092).
            <ActiveDialog state={(*state).clone()} />
        </ContextProvider<PageContext>>
    }
}

/// Renders the side panel. A trace needs the room, unless it has a question.
fn side(state: &PageState) -> Html {
    let is_trace = state.run_view().is_some_and(|view| view.trace.is_some());
    if is_trace && !state.is_reading() {
        return html! { <div class="no-side" hidden=true /> };
    }
    html! { <SidePanel state={state.clone()} /> }
}

/// Restores the normal layout when the user leaves full screen with the browser's own key.
fn listen_to_fullscreen(session: &SessionHandle) {
    let session = session.clone();
    listeners::add_permanent_listener("fullscreenchange", move |_: Event| {
        if !media::is_fullscreen() {
            session.dispatch(LayoutAction::Maximize(None));
        }
    });
}
