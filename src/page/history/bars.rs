//! The buttons that lie over the operations' bars in the editor. The user can drag a bar or either end,
//! move it with keys, or click bars to propose an order.

use crate::components::{ValueBadge, arrow_direction};
use crate::context::PageContext;
use crate::platform::press;
use crate::platform::touch::is_second_finger;
use crate::session::SessionHandle;
use crate::state::PageAction;
use bivalent_draw::Point;
use bivalent_wire::link::figure::TimeDirection;
use bivalent_wire::words::Language;
use bivalent_wire::{ConsistencyVerdictView, HistoryValue, MAX_CLIENTS, OperationView, say};
use std::cell::RefCell;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

/// The width of the resize handle at each end of a bar, in pixels.
const HANDLE_WIDTH: f64 = 12.0;

/// The part of an operation's bar that is dragged.
#[derive(Clone, Copy, PartialEq)]
pub enum BarPart {
    Start,
    Whole,
    End,
}

/// The state kept while the user drags an operation's bar.
pub struct BarDrag {
    index: usize,
    part: BarPart,
    /// The pointer position at the start of the drag.
    at: Point,
    /// The value of [`BarContext::unit`] at the start of the drag.
    unit: Point,
    original: OperationView,
    /// The text of the operation as last sent to the engine.
    sent: String,
}

impl BarDrag {
    /// Puts the operation back where the drag began.
    pub fn cancel(self, session: &SessionHandle) {
        let original = self.original.text();
        if self.sent != original {
            session.apply_action_text(format!("~set.{}.{original}", self.index));
        }
    }
}

/// The context for rendering operation bars.
pub struct BarContext<'a> {
    pub page: &'a PageContext,
    /// The end of the time axis.
    pub axis_end: u32,
    /// Freezes the end of the time axis during a drag.
    pub freeze: UseStateSetter<Option<u32>>,
    pub drag: &'a Rc<RefCell<Option<BarDrag>>>,
    pub set_selected: &'a Callback<Option<usize>>,
    /// The consistency verdict whose valid order or conflicting operations are marked on the bars.
    pub check: Option<&'a ConsistencyVerdictView>,
    /// The order of operations that the user is proposing, if any.
    pub proposed: Option<&'a Vec<u32>>,
    pub time: TimeDirection,
    /// The length of a time unit and the distance between two clients, in pixels.
    pub unit: Point,
}

