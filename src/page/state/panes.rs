//! The views of a run, and their assignment to the two panes.

use super::PageState;
use bivalent_draw::id_space_of;
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::words::Language;
use bivalent_wire::{LessonSection, RunView, say};

/// The views that can be tabs, in their order. The reference has a tab only after the user has
/// opened it.
const TABS: [ViewKind; 17] = [
    ViewKind::Game,
    ViewKind::Program,
    ViewKind::Curve,
    ViewKind::Phases,
    ViewKind::Network,
    ViewKind::Diagram,
    ViewKind::Quorums,
    ViewKind::Grid,
    ViewKind::Log,
    ViewKind::History,
    ViewKind::Route,
    ViewKind::Processes,
    ViewKind::Inspector,
    ViewKind::Events,
    ViewKind::Pending,
    ViewKind::Matrix,
    ViewKind::Reference,
];

/// The views that are listed in a menu, and have a tab only while they are open.
const FOLDED: [ViewKind; 3] = [ViewKind::Processes, ViewKind::Pending, ViewKind::Matrix];

pub fn tab_title(tab: ViewKind, view: &RunView, language: Language) -> String {
    match (tab, id_space_of(view), &view.grid) {
        (ViewKind::Network, Some(space), _) if space.is_tree => say!(language, "Tree", "二叉树"),
        (ViewKind::Network, Some(_), _) => say!(language, "Ring", "环"),
        (ViewKind::Route, Some(space), _)
            if space.hierarchy.is_some() && space.lookup.is_none() =>
        {
            say!(language, "Spread", "传播")
        }
        (ViewKind::Grid, _, Some(grid)) => grid.title.clone(),
        _ => tab.title().say(language).to_owned(),
    }
}

/// Identifies the route, membership event or violation that an overlay's route view shows, if any.
pub fn route_subject(view: &RunView) -> Option<(u32, u32)> {
    let space = id_space_of(view)?;
    let route = space.shown_route().first().map(|hop| hop.from).zip(space.destination());
    let node = space.spread.as_ref().map(|spread| spread.subject).or(space.cited.first().copied());
    route.or(node.map(|node| (node, 0)))
}

/// The tabs of a pane.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PaneTabs {
    pub panels: Vec<ViewKind>,
    pub active: ViewKind,
    /// The views in the menu beside the tabs.
    pub folded: Vec<ViewKind>,
}

impl PageState {
    /// Returns the workbench's panes. A tab that the user chose overrides the view of a stop.
    pub fn panes(&self, view: &RunView, is_narrow: bool) -> (Option<PaneTabs>, Option<PaneTabs>) {
        let is_tabbed = !self.layout.is_side_by_side || is_narrow;
        arrange(view, is_tabbed, &[&self.suggested_views()[..], &self.layout.chosen].concat())
    }
}

/// Distributes a run's views over the two panes. If `is_tabbed`, the network and the diagram are
/// tabs of the first pane. `chosen` lists the tabs that the user opened, the latest last. The second
/// pane is `None` if the first needs the whole width.
fn arrange(
    view: &RunView,
    is_tabbed: bool,
    chosen: &[ViewKind],
) -> (Option<PaneTabs>, Option<PaneTabs>) {
    let (first, second) = view.opens;
    let is_empty = second == ViewKind::Route && route_subject(view).is_none();
    let second = if is_empty { ViewKind::Inspector } else { second };
    let is_first = |panel: ViewKind| match panel {
        _ if is_tabbed && (view.by_hand || view.opens == (ViewKind::Diagram, ViewKind::Events)) => {
            true
        }
        ViewKind::Game | ViewKind::Program | ViewKind::Curve | ViewKind::Phases => true,
        ViewKind::Grid => first == ViewKind::Grid,
        ViewKind::Network => second != ViewKind::Network,
        ViewKind::Diagram if second == ViewKind::Network => {
            matches!(first, ViewKind::Curve | ViewKind::Game) || !is_tabbed
        }
        ViewKind::Diagram => is_tabbed,
        _ => false,
    };
    let beside = if is_tabbed || second == ViewKind::Network { second } else { ViewKind::Diagram };
    let pane = |wants_first: bool, usual: ViewKind| {
        let belongs = |panel: &ViewKind| {
            panel.has_tab(view)
                && is_first(*panel) == wants_first
                && (*panel != ViewKind::Reference || chosen.contains(panel))
        };
        let active = chosen.iter().rev().chain([&usual]).chain(&TABS).copied().find(belongs)?;
        let has_tab = |panel: &ViewKind| *panel == active || !FOLDED.contains(panel);
        let (panels, folded) = TABS.into_iter().filter(belongs).partition(has_tab);
        Some(PaneTabs { panels, active, folded })
    };
    let main = if is_tabbed || second == ViewKind::Network { first } else { ViewKind::Network };
    (pane(true, main), pane(false, beside))
}

