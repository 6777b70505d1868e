"""Writes edges.golden: the edge cases that Python's manual documents for each built-in and method.

A case is a line of statements that ends in an expression. `«a¦b»` stands for each of a and b.
"""

import itertools
import re
import sys
from pathlib import Path

IMPORTS = """
from asyncio import Lock
from collections import Counter, defaultdict, deque, namedtuple
from copy import copy, deepcopy
from dataclasses import asdict, astuple, dataclass, replace
from enum import StrEnum
from functools import reduce
from heapq import heapify, heappop, heappush
from itertools import chain, combinations, permutations, product
from math import ceil, floor, gcd, isqrt
Pair = namedtuple("Pair", "x y")
@dataclass
class Box:
    value: list
class Word(StrEnum):
    AB = "ab"
"""

CASES = r"""
«len¦any¦all¦sum¦sorted¦list¦tuple¦bool»(«[]¦()¦''¦{}¦set()¦range(0)¦{2: 0}¦range(3, 0, -1)¦None»)
sorted(«set¦frozenset¦deque¦iter¦enumerate¦reversed»(«[]¦'ba'¦{2: 0, 1: 0}¦range(2)¦5»))
«min¦max»(«[]¦'ba'¦{2: 0, 1: 5}¦[(1, 'a'), (1, 'b')]»«¦, default=None¦, key=None¦, key=lambda x: 0»)
«min¦max»(«1¦1, 1¦'a', 'B'¦[], [0]»)
sum(«[True, True]¦[[1]], []¦[(1,)], ()¦[1], start=2»)
sorted([(1, 'b'), (0, 'c'), (1, 'a')], key=«None¦lambda x: x[0]», reverse=«True¦0»)
list(range(«-1¦True¦2, 2¦2, -3, -2¦0, 1, 0¦None»))
range(5).«index¦count»(«3¦7»)
int(«¦True¦' 7 '¦'+7'¦'-0'¦'007'¦'1_000'¦'_1'¦'1__0'¦'--1'¦''¦'1.0'¦None»)
int(«'0x1F'¦'-0b11'¦'0o17'¦'0x_f'¦'11'¦'z'», «0¦2¦8¦16¦36¦1»)
«str¦repr¦format»(«None¦True¦-1¦'a'¦()¦(1,)¦['a']¦{}¦set()¦{1: 'a'}¦Pair(1, 'a')¦Box([])»)
str()
dict(«¦[]¦['ab']¦[[1, 2], (1, 3)]¦{1: 2}, a=3¦zip('ab', [1])¦[(1,)]¦None»)
dict.fromkeys(«''¦'aba'»«¦, 0»)
list(enumerate('a', «-1¦True¦start=2»))
list(zip(«¦[1]¦[1, 2], 'a'¦{1: 2}, (3,), []»))
list(map(«max, [1, 5], [3]¦str, []¦len, {'ab': 1}»))
list(filter(«None¦bool», [0, '', 'a', None, [], [0]]))
reduce(lambda a, b: a - b, «[]¦[1]¦[], None¦[1, 2], 5»)
next(iter(«[]¦'ab'¦{3: 4}»)«¦, None»)
list(chain(«¦'a', [], {1: 2}»))
list(product(«¦[]¦'ab'¦'a', [1, 2]¦'ab', repeat=0¦'ab', repeat=2»))
list(«combinations¦permutations»('aba', «0¦2¦4»))
list(permutations(«''¦'ab'¦'ab', None»))
«abs¦bin¦isqrt¦ceil¦floor¦round»(«0¦True¦-5¦24¦'a'»)
«int¦ceil¦floor¦round»(«5¦-5¦7¦-1» / 2)
«divmod¦gcd»(«0¦-7¦7», «0¦-2¦2»)
pow(«0¦3¦-2», «0¦3¦-1»«¦, None¦, 1¦, 7¦, -5¦, 6¦, 0»)
«2 ** 64¦1 << 64¦-1 >> 70¦1 << -1¦0 ** 0¦-7 // 2¦7 % -2¦True + True¦~True»
isinstance(«None¦True¦1¦'a'¦Counter()¦Pair(1, 2)», «int¦bool¦dict¦tuple¦()¦type(None)¦(str, (int,))»)
type(«None¦True¦()¦{}») == type(«None¦1¦{1: 2}»)
type(«{}¦Counter()¦defaultdict(int)») == «dict¦Counter¦defaultdict»
x = Word.AB ; «len(x)¦x[0]¦x[:1]¦list(x)¦max(x)¦'a' in x¦x in 'abc'¦x + 'c'¦x.upper()¦x.value»
«ord('票')¦ord('')¦ord('ab')¦chr(0x7968)¦chr(-1)»
(«True¦0¦-8»).bit_length()
a = Lock() ; b = «a¦Lock()¦copy(a)» ; «a == b¦a != b¦a in [b]¦[a] == [b]¦(0, a) in [(0, b)]¦Box(a) == Box(b)¦{0: a} == {0: b}¦[a].count(b)¦[a, b].index(b)¦a == b == a»
x = [Lock(), Lock()] ; a = x[0] ; x.remove(x[1]) ; x[0] is a
x = [[1]] ; y = «copy¦deepcopy¦list»(x) ; y[0].append(2) ; x
«asdict¦astuple¦replace»(Box([1]))
Pair(1, 2).«_asdict()¦_replace()¦_replace(y=3)¦index(2)¦count(3)»
x = «[]¦[3, 1, 3]» ; y = x.«pop()¦pop(-3)¦pop(True)¦pop(3)¦copy()» ; (x, y)
x = «[]¦[3, 1, 2, 3]» ; x.«remove(3)¦clear()¦reverse()¦sort(key=None, reverse=True)» ; x
x = [3, 1, 3] ; x.«count(7)¦index(3, 1)¦index(3, -1)¦index(3, -9)¦index(1, 9)»
x = [1, 2] ; x.insert(«-9¦-1¦9¦True», 0) ; x
x = [1] ; x.«extend¦append»(«'ab'¦{2: 3}¦()¦None») ; x
x = [1] ; «x += x¦x.extend(x)¦x += 'ab'¦x += (2,)¦x += {2: 3}¦x += 1¦x *= -1¦x *= True» ; x
x = [0, 1, 2, 3, 4] ; del x[«::2¦::-2¦3:1¦9:¦-9:1¦3:0:-1¦1:1:2¦::0¦5¦-5»] ; x
x = [0, 1, 2] ; x[«::2¦::-1¦2:1¦9:¦:»] = «[]¦'ab'¦(7, 8, 9)» ; x
«[0, 1, 2]¦'abc'¦(0, 1, 2)»[«-9:9¦::-1¦9::-2¦None:None¦True¦3»]
x = deque(«¦[1, 2]») ; x.appendleft(0) ; (x.popleft(), x.«popleft()¦pop()», list(x))
x = «[]¦[3, 1, 2]» ; heapify(x) ; heappush(x, 2) ; (heappop(x), heappop(x), len(x))
x = list(«'ab'¦'cba'¦'dcabe'¦'gfedcba'¦'badcbadc'») ; «heapify(x)¦heappush(x, 'b')¦heappop(x)» ; «pass¦heappush(x, 'a')¦heappop(x)» ; x
x = [] ; [heappush(x, [key]) for key in «'aaaaa'¦'babab'»] ; y = list(x) ; [[it is top for it in y] for top in [heappop(x) for _ in y]]
x = deque(«[1]¦[1, 2]») ; [«x.append(0)¦x.pop()¦x.append(x.popleft())¦x.remove(1)¦x.insert(0, 0)¦x.clear()¦x.reverse()¦x.extend([])¦x.extend([0])¦x.count(1)» for n, it in enumerate(«x¦reversed(x)¦list(x)») if n == 0]
x = «deque([1])¦deque([1]).copy()¦deepcopy(deque([1]))¦deque() + deque([1])¦deque([1]) * 1¦list(deque([1]))» ; «pass¦x += []» ; [x.pop() for it in x]
x = deque([1, 2]) ; «any¦all»(x.pop() for it in x)
x = {1, 2} ; x.«add(1)¦discard(3)¦remove(3)¦remove(1)¦clear()¦update()¦update([3], {4: 5})» ; sorted(x)
x = {1, 2} ; x.«difference_update¦intersection_update¦symmetric_difference_update»(«x¦[2, 2, 3]¦()») ; sorted(x)
x = «set()¦{1}» ; (x.pop(), x)
x = {2} ; x.add(1) ; «min¦max¦sorted¦sum»(x)
sorted({1, 2}.«union¦intersection¦difference»(«¦[2], range(3)¦{2: 0}¦''»))
sorted({1, 2}.«symmetric_difference([2, 3, 3])¦copy()»)
«set()¦{1}».«issubset¦issuperset¦isdisjoint»(«[]¦[1, 1]¦{1: 0, 2: 0}»)
{1: 2}.«keys¦items»().isdisjoint(«[1]¦[(1, 2)]¦()»)
sorted({1: 2, 3: 4}.keys() «&¦|¦-¦^» «[1, 5]¦{5: 0}.keys()»)
x = «{1, 5}¦frozenset([1, 5])¦[1, 5]¦{1: 0, 5: 0}» ; y = x ; x «&=¦-=¦^=» {1: 2, 3: 4}.keys() ; (sorted(x), sorted(y))
x = [{(1, 2), (5, 6)}] ; y = x[0] ; x[0] «&=¦|=¦-=¦^=» {1: 2, 3: 4}.items() ; (sorted(x[0]), sorted(y))
x = «{1, 5}¦{5: 0}» ; y = x ; x |= {1: 2, 3: 4}.«keys¦values»() ; (sorted(x), sorted(y))
x = {5: 0} ; y = x ; x |= {1: 2}.items() ; y
{1} «<¦<=¦==¦>» {1: 2, 3: 4}.keys() «<¦<=¦==¦!=» {1, 3}
x = «{}¦{2: 0, 1: 5}» ; (x.«get(1)¦get(3, 4)¦pop(1)¦pop(3, None)¦popitem()¦setdefault(3)¦setdefault(1, 9)¦clear()¦copy()», x)
x = {2: 0} ; x.update(«¦[]¦['ab']¦[(2, 1)], a=3¦x¦None») ; x
x = {2: 0} ; x |= «{1: 1, 2: 2}¦[(1, 1)]¦()» ; x
list(reversed({2: 0, 1: 5}.«keys¦values¦items»()))
x = «dict¦Counter»({'a': 1}) ; del x[«'a'¦'b'»] ; dict(x)
x = defaultdict(«None¦int¦list», {1: 2}) ; (x.get(3), 3 in x, x[«1¦3»], dict(x))
x = defaultdict(int) ; «del x[1]¦x.pop(1)¦x.copy()[1]¦x[1] -= 1» ; dict(x)
dict(Counter(«¦None¦'abab'¦{'a': 0, 'b': -1}¦Counter('a')»))
x = Counter('abb') ; (x«['z']¦.get('z')¦.pop('z', 0)¦.pop('z')¦.total()¦.copy()['z']¦.setdefault('z', 2)», dict(x))
Counter('abbc').most_common(«¦None¦0¦-1¦2¦9»)
x = Counter('ab') ; x.update(«¦None¦'bc'¦{'a': -1}¦a=2¦[('a', 1)]») ; dict(x)
dict(Counter({'b': 3, 'a': 1, 'c': -1}) «+¦-¦|¦&¦*» Counter({'d': -2, 'a': 2, 'e': 1}))
x = Counter('bba') ; y = x ; x «+=¦-=¦|=¦&=» «Counter('aac')¦{'a': 2, 'b': 1}» ; (dict(y), x['z'])
dict(«+¦-»Counter({'a': 1, 'b': 0, 'c': -2}))
dict(«Counter('aa') | {'a': 1}¦{'a': 1} | Counter('aa')¦sum([Counter('a'), Counter('ab')], Counter())»)
Counter('ab') «<¦<=¦>¦>=¦==» Counter(«'ab'¦'abb'¦'a'¦'c'»)
«''¦' a  b c '¦'a,,b'».split(«¦None¦None, 0¦None, 1¦None, -1¦','¦',', 0¦',', 1¦''»)
' xax '.«strip¦lstrip¦rstrip»(«¦None¦''¦'x '»)
'ab'.«startswith¦endswith»(«''¦()¦('x', 'a', 'b')¦'abc'¦None»)
'aba'.«removeprefix¦removesuffix¦find¦index¦count»(«''¦'a'¦'x'»)
'票ba票'.index('票', «1¦-1¦-9¦9¦None»)
«''¦'aßÉ'¦'12'¦'-1'».«upper¦lower¦isdigit»()
'aaa'.replace(«''¦'aa'¦'x'», «''¦'-'»)
«''¦'-1'¦'+'¦'abc'».zfill(«-1¦3»)
'-'.join(«[]¦'ab'¦{'a': 1}¦[1]»)
format(«-5¦True¦'a'», «'05'¦'<05'¦'*^4'¦'+d'¦'b'¦'x'¦'s'»)
format(1234, «','¦'.2f'¦'X'¦'o'¦'#x'¦' d'¦'=6'»)
«'{}{}'¦'{1}{0}{1}'¦'{{}}'¦'{k:>3}'¦'{2}'¦'{0!r}'¦'{0[0]}'¦'{:{}}'¦'{'».format('a', 3, k=4)
«'%s'¦'%r'¦'%d%%'¦'a'¦'%s %s'» % «1¦(1,)¦[1]¦(1, 2)»
«'%5d'¦'%03d'¦'%x'¦'%i'¦'%-3s'¦'%.1f'» % 10
'%(a)s' % {'a': 1}
"""


def expand(case):
    pieces = re.split("[«»]", case)
    return map("".join, itertools.product(*(piece.split("¦") for piece in pieces)))


def answer(case):
    *statements, expression = case.split(" ; ")
    names = {}
    exec(IMPORTS, names)
    try:
        exec("\n".join(statements), names)
        result = eval(expression, names)
    except (ArithmeticError, LookupError, RuntimeError, StopIteration, TypeError, ValueError):
        return "error"
    # The `repr` of this language does not escape quotes.
    return f"'{result}'" if isinstance(result, str) else repr(result)


def main():
    cases = [case for line in CASES.strip().splitlines() for case in expand(line)]
    header = f"# Written by edges.py with CPython {sys.version.split()[0]}.\n"
    lines = "".join(f"{case}\t{answer(case)}\n" for case in cases)
    (Path(__file__).parent / "edges.golden").write_text(header + lines, encoding="utf-8")


if __name__ == "__main__":
    main()
