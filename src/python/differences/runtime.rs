//! The differences and slips that depend on values, and so are found while a program runs.
//!
//! An exhaustive search executes every step, so afterwards these warnings are complete.

use crate::class::ClassKind;
use crate::diagnostic::{Diagnostic, SourceLocation, diagnostic};
use crate::value::Value;
use std::cell::Cell;

/// A kind of warning. Links store its number, so none is ever used again.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Difference {
    /// A loop changed an object from which its items were computed in advance.
    EagerItems,
    /// The factory of a `defaultdict` returned an object that existed before.
    SharedDefault,
    /// A dict got its first object after its order was dropped; see the module `order`.
    LostOrder,
    NestedRecord,
    BooleanAndNumber,
    /// Values were ordered for which Python has no order, or another one.
    Unordered,
    Identity,
    /// A `Counter` or a `defaultdict` was told from an equal dict.
    KindOfDict,
    /// One change reached both a `disk` variable and a volatile one.
    SharedWithDisk = 9,
    /// The top level changed a `disk` variable that a restart had restored.
    DiskWriteAtTopLevel,
    /// A property returned a collection of truth values.
    UnreducedConditions,
    /// Another order of a set gave another result.
    SetOrder,
    /// A format that Python has, and this language lacks.
    UnsupportedFormat,
    /// The result of an operation is a float, or needs more than 64 bits.
    UnsupportedNumber,
    /// A step has run out of operations.
    LongStep,
    /// A value is too large or too deeply nested, or calls are.
    LargeValue,
    /// A timer lasts too long, or a process has too many.
    TimerLimit,
    /// A proposal, a decision, a result or the key of a timer needs more than 32 bits.
    LargeArgument,
    /// An object contains itself, a closure outlives its step, or a constant is changed.
    UnsupportedObject,
    /// A set is too large to try its orders, or a step uses too many sets.
    TooManyOrders,
    /// A lock became a key or an item of a set, which is a copy.
    LockAsKey,
    /// A leads-to property returned no pairs, or not always as many.
    MalformedProperty,
}

thread_local! {
    static PENDING: Cell<Option<Difference>> = const { Cell::new(None) };
}

impl Difference {
    const ALL: [Self; 22] = [
        Self::EagerItems,
        Self::SharedDefault,
        Self::LostOrder,
        Self::NestedRecord,
        Self::BooleanAndNumber,
        Self::Unordered,
        Self::Identity,
        Self::KindOfDict,
        Self::SharedWithDisk,
        Self::DiskWriteAtTopLevel,
        Self::UnreducedConditions,
        Self::SetOrder,
        Self::UnsupportedFormat,
        Self::UnsupportedNumber,
        Self::LongStep,
        Self::LargeValue,
        Self::TimerLimit,
        Self::LargeArgument,
        Self::UnsupportedObject,
        Self::TooManyOrders,
        Self::LockAsKey,
        Self::MalformedProperty,
    ];

    /// Returns the kind that has this number in a link.
    pub fn from_number(number: u32) -> Option<Self> {
        Self::ALL.into_iter().find(|it| *it as u32 == number)
    }

    /// True if a step or a property stops here, and the rest of its run is not checked.
    pub fn is_limit(self) -> bool {
        (Self::UnsupportedNumber..=Self::UnsupportedObject).contains(&self)
            || self == Self::MalformedProperty
    }

    /// Notes a difference in code that does not know the line, such as the order of values. The
    /// interpreter collects it after the expression or the statement.
    #[cold]
    pub(crate) fn note(self) {
        PENDING.set(Some(self));
    }

    /// Removes the difference that was noted last in this thread.
    #[inline]
    pub(crate) fn take_noted() -> Option<Self> {
        PENDING.take()
    }

    pub fn warning(self, line: u32) -> Diagnostic {
        self.warning_at(SourceLocation { line, column: 1 })
    }

