"""Prints programs that alias, pass, return, store and change nested collections, with CPython's results.

Usage: python3 sharing.py COUNT [SEED]. sharing.golden is the output for 300 programs.

Each program is followed by a line `#= KIND RESULT`. RESULT has the values that the program sent, and then its top-level
variables, of which a dict is sorted. It is `changed in a loop` if CPython refuses such a change. KIND is `lazy` if the program uses one of the known
differences, and otherwise `nested` if its run changed a collection inside another, or `flat`.

A program's function `stir` changes all its top-level collections. Calls of it are scattered over the expressions, so that
operands, arguments and items change while the interpreter holds them.
"""

import random
import re
import sys
from collections import Counter, defaultdict, namedtuple
from copy import copy, deepcopy
from dataclasses import dataclass, field, is_dataclass, replace
from functools import reduce
from itertools import chain, product

# The types: I int, S set of int, L list of int, M list of L, C list of M, D dict of L, P pair of L, R record with an L,
# Q list of R, T dict of R. In a template, `$L` is an expression of type L, `@L` a variable or a part of one, `%L` a
# variable, `&L` a new variable, and `!` a block. Dicts have the keys "a" and "b", which `$K` stands for, and may
# get others. F is a defaultdict of L, and Z a frozenset.
LITERALS = {
    "I": "1 ; 2 ; 3 ; 4 ; 5",
    "K": '"a" ; "b" ; "ab"[1]',
    "X": "0 ; 0 ; 1 ; -1",
    "S": "{$I} ; {$I, $I}",
    "Z": "frozenset([$I])",
    "F": 'defaultdict(list) ; defaultdict(lambda: [0, 1]) ; defaultdict(list, {"b": $L})',
    "L": "[$I, $I] ; [$I, $I, $I] ; [$I] * 2",
    "M": "[$L, $L] ; [$L, $L, $L] ; [$L for _ in range(2)]",
    "C": "[$M, $M]",
    "D": '{"a": $L, "b": $L} ; dict(a=$L, b=$L) ; {k: $L for k in "ba"} ; {"b": $L, "a": $L, "b": $L}',
    "P": "($L, $L) ; Pair($L, $L) ; Pair(right=$L, left=$L)",
    "R": "Row($I, $L) ; Row(cells=$L, count=$I) ; Row($I)",
    "Q": "[$R, $R]",
    "T": '{"a": $R, "b": $R} ; {"b": $R, "a": $R}',
}
PARTS = {
    "I": "@L[$X] ; @R.count",
    "L": "@M[$X] ; @M[$X] ; @D[$K] ; @D[$K] ; @P[$X] ; @R.cells ; %F[$K]",
    "M": "@C[$X]",
    "R": "@Q[$X] ; @T[$K]",
}
OPERATIONS = {
    "I": """len($L) ; sum($L) ; len($M) ; $L[$X] ; $R.count ; @L.pop() ; len($S) ; $I + $I ; sum(len(a) for a in $M)
        int($L is $L) ; int(@M is not $M) ; int($L == $L) ; int(@L <= $L <= $L) ; int($D == $D) ; int($L in $M) ; len(%F)
        int($D.keys() == $D.keys()) ; $L.count($I) ; Counter($L).most_common(1)[0][0] ; max(sum(a) for a in $D.values())""",
    "K": "next(iter($D)) ; list($D)[-1] ; max($D, key=len)",
    "S": "set($L) ; $S | $S ; $S.copy() ; $S or $S ; $S.union() ; $S | $Z ; set($Z)",
    "Z": "$Z | $S ; $Z.copy() ; frozenset($S)",
    "L": """$M[$X] ; $D[$K] ; $P[$X] ; $R.cells ; $D.get($K) ; $D.get("c", $L) ; @D.setdefault($K, $L) ; @M.pop() ; @M.pop(0)
        $L[:] ; $L.copy() ; list($L) ; copy($L) ; sorted($L) ; $L + $L ; [*$L] ; $L or $L ; $L and $L ; $L if $I > 2 else $L
        max($M) ; min($L, $L) ; max($M, key=len) ; min($M, key=lambda a: a[0]) ; next(a for a in $M if a) ; (%L := $L)
        min([], default=$L) ; next(iter($M)) ; sum($M, []) ; (lambda a: a)($L) ; (lambda: %L)() ; @D.pop("c", $L)
        reduce(lambda a, b: b, $M) ; max(*$M) ; max($D.values()) ; next((a for a in []), $L) ; sum([], $L)
        $L[$X:] ; max($M, key=stir) ; reduce(lambda a, b: stir(a), $M) ; reduce(lambda a, b: stir(b), $M) ; dict($D).popitem()[1]
        [%D.get, stir(0)][0]($K) ; max(%D.values())""",
    "M": """$C[$X] ; $M[:] ; $M[::-1] ; $M.copy() ; list($M) ; copy($M) ; sorted($M) ; sorted($M, key=len) ; $M + $M
        $M * 2 ; [$L] * 2 ; [*$M, $L] ; [a for a in $M] ; [a for a in $M if a] ; [a[:] for a in $M] ; list($P)
        list($D.values()) ; sorted($D.values()) ; [b for a, b in sorted($D.items())] ; [r.cells for r in $Q] ; list(reversed($M)) ; sum($C, [])
        [b for a, b in enumerate($M)] ; [a for a, b in zip($M, $M)] ; list(map(lambda a: a, $M)) ; list(map(list, $M))
        list(filter(None, $M)) ; list(chain($M, $M)) ; [a for m in $C for a in m] ; @C.pop() ; $M or $M
        [a for a, b in product($M[:2], [0, 1])] ; list(map(%D.get, "ab")) ; list(chain(*$C)) ; (lambda *a: list(a))($L, $L)
        [stir(a) for a in $M] ; sorted($M, key=stir) ; list(map(stir, $M)) ; list(filter(stir, $M)) ; list(%F.values())""",
    "C": "$C[:] ; [$M] * 2 ; [list(a) for a in zip(*$C)]",
    "D": """$D.copy() ; dict($D) ; {**$D} ; {**$D, "b": $L} ; $D | $D ; dict.fromkeys("ab", $L) ; dict(zip("ab", $M))
        {k: v for k, v in $D.items()} ; dict($D.items()) ; dict($D, b=$L) ; {k: r.cells for k, r in $T.items()}
        defaultdict(list, $D) ; dict([("b", $L), ("a", $L)]) ; dict(reversed($D.items())) ; dict(b=$L, a=$L)""",
    "P": "tuple($M[:2]) ; $P[::-1] ; ($L,) * 2 ; ($L,) + ($L,) ; next(zip($M, $M)) ; Pair(*$P)._replace(left=$L)",
    "R": "$Q[$X] ; $T[$K] ; $T.get($K) ; copy($R) ; replace($R, count=$I) ; @Q.pop() ; max($Q, key=lambda r: r.count)",
    "Q": "$Q[:] ; [r for r in $Q if r.count] ; list($T.values()) ; [Row(1, a) for a in $M] ; $Q + [$R]",
    "T": '$T.copy() ; dict.fromkeys("ab", $R)',
}
CHANGES = """@L.append($I) ; @L.append($I) ; @L[$X] = $I ; @L[$X] += $I ; @L += $L ; @L += [$I] ; @L.extend($L) ; @L.reverse()
    @L.sort() ; del @L[0] ; @L *= 2 ; @L[1:] = $L ; @S.add($I) ; @S |= $S ; @M.append($L) ; @M[$X] = $L ; @M.insert(0, $L)
    @M.extend($M) ; @M += $M ; @M[:1] = $M ; @M.reverse() ; @M.sort(key=len) ; @M[0], @M[1] = $L, $L ; @C.append($M)
    @C[$X] = $M ; @D[$K] = $L ; @D.update($D) ; @D.update(a=$L) ; @D |= $D ; @D.setdefault($K, $L).append($I)
    @D.get($K, $L).append($I) ; @D.get("c", $L).append($I) ; @R.count += $I ; @R.cells = $L ; @Q.append($R)
    @T[$K] = $R ; @M.extend(a for a in $M[:2]) ; @M *= 2 ; @D[$K] = @D.pop($K) ; @D["A"] = $L ; @D.pop("A", None)
    %Z |= $S ; @S -= $S ; $L.append($I) ; $M[$X][$X] += $I ; $R.count = $I ; @M.sort(key=stir) ; @M.pop()"""
