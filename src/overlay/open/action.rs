//! The actions that a user can apply to an overlay, and their syntax in links.

use crate::Node;
use crate::id::Id;
use crate::plane::Position;
use bivalent_wire::words::clip;
use std::fmt;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum OverlayAction {
    /// Crashes a number of adjacent live nodes, starting with this one.
    Kill(Node, u32),
    /// Crashes a random share of the live nodes, in thousandths.
    Fail(u16),
    /// Restarts a number of crashed nodes, around the ring from this one on.
    Revive(Node, u32),
    /// Moves a node in the plane.
    Move(Node, Position),
    /// Makes a node drop messages that it should forward, or makes it correct again.
    Turn(Node, bool),
    /// Makes a random share of the nodes drop messages, in thousandths, and all others correct.
    Traitors(u16),
    /// Makes the first nodes run one round of maintenance.
    Repair(u32),
    /// Makes a lookup that is shown hop by hop. The number keys its random choices.
    Route(Node, Id, Option<u64>),
    /// Starts a lookup that the user forwards hop by hop.
    Hand(Node, Id),
    /// Forwards that lookup to a node that the current one knows.
    Pass(Node),
    /// Makes a batch of random lookups.
    Lookups(u32),
    /// Advances virtual time by a number of seconds, with churn.
    Live(u32),
}

/// The count that stands for all nodes.
pub const ALL: u32 = u32::MAX;
pub const MAX_LOOKUPS: u32 = 10_000_000;
pub const MAX_SECONDS: u32 = 1_000_000;

/// The verbs, each with an example of its form.
pub const FORMS: [(&str, &str); 12] = [
    ("kill", "kill.12, or kill.12.8 for 8 adjacent nodes"),
    ("fail", "fail.100: per thousand, 1000 at most"),
    ("revive", "revive, revive.12 or revive.12.8"),
    ("move", "move.12.500000.250000: thousandths of a unit, 1000000 at most"),
    ("turn", "turn.12.drop or turn.12.correct"),
    ("traitors", "traitors.100: per thousand, 1000 at most"),
    ("repair", "repair, or repair.12 for the first 12 nodes"),
    ("route", "route.3.9f2c: a node, and a key in hexadecimal"),
    ("hand", "hand.3.9f2c: a node, and a key in hexadecimal"),
    ("pass", "pass.12: a node that the holder of the lookup knows"),
    ("lookups", "lookups.1000: 10000000 at most"),
    ("live", "live.60: seconds, 1000000 at most"),
];

/// An error from parsing or applying an action.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ActionError {
    /// The verb, and the list of valid verbs.
    #[error("unknown action `{0}`; available: {1}")]
    UnknownVerb(String, String),
    #[error("`{text}`: expected {form}")]
    Syntax { text: String, form: &'static str },
    #[error("there is no node number {node}; links number the nodes from 0 to {last}")]
    UnknownNode { node: Node, last: Node },
    #[error("node #{0} does not respond: choose one that does")]
    Down(Node),
    #[error("node #{0} is already up")]
    Up(Node),
    #[error("you are not routing a lookup: start one first")]
    NoManualLookup,
    #[error("node #{at} does not know node #{to}: choose a node from its tables")]
    NotInTables { at: Node, to: Node },
    #[error("`{verb}` is not supported in {overlay}; available: {known}")]
    Unsupported {
        verb: &'static str,
        overlay: &'static str,
        /// The verbs that the overlay supports.
        known: String,
    },
}

impl OverlayAction {
    /// Parses an action.
    ///
    /// # Errors
    /// Returns an error if the verb is unknown or its arguments are invalid.
    pub fn parse(text: &str) -> Result<Self, ActionError> {
        let mut parts = text.split('.');
        // The verbs of small overlays are accepted too.
        let verb = match parts.next().unwrap_or_default() {
            "crash" => "kill",
            "recover" => "revive",
            "upkeep" => "repair",
            "lookup" => "route",
            verb => verb,
        };
        let Some((_, form)) = FORMS.iter().find(|(name, _)| *name == verb) else {
            let known = FORMS.map(|(name, _)| name).join(", ");
            return Err(ActionError::UnknownVerb(clip(verb), known));
        };
        let arguments: Vec<&str> = parts.take(5).collect();
        parse_arguments(verb, &arguments)
            .ok_or_else(|| ActionError::Syntax { text: clip(text), form })
    }

