//! Judges fixes: the what-ifs that change a setting of a program.
//!
//! `replay` repeats the original's order of events with the fix. If that run is no counterexample,
//! `search` judges the program with the fix's settings like any other, and `comparison` may then
//! lower its tick. The link stores the chosen run and the result, which `wording` describes to
//! readers. Anybody can edit a link, so a stored result never replaces a search.

mod activity;
mod comparison;
mod handlers;
mod replay;
mod search;
mod wording;

pub use search::with_late_start;
pub(crate) use search::{FailureSearch, SearchEnd, search_for_failure};
pub(super) use wording::{attribute_to_author, describe};

use super::{cannot_play, failure, read};
use crate::{Link, Session, open_at_link_step, open_at_start};
use bivalent_engine::run::Scenario;
use bivalent_engine::sim::digest_of;
use bivalent_protocols::python;
use bivalent_wire::link::figure::Figure;
use bivalent_wire::link::what_if::{FixCheck, FixResult, JudgedFix, WhatIf};
use bivalent_wire::words::{Language, LocalizedError};
use bivalent_wire::{link::fragment, without_question};
use search::{OriginalFailure, Searched, forces_timer, simulate_failure};
use std::collections::BTreeSet;
use std::sync::{Mutex, MutexGuard, PoisonError};

/// The digests of the results that this process has computed. Making a figure judges its link when
/// its block is resolved, and again for each recording.
static JUDGED: Mutex<BTreeSet<u128>> = Mutex::new(BTreeSet::new());

/// A result, and the run that shows it at its current step.
struct Judgement {
    run: Box<Session>,
    check: FixCheck,
}

impl Judgement {
    fn of(run: Box<Session>, result: FixResult) -> Self {
        Self { run, check: FixCheck { result, ..FixCheck::default() } }
    }
}

/// Receives the share of its limit that a search has used, in percent, after each round.
pub(crate) type OnProgress<'a> = &'a dyn Fn(u32);

/// The work that judging a fix may take.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Effort {
    /// Repeats the original's order of events. A fix that survives it is not proved.
    Replay,
    Search,
}

/// Returns the link with the search's result for each what-if that changes a setting of a program.
///
/// The search is limited by work, so the result is the same on every machine. A link that has no
/// such what-if, or already has the right results, is returned unchanged.
///
/// # Errors
/// Returns an error that quotes the what-if's question if it cannot be played or searched.
pub fn judge_fixes(link: &str, language: Language) -> Result<String, String> {
    judge_all(link, language).map_err(|error| error.message)
}

/// Returns the question and the verdict of each fix in a link that [`judge_fixes`] has returned.
pub fn fix_verdicts(link: &str, language: Language) -> Vec<(String, JudgedFix)> {
    let open = |link: &str| open_at_link_step(Link::read(link).ok()?).ok();
    let what_ifs = Figure::of_link(link).what_ifs.unwrap_or_default();
    if what_ifs.iter().all(|what_if| what_if.check().is_none()) {
        return Vec::new();
    }
    let Some(mut original) = open(link) else { return Vec::new() };
    let Ok(fields) = read(&original.link().write(), language) else { return Vec::new() };
    let end = original.shared_end();
    original.seek(end);
    let has_failure = failure::property(&original).is_some();

    let verdict = |what_if: WhatIf| {
        let run = open(&what_if.link(&fields))?;
        let check = valid_check(&what_if, link, &run)?;
        Some((what_if.question, describe(check, &run, has_failure, language)))
    };
    what_ifs.into_iter().filter_map(verdict).collect()
}

/// The reason why the fixes of a link cannot be judged.
pub(crate) struct FixError {
    /// The question of the what-if at fault, if it is one of them.
    pub question: Option<String>,
    pub message: String,
}

/// Works like [`judge_fixes`], but its error identifies the what-if.
pub(crate) fn judge_all(link: &str, language: Language) -> Result<String, FixError> {
    let what_ifs = Figure::of_link(link).what_ifs.unwrap_or_default();
    let judged = what_ifs.iter().map(|what_if| {
        judge(link, what_if.clone(), Effort::Search, &|_| {}, language)
            .map_err(|message| FixError { question: Some(what_if.question.clone()), message })
    });
    let judged = judged.collect::<Result<Vec<_>, _>>()?;
    with_what_ifs(link, &judged, language).map_err(|message| FixError { question: None, message })
}

