//! Detects the character encoding of a text file.

use crate::wire::read_text;
use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};

/// The text of a file: UTF-8, UTF-16, or as older programs on Windows save it.
pub fn decode(bytes: Vec<u8>) -> String {
    // Half of what is ASCII in UTF-16 are zeros; some programs leave out the mark at the beginning.
    let zeros =
        |odd: usize| bytes.iter().skip(odd).step_by(2).take(100).filter(|byte| **byte == 0).count();
    let mark: &[u8] = match (zeros(0), zeros(1)) {
        (0..=5, 20..) => &[0xff, 0xfe],
        (20.., 0..=5) => &[0xfe, 0xff],
        _ => &[],
    };
    let bytes = if bytes.starts_with(mark) { bytes } else { [mark, &bytes].concat() };
    let text = read_text(bytes.clone()).unwrap_or_else(|| {
        let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
        detector.feed(&bytes, true);
        detector.guess(None, Utf8Detection::Allow).decode(&bytes).0.into_owned()
    });
    text.trim_start_matches('\u{feff}').to_owned()
}
