//! The facts about the open document that the ways of sharing need.

use crate::state::{Document, Shared, State};
use bivalent_wire::overlay::LaneView;
use bivalent_wire::{Lane, OrderView, Status, View};
use yew::prelude::*;

/// What is open and is given away: a run, an overlay or a history of operations.
#[derive(Clone, PartialEq)]
pub struct Given {
    pub title: AttrValue,
    /// The link of exactly what is shown: the fragment, `#` included.
    pub link: AttrValue,
    /// The properties: the name of each in conditions, its title, and how it stands.
    pub lanes: Vec<(String, String, Status)>,
    /// The run; nothing if it is something else.
    pub run: Option<Shared<View>>,
    /// Whether it has operations of clients.
    pub has_history: bool,
    /// The built-in scenario that it is, with what it belongs to: its page with a picture has that name.
    pub scenario: Option<String>,
}

impl Given {
    /// What is open, if anything is.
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
