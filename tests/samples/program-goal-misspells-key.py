# The property misspells its key, and links may lose messages
processes: assume = 3
crashes: assume = 0
carts = {}

async def on_start():
    if me != 1:
        await call(1, "add", "ann", f"item{me}")

def on_add(sender, user, item):
    carts.setdefault(user, []).append(item)

def eventually_both(processes):
    return len(processes[1].carts["Ann"]) == 2
