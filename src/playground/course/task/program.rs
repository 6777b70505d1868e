//! Grades programming tasks. An ordinary run of the program must reach the goal, and the model
//! checker must find no counterexample with the allowed faults. Both are checked with the task's
//! settings and with the defaults of its starter program.

use super::NO_TASK;
use crate::{Condition, Document, Link, Session, recent_events};
use bivalent_engine::run::Parameter;
use bivalent_protocols::own;
use bivalent_wire::search::schedule::{SEARCHES_PER_TASK_CHECK, SearchPortfolio};
use bivalent_wire::words::{Language, LocalizedError, Phrase, list};
use bivalent_wire::{
    EventKind, EventView, FaultBudget, PropertyResult, PropertyRow, SearchAssumptions,
    SearchBounds, SearchTarget, TaskAttempt,
};
use bivalent_wire::{phrase, say};

/// The number of steps in which a submitted program must reach the goal, counted from the task's
/// starting step.
const STEPS: u32 = 300;

/// The limits of a search that found no counterexample, or the reason to reject the submitted
/// program.
type Checked = Result<SearchBounds, String>;

const NO_PROGRAM: Phrase = phrase!(
    "The task requires a program, but this is not one.",
    "题目要求写程序，而这里不是程序。"
);
const HAS_ERRORS: Phrase = phrase!("The program has errors.", "程序有错误。");
const PROPERTIES_CHANGED: Phrase = phrase!(
    "The functions that define the task's properties must not be changed.",
    "定义题目性质的函数不能改动。"
);
const ASSUMPTIONS_CHANGED: Phrase = phrase!(
    "The program must make the same assumptions as the task's program. Undo the changes to its `assume` lines.",
    "程序的假设必须与题目给出的程序相同。请撤销对 `assume` 各行的改动。"
);
const SETTINGS_REMOVED: Phrase =
    phrase!("The program must keep the task's settings.", "题目中的设置项必须留在程序里。");
const GOAL_NOT_REACHED: Phrase =
    phrase!("An ordinary run does not reach the goal.", "普通的运行没有达到目标。");
const STAMPS_MISSING: Phrase = phrase!(
    "The program must send messages, and call `stamp` for every send and every receive.",
    "程序必须发送消息，并且在每次发送和接收时都调用 `stamp`。"
);

/// Grades the program in the URL `solution` against the task whose starting scenario is the URL
/// `start`.
pub fn grade_program(
    condition: &Condition,
    faults: FaultBudget,
    start: &str,
    solution: &str,
    language: Language,
) -> Result<TaskAttempt, String> {
    let read = |link: &str| Link::read(link).map_err(|error| error.explain(language));
    let mut begin = read(start)?;
    let now = read(solution)?;
    if !own::is_user_program(&begin.scenario) {
        return Err(NO_TASK.say(language).to_owned());
    }
    let refused = |why: String| Ok(TaskAttempt { refused: Some(why), ..TaskAttempt::default() });
    if !own::is_user_program(&now.scenario) {
        return refused(NO_PROGRAM.say(language).to_owned());
    }
    let code = now.scenario.settings.text_value(&own::CODE);
    let wanted =
        own::property_sources(begin.scenario.settings.text_value(&own::CODE)).unwrap_or_default();
    match own::property_sources(code) {
        None => return refused(HAS_ERRORS.say(language).to_owned()),
        Some(judges) if !wanted.is_subset(&judges) => {
            return refused(PROPERTIES_CHANGED.say(language).to_owned());
        }
        Some(_) => {}
    }
    if !own::has_same_assumptions(&begin.scenario, code) {
        return refused(ASSUMPTIONS_CHANGED.say(language).to_owned());
    }
    let of_program = |(it, _): &(&Parameter, String)| !own::ABOUT.parameters.contains(it);
    let given = || begin.scenario.settings.all_values().filter(of_program);
    let set: Vec<_> = given().map(|(it, value)| (it.name, value)).collect();
    let written: Vec<_> = given().map(|(it, _)| (it.name, it.format(it.default))).collect();
    let needs_stamps = stamps_all_messages(&begin);
    begin.scenario.name = None;
    begin.scenario.set(own::CODE.name, code).map_err(|error| error.explain(language))?;
    begin.checks.clear();
    let mut bounds = match check(begin.clone(), &set, condition, faults, language)? {
        Ok(bounds) => bounds,
        Err(why) => return refused(why),
    };

    // The clock condition compares only stamped events, so leaving out a stamp would satisfy it.
    if needs_stamps && !stamps_all_messages(&begin) {
        return refused(STAMPS_MISSING.say(language).to_owned());
    }

    if written != set {
        let others = written.iter().filter(|it| !set.contains(it));
        let others = list(language, others.map(|(name, value)| format!("{name} = {value}")));
        let with = |text: String| say!(language, "With {others}: {text}", "当 {others} 时：{text}");
        match check(begin, &written, condition, faults, language)? {
            Err(why) => return refused(with(why)),
            Ok(second) if bounds.is_complete && !second.is_complete => {
                bounds = SearchBounds { told: with(second.told), ..second };
            }
            Ok(_) => {}
        }
    }
    Ok(TaskAttempt { solved: true, bounds: Some(bounds), ..TaskAttempt::default() })
}

