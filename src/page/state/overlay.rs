//! The page's state of an overlay network.

use bivalent_wire::IdentityRc;
use bivalent_wire::overlays::node_names::NodeNames;
use bivalent_wire::overlays::overlay::{
    JobProgressView, NodePositionsView, NodeView, OverlayAnswer, OverlayStatsView, OverlayView,
};

/// The latest data received about the open overlay network.
#[derive(Clone, PartialEq)]
pub struct OverlayState {
    /// The overlay network's main view, without node positions, node details and comparisons.
    pub view: IdentityRc<OverlayView>,
    /// The identifiers and positions of all nodes, once received.
    pub outline: Option<IdentityRc<NodePositionsView>>,
    /// The most recently inspected node.
    pub node: Option<IdentityRc<NodeView>>,
    /// The comparison with other overlay networks, if one was requested.
    pub comparison: Option<IdentityRc<OverlayComparison>>,
}

/// Measurements of several overlay networks of equal size, for comparison.
pub struct OverlayComparison {
    /// The progress of the computation, or `None` once it is done.
    pub work: Option<JobProgressView>,
    /// The number of nodes in each overlay network.
    pub nodes: u32,
    pub overlays: Vec<OverlayStatsView>,
}

impl OverlayState {
    /// Returns the overlay network's state after applying the worker's response, or `None` until a
    /// view has been received.
    pub fn apply_response(before: Option<Self>, answer: OverlayAnswer) -> Option<Self> {
        let view = match answer {
            OverlayAnswer::View(view) => IdentityRc::new(*view),
            OverlayAnswer::Outline(outline) => {
                return Some(Self { outline: Some(IdentityRc::new(outline)), ..before? });
            }
            OverlayAnswer::Node(node) => {
                return Some(Self { node: Some(IdentityRc::new(*node)), ..before? });
            }
            OverlayAnswer::Compared { work, nodes, overlays } => {
                let comparison = IdentityRc::new(OverlayComparison { work, nodes, overlays });
                return Some(Self { comparison: Some(comparison), ..before? });
            }
        };

        let of_same =
            |before: &Self| before.view.name == view.name && before.view.nodes == view.nodes;
        let Some(mut known) = before.filter(of_same) else {
            return Some(Self { view, outline: None, node: None, comparison: None });
        };
        // The worker has abandoned the comparison.
        if !view.comparing {
            known.drop_unfinished_comparison();
        }
        Some(Self { view, ..known })
    }

    /// Drops an unfinished comparison, on which no worker works any longer.
    pub fn drop_unfinished_comparison(&mut self) {
        self.comparison.take_if(|compared| compared.work.is_some());
    }

    /// Returns the names of nodes and keys. Those of nodes are empty until the outline has arrived.
    pub fn names(&self) -> NodeNames<'_> {
        self.outline.as_ref().map_or(NodeNames::new(&[], 4), |outline| outline.names())
    }

    /// Returns the node from which a lookup starts: the selected one, or else the first that is up.
    pub fn source(&self, selected: Option<u32>) -> Option<u32> {
        selected.into_iter().chain(0..self.view.nodes).find(|node| self.is_up(*node))
    }

    /// Returns true if `node` is up.
    pub fn is_up(&self, node: u32) -> bool {
        self.view.is_up(node)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn recovery_drops_only_unfinished_comparisons() {
        for (work, stays) in [(Some(JobProgressView::default()), false), (None, true)] {
            let view = OverlayAnswer::View(Box::default());
            let compared = OverlayAnswer::Compared { work, nodes: 9, overlays: Vec::new() };
            let opened = OverlayState::apply_response(None, view);
            let mut overlay =
                OverlayState::apply_response(opened, compared).expect("an overlay is open");
            overlay.drop_unfinished_comparison();
            assert_eq!(overlay.comparison.is_some(), stays);
        }
    }
}
