//! Decoding of text files in UTF-8 and UTF-16.

/// Decodes UTF-8, or UTF-16 with a byte order mark as some Windows editors write it. Returns `None`
/// for anything else.
pub fn read_text(bytes: Vec<u8>) -> Option<String> {
    let units = |unit: fn([u8; 2]) -> u16| {
        let pairs = bytes.chunks_exact(2).skip(1).map(move |pair| unit([pair[0], pair[1]]));
        char::decode_utf16(pairs).collect::<Result<String, _>>().ok()
    };
    match bytes[..] {
        [0xff, 0xfe, ..] => units(u16::from_le_bytes),
        [0xfe, 0xff, ..] => units(u16::from_be_bytes),
        _ => String::from_utf8(bytes).ok(),
    }
}

/// Decodes UTF-8 or UTF-16. Bytes that are not valid UTF-8 are read as Latin-1, so that different texts stay different.
pub fn decode_lossy(bytes: Vec<u8>) -> String {
    if let Some(text) = utf16_text(&bytes) {
        return text;
    }
    String::from_utf8(bytes).unwrap_or_else(|error| {
        let mut text = String::with_capacity(error.as_bytes().len());
        for chunk in error.as_bytes().utf8_chunks() {
            text.push_str(chunk.valid());
            text.extend(chunk.invalid().iter().map(|byte| char::from(*byte)));
        }
        text
    })
}

/// Decodes UTF-16, with or without a byte order mark. Returns `None` if the bytes do not look like UTF-16.
pub fn utf16_text(bytes: &[u8]) -> Option<String> {
    // Every other byte of ASCII text in UTF-16 is zero.
    let zeros = |odd| bytes.iter().skip(odd).step_by(2).take(100).filter(|it| **it == 0).count();
    let (unit, bytes): (fn([u8; 2]) -> u16, _) = match (bytes, zeros(0), zeros(1)) {
        ([0xff, 0xfe, rest @ ..], ..) => (u16::from_le_bytes, rest),
        ([0xfe, 0xff, rest @ ..], ..) => (u16::from_be_bytes, rest),
        (_, 0..=5, 20..) => (u16::from_le_bytes, bytes),
        (_, 20.., 0..=5) => (u16::from_be_bytes, bytes),
        _ => return None,
    };
    let units = bytes.chunks_exact(2).map(|pair| unit([pair[0], pair[1]]));
    Some(char::decode_utf16(units).map(|it| it.unwrap_or(char::REPLACEMENT_CHARACTER)).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn read_text_decodes_utf8_and_utf16() {
        let text = "{\"历史\": 1}";
        let utf16 = |unit: fn(u16) -> [u8; 2]| {
            std::iter::once(0xfeff).chain(text.encode_utf16()).flat_map(unit).collect::<Vec<u8>>()
        };
        for bytes in [text.into(), utf16(u16::to_le_bytes), utf16(u16::to_be_bytes)] {
            assert_eq!(read_text(bytes).as_deref(), Some(text));
        }
        assert_eq!(read_text(vec![b'a', 0xe5]), None);
    }
}
