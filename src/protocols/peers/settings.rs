//! The parameters that all small overlays share, and the constant part of a run.

use super::Overlay;
use bivalent_engine::run::{EnumOption, IdSpace, Parameter, ProtocolSettings, option_names};
use bivalent_engine::sim::Time;
use bivalent_overlay::Node;
use bivalent_overlay::id::Id;
use bivalent_overlay::peer::{Context, Peer};
use bivalent_overlay::plane::Position;
use bivalent_wire::{ParameterGroup, phrase};

pub(super) const BASES: [EnumOption<u32>; 4] = [
    (10, "10", phrase!("decimal", "十进制")),
    (2, "2", phrase!("binary", "二进制")),
    (16, "16", phrase!("hexadecimal", "十六进制")),
    (4, "4", phrase!("base 4", "四进制")),
];

pub const BASE: Parameter = Parameter::new_choice(
    "base",
    phrase!("notation", "进制"),
    phrase!("The base in which identifiers and keys are written.", "书写标识符和键所用的进制。"),
    &option_names(BASES),
);

const UPKEEP_MODES: [EnumOption<bool>; 2] = [
    (false, "hand", phrase!("on request", "手动触发")),
    (true, "timed", phrase!("periodic", "定时运行")),
];

pub const UPKEEP: Parameter = Parameter::new_choice(
    "upkeep",
    phrase!("maintenance", "维护"),
    phrase!(
        "Whether nodes join and maintain their tables only on request, or on timers.",
        "节点只在收到请求时加入并维护路由状态，还是由定时器触发。"
    ),
    &option_names(UPKEEP_MODES),
)
.in_group(ParameterGroup::Basics)
.implying(&[("timed", &[("attempts", "3")])]);

/// The base period of the periodic tasks. An overlay copies it into its own configuration.
pub const PERIOD: Parameter = Parameter::new_number(
    "period",
    phrase!("maintenance period (ms)", "维护周期（毫秒）"),
    phrase!(
        "The mean time between two rounds of periodic maintenance.",
        "两轮定时维护之间的平均时间。"
    ),
    (50, 60_000),
    500,
)
.in_group(ParameterGroup::Timing);

pub const TIMEOUT: Parameter = Parameter::new_number(
    "timeout",
    phrase!("request timeout (ms)", "请求超时（毫秒）"),
    phrase!(
        "The time that a node waits for an answer. After the last attempt, it suspects that the receiver has crashed.",
        "节点等待应答的时间。最后一次尝试也超时后，它就怀疑接收者已崩溃。"
    ),
    (10, 60_000),
    200,
)
.in_group(ParameterGroup::Timing);

pub const ATTEMPTS: Parameter = Parameter::new_number(
    "attempts",
    phrase!("attempts per request", "每个请求的尝试次数"),
    phrase!(
        "The number of times that a request is sent before its receiver is suspected. With 1, a lost message counts as a crash.",
        "一个请求发送这么多次仍无应答，才怀疑接收者已崩溃。取 1 时，丢失一条消息就会被当作崩溃。"
    ),
    (1, 8),
    1,
)
.in_group(ParameterGroup::Timing);

/// The constant part of a run.
#[derive(Debug)]
pub struct Setup<P: Peer> {
    pub space: IdSpace,
    /// The identifier of each node.
    pub ids: Vec<Id>,
    /// All nodes in the order of their identifiers.
    pub ring: Vec<Node>,
    pub config: P::Config,
    /// True if timers start joins and periodic tasks.
    pub is_timed: bool,
    pub timeout: Time,
    pub attempts: u8,
}

impl<P: Overlay> Setup<P> {
    pub(super) fn new(space: IdSpace, settings: &ProtocolSettings) -> Self {
        let ids: Vec<Id> = space.ids.iter().map(|number| super::to_id(&space, *number)).collect();
        let mut ring: Vec<Node> = Vec::with_capacity(ids.len());
        for (node, id) in (0..).zip(&ids) {
            ring.insert(ring.partition_point(|other| ids[*other as usize] < *id), node);
        }
        Self {
            config: P::config(settings, &space),
            is_timed: settings.selected_option(&UPKEEP, &UPKEEP_MODES),
            timeout: Time::millis(settings.get(&TIMEOUT).into()),
            attempts: settings.get(&ATTEMPTS) as u8,
            space,
            ids,
            ring,
        }
    }
}

impl<P: Peer> Setup<P> {
    /// Returns the number of nodes, including those outside the overlay.
    pub fn count(&self) -> u32 {
        self.ids.len() as u32
    }

    pub fn id(&self, node: Node) -> Id {
        self.ids[node as usize]
    }

    pub(super) fn context<'a>(
        &'a self,
        me: Node,
        positions: &'a [Position],
        now: Time,
    ) -> Context<'a, P> {
        let bits = self.space.format.bits;
        Context { me, config: &self.config, ids: &self.ids, positions, bits, seed: 0, now }
    }
}
