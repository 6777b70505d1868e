//! Chord (Stoica, Morris, Karger, Kaashoek and Balakrishnan, SIGCOMM 2001) on the common engine.
//!
//! Nodes and keys share a ring of identifiers, and a key belongs to the first node at or after it.
//! Each node keeps a list of its next successors, its predecessor, and a finger table.
//!
//! 1. A lookup moves to the finger that most closely precedes the key, until the key lies between a
//!    node and its successor.
//! 2. A joining node looks up its own identifier, and copies the list of its predecessor.
//! 3. In `stabilize`, a node copies its successor's list and learns its successor's predecessor. If
//!    that node is closer and answers, it becomes the successor. The node then notifies its successor.
//!
//! The default rules are the corrected ones of Zave, *Reasoning About Identifier Spaces: How to Make
//! Chord Correct* (IEEE TSE 43(12), 2017). The rules of 2001, as Zave reads them, are injected bugs.
//! The node's rules are in [`bivalent_overlay::chord::node`].

mod causes;
mod choice;
mod properties;
#[cfg(test)]
mod tests;
mod view;

use crate::peers::{
    self, ACK, ATTEMPTS, BASE, GET, JOIN, JOIN_VIA, LEAVE, LOOKUP, Overlay, OverlayProtocol,
    PERIOD, PUT, PeerProcess, ROUND, STORAGE_KINDS, TIMEOUT, UPKEEP, World,
};
use bivalent_engine::check::Monitor;
use bivalent_engine::run::{
    Cause, EnumOption, IdSpace, InputSpec, Parameter, ProcessSummary, ProtocolInfo,
    ProtocolSettings, Scenario, ScenarioSpec, SettingError, Trace, option_names,
};
use bivalent_engine::sim::{SystemModel, Time};
use bivalent_overlay::Node;
use bivalent_overlay::chord::node::{Bug, ChordNode, Config, Message, Purpose, Task};
use bivalent_overlay::id::Id;
use bivalent_overlay::peer::Context;
use bivalent_wire::identifiers::PeerView;
use bivalent_wire::property::{AT_LEAST_ONE_RING, CORRECT_DELIVERY, RETRIEVABLE};
use bivalent_wire::routing::RoutingChoice;
use bivalent_wire::words::Language;
use bivalent_wire::{MessageLabel, phrase, say};

pub type Chord = OverlayProtocol<ChordNode>;
#[allow(non_upper_case_globals, reason = "the registry names type and value alike")]
pub const Chord: Chord = OverlayProtocol::NEW;

type Cx<'a> = Context<'a, ChordNode>;

const BUGS: [EnumOption<Bug>; 6] = [
    (Bug::None, "none", phrase!("none, with Zave's corrections", "无，采用 Zave 的修正")),
    (
        Bug::Paper,
        "paper",
        phrase!("ring maintenance as published in 2001", "按 2001 年发表的规则维护环"),
    ),
    (
        Bug::ShortJoin,
        "short-join",
        phrase!(
            "a joining node gets one successor, not a list",
            "新节点只得到一个后继，而不是后继列表"
        ),
    ),
    (
        Bug::Blind,
        "blind",
        phrase!("a closer successor is adopted without a check", "不检查是否在线就采用更近的后继"),
    ),
    (
        Bug::Replaces,
        "replaces",
        phrase!("a closer successor overwrites the old one", "更近的后继覆盖原来的后继"),
    ),
    (
        Bug::LazyList,
        "lazy-list",
        phrase!("stabilize does not copy the successor list", "稳定化时不复制后继列表"),
    ),
];

const BUG: Parameter = Parameter::new_bug_choice(&option_names(BUGS));

const LIST: Parameter = Parameter::new_number(
    "list",
    phrase!("successors", "后继数"),
    phrase!("The length of each node's successor list.", "每个节点的后继列表的长度。"),
    (1, 8),
    2,
);

const FALLBACK: Parameter = Parameter::new_flag(
    "fallback",
    phrase!("fall back on fingers", "用指针表补充后继"),
    phrase!(
        "A node that has lost all its successors takes its nearest finger, or else its predecessor.",
        "节点失去全部后继时，改用最近的指针；没有指针则改用前驱。"
    ),
);

const FINGERS: Parameter = Parameter {
    default: 1,
    ..Parameter::new_flag(
        "fingers",
        phrase!("route by fingers", "按指针表路由"),
        phrase!(
            "Without fingers, a lookup moves from successor to successor.",
            "不用指针表时，查找沿后继逐个前进。"
        ),
    )
};

const ROUTING_STYLES: [EnumOption<bool>; 2] = [
    (true, "recursive", phrase!("recursive", "递归")),
    (false, "iterative", phrase!("iterative", "迭代")),
];

const ROUTING: Parameter = Parameter::new_choice(
    "routing",
    phrase!("lookups", "查找方式"),
    phrase!(
        "Whether each node forwards a lookup, or the origin contacts each node itself.",
        "由各节点依次转发查找，还是由发起者逐个询问。"
    ),
    &option_names(ROUTING_STYLES),
);

