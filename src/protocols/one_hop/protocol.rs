//! Connects One-Hop's node to the common engine: its configuration, search and lookups.

use super::settings::{ABOUT, BUG, BUGS, KEEP_ALIVE, SLICES, UNITS};
use super::{Cx, causes, properties, rules, spread, view};
use crate::peers::{self, ACK, Overlay, PERIOD, PeerProcess, Setup, World, to_id};
use bivalent_engine::check::Monitor;
use bivalent_engine::run::{
    Cause, IdSpace, InputSpec, LazyTrace, News, ProtocolInfo, ProtocolSettings, Role, ScenarioSpec,
    Step, Upkeep,
};
use bivalent_engine::sim::{Digest, SystemModel, Time};
use bivalent_overlay::Node;
use bivalent_overlay::id::Id;
use bivalent_overlay::one_hop::node::{Config, KeepAlive, Message, OneHopNode, Timer};
use bivalent_wire::overlays::routing::SpreadView;
use bivalent_wire::phrase;
use bivalent_wire::property::COMPLETE_TABLES;
use bivalent_wire::words::Language;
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

    fn role(&self, cx: Cx<'_>) -> Option<&'static Role> {
        view::leadership(self, cx, cx.me)
    }

    fn spread<'a>(
        steps: impl FnOnce() -> Vec<Step<'a, PeerProcess<Self>>>,
        world: &World<'_, Self>,
        language: Language,
    ) -> Option<SpreadView> {
        spread::view(steps, world, language)
    }

    fn rules(step: &Step<'_, PeerProcess<Self>>, _: &PeerProcess<Self>) -> Vec<&'static str> {
        rules::of_step(step)
    }

    fn lookup_key(message: &Message) -> Option<Id> {
        if let Message::Lookup(lookup, _) = message { Some(lookup.key) } else { None }
    }
}
