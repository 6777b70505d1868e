//! Interventions as text (`12:crash.0`, `30:drop.2-4`) and in words.
//!
//! The syntax is part of every link, so that verbs can be added but not changed.

use super::portrait::Words;
use crate::sim::{
    Action, CrashSemantics, FailureModel, HONEST, Keep, LinkQuality, LocalClock, Memory, MessageId,
    Place, Process, ProcessId, Recovery, Schedule, Time, TimerId,
};
use bivalent_wire::words::{Language, clip, list, percent};
use bivalent_wire::{phrase, say};
use std::fmt;
use std::str::FromStr;

/// An intervention, and the step that it takes (from 1).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Intervention {
    /// The step.
    pub step: u32,
    /// The action. Requests to processes are text, which the protocol parses.
    pub action: Action<String>,
}

/// Invalid text of an intervention.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum BadIntervention {
    /// An unknown verb.
    #[error("`{0}` is not something that can be done; known are: {known}", known = verbs())]
    Verb(String),
    /// Invalid arguments of a verb.
    #[error("`{text}`: expected {form}")]
    Form {
        text: String,
        /// The syntax of its arguments.
        form: &'static str,
    },
    /// No step, or not a number from 1 on.
    #[error("`{0}`: expected STEP:VERB with a step from 1 on, as in 12:crash.0")]
    Step(String),
}

/// All interventions: (letter in packed links, verb, syntax of the arguments). Entries can be added but not changed.
const VERBS: [(char, &str, &str); 31] = [
    ('c', "crash", "a process, as in crash.0"),
    ('d', "crashduring", "a process and a number of effects, as in crashduring.0.1"),
    ('r', "recover", "a process, and perhaps stable or nothing, as in recover.0.nothing"),
    ('p', "pause", "a process, as in crash.0"),
    ('q', "resume", "a process, as in crash.0"),
    ('x', "drop", "a message, as in drop.2-4"),
    ('u', "dup", "a message, as in drop.2-4"),
    ('l', "delay", "a message and milliseconds (at most an hour), as in delay.2-4.20"),
    ('n', "next", "a message, as in drop.2-4"),
    ('h', "hold", "a message, as in drop.2-4"),
    ('e', "release", "a message, as in drop.2-4"),
    ('f', "fire", "a timer, as in fire.2-3"),
    ('a', "ask", "a process and what to ask, as in ask.1.propose.7"),
    ('m', "move", "a process and its place, as in move.2.300.400"),
    ('k', "clock", "a process, an offset in ms and a drift in ppm, as in clock.2.-5.100"),
    ('t', "cut", "a link, as in cut.0-1"),
    ('w', "heal", "a link, as in cut.0-1"),
    ('s', "split", "a group of processes, as in split.0-1"),
    ('j', "join", "nothing, as in join"),
    (
        'i',
        "link",
        "a link or all, with loss, duplication and reordering in parts of a thousand, as in link.all.50.0.0",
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
    ('b', "turn", "processes and how they misbehave (or honest), as in turn.0-1.silent"),
    ('z', "forge", "a message, a field and a number, as in forge.2-4.view.3"),
    ('M', "mute", "a process, as in mute.0"),
    ('D', "deafen", "a process, as in deafen.0"),
    ('R', "replay", "a message and a receiver, as in replay.2-4.3"),
    ('C', "choose", "a process and an option, as in choose.0.1"),
    (
        'F',
        "fails",
        "a process and any, amnesia, recovery, omission, stop or correct, as in fails.0.stop",
    ),
];

/// All verbs, for error messages.
pub fn verbs() -> String {
    VERBS.map(|(_, verb, _)| verb).join(", ")
}

/// The verb for a letter of packed links.
pub fn verb_of(letter: char) -> Option<&'static str> {
    VERBS.iter().find(|(short, ..)| *short == letter).map(|(_, verb, _)| *verb)
}

/// The letter of a verb in packed links.
pub fn letter_of(verb: &str) -> Option<char> {
    VERBS.iter().find(|(_, long, _)| *long == verb).map(|(letter, ..)| *letter)
}

/// The maximum delay of a message or a link by one intervention, in milliseconds.
const MAX_DELAY: u64 = 3_600_000;

impl fmt::Display for Intervention {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}", self.step, show(&self.action))
    }
}

impl FromStr for Intervention {
    type Err = BadIntervention;

