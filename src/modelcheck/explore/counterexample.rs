//! Converts the moves found by a search into interventions that an ordinary run can replay.

use super::lies::Lie;
use super::moves::{Move, What};
use super::{Aim, Found};
use bivalent_engine::run::{Intervention, Moment, Protocol};
use bivalent_engine::sim::{Action, LinkQuality, MessageId, Process, ProcessId, TimerId};
use bivalent_wire::words::Phrase;
use std::collections::BTreeSet;
use std::ops::Range;

type Step<P> = Move<<P as Protocol>::Process>;
type Message<P> = <<P as Protocol>::Process as Process>::Message;

/// A run together with the interventions applied to it so far.
struct Replay<P: Protocol> {
    run: Moment<P>,
    way: Vec<Intervention>,
}

/// Replays a trace in an ordinary run and removes the interventions that the violation does not
/// need. Returns `None` if the run diverges from the trace.
pub(super) fn replay<P: Protocol>(start: &Moment<P>, aim: Aim, steps: &[Step<P>]) -> Option<Found> {
    let mut found = judged(start, aim, follow(start, steps)?)?;
    // Delta debugging: removes halves first, then ever smaller parts.
    let mut size = found.way.len();
    while size > 1 {
        size = size.div_ceil(2);
        let mut end = found.way.len();
        while end > 0 {
            let part = end.saturating_sub(size)..end;
            end = part.start;
            let shorter = without(start, aim, &found, &part);
            found = shorter.filter(|it| it.is_timely || !found.is_timely).unwrap_or(found);
        }
    }
    Some(found)
}

/// Replays a trace that leads to a deadlock or into a livelock.
pub(super) fn end<P: Protocol>(
    start: &Moment<P>,
    aim: Aim,
    steps: &[Step<P>],
    is_circle: bool,
) -> Option<Found> {
    let mut replay = follow(start, steps)?;
    if !is_circle {
        replay.rest()?;
    }
    let mut monitors = replay.run.monitors().iter();
    let awaits = monitors.find(|one| aim.is_reached(one.as_ref()) == Some(false))?;
    let property = (awaits.name(), awaits.title());
    Some(Found { way: replay.way, property, is_timely: true })
}

/// Returns the run after these moves, or `None` if one of them is not enabled.
#[cfg(test)]
pub(super) fn run<P: Protocol>(start: &Moment<P>, steps: &[Step<P>]) -> Option<Moment<P>> {
    follow(start, steps).map(|replay| replay.run)
}

fn follow<P: Protocol>(start: &Moment<P>, steps: &[Step<P>]) -> Option<Replay<P>> {
    let mut replay = Replay { run: start.clone(), way: Vec::new() };
    replay.calm()?;
    steps.iter().try_for_each(|step| replay.follow(step))?;
    Some(replay)
}

/// Replays the counterexample without the interventions in `part`. Returns `None` unless it still
/// reaches the target.
fn without<P: Protocol>(
    start: &Moment<P>,
    aim: Aim,
    found: &Found,
    part: &Range<usize>,
) -> Option<Found> {
    let mut shorter = Replay { run: start.clone(), way: Vec::new() };
    let mut rest = found.way.iter().enumerate().filter(|(nth, _)| !part.contains(nth));
    rest.try_for_each(|(_, one)| shorter.act(one.action.clone()))?;
    judged(start, aim, shorter)
}

/// Returns the property whose monitor has reached the target in `replay` but had not at `start`.
fn reached<P: Protocol>(
    start: &Moment<P>,
    aim: Aim,
    replay: &Replay<P>,
) -> Option<(&'static str, Phrase)> {
    let mut all = start.monitors().iter().zip(replay.run.monitors());
    let (monitor, _) = all.find(|(before, after)| {
        let is_reached = [before, after].map(|one| aim.is_reached(one.as_ref()));
        is_reached == [Some(false), Some(true)]
    })?;
    Some((monitor.name(), monitor.title()))
}

fn judged<P: Protocol>(start: &Moment<P>, aim: Aim, replay: Replay<P>) -> Option<Found> {
    let property = reached(start, aim, &replay)?;
    let is_untimely =
        |run: &Moment<P>| run.monitors().iter().any(|it| it.is_untimely() == Some(true));
    let is_timely = is_untimely(start) || !is_untimely(&replay.run);
    Some(Found { way: replay.way, property, is_timely })
}

