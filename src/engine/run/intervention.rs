//! Descriptions of injected faults and other user actions.

use super::presentation::ProtocolText;
use crate::sim::{
    Action, CrashRetention, CrashSemantics, HONEST_BEHAVIOUR, MessageId, Process, ProcessId,
    RecoveredState, Recovery, Schedule,
};
use bivalent_wire::words::{Language, agreeing, duration, list, percent};
use bivalent_wire::{phrase, say};

/// Describes crash semantics in a sentence.
pub fn describe_crashes(semantics: CrashSemantics, language: Language) -> String {
    let recovery = match semantics.recovery {
        Recovery::Never => {
            phrase!("crash-stop: a process never restarts", "崩溃-停止：进程不会重启")
        }
        Recovery::Stable => {
            phrase!("crash-recovery: the disk survives", "崩溃-恢复：磁盘数据保留",)
        }
        Recovery::Amnesia => {
            phrase!(
                "crash-recovery with amnesia: all state is lost",
                "崩溃-恢复（健忘）：数据全部丢失"
            )
        }
    };
    let recovery = recovery.say(language);
    let kept = |keep| match keep {
        CrashRetention::Lost => phrase!("lost", "丢失").say(language),
        CrashRetention::Kept => phrase!("kept", "保留").say(language),
    };
    let CrashSemantics { inbound, outbound, timers, .. } = semantics;
    let [inbound, outbound, timers] = [inbound, outbound, timers].map(kept);
    say!(
        language,
        "{recovery}; messages to it {inbound}, its messages in flight {outbound}, its timers {timers}",
        "{recovery}；发给它的消息{inbound}，它还在途中的消息{outbound}，它的定时器{timers}",
    )
}

