//! The home page: a consensus puzzle above the tiles of the main algorithms.

use crate::components::{IconButton, icons, play_button};
use crate::context::{PageContext, use_page_context};
use crate::gallery::switcher::intercept_click;
use crate::glossary;
use crate::platform::browser;
use crate::run::stage::render_network_view;
use crate::session::{SessionHandle, lesson};
use crate::state::outcome::RunOutcome;
use crate::state::{Dialog, LayoutAction, PageState, SideTab};
use crate::texts;
use bivalent_wire::fragment::LinkFragment;
use bivalent_wire::intervention::{Action, MessageId, ProcessId};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{
    Command, MessageView, ProcessStatus, PropertyStatus, RunView, VerdictStatus, phrase, say,
};
use web_sys::Element;
use yew::prelude::*;

// The first paint in www/index.html repeats these three.
const GOAL: Phrase =
    phrase!("Three computers must agree on one value.", "三台计算机要就一个值达成一致。");
const CHALLENGE: Phrase = phrase!("Try to stop them.", "试试阻止它们。");
const LEAD: Phrase = phrase!(
    "This is consensus. Each process waits for one other value, then decides the lower of the two. Click a message to delay it, or a process to crash it.",
    "这就是共识。每个进程只要收到另一个进程的值，就取两者中较小的做决定。点击消息可以延迟它，点击进程可以让它崩溃。"
);
const ONE_MESSAGE: Phrase = phrase!("One slow message was enough.", "一条慢消息就够了。");
const DELAY: Phrase = phrase!("Delay a message", "延迟一条消息");
const PLAY: Phrase = phrase!("Now play", "现在播放");
const AGAIN: Phrase = phrase!("Try again", "再试一次");
const CORRECT: Phrase = phrase!("See how Paxos stays safe", "看看 Paxos 如何保证安全");
const LESSON: Phrase = phrase!("Start the consensus lesson", "开始学习共识");
const SHARE: Phrase = phrase!("Share this run", "分享这次运行");
const INSPECT: Phrase = phrase!("Inspect this run", "查看这次运行");

/// The name of the correct algorithm to which the solved puzzle leads.
const CORRECT_ALGORITHM: &str = "paxos";

#[derive(PartialEq, Properties)]
pub struct HomePageProps {
    pub state: PageState,
}

#[component]
pub fn HomePage(props: &HomePageProps) -> Html {
    let page = &use_page_context();
    let (language, state) = (page.language, &props.state);
    let tiles = use_memo((), |()| Html::from_html_unchecked(tiles_html().into()));
    let Some(view) = state.run_view() else { return html! { <main class="home" /> } };
    let playing = state.playback.playing;
    let step_button = |icon, label: Phrase, command: Command, disabled| {
        let session = page.session.clone();
        let onclick = Callback::from(move |()| session.execute_command(command.clone()));
        html! { <IconButton {icon} label={label.say(language)} {disabled} {onclick} /> }
    };
    let step = view.step;
    let session = page.session.clone();
    html! {
        <main class="home">
            <div class="hero">
                <div class="hero-text">
                    { introduction(page, view) }
                    <div class="hero-actions">{ for actions(page, view, playing) }</div>
                    <div class="hero-links">{ for links(page, view) }</div>
                </div>
                <div class="puzzle">
                    { render_network_view(state, view) }
                    <div class="puzzle-bar">
                        { step_button(icons::step_back(), texts::STEP_BACK_LABEL, Command::Back { steps: 1 }, step == 0) }
                        { play_button(&page.session, language, view, playing) }
                        { step_button(icons::step_forward(), texts::STEP_FORWARD_LABEL, Command::Step { steps: 1 }, view.quiescent) }
                        <span class="quiet">{ say!(language, "Step {step}", "第 {step} 步") }</span>
                        <ul class="plain puzzle-verdicts" aria-label={texts::PROPERTIES_TITLE.say(language)}>
                            { for view.lanes.iter().map(|property| verdict(property, language)) }
                        </ul>
                    </div>
                </div>
            </div>
            <div class="algorithm-tiles" onclick={move |event| open_tile(&session, &event)}>{ (*tiles).clone() }</div>
        </main>
    }
}

