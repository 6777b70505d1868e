//! Draws a process: its status, role, quorum progress, decision and timers.

use super::Scene;
use super::element::{
    Element, badge, circle, figure, group, lettered, mark_class, path, plate, title, words,
};
use super::geometry::{Frame, Rect, arc, around, line, tenths};
use super::picture::{Picture, text_width};
use crate::shape::{Point, jagged};
use crate::words::{self, TRAITOR, decided, doomed, gathered, on_badge, traitor};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{Field, Gathering, ProcessStatus, ProcessView, TimerView, View};
use bivalent_wire::{phrase, say};

const MENU_HINT: Phrase = phrase!(
    "Enter opens the menu; the arrow keys move it; ? lists the keys.",
    "回车键打开菜单；方向键移动它；? 键列出全部按键。"
);

/// Up to this many processes have labels (the second limit applies if labels must go below). With
/// more, only the hovered process has one.
const WORDED: usize = 9;
const WORDED_BELOW: usize = 5;

/// Timers are drawn only if there are at most this many processes.
const TIMED: usize = 13;

/// The maximum number of timers drawn per process.
const TIMERS: usize = 3;

/// A process with a smaller radius has its name in a small font.
const SMALL: f64 = 13.0;

/// The minimum radius of a process's click target. A finger needs a target twice as wide as this.
const REACH: f64 = 22.0;

const CLOCK: f64 = 7.0;

/// The line height of labels.
const LINE: f64 = 16.0;

/// The extra gap above a label below a process, which keeps it clear of newly sent messages.
const SETTING_OUT: f64 = 18.0;

/// In a narrow panel, more lines than this beside a process would overlap its messages.
const BESIDE: usize = 3;

/// The maximum width of a line below a process, as a fraction of the panel, so that it avoids its
/// neighbours.
const BELOW: f64 = 0.5;

/// The font size of labels.
const SIZE: f64 = 12.5;

/// The minimum number of characters left in a truncated text.
const LEAST_LETTERS: usize = 3;

/// Draws a process: a circle with its name, surrounded by a summary of its state.
pub fn process(scene: &Scene<'_>, process: &ProcessView) -> Option<Element> {
    let (view, marks) = (&scene.picture.view, scene.marks);
    let at = scene.picture.at(process.id)?;
    let radius = scene.picture.frame.radius;
    let id = process.id;
    let (is_chosen, is_pointed, proves, is_off) = marks.of(id);
    let side = is_off.map_or("", |is_off| if is_off { "side-off" } else { "side-rest" });
    let name = words("process-name", (0.0, 0.0), &process.name).with("dy", "0.36em");
    let role = Role::of(view, id);
    let body = group("body-of")
        .with("tabindex", 0)
        .with("role", "button")
        .with("aria-haspopup", "dialog")
        .with("aria-label", described(view, process, scene.language))
        .holding([circle("halo", (radius + 13.0).max(REACH)), body(process, role, radius)])
        .holding(role.filter(|role| role.leads()).map(|_| circle("leads", radius - 3.0)))
        .holding((process.status == ProcessStatus::Paused).then(|| circle("hatched", radius)))
        .holding((process.status == ProcessStatus::Stopped).then(|| cross(radius * 0.7)))
        .holding([name.class_if(radius < SMALL, "small")]);
    let decision = process.decided.map(|value| {
        let ring = circle("decided-ring", radius + 4.0).class(&mark_class(value));
        [ring, decision(view, process, value, radius)]
    });
    let gathering = process.gathering.as_ref();
    let around = group("around")
        .unsaid()
        .holding(gathering.map(|gathering| ring(scene, process, at, gathering)))
        .holding(words_of(scene, process, at))
        .holding(decision.into_iter().flatten());
    let whole = group("process")
        .class(&format!("status-{}", process.status))
        .class_if(is_chosen, "chosen")
        .class_if(is_pointed, "pointed")
        .class_if(proves, "proves")
        .class_if(process.doomed.is_some(), "doomed")
        .class_if(process.traitor, "traitor")
        .class(side)
        .with("data-process", id)
        .at(at)
        .holding([body, around]);
    let timers = (view.processes.len() <= TIMED).then(|| timers(scene, process).at(at));
    Some(group("").keyed(format!("p{id}")).holding([whole]).holding(timers))
}

