//! The label beside a process: its role, term and most important state.
//!
//! A label that does not fit loses lines. No line is ever truncated.

use super::disc::Disc;
use super::executed::byzantine_log;
use super::layout::StageLayout;
use super::log_strip::LogStrip;
use super::regions::Lines;
use crate::scene::element::{
    SvgElement, badge_with_text, group_element, name_size, rect_element, term_class, text_element,
};
use crate::scene::geometry::{Point, Rect, Size, centroid, unit_direction};
use crate::scene::id_spaces::id_space_of;
use crate::scene::labels::{
    BYZANTINE_LABEL, byzantine_label, lag_label, network_badge_text, value_look, value_name,
};
use crate::scene::text::{bold_width, text_width};
use bivalent_wire::words::{Language, capitalize};
use bivalent_wire::{ProcessStatus, ProcessView, QuorumProgress, RoleKind, StateField, say};

/// With more processes than this, a label appears only for the process under the pointer.
const MAX_LABELLED: usize = 13;

/// Beside a wide picture, the labels of a network with fewer page pixels name only roles.
const MIN_WIDTH_FOR_STATE: f64 = 600.0;

const FONT_SIZE: f64 = 12.5;
const LINE_HEIGHT: f64 = 17.0;
const CHIP_HEIGHT: f64 = 18.0;

/// The width of a value's badge, including the gap before it.
const BADGE_WIDTH: f64 = 21.0;

/// The directions in which a label can lie from its process. The last four are beside it, but raised
/// or lowered.
const DIRECTIONS: [Point; 12] = [
    Point::new(1.0, 0.0),
    Point::new(-1.0, 0.0),
    Point::new(0.0, -1.0),
    Point::new(0.0, 1.0),
    Point::new(0.7, -0.7),
    Point::new(-0.7, -0.7),
    Point::new(0.7, 0.7),
    Point::new(-0.7, 0.7),
    Point::new(1.0, -0.4),
    Point::new(-1.0, -0.4),
    Point::new(1.0, 0.4),
    Point::new(-1.0, 0.4),
];

/// The amount of detail in a label, from most to least.
#[derive(Clone, Copy, PartialEq, PartialOrd)]
enum Detail {
    Full,
    /// The role, one field and the quorum.
    Brief,
    /// The role and one field.
    Short,
    /// The role and the value of one field.
    Terse,
    /// A single line, or two that a result needs.
    Minimal,
}

const DETAILS: [Detail; 5] =
    [Detail::Full, Detail::Brief, Detail::Short, Detail::Terse, Detail::Minimal];

#[derive(Clone, Debug, PartialEq)]
enum Line {
    /// A term, ballot or view: its number and its text.
    Term(u32, String),
    Log(LogStrip),
    /// Two lines side by side: one that ends with a badge, and the words after it.
    Joined(Box<[Line; 2]>),
    Text {
        name: String,
        value: String,
        /// The CSS class of the value.
        class: &'static str,
        /// The look of a proposed value and the text on its badge.
        badge: Option<(u32, String)>,
    },
}

impl Line {
    fn plain(value: String, class: &'static str) -> Self {
        Self::Text { name: String::new(), value, class, badge: None }
    }

    fn size(&self) -> Size {
        match self {
            Self::Joined(parts) => {
                Size::new(parts[0].size().width + 3.0 + parts[1].size().width, LINE_HEIGHT)
            }
            Self::Log(strip) => strip.size(),
            Self::Term(_, text) => Size::new(text_width(text, FONT_SIZE) + 12.0, CHIP_HEIGHT + 2.0),
            Self::Text { name, value, badge, .. } => {
                let gap = if name.is_empty() || value.is_empty() { 0.0 } else { 4.0 };
                let badge = if badge.is_some() { BADGE_WIDTH } else { 0.0 };
                let text = text_width(name, FONT_SIZE) + gap + bold_width(value, FONT_SIZE);
                Size::new(text + badge, LINE_HEIGHT)
            }
        }
    }

