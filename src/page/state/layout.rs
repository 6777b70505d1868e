//! The layout: the open dialog, the open panels, and presentation mode.

use crate::platform::browser;
use crate::texts;
use bivalent_wire::words::Phrase;

/// A modal dialog.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Dialog {
    Gallery,
    Lessons,
    Exercises,
    /// The table of which protocol tolerates which failure model.
    FaultTolerance,
    /// The same scenario under two protocols.
    SideBySide,
    /// The parameters of the scenario.
    Setup,
    Share,
    Help,
    Branches,
    RunUntil,
    /// The search for a counterexample.
    Search,
    /// The note on the current step.
    Note,
}

/// A view of a run that the user can open next to the network view.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Panel {
    /// The editor for a user's own protocol.
    Program,
    /// The space-time diagram.
    Diagram,
    Inspector,
    Events,
    /// The events that can happen next.
    Pending,
    /// Message counts by sender and receiver.
    Matrix,
    /// The replicated log.
    Log,
}

impl Panel {
    /// All panels, in the order of their tabs.
    pub const ALL: [Self; 7] = [
        Self::Program,
        Self::Diagram,
        Self::Inspector,
        Self::Events,
        Self::Pending,
        Self::Matrix,
        Self::Log,
    ];

    pub fn title(self) -> Phrase {
        match self {
            Self::Program => texts::PROGRAM_EDITOR_TITLE,
            Self::Diagram => texts::DIAGRAM_SHORT_TITLE,
            Self::Inspector => texts::INSPECTOR_TITLE,
            Self::Events => texts::EVENTS_TITLE,
            Self::Pending => texts::NEXT_EVENTS_TITLE,
            Self::Matrix => texts::MESSAGES_TITLE,
            Self::Log => texts::REPLICATED_LOG_TITLE,
        }
    }

    /// Returns true if the wide layout shows the panel in the tabbed pane.
    pub fn is_tabbed(self) -> bool {
        !matches!(self, Self::Program | Self::Diagram | Self::Inspector)
    }
}

/// An area of the wide layout: the network view (`Stage`), which is always shown, or a panel around
/// it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pane {
    Stage,
    Diagram,
    Inspector,
    /// The tabbed panel.
    Tabs,
}

impl Pane {
    /// The panes that the user can open and close.
    pub const CLOSABLE: [Self; 3] = [Self::Diagram, Self::Inspector, Self::Tabs];

    /// Returns the pane's name as used in the style sheet and in `localStorage`.
    pub fn name(self) -> &'static str {
        match self {
            Self::Stage => "stage",
            Self::Diagram => "diagram",
            Self::Inspector => "inspector",
            Self::Tabs => "tabs",
        }
    }
}

/// The storage key of the list of open panels.
const PANELS_KEY: &str = "bivalent.panels";

/// The visible dialogs, panels and panes.
#[derive(Clone, Debug, PartialEq)]
pub struct LayoutState {
    /// The open dialog. At most one of `dialog` and `drawer` is set.
    pub dialog: Option<Dialog>,
    /// The panel that is open below the network view, on a narrow screen or beside a lesson.
    pub drawer: Option<Panel>,
    /// The active panel of the tabbed pane.
    pub tab: Panel,
    /// The panes that are open in the wide layout.
    pub panes: Vec<Pane>,
    /// The maximized pane, if any. In presentation mode it is the network view.
    pub maximized: Option<Pane>,
    /// True if the screen is blanked in presentation mode.
    pub is_blacked_out: bool,
}

/// A change of the [`LayoutState`].
pub enum LayoutAction {
    OpenDialog(Dialog),
    OpenDrawer(Panel),
    /// Opens a panel in the drawer, or closes it if it is open.
    ToggleDrawer(Panel),
    /// Closes the dialog or the drawer.
    Close,
    /// Opens the tabbed pane at this panel.
    ShowTab(Panel),
    /// Opens (true) or closes (false) a pane of the wide layout.
    ShowPane(Pane, bool),
    /// Maximizes a pane. `None` restores all panes.
    Maximize(Option<Pane>),
    /// Blanks or restores the screen in presentation mode.
    Blackout(bool),
}

