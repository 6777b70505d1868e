//! Draws a process: its status, role, quorum progress, decision and timers.

use super::StageScene;
use super::element::{
    SvgElement, badge_with_text, circle_element, draw_value_badge, draw_value_name, group_element,
    path_element, shape_element, text_element, tooltip_element, value_class,
};
use super::geometry::{Rect, StageViewport, arc_path, line_path, point_at_turn, round_to_tenths};
use super::layout::{StageLayout, text_width};
use crate::labels::{
    self, BYZANTINE_LABEL, badge_text, byzantine_label, decision_label, describe_quorum_progress,
    scheduled_crash_label,
};
use crate::shape::{Point, jagged_outline};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{ProcessStatus, ProcessView, QuorumProgress, RunView, StateField, TimerView};
use bivalent_wire::{phrase, say};

const MENU_HINT: Phrase = phrase!(
    "Enter opens the menu; the arrow keys move it; ? lists the keys.",
    "回车键打开菜单；方向键移动它；? 键列出全部按键。"
);

/// Up to this many processes have labels beside them. With more, only the hovered process has one.
const MAX_LABELLED: usize = 9;
const MAX_LABELLED_BELOW: usize = 5;

/// Timers are drawn only if there are at most this many processes.
const MAX_PROCESSES_WITH_TIMERS: usize = 13;

/// The maximum number of timers drawn per process.
const MAX_TIMERS: usize = 3;

/// A process with a smaller radius has its name in a small font.
const SMALL_RADIUS: f64 = 13.0;

/// The minimum radius of a process's click target. A finger needs a target twice as wide as this.
const MIN_HIT_RADIUS: f64 = 22.0;

const TIMER_RADIUS: f64 = 7.0;

/// The line height of labels.
const LINE_HEIGHT: f64 = 16.0;

/// The extra gap above a label below a process, which keeps it clear of newly sent messages.
const DEPARTURE_CLEARANCE: f64 = 18.0;

/// In a narrow panel, more lines than this beside a process would overlap its messages.
const MAX_LINES_BESIDE: usize = 3;

/// The maximum width of a line below a process, as a fraction of the panel, so that it avoids its
/// neighbours.
const MAX_WIDTH_BELOW: f64 = 0.5;

/// The font size of labels.
const FONT_SIZE: f64 = 12.5;

/// The minimum number of characters left in a truncated text.
const MIN_CHARS: usize = 3;

/// Draws a process: a circle with its name, surrounded by a summary of its state.
pub fn draw_process(scene: &StageScene<'_>, process: &ProcessView) -> Option<SvgElement> {
    let view = &scene.picture.view;
    let marks = scene.highlights;
    let at = scene.picture.position_of_process(process.id)?;
    let radius = scene.picture.viewport.radius;
    let id = process.id;
    let (is_chosen, is_pointed, proves, is_off) = marks.of_process(id);
    let side = is_off.map_or("", |is_off| if is_off { "side-off" } else { "side-rest" });
    let name =
        text_element("process-name", (0.0, 0.0), &process.name).with_attribute("dy", "0.36em");
    let role = ProcessRole::of(view, id);
    let body = group_element("body-of")
        .with_attribute("tabindex", 0)
        .with_attribute("role", "button")
        .with_attribute("aria-haspopup", "dialog")
        .with_attribute("aria-label", aria_label(view, process, scene.language))
        .with_children([
            circle_element("halo", (radius + 13.0).max(MIN_HIT_RADIUS)),
            body(process, role, radius),
        ])
        .with_children(
            role.filter(|role| role.leads()).map(|_| circle_element("leads", radius - 3.0)),
        )
        .with_children(
            (process.status == ProcessStatus::Paused).then(|| circle_element("hatched", radius)),
        )
        .with_children((process.status == ProcessStatus::Stopped).then(|| cross(radius * 0.7)))
        .with_children([name.with_class_if(radius < SMALL_RADIUS, "small")]);
    let decision = process.decided.map(|value| {
        let ring = circle_element("decided-ring", radius + 4.0).with_class(&value_class(value));
        [ring, decision(view, process, value, radius)]
    });
    let gathering = process.gathering.as_ref();
    let around = group_element("around")
        .aria_hidden()
        .with_children(gathering.map(|gathering| quorum_ring(scene, process, at, gathering)))
        .with_children(label_element(scene, process, at))
        .with_children(decision.into_iter().flatten());
    let whole = group_element("process")
        .with_class(&format!("status-{}", process.status))
        .with_class_if(is_chosen, "chosen")
        .with_class_if(is_pointed, "pointed")
        .with_class_if(proves, "proves")
        .with_class_if(process.doomed.is_some(), "doomed")
        .with_class_if(process.traitor, "traitor")
        .with_class(side)
        .with_attribute("data-process", id)
        .translated_to(at)
        .with_children([body, around]);
    let timers = (view.processes.len() <= MAX_PROCESSES_WITH_TIMERS)
        .then(|| timers(scene, process).translated_to(at));
    Some(group_element("").with_key(format!("p{id}")).with_children([whole]).with_children(timers))
}

