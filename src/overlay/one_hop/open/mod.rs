//! One-Hop's aggregate model, opened by a link.

mod event;
mod tables;
mod view;

use crate::Node;
use crate::id::Id;
use crate::one_hop::{NONE, OneHop, Settings, Trace, Variant, parameters};
use crate::open::link::OverlayLink;
use crate::open::overlay::{Overlay, gaps};
use crate::open::properties::Misroute;
use crate::open::samples::Sample;
use crate::open::simulation::SECOND;
use crate::population::{NodeSet, Population};
use bivalent_engine::sim::{KeyedRng, RngStream, Time};
use bivalent_wire::overlays::overlay::{OverlayPropertyStatus, OverlayView, TableView};
use bivalent_wire::phrase;
use bivalent_wire::words::{Language, Phrase};

#[derive(Clone)]
pub struct OneHopOverlay {
    link: OverlayLink,
    system: OneHop,
    population: Population,
    /// The nodes that are up and have joined.
    up: NodeSet,
    /// The number of the first event since the last change, and the time of that change.
    since: (u32, Time),
    /// The totals at the last sample.
    sampled: Sample,
    route: Option<Route>,
    /// The key of a lookup that went wrong.
    wrong_key: Option<Id>,
}

/// The lookup that is shown hop by hop.
#[derive(Clone)]
struct Route {
    from: Node,
    key: Id,
    trace: Trace,
    owner: Option<Node>,
}

/// Keys the draws of a lookup, together with its number.
const LOOKUP: u64 = 0x6f68 << 40;

impl OneHopOverlay {
    pub fn new(link: &OverlayLink) -> Self {
        let mut open = Self {
            system: OneHop::new(settings(link)),
            population: Population::random(link.settings.get(&parameters::NODES) * 2, link.seed),
            up: NodeSet::empty(0),
            link: OverlayLink { actions: Vec::new(), ..link.clone() },
            since: (0, Time(0)),
            sampled: Sample::default(),
            route: None,
            wrong_key: None,
        };
        // The first events are due at time 0. They must not be counted as effects of the first action.
        open.system.run_until(Time(0), u64::MAX);
        open.system.reset_statistics();
        open.update_up();
        open
    }

    fn update_up(&mut self) {
        self.up = NodeSet::filtered(self.population.len(), |node| self.system.is_up(node));
    }

    fn trace(&mut self, from: Node, key: Id) -> Option<Trace> {
        let trace = self.system.trace(from, key)?;
        if !trace.right {
            self.wrong_key = Some(key);
        }
        Some(trace)
    }

    /// Returns the totals since the last change.
    fn counted(&self) -> Sample {
        let (lookups, traffic) = (self.system.lookups(), self.system.traffic());
        Sample {
            until: self.system.now().0,
            lookups: lookups.asked,
            failed: lookups.first_try_failed,
            hops: lookups.all_hops(),
            bytes: traffic.up.iter().flatten().sum(),
            live: self.up.len(),
        }
    }
}

impl Overlay for OneHopOverlay {
    fn population(&self) -> &Population {
        &self.population
    }

    fn up(&self) -> &NodeSet {
        &self.up
    }

    fn bytes(&self) -> u64 {
        self.system.table_bytes()
    }

    fn reset_measurements(&mut self) {
        self.system.reset_statistics();
        self.since = (self.system.history().len(), self.system.now());
        self.sampled = Sample::default();
        self.wrong_key = None;
    }

    fn set_online(&mut self, nodes: &[Node], up: bool) {
        let now = self.system.now();
        nodes.iter().for_each(|node| self.system.ask(now, *node, up));
        self.system.run_until(now, u64::MAX);
        // The view shows how the first of these events spreads.
        let event = nodes.first().map(|node| self.system.history().last(*node));
        let watches = self.link.settings.get(&parameters::WATCH) == 0;
        self.system.watch(event.filter(|event| watches && *event != NONE));
        self.update_up();
    }

    fn route(&mut self, from: Node, key: Id, _number: u64) {
        let owner = self.system.owner(key);
        if let Some(trace) = self.trace(from, key) {
            self.route = Some(Route { from, key, trace, owner });
        }
    }

