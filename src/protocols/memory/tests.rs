//! Tests of the bit flips that each protection corrects, detects or misses.

use super::word::{Protection, Reading};

const VALUES: [u8; 6] = [0, 10, 74, 128, 171, 255];

fn flipped(protection: Protection, value: u8, bits: &[u32]) -> Reading {
    protection.read(bits.iter().fold(protection.write(value), |word, bit| word ^ 1 << bit))
}

#[test]
fn what_was_written_is_read() {
    for protection in
        [Protection::Nothing, Protection::Code, Protection::CodeWithoutParity, Protection::Triple]
    {
        for value in 0..=255 {
            assert_eq!(flipped(protection, value, &[]), Reading::Fine(value), "{protection:?}");
        }
    }
}

#[test]
fn the_code_corrects_every_flipped_bit_and_detects_every_two() {
    let width = Protection::Code.width();
    for value in VALUES {
        for a in 0..width {
            assert_eq!(flipped(Protection::Code, value, &[a]), Reading::Repaired(value), "{a}");
            for b in 0..a {
                let found = flipped(Protection::Code, value, &[a, b]);
                assert_eq!(found, Reading::Unreadable, "{value}: {a} and {b}");
            }
        }
    }
}

#[test]
fn without_the_last_parity_some_two_flipped_bits_are_corrected_to_something_wrong() {
    let pairs = (0..13).flat_map(|a| (0..a).map(move |b| [a, b]));
    let found = pairs.map(|pair| flipped(Protection::CodeWithoutParity, 10, &pair));
    let is_wrong = |reading: &Reading| reading.value().is_some_and(|value| value != 10);
    assert!(found.filter(is_wrong).count() > 30);
}

#[test]
fn two_copies_outvote_the_third_whatever_is_in_it() {
    for value in VALUES {
        for copy in 0..3 {
            let all: Vec<u32> = (0..8).map(|bit| copy * 8 + bit).collect();
            assert_eq!(flipped(Protection::Triple, value, &all), Reading::Repaired(value));
        }
        let same = flipped(Protection::Triple, value, &[6, 14]);
        assert_eq!(same, Reading::Repaired(value ^ 1 << 6), "the same bit of two copies");
    }
}
