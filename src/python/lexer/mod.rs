//! The lexer: splits source text into tokens, including `Indent` and `Dedent`.

mod literal;
mod symbols;

use crate::diagnostic::{Diagnostic, SourceLocation, diagnostic};
use symbols::{SYMBOLS, UNSUPPORTED_SYMBOLS, ascii_equivalent};

pub use literal::{StringLiteral, has_unsupported_escape, unescape};

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Token<'a> {
    Word(&'a str),
    Number(i64),
    String(StringLiteral<'a>),
    Symbol(&'static str),
    /// The end of a logical line.
    Newline,
    Indent,
    Dedent,
}

pub type LocatedToken<'a> = (Token<'a>, SourceLocation);

type OpenBracket = (&'static str, SourceLocation);

/// The number of errors after which compilation stops.
pub const MAX_DIAGNOSTICS: usize = 20;

/// Tokenizes a program, recovering from errors where possible. Returns the tokens and the errors.
pub fn tokenize(source: &str) -> (Vec<LocatedToken<'_>>, Vec<Diagnostic>) {
    let source = source.trim_start_matches('\u{feff}');
    let mut lexer = Lexer::run(source, false);
    if lexer.has_unbalanced_brackets {
        lexer = Lexer::run(source, true);
    }
    (lexer.tokens, lexer.diagnostics)
}

/// Tokenizes an expression embedded in an f-string.
pub fn tokenize_fragment(
    text: &str,
    at: SourceLocation,
) -> Result<Vec<LocatedToken<'_>>, Diagnostic> {
    let mut lexer = Lexer { source: text, ..Lexer::default() };
    lexer.tokenize_rest(text.trim_start(), at);
    match lexer.diagnostics.into_iter().next() {
        Some(diagnostic) => Err(diagnostic),
        None => Ok(lexer.tokens),
    }
}

#[derive(Default)]
struct Lexer<'a> {
    source: &'a str,
    tokens: Vec<LocatedToken<'a>>,
    diagnostics: Vec<Diagnostic>,
    /// The indentation of each open block, and its width.
    blocks: Vec<(&'a str, usize)>,
    open_brackets: Vec<OpenBracket>,
    /// The recovery point if a bracket is never closed: the token count, the open brackets and the
    /// line at the first line break inside brackets.
    recovery_point: Option<(usize, Vec<OpenBracket>, u32)>,
    has_unbalanced_brackets: bool,
    /// The byte offset at which a string that began on an earlier line ends.
    string_end: Option<usize>,
    /// True if the previous line ended with a backslash.
    is_continued: bool,
    mixes_tabs: bool,
    /// True if the source delimits blocks with braces. Closing braces are then not reported again.
    has_braces: bool,
}

impl<'a> Lexer<'a> {
    /// Tokenizes `source`. With `closes_brackets`, a line that looks like a statement closes all
    /// open brackets, which locates a missing bracket but may misread a keyword argument.
    fn run(source: &'a str, closes_brackets: bool) -> Self {
        let mut lexer = Self { source, blocks: vec![("", 0)], ..Self::default() };
        let lines: Vec<&str> = source.lines().collect();
        let mut next = 0;
        while next < lines.len() && lexer.diagnostics.len() < MAX_DIAGNOSTICS {
            if closes_brackets && lexer.has_unclosed_bracket(lines[next]) {
                next = lexer.recover_from_unclosed_bracket();
            }
            lexer.line(next as u32 + 1, lines[next]);
            next += 1;
            if next == lines.len() && !lexer.open_brackets.is_empty() {
                next = lexer.recover_from_unclosed_bracket();
            }
        }
        lexer.has_unbalanced_brackets |= !lexer.open_brackets.is_empty();
        let end = SourceLocation { line: lines.len() as u32 + 1, column: 1 };
        lexer.end_line(end);
        lexer.tokens.extend(lexer.blocks[1..].iter().map(|_| (Token::Dedent, end)));
        lexer
    }

    /// Returns the byte offset of `part`, which is a slice of the source.
    fn offset(&self, part: &str) -> usize {
        self.source.substr_range(part).expect("the part is a slice of the source").start
    }

    fn line(&mut self, line: u32, text: &'a str) {
        let skipped = self.string_end.map_or(0, |end| end.saturating_sub(self.offset(text)));
        let Some(rest) = text.get(skipped..) else { return };
        let is_continued =
            self.string_end.take().is_some() | std::mem::take(&mut self.is_continued);
        // This also skips the non-breaking spaces of text copied from web pages.
        let rest = rest.trim_start();
        if !is_continued && (rest.is_empty() || rest.starts_with('#')) {
            return;
        }
        let before = &text[..text.len() - rest.len()];
        let start = SourceLocation { line, column: 1 };
        let at = start.shifted_right(before.chars().count());
        self.reject_wide_spaces(&before[skipped..], at);
        if self.open_brackets.is_empty() && !is_continued {
            self.indent(before, at);
        }
        self.tokenize_rest(rest, at);
        self.reject_braces(rest);
        if !self.open_brackets.is_empty() {
            if self.recovery_point.is_none() {
                self.recovery_point = Some((self.tokens.len(), self.open_brackets.clone(), line));
            }
            return;
        }
        self.recovery_point = None;
        if !self.is_continued && self.string_end.is_none() {
            self.end_line(start.shifted_right(text.trim_end().chars().count()));
        }
    }

    /// Ends a logical line, unless it has no tokens.
    fn end_line(&mut self, at: SourceLocation) {
        let last = self.tokens.last().map(|(token, _)| token);
        if !matches!(last, None | Some(Token::Newline | Token::Indent | Token::Dedent)) {
            self.tokens.push((Token::Newline, at));
        }
    }

    /// Reports a block that is opened with a brace, as in `if x {`.
    fn reject_braces(&mut self, line: &str) {
        let line = line.trim_start_matches(['}', ' ']);
        let word = line.split(|c| !is_word(c)).next().unwrap_or_default();
        let is_head = matches!(word, "def" | "if" | "elif" | "else" | "for" | "while" | "function");
        let [.., (before, _), (Token::Symbol("{"), at)] = self.tokens[..] else { return };
        let expects_value = match before {
            Token::Symbol(symbol) => !matches!(symbol, ")" | "]" | "}"),
            other => other == Token::Word("in"),
        };
        if !is_head || expects_value {
            return;
        }
        self.tokens.pop();
        self.open_brackets.pop();
        self.has_braces = true;
        self.tokens.push((Token::Symbol(":"), at));
        self.diagnostics.push(diagnostic!(
            at,
            "A block begins with a colon and is indented. It has no braces.",
            "代码块以冒号开始并且缩进，不用花括号。"
        ));
    }

    /// True if a bracket is open although this line must start a new statement.
    fn has_unclosed_bracket(&self, text: &str) -> bool {
        let text = text.trim();
        let length = text.find(|c: char| !is_word(c)).unwrap_or(text.len());
        let (word, after) = text.split_at(length);
        let after = after.trim_start();
        let is_assignment = !word.is_empty() && after.starts_with('=') && !after.starts_with("==");
        let changes = ["+=", "-=", "*=", "|="].iter().any(|symbol| after.starts_with(symbol));
        let begins = matches!(word, "def" | "return" | "pass" | "assert" | "elif");
        let is_head = matches!(word, "if" | "for" | "while" | "else") && text.ends_with(':');
        let is_inside = !self.open_brackets.is_empty() && self.string_end.is_none();
        is_inside && (is_assignment || changes || begins || is_head)
    }

    /// Reports unclosed brackets and closes them at the end of the line that opened them. Returns
    /// the index of the next line.
    fn recover_from_unclosed_bracket(&mut self) -> usize {
        let (length, open, line) = self.recovery_point.take().unwrap_or_default();
        self.has_unbalanced_brackets = true;
        self.is_continued = false;
        self.string_end = None;
        self.tokens.truncate(length);
        let (symbol, at) = open.first().copied().unwrap_or_default();
        self.diagnostics.push(diagnostic!(
            at,
            "This `{symbol}` is never closed.",
            "这个 `{symbol}` 没有闭合。"
        ));
        self.open_brackets = open;
        let last = self.close();
        self.tokens.push((Token::Newline, last));
        line as usize
    }

    /// Closes all open brackets. Returns the location of the last token.
    fn close(&mut self) -> SourceLocation {
        let last = self.tokens.last().map_or_default(|(_, at)| *at);
        while let Some((symbol, _)) = self.open_brackets.pop() {
            self.tokens.push((Token::Symbol(closing_bracket(symbol)), last));
        }
        last
    }

    /// Emits `Indent` and `Dedent` tokens for a line's indentation.
    fn indent(&mut self, indentation: &'a str, at: SourceLocation) {
        let width = indentation.chars().fold(0, |all, c| match c {
            '\t' => all / 4 * 4 + 4,
            WIDE_SPACE => all + 2,
            _ => all + 1,
        });
        if width > self.width() {
            self.blocks.push((indentation, width));
            self.tokens.push((Token::Indent, at));
        }
        while width < self.width() {
            self.blocks.pop();
            self.tokens.push((Token::Dedent, at));
        }
        if width != self.width() {
            self.diagnostics.push(diagnostic!(
                at,
                "This indentation matches no outer block. Indent all lines of a block equally.",
                "这一行的缩进与上面各行都对不上。同一个代码块的各行要从同一列开始。"
            ));
        }
        self.compare_tabs(indentation, at);
    }

    fn width(&self) -> usize {
        self.blocks.last().map_or(0, |(_, width)| *width)
    }

    /// Rejects mixed tabs and spaces, as Python does, because tab width depends on the editor.
    fn compare_tabs(&mut self, indentation: &str, at: SourceLocation) {
        // A no-break space, as copied from a web page, is as wide as a space.
        let differs = |block: &str| {
            block.chars().zip(indentation.chars()).any(|(a, b)| (a == '\t') != (b == '\t'))
        };
        let is_mixed = self.blocks.iter().any(|(block, _)| differs(block));
        if is_mixed && !self.mixes_tabs {
            self.mixes_tabs = true;
            self.diagnostics.push(diagnostic!(
                at,
                "The indentation mixes tabs and spaces. Use four spaces everywhere.",
                "有些行用制表符缩进，有些行用空格。请统一用四个空格。"
            ));
        }
    }

    /// Tokenizes the rest of a line.
    fn tokenize_rest(&mut self, mut rest: &'a str, mut at: SourceLocation) {
        while !rest.is_empty() && !rest.starts_with(['#', '＃']) {
            if rest.trim_end() == "\\" {
                self.is_continued = true;
                return;
            }
            let (token, length) = self.next(rest, at);
            let ends_block = self.has_braces && self.open_brackets.is_empty();
            if let Some(token) = token.filter(|token| !(ends_block && *token == Token::Symbol("}")))
            {
                self.match_brackets(token, at);
                self.tokens.push((token, at));
            }
            let after = rest[length..].trim_start();
            let skipped = &rest[..rest.len() - after.len()];
            self.reject_wide_spaces(&skipped[length..], at);
            at = at.shifted_right(skipped.chars().count());
            rest = after;
        }
    }

    /// Rejects a number with full-width digits, and returns a token that takes its place.
    fn wide_number(&mut self, word: &str, at: SourceLocation) -> Token<'a> {
        let digit = |c: char| ascii_equivalent(c).map_or(c.to_string(), str::to_owned);
        let plain: String = word.chars().map(digit).collect();
        self.diagnostics.push(diagnostic!(
            at,
            "`{word}` has digits that are not ASCII. Write `{plain}`, with the keyboard set to English.",
            "`{word}` 是全角数字。请切换到英文输入法，写成 `{plain}`。"
        ));
        Token::Word("None")
    }

    fn reject_wide_spaces(&mut self, blanks: &str, at: SourceLocation) {
        if blanks.contains(WIDE_SPACE) {
            self.diagnostics.push(diagnostic!(
                at,
                "There is a full-width space here, as typed by Chinese keyboards. Use an ordinary space.",
                "这里有全角空格。请切换到英文输入法，改成普通空格。"
            ));
        }
    }

    fn match_brackets(&mut self, token: Token, at: SourceLocation) {
        match token {
            Token::Symbol(symbol @ ("(" | "[" | "{")) => self.open_brackets.push((symbol, at)),
            Token::Symbol(symbol @ (")" | "]" | "}")) => match self.open_brackets.pop() {
                None => self.diagnostics.push(diagnostic!(
                    at,
                    "This `{symbol}` has no opening bracket.",
                    "这个 `{symbol}` 没有对应的左括号。"
                )),
                Some((open, _)) if closing_bracket(open) != symbol => {
                    let right = closing_bracket(open);
                    self.has_unbalanced_brackets = true;
                    self.diagnostics.push(diagnostic!(
                        at,
                        "Expected `{right}` to close the `{open}`, but found `{symbol}`.",
                        "前面的 `{open}` 要用 `{right}` 闭合，而不是 `{symbol}`。"
                    ));
                }
                Some(_) => {}
            },
            _ => {}
        }
    }

    /// Returns the token at the start of `rest`, if it is valid, and its length in bytes.
    fn next(&mut self, rest: &'a str, at: SourceLocation) -> (Option<Token<'a>>, usize) {
        let first = rest.chars().next().unwrap_or_default();
        let length = rest.find(|c| !is_word(c)).unwrap_or(rest.len());
        if literal::starts_string(rest, length) {
            return self.string(rest, length, at);
        }
        if first.is_ascii_digit() {
            return self.number(rest, length, at);
        }
        if ('０'..='９').contains(&first) {
            return (Some(self.wide_number(&rest[..length], at)), length);
        }
        if length > 0 {
            return (Some(Token::Word(&rest[..length])), length);
        }
        self.symbol(rest, first, at)
    }

    fn symbol(
        &mut self,
        rest: &str,
        first: char,
        at: SourceLocation,
    ) -> (Option<Token<'a>>, usize) {
        let symbol = SYMBOLS.iter().find(|symbol| rest.starts_with(**symbol));
        let foreign = UNSUPPORTED_SYMBOLS.iter().find(|(symbol, ..)| rest.starts_with(symbol));
        // Allow `a - -1` to be written `a --1`.
        let is_number = rest.trim_start_matches('-').starts_with(is_word);
        match (symbol, foreign) {
            (symbol, Some((name, token, why)))
                if symbol.is_none_or(|symbol| symbol.len() < name.len())
                    && !(*name == "--" && is_number) =>
            {
                self.diagnostics.push(Diagnostic::from_phrase(at, *why));
                return (*token, name.len());
            }
            (Some(symbol), _) => return (Some(Token::Symbol(symbol)), symbol.len()),
            _ => {}
        }
        let Some(plain) = ascii_equivalent(first) else {
            let what = first.escape_debug();
            self.diagnostics.push(diagnostic!(
                at,
                "Unexpected character `{what}`.",
                "无法识别的字符 `{what}`。"
            ));
            return (None, first.len_utf8());
        };
        self.diagnostics.push(diagnostic!(
            at,
            "`{first}` is not an ASCII symbol. Write `{plain}`, with the keyboard set to English.",
            "`{first}` 是中文（全角）符号。请切换到英文输入法，写成 `{plain}`。"
        ));
        let symbol = SYMBOLS.iter().find(|symbol| **symbol == plain);
        (symbol.map(|symbol| Token::Symbol(symbol)), first.len_utf8())
    }
}

/// The full-width space that Chinese input methods produce.
const WIDE_SPACE: char = '\u{3000}';

fn is_word(c: char) -> bool {
    c.is_alphanumeric() || c == '_'
}

fn closing_bracket(symbol: &str) -> &'static str {
    match symbol {
        "(" => ")",
        "[" => "]",
        _ => "}",
    }
}
