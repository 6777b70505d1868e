//! The selection, the hovered step and the highlighted witness.

use bivalent_draw::Thing;

/// A lane whose proof is lit, wherever in the run the reader goes to look at it.
#[derive(Clone, Debug, PartialEq)]
pub struct Lit {
    pub lane: String,
    /// The steps that prove its verdict.
    pub witness: Vec<u32>,
    /// Whether the reason is read as well, which takes room.
    pub told: bool,
}

/// The parts of the run that the user has selected or highlighted.
#[derive(Clone, Default, PartialEq)]
pub struct SelectionState {
    /// The process or message that was chosen.
    pub chosen: Option<Thing>,
    /// Whether the menu of what was chosen is open.
    pub menu: bool,
    /// The step under the pointer or the focus.
    pub pointed: Option<u32>,
    /// The lane whose witness is lit.
    pub lit: Option<Lit>,
}

/// A change of the [`SelectionState`].
pub enum SelectionAction {
    /// Something was chosen, and its menu is to be shown.
    Choose(Thing),
    /// Something was chosen to be looked at, without its menu.
    Inspect(Thing),
    /// The menu is to be closed.
    CloseMenu,
    /// Nothing is chosen any more.
    Unchoose,
    /// The pointer or the focus is at a step, or at none.
    Point(Option<u32>),
    /// A lane's witness is to be lit; a second time, to be put out.
    Light(Lit),
    /// The reason of a lane is to be open, or that of none.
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
