//! Faulty processes in properties: `p.crashed`, `p.byzantine`, and the treatment of a property that
//! mentions neither.

use crate::declarations::Problem;
use crate::diagnostic::{Diagnostic, SourceLocation, diagnostic};
use crate::lexer::{LocatedToken, Token, tokenize};
use crate::parse::ReferenceKind;
use crate::process::{ME, Process, consensus_value};
use crate::program::{Program, ProgramProperty};
use crate::references::ReferenceIndex;
use crate::value::Value;
use std::collections::BTreeMap;

/// The attributes that a property can read of any process, unless a variable has the same name.
pub(crate) const FAULT_ATTRIBUTES: [&str; 2] = ["crashed", "byzantine"];

/// One flag for each kind of fault.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Faults {
    pub crashed: bool,
    pub byzantine: bool,
}

/// The way in which a property uses its list of processes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Scope {
    /// The fault attributes that the property reads.
    pub reads: Faults,
    /// True if the property may depend on the positions in the list, and not only loop over it.
    pub is_positional: bool,
    /// The processes that the property can reach. Empty in a program without declarations.
    ranges: Vec<Positions>,
    /// `me` and the attributes that the property reads, sorted by name.
    attributes: Vec<(Value, Attribute)>,
}

/// The positions in the list of processes that one use of it selects.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Positions {
    All,
    One(Position),
    /// A slice, whose bounds may be missing.
    Slice(Option<Position>, Option<Position>),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Position {
    Number(i64),
    /// The index of a variable that has the same value in all processes.
    Constant(usize),
}

impl Positions {
    /// Reads the tokens that follow the name of the list.
    fn read(after: &[Token], position: &dyn Fn(Token) -> Option<Position>) -> Option<Self> {
        use Token::Symbol;
        Some(match *after {
            [Symbol("["), p, Symbol("]"), ..] => Self::One(position(p)?),
            [Symbol("["), from, Symbol(":"), Symbol("]"), ..] => {
                Self::Slice(Some(position(from)?), None)
            }
            [Symbol("["), Symbol(":"), to, Symbol("]"), ..] => {
                Self::Slice(None, Some(position(to)?))
            }
            [Symbol("["), from, Symbol(":"), to, Symbol("]"), ..] => {
                Self::Slice(Some(position(from)?), Some(position(to)?))
            }
            _ => return None,
        })
    }