/// True if a process looks the same in two scenes, so that it need not be redrawn.
pub fn looks_alike(a: &Scene<'_>, b: &Scene<'_>, id: u32) -> bool {
    let frame = |scene: &Scene<'_>| {
        let Picture { view, frame, .. } = scene.picture;
        let role = Role::of(view, id);
        (scene.language, *frame, scene.picture.at(id), view.processes.len(), role)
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
    a.marks.of(id) == b.marks.of(id)
        && frame(a) == frame(b)
        && match (a.picture.view.process(id), b.picture.view.process(id)) {
            (Some(a), Some(b)) => alike(a, b),
            _ => false,
        }
}

/// A process's role in a replication protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Role {
    Primary,
    Leader,
    Client,
}

impl Role {
    /// Returns the role of a process. A process without a log is a client.
    fn of(view: &View, id: u32) -> Option<Self> {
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
fn body(process: &ProcessView, role: Option<Role>, radius: f64) -> Element {
    match process.traitor {
        false if role == Some(Role::Client) => {
            let half = radius * 0.9;
            let [corner, side] = [-half, 2.0 * half].map(|length| tenths(length).to_string());
            Element::new("rect", "body")
                .with("x", &corner)
                .with("y", &corner)
                .with("width", &side)
                .with("height", &side)
                .with("rx", 4)
        }
        // A small process needs longer spikes to be recognizable.
        true if radius < SMALL => figure(&jagged((0.0, 0.0), radius * 1.4), "body"),
        true => figure(&jagged((0.0, 0.0), radius * 1.16), "body"),
        false => circle("body", radius),
    }
}

/// Draws a process's decision at its upper corner: by name if the value has one and it fits.
fn decision(view: &View, process: &ProcessView, value: u32, radius: f64) -> Element {
    let (size, corner) = (badge_size(radius), radius * 0.85);
    match view.values.get(value as usize).filter(|_| radius >= SMALL) {
        Some(name) => {
            let half = text_width(name, SIZE) * 0.6 + 6.0;
            let outwards = if process.x < 350 { -half } else { half };
            plate(value, name, (outwards, -corner - 4.0), half, size)
        }
        None => badge(&view.values, value, (corner, -corner), size, true),
    }
}

fn badge_size(radius: f64) -> f64 {
    if radius < 14.0 { 7.0 } else { 10.0 }
}

fn described(view: &View, process: &ProcessView, language: Language) -> String {
    let mut parts = vec![process.name.clone(), process.status_title.clone()];
    parts.extend(process.glance.iter().map(|field| format!("{} {}", field.name, field.value)));
    parts.extend(process.gathering.as_ref().map(|gathering| {
        gathered(language, &gathering.title, gathering.have.len(), gathering.need)
    }));
    parts
        .extend(process.decided.map(|value| decided(language, &words::value(&view.values, value))));
    parts.extend(traitor(language, process));
    parts.extend(process.doomed.map(|effects| doomed(language, effects)));
    let (said, hint) = (parts.join(&say!(language, ", ", "，")), MENU_HINT.say(language));
    say!(language, "{said}. {hint}", "{said}。{hint}")
}

fn cross(size: f64) -> Element {
    path("crossed", line((-size, -size), (size, size)) + &line((size, -size), (-size, size)))
}

/// Draws quorum progress: a ring with one segment per process, filled for those that replied, and
/// the count on the outer side.
fn ring(scene: &Scene<'_>, process: &ProcessView, at: Point, gathering: &Gathering) -> Element {
    let (view, frame) = (&scene.picture.view, &scene.picture.frame);
    let processes = &view.processes;
    let count = processes.len().max(1) as f64;
    let radius = frame.radius + if frame.radius < SMALL { 3.0 } else { 9.0 };
    let gap = if count > 12.0 { 0.0 } else { 0.012 };
    let segment = |(place, process): (usize, &ProcessView)| {
        let from = place as f64 / count;
        path("segment", arc((0.0, 0.0), radius, from + gap, from + 1.0 / count - gap))
            .class_if(gathering.have.contains(&process.id), "have")
            .holding([title(format!("{}: {}", gathering.title, process.name))])
    };
    // Keep the count above a label on the same side.
    let lines = lines(view, process, scene.language, frame);
    let beside = place(process, &lines, at, frame);
    let is_right = process.x > 650;
    let above = if is_right == (beside.x > 0.0) { beside.y - LINE + 2.0 } else { f64::MAX };
    let high = (10.0 - radius).min(above);
    let (class, x, y) = match process.x {
        ..350 | 651.. if !frame.roomy => ("above", 0.0, -radius - 4.0),
        _ if is_right => ("right", radius + 3.0, high),
        _ => ("", -radius - 3.0, high),
    };
    let need = (process.decided.is_none() && processes.len() <= TIMED).then(|| {
        let need = format!("{}/{}", gathering.have.len(), gathering.need);
        words("need", (x, y), need).class(class)
    });
    group("ring")
        .class(&gathering.mark.map(mark_class).unwrap_or_default())
        .holding(processes.iter().enumerate().map(segment))
        .holding(need)
}

/// The placement of a process's label relative to its centre: the CSS class that aligns it, the
/// start of the first line, and its width.
struct Place {
    class: &'static str,
    x: f64,
    y: f64,
    wide: f64,
}

/// Returns the lines of a process's label: its role, its Byzantine behaviour if any, then its most
/// important state.
fn lines(view: &View, process: &ProcessView, language: Language, frame: &Frame) -> Vec<Field> {
    let fits = |words: &str| frame.roomy || text_width(words, SIZE) < frame.width * BELOW;
    let short = || TRAITOR.say(language).to_owned();
    let plain =
        |value: String| Field { name: String::new(), value, mark: None, changed: false, was: None };
    let role = Role::of(view, process.id);
    let title = |role: Role| plain(role.title().say(language).to_owned());
    let conduct = traitor(language, process);
    let conduct = conduct.map(|words| plain(if fits(&words) { words } else { short() }));
    let glance = process.glance.iter().cloned();
    if frame.brief && process.glance.len() > 1 {
        // The most important field is the last one that contains a proposed value.
        let most = glance.clone().rfind(|field| field.mark.is_some()).or(glance.clone().next());
        let leads = role.filter(|role| role.leads()).map(title);
        return conduct.or(leads).into_iter().chain(most).collect();
    }
    // On a phone only three lines fit below a process, and its shape already shows the role.
    let role = role.filter(|_| frame.roomy || process.glance.len() < 3).map(title);
    role.into_iter().chain(conduct).chain(glance).collect()
}

/// Places a label on the outer side of its process, raised near the top to clear its neighbours'
/// labels. If there is no space beside the process, the label goes below it.
fn place(process: &ProcessView, lines: &[Field], (at, high): Point, frame: &Frame) -> Place {
    let reach = frame.radius + 18.0;
    let centred = (lines.len() as f64 - 1.0) * -LINE / 2.0 + 4.0;
    let wide = lines.iter().map(line_width).fold(0.0, f64::max);
    let bottom = high + reach + 8.0 + LINE * (lines.len() as f64 - 1.0) + 4.0;
    let (middle, low) = ((350..=650).contains(&process.x), process.y > 500);
    // Many messages cross below the top process, so put its label beside it, where only messages to
    // itself pass.
    let ends = at + reach + wide + 4.0;
    if !frame.roomy && middle && !low && lines.len() <= BESIDE && ends <= frame.width {
        return Place { class: "glance right", x: reach, y: 4.0, wide };
    }
    if !frame.roomy || (middle && low && bottom <= frame.height) {
        // Shift the label inwards if the process is near the edge.
        let half = wide / 2.0 + 4.0;
        let inside = at.clamp(half, (frame.width - half).max(half));
        // Messages from the upper half leave downwards, so keep their first positions free.
        let clear = if low { 0.0 } else { SETTING_OUT };
        return Place { class: "glance below", x: inside - at, y: reach + 8.0 + clear, wide };
    }
    let left = process.x < 350 || (low && process.x < 500);
    let x = if left { -reach } else { reach };
    let y = if middle && !low { (2.0 * centred - 4.0).max(LINE - high) } else { centred };
    Place { class: if left { "glance left" } else { "glance right" }, x, y, wide }
}

fn line_width(field: &Field) -> f64 {
    let badge = if field.mark.is_some() { 18.0 } else { 0.0 };
    // Changed values are bold, and therefore wider.
    let letters = if field.changed { 1.1 } else { 1.0 };
    (text_width(&field.name, SIZE) + text_width(&field.value, SIZE)) * letters + 4.0 + badge
}

/// Returns the areas covered by the processes and their labels.
pub fn standing(view: &View, language: Language, frame: &Frame, points: &[Point]) -> Vec<Rect> {
    let radius = frame.radius + 11.0;
    let process = |(id, &at): (u32, &Point)| {
        let words = words_cover(view, language, frame, id, at);
        let counts = view.processes.get(id as usize).is_some_and(|one| one.gathering.is_some());
        let above = (at.0, at.1 - radius - 8.0);
        let need = (counts && !frame.roomy).then(|| Rect::around(above, 14.0, 8.0));
        [Some(Rect::around(at, radius, radius)), need, words]
    };
    (0..).zip(points).flat_map(process).flatten().collect()
}

/// True if all processes show their labels.
fn are_worded(view: &View, frame: &Frame) -> bool {
    view.processes.len() <= if frame.roomy { WORDED } else { WORDED_BELOW }
}

/// Returns the area of a process's label, or `None` if it is not shown.
fn words_cover(view: &View, language: Language, frame: &Frame, id: u32, at: Point) -> Option<Rect> {
    let process = view.processes.get(id as usize)?;
    let lines = lines(view, process, language, frame);
    if !frame.worded || !are_worded(view, frame) || lines.is_empty() {
        return None;
    }
    let place = place(process, &lines, at, frame);
    let (left, right) = match place.class {
        "glance left" => (place.x - place.wide, place.x),
        "glance right" => (place.x, place.x + place.wide),
        _ => (place.x - place.wide / 2.0, place.x + place.wide / 2.0),
    };
    let bottom = place.y + LINE * (lines.len() as f64 - 1.0) + 4.0;
    Some(Rect { least: (left, place.y - 11.0), most: (right, bottom) }.moved(at))
}

/// Draws a process's label: one line per field, with a badge for a proposed value.
fn words_of(scene: &Scene<'_>, process: &ProcessView, at: Point) -> Option<Element> {
    let (view, frame) = (&scene.picture.view, &scene.picture.frame);
    let lines = lines(view, process, scene.language, frame);
    if !frame.worded || lines.is_empty() {
        return None;
    }
    let place = place(process, &lines, at, frame);
    let room = match place.class {
        "glance left" => at.0 + place.x,
        "glance right" => frame.width - at.0 - place.x,
        _ => frame.width,
    };
    let lines: Vec<Field> = lines.into_iter().map(|field| shortened(field, room)).collect();
    let line = |(nth, field): (usize, &Field)| {
        let y = place.y + nth as f64 * LINE;
        let (x, badge_x, anchor) = with_badge(&place, field);
        let mut text = words("words", (x, y), "").class_if(field.changed, "changed");
        if let Some(anchor) = anchor {
            text = text.with("text-anchor", anchor);
        }
        let text = if field.name.is_empty() {
            text.saying(&field.value)
        } else {
            let value = format!("\u{a0}{}", field.value);
            text.holding([
                Element::new("tspan", "quiet").saying(&field.name),
                Element::new("tspan", "").saying(value),
            ])
        };
        // With a replicated log, colours distinguish the requests. Their numbers mean nothing to
        // the reader.
        let letters = |value: u32| match view.ledger {
            Some(_) => String::new(),
            None => on_badge(&view.values, value),
        };
        let badge = |value| lettered(value, &letters(value), (badge_x, y - 4.5), 7.0, false);
        let badge = field.mark.map(badge);
        badge.into_iter().chain([text])
    };
    let lines = lines.iter().enumerate().flat_map(line);
    Some(group(place.class).class_if(!are_worded(view, frame), "on-demand").holding(lines))
}

/// Truncates a line to fit the panel. The process's menu and the inspector show it in full.
fn shortened(mut field: Field, room: f64) -> Field {
    // Do not truncate a line just because it is bold for one step.
    let enough = if field.changed { room * 1.1 } else { room };
    if line_width(&field) <= enough + 2.0 {
        return field;
    }
    // Truncate the name first, because the value is more informative.
    for is_name in [true, false] {
        let text = if is_name { field.name.clone() } else { field.value.clone() };
        let mut letters = text.chars().count();
        while line_width(&field) > room + 2.0 && letters > LEAST_LETTERS {
            letters -= 1;
            let short: String = text.chars().take(letters).collect();
            let short = format!("{}…", short.trim_end());
            *(if is_name { &mut field.name } else { &mut field.value }) = short;
        }
    }
    field
}

/// Returns the x coordinates of a line's text and badge, and its alignment if that differs from the
/// other lines. The badge is next to the process, or before the text if the label is below.
fn with_badge(place: &Place, field: &Field) -> (f64, f64, Option<&'static str>) {
    if field.mark.is_none() {
        return (place.x, place.x, None);
    }
    match place.class {
        "glance left" => (place.x - 18.0, place.x - 7.0, None),
        "glance right" => (place.x + 18.0, place.x + 7.0, None),
        _ => {
            // The text width is only an estimate, so start the text where the badge ends.
            let left = place.x - line_width(field) / 2.0;
            (left + 18.0, left + 7.0, Some("start"))
        }
    }
}

/// Draws a small clock for each timer. Its hand turns until the timer fires, and clicking it fires
/// the timer at once.
fn timers(scene: &Scene<'_>, process: &ProcessView) -> Element {
    let Picture { view, frame, .. } = scene.picture;
    let at = scene.picture.at(process.id).unwrap_or_default();
    let lines = lines(view, process, scene.language, frame);
    let is_above = process.y > 500 && place(process, &lines, at, frame).class == "glance below";
    let timer = |(nth, timer): (usize, &TimerView)| {
        let label = fire_now(scene.language, &timer.title, &process.name);
        group("clock-face")
            .keyed(&timer.id)
            .with("data-timer", &timer.id)
            .with("role", "button")
            .with("tabindex", -1)
            .with("aria-label", &label)
            .at(clock_at(process, frame, is_above, nth))
            .holding([
                title(label),
                circle("clock-reach", 12.0),
                circle("clock-rim", CLOCK),
                path("clock-hand", "M0 0V-5"),
            ])
    };
    group("timers").holding(process.timers.iter().take(TIMERS).enumerate().map(timer))
}

/// Returns the position of a timer's clock on the outer side of the process, clear of labels and
/// messages. Further clocks go downwards if the label is beside the process, and upwards if it is
/// below.
fn clock_at(process: &ProcessView, frame: &Frame, is_above: bool, nth: usize) -> Point {
    let (beside, down) = if frame.roomy { (0.125, 0.09) } else { (0.02, -0.09) };
    let (first, next) = match (process.x, process.y) {
        (350..=650, ..350) => (0.9, 0.09),
        (350..=650, _) if is_above => (0.37, -0.09),
        (..350, _) => (0.75 - beside, -down),
        (651.., _) => (0.25 + beside, down),
        (..500, _) => (0.62, -down),
        _ => (0.38, down),
    };
    let (x, y) = around(first + [0.0, next, -next][nth % TIMERS]);
    let reach = frame.radius + 13.0;
    (reach * x, reach * y)
}

fn fire_now(language: Language, title: &str, name: &str) -> String {
    say!(language, "{name}: {title}. Press to fire it now.", "{name}：{title}。按下可立即触发。")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn of_a_line_without_room_the_value_stays_as_long_as_it_can() {
        let line = |name: &str, value: &str, room: f64| {
            let (name, value) = (name.to_owned(), value.to_owned());
            let field =
                shortened(Field { name, value, mark: Some(2), changed: false, was: None }, room);
            format!("{} {}", field.name, field.value)
        };
        assert_eq!(line("accepted", "1.2: 2", 200.0), "accepted 1.2: 2");
        assert_eq!(line("accepted", "1.2: 2", 100.0), "acc… 1.2: 2");
        assert_eq!(line("锁定", "0（第 1 阶段）", 100.0), "锁定 0（第…");
    }
}