/// Returns whether a program's ordinary run has messages, and a timestamp for each send and receive.
fn stamps_all_messages(link: &Link) -> bool {
    let Ok(Document::Run(mut run)) = Document::open(&link.write()) else { return false };
    run.seek(link.scenario.at + STEPS);

    // A handler that calls `choice` takes effect only in the step that makes the choice.
    let events = recent_events(&run, STEPS, Language::English);
    let is_complete = |pair: &&[EventView]| pair[1].kind != EventKind::Choose;
    let complete = events.windows(2).filter(is_complete).map(|pair| &pair[0]);

    let has_message = |event: &&EventView| match event.kind {
        EventKind::Deliver => true,
        // This step joins the events of all processes, so it has no single timestamp.
        EventKind::Start => false,
        _ => !event.sends.is_empty(),
    };
    let mut with_message = complete.filter(has_message).peekable();
    with_message.peek().is_some() && with_message.all(|event| event.clock.is_some())
}

/// Checks that the program in `link`, run with `settings`, reaches the goal and has no
/// counterexample.
fn check(
    mut link: Link,
    settings: &[(&str, String)],
    condition: &Condition,
    faults: FaultBudget,
    language: Language,
) -> Result<Checked, String> {
    if settings.iter().any(|(name, value)| link.scenario.set(name, value).is_err()) {
        return Ok(Err(SETTINGS_REMOVED.say(language).to_owned()));
    }
    let from = link.scenario.at;
    let mut opened = Document::open(&link.write()).map_err(|error| error.explain(language))?;
    if let Document::Run(run) = &mut opened {
        run.seek(from + STEPS);
        if let Some(why) = run.memory_limit(language) {
            return Ok(Err(why));
        }
    }
    if !condition.holds(&opened.facts(language)) {
        return Ok(Err(GOAL_NOT_REACHED.say(language).to_owned()));
    }
    let Document::Run(run) = &mut opened else { return Err(NO_TASK.say(language).to_owned()) };
    run.seek(from);
    match run.already_violated(language) {
        Some(why) => Ok(Err(why)),
        None => search(run, faults, language),
    }
}

