//! Shows the open dialog.

use super::help::Help;
use super::run_layout::PlacesProps;
use super::setup::Setup;
use super::toast::toast;
use crate::context::use_page;
use crate::course::authoring::AskForm;
use crate::course::exercises::ExerciseList;
use crate::gallery::fault_tolerance::{self, Failures};
use crate::gallery::lessons::LessonList;
use crate::gallery::scenarios::GalleryList;
use crate::run::branches::Branches;
use crate::run::note::NoteForm;
use crate::run::side_by_side::{self, SideBySide};
use crate::run::until::UntilForm;
use crate::search::form::ExploreForm;
use crate::session::Handle;
use crate::share::{Given, Share};
use crate::state::{Dialog, Document, LayoutAction, State};
use crate::{components, texts};
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
use bivalent_wire::{Command, ParameterView};
use yew::prelude::*;

const SETUP_OVERLAY: Phrase = phrase!(
    "Changes rebuild the overlay and repeat what you did to it. Undo takes you back.",
    "改动会重建网络，并重做你做过的操作。可以撤销。"
);
const SETUP_HISTORY: Phrase = phrase!(
    "A history has nothing to set up. You change it by hand.",
    "操作历史没有可设置的参数，请直接动手修改。"
);

/// The open dialog or compact-layout panel.
#[component]
pub fn SheetOver(props: &PlacesProps) -> Html {
    let page = &use_page();
    let (session, state) = (&page.session, &props.state);
    let Some(dialog) = state.layout.dialog else { return html! {} };
    let Some((title, content)) = title_and_content(dialog, session, state) else {
        return toast(state);
    };
    let closing = session.clone();
    let onclose = Callback::from(move |()| closing.dispatch(LayoutAction::Close));
    let wide = matches!(
        dialog,
        Dialog::Branches
            | Dialog::Help
            | Dialog::Gallery
            | Dialog::Share
            | Dialog::FaultTolerance
            | Dialog::Exercises
    );
    html! {
        <components::Dialog title={title.say(state.language)} class={classes!(wide.then_some("wide"))} {onclose}>
            { content }
            { toast(state) }
        </components::Dialog>
    }
}

/// Returns `None` if the data that the dialog shows is missing, as for a dialog about a run while
/// an overlay is open.
fn title_and_content(dialog: Dialog, session: &Handle, state: &State) -> Option<(Phrase, Html)> {
    let theme = state.theme;
    let run = state.view().cloned();
    Some(match dialog {
        Dialog::Gallery => {
            let gallery = state.gallery.clone()?;
            let protocol = protocol(state);
            let scenario = state.document.as_ref().and_then(Document::scenario);
            let scenario = scenario.map(|name| AttrValue::from(name.to_owned()));
            (texts::GALLERY, html! { <GalleryList {theme} {gallery} {protocol} {scenario} /> })
        }
        Dialog::Lessons => {
            (texts::LESSONS, html! { <LessonList gallery={state.gallery.clone()} /> })
        }
        Dialog::Exercises => (texts::EXERCISES, html! { <ExerciseList /> }),
        Dialog::FaultTolerance => (fault_tolerance::TITLE, html! { <Failures {theme} /> }),
        Dialog::Setup => {
            let (about, parameters) = match state.document.as_ref()? {
                Document::Run(view) => (texts::SETUP_ABOUT, view.parameters.as_slice()),
                Document::Overlay(overlay) => (SETUP_OVERLAY, overlay.view.parameters.as_slice()),
                Document::History(_) => (SETUP_HISTORY, [].as_slice()),
            };
            (texts::SETUP, setup(session, state, about, parameters))
        }
        Dialog::Share => {
            let given = Given::of(state)?;
            let authoring = html! { <AskForm given={given.clone()} /> };
            (texts::SHARE, html! { <Share {theme} {given} {authoring} /> })
        }
        Dialog::Branches => {
            let comparison = state.comparison.clone();
            (texts::BRANCHES, html! { <Branches view={run?} {comparison} /> })
        }
        Dialog::SideBySide => run.map(|_| (side_by_side::TITLE, html! { <SideBySide /> }))?,
        Dialog::RunUntil => (texts::UNTIL, html! { <UntilForm view={run?} /> }),
        Dialog::Search => (texts::EXPLORE, html! { <ExploreForm view={run?} /> }),
        Dialog::Note => (texts::NOTE, html! { <NoteForm view={run?} /> }),
        Dialog::Help => (texts::HELP, html! { <Help shortcuts={state.shortcuts} /> }),
    })
}

/// Returns the name that links use for the open document's protocol.
fn protocol(state: &State) -> AttrValue {
    state.document.as_ref().map_or("", Document::protocol).to_owned().into()
}

/// The parameter form of a run or overlay. `about` explains the effect of a change.
fn setup(session: &Handle, state: &State, about: Phrase, parameters: &[ParameterView]) -> Html {
    let session = session.clone();
    let onset = Callback::from(move |(parameter, value)| {
        session.carry_out(Command::Set { parameter, value })
    });
    html! {
        <Setup about={about.say(state.language)} gallery={state.gallery.clone()}
            protocol={protocol(state)} parameters={parameters.to_vec()} {onset} />
    }
}
