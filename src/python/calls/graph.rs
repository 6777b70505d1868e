//! Splits an `async def` into basic blocks.
//!
//! Only statements that await or jump are split. All others stay whole within their block.

use super::ResultUse;
use super::builder::Builder;
use crate::ast::{
    Block, Expression, ExpressionKind, Function, Operator, Statement, StatementKind, all_statements,
};
use crate::diagnostic::SourceLocation;
use crate::library::Builtin;
use crate::parse::Variable;
use std::collections::BTreeSet;

/// The index of a basic block. The function starts in the first.
pub type Label = usize;

pub struct BasicBlock {
    pub statements: Block,
    pub exit: Exit,
}

pub enum Exit {
    Jump(Label),
    /// The condition, and the blocks for true and for false.
    Branch(Expression, Label, Label),
    /// The location of the `return`, and its value.
    Return(SourceLocation, Expression),
    /// The function raises `TimeoutError` to its caller, after the `finally` of the `try` here.
    TimeOut(SourceLocation),
    Await(Await),
}

impl Exit {
    pub fn successors(&self) -> Vec<Label> {
        match self {
            Self::Jump(next) => vec![*next],
            Self::Branch(_, yes, no) => vec![*yes, *no],
            Self::Return(..) | Self::TimeOut(_) => Vec::new(),
            Self::Await(wait) => [wait.done].into_iter().chain(wait.timed_out).collect(),
        }
    }
}

pub struct Await {
    pub expression: Expression,
    pub result: ResultUse,
    /// The block that continues. It finds the result in the second item of [`Graph::outcome`].
    pub done: Label,
    /// The block that continues after a timeout, if a `try` of this function encloses the `await`.
    pub timed_out: Option<Label>,
}

pub struct Graph {
    pub blocks: Vec<BasicBlock>,
    /// The local variable with the outcome of the latest `await`.
    pub outcome: u16,
    /// The number of local variables, including generated ones.
    pub locals: u16,
}

/// The blocks to which the current statement may jump.
#[derive(Clone, Copy, Default)]
struct Targets {
    after_loop: Label,
    next_iteration: Label,
    timed_out: Option<Label>,
    /// The way to the innermost `finally` for a `return`, and the variable that keeps the result.
    returned: Option<(Label, u16)>,
    /// The number of pairs of generated variables that are in use.
    depth: u16,
}

struct Splitter<'a> {
    function: &'a Function,
    variables: &'a [Variable],
    graph: Graph,
    /// The block to which statements are added.
    current: Label,
}

impl Graph {
    pub fn new(function: &Function, variables: &[Variable]) -> Self {
        // A resumed function gets its two arguments in the first two variables.
        let outcome = function.locals.len().max(2) as u16;
        let graph = Self { blocks: Vec::new(), outcome, locals: outcome + 1 };
        let mut splitter = Splitter { function, variables, graph, current: 0 };
        splitter.new_block();
        splitter.block(&function.body, Targets::default());
        splitter.graph
    }
}

