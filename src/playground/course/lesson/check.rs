//! Validates a parsed lesson against its runs and across its languages.

use super::markdown::plain_text;
use super::read::{ParsedLesson, spec_of};
use crate::{Condition, ConditionFacts, Link, open};
use bivalent_history::lab::{self, HistoryEditor};
use bivalent_overlay::open::{OverlayKind, OverlaySession};
use bivalent_protocols::AnyProtocol;
use bivalent_wire::link::fragment::LinkFragment;
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::words::Language;
use bivalent_wire::{Focus, Lesson, LessonSection, ProofFigure, SectionChallenge, SectionRole};
use std::collections::BTreeSet;

/// The limits of a section with a guided challenge, which teaches one idea and fits a phone.
const MAX_GUIDED_WORDS: usize = 50;
const MAX_GUIDED_TERMS: usize = 1;
const MAX_GUIDED_MOVES: usize = 8;

/// Returns one message for each problem in the two language versions of a lesson.
pub fn check(english: &ParsedLesson, chinese: &ParsedLesson) -> Vec<String> {
    let mut problems = compare_languages(english, chinese);
    problems.extend(check_names(&english.lesson));

    let (mut run, mut translated_run) = (None, None);
    for (index, (section, shows)) in english.lesson.sections.iter().zip(&english.shows).enumerate()
    {
        let translation = chinese.lesson.sections.get(index);

        // The next section cannot continue the run of a challenge.
        run = section.run.clone().or(run).filter(|_| section.challenge.is_none());
        translated_run = translation.and_then(|it| it.run.clone()).or(translated_run);

        let mut found = match (&section.challenge, &run) {
            (Some(challenge), _) => check_challenge(challenge, section, translation),
            (None, Some(run)) => check_section(section, run, shows.as_deref()),
            (None, None) if section.role == Some(SectionRole::Closing) => Vec::new(),
            (None, None) => vec!["the section has no run".to_owned()],
        };

        // A translated program or diagram must support the same claims.
        if let Some((translation, translated_run)) = translation.zip(translated_run.as_ref())
            && run.as_ref().is_some_and(|run| run != translated_run)
        {
            let wrong = check_section(translation, translated_run, shows.as_deref());
            found.extend(wrong.into_iter().map(|what| format!("in Chinese, {what}")));
        }
        problems.extend(found.into_iter().map(|what| format!("{}: {what}", section.id)));
    }
    problems
}

/// The parts of a lesson section other than its text, which must be equal in both languages.
#[derive(Debug, PartialEq)]
struct SectionStructure<'a> {
    id: &'a str,
    starts_chapter: bool,
    role: Option<SectionRole>,
    replaces: &'a [String],
    challenge: Option<&'a SectionChallenge>,
    rules: &'a [String],
    hides_captions: bool,
    properties: &'a [String],
    run: Option<Vec<&'a str>>,
    until: Option<u32>,
    does: Option<&'a str>,
    look: Option<u32>,
    focus: &'a Focus,
    tabs: &'a [ViewKind],
    figure: Option<ProofFigure>,
    comparison: Option<&'a str>,
    right: Vec<bool>,
    conditions: Vec<&'a str>,
    solution: Option<Vec<&'a str>>,
    has_then: bool,
    has_yours: bool,
}

fn structure(section: &LessonSection) -> SectionStructure<'_> {
    let options = section.prediction.iter().flat_map(|prediction| &prediction.options);
    let goals = section.task.iter().flat_map(|task| &task.goals);
    SectionStructure {
        id: &section.id,
        starts_chapter: section.chapter.is_some(),
        role: section.role,
        replaces: &section.replaces,
        challenge: section.challenge.as_ref(),
        rules: &section.rules,
        hides_captions: section.hides_captions,
        properties: &section.properties,
        // The link of an opening or a closing contains the translated labels of its diagram.
        run: section.run.as_deref().filter(|_| section.role.is_none()).map(without_program),
        until: section.until,
        does: section.does.as_deref(),
        look: section.look,
        focus: &section.focus,
        tabs: &section.tabs,
        figure: section.figure,
        comparison: section.comparison.as_deref(),
        right: options.map(|option| option.right).collect(),
        conditions: goals.map(|goal| goal.condition.as_str()).collect(),
        solution: section.task.as_ref().map(|task| without_program(&task.solution)),
        has_then: section.then.is_some(),
        has_yours: section.yours.is_some(),
    }
}

