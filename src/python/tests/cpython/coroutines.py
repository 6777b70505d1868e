"""Prints programs with `async def` and `await`, each with a random schedule and CPython's states.

Usage: python3 coroutines.py COUNT [SEED]. coroutines.golden is the output for 100 programs.

Each program is followed by a line `#> STEP: STATE` for each step, and by a line `#= SITUATION ...`,
which names the rare situations that occurred. Positions count from 0. The steps are:

    start P, restart P                starts process P, for the first time or after a crash
    deliver K, duplicate K, drop K    acts on the K-th message in transit, in order of sending
    fire P K                          fires the K-th pending timer of P, in order of setting

STATE describes the process that acted, or the receiver of a dropped message. It has the entries
that `trace` gained, the other top-level variables, the number of messages in transit, and the
number of the process's pending timers.
"""

import inspect
import itertools
import os
import random
import re
import sys
import types
from copy import deepcopy
from dataclasses import dataclass, field, replace

PROCESSES = 3
MAX_NESTING = 3
MIN_STEPS = 12
MAX_STEPS = 25
MAX_STEP_LENGTH = 200

# The kinds of values. A list has integers and is never empty. An option is an integer or None.
INT, PAIR, LIST, OPTION, NONE = "int", "pair", "list", "option", "none"
NAME_PREFIXES = {INT: "num", PAIR: "duo", LIST: "row", OPTION: "maybe", NONE: "nil"}

HANDLER, HELPER, TIMER, START = "handler", "helper", "timer", "start"


class Impossible(Exception):
    """A construct needs a function or a variable that the program lacks."""


@dataclass
class Variable:
    name: str
    kind: str
    is_assignable: bool = True
    is_read: bool = False
    default: str = ""


@dataclass
class Function:
    name: str
    role: str
    result: str
    is_async: bool
    parameters: list = field(default_factory=list)
    can_time_out: bool = False
    is_used: bool = False


@dataclass(frozen=True)
class Context:
    """The statements that enclose a block."""

    nesting: int = 0
    in_loop: bool = False
    in_try: bool = False


def chance(probability):
    return random.random() < probability


def weighted_choice(weights):
    return random.choices(list(weights), list(weights.values()))[0]


def indent(lines):
    return ["    " + line for line in lines]


