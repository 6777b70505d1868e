//! The facts and quantities of a run, an overlay network or a history that conditions refer to.

use super::parse::process;
use super::{Fact, MessageCounter, NamedQuantity, Quantity};
use crate::{Session, recent_events};
use bivalent_session::{
    Link, OpenRun, Run, fair_rounds, most_leaders, open_at_link_step, overwritten_entries,
};
use bivalent_wire::compact::CompactCollect;
use bivalent_wire::overlays::overlay::OverlayView;
use bivalent_wire::property::is_named;
use bivalent_wire::words::Language;
use bivalent_wire::{
    EventKind, EventMessage, EventView, OutcomeKind, ProcessStatus, RunView, VerdictStatus,
};
use std::collections::BTreeSet;
use std::sync::OnceLock;

/// A snapshot of a run, an overlay network or an operation history, against which conditions are
/// evaluated.
pub struct ConditionFacts(Subject);

enum Subject {
    Run(Box<RunFacts>),
    Overlay(Box<OverlayView>),
    /// Only the status of each property, which is all that an operation history offers.
    Properties(Vec<(String, VerdictStatus)>),
}

/// A run's view at the current step, and the events that led there.
struct RunFacts {
    view: RunView,
    events: Vec<EventView>,
    /// The run, for the facts below. They take a replay, and few conditions need them.
    link: Link,
    outcome: OnceLock<Option<OutcomeKind>>,
    leaders: OnceLock<Option<u32>>,
    overwritten: OnceLock<Option<u32>>,
}

impl ConditionFacts {
    /// Takes a snapshot of a run at its current step, for evaluating conditions.
    pub fn of(session: &mut Session) -> Self {
        let language = Language::English;
        session.without_names(|session| {
            let view = session.view_without_outcome(language);
            let events = recent_events(session, u32::MAX, language);
            Self(Subject::Run(Box::new(RunFacts {
                view,
                events,
                link: session.link(),
                outcome: OnceLock::new(),
                leaders: OnceLock::new(),
                overwritten: OnceLock::new(),
            })))
        })
    }

    /// Supplies the outcome that the run shows at this step, which saves computing it again.
    pub(crate) fn with_outcome(mut self, kind: Option<OutcomeKind>) -> Self {
        if let Subject::Run(run) = &mut self.0 {
            run.outcome = OnceLock::from(kind);
        }
        self
    }

    /// Takes a snapshot of an overlay network, for evaluating conditions.
    pub fn of_overlay(view: OverlayView) -> Self {
        Self(Subject::Overlay(Box::new(view)))
    }

    /// Creates a snapshot that holds only each property's name and status.
    pub fn of_lanes(properties: Vec<(String, VerdictStatus)>) -> Self {
        Self(Subject::Properties(properties))
    }

    /// Replaces the placeholder `CLOCK` in a condition `clock(pN)...` by that process's current
    /// timestamp.
    pub(crate) fn substitute_clock(&self, condition: String) -> String {
        let Subject::Run(run) = &self.0 else { return condition };
        let process =
            condition.strip_prefix("clock(").and_then(|rest| process(rest.split(')').next()?));
        let clock = process.and_then(|process| run.clock(process));
        clock.map_or(condition.clone(), |clock| condition.replace("CLOCK", &clock.to_string()))
    }

    /// Returns the run's first warning, for example that its replay differs from the original.
    pub fn warning(&self) -> Option<&str> {
        match &self.0 {
            Subject::Run(run) => run.view.warnings.first().map(String::as_str),
            _ => None,
        }
    }

    pub(super) fn value(&self, quantity: &Quantity) -> Option<u64> {
        match (quantity, &self.0) {
            (Quantity::Number(number), _) => Some(u64::from(*number)),
            (quantity, Subject::Run(run)) => run.value(quantity),
            (Quantity::Named(name), Subject::Overlay(view)) => overlay_quantity(view, *name),
            (_, Subject::Overlay(_) | Subject::Properties(_)) => None,
        }
    }

