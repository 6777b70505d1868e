//! The value lanes and operation bars of the ABD register in the diagram, and its grid of replicas.

use super::messages::{Body, Message, Timer, Version};
use super::process::{AbdProcess, Bug};
use crate::shared::access::{KEY_COUNT, OptionalKey, Output};
use crate::shared::picture::operation_label;
use crate::shared::versions::{StoredVersion, versions_grid};
use bivalent_engine::check::{ReadWriteEvent, StoreKey, Value};
use bivalent_engine::run::{Step, Trigger};
use bivalent_engine::sim::{GlobalState, ProcessId};
use bivalent_wire::words::Language;
use bivalent_wire::{
    ArrowLabel, BarTone, EventLabel, GridCell, GridGroup, GridQuorum, GridRemark, GridSymbol,
    GridView, LabelTone, MessageLabel, say,
};
use std::collections::BTreeMap;

fn update(message: &Message) -> Option<(OptionalKey, Version)> {
    if let Body::Update(version) = message.body { Some((message.key, version)) } else { None }
}

/// Returns the version that the process's replica stored in a step, unless it is the only replica
/// and wrote it itself, which takes no message.
fn stored(step: &Step<'_, AbdProcess>) -> Option<(OptionalKey, Version)> {
    let received = step.received().map(|(_, message)| message);
    received.into_iter().chain(step.messages()).find_map(update).filter(|_| step.has_persisted)
}

pub fn labels<'a>(
    step: &Step<'a, AbdProcess>,
    earlier: impl Iterator<Item = Step<'a, AbdProcess>>,
    all: &dyn GlobalState<AbdProcess>,
    language: Language,
) -> Vec<EventLabel> {
    let own = all.state_of(step.process).process;
    // A line has one colour, so it can show only a single register.
    let property = |key: OptionalKey, value: Value| {
        let label = EventLabel::new(key.format_briefly(value)).with_mark(value.0);
        if own.config.has_keys { label } else { label.opening(BarTone::Value, "") }
    };
    if matches!(step.trigger, Trigger::Start)
        && own.is_replica(step.process)
        && !own.config.has_keys
    {
        return vec![property(OptionalKey(None), Value(0))];
    }
    let sends = |is: fn(&Body) -> bool| step.messages().any(|message| is(&message.body));
    let is_retry = matches!(step.trigger, Trigger::Timer(Timer::Retry));
    let (invoked, returned): (Vec<&Output>, Vec<&Output>) =
        step.outputs.iter().copied().partition(|output| output.is_invocation());
    let mut labels: Vec<EventLabel> =
        invoked.into_iter().map(|output| operation_label(*output, language)).collect();
    let written = returned.iter().find_map(|Output(key, event)| match event {
        ReadWriteEvent::WriteReturned(value) if step.has_persisted => Some((*key, *value)),
        _ => None,
    });
    let kept = stored(step).map(|(key, version)| (key, version.value())).or(written);
    // A writer without a replica persists only the number of its write.
    let kept = kept.filter(|_| own.is_replica(step.process));
    labels.extend(kept.map(|(key, value)| property(key, value)));
    if sends(|body| matches!(body, Body::Update(_))) && !is_retry && returned.is_empty() {
        let mut outputs = earlier.filter(|it| it.process == step.process).flat_map(|it| it.outputs);
        if matches!(outputs.next(), Some(Output(_, ReadWriteEvent::InvokeRead))) {
            let label = labels.pop().unwrap_or_default();
            labels.push(label.with_note(say!(language, "writes back", "写回")));
        }
    }
    labels.extend(returned.into_iter().map(|output| operation_label(*output, language)));
    labels
}

pub fn message_label(message: &Message) -> MessageLabel {
    match message.body {
        Body::UpdateAck => MessageLabel::acknowledgement(),
        _ => MessageLabel::default(),
    }
}

pub fn arrow_label(message: &Message, _: Language) -> ArrowLabel {
    let label = match message.body {
        Body::QueryReply(version) => ArrowLabel::new(version.value().to_string()),
        Body::Update(_) => ArrowLabel::default(),
        Body::Query | Body::UpdateAck => ArrowLabel::default().minor(),
    };
    label.in_instance(message.operation)
}

