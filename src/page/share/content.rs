//! The facts about the open document that the ways of sharing need.

use crate::state::{Document, Shared, State};
use bivalent_wire::overlay::LaneView;
use bivalent_wire::{Lane, OrderView, Status, View};
use yew::prelude::*;

/// The run, overlay or history that is being shared.
#[derive(Clone, PartialEq)]
pub struct Given {
    pub title: AttrValue,
    /// The link of the current state: a URL fragment including `#`.
    pub link: AttrValue,
    /// Each property's identifier, title and verdict.
    pub lanes: Vec<(String, String, Status)>,
    /// The run, or `None` for an overlay or history.
    pub run: Option<Shared<View>>,
    /// True if it has a history of client operations.
    pub has_history: bool,
    /// The built-in scenario as `protocol-scenario`, which is the name of its link-preview page.
    pub scenario: Option<String>,
}

impl Given {
    /// Describes the open document, if any.
    pub fn of(state: &State) -> Option<Self> {
        let document = state.document.as_ref()?;
        let (lanes, has_history) = match document {
            Document::Run(view) => {
                let lane = |lane: &Lane| (lane.name.clone(), lane.title.clone(), lane.verdict);
                let has_history = view.lanes.iter().any(|lane| lane.history.is_some());
                (view.lanes.iter().map(lane).collect(), has_history)
            }
            Document::Overlay(overlay) => {
                let lane = |lane: &LaneView| (lane.name.clone(), lane.title.clone(), lane.status);
                (overlay.view.lanes.iter().map(lane).collect(), false)
            }
            Document::History(view) => {
                let lane = |lane: &OrderView| (lane.name.clone(), lane.title.clone(), lane.status);
                (view.lanes.iter().map(lane).collect(), true)
            }
        };
        Some(Self {
            title: document.title().to_owned().into(),
            link: document.link().clone().into(),
            lanes,
            run: state.view().cloned(),
            has_history,
            scenario: document.scenario().map(|name| format!("{}-{name}", document.protocol())),
        })
    }
}
