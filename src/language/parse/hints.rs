//! Advice for constructs from Python or other languages that this language lacks.

use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;

/// Advice for unsupported statements, by their first word.
pub const UNSUPPORTED_STATEMENTS: [(&[&str], Phrase); 13] = [
    (
        &["import", "from"],
        phrase!(
            "Imports are not supported: everything a process can use is built in.",
            "这里不能导入模块：进程能用的功能都是内置的。"
        ),
    ),
    (
        &["class"],
        phrase!(
            "There are no classes: each process has its own copy of every top-level variable.",
            "这里没有类：每个顶层变量，各进程都有自己的一份。"
        ),
    ),
    (
        &["while", "break", "continue"],
        phrase!(
            "There is no `while`, `break` or `continue`: to wait, return, and a handler runs on the next event. To repeat, write `for i in range(3):`.",
            "这里没有 `while`、`break` 和 `continue`：要等待时，函数先返回，有消息到来时再被调用。要重复执行，请写 `for i in range(3):`。"
        ),
    ),
    (
        &["try", "except", "finally", "raise", "with"],
        phrase!(
            "There are no exceptions: check first, as in `if key in votes:`.",
            "这里没有异常处理：请先判断，例如 `if key in votes:`。"
        ),
    ),
    (
        &["global", "nonlocal"],
        phrase!(
            "Remove this line: functions can change top-level variables without it.",
            "请删去这一行：函数可以直接修改顶层变量。"
        ),
    ),
    (
        &["lambda", "yield", "async", "await", "match"],
        phrase!("This Python feature is not supported.", "这里不支持 Python 的这个功能。"),
    ),
    (
        &["del"],
        phrase!(
            "There is no `del`. Write `votes.pop(key)`, or `log = log[:2]`.",
            "这里没有 `del`。请写 `votes.pop(key)` 或 `log = log[:2]`。"
        ),
    ),
    (
        &["print"],
        phrase!(
            "There is no `print`. Write `log(\"...\")`, which appears in the event list.",
            "这里没有 `print`。请写 `log(\"...\")`，内容会出现在事件列表中。"
        ),
    ),
    (
        &["elif", "else"],
        phrase!(
            "This has no matching `if`. Indent it to the same level as its `if`.",
            "它没有对应的 `if`。它的缩进要与所属的 `if` 相同。"
        ),
    ),
    (
        &["elseif", "elsif"],
        phrase!("In Python this is one word: `elif`.", "在 Python 中要写成一个词：`elif`。"),
    ),
    (
        &["function", "func", "fn", "fun", "Def"],
        phrase!(
            "A function begins with `def`: `def on_start():`.",
            "函数以 `def` 开头：`def on_start():`。"
        ),
    ),
    (
        &["var", "let", "const", "int", "bool", "string"],
        phrase!(
            "A variable needs no keyword: write `count = 0`.",
            "变量前面不用写这个词：直接写 `count = 0`。"
        ),
    ),
    (
        &["def"],
        phrase!(
            "Nested functions are not supported. Remove this line's indentation.",
            "不支持嵌套函数。请去掉这一行的缩进。"
        ),
    ),
];

