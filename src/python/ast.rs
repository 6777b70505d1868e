//! The abstract syntax tree. Every name is resolved to the index of its variable.

use crate::diagnostic::{Diagnostic, SourceLocation, diagnostic};
use crate::library::{Builtin, Method};
use crate::value::{Callable, Value};
use std::ops::Range;
use std::sync::Arc;

/// A function, a lambda, or code at the top level.
#[derive(Clone, Debug, Default)]
pub struct Function {
    pub name: String,
    pub at: SourceLocation,
    /// The first line of the docstring.
    pub summary: Option<String>,
    pub parameters: Vec<String>,
    /// The default value of each parameter.
    pub defaults: Vec<Option<Expression>>,
    /// The number of parameters that can be passed by position.
    pub positional: usize,
    /// True if the parameter after the positional ones is `*args`.
    pub is_variadic: bool,
    /// The names of the local variables. The parameters come first.
    pub locals: Vec<String>,
    pub body: Block,
    /// The maximum recursion depth of the interpreter while it runs this function's body, excluding
    /// calls.
    pub height: u32,
    /// True if the function uses variables of an enclosing function.
    pub captures: bool,
    pub is_async: bool,
}

impl Function {
    /// Checks that a call with `given` positional arguments and these keywords gives each parameter
    /// one value.
    pub fn check_call(
        &self,
        given: usize,
        keywords: &[&str],
        at: SourceLocation,
    ) -> Result<(), Diagnostic> {
        let name = &self.name;
        let is_free = |index: usize| {
            index >= given.min(self.positional) && !(self.is_variadic && index == self.positional)
        };
        let mut free = self.parameters.iter().enumerate().filter(|(index, _)| is_free(*index));
        if let Some(keyword) = keywords.iter().find(|it| free.clone().all(|(_, name)| name != *it))
        {
            let parameters = self.parameters.join(", ");
            return Err(diagnostic!(
                at,
                "`{name}({parameters})` has no parameter `{keyword}`, or already got a value for it.",
                "`{name}({parameters})` 没有参数 `{keyword}`，或者这个参数已经有值了。"
            ));
        }
        let is_missing =
            free.any(|(index, it)| self.defaults[index].is_none() && !keywords.contains(&&**it));
        if !is_missing && (given <= self.positional || self.is_variadic) {
            return Ok(());
        }
        let given = given + keywords.len();
        let s = if given == 1 { "" } else { "s" };
        let takes = self.parameters.len();
        let parameters = self.parameters.join(", ");
        Err(diagnostic!(
            at,
            "`{name}` is called with {given} argument{s}, but takes {takes}: `{name}({parameters})`.",
            "调用 `{name}` 时传入了 {given} 个参数，而它需要 {takes} 个：`{name}({parameters})`。"
        ))
    }

    /// Calls `visit` with every expression in the body.
    pub fn walk<'a>(&'a self, visit: &mut dyn FnMut(&'a Expression)) {
        let statements = all_statements(&self.body).into_iter();
        statements.flat_map(|it| it.kind.expressions()).for_each(|it| it.walk(visit));
    }

    /// Calls `visit` with every expression in the default values and in the body.
    pub fn walk_with_defaults<'a>(&'a self, visit: &mut dyn FnMut(&'a Expression)) {
        self.defaults.iter().flatten().for_each(|it| it.walk(visit));
        self.walk(visit);
    }
}

/// A statement at the top level. It runs when a process starts or restarts.
#[derive(Clone, Debug)]
pub struct Initializer {
    pub code: Function,
    /// The index of the variable, if the statement declares a setting or a `disk` variable.
    pub declared: Option<usize>,
}

pub type Block = Vec<Statement>;

#[derive(Clone, Debug)]
pub struct Statement {
    pub at: SourceLocation,
    pub kind: StatementKind,
}

