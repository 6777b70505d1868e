//! The timeline bar: playback controls, undo and redo, and a slider that shows each property's
//! status over time.

use super::branches::branch_count_label;
use super::branches::strip::BranchStrip;
use crate::components::{
    IconButton, format_tenths, icons, play_button, render_verdict_bar, speed_select,
    timeline_slider,
};
use crate::context::{PageContext, use_page_context};
use crate::state::{Dialog, IdentityRc, LayoutAction};
use crate::texts;
use bivalent_wire::phrase;
use bivalent_wire::say;
use bivalent_wire::words::Phrase;
use bivalent_wire::{Command, PropertyStatus, RunView, StepNote, VerdictStatus};
use yew::prelude::*;

const STOP: Phrase = phrase!("Stop here", "停在这里");

#[derive(PartialEq, Properties)]
pub struct TimelineProps {
    pub view: IdentityRc<RunView>,
    /// True during playback.
    pub playing: bool,
    pub speed: usize,
    /// The step at which the active "Run until" command started.
    pub searching: Option<u32>,
}

/// The timeline bar at the bottom of the page.
#[component]
pub fn Timeline(props: &TimelineProps) -> Html {
    let page = &use_page_context();
    let view = &props.view;
    let language = page.language;
    html! {
        <footer class="timeline" aria-label={texts::TIMELINE_LABEL.say(language)} role="group">
            <div class="transport">
                { command(page, "ends", icons::skip_to_start(), texts::FIRST_STEP_LABEL, "Home", Command::Seek { step: 0 }, view.step == 0) }
                { command(page, "", icons::step_back(), texts::STEP_BACK_LABEL, "←", Command::Back { steps: 1 }, view.step == 0) }
                { play_button(&page.session, page.language, &props.view, props.playing) }
                { command(page, "", icons::step_forward(), texts::STEP_FORWARD_LABEL, "→", Command::Step { steps: 1 }, view.quiescent) }
                { command(page, "ends", icons::skip_to_end(), texts::LATEST_STEP_LABEL, "End", Command::Seek { step: view.steps },
                    view.step == view.steps) }
                { dialog_button(page, "more", icons::run_until(), texts::RUN_UNTIL_LABEL.say(language).into(), "U", Dialog::RunUntil) }
            </div>
            <div class="history">
                { command(page, "", icons::undo(), texts::UNDO_LABEL, "Ctrl+Z", Command::Undo, !view.can_undo) }
                { command(page, "more", icons::redo(), texts::REDO_LABEL, "Ctrl+Y", Command::Redo, !view.can_redo) }
                { dialog_button(page, "more", icons::branches(), branch_count_label(language, view.branches.len()).into(), "B",
                    Dialog::Branches) }
                { dialog_button(page, "more", icons::note(), texts::NOTE_LABEL.say(language).into(), "N", Dialog::Note) }
            </div>
            { speed_select(&page.session, page.language, props.speed) }
            <div class="track-room">
                if view.branches.len() > 1 {
                    <BranchStrip view={view.clone()} />
                }
                { strips(view) }
                { timeline_slider(&page.session, page.language, &props.view) }
            </div>
            if let Some(from) = props.searching {
                { progress(page, props, from) }
            } else {
                <p class="where">{ texts::format_step_of_total(language, view.step, view.steps) }</p>
            }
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
    let session = page.session.clone();
    let onclick = Callback::from(move |()| session.execute_command(command.clone()));
    html! { <IconButton {class} {icon} label={word.say(page.language)} key_hint={key} {disabled} {onclick} /> }
}

/// A button that opens a dialog.
fn dialog_button(
    page: &PageContext,
    class: &'static str,
    icon: Html,
    label: AttrValue,
    key: &'static str,
    dialog: Dialog,
) -> Html {
    let session = page.session.clone();
    let onclick = Callback::from(move |()| {
        session.pause();
        session.dispatch(LayoutAction::OpenDialog(dialog));
    });
    html! { <IconButton {class} {icon} {label} key_hint={key} {onclick} /> }
}

/// The progress of "Run until", with a button that cancels it.
fn progress(page: &PageContext, props: &TimelineProps, from: u32) -> Html {
    let session = page.session.clone();
    let onclick = Callback::from(move |_: MouseEvent| session.cancel_run_until());
    let taken = props.view.step.saturating_sub(from);
    let label = say!(page.language, "{taken} steps taken", "已走 {taken} 步");
    html! {
        <p class="where searching" role="status">
            { label }
            <button type="button" class="chip" {onclick}>{ STOP.say(page.language) }</button>
        </p>
    }
}

/// Draws one bar per property that shows its status at each step, with markers for violations,
/// notes and the current step.
fn strips(view: &RunView) -> Html {
    let height = view.lanes.len() * 6;
    let x = |step: u32| f64::from(step) * 1000.0 / f64::from(view.steps.max(1));
    let note = |note: &StepNote| {
        html! {
            <path class="noted" d={format!("M{} 0V{height}", format_tenths(x(note.step)))} />
        }
    };
    let property =
        |(row, property): (usize, &PropertyStatus)| render_verdict_bar(row, property, view.steps);
    let violated = |(step, _): &(u32, VerdictStatus)| {
        html! { <path class="violated" d={format!("M{} 0V{height}", format_tenths(x(*step)))} /> }
    };
    html! {
        <svg class="strips" viewBox={format!("0 0 1000 {height}")} preserveAspectRatio="none"
            aria-hidden="true">
            { for view.lanes.iter().enumerate().map(property) }
            { for view.lanes.iter().flat_map(|property| &property.strip).filter(|(_, is)| *is == VerdictStatus::Violated).map(violated) }
            { for view.notes.iter().map(note) }
            <path class="here" d={format!("M{} 0V{height}", format_tenths(x(view.step)))} />
        </svg>
    }
}