impl Splitter<'_> {
    /// Adds a block, which returns `None` unless it gets another exit.
    fn new_block(&mut self) -> Label {
        let code = Builder::near(self.function.at);
        let exit = Exit::Return(code.at, code.none());
        self.graph.blocks.push(BasicBlock { statements: Block::new(), exit });
        self.graph.blocks.len() - 1
    }

    fn push(&mut self, statement: Statement) {
        self.graph.blocks[self.current].statements.push(statement);
    }

    /// Ends the current block, and continues in `next`.
    fn end(&mut self, exit: Exit, next: Label) {
        self.graph.blocks[self.current].exit = exit;
        self.current = next;
    }

    /// Ends the current block. The statements that follow are unreachable.
    fn leave(&mut self, exit: Exit) {
        let unreachable = self.new_block();
        self.end(exit, unreachable);
    }

    fn block(&mut self, block: &Block, targets: Targets) {
        for statement in block {
            if needs_splitting(statement) {
                self.statement(statement, targets);
            } else {
                self.push(statement.clone());
            }
        }
    }

    fn statement(&mut self, statement: &Statement, targets: Targets) {
        let at = statement.at;
        match &statement.kind {
            StatementKind::Break => self.leave(Exit::Jump(targets.after_loop)),
            StatementKind::Continue => self.leave(Exit::Jump(targets.next_iteration)),
            StatementKind::Return(value) => {
                let value = self.value(value, ResultUse::Value, targets);
                let exit = self.exit_with(at, value, targets);
                self.leave(exit);
            }
            StatementKind::Evaluate(value) => {
                let rest = self.value(value, ResultUse::Discarded, targets);
                if !value.is_await() {
                    self.push(Statement { at, kind: StatementKind::Evaluate(rest) });
                }
            }
            StatementKind::Update(target, operator, value) => {
                self.update(at, (target, *operator, value), targets);
            }
            StatementKind::Assert(condition, text) => {
                let condition = self.value(condition, ResultUse::Value, targets);
                self.push(Statement { at, kind: StatementKind::Assert(condition, text.clone()) });
            }
            StatementKind::Assign(variables, value) => {
                let value = self.value(value, self.use_by(&variables[0]), targets);
                self.push(Statement { at, kind: StatementKind::Assign(variables.clone(), value) });
            }
            StatementKind::If(branches, otherwise) => self.branches(branches, otherwise, targets),
            StatementKind::While(condition, body, otherwise) => {
                self.split_loop(condition, Block::new(), (body, otherwise), targets);
            }
            StatementKind::For(variables, items, body, otherwise) => {
                self.for_loop(at, (variables, items), (body, otherwise), targets);
            }
            StatementKind::Try(body, handler, otherwise) => {
                let (timed_out, after) = (self.new_block(), self.new_block());
                self.block(body, Targets { timed_out: Some(timed_out), ..targets });
                self.block(otherwise, targets);
                self.end(Exit::Jump(after), timed_out);
                self.block(handler, targets);
                self.end(Exit::Jump(after), after);
            }
            StatementKind::Finally(body, cleanup) => self.finally(at, body, cleanup, targets),
            _ => self.push(statement.clone()),
        }
    }

    /// Returns the exit for a `return`, which runs any `finally` first.
    fn exit_with(&mut self, at: SourceLocation, value: Expression, targets: Targets) -> Exit {
        let Some((next, result)) = targets.returned else { return Exit::Return(at, value) };
        self.push(Builder { at }.set(result, value));
        Exit::Jump(next)
    }

    /// Returns the pair of generated variables that follows `depth` others.
    fn variables_at(&mut self, depth: u16) -> (u16, u16) {
        let first = self.graph.outcome + 1 + 2 * depth;
        self.graph.locals = self.graph.locals.max(first + 2);
        (first, first + 1)
    }

    /// Splits a `try` with `finally`.
    ///
    /// Each way out of the body leads to a block that notes itself in a variable, and jumps to the
    /// `cleanup`. After that, the variable selects where to continue. A copy of the cleanup for each
    /// way would also copy its `await`s, of which each must have one site.
    fn finally(&mut self, at: SourceLocation, body: &Block, cleanup: &Block, targets: Targets) {
        let (way_out, result) = self.variables_at(targets.depth);
        let targets = Targets { depth: targets.depth + 1, ..targets };
        let [ended, broke, continued, returned, timed_out] = [(); 5].map(|()| self.new_block());
        let [cleanup_start, after, body_start] = [(); 3].map(|()| self.new_block());

        let inside = Targets {
            after_loop: broke,
            next_iteration: continued,
            timed_out: Some(timed_out),
            returned: Some((returned, result)),
            ..targets
        };
        self.end(Exit::Jump(body_start), body_start);
        self.block(body, inside);
        self.end(Exit::Jump(ended), cleanup_start);

        // A way that is never taken would keep variables alive, or lead to a loop that does not exist.
        let exits = self.graph.blocks[body_start..].iter().map(|block| &block.exit);
        let reached: BTreeSet<Label> = exits.flat_map(Exit::successors).collect();
        self.block(cleanup, targets);

        let code = Builder::near(at);
        for way in [ended, broke, continued, returned, timed_out] {
            if !reached.contains(&way) {
                continue;
            }
            let number = code.int(way as i64);
            let entry = &mut self.graph.blocks[way];
            entry.statements.push(code.set(way_out, number.clone()));
            if way != returned {
                entry.statements.push(code.set(result, code.none()));
            }
            entry.exit = Exit::Jump(cleanup_start);

            let (yes, no) = (self.new_block(), self.new_block());
            let is_taken = code.operation(code.local(way_out), Operator::Equal, number);
            self.end(Exit::Branch(is_taken, yes, no), yes);
            let exit = if way == ended {
                Exit::Jump(after)
            } else if way == broke {
                Exit::Jump(targets.after_loop)
            } else if way == continued {
                Exit::Jump(targets.next_iteration)
            } else if way == returned {
                self.exit_with(code.at, code.local(result), targets)
            } else {
                targets.timed_out.map_or(Exit::TimeOut(at), Exit::Jump)
            };
            self.end(exit, no);
        }
        self.current = after;
    }

    fn use_by(&self, target: &Expression) -> ResultUse {
        let name = match target.kind {
            ExpressionKind::Local(index) => &self.function.locals[usize::from(index)],
            ExpressionKind::Global(index) => &self.variables[usize::from(index)].name,
            _ => return ResultUse::Value,
        };
        if name == "_" { ResultUse::Discarded } else { ResultUse::Variable(name.clone()) }
    }

    /// Ends the block at each `await` in an expression. Returns the rest, which computes the value.
    fn value(&mut self, value: &Expression, result: ResultUse, mut targets: Targets) -> Expression {
        if value.is_await() {
            let done = self.new_block();
            let timed_out = targets.timed_out;
            let wait = Await { expression: value.clone(), result, done, timed_out };
            self.end(Exit::Await(wait), done);
            let result = Builder { at: value.at }.item(self.graph.outcome, 1);
            return Expression { follows_is: value.follows_is, ..result };
        }

        let mut rest = value.clone();
        let Some(last) = value.parts.iter().rposition(Expression::has_await) else { return rest };
        for index in value.leading_parts().start..=last {
            let mut part = self.value(&value.parts[index], ResultUse::Value, targets);
            if index < last {
                // Python evaluates this part before the `await`, while other steps may run after it.
                let is_formatted = matches!(value.kind, ExpressionKind::FString);
                self.keep(&mut part, is_formatted, &mut targets);
            }
            rest.parts[index] = part;
        }
        rest
    }

    /// Evaluates an operand now, into a generated variable that then stands for it.
    fn keep(&mut self, operand: &mut Expression, is_formatted: bool, targets: &mut Targets) {
        let code = Builder { at: operand.at };
        let (operand, value) = match operand.kind {
            ExpressionKind::Constant(_) | ExpressionKind::Closure(_) => return,
            ExpressionKind::Keyword(_) => return self.keep(&mut operand.parts[0], false, targets),
            ExpressionKind::Starred => {
                let items = code.builtin(Builtin::List, operand.parts.clone());
                (&mut operand.parts[0], items)
            }
            _ if is_formatted => {
                let text = code.builtin(Builtin::Str, vec![operand.clone()]);
                (operand, text)
            }
            _ => {
                let value = operand.clone();
                (operand, value)
            }
        };

        let (variable, _) = self.variables_at(targets.depth);
        targets.depth += 1;
        self.push(code.set(variable, value));
        *operand = Expression { follows_is: operand.follows_is, ..code.local(variable) };
    }

    /// Splits `target += await ...`. As in Python, it reads the target before it waits.
    fn update(
        &mut self,
        at: SourceLocation,
        (target, operator, value): (&Expression, Operator, &Expression),
        mut targets: Targets,
    ) {
        let mut target = target.clone();
        for part in &mut target.parts {
            self.keep(part, false, &mut targets);
        }
        let mut old = target.clone();
        self.keep(&mut old, false, &mut targets);

        let value = self.value(value, ResultUse::Value, targets);
        self.push(Statement { at, kind: StatementKind::Update(old.clone(), operator, value) });
        self.push(Builder { at }.assign(target, old));
    }

    fn branches(&mut self, branches: &[(Expression, Block)], otherwise: &Block, targets: Targets) {
        let after = self.new_block();
        for (condition, block) in branches {
            let (yes, no) = (self.new_block(), self.new_block());
            self.test(condition, (yes, no), targets);
            self.current = yes;
            self.block(block, targets);
            self.end(Exit::Jump(after), no);
        }
        self.block(otherwise, targets);
        self.end(Exit::Jump(after), after);
    }

    /// Ends the current block with a jump that depends on a condition.
    fn test(&mut self, condition: &Expression, (yes, no): (Label, Label), targets: Targets) {
        let exit = match (&condition.kind, &condition.parts[..]) {
            // The block after `while True:` must not keep variables alive.
            (ExpressionKind::Constant(value), _) => {
                Exit::Jump(if value.is_true() { yes } else { no })
            }
            _ if !condition.has_await() => Exit::Branch(condition.clone(), yes, no),
            (ExpressionKind::Not, [inner]) => return self.test(inner, (no, yes), targets),
            (kind @ (ExpressionKind::And | ExpressionKind::Or), [left, right]) => {
                let undecided = self.new_block();
                let is_and = matches!(kind, ExpressionKind::And);
                self.test(left, if is_and { (undecided, no) } else { (yes, undecided) }, targets);
                self.current = undecided;
                return self.test(right, (yes, no), targets);
            }
            _ => Exit::Branch(self.value(condition, ResultUse::Value, targets), yes, no),
        };
        self.graph.blocks[self.current].exit = exit;
    }

    /// Splits a loop, each of whose iterations starts with the statements of `advance`.
    fn split_loop(
        &mut self,
        condition: &Expression,
        advance: Block,
        (body, otherwise): (&Block, &Block),
        targets: Targets,
    ) {
        let [head, iteration, finished, after] = [(); 4].map(|()| self.new_block());
        self.end(Exit::Jump(head), head);
        self.test(condition, (iteration, finished), targets);

        self.current = iteration;
        self.graph.blocks[iteration].statements = advance;
        self.block(body, Targets { after_loop: after, next_iteration: head, ..targets });
        self.end(Exit::Jump(head), finished);

        self.block(otherwise, targets);
        self.end(Exit::Jump(after), after);
    }

    /// Splits a `for` loop, as a `while` loop over the positions of an iterator.
    fn for_loop(
        &mut self,
        at: SourceLocation,
        (variables, items): (&Expression, &Expression),
        blocks: (&Block, &Block),
        targets: Targets,
    ) {
        let items = self.value(items, ResultUse::Value, targets);
        let (iterator, position) = self.variables_at(targets.depth);
        let code = Builder { at };
        self.push(code.set(iterator, code.node(ExpressionKind::Iterator, vec![items])));
        self.push(code.set(position, code.int(0)));

        // The end of the loop must not count as a return to its first line.
        let code = Builder::near(at);
        let operands = vec![code.local(iterator), code.local(position)];
        let has_more = code.node(ExpressionKind::HasItem, operands.clone());
        let advance = vec![
            code.assign(variables.clone(), code.node(ExpressionKind::Item, operands)),
            code.increase(position, 1),
        ];
        let inside = Targets { depth: targets.depth + 1, ..targets };
        self.split_loop(&has_more, advance, blocks, inside);
    }
}

fn needs_splitting(statement: &Statement) -> bool {
    use StatementKind::{Break, Continue, Finally, Return, Try};
    all_statements(std::slice::from_ref(statement)).iter().any(|Statement { kind, .. }| {
        matches!(kind, Break | Continue | Return(_) | Try(..) | Finally(..))
            || kind.expressions().into_iter().any(Expression::has_await)
    })
}
