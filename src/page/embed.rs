//! The root component of the version that other sites embed in an iframe. It shows a run, an
//! overlay network or a history of operations, with its latest event, verdicts, controls and a link
//! to the full page.
//!
//! The host page configures it through the URL, which `embed/embed.js` writes. Playback pauses
//! while the embed is out of view.

use crate::components::{
    IconButton, icons, play_button, render_verdict_bar, speed_select, timeline_slider,
};
use crate::context::PageContext;
use crate::course::question::render_question_panel;
use crate::history::HistoryEditor;
use crate::overlay::embedded::{self, StaticRing};
use crate::platform::browser;
use crate::platform::theme::Theme;
use crate::platform::viewport::{use_element_size, use_in_view};
use crate::run::properties::PropertyList;
use crate::run::stage::render_network_view;
use crate::session::SessionHandle;
use crate::shell::engine_error::EngineFailureAlert;
use crate::shell::keyboard;
use crate::shell::preferences::{apply_preferences, preferred_language};
use crate::shell::seeded_bugs::SeededBugList;
use crate::state::overlay::OverlayState;
use crate::state::{Document, IdentityRc, PageAction, PageState};
use crate::{script, texts};
use bivalent_wire::phrase;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{Command, HistoryView, PropertyStatus, RunView, SeededBug};
use yew::prelude::*;

const OPEN_FULL_VERSION: Phrase = phrase!("Open full version", "打开完整版");

/// The set of playback controls that an embed shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum EmbedControls {
    None,
    /// Play, step forward, step back and the timeline slider.
    Min,
    /// The controls of `Min`, plus first step, last step, undo, redo and speed.
    Full,
}

impl EmbedControls {
    fn from_name(name: Option<&str>) -> Self {
        match name {
            Some("none") => Self::None,
            Some("full") => Self::Full,
            _ => Self::Min,
        }
    }

    fn name(self) -> &'static str {
        match self {
            Self::None => "none",
            Self::Min => "min",
            Self::Full => "full",
        }
    }
}

/// The options that the host page passes in the URL.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct EmbedOptions {
    controls: EmbedControls,
    readonly: bool,
    autoplay: bool,
    theme: Theme,
}

impl EmbedOptions {
    fn from_url() -> Self {
        Self {
            controls: EmbedControls::from_name(browser::query_parameter("controls").as_deref()),
            readonly: browser::query_parameter("readonly").is_some(),
            autoplay: browser::query_parameter("autoplay").is_some()
                && !browser::prefers_reduced_motion(),
            theme: Theme::from_name(&browser::query_parameter("theme").unwrap_or_default()),
        }
    }
}

