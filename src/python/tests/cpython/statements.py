"""Everyday statements. `on_start` must pass both in CPython and in Bivalent.

A docstring may contain "quotes", # and (an open bracket.
"""
from __future__ import annotations
import copy, heapq
import itertools as it
import math
from collections import Counter, defaultdict, deque
from typing import Dict, List, Optional

COMMIT, ABORT = 1, 0
low = high = 0
(first, second), *others_too = (1, 2), 3, 4
table: Dict[int, List[int]] = {}
leader: Optional[int] = None
by_second = lambda pair: pair[1]
for key in range(2):
    table[key] = [key]
if COMMIT: role = "leader"
else:
    role = "follower"
low -= 1; high += 1


def top_level():
    assert (COMMIT, ABORT, low, high, first, second, others_too) == (1, 0, -1, 1, 1, 2, [3, 4])
    assert table == {0: [0], 1: [1]} and role == "leader" and leader is None
    assert max([(1, 5), (2, 0)], key=by_second) == (1, 5)


def loops() -> None:
    '''One line.'''
    seen, i = [], 0
    while True:
        i += 1
        if i % 2:
            continue
        if i > 6:
            break
        seen.append(i)
    assert seen == [2, 4, 6]
    for x in seen:
        if x == 5:
            break
    else:
        x = -1
    while i > 0:
        i -= 3
    else:
        i *= 10
    assert (x, i) == (-1, -10)
    for index, (a, [b, *rest]) in enumerate([(1, [2, 3, 4])], start=1):
        assert (index, a, b, rest) == (1, 1, 2, [3, 4])
    for y in seen:
        if y > 2:
            assert previous == y - 2
        previous = y
    while (size := len(seen)) > 1:
        seen.pop()
    assert size == 1 and \
        seen == [2]


def scale(value: int, by: int = 2, *more, offset=0) -> int:
    return value * by + sum(more) + offset


def fibonacci(k):
    return k if k < 2 else fibonacci(k - 1) + fibonacci(k - 2)


def functions():
    global created
    created = 3
    assert scale(
        1,
        by=5,
        offset=1,
    ) == 6
    assert scale(3) == 6 and scale(*[1, 2, 3, 4]) == 9 and fibonacci(10) == 55
    total, weights = 0, {1: 5, 2: 9, 3: 1}

    def add(amount):
        nonlocal total
        total += amount * created
        return sorted(weights, key=lambda k: weights[k] * amount)

    assert add(1) == [3, 1, 2] and add(-2) == [2, 1, 3] and total == -3
    assert max(weights, key=weights.get) == 2
    votes = [1, 2, 2]
    assert max(votes, key=votes.count) == 2
    actions = {"scale": scale, "negate": lambda x: -x}
    assert actions["scale"](4) == 8 and actions["negate"](4) == -4
    assert (lambda k=total: k)() == -3
    ...


def lists():
    log: list[int] = [3, 1]
    log.extend((4, 1))
    log.insert(-1, 9)
    log += {7}
    log.sort(key=lambda x: -x)
    assert log == [9, 7, 4, 3, 1, 1]
    log.reverse()
    del log[0], log[-1]
    log[1:3] = [5]
    assert log == [1, 5, 7]
    log[0], log[2] = log[2], log[0]
    del log[2:]
    log[len(log):] = "a"
    head, *tail = log
    assert (head, tail) == (7, [5, "a"])
    backup = copy.deepcopy(log)
    log.clear()
    assert log == [] and len(backup) == 3
    pair = (1, [])
    pair[1].append(2)
    assert pair == (1, [2])
    queue = deque([1])
    queue.appendleft(0)
    assert queue.popleft() == 0 and list(queue) == [1]
    heap = [5, 2]
    heapq.heapify(heap)
    heapq.heappush(heap, 3)
    assert heap[0] == 2 and [heapq.heappop(heap) for _ in range(3)] == [2, 3, 5]


def sets_and_dicts():
    s = {1, 2}
    s.update([3], {4})
    s &= {1, 2, 3}
    s -= {1}
    s ^= {9}
    s.difference_update([9])
    s.intersection_update([2])
    assert s.pop() == 2 and not s
    d = dict(a=1)
    d.update({"b": 2}, c=3)
    d |= {"a": 0}
    del d["b"]
    d.setdefault("l", []).append(1)
    d.setdefault("l", []).append(2)
    d.get("l").append(3)
    d.get("m", []).append(4)
    d.setdefault("n", {})[1] = 2
    assert d == {"a": 0, "c": 3, "l": [1, 2, 3], "n": {1: 2}} and d.pop("z", 7) == 7
    votes = defaultdict(lambda: defaultdict(set))
    votes[1]["x"].add(2)
    votes[1]["x"] |= {3}
    assert votes == {1: {"x": {2, 3}}}
    counts = Counter("abb")
    counts["c"] += 5
    counts.update(["a", "a"])
    assert counts.most_common(2) == [("c", 5), ("a", 3)] and counts.total() == 10


def numbers_and_strings():
    bit = mask = 1
    bit ^= 1
    mask <<= 4
    mask **= 2
    assert (bit, mask, math.gcd(4, 6), 0b11) == (0, 256, 2, 3)
    assert len(list(it.combinations(range(4), 2))) == 6
    assert len("a\tb\n\"") == 5 and r"\n" == "\\n" and f"{'a'!r} {bit != 1}" == "'a' True"
    assert """two
lines""".split("\n") == ["two", "lines"]


def hidden():
    return "top level"


def later_bindings():
    def read():
        return low, (lambda: high)(), unbound_above, hidden()

    def write():
        nonlocal low
        low = 9

    def top_level_low():
        global low
        return low

    def hidden():
        return "local"

    before = top_level_low()
    for low, (high, *unbound_above) in [(5, (6, 7))]:
        assert read() == (5, 6, [7], "local")
        write()
        assert low == 9 and top_level_low() == before


def binding_in_an_earlier_iteration():
    def other():
        for high in [8]:
            pass

    for turn in range(2):
        if turn:
            assert low == 5 and high != 8
        for low in [5]:
            other()


def parameter_hides_a_function():
    assert (lambda hidden: hidden())(lambda: "parameter") == "parameter"


def on_start():
    later_bindings()
    binding_in_an_earlier_iteration()
    parameter_hides_a_function()
    for test in (top_level, loops, functions, lists, sets_and_dicts, numbers_and_strings):
        test()
    assert created == 3
