//! The times in a file, which may have any unit, origin and number of decimal places.

use super::edn::EdnForm;
use super::number::canonical_spelling;
use std::fmt;

/// The number of decimal places that are read. The rest of 128 bits holds any time of 64 bits.
const DECIMALS: usize = 18;
const UNIT: i128 = 10_i128.pow(DECIMALS as u32);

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

    /// Reads a date such as `2026-01-31T10:00:00.5Z` as a number that sorts like it.
    pub fn of_date(form: &EdnForm) -> Option<Self> {
        let text = form.as_name()?;
        let (date, clock) = text.split_once(['T', ' ']).unwrap_or(("", text));
        let without_zone =
            clock.split(['Z', '+', '-', ' ']).next().filter(|it| it.contains(':'))?;
        Self::read(&[date, without_zone].concat().replace(['-', '/', ':'], "").replace(',', "."))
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