fn verdict(property: &PropertyStatus, language: Language) -> Html {
    let PropertyStatus { name, title, verdict, why, .. } = property;
    let has_failed = matches!(verdict, VerdictStatus::Violated | VerdictStatus::Impossible);
    html! {
        <li class={classes!(has_failed.then_some("is-violated"))} title={why.clone()}>
            { icons::verdict(*verdict) }
            <span class="property-name">{ title }</span>
            <span class="hidden">{ " " }{ verdict.title_on(name).say(language) }</span>
        </li>
    }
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

/// The headline and the lead: the puzzle, or how the run turned out.
fn introduction(page: &PageContext, view: &RunView) -> Html {
    let language = page.language;
    let outcome = RunOutcome::from_view(view);
    let is_violated = matches!(outcome, RunOutcome::Violated(..));
    let owned = |phrase: Phrase| phrase.say(language).to_owned();
    let (first, second, lead) = match outcome.describe(view, language) {
        Some((title, why)) if !is_violated => (title, Some(CHALLENGE), why),
        Some((title, why)) => (title, has_one_slow_message(view).then_some(ONE_MESSAGE), why),
        None => (owned(GOAL), Some(CHALLENGE), owned(LEAD)),
    };
    html! {
        <>
            <h1 tabindex="-1">
                <span class={classes!(is_violated.then_some("is-violated"))}>{ first }{ language.gap() }</span>
                <span class={classes!((!is_violated).then_some("challenge"))}>{ for second.map(owned) }</span>
            </h1>
            <p class="lead about">{ glossary::text(page, &lead) }</p>
        </>
    }
}

/// Returns true if a property is violated and the only intervention holds one message.
fn has_one_slow_message(view: &RunView) -> bool {
    let is_one_hold =
        |(key, value): (&str, &str)| key == "do" && value.contains("hold.") && !value.contains(';');
    view.lanes.iter().any(|property| property.verdict == VerdictStatus::Violated)
        && LinkFragment::read(&view.link).is_ok_and(|link| link.fields().any(is_one_hold))
}

/// The two buttons. The first stays in place: it delays a message, plays, and then leads on.
fn actions(page: &PageContext, view: &RunView, playing: bool) -> [Html; 2] {
    let language = page.language;
    let main = |label: Phrase, action: ButtonAction| {
        button(page, "button primary", label.say(language), action)
    };
    let other =
        |label: Phrase, action: ButtonAction| button(page, "button", label.say(language), action);
    let undo = || other(texts::UNDO_LABEL, Box::new(|it| it.execute_command(Command::Undo)));
    match RunOutcome::from_view(view) {
        RunOutcome::Violated(..) => [
            main(CORRECT, Box::new(|it| it.go_to_algorithm(CORRECT_ALGORITHM))),
            other(AGAIN, Box::new(SessionHandle::go_home)),
        ],
        RunOutcome::Finished => [
            main(AGAIN, Box::new(SessionHandle::go_home)),
            if view.can_undo { undo() } else { Html::default() },
        ],
        RunOutcome::Running => match first_moves(page, view, playing).filter(|_| !view.can_undo) {
            Some(buttons) => buttons,
            None => [
                main(PLAY, Box::new(SessionHandle::play)),
                if view.can_undo { undo() } else { Html::default() },
            ],
        },
    }
}

/// Buttons that delay the first message in flight and crash its sender.
fn first_moves(page: &PageContext, view: &RunView, playing: bool) -> Option<[Html; 2]> {
    let language = page.language;
    let is_up = |id| view.process(id).is_some_and(|process| process.status == ProcessStatus::Up);
    let matters =
        |it: &&MessageView| it.from != it.to && !it.held && is_up(it.from) && is_up(it.to);
    let message = view.messages.iter().find(matters)?;
    let (id, sender) = (MessageId::parse(&message.id)?, ProcessId(message.from));
    let from = view.name(message.from);
    let crash = say!(language, "Crash {from}", "让 {from} 崩溃");
    let delay = delay_label(view, message, playing, language);
    Some([
        button(
            page,
            "button primary",
            &delay,
            Box::new(move |it| it.apply_actions(&[Action::Hold(id)])),
        ),
        button(
            page,
            "button",
            &crash,
            Box::new(move |it| it.apply_actions(&[Action::Crash(sender)])),
        ),
    ])
}

fn delay_label(view: &RunView, message: &MessageView, playing: bool, language: Language) -> String {
    let (from, to) = (view.name(message.from), view.name(message.to));
    match playing {
        // The message changes too fast to name it.
        true => DELAY.say(language).to_owned(),
        false => say!(language, "Delay {from}'s message to {to}", "延迟 {from} 发给 {to} 的消息"),
    }
}

fn links(page: &PageContext, view: &RunView) -> Vec<Html> {
    let link = |label: Phrase, action: ButtonAction| {
        button(page, "text-link", label.say(page.language), action)
    };
    let mut links = Vec::new();
    if let Some(id) = view.lesson.clone() {
        links.push(link(LESSON, Box::new(move |it| lesson::open_lesson(it, &id, 0))));
    }
    links.push(link(INSPECT, Box::new(|it| it.dispatch(LayoutAction::ShowSideTab(SideTab::Play)))));
    if view.can_undo {
        links
            .push(link(SHARE, Box::new(|it| it.dispatch(LayoutAction::OpenDialog(Dialog::Share)))));
    }
    links
}

type ButtonAction = Box<dyn Fn(&SessionHandle)>;

fn button(page: &PageContext, class: &'static str, label: &str, action: ButtonAction) -> Html {
    let session = page.session.clone();
    let onclick = move |_: MouseEvent| action(&session);
    html! { <button type="button" {class} {onclick}>{ label.to_owned() }</button> }
}