    fn from_str(text: &str) -> Result<Self, BadIntervention> {
        let bad = || BadIntervention::Step(clip(text));
        let (step, action) = text.split_once(':').ok_or_else(bad)?;
        let step = step.parse().ok().filter(|&step| step > 0).ok_or_else(bad)?;
        Ok(Self { step, action: read(action)? })
    }
}

/// The text of several actions that are one gesture.
pub fn gesture(actions: &[Action<String>]) -> String {
    actions.iter().map(show).collect::<Vec<_>>().join(";")
}

/// The text of an action.
pub(super) fn show(action: &Action<String>) -> String {
    match action {
        Action::Crash(p) => format!("crash.{}", p.0),
        Action::CrashDuring(p, after) => format!("crashduring.{}.{after}", p.0),
        Action::Recover(p, None) => format!("recover.{}", p.0),
        Action::Recover(p, Some(Memory::Stable)) => format!("recover.{}.stable", p.0),
        Action::Recover(p, Some(Memory::Nothing)) => format!("recover.{}.nothing", p.0),
        Action::Pause(p) => format!("pause.{}", p.0),
        Action::Resume(p) => format!("resume.{}", p.0),
        Action::Drop(id) => format!("drop.{id}"),
        Action::Duplicate(id) => format!("dup.{id}"),
        Action::Delay(id, by) => format!("delay.{id}.{}", by.0 / 1000),
        Action::Hurry(id, by) => format!("hurry.{id}.{}", by.0 / 1000),
        Action::Deliver(id) => format!("next.{id}"),
        Action::Hold(id) => format!("hold.{id}"),
        Action::Release(id) => format!("release.{id}"),
        Action::Fire(id) => format!("fire.{id}"),
        Action::Choose(p, option) => format!("choose.{}.{option}", p.0),
        Action::Input(p, input) => format!("ask.{}.{input}", p.0),
        Action::Move(p, Place { x, y }) => format!("move.{}.{x}.{y}", p.0),
        Action::SetClock(p, LocalClock { offset, drift }) => {
            format!("clock.{}.{}.{drift}", p.0, offset / 1000)
        }
        Action::Cut(from, to) => format!("cut.{}-{}", from.0, to.0),
        Action::Heal(from, to) => format!("heal.{}-{}", from.0, to.0),
        Action::Split(group) => {
            let group: Vec<String> = group.iter().map(|p| p.0.to_string()).collect();
            format!("split.{}", group.join("-"))
        }
        Action::HealAll => "join".to_owned(),
        Action::SetLink(link, LinkQuality { loss, duplicate, reorder }) => {
            format!("link.{}.{loss}.{duplicate}.{reorder}", show_links(*link))
        }
        Action::Slow(link, by) => format!("slow.{}.{}", show_links(*link), by.0 / 1000),
        Action::SetSchedule(schedule) => format!("schedule.{schedule}"),
        Action::SetCrashSemantics(semantics) => format!("crashes.{semantics}"),
        Action::Turn(group, conduct) => {
            let group: Vec<String> = group.iter().map(|p| p.0.to_string()).collect();
            format!("turn.{}.{conduct}", group.join("-"))
        }
        Action::Forge(id, field, value) => format!("forge.{id}.{field}.{value}"),
        Action::Replay(id, to) => format!("replay.{id}.{}", to.0),
        Action::Mute(p) => format!("mute.{}", p.0),
        Action::Deafen(p) => format!("deafen.{}", p.0),
        Action::SetFailures(p, model) => format!("fails.{}.{}", p.0, model.name()),
    }
}

/// The text of a link, or of all links.
fn show_links(link: Option<(ProcessId, ProcessId)>) -> String {
    match link {
        Some((from, to)) => format!("{}-{}", from.0, to.0),
        None => "all".to_owned(),
    }
}

/// Parses an action.
pub(super) fn read(text: &str) -> Result<Action<String>, BadIntervention> {
    let (verb, rest) = text.split_once('.').unwrap_or((text, ""));
    let known = VERBS.iter().find(|(_, known, _)| *known == verb);
    let (.., form) = *known.ok_or_else(|| BadIntervention::Verb(clip(verb)))?;
    action(verb, rest).ok_or_else(|| BadIntervention::Form { text: clip(text), form })
}

