//! Connects One-Hop's node to the common engine: its configuration, search, views and texts.

use super::settings::{ABOUT, BUG, BUGS, KEEP_ALIVE, SLICES, UNITS};
use super::{Cx, causes, choice, explanation, properties, rules, spread, text, view};
use crate::peers::{self, ACK, EntryName, Overlay, PERIOD, PeerProcess, Setup, World, to_id};
use bivalent_engine::check::Monitor;
use bivalent_engine::run::{
    Cause, IdSpace, InputSpec, LazyTrace, News, ProcessSummary, ProtocolInfo, ProtocolSettings,
    Role, ScenarioSpec, Step, Upkeep,
};
use bivalent_engine::sim::{Digest, ProcessId, SystemModel, Time};
use bivalent_overlay::Node;
use bivalent_overlay::id::Id;
use bivalent_overlay::one_hop::node::{Config, KeepAlive, Message, OneHopNode, Output, Timer};
use bivalent_wire::overlays::identifiers::{IdRegion, PeerView};
use bivalent_wire::overlays::routing::{RoutingChoice, SpreadView};
use bivalent_wire::phrase;
use bivalent_wire::property::COMPLETE_TABLES;
use bivalent_wire::words::{Language, Phrase};
use std::hash::Hash;
use std::mem::discriminant;

impl Overlay for OneHopNode {
    const ABOUT: &'static ProtocolInfo = &ABOUT;
    const NODES: u32 = 6;
    const NEWS: Option<News> =
        Some(News { property: COMPLETE_TABLES, messages: &["join", "redirect"] });
    const EXPLAINS_STEPS: bool = true;
    const UPKEEP: Option<Upkeep> = Some(Upkeep {
        request: KEEP_ALIVE.name,
        property: COMPLETE_TABLES,
        table: phrase!("membership table", "成员表"),
        done: phrase!("sent keep-alives", "发送了保活消息"),
        risk: phrase!("leave the tables permanently wrong", "使成员表一直有误"),
    });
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

    fn changed_entries(&self, before: &Self, cx: Cx<'_>, language: Language) -> Vec<String> {
        let entry = EntryName { singular: "member", plural: "members", chinese_table: "成员表" };
        peers::changed_set(before, self, cx, entry, language)
    }

    fn find_cause(trace: LazyTrace<'_, PeerProcess<Self>>, language: Language) -> Option<Cause> {
        causes::find(&trace(), language)
    }

    fn system_model(_: &Setup<Self>) -> SystemModel {
        peers::crash_stop(2, 4)
    }

    fn is_routine_timer(_: Timer) -> bool {
        true
    }

    /// Leaves out the versions in the messages of a join, as the digests in published links do.
    fn digest_message(message: &Message, digest: &mut Digest) {
        match message {
            Message::Join { silent } => {
                let nodes: Vec<Node> = silent.iter().map(|incarnation| incarnation.node).collect();
                (discriminant(message), nodes).hash(digest);
            }
            Message::AskLeader(leader) => {
                (discriminant(message), leader.map(|leader| leader.node)).hash(digest);
            }
            _ => message.hash(digest),
        }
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

    fn rules(step: &Step<'_, PeerProcess<Self>>, _: &PeerProcess<Self>) -> Vec<&'static str> {
        rules::of_step(step)
    }

    fn explain_step(
        step: &Step<'_, PeerProcess<Self>>,
        before: &Self,
        after: &Self,
        cx: Cx<'_>,
        language: Language,
    ) -> Vec<String> {
        Vec::from_iter(explanation::of_step(step, before, after, cx, language))
    }

    fn milestone(
        from: ProcessId,
        to: ProcessId,
        message: &Message,
        language: Language,
    ) -> Option<String> {
        explanation::milestone(from, to, message, language)
    }

    fn kind_of(message: &Message) -> usize {
        text::kind_of(message)
    }

    fn describe_message(message: &Message, language: Language) -> String {
        text::describe_message(message, language)
    }

    fn lookup_key(message: &Message) -> Option<Id> {
        if let Message::Lookup(lookup, _) = message { Some(lookup.key) } else { None }
    }

    fn timer_title(timer: Timer) -> Phrase {
        text::timer_title(timer)
    }

    fn describe_output(output: &Output, language: Language) -> Option<String> {
        text::describe_output(output, language)
    }
}
