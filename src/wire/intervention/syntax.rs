//! The text form of injected faults and other user actions (`12:crash.0`, `30:drop.2-4`).
//!
//! The syntax is part of every scenario URL, so verbs can be added but not changed.

use super::{
    Action, CanvasPosition, CrashRetention, CrashSemantics, LinkQuality, LocalClock, MessageId,
    ProcessId, RecoveredState, Recovery, Schedule, Time, TimerId,
};
use crate::FailureModel;
use crate::words::{LocalizedError, clip};
use percent_encoding::{CONTROLS, percent_decode_str, utf8_percent_encode};
use std::fmt;
use std::str::FromStr;

/// The maximum length of a request, in bytes. A program names its own requests.
const MAX_REQUEST_BYTES: usize = 1024;

/// A user action, such as an injected fault, with the step of the run at which it happens.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Intervention {
    /// The step at which the action happens, from 1.
    pub step: u32,
    /// The action. Requests to processes are text, which the protocol parses.
    pub action: Action<String>,
}

/// An error from parsing a user action such as `12:crash.0`.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum InterventionError {
    /// An unknown verb.
    #[error("`{0}` is not an intervention; expected one of: {known}", known = action_verb_list())]
    Verb(String),
    /// Invalid arguments of a verb.
    #[error("`{text}`: expected {form}")]
    Form {
        text: String,
        /// A description of the arguments that the verb expects.
        form: &'static str,
    },
    /// The step is missing or not a positive number.
    #[error("`{0}`: expected STEP:VERB with a step of at least 1, as in 12:crash.0")]
    Step(String),
}

impl LocalizedError for InterventionError {
    fn chinese(&self) -> String {
        match self {
            InterventionError::Verb(verb) => {
                format!(
                    "`{verb}` 不是一种干预；可用的有：{}",
                    action_verb_list().replace(", ", "、")
                )
            }
            InterventionError::Form { text, form } => {
                let example = form.rsplit("as in ").next().unwrap_or(form);
                format!("`{text}` 的格式不对；正确的例子：{example}")
            }
            InterventionError::Step(text) => {
                format!("`{text}` 的格式不对；应为“步数:操作”，步数从 1 开始，例如 12:crash.0")
            }
        }
    }
}

/// All kinds of user action: (letter in compressed URLs, verb, syntax of the arguments). Entries
/// can be added but not changed.
const VERBS: [(char, &str, &str); 34] = [
    ('c', "crash", "a process, as in crash.0"),
    ('d', "crashduring", "a process and a number of effects, as in crashduring.0.1"),
    ('r', "recover", "a process, and optionally stable or nothing, as in recover.0.nothing"),
    ('p', "pause", "a process, as in pause.0"),
    ('q', "resume", "a process, as in resume.0"),
    ('x', "drop", "a message, as in drop.2-4"),
    ('u', "dup", "a message, as in dup.2-4"),
    ('l', "delay", "a message and milliseconds (at most an hour), as in delay.2-4.20"),
    ('n', "next", "a message, as in next.2-4"),
    ('h', "hold", "a message, as in hold.2-4"),
    ('e', "release", "a message, as in release.2-4"),
    ('f', "fire", "a timer, as in fire.2-3"),
    ('a', "ask", "a process and a request, as in ask.1.propose.7"),
    ('m', "move", "a process and its position, as in move.2.300.400"),
    ('k', "clock", "a process, an offset in ms and a drift in ppm, as in clock.2.-5.100"),
    ('t', "cut", "a link, as in cut.0-1"),
    ('w', "heal", "a link, as in heal.0-1"),
    ('s', "split", "a group of processes, as in split.0-1"),
    ('j', "join", "no arguments, as in join"),
    (
        'i',
        "link",
        "a link or all, with loss, duplication and reordering in parts per thousand, as in link.all.50.0.0",
    ),
    (
        'g',
        "schedule",
        "timed, async, or a time in ms until which it is asynchronous, as in schedule.gst.300",
    ),
    (
        'y',
        "crashes",
        "stop, stable or amnesia, and what happens to messages to it, messages from it and its timers (lost or kept), as in crashes.stable.lost.kept.lost",
    ),
    ('v', "hurry", "a message and milliseconds (at most an hour), as in hurry.2-4.20"),
    ('o', "slow", "a link or all and milliseconds (at most an hour), as in slow.0-1.50"),
    ('b', "turn", "processes and a Byzantine behaviour (or honest), as in turn.0-1.silent"),
    ('z', "forge", "a message, a field and a number, as in forge.2-4.view.3"),
    ('M', "mute", "a process, as in mute.0"),
    ('D', "deafen", "a process, as in deafen.0"),
    ('R', "replay", "a message and a receiver, as in replay.2-4.3"),
    ('S', "send", "a link, a kind of message and its arguments, as in send.3-1.order.0"),
    ('C', "choose", "a process and an option, as in choose.0.1"),
    (
        'F',
        "fails",
        "a process and any, amnesia, recovery, omission, stop or correct, as in fails.0.stop",
    ),
    ('L', "lag", "a process and milliseconds (at most an hour), as in lag.0.600"),
    ('W', "wait", "milliseconds (at most an hour) with up to three decimals, as in wait.60"),
];

