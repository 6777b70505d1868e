//! Derives the messages of a log from its vector clocks, and writes it as a sequence diagram.
//!
//! An event receives a message from each event that its clock names for the first time on its host,
//! unless another such event already knows that one. An entry that a clock omits is inherited from
//! the event's causes.

use super::log::{Execution, LogEvent};
use bivalent_engine::run::MAX_PROCESSES;
use bivalent_protocols::diagram::trace::{Fate, TraceError, TraceWriter};
use bivalent_session::TracePart;
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
use std::collections::{BTreeMap, BTreeSet};
use std::mem;

/// The number of characters of an event's text that are kept.
const MAX_TEXT_CHARS: usize = 300;

const CONTRADICTION: Phrase =
    phrase!("this clock contradicts the one in line …", "这个时钟与另一个时钟矛盾，后者的行号是 …");
const SAME_COUNT: Phrase = phrase!(
    "this clock contradicts the one in line …. If the log has several executions, separate them with lines `=== NAME ===`",
    "这个时钟与第 … 行的时钟矛盾。如果日志包含多次执行，请用 `=== 名字 ===` 这样的行分隔"
);

struct Event<'a> {
    logged: &'a LogEvent,
    host: usize,
    clock: Vec<u64>,
    /// The index of the host's previous event.
    previous: Option<usize>,
    /// The indexes of the events whose messages this one receives.
    senders: Vec<usize>,
}

impl Event<'_> {
    fn knows(&self, other: &Self) -> bool {
        self.clock[other.host] >= other.clock[other.host]
    }

    fn causes(&self) -> impl Iterator<Item = usize> {
        self.senders.iter().copied().chain(self.previous)
    }
}

#[derive(Default)]
struct Graph<'a> {
    hosts: Vec<&'a str>,
    events: Vec<Event<'a>>,
    /// For each host, the index of each event by its own entry in its clock.
    by_count: Vec<BTreeMap<u64, usize>>,
    skipped: BTreeSet<u32>,
    /// The hosts of the events that clocks name but the log lacks.
    missing: BTreeSet<&'a str>,
    /// The lines whose clocks have inherited an entry.
    incomplete: BTreeSet<u32>,
}

pub fn convert(execution: &Execution<'_>) -> Result<TracePart, TraceError> {
    let mut graph = Graph::new(execution)?;
    let causal_order = graph.causal_order()?;
    for &index in &causal_order {
        graph.find_causes(index)?;
    }

    let title = super::shortened(execution.title, 80);
    Ok(TracePart { source: graph.write(&title, &causal_order), title, offset: 0 })
}

impl<'a> Graph<'a> {
    fn new(execution: &'a Execution<'a>) -> Result<Self, TraceError> {
        let mut graph = Self::default();
        graph.skipped.extend(&execution.skipped);
        let mut numbers = BTreeMap::new();
        for event in &execution.events {
            numbers.entry(event.host.as_str()).or_insert_with(|| {
                graph.hosts.push(&event.host);
                graph.hosts.len() - 1
            });
        }
        if numbers.len() > MAX_PROCESSES as usize {
            return Err(TraceError::too_large());
        }
        graph.by_count.resize(numbers.len(), BTreeMap::new());
        for logged in &execution.events {
            let (host, mut clock) = (numbers[logged.host.as_str()], vec![0; numbers.len()]);
            for (name, count) in &logged.clock {
                match numbers.get(name.as_str()) {
                    Some(number) => clock[*number] = *count,
                    None => _ = graph.missing.insert(name),
                }
            }
            let index = *graph.by_count[host].entry(clock[host]).or_insert(graph.events.len());
            let event = Event { logged, host, clock, previous: None, senders: Vec::new() };
            match graph.events.get(index) {
                None => graph.events.push(event),
                Some(same) if same.clock == event.clock => _ = graph.skipped.insert(logged.line),
                Some(other) => {
                    let line = other.logged.line.to_string();
                    return Err(TraceError::new(SAME_COUNT, &line).at(logged.line));
                }
            }
        }
        Ok(graph)
    }

    /// Returns the index of a host's last event up to `count`.
    fn latest(&self, host: usize, count: u64) -> Option<usize> {
        self.by_count[host].range(..=count).next_back().map(|(_, index)| *index)
    }

    /// Returns the latest event of each host that precedes an event, according to its clock.
    fn predecessors(&self, index: usize) -> impl Iterator<Item = usize> {
        let event = &self.events[index];
        event.clock.iter().enumerate().filter_map(move |(host, count)| {
            let count = count.checked_sub(u64::from(host == event.host))?;
            self.latest(host, count).filter(|_| count > 0 || host == event.host)
        })
    }