/// The root component of the version that other sites embed in an iframe.
#[component]
pub fn Embed() -> Html {
    let current_options = use_state_eq(EmbedOptions::from_url);
    let options = *current_options;
    let state = use_reducer(|| PageState::new(preferred_language(), options.theme));
    let session = use_memo((), |()| SessionHandle::start(state.clone()));
    let session = (*session).clone();
    use_effect_with(session.clone(), keyboard::install_playback_shortcuts);
    use_effect_with((), |()| {
        // A new `src` of a plain `<iframe>` that differs only in its fragment does not reload it.
        browser::add_permanent_listener("hashchange", |_: Event| browser::reload());
    });
    use_effect_with((state.language, state.theme), |(language, theme)| {
        apply_preferences(*language, *theme)
    });
    use_effect_with(session.clone(), {
        let current_options = current_options.setter();
        move |session| {
            let session = session.clone();
            browser::add_permanent_listener(script::RELOAD_SETTINGS_EVENT, move |_: Event| {
                let options = EmbedOptions::from_url();
                current_options.set(options);
                session.dispatch(PageAction::SetTheme(options.theme));
                if session.state().language != preferred_language() {
                    session.set_language(preferred_language());
                }
            });
        }
    });

    let place = use_node_ref();
    let (_, height) = use_element_size(&place);
    // Until there is content, the host page keeps its estimated height.
    let is_open = state.has_open_document();
    let settled = is_open || state.toast.is_some() || state.failure.is_some();
    use_effect_with((height, settled), |(height, settled)| {
        if *settled && *height > 0.0 {
            script::emit_height(*height);
        }
    });
    let in_view = use_in_view(&place);
    let waits = use_mut_ref(|| options.autoplay);
    let playing = state.playback.playing;
    let is_there = state.run_view().is_some();
    let player = session.clone();
    use_effect_with((in_view, is_there), move |(in_view, is_there)| {
        if *in_view && *is_there && waits.take() {
            player.play();
        } else if !*in_view && playing {
            *waits.borrow_mut() = true;
            player.pause();
        }
    });

    use_effect_with(state.toast.as_ref().map(|(number, _)| *number), {
        let session = session.clone();
        move |number| {
            // If nothing could be opened, the error stays: it is the only content.
            if let Some(number) = number.filter(|_| is_open) {
                session.dismiss_toast_later(number);
            }
        }
    });

    let context = PageContext {
        session: session.clone(),
        language: state.language,
        values: state.value_names(),
        catalog: None,
        is_catalog_unavailable: false,
    };
    let title = state.run_view().map(|view| view.title.clone());
    let class = classes!("embed", format!("controls-{}", options.controls.name()));
    html! {
        <ContextProvider<PageContext> context={context.clone()}>
            <main ref={place} {class} aria-label={title}>
                { render_question_panel(&state) }
                if let Some(document) = &state.document {
                    { EmbedParts::from_document(&context, &state, document, options).render(&state, options) }
                } else if !settled {
                    <p class="waiting" role="status">{ texts::LOADING_RUN_TEXT.say(state.language) }</p>
                }
                if let Some((_, message)) = &state.toast {
                    <p class="embed-error" role="alert">{ message }</p>
                }
                if let Some(failure) = state.failure.clone() {
                    <EngineFailureAlert {failure} link={session.current_scenario_url()} />
                }
            </main>
        </ContextProvider<PageContext>>
    }
}

/// The rendered parts of an embedded run, overlay network or history of operations.
struct EmbedParts {
    bugs: Vec<SeededBug>,
    picture: Html,
    last_event: Html,
    warnings: Vec<String>,
    properties: Html,
    controls: Html,
    link: String,
}

impl EmbedParts {
    fn from_document(
        page: &PageContext,
        state: &PageState,
        document: &Document,
        options: EmbedOptions,
    ) -> Self {
        match document {
            Document::Run(view) => run_parts(page, state, view, options),
            Document::Overlay(overlay) => overlay_parts(page, state, overlay, options),
            Document::History(view) => history_parts(state, view, options),
        }
    }

    /// Renders the parts in a layout that is the same for every kind of document.
    fn render(self, state: &PageState, options: EmbedOptions) -> Html {
        let language = state.language;
        html! {
            <>
                // The seeded bugs may give away the answer.
                if !state.course.has_unanswered_question() && !self.bugs.is_empty() {
                    <SeededBugList rules={self.bugs} restorable={!options.readonly} />
                }
                { self.picture }
                { self.last_event }
                { for self.warnings.iter().map(|warning| html! { <p class="warning">{ warning }</p> }) }
                { self.properties }
                <footer class="embed-bar" role="group" aria-label={texts::TIMELINE_LABEL.say(language)}>
                    { self.controls }
                    <a class="tool in-full" href={browser::page_url() + &self.link} target="_blank" rel="noopener">
                        { icons::maximize() }<span class="tool-word">{ OPEN_FULL_VERSION.say(language) }</span>
                    </a>
                </footer>
            </>
        }
    }
}

fn history_parts(
    state: &PageState,
    lab: &IdentityRc<HistoryView>,
    options: EmbedOptions,
) -> EmbedParts {
    EmbedParts {
        bugs: Vec::new(),
        picture: html! {
            <div class="embed-hands" inert={options.readonly}>
                <HistoryEditor view={lab.clone()} waits={state.course.has_unanswered_question()} />
            </div>
        },
        last_event: html! {},
        warnings: Vec::new(),
        properties: html! {},
        controls: html! {},
        link: lab.link.clone(),
    }
}