/// Returns the verbs of all user actions, separated by commas, for error messages.
pub fn action_verb_list() -> String {
    VERBS.map(|(_, verb, _)| verb).join(", ")
}

/// Returns the action verb, such as `crash`, that a letter stands for in compressed URLs.
pub fn verb_for_letter(letter: char) -> Option<&'static str> {
    VERBS.iter().find(|(short, ..)| *short == letter).map(|(_, verb, _)| *verb)
}

/// Returns the letter that stands for an action verb, such as `crash`, in compressed URLs.
pub fn letter_for_verb(verb: &str) -> Option<char> {
    VERBS.iter().find(|(_, long, _)| *long == verb).map(|(letter, ..)| *letter)
}

/// The maximum delay that one user action can add to a message or a network link, in milliseconds.
const MAX_DELAY: u64 = 3_600_000;

impl fmt::Display for Intervention {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}", self.step, self.action)
    }
}

impl FromStr for Intervention {
    type Err = InterventionError;

    fn from_str(text: &str) -> Result<Self, InterventionError> {
        let bad = || InterventionError::Step(clip(text));
        let (step, action) = text.split_once(':').ok_or_else(bad)?;
        let step = step.parse().ok().filter(|&step| step > 0).ok_or_else(bad)?;
        Ok(Self { step, action: action.parse()? })
    }
}

/// Formats actions as text, separated by `;`.
pub fn format_actions(actions: &[Action<String>]) -> String {
    actions.iter().map(Action::to_string).collect::<Vec<_>>().join(";")
}

/// Formats the interventions of a run that continues up to step `end`: `3:crash.0;15:join;40:`.
pub fn format_continuation(interventions: &[Intervention], end: u32) -> String {
    interventions.iter().map(|it| format!("{it};")).chain([format!("{end}:")]).collect()
}

/// Parses the result of [`format_continuation`]. Returns `None` for any other text.
pub fn parse_continuation(text: &str) -> Option<(Vec<Intervention>, u32)> {
    let mut parts = text.strip_suffix(':')?.split(';');
    let end = parts.next_back()?.parse().ok()?;
    Some((parts.map(|it| it.parse().ok()).collect::<Option<_>>()?, end))
}

