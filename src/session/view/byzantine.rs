//! Views of Byzantine processes: their behaviours, the messages they can replay and the fields they
//! can forge.

use crate::run::Run;
use bivalent_engine::run::ProtocolText;
use bivalent_engine::sim::{
    Action, Envelope, HONEST_BEHAVIOUR, MessageField, MessageId, Process, ProcessState,
};
use bivalent_protocols::{AnyMessage, AnyProcess, AnyProtocol};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{ForgeableField, Lie, MessageLabel, ReplayableMessage, phrase};

/// The maximum number of replayable messages shown for a Byzantine process.
const MAX_REPLAYABLE: usize = 40;

/// Returns (name, title) for each Byzantine behaviour of the protocol, followed by the honest
/// behaviour.
pub fn behaviour_options(run: &Run, language: Language) -> Vec<(String, String)> {
    let (protocol, known) = (run.protocol(), run.engine().configuration().byzantine_behaviours());
    let title = |name: &&str| ((*name).to_owned(), behaviour_title(protocol, name, language));
    let honest = phrase!("follows the protocol", "遵守协议").say(language).to_owned();
    let honest = (!known.is_empty()).then(|| (HONEST_BEHAVIOUR.to_owned(), honest));
    known.iter().map(title).chain(honest).collect()
}

/// Returns the display name of a Byzantine behaviour.
pub fn behaviour_title(protocol: &AnyProtocol, name: &str, language: Language) -> String {
    protocol.behaviour_title(name).map_or(name, |behaviour| behaviour.say(language)).to_owned()
}

/// Returns the latest messages that a Byzantine process can replay.
pub fn replayable_messages(
    protocol: &AnyProtocol,
    slot: &ProcessState<AnyProcess>,
    language: Language,
) -> Vec<ReplayableMessage> {
    let Some(byzantine) = &slot.byzantine else { return Vec::new() };
    let older = byzantine.recorded_messages().count().saturating_sub(MAX_REPLAYABLE);
    let show = |envelope: &Envelope<AnyMessage>| ReplayableMessage {
        id: envelope.id.to_string(),
        from: envelope.id.from.0,
        to: envelope.to.0,
        title: protocol.kind(&envelope.message).1.say(language).to_owned(),
        text: protocol.describe_message(&envelope.message, language),
    };
    byzantine.recorded_messages().skip(older).map(show).collect()
}

/// Returns the other version of a message, if its sender is Byzantine and can tell one.
pub fn lie(run: &Run, envelope: &Envelope<AnyMessage>, language: Language) -> Option<Lie> {
    let (protocol, engine) = (run.protocol(), run.engine());
    let sender = engine.configuration().state_of(envelope.id.from);
    sender.behaviour()?;

    let (field, value) = protocol.lie(&sender.process, &envelope.message)?;
    let other = engine.forge_message(envelope.id, field, value).ok()?;
    let claim = protocol.claim(&other, language);
    let forgery: Action = Action::Forge(envelope.id, field.to_owned(), value);
    Some(Lie {
        act: forgery.to_string(),
        text: protocol.describe_message(&other, language),
        mark: protocol.proposed_value(&other).map(|value| value.0),
        label: MessageLabel { claim, ..protocol.message_label(&other, language) },
    })
}

/// Returns the fields of a message that the user can forge. Empty unless its sender is Byzantine.
pub fn forgeable_fields(
    run: &Run,
    envelope: &Envelope<AnyMessage>,
    language: Language,
) -> Vec<ForgeableField> {
    if run.engine().configuration().state_of(envelope.id.from).behaviour().is_none() {
        return Vec::new();
    }
    let protocol = run.protocol();
    let localized = |words: &Phrase| words.say(language).to_owned();
    let show = |part: MessageField| ForgeableField {
        options: protocol.field_options(part.name).iter().map(localized).collect(),
        name: part.name.to_owned(),
        title: protocol.field_title(part.name).map_or(part.name, |it| it.say(language)).to_owned(),
        value: part.value,
        proposed: other_value(run, envelope.id, part),
        sealed: part.signer.map(|signer| signer.0),
    };
    let fields = AnyProcess::forgeable_fields(envelope.id.from, &envelope.message);
    fields.into_iter().map(show).collect()
}

/// Returns a value with which a field can be forged: the next number, or else a process.
fn other_value(run: &Run, id: MessageId, field: MessageField) -> Option<u32> {
    if field.signer.is_some() {
        return None;
    }

    let (options, engine) = (run.protocol().field_options(field.name), run.engine());
    let is_possible = |value: &u32| {
        let is_listed = options.is_empty() || (*value as usize) < options.len();
        let forgery = Action::Forge(id, field.name.to_owned(), *value);
        is_listed && field.value != Some(*value) && engine.check_action(&forgery).is_ok()
    };

    let next = field.value.unwrap_or(0).wrapping_add(1);
    std::iter::once(next).chain(0..engine.configuration().process_count()).find(is_possible)
}