/// Returns a link with `judged` in place of its what-ifs.
pub(crate) fn with_what_ifs(
    link: &str,
    judged: &[WhatIf],
    language: Language,
) -> Result<String, String> {
    if judged == Figure::of_link(link).what_ifs.unwrap_or_default() {
        return Ok(link.to_owned());
    }
    let original = read(link, language)?;
    let kept = original.fields().filter(|(key, _)| *key != "fig-if");
    let mut fields: Vec<_> = kept.map(|(key, value)| format!("{key}={value}")).collect();
    fields.extend(judged.iter().map(|what_if| format!("fig-if={what_if}")));
    let address = link.split_once('#').unwrap_or_default().0;
    let question = link[without_question(link).len()..].replacen('?', "&", 1);
    Ok(format!("{address}{}{question}", fragment::write(original.form, original.name(), &fields)))
}

/// Judges a what-if of the link `original`, unless it is no fix.
pub(crate) fn judge(
    original: &str,
    mut what_if: WhatIf,
    effort: Effort,
    on_progress: OnProgress<'_>,
    language: Language,
) -> Result<WhatIf, String> {
    // Opening the link reports its errors.
    let original = Link::read(original).ok().filter(|link| python::is_user_program(&link.scenario));
    let Some(original) = original.filter(|_| what_if.own_link().is_none()) else {
        return Ok(what_if);
    };
    let fields = read(&original.write(), language)?;
    let question = what_if.question.clone();
    let explain = |why: String| cannot_play(&question, &why, language);
    let changed =
        Link::read(&what_if.link(&fields)).map_err(|error| explain(error.explain(language)))?;
    if !is_fix(&original.scenario, &changed.scenario) {
        return Ok(what_if);
    }
    let stored = what_if.check().filter(|check| check.digest == digest(&changed.scenario) as u32);
    let original_key = digest_of(&(digest(&original.scenario), original.scenario.figure.to));
    let key = |scenario: &Scenario, check: FixCheck| {
        digest_of(&(original_key, digest(scenario), check.to_string()))
    };
    if stored.is_some_and(|check| judged().contains(&key(&changed.scenario, check))) {
        return Ok(what_if);
    }

    let open = |link| open_at_link_step(link).map_err(|error| explain(error.explain(language)));
    let mut original = open(original)?;
    let end = original.shared_end();
    original.seek(end);
    let failed = OriginalFailure::of(&original);

    let start_of = |scenario: &Scenario| {
        let link = Link { scenario: at_start(scenario), checks: Vec::new() };
        open_at_start(link).map_err(|error| explain(error.explain(language)))
    };
    let settings = changed.scenario.clone();
    let start = || start_of(&settings);
    let is_scripted = match stored {
        // The author may have chosen the stored run, unless the search has found it.
        Some(check) => !check.result.has_found_run(),
        // The `do` beside an outdated result was not written by the author.
        None => what_if.check().is_none() && what_if.change("do").is_some_and(|it| !it.is_empty()),
    };
    let mut replayed = open(changed)?;
    let keeps_script = is_scripted && is_playable(&mut replayed, language);
    if !keeps_script {
        replayed = start()?;
        replay::follow(&mut original, &mut replayed);
    }
    // A stored run has settled already, and one that never ends would grow each time.
    if !keeps_script || stored.is_none() {
        replay::settle(&mut replayed);
    }

    let is_violated = failure::violated(&replayed).is_some();
    let fails_again = is_violated
        || failed.property.is_some_and(|name| failure::missed_goals(&replayed).contains(&name));
    let is_refuted = fails_again && replayed.driver().keeps_assumptions(!is_violated);

    // The replay keeps the order of events, and so fires a longer timer as early as the original's.
    let loses_times =
        is_refuted && !keeps_script && forces_timer(&replayed) && !forces_timer(&original);
    let simulated =
        if loses_times { simulate_failure(start()?, is_violated, language) } else { None };

    let is_other_order = keeps_script
        && fails_again
        && !replay::is_repetition(&mut replayed, &mut original, &mut *start()?);

    let Judgement { run, mut check } = if let Some(simulated) = simulated {
        Judgement::of(simulated, FixResult::FailsInOtherOrder)
    } else if is_refuted {
        Judgement::of(replayed, FixResult::FailsInSameOrder)
    } else if effort == Effort::Replay {
        Judgement::of(replayed, FixResult::NotProved)
    } else {
        let required = failed.required_faults(&original, start_of(&original.link().scenario)?);
        let searched = Searched::of(start()?, required, on_progress, language).map_err(explain)?;
        conclude(searched, replayed, fails_again, &mut original, language).map_err(explain)?
    };
    if is_other_order && check.result == FixResult::FailsInSameOrder {
        check.result = FixResult::FailsInWrittenOrder;
    }

    if is_scripted && (!keeps_script || check.result.has_found_run()) {
        what_if.remove_numbered_captions();
    }

    let mut link = run.link();
    link.scenario.interventions.retain(|intervention| intervention.step <= run.current_step());
    let written = read(&link.write(), language)?;
    let check =
        FixCheck { digest: digest(&link.scenario) as u32, revision: FixCheck::REVISION, ..check };
    if is_refuted || effort == Effort::Search {
        judged().insert(key(&link.scenario, check));
    }
    // The run may need a later start than the original's.
    let key = WhatIf::LATE_START;
    if written.field(key) != what_if.change(key).or(fields.field(key)) {
        what_if.changes.retain(|(changed, _)| changed != key);
        what_if.changes.push((key.to_owned(), written.field(key).unwrap_or("off").to_owned()));
    }
    what_if.set_judged_run(written.field("do").unwrap_or_default(), run.current_step(), check);
    Ok(what_if)
}