    /// Sorts the events topologically, by a depth-first search. Fails if their clocks form a cycle.
    fn causal_order(&self) -> Result<Vec<usize>, TraceError> {
        let count = self.events.len();
        let (mut is_entered, mut is_sorted) = (vec![false; count], vec![false; count]);
        let (mut order, mut stack) = (Vec::new(), Vec::from_iter(0..count));

        while let Some(&index) = stack.last() {
            if !mem::replace(&mut is_entered[index], true) {
                for earlier in self.predecessors(index).filter(|it| !is_sorted[*it]) {
                    if is_entered[earlier] {
                        return Err(self.contradiction(index, earlier, self.events[index].host));
                    }
                    stack.push(earlier);
                }
                continue;
            }

            stack.pop();
            if !mem::replace(&mut is_sorted[index], true) {
                order.push(index);
            }
        }
        Ok(order)
    }

    /// Finds the causes of an event, and completes its clock. Theirs must be complete.
    fn find_causes(&mut self, index: usize) -> Result<(), TraceError> {
        let (events, event) = (&self.events, &self.events[index]);
        let previous = self.predecessors(index).find(|it| events[*it].host == event.host);
        let mut news = Vec::new();
        for (host, count) in event.clock.iter().enumerate().filter(|it| it.0 != event.host) {
            let named = self.by_count[host].range(..=count).next_back();
            if named.map_or(0, |it| *it.0) != *count {
                self.missing.insert(self.hosts[host]);
            }
            let known = previous.map_or(0, |it| events[it].clock[host]);
            news.extend(named.filter(|it| *it.0 > known).map(|it| *it.1));
        }

        let mut clock = event.clock.clone();
        for &cause in news.iter().chain(&previous) {
            if events[cause].knows(event) {
                return Err(self.contradiction(index, cause, event.host));
            }
            for (host, &count) in events[cause].clock.iter().enumerate() {
                if count <= clock[host] {
                    continue;
                }
                if event.logged.clock.contains_key(self.hosts[host]) {
                    return Err(self.contradiction(index, cause, host));
                }
                clock[host] = count;
                self.incomplete.insert(event.logged.line);
            }
        }

        let is_direct = |it: &usize| {
            news.iter().all(|other| other == it || !events[*other].knows(&events[*it]))
        };
        let senders = news.iter().copied().filter(is_direct).collect();
        self.events[index] = Event { clock, previous, senders, ..self.events[index] };
        Ok(())
    }

    /// Returns the error for two events whose clocks disagree about a host.
    fn contradiction(&self, index: usize, other: usize, host: usize) -> TraceError {
        let other = &self.events[other];
        let (line, name) = (other.logged.line, super::shortened(self.hosts[host], 16));
        let place = format!("{line} (\"{name}\": {})", other.clock[host]);
        TraceError::new(CONTRADICTION, &place).at(self.events[index].logged.line)
    }

    /// Returns the order of the log if it is causal, and otherwise that of Lamport timestamps.
    fn order(&self, causal_order: &[usize]) -> Vec<usize> {
        let mut order: Vec<usize> = (0..self.events.len()).collect();
        if order.iter().any(|index| self.events[*index].causes().any(|cause| cause > *index)) {
            let mut times = vec![0; order.len()];
            for &index in causal_order {
                times[index] =
                    self.events[index].causes().map(|it| times[it] + 1).max().unwrap_or(0);
            }
            order.sort_by_key(|index| (times[*index], *index));
        }
        order
    }

    fn write(&self, title: &str, causal_order: &[usize]) -> String {
        let names: Vec<String> =
            self.hosts.iter().map(|it| super::shortened(it, MAX_TEXT_CHARS)).collect();
        let mut writer = TraceWriter::new(title, &names);
        writer.directive("log", "");
        let listed =
            |lines: &BTreeSet<u32>| Vec::from_iter(lines.iter().map(u32::to_string)).join(", ");
        for (defect, list) in [
            ("skipped", listed(&self.skipped)),
            ("missing", Vec::from_iter(self.missing.iter().copied()).join(", ")),
            ("incomplete", listed(&self.incomplete)),
        ] {
            if !list.is_empty() {
                writer.directive("log", &format!("{defect} {}", super::shortened(&list, 80)));
            }
        }
        let mut receivers = vec![Vec::new(); self.events.len()];
        for (index, event) in self.events.iter().enumerate() {
            event.senders.iter().for_each(|sender| receivers[*sender].push(index));
        }
        let mut messages = BTreeMap::new();
        for index in self.order(causal_order) {
            let Event { logged, host, senders, .. } = &self.events[index];
            let (host, text) = (*host as u32, super::shortened(&logged.text, MAX_TEXT_CHARS));
            senders.iter().for_each(|sender| writer.deliver(messages[&(*sender, index)], host));
            if receivers[index].is_empty() {
                writer.note(host, &text);
            }
            for receiver in &receivers[index] {
                messages.insert((index, *receiver), messages.len() + 1);
                let ends = (host, self.events[*receiver].host as u32);
                writer.send(messages.len(), ends, Fate::Delivered, &text);
            }
            writer.end_event();
        }
        writer.finish()
    }
}