/// Splits a link into its fields, and leaves out its program, whose labels may be translated.
fn without_program(link: &str) -> Vec<&str> {
    link.split(['?', '&']).filter(|field| !field.starts_with("code=")).collect()
}

fn compare_languages(english: &ParsedLesson, chinese: &ParsedLesson) -> Vec<String> {
    let left = &english.lesson;
    let right = &chinese.lesson;
    let mut problems = Vec::new();
    if left.sections.len() != right.sections.len() || left.minutes != right.minutes {
        problems.push("the languages differ in the number of sections or in minutes".to_owned());
    }
    let pairs = || left.sections.iter().zip(&right.sections);
    for (one, other) in pairs() {
        let (id, one, other) = (&one.id, structure(one), structure(other));
        if one != other {
            problems.push(format!("{id}: the languages differ in structure: {one:?}, {other:?}"));
        }
    }
    for (one, other) in pairs() {
        if one.linked_steps() != other.linked_steps() {
            problems.push(format!("{}: the languages link to different steps", one.id));
        }
    }
    if english.shows != chinese.shows || english.order != chinese.order {
        problems.push("the languages differ in `shows` or `order`".to_owned());
    }
    if left.numbered != right.numbered {
        problems.push("the languages differ in `numbered`".to_owned());
    }
    problems
}

/// Checks that each name in `numbered` and `replaces` leads to exactly one section.
fn check_names(lesson: &Lesson) -> Vec<String> {
    let mut problems = Vec::new();
    let mut known: BTreeSet<&String> = lesson.sections.iter().map(|section| &section.id).collect();
    for name in lesson.numbered.iter().filter(|name| !known.contains(name)) {
        problems.push(format!("`numbered` names `{name}`, which is no section"));
    }
    for name in lesson.sections.iter().flat_map(|section| &section.replaces) {
        if !known.insert(name) {
            problems.push(format!("`replaces` names `{name}`, which leads to a section already"));
        }
    }
    problems
}

/// Checks the rules and the limits of a section with a challenge. The challenge has its own tests.
fn check_challenge(
    challenge: &SectionChallenge,
    section: &LessonSection,
    translation: Option<&LessonSection>,
) -> Vec<String> {
    let Some(spec) = spec_of(challenge) else {
        return vec![format!("no challenges.toml defines `{}`", challenge.name)];
    };

    let link = LinkFragment::read(spec.start).ok();
    let protocol = link.and_then(|link| AnyProtocol::from_name(link.name()));
    let rules = protocol.map_or(&[][..], |protocol| protocol.content().rules.rules);
    let missing = section.rules.iter().filter(|key| rules.iter().all(|rule| rule.key != *key));
    let mut problems: Vec<String> =
        missing.map(|key| format!("the algorithm has no rule `{key}`")).collect();
    problems.extend(check_focus(section, &spec.start_link()).err());
    if !spec.guided {
        return problems;
    }

    let terms = |section: &LessonSection| section.text.matches("<strong>").count();
    let most_terms = terms(section).max(translation.map_or(0, terms));
    for (what, count, limit) in [
        ("words", plain_text(&section.text).split_whitespace().count(), MAX_GUIDED_WORDS),
        ("bold terms", most_terms, MAX_GUIDED_TERMS),
        ("moves", spec.moves.len(), MAX_GUIDED_MOVES),
    ] {
        if count > limit {
            problems.push(format!("{count} {what}, but a guided section has at most {limit}"));
        }
    }
    problems
}

/// Opens a scenario URL and returns a snapshot: of a run at `step`, of an overlay network after the
/// actions `does`, or of an operation history.
fn facts(link: &str, step: Option<u32>, does: Option<&str>) -> Result<ConditionFacts, String> {
    if let Some(fragment) = LinkFragment::read(link).ok().filter(|it| it.name() == lab::NAME) {
        let editor =
            HistoryEditor::of_fragment(&fragment).map_err(|error| format!("{link}: {error}"))?;
        return match (step, does) {
            (None, None) => Ok(ConditionFacts::of_lanes(editor.statuses())),
            _ => Err(format!("{link}: a history has neither `until` nor `does`")),
        };
    }
    match (OverlayKind::of_link(link), step, does) {
        (Some(_), None, does) => overlay_facts(link, does),
        (None, step, None) => run_facts(link, step),
        (Some(_), Some(_), _) => Err(format!("{link}: an overlay takes `does`, not a step")),
        (None, _, Some(_)) => Err(format!("{link}: a run takes a step, not `does`")),
    }
}