impl<P: Protocol> Replay<P> {
    /// Makes all links reliable, since the trace specifies its own losses.
    fn calm(&mut self) -> Option<()> {
        let network = self.run.engine().network();
        let own = network.links.iter().map(|(link, quality)| (Some(*link), *quality));
        let all: Vec<_> = std::iter::once((None, network.quality)).chain(own).collect();
        let calm = LinkQuality::default();
        let mut rough = all.into_iter().filter(|(_, quality)| *quality != calm);
        rough.try_for_each(|(link, _)| self.act(Action::SetLink(link, calm)))
    }

    /// Delivers all messages still in transit. Returns `None` if the run is not quiescent
    /// afterwards.
    fn rest(&mut self) -> Option<()> {
        while let Some(id) = self.first_under_way() {
            self.act(Action::Deliver(id))?;
        }
        self.run.engine().is_quiescent().then_some(())
    }

    fn first_under_way(&self) -> Option<MessageId> {
        let mut all = self.run.engine().configuration().buffer.iter();
        all.next().map(|(_, one)| one.id)
    }

    /// Applies one move to the run.
    fn follow(&mut self, step: &Step<P>) -> Option<()> {
        let process = step.process;
        let action = match &step.what {
            What::Receive { letter, is_copy } => {
                let id = self.under_way((letter.from, letter.to), &letter.message).min()?;
                self.drop_ahead_of(id, letter.to)?;
                if *is_copy {
                    self.act(Action::Duplicate(id))?;
                }
                Action::Deliver(id)
            }
            What::Fire(timer) => {
                let timers = &self.run.engine().configuration().slot(process).timers;
                let nth = timers.iter().find(|pending| pending.timer == *timer)?.nth;
                Action::Fire(TimerId { process, nth })
            }
            What::Choose(option) => Action::Choose(process, *option),
            What::Reboot => {
                self.act(Action::Crash(process))?;
                Action::Recover(process, None)
            }
            What::Stop => Action::Crash(process),
            What::Recover => Action::Recover(process, None),
            What::Resume => Action::Resume(process),
            What::Ask(request) => Action::Input(process, request.0.clone()),
            What::Turn(conduct) => return self.turn(process, *conduct),
            What::Lie(lie) => return self.tell(process, lie),
        };
        let Some(after) = step.crashed_after else { return self.act(action) };
        let torn = [Action::CrashDuring(process, after), action, Action::Recover(process, None)];
        torn.into_iter().try_for_each(|action| self.act(action))
    }

    /// Drops the messages before this one, if links are FIFO.
    fn drop_ahead_of(&mut self, id: MessageId, to: ProcessId) -> Option<()> {
        let engine = self.run.engine();
        let all = engine.configuration().buffer.iter().map(|(_, one)| one);
        let on_link =
            all.filter(|it| engine.network().fifo && (it.id.from, it.to) == (id.from, to));
        let ahead: BTreeSet<_> = on_link.map(|it| it.id).filter(|other| *other < id).collect();
        ahead.into_iter().try_for_each(|other| self.act(Action::Drop(other)))
    }

    fn turn(&mut self, process: ProcessId, conduct: u8) -> Option<()> {
        let name = self.run.engine().configuration().conducts().get(usize::from(conduct))?;
        self.act(Action::Turn(vec![process], (*name).to_owned()))
    }

    /// Applies a forgery to messages that were just sent.
    fn tell(&mut self, liar: ProcessId, lie: &Lie<Message<P>>) -> Option<()> {
        if self.run.engine().configuration().slot(liar).conduct().is_none() {
            self.turn(liar, 0)?;
        }
        lie.to.iter().try_for_each(|to| {
            let link = (liar, *to);
            let id = self.under_way(link, &lie.meant).max()?;
            self.act(Action::Forge(id, lie.field.to_owned(), lie.value))
        })
    }

    /// Returns the ids of the messages in transit on `link` that equal `message`.
    fn under_way<'a>(
        &'a self,
        link: (ProcessId, ProcessId),
        message: &'a Message<P>,
    ) -> impl Iterator<Item = MessageId> + 'a {
        let all = self.run.engine().configuration().buffer.iter().map(|(_, one)| one);
        let equal = all.filter(move |one| (one.id.from, one.to) == link && one.message == *message);
        equal.map(|one| one.id)
    }

    fn act(&mut self, action: Action<String>) -> Option<()> {
        let typed = action.clone().try_map(|text| self.run.protocol().parse_input(&text)).ok()?;
        self.run.engine().possible(&typed).ok()?;
        self.run.act(typed);
        self.way.push(Intervention { step: self.run.engine().steps(), action });
        Some(())
    }
}
