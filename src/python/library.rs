//! The names and parameters of the built-in functions and methods.

use crate::diagnostic::{Diagnostic, SourceLocation, diagnostic};

/// The maximum argument count of a function that takes any number.
const MANY: usize = usize::MAX;

/// The parameters of a built-in function or method.
#[derive(Clone, Copy, Debug)]
pub struct Signature {
    pub name: &'static str,
    /// The minimum and maximum numbers of positional arguments.
    counts: (usize, usize),
    /// The accepted keyword arguments. `*` stands for any.
    keywords: &'static [&'static str],
}

impl Signature {
    /// Checks the arguments of a call. `positional` is `None` if their number is not known yet.
    pub fn check<'a>(
        &self,
        positional: Option<usize>,
        mut keywords: impl Iterator<Item = &'a str>,
        at: SourceLocation,
    ) -> Result<(), Diagnostic> {
        let Self { name, counts: (min, max), keywords: known } = *self;
        if let Some(keyword) = keywords.find(|it| !known.contains(it) && known != ["*"]) {
            if known.is_empty() {
                return Err(diagnostic!(
                    at,
                    "`{name}` takes no keyword arguments. Remove `{keyword}=`, or write `==` to compare.",
                    "`{name}` 不接受关键字参数。请去掉 `{keyword}=`；要比较是否相等，请写 `==`。"
                ));
            }
            let known = known.join("=`, `");
            return Err(diagnostic!(
                at,
                "`{name}` has no parameter `{keyword}`. It takes `{known}=`.",
                "`{name}` 没有参数 `{keyword}`。可用的有 `{known}=`。"
            ));
        }
        let Some(given) = positional.filter(|given| !(min..=max).contains(given)) else {
            return Ok(());
        };
        let (or, chinese) = match max {
            MANY => (" or more".to_owned(), " 个或更多".to_owned()),
            _ if max == min => (String::new(), " 个".to_owned()),
            _ => (format!(" to {max}"), format!(" 到 {max} 个")),
        };
        Err(diagnostic!(
            at,
            "`{name}` takes {min}{or} argument(s), but got {given}.",
            "`{name}` 需要 {min}{chinese}参数，这里传入了 {given} 个。"
        ))
    }
}

/// Defines an enum of functions or methods with their signatures.
macro_rules! callables {
    ($(#[$doc:meta])* $name:ident {
        $($text:literal $variant:ident $min:tt $max:tt $($keyword:literal)*,)*
    }) => {
        $(#[$doc])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum $name {
            $($variant),*
        }

        impl $name {
            pub(crate) const ALL: &[(Self, Signature)] = &[$((
                Self::$variant,
                Signature { name: $text, counts: ($min, $max), keywords: &[$($keyword),*] },
            )),*];

            pub(crate) fn find(name: &str) -> Option<Self> {
                Self::ALL.iter().find(|(_, it)| it.name == name).map(|(found, _)| *found)
            }

            pub(crate) fn signature(self) -> &'static Signature {
                &Self::ALL[self as usize].1
            }

            pub(crate) fn names() -> impl Iterator<Item = &'static str> {
                Self::ALL.iter().map(|(_, it)| it.name)
            }
        }
    };
}

callables! {
    /// The built-in functions. A state that holds one hashes its index, so new ones come last.
    Builtin {
        "len" Len 1 1,
        "min" Min 1 MANY "key" "default",
        "max" Max 1 MANY "key" "default",
        "sum" Sum 1 2 "start",
        "any" Any 1 1,
        "all" All 1 1,
        "sorted" Sorted 1 1 "key" "reverse",
        "range" Range 1 3,
        "list" List 0 1,
        "set" Set 0 1,
        "choice" Choice 1 1,
        "set_timer" SetTimer 2 3,
        "cancel_timer" CancelTimer 1 1,
        "propose" Propose 1 1,
        "decide" Decide 1 1,
        "deliver" Deliver 1 1,
        "stamp" Stamp 1 1,
        "ignore" Ignore 1 1,
        "log" Log 1 1,
        "submit" Submit 1 1,
        "respond" Respond 0 1,
        "randint" RandInt 2 2,
        "randrange" RandRange 1 3,
        "sample" Sample 1 2 "k",
        "print" Print 0 MANY "sep" "end" "flush",
        "bool" Bool 0 1,
        "int" Int 0 2,
        "str" Str 0 1,
        "tuple" Tuple 0 1,
        "dict" Dict 0 1 "*",
        "frozenset" FrozenSet 0 1,
        "deque" Deque 0 1,
        "defaultdict" DefaultDict 1 2,
        "Counter" Counter 0 1,
        "fromkeys" FromKeys 1 2,
        "enumerate" Enumerate 1 2 "start",
        "zip" Zip 0 MANY,
        "reversed" Reversed 1 1,
        "map" Map 2 MANY,
        "filter" Filter 2 2,
        "reduce" Reduce 2 3,
        "iter" Iter 1 1,
        "next" Next 1 2,
        "chain" Chain 0 MANY,
        "product" Product 0 MANY "repeat",
        "combinations" Combinations 2 2,
        "permutations" Permutations 1 2,
        "abs" Abs 1 1,
        "divmod" DivMod 2 2,
        "pow" Pow 2 3,
        "gcd" Gcd 2 2,
        "isqrt" Isqrt 1 1,
        "hash" Hash 1 1,
        "isinstance" IsInstance 2 2,
        "type" Type 1 1,
        "repr" Repr 1 1,
        "format" Format 1 2,
        "ord" Ord 1 1,
        "chr" Chr 1 1,
        "bin" Bin 1 1,
        "copy" Copy 1 1,
        "deepcopy" DeepCopy 1 1,
        "ceil" Ceil 1 1,
        "floor" Floor 1 1,
        "round" Round 1 1,
        "replace" Replace 1 1 "*",
        "asdict" AsDict 1 1,
        "astuple" AsTuple 1 1,
        "now" Now 0 0,
        "spawn" Spawn 1 1,
        "create_task" CreateTask 1 1,
        "Lock" Lock 0 0,
    }
}