NESTED_CHANGES = """%M[$X].append($I) ; %M[$X][$X] = $I ; %D[$K].append($I) ; %D[$K][$X] += $I ; %R.cells.append($I)
    %Q[$X].count += $I ; %T[$K].cells.append($I) ; %C[$X][$X].append($I) ; %C[$X].append($L) ; %P[$X].append($I)
    %M[$X] += $L ; %T[$K].cells = $L"""
DEEPEST_CHANGES = {
    "S": ".add(7)",
    "Z": ".copy()",
    "F": "[$K].append(7)",
    "L": ".append(7)",
    "M": "[$X].append(7)",
    "C": "[$X][$X].append(7) ; [$X].append([7])",
    "D": "[$K].append(7)",
    "P": "[$X].append(7)",
    "R": ".cells.append(7)",
    "Q": "[$X].cells.append(7) ; [$X].count += 7",
    "T": "[$K].cells.append(7) ; [$K].count += 7",
}
# The changes that `stir` makes. They keep the sizes, so that it can run often.
STIRS = {
    "L": "%[0] += 1",
    "M": "%[0][0] += 1 ; %[-1][0] += 1 ; %.reverse()",
    "C": "%[0][0][0] += 1 ; %[-1].reverse()",
    "D": '%["a"][0] += 1 ; %["b"] = %["b"] + [] ; %.setdefault("A", [1])',
    "P": "%[0][0] += 1",
    "R": "%.count += 1 ; %.cells[0] += 1",
    "Q": "%[0].count += 1 ; %[-1].cells[0] += 1",
    "T": '%["a"].count += 1 ; %["b"].cells[0] += 1',
}
# One form for each place at which the interpreter holds a value while `stir` runs.
HELD = """&M = %M + [stir($L)] ; &M = %M[stir(0):] ; &M = %M[:stir(2)] ; &M = %M[::stir(1)] ; &L = %M[stir($X)]
    &I = int(%M == deepcopy(stir(%M)) == %M) ; &D = dict(a=@L, b=stir($L)) ; &M = [@L, stir($L)] ; @M[stir($X)] = &L = @L
    @M[stir(0):1] = %M ; @M[stir($X)], &L = @L, @L ; @M[stir($X)], &L = %M[:2] ; @M[stir($X)], *&M = %M ; @M += [stir($L)]
    @M[$X] += stir($L) ; &L = max(%M, key=stir) ; &L = min(%M, key=lambda a: stir(0)) ; &M = sorted(%M, key=stir)
    &M = sorted(%M, key=lambda a: -stir(a[0])) ; &M = list(map(stir, %M)) ; &M = [a for a in %M if stir(1)]
    &F = defaultdict(lambda: stir([1]), {"a": @L}) ; &L = next((a for a in %M[:1]), stir($L))"""
