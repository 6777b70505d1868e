//! Finds the cause of a violation in a run of Lamport's mutual exclusion.

use super::messages::{Message, MessageKind, MutexOutput};
use super::process::{Bug, MutexProcess, Phase, Request};
use crate::shared::ordering::Timestamp;
use bivalent_engine::run::{Cause, Trace, Transfer};
use bivalent_engine::sim::ProcessId;
use bivalent_wire::say;
use bivalent_wire::words::Language;

type Run<'a> = Trace<'a, MutexProcess>;

const SCHEDULER: ProcessId = ProcessId(0);

pub fn find(run: &Run<'_>, language: Language) -> Option<Cause> {
    let (.., process) = run.states.first()?;
    match (process.config.bug, run.property) {
        (Bug::NonFifo, "exclusion") => overtaken_message(run, language),
        (Bug::CentralScheduler, "order") => arrival_order(run, language),
        _ => None,
    }
}

/// Returns the final states of the processes that are up.
fn final_states<'a>(run: &Run<'a>) -> impl Iterator<Item = &'a MutexProcess> {
    let up = (0..run.processes).map(ProcessId).filter(|p| !run.down.contains(*p));
    up.filter_map(|p| run.states.iter().rfind(|(_, q, _)| *q == p).map(|(.., state)| *state))
}

/// Returns the requests of the processes that hold the resource in the end.
fn granted_requests<'a>(run: &Run<'a>) -> impl Iterator<Item = &'a Request> {
    final_states(run).filter_map(|it| match &it.phase {
        Phase::Holding(request) => Some(request),
        _ => None,
    })
}

/// Returns the last step in which `p` had this output.
fn last_output(run: &Run<'_>, p: ProcessId, output: MutexOutput) -> Option<u32> {
    run.outputs.iter().rfind(|it| it.1 == p && *it.2 == output).map(|it| it.0)
}

/// True if the message carries the request with this timestamp to `to`.
fn carries(it: &Transfer<'_, Message>, stamp: Timestamp, to: ProcessId) -> bool {
    let timestamp = Timestamp { clock: it.message.timestamp, process: it.from };
    it.message.body.kind == MessageKind::Request && timestamp == stamp && it.to == to
}

/// Finds the reordering that hid the earlier of two granted requests from the other holder.
fn overtaken_message(run: &Run<'_>, language: Language) -> Option<Cause> {
    let early = granted_requests(run).map(|it| it.stamp).min()?;
    let late = granted_requests(run).map(|it| it.stamp).find(|it| *it != early)?;
    let (p, q) = (early.process, late.process);
    let request = run.sent.iter().find(|it| carries(it, early, q))?;
    let entry = last_output(run, q, MutexOutput::Enters)?;
    let mut arrivals =
        run.received.iter().filter(|it| (it.from, it.to) == (p, q) && it.step <= entry);

    let cause = match arrivals.clone().rfind(|it| carries(it, early, q)) {
        None => {
            let later = arrivals.find(|it| it.message.sequence > request.message.sequence)?;
            let title = say!(
                language,
                "A later message overtook {p}'s request",
                "{p} 的请求被后发的消息超过"
            );
            let explanation = say!(
                language,
                "{q} heard from {p} without getting its request {early}, and took the resource with the later request {late}.",
                "{q} 收到了 {p} 后发的消息，却没有收到它的请求 {early}，于是凭较晚的请求 {late} 占有了资源。"
            );
            let cause = Cause::new(title, explanation);
            let gets = say!(language, "{q} gets a later message", "{q} 收到后发的消息");
            cause.blame(later.step, gets)
        }
        Some(arrival) => {
            let mut releases = arrivals.filter(|it| it.message.body.kind == MessageKind::Release);
            let release = releases.find(|it| it.step > arrival.step)?;
            let title = say!(
                language,
                "{p}'s request overtook an earlier release",
                "{p} 的请求超过了先发的释放消息"
            );
            let explanation = say!(
                language,
                "The release removed the new request {early} from {q}'s queue, so {q} took the resource with the later request {late}.",
                "这条释放消息把新请求 {early} 移出了 {q} 的队列，于是 {q} 凭较晚的请求 {late} 占有了资源。"
            );
            let cause = Cause::new(title, explanation);
            cause.blame(
                release.step,
                say!(language, "{q} gets the old release", "{q} 收到旧的释放消息"),
            )
        }
    };

    let first_entry = last_output(run, p, MutexOutput::Enters)?;
    let cause = cause.show(request.step, requests(p, language));
    Some(cause.show(first_entry, enters(p, language)).show(entry, enters(q, language)))
}

/// Finds a granted request that reached the scheduler ahead of one that happened before it.
fn arrival_order(run: &Run<'_>, language: Language) -> Option<Cause> {
    let last = run.steps.last()?;
    let granted = granted_requests(run).find(|it| it.stamp.process == last.process)?;
    let waiting = final_states(run).find_map(|it| {
        let stamp = it.waiting_request()?.stamp;
        (granted.past[stamp.process.0 as usize] >= it.request_count).then_some(stamp)
    })?;

    let made = |stamp: Timestamp| last_output(run, stamp.process, MutexOutput::Requests(stamp));
    let arrival = |stamp: Timestamp| match stamp.process {
        SCHEDULER => made(stamp),
        _ => run.received.iter().find(|it| carries(it, stamp, SCHEDULER)).map(|it| it.step),
    };
    let arrived = arrival(granted.stamp)?;
    if arrival(waiting).is_some_and(|step| step < arrived) {
        return None;
    }

    let (p, q) = (waiting.process, last.process);
    let title = say!(
        language,
        "{SCHEDULER} granted requests in order of arrival",
        "{SCHEDULER} 按到达顺序批准请求"
    );
    let explanation = say!(
        language,
        "{p}'s request happened before {q}'s, but {q}'s reached the scheduler first.",
        "{p} 的请求先于 {q} 的请求发生，但先到达调度者的是 {q} 的请求。"
    );
    let cause = Cause::new(title, explanation);
    let arrives = say!(language, "{q}'s request arrives first", "{q} 的请求先到达");
    let cause = cause.blame(arrived, arrives).show(made(waiting)?, requests(p, language));
    let cause = cause.show(made(granted.stamp)?, requests(q, language));
    Some(cause.show(last.number, enters(q, language)))
}

fn requests(p: ProcessId, language: Language) -> String {
    say!(language, "{p} requests the resource", "{p} 请求资源")
}

fn enters(p: ProcessId, language: Language) -> String {
    say!(language, "{p} takes the resource", "{p} 占有资源")
}
