//! Shows the open dialog.

use super::header::Place;
use super::help::HelpContent;
use super::identifiers::identifier_form;
use super::open_file::{CORRECTION_TITLE, OpenFileForm, opening_progress};
use super::setup::Settings;
use super::toast::render_error_toast;
use crate::components::StateProps;
use crate::context::{PageContext, use_page_context};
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
use crate::session::layout::close_dialog;
use crate::share::{DocumentShare, ShareTarget, cut_link_panel};
use crate::state::{Dialog, Document, PageState, Screen};
use crate::{components, texts};
use bivalent_wire::navigation::catalog::PAPERS_TITLE;
use bivalent_wire::words::Phrase;
use yew::prelude::*;

const WIDE_DIALOGS: [Dialog; 5] =
    [Dialog::Branches, Dialog::Help, Dialog::Lessons, Dialog::FaultTolerance, Dialog::Exercises];

/// Renders the open modal dialog, if any.
#[component]
pub fn ActiveDialog(props: &StateProps) -> Html {
    let page = &use_page_context();
    let state = &props.state;
    let Some(dialog) = state.layout.dialog else { return html! {} };
    let Some((title, content)) = title_and_content(dialog, page, state) else {
        return render_error_toast(state);
    };
    let onclose = page.session.callback(close_dialog);
    let wide = WIDE_DIALOGS.contains(&dialog);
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
    page: &PageContext,
    state: &PageState,
) -> Option<(Phrase, Html)> {
    let theme = state.theme;
    let run = state.run_view().cloned();
    let file_form = || html! { <OpenFileForm error={state.import_error.clone()} is_opening={state.is_opening_file} /> };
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
        Dialog::Setup if !state.has_open_document() => return None,
        Dialog::Setup => (texts::SETTINGS_LABEL, html! { <Settings state={state.clone()} /> }),
        // The editor shares its text, and not the document behind it.
        Dialog::Share if state.screen == Screen::Editor => return None,
        Dialog::ShareCase => return None,
        Dialog::Share => {
            let target = ShareTarget::from_page_state(state)?;
            if let Some(received) = page.session.cut_link(&target.link) {
                let panel = cut_link_panel(target.title, &received, state.language);
                return Some((texts::SHARE_LABEL, panel));
            }
            let question_form = html! { <QuestionForm given={target.clone()} /> };
            (texts::SHARE_LABEL, html! { <DocumentShare {theme} {target} {question_form} /> })
        }
        Dialog::OpenFile => (texts::OPEN_FILE_LABEL, file_form()),
        Dialog::Correction => (CORRECTION_TITLE, file_form()),
        Dialog::Opening => (texts::OPEN_FILE_LABEL, opening_progress(page)),
        Dialog::Branches => (texts::BRANCHES_TITLE, html! { <Branches view={run?} /> }),
        Dialog::SideBySide => {
            run.map(|_| (side_by_side::COMPARISON_TITLE, html! { <ProtocolComparison /> }))?
        }
        Dialog::RunUntil => (texts::RUN_UNTIL_LABEL, html! { <UntilForm view={run?} /> }),
        Dialog::Note => (texts::NOTE_LABEL, html! { <NoteForm view={run?} /> }),
        Dialog::Help => (texts::HELP_LABEL, html! { <HelpContent shortcuts={state.shortcuts} /> }),
    })
}