    fn look_up(&mut self, number: u64) {
        let mut rng = KeyedRng::keyed(self.link.seed, RngStream::Workload, 0, LOOKUP | number);
        if let Some(from) = self.up.choose(&mut rng) {
            self.trace(from, Id::random(&mut rng));
        }
    }

    fn now(&self) -> Time {
        self.system.now()
    }

    fn run_until(&mut self, until: Time) -> bool {
        !self.system.run_until(until, 1).is_done()
    }

    fn sample(&mut self) -> Sample {
        self.system.settle();
        self.update_up();
        let totals = self.counted();
        totals.since(std::mem::replace(&mut self.sampled, totals))
    }

    fn properties(&self, language: Language) -> Vec<OverlayPropertyStatus> {
        view::properties(self, language)
    }

    /// Looks for the first key of each long gap, from a node far away, which hears of failures last.
    fn probes(&self) -> Box<dyn Iterator<Item = (Node, Id)> + '_> {
        let (population, up) = (&self.population, &self.up);
        let probes = gaps(population, up, OneHop::max_timeouts()).map(|(low, _)| {
            let far = up.after((low + population.len() / 2) % population.len());
            (far, population.id((low + 1) % population.len()))
        });
        Box::new(probes)
    }

    fn probe(&mut self, from: Node, key: Id) -> Option<Misroute> {
        // In the two-hop scheme the source does not know the owner, so its table decides nothing.
        let is_direct = self.link.settings.get(&parameters::REPRESENTATIVES) == 0;
        let owner = self.system.owner(key).filter(|_| is_direct && self.up.contains(from))?;
        let gives_up = self.system.failed_entries_before(from, key) >= OneHop::max_timeouts();
        let cause = Some(phrase!("too many nodes in a row do not respond", "接连太多节点没有响应"));
        gives_up.then_some(Misroute { from, key, number: None, found: None, owner, cause })
    }

    fn describe(&self, view: &mut OverlayView, language: Language) {
        view.events = self.system.done();
        view.route = self.route.as_ref().map(|route| view::route(self, route, language));
        view.measured = view::measured(self, language);
        view.arcs = view::arcs(&self.system);
    }

    fn describe_event(&self, view: &mut OverlayView) {
        event::describe(&self.system, view);
    }

    fn roles(&self, node: Node) -> Vec<Phrase> {
        vec![match self.up.contains(node) {
            true => view::role_words(self.system.role(node)),
            false => phrase!("unresponsive", "没有响应"),
        }]
    }

    fn tables(&self, node: Node, language: Language) -> Vec<TableView> {
        if self.up.contains(node) { tables::tables(self, node, language) } else { Vec::new() }
    }
}

/// The parameters of the link that concern the protocol.
fn settings(link: &OverlayLink) -> Settings {
    let get = |parameter| link.settings.get(parameter);
    let usual = Settings::for_nodes(get(&parameters::NODES));
    let or = |parameter, usual| Some(get(parameter)).filter(|value| *value > 0).unwrap_or(usual);
    let seconds = |parameter| Time(u64::from(get(parameter)) * SECOND);
    let has_churn = get(&parameters::SESSION) > 0;
    let variants =
        [Variant::AsDescribed, Variant::CrossesUnits, Variant::LeaderAnywhere, Variant::AllAtOnce];
    Settings {
        slices: or(&parameters::SLICES, usual.slices),
        units: or(&parameters::UNITS, usual.units),
        t_big: seconds(&parameters::T_BIG),
        t_wait: seconds(&parameters::T_WAIT),
        t_small: seconds(&parameters::T_SMALL),
        attempts: get(&parameters::MISSES),
        session: if has_churn { seconds(&parameters::SESSION) } else { Time::NEVER },
        lookups: get(&parameters::RATE),
        catch_up: get(&parameters::REPAIR) == 0,
        representatives: Some(get(&parameters::REPRESENTATIVES)).filter(|count| *count > 0),
        variant: variants[get(&parameters::VARIANT) as usize % variants.len()],
        seed: link.seed,
        ..usual
    }
}
