//! Chooses the chapters of a move among the moments that follow it.

use super::{MAX_CHAPTERS, Told};
use crate::run::Run;
use bivalent_engine::run::{Moment, MomentText, Protocol, ProtocolText};
use bivalent_engine::sim::{Action, Event, ProcessId, ProcessSet, RecoveredState, Recovery};
use bivalent_wire::compact::CompactSort;
use bivalent_wire::property::is_assumption;
use bivalent_wire::words::{Language, concat_spaced, join_chinese, list, spell_count};
use bivalent_wire::{Chapter, say};
use std::ops::Range;

/// The number of steps before a move that show whether a process was already retrying.
const EARLIER_STEPS: u32 = 300;

/// The number of characters beyond which a chapter of several moments gives only one reason.
const MAX_CHARACTERS: usize = 150;

/// The most processes that a title names.
const MAX_NAMED: u32 = 4;

/// A moment, with its place in the run.
#[derive(Clone)]
struct Found {
    step: u32,
    process: ProcessId,
    moment: Moment,
}

impl Found {
    fn rank(&self) -> u8 {
        self.moment.kind.rank
    }

    /// True if two processes do the same thing in the same attempt.
    fn is_like(&self, other: &Self) -> bool {
        let object = |it: &Self| it.moment.plural.as_ref().map(|(object, _)| *object);
        let is_same_attempt = self.moment.attempt == other.moment.attempt;
        self.rank() == other.rank()
            && is_same_attempt
            && object(self).is_some()
            && object(self) == object(other)
    }
}

/// Returns the chapters of the move whose aftermath is `steps`.
pub(super) fn chapters(replay: &Run, steps: Range<u32>, language: Language) -> Vec<Told> {
    let earlier = moments(replay, steps.start.saturating_sub(EARLIER_STEPS)..steps.start, language);
    let news = news(&earlier, moments(replay, steps.clone(), language));

    // A run that nobody has touched has nothing but its routine to show.
    let is_untouched = steps.start == 0;
    if !is_untouched && news.iter().all(|found| found.moment.kind.is_routine) {
        return Vec::new();
    }

    let chosen = most_important(&news);
    let has_reasons = are_reasons_true(replay);
    let at_one_step: Vec<&[&Found]> = chosen.chunk_by(|one, next| one.step == next.step).collect();

    let tell = |(index, &moments): (usize, &&[&Found])| {
        let next = at_one_step.get(index + 1).map_or(steps.end, |next| next[0].step);
        let joint = match moments {
            [first] => joined_by_others(first, &news, next, language),
            _ => None,
        };
        match &joint {
            Some(joint) => chapter(replay, &[joint], has_reasons, language),
            None => chapter(replay, moments, has_reasons, language),
        }
    };
    at_one_step.iter().enumerate().map(tell).collect()
}

fn moments(replay: &Run, steps: Range<u32>, language: Language) -> Vec<Found> {
    let log = replay.log();
    let mut found = Vec::new();
    for step in steps {
        let Some(process) = log.event(step).and_then(Event::process) else { continue };
        let moments = log.moments(step, language).into_iter();
        found.extend(moments.map(|moment| Found { step, process, moment }));
    }
    found
}

/// Drops the retries of processes that were retrying before the move, and the moments that later
/// ones supersede.
fn news(earlier: &[Found], mut later: Vec<Found>) -> Vec<Found> {
    let mut retrying = ProcessSet::default();
    for found in earlier.iter().filter(|found| !found.moment.kind.is_routine) {
        retrying.set(found.process, found.moment.kind.is_retry);
    }

    later.retain(|Found { process, moment, .. }| {
        if !moment.kind.is_retry && !moment.kind.is_routine {
            retrying.remove(*process);
        }
        !moment.kind.is_retry || !retrying.contains(*process)
    });

    let is_superseded = |index: usize| {
        let ranks = later[index].moment.kind.superseded_by;
        !ranks.is_empty() && later[index + 1..].iter().any(|other| ranks.contains(&other.rank()))
    };
    (0..later.len()).filter(|index| !is_superseded(*index)).map(|it| later[it].clone()).collect()
}

/// Returns the first moment of each of the most important kinds, in the order of the run.
fn most_important(news: &[Found]) -> Vec<&Found> {
    let mut firsts: Vec<&Found> = Vec::new();
    for found in news {
        if firsts.iter().all(|first| first.rank() != found.rank()) {
            firsts.push(found);
        }
    }

    let mut ranks: Vec<u8> = firsts.iter().map(|first| first.rank()).collect();
    ranks.compact_sort();
    ranks.truncate(MAX_CHAPTERS);
    firsts.retain(|first| ranks.contains(&first.rank()));
    firsts
}

