//! Small overlays on the common engine.
//!
//! An overlay implements [`Overlay`], [`OverlayText`], `OverlayTables`, `OverlayRouting` and
//! `OverlaySteps` for its [`Peer`], and registers [`OverlayProtocol`]:
//!
//! ```text
//! pub type Chord = OverlayProtocol<ChordNode>;
//! #[allow(non_upper_case_globals)]
//! pub const Chord: Chord = OverlayProtocol::NEW;
//! ```
//!
//! This module supplies request timeouts, joins, periodic tasks, key storage, the common user
//! requests and their texts.
//!
//! A node's number is its process number: the order of `ids`, followed by `joins`. Texts
//! write nodes as [`name`] and keys as [`key_ref`], which the session converts to the overlay's base.
//!
//! # Model checking
//!
//! Besides the orders of messages, the model checker tries these events:
//!
//! - A node crashes, if the overlay's assumptions still hold afterwards. They also take the
//!   messages in transit into account.
//! - A request times out, if its receiver is down or a link between the two nodes is cut.
//! - A node starts a round of maintenance. Each overlay limits the total over all nodes, and a
//!   random search may start three times as many.
//! - A waiting node joins.
//!
//! A property that the paper does not promise is checked only on request. The model checker then
//! also looks up the identifiers of the joining nodes, or of all nodes if none joins. To check
//! storage, it gets the stored keys, or puts a key if there is none.

pub mod causes;
mod delivery;
mod entries;
mod messages;
pub mod monitors;
mod presentation;
mod process;
mod protocol;
mod queries;
mod settings;
pub mod steps;
mod storage;
#[cfg(test)]
pub mod test_peer;
mod text;
mod world;

pub use delivery::correct_delivery;
pub use entries::{EntryName, changed_set};
pub use messages::{Argument, Body, Input, Message, Output, Reason, Timer};
pub use presentation::{
    OverlayRouting, OverlaySteps, OverlayTables, OverlayText, PeerTransition, Scene, entry_cell,
};
pub use process::PeerProcess;
pub use protocol::OverlayProtocol;
pub use settings::{ATTEMPTS, BASE, PERIOD, Setup, TIMEOUT, UPKEEP};
pub use storage::{KINDS as STORAGE_KINDS, retrievable};
pub use world::{NodeState, State, World, reachable};

use bivalent_engine::check::Monitor;
use bivalent_engine::run::{
    Cause, IdSpace, InputSpec, KeyRef, LazyTrace, LookupResult, NODE_COUNTS, News, ProtocolInfo,
    ProtocolSettings, Role, Scenario, ScenarioSpec, SettingError, Step, Upkeep,
};
use bivalent_engine::sim::{
    CrashModel, Digest, ProcessId, SearchRequest, SystemModel, TimerRole, Timing,
};
use bivalent_overlay::Node;
use bivalent_overlay::id::Id;
use bivalent_overlay::peer::{Context, Peer};
use bivalent_wire::overlays::routing::{JoinView, SpreadView};
use bivalent_wire::phrase;
use bivalent_wire::presentation::{Presentation, ViewKind};
use bivalent_wire::words::{Language, Phrase, join_or_dash};
use std::hash::Hash;

pub const PRESENTATION: Presentation = Presentation::new(ViewKind::Network, ViewKind::Route);

/// The kind of acknowledgements. It must be among an overlay's message kinds.
pub const ACK: (&str, Phrase) = ("ack", phrase!("ack", "确认"));

pub const LOOKUP: InputSpec = InputSpec::with_key("lookup", phrase!("look up a key", "查找键"));
pub const PUT: InputSpec = InputSpec::with_key("put", phrase!("put a value", "存入值"));
pub const GET: InputSpec = InputSpec::with_key("get", phrase!("get a value", "读取值"));
pub const JOIN: InputSpec = InputSpec::new("join", phrase!("join", "加入"));
pub const JOIN_VIA: InputSpec = InputSpec {
    number: Some(phrase!("contact", "引导节点")),
    high: 63,
    is_process: true,
    ..InputSpec::new("join-via", phrase!("join through a given node", "通过指定节点加入"))
};
pub const LEAVE: InputSpec = InputSpec::new("leave", phrase!("leave", "离开"));
/// Runs every periodic task once.
pub const ROUND: InputSpec =
    InputSpec::new("upkeep", phrase!("run a round of maintenance", "运行一轮维护"));

