//! Global keyboard shortcuts. They do not apply while a text field has the focus.
//!
//! Keys with Alt, Ctrl or Meta belong to the browser, except for undo and redo. They are stopped
//! here, so no other handler of the page has to check for them.

use crate::platform::keys::{BUTTON_SELECTOR, is_handled_by_target};
use crate::platform::press::is_target_within;
use crate::platform::{browser, focus, listeners};
use crate::search::find_counterexample;
use crate::session::layout::{handle_escape, set_presentation_mode};
use crate::session::{SessionHandle, clicker};
use crate::state::{Dialog, LayoutAction, PageState, Screen};
use bivalent_wire::Command;
use bivalent_wire::phrase;
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::words::Phrase;
use web_sys::KeyboardEvent;

/// The shortcuts and their descriptions, for the help dialog.
pub const GLOBAL_SHORTCUTS: [(Phrase, Phrase); 18] = [
    (phrase!("Space", "空格"), phrase!("play or pause", "播放或暂停")),
    (phrase!("← →", "← →"), phrase!("one step back or forward", "后退或前进一步")),
    (phrase!("Shift + ← →", "Shift + ← →"), phrase!("ten steps", "后退或前进十步")),
    (phrase!("Home, End", "Home、End"), phrase!("first step, latest step", "回到开头，到最新一步")),
    (phrase!("U", "U"), phrase!("run until something happens", "运行到指定事件发生")),
    (phrase!("E", "E"), phrase!("find a counterexample", "寻找反例")),
    (phrase!("Ctrl + Z, Ctrl + Y", "Ctrl + Z、Ctrl + Y"), phrase!("undo, redo", "撤销，重做")),
    (phrase!("B", "B"), phrase!("branches, and how they differ", "查看各分支及其区别")),
    (phrase!("N", "N"), phrase!("write a note at this step", "在这一步写备注")),
    (phrase!("V", "V"), phrase!("search the events", "搜索事件")),
    (
        phrase!("X, M", "X、M"),
        phrase!("what may happen next, the message matrix", "待处理的事件，消息矩阵"),
    ),
    (phrase!("L", "L"), phrase!("the log, if the run has one", "日志（如果有）")),
    (phrase!("F", "F"), phrase!("present: the pictures fill the screen", "演示：图占满屏幕")),
    (
        phrase!("Page Down, Page Up", "Page Down、Page Up"),
        phrase!(
            "while presenting: play to the next stop, go back",
            "演示时：播放到下一个暂停点，后退"
        ),
    ),
    (
        phrase!("B, full stop", "B、句点"),
        phrase!("while presenting: a black screen, and back", "演示时：黑屏，再按恢复"),
    ),
    (phrase!("/, S", "/、S"), phrase!("search everything, share", "全站搜索，分享")),
    (phrase!("?", "?"), phrase!("this help", "本帮助")),
    (
        phrase!("Esc", "Esc"),
        phrase!("close what is open, restore all views", "关闭打开的内容，还原所有视图"),
    ),
];

/// The pictures whose items the arrow keys move or select.
const PICTURES: &str = ".stage-drawing, .diagram-drawing, .log-grid-room, .graph-room";

/// The editor of www/editor.js, which implements the usual keys of a text field itself.
const CODE_EDITOR: &str = ".program-editor";

/// Installs all keyboard shortcuts for the lifetime of the page.
pub fn install_shortcuts(session: &SessionHandle) {
    listen_with(session, handle_key);

    let session = session.clone();
    listeners::add_capturing_listener("keydown", move |event| handle_undo_redo(&session, &event));
}

/// Installs only the keyboard shortcuts that play, step and seek.
pub fn install_playback_shortcuts(session: &SessionHandle) {
    listen_with(session, |session, event| {
        let state = session.state();
        !state.has_no_timeline()
            && !is_handled_by_target(event)
            && handle_playback_key(session, &state, event)
    });
}

fn listen_with(session: &SessionHandle, press: fn(&SessionHandle, &KeyboardEvent) -> bool) {
    focus::watch_presses();
    let player = session.clone();
    listeners::add_capturing_listener("keydown", move |event: KeyboardEvent| {
        if !(event.alt_key() || event.ctrl_key() || event.meta_key()) {
            take_playback_key(&player, &event);
        } else if !is_target_within(&event, CODE_EDITOR) {
            event.stop_propagation();
        }
    });

    let session = session.clone();
    listeners::add_permanent_listener("keydown", move |event: KeyboardEvent| {
        if !event.default_prevented() && press(&session, &event) {
            event.prevent_default();
        }
    });
}

/// Takes Space from any control that a pointer has focused, and the arrow keys from a picture. No ring
/// shows that focus, and the user wants to pause or to step, not to press the control again.
fn take_playback_key(session: &SessionHandle, event: &KeyboardEvent) {
    let is_arrow_in_picture = event.key().starts_with("Arrow") && is_target_within(event, PICTURES);
    let is_playback_key = event.key() == " " || is_arrow_in_picture;
    if !is_playback_key || !focus::is_from_pointer(event) {
        return;
    }

    let state = session.state();
    let is_run_hidden = state.screen == Screen::Editor || state.layout.is_blacked_out;
    if is_run_hidden || state.has_no_timeline() {
        return;
    }

    event.stop_propagation();
    focus::blur_focused();
    if state.shortcuts {
        run_playback_key(session, &state, event);
    }
    event.prevent_default();
}

