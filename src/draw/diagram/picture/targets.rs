//! The places at which a click acts on a diagram, for a player that has only its shapes.

use crate::diagram::camera::Camera;
use crate::diagram::layout::{ArrowEnd, DiagramInput, DiagramLayout};
use crate::scene::geometry::Point;
use crate::scene::target::ClickTarget;

/// The distance between the ends of a name's target and those of its margin.
const NAME_INSET: f64 = 12.0;

/// Returns the names, and the arrows of the messages that are not lost already.
pub fn list(run: DiagramInput<'_>, camera: &Camera) -> Vec<ClickTarget> {
    let mut targets = Vec::new();
    let turned = |point: Point| point.turned(camera.time);

    // The participants of a trace cannot crash.
    if run.view.trace.is_none() {
        for row in 0..camera.rows {
            let Some(process) = run.process_at(row) else { continue };
            let ends = [NAME_INSET, camera.margins.names - NAME_INSET];
            targets.push(ClickTarget {
                item: format!("p{process}"),
                steps: (0, run.view.step),
                line: ends.map(|x| turned(Point::new(x, camera.row_to_y(row)))).into(),
            });
        }
    }

    for arrow in DiagramLayout::new(run, camera).visible_arrows() {
        let last = match arrow.end {
            ArrowEnd::Arrives => arrow.ended.saturating_sub(1),
            ArrowEnd::InTransit(_) => run.view.step,
            ArrowEnd::LostAtReceiver | ArrowEnd::LostInTransit => continue,
        };
        let corners = [arrow.from].into_iter().chain(arrow.via).chain([arrow.to]);
        targets.push(ClickTarget {
            item: arrow.id.to_owned(),
            steps: (arrow.sent, last),
            line: corners.map(turned).collect(),
        });
    }
    targets
}
