//! The results of a simulation as text.

use super::assumptions::Broken;
use super::recovery::{RECOVERY_STEPS, STALL_STEPS};
use super::run::Run;
use super::{Ending, Finding, Simulation};
use crate::flp::LOOP_REPETITIONS;
use bivalent_engine::run::{Protocol, ProtocolText, describe_action};
use bivalent_engine::sim::{Action, ProcessSet, ProcessStatus};
use bivalent_session::blocked_reason;
use bivalent_session::event_view;
use bivalent_wire::intervention::format_continuation;
use bivalent_wire::property::{AGREEMENT, TERMINATION, as_noun};
use bivalent_wire::words::{
    Language, Phrase, first_sentence, group_digits, join_sentences, list, verbatim,
};
use bivalent_wire::{Counterexample, FindingKind, phrase, say};

/// The maximum number of processes. Larger systems need too many steps to tell slow from stalled.
const MAX_PROCESSES: u32 = 20;

/// The maximum number of faults and requests that are described.
const MAX_DESCRIBED_FAULTS: usize = 4;

const FLP_LIVELOCK: Phrase = phrase!(
    "The FLP theorem explains why: without a bound on delays, a slow process looks like a crashed one. Every deterministic consensus algorithm that is safe and tolerates a crash therefore has a run that never decides.",
    "FLP 定理解释了其中的原因：延迟没有上界时，无法区分进程是慢还是已经崩溃。因此，任何既安全又能容忍一次崩溃的确定性共识算法，都存在永远无法做出决定的运行。"
);

