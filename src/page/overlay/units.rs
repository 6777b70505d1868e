//! Number formatting for the overlay panels.

use bivalent_wire::say;
use bivalent_wire::words::Language;

/// Formats a value given in thousandths, truncated to two decimals.
pub fn format_thousandths(value: u64) -> String {
    format!("{}.{:02}", value / 1000, value % 1000 / 10)
}

/// Formats a byte count in B, kB or MB.
pub fn format_bytes(value: u64) -> String {
    match value {
        0..1_000 => format!("{value} B"),
        1_000..1_000_000 => format!("{}.{} kB", value / 1_000, value % 1_000 / 100),
        _ => format!("{}.{} MB", value / 1_000_000, value % 1_000_000 / 100_000),
    }
}

/// Formats a duration of virtual time in seconds, minutes or hours.
pub fn format_duration(language: Language, micros: u64) -> String {
    let seconds = micros / 1_000_000;
    let tenth = micros % 1_000_000 / 100_000;
    match seconds {
        0..120 => say!(language, "{seconds}.{tenth} s", "{seconds}.{tenth} 秒"),
        120..7_200 => {
            let minutes = seconds / 60;
            say!(language, "{minutes} min", "{minutes} 分钟")
        }
        _ => {
            let hours = seconds / 3_600;
            let tenth = seconds % 3_600 / 360;
            say!(language, "{hours}.{tenth} h", "{hours}.{tenth} 小时")
        }
    }
}

/// Splits a hexadecimal key into digits of `bits` bits: the first `matching` digits, the next
/// digit, and some of the rest.
pub fn split_key_digits(key: &str, bits: u32, matching: u32) -> [String; 3] {
    let bit = |place: u32| {
        let digit = key.chars().nth((place / 4) as usize).and_then(|digit| digit.to_digit(16));
        digit.unwrap_or(0) >> (3 - place % 4) & 1
    };
    let digit = |nth: u32| {
        let value = (nth * bits..(nth + 1) * bits).fold(0, |value, place| value << 1 | bit(place));
        if bits <= 4 { format!("{value:x}") } else { format!("{value:02x}") }
    };
    let digits = |from: u32, to: u32| (from..to).map(digit).collect::<String>();
    // Show enough digits to tell keys apart while keeping the text short.
    let shown = 32 / bits.max(2);
    let all = 128 / bits;
    let (matching, next) = (matching.min(all), (matching + 1).min(all));
    [digits(0, matching), digits(matching, next), digits(next, shown.max(next))]
}

/// Formats `part / all` as a percentage with two decimals.
pub fn format_percent(part: u64, all: u64) -> String {
    let hundredths = (u128::from(part) * 10_000 / u128::from(all.max(1))) as u64;
    format!("{}.{:02}%", hundredths / 100, hundredths % 100)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_are_formatted_with_units() {
        assert_eq!(format_thousandths(4_096), "4.09");
        assert_eq!(format_percent(1, 3), "33.33%");
        assert_eq!(format_bytes(123_456_789), "123.4 MB");
        assert_eq!(format_duration(Language::English, 90_500_000), "90.5 s");
    }

    #[test]
    fn key_is_split_into_digits_of_the_overlay_base() {
        assert_eq!(split_key_digits("9f2c", 4, 2), ["9f", "2", "c0000"]);
        assert_eq!(split_key_digits("9f2c", 2, 3), ["213", "3", "023000000000"]);
        assert_eq!(split_key_digits("9f2c", 1, 5), ["10011", "1", "1100101100"]);
        assert_eq!(split_key_digits("9f2c", 8, 1), ["9f", "2c", "0000"]);
        assert_eq!(split_key_digits("ff", 4, 99)[0].len(), 32);
    }
}
