//! Chooses the step at which a reader takes over a run, and the interventions to offer.

use super::{ending_of_run, list, open, wording};
use crate::{Link, Session};
use bivalent_engine::run::Intervention;
use bivalent_engine::sim::{Action, MessageId, ProcessId};
use bivalent_protocols::python;
use bivalent_wire::link::figure::Figure;
use bivalent_wire::link::what_if::{Alternative, Invitation, Offer};
use bivalent_wire::words::Language;

const MAX_OFFERS: usize = 2;
/// The number of deliveries whose message, receiver and sender are tried as targets.
const MAX_TARGETS: usize = 8;
/// The size of a run above which no interventions are tried, and so none are offered.
const MAX_TRIED_STEPS: u32 = 1000;
const MAX_TRIED_PROCESSES: usize = 32;

/// Rewinds to the earliest fork, else to just before the first fault, else to the start. The offers
/// are faults that change the result, preferably those with which a what-if begins.
pub(crate) fn invite(link: &str, end: u32, language: Language) -> Result<Invitation, String> {
    let figure = Figure::of_link(link);
    let mut alternatives = list(link, end, language).unwrap_or_default().all;
    // The run of a judged fix does not branch off the original.
    alternatives.retain(|alternative| alternative.fix.is_none());
    let mut document = open(link, language)?;
    let run = document.run(language)?;
    run.seek(end);
    let whole = run.view_without_outcome(language);
    let original = ending_of_run(run, &figure, language);
    // A trace takes no faults. Its reader moves arrivals in the whole picture.
    if whole.trace.is_some() {
        let step = whole.step;
        return Ok(Invitation { step, until: step, offers: Vec::new(), original });
    }
    let shown = figure.from.unwrap_or(0).min(whole.step)..whole.step;
    let forks = alternatives.iter().map(|it| it.what_if.fork).filter(|it| shown.contains(it));
    let mut faults = whole.script.faults.iter().map(|fault| fault.step.saturating_sub(1));
    let step = forks.min().or_else(|| faults.find(|it| shown.contains(it))).unwrap_or(shown.start);

    let mut offers = Vec::new();
    if whole.step <= MAX_TRIED_STEPS && whole.processes.len() <= MAX_TRIED_PROCESSES {
        let mut all: Vec<Offer> =
            alternatives.iter().filter_map(|it| first_fault(run, it, language)).collect();
        // A program models only the faults that its author had in mind. Another fault would break
        // the model, and say nothing about the real system.
        if !python::is_user_program(&run.link().scenario) {
            all.extend(candidates(run, step, whole.step, language));
        }
        offers = with_differences(run, all, step, language);
    }
    let ends = offers
        .iter()
        .filter_map(|offer| with_offer(run, offer, |run| run.outcomes().ending_step()));
    let until = ends.chain(alternatives.iter().map(|it| it.end)).fold(whole.step, u32::max);
    Ok(Invitation { step, until, offers, original })
}

/// Returns the first candidates that change the result. The reader sees them at step `shown`.
fn with_differences(
    run: &mut Session,
    candidates: Vec<Offer>,
    shown: u32,
    language: Language,
) -> Vec<Offer> {
    let original = run.outcomes().result();
    let mut offers: Vec<Offer> = Vec::new();
    for offer in candidates {
        run.seek(shown);
        let is_crash = matches!(offer.act.parse::<Action>(), Ok(Action::Crash(_)));
        let looks_impossible = is_crash && run.check_action(&offer.act).is_err();
        if looks_impossible || offers.iter().any(|known| known.label == offer.label) {
            continue;
        }
        let difference =
            with_offer(run, &offer, |run| run.outcomes().difference_from(&original, language));
        let difference = difference.flatten();
        let is_new = |text: &String| offers.iter().all(|known| known.difference != *text);
        if let Some(difference) = difference.filter(is_new) {
            offers.push(Offer { difference, ..offer });
        }
        if offers.len() == MAX_OFFERS {
            break;
        }
    }
    offers
}

/// Offers `action` after `step`, if it is a fault that is possible there and that the run lacks.
fn offer(run: &mut Session, step: u32, action: &Action, language: Language) -> Option<Offer> {
    run.seek(step);
    let act = action.to_string();
    run.check_action(&act).ok()?;
    let (label, _) = wording::fault(action, &run.network_view(language), language)?;
    let is_planned = |it: &Intervention| it.step == step + 1 && it.action == *action;
    let is_new = !run.link().scenario.interventions.iter().any(is_planned);
    is_new.then_some(Offer { label, step, act, difference: String::new() })
}

/// Offers the fault with which a what-if begins, or to hold the message that it postpones.
fn first_fault(run: &mut Session, alternative: &Alternative, language: Language) -> Option<Offer> {
    let (ours, theirs) = (run.link().scenario, Link::read(&alternative.link).ok()?.scenario);
    let step = ours.parts_from(&theirs)?.checked_sub(1)?;
    let [ours, theirs] = [&ours, &theirs]
        .map(|it| it.interventions.iter().find(|it| it.step == step + 1).map(|it| &it.action));
    theirs.and_then(|action| offer(run, step, action, language)).or_else(|| match ours? {
        Action::Deliver(id) => offer(run, step, &Action::Hold(*id), language),
        _ => None,
    })
}

/// Offers to crash either end, and to drop the message, of each of the next deliveries.
fn candidates(run: &mut Session, from: u32, to: u32, language: Language) -> Vec<Offer> {
    let events = run.events(from + 1, to + 1, language).events;
    let deliveries = events.iter().filter_map(|it| Some((it.step, it.received.as_ref()?)));
    let mut offers = Vec::new();
    for (step, message) in deliveries.filter(|(_, it)| it.from != it.to).take(MAX_TARGETS) {
        let drop = MessageId::parse(&message.id).map(Action::Drop);
        let [receiver, sender] =
            [message.to, message.from].map(|p| Some(Action::Crash(ProcessId(p))));
        for action in [receiver, drop, sender].into_iter().flatten() {
            offers.extend(offer(run, step - 1, &action, language));
        }
    }
    offers
}

/// Inspects the run with an offer accepted, and then takes it back.
fn with_offer<T>(
    run: &mut Session,
    offer: &Offer,
    inspect: impl FnOnce(&mut Session) -> T,
) -> Option<T> {
    run.rewind(offer.step);
    run.intervene(&offer.act).ok()?;
    let result = inspect(run);
    run.undo();
    Some(result)
}
