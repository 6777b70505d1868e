//! Monitors of properties over one fact per node, such as its successor list.
//!
//! The model checker stores the facts with each global state, so a fact should hold only what its
//! property reads.

use super::{NodeState, Output, Overlay, PeerProcess, Setup, State, Timer, name, to_number};
use bivalent_engine::check::{Monitor, PropertyVerdict, VerdictStatus};
use bivalent_engine::sim::{Network, Process, ProcessId, ProcessSet, digest_of};
use bivalent_overlay::Node;
use bivalent_overlay::id::Id;
use bivalent_overlay::peer::{Context, Data};
use bivalent_wire::property::ASSUMPTIONS;
use bivalent_wire::say;
use bivalent_wire::words::{Clause, Language, Phrase};
use std::sync::Arc;

/// An explanation of why a condition is false. Its text is only written when it is shown.
#[derive(Clone)]
pub struct Evidence {
    text: Arc<dyn Fn(Language) -> String + Send + Sync>,
    steps: Vec<u32>,
    lookup: Option<(Node, Id)>,
    assumption: Option<BrokenAssumption>,
}

/// The short form of evidence against an assumption.
#[derive(Clone, Copy)]
enum BrokenAssumption {
    /// A node has suspected another, which is up.
    Suspicion,
    /// A clause that says what has happened and what the overlay assumes.
    Other(Phrase),
}

impl Evidence {
    /// Creates evidence from whole sentences that name the nodes involved.
    pub fn new(text: impl Fn(Language) -> String + Send + Sync + 'static) -> Self {
        Self { text: Arc::new(text), steps: Vec::new(), lookup: None, assumption: None }
    }

    /// Adds earlier steps that contributed, such as crashes.
    pub fn with_steps(mut self, steps: impl IntoIterator<Item = u32>) -> Self {
        self.steps.extend(steps);
        self
    }

    /// Adds a lookup that shows the harm. A search appends it to its counterexample.
    pub fn with_lookup(self, origin: Node, key: Id) -> Self {
        Self { lookup: Some((origin, key)), ..self }
    }

    /// Adds a clause that says what has happened and what the overlay assumes.
    pub fn against_assumption(self, clause: Phrase) -> Self {
        Self { assumption: Some(BrokenAssumption::Other(clause)), ..self }
    }

    /// Appends a sentence. In English it must begin with a space.
    pub fn followed_by(self, sentence: Phrase) -> Self {
        let first = self.text;
        Self { text: Arc::new(move |language| first(language) + sentence.say(language)), ..self }
    }

    pub fn text(&self, language: Language) -> String {
        (self.text)(language)
    }
}

/// Returns the verdict on a property that the paper does not promise, as `caveat` explains.
pub(super) fn unpromised_verdict(
    violation: Option<&(u32, Evidence)>,
    holds: Phrase,
    caveat: Phrase,
    language: Language,
) -> PropertyVerdict {
    let (status, text, witness) = match violation {
        Some((step, evidence)) => (VerdictStatus::Violated, evidence.text(language), vec![*step]),
        None => (VerdictStatus::Holds, holds.say(language).to_owned(), Vec::new()),
    };
    PropertyVerdict { status, why: text + language.gap() + caveat.say(language), witness }
}

/// The end of a node's membership.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Departure {
    pub step: u32,
    /// True for a crash, false for a graceful leave.
    pub is_crash: bool,
}

/// The part of a node's state that a monitor reads.
#[derive(Clone, PartialEq, Hash)]
struct Observation<F> {
    is_member: bool,
    has_outstanding_work: bool,
    fact: F,
}

/// The facts of all nodes at one step.
#[derive(Clone)]
pub struct Facts<P: Overlay, F> {
    pub setup: Arc<Setup<P>>,
    /// `None` for a node that is down or outside the overlay.
    nodes: Vec<Option<Observation<F>>>,
    departures: Vec<Option<Departure>>,
    /// The fact of each node when it last finished a join.
    arrivals: Vec<Option<Arc<F>>>,
    /// The handovers in transit to running nodes: (sender, receiver, message).
    handovers: Vec<(Node, Node, P::Message)>,
}

impl<P: Overlay, F> Facts<P, F> {
    fn observation(&self, node: Node) -> Option<&Observation<F>> {
        self.nodes.get(node as usize)?.as_ref()
    }

    /// Returns the fact of a node that is up, and is a member or is joining.
    pub fn get(&self, node: Node) -> Option<&F> {
        self.observation(node).map(|it| &it.fact)
    }

