//! Describes the result for a fix, with the bounds and assumptions of its search.

use super::replay::{has_timers_on_time, system_model};
use super::{at_start, failure, handlers};
use crate::{Link, Session, link_of, open_at_start};
use bivalent_engine::run::Protocol;
use bivalent_engine::sim::Recovery;
use bivalent_portfolio::tuning::{MAX_INVENTED_MESSAGES, MAX_REQUESTS_PER_PROCESS};
use bivalent_protocols::{parts, python};
use bivalent_wire::link::what_if::{FixCheck, FixResult, JudgedFix};
use bivalent_wire::property::{
    as_noun, describe_deadlock, describe_difference, describe_unanswered_call,
    describe_unreached_assertion,
};
use bivalent_wire::words::{Language, Phrase, group_digits, join_sentences, list, one_of};
use bivalent_wire::{describe_made_up_messages, phrase, say};

/// Describes a result. `run` is the run of the fix, and `has_failure` is true if the original fails.
pub fn describe(
    check: FixCheck,
    run: &Session,
    has_failure: bool,
    language: Language,
) -> JudgedFix {
    // Only programs have fixes. The flag keeps the model checker out of the small engines.
    let result = parts::python::PART.require(check.result);

    let headline = match result {
        FixResult::HoldsInAllRuns => phrase!("No run breaks it.", "任何运行都不会出错。"),
        FixResult::HoldsWithinBounds => {
            phrase!("No run within the bounds breaks it.", "搜索范围内的运行都不会出错。")
        }
        FixResult::Deadlocks => phrase!("It can deadlock.", "可能死锁。"),
        FixResult::Stuck => phrase!("A run can get stuck.", "运行可能卡住。"),
        FixResult::FailsBeyondAssumptions => {
            phrase!("It fails if its assumptions are broken.", "假设不成立时会出错。")
        }
        FixResult::SkipsAssertion => {
            phrase!("The assertion is never checked.", "断言从未得到检查。")
        }
        FixResult::Idle => phrase!("It may prevent all progress.", "可能无法取得任何进展。"),
        FixResult::NotProved => {
            phrase!("No failure found, but no proof.", "没有发现错误，但这不是证明。")
        }
        _ if has_failure => phrase!("It still fails.", "仍然会出错。"),
        _ => phrase!("It fails.", "会出错。"),
    };
    let has_bounds = result.is_proved() || check.random_searches > 0;

    // Unreached handlers can explain a question mark. Beside a tick they are a detail, because they
    // usually belong to the other fixes.
    let mut text = describe_evidence(check, run, language);
    let mut unreached = describe_unreached(check, run, language);
    if !result.is_proved() {
        text = join_sentences(&[&text, &std::mem::take(&mut unreached)], language);
    } else if check.assertion_line > 0 {
        let assertion = describe_unreached_assertion(check.assertion_line, language);
        unreached = join_sentences(&[&unreached, &assertion], language);
    }

    // The judge has left the call alone, because it may be a long poll.
    let call = (result.is_proved() && check.call_line > 0)
        .then(|| describe_unanswered_call(check.call_line, language));
    let lies = (result.is_proved() && system_model(run).byzantine > 0)
        .then(|| describe_made_up_messages(MAX_INVENTED_MESSAGES, language));
    let remarks = [lies, call].map(Option::unwrap_or_default);
    let with_remarks = |text: String| join_sentences(&[&text, &remarks[0], &remarks[1]], language);

    let shows_failure = result.shows_failure();
    let timing = shows_failure.then(|| run.driver().timing_cause()).flatten();
    let timing = timing.map_or_default(|it| it.describe(language));
    let broken = shows_failure.then(|| describe_broken_property(run, language)).flatten();
    let broken = broken.unwrap_or_default();

    let unread = describe_unread_setting(run, language).filter(|_| has_failure && result.fails());
    let unread = unread.unwrap_or_default();

    let warning_line =
        run.difference_line().or((check.warning_line > 0).then_some(check.warning_line));
    let difference = warning_line.map(|line| describe_difference(line, language));
    let bounds = has_bounds.then(|| describe_bounds(check, run, language));
    JudgedFix {
        status: result.status(),
        headline: headline.say(language).to_owned(),
        text: join_sentences(&[&unread, &text, &timing], language),
        bounds: bounds.map_or_default(with_remarks),
        tick: result.is_proved().then(|| {
            let (claim, condition) = describe_tick(check, run, language);
            (claim, with_remarks(condition))
        }),
        unreached,
        difference: difference.unwrap_or_default(),
        broken: join_sentences(&[&unread, &broken, &timing], language),
        has_failure,
        start: link_of(at_start(&run.link().scenario)),
    }
}