impl LayoutAction {
    /// Returns true if the action also closes the context menu.
    pub(super) fn closes_menu(&self) -> bool {
        matches!(
            self,
            Self::OpenDialog(_) | Self::OpenDrawer(_) | Self::ToggleDrawer(_) | Self::Maximize(_)
        )
    }
}

impl LayoutState {
    /// Creates the layout in which the panes with these space-separated names are open.
    fn with_panes(names: &str) -> Self {
        let is_open = |pane: &Pane| names.split(' ').any(|name| name == pane.name());
        let panes = Pane::CLOSABLE.into_iter().filter(is_open).collect();
        Self {
            dialog: None,
            drawer: None,
            tab: Panel::Events,
            panes,
            maximized: None,
            is_blacked_out: false,
        }
    }

    /// Creates the initial layout, with the panes that were open on the last visit.
    pub(super) fn load() -> Self {
        Self::with_panes(&browser::load_local(PANELS_KEY).unwrap_or_default())
    }

    /// Saves the list of open panes in `localStorage`.
    pub fn save_open_panes(&self) {
        let names: Vec<&str> = self.panes.iter().map(|pane| pane.name()).collect();
        browser::save_local(PANELS_KEY, &names.join(" "));
    }

    pub fn has_dialog_or_drawer(&self) -> bool {
        self.dialog.is_some() || self.drawer.is_some()
    }

    /// Returns true in presentation mode, in which the network view fills the screen.
    pub fn is_presenting(&self) -> bool {
        self.maximized == Some(Pane::Stage)
    }

    /// Closes the dialog or the drawer, and restores a maximized pane.
    pub(super) fn reset_dialogs_and_maximized(&mut self) {
        self.open(None, None);
        self.maximized = None;
    }

    pub(super) fn apply(&mut self, action: LayoutAction) {
        match action {
            LayoutAction::OpenDialog(dialog) => self.open(Some(dialog), None),
            LayoutAction::OpenDrawer(panel) => self.open(None, Some(panel)),
            LayoutAction::ToggleDrawer(panel) => {
                self.open(None, (self.drawer != Some(panel)).then_some(panel));
            }
            LayoutAction::Close => self.open(None, None),
            LayoutAction::ShowTab(panel) => {
                self.tab = panel;
                self.show_pane(Pane::Tabs, true);
            }
            LayoutAction::ShowPane(pane, is_open) => self.show_pane(pane, is_open),
            LayoutAction::Maximize(pane) => {
                self.maximized = pane;
                self.is_blacked_out = false;
            }
            LayoutAction::Blackout(is_black) => self.is_blacked_out = is_black,
        }
    }

    fn open(&mut self, dialog: Option<Dialog>, drawer: Option<Panel>) {
        self.dialog = dialog;
        self.drawer = drawer;
    }

    fn show_pane(&mut self, pane: Pane, is_open: bool) {
        self.panes.retain(|other| *other != pane);
        self.panes.extend(is_open.then_some(pane));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn dialog_and_drawer_replace_each_other() {
        let mut layout = LayoutState::with_panes("");
        let mut after = |action| {
            layout.apply(action);
            (layout.dialog, layout.drawer)
        };
        assert_eq!(after(LayoutAction::OpenDrawer(Panel::Log)), (None, Some(Panel::Log)));
        assert_eq!(after(LayoutAction::OpenDialog(Dialog::Help)), (Some(Dialog::Help), None));
        assert_eq!(after(LayoutAction::ToggleDrawer(Panel::Log)), (None, Some(Panel::Log)));
        assert_eq!(after(LayoutAction::ToggleDrawer(Panel::Log)), (None, None));
    }

    #[test]
    fn stored_panes_are_restored_and_unknown_names_ignored() {
        let layout = LayoutState::with_panes("tabs nonsense diagram");
        assert_eq!(layout.panes, [Pane::Diagram, Pane::Tabs]);
    }
}