BINDINGS = """&L = $L ; &L = $L ; &M = $M ; &M = $M ; &D = $D ; &R = $R ; &P = $P ; &Q = $Q ; &T = $T ; &C = $C ; &S = $S
    %L = $L ; %M = $M ; %D = $D ; %R = $R ; &L, &L = $P ; %L, %L = $L, $L ; &L = &L = $L ; &L, *&M = $M ; %M, %M = $M, $M
    &L = @M[$X] = $L ; @L[$X] = @L[$X] = $I ; @M[$X] = &L = $L ; @M[$X], &L = $P ; @M[$X], *&M = $M ; &Z = $Z ; &F = $F"""
BLOCKS = """if $I > 2:! ; if $I > 2:!else:! ; if &L := $L:! ; for _ in range(2):! ; for &L in $M:! ; for &L in %M:! ; for &R in $Q:!
    for &I, &L in enumerate(%M):! ; for &K in %D:! ; for &K, &L in %D.items():! ; for &L in $D.values():!
    for &L, &L in zip($M, $M):! ; for &I in $L:! ; for &L in (a for a in $M if len(a) < $I):! ; for &L in $M:!else:!
    while fuel():! ; for &L in reversed(%M):! ; for &I in map(len, %M):! ; for &L in %F.values():! ; try:!finally:!
    for &I, (&K, &L) in enumerate(%D.items(), start=1):! ; for &L in chain(%M, %M):!"""
# Iterators that run code, and default values, are computed at other times than in Python.
KNOWN_DIFFERENCES = r"(?m)^ *for .* in (\(a for|map\(|chain\()|extend\(a for|def .*=|next\(.*stir|lambda: stir\(\[1"