/// Returns the system model with permanent crashes, in which only requests to crashed or unreachable
/// nodes time out.
pub fn crash_stop(crashes: u8, rounds: u8) -> SystemModel {
    SystemModel {
        // A lost message makes a request to a live node time out, which this model rules out.
        loss: Some(false),
        duplication: Some(false),
        crashes: Some(CrashModel { max: crashes, recovers: false }),
        timing: Timing::AccurateTimeouts,
        rounds,
        ..SystemModel::default()
    }
}

/// Returns a node in the form that texts use.
pub fn name(node: Node) -> ProcessId {
    ProcessId(node)
}

/// Returns nodes separated by commas, or a dash if there are none.
pub fn names(nodes: impl IntoIterator<Item = Node>) -> String {
    join_or_dash(nodes.into_iter().map(|node| name(node).to_string()), ", ")
}

/// Returns a key in the form that texts use.
pub fn key_ref(key: Id) -> KeyRef {
    KeyRef((key.0 >> (Id::BITS - u32::BITS)) as u32)
}

/// Returns keys separated by commas, or a dash if there are none.
pub fn key_list(keys: impl IntoIterator<Item = Id>) -> String {
    join_or_dash(keys.into_iter().map(|key| key_ref(key).to_string()), ", ")
}

/// Converts a number of the identifier space to an identifier.
pub fn to_id(space: &IdSpace, number: u32) -> Id {
    Id(u128::from(number) << (Id::BITS - space.format.bits))
}

/// The inverse of [`to_id`].
pub fn to_number(space: &IdSpace, id: Id) -> u32 {
    (id.0 >> (Id::BITS - space.format.bits)) as u32
}

/// Adds `count` joining nodes, evenly spaced in the widest gap beside a joining node, if there is
/// room for them. Without joining nodes, any gap qualifies.
///
/// # Errors
///
/// Returns an error if the protocol has no parameter `joins`.
pub fn add_joining_nodes(
    scenario: &mut Scenario,
    radix: u32,
    count: u32,
) -> Result<(), SettingError> {
    let mut space = IdSpace::ring(scenario.processes, &scenario.settings, radix);
    let (format, joins) = (space.format, &space.ids[space.members as usize..]);
    let gap_after = |&id: &u32| {
        let free = |next: u32| format.distance(format.after(id, 1), next);
        let next = space.ids.iter().copied().min_by_key(|next| free(*next))?;
        let qualifies = joins.is_empty() || joins.contains(&id) || joins.contains(&next);
        qualifies.then_some((u64::from(free(next)) + 1, id))
    };
    let has_room = |gap: u64| gap > count.into() && scenario.processes + count <= NODE_COUNTS.1;
    if let Some((gap, id)) =
        space.ids.iter().filter_map(gap_after).max().filter(|it| has_room(it.0))
    {
        let offset = |index| (gap * u64::from(index) / u64::from(count + 1)) as u32;
        space.ids.extend((1..=count).map(|index| format.after(id, offset(index))));
        let [_, joins, _] = space.lists();
        scenario.settings.set(IdSpace::JOINS.name, &joins)?;
        scenario.processes += count;
    }
    Ok(())
}

