//! A lesson or an exercise: its text beside the card.

use super::lesson_card::lesson_card;
use super::lesson_challenge;
use crate::components::{StateProps, action_button, action_row, icons};
use crate::context::{PageContext, use_page_context};
use crate::course::comparison::LessonComparison;
use crate::course::lesson::lesson_text;
use crate::course::question::render_question_panel;
use crate::platform::media;
use crate::platform::viewport::{use_is_narrow_layout, use_is_upright_tablet};
use crate::run::graph::game_buttons;
use crate::shell::actions::RunActions;
use crate::shell::header::heading;
use crate::state::{Dialog, Document, LayoutAction, OpenLesson, OpenQuestion, PageState};
use crate::texts;
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::words::Phrase;
use bivalent_wire::{InputView, SectionRole, phrase};
use yew::prelude::*;

const MOUSE_GESTURES: Phrase = phrase!(
    "In the network, a click crashes a process or drops a message. A right click opens its menu.",
    "在网络视图中，点击进程使其崩溃，点击消息将其丢弃。右键点击可以打开它们的菜单。"
);
const TOUCH_GESTURES: Phrase = phrase!(
    "In the network, a tap crashes a process or drops a message. A long press opens its menu.",
    "在网络视图中，轻触进程使其崩溃，轻触消息将其丢弃。长按可以打开它们的菜单。"
);
const SEND_GESTURE: Phrase = phrase!(
    "Drag from one line to another to send a message.",
    "从一条线拖到另一条线，就能发送消息。"
);
const MOUSE_MENUS: Phrase = phrase!(
    "Click a process or a message to see what you can do with it.",
    "点击进程或消息，查看可以执行的操作。"
);
const TOUCH_MENUS: Phrase = phrase!(
    "Tap a process or a message to see what you can do with it.",
    "轻触进程或消息，查看可以执行的操作。"
);

#[component]
pub fn LessonScreen(StateProps { state }: &StateProps) -> Html {
    let page = &use_page_context();
    let is_narrow = use_is_narrow_layout();
    let is_upright = use_is_upright_tablet();
    let reading = state.course.open_lesson.as_ref();
    if let Some(reading) = reading.filter(|reading| reading.has_challenge()) {
        return lesson_challenge::screen(page, state, reading, is_narrow && !is_upright);
    }

    let is_turn = match reading {
        Some(reading) => reading.is_readers_turn(),
        None => state.course.has_task(),
    };

    // On a phone a lesson's buttons scroll with its text, because the picture needs the height.
    let has_buttons_in_text = is_narrow && reading.is_some();
    let comparison = reading.and_then(OpenLesson::section).and_then(|it| it.comparison.clone());
    let tools = html! {
        <>
            if let Some(name) = comparison { <LessonComparison {name} theme={state.theme} /> }
            if is_turn {
                <>{ gestures(state) }</>
                if has_buttons_in_text { { task_buttons(page, state) } }
            }
        </>
    };
    let text = match reading {
        Some(reading) => lesson_text(state, reading, tools),
        None => html! {
            <>
                <h1 class="hidden" tabindex="-1">{ heading(state) }</h1>
                <div class="exercise-text">{ render_question_panel(state) }<div>{ tools }</div></div>
            </>
        },
    };

    // A hand-drawn diagram is small and a core's text is short, so a phone has room for the answers.
    let has_small_picture = state.run_view().is_some_and(|view| view.by_hand);
    let has_room = has_small_picture || reading.is_some_and(OpenLesson::is_in_core);
    let is_asking = reading.is_some_and(OpenLesson::awaits_prediction);

    let role = state.section_role();
    let is_text_only = reading.is_some_and(OpenLesson::is_text_only);
    let class = classes!(
        "screen",
        "with-prose",
        "lesson-screen",
        reading.is_none().then_some("exercise-screen"),
        (role == Some(SectionRole::Opening)).then_some("is-opening"),
        role.map(|_| if is_text_only { "is-text-only" } else { "is-illustrated" }),
        is_turn.then_some("hands-on"),
        reading.is_some_and(|reading| !reading.progress.is_loaded).then_some("is-loading"),
        (is_asking && has_room && !is_text_only).then_some("answers-first")
    );
    html! {
        <main {class}>
            <div class="screen-prose">{ text }</div>
            if !is_text_only {
                <div class="lesson-run">
                    <>{ lesson_card(page, state, is_narrow) }</>
                    if is_turn && !has_buttons_in_text { { task_buttons(page, state) } }
                </div>
            }
        </main>
    }
}

/// Renders the sentence that says what the pointer does in the picture.
fn gestures(state: &PageState) -> Html {
    let Some(view) = state.run_view() else { return Html::default() };
    let has_own_hint = view.opens.0 == ViewKind::Game || state.is_exercise() && view.by_hand;
    if has_own_hint {
        return Html::default();
    }

    let section = state.course.open_lesson.as_ref().and_then(OpenLesson::section);
    let is_in_diagram = section.is_some_and(|it| it.focus.view == Some(ViewKind::Diagram));
    let text = match (state.is_exercise(), media::has_coarse_pointer()) {
        _ if is_in_diagram && view.inputs.iter().any(InputView::is_send) => SEND_GESTURE,
        (false, false) => MOUSE_GESTURES,
        (false, true) => TOUCH_GESTURES,
        (true, false) => MOUSE_MENUS,
        (true, true) => TOUCH_MENUS,
    };
    html! { <p class="lesson-gestures">{ text.say(state.language) }</p> }
}

/// Renders the actions that a task may need besides the gestures, unless its rules forbid them.
fn task_buttons(page: &PageContext, state: &PageState) -> Html {
    let restrictions = state.course.open_question.as_ref().and_then(OpenQuestion::restrictions);
    let has_settings = restrictions.is_none_or(|it| it.setup);
    let open = page.session.on_dispatch(LayoutAction::OpenDialog(Dialog::Setup));
    let label = texts::SETTINGS_LABEL.say(page.language).to_owned();
    let settings = html! { if has_settings { { action_button(icons::setup(), label, open) } } };

    match &state.document {
        Some(Document::Run(view)) if view.opens.0 == ViewKind::Game => {
            game_buttons(page, state, Html::default())
        }
        Some(Document::Run(view)) => html! {
            <RunActions view={view.clone()} selected={state.selection.selected.clone()}
                refusals={state.refusals.clone()} bugs={settings} can_search=true {restrictions} />
        },
        Some(Document::Overlay(_)) => action_row(page.language, settings),
        Some(Document::History(_)) | None => Html::default(),
    }
}
