//! Adds the steps of processes to the graph, by running their handlers again.

use super::{FlowGraph, NodeId, Role, Source};
use crate::diagnostic::SourceLocation;
use crate::dispatch::handler;
use crate::interpreter::{EvalStop, Interpreter, Recorder};
use crate::parse::Storage;
use crate::process::{Message, Process, Stimulus};
use crate::value::Value;

impl FlowGraph {
    /// Returns the nodes of the current process's variables. One that has another value in `state` was
    /// reset by a restart.
    pub(super) fn variables_in(&mut self, state: &Process) -> Vec<NodeId> {
        let known = self.variables.remove(&self.now.1).unwrap_or_default();
        self.spend(known.len() as u32);
        let node = |(index, value): (usize, &Value)| {
            let is_volatile = state.program().variables[index].storage == Storage::Memory;
            let role = match known.get(index) {
                Some(id) if self.nodes[*id].value.equals(value) => return *id,
                Some(_) if is_volatile && !state.has_initial_value(index) => Role::Restored(index),
                Some(_) => Role::Reset(index),
                None => Role::Initial(index),
            };
            self.add(value.clone(), Source::Created, role, state.program().variables[index].at)
        };
        let all: Vec<_> = state.variables().iter().enumerate().map(node).collect();
        self.variables.insert(self.now.1, all.clone());
        all
    }

    /// Returns the node of a message that the current process receives. A message that its sender's
    /// program did not send in step `sent` is forged.
    fn message_node(
        &mut self,
        from: u32,
        sent: u32,
        message: &Message,
        at: SourceLocation,
    ) -> NodeId {
        self.sent.get(&(sent, from, self.now.1, message.clone())).copied().unwrap_or_else(|| {
            let fields = Value::tuple(message.fields.to_vec());
            let id = self.add(fields, Source::Created, Role::Forge(message.kind.clone()), at);
            (self.nodes[id].step, self.nodes[id].process) = (sent, from);
            id
        })
    }

    /// Records the reaction of process `p`, in the state `before`. If the stimulus is a message, `sent`
    /// is the step that sent it. If a crash has interrupted the reaction, `moment` is the
    /// [moment](Process::moment_of) of that crash.
    pub fn add_step(
        &mut self,
        step: u32,
        p: u32,
        before: &Process,
        stimulus: &Stimulus,
        sent: u32,
        moment: Option<usize>,
    ) {
        self.now = (step, p);
        let variables = self.variables_in(before);
        let (program, (event, choices)) = (before.program(), before.resolve(stimulus));
        let call = handler(program, &event).filter(|_| before.failure().is_none());
        if step > 0 && *stimulus == Stimulus::Start {
            self.pending.remove(&p);
            self.restarts.push((step, p, call.as_ref().map_or(0, |it| it.line)));
        }
        let Some(call) = call else { return };
        let (function, numbers, fields) = (call.function, call.numbers.clone(), call.fields);
        let message = match stimulus {
            Stimulus::Receive(from, message) => {
                Some(self.message_node(*from, sent, message, function.at))
            }
            Stimulus::Chosen(_) => self.pending.entry(p).or_default().pop_front().flatten(),
            _ => None,
        };
        let known = self.nodes.len();
        let number = |(value, name): (Value, &String)| {
            (value, Source::Created, Role::Argument(name.clone()))
        };
        let field = |(nth, value): (usize, &Value)| {
            Some((value.clone(), Source::Child(message?, nth), Role::Expression))
        };
        let numbers = numbers.into_iter().flatten().zip(&function.parameters).map(number);
        let (values, nodes): (Vec<_>, Vec<_>) = numbers
            .chain(fields.iter().enumerate().filter_map(field))
            .map(|(value, source, role)| {
                (value.clone(), self.add(value, source, role, function.at))
            })
            .unzip();
        let mut interpreter =
            Interpreter::with_effects(program, before.variables().into(), &choices);
        interpreter.clock = before.now();
        interpreter.proposals = &before.supplied_inputs().proposals;
        interpreter.recorder = Some(Box::new(Recorder::new(self, variables, &nodes)));
        let (result, _) = call.run(program, &mut interpreter, values.into_iter());
        let Some(recorder) = interpreter.recorder else { return };
        let failed = matches!(result, Err(EvalStop::Error(_))).then(|| recorder.last_operands());
        let at_crash = moment.and_then(|moment| recorder.moments.get(moment).cloned());
        let variables = at_crash.unwrap_or(recorder.variables);
        self.failed_operands.extend(failed.map(|operands| (p, operands)));
        if let Err(EvalStop::Choice(_)) = result {
            // The handler runs again once the choice has been made.
            self.nodes.truncate(known);
            while let Some(last) = self.sent.last_entry().filter(|it| *it.get() >= known) {
                last.remove();
            }
            self.pending.entry(p).or_default().push_back(message);
        } else {
            self.variables.insert(p, variables);
            self.received.extend(message.map(|id| (step, (id, p, call.line))));
        }
    }
}