    /// Draws the line into `area`. `align` is 0 for left, 0.5 for centred and 1 for right.
    fn draw(&self, area: Rect, align: f64) -> Vec<SvgElement> {
        let Point { x, y } = area.centre();
        let (name, value, class, badge) = match self {
            Self::Text { name, value, class, badge } => (name, value, class, badge),
            Self::Joined(parts) => {
                let [first, second] = [0, 1].map(|nth| parts[nth].size().width / 2.0);
                let part = |x, half| Rect::from_centre(Point::new(x, y), half, LINE_HEIGHT / 2.0);
                let mut elements = parts[0].draw(part(area.min.x + first, first), 1.0);
                elements.extend(parts[1].draw(part(area.max.x - second, second), 0.0));
                return elements;
            }
            Self::Log(strip) => return vec![strip.draw(area)],
            Self::Term(number, text) => {
                let chip =
                    Rect::from_centre(Point::new(x, y), area.size().width / 2.0, CHIP_HEIGHT / 2.0);
                let parts =
                    [rect_element("", chip, 5.0), text_element("", Point::new(x, y + 4.3), text)];
                let chip = group_element("term-chip").with_class(term_class(*number));
                return vec![chip.with_children(parts)];
            }
        };
        let (x, anchor) = match badge {
            Some(_) if align > 0.0 => (area.max.x - BADGE_WIDTH, "end"),
            _ if align == 0.0 => (area.min.x, "start"),
            _ if align == 1.0 => (area.max.x, "end"),
            _ => (x, "middle"),
        };
        let gap = if name.is_empty() || value.is_empty() { "" } else { "\u{a0}" };
        let spans = [("quiet", format!("{name}{gap}")), (*class, value.clone())];
        let spans = spans.into_iter().filter(|(_, text)| !text.is_empty());
        let spans = spans.map(|(class, text)| SvgElement::new("tspan", class).with_text(text));
        let text = text_element("words", Point::new(x, y + 4.3), "")
            .with_attribute("text-anchor", anchor)
            .with_children(spans);
        let badge = badge.as_ref().map(|(value, letters)| {
            badge_with_text(*value, letters, Point::new(area.max.x - 9.0, y), 7.5, false)
        });
        [text].into_iter().chain(badge).collect()
    }
}

/// The label of a process, positioned relative to the process's centre.
#[derive(Clone, Debug, PartialEq)]
pub struct ProcessLabel {
    lines: Vec<Line>,
    pub bounds: Rect,
    /// The alignment of the lines: 0 for left, 0.5 for centred and 1 for right.
    align: f64,
}

impl ProcessLabel {
    pub fn draw(&self) -> SvgElement {
        let mut top = self.bounds.min.y;
        let line = |line: &Line| {
            let Size { width, height } = line.size();
            let left = self.bounds.min.x + (self.bounds.size().width - width) * self.align;
            top += height;
            line.draw(Rect::from_edges(left, top - height, left + width, top), self.align)
        };
        group_element("glance").with_children(self.lines.iter().flat_map(line))
    }
}

impl StageLayout {
    /// Gives each process the most detailed label for which there is room.
    pub(super) fn place_process_labels(&mut self) {
        let view = self.view.clone();
        if view.processes.len() > MAX_LABELLED {
            return;
        }
        let obstacles = Lines::new(self);
        // If the first labels leave no room for a later one, all become shorter.
        let fixed = self.taken.len();
        for most in usize::from(!self.viewport.has_side_space)..DETAILS.len() {
            self.taken.truncate(fixed);
            self.labels.clear();
            let mut is_complete = true;
            for (nth, process) in view.processes.iter().enumerate() {
                let at = self.points[nth];
                let label = self.find_label(process, at, &DETAILS[most..], &obstacles);
                is_complete &=
                    label.is_some() || self.label_lines(process, Detail::Minimal).is_empty();
                self.taken.extend(label.as_ref().map(|label| label.bounds.translated_by(at)));
                self.labels.push(label);
            }
            if is_complete {
                break;
            }
        }
    }

