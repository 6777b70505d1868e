//! The figure: the light player itself, which `www/preview.js` runs in a shadow root.

use super::check::Check;
use crate::components::with_code;
use crate::context::use_page_context;
use crate::platform::boot;
use crate::platform::theme::Theme;
use crate::platform::viewport::use_resolved_theme;
use crate::session::SessionHandle;
use crate::session::search::{SearchOptions, search_with};
use bivalent_wire::words::Phrase;
use bivalent_wire::worker::check::{CheckedFigure, CheckedStep, CheckedTrack};
use bivalent_wire::{ColourTheme, Command, FileContent, phrase};
use web_sys::Element;
use yew::prelude::*;

const FIGURE: Phrase = phrase!("Figure", "插图");

/// The place that the player shows.
#[derive(Clone, Copy, Default, PartialEq)]
pub struct Position {
    pub track: usize,
    pub step: u32,
}

impl Position {
    pub fn track_of(self, figure: &CheckedFigure) -> &CheckedTrack {
        figure.tracks.get(self.track).unwrap_or(&figure.tracks[0])
    }

    pub fn step_of(self, figure: &CheckedFigure) -> Option<&CheckedStep> {
        let track = self.track_of(figure);
        track.steps.get(self.step.checked_sub(track.first)? as usize)
    }

    /// Opens the run in the workbench, at this step.
    pub fn open_in_workbench(self, session: &SessionHandle, figure: &CheckedFigure) {
        session.open_in_workbench(&self.track_of(figure).link);
        session.send_request_quietly(Command::Seek { step: self.step }, |_, _| {});
    }
}

/// Searches in the workbench, whose limit is time and which uses every processor.
pub fn search_longer(session: &SessionHandle, start: &str) {
    session.open_in_workbench(start);
    search_with(session, SearchOptions { step: Some(0), ..SearchOptions::default() });
}

#[derive(PartialEq, Properties)]
pub struct FigurePaneProps {
    pub check: Check,
    pub fix: Option<String>,
    pub theme: Theme,
    pub onmove: Callback<Position>,
}

#[component]
pub fn FigurePane(FigurePaneProps { check, fix, theme, onmove }: &FigurePaneProps) -> Html {
    let page = use_page_context();
    let language = page.language;
    let fix = fix.clone();
    use_effect_with(check.figure.clone(), move |figure| {
        let Some(figure) = figure else { return close_player() };
        let track = figure.tracks.iter().position(|track| track.key == fix).unwrap_or(0);
        if let FileContent::Text(page) = &figure.files.player.content {
            boot::call_boot_script("preview", &["show".into(), page.into(), track.into()]);
        }
    });
    use_effect_with((), |()| close_player);

    let (figure, onmove) = (check.figure.clone(), onmove.clone());
    let onchange = move |event: Event| {
        if let Some((host, figure)) = event.target_dyn_into::<Element>().zip(figure.as_ref()) {
            handle_player_event(&page.session, &host, figure, &onmove);
        }
    };

    let is_stale = check.current_figure().is_none();
    let is_dark = use_resolved_theme(*theme) == ColourTheme::Dark;
    let class = classes!("figure-preview", is_stale.then_some("stale"), is_dark.then_some("dark"));
    let cause = check.figure.as_ref().and_then(|figure| figure.cause.as_deref());
    html! {
        <section class="editor-figure" aria-label={FIGURE.say(language)} aria-busy={is_stale.to_string()}>
            <p class={classes!("editor-cause", is_stale.then_some("stale"))}>{ cause.map(with_code) }</p>
            <div {class} inert={is_stale} {onchange} />
        </section>
    }
}

fn close_player() {
    boot::call_boot_script("preview", &["close".into()]);
}

/// Reacts to the event that the attributes of the player's `host` describe.
fn handle_player_event(
    session: &SessionHandle,
    host: &Element,
    figure: &CheckedFigure,
    onmove: &Callback<Position>,
) {
    let number = |name| host.get_attribute(name).and_then(|it| it.parse::<u32>().ok()).unwrap_or(0);
    let position = Position { track: number("data-track") as usize, step: number("data-step") };
    match host.get_attribute("data-event").as_deref() {
        Some("step") => onmove.emit(position),
        Some("watch") => session.select_fix(position.track_of(figure).key.clone()),
        Some("try") => position.open_in_workbench(session, figure),
        Some("search") => {
            let what_if = figure.files.what_ifs.get(position.track.wrapping_sub(1));
            if let Some(fix) = what_if.and_then(|what_if| what_if.fix.as_ref()) {
                search_longer(session, &fix.start);
            }
        }
        _ => {}
    }
}
