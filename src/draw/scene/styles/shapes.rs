//! The style of each part of a drawing. The page's canvas and the SVG output share this table.

use bivalent_wire::ColourTheme;
use bivalent_wire::view::trace::Tint;

/// The font size of small labels.
pub const SMALL_FONT_SIZE: f64 = 11.0;

/// A semantic colour, as in `www/style/tokens.css`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum PaletteColour {
    /// The background.
    Background,
    Foreground,
    /// The colour of secondary content.
    Muted,
    /// The colour of barely visible content.
    Faint,
    Rule,
    Wash,
    Highlight,
    /// The causal past of the event under the pointer.
    Past,
    /// The causal future of the event under the pointer.
    Future,
    /// The colour of property violations and disallowed actions.
    Violated,
    Holds,
    Value(u32),
    /// Text on the badge of a proposed value.
    OnValue(u32),
    Tint(Tint),
}

/// The number of colours for proposed values: the Okabe-Ito palette without the two colours that
/// show whether a property holds.
pub const VALUE_COLOUR_COUNT: u32 = 5;

/// Every colour except those of values: (colour, CSS custom property, light theme, dark theme).
pub const PALETTE: [(PaletteColour, &str, &str, &str); 11] = [
    (PaletteColour::Background, "paper", "#ffffff", "#1c1f23"),
    (PaletteColour::Foreground, "ink", "#1b1b1a", "#e8e6e1"),
    (PaletteColour::Muted, "quiet", "#5a5852", "#a8a59d"),
    (PaletteColour::Faint, "faint", "#c9c5bb", "#454a52"),
    (PaletteColour::Rule, "rule", "#e8e5de", "#2d3137"),
    (PaletteColour::Wash, "wash", "#f1eee6", "#23272c"),
    (PaletteColour::Highlight, "highlight", "#5b3fa8", "#b9a3f5"),
    (PaletteColour::Past, "past", "#3f5bb5", "#93acf7"),
    (PaletteColour::Future, "future", "#9a3f8f", "#e59adb"),
    (PaletteColour::Violated, "violated", "#b84a00", "#f58a4a"),
    (PaletteColour::Holds, "holds", "#00714f", "#3cc79b"),
];

/// The (fill, text) colours for the badges of proposed values, in both the light and the dark
/// theme.
pub const VALUE_COLOURS: [(&str, &str); VALUE_COLOUR_COUNT as usize] = [
    ("#0072b2", "#ffffff"),
    ("#e69f00", "#1b1b1a"),
    ("#cc79a7", "#1b1b1a"),
    ("#56b4e9", "#1b1b1a"),
    ("#f0e442", "#1b1b1a"),
];

/// The colours of tints, which are drawn translucent in both themes.
const HUE_COLOURS: [&str; Tint::HUES] = [
    "#f25555", "#f59a38", "#ebcb1e", "#98cf3a", "#4cc552", "#36c990", "#2fc4cc", "#459ff5",
    "#6b70f5", "#a463f2", "#dd5ce0", "#f25ca2",
];
const GREY_COLOUR: &str = "#a0a0a0";

impl PaletteColour {
    /// Returns the colour in the hexadecimal notation of CSS and SVG.
    pub fn hex(self, theme: ColourTheme) -> &'static str {
        match self {
            Self::Value(value) => VALUE_COLOURS[(value % VALUE_COLOUR_COUNT) as usize].0,
            Self::OnValue(value) => VALUE_COLOURS[(value % VALUE_COLOUR_COUNT) as usize].1,
            Self::Tint(Tint::Grey) => GREY_COLOUR,
            Self::Tint(Tint::Hue(hue)) => HUE_COLOURS[usize::from(hue) % Tint::HUES],
            _ => {
                let found = PALETTE.iter().find(|(ink, ..)| *ink == self);
                found.map_or("", |(_, _, light, dark)| match theme {
                    ColourTheme::Light => light,
                    ColourTheme::Dark => dark,
                })
            }
        }
    }
}