impl BarContext<'_> {
    /// Returns the position of an operation in the verdict's order.
    fn position_in_order(&self, place: usize) -> Option<usize> {
        self.check?.order.iter().position(|it| *it as usize == place)
    }

    pub fn render_bar(&self, place: usize, operation: &OperationView, is_chosen: bool) -> Html {
        let nth = self.position_in_order(place);
        let is_in_conflict =
            self.check.is_some_and(|check| check.conflict.contains(&(place as u32)));
        let class =
            classes!("lab-bar", is_in_conflict.then_some("guilty"), is_chosen.then_some("chosen"));
        let is_pressed = if self.proposed.is_some() { nth.is_some() } else { is_chosen };
        html! {
            <button type="button" key={place} data-place={place.to_string()} {class}
                aria-pressed={is_pressed.to_string()} onclick={self.onclick(place)} onkeydown={self.onkey(place, operation)}
                onpointerdown={self.ondown(place, operation)} onpointermove={self.onmove()} onpointerup={self.onup()}
                onpointercancel={self.onup()}>
                { self.render_marks(place, operation) }
            </button>
        }
    }

    /// Renders an operation's description, its number in the order, and the results that it may have.
    pub fn render_marks(&self, place: usize, operation: &OperationView) -> Html {
        let language = self.page.language;
        let nth = self.position_in_order(place);

        // The results would stand where an arrow ends.
        let check = self.check.filter(|it| self.proposed.is_none() && it.arrows.is_empty());
        let may_return = check.map(|_| &operation.may_return);
        html! {
            <>
                <span class="hidden">{ &operation.description }{ say!(language, ", ", "，") }{ interval(operation, language) }</span>
                <span class="unsaid" aria-hidden="true">
                    if let Some(nth) = nth { <span class="lab-nth">{ nth + 1 }</span> }
                    if let Some(values) = may_return.filter(|values| !values.is_empty()) {
                        <span class="lab-may">{ for values.iter().map(render_history_value) }</span>
                    }
                </span>
            </>
        }
    }

    /// Returns the click handler that selects an operation. While the user proposes an order, it
    /// instead appends the operation to that order, or removes it and all later ones.
    fn onclick(&self, place: usize) -> Callback<MouseEvent> {
        let Some(proposed) = self.proposed else {
            return self.set_selected.reform(move |_| Some(place));
        };
        let is_other = |it: &&u32| **it as usize != place;
        let mut order: Vec<String> =
            proposed.iter().take_while(is_other).map(u32::to_string).collect();
        if order.len() == proposed.len() {
            order.push(place.to_string());
        }
        self.page.session.on_action_text(format!("order.{}", order.join("-")))
    }

    fn ondown(&self, index: usize, operation: &OperationView) -> Callback<PointerEvent> {
        let drag = self.drag.clone();
        let was = operation.clone();
        let latest = self.axis_end;
        let Self { time, unit, .. } = *self;
        let keep = self.freeze.clone();
        Callback::from(move |event: PointerEvent| {
            let Some(bar) = grab_bar(&event) else { return };
            let area = bar.get_bounding_client_rect();
            let (start, length) = if time.is_down() {
                (area.top(), area.height())
            } else {
                (area.left(), area.width())
            };
            let at = position(&event, time);
            let is_long = length > 3.0 * HANDLE_WIDTH;
            let part = match (at.x - start, start + length - at.x) {
                (before, _) if is_long && before < HANDLE_WIDTH => BarPart::Start,
                (_, after) if is_long && after < HANDLE_WIDTH && was.end.is_some() => BarPart::End,
                _ => BarPart::Whole,
            };

            keep.set(Some(latest));
            *drag.borrow_mut() =
                Some(BarDrag { index, part, at, unit, original: was.clone(), sent: was.text() });
        })
    }

    fn onmove(&self) -> Callback<PointerEvent> {
        let time = self.time;
        let drag = self.drag.clone();
        let session = self.page.session.clone();
        Callback::from(move |event: PointerEvent| {
            if let Some(drag) = drag.borrow_mut().as_mut().filter(|_| press::is_dragged()) {
                let Point { x, y } = position(&event, time);
                let by = ((x - drag.at.x) / drag.unit.x, (y - drag.at.y) / drag.unit.y);
                let now =
                    dragged(&drag.original, drag.part, (by.0.round() as i32, by.1.round() as i32));
                let text = now.text();
                if text != drag.sent {
                    // The prefix `~` makes the whole drag one undo group.
                    let goes_on = if drag.sent == drag.original.text() { "" } else { "~" };
                    session.apply_action_text(format!("{goes_on}set.{}.{text}", drag.index));
                    drag.sent = text;
                }
            }
        })
    }

    fn onup(&self) -> Callback<PointerEvent> {
        let drag = self.drag.clone();
        let keep = self.freeze.clone();
        self.page.session.callback(move |session| {
            keep.set(None);
            let Some(drag) = drag.take().filter(|_| press::is_dragged()) else { return };

            // After a drag, the form would take room from the picture that the user is reading.
            press::consume();
            if drag.sent == drag.original.text() {
                let advice = say!(
                    session.state().language,
                    "The operation has not moved. Drag it further.",
                    "这个操作没有移动，请再拖远一些。"
                );
                session.dispatch(PageAction::ShowToast(advice));
            }
        })
    }

    /// The arrow keys move an operation, or with Shift its end. Delete removes it.
    fn onkey(&self, place: usize, operation: &OperationView) -> Callback<KeyboardEvent> {
        let session = self.page.session.clone();
        let time = self.time;
        let operation = operation.clone();
        let chosen = self.set_selected.clone();
        Callback::from(move |event: KeyboardEvent| {
            let part = if event.shift_key() { BarPart::End } else { BarPart::Whole };
            if matches!(event.key().as_str(), "Delete" | "Backspace") {
                event.prevent_default();
                chosen.emit(None);
                return session.apply_action_text(format!("remove.{place}"));
            }

            let Some(by) = arrow_direction(&event.key()) else { return };
            event.prevent_default();
            let now = dragged(&operation, part, time.turn(by));
            if now != operation {
                session.apply_action_text(now.edit_at(place));
            }
        })
    }
}

/// Says when an operation starts and ends, which the picture shows only by the place of its bar.
pub fn interval(operation: &OperationView, language: Language) -> String {
    let start = operation.start;
    match operation.end {
        Some(end) => say!(language, "from time {start} to {end}", "从时刻 {start} 到 {end}"),
        None => {
            say!(language, "from time {start}, without an answer", "从时刻 {start} 开始，没有返回")
        }
    }
}

/// Renders a value, as a badge if it is a number.
fn render_history_value(value: &HistoryValue) -> Html {
    match value {
        HistoryValue::Nothing => html! { <span>{ "–" }</span> },
        HistoryValue::Number(number) => html! { <ValueBadge value={*number} /> },
        HistoryValue::Text(text) => html! { <b>{ text }</b> },
    }
}

/// Returns the pointer's position along time and across the lines.
pub fn position(event: &PointerEvent, time: TimeDirection) -> Point {
    Point::new(f64::from(event.client_x()), f64::from(event.client_y())).turned(time)
}

/// Returns the bar on which a drag may begin, and makes it keep the pointer.
pub fn grab_bar(event: &PointerEvent) -> Option<Element> {
    let bar = press::closest(event, ".lab-bar").filter(|_| !is_second_finger(event))?;
    // If the capture fails, dragging still works while the pointer is on the bar.
    let _ = bar.set_pointer_capture(event.pointer_id());
    Some(bar)
}

/// Returns an operation after `part` of it was moved by `time` units and `clients` lines.
fn dragged(was: &OperationView, part: BarPart, (time, clients): (i32, i32)) -> OperationView {
    let mut now = was.clone();
    let moved = |time: u32, by: i32| time.saturating_add_signed(by);
    match part {
        BarPart::Start => {
            now.start = moved(was.start, time).min(was.end.unwrap_or(u32::MAX));
        }
        BarPart::End => now.end = was.end.map(|end| moved(end, time).max(was.start)),
        BarPart::Whole => {
            let by = time.max(-(was.start as i32));
            now.start = moved(was.start, by);
            now.end = was.end.map(|end| moved(end, by));
            now.client = moved(was.client, clients).min(MAX_CLIENTS - 1);
        }
    }
    now
}
