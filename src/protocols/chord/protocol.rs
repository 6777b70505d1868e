//! Connects Chord's node to the common engine: its configuration, search and lookups.

use super::settings::{
    ABOUT, BUG, BUGS, COPY_LIST, FALLBACK, FINGERS, FIX_FINGERS, LIST, ROUTING, ROUTING_STYLES,
    STABILIZE, lacks_joining_node,
};
use super::{Cx, causes, properties, rules};
use crate::peers::{self, ACK, Overlay, PERIOD, PeerProcess};
use bivalent_engine::check::Monitor;
use bivalent_engine::run::{
    Cause, IdSpace, InputSpec, LazyTrace, ProtocolInfo, ProtocolSettings, Scenario, ScenarioSpec,
    SettingError, Step, Upkeep,
};
use bivalent_engine::sim::{SystemModel, Time};
use bivalent_overlay::Node;
use bivalent_overlay::chord::node::{Bug, ChordNode, Config, Message, Purpose, Task};
use bivalent_overlay::id::Id;
use bivalent_wire::words::Language;
use bivalent_wire::{phrase, say};

impl Overlay for ChordNode {
    const ABOUT: &'static ProtocolInfo = &ABOUT;
    const NODES: u32 = 6;
    const ANSWERS_WHILE_JOINING: bool = false;
    const JOINS_NEED_MAINTENANCE: bool = true;
    const EXPLAINS_STEPS: bool = true;
    const UPKEEP: Option<Upkeep> = Some(Upkeep {
        request: STABILIZE.name,
        property: properties::IDEAL_RING.name,
        table: phrase!("successor list", "后继列表"),
        done: phrase!("ran stabilization", "执行了一轮稳定化"),
        risk: phrase!("break the ring", "使环断开"),
    });
    const TASKS: &'static [(Task, InputSpec)] = &[
        (Task::Stabilize, STABILIZE),
        (Task::CopyList, COPY_LIST),
        (Task::FixFingers, FIX_FINGERS),
    ];
    const MAINTENANCE_KINDS: &'static [&'static str] =
        &["stabilize", "neighbours", "probe", "successors", "notify", "ping", "fix-finger", ACK.0];
    const SCENARIOS: &'static [ScenarioSpec] = crate::shared::content::chord::SCENARIOS;

    fn config(settings: &ProtocolSettings, _: &IdSpace) -> Config {
        Config {
            list: settings.get(&LIST),
            bug: settings.selected_option(&BUG, &BUGS),
            is_recursive: settings.selected_option(&ROUTING, &ROUTING_STYLES),
            falls_back: settings.is_on(&FALLBACK),
            uses_fingers: settings.is_on(&FINGERS),
            retries: true,
            maintains_on_join: false,
            period: Time::millis(settings.get(&PERIOD).into()),
        }
    }

    fn inputs(settings: &ProtocolSettings) -> &'static [InputSpec] {
        let copies_separately = settings.selected_option(&BUG, &BUGS).includes(Bug::LazyList);
        &ABOUT.inputs[..ABOUT.inputs.len() - usize::from(!copies_separately)]
    }

    fn settle(scenario: &mut Scenario, given: &[&str]) -> Result<(), SettingError> {
        let radix = Self::radix(&scenario.settings);
        if given == [BUG.name] && lacks_joining_node(&scenario.settings) {
            peers::add_joining_nodes(scenario, radix, 1)?;
        }
        IdSpace::settle(scenario, given, radix)
    }

    /// Warns if the injected bug cannot have an effect.
    fn warnings(settings: &ProtocolSettings, language: Language) -> Vec<String> {
        Vec::from_iter(lacks_joining_node(settings).then(|| {
            say!(
                language,
                "Within Chord's assumptions, this bug breaks the ring only if a node joins. Add one with Join.",
                "在 Chord 的前提之内，只有节点加入时这个缺陷才会破坏环。请点击“加入”添加一个节点。"
            )
        }))
    }

    fn monitors(_: &ProtocolSettings) -> Vec<Box<dyn Monitor<PeerProcess<Self>>>> {
        properties::monitors()
    }

    fn neighbours(&self, _: Cx<'_>) -> Vec<Node> {
        self.successors().iter().copied().chain(self.predecessor()).collect()
    }

    fn system_model(_: &peers::Setup<Self>) -> SystemModel {
        peers::crash_stop(2, 4)
    }

    fn is_searched(task: Task) -> bool {
        task != Task::FixFingers
    }

    fn is_handover(message: &Message) -> bool {
        matches!(message, Message::Leave(..))
    }

    fn rules(step: &Step<'_, PeerProcess<Self>>, _: &PeerProcess<Self>) -> Vec<&'static str> {
        rules::of_step(step)
    }

    fn lookup_key(message: &Message) -> Option<Id> {
        let (Message::Find(lookup) | Message::Confirm(lookup)) = message else { return None };
        (lookup.purpose == Purpose::User).then_some(lookup.key)
    }

    fn lookup_origin(message: &Message) -> Option<Node> {
        message.lookup().map(|lookup| lookup.origin)
    }

    fn served_key(message: &Message) -> Option<Id> {
        message.lookup().filter(|lookup| lookup.purpose == Purpose::User).map(|lookup| lookup.key)
    }

    fn find_cause(trace: LazyTrace<'_, PeerProcess<Self>>, language: Language) -> Option<Cause> {
        causes::find(&trace(), language)
    }
}
