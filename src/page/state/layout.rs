//! The layout: the open dialog or menu, the panes, and presentation mode.

use crate::platform::storage;
use bivalent_wire::presentation::ViewKind;

/// A modal dialog, or a menu. One is open at a time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Dialog {
    Menu(Menu),
    Gallery,
    Lessons,
    Exercises,
    /// The algorithm's rules, in a lesson or an exercise.
    Rules,
    /// The history of the field.
    Papers,
    /// The table of which protocol tolerates which failure model.
    FaultTolerance,
    /// The same scenario under two protocols.
    SideBySide,
    /// The parameters of the scenario.
    Setup,
    /// The nodes and keys of one's own small overlay.
    Network,
    Share,
    /// *Share* for the page of a case, to which closing it returns. The editor shows it.
    ShareCase,
    OpenFile,
    /// A table that could not be opened, for correction.
    Correction,
    /// The progress of a file that takes long to open.
    Opening,
    Help,
    Branches,
    RunUntil,
    /// The note on the current step.
    Note,
}

/// One of the algorithm's lists, or the header's other tools.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Menu {
    Lessons,
    Scenarios,
    /// The list of scenarios, with only those that show a bug.
    Bugs,
    /// The challenges, and then the exercises.
    Challenges,
    More,
}

/// One of the two panes that show the views of the open document.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pane {
    First,
    Second,
}

impl Pane {
    /// Returns the pane's name in the style sheet.
    pub fn name(self) -> &'static str {
        match self {
            Self::First => "first",
            Self::Second => "second",
        }
    }
}

/// The storage key of the space-separated views that are shown in addition to the network.
const PANELS_KEY: &str = "bivalent.panels";
/// The entry of that list that shows two pictures side by side. Other entries are ignored.
const SIDE_BY_SIDE: &str = "diagram";
/// The storage key of the visitor's choice to show the rules beside the picture.
const RULES_KEY: &str = "bivalent.rules";

/// The playback that *Share* has interrupted, to go to the end of the run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BeforeShare {
    /// The step that was on the screen.
    pub step: u32,
    pub was_playing: bool,
}

/// The visible dialog, tabs and panes.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct LayoutState {
    pub dialog: Option<Dialog>,
    /// Where the run returns to, if the open *Share* has gone to its end.
    pub before_share: Option<BeforeShare>,
    /// True if the side panel covers the panes as a bottom sheet. Only the narrow layout uses it.
    pub is_side_expanded: bool,
    /// The panels that the user has opened, the latest last.
    pub chosen: Vec<ViewKind>,
    /// True if the network and the diagram are shown at the same time.
    pub is_side_by_side: bool,
    /// The maximized pane, if any.
    pub maximized: Option<Pane>,
    is_presenting: bool,
    /// True if the screen is blanked in presentation mode.
    pub is_blacked_out: bool,
    /// True if the next drag in the network view draws a partition, wherever it starts.
    pub is_drawing_partition: bool,
    /// True if the rules stand beside the pictures in the wide layout.
    pub shows_rules_column: bool,
    /// True if the rules take the picture's place in the narrow layout. This choice is not
    /// remembered.
    pub shows_rules_tab: bool,
}

/// A change of the [`LayoutState`].
#[derive(Clone)]
pub enum LayoutAction {
    OpenDialog(Dialog),
    /// Opens *Share*, for which the run may have left its step.
    OpenShare(Option<BeforeShare>),
    /// Closes the dialog and the bottom sheet.
    Close,
    /// Closes them too, and restores both panes.
    Uncover,
    /// Opens the side panel as a bottom sheet in the narrow layout.
    ExpandSide,
    /// Selects a panel's tab, in whichever pane has it.
    ShowPanel(ViewKind),
    /// Forgets the tabs that the user has selected.
    ResetPanels,
    /// Shows two pictures side by side (true), or as tabs of one pane (false).
    SideBySide(bool),
    /// Maximizes a pane. `None` restores both. Either ends presentation mode.
    Maximize(Option<Pane>),
    /// Enters presentation mode.
    Present,
    /// Blanks or restores the screen in presentation mode.
    Blackout(bool),
    /// Starts or stops drawing a partition in the network view.
    DrawPartition(bool),
    /// Opens or closes the rules beside the card's pictures.
    RulesColumn(bool),
    /// Shows the rules (true) or a picture (false) in the narrow layout.
    RulesTab(bool),
}

