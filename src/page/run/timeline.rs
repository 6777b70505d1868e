//! The timeline bar: playback controls, the track, undo and redo.

use super::branches::branch_count_label;
use super::track::Track;
use crate::components::{IconButton, icons, on_set, play_button, speed_select, text_button};
use crate::context::{PageContext, use_page_context};
use crate::state::{Dialog, IdentityRc, LayoutAction};
use crate::texts;
use bivalent_wire::phrase;
use bivalent_wire::say;
use bivalent_wire::words::Phrase;
use bivalent_wire::{Command, RunView};
use yew::prelude::*;

const MORE: Phrase = phrase!("More playback controls", "更多播放控件");
const STOP: Phrase = phrase!("Stop here", "停在这里");

#[derive(PartialEq, Properties)]
pub struct TimelineProps {
    pub view: IdentityRc<RunView>,
    /// True during playback.
    pub playing: bool,
    pub speed: usize,
    /// The step at which the active "Run until" command started.
    pub searching: Option<u32>,
    /// False if the script must stay hidden, as in a lesson.
    pub shows_script: bool,
}

/// The timeline bar at the bottom of the page.
#[component]
pub fn Timeline(props: &TimelineProps) -> Html {
    let page = &use_page_context();
    let view = &props.view;
    let language = page.language;
    let shows_script = props.shows_script;
    let end = if shows_script { view.ends.timeline } else { view.steps };
    // A phone shows the less common controls on request.
    let is_open = use_state(|| false);
    let toggle = on_set(&is_open, !*is_open);
    html! {
        <footer class={classes!("timeline", "of-run", is_open.then_some("open"))} aria-label={texts::TIMELINE_LABEL.say(language)} role="group">
            <div class="transport">
                { command(page, "ends", icons::skip_to_start(), texts::FIRST_STEP_LABEL, "Home", Command::Seek { step: 0 }, view.step == 0) }
                { command(page, "", icons::step_back(), texts::STEP_BACK_LABEL, "←", Command::Back { steps: 1 }, view.step == 0) }
                { play_button(&page.session, page.language, &props.view, props.playing) }
                { command(page, "", icons::step_forward(), texts::STEP_FORWARD_LABEL, "→", Command::Step { steps: 1 }, view.quiescent) }
            </div>
            { speed_select(&page.session, page.language, props.speed) }
            if let Some(from) = props.searching {
                { progress(page, props, from) }
            } else {
                <p class="where">{ texts::format_step_of_total(language, view.step, end) }</p>
            }
            <Track view={view.clone()} {end} {shows_script} />
            <button type="button" class="tool unfold" aria-label={MORE.say(language)} aria-expanded={is_open.to_string()} onclick={toggle}>
                { "⋯" }
            </button>
            <div class="history">
                { command(page, "", icons::undo(), texts::UNDO_LABEL, "Ctrl+Z", Command::Undo, !view.can_undo) }
                { command(page, "more", icons::redo(), texts::REDO_LABEL, "Ctrl+Y", Command::Redo, !view.can_redo) }
                { dialog_button(page, icons::run_until(), texts::RUN_UNTIL_LABEL.say(language).into(), "U", Dialog::RunUntil) }
                { dialog_button(page, icons::branches(), branch_count_label(language, view.branches.len()).into(), "B",
                    Dialog::Branches) }
                { dialog_button(page, icons::note(), texts::NOTE_LABEL.say(language).into(), "N", Dialog::Note) }
            </div>
        </footer>
    }
}

fn command(
    page: &PageContext,
    class: &'static str,
    icon: Html,
    word: Phrase,
    key: &'static str,
    command: Command,
    disabled: bool,
) -> Html {
    let onclick = page.session.on_command(command);
    html! { <IconButton {class} {icon} label={word.say(page.language)} key_hint={key} {disabled} {onclick} /> }
}

/// A button that opens a dialog.
fn dialog_button(
    page: &PageContext,
    icon: Html,
    label: AttrValue,
    key: &'static str,
    dialog: Dialog,
) -> Html {
    let onclick = page.session.callback(move |session| {
        session.pause();
        session.dispatch(LayoutAction::OpenDialog(dialog));
    });
    html! { <IconButton class="more" {icon} {label} worded=true key_hint={key} {onclick} /> }
}

/// The progress of "Run until", with a button that cancels it.
fn progress(page: &PageContext, props: &TimelineProps, from: u32) -> Html {
    let onclick = page.session.callback(|session| session.pause());
    let taken = props.view.step.saturating_sub(from);
    let label = say!(page.language, "{taken} steps taken", "已走 {taken} 步");
    html! {
        <p class="where searching" role="status">
            { label }
            { text_button("chip", STOP.say(page.language), onclick) }
        </p>
    }
}
