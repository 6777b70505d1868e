//! Finds the local variables that an `async def` may still read.
//!
//! Only these are saved at an `await`. A dead variable would make states differ that behave alike.

use super::graph::{Await, Exit, Graph, Label};
use crate::ast::{Awaited, Expression, ExpressionKind, Function, Statement, StatementKind};
use std::collections::BTreeSet;

/// A set of local variables, by index.
pub type Locals = BTreeSet<u16>;

pub struct Liveness<'a> {
    closures: &'a [Function],
    outcome: u16,
    /// The variables that are live at the start of each block.
    at_start: Vec<Locals>,
}

impl<'a> Liveness<'a> {
    pub fn new(graph: &Graph, closures: &'a [Function]) -> Self {
        let at_start = vec![Locals::new(); graph.blocks.len()];
        let mut liveness = Self { closures, outcome: graph.outcome, at_start };

        let mut predecessors = vec![Vec::new(); graph.blocks.len()];
        for (label, block) in graph.blocks.iter().enumerate() {
            block.exit.successors().into_iter().for_each(|it| predecessors[it].push(label));
        }

        let mut outdated: BTreeSet<Label> = (0..graph.blocks.len()).collect();
        while let Some(label) = outdated.pop_last() {
            let block = &graph.blocks[label];
            let mut live = liveness.before_exit(&block.exit);
            liveness.go_back(&block.statements, &mut live);
            if live != liveness.at_start[label] {
                liveness.at_start[label] = live;
                outdated.extend(&predecessors[label]);
            }
        }
        liveness
    }

    /// Returns the variables that some path reads before it assigns to them.
    pub fn at_entry(&self) -> &Locals {
        &self.at_start[0]
    }

    /// Returns the variables that must be saved during an `await`.
    pub fn during(&self, wait: &Await) -> Locals {
        let mut live = self.at_start[wait.done].clone();
        live.extend(wait.timed_out.iter().flat_map(|label| &self.at_start[*label]));
        if let ExpressionKind::Await(Awaited::Condition) = wait.expression.kind {
            self.read(&wait.expression.parts[0], &mut live);
        }
        live.remove(&self.outcome);
        live
    }

    fn before_exit(&self, exit: &Exit) -> Locals {
        let (mut live, read) = match exit {
            Exit::Jump(next) => return self.at_start[*next].clone(),
            Exit::Branch(condition, yes, no) => {
                (&self.at_start[*yes] | &self.at_start[*no], condition)
            }
            Exit::TimeOut(_) => return Locals::new(),
            Exit::Return(_, value) => (Locals::new(), value),
            Exit::Await(wait) => (self.during(wait), &wait.expression),
        };
        self.read(read, &mut live);
        live
    }

    /// Turns the variables that are live after the statements into those that are live before.
    fn go_back(&self, statements: &[Statement], live: &mut Locals) {
        for Statement { kind, .. } in statements.iter().rev() {
            match kind {
                StatementKind::Assign(targets, value) => {
                    targets.iter().rev().for_each(|target| self.assign(target, live));
                    self.read(value, live);
                }
                StatementKind::If(branches, otherwise) => {
                    let after = live.clone();
                    self.go_back(otherwise, live);
                    for (condition, block) in branches {
                        let mut in_branch = after.clone();
                        self.go_back(block, &mut in_branch);
                        live.extend(in_branch);
                        self.read(condition, live);
                    }
                }
                StatementKind::For(variables, items, body, otherwise) => {
                    let mut in_body = Locals::new();
                    self.go_back(body, &mut in_body);
                    self.assign(variables, &mut in_body);
                    self.go_back(otherwise, live);
                    live.extend(in_body);
                    self.read(items, live);
                }
                StatementKind::While(condition, body, otherwise) => {
                    let mut in_body = Locals::new();
                    self.go_back(body, &mut in_body);
                    self.go_back(otherwise, live);
                    live.extend(in_body);
                    self.read(condition, live);
                }
                _ => kind.expressions().into_iter().for_each(|it| self.read(it, live)),
            }
        }
    }

    fn assign(&self, target: &Expression, live: &mut Locals) {
        match target.kind {
            ExpressionKind::Local(index) => drop(live.remove(&index)),
            ExpressionKind::Collection(_) | ExpressionKind::Starred => {
                target.parts.iter().rev().for_each(|part| self.assign(part, live));
            }
            _ => self.read(target, live),
        }
    }

    fn read(&self, expression: &Expression, live: &mut Locals) {
        match expression.kind {
            ExpressionKind::Local(index) => drop(live.insert(index)),
            // A closure cannot be saved, so it runs in the step that creates it.
            ExpressionKind::Closure(index) => self.read_captured(index, 1, live),
            // It may not run, so it does not end the life of its variable.
            ExpressionKind::NamedValue => self.read(&expression.parts[1], live),
            ExpressionKind::Comprehension(_) | ExpressionKind::Generator => {
                expression.parts.iter().for_each(|part| self.read(part, live));
                for clause in expression.parts[1..].chunks(3) {
                    self.assign(&clause[0], live);
                }
            }
            _ => expression.parts.iter().for_each(|part| self.read(part, live)),
        }
    }

    /// Adds the variables that a closure uses, which is nested `depth` levels deep.
    fn read_captured(&self, closure: u16, depth: u8, live: &mut Locals) {
        self.closures[usize::from(closure)].walk_with_defaults(&mut |it| match it.kind {
            ExpressionKind::Outer(levels, index) if levels == depth => drop(live.insert(index)),
            ExpressionKind::Closure(inner) => self.read_captured(inner, depth + 1, live),
            _ => {}
        });
    }
}