impl Simulation<'_> {
    pub fn title(&self, language: Language) -> String {
        title_of(&self.start, language)
    }

    pub fn is_too_large(&self) -> bool {
        self.guarantee.is_liveness && self.scenario.processes > MAX_PROCESSES
    }

    /// Says why no run within the assumptions can be simulated, if none can.
    pub fn describe_obstacle(&self, language: Language) -> Option<String> {
        let title = self.title(language);
        if self.is_too_large() {
            return Some(say!(
                language,
                "The search does not check {title} with more than {MAX_PROCESSES} processes.",
                "进程超过 {MAX_PROCESSES} 个时，搜索不检查{title}。"
            ));
        }
        let assumption = self.broken_by(&self.execute(&[]))?.describe(language);
        Some(say!(
            language,
            "The search does not check {title}: this run breaks the assumption that {assumption}.",
            "搜索不检查{title}：这次运行已不满足“{assumption}”这一假设。"
        ))
    }

    /// Lists the kinds of fault in the sampled runs.
    pub fn describe_faults(&self, language: Language) -> String {
        let stops = self.max_stops();
        let stops_text = match stops {
            1 => say!(language, "one permanent crash", "一次永久崩溃"),
            _ => say!(language, "up to {stops} permanent crashes", "至多 {stops} 次永久崩溃"),
        };
        let proviso = self.guarantee.survivor.map(|it| it.assumption.say(language));
        let proviso = proviso.map(|it| say!(language, " (provided that {it})", "（前提是{it}）"));
        let (verb, requests) = self.guarantee.requests.unwrap_or_default();
        let restarts = self.scenario.ids().any(|p| self.may_restart(p));
        let kinds = [
            (true, say!(language, "delays", "延迟")),
            (self.guarantee.tolerates_loss, say!(language, "lost messages", "消息丢失")),
            (restarts, say!(language, "restarts", "重启")),
            (stops > 0, stops_text + &proviso.unwrap_or_default()),
            (self.may_lie(), say!(language, "a Byzantine process", "拜占庭故障")),
            (self.read_verb().is_some(), say!(language, "reads", "读操作")),
            (
                requests > 0 && !self.guarantee.is_liveness,
                say!(
                    language,
                    "“{verb}” requests (at most {requests})",
                    "至多 {requests} 次“{verb}”请求"
                ),
            ),
        ];
        let faults =
            list(language, kinds.into_iter().filter_map(|(occurs, text)| occurs.then_some(text)));
        match self.limits.crashes > 0 && stops == 0 && !restarts {
            true => say!(language, "{faults} (crashes not checked)", "{faults}（未检查崩溃）"),
            false => faults,
        }
    }

    pub fn explain(&self, finding: &Finding, language: Language) -> Counterexample {
        let Finding { run, ending, broken } = finding;
        let last_step = run.step_count();
        let (kind, loop_steps) = match *ending {
            Ending::Violated => (FindingKind::Violation, 0),
            Ending::Impossible => (FindingKind::Impossible, 0),
            Ending::Stuck => (FindingKind::Stuck, 0),
            Ending::Loop { steps } => (FindingKind::Loop, steps),
            Ending::Stall { .. } | Ending::StalledAtStart => (FindingKind::Stall, 0),
            Ending::ReplayedLoop { steps, .. } => (FindingKind::ReplayedLoop, steps),
        };
        let is_rule_at_fault = match ending {
            Ending::Violated => {
                self.without_bug(run, last_step).is_some_and(|it| !self.is_violated(&it))
            }
            Ending::Stall { without_bug } => without_bug.is_some(),
            _ => broken.is_none() && self.steps_without_bug(run).is_some(),
        };
        let broken_assumption = broken.map(|it| it.describe(language));
        let assumption = broken_assumption
            .as_ref()
            .map(|it| say!(language, "The algorithm assumes that {it}.", "该算法假设{it}。"));
        let is_stalled_by_bug = kind == FindingKind::Stall && is_rule_at_fault;
        let effect = is_stalled_by_bug.then(|| self.describe_stall(run, language)).flatten();
        let cause = effect.unwrap_or_else(|| self.describe_cause(finding, language));
        let evidence = describe_evidence(finding, language).unwrap_or_default();
        let why = join_sentences(&[&cause, &assumption.unwrap_or_default(), &evidence], language);
        // A run without a proposed value has stalled before any adversary is tried.
        let is_flp = kind == FindingKind::ReplayedLoop && self.servers().len() > 1;
        let background = if is_flp { FLP_LIVELOCK.say(language) } else { "" };
        let headline = self.open.with_names(self.headline(finding, language));
        let cause = match kind {
            FindingKind::Violation => first_sentence(&cause).to_owned(),
            FindingKind::Stall => join_sentences(&[&cause, &evidence], language),
            _ => cause,
        };
        Counterexample {
            description: headline.clone(),
            headline,
            cause: self.open.with_names(cause),
            is_explained: matches!(ending, Ending::StalledAtStart),
            why: self.open.with_names(why),
            trace: format_continuation(&run.interventions, last_step),
            steps: last_step - self.scenario.at,
            faults: match broken {
                Some(_) => Vec::new(),
                None => self.describe_interventions(run, language),
            },
            is_rule_at_fault,
            is_liveness: self.guarantee.is_liveness,
            last_step,
            loop_steps,
            property: self.guarantee.property.to_owned(),
            kind,
            broken_assumption,
            background: background.to_owned(),
            ..Counterexample::default()
        }
    }

    /// Says how the injected bug stalls the run, if the protocol recognizes it.
    fn describe_stall(&self, run: &Run, language: Language) -> Option<String> {
        // The counterexample may end before the processes have reacted to its last fault.
        let mut late = run.clone();
        late.run(RECOVERY_STEPS);
        self.open.protocol().explain_stall(late.engine(), language)
    }

    /// Says why the run fails, in the protocol's terms.
    fn describe_cause(&self, finding: &Finding, language: Language) -> String {
        let Finding { run, ending, broken } = finding;
        let verdict = || run.monitor().verdict(run.engine(), language).why;
        let remark = match (*ending, broken) {
            (Ending::Violated, _) => return verdict(),
            (Ending::ReplayedLoop { steps, .. }, _) => {
                return self.describe_loop(run, steps, language);
            }
            (_, Some(Broken::Survivor(survivor))) => Some(survivor.consequence),
            (Ending::Stall { without_bug: None } | Ending::StalledAtStart, None) => {
                self.known_flaw(run)
            }
            _ => None,
        };
        let reason = blocked_reason(&self.scenario_of(run), language).unwrap_or_else(verdict);
        join_sentences(&[&reason, remark.map_or("", |remark| remark.say(language))], language)
    }

    /// Describes the message of a loop that would have brought progress, had it come in time.
    fn describe_loop(&self, run: &Run, steps: u32, language: Language) -> String {
        let last = run.step_count();
        let late = self.replay(run, last).and_then(|machine| {
            let steps = last + 1 - steps..=last;
            let events = steps.filter_map(|step| event_view(machine.log(), step, language));
            let ignored = events.filter(|it| it.ignored.is_some() && it.received.is_some());
            ignored.max_by_key(|event| {
                let message = event.received.as_ref()?;
                let age = event.step - message.sent_step;
                Some((message.from != message.to, message.mark.is_some(), age))
            })
        });

        match late.map(|event| event.text) {
            Some(event) => say!(
                language,
                "Each attempt is overtaken by the next: {event}",
                "每次尝试都被下一次打断：{event}"
            ),
            None => say!(
                language,
                "Each attempt times out before it can finish.",
                "每次尝试还没完成就超时了。"
            ),
        }
    }

    /// True if the awaited event is a decision.
    fn decides(&self) -> bool {
        let mut monitors = self.open.machine().state().monitors().iter();
        self.guarantee.property == TERMINATION
            && !self.open.protocol().info().is_store
            && monitors.any(|it| it.name() == AGREEMENT)
    }

    fn headline(&self, Finding { run, ending, broken }: &Finding, language: Language) -> String {
        let title = verbatim(self.title(language));
        let stopped = run.processes(|it| it.status == ProcessStatus::Stopped);
        match (ending, broken) {
            (Ending::Violated, _) => {
                let steps = run.step_count() - self.scenario.at;
                let plural = if steps == 1 { "" } else { "s" };
                say!(
                    language,
                    "Counterexample: {title} is violated in {steps} step{plural}.",
                    "找到反例：再走 {steps} 步即违反{title}。"
                )
            }
            (Ending::Stall { .. }, _) => {
                let steps = group_digits(STALL_STEPS.into());
                let awaited = match self.decides() {
                    true => phrase!("decision", "做出决定"),
                    false => phrase!("progress", "进展"),
                };
                let awaited = awaited.say(language);
                say!(
                    language,
                    "No {awaited} in {steps} steps after the faults ended.",
                    "故障结束后又过了 {steps} 步，仍没有{awaited}。"
                )
            }
            (Ending::StalledAtStart, _) => say!(
                language,
                "This run stalls without any further fault.",
                "不必再加任何故障，这次运行就已经停滞。"
            ),
            (Ending::ReplayedLoop { delays_leaders: true, .. }, _) => say!(
                language,
                "Livelock: each leader's messages arrive after the others have timed out.",
                "活锁：每一任领导者的消息都在其他进程超时之后才到达。"
            ),
            (Ending::ReplayedLoop { steps, .. }, _) => {
                let cycle = run.interventions.iter().rev().take(*steps as usize);
                let timers = cycle.filter_map(|it| match it.action {
                    Action::Fire(id) => Some(id.process),
                    _ => None,
                });
                match timers.collect::<ProcessSet>().iter().collect::<Vec<_>>()[..] {
                    [p, q] => say!(
                        language,
                        "Livelock: {p} and {q} keep timing out and retrying.",
                        "活锁：{p} 和 {q} 不断超时、不断重试。"
                    ),
                    _ => say!(
                        language,
                        "Livelock: early timeouts keep preventing termination.",
                        "活锁：超时总是来得太早，算法迟迟无法终止。"
                    ),
                }
            }
            (_, Some(Broken::Survivor(survivor))) => {
                let failure = survivor.failure.say(language);
                say!(language, "Blocks if {failure}.", "如果{failure}，算法就会阻塞。")
            }
            (_, Some(Broken::MaxFaulty(_))) if !stopped.is_empty() => {
                let who = list(language, stopped.iter());
                let verb = if stopped.len() == 1 { "crashes" } else { "crash" };
                say!(language, "Blocks if {who} {verb}.", "如果 {who} 崩溃，算法就会阻塞。")
            }
            (_, Some(_)) => say!(language, "Blocks in this run.", "算法在这次运行中阻塞。"),
            (_, None) => {
                say!(language, "Counterexample: {title} is violated.", "找到反例：违反了{title}。")
            }
        }
    }

    /// Describes the last faults and requests of a run.
    fn describe_interventions(&self, run: &Run, language: Language) -> Vec<String> {
        use Action::*;
        let protocol = self.open.protocol();
        let is_fault = |action: &Action| match action {
            SetLink(_, quality) => quality.loss > 0,
            Crash(_) | Drop(_) | SetBehaviour(..) | Input(..) => true,
            Cut(..) | Partition(_) | Mute(_) | Deafen(_) => true,
            _ => false,
        };
        let mut faults: Vec<_> =
            run.interventions.iter().filter(|it| is_fault(&it.action)).collect();
        faults.dedup_by(|a, b| matches!((&a.action, &b.action), (Drop(_), Drop(_))));
        let earlier = faults.len().saturating_sub(MAX_DESCRIBED_FAULTS);
        let described = faults[earlier..].iter().filter_map(|it| {
            let action =
                it.action.clone().try_map_input(|text| protocol.parse_input(&text)).ok()?;
            let name = |id| bivalent_session::message_text_from_id(id, language);
            let (step, text) = (it.step, describe_action(protocol, &action, &name, language));
            Some(self.open.with_names(say!(
                language,
                "Step {step}: {text}.",
                "第 {step} 步：{text}。"
            )))
        });
        let rest = say!(
            language,
            "Earlier faults and requests: {earlier}.",
            "此前还有 {earlier} 次故障或请求。"
        );
        described.chain((earlier > 0).then_some(rest)).collect()
    }
}