/// Names a setting that a fix changes, although the program never reads it.
fn describe_unread_setting(run: &Session, language: Language) -> Option<String> {
    let scripts = python::scripts(run.machine().engine());
    let changed = run.link().scenario.changed();
    let mut unread = scripts.first()?.program().unread_settings.iter();
    let name = unread.find(|name| changed.iter().any(|(key, _)| *key == name.as_str()))?;
    Some(say!(
        language,
        "The program never reads `{name}`, so this setting changes nothing.",
        "程序从未读取 `{name}`，所以这项设置不起作用。"
    ))
}

/// Names the property that the run of a failing fix breaks.
fn describe_broken_property(run: &Session, language: Language) -> Option<String> {
    let name = failure::property(run)?;
    let monitor = run.machine().state().monitors().iter().find(|it| it.name() == name)?;
    let title = as_noun(name, monitor.title().say(language), language);
    Some(say!(language, "A run breaks {title}.", "有一次运行违反了{title}。"))
}

/// Words a tick as the claim of a link's author, because no search has confirmed it here.
pub fn attribute_to_author(fix: &mut JudgedFix, result: FixResult, language: Language) {
    let claim = match result {
        FixResult::HoldsInAllRuns => phrase!(
            "According to this link's author, no run breaks it.",
            "据链接作者称，任何运行都不会出错。"
        ),
        FixResult::HoldsWithinBounds => phrase!(
            "According to this link's author, no run within the bounds breaks it.",
            "据链接作者称，搜索范围内的运行都不会出错。"
        ),
        _ => return,
    };
    claim.say(language).clone_into(&mut fix.headline);
    fix.tick = None;
}

fn describe_evidence(check: FixCheck, run: &Session, language: Language) -> String {
    let (steps, searches) = (check.loop_steps, group_digits(check.random_searches.into()));
    let has_buttons = !run.machine().protocol().inputs(&run.link().scenario.settings).is_empty();
    match check.result {
        FixResult::FailsInSameOrder => {
            say!(
                language,
                "Replaying the run was enough to break it.",
                "按原来的顺序重放，问题依旧。"
            )
        }
        FixResult::FailsInWrittenOrder => {
            say!(language, "Another order of events breaks it.", "换一种事件顺序，就会出错。")
        }
        FixResult::FailsInOtherOrder if steps > 0 => say!(
            language,
            "The model checker found the run above. Its last {steps} steps repeat forever.",
            "模型检测器找到了上面的运行，它的最后 {steps} 步会无限重复。"
        ),
        FixResult::FailsInOtherOrder => {
            say!(language, "The model checker found the run above.", "模型检测器找到了上面的运行。")
        }
        FixResult::MissesGoal => say!(
            language,
            "No run within the bounds reaches a state that must be reachable.",
            "有一个应当可达的状态，搜索范围内的运行都无法到达。"
        ),
        FixResult::HoldsInAllRuns | FixResult::HoldsWithinBounds => say!(
            language,
            "The model checker tried every order of events.",
            "模型检测器尝试了所有事件顺序。"
        ),
        FixResult::Deadlocks if check.deadlock_line > 0 => {
            describe_deadlock(check.deadlock_line, language)
        }
        FixResult::Deadlocks => say!(
            language,
            "No property is violated, but a run without crashes or lost messages can leave a call unanswered.",
            "虽然没有违反性质，但即使没有崩溃和消息丢失，也可能有调用永远得不到回复。"
        ),
        FixResult::Stuck => say!(
            language,
            "After a fault that the program does not declare, the run above misses a goal.",
            "发生了程序没有声明的故障之后，上面的运行没有达到目标。"
        ),
        FixResult::FailsBeyondAssumptions => say!(
            language,
            "The run above fails, but it has a fault that the program does not declare. The search found no other failure.",
            "上面的运行会出错，但其中有程序没有声明的故障。搜索没有发现其他错误。"
        ),
        FixResult::SkipsAssertion => describe_unreached_assertion(check.assertion_line, language),
        FixResult::Idle => say!(
            language,
            "No run fails, but none changes the variables that the property reads.",
            "虽然没有运行出错，但性质读取的变量在任何运行中都没有变化。"
        ),
        FixResult::NotProved if let Some(reason) = describe_doubt(check, run, language) => reason,
        FixResult::NotProved if check.random_searches == 0 => say!(
            language,
            "The search could not check every property in every run.",
            "搜索未能在所有运行中检查全部性质。"
        ),
        FixResult::NotProved if has_buttons => say!(
            language,
            "{searches} random searches pressed buttons up to {MAX_REQUESTS_PER_PROCESS} times at each process.",
            "进行了 {searches} 次随机搜索，每个进程最多按 {MAX_REQUESTS_PER_PROCESS} 次按钮。"
        ),
        FixResult::NotProved => say!(
            language,
            "The model checker ran {searches} random searches.",
            "模型检测器进行了 {searches} 次随机搜索。"
        ),
    }
}