    /// True if the node is up and has joined.
    pub fn is_member(&self, node: Node) -> bool {
        self.observation(node).is_some_and(|it| it.is_member)
    }

    /// True if the node is up and awaits the answer to a request for which
    /// [`Overlay::is_outstanding_work`] is true.
    pub fn has_outstanding_work(&self, node: Node) -> bool {
        self.observation(node).is_some_and(|it| it.has_outstanding_work)
    }

    /// Returns the members that are up with their facts, in the order of their identifiers.
    pub fn members(&self) -> impl Iterator<Item = (Node, &F)> + Clone {
        let members = self.setup.ring.iter().filter(|node| self.is_member(**node));
        members.filter_map(|node| Some((*node, self.get(*node)?)))
    }

    pub fn id(&self, node: Node) -> Id {
        self.setup.id(node)
    }

    /// Returns the latest crash or leave of a node that has not joined since. Use it only for
    /// evidence: the model checker does not distinguish states by it.
    pub fn departure(&self, node: Node) -> Option<Departure> {
        self.departures.get(node as usize).copied().flatten()
    }

    /// Returns a node's fact at the end of its latest join, or `None` if it has never joined.
    pub fn arrival(&self, node: Node) -> Option<&F> {
        self.arrivals.get(node as usize)?.as_deref()
    }

    /// Returns the message in transit in which the leaving node `from` hands over to `to`.
    pub fn handover(&self, from: Node, to: Node) -> Option<&P::Message> {
        self.handovers.iter().find(|it| (it.0, it.1) == (from, to)).map(|it| &it.2)
    }
}

