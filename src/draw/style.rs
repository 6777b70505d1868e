//! The style of each part of a drawing. The page's canvas and the SVG output share this table.

use bivalent_wire::Shade;

/// A semantic colour, as in `www/style/base.css`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Ink {
    /// The background.
    Paper,
    Ink,
    /// Secondary content.
    Quiet,
    /// Barely visible content.
    Faint,
    Rule,
    Wash,
    Highlight,
    /// The causal past of the event under the pointer.
    Past,
    /// The causal future of the event under the pointer.
    Future,
    /// Violations and disallowed actions.
    Violated,
    Value(u32),
    /// Text on the badge of a proposed value.
    OnValue(u32),
}

/// The number of colours for values: the Okabe-Ito palette without the two that mark verdicts.
pub const VALUES: u32 = 5;

/// Every colour except those of values: (colour, CSS custom property, light theme, dark theme).
pub const INKS: [(Ink, &str, &str, &str); 10] = [
    (Ink::Paper, "paper", "#fbfaf7", "#15171a"),
    (Ink::Ink, "ink", "#1b1b1a", "#e8e6e1"),
    (Ink::Quiet, "quiet", "#5a5852", "#a8a59d"),
    (Ink::Faint, "faint", "#c9c5bb", "#454a52"),
    (Ink::Rule, "rule", "#e2dfd7", "#2d3137"),
    (Ink::Wash, "wash", "#f1eee6", "#23272c"),
    (Ink::Highlight, "highlight", "#5b3fa8", "#b9a3f5"),
    (Ink::Past, "past", "#3f5bb5", "#93acf7"),
    (Ink::Future, "future", "#9a3f8f", "#e59adb"),
    (Ink::Violated, "violated", "#b84a00", "#f58a4a"),
];

/// The fill and text colour of each value. They are the same in both themes.
pub const VALUE_INKS: [(&str, &str); VALUES as usize] = [
    ("#0072b2", "#ffffff"),
    ("#e69f00", "#1b1b1a"),
    ("#cc79a7", "#1b1b1a"),
    ("#56b4e9", "#1b1b1a"),
    ("#f0e442", "#1b1b1a"),
];

impl Ink {
    /// Returns the colour in the hexadecimal notation of CSS and SVG.
    pub fn colour(self, shade: Shade) -> &'static str {
        match self {
            Self::Value(value) => VALUE_INKS[(value % VALUES) as usize].0,
            Self::OnValue(value) => VALUE_INKS[(value % VALUES) as usize].1,
            _ => {
                let found = INKS.iter().find(|(ink, ..)| *ink == self);
                found.map_or("", |(_, _, day, night)| match shade {
                    Shade::Light => day,
                    Shade::Dark => night,
                })
            }
        }
    }
}

/// The meaning of a shape, which determines its style.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Role {
    /// The rows of partitioned processes.
    CutOff,
    /// A process's line while it is up.
    Life,
    /// A process's line while it is down.
    Death,
    /// A process's line beyond the known part of the run.
    Unknown,
    /// A process's line while it is paused.
    Pause,
    /// The line of a process since it became Byzantine, and the outline of its name.
    Treason,
    Arrow,
    /// A message's arrow when zoomed out.
    Thread,
    /// The head of an arrow.
    Head,
    /// The arrow of a message in transit.
    UnderWay,
    /// The bar in front of a held message.
    Clasp,
    /// The mark at which a message was lost.
    Loss,
    Dot,
    /// An event that the process ignored, or that was not possible.
    Hollow,
    Cross,
    /// An event when zoomed out.
    Tick,
    Value(u32),
    /// The second ring of a decision.
    Ring,
    Number(u32),
    Cursor,
    /// The line of a cut.
    Cut,
    /// The background of the current step's label.
    Flag,
    /// The text of the current step's label.
    FlagText,
    /// The ring around the event under the pointer.
    Pointed,
    /// The ring around an event that is evidence for a verdict.
    Witness,
    /// The selected arrow and its drag handle.
    Chosen,
    /// The preview of a dragged arrow.
    Ghost,
    /// An arrow that is not possible.
    Barred,
    /// The area in which a dragged arrow cannot end.
    BarredGround,
    /// The marker of a step that has a note.
    Noted,
    /// The background of the margins.
    Ground,
    Name,
    /// The axis line and its ticks.
    Rule,
    /// A label on the axis.
    Scale,
    /// A text label inside the drawing.
    Label,
    Title,
    /// A warning, such as an enabled seeded bug.
    Warning,
}

/// The emphasis of a shape, from its relation to the event under the pointer or to the current
/// step.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Tone {
    /// Concurrent with the event under the pointer.
    Apart,
    /// After the current step.
    Later,
    #[default]
    Plain,
    /// In the causal future of the event under the pointer.
    Future,
    /// In the causal past of the event under the pointer.
    Past,
}

/// The fill and stroke of a shape.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Style {
    pub fill: Option<Ink>,
    /// The colour of the outline.
    pub stroke: Option<Ink>,
    /// The stroke width.
    pub width: f64,
    /// The lengths of dashes and of the gaps between them.
    pub dash: Option<(f64, f64)>,
    /// The opacity, from 0 to 1.
    pub opacity: f64,
}

fn stroked(ink: Ink, width: f64) -> Style {
    Style { fill: None, stroke: Some(ink), width, dash: None, opacity: 1.0 }
}

fn filled(ink: Ink) -> Style {
    Style { fill: Some(ink), stroke: None, width: 0.0, dash: None, opacity: 1.0 }
}

fn both(fill: Ink, stroke: Ink, width: f64) -> Style {
    Style { fill: Some(fill), ..stroked(stroke, width) }
}

