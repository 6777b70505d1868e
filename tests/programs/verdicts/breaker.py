# An old success closes the circuit breaker
import asyncio
processes: assume = 2
links: assume = "reliable"
crashes: assume = 0
name: show = ["Client", "Service"][me]

only_half: setting = False     # fix: Close only when half open
generations: setting = False   # fix: Ignore older generations
SERVICE = 1
state = "closed"
generation = 0
served = 0
wrongly_closed = False

async def request():
    if state == "open":
        return
    admitted = generation
    ok = await call(SERVICE, "get")
    if generations and admitted != generation:
        return
    if not ok:
        state = "open"
        generation += 1
        set_timer("cool", 100)
    elif state == "half open" or not only_half:
        if state != "closed":
            wrongly_closed = True
        state = "closed"

def on_cool():
    state = "half open"

def on_start():
    if me == 0:
        for _ in range(2):
            asyncio.create_task(request())

def on_get(sender):
    served += 1
    return served == 1

def never_closed_while_down(processes):
    """The breaker stays open while the service is down"""
    return processes[0].wrongly_closed
