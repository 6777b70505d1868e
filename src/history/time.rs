//! The times in a file, which may have any unit, origin and number of decimal places.

use super::edn::EdnForm;
use super::number::canonical_spelling;
use chrono::DateTime;
use std::fmt;

/// The number of decimal places that are read. The rest of 128 bits holds any time of 64 bits.
const DECIMALS: usize = 18;
const UNIT: i128 = 10_i128.pow(DECIMALS as u32);
const NANOSECOND: i128 = UNIT / 1_000_000_000;

/// A time as a fixed-point number.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Time(i128);

impl Time {
    /// Reads a number, which may be quoted. Returns `None` for other values, and beyond 10^20.
    pub fn of(form: &EdnForm) -> Option<Self> {
        match form {
            EdnForm::Number(number) => Some(Self(i128::from(*number) * UNIT)),
            _ => Self::read(form.as_name()?.trim()),
        }
    }

    /// Reads a date such as `2026-01-31T10:00:00.5+01:00` as seconds since 1970. Also returns true
    /// if it names its zone. One without a zone is taken for UTC, and one without a day for the first.
    pub fn of_date(text: &str) -> Option<(Self, bool)> {
        let (day, rest) = match text.split_once(|c: char| c == 'T' || c.is_whitespace()) {
            Some((day, rest)) if !day.contains(':') => (day.replace('/', "-"), rest),
            _ => ("1970-01-01".to_owned(), text),
        };
        let zone = rest.trim_start_matches(|c: char| c.is_ascii_digit() || ":.,".contains(c));
        let clock = rest[..rest.len() - zone.len()].replace(',', ".");

        // Loggers write `+0100 CET` and `+01:00[Europe/Paris]` for the `+01:00` of RFC 3339.
        let zone = zone.split_whitespace().next().and_then(|zone| zone.split('[').next());
        let offset = match zone.unwrap_or("Z") {
            "UTC" | "GMT" => "Z".to_owned(),
            offset if let Some((hours, minutes)) = offset.split_at_checked("+01".len()) => {
                format!("{hours}:{:0<2}", minutes.trim_prefix(':'))
            }
            offset => offset.to_owned(),
        };

        let date = DateTime::parse_from_rfc3339(&format!("{day}T{clock}{offset}")).ok()?;
        let fraction = i128::from(date.timestamp_subsec_nanos()) * NANOSECOND;
        Some((Self(i128::from(date.timestamp()) * UNIT + fraction), zone.is_some()))
    }

    fn read(text: &str) -> Option<Self> {
        let plain = canonical_spelling(text).filter(|it| !it.contains('e'))?;
        let (whole, fraction) = plain.split_once('.').unwrap_or((&plain, ""));
        format!("{whole}{fraction:0<DECIMALS$.DECIMALS$}").parse().ok().map(Self)
    }

    /// Returns the time as a checker's timestamp, if it is a whole number of at most 63 bits.
    pub fn whole(self) -> Option<u64> {
        let whole = i64::try_from(self.0 / UNIT).ok().filter(|it| i128::from(*it) * UNIT == self.0);
        whole?.try_into().ok()
    }
}

impl fmt::Display for Time {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let text = format!("{}.{:0DECIMALS$}", self.0 / UNIT, self.0 % UNIT);
        out.write_str(text.trim_end_matches('0').trim_end_matches('.'))
    }
}
