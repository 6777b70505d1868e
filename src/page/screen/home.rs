//! The home page: a ladder of consensus puzzles above the tiles of the main algorithms.

use super::card::{Card, picture, properties};
use super::heading;
use super::track::play_button;
use crate::components::sentence::{Sentence, SentenceProps, Tone};
use crate::components::{icons, session_button};
use crate::context::{PageContext, use_page_context};
use crate::figure::playback::use_figure_playback;
use crate::gallery::switcher::intercept_click;
use crate::glossary;
use crate::platform::browser;
use crate::run::narration::narrate;
use crate::run::stage::render_network_view;
use crate::session::{SessionHandle, lesson};
use crate::shell::run_layout::LayoutProps;
use crate::state::ladder::{RUNGS, Rung};
use crate::state::{Dialog, LayoutAction, PageState, Selection, SelectionAction, SideTab};
use bivalent_wire::figure::Figure;
use bivalent_wire::intervention::Action;
use bivalent_wire::property::AGREEMENT;
use bivalent_wire::words::Phrase;
use bivalent_wire::{RunView, VerdictStatus, phrase};
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

const PUZZLES: Phrase = phrase!("Puzzles", "关卡");
const HINT: Phrase = phrase!("Hint", "提示");
const AGAIN: Phrase = phrase!("Try again", "再试一次");
const WHY: Phrase = phrase!("Why is it safe?", "它为什么安全？");
const SHARE: Phrase = phrase!("Share this run", "分享这次运行");
const INSPECT: Phrase = phrase!("Inspect this run", "查看这次运行");
const AGREED: Phrase = phrase!("They agree.", "达成一致了。");
const TALKING: Phrase =
    phrase!("The computers can only send each other messages.", "计算机之间只能互相发送消息。");
const WAITING: Phrase = phrase!(
    "Messages are on their way. Time stands still until you act.",
    "消息还在路上。你不动手，时间就不会前进。"
);

#[component]
pub fn HomePage(LayoutProps { state }: &LayoutProps) -> Html {
    let page = &use_page_context();
    let language = page.language;
    let tiles = use_memo((), |()| Html::from_html_unchecked(tiles_html().into()));
    let has_acted = state.run_view().is_some_and(|view| view.outcome.is_some());
    let opened = state.navigation.rung;
    // An action in a run that only plays is an attempt at the next puzzle, which has the same run.
    let index = opened + usize::from(has_acted && RUNGS[opened].goal.is_empty());
    let rung = &RUNGS[index];
    let looping = rung.goal.is_empty() && !browser::prefers_reduced_motion();
    let figure = Figure { looping, ..Figure::default() };
    let playback = use_figure_playback(&page.session, state, looping.then(|| Rc::new(figure)));
    let Some(view) = state.run_view() else { return html! { <main class="home" /> } };

    let words = rung.solved.as_ref().filter(|_| rung.is_solved_by(view)).unwrap_or(&rung.open);
    let sentence = if has_acted { narrate(state, view, &[]) } else { idle_sentence(state, view) };
    let card = Card {
        class: classes!("puzzle"),
        tools: play_button(&playback, language),
        properties: properties(state, view, &Figure::default()),
        pictures: picture(render_network_view(state, view), false),
        sentence: html! { <Sentence ..sentence /> },
        ..Card::default()
    };
    let session = page.session.clone();
    html! {
        <main class="home">
            <div class="screen with-prose hero">
                <div class="screen-prose">
                    <nav class="rungs" aria-label={PUZZLES.say(language)}>
                        { for (0..RUNGS.len()).map(|other| rung_button(page, other, index)) }
                    </nav>
                    { heading(words.title.say(language), words.accent.say(language), language) }
                    <p class="lead">{ glossary::text(page, words.text.say(language)) }</p>
                    <div class="hero-actions">{ for buttons(page, view, index) }</div>
                    <div class="hero-links">if has_acted { { for links(page) } }</div>
                </div>
                { card.render() }
            </div>
            <div class="algorithm-tiles" onclick={move |event| open_tile(&session, &event)}>{ (*tiles).clone() }</div>
        </main>
    }
}

