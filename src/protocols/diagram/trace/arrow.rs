//! Reads the arrows of a sequence diagram.

use super::syntax::split_text;
use bivalent_wire::view::trace::{ArrowHead, ArrowStyle};

/// The arrows, without the second hyphen of dashed ones. Those that end in a hyphen point to the
/// left. A name may contain `-x`, so it comes last.
const SIGNS: [(&str, ArrowHead); 13] = [
    ("->>", ArrowHead::Filled),
    ("->", ArrowHead::Hollow),
    ("-)", ArrowHead::Open),
    ("-|\\", ArrowHead::UpperFilled),
    ("-|/", ArrowHead::LowerFilled),
    ("-\\\\", ArrowHead::UpperOpen),
    ("-//", ArrowHead::LowerOpen),
    ("/|-", ArrowHead::UpperFilled),
    ("\\|-", ArrowHead::LowerFilled),
    ("//-", ArrowHead::UpperOpen),
    ("\\\\-", ArrowHead::LowerOpen),
    (" -x", ArrowHead::Filled),
    ("-x", ArrowHead::Filled),
];

/// Returns the sign of an arrow from left to right.
pub fn sign(style: &ArrowStyle, is_crossed: bool) -> String {
    let of_head = SIGNS.into_iter().find(|(_, head)| *head == style.head && !is_crossed);
    let dash = if style.is_dashed { "-" } else { "" };
    format!("{dash}{}", of_head.map_or("-x", |(sign, _)| sign))
}

#[derive(Clone, Copy)]
pub struct Arrow<'a> {
    pub from: &'a str,
    pub to: &'a str,
    pub text: &'a str,
    pub head: ArrowHead,
    pub is_dashed: bool,
    pub is_crossed: bool,
    pub is_two_way: bool,
    /// True if the receiver is written first.
    pub is_reversed: bool,
    /// The participant after a `+`.
    pub activated: Option<&'a str>,
    /// The participant before an arrow with a `-`.
    pub deactivated: Option<&'a str>,
}

impl<'a> Arrow<'a> {
    pub fn read(statement: &'a str) -> Option<Self> {
        let (ends, text) = split_text(statement)?;
        let lower = ends.to_ascii_lowercase();
        let (sign, head) = SIGNS.into_iter().find(|(sign, _)| lower.contains(sign))?;
        let start = lower.find(sign)?;
        let (left, right) = (&ends[..start], &ends[start + sign.len()..]);
        let is_reversed = sign.ends_with('-');
        let without_dash = match is_reversed {
            true => right.strip_prefix('-').map(|right| (left, right)),
            false => left.strip_suffix('-').map(|left| (left, right)),
        };
        let (left, right) = without_dash.unwrap_or((left, right));
        let first = left.trim_end_matches("<<").trim_end_matches("()").trim();
        let right = right.trim().trim_start_matches("()");
        let second = right.trim_start_matches(['+', '-']).trim();
        let (from, to) = if is_reversed { (second, first) } else { (first, second) };
        let is_name = |name: &str| !name.is_empty() && !name.contains(['<', '>', ',']);
        (is_name(from) && is_name(to)).then(|| Self {
            from,
            to,
            text,
            head,
            is_dashed: without_dash.is_some(),
            is_crossed: sign.ends_with('x'),
            is_two_way: left.ends_with("<<"),
            is_reversed,
            activated: right.starts_with('+').then_some(second),
            deactivated: right.starts_with('-').then_some(first),
        })
    }

    /// Returns the second message of a two-way arrow.
    pub fn returning(self) -> Self {
        Self { from: self.to, to: self.from, text: "", activated: None, deactivated: None, ..self }
    }
}
