//! Runs Bivalent's protocol code in stateright, as an independent reference for the model checker.

use bivalent::check::{Ballot, Value};
use bivalent::protocols::paxos::messages::Message;
use bivalent::run::{Protocol, Scenario};
use bivalent::sim::{Configuration, Context, Effect, Effects, Process, ProcessId};
use stateright::actor::{Actor, ActorModel, Envelope, Id, Network, Out};
use stateright::{Checker, Expectation, Model};
use std::borrow::Cow;
use std::collections::BTreeSet;
use std::fmt::Debug;

/// Adapts a process to a stateright actor.
#[derive(Clone)]
struct ProcessActor<P>(P, Context);

impl<P: Process> ProcessActor<P> {
    fn send(fx: &Effects<P>, out: &mut Out<Self>)
    where
        P::Message: Ord,
    {
        for effect in fx.list() {
            if let Effect::Send { to, message, .. } = effect {
                out.send(Id::from(to.0 as usize), message.clone());
            }
        }
    }
}

impl<P: Process> Actor for ProcessActor<P>
where
    P::Message: Ord,
{
    type Msg = P::Message;
    type State = P;
    type Timer = ();
    type Random = ();
    type Storage = ();

    fn on_start(&self, _: Id, _: &Option<()>, out: &mut Out<Self>) -> P {
        let (mut process, mut fx) = (self.0.clone(), Effects::default());
        process.start(self.1, &mut fx);
        Self::send(&fx, out);
        process
    }

    fn on_msg(
        &self,
        _: Id,
        state: &mut Cow<P>,
        from: Id,
        message: P::Message,
        out: &mut Out<Self>,
    ) {
        let (mut process, mut fx) = (state.clone().into_owned(), Effects::default());
        process.receive(self.1, ProcessId(usize::from(from) as u32), &message, &mut fx);
        Self::send(&fx, out);
        if process != **state {
            *state = Cow::Owned(process);
        }
    }
}

/// The result of a stateright search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ReferenceResult {
    pub configurations: usize,
    pub agrees: bool,
}

/// A function that returns the vote that a message announces.
pub type VoteIn<P> = fn(&<P as Process>::Message) -> Option<(Value, Ballot)>;

/// The parts of a protocol that the properties read.
struct Observed<P: Process, D> {
    processes: usize,
    decision: fn(&P) -> Option<D>,
    vote: VoteIn<P>,
}

/// The history variable of *one value chosen*. Like Bivalent's monitor, it forgets the votes for a
/// chosen value.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Votes {
    open: BTreeSet<(Value, Ballot, Id)>,
    chosen: BTreeSet<Value>,
}

fn record_vote<P: Process, D>(
    observed: &Observed<P, D>,
    before: &Votes,
    sent: Envelope<&P::Message>,
) -> Option<Votes> {
    let (value, ballot) = (observed.vote)(sent.msg).filter(|it| !before.chosen.contains(&it.0))?;
    let mut votes = before.clone();
    votes.open.insert((value, ballot, sent.src));
    if 2 * votes.open.iter().filter(|it| (it.0, it.1) == (value, ballot)).count()
        > observed.processes
    {
        votes.open.retain(|it| it.0 != value);
        votes.chosen.insert(value);
    }
    Some(votes)
}

/// Visits every configuration reachable by message deliveries alone.
/// Checks that processes have at most one `decision`, and that at most one value is chosen.
pub fn exhaust<P: Protocol + Default, D: PartialEq + Debug + 'static>(
    scenario: &Scenario,
    decision: fn(&P::Process) -> Option<D>,
    vote: VoteIn<P::Process>,
) -> ReferenceResult
where
    <P::Process as Process>::Message: Ord,
{
    let n = scenario.processes;
    let processes: Vec<P::Process> =
        scenario.ids().map(|p| P::default().process(p, n, &scenario.settings)).collect();
    let configuration = Configuration::new(processes.iter().cloned());
    let hosts =
        scenario.ids().zip(processes).map(|(p, it)| ProcessActor(it, configuration.context(p)));
    let observed = Observed { processes: n as usize, decision, vote };
    let model = ActorModel::<ProcessActor<P::Process>, _, _>::new(observed, Votes::default())
        .actors(hosts)
        .init_network(Network::new_unordered_nonduplicating([]))
        .record_msg_out(record_vote)
        .property(Expectation::Always, "agreement", |model, state| {
            let decided = state.actor_states.iter().filter_map(|it| (model.cfg.decision)(it));
            let decided: Vec<D> = decided.collect();
            decided.array_windows().all(|[a, b]| a == b) && state.history.chosen.len() < 2
        });
    let checker = model.checker().spawn_bfs().join();
    let agrees = checker.discovery("agreement").is_none();
    ReferenceResult { configurations: checker.unique_state_count(), agrees }
}

/// Returns the vote in a message of Paxos.
pub fn paxos_vote(message: &Message) -> Option<(Value, Ballot)> {
    if let Message::Accepted(ballot, value) = *message { Some((value, ballot)) } else { None }
}