/// True if a process looks the same in two scenes, so that it need not be redrawn.
pub fn is_process_unchanged(a: &StageScene<'_>, b: &StageScene<'_>, id: u32) -> bool {
    let viewport = |scene: &StageScene<'_>| {
        let StageLayout { view, viewport, .. } = scene.picture;
        let role = ProcessRole::of(view, id);
        (
            scene.language,
            *viewport,
            scene.picture.position_of_process(id),
            view.processes.len(),
            role,
        )
    };
    let alike = |a: &ProcessView, b: &ProcessView| {
        a.status == b.status
            && (a.x, a.decided, a.doomed) == (b.x, b.decided, b.doomed)
            && a.glance == b.glance
            && a.gathering == b.gathering
            && a.timers == b.timers
            && a.status_title == b.status_title
            && (a.traitor, &a.conduct) == (b.traitor, &b.conduct)
    };
    a.highlights.of_process(id) == b.highlights.of_process(id)
        && viewport(a) == viewport(b)
        && match (a.picture.view.process(id), b.picture.view.process(id)) {
            (Some(a), Some(b)) => alike(a, b),
            _ => false,
        }
}

/// A process's role in a replication protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum ProcessRole {
    Primary,
    Leader,
    Client,
}

impl ProcessRole {
    /// Returns the role of a process. A process without a log is a client.
    fn of(view: &RunView, id: u32) -> Option<Self> {
        let ledger = view.ledger.as_ref()?;
        let leads = if ledger.parts { Self::Leader } else { Self::Primary };
        match ledger.holders.iter().find(|holder| holder.process == id) {
            Some(holder) => holder.leads.then_some(leads),
            None => Some(Self::Client),
        }
    }

    fn leads(self) -> bool {
        self != Self::Client
    }

    fn title(self) -> Phrase {
        match self {
            Self::Primary => phrase!("primary", "主节点"),
            Self::Leader => phrase!("leader", "领导者"),
            Self::Client => phrase!("client", "客户端"),
        }
    }
}

/// Draws the outline: a circle, a square for a client, or a jagged shape for a process that is or
/// was Byzantine.
fn body(process: &ProcessView, role: Option<ProcessRole>, radius: f64) -> SvgElement {
    match process.traitor {
        false if role == Some(ProcessRole::Client) => {
            let half = radius * 0.9;
            let [corner, side] =
                [-half, 2.0 * half].map(|length| round_to_tenths(length).to_string());
            SvgElement::new("rect", "body")
                .with_attribute("x", &corner)
                .with_attribute("y", &corner)
                .with_attribute("width", &side)
                .with_attribute("height", &side)
                .with_attribute("rx", 4)
        }
        // A small process needs longer spikes to be recognizable.
        true if radius < SMALL_RADIUS => {
            shape_element(&jagged_outline((0.0, 0.0), radius * 1.4), "body")
        }
        true => shape_element(&jagged_outline((0.0, 0.0), radius * 1.16), "body"),
        false => circle_element("body", radius),
    }
}

