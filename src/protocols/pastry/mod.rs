//! Pastry (Rowstron and Druschel, Middleware 2001) on the common engine.
//!
//! A key belongs to the numerically closest node. Identifiers are written in base `2^b`.
//!
//! 1. If the leaf set covers the key, a lookup moves to the closest leaf. Otherwise it moves to the
//!    routing table entry that shares one more digit with the key.
//! 2. A join request is routed to the new node's identifier. The new node takes a row from each node on
//!    the route, and the leaf set of the last.
//! 3. The new node probes its leaves, gets a lease from both ring neighbours, and is then *ready*.
//!
//! The default join is LuPastry's, in which a ready node admits one new node at a time. Azmy, Merz and
//! Weidenbach (ABZ 2016) proved correct delivery for it, for joins without failures. The earlier joins
//! are injected bugs. The node's rules are in [`bivalent_overlay::pastry::node`].

mod causes;
mod choice;
mod claims;
mod convergence;
mod join;
mod properties;
#[cfg(test)]
mod tests;
mod text;
mod view;

use crate::peers::{
    self, ATTEMPTS, GET, JOIN, JOIN_VIA, LEAVE, LOOKUP, Overlay, OverlayProtocol, PERIOD, PUT,
    PeerProcess, ROUND, TIMEOUT, UPKEEP, World,
};
use bivalent_engine::check::Monitor;
use bivalent_engine::run::{
    Cause, EnumOption, IdSpace, InputSpec, Parameter, ProcessSummary, ProtocolInfo,
    ProtocolSettings, Scenario, ScenarioSpec, SettingError, Step, Trace, option_names,
};
use bivalent_engine::sim::{CrashModel, SystemModel, Time, TimerRole};
use bivalent_overlay::Node;
use bivalent_overlay::id::Id;
use bivalent_overlay::pastry::node::{Cx, JoinTimer, Message, PastryNode, Task};
use bivalent_overlay::pastry::{JoinMode, JoinProtocol, Settings, Variant};
use bivalent_wire::identifiers::PeerView;
use bivalent_wire::routing::{JoinView, RoutingChoice};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{MessageLabel, phrase, say};

pub type Pastry = OverlayProtocol<PastryNode>;
#[allow(non_upper_case_globals, reason = "the registry names type and value alike")]
pub const Pastry: Pastry = OverlayProtocol::NEW;

/// The join timeout, in request timeouts.
const JOIN_TIMEOUTS: u64 = 20;

const BUGS: [EnumOption<(JoinProtocol, Variant)>; 7] = [
    (
        (JoinProtocol::OneAtATime, Variant::Sound),
        "none",
        phrase!("none, with LuPastry's join", "无，采用 LuPastry 的加入协议"),
    ),
    (
        (JoinProtocol::Announce, Variant::Sound),
        "announce",
        phrase!("a new node is ready before others know it", "其他节点还不知道新节点，它就已就绪"),
    ),
    (
        (JoinProtocol::Timestamps, Variant::Sound),
        "timestamps",
        phrase!(
            "a new node is ready once its announcements are acknowledged",
            "新节点的通告得到确认后即就绪"
        ),
    ),
    (
        (JoinProtocol::Probes, Variant::Sound),
        "probes",
        phrase!("a new node is ready once its probes are answered", "新节点的探测得到应答后即就绪"),
    ),
    (
        (JoinProtocol::Leases, Variant::Sound),
        "leases",
        phrase!(
            "leases are used, but a node admits several new nodes at once",
            "使用租约，但一个节点同时接纳多个新节点"
        ),
    ),
    (
        (JoinProtocol::OneAtATime, Variant::LeafSetOnALine),
        "leaf-set-on-a-line",
        phrase!("the leaf set does not wrap around the ring", "把叶集当成直线，而不是环"),
    ),
    (
        (JoinProtocol::OneAtATime, Variant::NoRareCase),
        "no-rare-case",
        phrase!("a lookup ends at an empty routing table entry", "路由表中有空缺时，查找就此结束"),
    ),
];

const BUG: Parameter = Parameter::new_bug_choice(&option_names(BUGS));

const BITS: Parameter = IdSpace::bits_parameter(8);

const B: Parameter = Parameter::new_number(
    "b",
    phrase!("b (bits per digit)", "b（每位数字的比特数）"),
    phrase!(
        "Identifiers and keys are written in base 2^b, and the routing table has 2^b columns.",
        "标识符和键用 2^b 进制书写，路由表有 2^b 列。"
    ),
    (1, 4),
    2,
);

const L: Parameter = Parameter::new_number(
    "l",
    phrase!("|L| (leaf set)", "|L|（叶集大小）"),
    phrase!(
        "The number of adjacent nodes on the ring that a node knows, half on each side.",
        "节点在环上认识的相邻节点数，两侧各占一半。"
    ),
    (2, 16),
    4,
);

const M: Parameter = Parameter::new_number(
    "m",
    phrase!("|M| (neighbourhood set)", "|M|（邻居集大小）"),
    phrase!(
        "The number of nearest nodes in the plane that a node knows.",
        "节点认识的、平面上离它最近的节点数。"
    ),
    (0, 16),
    0,
);

const KEEP_ALIVE: InputSpec =
    peers::request("keep-alive", phrase!("send keep-alives", "发送保活消息"));
const REFRESH: InputSpec =
    peers::request("refresh", phrase!("look for nearer entries", "寻找更近的表项"));