/// Extracts a node's fact.
pub type Extract<P, F> = fn(&P, Context<'_, P>) -> F;

/// Checks a condition, and returns evidence if it is false.
pub type Check<P, F> = fn(&Facts<P, F>) -> Option<Evidence>;

/// Returns evidence if maintenance cannot reach a goal while the membership stays as it is.
pub type Obstacle<P, F> = fn(&Facts<P, F>, State<'_, P>) -> Option<Evidence>;

/// Checks an assumption against the facts and the messages in transit, each with its receiver.
pub type Assume<P, F> =
    fn(&Facts<P, F>, &[(Node, &<P as bivalent_overlay::peer::Peer>::Message)]) -> Option<Evidence>;

/// The name and texts of a property.
#[derive(Clone, Copy, Debug)]
pub struct Property {
    /// The name in scripts and JSON.
    pub name: &'static str,
    pub title: Phrase,
    /// The sentence that is shown while the property holds.
    pub holds: Phrase,
}

impl Property {
    /// Creates the monitor that checks the property on the facts that `extract` returns.
    pub fn monitor<P: Overlay, F: Data>(
        self,
        extract: Extract<P, F>,
        kind: Kind<P, F>,
    ) -> Box<dyn Monitor<PeerProcess<P>>> {
        Box::new(FactMonitor {
            property: self,
            extract,
            kind,
            facts: None,
            has_changed: false,
            has_lost_node: false,
            suspicions: Suspicions::default(),
            violation: None,
        })
    }
}

/// The way in which a property is checked.
#[derive(Clone)]
pub enum Kind<P: Overlay, F> {
    /// An invariant. Its first violation stays on record.
    Invariant(Check<P, F>),
    /// A goal that must be reached again after every change, such as an ideal ring.
    Convergence(Check<P, F>, Obstacle<P, F>),
    /// An assumption about every state. A search avoids the states that violate it. A run records
    /// its first violation as *impossible*. The property named [`ASSUMPTIONS`] also records the
    /// first false suspicion.
    Assumption(Assume<P, F>),
    /// An assumption about only the states directly after a crash, a leave, or the end of a
    /// handover. If the overlay's own rules make the condition false, the assumption still holds.
    CrashAssumption(Assume<P, F>),
}

#[derive(Clone)]
struct FactMonitor<P: Overlay, F> {
    property: Property,
    extract: Extract<P, F>,
    kind: Kind<P, F>,
    /// `None` until the first process is seen.
    facts: Option<Facts<P, F>>,
    /// True if the facts have changed during the current step.
    has_changed: bool,
    /// True if a member or a joining node has crashed or left during the current step.
    has_lost_node: bool,
    suspicions: Suspicions,
    /// The first violation, with its step.
    violation: Option<(u32, Evidence)>,
}

/// Tells false suspicions from the timeouts of requests to nodes that were down.
#[derive(Clone, Default)]
struct Suspicions {
    /// The request that timed out during the current step: (sender, receiver).
    timeout: Option<(Node, Node)>,
    /// The nodes that answered requests after the previous step.
    present: ProcessSet,
    /// The requests that were already pending when their receivers began to answer: (sender, receiver).
    early: Vec<(Node, Node)>,
    wrong: FalseSuspicions,
}

impl Suspicions {
    /// Ends a step, and returns evidence if a node wrongly suspected another during it.
    fn end_step<P: Overlay, F>(
        &mut self,
        facts: &Facts<P, F>,
        state: State<'_, P>,
    ) -> Option<Evidence> {
        let answers =
            |node| facts.is_member(node) || P::ANSWERS_WHILE_JOINING && facts.get(node).is_some();
        let mistake = self.timeout.take().and_then(|(node, suspect)| {
            let is_early = self.early.contains(&(node, suspect));
            // Where joining nodes ignore requests, a late timeout is part of every restart.
            let is_excused = is_early && !(P::ANSWERS_WHILE_JOINING && facts.is_member(suspect));
            let is_wrong = answers(suspect) && !is_excused;
            is_wrong.then_some((name(node), name(suspect), is_early))
        });
        if let Some((node, suspect, _)) = mistake {
            self.wrong.record(node, suspect, state.network());
        }

        let present: ProcessSet = state.ids().filter(|p| answers(p.0)).collect();
        for new in present.without(self.present).iter() {
            self.early.extend(state.ids().map(|sender| (sender.0, new.0)));
        }
        self.early.retain(|(sender, to)| state.state_of(name(*sender)).process.may_suspect(*to));
        self.present = present;
        mistake.map(|(node, suspect, is_early)| false_suspicion(node, suspect, is_early))
    }
}

fn false_suspicion(node: ProcessId, suspect: ProcessId, is_early: bool) -> Evidence {
    let evidence = Evidence::new(move |language| match is_early {
        true => say!(
            language,
            "{node} suspects {suspect}, which is a member again, because a request from before its return has timed out.",
            "{suspect} 已重新加入，但此前发给它的请求超时，{node} 因而怀疑它已崩溃。"
        ),
        false => say!(
            language,
            "{node} suspects {suspect}, which is up. Only requests to crashed nodes may time out.",
            "{node} 怀疑 {suspect} 已崩溃，而它其实在线。只有发给已崩溃节点的请求才允许超时。"
        ),
    });
    Evidence { assumption: Some(BrokenAssumption::Suspicion), ..evidence }
}

/// The timeouts of a run's requests to nodes that were up.
#[derive(Clone, Copy, Default)]
pub struct FalseSuspicions {
    senders: ProcessSet,
    suspects: ProcessSet,
    /// True if a request timed out on a link that was not cut.
    has_connected_pair: bool,
}

impl FalseSuspicions {
    pub fn record(&mut self, node: ProcessId, suspect: ProcessId, network: &Network) {
        self.senders.insert(node);
        self.suspects.insert(suspect);
        self.has_connected_pair |= !network.is_cut(node, suspect) && !network.is_cut(suspect, node);
    }

    /// Says that live nodes have not answered in time. Of several nodes it names none, since any of
    /// them may be the one that matters.
    pub fn describe<P: Overlay>(&self, state: State<'_, P>, language: Language) -> Option<Clause> {
        let (node, suspect) = (self.senders.iter().next()?, self.suspects.iter().next()?);
        let is_partitioned = !self.has_connected_pair && !state.network().cuts.is_empty();

        let fact = match (self.senders.len(), self.suspects.len()) {
            (1, 1) if is_partitioned => say!(
                language,
                "a partition hides {suspect} from {node}",
                "网络分区使 {node} 联系不上 {suspect}"
            ),
            _ if is_partitioned => say!(
                language,
                "a partition hides nodes from each other",
                "网络分区使一些节点互相联系不上"
            ),
            (1, 1) => {
                say!(language, "{node} wrongly suspected {suspect}", "{node} 误判 {suspect} 已崩溃")
            }
            (_, 1) => say!(language, "{suspect} was wrongly suspected", "{suspect} 被误判为已崩溃"),
            _ => say!(language, "several nodes were wrongly suspected", "多个节点被误判为已崩溃"),
        };
        let overlay = P::ABOUT.title.say(language);
        Some(Clause::new(say!(
            language,
            "{fact}, and {overlay} assumes that live nodes answer in time",
            "{fact}，而 {overlay} 假定在线节点都能及时应答"
        )))
    }
}

type InTransit<'a, P> = [(ProcessId, &'a <PeerProcess<P> as Process>::Message)];

