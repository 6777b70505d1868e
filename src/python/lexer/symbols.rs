//! Operators and punctuation, with advice for those that the language lacks.

use super::Token;
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;

/// The operators and punctuation, longest first.
pub const SYMBOLS: [&str; 45] = [
    "//=", "**=", "<<=", ">>=", "...", "==", "!=", "<=", ">=", "+=", "-=", "*=", "%=", "|=", "&=",
    "^=", ":=", "//", "**", "<<", ">>", "->", "(", ")", "[", "]", "{", "}", ",", ":", ";", ".",
    "=", "<", ">", "+", "-", "*", "%", "|", "&", "^", "~", "/", "@",
];

/// Symbols from other languages or from unsupported Python, each with a token for error recovery
/// and advice.
pub const UNSUPPORTED_SYMBOLS: [(&str, Option<Token<'static>>, Phrase); 13] = [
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
        "\\",
        None,
        phrase!(
            "A `\\` continues the line, so nothing may follow it, not even a comment.",
            "`\\` 表示续行，它后面不能再有任何内容，注释也不行。"
        ),
    ),
];

/// Returns the ASCII symbol that a Unicode look-alike stands for.
pub fn ascii_equivalent(c: char) -> Option<&'static str> {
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