    pub fn verb(&self) -> &'static str {
        match self {
            Self::Kill(..) => "kill",
            Self::Fail(_) => "fail",
            Self::Revive(..) => "revive",
            Self::Move(..) => "move",
            Self::Turn(..) => "turn",
            Self::Traitors(_) => "traitors",
            Self::Repair(_) => "repair",
            Self::Route(..) => "route",
            Self::Hand(..) => "hand",
            Self::Pass(_) => "pass",
            Self::Lookups(_) => "lookups",
            Self::Live(_) => "live",
        }
    }

    pub fn node(&self) -> Option<Node> {
        match self {
            Self::Kill(node, _)
            | Self::Revive(node, _)
            | Self::Move(node, _)
            | Self::Turn(node, _)
            | Self::Hand(node, _)
            | Self::Pass(node)
            | Self::Route(node, ..) => Some(*node),
            Self::Fail(_)
            | Self::Traitors(_)
            | Self::Repair(_)
            | Self::Lookups(_)
            | Self::Live(_) => None,
        }
    }
}

fn parse_arguments(verb: &str, arguments: &[&str]) -> Option<OverlayAction> {
    Some(match (verb, arguments) {
        ("kill", [node]) => OverlayAction::Kill(number(node)?, 1),
        ("kill", [node, count]) => OverlayAction::Kill(number(node)?, number(count)?),
        ("fail", [permille]) => OverlayAction::Fail(thousandths(permille)?),
        ("revive", []) => OverlayAction::Revive(0, ALL),
        ("revive", [node]) => OverlayAction::Revive(number(node)?, 1),
        ("revive", [node, count]) => OverlayAction::Revive(number(node)?, number(count)?),
        ("move", [node, x, y]) => {
            let (x, y) = (number(x)?, number(y)?);
            (x <= Position::SIDE && y <= Position::SIDE).then_some(())?;
            OverlayAction::Move(number(node)?, Position { x, y })
        }
        ("turn", [node, "drop"]) => OverlayAction::Turn(number(node)?, true),
        ("turn", [node, "correct"]) => OverlayAction::Turn(number(node)?, false),
        ("traitors", [permille]) => OverlayAction::Traitors(thousandths(permille)?),
        ("repair", []) => OverlayAction::Repair(ALL),
        ("repair", [count]) => OverlayAction::Repair(number(count)?),
        ("route", [node, key]) => OverlayAction::Route(number(node)?, parse_key(key)?, None),
        ("route", [node, key, nth]) => {
            OverlayAction::Route(number(node)?, parse_key(key)?, Some(nth.parse().ok()?))
        }
        ("hand", [node, key]) => OverlayAction::Hand(number(node)?, parse_key(key)?),
        ("pass", [node]) => OverlayAction::Pass(number(node)?),
        ("lookups", [count]) => {
            OverlayAction::Lookups(number(count).filter(|count| *count <= MAX_LOOKUPS)?)
        }
        ("live", [seconds]) => {
            OverlayAction::Live(number(seconds).filter(|it| *it <= MAX_SECONDS)?)
        }
        _ => return None,
    })
}

/// Parses an unsigned decimal number.
fn number(text: &str) -> Option<u32> {
    let digits = !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
    text.parse().ok().filter(|_| digits)
}

fn thousandths(text: &str) -> Option<u16> {
    number(text).filter(|permille| *permille <= 1000).map(|permille| permille as u16)
}

/// Parses a hexadecimal key, padded with zeros on the right.
pub fn parse_key(text: &str) -> Option<Id> {
    let digits = (1..=32).contains(&text.len()) && text.bytes().all(|b| b.is_ascii_hexdigit());
    let value = u128::from_str_radix(text, 16).ok().filter(|_| digits)?;
    Some(Id(value << (4 * (32 - text.len()))))
}

/// Formats a key for a link: in hexadecimal, without trailing zeros.
pub fn write_key(key: Id) -> String {
    let all = key.to_string();
    let digits = all.trim_end_matches('0');
    if digits.is_empty() { "0".to_owned() } else { digits.to_owned() }
}

impl fmt::Display for OverlayAction {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.verb())?;
        match self {
            Self::Kill(node, 1) | Self::Revive(node, 1) => write!(f, ".{node}"),
            Self::Revive(0, ALL) | Self::Repair(ALL) => Ok(()),
            Self::Kill(node, count) | Self::Revive(node, count) => write!(f, ".{node}.{count}"),
            Self::Fail(permille) | Self::Traitors(permille) => write!(f, ".{permille}"),
            Self::Move(node, Position { x, y }) => write!(f, ".{node}.{x}.{y}"),
            Self::Turn(node, drops) => {
                write!(f, ".{node}.{}", if *drops { "drop" } else { "correct" })
            }
            Self::Repair(count) | Self::Lookups(count) | Self::Live(count) => write!(f, ".{count}"),
            Self::Pass(node) => write!(f, ".{node}"),
            Self::Route(node, key, None) | Self::Hand(node, key) => {
                write!(f, ".{node}.{}", write_key(*key))
            }
            Self::Route(node, key, Some(nth)) => write!(f, ".{node}.{}.{nth}", write_key(*key)),
        }
    }
}