/// Draws a process's decision at its upper corner: by name if the value has one and it fits.
fn decision(view: &RunView, process: &ProcessView, value: u32, radius: f64) -> SvgElement {
    let size = badge_size(radius);
    let corner = radius * 0.85;
    match view.values.get(value as usize).filter(|_| radius >= SMALL_RADIUS) {
        Some(name) => {
            let half = text_width(name, FONT_SIZE) * 0.6 + 6.0;
            let outwards = if process.x < 350 { -half } else { half };
            draw_value_name(value, name, (outwards, -corner - 4.0), half, size)
        }
        None => draw_value_badge(&view.values, value, (corner, -corner), size, true),
    }
}

fn badge_size(radius: f64) -> f64 {
    if radius < 14.0 { 7.0 } else { 10.0 }
}

fn aria_label(view: &RunView, process: &ProcessView, language: Language) -> String {
    let mut parts = vec![process.name.clone(), process.status_title.clone()];
    parts.extend(process.glance.iter().map(|field| format!("{} {}", field.title, field.value)));
    parts.extend(process.gathering.as_ref().map(|gathering| {
        describe_quorum_progress(language, &gathering.title, gathering.have.len(), gathering.need)
    }));
    parts.extend(
        process
            .decided
            .map(|value| decision_label(language, &labels::value_name(&view.values, value))),
    );
    parts.extend(byzantine_label(language, process));
    parts.extend(process.doomed.map(|effects| scheduled_crash_label(language, effects)));
    let summary = parts.join(&say!(language, ", ", "，"));
    let hint = MENU_HINT.say(language);
    say!(language, "{summary}. {hint}", "{summary}。{hint}")
}

fn cross(size: f64) -> SvgElement {
    path_element(
        "crossed",
        line_path((-size, -size), (size, size)) + &line_path((size, -size), (-size, size)),
    )
}

/// Draws quorum progress: a ring with one segment per process, filled for those that replied, and
/// the count on the outer side.
fn quorum_ring(
    scene: &StageScene<'_>,
    process: &ProcessView,
    at: Point,
    gathering: &QuorumProgress,
) -> SvgElement {
    let view = &scene.picture.view;
    let frame = &scene.picture.viewport;
    let processes = &view.processes;
    let count = processes.len().max(1) as f64;
    let radius = frame.radius + if frame.radius < SMALL_RADIUS { 3.0 } else { 9.0 };
    let gap = if count > 12.0 { 0.0 } else { 0.012 };
    let segment = |(placement, process): (usize, &ProcessView)| {
        let from = placement as f64 / count;
        path_element("segment", arc_path((0.0, 0.0), radius, from + gap, from + 1.0 / count - gap))
            .with_class_if(gathering.have.contains(&process.id), "have")
            .with_children([tooltip_element(format!("{}: {}", gathering.title, process.name))])
    };
    // Keep the count above a label on the same side.
    let lines = lines(view, process, scene.language, frame);
    let beside = place_label(process, &lines, at, frame);
    let is_right = process.x > 650;
    let above = if is_right == (beside.x > 0.0) { beside.y - LINE_HEIGHT + 2.0 } else { f64::MAX };
    let high = (10.0 - radius).min(above);
    let (class, x, y) = match process.x {
        ..350 | 651.. if !frame.has_side_space => ("above", 0.0, -radius - 4.0),
        _ if is_right => ("right", radius + 3.0, high),
        _ => ("", -radius - 3.0, high),
    };
    let need =
        (process.decided.is_none() && processes.len() <= MAX_PROCESSES_WITH_TIMERS).then(|| {
            let need = format!("{}/{}", gathering.have.len(), gathering.need);
            text_element("need", (x, y), need).with_class(class)
        });
    group_element("ring")
        .with_class(&gathering.mark.map(value_class).unwrap_or_default())
        .with_children(processes.iter().enumerate().map(segment))
        .with_children(need)
}

/// The placement of a process's label relative to its centre: the CSS class that aligns it, the
/// start of the first line, and its width.
struct LabelPlacement {
    class: &'static str,
    x: f64,
    y: f64,
    width: f64,
}

