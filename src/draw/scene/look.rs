//! The surroundings of a picture, which decide how much it shows.

use bivalent_wire::presentation::ViewKind;

/// The kind of screen that a picture is on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Surface {
    /// The simple screen, an embed or a figure, whose sentence gives the details.
    Card,
    /// The card of a lesson or an exercise, whose task may need a leader's indices.
    Lesson,
    Workbench,
}

/// The surroundings of a network or a grid. It has no default, so that the page and the recorder
/// must both describe theirs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Look {
    pub surface: Surface,
    /// True if the card has two pictures, even if a phone shows one at a time.
    pub has_second_picture: bool,
    /// True in a panel of a comparison, which has no key, and names only what it is about.
    pub is_panel: bool,
    /// True if the grid of the replicated log is in view, so that the network need not repeat it.
    pub has_log_grid: bool,
    /// True if an overlay's route is in view, which also lists the changes of a repair.
    pub has_route: bool,
    /// True if the phases are in view, which count the votes and label a lost message.
    pub has_phases: bool,
}

impl Look {
    /// Describes a surface on which these pictures are in view.
    pub fn new(surface: Surface, shown: &[ViewKind]) -> Self {
        Self {
            surface,
            is_panel: false,
            has_second_picture: shown.len() > 1,
            has_log_grid: shown.contains(&ViewKind::Log),
            has_route: shown.contains(&ViewKind::Route),
            has_phases: shown.contains(&ViewKind::Phases),
        }
    }

    /// True if a picture must explain itself, as a grid does with its key.
    pub fn has_details(self) -> bool {
        let stands_alone = self.surface == Surface::Card && !self.has_second_picture;
        stands_alone || self.surface == Surface::Workbench
    }
}
