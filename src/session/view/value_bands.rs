//! Records the states of a program's run, from which the bands of its diagram are made.

use crate::run::Run;
use bivalent_engine::check::VerdictStatus;
use bivalent_engine::run::{LoggedEffect, ProtocolText, TimeMachine};
use bivalent_engine::sim::{Action, Event, MessageId, Process, ProcessId, Time};
use bivalent_protocols::python::bands::{Failure, RecordedMessage, RecordedState, Recording};
use bivalent_protocols::python::{self, messages::Output};
use bivalent_protocols::{AnyMessage, AnyOutput, AnyProcess, AnyProtocol, AnyStable, parts};
use bivalent_wire::words::Language;
use bivalent_wire::{TimerMark, ValueBands};

/// The limits of a recording. Every view carries the bands, so a longer run is drawn without them.
const MAX_STEPS: u32 = 400;
const MAX_MESSAGES: usize = 1200;
const MAX_BYTES: u64 = 16_000_000;

/// The recording of one branch in one language, and the bands that were last made from it.
#[derive(Default)]
pub(crate) struct BandCache {
    branch: Option<(u32, Language)>,
    recording: Recording,
    /// The estimated size of the recorded states.
    bytes: u64,
    /// The bands, with the failure that they show.
    bands: Option<(Option<Failure>, ValueBands)>,
}

/// Returns the bands of a program's run, unless the current step lies beyond the limits.
pub(super) fn value_bands(
    run: &mut Run,
    cache: &mut BandCache,
    language: Language,
) -> Option<ValueBands> {
    if !parts::python::PART.is_linked() || !python::is_user_program(run.scenario()) {
        return None;
    }
    let branch = Some((run.branch_id(), language));
    let machine = run.tree.current_run_mut();
    let now = machine.step();
    if now > MAX_STEPS {
        return None;
    }
    if cache.branch != branch || cache.recording.last > machine.log().last_step() {
        *cache = BandCache { branch, ..BandCache::default() };
    }
    cache.catch_up(machine, language);
    if now > cache.recording.last {
        return None;
    }
    let failure = failure(machine).filter(|it| it.step <= cache.recording.last);
    if cache.bands.as_ref().is_none_or(|(shown, _)| *shown != failure) {
        cache.bands = Some((failure, cache.recording.bands(failure, language)?));
    }
    cache.bands.as_ref().map(|(_, bands)| bands.clone())
}

/// Returns the first violation in the log, or else a liveness property that is false at the run's end.
fn failure(machine: &TimeMachine<AnyProtocol>) -> Option<Failure> {
    let monitors = machine.state().monitors().iter();
    let failures =
        monitors.zip(machine.verdict_timelines()).filter_map(|(monitor, (property, timeline))| {
            let violation = timeline.iter().find(|(_, status)| *status == VerdictStatus::Violated);
            let is_unmet = machine.is_over()
                && machine.engine().is_quiescent()
                && machine.step() > 0
                && monitor.must_hold_eventually()
                && matches!(timeline.last()?.1, VerdictStatus::Pending | VerdictStatus::Impossible);
            let step = violation.map(|(step, _)| *step).or(is_unmet.then(|| machine.step()))?;
            Some(Failure { property, step, is_liveness: violation.is_none() })
        });
    failures.min_by_key(|it| (it.is_liveness, it.step))
}

impl BandCache {
    /// Records the logged steps that are missing, and returns to the current one.
    fn catch_up(&mut self, machine: &mut TimeMachine<AnyProtocol>, language: Language) {
        let now = machine.step();
        let first = if self.recording.states.is_empty() { 0 } else { self.recording.last + 1 };
        for step in first..=machine.log().last_step().min(MAX_STEPS) {
            if self.bytes > MAX_BYTES || self.recording.messages.len() > MAX_MESSAGES {
                break;
            }
            machine.seek(step);
            self.record_timer(machine, language);
            self.record_step(machine);
            self.record_latency(machine);
            self.bands = None;
        }
        if machine.step() != now {
            machine.seek(now);
        }
    }

