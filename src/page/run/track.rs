//! The track of the timeline: a slider with the script's faults above it and its stops on it.

use crate::components::{format_tenths, stop_class, timeline_slider_to};
use crate::context::use_page_context;
use crate::platform::viewport::use_element_size;
use crate::state::IdentityRc;
use bivalent_draw::Size;
use bivalent_wire::link::fragment::LinkFragment;
use bivalent_wire::{
    FLP_LINK, FLP_NAME, FaultKind, RunView, ScriptedFault, Stop, StopKind, VerdictStatus,
};
use yew::prelude::*;

/// The width of a Latin character of a label, in pixels. Other characters count double.
const CHARACTER_WIDTH: f64 = 6.5;

/// The maximum width of a label, in Latin characters.
const MAX_LABEL_WIDTH: usize = 28;

/// The minimum distance between two labels, in pixels.
const GAP: f64 = 10.0;

/// The distance from a fault's step to its label, which leaves room for the icon, in pixels.
const ICON_WIDTH: f64 = 10.0;

#[derive(PartialEq, Properties)]
pub struct TrackProps {
    pub view: IdentityRc<RunView>,
    /// The step at the right end.
    pub end: u32,
    /// False if the faults and stops must stay hidden.
    pub shows_script: bool,
}

/// Shortens a text to a label, and returns it with its width in pixels.
fn label(text: &str) -> (String, f64) {
    let mut label = String::new();
    let mut width = 0;
    for character in text.chars() {
        if width >= MAX_LABEL_WIDTH {
            label.push('…');
            width += 2;
            break;
        }
        label.push(character);
        width += if character < '\u{2e80}' { 1 } else { 2 };
    }
    (label, width as f64 * CHARACTER_WIDTH)
}

/// The intervals of a row that labels occupy.
#[derive(Default)]
struct Row(Vec<(f64, f64)>);

impl Row {
    /// Occupies an interval and returns true, unless it collides with an occupied one.
    fn occupy(&mut self, left: f64, width: f64) -> bool {
        let is_free =
            self.0.iter().all(|(from, to)| left + width + GAP <= *from || to + GAP <= left);
        if is_free {
            self.0.push((left, left + width));
        }
        is_free
    }
}

fn fault_icon(kind: FaultKind) -> &'static str {
    match kind {
        FaultKind::Crash => "M1 -6l-5 7h4l-1 5 5-7h-4z",
        FaultKind::Repair => "M4.5 2a5 5 0 1 1-.5-5M4.5-6v3.5h-3.5",
        FaultKind::Network => "M-2.5-2.5l5 5m0-5l-5 5",
        FaultKind::Byzantine => "M0-6l6 11h-12zM0-2v3",
    }
}