class Generator:
    """Writes a program. A function uses only earlier functions, so every program terminates."""

    max_lines = 45
    top_level = ["trace = []", "stored: disk = 0", "total = me + stored", "slots = [2, me, 1 + stored]"]

    def __init__(self):
        self.functions = []
        self.function = None
        self.scope = []
        self.names = 0
        self.labels = 0

    # Variables and expressions

    def new_variable(self, kind, prefix=None):
        """Returns a variable that is not yet in scope. One with its own prefix is read-only."""
        self.names += 1
        name = f"{prefix or NAME_PREFIXES[kind]}{self.names}"
        return Variable(name, kind, is_assignable=prefix is None)

    def declare(self, kind, prefix=None):
        self.scope.append(self.new_variable(kind, prefix))
        return self.scope[-1].name

    def read(self, kind, fallback):
        """Returns the name of a local variable, or `fallback` if none is of this kind."""
        variables = [variable for variable in self.scope if variable.kind == kind]
        if not variables:
            return fallback

        variable = random.choice(variables)
        variable.is_read = True
        return variable.name

    def local_integer(self):
        return self.read(INT, str(random.randint(1, 3)))

    def list_name(self):
        return self.read(LIST, "slots") if chance(0.8) else "slots"

    def atom(self):
        if chance(0.5):
            return self.local_integer()
        return random.choice(["total", "total", "stored", "me", "slots[0]", "0", "1", "2"])

    def integer(self):
        forms = {
            self.atom: 12,
            lambda: f"{self.atom()} + {self.atom()}": 4,
            lambda: f"{self.list_name()}[-1]": 1,
            lambda: f"sum(item for item in {self.list_name()} if item > {self.local_integer()})": 1,
        }
        return weighted_choice(forms)()

    def new_list(self):
        def ordered():
            key = f"lambda item: (item + {self.local_integer()}) % 3"
            return f"sorted({self.list_name()}, key={key})"

        forms = [
            lambda: f"[{self.atom()}, {self.atom()}]",
            lambda: f"{self.list_name()}[:2]",
            lambda: f"[item + {self.local_integer()} for item in {self.list_name()}]",
            ordered,
        ]
        return random.choice(forms)()

    def value(self, kind):
        if kind == LIST:
            return self.list_name() if chance(0.6) else self.new_list()
        if kind == PAIR:
            return f"({self.atom()}, {self.atom()})"
        if kind == NONE or kind == OPTION and chance(0.3):
            return "None"
        return self.integer()

    def comparison(self):
        if chance(0.3):
            return f"{self.atom()} % 2 == {random.randint(0, 1)}"

        left = self.read(INT, "total")
        right = random.choice(["total", "stored", "me", "1", "2"])
        return f"{left} {random.choice(['<', '>', '>=', '!='])} {right}"

    def destination(self):
        has_sender = any(variable.name == "sender" for variable in self.scope)
        choices = ["0", "1", "1", "1", "(me + 1) % 3", "me"]
        return random.choice(choices + ["sender"] * has_sender)

    def arguments(self, callee):
        arguments = []
        needs_keyword = False
        for parameter in callee.parameters:
            if parameter.default and chance(0.4):
                needs_keyword = True
                continue

            needs_keyword = needs_keyword or chance(0.25)
            value = self.value(parameter.kind)
            arguments.append(f"{parameter.name}={value}" if needs_keyword else value)

        if all(re.match(r"\w+=", argument) for argument in arguments):
            random.shuffle(arguments)
        return arguments

    def choose_function(self, candidates):
        if not candidates:
            raise Impossible

        weights = [1 if function.is_used else 6 for function in candidates]
        function = random.choices(candidates, weights)[0]
        function.is_used = True
        return function

    # Awaits

    def allows_timeout(self, context):
        """True if a timeout cannot escape a handler. A helper leaves that to its callers."""
        return context.in_try or self.function.can_time_out

    def timeout(self, context, must_time_out):
        has_timeout = must_time_out or self.allows_timeout(context) and chance(0.5)
        return ["timeout=100"] * has_timeout

    def awaited_call(self, context, kinds=NAME_PREFIXES, must_time_out=False):
        """Returns an await of a handler or helper with a result among `kinds`, and that kind."""

        def is_suitable(function):
            if function.role != HELPER:
                return function.role == HANDLER
            return self.allows_timeout(context) if function.can_time_out else not must_time_out

        candidates = [it for it in self.functions if it.result in kinds and is_suitable(it)]
        callee = self.choose_function(candidates)
        arguments = self.arguments(callee)
        if callee.role == HELPER:
            return f"await {callee.name}({', '.join(arguments)})", callee.result

        head = [self.destination(), f'"{callee.name}"']
        arguments = head + arguments + self.timeout(context, must_time_out)
        return f"await call({', '.join(arguments)})", callee.result

    def awaited_test(self, context):
        text, kind = self.awaited_call(context, [INT, OPTION, NONE])
        if kind != INT:
            return random.choice([text, f"not {text}", f"{text} is None", f"{text} is not None"])

        forms = [
            lambda: text,
            lambda: f"not {text}",
            lambda: f"{text} {random.choice(['<', '>', '>=', '!=', '=='])} {self.atom()}",
            lambda: f"{text} >= {self.atom()} < {self.atom()}",
            lambda: f"{text} in (0, 2, {self.atom()})",
        ]
        return random.choice(forms)()

    def condition(self, context, await_rate=0.6):
        if not self.function.is_async or not chance(await_rate):
            return self.comparison()

        operands = [self.awaited_test(context)]
        if chance(0.5):
            return operands[0]

        operands.append(self.awaited_test(context) if chance(0.3) else self.comparison())
        random.shuffle(operands)
        text = random.choice([" and ", " or "]).join(operands)
        if chance(0.2):
            return f"not ({text})"
        if chance(0.2):
            return f"({text}) {random.choice(['and', 'or'])} {self.comparison()}"
        return text

    def wait_until(self, context, must_time_out=False):
        def with_timeout(condition):
            arguments = [f"lambda: {condition}"] + self.timeout(context, must_time_out)
            return f"await wait_until({', '.join(arguments)})"

        form = random.randrange(5)
        if form == 0:
            # The first waiter to continue makes the condition false for the others, like a lock.
            return [with_timeout(f"total % 2 == {random.randint(0, 1)}"), "total += 1"]
        if form == 1:
            return [with_timeout(f"len(trace) > {self.local_integer()} + 1")]
        if form == 2:
            return [with_timeout(f"total + stored > {self.local_integer()}")]
        if form == 3:
            return [with_timeout(f"any(item < total for item in {self.list_name()})")]

        seen = self.new_variable(INT)
        wait = with_timeout(f"len(trace) > {seen.name}")
        return [f"{seen.name} = len(trace)", wait]

    def target(self, kind):
        """Returns the target of an assignment, which may declare a variable."""
        if kind == PAIR and chance(0.8):
            return f"{self.target(INT)}, {self.target(INT)}"
        if kind == LIST and chance(0.2):
            return "slots"
        if kind == INT and chance(0.4):
            return random.choice(["total", "stored", "slots[0]", "slots[total % len(slots)]"])

        assignable = [it for it in self.scope if it.is_assignable]
        lists = [it.name for it in assignable if it.kind == LIST]
        if kind == INT and lists and chance(0.4):
            return f"{random.choice(lists)}[0]"

        names = [it.name for it in assignable if it.kind == kind]
        return random.choice(names) if names and chance(0.3) else self.declare(kind)

    def await_statement(self, context, must_time_out=False):
        form = weighted_choice({"call": 6, "wait": 2, "sleep": 0 if must_time_out else 1})
        if form == "sleep":
            return ["await sleep(50)"]
        if form == "wait":
            return self.wait_until(context, must_time_out)

        text, kind = self.awaited_call(context, must_time_out=must_time_out)
        if chance(0.6 if kind == NONE else 0.15):
            return [text]
        return [f"{self.target(kind)} = {text}"]

    # Simple statements

    def record(self, variables):
        """Returns a statement that appends a unique label and the variables to `trace`."""
        self.labels += 1
        parts = [str(self.labels)]
        for variable in variables:
            variable.is_read = True
            parts.append(variable.name + "[:]" * (variable.kind == LIST))

        entry = f"({', '.join(parts)})" if variables else parts[0]
        return [f"trace.append({entry})"]

    def observation(self, _context):
        return self.record(random.sample(self.scope, min(len(self.scope), 2)))

    def assignment(self, _context):
        kind = random.choice([INT, LIST])
        value = self.value(kind)
        return [f"{self.target(kind)} = {value}"]

    def change(self, _context):
        forms = [
            lambda: "total += 1",
            lambda: "stored += 1",
            lambda: f"total = ({self.integer()} + 1) % 7",
            lambda: f"{self.list_name()}.append({self.atom()})",
            lambda: f"{self.list_name()}[0] += {self.atom()}",
        ]
        return [random.choice(forms)()]

    def send_or_set_timer(self, _context):
        callee = self.choose_function([it for it in self.functions if it.role != HELPER])
        if callee.role == TIMER:
            return [f'set_timer("{callee.name}", 30)']

        destination = "others" if chance(0.3) else self.destination()
        arguments = [destination, f'"{callee.name}"'] + self.arguments(callee)
        return [f"send({', '.join(arguments)})"]

    def return_statement(self, context):
        result = self.function.result
        kinds = [INT, OPTION, NONE] if result == OPTION else [result]
        if self.function.is_async and chance(0.35):
            try:
                return [f"return {self.awaited_call(context, kinds)[0]}"]
            except Impossible:
                pass

        value = self.value(result)
        return ["return" if value == "None" and chance(0.7) else f"return {value}"]

    def jump(self, context):
        if context.in_loop and chance(0.8):
            return [random.choice(["break", "continue"])]
        return self.return_statement(context)

    # Compound statements

    def block(self, context, variables=(), first=None, jump_rate=0.0):
        """Returns an indented block. `first` writes its first statement."""
        context = replace(context, nesting=context.nesting + 1)
        outer_size = len(self.scope)
        self.scope += variables

        jumps = chance(jump_rate)
        lines = first(context) if first else []
        is_empty = not lines and not jumps
        for _ in range(is_empty + chance(0.35)):
            lines += self.statement(context)

        ending = self.jump(context) if jumps else []
        return indent(lines + self.close_scope(outer_size) + ending)

    def close_scope(self, outer_size):
        """Ends a scope. Returns a statement that reads its unread variables, if there are any."""
        unread = [variable for variable in self.scope[outer_size:] if not variable.is_read]
        del self.scope[outer_size:]
        return self.record(unread) if unread else []

    def if_statement(self, context):
        lines = [f"if {self.condition(context)}:"]
        lines += self.block(context, jump_rate=0.8 if context.in_loop else 0.4)
        if chance(0.3):
            lines += [f"elif {self.condition(context, await_rate=0.8)}:"] + self.block(context)
        if chance(0.3):
            lines += ["else:"] + self.block(context)
        return lines

    def loop_body(self, context, variables=()):
        def first(inner):
            lines = self.await_statement(inner) if chance(0.5) else self.statement(inner)
            if chance(0.5):
                lines += [f"if {self.condition(inner, await_rate=0.3)}:"] + indent(self.jump(inner))
                lines += self.observation(inner)
            return lines

        lines = self.block(replace(context, in_loop=True), variables, first)
        if chance(0.35):
            lines += ["else:"] + self.block(context, jump_rate=0.2)
        return lines

    def for_statement(self, context):
        variables = [self.new_variable(INT, "each")]
        items = random.choice([lambda: "range(2)", lambda: "others", self.new_list, self.list_name])()
        if chance(0.1):
            items = f"[total, {self.awaited_call(context, [INT])[0]}]"
        # The loop sees the items that it appends.
        limit = [f"if len({items}) > 8:", "    break"] if items.isidentifier() and items != "others" else []
        if chance(0.2):
            variables.append(self.new_variable(INT, "each"))
            items = f"enumerate({items})"

        targets = ", ".join(variable.name for variable in variables)
        return [f"for {targets} in {items}:"] + indent(limit) + self.loop_body(context, variables)

    def while_statement(self, context):
        turn = self.declare(INT, "turn")
        self.scope[-1].is_read = True

        # The counter grows first, so that `continue` cannot skip it.
        counting = [f"{turn} += 1"]
        form = random.randrange(4)
        if form == 0:
            condition = f"{turn} < 2"
        elif form == 1:
            condition = f"{turn} < 2 and {self.awaited_test(context)}"
        elif form == 2:
            condition = f"{self.awaited_call(context, [INT])[0]} >= {turn} < 2"
        else:
            condition = self.condition(context, await_rate=0.8)
            counting += [f"if {turn} > 2:", "    break"]
        return [f"{turn} = 0", f"while {condition}:"] + indent(counting) + self.loop_body(context)

    def try_statement(self, context):
        # Only the `else` block can rely on what the `try` block has assigned.
        assigned = []

        def first(inner):
            lines = self.statement(inner) if chance(0.2) else []
            outer_size = len(self.scope)
            lines += self.await_statement(inner, must_time_out=True)
            if has_else:
                assigned.extend(self.scope[outer_size:])
                del self.scope[outer_size:]
            if inner.nesting < MAX_NESTING and chance(0.15):
                lines += self.try_statement(inner)
            return lines

        has_else = chance(0.4)
        inside = replace(context, in_try=True)
        lines = ["try:"] + self.block(inside, first=first, jump_rate=0 if has_else else 0.2)

        recovery = random.choice([self.observation, self.await_statement, self.statement])
        lines += ["except TimeoutError:"] + self.block(context, first=recovery, jump_rate=0.2)
        if has_else:
            lines += ["else:"] + self.block(context, assigned)
        if chance(0.3):
            lines += self.cleanup(context)
        return lines

    def cleanup(self, context):
        first = random.choice([self.observation, self.await_statement, self.change])
        return ["finally:"] + self.block(context, first=first, jump_rate=0.1)

    def finally_statement(self, context):
        def first(inner):
            lines = self.await_statement(inner, must_time_out=self.allows_timeout(inner))
            if chance(0.5):
                lines += [f"if {self.comparison()}:"] + indent(self.jump(inner))
            return lines

        return ["try:"] + self.block(context, first=first, jump_rate=0.3) + self.cleanup(context)

    def spawn(self, _context):
        helper = self.choose_function(self.spawnable())
        return [f"spawn({helper.name}({', '.join(self.arguments(helper))}))"]

    def spawnable(self):
        return [it for it in self.functions if it.role == HELPER and not it.can_time_out]

    def partial_assignment(self, context):
        """Returns lines that assign a variable on one path, await, and read it on that path."""
        flag = self.new_variable(INT, "flag").name
        lines = [f"{flag} = {self.comparison()}", f"if {flag}:"]

        if chance(0.5):
            value, kind = self.awaited_call(context)
        else:
            value, kind = self.integer(), INT
        variable = self.new_variable(kind)
        lines += indent([f"{variable.name} = {value}"])

        lines += self.await_statement(context)
        return lines + [f"if {flag}:"] + indent(self.record([variable]))

    def await_in_expression(self, context):
        """Returns a statement that evaluates something else before it awaits."""
        wait = f"({self.awaited_call(context, [INT])[0]})"
        forms = [
            lambda: f"total += {wait}",
            lambda: f"{self.list_name()}[{self.atom()} % 2] += {wait}",
            lambda: f"{self.list_name()}.append({wait})",
            lambda: f"slots += [{self.atom()}, {wait}]",
            lambda: f"total = (total + {wait} - stored) % 7",
            lambda: f"total = max(*{self.list_name()}, {wait}) + ({self.awaited_call(context, [INT])[0]})",
            lambda: f"total = sum(item + total for item in [stored, {wait}]) % 7",
            lambda: f"total = int(total <= {wait} <= stored) or 2",
            lambda: f"total = len(f'{{slots}}{{{wait}}}')",
            lambda: f"assert {wait} is not None",
        ]
        return [random.choice(forms)()]

    def list_across_await(self, context):
        """Returns lines that change a local list before and after an await."""
        value = self.new_list()
        name = self.declare(LIST)
        lines = [f"{name} = {value}", f"{name}.append({self.atom()})"]
        lines += self.await_statement(context)
        return lines + [f"{name}[-1] += {self.atom()}"]

    def statement(self, context):
        weights = {self.observation: 2, self.assignment: 2, self.change: 3}
        if self.functions:
            weights[self.send_or_set_timer] = 1.5
        if self.spawnable():
            weights[self.spawn] = 3
        if self.function.is_async:
            weights[self.await_statement] = 5
            weights[self.await_in_expression] = 2

        can_nest = context.nesting < MAX_NESTING
        rarity = 1 + 2 * context.nesting
        if can_nest:
            weights[self.if_statement] = 3 / rarity
        if can_nest and self.function.is_async:
            weights[self.for_statement] = 4 / rarity
            weights[self.while_statement] = 4 / rarity
            weights[self.try_statement] = 7 / rarity
            weights[self.finally_statement] = 4 / rarity
            weights[self.partial_assignment] = 1.5 / rarity
            weights[self.list_across_await] = 1.5 / rarity
        return weighted_choice(weights)(context)

    # Functions

    def parameters(self):
        kinds = random.choices([INT, INT, INT, LIST], k=random.choice([0, 1, 1, 2]))
        parameters = [self.new_variable(kind) for kind in kinds]
        for parameter in reversed(parameters):
            if parameter.kind != INT or chance(0.5):
                break
            parameter.default = str(random.randint(1, 5))
        return parameters

    def define(self, function):
        # Numbering starts again, so that a helper and its caller use the same names.
        self.names = 0
        self.function = function
        if function.role in (HANDLER, HELPER):
            function.parameters = self.parameters()

        self.scope = list(function.parameters)
        if function.role == HANDLER and chance(0.6):
            self.scope.insert(0, Variable("sender", INT, is_assignable=False, is_read=True))
        heads = [f"{it.name}={it.default}" if it.default else it.name for it in self.scope]

        body = self.body(function)
        self.functions.append(function)

        keyword = "async def" if function.is_async else "def"
        name = function.name if function.role == HELPER else f"on_{function.name}"
        return [f"{keyword} {name}({', '.join(heads)}):"] + indent(body)

    def body(self, function):
        context = Context()
        lines = []
        if function.role == START and chance(0.6):
            # With fewer active processes, a short schedule reaches later statements.
            lines += [f"if me {random.choice(['!= 0', '== 1'])}:", "    return"]
        if function.role == START and any(it.role == TIMER for it in self.functions):
            timer = self.choose_function([it for it in self.functions if it.role == TIMER])
            lines.append(f'set_timer("{timer.name}", 30)')

        statements = []
        if function.role == HANDLER and function.is_async and chance(0.4):
            # Requests queue up here, which gives several waiters at one process.
            statements.append(self.wait_until(context))
        for _ in range(random.randint(1, 3 if function.role == START else 2)):
            statements.append(self.statement(context))
        is_awaiting = any("await" in line for statement in statements for line in statement)
        if function.can_time_out or function.is_async and not is_awaiting:
            statements.append(self.await_statement(context, function.can_time_out))
        lines += itertools.chain(*statements)

        can_fall_through = function.result == NONE or function.result == OPTION and chance(0.3)
        ending = [] if can_fall_through else self.return_statement(context)
        return lines + self.close_scope(0) + ending

    def plan(self):
        """Returns the functions to define, in order."""

        def result():
            return weighted_choice({INT: 4, PAIR: 2, LIST: 1, OPTION: 2, NONE: 1})

        optional = [
            Function("serve", HANDLER, result(), is_async=True),
            Function("relay", HANDLER, result(), is_async=chance(0.7)),
            Function("fetch", HELPER, result(), is_async=True, can_time_out=chance(0.5)),
            Function("attempt", HELPER, result(), is_async=True, can_time_out=chance(0.3)),
            Function("tick", TIMER, NONE, is_async=True),
        ]
        functions = [Function("query", HANDLER, INT, is_async=False)]
        functions += random.sample(optional, random.choice([1, 2, 2, 3]))
        functions.append(Function("start", START, NONE, is_async=True, is_used=True))
        return functions

    def program(self, links):
        functions = self.plan()
        lines = [f"processes: assume = {PROCESSES}", f'links: assume = "{links}"'] + self.top_level
        for function in functions:
            lines += self.define(function)
            if len(lines) > self.max_lines:
                raise Impossible

        if not all(function.is_used for function in functions):
            raise Impossible
        return "\n".join(lines)