/// The meaning of a shape, which determines its style.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ShapeRole {
    /// The wall between the lines of partitioned processes.
    Partition,
    /// A process's line while it is up.
    ProcessUp,
    /// A process's line while it is down.
    ProcessDown,
    /// A process's line beyond the known part of the run.
    Unknown,
    /// A process's line while it is paused.
    Pause,
    /// The line of a process since it became Byzantine, and the outline of its name.
    Byzantine,
    Arrow,
    /// The reply to a call, or an arrow that a trace's author has dashed.
    DashedArrow,
    /// A program's message in transit. Dashes would make it look like a reply.
    DottedArrow,
    /// A message's arrow when zoomed out.
    ThinArrow,
    /// The head of an arrow.
    Head,
    /// The arrow of a message in the phase with this index.
    PhaseArrow(u8),
    /// The arrowheads of the phase with this index.
    PhaseHead(u8),
    /// The arrow of a message in focus.
    Focused,
    /// The arrow of a message in transit.
    InTransit,
    /// The bar in front of a message whose delivery is blocked.
    HoldBar,
    /// The mark at which a message was lost.
    Loss,
    Dot,
    /// An event that the process ignored, or that was not possible.
    Hollow,
    Cross,
    /// An event when zoomed out.
    Tick,
    Value(u32),
    /// A box whose outline has a value's colour.
    ValueOutline(u32),
    /// The line of a process that stores a value.
    ValueLine(u32),
    /// A pale layer of a value's colour.
    ValueTint(u32),
    /// The tint of a band, a cell or an arrow's label, and the edge of the latter two.
    ValueFill(u32),
    ValueEdge(u32),
    /// The arrow of a message that carries a value.
    ValueArrow(u32),
    DashedValueArrow(u32),
    ValueHead(u32),
    /// A band without a value's colour, and the edge of any band.
    BandFill,
    BandEdge,
    /// The edge of a band while its process is down or paused.
    HollowBand,
    /// The hatching of a band while its process is paused.
    PausedBand,
    /// A timer's clock, and the line through something that is removed.
    Symbol,
    /// The outline and the bracket of the states that violate a property.
    Outline,
    /// The same for a liveness property that is false when the run ends.
    DashedOutline,
    /// The cross on the disc of that bracket.
    BadgeCross,
    /// The words and the lines that show why a property holds.
    HoldsFill,
    HoldsLine,
    /// The line from a linearization point to the value that its operation sees.
    Observation,
    /// The background of every other captioned band.
    Band,
    /// The background of a trace's `rect` or note.
    Shade(Tint),
    /// The background of a group of participants.
    GroupShade(Tint),
    /// The frame of a trace's block.
    Frame,
    /// The line between two branches of a block.
    Divider,
    /// The box of a participant's name, and its activation bars.
    Participant,
    /// The bar of a process that waits.
    WaitingBar,
    /// The box behind the name of a fault, and the bar of an error.
    FaultBox,
    /// A remark beside an event.
    Note,
    /// The outer ring that marks a value's badge as decided.
    Ring,
    Number(u32),
    Cursor,
    /// The line of a cut, which divides the events into past and future.
    Cut,
    /// The background of the current step's label.
    CursorLabel,
    /// The text of the current step's label.
    CursorLabelText,
    /// The ring around the event under the pointer.
    Hovered,
    /// The ring around an event that shows why a property holds or is violated.
    Witness,
    /// The selected message arrow and its drag handle.
    Selected,
    /// The preview of a dragged arrow.
    DragPreview,
    /// A dragged message arrow whose delivery would be impossible.
    Blocked,
    /// The area in which a dragged arrow cannot end.
    BlockedArea,
    /// The marker of a step that has a note.
    NoteMarker,
    /// The background of the margins.
    Margin,
    Name,
    /// The axis line and its ticks.
    Rule,
    /// A label on the axis.
    AxisLabel,
    /// A text label inside the drawing.
    Label,
    /// The box behind the name of a message.
    NameBox,
    /// The circle around the name of a process.
    NameCircle,
    /// A warning, such as that a deliberate bug is enabled.
    Warning,
}

/// The emphasis of a shape, from its relation to the event under the pointer or to the current
/// step.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum ShapeTone {
    /// Concurrent with the event under the pointer.
    Concurrent,
    /// After the current step.
    Later,
    /// Outside the focus.
    Dimmed,
    /// Plain, and appearing at this step of a recording.
    OfStep(u32),
    /// Plain, and in a recording from the first step until just before the second.
    During(u32, u32),
    #[default]
    Plain,
    /// In the causal future of the event under the pointer.
    Future,
    /// In the causal past of the event under the pointer.
    Past,
}

