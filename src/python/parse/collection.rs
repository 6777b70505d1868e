//! Parses collection literals, comprehensions and the variables of loops.

use super::{ParseResult, Parser};
use crate::ast::{Collection, Expression, ExpressionKind};
use crate::diagnostic::{SourceLocation, diagnostic};
use crate::lexer::Token;
use crate::library::Method;
use crate::value::Value;

impl Parser<'_> {
    pub(super) fn parentheses(&mut self, at: SourceLocation) -> ParseResult<Expression> {
        if self.take(")") {
            return self.node(at, ExpressionKind::Collection(Collection::Tuple), Vec::new());
        }
        let inner = if self.find_for().is_some() { self.element(false)?.0 } else { self.tuple()? };
        let end = self.at();
        self.expect(")", || diagnostic!(end, "Expected `)` here.", "这里缺少 `)`。"))?;
        Ok(inner)
    }

    /// Parses a list literal or comprehension.
    pub(super) fn brackets(&mut self, at: SourceLocation) -> ParseResult<Expression> {
        let is_comprehension = self.find_for().is_some();
        let mut parts = Vec::new();
        while !self.take("]") {
            parts.push(self.element(false)?.0);
            self.comma("]")?;
        }
        self.collect(at, Collection::List, parts, is_comprehension)
    }

    /// Parses a set or a dict. The entries of a dict are pairs.
    pub(super) fn braces(&mut self, at: SourceLocation) -> ParseResult<Expression> {
        let is_comprehension = self.find_for().is_some();
        let mut parts = Vec::new();
        let mut is_dict = None;
        while !self.take("}") {
            let (part, is_entry) = self.element(true)?;
            if *is_dict.get_or_insert(is_entry) != is_entry {
                return Err(diagnostic!(
                    part.at,
                    "A dict has entries `key: value`, a set has single values. This mixes both.",
                    "字典的每一项是 `key: value`，集合的每一项是单个值。这里把两者混在一起了。"
                ));
            }
            parts.push(part);
            self.comma("}")?;
        }
        let kind = if is_dict == Some(false) { Collection::Set } else { Collection::Dict };
        self.collect(at, kind, parts, is_comprehension)
    }

    fn collect(
        &mut self,
        at: SourceLocation,
        kind: Collection,
        mut parts: Vec<Expression>,
        is_comprehension: bool,
    ) -> ParseResult<Expression> {
        if is_comprehension && parts.len() == 1 {
            return Ok(Expression { kind: ExpressionKind::Comprehension(kind), ..parts.remove(0) });
        }
        self.node(at, ExpressionKind::Collection(kind), parts)
    }

    pub(super) fn comma(&mut self, close: &str) -> ParseResult<()> {
        let at = self.at();
        if self.is(close) || self.take(",") {
            return Ok(());
        }
        Err(diagnostic!(at, "Expected a comma or `{close}` here.", "这里缺少逗号或 `{close}`。"))
    }

    /// Parses a value, a dict entry or a generator. The flag is true for a dict entry.
    pub(super) fn element(&mut self, is_braced: bool) -> ParseResult<(Expression, bool)> {
        let Some(index) = self.find_for() else { return self.entry(is_braced) };
        let mut is_entry = false;
        let generator = self.generator(index, |parser| {
            let element;
            (element, is_entry) = parser.entry(is_braced)?;
            Ok(element)
        })?;
        Ok((generator, is_entry))
    }

    /// Parses a generator whose first `for` is the token `index`. `read` parses its element.
    pub(super) fn generator(
        &mut self,
        index: usize,
        read: impl FnOnce(&mut Self) -> ParseResult<Expression>,
    ) -> ParseResult<Expression> {
        let at = self.at();
        // Parse the element last, once its variables are in scope.
        let start = std::mem::replace(&mut self.next, index);
        let mut parts = Vec::new();
        let mut declared = Vec::new();
        while self.take("for") {
            // The variables are not in scope in their own items: `[x for x in x]`.
            let first = self.scope.local_count();
            let variables = self.loop_variables(true)?;
            let own = first..self.scope.local_count();
            self.scope.set_visible(own.clone(), false);
            let items = self.nested(|parser| parser.binary(1));
            self.scope.set_visible(own.clone(), true);
            parts.extend([variables, items?, self.conditions(at)?]);
            declared.push(own);
        }
        let end = std::mem::replace(&mut self.next, start);
        let element = read(self)?;
        if self.next != index {
            return Err(diagnostic!(
                self.at(),
                "Expected one value before `for`, as in `[x + 1 for x in items]`.",
                "`for` 前面只能写一个值，例如 `[x + 1 for x in items]`。"
            ));
        }
        self.next = end;
        declared.into_iter().for_each(|own| self.scope.set_visible(own, false));
        parts.insert(0, self.reject_starred(element)?);
        self.node(at, ExpressionKind::Generator, parts)
    }

    /// Parses any number of `if` clauses into one condition.
    fn conditions(&mut self, at: SourceLocation) -> ParseResult<Expression> {
        let mut all = None;
        while self.take("if") {
            let next = self.nested(|parser| parser.binary(1))?;
            all = Some(match all {
                None => next,
                Some(earlier) => self.node(at, ExpressionKind::And, vec![earlier, next])?,
            });
        }
        Ok(all.unwrap_or_else(|| Expression::constant(at, Value::Bool(true))))
    }

    /// Returns the index of the `for` token if a comprehension starts here.
    pub(super) fn find_for(&self) -> Option<usize> {
        let (index, token, _) = self.rest_of_statement().find(|(_, token, depth)| {
            *depth < 0 || *depth == 0 && matches!(token, Token::Symbol(",") | Token::Word("for"))
        })?;
        (token == Token::Word("for")).then_some(index)
    }

    fn entry(&mut self, is_braced: bool) -> ParseResult<(Expression, bool)> {
        let at = self.at();
        if is_braced && self.take("**") {
            let dict = self.expression()?;
            let items = self.node(at, ExpressionKind::Method(Method::Items), vec![dict])?;
            return Ok((self.node(at, ExpressionKind::Starred, vec![items])?, true));
        }
        let key = self.starred_or_expression()?;
        if !is_braced || !self.take(":") {
            return Ok((key, false));
        }
        let pair = vec![self.reject_starred(key)?, self.expression()?];
        Ok((self.node(at, ExpressionKind::Collection(Collection::Tuple), pair)?, true))
    }

    /// Parses a loop's variables and its `in`. A comprehension (`is_inner`) always declares new
    /// variables.
    pub(super) fn loop_variables(&mut self, is_inner: bool) -> ParseResult<Expression> {
        self.pattern("in", is_inner)
    }

    /// Parses comma-separated variables, which may be nested or starred, and then `close`.
    fn pattern(&mut self, close: &str, is_inner: bool) -> ParseResult<Expression> {
        let at = self.at();
        let mut all = vec![self.pattern_item(is_inner)?];
        let is_tuple = self.is(",") || close == "]";
        while self.take(",") && !self.is(close) {
            all.push(self.pattern_item(is_inner)?);
        }
        let end = self.at();
        self.expect(close, || {
            diagnostic!(end, "A loop is written `for x in items`.", "循环写作 `for x in items`。")
        })?;
        if !is_tuple {
            return self.reject_starred(all.remove(0));
        }
        self.check_stars(&all)?;
        self.node(at, ExpressionKind::Collection(Collection::Tuple), all)
    }

    fn pattern_item(&mut self, is_inner: bool) -> ParseResult<Expression> {
        let at = self.at();
        for (open, close) in [("(", ")"), ("[", "]")] {
            if self.take(open) {
                return self.nested(|parser| parser.pattern(close, is_inner));
            }
        }
        let is_starred = self.take("*");
        let name = self.name(
            "the name of a variable, as in `for x in items`,",
            "变量名，例如 `for x in items`",
        )?;
        let variable = self.loop_variable(name, at, is_inner)?;
        if is_starred {
            self.node(at, ExpressionKind::Starred, vec![variable])
        } else {
            Ok(variable)
        }
    }
}