    pub(crate) fn warning_at(self, at: SourceLocation) -> Diagnostic {
        match self {
            Self::EagerItems => diagnostic!(
                at,
                "All these items are computed in advance here. Python computes each when it is needed, which may give another result. Put `list(...)` around them.",
                "这里会预先算出所有元素，而 Python 用到一个才算一个，结果可能不同。请在外面加上 `list(...)`。"
            ),
            Self::SharedDefault => diagnostic!(
                at,
                "Each missing key gets a copy of this factory's result, while in Python all would share one object. Create the value in the factory, as in `lambda: list(items)`.",
                "每个不存在的键都会得到工厂函数结果的一份副本，而在 Python 中它们共用同一个对象。请在工厂函数里创建这个值，例如 `lambda: list(items)`。"
            ),
            Self::LostOrder => diagnostic!(
                at,
                "This dict has held only immutable values, so its order was not kept. Among equal values, `min`, `max` and `sorted` may now choose another than in Python. Store tuples instead.",
                "这个字典此前只存放不可变的值，所以没有保留插入顺序。遇到相等的值时，`min`、`max` 和 `sorted` 的选择可能与 Python 不同。请改存元组。"
            ),
            Self::NestedRecord => diagnostic!(
                at,
                "Unlike in Python, this does not convert the dataclasses inside the record. Build the result field by field.",
                "与 Python 不同，这里不会转换记录内部嵌套的数据类。请逐个字段构造结果。"
            ),
            Self::BooleanAndNumber => diagnostic!(
                at,
                "Unlike in Python, `True` and `False` do not count as 1 and 0 in a collection or in an ordering. Convert them with `int(...)`.",
                "与 Python 不同，在容器中和排序时，`True` 和 `False` 不等同于 1 和 0。请用 `int(...)` 转换。"
            ),
            Self::Unordered => diagnostic!(
                at,
                "This orders values that Python cannot order, such as `None` and a number, or two sets. Leave such values out, or compare numbers with `key=`.",
                "这里比较了 Python 无法排序的值，例如 `None` 和数，或者两个集合。请排除这类值，或者用 `key=` 改为比较数。"
            ),
            Self::Identity => diagnostic!(
                at,
                "For immutable values, `is` means `==` here, while in Python equal ones may be different objects. Write `==`.",
                "对于不可变的值，这里的 `is` 等同于 `==`，而在 Python 中相等的值未必是同一个对象。请写 `==`。"
            ),
            Self::KindOfDict => diagnostic!(
                at,
                "Unlike in Python, a `Counter` or `defaultdict` differs here from a dict with the same counts or entries. Convert it with `dict(...)`.",
                "与 Python 不同，这里的 `Counter` 或 `defaultdict` 不等于内容相同的字典。请用 `dict(...)` 转换。"
            ),
            Self::SharedWithDisk => diagnostic!(
                at,
                "This changes an object that both a `disk` variable and a volatile variable hold, so the change is on disk at once. Assign a copy between them, as in `saved = deepcopy(memory)`.",
                "这里修改的对象同时属于一个 `disk` 变量和一个易失变量，所以修改会立即写入磁盘。在两者之间赋值时请使用副本，例如 `saved = deepcopy(memory)`。"
            ),
            Self::DiskWriteAtTopLevel => diagnostic!(
                at,
                "The top level changes a `disk` variable, and after a restart that change is discarded. Make it part of the initial value, or move it to `on_start`.",
                "顶层代码修改了 `disk` 变量，而重启之后这个修改会被丢弃。请把它写进初始值，或者移到 `on_start` 里。"
            ),
            Self::UnreducedConditions => diagnostic!(
                at,
                "This property returns a collection, which counts as true even if a condition in it is false. Put `all(...)` or `any(...)` around it.",
                "这条性质返回的是容器，即使其中有条件不成立，它也算作真。请在外面加上 `all(...)` 或 `any(...)`。"
            ),
            Self::SetOrder => diagnostic!(
                at,
                "Sets are sorted here, while their order in Python is arbitrary, so this may give another result. Iterate over `sorted(...)`, or take an item with `min(...)`.",
                "这里的集合是有序的，而在 Python 中集合的顺序是任意的，所以结果可能不同。请遍历 `sorted(...)`，或者用 `min(...)` 取元素。"
            ),
            Self::UnsupportedFormat => diagnostic!(
                at,
                "This format is not supported, so the text differs from Python's. Write an f-string, such as `f\"{{term}}\"` or `f\"{{term:>3}}\"`.",
                "不支持这个格式，所以得到的文本与 Python 不同。请用 f 字符串，例如 `f\"{{term}}\"` 或 `f\"{{term:>3}}\"`。"
            ),
            Self::UnsupportedNumber => diagnostic!(
                at,
                "Python would compute this, but there are only 64-bit integers here, so a run is not checked beyond this line. Use smaller whole numbers.",
                "Python 能算出这个结果，但这里只有 64 位整数，所以运行到这一行之后不再检查。请改用较小的整数。"
            ),
            Self::LongStep => diagnostic!(
                at,
                "This takes more than a million operations, so a run is not checked beyond this line. Is it an infinite loop?",
                "这里执行了一百万次以上的操作，所以运行到这一行之后不再检查。是不是死循环？"
            ),
            Self::LargeValue => diagnostic!(
                at,
                "A value grows too large here, or values or calls are nested too deeply, so a run is not checked beyond this line. Keep less data, or replace the recursion by a loop.",
                "这里的值太大，或者值、调用嵌套得太深，所以运行到这一行之后不再检查。请少保存一些数据，或者把递归改成循环。"
            ),
            Self::TimerLimit => diagnostic!(
                at,
                "A process can have only 256 timers, of up to 1,000,000 ms, so a run is not checked beyond this line. Divide all durations by the same factor, or cancel timers.",
                "每个进程最多有 256 个定时器，时长最多 1,000,000 毫秒，所以运行到这一行之后不再检查。请把所有时长按同一比例缩小，或者取消一些定时器。"
            ),
            Self::LargeArgument => diagnostic!(
                at,
                "Proposals, decisions, results and the numbers of timers have only 32 bits, so a run is not checked beyond this line. Use smaller numbers.",
                "提议值、决定值、读操作的结果和定时器的编号只有 32 位，所以运行到这一行之后不再检查。请改用较小的数。"
            ),
            Self::UnsupportedObject => diagnostic!(
                at,
                "Unlike in Python, an object cannot contain itself, a nested function cannot outlive its call, and a property's constant cannot change. A run is not checked beyond this line.",
                "与 Python 不同，对象不能包含自身，嵌套函数不能在外层调用结束后继续使用，性质读取的常量也不能修改。运行到这一行之后不再检查。"
            ),
            Self::MalformedProperty => diagnostic!(
                at,
                "This property must return a pair `(condition, goal)`, or a list of up to 128 such pairs whose length never changes. To exempt a process, make its goal true.",
                "这条性质必须返回二元组 `(条件, 目标)`，或者由这样的二元组构成的列表，其长度不超过 128 且始终不变。要排除某个进程，请让它的目标为真。"
            ),
            Self::LockAsKey => diagnostic!(
                at,
                "Unlike in Python, a lock cannot be a key of a dict or an item of a set. Use the name of what it protects there.",
                "与 Python 不同，锁不能作为字典的键或集合的元素。请改用它所保护的对象的名字。"
            ),
            Self::TooManyOrders => diagnostic!(
                at,
                "The order of a set is arbitrary in Python, and there are too many orders here to check that it does not matter. Iterate over `sorted(...)`.",
                "在 Python 中集合的顺序是任意的，而这里可能的顺序太多，无法确认顺序不影响结果。请遍历 `sorted(...)`。"
            ),
        }
    }
}

