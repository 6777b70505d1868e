//! Yew hooks of the network view: its layout, the motion of messages, and the keyboard focus.

use super::pointer::{self, Attention, DragPreview};
use super::{NetworkViewProps, motion};
use crate::context::use_page_context;
use crate::platform::focus;
use crate::state::{IdentityRc, Selection};
use bivalent_draw::{Point, PreviousFrame, Rect, StageLayout, StageViewport};
use bivalent_wire::{ChallengeView, RunView};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

/// Computes the layout of the network view, and recomputes it only when the run, the viewport, the
/// playback mode or a dragged process changes.
#[hook]
pub fn use_network_layout(
    props: &NetworkViewProps,
    panel: &NodeRef,
    frame: StageViewport,
    pull: DragPreview,
    drawn: &RefCell<PreviousFrame>,
) -> Rc<StageLayout> {
    let page = &use_page_context();
    let motion = page.session.animation_state();
    let mode = motion.map(|motion| (motion.on_clock, motion.playing));
    let buttons = use_memo((frame, page.language), |_| button_areas(panel, frame.zoom));
    let moved = pull.dragged_process();
    let allows_emphasis = props.allows_emphasis && moved.is_none();
    use_memo((props.view.clone(), frame, moved, mode, allows_emphasis), |(view, ..)| {
        let mut layout =
            StageLayout::new(view, frame, page.language, &buttons, moved, motion, &drawn.borrow());
        layout.emphasis.take_if(|_| !allows_emphasis);
        layout
    })
}

/// Measures the buttons that lie over the drawing, in its coordinates.
fn button_areas(panel: &NodeRef, zoom: f64) -> Vec<Rect> {
    let Some(panel) = panel.cast::<Element>() else { return Vec::new() };
    let origin = panel.get_bounding_client_rect();
    let point = |x: f64, y: f64| Point::new((x - origin.left()) / zoom, (y - origin.top()) / zoom);
    let area = |button: &Element| {
        let rect = button.get_bounding_client_rect();
        Rect { min: point(rect.left(), rect.top()), max: point(rect.right(), rect.bottom()) }
    };
    let place = panel.closest(".place").ok().flatten().unwrap_or(panel);
    let buttons = motion::query_selector_all(&place, ".stage-tools .chip, .alone-button");
    buttons.iter().map(area).collect()
}

/// Lets playback move the messages in the SVG elements `drawing` and `crowd` without a Yew render.
/// `roving` is the one message that the Tab key reaches.
#[hook]
pub fn use_message_animation(
    picture: &Rc<StageLayout>,
    roving: Option<String>,
    drawing: &NodeRef,
    crowd: &NodeRef,
    drawn: &Rc<RefCell<PreviousFrame>>,
) {
    let session = use_page_context().session;
    let drawn = drawn.clone();
    let drawing = drawing.clone();
    let crowd = crowd.clone();
    use_effect_with((picture.clone(), roving), move |(picture, _)| {
        if let Some(drawing) = drawing.cast::<Element>() {
            let crowd = crowd.cast::<Element>();
            let listener =
                motion::create_animation_callback(&drawing, crowd, picture.clone(), drawn);
            session.set_playhead_listener(listener);
        }
    });
}

/// Returns the message at which the pointer aims. Releases the clock when that message or the
/// network view disappears.
#[hook]
pub fn use_aimed_message(view: &IdentityRc<RunView>) -> UseStateHandle<Option<String>> {
    let session = use_page_context().session;
    let aimed = use_state_eq(|| None::<String>);
    let is_gone = aimed.as_ref().is_some_and(|id| view.message(id).is_none());
    let clear = aimed.setter();
    use_effect_with(is_gone, move |is_gone| {
        if *is_gone {
            clear.set(None);
        }
        move || session.hold_clock(false)
    });
    aimed
}

/// Holds the clock of the simple screen while a message has the keyboard's focus, so that a key acts
/// on the message that was announced.
#[hook]
pub fn use_focus_hold(picture: &StageLayout, attention: Option<&Attention>) {
    let session = use_page_context().session;
    let is_on_message = match attention {
        Some(Attention::Focus(Selection::Message(id))) => picture.view.message(id).is_some(),
        _ => false,
    };
    use_effect_with(is_on_message && picture.viewport.is_on_card, move |&is_held| {
        let holder = is_held.then_some(session);
        holder.iter().for_each(|session| session.hold_clock(true));
        move || holder.iter().for_each(|session| session.hold_clock(false))
    });
}

/// Keeps the keyboard focus in the network view while messages come and go.
///
/// Returns a flag that makes the next `roving` message (the one that the Tab key reaches) take the
/// focus, and the `focusin` handler.
#[hook]
pub fn use_focus_retention(
    picture: &StageLayout,
    roving: Option<String>,
) -> (Rc<Cell<bool>>, Callback<FocusEvent>) {
    let focused = use_mut_ref(|| None::<Selection>);
    let takes_focus = use_memo((), |()| Cell::new(false));
    use_effect_with(roving, {
        let takes_focus = takes_focus.clone();
        move |message| {
            if let Some(id) = message.clone().filter(|_| takes_focus.replace(false)) {
                focus::focus(&Selection::Message(id).focus_selector());
            }
        }
    });
    // Another message with the focus would hold the clock again, unless the user takes every step.
    let is_stepped = picture.view.challenge.as_ref().is_some_and(ChallengeView::is_stepped);
    let prefers_message = is_stepped || !picture.viewport.is_on_card;
    use_effect_with(picture.view.clone(), {
        let focused = focused.clone();
        move |view| keep_focus(view, &focused, prefers_message)
    });
    let onfocusin = Callback::from(move |event: FocusEvent| {
        *focused.borrow_mut() = pointer::selection_from_event(&event);
    });
    (takes_focus, onfocusin)
}

/// If the focused message has disappeared, focuses its sender, or another message if that is
/// preferred, so that the focus does not jump to the top of the page.
fn keep_focus(view: &RunView, focused: &RefCell<Option<Selection>>, prefers_message: bool) {
    let Some(Selection::Message(id)) = focused.borrow().clone() else { return };
    if view.message(&id).is_some() || !focus::is_focus_lost() {
        return;
    }
    focused.take();
    let sender = id.split('-').next().and_then(|id| id.parse().ok()).unwrap_or(0);
    if prefers_message {
        focus::pass_to(".token [role=button][tabindex=\"0\"]");
    }
    if focus::is_focus_lost() {
        focus::pass_to(&Selection::Process(sender).focus_selector());
    }
}