/// Returns the lines of a process's label: its role, its Byzantine behaviour if any, then its most
/// important state.
fn lines(
    view: &RunView,
    process: &ProcessView,
    language: Language,
    frame: &StageViewport,
) -> Vec<StateField> {
    let fits = |words: &str| {
        frame.has_side_space || text_width(words, FONT_SIZE) < frame.width * MAX_WIDTH_BELOW
    };
    let short = || BYZANTINE_LABEL.say(language).to_owned();
    let plain = |value: String| StateField {
        name: String::new(),
        title: String::new(),
        value,
        mark: None,
        changed: false,
        was: None,
    };
    let role = ProcessRole::of(view, process.id);
    let title = |role: ProcessRole| plain(role.title().say(language).to_owned());
    let behaviour = byzantine_label(language, process);
    let behaviour = behaviour.map(|words| plain(if fits(&words) { words } else { short() }));
    let glance = process.glance.iter().cloned();
    if frame.brief && process.glance.len() > 1 {
        // The most important field is the last one that contains a proposed value.
        let most = glance.clone().rfind(|field| field.mark.is_some()).or(glance.clone().next());
        let leads = role.filter(|role| role.leads()).map(title);
        return behaviour.or(leads).into_iter().chain(most).collect();
    }
    // On a phone only three lines fit below a process, and its shape already shows the role.
    let role = role.filter(|_| frame.has_side_space || process.glance.len() < 3).map(title);
    role.into_iter().chain(behaviour).chain(glance).collect()
}

/// Places a label on the outer side of its process, raised near the top to clear its neighbours'
/// labels. If there is no space beside the process, the label goes below it.
fn place_label(
    process: &ProcessView,
    lines: &[StateField],
    (at, high): Point,
    frame: &StageViewport,
) -> LabelPlacement {
    let reach = frame.radius + 18.0;
    let centred = (lines.len() as f64 - 1.0) * -LINE_HEIGHT / 2.0 + 4.0;
    let width = lines.iter().map(line_width).fold(0.0, f64::max);
    let bottom = high + reach + 8.0 + LINE_HEIGHT * (lines.len() as f64 - 1.0) + 4.0;
    let middle = (350..=650).contains(&process.x);
    let low = process.y > 500;
    // Many messages cross below the top process, so put its label beside it, where only messages to
    // itself pass.
    let ends = at + reach + width + 4.0;
    if !frame.has_side_space
        && middle
        && !low
        && lines.len() <= MAX_LINES_BESIDE
        && ends <= frame.width
    {
        return LabelPlacement { class: "glance right", x: reach, y: 4.0, width };
    }
    if !frame.has_side_space || (middle && low && bottom <= frame.height) {
        // Shift the label inwards if the process is near the edge.
        let half = width / 2.0 + 4.0;
        let inside = at.clamp(half, (frame.width - half).max(half));
        // Messages from the upper half leave downwards, so keep their first positions free.
        let clear = if low { 0.0 } else { DEPARTURE_CLEARANCE };
        return LabelPlacement {
            class: "glance below",
            x: inside - at,
            y: reach + 8.0 + clear,
            width,
        };
    }
    let left = process.x < 350 || (low && process.x < 500);
    let x = if left { -reach } else { reach };
    let y = if middle && !low { (2.0 * centred - 4.0).max(LINE_HEIGHT - high) } else { centred };
    LabelPlacement { class: if left { "glance left" } else { "glance right" }, x, y, width }
}

fn line_width(field: &StateField) -> f64 {
    let badge = if field.mark.is_some() { 18.0 } else { 0.0 };
    // Changed values are bold, and therefore wider.
    let letters = if field.changed { 1.1 } else { 1.0 };
    (text_width(&field.title, FONT_SIZE) + text_width(&field.value, FONT_SIZE)) * letters
        + 4.0
        + badge
}

/// Returns the areas covered by the processes and their labels.
pub fn process_areas(
    view: &RunView,
    language: Language,
    frame: &StageViewport,
    points: &[Point],
) -> Vec<Rect> {
    let radius = frame.radius + 11.0;
    let process = |(id, &at): (u32, &Point)| {
        let words = label_bounds(view, language, frame, id, at);
        let counts = view.processes.get(id as usize).is_some_and(|one| one.gathering.is_some());
        let above = (at.0, at.1 - radius - 8.0);
        let need = (counts && !frame.has_side_space).then(|| Rect::from_centre(above, 14.0, 8.0));
        [Some(Rect::from_centre(at, radius, radius)), need, words]
    };
    (0..).zip(points).flat_map(process).flatten().collect()
}

