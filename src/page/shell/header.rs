//! The page header: the title of the open document, and the navigation.

use super::seeded_bugs::SeededBugList;
use crate::components::{HomeLink, IconButton, icons};
use crate::context::use_page_context;
use crate::platform::browser;
use crate::platform::theme::Theme;
use crate::search::form::explain_counterexample;
use crate::session::SessionHandle;
use crate::state::outcome::RunOutcome;
use crate::state::overlay::OverlayState;
use crate::state::{
    Dialog, Document, LayoutAction, OpenLesson, PageAction, PageState, PropertyHighlight,
};
use crate::texts;
use bivalent_wire::say;
use bivalent_wire::words::Language;
use bivalent_wire::{Counterexample, RunView, SeededBug};
use yew::prelude::*;

/// The title, subtitle and enabled bugs that the page header shows.
#[derive(Clone, Default, PartialEq)]
pub struct Heading {
    pub title: AttrValue,
    /// The subtitle.
    pub about: AttrValue,
    /// The deliberately injected protocol bugs that are enabled.
    pub bugs: Vec<SeededBug>,
    /// True in a lesson. The lesson controls the bugs, so they cannot be disabled here.
    pub is_lesson: bool,
    /// True if the heading describes a counterexample. The subtitle is then shown even on small
    /// screens.
    pub is_finding: bool,
}

impl Heading {
    /// Creates a heading from a title, a subtitle and the enabled bugs.
    pub fn from_title(title: &str, about: &str, rules: &[SeededBug]) -> Self {
        let title = title.to_owned().into();
        let about = about.to_owned().into();
        Self { title, about, bugs: rules.to_vec(), ..Self::default() }
    }

    /// Creates the heading of a run outside a lesson: its result so far, such as a violated
    /// property, or else its title.
    pub fn from_run_result(
        view: &RunView,
        lit: Option<&PropertyHighlight>,
        language: Language,
    ) -> Self {
        let (title, about) = RunOutcome::from_view(view)
            .describe(view, language)
            .unwrap_or_else(|| (view.title.clone(), view.about.clone()));
        // Do not repeat an explanation that is expanded below the stage.
        let lit = lit.filter(|lit| lit.is_expanded);
        let open = lit.and_then(|lit| view.lanes.iter().find(|lane| lane.name == lit.property));
        let rest = open.and_then(|lane| about.strip_prefix(&lane.why)).unwrap_or(&about);
        Self::from_title(&title, rest.trim_start(), &view.broken_rules)
    }

    /// Creates the heading of a counterexample: the violated property, the reason and the faults
    /// needed.
    pub fn from_counterexample(finding: &Counterexample, language: Language) -> Self {
        Self {
            is_finding: true,
            ..Self::from_title(&finding.told, &explain_counterexample(finding, language), &[])
        }
    }

    /// Creates the heading of a lesson. `bugs` are the injected bugs enabled in its current run.
    pub fn from_lesson(reading: &OpenLesson, bugs: Vec<SeededBug>, language: Language) -> Self {
        let words = reading.lesson.as_ref().map(|lesson| {
            let steps = lesson.beats.len();
            let step = (reading.beat + 1).min(steps);
            let place = say!(language, "Part {step} of {steps}", "第 {step} 节，共 {steps} 节");
            (lesson.title.clone().into(), place.into())
        });
        let (title, about) = words.unwrap_or_default();
        Self { title, about, bugs, is_lesson: true, is_finding: false }
    }
}