/// Describes an injected fault or other user action. `named` supplies the display names of
/// messages.
pub fn describe_action<P: ProtocolText>(
    protocol: &P,
    action: &Action<<P::Process as Process>::Input>,
    named: &dyn Fn(MessageId) -> String,
    language: Language,
) -> String {
    let message = match action {
        Action::Forge(id, ..) | Action::Replay(id, _) => Some(*id),
        _ => action.affected_message(),
    };
    let message = message.map_or_default(named);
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
        Action::CrashDuringRestart(p, 1) => say!(
            language,
            "{p} will crash again during its restart, after one action",
            "{p} 将在重启时完成 1 个动作后再次崩溃",
        ),
        Action::CrashDuringRestart(p, after) => say!(
            language,
            "{p} will crash again during its restart, after {after} actions",
            "{p} 将在重启时完成 {after} 个动作后再次崩溃",
        ),
        Action::Recover(p, None) => say!(language, "{p} restarts", "{p} 重启"),
        Action::Recover(p, Some(RecoveredState::Stable)) => {
            say!(language, "{p} restarts with its disk", "{p} 重启，磁盘数据保留")
        }
        Action::Recover(p, Some(RecoveredState::Nothing)) => {
            say!(language, "{p} restarts with an empty disk", "{p} 重启，磁盘数据丢失")
        }
        Action::Pause(p) => say!(language, "{p} is paused", "{p} 暂停"),
        Action::Resume(p) => say!(language, "{p} resumes", "{p} 继续运行"),
        Action::Drop(_) => say!(language, "{message} is dropped", "丢弃 {message}"),
        Action::Duplicate(_) => say!(language, "{message} is duplicated", "复制 {message}"),
        Action::Delay(_, by) => {
            let by = duration(by.0, language);
            say!(language, "{message} is delayed by {by}", "{message}推迟 {by}送达")
        }
        Action::Hurry(_, by) => {
            let by = duration(by.0, language);
            say!(language, "{message} arrives {by} earlier", "{message}提前 {by}送达")
        }
        Action::Deliver(_) => say!(language, "{message} arrives next", "让 {message}先送达"),
        Action::Hold(_) => say!(language, "{message} is held", "挂起 {message}"),
        Action::Release(_) => say!(language, "{message} is released", "放行 {message}"),
        Action::Fire(id) => {
            let p = id.process;
            say!(language, "{p}'s timer fires now", "{p} 的定时器立即触发")
        }
        Action::Choose(p, option) => protocol.describe_choice(*p, *option, language),
        Action::Input(p, input) => protocol.describe_input(*p, input, language),
        Action::Move(p, _) => say!(language, "{p} moves", "{p} 移动"),
        Action::SetClock(p, clock) => {
            let offset = clock.offset / 1000;
            let drift = clock.drift;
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
        Action::Partition(group) => {
            let (who, is) = (list(language, group), agreeing(group.len() as u32, "is", "are"));
            say!(language, "{who} {is} cut off from the others", "{who} 与其他进程失去联系")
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
            let (which, by) = (describe_links(*link, language), duration(by.0, language));
            say!(
                language,
                "from now on messages take {by} longer over {which}",
                "从现在起，经{which}的消息多用 {by}",
            )
        }
        Action::Lag(p, by) if by.0 == 0 => {
            say!(language, "{p} is no longer slow", "{p} 恢复正常速度")
        }
        Action::Lag(p, by) => {
            let by = duration(by.0, language);
            say!(
                language,
                "{p} becomes slow: its messages take {by} longer",
                "{p} 变慢：收发的消息多用 {by}",
            )
        }
        Action::Wait(time) => {
            let time = duration(time.0, language);
            say!(language, "a time of {time} passes", "经过 {time}")
        }
        Action::SetSchedule(Schedule::Timed) => {
            say!(language, "from now on, messages are timely", "从现在起，消息都能及时送达")
        }
        Action::SetSchedule(to) => {
            let to = describe_schedule(*to, language);
            say!(language, "from now on the schedule is {to}", "从现在起，调度方式为{to}")
        }
        Action::SetCrashSemantics(semantics) => {
            let meaning = describe_crashes(*semantics, language);
            say!(language, "from now on {meaning}", "从现在起，{meaning}")
        }
        Action::SetBehaviour(group, behaviour) => {
            describe_behaviour(protocol, group, behaviour, language)
        }
        Action::Forge(_, field, value) => {
            let name =
                protocol.field_title(field).map_or(field.as_str(), |field| field.say(language));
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
        Action::Send(from, to, text) => {
            say!(
                language,
                "{from} makes up the message “{text}” to {to}",
                "{from} 伪造发给 {to} 的消息“{text}”"
            )
        }
        Action::Replay(_, to) => {
            say!(language, "{message} is replayed to {to}", "把 {message}重放给 {to}")
        }
    }
}

/// Says that the processes of `group` turn Byzantine, or honest again.
fn describe_behaviour(
    protocol: &impl ProtocolText,
    group: &[ProcessId],
    behaviour: &str,
    language: Language,
) -> String {
    let who = list(language, group);
    let (follows, becomes, is) =
        if group.len() == 1 { ("follows", "becomes", "is") } else { ("follow", "become", "are") };
    if behaviour == HONEST_BEHAVIOUR {
        return say!(language, "{who} {follows} the protocol again", "{who} 重新遵守协议");
    }

    let Some(title) = protocol.behaviour_title(behaviour) else {
        return say!(language, "{who} {is} set to {behaviour}", "要求 {who} {behaviour}");
    };
    let title = title.say(language);
    // A title is a name, which need not agree with the subject.
    say!(language, "{who} {becomes} Byzantine (“{title}”)", "{who} 成为拜占庭节点（{title}）")
}

/// Describes a network link, or all links.
fn describe_links(link: Option<(ProcessId, ProcessId)>, language: Language) -> String {
    match link {
        Some((a, b)) => say!(language, "the link from {a} to {b}", "从 {a} 到 {b} 的链路"),
        None => say!(language, "every link", "所有链路"),
    }
}

/// Describes a timing model.
pub fn describe_schedule(schedule: Schedule, language: Language) -> String {
    match schedule {
        Schedule::Timed => say!(language, "timed", "定时"),
        Schedule::Asynchronous => say!(language, "asynchronous", "异步"),
        Schedule::PartiallySynchronous { gst } => {
            let gst = duration(gst.0, language);
            say!(
                language,
                "asynchronous until {gst}, timed from then on",
                "{gst}之前异步，之后定时"
            )
        }
    }
}