    fn find_label(
        &self,
        process: &ProcessView,
        at: Point,
        details: &[Detail],
        obstacles: &Lines,
    ) -> Option<ProcessLabel> {
        let outward = unit_direction(centroid(&self.points), at);
        let alignment = |Point { x, y }: Point| x * outward.x + y * outward.y;
        // Messages pass on the inner side, so a shorter label outside is better than a long one
        // inside.
        for least in [-0.3, -2.0] {
            for &detail in details {
                let lines = self.label_lines(process, detail);
                if lines.is_empty() {
                    return None;
                }
                let mut best: Option<(f64, ProcessLabel)> = None;
                for direction in DIRECTIONS.into_iter().filter(|it| alignment(*it) > least) {
                    let beats = |score| best.as_ref().is_none_or(|(best, _)| best + 0.01 < score);
                    let score = alignment(direction) + legibility(direction);
                    if !beats(score) {
                        continue;
                    }

                    let label = self.label_towards(lines.clone(), at, direction);
                    let area = label.bounds.translated_by(at);
                    let score = score - 1.5 * f64::from(obstacles.interference(&area));
                    if beats(score) && self.is_free(&area, &[]) {
                        best = Some((score, label));
                    }
                }
                if let Some((_, label)) = best {
                    return Some(label);
                }
            }
        }
        None
    }

    /// Returns the label that appears on hover if a process has no permanent one.
    pub(super) fn hover_label(&self, process: &ProcessView, at: Point) -> Option<ProcessLabel> {
        let lines = self.label_lines(process, Detail::Full);
        let side = if at.x < self.viewport.width / 2.0 { 1.0 } else { -1.0 };
        (!lines.is_empty()).then(|| self.label_towards(lines, at, Point::new(side, 0.0)))
    }

    /// Positions a label in a direction from its process, and shifts it into the panel.
    fn label_towards(&self, lines: Vec<Line>, at: Point, direction: Point) -> ProcessLabel {
        let sizes = lines.iter().map(Line::size);
        let Size { width, height } = sizes
            .fold(Size::ZERO, |all, it| Size::new(all.width.max(it.width), all.height + it.height));
        let reach = self.viewport.radius + 15.0;
        let side = |it: f64| if it.abs() < 0.5 { 0.0 } else { it.signum() };
        let centre = |at: f64, direction: f64, size: f64, limit: f64| {
            let wanted = at + direction * reach + side(direction) * size / 2.0;
            wanted.min(limit - size / 2.0 - 3.0).max(size / 2.0 + 3.0) - at
        };
        let x = centre(at.x, direction.x, width, self.viewport.width);
        let y = centre(at.y, direction.y, height, self.viewport.content_height());
        let bounds = Rect::from_centre(Point::new(x, y), width / 2.0, height / 2.0);
        ProcessLabel { lines, bounds, align: 0.5 - side(direction.x) / 2.0 }
    }