impl fmt::Display for Action {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Action::Crash(p) => write!(f, "crash.{}", p.0),
            Action::CrashDuring(p, after) => write!(f, "crashduring.{}.{after}", p.0),
            Action::CrashDuringRestart(p, after) => {
                write!(f, "crashduring.{}.{after}.restart", p.0)
            }
            Action::Recover(p, None) => write!(f, "recover.{}", p.0),
            Action::Recover(p, Some(RecoveredState::Stable)) => write!(f, "recover.{}.stable", p.0),
            Action::Recover(p, Some(RecoveredState::Nothing)) => {
                write!(f, "recover.{}.nothing", p.0)
            }
            Action::Pause(p) => write!(f, "pause.{}", p.0),
            Action::Resume(p) => write!(f, "resume.{}", p.0),
            Action::Drop(id) => write!(f, "drop.{id}"),
            Action::Duplicate(id) => write!(f, "dup.{id}"),
            Action::Delay(id, by) => write!(f, "delay.{id}.{}", by.0 / 1000),
            Action::Hurry(id, by) => write!(f, "hurry.{id}.{}", by.0 / 1000),
            Action::Deliver(id) => write!(f, "next.{id}"),
            Action::Hold(id) => write!(f, "hold.{id}"),
            Action::Release(id) => write!(f, "release.{id}"),
            Action::Fire(id) => write!(f, "fire.{id}"),
            Action::Choose(p, option) => write!(f, "choose.{}.{option}", p.0),
            Action::Input(p, input) => {
                write!(f, "ask.{}.{}", p.0, utf8_percent_encode(input, CONTROLS))
            }
            Action::Move(p, CanvasPosition { x, y }) => write!(f, "move.{}.{x}.{y}", p.0),
            Action::SetClock(p, LocalClock { offset, drift }) => {
                write!(f, "clock.{}.{}.{drift}", p.0, offset / 1000)
            }
            Action::Cut(from, to) => write!(f, "cut.{}-{}", from.0, to.0),
            Action::Heal(from, to) => write!(f, "heal.{}-{}", from.0, to.0),
            Action::Partition(group) => {
                write!(f, "split.{}", show_group(group))
            }
            Action::HealAll => f.write_str("join"),
            Action::SetLink(link, LinkQuality { loss, duplicate, reorder }) => {
                write!(f, "link.{}.{loss}.{duplicate}.{reorder}", format_links(*link))
            }
            Action::Slow(link, by) => write!(f, "slow.{}.{}", format_links(*link), by.0 / 1000),
            Action::SetSchedule(schedule) => write!(f, "schedule.{schedule}"),
            Action::SetCrashSemantics(semantics) => write!(f, "crashes.{semantics}"),
            Action::SetBehaviour(group, behaviour) => {
                write!(f, "turn.{}.{behaviour}", show_group(group))
            }
            Action::Forge(id, field, value) => write!(f, "forge.{id}.{field}.{value}"),
            Action::Send(from, to, message) => write!(f, "send.{}-{}.{message}", from.0, to.0),
            Action::Replay(id, to) => write!(f, "replay.{id}.{}", to.0),
            Action::Lag(p, by) => write!(f, "lag.{}.{}", p.0, by.0 / 1000),
            Action::Wait(Time(micros)) => match (micros / 1000, micros % 1000) {
                (millis, 0) => write!(f, "wait.{millis}"),
                (millis, rest) => write!(f, "wait.{millis}.{rest:03}"),
            },
            Action::Mute(p) => write!(f, "mute.{}", p.0),
            Action::Deafen(p) => write!(f, "deafen.{}", p.0),
            Action::SetFailures(p, model) => write!(f, "fails.{}.{}", p.0, model.name()),
        }
    }
}

/// Formats a group of processes: `0-1-2`.
fn show_group(group: &[ProcessId]) -> String {
    group.iter().map(|p| p.0.to_string()).collect::<Vec<_>>().join("-")
}

/// Formats a network link, or `all`.
fn format_links(link: Option<(ProcessId, ProcessId)>) -> String {
    match link {
        Some((from, to)) => format!("{}-{}", from.0, to.0),
        None => "all".to_owned(),
    }
}

impl FromStr for Action {
    type Err = InterventionError;

    fn from_str(text: &str) -> Result<Self, InterventionError> {
        let (verb, rest) = text.split_once('.').unwrap_or((text, ""));
        let known = VERBS.iter().find(|(_, known, _)| *known == verb);
        let (.., form) = *known.ok_or_else(|| InterventionError::Verb(clip(verb)))?;
        parse_arguments(verb, rest)
            .ok_or_else(|| InterventionError::Form { text: clip(text), form })
    }
}

