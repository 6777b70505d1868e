//! The buttons over the operations in a challenge, which accept only its gestures.
//!
//! The engine judges every move that it gets. So an operation that is being slid stays in the page
//! until the user lets go of it.

use super::bars::{BarContext, grab_bar, interval, position};
use crate::platform::press;
use crate::state::PageState;
use bivalent_wire::words::Phrase;
use bivalent_wire::{ChallengeView, Gesture, Move, OperationView, phrase, say};
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

const SLIDE: Phrase = phrase!("Arrow keys slide it", "按方向键移动");
const PLACE: Phrase = phrase!("Enter places it", "按回车放下");
const CLICK_PLACE: Phrase = phrase!("Click its new place", "点击它的新位置");

/// The time by which an arrow key slides an operation.
const KEY_STRIDE: i32 = 2;

/// An operation that the user has slid and not yet let go of.
#[derive(Clone, PartialEq)]
pub struct Held {
    pub place: usize,
    pub operation: OperationView,
    by: SlideInput,
}

/// The way in which an operation is being slid.
#[derive(Clone, Copy, PartialEq)]
enum SlideInput {
    Drag,
    Keys,
    /// One click has picked it up, and another places it.
    Clicks,
}

/// The state of the slide in a challenge.
pub struct Slide {
    pub held: UseStateHandle<Option<Held>>,
    /// The pointer's position along the time axis when it took hold of an operation.
    pub pressed_at: Rc<RefCell<Option<f64>>>,
}

/// Returns the index of the operation that the hint points at.
pub fn hinted_operation(state: &PageState) -> Option<usize> {
    let Move::Gesture(edit) = state.hinted_move()? else { return None };
    edit.split('.').nth(1)?.parse().ok()
}

/// The button over one operation.
pub struct MoveBar<'a> {
    pub context: &'a BarContext<'a>,
    pub slide: &'a Slide,
    pub place: usize,
    /// The operation as the engine has it.
    pub operation: &'a OperationView,
}