/// The fill and stroke of a shape.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct ShapeStyle {
    pub fill: Option<PaletteColour>,
    /// The colour of the outline.
    pub stroke: Option<PaletteColour>,
    /// The stroke width.
    pub width: f64,
    /// The lengths of dashes and of the gaps between them.
    pub dash: Option<(f64, f64)>,
    /// The opacity, from 0 to 1.
    pub opacity: f64,
}

impl ShapeStyle {
    /// Multiplies the opacity by `factor`.
    fn faded(self, factor: f64) -> Self {
        Self { opacity: self.opacity * factor, ..self }
    }
}

fn stroked(ink: PaletteColour, width: f64) -> ShapeStyle {
    ShapeStyle { fill: None, stroke: Some(ink), width, dash: None, opacity: 1.0 }
}

fn filled(ink: PaletteColour) -> ShapeStyle {
    ShapeStyle { fill: Some(ink), stroke: None, width: 0.0, dash: None, opacity: 1.0 }
}

fn both(fill: PaletteColour, stroke: PaletteColour, width: f64) -> ShapeStyle {
    ShapeStyle { fill: Some(fill), ..stroked(stroke, width) }
}

fn dashed(ink: PaletteColour, width: f64, dash: (f64, f64)) -> ShapeStyle {
    ShapeStyle { dash: Some(dash), ..stroked(ink, width) }
}

fn phase_colour(phase: u8) -> PaletteColour {
    use PaletteColour::{Foreground, Highlight, Holds, Muted, Past};
    [Muted, Highlight, Past, Holds, Foreground][usize::from(phase) % 5]
}