    fn label_lines(&self, process: &ProcessView, detail: Detail) -> Vec<Line> {
        if let Some(caption) = &process.caption {
            return caption_lines(process, caption, detail, self.language);
        }

        let mut lines = Vec::new();
        let is_overlay = id_space_of(&self.view).is_some();
        if is_overlay || name_size(&process.name, self.viewport.radius).is_none() {
            lines.push(Line::plain(process.name.clone(), "changed"));
        }
        let shows_only_role = !self.viewport.look.has_details()
            && self.view.screen.is_wide
            && self.viewport.width * self.viewport.zoom < MIN_WIDTH_FOR_STATE;
        lines.extend(lag_label(self.language, process).map(|text| Line::plain(text, "faulty")));
        let role = process.role.as_ref();
        let class = if process.is_leader() { "changed" } else { "quiet" };
        // A decision replaces the role, except that of a process that is down.
        let has_role = process.decided.is_none() || process.status.is_down();
        let titled = role.filter(|role| has_role && !role.title.is_empty());

        // The disc shows the role too, so in a short label the log takes the place of its name.
        let log = self.log_strip(process, detail);
        let is_slow_replica =
            process.lag > 0 && log.is_some() && byzantine_log(&self.view).is_some();
        let is_candidate = role.is_some_and(|role| role.kind == RoleKind::Candidate);
        let least_for_role = match byzantine_log(&self.view) {
            Some(_) => Detail::Short,
            None if is_candidate => Detail::Brief,
            None => Detail::Full,
        };
        let named = titled.filter(|_| log.is_none() || detail <= least_for_role);
        let roles = self.view.processes.iter().filter_map(|it| it.role.as_ref());
        lines.extend(named.map(|role| Line::plain(role.label(roles, self.language), class)));
        lines.extend(log.map(Line::Log));

        let mut overwritten = self.overwritten_lines(process);
        if detail == Detail::Minimal && !overwritten.is_empty() {
            return overwritten;
        }
        lines.append(&mut overwritten);

        if process.status == ProcessStatus::Paused || role.is_none() && process.status.is_down() {
            lines.push(Line::plain(capitalize(&process.status_title), "quiet"));
        }
        if let Some(full) = byzantine_label(self.language, process) {
            let short = BYZANTINE_LABEL.say(self.language).to_owned();
            lines.push(Line::plain(if detail == Detail::Full { full } else { short }, "faulty"));
        }
        if let Some(value) = process.decided {
            lines.push(self.decision_line(process, value, detail));
            if detail == Detail::Minimal {
                lines.truncate(1);
            }
            return lines;
        }
        if shows_only_role && titled.is_some() {
            return lines;
        }
        let term = role.and_then(|role| role.term.clone());
        // The log shows the rest of the state of a process that has a term.
        let omits_state = self.is_terse()
            && (self.view.log.is_some() || shows_only_role || process.status.is_down());
        let fields = if term.is_some() || omits_state { &[] } else { &process.glance[..] };
        lines.extend(term.map(|(number, text)| Line::Term(number, text)));
        let line = |field| self.field_line(field, detail < Detail::Terse);
        if let Some(space) = id_space_of(&self.view) {
            // There is little room beside a ring, so the value goes below its title.
            let is_member = space.nodes.get(process.id as usize).is_some_and(|it| it.is_member);
            for field in fields.iter().take(usize::from(!process.status.is_down())) {
                lines.extend(is_member.then(|| Line::plain(field.title.clone(), "quiet")));
                lines.push(self.field_line(field, false));
            }
        } else if detail == Detail::Full {
            lines.extend(fields.iter().map(line));
        } else {
            let proposal = fields.iter().rfind(|field| field.mark.is_some());
            lines.extend(proposal.or(fields.first()).map(line));
        }
        let quorum = process.gathering.as_ref().filter(|_| !self.hides_quorums);
        lines.extend(quorum.filter(|_| detail <= Detail::Brief).map(quorum_line));
        if detail == Detail::Minimal {
            // Only its log shows that a slow replica is behind.
            lines.truncate(1 + usize::from(is_slow_replica));
        }
        lines
    }

    /// Returns the end of a server's log, unless the grid shows it.
    fn log_strip(&self, process: &ProcessView, detail: Detail) -> Option<LogStrip> {
        let log = self.view.log.as_ref().filter(|_| !self.viewport.look.has_log_grid)?;
        let is_short = detail >= Detail::Terse;
        match byzantine_log(&self.view) {
            Some(_) => LogStrip::of_requests(&self.view, &self.executed, process.id, is_short),
            None => LogStrip::new(log, process.id, is_short, self.language),
        }
    }

