//! One-Hop lookups (Gupta, Liskov and Rodrigues, NSDI 2004) on the common engine.
//!
//! Every node keeps the whole membership, so a lookup is one request to the key's successor. In return,
//! every join and departure must reach every node. The ring is divided into slices, and each slice into
//! units. The leader of each is the first node at or after its midpoint, so there is no election.
//!
//! 1. A node that notices an event reports it to its slice leader.
//! 2. The slice leader notifies each other slice leader, once every `t_big`.
//! 3. Each slice leader batches events for `t_wait`, and sends them to its unit leaders.
//! 4. From a unit leader, events travel outwards on the keep-alives, up to the unit's borders.
//!
//! To keep runs short, `t_wait` is two keep-alive periods and `t_big` is four.
//! The node's rules are in [`bivalent_overlay::one_hop::node`].

mod causes;
mod choice;
mod properties;
mod spread;
#[cfg(test)]
mod tests;
mod view;

use crate::peers::{
    self, ACK, ATTEMPTS, BASE, GET, JOIN, JOIN_VIA, LEAVE, LOOKUP, Overlay, OverlayProtocol,
    PERIOD, PUT, PeerProcess, ROUND, STORAGE_KINDS, Setup, TIMEOUT, UPKEEP, World, key_ref, name,
    names, to_id,
};
use crate::shared::labels;
use bivalent_engine::check::Monitor;
use bivalent_engine::run::{
    Cause, EnumOption, IdSpace, InputSpec, News, Parameter, ProcessSummary, ProtocolInfo,
    ProtocolSettings, ScenarioSpec, Trace, option_names,
};
use bivalent_engine::run::{Role, Step};
use bivalent_engine::sim::{SystemModel, Time};
use bivalent_overlay::Node;
use bivalent_overlay::id::Id;
use bivalent_overlay::one_hop::node::{
    Bug, Change, Config, KeepAlive, Message, OneHopNode, Output, Route, Timer,
};
use bivalent_overlay::peer::Context;
use bivalent_wire::identifiers::{IdRegion, PeerView};
use bivalent_wire::property::{COMPLETE_TABLES, CORRECT_DELIVERY, RETRIEVABLE};
use bivalent_wire::routing::{RoutingChoice, SpreadView};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{ParameterGroup, phrase, say};

pub type OneHop = OverlayProtocol<OneHopNode>;
#[allow(non_upper_case_globals, reason = "the registry names type and value alike")]
pub const OneHop: OneHop = OverlayProtocol::NEW;

type Cx<'a> = Context<'a, OneHopNode>;

const BUGS: [EnumOption<Option<Bug>>; 3] = [
    (None, "none", labels::NO_BUG),
    (
        Some(Bug::NoRecovery),
        "no-recovery",
        phrase!("events held by a failed node are not sent again", "失效节点持有的事件不再补发"),
    ),
    (
        Some(Bug::LeaderAnywhere),
        "leader-anywhere",
        phrase!("a slice may be led by a node outside it", "切片的领导者可能不在该切片中"),
    ),
];

const BUG: Parameter = Parameter::new_bug_choice(&option_names(BUGS));

const SLICES: Parameter = Parameter::new_number(
    "slices",
    phrase!("slices", "切片数"),
    phrase!("The number of equal slices of the ring.", "环被等分成多少个切片。"),
    (1, 8),
    2,
)
.in_group(ParameterGroup::Basics);

const UNITS: Parameter = Parameter::new_number(
    "units",
    phrase!("units", "单元数"),
    phrase!("The number of equal units in each slice.", "每个切片被等分成多少个单元。"),
    (1, 8),
    1,
)
.in_group(ParameterGroup::Basics);

const KEEP_ALIVE: InputSpec =
    peers::request("keep-alive", phrase!("send keep-alives", "发送保活消息"));

