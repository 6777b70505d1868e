//! The bars of Lamport's mutual exclusion in the diagram, and its grid of request queues.

use super::messages::{Message, MessageKind, MutexOutput};
use super::process::{Bug, MutexProcess};
use crate::shared::ordering::Timestamp;
use bivalent_engine::run::Step;
use bivalent_engine::sim::{GlobalState, ProcessId};
use bivalent_wire::words::Language;
use bivalent_wire::{
    ArrowLabel, BarTone, CellForm, EventLabel, GridCell, GridGroup, GridRemark, GridSymbol,
    GridView, LabelTone, MessageLabel, say,
};

/// The number of places of a queue that the grid shows.
const MAX_PLACES: u32 = 6;

fn format_request(Timestamp { clock, process }: Timestamp) -> String {
    format!("({clock}, {process})")
}

pub fn labels(step: &Step<'_, MutexProcess>, language: Language) -> Vec<EventLabel> {
    let p = step.process;
    let label = |output: &&MutexOutput| {
        Some(match **output {
            MutexOutput::Requests(stamp) => EventLabel::start(format_request(stamp))
                .opening(BarTone::Waiting, say!(language, "waits", "等待")),
            MutexOutput::Enters => EventLabel::default()
                .opening(BarTone::Holding, say!(language, "critical section", "临界区"))
                .with_milestone(say!(
                    language,
                    "{p} enters the critical section",
                    "{p} 进入临界区"
                )),
            MutexOutput::Leaves => EventLabel::default().closing(),
            MutexOutput::GivesUp => EventLabel::new(say!(language, "gives up", "放弃")).closing(),
            MutexOutput::Buffered => return None,
        })
    };
    step.outputs.iter().filter_map(label).collect()
}

pub fn message_label(message: &Message) -> MessageLabel {
    match message.body.kind {
        MessageKind::Ack => MessageLabel::acknowledgement(),
        _ => MessageLabel::default(),
    }
}

pub fn arrow_label(message: &Message, language: Language) -> ArrowLabel {
    match message.body.kind {
        MessageKind::Request => ArrowLabel::default(),
        MessageKind::Ack => ArrowLabel::default().in_instance("ack").minor(),
        MessageKind::Release => ArrowLabel::new(say!(language, "release", "释放")),
        MessageKind::Grant => ArrowLabel::new(say!(language, "grant", "许可")),
    }
}

/// Returns the requesters in the order in which `p` would grant them, with the text of each request.
fn queue(p: ProcessId, it: &MutexProcess) -> Vec<(ProcessId, String)> {
    if it.config.bug == Bug::CentralScheduler && p.0 == 0 {
        return it.scheduler_queue.iter().map(|q| (*q, q.to_string())).collect();
    }
    let mut queue: Vec<Timestamp> = it.queue.iter().copied().collect();
    if it.config.bug == Bug::OwnFirst
        && let Some(own) = queue.iter().position(|stamp| stamp.process == p)
    {
        let first = queue.partition_point(|stamp| stamp.clock < queue[own].clock);
        queue[first..=own].rotate_right(1);
    }
    queue.into_iter().map(|stamp| (stamp.process, format_request(stamp))).collect()
}

pub fn grid<'a>(
    _: impl FnOnce() -> Vec<Step<'a, MutexProcess>>,
    all: &dyn GlobalState<MutexProcess>,
    language: Language,
) -> GridView {
    let holders: Vec<_> =
        all.running().filter(|p| all.state_of(*p).process.holds_resource()).collect();
    let places = all.processes().min(MAX_PLACES);
    let mut group = GridGroup {
        title: say!(language, "Place in each process's queue", "在各进程队列中的位置"),
        columns: (1..=places).map(|place| place.to_string()).collect(),
        ..GridGroup::default()
    };
    for p in all.running() {
        for (column, (requester, text)) in (0..places).zip(queue(p, all.state_of(p).process)) {
            let is_held = requester == p && holders.contains(&p);
            group.cells.push(GridCell {
                process: p.0,
                column,
                form: if is_held { CellForm::Final } else { CellForm::Tentative },
                text,
                short: Some(requester.to_string()),
                mark: Some(requester.0),
                is_conflict: is_held && holders.len() > 1,
                ..GridCell::default()
            });
        }
    }
    let (text, tone) = match holders[..] {
        [] => (say!(language, "The resource is free", "资源空闲"), LabelTone::Plain),
        [p] => (say!(language, "{p} holds the resource", "{p} 持有资源"), LabelTone::Final),
        [p, q, ..] => (
            say!(language, "{p} and {q} both hold the resource", "{p} 和 {q} 同时持有资源"),
            LabelTone::Fault,
        ),
    };
    group.footer.push(GridRemark::new(text, None).with_tone(tone));
    let request = say!(language, "Request: (timestamp, process)", "请求：（时间戳，进程）");
    let held = say!(language, "In the critical section", "在临界区中");
    let key = vec![
        (GridSymbol::Cell(CellForm::Tentative), request),
        (GridSymbol::Cell(CellForm::Final), held),
    ];
    let grid = GridView::new(&say!(language, "Queues", "队列"), 0..all.processes());
    GridView { groups: vec![group], key, ..grid }
}
