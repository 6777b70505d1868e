//! The lexer: splits source text into tokens, including `Indent` and `Dedent`.

use crate::mistake::{Mistake, Spot, mistake};
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Token<'a> {
    Word(&'a str),
    Number(i64),
    Text(&'a str),
    /// An f-string, whose embedded expressions are not yet tokenized.
    Template(&'a str),
    Sign(&'static str),
    /// The end of a logical line.
    End,
    Indent,
    Dedent,
}

pub type Placed<'a> = (Token<'a>, Spot);

/// The number of errors after which compilation stops.
pub const MOST_MISTAKES: usize = 20;

/// The operators and punctuation, longest first.
const SIGNS: [&str; 29] = [
    "//=", "==", "!=", "<=", ">=", "+=", "-=", "*=", "%=", "|=", "//", "(", ")", "[", "]", "{",
    "}", ",", ":", ".", "=", "<", ">", "+", "-", "*", "%", "|", "&",
];

/// Symbols from other languages or from unsupported Python, each with a token for error recovery
/// and advice.
const FOREIGN: [(&str, Option<Token<'static>>, Phrase); 20] = [
    ("===", Some(Token::Sign("==")), phrase!("Write `==`.", "请写 `==`。")),
    ("!==", Some(Token::Sign("!=")), phrase!("Write `!=`.", "请写 `!=`。")),
    ("=>", Some(Token::Sign(">=")), phrase!("Write `>=`.", "请写 `>=`。")),
    ("=<", Some(Token::Sign("<=")), phrase!("Write `<=`.", "请写 `<=`。")),
    ("<>", Some(Token::Sign("!=")), phrase!("Write `!=`.", "请写 `!=`。")),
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
        Some(Token::Sign("*")),
        phrase!("There are no powers here. Multiply with `*`.", "这里没有乘方。请用 `*` 相乘。"),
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
            "A function does not say here what it returns. Leave this out, up to the colon.",
            "这里的函数不标注返回类型。请删去冒号之前的这一部分。"
        ),
    ),
    (
        ":=",
        Some(Token::Sign("=")),
        phrase!(
            "A variable gets its value with `=`, in a line of its own.",
            "请单独用一行，以 `=` 给变量赋值。"
        ),
    ),
    (
        "/=",
        Some(Token::Sign("//=")),
        phrase!(
            "Only whole numbers are known here. Divide with `//=`, which rounds down.",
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
        Some(Token::End),
        phrase!("Leave the semicolon out, and begin a new line.", "请去掉分号，另起一行。"),
    ),
    (
        "/",
        Some(Token::Sign("//")),
        phrase!(
            "Only whole numbers are known here. Divide with `//`, which rounds down.",
            "这里只有整数。请用 `//` 相除，结果向下取整。"
        ),
    ),
    (
        "@",
        None,
        phrase!(
            "Decorators are not known here. A function whose name begins with `on_` needs none.",
            "这里没有装饰器。名字以 `on_` 开头的函数不需要它。"
        ),
    ),
    (
        "\\",
        None,
        phrase!(
            "A line does not go on after `\\`. Put brackets around what takes several lines.",
            "这里不能用 `\\` 续行。请用括号把跨行的内容括起来。"
        ),
    ),
    (
        "^",
        Some(Token::Sign("|")),
        phrase!(
            "There is no `^` here. Sets know `|`, `&` and `-`.",
            "这里没有 `^`。集合可以用 `|`、`&` 和 `-`。"
        ),
    ),
];

/// Tokenizes a program, recovering from errors where possible. Returns the tokens and the errors.
pub fn tokens(source: &str) -> (Vec<Placed<'_>>, Vec<Mistake>) {
    let mut lexer = Lexer::default();
    lexer.blocks.push(("", 0));
    let lines: Vec<&str> = source.trim_start_matches('\u{feff}').lines().collect();
    let mut next = 0;
    while next < lines.len() && lexer.mistakes.len() < MOST_MISTAKES {
        if lexer.is_torn(lines[next]) {
            next = lexer.mend();
        }
        lexer.line(next as u32 + 1, lines[next]);
        next += 1;
        if next == lines.len() && !lexer.open.is_empty() {
            next = lexer.mend();
        }
    }
    let end = Spot { line: lines.len() as u32 + 1, column: 1 };
    lexer.tokens.extend(lexer.blocks[1..].iter().map(|_| (Token::Dedent, end)));
    (lexer.tokens, lexer.mistakes)
}

/// Tokenizes an expression embedded in an f-string.
pub fn fragment(text: &str, at: Spot) -> Result<Vec<Placed<'_>>, Mistake> {
    let mut lexer = Lexer::default();
    lexer.words(text, at);
    match lexer.mistakes.into_iter().next() {
        Some(mistake) => Err(mistake),
        None => Ok(lexer.tokens),
    }
}

#[derive(Default)]
struct Lexer<'a> {
    tokens: Vec<Placed<'a>>,
    mistakes: Vec<Mistake>,
    /// The indentation of each open block, and its width.
    blocks: Vec<(&'a str, usize)>,
    /// Open brackets.
    open: Vec<(&'static str, Spot)>,
    /// The recovery point if a bracket is never closed: the token count and the open brackets at
    /// the first line break inside brackets.
    torn: Option<(usize, Vec<(&'static str, Spot)>)>,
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
        let at = Spot { line, column: 1 }.right(indentation.chars().count());
        self.refuse_wide_blanks(indentation, at);
        if self.open.is_empty() {
            self.indent(indentation, at);
        }
        let before = self.tokens.len();
        self.words(rest, at);
        self.refuse_braces(rest);
        if self.open.is_empty() {
            self.torn = None;
            let end = Spot { line, column: 1 }.right(text.trim_end().chars().count());
            // A line without tokens counts as blank.
            self.tokens.extend((self.tokens.len() > before).then_some((Token::End, end)));
        } else if self.torn.is_none() {
            self.torn = Some((self.tokens.len(), self.open.clone()));
        }
    }

    /// Reports a block that is opened with a brace, as in `if x {`.
    fn refuse_braces(&mut self, line: &str) {
        let line = line.trim_start_matches(['}', ' ']);
        let word = line.split(|c| !is_word(c)).next().unwrap_or_default();
        let is_head = matches!(word, "def" | "if" | "elif" | "else" | "for" | "while" | "function");
        let Some((Token::Sign("{"), at)) = self.tokens.last().copied().filter(|_| is_head) else {
            return;
        };
        self.tokens.pop();
        self.open.pop();
        self.has_braces = true;
        self.tokens.push((Token::Sign(":"), at));
        self.mistakes.push(mistake!(
            at,
            "A block begins with a colon and is indented. It has no braces.",
            "代码块以冒号开始并且缩进，不用花括号。"
        ));
    }

    /// True if a bracket is open although this line must start a new statement.
    fn is_torn(&self, text: &str) -> bool {
        let text = text.trim();
        let length = text.find(|c: char| !is_word(c)).unwrap_or(text.len());
        let (word, after) = text.split_at(length);
        let after = after.trim_start();
        let is_assignment = !word.is_empty() && after.starts_with('=') && !after.starts_with("==");
        let changes = ["+=", "-=", "*=", "|="].iter().any(|sign| after.starts_with(sign));
        let begins = matches!(word, "def" | "return" | "pass" | "assert" | "elif");
        let is_head = matches!(word, "if" | "for" | "else") && text.ends_with(':');
        !self.open.is_empty() && (is_assignment || changes || begins || is_head)
    }

    /// Reports unclosed brackets and closes them at the end of the line that opened them. Returns
    /// the index of the next line.
    fn mend(&mut self) -> usize {
        let (length, open) = self.torn.take().unwrap_or_default();
        self.tokens.truncate(length);
        let (sign, at) = open.first().copied().unwrap_or_default();
        self.mistakes.push(mistake!(
            at,
            "This `{sign}` is never closed.",
            "这个 `{sign}` 没有闭合。"
        ));
        self.open = open;
        let last = self.close();
        self.tokens.push((Token::End, last));
        last.line as usize
    }

    /// Closes all open brackets. Returns the location of the last token.
    fn close(&mut self) -> Spot {
        let last = self.tokens.last().map_or(Spot::default(), |(_, at)| *at);
        while let Some((sign, _)) = self.open.pop() {
            self.tokens.push((Token::Sign(partner(sign)), last));
        }
        last
    }

    /// Emits `Indent` and `Dedent` tokens for a line's indentation.
    fn indent(&mut self, indentation: &'a str, at: Spot) {
        let width = indentation.chars().fold(0, |all, c| match c {
            '\t' => all / 4 * 4 + 4,
            WIDE_BLANK => all + 2,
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
            self.mistakes.push(mistake!(
                at,
                "This line begins in a column of its own. Lines of one block begin in the same column.",
                "这一行的缩进与上面各行都对不上。同一个代码块的各行要从同一列开始。"
            ));
        }
        self.compare_tabs(indentation, at);
    }

    fn width(&self) -> usize {
        self.blocks.last().map_or(0, |(_, width)| *width)
    }

    /// Rejects mixed tabs and spaces, as Python does, because tab width depends on the editor.
    fn compare_tabs(&mut self, indentation: &str, at: Spot) {
        let is_mixed = self.blocks.iter().any(|(block, _)| !indentation.starts_with(block));
        if is_mixed && !self.mixes_tabs {
            self.mixes_tabs = true;
            self.mistakes.push(mistake!(
                at,
                "Some lines begin with tabs, others with spaces. Use four spaces everywhere.",
                "有些行用制表符缩进，有些行用空格。请统一用四个空格。"
            ));
        }
    }

    /// Tokenizes the rest of a line.
    fn words(&mut self, mut rest: &'a str, mut at: Spot) {
        while !rest.is_empty() && !rest.starts_with(['#', '＃']) {
            let (token, length) = self.next(rest, at);
            let ends_block = self.has_braces && self.open.is_empty();
            if let Some(token) = token.filter(|token| !(ends_block && *token == Token::Sign("}"))) {
                self.match_brackets(token, at);
                self.tokens.push((token, at));
            }
            let after = rest[length..].trim_start_matches(is_blank);
            let skipped = &rest[..rest.len() - after.len()];
            self.refuse_wide_blanks(&skipped[length..], at);
            at = at.right(skipped.chars().count());
            rest = after;
        }
    }

    fn refuse_wide_blanks(&mut self, blanks: &str, at: Spot) {
        if blanks.contains(WIDE_BLANK) {
            self.mistakes.push(mistake!(
                at,
                "Beside this stands a wide space, as Chinese keyboards type it. Write an ordinary one.",
                "这里有全角空格。请切换到英文输入法，改成普通空格。"
            ));
        }
    }

    fn match_brackets(&mut self, token: Token, at: Spot) {
        match token {
            Token::Sign(sign @ ("(" | "[" | "{")) => self.open.push((sign, at)),
            Token::Sign(sign @ (")" | "]" | "}")) => match self.open.pop() {
                None => self.mistakes.push(mistake!(
                    at,
                    "This `{sign}` closes nothing.",
                    "这个 `{sign}` 没有对应的左括号。"
                )),
                Some((open, _)) if partner(open) != sign => {
                    let right = partner(open);
                    self.mistakes.push(mistake!(
                        at,
                        "The `{open}` before is closed by `{right}`, not by `{sign}`.",
                        "前面的 `{open}` 要用 `{right}` 闭合，而不是 `{sign}`。"
                    ));
                }
                Some(_) => {}
            },
            _ => {}
        }
    }

    /// Returns the token at the start of `rest`, if it is valid, and its length in bytes.
    fn next(&mut self, rest: &'a str, at: Spot) -> (Option<Token<'a>>, usize) {
        let first = rest.chars().next().unwrap_or_default();
        let is_template = matches!(first, 'f' | 'F');
        if rest[usize::from(is_template)..].starts_with(is_quote) {
            return self.text(rest, is_template, at);
        }
        let length = rest.find(|c| !is_word(c)).unwrap_or(rest.len());
        if first.is_ascii_digit() {
            return self.number(rest, length, at);
        }
        if length > 0 {
            return (Some(Token::Word(&rest[..length])), length);
        }
        self.sign(rest, first, at)
    }

    fn sign(&mut self, rest: &str, first: char, at: Spot) -> (Option<Token<'a>>, usize) {
        let sign = SIGNS.iter().find(|sign| rest.starts_with(**sign));
        let foreign = FOREIGN.iter().find(|(sign, ..)| rest.starts_with(sign));
        // Allow `a - -1` to be written `a --1`.
        let is_number = rest.trim_start_matches('-').starts_with(is_word);
        match (sign, foreign) {
            (sign, Some((name, token, why)))
                if sign.is_none_or(|sign| sign.len() < name.len())
                    && !(*name == "--" && is_number) =>
            {
                self.mistakes.push(mistake!(at, "{why}", "{why}", why = why));
                return (*token, name.len());
            }
            (Some(sign), _) => return (Some(Token::Sign(sign)), sign.len()),
            _ => {}
        }
        let Some(plain) = plain(first) else {
            let what = first.escape_debug();
            self.mistakes.push(mistake!(
                at,
                "`{what}` means nothing here.",
                "`{what}` 在这里没有意义。"
            ));
            return (None, first.len_utf8());
        };
        self.mistakes.push(mistake!(
            at,
            "`{first}` is not the sign that programs use. Write `{plain}`, with the keyboard set to English.",
            "`{first}` 是中文（全角）符号。请切换到英文输入法，写成 `{plain}`。"
        ));
        let sign = SIGNS.iter().find(|sign| **sign == plain);
        (sign.map(|sign| Token::Sign(sign)), first.len_utf8())
    }

    fn number(&mut self, rest: &str, length: usize, at: Spot) -> (Option<Token<'a>>, usize) {
        let (digits, after) = rest.split_at(length);
        if let Some(fraction) = after.strip_prefix('.') {
            self.mistakes.push(mistake!(
                at,
                "Only whole numbers are known here, so that every computer gets the same result.",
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
        self.mistakes.push(if is_number {
            mistake!(at, "This number is too large.", "这个数太大了。")
        } else {
            mistake!(
                at,
                "This is neither a number nor a name. A name begins with a letter.",
                "这既不是数，也不是名字。名字要以字母开头。"
            )
        });
        (Some(Token::Number(1)), length)
    }

    fn text(&mut self, rest: &'a str, is_template: bool, at: Spot) -> (Option<Token<'a>>, usize) {
        let start = usize::from(is_template);
        let quote = rest[start..].chars().next().unwrap_or_default();
        if let Some(quotes) =
            ["\"\"\"", "'''"].into_iter().find(|quotes| rest[start..].starts_with(quotes))
        {
            return self.long_text(rest, start, quotes, at);
        }
        let begin = start + quote.len_utf8();
        let is_end = |c| c == quote || !quote.is_ascii() && is_quote(c);
        // Recover from a string whose closing quote differs from its opening one.
        let Some(end) = rest[begin..].find(is_end).or_else(|| rest[begin..].rfind(is_quote)) else {
            self.mistakes.push(mistake!(
                at,
                "This text has no end: the quote after it is missing.",
                "这段字符串没有结束：后面少了一个引号。"
            ));
            self.close();
            return (None, rest.len());
        };
        let text = &rest[begin..begin + end];
        let closing = rest[begin + end..].chars().next().map_or(0, char::len_utf8);
        self.check_text(text, quote, rest[begin + end..].starts_with(quote), at);
        let token = if is_template { Token::Template(text) } else { Token::Text(text) };
        (Some(token), begin + end + closing)
    }

    fn check_text(&mut self, text: &str, quote: char, is_closed: bool, at: Spot) {
        if !quote.is_ascii() || !is_closed {
            self.mistakes.push(mistake!(
                at,
                "These are the quotes of a word processor. Write straight ones: `\"`.",
                "这是中文（弯）引号。请切换到英文输入法，写成 `\"`。"
            ));
        } else if text.contains('\\') {
            self.mistakes.push(mistake!(
                at,
                "A text cannot contain `\\` here.",
                "这里的字符串不能含有 `\\`。"
            ));
        }
    }

    /// Reports a triple-quoted string, which Python uses for docstrings.
    fn long_text(
        &mut self,
        rest: &str,
        start: usize,
        quotes: &'static str,
        at: Spot,
    ) -> (Option<Token<'a>>, usize) {
        self.mistakes.push(mistake!(
            at,
            "Texts in three quotes are not known here. Begin each line of a comment with `#`.",
            "这里没有三引号字符串。请让注释的每一行都以 `#` 开头。"
        ));
        let begin = start + quotes.len();
        let end = rest[begin..].find(quotes).map(|end| begin + end + quotes.len());
        self.quotes = Some(quotes).filter(|_| end.is_none());
        (Some(Token::Text("")), end.unwrap_or(rest.len()))
    }
}

/// The full-width space that Chinese input methods produce.
const WIDE_BLANK: char = '\u{3000}';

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

fn partner(sign: &str) -> &'static str {
    match sign {
        "(" => ")",
        "[" => "]",
        _ => "}",
    }
}

/// Returns the ASCII symbol that a Unicode look-alike stands for.
fn plain(c: char) -> Option<&'static str> {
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
            let place = c as usize - '！' as usize;
            &ASCII[place..=place]
        }
        _ => return None,
    })
}
