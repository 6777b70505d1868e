//! Shows the open dialog.

use super::header::Place;
use super::help::HelpContent;
use super::identifiers::{FIELDS, identifier_form};
use super::open_file::{CORRECTION_TITLE, OpenFileForm, OpeningProgress};
use super::setup::ScenarioSettingsForm;
use super::toast::render_error_toast;
use crate::components::StateProps;
use crate::context::use_page_context;
use crate::course::authoring::QuestionForm;
use crate::course::exercises::ExerciseIndex;
use crate::gallery::course::LessonIndex;
use crate::gallery::fault_tolerance::{self, FailureTable};
use crate::gallery::papers::PaperList;
use crate::gallery::switcher::{SWITCHER_TITLE, Switcher};
use crate::manual::{ManualPage, manual_links};
use crate::rules::{PlainRules, RULES};
use crate::run::branches::Branches;
use crate::run::note::NoteForm;
use crate::run::side_by_side::{self, ProtocolComparison};
use crate::run::until::UntilForm;
use crate::session::SessionHandle;
use crate::session::layout::close_dialog;
use crate::share::{DocumentShare, ShareTarget};
use crate::state::{Dialog, Document, PageState, Screen};
use crate::{components, texts};
use bivalent_draw::id_space_of;
use bivalent_wire::navigation::catalog::PAPERS_TITLE;
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
use bivalent_wire::{Command, ParameterView};
use yew::prelude::*;

const SETUP_OVERLAY: Phrase = phrase!(
    "Changes rebuild the overlay and repeat what you did to it. Undo takes you back.",
    "改动会重建网络，并重做你做过的操作。可以撤销。"
);
const SETUP_HISTORY: Phrase = phrase!(
    "A history has no settings. Edit it directly.",
    "操作历史没有可设置的参数，请直接动手修改。"
);

/// Renders the open modal dialog, if any.
#[component]
pub fn ActiveDialog(props: &StateProps) -> Html {
    let page = &use_page_context();
    let session = &page.session;
    let state = &props.state;
    let Some(dialog) = state.layout.dialog else { return html! {} };
    let Some((title, content)) = title_and_content(dialog, session, state) else {
        return render_error_toast(state);
    };
    let onclose = session.callback(close_dialog);
    let wide = matches!(
        dialog,
        Dialog::Branches
            | Dialog::Help
            | Dialog::Lessons
            | Dialog::FaultTolerance
            | Dialog::Exercises
    );
    html! {
        <components::Dialog title={title.say(state.language)} class={classes!(wide.then_some("wide"))} {onclose}>
            { content }
            { manual_links(manual_pages(dialog, state), state.language) }
            { render_error_toast(state) }
        </components::Dialog>
    }
}

/// Returns the pages of the manual that explain a dialog.
fn manual_pages(dialog: Dialog, state: &PageState) -> &'static [ManualPage] {
    match (dialog, &state.document) {
        (Dialog::Exercises, _) => &[ManualPage::Courses],
        (Dialog::Setup, Some(Document::Run(_))) => &[ManualPage::Parameters],
        (Dialog::Setup, Some(Document::Overlay(_))) => &[ManualPage::Overlays],
        _ => &[],
    }
}

