//! A lesson: its text beside the card.

use super::lesson_card::lesson_card;
use crate::components::{action_button, action_row, icons};
use crate::context::{PageContext, use_page_context};
use crate::course::lesson::lesson_text;
use crate::platform::browser;
use crate::platform::viewport::use_is_narrow_layout;
use crate::run::graph::game_buttons;
use crate::shell::actions::RunActions;
use crate::shell::run_layout::LayoutProps;
use crate::state::{Dialog, Document, LayoutAction, PageState};
use crate::texts;
use bivalent_wire::phrase;
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::words::Phrase;
use yew::prelude::*;

const MOUSE_GESTURES: Phrase = phrase!(
    "In the network, a click crashes a process or drops a message. A right click opens its menu.",
    "在网络视图中，点击进程使其崩溃，点击消息将其丢弃。右键点击可以打开它们的菜单。"
);
const TOUCH_GESTURES: Phrase = phrase!(
    "In the network, a tap crashes a process or drops a message. A long press opens its menu.",
    "在网络视图中，轻触进程使其崩溃，轻触消息将其丢弃。长按可以打开它们的菜单。"
);

#[component]
pub fn LessonScreen(LayoutProps { state }: &LayoutProps) -> Html {
    let page = &use_page_context();
    let is_narrow = use_is_narrow_layout();
    let Some(reading) = &state.course.open_lesson else { return Html::default() };
    let is_turn = reading.is_readers_turn();
    let has_gestures =
        is_turn && state.run_view().is_some_and(|view| view.opens.0 != ViewKind::Game);
    let gestures = if browser::has_coarse_pointer() { TOUCH_GESTURES } else { MOUSE_GESTURES };
    // On a phone the buttons scroll with the text, because the picture needs the height.
    let tools = html! {
        <>
            if has_gestures { <p class="lesson-gestures">{ gestures.say(page.language) }</p> }
            if is_turn && is_narrow { { task_buttons(page, state) } }
        </>
    };
    html! {
        <main class={classes!("screen", "with-prose", "lesson-screen", is_turn.then_some("hands-on"))}>
            <div class="screen-prose">{ lesson_text(state, reading, tools) }</div>
            <div class="lesson-run">
                <>{ lesson_card(page, state, reading, is_narrow) }</>
                if is_turn && !is_narrow { { task_buttons(page, state) } }
            </div>
        </main>
    }
}

/// Renders the actions that a task may need besides the gestures.
fn task_buttons(page: &PageContext, state: &PageState) -> Html {
    let session = page.session.clone();
    let open = Callback::from(move |_| session.dispatch(LayoutAction::OpenDialog(Dialog::Setup)));
    let label = texts::SETTINGS_LABEL.say(page.language).to_owned();
    let settings = action_button(icons::setup(), label, open);
    match &state.document {
        Some(Document::Run(view)) if view.opens.0 == ViewKind::Game => {
            game_buttons(page, state, Html::default())
        }
        Some(Document::Run(view)) => html! {
            <RunActions view={view.clone()} selected={state.selection.selected.clone()}
                refusals={state.refusals.clone()} bugs={settings} can_search=true />
        },
        Some(Document::Overlay(_)) => action_row(page.language, settings),
        Some(Document::History(_)) | None => Html::default(),
    }
}