/// True if the view is drawn, and not a list or a table.
pub fn is_picture(kind: ViewKind) -> bool {
    use ViewKind::{Events, Inspector, Matrix, Pending, Processes, Reference};
    !matches!(kind, Events | Inspector | Matrix | Pending | Processes | Reference)
}

/// Returns the tabs of a lesson's section: its picture, the network, and the views that it names.
/// A task is done in the network, unless the section names another view.
pub fn lesson_tabs(view: &RunView, section: &LessonSection, chosen: &[ViewKind]) -> PaneTabs {
    use ViewKind::{Game, Network, Program};
    let (first, second) = view.opens;
    let acts_in_network = section.is_hands_on() && !matches!(first, Game | Program);
    let is_only_task = acts_in_network && section.prediction.is_none();
    let named = section.focus.view.filter(|kind| kind.has_tab(view));
    let main = named.unwrap_or(if is_only_task { Network } else { first });
    let own = [first, second].into_iter().find(|kind| *kind != Network && is_picture(*kind));
    let active = chosen.iter().copied().rfind(|kind| kind.has_tab(view)).unwrap_or(main);
    let wanted = [main, Network].into_iter().chain(own.filter(|_| main == Network));
    let mut panels = Vec::new();
    for kind in wanted.chain(section.tabs.iter().copied()).chain([active]) {
        if kind.has_tab(view) && !panels.contains(&kind) {
            panels.push(kind);
        }
    }
    let folded =
        TABS.into_iter().filter(|kind| kind.has_tab(view) && !panels.contains(kind)).collect();
    PaneTabs { panels, active, folded }
}

#[cfg(test)]
mod tests {
    use super::ViewKind::{
        Diagram, Events, Inspector, Log, Matrix, Network, Pending, Processes, Program,
    };
    use super::*;

    const TABBED: bool = true;
    const SIDE_BY_SIDE: bool = false;

    fn active(view: &RunView, is_tabbed: bool, chosen: &[ViewKind]) -> [Option<ViewKind>; 2] {
        let (first, second) = arrange(view, is_tabbed, chosen);
        [first, second].map(|pane| pane.map(|pane| pane.active))
    }

    fn opening(first: ViewKind, second: ViewKind) -> RunView {
        RunView { opens: (first, second), ..RunView::default() }
    }

    #[test]
    fn each_pane_shows_its_latest_choice_or_the_hint() {
        let mut view = opening(ViewKind::Network, ViewKind::Log);
        assert_eq!(active(&view, TABBED, &[]), [Some(Network), Some(Processes)]);
        view.log = Some(Default::default());
        assert_eq!(active(&view, TABBED, &[]), [Some(Network), Some(Log)]);
        assert_eq!(active(&view, TABBED, &[Log, Events, Diagram]), [Some(Diagram), Some(Events)]);
        assert_eq!(active(&view, SIDE_BY_SIDE, &[]), [Some(Network), Some(Diagram)]);
    }

    #[test]
    fn folded_view_has_a_tab_only_while_it_is_open() {
        let view = RunView { log: Some(Default::default()), ..opening(Network, Log) };
        let second = |chosen: &[ViewKind]| arrange(&view, TABBED, chosen).1.expect("a pane");
        assert_eq!(second(&[]).panels, [Log, Inspector, Events]);
        assert_eq!(second(&[]).folded, [Pending, Matrix]);
        assert_eq!(second(&[Matrix]).panels, [Log, Inspector, Events, Matrix]);
        assert_eq!(second(&[Matrix, Log]), second(&[]));
    }

    #[test]
    fn lesson_opens_its_picture_and_a_task_opens_the_network() {
        let view = opening(Diagram, Events);
        let mut section = LessonSection { tabs: vec![Matrix], ..LessonSection::default() };
        assert_eq!(lesson_tabs(&view, &section, &[]).panels, [Diagram, Network, Matrix]);
        section.task = Some(Default::default());
        assert_eq!(lesson_tabs(&view, &section, &[]).active, Network);
        let tabs = lesson_tabs(&view, &section, &[Events]);
        assert_eq!((tabs.panels, tabs.active), (vec![Network, Diagram, Matrix, Events], Events));
    }

    #[test]
    fn hand_drawn_diagram_takes_the_whole_width() {
        let view = RunView { by_hand: true, ..opening(ViewKind::Diagram, ViewKind::Events) };
        assert_eq!(active(&view, TABBED, &[]), [Some(Diagram), None]);
        assert_eq!(active(&view, TABBED, &[Events]), [Some(Events), None]);
    }

    #[test]
    fn program_opens_beside_the_network() {
        let program = Some(Default::default());
        let view = RunView { program, ..opening(ViewKind::Program, ViewKind::Network) };
        assert_eq!(active(&view, TABBED, &[Diagram]), [Some(Program), Some(Diagram)]);
    }
}