/// Chooses the run to show for the verdict on a fix. If `fails_again`, the run `replayed` fails after
/// faults that the program may not have to tolerate.
fn conclude(
    mut searched: Searched,
    replayed: Box<Session>,
    fails_again: bool,
    original: &mut Session,
    language: Language,
) -> Result<Judgement, String> {
    let mut check = searched.check();
    if fails_again && check.result.fails() {
        return Ok(Judgement::of(replayed, FixResult::FailsInSameOrder));
    }

    if check.result.has_found_run() {
        searched.play(language)?;
    } else if fails_again {
        return Ok(Judgement::of(replayed, FixResult::FailsBeyondAssumptions));
    } else if check.result.is_proved() {
        check = comparison::lower(check, &mut searched, original, language)?;
    } else if check.result == FixResult::SkipsAssertion {
        // A deadlock explains why no run reaches the assertion.
        let compared = comparison::lower(check, &mut searched, original, language)?;
        if compared.result == FixResult::Deadlocks {
            check = compared;
        }
    }
    let run = if check.result.has_found_run() { searched.start } else { replayed };
    Ok(Judgement { run, check })
}

fn is_fix(original: &Scenario, changed: &Scenario) -> bool {
    python::is_user_program(original) && changed.settings != original.settings
}

fn judged() -> MutexGuard<'static, BTreeSet<u128>> {
    JUDGED.lock().unwrap_or_else(PoisonError::into_inner)
}

/// True if all interventions of a run are possible, and none of them stops the clocks.
fn is_playable(run: &mut Session, language: Language) -> bool {
    let interventions = run.link().scenario.interventions;
    let stops_clocks = interventions.iter().any(|it| replay::stops_clocks(run, &it.action));
    !stops_clocks && run.view_without_outcome(language).warnings.is_empty()
}

/// Returns the stored result of a fix of the link `original`, if this version has written it about
/// `run` up to its current step, and that run does not contradict it.
pub(super) fn valid_check(what_if: &WhatIf, original: &str, run: &Session) -> Option<FixCheck> {
    let check = what_if.check()?;
    let changed = run.link().scenario;
    // No search judges other what-ifs, so none has written their results.
    if !is_fix(&Link::read(original).ok()?.scenario, &changed) {
        return None;
    }

    let is_about_run = check.digest == digest(&changed) as u32;
    let fails = failure::violated(run).is_some() || !failure::missed_goals(run).is_empty();
    let is_contradicted = match check.result {
        // A loop never ends, so its goal is only open.
        FixResult::FailsInOtherOrder if check.loop_steps > 0 => failure::property(run).is_none(),
        result if result.shows_failure() => !fails,
        result => fails && result.is_proved(),
    };
    (check.is_current() && is_about_run && !is_contradicted).then_some(check)
}

/// Returns the protocol and its settings, without a run or a figure.
pub(crate) fn at_start(scenario: &Scenario) -> Scenario {
    Scenario {
        name: None,
        interventions: Vec::new(),
        notes: Default::default(),
        clocks: Default::default(),
        figure: Figure::default(),
        at: 0,
        ..scenario.clone()
    }
}

/// Returns a digest of all that a result depends on, so that editing the program discards it. A
/// link stores its lowest 32 bits.
fn digest(scenario: &Scenario) -> u128 {
    let parameters = Scenario { pinned: Vec::new(), ..at_start(scenario) }.changed();
    let interventions: Vec<_> = scenario.interventions.iter().map(ToString::to_string).collect();
    digest_of(&(parameters, interventions, scenario.at))
}