/// True if all processes show their labels.
fn all_labelled(view: &RunView, frame: &StageViewport) -> bool {
    view.processes.len() <= if frame.has_side_space { MAX_LABELLED } else { MAX_LABELLED_BELOW }
}

/// Returns the area of a process's label, or `None` if it is not shown.
fn label_bounds(
    view: &RunView,
    language: Language,
    frame: &StageViewport,
    id: u32,
    at: Point,
) -> Option<Rect> {
    let process = view.processes.get(id as usize)?;
    let lines = lines(view, process, language, frame);
    if !frame.has_labels || !all_labelled(view, frame) || lines.is_empty() {
        return None;
    }
    let placement = place_label(process, &lines, at, frame);
    let (left, right) = match placement.class {
        "glance left" => (placement.x - placement.width, placement.x),
        "glance right" => (placement.x, placement.x + placement.width),
        _ => (placement.x - placement.width / 2.0, placement.x + placement.width / 2.0),
    };
    let bottom = placement.y + LINE_HEIGHT * (lines.len() as f64 - 1.0) + 4.0;
    Some(Rect { min: (left, placement.y - 11.0), max: (right, bottom) }.translated_by(at))
}

/// Draws a process's label: one line per field, with a badge for a proposed value.
fn label_element(scene: &StageScene<'_>, process: &ProcessView, at: Point) -> Option<SvgElement> {
    let view = &scene.picture.view;
    let frame = &scene.picture.viewport;
    let lines = lines(view, process, scene.language, frame);
    if !frame.has_labels || lines.is_empty() {
        return None;
    }
    let placement = place_label(process, &lines, at, frame);
    let available = match placement.class {
        "glance left" => at.0 + placement.x,
        "glance right" => frame.width - at.0 - placement.x,
        _ => frame.width,
    };
    let lines: Vec<StateField> =
        lines.into_iter().map(|field| shortened(field, available)).collect();
    let line = |(nth, field): (usize, &StateField)| {
        let y = placement.y + nth as f64 * LINE_HEIGHT;
        let (x, badge_x, anchor) = with_badge(&placement, field);
        let mut text = text_element("words", (x, y), "").with_class_if(field.changed, "changed");
        if let Some(anchor) = anchor {
            text = text.with_attribute("text-anchor", anchor);
        }
        let text = if field.title.is_empty() {
            text.with_text(&field.value)
        } else {
            let value = format!("\u{a0}{}", field.value);
            text.with_children([
                SvgElement::new("tspan", "quiet").with_text(&field.title),
                SvgElement::new("tspan", "").with_text(value),
            ])
        };
        // With a replicated log, colours distinguish the requests. Their numbers mean nothing to
        // the reader.
        let letters = |value: u32| match view.ledger {
            Some(_) => String::new(),
            None => badge_text(&view.values, value),
        };
        let badge = |value| badge_with_text(value, &letters(value), (badge_x, y - 4.5), 7.0, false);
        let badge = field.mark.map(badge);
        badge.into_iter().chain([text])
    };
    let lines = lines.iter().enumerate().flat_map(line);
    Some(
        group_element(placement.class)
            .with_class_if(!all_labelled(view, frame), "on-demand")
            .with_children(lines),
    )
}

/// Truncates a line to fit the panel. The process's menu and the inspector show it in full.
fn shortened(mut field: StateField, available: f64) -> StateField {
    // Do not truncate a line just because it is bold for one step.
    let enough = if field.changed { available * 1.1 } else { available };
    if line_width(&field) <= enough + 2.0 {
        return field;
    }
    // Truncate the name first, because the value is more informative.
    for is_name in [true, false] {
        let text = if is_name { field.title.clone() } else { field.value.clone() };
        let mut letters = text.chars().count();
        while line_width(&field) > available + 2.0 && letters > MIN_CHARS {
            letters -= 1;
            let short: String = text.chars().take(letters).collect();
            let short = format!("{}…", short.trim_end());
            *(if is_name { &mut field.title } else { &mut field.value }) = short;
        }
    }
    field
}

