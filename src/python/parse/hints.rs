//! Advice for constructs from Python or other languages that this language lacks.

use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;

type AdviceTable = [(&'static [&'static str], Phrase)];

pub const CLASS_ADVICE: Phrase = phrase!(
    "A class must be an `Enum`, a named tuple or a `@dataclass`, defined at the top level. A process needs no class: it has its own top-level variables.",
    "类只能是定义在顶层的 `Enum`、具名元组或 `@dataclass`。进程不需要写成类：每个进程都有自己的一份顶层变量。"
);

pub const EXCEPTION_ADVICE: Phrase = phrase!(
    "Only a timeout can be caught, with `try:` and `except TimeoutError:`. Check first for anything else, as in `if key in votes:`. A handler reports a failure by returning a value such as `None`.",
    "只有超时可以捕获，写法是 `try:` 加 `except TimeoutError:`。其他情况请先判断，例如 `if key in votes:`。处理函数要报告失败，可以返回 `None` 之类的值。"
);

pub const AWAITABLE_ADVICE: Phrase = phrase!(
    "Only `call`, `sleep`, `wait_until`, `asyncio.gather` and an `async def` can be awaited. To run `on_get` at another process, write `await call(to, \"get\", arguments)`.",
    "只能等待 `call`、`sleep`、`wait_until`、`asyncio.gather` 或 `async def`。要在另一个进程上执行 `on_get`，请写 `await call(to, \"get\", arguments)`。"
);

pub const LOCK_ADVICE: Phrase = phrase!(
    "Create a lock at the top level, with `lock = asyncio.Lock()`. In an `async def`, `async with lock:` takes it, and releases it after the block. A lock has no methods, and there is no other `with`.",
    "请在顶层用 `lock = asyncio.Lock()` 创建锁，再在 `async def` 里写 `async with lock:`，它会加锁，并在代码块结束后解锁。锁没有方法，其他形式的 `with` 也不支持。"
);

pub const ASYNCIO_ADVICE: Phrase = phrase!(
    "Of `asyncio`, there are only `Lock`, `gather`, `create_task` and `TimeoutError`. Wait with `await sleep(100)` or `await wait_until(lambda: condition)`, and limit a call with `timeout=100`.",
    "`asyncio` 只支持 `Lock`、`gather`、`create_task` 和 `TimeoutError`。等待请写 `await sleep(100)` 或 `await wait_until(lambda: 条件)`，给调用限时请加 `timeout=100`。"
);

pub const THREAD_ADVICE: Phrase = phrase!(
    "There are no threads. Start an `async def` with `asyncio.create_task(work())`. Write `await sleep(1)` at its start, and wherever another thread may run. Its lock is `asyncio.Lock()`.",
    "这里没有线程。请用 `asyncio.create_task(work())` 启动一个 `async def`，在它的开头以及可能切换线程的地方写 `await sleep(1)`。锁请用 `asyncio.Lock()`。"
);

/// Advice for unsupported statements, by their first word.
const UNSUPPORTED_STATEMENTS: &AdviceTable = &[
    (&["class"], CLASS_ADVICE),
    (&["try", "except", "finally"], EXCEPTION_ADVICE),
    (&["with"], LOCK_ADVICE),
    (
        &["async"],
        phrase!(
            "`async` is supported only before a `def` at the top level, and in `async with lock:` at the start of a line.",
            "`async` 只能写在顶层的 `def` 前面，或者用于行首的 `async with lock:`。"
        ),
    ),
    (
        &["yield"],
        phrase!(
            "There is no `yield`. Collect the values in a list, and return it.",
            "不支持 `yield`。请把各个值放进列表，再返回这个列表。"
        ),
    ),
    (
        &["match", "switch"],
        phrase!(
            "There is no `match`. Write `if` and `elif`.",
            "不支持 `match`。请用 `if` 和 `elif`。"
        ),
    ),
    (
        &["elif", "else"],
        phrase!(
            "This has no matching `if`. Indent it to the same level as its `if`.",
            "这一行没有对应的 `if`。它的缩进要与所属的 `if` 相同。"
        ),
    ),
    (&["elseif", "elsif"], phrase!("In Python this is `elif`.", "在 Python 中请写 `elif`。")),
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
            "定义变量不需要关键字或类型名：直接写 `count = 0`。"
        ),
    ),
];

