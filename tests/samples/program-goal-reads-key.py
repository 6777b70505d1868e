# Two items are added to a new cart
processes: assume = 3
links: assume = "reliable"
crashes: assume = 0
carts = {}

async def on_start():
    if me != 1:
        await call(1, "add", "ann", f"item{me}")

def on_add(sender, user, item):
    carts.setdefault(user, []).append(item)

def eventually_both(processes):
    return len(processes[1].carts["ann"]) == 2
