//! Confines `/` to comparisons and rounding, so that no variable ever holds a fraction.

use super::Parser;
use crate::ast::{Expression, ExpressionKind, Operator};
use crate::diagnostic::diagnostic;
use crate::library::Builtin;

pub(super) fn is_fraction(it: &Expression) -> bool {
    matches!(it.kind, ExpressionKind::Fraction(_))
}

impl Parser<'_> {
    /// Adapts a new expression to the fractions among its operands.
    pub(super) fn absorb_fractions(&mut self, mut it: Expression) -> Expression {
        use ExpressionKind::{Comparisons, Fraction, FractionComparisons, Operation, Rounding};
        use Operator::{
            Equal, Greater, GreaterOrEqual, Less, LessOrEqual, Minus, NotEqual, Plus, Times,
        };
        let Some(at) = it.parts.iter().chain([&it]).find(|it| is_fraction(it)).map(|it| it.at)
        else {
            return it;
        };
        it.kind = match it.kind {
            Fraction(operator) | Operation(operator @ (Plus | Minus | Times)) => Fraction(operator),
            Operation(
                operator @ (Equal | NotEqual | Less | LessOrEqual | Greater | GreaterOrEqual),
            ) => FractionComparisons(vec![operator]),
            Comparisons(operators) => FractionComparisons(operators),
            ExpressionKind::Builtin(
                rounding @ (Builtin::Int | Builtin::Ceil | Builtin::Floor | Builtin::Round),
            ) if it.parts.len() == 1 => Rounding(rounding),
            _ => return it,
        };
        for part in it.parts.iter().filter(|it| is_fraction(it)) {
            self.loose_fractions.remove(&part.at);
        }
        if is_fraction(&it) {
            it.at = at;
            self.loose_fractions.insert(at);
        }
        it
    }

    pub(super) fn reject_loose_fractions(&mut self) {
        for at in self.loose_fractions.iter().take(crate::lexer::MAX_DIAGNOSTICS) {
            self.output.diagnostics.push(diagnostic!(
            *at,
            "Only integers can be stored, so `/` works only in a comparison or in `ceil`, `floor`, `round` or `int`. To round down, write `//`.",
            "这里只能保存整数，所以 `/` 只能用在比较中，或者用在 `ceil`、`floor`、`round`、`int` 里。要向下取整，请写 `//`。"
        ));
        }
    }
}
