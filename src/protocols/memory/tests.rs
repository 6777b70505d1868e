//! Tests of the bit flips that each protection corrects, detects or misses.

use super::word::{Protection, ReadResult};

const VALUES: [u8; 6] = [0, 10, 74, 128, 171, 255];

fn flipped(protection: Protection, value: u8, bits: &[u32]) -> ReadResult {
    protection.decode(bits.iter().fold(protection.encode(value), |word, bit| word ^ 1 << bit))
}

#[test]
fn every_protection_round_trips() {
    for protection in [
        Protection::Unprotected,
        Protection::Hamming,
        Protection::HammingWithoutParity,
        Protection::Triple,
    ] {
        for value in 0..=255 {
            assert_eq!(
                flipped(protection, value, &[]),
                ReadResult::Intact(value),
                "{protection:?}"
            );
        }
    }
}

#[test]
fn hamming_code_corrects_one_flip_and_detects_two() {
    let width = Protection::Hamming.width();
    for value in VALUES {
        for a in 0..width {
            assert_eq!(
                flipped(Protection::Hamming, value, &[a]),
                ReadResult::Corrected(value),
                "{a}"
            );
            for b in 0..a {
                let found = flipped(Protection::Hamming, value, &[a, b]);
                assert_eq!(found, ReadResult::Unreadable, "{value}: {a} and {b}");
            }
        }
    }
}

#[test]
fn code_without_overall_parity_miscorrects_double_flips() {
    let pairs = (0..13).flat_map(|a| (0..a).map(move |b| [a, b]));
    let found = pairs.map(|pair| flipped(Protection::HammingWithoutParity, 10, &pair));
    let is_wrong = |reading: &ReadResult| reading.value().is_some_and(|value| value != 10);
    assert!(found.filter(is_wrong).count() > 30);
}

#[test]
fn triple_redundancy_masks_one_corrupted_copy() {
    for value in VALUES {
        for copy in 0..3 {
            let all: Vec<u32> = (0..8).map(|bit| copy * 8 + bit).collect();
            assert_eq!(flipped(Protection::Triple, value, &all), ReadResult::Corrected(value));
        }
        let same = flipped(Protection::Triple, value, &[6, 14]);
        assert_eq!(same, ReadResult::Corrected(value ^ 1 << 6), "the same bit of two copies");
    }
}
