"""Generates handlers, and prints the variables that CPython has when a crash interrupts them.

    python3 interrupted.py SEED COUNT > interrupted.golden

A line has a handler's body, with `|` between its lines, and then the variables after a crash before
its first, second, third... action. An action is a message or a write, and all changes of `disk`
variables between two messages are one write. The last column is the handler's end.
"""

import random
import sys

START = "x = 0\nseen = []\nd = 0\nrows = []\n"
IN_MEMORY = ["x += 1", "x = d + len(rows)", "seen.append(x)", "x = len(seen)"]
ON_DISK = ["d += 1", "rows.append(x)", "d = d + x + 1"]
MESSAGES = ["send(1, 'a')", "send(2, 'a')", "send(others, 'a')"]


class Crash(Exception):
    pass


def random_body(rng):
    def statement():
        return rng.choice(rng.choice([IN_MEMORY, IN_MEMORY, ON_DISK, MESSAGES]))

    lines = []
    for _ in range(rng.randint(3, 6)):
        if rng.random() < 0.2:
            lines += ["for i in range(2):", f"    {statement()}", f"    {statement()}"]
        else:
            lines.append(statement())
    return lines


def run(body, allowed):
    """Returns the variables after `allowed` actions, and whether the handler has ended."""
    done, is_writing = 0, False

    def act():
        nonlocal done
        if done == allowed:
            raise Crash
        done += 1

    def send(to, kind):
        nonlocal is_writing
        is_writing = False
        for _ in to if isinstance(to, list) else [to]:
            act()

    def before_line(frame, event, _):
        nonlocal is_writing
        if frame.f_code.co_filename != "handler":
            return None
        if event == "line" and body[frame.f_lineno - 1].strip() in ON_DISK and not is_writing:
            act()
            is_writing = True
        return before_line

    variables = {"send": send, "others": [1, 2]}
    exec(START, variables)
    code = compile("\n".join(body), "handler", "exec")
    has_ended = True
    sys.settrace(before_line)
    try:
        exec(code, variables)
    except Crash:
        has_ended = False
    finally:
        sys.settrace(None)
    return repr([variables[name] for name in ["x", "seen", "d", "rows"]]), has_ended


rng = random.Random(int(sys.argv[1]))
print(f"# python3 interrupted.py {sys.argv[1]} {sys.argv[2]}")
for _ in range(int(sys.argv[2])):
    body = random_body(rng)
    columns, has_ended = ["|".join(body)], False
    while not has_ended:
        state, has_ended = run(body, len(columns) - 1)
        columns.append(state)
    print("\t".join(columns))