/// Handles a key press. Returns false if the key is not a shortcut.
fn handle_key(session: &SessionHandle, event: &KeyboardEvent) -> bool {
    let state = session.state();
    if state.layout.is_blacked_out {
        session.dispatch(LayoutAction::Blackout(false));
        return true;
    }
    if event.key() == "Escape" {
        // A modal dialog closes itself, and what lies behind it stays.
        return !browser::has_element("dialog[open]") && handle_escape(session, &state);
    }
    if state.layout.dialog.is_some() || is_handled_by_target(event) {
        return false;
    }
    // The other keys would act on the run behind the editor.
    if state.screen == Screen::Editor {
        let is_search = event.key() == "/" && state.shortcuts;
        return is_search && handle_global_dialog_key(session, "/");
    }
    let key = event.key();
    let is_presenting = state.layout.is_presenting();
    match key.as_str() {
        // Presentation remotes send these keys.
        "PageDown" if is_presenting => session.when_answered(clicker::forward),
        "PageUp" if is_presenting => session.when_answered(clicker::backward),
        _ if !state.shortcuts => return false,
        "b" | "B" | "." if is_presenting => session.dispatch(LayoutAction::Blackout(true)),
        "f" | "F" => set_presentation_mode(session, !is_presenting),
        _ if state.has_no_timeline() => return handle_global_dialog_key(session, &key),
        _ => return handle_run_key(session, &state, event),
    }
    true
}

/// Handles a key that needs a run.
fn handle_run_key(session: &SessionHandle, state: &PageState, event: &KeyboardEvent) -> bool {
    match event.key().as_str() {
        "u" | "U" => open(session, Dialog::RunUntil),
        "b" | "B" => open(session, Dialog::Branches),
        "n" | "N" => open(session, Dialog::Note),
        "e" | "E" => find_counterexample(session),
        "v" | "V" => show_panel(session, ViewKind::Events, ".event-search"),
        "x" | "X" => show_panel(session, ViewKind::Pending, ".pending button"),
        "m" | "M" => show_panel(session, ViewKind::Matrix, ".matrix select"),
        "l" | "L" if state.run_view().is_some_and(|view| view.log.is_some()) => {
            show_panel(session, ViewKind::Log, ".ledger button");
        }
        key => {
            return handle_playback_key(session, state, event)
                || handle_global_dialog_key(session, key);
        }
    }
    true
}

/// Handles the keys that play, step and seek.
fn handle_playback_key(session: &SessionHandle, state: &PageState, event: &KeyboardEvent) -> bool {
    let activates_button = event.key() == " " && is_target_within(event, BUTTON_SELECTOR);
    !activates_button && run_playback_key(session, state, event)
}

fn run_playback_key(session: &SessionHandle, state: &PageState, event: &KeyboardEvent) -> bool {
    match event.key().as_str() {
        " " => session.toggle_playback(),
        "ArrowRight" => session.step_forward(stride(event)),
        "ArrowLeft" => session.execute_command(Command::Back { steps: stride(event) }),
        "Home" => session.seek(0),
        "End" => session.seek(state.run_view().map_or(0, |view| view.steps)),
        _ => return false,
    }
    true
}

/// Handles the keys that open the help, search and share dialogs.
fn handle_global_dialog_key(session: &SessionHandle, key: &str) -> bool {
    match key {
        "?" => open(session, Dialog::Help),
        "/" | "g" | "G" => open(session, Dialog::Gallery),
        "s" | "S" => session.open_share_dialog(),
        _ => return false,
    }
    true
}

fn open(session: &SessionHandle, dialog: Dialog) {
    session.pause();
    session.dispatch(LayoutAction::OpenDialog(dialog));
}

/// Shows a panel in the open lesson or exercise, or else in the workbench, and focuses the element
/// that matches `focus`.
fn show_panel(session: &SessionHandle, panel: ViewKind, focus: &'static str) {
    set_presentation_mode(session, false);
    let state = session.state();
    if state.shows_card() && !state.has_lesson_layout() {
        session.move_run_to(Screen::Workbench);
    }
    session.dispatch(LayoutAction::ShowPanel(panel));
    // Focus immediately if the panel is already rendered, so that the next key goes there.
    if browser::has_element(focus) {
        focus::focus(focus);
    } else {
        focus::focus_when_rendered(focus);
    }
}

fn handle_undo_redo(session: &SessionHandle, event: &KeyboardEvent) {
    let is_command = (event.ctrl_key() || event.meta_key()) && !event.alt_key();
    let is_in_field = is_handled_by_target(event) || is_target_within(event, CODE_EDITOR);
    let state = session.state();
    let is_run_hidden = state.screen == Screen::Editor
        || state.layout.is_blacked_out
        || state.layout.dialog.is_some();
    if !is_command || is_in_field || is_run_hidden {
        return;
    }

    match (event.key().to_ascii_lowercase().as_str(), event.shift_key()) {
        ("z", false) => session.execute_command(Command::Undo),
        ("y", _) | ("z", true) => session.execute_command(Command::Redo),
        _ => return,
    }
    event.prevent_default();
}

fn stride(event: &KeyboardEvent) -> u32 {
    if event.shift_key() { 10 } else { 1 }
}
