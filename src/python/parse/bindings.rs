//! Looks ahead for the names that the `for` and `def` statements of a function bind.
//!
//! Python makes such a name local in the whole function, so code above the statement may mean it.

use super::Parser;
use crate::diagnostic::SourceLocation;
use crate::lexer::Token;
use std::collections::BTreeMap;

/// A statement that binds a local variable, and that the parser has not reached.
#[derive(Clone, Copy)]
pub(super) struct LaterBinding {
    /// The start of the outermost loop around it. The lines from there on may run after it.
    pub loop_start: Option<SourceLocation>,
    pub is_function: bool,
}

impl<'a> Parser<'a> {
    /// Returns the first binding of each name in the body that starts at the next token.
    pub(super) fn find_bindings(&self) -> BTreeMap<&'a str, LaterBinding> {
        let mut all = BTreeMap::new();
        if self.peek(1) != Token::Indent {
            return all;
        }

        let mut depth = 0;
        let mut nested_function_depth = None;
        let mut outermost_loop: Option<(i32, SourceLocation)> = None;
        for (index, &(token, at)) in self.tokens.iter().enumerate().skip(self.next + 1) {
            depth += i32::from(token == Token::Indent) - i32::from(token == Token::Dedent);
            if depth == 0 {
                break;
            }

            let previous = self.tokens[index - 1].0;
            let starts_line = matches!(previous, Token::Newline | Token::Indent | Token::Dedent);
            let (Token::Word(word), true) = (token, starts_line) else { continue };
            nested_function_depth.take_if(|outer| depth <= *outer);
            outermost_loop.take_if(|(outer, _)| depth <= *outer);
            if nested_function_depth.is_some() {
                continue;
            }

            if matches!(word, "for" | "while") {
                outermost_loop.get_or_insert((depth, at));
            }
            let end = match word {
                "for" => Token::Word("in"),
                "def" => Token::Symbol("("),
                _ => continue,
            };
            let is_function = word == "def";
            nested_function_depth = is_function.then_some(depth);

            let loop_start = outermost_loop.map(|(_, start)| start);
            for &(token, _) in &self.tokens[index + 1..] {
                match token {
                    _ if token == end || token == Token::Newline => break,
                    Token::Word(name) => {
                        all.entry(name).or_insert(LaterBinding { loop_start, is_function });
                    }
                    _ => {}
                }
            }
        }
        all
    }
}