/// Says what keeps the search from proving a program, if more work would not change that.
fn describe_doubt(check: FixCheck, run: &Session, language: Language) -> Option<String> {
    if check.warning_line > 0 {
        let warning = python::run_warning(check.warning_line, check.warning_kind, language)?;
        return Some(warning.describe(language));
    }

    let row = check.open_property.checked_sub(1)? as usize;
    let start = Link { scenario: at_start(&run.link().scenario), checks: Vec::new() };
    let scope = open_at_start(start).ok()?.driver().scope(language);
    let reason = scope.properties.get(row).map(|it| it.explain(language));
    let of_clock = || {
        let reason = say!(
            language,
            "The program reads its clock, so only simulated runs can test it. None of them failed.",
            "程序读取了时钟，所以只能用模拟运行来检验。这些运行都没有出错。"
        );
        join_sentences(&[&reason, &run.driver().describe_delay_limits(language)], language)
    };
    reason.filter(|it| !it.is_empty()).or_else(|| scope.reads_clocks.then(of_clock))
}

/// Names the handlers that the search never reached; empty if there are none.
fn describe_unreached(check: FixCheck, run: &Session, language: Language) -> String {
    let names = one_of(language, handlers::names(run, check.unreached_handlers));
    if names.is_empty() {
        return names;
    }
    say!(language, "The search never reached {names}.", "搜索从未执行到 {names}。")
}

/// A kind of fault, with the most that a search allowed.
struct Bound {
    most: u32,
    singular: &'static str,
    plural: Phrase,
    /// The Chinese measure word.
    measure: &'static str,
}

impl Bound {
    fn describe(&self, language: Language) -> String {
        let Self { most, singular, plural, measure } = self;
        let noun = if *most == 1 { singular } else { plural.en };
        match language {
            Language::English => format!("at most {most} {noun}"),
            Language::Chinese => format!("最多有 {most} {measure}{}", plural.zh),
        }
    }
}

/// Returns the bound on each kind of fault, starting with lost messages, duplicates and crashes.
fn bounds_of(check: FixCheck, run: &Session) -> Vec<Bound> {
    let scenario = run.link().scenario;
    let is_on_time = has_timers_on_time(run);
    let bound = |most, singular, plural, measure| Bound { most, singular, plural, measure };
    let (crash, crashes) = match recovery(run, scenario.crashes.recovery) {
        _ if check.crashes == 0 => ("crash", phrase!("crashes", "崩溃")),
        Recovery::Never => ("permanent crash", phrase!("permanent crashes", "永久崩溃")),
        Recovery::Stable => {
            ("crash with recovery", phrase!("crashes with recovery", "可恢复的崩溃"))
        }
        Recovery::Amnesia => {
            ("crash with disk loss", phrase!("crashes with disk loss", "丢失磁盘数据的崩溃"))
        }
    };
    let mut bounds = vec![
        bound(check.losses, "loss of messages", phrase!("lost messages", "消息丢失"), "次"),
        bound(check.duplicates, "duplicate", phrase!("duplicates", "消息重复"), "次"),
        bound(check.crashes, crash, crashes, "次"),
    ];
    // A timer that is on time is no fault, and has no bound.
    if !is_on_time {
        bounds.push(bound(check.timeouts, "timeout", phrase!("timeouts", "超时"), "次"));
    }
    if check.byzantine > 0 {
        let processes = phrase!("Byzantine processes", "拜占庭节点");
        bounds.push(bound(check.byzantine, "Byzantine process", processes, "个"));
    }
    bounds
}