/// Returns the heading for whatever is open. A lesson shows its own title, because the run's title
/// may give away an answer.
pub fn current_heading(state: &PageState) -> Heading {
    let of_run = match &state.document {
        Some(Document::Run(view)) => match state.current_counterexample() {
            Some(finding) => Heading::from_counterexample(finding, state.language),
            None => {
                Heading::from_run_result(view, state.selection.highlight.as_ref(), state.language)
            }
        },
        Some(Document::Overlay(OverlayState { view, .. })) => {
            Heading::from_title(&view.title, &view.about, &view.broken_rules)
        }
        Some(Document::History(view)) => Heading::from_title(&view.title, &view.about, &[]),
        None => Heading::default(),
    };
    match &state.course.open_lesson {
        // The run's title may give away the answer.
        None if state.course.has_unanswered_question() => {
            Heading::from_title(texts::QUESTION_TITLE.say(state.language), "", &[])
        }
        Some(reading) => Heading::from_lesson(reading, of_run.bugs, state.language),
        None => of_run,
    }
}

#[derive(PartialEq, Properties)]
pub struct HeaderProps {
    pub theme: Theme,
    pub heading: Heading,
    /// True if the run is shown without panels. The title is then enlarged.
    pub is_minimal: bool,
    /// Suggestions for what to do next.
    #[prop_or_default]
    pub children: Html,
}

/// The header, with the title, the navigation buttons, and the language and theme switches.
#[component]
pub fn Header(props: &HeaderProps) -> Html {
    let page = &use_page_context();
    let language = page.language;
    let Heading { title, about, bugs, is_lesson, is_finding } = &props.heading;
    let opener = |icon: Html, word: bivalent_wire::words::Phrase, dialog: Dialog| {
        let session = page.session.clone();
        let onclick = Callback::from(move |()| session.dispatch(LayoutAction::OpenDialog(dialog)));
        html! { <IconButton {icon} label={word.say(language)} worded={true} {onclick} /> }
    };
    html! {
        <header class={classes!("top", props.is_minimal.then_some("calm"))}>
            <HomeLink />
            <div class="titled">
                <h1 tabindex="-1">{ title }</h1>
                <SeededBugList rules={bugs.clone()} restorable={!is_lesson} />
            </div>
            <div class="top-tools">
                { opener(icons::lesson(), texts::LESSONS_LABEL, Dialog::Lessons) }
                { opener(icons::gallery(), texts::GALLERY_LABEL, Dialog::Gallery) }
                { opener(icons::setup(), texts::SETTINGS_LABEL, Dialog::Setup) }
                { opener(icons::share(), texts::SHARE_LABEL, Dialog::Share) }
                { language_button(&page.session, language) }
                { theme_button(&page.session, language, props.theme) }
                { help_button(&page.session, language) }
            </div>
            <p class={classes!("about", is_finding.then_some("found"))} tabindex={is_finding.then_some("0")}>
                { about }
            </p>
            { props.children.clone() }
        </header>
    }
}

fn language_button(session: &SessionHandle, language: Language) -> Html {
    let other = match language {
        Language::English => Language::Chinese,
        Language::Chinese => Language::English,
    };
    let session = session.clone();
    let onclick = Callback::from(move |_: MouseEvent| session.set_language(other));
    html! {
        <button type="button" class="tool worded" lang={texts::language_tag(other)} {onclick}>
            { texts::SWITCH_LANGUAGE_LABEL.say(language) }
        </button>
    }
}

fn theme_button(session: &SessionHandle, language: Language, theme: Theme) -> Html {
    let label = match theme {
        Theme::System => texts::SYSTEM_THEME_LABEL,
        Theme::Light => texts::LIGHT_THEME_LABEL,
        Theme::Dark => texts::DARK_THEME_LABEL,
    };
    let session = session.clone();
    let onclick = Callback::from(move |()| {
        browser::save_local("bivalent.theme", theme.next().name());
        session.dispatch(PageAction::SetTheme(theme.next()));
    });
    html! { <IconButton icon={icons::theme()} label={label.say(language)} {onclick} /> }
}

fn help_button(session: &SessionHandle, language: Language) -> Html {
    let session = session.clone();
    let onclick =
        Callback::from(move |()| session.dispatch(LayoutAction::OpenDialog(Dialog::Help)));
    html! { <IconButton icon={icons::help()} label={texts::HELP_LABEL.say(language)} key_hint="?" {onclick} /> }
}
