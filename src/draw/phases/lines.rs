//! The lines of the processes: their names, their outages, and the requests that they carry from
//! one view to the next.

use super::Painter;
use super::columns::Span;
use super::sheet::{Layer, Spot, Tone};
use super::words::short_name;
use crate::scene::element::{group_element, path_element, rect_element, text_element};
use crate::scene::geometry::{Point, Rect};
use crate::scene::labels::BYZANTINE_LABEL;
use crate::scene::target::ClickTarget;
use crate::scene::text::{MIN_FONT_SIZE, bold_width};
use bivalent_wire::compact::CompactSort;
use bivalent_wire::{ChartPhase, Outage, OutageKind, RunView, say};

/// A bolt of lightning, which cannot be mistaken for the letter of a request.
const BOLT: &str = "M3 -10L-6 2H-1L-3 10L6 -3H1z";

/// The least length of an outage, which leaves room for its symbol.
const MIN_OUTAGE_LENGTH: f64 = 14.0;

/// The margin to the left of the names, their font size, and their greatest width.
fn name_metrics(is_narrow: bool) -> (f64, f64, f64) {
    if is_narrow { (4.0, 12.0, 34.0) } else { (14.0, 14.0, 70.0) }
}

/// Returns the x coordinate at which the lines begin.
pub fn names_width(run: &RunView, rows: &[u32], is_narrow: bool) -> f64 {
    let (margin, size, widest) = name_metrics(is_narrow);
    let widths = rows.iter().map(|p| bold_width(&short_name(run, *p, size, widest), size));
    margin + widths.fold(0.0, f64::max) + if is_narrow { 3.0 } else { 12.0 }
}