/// The drawing repeats what the slider and the list of stops offer, so it is hidden from screen
/// readers.
#[component]
pub fn Track(TrackProps { view, end, shows_script }: &TrackProps) -> Html {
    let page = &use_page_context();
    let node = use_node_ref();
    let Size { width, .. } = use_element_size(&node);
    let x = |step: u32| f64::from(step.min(*end)) * width / f64::from((*end).max(1));
    let (faults, stops) = match shows_script {
        true => (&view.script.faults[..], &view.script.stops[..]),
        false => (&[][..], &[][..]),
    };
    let mark = |step: u32, class: Classes, shape: Html, text: String, left: Option<f64>, y| {
        let onclick = page.session.callback(move |session| session.seek(step));
        let class = classes!(class, (step == view.step).then_some("here"));
        let (text, size) = label(&text);
        let shown = left.unwrap_or((x(step) - size / 2.0).min(width - size).max(0.0));
        html! {
            <g {class} transform={format!("translate({})", format_tenths(x(step)))} {onclick}>
                { shape }
                <text class={classes!("label", left.is_none().then_some("crowded"))}
                    x={format_tenths(shown + size / 2.0 - x(step))} {y}>{ text }</text>
            </g>
        }
    };

    // The current stop and the causes get their labels first.
    let current = view.script.current_stop(view.step);
    let rank = |index: usize| match stops[index].kind {
        _ if Some(index) == current => 0,
        StopKind::Cause => 1,
        _ => 2,
    };
    let mut row = Row::default();
    let mut lefts = vec![None; stops.len()];
    for index in (0..3).flat_map(|wanted| (0..stops.len()).filter(move |it| rank(*it) == wanted)) {
        let (_, size) = label(&stops[index].title);
        let left = (x(stops[index].step) - size / 2.0).min(width + GAP - size).max(-GAP);
        lefts[index] = row.occupy(left, size).then_some(left);
    }
    let stop = |(index, stop): (usize, &Stop)| {
        let shape = match view.script.letter_at(stop.step) {
            Some(letter) => html! { <><circle r="9.5" /><text y="4">{ letter }</text></> },
            None => html! { <circle r="4" /> },
        };
        mark(stop.step, stop_class(view, index), shape, stop.title.clone(), lefts[index], "27")
    };

    // A label goes to the right of its icon, or else to the left, and covers no other icon.
    let mut row = Row(faults.iter().map(|fault| (x(fault.step), x(fault.step))).collect());
    let fault = |fault: &ScriptedFault| {
        let (at, (_, size)) = (x(fault.step), label(&fault.title));
        let sides = [at + ICON_WIDTH + 0.1, at - ICON_WIDTH - 0.1 - size];
        let mut inside = sides.into_iter().filter(|left| (0.0..width - size).contains(left));
        let labelled = stops.iter().zip(&lefts).filter(|(_, left)| left.is_some());
        let is_named_below = labelled
            .map(|(stop, _)| stop)
            .any(|stop| stop.step == fault.step && stop.title == fault.title);
        let left = inside.find(|left| !is_named_below && row.occupy(*left, size));
        let shape = html! {
            <>
                // Lost messages come in bursts, whose stems would hide the track.
                if fault.kind != FaultKind::Network { <path d="M0-16V-2" /> }
                <path class="sign" d={fault_icon(fault.kind)} />
            </>
        };
        mark(fault.step, classes!("fault"), shape, fault.title.clone(), left, "-21")
    };
    let faults: Html = faults.iter().map(fault).collect();

    let changes = view.properties.iter().flat_map(|property| &property.timeline);
    let violated = changes.filter(|(_, it)| *it == VerdictStatus::Violated).map(|it| it.0).min();
    let line = |class: &'static str, from: u32, to: u32| {
        html! { <path {class} d={format!("M{} 0H{}", format_tenths(x(from)), format_tenths(x(to)))} /> }
    };
    html! {
        <div class="track-room">
            <div class="rail" ref={node}>
                <svg class="rail-line" aria-hidden="true">
                    <path d={format!("M0 0H{}", format_tenths(width))} />
                    { line("played", 0, view.step) }
                    if let Some(from) = violated { { line("violated", from, view.steps) } }
                </svg>
                { timeline_slider_to(&page.session, page.language, view, *end) }
                <svg class="rail-marks" aria-hidden="true">
                    { faults }
                    { for stops.iter().enumerate().map(stop) }
                </svg>
            </div>
        </div>
    }
}

/// Returns the first step on the card's track. FLP's game has no move before its proposals.
pub fn first_step(view: &RunView) -> u32 {
    if view.scenario.as_deref() != Some(FLP_NAME) {
        return 0;
    }
    let start = LinkFragment::read(FLP_LINK).ok();
    start.and_then(|start| start.field("at")?.parse().ok()).unwrap_or(0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn colliding_label_is_refused_and_leaves_room_for_others() {
        let mut row = Row::default();
        let placed = [(100.0, 50.0), (155.0, 50.0), (160.0, 50.0), (20.0, 70.0)];
        assert_eq!(placed.map(|(left, width)| row.occupy(left, width)), [true, false, true, true]);
    }

    #[test]
    fn track_of_the_game_starts_after_the_proposals() {
        let game = RunView { scenario: Some(FLP_NAME.to_owned()), ..RunView::default() };
        assert_eq!([first_step(&game), first_step(&RunView::default())], [6, 0]);
    }

    #[test]
    fn long_label_is_shortened_by_width() {
        assert_eq!(label("p3 崩溃"), ("p3 崩溃".to_owned(), 7.0 * CHARACTER_WIDTH));
        assert_eq!(label(&"崩".repeat(40)).0, "崩".repeat(14) + "…");
    }
}
