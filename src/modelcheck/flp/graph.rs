//! Builds the graph of configurations around the current step of a run.

use super::coverage::{first_fault, has_reliable_links};
use super::moves::{Label, Move, delivery_label, possible_moves, timeout_label};
use super::valency::{State, TIMEOUTS, Valencies};
use bivalent_engine::check::Value;
use bivalent_engine::run::{ProtocolText, TimeMachine, Trigger};
use bivalent_engine::sim::{Action, Event, ProcessId};
use bivalent_session::{OpenRun, event_view, fair_rounds, recent_events};
use bivalent_wire::words::Language;
use bivalent_wire::{GraphMove, GraphNode, GraphView, Valency};
use std::collections::{BTreeSet, VecDeque};

/// The maximum number of configurations of the run that the graph contains.
const MAX_PATH: usize = 9;

/// The maximum number of configurations that the search for a plan visits.
const MAX_PLAN_CONFIGURATIONS: usize = 400;

/// Computes graphs of configurations. It remembers valencies from one graph to the next.
#[derive(Default)]
pub struct GraphSearch {
    valencies: Valencies,
    walk: Option<Walk>,
}

/// The part of a graph that does not depend on valencies.
struct Walk {
    /// The run's link, the fingerprint of its configuration, and the language.
    key: (String, u128, Language),
    nodes: Vec<Node>,
    start: u32,
    earlier: u32,
    rounds: u32,
    plan: Plan,
}

struct Node {
    step: u32,
    label: String,
    state: State,
    /// The values proposed so far.
    values: Vec<Value>,
    moves: Vec<Move>,
    /// False after a fault that the search does not cover.
    is_covered: bool,
}

impl Node {
    fn valency(&self, valencies: &mut Valencies) -> Valency {
        if self.is_covered {
            valencies.valency(&self.state, &self.values)
        } else {
            Valency::Unsearched
        }
    }
}

impl GraphSearch {
    /// Returns the graph at the current step, after visiting about `more` further states. Repeat the
    /// call while [`GraphView::is_searching`] is true.
    pub fn advance(&mut self, run: &OpenRun, more: u32, language: Language) -> GraphView {
        let engine = run.engine();
        let key = (run.link().text(), engine.configuration().fingerprint(), language);
        let known = self.walk.take().filter(|walk| walk.key == key);
        let walk = self.walk.insert(known.unwrap_or_else(|| Walk::new(run, key)));
        let valencies = &mut self.valencies;
        valencies.begin(more.max(1) as usize);
        let mut graph = GraphView {
            digest: format!("{:016x}", engine.digest()),
            start: walk.start,
            earlier: walk.earlier,
            rounds: walk.rounds,
            timeouts: TIMEOUTS.into(),
            ..GraphView::default()
        };
        let Some(current) = walk.nodes.last() else { return graph };
        graph.values = current.values.iter().map(|value| value.0).collect();

        // The cheap results come first, and then those that the user needs for the next move.
        for node in walk.nodes.iter().rev().filter(|node| node.is_covered) {
            valencies.finds_two_decisions(&node.state, &node.values);
        }
        let valency = current.valency(valencies);
        if matches!(valency, Valency::Bivalent | Valency::Unknown) {
            for it in &current.moves {
                valencies.finds_two_decisions(&it.after, &current.values);
            }
            let shown = |(index, it): (usize, &Move)| GraphMove {
                act: it.act(),
                label: (run.with_names(it.label.0.clone()), run.with_names(it.label.1.clone())),
                valency: valencies.valency(&it.after, &current.values),
                is_timeout: it.is_timeout(),
                is_oldest: index == 0 && it.message().is_some(),
                is_planned: false,
            };
            graph.moves = current.moves.iter().enumerate().map(shown).collect();
        }
        if valency == Valency::Bivalent
            && let Some(found) = walk.plan.advance(current, valencies, language)
        {
            graph.moves[found.first].is_planned = true;
            graph.plan = found.labels.iter().map(|it| run.with_names(it.clone())).collect();
        }

        let mut next = None;
        for node in walk.nodes.iter().rev() {
            graph.path.push(show_node(run, node, next, valencies));
            next = Some(node);
        }
        graph.path.reverse();
        graph.is_searching = valencies.is_unfinished();
        graph
    }
}

/// Returns a configuration of the run. `next` is the one that followed it.
fn show_node(
    run: &OpenRun,
    node: &Node,
    next: Option<&Node>,
    valencies: &mut Valencies,
) -> GraphNode {
    let valency = node.valency(valencies);
    let mut exits: Vec<(u32, Vec<String>)> = Vec::new();
    if let (Valency::Bivalent, Some(next)) = (valency, next) {
        for it in node.moves.iter().filter(|it| line(&it.label) != next.label) {
            let Valency::Univalent(value) = valencies.valency(&it.after, &node.values) else {
                continue;
            };
            let label = run.with_names(line(&it.label));
            match exits.iter_mut().find(|(other, _)| *other == value) {
                Some((_, labels)) => labels.push(label),
                None => exits.push((value, vec![label])),
            }
        }
    }
    GraphNode { step: node.step, label: run.with_names(node.label.clone()), valency, exits }
}

fn line((first, second): &Label) -> String {
    format!("{first} {second}")
}

