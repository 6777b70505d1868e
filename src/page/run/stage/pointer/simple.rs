//! The gestures of the simple screen. A click acts at once, a right click or a long press opens a
//! menu, and the clock stands still while the user aims.

use super::{Attention, DragSource, DragState, PointerController, StageTarget, is_dragging};
use crate::platform::touch::is_second_finger;
use crate::platform::{media, press};
use crate::run::legend::refuse_click;
use crate::run::stage::offer::{Click, Offer};
use crate::state::{Selection, SelectionAction};
use bivalent_draw::Point;
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
use web_sys::Element;
use yew::prelude::*;

const OVER_BUDGET: Phrase = phrase!(
    "You have no moves left. Press Send, or Undo.",
    "步数已经用完了。请点击“发送”或“撤销”。"
);
const SHORT_LINE: Phrase =
    phrase!("Draw a longer line to partition the network.", "线要画得再长一些，才能制造网络分区。");

/// The length from which a drag on the background draws a partition. A shorter one is a missed click.
pub(super) const LINE_THRESHOLD: f64 = 48.0;

/// The parts of a card that handle a press themselves, or whose text may be selected.
const OCCUPIED: &str = "a, button, input, label, select, summary, .menu, .popover-backdrop, \
    .explanation, .card-picture, .card-rules, .warning, .card-sentence, .card-chapters, .card-track";

impl PointerController {
    pub fn is_on_card(&self) -> bool {
        self.picture.viewport.is_on_card
    }

    pub fn offer(&self, item: &Selection) -> Offer {
        Offer::of(&self.session.state(), &self.picture.view, item)
    }

    /// Notes the item to which the pointer has moved, and stops the clock if it is a message. A
    /// resting pointer does not catch the messages that pass it, or the run would seem to hang.
    pub(super) fn aim(&self, event: &PointerEvent, at: Point) {
        if !self.is_on_card() || event.buttons() != 0 {
            return;
        }

        let (process, message) = match self.aimed_item(event, at) {
            // A hover would replace the invitation by the process's own callout.
            _ if press::closest(event, ".invitation").is_some() => (None, None),
            Selection::Process(id) => (Some(id), None),
            Selection::Message(id) => (None, Some(id)),
            _ => (None, None),
        };
        self.attention.set(process.map(Attention::Hover));
        self.session.hold_clock(message.is_some());
        self.aimed.set(message);
    }

    /// Ends a hover or a press, and releases the clock.
    pub fn let_go(&self) {
        self.attention.set(None);
        self.session.hold_clock(false);
        self.aimed.set(None);
    }

    /// Handles every press on the page. The picture has no visible edge, so the blank parts of its
    /// card count as its background.
    pub fn handle_press_anywhere(&self, event: &PointerEvent) {
        let Some(drawing) = self.drawing.cast::<Element>() else { return };
        let card = press::closest(event, ".card");
        let is_in_card = card.is_some_and(|card| card.contains(Some(&drawing)));
        let is_blank = is_in_card && !press::is_target_within(event, OCCUPIED);
        let is_inert = drawing.matches("[inert] *").unwrap_or(false);

        let is_first = event.button() == 0 && !is_second_finger(event);
        if is_blank && is_first && !is_inert {
            let source =
                if self.is_in_challenge() { DragSource::Fixed } else { DragSource::Background };
            self.begin(event, source, Some(StageTarget::Thing(Selection::Network)));
        }
    }

    pub(super) fn press_simple(&self, event: &PointerEvent, start: Point) {
        let item = self.aimed_item(event, start);
        let source = match item {
            _ if self.is_cut_mode => DragSource::Background,
            Selection::Process(id) if !self.is_in_challenge() && !self.grips(id, start) => {
                DragSource::Background
            }
            Selection::Process(id) if self.offer(&item).drag.is_some() => DragSource::Process(id),
            Selection::Process(_) => DragSource::Fixed,
            // No challenge has a partition among its gestures.
            _ if self.is_in_challenge() => DragSource::Fixed,
            Selection::Message(_) => DragSource::Message,
            _ => DragSource::Background,
        };
        if let Selection::Process(id) = item {
            self.attention.set(Some(Attention::Press(id)));
        }
        self.begin(event, source, Some(StageTarget::Thing(item)));
        self.session.hold_clock(true);
    }

    /// Completes a press that has not become a drag.
    pub(super) fn release_simple(&self, drag: DragState) {
        let Some(StageTarget::Thing(item)) = drag.pressed else { return };
        if press::is_long() && self.has_menu(&item) {
            self.open_menu(item);
        } else if press::is_dragged() && matches!(drag.source, DragSource::Background) {
            self.advise(SHORT_LINE);
        } else {
            self.click_simple(item);
        }
    }

    pub(super) fn click_simple(&self, item: Selection) {
        let click = self.offer(&item).click;
        // A second click would restart the process that the first has crashed. Lies go round in a cycle.
        if press::is_repeated() && !matches!(click, Some(Click::Lie { .. })) {
            return;
        }

        match click {
            _ if self.session.state().selection.is_menu_open => {
                self.session.dispatch(SelectionAction::Deselect)
            }
            Some(click) => {
                // The message stays under the mouse, so its callout names the next version.
                if let Click::Lie { id, .. } = &click
                    && !media::has_coarse_pointer()
                {
                    self.aimed.set(Some(id.clone()));
                }
                self.carry_out(click, item);
            }
            None => {
                self.session.dispatch(SelectionAction::Deselect);
                if matches!(item, Selection::Process(_) | Selection::Message(_)) {
                    refuse_click(&self.session);
                }
            }
        }
    }

    pub fn carry_out(&self, click: Click, item: Selection) {
        match click {
            Click::Apply(action) | Click::Explain(action) => self.session.apply_actions(&[action]),
            Click::Defined { act, .. } => self.session.apply_action_text(act),
            Click::Lie { id, next, .. } => self.session.choose_lie(id, next),
            Click::Slow(id) => self.slow(id),
            Click::OverBudget => self.advise(OVER_BUDGET),
            Click::OpenMenu => self.session.select_and_pause(item),
        }
    }

    fn slow(&self, id: u32) {
        if let Some(drag) = self.picture.drag_to_edge(id) {
            self.session.apply_actions(&self.picture.drag_actions(drag));
        }
    }

    pub fn handle_context_menu(&self, event: &MouseEvent) {
        event.prevent_default();
        // A long press opens the menu at its release, before or after this event.
        let is_long_press = press::is_touching() || press::is_consumed();
        let item = self.aimed_item(event, self.point_of(event));
        if !is_long_press && !is_dragging(&self.drag) && self.has_menu(&item) {
            self.open_menu(item);
        }
    }

    /// True if a challenge is open. It has no menus and no shortcuts, but only its gestures.
    pub fn is_in_challenge(&self) -> bool {
        self.session.state().open_challenge().is_some()
    }

    /// True if a right click or a long press acts on an item. A challenge has no menus, but where a
    /// click crashes a process, this is the way to slow it without a drag.
    fn has_menu(&self, item: &Selection) -> bool {
        !self.is_in_challenge() || self.offer(item).drag.is_some()
    }

    fn open_menu(&self, item: Selection) {
        if self.drag.take().is_some() {
            press::consume();
        }
        self.let_go();
        match item {
            Selection::Process(id) if self.is_in_challenge() => self.slow(id),
            _ => self.session.select_and_pause(item),
        }
    }
}
