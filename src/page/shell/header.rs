//! The top of the page: what is open, and what else there is.

use super::seeded_bugs::BrokenRules;
use crate::components::{Home, Tool, icons};
use crate::context::use_page;
use crate::platform::browser;
use crate::platform::theme::Theme;
use crate::search::form::explained;
use crate::session::Handle;
use crate::state::outcome::Outcome;
use crate::state::overlay::Overlay;
use crate::state::{Action, Dialog, Document, LayoutAction, Lit, Reading, State};
use crate::texts;
use bivalent_wire::say;
use bivalent_wire::words::Language;
use bivalent_wire::{BrokenRule, Finding, View};
use yew::prelude::*;

/// What is open, in words.
#[derive(Clone, Default, PartialEq)]
pub struct Heading {
    /// What it is called.
    pub title: AttrValue,
    /// What there is to see in it.
    pub about: AttrValue,
    /// The rules of the algorithm that are broken.
    pub rules: Vec<BrokenRule>,
    /// Whether it is a lesson, whose text says why a rule is broken and for how long.
    pub is_lesson: bool,
    /// Whether it answers a search: then it is said even where there is little room.
    pub is_finding: bool,
}

impl Heading {
    /// Of a run or an overlay.
    pub fn of_run(title: &str, about: &str, rules: &[BrokenRule]) -> Self {
        let (title, about) = (title.to_owned().into(), about.to_owned().into());
        Self { title, about, rules: rules.to_vec(), ..Self::default() }
    }

    /// Of a run that is all there is on the page: what became of it, once there is something to say.
    pub fn of_outcome(view: &View, lit: Option<&Lit>, language: Language) -> Self {
        let (title, about) = Outcome::of(view)
            .say(view, language)
            .unwrap_or_else(|| (view.title.clone(), view.about.clone()));
        // A reason that is open below the picture is not said above it as well.
        let lit = lit.filter(|lit| lit.told);
        let open = lit.and_then(|lit| view.lanes.iter().find(|lane| lane.name == lit.lane));
        let rest = open.and_then(|lane| about.strip_prefix(&lane.why)).unwrap_or(&about);
        Self::of_run(&title, rest.trim_start(), &view.broken_rules)
    }

    /// Of a run that a search found: what breaks in it, why, and what it takes.
    pub fn of_finding(finding: &Finding, language: Language) -> Self {
        Self { is_finding: true, ..Self::of_run(&finding.told, &explained(finding, language), &[]) }
    }

    /// Of a lesson, in whose run these rules are broken.
    pub fn of_lesson(reading: &Reading, rules: Vec<BrokenRule>, language: Language) -> Self {
        let words = reading.lesson.as_ref().map(|lesson| {
            let steps = lesson.beats.len();
            let step = (reading.beat + 1).min(steps);
            let place = say!(language, "Part {step} of {steps}", "第 {step} 节，共 {steps} 节");
            (lesson.title.clone().into(), place.into())
        });
        let (title, about) = words.unwrap_or_default();
        Self { title, about, rules, is_lesson: true, is_finding: false }
    }
}

/// What is open. In a lesson that is the lesson: what its run is called may answer the question.
pub fn heading(state: &State) -> Heading {
    let of_run = match &state.document {
        Some(Document::Run(view)) => match state.finding() {
            Some(finding) => Heading::of_finding(finding, state.language),
            None => Heading::of_outcome(view, state.selection.lit.as_ref(), state.language),
        },
        Some(Document::Overlay(Overlay { view, .. })) => {
            Heading::of_run(&view.title, &view.about, &view.broken_rules)
        }
        Some(Document::History(view)) => Heading::of_run(&view.title, &view.about, &[]),
        None => Heading::default(),
    };
    match &state.course.reading {
        // What the run is called may answer the question.
        None if state.course.awaits_answer() => {
            Heading::of_run(texts::QUESTION.say(state.language), "", &[])
        }
        Some(reading) => Heading::of_lesson(reading, of_run.rules, state.language),
        None => of_run,
    }
}

/// What the [`Header`] shows.
#[derive(PartialEq, Properties)]
pub struct HeaderProps {
    pub theme: Theme,
    pub heading: Heading,
    /// Whether what is open is all there is on the page: then its name is the largest thing there.
    pub is_calm: bool,
    /// What to do next.
    #[prop_or_default]
    pub children: Html,
}

/// The name of what is open, the ways to others, language and theme.
#[component]
pub fn Header(props: &HeaderProps) -> Html {
    let page = &use_page();
    let (language, Heading { title, about, rules, is_lesson, is_finding }) =
        (page.language, &props.heading);
    let opener = |icon: Html, word: bivalent_wire::words::Phrase, dialog: Dialog| {
        let session = page.session.clone();
        let onclick = Callback::from(move |()| session.dispatch(LayoutAction::OpenDialog(dialog)));
        html! { <Tool {icon} label={word.say(language)} worded={true} {onclick} /> }
    };
    html! {
        <header class={classes!("top", props.is_calm.then_some("calm"))}>
            <Home />
            <div class="titled">
                <h1 tabindex="-1">{ title }</h1>
                <BrokenRules rules={rules.clone()} restorable={!is_lesson} />
            </div>
            <div class="top-tools">
                { opener(icons::lesson(), texts::LESSONS, Dialog::Lessons) }
                { opener(icons::gallery(), texts::GALLERY, Dialog::Gallery) }
                { opener(icons::setup(), texts::SETUP, Dialog::Setup) }
                { opener(icons::share(), texts::SHARE, Dialog::Share) }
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

fn language_button(session: &Handle, language: Language) -> Html {
    let other = match language {
        Language::English => Language::Chinese,
        Language::Chinese => Language::English,
    };
    let session = session.clone();
    let onclick = Callback::from(move |_: MouseEvent| session.speak(other));
    html! {
        <button type="button" class="tool worded" lang={texts::code(other)} {onclick}>
            { texts::OTHER_LANGUAGE.say(language) }
        </button>
    }
}

fn theme_button(session: &Handle, language: Language, theme: Theme) -> Html {
    let label = match theme {
        Theme::System => texts::THEME_SYSTEM,
        Theme::Light => texts::THEME_LIGHT,
        Theme::Dark => texts::THEME_DARK,
    };
    let session = session.clone();
    let onclick = Callback::from(move |()| {
        browser::keep("bivalent.theme", theme.next().name());
        session.dispatch(Action::Dress(theme.next()));
    });
    html! { <Tool icon={icons::theme()} label={label.say(language)} {onclick} /> }
}

fn help_button(session: &Handle, language: Language) -> Html {
    let session = session.clone();
    let onclick =
        Callback::from(move |()| session.dispatch(LayoutAction::OpenDialog(Dialog::Help)));
    html! { <Tool icon={icons::help()} label={texts::HELP.say(language)} key_hint="?" {onclick} /> }
}
