"""Prints conditions about processes, with CPython's results on real objects.

Usage: python3 properties.py COUNT [SEED]. properties.golden is the output for 400 conditions.

The processes are those of `PROGRAM` in mod.rs. Each of p1 and p2 has not received its request, has answered it, or has
had its answer received. That makes nine states, and a line has one result for each: 1, 0, or `e` for an error.
"""

import random
import re
import sys
from collections import Counter, defaultdict

# The types: P process, L list, S set, D dict from processes to numbers, I int, B bool. `$L` is an expression of type L.
# `%` is a new variable for a process, which `@B` and `@I` may use. No result depends on the order of a set.
LEAVES = {
    "P": "processes[0] ; processes[1] ; processes[2] ; processes[-1]",
    "L": "processes ; processes ; processes[1:]",
    "S": "set(processes) ; set(processes[1:])",
    "D": "dict.fromkeys(processes, 1)",
    "I": "0 ; 1 ; 2 ; $P.term ; $P.term",
    "B": "$P.leader ; $P == $P ; $P != $P",
}
RULES = {
    "P": "min($L, key=lambda x: x.term) ; max($L, key=lambda x: x.leader) ; $L[0] ; $L[-1] ; next(iter($D)) ; "
    "max($S, key=lambda x: x.me) ; ($P if $B else $P)",
    "L": "[% for % in $L if @B] ; sorted($L, key=lambda x: x.term) ; sorted($L, key=lambda x: x.log, reverse=True) ; "
    "sorted($S, key=lambda x: -x.me) ; $L[::-1] ; ($L + $L) ; list($D) ; [$P, $P]",
    "S": "set($L) ; frozenset($L) ; {$P, $P} ; ($S - $S) ; ($S & $S) ; ($S | $S) ; ($S ^ $S) ; {% for % in $S if @B} ; set($D)",
    "D": "{%: @I for % in $L} ; Counter($L) ; dict(zip($L, range(9)))",
    "I": "len($L) ; len($S) ; len($D) ; $L.index($P) ; $L.count($P) ; tuple($L).count($P) ; $D[$P] ; $D.get($P, -1) ; "
    "sum(@I for % in $L) ; sum(@I for % in $S) ; sum(1 for % in $S if @B) ; len($P.votes) ; $P.counts[7] ; "
    "len({(@I, %) for % in $L}) ; len($P.votes | {5}) ; len(set(zip($L, $L)))",
    "B": "$P == $P ; $P != $P ; $P is $P ; $P is not $P ; $P in $L ; $P not in $L ; $P in $S ; $P in $D ; $L == $L ; "
    "$S == $S ; $S <= $S ; $D == $D ; any(@B for % in $L) ; all(@B for % in $L) ; bool($P) ; ($P, $I) == ($P, $I) ; "
    "$I == $I ; $I < $I ; (($B) and ($B)) ; (not ($B)) ; $P.log is $P.log ; $P.log == $P.log ; $P == None ; $P == {}",
}
# These are errors in Python, at least if two keys tie.
MISTAKES = "$P < $P ; $P >= $P ; sorted($L) == $L ; min($L) is $P ; max((@I, %) for % in $L)[1] is $P ; 0 in $P ; len($P) > 0"


class Process:
    def __init__(self, me):
        self.me, self.steps, self.term, self.leader = me, 0, 0, False
        self.log, self.votes, self.counts = [], set(), defaultdict(int)

    def on_ask(self):
        self.steps, self.term, self.leader = 1, 1, True
        self.log = [1]
        self.votes.add(0)

    def on_answer(self, sender):
        self.votes.add(sender)
        self.steps = self.term = self.counts[7] = len(self.votes)
        self.log = [1] * len(self.votes)


def state(phases):
    processes = [Process(me) for me in range(3)]
    for process, phase in zip(processes[1:], phases):
        if phase >= 1:
            process.on_ask()
        if phase == 2:
            processes[0].on_answer(process.me)
    return processes


def expand(template, depth, variables):
    variable = f"v{len(variables)}"

    def part(match):
        if match[0] == "%":
            return variable
        return generate(match[0][1], depth - 1, variables + [variable] * (match[0][0] == "@"))

    return re.sub(r"%|[$@][A-Z]", part, template)


def generate(kind, depth, variables):
    if kind == "P" and variables and random.random() < 0.7:
        return random.choice(variables)
    templates = (RULES if depth > 0 and random.random() < 0.85 else LEAVES)[kind]
    return expand(random.choice(templates.split(" ; ")), depth, variables)


def result(condition, processes):
    try:
        return str(int(eval(condition, {"processes": processes, "Counter": Counter})))
    except (TypeError, ValueError, LookupError, StopIteration):
        return "e"


def main():
    count = int(sys.argv[1])
    seed = int(sys.argv[2]) if len(sys.argv) > 2 else 1
    random.seed(seed)
    print(f"# Written by properties.py with seed {seed} and CPython {sys.version.split()[0]}.")
    while count:
        is_mistake = random.random() < 0.05
        depth = random.randint(1, 3)
        condition = expand(random.choice((MISTAKES if is_mistake else RULES["B"]).split(" ; ")), depth, [])
        results = "".join(result(condition, state((a, b))) for a in range(3) for b in range(3))
        is_dull = len(set(results)) == 1 and not is_mistake
        if len(condition) <= 240 and not (is_dull and random.random() < 0.85):
            print(results, condition, sep="\t")
            count -= 1


if __name__ == "__main__":
    main()
