//! Views of Byzantine processes: their behaviours, the messages they can replay and the fields they
//! can forge.

use bivalent_engine::run::Words;
use bivalent_engine::sim::{Configuration, Editable, Envelope, HONEST, Process, Slot};
use bivalent_protocols::{AnyMessage, AnyProcess, AnyProtocol};
use bivalent_wire::phrase;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{Memento, Part};

/// The maximum number of replayable messages shown for a Byzantine process.
const MAX_MEMENTOS: usize = 40;

/// Returns (name, title) for each Byzantine behaviour of the protocol, followed by the honest
/// behaviour.
pub fn conducts(
    protocol: &AnyProtocol,
    known: &'static [&'static str],
    language: Language,
) -> Vec<(String, String)> {
    let title = |name: &&str| ((*name).to_owned(), conduct_title(protocol, name, language));
    let honest = phrase!("keeps to the protocol", "遵守协议").say(language).to_owned();
    let honest = (!known.is_empty()).then(|| (HONEST.to_owned(), honest));
    known.iter().map(title).chain(honest).collect()
}

/// Returns the display name of a Byzantine behaviour.
pub fn conduct_title(protocol: &AnyProtocol, name: &str, language: Language) -> String {
    protocol.conduct(name).map_or(name, |conduct| conduct.say(language)).to_owned()
}

/// Returns the latest messages that a Byzantine process can replay.
pub fn mementos(
    protocol: &AnyProtocol,
    slot: &Slot<AnyProcess>,
    language: Language,
) -> Vec<Memento> {
    let Some(treason) = &slot.treason else { return Vec::new() };
    let seen = treason.seen().skip(treason.seen().count().saturating_sub(MAX_MEMENTOS));
    let show = |envelope: &Envelope<AnyMessage>| Memento {
        id: envelope.id.to_string(),
        from: envelope.id.from.0,
        to: envelope.to.0,
        title: protocol.kind(&envelope.message).1.say(language).to_owned(),
        text: protocol.message(&envelope.message, language),
    };
    seen.map(show).collect()
}

/// Returns the fields of a message that the user can forge. Empty unless its sender is Byzantine.
pub fn parts(
    protocol: &AnyProtocol,
    configuration: &Configuration<AnyProcess>,
    envelope: &Envelope<AnyMessage>,
    language: Language,
) -> Vec<Part> {
    if configuration.slot(envelope.id.from).conduct().is_none() {
        return Vec::new();
    }
    let option = |words: &Phrase| words.say(language).to_owned();
    let show = |part: Editable| Part {
        options: protocol.field_options(part.name).iter().map(option).collect(),
        name: part.name.to_owned(),
        title: protocol.field(part.name).map_or(part.name, |field| field.say(language)).to_owned(),
        value: part.value,
        sealed: part.sealed.map(|signer| signer.0),
    };
    AnyProcess::editable(envelope.id.from, &envelope.message).into_iter().map(show).collect()
}
