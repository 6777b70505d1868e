//! Warnings about code that sees the order of a heap, which is a sorted list here.

use crate::ast::ExpressionKind;
use crate::diagnostic::{Diagnostic, SourceLocation, diagnostic};
use crate::library::Method;
use crate::mentions::{Mention, Mentions, Usage};
use crate::value::Value;
use crate::variables::Variables;

/// The number of different heaps in one variable that are told apart by their keys.
const MAX_HEAPS: usize = 8;

pub fn find(variables: &Variables, mentions: &Mentions) -> Vec<Diagnostic> {
    let mut found = Vec::new();
    for mentions in mentions.values() {
        let is_heap = |it: &&Mention| matches!(it.usage, Usage::Receiver(it) if it.is_function());
        let mut heaps: Vec<_> = mentions.iter().filter(is_heap).map(|it| &it.keys[..]).collect();
        heaps.sort();
        heaps.dedup();

        let is_exposing = |it: &&Mention| {
            heaps.len() > MAX_HEAPS || heaps.iter().any(|heap| sees_order(it, heap))
        };
        found.extend(mentions.iter().filter(is_exposing).map(|it| it.at));
    }

    // The uses of a heap at `queues.setdefault(key, [])` are not known.
    for function in &variables.code {
        function.walk(&mut |it| {
            if matches!(it.kind, ExpressionKind::Method(Method::HeapPush | Method::Heapify)) {
                let mut root = &it.parts[0];
                while let ExpressionKind::Subscript = root.kind {
                    root = &root.parts[0];
                }
                found.extend(matches!(root.kind, ExpressionKind::Method(_)).then_some(it.at));
            }
        });
    }
    found.into_iter().map(warning).collect()
}

/// True if a mention of a variable may depend on the order of the heap with the keys `heap`.
fn sees_order(mention: &Mention, heap: &[Option<&Value>]) -> bool {
    let is_other_field = |keys: (&Option<&Value>, &Option<&Value>)| matches!(keys, (Some(Value::Text(a)), Some(Value::Text(b))) if a != b);
    if mention.keys.iter().zip(heap).any(is_other_field) {
        return false;
    }
    if let Some(index) = mention.keys.get(heap.len()) {
        let is_changed = match mention.usage {
            Usage::Receiver(method) => method.is_mutating(),
            usage => usage == Usage::Target,
        };
        return is_changed || *index != Some(&Value::Int(0));
    }
    match mention.usage {
        Usage::Target | Usage::Unordered => false,
        Usage::Receiver(method) => {
            !method.is_function() && !matches!(method, Method::Append | Method::Clear)
        }
        Usage::SortedValues | Usage::Other => true,
    }
}

fn warning(at: SourceLocation) -> Diagnostic {
    diagnostic!(
        at,
        "A heap is a sorted list here, while Python keeps its items in another order. Keep it in a variable, and read it only with `[0]`, `len`, `heappop` or `sorted(...)`.",
        "这里的堆是有序列表，而 Python 的堆按另一种顺序存放元素。请把它存在变量里，并且只用 `[0]`、`len`、`heappop` 或 `sorted(...)` 读取。"
    )
}
