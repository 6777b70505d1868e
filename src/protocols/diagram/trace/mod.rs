//! A trace: a run that is written as a Mermaid sequence diagram (`docs/traces.md`).
//!
//! `syntax` reads statements, and `build` turns them into steps. The engine replays these without
//! their texts, and the session adds the texts to its views.

mod arrow;
mod branches;
mod build;
mod colour;
mod edit;
mod error;
mod shown;
mod syntax;
mod write;

pub use branches::Causality;
pub use error::TraceError;
pub use shown::{Hidden, Start};
pub use syntax::is_header;
pub use write::{Fate, TraceWriter};

use bivalent_engine::sim::{Action, MessageId, ProcessId};
use bivalent_wire::link::fragment::{pack, unpack};
use bivalent_wire::view::trace::{
    ArrowStyle, ParticipantGroup, TraceCounts, TraceNote, TraceSection,
};
use percent_encoding::percent_decode_str;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};

/// The maximum number of steps.
pub const MAX_STEPS: usize = 10_000;
/// The maximum length of the text, in bytes.
const MAX_BYTES: usize = 2_000_000;
/// The maximum length of the packed text. Firefox refuses addresses over 1 MiB.
const MAX_PACKED_BYTES: usize = 1_000_000;
/// The number of parsed traces that are cached.
const CACHE_SIZE: usize = 4;

/// A parsed trace. Steps and lines are counted from 1.
#[derive(Debug, Default)]
pub struct Trace {
    pub source: String,
    pub title: Option<String>,
    /// The display names of the participants.
    pub names: Vec<String>,
    /// The identifiers of the participants in the source.
    pub ids: Vec<String>,
    pub steps: Vec<TraceStep>,
    pub messages: BTreeMap<MessageId, TraceMessage>,
    pub sections: Vec<TraceSection>,
    pub notes: Vec<TraceNote>,
    pub groups: Vec<ParticipantGroup>,
    /// The type of each participant; empty for an ordinary one.
    pub participant_types: Vec<String>,
    /// The causality of each step from step 0 on, if branches make it differ from the engine's.
    pub causality: Vec<Causality>,
    /// The first few comments that look like directives, but are none.
    pub warnings: Vec<TraceError>,
    /// The captions, by step.
    pub captions: BTreeMap<u32, String>,
    /// The kinds of message in the order of their first use, each with its number of messages.
    pub kinds: Vec<(String, u32)>,
    /// The defects of the log from which the trace was made, if it was made from one.
    pub log: Option<LogDefects>,
}

#[derive(Debug, Default)]
pub struct LogDefects {
    /// The numbers of the lines that were skipped.
    pub skipped: Option<String>,
    /// The hosts that appear only in the clocks of others.
    pub missing: Option<String>,
    /// The numbers of the lines whose clocks omit entries that their events know.
    pub incomplete: Option<String>,
}

#[derive(Debug)]
pub struct TraceStep {
    pub action: Action,
    /// The process that takes the step; `None` for the loss of a message.
    pub process: Option<ProcessId>,
    pub line: u32,
    /// The last line that adds to the step.
    last_line: u32,
    /// The time, in microseconds.
    pub time: u64,
    pub note: String,
    /// The receivers of the messages that the step sends.
    pub receivers: Vec<ProcessId>,
    /// True for a further delivery of an event that receives several messages.
    pub is_continuation: bool,
}

#[derive(Debug)]
pub struct TraceMessage {
    pub to: ProcessId,
    pub text: String,
    /// The index in [`Trace::kinds`].
    pub kind: usize,
    pub style: ArrowStyle,
    /// The step that sends the message.
    sent: u32,
    line: u32,
    is_crossed: bool,
    /// The name that `@delay` gives the message, and the line of that directive.
    delay: Option<(String, u32)>,
}

/// The kind of the messages that have no text, or whose first word is one too many.
pub const OTHER_KIND: &str = "-";

impl Trace {
    /// Parses a sequence diagram.
    ///
    /// # Errors
    /// Returns the first error, with its line.
    pub fn parse(source: &str) -> Result<Self, TraceError> {
        if source.len() > MAX_BYTES {
            return Err(TraceError::too_large());
        }
        build::build(source)
    }

    /// Checks a sequence diagram, and returns it as the value of a link's `text`.
    ///
    /// # Errors
    /// Returns the first error, with its line.
    pub fn pack(source: &str) -> Result<String, TraceError> {
        let trace = Self::parse(source)?;
        let packed = pack(source);
        if packed.len() > MAX_PACKED_BYTES {
            return Err(TraceError::too_large());
        }
        cached(&packed, || Ok(trace))?;
        Ok(packed)
    }

    /// Returns the trace of a packed text.
    ///
    /// # Errors
    /// Returns an error if the text is damaged or invalid.
    pub fn load(packed: &str) -> Result<Arc<Self>, TraceError> {
        cached(packed, || Self::parse(&unpack(packed).map_err(|_| TraceError::damaged())?))
    }

    /// Checks a link's `text`, which is packed or percent-encoded, and returns it packed.
    pub(super) fn normalize(text: &str) -> Result<String, TraceError> {
        match text.bytes().all(|it| it.is_ascii_alphanumeric() || b"-_".contains(&it)) {
            true => Self::load(text).map(|_| text.to_owned()),
            false => Self::pack(&percent_decode_str(text).decode_utf8_lossy()),
        }
    }

    pub fn step(&self, number: u32) -> Option<&TraceStep> {
        self.steps.get(number.checked_sub(1)? as usize)
    }

    pub fn last_step(&self) -> u32 {
        self.steps.len() as u32
    }

    pub fn counts(&self) -> TraceCounts {
        let events = self.steps.iter().filter(|it| it.process.is_some() && !it.is_continuation);
        TraceCounts {
            participants: self.names.len() as u32,
            messages: self.messages.len() as u32,
            events: events.count() as u32,
        }
    }
}

fn cached(
    packed: &str,
    parse: impl FnOnce() -> Result<Trace, TraceError>,
) -> Result<Arc<Trace>, TraceError> {
    static CACHE: Mutex<Vec<(String, Arc<Trace>)>> = Mutex::new(Vec::new());
    let mut cache = CACHE.lock().unwrap_or_else(PoisonError::into_inner);
    let entry = match cache.iter().position(|(known, _)| known == packed) {
        Some(index) => cache.remove(index),
        None => (packed.to_owned(), Arc::new(parse()?)),
    };
    cache.insert(0, entry);
    cache.truncate(CACHE_SIZE);
    Ok(cache[0].1.clone())
}