    pub(super) fn holds(&self, fact: &Fact) -> bool {
        match (fact, &self.0) {
            (Fact::Compare(left, relation, right), _) => {
                let both = self.value(left).zip(self.value(right));
                both.is_some_and(|(left, right)| relation.holds(left, right))
            }
            (Fact::Property(name, status), Subject::Run(run)) => {
                run.view.properties.iter().any(|it| it.name == *name && it.verdict == *status)
            }
            (Fact::Property(name, status), Subject::Overlay(view)) => {
                view.properties.iter().any(|it| is_named(&it.name, name) && it.status == *status)
            }
            (Fact::Property(name, status), Subject::Properties(properties)) => {
                properties.iter().any(|property| property.0 == *name && property.1 == *status)
            }
            (Fact::Process(p, state), Subject::Run(run)) => run.is_in_state(*p, state),
            (Fact::Lookup(right), Subject::Overlay(view)) => {
                view.ended().is_some_and(|route| route.right == *right)
            }
            (Fact::Outcome(kinds), Subject::Run(run)) => {
                run.outcome().is_some_and(|kind| kinds.contains(&kind))
            }
            (Fact::Process(..) | Fact::Lookup(_) | Fact::Outcome(_), _) => false,
        }
    }
}

/// Returns the value of a named quantity in an overlay network, or `None` if it is undefined.
fn overlay_quantity(view: &OverlayView, name: NamedQuantity) -> Option<u64> {
    let measured = &view.measured;
    Some(match name {
        NamedQuantity::Nodes => view.nodes.into(),
        NamedQuantity::Silent => view.silent(),
        NamedQuantity::Adjacent => view.adjacent(),
        NamedQuantity::Hops => view.ended()?.hops.len() as u64,
        NamedQuantity::Lookups => measured.lookups,
        NamedQuantity::Astray => measured.wrong + measured.failed,
        NamedQuantity::Mean if measured.right > 0 => measured.mean,
        NamedQuantity::Known => measured.state / 1000,
        _ => return None,
    })
}

impl RunFacts {
    fn replay(&self) -> Option<Box<OpenRun>> {
        open_at_link_step(self.link.clone()).ok()
    }

    fn outcome(&self) -> Option<OutcomeKind> {
        *self.outcome.get_or_init(|| {
            let mut run = self.replay()?;
            run.withhold_values();
            let outcome = run.outcome(Language::English)?;
            outcome.is_shown_at(self.view.step).then_some(outcome.kind)
        })
    }

    fn total(&self, known: &OnceLock<Option<u32>>, count: fn(&Run) -> u32) -> Option<usize> {
        let total = known.get_or_init(|| self.replay().map(|run| count(&run)));
        total.map(|total| total as usize)
    }

    fn named(&self, name: NamedQuantity) -> Option<u64> {
        let processes = &self.view.processes;
        let with =
            |is_so: fn(ProcessStatus) -> bool| processes.iter().filter(|p| is_so(p.status)).count();
        let count = match name {
            NamedQuantity::Step => self.view.step as usize,
            NamedQuantity::Interventions => {
                self.events.iter().filter(|event| event.kind == EventKind::Act).count()
            }
            NamedQuantity::Processes => processes.len(),
            NamedQuantity::Down => with(ProcessStatus::is_down),
            NamedQuantity::Paused => with(|status| status == ProcessStatus::Paused),
            NamedQuantity::Decided => processes.iter().filter(|p| p.decided.is_some()).count(),
            NamedQuantity::Values => {
                let earlier = self.events.iter().filter_map(|e| e.decided);
                let now = processes.iter().filter_map(|p| p.decided);
                earlier.chain(now).compact_collect::<BTreeSet<u32>>().len()
            }
            NamedQuantity::Messages => self.view.in_flight as usize,
            NamedQuantity::Cuts => self.view.cuts.len(),
            NamedQuantity::Rounds => fair_rounds(processes.len() as u32, &self.events) as usize,
            NamedQuantity::Byzantine => processes.iter().filter(|p| p.is_byzantine).count(),
            NamedQuantity::Losses => self.counted(MessageCounter::Lost, |_| true),
            NamedQuantity::Forged => {
                let sends = self.events.iter().flat_map(|event| &event.sends);
                sends.filter(|message| message.forged && message.lost.is_none()).count()
            }
            NamedQuantity::Leaders => self.total(&self.leaders, most_leaders)?,
            NamedQuantity::Overwritten => self.total(&self.overwritten, overwritten_entries)?,
            NamedQuantity::Inversions => self.pairs(|earlier, later| earlier > later),
            NamedQuantity::Ties => self.pairs(|earlier, later| earlier == later),
            NamedQuantity::Nodes
            | NamedQuantity::Silent
            | NamedQuantity::Adjacent
            | NamedQuantity::Hops
            | NamedQuantity::Lookups
            | NamedQuantity::Astray
            | NamedQuantity::Mean
            | NamedQuantity::Known => return None,
        };
        Some(count as u64)
    }

