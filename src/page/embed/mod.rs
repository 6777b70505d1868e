//! The root component of the version that other sites embed in an iframe. It shows the figure of a
//! run, an overlay network or a history of operations: a title above the card of the simple screen.
//!
//! The host page configures it through the URL, which `embed.js` writes. Playback pauses
//! while the embed is out of view.

mod attack;
mod history;
mod run;
mod title;

pub use self::run::authors_figure;
use self::run::what_if_figure;
use self::title::{title, use_authors_story};
use crate::components::sentence::Sentence;
use crate::components::{icons, text_button};
use crate::context::PageContext;
use crate::course::question::render_question_panel;
use crate::figure::faults::fault_lines;
use crate::figure::picture::use_picture_tab;
use crate::figure::playback::use_figure_playback;
use crate::figure::what_ifs::what_if_buttons;
use crate::overlay::embedded::{self, EmbeddedRing};
use crate::platform::theme::Theme;
use crate::platform::viewport::{use_element_size, use_in_view};
use crate::platform::{browser, listeners, location, media, press};
use crate::rules::REPLAY_WITH_RULE;
use crate::screen::card::{self, Card};
use crate::session::SessionHandle;
use crate::shell::engine_error::EngineFailureAlert;
use crate::shell::keyboard;
use crate::shell::preferences::{apply_preferences, preferred_language};
use crate::state::overlay::OverlayState;
use crate::state::{Document, PageAction, PageState, Version};
use crate::{script, texts};
use bivalent_draw::Size;
use bivalent_wire::link::figure::{Figure, FigureViews};
use bivalent_wire::link::what_if::FixCheck;
use bivalent_wire::words::Phrase;
use bivalent_wire::{Command, Story, VerdictStatus, phrase};
use std::rc::Rc;
use yew::prelude::*;

const OPEN_FULL_VERSION: Phrase = phrase!("Open full version", "打开完整版");
const YOUR_TURN: Phrase = phrase!("Your turn.", "轮到你了。");
const BACK_TO_FIXES: Phrase = phrase!("Back to the fixes", "回到修复方案");
const BACK_TO_AUTHOR: Phrase = phrase!("Back to the author’s run", "回到作者的运行");

/// The greatest width at which a figure has its layout for phones, as in `embed.js`.
const NARROW_WIDTH: f64 = 529.0;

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

    fn class(self) -> &'static str {
        match self {
            Self::None => "controls-none",
            Self::Min => "controls-min",
            Self::Full => "controls-full",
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
    /// True in a plain `<iframe>`, which has no element around it and so cannot grow.
    is_plain: bool,
    /// True if the reader has pressed "Try it yourself" in the player.
    is_invited: bool,
    /// The pictures that this player showed.
    played_views: Option<FigureViews>,
    /// The result for the fix that the reader attacks.
    attacked: Option<FixCheck>,
}

impl EmbedOptions {
    fn from_url() -> Self {
        let invited = location::query_parameter("invited");
        Self {
            controls: EmbedControls::from_name(location::query_parameter("controls").as_deref()),
            readonly: location::query_parameter("readonly").is_some(),
            autoplay: location::query_parameter("autoplay").is_some()
                && !media::prefers_reduced_motion(),
            theme: Theme::from_name(&location::query_parameter("theme").unwrap_or_default()),
            is_plain: browser::has_element(":root.plain-frame"),
            is_invited: invited.is_some(),
            attacked: location::query_parameter("attack").and_then(|it| FixCheck::parse(&it)),
            played_views: invited.as_deref().and_then(FigureViews::parse),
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
        press::watch();
        // A new `src` of a plain `<iframe>` that differs only in its fragment does not reload it.
        listeners::add_permanent_listener("hashchange", |_: Event| location::reload());
    });
    use_effect_with((state.language, state.theme), |(language, theme)| {
        apply_preferences(*language, *theme)
    });
    use_effect_with(session.clone(), move |session| {
        let session = session.clone();
        listeners::add_permanent_listener(script::RELOAD_SETTINGS_EVENT, move |_: Event| {
            let options = EmbedOptions::from_url();
            current_options.set(options);
            session.dispatch(PageAction::SetTheme(options.theme));
            if session.state().language != preferred_language() {
                session.set_language(preferred_language());
            }
        });
    });