const STABILIZE: InputSpec = peers::request("stabilize", phrase!("stabilize", "运行稳定化"));
const FIX_FINGERS: InputSpec = peers::request("fix-fingers", phrase!("fix fingers", "修正指针表"));
const COPY_LIST: InputSpec =
    peers::request("copy-list", phrase!("copy the successor list", "复制后继列表"));

pub const ABOUT: ProtocolInfo = ProtocolInfo {
    name: "chord",
    title: phrase!("Chord", "Chord"),
    summary: phrase!(
        "Nodes form a ring, and each finger halves the distance to a key. Stabilization repairs the ring.",
        "节点组成一个环，每经过一个指针，到键的距离就减半。稳定化负责修复这个环。",
    ),
    paper: "Stoica, Morris, Karger, Kaashoek, Balakrishnan, Chord, SIGCOMM 2001; Zave, Reasoning \
        About Identifier Spaces: How to Make Chord Correct, TSE 43(12), 2017",
    parameters: &[
        IdSpace::bits_parameter(6),
        IdSpace::IDS,
        IdSpace::JOINS,
        IdSpace::KEYS,
        BASE,
        LIST,
        FINGERS,
        FALLBACK,
        ROUTING,
        UPKEEP,
        PERIOD,
        TIMEOUT,
        ATTEMPTS,
        BUG,
    ],
    inputs: &[LOOKUP, PUT, GET, STABILIZE, FIX_FINGERS, ROUND, JOIN, JOIN_VIA, LEAVE, COPY_LIST],
    kinds: &[
        ("lookup", phrase!("lookup", "查找")),
        ("referral", phrase!("referral", "指引")),
        ("found", phrase!("found", "查找结果")),
        ("join", phrase!("join", "加入")),
        ("welcome", phrase!("welcome", "欢迎")),
        ("stabilize", phrase!("stabilize", "稳定化")),
        ("neighbours", phrase!("neighbours", "邻居")),
        ("probe", phrase!("probe", "探测")),
        ("successors", phrase!("successors", "后继列表")),
        ("notify", phrase!("notify", "通知")),
        ("ping", phrase!("ping", "存活检测")),
        ("leave", phrase!("leave", "离开")),
        ("fix-finger", phrase!("fix finger", "修正指针")),
        ACK,
        STORAGE_KINDS[0],
        STORAGE_KINDS[1],
        STORAGE_KINDS[2],
        STORAGE_KINDS[3],
    ],
    is_store: false,
    presentation: peers::PRESENTATION.with_main_properties(&[
        AT_LEAST_ONE_RING,
        CORRECT_DELIVERY,
        RETRIEVABLE,
    ]),
    lesson: Some("dht"),
    milestone: None,
};

/// True if the injected bug needs a joining node, and the settings have none.
fn lacks_joining_node(settings: &ProtocolSettings) -> bool {
    matches!(settings.selected_option(&BUG, &BUGS), Bug::ShortJoin | Bug::Blind | Bug::Replaces)
        && settings.text_value(&IdSpace::JOINS).is_empty()
}

impl Overlay for ChordNode {
    const ABOUT: &'static ProtocolInfo = &ABOUT;
    const NODES: u32 = 6;
    const ANSWERS_WHILE_JOINING: bool = false;
    const JOINS_NEED_MAINTENANCE: bool = true;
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

    fn summary(&self, _: Cx<'_>, _: Language) -> ProcessSummary {
        view::summary(self)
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

    fn explain_hop(
        &self,
        cx: Cx<'_>,
        world: &World<'_, Self>,
        key: Id,
        to: Node,
        language: Language,
    ) -> Option<RoutingChoice> {
        choice::explain(cx.me, world, key, to, language)
    }

    fn kind_of(message: &Message) -> usize {
        match (message, message.lookup().map(|lookup| lookup.purpose)) {
            (_, Some(Purpose::Finger(_))) => 12,
            (Message::Find(_), Some(Purpose::Join)) => 3,
            (Message::Find(_) | Message::Confirm(_), _) => 0,
            (Message::Referral(..), _) => 1,
            (Message::Found(..), _) => 2,
            (Message::Welcome(_), _) => 4,
            (Message::Stabilize, _) => 5,
            (Message::Neighbours(..), _) => 6,
            (Message::Probe | Message::CopyList, _) => 7,
            (Message::Successors(_), _) => 8,
            (Message::Notify, _) => 9,
            (Message::Ping(_), _) => 10,
            (Message::Leave(..), _) => 11,
        }
    }

    fn describe_message(message: &Message, language: Language) -> String {
        view::describe_message(message, language)
    }

    fn message_label(message: &Message, language: Language) -> MessageLabel {
        MessageLabel { detail: view::message_detail(message, language), ..MessageLabel::default() }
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

    fn find_cause<'a>(
        trace: impl FnOnce() -> Trace<'a, PeerProcess<Self>>,
        language: Language,
    ) -> Option<Cause> {
        causes::find(&trace(), language)
    }
}