#[derive(Clone, Debug)]
pub enum StatementKind {
    Pass,
    Break,
    Continue,
    Evaluate(Expression),
    /// The targets and the value of `a = b = value`.
    Assign(Vec<Expression>, Expression),
    /// `target += value`
    Update(Expression, Operator, Expression),
    Delete(Expression),
    /// The conditions with their blocks, and the block of `else`.
    If(Vec<(Expression, Block)>, Block),
    /// The loop variables, the items, the body, and the block of `else`.
    For(Expression, Expression, Block, Block),
    /// The condition, the body, and the block of `else`.
    While(Expression, Block, Block),
    /// The body, the block of `except TimeoutError`, and the block of `else`.
    Try(Block, Block, Block),
    /// The rest of a `try` statement, and the block of its `finally`.
    Finally(Block, Block),
    Return(Expression),
    /// The condition, and the message to report if it is false.
    Assert(Expression, Option<Expression>),
}

#[derive(Clone, Debug)]
pub struct Expression {
    pub at: SourceLocation,
    pub kind: ExpressionKind,
    pub parts: Vec<Expression>,
    /// The height of this expression's syntax tree.
    pub height: u32,
    /// True for the right operand of `is` or `is not`, whose operator is `==` or `!=`.
    pub follows_is: bool,
}

/// The kind of an expression, which determines the meaning of its `parts`.
#[derive(Clone, Debug)]
pub enum ExpressionKind {
    Constant(Value),
    /// A process variable, by index.
    Global(u16),
    /// A local variable, by index.
    Local(u16),
    /// A local variable of an enclosing function: the number of levels outwards, and the index.
    Outer(u8, u16),
    Operation(Operator),
    /// `a < b <= c`
    Comparisons(Vec<Operator>),
    /// Arithmetic with a `/`, for which `Divide` stands. Its value is a fraction, so it occurs only in
    /// the two following kinds.
    Fraction(Operator),
    /// Comparisons of which an operand is a fraction.
    FractionComparisons(Vec<Operator>),
    /// `int`, `ceil`, `floor` or `round` of a fraction.
    Rounding(Builtin),
    And,
    Or,
    Not,
    /// `a if condition else b`: the condition, a, b.
    Conditional,
    /// `name := value`
    NamedValue,
    /// `votes[sender]`
    Subscript,
    /// `log[from:to:step]`: the list, from, to, step. An omitted one is None.
    Slice,
    /// An f-string; the parts are its pieces.
    FString,
    /// A collection literal. The entries of a dict are pairs.
    Collection(Collection),
    /// A comprehension: the element, then the variables, the items and the condition of each `for`.
    Comprehension(Collection),
    /// A generator expression, with the parts of a comprehension. Its value is a list.
    Generator,
    /// `*items` in a call, a literal or a target.
    Starred,
    /// A keyword argument. It follows all positional arguments.
    Keyword(Arc<str>),
    /// A lambda or a nested function, by index.
    Closure(u16),
    /// A method that is not called, such as `votes.get` in `key=votes.get`.
    BoundMethod(Method),
    Call(u16),
    /// A call of a function value: the function, then the arguments.
    CallValue,
    Builtin(Builtin),
    /// A method call: the receiver, then the arguments.
    Method(Method),
    /// `send`: the receivers, the kind of message unless it is this constant, then the fields.
    Send(Option<Arc<str>>),
    /// `await`: its operand, then the timeout if it has one.
    Await(Awaited),
    /// A call of an `async def` that a task will run. Only its arguments are evaluated.
    Coroutine,
    /// The release of a lock at the end of `async with`.
    Release,
    /// A test whether a lock is held. It occurs only in generated code.
    IsLocked,
    /// A test whether a local variable has a value. It occurs only in generated code.
    IsAssigned(u16),
    /// The iterator for the items of a loop. It and the next two occur only in generated code.
    Iterator,
    /// A test whether an iterator has an item at a position.
    HasItem,
    /// The item of an iterator at a position.
    Item,
}