    let place = use_node_ref();
    let Size { width, height } = use_element_size(&place);
    // Until there is content, the host page keeps its estimated height.
    let is_open = state.has_open_document();
    let settled = is_open || state.toast.is_some() || state.failure.is_some();
    use_effect_with((height, settled), |(height, settled)| {
        if *settled && *height > 0.0 {
            script::emit_height(*height);
        }
    });
    let figure = use_memo((), |()| Figure::of_link(&location::url_fragment()));
    let first_version = use_mut_ref(|| None);
    let version = state.document.as_ref().map(Version::of);
    if first_version.borrow().is_none() {
        first_version.borrow_mut().clone_from(&version);
    }
    let is_authors = state.figure.what_if.is_none() && version == *first_version.borrow();
    let context = PageContext {
        session: session.clone(),
        language: state.language,
        values: state.value_names(),
        catalog: None,
        is_catalog_unavailable: false,
    };
    let story = use_authors_story(&context, &state);
    // The pictures stay when the reader's move makes the run another than the author's.
    let screen_views = *use_memo(is_open, |_| Story::screen_views(state.run_view()?));
    // Published elements rely on `ViewKind::default_for`.
    let story_views = story.as_deref().filter(|_| options.is_plain).map(Story::views);
    let story = story.as_deref().filter(|_| is_authors);
    let played = match is_authors {
        true => Some(authors_figure(&state, &figure, story)),
        false => what_if_figure(&state),
    };
    let played_end = played.as_ref().and_then(|figure| figure.to);
    use_figure_playback(&session, &state, played.map(Rc::new));
    script::use_stop_event(!state.playback.is_paused(), state.run_view());
    let tab = use_picture_tab();

    let in_view = use_in_view(&place);
    let waits = use_mut_ref(|| options.autoplay);
    let is_there = state.run_view().is_some();
    use_effect_with((session.clone(), in_view, is_there), move |(session, in_view, is_there)| {
        if *in_view && *is_there && waits.take() {
            session.play();
        } else if !*in_view && !session.state().playback.is_paused() {
            *waits.borrow_mut() = true;
            session.pause();
        }
    });
    let toast = state.toast.as_ref().map(|(number, _)| *number);
    use_effect_with((session.clone(), toast), move |(session, toast)| {
        // If nothing could be opened, the error stays: it is the only content.
        if let Some(number) = toast.filter(|_| is_open) {
            session.dismiss_toast_later(number);
        }
    });

    let embed = EmbedContext {
        page: &context,
        state: &state,
        figure: &figure,
        story,
        options,
        is_authors,
        played_end,
        usual_views: screen_views.or(story_views),
        width,
        height,
    };
    let parts = state.document.as_ref().map(|document| {
        let parts = match document {
            Document::Run(view) => run::run_parts(&embed, view, &tab),
            Document::Overlay(overlay) => overlay_parts(&embed, overlay),
            Document::History(view) => history::history_parts(&embed, view),
        };
        parts.render(&embed, first_version.borrow().clone())
    });
    let title = state.run_view().map(|view| view.title.clone());
    let class = classes!("embed", options.controls.class(), options.readonly.then_some("readonly"));
    html! {
        <ContextProvider<PageContext> context={context.clone()}>
            <main ref={place} {class} aria-label={title}>
                { render_question_panel(&state) }
                if let Some(parts) = parts {
                    { parts }
                } else if !settled {
                    <p class="waiting" role="status">{ texts::LOADING_RUN_TEXT.say(state.language) }</p>
                }
                if let Some((_, message)) = &state.toast {
                    <p class="embed-error" role="alert">{ message }</p>
                }
                if let Some(failure) = state.failure.clone() {
                    <EngineFailureAlert {failure} link={session.sealed_link()} />
                }
            </main>
        </ContextProvider<PageContext>>
    }
}

/// The input of every part of an embed.
#[derive(Clone, Copy)]
struct EmbedContext<'a> {
    page: &'a PageContext,
    state: &'a PageState,
    figure: &'a Figure,
    /// The story of the author's run, while that run is open.
    story: Option<&'a Story>,
    options: EmbedOptions,
    /// True until the reader intervenes, and after returning to the author's run.
    is_authors: bool,
    /// The step at which playback stops, unless the reader has changed the run.
    played_end: Option<u32>,
    /// The pictures of the run's screen or story, if a link without views means those.
    usual_views: Option<FigureViews>,
    /// The width of the frame, in pixels.
    width: f64,
    /// The height of the frame, in pixels.
    height: f64,
}

/// The rendered parts of an embedded run, overlay network or history of operations.
#[derive(Default)]
struct EmbedParts {
    /// The rule that is off, and the injected bugs.
    faults: Html,
    tabs: Html,
    /// True if the tabs share a row with the hint or the failed property.
    has_one_row: bool,
    hints: Html,
    properties: Html,
    pictures: Vec<Html>,
    is_side_by_side: bool,
    caption: Html,
    warnings: Vec<String>,
    controls: Html,
}

