//! The root component of an embed. It shows a run, overlay or history in a host page, with its
//! latest event, verdicts, controls and a link to the full page.
//!
//! The host page configures it through the URL, which `embed/embed.js` writes. Playback pauses
//! while the embed is out of view.

use crate::components::{Tool, icons, play, scrubber, speed, strip};
use crate::context::Page;
use crate::course::question::question;
use crate::history::Lab;
use crate::overlay::embedded::{self, StillRing};
use crate::platform::browser;
use crate::platform::theme::Theme;
use crate::platform::viewport::{use_in_view, use_size};
use crate::run::properties::Lanes;
use crate::run::stage::stage;
use crate::session::Handle;
use crate::shell::engine_error::Failure;
use crate::shell::keyboard;
use crate::shell::preferences::{dress, language};
use crate::shell::seeded_bugs::BrokenRules;
use crate::state::overlay::Overlay;
use crate::state::{Action, Document, Shared, State};
use crate::{script, texts};
use bivalent_wire::phrase;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{BrokenRule, Command, LabView, Lane, View};
use yew::prelude::*;

const IN_FULL: Phrase = phrase!("Open full version", "打开完整版");

/// The set of playback controls that an embed shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Controls {
    None,
    /// Play, step forward, step back and the scrubber.
    Min,
    /// Also first and last step, undo, redo and speed.
    Full,
}

impl Controls {
    fn named(name: Option<&str>) -> Self {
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
struct Wishes {
    controls: Controls,
    readonly: bool,
    autoplay: bool,
    theme: Theme,
}

impl Wishes {
    fn of_address() -> Self {
        Self {
            controls: Controls::named(browser::query("controls").as_deref()),
            readonly: browser::query("readonly").is_some(),
            autoplay: browser::query("autoplay").is_some() && !browser::still(),
            theme: Theme::named(&browser::query("theme").unwrap_or_default()),
        }
    }
}

/// The root component of an embed.
#[component]
pub fn Embed() -> Html {
    let wanted = use_state_eq(Wishes::of_address);
    let wishes = *wanted;
    let state = use_reducer(|| State::new(language(), wishes.theme));
    let session = use_memo((), |()| Handle::start(state.clone()));
    let session = (*session).clone();
    use_effect_with(session.clone(), keyboard::listen_for_time);
    use_effect_with((), |()| {
        // A new `src` of a plain `<iframe>` that differs only in its fragment does not reload it.
        browser::on("hashchange", |_: Event| browser::reload());
    });
    use_effect_with((state.language, state.theme), |(language, theme)| dress(*language, *theme));
    use_effect_with(session.clone(), {
        let wanted = wanted.setter();
        move |session| {
            let session = session.clone();
            browser::on(script::SETTINGS, move |_: Event| {
                let wishes = Wishes::of_address();
                wanted.set(wishes);
                session.dispatch(Action::Dress(wishes.theme));
                if session.state().language != language() {
                    session.speak(language());
                }
            });
        }
    });

    let place = use_node_ref();
    let (_, height) = use_size(&place);
    // Until there is content, the host page keeps its estimated height.
    let is_open = state.is_open();
    let settled = is_open || state.toast.is_some() || state.failure.is_some();
    use_effect_with((height, settled), |(height, settled)| {
        if *settled && *height > 0.0 {
            script::want_height(*height);
        }
    });
    let in_view = use_in_view(&place);
    let waits = use_mut_ref(|| wishes.autoplay);
    let (playing, is_there) = (state.playback.playing, state.view().is_some());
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
                session.calm_later(number);
            }
        }
    });

    let context =
        Page { session: session.clone(), language: state.language, values: state.values() };
    let title = state.view().map(|view| view.title.clone());
    let class = classes!("embed", format!("controls-{}", wishes.controls.name()));
    html! {
        <ContextProvider<Page> context={context.clone()}>
            <main ref={place} {class} aria-label={title}>
                { question(&state) }
                if let Some(document) = &state.document {
                    { Parts::of(&context, &state, document, wishes).show(&state, wishes) }
                } else if !settled {
                    <p class="waiting" role="status">{ texts::LOADING.say(state.language) }</p>
                }
                if let Some((_, message)) = &state.toast {
                    <p class="embed-error" role="alert">{ message }</p>
                }
                if let Some(failure) = state.failure.clone() {
                    <Failure {failure} link={session.link()} />
                }
            </main>
        </ContextProvider<Page>>
    }
}

/// The rendered parts of an embedded run, overlay or history.
struct Parts {
    rules: Vec<BrokenRule>,
    picture: Html,
    happened: Html,
    warnings: Vec<String>,
    lanes: Html,
    controls: Html,
    link: String,
}

impl Parts {
    fn of(page: &Page, state: &State, document: &Document, wishes: Wishes) -> Self {
        match document {
            Document::Run(view) => of_run(page, state, view, wishes),
            Document::Overlay(overlay) => of_overlay(page, state, overlay, wishes),
            Document::History(view) => of_lab(state, view, wishes),
        }
    }

