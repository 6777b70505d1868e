# The last seat is sold twice
processes: assume = 3
links: assume = "reliable"
crashes: assume = 0
use_lock: setting = False  # fix: Take a lock
SHOP = 1
buyers = []
locked = False

async def on_start():
    if me != SHOP:
        if use_lock:
            await call(SHOP, "lock")
        seat = await call(SHOP, "check")
        if seat == "free":
            await call(SHOP, "buy")
        if use_lock:
            send(SHOP, "unlock")

async def on_lock(sender):
    await wait_until(lambda: not locked)
    locked = True

def on_unlock(sender):
    locked = False

def on_check(sender):
    return "taken" if buyers else "free"

def on_buy(sender):
    buyers.append(sender)

def never_oversold(processes):
    """A seat has one buyer"""
    return len(processes[SHOP].buyers) > 1