impl EmbedParts {
    /// Renders the parts in a layout that is the same for every kind of document.
    fn render(self, embed: &EmbedContext<'_>, first: Option<Version>) -> Html {
        let EmbedContext { state, options, .. } = *embed;
        let language = state.language;
        // A question or task has its own way to start again.
        let first = first.filter(|_| !embed.is_authors && state.course.open_question.is_none());
        let question = state.figure.alternative().map(|it| &it.what_if.question);
        let start = state.figure.invitation.as_ref().map(|invitation| invitation.step);
        let has_what_ifs = start.is_none()
            && !options.is_invited
            && options.controls != EmbedControls::None
            && (embed.is_authors || question.is_some());
        let back = first.filter(|_| question.is_none()).map(|version| {
            let onclick = embed.page.session.callback(move |session| {
                session.dispatch(PageAction::ResetSelection);
                session.execute_command(version.restore());
                start.inspect(|step| session.seek(*step));
            });
            text_button("chip embed-back", BACK_TO_AUTHOR.say(language), onclick)
        });
        let to_fixes = options.attacked.map(|_| {
            let onclick = Callback::from(|_| script::emit_back());
            text_button("chip embed-back", BACK_TO_FIXES.say(language), onclick)
        });
        // The reader has seen the story already.
        let query =
            if embed.figure.tells_a_story() || question.is_some() { "?tab=play" } else { "" };
        let layout = if self.is_side_by_side { "is-beside" } else { "is-upright" };
        let (head_tabs, card_tabs) =
            if self.has_one_row { (None, Some(self.tabs)) } else { (Some(self.tabs), None) };
        let pictures = self.pictures.into_iter().map(|it| card::picture(it, options.readonly));
        let card = Card {
            class: classes!(
                (pictures.len() > 1).then_some(layout),
                self.has_one_row.then_some("has-one-row"),
                embed.figure.properties.is_some().then_some("has-named-properties")
            ),
            tools: html! { <>{ card_tabs }{ self.hints }</> },
            properties: self.properties,
            pictures: pictures.collect(),
            warnings: self.warnings,
            sentence: self.caption,
            track: self.controls,
            ..Card::default()
        };
        let full = OPEN_FULL_VERSION.say(language);
        html! {
            <>
                <div class="embed-head">
                    { title(embed) }
                    { to_fixes.or(back) }
                    { head_tabs }
                    <a class="tool in-full" href={location::page_url() + query + &embed.page.session.sealed_link()} target="_blank"
                        rel="noopener" title={full} aria-label={full}>{ icons::maximize() }</a>
                </div>
                // The injected bugs may give away the answer.
                if !state.course.has_unanswered_question() { { self.faults } }
                { card.render() }
                if has_what_ifs { { what_if_buttons(&embed.page.session, state) } }
            </>
        }
    }
}

fn caption(text: &str) -> Html {
    html! { <div aria-live="polite"><Sentence text={text.to_owned()} /></div> }
}

fn overlay_parts(embed: &EmbedContext<'_>, overlay: &OverlayState) -> EmbedParts {
    let (page, language) = (embed.page, embed.page.language);
    let view = &overlay.view;
    let authors = embed.figure.captions.last().filter(|_| embed.is_authors);
    let text = authors.map_or_else(|| embedded::status_text(language, view), |it| it.text.clone());

    let fails = view.properties.iter().any(|property| property.status == VerdictStatus::Violated);
    let bug = view.broken_rules.first().filter(|_| fails && !embed.options.readonly);
    let replay = bug.map(|bug| {
        let restore =
            Command::Set { parameter: bug.parameter.clone(), value: bug.restored.clone() };
        let onclick = page.session.on_command(restore);
        text_button("button primary", REPLAY_WITH_RULE.say(language), onclick)
    });
    EmbedParts {
        faults: fault_lines(None, &view.broken_rules, language),
        pictures: vec![html! {
            <EmbeddedRing theme={embed.state.theme} overlay={overlay.clone()} readonly={embed.options.readonly} />
        }],
        caption: html! { <div aria-live="polite"><Sentence {text} children={replay.unwrap_or_default()} /></div> },
        warnings: view.warnings.clone(),
        properties: embedded::verdict_line(language, view, embed.figure),
        controls: embedded::render_embed_controls(page, overlay, embed.options.readonly),
        ..EmbedParts::default()
    }
}