pub fn grid<'a>(
    steps: impl FnOnce() -> Vec<Step<'a, AbdProcess>>,
    all: &dyn GlobalState<AbdProcess>,
    language: Language,
) -> GridView {
    let first = all.state_of(ProcessId(0)).process;
    let (replicas, has_keys) = (first.config.replicas, first.config.has_keys);
    let keys = if has_keys { KEY_COUNT as u8 } else { 1 };
    let ids = || (0..replicas).map(ProcessId);
    let mut versions: BTreeMap<(Version, u8), Vec<_>> = (0..keys)
        .map(|key| ((Version::default(), key), ids().map(|p| (p, None)).collect()))
        .collect();
    let steps = steps();
    for step in &steps {
        if let Some((key, version)) = stored(step).filter(|_| step.process.0 < replicas) {
            let stored = versions.entry((version, key.key_or_default().0)).or_default();
            if stored.iter().all(|(p, _)| *p != step.process) {
                stored.push((step.process, Some(step.number)));
            }
        }
    }
    let held = |p: ProcessId, key: u8| all.state_of(p).stable.versions[usize::from(key)];
    for (p, key) in ids().flat_map(|p| (0..keys).map(move |key| (p, key))) {
        versions.entry((held(p, key), key)).or_default();
    }
    let versions = versions.into_iter().map(|((version, key), stored)| {
        // The subtitle names the writer. Joined to the number, it would read as a decimal.
        let (tag, writer) = version.tag;
        StoredVersion {
            title: say!(language, "Tag {tag}", "时间戳 {tag}"),
            subtitle: match tag {
                0 => say!(language, "initial", "初始值"),
                _ if first.config.bug == Bug::NoWriterId => String::new(),
                _ => say!(language, "{writer}'s write", "{writer} 写入"),
            },
            text: OptionalKey(has_keys.then_some(StoreKey(key))).format_briefly(version.value()),
            value: version.value(),
            stored,
            holders: ids().filter(|p| held(*p, key) == version).collect(),
        }
    });
    let mut grid = versions_grid(versions, replicas, Some(first.majority()), language);

    // A bare number below "Tag 1" would read as a tag too.
    for cell in grid.groups.iter_mut().flat_map(|group| &mut group.cells).filter(|_| !has_keys) {
        let value = std::mem::take(&mut cell.text);
        cell.text = say!(language, "value {value}", "值 {value}");
        cell.short = Some(value);
    }

    let text = say!(language, "Tag: the order of the writes", "时间戳：写操作的先后");
    grid.key.push((GridSymbol::Word, text));

    // The operations of a workload overlap, so none of them is the one that the reader follows.
    if first.config.workload.remaining(0).is_empty() {
        let id = grid.groups.len() as u32;
        grid.groups.extend(last_read(&steps, first, language).map(|read| GridGroup { id, ..read }));
    }
    grid
}

/// Returns a column with the replies to the last operation, if that is a read.
fn last_read(
    steps: &[Step<'_, AbdProcess>],
    any: &AbdProcess,
    language: Language,
) -> Option<GridGroup> {
    let start = steps.iter().rposition(|step| step.outputs.iter().any(|it| it.is_invocation()))?;
    let mut outputs = steps[start].outputs.iter();
    let Output(key, _) = **outputs.find(|it| it.1 == ReadWriteEvent::InvokeRead)?;

    let reader = steps[start].process;
    let subtitle = Some(GridRemark::new(say!(language, "by {reader}", "由 {reader} 发起"), None));
    let mut read =
        GridGroup { title: say!(language, "Read", "读取"), subtitle, ..GridGroup::default() };
    let report = |p: ProcessId, version: Version, step: u32| {
        let (value, (tag, _)) = (version.value(), version.tag);
        let text = say!(language, "value {value}", "值 {value}");
        let note = say!(language, "tag {tag}", "时间戳 {tag}");
        let short = Some(value.to_string());
        GridCell { process: p.0, step: Some(step), text, short, note, ..GridCell::default() }
    };
    if any.is_replica(reader) {
        let earlier = steps[..start].iter().filter(|step| step.process == reader);
        let own = earlier.filter_map(stored).rfind(|(of, _)| *of == key);
        let own = own.map_or_default(|(_, version)| version);
        read.cells.push(report(reader, own, steps[start].number));
    }

    for step in steps[start..].iter().filter(|step| step.process == reader) {
        if let Some((from, Message { body: Body::QueryReply(version), .. })) = step.received()
            && read.cells.iter().all(|cell| cell.process != from.0)
        {
            read.cells.push(report(from, *version, step.number));
        }
        if step.messages().any(|it| update(it).is_some()) && read.footer.is_empty() {
            read.footer.push(GridRemark::new(say!(language, "writes it back", "写回"), None));
        }
        if let Some(value) = step.outputs.last().and_then(|output| output.value_read()) {
            let result = GridRemark::new(say!(language, "returns {value}", "返回 {value}"), None);
            read.footer.push(result.with_tone(LabelTone::Final));
        }
    }

    if let Some(majority) = read.cells.get(..any.majority() as usize) {
        let members = majority.iter().map(|cell| cell.process).collect();
        let step = majority.last()?.step?;
        read.quorums.push(GridQuorum { members, step, ..GridQuorum::default() });
    }
    Some(read)
}
