//! The facts about the open document that the ways of sharing need.

use crate::history::HISTORY;
use crate::state::{Shared, State};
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
        let shared = |text: &str| AttrValue::from(text.to_owned());
        if let Some(view) = &state.view {
            let lane = |lane: &Lane| (lane.name.clone(), lane.title.clone(), lane.verdict);
            return Some(Self {
                title: shared(&view.title),
                link: shared(&view.link),
                lanes: view.lanes.iter().map(lane).collect(),
                run: Some(view.clone()),
                has_history: view.lanes.iter().any(|lane| lane.history.is_some()),
                scenario: view.scenario.as_ref().map(|it| format!("{}-{it}", view.protocol)),
            });
        }
        if let Some(lab) = &state.lab {
            let lane = |lane: &OrderView| (lane.name.clone(), lane.title.clone(), lane.status);
            return Some(Self {
                title: shared(&lab.title),
                link: shared(&lab.link),
                lanes: lab.lanes.iter().map(lane).collect(),
                run: None,
                has_history: true,
                scenario: lab.scenario.as_ref().map(|it| format!("{HISTORY}-{it}")),
            });
        }
        let view = &state.overlay.as_ref()?.view;
        let lane = |lane: &LaneView| (lane.name.clone(), lane.title.clone(), lane.status);
        Some(Self {
            title: shared(&view.title),
            link: shared(&view.link),
            lanes: view.lanes.iter().map(lane).collect(),
            run: None,
            has_history: false,
            scenario: None,
        })
    }
}
