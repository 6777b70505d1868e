//! The value lanes and operation bars of primary-backup replication in the diagram, and its grid of
//! replicas.

use super::messages::{Message, StoreOperation, VersionedStore};
use super::process::{PRIMARY, PrimaryBackupProcess};
use crate::shared::access::Output;
use crate::shared::picture::operation_label;
use crate::shared::versions::{StoredVersion, versions_grid};
use bivalent_engine::check::{ReadWriteEvent, StoreKey, Value};
use bivalent_engine::run::{Step, Trigger};
use bivalent_engine::sim::{GlobalState, ProcessId};
use bivalent_wire::words::Language;
use bivalent_wire::{ArrowLabel, BarTone, EventLabel, GridView, MessageLabel, say};
use std::collections::BTreeMap;

/// The number of earlier steps that are searched for the write behind a replicated store.
const SEARCHED_STEPS: usize = 2000;

/// Returns the write that the primary applied in a step.
fn applied(step: &Step<'_, PrimaryBackupProcess>) -> Option<(StoreKey, Value)> {
    if step.process != PRIMARY || !step.has_persisted {
        return None;
    }
    if let Some((_, &Message::Request(_, StoreOperation { key, writes }))) = step.received() {
        return Some((key, writes?));
    }
    step.outputs.iter().find_map(|Output(key, event)| match event {
        ReadWriteEvent::InvokeWrite(value) => Some((key.key_or_default(), *value)),
        _ => None,
    })
}

/// Returns the store that the process persisted in a step, if it also sent or received it.
fn stored(step: &Step<'_, PrimaryBackupProcess>) -> Option<VersionedStore> {
    let received = step.received().map(|(_, message)| message);
    received.into_iter().chain(step.messages()).find_map(|message| match message {
        Message::Replicate(store) if step.has_persisted => Some(*store),
        _ => None,
    })
}

pub fn format_store(VersionedStore { values: [a, b], .. }: VersionedStore) -> String {
    format!("a={a} b={b}")
}

pub fn labels<'a>(
    step: &Step<'a, PrimaryBackupProcess>,
    earlier: impl Iterator<Item = Step<'a, PrimaryBackupProcess>>,
    _: &dyn GlobalState<PrimaryBackupProcess>,
    language: Language,
) -> Vec<EventLabel> {
    let mut labels: Vec<EventLabel> =
        step.outputs.iter().map(|output| operation_label(**output, language)).collect();
    // A line has the colour of the latest write that its replica has.
    let latest = applied(step).or_else(|| {
        let store = stored(step)?;
        earlier
            .take(SEARCHED_STEPS)
            .filter(|it| stored(it) == Some(store))
            .find_map(|it| applied(&it))
    });
    let property = match (latest, stored(step)) {
        (Some((key, value)), _) => EventLabel::new(format!("{key}={value}")).with_mark(value.0),
        (None, Some(store)) => EventLabel::new(format_store(store)),
        _ if matches!(step.trigger, Trigger::Start) => EventLabel::default().with_mark(0),
        _ => return labels,
    };
    let is_invoked = step.outputs.iter().any(|it| matches!(it.1, ReadWriteEvent::InvokeWrite(_)));
    // The invocation of the primary's own write names the value already.
    let text = if is_invoked { String::new() } else { property.text.clone() };
    labels.insert(
        usize::from(is_invoked),
        EventLabel { text, ..property.opening(BarTone::Value, "") },
    );
    labels
}

pub fn message_label(message: &Message) -> MessageLabel {
    match message {
        Message::Ack(_) => MessageLabel::acknowledgement(),
        _ => MessageLabel::default(),
    }
}

pub fn arrow_label(message: &Message, _: Language) -> ArrowLabel {
    match message {
        Message::Ack(version) => ArrowLabel::default().in_instance(version).minor(),
        _ => ArrowLabel::default(),
    }
}

pub fn grid<'a>(
    steps: impl FnOnce() -> Vec<Step<'a, PrimaryBackupProcess>>,
    all: &dyn GlobalState<PrimaryBackupProcess>,
    language: Language,
) -> GridView {
    let held = |p: ProcessId| all.state_of(p).stable.store;
    let new = |store: VersionedStore| {
        let version = store.version;
        StoredVersion {
            title: say!(language, "Version {version}", "版本 {version}"),
            subtitle: String::new(),
            text: format_store(store),
            value: Value(0),
            stored: all.ids().filter(|_| version == 0).map(|p| (p, None)).collect(),
            holders: all.ids().filter(|p| held(*p) == store).collect(),
        }
    };
    let mut versions = BTreeMap::new();
    for store in all.ids().map(held).chain([VersionedStore::default()]) {
        versions.insert((store.version, store.values), new(store));
    }
    for step in steps() {
        let Some(store) = stored(&step) else { continue };
        let version = versions.entry((store.version, store.values)).or_insert_with(|| new(store));
        if let Some((key, value)) = applied(&step) {
            (version.subtitle, version.value) = (format!("{key} := {value}"), value);
        }
        if version.stored.iter().all(|(p, _)| *p != step.process) {
            version.stored.push((step.process, Some(step.number)));
        }
    }
    versions_grid(versions.into_values(), all.processes(), None, language)
}
