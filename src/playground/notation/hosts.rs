//! Decides at which host each event of a log occurred.
//!
//! An event increments its own host's entry. So of all clocks with the entry `"a": 3`, the smallest
//! belongs to an event of `a`: there the entry is *new*. This holds in any order of the lines. If
//! events are missing, several entries of a clock can be new, and the line's text decides among them.

use super::log_line::{Mention, Record};
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

/// The host of an event.
pub struct Host<'a> {
    pub name: &'a str,
    pub mention: Option<&'a Mention<'a>>,
}

/// The place of a mention in its line, as a number of words.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Place {
    AfterStart(usize),
    BeforeClock(usize),
}

fn places(mention: &Mention) -> [Place; 2] {
    let words = |text: &str| text.split_whitespace().count();
    [Place::AfterStart(words(mention.before)), Place::BeforeClock(words(mention.between))]
}

/// Returns the hosts whose entries are new, for each record.
fn new_entries<'a>(records: &'a [Record]) -> Vec<BTreeSet<&'a str>> {
    let sum = |record: &Record| record.clock.values().map(|count| u128::from(*count)).sum();
    let sums: Vec<u128> = records.iter().map(sum).collect();
    let mut smallest = BTreeMap::new();
    for (record, &sum) in records.iter().zip(&sums) {
        for entry in &record.clock {
            let least = smallest.entry(entry).or_insert(sum);
            *least = sum.min(*least);
        }
    }
    let new = |(record, sum): (&'a Record, u128)| {
        let entries = record.clock.iter().filter(|entry| smallest[entry] == sum);
        entries.map(|(host, _)| host.as_str()).collect()
    };
    records.iter().zip(sums).map(new).collect()
}

/// True if the clocks alone show that they are those of one whole execution: each has one new entry,
/// and each host counts up from 1. A host that a line does not name must also communicate.
pub fn is_complete(records: &[Record]) -> bool {
    let merged = records.iter().filter(|record| record.clock.len() > 1);
    let connected: BTreeSet<&str> =
        merged.flat_map(|record| record.clock.keys()).map(String::as_str).collect();
    let mut events = BTreeSet::new();
    for (record, new) in records.iter().zip(new_entries(records)) {
        let Some(&host) = new.first().filter(|_| new.len() == 1) else { return false };
        let is_host = !record.mentions.is_empty() || connected.contains(host);
        if !is_host || !events.insert((host, record.clock[host])) {
            return false;
        }
    }
    events.iter().all(|&(host, count)| count == 1 || events.contains(&(host, count - 1)))
}

/// Returns the host of each record. Unless the log [is complete](is_complete), every record must
/// mention one.
pub fn choose<'a>(records: &'a [Record<'a>], is_complete: bool) -> Vec<Host<'a>> {
    let new = new_entries(records);
    // The unambiguous lines show where this log writes the host.
    let mut votes: BTreeMap<Place, usize> = BTreeMap::new();
    for (record, new) in records.iter().zip(&new).filter(|(_, new)| new.len() == 1) {
        let own = record.mentions.iter().filter(|mention| new.contains(mention.host.as_str()));
        own.flat_map(places).for_each(|place| *votes.entry(place).or_default() += 1);
    }
    let host = |(record, new): (&'a Record, &BTreeSet<&'a str>)| {
        let is_new = |mention: &Mention| new.contains(mention.host.as_str());
        let is_stated = record.has_host_field || record.is_bare();
        let candidates =
            record.mentions.iter().filter(|mention| is_new(mention) || is_stated || !is_complete);
        let mention = candidates.max_by_key(|mention| {
            let support = places(mention).iter().filter_map(|place| votes.get(place)).max();
            (is_new(mention), support, Reverse(mention.before.len()), mention.host.len())
        });
        let name = mention.map(|mention| mention.host.as_str()).or(new.first().copied());
        Host { name: name.unwrap_or_default(), mention }
    };
    records.iter().zip(&new).map(host).collect()
}
