//! Encodings of a byte in memory: unprotected, Hamming-coded or triplicated.

/// The protection of a byte against bit flips.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Protection {
    /// Eight bits without redundancy.
    Unprotected,
    /// An extended Hamming code of 13 bits, which corrects one flipped bit and detects two.
    Hamming,
    /// The Hamming code without the overall parity bit. It mistakes two flipped bits for a single
    /// different one.
    HammingWithoutParity,
    /// Three copies with a bitwise majority vote.
    Triple,
}

/// The result of decoding a memory word.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReadResult {
    Intact(u8),
    /// A flip was detected, and this is the corrected value.
    Corrected(u8),
    /// A flip was detected but cannot be corrected.
    Unreadable,
}

impl ReadResult {
    pub fn value(self) -> Option<u8> {
        match self {
            Self::Intact(value) | Self::Corrected(value) => Some(value),
            Self::Unreadable => None,
        }
    }
}

/// The positions of the data bits in the Hamming code. Parity bits are at the powers of two, and
/// the overall parity is at 0.
const DATA: [u32; 8] = [3, 5, 6, 7, 9, 10, 11, 12];
const PARITY: [u32; 4] = [1, 2, 4, 8];

/// The number of bits in the Hamming code, without the overall parity bit. Positions count from 1.
const CODE_LENGTH: u32 = 12;

impl Protection {
    /// Returns the number of bits in an encoded byte.
    pub fn width(self) -> u32 {
        match self {
            Self::Unprotected => 8,
            Self::Hamming => 1 + CODE_LENGTH,
            // The overall parity bit is stored but never checked.
            Self::HammingWithoutParity => 1 + CODE_LENGTH,
            Self::Triple => 24,
        }
    }

    /// True if the bit at this position belongs to the Hamming code and not to the byte.
    pub fn is_check_bit(self, position: u32) -> bool {
        matches!(self, Self::Hamming | Self::HammingWithoutParity) && !DATA.contains(&position)
    }

    /// Encodes a byte as a memory word.
    pub fn encode(self, value: u8) -> u32 {
        let value = u32::from(value);
        match self {
            Self::Unprotected => value,
            Self::Triple => value | value << 8 | value << 16,
            Self::Hamming | Self::HammingWithoutParity => {
                let data = (0..).zip(DATA).map(|(bit, position)| (value >> bit & 1) << position);
                let data = data.fold(0, |word, bit| word | bit);
                let syndrome = syndrome(data);
                let coded = PARITY.iter().fold(data, |word, position| {
                    if syndrome & position == 0 { word } else { word | 1 << position }
                });
                coded | coded.count_ones() & 1
            }
        }
    }

    pub fn decode(self, word: u32) -> ReadResult {
        let repaired = |value: u8| match self.encode(value) == word {
            true => ReadResult::Intact(value),
            false => ReadResult::Corrected(value),
        };
        match self {
            Self::Unprotected => ReadResult::Intact(word as u8),
            Self::Triple => {
                let [a, b, c] = [word, word >> 8, word >> 16];
                repaired((a & b | a & c | b & c) as u8)
            }
            Self::Hamming | Self::HammingWithoutParity => {
                let position = syndrome(word);
                let is_odd = word.count_ones() % 2 == 1;
                let is_single = is_odd || self == Self::HammingWithoutParity;
                match position {
                    0 => repaired(data(word)),
                    position if is_single && position <= CODE_LENGTH => {
                        repaired(data(word ^ 1 << position))
                    }
                    _ => ReadResult::Unreadable,
                }
            }
        }
    }
}

/// Returns the XOR of the positions of all set bits. After a single flip, that is the position of
/// the flipped bit.
fn syndrome(word: u32) -> u32 {
    (1..=CODE_LENGTH)
        .filter(|position| word >> position & 1 == 1)
        .fold(0, |sum, position| sum ^ position)
}

fn data(word: u32) -> u8 {
    let bits = (0..).zip(DATA).map(|(bit, position)| (word >> position & 1) << bit);
    bits.fold(0, |value, bit| value | bit) as u8
}
