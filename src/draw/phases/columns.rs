//! Chooses the views that fit, the form of their tallies, and the position of each column.

use bivalent_wire::compact::CompactSort;
use bivalent_wire::{ChartPhase, ChartView, NewViewChoice, PhaseChart};

/// The width of a tally that is only a dot.
const DOT_WIDTH: f64 = 9.0;

/// The width of a slot that has no room for its voter's name.
const BLANK_SLOT_WIDTH: f64 = 8.0;

/// The space between the slots of a tally and its outline.
pub const TALLY_PADDING: f64 = 2.0;

/// The distance from a tally of Commits to the result beside it.
const RESULT_GAP: f64 = 6.0;

/// The greatest factor by which the gaps between columns are stretched.
const MAX_STRETCH: f64 = 6.0;

/// The form of a view's tallies, from the widest to the narrowest.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Form {
    /// A slot for each vote, with the name of its voter.
    Named,
    /// A slot for each vote.
    Blank,
    Dot,
}

/// The forms of the main view and of the others, in the order of preference.
const FORMS: [(Form, Form); 6] = [
    (Form::Named, Form::Named),
    (Form::Named, Form::Blank),
    (Form::Blank, Form::Blank),
    (Form::Named, Form::Dot),
    (Form::Blank, Form::Dot),
    (Form::Dot, Form::Dot),
];

/// The extent of a column along the lines.
#[derive(Clone, Copy, Default)]
pub struct Span {
    pub left: f64,
    pub right: f64,
}

impl Span {
    pub fn middle(self) -> f64 {
        f64::midpoint(self.left, self.right)
    }
}

struct Column {
    view: u32,
    phase: ChartPhase,
    /// The least distance from the column before.
    gap: f64,
    width: f64,
    left: f64,
}

pub struct Columns<'a> {
    chart: &'a PhaseChart,
    has_client: bool,
    tile: f64,
    /// The views that are shown, in ascending order.
    pub views: Vec<&'a ChartView>,
    forms: (Form, Form),
    all: Vec<Column>,
    /// The extent of the lines.
    pub lines: Span,
}

impl<'a> Columns<'a> {
    /// Lays a chart out between the names, which end at `left`, and the `right` edge.
    pub fn new(
        chart: &'a PhaseChart,
        has_client: bool,
        (left, right): (f64, f64),
        tile: f64,
    ) -> Self {
        let lines = Span { left, right: right - tile * 0.25 };
        let forms = (Form::Dot, Form::Dot);
        let mut columns =
            Self { chart, has_client, tile, views: Vec::new(), forms, all: Vec::new(), lines };
        let start = left + 4.0;
        let room = lines.right - (tile - 10.0) - start;

        // Both sides of a conflict are shown, however little room they have.
        let has_results = |view: &ChartView| view.marks_of(ChartPhase::Execute).next().is_some();
        for (rank, number) in chart.priority.iter().enumerate() {
            let Some(view) = chart.views.iter().find(|view| view.view == *number) else { continue };
            let is_needed =
                rank == 0 || rank == 1 && !chart.conflict.is_empty() && has_results(view);
            columns.views.push(view);
            columns.views.compact_sort_by_key(|view| view.view);
            if columns.stretch(room) < 1.0 && !is_needed {
                columns.views.retain(|other| other.view != view.view);
            }
        }

        for forms in FORMS {
            // Arrows between views need more than the least gaps to be told apart, but the last
            // boxes matter more.
            let least = match forms {
                (Form::Blank, Form::Dot) => 0.9,
                _ if columns.views.len() > 1 => 1.2,
                _ => 1.0,
            };
            columns.forms = forms;
            if columns.stretch(room) >= least {
                break;
            }
        }

        let stretch = columns.stretch(room).clamp(0.0, MAX_STRETCH);
        let (mut x, mut all) = (start, columns.list());
        for column in &mut all {
            column.left = x + column.gap * stretch;
            x = column.left + column.width;
        }
        Self { all, ..columns }
    }

    /// Returns the factor by which the gaps must be stretched to fill `room`.
    fn stretch(&self, room: f64) -> f64 {
        let all = self.list();
        let widths: f64 = all.iter().map(|column| column.width).sum();
        (room - widths) / all.iter().map(|column| column.gap).sum::<f64>().max(1.0)
    }