/// Returns a dialog's title and content, or `None` if its data is missing, as for a dialog about a
/// run while an overlay network is open.
fn title_and_content(
    dialog: Dialog,
    session: &SessionHandle,
    state: &PageState,
) -> Option<(Phrase, Html)> {
    let theme = state.theme;
    let run = state.run_view().cloned();
    Some(match dialog {
        // A menu opens at its button.
        Dialog::Menu(_) => return None,
        Dialog::Gallery => {
            (SWITCHER_TITLE, html! { <Switcher protocol={Place::of(state).algorithm} /> })
        }
        Dialog::Lessons => (texts::LESSONS_LABEL, html! { <LessonIndex /> }),
        Dialog::Exercises => (texts::EXERCISES_LABEL, html! { <ExerciseIndex /> }),
        Dialog::Rules => {
            // In a lesson, the clause that is off may be the answer.
            let off = state.off_switch().filter(|_| state.is_exercise()).map(|it| it.name.clone());
            (RULES, html! { <PlainRules protocol={Place::of(state).protocol} {off} /> })
        }
        Dialog::Papers => (PAPERS_TITLE, html! { <PaperList /> }),
        Dialog::FaultTolerance => {
            (fault_tolerance::FAULT_TABLE_TITLE, html! { <FailureTable {theme} /> })
        }
        Dialog::Network => {
            (texts::OWN_NETWORK_LABEL, identifier_form(run.as_deref()?, state.language)?)
        }
        Dialog::Setup => {
            let (about, parameters) = match state.document.as_ref()? {
                Document::Run(view) => (texts::SETTINGS_HELP_TEXT, view.parameters.as_slice()),
                Document::Overlay(overlay) => (SETUP_OVERLAY, overlay.view.parameters.as_slice()),
                Document::History(_) => (SETUP_HISTORY, [].as_slice()),
            };
            (texts::SETTINGS_LABEL, setup(session, state, about, parameters))
        }
        // The editor shares its text, and not the document behind it.
        Dialog::Share if state.screen == Screen::Editor => return None,
        Dialog::ShareCase => return None,
        Dialog::Share => {
            let target = ShareTarget::from_page_state(state)?;
            let question_form = html! { <QuestionForm given={target.clone()} /> };
            (texts::SHARE_LABEL, html! { <DocumentShare {theme} {target} {question_form} /> })
        }
        Dialog::OpenFile => (
            texts::OPEN_FILE_LABEL,
            html! { <OpenFileForm error={state.import_error.clone()} is_opening={state.is_opening_file} /> },
        ),
        Dialog::Correction => (
            CORRECTION_TITLE,
            html! { <OpenFileForm error={state.import_error.clone()} is_opening={state.is_opening_file} /> },
        ),
        Dialog::Opening => (texts::OPEN_FILE_LABEL, html! { <OpeningProgress /> }),
        Dialog::Branches => (texts::BRANCHES_TITLE, html! { <Branches view={run?} /> }),
        Dialog::SideBySide => {
            run.map(|_| (side_by_side::COMPARISON_TITLE, html! { <ProtocolComparison /> }))?
        }
        Dialog::RunUntil => (texts::RUN_UNTIL_LABEL, html! { <UntilForm view={run?} /> }),
        Dialog::Note => (texts::NOTE_LABEL, html! { <NoteForm view={run?} /> }),
        Dialog::Help => (texts::HELP_LABEL, html! { <HelpContent shortcuts={state.shortcuts} /> }),
    })
}

/// Returns the name of the current page in the catalog.
fn protocol(state: &PageState) -> AttrValue {
    state.document.as_ref().map_or("", Document::page_name).to_owned().into()
}

/// The parameter form of a run or overlay network. `about` explains the effect of a change.
fn setup(
    session: &SessionHandle,
    state: &PageState,
    about: Phrase,
    parameters: &[ParameterView],
) -> Html {
    let session = session.clone();
    let onset = Callback::from(move |(parameter, value)| {
        session.execute_command(Command::Set { parameter, value })
    });
    let space = state.run_view().and_then(|view| id_space_of(view));
    let identifiers =
        space.and_then(|_| identifier_form(state.run_view()?, state.language)).unwrap_or_default();
    let mut parameters = parameters.to_vec();
    parameters.retain(|parameter| space.is_none() || !FIELDS.contains(&parameter.name.as_str()));
    html! {
        <ScenarioSettingsForm about={about.say(state.language)} gallery={state.gallery.clone()}
            protocol={protocol(state)} {parameters} {identifiers} {onset} />
    }
}
