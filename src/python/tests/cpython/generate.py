"""Writes expressions.golden, and checks that statements.py and classes.py pass. Run it with CPython 3.11 or later.

The expressions are random but well typed, and avoid the differences that docs/python.md lists.
"""

import random
import re
import runpy
import sys
from collections import Counter, defaultdict
from functools import reduce
from itertools import chain, combinations, permutations, product
from math import gcd, isqrt
from pathlib import Path

SEED = 1
COUNT = 2500

# The types: I int, B bool, T str, L list of int, U tuple of int, S set of int, D dict of int,
# P list of pairs, W list of str. In a template, `$I` stands for an expression of type I.
LEAVES = {
    "I": "0 ; 1 ; 2 ; 3 ; 5 ; -1 ; -2 ; -7 ; 10 ; 0x1f ; 1_000",
    "B": "True ; False",
    "T": "'' ; 'a' ; 'ab' ; 'b,a' ; ' a b ' ; '12' ; '-3' ; 'Vote' ; '票é'",
    "L": "[] ; [1] ; [3, 1, 2] ; [2, 2, -1, 0] ; [0, 1, 2, 3, 4, 5]",
    "U": "() ; (1,) ; (2, 0) ; (1, 2, 3)",
    "S": "set() ; {1} ; {1, 2} ; {3, 0, 2}",
    "D": "{} ; {1: 2} ; {2: 1, 0: 1, 3: -4}",
    "P": "[] ; [(1, 2)] ; [(2, 0), (1, 5), (2, -1), (0, 5)]",
    "W": "[] ; ['a'] ; ['bb', 'a', 'cc']",
}
TEMPLATES = {
    "I": """$I + $I ; $I - $I ; $I * $I ; $I // $I ; $I % $I ; ($I + $I * $I - $I) ; -$I ; ~$I ; +$I
        $I ** 2 ; -2 ** abs($I % 5) ; $I & $I ; $I | $I ; $I ^ $I ; $I << $I % 9 ; $I >> $I
        $I | $I ^ $I & $I << 1 + 1 ; $I + $B ; abs($I) ; int($B) ; int($T) ; len($L) ; len($T) ; len($S)
        len($D) ; min($I, $I) ; max($I, $I, $I) ; max($L) ; min($S, default=$I) ; max($L, key=abs)
        min($L, key=lambda a: a % 3, default=$I) ; sum($L) ; sum($S, $I) ; sum(a > $I for a in $L) ; $L[$I]
        $U[$I] ; $L[$B] ; $D[$I] ; $D.get($I, $I) ; $L.count($I) ; $L.index($I) ; $T.count($T) ; $T.find($T)
        $I if $B else $I ; $I or $I ; $I and $I ; gcd($I, $I) ; isqrt($I) ; pow($I, 5, 7) ; ord($T)
        $I.bit_length() ; next((a for a in $L if a > $I), $I) ; next(a for a in $L if 6 // a) ; list($L).pop()
        sorted($S).pop($I) ; reduce(lambda a, b: a - b, $L) ; (lambda a, b=2: a * b)($I) ; Counter($L)[$I]
        (lambda *a, k: len(a) + k)(*$L, k=$I) ; defaultdict(int, $D)[$I] ; max(*$L, $I, $I)""",
    "B": """$I < $I ; $I <= $I < $I ; $I == $I ; $I != $I ; $I in $L ; $I not in $S ; $I in $D ; $T in $T
        $L < $L ; $U >= $U ; $T < $T ; $S <= $S ; $S < $S ; $S == $S ; $D == $D ; $L == $L ; not $L ; not $T
        $B and $B ; $B or not $B and $B ; $B & $B ; $B ^ $B ; $B == $I ; bool($D) ; any($L) ; all($L)
        any(6 // a > 1 for a in $L) ; all(6 // a > 1 for a in $L) ; $S.issubset($L) ; $S.issuperset($S)
        $S.isdisjoint($U) ; $D.keys() >= $S ; $D.get($I) is None ; $T.startswith($T) ; $T.isdigit()
        $T.endswith(($T, $T)) ; isinstance($B, int) ; isinstance($L, (tuple, dict)) ; type($U) is tuple
        Counter($L) == $D ; $D.keys() == $S ; $D.keys() == $D.keys() ; $D.items() <= $D.items()""",
    "T": """$T + $T ; $T * ($I % 4) ; $T[$I] ; $T[$I:$I] ; $T[::-1] ; str($I) ; str($L) ; str($U) ; str($B)
        $T.upper() ; $T.lower() ; $T.strip() ; $T.lstrip($T) ; $T.rstrip($T) ; $T.replace($T, $T) ; bin($I)
        $T.join($W) ; $T.removeprefix($T) ; $T.zfill($I % 9) ; max($W, key=len) ; chr(97 + $I % 26)
        '%s=%d%%' % ($L, $I) ; '{} {k:>4} {{}}'.format($I, k=$T) ; format($I, '+05d') ; format($T, '*^7')
        (lambda a, b: f'{a}:{b[:1]}|{a:3}|{a:<3}|{a:b}{{{a=}}}')($I, $L) ; (lambda a: f'{a:{2 + 3}}' 'x')($T)""",
    "L": """$L + $L ; $L * ($I % 3) ; ($I % 3) * $L ; $L[$I:] ; $L[:$I] ; $L[$I:$I] ; $L[::$I] ; $L[$I:$I:$I]
        $L[$I::-1] ; [$I, *$L, $I] ; list($U) ; $L.copy() ; sorted($L) ; sorted($S, reverse=$B) ; sorted($D)
        sorted($L, key=lambda a: a % 2, reverse=$B) ; sorted($D.values()) ; list(reversed($L))
        list(range($I % 9)) ; list(range($I % 9, $I % 9, $I)) ; [a * $I for a in $L if a != $I if a]
        [a + b for a in $L for b in range(a % 3)] ; [b for a, b in $P] ; [a for a, *b in $P]
        [i * b for i, (a, b) in enumerate($P, $I)] ; [c for a in $L if (c := a - 1)] ; list(map(abs, $L))
        list(map(max, $L, $U)) ; list(filter(None, $L)) ; list(filter(lambda a: a > $I, $L))
        list(chain($L, $U)) ; sum([$L, $L], []) ; list($D) ; list($D.values()) ; [[a for a in $L]][0]""",
    "U": "$U + $U ; $U[$I:] ; $U * 2 ; tuple($L) ; ($I, *$U) ; divmod($I, $I) ; max($P) ; $P[$I] ; tuple(-a for a in $L)",
    "S": """$S | $S ; $S & $S ; $S - $S ; $S ^ $S ; set($L) ; {*$L, $I} ; {a % 3 for a in $L} ; $S.union($L, $U)
        $S.intersection($L) ; $S.difference($S) ; $S.symmetric_difference($L) ; $D.keys() - $S ; $S.copy()
        $D.keys() & $D.keys() ; set.union(*[$S, $S]) ; set(frozenset($U))""",
    "D": """{$I: $I, $I: $I} ; {a: a * a for a in $L} ; {b: a for a, b in $P} ; dict($P) ; dict(zip($L, $L))
        {**$D, $I: $I, **$D} ; $D | $D ; $D.copy() ; dict.fromkeys($L, $I) ; dict(Counter($L))""",
    "P": """list(zip($L, $U)) ; list(enumerate($L)) ; sorted($D.items()) ; sorted($P) ; list(product($U, $U))
        sorted($P, key=lambda p: (-p[1], p[0])) ; sorted($P, key=lambda p: p[0], reverse=True)
        list(combinations($L[:5], 2)) ; list(permutations($U, 2)) ; Counter($L).most_common($I) ; list($D.items())""",
    "W": "$T.split() ; $T.split($T) ; $T.split(',', 1) ; list($T) ; sorted($W, key=len) ; [str(a) for a in $L]",
}


