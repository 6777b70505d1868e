//! What the page knows of an overlay.

use bivalent_wire::Shared;
use bivalent_wire::overlay::{
    ComparedView, NodeView, OutlineView, OverlayAnswer, OverlayView, WorkView,
};

/// The latest data received about the open overlay.
#[derive(Clone, PartialEq)]
pub struct Overlay {
    /// The main view, without the parts that are requested separately.
    pub view: Shared<OverlayView>,
    /// The identifiers and positions of all nodes, once received.
    pub outline: Option<Shared<OutlineView>>,
    /// The most recently inspected node.
    pub node: Option<Shared<NodeView>>,
    /// The comparison with other overlays, if one was requested.
    pub compared: Option<Shared<Compared>>,
}

/// Measurements of several overlays for comparison.
pub struct Compared {
    /// The progress of the computation, or `None` once it is done.
    pub work: Option<WorkView>,
    /// The number of nodes in each overlay.
    pub nodes: u32,
    pub overlays: Vec<ComparedView>,
}

impl Overlay {
    /// Returns the state after applying `answer`, or `None` until a view has been received.
    pub fn heard(before: Option<Self>, answer: OverlayAnswer) -> Option<Self> {
        let view = match answer {
            OverlayAnswer::View(view) => view,
            other => return before.map(|before| before.with(other)),
        };
        let of_same =
            |before: &Self| before.view.name == view.name && before.view.nodes == view.nodes;
        let known = before.filter(of_same);
        let view = Shared::new(*view);
        Some(match known {
            Some(known) => {
                // Drop an unfinished comparison that the worker has abandoned.
                let is_current =
                    |compared: &Shared<Compared>| view.comparing || compared.work.is_none();
                let compared = known.compared.filter(is_current);
                Self { view, compared, ..known }
            }
            None => Self { view, outline: None, node: None, compared: None },
        })
    }

    fn with(mut self, answer: OverlayAnswer) -> Self {
        match answer {
            OverlayAnswer::View(view) => self.view = Shared::new(*view),
            OverlayAnswer::Outline(outline) => self.outline = Some(Shared::new(outline)),
            OverlayAnswer::Node(node) => self.node = Some(Shared::new(*node)),
            OverlayAnswer::Compared { work, nodes, overlays } => {
                self.compared = Some(Shared::new(Compared { work, nodes, overlays }));
            }
        }
        self
    }

    /// Drops an unfinished comparison after its worker has terminated.
    pub fn recover(&mut self) {
        self.compared.take_if(|compared| compared.work.is_some());
    }

    /// Returns true if `node` is up.
    pub fn is_up(&self, node: u32) -> bool {
        is_set(&self.view.up, node)
    }
}

/// Returns true if the bit for `node` is set in the bitmap `bits`.
pub fn is_set(bits: &[u8], node: u32) -> bool {
    bits.get(node as usize / 8).is_some_and(|byte| byte >> (node % 8) & 1 == 1)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_comparison_under_way_ends_with_its_worker_and_one_that_is_done_stays() {
        for (work, stays) in [(Some(WorkView::default()), false), (None, true)] {
            let view = OverlayAnswer::View(Box::default());
            let compared = OverlayAnswer::Compared { work, nodes: 9, overlays: Vec::new() };
            let opened = Overlay::heard(None, view);
            let mut overlay = Overlay::heard(opened, compared).expect("an overlay is open");
            overlay.recover();
            assert_eq!(overlay.compared.is_some(), stays);
        }
    }
}