    /// Records the timer that the current step fires, or the first that it cancels by a crash.
    fn record_timer(&mut self, machine: &TimeMachine<AnyProtocol>, language: Language) {
        let step = machine.step();
        let (p, timer, is_cancelled) = match machine.log().event(step) {
            Some(Event::Fire { id, timer, .. }) => (id.process, *timer, false),
            Some(Event::Intervention(action)) if let Action::Crash(p) = **action => {
                let before = machine.engine_at(step - 1);
                let Some(first) = before.configuration().state_of(p).timers.first() else { return };
                (p, first.timer, true)
            }
            _ => return,
        };

        let process = &machine.engine().configuration().state_of(p).process;
        let name = machine.protocol().timer_title_at(process, timer).say(language).to_owned();
        let changes_variable = !is_cancelled && self.has_new_variables(p, process);
        self.recording.timers.push(TimerMark { step, name, is_cancelled, changes_variable });
    }

    /// Records the latency of a message that the current step delays, or lets arrive sooner again.
    fn record_latency(&mut self, machine: &TimeMachine<AnyProtocol>) -> Option<()> {
        let (engine, log) = (machine.engine(), machine.log());
        let millis = |time: Time| (time.0 / 1000) as u32;

        match &log.step_record(machine.step())?.event {
            Event::Intervention(action) => {
                let (Action::Delay(id, _) | Action::Hurry(id, _)) = **action else { return None };
                let delivery = engine.delivery_state(engine.configuration().buffer.find(id)?);
                // Other schedules ignore latencies.
                let is_slow = delivery.is_delayed && engine.is_timed();
                let latency = millis(delivery.due.since(delivery.sent));
                self.message(id)?.latency = is_slow.then_some(latency);
            }
            Event::Deliver { id, .. } => {
                let message = self.message(*id)?;
                let elapsed = millis(engine.now().since(log.step_record(message.step)?.time));
                message.latency.take_if(|latency| elapsed < *latency);
            }
            _ => {}
        }
        Some(())
    }

    fn message(&mut self, id: MessageId) -> Option<&mut RecordedMessage> {
        let id = id.to_string();
        self.recording.messages.iter_mut().rfind(|it| it.id == id)
    }

    /// True if the variables of a process differ from those that were last recorded.
    fn has_new_variables(&self, p: ProcessId, process: &AnyProcess) -> bool {
        let AnyProcess::Python(script) = process else { return false };
        let recorded = self.recording.state_after(self.recording.last, p.0);
        recorded.is_some_and(|it| it.script.inner.variables() != script.process.inner.variables())
    }

    fn record_step(&mut self, machine: &TimeMachine<AnyProtocol>) {
        let (step, log) = (machine.step(), machine.log());
        self.recording.last = step;
        for effect in log.effects(step) {
            if let LoggedEffect::Sent { id, to, message, .. }
            | LoggedEffect::Lost { id, to, message, origin: None, .. } = effect
                && let AnyMessage::Python(message) = message
            {
                let (id, to, message) =
                    (id.to_string(), to.0, python::messages::Message::clone(message));
                let latency = None;
                self.recording.messages.push(RecordedMessage { step, id, to, message, latency });
            }
        }
        let all = machine.engine().configuration();
        let acted = log.event(step).and_then(Event::process);
        for p in all.process_ids() {
            let is_byzantine = all.state_of(p).byzantine.is_some();
            let has_turned =
                || self.recording.state_after(step, p.0).is_some_and(|it| !it.is_byzantine);
            if step == 0 || Some(p) == acted || is_byzantine && has_turned() {
                self.record_state(machine, p);
            }
        }
    }

    fn record_state(&mut self, machine: &TimeMachine<AnyProtocol>, p: ProcessId) {
        let (step, state) = (machine.step(), machine.engine().configuration().state_of(p));
        let AnyProcess::Python(script) = &state.process else { return };
        let script = script.process.clone();
        let delivered = machine.log().outputs(step).filter_map(|(by, output)| match output {
            AnyOutput::Python(Output::Delivered(value)) if by == p => Some(value.clone()),
            _ => None,
        });
        let delivered = self.recording.deliveries(p.0, &delivered.collect::<Vec<_>>());
        let on_disk = match &state.stable {
            AnyStable::Python(disk) if state.status.is_down() => {
                Some(script.inner.after_crash(disk))
            }
            _ => None,
        };
        self.bytes += script.size().variables + delivered.estimated_bytes();
        self.recording.states.push(RecordedState {
            step,
            process: p.0,
            script,
            on_disk,
            status: state.status,
            is_byzantine: state.byzantine.is_some(),
            delivered,
        });
    }
}
