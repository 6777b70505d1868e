//! Shows the open dialog.

use super::help::Help;
use super::run_layout::PlacesProps;
use super::setup::Setup;
use super::toast::toast;
use crate::components::Dialog;
use crate::context::use_page;
use crate::course::authoring::AskForm;
use crate::course::exercises::ExerciseList;
use crate::gallery::fault_tolerance::{self, Failures};
use crate::gallery::lessons::LessonList;
use crate::gallery::scenarios::GalleryList;
use crate::history::HISTORY;
use crate::run::branches::Branches;
use crate::run::note::NoteForm;
use crate::run::side_by_side::{self, SideBySide};
use crate::run::until::UntilForm;
use crate::search::form::ExploreForm;
use crate::session::Handle;
use crate::share::{Given, Share};
use crate::state::{Action, Sheet, State};
use crate::texts;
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

/// Whether a sheet lies over the page, which then neither shows nor says anything.
pub fn is_covered(state: &State) -> bool {
    state.sheet.is_some_and(|sheet| !sheet.is_view())
}

/// What lies over the page.
#[component]
pub fn SheetOver(props: &PlacesProps) -> Html {
    let page = &use_page();
    let (session, state) = (&page.session, &props.state);
    let language = state.language;
    let (sheet, view) = (state.sheet, state.view.clone());
    let (title, content) = match (sheet, view, &state.gallery) {
        (Some(Sheet::Gallery), view, Some(gallery)) => {
            let (gallery, protocol) = (gallery.clone(), protocol(state));
            let of_run = view.and_then(|view| view.scenario.clone());
            let scenario = of_run.or_else(|| state.lab.as_ref()?.scenario.clone());
            let scenario = scenario.map(AttrValue::from);
            let theme = state.theme;
            (texts::GALLERY, html! { <GalleryList {theme} {gallery} {protocol} {scenario} /> })
        }
        (Some(Sheet::Lessons), ..) => {
            (texts::LESSONS, html! { <LessonList gallery={state.gallery.clone()} /> })
        }
        (Some(Sheet::Exercises), ..) => (texts::EXERCISES, html! { <ExerciseList /> }),
        (Some(Sheet::Failures), ..) => {
            (fault_tolerance::TITLE, html! { <Failures theme={state.theme} /> })
        }
        (Some(Sheet::Setup), Some(view), _) => {
            (texts::SETUP, setup(session, state, texts::SETUP_ABOUT, &view.parameters))
        }
        (Some(Sheet::Setup), None, _) => match &state.overlay {
            Some(overlay) => {
                (texts::SETUP, setup(session, state, SETUP_OVERLAY, &overlay.view.parameters))
            }
            None if state.lab.is_some() => {
                (texts::SETUP, setup(session, state, SETUP_HISTORY, &[]))
            }
            None => return toast(state),
        },
        (Some(Sheet::Share), ..) => match Given::of(state) {
            Some(given) => {
                let authoring = html! { <AskForm given={given.clone()} /> };
                (texts::SHARE, html! { <Share theme={state.theme} {given} {authoring} /> })
            }
            None => return toast(state),
        },
        (Some(Sheet::Branches), Some(view), _) => {
            let comparison = state.comparison.clone();
            (texts::BRANCHES, html! { <Branches {view} {comparison} /> })
        }
        (Some(Sheet::SideBySide), Some(_), _) => (side_by_side::TITLE, html! { <SideBySide /> }),
        (Some(Sheet::Until), Some(view), _) => (texts::UNTIL, html! { <UntilForm {view} /> }),
        (Some(Sheet::Explore), Some(view), _) => (texts::EXPLORE, html! { <ExploreForm {view} /> }),
        (Some(Sheet::Note), Some(view), _) => (texts::NOTE, html! { <NoteForm {view} /> }),
        (Some(Sheet::Help), ..) => (texts::HELP, html! { <Help shortcuts={state.shortcuts} /> }),
        _ if is_covered(state) => return toast(state),
        _ => return html! {},
    };
    let closing = session.clone();
    let onclose = Callback::from(move |()| closing.dispatch(Action::Close));
    let wide = matches!(
        sheet,
        Some(
            Sheet::Branches
                | Sheet::Help
                | Sheet::Gallery
                | Sheet::Share
                | Sheet::Failures
                | Sheet::Exercises
        )
    );
    html! {
        <Dialog title={title.say(language)} class={classes!(wide.then_some("wide"))} {onclose}>
            { content }
            { toast(state) }
        </Dialog>
    }
}

/// The algorithm of what is open, by its name in links.
fn protocol(state: &State) -> AttrValue {
    let run = state.view.as_ref().map(|view| view.protocol.clone());
    let overlay = || Some(state.overlay.as_ref()?.view.name.clone());
    let lab = || state.lab.as_ref().map(|_| HISTORY.to_owned());
    let name = run.or_else(overlay).or_else(lab);
    name.unwrap_or_default().into()
}

/// The parameters of the run or the overlay; `about` says what a change leads to.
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
