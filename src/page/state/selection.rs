//! The selection, the hovered step and the highlighted witness.

use bivalent_draw::Thing;

/// A property whose witness is highlighted. The highlight persists while the user moves through the
/// run.
#[derive(Clone, Debug, PartialEq)]
pub struct Lit {
    pub lane: String,
    /// The steps that prove the verdict.
    pub witness: Vec<u32>,
    /// True if the explanation of the verdict is expanded too.
    pub told: bool,
}

/// The parts of the run that the user has selected or highlighted.
#[derive(Clone, Default, PartialEq)]
pub struct SelectionState {
    /// The selected process, message or other item.
    pub chosen: Option<Thing>,
    /// True if the menu of the selected item is open.
    pub menu: bool,
    /// The step that is hovered or focused.
    pub pointed: Option<u32>,
    /// The property whose witness is highlighted.
    pub lit: Option<Lit>,
}

/// A change of the [`SelectionState`].
pub enum SelectionAction {
    /// Selects an item and opens its menu.
    Choose(Thing),
    /// Selects an item without opening its menu.
    Inspect(Thing),
    CloseMenu,
    Unchoose,
    /// Sets or clears the hovered or focused step.
    Point(Option<u32>),
    /// Highlights a property's witness, or clears the highlight if that property is already
    /// expanded.
    Light(Lit),
    /// Sets or clears the highlighted property.
    Explain(Option<Lit>),
}

impl SelectionState {
    pub(super) fn apply(&mut self, action: SelectionAction) {
        match action {
            SelectionAction::Choose(thing) => self.choose(thing),
            SelectionAction::Inspect(thing) => (self.chosen, self.menu) = (Some(thing), false),
            SelectionAction::CloseMenu => self.menu = false,
            SelectionAction::Unchoose => (self.chosen, self.menu) = (None, false),
            SelectionAction::Point(step) => self.pointed = step,
            SelectionAction::Light(lit) => self.light(lit),
            SelectionAction::Explain(lit) => self.lit = lit,
        }
    }

    fn choose(&mut self, thing: Thing) {
        self.menu = thing.has_menu();
        self.chosen = Some(thing);
    }

    fn light(&mut self, lit: Lit) {
        let again = self.lit.as_ref().is_some_and(|before| before.told && before.lane == lit.lane);
        self.lit = (!again).then_some(lit);
    }
}
