//! The names of the nodes and keys of a large overlay.
//!
//! A node is named by a prefix of its identifier, in the base in which the overlay routes. The prefix
//! is long enough to tell the node from all others. The engine and the page both use this module, so
//! that sentences, tables and pictures agree.

/// The minimum number of digits in a name.
const MIN_DIGITS: u32 = 4;
/// The maximum number of digits shown of a key, unless names are longer.
const MAX_KEY_DIGITS: u32 = 8;

#[derive(Clone, Copy, Debug)]
pub struct NodeNames<'a> {
    ids: &'a [u32],
    bits: u32,
}

impl<'a> NodeNames<'a> {
    /// Creates the names from the 32 highest bits of all identifiers, in increasing order, and the
    /// number of bits per digit.
    pub fn new(ids: &'a [u32], bits: u32) -> Self {
        Self { ids, bits: if (1..=8).contains(&bits) { bits } else { 4 } }
    }

    /// The base of the digits.
    pub fn base(self) -> u32 {
        1 << self.bits
    }

    pub fn name(self, node: u32) -> String {
        self.split(node, 0).concat()
    }

    /// Returns a node's name in three parts: its first `prefix` digits, the next digit, and the rest.
    pub fn split(self, node: u32, prefix: u32) -> [String; 3] {
        let Some(&id) = self.ids.get(node as usize) else { return Default::default() };
        let neighbours = [node.wrapping_sub(1), node + 1].map(|other| self.ids.get(other as usize));
        let common = neighbours.into_iter().flatten().map(|other| (id ^ other).leading_zeros());
        let unique = common.max().unwrap_or(0) / self.bits + 1;
        let length = unique.max(self.usual_length()).min(32 / self.bits);
        let part = |from: u32, to: u32| self.digits(u128::from(id) << 96, from, to.min(length));
        let mut rest = part(prefix + 1, length);
        // Among 100,000 nodes, about one pair agrees in 32 bits.
        if unique > length {
            rest += &format!("/{node}");
        }
        [part(0, prefix), part(prefix, prefix + 1), rest]
    }

    /// Returns a node's name in two parts: its first `prefix` digits, and the rest.
    pub fn marked(self, node: u32, prefix: u32) -> [String; 2] {
        let [prefix, next, rest] = self.split(node, prefix);
        [prefix, next + &rest]
    }

    /// Returns a key, given in hexadecimal, in two parts: its first `prefix` digits, and the rest.
    pub fn marked_key(self, hexadecimal: &str, prefix: u32) -> [String; 2] {
        let mut key = self.key(hexadecimal);
        let rest = key.split_off(self.prefix(0, prefix).len().min(key.trim_end_matches('…').len()));
        [key, rest]
    }

    /// Writes the first digits of an identifier that is given by its 32 highest bits.
    pub fn prefix(self, id: u32, digits: u32) -> String {
        self.digits(u128::from(id) << 96, 0, digits.min(32 / self.bits))
    }

    /// Writes the first digits of a node's XOR distance from a key, given by its 32 highest bits.
    pub fn xor(self, node: u32, key: u32) -> String {
        let id = self.ids.get(node as usize);
        id.map_or_default(|id| self.prefix(id ^ key, self.usual_length()) + "…")
    }

    /// Formats a key, given in hexadecimal, in the base of the names.
    pub fn key(self, hexadecimal: &str) -> String {
        let key = parse_digits(hexadecimal, 4).unwrap_or(0);
        let significant = (128 - key.trailing_zeros()).div_ceil(self.bits);
        let usual = self.usual_length();
        let length = significant.clamp(usual, MAX_KEY_DIGITS.max(usual + 2));
        self.digits(key, 0, length) + if significant > length { "…" } else { "" }
    }

    /// Parses a key that is typed in the base of the names, and returns it in hexadecimal, as links
    /// write it. Missing digits at the end are zero.
    pub fn parse_key(self, text: &str) -> Option<String> {
        let key = parse_digits(text.trim().trim_end_matches('…'), self.bits)?;
        let length = (128 - key.trailing_zeros()).div_ceil(4).max(1);
        Some(Self { bits: 4, ..self }.digits(key, 0, length))
    }

    /// The length of most names: four bits more than are needed to number the nodes.
    fn usual_length(self) -> u32 {
        (self.ids.len().max(1).ilog2() + 4).div_ceil(self.bits).max(MIN_DIGITS)
    }

    /// Formats digits `from..to`. Above base 16, a digit has two characters and dots separate digits.
    fn digits(self, id: u128, from: u32, to: u32) -> String {
        let digit = |index: u32| {
            let value = (id << (index * self.bits) >> (128 - self.bits)) as u32;
            match (self.bits, index) {
                (..=4, _) => format!("{value:x}"),
                (_, 0) => format!("{value:02x}"),
                _ => format!(".{value:02x}"),
            }
        };
        (from..to).map(digit).collect()
    }
}

/// Parses the leading digits of a 128-bit number, with `bits` bits per digit.
fn parse_digits(text: &str, bits: u32) -> Option<u128> {
    let mut digits = text.chars().filter(|digit| bits <= 4 || *digit != '.');
    let (mut value, mut free) = (0, 128_u32);
    while let Some(first) = digits.next() {
        let mut digit = first.to_digit(16)?;
        if bits > 4 {
            digit = digit << 4 | digits.next()?.to_digit(16)?;
        }
        free = free.checked_sub(bits).filter(|_| digit < 1 << bits)?;
        value |= u128::from(digit) << free;
    }
    (free < 128).then_some(value)
}

#[cfg(test)]
mod tests {
    use super::*;

    const IDS: [u32; 5] = [0x1c66_0000, 0xd012_3000, 0xd012_4000, 0xffff_ffff, 0xffff_ffff];

    #[test]
    fn name_is_a_unique_prefix_in_the_base_of_the_overlay() {
        let names = |bits| [0, 1, 2, 3, 4].map(|node| NodeNames::new(&IDS, bits).name(node));
        assert_eq!(names(4), ["1c66", "d0123", "d0124", "ffffffff/3", "ffffffff/4"]);
        assert_eq!(names(2)[..2], ["0130", "310001020"]);
        assert_eq!(names(1)[0], "000111");
        assert_eq!(names(8)[0], "1c.66.00.00");
        assert_eq!(NodeNames::new(&IDS, 4).split(1, 2), ["d0", "1", "23"]);
    }

    #[test]
    fn typed_key_is_read_in_the_base_of_the_overlay() {
        for (bits, typed, hexadecimal) in [
            (4, "9f2c", "9f2c"),
            (2, "3120", "d8"),
            (1, "101100", "b"),
            (8, "9f.2c.00.01", "9f2c0001"),
        ] {
            let names = NodeNames::new(&IDS, bits);
            assert_eq!(names.parse_key(typed).as_deref(), Some(hexadecimal));
            assert_eq!(names.key(hexadecimal), typed);
        }
        let names = NodeNames::new(&IDS, 2);
        assert_eq!(names.parse_key(" 0 ").as_deref(), Some("0"));
        assert_eq!(names.key("fffff"), "33333333…");
        for invalid in ["", "4", "1.2", "-1", "键", &"1".repeat(65)] {
            assert_eq!(names.parse_key(invalid), None, "{invalid}");
        }
    }
}
