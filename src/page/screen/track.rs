//! The card's track: a slider with lettered stops and the user's actions, between its buttons.

use super::sentence::SKIP;
use crate::components::{IconButton, format_tenths, icons, on_number, speed_select};
use crate::context::use_page_context;
use crate::platform::viewport::use_element_size;
use crate::platform::{press, timers};
use crate::session::SessionHandle;
use crate::state::PageState;
use crate::state::pacing::speed_symbol;
use crate::state::remark::{Mark, marks};
use crate::texts;
use bivalent_draw::spread_marks;
use bivalent_wire::words::Language;
use bivalent_wire::{ActionKind, Command, RunView, StepNote, UserAction, run_label, say};
use std::ops::RangeInclusive;
use web_sys::Element;
use yew::prelude::*;

/// The radius of a stop, in pixels like the other sizes.
const RADIUS: f64 = 11.0;
const DOT_RADIUS: f64 = 5.0;
const GAP: f64 = 2.0;
/// The width of a track below which chapters are dots, because their letters would fill it.
const MIN_LETTERED_WIDTH: f64 = 220.0;
/// The width of an action's mark without its text.
const PILL_WIDTH: f64 = 31.0;
/// The width of a Latin character. Other characters count double.
const CHARACTER_WIDTH: f64 = 6.8;
/// The share of the track that the actions may cover before they are merged into one mark.
const MAX_COVERED: f64 = 0.6;
/// The time in which the thumb slides back to a new run or a replay, in milliseconds.
const REWIND_MS: f64 = 300.0;

#[derive(PartialEq, Properties)]
pub struct TrackProps {
    pub steps: RangeInclusive<u32>,
    pub step: u32,
    pub stops: Vec<Mark>,
    #[prop_or_default]
    pub actions: Vec<UserAction>,
    pub onseek: Callback<u32>,
}

/// The mark of one action, or of several.
struct Pill {
    kind: ActionKind,
    text: String,
    left: f64,
    width: f64,
}

impl Pill {
    fn new(kind: ActionKind, text: String, x: f64) -> Self {
        let columns: f64 = text.chars().map(|it| if it.is_ascii() { 1.0 } else { 2.0 }).sum();
        Self { kind, text, left: x - RADIUS, width: PILL_WIDTH + columns * CHARACTER_WIDTH }
    }

    fn covers(&self, x: f64) -> bool {
        (self.left - RADIUS..self.left + self.width + RADIUS).contains(&x)
    }

    fn render(&self) -> Html {
        html! {
            <g class="track-action" transform={format!("translate({})", format_tenths(self.left))}>
                <rect y="-11" width={format_tenths(self.width)} height="22" rx="11" />
                <svg x="6" y="-6.5" width="13" height="13">{ icons::action(self.kind) }</svg>
                <text x="22" y="4">{ &self.text }</text>
            </g>
        }
    }
}

/// Returns the marks of the actions on a track of this width, each at its own step.
fn action_pills(
    actions: &[UserAction],
    x: &dyn Fn(u32) -> f64,
    width: f64,
    language: Language,
) -> Vec<Pill> {
    let pill = |action: &UserAction| {
        let target = &action.target;
        let text = match action.is_replayed {
            true => say!(language, "{target}, replayed from here", "{target}，从这里重放"),
            false => target.clone(),
        };
        Pill::new(action.kind, text, x(action.step))
    };
    let mut pills: Vec<Pill> = actions.iter().map(pill).collect();
    let covered: f64 = pills.iter().map(|pill| pill.width + GAP).sum();
    if let Some(last) = actions.last().filter(|_| covered > width * MAX_COVERED) {
        let text = if actions.len() == 1 { last.target.clone() } else { actions.len().to_string() };
        let mut merged = Pill::new(last.kind, text, x(last.step));
        // A long list of names would cover the buttons beside the track.
        if merged.width > width {
            merged = Pill::new(last.kind, String::new(), x(last.step));
        }
        pills = vec![merged];
    }
    pills
}

/// Moves the pills apart, with room among them for letters at `positions`. Returns the new positions
/// of the letters, or `None` if the track is too short.
fn spread(pills: &mut [Pill], positions: &[f64], width: f64) -> Option<Vec<f64>> {
    let pitch = 2.0 * RADIUS + GAP;
    let actions = pills.iter().map(|pill| (pill.left + RADIUS, pill.width + GAP));
    let wanted: Vec<_> = actions.chain(positions.iter().map(|at| (*at, pitch))).collect();

    let mut starts = spread_marks(&wanted, width + pitch)?;
    let letters = starts.split_off(pills.len());
    for (pill, start) in pills.iter_mut().zip(starts) {
        pill.left = start - RADIUS;
    }
    Some(letters)
}