fn run_facts(link: &str, step: Option<u32>) -> Result<ConditionFacts, String> {
    let at = Link::read(link).map_err(|error| format!("{link}: {error}"))?.scenario.at;
    let mut session = open(link).map_err(|error| format!("{link}: {error}"))?;
    let step = step.unwrap_or(at);
    session.seek(step);
    let view = session.view_without_outcome(Language::English);
    if let Some(warning) = view.warnings.first() {
        return Err(format!("{link}: {warning}"));
    }
    if view.step < step {
        return Err(format!("{link}: ends at step {}, before step {step}", view.step));
    }
    Ok(ConditionFacts::of(session.as_mut()))
}

fn overlay_facts(link: &str, does: Option<&str>) -> Result<ConditionFacts, String> {
    let mut session = OverlaySession::open(link).map_err(|error| format!("{link}: {error}"))?;
    session.run_until_idle();
    for intervention in does.into_iter().flat_map(|acts| acts.split(';')) {
        session.act(intervention).map_err(|error| format!("{intervention}: {error}"))?;
        session.run_until_idle();
    }
    // The page uses this suffix to detect that the interventions were applied.
    let suffix = does.unwrap_or_default();
    if !session.link().write().ends_with(suffix) {
        return Err(format!("{link}: {suffix} is not in the form that a link uses"));
    }
    Ok(ConditionFacts::of_overlay(session.view(Language::English)))
}

fn holds(condition: &str, facts: &ConditionFacts) -> Result<bool, String> {
    let read: Condition = condition.parse().map_err(|error| format!("{error}"))?;
    Ok(read.holds(facts))
}

fn check_section(section: &LessonSection, run: &str, shows: Option<&str>) -> Vec<String> {
    let mut problems = Vec::new();
    let mut note = |found: Result<(), String>| problems.extend(found.err());
    match facts(run, section.until, section.does.as_deref()) {
        Ok(facts) => {
            note(check_shows(shows, &facts));
            note(check_unsolved(section, &facts));
        }
        Err(error) => note(Err(error)),
    }
    note(check_focus(section, run));
    for step in section.linked_steps() {
        note(facts(run, Some(step), None).map(|_| ()));
    }
    if section.prediction.is_some() && section.then.is_none() && section.role.is_none() {
        note(Err("a prediction must be followed by an explanation: ### then".to_owned()));
    }
    if let Some(task) = &section.task {
        let met = facts(&task.solution, None, None).and_then(|facts| all_hold(section, &facts));
        note(met.and_then(|met| {
            met.ok_or_else(|| format!("the solution does not meet the task: {}", task.solution))
        }));
    }
    problems
}

/// Checks that the run has the section's views, and has taken the steps in focus when it has played.
fn check_focus(section: &LessonSection, run: &str) -> Result<(), String> {
    if section.focus == Focus::default() && section.tabs.is_empty() && section.figure.is_none() {
        return Ok(());
    }
    let mut session =
        open(run).map_err(|_| "only a run has `view`, `tabs`, `figure` and `focus`".to_owned())?;
    let view = session.view(Language::English);
    if let Some(missing) =
        section.focus.view.iter().chain(&section.tabs).find(|kind| !kind.has_tab(&view))
    {
        return Err(format!("the run has no view `{missing:?}`").to_lowercase());
    }
    let end = section.until.unwrap_or(view.target);
    match section.focus.steps.iter().find(|step| **step > end) {
        Some(step) => Err(format!("`focus` has step {step}, but the section ends at step {end}")),
        None => Ok(()),
    }
}

fn check_shows(shows: Option<&str>, facts: &ConditionFacts) -> Result<(), String> {
    match shows {
        Some(condition) if !holds(condition, facts)? => {
            Err(format!("this condition is false after the section has played: {condition}"))
        }
        _ => Ok(()),
    }
}

/// Checks that the task is not already solved at its start.
fn check_unsolved(section: &LessonSection, facts: &ConditionFacts) -> Result<(), String> {
    match section.task.is_some() && all_hold(section, facts)? {
        true => Err("the task is already solved at its start".to_owned()),
        false => Ok(()),
    }
}

/// True if all goals of the section's task hold.
fn all_hold(section: &LessonSection, facts: &ConditionFacts) -> Result<bool, String> {
    let goals = section.task.iter().flat_map(|task| &task.goals);
    for goal in goals {
        if !holds(&goal.condition, facts)? {
            return Ok(false);
        }
    }
    Ok(true)
}