impl Builtin {
    /// True for the original functions, which a variable of the same name does not hide: a program
    /// may have both `log = []` and `log("text")`.
    pub(crate) fn precedes_variables(self) -> bool {
        self <= Self::Log
    }

    /// True if only an event handler may call the function.
    pub(crate) fn has_effect(self) -> bool {
        (Self::Choice..=Self::Sample).contains(&self)
            || matches!(self, Self::Spawn | Self::CreateTask)
    }

    pub(crate) fn is_type(self) -> bool {
        matches!(self, Self::List | Self::Set) || (Self::Bool..=Self::Counter).contains(&self)
    }

    /// True if the name alone denotes the function, as in `key=len`. Other names, such as `next`,
    /// more likely mean a variable that was not defined.
    pub(crate) fn is_value(self) -> bool {
        use Builtin::{Abs, Bin, Chr, Gcd, Hash, Lock, Ord, Repr, Sorted};
        self.is_type()
            || self <= Sorted
            || matches!(self, Abs | Gcd | Hash | Repr | Ord | Chr | Bin | Lock)
    }
}

callables! {
    /// The built-in methods. Those before `get` mutate their receiver.
    Method {
        "pop" Pop 0 2,
        "popleft" PopLeft 0 0,
        "popitem" PopItem 0 0,
        "setdefault" SetDefault 1 2,
        "heappop" HeapPop 0 0,
        "heappush" HeapPush 1 1,
        "heapify" Heapify 0 0,
        "append" Append 1 1,
        "appendleft" AppendLeft 1 1,
        "add" Add 1 1,
        "remove" Remove 1 1,
        "discard" Discard 1 1,
        "clear" Clear 0 0,
        "extend" Extend 1 1,
        "insert" Insert 2 2,
        "sort" Sort 0 0 "key" "reverse",
        "reverse" Reverse 0 0,
        "update" Update 0 MANY "*",
        "difference_update" DifferenceUpdate 0 MANY,
        "intersection_update" IntersectionUpdate 0 MANY,
        "symmetric_difference_update" SymmetricDifferenceUpdate 1 1,
        "get" Get 1 2,
        "keys" Keys 0 0,
        "values" Values 0 0,
        "items" Items 0 0,
        "count" Count 1 1,
        "index" Index 1 2,
        "copy" Copy 0 0,
        "union" Union 0 MANY,
        "intersection" Intersection 0 MANY,
        "difference" Difference 0 MANY,
        "symmetric_difference" SymmetricDifference 1 1,
        "issubset" IsSubset 1 1,
        "issuperset" IsSuperset 1 1,
        "isdisjoint" IsDisjoint 1 1,
        "most_common" MostCommon 0 1,
        "total" Total 0 0,
        "bit_length" BitLength 0 0,
        "join" Join 1 1,
        "split" Split 0 2,
        "strip" Strip 0 1,
        "lstrip" LeftStrip 0 1,
        "rstrip" RightStrip 0 1,
        "startswith" StartsWith 1 1,
        "endswith" EndsWith 1 1,
        "removeprefix" RemovePrefix 1 1,
        "removesuffix" RemoveSuffix 1 1,
        "upper" Upper 0 0,
        "lower" Lower 0 0,
        "replace" Replace 2 2,
        "find" Find 1 1,
        "isdigit" IsDigit 0 0,
        "zfill" ZeroFill 1 1,
        "format" Format 0 MANY "*",
        "_replace" ReplaceFields 0 0 "*",
        "_asdict" AsDict 0 0,
    }
}

impl Method {
    pub(crate) fn is_mutating(self) -> bool {
        self < Self::Get
    }

    /// True if the method only mutates its receiver, and returns `None`.
    pub(crate) fn returns_nothing(self) -> bool {
        self.is_mutating() && self > Self::HeapPop
    }

    /// True for the functions of `heapq`, whose first argument is the receiver.
    pub(crate) fn is_function(self) -> bool {
        matches!(self, Self::HeapPop | Self::HeapPush | Self::Heapify)
    }
}

/// The modules that may be imported. An import does nothing, because all supported functions are
/// built in.
pub const MODULES: [&str; 15] = [
    "__future__",
    "asyncio",
    "collections",
    "copy",
    "dataclasses",
    "enum",
    "functools",
    "heapq",
    "itertools",
    "math",
    "operator",
    "random",
    "sys",
    "time",
    "typing",
];

/// The integer that stands for `float("inf")`. Sums of a few of them do not overflow.
pub const INFINITY: i64 = 10_i64.pow(18);
