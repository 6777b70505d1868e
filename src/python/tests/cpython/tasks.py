"""Prints programs with locks, `gather` and `create_task`, each with its run in asyncio's event loop.

Usage: python3 tasks.py COUNT [SEED]. tasks.golden is the output for 100 programs.

The programs, schedules and output are those of coroutines.py. Here every handler is a task of
asyncio, and a step lasts until the loop has nothing ready. There is no `spawn`, which asyncio lacks.
"""

import asyncio
import random
import sys
from dataclasses import replace

sys.dont_write_bytecode = True

import coroutines
from coroutines import HANDLER, HELPER, INT, START, Function, chance

LOOP = asyncio.new_event_loop()

# The loop refers to its tasks weakly, and collecting one would run its `finally` blocks.
ALL_TASKS = []

# The situations that the current step has met in asyncio itself.
SITUATIONS = set()


class Generator(coroutines.Generator):
    max_lines = 55
    top_level = ["import asyncio", *coroutines.Generator.top_level]
    top_level.append("locks = [asyncio.Lock(), asyncio.Lock()]")

    def plan(self):
        return [
            Function("query", HANDLER, INT, is_async=False),
            Function("fetch", HELPER, INT, is_async=True, can_time_out=chance(0.3)),
            Function("attempt", HELPER, INT, is_async=True),
            *[Function("serve", HANDLER, INT, is_async=True)] * chance(0.4),
            Function("start", START, coroutines.NONE, is_async=True, is_used=True),
        ]

    def body(self, function):
        # The first entry shows when a task starts. Some helpers return without waiting.
        lines = self.record([])
        if function.role == HELPER and chance(0.3):
            lines += [f"if {self.comparison()}:", f"    return {self.atom()}"]
        return lines + super().body(function)

    def spawn(self, _context):
        helper = self.choose_function(self.spawnable())
        return [f"asyncio.create_task({helper.name}({', '.join(self.arguments(helper))}))"]

    def coroutine(self, context):
        if chance(0.1):
            return "sleep(50)"
        return self.awaited_call(context)[0].removeprefix("await ")

    def gathered(self, context):
        if chance(0.5):
            return self.coroutine(context)

        variable = self.new_variable(INT, "each")
        self.scope.append(variable)
        element = self.coroutine(context)
        self.scope.pop()

        items = random.choice(["others", "range(2)", "range(total % 3)"])
        return random.choice(["*[{}]", "*({})"]).format(f"{element} for {variable.name} in {items}")

    def gather(self, context):
        items = [self.gathered(context) for _ in range(random.choice([1, 2, 2]))]
        return [f"trace.append(await asyncio.gather({', '.join(items)}))"]

    def gather_with_timeout(self, context):
        lines = ["try:"] + self.block(replace(context, in_try=True), first=self.gather)
        return lines + ["except TimeoutError:"] + self.block(context, first=self.observation)

    def async_with(self, context):
        def first(inner):
            return self.observation(inner) + self.await_statement(inner)

        locks = random.choice(["locks[0]"] * 4 + ["locks[total % 2]", "locks[0], locks[1]"])
        lines = [f"async with {locks}:"] + self.block(context, first=first, jump_rate=0.2)
        return lines + self.observation(context)

    def statement(self, context):
        if not self.function.is_async or context.nesting > 1 or chance(0.25):
            return super().statement(context)

        weights = {self.async_with: 4, self.gather: 2, self.gather_with_timeout: 1}
        if self.spawnable():
            weights[self.spawn] = 3
        return coroutines.weighted_choice(weights)(context)


class Process(coroutines.Process):
    """A process whose `suspended` has a future for each wait."""

    async def suspend(self, number):
        self.suspended[number] = LOOP.create_future()
        return await self.suspended[number]

    def start_invocation(self, name, coroutine, request):
        async def handle():
            self.reply(request, await coroutine)

        LOOP.create_task(handle())

    def resume(self, number, value=None, is_timeout=False):
        future = self.suspended.pop(number)
        self.conditions.pop(number, None)
        self.cancel_timer(number)

        if is_timeout:
            future.set_exception(TimeoutError())
        else:
            future.set_result(value)
        self.run_loop()

    def wake_waiters(self):
        self.run_loop()
        super().wake_waiters()

    def run_loop(self):
        # The loop has no public way to run until it is idle.
        while LOOP._ready:
            LOOP.call_soon(LOOP.stop)
            LOOP.run_forever()

        waiters = max(len(lock._waiters or []) for lock in self.variables["locks"])
        if waiters > 0:
            self.system.situations.add("lock-waiter" if waiters == 1 else "lock-queue")


class System(coroutines.System):
    process_class = Process

    def is_rare(self):
        return "lock-queue" in self.situations

    def perform(self, action, operands):
        line = super().perform(action, operands)
        self.situations.update(SITUATIONS)
        SITUATIONS.clear()
        return line


def keep_task(loop, coroutine):
    ALL_TASKS.append(asyncio.Task(coroutine, loop=loop))
    return ALL_TASKS[-1]


def observed_create_task(coroutine, create_task=asyncio.create_task):
    SITUATIONS.add("created-task")
    return create_task(coroutine)


def observed_gather(*items, gather=asyncio.gather):
    def observe(future):
        SITUATIONS.add("gather-timeout" if future.exception() else "gather-results")

    if not items:
        SITUATIONS.add("empty-gather")
    future = gather(*items)
    future.add_done_callback(observe)
    return future


if __name__ == "__main__":
    LOOP.set_task_factory(keep_task)
    asyncio.create_task = observed_create_task
    asyncio.gather = observed_gather
    coroutines.main(Generator, System)