impl<P: Overlay, F: Data> FactMonitor<P, F> {
    fn fact(&self, state: NodeState<'_, P>) -> Option<Observation<F>> {
        let peer = state.process.peer().filter(|_| !state.status.is_down())?;
        Some(Observation {
            is_member: peer.is_member(),
            has_outstanding_work: state.process.pending().any(|(_, it)| P::is_outstanding_work(it)),
            fact: (self.extract)(peer, state.process.context()),
        })
    }

    fn check(&self, in_transit: &InTransit<'_, P>) -> Option<Evidence> {
        let facts = self.facts.as_ref()?;
        match self.kind {
            Kind::Invariant(check) | Kind::Convergence(check, _) => check(facts),
            Kind::Assumption(check) | Kind::CrashAssumption(check) => {
                let payloads = in_transit.iter().filter_map(|(to, it)| Some((to.0, it.payload()?)));
                check(facts, &payloads.collect::<Vec<_>>())
            }
        }
    }

    fn is_assumption(&self) -> bool {
        matches!(self.kind, Kind::Assumption(_) | Kind::CrashAssumption(_))
    }

    /// Finds the handovers in transit. Returns true if one has arrived or was lost in this step.
    fn update_handovers(&mut self, state: State<'_, P>) -> bool {
        let Some(facts) = &mut self.facts else { return false };
        let before = facts.handovers.len();
        let has_left = |it: &Departure| !it.is_crash && it.step == state.step_count();
        if before > 0 || facts.departures.iter().flatten().any(has_left) {
            let handovers = state.messages().filter_map(|(_, it)| {
                let message = it.message.payload().filter(|message| P::is_handover(message))?;
                facts.get(it.to.0).map(|_| (it.id.from.0, it.to.0, message.clone()))
            });
            facts.handovers = handovers.collect();
        }
        facts.handovers.len() < before
    }

    /// Checks an assumption at the end of a step.
    fn check_assumption(&mut self, state: State<'_, P>, has_handed_over: bool) -> Option<Evidence> {
        let facts = self.facts.as_ref()?;
        // Removing a member from the tables can do as much harm as its crash.
        self.has_lost_node |=
            self.suspicions.timeout.is_some_and(|(_, suspect)| facts.is_member(suspect));
        if self.property.name == ASSUMPTIONS
            && let Some(evidence) = self.suspicions.end_step(facts, state)
        {
            return Some(evidence);
        }
        if self.constrains_only_crashes() && !self.has_lost_node && !has_handed_over {
            return None;
        }
        let all = state.messages().map(|(_, it)| (it.to, it.message));
        self.check(&all.filter(|(to, _)| !state.state_of(*to).status.is_down()).collect::<Vec<_>>())
    }

    /// Returns the status, with the step of a violation and the evidence.
    fn judge(&self, state: State<'_, P>) -> (VerdictStatus, Option<u32>, Option<Evidence>) {
        if let Some((step, evidence)) = &self.violation {
            let status = match self.is_assumption() {
                true => VerdictStatus::Impossible,
                false => VerdictStatus::Violated,
            };
            return (status, Some(*step), Some(evidence.clone()));
        }
        if let (Kind::Convergence(check, obstacle), Some(facts)) = (&self.kind, &self.facts)
            && let Some(unmet) = check(facts)
        {
            let obstacle = obstacle(facts, state).filter(|_| !is_membership_changing(state));
            return match obstacle {
                Some(obstacle) => (VerdictStatus::Impossible, None, Some(obstacle)),
                None => (VerdictStatus::Pending, None, Some(unmet)),
            };
        }
        (VerdictStatus::Holds, None, None)
    }
}

/// True if a node is joining, or will join or crash without a further action of the user.
fn is_membership_changing<P: Overlay>(state: State<'_, P>) -> bool {
    state.ids().filter(|p| !state.state_of(*p).status.is_down()).any(|p| {
        state.state_of(p).process.peer().is_some_and(|peer| !peer.is_member())
            || state.is_timer_set(p, Timer::Join)
            || state.planned_crash(p).is_some()
    })
}

impl<P: Overlay, F: Data> Monitor<PeerProcess<P>> for FactMonitor<P, F> {
    fn property(&self) -> (&'static str, Phrase) {
        (self.property.name, self.property.title)
    }

