//! A thin horizontal bar that shows a property's verdict at each step of a run.

use super::drawing::format_tenths;
use bivalent_wire::{PropertyStatus, VerdictStatus};
use yew::prelude::*;

/// Renders the bar that shows a property's verdict at each step. `steps` steps are scaled to a width
/// of 1000. It is decorative: the verdict is shown as text beside it.
pub fn verdict_strip(property: &PropertyStatus, steps: u32) -> Html {
    let scale = 1000.0 / f64::from(steps.max(1));
    let ends = property.timeline.iter().skip(1).map(|(step, _)| *step).chain([steps]);
    let piece = |((from, verdict), to): (&(u32, VerdictStatus), u32)| {
        // The height encodes the verdict too, so that it does not depend on colour alone.
        let (top, height) = match verdict {
            VerdictStatus::Violated => (0.0, 5.0),
            VerdictStatus::Holds => (1.5, 3.0),
            VerdictStatus::Impossible => (0.5, 4.0),
            _ => (2.5, 1.0),
        };
        let x = f64::from(*from) * scale;
        let width = f64::from(to.saturating_sub(*from)) * scale;
        html! {
            <rect class={format!("strip verdict-{verdict}")} x={format_tenths(x)}
                y={format_tenths(top)} width={format_tenths(width)}
                height={format_tenths(height)} />
        }
    };
    html! {
        <svg class="strips alone" viewBox="0 0 1000 6" preserveAspectRatio="none" aria-hidden="true">
            <g><title>{ &property.title }</title>{ for property.timeline.iter().zip(ends).map(piece) }</g>
        </svg>
    }
}
