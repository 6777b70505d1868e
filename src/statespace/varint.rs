//! Variable-length integers (LEB128), for compact states and for messages between processes.

#[inline]
pub(crate) fn write(bytes: &mut Vec<u8>, mut number: u64) {
    while number >= 0x80 {
        bytes.push(number as u8 | 0x80);
        number >>= 7;
    }
    bytes.push(number as u8);
}

/// Removes one number from the front of `bytes`. Returns 0 if `bytes` is empty.
#[inline]
pub(crate) fn read(bytes: &mut &[u8]) -> u64 {
    if let [byte @ ..0x80, rest @ ..] = *bytes {
        *bytes = rest;
        return (*byte).into();
    }
    let (mut number, mut shift) = (0, 0);
    while let [byte, rest @ ..] = *bytes {
        *bytes = rest;
        number |= u64::from(byte & 0x7F).wrapping_shl(shift);
        if *byte < 0x80 {
            break;
        }
        shift += 7;
    }
    number
}

#[cfg(feature = "parallel")]
pub(crate) fn encode(numbers: &[u64]) -> Vec<u8> {
    let mut bytes = Vec::new();
    numbers.iter().for_each(|number| write(&mut bytes, *number));
    bytes
}

#[cfg(feature = "parallel")]
pub(crate) fn decode<const N: usize>(mut bytes: &[u8]) -> [u64; N] {
    std::array::from_fn(|_| read(&mut bytes))
}
