//! The selection, the hovered step and the highlighted property.

use bivalent_draw::{LieChoice, Point, Selection};
use bivalent_wire::intervention::{Action, MessageId, ProcessId};
use bivalent_wire::{ProcessStatus, PropertyStatus, RunView};
use std::collections::BTreeMap;

/// A highlighted property, with the steps that prove its verdict. The highlight persists while the
/// user moves through the run.
#[derive(Clone, Debug, PartialEq)]
pub struct PropertyHighlight {
    pub property: String,
    /// The steps that prove the verdict.
    pub witness: Vec<u32>,
    /// True if those steps prove a failure. Only then do the pictures draw red rings around them.
    pub is_failure: bool,
    /// True if the explanation of the verdict is expanded too.
    pub is_expanded: bool,
}

impl PropertyHighlight {
    pub fn new(property: &PropertyStatus, is_expanded: bool) -> Self {
        Self {
            property: property.name.clone(),
            witness: property.witness.clone(),
            is_failure: property.verdict.is_failure(),
            is_expanded,
        }
    }
}

/// The parts of the run that the user has selected or highlighted.
#[derive(Clone, Default, PartialEq)]
pub struct SelectionState {
    /// The selected process, message or other item.
    pub selected: Option<Selection>,
    /// True if the menu of the selected item is open.
    pub is_menu_open: bool,
    /// The point of the window at which the menu was opened, unless that is in the network view.
    pub menu_anchor: Option<Point>,
    /// The step that is hovered or focused.
    pub hovered_step: Option<u32>,
    /// The property whose supporting events are highlighted.
    pub highlight: Option<PropertyHighlight>,
    /// The processes and messages that the user has crashed or dropped, until the engine answers.
    pub pending_effects: Vec<Selection>,
    /// The messages, by ID, that the user has changed or withheld, but not sent yet.
    pub lies: BTreeMap<String, LieChoice>,
}

/// A change of the [`SelectionState`].
#[derive(Clone)]
pub enum SelectionAction {
    /// Selects an item and opens its menu in the network view.
    Select(Selection),
    /// Selects an item and opens its menu at a point of the window.
    SelectAt(Selection, Point),
    /// Selects another item, whose menu takes the place of the open one.
    Switch(Selection),
    /// Selects an item without opening its menu.
    Inspect(Selection),
    CloseMenu,
    Deselect,
    /// Sets or clears the hovered or focused step.
    HoverStep(Option<u32>),
    /// Highlights the steps that prove a property's verdict, or clears the highlight if that
    /// property is already expanded.
    ToggleHighlight(PropertyHighlight),
    /// Sets or clears the highlighted property.
    SetHighlight(Option<PropertyHighlight>),
    /// Shows a process as crashed, or a message as dropped.
    ShowEffect(Selection),
    ClearEffects,
    /// Chooses a version of the message with this ID.
    ChooseLie(String, LieChoice),
    ForgetLies,
}

impl SelectionState {
    pub(super) fn apply(&mut self, action: SelectionAction) {
        match action {
            SelectionAction::Select(thing) => self.select(thing, None),
            SelectionAction::SelectAt(thing, at) => self.select(thing, Some(at)),
            SelectionAction::Switch(thing) => self.select(thing, self.menu_anchor),
            SelectionAction::Inspect(thing) => {
                (self.selected, self.is_menu_open) = (Some(thing), false)
            }
            SelectionAction::CloseMenu => self.is_menu_open = false,
            SelectionAction::Deselect => (self.selected, self.is_menu_open) = (None, false),
            SelectionAction::HoverStep(step) => self.hovered_step = step,
            SelectionAction::ToggleHighlight(highlight) => self.toggle_highlight(highlight),
            SelectionAction::SetHighlight(highlight) => self.highlight = highlight,
            SelectionAction::ShowEffect(thing) => self.pending_effects.push(thing),
            SelectionAction::ClearEffects => self.pending_effects.clear(),
            SelectionAction::ChooseLie(id, LieChoice::AsSent) => {
                self.lies.remove(&id);
            }
            SelectionAction::ChooseLie(id, choice) => {
                self.lies.insert(id, choice);
            }
            SelectionAction::ForgetLies => self.lies.clear(),
        }
    }

    pub fn is_menu_in_network(&self) -> bool {
        self.is_menu_open && self.menu_anchor.is_none()
    }

    fn select(&mut self, thing: Selection, anchor: Option<Point>) {
        self.menu_anchor = anchor;
        self.is_menu_open = thing.has_menu();
        self.selected = Some(thing);
    }

    fn toggle_highlight(&mut self, highlight: PropertyHighlight) {
        let expanded = self.highlight.as_ref().filter(|before| before.is_expanded);
        let again = expanded.is_some_and(|before| before.property == highlight.property);
        self.highlight = (!again).then_some(highlight);
    }
}

/// Returns the action of a click on the simple screen: it crashes, restarts or resumes a process,
/// or drops a message.
pub fn direct_action(view: &RunView, thing: &Selection) -> Option<Action> {
    match thing {
        Selection::Message(id) => MessageId::parse(id).map(Action::Drop),
        &Selection::Process(id) => Some(match view.process(id)?.status {
            ProcessStatus::Up => Action::Crash(ProcessId(id)),
            ProcessStatus::Paused => Action::Resume(ProcessId(id)),
            ProcessStatus::Crashed | ProcessStatus::Stopped => Action::Recover(ProcessId(id), None),
        }),
        _ => None,
    }
}
