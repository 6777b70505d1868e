//! The functions of `heapq`.
//!
//! A program can see where each item of a heap stands, and which of two equal items comes out first.
//! The items therefore move exactly as in CPython.

use super::method::empty_error;
use super::{EvalResult, Interpreter};
use crate::diagnostic::SourceLocation;
use crate::differences::runtime::check_order;
use crate::library::Method;
use crate::value::{Measure, Value};

impl Interpreter<'_> {
    /// Calls `heappush`, `heappop` or `heapify` on a list with these `items`.
    pub(super) fn change_heap(
        &mut self,
        list: &Value,
        items: &[Value],
        method: Method,
        arguments: &[Value],
        at: SourceLocation,
    ) -> EvalResult<Value> {
        self.spend(list.size().values, at)?;
        let mut heap = [items, arguments].concat();
        let mut result = Value::None;

        match method {
            Method::HeapPush => move_up(&mut heap, items.len(), 0),
            Method::HeapPop if heap.is_empty() => return Err(empty_error(at)),
            Method::HeapPop => {
                result = heap.swap_remove(0);
                move_down(&mut heap, 0);
            }
            _ => (0..heap.len() / 2).rev().for_each(|root| move_down(&mut heap, root)),
        }

        self.overwrite(list, Value::list(heap), at)?;
        Ok(result)
    }
}

fn is_less(a: &Value, b: &Value) -> bool {
    check_order(a, b);
    a < b
}

/// Moves the item at `position` towards `root`, while it is less than its parent.
fn move_up(heap: &mut [Value], mut position: usize, root: usize) {
    while position > root {
        let parent = (position - 1) / 2;
        if !is_less(&heap[position], &heap[parent]) {
            return;
        }
        heap.swap(position, parent);
        position = parent;
    }
}

/// Moves the item at `root` to its place. It first sinks all the way to a leaf, and then rises again.
fn move_down(heap: &mut [Value], root: usize) {
    let mut position = root;
    while 2 * position + 1 < heap.len() {
        let (left, right) = (2 * position + 1, 2 * position + 2);
        let takes_right = right < heap.len() && !is_less(&heap[left], &heap[right]);
        let child = if takes_right { right } else { left };
        heap.swap(position, child);
        position = child;
    }
    move_up(heap, position, root);
}