/// Notes a difference unless Python orders the two values as [`Value::cmp`] does.
#[inline]
pub fn check_order(a: &Value, b: &Value) {
    if !matches!((a, b), (Value::Int(_), Value::Int(_))) && !is_ordered_in_python(a, b) {
        Difference::Unordered.note();
    }
}

fn is_ordered_in_python(a: &Value, b: &Value) -> bool {
    let (left, right) = match (a.plain(), b.plain()) {
        // Comparing a boolean with a number notes its own difference.
        (Value::Bool(_) | Value::Int(_), Value::Bool(_) | Value::Int(_))
        | (Value::Text(_), Value::Text(_)) => return true,
        (Value::Tuple(left), Value::Tuple(right)) | (Value::List(left), Value::List(right)) => {
            (left, right)
        }
        (Value::Record(left), Value::Record(right)) if a.class() == b.class() => {
            let kind = a.class().map(|class| class.kind);
            if !matches!(kind, Some(ClassKind::Dataclass { is_ordered: true, .. })) {
                return false;
            }
            (left, right)
        }
        _ => return false,
    };

    // Python orders only the first items that differ.
    let first = left.iter().zip(right.iter()).find(|(a, b)| !a.equals(b));
    first.is_none_or(|(a, b)| is_ordered_in_python(a, b))
}

/// Evaluates `a is b` for two immutable values. Notes a difference if it is true here, and need not be
/// in Python.
pub fn check_identity(a: &Value, b: &Value) -> bool {
    let is_unique = |it: &Value| {
        matches!(it, Value::None | Value::Bool(_) | Value::Member(..) | Value::Function(_))
    };
    let is_equal = match (a.plain(), b.plain()) {
        (Value::Bool(is), Value::Int(number)) | (Value::Int(number), Value::Bool(is)) => {
            i64::from(*is) == *number
        }
        _ => a.equals(b),
    };
    let is_same_object = is_unique(a) && a == b;
    if is_equal && !is_same_object {
        Difference::Identity.note();
    }
    is_equal
}

/// True if a value contains an instance of a dataclass.
pub fn contains_dataclass(value: &Value) -> bool {
    match value {
        Value::Record(_) => true,
        Value::Tuple(items) | Value::List(items) => items.iter().any(contains_dataclass),
        Value::Dict(entries) => {
            entries.iter().any(|(key, value)| contains_dataclass(key) || contains_dataclass(value))
        }
        _ => false,
    }
}
