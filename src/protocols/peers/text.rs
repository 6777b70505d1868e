//! The texts that all small overlays share.

use super::{
    ACK, Argument, Body, GET, Input, Message, Output, Overlay, OverlayProtocol, OverlayText, PUT,
    PeerProcess, PeerTransition, ROUND, Reason, Scene, Timer, World, key_list, key_ref, name,
    steps,
};
use bivalent_engine::run::{
    Cause, Explanation, Goal, LazyTrace, OverlayQueries, ProcessSummary, ProtocolSettings,
    ProtocolText, Purpose, Scenario, StateEntry, Step, Transition, Trigger, Voice,
};
use bivalent_engine::sim::{GlobalState, ProcessId};
use bivalent_overlay::peer::LookupTrace;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{EventLabel, MessageLabel, RoleKind, phrase, say};

const STATUS: Phrase = phrase!("status", "状态");

fn task_title<P: Overlay>(task: P::Task) -> Phrase {
    P::TASKS.iter().find(|(other, _)| *other == task).map_or(ROUND.title, |(_, spec)| spec.title)
}

fn describe_lookup(trace: &LookupTrace, language: Language) -> String {
    let key = key_ref(trace.key);
    let path: Vec<String> = trace.path.iter().map(|node| name(*node).to_string()).collect();
    let path = path.join(" → ");
    match trace.owner.map(name) {
        Some(owner) => say!(
            language,
            "finds key {key} at {owner}, by the path {path}",
            "查到键 {key} 属于 {owner}，路径为 {path}"
        ),
        None => say!(
            language,
            "fails to find key {key}, after the path {path}",
            "未能查到键 {key}，已走过的路径为 {path}"
        ),
    }
}

impl<P: OverlayText> OverlayProtocol<P> {
    /// Returns the title of a step in which a node takes over, times out, joins or repairs.
    fn milestone(&self, step: &Step<'_, PeerProcess<P>>, language: Language) -> Option<String> {
        let p = step.process;
        let change = step.change.filter(|change| change.before.role != change.after.role);
        let role = change.and_then(|change| change.after.role);
        if let Some(role) = role.filter(|role| role.kind == RoleKind::Leader) {
            return Some(format!("{p} {}", role.entered.say(language)));
        }

        for output in &step.outputs {
            if matches!(output, Output::Timeout(_) | Output::Retry(_) | Output::Joined) {
                return Some(format!("{p} {}", self.describe_output(output, language)?));
            }
        }
        let mut sent = steps::sent(step).into_iter();
        sent.find_map(|(to, message)| P::milestone(p, name(to), message, language))
    }
}

impl<P: OverlayText> ProtocolText for OverlayProtocol<P> {
    fn process_summary(
        &self,
        process: &PeerProcess<P>,
        (): &(),
        _: u32,
        language: Language,
    ) -> ProcessSummary {
        let peer = process.peer();
        let summary = peer.map(|peer| peer.summary(process.context(), language));
        let mut summary = summary.unwrap_or_default();
        let status = match peer {
            None => phrase!("outside", "未加入"),
            Some(peer) if peer.is_member() => phrase!("member", "成员"),
            Some(_) => phrase!("joining", "正在加入"),
        };
        let status = StateEntry::new(STATUS, status.say(language));
        if !process.is_member() {
            summary.highlights = vec![status.clone()];
        }
        if let keys @ [_, ..] = process.store().keys() {
            summary
                .state
                .push(StateEntry::new(phrase!("stores", "存有"), key_list(keys.iter().copied())));
        }
        summary.state.insert(0, status);
        summary
    }

    fn message_label(&self, message: &Message<P::Message>, language: Language) -> MessageLabel {
        match message.body() {
            Some(Body::Peer(body)) => match P::ABOUT.kinds[P::kind_of(body)].0 {
                "ping" | "keep-alive" | "events" => MessageLabel::default().routine(),
                "pong" => MessageLabel::acknowledgement(),
                _ => MessageLabel {
                    detail: P::message_detail(body, language),
                    ..MessageLabel::default()
                },
            },
            Some(Body::Storage(it)) => {
                MessageLabel { detail: Some(it.detail()), ..MessageLabel::default() }
            }
            None => MessageLabel::acknowledgement(),
        }
    }