CLASSES = {
    "Pair": 'Pair = namedtuple("Pair", "left right")',
    "Row|cells|count": "@dataclass\nclass Row:\n    count: int\n    cells: list = field(default_factory=lambda: [0, 0])",
}
FUEL = "ticks = 0\ndef fuel():\n    global ticks\n    ticks += 1\n    return ticks % 3"
EVENTS = ["on_start", "on_first", "on_second", "on_first", "on_second"]
NESTED = "  # nested"
MAX_LINES_RUN = 4000
MAX_RESULT = 1200


class Impossible(Exception):
    """A template needs a variable of a type that is not in scope."""


# The errors after which a program is discarded.
REJECTED = (AttributeError, Impossible, LookupError, NameError, OverflowError, RuntimeError)
REJECTED += (StopIteration, SyntaxError, TypeError, ValueError)


def options(text):
    return [option.strip() for option in re.split(r" ; |\n", text)]


class Generator:
    def __init__(self):
        self.names = 0
        self.scope = []
        self.functions = []
        self.copy_rate = random.choice([0, 0, 0.1, 0.3])
        self.stir_rate = 0
        self.hazards = random.choice([0, 0, 1, 1, 2])

    def new_name(self, kind):
        self.names += 1
        return f"{kind.lower()}{self.names}_{self.names}"

    def attempt(self, make):
        for _ in range(20):
            try:
                return make()
            except Impossible:
                pass
        raise Impossible

    def fill(self, template, depth, new=None):
        def substitute(match):
            sigil, kind = match[0]
            if sigil == "&":
                new.append((self.new_name(kind), kind))
                return new[-1][0]
            if sigil == "$":
                return self.expression(kind, depth)
            return self.variable(kind) if sigil == "%" else self.place(kind)

        return re.sub(r"[$@%&][A-Z]", substitute, template)

    def variable(self, kind):
        names = [name for name, its_kind in self.scope if its_kind == kind]
        if not names:
            raise Impossible
        return random.choice(names + names[-1:])

    def place(self, kind):
        if kind in PARTS and random.random() < 0.5:
            return self.fill(random.choice(options(PARTS[kind])), 0)
        return self.variable(kind)

    def expression(self, kind, depth):
        try:
            text = self.attempt(lambda: self.existing_value(kind, depth)) if random.random() < 0.8 else None
        except Impossible:
            text = None
        if text is None:
            literal = self.fill(random.choice(options(LITERALS[kind])), depth - 1)
            text = f"({literal})" if "*" in literal else literal
        if random.random() < self.stir_rate:
            return f"stir({text})"
        return f"deepcopy({text})" if kind not in "IKX" and random.random() < self.copy_rate else text

    def existing_value(self, kind, depth):
        if depth < 0 or kind == "X" or kind == "I" and random.random() < 0.6:
            return None
        callees = [function for function in self.functions if function[2] == kind]
        if depth > 0 and callees and random.random() < 0.4:
            return self.call(random.choice(callees), depth - 1)
        if depth > 0 and kind in OPERATIONS and random.random() < 0.6:
            return f"({self.fill(random.choice(options(OPERATIONS[kind])), depth - 1)})"
        return self.place(kind)

    def call(self, function, depth):
        name, parameters, _ = function
        arguments = [self.expression(kind, depth) for _, kind in parameters]
        style = random.random()
        if style < 0.1:
            arguments = [f"{parameter}={argument}" for (parameter, _), argument in zip(parameters, arguments)]
        elif style < 0.15:
            arguments = [f"*[{', '.join(arguments)}]"]
        elif style < 0.25:
            name = f"[{name}][0]"
        return f"{name}({', '.join(arguments)})"

    def statement(self, nesting, result, in_loop):
        if self.hazards and random.random() < 0.4:
            return self.hazard()
        if random.random() < 0.15:
            return self.held()
        choice = random.random()
        if choice < 0.3:
            new = []
            line = self.fill(random.choice(options(BINDINGS)), 2, new)
            self.scope += new
            return [line]
        if choice < 0.45:
            line = self.fill(random.choice(options(CHANGES)), 1)
            return [line + NESTED * bool(re.match(r"\w+(\[[^]]*\]|\.cells)(\.|\[)", line))]
        if choice < 0.68:
            return [self.fill(random.choice(options(NESTED_CHANGES)), 1) + NESTED]
        if choice < 0.76:
            return [self.observe()]
        if choice < 0.86 and self.functions:
            return [self.call(random.choice(self.functions), 1)]
        if choice < 0.89 and nesting == 0:
            return self.function(nesting + 1)
        if choice < 0.92 and nesting > 0:
            exits = ["return " + self.expression(result, 1) if result else "return"]
            return [random.choice(exits + ["break", "continue"] * in_loop)]
        if nesting >= 2:
            raise Impossible
        return self.compound(nesting, result, in_loop)

    def hazard(self):
        """Returns lines that may share an object, change one, and look at the result."""
        rate, self.copy_rate = self.copy_rate, 0
        try:
            new = []
            lines = [self.fill(random.choice(options(random.choice([BINDINGS, BINDINGS, CHANGES]))), 2, new)]
        finally:
            self.copy_rate = rate
        self.hazards -= 1
        self.scope += new

        for name, kind in new:
            if random.random() < 0.6:
                change = random.choice(options(DEEPEST_CHANGES[kind]))
                lines.append(name + self.fill(change, 0) + NESTED * (kind not in "LS"))
        if len(lines) == 1:
            lines.append(self.attempt(lambda: self.fill(random.choice(options(NESTED_CHANGES)), 0)) + NESTED)
        return lines + [f'send(0, "see", {name})' for name, _ in new if random.random() < 0.7]

    def held(self):
        """Returns lines that change all collections in the middle of a statement, and look at the result."""
        new = []
        lines = [self.fill(random.choice(options(HELD)), 0, new) + NESTED]
        self.scope += new
        return lines + [f'send(0, "see", {name})' for name, _ in new]

    def compound(self, nesting, result, in_loop):
        lines = []
        for head in random.choice(options(BLOCKS)).split("!")[:-1]:
            new = []
            lines.append(self.fill(head, 1, new))
            is_loop = in_loop or head.startswith(("for", "while"))
            lines += self.block(new, nesting + 1, result, is_loop, random.randint(1, 2))
        return lines

    def observe(self):
        if not self.scope:
            raise Impossible
        return f'send(0, "see", {random.choice(self.scope + self.scope[-3:] * 2)[0]})'

    def block(self, variables, nesting, result, in_loop, length, returns=False):
        outer_scope, outer_functions = self.scope, self.functions
        self.scope, self.functions = outer_scope + variables, list(outer_functions)
        try:
            lines = []
            for _ in range(length):
                lines += self.attempt(lambda: self.statement(nesting, result, in_loop))
            if random.random() < 0.5:
                lines.append(self.observe())
            if returns and random.random() < 0.2:
                lines += ["try:", "    return " + self.expression(result, 1), "finally:", "    stir(0)"]
            elif returns:
                lines.append("return " + self.expression(result, 1))
            return ["    " + line for line in lines]
        finally:
            self.scope, self.functions = outer_scope, outer_functions

    def define(self, name, parameters, nesting, result, length):
        heads = [parameter for parameter, _ in parameters]
        if parameters and random.random() < 0.1:
            heads[-1] += "=" + self.expression(parameters[-1][1], -1)
        body = self.block(parameters, nesting, result, False, length, returns=bool(result))

        declarations = []
        for outer, _ in self.scope:
            if re.search(rf"(?m)^ *(\w+, )?{outer}(, \w+)? \S?= |{outer} :=", "\n".join(body)):
                declarations.append(f"    {'global' if outer in self.globals else 'nonlocal'} {outer}")
        return [f"def {name}({', '.join(heads)}):"] + declarations + body

    def function(self, nesting):
        name = self.new_name("f")
        kinds = random.choices("LLMMDRQ", k=random.randint(0, 2))
        parameters = [(self.new_name(kind), kind) for kind in kinds]
        result = random.choice(["L", "L", "M", "D", "R", "P", "I", None])
        lines = self.define(name, parameters, nesting, result, random.randint(0 if result else 1, 2))
        self.functions.append((name, parameters, result))
        return lines

    def program(self):
        lines = []
        for kind in ["M"] + random.choices("LLMDDRQTCPSFZ", k=random.randint(1, 3)):
            name = self.new_name(kind)
            lines.append(f"{name} = {self.expression(kind, random.choice([-1, -1, -1, 0]))}")
            self.scope.append((name, kind))
        self.globals = [name for name, _ in self.scope]

        stirs = [change.replace("%", name) for name, kind in self.scope for change in options(STIRS.get(kind, "pass"))]
        lines += ["def stir(value):"] + ["    " + line for line in stirs + ["return value"]]
        self.stir_rate = random.choice([0, 0.1, 0.2, 0.3])

        for _ in range(random.randint(0, 2)):
            lines += self.function(0)
        for handler in EVENTS[:3]:
            lines += self.define(handler, [], 0, None, random.randint(1, random.choice([1, 2, 4])))
        lines += ["def on_see(sender, value):", "    pass"]

        source = "\n".join(lines)
        preamble = [text for uses, text in CLASSES.items() if re.search(uses, source)] + [FUEL] * ("fuel" in source)
        return "\n".join(preamble + [source])