/// Returns the x coordinates of a label line's text and value badge, and the line's alignment if
/// that differs from the other lines. The badge is next to the process, or before the text if the
/// label is below.
fn with_badge(placement: &LabelPlacement, field: &StateField) -> (f64, f64, Option<&'static str>) {
    if field.mark.is_none() {
        return (placement.x, placement.x, None);
    }
    match placement.class {
        "glance left" => (placement.x - 18.0, placement.x - 7.0, None),
        "glance right" => (placement.x + 18.0, placement.x + 7.0, None),
        _ => {
            // The text width is only an estimate, so start the text where the badge ends.
            let left = placement.x - line_width(field) / 2.0;
            (left + 18.0, left + 7.0, Some("start"))
        }
    }
}

/// Draws a small clock for each timer. Its hand turns until the timer fires, and clicking it fires
/// the timer at once.
fn timers(scene: &StageScene<'_>, process: &ProcessView) -> SvgElement {
    let StageLayout { view, viewport, .. } = scene.picture;
    let at = scene.picture.position_of_process(process.id).unwrap_or_default();
    let lines = lines(view, process, scene.language, viewport);
    let is_above =
        process.y > 500 && place_label(process, &lines, at, viewport).class == "glance below";
    let timer = |(nth, timer): (usize, &TimerView)| {
        let label = fire_now(scene.language, &timer.title, &process.name);
        group_element("clock-face")
            .with_key(&timer.id)
            .with_attribute("data-timer", &timer.id)
            .with_attribute("role", "button")
            .with_attribute("tabindex", -1)
            .with_attribute("aria-label", &label)
            .translated_to(clock_at(process, viewport, is_above, nth))
            .with_children([
                tooltip_element(label),
                circle_element("clock-reach", 12.0),
                circle_element("clock-rim", TIMER_RADIUS),
                path_element("clock-hand", "M0 0V-5"),
            ])
    };
    group_element("timers")
        .with_children(process.timers.iter().take(MAX_TIMERS).enumerate().map(timer))
}

/// Returns the position of a timer's clock on the outer side of the process, clear of labels and
/// messages. Further clocks go downwards if the label is beside the process, and upwards if it is
/// below.
fn clock_at(process: &ProcessView, frame: &StageViewport, is_above: bool, nth: usize) -> Point {
    let (beside, down) = if frame.has_side_space { (0.125, 0.09) } else { (0.02, -0.09) };
    let (first, next) = match (process.x, process.y) {
        (350..=650, ..350) => (0.9, 0.09),
        (350..=650, _) if is_above => (0.37, -0.09),
        (..350, _) => (0.75 - beside, -down),
        (651.., _) => (0.25 + beside, down),
        (..500, _) => (0.62, -down),
        _ => (0.38, down),
    };
    let (x, y) = point_at_turn(first + [0.0, next, -next][nth % MAX_TIMERS]);
    let reach = frame.radius + 13.0;
    (reach * x, reach * y)
}

fn fire_now(language: Language, title: &str, name: &str) -> String {
    say!(language, "{name}: {title}. Click to fire it now.", "{name}：{title}。点击可立即触发。")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn truncation_shortens_name_before_value() {
        let line = |name: &str, value: &str, available: f64| {
            let name = name.to_owned();
            let value = value.to_owned();
            let field = shortened(
                StateField {
                    title: name.clone(),
                    name,
                    value,
                    mark: Some(2),
                    changed: false,
                    was: None,
                },
                available,
            );
            format!("{} {}", field.title, field.value)
        };
        assert_eq!(line("accepted", "1.2: 2", 200.0), "accepted 1.2: 2");
        assert_eq!(line("accepted", "1.2: 2", 100.0), "acc… 1.2: 2");
        assert_eq!(line("锁定", "0（第 1 阶段）", 100.0), "锁定 0（第…");
    }
}