fn parse_arguments(verb: &str, rest: &str) -> Option<Action<String>> {
    let parts: Vec<&str> = if rest.is_empty() { Vec::new() } else { rest.split('.').collect() };
    Some(match (verb, &parts[..]) {
        ("crash", [p]) => Action::Crash(process(p)?),
        ("pause", [p]) => Action::Pause(process(p)?),
        ("resume", [p]) => Action::Resume(process(p)?),
        ("crashduring", [p, after]) => Action::CrashDuring(process(p)?, after.parse().ok()?),
        ("crashduring", [p, after, "restart"]) => {
            Action::CrashDuringRestart(process(p)?, after.parse().ok()?)
        }
        ("recover", [p]) => Action::Recover(process(p)?, None),
        ("recover", [p, "stable"]) => Action::Recover(process(p)?, Some(RecoveredState::Stable)),
        ("recover", [p, "nothing"]) => Action::Recover(process(p)?, Some(RecoveredState::Nothing)),
        ("drop", _) => Action::Drop(MessageId::parse(rest)?),
        ("dup", _) => Action::Duplicate(MessageId::parse(rest)?),
        ("next", _) => Action::Deliver(MessageId::parse(rest)?),
        ("hold", _) => Action::Hold(MessageId::parse(rest)?),
        ("release", _) => Action::Release(MessageId::parse(rest)?),
        ("delay" | "hurry", _) => {
            let (id, by) = rest.rsplit_once('.')?;
            let (id, by) = (MessageId::parse(id)?, duration(by)?);
            if verb == "delay" { Action::Delay(id, by) } else { Action::Hurry(id, by) }
        }
        ("fire", [timer]) => Action::Fire(TimerId::parse(timer)?),
        ("choose", [p, option]) => Action::Choose(process(p)?, option.parse().ok()?),
        ("ask", _) => {
            let (p, input) = rest.split_once('.')?;
            let input = percent_decode_str(input).decode_utf8().ok()?;
            let plain = |c: char| c.is_alphanumeric() || "._-".contains(c);
            let fits = (1..=MAX_REQUEST_BYTES).contains(&input.len()) && input.chars().all(plain);
            Action::Input(process(p)?, fits.then(|| input.into_owned())?)
        }
        ("move", [p, x, y]) => {
            Action::Move(process(p)?, CanvasPosition { x: x.parse().ok()?, y: y.parse().ok()? })
        }
        ("clock", [p, offset, drift]) => {
            let offset = i64::from(offset.parse::<i32>().ok()?) * 1000;
            Action::SetClock(process(p)?, LocalClock { offset, drift: drift.parse().ok()? })
        }
        ("cut", [link]) => {
            let (from, to) = pair(link)?;
            Action::Cut(from, ProcessId(to))
        }
        ("heal", [link]) => {
            let (from, to) = pair(link)?;
            Action::Heal(from, ProcessId(to))
        }
        ("split", [group]) => Action::Partition(processes(group)?),
        ("join", []) => Action::HealAll,
        ("link", [link, loss, duplicate, reorder]) => {
            let loss = loss.parse().ok()?;
            let duplicate = duplicate.parse().ok()?;
            let reorder = reorder.parse().ok()?;
            Action::SetLink(links(link)?, LinkQuality { loss, duplicate, reorder })
        }
        ("slow", [link, by]) => Action::Slow(links(link)?, duration(by)?),
        ("lag", [p, by]) => Action::Lag(process(p)?, duration(by)?),
        ("wait", [millis]) => Action::Wait(duration(millis)?),
        ("wait", [millis, decimals]) => Action::Wait(duration(millis)? + fraction(decimals)?),
        ("schedule", _) => Action::SetSchedule(parse_schedule(rest)?),
        ("crashes", _) => Action::SetCrashSemantics(parse_crash_semantics(rest)?),
        ("turn", [group, behaviour]) => Action::SetBehaviour(processes(group)?, word(behaviour)?),
        ("forge", _) => {
            let (rest, value) = rest.rsplit_once('.')?;
            let (id, field) = rest.rsplit_once('.')?;
            Action::Forge(MessageId::parse(id)?, word(field)?, value.parse().ok()?)
        }
        ("fails", [p, model]) => {
            let model = FailureModel::ALL.into_iter().find(|it| it.name() == *model)?;
            Action::SetFailures(process(p)?, model)
        }
        ("mute", [p]) => Action::Mute(process(p)?),
        ("deafen", [p]) => Action::Deafen(process(p)?),
        ("send", _) => {
            let (link, message) = rest.split_once('.')?;
            let (from, to) = pair(link)?;
            let plain = |c: char| c.is_ascii_alphanumeric() || ".-_".contains(c);
            let fits = (1..=400).contains(&message.len()) && message.chars().all(plain);
            Action::Send(from, ProcessId(to), fits.then(|| message.to_owned())?)
        }
        ("replay", _) => {
            let (id, to) = rest.rsplit_once('.')?;
            Action::Replay(MessageId::parse(id)?, process(to)?)
        }
        _ => return None,
    })
}

fn process(text: &str) -> Option<ProcessId> {
    text.parse().ok().map(ProcessId)
}

/// Parses a group of processes: `0-1-2`.
fn processes(text: &str) -> Option<Vec<ProcessId>> {
    let group: Option<Vec<ProcessId>> = text.split('-').map(process).collect();
    group.filter(|group| group.len() <= 1000)
}