def canonical(value):
    """Returns a value's text, with sets in sorted order."""
    if is_dataclass(value):
        return f"Row(count={value.count}, cells={canonical(value.cells)})"
    if hasattr(value, "_fields"):
        return f"Pair(left={canonical(value.left)}, right={canonical(value.right)})"
    if isinstance(value, dict):
        return "{" + ", ".join(f"{key!r}: {canonical(value[key])}" for key in value) + "}"
    if isinstance(value, (set, frozenset)):
        return "{" + repr(sorted(value))[1:-1] + "}" if value else "set()"
    if isinstance(value, (list, tuple)):
        items = ", ".join(map(canonical, value))
        return f"[{items}]" if isinstance(value, list) else f"({items}{',' * (len(value) == 1)})"
    return repr(value)


def run(source, variables):
    """Returns the last line of a program's entry. Raises an error if the program fails or grows too large."""
    sent, lines_run, errors = [], [], []
    library = [Counter, defaultdict, namedtuple, copy, deepcopy, dataclass, field, replace, reduce, chain, product]
    names = {function.__name__: function for function in library}
    names["send"] = lambda to, kind, value: sent.append(canonical(value))

    def trace(frame, event, argument):
        if frame.f_code.co_filename != "program":
            return None
        if event == "exception" and argument[0] is not StopIteration:
            errors.append(argument[0])
        if event == "line":
            lines_run.append(frame.f_lineno)
        if event == "line" and len(lines_run) % 10 == 0:
            values = chain(frame.f_locals.values(), map(names.get, variables))
            if len(lines_run) > MAX_LINES_RUN or any(map(is_large, values)):
                errors.append(OverflowError)
                raise OverflowError
        return trace

    result = None
    sys.settrace(trace)
    try:
        exec(compile(source, "program", "exec"), names)
        for event in EVENTS:
            names[event]()
    except RuntimeError as error:
        if "during iteration" not in str(error):
            raise
        result = "changed in a loop"
    finally:
        sys.settrace(None)

    # A runtime error stops a process at once, while Python still runs a `finally` block.
    if errors and "finally" in source:
        raise Impossible

    values = [names[name] for name in ["ticks"] * ("ticks" in names) + variables]
    values = [dict(sorted(value.items())) if isinstance(value, dict) else value for value in values]
    result = result or " ".join(sent + list(map(canonical, values)))
    if len(result) > MAX_RESULT:
        raise OverflowError
    if re.search(KNOWN_DIFFERENCES, source):
        return f"#= lazy {result}"
    lines = source.split("\n")
    is_nested = any(lines[number - 1].endswith(NESTED) for number in lines_run)
    return f"#= {'nested' if is_nested else 'flat'} {result}"


def is_large(value):
    """True for a collection that keeps growing, such as a list that is extended in a loop over it."""
    if is_dataclass(value) and not isinstance(value, type):
        return is_large(value.cells)
    if isinstance(value, (list, tuple)):
        return len(value) > 40 or any(map(is_large, value))
    return isinstance(value, dict) and "a" in value and any(map(is_large, value.values()))


def main():
    count = int(sys.argv[1])
    seed = int(sys.argv[2]) if len(sys.argv) > 2 else 1
    random.seed(seed)
    print(f"# Written by sharing.py with seed {seed} and CPython {sys.version.split()[0]}.")
    while count:
        generator = Generator()
        try:
            source = generator.program()
            result = run(source, generator.globals)
        except REJECTED:
            continue
        if not result.startswith("#= nested") and random.random() < 0.6:
            continue
        print(source.replace(NESTED, ""), result, sep="\n")
        count -= 1


if __name__ == "__main__":
    main()