    /// Returns the columns of the views that are shown. The last view keeps room for what is to come.
    fn list(&self) -> Vec<Column> {
        let (tile, quorum) = (self.tile, self.chart.quorum);
        let mut all: Vec<Column> = Vec::new();
        for (index, view) in self.views.iter().enumerate() {
            let mut add = |phase, gap: f64, width| {
                let gap = if all.is_empty() { 0.0 } else { gap };
                all.push(Column { view: view.view, phase, gap, width, left: 0.0 });
            };
            let decision = view.change.as_ref().map(|change| change.decision);
            let is_waiting = matches!(decision, Some(NewViewChoice::Waits(_)));
            let is_open = index + 1 == self.views.len();
            let reaches = |phase| {
                is_open
                    || view.marks.iter().any(|it| it.phase >= phase)
                    || view.messages.iter().any(|it| it.phase >= phase)
            };

            if self.has_client {
                add(ChartPhase::Request, 0.0, 8.0);
            }
            if view.change.is_some() {
                add(ChartPhase::Report, tile - 2.0, tile);
                add(ChartPhase::Propose, tile * 2.0 - 10.0, tile);
            } else {
                add(ChartPhase::Propose, 14.0, 8.0);
            }
            if is_waiting && !is_open {
                continue;
            }

            // A primary that has proposed nothing still needs room for its label.
            add(ChartPhase::PrePrepare, tile * 2.0 - 10.0, tile);
            let tally = self.tally_width(view, quorum);
            for phase in [ChartPhase::Prepare, ChartPhase::Commit] {
                if reaches(phase) {
                    add(phase, tile, tally);
                }
            }
            if reaches(ChartPhase::Execute) {
                add(ChartPhase::Execute, 0.0, RESULT_GAP + tile);
            }
            if let Some(client) = self.chart.client.as_ref().filter(|_| self.has_client) {
                add(ChartPhase::Reply, 12.0, self.tally_width(view, client.needed));
            }
        }
        all
    }

    pub fn form(&self, view: &ChartView) -> Form {
        let has_main = self.views.iter().any(|it| it.view == self.chart.main_view);
        let main = if has_main { self.chart.main_view } else { self.views[0].view };
        if view.view == main { self.forms.0 } else { self.forms.1 }
    }

    /// Returns the width of one vote's slot in the tallies of a view, unless they are dots.
    pub fn slot_width(&self, view: &ChartView) -> Option<f64> {
        match self.form(view) {
            Form::Named => Some(self.tile * 0.5 + 9.0),
            Form::Blank => Some(BLANK_SLOT_WIDTH),
            Form::Dot => None,
        }
    }

    pub fn tally_width(&self, view: &ChartView, slots: u32) -> f64 {
        self.slot_width(view)
            .map_or(DOT_WIDTH, |slot| slot * f64::from(slots) + 2.0 * TALLY_PADDING)
    }

    /// Returns the extent of a column, if the view has it.
    pub fn span(&self, view: &ChartView, phase: ChartPhase) -> Option<Span> {
        let column = self.all.iter().find(|it| (it.view, it.phase) == (view.view, phase))?;
        let gap = if phase == ChartPhase::Execute { RESULT_GAP } else { 0.0 };
        Some(Span { left: column.left + gap, right: column.left + column.width })
    }

    /// Returns the extent of all columns of a view.
    pub fn whole(&self, view: &ChartView) -> Span {
        let mut own = self.all.iter().filter(|column| column.view == view.view);
        let left = own.clone().next().map_or(0.0, |first| first.left);
        Span { left, right: own.next_back().map_or(left, |last| last.left + last.width) }
    }

    /// Returns the extent of the change to a view, which takes a part of the gaps on both sides.
    pub fn band(&self, view: &ChartView) -> Option<Span> {
        let report = self.span(view, ChartPhase::Report)?;
        let last =
            self.span(view, ChartPhase::PrePrepare).or(self.span(view, ChartPhase::Propose))?;
        Some(Span { left: report.left - self.tile * 0.5, right: last.right + self.tile * 0.3 })
    }
}