    fn on_output(&mut self, _: u32, p: ProcessId, output: &Output<P::Output>) {
        if let Output::Timeout(suspect) = output {
            self.suspicions.timeout = Some((p.0, *suspect));
        }
    }

    fn on_state(&mut self, step: u32, p: ProcessId, state: NodeState<'_, P>) {
        let fact = self.fact(state);
        let facts = self.facts.get_or_insert_with(|| {
            let setup = state.process.setup.clone();
            let count = setup.ids.len();
            let (nodes, departures) = (vec![None; count], vec![None; count]);
            Facts { setup, nodes, departures, arrivals: vec![None; count], handovers: Vec::new() }
        });
        let index = p.0 as usize;
        match &fact {
            Some(Observation { is_member: true, fact, .. }) => {
                facts.departures[index] = None;
                if facts.get(p.0).is_some() && !facts.is_member(p.0) {
                    facts.arrivals[index] = Some(Arc::new(fact.clone()));
                }
            }
            _ if facts.is_member(p.0) => {
                let is_crash = state.status.is_down();
                facts.departures[index] = Some(Departure { step, is_crash });
            }
            _ => {}
        }
        self.has_changed |= facts.nodes[index] != fact;
        self.has_lost_node |= facts.nodes[index].is_some() && fact.is_none();
        facts.nodes[index] = fact;
    }

    fn on_step_end(&mut self, state: State<'_, P>) {
        if self.violation.is_none() {
            let has_handed_over = self.update_handovers(state);
            let evidence = match self.kind {
                Kind::Invariant(_) if self.has_changed || has_handed_over => self.check(&[]),
                _ if self.is_assumption() => self.check_assumption(state, has_handed_over),
                _ => None,
            };
            self.violation = evidence.map(|evidence| (state.step_count(), evidence));
        } else if let Some(facts) =
            self.facts.as_ref().filter(|_| self.property.name == ASSUMPTIONS)
        {
            // A later suspicion may be the one that does harm.
            self.suspicions.end_step(facts, state);
        }
        (self.has_changed, self.has_lost_node) = (false, false);
    }

    fn input_digest(&self, _: &[Output<P::Output>], state: NodeState<'_, P>) -> Option<u128> {
        Some(digest_of(&self.fact(state)))
    }

    fn is_violated(&self) -> Option<bool> {
        let is_invariant = matches!(self.kind, Kind::Invariant(_));
        is_invariant.then(|| self.violation.is_some() || self.check(&[]).is_some())
    }

    fn assumptions_hold(&self, in_transit: &InTransit<'_, P>) -> Option<bool> {
        self.is_assumption().then(|| self.check(in_transit).is_none())
    }

    fn constrains_only_crashes(&self) -> bool {
        matches!(self.kind, Kind::CrashAssumption(_))
    }

    fn demonstration(&self, _: State<'_, P>) -> Option<(ProcessId, String)> {
        let (origin, key) = self.violation.as_ref()?.1.lookup?;
        let space = &self.facts.as_ref()?.setup.space;
        Some((name(origin), format!("lookup.{}", space.format.write(to_number(space, key)))))
    }

    fn depends_on_algorithm(&self) -> bool {
        !self.is_assumption()
    }

    fn status(&self, state: State<'_, P>) -> VerdictStatus {
        self.judge(state).0
    }

    fn verdict(&self, state: State<'_, P>, language: Language) -> PropertyVerdict {
        let (status, step, evidence) = self.judge(state);
        let Some(evidence) = evidence else {
            let why = self.property.holds.say(language).to_owned();
            return PropertyVerdict { status, why, witness: Vec::new() };
        };
        let text = evidence.text(language);
        let why = match step {
            Some(step) if self.is_assumption() => {
                say!(
                    language,
                    "Assumption broken at step {step}. {text}",
                    "前提从第 {step} 步起不成立。{text}"
                )
            }
            _ => text,
        };
        PropertyVerdict::new(status, why, &[&evidence.steps[..], step.as_slice()].concat())
    }

    fn broken_assumption(&self, state: State<'_, P>, language: Language) -> Option<Clause> {
        let (_, evidence) = self.violation.as_ref()?;
        match evidence.assumption? {
            BrokenAssumption::Suspicion => self.suspicions.wrong.describe(state, language),
            BrokenAssumption::Other(clause) => Some(Clause::new(clause.say(language))),
        }
    }

    fn fingerprint(&self) -> u128 {
        digest_of(&(self.facts.as_ref().map(|facts| &facts.nodes), self.violation.is_some()))
    }
}