fn action(verb: &str, rest: &str) -> Option<Action<String>> {
    let parts: Vec<&str> = if rest.is_empty() { Vec::new() } else { rest.split('.').collect() };
    let only = || if parts.len() == 1 { Some(parts[0]) } else { None };
    Some(match verb {
        "crash" => Action::Crash(process(only()?)?),
        "pause" => Action::Pause(process(only()?)?),
        "resume" => Action::Resume(process(only()?)?),
        "crashduring" => match parts[..] {
            [p, after] => Action::CrashDuring(process(p)?, after.parse().ok()?),
            _ => return None,
        },
        "recover" => match parts[..] {
            [p] => Action::Recover(process(p)?, None),
            [p, "stable"] => Action::Recover(process(p)?, Some(Memory::Stable)),
            [p, "nothing"] => Action::Recover(process(p)?, Some(Memory::Nothing)),
            _ => return None,
        },
        "drop" => Action::Drop(message(rest)?),
        "dup" => Action::Duplicate(message(rest)?),
        "next" => Action::Deliver(message(rest)?),
        "hold" => Action::Hold(message(rest)?),
        "release" => Action::Release(message(rest)?),
        "delay" | "hurry" => {
            let (id, by) = rest.rsplit_once('.')?;
            let (id, by) = (message(id)?, span(by)?);
            if verb == "delay" { Action::Delay(id, by) } else { Action::Hurry(id, by) }
        }
        "fire" => {
            let (process, nth) = pair(only()?)?;
            Action::Fire(TimerId { process, nth })
        }
        "choose" => match parts[..] {
            [p, option] => Action::Choose(process(p)?, option.parse().ok()?),
            _ => return None,
        },
        "ask" => {
            let (p, input) = rest.split_once('.')?;
            let plain = |c: char| c.is_ascii_alphanumeric() || c == '.' || c == '-';
            let fits = (1..=64).contains(&input.len()) && input.chars().all(plain);
            Action::Input(process(p)?, fits.then(|| input.to_owned())?)
        }
        "move" => match parts[..] {
            [p, x, y] => {
                Action::Move(process(p)?, Place { x: x.parse().ok()?, y: y.parse().ok()? })
            }
            _ => return None,
        },
        "clock" => match parts[..] {
            [p, offset, drift] => {
                let offset = i64::from(offset.parse::<i32>().ok()?) * 1000;
                Action::SetClock(process(p)?, LocalClock { offset, drift: drift.parse().ok()? })
            }
            _ => return None,
        },
        "cut" => {
            let (from, to) = pair(only()?)?;
            Action::Cut(from, ProcessId(to))
        }
        "heal" => {
            let (from, to) = pair(only()?)?;
            Action::Heal(from, ProcessId(to))
        }
        "split" => Action::Split(processes(only()?)?),
        "join" => match parts[..] {
            [] => Action::HealAll,
            _ => return None,
        },
        "link" => match parts[..] {
            [link, loss, duplicate, reorder] => {
                let (loss, duplicate) = (loss.parse().ok()?, duplicate.parse().ok()?);
                let reorder = reorder.parse().ok()?;
                Action::SetLink(links(link)?, LinkQuality { loss, duplicate, reorder })
            }
            _ => return None,
        },
        "slow" => match parts[..] {
            [link, by] => Action::Slow(links(link)?, span(by)?),
            _ => return None,
        },
        "schedule" => Action::SetSchedule(read_schedule(rest)?),
        "crashes" => Action::SetCrashSemantics(read_crashes(rest)?),
        "turn" => match parts[..] {
            [group, conduct] => Action::Turn(processes(group)?, word(conduct)?),
            _ => return None,
        },
        "forge" => {
            let (rest, value) = rest.rsplit_once('.')?;
            let (id, field) = rest.rsplit_once('.')?;
            Action::Forge(message(id)?, word(field)?, value.parse().ok()?)
        }
        "fails" => match parts[..] {
            [p, model] => {
                let model = FailureModel::ALL.into_iter().find(|it| it.name() == model)?;
                Action::SetFailures(process(p)?, model)
            }
            _ => return None,
        },
        "mute" => Action::Mute(process(only()?)?),
        "deafen" => Action::Deafen(process(only()?)?),
        "replay" => {
            let (id, to) = rest.rsplit_once('.')?;
            Action::Replay(message(id)?, process(to)?)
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

/// Parses a link or `all`, for which the inner value is `None`.
fn links(text: &str) -> Option<Option<(ProcessId, ProcessId)>> {
    match text {
        "all" => Some(None),
        link => pair(link).map(|(from, to)| Some((from, ProcessId(to)))),
    }
}

/// Parses a duration in milliseconds.
fn span(text: &str) -> Option<Time> {
    text.parse().ok().filter(|&by: &u64| by <= MAX_DELAY).map(Time::millis)
}

fn message(text: &str) -> Option<MessageId> {
    let (name, copy) = match text.split_once('.') {
        Some((name, copy)) => (name, copy.parse().ok().filter(|&copy| copy > 0)?),
        None => (text, 0),
    };
    let (from, nth) = pair(name)?;
    Some(MessageId { from, nth, copy })
}

/// Parses a timing model.
pub(super) fn read_schedule(text: &str) -> Option<Schedule> {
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
pub(super) fn read_crashes(text: &str) -> Option<CrashSemantics> {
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
            Some("lost") => Keep::Lost,
            Some("kept") => Keep::Kept,
            Some(_) => return None,
        };
    }
    parts.next().is_none().then_some(semantics)
}

/// Crash semantics in a sentence.
pub fn describe_crashes(semantics: CrashSemantics, language: Language) -> String {
    let recovery = match semantics.recovery {
        Recovery::Never => {
            phrase!("crash-stop: a process never comes back", "崩溃-停止：进程不会恢复")
        }
        Recovery::Stable => {
            phrase!("crash-recovery: the disk survives", "崩溃可恢复：磁盘数据还在",)
        }
        Recovery::Amnesia => {
            phrase!("crash-recovery with an empty disk: nothing survives", "崩溃可恢复，但数据全丢")
        }
    };
    let recovery = recovery.say(language);
    let kept = |keep| match keep {
        Keep::Lost => phrase!("lost", "丢失").say(language),
        Keep::Kept => phrase!("kept", "保留").say(language),
    };
    let CrashSemantics { inbound, outbound, timers, .. } = semantics;
    let (inbound, outbound, timers) = (kept(inbound), kept(outbound), kept(timers));
    say!(
        language,
        "{recovery}; messages to it {inbound}, its messages in flight {outbound}, its timers {timers}",
        "{recovery}；发给它的消息{inbound}，它还在途中的消息{outbound}，它的定时器{timers}",
    )
}

/// An intervention in words. `named` gives the names of messages.
pub fn describe<P: Words>(
    protocol: &P,
    action: &Action<<P::Process as Process>::Input>,
    named: &dyn Fn(MessageId) -> String,
    language: Language,
) -> String {
    let message = match action {
        Action::Forge(id, ..) | Action::Replay(id, _) => Some(*id),
        _ => action.message(),
    };
    let message = message.map(named).unwrap_or_default();
    match action {
        Action::Crash(p) => say!(language, "{p} crashes", "{p} 崩溃"),
        Action::CrashDuring(p, 1) => say!(
            language,
            "{p} will crash during its next event, after one action",
            "{p} 将在下一个事件中完成 1 个动作后崩溃",
        ),
        Action::CrashDuring(p, after) => say!(
            language,
            "{p} will crash during its next event, after {after} actions",
            "{p} 将在下一个事件中完成 {after} 个动作后崩溃",
        ),
        Action::Recover(p, None) => say!(language, "{p} comes back", "{p} 恢复运行"),
        Action::Recover(p, Some(Memory::Stable)) => {
            say!(language, "{p} comes back with its disk", "{p} 重启，磁盘数据还在")
        }
        Action::Recover(p, Some(Memory::Nothing)) => {
            say!(language, "{p} comes back with an empty disk", "{p} 重启，数据全丢")
        }
        Action::Pause(p) => say!(language, "{p} is paused", "{p} 暂停"),
        Action::Resume(p) => say!(language, "{p} resumes", "{p} 继续运行"),
        Action::Drop(_) => say!(language, "{message} is dropped", "丢弃 {message}"),
        Action::Duplicate(_) => say!(language, "{message} is duplicated", "复制 {message}"),
        Action::Delay(_, by) => {
            say!(language, "{message} is delayed by {by} ms", "{message}推迟 {by} 毫秒送达")
        }
        Action::Hurry(_, by) => {
            say!(language, "{message} arrives {by} ms earlier", "{message}提前 {by} 毫秒送达")
        }
        Action::Deliver(_) => say!(language, "{message} arrives next", "让 {message}先送达"),
        Action::Hold(_) => say!(language, "{message} is held", "扣住 {message}"),
        Action::Release(_) => say!(language, "{message} is released", "放行 {message}"),
        Action::Fire(id) => {
            let p = id.process;
            say!(language, "{p}'s timer fires now", "{p} 的定时器立即触发")
        }
        Action::Choose(p, option) => protocol.choice(*p, *option, language),
        Action::Input(p, input) => protocol.input(*p, input, language),
        Action::Move(p, _) => say!(language, "{p} moves", "{p} 移动"),
        Action::SetClock(p, clock) => {
            let (offset, drift) = (clock.offset / 1000, clock.drift);
            say!(
                language,
                "{p}'s clock is set {offset} ms ahead, with a drift of {drift} ppm",
                "{p} 的时钟设为快 {offset} 毫秒，漂移 {drift} ppm",
            )
        }
        Action::Cut(a, b) => {
            say!(language, "the link from {a} to {b} is cut", "切断从 {a} 到 {b} 的链路")
        }
        Action::Heal(a, b) => {
            say!(language, "the link from {a} to {b} is healed", "恢复从 {a} 到 {b} 的链路")
        }
        Action::Split(group) => {
            let who = list(language, group);
            say!(language, "{who} cut off from all others", "{who} 与其他进程隔离")
        }
        Action::HealAll => say!(language, "all links are healed", "所有链路恢复"),
        Action::SetLink(link, quality) => {
            let chances = [quality.loss, quality.duplicate, quality.reorder];
            let [loss, duplicate, reorder] = chances.map(percent);
            let which = describe_links(*link, language);
            say!(
                language,
                "{which} loses {loss}%, duplicates {duplicate}% and reorders {reorder}% of its messages",
                "{which}上 {loss}% 的消息丢失，{duplicate}% 重复，{reorder}% 乱序",
            )
        }
        Action::Slow(link, by) => {
            let which = describe_links(*link, language);
            say!(
                language,
                "from now on messages take {by} ms longer over {which}",
                "从现在起，经{which}的消息多用 {by} 毫秒",
            )
        }
        Action::SetSchedule(to) => {
            let to = describe_schedule(*to, language);
            say!(language, "from now on the schedule is {to}", "从现在起，调度方式为{to}")
        }
        Action::SetCrashSemantics(semantics) => {
            let meaning = describe_crashes(*semantics, language);
            say!(language, "from now on {meaning}", "从现在起，{meaning}")
        }
        Action::Turn(group, conduct) => {
            let who = list(language, group);
            match protocol.conduct(conduct) {
                _ if conduct == HONEST => {
                    say!(language, "{who} keeps to the protocol again", "{who} 重新遵守协议",)
                }
                Some(conduct) => {
                    let conduct = conduct.say(language);
                    say!(language, "{who} turns traitor: {conduct}", "{who} 成为叛徒：{conduct}")
                }
                None => say!(language, "{who} is to be {conduct}", "要求 {who} {conduct}"),
            }
        }
        Action::Forge(_, field, value) => {
            let name = protocol.field(field).map_or(field.as_str(), |field| field.say(language));
            let named = protocol.field_options(field).get(*value as usize);
            let value =
                named.map_or_else(|| value.to_string(), |words| words.say(language).to_owned());
            say!(language, "{message} is forged: {name} {value}", "篡改 {message}，{name}：{value}",)
        }
        Action::Mute(p) => {
            say!(language, "all links from {p} are cut", "切断从 {p} 发出的所有链路")
        }
        Action::Deafen(p) => {
            say!(language, "all links to {p} are cut", "切断通往 {p} 的所有链路")
        }
        Action::SetFailures(p, model) => {
            let model = model.title().say(language);
            say!(language, "{p}'s failure model is {model}", "{p} 的故障模型是{model}")
        }
        Action::Replay(_, to) => {
            say!(language, "{message} is sent again, to {to}", "把 {message}再次发给 {to}")
        }
    }
}

/// A link, or all links, in words.
fn describe_links(link: Option<(ProcessId, ProcessId)>, language: Language) -> String {
    match link {
        Some((a, b)) => say!(language, "the link from {a} to {b}", "从 {a} 到 {b} 的链路"),
        None => say!(language, "every link", "所有链路"),
    }
}

/// A timing model in words.
pub fn describe_schedule(schedule: Schedule, language: Language) -> String {
    match schedule {
        Schedule::Timed => say!(language, "timed", "定时"),
        Schedule::Asynchronous => say!(language, "asynchronous", "异步"),
        Schedule::PartiallySynchronous { gst } => say!(
            language,
            "asynchronous until {gst} ms, timed from then on",
            "{gst} 毫秒之前异步，之后定时",
        ),
    }
}