    /// Counts the pairs of timestamps (earlier step, later step) that satisfy a predicate.
    fn pairs(&self, matches_filter: impl Fn(u64, u64) -> bool) -> usize {
        let stamps: Vec<u64> = self.events.iter().filter_map(|event| event.clock).collect();
        let after = |(i, earlier): (usize, &u64)| {
            stamps[i + 1..].iter().filter(|later| matches_filter(*earlier, **later)).count()
        };
        stamps.iter().enumerate().map(after).sum()
    }

    /// Returns a filter for the events of process `p`. If the run has logical clocks, only events
    /// with a timestamp pass, which excludes user actions such as pausing the process.
    fn is_event_of(&self, p: u32) -> impl Fn(&&EventView) -> bool {
        let has_clocks = self.events.iter().any(|event| event.clock.is_some());
        move |event| event.process == Some(p) && (event.clock.is_some() || !has_clocks)
    }

    fn latest(&self, p: u32) -> Option<&EventView> {
        self.events.iter().rev().find(self.is_event_of(p))
    }

    fn clock(&self, p: u32) -> Option<u64> {
        let of = self.events.iter().rev().filter(|event| event.process == Some(p));
        of.filter_map(|event| event.clock).next()
    }

    /// Counts the events of process `whose` that happened before the latest event of process `of`.
    fn past(&self, of: u32, whose: u32) -> usize {
        let Some(latest) = self.latest(of) else { return 0 };
        let mut past = BTreeSet::new();
        let mut open = latest.causes.clone();
        while let Some(step) = open.pop() {
            if past.insert(step)
                && let Some(event) = self.events.get(step as usize)
            {
                open.extend(&event.causes);
            }
        }
        let theirs = past.iter().filter_map(|step| self.events.get(*step as usize));
        theirs.filter(self.is_event_of(whose)).count()
    }

    fn counted(
        &self,
        what: MessageCounter,
        matches_filter: impl Fn(&EventMessage) -> bool,
    ) -> usize {
        let sends = || self.events.iter().flat_map(|event| &event.sends);
        let arrivals = || self.events.iter().filter_map(|event| event.received.as_ref());
        match what {
            MessageCounter::Times => {
                self.events.iter().filter(|event| event.sends.iter().any(&matches_filter)).count()
            }
            MessageCounter::Sent => {
                // A message is listed again in the step that drops or forges it.
                let matching = sends().filter(|message| matches_filter(message));
                matching.map(|message| &message.id).compact_collect::<BTreeSet<_>>().len()
            }
            MessageCounter::Delivered => arrivals()
                .filter(|message| message.lost.is_none() && matches_filter(message))
                .count(),
            MessageCounter::Lost => {
                let all = sends().chain(arrivals());
                all.filter(|message| message.lost.is_some() && matches_filter(message)).count()
            }
        }
    }

    fn value(&self, quantity: &Quantity) -> Option<u64> {
        match quantity {
            Quantity::Number(number) => Some(u64::from(*number)),
            Quantity::Named(name) => self.named(*name),
            Quantity::Decision(p) => self.view.processes.get(*p as usize)?.decided.map(u64::from),
            Quantity::Clock(p) => self.clock(*p),
            Quantity::Past { of, whose } => Some(self.past(*of, *whose) as u64),
            Quantity::Counted { what, kind, by, to } => {
                let matches_filter = |message: &EventMessage| {
                    message.kind == *kind
                        && by.is_none_or(|by| message.from == by)
                        && to.is_none_or(|to| message.to == to)
                };
                Some(self.counted(*what, matches_filter) as u64)
            }
        }
    }

    /// True if process `p` is in the named state.
    fn is_in_state(&self, p: u32, state: &str) -> bool {
        let process = self.view.processes.get(p as usize);
        process.is_some_and(|process| match state {
            "decided" => process.decided.is_some(),
            status => process.status.name() == status,
        })
    }
}
