//! Canonical spelling of decimal numbers, so that `1`, `1.0`, `1e0`, `1N` and `1.0M` compare equal.
//!
//! Digits are handled as text: floating point would conflate different large integers.

/// The maximum number of zeros that are written out. Beyond that a number keeps an exponent.
const MAX_ZEROS: u64 = 40;

/// Returns the canonical spelling of a JSON or EDN number, or `None` if `word` is not a number.
pub fn canonical_spelling(word: &str) -> Option<String> {
    let unsigned = word.trim_prefix(['-', '+']);
    if !unsigned.starts_with(|c: char| c.is_ascii_digit()) {
        return None;
    }
    let unsigned = unsigned.trim_suffix(['N', 'M']);
    let (mantissa, exponent) = unsigned.split_once(['e', 'E']).unwrap_or((unsigned, "0"));
    let exponent: i32 = exponent.parse().ok()?;
    let (whole, fraction) = mantissa.split_once('.').unwrap_or((mantissa, ""));
    let padded = [whole, fraction].concat();
    if !padded.bytes().all(|byte| byte.is_ascii_digit()) {
        return None;
    }
    let padded = padded.trim_start_matches('0');
    let digits = padded.trim_end_matches('0');
    if digits.is_empty() {
        return Some("0".to_owned());
    }
    // The value is `digits` * 10^`scale`, and `point` of the digits come before the decimal point.
    let point = i64::from(exponent) + padded.len() as i64 - fraction.len() as i64;
    let scale = point - digits.len() as i64;
    let sign = if word.starts_with('-') { "-" } else { "" };
    let zeros = |count: i64| "0".repeat(count.unsigned_abs() as usize);
    Some(if scale >= 0 && scale.unsigned_abs() <= MAX_ZEROS {
        format!("{sign}{digits}{}", zeros(scale))
    } else if scale < 0 && point > 0 {
        let (whole, fraction) = digits.split_at(point as usize);
        format!("{sign}{whole}.{fraction}")
    } else if scale < 0 && point.unsigned_abs() <= MAX_ZEROS {
        format!("{sign}0.{}{digits}", zeros(point))
    } else {
        format!("{sign}{digits}e{scale}")
    })
}