fn run_parts(
    page: &PageContext,
    state: &PageState,
    view: &IdentityRc<RunView>,
    options: EmbedOptions,
) -> EmbedParts {
    let notes = view.notes.iter().filter(|note| note.step == view.step);
    EmbedParts {
        bugs: view.broken_rules.clone(),
        picture: html! {
            <div class="embed-hands" inert={options.readonly}>{ render_network_view(state, view) }</div>
        },
        last_event: html! {
            <>
                <p class="embed-happened">
                    <span class="quiet">{ texts::format_virtual_time(page.language, view.now) }</span>
                    { " " }{ &view.happened }
                </p>
                { for notes.map(|note| html! { <p class="note">{ &note.text }</p> }) }
            </>
        },
        warnings: view.warnings.clone(),
        properties: html! { <PropertyList view={view.clone()} highlight={state.selection.highlight.clone()} /> },
        controls: controls(page, state, view, options),
        link: view.link.clone(),
    }
}

fn overlay_parts(
    page: &PageContext,
    state: &PageState,
    overlay: &OverlayState,
    options: EmbedOptions,
) -> EmbedParts {
    let language = page.language;
    let view = &overlay.view;
    EmbedParts {
        bugs: view.broken_rules.clone(),
        picture: html! { <StaticRing theme={state.theme} overlay={overlay.clone()} /> },
        last_event: html! {
            <p class="embed-happened" aria-live="polite">{ embedded::status_text(language, view) }</p>
        },
        warnings: view.warnings.clone(),
        properties: embedded::verdict_line(language, view),
        controls: html! {
            <>
                { embedded::render_embed_controls(page, overlay, options.readonly) }
                <p class="embed-title">{ &view.title }</p>
            </>
        },
        link: view.link.clone(),
    }
}

/// The playback controls of an embedded run.
fn controls(page: &PageContext, state: &PageState, view: &RunView, options: EmbedOptions) -> Html {
    let language = page.language;
    if options.controls == EmbedControls::None {
        return html! { <p class="embed-title">{ &view.title }</p> };
    }
    let is_full = options.controls == EmbedControls::Full;
    let button = |icon: Html, word: Phrase, command: Command, disabled: bool| {
        let session = page.session.clone();
        let onclick = Callback::from(move |()| session.execute_command(command.clone()));
        html! { <IconButton {icon} label={word.say(language)} {disabled} {onclick} /> }
    };
    let is_first = view.step == 0;
    let is_last = view.step == view.steps;
    html! {
        <>
            { track(&page.session, language, view) }
            <div class="transport">
                if is_full {
                    { button(icons::skip_to_start(), texts::FIRST_STEP_LABEL, Command::Seek { step: 0 }, is_first) }
                }
                { button(icons::step_back(), texts::STEP_BACK_LABEL, Command::Back { steps: 1 }, is_first) }
                { play_button(&page.session, language, view, state.playback.playing) }
                { button(icons::step_forward(), texts::STEP_FORWARD_LABEL, Command::Step { steps: 1 }, view.quiescent) }
                if is_full {
                    { button(icons::skip_to_end(), texts::LATEST_STEP_LABEL, Command::Seek { step: view.steps }, is_last) }
                }
                if is_full && !options.readonly {
                    { button(icons::undo(), texts::UNDO_LABEL, Command::Undo, !view.can_undo) }
                    { button(icons::redo(), texts::REDO_LABEL, Command::Redo, !view.can_redo) }
                }
            </div>
            <p class="where">{ texts::format_step_of_total(language, view.step, view.steps) }</p>
            if is_full { { speed_select(&page.session, language, state.playback.speed) } }
        </>
    }
}

/// Renders the timeline slider above one thin bar per property, which shows the property's verdict
/// at each step.
fn track(session: &SessionHandle, language: Language, view: &RunView) -> Html {
    let lane = |(row, lane): (usize, &PropertyStatus)| render_verdict_bar(row, lane, view.steps);
    html! {
        <div class="track-room">
            <svg class="strips" viewBox={format!("0 0 1000 {}", view.lanes.len() * 6)}
                preserveAspectRatio="none" aria-hidden="true">
                { for view.lanes.iter().enumerate().map(lane) }
            </svg>
            { timeline_slider(session, language, view) }
        </div>
    }
}
