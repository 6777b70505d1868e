//! Plays the what-ifs of a run or history, and compares their endings with the original's.
//!
//! All work is done on copies, so the open document does not change.

mod cause;
pub(crate) mod failure;
mod fix;
mod invite;
mod record;
mod wording;

pub(crate) use cause::ShownCause;
pub(crate) use fix::{
    Effort, FailureSearch, FixError, OnProgress, SearchEnd, at_start, judge, judge_all,
    search_for_failure, with_what_ifs,
};
pub use fix::{fix_verdicts, judge_fixes, with_late_start};
pub(crate) use invite::invite;
pub(crate) use record::record;

use crate::{Document, Session};
use bivalent_wire::link::figure::Figure;
use bivalent_wire::link::fragment::{LinkEncoding, LinkFragment};
use bivalent_wire::link::what_if::{Alternative, Alternatives, Ending, FixCheck, WhatIf};
use bivalent_wire::words::{Language, LocalizedError, Phrase};
use bivalent_wire::{Answer, RunView, VerdictStatus, phrase, say};

const NO_STEPS: Phrase = phrase!(
    "a large overlay network has no what-ifs: use a small one, such as #v1/pastry?n=12",
    "大规模覆盖网络不支持假设情形：请改用小规模网络，例如 #v1/pastry?n=12"
);

pub(crate) fn open(link: &str, language: Language) -> Result<Document, String> {
    if read(link, language)?.is_large_overlay() {
        return Err(NO_STEPS.say(language).to_owned());
    }
    Document::open(link).map_err(|error| error.explain(language))
}

fn open_at(link: &str, step: u32, language: Language) -> Result<Document, String> {
    let mut document = open(link, language)?;
    if let Ok(run) = document.run(language) {
        run.seek(step);
    }
    Ok(document)
}

fn read(link: &str, language: Language) -> Result<LinkFragment, String> {
    LinkFragment::read(link).map_err(|error| error.explain(language))
}

fn cannot_play(question: &str, why: &str, language: Language) -> String {
    say!(language, "“{question}” cannot be played: {why}", "无法播放“{question}”：{why}")
}

fn ending(document: &mut Document, figure: &Figure, language: Language) -> Ending {
    if let Ok(run) = document.run(language) {
        return ending_of_run(run, figure, language);
    }
    match document.view(language) {
        Answer::History(history) => Ending::of_history(&history, figure),
        _ => Ending::default(),
    }
}

/// Returns the ending at the current step. It compares nothing, since it stands beside another.
fn ending_of_run(run: &mut Session, figure: &Figure, language: Language) -> Ending {
    // The outcome marks a goal as stuck, but its sentence is about the last action.
    let mut view = RunView { outcome: None, ..run.view(language) };
    failure::mark_missed_goals(run, &mut view, language);
    let ending = Ending::of_run(&view, figure, language);
    Ending { summary: run.outcomes().ending(language).or(ending.summary), ..ending }
}

/// Works like [`list_unverified`], but judges the fixes again if another version has judged them.
pub(crate) fn list_updated(
    link: &str,
    end: u32,
    language: Language,
) -> Result<Alternatives, String> {
    let what_ifs = Figure::of_link(link).what_ifs.unwrap_or_default();
    if what_ifs.iter().filter_map(WhatIf::check).all(FixCheck::is_current) {
        return list_unverified(link, end, language);
    }

    let original = open_at(link, end, language)?.link(LinkEncoding::Readable);
    match judge_fixes(&original, language) {
        Ok(judged) => list(&judged, end, language),
        // The what-ifs still play, without their outdated results.
        Err(_) => list_unverified(link, end, language),
    }
}

/// Plays the what-ifs of a link whose results are only read from it, and not judged again.
pub(crate) fn list_unverified(
    link: &str,
    end: u32,
    language: Language,
) -> Result<Alternatives, String> {
    let mut alternatives = list(link, end, language)?;
    for Alternative { what_if, fix, .. } in &mut alternatives.all {
        if let (Some(fix), Some(check)) = (fix, what_if.check()) {
            fix::attribute_to_author(fix, check.result, language);
        }
    }
    Ok(alternatives)
}

/// Plays the what-ifs of a link, whose run ends at step `end`.
pub(crate) fn list(link: &str, end: u32, language: Language) -> Result<Alternatives, String> {
    let figure = Figure::of_link(link);
    let mut document = open_at(link, end, language)?;
    let what_ifs = offered(&document.view(language), &figure);
    let original = document.link(LinkEncoding::Readable);
    let fields = read(&original, language)?;
    if what_ifs.is_empty() {
        return Ok(Alternatives { original, all: Vec::new() });
    }
    let before = ending(&mut document, &figure, language);
    let has_failure = document.run(language).is_ok_and(|run| failure::property(run).is_some());
    let conclusion = figure.captions.last().filter(|caption| caption.step >= end);
    let mut all = Vec::new();
    for what_if in what_ifs {
        let (link, question) = (what_if.link(&fields), &what_if.question);
        let mut changed =
            open(&link, language).map_err(|why| cannot_play(question, &why, language))?;
        let mut endings = before.compare(&ending(&mut changed, &figure, language), language);
        if endings[0] == endings[1] && !endings[0].text.is_empty() {
            endings[1].text = say!(language, "The result is the same.", "结果不变。");
        }
        let (mut end, mut warnings, mut is_inconclusive) = (0, Vec::new(), false);
        let mut fix = None;
        if let Ok(session) = changed.run(language) {
            let run = session.view_without_outcome(language);
            let check = fix::valid_check(&what_if, &original, session);
            fix = check.map(|check| fix::describe(check, session, has_failure, language));
            let is_proved = fix.as_ref().is_some_and(|fix| fix.status == VerdictStatus::Holds);
            let is_fix = run.program.is_some() && what_if.changes_settings();
            is_inconclusive = !is_proved && (is_fix || !run.warnings.is_empty());
            endings[1].limit_to_run(is_inconclusive, language);
            (end, warnings) = (run.step, run.warnings);
        }
        // A caption at the last step is the answer, and moves into the comparison.
        let mut own = Figure::of_link(&link);
        // The title names only the fix, and the link may reach a reader without its original.
        if let Some(failure) = &figure.title
            && has_failure
            && fix.is_some()
        {
            own.about =
                Some(say!(language, "The failure to fix: {failure}", "要修复的故障：{failure}"));
        }
        let answer = own.captions.pop_if(|it| it.step >= end);
        let is_figure_changed = answer.is_some() || own.about.is_some();
        if let Some(last) = conclusion {
            endings[0].text.clone_from(&last.text);
        }
        if let Some(answer) = answer {
            // A fix has the search's result instead of a comparison, so its caption stays.
            if fix.is_some() {
                own.set_caption(end, &answer.text);
            }
            endings[1].text = answer.text;
        }
        if is_figure_changed {
            changed.set(Figure::PARAMETER, &own.fields().join("&"), language)?;
        }
        let link = changed.link(LinkEncoding::Readable);
        all.push(Alternative { what_if, link, end, endings, warnings, is_inconclusive, fix });
    }
    Ok(Alternatives { original, all })
}

/// Returns the what-ifs of a figure, or else those of its scenario.
fn offered(view: &Answer, figure: &Figure) -> Vec<WhatIf> {
    figure.playable_what_ifs().unwrap_or_else(|| match view {
        Answer::View(run) => run.script.what_ifs_until(run.step).to_vec(),
        Answer::History(history) => history.what_ifs.clone(),
        _ => Vec::new(),
    })
}
