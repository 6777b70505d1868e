//! The lexer: splits source text into tokens, including `Indent` and `Dedent`.

use crate::diagnostic::{Diagnostic, SourceLocation, diagnostic};
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Token<'a> {
    Word(&'a str),
    Number(i64),
    String(&'a str),
    /// An f-string, whose embedded expressions are not yet tokenized.
    FString(&'a str),
    Symbol(&'static str),
    /// The end of a logical line.
    Newline,
    Indent,
    Dedent,
}

pub type LocatedToken<'a> = (Token<'a>, SourceLocation);

/// The number of errors after which compilation stops.
pub const MAX_DIAGNOSTICS: usize = 20;

/// The operators and punctuation, longest first.
const SYMBOLS: [&str; 29] = [
    "//=", "==", "!=", "<=", ">=", "+=", "-=", "*=", "%=", "|=", "//", "(", ")", "[", "]", "{",
    "}", ",", ":", ".", "=", "<", ">", "+", "-", "*", "%", "|", "&",
];

/// Symbols from other languages or from unsupported Python, each with a token for error recovery
/// and advice.
const UNSUPPORTED_SYMBOLS: [(&str, Option<Token<'static>>, Phrase); 20] = [
    ("===", Some(Token::Symbol("==")), phrase!("Write `==`.", "请写 `==`。")),
    ("!==", Some(Token::Symbol("!=")), phrase!("Write `!=`.", "请写 `!=`。")),
    ("=>", Some(Token::Symbol(">=")), phrase!("Write `>=`.", "请写 `>=`。")),
    ("=<", Some(Token::Symbol("<=")), phrase!("Write `<=`.", "请写 `<=`。")),
    ("<>", Some(Token::Symbol("!=")), phrase!("Write `!=`.", "请写 `!=`。")),
    (
        "?",
        None,
        phrase!(
            "In Python this is written `a if condition else b`.",
            "在 Python 中写作 `a if condition else b`。"
        ),
    ),
    (
        "**",
        Some(Token::Symbol("*")),
        phrase!("`**` is not supported. Multiply with `*`.", "这里没有乘方。请用 `*` 相乘。"),
    ),
    ("++", None, phrase!("Python has no `++`. Write `+= 1`.", "Python 没有 `++`。请写 `+= 1`。")),
    ("--", None, phrase!("Python has no `--`. Write `-= 1`.", "Python 没有 `--`。请写 `-= 1`。")),
    (
        "&&",
        Some(Token::Word("and")),
        phrase!("In Python this is the word `and`.", "在 Python 中请写单词 `and`。"),
    ),
    (
        "||",
        Some(Token::Word("or")),
        phrase!("In Python this is the word `or`.", "在 Python 中请写单词 `or`。"),
    ),
    (
        "->",
        None,
        phrase!(
            "Return type annotations are not supported. Remove this, up to the colon.",
            "这里的函数不标注返回类型。请删去冒号之前的这一部分。"
        ),
    ),
    (
        ":=",
        Some(Token::Symbol("=")),
        phrase!("Assign with `=`, on a separate line.", "请单独用一行，以 `=` 给变量赋值。"),
    ),
    (
        "/=",
        Some(Token::Symbol("//=")),
        phrase!(
            "Only integers are supported. Divide with `//=`, which rounds down.",
            "这里只有整数。请用 `//=`，结果向下取整。"
        ),
    ),
    (
        "!",
        Some(Token::Word("not")),
        phrase!("In Python this is the word `not`.", "在 Python 中请写单词 `not`。"),
    ),
    (
        ";",
        Some(Token::Newline),
        phrase!("Remove the semicolon and start a new line.", "请去掉分号，另起一行。"),
    ),
    (
        "/",
        Some(Token::Symbol("//")),
        phrase!(
            "Only integers are supported. Divide with `//`, which rounds down.",
            "这里只有整数。请用 `//` 相除，结果向下取整。"
        ),
    ),
    (
        "@",
        None,
        phrase!(
            "Decorators are not supported. A function whose name starts with `on_` needs none.",
            "这里没有装饰器。名字以 `on_` 开头的函数不需要它。"
        ),
    ),
    (
        "\\",
        None,
        phrase!(
            "Line continuation with `\\` is not supported. Use parentheses to span several lines.",
            "这里不能用 `\\` 续行。请用括号把跨行的内容括起来。"
        ),
    ),
    (
        "^",
        Some(Token::Symbol("|")),
        phrase!(
            "`^` is not supported. Sets support `|`, `&` and `-`.",
            "这里没有 `^`。集合可以用 `|`、`&` 和 `-`。"
        ),
    ),
];

/// Tokenizes a program, recovering from errors where possible. Returns the tokens and the errors.
pub fn tokenize(source: &str) -> (Vec<LocatedToken<'_>>, Vec<Diagnostic>) {
    let mut lexer = Lexer::default();
    lexer.blocks.push(("", 0));
    let lines: Vec<&str> = source.trim_start_matches('\u{feff}').lines().collect();
    let mut next = 0;
    while next < lines.len() && lexer.diagnostics.len() < MAX_DIAGNOSTICS {
        if lexer.has_unclosed_bracket(lines[next]) {
            next = lexer.recover_from_unclosed_bracket();
        }
        lexer.line(next as u32 + 1, lines[next]);
        next += 1;
        if next == lines.len() && !lexer.open_brackets.is_empty() {
            next = lexer.recover_from_unclosed_bracket();
        }
    }
    let end = SourceLocation { line: lines.len() as u32 + 1, column: 1 };
    lexer.tokens.extend(lexer.blocks[1..].iter().map(|_| (Token::Dedent, end)));
    (lexer.tokens, lexer.diagnostics)
}

/// Tokenizes an expression embedded in an f-string.
pub fn tokenize_fragment(
    text: &str,
    at: SourceLocation,
) -> Result<Vec<LocatedToken<'_>>, Diagnostic> {
    let mut lexer = Lexer::default();
    lexer.tokenize_rest(text, at);
    match lexer.diagnostics.into_iter().next() {
        Some(diagnostic) => Err(diagnostic),
        None => Ok(lexer.tokens),
    }
}

#[derive(Default)]
struct Lexer<'a> {
    tokens: Vec<LocatedToken<'a>>,
    diagnostics: Vec<Diagnostic>,
    /// The indentation of each open block, and its width.
    blocks: Vec<(&'a str, usize)>,
    /// Open brackets.
    open_brackets: Vec<(&'static str, SourceLocation)>,
    /// The recovery point if a bracket is never closed: the token count and the open brackets at
    /// the first line break inside brackets.
    recovery_point: Option<(usize, Vec<(&'static str, SourceLocation)>)>,
    /// The delimiter of the triple-quoted string that is currently open.
    quotes: Option<&'static str>,
    mixes_tabs: bool,
    /// True if the source delimits blocks with braces. Closing braces are then not reported again.
    has_braces: bool,
}

impl<'a> Lexer<'a> {
    fn line(&mut self, line: u32, text: &'a str) {
        if let Some(quotes) = self.quotes {
            self.quotes = Some(quotes).filter(|_| !text.contains(quotes));
            return;
        }
        let rest = text.trim_start_matches(is_blank);
        let indentation = &text[..text.len() - rest.len()];
        if rest.is_empty() || rest.starts_with('#') {
            return;
        }
        let at = SourceLocation { line, column: 1 }.shifted_right(indentation.chars().count());
        self.reject_wide_spaces(indentation, at);
        if self.open_brackets.is_empty() {
            self.indent(indentation, at);
        }
        let before = self.tokens.len();
        self.tokenize_rest(rest, at);
        self.reject_braces(rest);
        if self.open_brackets.is_empty() {
            self.recovery_point = None;
            let end =
                SourceLocation { line, column: 1 }.shifted_right(text.trim_end().chars().count());
            // A line without tokens counts as blank.
            self.tokens.extend((self.tokens.len() > before).then_some((Token::Newline, end)));
        } else if self.recovery_point.is_none() {
            self.recovery_point = Some((self.tokens.len(), self.open_brackets.clone()));
        }
    }

    /// Reports a block that is opened with a brace, as in `if x {`.
    fn reject_braces(&mut self, line: &str) {
        let line = line.trim_start_matches(['}', ' ']);
        let word = line.split(|c| !is_word(c)).next().unwrap_or_default();
        let is_head = matches!(word, "def" | "if" | "elif" | "else" | "for" | "while" | "function");
        let Some((Token::Symbol("{"), at)) = self.tokens.last().copied().filter(|_| is_head) else {
            return;
        };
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
        let is_head = matches!(word, "if" | "for" | "else") && text.ends_with(':');
        !self.open_brackets.is_empty() && (is_assignment || changes || begins || is_head)
    }

    /// Reports unclosed brackets and closes them at the end of the line that opened them. Returns
    /// the index of the next line.
    fn recover_from_unclosed_bracket(&mut self) -> usize {
        let (length, open) = self.recovery_point.take().unwrap_or_default();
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
        last.line as usize
    }

    /// Closes all open brackets. Returns the location of the last token.
    fn close(&mut self) -> SourceLocation {
        let last = self.tokens.last().map_or(SourceLocation::default(), |(_, at)| *at);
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
        let is_mixed = self.blocks.iter().any(|(block, _)| !indentation.starts_with(block));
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
            let (token, length) = self.next(rest, at);
            let ends_block = self.has_braces && self.open_brackets.is_empty();
            if let Some(token) = token.filter(|token| !(ends_block && *token == Token::Symbol("}")))
            {
                self.match_brackets(token, at);
                self.tokens.push((token, at));
            }
            let after = rest[length..].trim_start_matches(is_blank);
            let skipped = &rest[..rest.len() - after.len()];
            self.reject_wide_spaces(&skipped[length..], at);
            at = at.shifted_right(skipped.chars().count());
            rest = after;
        }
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
        let is_template = matches!(first, 'f' | 'F');
        if rest[usize::from(is_template)..].starts_with(is_quote) {
            return self.string(rest, is_template, at);
        }
        let length = rest.find(|c| !is_word(c)).unwrap_or(rest.len());
        if first.is_ascii_digit() {
            return self.number(rest, length, at);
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
                self.diagnostics.push(diagnostic!(at, "{why}", "{why}", why = why));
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

    fn number(
        &mut self,
        rest: &str,
        length: usize,
        at: SourceLocation,
    ) -> (Option<Token<'a>>, usize) {
        let (digits, after) = rest.split_at(length);
        if let Some(fraction) = after.strip_prefix('.') {
            self.diagnostics.push(diagnostic!(
                at,
                "Only integers are supported, so that every computer gets the same result.",
                "这里只有整数，这样每台计算机算出的结果都相同。"
            ));
            let end = fraction.find(|c| !is_word(c)).unwrap_or(fraction.len());
            return (Some(Token::Number(1)), length + 1 + end);
        }
        let is_number = digits.chars().all(|c| c.is_ascii_digit() || c == '_');
        let number = digits.replace('_', "").parse();
        if let (true, Ok(number)) = (is_number, &number) {
            return (Some(Token::Number(*number)), length);
        }
        self.diagnostics.push(if is_number {
            diagnostic!(at, "This number is too large.", "这个数太大了。")
        } else {
            diagnostic!(
                at,
                "This is neither a number nor a name. A name begins with a letter.",
                "这既不是数，也不是名字。名字要以字母开头。"
            )
        });
        (Some(Token::Number(1)), length)
    }

    fn string(
        &mut self,
        rest: &'a str,
        is_template: bool,
        at: SourceLocation,
    ) -> (Option<Token<'a>>, usize) {
        let start = usize::from(is_template);
        let quote = rest[start..].chars().next().unwrap_or_default();
        if let Some(quotes) =
            ["\"\"\"", "'''"].into_iter().find(|quotes| rest[start..].starts_with(quotes))
        {
            return self.triple_quoted_string(rest, start, quotes, at);
        }
        let begin = start + quote.len_utf8();
        let is_end = |c| c == quote || !quote.is_ascii() && is_quote(c);
        // Recover from a string whose closing quote differs from its opening one.
        let Some(end) = rest[begin..].find(is_end).or_else(|| rest[begin..].rfind(is_quote)) else {
            self.diagnostics.push(diagnostic!(
                at,
                "Unterminated string: the closing quote is missing.",
                "这段字符串没有结束：后面少了一个引号。"
            ));
            self.close();
            return (None, rest.len());
        };
        let text = &rest[begin..begin + end];
        let closing = rest[begin + end..].chars().next().map_or(0, char::len_utf8);
        self.check_string(text, quote, rest[begin + end..].starts_with(quote), at);
        let token = if is_template { Token::FString(text) } else { Token::String(text) };
        (Some(token), begin + end + closing)
    }

    fn check_string(&mut self, text: &str, quote: char, is_closed: bool, at: SourceLocation) {
        if !quote.is_ascii() || !is_closed {
            self.diagnostics.push(diagnostic!(
                at,
                "These are curly quotes. Use straight ones: `\"`.",
                "这是中文（弯）引号。请切换到英文输入法，写成 `\"`。"
            ));
        } else if text.contains('\\') {
            self.diagnostics.push(diagnostic!(
                at,
                "A string cannot contain `\\` here.",
                "这里的字符串不能含有 `\\`。"
            ));
        }
    }

    /// Reports a triple-quoted string, which Python uses for docstrings.
    fn triple_quoted_string(
        &mut self,
        rest: &str,
        start: usize,
        quotes: &'static str,
        at: SourceLocation,
    ) -> (Option<Token<'a>>, usize) {
        self.diagnostics.push(diagnostic!(
            at,
            "Triple-quoted strings are not supported. Start each line of a comment with `#`.",
            "这里没有三引号字符串。请让注释的每一行都以 `#` 开头。"
        ));
        let begin = start + quotes.len();
        let end = rest[begin..].find(quotes).map(|end| begin + end + quotes.len());
        self.quotes = Some(quotes).filter(|_| end.is_none());
        (Some(Token::String("")), end.unwrap_or(rest.len()))
    }
}

/// The full-width space that Chinese input methods produce.
const WIDE_SPACE: char = '\u{3000}';

/// True for any whitespace, including non-breaking spaces copied from web pages.
fn is_blank(c: char) -> bool {
    c.is_whitespace()
}

fn is_word(c: char) -> bool {
    c.is_alphanumeric() || c == '_'
}

fn is_quote(c: char) -> bool {
    matches!(c, '"' | '\'' | '“' | '”' | '‘' | '’' | '„' | '＂' | '＇')
}

fn closing_bracket(symbol: &str) -> &'static str {
    match symbol {
        "(" => ")",
        "[" => "]",
        _ => "}",
    }
}

/// Returns the ASCII symbol that a Unicode look-alike stands for.
fn ascii_equivalent(c: char) -> Option<&'static str> {
    const ASCII: &str = "!\"#$%&'()*+,-./0123456789:;<=>?@";
    Some(match c {
        '。' => ".",
        '、' => ",",
        '【' | '［' => "[",
        '】' | '］' => "]",
        '｛' => "{",
        '｝' => "}",
        '｜' => "|",
        '−' | '–' | '—' => "-",
        '×' => "*",
        '≤' => "<=",
        '≥' => ">=",
        '≠' => "!=",
        '！'..='＠' => {
            let index = c as usize - '！' as usize;
            &ASCII[index..=index]
        }
        _ => return None,
    })
}