fn plain(role: ShapeRole) -> ShapeStyle {
    match role {
        ShapeRole::Partition => stroked(PaletteColour::Muted, 1.4).faded(0.7),
        ShapeRole::BandFill | ShapeRole::BlockedArea => filled(PaletteColour::Wash),
        ShapeRole::ValueFill(value) => filled(PaletteColour::Value(value)).faded(0.3),
        ShapeRole::ValueEdge(value) => stroked(PaletteColour::Value(value), 1.0),
        ShapeRole::DashedValueArrow(value) => dashed(PaletteColour::Value(value), 1.9, (6.0, 4.0)),
        ShapeRole::ValueArrow(value) => stroked(PaletteColour::Value(value), 1.9),
        ShapeRole::ValueHead(value) => filled(PaletteColour::Value(value)),
        ShapeRole::BandEdge => stroked(PaletteColour::Faint, 1.0).faded(0.7),
        ShapeRole::HollowBand => dashed(PaletteColour::Muted, 1.0, (1.5, 3.0)),
        ShapeRole::PausedBand => dashed(PaletteColour::Muted, 16.0, (1.2, 3.0)).faded(0.6),
        ShapeRole::Symbol => stroked(PaletteColour::Foreground, 1.1),
        ShapeRole::Outline => stroked(PaletteColour::Violated, 2.0),
        ShapeRole::DashedOutline => dashed(PaletteColour::Violated, 2.0, (5.0, 3.0)),
        ShapeRole::HoldsFill => filled(PaletteColour::Holds),
        ShapeRole::HoldsLine => stroked(PaletteColour::Holds, 2.0),
        ShapeRole::BadgeCross => stroked(PaletteColour::Background, 1.8),
        ShapeRole::PhaseArrow(phase) => stroked(phase_colour(phase), 1.3),
        ShapeRole::PhaseHead(phase) => filled(phase_colour(phase)),
        ShapeRole::Focused => stroked(PaletteColour::Foreground, 1.8),
        ShapeRole::ValueOutline(value) => {
            both(PaletteColour::Background, PaletteColour::Value(value), 1.6)
        }
        ShapeRole::ValueLine(value) => filled(PaletteColour::Value(value)).faded(0.5),
        ShapeRole::ValueTint(value) => filled(PaletteColour::Value(value)).faded(0.2),
        ShapeRole::Observation => dashed(PaletteColour::Highlight, 1.4, (2.0, 3.0)),
        ShapeRole::Band => filled(PaletteColour::Wash).faded(0.6),
        ShapeRole::Shade(tint) => filled(PaletteColour::Tint(tint)).faded(0.2),
        ShapeRole::GroupShade(tint) => filled(PaletteColour::Tint(tint)).faded(0.1),
        ShapeRole::Frame => stroked(PaletteColour::Highlight, 1.0).faded(0.6),
        ShapeRole::Divider => dashed(PaletteColour::Highlight, 1.0, (2.0, 3.0)),
        ShapeRole::Participant => both(PaletteColour::Wash, PaletteColour::Muted, 0.8),
        ShapeRole::DottedArrow => dashed(PaletteColour::Muted, 1.3, (1.3, 3.2)),
        ShapeRole::DashedArrow => dashed(PaletteColour::Muted, 1.1, (6.0, 4.0)),
        ShapeRole::WaitingBar => ShapeStyle {
            dash: Some((3.0, 2.0)),
            ..both(PaletteColour::Wash, PaletteColour::Muted, 1.0)
        },
        ShapeRole::FaultBox => both(PaletteColour::Background, PaletteColour::Violated, 1.5),
        ShapeRole::Note => both(PaletteColour::Muted, PaletteColour::Background, 3.0),
        ShapeRole::NameBox => both(PaletteColour::Background, PaletteColour::Faint, 1.0),
        ShapeRole::ProcessUp => stroked(PaletteColour::Faint, 1.5),
        ShapeRole::ProcessDown => dashed(PaletteColour::Muted, 1.0, (2.0, 4.0)),
        ShapeRole::Unknown => stroked(PaletteColour::Rule, 1.0),
        ShapeRole::Byzantine => stroked(PaletteColour::Foreground, 1.25),
        ShapeRole::Pause => dashed(PaletteColour::Muted, 7.0, (1.0, 3.0)),
        ShapeRole::Arrow => stroked(PaletteColour::Muted, 1.1),
        ShapeRole::ThinArrow => stroked(PaletteColour::Muted, 0.6).faded(0.55),
        ShapeRole::Head => filled(PaletteColour::Muted),
        ShapeRole::InTransit => dashed(PaletteColour::Muted, 0.8, (4.0, 3.0)),
        ShapeRole::HoldBar => stroked(PaletteColour::Foreground, 1.6),
        ShapeRole::Loss => stroked(PaletteColour::Violated, 2.0),
        ShapeRole::Dot => filled(PaletteColour::Foreground),
        ShapeRole::Hollow => both(PaletteColour::Background, PaletteColour::Foreground, 1.4),
        ShapeRole::Cross => stroked(PaletteColour::Foreground, 2.4),
        ShapeRole::Tick => filled(PaletteColour::Muted),
        ShapeRole::Value(value) => {
            both(PaletteColour::Value(value), PaletteColour::Foreground, 1.0)
        }
        ShapeRole::Ring | ShapeRole::NameCircle => {
            both(PaletteColour::Background, PaletteColour::Foreground, 1.25)
        }
        ShapeRole::Number(value) => filled(PaletteColour::OnValue(value)),
        ShapeRole::Cursor => stroked(PaletteColour::Highlight, 1.6),
        ShapeRole::Cut => dashed(PaletteColour::Foreground, 1.8, (7.0, 3.0)),
        ShapeRole::CursorLabel => filled(PaletteColour::Highlight),
        ShapeRole::CursorLabelText => filled(PaletteColour::Background),
        ShapeRole::Hovered => stroked(PaletteColour::Highlight, 2.0),
        ShapeRole::Witness => stroked(PaletteColour::Violated, 2.2),
        ShapeRole::Selected => stroked(PaletteColour::Highlight, 2.4),
        ShapeRole::DragPreview => dashed(PaletteColour::Highlight, 2.0, (5.0, 4.0)),
        ShapeRole::Blocked => dashed(PaletteColour::Violated, 2.0, (2.0, 4.0)),
        ShapeRole::NoteMarker => dashed(PaletteColour::Muted, 1.0, (2.0, 2.0)),
        ShapeRole::Margin => filled(PaletteColour::Background),
        ShapeRole::Name => filled(PaletteColour::Foreground),
        ShapeRole::Warning => filled(PaletteColour::Violated),
        ShapeRole::Rule => stroked(PaletteColour::Rule, 1.0),
        ShapeRole::AxisLabel => filled(PaletteColour::Muted),
        ShapeRole::Label => both(PaletteColour::Foreground, PaletteColour::Background, 3.0),
    }
}