/// Advice for unsupported names.
const UNSUPPORTED_NAMES: &AdviceTable = &[
    (
        &["true", "false", "TRUE", "FALSE"],
        phrase!(
            "In Python these begin with a capital letter: `True` and `False`.",
            "在 Python 中，布尔值的首字母要大写：`True` 和 `False`。"
        ),
    ),
    (
        &["null", "nil", "undefined", "none", "NULL"],
        phrase!("In Python this is called `None`.", "在 Python 中，空值写作 `None`。"),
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
        &["time", "now", "monotonic"],
        phrase!(
            "`now()` returns the process's clock in milliseconds. To wait, write `await sleep(100)` in an `async def`.",
            "`now()` 返回本进程时钟的读数，单位是毫秒。要等待一段时间，请在 `async def` 里写 `await sleep(100)`。"
        ),
    ),
    (
        &["sleep"],
        phrase!(
            "Write `await sleep(100)` in an `async def`, without a module or an import. The duration is in milliseconds.",
            "请在 `async def` 里写 `await sleep(100)`，不加模块名，也不用导入。时长以毫秒为单位。"
        ),
    ),
    (
        &["call"],
        phrase!(
            "Write `await call(to, \"kind\", arguments)` in an `async def`, or put several calls directly inside `await asyncio.gather(...)`. To go on without the reply, use `send`.",
            "请在 `async def` 里写 `await call(to, \"kind\", arguments)`，或者把多个调用直接写在 `await asyncio.gather(...)` 的括号里。不需要等待回复时，请用 `send`。"
        ),
    ),
    (
        &["wait_until", "Event", "Semaphore", "Condition", "Queue"],
        phrase!(
            "Write `await wait_until(lambda: is_ready)` in an `async def`. An event, a semaphore or a queue is a top-level flag, number or list.",
            "请在 `async def` 里写 `await wait_until(lambda: is_ready)`。事件、信号量和队列分别用顶层的布尔值、整数和列表表示。"
        ),
    ),
    (&["Lock", "RLock"], LOCK_ADVICE),
    (
        &["gather"],
        phrase!(
            "Write `results = await asyncio.gather(first(), second())` in an `async def`.",
            "请在 `async def` 里写 `results = await asyncio.gather(first(), second())`。"
        ),
    ),
    (
        &["create_task", "ensure_future"],
        phrase!(
            "Write `asyncio.create_task(helper(...))` on a line of its own. To wait for the result, write `await helper(...)` instead.",
            "请把 `asyncio.create_task(helper(...))` 单独写成一行。要等待结果，请改写成 `await helper(...)`。"
        ),
    ),
    (&["asyncio", "wait_for"], ASYNCIO_ADVICE),
    (&["threading", "Thread"], THREAD_ADVICE),
    (
        &["object", "uuid", "uuid4"],
        phrase!(
            "For a unique value, add 1 to a top-level counter, and use `(me, counter)`. For a marker, use a string.",
            "需要唯一的值时，请给顶层计数器加 1，再使用 `(me, counter)`。需要标记值时，请用字符串。"
        ),
    ),
    (
        &["random", "uniform", "shuffle", "seed", "choices"],
        phrase!(
            "For randomness, use `choice(items)`, `randint(a, b)` or `sample(items, k)`. The run supplies the seed.",
            "需要随机性时，请用 `choice(items)`、`randint(a, b)` 或 `sample(items, k)`。随机种子由模拟器提供。"
        ),
    ),
    (
        &["float", "sqrt", "log2"],
        phrase!(
            "Only integers are supported. Write `a // b` to round down, `ceil(a / b)` to round up, `isqrt(a)` for a root, and `a.bit_length()` for a logarithm.",
            "这里只有整数。向下取整写 `a // b`，向上取整写 `ceil(a / b)`，平方根用 `isqrt(a)`，对数用 `a.bit_length()`。"
        ),
    ),
    (&["namedtuple", "NamedTuple", "dataclass", "Enum"], CLASS_ADVICE),
    (
        &["OrderedDict", "move_to_end"],
        phrase!(
            "Use a plain dict, which keeps the order of insertion. `cache[key] = cache.pop(key)` moves a key to the end, and `del cache[next(iter(cache))]` removes the oldest.",
            "请用普通字典，它会保持插入顺序。`cache[key] = cache.pop(key)` 可以把一个键移到末尾，`del cache[next(iter(cache))]` 可以删除最早的键。"
        ),
    ),
    (
        &["itemgetter", "attrgetter"],
        phrase!("Write `lambda item: item[0]`.", "请写 `lambda item: item[0]`。"),
    ),
    (
        &["__name__"],
        phrase!(
            "There is no main program. Each process begins in `def on_start():`.",
            "这里没有主程序。每个进程都从 `def on_start():` 开始执行。"
        ),
    ),
    (
        &["input"],
        phrase!(
            "User input goes to a handler: `def on_propose(value):` becomes a button.",
            "用户输入由处理函数接收：`def on_propose(value):` 会成为一个按钮。"
        ),
    ),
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

/// Returns the advice for a name or keyword that is not supported.
pub fn find_advice(word: &str) -> Option<Phrase> {
    look_up(UNSUPPORTED_NAMES, word).or_else(|| find_statement_advice(word))
}

/// Returns the advice for a statement that starts with `word`, if it is not supported.
pub fn find_statement_advice(word: &str) -> Option<Phrase> {
    look_up(UNSUPPORTED_STATEMENTS, word)
}

fn look_up(table: &AdviceTable, word: &str) -> Option<Phrase> {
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
