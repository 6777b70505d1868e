//! `overlay`: simulates an overlay network of any size, without the web page.
//!
//! Each simulation reports named measurements, as text or JSON. Elapsed time goes to standard
//! error, so that standard output is the same on every machine.

mod chord;
mod compare;
mod kademlia;
mod one_hop;
mod pastry;
mod shared;

use super::{CommandResult, OutputFormat, Report, text};
use bivalent_engine::sim::Time;
use bivalent_overlay::Progress;
use bivalent_wire::phrase;
use bivalent_wire::words::{Language, Phrase, group_digits};
use clap::Subcommand;
use indicatif::{ProgressBar, ProgressStyle};
use serde_json::{Map, Value};

#[derive(clap::Args)]
pub struct Arguments {
    #[command(subcommand)]
    overlay: Overlay,
}

#[derive(Subcommand)]
enum Overlay {
    /// Pastry: prefix routing with leaf sets and neighbourhood sets
    Pastry(pastry::Arguments),
    /// One-Hop: every node has the full membership table; changes spread through slice and unit
    /// leaders
    OneHop(one_hop::Arguments),
    /// Chord: a ring with finger tables at doubling distances
    Chord(chord::Arguments),
    /// Kademlia: routing by XOR distance
    Kademlia(kademlia::Arguments),
    /// Compares Pastry, One-Hop, Chord and Kademlia on the same nodes, keys and failures
    Compare(compare::Arguments),
}

/// Simulates the chosen overlay network and reports its measurements.
pub fn simulate_overlay(arguments: &Arguments, language: Language) -> CommandResult {
    match &arguments.overlay {
        Overlay::Pastry(arguments) => pastry::measure_pastry(arguments, language),
        Overlay::OneHop(arguments) => one_hop::measure_one_hop(arguments, language),
        Overlay::Chord(arguments) => chord::measure_chord(arguments, language),
        Overlay::Kademlia(arguments) => kademlia::measure_kademlia(arguments, language),
        Overlay::Compare(arguments) => compare::compare_overlays(arguments, language),
    }
}

const BYTES_PER_NODE: Phrase = phrase!("bytes per node", "每节点字节数");

/// A list of measurements, each with a JSON key, a label and a value.
#[derive(Default)]
struct Measurements {
    rows: Vec<(&'static str, Phrase, Value)>,
}

impl Measurements {
    fn add(&mut self, key: &'static str, name: Phrase, value: impl Into<Value>) {
        self.rows.push((key, name, value.into()));
    }

    /// Adds a measurement whose value is given in thousandths.
    fn add_thousandths(&mut self, key: &'static str, name: Phrase, value: u64) {
        self.add(key, name, format_fixed_point(value, 3));
    }

    /// Adds the memory that the tables of all nodes take, and that of one node.
    fn add_memory(&mut self, bytes: u64, nodes: u32) {
        self.add("table_bytes", phrase!("bytes for all tables", "全部表的字节数"), bytes);
        self.add("bytes_per_node", BYTES_PER_NODE, bytes / u64::from(nodes.max(1)));
    }

    fn json(&self) -> Value {
        let entries = self.rows.iter().map(|(key, _, value)| ((*key).to_owned(), value.clone()));
        Value::Object(Map::from_iter(entries))
    }

    fn text(&self, language: Language) -> String {
        let row = |(_, name, value): &(_, Phrase, Value)| {
            vec![name.say(language).to_owned(), format_value(value)]
        };
        text::align_columns(0, &self.rows.iter().map(row).collect::<Vec<_>>())
    }

    fn report(
        &self,
        format: &OutputFormat,
        language: Language,
        notices: Vec<String>,
    ) -> CommandResult {
        let text = if format.json { text::format_json(&self.json())? } else { self.text(language) };
        Ok(Report { text, notices, ..Report::default() })
    }
}

fn format_value(value: &Value) -> String {
    match value {
        Value::String(text) => text.clone(),
        Value::Array(values) => values.iter().map(format_value).collect::<Vec<_>>().join(" "),
        value => value.as_u64().map_or_else(|| value.to_string(), group_digits),
    }
}

/// Formats a fixed-point number with `places` decimal places.
pub(super) fn format_fixed_point(parts: u64, places: u32) -> String {
    let one = 10_u64.pow(places);
    format!("{}.{:0width$}", parts / one, parts % one, width = places as usize)
}

/// Shows a progress bar that is labelled `what` and ends at `length`.
pub(super) fn progress_bar(what: &str, length: u64) -> ProgressBar {
    let bar = ProgressBar::new(length);
    if let Ok(style) = ProgressStyle::with_template("{msg} [{wide_bar}] {percent}% {eta}") {
        bar.set_style(style);
    }
    bar.set_message(what.to_owned());
    bar
}

/// The number of steps between two updates of the progress bar.
const STEPS_PER_UPDATE: u64 = 20_000;

/// Calls `advance` until the work is done, showing a progress bar. Returns the elapsed seconds.
pub(super) fn run_with_progress(what: &str, mut advance: impl FnMut(u64) -> Progress) -> f64 {
    let bar = progress_bar(what, 0);
    loop {
        let progress = advance(STEPS_PER_UPDATE);
        bar.set_length(progress.total);
        bar.set_position(progress.done);
        if progress.is_done() {
            break;
        }
    }
    let seconds = bar.elapsed().as_secs_f64();
    bar.finish_and_clear();
    seconds
}

/// Parses an option as seconds of virtual time.
///
/// # Errors
/// Returns a message with the allowed format.
fn seconds(text: &str) -> Result<Time, String> {
    let bad = || "expected a number of seconds above 0, such as 23 or 0.5".to_owned();
    let (whole, rest) = text.split_once('.').unwrap_or((text, ""));
    let thousandths = format!("{rest:0<3}");
    let digits = |text: &str| text.parse::<u64>().ok().filter(|n| *n <= 1_000_000_000);
    match (digits(whole), digits(&thousandths)) {
        (Some(whole), Some(part)) if thousandths.len() == 3 && whole + part > 0 => {
            Ok(Time::millis(whole * 1000 + part))
        }
        _ => Err(bad()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn seconds_are_positive_with_up_to_three_decimals() {
        assert_eq!(seconds("23"), Ok(Time::millis(23_000)));
        assert_eq!(seconds("0.05"), Ok(Time::millis(50)));
        for bad in ["", "0", "-1", "1.2345", "1e9", "99999999999"] {
            assert!(seconds(bad).is_err(), "{bad}");
        }
    }

    #[test]
    fn decimals_are_zero_padded() {
        assert_eq!(
            (format_fixed_point(19_160, 3), format_fixed_point(5, 3)),
            ("19.160".to_owned(), "0.005".to_owned())
        );
    }
}