impl LayoutAction {
    /// Returns true if the action also closes the context menu.
    pub(super) fn closes_menu(&self) -> bool {
        !matches!(self, Self::Close | Self::Blackout(_) | Self::DrawPartition(false))
    }
}

impl LayoutState {
    /// Creates the layout from the stored list of views.
    fn with_stored_views(names: &str) -> Self {
        let is_side_by_side = names.split(' ').any(|name| name == SIDE_BY_SIDE);
        Self { is_side_by_side, ..Self::default() }
    }

    /// Creates the initial layout, as it was on the last visit.
    pub(super) fn load() -> Self {
        let views = storage::load_local(PANELS_KEY).unwrap_or_default();
        let shows_rules_column =
            storage::load_local(RULES_KEY).is_some_and(|saved| saved == "open");
        Self { shows_rules_column, ..Self::with_stored_views(&views) }
    }

    /// Saves in `localStorage` whether two pictures are shown side by side.
    pub fn save_side_by_side(is_side_by_side: bool) {
        storage::save_local(PANELS_KEY, if is_side_by_side { SIDE_BY_SIDE } else { "" });
    }

    /// Saves in `localStorage` whether the rules stand beside the pictures.
    pub fn save_rules_column(is_open: bool) {
        storage::save_local(RULES_KEY, if is_open { "open" } else { "closed" });
    }

    /// Returns true in presentation mode, in which the card fills the screen.
    pub fn is_presenting(&self) -> bool {
        self.is_presenting
    }

    /// Returns the open menu, if any.
    pub fn menu(&self) -> Option<Menu> {
        match self.dialog {
            Some(Dialog::Menu(menu)) => Some(menu),
            _ => None,
        }
    }

    /// True if the list of scenarios is open.
    pub fn lists_scenarios(&self) -> bool {
        matches!(self.menu(), Some(Menu::Scenarios | Menu::Bugs))
    }

    pub(super) fn apply(&mut self, action: LayoutAction) {
        match action {
            LayoutAction::OpenDialog(dialog) => {
                (self.dialog, self.before_share) = (Some(dialog), None);
            }
            LayoutAction::OpenShare(before) => {
                (self.dialog, self.before_share) = (Some(Dialog::Share), before);
            }
            LayoutAction::Close => {
                (self.dialog, self.before_share, self.is_side_expanded) = (None, None, false);
            }
            LayoutAction::Uncover => {
                self.apply(LayoutAction::Close);
                self.apply(LayoutAction::Maximize(None));
            }
            LayoutAction::ExpandSide => self.is_side_expanded = true,
            LayoutAction::ShowPanel(panel) => self.show_panel(panel),
            LayoutAction::ResetPanels => self.chosen.clear(),
            LayoutAction::SideBySide(is_on) => {
                self.is_side_by_side = is_on;
                self.chosen.clear();
            }
            LayoutAction::Maximize(pane) => {
                self.maximized = pane;
                (self.is_presenting, self.is_blacked_out) = (false, false);
            }
            LayoutAction::Present => (self.maximized, self.is_presenting) = (None, true),
            LayoutAction::Blackout(is_black) => self.is_blacked_out = is_black,
            LayoutAction::DrawPartition(is_on) => self.is_drawing_partition = is_on,
            LayoutAction::RulesColumn(is_open) => self.shows_rules_column = is_open,
            LayoutAction::RulesTab(is_open) => self.shows_rules_tab = is_open,
        }
    }

    pub(super) fn show_panel(&mut self, panel: ViewKind) {
        self.shows_rules_tab = false;
        self.chosen.retain(|other| *other != panel);
        self.chosen.push(panel);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn stored_diagram_is_restored_and_other_names_are_ignored() {
        assert!(LayoutState::with_stored_views("tabs nonsense diagram").is_side_by_side);
        assert!(!LayoutState::with_stored_views("inspector tabs").is_side_by_side);
    }
}