/// Places the pills and the marks so that none overlaps another, and returns (mark, position).
/// Letters move aside. Without room for all of them, only the `current` mark has one.
fn place_marks(
    marks: &[Mark],
    current: Option<u32>,
    x: &dyn Fn(u32) -> f64,
    (width, pills): (f64, &mut [Pill]),
) -> Vec<(Mark, f64)> {
    let has_letter =
        |mark: &Mark| mark.letter.is_some() && (!mark.is_chapter || width >= MIN_LETTERED_WIDTH);
    let mut letters: Vec<Mark> = marks.iter().copied().filter(has_letter).collect();
    letters.dedup_by_key(|mark| mark.step);

    let mut spread_letters = |letters: &[Mark]| {
        let wanted: Vec<f64> = letters.iter().map(|mark| x(mark.step)).collect();
        Some(letters.iter().copied().zip(spread(pills, &wanted, width)?).collect())
    };
    let all = spread_letters(&letters);
    letters.retain(|mark| Some(mark.step) == current);
    let mut placed: Vec<(Mark, f64)> = all
        .or_else(|| spread_letters(&letters))
        .or_else(|| spread_letters(&[]))
        .unwrap_or_default();

    // The other marks are dots, where they have room.
    let radius = |mark: &Mark| if mark.letter.is_some() { RADIUS } else { DOT_RADIUS };
    let first = marks.iter().filter(|mark| Some(mark.step) == current);
    for mark in first.chain(marks) {
        let at = x(mark.step);
        let is_taken = |(other, x): &(Mark, f64)| {
            other.step == mark.step || (x - at).abs() < radius(other) + DOT_RADIUS
        };
        if !pills.iter().any(|pill| pill.covers(at)) && !placed.iter().any(is_taken) {
            placed.push((Mark { letter: None, ..*mark }, at));
        }
    }
    placed
}

/// Returns true for a moment after an action has moved the run back. A seek does not count, so that
/// the thumb stays under the pointer.
#[hook]
fn use_rewinding(step: u32, actions: &[UserAction]) -> bool {
    let before = use_mut_ref(|| (step, actions.to_vec()));
    let rewound_at = use_mut_ref(|| f64::NEG_INFINITY);

    let (step_before, actions_before) = before.replace((step, actions.to_vec()));
    if step < step_before && actions != actions_before {
        rewound_at.replace(timers::now_ms());
    }
    let elapsed = timers::now_ms() - *rewound_at.borrow();
    elapsed < REWIND_MS
}

/// Lets a drag from a mark scrub, since on a phone the marks cover the slider's thumb. Returns the
/// track's handlers for `pointerdown` and `pointermove`.
#[hook]
fn use_scrubbing(props: &TrackProps, room: &NodeRef) -> [Callback<PointerEvent>; 2] {
    // The step at the press, to which Escape returns.
    let origin = use_mut_ref(|| None::<u32>);

    let released = origin.clone();
    press::use_window_event("pointerup", Callback::from(move |_: Event| _ = released.take()));
    let (escaped, onseek) = (origin.clone(), props.onseek.clone());
    press::use_escape(Callback::from(move |()| {
        escaped.take().inspect(|step| onseek.emit(*step)).is_some()
    }));

    let (pressed, step) = (origin.clone(), props.step);
    let ondown = move |event: PointerEvent| {
        let mark = press::closest(&event, ".track-stop, .track-dot");
        if let Some(mark) = &mark {
            // If the capture fails, the drag merely ends at the edge of the track.
            let _ = mark.set_pointer_capture(event.pointer_id());
        }
        pressed.replace(mark.map(|_| step));
    };

    let (room, steps, onseek) = (room.clone(), props.steps.clone(), props.onseek.clone());
    let onmove = move |event: PointerEvent| {
        let is_scrubbing = origin.borrow().is_some() && event.buttons() != 0 && press::is_dragged();
        let Some(room) = room.cast::<Element>().filter(|_| is_scrubbing) else { return };
        // The mark may lose its place as the step changes.
        let _ = room.set_pointer_capture(event.pointer_id());

        let area = room.get_bounding_client_rect();
        let share = ((f64::from(event.client_x()) - area.left()) / area.width()).clamp(0.0, 1.0);
        let length = steps.end().saturating_sub(*steps.start());
        onseek.emit(steps.start() + (share * f64::from(length)).round() as u32);
    };
    [ondown.into(), onmove.into()]
}