    /// True if `p` may be selected. A constant that is no process number may select any.
    fn may_contain(self, p: u32, process: &Process) -> bool {
        let value = |position| match position {
            Position::Number(number) => u32::try_from(number).ok(),
            Position::Constant(index) => consensus_value(&process.variables()[index]),
        };
        match self {
            Self::All => true,
            Self::One(position) => value(position).is_none_or(|it| it == p),
            Self::Slice(from, to) => {
                from.and_then(value).is_none_or(|from| from <= p)
                    && to.and_then(value).is_none_or(|to| p < to)
            }
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Attribute {
    Variable(usize),
    Crashed,
    Byzantine,
}

impl Scope {
    /// True if the property can reach process `p`. All uses of the list but `processes[1]` and
    /// `processes[1:3]`, also with constants, count as reaching every process. Any `process` of the
    /// run supplies the constants.
    pub fn covers(&self, p: u32, process: &Process) -> bool {
        self.ranges.iter().any(|range| range.may_contain(p, process))
    }

    /// Records the uses of the first parameter in the function that starts at `at`. `constant`
    /// returns the index of the constant with a name.
    fn add_uses(
        &mut self,
        tokens: &[LocatedToken],
        at: SourceLocation,
        constant: &dyn Fn(&str) -> Option<usize>,
    ) {
        use Token::{Number, Symbol, Word};
        let position = |token: Token| match token {
            Number(number) => Some(Position::Number(number)),
            Word(name) => constant(name).map(Position::Constant),
            _ => None,
        };

        let mut depth = 0;
        let in_function = |(token, _): &&LocatedToken| {
            depth += i32::from(*token == Token::Indent) - i32::from(*token == Token::Dedent);
            depth > 0 || !matches!(token, Token::Dedent | Word("def"))
        };
        let start = tokens.iter().position(|(token, here)| *here == at && *token == Word("def"));
        let rest = tokens.iter().skip(start.map_or(usize::MAX, |start| start + 1));
        let tokens: Vec<Token> = rest.take_while(in_function).map(|(token, _)| *token).collect();
        let [_name, _bracket, list, ..] = tokens[..] else { return };
        for index in (3..tokens.len()).filter(|index| tokens[*index] == list) {
            let after = &tokens[index + 1..];
            self.is_positional |=
                tokens[index - 1] != Word("in") || after.first() == Some(&Symbol("["));
            self.ranges.push(Positions::read(after, &position).unwrap_or(Positions::All));
        }
    }
}

impl Process {
    /// Returns the process as `property` sees it: its number, and the attributes that the property
    /// reads, such as `p.leader` and `p.crashed`.
    pub fn view_with_faults(&self, property: &ProgramProperty, faults: Faults) -> Value {
        let entry = |(name, it): &(Value, _)| (name.clone(), self.attribute(*it, faults).clone());
        Value::process(property.scope.attributes.iter().map(entry).collect())
    }

    /// True if [`Self::view_with_faults`] would return `view`, which it returned for this property.
    pub fn has_view(&self, property: &ProgramProperty, faults: Faults, view: &Value) -> bool {
        let Value::Dict(entries) = view else { return false };
        let mut pairs = property.scope.attributes.iter().zip(entries.iter());
        pairs.all(|((_, attribute), (_, value))| self.attribute(*attribute, faults) == value)
    }

    fn attribute(&self, attribute: Attribute, faults: Faults) -> &Value {
        match attribute {
            Attribute::Variable(index) => &self.variables()[index],
            Attribute::Crashed if faults.crashed => &Value::Bool(true),
            Attribute::Byzantine if faults.byzantine => &Value::Bool(true),
            _ => &Value::Bool(false),
        }
    }
}

/// Computes the scope of each property.
pub(crate) fn find_scopes(program: &mut Program, uses: &ReferenceIndex) {
    let source = if program.declarations.is_empty() { "" } else { program.source() }.to_owned();
    let (tokens, _) = tokenize(&source);
    for property in &mut program.properties {
        let references = uses.reached_from(property.function);
        let [crashed, byzantine] = FAULT_ATTRIBUTES.map(|name| {
            let is_it =
                |kind: &ReferenceKind| matches!(kind, ReferenceKind::Attribute(it) if it == name);
            references.iter().any(|one| is_it(&one.kind))
                && program.variables.iter().all(|variable| variable.name != name)
        });
        property.scope.reads = Faults { crashed, byzantine };
        let variable =
            |index: &usize| (&*program.variables[*index].name, Attribute::Variable(*index));
        let mut attributes = BTreeMap::new();
        attributes.extend(property.reads.iter().chain(&[ME]).map(variable));
        attributes.extend(crashed.then_some(("crashed", Attribute::Crashed)));
        attributes.extend(byzantine.then_some(("byzantine", Attribute::Byzantine)));
        property.scope.attributes =
            attributes.into_iter().map(|(name, it)| (Value::text(name), it)).collect();

        let functions = program.closures.iter().chain([&program.functions[property.function]]);
        let constant = |name: &str| {
            let is_shadowed = functions.clone().any(|it| it.locals.iter().any(|it| it == name));
            let index = program.variables.iter().position(|variable| variable.name == name)?;
            (uses.common[index] && !is_shadowed).then_some(index)
        };
        property.scope.add_uses(&tokens, property.at, &constant);
    }
}

/// Warns about declarations that check less, or allow more, than they seem to.
pub(crate) fn declaration_warnings(program: &Program) -> Vec<Diagnostic> {
    let declared = &program.declarations;
    let mut all = Vec::new();
    let declares_only_order = declared.fifo.is_some() && declared.lossy.is_none();
    if declares_only_order && let Some(at) = declared.location("links") {
        all.push(diagnostic!(
            at,
            "These links may still lose and duplicate messages. Add \"reliable\" to rule that out, or \"lossy\", \"duplicating\" if you mean it.",
            "这样声明的链路仍然可能丢失或重复消息。要排除这些故障，请加上 \"reliable\"；如果确实允许，请加上 \"lossy\", \"duplicating\"。"
        ));
    }

    let unused = match declared.problem {
        None => None,
        Some(Problem::Consensus | Problem::AtomicCommit) => (!program.decides).then_some("decide"),
        Some(Problem::CausalBroadcast) if !program.submits => Some("submit"),
        Some(_) => (!program.delivers).then_some("deliver"),
    };
    if let (Some(call), Some(at)) = (unused, declared.location("problem")) {
        all.push(diagnostic!(
            at,
            "The program never calls `{call}`, so the properties of this problem are not checked.",
            "程序从未调用 `{call}`，所以不会检查这个问题的性质。"
        ));
    }
    all
}