/// Parses a name that a protocol defines: short, with lower-case letters and hyphens.
fn word(text: &str) -> Option<String> {
    let plain = |c: char| c.is_ascii_lowercase() || c == '-';
    let fits = (1..=20).contains(&text.len()) && text.chars().all(plain);
    fits.then(|| text.to_owned())
}

fn pair(text: &str) -> Option<(ProcessId, u32)> {
    let (a, b) = text.split_once('-')?;
    Some((process(a)?, b.parse().ok()?))
}

/// Parses a network link such as `0-1`, or `all`, for which the inner value is `None`.
fn links(text: &str) -> Option<Option<(ProcessId, ProcessId)>> {
    match text {
        "all" => Some(None),
        link => pair(link).map(|(from, to)| Some((from, ProcessId(to)))),
    }
}

/// Parses a duration in milliseconds.
fn duration(text: &str) -> Option<Time> {
    text.parse().ok().filter(|&by: &u64| by <= MAX_DELAY).map(Time::millis)
}

/// Parses the decimals of a number of milliseconds.
fn fraction(decimals: &str) -> Option<Time> {
    let is_valid =
        (1..=3).contains(&decimals.len()) && decimals.bytes().all(|it| it.is_ascii_digit());
    format!("{decimals:0<3}").parse().ok().filter(|_| is_valid).map(Time)
}

impl MessageId {
    /// Parses `2-4` or `2-4.1`.
    pub fn parse(text: &str) -> Option<Self> {
        let (name, copy) = match text.split_once('.') {
            Some((name, copy)) => (name, copy.parse().ok().filter(|&copy| copy > 0)?),
            None => (text, 0),
        };
        let (from, nth) = pair(name)?;
        Some(Self { from, nth, copy })
    }
}

impl TimerId {
    /// Parses `2-4`.
    pub fn parse(text: &str) -> Option<Self> {
        pair(text).map(|(process, nth)| Self { process, nth })
    }
}

/// Parses a timing model.
pub fn parse_schedule(text: &str) -> Option<Schedule> {
    match text {
        "timed" => Some(Schedule::Timed),
        "async" => Some(Schedule::Asynchronous),
        _ => {
            let gst: u32 = text.strip_prefix("gst.")?.parse().ok()?;
            Some(Schedule::PartiallySynchronous { gst: Time::millis(gst.into()) })
        }
    }
}

/// Parses crash semantics. Missing parts have their defaults.
pub fn parse_crash_semantics(text: &str) -> Option<CrashSemantics> {
    let mut parts = text.split('.');
    let recovery = match parts.next()? {
        "stop" => Recovery::Never,
        "stable" => Recovery::Stable,
        "amnesia" => Recovery::Amnesia,
        _ => return None,
    };
    let mut semantics = CrashSemantics { recovery, ..CrashSemantics::default() };
    for field in [&mut semantics.inbound, &mut semantics.outbound, &mut semantics.timers] {
        *field = match parts.next() {
            None => *field,
            Some("lost") => CrashRetention::Lost,
            Some("kept") => CrashRetention::Kept,
            Some(_) => return None,
        };
    }
    parts.next().is_none().then_some(semantics)
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;

    fn example(hint: &str) -> &str {
        hint.rsplit_once("as in ").expect("every hint has an example").1
    }

    #[test]
    fn each_hint_shows_a_valid_example_of_its_own_verb() {
        for (_, verb, hint) in VERBS {
            let action: Action = example(hint).parse().expect("the example is valid");
            assert_eq!(action.to_string().split('.').next(), Some(verb));
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig {
            rng_seed: RngSeed::Fixed(1),
            failure_persistence: None,
            ..ProptestConfig::default()
        })]

        /// Replaces the numbers in each verb's example by random ones, so that new verbs are covered too.
        #[test]
        fn every_verb_round_trips(step in 1..=u32::MAX, numbers in any::<[u16; 4]>()) {
            for (.., hint) in VERBS {
                let mut numbers = numbers.iter();
                let mut text = format!("{step}:");
                for part in example(hint).split_inclusive(['.', '-']) {
                    let rest = part.trim_start_matches(|c: char| c.is_ascii_digit());
                    if rest != part {
                        // Positive, because `-0` is written as `0`.
                        text += &numbers.next().expect("at most four numbers").max(&1).to_string();
                    }
                    text += rest;
                }
                let intervention: Intervention = text.parse().expect("the numbers are in range");
                prop_assert_eq!(intervention.to_string(), text);
            }
        }
    }
}