/// Returns one moment for all processes that do the same as `first` before step `end`, at the step
/// of the last of them. `None` if no other does.
fn joined_by_others(first: &Found, news: &[Found], end: u32, language: Language) -> Option<Found> {
    let (mut who, mut last) = (ProcessSet::default(), first);
    for found in news.iter().filter(|it| (first.step..end).contains(&it.step) && it.is_like(first))
    {
        if who.insert(found.process) {
            last = found;
        }
    }

    let (_, text) = first.moment.plural.clone().filter(|_| who.len() > 1)?;
    let subject = match who.len() {
        ..=MAX_NAMED => list(language, who.iter()),
        count => {
            let count = spell_count(count, language);
            say!(language, "{count} processes", "{count} 个进程")
        }
    };
    let moment = Moment { text, subject: Some(subject), ..first.moment.clone() };
    Some(Found { moment, ..*last })
}

/// Words the moments of one step as a chapter.
fn chapter(replay: &Run, moments: &[&Found], has_reasons: bool, language: Language) -> Told {
    let first = moments[0];
    let texts = || moments.iter().map(|found| &found.moment.text);

    let subject = first.moment.subject.clone().unwrap_or_else(|| first.process.to_string());
    let predicates: Vec<&str> = texts().map(|text| text.predicate.as_str()).collect();
    let title = match language {
        Language::English => format!("{subject} {}", predicates.join(", and ")),
        Language::Chinese => concat_spaced(&subject, &predicates.join("，")),
    };
    let told = Told::new(first.step, Some(first.process), &title, language);
    if !has_reasons {
        return told;
    }

    let main = moments.iter().min_by_key(|found| found.rank()).unwrap_or(&first);
    let reasons: Vec<&str> = texts().map(|MomentText { reason, .. }| reason.as_str()).collect();
    let mut reason = reasons.join(language.gap());
    let whole = [told.stop.caption.as_str(), &reason].join(language.gap());
    if replay.with_names(whole).chars().count() > MAX_CHARACTERS {
        reason.clone_from(&main.moment.text.reason);
    }

    let (protocol, kinds) = (replay.protocol(), || moments.iter().map(|found| found.moment.kind));
    let number = |key: &str| (1..).zip(protocol.listed_rules()).find(|(_, rule)| rule.key == key);
    let mut rules: Vec<u32> = kinds().filter_map(|kind| Some(number(kind.rule)?.0)).collect();
    rules.dedup();

    let name = protocol.info().name;
    let chapter = Chapter {
        reason: join_chinese(&reason),
        rules,
        breaks_rule: main.moment.kind.breaks_rule,
        kinds: kinds().map(|kind| format!("{name}/{}/{}", kind.rank, kind.rule)).collect(),
        is_latest: false,
    };
    let told = Told { kind: Some(main.moment.kind), attempt: main.moment.attempt.clone(), ..told };
    told.explained(chapter, language)
}

/// True if the run keeps the rules and the assumptions on which the reasons rest.
fn are_reasons_true(replay: &Run) -> bool {
    let (protocol, scenario) = (replay.protocol(), replay.scenario());
    let has_all_rules = !scenario.settings.has_bug()
        && protocol.setting_switches().iter().all(|switch| !switch.is_off(scenario));

    let may_lose_disk = scenario.crashes.recovery == Recovery::Amnesia
        || scenario.interventions.iter().any(|done| {
            matches!(
                done.action,
                Action::Recover(_, Some(RecoveredState::Nothing))
                    | Action::SetFailures(..)
                    | Action::SetCrashSemantics(_)
            )
        });

    let state = replay.machine().state();
    let engine = state.engine();
    let keeps_assumptions = match protocol.tolerated_faults(engine) {
        // Crashes beyond the limit stop such a protocol, but make no reason false.
        Some(tolerated) => {
            engine.configuration().processes_where(|state| state.byzantine.is_some()).len()
                <= tolerated
        }
        None => {
            let mut assumptions = state.monitors().iter().filter(|it| is_assumption(it.name()));
            assumptions.all(|monitor| !monitor.status(engine).is_failure())
        }
    };
    has_all_rules && !may_lose_disk && keeps_assumptions
}