    fn rules(&self, step: &Step<'_, PeerProcess<P>>, after: &PeerProcess<P>) -> Vec<&'static str> {
        P::rules(step, after)
    }

    fn labels(&self, step: &Step<'_, PeerProcess<P>>, language: Language) -> Vec<EventLabel> {
        if !step.has_effect() {
            return Vec::new();
        }
        vec![EventLabel { milestone: self.milestone(step, language), ..EventLabel::default() }]
    }

    fn explains_steps(&self) -> bool {
        P::EXPLAINS_STEPS
    }

    fn explain_step(&self, transition: &Transition<'_, PeerProcess<P>>) -> Explanation {
        let Transition { step, before, after: process, all, language } = *transition;

        // The event line already has the reason for turning an event down.
        let Some(after) = process.peer().filter(|_| !step.is_ignored && !step.is_rejected) else {
            return Explanation::default();
        };
        if let Trigger::Message(from, Message::Ack(tag)) = step.trigger {
            if process.awaits(from.0, tag.request) {
                return Explanation::because([say!(
                    language,
                    "Its earlier request has reached {from}. It still waits to hear of the later one.",
                    "它先发的请求已送达 {from}，后发的那个还在等待确认。"
                )]);
            }
            return Explanation::because([say!(
                language,
                "Its request has reached {from}, so it stops waiting.",
                "它的请求已送达 {from}，不必再等。"
            )]);
        }

        if matches!(step.trigger, Trigger::Restart) {
            return Explanation::because([say!(
                language,
                "It lost its tables in the crash, so it must join again.",
                "它的路由状态在崩溃时丢失，所以必须重新加入。"
            )]);
        }

        let cx = process.context();
        let mut reasons =
            Vec::from_iter(steps::sent(step).into_iter().find_map(|(to, message)| {
                let key = P::lookup_key(message)?;
                let scene = Scene { cx, world: &World::new(all), language };
                Some(after.explain_hop(&scene, key, to)?.why)
            }));

        // A node that has just entered the overlay has no earlier state.
        let before = before.peer().unwrap_or(after);
        reasons.extend(P::explain_step(&PeerTransition { step, before, after, cx, language }));
        Explanation::because(reasons)
    }

    fn kind_of(&self, message: &Message<P::Message>) -> usize {
        let kind = match message.body() {
            Some(Body::Peer(it)) => return P::kind_of(it),
            Some(Body::Storage(it)) => it.kind(),
            None => ACK.0,
        };
        P::ABOUT.kinds.iter().rposition(|it| it.0 == kind).unwrap_or_default()
    }

    fn describe_message(&self, message: &Message<P::Message>, language: Language) -> String {
        match message.body() {
            Some(Body::Peer(it)) => P::describe_message(it, language),
            Some(Body::Storage(it)) => it.describe(language),
            None => String::new(),
        }
    }

    fn timer_title(&self, timer: Timer<P::Timer, P::Task>) -> Phrase {
        match timer {
            Timer::Timeout(..) => phrase!("request timeout", "请求超时"),
            Timer::Peer(timer) => P::timer_title(timer),
            Timer::Task(task) => task_title::<P>(task),
            Timer::Join => phrase!("join", "加入"),
        }
    }

    fn input_voice(&self, input: &Input<P::Task>) -> Voice {
        if matches!(input, Input::Lookup(_)) { Voice::Active } else { Voice::Passive }
    }

    fn describe_input(&self, p: ProcessId, input: &Input<P::Task>, language: Language) -> String {
        let action = match input {
            Input::Join(None) => say!(language, "join", "加入"),
            Input::Join(Some(contact)) => {
                let contact = name(*contact);
                say!(language, "join through {contact}", "通过 {contact} 加入")
            }
            Input::Leave => say!(language, "leave", "离开"),
            Input::Lookup(key) => {
                return say!(language, "{p} starts a lookup of key {key}", "{p} 开始查找键 {key}");
            }
            Input::Upkeep => ROUND.title.say(language).to_owned(),
            Input::Task(task) => task_title::<P>(*task).say(language).to_owned(),
            Input::Command(verb, Argument::Key(key)) if *verb == PUT.name => {
                say!(language, "put a value under key {key}", "存入键 {key} 的值")
            }
            Input::Command(verb, Argument::Key(key)) if *verb == GET.name => {
                say!(language, "get the value of key {key}", "读取键 {key} 的值")
            }
            Input::Command(verb, argument) => {
                let spec = P::ABOUT.inputs.iter().find(|spec| spec.name == *verb).unwrap_or(&ROUND);
                let title = spec.title.say(language);
                let argument = match *argument {
                    Argument::Key(key) => key.to_string(),
                    Argument::Number(node) if spec.is_process => name(node).to_string(),
                    Argument::Number(number) => number.to_string(),
                };
                match spec.number {
                    Some(_) => say!(language, "{title}: {argument}", "{title}：{argument}"),
                    None => title.to_owned(),
                }
            }
        };
        say!(language, "{p} is asked to {action}", "让 {p} {action}")
    }

    fn describe_output(&self, output: &Output<P::Output>, language: Language) -> Option<String> {
        Some(match output {
            Output::Joined => say!(language, "has joined", "已加入"),
            Output::JoinFailed => {
                say!(language, "fails to join through any contact", "通过任何引导节点都未能加入")
            }
            Output::Left => say!(language, "has left", "已离开"),
            Output::Timeout(node) => {
                let node = name(*node);
                say!(language, "stops waiting for {node}", "不再等待 {node} 的应答")
            }
            Output::Retry(node) => {
                let node = name(*node);
                say!(language, "tries {node} again", "再次尝试联系 {node}")
            }
            Output::Storage(output) => output.describe(language),
            Output::Lookup(trace) => describe_lookup(trace, language),
            Output::Peer(output) => P::describe_output(output, language)?,
        })
    }

    fn overlay(&self) -> Option<&'static dyn OverlayQueries<PeerProcess<P>>> {
        Some(&Self::NEW)
    }

    fn behaviour_title(&self, behaviour: &str) -> Option<Phrase> {
        P::behaviour_title(behaviour)
    }

    fn warnings(&self, settings: &ProtocolSettings, _: u32, language: Language) -> Vec<String> {
        P::warnings(settings, language)
    }

    fn find_cause(
        &self,
        trace: LazyTrace<'_, PeerProcess<P>>,
        language: Language,
    ) -> Option<Cause> {
        P::find_cause(trace, language)
    }

    fn goal(&self, _: &Scenario, state: &dyn GlobalState<Self::Process>) -> Goal {
        let is_timed = state.state_of(name(0)).process.setup.is_timed;
        Goal {
            joins_need_maintenance: P::JOINS_NEED_MAINTENANCE,
            news: P::NEWS,
            upkeep: P::UPKEEP.filter(|_| !is_timed),
            ..Goal::new(Purpose::Lookup).with_request(super::LOOKUP.name)
        }
    }

    fn describe_reason(&self, reason: &Reason, language: Language) -> String {
        reason.0.say(language).to_owned()
    }
}
