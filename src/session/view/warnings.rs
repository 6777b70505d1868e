//! Lists the warnings about a run's link, settings and interventions.

use crate::describe;
use crate::link::{LinkError, LoadError};
use crate::overlay::settings_warnings;
use crate::run::Run;
use bivalent_engine::run::{BranchCause, DigestMismatch, IdSpace, ProtocolText, TimeMachine};
use bivalent_engine::sim::Event;
use bivalent_protocols::AnyProtocol;
use bivalent_wire::link::fragment::{self, FragmentError};
use bivalent_wire::say;
use bivalent_wire::words::{Language, LocalizedError, verbatim};

/// The maximum number of warnings in a view.
const MAX_WARNINGS: usize = 5;

pub(super) fn warnings(run: &Run, language: Language) -> Vec<String> {
    let machine = run.machine();
    let damage = run.damage.as_ref().map(|error| damaged_link_warning(error, run, language));
    let differs = machine
        .digest_mismatch()
        .map(|mismatch| digest_mismatch_warning(machine, mismatch, language));
    let about_settings = settings_warnings(run, language);
    let refused = run.scenario().interventions.iter().filter_map(|intervention| {
        let step = intervention.step;
        let Event::Refused(refused) = machine.log().event(step)? else { return None };
        let (act, why) = &**refused;
        let act = describe::describe_intervention(machine.log(), act, step, language);
        let why = why.explain(language);
        Some(say!(
            language,
            "Step {step} was not possible and changed nothing: {act} ({why}).",
            "第 {step} 步无法执行，什么也没有改变：{act}（{why}）。",
        ))
    });
    let left_out = dropped_interventions_warning(run, language);
    let about_run = [run.memory_limit_warning(language), damage, differs].into_iter().flatten();
    about_run.chain(about_settings).chain(left_out).chain(refused).take(MAX_WARNINGS).collect()
}

/// Returns a warning if changing a parameter made earlier user actions impossible, so that they
/// were removed.
fn dropped_interventions_warning(run: &Run, language: Language) -> Option<String> {
    let now = run.tree.current_branch();
    let before = run.tree.branches().iter().find(|branch| Some(branch.id) == now.parent)?;
    let [before, now] = [before, now].map(|branch| branch.scenario.interventions.len());
    let is_set = matches!(run.tree.current_branch().cause, BranchCause::Set { .. });
    // With a restored rule, later moves may name messages that are no longer sent.
    let has_restored_rule = run.switch_difference(language).is_some();
    let is_intended = has_restored_rule
        || run.action_of_branch().is_some()
        || matches!(&run.tree.current_branch().cause, BranchCause::Set { parameter, .. } if parameter == IdSpace::IDS.name);
    match before.checked_sub(now).filter(|_| is_set && !is_intended)? {
        0 => None,
        1 => Some(say!(
            language,
            "One earlier intervention no longer applies and was removed.",
            "之前的一次干预已不适用，现已略去。"
        )),
        count => Some(say!(
            language,
            "{count} earlier interventions no longer apply and were removed.",
            "之前的 {count} 次干预已不适用，现已略去。"
        )),
    }
}

/// Returns the warning that a run differs from the checksums in its scenario URL. The checksums
/// give a range of steps; if a since-corrected protocol rule applies in that range, the warning
/// names the exact step.
fn digest_mismatch_warning(
    machine: &TimeMachine<AnyProtocol>,
    mismatch: DigestMismatch,
    language: Language,
) -> String {
    let DigestMismatch { same_until: same, differs_at: differs } = mismatch;
    let range = say!(
        language,
        "This link was made by another version of the engine, or changed in transit. The run is the same up to step {same}, and differs by step {differs}.",
        "这个链接由另一版本的引擎生成，或在途中被改动。运行到第 {same} 步为止相同，最迟从第 {differs} 步起不同。",
    );
    let log = machine.log();
    let is_marked = |step: &u32| {
        log.outputs(*step).any(|(_, output)| machine.protocol().marks_correction(output))
    };
    match (same + 1..=differs.min(log.last_step())).find(is_marked) {
        Some(step) => say!(
            language,
            "{range} Earlier versions differ from step {step} on, where a rule of the algorithm was corrected.",
            "{range}算法的一条规则已经更正，因此早期版本从第 {step} 步起不同。",
        ),
        None => range,
    }
}

/// Returns the warning for a scenario URL that could be read only in part.
fn damaged_link_warning(damage: &LoadError, run: &Run, language: Language) -> String {
    let at = run.link_step;
    let explained =
        || fragment::invalid_field_warning(&verbatim(damage.explain(language)), language);
    match damage {
        LoadError::Link(LinkError::Fragment(FragmentError::Version(_))) => {
            fragment::NEWER_VERSION_WARNING.say(language).to_owned()
        }
        LoadError::Link(
            LinkError::Scenario(_) | LinkError::Fragment(FragmentError::NeedsLargeOverlay(_)),
        ) => explained(),
        LoadError::Link(LinkError::Act(_)) | LoadError::Input(_) if run.id_space().is_some() => {
            explained()
        }
        _ if at == 0 => fragment::PARTIAL_LINK_WARNING.say(language).to_owned(),
        _ => say!(
            language,
            "This link is incomplete; a chat app may have truncated it. Shown up to step {at}.",
            "链接不完整，可能被聊天软件截断了。这里显示到第 {at} 步。",
        ),
    }
}