/// True for the roles of events and messages, which are tinted by their causal relation to the
/// event under the pointer.
fn takes_tint(role: ShapeRole) -> bool {
    matches!(
        role,
        ShapeRole::Arrow
            | ShapeRole::DashedArrow
            | ShapeRole::ThinArrow
            | ShapeRole::Head
            | ShapeRole::ValueArrow(_)
            | ShapeRole::DashedValueArrow(_)
            | ShapeRole::ValueHead(_)
            | ShapeRole::PhaseArrow(_)
            | ShapeRole::PhaseHead(_)
            | ShapeRole::InTransit
            | ShapeRole::DottedArrow
            | ShapeRole::Loss
            | ShapeRole::Dot
            | ShapeRole::Hollow
            | ShapeRole::Cross
            | ShapeRole::Tick
    )
}

/// Returns the style for a role and a tone.
pub fn shape_style(role: ShapeRole, tone: ShapeTone) -> ShapeStyle {
    let style = plain(role);
    let tint = match tone {
        ShapeTone::Plain | ShapeTone::OfStep(_) | ShapeTone::During(..) => return style,
        ShapeTone::Dimmed => return style.faded(0.6),
        ShapeTone::Concurrent => return style.faded(0.28),
        ShapeTone::Later => return style.faded(0.38),
        ShapeTone::Past if takes_tint(role) => PaletteColour::Past,
        ShapeTone::Future if takes_tint(role) => PaletteColour::Future,
        ShapeTone::Past | ShapeTone::Future => return style,
    };
    let tinted = |ink: PaletteColour| if ink == PaletteColour::Background { ink } else { tint };
    let is_arrow = matches!(role, ShapeRole::Arrow | ShapeRole::DashedArrow | ShapeRole::ThinArrow);
    let width = if is_arrow { 1.9 } else { style.width };
    let fill = style.fill.map(tinted);
    let stroke = style.stroke.map(tinted);
    ShapeStyle { fill, stroke, width, opacity: 1.0, ..style }
}

#[cfg(test)]
mod tests {
    use super::*;

    const TOKENS: &str = include_str!("../../../../www/style/tokens.css");
    const SHEET: &str = include_str!("../../../../www/style/base.css");

    #[test]
    fn palette_matches_style_sheet() {
        for (ink, name, light, dark) in PALETTE {
            let line = format!("--{name}: light-dark({light}, {dark});");
            assert!(TOKENS.contains(&line), "{ink:?}: www/style/tokens.css lacks `{line}`");
        }
        for (value, (ground, on)) in VALUE_COLOURS.iter().enumerate() {
            let rule = format!(".value-{value} {{\n  --value: {ground};\n  --on-value: {on};\n}}");
            assert!(SHEET.contains(&rule), "www/style/base.css lacks `{rule}`");
        }
    }

    #[test]
    fn values_cycle_through_colours() {
        assert_eq!(PaletteColour::Value(6).hex(ColourTheme::Light), VALUE_COLOURS[1].0);
        assert_eq!(PaletteColour::Value(6).hex(ColourTheme::Dark), VALUE_COLOURS[1].0);
        assert_eq!(PaletteColour::Background.hex(ColourTheme::Dark), "#1c1f23");
    }

    #[test]
    fn tint_applies_to_events_but_not_values() {
        assert_eq!(shape_style(ShapeRole::Dot, ShapeTone::Past).fill, Some(PaletteColour::Past));
        assert_eq!(
            shape_style(ShapeRole::Hollow, ShapeTone::Future).fill,
            Some(PaletteColour::Background)
        );
        assert_eq!(
            shape_style(ShapeRole::Value(1), ShapeTone::Past),
            shape_style(ShapeRole::Value(1), ShapeTone::Plain)
        );
        assert!(shape_style(ShapeRole::Arrow, ShapeTone::Concurrent).opacity < 0.5);
    }
}