def options(text):
    return [option.strip() for option in re.split(r" ; |\n", text)]


def expression(kind, depth):
    if depth == 0 or depth < 3 and random.random() < 0.3:
        return random.choice(options(LEAVES[kind]))
    template = random.choice(options(TEMPLATES[kind]))
    return re.sub(r"\$(\w)", lambda match: f"({expression(match[1], depth - 1)})", template)


def canonical(value):
    """Returns repr(value), with a set in sorted order."""
    if isinstance(value, set) and value:
        return "{" + repr(sorted(value))[1:-1] + "}"
    return repr(value)


def answer(source):
    """Returns CPython's result, or None for an expression that it does not compile."""
    try:
        return canonical(eval(f"lambda: {source}")())
    except (ArithmeticError, LookupError, StopIteration, TypeError, ValueError):
        return "error"
    except SyntaxError:
        return None


def main():
    folder = Path(__file__).parent
    for program in ["statements.py", "classes.py"]:
        runpy.run_path(folder / program)["on_start"]()
    random.seed(SEED)
    cases = {}
    while len(cases) < COUNT:
        kind = random.choices(list(TEMPLATES), [len(options(text)) for text in TEMPLATES.values()])[0]
        source = expression(kind, random.choice([1, 2, 2, 3]))
        result = answer(source)
        if result is not None and len(source) + len(result) < 160:
            cases[source] = result
    header = f"# Written by generate.py with seed {SEED} and CPython {sys.version.split()[0]}.\n"
    lines = "".join(f"{source}\t{result}\n" for source, result in cases.items())
    (folder / "expressions.golden").write_text(header + lines, encoding="utf-8")


if __name__ == "__main__":
    main()