impl MoveBar<'_> {
    /// Renders the button, with the marks of the operation as it is `shown`.
    pub fn render(
        &self,
        challenge: &ChallengeView,
        shown: &OperationView,
        is_hinted: bool,
    ) -> Html {
        let Self { context, place, operation, .. } = *self;
        let slides = challenge.accepts(Gesture::Slide);
        let flipped = operation.flipped().filter(|_| challenge.accepts(Gesture::Flip));
        let is_fixed = !slides && flipped.is_none();
        let class = classes!(
            "lab-bar",
            "is-move",
            slides.then_some("slides"),
            is_hinted.then_some("hinted")
        );

        let held = self.slide.held.as_ref().filter(|held| held.place == place);
        let input = held.map(|held| held.by);
        let awaits_enter = input == Some(SlideInput::Keys);
        let placed = held.filter(|_| awaits_enter).map(|held| held.operation.clone());

        let (release, pressed_at) = (self.slide.held.setter(), self.slide.pressed_at.clone());
        let cancel = Callback::from(move |()| {
            pressed_at.take();
            release.set(None);
        });
        let onpointercancel = cancel.reform(|_: PointerEvent| ());
        let onclick =
            flipped.or(placed).map(|next| self.make().reform(move |_: MouseEvent| next.clone()));
        let marks = context.render_marks(place, shown);
        if !slides {
            return html! {
                <button type="button" key={place} data-place={place.to_string()} {class}
                    data-once="" aria-disabled={is_fixed.to_string()} {onclick}>{ marks }</button>
            };
        }

        let language = context.page.language;
        let hint = match input {
            Some(SlideInput::Keys) => PLACE,
            Some(SlideInput::Clicks) => CLICK_PLACE,
            Some(SlideInput::Drag) | None => SLIDE,
        };
        let (times, hint) = (interval(shown, language), hint.say(language));
        let is_waiting = awaits_enter || input == Some(SlideInput::Clicks);
        // Screen readers pass the arrow keys on to a slider, and announce its new value.
        html! {
            <key={place}>
                <button type="button" role="slider" data-place={place.to_string()} {class} aria-label={shown.description.clone()}
                    aria-valuemax={context.axis_end.to_string()} aria-valuenow={shown.start.to_string()}
                    aria-valuetext={say!(language, "{times}. {hint}", "{times}。{hint}")}
                    {onclick} onkeydown={self.onkey(held)} onblur={awaits_enter.then(|| cancel.reform(|_: FocusEvent| ()))}
                    onpointerdown={self.ondown()} onpointermove={self.onmove(SlideInput::Drag)}
                    onpointerup={self.onup(SlideInput::Drag)} onpointercancel={onpointercancel.clone()}>
                    { marks }
                    <span class={classes!("lab-place", is_waiting.then_some("is-waiting"))} aria-hidden="true">{ hint }</span>
                </button>
                if input == Some(SlideInput::Clicks) {
                    <div class="lab-target" onpointermove={self.onmove(SlideInput::Clicks)}
                        onpointerup={self.onup(SlideInput::Clicks)} {onpointercancel} />
                }
            </>
        }
    }

    /// Returns the callback that replaces the operation, as a move of the challenge.
    fn make(&self) -> Callback<OperationView> {
        let (session, place) = (self.context.page.session.clone(), self.place);
        Callback::from(move |next: OperationView| session.make_history_move(next.edit_at(place)))
    }

    /// Returns a function that slides the operation by some time, but not off the axis.
    fn slider(&self) -> impl Fn(i32) -> OperationView + use<> {
        let operation = self.operation.clone();
        let length = operation.end.map_or(0, |end| end - operation.start);
        let latest = self.context.axis_end.saturating_sub(length);
        move |by| operation.starting_at(operation.start.saturating_add_signed(by).min(latest))
    }

    /// Returns a function that gives the operation under the pointer, while that holds it.
    fn follower(&self) -> impl Fn(&PointerEvent) -> Option<OperationView> + use<> {
        let (slid, pressed_at) = (self.slider(), self.slide.pressed_at.clone());
        let BarContext { time, unit, .. } = *self.context;
        move |event| {
            let distance = position(event, time).x - (*pressed_at.borrow())?;
            Some(slid((distance / unit.x).round() as i32))
        }
    }

    fn ondown(&self) -> Callback<PointerEvent> {
        let (pressed_at, time) = (self.slide.pressed_at.clone(), self.context.time);
        Callback::from(move |event: PointerEvent| {
            if grab_bar(&event).is_some() {
                pressed_at.replace(Some(position(&event, time).x));
            }
        })
    }

    fn onmove(&self, by: SlideInput) -> Callback<PointerEvent> {
        let (follow, hold, place) = (self.follower(), self.slide.held.setter(), self.place);
        Callback::from(move |event: PointerEvent| {
            let follows = by == SlideInput::Clicks || event.buttons() != 0 && press::is_dragged();
            if let Some(operation) = follow(&event).filter(|_| follows) {
                hold.set(Some(Held { place, operation, by }));
            }
        })
    }

    fn onup(&self, by: SlideInput) -> Callback<PointerEvent> {
        let (follow, make) = (self.follower(), self.make());
        let (hold, pressed_at) = (self.slide.held.setter(), self.slide.pressed_at.clone());
        let (place, operation) = (self.place, self.operation.clone());
        Callback::from(move |event: PointerEvent| {
            let Some(slid) = follow(&event) else { return };

            let is_click = by == SlideInput::Drag && !press::is_dragged();
            let has_moved = !is_click && slid.start.abs_diff(operation.start) > 1;
            if !has_moved && by == SlideInput::Drag {
                let picked = Held { place, operation: operation.clone(), by: SlideInput::Clicks };
                return hold.set(Some(picked));
            }

            pressed_at.take();
            if has_moved { make.emit(slid) } else { hold.set(None) }
        })
    }

    fn onkey(&self, held: Option<&Held>) -> Callback<KeyboardEvent> {
        let (slid, hold, place) = (self.slider(), self.slide.held.setter(), self.place);
        let offset =
            held.map_or(0, |held| held.operation.start as i32 - self.operation.start as i32);
        Callback::from(move |event: KeyboardEvent| {
            let by = match event.key().as_str() {
                "ArrowLeft" | "ArrowUp" => -KEY_STRIDE,
                "ArrowRight" | "ArrowDown" => KEY_STRIDE,
                "Escape" => return hold.set(None),
                _ => return,
            };
            event.prevent_default();
            hold.set(Some(Held { place, operation: slid(offset + by), by: SlideInput::Keys }));
        })
    }
}
