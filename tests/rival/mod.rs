//! Runs Bivalent's protocol code in stateright, as an independent reference for the model checker.

use bivalent::run::{Protocol, Scenario};
use bivalent::sim::{Configuration, Context, Effect, Effects, Process, ProcessId};
use stateright::actor::{Actor, ActorModel, Id, Network, Out};
use stateright::{Checker, Expectation, Model};
use std::borrow::Cow;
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

/// Visits every configuration reachable by message deliveries alone, breadth first on `threads`
/// threads. `decision` returns a process's decided value.
pub fn exhaust<P: Protocol + Default, D: PartialEq + Debug + 'static>(
    scenario: &Scenario,
    threads: usize,
    decision: fn(&P::Process) -> Option<D>,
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
    let model =
        ActorModel::<ProcessActor<P::Process>, fn(&P::Process) -> Option<D>, ()>::new(decision, ())
            .actors(hosts)
            .init_network(Network::new_unordered_nonduplicating([]))
            .property(Expectation::Always, "agreement", |model, state| {
                let decided = state.actor_states.iter().filter_map(|process| (model.cfg)(process));
                let decided: Vec<D> = decided.collect();
                decided.windows(2).all(|pair| pair[0] == pair[1])
            });
    let checker = model.checker().threads(threads).spawn_bfs().join();
    let agrees = checker.discovery("agreement").is_none();
    ReferenceResult { configurations: checker.unique_state_count(), agrees }
}
