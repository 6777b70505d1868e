//! Connects Pastry's node to the common engine: its configuration, search and lookups.

use super::settings::{
    self, ABOUT, B, BUG, BUGS, KEEP_ALIVE, L, M, REFRESH, align_bits, join_count, joins_needed,
};
use super::{causes, join, properties, rules, text};
use crate::peers::{self, Overlay, PERIOD, PeerProcess, TIMEOUT, World};
use bivalent_engine::check::Monitor;
use bivalent_engine::run::{
    Cause, IdSpace, InputSpec, LazyTrace, ProtocolInfo, ProtocolSettings, Scenario, ScenarioSpec,
    SettingError, Step, Upkeep,
};
use bivalent_engine::sim::{CrashModel, SystemModel, Time, TimerRole};
use bivalent_overlay::Node;
use bivalent_overlay::id::Id;
use bivalent_overlay::pastry::node::{Cx, JoinRequest, JoinTimer, Message, PastryNode, Task};
use bivalent_overlay::pastry::{JoinMode, Settings};
use bivalent_wire::overlays::routing::JoinView;
use bivalent_wire::phrase;
use bivalent_wire::words::Language;

/// The join timeout, in request timeouts.
const JOIN_TIMEOUTS: u64 = 20;

impl Overlay for PastryNode {
    const ABOUT: &'static ProtocolInfo = &ABOUT;
    const NODES: u32 = 8;
    const EXPLAINS_STEPS: bool = true;
    const UPKEEP: Option<Upkeep> = Some(Upkeep {
        request: KEEP_ALIVE.name,
        property: properties::LEAF_SETS.name,
        table: phrase!("leaf set", "叶集"),
        done: phrase!("sent keep-alives", "发送了保活消息"),
        risk: phrase!("split the ring permanently", "永久分裂成两个环"),
    });
    const TASKS: &'static [(Task, InputSpec)] =
        &[(Task::KeepAlive, KEEP_ALIVE), (Task::Refresh, REFRESH)];
    const MAINTENANCE_KINDS: &'static [&'static str] = text::MAINTENANCE_KINDS;
    const SCENARIOS: &'static [ScenarioSpec] = crate::shared::content::pastry::SCENARIOS;

    fn radix(settings: &ProtocolSettings) -> u32 {
        1 << settings.get(&B)
    }

    fn settle(scenario: &mut Scenario, given: &[&str]) -> Result<(), SettingError> {
        align_bits(scenario, given)?;
        let (radix, needed) = (Self::radix(&scenario.settings), joins_needed(&scenario.settings));
        let missing = needed.saturating_sub(join_count(&scenario.settings));
        if given == [BUG.name] && missing > 0 {
            peers::add_joining_nodes(scenario, radix, missing)?;
        }
        IdSpace::settle(scenario, given, radix)?;
        // That widens the identifiers if there are too few.
        align_bits(scenario, given)
    }

    fn config(settings: &ProtocolSettings, _: &IdSpace) -> Settings {
        let (protocol, variant) = settings.selected_option(&BUG, &BUGS);
        let config = Settings {
            bits: settings.get(&B),
            leaves: settings.get(&L),
            neighbours: settings.get(&M),
            protocol,
            join: JoinMode::SingleLevel,
            keep_alive: Time::millis(settings.get(&PERIOD).into()),
            refreshes: true,
            join_timeout: Time::millis(u64::from(settings.get(&TIMEOUT)) * JOIN_TIMEOUTS),
            variant,
            ..Settings::default()
        };
        config.clamped()
    }

    fn warnings(settings: &ProtocolSettings, language: Language) -> Vec<String> {
        settings::warnings(settings, language)
    }

    fn monitors(_: &ProtocolSettings) -> Vec<Box<dyn Monitor<PeerProcess<Self>>>> {
        properties::monitors()
    }

    fn neighbours(&self, _: Cx<'_>) -> Vec<Node> {
        self.tables().leaves().collect()
    }

    fn contact_rank(cx: Cx<'_>, contact: Node) -> u128 {
        cx.distance(contact).into()
    }

    fn find_cause(trace: LazyTrace<'_, PeerProcess<Self>>, language: Language) -> Option<Cause> {
        causes::find(&trace(), language)
    }

    /// Joins, and one crash with a restart. A joining node's requests detect the crash. Without
    /// joining nodes, a round of keep-alives does.
    fn system_model(setup: &peers::Setup<Self>) -> SystemModel {
        let rounds = u8::from(setup.space.members == setup.count());
        // Pastry tolerates fewer than |L|/2 adjacent failures.
        let crashes = Some(CrashModel { max: u8::from(setup.config.leaves > 2), recovers: true });
        SystemModel { crashes, ..peers::crash_stop(0, rounds) }
    }

    fn is_searched(task: Task) -> bool {
        task == Task::KeepAlive
    }

    /// A search does not retry a join, because each attempt has a new number.
    fn timer_role(_: JoinTimer) -> TimerRole {
        TimerRole::Irrelevant
    }

    /// A node that has granted a lease keeps the new leaf. Requests of concurrent joins wait for
    /// the lease request, so that a search without crashes has few more states.
    fn is_repeated_after(&self, request: &Message, _: Node, news: &Message) -> bool {
        match news {
            Message::LeaseRequest { .. } => true,
            Message::Probe(_) => !matches!(
                request,
                Message::Join { .. }
                    | Message::Rejoin(_)
                    | Message::Probe(_)
                    | Message::LeaseRequest { .. }
            ),
            _ => false,
        }
    }

    fn is_handover(message: &Message) -> bool {
        matches!(message, Message::Leave(_))
    }

    fn positions_changed(&mut self, cx: Cx<'_>) {
        self.remeasure(cx);
    }

    fn digit_bits(config: &Settings) -> Option<u32> {
        Some(config.bits)
    }

    fn joiner(message: &Message) -> Option<Node> {
        JoinRequest::of(message).map(|request| request.joiner)
    }

    fn routed_join<'a>(
        steps: impl FnOnce() -> Vec<Step<'a, PeerProcess<Self>>>,
        world: &World<'_, Self>,
        language: Language,
    ) -> Option<JoinView> {
        join::view(&steps(), world, language)
    }

    fn rules(step: &Step<'_, PeerProcess<Self>>, process: &PeerProcess<Self>) -> Vec<&'static str> {
        rules::of_step(step, process)
    }

    fn lookup_key(message: &Message) -> Option<Id> {
        if let Message::Lookup(trace) = message { Some(trace.key) } else { None }
    }

    fn lookup_origin(message: &Message) -> Option<Node> {
        if let Message::Lookup(trace) = message { trace.path.first().copied() } else { None }
    }

    fn defers_lookup(&self, key: Id) -> bool {
        self.deferred().iter().any(|(_, message)| Self::lookup_key(message) == Some(key))
    }

    fn owner_rank(key: Id, node: Id) -> (u128, u128) {
        key.closeness(node)
    }
}
