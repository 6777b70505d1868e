//! The gestures of the simple screen. A click acts at once, a right click or a long press opens a
//! menu, and the clock stands still while the user aims.

use super::{Attention, DragPhase, DragSource, DragState, PointerController, StageTarget};
use crate::platform::browser;
use crate::platform::touch::LONG_PRESS_MS;
use crate::run::stage::offer::{Click, Offer};
use crate::state::{PageAction, Selection, SelectionAction};
use bivalent_draw::Point;
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
use yew::prelude::*;

const OVER_BUDGET: Phrase = phrase!(
    "You have no moves left. Press Send, or Undo.",
    "步数已经用完了。请点击“发送”或“撤销”。"
);

/// The distance within which the pointer aims at a message.
const AIM_RADIUS: f64 = 24.0;

/// The length from which a drag on the background draws a partition. A shorter one is a missed click.
pub(super) const LINE_THRESHOLD: f64 = 48.0;

impl PointerController {
    pub fn is_simple(&self) -> bool {
        self.picture.viewport.is_simple
    }

    pub fn offer(&self, item: &Selection) -> Offer {
        Offer::of(&self.session.state(), &self.picture.view, item)
    }

    /// Returns the process under the pointer, or else a message near it, or else what lies below.
    fn aimed_item(&self, event: &Event, at: Point) -> Selection {
        // Messages leave and arrive across the outline of a process.
        let nearest = super::nearest(&self.picture.points, at);
        if let Some((id, _)) = nearest.filter(|(_, apart)| *apart <= self.picture.viewport.radius) {
            return Selection::Process(id as u32);
        }
        let below = match self.target(event, at) {
            Some(StageTarget::Thing(process @ Selection::Process(_))) => return process,
            Some(StageTarget::Timer(timer)) => return Selection::Process(timer.process.0),
            Some(StageTarget::Thing(thing)) => thing,
            None => Selection::Network,
        };
        self.message_within(AIM_RADIUS, at).map_or(below, Selection::Message)
    }

    /// Notes the item to which the pointer has moved, and stops the clock if it is a message. A
    /// resting pointer does not catch the messages that pass it, or the run would seem to hang.
    pub(super) fn aim(&self, event: &PointerEvent, at: Point) {
        if !self.is_simple() || event.buttons() != 0 {
            return;
        }

        let (process, message) = match self.aimed_item(event, at) {
            Selection::Process(id) => (Some(id), None),
            Selection::Message(id) => (None, Some(id)),
            _ => (None, None),
        };
        self.attention.set(process.map(Attention::Hover));
        self.session.hold_clock(message.is_some());
        self.aimed.set(message);
    }

    /// Ends a hover or a press, and releases the clock.
    pub(super) fn let_go(&self) {
        self.attention.set(None);
        self.session.hold_clock(false);
        self.aimed.set(None);
    }

    pub fn on_pointer_leave(&self) -> Callback<PointerEvent> {
        let controller = self.clone();
        Callback::from(move |_| {
            controller.drag.borrow_mut().take_if(|drag| drag.phase == DragPhase::Pressed);
            controller.let_go();
        })
    }

    pub(super) fn press_simple(&self, event: &PointerEvent, start: Point) {
        if event.button() != 0 {
            return;
        }
        let item = self.aimed_item(event, start);
        let source = match item {
            _ if self.is_cut_mode => DragSource::Background,
            Selection::Process(id) if self.offer(&item).drag.is_some() => DragSource::Process(id),
            Selection::Process(_) => DragSource::Fixed,
            // No challenge has a partition among its gestures.
            _ if self.is_in_challenge() => DragSource::Fixed,
            _ => DragSource::Background,
        };
        if let Selection::Process(id) = item {
            self.attention.set(Some(Attention::Press(id)));
        }
        let pointer = event.pointer_id();
        self.drag.replace(Some(DragState { source, pointer, start, phase: DragPhase::Pressed }));
        self.session.hold_clock(true);
        let press = self.presses.get() + 1;
        self.presses.set(press);
        // Safari on phones sends no `contextmenu` event.
        if event.pointer_type() != "mouse" {
            let controller = self.clone();
            browser::set_timeout(LONG_PRESS_MS, move || {
                let phase = controller.drag.borrow().as_ref().map(|drag| drag.phase);
                if controller.presses.get() == press && phase == Some(DragPhase::Pressed) {
                    controller.open_menu(item);
                }
            });
        }
    }

    pub(super) fn click_simple(&self, event: &MouseEvent, at: Point) {
        let state = self.session.state();
        let item = self.aimed_item(event, at);
        // The second click of a double click would restart the process that the first has crashed.
        let is_repeated = event.detail() > 1 && matches!(item, Selection::Process(_));
        match self.offer(&item).click {
            _ if state.selection.is_menu_open => self.session.dispatch(SelectionAction::Deselect),
            Some(Click::Apply(_) | Click::Slow(_)) if is_repeated => {}
            Some(click) => {
                // The message stays under the mouse, so its callout names the next version.
                if let Click::Lie { id, .. } = &click
                    && !browser::has_coarse_pointer()
                {
                    self.aimed.set(Some(id.clone()));
                }
                self.carry_out(click, item);
            }
            None => self.session.dispatch(SelectionAction::Deselect),
        }
    }

    pub fn carry_out(&self, click: Click, item: Selection) {
        match click {
            Click::Apply(action) | Click::Explain(action) => self.session.apply_actions(&[action]),
            Click::Defined { act, .. } => self.session.apply_action_text(act),
            Click::Lie { id, next, .. } => self.session.choose_lie(id, next),
            Click::Slow(id) => self.slow(id),
            Click::OverBudget => {
                let text = OVER_BUDGET.say(self.session.state().language);
                self.session.dispatch(PageAction::ShowToast(text.to_owned()));
            }
            Click::Instruct => {
                let text = self.session.state().guided_instruction().unwrap_or_default();
                self.session.dispatch(PageAction::ShowToast(text));
            }
            Click::OpenMenu => self.session.select_and_pause(item),
        }
    }

    fn slow(&self, id: u32) {
        if let Some(drag) = self.picture.drag_to_edge(id) {
            self.session.apply_actions(&self.picture.drag_actions(drag));
        }
    }

    pub fn on_context_menu(&self) -> Callback<MouseEvent> {
        let controller = self.clone();
        Callback::from(move |event: MouseEvent| {
            event.prevent_default();
            let phase = controller.drag.borrow().as_ref().map(|drag| drag.phase);
            let is_menu_open = controller.session.state().selection.is_menu_open;
            let is_handled = phase == Some(DragPhase::Released)
                && (is_menu_open || controller.is_in_challenge());
            if !is_handled && phase != Some(DragPhase::Dragging) {
                controller.open_menu(controller.aimed_item(&event, controller.point_of(&event)));
            }
        })
    }

    /// True if a challenge is open. It has no menus and no shortcuts, but only its gestures.
    pub fn is_in_challenge(&self) -> bool {
        self.session.state().open_challenge().is_some()
    }

    /// Opens the menu of an item. A challenge has no menus, but where a click crashes a process, this
    /// is the way to slow it without a drag.
    fn open_menu(&self, item: Selection) {
        let is_in_challenge = self.is_in_challenge();
        if is_in_challenge && self.offer(&item).drag.is_none() {
            return;
        }

        if let Some(drag) = self.drag.borrow_mut().as_mut() {
            drag.phase = DragPhase::Released;
        }
        self.let_go();
        match item {
            Selection::Process(id) if is_in_challenge => self.slow(id),
            _ => self.session.select_and_pause(item),
        }
    }
}
