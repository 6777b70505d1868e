//! Large Pastry, Chord and Kademlia, opened by a link.

mod excerpt;
mod view;

use crate::dht::{Dht, DhtPeer, Lookup, Workload};
use crate::id::Id;
use crate::open::action::{ActionError, OverlayAction};
use crate::open::link::OverlayLink;
use crate::open::overlay::{self, Overlay, TableCell};
use crate::open::parameters::{ABSENCE, RATE, SESSION};
use crate::open::properties::Misroute;
use crate::open::samples::Sample;
use crate::open::simulation::SECOND;
use crate::population::{NodeSet, Population};
use crate::{Node, Progress};
use bivalent_engine::sim::{KeyedRng, RngStream, Time};
use bivalent_wire::overlays::overlay::{
    OverlayPropertyStatus, OverlayView, PaperFigureView, TableView,
};
use bivalent_wire::phrase;
use bivalent_wire::words::{Language, Phrase};

/// Keys the random draws of a lookup, together with its number.
const LOOKUP: u64 = 0x7265 << 40;

/// The parameters, tables and texts of one overlay.
pub trait DhtView: DhtPeer {
    /// The display names of the message kinds. Kinds with the same name are shown as one.
    const KIND_TITLES: &'static [Phrase];
    /// True if a restart includes a round of maintenance at the node's predecessor, without which no
    /// lookup would find the node.
    const PREDECESSOR_REPAIRS_AFTER_JOIN: bool = false;

    /// True if the paper gives [`Self::gap_width`] as the fewest adjacent failures that may break
    /// lookups.
    const BOUNDS_FAILURES: bool = false;

    type Controls: Controls<Self>;

    fn config(link: &OverlayLink) -> Self::Config;

    /// Returns the nodes in the order in which they join, or none if their tables start converged.
    fn newcomers(_: &Dht<Self>, _: &OverlayLink) -> Vec<Node> {
        Vec::new()
    }

    /// Makes and counts a random lookup. `number` keys its source, its key and its choices.
    fn look_up(dht: &mut Dht<Self>, link: &OverlayLink, number: u64) {
        let mut rng = KeyedRng::keyed(link.seed, RngStream::Workload, 0, LOOKUP | number);
        if let Some(from) = dht.members().choose(&mut rng) {
            dht.record(&Self::probe(dht, from, Id::random(&mut rng), number));
        }
    }

    /// Makes the lookup that is shown hop by hop, without counting it.
    fn route(dht: &mut Dht<Self>, from: Node, key: Id, number: u64) -> (Lookup, Vec<Hop>);

    /// Describes the end of a lookup.
    fn outcome(_: &Dht<Self>, lookup: &Lookup, language: Language) -> String {
        view::outcome(lookup, language)
    }

    /// Describes the choice of a hop by its rule.
    fn explain(dht: &Dht<Self>, hop: &Hop, key: Id, language: Language) -> String;

    fn tables(dht: &Dht<Self>, node: Node, language: Language) -> Vec<TableView>;

    /// Returns the number of adjacent failed nodes from which a gap is probed.
    fn gap_width(config: &Self::Config) -> u32;

    /// Returns the sources and keys of the probes of a gap between two live nodes.
    fn gap_probes(population: &Population, (low, high): (Node, Node)) -> Vec<(Node, Id)> {
        vec![(low, population.id(high))]
    }

    /// Returns the broken assumption that explains a failed lookup.
    fn cause(_: &Dht<Self>, _: &Lookup) -> Option<Phrase> {
        None
    }

    /// Returns a figure of the paper, if the link has its parameters.
    fn published(_: &OverlayLink, _: Language) -> Option<PaperFigureView> {
        None
    }
}

/// The state and the effects of an overlay's own actions. [`Overlay`] describes the methods.
pub trait Controls<P: DhtPeer>: Clone + Default {
    fn apply(&mut self, dht: &mut Dht<P>, action: &OverlayAction, index: u32);

    fn refusal(&self, _: &Dht<P>, _: &OverlayAction) -> Option<ActionError> {
        None
    }

