//! What the page knows of an overlay.

use bivalent_wire::Shared;
use bivalent_wire::overlay::{
    ComparedView, NodeView, OutlineView, OverlayAnswer, OverlayView, WorkView,
};

/// An overlay as last heard of.
#[derive(Clone, PartialEq)]
pub struct Overlay {
    /// All but what is asked for apart.
    pub view: Shared<OverlayView>,
    /// Everybody's identifiers and places, once they have come.
    pub outline: Option<Shared<OutlineView>>,
    /// The node that was looked at last.
    pub node: Option<Shared<NodeView>>,
    /// Overlays side by side, once somebody asked for them.
    pub compared: Option<Shared<Compared>>,
}

/// Overlays side by side.
pub struct Compared {
    /// How far the work is; nothing once it is done.
    pub work: Option<WorkView>,
    /// How many nodes each has.
    pub nodes: u32,
    pub overlays: Vec<ComparedView>,
}

impl Overlay {
    /// What is known after one more answer; nothing as long as there is no view.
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
                // What was to be compared is no longer there: what is half done stays so.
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

    /// Forgets a comparison that was under way: the worker that made it has ended.
    pub fn recover(&mut self) {
        self.compared.take_if(|compared| compared.work.is_some());
    }

    /// Whether a node answers.
    pub fn is_up(&self, node: u32) -> bool {
        is_set(&self.view.up, node)
    }
}

/// Whether the bit of a node is set.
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