pub const ABOUT: ProtocolInfo = ProtocolInfo {
    name: "one-hop",
    title: phrase!("One-Hop", "One-Hop"),
    summary: phrase!(
        "Every node knows every other, so a lookup takes one hop. A hierarchy spreads membership events.",
        "每个节点都知道其他所有节点，查找只需一跳。成员变更事件通过层次结构传播。",
    ),
    paper: "Gupta, Liskov, Rodrigues, Efficient Routing for Peer-to-Peer Overlays, NSDI 2004",
    parameters: &[
        IdSpace::bits_parameter(6),
        IdSpace::IDS,
        IdSpace::JOINS,
        IdSpace::KEYS,
        BASE,
        SLICES,
        UNITS,
        UPKEEP,
        PERIOD,
        TIMEOUT,
        ATTEMPTS,
        BUG,
    ],
    inputs: &[LOOKUP, PUT, GET, KEEP_ALIVE, ROUND, JOIN, JOIN_VIA, LEAVE],
    kinds: &[
        ("keep-alive", phrase!("keep-alive", "保活")),
        ("events", phrase!("events", "事件")),
        ("report", phrase!("report", "上报")),
        ("to-slice", phrase!("slice update", "切片通报")),
        ("to-unit", phrase!("unit update", "单元通报")),
        ("suspected", phrase!("suspected", "被怀疑")),
        ("join", phrase!("join", "加入")),
        ("table", phrase!("table", "成员表")),
        ("leave", phrase!("leave", "离开")),
        ("lookup", phrase!("lookup", "查找")),
        ("answer", phrase!("answer", "应答")),
        ("redirect", phrase!("redirect", "重定向")),
        ACK,
        STORAGE_KINDS[0],
        STORAGE_KINDS[1],
        STORAGE_KINDS[2],
        STORAGE_KINDS[3],
    ],
    is_store: false,
    presentation: peers::PRESENTATION
        .with_leader(phrase!("slice leader", "切片领导者"))
        .with_main_properties(&[COMPLETE_TABLES, CORRECT_DELIVERY, RETRIEVABLE]),
    lesson: Some("dht"),
    milestone: None,
};

fn describe_change(change: Change, language: Language) -> String {
    let node = name(change.node);
    match change.is_join() {
        true => say!(language, "{node} joined", "{node} 已加入"),
        false => say!(language, "{node} is gone", "{node} 已离线"),
    }
}