    fn finish(&mut self, _: &Dht<P>, _: Option<&OverlayAction>) {}

    fn describe(&self, _: &Dht<P>, _: &mut OverlayView, _: Language) {}

    fn role(&self, _: &Dht<P>, _: Node) -> Option<Phrase> {
        None
    }
}

/// The controls of an overlay that ignores proximity.
impl<P: DhtPeer> Controls<P> for () {
    fn apply(&mut self, dht: &mut Dht<P>, action: &OverlayAction, _: u32) {
        if let OverlayAction::Move(node, position) = *action {
            dht.network.set_position(node, position);
        }
    }
}

#[derive(Clone)]
pub struct DhtOverlay<P: DhtView> {
    link: OverlayLink,
    dht: Dht<P>,
    /// All nodes. They count as up while their tables are built.
    all: NodeSet,
    /// The lookup that is shown hop by hop.
    route: Option<(Lookup, Vec<Hop>)>,
    controls: P::Controls,
    /// The restarted node whose predecessor has yet to run its maintenance.
    joining: Option<Node>,
    /// The bytes that were sent before the last sample.
    sampled_bytes: u64,
    /// The totals at the start of the current second, while time passes.
    second: Option<Sample>,
}

/// The name of the rule that chose a hop, and the table entry that it used.
pub type Reason = (&'static str, Option<TableCell>);

#[derive(Clone)]
pub struct Hop {
    pub from: Node,
    pub to: Node,
    pub reason: Reason,
    /// The number of nodes that timed out before this one was tried, if that is recorded.
    pub timeouts: u32,
}

/// Implements [`DhtView::route`] by a lookup that changes no table.
pub fn traced_route<P: DhtPeer>(
    dht: &Dht<P>,
    source: Node,
    key: Id,
    reason: impl Fn(&Dht<P>, (Node, Node), Id) -> Reason,
) -> (Lookup, Vec<Hop>) {
    let trace = dht.trace(source, key);
    let hop = |(&from, &to)| Hop { from, to, reason: reason(dht, (from, to), key), timeouts: 0 };
    (dht.judge(&trace), trace.path.iter().zip(&trace.path[1..]).map(hop).collect())
}

impl<P: DhtView> DhtOverlay<P> {
    pub fn new(link: &OverlayLink) -> Self {
        let population = Population::random(link.nodes(), link.seed);
        let get = |parameter| u64::from(link.settings.get(parameter));
        let workload = Workload {
            session: Time(get(&SESSION) * SECOND),
            absence: Time(get(&ABSENCE) * SECOND),
            lookup_interval: Time(SECOND / get(&RATE).max(1)),
        };
        let mut dht = Dht::empty(population, P::config(link), workload, link.seed);
        if P::newcomers(&dht, link).is_empty() {
            dht.start(|_| true);
        }
        Self {
            link: OverlayLink { actions: Vec::new(), ..link.clone() },
            all: NodeSet::full(dht.population().len()),
            dht,
            route: None,
            controls: P::Controls::default(),
            joining: None,
            sampled_bytes: 0,
            second: None,
        }
    }

    /// Returns the lookup if it is misrouted with the current tables.
    fn check(&self, from: Node, key: Id, number: u64) -> Option<Lookup> {
        let is_member = self.dht.members().contains(from);
        is_member.then(|| P::probe(&self.dht, from, key, number)).filter(Lookup::is_misrouted)
    }

    /// Returns the measurements since the last change.
    fn totals(&self) -> Sample {
        let lookups = &self.dht.stats().lookups;
        Sample {
            until: self.now().0,
            lookups: lookups.total(),
            failed: lookups.failed,
            hops: lookups.hops.sum() as u64,
            bytes: self.dht.network.bytes_sent(),
            live: self.up().len(),
        }
    }
}

impl<P: DhtView> Overlay for DhtOverlay<P> {
    fn population(&self) -> &Population {
        self.dht.population()
    }

    fn up(&self) -> &NodeSet {
        if self.dht.is_built() { self.dht.network.up() } else { &self.all }
    }

    fn bytes(&self) -> u64 {
        self.dht.bytes()
    }

    fn build(&mut self, budget: u64) -> Progress {
        self.dht.build(budget)
    }

    fn newcomers(&self) -> Vec<Node> {
        P::newcomers(&self.dht, &self.link)
    }

    fn reset_measurements(&mut self) {
        self.dht.reset_stats();
        self.sampled_bytes = 0;
    }

    fn set_online(&mut self, nodes: &[Node], up: bool) {
        for &node in nodes {
            if up {
                self.dht.network.join(node);
                self.joining = P::PREDECESSOR_REPAIRS_AFTER_JOIN.then_some(node);
            } else {
                self.dht.network.crash(node);
            }
        }
    }

    fn apply(&mut self, action: &OverlayAction, index: u32) {
        self.controls.apply(&mut self.dht, action, index);
    }

    fn refusal(&self, action: &OverlayAction) -> Option<ActionError> {
        self.controls.refusal(&self.dht, action)
    }

    fn finish(&mut self, action: Option<&OverlayAction>) {
        self.controls.finish(&self.dht, action);
    }

    fn route(&mut self, from: Node, key: Id, number: u64) {
        if self.dht.members().contains(from) {
            let (lookup, _) = self.route.insert(P::route(&mut self.dht, from, key, number));
            self.dht.record(lookup);
        }
    }

    fn look_up(&mut self, number: u64) {
        P::look_up(&mut self.dht, &self.link, number);
    }

    fn check_tables(&mut self, node: Node) {
        self.dht.network.run_tasks(node);
    }

    fn in_flight(&self) -> Option<u64> {
        Some(self.dht.network.pending() + u64::from(self.joining.is_some()))
    }

    fn deliver(&mut self) -> bool {
        let network = &mut self.dht.network;
        if network.step() {
            // Lookups left over from `live` began before the current action, and do not count.
            drop((network.take_results(), network.take_outputs()));
            return true;
        }
        let Some(node) = self.joining.take() else { return false };
        network.run_tasks(network.members().before(node));
        true
    }

    fn now(&self) -> Time {
        self.dht.network.now()
    }

    fn run_until(&mut self, until: Time) -> bool {
        if self.second.is_none() {
            self.second = Some(self.totals());
        }
        self.dht.step(until)
    }

    fn sample(&mut self) -> Sample {
        let totals = self.totals();
        let before = self.second.take().unwrap_or(totals);
        let bytes = std::mem::replace(&mut self.sampled_bytes, totals.bytes);
        totals.since(Sample { bytes, ..before })
    }

    fn properties(&self, language: Language) -> Vec<OverlayPropertyStatus> {
        vec![self.delivery(language)]
    }

    fn probes(&self) -> Box<dyn Iterator<Item = (Node, Id)> + '_> {
        let width = P::gap_width(self.dht.network.config());
        let gaps = overlay::gaps(self.population(), self.dht.members(), width);
        Box::new(gaps.flat_map(|gap| P::gap_probes(self.population(), gap)))
    }

    fn probe(&mut self, from: Node, key: Id) -> Option<Misroute> {
        self.misroute(&self.check(from, key, 0)?)
    }

    fn describe(&self, view: &mut OverlayView, language: Language) {
        view.events = self.dht.network.events();
        view.route = self.route.as_ref().map(|route| self.route_view(route, language));
        view.measured = self.measured(language);
        view.breaking = P::BOUNDS_FAILURES.then(|| P::gap_width(self.dht.network.config()));
        self.controls.describe(&self.dht, view, language);
    }

    fn roles(&self, node: Node) -> Vec<Phrase> {
        let state = match (self.up().contains(node), self.dht.members().contains(node)) {
            (false, _) => phrase!("unresponsive", "没有响应"),
            (true, false) => phrase!("joining", "正在加入"),
            (true, true) => phrase!("up", "在线"),
        };
        [state].into_iter().chain(self.controls.role(&self.dht, node)).collect()
    }

    fn tables(&self, node: Node, language: Language) -> Vec<TableView> {
        P::tables(&self.dht, node, language)
    }
}