impl Painter<'_> {
    pub(super) fn lines(&mut self) {
        let mut carried = Vec::new();
        for p in self.rows.clone() {
            self.name(p);

            let mut gaps = Vec::new();
            for outage in self.chart.outages.iter().filter(|outage| outage.process == p) {
                let span = self.span_of(outage, &gaps);
                if span.right - span.left >= MIN_OUTAGE_LENGTH {
                    self.label_outage(outage, span);
                    gaps.push(span);
                }
            }

            self.draw_line(p, self.columns.lines, &gaps, "phases-line");
            for (span, request) in self.carried(p) {
                self.draw_line(p, span, &gaps, &format!("phases-carried {}", self.colour(request)));
                carried.push((request, span, self.y(p)));
            }
        }

        carried.compact_sort_by_key(|(request, ..)| *request);
        for stretches in carried.chunk_by(|one, other| one.0 == other.0) {
            self.label_carried(stretches);
        }
    }

    /// Labels one of the thick lines of a request. Each has its extent and its y coordinate.
    fn label_carried(&mut self, stretches: &[(Option<u32>, Span, f64)]) {
        // The label stands right on a line if it can, and otherwise clears the tallies on it.
        let mut spots = Vec::new();
        for half in [0.0, self.tile / 2.0] {
            for part in [0.6, 0.8, 0.4, 0.2] {
                for (_, Span { left, right }, y) in stretches {
                    let area =
                        Rect::from_centre(Point::new(left + (right - left) * part, *y), 0.0, half);
                    spots.extend([Spot::above(area)[0], Spot::below(area)[0]]);
                }
            }
        }

        let name = self.request_name(stretches[0].0.unwrap_or_default());
        let wording = say!(self.language, "carries {name}", "携带 {name}");
        self.sheet.label(Tone::Plain, vec![wording], spots);
    }

    fn name(&mut self, p: u32) {
        let (language, y) = (self.language, self.y(p));
        let (margin, size, widest) = name_metrics(self.is_narrow());
        let is_byzantine = self.is_byzantine(p);
        let name = short_name(self.run, p, size, widest);
        let right = margin + bold_width(&name, size);
        self.sheet.reserve(Rect::from_edges(0.0, y - 6.0, right, y + 6.0));

        let reach = Rect::from_edges(0.0, y - 14.0, self.columns.lines.left, y + 14.0);
        let grip =
            self.options.is_interactive.then(|| rect_element("phases-name-grip", reach, 4.0));
        let text = text_element("phases-text is-title", Point::new(margin, y + size * 0.33), name)
            .with_class_if(is_byzantine, "is-fault")
            .with_attribute("font-size", size);
        let name = group_element("").with_attribute("data-replica", p);
        self.sheet.add(Layer::Words, name.with_children(grip).with_children([text]));
        let line = vec![Point::new(margin, y), Point::new(right, y)];
        self.targets.push(ClickTarget { item: format!("p{p}"), steps: (0, self.run.step), line });
        if !is_byzantine {
            return;
        }

        let spot = Spot::start(margin.min(6.0), y + 21.0);
        self.sheet.write(Tone::Fault, BYZANTINE_LABEL.say(language), MIN_FONT_SIZE, spot);

        let behaviour = self.run.process(p).and_then(|process| process.behaviour.as_ref());
        let mut messages = self.columns.views.iter().flat_map(|view| &view.messages);
        let is_primary = self.columns.views.iter().any(|view| self.primary(view) == p);
        let is_silent = behaviour.is_some_and(|(name, _)| name == "silent");
        if is_silent && !is_primary && messages.all(|it| it.from != p) {
            let Span { left, right } = self.columns.lines;
            let spots = [0.35, 0.5, 0.2, 0.65]
                .map(|part| Spot::middle(left + (right - left) * part, y - 6.0));
            let wordings = vec![
                say!(language, "sends nothing", "不发任何消息"),
                say!(language, "silent", "沉默"),
            ];
            self.sheet.label(Tone::Fault, wordings, spots.into());
        }
    }

    /// Returns the part of a line between the last mark before an outage and the first one after it.
    fn span_of(&self, outage: &Outage, earlier: &[Span]) -> Span {
        let mut left = earlier.last().map_or(self.columns.lines.left, |span| span.right);
        let mut right = self.columns.lines.right;
        for view in &self.columns.views {
            let column = self.columns.span(view, ChartPhase::Propose);
            if self.primary(view) == outage.process && view.change.is_none() {
                left = left.max(column.map_or(0.0, |column| column.right + 6.0));
            }

            let Some(band) = self.columns.band(view) else { continue };
            let asked = view.marks_of(ChartPhase::Report).map(|report| report.step).min();
            if asked.is_some_and(|step| step <= outage.start) {
                left = left.max(band.left);
            } else if asked.zip(outage.end).is_some_and(|(step, end)| step >= end) {
                right = right.min(band.left);
            }
        }

        let own = || self.placed.iter().filter(|mark| mark.process == outage.process);
        let before = own().filter(|mark| mark.step <= outage.start);
        left = before.fold(left, |x, mark| x.max(mark.area.max.x + 6.0));
        let after = own().filter(|mark| outage.end.is_some_and(|end| mark.step >= end));
        right = after.map(|mark| mark.area.min.x).filter(|x| *x > left).fold(right, f64::min);

        // A crash after the last column still needs its symbol.
        if outage.kind == OutageKind::Crash {
            right = right.max(left + MIN_OUTAGE_LENGTH).min(self.options.width);
            left = left.min(right - MIN_OUTAGE_LENGTH);
        }
        Span { left, right }
    }

    fn label_outage(&mut self, outage: &Outage, span: Span) {
        let (language, y) = (self.language, self.y(outage.process));
        let beside_line = |x: f64| [Spot::start(x, y - 6.0), Spot::start(x, y + 15.0)];
        if outage.kind == OutageKind::Crash {
            let centre = Point::new(span.left + ((span.right - span.left) / 2.0).min(16.0), y);
            let area = Rect::from_centre(centre, 6.0, 9.0);
            let bolt = group_element("")
                .with_children([path_element("phases-bolt", BOLT).translated_to(centre)]);
            self.place(outage.process, outage.start, area, bolt);

            let crashes = say!(language, "crashes", "崩溃");
            let restarts = outage.end.map(|_| say!(language, "crashes, restarts", "崩溃后重启"));
            let mut spots = beside_line(area.max.x + 3.0).to_vec();
            spots.extend(Spot::around(&[area.grown_by(3.0)]));
            self.sheet.label(Tone::Fault, restarts.into_iter().chain([crashes]).collect(), spots);
            return;
        }

        let wording = match outage.kind {
            OutageKind::Pause => say!(language, "paused", "已暂停"),
            _ => say!(language, "cut off", "被隔离"),
        };
        let starts = (0..6).map(|nth| span.left + 4.0 + 20.0 * f64::from(nth));
        let starts = starts.filter(|x| x + 10.0 < span.right);
        self.sheet.label(Tone::Title, vec![wording], starts.flat_map(beside_line).collect());
    }

    /// Returns the stretches from where a replica has prepared a request to where it reports it.
    fn carried(&self, p: u32) -> Vec<(Span, Option<u32>)> {
        let mut stretches = Vec::new();
        for view in &self.columns.views {
            let Some(report) = view.mark(ChartPhase::Report, p).filter(|it| it.note.is_none())
            else {
                continue;
            };
            let origin = self.columns.views.iter().find(|it| Some(it.view) == report.prepared_in);
            let from = origin.and_then(|origin| self.columns.span(origin, ChartPhase::Prepare));
            if let Some((from, to)) = from.zip(self.columns.span(view, ChartPhase::Report)) {
                stretches.push((Span { left: from.right, right: to.left }, report.request));
            }
        }
        stretches
    }

    /// Draws a stretch of a process's line, dotted where it lies in one of the `gaps`.
    fn draw_line(&mut self, p: u32, span: Span, gaps: &[Span], class: &str) {
        let y = self.y(p);
        let mut x = span.left;
        let edges = gaps.iter().flat_map(|gap| [(gap.left, ""), (gap.right, " is-away")]);
        for (edge, state) in edges.chain([(span.right, "")]) {
            let edge = edge.min(span.right);
            if edge > x {
                self.sheet.line(&format!("{class}{state}"), Point::new(x, y), Point::new(edge, y));
                x = edge;
            }
        }
    }
}