fn dashed(ink: Ink, width: f64, dash: (f64, f64)) -> Style {
    Style { dash: Some(dash), ..stroked(ink, width) }
}

fn plain(role: Role) -> Style {
    match role {
        Role::CutOff | Role::BarredGround => filled(Ink::Wash),
        Role::Life => stroked(Ink::Quiet, 1.25),
        Role::Death => dashed(Ink::Quiet, 1.0, (2.0, 4.0)),
        Role::Unknown => stroked(Ink::Rule, 1.0),
        Role::Treason => stroked(Ink::Ink, 1.25),
        Role::Pause => dashed(Ink::Quiet, 7.0, (1.0, 3.0)),
        Role::Arrow => stroked(Ink::Quiet, 1.1),
        Role::Thread => Style { opacity: 0.55, ..stroked(Ink::Quiet, 0.6) },
        Role::Head => filled(Ink::Quiet),
        Role::UnderWay => dashed(Ink::Quiet, 1.1, (4.0, 3.0)),
        Role::Clasp => stroked(Ink::Ink, 1.6),
        Role::Loss => stroked(Ink::Ink, 2.4),
        Role::Dot => filled(Ink::Ink),
        Role::Hollow => both(Ink::Paper, Ink::Ink, 1.4),
        Role::Cross => stroked(Ink::Ink, 2.4),
        Role::Tick => filled(Ink::Quiet),
        Role::Value(value) => both(Ink::Value(value), Ink::Ink, 1.0),
        Role::Ring => both(Ink::Paper, Ink::Ink, 1.25),
        Role::Number(value) => filled(Ink::OnValue(value)),
        Role::Cursor => stroked(Ink::Highlight, 1.6),
        Role::Cut => dashed(Ink::Ink, 1.8, (7.0, 3.0)),
        Role::Flag => filled(Ink::Highlight),
        Role::FlagText => filled(Ink::Paper),
        Role::Pointed => stroked(Ink::Highlight, 2.0),
        Role::Witness => stroked(Ink::Violated, 2.2),
        Role::Chosen => stroked(Ink::Highlight, 2.4),
        Role::Ghost => dashed(Ink::Highlight, 2.0, (5.0, 4.0)),
        Role::Barred => dashed(Ink::Violated, 2.0, (2.0, 4.0)),
        Role::Noted => dashed(Ink::Quiet, 1.0, (2.0, 2.0)),
        Role::Ground => filled(Ink::Paper),
        Role::Name | Role::Title => filled(Ink::Ink),
        Role::Warning => filled(Ink::Violated),
        Role::Rule => stroked(Ink::Rule, 1.0),
        Role::Scale => filled(Ink::Quiet),
        Role::Label => both(Ink::Ink, Ink::Paper, 3.0),
    }
}

/// True for the roles of events and messages, which are tinted by their causal relation to the
/// event under the pointer.
fn takes_tint(role: Role) -> bool {
    matches!(
        role,
        Role::Arrow
            | Role::Thread
            | Role::Head
            | Role::UnderWay
            | Role::Loss
            | Role::Dot
            | Role::Hollow
            | Role::Cross
            | Role::Tick
    )
}

/// Returns the style for a role and a tone.
pub fn style(role: Role, tone: Tone) -> Style {
    let style = plain(role);
    let tint = match tone {
        Tone::Plain => return style,
        Tone::Apart => return Style { opacity: style.opacity * 0.28, ..style },
        Tone::Later => return Style { opacity: style.opacity * 0.38, ..style },
        Tone::Past if takes_tint(role) => Ink::Past,
        Tone::Future if takes_tint(role) => Ink::Future,
        Tone::Past | Tone::Future => return style,
    };
    let tinted = |ink: Ink| if ink == Ink::Paper { ink } else { tint };
    let width = if matches!(role, Role::Arrow | Role::Thread) { 1.9 } else { style.width };
    let (fill, stroke) = (style.fill.map(tinted), style.stroke.map(tinted));
    Style { fill, stroke, width, opacity: 1.0, ..style }
}

#[cfg(test)]
mod tests {
    use super::*;

    const SHEET: &str = include_str!("../../www/style/base.css");

    #[test]
    fn the_inks_are_those_of_the_style_sheet() {
        for (ink, name, day, night) in INKS {
            let line = format!("--{name}: light-dark({day}, {night});");
            assert!(SHEET.contains(&line), "{ink:?}: www/style/base.css lacks `{line}`");
        }
        for (value, (ground, on)) in VALUE_INKS.iter().enumerate() {
            let rule = format!(".value-{value} {{\n  --value: {ground};\n  --on-value: {on};\n}}");
            assert!(SHEET.contains(&rule), "www/style/base.css lacks `{rule}`");
        }
    }

    #[test]
    fn values_take_turns_with_the_colours() {
        assert_eq!(Ink::Value(6).colour(Shade::Light), VALUE_INKS[1].0);
        assert_eq!(Ink::Value(6).colour(Shade::Dark), VALUE_INKS[1].0);
        assert_eq!(Ink::Paper.colour(Shade::Dark), "#15171a");
    }

    #[test]
    fn a_tint_colours_what_happened_and_leaves_values_alone() {
        assert_eq!(style(Role::Dot, Tone::Past).fill, Some(Ink::Past));
        assert_eq!(style(Role::Hollow, Tone::Future).fill, Some(Ink::Paper));
        assert_eq!(style(Role::Value(1), Tone::Past), style(Role::Value(1), Tone::Plain));
        assert!(style(Role::Arrow, Tone::Apart).opacity < 0.5);
    }
}