#[component]
pub fn Track(props: &TrackProps) -> Html {
    let TrackProps { steps, step, stops, actions, onseek } = props;
    let language = use_page_context().language;
    let room = use_node_ref();
    let width = use_element_size(&room).width;
    let is_rewinding = use_rewinding(*step, actions);
    let [onpointerdown, onpointermove] = use_scrubbing(props, &room);
    let (first, last) = (*steps.start(), *steps.end());
    let x = |step: u32| {
        let length = last.saturating_sub(first).max(1);
        f64::from(step.min(last).saturating_sub(first)) * width / f64::from(length)
    };
    let mut pills = action_pills(actions, &x, width, language);
    let acted = actions.iter().rfind(|action| action.step <= *step).map_or(0, |last| last.step);
    let stops: Vec<Mark> = stops.iter().copied().filter(|it| steps.contains(&it.step)).collect();
    let current = stops.iter().map(|it| it.step).filter(|it| (acted..=*step).contains(it)).max();
    let mark = |(Mark { step: to, letter, .. }, at): (Mark, f64)| {
        let class = classes!(
            if letter.is_some() { "track-stop" } else { "track-dot" },
            (current == Some(to)).then_some("now"),
            (to == *step).then_some("here")
        );
        let jump = onseek.filter_reform(move |()| (!press::is_dragged()).then_some(to));
        html! {
            <g key={to} {class} transform={format!("translate({})", format_tenths(at))} onclick={move |_| _ = jump.emit(())}>
                if let Some(letter) = letter {
                    <circle r="11" /><text y="4">{ letter }</text>
                } else {
                    <circle r="5" />
                }
            </g>
        }
    };
    let marks: Html =
        place_marks(&stops, current, &x, (width, &mut pills)).into_iter().map(mark).collect();
    let thumb = format_tenths(x(*step));
    let seek = onseek.clone();
    let oninput = on_number(move |step| seek.emit(step));
    html! {
        <div class={classes!("track", is_rewinding.then_some("is-rewinding"))} ref={room} {onpointerdown} {onpointermove}>
            <input type="range" min={first.to_string()} max={last.to_string()} value={step.to_string()}
                {oninput} aria-label={texts::TIMELINE_LABEL.say(language)}
                aria-valuetext={texts::format_step_of_total(language, *step, last)} />
            <svg aria-hidden="true">
                <line x2="100%" />
                <line class="played" x2="100%" stroke-dasharray={format!("{thumb} 9999")} />
                <rect class="track-thumb" transform={format!("translate({thumb})")} x="-3.5" y="-9" width="7" height="18" rx="3.5" />
                <g>{ marks }</g>
                <g>{ for pills.iter().map(Pill::render) }</g>
            </svg>
        </div>
    }
}

/// Renders the track of a run, after its number if it is not the first.
pub fn run_track(
    session: &SessionHandle,
    view: &RunView,
    steps: RangeInclusive<u32>,
    captions: &[StepNote],
) -> Html {
    let session = session.clone();
    let mut stops = marks(view, captions);
    // The chapters ahead could give away the answer to a question.
    stops.retain(|mark| !mark.is_chapter || session.state().script().is_some());
    // Captions and key steps already tell the interventions of another's run.
    let is_told = !captions.is_empty() && !view.script.is_changed;
    let is_hidden = is_told
        || session.state().script().is_none()
        || session.state().current_counterexample().is_some();
    let actions = if is_hidden { Vec::new() } else { view.screen.acted.clone() };
    let (number, language) = (view.screen.run_number, session.state().language);
    html! {
        <>
            if number > 1 { <span class="run-label">{ run_label(number, language) }</span> }
            <Track {steps} step={view.step} {stops} {actions} onseek={move |step| session.seek(step)} />
        </>
    }
}

/// Renders the round button that plays and pauses.
pub fn play_toggle(is_running: bool, language: Language, onclick: Callback<()>) -> Html {
    let (icon, label) = match is_running {
        true => (icons::pause(), texts::PAUSE_LABEL),
        false => (icons::play(), texts::PLAY_LABEL),
    };
    html! { <IconButton class="card-play" {icon} label={label.say(language)} {onclick} /> }
}