/// The event for which an `await` waits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Awaited {
    /// The reply to `call`. The operand is the request, as a `send`.
    Reply,
    /// The return of an `async def`. The operand is its call.
    Helper,
    /// The end of `sleep`. The operand is the duration.
    Sleep,
    /// The condition of `wait_until`. The operand is the body of its `lambda`.
    Condition,
    /// The lock of `async with`. The operand is the local variable that holds it.
    Lock,
    /// The tasks of `gather`. The operand is the list of their coroutines.
    Gather,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Collection {
    Tuple,
    List,
    Set,
    Dict,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Operator {
    Equal,
    NotEqual,
    Less,
    LessOrEqual,
    Greater,
    GreaterOrEqual,
    In,
    NotIn,
    Union,
    Xor,
    Intersection,
    ShiftLeft,
    ShiftRight,
    Plus,
    Minus,
    Times,
    Divide,
    Remainder,
    Power,
}

impl Operator {
    /// The left-associative binary operators, with their symbols and precedences.
    pub const ALL: [(&str, Self, u8); 17] = [
        ("==", Self::Equal, 4),
        ("!=", Self::NotEqual, 4),
        ("<", Self::Less, 4),
        ("<=", Self::LessOrEqual, 4),
        (">", Self::Greater, 4),
        (">=", Self::GreaterOrEqual, 4),
        ("in", Self::In, 4),
        ("|", Self::Union, 5),
        ("^", Self::Xor, 6),
        ("&", Self::Intersection, 7),
        ("<<", Self::ShiftLeft, 8),
        (">>", Self::ShiftRight, 8),
        ("+", Self::Plus, 9),
        ("-", Self::Minus, 9),
        ("*", Self::Times, 10),
        ("//", Self::Divide, 10),
        ("%", Self::Remainder, 10),
    ];

    /// True for the operators that make a set of two others.
    pub fn combines_sets(self) -> bool {
        matches!(self, Self::Minus | Self::Union | Self::Intersection | Self::Xor)
    }

    pub fn is_comparison(self) -> bool {
        use Operator::{Equal, Greater, GreaterOrEqual, In, Less, LessOrEqual, NotEqual, NotIn};
        matches!(
            self,
            Equal | NotEqual | Less | LessOrEqual | Greater | GreaterOrEqual | In | NotIn
        )
    }
}

/// The precedence of comparisons, which can be chained.
pub const COMPARISON_PRECEDENCE: u8 = 4;

impl Expression {
    pub fn constant(at: SourceLocation, value: Value) -> Self {
        Self::leaf(at, ExpressionKind::Constant(value))
    }

    /// Returns a function or a class as a constant.
    pub fn callable(at: SourceLocation, callable: Callable) -> Self {
        Self::constant(at, Value::Function(Arc::new(callable)))
    }

    pub fn leaf(at: SourceLocation, kind: ExpressionKind) -> Self {
        Self { at, kind, parts: Vec::new(), height: 1, follows_is: false }
    }

    /// If this expression denotes a variable or a part of one, returns the variable: `log` for
    /// `log[2]`, and `votes` for `votes.get(term)`.
    pub fn variable(&self) -> Option<&ExpressionKind> {
        match self.kind {
            ExpressionKind::Global(_) | ExpressionKind::Local(_) | ExpressionKind::Outer(..) => {
                Some(&self.kind)
            }
            ExpressionKind::Subscript => self.parts[0].variable(),
            ExpressionKind::Method(Method::Get | Method::SetDefault) if self.is_plain_call() => {
                self.parts[0].variable()
            }
            _ => None,
        }
    }

    pub fn is_await(&self) -> bool {
        matches!(self.kind, ExpressionKind::Await(_))
    }

    /// True if the expression is an `await`, or has one inside it.
    pub fn has_await(&self) -> bool {
        self.contains(&Self::is_await)
    }

    /// True if the expression or one inside it matches.
    pub fn contains(&self, is_match: &dyn Fn(&Self) -> bool) -> bool {
        is_match(self) || self.parts.iter().any(|part| part.contains(is_match))
    }

    /// Returns the name of a keyword argument.
    pub fn keyword(&self) -> Option<&str> {
        if let ExpressionKind::Keyword(name) = &self.kind { Some(name) } else { None }
    }

    pub fn is_starred(&self) -> bool {
        matches!(self.kind, ExpressionKind::Starred)
    }

    /// True for a tuple without a starred item.
    pub fn is_plain_tuple(&self) -> bool {
        matches!(self.kind, ExpressionKind::Collection(Collection::Tuple)) && self.is_plain_call()
    }

    /// Returns the indexes of the parts that are always evaluated, once and in this order, before
    /// anything else of the expression happens.
    pub fn leading_parts(&self) -> Range<usize> {
        use ExpressionKind as Kind;
        match self.kind {
            Kind::And | Kind::Or | Kind::Conditional | Kind::FractionComparisons(_) => 0..1,
            Kind::Comparisons(_) => 0..2,
            Kind::NamedValue => 1..2,
            Kind::Comprehension(_) | Kind::Generator => 2..3,
            // A fraction is no value, and the parts of an `await` are rewritten with it.
            Kind::Fraction(_) | Kind::Rounding(_) | Kind::Await(_) => 0..0,
            _ => 0..self.parts.len(),
        }
    }

    /// True if no argument is starred or a keyword argument.
    pub fn is_plain_call(&self) -> bool {
        !self.parts.iter().any(|it| it.is_starred() || it.keyword().is_some())
    }

    /// True if Python gives an iterator or a view of a dict, where this language gives a list.
    pub fn is_lazy(&self) -> bool {
        use Builtin::{Chain, Combinations, Enumerate, Iter, Permutations, Product, Reversed, Zip};
        self.defers_code()
            || matches!(
                self.kind,
                ExpressionKind::Method(Method::Keys | Method::Values | Method::Items)
                    | ExpressionKind::Builtin(Enumerate | Zip | Reversed | Iter | Chain)
                    | ExpressionKind::Builtin(Product | Combinations | Permutations)
            )
    }

    /// True if Python gives an iterator that runs code of the program for each item.
    pub fn defers_code(&self) -> bool {
        matches!(
            self.kind,
            ExpressionKind::Generator | ExpressionKind::Builtin(Builtin::Map | Builtin::Filter)
        )
    }

    /// Calls `visit` with this expression and with all expressions inside it.
    pub fn walk<'a>(&'a self, visit: &mut dyn FnMut(&'a Self)) {
        visit(self);
        self.parts.iter().for_each(|part| part.walk(visit));
    }

    /// Returns the index of each global variable in this expression, once for each occurrence.
    pub(crate) fn globals(&self) -> Vec<usize> {
        let mut all = Vec::new();
        self.walk(&mut |part| all.extend(part.kind.global_index()));
        all
    }
}

impl ExpressionKind {
    /// Returns the index of a process variable.
    pub fn global_index(&self) -> Option<usize> {
        if let Self::Global(index) = self { Some(usize::from(*index)) } else { None }
    }
}

impl StatementKind {
    /// Returns the statement's own expressions, without those in its blocks.
    pub fn expressions(&self) -> Vec<&Expression> {
        match self {
            Self::Pass | Self::Break | Self::Continue | Self::Try(..) | Self::Finally(..) => {
                Vec::new()
            }
            Self::Evaluate(it) | Self::Delete(it) | Self::Return(it) | Self::While(it, ..) => {
                vec![it]
            }
            Self::Assign(targets, value) => targets.iter().chain([value]).collect(),
            Self::Update(first, _, second) | Self::For(first, second, ..) => vec![first, second],
            Self::If(branches, _) => branches.iter().map(|(condition, _)| condition).collect(),
            Self::Assert(condition, text) => std::iter::once(condition).chain(text).collect(),
        }
    }

    pub fn blocks(&self) -> Vec<&Block> {
        match self {
            Self::If(branches, otherwise) => {
                branches.iter().map(|(_, body)| body).chain([otherwise]).collect()
            }
            Self::For(_, _, body, otherwise) | Self::While(_, body, otherwise) => {
                vec![body, otherwise]
            }
            Self::Try(body, handler, otherwise) => vec![body, handler, otherwise],
            Self::Finally(body, cleanup) => vec![body, cleanup],
            _ => Vec::new(),
        }
    }
}

/// Returns the statements of a block at any depth, in source order.
pub fn all_statements(block: &[Statement]) -> Vec<&Statement> {
    let mut all = Vec::new();
    for statement in block {
        all.push(statement);
        all.extend(statement.kind.blocks().into_iter().flat_map(|block| all_statements(block)));
    }
    all
}