/// Advice for unsupported names.
pub const UNSUPPORTED_NAMES: [(&[&str], Phrase); 16] = [
    (
        &["true", "false", "TRUE", "FALSE"],
        phrase!(
            "In Python these begin with a capital letter: `True` and `False`.",
            "在 Python 中它们的首字母要大写：`True` 和 `False`。"
        ),
    ),
    (
        &["null", "nil", "undefined", "none", "NULL"],
        phrase!("In Python this is called `None`.", "在 Python 中它叫 `None`。"),
    ),
    (
        &["self", "this"],
        phrase!(
            "There is no `self`: use the variable directly. Each process has its own. Its ID is `me`.",
            "这里没有 `self`：直接写变量名，每个进程都有自己的一份。进程自己的编号是 `me`。"
        ),
    ),
    (
        &["broadcast", "send_all", "sendall"],
        phrase!(
            "Write `send(everyone, ...)`, or `send(others, ...)` to exclude the sender.",
            "请写 `send(everyone, ...)`；不发给自己时写 `send(others, ...)`。"
        ),
    ),
    (
        &["time", "now", "sleep", "random", "randint"],
        phrase!(
            "Processes share no clock, and every run is reproducible. Use `set_timer(\"name\", 100)` and `choice(items)`.",
            "进程之间没有共同的时钟，而且每次运行都可以重现。可以用 `set_timer(\"name\", 100)` 和 `choice(items)`。"
        ),
    ),
    (
        &["str", "repr", "format"],
        phrase!(
            "To convert a value to a string, write `f\"{value}\"`.",
            "要把值变成字符串，请写 `f\"{value}\"`。"
        ),
    ),
    (
        &["abs"],
        phrase!("For the absolute value, write `max(x, -x)`.", "要取绝对值，请写 `max(x, -x)`。"),
    ),
    (
        &["int", "float", "round"],
        phrase!(
            "All numbers here are integers, so this function is not needed.",
            "这里的数都是整数，不需要这个函数。"
        ),
    ),
    (&["dict"], phrase!("An empty dict is `{}`.", "空字典写作 `{}`。")),
    (&["tuple"], phrase!("A tuple is written `(a, b)`.", "元组写作 `(a, b)`。")),
    (
        &["enumerate", "reversed", "zip", "map", "filter"],
        phrase!(
            "Loop over the indices, `for i in range(len(items)):`, or use a comprehension: `[x + 1 for x in items]`.",
            "请按索引循环：`for i in range(len(items)):`，或者用推导式：`[x + 1 for x in items]`。"
        ),
    ),
    (
        &["input"],
        phrase!(
            "User input goes to a handler: `def on_propose(value):` becomes a button.",
            "用户输入由处理函数接收：`def on_propose(value):` 会成为一个按钮。"
        ),
    ),
    (
        &["extend"],
        phrase!(
            "To append several items, write `log += items`.",
            "要追加多个元素，请写 `log += items`。"
        ),
    ),
    (
        &["update", "union"],
        phrase!("For the union of two sets, write `a | b`.", "要合并两个集合，请写 `a | b`。"),
    ),
    (
        &["clear"],
        phrase!(
            "To empty it, write `log = []`, `votes = {}` or `heard = set()`.",
            "要清空，请写 `log = []`、`votes = {}` 或 `heard = set()`。"
        ),
    ),
    (&["sort"], phrase!("Write `items = sorted(items)`.", "请写 `items = sorted(items)`。")),
];

/// Python's reserved words.
pub const RESERVED_WORDS: [&str; 35] = [
    "False", "None", "True", "and", "as", "assert", "async", "await", "break", "class", "continue",
    "def", "del", "elif", "else", "except", "finally", "for", "from", "global", "if", "import",
    "in", "is", "lambda", "nonlocal", "not", "or", "pass", "raise", "return", "try", "while",
    "with", "yield",
];

pub fn is_reserved(word: &str) -> bool {
    RESERVED_WORDS.contains(&word)
}

/// True if `word` is an unsupported keyword or name for which the compiler suggests an alternative.
pub fn has_advice(word: &str) -> bool {
    find_advice(&UNSUPPORTED_NAMES, word)
        .or_else(|| find_advice(&UNSUPPORTED_STATEMENTS, word))
        .is_some()
}

/// Looks up the advice for `word` in `table`.
pub fn find_advice(table: &[(&[&str], Phrase)], word: &str) -> Option<Phrase> {
    table.iter().find(|(words, _)| words.contains(&word)).map(|(_, why)| *why)
}

/// Returns a known name of which `name` is probably a misspelling: it differs in one letter, or in
/// two adjacent ones.
pub fn similar_name<'a>(name: &str, known: impl IntoIterator<Item = &'a str>) -> Option<&'a str> {
    let letters = |text: &str| text.chars().flat_map(char::to_lowercase).collect::<Vec<_>>();
    let name = letters(name);
    known.into_iter().find(|known| {
        let known = letters(known);
        let first = name.iter().zip(&known).take_while(|(a, b)| a == b).count();
        let last = name.iter().rev().zip(known.iter().rev()).take_while(|(a, b)| a == b).count();
        let differ = name.len().max(known.len()).saturating_sub(first + last);
        let is_swap = name.len() == known.len() && differ == 2;
        first + last > 0 && name.len().max(known.len()) > 2 && (differ <= 1 || is_swap)
    })
}