@dataclass
class Request:
    sender: int
    receiver: int
    kind: str
    arguments: tuple
    keywords: dict
    # The number of the call, or None for a plain `send`.
    call: int = None
    was_delivered: bool = False


@dataclass
class Reply:
    receiver: int
    call: int
    value: object


@dataclass
class Invocation:
    handler: str
    coroutine: object
    request: Request = None


# Collecting a waiting coroutine would run its `finally` blocks, which a crash does not.
ALL_PROCESSES = []


class Process:
    """A process between its start and its crash. Each wait has a number that is never reused."""

    def __init__(self, system, me, disk):
        self.system = system
        self.me = me
        self.suspended = {}
        self.conditions = {}
        # The names of timers from `set_timer`, and the numbers of waits.
        self.timers = []
        self.entries_shown = 0
        ALL_PROCESSES.append(self)

        others = [process for process in range(PROCESSES) if process != me]
        self.variables = {"me": me, "others": others, "assume": None, "disk": disk}
        for builtin in [self.send, self.set_timer, self.call, self.sleep, self.wait_until, self.spawn]:
            self.variables[builtin.__name__] = builtin
        exec(system.code, self.variables)

    @types.coroutine
    def suspend(self, number):
        """Suspends the running invocation until `resume` is called with this number."""
        return (yield number)

    def send(self, to, kind, /, *arguments, **keywords):
        for receiver in to if isinstance(to, list) else [to]:
            self.system.post(Request(self.me, receiver, kind, arguments, keywords))

    def set_timer(self, name, _milliseconds):
        self.cancel_timer(name)
        self.timers.append(name)

    def cancel_timer(self, timer):
        if timer in self.timers:
            self.timers.remove(timer)

    def new_wait(self, timeout):
        number = next(self.system.numbers)
        if timeout is not None:
            self.timers.append(number)
        return number

    async def call(self, to, kind, /, *arguments, timeout=None, **keywords):
        number = self.new_wait(timeout)
        self.system.post(Request(self.me, to, kind, arguments, keywords, number))
        return await self.suspend(number)

    async def sleep(self, milliseconds):
        try:
            await self.suspend(self.new_wait(milliseconds))
        except TimeoutError:
            pass

    async def wait_until(self, condition, timeout=None):
        if not condition():
            number = self.new_wait(timeout)
            self.conditions[number] = condition
            await self.suspend(number)

    def spawn(self, coroutine):
        self.system.situations.add("spawned-invocation")
        self.advance(Invocation(coroutine.__name__, coroutine), coroutine.send, None)

    def invoke(self, name, request=None):
        handler = self.variables[f"on_{name}"]
        arguments, keywords = (), {}
        if request:
            # The fields of a message share nothing, not even with each other.
            arguments = tuple(map(deepcopy, request.arguments))
            keywords = {name: deepcopy(value) for name, value in request.keywords.items()}
            if "sender" in inspect.signature(handler).parameters:
                arguments = (request.sender, *arguments)

        result = handler(*arguments, **keywords)
        if inspect.iscoroutine(result):
            self.start_invocation(name, result, request)
        else:
            self.reply(request, result)

    def start_invocation(self, name, coroutine, request):
        self.advance(Invocation(name, coroutine, request), coroutine.send, None)

    def reply(self, request, value):
        if request and request.call is not None:
            self.system.post(Reply(request.sender, request.call, value))

    def advance(self, invocation, method, argument):
        """Runs an invocation until it waits or returns."""
        try:
            number = method(argument)
        except StopIteration as stop:
            self.reply(invocation.request, stop.value)
            return

        if any(other.handler == invocation.handler for other in self.suspended.values()):
            self.system.situations.add("concurrent-invocations")
        self.suspended[number] = invocation

    def resume(self, number, value=None, is_timeout=False):
        invocation = self.suspended.pop(number)
        self.conditions.pop(number, None)
        self.cancel_timer(number)

        if is_timeout:
            self.advance(invocation, invocation.coroutine.throw, TimeoutError())
        else:
            self.advance(invocation, invocation.coroutine.send, value)

    def receive(self, message):
        system = self.system
        if isinstance(message, Request):
            if message.was_delivered and message.call is not None:
                system.situations.add("duplicated-request")
            message.was_delivered = True
            self.invoke(message.kind, message)
        elif message.call in self.suspended:
            system.ignored_replies[message.call] = "duplicated-reply"
            self.resume(message.call, deepcopy(message.value))
        else:
            system.situations.add(system.ignored_replies[message.call])

    def fire(self, position):
        timer = self.timers.pop(position)
        if isinstance(timer, str):
            self.invoke(timer)
        else:
            self.system.ignored_replies[timer] = "late-reply"
            self.resume(timer, is_timeout=True)

    def wake_waiters(self):
        """Resumes the oldest waiter whose condition holds, until there is none."""
        while ready := [number for number, holds in self.conditions.items() if holds()]:
            if len(ready) > 1:
                self.system.situations.add("competing-waiters")
            self.resume(ready[0])

    def describe(self):
        trace = self.variables["trace"]
        gained = trace[self.entries_shown :]
        self.entries_shown = len(trace)

        values = [gained] + [self.variables[name] for name in ["stored", "total", "slots"]]
        return f"{' '.join(map(repr, values))} | {len(self.system.in_transit)} {len(self.timers)}"