/// Returns the sentence of a run in which the visitor has not acted.
fn idle_sentence(state: &PageState, view: &RunView) -> SentenceProps {
    let language = state.language;
    let have_decided = view.processes.iter().all(|process| process.decided.is_some());
    let agreement = view.lanes.iter().find(|property| property.name == AGREEMENT);
    let mut sentence = SentenceProps::default();
    match agreement.filter(|it| have_decided && it.verdict == VerdictStatus::Holds) {
        Some(agreement) => {
            sentence.tone = Tone::Survived;
            sentence.headline = AGREED.say(language).into();
            sentence.text = agreement.why.clone().into();
        }
        None if state.playback.playing || view.messages.is_empty() => {
            sentence.text = TALKING.say(language).into();
        }
        None => {
            sentence.mark = Some(icons::pause());
            sentence.text = WAITING.say(language).into();
        }
    }
    sentence
}

fn rung_button(page: &PageContext, index: usize, current: usize) -> Html {
    let (number, label) = (index + 1, RUNGS[index].label.say(page.language));
    let name = format!("{number} · {label}");
    let text = if index == current { name.clone() } else { number.to_string() };
    let session = page.session.clone();
    html! {
        <button type="button" class={classes!((index < current).then_some("past"))} aria-label={name}
            aria-current={(index == current).then_some("step")} onclick={move |_| session.open_rung(index)}>
            <span>{ text }</span>
        </button>
    }
}

/// Returns the processes and messages on which the solutions act.
fn hinted(rung: &Rung) -> Vec<Selection> {
    let target = |solution: &&str| match solution.parse::<Action>().ok()? {
        Action::Crash(process) => Some(Selection::Process(process.0)),
        action => action.affected_message().map(|id| Selection::Message(id.to_string())),
    };
    rung.solutions.iter().filter_map(target).collect()
}

/// Returns the buttons of a rung. The one that leads on appears when the puzzle is solved.
fn buttons(page: &PageContext, view: &RunView, index: usize) -> Vec<Html> {
    let (session, rung) = (&page.session, &RUNGS[index]);
    let label = |phrase: Phrase| Html::from(phrase.say(page.language));
    let is_last = index + 1 == RUNGS.len();
    let protocol = view.protocol.clone();
    let next = session_button(session, "button primary", label(rung.next), move |session| {
        if is_last { session.go_to_algorithm(&protocol) } else { session.open_rung(index + 1) }
    });
    let again = session_button(session, "button", label(AGAIN), move |it| it.open_rung(index));
    let hint = session_button(session, "button", label(HINT), move |session| {
        session.open_rung(index);
        session.dispatch(SelectionAction::Hint(hinted(rung)));
    });
    let why = view.lesson.clone().filter(|_| is_last).map(|id| {
        session_button(session, "button", label(WHY), move |it| lesson::open_lesson(it, &id, 0))
    });
    match () {
        () if rung.goal.is_empty() => vec![next],
        () if rung.is_solved_by(view) => vec![next, why.unwrap_or(again)],
        () if view.step == view.target && view.outcome.is_none() => vec![hint],
        () => vec![again, hint],
    }
}

fn links(page: &PageContext) -> [Html; 2] {
    let link = |label: Phrase, action: fn() -> LayoutAction| {
        let label = label.say(page.language).into();
        session_button(&page.session, "text-link", label, move |it| it.dispatch(action()))
    };
    [
        link(INSPECT, || LayoutAction::ShowSideTab(SideTab::Play)),
        link(SHARE, || LayoutAction::OpenDialog(Dialog::Share)),
    ]
}

/// Returns the tiles of the first paint, where they already work as plain links.
fn tiles_html() -> String {
    let html = browser::placeholder_html();
    let start = html.split_once("<!-- tiles -->").map_or("", |(_, rest)| rest);
    start.split_once("<!-- /tiles -->").map_or("", |(tiles, _)| tiles).to_owned()
}

fn open_tile(session: &SessionHandle, event: &MouseEvent) {
    let target = event.target_dyn_into::<Element>();
    let tile = target.and_then(|target| target.closest("[data-algorithm]").ok()?);
    let Some(name) = tile.and_then(|tile| tile.get_attribute("data-algorithm")) else { return };
    if name.is_empty() {
        session.dispatch(LayoutAction::OpenDialog(Dialog::Gallery));
    } else if intercept_click(event) {
        session.go_to_algorithm(&name);
    }
}