impl Walk {
    fn new(run: &OpenRun, key: (String, u128, Language)) -> Self {
        let language = key.2;
        let (starts, proposals) = find_moves(run, language);
        let earlier = starts.len().saturating_sub(MAX_PATH);
        let ends = starts.iter().skip(1).map(|(step, _)| step - 1).chain([run.current_step()]);
        let events = recent_events(run, u32::MAX, Language::English);
        let fault = first_fault(run, &events);
        let mut nodes = Vec::new();
        let scenario = run.scenario();
        if let Ok(mut machine) = TimeMachine::new(*run.protocol(), scenario) {
            for ((_, label), step) in starts.iter().zip(ends).skip(earlier) {
                machine.seek(step);
                // The properties would only slow down hypothetical moves.
                let state = machine.state().with_monitors(Vec::new());
                let proposed = proposals.iter().filter(|(at, _)| *at <= step);
                let values: BTreeSet<Value> = proposed.map(|(_, value)| *value).collect();
                let (values, moves) = (Vec::from_iter(values), possible_moves(&state, language));
                let is_covered =
                    fault.is_none_or(|fault| step < fault) && has_reliable_links(&state);
                nodes.push(Node { step, label: label.clone(), state, values, moves, is_covered });
            }
        }
        let processes = run.engine().configuration().process_count();
        let rounds = fair_rounds(processes, &events);
        let plan = nodes.last().map_or_default(Plan::new);
        let start = starts.get(1).map_or(run.current_step(), |(step, _)| step - 1);
        Self { key, nodes, start, earlier: earlier as u32, rounds, plan }
    }
}

/// A list of things that happened, each with its step.
type Timeline<T> = Vec<(u32, T)>;

/// Divides the run into moves. Returns the first step and the label of each, beginning with the
/// start of the run, and the proposed values.
fn find_moves(run: &OpenRun, language: Language) -> (Timeline<String>, Timeline<Value>) {
    let (protocol, log) = (run.protocol(), run.log());
    let mut starts = vec![(0, String::new())];
    let mut proposals = Vec::new();
    let mut acting: Option<ProcessId> = None;
    for number in 0..=run.current_step() {
        let mut reaction = None;
        for step in log.reactions(number) {
            let proposed = step.outputs.iter().filter_map(|output| protocol.values(output).1);
            proposals.extend(proposed.map(|value| (number, value)));
            reaction = Some(step);
        }
        let is_first = starts.len() == 1;
        let changes_nothing = match log.event(number) {
            Some(Event::Intervention(action)) => {
                matches!(**action, Action::Pause(_) | Action::Resume(_))
            }
            Some(Event::Start | Event::Idle | Event::Refused(_)) | None => true,
            _ => false,
        };
        let label = match reaction.as_ref().map(|step| (step, &step.trigger)) {
            _ if changes_nothing => continue,
            Some((_, Trigger::Input(_))) if is_first => continue,
            Some((step, Trigger::Message(from, message))) => {
                let is_own = *from == step.process && (is_first || acting == Some(*from));
                if is_own || step.is_ignored && step.sent.is_empty() {
                    continue;
                }
                line(&delivery_label(protocol, message, step.process, language))
            }
            Some((step, Trigger::Timer(_))) => line(&timeout_label(step.process, language)),
            _ => event_view(log, number, language).unwrap_or_default().text,
        };
        acting = reaction.map(|step| step.process);
        starts.push((number, label));
    }
    (starts, proposals)
}

/// The breadth-first search for the shortest sequence of moves that delivers the oldest message and
/// ends in a bivalent configuration. Lemma 3 of the FLP paper says that there is one.
#[derive(Default)]
struct Plan {
    queue: VecDeque<Candidate>,
    visited: BTreeSet<u128>,
}

struct Candidate {
    /// The index of the first move.
    first: usize,
    labels: Vec<String>,
    state: State,
}

impl Plan {
    fn new(start: &Node) -> Self {
        let candidate = |(first, it): (usize, &Move)| Candidate {
            first,
            labels: vec![line(&it.label)],
            state: it.after.clone(),
        };
        Self { queue: start.moves.iter().enumerate().map(candidate).collect(), ..Self::default() }
    }

    /// Continues the search until it finds a plan, fails, or has used up the budget of `valencies`.
    fn advance(
        &mut self,
        start: &Node,
        valencies: &mut Valencies,
        language: Language,
    ) -> Option<&Candidate> {
        let oldest = start.moves.first()?.message();
        loop {
            let Candidate { first, labels, state } = self.queue.front()?;
            let configuration = state.engine().configuration();
            let is_bivalent = valencies.finds_two_decisions(state, &start.values);
            if is_bivalent && oldest.is_none_or(|id| configuration.buffer.find(id).is_none()) {
                return self.queue.front();
            }
            if valencies.is_unfinished() {
                return None;
            }
            let mut next = Vec::new();
            if is_bivalent
                && self.visited.len() < MAX_PLAN_CONFIGURATIONS
                && self.visited.insert(configuration.fingerprint())
            {
                next.extend(possible_moves(state, language).into_iter().map(|it| {
                    let labels = labels.iter().cloned().chain([line(&it.label)]).collect();
                    Candidate { first: *first, labels, state: it.after }
                }));
            }
            self.queue.pop_front();
            self.queue.extend(next);
        }
    }
}