pub fn play_button(session: &SessionHandle, language: Language) -> Html {
    let is_running = !session.state().playback.is_paused();
    play_toggle(is_running, language, session.callback(SessionHandle::toggle_playback))
}

/// Renders the buttons that pause the run, and take it one step back or forward.
pub fn step_buttons(session: &SessionHandle, view: &RunView, language: Language) -> Html {
    html! {
        <>
            <IconButton class="card-step" icon={icons::step_back()} label={texts::STEP_BACK_LABEL.say(language)}
                disabled={view.step == 0} onclick={session.on_command(Command::Back { steps: 1 })} />
            <IconButton class="card-step" icon={icons::step_forward()} label={texts::STEP_FORWARD_LABEL.say(language)}
                disabled={view.quiescent} onclick={session.on_command(Command::Step { steps: 1 })} />
        </>
    }
}

/// Renders the button with which a phone skips from a move to its result.
pub fn skip_button(session: &SessionHandle, state: &PageState) -> Html {
    let end = state.demonstration().filter(|it| it.is_aftermath()).and_then(|it| it.end);
    let is_ahead = end > state.run_view().map(|view| view.step);
    html! {
        if is_ahead && state.playback.is_passing() {
            <IconButton class="card-skip" icon={icons::skip_to_end()} label={SKIP.say(state.language)}
                onclick={session.callback(|session| session.skip_to_outcome())} />
        }
    }
}

/// Renders the workbench's list of speeds behind a short label.
pub fn speed_button(session: &SessionHandle, speed: usize, language: Language) -> Html {
    html! {
        <div class="card-speed">
            <span aria-hidden="true">{ speed_symbol(speed, language) }</span>
            { speed_select(session, language, speed) }
        </div>
    }
}

pub fn undo_button(session: &SessionHandle, view: &RunView, language: Language) -> Html {
    let can_undo = view.can_undo || session.state().has_chosen_lies();
    html! {
        <IconButton icon={icons::undo()} label={texts::UNDO_LABEL.say(language)} worded=true
            disabled={!can_undo} onclick={session.on_command(Command::Undo)} />
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn actions_stay_apart_and_on_the_track() {
        let action = |step| UserAction { step, target: "p3".to_owned(), ..UserAction::default() };
        let actions = [0, 1, 99, 100].map(action);
        for (width, count) in [(900.0, 4), (200.0, 1)] {
            let x = |step| f64::from(step) * width / 100.0;
            let mut pills = action_pills(&actions, &x, width, Language::English);
            place_marks(&[], None, &x, (width, &mut pills));
            assert_eq!(pills.len(), count);
            assert!(pills.array_windows().all(|[a, b]| a.left + a.width < b.left));
            assert!(pills.iter().all(|pill| pill.left + pill.width < width + RADIUS + 1.0));
        }
    }

    #[test]
    fn stops_keep_their_letters_apart_or_else_only_the_current_one_has_a_letter() {
        let steps = [0, 1, 30, 32, 33, 34, 60, 61, 62, 63, 96, 97, 98, 99, 100];
        let stops = Mark::lettered(steps);
        let action = [UserAction { step: 32, target: "p3".to_owned(), ..UserAction::default() }];
        for (width, actions, count) in [
            (900.0, &action[..], 15),
            (400.0, &action[..], 15),
            (340.0, &[][..], 15),
            (340.0, &action[..], 1),
            (120.0, &action[..], 1),
        ] {
            let x = |step| f64::from(step) * width / 100.0;
            for current in steps {
                let mut pills = action_pills(actions, &x, width, Language::English);
                let mut placed = place_marks(&stops, Some(current), &x, (width, &mut pills));
                placed.retain(|(mark, _)| mark.letter.is_some());

                assert_eq!(placed.len(), count, "{width}");
                assert!(placed.iter().any(|(mark, _)| mark.step == current));
                assert!(placed.array_windows().all(|[a, b]| a.1 + 2.0 * RADIUS < b.1));
                for (_, at) in placed {
                    assert!((0.0..=width).contains(&at), "{width}: {at}");
                    assert!(!pills.iter().any(|pill| pill.covers(at)), "{width}: {at}");
                }
            }
        }
    }
}
