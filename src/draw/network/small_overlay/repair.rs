//! Lists the changes of a repair inside the ring.

use super::Painter;
use crate::scene::ring_parts::Symbol;
use bivalent_wire::overlays::routing::RepairView;
use bivalent_wire::say;

impl Painter<'_> {
    pub(super) fn repair(&mut self, repair: &RepairView) {
        let language = self.language;
        self.pen.explain(Symbol::Disc("id-informed"), &say!(language, "Changed", "已更新"));
        if self.picture.viewport.look.has_route {
            return;
        }

        // A small ring has room only for a few changes, and for no long line.
        let mut listed: Vec<&str> = repair.changes.iter().map(|it| it.text.as_str()).collect();
        let arrows = self.arrow_areas();
        while !listed.is_empty() {
            let others = repair.changes.len() - listed.len();
            let rest = say!(language, "and {others} more", "另有 {others} 处变化");
            let lines = listed.iter().map(ToString::to_string).chain((others > 0).then_some(rest));
            if self.pen.centred_list(&repair.title, &Vec::from_iter(lines), &arrows) {
                return;
            }

            let longest = (0..listed.len()).max_by_key(|index| listed[*index].chars().count());
            listed.remove(longest.unwrap_or(0));
        }
    }
}