    /// Names the command that a server has lost, unless the grid does.
    fn overwritten_lines(&self, process: &ProcessView) -> Vec<Line> {
        let log = self.view.log.as_ref().filter(|_| !self.viewport.look.has_log_grid);
        let entry = log.and_then(|log| log.overwritten.as_ref());
        let Some(entry) = entry.filter(|entry| entry.process == process.id) else {
            return Vec::new();
        };

        // In a small panel, the label may stand between two servers.
        let name = &process.name;
        let subject = say!(self.language, "{name} overwrote", "{name} 覆盖了");
        [subject, entry.command.clone()].map(|text| Line::plain(text, "faulty")).into()
    }

    /// Returns the word "decided", and the value if the disc does not show it.
    fn decision_line(&self, process: &ProcessView, value: u32, detail: Detail) -> Line {
        let word = say!(self.language, "decided", "已决定");
        let disc = Disc::new(self, process);
        if disc.shown_value().is_some() {
            return Line::plain(word, "quiet");
        }

        Line::Text {
            name: if detail < Detail::Terse { word } else { String::new() },
            value: value_name(&self.view.values, value),
            class: "changed",
            badge: None,
        }
    }

    fn field_line(&self, field: &StateField, is_named: bool) -> Line {
        let badge = field.mark.map(|value| {
            (value_look(&self.view.values, value), network_badge_text(&self.view, value))
        });
        // A badge replaces the value with which the field begins.
        let rest = badge.as_ref().and_then(|(_, letters)| {
            let rest = field.value.strip_prefix(letters).filter(|_| !letters.is_empty())?;
            (rest.is_empty() || rest.starts_with([' ', '（'])).then(|| rest.trim_start())
        });
        let class = if field.changed { "changed" } else { "" };
        // A state such as "prepared" reads better without its title.
        let is_obvious = field.name == "state" && field.value.starts_with(char::is_alphabetic);
        let line = Line::Text {
            name: if is_named && !is_obvious { field.title.clone() } else { String::new() },
            value: if rest.is_some() { String::new() } else { field.value.clone() },
            class,
            badge,
        };
        match rest.filter(|rest| !rest.is_empty()) {
            Some(rest) => Line::Joined(Box::new([line, Line::plain(rest.to_owned(), class)])),
            None => line,
        }
    }
}

/// Returns a bonus for the directions beside a process, where its label is easiest to read.
fn legibility(direction: Point) -> f64 {
    match direction.y.abs() {
        0.0 => 1.1,
        ..0.5 => 0.6,
        _ => 0.0,
    }
}

/// Returns two of the role, the caption and the quorum. The shortest label has only the caption.
fn caption_lines(
    process: &ProcessView,
    caption: &str,
    detail: Detail,
    language: Language,
) -> Vec<Line> {
    let mut lines = Vec::new();
    if process.is_byzantine {
        lines.push(Line::plain(caption.to_owned(), "faulty"));
        if detail < Detail::Terse {
            lines.push(Line::plain(BYZANTINE_LABEL.say(language).to_owned(), "faulty"));
        }
        return lines;
    }

    let shows_quorum = detail <= Detail::Brief && process.decided.is_none();
    let quorum = process.gathering.as_ref().filter(|_| shows_quorum);
    if caption.is_empty() || detail < Detail::Terse && quorum.is_none() {
        let class = if process.is_leader() { "changed" } else { "quiet" };
        lines.extend(process.role.iter().map(|role| Line::plain(capitalize(&role.title), class)));
    }

    if !caption.is_empty() {
        lines.push(Line::plain(caption.to_owned(), ""));
    }
    lines.extend(quorum.map(quorum_line));
    lines
}

fn quorum_line(quorum: &QuorumProgress) -> Line {
    let value = format!("{}/{}", quorum.have.len(), quorum.need);
    Line::Text { name: quorum.title.clone(), value, class: "need", badge: None }
}