/// The settings, properties and search hooks that make a [`Peer`] a protocol.
pub trait Overlay: Peer {
    /// The parameters must include those of [`IdSpace`], [`UPKEEP`], [`TIMEOUT`] and [`ATTEMPTS`].
    /// The inputs can include [`LOOKUP`], [`PUT`], [`GET`], [`JOIN`], [`JOIN_VIA`], [`LEAVE`],
    /// [`ROUND`] and those of [`Self::TASKS`]. Any other input goes to [`Self::command`].
    const ABOUT: &'static ProtocolInfo;
    /// The default number of nodes.
    const NODES: u32;
    /// True if identifiers are drawn as a binary tree.
    const IS_TREE: bool = false;
    /// True if the peer stores keys itself, and gets puts and gets as commands. Otherwise its message
    /// kinds must include [`STORAGE_KINDS`], and it needs [`Self::neighbours`].
    const HAS_STORAGE: bool = false;
    /// False if a node ignores requests until it has joined, so that they rightly time out.
    const ANSWERS_WHILE_JOINING: bool = true;
    /// True if the other nodes can find a new one only after a round of maintenance.
    const JOINS_NEED_MAINTENANCE: bool = false;
    /// True if the overlay implements [`OverlaySteps::explain_step`].
    const EXPLAINS_STEPS: bool = false;
    /// The signs that a change of membership is still being announced, if every node must learn it.
    const NEWS: Option<News> = None;
    /// The task that makes the overlay converge after a fault. It needs [`Self::neighbours`].
    const UPKEEP: Option<Upkeep> = None;
    /// Every periodic task, with the request that runs it. The title is a verb phrase.
    const TASKS: &'static [(Self::Task, InputSpec)];
    /// The names of the message kinds that only maintain the overlay.
    const MAINTENANCE_KINDS: &'static [&'static str];
    /// The names of the Byzantine behaviours, as in
    /// [`Process::behaviours`](bivalent_engine::sim::Process::behaviours).
    const BEHAVIOURS: &'static [&'static str] = &[];
    /// The entries of the overlay's `scenarios.toml`.
    const SCENARIOS: &'static [ScenarioSpec];

    /// Returns the base in which identifiers are written: 2, 4, 8, 10 or 16.
    fn radix(settings: &ProtocolSettings) -> u32 {
        settings.selected_option(&BASE, &settings::BASES)
    }

    fn config(settings: &ProtocolSettings, space: &IdSpace) -> Self::Config;

    /// See [`Protocol::settle`](bivalent_engine::run::Protocol::settle).
    ///
    /// # Errors
    ///
    /// Returns an error if the settings contradict each other.
    fn settle(scenario: &mut Scenario, given: &[&str]) -> Result<(), SettingError> {
        IdSpace::settle(scenario, given, Self::radix(&scenario.settings))
    }

    /// Returns the requests that are offered with the given settings.
    fn inputs(_: &ProtocolSettings) -> &'static [InputSpec] {
        Self::ABOUT.inputs
    }

    /// Returns warnings about settings that are valid, but probably not what was meant.
    fn warnings(_: &ProtocolSettings, _: Language) -> Vec<String> {
        Vec::new()
    }

    /// Creates the monitors, usually with the functions of [`monitors`].
    fn monitors(settings: &ProtocolSettings) -> Vec<Box<dyn Monitor<PeerProcess<Self>>>>;

    /// Returns the nodes that maintenance keeps current, and to which this one may hand keys over.
    fn neighbours(&self, _: Context<'_, Self>) -> Vec<Node> {
        Vec::new()
    }

    /// Offers an initial key to a peer that [has storage](Self::HAS_STORAGE).
    fn preload(&mut self, _: Context<'_, Self>, _key: Id, _members: &[Node]) {}

    /// Returns the keys of a peer that [has storage](Self::HAS_STORAGE).
    fn stored_keys(&self) -> Vec<Id> {
        Vec::new()
    }

    /// Returns the key whose value a message takes to a new replica, in a peer that
    /// [has storage](Self::HAS_STORAGE).
    fn carried_key(_: &Self::Message) -> Option<Id> {
        None
    }

    /// Orders the contacts that a joining node tries, lowest first. Default: its predecessors.
    fn contact_rank(cx: Context<'_, Self>, contact: Node) -> u128 {
        cx.id(contact).clockwise(cx.my_id())
    }

    /// Converts one of the overlay's own requests to a command.
    ///
    /// # Errors
    ///
    /// Returns the reason for rejecting the request.
    fn command(
        _: Context<'_, Self>,
        _verb: &str,
        _: Argument<Id>,
    ) -> Result<Self::Command, Phrase> {
        Err(phrase!("it has no such command", "它没有这个命令"))
    }

    /// Returns the faults and rounds that a search explores, usually with [`crash_stop`].
    fn system_model(setup: &Setup<Self>) -> SystemModel;

    /// False for a task that affects no property, so that a search need not run it.
    fn is_searched(_: Self::Task) -> bool {
        true
    }

    /// Returns the requests that a search may make, besides joins and periodic tasks.
    fn search_requests(&self, _: &IdSpace) -> Vec<SearchRequest> {
        Vec::new()
    }

    fn timer_role(_: Self::Timer) -> TimerRole {
        TimerRole::Timeout
    }

    /// True for a timer of normal operation, whose firing the model checker does not count as a
    /// fault.
    fn is_routine_timer(_: Self::Timer) -> bool {
        false
    }

    /// See [`Process::digest_message`](bivalent_engine::sim::Process::digest_message). Requests with
    /// equal digests count as equal.
    fn digest_message(message: &Self::Message, digest: &mut Digest) {
        message.hash(digest);
    }

    /// True for a request that monitors count as unfinished work until it is answered or times out.
    /// See [`Facts::has_outstanding_work`](monitors::Facts::has_outstanding_work).
    fn is_outstanding_work(_request: &Self::Message) -> bool {
        false
    }

    /// True if a pending `request` is sent again at its timeout, because its receiver has since
    /// sent `news` of its join. The request may have gone to the receiver while it was down, and
    /// suspecting it now would undo the join.
    fn is_repeated_after(
        &self,
        _request: &Self::Message,
        _receiver: Node,
        _news: &Self::Message,
    ) -> bool {
        false
    }

    /// True for a message in which a leaving node hands over its neighbours. See
    /// [`Facts::handover`](monitors::Facts::handover).
    fn is_handover(_: &Self::Message) -> bool {
        false
    }

    /// Called after the user has moved a node.
    fn positions_changed(&mut self, _: Context<'_, Self>) {}

    /// Selects one of [`Self::BEHAVIOURS`], or with `None` the correct rules.
    fn set_behaviour(&mut self, _behaviour: Option<u8>) {}

    fn behaviour_title(_name: &str) -> Option<Phrase> {
        None
    }

    /// Returns the role of a member, if the overlay has roles.
    fn role(&self, _: Context<'_, Self>) -> Option<&'static Role> {
        None
    }

    /// Returns the bits per digit, if the overlay routes by prefixes.
    fn digit_bits(_: &Self::Config) -> Option<u32> {
        None
    }

    /// See [`ProtocolText::rules`](bivalent_engine::run::ProtocolText::rules). `process` is the
    /// node after the step.
    fn rules(_: &Step<'_, PeerProcess<Self>>, _process: &PeerProcess<Self>) -> Vec<&'static str> {
        Vec::new()
    }

    /// Returns the new node if the message is a hop of a join that is routed like a lookup.
    fn joiner(_: &Self::Message) -> Option<Node> {
        None
    }

    /// Describes such a join. `steps` collects the new node's steps since its request.
    fn routed_join<'a>(
        _steps: impl FnOnce() -> Vec<Step<'a, PeerProcess<Self>>>,
        _: &World<'_, Self>,
        _: Language,
    ) -> Option<JoinView> {
        None
    }

    /// Describes the spread of a membership event. `steps` collects the latest steps.
    fn spread<'a>(
        _steps: impl FnOnce() -> Vec<Step<'a, PeerProcess<Self>>>,
        _: &World<'_, Self>,
        _: Language,
    ) -> Option<SpreadView> {
        None
    }

    /// Returns the key if the message is a request of a user's lookup.
    fn lookup_key(message: &Self::Message) -> Option<Id>;

    /// Returns the origin of such a request, in an overlay whose nodes forward them.
    fn lookup_origin(_: &Self::Message) -> Option<Node> {
        None
    }

    /// Returns the key if the message is any part of a user's lookup. Replies need not count.
    fn served_key(message: &Self::Message) -> Option<Id> {
        Self::lookup_key(message)
    }

    /// True if the node keeps a lookup of `key` to continue it later.
    fn defers_lookup(&self, _key: Id) -> bool {
        false
    }

    /// Returns the result, if one of the overlay's own outputs ends a request with a key.
    fn lookup_result(_: &Self::Output) -> Option<LookupResult> {
        None
    }

    /// Orders the nodes for a key. The lowest member owns it. Default: the key's successor.
    fn owner_rank(key: Id, node: Id) -> (u128, u128) {
        (key.clockwise(node), 0)
    }

    /// Looks for the cause of a violation. `trace` collects the run up to it.
    fn find_cause(_trace: LazyTrace<'_, PeerProcess<Self>>, _: Language) -> Option<Cause> {
        None
    }
}