class System:
    """The processes of one run, and the network between them."""

    process_class = Process

    def __init__(self, source, can_duplicate):
        # The language assigns top-level variables without `global`.
        python = re.sub(r"(?m)^(async )?def .*", r"\g<0>\n    global total, slots, stored", source)
        # The top level runs at every start, and reads what the disk has.
        python = re.sub(r"(?m)^(\w+): disk = (.*)", r'\1 = disk.get("\1", \2)', python)
        self.code = compile(python, "program", "exec")

        self.can_duplicate = can_duplicate
        self.numbers = itertools.count()
        self.in_transit = []
        self.situations = set()
        # For each wait that has ended, the situation that a further reply would be.
        self.ignored_replies = {}
        self.processes = [self.process_class(self, me, disk={}) for me in range(PROCESSES)]

    def is_rare(self):
        """True if the run has had the rarest situation, so that it must be kept."""
        return "competing-waiters" in self.situations

    def post(self, message):
        self.in_transit.append(deepcopy(message))

    def start(self, me):
        self.processes[me].invoke("start")
        return self.processes[me]

    def restart(self, me):
        crashed = self.processes[me]
        for number in crashed.suspended:
            self.ignored_replies[number] = "reply-after-restart"

        stored = crashed.variables["stored"]
        if stored != 0:
            self.situations.add("restored-disk")

        self.processes[me] = self.process_class(self, me, disk={"stored": stored})
        return self.start(me)

    def deliver(self, position):
        return self.hand_over(self.in_transit.pop(position))

    def duplicate(self, position):
        return self.hand_over(self.in_transit[position])

    def hand_over(self, message):
        receiver = self.processes[message.receiver]
        receiver.receive(message)
        return receiver

    def drop(self, position):
        return self.processes[self.in_transit.pop(position).receiver]

    def fire(self, me, position):
        self.processes[me].fire(position)
        return self.processes[me]

    def choose_step(self):
        """Returns a method and its arguments, or None if no message or timer is pending."""
        messages = [(position,) for position in range(len(self.in_transit))]
        timers = [(it.me, position) for it in self.processes for position in range(len(it.timers))]
        if not messages and not timers:
            return None

        waiting = [(process.me,) for process in self.processes if process.suspended]
        restarts = waiting * 2 + [(me,) for me in range(PROCESSES)]
        choices = [
            (self.deliver, messages, 20),
            (self.duplicate, messages if self.can_duplicate else [], 4),
            (self.drop, messages, 0.5),
            (self.fire, timers, 6),
            (self.restart, restarts, 0.8),
        ]
        weights = [weight if operands else 0 for _, operands, weight in choices]
        action, operands, _ = random.choices(choices, weights)[0]
        return action, random.choice(operands)

    def perform(self, action, operands):
        """Performs a step, and returns its line."""
        process = action(*operands)
        process.wake_waiters()
        return f"#> {action.__name__} {' '.join(map(str, operands))}: {process.describe()}"

    def run(self):
        """Runs a random schedule, and returns a line for each step."""
        order = random.sample(range(PROCESSES), PROCESSES)
        lines = [self.perform(self.start, (me,)) for me in order]
        while len(lines) < MAX_STEPS and (step := self.choose_step()):
            lines.append(self.perform(*step))
        return lines


def main(generator_class, system_class):
    count = int(sys.argv[1])
    seed = int(sys.argv[2]) if len(sys.argv) > 2 else 1
    random.seed(seed)
    script = os.path.basename(sys.argv[0])
    print(f"# Written by {script} with seed {seed} and CPython {sys.version.split()[0]}.")

    while count:
        links = random.choice(["duplicating", "lossy"])
        try:
            source = generator_class().program(links)
        except Impossible:
            continue

        system = system_class(source, can_duplicate=links == "duplicating")
        steps = system.run()
        if len(steps) < MIN_STEPS or max(map(len, steps)) > MAX_STEP_LENGTH:
            continue

        if not system.is_rare() and chance(0.5):
            continue

        print(source, *steps, " ".join(["#=", *sorted(system.situations)]), sep="\n")
        count -= 1

    # An ordinary exit would collect the processes.
    sys.stdout.flush()
    os._exit(0)


if __name__ == "__main__":
    main(Generator, System)