fn describe_process_count(count: u32, language: Language) -> String {
    match count {
        1 => say!(language, "1 process", "1 个进程"),
        _ => say!(language, "{count} processes", "{count} 个进程"),
    }
}

/// Describes the bounds that neither exclude a fault nor allow any number of it.
fn describe_limits(bounds: &[Bound], language: Language) -> Vec<String> {
    let limited = bounds.iter().filter(|bound| (1..FixCheck::UNBOUNDED).contains(&bound.most));
    limited.map(|bound| bound.describe(language)).collect()
}

/// Returns, for example, "No run breaks it" and "with 2 processes, if nothing crashes."
fn describe_tick(check: FixCheck, run: &Session, language: Language) -> (String, String) {
    let scenario = run.link().scenario;
    let mut size = vec![describe_process_count(scenario.processes, language)];
    size.extend(describe_limits(&bounds_of(check, run), language));

    let network = match (check.losses, check.duplicates) {
        (0, 0) => Some(phrase!("no message is lost or duplicated", "消息不丢失、不重复")),
        (0, _) => Some(phrase!("no message is lost", "消息不丢失")),
        (_, 0) => Some(phrase!("no message is duplicated", "消息不重复")),
        _ => None,
    };
    let assumed = [
        network,
        scenario.fifo.then_some(phrase!("links are FIFO", "链路保持先进先出")),
        has_timers_on_time(run).then_some(phrase!("timers are on time", "定时器准时")),
        has_timers_on_time(run).then_some(phrase!("messages take no time", "消息传递不耗时")),
        (check.crashes == 0).then_some(phrase!("nothing crashes", "没有进程崩溃")),
    ];
    let mut clauses: Vec<String> =
        assumed.into_iter().flatten().map(|clause| clause.say(language).to_owned()).collect();
    let may_fail = check.crashes > 0 || check.byzantine > 0;
    clauses.extend(run.describe_exempt_processes(language).filter(|_| may_fail));

    let condition = match language {
        Language::English if clauses.is_empty() => format!("with {}.", list(language, size)),
        Language::English => {
            format!("with {}, if {}.", list(language, size), list(language, clauses))
        }
        Language::Chinese => format!("前提是系统有 {}。", [size, clauses].concat().join("，")),
    };
    (say!(language, "No run breaks it", "任何运行都不会出错。"), condition)
}

/// Returns, for example, "2 processes, at most 30 timeouts. Any message may be lost. No crashes."
fn describe_bounds(check: FixCheck, run: &Session, language: Language) -> String {
    let scenario = run.link().scenario;
    let is_on_time = has_timers_on_time(run);
    let bounds = bounds_of(check, run);

    let mut system = vec![describe_process_count(scenario.processes, language)];
    system.extend(scenario.fifo.then(|| say!(language, "FIFO links", "FIFO 链路")));
    system.extend(is_on_time.then(|| {
        say!(language, "timers on time, messages take no time", "定时器准时，消息传递不耗时")
    }));
    system.extend(describe_limits(&bounds, language));
    let system = system.join(phrase!(", ", "，").say(language));
    let excluded = bounds.iter().filter(|bound| bound.most == 0);
    let excluded = one_of(language, excluded.map(|bound| bound.plural.say(language)));

    let may_fail = check.crashes > 0 || check.byzantine > 0;
    let exempt = run.describe_exempt_processes(language).filter(|_| may_fail);

    let sentences = [
        Some(say!(language, "{system}.", "{system}。")),
        exempt.map(|clause| say!(language, "{clause}.", "{clause}。")),
        (check.losses == FixCheck::UNBOUNDED)
            .then(|| say!(language, "Any message may be lost.", "任何消息都可能丢失。")),
        (!excluded.is_empty()).then(|| say!(language, "No {excluded}.", "没有{excluded}。")),
    ];
    let sentences: Vec<&str> = sentences.iter().flatten().map(String::as_str).collect();
    join_sentences(&sentences, language)
}

/// Returns what follows a crash in a search, given the link's setting.
fn recovery(run: &Session, setting: Recovery) -> Recovery {
    let may_recover = system_model(run).crashes.is_none_or(|crashes| crashes.recovers);
    if may_recover { setting } else { Recovery::Never }
}
