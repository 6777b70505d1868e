processes: assume = 3
links: assume = "reliable"
timers: assume = "on time"
crashes: assume = 0
byzantine: assume = 1
correct: assume = 0, 1
paused = False
has_paused = False

async def on_start():
    if me == 0:
        await sleep(70)
        await pause()
    elif me == 2:
        send(1, "pause")

async def on_pause(sender):
    if not has_paused:
        has_paused = True
        await sleep(30)
        await pause()

async def pause():
    paused = True
    await sleep(10)
    paused = False

def never_both_paused(processes):
    return processes[0].paused and processes[1].paused