/// Returns the title of a run's property. It is quoted if it would read as part of the sentence.
fn title_of(run: &Run, language: Language) -> String {
    as_noun(run.monitor().name(), run.monitor().title().say(language), language)
}

fn describe_evidence(Finding { run, ending, .. }: &Finding, language: Language) -> Option<String> {
    let title = verbatim(title_of(run, language));
    let last = run.step_count();
    Some(match *ending {
        Ending::Violated => return None,
        Ending::Impossible => say!(
            language,
            "From step {last} on, no continuation satisfies {title}.",
            "从第 {last} 步起，无论怎样继续都无法满足{title}。"
        ),
        Ending::Stuck => say!(
            language,
            "At step {last} no message or timer is pending, so {title} is never satisfied.",
            "第 {last} 步时既没有在途消息，也没有待触发的定时器，所以{title}永远得不到满足。"
        ),
        Ending::Loop { steps } => {
            let first = last - steps;
            say!(
                language,
                "Step {last} returns to the state of step {first}. This loop postpones no message or timer, and can repeat forever, so {title} is never satisfied.",
                "第 {last} 步回到了第 {first} 步的状态。这个循环没有推迟任何消息或定时器，可以永远重复下去，而{title}始终得不到满足。"
            )
        }
        Ending::Stall { without_bug: None } | Ending::StalledAtStart => {
            say!(language, "Not a proof.", "这不是证明。")
        }
        Ending::Stall { without_bug: Some(steps) } => {
            let plural = if steps == 1 { "" } else { "s" };
            say!(
                language,
                "Without the bug: {steps} step{plural}. Not a proof.",
                "没有该缺陷时只需 {steps} 步。这不是证明。"
            )
        }
        Ending::ReplayedLoop { steps, .. } => say!(
            language,
            "These {steps} moves were repeated {LOOP_REPETITIONS} times without a decision. Every message arrived. Not a proof.",
            "这 {steps} 步重复了 {LOOP_REPETITIONS} 次，始终没有做出决定，而每条消息都已送达。这不是证明。"
        ),
    })
}