impl Overlay for OneHopNode {
    const ABOUT: &'static ProtocolInfo = &ABOUT;
    const NODES: u32 = 6;
    const NEWS: Option<News> =
        Some(News { property: COMPLETE_TABLES, messages: &["join", "redirect"] });
    const TASKS: &'static [(KeepAlive, InputSpec)] = &[(KeepAlive, KEEP_ALIVE)];
    const MAINTENANCE_KINDS: &'static [&'static str] = &["keep-alive", ACK.0];
    const SCENARIOS: &'static [ScenarioSpec] = crate::shared::content::one_hop::SCENARIOS;

    fn config(settings: &ProtocolSettings, space: &IdSpace) -> Config {
        let ids: Vec<Id> = space.ids.iter().map(|number| to_id(space, *number)).collect();
        let period = u64::from(settings.get(&PERIOD));
        let mut config = Config::new(&ids, settings.get(&SLICES), settings.get(&UNITS));
        [config.t_small, config.t_wait, config.t_big] =
            [1, 2, 4].map(|periods| Time::millis(periods * period));
        config.bug = settings.selected_option(&BUG, &BUGS);
        config
    }

    fn monitors(_: &ProtocolSettings) -> Vec<Box<dyn Monitor<PeerProcess<Self>>>> {
        properties::monitors()
    }

    fn neighbours(&self, cx: Cx<'_>) -> Vec<Node> {
        cx.config.after(cx.me).filter(|node| self.believes(*node)).collect()
    }

    fn find_cause<'a>(
        trace: impl FnOnce() -> Trace<'a, PeerProcess<Self>>,
        language: Language,
    ) -> Option<Cause> {
        causes::find(&trace(), language)
    }

    fn system_model(_: &Setup<Self>) -> SystemModel {
        peers::crash_stop(2, 4)
    }

    fn is_routine_timer(_: Timer) -> bool {
        true
    }

    fn is_outstanding_work(request: &Message) -> bool {
        matches!(request, Message::Notify { changes, .. } if !changes.is_empty())
    }

    fn is_repeated_after(&self, _: &Message, receiver: Node, news: &Message) -> bool {
        match news {
            Message::Join { .. } => true,
            Message::Notify { version, .. } => *version > self.latest(receiver).version,
            _ => false,
        }
    }

    fn summary(&self, cx: Cx<'_>, language: Language) -> ProcessSummary {
        view::summary(self, cx, language)
    }

    fn role(&self, cx: Cx<'_>) -> Option<&'static Role> {
        view::leadership(self, cx, cx.me)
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
        choice::explain(self, cx, world, key, to, language)
    }

    fn spread<'a>(
        steps: impl FnOnce() -> Vec<Step<'a, PeerProcess<Self>>>,
        world: &World<'_, Self>,
        language: Language,
    ) -> Option<SpreadView> {
        spread::view(steps, world, language)
    }

    fn regions(setup: &Setup<Self>, language: Language) -> Vec<IdRegion> {
        view::regions(setup, language)
    }

    fn kind_of(message: &Message) -> usize {
        match message {
            Message::Notify { route, changes, .. } => match route {
                Route::Successor | Route::Predecessor => usize::from(!changes.is_empty()),
                Route::Leader => 2,
                Route::Slice(_) => 3,
                Route::Unit(_) => 4,
            },
            Message::Suspected(_) => 5,
            Message::Join { .. } => 6,
            Message::Table(_) => 7,
            Message::Leave(_) => 8,
            Message::Lookup(..) => 9,
            Message::Answer(_) => 10,
            Message::AskLeader(_) | Message::Redirect(..) => 11,
        }
    }

    fn describe_message(message: &Message, language: Language) -> String {
        match message {
            Message::Notify { changes, .. } => {
                let changes = changes.iter().map(|change| describe_change(*change, language));
                changes.collect::<Vec<_>>().join(", ")
            }
            Message::Suspected(change) | Message::Leave(change) => {
                describe_change(*change, language)
            }
            Message::Join { silent } if silent.is_empty() => String::new(),
            Message::Join { silent } => {
                let silent = names(silent.iter().copied());
                say!(language, "no answer from {silent}", "{silent} 无应答")
            }
            Message::AskLeader(None) => say!(language, "still joining", "仍在加入"),
            Message::AskLeader(Some(node)) | Message::Redirect(_, Change { node, .. }) => {
                let node = name(*node);
                say!(language, "ask {node}", "请询问 {node}")
            }
            Message::Table(versions) => {
                let count = versions.iter().filter(|version| *version % 2 == 1).count();
                say!(language, "{count} members", "{count} 个成员")
            }
            Message::Lookup(lookup, _) | Message::Answer(lookup) => {
                let key = key_ref(lookup.key);
                say!(language, "key {key}", "键 {key}")
            }
        }
    }

    fn lookup_key(message: &Message) -> Option<Id> {
        if let Message::Lookup(lookup, _) = message { Some(lookup.key) } else { None }
    }

    fn timer_title(timer: Timer) -> Phrase {
        match timer {
            Timer::KeepAlive => phrase!("next keep-alive", "下一次保活"),
            Timer::Units => phrase!("notify the unit leaders", "通报单元领导者"),
            Timer::Slice(_) => phrase!("notify a slice leader", "通报切片领导者"),
        }
    }

    fn describe_output(output: &Output, language: Language) -> Option<String> {
        Some(match *output {
            Output::Suspected(node) => {
                let node = name(node);
                say!(language, "declares {node} failed", "判定 {node} 已失效")
            }
            Output::Learned(change) => {
                let change = describe_change(change, language);
                say!(language, "learns that {change}", "得知 {change}")
            }
            // The event line states every change of role already.
            Output::TookOver => return None,
        })
    }
}
