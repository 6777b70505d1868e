//! Encodings of a byte in memory: unprotected, Hamming-coded or triplicated.

/// The protection of a byte against bit flips.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Protection {
    /// Eight bits without redundancy.
    Nothing,
    /// An extended Hamming code of 13 bits, which corrects one flipped bit and detects two.
    Code,
    /// The Hamming code without the overall parity bit. It mistakes two flipped bits for a single
    /// different one.
    CodeWithoutParity,
    /// Three copies with a bitwise majority vote.
    Triple,
}

/// The result of decoding a memory word.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reading {
    Fine(u8),
    /// A flip was detected, and this is the corrected value.
    Repaired(u8),
    /// A flip was detected but cannot be corrected.
    Unreadable,
}

impl Reading {
    pub fn value(self) -> Option<u8> {
        match self {
            Self::Fine(value) | Self::Repaired(value) => Some(value),
            Self::Unreadable => None,
        }
    }
}

/// The positions of the data bits in the Hamming code. Parity bits are at the powers of two, and
/// the overall parity is at 0.
const DATA: [u32; 8] = [3, 5, 6, 7, 9, 10, 11, 12];
const PARITY: [u32; 4] = [1, 2, 4, 8];

/// The length of the code without the overall parity bit. Its positions count from 1.
const CODED: u32 = 12;

impl Protection {
    /// Returns the number of bits in an encoded byte.
    pub fn width(self) -> u32 {
        match self {
            Self::Nothing => 8,
            Self::Code => 1 + CODED,
            // The overall parity bit is stored but never checked.
            Self::CodeWithoutParity => 1 + CODED,
            Self::Triple => 24,
        }
    }

    /// Encodes a byte as a memory word.
    pub fn write(self, value: u8) -> u32 {
        let value = u32::from(value);
        match self {
            Self::Nothing => value,
            Self::Triple => value | value << 8 | value << 16,
            Self::Code | Self::CodeWithoutParity => {
                let data = (0..).zip(DATA).map(|(bit, place)| (value >> bit & 1) << place);
                let data = data.fold(0, |word, bit| word | bit);
                let syndrome = syndrome(data);
                let coded = PARITY.iter().fold(data, |word, place| {
                    if syndrome & place == 0 { word } else { word | 1 << place }
                });
                coded | coded.count_ones() & 1
            }
        }
    }

    pub fn read(self, word: u32) -> Reading {
        let repaired = |value: u8| match self.write(value) == word {
            true => Reading::Fine(value),
            false => Reading::Repaired(value),
        };
        match self {
            Self::Nothing => Reading::Fine(word as u8),
            Self::Triple => {
                let [a, b, c] = [word, word >> 8, word >> 16];
                repaired((a & b | a & c | b & c) as u8)
            }
            Self::Code | Self::CodeWithoutParity => {
                let (place, is_odd) = (syndrome(word), word.count_ones() % 2 == 1);
                let is_single = is_odd || self == Self::CodeWithoutParity;
                match place {
                    0 => repaired(data(word)),
                    place if is_single && place <= CODED => repaired(data(word ^ 1 << place)),
                    _ => Reading::Unreadable,
                }
            }
        }
    }
}

/// Returns the XOR of the positions of all set bits. After a single flip, that is the position of
/// the flipped bit.
fn syndrome(word: u32) -> u32 {
    (1..=CODED).filter(|place| word >> place & 1 == 1).fold(0, |sum, place| sum ^ place)
}

fn data(word: u32) -> u8 {
    let bits = (0..).zip(DATA).map(|(bit, place)| (word >> place & 1) << bit);
    bits.fold(0, |value, bit| value | bit) as u8
}