pub const ABOUT: ProtocolInfo = ProtocolInfo {
    name: "pastry",
    title: phrase!("Pastry", "Pastry"),
    summary: phrase!(
        "Each hop matches one more digit of the key, and the leaf set finds the numerically closest node.",
        "每一跳多匹配键的一位，最后由叶集找到数值上最接近的节点。",
    ),
    paper: "Rowstron, Druschel, Pastry, Middleware 2001; Azmy, Merz, Weidenbach, A Rigorous \
        Correctness Proof for Pastry, ABZ 2016",
    parameters: &[
        BITS,
        IdSpace::IDS,
        IdSpace::JOINS,
        IdSpace::KEYS,
        B,
        L,
        M,
        UPKEEP,
        PERIOD,
        TIMEOUT,
        ATTEMPTS,
        BUG,
    ],
    inputs: &[LOOKUP, PUT, GET, KEEP_ALIVE, REFRESH, ROUND, JOIN, JOIN_VIA, LEAVE],
    kinds: text::KINDS,
    is_store: false,
    presentation: peers::PRESENTATION,
    lesson: Some("dht"),
    milestone: None,
};

/// Makes identifiers a whole number of digits wide, unless the user has chosen another width.
fn align_bits(scenario: &mut Scenario, given: &[&str]) -> Result<(), SettingError> {
    let (bits, b) = (scenario.settings.get(&BITS), scenario.settings.get(&B));
    if bits.is_multiple_of(b) {
        return Ok(());
    }
    if given.contains(&"bits") {
        return Err(SettingError::BreaksRule {
            name: "bits",
            en: format!(
                "identifiers consist of whole digits, so bits must be a multiple of b = {b}"
            ),
            zh: format!("标识符由完整的数位组成，所以位数必须是 b = {b} 的倍数"),
        });
    }
    let aligned = bits.next_multiple_of(b).min(u32::BITS / b * b);
    scenario.settings.set("bits", &aligned.to_string())?;
    Ok(())
}

/// Returns the number of concurrent joins that the injected bug needs.
fn joins_needed(settings: &ProtocolSettings) -> u32 {
    match settings.selected_option(&BUG, &BUGS).0 {
        JoinProtocol::OneAtATime => 0,
        JoinProtocol::Announce => 1,
        JoinProtocol::Timestamps | JoinProtocol::Probes => 2,
        JoinProtocol::Leases => 3,
    }
}

fn join_count(settings: &ProtocolSettings) -> u32 {
    settings.text_value(&IdSpace::JOINS).split_terminator(',').count() as u32
}

impl Overlay for PastryNode {
    const ABOUT: &'static ProtocolInfo = &ABOUT;
    const NODES: u32 = 8;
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

    fn implied_settings(parameter: &str, value: &str) -> &'static [(&'static str, &'static str)] {
        match (parameter, value) {
            ("bug", "timestamps" | "probes" | "leases" | "no-rare-case") => &[("l", "2")],
            _ => &[],
        }
    }

    fn warnings(settings: &ProtocolSettings, language: Language) -> Vec<String> {
        let mut warnings = Vec::new();
        let needed = joins_needed(settings);
        if join_count(settings) < needed {
            warnings.push(match needed {
                1 => say!(
                    language,
                    "This bug has an effect only when a node joins. Add one with Join.",
                    "只有节点加入时，这个缺陷才起作用。请点击“加入”添加一个节点。"
                ),
                _ => say!(
                    language,
                    "This bug has an effect only when {needed} nodes join the same gap at once. Add joining nodes in the settings.",
                    "只有 {needed} 个节点同时加入同一个间隔时，这个缺陷才起作用。请在设置中添加待加入的节点。"
                ),
            });
        }
        if settings.get(&L) % 2 == 1 {
            let even = settings.get(&L) - 1;
            warnings.push(say!(
                language,
                "A leaf set has two equal sides, so its size is {even}.",
                "叶集两侧大小相同，所以它的大小取 {even}。"
            ));
        }
        warnings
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

    fn find_cause<'a>(
        trace: impl FnOnce() -> Trace<'a, PeerProcess<Self>>,
        language: Language,
    ) -> Option<Cause> {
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

    fn timer_title(_: JoinTimer) -> Phrase {
        phrase!("join timeout", "加入超时")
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

    fn summary(&self, _: Cx<'_>, language: Language) -> ProcessSummary {
        view::summary(self, language)
    }

    fn view(
        &self,
        cx: Cx<'_>,
        world: &World<'_, Self>,
        key: Option<Id>,
        language: Language,
    ) -> PeerView {
        view::node(self, cx, world, key, language)
    }

    fn digit_bits(config: &Settings) -> Option<u32> {
        Some(config.bits)
    }

    fn explain_hop(
        &self,
        cx: Cx<'_>,
        world: &World<'_, Self>,
        key: Id,
        to: Node,
        language: Language,
    ) -> Option<RoutingChoice> {
        choice::explain(self, cx, &world.setup.space, (key, to), language)
    }

    fn joiner(message: &Message) -> Option<Node> {
        match message {
            Message::Join { joiner, .. } => Some(*joiner),
            Message::Rejoin(request) => Some(request.joiner),
            _ => None,
        }
    }

    fn routed_join<'a>(
        steps: impl FnOnce() -> Vec<Step<'a, PeerProcess<Self>>>,
        world: &World<'_, Self>,
        language: Language,
    ) -> Option<JoinView> {
        join::view(&steps(), world, language)
    }

    fn kind_of(message: &Message) -> usize {
        text::kind_of(message)
    }

    fn describe_message(message: &Message, language: Language) -> String {
        text::describe(message, language)
    }

    fn message_label(message: &Message, language: Language) -> MessageLabel {
        MessageLabel { detail: text::detail(message, language), ..MessageLabel::default() }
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