    /// Renders the parts in a layout that is the same for every kind of document.
    fn show(self, state: &State, wishes: Wishes) -> Html {
        let language = state.language;
        html! {
            <>
                // The seeded bugs may give away the answer.
                if !state.course.awaits_answer() && !self.rules.is_empty() {
                    <BrokenRules rules={self.rules} restorable={!wishes.readonly} />
                }
                { self.picture }
                { self.happened }
                { for self.warnings.iter().map(|warning| html! { <p class="warning">{ warning }</p> }) }
                { self.lanes }
                <footer class="embed-bar" role="group" aria-label={texts::TIMELINE.say(language)}>
                    { self.controls }
                    <a class="tool in-full" href={browser::address() + &self.link} target="_blank" rel="noopener">
                        { icons::alone() }<span class="tool-word">{ IN_FULL.say(language) }</span>
                    </a>
                </footer>
            </>
        }
    }
}

fn of_lab(state: &State, lab: &Shared<LabView>, wishes: Wishes) -> Parts {
    Parts {
        rules: Vec::new(),
        picture: html! {
            <div class="embed-hands" inert={wishes.readonly}>
                <Lab view={lab.clone()} waits={state.course.awaits_answer()} />
            </div>
        },
        happened: html! {},
        warnings: Vec::new(),
        lanes: html! {},
        controls: html! {},
        link: lab.link.clone(),
    }
}

fn of_run(page: &Page, state: &State, view: &Shared<View>, wishes: Wishes) -> Parts {
    let notes = view.notes.iter().filter(|note| note.step == view.step);
    Parts {
        rules: view.broken_rules.clone(),
        picture: html! {
            <div class="embed-hands" inert={wishes.readonly}>{ stage(state, view, view) }</div>
        },
        happened: html! {
            <>
                <p class="embed-happened">
                    <span class="quiet">{ texts::time(page.language, view.now) }</span>
                    { " " }{ &view.happened }
                </p>
                { for notes.map(|note| html! { <p class="note">{ &note.text }</p> }) }
            </>
        },
        warnings: view.warnings.clone(),
        lanes: html! { <Lanes view={view.clone()} lit={state.selection.lit.clone()} /> },
        controls: controls(page, state, view, wishes),
        link: view.link.clone(),
    }
}

fn of_overlay(page: &Page, state: &State, overlay: &Overlay, wishes: Wishes) -> Parts {
    let (language, view) = (page.language, &overlay.view);
    Parts {
        rules: view.broken_rules.clone(),
        picture: html! { <StillRing theme={state.theme} overlay={overlay.clone()} /> },
        happened: html! {
            <p class="embed-happened" aria-live="polite">{ embedded::happened(language, view) }</p>
        },
        warnings: view.warnings.clone(),
        lanes: embedded::lane_signs(language, view),
        controls: html! {
            <>
                { embedded::controls(page, overlay, wishes.readonly) }
                <p class="embed-title">{ &view.title }</p>
            </>
        },
        link: view.link.clone(),
    }
}

/// The playback controls of an embedded run.
fn controls(page: &Page, state: &State, view: &View, wishes: Wishes) -> Html {
    let language = page.language;
    if wishes.controls == Controls::None {
        return html! { <p class="embed-title">{ &view.title }</p> };
    }
    let is_full = wishes.controls == Controls::Full;
    let button = |icon: Html, word: Phrase, command: Command, disabled: bool| {
        let session = page.session.clone();
        let onclick = Callback::from(move |()| session.carry_out(command.clone()));
        html! { <Tool {icon} label={word.say(language)} {disabled} {onclick} /> }
    };
    let (is_first, is_last) = (view.step == 0, view.step == view.steps);
    html! {
        <>
            { track(&page.session, language, view) }
            <div class="transport">
                if is_full {
                    { button(icons::start(), texts::TO_START, Command::Seek { step: 0 }, is_first) }
                }
                { button(icons::back(), texts::BACK, Command::Back { steps: 1 }, is_first) }
                { play(&page.session, language, view, state.playback.playing) }
                { button(icons::step(), texts::STEP, Command::Step { steps: 1 }, view.quiescent) }
                if is_full {
                    { button(icons::end(), texts::TO_END, Command::Seek { step: view.steps }, is_last) }
                }
                if is_full && !wishes.readonly {
                    { button(icons::undo(), texts::UNDO, Command::Undo, !view.can_undo) }
                    { button(icons::redo(), texts::REDO, Command::Redo, !view.can_redo) }
                }
            </div>
            <p class="where">{ texts::step_of(language, view.step, view.steps) }</p>
            if is_full { { speed(&page.session, language, state.playback.speed) } }
        </>
    }
}

/// The scrubber, over one thin verdict strip per property.
fn track(session: &Handle, language: Language, view: &View) -> Html {
    let lane = |(row, lane): (usize, &Lane)| strip(row, lane, view.steps);
    html! {
        <div class="track-room">
            <svg class="strips" viewBox={format!("0 0 1000 {}", view.lanes.len() * 6)}
                preserveAspectRatio="none" aria-hidden="true">
                { for view.lanes.iter().enumerate().map(lane) }
            </svg>
            { scrubber(session, language, view) }
        </div>
    }
}