/// Searches for a counterexample with at most `faults`, for a fixed amount of work.
fn search(run: &mut Session, faults: FaultBudget, language: Language) -> Result<Checked, String> {
    run.assume(SearchAssumptions::of_task(faults));
    let mut search = SearchPortfolio::new(SearchTarget::Violation, Some(faults))
        .with_max_searches(SEARCHES_PER_TASK_CHECK);
    while let Some((nth, round)) = search.assign_next_search() {
        let searched = run.search(SearchTarget::Violation, round, language);
        search.record_result(nth, searched.map_err(|why| why.say(language).to_owned())?);
        if let Some(finding) = search.counterexample() {
            return Ok(Err([&*finding.told, &finding.why].join(language.gap())));
        }
    }
    let mut rows = search.table(language).into_iter().flat_map(|it| it.properties);
    if let Some(PropertyRow { title, note, .. }) =
        rows.find(|it| it.result == PropertyResult::Refuted)
    {
        return Ok(Err(say!(language, "{title}: {note}", "{title}：{note}")));
    }
    Ok(Ok(search.summarize_bounds(language)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use bivalent_engine::run::Scenario;
    use bivalent_wire::fragment::{pack, unpack};

    const START: &str = "def on_start():\n    if me == 0:\n        propose(1)\n        send(everyone, \"tell\", 1)\n\n\
        def on_tell(sender, value):\n    pass\n\n\
        def eventually_done(processes):\n    return all(p.decided == 1 for p in processes)\n";

    fn tried(source: &str) -> TaskAttempt {
        let link = |source: &str| format!("#v1/own?n=3&code={}", pack(source));
        let condition = "eventually_done is holds".parse().expect("it is a condition");
        let faults = FaultBudget { timeouts: 1, ..FaultBudget::default() };
        grade_program(&condition, faults, &link(START), &link(source), Language::English)
            .expect("it is a task")
    }

    #[test]
    fn commit_program_with_a_constant_outcome_is_rejected() {
        let scenario = own::exercise_on("commit").expect("there is one").scenario;
        let source = unpack(scenario.settings.text_value(&own::CODE)).expect("it is a program");
        let start = Link { scenario: Scenario { at: 0, ..scenario }, checks: Vec::new() }.write();
        let condition = "termination is holds".parse().expect("it is a condition");
        let source = source.replace(">= majority", "== n and all(votes.values())");
        let refused = |old: &str, new: &str| {
            assert!(source.contains(old), "{old}");
            let solution = format!("#v1/own?code={}", pack(&source.replace(old, new)));
            let attempt = grade_program(
                &condition,
                FaultBudget::default(),
                &start,
                &solution,
                Language::English,
            );
            attempt.expect("it is a task").refused
        };
        assert_eq!(refused("", ""), None, "the solution, unchanged");
        for (old, new, why) in [
            ("decide(value)", "if decided is None: decide(0)", "Counterexample"),
            ("\"outcome\", 1", "\"outcome\", 0", "Counterexample"),
            ("if may_veto else 1", "if may_veto else votes[n]", "With may_veto = off"),
            ("\"outcome\", 0", "\"outcome\", 1", "Counterexample"),
            ("== n and all(votes.values())", ">= majority", "Counterexample"),
            ("may_veto: setting", "may_veto", SETTINGS_REMOVED.en),
        ] {
            let text = refused(old, new).unwrap_or_default();
            assert!(text.contains(why), "{new}: {text}");
        }
    }

    #[test]
    fn program_must_reach_the_goal_be_safe_and_keep_its_properties() {
        let text = |attempt: TaskAttempt| attempt.refused.unwrap_or_default();
        assert_eq!(text(tried(START)), GOAL_NOT_REACHED.say(Language::English));
        let right = START.replace("    pass", "    decide(value)  # at once");
        assert!(tried(&right).solved, "{:?}", tried(&right));
        assert!(tried(&format!("# mine\n{right}")).solved);
        let cheat = START.replace("all(p.decided == 1 for p in processes)", "True");
        assert_eq!(text(tried(&cheat)), PROPERTIES_CHANGED.say(Language::English));
        assert_eq!(text(tried("def on_start(:\n")), HAS_ERRORS.say(Language::English));
        let late = "        send(everyone, \"tell\", 1)\n        set_timer(\"late\", 9000)\n";
        let impatient = right.replace("        send(everyone, \"tell\", 1)\n", late)
            + "\ndef on_late():\n    if decided is None:\n        decide(2)\n";
        let text = text(tried(&impatient));
        assert!(text.starts_with("Counterexample"), "{text}");
    }
}
